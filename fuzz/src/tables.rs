//! Delimited text, logs, JSON lines, workbooks, and the footers of Parquet.

#![no_main]

use std::io::{BufRead, BufReader, Cursor};
use std::sync::Arc;

use arrow::datatypes::{DataType, Field, Schema};
use libfuzzer_sys::fuzz_target;

#[path = "../../crates/ingest/src/readers/rows/batch.rs"]
mod batch;
#[path = "../../crates/ingest/src/readers/rows/comments.rs"]
mod comments;
#[path = "../../crates/ingest/src/readers/rows/delimited.rs"]
mod delimited;
#[path = "../../crates/ingest/src/readers/rows/depth.rs"]
mod depth;
#[path = "../../crates/ingest/src/readers/rows/json.rs"]
mod json;
#[path = "../../crates/ingest/src/readers/rows/layout.rs"]
mod layout;
#[path = "../../crates/ingest/src/readers/rows/listing.rs"]
mod listing;
#[path = "../../crates/ingest/src/mapping/csv_options.rs"]
mod mapping;
#[path = "shared/panics.rs"]
mod panics;
#[path = "../../crates/ingest/src/readers/rows/spaced.rs"]
mod spaced;
// A file that is named by `path` would look for its own modules beside itself.
#[path = "../../crates/ingest/src/readers/rows"]
mod reader {
    pub mod workbook;
}

use batch::Batch;
use delimited::{Delimited, Extent, ROW_MOST};
use listing::{Listed, Listing, Zeek};
use mapping::CsvOptions;
use reader::workbook;

fn schema(names: &[String]) -> Arc<Schema> {
    let fields = names.iter().map(|it| Field::new(it, DataType::Utf8, true));
    Arc::new(Schema::new(fields.collect::<Vec<_>>()))
}

fn rows(text: impl BufRead, options: &CsvOptions) {
    let names = ["a", "b"].map(str::to_owned).to_vec();
    let schema = schema(&names);
    let extent = Extent {
        wanted: vec![0, 1],
        schema,
        names,
        width: 2..=14,
        rows_most: 3,
        row_most: ROW_MOST,
    };
    let mut rows = Delimited::new(text, options, extent);
    drop(rows.skip_lines(options.skip));
    rows.keep_marked_rows();
    rows.for_each(drop);
}

// A panic of calamine is caught in `workbook.rs`.
fuzz_target!(init: panics::allow_catching(), |data: &[u8]| {
    panics::report_uncaught(|| in_every_format(data));
});

fn in_every_format(data: &[u8]) {
    let found = layout::detect(&String::from_utf8_lossy(data), &|it| it.len() % 3);
    for options in [found, CsvOptions { delimiter: ' ', footer: 1, ..found }] {
        if let Ok(text) = spaced::without_blanks(Box::new(Cursor::new(data.to_vec())), &options) {
            rows(text, &options);
        }
    }
    for listing in [Listing::Squid, Listing::Zeek(Zeek::default()), Listing::OpenCellId] {
        rows(BufReader::new(Listed::new(data, listing)), &CsvOptions { delimiter: '\t', ..found });
    }
    if let Ok(names) = json::keys(data, 8, ROW_MOST) {
        json::JsonLines::new(data, schema(&names), 3, ROW_MOST).for_each(drop);
    }
    let _ = depth::is_too_deep(data);
    drop(workbook::Workbook::open(data).and_then(|mut it| it.text(None, '.')));
}
