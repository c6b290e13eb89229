//! One SIM of the customer record, without its id.

use bytes::{Buf, BufMut};
use publication::dimension::ATTRIBUTES;
use vault::people::Attributes;

use crate::people::pseudonym::Mark;
use crate::people::spill::Row;
use crate::record::calendar::Tenure;

/// What a SIM is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// A person's phone.
    Phone,
    /// A person's tablet.
    Tablet,
    /// A machine.
    Machine,
    /// A firm's fleet.
    Business,
    /// None: its contract is not active in the period.
    Ended,
    /// Not said, or not known here.
    Unknown,
}

impl Role {
    const ALL: [Self; 6] =
        [Self::Phone, Self::Tablet, Self::Machine, Self::Business, Self::Ended, Self::Unknown];
}

impl Role {
    /// The role by its code, in either case.
    #[must_use]
    pub fn parse(code: Option<&str>) -> Self {
        match code.map(str::to_ascii_lowercase).as_deref() {
            Some("phone") => Self::Phone,
            Some("tablet") => Self::Tablet,
            Some("m2m") => Self::Machine,
            Some("business") => Self::Business,
            _ => Self::Unknown,
        }
    }
}

/// One SIM.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags of its row")]
pub struct Sim {
    /// Pseudonym of the account; the SIM's own when it has none.
    pub account: u128,
    /// Pseudonym of the subscriber.
    pub subscriber: u128,
    /// Its row, counted on from one file of the batch to the next.
    pub row: u32,
    /// Birth year of the user; 0 when not known.
    pub birth_year: u16,
    /// Whether the operator attests that its user is an adult, if the birth year is not known.
    pub is_attested: bool,
    /// What its row states of the user; the age band follows later from the birth year.
    pub attributes: Attributes,
    /// What it is for.
    pub role: Role,
    /// The days of its contract.
    pub tenure: Tenure,
    /// Whether the account holder uses it.
    pub holder: bool,
    /// Whether its user objects.
    pub opt_out: bool,
    /// Whether its row leaves that open.
    pub is_unanswered: bool,
    /// Whether its user consented to value-added services.
    pub consent: bool,
    /// Why it may not belong to a single person.
    pub doubt: Doubt,
    /// What tells its user from other holders of the number.
    pub mark: Mark,
}

/// Why a SIM may not belong to a single person.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// Nothing.
    None,
    /// Its id ends like one that a spreadsheet rounded; after contracts are reconciled, it means that the id was
    /// rounded.
    Round,
    /// More accounts claim it than one person can have.
    Crowded,
    /// Two accounts claim it for the same days, whose holders were born in different years.
    Holders,
}

impl Doubt {
    const ALL: [Self; 4] = [Self::None, Self::Round, Self::Crowded, Self::Holders];
}

impl Sim {
    /// Why this SIM is excluded, whatever its user.
    #[must_use]
    pub fn exclusion(&self) -> Option<&'static str> {
        match self.role {
            Role::Machine => Some("machine_sim"),
            Role::Business => Some("business_sim"),
            Role::Unknown => Some("unknown_role"),
            Role::Ended => Some("not_active"),
            Role::Phone | Role::Tablet if !self.holder && self.birth_year == 0 => {
                Some("unknown_user")
            }
            Role::Phone | Role::Tablet => None,
        }
    }
}

impl Row for Sim {
    const BYTES: usize = 51 + ATTRIBUTES;

    fn write(&self, out: &mut Vec<u8>) {
        out.put_u128(self.account);
        out.put_u128(self.subscriber);
        out.put_u32(self.row);
        out.put_u16(self.birth_year);
        out.put_u32(self.attributes.sector);
        out.put_slice(&self.attributes.bins);
        let role = Role::ALL.iter().position(|it| *it == self.role).unwrap_or(Role::ALL.len());
        let flags = [self.is_attested, self.is_unanswered, self.holder, self.opt_out, self.consent];
        let flags = flags.iter().fold(0, |all, flag| all << 1 | u8::from(*flag));
        let role = u8::try_from(role).unwrap_or(u8::MAX);
        let doubt = Doubt::ALL.iter().position(|it| *it == self.doubt).unwrap_or_default();
        let doubt = u8::try_from(doubt).unwrap_or_default();
        out.put_slice(&[role, self.tenure.0, self.tenure.1, flags, doubt]);
        out.put_u32(self.mark.0);
    }

    fn read(mut bytes: &[u8]) -> Self {
        let (account, subscriber) = (bytes.get_u128(), bytes.get_u128());
        let (row, birth_year, sector) = (bytes.get_u32(), bytes.get_u16(), bytes.get_u32());
        let (bins, role) = (std::array::from_fn(|_| bytes.get_u8()), bytes.get_u8());
        let tenure = (bytes.get_u8(), bytes.get_u8());
        let (flags, doubt) = (bytes.get_u8(), bytes.get_u8());
        let doubt = Doubt::ALL.get(usize::from(doubt)).copied().unwrap_or(Doubt::None);
        let role = Role::ALL.get(usize::from(role)).copied().unwrap_or(Role::Unknown);
        let [is_attested, is_unanswered, holder, opt_out, consent] =
            [16, 8, 4, 2, 1].map(|it| flags & it != 0);
        Self {
            account,
            subscriber,
            row,
            birth_year,
            is_attested,
            attributes: Attributes { bins, sector },
            role,
            tenure,
            holder,
            opt_out,
            is_unanswered,
            consent,
            doubt,
            mark: Mark(bytes.get_u32()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sim_is_read_as_it_was_written() {
        for (at, role) in (0..).zip(Role::ALL) {
            let sim = Sim {
                account: u128::MAX - 7,
                subscriber: 1 << 100,
                row: 77_777,
                birth_year: 1980 + at,
                is_attested: at % 4 == 1,
                attributes: Attributes { sector: 9_999, ..Attributes::UNKNOWN },
                role,
                tenure: (32, 62),
                holder: at % 2 == 0,
                opt_out: at % 3 == 0,
                is_unanswered: at % 3 == 1,
                consent: at % 5 == 0,
                doubt: Doubt::ALL[usize::from(at) % 4],
                mark: Mark(0x0102_0304),
            };
            let mut bytes = Vec::new();
            sim.write(&mut bytes);
            assert_eq!((bytes.len(), Sim::read(&bytes)), (Sim::BYTES, sim));
        }
    }
}
