//! Fits a mapping to a file that has its columns, but writes its header in another way.
//!
//! Under a mapping of `cell_id,latitude`, a title followed by `Cell ID; LATITUDE` is read as if the mapping had these
//! names, `delimiter = ";"` and `skip = 1`.
//! Guarantee: nothing is fitted unless one line names every mapped column once, and no line above it may hold an id.

use std::collections::BTreeMap;
use std::io::Read;
use std::sync::Arc;

use toml::{Table, Value};

use crate::mapping::{CsvOptions, Format, Piece};
use crate::readers::rows::delimited::first_row;
use crate::readers::rows::layout::may_be_id;
use crate::readers::rows::{raw_column_names, sample, table};
use crate::readers::shapes::Features;
use crate::record::characters::as_heading;
use crate::record::schema::{Class, Kind};
use crate::sources::discovery::SourceFile;
use crate::sources::file_format::format_by_name;

/// A header is looked for in the first 100 lines, within 1 MB.
pub const LINES: usize = 100;
const BYTES: u64 = 1_000_000;

/// The first lines of a table, split at one delimiter.
pub struct FirstLines {
    delimiter: char,
    /// The fields of each line; none of a blank one.
    pub fields: Vec<Vec<String>>,
}

impl FirstLines {
    /// Those of a text.
    pub fn split(text: &str, options: &CsvOptions) -> Self {
        let options = CsvOptions { skip: 0, ..*options };
        let fields = |line: &str| {
            let mut all = first_row(line.as_bytes(), &options).unwrap_or_default();
            // A blank before a quote makes the parser keep both.
            for field in &mut all {
                *field = field.trim().trim_matches('"').to_owned();
            }
            all
        };
        let text = text.replace("\r\n", "\n");
        Self {
            delimiter: options.delimiter,
            fields: text.split(['\n', '\r']).take(LINES).map(fields).collect(),
        }
    }

    /// Those of a file by each delimiter that it may have, the mapping's first; none if it has no header to find.
    pub fn of(file: &SourceFile) -> Vec<Self> {
        let (options, mut bytes) = (table::options(file), Vec::new());
        let others: &[char] = match format_by_name(&file.mapping, &file.label) {
            Some(Format::Csv) if options.header => &[',', ';', '\t', '|'],
            Some(Format::Xlsx) if options.header => &[],
            _ => return Vec::new(),
        };
        // Damage is reported when the file is read.
        if let Ok(text) = table::text(file, 0..file.bytes, &Arc::default()) {
            drop(text.take(BYTES).read_to_end(&mut bytes));
        }
        let text = String::from_utf8_lossy(&bytes);
        let delimiters = [&options.delimiter]
            .into_iter()
            .chain(others.iter().filter(|it| **it != options.delimiter));
        delimiters
            .map(|&delimiter| Self::split(&text, &CsvOptions { delimiter, ..options }))
            .collect()
    }

    /// The file with one of these lines as its header.
    pub fn with_header(&self, file: &SourceFile, line: usize) -> Option<SourceFile> {
        let skip = i64::try_from(line).ok()?;
        let edit = |keys: &mut Table| {
            if let Some(csv) = keys.entry("csv").or_insert(Table::new().into()).as_table_mut() {
                csv.insert("delimiter".to_owned(), self.delimiter.to_string().into());
                csv.insert("skip".to_owned(), skip.into());
            }
        };
        file.with_keys(edit).ok()
    }
}

