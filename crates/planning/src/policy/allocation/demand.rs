//! How large the cells of a table are likely to be, and so what a price buys there.
//!
//! From the table's earlier release, continued below its threshold; without one, from the forecast of its typical
//! cell. A wrong guess costs accuracy and never privacy. Source: privacy model §13.

use publication::dimension::{Codes, Dimension, Field};
use publication::product::Properties;
use publication::{Measure, View};
use reference::Level;
use support::float;

use super::known::{STEPS_AN_OCTAVE, Shown, Size};
use crate::forecast::BOUND_OVER_MEAN;
use crate::forecast::typical::{self, Split};
use crate::plan::{Family, Marginal, PrivatePlan};
use crate::policy::clip;
use crate::policy::paired_sites::PAIRED_SITES;
use crate::product::Product;

/// A cell is published within ±10 % about half of the time if it has the floor and nine standard deviations.
const NEEDED_SIGMAS: f64 = 9.0;

/// A sum is published from 50 times its bound (privacy model §4, dominance).
const DOMINANCE: f64 = 50.0;

/// Cells count for a quarter beside people, so that tables keep their small cells.
const OF_CELLS: f64 = 0.25;

/// Accuracy beyond ±10 % counts for a fifth.
const OF_PRECISION: f64 = 0.2;

/// A release is continued for four octaves below its threshold.
const STEPS_BELOW: i32 = 8;

/// A list beyond so many sites adds small ones, and leaves the audiences of the large ones as they are.
const LARGE_SITES: f64 = 182.0;

/// Single pairs count for half of a pooled table.
const OF_SINGLE_PAIRS: f64 = 0.5;

/// A pooled table says little about a place with fewer pools.
const POOLS_A_PLACE: f64 = 3.0;

/// The most that one person adds to a sum, over what a person adds on average.
#[derive(Clone, Copy)]
pub(super) struct SumBound(f64);

impl SumBound {
    /// The people that a cell needs for its sum, at this price.
    pub fn needed(self, rho: f64) -> f64 {
        self.0 * (DOMINANCE + NEEDED_SIGMAS / (2.0 * rho).sqrt())
    }

    /// The ρ at which so many people are enough. Near the limit of dominance no price would do, so it stops short of that.
    pub fn price_for(self, people: f64) -> f64 {
        (NEEDED_SIGMAS / (people / self.0 - DOMINANCE).max(DOMINANCE)).powi(2) / 2.0
    }
}

/// Cells of one size.
#[derive(Clone, Copy)]
struct Bin {
    people: f64,
    /// Their share of all people of the table.
    share: f64,
}

/// The cells of a table, by size.
#[derive(Clone)]
pub(super) struct Demand {
    bins: Vec<Bin>,
    /// The L that is expected.
    pub(super) limit: f64,
    /// How many cells its code lists have.
    pub(super) cells: f64,
}

/// What is public of an operator before anything is measured.
pub(super) struct Setting<'own> {
    pub size: &'own Size,
    pub codes: &'own Codes,
}

impl Demand {
    /// Of a table of a product; `shown` is its earlier release.
    pub(super) fn of(
        product: &Product,
        family: &Family,
        table: &Marginal,
        setting: &Setting<'_>,
        shown: Option<&Shown>,
    ) -> Self {
        let (mut groups, mut spread, mut cells, mut has_place) = (1.0, 0.1, 1.0, false);
        let dimensions = PrivatePlan::dimensions(family, table);
        let mut splits = Vec::new();
        for dimension in dimensions.iter().copied() {
            let (values, unlike) = setting.values(dimension, has_place);
            has_place |= dimension.level().is_some() || dimension.is_zone();
            (groups, spread) = (groups * values, spread + unlike * unlike);
            splits.push(Split { dimension, values });
            cells *= setting.listed(dimension);
        }
        let rows: f64 = family.rows.iter().map(|it| setting.listed(*it)).product();
        let bound = if family.is_on_rows(table) { f64::from(family.limit.cells()) } else { 1.0 };
        let is_measured = family.quality.is_some() && family.is_on_rows(table) && bound > 1.0;
        // A product's limit is set for its busiest people, and the usual ones fill this part of it at most.
        let of_limit = if product.view == View::Present && family.rows.contains(&Dimension::Day) {
            0.72
        } else {
            0.36
        };
        let most = setting.size.people * (of_limit * bound.min(rows)).max(0.9);
        let has_residents = !Properties::of(product.name).counts_non_residents();
        let all = most.min(
            groups * typical::people(product.view, has_residents, setting.size.people, &splits),
        );
        let limit = match is_measured {
            true if rows <= float(clip::WHOLE) => rows,
            // People with fewer cells get a lower measured bound, and so less noise.
            true if all < most => {
                (BOUND_OVER_MEAN * all / setting.size.people).ceil().max(2.0).min(bound)
            }
            _ => bound,
        };
        let (typical, spread) = (all / groups, f64::sqrt(spread));
        match shown {
            None => Self { bins: lognormal(typical, spread), limit, cells },
            Some(shown) if shown.cells.is_empty() => {
                let most = shown.threshold * libm::exp(-2.0 * spread);
                Self { bins: lognormal(typical.min(most), spread), limit: shown.limit, cells }
            }
            Some(shown) => {
                let hidden = setting.hidden_within_reach(&dimensions, shown);
                Self { bins: continued(shown, hidden, all), limit: shown.limit, cells }
            }
        }
    }

