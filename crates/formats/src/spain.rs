//! Trips in the columns of the open mobility data of Spain's transport ministry (MITMS, version 2), with ours beside them.
//!
//! A column that a table does not have is `NA`, as in the ministry's files. Ours are of a month and of parts of the day, and
//! count customers; the ministry's are of a day and an hour, and are weighted to the population, as our estimates are.

use estimator::{ColumnEstimates, ReleaseEstimates};
use publication::dimension::Dimension;
use publication::{ALL, HIDDEN, Measure, Publication, Row, Weighted};
use reference::for_sheet;

use crate::error::{Result, Wrong};
use crate::file::{File, Kind};

/// The ministry's columns, in its order.
const THEIRS: &str = "fecha|periodo|origen|destino|distancia|actividad_origen|actividad_destino|estudio_origen_posible|\
                      estudio_destino_posible|residencia|renta|edad|sexo|viajes|viajes_km";

/// Ours, after them.
const OURS: &str =
    "level|people|people_lo|people_hi|rows_lo|rows_hi|kilometres_lo|kilometres_hi|status";

/// The measures whose estimates come last, each with the ends of its range.
const ESTIMATED: [&str; 2] = ["trips", "kilometres"];

const ABSENT: &str = "NA";

/// The keys of ours that each of the ministry's columns from `periodo` to `sexo` can be.
const KEYS: [&[Dimension]; 12] = [
    &[Dimension::Daypart],
    &[Dimension::OriginLad, Dimension::Origin],
    &[Dimension::DestinationLad, Dimension::Destination],
    &[Dimension::DistanceBand],
    &[Dimension::OriginActivity],
    &[Dimension::DestinationActivity],
    &[],
    &[],
    &[Dimension::Area, Dimension::Region, Dimension::Lad, Dimension::District, Dimension::Sector],
    &[],
    &[Dimension::AgeBand],
    &[Dimension::GenderPlus, Dimension::Gender],
];

/// `viajes.csv` with the published cells of each table by origin and destination; none for a release without such a table.
///
/// # Errors
/// [`Wrong`] when a row cannot be written.
pub(crate) fn viajes(
    publication: &Publication,
    weighted: Option<&Weighted>,
    estimates: &ReleaseEstimates,
) -> Result<Option<File>> {
    let sheet = &publication.sheet;
    let label = |row: &Row, keys: &[Dimension]| {
        let mut own =
            sheet.keys.iter().zip(&row.labels).filter(|it| keys.contains(it.0) && *it.1 != ALL);
        own.next().map(|(key, label)| in_spanish(*key, label).to_owned())
    };
    let mut flows = sheet
        .rows
        .iter()
        .enumerate()
        // The ministry's layout has no column of purposes.
        .filter(|(_, row)| label(row, &[Dimension::Purpose]).is_none())
        .filter(|it| KEYS[1..3].iter().all(|keys| label(it.1, keys).is_some()))
        .peekable();
    if flows.peek().is_none() {
        return Ok(None);
    }
    let wrong = Wrong::writing("viajes.csv");
    let mut out = csv::WriterBuilder::new().delimiter(b'|').from_writer(Vec::new());
    let more = weighted.iter().flat_map(|it| Weighted::columns(&it.measures));
    let estimated = if estimates.is_empty() { &[][..] } else { &ESTIMATED };
    let more = more.chain(estimated.iter().flat_map(|name| ColumnEstimates::headers_of(name)));
    out.write_record(THEIRS.split('|').chain(OURS.split('|')).map(str::to_owned).chain(more))
        .map_err(|it| wrong(&it))?;
    for (at, row, people) in flows.filter_map(|(at, it)| Some((at, it, it.people?))) {
        let table = publication.manifest.marginals.iter().find(|it| row.level == *it.name);
        let [[trips, trips_lo, trips_hi], [km, km_lo, km_hi]] =
            [Measure::Rows, Measure::Kilometres].map(|measure| {
                let is_measured =
                    table.is_some_and(|it| it.sums.iter().any(|it| it.measure == measure));
                let own = sheet
                    .measures
                    .iter()
                    .position(|it| *it == measure)
                    .and_then(|at| *row.sums.get(at)?);
                let none = || [if is_measured { HIDDEN } else { ABSENT }; 3].map(str::to_owned);
                own.map_or_else(none, |it| [it.value, it.lo, it.hi].map(|it| it.to_string()))
            });
        let keys = KEYS.map(|keys| {
            label(row, keys).map_or(ABSENT.to_owned(), |it| for_sheet(&it).into_owned())
        });
        let fields = std::iter::once(publication.manifest.period.replace('-', "")).chain(keys);
        let fields = fields.chain([trips, km, for_sheet(&row.level).into_owned()]);
        let fields = fields.chain([people.value, people.lo, people.hi].map(|it| it.to_string()));
        let fields = fields.chain([trips_lo, trips_hi, km_lo, km_hi, row.status().to_owned()]);
        let more = weighted.iter().flat_map(|it| it.values(at, &it.measures));
        let more = more.chain(estimated.iter().flat_map(|name| {
            let column = estimates.of_table(&row.level).iter().find(|column| column.name == *name);
            column.map_or([None; 3], |column| crate::estimates::counts(column, sheet, row))
        }));
        let fields = fields.chain(more.map(|it| it.map_or(ABSENT.to_owned(), |it| it.to_string())));
        out.write_record(fields).map_err(|it| wrong(&it))?;
    }
    Ok(Some(File::new("viajes.csv", Kind::Viajes, out.into_inner().map_err(|it| wrong(&it))?)))
}

/// A label as the ministry writes it; it tells frequent from other places, which we do not.
fn in_spanish(key: Dimension, label: &str) -> &str {
    match (key, label) {
        (Dimension::DistanceBand, "50 km or more") => ">50",
        (Dimension::DistanceBand, _) => label.trim_end_matches(" km"),
        (Dimension::OriginActivity | Dimension::DestinationActivity, "home") => "casa",
        (Dimension::OriginActivity | Dimension::DestinationActivity, "work") => "trabajo_estudio",
        (Dimension::OriginActivity | Dimension::DestinationActivity, _) => "otra",
        (Dimension::Gender | Dimension::GenderPlus, "F" | "F+") => "mujer",
        (Dimension::Gender | Dimension::GenderPlus, "M" | "M+") => "hombre",
        _ => label,
    }
}
