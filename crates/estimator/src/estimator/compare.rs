//! How an estimate differs from that of another period or place, or why that cannot be said.
//!
//! What the method misses on both sides cancels, since both have its source. Two releases are first read on one basis
//! (`basis`, `model::inferred`). Then `calendar` puts both on the same days of the week, and `spill` allows for a crowd next door.

mod basis;
mod calendar;
mod spill;

use std::collections::HashMap;

use error::Result;
use jiff::ToSpan;
use publication::Period;
use publication::dimension::Dimension;

pub(super) use self::basis::CommonBasis;
use super::Estimator;
use crate::calendar::divides_days;
use crate::estimate::{Answer, Break, Change, Comparison, Estimate, Figure};
use crate::measure::Unit;
use crate::quantity::{Quantity, Source};
use crate::request::{Against, Request, When};

/// The two sides of a comparison.
#[derive(Clone, Debug)]
struct Pair {
    before: Quantity,
    now: Quantity,
    days: Option<usize>,
    /// Whether all dates that have a partner are published.
    is_whole: bool,
}

impl Pair {
    /// The upper end of its quotient over the lower one.
    fn width(&self) -> f64 {
        let [low, high] = self.now.over(&self.before).range();
        high / low
    }
}

/// Those of each estimate, by its labels.
type Pairs = HashMap<Vec<String>, Pair>;

/// The most times by which the ends of an unclear change may differ.
const ENDS_APART_MAX: f64 = 10.0;

impl Change {
    fn says_nothing(&self) -> bool {
        let [low, high] = self.ratio.range();
        !self.is_clear() && high > ENDS_APART_MAX * low
    }

    /// `size` is the figure that is shown for this side, which the pair may have on another basis.
    fn new(size: f64, pair: &Pair, unit: Unit) -> Self {
        let (ratio, days) = (pair.now.over(&pair.before), pair.days);
        let difference = pair
            .now
            .combine(&pair.before, |now, before| now - before)
            .times(size / pair.now.value());
        let percent = |ratio: f64| 100.0 * (ratio - 1.0);
        Self {
            percent: Figure::rounded(percent(ratio.value()), ratio.range().map(percent), 1),
            difference: Figure::rounded(
                difference.value(),
                difference.signed_range(),
                unit.decimals(),
            ),
            days,
            ratio,
        }
    }
}

