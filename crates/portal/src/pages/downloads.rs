//! Downloads: the rows that a page shows, one file of a release, all its files, or an export. Each is recorded before it is sent.

use std::collections::BTreeSet;
use std::sync::{Arc, PoisonError};

use arrow::array::{Array, ArrayRef, AsArray, RecordBatch, StringArray};
use arrow::compute::cast;
use arrow::csv::Writer;
use arrow::datatypes::DataType;
use arrow::error::ArrowError;
use axum::Extension;
use axum::extract::Path;
use axum::response::Response;
use error::{Code, Error, io_error};
use estimator::{ColumnEstimates, Estimator};
use formats::{About, Export, File, Licence, Tables};
use publication::dimension::Dimension;
use publication::{Manifest, Measure, Weighted};
use query::Table;

use crate::archive::zipped;
use crate::cells::wanted;
use crate::page::{Answer, CSV, Refusal, attachment, saved};
use crate::page_request::{PageRequest, RequestExtension};
use crate::time::release_of;

const ZIP: &str = "application/zip";

const WORKBOOK: &str = "data.xlsx";

/// What writes the files of an export.
type Format = fn(&Tables) -> formats::Result<Vec<File>>;

/// The exports by name; several files are packed.
pub const EXPORTS: [(&str, Format); 3] = [
    (WORKBOOK, |it| Ok(vec![formats::xlsx(it)?])),
    ("data.gpkg", |it| Ok(vec![formats::geopackage(it)?])),
    ("sdmx.zip", |it| Ok([vec![formats::sdmx_structure(it)?], formats::sdmx_csv(it)?].concat())),
];

/// The export of a release with pairs of places: its matrices.
const FLOWS: &str = "flows.zip";

/// The names of the exports of a release.
pub fn exports(of: &Manifest) -> Vec<&'static str> {
    EXPORTS.iter().map(|it| it.0).chain(formats::has_matrices(of).then_some(FLOWS)).collect()
}

/// The rows of a table that have the values which the request gives, with all columns of `released.<product>` and then
/// their estimates.
pub async fn rows(
    Extension(page_request): RequestExtension,
    Path(name): Path<String>,
) -> Answer<Response> {
    let (reader, service) = (page_request.reader()?, page_request.portal.service);
    let file = service.reading(&reader, move |session, partner| {
        let Some(product) = session.current(Some(&name))?.pop() else { return Ok(None) };
        let Some(release) = release_of(&page_request, &product) else { return Ok(None) };
        let tables = product.tables(&release.period)?;
        let Some(table) = tables.iter().find(|it| it.name == page_request.field("table")) else {
            return Ok(None);
        };
        let given = table.keys.iter().map(|it| (*it, page_request.field(it.name())));
        let fixed: Vec<_> = given.filter(|it| !it.1.is_empty()).collect();
        let whole = |of: &Table| {
            let columns = of.columns();
            let names: Vec<&str> = columns.fields().iter().map(|it| it.name().as_str()).collect();
            of.rows(&wanted(&fixed), &names)
        };
        let weighted = product.weighted_tables(&release.period)?;
        let of_adults = weighted.iter().find(|it| it.name == table.name);
        let readable = session.published()?;
        let estimates = Estimator::new(&readable)?.of_table(
            release,
            of_adults.unwrap_or(table),
            &wanted(&fixed),
        )?;
        let file = csv(
            &release.period,
            &whole(table)?,
            of_adults.map(whole).transpose()?.as_ref(),
            &estimates,
        );
        let file = file.map_err(|cause| Error::fault_from(Code::F20, cause))?;
        let file = release.level_names().own_header(&file).into_owned();
        let sources = estimates.iter().flat_map(|column| &column.releases);
        for source in sources.chain([&release.id]).collect::<BTreeSet<_>>() {
            service.run().download_rows(partner, source)?;
        }
        Ok(Some((format!("{}-{}.csv", release.id, table.name), file)))
    });
    let (name, file) = file.await?.ok_or_else(Refusal::not_found)?;
    Ok(attachment(&name, CSV, service.delivered(&reader, file)?))
}

/// The rows after a column with their month, and before the figures of their adults, named as in `weighted.csv`,
/// and their estimates.
fn csv(
    month: &str,
    rows: &RecordBatch,
    adults: Option<&RecordBatch>,
    estimates: &[ColumnEstimates],
) -> Result<Vec<u8>, ArrowError> {
    let months: ArrayRef = Arc::new(StringArray::from(vec![month; rows.num_rows()]));
    let names = rows.schema_ref().fields().iter().map(|it| it.name().as_str());
    let columns = std::iter::once(("period", months)).chain(names.zip(rows.columns().to_vec()));
    let weighted: Vec<String> =
        Weighted::columns(&Measure::ALL).chain(Weighted::WEIGHT.map(str::to_owned)).collect();
    let columns = columns.chain(weighted.iter().filter_map(|name| {
        let (measure, end) = Weighted::counted_in(name).unwrap_or((name, ""));
        Some((name.as_str(), Arc::clone(adults?.column_by_name(&format!("{measure}{end}"))?)))
    }));
    let estimated = estimated_columns(rows, estimates)?;
    let columns =
        columns.chain(estimated.iter().map(|(name, column)| (name.as_str(), Arc::clone(column))));
    let mut file = Vec::new();
    Writer::new(&mut file).write(&query::for_sheets(&RecordBatch::try_from_iter(columns)?)?)?;
    Ok(file)
}

