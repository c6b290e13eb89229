//! From one person's presence to the cells of an event's plan. Proof: ../../../../planning/src/plan/crowd.md.

use std::collections::HashMap;
use std::ops::Range;

use planning::plan::PrivatePlan;
use planning::plan::crowd::{
    AGE_OF_BAND, AGES, CELL, CrowdCell, CrowdTable, Gathering, REACH_M, build_up,
};
use publication::dimension::{Dimension, NOWHERE, UNKNOWN};
use reference::{Geography, Point, Sector};
use serde::{Deserialize, Serialize};

use crate::count::rows::person::Person;
use crate::count::rows::row_map::{numbered, part};

/// The position of a label on the plan's list of cells.
type Label = u64;

/// Finds the cells of one person after another.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct CrowdCells {
    /// The table of each family.
    tables: Vec<CrowdTable>,
    /// The plan's days, as positions in the month.
    days: Vec<usize>,
    /// Which of them is the ordinary one.
    ordinary: Option<usize>,
    /// A bit for each hour of the event.
    event_hours: u32,
    /// By the number of a district: whether it is of the venue; none outside the coverage.
    districts: Vec<Option<bool>>,
    /// By the number of a sector.
    homes: Vec<Home>,
    /// Whether people without a known home are customers of the network. Under a coverage they are mostly elsewhere, and would pass for silent.
    has_all_customers: bool,
    labels: Labels,
    /// Only room.
    rows: Vec<u64>,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
struct Home {
    district: usize,
    is_covered: bool,
    authority: Option<Label>,
    /// Present if masts of the venue's districts may serve it.
    as_neighbour: Option<Label>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
struct Labels {
    /// How many there are.
    count: u64,
    /// Seen in no hour, in one, and in more.
    sightings: [Label; 3],
    hours: Vec<HourLabels>,
    /// By the stored value.
    ages: Vec<Label>,
    genders: Vec<Label>,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
struct HourLabels {
    bit: u32,
    seen: Label,
    silent: Label,
}

/// The hours in which one person was seen, each as a bit.
#[derive(Default)]
struct SeenHours {
    /// On each day of the plan.
    at_venue: [u32; 2],
    /// On the ordinary day.
    anywhere: u32,
    /// Whether the phone was seen at all in the month.
    is_in_use: bool,
}

impl CrowdCells {
    /// `None` unless the plan is of an event.
    pub fn of(plan: &PrivatePlan, land: &Geography) -> Option<Self> {
        let (event, codes) = (Gathering::of(plan)?, &plan.codes);
        let positions: HashMap<&String, Label> =
            codes.list(CELL).labels().iter().zip(0..).collect();
        let label = |cell: CrowdCell<'_>| positions[&cell.label()];
        let listed = land.districts.iter().zip(codes.list(Dimension::PresentIn).positions());
        let districts: Vec<Option<bool>> = listed
            .map(|(district, position)| {
                (*position != NOWHERE).then(|| event.districts.contains(&district.code))
            })
            .collect();
        let middle = |sector: &Sector| Point::new(sector.lat, sector.lon);
        let venue: Vec<&Sector> = land
            .sectors
            .iter()
            .filter(|sector| districts[usize::from(sector.district)] == Some(true))
            .collect();
        let authorities = codes.list(Dimension::Lad);
        let home = |(sector, position): (&Sector, &u32)| {
            let code = usize::try_from(*position)
                .ok()
                .and_then(|at| authorities.labels().get(at))
                .filter(|code| *code != UNKNOWN);
            // Nobody counts in their own district, so only the masts of another can take a home for the venue.
            let is_near = venue.iter().any(|other| {
                other.district != sector.district
                    && middle(other).distance_m(middle(sector)) <= REACH_M
            });
            Home {
                district: sector.district.into(),
                is_covered: districts[usize::from(sector.district)].is_some(),
                authority: code.map(|code| label(CrowdCell::Home(code))),
                as_neighbour: code
                    .filter(|_| is_near)
                    .map(|code| label(CrowdCell::Neighbour(code))),
            }
        };
        let of_hour = |hour| HourLabels {
            bit: 1_u32 << hour,
            seen: label(CrowdCell::SeenAt(hour)),
            silent: label(CrowdCell::SilentAt(hour)),
        };
        let named = |name: &str| CrowdTable::ALL.into_iter().find(|table| table.name() == name);
        Some(Self {
            tables: plan.marginals().filter_map(|(_, table)| named(&table.name)).collect(),
            days: event
                .days
                .iter()
                .take(2)
                .map(|day| usize::from(day.day().unsigned_abs()) - 1)
                .collect(),
            ordinary: event.days.iter().take(2).position(|day| *day == event.ordinary_day),
            event_hours: bits(event.hours.clone()),
            homes: land.sectors.iter().zip(authorities.positions()).map(home).collect(),
            has_all_customers: codes.coverage().is_empty(),
            labels: Labels {
                count: plan.cells_of(&[CELL]),
                sightings: [CrowdCell::Silent, CrowdCell::SeenOnce, CrowdCell::SeenAgain]
                    .map(label),
                hours: build_up(&event.hours).map(of_hour).collect(),
                ages: AGE_OF_BAND.map(|band| label(CrowdCell::Age(AGES[band]))).into(),
                genders: codes
                    .list(Dimension::Gender)
                    .labels()
                    .iter()
                    .map(|code| label(CrowdCell::Gender(code)))
                    .collect(),
            },
            districts,
            rows: Vec::new(),
        })
    }

