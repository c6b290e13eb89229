//! A Delta table that grows, is compacted and changes its columns, loaded night after night.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, UNIX_EPOCH};

use arrow::array::{ArrayRef, Int64Array, RecordBatch, StringArray};
use error::Result;
use ingest::{IngestOptions, IngestReport, ingest_months};
use jiff::Timestamp;
use parquet::arrow::ArrowWriter;
use serde_json::{Value, json};
use vault::clock::Clock;

use super::delta::commit;
use super::fixture::World;

/// An operator whose events are a table with column mapping, partitioned by `day`, in folders with random names.
struct Table {
    world: World,
    now: Timestamp,
    version: u32,
    files: u32,
    /// Whether new files have the column `type`.
    has_type: bool,
}

/// A file of the table: its `add` action and the hours of its rows.
type Part = (Value, Vec<u8>);

impl Clock for Table {
    fn now(&self) -> Timestamp {
        self.now
    }
}

impl Table {
    fn new() -> Self {
        let mut world = World::with_one_of_each();
        let raw = world.raw.with_file_name("at=03%3A00 é");
        fs::rename(&world.raw, &raw).unwrap();
        world.raw = raw;
        let table =
            Self { world, now: Timestamp::UNIX_EPOCH, version: 0, files: 0, has_type: true };
        let columns =
            ["subscriber_id", "event_time", "type", "cell_id", "duration_s", "volume_down", "day"];
        let field = |(id, name): (u8, &str)| {
            let kind = if name == "event_time" { "long" } else { "string" };
            json!({ "name": name, "type": kind, "nullable": true, "metadata": {
                "delta.columnMapping.id": id, "delta.columnMapping.physicalName": format!("col-{name}") } })
        };
        let fields: Vec<Value> = (1..).zip(columns).map(field).collect();
        let metadata = json!({ "metaData": {
            "id": "t", "format": { "provider": "parquet", "options": {} }, "partitionColumns": ["day"],
            "schemaString": json!({ "type": "struct", "fields": fields }).to_string(),
            "configuration": { "delta.columnMapping.mode": "name", "delta.columnMapping.maxColumnId": "7" },
        }});
        let protocol = json!({ "protocol": { "minReaderVersion": 2, "minWriterVersion": 5 } });
        commit(&table.folder(), 0, &[protocol, metadata]);
        table
    }

    fn folder(&self) -> PathBuf {
        self.world.raw.join("events")
    }

    /// Sets the clock, in UTC.
    fn at(&mut self, time: &str) -> &mut Self {
        self.now = format!("{time}:00Z").parse().unwrap();
        self
    }

    fn touch(&self, path: &Path) {
        let since = Duration::from_secs(self.now.as_second().unsigned_abs());
        File::open(path).unwrap().set_modified(UNIX_EPOCH + since).unwrap();
    }

    /// Writes a file, and does not commit it.
    fn write(&mut self, day: &str, hours: &[u8]) -> Part {
        self.files += 1;
        let name =
            format!("X{}/part-{:05}-1994e6e5-d1f6-4be7-906b-{0:012x}.parquet", self.files, 0);
        let instant = |it: &u8| {
            format!("{day}T{it:02}:00:00Z").parse::<Timestamp>().unwrap().as_millisecond()
        };
        let all = |text: &str| -> ArrayRef { Arc::new(StringArray::from(vec![text; hours.len()])) };
        let mut columns: Vec<(&str, ArrayRef)> = vec![
            ("col-subscriber_id", all("test-000001")),
            ("col-event_time", Arc::new(Int64Array::from_iter_values(hours.iter().map(instant)))),
            ("col-cell_id", all("north-1")),
        ];
        columns.extend(self.has_type.then(|| ("col-type", all("data_start"))));
        let (batch, path) =
            (RecordBatch::try_from_iter(columns).unwrap(), self.folder().join(&name));
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        let mut writer =
            ArrowWriter::try_new(File::create(&path).unwrap(), batch.schema(), None).unwrap();
        writer.write(&batch).unwrap();
        writer.close().unwrap();
        self.touch(&path);
        let add = json!({
            "path": name, "partitionValues": { "col-day": day }, "size": fs::metadata(path).unwrap().len(),
            "modificationTime": 0, "dataChange": true, "stats": json!({ "numRecords": hours.len() }).to_string(),
        });
        (add, hours.to_vec())
    }

    fn commit(&mut self, actions: &[Value]) {
        self.version += 1;
        commit(&self.folder(), self.version, actions);
    }

    fn append(&mut self, day: &str, hours: &[u8]) -> Part {
        let part = self.write(day, hours);
        self.commit(&[json!({ "add": part.0 })]);
        part
    }

