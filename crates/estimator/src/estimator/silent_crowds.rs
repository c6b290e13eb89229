//! Adds the silent part of a crowd to the daily series, in which a phone without an event stays at home.
//!
//! 1. A place has a *crowd* at an instant that lies far above the same instant of like dates. A table has thousands of
//!    instants, so the test allows for their number, unless footfall confirms the crowd.
//! 2. The shorter a crowd stays, the less of it is seen. One that shows at a single part of the day is short, and a person
//!    counts if an event fell within the hour. A person of a long one needs an event in the three hours on each side.
//! 3. Footfall weighs each visit by how it was seen. Once it is published, its own rise on that date gives the size.
//!    If it did not rise by even the people who were seen, there was no crowd, and noise ran high.
//!
//! Example: 6,000 are counted at 22:00 for a usual 5,000, and hardly more than usual at 18:00. With 6 spells in 16 waking
//! hours, 1 − exp(−6/16) = 31 % of phones show in an hour. So the 1,000 stand for 3,200, or for half to twice that.

use std::collections::{BTreeMap, BTreeSet};

use error::Result;
use jiff::civil::Date;
use publication::dimension::Dimension;
use publication::legacy::is_legacy;
use publication::{Manifest, Ratio, View, first_days};

use super::crowds_next_door::Turnout;
use super::{Estimator, Layout};
use crate::calendar::hour_of;
use crate::correction::Correction;
use crate::estimate::Estimate;
use crate::finding::widening_for;
use crate::published::Basis;
use crate::quantity::{Quantity, Source};
use crate::request::{Request, When};

/// The hours of a day in which phones are used.
const WAKING_HOURS: f64 = 16.0;

/// A long crowd stays so many hours before an instant, and after it.
const HOURS_ON_EACH_SIDE: f64 = 3.0;

/// A crowd that is there at two instants so many hours apart is a long one.
const LONG_HOURS: u8 = 4;

/// The turnouts of one place, by the hour of their instant and by date.
type Instants = BTreeMap<u8, BTreeMap<Date, Turnout>>;

/// How many more customers than usual visited a place on a date.
struct Rise<'published> {
    customers: f64,
    footfall: &'published Manifest,
}

