//! The policy: what the protection officer allows, and the plans that follow from it.
//!
//! `policy/policy.toml` holds the floor, the caps and the reserve; each product has its own file in the same folder. A
//! policy is read whole and checked whole before anything is planned: nothing is skipped.

mod allocation;
mod allot;
mod calendar;
mod changes;
mod choice;
mod claim;
pub mod clip;
mod event_venue;
mod exact;
mod explain;
mod file;
mod fit;
mod lines;
mod lists;
mod margins;
mod names;
mod newer_defaults;
mod norms;
mod paired_sites;
mod place;
mod pools;
pub mod prior;
mod questions;
mod relative;
mod safeguards;
mod shared_codes;
mod within;

use std::collections::BTreeSet;
use std::fs;
use std::num::NonZeroU32;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use error::Code;
use privacy::{Budget, CellLimit, Floor};
use publication::dimension::dayparts::Dayparts;
use publication::dimension::lists::NamedList;
use publication::dimension::{Codes, Dimension};
use publication::{Period, Publication, View};
use reference::{Geography, OwnZone, SiteList};

pub use crate::forecast::census::{Expected, Forecast, ForecastBasis, chance};
use crate::plan::{BiasAtMost, Family, Marginal, PrivatePlan};
use crate::product::{self, Product};
pub use allocation::{Facts, Known, Shown, Size};
pub use calendar::{Calendar, calendar_of};
pub use calendar::{Every, MONTHS, Schedule, month_name};
pub use changes::{Approval, ChangedValue, EvidenceRule, PolicyText};
pub use changes::{differences, keep, kept};
pub use choice::Draft;
pub use claim::{Claim, Importance};
use error::{Error, Result, io_error};
#[doc(hidden)]
pub use event_venue::EventVenue;
pub use explain::{at, explain, times};
pub use fit::Fitted;
pub use lines::{Line, figures, lines};
pub use names::name_levels;
#[doc(hidden)]
pub use names::name_worldwide_sites;
#[doc(hidden)]
pub use newer_defaults::Lacking;
pub use place::MarketShares;
#[doc(hidden)]
pub use pools::PoolBasis;
pub use questions::{QuestionPolicy, questions};
pub use safeguards::{Purpose, Safeguards};
use vault::instance::Instance;
use vault::{Snapshot, Vault, about_days};
pub use within::Within;

/// A validated policy.
#[derive(Clone, Debug)]
pub struct Policy {
    /// The smallest group that may be published.
    pub floor: Floor,
    /// How releases of products are suppressed and laid out.
    pub rules: crate::plan::Rules,
    /// The impact assessment that covers the releases.
    pub dpia: String,
    /// Who approves releases.
    pub approval: Approval,
    /// What the operator states about its responsibility.
    pub safeguards: Safeguards,
    /// Whether a charge needs valid evidence of the laboratory.
    pub evidence: EvidenceRule,
    /// Whether loads carry each person's night homes into the next month.
    pub links_months: bool,
    /// How many people the operator serves, as it says in public.
    pub people: Option<u32>,
    /// The largest share of people's cells that clipping may remove.
    pub bias_at_most: BiasAtMost,
    /// How often the weights of cells are taken from a newer release.
    pub weights_every: Every,
    /// Areas covered; all when empty.
    pub coverage: Vec<String>,
    /// The parts of the day.
    pub dayparts: Dayparts,
    /// The sites that web records are counted by: those of the vault, or the built-in ones while it has none.
    pub sites: SiteList,
    /// The geography that they belong to.
    pub geography: Arc<Geography>,
    /// The own zones of the vault.
    pub zones: Vec<OwnZone>,
    /// The names of those that are venues.
    pub venues: std::collections::BTreeSet<String>,
    /// What a calendar month may cost each person.
    pub caps: Budget,
    /// What any twelve consecutive months may cost each person, where that is limited.
    pub caps_year: Option<Budget>,
    /// Kept back for later questions.
    pub reserve: Budget,
    /// What a later question costs.
    pub questions: QuestionPolicy,
    /// The products that may be released.
    pub products: Vec<ProductPolicy>,
    /// Digest of all policy files.
    pub hash: String,
    /// The files themselves, in the order of the digest.
    pub files: Vec<PolicyText>,
}

