//! What an operator's systems do: S3's folder markers, escapes, throttling and limits, Delta tables in it, new time zone rules.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::process::Command;
use std::sync::{Arc, Mutex};
use std::{env, fs};

use arrow::array::{ArrayRef, RecordBatch, StringArray};
use jiff::{Timestamp, ToSpan};
use parquet::arrow::ArrowWriter;
use serde_json::json;
use vault::storage::{Item, Storage};

use super::mock::{self, Request, Response};
use super::{World, object_store};

/// One request takes 40 MB here, as it takes 5 GB in S3.
const PUT_MOST: usize = 40_000_000;

/// The bucket `b`.
#[derive(Default)]
struct Bucket {
    objects: BTreeMap<String, Vec<u8>>,
    parts: BTreeMap<u32, Vec<u8>>,
    /// So many more reads are told to slow down.
    throttled: u32,
    /// When objects were written, if not at the time of the test.
    written: BTreeMap<String, Timestamp>,
}

impl Bucket {
    fn serve(self) -> (Arc<Mutex<Self>>, SocketAddr) {
        let (bucket, now) = (Arc::new(Mutex::new(self)), Timestamp::now());
        let own = Arc::clone(&bucket);
        (bucket, mock::serve(move |it| own.lock().unwrap().answer(it, now)))
    }

    fn answer(&mut self, request: Request, now: Timestamp) -> Response {
        let Request { method, path, query, headers, body } = request;
        let key = path.strip_prefix("/b/").unwrap_or_default().to_owned();
        let written = |key: &str| self.written.get(key).copied().unwrap_or(now);
        let done = |inner: &str| {
            (200, "ETag: \"1\"\r\n".to_owned(), format!("<R>{inner}</R>").into_bytes())
        };
        match &*method {
            "GET" if query.contains_key("list-type") => {
                let is_wanted = |key: &String| {
                    key.starts_with(&query["prefix"]) && Some(key) > query.get("start-after")
                };
                let listed = self.objects.iter().filter(|it| is_wanted(it.0)).map(|(key, bytes)| {
                    let (size, at) = (bytes.len(), written(key));
                    format!("<Contents><Key>{key}</Key><Size>{size}</Size><LastModified>{at}</LastModified></Contents>")
                });
                done(&listed.collect::<Vec<_>>().concat())
            }
            "GET" if self.throttled > 0 => {
                self.throttled -= 1;
                (503, String::new(), b"<Error><Code>SlowDown</Code></Error>".to_vec())
            }
            "GET" | "HEAD" => {
                let Some(bytes) = self.objects.get(&key) else {
                    return (404, String::new(), Vec::new());
                };
                let at = written(&key).strftime("%a, %d %b %Y %H:%M:%S GMT");
                let lines = format!("ETag: \"1\"\r\nLast-Modified: {at}\r\n");
                let Some(range) = headers.get("range") else { return (200, lines, bytes.clone()) };
                let (first, last) = range["bytes=".len()..].split_once('-').unwrap();
                let lines =
                    format!("{lines}Content-Range: bytes {first}-{last}/{}\r\n", bytes.len());
                (
                    206,
                    lines,
                    bytes[first.parse::<usize>().unwrap()..=last.parse::<usize>().unwrap()]
                        .to_vec(),
                )
            }
            "PUT" if body.len() > PUT_MOST => (400, String::new(), b"EntityTooLarge".to_vec()),
            "PUT" => {
                match query.get("partNumber") {
                    Some(number) => self.parts.insert(number.parse().unwrap(), body),
                    None => self.objects.insert(key, body),
                };
                done("")
            }
            _ if query.contains_key("uploads") => done("<UploadId>1</UploadId>"),
            _ => {
                let parts: Vec<_> = std::mem::take(&mut self.parts).into_values().collect();
                self.objects.insert(key, parts.concat());
                done("<ETag>1</ETag>")
            }
        }
    }
}

/// The files of a delivery with 100 people, each seen at one instant of each of some days.
fn delivery(instants: &[Timestamp]) -> Vec<(String, String)> {
    let rows = |head: &str, row: &dyn Fn(u8) -> String| {
        (0..100).fold(format!("{head}\n"), |all, it| all + &row(it) + "\n")
    };
    let head = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,\
                consent_vas,sim_role";
    let customers = rows(head, &|it| {
        format!("sim-{it},a{it},F,1980,LS1 4AP,2020-01-01,,true,false,true,phone")
    });
    let cells = "cell_id,latitude,longitude,valid_date_start,valid_date_end\nc1,53.7965,-1.5479,2020-01-01,\n";
    let files = [("customers.csv", &*customers), ("cells.csv", cells), ("_SUCCESS", "")];
    let events = instants.iter().map(|at| {
        let text = rows("subscriber_id,event_time,cell_id,mcc", &|it| {
            format!("sim-{it},{},c1,1", at.as_millisecond())
        });
        (format!("events/{}.csv", at.strftime("%F")), text)
    });
    files.into_iter().map(|it| (it.0.to_owned(), it.1.to_owned())).chain(events).collect()
}

