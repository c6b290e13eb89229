//! Holds each count within its wholes. Tables have their own noise and corrections, so a part can come out larger.
//!
//! A whole is the same count without one of its keys, a measure of more people, or the residents of a home. Wholes are held
//! within their own wholes first. A figure that is moved keeps the relative width of its range.
//!
//! Example: 242,000 people stayed both in Luton and in Dunstable, and Luton has 207,000 people. The first becomes 207,000.

use std::collections::{BTreeSet, HashMap};

use error::Result;
use jiff::civil::Date;
use publication::Period;
use publication::dimension::Dimension;
use publication::legacy::is_legacy;

use super::{Estimator, Layout};
use crate::calendar::divides_days;
use crate::correction::Correction;
use crate::estimate::{Answer, Estimate};
use crate::measure::{OverDays, PRESENT, RESIDENTS, Unit};
use crate::model::{is_place, is_site};
use crate::request::{Request, When, are_alike};

/// Another count that bounds those of a request.
struct Bound {
    request: Request,
    /// The key of the request that stands for the subject of the bound, if that is the second of a pair.
    second: Option<SecondKey>,
    is_upper: bool,
}

#[derive(Clone, Copy)]
struct SecondKey {
    key: Dimension,
    stands_for: Dimension,
}

impl Bound {
    const fn upper(request: Request) -> Self {
        Self { request, second: None, is_upper: true }
    }
}

impl<'published> Estimator<'published> {
    /// The counts of a request, each within its bounds.
    pub(crate) fn consistent_count(&self, request: &Request) -> Result<Option<Answer<'published>>> {
        let Some(mut answer) = self.fullest_count(request)? else { return Ok(None) };
        if is_legacy(answer.releases[0]) {
            return Ok(Some(answer));
        }
        let mut request = request.without(|_| false);
        request.basis = answer.basis;
        self.add_consistent_parts(&request, &mut answer)?;
        let months: BTreeSet<Period> = match &request.when {
            // A sum of several dates may exceed a month's different people.
            When::Days(days) if days.len() > 1 && !request.by.contains(&Dimension::Day) => {
                BTreeSet::new()
            }
            When::Days(days) => days.iter().copied().map(Period::of).collect(),
            _ => BTreeSet::from([answer.releases[0].period.parse()?]),
        };
        for month in months {
            for bound in bounds_of(&request, month) {
                self.hold_within(&request, &mut answer, &bound)?;
            }
        }
        Ok(Some(answer))
    }

    /// Where a request adds up named places, groups or days, and one of these is moved, its sums move with it.
    fn add_consistent_parts(
        &self,
        request: &Request,
        answer: &mut Answer<'published>,
    ) -> Result<()> {
        let adds_days = matches!(&request.when, When::Days(days) if days.len() > 1)
            && request.measure.counted().over_days == OverDays::Sum;
        let named = request
            .filters
            .iter()
            .filter(|filter| filter.labels.len() > 1)
            .map(|filter| filter.key);
        let of_parts =
            named.chain(adds_days.then_some(Dimension::Day)).fold(request.clone(), Request::by);
        if of_parts.by.len() == request.by.len() {
            return Ok(());
        }
        let Some(parts) = self.consistent_count(&of_parts)? else { return Ok(()) };
        let mut parts_of = HashMap::<&[String], Vec<Estimate>>::new();
        for part in &parts.estimates {
            parts_of.entry(&part.labels[..request.by.len()]).or_default().push(part.clone());
        }
        let is_moved = |part: &Estimate| part.corrections().contains(&Correction::PartAndWhole);
        for sum in answer.estimates.iter_mut().filter(|sum| sum.published().is_some()) {
            if let Some(parts) =
                parts_of.remove(&sum.labels[..]).filter(|parts| parts.iter().any(is_moved))
            {
                sum.quantity = Estimate::sum(Vec::new(), parts).quantity;
            }
        }
        Ok(())
    }

    fn hold_within(
        &self,
        request: &Request,
        answer: &mut Answer<'published>,
        bound: &Bound,
    ) -> Result<()> {
        // A whole that is a sum of the parts cannot be less than one of them, and one of all places is slow to add up.
        let is_sum = |layout: &Layout<'_>| {
            layout.keys_to_add(&bound.request).iter().any(|key| *key != Dimension::Day)
        };
        if bound.request.check().is_err()
            || self.choose(&bound.request, None)?.first().is_some_and(is_sum)
        {
            return Ok(());
        }
        let Some(limits) = self.consistent_count(&bound.request)? else { return Ok(()) };
        let of_limits = limits.releases[0];
        let of_month = answer.releases.iter().find(|release| release.period == of_limits.period);
        let is_of_same_people = of_month.is_some_and(|release| {
            limits.basis == answer.basis
                && of_limits.coverage == release.coverage
                && of_limits.days().is_none_or(|days| Some(days) == release.days())
        });
        if !is_of_same_people {
            return Ok(());
        }
        let is_usable =
            |limit: &&Estimate| !bound.is_upper || !limit.lacks_parts && !limit.is_lower_bound;
        let limit_of: HashMap<Vec<&str>, &Estimate> = limits
            .estimates
            .iter()
            .filter(is_usable)
            .map(|limit| (limit.labels.iter().map(String::as_str).collect(), limit))
            .collect();
        let (mut has_moved, month) = (false, of_limits.period.as_str());
        let pair = pair_of(request);
        for estimate in &mut answer.estimates {
            let label = |key: Dimension| label_of(request, &estimate.labels, key);
            let in_request = |key: &Dimension| {
                bound
                    .second
                    .filter(|second| second.stands_for == *key)
                    .map_or(*key, |second| second.key)
            };
            let labels: Option<Vec<&str>> =
                bound.request.by.iter().map(|key| label(in_request(key))).collect();
            let limit = labels.and_then(|labels| limit_of.get(&labels).copied());
            let Some((limit, quantity)) =
                limit.and_then(Estimate::published).zip(estimate.published())
            else {
                continue;
            };
            // A place or a site beside itself has all of its people.
            let is_same = bound.second.is_some()
                && pair.is_some_and(|pair| {
                    label(pair.key).is_some() && label(pair.key) == label(pair.stands_for)
                });
            let is_beyond = (quantity.value() > limit.value()) == bound.is_upper;
            if (is_same || is_beyond)
                && label(Dimension::Day).is_none_or(|day| day.starts_with(month))
            {
                let moved = if is_same {
                    limit.clone()
                } else {
                    quantity.times(limit.value() / quantity.value())
                };
                estimate.quantity =
                    Some(moved.corrected_from(quantity.value(), Correction::PartAndWhole));
                has_moved = true;
            }
        }
        for release in limits.releases.into_iter().filter(|_| has_moved) {
            answer.releases.extend(
                answer.releases.iter().all(|known| known.id != release.id).then_some(release),
            );
        }
        Ok(())
    }
}

