//! Every format that is a table of texts, as delimited text: CSV itself, sheets, logs and lists of cells.

use std::io::{BufRead, BufReader, Cursor};
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;

use error::{Code, Error, Result, io_error};

use super::damaged;
use super::listing::{Listed, Listing, Zeek};
use super::spaced::without_blanks;
use super::text::plain;
use super::workbook::{BYTES_MOST, Workbook};
use crate::mapping::{CsvOptions, Format};
use crate::readers::shapes::Features;
use crate::record::crs::Crs;
use crate::record::schema::Class;
use crate::sources::discovery::SourceFile;
use crate::sources::file_format::format_by_name;
use crate::store::Object;

/// How the text that [`text`] gives for a file is written.
#[must_use]
pub fn options(file: &SourceFile) -> CsvOptions {
    let (own, usual) = (file.mapping.csv, CsvOptions::default());
    match format_by_name(&file.mapping, &file.label) {
        Some(Format::Xlsx) => {
            CsvOptions { header: own.header, skip: own.skip, footer: own.footer, ..usual }
        }
        Some(Format::Squid | Format::Zeek) => CsvOptions { delimiter: '\t', quote: None, ..usual },
        Some(Format::Opencellid | Format::Shapes) => usual,
        _ => own,
    }
}

/// The text of a range of a file, with quotes where fields begin; only plain CSV is read in ranges.
///
/// # Errors
/// `I24` when it is damaged, a fault when it cannot be read.
pub fn text(
    file: &SourceFile,
    range: Range<u64>,
    done: &Arc<AtomicU64>,
) -> Result<Box<dyn BufRead + Send>> {
    let mapping = &file.mapping;
    let listing = match format_by_name(mapping, &file.label) {
        Some(Format::Xlsx) => {
            let sheet = |it: &mut Workbook<'_>| {
                // Work on a mast often ends at midnight. Events that are all at midnight have lost their times.
                it.has_instants = mapping.class == Class::Outages;
                it.text(mapping.sheet.as_deref(), mapping.spelling.decimal)
            };
            if file.sheet.get().is_none() {
                drop(file.sheet.set(in_workbook(&file.object, &file.path, sheet)?.into()));
            }
            return Ok(Box::new(Cursor::new(file.sheet.get().cloned().unwrap_or_default())));
        }
        Some(Format::Shapes) => {
            if file.sheet.get().is_none() {
                // The system of a mapping is applied to its rows, as in any other format.
                let as_written = (!mapping.crs.is_degrees()).then(Crs::default);
                let all =
                    Features::read_in(&file.path, mapping.sheet.as_deref(), as_written.as_ref())?;
                drop(file.sheet.set(all.to_csv()?.into()));
            }
            return Ok(Box::new(Cursor::new(file.sheet.get().cloned().unwrap_or_default())));
        }
        Some(Format::Squid) => Listing::Squid,
        Some(Format::Zeek) => Listing::Zeek(Zeek::default()),
        Some(Format::Opencellid) => Listing::OpenCellId,
        _ if range.start > 0 => return plain(file, range, done),
        _ => {
            let text = without_blanks(plain(file, range, done)?, &mapping.csv);
            return text.map_err(|cause| damaged(&file.path, &cause.to_string()));
        }
    };
    Ok(Box::new(BufReader::new(Listed::new(plain(file, range, done)?, listing))))
}

/// What `read` finds in a workbook.
///
/// # Errors
/// `I24` when it is damaged or too large, a fault when it cannot be read.
pub fn in_workbook<T>(
    object: &Object,
    path: &Path,
    read: impl FnOnce(&mut Workbook<'_>) -> std::result::Result<T, String>,
) -> Result<T> {
    let wrong = |cause: String| {
        Error::input(Code::I24, format!("the workbook cannot be read: {cause}"))
            .at(path.display())
            .allowed("XLSX with one visible sheet, or sheet = \"…\" in the mapping, of at most 256 MB unpacked")
            .remedy("name the sheet in the mapping, save the workbook again in a spreadsheet program, or save the \
                     sheet as CSV in UTF-8")
    };
    if !usize::try_from(object.bytes).is_ok_and(|it| it <= BYTES_MOST) {
        return Err(wrong("it is larger than 256 MB".to_owned()));
    }
    let bytes = object.range(0..object.bytes).map_err(|cause| io_error("read", path, &cause))?;
    Workbook::open(&bytes).and_then(|mut it| read(&mut it)).map_err(wrong)
}
