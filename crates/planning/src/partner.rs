//! The partner for whom a question is asked, and what its answers may cover.

use std::collections::{BTreeMap, BTreeSet};

use access::{Agreement, Agreements};
use error::Code;
use privacy::{Budget, Delta, OutOfRange, Rho};
use publication::Period;
use publication::dimension::Dimension;
use reference::{Geography, Level, OwnZone};

use crate::policy::Policy;
use error::{Error, Result};
use vault::instance::Instance;

use super::party::{Party, Who, of_access};

/// For whom a question is asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partner {
    /// The name that the ledger notes with each charge.
    pub name: String,
    /// What the questions of a month may cost each person for this partner; the whole reserve when absent.
    pub allowance: Option<Budget>,
    /// The months whose releases it may read; all when absent.
    pub months: Option<Months>,
    /// The places that rows and questions may be about; all when absent.
    pub places: Option<Places>,
    /// The digest of its agreement, where it is a public authority: it reads coarse tables that two officers approved.
    pub authority: Option<String>,
    /// By whose rules it is bound.
    pub who: Who,
}

impl Partner {
    /// The operator itself, without limits but those of everybody.
    #[must_use]
    pub fn operator() -> Self {
        let name = "operator".to_owned();
        let (months, places, authority) = (None, None, None);
        Self { name, allowance: None, months, places, authority, who: Who::Operator }
    }

    /// Nobody, who reads and asks nothing.
    #[must_use]
    pub fn nobody() -> Self {
        let (name, allowance) = (String::new(), Some(Budget::ZERO));
        Self { name, allowance, who: Who::Nobody, ..Self::operator() }
    }

    /// Somebody with a role, within what the agreement of its partner names, if it has one.
    ///
    /// # Errors
    /// `A07` when the partner has no agreement; `A06` when that is invalid, or names an unknown place; a fault when it
    /// cannot be read.
    pub fn of(instance: &Instance, policy: &Policy, party: Party) -> Result<Self> {
        let Some(partner) = &party.partner else {
            return Ok(Self { who: Who::Party(party), ..Self::nobody() });
        };
        let agreements = Agreements::of(&instance.root);
        let agreement = agreements.get(partner.as_str()).map_err(of_access)?;
        Ok(Self { who: Who::Party(party), ..Self::under(policy, &agreement)? })
    }

    /// A buyer under an agreement, which need not hold yet.
    ///
    /// # Errors
    /// `A06` when it names an unknown place.
    pub fn under(policy: &Policy, agreement: &Agreement) -> Result<Self> {
        let authority = agreement.authority.then(|| agreement.digest());
        let places = match agreement.areas.as_slice() {
            [] => None,
            areas => Some(Places::new(&policy.geography, areas)?.with_zones(policy)),
        };
        let reserve = policy.reserve;
        let rho = Rho::from_nano(agreement.share.of(reserve.rho.nano()));
        let delta = Delta::from_atto(agreement.share.of(reserve.delta.atto()));
        let wrong = |cause: OutOfRange| Error::fault_from(Code::F03, cause);
        let allowance = Budget { rho: rho.map_err(wrong)?, delta: delta.map_err(wrong)? };
        let months = Months {
            from: agreement.periods.from().parse()?,
            to: agreement.periods.to().map(str::parse).transpose()?,
        };
        let (allowance, months) = (Some(allowance), Some(months));
        let (name, who) =
            (agreement.partner.to_string(), Who::Party(Party::buyer(agreement.partner.clone())));
        Ok(Self { name, allowance, months, places, authority, who })
    }

    /// Whether it may know of a zone and ask about it: one of its own or for everybody, inside its places.
    #[must_use]
    pub fn sees(&self, zone: &OwnZone, geography: &Geography) -> bool {
        let is_own = match &self.who {
            Who::Operator => true,
            Who::Nobody => return false,
            Who::Party(party) => {
                let own = party.partner.as_ref().map(access::Name::as_str);
                zone.partner.as_deref().is_none_or(|it| own == Some(it))
            }
        };
        is_own && self.places.as_ref().is_none_or(|it| it.hold_all(zone, geography))
    }
}

/// A range of months, with an optional end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Months {
    /// The first.
    pub from: Period,
    /// The last.
    pub to: Option<Period>,
}

impl Months {
    /// Whether a month is one of them.
    #[must_use]
    pub fn contains(self, month: Period) -> bool {
        self.from <= month && self.to.is_none_or(|last| month <= last)
    }
}

