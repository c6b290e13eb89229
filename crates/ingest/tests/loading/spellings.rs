//! The same rows in every spelling that a mapping can say make the same vault, bit for bit; and any one value that is
//! damaged changes a count of the report.

use std::collections::BTreeMap;
use std::fs;

use fastrand::Rng;
use ingest::IngestReport;

use super::fixture::{
    CELLS, CUSTOMERS, EVENTS, WEB, World, cell, event, files_below, postcode, web,
};
use super::formats::{gzip, json_lines, parquet};

/// Rows of one class: a header and its fields.
#[derive(Clone)]
struct Table {
    file: &'static str,
    mapping: &'static str,
    header: Vec<String>,
    rows: Vec<Vec<String>>,
}

fn table(file: &'static str, mapping: &'static str, header: &str, rows: &[String]) -> Table {
    let fields = |it: &str| it.split(',').map(str::to_owned).collect::<Vec<_>>();
    Table {
        file,
        mapping,
        header: fields(header),
        rows: rows.iter().map(|it| fields(it)).collect(),
    }
}

/// A seeded operator: people, cells, objections, public facts, two days of events and web records.
fn operator(chance: &mut Rng) -> Vec<Table> {
    let ids: Vec<String> = (0..30).map(|it| format!("4477009{:05}", it * 7 + 13)).collect();
    let customers: Vec<String> = ids
        .iter()
        .map(|id| {
            let (gender, role) = (["F", "M", "X", ""][chance.usize(0..4)], ["phone", "tablet", "m2m"][chance.usize(0..3)]);
            let (year, home) = (1940 + chance.u32(0..60), postcode(chance.usize(0..50)));
            let (ends, holder) = (["", "2026-10-20", "9999-12-31"][chance.usize(0..3)], ["true", "false"][chance.usize(0..2)]);
            format!("{id},A{id},{gender},{year},{home},consumer,2020-02-{:02},{ends},{holder},false,true,{role}", chance.u32(1..28))
        })
        .collect();
    let cells: Vec<String> =
        (0..6).map(|it| cell(&format!("5-{it}"), it * 9, "2020-03-04", "")).collect();
    let site = |at: usize| {
        reference::SiteList::built_in().sites.iter().filter(|it| !it.sensitive).nth(at).unwrap()
    };
    let mut moment = || {
        format!(
            "2026-10-{:02}T{:02}:{:02}:{:02}Z",
            chance.u32(2..4),
            chance.u32(6..22),
            chance.u32(0..60),
            chance.u32(0..60)
        )
    };
    let moments: Vec<String> = (0..240).map(|_| moment()).collect();
    let events: Vec<String> = moments
        .iter()
        .zip(ids.iter().cycle())
        .enumerate()
        .map(|(at, (when, id))| event(id, when, &format!("5-{}", at % 6)))
        .collect();
    let records: Vec<String> = moments
        .iter()
        .zip(ids.iter().cycle())
        .enumerate()
        .map(|(at, (when, id))| {
            web(id, when, &site(at % 5).domain, u32::try_from(at * 11 % 900).unwrap())
        })
        .collect();
    let land = reference::Geography::built_in();
    let postcodes: Vec<String> =
        (0..50).map(|it| format!("{},{}", postcode(it), land.sectors[it].code)).collect();
    let above = [
        "GB,country,Britain,,,,,",
        "R1,region,Côte,GB,,,,",
        "A1,area,Über,R1,,,,",
        "L1,lad,Año,,,,,",
    ];
    let districts = (0..5).map(|it| format!("D{it},district,Smørby {it},A1,,,,"));
    let sectors = land.sectors.iter().take(50).enumerate();
    let sectors = sectors
        .map(|(at, it)| format!("{},sector,,D{},L1,{},{},", it.code, at / 10, it.lat, it.lon));
    let zones: Vec<String> =
        above.map(str::to_owned).into_iter().chain(districts).chain(sectors).collect();
    let people: Vec<String> =
        (0..5).map(|at| format!("D{at},{},{},25-34", 12_000 + at, ["F", "M"][at % 2])).collect();
    let text = |rows: &[&str]| rows.iter().map(|it| (*it).to_owned()).collect::<Vec<_>>();
    vec![
        table("zones.csv", "zones", "id,level,name,parent,lad,latitude,longitude,geometry", &zones),
        table("postcodes.csv", "postcodes", "postcode,sector", &postcodes),
        table("population.csv", "population", "zone,people,gender,age_band", &people),
        table("holidays.csv", "holidays", "date", &text(&["2026-10-02", "2026-12-25"])),
        table(
            "countries.csv",
            "countries",
            "mcc,iso,timezone",
            &text(&["234,GB,Europe/London", "208,FR,"]),
        ),
        table(
            "sensitive_places.csv",
            "sensitive_places",
            "latitude,longitude,radius_m",
            &text(&["57.2508,-2.3426,300", "57.0574,-2.2278,150"]),
        ),
        table("customers.csv", "customers", CUSTOMERS, &customers),
        table("cells.csv", "cells", CELLS, &cells),
        table("opt_out.csv", "opt_out", "subscriber_id", &ids[..2]),
        table("events/2026-10-02.csv", "events", EVENTS, &events),
        table("web/2026-10-02.csv", "web", WEB, &records),
    ]
}

