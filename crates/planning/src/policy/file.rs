//! The policy files as they are written, and what each may say.

mod unpriced;

use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::path::Path;

use error::Code;
use privacy::{Budget, CellLimit, Delta, Floor, Rho};
use publication::dimension::Dimension;
use publication::model::Holds;
use publication::{Measure, View};
use reference::Geography;
use serde::Deserialize;

use super::QuestionPolicy;
use super::Safeguards;
use super::allot::allot;
use super::calendar::{Every, MONTHS, Schedule};
use super::changes::{Approval, EvidenceRule};
use super::clip::Weighing;
use super::event_venue::EventVenue;
use super::exact::{exact, exact_if_any};
use super::{Importance, MarketShares, ProductPolicy};
use crate::plan::{BiasAtMost, Family, Marginal, Quality, Remainder, Sum, coarse_totals, untied};
use crate::product::{self, Product};
use error::choices;
use error::{Error, Result};

/// 31: sums allow for a whole month, until it is known how many days were loaded.
pub(super) const DAYS_MAX: u64 = 31;

/// 13: twelve months that are compared, and one in which the last is released.
const LINK_MONTHS: u8 = 13;

/// `policy.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct PolicyFile {
    floor: u32,
    #[serde(default)]
    pub subtraction: crate::plan::Subtraction,
    #[serde(default)]
    pub list_pairs: crate::plan::ListPairs,
    #[serde(default)]
    pub list_cells: crate::plan::ListPairs,
    pub dpia: String,
    #[serde(default)]
    pub approval: Approval,
    #[serde(default)]
    pub safeguards: Safeguards,
    #[serde(default)]
    pub evidence: EvidenceRule,
    pub people: Option<u32>,
    link_months: Option<u8>,
    #[serde(default)]
    pub bias_at_most: BiasAtMost,
    #[serde(default = "quarter")]
    pub weights_every: Every,
    #[serde(default)]
    coverage: Vec<String>,
    #[serde(default)]
    pub dayparts: publication::dimension::dayparts::Dayparts,
    pub caps: Amount,
    pub caps_year: Option<Amount>,
    pub reserve: Amount,
    #[serde(default)]
    pub questions: QuestionPolicy,
    #[serde(default)]
    pub importance: BTreeMap<String, Importance>,
    #[serde(default)]
    pub event_venues: Vec<EventVenue>,
    pub products: BTreeMap<String, String>,
}

/// An amount of both currencies, exact.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Amount {
    #[serde(deserialize_with = "exact")]
    rho: Rho,
    #[serde(deserialize_with = "exact")]
    delta: Delta,
}

