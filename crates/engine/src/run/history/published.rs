//! The index of existing releases: what the ledger recorded as published.
//!
//! Takes history and folder, both public; reads no row of anybody.

use std::path::{Path, PathBuf};

use ledger::disk::Disk;
use ledger::{Charge, History, PlanHash, State};
use publication::product::Properties;
use publication::{Days, Period, Publication, View, about};

use crate::publish;
use error::Result;
use planning::plan::PrivatePlan;
use vault::manifest::NamedState;

/// The published releases of an instance.
pub(crate) struct PublishedIndex<'executor> {
    pub disk: &'executor dyn Disk,
    pub releases: &'executor Path,
    pub history: &'executor History,
}

/// A published folder, and the digest of its manifest in the ledger.
pub(crate) type Folder = (PathBuf, String);

impl PublishedIndex<'_> {
    /// The release that answers the same plan.
    ///
    /// # Errors
    /// A fault when it differs from what was published.
    pub fn answer(&self, plan: &PlanHash) -> Result<Option<Publication>> {
        let own = self.history.publication_of(&plan.to_string());
        own.map(|it| publish::read(self.disk, &self.releases.join(&it.release), &it.manifest_hash))
            .transpose()
    }

    /// The newest measurement that answers a plan, however often it was measured again.
    ///
    /// # Errors
    /// A fault when it differs from what was published.
    pub fn newest(&self, plan: &PrivatePlan) -> Result<Option<Publication>> {
        let mut newest = None;
        for number in 1.. {
            let hash = PlanHash(plan.measured(number).hash()?);
            match self.answer(&hash)? {
                Some(publication) => newest = Some(publication),
                None => break,
            }
        }
        Ok(newest)
    }

    /// The newest release of a product about the same days of a period, whatever the policy was then.
    ///
    /// # Errors
    /// A fault when it differs from what was published.
    pub fn of_days(
        &self,
        (product, period, view): (&str, Period, View),
        days: &str,
        state: Option<&NamedState>,
    ) -> Result<Option<Publication>> {
        let (period, days) = (period.to_string(), about(days));
        let name = state.filter(|it| it.about(view) == days).map(|it| &it.name);
        let own = self.folders(move |it| {
            it.subject == product
                && it.period == period
                && (about(&it.snapshot) == days || name == Some(&it.snapshot))
        });
        own.last().map(|(path, digest)| publish::read(self.disk, &path, &digest)).transpose()
    }

    /// The plan of the current (newest) measurement, or of the next one where it is to be `fresh`.
    ///
    /// # Errors
    /// A fault when one differs from what was published.
    pub fn current(&self, plan: &PrivatePlan, fresh: bool) -> Result<PrivatePlan> {
        let mut number = 1;
        while self.answer(&PlanHash(plan.measured(number).hash()?))?.is_some() {
            number += 1;
        }
        Ok(plan.measured(if fresh || number == 1 { number } else { number - 1 }))
    }

    /// The days that the newest answer to the same question is about, where other ones were loaded then.
    ///
    /// # Errors
    /// `P04` for a plan that has no digest.
    pub fn of_other_days(&self, plan: &PrivatePlan) -> Result<Option<Days>> {
        let period = plan.period.to_string();
        let own = |it: &Charge| it.subject == plan.subject && it.period == period;
        let charges = self.history.charged();
        let all = charges.iter().rev().map(|it| &it.charge).filter(|it| own(it));
        for charge in all.filter(|it| about(&it.snapshot) != about(&plan.snapshot)) {
            let then = PrivatePlan { snapshot: charge.snapshot.clone(), ..plan.clone() };
            if PlanHash(then.hash()?).to_string() == charge.plan_hash {
                return Ok(Days::of(&charge.snapshot, &period));
            }
        }
        Ok(None)
    }

    /// The answers that were measured on a snapshot, the oldest first, however often they were measured.
    pub fn about(&self, period: Period, snapshot: &str) -> impl Iterator<Item = Folder> {
        let (own, period) = (snapshot.to_owned(), period.to_string());
        self.folders(move |it| {
            it.subject.is_question() && it.period == period && about(&it.snapshot) == about(&own)
        })
    }

    /// The newest release of residents of a period from `since` to `until`.
    pub fn residents(&self, since: Period, until: Period) -> Option<Folder> {
        let periods = since.to_string()..=until.to_string();
        self.folders(move |it| {
            Properties::of(it.subject.name()).is_base_of_weights && periods.contains(&it.period)
        })
        .last()
    }

    /// The releases of the plan's product in the calendar year of its period, the oldest first.
    pub fn of_year(&self, plan: &PrivatePlan) -> impl DoubleEndedIterator<Item = Folder> {
        let period = plan.period.to_string();
        let year = period.split('-').next().map_or_default(|it| format!("{it}-"));
        let product = plan.subject.clone();
        self.folders(move |it| it.subject == product && it.period.starts_with(&year))
    }

    fn folders(&self, wanted: impl Fn(&Charge) -> bool) -> impl DoubleEndedIterator<Item = Folder> {
        let charges = self.history.charged().iter().filter(move |it| wanted(&it.charge));
        // Even if the folder is missing: the reader reports that, and nothing is drawn twice.
        charges.filter_map(|it| match &it.state {
            State::Published(it) => {
                Some((self.releases.join(&it.release), it.manifest_hash.clone()))
            }
            State::Held(_) | State::Abandoned => None,
        })
    }
}
