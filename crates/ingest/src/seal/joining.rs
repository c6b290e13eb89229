//! Joins the events of one device and day into sightings.
//!
//! (1) An event continues the last sighting if it is at the same antenna, and under 10 minutes later. (2) The events of
//! one second are taken in the order of their antennas, but first the one that continues a sighting. (3) Among the
//! sightings that lie wholly within one step, an antenna appears once, and at most 8 appear: `A B A B` becomes `A B`.
//!
//! Guarantee: the result depends on these events alone, and at most 9 sightings begin in a step.
//! Source: products §10.

use serde::{Deserialize, Serialize};
use vault::sighting::{JOIN_SECONDS, Sighting, WITHIN_A_STEP_MAX};
use vault::stay::STEP_MINUTES;

/// Where an event was.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct AntennaId {
    /// The number of the mast, or a country.
    pub mast: u32,
    /// The number of the antenna at its mast.
    pub antenna: u8,
}

/// An event at an antenna. Events sort by time, and then by antenna.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Event {
    /// Seconds since the local day began.
    pub second: u32,
    /// Where it was.
    pub place: AntennaId,
}

/// Consecutive events at one antenna.
#[derive(Clone, Copy)]
struct Run {
    place: AntennaId,
    first_second: u32,
    last_second: u32,
}

/// Appends the sightings of a person's events of one day, which it sorts, to those of other people.
pub fn join(person: u32, events: &mut [Event], out: &mut Vec<Sighting>) {
    events.sort_unstable();
    let mut open: Option<Run> = None;
    for together in events.chunk_by(|one, next| one.second == next.second) {
        let continued = open.map(|run| run.place);
        let first = together.iter().filter(|event| Some(event.place) == continued);
        let others = together.iter().filter(|event| Some(event.place) != continued);
        for &Event { second, place } in first.chain(others) {
            match &mut open {
                Some(run) if run.place == place && second - run.last_second < JOIN_SECONDS => {
                    run.last_second = second;
                }
                _ => {
                    let next = Run { place, first_second: second, last_second: second };
                    if let Some(ended) = open.replace(next) {
                        store(ended.sighting(person), out);
                    }
                }
            }
        }
    }
    if let Some(last) = open {
        store(last.sighting(person), out);
    }
}

impl Run {
    fn sighting(self, person: u32) -> Sighting {
        let step = |second: u32| {
            u16::try_from(second / (60 * u32::from(STEP_MINUTES))).unwrap_or(u16::MAX)
        };
        let AntennaId { mast, antenna } = self.place;
        Sighting::new(person, step(self.first_second), step(self.last_second), mast, antenna)
    }
}

/// Appends a sighting, unless rule (3) leaves it out.
fn store(new: Sighting, out: &mut Vec<Sighting>) {
    let is_alike =
        |row: &Sighting| (row.person, row.mast, row.antenna) == (new.person, new.mast, new.antenna);
    // What stood between two sightings of one antenna was left out, so they are one.
    if let Some(last) = out.last_mut().filter(|last| is_alike(last) && last.last == new.first) {
        last.last = new.last;
        return;
    }
    let within_step =
        out.iter().rev().take_while(|row| (row.person, row.first) == (new.person, new.first));
    let says_nothing_new =
        || within_step.clone().count() >= WITHIN_A_STEP_MAX || within_step.clone().any(is_alike);
    if new.first < new.last || !says_nothing_new() {
        out.push(new);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Events are `minute:second` and a letter; `a`, `b` and `c` share a mast. Sightings are a letter and their steps.
    fn joined(events: &str) -> String {
        let event = |text: &str| {
            let (time, letter) = text.split_at(text.len() - 1);
            let (minute, second) = time.split_once(':').unwrap();
            let number = letter.as_bytes()[0] - b'a';
            Event {
                second: 60 * minute.parse::<u32>().unwrap() + second.parse::<u32>().unwrap(),
                place: AntennaId { mast: (number / 3).into(), antenna: number % 3 },
            }
        };
        let (mut events, mut out) = (events.split(' ').map(event).collect::<Vec<_>>(), Vec::new());
        join(0, &mut events, &mut out);
        let text = |row: &Sighting| {
            let letter = char::from(b'a' + 3 * u8::try_from(row.mast).unwrap() + row.antenna);
            format!("{letter}{}-{}", row.first, row.last)
        };
        out.iter().map(text).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn only_events_at_one_antenna_under_ten_minutes_apart_are_joined() {
        assert_eq!(joined("4:59a"), "a0-0");
        assert_eq!(joined("0:00a 9:59a 19:58a"), "a0-3");
        assert_eq!(joined("0:00a 10:00a"), "a0-0 a2-2");
        assert_eq!(joined("0:00a 6:00b 11:00d 16:00a"), "a0-0 b1-1 d2-2 a3-3");
        assert_eq!(joined("4:00a 6:00b 11:00a"), "a0-0 b1-1 a2-2");
    }

    #[test]
    fn an_antenna_appears_once_within_a_step() {
        assert_eq!(joined("0:00a 1:00b 2:00a 3:00b"), "a0-0 b0-0");
        assert_eq!(joined("0:00a 1:00b 2:00a 3:00b 8:00b"), "a0-0 b0-1");
        assert_eq!(joined("0:00a 1:00b 2:00a 8:00a"), "a0-0 b0-0 a0-1");
    }

    #[test]
    fn the_order_of_the_events_of_one_second_decides_nothing() {
        for together in ["6:00a 6:00b 6:00d", "6:00d 6:00a 6:00b 6:00a", "6:00b 6:00d 6:00a"] {
            assert_eq!(joined(&format!("1:00b {together}")), "b0-1 a1-1 d1-1");
        }
    }

    #[test]
    fn any_events_give_ordered_sightings_of_bounded_number_whoever_came_before() {
        let mut rng = fastrand::Rng::with_seed(1);
        for (count, antennas) in [(50, 2), (2_000, 3), (50_000, 40)] {
            let place = |number: u8| AntennaId { mast: (number / 3).into(), antenna: number % 3 };
            let event = |_| Event { second: rng.u32(0..7_200), place: place(rng.u8(0..antennas)) };
            let mut events: Vec<Event> = (0..count).map(event).collect();
            let mut alone = Vec::new();
            join(1, &mut events, &mut alone);
            assert!(alone.windows(2).all(|pair| pair[0].last <= pair[1].first));
            assert!(
                alone.chunk_by(|one, next| one.first == next.first).all(|step| step.len() <= 9)
            );

            let before =
                Sighting::new(0, alone[0].first, alone[0].first, alone[0].mast, alone[0].antenna);
            let mut together = vec![before];
            rng.shuffle(&mut events);
            join(1, &mut events, &mut together);
            assert_eq!((together[0], &together[1..]), (before, &alone[..]));
        }
    }
}
