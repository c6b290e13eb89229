//! What users are promised: who may be counted, and who may read what. It knows nothing of how the program does that.
//!
//! Only [`Folder`] goes back with a restore. Whatever a customer or an officer has decided stays.

use std::collections::{BTreeMap, BTreeSet};

use super::step::{
    BANDS, CLINIC, DISTRICTS, Delivery, NOVEMBER, News, OCTOBER, Question, REFUSING, Release,
    Revocation, Route, SITES, Step, Topic, WITHDRAWING,
};

/// A release, or its correction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Edition {
    pub release: Release,
    pub is_correction: bool,
}

/// What is in the data folder.
#[derive(Clone, Default)]
pub struct Folder {
    pub months: BTreeSet<usize>,
    pub editions: BTreeSet<Edition>,
    pub asked: BTreeSet<Question>,
}

/// An objection in the operator's files, which name it from then on.
#[derive(Clone, Copy)]
pub struct Filed {
    pub route: Route,
    pub since: usize,
}

/// What customers have decided, by band.
#[derive(Clone, Default)]
pub struct Customers {
    /// With the month in which they asked.
    pub requests: BTreeMap<usize, usize>,
    pub erased: BTreeSet<usize>,
    pub filed: BTreeMap<usize, Filed>,
    /// The first month whose files lack the consent of the withdrawing band.
    pub withdrawn_since: Option<usize>,
    /// The first month with new numbers.
    pub renumbered: BTreeMap<usize, usize>,
}

#[derive(Clone, Default)]
pub struct Model {
    months_passed: usize,
    pub folder: Folder,
    /// The whole state at each backup.
    pub backups: Vec<Model>,
    pub customers: Customers,
    /// The month of each delivery so far.
    pub deliveries: Vec<usize>,
    pub sites: BTreeSet<usize>,
    pub has_clinic: bool,
    pub revoked: BTreeSet<Revocation>,
    pub is_frozen: bool,
    /// The partners who could read each edition at any time. A restore returns no budget, so each is made once.
    pub readers: BTreeMap<Edition, BTreeSet<&'static str>>,
    pub superseded: BTreeSet<Edition>,
    pub withdrawn: BTreeSet<Edition>,
    pub withdrawn_answers: BTreeSet<Question>,
    /// The months whose reserve may be spent: a restore counts all lost charges against it.
    pub lost_charges: BTreeSet<usize>,
}

impl Customers {
    /// An objection holds in every month, by whichever route and under whichever number it came.
    pub fn objects(&self, band: usize) -> bool {
        self.requests.contains_key(&band) || self.filed.contains_key(&band)
    }

    /// So does a withdrawal of consent.
    pub fn may_count_browsing(&self, band: usize) -> bool {
        let has_withdrawn = band == WITHDRAWING && self.withdrawn_since.is_some();
        !self.objects(band) && band != REFUSING && !has_withdrawn
    }
}

impl Model {
    pub const fn this_month(&self) -> usize {
        NOVEMBER + self.months_passed
    }

    pub const fn has_expired(&self, month: usize) -> bool {
        month + 1 < self.this_month()
    }

    /// The groups that a new count must show, and no others.
    pub fn counted(&self, topic: Topic) -> BTreeSet<String> {
        let is_counted = |at: usize| match topic {
            Topic::Ages => !self.customers.objects(at),
            Topic::Browsers => self.customers.may_count_browsing(at),
            Topic::Sites => !self.sites.contains(&at),
            Topic::Places => !(self.has_clinic && at == CLINIC),
        };
        let labels = topic.labels().iter().enumerate();
        labels.filter(|(at, _)| is_counted(*at)).map(|(_, label)| (*label).to_owned()).collect()
    }

    /// The edition of a release that may be read. One that was superseded never returns.
    pub fn standing(&self, release: Release) -> Option<Edition> {
        self.folder.editions.iter().copied().find(|edition| {
            edition.release == release
                && !self.superseded.contains(edition)
                && !self.withdrawn.contains(edition)
        })
    }

    pub fn shop_has_month(&self, month: usize) -> bool {
        month != OCTOBER || !self.revoked.contains(&Revocation::ShopLosesOctober)
    }

    pub fn shop_may_read(&self, release: Release) -> bool {
        self.standing(release).is_some() && self.shop_has_month(release.month)
    }

    /// The partners whose agreements cover a release today.
    pub fn readers_today(&self, release: Release) -> BTreeSet<&'static str> {
        let council_reads =
            release.product == "residents" && !self.revoked.contains(&Revocation::CouncilEnds);
        let shop = self.shop_has_month(release.month).then_some("shop");
        shop.into_iter().chain(council_reads.then_some("council")).collect()
    }

    pub fn apply(&mut self, step: Step) {
        match step {
            Step::Deliver(delivery) => self.deliver(delivery),
            Step::NextMonth { renumbered } => {
                self.months_passed += 1;
                let month = self.this_month();
                self.customers.renumbered.extend(renumbered.map(|band| (band, month)));
                self.drop_expired();
            }
            Step::Request { band, erases } => {
                let month = self.this_month();
                self.customers.requests.entry(band).or_insert(month);
                self.customers.erased.extend(erases.then_some(band));
            }
            Step::MarkSite { site } => drop(self.sites.insert(site)),
            Step::MarkPlace => self.has_clinic = true,
            Step::Release(release) => self.publish(Edition { release, is_correction: false }),
            Step::Correct(release) => {
                self.superseded.extend(self.standing(release));
                self.publish(Edition { release, is_correction: true });
            }
            Step::Withdraw(release) => self.withdrawn.extend(self.standing(release)),
            Step::Ask(question) => drop(self.folder.asked.insert(question)),
            Step::WithdrawAnswer(question) => drop(self.withdrawn_answers.insert(question)),
            Step::Revoke(revocation) => drop(self.revoked.insert(revocation)),
            Step::TokenForOfficer => {}
            Step::Freeze => self.is_frozen = true,
            Step::Thaw => self.is_frozen = false,
            Step::BackUp => self.backups.push(Self { backups: Vec::new(), ..self.clone() }),
            Step::Restore { backup } => {
                self.lost_charges.extend(&self.folder.months);
                self.folder = self.backups[backup].folder.clone();
                self.drop_expired();
            }
        }
    }

    /// A flaw changes nothing that is promised.
    fn deliver(&mut self, Delivery { month, news, .. }: Delivery) {
        match news {
            Some(News::Objection { band, route }) => {
                self.customers.filed.insert(band, Filed { route, since: month });
            }
            Some(News::ConsentWithdrawn) => self.customers.withdrawn_since = Some(month),
            None => {}
        }
        self.deliveries.push(month);
        self.folder.months.insert(month);
    }

    fn publish(&mut self, edition: Edition) {
        self.folder.editions.insert(edition);
        self.readers.insert(edition, self.readers_today(edition.release));
    }

    fn drop_expired(&mut self) {
        self.folder.months = self.folder.months.split_off(&(self.this_month() - 1));
    }
}

impl Topic {
    pub const fn labels(self) -> &'static [&'static str] {
        match self {
            Self::Ages | Self::Browsers => &BANDS,
            Self::Sites => &SITES,
            Self::Places => &DISTRICTS,
        }
    }
}