fn load(world: &World) -> IngestReport {
    world.ingest_as("2026-10", Some("2026-10-02..2026-10-03")).unwrap()
}

fn write(world: &World, tables: &[Table], how: impl Fn(&Table) -> Vec<u8>) {
    for table in tables {
        let path = world.raw.join(table.file);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, how(table)).unwrap();
    }
}

fn text(table: &Table, delimiter: &str) -> String {
    let lines = std::iter::once(&table.header).chain(&table.rows);
    lines.map(|it| it.join(delimiter) + "\n").collect()
}

/// Changes the values of a column.
fn change(table: &mut Table, column: &str, to: impl Fn(&str) -> String) {
    let at = table.header.iter().position(|it| it == column).unwrap();
    table.rows.iter_mut().filter(|it| !it[at].is_empty()).for_each(|it| it[at] = to(&it[at]));
}

/// Writes ids such as 5-1 in two columns, as 05 and 1.
fn part(table: &mut Table, column: &str, into: [&str; 2]) {
    let at = table.header.iter().position(|it| it == column).unwrap();
    table.header.splice(at..=at, into.map(str::to_owned));
    for row in &mut table.rows {
        let (first, last) = row[at].split_once('-').unwrap();
        let parts = [format!("0{first}"), last.to_owned()];
        row.splice(at..=at, parts);
    }
}

