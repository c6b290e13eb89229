//! From one published cell to an estimate: its correction, and its sources of error. The constants are in `constants.toml`.
//!
//! A cell of stays or trips has a [`Kind`], whose error was fitted. The error is split into parts, and each part has a
//! source that says which other cells share it:
//!
//! | part | shared by |
//! |---|---|
//! | method | all cells of the kind |
//! | place | the cells of one place, on all days |
//! | band | the cells of one band, in all places |
//! | cell | one place and band, on all working days, all Saturdays or all Sundays |
//! | passing | one place and band, on one date or in one month |
//! | group | one age or gender in that cell, on all days |
//!
//! So the ages and genders of a place share all parts but the last, and their shares are sharp.
//!
//! Any other cell keeps the allowance that it was released with.
//!
//! Example: 10,000 people from elsewhere were seen in a district, and 42 % of trips left no trace. With k = 0.9 the
//! estimate is 10,000 × (1 + 0.9 × 0.42 / 0.58) = 16,500.

mod borders;
mod first_days;
mod kind;
mod left_out;
pub(crate) mod night_homes;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use error::{Code, Error, Result};
use publication::dimension::Dimension;
use publication::{Density, Manifest, Ratio};
use serde::Deserialize;

pub use self::kind::{Kind, Traits};
use crate::Z95;
use crate::published::{Cell, Measured};
use crate::quantity::{Quantity, Source};

/// The text of the constants that the program was built with.
pub const CONSTANTS: &str = include_str!("constants.toml");

/// The parts of the method's error, in the order of the table above.
pub const PARTS: usize = 6;

/// Beyond this share of unseen trips nothing was fitted, and corrections grow no further.
const UNSEEN_MAX: f64 = 0.7;

/// No sum of corrections takes away more than this for each unseen trip over a seen one.
const LEAST_CORRECTION: f64 = -0.15;

/// Short trips may be so many times as large a part of errands as of all trips. Errands are the trips within a district,
/// and those between the morning's commutes and the evening's.
const SHORT_TRIPS_OF_ERRANDS: f64 = 3.0;

/// An interval's nearer side is 1.8 standard deviations of the noise on average, since cells are reconciled.
const DEVIATIONS_OF_INTERVAL: f64 = 1.8;

/// Near the threshold an interval reaches down to the floor, but a cell that small is seldom published. These are the
/// largest standard deviations of the noise, below and above, as shares of the figure.
const NOISE_MAX: [f64; 2] = [0.22, 0.16];

/// The corrections and errors of all figures.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Model {
    /// Estimates name it.
    pub version: u32,
    /// k of each kind that is corrected.
    pub correction: BTreeMap<Kind, f64>,
    /// The standard deviation of each kind.
    pub spread: BTreeMap<Kind, f64>,
    adjustment: Adjustment,
    seen: Detail,
    weighted: Detail,
    pub(crate) chosen: Chosen,
    /// The model for releases of version 3 of the method, which weighed silences in another way.
    #[serde(skip)]
    method_3: Option<Box<Self>>,
}

/// The tables `seen` and `weighted` of `constants.toml`, which explains each field.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Detail {
    growth: f64,
    lasting_share: f64,
    cell_share: f64,
    passing_share: f64,
    time: f64,
    band: f64,
    fringe: f64,
    weekend: f64,
    night: f64,
    district: f64,
    small_place: f64,
    pair: f64,
    chance: f64,
    #[serde(default)]
    present_by_day: f64,
    #[serde(default)]
    zone: f64,
    #[serde(default)]
    gain: f64,
    #[serde(default)]
    brief: f64,
    #[serde(default)]
    within_district: f64,
}

/// The table `adjustment`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Adjustment {
    time: f64,
    band: f64,
    daytime: f64,
    weekend: f64,
    authority: f64,
    footfall: f64,
    #[serde(default)]
    short_trips: f64,
    #[serde(default)]
    zone: f64,
    #[serde(default)]
    zone_people: f64,
    #[serde(default)]
    brief: f64,
    #[serde(default)]
    evening_trips: f64,
    #[serde(default)]
    within_district: f64,
}

