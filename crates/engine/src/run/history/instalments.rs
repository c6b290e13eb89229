//! Series that grow day by day: one charge for the month, and one release for each instalment of days.
//!
//! (1) The plan names every day of the month, so its digest stays the same. (2) The ledger says which days were drawn.
//! (3) The loaded days that were not drawn are counted, recorded and drawn. (4) The new release holds these days, and
//! repeats the earlier ones if the policy lists all cells.
//! A day that is late is drawn when it comes. A day whose run was interrupted after its entry, or
//! whose release is gone, stays missing. A drawn day stays for good, so a doubtful one waits for the operator. Source: privacy model §7, §8.

use std::collections::{BTreeMap, BTreeSet};

use error::Code;
use jiff::civil::Date;
use ledger::{Charge, Charged, History, PlanHash, State};
use publication::dimension::Dimension;
use publication::grid::Grid;
use publication::{
    Allowance, Days, Manifest, Missing, Period, Publication, SeriesRecord, Sheet, View, first_days,
};

use super::published::PublishedIndex;
use crate::publish::{self, Baselines, month};
use crate::run::Run;
use error::{Error, Result};
use planning::plan::PrivatePlan;
use planning::policy::ProductPolicy;
use vault::{Snapshot, Vault, about_days};

/// The newest series of a product in a month, as the ledger has it.
#[derive(Clone, Debug)]
pub struct Series {
    /// The charge that paid for it.
    pub charge: Charge,
    /// Its entries, the oldest first.
    pub instalments: Vec<Charged>,
    /// Whether further days may be drawn; a restoration of the ledger ends that.
    pub is_open: bool,
    /// Which series of the month it is, from 1: each correction begins one.
    number: u32,
}

/// The days that a release adds to a series.
pub(crate) struct Growth {
    /// Days of the month, from 1.
    pub days: BTreeSet<u8>,
    /// How many days of the month are loaded by now.
    pub days_loaded: usize,
    /// The series that it goes on with; none if it begins one.
    pub series: Option<Series>,
    /// The published days of that series.
    pub earlier: Option<Publication>,
    /// What its days are compared with.
    pub baselines: Baselines,
}

/// What running a series does now.
pub(crate) enum Next {
    /// It draws further days.
    Grow(Box<Growth>),
    /// Every loaded day was drawn, and this release stands.
    Stands(Box<Publication>),
}

impl Run<'_> {
    /// The days that no series draws yet: those that are left out, partial or have further files, unless the operator accepts them.
    pub(crate) fn undecided(&self, vault: &Vault) -> Result<BTreeSet<Date>> {
        let mut days = if self.partial { BTreeSet::new() } else { vault.doubtful_days()? };
        days.retain(|day| !vault.accepts("events", *day));
        days.extend(
            vault.days_left_out().filter(|left| left.class == "events").map(|left| left.day),
        );
        Ok(days)
    }

    /// The days of a month that its series lacks, because they are partial or have further files.
    ///
    /// # Errors
    /// A fault when the vault or the ledger cannot be read.
    pub fn left_out(&self, product: &str, period: Period) -> Result<Vec<Date>> {
        let (_reading, vault) = self.vault()?;
        let days = self.undecided(&vault)?;
        let series = Series::of(&*self.history()?, product, period);
        let own = || days.iter().copied().filter(|it| period.contains(*it));
        Ok(series.map_or_else(|| own().collect(), |it| it.undrawn(own())))
    }

    /// The sealed days that a series may draw; the rows of today still arrive.
    pub(crate) fn drawable(&self, vault: &Vault, snapshot: &Snapshot) -> Result<Vec<Date>> {
        let (undecided, today) = (self.undecided(vault)?, self.today());
        let days = snapshot.days(View::Present).into_iter();
        Ok(days.filter(|it| *it != today && !undecided.contains(it)).collect())
    }
}