    /// The people that a cell needs for its number, at this price.
    pub(super) fn needed(&self, floor: f64, rho: f64) -> f64 {
        Self::needed_at(floor, (self.limit / (2.0 * rho)).sqrt())
    }

    /// The bound of a sum, in units of what a person has in a cell on average.
    pub(super) fn bound_of(&self, measure: Measure, shown: Option<&Shown>) -> SumBound {
        let measured = shown.and_then(|it| it.bounds.get(&measure).copied());
        SumBound(measured.unwrap_or_else(|| 1.5 * self.limit.sqrt()))
    }

    /// The same table with pools. A higher price makes more pairs single, and a place that fills no pool is still hidden.
    /// What it published says little about either, since its pools were made to fit its price.
    pub(super) fn pooled(self, setting: &Setting<'_>, shown: Option<&Shown>) -> Self {
        let typical = self.bins[self.bins.len() / 2].people;
        let (partners, _) = setting.values(Dimension::District, true);
        let pairs = lognormal(typical, 1.1)
            .into_iter()
            .map(|bin| Bin { share: OF_SINGLE_PAIRS * bin.share, ..bin });
        let pools = lognormal(typical * partners / POOLS_A_PLACE, 0.6)
            .into_iter()
            .map(|bin| Bin { share: (1.0 - OF_SINGLE_PAIRS) * bin.share, ..bin });
        Self {
            bins: pairs.chain(pools).collect(),
            limit: shown.map_or(self.limit, |it| it.limit),
            ..self
        }
    }

    /// The people that a cell needs for its number, at this noise.
    pub(super) fn needed_at(floor: f64, sigma: f64) -> f64 {
        floor + NEEDED_SIGMAS * sigma
    }

    /// The share of people in cells of at least about `needed`.
    pub(super) fn accurate(&self, needed: f64) -> f64 {
        self.bins.iter().map(|it| it.share * passes(it.people / needed)).sum()
    }

    /// The worth of the table, 0 to 1, if cells are accurate from `needed` people.
    pub(super) fn worth(&self, needed: f64) -> f64 {
        let cells: f64 = self.bins.iter().map(|it| it.share / it.people).sum();
        let each = self.bins.iter().map(|it| {
            let times = it.people / needed;
            let counts = it.share * (1.0 - OF_CELLS + OF_CELLS / (it.people * cells));
            counts * passes(times) * (1.0 - OF_PRECISION + OF_PRECISION * times / (times + 4.0))
        });
        each.sum()
    }
}

/// Whether a few of its values are large, and most are small.
fn has_long_tail(key: Dimension) -> bool {
    key == Dimension::Site || key.is_of_brands()
}

/// The chance that a cell is accurate which has so many times what it needs.
fn passes(times: f64) -> f64 {
    let fourth = times * times * times * times;
    fourth / (1.0 + fourth)
}

/// The cell of a typical person has `typical` people, and the logarithms of all are normal.
fn lognormal(typical: f64, spread: f64) -> Vec<Bin> {
    let bin = |step: i32| {
        let sigmas = f64::from(step) / 2.0;
        // The density of the normal distribution, times the width of a step.
        let share = 0.2 * libm::exp(-sigmas * sigmas / 2.0);
        Bin { people: (typical * libm::exp(sigmas * spread)).max(1.0), share }
    };
    (-5..=5).map(bin).collect()
}

