//! The places that an observation may be at, laid out so that the processor weighs four of them at once.
//!
//! The counts do not change while a day is drawn. So the candidates of an antenna are listed once a day, and their
//! occupancy once a band, however often the phone returns to that antenna.

use std::ops::Range;

use wide::f32x4;

use super::Observation;
use super::counts::{Band, Counts};
use super::frame::BEAM;
use crate::numbers::{float, index, number};

/// The places in a group.
pub const LANES: usize = 4;

/// Four candidates, value by value. The last group of a list is filled up with places that are not read.
#[derive(Clone, Copy)]
pub struct Group {
    pub places: [u32; LANES],
    /// The position of each place's link to the observed antenna.
    pub links: [u32; LANES],
    /// The places again, as numbers that can be compared four at a time.
    pub numbers: f32x4,
    /// The chance of the observed antenna at each place.
    pub emission: f32x4,
    /// The chance of being at each place in the band of the observation.
    pub occupancy: f32x4,
    /// The rest is of each place's leading antenna.
    pub middle: [f32x4; 3],
    pub beyond_m: f32x4,
    pub spacing_m: f32x4,
    pub area: f32x4,
}

impl Group {
    #[inline]
    fn new(places: [u32; LANES], links: [u32; LANES], emission: f32x4, counts: &Counts) -> Self {
        let antennas = places.map(|place| counts.leading_antenna(index(place)));
        Self {
            places,
            links,
            numbers: places.map(|place| float(index(place))).into(),
            emission,
            occupancy: f32x4::ZERO,
            middle: [0, 1, 2].map(|axis| antennas.map(|antenna| antenna.middle.0[axis]).into()),
            beyond_m: antennas.map(|antenna| antenna.beyond_m).into(),
            spacing_m: antennas.map(|antenna| antenna.spacing_m).into(),
            area: antennas.map(|antenna| antenna.area).into(),
        }
    }

    #[inline]
    fn set_band(&mut self, band: &Band, counts: &Counts) {
        self.occupancy = self.places.map(|place| counts.occupancy(index(place), band)).into();
    }
}

/// The candidates of one observation.
#[derive(Clone, Copy)]
pub struct Candidates<'day> {
    pub groups: &'day [Group],
    /// Without the places that fill up the last group.
    pub len: usize,
}

/// Where the candidates of an antenna are.
#[derive(Clone, Copy, Default)]
struct Listed {
    /// The draw of a day for which they were listed.
    draw: u32,
    /// The last draw of a day on which the antenna was seen.
    seen_in_draw: u32,
    first_group: u32,
    len: u32,
    /// The band whose occupancy they have.
    band: usize,
}

impl Listed {
    fn groups(&self) -> Range<usize> {
        let first = index(self.first_group);
        first..first + index(self.len).div_ceil(LANES)
    }
}

/// The candidates of the day that is being drawn.
#[derive(Default)]
pub struct CandidateLists {
    /// Counts the days that were drawn for this person, so that no list needs to be emptied for the next.
    draw: u32,
    by_antenna: Vec<Listed>,
    groups: Vec<Group>,
    /// Room for the positions of one antenna's links.
    chosen: Vec<u32>,
}

impl CandidateLists {
    /// Forgets everything, for a person with so many antennas.
    pub fn start(&mut self, antennas: usize) {
        self.draw = 0;
        self.by_antenna.clear();
        self.by_antenna.resize(antennas, Listed::default());
    }

    /// Forgets the lists of the day before.
    pub fn begin_day(&mut self, day: &[Observation]) {
        self.draw += 1;
        self.groups.clear();
        for antenna in day.iter().filter_map(|seen| seen.antenna) {
            self.by_antenna[antenna].seen_in_draw = self.draw;
        }
    }

    /// The places that may use an antenna, if they are known or their leading antenna is seen on this day.
    #[inline]
    pub fn of_antenna(&mut self, antenna: usize, band: &Band, counts: &Counts) -> Candidates<'_> {
        if self.by_antenna[antenna].draw != self.draw {
            self.list(antenna, counts);
        }
        let listed = &mut self.by_antenna[antenna];
        let groups = &mut self.groups[listed.groups()];
        if listed.band != band.number {
            listed.band = band.number;
            for group in &mut *groups {
                group.set_band(band, counts);
            }
        }
        Candidates { groups, len: index(listed.len) }
    }

    #[inline]
    fn list(&mut self, antenna: usize, counts: &Counts) {
        let links = counts.links_of(antenna);
        if self.chosen.len() < links.len() + LANES {
            self.chosen.resize(links.len() + LANES, 0);
        }
        let mut len = 0;
        for position in links.clone() {
            let place = counts.link(position).place;
            // A branch here would be mispredicted for about every second link.
            self.chosen[len] = number(position);
            len += usize::from(
                (self.by_antenna[place].seen_in_draw == self.draw) | counts.is_known(place),
            );
        }
        self.chosen[len..len + LANES].fill(number(links.start));
        let listed = &mut self.by_antenna[antenna];
        (listed.draw, listed.first_group, listed.len, listed.band) =
            (self.draw, number(self.groups.len()), number(len), usize::MAX);
        let (chosen, _) = self.chosen[..len.next_multiple_of(LANES)].as_chunks::<LANES>();
        self.groups.extend(chosen.iter().map(|&positions| {
            let links = positions.map(|position| counts.link(index(position)));
            Group::new(
                links.map(|link| number(link.place)),
                positions,
                counts.emissions(links),
                counts,
            )
        }));
    }

    /// These places, for an observation without an antenna. They are the home, and at most those of a frame.
    pub fn of_night(
        &mut self,
        places: impl Iterator<Item = usize>,
        band: &Band,
        counts: &Counts,
    ) -> Candidates<'_> {
        let mut chosen = [0; (BEAM + 1).next_multiple_of(LANES)];
        let mut len = 0;
        for place in places {
            chosen[len] = number(place);
            len += 1;
        }
        let first = self.groups.len();
        for &places in chosen[..len.next_multiple_of(LANES)].as_chunks::<LANES>().0 {
            let mut group = Group::new(places, [0; LANES], f32x4::ONE, counts);
            group.set_band(band, counts);
            self.groups.push(group);
        }
        Candidates { groups: &self.groups[first..], len }
    }
}