impl Series {
    /// The newest series of `product` in `period`, if one was charged.
    #[must_use]
    pub fn of(history: &History, product: &str, period: Period) -> Option<Self> {
        let month = period.to_string();
        let mut all = history.charges_where(|Charged { charge, .. }| {
            charge.instalment.is_some() && charge.subject == product && charge.period == month
        });
        let firsts = all.iter().filter(|it| it.charge.paid_under().is_none());
        let (number, first) = (1..).zip(firsts).last()?;
        let charge = first.charge.clone();
        all.retain(|it| it.charge.instalment.as_ref().is_some_and(|it| it.of == charge.id));
        let is_open = history.open_series(&charge.plan_hash) == Some(&charge.id);
        Some(Self { charge, instalments: all, is_open, number })
    }

    /// Those of some days of its month that no instalment has drawn.
    pub fn undrawn(&self, days: impl Iterator<Item = Date>) -> Vec<Date> {
        let drawn = days_of(&self.instalments);
        days.filter(|it| !drawn.contains(&number(*it))).collect()
    }

    /// The contents of [`Self::newest`].
    fn read(&self, index: &PublishedIndex<'_>) -> Option<Result<Publication>> {
        self.newest().map(|it| {
            publish::read(index.disk, &index.releases.join(&it.release), &it.manifest_hash)
        })
    }

    /// All its published days.
    fn read_month(&self, index: &PublishedIndex<'_>) -> Option<Result<Publication>> {
        let published = self.instalments.iter().filter_map(|it| match &it.state {
            State::Published(release) => Some((&it.charge, release)),
            State::Held(_) | State::Abandoned => None,
        });
        let published: Vec<_> = published.collect();
        let parts = month::standing_parts(&published, |(charge, _)| charge);
        month::read_month(index.disk, index.releases, parts.iter().map(|(_, release)| *release))
            .transpose()
    }

    /// Its newest release that can be read.
    pub(crate) fn newest(&self) -> Option<&ledger::Publication> {
        self.instalments.iter().rev().find_map(|it| match &it.state {
            State::Published(own) => Some(own),
            State::Held(_) | State::Abandoned => None,
        })
    }
}

/// The newest release of a series that has drawn all `sealed` days, unless a further one waits for officers.
///
/// # Errors
/// A fault when it differs from what was published.
pub(crate) fn standing(
    index: &PublishedIndex<'_>,
    (product, period): (&str, Period),
    sealed: &[Date],
) -> Result<Option<Publication>> {
    let is_complete = |series: &Series| {
        series.undrawn(sealed.iter().copied()).is_empty()
            && !series.instalments.iter().any(|it| matches!(it.state, State::Held(_)))
    };
    let series = Series::of(index.history, product, period).filter(is_complete);
    series.and_then(|it| it.read(index)).transpose()
}

/// The plan of the open series of its month; or of the next one, if it is to be `fresh` or none is open.
///
/// # Errors
/// `P09` when the policy or the code lists have changed since the open series was charged.
pub(crate) fn current(history: &History, plan: &PrivatePlan, fresh: bool) -> Result<PrivatePlan> {
    let Some(series) = Series::of(history, plan.subject.name(), plan.period) else {
        return Ok(plan.clone());
    };
    if fresh || !series.is_open {
        return Ok(plan.measured(series.number + 1));
    }
    let own = plan.measured(series.number);
    if PlanHash(own.hash()?).to_string() == series.charge.plan_hash {
        return Ok(own);
    }
    let (product, period) = (&plan.subject, plan.period);
    let what =
        format!("the plan of {product} has changed since {} paid for {period}", series.charge.id);
    Err(Error::policy(Code::P09, what).allowed("the same tables, prices, floor and places all month").remedy(format!(
        "restore them until the month is complete, or begin again for a new charge with `quorate release run {product} \
         --period {period} --correct --reason TEXT`; nothing was charged"
    )))
}

