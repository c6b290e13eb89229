//! The customers: who they are, where they live and work, what they may be counted in.

mod commute;
mod market;
mod population;

use fastrand::Rng;
use reference::{AgeBand, Gender};

use crate::day::Day;
pub(crate) use market::Market;
pub(crate) use population::Population;

/// What a SIM is used for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    Phone,
    Tablet,
    Machine,
    Business,
}

impl Role {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Phone => "phone",
            Self::Tablet => "tablet",
            Self::Machine => "M2M",
            Self::Business => "business",
        }
    }
}

/// What sets a customer apart from one who lives at a known address and uses the phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tie {
    Resident,
    /// The record has no address.
    Prepaid,
    /// The SIM is listed, and nobody uses it.
    Dormant,
    /// Lives beyond the masts, and is seen only on a day in town. The home is where the way enters the land.
    Outsider,
}

/// Where a customer objects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Objection {
    /// Nowhere.
    None,
    /// In the customer record.
    Record,
    /// In the opt-out feed alone.
    Feed,
}

/// On which of the world's days a contract holds; the first day is 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Contract {
    /// On all.
    Ongoing,
    /// Until this one, the last; the number is somebody else's later.
    Until(u16),
    /// From this one on; the number was somebody else's before.
    From(u16),
    /// On none: it ended so many days before the first of their month, the period that a door loads.
    Ended(u16),
}

impl Contract {
    pub const fn holds(self, day: u16) -> bool {
        match self {
            Self::Ongoing => true,
            Self::Until(last) => day <= last,
            Self::From(first) => day >= first,
            Self::Ended(_) => false,
        }
    }
}

/// One row of the customer record.
#[derive(Clone, Debug)]
pub(crate) struct Customer {
    /// Names everything that is drawn for this customer; unlike any other's.
    pub index: u32,
    /// Number of the SIM; two customers have the same when it changed hands.
    pub sim: u32,
    /// Number of the account: the index of its first customer.
    pub account: u32,
    /// Position in the land's homes, and of the place of work.
    pub home: u32,
    pub work: u32,
    pub gender: Gender,
    /// Unknown for a few.
    pub birth_year: Option<u32>,
    pub role: Role,
    pub is_holder: bool,
    /// Whether and where the customer objects.
    pub objection: Objection,
    pub consent: bool,
    /// Works at night.
    pub night_shift: bool,
    pub hours: Hours,
    pub tie: Tie,
    /// The share of days on which the phone makes no event, however busy it is on the others.
    pub silent_days: f32,
    /// How active compared with the mean.
    pub activity: f32,
    pub contract: Contract,
    /// A day without a contract on which the number appears all the same.
    pub stray: Option<u16>,
}

impl Customer {
    /// The adult band by which a person is counted; `None` when this SIM represents nobody.
    pub fn band(&self, year: u32) -> Option<AgeBand> {
        let counted = self.role == Role::Phone
            && self.objection == Objection::None
            && !matches!(self.contract, Contract::Ended(_));
        counted.then(|| self.birth_year.and_then(|born| AgeBand::from_birth_year(born, year)))?
    }

    /// Whether the SIM is that of somebody whom the census of the land has.
    pub const fn lives_here(&self) -> bool {
        matches!(self.tie, Tie::Resident | Tie::Prepaid)
    }

    /// The hours at which a night shift ends and begins on a day: 0 if none ends, and 24 if none begins.
    pub fn night_shifts(&self, day: &Day) -> Option<[u8; 2]> {
        // Three weeks on, the rota is the same, and there is a day before the first.
        let rota = u32::from(day.position) + self.index + 21;
        let (ends, begins, morning) = match self.hours {
            Hours::Regular if self.night_shift => {
                ((2..=6).contains(&day.weekday), day.weekday <= 5, 7)
            }
            Hours::Shifts => {
                let is_night = |rota: u32| rota % 7 < 5 && rota / 7 % 3 == 2;
                (is_night(rota - 1), is_night(rota), 6)
            }
            _ => return None,
        };
        (ends || begins).then_some([if ends { morning } else { 0 }, if begins { 21 } else { 24 }])
    }

    /// Whether this is a further SIM of the same person as `phone`.
    pub fn follows(&self, phone: &Self) -> bool {
        self.role == Role::Tablet && self.account == phone.account
    }
}

/// At which hours somebody goes to work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Hours {
    /// From Monday to Friday, by day or by night.
    Regular,
    /// Five days in seven: early, late or at night, changing each week.
    Shifts,
    /// On most weekdays, for a part of the day.
    Student,
}

impl Hours {
    /// The hours of both trips; `None` on a free day, and in a week of nights.
    pub fn of_day(self, customer: u32, day: &Day, rng: &mut Rng) -> Option<(u8, u8)> {
        let own = u32::from(day.position) + customer;
        match self {
            Self::Regular => None,
            Self::Shifts => match own / 7 % 3 {
                0 if own % 7 < 5 => Some((5, 14)),
                1 if own % 7 < 5 => Some((13, 22)),
                _ => None,
            },
            Self::Student => {
                (!day.weekend && rng.f64() < 0.7).then(|| (rng.u8(8..12), rng.u8(13..18)))
            }
        }
    }
}
