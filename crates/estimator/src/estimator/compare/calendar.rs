//! Puts two periods on one calendar, so that more weekends or more days are no change.
//!
//! Where dates are published, each day of the week meets the same day of the other period, and a holiday meets a holiday.
//! Example: October has two Mondays of 1,100 and a Sunday of 550, and September one Monday of 1,000 and two Sundays of
//! 500. On October's calendar September has 2 × 1,000 + 500, so the rise is 10 %. The plain means would give 37 %.
//!
//! A date that is too small counts with its range, since its partner may have a crowd. Where a month lacks dates, or its
//! own table is the sharper one, that table is compared.
//!
//! Without dates, sums are taken for each day, and what the calendars differ by becomes a source of error. Parts of
//! months whose calendars differ much are not compared.

use std::collections::BTreeMap;

use error::Result;
use jiff::civil::Date;
use publication::Manifest;
use publication::dimension::Dimension;
use support::float;

use super::{Break, Pair, Pairs, paired};
use crate::calendar::{divides_days, measured_days};
use crate::estimate::{Answer, Estimate, State, bound_small_parts};
use crate::estimator::Estimator;
use crate::measure::{Formula, OverDays, Unit};
use crate::quantity::{Quantity, Source};
use crate::request::{Form, Request, When};

/// The share of free days by which parts of two months may differ. Whole months without holidays differ by 0.07.
const FREE_SHARE_APART_MAX: f64 = 0.1;

/// A month's change rests on its dates only if they cover at least so many days of the week.
const WEEKDAYS_MIN: usize = 3;

/// The dates of one estimate, by their day of the week; 0 stands for a holiday from Monday to Friday.
type Week = BTreeMap<i8, Vec<Estimate>>;

