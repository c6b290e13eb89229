//! Held releases: paid for and made, but seen only by the officers who approved their plan, until one publishes them.
//!
//! The values have their noise, so a decision on them costs no privacy. A product has at most one held release, so
//! every plan follows from published ones alone. Publishing (1) records the officer's approval of the manifest,
//! (2) records the publication, and (3) moves the folder; the next command finishes (3) after a crash.
//! Source: governance §6.

use std::collections::BTreeMap;
use std::path::Path;

use access::Officer;
use error::{Code, Reason};
use ledger::disk::{Disk, Machine};
use ledger::{Charge, History, State};
use publication::product::Properties;
use publication::{Manifest, Period, Publication, Row, about};
use serde::Serialize;

use super::freeze::check_open;
use super::life::{Life, lives};
use super::officers::{approval, check_appointed, sign};
use super::reason::checked;
use crate::publish;
use crate::run::{Earlier, Outcome, Run};
use error::{Error, Result};
use planning::plan::PrivatePlan;
use vault::Vault;
use vault::books::ledger_error;
use vault::instance::{Instance, listed};

/// What an officer sees of a held release.
#[derive(Clone, Debug)]
pub struct Review {
    /// Its steps so far.
    pub life: Life,
    /// Its values; this sheet and the previous one have only the rows that are not hidden.
    pub publication: Publication,
    /// The newest published release of its product, up to its month.
    pub previous: Option<Publication>,
}

/// A cell of a held release, next to the same cell of the previous one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Compared {
    /// Its table.
    pub level: String,
    /// One label for each key of the release.
    pub labels: Vec<String>,
    /// Its people, with noise.
    pub people: i64,
    /// The lower end of the 95 % interval.
    pub lo: i64,
    /// The upper end.
    pub hi: i64,
    /// Its people in the previous release; none where that has no such number.
    pub before: Option<i64>,
}

/// The held release that keeps a plan from being run.
pub(crate) enum Waiting {
    /// It is of the same product and days.
    Same(ledger::Publication),
    /// It is another one, whose fate the plan depends on.
    Other(String),
}

impl Review {
    /// The cells that would be published.
    #[must_use]
    pub fn rows(&self) -> Vec<Compared> {
        let sheet = &self.publication.sheet;
        let name = |row: &Row| {
            let labels = row.labels.iter().map(|it| it.as_str().to_owned());
            (row.level.as_str().to_owned(), labels.collect::<Vec<_>>())
        };
        let previous = self.previous.iter().filter(|it| it.sheet.keys == sheet.keys);
        let before: BTreeMap<_, _> = previous
            .flat_map(|it| &it.sheet.rows)
            .filter_map(|row| row.people.map(|it| (name(row), it.value)))
            .collect();
        let compared = sheet.rows.iter().filter_map(|row| {
            let (people, name) = (row.people?, name(row));
            let (before, (level, labels)) = (before.get(&name).copied(), name);
            Some(Compared {
                level,
                labels,
                people: people.value,
                lo: people.lo,
                hi: people.hi,
                before,
            })
        });
        compared.collect()
    }
}

impl Waiting {
    /// What running the plan gives: the same held release, or `P16`.
    pub(crate) fn outcome(self, instance: &Instance) -> Result<Outcome> {
        match self {
            Self::Same(own) => Ok(Outcome { held: true, ..Outcome::stored(read(instance, &own)?) }),
            Self::Other(id) => Err(Error::policy(Code::P16, format!("{id} is held, and this release depends on it"))
                .remedy(format!(
                    "an officer runs `quorate release publish {id}` or `quorate release withdraw {id}` first; nothing was charged"
                ))),
        }
    }
}

