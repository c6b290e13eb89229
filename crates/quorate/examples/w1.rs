//! Workload W1: web audience through the whole release; run by `cargo xtask bench`.
//!
//! `generate DIR PEOPLE VISITS` writes that many people with that many visits each, sites by a power law, as plain and as
//! encrypted tables; `release DIR` bounds, gates, noises, charges and writes files of a table of sites; `decode DIR` only reads
//! the two columns. Each of the latter prints seconds and peak memory as JSON.

use std::error::Error;
use std::fs::{self, DirBuilder, File};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Instant;

use arrow::array::{ArrayRef, RecordBatch, UInt8Array, UInt16Array, UInt32Array};
use engine::run::{Program, Run};
use parquet::arrow::arrow_reader::ParquetRecordBatchReaderBuilder;
use parquet::arrow::{ArrowWriter, ProjectionMask};
use parquet::basic::{Compression, ZstdLevel};
use parquet::file::properties::WriterProperties;
use planning::policy::Policy;
use reference::{Site, SiteList};
use serde_json::{Value, json};
use vault::instance::Instance;
use vault::keys::TableKeys;
use vault::table::TableWriter;

#[cfg(feature = "jemalloc")]
use allocator as _;

type Outcome<T = ()> = Result<T, Box<dyn Error>>;

/// Sites of the workload.
const SITES: u32 = 10_000;

/// The month, and its day.
const MONTH: &str = "2026-10";
const DAY: &str = "2026-10-01";

/// The plain tables, and their names in the vault.
const TABLES: [(&str, &str); 2] =
    [("people.parquet", "people-0.parquet.enc"), ("visit.parquet", "2026-10-01.parquet.enc")];

/// People written at a time.
const CHUNK: u32 = 100_000;

const POLICY: &str = r#"
floor = 50
dpia = "bench"
[caps]
rho = "0.05"
delta = "1e-10"
[reserve]
rho = "0.02"
delta = "5e-11"
[products]
web_audience = "web_audience.toml"
"#;

const PRODUCT: &str = r#"
product = "web_audience"
purpose = "bench"
[[family]]
rows = ["site"]
contribution_bound = 32
delta = "1e-12"
tables = [{ name = "site", rho = "0.01" }]
"#;

#[expect(clippy::print_stdout, reason = "a measurement is printed")]
fn main() -> Outcome {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let text: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match text.as_slice() {
        ["generate", dir, people, visits] => {
            generate(Path::new(dir), people.parse()?, visits.parse()?)
        }
        [mode @ ("release" | "decode"), dir] => {
            let started = Instant::now();
            let cells = match *mode {
                "release" => release(Path::new(dir))?,
                _ => decode(Path::new(dir))?,
            };
            let (seconds, megabytes) = (started.elapsed().as_secs_f64(), peak_megabytes()?);
            println!("{{\"seconds\":{seconds},\"megabytes\":{megabytes},\"result\":{cells}}}");
            Ok(())
        }
        _ => Err("usage: w1 generate DIR PEOPLE VISITS | release DIR | decode DIR".into()),
    }
}

fn column(values: Vec<u32>) -> ArrayRef {
    Arc::new(UInt32Array::from(values))
}

/// Appends to a table that is created with its first rows.
fn append(
    table: &mut Option<ArrowWriter<File>>,
    path: &Path,
    rows: &[(&str, ArrayRef)],
) -> Outcome {
    let batch = RecordBatch::try_from_iter(rows.iter().map(|it| (it.0, Arc::clone(&it.1))))?;
    if table.is_none() {
        let properties = WriterProperties::builder()
            .set_compression(Compression::ZSTD(ZstdLevel::default()))
            .set_max_row_group_row_count(Some(131_072))
            .build();
        let file = File::create(path)?;
        *table = Some(ArrowWriter::try_new(file, batch.schema(), Some(properties))?);
    }
    Ok(table.as_mut().ok_or("no table")?.write(&batch)?)
}