impl<'published> Estimator<'published> {
    /// Raises the cells of present people by place, date and time, and leaves any other table as it is. Returns the
    /// release of footfall if that had a say in any of them.
    pub(super) fn add_silent_crowds(
        &self,
        request: &Request,
        layout: &Layout<'_>,
        cells: &mut [Estimate],
    ) -> Result<Option<&'published Manifest>> {
        let &[key, Dimension::Day, Dimension::Daypart | Dimension::Hour] = layout.keys() else {
            return Ok(None);
        };
        let Some(inference) =
            layout.release.inference.as_ref().filter(|inference| inference.view == View::Present)
        else {
            return Ok(None);
        };
        let mut footfall = None;
        let (is_legacy, legacy) = (is_legacy(layout.release), &self.model.legacy);
        let tested = layout.record().map_or(1, |record| record.cells_released);
        let widening = widening_for(usize::try_from(tested).unwrap_or(usize::MAX));
        let (chosen, instants) = (&self.model.chosen, self.read_instants(layout, cells)?);
        for Estimate { labels, quantity, .. } in cells {
            let (Some(quantity), Ok(date), Some(hour)) =
                (quantity, labels[1].parse::<Date>(), hour_of(&labels[2]))
            else {
                continue;
            };
            let of_date = || {
                instants
                    .get(&labels[0])
                    .into_iter()
                    .flatten()
                    .filter_map(|(hour, dates)| Some((*hour, *dates.get(&date)?)))
            };
            let Some((_, turnout)) = of_date().find(|(other, _)| *other == hour) else { continue };
            // Noise is in the usual people too.
            let ordinary_with = |widening: f64| {
                (chosen.ordinary_instant * turnout.usual).hypot(1.2 * widening * turnout.noise)
            };
            if turnout.excess() <= ordinary_with(1.0) {
                continue;
            }
            let most_among = |hours_apart: u8| {
                of_date()
                    .filter(|(other, _)| other.abs_diff(hour) >= hours_apart)
                    .map(|(_, other)| other.excess())
                    .fold(0.0, f64::max)
            };
            let (peak, at_other_hours) = (most_among(0), most_among(LONG_HOURS));
            // Departures are drawn within silences, so a short crowd shows faintly before it comes. That is left as seen.
            let balance = (turnout.excess().min(at_other_hours) - turnout.noise / 2.0) / peak;
            let longness = (4.0 * balance - 1.6).clamp(0.0, 1.0);
            // So is what may as well be an ordinary Saturday.
            let is_left_as_seen = turnout.excess() < peak / 2.0 || !turnout.has_like_dates;
            let mut gain = if is_legacy {
                legacy.gain_of_crowd(inference.density().map(|density| density.unseen), longness)
            } else {
                gain_of_crowd(first_days::spells(layout.release), longness)
            };
            let mut error = chosen.crowd_by_length;
            let rise = self.rise_of_footfall(request, key, &labels[0], date)?;
            footfall = footfall.or(rise.as_ref().map(|rise| rise.footfall));
            let counted = if is_legacy { legacy.share_of_crowd_in_footfall() } else { 1.0 };
            let by_footfall = rise.map(|rise| rise.customers / counted / peak);
            if by_footfall.is_some_and(|measured| measured < 1.0) {
                continue;
            }
            // More than that are people who come and go all day.
            if let Some(measured) =
                by_footfall.filter(|measured| (1.0..gain * error).contains(measured))
            {
                (gain, error) = (measured, chosen.crowd_by_footfall);
            }
            let ordinary = ordinary_with(if by_footfall.is_some() { 1.0 } else { widening });
            let sureness = (2.0 * (turnout.excess() / ordinary - 1.0)).clamp(0.0, 1.0);
            let added = |gain: f64| (gain - 1.0) * turnout.excess() / turnout.people;
            let likely = if is_left_as_seen { 0.0 } else { sureness * added(gain) };
            let may_be_none = is_left_as_seen || sureness < 1.0;
            let least = if may_be_none { added(0.0) } else { added(gain / error) };
            let source = Source::named("silent crowd").of(&labels[0]).of(&labels[1]);
            let whole = Quantity::exact(1.0 + likely).with_error(
                source,
                likely - least,
                added(gain * error * (1.0 + turnout.noise / peak)) - likely,
            );
            let raised = quantity.combine(&whole, |people, whole| people * whole);
            *quantity = raised.corrected_from(quantity.value(), Correction::SilentCrowd);
        }
        Ok(footfall)
    }

    /// The customers at all instants of the places of some cells.
    fn read_instants(
        &self,
        layout: &Layout<'_>,
        cells: &[Estimate],
    ) -> Result<BTreeMap<String, Instants>> {
        let published = cells.iter().filter(|cell| cell.quantity.is_some());
        let places =
            Vec::from_iter(published.map(|cell| cell.labels[0].as_str()).collect::<BTreeSet<_>>());
        let mut seen = BTreeMap::<String, BTreeMap<u8, Vec<(Date, Ratio)>>>::new();
        for mut cell in self.whole_cells(layout, layout.reading.column, &places)? {
            if let (Ok(date), Some(hour), Some(measured)) =
                (cell.labels[1].parse(), hour_of(&cell.labels[2]), cell.measured)
            {
                // Else a later date would read as a crowd beside the month's first ones.
                let interval =
                    measured.interval.times(first_days::factor(layout.release, date, false));
                seen.entry(cell.labels.swap_remove(0))
                    .or_default()
                    .entry(hour)
                    .or_default()
                    .push((date, interval));
            }
        }
        let instants = |hours: BTreeMap<u8, _>| {
            hours.into_iter().map(|(hour, dates)| (hour, self.turnouts_of_all(dates))).collect()
        };
        Ok(seen.into_iter().map(|(place, hours)| (place, instants(hours))).collect())
    }

    /// A date without enough of its kind, such as the month's first Saturday, is held against the middle one of all dates.
    fn turnouts_of_all(&self, mut dates: Vec<(Date, Ratio)>) -> BTreeMap<Date, Turnout> {
        let mut turnouts = self.turnouts_of(dates.clone());
        dates.sort_by(|(_, first), (_, second)| first.value.total_cmp(&second.value));
        let middle = dates.get(dates.len().saturating_sub(1) / 2);
        let usual = middle.map_or(0.0, |(_, people)| people.value);
        for (date, people) in dates {
            let noise = (people.hi - people.value).min(people.value - people.lo);
            let turnout = Turnout { people: people.value, noise, usual, has_like_dates: false };
            turnouts.entry(date).or_insert(turnout);
        }
        turnouts
    }

    /// None unless the reader may know it.
    fn rise_of_footfall(
        &self,
        of_present: &Request,
        key: Dimension,
        place: &str,
        date: Date,
    ) -> Result<Option<Rise<'published>>> {
        let Some(visits) = of_present.measure.counted().sizes_crowds_by else { return Ok(None) };
        let mut request = Request::new(visits).during(When::Days(vec![date])).only(key, [place]);
        request.basis = Basis::Customers;
        let layouts = self.choose(&request, None)?;
        let Some(layout) = layouts.iter().find(|layout| layout.keys() == [key, Dimension::Day])
        else {
            return Ok(None);
        };
        let turnouts = self.read_turnouts(layout, layout.reading.column, &[place])?;
        let turnout = turnouts.get(place).and_then(|dates| dates.get(&date));
        Ok(turnout.map(|turnout| Rise { customers: turnout.excess(), footfall: layout.release }))
    }
}

/// The people of a crowd for each one who is counted. `longness` is 0 for a short crowd and 1 for a long one.
fn gain_of_crowd(spells_a_day: f64, longness: f64) -> f64 {
    let seen_within = |hours: f64| -(-spells_a_day.max(1.0) / WAKING_HOURS * hours).exp_m1();
    (1.0 - longness) / seen_within(1.0) + longness / seen_within(HOURS_ON_EACH_SIDE).powi(2)
}
