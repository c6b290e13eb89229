//! What one pass keeps of a person for the next: the home, the placement, and the sector of each place. With these, most
//! views need no sighting. Proof: ../../bounding/tally.md.
//!
//! Packed, it is the home, a word for the home's sector, the number of places, a word for the sector of each, and then the
//! model's packed placement.

use stays::Home;
use vault::sectors::position;

use super::anchors::Residence;
use super::{Ground, Spot};
use crate::count::rows::person::Person;

/// The word for the home's sector of somebody who was never seen. Every sector has a smaller one.
const NEVER_SEEN: u64 = u64::MAX;

/// A person's unpacked record.
#[derive(Clone, Copy)]
pub struct Kept<'words> {
    pub residence: Residence,
    sectors: &'words [u64],
    pub placement: &'words [u64],
}

impl<'words> Kept<'words> {
    /// Appends all of a record that comes before the placement.
    pub fn pack(residence: &Residence, sectors: &[Spot], words: &mut Vec<u64>) {
        words.extend(residence.home.pack());
        words.push(residence.sector.map_or(NEVER_SEEN, |sector| sector.position.into()));
        words.push(sectors.len().try_into().unwrap_or_default());
        words.extend(sectors.iter().map(|sector| u64::from(sector.position)));
    }

    /// The record of a person; none if the words end too soon.
    pub fn unpack(words: &'words [u64], person: Person, ground: &Ground) -> Option<Self> {
        let (home, words) = words.split_first_chunk()?;
        let (&[sector, places], words) = words.split_first_chunk()?;
        let (sectors, placement) = words.split_at_checked(places.try_into().ok()?)?;
        let residence = Residence {
            home: Home::unpack(*home),
            sector: (sector != NEVER_SEEN).then(|| spot(sector, ground)),
            address: ground.spot(position(person.sector)),
        };
        (!placement.is_empty()).then_some(Self { residence, sectors, placement })
    }

    /// The sector of each place.
    pub fn sectors(&self, ground: &Ground) -> impl Iterator<Item = Spot> {
        self.sectors.iter().map(|sector| spot(*sector, ground))
    }
}

fn spot(word: u64, ground: &Ground) -> Spot {
    u32::try_from(word).map_or(Spot::NONE, |sector| ground.spot(position(sector)))
}