/// What is measured of one product.
#[derive(Clone, Debug)]
pub struct ProductPolicy {
    /// What the code knows of it.
    pub product: &'static Product,
    /// What it is for.
    pub purpose: String,
    /// The series that its releases belong to.
    pub edition: NonZeroU32,
    /// The months in which it is measured.
    pub schedule: Schedule,
    /// The fewest days of a month that a release may cover, where its file says so.
    pub days: Option<u8>,
    /// Its named lists of sites, by name.
    pub lists: Vec<NamedList>,
    /// The districts that its tables are confined to; all when empty.
    pub places: BTreeSet<String>,
    /// Days of known events, which are in no baseline of a series.
    pub event_days: Vec<jiff::civil::Date>,
    /// What turns its figures of foreign SIMs into those of all networks.
    pub market_shares: MarketShares,
    /// Its tables.
    pub families: Vec<Family>,
    /// How the cells of each family are weighed, if they are.
    pub weighings: Vec<Option<clip::Weighing>>,
    /// What it asks of the budget, if its file has no prices: tables and prices are then those of an allocation.
    pub claim: Option<Claim>,
}

/// Whether the policy of a data folder carries homes from each month to the next; not if there is no policy yet.
///
/// # Errors
/// As [`Policy::read`], for `policy.toml` alone.
pub fn links_months(instance: &Instance) -> Result<bool> {
    let path = instance.policy_dir().join("policy.toml");
    // A policy that is being edited holds up no load, unless it speaks of this.
    match fs::read_to_string(&path) {
        Ok(text) if text.lines().any(|it| it.trim_start().starts_with("link_months")) => {
            Ok(file::PolicyFile::parse(&path, &text)?.links_months())
        }
        Err(cause) if cause.kind() != std::io::ErrorKind::NotFound => {
            Err(io_error("read", &path, &cause))
        }
        _ => Ok(false),
    }
}

impl Policy {
    /// A warning for each file that uses a key's old name; the next version will refuse it.
    pub fn warnings(&self) -> impl Iterator<Item = String> {
        let is_old = |line: &str| line.trim_start().starts_with("cells_per_person");
        let old = self.files.iter().filter(move |it| it.text.lines().any(is_old));
        old.map(|it| {
            format!("warning: {}: rename `cells_per_person` to `contribution_bound`", it.name)
        })
        .chain(self.files.iter().filter_map(place::unused_quality))
        .chain(self.products.iter().filter_map(ProductPolicy::unused_bases))
    }

    /// Whether the files of a release have a line for each hidden cell, as they do without `list_cells = "published"`.
    #[doc(hidden)]
    #[must_use]
    pub fn lists_hidden_cells(&self) -> bool {
        let main = self
            .files
            .first()
            .and_then(|it| file::PolicyFile::parse(Path::new(&it.name), &it.text).ok());
        main.is_none_or(|it| it.list_cells == crate::plan::ListPairs::All)
    }

    /// Reads and checks the policy of a data folder.
    ///
    /// # Errors
    /// [`Error`] `P01` a floor under the quorum; `P02` a plan that does not fit the caps; `P03` an
    /// unknown product or grouping; `P05` numbers that allow no mechanism; `P06` text that is not
    /// a policy: each with the file, the key and what is allowed.
    pub fn read(instance: &Instance) -> Result<Self> {
        let vault = Vault::open(instance)?;
        let policy = Self::read_folder(&instance.policy_dir(), &vault.geography()?)?;
        let zones = vault.own_zones()?.into_iter().map(|it| it.zone).collect();
        Ok(Self { sites: vault.sites()?, zones, venues: vault.venues()?, ..policy })
    }

    /// [`Policy::read`] of any folder, for a geography.
    ///
    /// # Errors
    /// As [`Policy::read`].
    pub fn read_folder(folder: &Path, geography: &Arc<Geography>) -> Result<Self> {
        Self::read_with(folder, geography, &[])
    }