/// The value and the ends of each estimate of some rows, by the names of their columns.
fn estimated_columns(
    rows: &RecordBatch,
    estimates: &[ColumnEstimates],
) -> Result<Vec<(String, ArrayRef)>, ArrowError> {
    let mut labels = Vec::new();
    for (field, column) in rows.schema_ref().fields().iter().zip(rows.columns()) {
        if let Some(key) = Dimension::named(field.name()) {
            labels.push((key, cast(column, &DataType::Utf8)?));
        }
    }
    let label = |row: usize, key: Dimension| {
        let (_, column) = labels.iter().find(|(other, _)| *other == key)?;
        Some(column.as_string::<i32>().value(row))
    };
    // A hidden row stays hidden, even if another table gives its estimate.
    let is_published =
        |row: usize| rows.column_by_name("people").is_some_and(|people| people.is_valid(row));
    let mut columns = Vec::new();
    for column in estimates {
        let decimals = usize::from(column.unit.decimals());
        let figures = (0..rows.num_rows())
            .map(|row| column.figure(|key| label(row, key)).filter(|_| is_published(row)));
        let numbers: Vec<[Option<f64>; 3]> = figures
            .map(|figure| {
                figure
                    .map_or([None; 3], |figure| [Some(figure.value), Some(figure.low), figure.high])
            })
            .collect();
        for (end, name) in column.headers().into_iter().enumerate() {
            let texts = numbers
                .iter()
                .map(|numbers| numbers[end].map(|number| format!("{number:.decimals$}")));
            let texts: ArrayRef = Arc::new(texts.collect::<StringArray>());
            columns.push((name, texts));
        }
    }
    Ok(columns)
}

pub async fn file(
    Extension(page_request): RequestExtension,
    Path((id, name)): Path<(String, String)>,
) -> Answer<Response> {
    let (reader, service) = (page_request.reader()?, page_request.portal.service);
    let file =
        server::http::published_file(service, &reader, (&id, &name), &page_request.headers).await?;
    Ok(saved(&format!("{id}-{name}"), file))
}

/// All files of a release that the reader may have, with their proofs, as the verifier takes them.
pub async fn archive(
    Extension(page_request): RequestExtension,
    Path(id): Path<String>,
) -> Answer<Response> {
    let (reader, service) = (page_request.reader()?, page_request.portal.service);
    service
        .releases(&reader)
        .await?
        .iter()
        .find(|it| it.id == id)
        .ok_or_else(Refusal::not_found)?;
    let (names, folder) = (service.files(&id).await?, service.run().folder(&id));
    service.download(&reader, (&id, "release.zip")).await?;
    let release = id.clone();
    let packed = service.reading(&reader, move |_, partner| {
        let withheld = service.run().withheld_files(partner, &release)?;
        let read = |name: &String| Ok((name.clone(), std::fs::read(folder.join(name))?));
        zipped(names.iter().filter(|name| !withheld.contains(name)).map(read))
            .map_err(|cause| io_error("pack", &folder, &cause))
    });
    Ok(attachment(&format!("{id}.zip"), ZIP, service.delivered(&reader, packed.await?)?))
}

/// A release with its estimates in a format of other programs, under the licence of the reader's agreement.
pub async fn export(
    Extension(page_request): RequestExtension,
    Path((id, name)): Path<(String, String)>,
) -> Answer<Response> {
    let (reader, service) = (page_request.reader()?, page_request.portal.service);
    let offered = service.releases(&reader).await?.into_iter().find(|it| it.id == id);
    let write = EXPORTS.iter().find(|it| it.0 == name).map(|it| it.1);
    let offered = offered.filter(|_| write.is_some() || name == FLOWS);
    let (release, licence) = offered.zip(licence(&page_request)).ok_or_else(Refusal::not_found)?;
    service.download(&reader, (&id, &name)).await?;
    let brand = super::resale::brand::of(&page_request).filter(|_| name == WORKBOOK);
    let exporting = &page_request.portal.exporting;
    let made = service.reading(&reader, move |session, partner| {
        // An export holds the whole release in memory, so one is made at a time. The lock comes after the user's turn:
        // a user whose turns are all taken must not hold it.
        let (_alone, run) =
            (exporting.lock().unwrap_or_else(PoisonError::into_inner), service.run());
        let summary = planning::product::named(&release.product)?.summary;
        let about = About { publisher: &run.instance.config.name, summary };
        let geography = Arc::clone(&run.policy.geography);
        let publication = run.published(&release.id)?;
        let estimates = session.estimates_of(&publication.manifest)?;
        // If one of these is withdrawn, the reader must learn of it too.
        for source in estimates.releases().into_iter().filter(|source| *source != release.id) {
            run.download_rows(partner, source)?;
        }
        let export = Export::new(&publication, about, licence, geography).with_estimates(estimates);
        packed(match write {
            Some(_) if brand.is_some() => {
                vec![export.written(|tables| formats::branded_xlsx(tables, brand.as_ref()))?]
            }
            Some(write) => export.written(write)?,
            None => export.matrices()?,
        })
    });
    let (kind, file) = made.await?;
    Ok(attachment(&format!("{id}-{name}"), kind, service.delivered(&reader, file)?))
}

/// The media type and the bytes of one file, or of the archive of several.
fn packed(files: Vec<File>) -> error::Result<(&'static str, Vec<u8>)> {
    match <[File; 1]>::try_from(files) {
        Ok([file]) => Ok((file.kind.media_type(), file.bytes)),
        Err(files) => zipped(files.into_iter().map(|it| Ok((it.path, it.bytes))))
            .map(|it| (ZIP, it))
            .map_err(|cause| Error::fault_from(Code::F20, cause)),
    }
}

/// The licence of a visitor's agreement, if exports can cite it.
pub fn licence(page_request: &PageRequest) -> Option<Licence> {
    let own = page_request.agreement()?.terms.licence?;
    own.url.starts_with("https://").then_some(Licence { name: own.name, url: own.url })
}