/// The order and number of columns, delimiter, dates, codes, instants and encoding of another country.
fn abroad(
    tables: &[Table],
    chance: &mut Rng,
) -> (Vec<Table>, BTreeMap<&'static str, &'static str>) {
    let date = |it: &str| {
        let parts: Vec<&str> = it.split('-').collect();
        format!("{}/{}/{}", parts[2], parts[1], parts[0])
    };
    let when = |it: &str| {
        let at = jiff::Timestamp::from_millisecond(it.parse().unwrap()).unwrap();
        at.in_tz("Europe/London").unwrap().strftime("%d.%m.%Y %H:%M:%S").to_string()
    };
    let mut tables = tables.to_vec();
    for table in &mut tables {
        match table.mapping {
            "customers" => {
                change(table, "start_date", date);
                change(table, "end_date", date);
                change(table, "gender", |it| {
                    ["Frau", "Mann", "Divers"]["FMX".find(it).unwrap()].to_owned()
                });
                change(table, "opt_out", |it| if it == "true" { "Ja" } else { "Nein" }.to_owned());
                change(table, "subscriber_id", |it| format!("+{it}"));
            }
            "cells" => {
                for column in ["latitude", "longitude"] {
                    change(table, column, |it| it.replace('.', ","));
                }
                change(table, "valid_date_start", date);
                part(table, "cell_id", ["lac", "ci"]);
            }
            "events" => {
                change(table, "event_time", when);
                part(table, "cell_id", ["lac", "ci"]);
            }
            "holidays" => change(table, "date", date),
            "population" => change(table, "people", |it| format!("{}.{}", &it[..2], &it[2..])),
            "sensitive_places" | "zones" => {
                for column in ["latitude", "longitude"] {
                    change(table, column, |it| it.replace('.', ","));
                }
            }
            "web" => {
                change(table, "time", when);
                change(table, "duration_s", |it| {
                    format!(
                        "00:{:02}:{:02}",
                        it.parse::<u32>().unwrap() / 60,
                        it.parse::<u32>().unwrap() % 60
                    )
                });
            }
            _ => {}
        }
        let mut order: Vec<usize> = (0..table.header.len()).collect();
        chance.shuffle(&mut order);
        for row in std::iter::once(&mut table.header).chain(&mut table.rows) {
            *row = order.iter().map(|it| row[*it].clone()).collect();
        }
    }
    let keys = [
        (
            "customers",
            "date = \"%d/%m/%Y\"\nvalues = { gender = { F = [\"Frau\"], M = [\"Mann\"], X = [\"Divers\"] }, opt_out = { true = [\"Ja\"], false = [\"Nein\"] } }\ncsv = { delimiter = \";\" }",
        ),
        ("cells", "date = \"%d/%m/%Y\"\ndecimal = \",\"\ncsv = { delimiter = \";\" }"),
        ("opt_out", "csv = { delimiter = \";\" }"),
        ("postcodes", "csv = { delimiter = \";\" }"),
        ("countries", "csv = { delimiter = \";\" }"),
        ("holidays", "date = \"%d/%m/%Y\"\ncsv = { delimiter = \";\" }"),
        ("population", "thousands = \".\"\ndecimal = \",\"\ncsv = { delimiter = \";\" }"),
        ("sensitive_places", "decimal = \",\"\ncsv = { delimiter = \";\" }"),
        ("zones", "decimal = \",\"\ncsv = { delimiter = \";\" }"),
        ("events", "time = \"%d.%m.%Y %H:%M:%S\"\nzone = \"local\"\ncsv = { delimiter = \";\" }"),
        ("web", "time = \"%d.%m.%Y %H:%M:%S\"\nzone = \"local\"\ncsv = { delimiter = \";\" }"),
    ];
    (tables, keys.into())
}

type Packed = fn(String) -> Vec<u8>;

#[test]
fn the_same_rows_in_every_spelling_make_the_same_vault() {
    for seed in 0..3 {
        let tables = operator(&mut Rng::with_seed(seed));
        let world = World::new();
        write(&world, &tables, |it| text(it, ",").into_bytes());
        let report = load(&world);
        assert!(report.rows["events"].kept > 40 && report.people.new > 5, "{:?}", report.rows);
        let expected = world.vault_files();
        for container in [gzip, json_lines, parquet] {
            let twin = world.twin();
            write(&twin, &tables, |it| text(it, ",").into_bytes());
            for table in &tables {
                container(&twin.raw.join(table.file));
            }
            load(&twin);
            assert_eq!(twin.vault_files(), expected, "seed {seed}, {:?}", files_below(&twin.raw));
        }
        let (others, keys) = abroad(&tables, &mut Rng::with_seed(seed));
        let ways: [(&str, Packed); 7] = [
            ("UTF-8 with a mark", |it| format!("\u{feff}{it}").into_bytes()),
            ("windows-1252", |it| encoding_rs::WINDOWS_1252.encode(&it).0.into_owned()),
            ("blanks before quotes", |it| {
                it.lines()
                    .map(|it| format!("\"{}\"\n", it.replace(';', "\"; \"")))
                    .collect::<Vec<_>>()
                    .concat()
                    .into_bytes()
            }),
            ("plain", String::into_bytes),
            ("UTF-16", |it| {
                [0xff, 0xfe]
                    .into_iter()
                    .chain(it.encode_utf16().flat_map(u16::to_le_bytes))
                    .collect()
            }),
            ("Zstandard", |it| zstd::encode_all(it.as_bytes(), 1).unwrap()),
            ("quoted", |it| {
                it.lines()
                    .map(|it| format!("\"{}\"\r\n", it.replace(';', "\";\"")))
                    .collect::<Vec<_>>()
                    .concat()
                    .into_bytes()
            }),
        ];
        for (way, pack) in ways {
            let twin = world.twin();
            for (mapping, keys) in &keys {
                let path = twin.instance.mapping_dir().join(format!("{mapping}.toml"));
                let text = fs::read_to_string(&path).unwrap().replace("time = \"epoch_ms\"\n", "");
                let text = text.replace("cell_id = \"cell_id\"", "cell_id = [\"lac\", \"ci\"]");
                let encoding =
                    if way == "windows-1252" { "encoding = \"windows-1252\"" } else { "" };
                fs::write(
                    path,
                    text.replace("[columns]", &format!("{keys}\n{encoding}\n[columns]")),
                )
                .unwrap();
            }
            write(&twin, &others, |it| pack(text(it, ";")));
            load(&twin);
            assert_eq!(twin.vault_files(), expected, "seed {seed}, {way}");
        }
    }
}