/// The series of a product in the two months before `period`, and the days that are unusual in any of the three.
///
/// # Errors
/// A fault when a release differs from what was published.
pub(crate) fn baselines(
    index: &PublishedIndex<'_>,
    vault: &Vault,
    (own, period): (&ProductPolicy, Period),
) -> Result<Baselines> {
    let before = [period.before()?.before()?, period.before()?];
    let months = before
        .iter()
        .filter_map(|it| Series::of(index.history, own.product.name, *it)?.read_month(index));
    // A lost release blocks no later month.
    let months = months.filter(|it| it.as_ref().err().is_none_or(|it| it.code() != Code::F21));
    let calendar = vault.calendar();
    let unusual =
        calendar.holidays().iter().chain(calendar.working_days()).chain(&own.event_days).copied();
    Ok(Baselines { months: months.collect::<Result<_>>()?, unusual: unusual.collect() })
}

/// Refuses to withdraw a release whose cells a later one repeats.
///
/// # Errors
/// `I86` in that case.
pub(crate) fn check_withdrawable(history: &History, own: &Charge) -> Result<()> {
    let Some(series) = own.instalment.as_ref().map(|it| &it.of) else { return Ok(()) };
    let later = history.charges().into_iter().rev().take_while(|it| it.charge.id != own.id);
    let later = later.filter(|it| !month::adds_to(&it.charge, own));
    let mut repeats =
        later.filter(|it| it.charge.paid_under() == Some(series)).filter_map(|it| match it.state {
            State::Published(it) | State::Held(it) => Some(it.release),
            State::Abandoned => None,
        });
    repeats.next().map_or(Ok(()), |id| {
        Err(Error::input(Code::I86, format!("{id} repeats the figures of this release"))
            .remedy(format!("withdraw {id} first; nothing was withdrawn")))
    })
}

/// What running the plan of a series does, when these days are sealed.
///
/// # Errors
/// `I53` when nothing is published and no day is left; a fault when the newest release differs from what was published.
pub(crate) fn next(
    index: &PublishedIndex<'_>,
    (plan, fresh): (&PrivatePlan, bool),
    sealed: &[Date],
) -> Result<Next> {
    let (product, period) = (plan.subject.name(), plan.period);
    let undrawn = |it: &Series| it.undrawn(sealed.iter().copied());
    // A series that a restoration closed stands until a further day comes.
    let series = Series::of(index.history, product, period);
    let series = series.filter(|it| !fresh && (it.is_open || undrawn(it).is_empty()));
    let days: BTreeSet<u8> =
        series.as_ref().map_or_else(|| sealed.to_vec(), undrawn).into_iter().map(number).collect();
    if !days.is_empty() {
        let earlier = series.as_ref().and_then(|it| it.read_month(index)).transpose()?;
        return Ok(Next::Grow(Box::new(Growth {
            days,
            days_loaded: sealed.len(),
            series,
            earlier,
            baselines: Baselines::default(),
        })));
    }
    let newest = series.and_then(|it| it.read(index)).transpose()?;
    newest.map(|it| Next::Stands(Box::new(it))).ok_or_else(|| {
        Error::input(Code::I53, format!("no loaded day of {period} is left to draw for {product}"))
            .allowed("a day before today that was not drawn, is not partial and has no further files")
            .remedy("load another day, accept doubtful days with --partial, or measure the month again with --correct --reason TEXT; nothing was charged")
    })
}

impl Growth {
    /// Whether days were published before there were weights. The first release with weights repeats those days, so
    /// that the whole month has population figures.
    pub fn lacks_weights(&self) -> bool {
        self.earlier.as_ref().is_some_and(|it| it.manifest.weights.is_none())
    }

    /// What the release is about, e.g. `stays 1-7 9`.
    pub fn about(&self, period: Period, repeats: bool) -> String {
        let shown = self.shown(repeats);
        about_days(View::Present, period.days().filter(|it| shown.contains(&number(*it))))
    }