/// Places by their codes, and every zone that lies entirely in them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Places {
    codes: Vec<String>,
    /// Codes of zones of a level all of whose sectors are in them.
    within: BTreeMap<Level, BTreeSet<String>>,
    /// Names of own zones all of whose sectors are in them.
    zones: BTreeSet<String>,
}

impl Places {
    /// The places with these codes, of whichever level.
    ///
    /// # Errors
    /// `A06` for a code that no place has.
    pub fn new(geography: &Geography, codes: &[String]) -> Result<Self> {
        let mut own = vec![false; geography.sectors.len()];
        for code in codes {
            let (level, number) = geography.find(code).ok_or_else(|| {
                Error::input(
                    Code::A06,
                    format!("an agreement names an unknown place, `{code}`"),
                )
                .allowed(
                    "codes of sectors, districts, areas, regions, countries and local authorities",
                )
                .remedy("ask the operator to correct the agreement")
            })?;
            for (at, _) in geography.within(level, number) {
                own[at] = true;
            }
        }
        let whole = |level: Level| {
            let zones = geography.codes(level).zip(geography.members(level));
            (
                level,
                zones
                    .filter(|it| it.1.iter().all(|at| own[*at]))
                    .map(|it| it.0.to_owned())
                    .collect(),
            )
        };
        let within = Level::ALL.into_iter().map(whole).collect();
        Ok(Self { codes: codes.to_vec(), within, zones: BTreeSet::new() })
    }

    /// The same with the own zones that lie entirely in them.
    fn with_zones(self, policy: &Policy) -> Self {
        let own = policy.zones.iter().filter(|it| self.hold_all(it, &policy.geography));
        Self { zones: own.map(|it| it.name.clone()).collect(), ..self }
    }

    fn hold_all(&self, zone: &OwnZone, geography: &Geography) -> bool {
        zone.members().all(|it| {
            geography.code(Level::Sector, it).is_some_and(|it| self.hold(Dimension::Sector, it))
        })
    }

    /// The codes that they were named by.
    #[must_use]
    pub fn codes(&self) -> &[String] {
        &self.codes
    }

    /// Whether a bin of a dimension is a place that lies entirely in them.
    #[must_use]
    pub fn hold(&self, dimension: Dimension, label: &str) -> bool {
        if dimension.is_zone() {
            return self.zones.contains(label);
        }
        dimension.level().and_then(|it| self.within.get(&it)).is_some_and(|it| it.contains(label))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_holds_what_lies_in_it_whole() {
        let geography = Geography::built_in();
        let places = |codes: &[&str]| {
            Places::new(geography, &codes.iter().map(|it| (*it).to_owned()).collect::<Vec<_>>())
        };
        let one = places(&["AB10"]).unwrap();
        assert!(one.hold(Dimension::District, "AB10") && one.hold(Dimension::PresentIn, "AB10"));
        assert!(one.hold(Dimension::Sector, "AB10 1"));
        for (dimension, label) in [
            (Dimension::Area, "AB"),
            (Dimension::District, "AB1"),
            (Dimension::PresentIn, "AB11"),
            (Dimension::Sector, "AB11 5"),
            (Dimension::Region, ""),
            (Dimension::Gender, "AB10"),
            (Dimension::District, "all"),
        ] {
            assert!(!one.hold(dimension, label), "{dimension} {label}");
        }
        // All districts of an area are the area; a country holds its regions and authorities.
        let districts = geography.districts.iter().map(|it| it.code.as_str());
        let is_of_area = |it: &&str| {
            it.strip_prefix("AB").is_some_and(|it| it.bytes().all(|it| it.is_ascii_digit()))
        };
        let own: Vec<&str> = districts.filter(is_of_area).collect();
        assert!(own.len() > 5);
        assert!(places(&own).unwrap().hold(Dimension::Area, "AB"));
        assert!(!places(&own[1..]).unwrap().hold(Dimension::Area, "AB"));
        let country = &geography.countries[0];
        let whole = places(&[&country.code]).unwrap();
        let (_, number) = geography.zone(&country.code).unwrap();
        let sector = geography.sectors.iter().find(|it| it.country == number).unwrap();
        assert!(whole.hold(Dimension::Region, &geography.regions[usize::from(sector.region)].code));
        assert!(whole.hold(Dimension::Sector, &sector.code));
        assert_eq!(places(&["nowhere"]).unwrap_err().code(), "A06");
    }
}