impl Run<'_> {
    /// The values of a held release, for an officer who approved its plan.
    ///
    /// # Errors
    /// `I64` when it is not held; `A08` for another officer; `P14` during a freeze; a fault when its files have changed.
    pub fn review(&self, id: &str, officer: &Officer) -> Result<Review> {
        self.check_open("operator")?;
        let history = self.history()?;
        let (charge, own) = seen_by(&history, id, officer)?;
        let earlier = Earlier::of(self.instance, &history, charge.subject.name());
        let previous = earlier.up_to(charge.period.parse()?).map(|it| {
            let folder = self.instance.releases_dir().join(&it.release);
            publish::read_shown(&Machine, &folder, &it.manifest_hash)
        });
        let previous = match previous.transpose() {
            // A lost release blocks no review.
            Err(cause) if cause.code() == Code::F21 => None,
            previous => previous?,
        };
        let publication = read_by(publish::read_shown, self.instance, &own)?;
        Ok(Review { life: life(&history, id)?, publication, previous })
    }

    /// Publishes a held release, as an officer who approved its plan.
    ///
    /// # Errors
    /// `I80` for an invalid reason; `P30` without the evidence that the policy requires; `P14` when the sensitive places or
    /// sites have changed since its count; as [`Self::review`]; as [`ledger_error`].
    pub fn publish(&self, id: &str, (officer, reason): (&Officer, &str)) -> Result<Life> {
        let reason = checked(reason)?;
        let mut ledger = self.open_ledger()?;
        check_open(self.instance, ledger.history(), "operator")?;
        let (_, own) = seen_by(ledger.history(), id, officer)?;
        self.check_not_outdated(&read(self.instance, &own)?.manifest)?;
        self.check_evidence()?;
        let step = approval((id.to_owned(), own.manifest_hash.clone()), officer, reason);
        let now = self.now();
        sign(&mut ledger, step, officer, &now)?;
        ledger.announce(own, &now).map_err(|cause| ledger_error(&cause))?;
        recover(self.instance, ledger.history())?;
        self.proven(life(ledger.history(), id)?)
    }

    /// Refuses a held release whose figures may show a place or site that is sensitive now.
    ///
    /// # Errors
    /// `P14` then, or while the vault lacks a part of the list of exclusions; a fault when the vault cannot be read.
    #[doc(hidden)]
    pub fn check_not_outdated(&self, held: &Manifest) -> Result<()> {
        let vault = Vault::open(self.instance)?;
        vault.check_exclusions()?;
        if !vault.outdates(held) {
            return Ok(());
        }
        let id = &held.id;
        let what = format!(
            "{id} was counted before the sensitive places or sites changed, so it may show one and cannot be published"
        );
        Err(Error::policy(Code::P14, what).with_reason(Reason::CountedBeforeMarking).remedy(format!(
            "run `quorate release withdraw {id}`; a new measurement leaves them out, and is charged"
        )))
    }

    /// The held release that a plan waits for: one of its product, or the residents that its weighted totals need.
    pub(crate) fn waiting_for(
        &self,
        history: &History,
        vault: &Vault,
        plan: &PrivatePlan,
    ) -> Result<Option<Waiting>> {
        let all = held(history);
        if let Some((charge, own)) = all.iter().find(|it| it.0.subject == plan.subject) {
            let is_same = charge.period == plan.period.to_string()
                && about(&charge.snapshot) == about(&plan.snapshot);
            return Ok(Some(if is_same {
                Waiting::Same(own.clone())
            } else {
                Waiting::Other(own.release.clone())
            }));
        }
        let since = self.residents_since(plan.period);
        let is_basis = |it: &Charge| {
            Properties::of(it.subject.name()).is_base_of_weights
                && it.period.parse::<Period>().is_ok_and(|it| (since..=plan.period).contains(&it))
        };
        let Some((_, own)) = all.into_iter().find(|it| is_basis(&it.0)) else { return Ok(None) };
        Ok(vault.population()?.map(|_| Waiting::Other(own.release)))
    }
}

/// Finishes what a killed command left among the held folders, and moves those that are published.
pub(crate) fn recover(instance: &Instance, history: &History) -> Result<()> {
    let folder = instance.held_dir();
    publish::recover(&Machine, &folder, history)?;
    let there = listed(&folder)?;
    if there.is_empty() {
        return Ok(());
    }
    history.charges().into_iter().try_for_each(|it| match it.state {
        State::Published(own) if there.contains(&folder.join(&own.release)) => publish::finish(
            &Machine,
            &instance.releases_dir().join(own.release),
            &own.manifest_hash,
        ),
        _ => Ok(()),
    })
}

fn held(history: &History) -> Vec<(Charge, ledger::Publication)> {
    let held = history.charged().iter().filter_map(|charged| match &charged.state {
        State::Held(release) => Some((charged.charge.clone(), release.clone())),
        State::Published(_) | State::Abandoned => None,
    });
    held.collect()
}

/// A held release, if this officer approved its plan.
fn seen_by(
    history: &History,
    id: &str,
    officer: &Officer,
) -> Result<(Charge, ledger::Publication)> {
    let found =
        held(history).into_iter().find(|it| it.1.release == id).ok_or_else(|| unknown(id))?;
    check_appointed(&history.decisions().officers, officer)?;
    if history.decisions().is_approved_by(&found.0.plan_hash, officer.id()) {
        return Ok(found);
    }
    Err(Error::policy(
        Code::A08,
        format!("only an officer who approved {id} may see or publish its values"),
    )
    .remedy(format!("`quorate release approve {id}` records you as one of them")))
}

fn read(instance: &Instance, own: &ledger::Publication) -> Result<Publication> {
    read_by(publish::read, instance, own)
}

fn read_by(
    read: fn(&dyn Disk, &Path, &str) -> Result<Publication>,
    instance: &Instance,
    own: &ledger::Publication,
) -> Result<Publication> {
    let (id, digest) = (&own.release, &own.manifest_hash);
    read(&Machine, &instance.held_dir().join(id), digest).map_err(|cause| match cause.code() {
        Code::F21 => Error::fault(Code::F21, format!("{id} is held, but its folder is missing"))
            .at(instance.held_dir().display())
            .remedy(format!("restore it from a backup, or run `quorate release withdraw {id}`")),
        _ => cause,
    })
}

fn life(history: &History, id: &str) -> Result<Life> {
    lives(history).into_iter().find(|it| it.id == id).ok_or_else(|| unknown(id))
}

fn unknown(id: &str) -> Error {
    Error::input(Code::I64, format!("there is no held release `{id}`"))
        .remedy("`quorate release inbox` shows them")
}
