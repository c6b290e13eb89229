//! Reads the counts of an event from the published tables of its plan.

use std::collections::HashMap;

use engine::publish::Weigher;
use error::{Code, Error, Result};
use estimator::crowd::{Groups, HomeWeights, excess, too_small};
use jiff::civil::Date;
use planning::plan::PrivatePlan;
use planning::plan::crowd::{AGES, CELL, CrowdCell, CrowdTable, build_up};
use publication::crowd::Recaptures;
use publication::dimension::Dimension;
use publication::{Publication, Ratio, Row, Sheet, Words};
use support::float;

use super::counts::{EventCounts, LOST_SHARE_HIDING, clock};
use super::request::EventRequest;

/// The cells of one day.
pub struct DayTables<'answer> {
    answer: &'answer Publication,
    /// The published rows, by table and label.
    rows: HashMap<[&'answer str; 2], &'answer Row>,
    /// The share of the event's hours in which the venue's masts had failed or were shut.
    lost_share: f64,
}

impl<'answer> DayTables<'answer> {
    pub fn new(answer: &'answer Publication, day: Date) -> Self {
        let (sheet, day) = (&answer.sheet, day.to_string());
        let label = |row: &'answer Row, dimension| {
            sheet
                .keys
                .iter()
                .position(|key| *key == dimension)
                .map_or("", |at| row.labels[at].as_str())
        };
        let of_day = || sheet.rows.iter().filter(|row| label(row, Dimension::Day) == day);
        let published = of_day().filter(|row| row.people.is_some());
        Self {
            answer,
            rows: published.map(|row| ([row.level.as_str(), label(row, CELL)], row)).collect(),
            lost_share: of_day().next().map_or(0.0, |row| sheet.outage(row)),
        }
    }

    fn people(&self, table: CrowdTable, cell: CrowdCell<'_>) -> Option<Ratio> {
        self.rows.get(&[table.name(), &cell.label()])?.people.map(Ratio::from)
    }

    fn threshold(&self, table: CrowdTable) -> f64 {
        let record =
            self.answer.manifest.marginals.iter().find(|record| record.name == table.name());
        record.map_or(0.0, |record| float(record.threshold))
    }

    /// The people of a cell, published or not. Small groups are far more often near none than near the threshold.
    fn people_or_few(&self, table: CrowdTable, cell: CrowdCell<'_>) -> Ratio {
        let threshold = self.threshold(table);
        self.people(table, cell).unwrap_or_else(|| too_small(threshold, threshold / 4.0))
    }

    fn recaptures(&self, table: CrowdTable) -> Recaptures {
        Recaptures {
            once: self.people_or_few(table, CrowdCell::SeenOnce),
            again: self.people_or_few(table, CrowdCell::SeenAgain),
        }
    }

    fn shows_anybody(&self, table: CrowdTable) -> bool {
        [CrowdCell::SeenOnce, CrowdCell::SeenAgain]
            .into_iter()
            .any(|cell| self.people(table, cell).is_some())
    }

    /// The network's active phones in an hour; where they are too few for a cell, the `customers` who are not silent.
    fn active_at(&self, hour: u8, customers: Ratio) -> Option<Ratio> {
        let not_silent = || {
            Some(excess(
                customers,
                self.people(CrowdTable::NetworkHours, CrowdCell::SilentAt(hour))?,
            ))
        };
        self.people(CrowdTable::NetworkHours, CrowdCell::SeenAt(hour))
            .or_else(not_silent)
            .filter(|people| people.lo > 0.0)
    }

    /// The share of a home's customers who counted as at the venue, and live near it.
    fn counted_at_home(&self, code: &str) -> Option<f64> {
        let neighbours = self.people(CrowdTable::NetworkHomes, CrowdCell::Neighbour(code))?.value;
        Some(
            neighbours
                / (neighbours
                    + self.people(CrowdTable::NetworkHomes, CrowdCell::Home(code))?.value),
        )
    }

    /// The network's customers with an address, by local authority.
    fn homes(&self, plan: &PrivatePlan) -> Groups {
        let of_home = |code: &String| {
            let cells = [CrowdCell::Home(code), CrowdCell::Neighbour(code)];
            let parts = cells.map(|cell| self.people(CrowdTable::NetworkHomes, cell));
            parts
                .iter()
                .any(Option::is_some)
                .then(|| (code.clone(), Ratio::sum(parts.into_iter().flatten())))
        };
        plan.codes.list(Dimension::Lad).labels().iter().filter_map(of_home).collect()
    }

    /// Weighs the network's customers as an answer by home authority would be.
    fn weights(&self, plan: &PrivatePlan, weigher: &Weigher) -> Option<HomeWeights> {
        let mut words = Words::default();
        let rows = plan.codes.list(Dimension::Lad).labels().iter().filter_map(|code| {
            let label = CrowdCell::Home(code).label();
            let row: &Row = self.rows.get(&[CrowdTable::NetworkHomes.name(), &label])?;
            Some(Row { labels: [words.of(code)].into(), ..row.clone() })
        });
        let customers =
            Sheet { keys: vec![Dimension::Lad], rows: rows.collect(), ..self.answer.sheet.clone() };
        let adults = weigher
            .weigh(&PrivatePlan { filters: Vec::new(), ..plan.clone() }, &customers)
            .applied_to(&customers);
        let groups = |sheet: &Sheet| -> Groups {
            sheet
                .rows
                .iter()
                .filter_map(|row| Some((row.labels[0].as_str().to_owned(), row.people?.into())))
                .collect()
        };
        HomeWeights::new(&groups(&adults), &groups(&customers))
    }
}