/// `<product>.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ProductFile {
    product: String,
    purpose: String,
    /// Another one begins a new series, whose code lists may be others.
    #[serde(default = "first")]
    edition: NonZeroU32,
    #[serde(default)]
    every: Every,
    /// One of the months in which it is measured; January when absent.
    starts: Option<u8>,
    /// The fewest days of a month that a release may be of.
    #[serde(alias = "days")]
    days_at_least: Option<u8>,
    /// Shared by the weights of the tables, which have none of their own then.
    #[serde(default, deserialize_with = "exact_if_any")]
    rho: Option<Rho>,
    /// Sites or categories, by the name of their list.
    #[serde(default)]
    lists: BTreeMap<String, Vec<String>>,
    /// The districts that its tables are confined to; all when empty.
    #[serde(default)]
    places: Vec<String>,
    /// Days of known events, which are in no baseline of a series.
    #[serde(default)]
    event_days: Vec<jiff::civil::Date>,
    /// The share of foreign SIMs that use this network.
    market_share: Option<f64>,
    /// The same by mobile country code.
    #[serde(default)]
    market_share_by_country: BTreeMap<String, f64>,
    /// Whether tables that would be nearly empty are measured all the same.
    #[serde(default)]
    keep_tables: bool,
    family: Vec<FamilyPart>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct FamilyPart {
    rows: Vec<Dimension>,
    #[serde(alias = "cells_per_person")]
    contribution_bound: u32,
    /// What L is supposed to be from the second release on.
    clip_cells: Option<u32>,
    /// Whether a first release spends a tenth of its table's price on coarse totals that weigh the cells.
    #[serde(default)]
    coarse_totals: bool,
    /// For the quality figures: the bounding loss, and whom the tables cover.
    #[serde(default, deserialize_with = "exact_if_any")]
    quality_rho: Option<Rho>,
    /// Whether a family without prices has quality figures; it has if absent.
    quality: Option<bool>,
    /// The table that it replaces where that would be nearly empty.
    instead_of: Option<String>,
    /// The table that it joins where that would be nearly empty.
    beside: Option<String>,
    #[serde(default, deserialize_with = "exact_if_any")]
    delta: Option<Delta>,
    tables: Vec<TablePart>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
#[expect(clippy::struct_excessive_bools, reason = "the keys of a file")]
struct TablePart {
    name: String,
    #[serde(default = "yes")]
    rows: bool,
    #[serde(default)]
    by: Vec<Dimension>,
    #[serde(default, deserialize_with = "exact_if_any")]
    rho: Option<Rho>,
    /// How much its variance counts among those that share the product's ρ; 1 when absent.
    weight: Option<u32>,
    /// For the people of an average day, beside those who were there on any.
    #[serde(default, deserialize_with = "exact_if_any")]
    average_day_rho: Option<Rho>,
    /// For the number of stays, trips or visits, in addition to their people.
    #[serde(default, deserialize_with = "exact_if_any")]
    rows_rho: Option<Rho>,
    /// For the number of stays or trips that events show, without weights.
    #[serde(default, deserialize_with = "exact_if_any")]
    observed_rho: Option<Rho>,
    /// For the minutes of visits.
    #[serde(default, deserialize_with = "exact_if_any")]
    minutes_rho: Option<Rho>,
    /// For the kilometres of trips.
    #[serde(default, deserialize_with = "exact_if_any")]
    kilometres_rho: Option<Rho>,
    /// For the nights of journeys.
    #[serde(default, deserialize_with = "exact_if_any")]
    nights_rho: Option<Rho>,
    /// For the calls, the texts or the megabytes of its people.
    #[serde(default, deserialize_with = "exact_if_any")]
    calls_rho: Option<Rho>,
    #[serde(default, deserialize_with = "exact_if_any")]
    texts_rho: Option<Rho>,
    #[serde(default, deserialize_with = "exact_if_any")]
    megabytes_rho: Option<Rho>,
    /// For what is left of each coarser table's cell, measured once more.
    #[serde(default, deserialize_with = "exact_if_any")]
    other_rho: Option<Rho>,
    /// What a table without prices sums beside its people.
    #[serde(default)]
    measures: Vec<Measure>,
    /// Whether it has what `other_rho` pays for.
    #[serde(default)]
    other: bool,
    /// The highest threshold that the allocation gives it.
    shown_from: Option<u32>,
    /// The lowest standard deviation that the allocation gives its noise.
    noise_at_least: Option<u32>,
    /// Whether it is measured only while a table divides it.
    #[serde(default)]
    for_shares: bool,
    /// Whether it may give way in a product that keeps its other tables.
    #[serde(default)]
    optional: bool,
    /// Whether it keeps enough noise to protect subtractions, where its cells are large enough to bear that.
    #[serde(default)]
    noisy_if_large: bool,
    /// How much it matters beside the other tables of its product.
    importance: Option<Importance>,
    /// Whether its small pairs are pooled.
    #[serde(default)]
    pools: bool,
    /// Whether both directions of a single pair are counted together.
    #[serde(default)]
    both_ways: bool,
}

const fn yes() -> bool {
    true
}

const fn quarter() -> Every {
    Every::Quarter
}

pub(super) const fn first() -> NonZeroU32 {
    NonZeroU32::MIN
}

pub(super) fn parse<T: serde::de::DeserializeOwned>(path: &Path, text: &str) -> Result<T> {
    toml::from_str(text).map_err(|cause: toml::de::Error| {
        let at = cause.span().map_or(0, |span| span.start).min(text.len());
        let line = text[..at].matches('\n').count() + 1;
        Error::policy(Code::P06, cause.message().trim().to_owned())
            .at(format!("{}:{line}", path.display()))
            .allowed("the keys of a new instance's policy; budgets as text, e.g. rho = \"0.005\"")
            .remedy("correct the line, then run `quorate policy check`")
    })
}

impl Amount {
    pub const fn budget(&self) -> Budget {
        Budget { rho: self.rho, delta: self.delta }
    }
}

/// Refuses a required text that says nothing.
fn check_text(path: &Path, key: &str, text: &str, allowed: &str) -> Result<()> {
    if !text.trim().is_empty() {
        return Ok(());
    }
    Err(Error::policy(Code::P06, format!("{key} is empty"))
        .at(format!("{}: {key}", path.display()))
        .allowed(allowed))
}

impl PolicyFile {
    pub fn parse(path: &Path, text: &str) -> Result<Self> {
        let file: Self = parse(path, text)?;
        let assessment = "the id of the impact assessment that covers the releases";
        check_text(path, "dpia", &file.dpia, assessment)?;
        let wrong = |what: &str| {
            Error::policy(Code::P03, what).at(format!("{}: link_months", path.display()))
        };
        let mut listed =
            crate::product::all().filter(|product| file.products.contains_key(product.name));
        match (file.link_months, listed.any(|product| product.view.earlier_months() > 0)) {
            (Some(LINK_MONTHS), _) | (None, false) => Ok(file),
            (Some(_), _) => Err(wrong("months can be linked for 13 months, or not at all").allowed("link_months = 13")),
            (None, true) => Err(wrong(
                "migration compares a person's homes over 13 months, and this policy links nobody from one month to the next",
            )
            .allowed("link_months = 13, above the first table")
            .remedy("declare it if your impact assessment covers that; or compare `residents` of two months for the net change")),
        }
    }

    /// Whether homes are carried from each month to the next.
    pub const fn links_months(&self) -> bool {
        self.link_months.is_some()
    }

    pub fn floor(&self, path: &Path) -> Result<Floor> {
        Floor::new(self.floor).map_err(|cause| {
            Error::policy(
                Code::P01,
                format!("a floor of {} people is below the quorum", self.floor),
            )
            .at(format!("{}: floor", path.display()))
            .allowed(cause.allowed)
            .remedy("set floor = 50 or more")
        })
    }

    pub fn coverage(&self, path: &Path, geography: &Geography) -> Result<Vec<String>> {
        let areas = &geography.areas;
        let known = |code: &String| areas.iter().any(|it| it.code == *code);
        match self.coverage.iter().find(|code| !known(code)) {
            None => Ok(self.coverage.clone()),
            Some(code) => Err(Error::policy(Code::P06, format!("`{code}` is not an area"))
                .at(format!("{}: coverage", path.display()))
                .allowed(choices(code, areas.iter().map(|it| it.code.as_str())))
                .remedy("name areas of the geography; an empty list covers all of it")),
        }
    }
}

impl ProductFile {
    pub fn parse(path: &Path, text: &str) -> Result<Self> {
        parse(path, text)
    }

    /// Checks the file against what the code knows of the product.
    pub fn check(self, path: &Path, listed: &str) -> Result<ProductPolicy> {
        let product = product::named(listed)?;
        if self.product != listed {
            return Err(Error::policy(Code::P06, format!("the file specifies `{}`", self.product))
                .at(path.display())
                .allowed(format!("product = \"{listed}\", as policy.toml lists it")));
        }
        check_text(path, "purpose", &self.purpose, "what the product is for")?;
        let names = self.family.iter().flat_map(|it| &it.tables).map(|it| &it.name);
        names
            .into_iter()
            .try_for_each(|it| check_text(path, "name", it, "a name for each table"))?;
        if self.is_unpriced() {
            return self.check_unpriced(path, product);
        }
        self.check_priced(path)?;
        self.check_tables(path, product)
    }

    /// The same for a file in which everything has a price.
    fn check_tables(mut self, path: &Path, product: &'static Product) -> Result<ProductPolicy> {
        let schedule = Schedule { every: self.every, starts: self.starts.unwrap_or(1) };
        if !MONTHS.contains(&schedule.starts) {
            return Err(Error::policy(Code::P06, format!("there is no month {}", schedule.starts))
                .at(format!("{}: starts", path.display()))
                .allowed("1 for January to 12 for December"));
        }
        let shares = self.rhos(path)?;
        let tables = self.family.iter_mut().flat_map(|it| &mut it.tables);
        tables.zip(shares).for_each(|(table, rho)| table.rho = Some(rho));
        let weighings = self.family.iter().map(|it| it.weighing(path)).collect::<Result<_>>()?;
        let unpooled = self.family.iter().filter(|it| !it.has_pools()).count();
        let families = self
            .family
            .into_iter()
            .map(|family| family.check(path, product))
            .collect::<Result<Vec<_>>>()?;
        let mut names: Vec<&str> =
            families.iter().flat_map(|it| &it.marginals).map(|it| it.name.as_str()).collect();
        names.sort_unstable();
        let twice = names.array_windows().find(|[first, second]| first == second);
        if let Some([twice, _]) = twice {
            return Err(Error::policy(Code::P06, format!("two tables have the name `{twice}`"))
                .at(path.display())
                .allowed("each name once"));
        }
        if let Some(wrong) = untied(&families[..unpooled]) {
            return Err(Error::policy(Code::P03, wrong.what)
                .at(path.display())
                .allowed(wrong.allowed));
        }
        let (purpose, edition, days) = (self.purpose, self.edition, self.days_at_least);
        let lists = super::lists::read(self.lists, &families, path)?;
        let places = self.places.into_iter().collect();
        let own = ProductPolicy {
            product,
            purpose,
            edition,
            schedule,
            days,
            lists,
            places,
            event_days: self.event_days,
            market_shares: MarketShares {
                all: self.market_share,
                by_country: self.market_share_by_country,
            },
            families,
            weighings,
            claim: None,
        };
        own.check_place(path).map(|()| own)
    }

    /// The ρ of each table, in order: its own, or its share of the product's.
    fn rhos(&self, path: &Path) -> Result<Vec<Rho>> {
        let wrong = |table: &TablePart, what: &str| {
            Error::policy(Code::P06, format!("table `{}` {what}", table.name)).at(path.display()).allowed(
                "rho for each table; or one rho for the product, above its families, and a weight for each table \
                 that is not 1",
            )
        };
        let tables = self.family.iter().flat_map(|it| it.tables.iter().map(move |of| (it, of)));
        let Some(whole) = self.rho else {
            let own = tables.map(|(_, table)| match (table.rho, table.weight) {
                (Some(rho), None) => Ok(rho),
                (None, _) => Err(wrong(table, "has no rho")),
                (Some(_), Some(_)) => {
                    Err(wrong(table, "has a weight, but the product has no rho to share"))
                }
            });
            return own.collect();
        };
        let weighted = tables.map(|(family, table)| {
            if table.rho.is_some() {
                return Err(wrong(table, "has its own rho, although the product has one"));
            }
            let on_rows = table.rows && !family.rows.is_empty();
            // An invalid limit is reported when the family is checked.
            let limit = CellLimit::new(family.contribution_bound).ok().filter(|_| on_rows);
            Ok((table.weight.unwrap_or(1), limit.unwrap_or(CellLimit::ONE)))
        });
        Ok(allot(whole, &weighted.collect::<Result<Vec<_>>>()?))
    }
}

impl FamilyPart {
    /// How cells are weighed; only a family with rows and with a measured L can have weights.
    fn weighing(&self, path: &Path) -> Result<Option<Weighing>> {
        let wrong = |what: &str, allowed: &'static str| {
            Err(Error::policy(Code::P03, what).at(path.display()).allowed(allowed))
        };
        let has_one_table = self.tables.iter().filter(|it| it.rows).count() == 1;
        let can_weigh =
            self.rows == coarse_totals::ROWS && has_one_table && self.clip_cells.is_some();
        if self.coarse_totals && !can_weigh {
            return wrong(
                "coarse_totals is set, but this family cannot be weighted by them",
                "coarse_totals in a family of presence that has clip_cells and one table on rows",
            );
        }
        let Some(cells) = self.clip_cells else { return Ok(None) };
        if self.rows.is_empty() {
            let what = "clip_cells is set, but each person has only one cell";
            return wrong(what, "clip_cells where rows = [..]");
        }
        if self.quality_rho.is_none() {
            let what =
                "clip_cells needs quality_rho, which pays for measuring how many cells people have";
            return wrong(
                what,
                "clip_cells together with quality_rho, e.g. quality_rho = \"0.0003\"",
            );
        }
        match CellLimit::new(cells) {
            Ok(limit) if cells <= Quality::VISITS => {
                Ok(Some(Weighing { limit, coarse_totals: self.coarse_totals }))
            }
            _ => wrong("clip_cells is out of range", "clip_cells = 1 to 128"),
        }
    }

    fn quality(&self, product: &Product) -> Option<Quality> {
        let is_visible = self.rows == [Dimension::Site] && product.properties().gives_visibility;
        Some(Quality::of_price(self.quality_rho?, self.delta?, (!self.rows.is_empty(), is_visible)))
    }

    fn check(self, path: &Path, product: &Product) -> Result<Family> {
        let wrong = |what: String| Error::policy(Code::P03, what).at(path.display());
        if !product.rows.contains(&self.rows.as_slice()) {
            let allowed: Vec<String> = product.rows.iter().map(|it| names(it)).collect();
            return Err(wrong(format!("{} has no rows by {}", product.name, names(&self.rows)))
                .allowed(allowed.join(" or ")));
        }
        let limit = CellLimit::new(self.contribution_bound)
            .map_err(|cause| wrong(cause.to_string()).allowed(cause.allowed))?;
        if self.rows.is_empty() && limit != CellLimit::ONE {
            return Err(wrong("a person has one home, gender and age band".to_owned())
                .allowed("contribution_bound = 1 where rows = []"));
        }
        // A series keeps every cell of a person, and has no figure of the whole month to pay for.
        let (delta, quality) = (
            self.delta.unwrap_or_default(),
            self.quality(product).filter(|_| !product.is_series()),
        );
        let others: Vec<Option<Rho>> = self.tables.iter().map(|it| it.other_rho).collect();
        let has_average_day = matches!(product.view, View::Presence | View::Trip)
            && self.rows.contains(&Dimension::DayType)
            || product.view == View::Present
            || product.properties().counts_non_residents() && !self.rows.contains(&Dimension::Day)
            || product.sums_visits();
        let bands = product.bands();
        let tables = self.tables.into_iter().map(|mut table| {
            if let Some(other) = table.by.iter().find(|it| !it.partitions_people() && !bands.contains(it)) {
                let bands: String = bands.iter().flat_map(|it| ["; ", it.name()]).collect();
                let of_people: Vec<&str> = View::Subscriber.dimensions().map(Dimension::name).collect();
                let allowed = format!("{} (each person has one of each){bands}", of_people.join(", "));
                return Err(wrong(format!("table `{}` cannot use {other}", table.name)).allowed(allowed));
            }
            if table.average_day_rho.is_some() && !(table.rows && has_average_day) {
                let what = format!("table `{}` has average_day_rho, but no day_type", table.name);
                return Err(wrong(what).allowed("average_day_rho in presence and trips, if rows contain day_type; in tables of web_usage that have rows; in tables of footfall that are not by day"));
            }
            let sums = table.sums(path, product)?;
            let rho = table.rho.unwrap_or_default();
            Ok(Marginal { name: table.name, rows: table.rows, by: table.by, rho, delta, weights: None, sums, quantiles: None })
        });
        let (marginals, remainders) = (tables.collect::<Result<_>>()?, Vec::new());
        let mut family = Family { marginals, rows: self.rows, limit, quality, remainders };
        if product.properties().counts_non_residents() {
            // A person may stand for more days than there are, so the days are no cap.
            unpriced::clip_average_days(&mut family);
        }
        let refinements = family.refinements();
        let name = |at: usize| family.marginals.get(at).map_or("", |it| it.name.as_str());
        for (parts, rho) in others.iter().enumerate().filter_map(|it| Some((it.0, (*it.1)?))) {
            let own: Vec<_> = refinements.iter().filter(|it| it.parts == parts).collect();
            if own.is_empty() {
                let what =
                    format!("table `{}` has other_rho, but there is no coarser table", name(parts));
                return Err(wrong(what)
                    .allowed("other_rho if another table of the family contains its totals"));
            }
            family.remainders.extend(own.into_iter().map(|&refinement| Remainder {
                name: format!("{}_other_in_{}", name(parts), name(refinement.whole)),
                refinement,
                rho,
                delta,
            }));
        }
        Ok(family)
    }
}

