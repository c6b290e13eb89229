//! What the policy of a product of place may say beyond that of others: lists of districts, pairs and dated series.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;

use error::Code;
use publication::dimension::{Codes, Dimension};
use publication::{Period, View};
use reference::{Geography, SiteList};

use super::shared_codes::shared_codes;
use super::{PolicyText, ProductPolicy};
use crate::plan::Family;
use error::{Error, Result, choices};

/// 50: the most districts that are paired with each other or with all places, since pairs make many cells.
const PAIRED_MAX: usize = 50;

/// ρ 0.0056, in billionths: noise has a standard deviation of 50 where a person has one cell on each of 28 days.
const SERIES_NANO_MAX: u64 = 5_600_000;

/// The shares of foreign SIMs that use this operator's network, from public sources; each is above 0 and at most 1.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MarketShares {
    /// That of all countries together, and of any that has none of its own.
    pub all: Option<f64>,
    /// By mobile country code.
    pub by_country: BTreeMap<String, f64>,
}

/// A warning for the file of a series that still sets a price for quality figures.
pub(super) fn unused_quality(file: &PolicyText) -> Option<String> {
    let has = |start: &str| file.text.lines().any(|it| it.trim_start().starts_with(start));
    (has("product = \"daily_presence\"") && has("quality_rho"))
        .then(|| format!("warning: {}: remove `quality_rho`; a series has no quality figures, and none is charged", file.name))
}

impl ProductPolicy {
    /// A warning if its list of districts leaves out tables of the policy.
    pub(super) fn unused_bases(&self) -> Option<String> {
        let bases = self.families.iter().flat_map(|it| &it.marginals).filter(|it| !it.rows);
        let names: Vec<&str> = bases.map(|it| it.name.as_str()).collect();
        (!self.places.is_empty() && !names.is_empty()).then(|| {
            format!(
                "warning: {}.toml: with `places`, {} are neither measured nor charged, so there is no penetration, reach or index",
                self.product.name,
                names.join(", ")
            )
        })
    }

    /// The most that a table may cost, in billionths, in a series whose segments or places add up to another table: its noise then
    /// protects a hidden part.
    pub(super) fn series_rho_max(&self) -> Option<u64> {
        let has_segments = self.families.iter().any(|it| it.rows.contains(&Dimension::Segment));
        let has_parts = has_segments || self.product.view.is_of_nights_away();
        (self.product.is_series() && has_parts && self.families.len() > 1)
            .then_some(SERIES_NANO_MAX)
    }

