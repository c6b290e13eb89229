//! Scores the changes between two months, each of which has its own release, weights and calendar.

use estimator::measure::{DAILY_VISITORS, PEOPLE, PRESENT, STAYS, TRIPS, VISITORS};
use estimator::{Against, Answer, measured_days};
use jiff::civil::Date;
use publication::dimension::Dimension;
use support::float;

use super::{Judge, RISE, change_of};
use crate::Result;
use crate::world::Figure;

impl Judge<'_> {
    pub(super) fn changes_between_months(&mut self, level: Dimension) -> Result<()> {
        let origin =
            if level == Dimension::PresentIn { Dimension::Origin } else { Dimension::OriginLad };
        let of_places = [&DAILY_VISITORS, &VISITORS, &PEOPLE, &STAYS]
            .map(|measure| self.request(measure).by(level));
        let others = [
            self.request(&PRESENT)
                .by(level)
                .by(Dimension::DayType)
                .by(Dimension::Hour)
                .only(Dimension::Hour, ["13"]),
            self.request(&TRIPS).by(origin),
        ];
        let dated = self.estimator.estimate(&of_places[0].clone().by(Dimension::Day))?;
        for request in of_places.into_iter().chain(others) {
            let Some(answer) =
                self.estimator.estimate(&request.clone().against(Against::Before))?
            else {
                continue;
            };
            let (figure, is_footfall) = (Figure::of(&answer), *request.measure == DAILY_VISITORS);
            for estimate in &answer.estimates {
                let Some(change) = change_of(estimate) else { continue };
                let labels =
                    || answer.by.iter().copied().zip(estimate.labels.iter().map(String::as_str));
                let plain = || {
                    Some(
                        self.world.truth(&figure, labels())?
                            / self.world.truth_before(&figure, labels())?,
                    )
                };
                let by_weekday = dated.as_ref().filter(|_| is_footfall).and_then(|dated| {
                    self.true_ratio_by_weekday(&answer, dated, &estimate.labels[0])
                });
                let Some(true_ratio) = by_weekday.or_else(plain) else { continue };
                self.note_change(
                    [
                        "a change between months, called clear",
                        "a change between months, not called clear",
                    ],
                    change,
                    true_ratio,
                );
                if is_footfall && (true_ratio - RISE).abs() < 0.03 {
                    let is_sharp =
                        estimate.interval().is_some_and(|noise| noise.low > 0.95 * noise.value);
                    self.note(
                        if is_sharp {
                            "a rise of a fifth between months, with noise under 5 %"
                        } else {
                            "a rise of a fifth between months, with more noise"
                        },
                        change.percent.low > 0.0,
                    );
                }
            }
        }
        Ok(())
    }

    /// A place's visits, over those that the earlier month would have had on the same days of the week.
    fn true_ratio_by_weekday(
        &self,
        compared: &Answer<'_>,
        dated: &Answer<'_>,
        place: &str,
    ) -> Option<f64> {
        let (figure, earlier_days) = (Figure::of(dated), measured_days(compared.releases.last()?));
        let (mut now, mut before) = (0.0, 0.0);
        for day in measured_days(compared.releases[0]) {
            now +=
                self.truth(dated, &[(dated.by[0], place), (Dimension::Day, &day.to_string())])?;
            let truth_of = |earlier: &Date| {
                self.world.truth_before(
                    &figure,
                    dated.by.iter().copied().zip([place, &earlier.to_string()]),
                )
            };
            let alike: Vec<f64> = earlier_days
                .iter()
                .filter(|earlier| earlier.weekday() == day.weekday())
                .map(truth_of)
                .collect::<Option<_>>()?;
            before += alike.iter().sum::<f64>() / float(alike.len());
        }
        Some(now / before).filter(|ratio| ratio.is_finite())
    }
}
