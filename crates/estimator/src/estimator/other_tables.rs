//! The counts of a request that the chosen table gives only in part, or that has no table of its own.

use std::collections::HashMap;

use error::Result;
use jiff::civil::Date;
use publication::dimension::{DAY_TYPES, Dimension, days_of_week};

use super::{Estimator, Layout};
use crate::calendar::{divides_days, measured_days};
use crate::estimate::{Answer, Estimate, State};
use crate::measure::OverDays;
use crate::request::{Request, When};

impl<'published> Estimator<'published> {
    /// The counts of a request, where a sum that lacks parts gives way to that of a table which hides less of it.
    ///
    /// Example: an authority's trips are the sum over its parts of the day, or over its destinations. If two parts of
    /// the day are withheld and no destination is, the second sum is the figure.
    pub(crate) fn fullest_count(&self, request: &Request) -> Result<Option<Answer<'published>>> {
        let layouts = self.choose(request, None)?;
        let Some(mut answer) = self.count_in(request, &layouts)? else {
            return self.means_by_kind_of_day(request);
        };
        let ([chosen], true) = (&layouts[..], answer.estimates.iter().any(|sum| sum.lacks_parts))
        else {
            return Ok(Some(answer));
        };
        let mut others = Vec::new();
        for layout in self.alternatives_to(request, chosen)? {
            others.extend(self.count_in(request, &[layout])?.map(|other| other.estimates));
        }
        others.push(self.sums_of_dates(request, chosen)?);
        for sums in others {
            let mut sums: HashMap<Vec<String>, Estimate> =
                sums.into_iter().map(|sum| (sum.labels.clone(), sum)).collect();
            for sum in answer.estimates.iter_mut().filter(|sum| sum.lacks_parts) {
                let is_fuller = |other: &Estimate| {
                    other.value() > sum.value()
                        || other.state == State::Published && !other.lacks_parts
                };
                if let Some(fuller) = sums.remove(&sum.labels).filter(is_fuller) {
                    *sum = fuller;
                }
            }
        }
        Ok(Some(answer))
    }

    /// A month's counts as the sums of their dates, if the measure adds up over days and the same release has these.
    fn sums_of_dates(&self, request: &Request, chosen: &Layout<'_>) -> Result<Vec<Estimate>> {
        let dated =
            request.clone().during(When::Month(chosen.release.period.parse()?)).by(Dimension::Day);
        let is_of_month =
            !matches!(request.when, When::Days(_)) && dated.by.len() > request.by.len();
        if !is_of_month || request.measure.counted().over_days != OverDays::Sum {
            return Ok(Vec::new());
        }
        let mut layouts = self.choose(&dated, None)?;
        layouts.retain(|layout| layout.release.id == chosen.release.id);
        let dates = self.count_in(&dated, &layouts)?.into_iter().flat_map(|dates| dates.estimates);
        let mut dates_of = HashMap::<Vec<String>, Vec<Estimate>>::new();
        for date in dates.filter(|date| date.state != State::NotMeasured) {
            dates_of.entry(date.labels[..request.by.len()].to_vec()).or_default().push(date);
        }
        Ok(dates_of.into_iter().map(|(labels, dates)| Estimate::sum(labels, dates)).collect())
    }

    /// The means of working days and free days, or of each day of the week, from a table by date.
    fn means_by_kind_of_day(&self, request: &Request) -> Result<Option<Answer<'published>>> {
        let is_mean = request.measure.counted().over_days == OverDays::Mean;
        let Some(kind) = request.keys().find(|key| is_mean && divides_days(*key)) else {
            return Ok(None);
        };
        let wanted = request.labels_of(kind);
        let position = request.by.iter().position(|key| *key == kind);
        let of_dates = request.without(|key| key == kind);
        let mut days =
            match (&request.when, self.choose(&of_dates.clone().by(Dimension::Day), None)?.first())
            {
                (When::Days(days), _) => days.clone(),
                (_, dated) => dated.map_or_default(|layout| measured_days(layout.release)),
            };
        let kind_of = |day: &Date| match kind {
            Dimension::DayType => DAY_TYPES[usize::from(self.published.calendar().is_free(*day))],
            _ => days_of_week::label_of(*day),
        };
        days.retain(|day| {
            wanted.is_none_or(|wanted| wanted.iter().any(|kind| kind == kind_of(day)))
        });
        days.sort_by_key(kind_of);
        let mut both: Option<Answer<'_>> = None;
        for alike in days.chunk_by(|first, second| kind_of(first) == kind_of(second)) {
            let Some(mut means) =
                self.count(&of_dates.clone().during(When::Days(alike.to_vec())), None)?
            else {
                continue;
            };
            if let Some(position) = position {
                means.by.insert(position, kind);
                means
                    .estimates
                    .iter_mut()
                    .for_each(|mean| mean.labels.insert(position, kind_of(&alike[0]).to_owned()));
            }
            match &mut both {
                Some(both) => both.estimates.extend(means.estimates),
                None => both = Some(means),
            }
        }
        Ok(both)
    }
}
