//! Counts the events whose cell has no location: how many, on which days, and the first row of each cell.
//!
//! A wrong mapping can put anything into the cell column, including a phone number. The report therefore names a cell
//! only if the topology lists it, or if ten people used it and no subscriber has that id. Otherwise it gives the first
//! row. The report of a refused batch never names a cell that the topology does not list.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::record::calendar::Calendar;
use crate::record::rejection::Reason;

/// 10 people: a name that so many share is a place.
const PEOPLE_MIN: usize = 10;

/// 10,000 cells are counted separately; the events of others are counted together.
const CELLS_MAX: usize = 10_000;

/// 64 characters: the longest plausible name of a cell.
const NAME_MAX: usize = 64;

/// 20 cells are shown, those most missed.
const SHOWN_MAX: usize = 20;

/// Events without a place, by the cell that they name: as many as `unknown_cell`, `cell_not_valid`, `misplaced_cell`
/// and `ambiguous_cell` count.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct MissedCells {
    /// The cells most missed first.
    pub cells: Vec<MissedCell>,
    /// Events of further cells, and of none.
    pub others: u64,
}

/// A cell without a place on the days of its events.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct MissedCell {
    /// Its name; none where it might be somebody's number.
    pub cell: Option<String>,
    /// Why it has no place.
    pub reason: &'static str,
    /// Events that name it.
    pub events: u64,
    /// The first day on which one does, ISO date.
    pub first_day: String,
    /// The last.
    pub last_day: String,
    /// File and row of the first event.
    pub first_row: String,
}

/// An event without a place.
#[derive(Clone, Copy)]
pub struct Event {
    /// Why: the topology does not have its cell, or has no location for it on that day.
    pub reason: Reason,
    /// The day, by number.
    pub day: u8,
    /// Whose it is.
    pub person: u32,
    /// Its row in the file.
    pub row: u64,
}

/// What events without a place name.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Missed {
    cells: BTreeMap<Box<str>, Cell>,
    /// Events of no cell, or of cells beyond the limit.
    others: u64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Cell {
    reason: Reason,
    events: u64,
    first_day: u8,
    last_day: u8,
    /// File and row of the first event.
    place: (usize, u64),
    /// Whether a subscriber has this id.
    is_subscriber: bool,
    /// Ten of the people, ascending.
    people: Vec<u32>,
}

impl Missed {
    /// Counts an event that names `cell`.
    pub fn add(
        &mut self,
        cell: Option<&str>,
        event: Event,
        is_subscriber: impl FnOnce(&str) -> bool,
    ) {
        let Event { reason, day, person, row } = event;
        let Some(name) = cell.filter(|it| it.len() <= NAME_MAX) else {
            self.others += 1;
            return;
        };
        let new = |is_subscriber| Cell {
            reason,
            events: 1,
            first_day: day,
            last_day: day,
            place: (0, row),
            is_subscriber,
            people: vec![person],
        };
        let is_full = self.cells.len() >= CELLS_MAX;
        match self.cells.get_mut(name) {
            Some(known) => known.join(&new(known.is_subscriber)),
            None if is_full => self.others += 1,
            None => drop(self.cells.insert(name.into(), new(is_subscriber(name)))),
        }
    }

    /// Adds what was missed in the file with this number.
    pub fn join(&mut self, other: &Self, file: usize) {
        self.others += other.others;
        for (name, cell) in &other.cells {
            let cell = Cell { place: (file, cell.place.1), ..cell.clone() };
            let is_full = self.cells.len() >= CELLS_MAX;
            match self.cells.get_mut(name) {
                Some(known) => known.join(&cell),
                None if is_full => self.others += cell.events,
                None => drop(self.cells.insert(name.clone(), cell)),
            }
        }
    }

    /// The cells most missed, for the operator; `files` are the file names.
    #[must_use]
    pub fn report(&self, files: &[&str], calendar: &Calendar, is_refused: bool) -> MissedCells {
        let mut cells: Vec<(&Box<str>, &Cell)> = self.cells.iter().collect();
        cells.sort_by_key(|it| (Reverse(it.1.events), it.0));
        let shown = cells.iter().take(SHOWN_MAX).map(|(name, cell)| {
            let is_listed = cell.reason != Reason::UnknownCell;
            let is_place = cell.people.len() >= PEOPLE_MIN && !cell.is_subscriber && !is_refused;
            let date = |day| calendar.date(day).map_or_else(String::new, |it| it.to_string());
            let file = files.get(cell.place.0).copied().unwrap_or_default();
            MissedCell {
                cell: (is_listed || is_place).then(|| name.to_string()),
                reason: cell.reason.name(),
                events: cell.events,
                first_day: date(cell.first_day),
                last_day: date(cell.last_day),
                first_row: format!("{file} row {}", cell.place.1),
            }
        });
        let beyond = cells.iter().skip(SHOWN_MAX).map(|it| it.1.events).sum::<u64>();
        MissedCells { cells: shown.collect(), others: self.others + beyond }
    }
}

impl Cell {
    fn join(&mut self, other: &Self) {
        self.events += other.events;
        self.first_day = self.first_day.min(other.first_day);
        self.last_day = self.last_day.max(other.last_day);
        self.place = self.place.min(other.place);
        for person in &other.people {
            if let Err(at) = self.people.binary_search(person)
                && self.people.len() < PEOPLE_MIN
            {
                self.people.insert(at, *person);
            }
        }
    }
}