/// The published cells, and as many below the threshold as their trend suggests; `all` is the supposed sum of all cells.
fn continued(shown: &Shown, mut hidden: f64, all: f64) -> Vec<Bin> {
    let size = |step: i32| shown.threshold * libm::exp2((f64::from(step) + 0.5) / STEPS_AN_OCTAVE);
    let mut bins: Vec<Bin> = (0..)
        .zip(&shown.cells)
        .map(|(at, it)| Bin { people: size(at), share: it * size(at) })
        .collect();
    let octave = |first: usize| bins.iter().skip(first).take(2).map(|it| it.share).sum::<f64>();
    let trend = (octave(0) / octave(2).max(1.0)).clamp(0.3, 1.3).sqrt();
    let mut share = octave(0) / 2.0;
    for step in 1..=STEPS_BELOW {
        share = (share * trend).min(hidden * size(-step));
        hidden -= share / size(-step);
        bins.push(Bin { people: size(-step), share });
    }
    let seen: f64 = bins.iter().map(|it| it.share).sum();
    // A few published cells may be the tip of a large table.
    let whole = seen.max((all / 4.0).min(seen + hidden * size(-STEPS_BELOW)));
    bins.retain(|it| it.share > 0.0);
    bins.iter().map(|it| Bin { share: it.share / whole, ..*it }).collect()
}

impl Setting<'_> {
    /// Whether a plan keeps this family: the geography has its levels, and its rows have more than one value.
    pub(super) fn can_measure(&self, family: &Family) -> bool {
        let exists =
            |it: &Dimension| it.level().is_none() || !self.codes.list(*it).labels().is_empty();
        family.rows.iter().all(exists)
            && (matches!(family.rows[..], [] | [Dimension::PresentIn])
                || family.rows.iter().any(|it| self.listed(*it) > 1.0))
    }

    /// Whether the rows of a family can be numbered: a fine geography has billions of pairs.
    pub(super) fn can_number(&self, family: &Family) -> bool {
        family.rows.iter().map(|it| self.listed(*it)).product::<f64>() < f64::from(u32::MAX)
    }

    /// The hidden cells by which a table is judged. A long tail of small sites would make it look hopeless, and so cost
    /// the large ones their accuracy: beyond those, only as many count as were published.
    fn hidden_within_reach(&self, dimensions: &[Dimension], shown: &Shown) -> f64 {
        let by_site = dimensions
            .iter()
            .find(|key| has_long_tail(**key))
            .filter(|_| !dimensions.iter().any(|key| key.is_second_site()));
        let Some(sites) = by_site.map(|it| self.listed(*it)) else { return shown.hidden };
        let published: f64 = shown.cells.iter().sum();
        let of_large_sites = (shown.hidden + published) * LARGE_SITES / sites - published;
        shown.hidden.min(of_large_sites.max(published))
    }

    /// The values on the code list of a dimension; lists that a month or a product brings have a usual length.
    fn listed(&self, dimension: Dimension) -> f64 {
        match dimension {
            Dimension::Day => 30.0,
            _ if dimension.is_day_of_week() => 7.0,
            Dimension::Zone => 50.0,
            Dimension::Combination => 12.0,
            _ if dimension.is_second_site() => float(PAIRED_SITES),
            _ if dimension.is_of_lists() => 4.0,
            _ => float(self.codes.list(dimension).labels().len()).max(1.0),
        }
    }

    /// Over how many equal values a dimension spreads people, and the standard deviation of the logarithms of its
    /// true sizes. A second place lies near the first.
    fn values(&self, dimension: Dimension, is_second_place: bool) -> (f64, f64) {
        // Zones are drawn where people go, and each draws about as many as a district, however few zones there are.
        if dimension == Dimension::Zone {
            return self.values(Dimension::PresentIn, is_second_place);
        }
        let listed = self.listed(dimension);
        let Some(level) = dimension.level() else {
            return match dimension {
                _ if has_long_tail(dimension) => {
                    (listed.min(80.0), 0.3 * libm::log(listed.min(LARGE_SITES)))
                }
                Dimension::Mcc => (listed.min(8.0), 1.2),
                _ if dimension.field() == Field::Day => (listed, 0.1),
                _ => ((0.7 * listed).max(1.0), 0.5),
            };
        };
        let places =
            self.size.places.get(&level).copied().unwrap_or(0.6 * listed).clamp(1.0, listed);
        let near = match level {
            Level::Sector => 100.0,
            Level::District => 25.0,
            Level::Lad => 6.0,
            _ => 3.0,
        };
        if is_second_place { (places.min(near), 1.4) } else { (places, 0.6) }
    }
}