/// A table of three objectors with column mapping, as Spark lays it out.
fn objections() -> [(String, Vec<u8>); 2] {
    let ids: ArrayRef = Arc::new(StringArray::from(vec!["sim-1", "sim-2", "sim-3"]));
    let batch = RecordBatch::try_from_iter([("col-1", ids)]).unwrap();
    let mut writer = ArrowWriter::try_new(Vec::new(), batch.schema(), None).unwrap();
    writer.write(&batch).unwrap();
    let bytes = writer.into_inner().unwrap();
    let schema = json!({ "type": "struct", "fields": [{ "name": "subscriber_id", "type": "string", "nullable": true,
        "metadata": { "delta.columnMapping.id": 1, "delta.columnMapping.physicalName": "col-1" } }] });
    let log = [
        json!({ "protocol": { "minReaderVersion": 2, "minWriterVersion": 5 } }),
        json!({ "metaData": { "id": "t", "format": { "provider": "parquet", "options": {} }, "partitionColumns": [],
            "schemaString": schema.to_string(), "configuration": { "delta.columnMapping.mode": "name" } } }),
        json!({ "add": { "path": "Xq/part-0.parquet", "partitionValues": {}, "size": bytes.len(),
            "modificationTime": 0, "dataChange": true } }),
    ];
    let log = log.map(|it| it.to_string()).join("\n").into_bytes();
    [
        ("opt_out/Xq/part-0.parquet".to_owned(), bytes),
        (format!("opt_out/_delta_log/{:020}.json", 0), log),
    ]
}

fn edit(world: &World, file: &str, change: impl FnOnce(String) -> String) {
    let path = world.path("data").join(file);
    fs::write(&path, change(fs::read_to_string(&path).unwrap())).unwrap();
}

#[test]
fn a_nightly_run_reads_a_busy_bucket_and_takes_its_objections_to_earlier_months() {
    const PREFIX: &str = "telefónica/at=03%3A00";
    let (world, now) = (World::new(), Timestamp::now());
    let month = (now - 96.hours()).in_tz("UTC").unwrap().date().first_of_month();
    let days =
        [month - 1.month(), month].map(|it| it.at(12, 0, 0, 0).in_tz("UTC").unwrap().timestamp());
    let mut bucket = Bucket { throttled: 4, ..Bucket::default() };
    let markers =
        ["", "events/", "web/", "events_$folder$"].map(|it| (it.to_owned(), String::new()));
    for (name, text) in delivery(&days).into_iter().chain(markers) {
        bucket.objects.insert(format!("{PREFIX}/{name}"), text.into());
        bucket.written.insert(format!("{PREFIX}/{name}"), now - 1.hour());
    }
    let (bucket, address) = bucket.serve();
    world.json(&["init", "data", "--fixed-prices"]);
    edit(&world, "quorate.toml", |it| format!("{it}\n[run]\nsources = [\"s3://b/{PREFIX}\"]\n"));
    edit(&world, "mapping/opt_out.toml", |it| it.replace("opt_out.parquet", "opt_out/*.parquet"));
    let night = || {
        let mut command = world.command(&["--config", "data/quorate.toml", "run"]);
        let output = command.envs(object_store::access(address, "secret")).output().unwrap();
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
    };
    let said = night();
    assert!(said.contains(&format!("sealed {month}")), "{said}");
    let table = objections().map(|(name, bytes)| (format!("{PREFIX}/{name}"), bytes));
    bucket.lock().unwrap().objects.extend(table);
    let said = night();
    let mut instance = vault::instance::Instance::open(&world.path("data")).unwrap();
    instance.config.keys_dir =
        fs::read_dir(world.path("state/quorate")).unwrap().next().unwrap().unwrap().path();
    let vault = vault::Vault::open(&instance).unwrap();
    let months = vault.periods().unwrap().into_iter();
    let objected: Vec<usize> =
        months.map(|month| vault.snapshot(month).unwrap().excluded.len()).collect();
    assert_eq!(objected, [3, 3], "{said}");
}

#[test]
fn an_object_larger_than_a_request_is_stored_in_parts() {
    const CHILD: &str = "QUORATE_TEST_STORAGE";
    // The store's keys are variables, so the test starts itself with them.
    if let Ok(address) = env::var(CHILD) {
        let (storage, item) = (Storage::open(&address).unwrap(), Item::new_in("jobs").unwrap());
        let bytes = b"0123456".repeat(PUT_MOST / 7 + 1);
        storage.put(&item, &bytes).unwrap();
        return assert!(storage.get(&item).unwrap().iter().eq(&bytes));
    }
    let (bucket, address) = Bucket::default().serve();
    let mut command = Command::new(env::current_exe().unwrap());
    command.arg("an_object_larger_than_a_request").env(CHILD, "s3://b/é%3A");
    let output = command.envs(object_store::access(address, "secret")).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    let objects = &bucket.lock().unwrap().objects;
    assert!(objects.len() == 1 && objects.keys().all(|it| it.starts_with("é%3A/jobs/")));
}

#[test]
fn days_follow_the_time_zone_rules_of_the_system_where_it_has_them() {
    let world = World::new();
    for (name, text) in delivery(&["2026-12-01T12:00:00Z".parse().unwrap()]) {
        fs::create_dir_all(world.path("raw/events")).unwrap();
        fs::write(world.path("raw").join(name), text).unwrap();
    }
    world.json(&["init", "data", "--fixed-prices"]);
    // A TZif file of version 1 (RFC 8536) with one offset: London has moved 13 hours ahead.
    let counts = [0_u32, 0, 0, 0, 1, 4, 13 * 3_600].map(u32::to_be_bytes).concat();
    for (zone, sealed) in [("Madrid", "2026-12-01"), ("London", "2026-12-02")] {
        fs::create_dir_all(world.path("zones/Europe")).unwrap();
        let rules = [&b"TZif"[..], &[0; 16], &counts, b"\0\0NEW\0"].concat();
        fs::write(world.path("zones/Europe").join(zone), rules).unwrap();
        let mut command =
            world.command(&["--config", "data/quorate.toml", "ingest", "--plan", "--json", "raw"]);
        let output =
            command.args(["--days", sealed]).env("TZDIR", world.path("zones")).output().unwrap();
        let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(report["rows_held"]["presence"], 0, "{report}");
        assert_eq!(report["rows"]["events"]["kept"], 100, "{report}");
    }
}