/// The file with a mapping that names its columns as it does; `None` if it does not have them.
pub fn fitted(file: &SourceFile) -> Option<SourceFile> {
    let format = format_by_name(&file.mapping, &file.label)?;
    // The columns of a Delta table are those of its log, and each line of JSON has its own keys.
    if !file.mapping.origin.columns.is_empty() || format == Format::Jsonl {
        return None;
    }
    if format == Format::Parquet
        && file.mapping.columns.contains_key("geometry")
        && Features::is_named_so(&file.path)
    {
        return renamed(
            &file.with_keys(|keys| drop(keys.insert("format".to_owned(), "shapes".into()))).ok()?,
        );
    }
    renamed(file).or_else(|| {
        let is_of_people = file.mapping.class.column("subscriber_id").is_some();
        let is_of_places = file.mapping.class == Class::SensitivePlaces;
        // To skip an objection or a sensitive place would count somebody who must not be counted.
        let may_be_row = |field: &String| {
            is_of_people && may_be_id(field)
                || is_of_places && field.replace(',', ".").parse::<f64>().is_ok()
        };
        FirstLines::of(file).iter().find_map(|lines| {
            let mut above_rows = lines.fields.iter().take_while(|it| !it.iter().any(may_be_row));
            let header = above_rows.position(|names| spellings(file, names).is_some())?;
            renamed(&lines.with_header(file, header)?).and_then(with_decimal_comma)
        })
    })
}

/// How a header spells each column of the mapping, if it has them all.
fn spellings(file: &SourceFile, names: &[String]) -> Option<BTreeMap<String, String>> {
    let mapped = file.mapping.columns.values().flatten().filter_map(Piece::column);
    mapped.map(|it| Some((it.to_owned(), spelling(it, names)?.clone()))).collect()
}

fn spelling<'names>(mapped: &str, names: &'names [String]) -> Option<&'names String> {
    names.iter().find(|it| *it == mapped).or_else(|| {
        let mut alike = names.iter().filter(|it| as_heading(it) == as_heading(mapped));
        alike.next().filter(|_| alike.next().is_none())
    })
}

/// The file under the names of the header that its mapping finds.
fn renamed(file: &SourceFile) -> Option<SourceFile> {
    let (mapping, names) = (&file.mapping, raw_column_names(file).ok()?);
    let spellings = spellings(file, &names)?;
    // A map whose shares were not read would count all its parts alike.
    let lacks_share = mapping.class == Class::Coverage
        && !mapping.columns.contains_key("share")
        && !mapping.constants.contains_key("share");
    let share = spelling("share", &names).filter(|_| lacks_share);
    if share.is_none() && spellings.iter().all(|(mapped, own)| mapped == own) {
        return Some(file.clone());
    }
    let edit = |keys: &mut Table| {
        let Some(Value::Table(columns)) = keys.get_mut("columns") else { return };
        for (_, pieces) in columns.iter_mut() {
            let pieces = match pieces {
                Value::Array(all) => all.as_mut_slice(),
                one => std::slice::from_mut(one),
            };
            for piece in pieces {
                if let Some(own) = piece.as_str().and_then(|it| spellings.get(it)) {
                    *piece = own.as_str().into();
                }
            }
        }
        columns.extend(share.map(|it| ("share".to_owned(), it.as_str().into())));
    };
    file.with_keys(edit).ok()
}

/// A spreadsheet that writes semicolons writes decimal commas too. They are taken where no comma can mark thousands.
fn with_decimal_comma(file: SourceFile) -> Option<SourceFile> {
    let mapping = &file.mapping;
    let reals = mapping.class.columns().iter().filter(|it| it.kind == Kind::Real);
    let reals: Vec<&str> =
        reals.filter_map(|it| mapping.columns.get(it.name)?.first()?.column()).collect();
    let mut columns = sample(&file, LINES).unwrap_or_default();
    columns.retain(|(name, _)| reals.contains(&name.as_str()));
    let values = || columns.iter().flat_map(|(_, values)| values.iter().flatten());
    let is_degrees = mapping.crs.is_degrees() && !mapping.columns.contains_key("share");
    let is_fraction = |it: &str| {
        it.split_once(',')
            .is_some_and(|(whole, rest)| is_degrees || whole == "0" || rest.len() != 3)
    };
    if mapping.csv.delimiter == ','
        || mapping.spelling.says_marks
        || values().any(|it| it.contains('.'))
        || !values().any(is_fraction)
    {
        return Some(file);
    }
    file.with_keys(|keys| drop(keys.insert("decimal".to_owned(), ",".into()))).ok()
}
