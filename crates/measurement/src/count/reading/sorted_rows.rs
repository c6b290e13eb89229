//! Vault tables that are sorted by person: their people, a cursor over their rows, and each row as one number.
//!
//! A table that is not sorted is a fault, never a wrong count.

use std::ops::Range;
use std::path::Path;

use arrow::array::{ArrowPrimitiveType, AsArray, RecordBatch};
use arrow::datatypes::{UInt8Type, UInt16Type, UInt32Type};
use error::{Error, Result};
use serde::{Deserialize, Serialize};

use super::scan::Batches;
use crate::count::rows::person::Person;
use crate::count::rows::row_map::{Columns, Detail, ROW_BITS, presence_cell};
use crate::count::stopped;
use vault::homes::{self, EarlierHome};
use vault::people::Attributes;

/// How a row of a table names its cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RowKind {
    /// `presence` of one day: district and hour, with the kind of that day.
    Presence {
        /// Saturday or Sunday.
        weekend: bool,
    },
    /// `visit` or `presence` of one day, in detail: a site, its hour and its minutes, or a district and the hour. In the place of a
    /// site may stand a count of other records (`vault/visit.rs`).
    Detailed {
        /// Saturday, Sunday or a holiday.
        weekend: bool,
        /// The position of the day in the period.
        day: u8,
        /// Whether its place is a site, and not a district.
        is_of_web: bool,
        /// The columns that are read in addition to person and place.
        columns: Columns,
    },
    /// `presence` of one day with its activity: a row in detail for each service that was used.
    Activity {
        /// Saturday, Sunday or a holiday.
        weekend: bool,
        /// The position of the day in the period.
        day: u8,
    },
    /// The segments of one day.
    Stay,
    /// The homes of earlier months, packed.
    EarlierHomes,
}

impl RowKind {
    /// The columns that are read.
    #[must_use]
    pub fn columns(self) -> Vec<&'static str> {
        match self {
            Self::Presence { .. } => vec!["person", "district", "hour"],
            Self::Detailed { is_of_web, columns, .. } => {
                ["person", if is_of_web { "site" } else { "district" }]
                    .into_iter()
                    .chain(columns.names())
                    .collect()
            }
            Self::Activity { .. } => {
                vec!["person", "district", "hour", "calls", "texts", "kilobytes"]
            }
            // Its file says which columns a day has.
            Self::Stay => Vec::new(),
            Self::EarlierHomes => homes::COLUMNS.map(|it| it.0).to_vec(),
        }
    }

    /// The kind whose rows serve both; `None` if they differ in more than the columns that are read.
    #[must_use]
    pub fn widened(mut self, mut other: Self) -> Option<Self> {
        if let (Self::Detailed { columns: own, .. }, Self::Detailed { columns: more, .. }) =
            (&mut self, &mut other)
        {
            *own = Columns { hour: own.hour || more.hour, minutes: own.minutes || more.minutes };
            *more = *own;
        }
        (self == other).then_some(self)
    }

    /// Appends some rows of a batch as `(person - first) << ROW_BITS | cell`.
    ///
    /// # Errors
    /// `F04` when the batch lacks a column.
    pub fn pack(
        self,
        (batch, rows): (&RecordBatch, Range<usize>),
        first: u32,
        out: &mut Vec<u64>,
    ) -> Result<()> {
        let bytes = |name| column::<UInt8Type>(batch, name).map(|it| &it[rows.clone()]);
        let short = |name| column::<UInt16Type>(batch, name).map(|it| &it[rows.clone()]);
        let long = |name| column::<UInt32Type>(batch, name).map(|it| &it[rows.clone()]);
        let people = long("person")?.iter().map(|it| u64::from(it - first) << ROW_BITS);
        match self {
            Self::Presence { weekend } => {
                let cells = short("district")?.iter().zip(bytes("hour")?);
                let cells = cells.map(|it| u64::from(presence_cell(*it.0, *it.1, weekend)));
                out.extend(people.zip(cells).map(|it| it.0 | it.1));
            }
            Self::Activity { weekend, day } => {
                let (district, hour) = (short("district")?, bytes("hour")?);
                let used = [long("calls")?, long("texts")?, long("kilobytes")?];
                for (row, person) in people.enumerate() {
                    let (place, hour) = (district[row], hour[row]);
                    let at = Detail { place, weekend, day, hour, minutes: 0 };
                    out.extend(at.of_activity(used.map(|it| it[row])).map(|it| person | it));
                }
            }
            Self::EarlierHomes => {
                let homes = short(homes::COLUMNS[1].0)?.iter().zip(bytes(homes::COLUMNS[2].0)?);
                let homes = homes.map(|it| EarlierHome::of(*it.0, *it.1).pack());
                out.extend(people.zip(homes).map(|it| it.0 | it.1));
            }
            Self::Stay => return Err(stopped(&"sightings are not packed")),
            Self::Detailed { weekend, day, is_of_web, columns } => {
                let (none, before) = (Detail::default(), out.len());
                let of_day = Detail { weekend, day, ..none }.pack();
                out.extend(people.map(|it| it | of_day));
                let out = &mut out[before..];
                if is_of_web {
                    // A number that is too large for any list remains unlisted.
                    let place = |site| u16::try_from(site).unwrap_or(u16::MAX);
                    add(out, long("site")?, |it| Detail { place: place(it), ..none });
                } else {
                    add(out, short("district")?, |place| Detail { place, ..none });
                }
                if columns.hour {
                    add(out, bytes("hour")?, |hour| Detail { hour, ..none });
                }
                if columns.minutes {
                    add(out, short("minutes")?, |minutes| Detail { minutes, ..none });
                }
            }
        }
        Ok(())
    }
}

