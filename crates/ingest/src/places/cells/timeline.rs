//! Writes a list of cells into the month: where each cell is on each day, given what earlier lists said.
//!
//! (1) The list decides the days that it governs. (2) It fills other days on which a cell has no place. (3) A row that
//! begins inside the month holds from its own date. (4) A correction reaches back to the first day on which the cell was
//! at the listed place, or else to its last move.
//!
//! Take a cell that is at `A A B B` on four days. The list `C` of day 2 gives `A C B B`, the correction `C` gives
//! `A A C C`, and the correction `A` gives `A A A A`.

use super::{Cells, Deployment, Listed, NewCells};
use crate::record::calendar::ALWAYS;
use crate::record::calendar::{DaySet, days_of, runs};
use crate::record::sort_key::FIRST_DAY;

/// 500 m: more than a new survey of a mast changes.
pub const MOVED_M: f64 = 500.0;

/// A cell's place on each day; the deployments' own days are blanked, so that equal places compare equal.
type Timeline = [Option<Deployment>; 64];

/// What a list changes.
#[derive(Default)]
pub struct CellChanges {
    /// How many cells it places.
    pub listed: u64,
    /// How many of them are far from where they were on the same days.
    pub moved: u64,
    /// How many end, or move without a date to a place that no other list gives them.
    pub unexplained: u64,
    /// The days on which some cell leaves its place, however slightly.
    pub days_changed: DaySet,
    /// Those on which one moves far.
    pub days_moved: DaySet,
    /// How many cells get a place on days that the list does not govern.
    pub filled: u64,
    /// The days on which some cell gets a place.
    pub days_filled: DaySet,
}

impl NewCells<'_> {
    /// Replaces the rows of each cell by its whole month. `last_month` is for cells that `known` lacks.
    pub fn merge(
        &mut self,
        known: &Cells,
        last_month: &Cells,
        governed: DaySet,
        corrects: bool,
    ) -> CellChanges {
        let mut changes = CellChanges::default();
        let first_day = (FIRST_DAY..64).find(|day| governed >> day & 1 == 1);
        for (cell, listed) in &mut self.listed {
            let rows: Vec<Deployment> = listed.iter().map(|row| row.deployment).collect();
            let (stated, before) = (timeline(&rows), timeline(known.of_cell(cell)));
            let dated = rows
                .iter()
                .filter(|row| row.first_day > FIRST_DAY)
                .fold(0, |days, row| days | row.days());
            let mut decided = governed;
            if let Some(first_day) = first_day {
                let today = usize::from(first_day);
                decided |= dated & days_of((0, first_day));
                if corrects {
                    decided |= DaySet::MAX << start_of_error(&before[..today], stated[today]);
                }
                let earlier = before[today].or_else(|| timeline(last_month.of_cell(cell))[63]);
                let is_explained = stated[today].map_or(before[today].is_none(), |place| {
                    dated >> today & 1 == 1
                        || before
                            .iter()
                            .chain([&earlier])
                            .flatten()
                            .any(|other| !is_far(*other, place))
                });
                changes.unexplained += u64::from(earlier.is_some() && !is_explained);
            }
            let now: Timeline = std::array::from_fn(|day| {
                if decided >> day & 1 == 1 { stated[day] } else { before[day].or(stated[day]) }
            });
            changes.add(&before, &now, governed);
            if now != stated {
                let row = |deployment| Listed { file: 0, row: 0, dates: (None, None), deployment };
                *listed = deployments(&now).into_iter().map(row).collect();
            }
        }
        changes
    }
}

impl CellChanges {
    fn add(&mut self, before: &Timeline, now: &Timeline, governed: DaySet) {
        let (mut moved, mut filled): (DaySet, DaySet) = (0, 0);
        for day in (usize::from(FIRST_DAY)..64).filter(|day| before[*day] != now[*day]) {
            if let Some(place) = before[day] {
                self.days_changed |= 1 << day;
                moved |= u64::from(now[day].is_some_and(|other| is_far(place, other))) << day;
            } else {
                filled |= 1 << day;
            }
        }
        self.listed += 1;
        self.moved += u64::from(moved != 0);
        self.filled += u64::from(filled & !governed != 0);
        self.days_moved |= moved;
        self.days_filled |= filled;
    }
}

impl Cells {
    fn of_cell(&self, cell: &str) -> &[Deployment] {
        let found = self.by_cell.get(cell.as_bytes()).and_then(|(numbers, _)| {
            self.deployments
                .get(usize::try_from(numbers.start).ok()?..usize::try_from(numbers.end).ok()?)
        });
        found.unwrap_or_default()
    }
}

/// Rule (4), for the days before a correction. Without a place today, its rows are a history, and hold throughout.
fn start_of_error(past: &[Option<Deployment>], right: Option<Deployment>) -> usize {
    let Some(right) = right else { return 0 };
    let last_move = past.windows(2).rposition(|pair| pair[0] != pair[1]).map_or(0, |day| day + 1);
    past.iter().position(|place| *place == Some(right)).unwrap_or(last_move)
}

fn is_far(one: Deployment, other: Deployment) -> bool {
    one != other && one.point().distance_m(other.point()) > MOVED_M
}

fn timeline(rows: &[Deployment]) -> Timeline {
    let (first_day, last_day) = ALWAYS;
    std::array::from_fn(|day| {
        let row = rows.iter().find(|row| row.days() >> day & 1 == 1)?;
        Some(Deployment { first_day, last_day, ..*row })
    })
}

fn deployments(timeline: &Timeline) -> Vec<Deployment> {
    let (mut all, mut day) = (Vec::new(), 0);
    for stay in timeline.chunk_by(PartialEq::eq) {
        let days = runs(DaySet::MAX >> (64 - stay.len()) << day);
        all.extend(days.zip(stay[0]).map(|((first_day, last_day), place)| Deployment {
            first_day,
            last_day,
            ..place
        }));
        day += stay.len();
    }
    all
}