    /// The numbered rows of a person with this presence in detail.
    pub fn rows(&mut self, person: Person, presence: &[u64]) -> &[u64] {
        let home = self.homes.get(person.stored(Dimension::Sector)).copied();
        let (seen, labels) = (self.seen_hours(home, presence), &self.labels);
        // Whoever is there on both days adds nothing to their difference.
        let only_day = |hours: u32| match seen.at_venue.map(|of_day| of_day & hours != 0) {
            [true, false] => Some(0),
            [false, true] => Some(1),
            _ => None,
        };
        let how_often = |hours: u32| match (hours & self.event_hours).count_ones() {
            0 => labels.sightings[0],
            1 => labels.sightings[1],
            _ => labels.sightings[2],
        };
        let was_there = |day: &usize| seen.at_venue[*day] & self.event_hours != 0;
        let is_customer =
            seen.is_in_use && (self.has_all_customers || home.is_some_and(|home| home.is_covered));
        let (came, ordinary) = (only_day(self.event_hours), self.ordinary.filter(|_| is_customer));
        self.rows.clear();
        for (family, table) in (0..).zip(&self.tables) {
            let mut add = |day: Option<usize>, label: Option<Label>| {
                let cell =
                    day.zip(label).map(|(day, label)| u64::from(day > 0) * labels.count + label);
                self.rows.extend(cell.map(|cell| numbered(family, cell, 0)));
            };
            match table {
                CrowdTable::Sightings => {
                    for day in (0..2).filter(was_there) {
                        add(Some(day), Some(how_often(seen.at_venue[day])));
                    }
                }
                CrowdTable::Homes => add(came, home.and_then(|home| home.authority)),
                CrowdTable::Hours => {
                    for hour in &labels.hours {
                        add(only_day(hour.bit), Some(hour.seen));
                    }
                }
                CrowdTable::Ages => {
                    add(came, labels.ages.get(usize::from(person.age_band)).copied());
                }
                CrowdTable::Genders => {
                    add(came, labels.genders.get(usize::from(person.gender)).copied());
                }
                CrowdTable::NetworkSightings => add(ordinary, Some(how_often(seen.anywhere))),
                CrowdTable::NetworkHours => {
                    for hour in &labels.hours {
                        add(
                            ordinary,
                            Some(if seen.anywhere & hour.bit == 0 {
                                hour.silent
                            } else {
                                hour.seen
                            }),
                        );
                    }
                }
                CrowdTable::NetworkHomes => {
                    let counts_as_there = ordinary.as_ref().is_some_and(was_there);
                    add(
                        ordinary,
                        home.and_then(|home| {
                            home.as_neighbour.filter(|_| counts_as_there).or(home.authority)
                        }),
                    );
                }
            }
        }
        &self.rows
    }

    /// Nobody is at the venue in the district where they live. Residents are seen there on any day, so a spectator from
    /// the next district would else be no excess.
    fn seen_hours(&self, home: Option<Home>, presence: &[u64]) -> SeenHours {
        let mut seen = SeenHours::default();
        for &row in presence {
            let district = part(row, Dimension::PresentIn);
            let Some(&Some(is_of_venue)) = self.districts.get(district) else { continue };
            seen.is_in_use = true;
            let Some(day) = self.days.iter().position(|day| *day == part(row, Dimension::Day))
            else {
                continue;
            };
            let hour = 1 << part(row, Dimension::Hour);
            if Some(day) == self.ordinary {
                seen.anywhere |= hour;
            }
            if is_of_venue && home.is_none_or(|home| home.district != district) {
                seen.at_venue[day] |= hour;
            }
        }
        seen
    }
}

fn bits(hours: Range<u8>) -> u32 {
    hours.map(|hour| 1 << hour).sum()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::count::rows::row_map::{Detail, RowMap};

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn nobody_has_more_cells_than_the_limits_of_the_plan_keep(
            sightings in prop::collection::vec((0..3_u16, 0..3_u8, 15..24_u8), 0..40),
            sector in 0..2_u32,
        ) {
            let hours = (16..24).map(|hour| HourLabels { bit: 1_u32 << hour, seen: hour, silent: hour + 8 }).collect();
            let mut cells = CrowdCells {
                tables: CrowdTable::ALL.into(),
                days: vec![0, 2],
                ordinary: Some(0),
                event_hours: bits(19..22),
                districts: vec![Some(true), Some(true), Some(false)],
                homes: vec![Home { district: 1, is_covered: true, authority: Some(3), as_neighbour: Some(4) }],
                has_all_customers: true,
                labels: Labels { count: 32, sightings: [0, 1, 2], hours, ages: vec![5], genders: vec![6] },
                rows: Vec::new(),
            };
            let presence: Vec<u64> = sightings.into_iter().map(|(place, day, hour)| Detail { place, day, hour, ..Detail::default() }.pack()).collect();
            let rows = cells.rows(Person { sector, ..Person::FIRST }, &presence);
            for (family, limit) in (0..).zip([2, 1, 8, 1, 1, 1, 8, 1]) {
                prop_assert!(rows.iter().filter_map(|row| RowMap::Numbered(family).cell(*row)).count() <= limit);
            }
        }
    }
}