    /// The days that the release has: the new ones, and the earlier ones if it `repeats` them.
    fn shown(&self, repeats: bool) -> BTreeSet<u8> {
        let before = self.earlier.iter().filter(|_| repeats).flat_map(|it| {
            let missing = it.sheet.missing.0.get(&Dimension::Day);
            let days = it.manifest.period.parse::<Period>().into_iter().flat_map(Period::days);
            days.filter(move |day| missing.is_none_or(|it| !it.contains(&day.to_string())))
                .map(number)
        });
        before.chain(self.days.iter().copied()).collect()
    }

    /// Adds the cells of the earlier days to a release that `repeats` them, and makes its facts those of its days.
    pub fn complete(
        &self,
        period: Period,
        repeats: bool,
        grid: Option<&Grid>,
        sheet: &mut Sheet,
        manifest: &mut Manifest,
    ) {
        let repeated = self.earlier.as_ref().filter(|_| repeats);
        let before = repeated.iter().flat_map(|it| &it.sheet.rows).filter(|it| it.people.is_some());
        match grid {
            _ if repeated.is_none() => {}
            Some(grid) => {
                // The grid puts the rows in the order of the codes.
                sheet.rows.extend(before.cloned());
                *sheet = grid.with_hidden_neighbours(sheet, manifest);
                sheet.rows.retain(|it| it.people.is_some());
            }
            None => {
                let before: BTreeMap<_, _> =
                    before.map(|it| ((&it.level, &it.labels), it.people)).collect();
                for row in &mut sheet.rows {
                    row.people = row.people.or_else(|| *before.get(&(&row.level, &row.labels))?);
                }
            }
        }
        let shown = self.shown(repeats);
        let missing = period.days().filter(|it| !shown.contains(&number(*it)));
        sheet.missing =
            Missing([(Dimension::Day, missing.map(|it| it.to_string()).collect())].into());
        for table in &mut manifest.marginals {
            let rows =
                sheet.rows.iter().filter(|it| it.level == *table.name && it.people.is_some());
            table.cells_released = u64::try_from(rows.count()).unwrap_or(u64::MAX);
        }
        manifest.cells_released = manifest.marginals.iter().map(|it| it.cells_released).sum();
        if let Some(Publication { manifest: earlier, .. }) = repeated {
            manifest.cells_withdrawn += earlier.cells_withdrawn;
            first_days::take_over(manifest, earlier);
            let before = earlier.least_standard_error.as_ref().and_then(|it| it.left_alone);
            if let Some(least) = &mut manifest.least_standard_error {
                least.left_alone = least.left_alone.into_iter().chain(before).reduce(f64::min);
            }
        }
        manifest.snapshot = self.about(period, repeats);
        manifest.days_loaded = Days::of(&manifest.snapshot, &manifest.period).map(|it| it.loaded);
        let drawn = self.series.as_ref().map_or_default(|it| days_of(&it.instalments));
        manifest.series = Some(SeriesRecord {
            charge: self
                .series
                .as_ref()
                .map_or(&*manifest.ledger_entry, |it| it.charge.id.as_str())
                .to_owned(),
            rho: manifest.rho.clone(),
            delta: manifest.delta.clone(),
            added: self.days.iter().copied().collect(),
            lost: drawn.difference(&self.shown(true)).copied().collect(),
        });
        let added = period.days().filter(|date| self.days.contains(&number(*date)));
        first_days::record(manifest, added, self.days_loaded);
        sheet.allowance = Allowance::of_release(manifest);
        if self.series.is_some() {
            (manifest.rho, manifest.delta) =
                (privacy::Rho::ZERO.to_string(), privacy::Delta::ZERO.to_string());
        }
    }
}

fn days_of(instalments: &[Charged]) -> BTreeSet<u8> {
    let own = instalments.iter().filter_map(|it| it.charge.instalment.as_ref());
    own.flat_map(|it| it.days.iter().copied()).collect()
}

/// The day of its month, from 1.
fn number(day: Date) -> u8 {
    day.day().unsigned_abs()
}
