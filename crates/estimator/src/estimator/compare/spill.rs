//! Masts serve across borders, so a crowd next door raises the figure of a district, and can turn a fall into a rise.
//!
//! `crowds_next_door` takes a clear crowd out of the footfall of a date. What any other figure may have of it becomes a
//! source of error on one side: a share of what each neighbour gained beyond the usual change of the neighbourhood.
//! A reader who may not see a neighbour is allowed one day's crowd there.
//!
//! Example: a district goes from 20,000 to 23,000 visitors, its neighbour from 22,000 to 52,000, and the others stay as
//! they were. Up to half of those 30,000 may be in the district's figure, so its rise is not called.

use std::collections::BTreeMap;

use error::Result;
use publication::dimension::Dimension;
use support::float;

use super::{Pair, Pairs};
use crate::estimate::Answer;
use crate::estimator::Estimator;
use crate::estimator::neighbours::Neighbour;
use crate::measure::Unit;
use crate::model::Chosen;
use crate::quantity::{Quantity, Source};
use crate::request::{Form, Request, When};

impl Estimator<'_> {
    pub(super) fn allow_for_crowds_next_door(
        &self,
        now: &Request,
        other: &Request,
        answer: &Answer<'_>,
        pairs: &mut Pairs,
    ) -> Result<()> {
        let is_of_districts = now.keys().any(|key| key == Dimension::PresentIn);
        if !is_of_districts
            || now.form != Form::Count
            || now.measure.unit == Unit::Mean
            || pairs.is_empty()
        {
            return Ok(());
        }
        let map = self.district_map();
        let named = now.labels_of(Dimension::PresentIn);
        let widen = |request: &Request| {
            let mut wide = request.without(|key| key == Dimension::PresentIn);
            wide.by.insert(0, Dimension::PresentIn);
            let Some(named) = named else { return wide };
            let around =
                named.iter().flat_map(|code| map.neighbours(code)).map(|neighbour| neighbour.code);
            wide.only(Dimension::PresentIn, around.chain(named.iter().map(String::as_str)))
        };
        // A list of all districts has the neighbours already.
        let around = if named.is_none() && now.by.first() == Some(&Dimension::PresentIn) {
            pairs.clone()
        } else {
            let (wide_now, wide_before) = (widen(now), widen(other));
            let Some((wide, before)) = self.levels(&wide_now)?.zip(self.levels(&wide_before)?)
            else {
                return Ok(());
            };
            self.on_one_calendar(&wide_now, &wide, &wide_before, &before)?.unwrap_or_default()
        };
        let position = answer.by.iter().position(|key| *key == Dimension::PresentIn);
        let days = match &now.when {
            _ if now.by.contains(&Dimension::Day) => 1,
            When::Days(days) => days.len(),
            _ => answer.releases[0].days().map_or(1, |days| days.loaded),
        };
        let mut neighbours_of = BTreeMap::new();
        #[expect(clippy::iter_over_hash_type, reason = "each is changed by itself")]
        for (labels, pair) in pairs.iter_mut() {
            let mut others = labels.clone();
            let members = position.map_or_else(
                || named.unwrap_or_default().to_vec(),
                |position| vec![others.remove(position)],
            );
            let neighbours =
                neighbours_of.entry(members).or_insert_with_key(|members| map.around(members));
            let pair_of = |neighbour: &Neighbour<'_>| {
                around.get(&[&[neighbour.code.to_owned()], &others[..]].concat())
            };
            let next_door: Vec<(f64, &Pair)> = neighbours
                .iter()
                .filter_map(|neighbour| Some((neighbour.nearness, pair_of(neighbour)?)))
                .collect();
            let [gained, lost] = spill(pair, &next_door, &self.model.chosen);
            let has_unseen_neighbour = !self.published.sees_all_places()
                && neighbours
                    .iter()
                    .any(|neighbour| neighbour.nearness >= 1.0 && pair_of(neighbour).is_none());
            let unseen_share = if has_unseen_neighbour {
                self.model.chosen.unseen_spill / float(days)
            } else {
                0.0
            };
            let with_spill = |people: &Quantity, cause: &str, spilt: f64| {
                let spilt = spilt.max(unseen_share * people.value());
                people.clone().with_error(
                    Source::named(cause),
                    spilt.min(0.9 * people.value()),
                    0.0,
                )
            };
            pair.now = with_spill(&pair.now, "crowd now", gained);
            // What a neighbour lost was a crowd of the earlier period.
            pair.before = with_spill(&pair.before, "crowd before", lost);
        }
        Ok(())
    }
}

/// What a place may have now, and may have had before, of the people that its neighbours gained and lost beyond the
/// median change of the neighbourhood.
fn spill(place: &Pair, neighbours: &[(f64, &Pair)], chosen: &Chosen) -> [f64; 2] {
    let ratio = |pair: &Pair| pair.now.value() / pair.before.value().max(1.0);
    let mut ratios: Vec<f64> =
        neighbours.iter().map(|(_, pair)| ratio(pair)).chain([ratio(place)]).collect();
    ratios.sort_by(f64::total_cmp);
    // Of two middle ones, a crowd makes the one that is further from no change.
    let middle = [ratios[(ratios.len() - 1) / 2], ratios[ratios.len() / 2]];
    let usual = if middle[0].ln().abs() < middle[1].ln().abs() { middle[0] } else { middle[1] };
    let [gained, lost] =
        neighbours.iter().fold([0.0, 0.0], |[gained, lost]: [f64; 2], (nearness, pair)| {
            let excess = nearness * (pair.now.value() - usual * pair.before.value());
            [gained.hypot(excess.max(0.0)), lost.hypot(excess.min(0.0))]
        });
    // Without what spilt, the place must still have about as many people as the neighbourhood makes likely.
    let (now, before, fewest) =
        (place.now.value(), place.before.value(), 1.0 - 2.0 * chosen.ordinary_day);
    [
        (chosen.spill * gained).min(now - fewest * before * usual.min(1.0)),
        (chosen.spill * lost).min(before - fewest * now / usual.max(1.0)),
    ]
}
