//! The one plan of an event: who was seen at a venue on its day and on an ordinary one, and how phones are usually seen.
//!
//! A person is in one cell of most tables, where a question by hour would have them in each hour. So the whole costs as
//! much as five counts. Each table is by day and by a [`CrowdCell`], whose labels stand on the list of `combination`.
//! Proof: crowd.md.

use std::collections::BTreeSet;
use std::num::NonZeroU32;
use std::ops::Range;

use error::{Code, Error, Result};
use jiff::civil::Date;
use privacy::{Budget, CellLimit, Delta, OutOfRange, Rho};
use publication::dimension::{Codes, Dimension};
use publication::{Filter, View};
use vault::Snapshot;

use super::{Family, Marginal, PrivatePlan, Rules};

/// The dimension of the cells. Only products have the named lists that it otherwise belongs to.
pub const CELL: Dimension = Dimension::Combination;

/// 2 km: the masts that serve a place stand within this distance of it.
pub const REACH_M: f64 = 2_000.0;

/// Three bands, since a crowd seldom fills all seven; and which of them has each of the seven.
pub const AGES: [&str; 3] = ["18-34", "35-54", "55+"];
pub const AGE_OF_BAND: [usize; 7] = [0, 0, 1, 1, 2, 2, 2];

/// The build-up begins so many hours before the event, and ends so many after it.
const HOURS_BEFORE: u8 = 3;
const HOURS_AFTER: u8 = 2;

/// A table of the plan. "At the venue" is in its districts and the event's hours, outside the person's own district.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum CrowdTable {
    /// Who was at the venue in one hour, and who in more.
    Sightings,
    /// Who was there, by home authority. Here and in the next three, whoever would be in a cell on both days is in neither.
    Homes,
    /// The same in each hour of the build-up.
    Hours,
    Ages,
    Genders,
    /// Which customers were seen anywhere in none, one or more of the event's hours, on the ordinary day.
    NetworkSightings,
    /// Which were seen in each hour of its build-up, and which were silent.
    NetworkHours,
    /// Customers by home authority. Neighbours of the venue who counted as there on the ordinary day have cells of their own.
    NetworkHomes,
}

impl CrowdTable {
    pub const ALL: [Self; 8] = [
        Self::Sightings,
        Self::Homes,
        Self::Hours,
        Self::Ages,
        Self::Genders,
        Self::NetworkSightings,
        Self::NetworkHours,
        Self::NetworkHomes,
    ];

    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Sightings => "sightings",
            Self::Homes => "homes",
            Self::Hours => "hours",
            Self::Ages => "ages",
            Self::Genders => "genders",
            Self::NetworkSightings => "network_sightings",
            Self::NetworkHours => "network_hours",
            Self::NetworkHomes => "network_homes",
        }
    }

    /// Its price, in percent of one count at the event's accuracy. The network's large groups bear much noise.
    const fn price_percent(self) -> u64 {
        match self {
            Self::Sightings => 150,
            Self::Homes => 90,
            Self::Hours => 190,
            Self::Ages | Self::Genders | Self::NetworkHours | Self::NetworkHomes => 20,
            Self::NetworkSightings => 15,
        }
    }

    /// Whether its cells add up to the same people as those of another table. Noise then protects its hidden ones (crowd.md).
    const fn divides_a_total(self, days: usize) -> bool {
        match self {
            Self::Hours => false,
            // Of two days, it alone has the people who came on both.
            Self::Sightings => days == 1,
            _ => true,
        }
    }

    #[must_use]
    pub const fn is_of_network(self) -> bool {
        matches!(self, Self::NetworkSightings | Self::NetworkHours | Self::NetworkHomes)
    }
}

