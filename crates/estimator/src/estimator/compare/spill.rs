//! Masts serve across borders, so a crowd next door raises the figure of a district, and can turn a fall into a rise.
//!
//! A release does not say where in its district a crowd stood, so what spills cannot be taken out. It becomes a source of
//! error on one side: a share of what each neighbour gained beyond the usual change of the neighbourhood.
//!
//! Example: a district goes from 20,000 to 23,000 visitors, its neighbour from 22,000 to 52,000, and the others stay as
//! they were. Up to half of those 30,000 may be in the district's figure, so its rise is not called.

use std::collections::{BTreeMap, BTreeSet};

use error::Result;
use publication::dimension::Dimension;
use reference::{Geography, Level, Point};

use super::{Pair, Pairs};
use crate::estimate::Answer;
use crate::estimator::Estimator;
use crate::measure::Unit;
use crate::quantity::{Quantity, Source};
use crate::request::{Form, Request};

/// A district borders on about six others.
const NEIGHBOURS: usize = 6;

/// A district near another.
struct Neighbour<'geography> {
    code: &'geography str,
    /// 1 for the three nearest, which surely border on it, and from there falling with the square of the distance.
    nearness: f64,
}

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
        let middles = Middles::of(self.published.geography());
        let named = now.labels_of(Dimension::PresentIn);
        let widen = |request: &Request| {
            let mut wide = request.without(|key| key == Dimension::PresentIn);
            wide.by.insert(0, Dimension::PresentIn);
            let Some(named) = named else { return wide };
            let around = named
                .iter()
                .flat_map(|code| middles.neighbours(code))
                .map(|neighbour| neighbour.code);
            wide.only(Dimension::PresentIn, around.chain(named.iter().map(String::as_str)))
        };
        let (wide_now, wide_before) = (widen(now), widen(other));
        let Some((wide_answer, before)) = self.levels(&wide_now)?.zip(self.levels(&wide_before)?)
        else {
            return Ok(());
        };
        let Ok(around) = self.on_one_calendar(&wide_now, &wide_answer, &wide_before, &before)?
        else {
            return Ok(());
        };
        let position = answer.by.iter().position(|key| *key == Dimension::PresentIn);
        let mut neighbours_of = BTreeMap::new();
        #[expect(clippy::iter_over_hash_type, reason = "each is changed by itself")]
        for (labels, pair) in pairs.iter_mut() {
            let mut others = labels.clone();
            let members = position.map_or_else(
                || named.unwrap_or_default().to_vec(),
                |position| vec![others.remove(position)],
            );
            let neighbours =
                neighbours_of.entry(members).or_insert_with_key(|members| middles.around(members));
            let pair_of = |neighbour: &Neighbour<'_>| {
                around.get(&[&[neighbour.code.to_owned()], &others[..]].concat())
            };
            let next_door: Vec<(f64, &Pair)> = neighbours
                .iter()
                .filter_map(|neighbour| Some((neighbour.nearness, pair_of(neighbour)?)))
                .collect();
            let [gained, lost] =
                excess(pair, &next_door).map(|people| self.model.chosen.spill * people);
            let with_spill = |people: &Quantity, cause: &str, spilt: f64| {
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

/// The people that the neighbours gained, and lost, beyond the median change of the neighbourhood.
fn excess(place: &Pair, neighbours: &[(f64, &Pair)]) -> [f64; 2] {
    let ratio = |pair: &Pair| pair.now.value() / pair.before.value().max(1.0);
    let mut ratios: Vec<f64> =
        neighbours.iter().map(|(_, pair)| ratio(pair)).chain([ratio(place)]).collect();
    ratios.sort_by(f64::total_cmp);
    // Of two middle ones, a crowd makes the one that is further from no change.
    let middle = [ratios[(ratios.len() - 1) / 2], ratios[ratios.len() / 2]];
    let usual = if middle[0].ln().abs() < middle[1].ln().abs() { middle[0] } else { middle[1] };
    neighbours.iter().fold([0.0, 0.0], |[gained, lost]: [f64; 2], (nearness, pair)| {
        let excess = nearness * (pair.now.value() - usual * pair.before.value());
        [gained.hypot(excess.max(0.0)), lost.hypot(excess.min(0.0))]
    })
}

/// The middle of each district: the mean of its sectors.
struct Middles<'geography>(BTreeMap<&'geography str, Point>);

impl<'geography> Middles<'geography> {
    fn of(geography: &'geography Geography) -> Self {
        let middle = |sectors: Vec<usize>| {
            let sectors = sectors.iter().filter_map(|sector| geography.sectors.get(*sector));
            let [lat, lon, all] = sectors.fold([0.0; 3], |[lat, lon, all], sector| {
                let weight = f64::from(sector.postcodes.max(1));
                [lat + weight * sector.lat, lon + weight * sector.lon, all + weight]
            });
            (all > 0.0).then(|| Point::new(lat / all, lon / all))
        };
        let districts = geography.codes(Level::District).zip(geography.members(Level::District));
        Self(districts.filter_map(|(code, sectors)| Some((code, middle(sectors)?))).collect())
    }

    fn neighbours(&self, code: &str) -> Vec<Neighbour<'geography>> {
        let Some(middle) = self.0.get(code) else { return Vec::new() };
        let others = self.0.iter().filter(|(other, _)| **other != code);
        let mut distances: Vec<(f64, &str)> =
            others.map(|(other, point)| (middle.distance_m(*point).max(1.0), *other)).collect();
        let by_distance =
            |(first, _): &(f64, &str), (second, _): &(f64, &str)| first.total_cmp(second);
        if distances.len() > NEIGHBOURS {
            distances.select_nth_unstable_by(NEIGHBOURS, by_distance);
            distances.truncate(NEIGHBOURS);
        }
        distances.sort_by(by_distance);
        let bordering = distances.get(2).or(distances.last()).map_or(0.0, |(metres, _)| *metres);
        distances
            .into_iter()
            .map(|(metres, code)| Neighbour {
                code,
                nearness: (bordering / metres).min(1.0).powi(2),
            })
            .collect()
    }

    /// The neighbours of some districts that are not among them, each once.
    fn around(&self, members: &[String]) -> Vec<Neighbour<'geography>> {
        let mut neighbours: Vec<Neighbour<'_>> =
            members.iter().flat_map(|code| self.neighbours(code)).collect();
        neighbours.sort_by(|first, second| second.nearness.total_cmp(&first.nearness));
        let mut known = BTreeSet::new();
        neighbours.retain(|neighbour| {
            members.iter().all(|member| member != neighbour.code) && known.insert(neighbour.code)
        });
        neighbours
    }
}
