//! Which earlier releases a month's allocation is based on.
//!
//! If each month followed the one before, noise would make tables come and go, and a table that got little would get less.
//! So months share a basis, and with it their tables and prices. The first month is the basis. A later one takes its place
//! (1) for all products when the residents have changed by a third, and (2) for one product when its edition is new, when it
//! has two weeks and over twice the days, or when it publishes far more or fewer cells than the same month a year before.
//!
//! For an operator who starts on 10 October, October is the basis for as long as nothing changes. After a start on
//! 29 October, November takes its place from December on.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use error::{Code, Result};
use ledger::History;
use ledger::disk::Machine;
use planning::policy::{Known, Size};
use publication::product::RESIDENTS;
use publication::{Manifest, Period, Publication};
use vault::instance::Instance;

use super::outlines::remembered;
use crate::publish;
use crate::run::Earlier;

/// The months for which a table that gave way is remembered.
const YEAR: u8 = 12;

/// The factor by which the residents must have grown or shrunk.
const SIZE_CHANGE: f64 = 4.0 / 3.0;

/// Noise moves the published cells of a small product by some dozens.
const CELLS_BY_CHANCE: u64 = 100;

/// Smaller estimates of an operator's size follow thresholds more than people.
const SIZE_LEAST: f64 = 5_000.0;

/// Fewer days say too little more about a whole month to be worth a change.
const DAYS_LEAST: usize = 14;

/// The summaries of releases, by the digest of their manifest: each product's plan needs those of all products.
static SUMMARIES: Mutex<BTreeMap<String, Arc<Known>>> = Mutex::new(BTreeMap::new());

/// The basis of one month's allocation.
pub(crate) struct AllocationBasis<'own> {
    instance: &'own Instance,
    history: &'own History,
    /// The last month that may be used: the one before the allocated month.
    until: Period,
    /// The month that last took the place of the first one, for all products.
    renewed: Option<Period>,
}

impl<'own> AllocationBasis<'own> {
    pub fn of(instance: &'own Instance, history: &'own History, period: Period) -> Result<Self> {
        let until = period.before()?;
        let mut renewed = None;
        let mut people_of_basis: Option<f64> = None;
        for (age, (month, release)) in
            Earlier::of(instance, history, RESIDENTS).by_month(until).into_iter().enumerate()
        {
            // Each release is read whole, so after the first year one in a quarter is enough.
            if age >= YEAR.into() && age % 3 != 0 {
                continue;
            }
            // As bits, since JSON may round a fraction.
            let read = || Ok(size(instance, release)?.map(|size| size.people.to_bits()));
            let Some(people) = remembered(instance, "people", &[release], read)? else { continue };
            let people = f64::from_bits(people).max(SIZE_LEAST);
            let before = *people_of_basis.get_or_insert(people);
            if people.max(before) > SIZE_CHANGE * people.min(before) {
                (renewed, people_of_basis) = (Some(month), Some(people));
            }
        }
        Ok(Self { instance, history, until, renewed })
    }

    /// The summary of a product's release of the basis, then those of older ones that have further tables.
    pub fn summaries(&self, product: &str) -> Result<Vec<Arc<Known>>> {
        let earlier = Earlier::of(self.instance, self.history, product);
        let mut all: Vec<Arc<Known>> = Vec::new();
        for release in earlier.by_month(self.month(&earlier)?).into_values().rev().take(YEAR.into())
        {
            let Some(manifest) = manifest(self.instance, release)? else { continue };
            let is_known = |name: &String| all.iter().any(|it| it.tables.contains_key(name));
            if !manifest.marginals.iter().all(|it| is_known(&it.name)) {
                all.extend(summary(release, || earlier.read(release))?);
            }
        }
        Ok(all)
    }

    /// The tables of a product's newest release, if it followed from this basis and this policy.
    pub fn established_tables(&self, product: &str, policy_hash: &str) -> Result<Vec<String>> {
        let earlier = Earlier::of(self.instance, self.history, product);
        let basis = self.month(&earlier)?;
        let Some((_, newest)) =
            earlier.by_month(self.until).pop_last().filter(|(month, _)| *month > basis)
        else {
            return Ok(Vec::new());
        };
        let same = manifest(self.instance, newest)?.filter(|it| it.policy_hash == policy_hash);
        Ok(same.into_iter().flat_map(|it| it.marginals).map(|table| table.name).collect())
    }

