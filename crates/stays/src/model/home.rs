//! The usual home: where a person spends most evenings and nights, by preference near their address.
//!
//! Somebody sleeps at the address for 7 nights and is evacuated for 21. The address scores 7 × 10 and the shelter 21,
//! so the person lives at the address and visits the shelter. Without a night at the address, the shelter is the home.
//! The home depends on nothing that is learned, so it is the same in every release of the same days.

use crate::calendar::Calendar;
use crate::geometry::Position;
use crate::model::Sighting;
use crate::network::Network;
use crate::numbers::{Dice, float, index, number};
use crate::parameters::{
    FIRM_HOME_NIGHTS, HOME_AT_ADDRESS, HOME_BY_DAY, HOME_IN_SIGHT_ODDS, HOME_PRIOR_BANDS,
    NIGHT_SHARE_AT_HOME, NIGHT_SHARE_ON_VISITS, VISITOR_DAYS_SHARE_MAX,
};

/// Where a person usually lives.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Home {
    /// The antenna that serves it most; [`Network::outside`] if it lies where no event comes from.
    pub antenna: u32,
    /// A point that is drawn around the middle of that antenna; none outside.
    pub position: Option<Position>,
    /// Whether its antenna may serve the person's address.
    pub is_at_address: bool,
    /// Whether enough nights show it to tell a move or a wrong address from chance.
    pub is_firm: bool,
}

/// The bands of three hours in which a person was seen at one antenna. The sightings of a band share it.
#[derive(Clone, Copy, Default)]
struct Use {
    antenna: u32,
    by_day: f32,
    /// From 21:00 to 06:00.
    by_night: f32,
    /// A bit for each night, by the position of the day on which it ends.
    nights: u64,
}

impl Use {
    fn add(&mut self, other: &Self) {
        self.by_day += other.by_day;
        self.by_night += other.by_night;
        self.nights |= other.nights;
    }

    /// Whether these bands are likelier those of a home than those of a place that is only visited.
    fn is_like_a_home(&self) -> bool {
        let (home, visit) = (NIGHT_SHARE_AT_HOME, NIGHT_SHARE_ON_VISITS);
        let evidence =
            self.by_night * (home / visit).ln() + self.by_day * ((1.0 - home) / (1.0 - visit)).ln();
        evidence + HOME_IN_SIGHT_ODDS.ln() > 0.0
    }
}

impl Home {
    /// The home of the person with these sightings, this token and this `address`; `serves_address` says of an antenna
    /// whether it may serve a phone there.
    #[must_use]
    pub fn of(
        (sightings, token): (&[Sighting], u32),
        (network, calendar): (&Network, &Calendar),
        address: Option<Position>,
        serves_address: impl Fn(u32) -> bool,
    ) -> Self {
        let mut uses = uses(sightings, calendar);
        // Somebody who was seen only once or twice by day most likely lives at the address, and was not seen there.
        let nearest = address.and_then(|address| network.nearest(address));
        if let Some(antenna) = nearest.filter(|antenna| serves_address(*antenna)) {
            add(&mut uses, &Use { antenna, by_night: HOME_PRIOR_BANDS, ..Use::default() });
        }
        let unweighted = |used: &Use| used.by_night + HOME_BY_DAY * used.by_day;
        let in_country = uses.iter().filter(|used| used.antenna != network.abroad());
        // Most antennas could not win even at the address, which spares asking whether they serve it.
        let to_beat = in_country.clone().map(unweighted).fold(0.0, f32::max);
        let contenders = in_country.filter(|used| HOME_AT_ADDRESS * unweighted(used) >= to_beat);
        let scored = contenders.map(|used| {
            let factor = if serves_address(used.antenna) { HOME_AT_ADDRESS } else { 1.0 };
            (factor * unweighted(used), used.antenna)
        });
        let best = scored.max_by(|one, other| one.0.total_cmp(&other.0));
        let outside = Self {
            antenna: network.outside(),
            position: None,
            is_at_address: false,
            is_firm: false,
        };
        let Some((_, antenna)) = best.filter(|best| best.1 != network.outside()) else {
            return outside;
        };

        // The antennas within two spacings serve the same home.
        let leading = network.antenna(antenna);
        let (mut at_home, mut everywhere) = (Use::default(), Use::default());
        for used in &uses {
            let other = network.antenna(used.antenna);
            everywhere.add(used);
            if leading.squared_distance(other) <= (2.0 * leading.spacing_m).powi(2) {
                at_home.add(used);
            }
        }

        // A feed of one region sees commuters and guests from elsewhere only while they visit.
        let days_seen = sightings
            .chunk_by(|one, next| calendar.day(one.first) == calendar.day(next.first))
            .count();
        let is_often_seen = float(days_seen) > VISITOR_DAYS_SHARE_MAX * float(calendar.days());
        let is_at_address = serves_address(antenna);
        if !(is_at_address || is_often_seen && at_home.is_like_a_home()) {
            return outside;
        }
        let nights_needed = FIRM_HOME_NIGHTS.min(number(calendar.days().div_ceil(2)));
        let is_firm = at_home.nights.count_ones() >= nights_needed
            && 2.0 * at_home.by_night >= everywhere.by_night;
        // A home is kept for a year, so it depends on no antenna that might be shut later but its own.
        let position = Some(network.scattered(leading.middle, (antenna, 1), Dice { token }));
        Self { antenna, position, is_at_address, is_firm }
    }
}

