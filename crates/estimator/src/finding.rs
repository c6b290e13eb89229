//! Findings: comparisons that were tested. The largest of many differences passes its own range by chance too often, so
//! each test allows for how many were tried.

use std::collections::BTreeMap;

use error::Result;
use publication::dimension::{Dimension, dayparts};
use serde::Serialize;
use support::float;

use crate::Z95;
use crate::estimate::{Answer, Estimate, State};
use crate::estimator::Estimator;
use crate::quantity::Quantity;
use crate::request::{Against, Request, When};

/// The largest of some estimates.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Peak {
    /// Its position.
    pub top: usize,
    /// The positions of all that may truly be the largest, ascending.
    pub contenders: Vec<usize>,
}

/// The place of an estimate among others, from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Rank {
    /// By the values.
    pub rank: usize,
    /// The best that the ranges allow.
    pub best: usize,
    /// The worst.
    pub worst: usize,
    /// How many are ranked.
    pub of: usize,
}

/// The band that holds the middle person, as positions among the bands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Median {
    /// By the values.
    pub band: usize,
    /// The first that the ranges allow.
    pub least: usize,
    /// The last.
    pub most: usize,
}

/// How many times as wide a 95 % range must be, for one of `tried` that were looked at.
///
/// Bonferroni's z for n tests has z² ≈ 1.96² + 1.77 ln n, within 3 % up to a million tests.
pub(crate) fn widening_for(tried: usize) -> f64 {
    (1.0 + 1.77 * float(tried.max(1)).ln() / (Z95 * Z95)).sqrt()
}

/// Whether a quotient is clearly above 1, as one of `tried` that were looked at.
fn is_clearly_above_one(ratio: &Quantity, tried: usize) -> bool {
    let wider = widening_for(tried);
    ratio.value().ln() > wider * (ratio.value() / ratio.range()[0]).ln()
}

/// Whether the first is clearly larger than the second, as one of `tried` comparisons.
#[must_use]
pub fn is_clearly_larger(first: &Estimate, second: &Estimate, tried: usize) -> bool {
    let is_bounded = !second.lacks_parts && (!second.is_lower_bound || first.is_lower_bound);
    let both = first.published().zip(second.published()).filter(|_| is_bounded);
    both.is_some_and(|(first, second)| is_clearly_above_one(&first.over(second), tried))
}

/// The largest, with those that it is not clearly ahead of; none if nothing is published.
#[must_use]
pub fn peak(estimates: &[Estimate]) -> Option<Peak> {
    let values = estimates
        .iter()
        .enumerate()
        .filter_map(|(position, estimate)| Some((position, estimate.value()?)));
    let (top, _) = values.max_by(|(_, first), (_, second)| first.total_cmp(second))?;
    // A figure that is too small may lie just under the smallest that is published.
    let published = estimates.iter().filter_map(|estimate| Some((estimate, estimate.value()?)));
    let (smallest, _) = published.min_by(|(_, first), (_, second)| first.total_cmp(second))?;
    let may_be_largest = |position: &usize| match estimates[*position].state {
        State::Published => {
            !is_clearly_larger(&estimates[top], &estimates[*position], estimates.len() - 1)
        }
        State::Withheld => true,
        State::TooSmall => !is_clearly_larger(&estimates[top], smallest, estimates.len() - 1),
        State::NotMeasured => false,
    };
    Some(Peak { top, contenders: (0..estimates.len()).filter(may_be_largest).collect() })
}

/// The same among parts of the day. Each counts by the hour, or the longest would win.
#[must_use]
pub fn peak_by_the_hour(parts: &[Estimate]) -> Option<Peak> {
    let by_the_hour = |part: &Estimate| {
        let label = part.labels.iter().find(|label| dayparts::middle(label).is_some());
        let hours =
            label.map_or(1, |label| (0..24).filter(|hour| dayparts::holds(label, *hour)).count());
        part.clone().times(float(hours.max(1)).recip())
    };
    peak(&parts.iter().map(by_the_hour).collect::<Vec<_>>())
}

/// The position of the largest fall among figures that are now too small to publish. `before` has their partners.
///
/// Such a fall has no change to test, and is clear if the partner had twice the most that a hidden figure can have.
#[must_use]
pub fn fall_below_threshold(now: &[Estimate], before: &[Estimate]) -> Option<usize> {
    let has_fallen = |position: &usize| {
        let (hidden, earlier) = (&now[*position], &before[*position].support);
        let at_most = 2.0 * hidden.support.customers;
        hidden.state == State::TooSmall
            && at_most > 0.0
            && before[*position].state == State::Published
            && earlier.customers - widening_for(now.len()) * earlier.customers_noise > 2.0 * at_most
    };
    let size = |position: &usize| before[*position].value().unwrap_or_default();
    (0..now.len().min(before.len()))
        .filter(has_fallen)
        .max_by(|first, second| size(first).total_cmp(&size(second)))
}