/// What the people of a cell have in common.
#[derive(Clone, Copy, Debug)]
pub enum CrowdCell<'label> {
    Silent,
    SeenOnce,
    SeenAgain,
    SeenAt(u8),
    SilentAt(u8),
    Home(&'label str),
    Neighbour(&'label str),
    Age(&'label str),
    Gender(&'label str),
}

impl CrowdCell<'_> {
    #[must_use]
    pub fn label(self) -> String {
        match self {
            Self::Silent => "silent".to_owned(),
            Self::SeenOnce => "seen once".to_owned(),
            Self::SeenAgain => "seen again".to_owned(),
            Self::SeenAt(hour) => format!("seen at {hour}"),
            Self::SilentAt(hour) => format!("silent at {hour}"),
            Self::Home(code) => format!("home {code}"),
            Self::Neighbour(code) => format!("neighbour {code}"),
            Self::Age(band) => format!("age {band}"),
            Self::Gender(code) => format!("gender {code}"),
        }
    }
}

/// The part of an event that lies in one month.
#[derive(Clone, Debug)]
pub struct Gathering {
    /// The codes of the venue's districts.
    pub districts: BTreeSet<String>,
    pub hours: Range<u8>,
    /// The day of the event, the ordinary day, or both.
    pub days: BTreeSet<Date>,
    pub ordinary_day: Date,
}

/// What the policy and the request say of a plan.
pub struct Terms<'policy> {
    /// The price of one count at the event's accuracy.
    pub count: Budget,
    pub floor: privacy::Floor,
    pub policy_hash: &'policy str,
    /// Whether ages and genders are measured.
    pub has_profile: bool,
}

/// The hours of an event with those of the same day in which the crowd comes and goes.
#[must_use]
pub fn build_up(hours: &Range<u8>) -> Range<u8> {
    hours.start.saturating_sub(HOURS_BEFORE)..(hours.end + HOURS_AFTER).min(24)
}

impl Gathering {
    /// That of a plan, if it is the plan of an event.
    #[must_use]
    pub fn of(plan: &PrivatePlan) -> Option<Self> {
        let bins = |dimension| {
            Some(&plan.filters.iter().find(|filter| filter.dimension == dimension)?.bins)
        };
        let ordinary_day = bins(CELL)?.first()?.parse().ok()?;
        let hours = bins(Dimension::Hour)?.iter().filter_map(|hour| hour.parse::<u8>().ok());
        Some(Self {
            districts: bins(Dimension::PresentIn)?.iter().cloned().collect(),
            hours: hours.clone().min()?..hours.max()? + 1,
            days: bins(Dimension::Day)?.iter().filter_map(|day| day.parse().ok()).collect(),
            ordinary_day,
        })
    }

    /// Its plan, over the lists of questions. The filters describe the event; that of [`CELL`] names the ordinary day.
    ///
    /// # Errors
    /// `P05` for a price that allows no mechanism.
    pub fn plan(
        &self,
        snapshot: &Snapshot,
        codes: &Codes,
        terms: &Terms<'_>,
    ) -> Result<PrivatePlan> {
        let days: BTreeSet<String> = self.days.iter().map(Date::to_string).collect();
        let is_wanted = |table: &CrowdTable| match table {
            CrowdTable::Ages | CrowdTable::Genders => terms.has_profile,
            _ => !table.is_of_network() || self.days.contains(&self.ordinary_day),
        };
        let families =
            CrowdTable::ALL.into_iter().filter(is_wanted).map(|table| self.family(table, terms));
        let families = families
            .collect::<Result<_, _>>()
            .map_err(|cause| Error::policy(Code::P05, cause.to_string()))?;
        let filters = [
            (CELL, BTreeSet::from([self.ordinary_day.to_string()])),
            (Dimension::PresentIn, self.districts.clone()),
            (Dimension::Day, days.clone()),
            (Dimension::Hour, self.hours.clone().map(|hour| hour.to_string()).collect()),
        ];
        let plan = PrivatePlan {
            subject: ledger::Subject::Question,
            edition: NonZeroU32::MIN,
            period: snapshot.period,
            snapshot: snapshot.about(View::Presence, Some(&days)),
            floor: terms.floor,
            rules: Rules::default(),
            view: View::Presence,
            filters: filters
                .map(|(dimension, bins)| Filter { dimension, bins: Vec::from_iter(bins) })
                .into(),
            selected: None,
            families,
            policy_hash: terms.policy_hash.to_owned(),
            codes: codes
                .clone()
                .with_days(snapshot.period)
                .confined(Dimension::Day, &days)
                .with_labels(CELL, self.labels(codes)),
            extends: None,
            tops_up: None,
        };
        plan.check()?;
        Ok(plan)
    }

    fn labels(&self, codes: &Codes) -> Vec<String> {
        let mut cells = vec![CrowdCell::Silent, CrowdCell::SeenOnce, CrowdCell::SeenAgain];
        for hour in build_up(&self.hours) {
            cells.extend([CrowdCell::SeenAt(hour), CrowdCell::SilentAt(hour)]);
        }
        for code in codes.list(Dimension::Lad).labels() {
            cells.extend([CrowdCell::Home(code), CrowdCell::Neighbour(code)]);
        }
        cells.extend(AGES.map(CrowdCell::Age));
        cells.extend(
            codes.list(Dimension::Gender).labels().iter().map(|code| CrowdCell::Gender(code)),
        );
        cells.into_iter().map(CrowdCell::label).collect()
    }

    fn family(&self, table: CrowdTable, terms: &Terms<'_>) -> Result<Family, OutOfRange> {
        let cells_of_person = match table {
            CrowdTable::Sightings => self.days.len(),
            CrowdTable::Hours | CrowdTable::NetworkHours => build_up(&self.hours).len(),
            _ => 1,
        };
        let part = |whole: u64| (whole * table.price_percent() / 100).max(1);
        let limit = CellLimit::new(cells_of_person.try_into().unwrap_or(u32::MAX))?;
        // The variance is L / 2ρ, so this price gives noise of the floor's size.
        let of_floor =
            500_000_000 * u64::from(limit.cells()) / u64::from(terms.floor.people()).pow(2);
        let most = if table.divides_a_total(self.days.len()) { of_floor.max(1) } else { u64::MAX };
        let marginal = Marginal {
            name: table.name().to_owned(),
            rows: true,
            by: Vec::new(),
            rho: Rho::from_nano(part(terms.count.rho.nano()).min(most))?,
            delta: Delta::from_atto(part(terms.count.delta.atto()))?,
            weights: None,
            sums: Vec::new(),
            quantiles: None,
        };
        Ok(Family {
            rows: vec![Dimension::Day, CELL],
            limit,
            quality: None,
            marginals: vec![marginal],
            remainders: Vec::new(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::policy::Within;

    #[test]
    fn no_accuracy_lets_one_table_give_the_hidden_cells_of_another() {
        let day = jiff::civil::date(2026, 10, 7);
        let gathering = Gathering {
            districts: BTreeSet::new(),
            hours: 19..22,
            days: [day].into(),
            ordinary_day: day,
        };
        for (within, floor) in Within::all().flat_map(|within| [(within, 50), (within, 200)]) {
            let count = Budget { rho: within.rho(CellLimit::ONE), delta: "1e-12".parse().unwrap() };
            let terms = Terms {
                count,
                floor: privacy::Floor::new(floor).unwrap(),
                policy_hash: "",
                has_profile: true,
            };
            for table in CrowdTable::ALL.into_iter().filter(|table| *table != CrowdTable::Hours) {
                let family = gathering.family(table, &terms).unwrap();
                let variance =
                    500_000_000 * u64::from(family.limit.cells()) / family.marginals[0].rho.nano();
                assert!(variance >= u64::from(floor).pow(2), "{table:?} within {within}");
            }
        }
    }
}
