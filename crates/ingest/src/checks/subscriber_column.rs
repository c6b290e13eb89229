//! Refuses events and web records whose subscribers are times or numbers of rows, before anything is loaded.
//!
//! Each file is judged by itself, since rows may be numbered anew in each. The small files of a mapping are also judged
//! together. Only a suspected file is read beyond its first rows. No message shows an id.

use std::collections::{BTreeMap, BTreeSet};

use error::{Code, Error, Result};

use crate::mapping::{Mapping, together};
use crate::readers::infer::headings::{heading_of, is_of_one_person};
use crate::readers::rows::{
    Chunk, SourceRows, column_names, sample, text_of, value_of, without_nought,
};
use crate::record::fields::{events, web};
use crate::record::id_patterns::{Heading, IDS_MIN, Returns, Sighting, Suspicion};
use crate::record::network_codes::country_of;
use crate::record::schema::Class;
use crate::sources::discovery::SourceFile;

/// 4,096 rows are read at a time, and show a pattern.
const SAMPLE_ROWS: usize = 1 << 12;

/// Checks the files of a batch.
///
/// # Errors
/// `I33` when ids do not behave like people; as [`SourceRows::open`].
pub fn check(files: &[SourceFile]) -> Result<()> {
    let mut small = BTreeMap::<&str, Vec<&SourceFile>>::new();
    // Rows from the quarantine are a few of a file that has passed.
    let whole = files.iter().filter(|it| it.mapping.class.is_of_days() && it.only.is_none());
    for file in whole.filter(|it| it.mapping.ids_are_people.is_none()) {
        let first_rows = FirstRows::of(&[file])?;
        if first_rows.ids < IDS_MIN {
            small.entry(&file.mapping.name).or_default().push(file);
        } else {
            judge(&[file], &first_rows)?;
        }
    }
    small.retain(|_, files| files.len() > 1);
    small.values().try_for_each(|files| judge(files, &FirstRows::of(files)?))
}

/// The beginning of some files of one mapping.
#[derive(Default)]
struct FirstRows {
    rows: Vec<Sighting>,
    /// How many different ids they have.
    ids: usize,
    /// How many of the rows are of visitors from abroad whom the mapping keeps.
    of_visitors: usize,
}

impl FirstRows {
    fn of(files: &[&SourceFile]) -> Result<Self> {
        let mut first = Self::default();
        read_until(files, |chunk, mapping| {
            first.rows.extend(sightings(chunk, mapping.class));
            if mapping.keeps_visitors {
                let countries = chunk.integer(events::MCC).iter().flatten().map(country_of);
                first.of_visitors += countries.filter(|it| !mapping.home_mcc.contains(it)).count();
            }
            first.rows.len() >= SAMPLE_ROWS / 2
        })?;
        first.ids = first.rows.iter().map(|it| &it.id).collect::<BTreeSet<_>>().len();
        Ok(first)
    }
}

fn judge(files: &[&SourceFile], first: &FirstRows) -> Result<()> {
    let Some(file) = files.first().filter(|_| first.ids >= IDS_MIN) else { return Ok(()) };
    let mapping = &file.mapping;
    let column = mapping.columns.get("subscriber_id").map_or_default(|it| together(it));
    let likelier = likelier_column(file, &column)?;
    let heading = match heading_of(&column) {
        Heading::Unknown if likelier.is_some() => Heading::Contradicted,
        heading => heading,
    };
    // No customer record vouches for visitors.
    let suspicion = if mapping.people_from_rows || first.of_visitors >= IDS_MIN {
        Suspicion::of(&first.rows, heading)
    } else {
        Suspicion::among_customers(&first.rows, heading)
    };
    let Some(suspicion) = suspicion else { return Ok(()) };
    let mut returns = Returns::new(suspicion);
    if read_until(files, |chunk, mapping| returns.clear(sightings(chunk, mapping.class)))? {
        return Ok(());
    }
    let what = format!(
        "the column `{column}` does not identify people: its values {}, so one phone would count as a group",
        suspicion.evidence()
    );
    let perhaps = likelier.map_or_default(|it| format!(", perhaps `{it}`"));
    Err(Error::input(Code::I33, what)
        .at(format!(
            "{}, [columns] subscriber_id, file {}",
            mapping.path.display(),
            file.path.display()
        ))
        .allowed("an id that is the same in all rows of one phone")
        .remedy(format!(
            "map the column that has the subscriber{perhaps}; if each id really is another person, set \
             ids_are_people = \"<who attests it>\" in the mapping. Nothing of this batch was loaded"
        )))
}

/// Another column that is named for a person, and has at most half as many values as the `mapped` one.
fn likelier_column(file: &SourceFile, mapped: &str) -> Result<Option<String>> {
    let is_candidate = |name: &str| name != mapped && is_of_one_person(name);
    if heading_of(mapped) == Heading::People
        || !column_names(file)?.iter().any(|it| is_candidate(it))
    {
        return Ok(None);
    }
    let mut different = BTreeMap::new();
    for (name, values) in sample(file, SAMPLE_ROWS)? {
        let values: BTreeSet<&str> = values.iter().flatten().filter(|it| !it.is_empty()).collect();
        different.insert(name, values.len());
    }
    let fewer = 1..=different.get(mapped).map_or(0, |ids| ids / 2);
    different.retain(|name, values| is_candidate(name) && fewer.contains(values));
    Ok(different.into_keys().next())
}

/// Reads files until `is_done`; returns whether it was.
fn read_until(
    files: &[&SourceFile],
    mut is_done: impl FnMut(&Chunk, &Mapping) -> bool,
) -> Result<bool> {
    for file in files {
        let mut rows = SourceRows::open_with(file, SAMPLE_ROWS)?;
        while let Some(chunk) = rows.next_chunk()? {
            if is_done(&chunk, &file.mapping) {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

fn sightings(chunk: &Chunk, class: Class) -> Vec<Sighting> {
    let (id, time, place) = match class {
        Class::Web => (web::SUBSCRIBER_ID, web::TIME, web::HOST),
        _ => (events::SUBSCRIBER_ID, events::TIME, events::CELL_ID),
    };
    let (ids, times, places) = (chunk.text(id), chunk.integer(time), chunk.text(place));
    let sighting = |(row, _)| {
        let position = || {
            let degrees = |it| value_of(chunk.real(it), row);
            (class == Class::Events)
                .then(|| format!("{:?}", [events::LATITUDE, events::LONGITUDE].map(degrees)))
        };
        Some(Sighting {
            id: without_nought(text_of(ids, row)?.trim()).to_owned(),
            time_ms: value_of(times, row)?,
            place: text_of(places, row).map(str::to_owned).or_else(position).unwrap_or_default(),
        })
    };
    chunk.numbered().filter_map(sighting).collect()
}