/// The table `chosen`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Chosen {
    pub group: f64,
    pub kind_of_place: f64,
    pub kind_of_town: f64,
    pub lone_centre: f64,
    pub gain_of_average_day: f64,
    pub gain_of_date: f64,
    pub drift: f64,
    pub size_of_change: f64,
    pub picked_change: f64,
    pub picked_core: f64,
    pub spill: f64,
    pub unseen_spill: f64,
    pub ordinary_day: f64,
    pub ordinary_instant: f64,
    pub short_crowd: f64,
    pub long_crowd: f64,
    pub crowd_lost: f64,
    pub crowd_by_length: f64,
    pub crowd_by_footfall: f64,
    pub kind_of_day: f64,
    pub growth_with_days: f64,
    pub sparse_date: f64,
    pub share_of_residents: f64,
    pub clipping: f64,
    pub misplaced: f64,
    pub tilt: f64,
    pub tilt_at_most: f64,
}

/// Where a cell was published.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Origin<'release> {
    /// Its release, or the answer to a question.
    pub release: &'release Manifest,
    /// Its table.
    pub table: &'release str,
    /// The keys of its labels.
    pub keys: &'release [Dimension],
    /// `people`, or the name of a sum.
    pub column: &'release str,
    /// How well phones were seen in the release that it is compared with, on whose basis it is then stated.
    pub(crate) compared_with: Option<Density>,
}

impl<'release> Origin<'release> {
    /// A column of a table.
    #[must_use]
    pub const fn new(
        release: &'release Manifest,
        table: &'release str,
        keys: &'release [Dimension],
        column: &'release str,
    ) -> Self {
        Self { release, table, keys, column, compared_with: None }
    }

    /// A source for each combination of a cell's labels in the chosen keys.
    pub(crate) fn source(
        &self,
        cause: Source,
        cell: &Cell,
        is_chosen: impl Fn(Dimension) -> bool,
    ) -> Source {
        let labels = self.keys.iter().zip(&cell.labels).filter(|(key, _)| is_chosen(**key));
        labels.fold(cause, |source, (key, label)| source.of(key.name()).of(label))
    }

    fn noise(&self, cell: &Cell) -> Source {
        self.source(
            Source::noise().of(&self.release.id).of(self.table).of(self.column),
            cell,
            |_| true,
        )
    }
}

