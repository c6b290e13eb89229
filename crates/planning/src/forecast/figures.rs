//! The public and published figures that a forecast may use. The vault's own number of people is not among them.

use std::collections::BTreeMap;

use super::census::Expected;
use publication::dimension::{Codes, Dimension};
use publication::{Measure, Publication, View};
use reference::Level;
use support::float;
use vault::Snapshot;
use vault::population::Population;

use super::habits::VISITS_A_DAY;
use super::homes::Homes;
use super::model::Model;
use super::published::PublishedTable;

/// What the caller may know of a month.
pub struct Sources<'month> {
    /// The policy's number of customers, and the areas that it covers.
    pub people: Option<u32>,
    pub coverage: &'month [String],
    /// For its loaded days and public lists alone.
    pub snapshot: &'month Snapshot,
    pub codes: &'month Codes,
    pub census: Option<Population>,
    pub tables: Vec<PublishedTable>,
    /// Stored answers without conditions, which the caller could repeat for nothing.
    pub answers: Vec<Publication>,
}

/// The same, ready for forecasts.
pub struct PublicFigures<'month> {
    pub(super) model: Model<'month>,
    pub tables: Vec<PublishedTable>,
    /// Where the number of customers is from.
    pub(super) source: String,
    /// Whether there may be many more customers than it says.
    pub(super) is_lower_bound: bool,
}

impl<'month> PublicFigures<'month> {
    /// `None` if nothing says how many customers there are.
    #[must_use]
    pub fn of(sources: Sources<'month>) -> Option<Self> {
        let Sources { people, coverage, snapshot, codes, census, tables, answers } = sources;
        let geography = &*snapshot.geography;
        let census = Expected::new(1, geography, census.as_ref(), coverage);
        let members: BTreeMap<_, _> =
            Level::ALL.into_iter().map(|it| (it, geography.members(it))).collect();
        let shares: Vec<f64> = geography
            .sectors
            .iter()
            .map(|it| census.people(&[Dimension::Sector], &[&it.code]).unwrap_or_default())
            .collect();
        // The census spreads each published place over its sectors, and a finer table overrides a coarser one.
        let (mut customers, mut source) = (vec![0.0; shares.len()], None);
        for home in [Dimension::Lad, Dimension::Area, Dimension::District] {
            let Some(table) =
                tables.iter().find(|it| it.view == View::Subscriber && it.by == [home])
            else {
                continue;
            };
            let level = home.level()?;
            for (labels, people) in BTreeMap::from_iter(table.figures("people")) {
                let Some(sectors) =
                    geography.position(level, &labels[0]).map(|at| &members[&level][at])
                else {
                    continue;
                };
                let all = sectors.iter().map(|at| shares[*at]).sum::<f64>().max(f64::MIN_POSITIVE);
                for at in sectors {
                    customers[*at] = people * (shares[*at] / all);
                }
                source.get_or_insert_with(|| name(table));
            }
        }
        let is_lower_bound = source.is_none() && people.is_none();
        let source = if let Some(source) = source {
            source
        } else {
            let stated = people.map(|it| (f64::from(it), "the number of customers"));
            let (all, source) = stated.or_else(|| {
                Some((answers.iter().map(people_at_least).reduce(f64::max)?, "earlier answers"))
            })?;
            customers = shares.iter().map(|it| it * all).collect();
            source.to_owned()
        };
        let homes = Some(Homes::new(geography, &customers)).filter(|it| it.customers > 0.0)?;
        let visits_a_day = visits_a_day(&tables).map_or(VISITS_A_DAY, |all| all / homes.customers);
        Some(Self {
            model: Model { snapshot, codes, census, homes, members, visits_a_day },
            tables,
            source,
            is_lower_bound,
        })
    }

    #[must_use]
    pub const fn customers(&self) -> f64 {
        self.model.homes.customers
    }
}

pub(super) fn name(table: &PublishedTable) -> String {
    format!("released.{} of {}", table.manifest().product, table.manifest().period)
}

/// The people of an answer's first table: their sum if each is in one cell, or else those of its largest cell.
fn people_at_least(answer: &Publication) -> f64 {
    let rows = &answer.sheet.rows;
    let cells = rows
        .iter()
        .filter(|it| it.level == rows[0].level)
        .filter_map(|it| Some(float(it.people?.value)));
    if answer.sheet.keys.iter().all(|it| it.partitions_people()) {
        cells.sum()
    } else {
        cells.fold(0.0, f64::max)
    }
}

/// The published visits of all customers on a day.
fn visits_a_day(tables: &[PublishedTable]) -> Option<f64> {
    let has_visits = |it: &&PublishedTable| {
        it.view == View::Visit
            && it.release.is_whole()
            && it.record.sums.iter().any(|it| it.measure == Measure::Rows)
    };
    let table = tables.iter().filter(has_visits).min_by_key(|it| it.record.cells_in_code_list)?;
    let visits: f64 = table.figures(Measure::Rows.name()).values().sum();
    Some(visits / float(table.manifest().days()?.loaded)).filter(|it| *it > 0.0)
}