    /// The same as if the folder had the files `changed`.
    fn read_with(
        folder: &Path,
        geography: &Arc<Geography>,
        changed: &[PolicyText],
    ) -> Result<Self> {
        let mut files = Vec::new();
        let mut text = |path: &PathBuf| {
            let text = match changed.iter().find(|it| folder.join(&it.name) == *path) {
                Some(file) => file.text.clone(),
                None => fs::read_to_string(path).map_err(|cause| io_error("read", path, &cause))?,
            };
            let name = path.strip_prefix(folder).unwrap_or(path).to_string_lossy();
            files.push(PolicyText { name: name.into_owned(), text: text.clone() });
            Ok::<_, Error>(text)
        };
        let path = folder.join("policy.toml");
        let main = file::PolicyFile::parse(&path, &text(&path)?)?;
        event_venue::check(&main.event_venues, &path)?;
        let mut products = main
            .products
            .iter()
            .filter(|(name, _)| !product::needs_additions(name))
            .map(|(name, file)| {
                let path = folder.join(file);
                let text = names::plain(&text(&path)?, geography.levels());
                file::ProductFile::parse(&path, &text)?.check(&path, name)
            })
            .collect::<Result<Vec<_>>>()?;
        let families = products.iter_mut().flat_map(|it| &mut it.families);
        for quality in families.filter_map(|it| it.quality.as_mut()) {
            quality.bias_at_most = main.bias_at_most;
        }
        for (name, importance) in
            main.importance.iter().filter(|(name, _)| !product::needs_additions(name))
        {
            product::named(name).map_err(|it| it.at(format!("{}: importance", path.display())))?;
            let own = products.iter_mut().filter(|it| it.product.name == name);
            own.filter_map(|it| it.claim.as_mut()).for_each(|it| it.importance = *importance);
        }
        products.sort_by_key(|it| product::all().position(|of| of.name == it.product.name));
        let mut policy = Self {
            links_months: main.links_months(),
            floor: main.floor(&path)?,
            rules: crate::plan::Rules {
                subtraction: main.subtraction,
                list_pairs: main.list_pairs,
            },
            coverage: main.coverage(&path, geography)?,
            dayparts: main.dayparts.clone(),
            geography: Arc::clone(geography),
            sites: SiteList::built_in().clone(),
            zones: Vec::new(),
            venues: std::collections::BTreeSet::new(),
            caps: main.caps.budget(),
            caps_year: main.caps_year.as_ref().map(file::Amount::budget),
            reserve: main.reserve.budget(),
            questions: main.questions,
            dpia: main.dpia,
            approval: main.approval,
            safeguards: main.safeguards,
            evidence: main.evidence,
            people: main.people,
            bias_at_most: main.bias_at_most,
            weights_every: main.weights_every,
            products,
            hash: changes::digest(&files),
            files,
        };
        policy.check_ceilings(&path)?;
        policy.questions.check(policy.floor, policy.reserve, &path)?;
        policy.allocate_evenly(&path)?;
        policy.check_mechanisms(folder)?;
        policy.check_fit(&path)?;
        policy.check_genders(&path)?;
        policy
            .products
            .iter()
            .try_for_each(|it| it.check_places(geography, &policy.coverage, folder))?;
        Ok(policy)
    }

    /// The plan of `product` for a snapshot; `earlier` is the release that weighs its cells, if there is one.
    ///
    /// # Errors
    /// [`Error`] `P03` when the policy does not have that product.
    pub fn plan(
        &self,
        product: &str,
        snapshot: &Snapshot,
        earlier: Option<&Publication>,
    ) -> Result<PrivatePlan> {
        self.plan_with_pools(product, snapshot, earlier, None)
    }

