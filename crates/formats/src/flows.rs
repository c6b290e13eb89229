//! Tables of pairs of places as square matrices, for transport models: OMX, XLSX and CSV.
//!
//! A pair has a number only if the release publishes one, and is hidden otherwise, whether or not `data.csv` lists it.
//! A table has two sets of files: its estimates below `flows/estimates/`, and its measurements.

mod omx;
mod pooled;
mod square;

use std::collections::{BTreeMap, BTreeSet};

use estimator::{ColumnEstimates, ReleaseEstimates};
use publication::dimension::{self, Dimension};
use publication::pools::{ReleasePools, is_pool};
use publication::{
    ALL, HIDDEN, MISSING, Manifest, Measure, OTHER, Publication, Row, Sheet, Weighted,
};
use reference::Geography;

use crate::error::{Result, Wrong};
use crate::file::{File, Kind};
use crate::tables::Facts;

/// 1,000 zones: beyond them, matrices have only the zones with a published pair.
const ALL_ZONES_MOST: usize = 1_000;

/// The folder of the matrices of estimates.
const ESTIMATES: &str = "estimates";

/// The matrices of one table.
struct Flows {
    name: String,
    /// What the rows and the columns are.
    ends: [Dimension; 2],
    /// Those of both rows and columns, by ascending number.
    zones: Vec<Zone>,
    matrices: Vec<Matrix>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Zone {
    /// Its position in the geography, from 1: the same in every release.
    number: i32,
    code: String,
    name: String,
}

/// One measure, for one value of each other key.
struct Matrix {
    /// Such as `trips_07_10`: letters, digits and `_`.
    name: String,
    /// The same in words.
    title: String,
    /// The published values, by row and column.
    values: BTreeMap<[usize; 2], i64>,
    /// What stands for any other.
    mark: &'static str,
    /// The published values of pools, by place and name.
    pooled: BTreeMap<[String; 2], i64>,
}

/// The files below `flows/`; none for a release without a table of pairs.
///
/// # Errors
/// [`crate::Wrong`] when one cannot be written.
pub(crate) fn files(
    (publication, weighted): (&Publication, Option<&Weighted>),
    estimates: &ReleaseEstimates,
    facts: &Facts,
) -> Result<Vec<File>> {
    let sheet = &publication.sheet;
    let mut tables = BTreeMap::<&str, Vec<(usize, &Row)>>::new();
    for (at, row) in sheet.rows.iter().enumerate() {
        tables.entry(row.level.as_str()).or_default().push((at, row));
    }
    let (mut files, mut notes) = (Vec::new(), notes(facts, estimates));
    let pools = ReleasePools::read(&publication.path, &publication.manifest)
        .map_err(|cause| Wrong::writing("flows")(&cause))?;
    notes.extend(pools.tables.iter().map(|(table, pools)| pooled::note(table, pools)));
    let shared = notes.clone();
    let mut sets = Vec::new();
    for (table, rows) in &tables {
        let estimated = estimated_columns(estimates.of_table(table));
        sets.extend(
            (!estimated.is_empty()).then(|| (format!("{ESTIMATES}/{table}"), *table, estimated)),
        );
        sets.push(((*table).to_owned(), *table, measured_columns(sheet, rows, weighted)));
    }
    for (name, table, columns) in sets {
        let Some(flows) = Flows::of((&name, &tables[table]), sheet, &columns, &facts.geography)
        else {
            continue;
        };
        let ([from, to], zones) = (flows.ends.map(Dimension::name), flows.zones.len());
        notes.push(format!("{name}: {zones} zones; rows are {from}, and columns are {to}."));
        if let Some(pools) = pools.tables.get(table) {
            files.extend(pooled::files(&flows, pools)?);
        }
        let mut fitting = |format: &str, cells: usize| {
            let (own, others) =
                flows.matrices.split_at((cells / zones.pow(2)).min(flows.matrices.len()));
            let others = others.iter().map(|it| &it.name);
            notes.extend(others.map(|it| {
                format!("{name}: {it} does not fit into {format}; data.csv has its cells.")
            }));
            own
        };
        files.extend(omx::files(&flows, fitting("OMX", omx::CELLS_MOST), facts, &shared)?);
        files.extend(square::workbook(
            &flows,
            fitting("XLSX", square::SHEET_CELLS_MOST),
            facts,
            &shared,
        )?);
        for matrix in fitting("CSV", square::CSV_CELLS_MOST) {
            files.push(square::csv(&flows, matrix)?);
        }
    }
    if notes.len() > shared.len() {
        files.push(File::new(
            "flows/README.txt",
            Kind::MatrixNotes,
            (notes.join("\n\n") + "\n").into_bytes(),
        ));
    }
    Ok(files)
}

/// Whether a release has two keys with the same kind of place, as a table of pairs needs.
#[must_use]
pub fn has_matrices(manifest: &Manifest) -> bool {
    let used = dimension::ALL.into_iter().filter(|it| manifest.codes_hash.contains_key(it.name()));
    let mut kinds = BTreeSet::new();
    used.filter(|it| is_place(*it)).any(|it| !kinds.insert(it.level()))
}

/// What a modeller must know.
fn notes(facts: &Facts, estimates: &ReleaseEstimates) -> Vec<String> {
    let mark = if facts.synthetic { " (synthetic people)" } else { "" };
    let own = [
        format!("{}{mark}. Release {} of {}.", facts.title, facts.id, facts.publisher),
        format!("Licence: {}, {}", facts.licence.name, facts.licence.url),
        crate::words::hidden(),
        crate::words::missing(),
        "OMX has NaN for both. A sum of published pairs lacks the hidden ones and is a lower bound, so take totals from the release's own \
         tables. Every pair of a zone that is not listed is hidden."
            .to_owned(),
        "Values are totals of the loaded days, unless a matrix is named average_day. `people` counts each person once in a pair. \
         Matrices with _weighted are of the adult population, and the others of customers. data.csv has the intervals."
            .to_owned(),
    ];
    let of_estimates = (!estimates.is_empty()).then(|| {
        format!(
            "For a model, use the matrices in {ESTIMATES}/: they have the figures of the portal's pages, and those with _low \
             and _high the ends of their 95 % ranges. `daily_trips` is of an average day. A pair with a value and no number in \
             _high is a lower bound. The other matrices are measurements."
        )
    });
    own.into_iter().chain(of_estimates).chain(facts.notes.iter().cloned()).collect()
}

impl Flows {
    /// The matrices of a table, if it has two keys with the same kind of place; rows come with their positions.
    fn of(
        (name, rows): (&str, &[(usize, &Row)]),
        sheet: &Sheet,
        columns: &[Column<'_>],
        land: &Geography,
    ) -> Option<Self> {
        let used =
            sheet.keys.iter().copied().enumerate().filter(|it| rows[0].1.labels[it.0] != *ALL);
        let (mut places, others): (Vec<_>, Vec<_>) = used.partition(|it| is_place(it.1));
        places.sort_by_key(|it| !is_start(it.1));
        let [from, to] = places[..] else { return None };
        if from.1.level() != to.1.level() || rows[0].1.labels.iter().any(|it| *it == *OTHER) {
            return None;
        }
        let zones = zones(sheet, rows, [from, to], land);
        let position: BTreeMap<&str, usize> =
            zones.iter().map(|it| it.code.as_str()).zip(0..).collect();
        let mut slices = Vec::<(Vec<&str>, Vec<(usize, &Row)>)>::new();
        for (at, row) in rows {
            let own: Vec<&str> = others.iter().map(|it| row.labels[it.0].as_str()).collect();
            match slices.iter_mut().find(|it| it.0 == own) {
                Some(slice) => slice.1.push((*at, row)),
                None => slices.push((own, vec![(*at, row)])),
            }
        }
        let mut matrices = Vec::<Matrix>::new();
        for column in columns {
            let is_of_trips = from.1.name().starts_with("origin");
            let measure = column.name(if is_of_trips { "trips" } else { "rows" });
            for (labels, rows) in &slices {
                let value = |(at, row): &(usize, &Row)| {
                    let [one, other] = [from, to].map(|it| position.get(row.labels[it.0].as_str()));
                    Some(([*one?, *other?], column.value(sheet, (*at, row))?))
                };
                let of_pool = |(at, row): &(usize, &Row)| {
                    let mut ends = [from, to].map(|(column, _)| row.labels[column].as_str());
                    ends.sort_by_key(|label| is_pool(label));
                    let value = column.value(sheet, (*at, row)).filter(|_| is_pool(ends[1]))?;
                    Some((ends.map(str::to_owned), value))
                };
                let told = others
                    .iter()
                    .zip(labels)
                    .map(|(key, label)| format!(", {} {label}", key.1.name()));
                let words = std::iter::once(measure.as_str()).chain(labels.iter().copied());
                let mut name = words
                    .collect::<Vec<_>>()
                    .join("_")
                    .replace(|it: char| !it.is_ascii_alphanumeric(), "_");
                if matrices.iter().any(|it| it.name.eq_ignore_ascii_case(&name)) {
                    name += &format!("_{}", matrices.len() + 1);
                }
                matrices.push(Matrix {
                    name,
                    title: format!("{measure}{}", told.collect::<String>()),
                    values: rows.iter().filter_map(value).collect(),
                    pooled: rows.iter().filter_map(of_pool).collect(),
                    mark: if sheet.is_missing(rows[0].1) { MISSING } else { HIDDEN },
                });
            }
        }
        (!zones.is_empty()).then(|| Self {
            name: name.to_owned(),
            ends: [from.1, to.1],
            zones,
            matrices,
        })
    }
}

fn is_place(key: Dimension) -> bool {
    key.level().is_some() || key.is_zone()
}

/// Whether people come from such a place, so that it is in the rows.
fn is_start(key: Dimension) -> bool {
    key.is_home() || ["origin", "night_home"].iter().any(|it| key.name().starts_with(it))
}

/// The places of the kind of `ends` in any table of a sheet or, if they are too many, those of the published `rows`.
fn zones(
    sheet: &Sheet,
    rows: &[(usize, &Row)],
    ends: [(usize, Dimension); 2],
    land: &Geography,
) -> Vec<Zone> {
    let level = ends[0].1.level();
    let alike = sheet.keys.iter().enumerate().filter(|it| is_place(*it.1) && it.1.level() == level);
    let mut codes: BTreeSet<&str> = alike
        .flat_map(|(at, _)| sheet.rows.iter().map(move |row| row.labels[at].as_str()))
        .collect();
    if codes.len() > ALL_ZONES_MOST {
        let shown = rows.iter().filter(|it| it.1.people.is_some());
        codes = shown.flat_map(|row| ends.map(|it| row.1.labels[it.0].as_str())).collect();
    }
    codes.retain(|it| ![ALL, OTHER, ""].contains(it) && !is_pool(it));
    let zone = |(code, at): (&str, i32)| {
        let number = level.and_then(|it| i32::try_from(land.position(it, code)? + 1).ok());
        let name = level.and_then(|it| land.label_of(it, code)).unwrap_or(code);
        Zone { number: number.unwrap_or(at), code: code.to_owned(), name: name.to_owned() }
    };
    let mut zones: Vec<Zone> = codes.into_iter().zip(1..).map(zone).collect();
    zones.sort();
    zones
}

/// The numbers of some matrices.
#[derive(Clone, Copy)]
enum Column<'own> {
    /// People or one of their sums, of customers or of the population.
    Measured { sum: Option<Measure>, weighted: Option<&'own Weighted> },
    /// The value or an end of the range, by its position in [`ENDS`].
    Estimated { estimates: &'own ColumnEstimates, end: usize },
}

const ENDS: [&str; 3] = ["", "_low", "_high"];

/// The columns in which a table has a value, the sums first; people in any case.
fn measured_columns<'own>(
    sheet: &Sheet,
    rows: &[(usize, &Row)],
    weighted: Option<&'own Weighted>,
) -> Vec<Column<'own>> {
    let mut columns = Vec::new();
    for sum in sheet.measures.iter().copied().map(Some).chain([None]) {
        for weighted in [None].into_iter().chain(weighted.map(Some)) {
            let column = Column::Measured { sum, weighted };
            let is_of_customers = sum.is_none() && weighted.is_none();
            if is_of_customers || rows.iter().any(|row| column.value(sheet, *row).is_some()) {
                columns.push(column);
            }
        }
    }
    columns
}

/// The estimates of counts. All values come before the ranges, since a format may not hold every matrix.
fn estimated_columns(estimates: &[ColumnEstimates]) -> Vec<Column<'_>> {
    let mut counts: Vec<&ColumnEstimates> =
        estimates.iter().filter(|column| column.is_count()).collect();
    counts.sort_by_key(|estimates| estimates.column == "people");
    let columns = (0..ENDS.len())
        .flat_map(|end| counts.iter().map(move |&estimates| Column::Estimated { estimates, end }));
    columns.collect()
}

impl Column<'_> {
    fn name(self, of_rows: &str) -> String {
        match self {
            Self::Measured { sum, weighted } => {
                let name =
                    sum.map_or(
                        "people",
                        |sum| if sum == Measure::Rows { of_rows } else { sum.name() },
                    );
                format!("{name}{}", if weighted.is_some() { "_weighted" } else { "" })
            }
            Self::Estimated { estimates, end } => format!("{}{}", estimates.name, ENDS[end]),
        }
    }

    fn value(self, sheet: &Sheet, (at, row): (usize, &Row)) -> Option<i64> {
        let people = row.people?;
        match self {
            Self::Measured { sum: None, weighted: None } => Some(people.value),
            Self::Measured { sum: Some(sum), weighted: None } => {
                Some((*row.sums.get(sheet.measures.iter().position(|it| *it == sum)?)?)?.value)
            }
            // The columns of people come before those of a sum.
            Self::Measured { sum, weighted: Some(weighted) } => {
                let before = sum.map_or(0, |_| Weighted::columns(&[]).count());
                weighted.values(at, sum.as_slice()).nth(before)?
            }
            Self::Estimated { estimates, end } => {
                crate::estimates::counts(estimates, sheet, row)[end]
            }
        }
    }
}