impl<'published> Estimator<'published> {
    /// Gives each estimate of an answer its comparison, unless the other side has no figures at all.
    pub(crate) fn compare(
        &self,
        request: &Request,
        against: &Against,
        answer: &mut Answer<'published>,
    ) -> Result<()> {
        let mut now = Request { against: None, ..request.clone() };
        let month: Period = answer.releases[0].period.parse()?;
        if !matches!(now.when, When::Days(_)) {
            now.when = When::Month(month);
        }
        // Both periods are weighted to one census, so a rate changes as its count does, calendar and all.
        let is_rate = now.form == crate::Form::PerResident;
        if is_rate && !matches!(against, Against::Subject(_)) {
            now.form = crate::Form::Count;
        }
        let other = match against {
            Against::Subject(filter) => {
                let mut other = now.clone();
                other.filters.retain(|named| {
                    !request.measure.subjects.contains(&named.key)
                        || named.key.role() != filter.key.role()
                });
                other.only(filter.key, &filter.labels)
            }
            Against::When(when) => now.clone().during(when.clone()),
            Against::Before | Against::YearBefore => {
                let Some(when) = self.earlier(&now, month, against)? else { return Ok(()) };
                now.clone().during(when)
            }
        };
        let Some(before) = self.levels(&other)? else { return Ok(()) };
        let pairs = if let Against::Subject(filter) = against {
            answer.against = Some(filter.labels.join(", "));
            Ok(paired(answer, &before, <[String]>::to_vec))
        } else {
            let when = if matches!(other.when, When::Days(_)) {
                other.when.to_string()
            } else {
                before.releases[0].period.clone()
            };
            answer.against = Some(when);
            self.pairs_of_periods(&now, answer, &other, &before)?
        };
        // The change of one Sunday is not that of its week.
        let is_of_all_days = !now.keys().any(|key| key == Dimension::Day || divides_days(key));
        let lacks_most_days = |pair: &Pair| {
            is_of_all_days
                && matches!(&now.when, When::Days(days) if pair.days.is_some_and(|compared| 2 * compared < days.len()))
        };
        for estimate in &mut answer.estimates {
            let change = |pairs: &Pairs| {
                let pair = pairs.get(&estimate.labels).filter(|pair| pair.before.value() > 0.0)?;
                // The pair gives the change, but the figure that is shown gives its size.
                let lacks_days = matches!(&now.when, When::Days(days) if pair.days.is_some_and(|compared| compared < days.len()));
                let size = if lacks_days && !is_rate { &pair.now } else { estimate.published()? };
                Some(Change::new(size.value(), pair, estimate.unit))
            };
            estimate.comparison = Some(match &pairs {
                Ok(pairs) if pairs.get(&estimate.labels).is_some_and(lacks_most_days) => {
                    Comparison::Break(Break::OtherDays)
                }
                Ok(pairs) => match change(pairs) {
                    None => Comparison::Break(Break::OneHidden),
                    Some(change) if change.says_nothing() => Comparison::Break(Break::TooUncertain),
                    Some(change) => Comparison::Change(change),
                },
                Err(obstacle) => Comparison::Break(*obstacle),
            });
        }
        for release in before.releases {
            answer.releases.extend(
                answer.releases.iter().all(|known| known.id != release.id).then_some(release),
            );
        }
        Ok(())
    }

    fn earlier(&self, now: &Request, month: Period, against: &Against) -> Result<Option<When>> {
        let is_year = *against == Against::YearBefore;
        let When::Days(days) = &now.when else {
            let month = if is_year {
                When::Month(Period::of(month.first_day().saturating_sub(1.year())))
            } else {
                When::UpTo(month.before()?)
            };
            let earlier = now.clone().during(month);
            let mut layouts = self.choose(&earlier, None)?;
            if layouts.is_empty() {
                // Kinds of day may come from dates.
                layouts = self.choose(&earlier.without(divides_days).by(Dimension::Day), None)?;
            }
            return layouts
                .first()
                .map(|layout| layout.release.period.parse().map(When::Month))
                .transpose();
        };
        // Whole weeks, so that each day meets the same day of the week.
        let span =
            days.first().zip(days.last()).map_or(0, |(first, last)| (*last - *first).get_days());
        let weeks = if is_year { 52 } else { span / 7 + 1 };
        Ok(Some(When::Days(days.iter().map(|day| day.saturating_sub(weeks.weeks())).collect())))
    }

    fn pairs_of_periods(
        &self,
        now: &Request,
        answer: &Answer<'_>,
        other: &Request,
        before: &Answer<'_>,
    ) -> Result<std::result::Result<Pairs, Break>> {
        let first = answer.releases[0];
        let of_the_measure =
            answer.releases.iter().filter(|release| release.product == first.product);
        let mut compared = of_the_measure.chain(
            before.releases.iter().filter(|release| release.product == before.releases[0].product),
        );
        if let Some(obstacle) =
            compared.find_map(|release| Break::between(first, release, now.basis))
        {
            return Ok(Err(obstacle));
        }
        let is_one_release = answer
            .releases
            .iter()
            .chain(&before.releases)
            .all(|release| release.product != first.product || release.id == first.id)
            && before.releases[0].id == first.id;
        let basis = self.common_basis(first, before.releases[0]).filter(|_| !is_one_release);
        self.compared_with.set(basis);
        let pairs = self.pairs_on_one_basis(now, other);
        self.compared_with.set(None);
        pairs
    }

