//! Detects the format, compression and encoding of a file before any row is read.
//!
//! The mapping or the file name gives the format. The first bytes give the compression and reveal UTF-16.

use std::path::Path;

use encoding_rs::Encoding;
use error::Code;
use serde::{Deserialize, Serialize};

use crate::mapping::{CsvOptions, Format, Mapping};
use error::{Error, Result};

/// The format that the mapping states, else the one that the extension of `label` implies.
pub fn format_by_name(mapping: &Mapping, label: &str) -> Option<Format> {
    if mapping.format.is_some() {
        return mapping.format;
    }
    let name = label.to_ascii_lowercase();
    let name = [".gz", ".zst"].iter().find_map(|it| name.strip_suffix(it)).unwrap_or(&name);
    match name.rsplit_once('.')?.1 {
        "parquet" => Some(Format::Parquet),
        "csv" | "tsv" | "txt" => Some(Format::Csv),
        "xlsx" | "xlsm" => Some(Format::Xlsx),
        "geojson" | "geoparquet" | "gpkg" | "shp" | "kml" => Some(Format::Shapes),
        "jsonl" | "ndjson" | "json" => Some(Format::Jsonl),
        _ => None,
    }
}

/// Whether a file is CSV whose rows can be found in its bytes, without decoding.
pub fn is_plain_csv(mapping: &Mapping, label: &str) -> bool {
    let CsvOptions { delimiter, quote, skip, footer, comment, .. } = mapping.csv;
    let is_utf8 = mapping.encoding.is_none_or(|it| it == encoding_rs::UTF_8);
    let is_plain = skip == 0 && footer == 0 && comment.is_none() && is_utf8 && delimiter != ' ';
    format_by_name(mapping, label) == Some(Format::Csv)
        && is_plain
        && quote.is_none_or(|it| it == '"')
}

/// Whether a file is in JSON lines format.
#[must_use]
pub fn is_json(mapping: &Mapping, label: &str) -> bool {
    format_by_name(mapping, label) == Some(Format::Jsonl)
}

/// How a file is compressed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Packing {
    /// Not at all.
    #[default]
    Plain,
    /// gzip.
    Gzip,
    /// Zstandard.
    Zstandard,
    /// A spreadsheet, or an unsupported compression format: no text can be read from it.
    Archive,
}

impl Packing {
    /// The compression of a file that begins with these bytes.
    #[must_use]
    pub fn of(first: &[u8]) -> Self {
        match first {
            [0x1f, 0x8b, ..] => Self::Gzip,
            // A frame, or one that is to be skipped.
            [0x28, 0xb5, 0x2f, 0xfd, ..] | [0x50..=0x5f, 0x2a, 0x4d, 0x18, ..] => Self::Zstandard,
            // ZIP, old spreadsheets, xz, bzip2 and 7-Zip.
            [b'P', b'K', 3, 4, ..]
            | [0xd0, 0xcf, 0x11, 0xe0, ..]
            | [0xfd, b'7', b'z', b'X', ..]
            | [b'B', b'Z', b'h', b'1'..=b'9', 0x31, ..]
            | [b'7', b'z', 0xbc, 0xaf, ..] => Self::Archive,
            _ => Self::Plain,
        }
    }

    /// Refuses an archive.
    ///
    /// # Errors
    /// `I24` in that case.
    pub fn check(self, path: &Path) -> Result<()> {
        if self != Self::Archive {
            return Ok(());
        }
        Err(Error::input(
            Code::I24,
            "the file is a spreadsheet that is not named .xlsx, or is compressed in an unsupported way",
        )
        .at(path.display())
        .allowed("CSV or JSON lines (plain, gzip or Zstandard), Parquet, or XLSX")
        .remedy("save the sheet as CSV in UTF-8 or as .xlsx, or unpack the file (ZIP, xz, bzip2, 7-Zip)"))
    }
}

/// Whether a text begins with the mark of another encoding than UTF-8, or is seen to be in it.
#[must_use]
pub fn is_wide(first: &[u8]) -> bool {
    first.starts_with(b"\xff\xfe") || first.starts_with(b"\xfe\xff") || unmarked(first).is_some()
}

/// UTF-16 without a byte order mark: every other byte of its first characters is zero.
pub fn unmarked(first: &[u8]) -> Option<&'static Encoding> {
    match first {
        [one, 0, other, 0, ..] if *one > 0 && *other > 0 => Some(encoding_rs::UTF_16LE),
        [0, one, 0, other, ..] if *one > 0 && *other > 0 => Some(encoding_rs::UTF_16BE),
        _ => None,
    }
}
