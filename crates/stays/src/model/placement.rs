//! A person's placement: their places, and when they were observed at each.
//!
//! Drawing it is most of an inference, and it depends on only two learned values ([`crate::Learned::of_placement`]). So a
//! caller may keep it in packed form, and infer the same person again with other lengths and weights.
//!
//! Packed, it is a word with the number of places, three words for each place, and one for each span. A span with a night
//! has a second word for its sightings, since it may begin before them and end after them.

use crate::geometry::Position;
use crate::model::home::Home;
use crate::numbers::{float, floor, index, number};
use crate::parameters::STEP_MINUTES;

/// A place as the sampler leaves it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SampledPlace {
    /// The antenna that serves it most.
    pub antenna: u32,
    /// How many antennas serve it.
    pub antennas: usize,
    /// Their weighted mean; none if no sighting is at the place.
    pub mean: Option<Position>,
}

/// Consecutive observations at one place. Times are minutes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Span {
    pub place: usize,
    pub first: f32,
    pub last: f32,
    /// The first and the last minute at which the phone was seen; none for silent nights alone.
    pub sighted: Option<[f32; 2]>,
    /// Whether the middle of a night is among its observations.
    pub has_night: bool,
}

#[derive(Debug, Default, PartialEq)]
pub struct Placement {
    /// The home first.
    pub places: Vec<SampledPlace>,
    /// In order of time.
    pub spans: Vec<Span>,
}

impl Home {
    /// Its packed form, for a caller who keeps it beside the placement.
    #[must_use]
    pub fn pack(&self) -> [u64; 3] {
        let [x, y, z] = self.position.unwrap_or_default().0.map(f32::to_bits);
        let [has_position, is_at_address, is_firm] =
            [self.position.is_some(), self.is_at_address, self.is_firm].map(u32::from);
        [[self.antenna, has_position | is_at_address << 1 | is_firm << 2], [x, y], [z, 0]].map(join)
    }

    /// The home that [`Self::pack`] gave these words for.
    #[must_use]
    pub fn unpack(words: [u64; 3]) -> Self {
        let [[antenna, flags], [x, y], [z, _]] = words.map(split);
        let [has_position, is_at_address, is_firm] = [1, 2, 4].map(|flag| flags & flag != 0);
        let position = has_position.then(|| Position([x, y, z].map(f32::from_bits)));
        Self { antenna, position, is_at_address, is_firm }
    }
}

impl Placement {
    pub fn clear(&mut self) {
        self.places.clear();
        self.spans.clear();
    }

    /// Appends its packed form, which is never empty.
    pub fn pack(&self, words: &mut Vec<u64>) {
        words.push(number(self.places.len()).into());
        for place in &self.places {
            let [x, y, z] = place.mean.unwrap_or_default().0.map(f32::to_bits);
            let has_mean = place.mean.is_some().into();
            words
                .extend([[place.antenna, number(place.antennas)], [x, y], [z, has_mean]].map(join));
        }
        for span in &self.spans {
            let place = number(span.place) << 1 | u32::from(span.has_night);
            words.push(join([pack_minutes([span.first, span.last]), place]));
            if span.has_night {
                words.push(join([
                    span.sighted.map_or(0, pack_minutes),
                    span.sighted.is_some().into(),
                ]));
            }
        }
    }

    /// Replaces it by what [`Self::pack`] wrote; none if the words end too soon.
    pub fn unpack(&mut self, words: &[u64]) -> Option<()> {
        self.clear();
        let mut words = words.iter().copied().map(split);
        let [places, _] = words.next()?;
        for _ in 0..places {
            let [antenna, antennas] = words.next()?;
            let ([x, y], [z, has_mean]) = (words.next()?, words.next()?);
            let mean = (has_mean == 1).then(|| Position([x, y, z].map(f32::from_bits)));
            self.places.push(SampledPlace { antenna, antennas: index(antennas), mean });
        }
        while let Some([minutes, place]) = words.next() {
            let has_night = place & 1 == 1;
            let [sighted, is_sighted] = if has_night { words.next()? } else { [minutes, 1] };
            let sighted = (is_sighted == 1).then(|| unpack_minutes(sighted));
            let [first, last] = unpack_minutes(minutes);
            self.spans.push(Span { place: index(place >> 1), first, last, sighted, has_night });
        }
        Some(())
    }
}

fn join([low, high]: [u32; 2]) -> u64 {
    u64::from(high) << 32 | u64::from(low)
}

fn split(word: u64) -> [u32; 2] {
    [word, word >> 32].map(|half| u32::try_from(half & 0xFFFF_FFFF).unwrap_or_default())
}

/// Every time is the start or the middle of a step, and a month has under 2¹⁵ half-steps. So packing loses nothing.
fn pack_minutes(minutes: [f32; 2]) -> u32 {
    let [first, last] = minutes.map(|minute| number(floor(2.0 * minute / f32::from(STEP_MINUTES))));
    (last - first) << 16 | first
}

fn unpack_minutes(packed: u32) -> [f32; 2] {
    let first = packed & 0xFFFF;
    [first, first + (packed >> 16)]
        .map(|half_steps| float(index(half_steps)) * f32::from(STEP_MINUTES) / 2.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn packing_keeps_every_bit_up_to_the_end_of_the_longest_month() {
        let end = 31.0 * 1_440.0 + 60.0 + 180.0;
        let span = |place, first, last, sighted, has_night| Span {
            place,
            first,
            last,
            sighted,
            has_night,
        };
        let placement = Placement {
            places: vec![
                SampledPlace { antenna: u32::MAX, antennas: 0, mean: None },
                SampledPlace { antenna: 7, antennas: 3, mean: Some(Position::new(-33.9, 151.2)) },
            ],
            spans: vec![
                span(0, 180.0, 1_620.0, None, true),
                span(1, 1_622.5, 1_622.5, Some([1_622.5; 2]), false),
                span(0, 3_060.0, end, Some([3_062.5, end - 2.5]), true),
            ],
        };
        let (mut words, mut unpacked) = (Vec::new(), Placement::default());
        placement.pack(&mut words);
        assert_eq!(unpacked.unpack(&words).map(|()| &unpacked), Some(&placement));
        assert_eq!(unpacked.unpack(&words[..words.len() - 1]), None);
        assert_eq!(unpacked.unpack(&[]), None);
    }

    #[test]
    fn packing_keeps_every_kind_of_home() {
        for flags in 0..8 {
            let position = (flags & 1 != 0).then(|| Position::new(51.9, -0.4));
            let home = Home {
                antenna: u32::MAX - flags,
                position,
                is_at_address: flags & 2 != 0,
                is_firm: flags & 4 != 0,
            };
            assert_eq!(Home::unpack(home.pack()), home);
        }
    }
}