    /// The same with the pools that follow from a basis; without one, each place has a single pool.
    #[doc(hidden)]
    pub fn plan_with_pools(
        &self,
        product: &str,
        snapshot: &Snapshot,
        earlier: Option<&Publication>,
        basis: Option<&PoolBasis>,
    ) -> Result<PrivatePlan> {
        let own = self.product(product)?;
        let codes =
            own.codes((&snapshot.geography, &snapshot.sites), &self.coverage, snapshot.period);
        let loaded = snapshot.days(own.product.view);
        // Without any day the lists stay whole, so that the refusal names the missing data.
        let codes = codes
            .with_days_of_week(snapshot.period, |day| loaded.is_empty() || loaded.contains(day));
        let codes = own.zoned(codes.with_dayparts(&self.dayparts), &snapshot.zones)?;
        let codes =
            own.paired(codes, &snapshot.sites, basis.and_then(|basis| basis.audiences.as_ref()));
        lists::check_known(product, &codes)?;
        let mut families = own.families_in(snapshot.period, &codes);
        if own.product.view == View::Subscriber && snapshot.home_source().lacks_ages() {
            families = families.into_iter().map(by_homes_alone).collect();
        }
        lists::check_apart(product, &families, &codes)?;
        let families = families.iter().zip(&own.weighings);
        let told_apart = families.filter(|(family, _)| tells_rows_apart(family, &codes));
        // In a city of one area, a table by home area says nothing, and would leave all who live outside out of every table.
        let is_of_one_city = own.product.view == View::Present
            && own.families.len() > 1
            && snapshot.geography.areas.len() == 1;
        let told_apart = told_apart.filter(|(family, _)| {
            !(is_of_one_city && family.marginals.iter().all(|table| table.by == [Dimension::Area]))
        });
        let days = snapshot.days_of_each_kind(own.product.view);
        let of_month = |family| of_days(of_known_places(family, &codes), days, &codes);
        let (families, weighings): (Vec<Family>, Vec<_>) =
            told_apart.map(|(family, weighing)| (of_month(family), *weighing)).unzip();
        if families.is_empty() {
            return Err(nothing_to_compare(product, &own.families_in(snapshot.period, &codes)));
        }
        let plan = PrivatePlan {
            subject: product.into(),
            edition: own.edition,
            period: snapshot.period,
            snapshot: if own.product.is_series() {
                about_days(own.product.view, snapshot.period.days())
            } else {
                snapshot.about(own.product.view, None)
            },
            floor: self.floor,
            rules: self.rules,
            view: own.product.view,
            filters: Vec::new(),
            families,
            policy_hash: self.hash.clone(),
            extends: None,
            tops_up: None,
            selected: None,
            codes,
        };
        plan.check_venues(&self.venues)?;
        let plan = pools::pooled(plan, own, &snapshot.geography, basis);
        Ok(weighed(norms::limited(plan, days).overlapping(), (own, &weighings), earlier))
    }

    /// A plan of `product` for estimates only: no snapshot is read, and none can be released by it.
    ///
    /// # Errors
    /// As [`Self::plan`].
    pub fn outline(
        &self,
        product: &str,
        period: Period,
        earlier: Option<&Publication>,
    ) -> Result<PrivatePlan> {
        let own = self.product(product)?;
        let codes = own
            .codes((&self.geography, &self.sites), &self.coverage, period)
            .with_dayparts(&self.dayparts)
            .with_zones(for_everybody(&self.zones));
        let codes = own.paired(codes, &self.sites, None);
        let plan = PrivatePlan {
            subject: product.into(),
            edition: own.edition,
            period,
            snapshot: String::new(),
            floor: self.floor,
            rules: self.rules,
            view: own.product.view,
            filters: Vec::new(),
            families: own.families_in(period, &codes),
            policy_hash: self.hash.clone(),
            extends: None,
            tops_up: None,
            selected: None,
            codes,
        };
        Ok(weighed(pools::pooled(plan, own, &self.geography, None), (own, &own.weighings), earlier))
    }

    /// [`Self::outline`], unless [`Self::plan`] would refuse the product whatever days are loaded.
    #[doc(hidden)]
    pub fn checked_outline(&self, product: &str, period: Period) -> Result<PrivatePlan> {
        let (own, plan) = (self.product(product)?, self.outline(product, period, None)?);
        own.zoned(plan.codes.clone(), &self.zones)?;
        lists::check_known(product, &plan.codes)?;
        lists::check_apart(product, &plan.families, &plan.codes)?;
        if plan.families.iter().any(|it| tells_rows_apart(it, &plan.codes)) {
            return Ok(plan);
        }
        Err(nothing_to_compare(product, &plan.families))
    }