    /// Whether the series of the month before was planned on this basis already.
    pub fn planned_last_series(&self, product: &str) -> Result<bool> {
        // A series is planned on the first night of its month, before the residents that renew a basis are published.
        Ok(self.month(&Earlier::of(self.instance, self.history, product))? < self.until
            && self.renewed < Some(self.until.before()?))
    }

    /// The month of a product's basis; the last possible one, if it has no release since the renewal.
    pub fn month(&self, earlier: &Earlier<'_>) -> Result<Period> {
        let mut basis: Option<(Period, Outline)> = None;
        // By month of the year, the published cells when it first followed from this basis.
        let mut first_cells = BTreeMap::new();
        for (month, release) in earlier.by_month(self.until) {
            if Some(month) < self.renewed {
                continue;
            }
            let read = || Ok(unless_lost(earlier.manifest(release))?.as_ref().map(Outline::of));
            let Some(later) = remembered(self.instance, "outline", &earlier.parts(release), read)?
            else {
                continue;
            };
            let [cells, cells_before] = [
                later.cells_released,
                *first_cells.entry(month.month()).or_insert(later.cells_released),
            ];
            let has_changed =
                cells.abs_diff(cells_before) > cells.min(cells_before) / 2 + CELLS_BY_CHANCE;
            if has_changed || basis.as_ref().is_none_or(|(_, before)| replaces(&later, before)) {
                first_cells.clear();
                basis = Some((month, later));
            }
        }
        Ok(basis.map_or(self.until, |(month, _)| month))
    }
}

/// What decides whether a month's release becomes the basis.
#[derive(serde::Serialize, serde::Deserialize)]
struct Outline {
    edition: u32,
    days: usize,
    cells_released: u64,
}

impl Outline {
    fn of(release: &Manifest) -> Self {
        Self {
            edition: release.edition.get(),
            days: release.days_loaded.unwrap_or_default(),
            cells_released: release.cells_released,
        }
    }
}

const fn replaces(later: &Outline, basis: &Outline) -> bool {
    let [days, days_before] = [later.days, basis.days];
    later.edition != basis.edition || days >= DAYS_LEAST && days > 2 * days_before
}

/// How many customers the newest release of residents up to a month has, or else the policy states.
pub(crate) fn public_customers(
    run: &crate::run::Run<'_>,
    history: &History,
    period: Period,
) -> Result<Option<f64>> {
    let residents = Earlier::of(run.instance, history, RESIDENTS);
    let released =
        residents.up_to(period).map(|release| size(run.instance, release)).transpose()?.flatten();
    Ok(released.map(|size| size.people).or(run.policy.people.map(f64::from)))
}

/// The operator's size by a release of residents.
pub(crate) fn size(instance: &Instance, residents: &ledger::Publication) -> Result<Option<Size>> {
    let path = instance.releases_dir().join(&residents.release);
    let read = || publish::read(&Machine, &path, &residents.manifest_hash);
    Ok(summary(residents, read)?.and_then(|it| it.size.clone()))
}

fn summary(
    release: &ledger::Publication,
    read: impl FnOnce() -> Result<Publication>,
) -> Result<Option<Arc<Known>>> {
    let held = || SUMMARIES.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = held().get(&release.manifest_hash) {
        return Ok(Some(Arc::clone(known)));
    }
    let known = unless_lost(read())?.map(|it| Arc::new(Known::of(&it)));
    held().extend(known.clone().map(|it| (release.manifest_hash.clone(), it)));
    Ok(known)
}

pub(crate) fn manifest(
    instance: &Instance,
    release: &ledger::Publication,
) -> Result<Option<Manifest>> {
    static BY_DIGEST: Mutex<BTreeMap<String, Manifest>> = Mutex::new(BTreeMap::new());
    let held = || BY_DIGEST.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = held().get(&release.manifest_hash) {
        return Ok(Some(known.clone()));
    }
    let path = instance.releases_dir().join(&release.release);
    let found = unless_lost(publish::read_manifest(&Machine, &path, &release.manifest_hash))?;
    held().extend(found.clone().map(|found| (release.manifest_hash.clone(), found)));
    Ok(found)
}

/// A lost or damaged release holds up no other product.
pub(crate) fn unless_lost<T>(read: Result<T>) -> Result<Option<T>> {
    match read {
        Err(cause) if [Code::F21, Code::F08].contains(&cause.code()) => Ok(None),
        read => read.map(Some),
    }
}
