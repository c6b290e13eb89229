//! The range of a figure: its interval, widened by what the inference of stays, trips and visits may be off.
//!
//! The allowances are empirical, and no 95 % intervals: docs/place-accuracy.md and docs/audience-accuracy.md have their measurement.

mod crowds;
mod method_2;
mod of_stays;

use crate::dimension::bands::{DISTANCES, PASSER, STAYERS};
use crate::dimension::{ALL, Dimension, dayparts};
use crate::estimate::{Estimate, Ratio};
use crate::inference::Inference;
use crate::view::{Measure, View};

/// The suffixes of the two columns of a range.
pub const RANGE_ENDS: [&str; 2] = ["_range_lo", "_range_hi"];

/// The share of unseen trips that is assumed until it is measured: that of call records.
const UNSEEN_UNKNOWN: f64 = 0.6;

/// The version of the inference from which all allowances of this file hold.
const CURRENT_METHOD: u32 = 4;

/// The share by which a small place may be off because its masts serve its neighbours too.
const MISPLACED: f64 = 0.25;

/// With fewer days, many people's habits do not show.
const DAYS_TO_SHOW_HABITS: usize = 14;

/// A workplace must be seen on two days. In less than a week, a third or all of them may be found, depending on its
/// working days and on how often phones are used. So workers and commuters are then lower bounds.
#[doc(hidden)]
pub const DAYS_TO_FIND_WORKPLACES: usize = 7;

/// The label that a cell has in a dimension, if it has one.
pub type Bin<'cell> = &'cell dyn Fn(Dimension) -> Option<&'cell str>;

/// Whether most people or rows of a bin are missed, so that its figures are lower bounds.
fn is_mostly_missed(dimension: Dimension, label: &str) -> bool {
    match dimension {
        Dimension::DistanceBand => Some(label) == DISTANCES.label(500.0),
        Dimension::Segment | Dimension::ZoneSegment => label == PASSER,
        _ => false,
    }
}

/// From this version of the method on, one model infers the stays.
const FIRST_METHOD_WITH_MODEL: u32 = 5;

/// Whether a cell's trips neither begin nor end at home or at work. Both ends are often brief, and half are missed.
fn is_between_errands(bin: Bin<'_>) -> bool {
    let other = crate::dimension::bands::ACTIVITIES.last().copied();
    [Dimension::OriginActivity, Dimension::DestinationActivity].map(bin) == [other; 2]
}

/// Whether a cell's trips end in another place than they began.
fn is_between_places(bin: Bin<'_>) -> bool {
    use Dimension as D;
    let ends = [(D::OriginLad, D::DestinationLad), (D::Origin, D::Destination)];
    ends.into_iter().any(|(from, to)| bin(from).zip(bin(to)).is_some_and(|(from, to)| from != to))
}

/// What pages and exports call a bin that is a lower bound; `None` for any other.
#[must_use]
pub fn lower_bound_name(dimension: Dimension, label: &str) -> Option<String> {
    is_mostly_missed(dimension, label).then(|| format!("{label} (lower bound)"))
}

/// What the figures of one release may be off.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Allowance {
    view: View,
    unseen: f64,
    web: WebError,
    scope: Scope,
    /// The fewer there are, the more people never show where they go.
    days_loaded: usize,
    /// Whether a routine's rows are of workers even in a cell that names no workplace.
    selects_workers: bool,
    /// For each date of a series, by its position in the month, the most people who were not yet seen for each one who was.
    not_yet_seen: [f32; 31],
    /// The keys that are census areas or hexagons. Postcode districts and authorities follow towns, but these are smaller or
    /// cut through them.
    small_places: &'static [Dimension],
    /// Ranges are computed when figures are read, so stored ones keep the allowances that they were published with.
    method: u32,
    pub(crate) has_night_homes: bool,
}

/// Whom the cells of a release count, beyond what their labels say.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Scope {
    /// Those who meet the conditions of a question.
    Unknown,
    Everybody,
    NonResidents,
}

/// The shares of an audience by which the truth may lie below it, and above it.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct WebError {
    pub below: f64,
    pub above: f64,
    pub lacks_durations: bool,
    pub needs_consent: bool,
}

/// A share of a figure: so much, and so much more for each share of unseen trips.
type Share = [f64; 2];

impl Allowance {
    /// That of a release.
    #[must_use]
    pub fn of(inference: &Inference) -> Self {
        Self::of_view(inference.view, inference.density().map_or(UNSEEN_UNKNOWN, |it| it.unseen))
    }

    fn of_view(view: View, unseen: f64) -> Self {
        Self {
            view,
            unseen,
            web: WebError::default(),
            scope: Scope::Unknown,
            days_loaded: usize::MAX,
            selects_workers: false,
            not_yet_seen: [0.0; 31],
            small_places: &[],
            method: CURRENT_METHOD,
            has_night_homes: false,
        }
    }