    /// The policy with the default specification of each product that it does not list: for estimates only, since its
    /// caps are not checked again.
    ///
    /// # Errors
    /// None that a default specification causes.
    pub fn with_unlisted(&self) -> Result<Self> {
        let mut all = self.clone();
        // Nights away have no tables until the operator lists some places.
        let unlisted = product::all().filter(|it| self.product(it.name).is_err());
        for product in unlisted.filter(|product| !product.view.is_of_nights_away()) {
            let path = Path::new(product.name);
            all.products
                .push(file::ProductFile::parse(path, product.template)?.check(path, product.name)?);
        }
        Ok(all)
    }

    /// The policy's part for `product`.
    ///
    /// # Errors
    /// [`Error`] `P03` when the product is unknown, or known and not in this policy.
    pub fn product(&self, name: &str) -> Result<&ProductPolicy> {
        product::named(name)?;
        self.products.iter().find(|it| it.product.name == name).ok_or_else(|| {
            let names: Vec<&str> = self.products.iter().map(|it| it.product.name).collect();
            Error::policy(Code::P03, format!("the policy does not allow the product `{name}`"))
                .allowed(names.join(", "))
                .remedy(format!(
                    "the data protection officer can add it: `quorate policy add {name}`"
                ))
        })
    }

    /// No policy allows more than the program does, whatever it is edited to.
    fn check_ceilings(&self, path: &Path) -> Result<()> {
        let most = Budget::CEILING;
        if most.checked_sub(self.caps).is_some() {
            return Ok(());
        }
        let asked = format!("caps of rho {} and delta {}", self.caps.rho, self.caps.delta);
        Err(Error::policy(Code::P08, format!("{asked} per month give no meaningful protection"))
            .at(format!("{}: caps", path.display()))
            .allowed(format!("up to rho {} and delta {}", most.rho, most.delta))
            .remedy("lower the caps; 0.05 and 1e-10 are the defaults"))
    }

    /// Every table must have a mechanism: ρ and δ above zero, noise of a sensible width.
    fn check_mechanisms(&self, folder: &Path) -> Result<()> {
        for own in self.products.iter().filter(|it| !it.is_allocated()) {
            for family in &own.families {
                let tables = family.marginals.iter();
                let tables =
                    tables.map(|it| (&it.name, it.contribution_bound(family), it.gate_cost()));
                let others = family.remainders.iter();
                let others = others.map(|it| (&it.name, family.cells_of_remainder(it), it.cost()));
                let wrong = |name: &str, cause: &privacy::MechanismError| {
                    let file = folder.join(format!("{}.toml", own.product.name));
                    Error::policy(Code::P05, cause.to_string())
                        .at(format!("{}: {name}", file.display()))
                        .allowed("rho and delta above 0, a standard deviation up to 100000")
                };
                for (name, limit, cost) in tables.chain(others) {
                    privacy::Quorum::new(self.floor, limit, cost.rho, cost.delta)
                        .map_err(|cause| wrong(&format!("table {name}"), &cause))?;
                }
                if let Some(it) = &family.quality {
                    privacy::Quorum::new(self.floor, CellLimit::ONE, it.gate_rho, it.delta)
                        .map_err(|cause| wrong("quality_rho", &cause))?;
                    for rho in it.shares().chain(it.cells_rho) {
                        privacy::Proportion::new(it.cap, rho)
                            .map_err(|cause| wrong("quality_rho", &cause.into()))?;
                    }
                }
            }
        }
        Ok(())
    }

    /// F+ of one product minus F of another would reveal people of gender X.
    fn check_genders(&self, path: &Path) -> Result<()> {
        let marginals =
            || self.products.iter().flat_map(|it| &it.families).flat_map(|it| &it.marginals);
        let uses = |wanted| marginals().any(|it| it.by.contains(&wanted));
        if !(uses(Dimension::Gender) && uses(Dimension::GenderPlus)) {
            return Ok(());
        }
        Err(Error::policy(Code::P03, "one table uses gender and another gender_plus")
            .at(path.display())
            .allowed("gender in all tables, or gender_plus in all tables")
            .remedy("F+ minus F would reveal the people of gender X: use the same attribute in all products"))
    }