fn generate(dir: &Path, people: u32, visits: u32) -> Outcome {
    fs::create_dir_all(dir)?;
    fs::write(dir.join("people"), people.to_string())?;
    let mut random = fastrand::Rng::with_seed(8412);
    let mut of_hours = fastrand::Rng::with_seed(8413);
    let (mut of_people, mut of_visits) = (None, None);
    for first in (0..people).step_by(usize::try_from(CHUNK)?) {
        let persons: Vec<u32> = (first..people.min(first + CHUNK)).collect();
        let tokens = persons.iter().map(|_| random.u32(..)).collect();
        let mut bytes = |most: u8| -> ArrayRef {
            Arc::new(UInt8Array::from_iter_values(persons.iter().map(|_| random.u8(0..most))))
        };
        let (gender, age_band) = (bytes(2), bytes(7));
        let sectors = persons.iter().map(|_| random.u16(0..9_000));
        let sector: ArrayRef = Arc::new(UInt16Array::from_iter_values(sectors));
        let (mut person, mut site) = (Vec::new(), Vec::new());
        for &own in &persons {
            let mut sites: Vec<u32> = (0..visits).map(|_| power_law(&mut random)).collect();
            sites.sort_unstable();
            person.extend(std::iter::repeat_n(own, sites.len()));
            site.extend(sites);
        }
        let rows = [
            ("person", column(persons)),
            ("token", column(tokens)),
            ("gender", gender),
            ("age_band", age_band),
            ("sector", sector),
        ];
        append(&mut of_people, &dir.join("people.parquet"), &rows)?;
        let bytes = |most: u8, random: &mut fastrand::Rng| -> ArrayRef {
            Arc::new(UInt8Array::from_iter_values(site.iter().map(|_| random.u8(0..most))))
        };
        let (hour, minutes) = (bytes(24, &mut of_hours), bytes(31, &mut of_hours));
        let minutes = arrow::compute::cast(&minutes, &arrow::datatypes::DataType::UInt16)?;
        let rows = [
            ("person", column(person)),
            ("site", column(site)),
            ("hour", hour),
            ("minutes", minutes),
        ];
        append(&mut of_visits, &dir.join("visit.parquet"), &rows)?;
    }
    of_people.ok_or("no people")?.close()?;
    of_visits.ok_or("no visits")?.close()?;
    encrypt(dir)
}

/// Writes the tables again as a load does, and keeps their keys and digests beside them.
fn encrypt(dir: &Path) -> Outcome {
    let (keys, mut stored) = (TableKeys::of(&empty(dir)?, MONTH.parse()?)?, Vec::new());
    for (plain, name) in TABLES {
        let rows = ParquetRecordBatchReaderBuilder::try_new(File::open(dir.join(plain))?)?;
        let fields = rows.schema().fields().clone();
        let columns = fields.iter().map(|it| (it.name().as_str(), it.data_type().clone()));
        let (file, columns) = (format!("{MONTH}/{name}"), columns.collect::<Vec<_>>());
        let mut table = TableWriter::with_key(&file, dir.join(name), &columns, Some(&keys))?;
        for batch in rows.with_batch_size(65_536).build()? {
            table.write(batch?.columns().to_vec())?;
        }
        stored.push(table.finish()?);
    }
    fs::write(dir.join("stored.json"), serde_json::to_vec(&stored)?)?;
    Ok(fs::rename(dir.join("keys"), dir.join("table-keys"))?)
}

/// A site whose probability falls by a power law of its rank.
#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a number between 0 and the number of sites"
)]
fn power_law(random: &mut fastrand::Rng) -> u32 {
    (random.f64().powi(3) * f64::from(SITES)) as u32 % SITES
}

/// An instance in `dir` that may release the one table of the workload, with its data.
fn instance(dir: &Path) -> Outcome<Instance> {
    let instance = empty(dir)?;
    fill(&instance, dir)?;
    Ok(instance)
}

/// The same without data.
fn empty(dir: &Path) -> Outcome<Instance> {
    let (root, keys) = (dir.join("instance"), fs::canonicalize(dir)?.join("keys"));
    for old in [&root, &keys] {
        if old.exists() {
            fs::remove_dir_all(old)?;
        }
    }
    let format = Instance::init(&root)?.config.format;
    fs::write(root.join("policy/policy.toml"), POLICY)?;
    fs::write(root.join("policy/web_audience.toml"), PRODUCT)?;
    fs::write(
        root.join("quorate.toml"),
        format!(
            "format = {format}\nname = \"bench\"\nsynthetic = true\nkeys_dir = '{}'\n",
            keys.display()
        ),
    )?;
    Ok(Instance::open(&root)?)
}

