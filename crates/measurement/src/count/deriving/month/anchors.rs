//! A person's home and workplace as sectors. The model finds both places. Proof: ../../bounding/tally.md. Source: products §10.

use stays::{Home, Month, Position, Sighting};

use super::{Ground, Piece, Spot};
use crate::count::rows::person::Person;

/// Where a person lives.
#[derive(Clone, Copy)]
pub struct Residence {
    pub home: Home,
    /// The sector of the home: none for somebody who was never seen, and [`Spot::NONE`] outside the geography.
    pub sector: Option<Spot>,
    /// The sector of the customer record.
    pub address: Spot,
}

impl Residence {
    /// That of a person with these sightings.
    pub(super) fn of(person: Person, sightings: &[Sighting], ground: &Ground) -> Self {
        let address = ground.spot(vault::sectors::position(person.sector));
        let position = ground.sector(address).map(|sector| Position::new(sector.lat, sector.lon));
        let serves_address = |antenna| {
            position.is_some_and(|position| ground.may_serve(antenna, (address, position)))
        };
        let home = Home::of(
            (sightings, person.token),
            (ground.radio(), ground.calendar()),
            position,
            serves_address,
        );
        // The address is more exact than any antenna. It counts only in a district that an open mast serves.
        let sector = if home.is_at_address && ground.serves(address.district) {
            address
        } else {
            ground.sector_of_home(&home, person.token)
        };
        Self { home, sector: (!sightings.is_empty()).then_some(sector), address }
    }

    /// The sector of the home, if enough nights show it to tell a move or a wrong address from chance.
    pub(super) fn firm_sector(&self) -> Option<Spot> {
        self.sector.filter(|sector| self.home.is_firm && *sector != Spot::NONE)
    }

    /// The position of the person in the code list of `home_agreement`.
    pub(super) fn agreement(&self, ground: &Ground) -> u8 {
        let sector = |spot: Spot| ground.sector(spot);
        match (self.firm_sector().and_then(sector), sector(self.address)) {
            (None, _) => 0,
            (_, None) => 1,
            (Some(night), Some(address)) if night.code == address.code => 2,
            (Some(night), Some(address)) if night.district == address.district => 3,
            (Some(night), Some(address)) if night.lad == address.lad => 4,
            _ => 5,
        }
    }
}

/// Where a person works or studies.
#[derive(Clone, Copy)]
pub struct Work {
    pub workplace: stays::Workplace,
    pub sector: Spot,
}

/// Where a person lives and works.
#[derive(Clone, Copy)]
pub struct Anchors {
    pub residence: Residence,
    pub work: Option<Work>,
}

impl Anchors {
    /// The workplace, if the way there is a commute.
    pub(super) fn commutes_to(&self) -> Option<Work> {
        self.work.filter(|work| work.workplace.is_commute)
    }

    /// The sector of the home, or else of the customer record.
    pub(super) fn home_sector(&self) -> Spot {
        self.residence.sector.unwrap_or(self.residence.address)
    }

    /// The sector by which tables group the person: that of the customer record, or else of the home.
    pub(super) fn registered_home(&self) -> Spot {
        if self.residence.address == Spot::NONE {
            self.home_sector()
        } else {
            self.residence.address
        }
    }

    /// Whether a place of the month is the workplace.
    pub(super) fn is_work(&self, place: usize) -> bool {
        self.work.is_some_and(|work| work.workplace.place == place)
    }
}

impl Piece {
    pub(super) const fn is_at_home(&self) -> bool {
        self.place == Month::HOME
    }
}