    fn check_fit(&self, path: &Path) -> Result<()> {
        let over = |what: String, caps: Budget, cost: Budget| {
            Err(Error::policy(Code::P02, what)
                .at(path.display())
                .allowed(format!("rho {} and delta {} in total", caps.rho, caps.delta))
                .remedy(format!(
                    "with the reserve they cost rho {} and delta {}: lower the rho or delta of a table, remove a table, or \
                     measure a product less often (`every`, `starts`)",
                    cost.rho, cost.delta
                )))
        };
        if let Some(month) = self.month_over_caps() {
            let what =
                format!("the cost of the products of {} exceeds the caps", month_name(month));
            return over(what, self.caps, self.cost_of(month).saturating_add(self.reserve));
        }
        let what = "the cost of the products of twelve months exceeds caps_year";
        self.year_over_caps()
            .map_or(Ok(()), |caps| over(what.to_owned(), caps, self.cost_of_year()))
    }
}

/// The plan with people clipped, by the numbers of an earlier release if there is one.
fn weighed(
    plan: PrivatePlan,
    (own, weighings): (&ProductPolicy, &[Option<clip::Weighing>]),
    earlier: Option<&Publication>,
) -> PrivatePlan {
    PrivatePlan { families: clip::clipped(&plan, (own.claim.as_ref(), weighings), earlier), ..plan }
        .with_noise_beside_pools()
}

/// The tables of a family, except those by a level that the geography lacks, such as authorities.
fn of_known_places(family: &Family, codes: &Codes) -> Family {
    let known = |it: &Marginal| it.by.iter().all(|it| !codes.list(*it).labels().is_empty());
    family.only(&family.marginals.iter().map(known).collect::<Vec<_>>())
}

/// The tables of a family that need neither age nor gender, if it has any.
fn by_homes_alone(family: Family) -> Family {
    let kept: Vec<bool> =
        family.marginals.iter().map(|table| table.by.iter().all(|it| it.is_home())).collect();
    if kept.contains(&true) { family.only(&kept) } else { family }
}

/// The family with its average day taken over the loaded days, and its other sums limited by them.
fn of_days(family: Family, days: [u32; 2], codes: &Codes) -> Family {
    let loaded = days.into_iter().sum::<u32>();
    let days = if family.rows.contains(&Dimension::DayType) {
        days
    } else if family.rows.iter().any(|key| key.is_day_of_week()) {
        // The noise that a cell must keep grows with its days, so the most of any cell is safe for all.
        [codes.days_by_day_of_week().into_iter().max().unwrap_or(1), 0]
    } else {
        [loaded, 0]
    };
    let table = |mut it: Marginal| {
        for sum in it.sums.iter_mut().filter(|it| it.days.is_some()) {
            let most = days.into_iter().max().unwrap_or(1).max(1);
            (sum.days, sum.cap) = (Some(days), sum.cap.and(Some(most.into())));
        }
        for most in it.sums.iter_mut().filter_map(|it| it.most.as_mut()) {
            *most = *most / file::DAYS_MAX * u64::from(loaded.max(1));
        }
        it
    };
    Family { marginals: family.marginals.into_iter().map(table).collect(), ..family }
}

/// Whether the rows of a family have more than one value. Otherwise its tables would count the same people as the bases
/// again, and complementary suppression could not protect both together.
fn tells_rows_apart(family: &Family, codes: &Codes) -> bool {
    let values = family.rows.iter().map(|it| codes.list(*it).labels().len());
    // Not everybody is in a zone, even if there is only one; a single district has no bases (`families_in`).
    family.rows.is_empty()
        || family.rows == [Dimension::PresentIn] && family.marginals.iter().all(|it| it.rows)
        || family.rows.contains(&Dimension::Zone)
        || values.product::<usize>() > 1
}

/// The refusal of a product in which no family tells its rows apart.
fn nothing_to_compare(product: &str, families: &[Family]) -> Error {
    let rows: BTreeSet<&str> =
        families.iter().flat_map(|it| &it.rows).map(|it| it.name()).collect();
    let rows = Vec::from_iter(rows).join(", ");
    let what = format!("{product} has nothing to compare: there is only one value of {rows}");
    Error::policy(Code::P03, what).allowed(
        "two or more values: more sites or categories, or a `coverage` with more places, in policy.toml",
    )
}

/// The zones that releases have: these are public, so they leave out the zones of partners.
fn for_everybody(zones: &[OwnZone]) -> impl Iterator<Item = &OwnZone> {
    zones.iter().filter(|it| it.partner.is_none())
}