    /// Rewrites files as one, and vacuums them.
    fn rewrite(&mut self, parts: &[Part], changes_data: bool) -> Part {
        let hours: Vec<u8> = parts.iter().flat_map(|it| it.1.clone()).collect();
        let mut new =
            self.write(parts[0].0["partitionValues"]["col-day"].as_str().unwrap(), &hours);
        new.0["dataChange"] = json!(changes_data);
        let mut actions = vec![json!({ "add": new.0 })];
        for (old, _) in parts {
            fs::remove_file(self.folder().join(old["path"].as_str().unwrap())).unwrap();
            actions.push(json!({ "remove": { "path": old["path"], "dataChange": changes_data } }));
        }
        self.commit(&actions);
        new
    }

    /// Writes a checkpoint, and removes every commit before the newest.
    fn clean_log(&mut self) {
        self.commit(&[json!({ "commitInfo": {} })]);
        let store =
            Arc::new(object_store::local::LocalFileSystem::new_with_prefix(self.folder()).unwrap());
        let threads = tokio::runtime::Runtime::new().unwrap();
        let tasks = buoyant_kernel_engine::executor::tokio::TokioMultiThreadExecutor::new(
            threads.handle().clone(),
        );
        let engine = buoyant_kernel_engine::DefaultEngineBuilder::new(store)
            .with_task_executor(Arc::new(tasks))
            .build();
        let snapshot = buoyant_kernel::Snapshot::builder_for("file:///").build(&engine).unwrap();
        snapshot.checkpoint(&engine, None).unwrap();
        for version in 0..self.version {
            fs::remove_file(self.folder().join(format!("_delta_log/{version:020}.json"))).unwrap();
        }
    }

    fn load_with(&self, source: &Path, options: &IngestOptions) -> Result<Vec<IngestReport>> {
        self.touch(&self.world.raw.join("customers.csv"));
        let mut reports = Vec::new();
        ingest_months(
            &self.world.instance,
            &[source.to_owned()],
            options,
            self,
            &mut |_| (),
            &mut |it| {
                reports.push(it);
                Ok(())
            },
        )?;
        Ok(reports)
    }

    fn load(&self) -> Vec<IngestReport> {
        self.load_with(&self.world.raw, &IngestOptions::default()).unwrap()
    }

    /// Loads, and checks the days that are sealed and the rows that are kept and late.
    #[track_caller]
    fn check(&self, days: &[&str], kept: u64, late: u64) {
        let reports = self.load();
        let sealed: Vec<&String> =
            reports.iter().filter_map(|it| it.days_sealed.get("presence")).flatten().collect();
        assert_eq!(sealed, days);
        let rows = || reports.iter().filter_map(|it| it.rows.get("events"));
        let found_late: u64 = rows().filter_map(|it| it.dropped.get("late_row")).sum();
        assert_eq!((rows().map(|it| it.kept).sum::<u64>(), found_late), (kept, late));
    }
}

#[test]
fn a_day_is_sealed_when_its_writer_has_passed_its_end() {
    let mut table = Table::new();
    table.at("2026-11-30T03:00").append("2026-11-30", &[1]);
    table.at("2026-11-30T03:56").check(&[], 0, 0);
    assert!(table.load()[0].warnings.iter().any(|it| it.contains("left out 2026-11-30")));
    table.at("2026-11-30T15:00").append("2026-11-30", &[14]);
    // The writer has stalled.
    table.at("2026-12-01T03:56").check(&[], 0, 0);
    table.at("2026-12-01T05:00").append("2026-11-30", &[23]);
    table.append("2026-12-01", &[4]);
    table.check(&["2026-11-30"], 3, 0);
    table.at("2026-12-02T00:05").append("2026-12-02", &[0]);
    table.check(&[], 0, 0);
    table.at("2026-12-02T00:10").append("2026-12-01", &[23]);
    table.at("2026-12-02T03:00").append("2026-12-02", &[2]);
    table.check(&["2026-12-01"], 2, 0);
    table.check(&[], 0, 0);
    let days = IngestOptions { days: "2026-12-02".parse().ok(), ..IngestOptions::default() };
    let forced = table.load_with(&table.world.raw, &days).unwrap();
    assert_eq!(forced[0].days_sealed["presence"], ["2026-12-02"]);
}

#[test]
fn compaction_brings_no_row_and_hides_none() {
    for is_log_cleaned in [false, true] {
        let mut table = Table::new();
        table.at("2026-11-04T02:00");
        let [first, second] = ["2026-11-01", "2026-11-02"]
            .map(|day| [&[9][..], &[15], &[]].map(|hours| table.append(day, hours)).to_vec());
        table.check(&["2026-11-01", "2026-11-02"], 4, 0);
        let once = table.rewrite(&first[..2], false);
        table.check(&[], 0, 0);
        table.rewrite(&[once, first[2].clone()], false);
        // A late row is compacted before any load has seen it.
        let late = table.append("2026-11-02", &[20]);
        table.rewrite(&[second, vec![late]].concat(), false);
        let new = [9, 15].map(|it| table.append("2026-11-03", &[it]));
        table.rewrite(&new, false);
        if is_log_cleaned {
            table.clean_log();
        }
        table.check(&["2026-11-03"], 2, 3);
        table.check(&[], 0, 0);
    }
}