impl TablePart {
    /// The key that holds the price of each measure, in the order of columns.
    fn prices(&mut self) -> Vec<(Measure, &mut Option<Rho>)> {
        vec![
            (Measure::Rows, &mut self.rows_rho),
            (Measure::Minutes, &mut self.minutes_rho),
            (Measure::AverageDay, &mut self.average_day_rho),
            (Measure::Kilometres, &mut self.kilometres_rho),
            (Measure::Nights, &mut self.nights_rho),
            (Measure::Calls, &mut self.calls_rho),
            (Measure::Texts, &mut self.texts_rho),
            (Measure::Megabytes, &mut self.megabytes_rho),
            (Measure::Observed, &mut self.observed_rho),
        ]
    }

    /// The sums that it pays for, in the order of columns.
    fn sums(&mut self, path: &Path, product: &Product) -> Result<Vec<Sum>> {
        let stated =
            self.prices().into_iter().filter_map(|(measure, rho)| Some((measure, (*rho)?)));
        let priced: Vec<(Measure, Rho)> = stated.collect();
        let sum = |(measure, rho)| {
            if measure == Measure::AverageDay {
                // As many days as a month may have of each kind, until it is known how many were loaded.
                return Ok(Sum { measure, cap: Some(23), most: None, rho, days: Some([23, 10]) });
            }
            if !may_sum(product, measure) {
                let (table, name) = (&self.name, measure.name());
                let others = crate::product::all().filter(|it| may_sum(it, measure));
                let others: Vec<&str> = others.map(|it| it.name).collect();
                let what = format!(
                    "table `{table}` measures `{name}`, but {} cannot sum that",
                    product.name
                );
                let allowed = format!("`{name}` or {name}_rho in {}", others.join(", "));
                return Err(Error::policy(Code::P03, what).at(path.display()).allowed(allowed));
            }
            let most = Some(DAYS_MAX * product.view.most_a_day(measure));
            Ok(Sum { measure, cap: None, most, rho, days: None })
        };
        let mut sums = priced.into_iter().map(sum).collect::<Result<Vec<Sum>>>()?;
        if product.view == View::Trip
            && let Some(at) = sums.iter().position(|it| it.days.is_some())
        {
            // The trips of an average day follow from those of all days, so one sum serves both.
            let average = sums.remove(at);
            sums.retain(|it| it.measure != Measure::Rows);
            let trips = sum((Measure::Rows, self.rows_rho.unwrap_or(average.rho)))?;
            sums.insert(0, Sum { days: average.days, ..trips });
        }
        Ok(sums)
    }
}

