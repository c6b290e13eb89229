//! Adds the silent part of a crowd to the daily series, in which a phone without an event stays at home.
//!
//! 1. A place has a *crowd* at an instant that lies far above the same instant of like dates.
//! 2. The shorter a crowd stays, the less of it is seen. One that shows at a single part of the day is short.
//! 3. Footfall weighs each visit by how it was seen. Once it is published, its own rise on that date gives the size.
//!    If it did not rise by even the people who were seen, there was no crowd, and noise ran high.
//!
//! Example: 6,000 are counted at 22:00 for a usual 5,000, and hardly more than usual at 18:00. With 40 % of trips unseen,
//! the 1,000 stand for 1 + 4 × 0.4 / 0.6 = 3.7 times as many, or for half to twice that.

use std::collections::{BTreeMap, BTreeSet};

use error::Result;
use jiff::civil::Date;
use publication::dimension::Dimension;
use publication::{Manifest, Ratio, View, first_days};

use super::crowds_next_door::Turnout;
use super::{Estimator, Layout};
use crate::daytime::hour_of;
use crate::estimate::Estimate;
use crate::published::Basis;
use crate::quantity::{Quantity, Source};
use crate::request::{Request, When};

/// The share of unseen trips until it is measured: that of call records.
const UNSEEN_UNKNOWN: f64 = 0.45;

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
        let unseen = inference.density().map_or(UNSEEN_UNKNOWN, |density| density.unseen.min(0.7));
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
            // Noise is in the usual people too, and a month has many instants at which it may run high.
            let ordinary = (chosen.ordinary_instant * turnout.usual).hypot(1.2 * turnout.noise);
            let sureness = (2.0 * (turnout.excess() / ordinary - 1.0)).min(1.0);
            if sureness <= 0.0 {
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
            let constant = longness * chosen.long_crowd + (1.0 - longness) * chosen.short_crowd;
            let mut gain = 1.0 + constant * unseen / (1.0 - unseen);
            let mut error = chosen.crowd_by_length;
            let rise = self.rise_of_footfall(request, key, &labels[0], date)?;
            footfall = footfall.or(rise.as_ref().map(|rise| rise.footfall));
            let by_footfall = rise.map(|rise| rise.customers / (1.0 - chosen.crowd_lost) / peak);
            if by_footfall.is_some_and(|measured| measured < 1.0) {
                continue;
            }
            // More than that are people who come and go all day.
            if let Some(measured) =
                by_footfall.filter(|measured| (1.0..gain * error).contains(measured))
            {
                (gain, error) = (measured, chosen.crowd_by_footfall);
            }
            let added = |gain: f64| (gain - 1.0) * turnout.excess() / turnout.people;
            let likely = if is_left_as_seen { 0.0 } else { sureness * added(gain) };
            // Among a country's instants, noise alone reaches far beyond the ordinary.
            let may_be_noise = by_footfall.is_none() && turnout.excess() < 2.0 * ordinary;
            let may_be_none = is_left_as_seen || sureness < 1.0 || may_be_noise;
            let least = if may_be_none { added(0.0) } else { added(gain / error) };
            let source = Source::named("silent crowd").of(&labels[0]).of(&labels[1]);
            let whole = Quantity::exact(1.0 + likely).with_error(
                source,
                likely - least,
                added(gain * error * (1.0 + turnout.noise / peak)) - likely,
            );
            *quantity = quantity.combine(&whole, |people, whole| people * whole);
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