#[test]
fn a_rewrite_that_changes_data_is_late_and_replaces_only_its_day() {
    let mut table = Table::new();
    let mut old = table.at("2026-11-04T02:00").append("2026-11-01", &[9]);
    table.check(&["2026-11-01"], 1, 0);
    old.1 = vec![10];
    table.rewrite(&[old], true);
    table.check(&[], 0, 1);
    table.append("2026-11-02", &[9]);
    let replace = IngestOptions { replace: "2026-11-01".parse().ok(), ..IngestOptions::default() };
    table.load_with(&table.world.raw, &replace).unwrap();
    table.check(&["2026-11-02"], 1, 0);
    assert_eq!(table.world.presence().iter().map(|it| it.3).collect::<Vec<_>>(), [10, 9]);
}

#[test]
fn late_rows_of_a_compacted_day_are_a_correction_without_doubt() {
    let mut table = Table::new();
    let parts = [9, 15].map(|it| table.at("2026-11-04T02:00").append("2026-11-01", &[it]));
    table.check(&["2026-11-01"], 2, 0);
    table.rewrite(&parts, false);
    table.append("2026-11-01", &[20]);
    table.check(&[], 0, 1);
    let day = ("events", "2026-11-01".parse().unwrap());
    ingest::correct(&table.world.instance, (&table.world.raw, &[]), day, &table).unwrap().unwrap();
    assert_eq!(table.world.presence().iter().map(|it| it.3).collect::<Vec<_>>(), [9, 15, 20]);
    table.check(&[], 0, 0);
}

#[test]
fn old_months_and_files_without_a_day_keep_no_new_day_out() {
    let mut table = Table::new();
    table.at("2026-11-04T02:00").append("2026-04-05", &[9]);
    table.append("2026-11-01", &[9]);
    table.check(&["2026-11-01"], 1, 0);
    // October has no customers, and the table alone brings none.
    table.append("2026-10-31", &[9]);
    table.append("2026-11-02", &[9]);
    let (mut undated, _) = table.write("2026-11-03", &[9]);
    undated["partitionValues"]["col-day"] = Value::Null;
    table.commit(&[json!({ "add": undated })]);
    let reports = table.load_with(&table.folder(), &IngestOptions::default()).unwrap();
    assert_eq!(reports[0].days_sealed["presence"], ["2026-11-02"]);
    let said = reports[0].warnings.join("\n");
    for part in ["2026-04-05: the month is past", "2026-10-31: no customers", "have no day"] {
        assert!(said.contains(part), "{said}");
    }
    table.check(&["2026-10-31"], 1, 0);
}

#[test]
fn a_column_that_older_files_lack_is_null_in_them() {
    let mut table = Table::new();
    table.world.map("events", "[columns]", "[columns]\ntype = \"type\"");
    table.has_type = false;
    table.at("2026-11-04T02:00").append("2026-10-31", &[9]);
    table.has_type = true;
    table.append("2026-11-01", &[9]);
    table.check(&["2026-10-31", "2026-11-01"], 2, 0);
}

#[test]
fn a_loaded_file_is_not_read_again_and_an_uncommitted_one_never() {
    let mut table = Table::new();
    let (loaded, _) = table.at("2026-11-04T02:00").append("2026-11-01", &[9]);
    table.check(&["2026-11-01"], 1, 0);
    fs::write(table.folder().join(loaded["path"].as_str().unwrap()), "no Parquet").unwrap();
    table.append("2026-11-02", &[9]);
    table.at("2999-01-01T00:00").write("2026-11-03", &[9]);
    assert!(!ingest::deliveries(&table.folder()).unwrap().deliveries[0].has_newer_files);
    table.at("2026-11-04T02:00").check(&["2026-11-02"], 1, 0);
}

#[test]
fn a_file_may_be_named_by_its_absolute_address_inside_the_table() {
    let mut table = Table::new();
    let (mut add, _) = table.at("2026-11-04T02:00").write("2026-11-01", &[9]);
    let path = fs::canonicalize(table.folder().join(add["path"].as_str().unwrap())).unwrap();
    add["path"] = json!(format!("file:{}", path.display()).replace('%', "%25").replace(' ', "%20"));
    table.commit(&[json!({ "add": add })]);
    table.check(&["2026-11-01"], 1, 0);
    add["path"] = json!("file:/elsewhere/part-0.parquet");
    table.commit(&[json!({ "add": add })]);
    let refusal = table.load_with(&table.world.raw, &IngestOptions::default()).unwrap_err();
    assert!(refusal.code() == "I26" && refusal.what().contains("outside"), "{refusal}");
}
