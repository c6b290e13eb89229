//! The allowances with which figures of methods 3 and 4 were published. They are empirical, and no 95 % intervals.

use super::{Share, is_between_places, method_2};
use crate::accuracy::range::{Allowance, Bin, METHOD_WITH_ABSENCES, Scope};
use crate::dimension::bands::STAYERS;
use crate::dimension::{Dimension, dayparts};
use crate::language::estimate::{Estimate, Ratio};
use crate::language::view::{Measure, View};

/// The share by which a small place may be off because its masts serve its neighbours too.
const MISPLACED: f64 = 0.25;

/// With fewer days, many people's habits do not show.
const DAYS_TO_SHOW_HABITS: usize = 14;

impl Allowance {
    /// The interval of a figure, widened by its allowances. A figure of websites alone has only that of its log.
    pub(crate) fn widened(
        self,
        figure: Estimate,
        measure: Option<Measure>,
        bin: Bin<'_>,
    ) -> [Option<f64>; 2] {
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
        [Some(lo), hi]
    }

    /// How far the truth may lie below a figure, and above it.
    fn shares(self, measure: Option<Measure>, bin: Bin<'_>) -> (Share, Option<Share>) {
        use Dimension as D;
        let segment = bin(D::Segment).or_else(|| bin(D::ZoneSegment));
        let has_any = |dimensions: &[D]| dimensions.iter().any(|own| bin(*own).is_some());
        let is_current = self.method >= METHOD_WITH_ABSENCES;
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
        (below, (!self.is_lower_bound(measure, bin)).then_some(above))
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
