//! Who may be counted and what may be read, and the steps that can come next.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::town::{BANDS, DISTRICTS, SITES};

pub const PRODUCTS: [&str; 4] = ["residents", "web_audience", "footfall", "daily_presence"];

/// The district that can become a sensitive place.
pub const CLINIC: usize = 2;

/// What a question groups people by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    Ages,
    Sites,
    Places,
}

impl Topic {
    pub const ALL: [Self; 3] = [Self::Ages, Self::Sites, Self::Places];
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Question {
    pub topic: Topic,
    pub month: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Release {
    pub product: &'static str,
    pub month: usize,
}

#[derive(Clone, Copy, Debug)]
pub enum Step {
    Load {
        month: usize,
    },
    Object {
        band: usize,
    },
    Erase {
        band: usize,
    },
    /// The band comes on the operator's opt-out list of one month.
    OptOut {
        band: usize,
        month: usize,
    },
    MarkSite {
        site: usize,
    },
    MarkPlace,
    Release(Release),
    /// Both partners ask, and the first one again.
    Ask(Question),
    Withdraw(Release),
    NarrowToNovember,
    NarrowToOneDistrict,
    BackUp,
    Restore {
        backup: usize,
    },
}

/// What is in the data folder, and so goes back with a restore.
#[derive(Clone, Default)]
pub struct Folder {
    pub months: BTreeSet<usize>,
    /// With their ids.
    pub releases: BTreeMap<Release, String>,
    /// The limits of the shop's agreement.
    pub first_month: usize,
    pub has_one_district: bool,
    /// What each partner was told.
    pub answers: BTreeMap<(&'static str, Question), Vec<Value>>,
    pub asked: BTreeSet<Question>,
}

#[derive(Default)]
pub struct Model {
    pub folder: Folder,
    pub backups: Vec<Folder>,
    /// The bands that objected, in each month.
    pub objected: [BTreeSet<usize>; 2],
    pub erased: BTreeSet<usize>,
    pub sites: BTreeSet<usize>,
    pub has_clinic: bool,
    pub withdrawn: BTreeSet<String>,
    /// The months whose reserve may be spent: a restore counts all lost charges against it.
    pub lost_charges: BTreeSet<usize>,
    /// A restore returns no budget, so each is made once.
    pub ever_released: BTreeSet<Release>,
}

impl Model {
    /// The groups that a new count must show, and no others.
    pub fn counted(&self, Question { topic, month }: Question) -> BTreeSet<String> {
        let (labels, excluded) = match topic {
            Topic::Ages => (&BANDS[..], self.objected[month].clone()),
            Topic::Sites => (&SITES[..], self.sites.clone()),
            Topic::Places => {
                (&DISTRICTS[..], self.has_clinic.then_some(CLINIC).into_iter().collect())
            }
        };
        (0..labels.len())
            .filter(|at| !excluded.contains(at))
            .map(|at| labels[at].to_owned())
            .collect()
    }

    pub fn stands(&self, release: Release) -> bool {
        self.folder.releases.get(&release).is_some_and(|id| !self.withdrawn.contains(id))
    }

    pub fn shop_may_read(&self, release: Release) -> bool {
        self.stands(release) && release.month >= self.folder.first_month
    }

    /// A step that is possible now. Three bands, one site and two districts always stay, so that every table has figures.
    pub fn next(&self, random: &mut fastrand::Rng) -> Step {
        loop {
            let (month, band) = (random.usize(..2), random.usize(..2));
            let release = Release { product: random.choice(PRODUCTS).unwrap(), month };
            let question = Question { topic: random.choice(Topic::ALL).unwrap(), month };
            let is_loaded = self.folder.months.contains(&month);
            return match random.u8(..30) {
                0..8 if !is_loaded && (month == 0 || self.folder.months.contains(&0)) => {
                    Step::Load { month }
                }
                8 => Step::Object { band },
                9 => Step::Erase { band },
                // After a list for October, the load of November would want one too.
                10 if self.folder.months.contains(&1) => Step::OptOut { band, month: 1 },
                11 => Step::MarkSite { site: random.usize(..2) },
                12 if !self.has_clinic => Step::MarkPlace,
                13..20 if is_loaded && !self.ever_released.contains(&release) => {
                    Step::Release(release)
                }
                20..23 if is_loaded => Step::Ask(question),
                23..26 if self.stands(release) => Step::Withdraw(release),
                26 if !self.folder.releases.is_empty() && self.folder.first_month == 0 => {
                    Step::NarrowToNovember
                }
                27 if self.folder.first_month == 1 && !self.folder.has_one_district => {
                    Step::NarrowToOneDistrict
                }
                28 if is_loaded => Step::BackUp,
                29 if !self.backups.is_empty() => {
                    Step::Restore { backup: random.usize(..self.backups.len()) }
                }
                _ => continue,
            };
        }
    }
}
