//! Counts for each 100 residents, so that places of any size compare.
//!
//! Example: 12,000 of a town's visitors live in a district of 40,000 adults, so 30 of its 100 residents came.

use std::collections::HashMap;

use error::Result;
use publication::dimension::Dimension;
use publication::product::People;

use super::Estimator;
use crate::measure::{RESIDENTS, Unit};
use crate::{Answer, Basis, Estimate, Request, State, When};

impl<'published> Estimator<'published> {
    pub(super) fn rates(&self, request: &Request) -> Result<Option<Answer<'published>>> {
        let Some(mut answer) = self.consistent_count(&request.without(|_| false))? else {
            return Ok(None);
        };
        let Some(place) = request.key_of_residents() else { return Ok(None) };
        let release = answer.releases[0];
        // An age or a gender divides the residents as it does the count.
        let key_of_residents = |key: Dimension| {
            if key == place {
                RESIDENTS.subjects.iter().copied().find(|home| home.level() == key.level())
            } else {
                (key.partitions_people() && !key.is_home()).then_some(key)
            }
        };
        let mut of_residents = Request::new(&RESIDENTS).during(When::UpTo(release.period.parse()?));
        let is_from_abroad = release.properties().people == People::SimsFromAbroad;
        of_residents.basis = if is_from_abroad { Basis::Adults } else { answer.basis };
        for filter in &request.filters {
            if let Some(key) = key_of_residents(filter.key) {
                of_residents = of_residents.only(key, &filter.labels);
            }
        }
        of_residents.by = request.by.iter().copied().filter_map(key_of_residents).collect();
        let residents = self.count(&of_residents, None)?.filter(|residents| {
            residents.basis == of_residents.basis
                && residents.releases[0].coverage == release.coverage
        });
        let Some(residents) = residents else { return Ok(None) };
        let whole = residents.estimates.iter().filter(|estimate| !estimate.lacks_parts);
        let by_labels: HashMap<&[String], &Estimate> =
            whole.map(|estimate| (&estimate.labels[..], estimate)).collect();

        let unknown = Estimate::absent(Vec::new(), State::Withheld, Unit::People);
        let is_their_home =
            place.is_home() || matches!(place, Dimension::NightHome | Dimension::NightHomeLad);
        for count in &mut answer.estimates {
            let labelled = request.by.iter().zip(&count.labels);
            let labels: Vec<String> = labelled
                .filter(|(key, _)| key_of_residents(**key).is_some())
                .map(|(_, label)| label.clone())
                .collect();
            let divisor = by_labels.get(&labels[..]).copied().unwrap_or(&unknown);
            // People by their home are a share of its residents, and "100 of 100" would tell of each.
            *count = if is_their_home && count.unit == Unit::People {
                count.percent_of(divisor)
            } else {
                count.over(divisor, Unit::Mean).times(100.0)
            };
        }
        answer.releases.extend(residents.releases);
        Ok(Some(answer))
    }
}