impl Model {
    /// The constants that the program was built with.
    ///
    /// # Errors
    /// A fault if they were edited into something else than constants.
    pub fn built_in() -> Result<&'static Self> {
        static MODEL: LazyLock<Option<Model>> = LazyLock::new(|| Model::parse(CONSTANTS).ok());
        MODEL
            .as_ref()
            .ok_or_else(|| Error::fault(Code::F20, "the estimator's constants cannot be read"))
    }

    /// Those of a text in the form of `constants.toml`.
    ///
    /// # Errors
    /// A fault for any other text.
    pub fn parse(text: &str) -> Result<Self> {
        let fault = |cause| Error::fault_from(Code::F20, cause);
        let mut tables: toml::Table = toml::from_str(text).map_err(fault)?;
        let of_method_3 = tables.remove("method_3");
        let mut model: Self = tables.clone().try_into().map_err(fault)?;
        if let Some(toml::Value::Table(fitted)) = of_method_3 {
            tables.extend(fitted);
            model.method_3 = Some(tables.try_into().map_err(fault)?);
        }
        let shares =
            |detail: &Detail| detail.lasting_share + detail.cell_share + detail.passing_share;
        if shares(&model.seen).max(shares(&model.weighted)) > 1.0 {
            return Err(Error::fault(Code::F20, "the shares of a variance add up to more than 1"));
        }
        Ok(model)
    }

    /// The estimate of a cell; none if it is not published.
    #[must_use]
    pub fn estimate(&self, origin: &Origin<'_>, cell: &Cell) -> Option<Quantity> {
        let measured = cell.measured?;
        let model =
            self.method_3.as_deref().filter(|_| origin.release.method.get() == 3).unwrap_or(self);
        let quantity = match Traits::of(origin, cell) {
            Some(traits) => model.on_basis(origin, traits, measured, origin.noise(cell)),
            None => night_homes::corrected(self.as_released(origin, cell, measured), origin, cell),
        };
        let quantity = first_days::corrected(quantity, origin, cell);
        Some(with_error_of_weights(left_out::corrected(quantity, origin, cell), origin, cell))
    }

    /// What a count is multiplied by, for the people whom no event shows, or shows beyond the border of a small zone.
    #[must_use]
    pub fn factor(&self, traits: &Traits) -> f64 {
        if traits.has_learned_weights {
            return 1.0;
        }
        let Adjustment { zone, zone_people, .. } = self.adjustment;
        let at_border = zone + if traits.is_of_different_visitors { zone_people } else { 0.0 };
        self.factor_of_silences(traits) * (at_border * traits.border_share).exp()
    }

    fn factor_of_silences(&self, traits: &Traits) -> f64 {
        let Adjustment { time, band, daytime, weekend, authority, footfall, brief, .. } =
            self.adjustment;
        let when = |applies: bool, adjustment: f64| if applies { adjustment } else { 0.0 };
        let unseen = traits.unseen.min(UNSEEN_MAX);
        if traits.kind == Kind::Trips {
            let Adjustment { short_trips, within_district, evening_trips, .. } = self.adjustment;
            return 1.0
                + when(traits.has_short_trips, short_trips)
                + when(traits.is_within_district, within_district)
                + when(traits.is_in_evening, evening_trips * unseen / (1.0 - unseen));
        }
        if traits.kind == Kind::Present {
            let Chosen { gain_of_date, gain_of_average_day, .. } = self.chosen;
            let of_gain = if traits.is_dated { gain_of_date } else { gain_of_average_day };
            return 1.0 + of_gain * unseen / (1.0 - unseen) * traits.share_of_gain.max(0.0);
        }
        // At night people are at home, where the address finds them.
        let Some(of_kind) = self.correction.get(&traits.kind).filter(|_| !traits.is_at_night)
        else {
            return 1.0;
        };
        let of_cell = if traits.is_timed { time } else { when(traits.is_banded, band) }
            + when(traits.is_in_daytime, daytime)
            + when(traits.is_at_weekend, weekend)
            + when(traits.is_of_brief_stays, brief)
            + when(
                traits.kind == Kind::AllSeen && !traits.is_in_district && !traits.is_in_small_place,
                authority,
            );
        let is_of_seen = matches!(traits.kind, Kind::AllSeen | Kind::AwaySeen);
        1.0 + (of_kind + when(is_of_seen, of_cell)).max(LEAST_CORRECTION) * unseen / (1.0 - unseen)
            + when(
                traits.kind == Kind::DailyVisitors && !traits.is_timed && !traits.is_banded,
                footfall,
            )
            + when(
                traits.kind == Kind::DailyVisitors && traits.is_dated,
                self.chosen.sparse_date * odds_beyond_even(traits),
            )
    }

    /// The standard deviation of each part of the error, in logarithms; [`Traits::sources`] has their sources.
    #[must_use]
    pub fn deviations(&self, traits: &Traits) -> [f64; PARTS] {
        let Detail {
            growth,
            lasting_share,
            cell_share,
            passing_share,
            time,
            band,
            fringe,
            weekend,
            night,
            district,
            small_place,
            pair,
            chance,
            present_by_day,
            zone,
            gain,
            brief,
            within_district,
        } = *if traits.kind.is_weighted() { &self.weighted } else { &self.seen };
        let variance =
            |applies: bool, deviation: f64| if applies { deviation * deviation } else { 0.0 };
        let sparseness = (0.5 + traits.unseen).powf(2.0 * growth);
        let variance_of = |kind: Kind| self.spread.get(&kind).map_or(0.0, |spread| spread * spread);
        let of_kind = sparseness * variance_of(traits.kind);
        // Kilometres are mostly those of long trips, which are found better in every band too.
        let of_length = if traits.kind == Kind::Kilometres {
            variance_of(Kind::Kilometres) / variance_of(Kind::Trips)
        } else {
            1.0
        };
        let of_band = sparseness
            * of_length
            * (variance(traits.is_banded, band)
                + variance(traits.is_of_brief_stays, brief)
                + variance(traits.is_timed, time)
                + variance(traits.is_at_fringe, fringe)
                + variance(traits.is_at_night, night));
        let is_of_visitors = traits.kind == Kind::Stays
            || traits.is_in_district
                && matches!(traits.kind, Kind::DailyVisitors | Kind::DifferentVisitors);
        let variances = [
            of_kind * (1.0 - lasting_share - cell_share - passing_share).max(0.0),
            of_kind * (lasting_share + variance(traits.cuts_through_town, district))
                + variance(traits.is_in_small_place, small_place)
                + (zone * traits.border_share).powi(2)
                + (gain * traits.share_of_gain).powi(2)
                + variance(traits.is_within_district, within_district)
                + variance(
                    traits.kind == Kind::AllSeen,
                    self.chosen.share_of_residents / Z95 * odds_beyond_even(traits),
                )
                + variance(is_of_visitors, self.chosen.kind_of_place / Z95),
            // A band errs partly alike in all places, and partly in its own way in each.
            of_band / 2.0,
            of_band / 2.0
                + of_kind * cell_share
                + sparseness * variance(traits.is_at_weekend, weekend)
                + sparseness * variance(traits.is_present_by_day, present_by_day)
                + variance(traits.is_of_pair, pair),
            of_kind * passing_share + chance * chance * 100.0 / traits.customers,
            variance(traits.is_of_group, self.chosen.group / Z95),
        ];
        variances.map(f64::sqrt)
    }

    /// A fitted cell, restated on the basis of the release that it is compared with.
    ///
    /// Each release measures its share of unseen trips anew, with noise and on other days: the same people gave 0.40 and
    /// 0.51. That would read as a rise of a fifth. The spells of a day are measured far better, and the odds of missing a
    /// trip fall in step with them. So both sides take one release's odds, moved only by their spells.
    fn on_basis(
        &self,
        origin: &Origin<'_>,
        mut traits: Traits,
        measured: Measured,
        noise: Source,
    ) -> Quantity {
        let measured_density =
            origin.release.inference.as_ref().and_then(publication::Inference::density);
        let basis = origin.compared_with.filter(|_| !traits.has_learned_weights);
        let Some((basis, density)) = basis.zip(measured_density) else {
            return self.fitted(&traits, measured, noise);
        };
        let odds = basis.unseen / (1.0 - basis.unseen) * basis.spells / density.spells;
        traits.unseen = odds / (1.0 + odds);
        let quantity = self.fitted(&traits, measured, noise);
        let reweighted = (1.0 - density.unseen) / (1.0 - traits.unseen);
        match traits.kind {
            // Their weights added just that share.
            Kind::Trips | Kind::Kilometres => quantity.times(reweighted),
            // The constants of a headcount are the same in every month.
            _ if origin.release.properties().rows_are_people() && !traits.is_banded => quantity,
            // Their weights moved with it, by an amount that is not published.
            Kind::Stays | Kind::DailyVisitors | Kind::DifferentVisitors | Kind::Commuters => {
                quantity.with_factor_error(
                    Source::named("weights").of(&origin.release.id),
                    reweighted.ln().abs(),
                )
            }
            _ => quantity,
        }
    }

    fn fitted(&self, traits: &Traits, measured: Measured, noise: Source) -> Quantity {
        // The released range of people who were seen ends at the adults that there are.
        let most =
            measured.range_high.filter(|_| !matches!(traits.kind, Kind::Present | Kind::Trips));
        let value =
            (measured.interval.value * self.factor(traits)).min(most.unwrap_or(f64::INFINITY));
        let [below, above] = noise_deviations(measured.interval);
        let (below, above) = (-(-Z95 * below).exp_m1(), (Z95 * above).exp_m1());
        let mut quantity = Quantity::exact(value).with_error(noise, below * value, above * value);
        for (source, deviation) in traits.sources.into_iter().zip(self.deviations(traits)) {
            quantity = quantity.with_factor_error(source, Z95 * deviation);
        }
        // The fit does not see this, or it would narrow all other trips to make up for it.
        if traits.has_short_trips {
            quantity =
                quantity.with_factor_error(Source::named("short trips"), self.chosen.kind_of_town);
        }
        // The fit has only errors that go both ways. In a compact town, short trips cross the borders of districts too.
        let are_errands =
            traits.is_within_district || traits.has_short_trips && traits.is_at_midday;
        if are_errands || traits.kind == Kind::Trips && traits.is_of_pair {
            let times = if are_errands { SHORT_TRIPS_OF_ERRANDS } else { 1.0 };
            let missed = (times * self.chosen.kind_of_town).exp_m1() * value;
            quantity = quantity.with_error(Source::named("short trips of pairs"), 0.0, missed);
        }
        if traits.is_of_different_visitors {
            let lost = (self.chosen.lone_centre * traits.border_share).exp_m1() * value;
            quantity = quantity.with_error(traits.sources[1].of("lone centre"), 0.0, lost);
        }
        quantity
    }

    /// The released range is the interval and the method's allowance in quadrature, so the allowance can be taken out again.
    fn as_released(&self, origin: &Origin<'_>, cell: &Cell, measured: Measured) -> Quantity {
        let Ratio { value, lo, hi } = measured.interval;
        let (below, above) = (value - lo, hi - value);
        let allowance = |range: f64, interval: f64| {
            (range.powi(2) - interval.powi(2) - (cell.weight_error * value).powi(2)).max(0.0).sqrt()
        };
        let mut quantity = Quantity::exact(value);
        // Everybody with any site is found whatever the rule for visits is.
        let is_base = origin.release.snapshot.starts_with("web")
            && origin.column == "people"
            && !has_site(origin, cell);
        if !is_base {
            // The method errs alike in all ages and hours of one site or place.
            let is_subject =
                |key: Dimension| is_place(key) || (is_site(key) && key != Dimension::Combination);
            let method =
                origin.source(Source::named("allowance").of(origin.column), cell, is_subject);
            let method_above =
                measured.range_high.map_or(0.0, |high| allowance(high - value, above));
            let method_below = allowance(value - measured.range_low, below);
            quantity = quantity.with_error(method, method_below, method_above);
            if origin.keys.iter().any(|key| key.is_second_site())
                && cell.labels[0] != cell.labels[1]
            {
                let of_second =
                    origin.source(Source::named("allowance"), cell, Dimension::is_second_site);
                quantity = quantity.with_error(of_second, method_below, method_above);
            }
        }
        if origin.column == "people" {
            return quantity.with_error(origin.noise(cell), below, above);
        }
        // The interval of a sum also allows for very active people of whom none was seen, which says nothing of this cell.
        let clipping = origin
            .source(Source::named("clipping").of(origin.column), cell, |key| key != Dimension::Day);
        let below = below.min(-(-Z95 * NOISE_MAX[0]).exp_m1() * value);
        quantity
            .with_error(origin.noise(cell), below, above.min(below * Z95 / DEVIATIONS_OF_INTERVAL))
            .with_error(clipping, 0.0, self.chosen.clipping * value)
    }
}

