//! Scores what the product writes about each place: changes, comparisons, ranks, peaks and shares.
//!
//! A statement is right if it has the right sign, and its range holds the truth. Only what would be stated counts: a change
//! whose range has "no change" in it is scored apart, by that range alone.

mod months;
mod risen;
mod sums;

use std::collections::BTreeMap;

use estimator::measure::{AUDIENCE, DAILY_VISITORS, PEOPLE, PRESENT, VISITORS, VISITS};
use estimator::{
    Against, Answer, Basis, Change, Comparison, Estimate, Estimator, Figure, Filter, Form, Measure,
    Request, When, finding, measured_days,
};
use jiff::ToSpan;
use jiff::civil::Date;
use publication::dimension::{DAY_TYPES, Dimension};
use serde::{Deserialize, Serialize};
use support::float;

use self::risen::Risen;
use crate::{Result, World, world};

/// The rise that should be called.
const RISE: f64 = 1.2;

/// The start of the kinds that count true rises, and of these the ones that were called.
pub(crate) const TRUE_RISE: &str = "a rise of a fifth ";

/// Each place is compared with so many of those that follow it.
const RIVALS: usize = 8;

/// How many statements of a kind were made, and how many were right.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Tally {
    /// All.
    pub stated: usize,
    /// The right ones.
    pub right: usize,
}

/// The tallies by the kind of statement.
pub type Tallies = BTreeMap<String, Tally>;

struct Judge<'world> {
    world: &'world World,
    estimator: Estimator<'world>,
    basis: Basis,
    tallies: &'world mut Tallies,
}

/// Adds the statements about every place and site of a world: of adults if their truth is known, and else of customers.
///
/// # Errors
/// A release that cannot be read.
pub fn score(world: &World, tallies: &mut Tallies) -> Result<()> {
    let basis = if world.knows(Basis::Adults) { Basis::Adults } else { Basis::Customers };
    let mut judge = Judge { world, estimator: Estimator::new(&world.published)?, basis, tallies };
    for level in [Dimension::PresentIn, Dimension::PresentLad] {
        judge.changes_over_time(level)?;
        judge.changes_between_months(level)?;
        judge.comparisons(&DAILY_VISITORS, level)?;
        judge.comparisons(&VISITORS, level)?;
        for day_type in DAY_TYPES {
            judge.peaks(&DAILY_VISITORS, level, day_type)?;
            judge.peaks(&PRESENT, level, day_type)?;
        }
        for key in [Dimension::AgeBand, Dimension::GenderPlus, Dimension::VisitFrequency] {
            judge.shares(&VISITORS, level, key)?;
        }
        judge.shares(&DAILY_VISITORS, level, Dimension::Dwell)?;
    }
    judge.catchments()?;
    judge.sums()?;
    judge.comparisons(&AUDIENCE, Dimension::Site)?;
    judge.shares(&AUDIENCE, Dimension::Site, Dimension::AgeBand)
}

fn holds(figure: Figure, truth: f64) -> bool {
    figure.low <= truth && figure.high.is_none_or(|high| truth <= high)
}

fn change_of(estimate: &Estimate) -> Option<&Change> {
    estimate.comparison.as_ref().and_then(Comparison::change)
}