impl ProductPolicy {
    /// What the product costs each person; `None` on overflow.
    #[must_use]
    pub fn cost(&self) -> Option<Budget> {
        self.parts().try_fold(Budget::ZERO, Budget::checked_add)
    }

    /// The code lists with the zones for everybody.
    fn zoned(&self, codes: Codes, zones: &[OwnZone]) -> Result<Codes> {
        let codes = codes.with_zones(for_everybody(zones));
        let is_by_zone = self.families.iter().any(|it| it.rows.contains(&Dimension::Zone));
        if is_by_zone && codes.zones(Dimension::Zone).next().is_none() {
            let what =
                format!("{} needs a zone for everybody, and there is none", self.product.name);
            return Err(Error::input(Code::I53, what).remedy(
                "add one with `quorate zones add`, without --partner; nothing was charged",
            ));
        }
        Ok(codes)
    }

    /// The price of each of its mechanisms.
    pub fn parts(&self) -> impl Iterator<Item = Budget> {
        self.families.iter().flat_map(Family::parts)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn products_of_place_are_paid_for_only_once_they_are_listed_and_six_of_them_fit() {
        let folder = tempfile::TempDir::new().unwrap();
        product::write_templates(folder.path()).unwrap();
        let read = || Policy::read_folder(folder.path(), Geography::built_in());
        let list = |names: &[&product::Product]| {
            let path = folder.path().join("policy.toml");
            let listed = |text: String, it: &&product::Product| {
                text.replace(&format!("# {} = ", it.name), &format!("{} = ", it.name))
            };
            fs::write(&path, names.iter().fold(fs::read_to_string(&path).unwrap(), listed))
                .unwrap();
        };
        let policy = read().unwrap();
        let of_place = [
            "visitors",
            "catchment",
            "trips",
            "commuting",
            "mobility",
            "cross_visit",
            "present_population",
            "daily_presence",
        ]
        .map(|it| product::named(it).unwrap());
        assert!(of_place.iter().all(|it| policy.product(it.name).is_err()));
        for it in &of_place {
            let plan =
                policy.with_unlisted().unwrap().outline(it.name, "2026-10".parse().unwrap(), None);
            plan.unwrap().check().unwrap();
        }
        list(&of_place[..6]);
        assert_eq!(read().unwrap().products.len(), policy.products.len() + 6);
        list(&of_place[6..]);
        assert_eq!(read().unwrap_err().code(), "P02");
    }

    #[test]
    fn a_series_has_districts_or_authorities_and_never_both() {
        let folder = tempfile::TempDir::new().unwrap();
        product::write_templates(folder.path()).unwrap();
        let edit = |file: &str, change: &dyn Fn(String) -> String| {
            let path = folder.path().join(file);
            fs::write(&path, change(fs::read_to_string(&path).unwrap())).unwrap();
        };
        edit("policy.toml", &|it| it.replace("# daily_presence = ", "daily_presence = "));
        edit("daily_presence.toml", &|it| {
            let (districts, authorities) = it.split_once("# [[family]]").unwrap();
            format!("{districts}[[family]]{}", authorities.replace("# ", ""))
        });
        let refused = Policy::read_folder(folder.path(), Geography::built_in()).unwrap_err();
        assert!(refused.to_string().contains("districts and authorities"), "{refused}");
    }

    #[test]
    fn an_average_day_is_one_of_those_that_were_loaded() {
        let folder = tempfile::TempDir::new().unwrap();
        product::write_templates(folder.path()).unwrap();
        let policy = Policy::read_folder(folder.path(), Geography::built_in()).unwrap();
        let family = policy.product("presence").unwrap().families[0].clone();
        let codes = Codes::new(Geography::built_in(), SiteList::built_in(), &[]);
        let sum =
            |days: [u32; 2]| of_days(family.clone(), days, &codes).marginals[0].sums[0].clone();
        assert_eq!((sum([5, 0]).days, sum([5, 0]).cap), (Some([5, 0]), Some(5)));
        assert_eq!([0, 1].map(|kind| sum([5, 2]).cap_on(kind)), [5, 2]);
        assert_eq!(sum([0, 0]).cap, Some(1), "a month without a day still has a mechanism");
    }
}