    fn pairs_on_one_basis(
        &self,
        now: &Request,
        other: &Request,
    ) -> Result<std::result::Result<Pairs, Break>> {
        let Some((answer, before)) = &self.levels(now)?.zip(self.levels(other)?) else {
            return Ok(Err(Break::OneHidden));
        };
        let first = answer.releases[0];
        let mut pairs = match self.on_one_calendar(now, answer, other, before)? {
            Ok(pairs) => pairs,
            Err(obstacle) => return Ok(Err(obstacle)),
        };
        self.allow_for_crowds_next_door(now, other, answer, &mut pairs)?;
        #[expect(clippy::iter_over_hash_type, reason = "each is changed by itself")]
        for pair in pairs.values_mut() {
            self.allow_for_picking(pair);
            // Residents come from the customer file, which sees everybody alike.
            if first.days().is_some() {
                self.allow_for_drift(pair);
            }
        }
        Ok(Ok(pairs))
    }

    /// How one estimate differs from another, such as two cells of one answer or the means of two groups of them.
    ///
    /// What both have in common cancels. `is_over_time` says whether they are of different days or hours.
    #[must_use]
    pub fn difference(
        &self,
        first: &Estimate,
        second: &Estimate,
        is_over_time: bool,
    ) -> Comparison {
        let both = whole(first).zip(whole(second)).filter(|(_, second)| second.value() > 0.0);
        let Some((now, before)) = both else { return Comparison::Break(Break::OneHidden) };
        let mut pair = Pair { before, now, days: None, is_whole: true };
        self.allow_for_picking(&mut pair);
        if is_over_time {
            self.allow_for_drift(&mut pair);
        }
        let change = Change::new(pair.now.value(), &pair, first.unit);
        if change.says_nothing() {
            Comparison::Break(Break::TooUncertain)
        } else {
            Comparison::Change(change)
        }
    }

    /// Readers look at the differences that stand out, which noise has more often helped.
    fn allow_for_picking(&self, Pair { before, now, .. }: &mut Pair) {
        for side in [before, now] {
            *side = side.clone().with_noise_times(self.model.chosen.picked_change);
        }
    }

    /// Phones are not seen alike at all times, and a large change is not measured in its full size.
    fn allow_for_drift(&self, Pair { before, now, .. }: &mut Pair) {
        let chosen = &self.model.chosen;
        let of_size = chosen.size_of_change * (now.value() / before.value()).ln().abs();
        *now = now
            .clone()
            .with_factor_error(Source::named("drift"), chosen.drift)
            .with_factor_error(Source::named("size of change"), of_size);
    }
}

/// Its quantity, if it is published and lacks no parts.
fn whole(estimate: &Estimate) -> Option<Quantity> {
    estimate.published().filter(|_| !estimate.lacks_parts).cloned()
}

/// The estimates that are whole on both sides; `relabel` gives one of the other side the labels of its partner.
fn paired(
    now: &Answer<'_>,
    before: &Answer<'_>,
    relabel: impl Fn(&[String]) -> Vec<String>,
) -> Pairs {
    let earlier: HashMap<Vec<String>, &Estimate> =
        before.estimates.iter().map(|estimate| (relabel(&estimate.labels), estimate)).collect();
    let pair = |estimate: &Estimate| {
        let pair = Pair {
            before: whole(earlier.get(&estimate.labels)?)?,
            now: whole(estimate)?,
            days: None,
            is_whole: true,
        };
        Some((estimate.labels.clone(), pair))
    };
    now.estimates.iter().filter_map(pair).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_that_may_be_a_fall_or_a_manifold_rise_says_nothing() {
        let says_nothing = |now: f64, lowest_before: f64| {
            let before =
                Quantity::exact(100.0).with_error(Source::noise(), 100.0 - lowest_before, 80.0);
            let pair = Pair { before, now: Quantity::exact(now), days: None, is_whole: true };
            Change::new(now, &pair, Unit::Count).says_nothing()
        };
        assert_eq!(
            [says_nothing(150.0, 2.0), says_nothing(150.0, 50.0), says_nothing(900.0, 2.0)],
            [true, false, false]
        );
    }
}