/// By how much the odds of missing a trip exceed even ones, beyond which no world of the fit lies.
fn odds_beyond_even(traits: &Traits) -> f64 {
    let unseen = traits.unseen.min(UNSEEN_MAX);
    (unseen / (1.0 - unseen) - 1.0).max(0.0)
}

/// The standard deviations of a figure's noise, below and above it, as shares of it. An upper side that is the longer
/// one allows for clipping, which the fitted error has already.
#[must_use]
pub fn noise_deviations(Ratio { value, lo, hi }: Ratio) -> [f64; 2] {
    let share = |side: f64| side / value.max(1.0) / DEVIATIONS_OF_INTERVAL;
    [share(value - lo).min(NOISE_MAX[0]), share((value - lo).min(hi - value)).min(NOISE_MAX[1])]
}

/// Adds what a weight may be off, and that customers are a sample of the adults. Both last as long as the customers do.
fn with_error_of_weights(quantity: Quantity, origin: &Origin<'_>, cell: &Cell) -> Quantity {
    let Some(weight) = cell.weight else { return quantity };
    let is_subject =
        |key: Dimension| is_place(key) || is_site(key) && key != Dimension::Combination;
    let quantity = quantity.with_factor_error(
        origin.source(Source::named("weight"), cell, is_subject),
        cell.weight_error,
    );
    // Residents are held to the census, so neither their noise nor their sample is left.
    if origin.release.properties().is_base_of_weights {
        return quantity;
    }
    let customers = cell.people.map_or(f64::INFINITY, |adults| adults.value / weight);
    let sampling = Z95 * ((1.0 - 1.0 / weight).max(0.0) / customers).sqrt();
    quantity
        .with_factor_error(
            origin.source(Source::noise().of(&origin.release.period), cell, is_place),
            cell.weight_noise,
        )
        .with_factor_error(
            origin.source(Source::named("sample"), cell, |key| key != Dimension::Day),
            sampling,
        )
}

pub(crate) fn is_place(key: Dimension) -> bool {
    key.level().is_some() || key.is_zone()
}

pub(crate) fn is_site(key: Dimension) -> bool {
    Dimension::AUDIENCES.contains(&key) || key == Dimension::Combination
}

fn has_site(origin: &Origin<'_>, cell: &Cell) -> bool {
    let is_filtered = origin.release.question.as_ref().is_some_and(|question| {
        !question.selection.is_empty()
            || question.filters.iter().any(|filter| is_site(filter.dimension))
    });
    is_filtered
        || origin
            .keys
            .iter()
            .zip(&cell.labels)
            .any(|(key, label)| is_site(*key) && label != publication::ANY)
}
