//! Files that unpack to more than memory holds: one clear error, or rows that are read bit by bit.

use std::fs;
use std::io::Write;
use std::sync::Arc;

use arrow::array::{ArrayRef, Int64Array, RecordBatch, StringArray};
use parquet::arrow::ArrowWriter;
use parquet::basic::{Compression, ZstdLevel};
use parquet::file::properties::WriterProperties;

use super::fixture::{CELLS, EVENTS, World, cell, event};

const NOON: &str = "2026-10-02T12:00:00Z";

fn world() -> World {
    let mut world = World::with_one_of_each();
    world.instance.config.memory = 256_000_000;
    world.write("cells.csv", CELLS, &[cell("north-1", 0, "", "")]);
    fs::create_dir_all(world.raw.join("events")).unwrap();
    world
}

/// The most memory that this process ever held, bytes.
fn peak() -> u64 {
    let status = fs::read_to_string("/proc/self/status").unwrap();
    let line = status.lines().find(|it| it.starts_with("VmHWM")).unwrap();
    line.split_whitespace().nth(1).unwrap().parse::<u64>().unwrap() * 1_000
}

/// A file of `events` refuses the load with these words, and takes less than 300 MB more.
fn refused(world: &World, code: &str, word: &str) {
    let before = peak();
    let error = world.ingest().unwrap_err();
    assert!(error.code().as_str() == code && error.to_string().contains(word), "{error}");
    assert!(peak() < before + 300_000_000, "{before} to {}", peak());
}

#[test]
fn a_line_without_an_end_is_refused_however_small_its_file_is() {
    let line = |mut out: Box<dyn Write>, first: &str| {
        writeln!(out, "{first}").unwrap();
        let piece = vec![b'x'; 1 << 20];
        (0..400).for_each(|_| out.write_all(&piece).unwrap());
    };
    let path =
        |world: &World, name: &str| fs::File::create(world.raw.join("events").join(name)).unwrap();
    let zipped = world();
    let out = zstd::Encoder::new(path(&zipped, "2026-10-02.csv.zst"), 1).unwrap().auto_finish();
    line(Box::new(out), EVENTS);
    assert!(fs::metadata(zipped.raw.join("events/2026-10-02.csv.zst")).unwrap().len() < 1_000_000);
    refused(&zipped, "I24", "too many bytes");
    let lines = world();
    let out = zstd::Encoder::new(path(&lines, "2026-10-02.jsonl.zst"), 1).unwrap().auto_finish();
    line(Box::new(out), "{\"subscriber_id\":1,\"event_time\":2,\"cell_id\":3}");
    refused(&lines, "I24", "too many bytes");
}

fn parquet(world: &World, columns: Vec<(&str, ArrayRef)>, packed: bool) {
    let batch = RecordBatch::try_from_iter(columns).unwrap();
    let compression =
        if packed { Compression::ZSTD(ZstdLevel::default()) } else { Compression::UNCOMPRESSED };
    let properties =
        WriterProperties::builder().set_compression(compression).set_dictionary_enabled(!packed);
    let out = fs::File::create(world.raw.join("events/2026-10-02.parquet")).unwrap();
    let properties = properties.set_data_page_size_limit(1 << 30).build();
    let mut writer = ArrowWriter::try_new(out, batch.schema(), Some(properties)).unwrap();
    writer.write(&batch).unwrap();
    writer.close().unwrap();
}

fn times(rows: usize) -> ArrayRef {
    let at = NOON.parse::<jiff::Timestamp>().unwrap().as_millisecond();
    Arc::new(Int64Array::from(vec![at; rows]))
}

#[test]
fn one_long_text_that_a_file_repeats_is_in_memory_once() {
    let world = world();
    let rows = testkit::cases(3_000, 60_000);
    // 6 GB at full size, when it is written out.
    let long = "y".repeat(100_000);
    let keys = arrow::array::Int32Array::from(vec![0; rows]);
    let ids = arrow::array::DictionaryArray::new(keys, Arc::new(StringArray::from(vec![long])));
    let cells: ArrayRef = Arc::new(StringArray::from(vec!["north-1"; rows]));
    parquet(
        &world,
        vec![("subscriber_id", Arc::new(ids)), ("event_time", times(rows)), ("cell_id", cells)],
        false,
    );
    assert!(fs::metadata(world.raw.join("events/2026-10-02.parquet")).unwrap().len() < 1_000_000);
    refused(&world, "I33", "subscriber_id");
}

#[test]
fn a_column_that_unpacks_to_more_than_its_memory_is_refused_before_it_is() {
    let world = world();
    let rows = 300_000;
    let ids: ArrayRef = Arc::new(StringArray::from_iter_values((0..rows).map(|_| "z".repeat(240))));
    let cells: ArrayRef = Arc::new(StringArray::from(vec!["north-1"; rows]));
    parquet(
        &world,
        vec![("subscriber_id", ids), ("event_time", times(rows)), ("cell_id", cells)],
        true,
    );
    let error = world.ingest().unwrap_err();
    assert!(error.code() == "I24" && error.to_string().contains("unpacks to"), "{error}");
}

#[test]
fn a_window_longer_than_memory_says_what_to_do() {
    let world = world();
    let path = world.raw.join("events/2026-10-02.csv.zst");
    let mut out = zstd::Encoder::new(fs::File::create(path).unwrap(), 1).unwrap();
    out.window_log(29).unwrap();
    out.write_all(format!("{EVENTS}\n{}\n", event("test-000001", NOON, "north-1")).as_bytes())
        .unwrap();
    out.finish().unwrap();
    let error = world.ingest().unwrap_err();
    assert!(error.code() == "I24" && error.to_string().contains("--memory"), "{error}");
    let mut roomy = world;
    roomy.instance.config.memory = 2_200_000_000;
    assert_eq!(roomy.ingest().unwrap().rows["events"].kept, 1);
}