    /// That of web figures, which may be by stays too.
    pub(crate) fn of_web(web: WebError, of_stays: Option<Self>) -> Self {
        Self { web, ..of_stays.unwrap_or_else(|| Self::of_view(View::Visit, 0.0)) }
    }

    /// Whether the figures lack the customers who gave no consent.
    #[doc(hidden)]
    #[must_use]
    pub const fn needs_consent(self) -> bool {
        self.web.needs_consent
    }

    /// Whether its tables by home have the customers without an address too, at their night homes.
    #[doc(hidden)]
    #[must_use]
    pub const fn has_night_homes(self) -> bool {
        self.has_night_homes
    }

    /// The range of a cell's people, or of one of its sums. A lower bound has no upper end.
    #[must_use]
    pub fn range(
        self,
        figure: Estimate,
        measure: Option<Measure>,
        bin: Bin<'_>,
    ) -> [Option<i64>; 2] {
        let Ratio { value, lo, hi } = figure.into();
        // Most present people are at home, where the address corrects the mast.
        let is_by_mast =
            self.view != View::Present && self.small_places.iter().any(|key| bin(*key).is_some());
        let misplaced = if is_by_mast { MISPLACED } else { 0.0 };
        let share = |[least, more]: Share| least + more * self.unseen;
        let width = |noise: f64, share: f64| noise.hypot(value * share);
        let (below, above) = if self.method == 2 {
            method_2::shares(self.view, measure, bin)
        } else {
            self.shares(measure, bin)
        };
        let below = share(below).hypot(misplaced);
        let missed = misplaced + self.not_yet_seen(bin);
        let above = above.map(|it| share(it) + missed * (1.0 + share(it)));
        // A connection stays open for longer or shorter than somebody looks.
        let times = if measure == Some(Measure::Minutes) { 2.0 } else { 1.0 };
        let lo = (value - width((value - lo).hypot(value * self.web.below * times), below))
            .floor()
            .max(0.0);
        let hi = above.map(|it| {
            (value + width((hi - value).hypot(value * self.web.above * times), it)).ceil()
        });
        #[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "below 2^53")]
        [Some(lo), hi].map(|end| end.map(|it| it as i64))
    }

    fn not_yet_seen(&self, bin: Bin<'_>) -> f64 {
        let day =
            bin(Dimension::Day).and_then(|date| date.rsplit('-').next()?.parse::<usize>().ok());
        day.and_then(|day| self.not_yet_seen.get(day.checked_sub(1)?))
            .map_or(0.0, |odds| (*odds).into())
    }