impl Estimator<'_> {
    /// Whether the calendars of two months are near enough for the plain figures of a request to stand side by side.
    #[must_use]
    pub fn have_like_calendars(
        &self,
        request: &Request,
        now: &Manifest,
        before: &Manifest,
    ) -> bool {
        let is_whole =
            |release: &Manifest| release.days().is_none_or(|days| days.loaded == days.of);
        let (days_now, days_before) = (measured_days(now), measured_days(before));
        let is_mean = request.measure.counted().over_days == OverDays::Mean;
        is_whole(now) && is_whole(before)
            || (is_mean || 10 * days_now.len().abs_diff(days_before.len()) <= days_now.len())
                && self.free_share_apart(request, &days_now, &days_before) <= FREE_SHARE_APART_MAX
    }

    fn free_share_apart(&self, request: &Request, now: &[Date], before: &[Date]) -> f64 {
        let free_share = |days: &[Date]| {
            float(days.iter().filter(|day| self.published.calendar().is_free(**day)).count())
                / float(days.len().max(1))
        };
        let is_mean = request.measure.counted().over_days == OverDays::Mean;
        let is_by_kind_of_day = is_mean && request.keys().any(divides_days);
        if is_by_kind_of_day { 0.0 } else { (free_share(now) - free_share(before)).abs() }
    }

    pub(super) fn on_one_calendar(
        &self,
        now: &Request,
        answer: &Answer<'_>,
        other: &Request,
        before: &Answer<'_>,
    ) -> Result<std::result::Result<Pairs, Break>> {
        let days_of = |request: &Request, answer: &Answer<'_>| match &request.when {
            When::Days(days) => days.clone(),
            _ => measured_days(answer.releases[0]),
        };
        let (days_now, days_before) = (days_of(now, answer), days_of(other, before));
        if let Some(position) = now.by.iter().position(|key| *key == Dimension::Day) {
            return Ok(date_by_date(answer, before, position, &days_now, &days_before)
                .ok_or(Break::OtherDays));
        }
        let over_days = now.measure.counted().over_days;
        let is_counted =
            now.form == Form::Count && matches!(now.measure.formula, Formula::Counted(_));
        let has_named_days =
            [now, other].iter().any(|request| matches!(request.when, When::Days(_)));
        let mut by_weekday = Pairs::new();
        if is_counted && over_days != OverDays::Distinct {
            let [dated_now, dated_before] =
                [now, other].map(|request| self.count(&request.clone().by(Dimension::Day), None));
            if let Some((dated_now, dated_before)) = dated_now?.zip(dated_before?) {
                by_weekday = self.by_weekday(
                    dated_now,
                    dated_before,
                    over_days,
                    if has_named_days { 1 } else { WEEKDAYS_MIN },
                );
            }
        }
        // Whoever names other days of the week, such as a weekend against working days, wants just them compared.
        let are_single_days = days_now.len() == 1 && days_before.len() == 1;
        let are_other_weekdays = days_now
            .iter()
            .all(|day| days_before.iter().all(|earlier| earlier.weekday() != day.weekday()));
        if has_named_days
            && are_other_weekdays
            && over_days == OverDays::Sum
            && days_now.len() != days_before.len()
        {
            return Ok(Err(Break::OtherDays));
        }
        let mut plain = paired(answer, before, <[String]>::to_vec);
        if (are_single_days || are_other_weekdays) && has_named_days || days_now.is_empty() {
            return Ok(Ok(plain));
        }
        // A sum grows in step with its days, so it can be taken for each day. Different people grow more slowly.
        let is_divided_alike = !is_counted && now.measure.unit != Unit::Mean;
        let power = match over_days {
            OverDays::Sum
                if is_counted
                    || now.measure.unit == Unit::Mean
                        && now.measure.subjects.contains(&Dimension::Site) =>
            {
                1.0
            }
            _ => 0.0,
        };
        let are_alike = self.have_like_calendars(now, answer.releases[0], before.releases[0])
            || over_days == OverDays::Sum
                && self.free_share_apart(now, &days_now, &days_before) <= FREE_SHARE_APART_MAX;
        if has_named_days || !are_alike {
            return Ok(if by_weekday.is_empty() && !has_named_days {
                Err(Break::OtherDays)
            } else {
                Ok(by_weekday)
            });
        }
        let chosen = &self.model.chosen;
        let more_days = float(days_now.len()) / float(days_before.len().max(1));
        let of_length = if over_days == OverDays::Distinct && !is_divided_alike {
            chosen.growth_with_days * more_days.ln().abs()
        } else {
            0.0
        };
        let of_calendar = (chosen.kind_of_day
            * self.free_share_apart(now, &days_now, &days_before))
        .hypot(of_length);
        #[expect(clippy::iter_over_hash_type, reason = "each is changed by itself")]
        for pair in plain.values_mut() {
            pair.days =
                (power > 0.0 && days_now.len() != days_before.len()).then_some(days_now.len());
            pair.before = pair
                .before
                .times(more_days.powf(power))
                .with_factor_error(Source::named("calendar"), of_calendar);
        }
        by_weekday.retain(|labels, of_dates| {
            plain
                .get(labels)
                .is_none_or(|of_month| of_dates.is_whole && of_dates.width() <= of_month.width())
        });
        plain.extend(by_weekday);
        Ok(Ok(plain))
    }

    /// From two answers whose last breakdown is the date.
    fn by_weekday(
        &self,
        now: Answer<'_>,
        before: Answer<'_>,
        over_days: OverDays,
        weekdays_min: usize,
    ) -> Pairs {
        let (weeks_now, weeks_before) = (self.weeks(now), self.weeks(before));
        let pair = |(labels, week): (&Vec<String>, &Week)| {
            let earlier_week = weeks_before.get(labels)?;
            let (mut dates_now, mut restated, mut is_whole) = (Vec::new(), Vec::new(), true);
            for (weekday, dates) in week {
                let Some(earlier) = earlier_week.get(weekday) else { continue };
                let published = dates.iter().chain(earlier).filter_map(Estimate::published).count();
                is_whole &= published == dates.len() + earlier.len();
                let [dates, earlier] = [dates, earlier].map(|dates| {
                    dates.iter().filter_map(|date| date.quantity.as_ref()).collect::<Vec<_>>()
                });
                if published > 0 && !dates.is_empty() && !earlier.is_empty() {
                    let times = float(dates.len()) / float(earlier.len());
                    restated.push(Quantity::sum(earlier).times(times));
                    dates_now.extend(dates);
                }
            }
            let days = dates_now.len();
            let scale = if over_days == OverDays::Mean { 1.0 / float(days.max(1)) } else { 1.0 };
            let pair = Pair {
                before: Quantity::sum(&restated).times(scale),
                now: Quantity::sum(dates_now).times(scale),
                days: Some(days),
                is_whole,
            };
            (restated.len() >= weekdays_min).then(|| (labels.clone(), pair))
        };
        weeks_now.iter().filter_map(pair).collect()
    }

    fn weeks(&self, dated: Answer<'_>) -> BTreeMap<Vec<String>, Week> {
        let mut subjects = BTreeMap::<Vec<String>, Vec<Estimate>>::new();
        for mut date in dated.estimates.into_iter().filter(|date| date.state != State::NotMeasured)
        {
            date.quantity.take_if(|_| date.lacks_parts);
            let labels = date.labels.drain(..date.labels.len() - 1).collect();
            subjects.entry(labels).or_default().push(date);
        }
        let week = |mut dates: Vec<Estimate>| {
            bound_small_parts(&mut dates);
            let mut week = Week::new();
            for date in dates {
                let Ok(day) = date.labels[0].parse::<Date>() else { continue };
                let calendar = self.published.calendar();
                // Holidays are like each other, and so are the days of the weekend on which people work.
                let weekday = match (calendar.is_weekend(day), calendar.is_free(day)) {
                    (false, true) => 0,
                    (true, false) => 8,
                    _ => day.weekday().to_monday_one_offset(),
                };
                week.entry(weekday).or_default().push(date);
            }
            week
        };
        subjects.into_iter().map(|(labels, dates)| (labels, week(dates))).collect()
    }
}

/// Each date against the one that lies as many whole weeks earlier as the periods do; none if they lie otherwise.
fn date_by_date(
    now: &Answer<'_>,
    before: &Answer<'_>,
    position: usize,
    days_now: &[Date],
    days_before: &[Date],
) -> Option<Pairs> {
    let apart = *days_now.first()? - *days_before.first()?;
    let relabel = |labels: &[String]| {
        let mut labels = labels.to_vec();
        labels[position] = labels[position]
            .parse::<Date>()
            .map_or_default(|day| day.saturating_add(apart).to_string());
        labels
    };
    (apart.get_days() % 7 == 0).then(|| paired(now, before, relabel))
}