/// The one label that an estimate has in a key, by a breakdown or by a filter.
fn label_of<'label>(
    request: &'label Request,
    labels: &'label [String],
    key: Dimension,
) -> Option<&'label str> {
    match (request.by.iter().position(|other| are_alike(*other, key)), request.labels_of(key)) {
        (Some(position), _) => Some(&labels[position]),
        (None, Some([only])) => Some(only),
        _ => None,
    }
}

/// The second place or site of a measure of pairs.
fn pair_of(request: &Request) -> Option<SecondKey> {
    let subjects = request.measure.subjects;
    let first = request.keys().find(|key| subjects.contains(key))?;
    let is_second = |key: &Dimension| {
        key.is_second_site()
            || !subjects.contains(key)
                && !key.is_home()
                && key.level().is_some()
                && key.level() == first.level()
    };
    request.keys().find(is_second).map(|key| SecondKey { key, stands_for: first })
}

/// In the order in which they are applied: lower ones first, so that no upper one is left broken.
fn bounds_of(request: &Request, month: Period) -> Vec<Bound> {
    let (measure, counted) = (request.measure, request.measure.counted());
    let is_dated = matches!(request.when, When::Days(_)) || request.by.contains(&Dimension::Day);
    let mut same_days = request.clone();
    same_days.when = match &request.when {
        When::Days(days) => {
            When::Days(days.iter().copied().filter(|day: &Date| month.contains(*day)).collect())
        }
        _ => When::Month(month),
    };
    let of_month = request.without(|key| key == Dimension::Day).during(When::Month(month));
    let mut bounds = Vec::new();
    if let Some(part) = counted.contains {
        bounds.push(Bound { request: same_days.clone().of(part), second: None, is_upper: false });
    }
    // The people of one instant or of one kind of day are no part of an average.
    let is_average_over = |key: Dimension| {
        counted.over_days == OverDays::Mean && divides_days(key)
            || *measure == PRESENT && matches!(key, Dimension::Hour | Dimension::Daypart)
    };
    for dropped in request.keys().filter(|key| *key != Dimension::Day && !is_average_over(*key)) {
        bounds.push(Bound::upper(same_days.without(|key| key == dropped)));
    }
    if is_dated && counted.over_days != OverDays::Mean {
        bounds.push(Bound::upper(of_month.clone()));
    }
    // The visits of a whole month are no people.
    if let Some(whole) = counted.within.filter(|_| is_dated || counted.over_days != OverDays::Sum) {
        let pair = pair_of(request);
        let is_foreign = |key: Dimension| {
            pair.is_some_and(|pair| pair.key == key)
                || is_site(key) && whole.subjects.iter().copied().all(is_place)
        };
        bounds.push(Bound::upper(of_month.without(is_foreign).of(whole)));
        bounds.extend(pair.map(|second| of_second(&of_month.clone().of(whole), second)));
    }
    if measure.unit == Unit::People
        && *measure != RESIDENTS
        && counted.parts.contains(&Dimension::District)
        && request.keys().any(Dimension::is_home)
    {
        bounds.push(Bound::upper(of_month.without(|key| !key.partitions_people()).of(&RESIDENTS)));
    }
    bounds
}

/// The bound that has the second of a pair as its subject.
fn of_second(request: &Request, second: SecondKey) -> Bound {
    let mut whole =
        request.without(|key| key == second.key || key == second.stands_for).by(second.stands_for);
    if let Some(labels) = request.labels_of(second.key) {
        whole = whole.only(second.stands_for, labels);
    }
    Bound { request: whole, second: Some(second), is_upper: true }
}