    /// How far the truth may lie below a figure, and above it.
    fn shares(self, measure: Option<Measure>, bin: Bin<'_>) -> (Share, Option<Share>) {
        use Dimension as D;
        let segment = bin(D::Segment).or_else(|| bin(D::ZoneSegment));
        let has_any = |dimensions: &[D]| dimensions.iter().any(|own| bin(*own).is_some());
        let is_current = self.method >= CURRENT_METHOD;
        let counts_workers = self.view == View::Routine
            && (has_any(&[D::Workplace, D::WorkplaceLad])
                || self.selects_workers && measure.is_some());
        let is_lower_bound =
            ALL.into_iter().any(|own| bin(own).is_some_and(|it| is_mostly_missed(own, it)))
                || (self.method >= FIRST_METHOD_WITH_MODEL && is_between_errands(bin))
                || self.view == View::Migration
                || (counts_workers && is_current && self.days_loaded < DAYS_TO_FIND_WORKPLACES)
                || measure == Some(Measure::Observed)
                || (measure == Some(Measure::Minutes) && self.web.lacks_durations);
        let are_at_home = [(D::PresentLad, D::Lad), (D::PresentIn, D::District)]
            .into_iter()
            .any(|(place, home)| bin(place).is_some() && bin(place) == bin(home));
        let is_timed = has_any(&[D::Daypart, D::Hour]);
        let is_base = !has_any(&[D::PresentIn, D::PresentLad]);
        let hour = bin(D::Hour)
            .map_or_else(|| dayparts::middle(bin(D::Daypart)?), |hour| hour.parse().ok());
        let (below, above) = match (self.view, measure) {
            (View::Visit, _) => Default::default(),
            (View::Trip, Some(_)) if is_current && hour.is_some_and(|hour| hour < 6) => NIGHT_TRIPS,
            (_, Some(Measure::Rows))
                if is_current
                    && self.scope == Scope::NonResidents
                    && !has_any(&[D::Dwell, D::Day]) =>
            {
                DIFFERENT_VISITORS
            }
            (_, None) if has_any(&[D::TripsADay, D::DaysAway]) => {
                if self.days_loaded < DAYS_TO_SHOW_HABITS { HABITS_OF_FEW_DAYS } else { HABITS }
            }
            (View::Trip, Some(_)) if is_timed && has_any(&[D::Purpose, D::Origin]) => TIMED_TRIPS,
            (View::Trip, Some(_)) if is_current && is_timed => TRIPS_OF_A_DAYPART,
            (View::Trip | View::ZonePresence | View::Stay, None)
                if is_timed && self.scope != Scope::Unknown =>
            {
                SEEN_AT_TIMES
            }
            (View::Trip, None) if is_timed || has_any(&[D::Purpose]) => SEEN_IN_BANDS,
            (_, None) if has_any(&[D::VisitFrequency, D::Dwell]) => SEEN_IN_BANDS,
            (_, None) if self.scope == Scope::NonResidents => NON_RESIDENTS,
            (_, Some(_)) if self.scope == Scope::NonResidents && !has_any(&[D::Dwell]) => {
                HEADCOUNTS
            }
            (View::Stay | View::StaySite, None)
                if self.scope == Scope::Everybody && (is_base || are_at_home) =>
            {
                PRESENT
            }
            (View::Routine, Some(_)) => HEADCOUNTS,
            (View::Routine, None)
                if self.days_loaded < DAYS_TO_SHOW_HABITS
                    && has_any(&[D::Workplace, D::WorkplaceLad]) =>
            {
                VISITORS
            }
            (View::Trip, None) => NON_RESIDENTS,
            (_, None) if segment == Some(STAYERS[2]) => NON_RESIDENTS,
            (View::Present, None) if segment == Some(STAYERS[1]) => VISITORS,
            (View::Present, None) if segment.is_some() && has_any(&[D::Day]) => AT_HOME_ON_A_DATE,
            (View::Present, None) if has_any(&[D::Day]) => PRESENT_ON_A_DATE,
            (View::Present, Some(_))
            | (View::Stay | View::ZonePresence, Some(Measure::Minutes)) => PRESENT,
            (View::Stay | View::ZonePresence, Some(_)) if bin(D::Dwell).is_some() => LENGTHS,
            (View::Stay, Some(_)) if is_current => STAYS_WITH_NEAR,
            (View::Stay | View::ZonePresence, Some(_)) => STAYS,
            (View::Trip, Some(_)) if bin(D::DistanceBand).is_some() || is_between_places(bin) => {
                TRIPS
            }
            (View::Trip, Some(_)) => TRIPS_WITH_SHORT,
            (View::Routine | View::Inbound | View::Outbound, _) => ANCHORS,
            (_, None) if STAYERS[..2].iter().any(|it| segment == Some(it)) => ANCHORS,
            (View::Stay, None) if has_any(&[D::PresentIn]) => VISITORS_OF_DISTRICTS,
            _ => VISITORS,
        };
        (below, Some(above).filter(|_| !is_lower_bound))
    }
}