    /// Refuses tables that a list of districts, a pair of places or a series cannot have.
    pub(super) fn check_place(&self, path: &Path) -> Result<()> {
        let wrong = |what: &str, allowed: &str| {
            Err(Error::policy(Code::P03, what).at(path.display()).allowed(allowed))
        };
        let by = |wanted| self.families.iter().filter(move |it| it.rows.contains(&wanted)).count();
        let others = self.families.iter().filter(|it| !it.rows.contains(&Dimension::PresentIn));
        let lists_homes = self.product.view.is_of_nights_away();
        if lists_homes {
            self.check_listed_homes(path)?;
        } else if let Some(table) = others.flat_map(|it| &it.marginals).next()
            && !self.places.is_empty()
        {
            let what = format!("places is set, but table `{}` is not by district", table.name);
            return Err(Error::policy(Code::P03, what)
                .at(path.display())
                .allowed("places, if the rows of every family contain present_in")
                .remedy("remove the [[family]] of that table, or the line `places`"));
        }
        if by(Dimension::AlsoIn) > 0 && !(2..=PAIRED_MAX).contains(&self.places.len()) {
            let allowed =
                format!("places = [..] with 2 to {PAIRED_MAX} districts, above the families");
            return wrong("pairs of districts need a list of places", &allowed);
        }
        if !self.event_days.is_empty() && !self.product.is_series() {
            return wrong(
                "event_days is set, but the product has no baselines",
                "event_days in daily_presence",
            );
        }
        if self.product.is_series() && by(Dimension::PresentIn) > 0 && by(Dimension::PresentLad) > 0
        {
            return wrong(
                "a series has districts and authorities, whose difference could be a small group",
                "present_in in every family, or present_lad in every family",
            );
        }
        let is_sharp = |most: u64| {
            self.families.iter().flat_map(|it| &it.marginals).any(|it| it.rho.nano() > most)
        };
        if self.series_rho_max().is_some_and(is_sharp) {
            return wrong(
                "a hidden part of a series could be computed from its total with noise of under 50 people",
                "beside a family by segment or by refuge, rho of at most 0.0056 for each table",
            );
        }
        let mut tables = self.families.iter().flat_map(|it| &it.marginals);
        if self.product.view == View::Inbound && tables.any(|it| !it.by.is_empty()) {
            return wrong("visitors from abroad have no customer record", "tables without `by`");
        }
        let (shares, is_activity) = (&self.market_shares, self.product.view == View::Activity);
        if *shares != MarketShares::default() && self.product.view != View::Inbound {
            return wrong(
                "a market share is set, but the product counts customers",
                "market_share in inbound",
            );
        }
        let is_country = |it: &String| it.parse::<u16>().is_ok_and(|it| (200..800).contains(&it));
        let mut values = shares.all.iter().chain(shares.by_country.values());
        if !values.all(|it| (0.01..=1.0).contains(it)) || !shares.by_country.keys().all(is_country)
        {
            return wrong(
                "a market share is out of range",
                "shares of 0.01 to 1, by mobile country codes of 200 to 799",
            );
        }
        // A total of the same service, less its published parts, could be the calls of a few people.
        let of_service = |own: &Family| {
            let is_alone =
                self.families.iter().filter(|it| it.service() == own.service()).count() == 1;
            is_alone && matches!(&own.marginals[..], [it] if it.rows && it.sums.len() == 1)
        };
        if self
            .families
            .iter()
            .any(|it| it.service().is_some() != is_activity || is_activity && !of_service(it))
        {
            return wrong(
                "calls, texts or megabytes are not summed as they must be",
                "in activity, at most one family for each of calls_rho, texts_rho and megabytes_rho, with one table that has it",
            );
        }
        let is_plain = |family: &Family| matches!(&family.marginals[..], [it] if it.rows && (lists_homes || it.by.is_empty()) && it.sums.is_empty());
        let needs_plain = self.product.is_series() || self.product.view == View::Pair;
        if needs_plain && !self.families.iter().all(is_plain) {
            let what = format!("a family of {} has more than its people", self.product.name);
            return wrong(&what, "one table in each family, with a name and rho alone");
        }
        Ok(())
    }

    /// Refuses a series of nights away that is not by the homes of a list.
    fn check_listed_homes(&self, path: &Path) -> Result<()> {
        let name = self.product.name;
        if !(1..=PAIRED_MAX).contains(&self.places.len()) {
            return Err(Error::policy(
                Code::P03,
                format!("{name} lists {} places", self.places.len()),
            )
            .at(format!("{}: places", path.display()))
            .allowed(format!("1 to {PAIRED_MAX} districts, whose residents it counts"))
            .remedy(format!(
                "list them in that line, or with `quorate policy add {name} --place CODE`"
            )));
        }
        let mut tables = self.families.iter().flat_map(|family| &family.marginals);
        tables.find(|table| table.by != [Dimension::District]).map_or(Ok(()), |table| {
            Err(Error::policy(
                Code::P03,
                format!("table `{}` is not by the listed homes", table.name),
            )
            .at(path.display())
            .allowed("by = [\"district\"] in each table"))
        })
    }

    /// Refuses a listed place that is no district within the coverage.
    pub(super) fn check_places(
        &self,
        land: &Geography,
        coverage: &[String],
        folder: &Path,
    ) -> Result<()> {
        if self.places.is_empty() {
            return Ok(());
        }
        let codes = Codes::new(land, SiteList::built_in(), coverage);
        let known = codes.list(Dimension::PresentIn).labels();
        let Some(code) = self.places.iter().find(|it| !known.contains(it)) else { return Ok(()) };
        let file = folder.join(format!("{}.toml", self.product.name));
        Err(Error::policy(Code::P06, format!("`{code}` is not a district within the coverage"))
            .at(format!("{}: places", file.display()))
            .allowed(choices(code, known.iter().map(String::as_str))))
    }

