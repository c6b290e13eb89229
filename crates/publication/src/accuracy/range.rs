//! The range of a figure: its interval, widened by what the inference of stays, trips and visits may be off.
//!
//! A new release of stays has the ranges of the estimator ([`crate::uncertainty`]), and a stored one keeps the allowances that
//! it was published with ([`crate::legacy`]). That of visits to sites follows from the kind of log: docs/audience-accuracy.md.

mod crowds;
mod of_stays;

pub use crate::dimension::Bin;
use crate::dimension::bands::{DISTANCES, PASSER};
use crate::dimension::{ALL, Dimension};
use crate::language::estimate::{Estimate, Ratio};
use crate::language::view::{Measure, View};
use crate::records::inference::Inference;
use crate::uncertainty::ReleaseErrors;

/// The suffixes of the two columns of a range.
pub const RANGE_ENDS: [&str; 2] = ["_range_lo", "_range_hi"];

/// The share of unseen trips that is assumed until it is measured: that of call records.
const UNSEEN_UNKNOWN: f64 = 0.6;

/// The version of the inference from which absence is told from silence.
pub(crate) const METHOD_WITH_ABSENCES: u32 = 4;

/// A workplace must be seen on two days. In less than a week, a third or all of them may be found, depending on its
/// working days and on how often phones are used. So workers and commuters are then lower bounds.
#[doc(hidden)]
pub const DAYS_TO_FIND_WORKPLACES: usize = 7;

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

/// What pages and exports call a bin that is a lower bound; `None` for any other.
#[must_use]
pub fn lower_bound_name(dimension: Dimension, label: &str) -> Option<String> {
    is_mostly_missed(dimension, label).then(|| format!("{label} (lower bound)"))
}

/// What the figures of one release may be off.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Allowance {
    /// None in a release of an earlier program, and in one without stays.
    pub(crate) errors: Option<ReleaseErrors>,
    pub(crate) view: View,
    pub(crate) unseen: f64,
    pub(crate) web: WebError,
    pub(crate) scope: Scope,
    /// The fewer there are, the more people never show where they go.
    pub(crate) days_loaded: usize,
    /// Whether a routine's rows are of workers even in a cell that names no workplace.
    selects_workers: bool,
    /// For each date of a series, by its position in the month, the most people who were not yet seen for each one who was.
    not_yet_seen: [f32; 31],
    /// The keys that are census areas or hexagons. Postcode districts and authorities follow towns, but these are smaller or
    /// cut through them.
    pub(crate) small_places: &'static [Dimension],
    /// Ranges are computed when figures are read, so stored ones keep the allowances that they were published with.
    pub(crate) method: u32,
    pub(crate) has_night_homes: bool,
}

/// Whom the cells of a release count, beyond what their labels say.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Scope {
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

impl Allowance {
    /// That of a release.
    #[must_use]
    pub fn of(inference: &Inference) -> Self {
        Self::of_view(inference.view, inference.density().map_or(UNSEEN_UNKNOWN, |it| it.unseen))
    }

    pub(crate) fn of_view(view: View, unseen: f64) -> Self {
        Self {
            errors: None,
            view,
            unseen,
            web: WebError::default(),
            scope: Scope::Unknown,
            days_loaded: usize::MAX,
            selects_workers: false,
            not_yet_seen: [0.0; 31],
            small_places: &[],
            method: METHOD_WITH_ABSENCES,
            has_night_homes: false,
        }
    }

    /// That of web figures, which may be by stays too.
    pub(crate) fn of_web(web: WebError, of_stays: Option<&Self>) -> Self {
        Self { web, ..of_stays.copied().unwrap_or_else(|| Self::of_view(View::Visit, 0.0)) }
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
        self.range_in_cell(figure, figure, measure, bin)
    }

    /// The same of a figure in a cell with so many `people`.
    #[doc(hidden)]
    #[must_use]
    pub fn range_in_cell(
        self,
        figure: Estimate,
        people: Estimate,
        measure: Option<Measure>,
        bin: Bin<'_>,
    ) -> [Option<i64>; 2] {
        let modelled = self.modelled(figure, Ratio::from(people).value, 0.0, measure, bin);
        modelled.unwrap_or_else(|| whole(self.widened(figure, measure, bin)))
    }

    /// The range of the estimator, widened to contain the interval; none if the release has no model of errors. `further` is
    /// the standard deviation of any other error.
    pub(crate) fn modelled(
        self,
        figure: Estimate,
        customers: f64,
        further: f64,
        measure: Option<Measure>,
        bin: Bin<'_>,
    ) -> Option<[Option<i64>; 2]> {
        let (errors, interval) = (self.errors?, Ratio::from(figure));
        let [low, high] =
            errors.model.range(&errors.traits(measure, customers, bin), interval, further);
        let high = (high + interval.value * self.not_yet_seen(bin)).max(interval.hi).ceil();
        let has_upper_end = !self.is_lower_bound(measure, bin);
        Some(whole([Some(low.min(interval.lo).floor()), has_upper_end.then_some(high)]))
    }

    /// Whether the method misses an unknown part of a figure.
    pub(crate) fn is_lower_bound(self, measure: Option<Measure>, bin: Bin<'_>) -> bool {
        let names_workplace = bin(Dimension::Workplace).or_else(|| bin(Dimension::WorkplaceLad));
        let counts_workers = self.view == View::Routine
            && (names_workplace.is_some() || self.selects_workers && measure.is_some());
        let lacks_workplaces =
            self.method >= METHOD_WITH_ABSENCES && self.days_loaded < DAYS_TO_FIND_WORKPLACES;
        ALL.into_iter().any(|key| bin(key).is_some_and(|label| is_mostly_missed(key, label)))
            || (self.method >= FIRST_METHOD_WITH_MODEL && is_between_errands(bin))
            || self.view == View::Migration
            || self.view.is_of_nights_away()
            || (counts_workers && lacks_workplaces)
            || measure == Some(Measure::Observed)
            || (measure == Some(Measure::Minutes) && self.web.lacks_durations)
    }

    pub(crate) fn not_yet_seen(&self, bin: Bin<'_>) -> f64 {
        let day =
            bin(Dimension::Day).and_then(|date| date.rsplit('-').next()?.parse::<usize>().ok());
        // A cell without a date has the odds of the month's last day.
        let odds = self.not_yet_seen.get(day.unwrap_or(self.not_yet_seen.len()).saturating_sub(1));
        odds.filter(|_| day.is_some() || self.errors.is_some()).map_or(0.0, |odds| (*odds).into())
    }
}

#[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "below 2^53")]
fn whole(ends: [Option<f64>; 2]) -> [Option<i64>; 2] {
    ends.map(|end| end.map(|end| end as i64))
}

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