/// Whether the tables of a product may sum a measure; of those that read visits, only some read them in detail.
fn may_sum(product: &Product, measure: Measure) -> bool {
    let (view, is_of_lists) = (product.view, product.rows.contains(&&[Dimension::List][..]));
    match measure {
        _ if product.properties().rows_are_people() => measure == Measure::Rows,
        Measure::Rows => {
            view.is_weighted() || view.is_of_journeys() || product.sums_visits() || is_of_lists
        }
        Measure::Minutes => product.sums_visits(),
        carried => view.has(Holds::Amount(carried)),
    }
}

fn names(rows: &[Dimension]) -> String {
    let names: Vec<&str> = rows.iter().map(|it| it.name()).collect();
    format!("[{}]", names.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Residents with these tables, and this line above the families.
    fn check(above: &str, tables: &str, expected: Result<&[u64], &str>) {
        let text = format!(
            "product = \"residents\"\npurpose = \"p\"\n{above}\n[[family]]\nrows = []\n\
             contribution_bound = 1\ndelta = \"1e-12\"\ntables = [{tables}]"
        );
        let path = Path::new("residents.toml");
        let policy = ProductFile::parse(path, &text).and_then(|it| it.check(path, "residents"));
        match (policy, expected) {
            (Ok(policy), Ok(expected)) => {
                let tables = policy.families.iter().flat_map(|it| &it.marginals);
                assert_eq!(tables.map(|it| it.rho.nano()).collect::<Vec<_>>(), expected, "{text}");
            }
            (Err(error), Err(part)) => assert!(error.to_string().contains(part), "{text}: {error}"),
            (found, _) => panic!("{text}: {found:?}"),
        }
    }

    #[test]
    fn tables_have_their_own_rho_or_share_the_products() {
        const WHOLE: &str = "rho = \"0.004\"";
        let table =
            |name: &str, more: &str| format!("{{ name = \"{name}\", by = [\"{name}\"]{more} }}");
        let two =
            |first: &str, second: &str| table("sector", first) + ", " + &table("area", second);
        let own = ", rho = \"0.001\"";
        check("", &two(own, own), Ok(&[1_000_000, 1_000_000]));
        check(WHOLE, &two("", ""), Ok(&[2_000_000, 2_000_000]));
        check(WHOLE, &two(", weight = 9", ""), Ok(&[3_000_000, 1_000_000]));
        check("", &two(own, ""), Err("table `area` has no rho"));
        let coarse = two(own, own) + "]\ncoarse_totals = true #";
        check("", &coarse, Err("this family cannot be weighted by them"));
        check("edition = 2", &two(own, own), Ok(&[1_000_000, 1_000_000]));
        check("edition = 0", &two(own, own), Err("nonzero"));
        check("", &two(own, ", rho = \"0.001\", weight = 2"), Err("no rho to share"));
        check(
            WHOLE,
            &two("", own),
            Err("table `area` has its own rho, although the product has one"),
        );
    }

    #[test]
    fn every_measure_has_a_key_for_its_price_in_the_order_of_columns() {
        let mut table: TablePart = toml::from_str("name = 'all'").unwrap();
        assert!(table.prices().into_iter().map(|(measure, _)| measure).eq(Measure::ALL));
    }
}