/// People at an instant, and their time in a place.
const PRESENT: (Share, Share) = ([0.07, 0.08], [0.07, 0.08]);
/// On a single date, a silent phone stays where it was last seen, which is mostly at home.
const PRESENT_ON_A_DATE: (Share, Share) = ([0.07, 0.12], [0.07, 0.25]);
const AT_HOME_ON_A_DATE: (Share, Share) = ([0.07, 0.4], PRESENT.1);
const STAYS: (Share, Share) = ([0.08, 0.2], [0.08, 0.2]);
/// A trip under 2 km that masts cannot show hides the stay at its end too.
const STAYS_WITH_NEAR: (Share, Share) = (STAYS.0, [0.2, 0.3]);
/// Stays of one length.
const LENGTHS: (Share, Share) = ([0.2, 0.2], [0.3, 0.2]);
const TRIPS: (Share, Share) = ([0.1, 0.4], [0.1, 0.2]);
/// Trips among which some are under 2 km.
const TRIPS_WITH_SHORT: (Share, Share) = ([0.1, 0.3], [0.25, 0.4]);
/// Trips of one purpose or pair in a part of the day. Departures are drawn within silences, which fills the quiet hours.
const TIMED_TRIPS: (Share, Share) = ([0.2, 0.8], TRIPS_WITH_SHORT.1);
/// The weights suit outings of the usual length, and those of one part of the day may be longer or briefer.
const TRIPS_OF_A_DAYPART: (Share, Share) = ([0.2, 0.3], [0.35, 0.4]);
/// Few phones are used before 06:00, so each trip that is seen stands for many.
const NIGHT_TRIPS: (Share, Share) = (TIMED_TRIPS.0, [0.6, 0.6]);
/// The same of the people who were seen to leave or to arrive.
const SEEN_AT_TIMES: (Share, Share) = ([0.3, 1.2], [0.3, 4.0]);
/// People by their homes, workplaces and journeys.
const ANCHORS: (Share, Share) = ([0.12, 0.1], [0.15, 0.2]);
/// People who were somewhere at any time: no weight puts back those whom no event shows there.
const VISITORS: (Share, Share) = ([0.12, 0.0], [0.05, 2.2]);
/// The smaller a place, the more of its people are visitors.
const VISITORS_OF_DISTRICTS: (Share, Share) = ([0.12, 0.0], [0.1, 2.6]);
/// The same where none of them lives there, so that all may be missed.
const NON_RESIDENTS: (Share, Share) = ([0.12, 0.0], [0.15, 3.2]);
/// The same by length, frequency, time or purpose: silences also move people from one band to another.
const SEEN_IN_BANDS: (Share, Share) = ([0.12, 0.4], NON_RESIDENTS.1);
/// Footfall and commuters, with those who left no trace.
const HEADCOUNTS: (Share, Share) = ([0.12, 0.25], [0.15, 0.4]);
/// No record says whether a missed visit was that of a further person.
const DIFFERENT_VISITORS: (Share, Share) = ([0.2, 0.3], [0.35, 0.7]);
/// People by how much they travel. Whoever is missing from one band is in another, so no band is a lower bound.
const HABITS: (Share, Share) = ([0.2, 0.8], [0.25, 1.4]);
const HABITS_OF_FEW_DAYS: (Share, Share) = ([0.5, 1.3], [0.5, 3.0]);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_contains_its_interval_and_a_lower_bound_has_no_upper_end() {
        let figure = Estimate { value: 1_000, lo: 950, hi: 1_080, near_threshold: false };
        let range = |view, unseen, (dimension, label): (Dimension, &'static str)| {
            let bin = move |it| (it == dimension).then_some(label);
            Allowance { unseen, ..Allowance::of(&Inference::of(view, None).unwrap()) }.range(
                figure,
                Some(Measure::Rows),
                &bin,
            )
        };
        let [dense, sparse] =
            [0.05, 0.5].map(|it| range(View::Trip, it, (Dimension::DistanceBand, "2-10 km")));
        assert!(
            [sparse[0], dense[0], Some(950), Some(1_080), dense[1], sparse[1]]
                .is_sorted_by(|a, b| a < b)
        );
        for (view, cell) in [
            (View::Trip, (Dimension::DistanceBand, "0.5-2 km")),
            (View::Stay, (Dimension::Segment, "passer")),
        ] {
            assert!(matches!(range(view, 0.2, cell), [Some(1..950), None]), "{cell:?}");
        }
    }

    #[test]
    fn commuters_of_less_than_a_week_are_a_lower_bound() {
        let figure = Estimate { value: 1_000, lo: 990, hi: 1_010, near_threshold: false };
        let usual = Allowance::of(&Inference::of(View::Routine, None).unwrap());
        let of_four_days = Allowance { days_loaded: 4, ..usual };
        let upper_end = |allowance: Allowance, measure, key| {
            allowance.range(figure, measure, &|wanted| (wanted == key).then_some("E1"))[1]
        };
        for measure in [None, Some(Measure::Rows)] {
            assert_eq!(upper_end(of_four_days, measure, Dimension::WorkplaceLad), None);
            assert!(upper_end(usual, measure, Dimension::WorkplaceLad).is_some());
            let stored = Allowance { method: 3, ..of_four_days };
            assert!(upper_end(stored, measure, Dimension::WorkplaceLad).is_some());
        }
        let by_home = |allowance| upper_end(allowance, Some(Measure::Rows), Dimension::Lad);
        assert!(by_home(of_four_days).is_some(), "homes need no week");
        assert_eq!(by_home(Allowance { selects_workers: true, ..of_four_days }), None);
    }

    #[test]
    fn only_people_who_may_be_missed_have_a_range_that_reaches_far_up() {
        let figure = Estimate { value: 1_000, lo: 990, hi: 1_010, near_threshold: false };
        let range = |view, labels: &'static [(Dimension, &str)]| {
            let bin =
                |wanted| labels.iter().find(|(own, _)| *own == wanted).map(|(_, label)| *label);
            let usual = Allowance::of(&Inference::of(view, None).unwrap());
            Allowance { scope: Scope::Everybody, ..usual }
                .range(figure, None, &bin)
                .map(Option::unwrap)
        };
        assert!(range(View::Stay, &[(Dimension::Area, "SG")])[1] < 1_150, "with a stay anywhere");
        assert!(
            range(View::Stay, &[(Dimension::PresentLad, "E1"), (Dimension::Lad, "E1")])[1] < 1_150
        );
        assert!(
            range(View::Stay, &[(Dimension::PresentLad, "E1"), (Dimension::Lad, "E2")])[1] > 2_000
        );
        assert!(
            range(View::Routine, &[(Dimension::TripsADay, "none")])[0] < 600,
            "silent phones seem to rest"
        );
    }
}