/// Adds the values of a column to as many rows in detail.
fn add<T: Copy>(rows: &mut [u64], values: &[T], part: impl Fn(T) -> Detail) {
    rows.iter_mut().zip(values).for_each(|(row, own)| *row |= part(*own).pack());
}

/// Replaces `people` by those of a batch that lie in `range`, and returns their ordinals, if it has any.
///
/// # Errors
/// `F04` unless they are consecutive, from `next` on.
pub fn people_of(
    batch: &RecordBatch,
    (range, next): (&Range<u32>, Option<u32>),
    people: &mut Vec<Person>,
) -> Result<Option<Range<u32>>> {
    let ordinals = column::<UInt32Type>(batch, "person")?;
    let [from, to] = [range.start, range.end].map(|edge| ordinals.partition_point(|it| *it < edge));
    let Some(own @ (&[first, .., last] | &[first @ last])) = ordinals.get(from..to) else {
        return Ok(None);
    };
    if !own.iter().copied().eq(first..=last) || next.is_some_and(|it| it != first) {
        return Err(unsorted("people"));
    }
    let token = column::<UInt32Type>(batch, "token")?;
    let known = Attributes::of(&batch.slice(from, to - from), Path::new("people"))?;
    people.clear();
    // The code lists of a geography end with the largest number of its column.
    let unknown =
        if column::<UInt32Type>(batch, "sector").is_ok() { u32::MAX } else { u16::MAX.into() };
    let known = known.into_iter().map(|it| Attributes { sector: it.sector.min(unknown), ..it });
    people.extend(token[from..to].iter().zip(known).map(|(token, it)| Person::new(*token, it)));
    if let Some(marks) = vault::movers::marks(batch, Path::new("people"))? {
        for (person, mark) in people.iter_mut().zip(&marks[from..to]) {
            person.has_moved = *mark != 0;
        }
    }
    Ok(Some(first..last.saturating_add(1)))
}

/// 16 ordinals fill a line of the cache.
const RUN: usize = 16;

/// Reads the rows of one table in step with the blocks of people.
pub struct RowCursor<'file> {
    batches: Batches<'file>,
    /// The batch at hand, and its first row that was not taken.
    batch: Option<(RecordBatch, usize)>,
    last: u32,
}

impl<'file> RowCursor<'file> {
    pub const fn new(batches: Batches<'file>) -> Self {
        Self { batches, batch: None, last: 0 }
    }

    /// Calls `each` with the rows of the `wanted` people, batch by batch; drops those of earlier people.
    ///
    /// # Errors
    /// `F04` when the table cannot be read or is not sorted, or `each` fails.
    pub fn take(
        &mut self,
        wanted: &Range<u32>,
        mut each: impl FnMut(&RecordBatch, Range<usize>) -> Result<()>,
    ) -> Result<()> {
        while let Some((batch, at)) = self.next()? {
            let people = column::<UInt32Type>(&batch, "person")?;
            // The batch has left the caches since the last block, so a binary search would wait at every step.
            let first_from = |person: u32, from: usize| {
                let runs = people[from..]
                    .as_chunks::<RUN>()
                    .0
                    .iter()
                    .take_while(|run| run[RUN - 1] < person);
                let from = from + RUN * runs.count();
                from + people[from..].iter().take_while(|earlier| **earlier < person).count()
            };
            let begin = first_from(wanted.start, at);
            let end = first_from(wanted.end, begin);
            each(&batch, begin..end).map_err(|cause| stopped(&cause.what()))?;
            if end < people.len() {
                self.batch = Some((batch, end));
                break;
            }
        }
        Ok(())
    }

    fn next(&mut self) -> Result<Option<(RecordBatch, usize)>> {
        if self.batch.is_some() {
            return Ok(self.batch.take());
        }
        let Some(batch) = self.batches.next().transpose()? else { return Ok(None) };
        let people = column::<UInt32Type>(&batch, "person")?;
        if !people.is_sorted() || people.first().is_some_and(|it| *it < self.last) {
            return Err(unsorted("rows"));
        }
        self.last = people.last().copied().unwrap_or(self.last);
        Ok(Some((batch, 0)))
    }
}

/// The values of a column.
///
/// # Errors
/// `F04` when it is missing, or of another type.
pub fn column<'batch, T: ArrowPrimitiveType>(
    batch: &'batch RecordBatch,
    name: &str,
) -> Result<&'batch [T::Native]> {
    let own = batch.column_by_name(name).and_then(|it| it.as_primitive_opt::<T>());
    let wrong = || stopped(&format!("column {name} of a vault table has a wrong type"));
    own.map(|it| &it.values()[..]).ok_or_else(wrong)
}

fn unsorted(what: &str) -> Error {
    stopped(&format!("the {what} of a vault table are not sorted by person"))
}