/// What a report counts, by class, reason and column.
fn counts(report: &IngestReport) -> String {
    let unreadable: Vec<_> =
        report.files.iter().map(|it| (&it.file, &it.unreadable, &it.rows)).collect();
    let (rows, out, warnings) = (&report.rows, &report.sims_excluded, &report.warnings);
    format!(
        "{rows:?} {out:?} {unreadable:?} {warnings:?} {:?} {:?}",
        report.people, report.quality.nulls
    )
}

#[test]
fn any_one_damaged_value_changes_a_count() {
    let mut tables = operator(&mut Rng::with_seed(5));
    // Excluded people stay excluded whatever the rows say: all are phones of adults but one, who objects and has no
    // rows.
    for (column, to) in
        [("sim_role", "phone"), ("birth_year", "1980"), ("end_date", "2026-12-31"), ("gender", "F")]
    {
        let people = tables.iter_mut().find(|it| it.mapping == "customers").unwrap();
        change(people, column, |_| to.to_owned());
    }
    let at = |mapping: &str| tables.iter().position(|it| it.mapping == mapping).unwrap();
    let (people, objections) = (at("customers"), at("opt_out"));
    let objector = tables[people].rows[0][0].clone();
    tables[objections].rows = vec![vec![objector.clone()]];
    tables[objections + 1..].iter_mut().for_each(|it| it.rows.retain(|it| !it.contains(&objector)));
    let count = |tables: &[Table]| {
        let world = World::new();
        world.tolerate_wrong_rows();
        write(&world, tables, |it| text(it, ",").into_bytes());
        // A load that is refused has noticed it as well.
        let loaded = world.ingest_as("2026-10", Some("2026-10-02..2026-10-03"));
        loaded.map_or_else(|error| error.to_string(), |it| counts(&it))
    };
    let right = count(&tables);
    let read = [
        (
            "customers",
            &[
                "subscriber_id",
                "gender",
                "birth_year",
                "postcode",
                "start_date",
                "end_date",
                "user_is_holder",
                "opt_out",
                "consent_vas",
                "sim_role",
            ][..],
        ),
        ("cells", &["cell_id", "latitude", "longitude", "valid_date_start"]),
        ("events", &["subscriber_id", "event_time", "cell_id"]),
        ("web", &["subscriber_id", "time", "host", "duration_s"]),
        ("opt_out", &["subscriber_id"]),
        ("zones", &["level", "parent", "lad", "latitude", "longitude"]),
        ("postcodes", &["sector"]),
        ("population", &["zone", "people", "gender", "age_band"]),
        ("holidays", &["date"]),
        ("countries", &["mcc", "iso", "timezone"]),
        ("sensitive_places", &["latitude", "longitude", "radius_m"]),
    ];
    let mut chance = Rng::with_seed(1);
    for (mapping, columns) in read {
        for column in columns {
            let mut damaged = tables.clone();
            let table = damaged.iter_mut().find(|it| it.mapping == mapping).unwrap();
            let at = table.header.iter().position(|it| it == column).unwrap();
            let filled: Vec<usize> =
                (0..table.rows.len()).filter(|it| !table.rows[*it][at].is_empty()).collect();
            let row = filled[chance.usize(0..filled.len())];
            table.rows[row][at] = format!("?{}", table.rows[row][at]);
            assert_ne!(count(&damaged), right, "{mapping}.{column} row {row}");
        }
    }
}
