//! The fitted corrections and errors of releases that earlier programs published. Nothing here may change:
//! `legacy/estimates.txt` has the figures that those programs gave. The constants are in `legacy/constants.toml`.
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
//! Example: 10,000 people from elsewhere were seen in a district, and 42 % of trips left no trace. With k = 0.9 the
//! estimate is 10,000 × (1 + 0.9 × 0.42 / 0.58) = 16,500.

mod borders;
pub(crate) mod daytime;
mod kind;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use publication::uncertainty::noise_deviations;
use serde::Deserialize;

use self::kind::{Kind, Traits};
use crate::Z95;
use crate::correction::Correction;
use crate::model::Origin;
use crate::published::{Cell, Measured};
use crate::quantity::{Quantity, Source};

/// The parts of the method's error, in the order of the table above.
const PARTS: usize = 6;

/// Beyond this share of unseen trips nothing was fitted, and corrections grow no further.
const UNSEEN_MAX: f64 = 0.7;

/// No sum of corrections takes away more than this for each unseen trip over a seen one.
const LEAST_CORRECTION: f64 = -0.15;

/// Short trips may be so many times as large a part of errands as of all trips. Errands are the trips within a district,
/// and those between the morning's commutes and the evening's.
const SHORT_TRIPS_OF_ERRANDS: f64 = 3.0;

/// The constants of versions 3 and 4 of the method.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct LegacyModel {
    /// k of each kind that is corrected.
    correction: BTreeMap<Kind, f64>,
    /// The standard deviation of each kind.
    spread: BTreeMap<Kind, f64>,
    adjustment: Adjustment,
    seen: Detail,
    weighted: Detail,
    chosen: Chosen,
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
struct Chosen {
    group: f64,
    kind_of_place: f64,
    kind_of_town: f64,
    lone_centre: f64,
    gain_of_average_day: f64,
    gain_of_date: f64,
    short_crowd: f64,
    long_crowd: f64,
    crowd_lost: f64,
    sparse_date: f64,
    share_of_residents: f64,
}

impl LegacyModel {
    pub fn read() -> Result<Self, toml::de::Error> {
        let mut tables: toml::Table = toml::from_str(include_str!("legacy/constants.toml"))?;
        let of_method_3 = tables.remove("method_3");
        let mut model: Self = tables.clone().try_into()?;
        if let Some(toml::Value::Table(fitted)) = of_method_3 {
            tables.extend(fitted);
            model.method_3 = Some(tables.try_into()?);
        }
        Ok(model)
    }

    /// None for a cell whose error was not fitted.
    pub fn estimate(
        &self,
        origin: &Origin<'_>,
        cell: &Cell,
        measured: Measured,
    ) -> Option<Quantity> {
        let model =
            self.method_3.as_deref().filter(|_| origin.release.method.get() == 3).unwrap_or(self);
        Some(model.on_basis(origin, Traits::of(origin, cell)?, measured, origin.noise(cell)))
    }

    /// The people of a crowd for each one in the daily series. `longness` is 0 for a short crowd and 1 for a long one.
    pub fn gain_of_crowd(&self, unseen: Option<f64>, longness: f64) -> f64 {
        let unseen = unseen.map_or(0.45, |unseen| unseen.min(UNSEEN_MAX));
        let constant =
            longness * self.chosen.long_crowd + (1.0 - longness) * self.chosen.short_crowd;
        1.0 + constant * unseen / (1.0 - unseen)
    }

    /// The share of a crowd that its district's footfall has.
    pub fn share_of_crowd_in_footfall(&self) -> f64 {
        1.0 - self.chosen.crowd_lost
    }

    /// What a count is multiplied by, for the people whom no event shows, or shows beyond the border of a small zone.
    fn factor(&self, traits: &Traits) -> f64 {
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
    fn deviations(&self, traits: &Traits) -> [f64; PARTS] {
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
        let Some((basis, density)) = origin.compared_with.zip(measured_density) else {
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
        let mut quantity = Quantity::exact(value)
            .with_error(noise, below * value, above * value)
            .corrected_from(measured.interval.value, Correction::EarlierMethod);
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
}

/// By how much the odds of missing a trip exceed even ones, beyond which no world of the fit lies.
fn odds_beyond_even(traits: &Traits) -> f64 {
    let unseen = traits.unseen.min(UNSEEN_MAX);
    (unseen / (1.0 - unseen) - 1.0).max(0.0)
}
