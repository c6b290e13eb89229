//! Which other sites an audience uses. In a table of pairs, a site beside itself has all of its people: that is the whole
//! of its shares, and no answer.

use std::collections::HashMap;

use error::Result;
use publication::dimension::Dimension;

use super::Estimator;
use crate::estimate::{Answer, Estimate, State};
use crate::measure::Unit;
use crate::request::{Form, Request};

impl<'published> Estimator<'published> {
    /// For a request that has the second site as a breakdown.
    pub(super) fn shared_audiences(&self, request: &Request) -> Result<Option<Answer<'published>>> {
        let Some(second) = Dimension::ALSO_SITE else { return Ok(None) };
        let Some(mut answer) = self.consistent_count(&request.without(|_| false))? else {
            return Ok(None);
        };
        let mut of_all_pairs = request.without(Dimension::is_second_site);
        of_all_pairs.by = vec![Dimension::Site, second];
        let all_pairs = self.count(&of_all_pairs, None)?.into_iter().flat_map(|all| all.estimates);
        let wholes: HashMap<String, Estimate> = all_pairs
            .filter(|pair| pair.labels[0] == pair.labels[1])
            .map(|pair| (pair.labels[0].clone(), pair))
            .collect();
        let site =
            |pair: &Estimate, key: Dimension| match answer.by.iter().position(|by| *by == key) {
                Some(position) => Some(pair.labels[position].clone()),
                None => request.labels_of(key)?.first().cloned(),
            };
        answer.estimates.retain(|pair| site(pair, Dimension::Site) != site(pair, second));
        if request.form == Form::Share {
            let unknown = Estimate::absent(Vec::new(), State::Withheld, Unit::People);
            for pair in &mut answer.estimates {
                let whole = site(pair, Dimension::Site).and_then(|first| wholes.get(&first));
                *pair = pair.percent_of(whole.unwrap_or(&unknown));
            }
        }
        Ok(Some(answer))
    }
}