/// Puts the tables of `dir` into the vault of an instance, as a month of one day; its program looks at their digests as ever.
fn fill(instance: &Instance, dir: &Path) -> Outcome {
    let vault = instance.vault_dir();
    fs::create_dir_all(vault.join(MONTH))?;
    for (_, name) in TABLES {
        fs::hard_link(dir.join(name), vault.join(MONTH).join(name))?;
    }
    DirBuilder::new().recursive(true).mode(0o700).create(dir.join("keys"))?;
    for key in fs::read_dir(dir.join("table-keys"))? {
        let key = key?;
        fs::copy(key.path(), dir.join("keys").join(key.file_name()))?;
    }
    let stored: Value = serde_json::from_slice(&fs::read(dir.join("stored.json"))?)?;
    let site = |at: u32| Site {
        domain: format!("site-{at}.example"),
        category: "Bench".to_owned(),
        sensitive: false,
        weight: 1.0,
        label: String::new(),
    };
    let sites = SiteList::of((0..SITES).map(site).collect());
    fs::write(vault.join("sites.csv"), sites.to_csv())?;
    let table = |days: Value| json!({ "days": days, "late": [], "held": null });
    let month = json!({
        "snapshot": "bench",
        "persons": fs::read_to_string(dir.join("people"))?.parse::<u32>()?,
        "people": [stored[0]],
        "pseudonyms": [],
        "suppressed": null,
        "cells": [],
        "sensitive": [],
        "visit": table(json!({ DAY: stored[1] })),
        "presence": table(json!({})),
        "loaded": [],
        "batches": [],
    });
    let manifest = json!({
        "format": 3,
        "geography": null,
        "sites": { "file": "sites.csv", "hash": sites.hash() },
        "objectors": null,
        "periods": { MONTH: month },
    });
    Ok(fs::write(vault.join("manifest.json"), manifest.to_string())?)
}

fn release(dir: &Path) -> Outcome<u64> {
    let instance = instance(dir)?;
    let policy = Policy::read(&instance)?;
    let run = Run::new(&instance, &policy, Program { name: "bench", digest: "bench" })?;
    Ok(run.product("web_audience", MONTH.parse()?)?.publication.manifest.cells_released)
}

/// Reads both columns on as many threads as the release: the floor under any answer.
fn decode(dir: &Path) -> Outcome<u64> {
    let path: PathBuf = dir.join("visit.parquet");
    let groups = ParquetRecordBatchReaderBuilder::try_new(File::open(&path)?)?;
    let groups = groups.metadata().num_row_groups();
    let threads = std::thread::available_parallelism()?.get();
    let (path, part_of) = (&path, threads);
    let part = move |thread: usize| -> Result<u64, String> {
        let wanted = (0..groups).filter(|it| it % part_of == thread).collect();
        let file = File::open(path).map_err(|it| it.to_string())?;
        let builder =
            ParquetRecordBatchReaderBuilder::try_new(file).map_err(|it| it.to_string())?;
        let columns = ProjectionMask::columns(builder.parquet_schema(), ["person", "site"]);
        let reader = builder
            .with_projection(columns)
            .with_row_groups(wanted)
            .build()
            .map_err(|it| it.to_string())?;
        let mut rows = 0;
        for batch in reader {
            rows += u64::try_from(batch.map_err(|it| it.to_string())?.num_rows()).unwrap_or(0);
        }
        Ok(rows)
    };
    std::thread::scope(|scope| {
        let parts: Vec<_> = (0..threads).map(|thread| scope.spawn(move || part(thread))).collect();
        let mut rows = 0;
        for part in parts {
            rows += part.join().map_err(|_| "a reader panicked")??;
        }
        Ok(rows)
    })
}

/// The most memory that this process ever held, in megabytes.
fn peak_megabytes() -> Outcome<u64> {
    let status = fs::read_to_string("/proc/self/status")?;
    let line = status.lines().find(|it| it.starts_with("VmHWM")).ok_or("no VmHWM")?;
    let kilobytes: u64 = line.split_whitespace().nth(1).ok_or("no VmHWM")?.parse()?;
    Ok(kilobytes / 1024)
}
