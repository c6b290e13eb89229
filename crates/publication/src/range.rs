//! The range of a figure: its interval, widened by what the inference of stays, trips and visits may be off.
//!
//! The allowances are empirical, and no 95 % intervals: docs/place-accuracy.md and docs/audience-accuracy.md have their measurement.

use crate::dimension::bands::{DISTANCES, PASSER, STAYERS};
use crate::dimension::{ALL, Dimension};
use crate::estimate::{Estimate, Ratio};
use crate::inference::Inference;
use crate::view::{Measure, View};

/// The suffixes of the two columns of a range.
pub const RANGE_ENDS: [&str; 2] = ["_range_lo", "_range_hi"];

/// The share of unseen trips that is assumed until it is measured: that of call records.
const UNSEEN_UNKNOWN: f64 = 0.6;

/// The label that a cell has in a dimension, if it has one.
pub type Bin<'cell> = &'cell dyn Fn(Dimension) -> Option<&'cell str>;

/// Whether most people or rows of a bin are missed, so that its figures are lower bounds.
fn is_mostly_missed(dimension: Dimension, label: &str) -> bool {
    match dimension {
        Dimension::DistanceBand => Some(label) == DISTANCES.label(500.0),
        Dimension::Segment | Dimension::ZoneSegment => label == PASSER,
        Dimension::TripsADay | Dimension::DaysAway => true,
        _ => false,
    }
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
        Self {
            view: inference.view,
            unseen: inference.density().map_or(UNSEEN_UNKNOWN, |it| it.unseen),
            web: WebError::default(),
        }
    }

    /// That of web figures, which may be by stays too.
    pub(crate) fn of_web(web: WebError, of_stays: Option<Self>) -> Self {
        of_stays.map_or(Self { view: View::Visit, unseen: 0.0, web }, |own| Self { web, ..own })
    }

    /// Whether the figures lack the customers who gave no consent.
    #[doc(hidden)]
    #[must_use]
    pub const fn needs_consent(self) -> bool {
        self.web.needs_consent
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
        let width =
            |noise: f64, [least, more]: Share| noise.hypot(value * (least + more * self.unseen));
        let (below, above) = self.shares(measure, bin);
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

    /// How far the truth may lie below a figure, and above it.
    fn shares(self, measure: Option<Measure>, bin: Bin<'_>) -> (Share, Option<Share>) {
        use Dimension as D;
        let segment = bin(D::Segment).or_else(|| bin(D::ZoneSegment));
        let is_lower_bound =
            ALL.into_iter().any(|own| bin(own).is_some_and(|it| is_mostly_missed(own, it)))
                || self.view == View::Migration
                || measure == Some(Measure::Observed)
                || (measure == Some(Measure::Minutes) && self.web.lacks_durations);
        let ends = [(D::OriginLad, D::DestinationLad), (D::Origin, D::Destination)];
        let is_apart = ends
            .into_iter()
            .any(|(from, to)| bin(from).zip(bin(to)).is_some_and(|it| it.0 != it.1));
        let (below, above) = match (self.view, measure) {
            (View::Visit, _) => Default::default(),
            (View::Present, None) if bin(D::Day).is_some() => PRESENT,
            (View::Present, Some(_))
            | (View::Stay | View::ZonePresence, Some(Measure::Minutes)) => PRESENT,
            (View::Stay | View::ZonePresence, Some(_)) if bin(D::Dwell).is_some() => LENGTHS,
            (View::Stay | View::ZonePresence, Some(_)) => STAYS,
            (View::Trip, Some(_)) if bin(D::DistanceBand).is_some() || is_apart => TRIPS,
            (View::Trip, Some(_)) => TRIPS_WITH_SHORT,
            (View::Routine | View::Inbound | View::Outbound, _) => ANCHORS,
            (_, None) if STAYERS[..2].iter().any(|it| segment == Some(it)) => ANCHORS,
            _ => VISITORS,
        };
        (below, Some(above).filter(|_| !is_lower_bound))
    }
}

/// People at an instant, and their time in a place.
const PRESENT: (Share, Share) = ([0.07, 0.08], [0.07, 0.08]);
const STAYS: (Share, Share) = ([0.08, 0.2], [0.08, 0.2]);
/// Stays of one length.
const LENGTHS: (Share, Share) = ([0.2, 0.2], [0.3, 0.2]);
const TRIPS: (Share, Share) = ([0.1, 0.4], [0.1, 0.2]);
/// Trips among which some are under 2 km.
const TRIPS_WITH_SHORT: (Share, Share) = ([0.1, 0.3], [0.25, 0.4]);
/// People by their homes, workplaces and journeys.
const ANCHORS: (Share, Share) = ([0.12, 0.1], [0.15, 0.2]);
/// People who were somewhere at any time: no weight puts back those whom no event shows there.
const VISITORS: (Share, Share) = ([0.12, 0.0], [0.05, 2.2]);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_contains_its_interval_and_a_lower_bound_has_no_upper_end() {
        let figure = Estimate { value: 1_000, lo: 950, hi: 1_080, near_threshold: false };
        let range = |view, unseen, (dimension, label): (Dimension, &'static str)| {
            let bin = move |it| (it == dimension).then_some(label);
            Allowance { view, unseen, web: WebError::default() }.range(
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
            (View::Routine, (Dimension::TripsADay, "two")),
        ] {
            assert!(matches!(range(view, 0.2, cell), [Some(1..950), None]), "{cell:?}");
        }
    }
}