    /// The code lists of its plan for a period: with days if a table is by day, with its own districts and lists of
    /// sites, and with `any` where places are crossed with sites.
    pub(super) fn codes(
        &self,
        (land, sites): (&Arc<Geography>, &SiteList),
        coverage: &[String],
        period: Period,
    ) -> Codes {
        // The plan of a series must stay the same all month, also when a list of sites is loaded.
        let none = SiteList::of(Vec::new());
        let codes =
            shared_codes(land, if self.product.is_series() { &none } else { sites }, coverage);
        let is_dated = self.families.iter().any(|it| it.rows.contains(&Dimension::Day));
        let codes = if is_dated { codes.with_days(period) } else { codes };
        let codes = codes.with_days_of_week(period, |_| true);
        let codes = if self.product.view.has_domestic_journeys() {
            // Visitors come from afar. Without this label, those from beyond the coverage would be in no table.
            let homes = self.families.iter().flat_map(|family| &family.marginals);
            let homes = homes.flat_map(|table| &table.by).copied().filter(|key| key.is_home());
            homes.collect::<BTreeSet<_>>().into_iter().fold(codes, Codes::with_unknown_place)
        } else {
            codes
        };
        let codes = if self.places.is_empty() {
            codes
        } else if self.product.view.is_of_nights_away() {
            // With the nights beyond the coverage, the places of a night add up to its total.
            [Dimension::PresentIn, Dimension::PresentLad]
                .into_iter()
                .fold(codes.confined(Dimension::District, &self.places), Codes::with_unknown_place)
        } else {
            codes
                .confined(Dimension::PresentIn, &self.places)
                .confined(Dimension::AlsoIn, &self.places)
        };
        let rows = self.families.iter().flat_map(|it| it.rows.iter().copied());
        let crossed = rows.filter(|_| self.product.view.is_crossed());
        crossed.fold(codes.with_named(&self.lists), Codes::and_any)
    }

    /// A note that names those of its tables which are not `planned`, if there are any.
    #[must_use]
    pub fn unplanned(&self, planned: &[&str]) -> Option<String> {
        if let Some(claim) = &self.claim {
            let names = claim.given_way(planned).collect::<Vec<_>>().join(", ");
            let why = "Too few of their groups are expected to be large enough, their lists are too short, or no customer record gives ages";
            return (!names.is_empty())
                .then(|| format!("not measured and not charged: {names}. {why}"));
        }
        let tables = self.families.iter().flat_map(|it| &it.marginals).map(|it| it.name.as_str());
        let names: Vec<&str> = tables.filter(|it| !planned.contains(it)).collect();
        let why = "A table is left out if its list of places or sites has fewer than two values, and a base if the product has only some districts";
        (!names.is_empty())
            .then(|| format!("not measured and not charged: {}. {why}", names.join(", ")))
    }

    /// Its families in a period; those of a series keep every cell that a person can have in it. It has no bases where it has only some
    /// districts: they would count the people of those, and not everybody with a stay.
    pub(super) fn families_in(&self, period: Period, codes: &Codes) -> Vec<Family> {
        let is_single =
            self.product.view == View::Stay && codes.list(Dimension::PresentIn).labels().len() == 1;
        let has_bases = self.places.is_empty() && !is_single;
        let of_period = |it: &Family| {
            let limit = it
                .cells_of_series_in(period, &codes.dayparts())
                .filter(|_| self.product.is_series());
            let kept: Vec<bool> = it.marginals.iter().map(|it| it.rows || has_bases).collect();
            Family { limit: limit.unwrap_or(it.limit), ..it.only(&kept) }
        };
        self.families.iter().map(of_period).collect()
    }
}