impl Judge<'_> {
    fn note(&mut self, kind: &'static str, is_right: bool) {
        let tally = self.tallies.entry(kind.to_owned()).or_default();
        tally.stated += 1;
        tally.right += usize::from(is_right);
    }

    fn note_change(
        &mut self,
        [clear, unclear]: [&'static str; 2],
        change: &Change,
        true_ratio: f64,
    ) {
        self.note(
            if change.is_clear() { clear } else { unclear },
            holds(change.percent, 100.0 * (true_ratio - 1.0)),
        );
    }

    fn request(&self, measure: &'static Measure) -> Request {
        let mut request = Request::new(measure);
        request.basis = self.basis;
        request
    }

    /// The truth of a cell of an answer's table.
    fn truth(&self, answer: &Answer<'_>, labels: &[(Dimension, &str)]) -> Option<f64> {
        self.world.truth(&world::Figure::of(answer), labels.iter().copied())
    }

    /// The true visits to a place on some days, from the table of an answer by place and date.
    fn true_visits(&self, dated: &Answer<'_>, place: &str, days: &[Date]) -> f64 {
        let truth_of = |day: &Date| {
            self.truth(dated, &[(dated.by[0], place), (Dimension::Day, &day.to_string())])
        };
        days.iter().filter_map(truth_of).sum()
    }

    /// The estimates of an answer by their first label.
    fn by_subject<'answer>(answer: &'answer Answer<'_>) -> BTreeMap<&'answer str, Vec<Estimate>> {
        let mut groups = BTreeMap::<&str, Vec<Estimate>>::new();
        for estimate in &answer.estimates {
            groups.entry(&estimate.labels[0]).or_default().push(estimate.clone());
        }
        groups
    }

    /// Each week against the one before, its standout day, and each date against the day before.
    fn changes_over_time(&mut self, level: Dimension) -> Result<()> {
        let of_places = self.request(&VISITS).by(level);
        let Some(dated) = self.estimator.estimate(&of_places.clone().by(Dimension::Day))? else {
            return Ok(());
        };
        let days = measured_days(dated.releases[0]);
        let true_sum =
            |judge: &Self, place: &str, days: &[Date]| judge.true_visits(&dated, place, days);
        for (week, place) in days
            .rchunks_exact(7)
            .flat_map(|week| Self::by_subject(&dated).into_keys().map(move |place| (week, place)))
        {
            let request =
                self.request(&VISITS).only(level, [place]).during(When::Days(week.to_vec()));
            let visits = self
                .estimator
                .estimate(&request)?
                .and_then(|answer| answer.estimates.first()?.figure());
            if let Some(visits) = visits.filter(|visits| visits.high.is_some()) {
                self.note("a week's visits", holds(visits, true_sum(self, place, week)));
            }
            if let Some(busiest) = finding::busiest_day(&self.estimator, &request)? {
                let stated = true_sum(self, place, &[busiest.labels[0].parse()?]);
                self.note(
                    "the busiest day",
                    week.iter().all(|day| true_sum(self, place, &[*day]) <= stated),
                );
            }
        }
        for pair in days.windows(2) {
            let request = of_places
                .clone()
                .during(When::Days(pair[1..].to_vec()))
                .against(Against::When(When::Days(pair[..1].to_vec())));
            for estimate in
                self.estimator.estimate(&request)?.iter().flat_map(|answer| &answer.estimates)
            {
                let (place, Some(change)) = (&estimate.labels[0], change_of(estimate)) else {
                    continue;
                };
                let true_ratio =
                    true_sum(self, place, &pair[1..]) / true_sum(self, place, &pair[..1]);
                self.note_change(
                    [
                        "a change between dates, called clear",
                        "a change between dates, not called clear",
                    ],
                    change,
                    true_ratio,
                );
            }
        }
        for fortnight in days.windows(14).step_by(3) {
            let (before, week) = fortnight.split_at(7);
            let request =
                of_places.clone().during(When::Days(week.to_vec())).against(Against::Before);
            let by_day = self.estimator.estimate(&request.clone().by(Dimension::Day))?;
            for (place, estimates) in by_day.iter().flat_map(Self::by_subject) {
                let true_ratio = |judge: &Self, days: &[Date]| {
                    let earlier: Vec<Date> =
                        days.iter().map(|day| day.saturating_sub(1.week())).collect();
                    true_sum(judge, place, days) / true_sum(judge, place, &earlier)
                };
                if let Some((position, change)) = finding::standout(&estimates)
                    .and_then(|day| Some((day, change_of(&estimates[day])?)))
                {
                    let true_ratio = true_ratio(self, &[estimates[position].labels[1].parse()?]);
                    self.note_change(["the day that stands out in a week"; 2], change, true_ratio);
                }
                let of_week = self.estimator.estimate(&request.clone().only(level, [place]))?;
                if let Some(change) =
                    of_week.as_ref().and_then(|answer| change_of(answer.estimates.first()?))
                {
                    let true_ratio = true_ratio(self, week);
                    self.note_change(
                        [
                            "a change between weeks, called clear",
                            "a change between weeks, not called clear",
                        ],
                        change,
                        true_ratio,
                    );
                }
            }
            let risen = Risen { world: &self.world.published, after: before[6] };
            let of_risen = Estimator::new(&risen)?.estimate(&request)?;
            for estimate in of_risen.iter().flat_map(|answer| &answer.estimates) {
                let is_steady = (true_sum(self, &estimate.labels[0], week)
                    / true_sum(self, &estimate.labels[0], before)
                    - 1.0)
                    .abs()
                    < 0.03;
                if let Some(change) = change_of(estimate).filter(|_| is_steady) {
                    self.note("a rise of a fifth between two weeks", change.percent.low > 0.0);
                }
            }
        }
        Ok(())
    }

    /// Each subject against some others, and its rank among all.
    fn comparisons(&mut self, measure: &'static Measure, key: Dimension) -> Result<()> {
        let Some(mut all) = self.estimator.estimate(&self.request(measure).by(key))? else {
            return Ok(());
        };
        all.estimates.retain(|estimate| estimate.value().is_some());
        let days = measured_days(all.releases[0]);
        // The figure is a cell of its table, or else the mean of that table's dates.
        let truth_of = |estimate: &Estimate| {
            let subject = (key, estimate.labels[0].as_str());
            let dated = days
                .iter()
                .filter_map(|day| self.truth(&all, &[subject, (Dimension::Day, &day.to_string())]));
            Some(self.truth(&all, &[subject])?.max(dated.sum::<f64>() / float(days.len())))
        };
        let truths: Option<Vec<f64>> = all.estimates.iter().map(truth_of).collect();
        // A sum over segments has no cell of its own, and so no truth here.
        let Some(truths) = truths.filter(|truths| truths.iter().any(|truth| *truth > 0.0)) else {
            return Ok(());
        };
        for (position, (estimate, truth)) in all.estimates.iter().zip(&truths).enumerate() {
            let true_rank = 1 + truths.iter().filter(|other| *other > truth).count();
            if let Some(rank) = finding::rank(&all.estimates, position) {
                self.note("a rank", (rank.best..=rank.worst).contains(&true_rank));
            }
            for (rival, true_rival) in
                all.estimates.iter().zip(&truths).skip(position + 1).take(RIVALS)
            {
                let request = self
                    .request(measure)
                    .only(key, &estimate.labels)
                    .against(Against::Subject(Filter::new(key, &rival.labels)));
                let answer = self.estimator.estimate(&request)?;
                if let Some(change) =
                    answer.as_ref().and_then(|answer| change_of(answer.estimates.first()?))
                {
                    self.note_change(
                        if key == Dimension::Site {
                            [
                                "one site against another, called clear",
                                "one site against another, not called clear",
                            ]
                        } else {
                            [
                                "one place against another, called clear",
                                "one place against another, not called clear",
                            ]
                        },
                        change,
                        truth / true_rival,
                    );
                }
            }
        }
        Ok(())
    }

    /// The busiest hours of each place, where at most half of all may be it.
    fn peaks(&mut self, measure: &'static Measure, level: Dimension, day_type: &str) -> Result<()> {
        let (key, request) =
            (Dimension::Hour, self.request(measure).only(Dimension::DayType, [day_type]));
        let Some(answer) = self.estimator.estimate(&request.by(level).by(key))? else {
            return Ok(());
        };
        for (place, mut estimates) in Self::by_subject(&answer) {
            estimates.retain(|estimate| estimate.state != estimator::State::NotMeasured);
            let Some(peak) = finding::peak(&estimates)
                .filter(|peak| 2 * peak.contenders.len() <= estimates.len())
            else {
                continue;
            };
            let truth = |estimate: &Estimate| {
                self.truth(
                    &answer,
                    &[(level, place), (key, &estimate.labels[1]), (Dimension::DayType, day_type)],
                )
            };
            let Some(truths) = estimates.iter().map(truth).collect::<Option<Vec<f64>>>() else {
                continue;
            };
            let largest = truths.iter().copied().fold(0.0, f64::max);
            self.note(
                "the busiest hours",
                peak.contenders.iter().any(|contender| truths[*contender] >= largest),
            );
        }
        Ok(())
    }

    fn shares(
        &mut self,
        measure: &'static Measure,
        subject: Dimension,
        key: Dimension,
    ) -> Result<()> {
        let Some(answer) = self
            .estimator
            .estimate(&self.request(measure).by(subject).by(key).in_form(Form::Share))?
        else {
            return Ok(());
        };
        for (code, shares) in Self::by_subject(&answer) {
            let truths: Option<Vec<f64>> = shares
                .iter()
                .map(|share| self.truth(&answer, &[(subject, code), (key, &share.labels[1])]))
                .collect();
            let Some(truths) = truths else { continue };
            let whole: f64 = truths.iter().sum();
            for (figure, truth) in shares
                .iter()
                .zip(&truths)
                .filter_map(|(share, truth)| Some((share.figure()?, truth)))
            {
                self.note("a share", holds(figure, 100.0 * truth / whole));
            }
            if let Some(median) = finding::median(&shares).filter(|_| key == Dimension::Dwell) {
                let below = |bands: usize| truths[..bands].iter().sum::<f64>() / whole;
                self.note(
                    "the median stay",
                    below(median.least) < 0.5 && below(median.most + 1) >= 0.5,
                );
            }
        }
        Ok(())
    }

    /// The share of each district's visitors who live in its core.
    fn catchments(&mut self) -> Result<()> {
        let by_home = self.request(&PEOPLE).by(Dimension::PresentIn).by(Dimension::District);
        let Some(answer) = self.estimator.estimate(&by_home)? else { return Ok(()) };
        let districts: Vec<String> = self.world.true_labels(&answer, Dimension::District);
        for place in Self::by_subject(&answer).into_keys() {
            let Some(catchment) =
                self.estimator.catchment(Dimension::PresentIn, place, &When::Newest)?
            else {
                continue;
            };
            let true_of = |home: &str| {
                self.truth(&answer, &[(Dimension::PresentIn, place), (Dimension::District, home)])
                    .unwrap_or_default()
            };
            // The simulator's truth is of pools, and that of the diaries is of single districts.
            let true_of_home = |home: &Estimate| {
                true_of(&home.labels[0]).max(catchment.members(home).map(true_of).sum())
            };
            let whole: f64 = districts
                .iter()
                .filter(|home| catchment.has_residents || *home != place)
                .map(|home| true_of(home))
                .sum();
            let core: f64 = catchment.core().iter().map(true_of_home).sum();
            if let Some(figure) = catchment.core_share().figure() {
                self.note("the share of a catchment's core", holds(figure, 100.0 * core / whole));
            }
        }
        Ok(())
    }
}