/// The busiest of the days of a request for one place, if it is clearly ahead of all others.
///
/// A crowd next door can make a day the highest, so it must also be a clear change against the second, which allows for that.
///
/// # Errors
/// As [`Estimator::estimate`].
pub fn busiest_day(estimator: &Estimator<'_>, request: &Request) -> Result<Option<Estimate>> {
    let mut days = estimator
        .estimate(&request.clone().by(Dimension::Day))?
        .map_or_default(|answer| answer.estimates);
    if peak(&days).is_none_or(|peak| peak.contenders.len() > 1) {
        return Ok(None);
    }
    days.sort_by(|first, second| {
        second.value().unwrap_or_default().total_cmp(&first.value().unwrap_or_default())
    });
    let date = |estimate: &Estimate| Some(When::Days(vec![estimate.labels.last()?.parse().ok()?]));
    let Some((top, second)) = days.first().and_then(date).zip(days.get(1).and_then(date)) else {
        return Ok(None);
    };
    let compared =
        estimator.estimate(&request.clone().during(top).against(Against::When(second)))?;
    let change = compared
        .as_ref()
        .and_then(|answer| answer.estimates.first()?.comparison.as_ref()?.change());
    Ok(change.is_some_and(|change| change.percent.low > 0.0).then(|| days.swap_remove(0)))
}

/// The rank of the estimate at a position among the published ones.
#[must_use]
pub fn rank(estimates: &[Estimate], position: usize) -> Option<Rank> {
    let ranked = estimates.get(position)?;
    let value = ranked.value()?;
    let published = || estimates.iter().filter(|other| other.state == State::Published);
    let of = published().count();
    // One wrong comparison makes the range wrong only if no other is wrong the other way, so no allowance is made for their number.
    Some(Rank {
        rank: 1 + published().filter(|other| other.value() > Some(value)).count(),
        best: 1 + published().filter(|other| is_clearly_larger(other, ranked, 1)).count(),
        worst: of - published().filter(|other| is_clearly_larger(ranked, other, 1)).count(),
        of,
    })
}

/// The position of the largest clear change among estimates that were compared.
#[must_use]
pub fn standout(estimates: &[Estimate]) -> Option<usize> {
    let changes = estimates.iter().enumerate().filter_map(|(position, estimate)| {
        Some((position, estimate.comparison.as_ref()?.change()?))
    });
    let tried = changes.clone().count();
    let is_clear = |ratio: &Quantity| {
        is_clearly_above_one(ratio, tried) || is_clearly_above_one(&ratio.map(f64::recip), tried)
    };
    let clear = changes.filter(|(_, change)| is_clear(&change.ratio));
    clear
        .max_by(|(_, first), (_, second)| {
            first.difference.value.abs().total_cmp(&second.difference.value.abs())
        })
        .map(|(position, _)| position)
}

/// From the percentages of ordered bands; none if one of them is unknown.
#[must_use]
pub fn median(shares: &[Estimate]) -> Option<Median> {
    let quantities: Vec<&Quantity> =
        shares.iter().map(|share| share.quantity.as_ref()).collect::<Option<_>>()?;
    let passed: Vec<Quantity> = (1..=quantities.len())
        .map(|bands| Quantity::sum(quantities[..bands].iter().copied()))
        .collect();
    let first_with_half =
        |percent: fn(&Quantity) -> f64| passed.iter().position(|passed| percent(passed) >= 50.0);
    let band =
        first_with_half(Quantity::value).filter(|band| shares[*band].state == State::Published)?;
    Some(Median {
        band,
        least: first_with_half(|passed| passed.range()[1])?,
        most: first_with_half(|passed| passed.range()[0])?,
    })
}

/// By how many per cent the two directions of flows differ, over the pairs that have both; none without such a pair.
#[must_use]
pub fn asymmetry(flows: &Answer<'_>) -> Option<f64> {
    let sizes: BTreeMap<[&String; 2], f64> = flows
        .estimates
        .iter()
        .filter_map(|flow| Some(([flow.labels.first()?, flow.labels.get(1)?], flow.value()?)))
        .collect();
    let (mut differing, mut all) = (0.0, 0.0);
    for ([from, to], there) in &sizes {
        if let Some(back) = sizes.get(&[*to, *from]).filter(|_| from < to) {
            differing += (there - back).abs();
            all += there + back;
        }
    }
    (all > 0.0).then(|| 100.0 * differing / all)
}