/// The use of each antenna, ascending by its number.
fn uses(sightings: &[Sighting], calendar: &Calendar) -> Vec<Use> {
    let mut tally = UseTally { uses: Vec::with_capacity(SLOTS / 4), recent: [0; SLOTS] };
    // The antennas of the band that is being read, and its first step.
    let mut band: Vec<u32> = Vec::new();
    let (mut band_first, mut band_end) = (0, 0);
    for whole in sightings {
        let mut step = whole.first;
        // A sighting counts in each band that it reaches into.
        while step <= whole.last {
            if step >= band_end {
                tally.add_band(band_first, &band, calendar);
                band.clear();
                (band_first, band_end) = (step, calendar.band_end(step));
            }
            band.push(whole.antenna);
            step = band_end;
        }
    }
    tally.add_band(band_first, &band, calendar);
    tally.uses.sort_unstable_by_key(|used| used.antenna);
    tally.uses
}

/// The slots of [`UseTally::recent`].
const SLOTS: usize = 256;

/// The uses of antennas, in the order in which they were first seen.
struct UseTally {
    uses: Vec<Use>,
    /// For each remainder of an antenna's number, the position of the last such antenna. It spares nearly every search.
    recent: [u32; SLOTS],
}

impl UseTally {
    /// Divides the band that has a step among the antennas of its sightings.
    fn add_band(&mut self, step: usize, antennas: &[u32], calendar: &Calendar) {
        let (day, hour) = (calendar.day(step), calendar.hour(step));
        let share = 1.0 / float(antennas.len());
        let part = if (6..21).contains(&hour) {
            Use { by_day: share, ..Use::default() }
        } else {
            Use { by_night: share, nights: 1 << (day + usize::from(hour >= 21)), ..Use::default() }
        };
        for &antenna in antennas {
            self.of(antenna).add(&part);
        }
    }

    #[inline]
    fn of(&mut self, antenna: u32) -> &mut Use {
        let recent = &mut self.recent[index(antenna) % SLOTS];
        if self.uses.get(index(*recent)).is_none_or(|used| used.antenna != antenna) {
            let known = self.uses.iter().position(|used| used.antenna == antenna);
            *recent = number(known.unwrap_or(self.uses.len()));
            self.uses.extend(known.is_none().then_some(Use { antenna, ..Use::default() }));
        }
        &mut self.uses[index(*recent)]
    }
}

/// Adds some bands to the use of their antenna.
fn add(uses: &mut Vec<Use>, bands: &Use) {
    match uses.binary_search_by_key(&bands.antenna, |used| used.antenna) {
        Ok(position) => uses[position].add(bands),
        Err(position) => uses.insert(position, *bands),
    }
}