/// The counts of an event from the tables of its two days. `plan` is that of the ordinary one.
///
/// # Errors
/// `I52` if failed masts may be why the ordinary day shows nobody.
pub fn counts(
    request: &EventRequest,
    event: &DayTables<'_>,
    ordinary: &DayTables<'_>,
    plan: &PrivatePlan,
    weigher: Option<&Weigher>,
) -> Result<EventCounts> {
    let hides_only_small = ordinary.lost_share < event.lost_share + LOST_SHARE_HIDING;
    if !hides_only_small && !ordinary.shows_anybody(CrowdTable::Sightings) {
        let what = format!(
            "the count at the venue on {} is withheld and may be large, so no crowd can be told from the ordinary day",
            request.ordinary_day
        );
        return Err(
            Error::input(Code::I52, what).remedy("name another ordinary day (--ordinary-day)")
        );
    }
    let [on_the_day, usually] = [event, ordinary].map(|day| day.recaptures(CrowdTable::Sightings));
    let crowd = Recaptures {
        once: excess(on_the_day.once, usually.once),
        again: excess(on_the_day.again, usually.again),
    };
    let beyond_usual = |table: CrowdTable, cell: CrowdCell<'_>, label: &str| {
        let people = event.people(table, cell)?;
        let likely = people.value * usually.seen().value / on_the_day.seen().value;
        let hidden = hides_only_small.then(|| too_small(ordinary.threshold(table), likely / 2.0));
        Some((label.to_owned(), excess(people, ordinary.people(table, cell).or(hidden)?)))
    };
    let network = ordinary.recaptures(CrowdTable::NetworkSightings);
    let silent = ordinary.people_or_few(CrowdTable::NetworkSightings, CrowdCell::Silent);
    let customers = Ratio::sum([network.seen(), silent]);
    // Without a figure of those who were seen again, the crowd could have any size.
    let has_size = event.people(CrowdTable::Sightings, CrowdCell::SeenAgain).is_some()
        && ordinary.shows_anybody(CrowdTable::NetworkSightings);
    let (hours, codes) =
        (build_up(&request.hours), |dimension| plan.codes.list(dimension).labels().iter());
    let homes = ordinary.homes(plan);
    let with_address = weigher.map_or_else(
        // Without weights, whoever is in no published home passes for somebody without an address.
        || {
            let in_homes: f64 = homes.values().map(|people| people.value).sum();
            homes.keys().map(|home| (home.clone(), (in_homes / customers.value).min(1.0))).collect()
        },
        |weigher| weigher.shares_with_address(&plan.codes),
    );
    let weights = weigher
        .filter(|_| request.is_weighted)
        .map_or(Some(HomeWeights::of_customers()), |weigher| ordinary.weights(plan, weigher));
    Ok(EventCounts {
        weights: weights.map(|weights| weights.with_addresses(with_address, &homes)),
        seen: event.shows_anybody(CrowdTable::Sightings).then(|| crowd.seen()),
        customers: crowd
            .crowd(request.hours.end - request.hours.start, network, silent)
            .filter(|_| has_size),
        by_hour: hours
            .clone()
            .filter_map(|hour| {
                beyond_usual(CrowdTable::Hours, CrowdCell::SeenAt(hour), &clock(hour))
            })
            .collect(),
        anywhere_by_hour: hours
            .filter_map(|hour| Some((clock(hour), ordinary.active_at(hour, customers)?)))
            .collect(),
        homes: codes(Dimension::Lad)
            .filter_map(|code| beyond_usual(CrowdTable::Homes, CrowdCell::Home(code), code))
            .collect(),
        ages: AGES
            .into_iter()
            .filter_map(|band| beyond_usual(CrowdTable::Ages, CrowdCell::Age(band), band))
            .collect(),
        genders: codes(Dimension::Gender)
            .filter_map(|code| beyond_usual(CrowdTable::Genders, CrowdCell::Gender(code), code))
            .collect(),
        counted_at_home: Some(
            codes(Dimension::Lad)
                .filter_map(|code| Some((code.clone(), ordinary.counted_at_home(code)?)))
                .collect(),
        ),
        has_outage: event.lost_share + ordinary.lost_share > 0.0,
        answers: [event, ordinary].map(|day| day.answer.manifest.id.clone()).into(),
    })
}
