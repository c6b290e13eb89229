//! Files that could be silently misread: each is read as it was meant, or refused.

use std::io::Write;
use std::sync::Arc;

use flate2::Compression;
use flate2::write::GzEncoder;
use ingest::{IngestOptions, ingest};
use parquet::data_type::{ByteArray, ByteArrayType, Int96, Int96Type};
use parquet::file::writer::SerializedFileWriter;
use parquet::schema::parser::parse_message_type;
use vault::clock::SystemClock;

use super::*;

/// Forty customers with phone numbers.
fn with_numbers() -> World {
    let world = forty();
    world.write("customers.csv", CUSTOMERS, &people(&|it| number(&it)));
    let events = events().iter().map(|it| number(it)).collect::<Vec<_>>();
    world.write("events/2026-10-02.csv", EVENTS, &events);
    world
}

fn number(row: &str) -> String {
    row.replace("test-0000", "4477009000")
}

#[test]
fn whoever_stands_where_a_title_or_a_footer_is_expected_is_not_passed_over() {
    let list = |lines: &[&str], csv: &str, column: &str| {
        let world = with_numbers();
        fs::write(world.raw.join("opt_out.csv"), lines.join("\n")).unwrap();
        say(&world, "opt_out", &format!("csv = {{ {csv} }}"));
        let named = "subscriber_id = \"subscriber_id\"";
        world.map("opt_out", named, &format!("subscriber_id = \"{column}\""));
        load(&world).map(|it| it.sims_excluded["opt_out"])
    };
    let (first, second) = ("447700900001", "+44 7700 900002");
    let footer =
        |last: &str| list(&["subscriber_id", first, second, last], "footer = 1", "subscriber_id");
    for last in ["Total: 2", "2", "20261002", "000000002"] {
        assert_eq!(footer(last).unwrap(), 2, "{last}");
    }
    let refused = footer("447700900003").unwrap_err();
    assert!(refused.code() == "I33" && refused.to_string().contains("footer"), "{refused}");
    let title = |title: &str| list(&[title, first, second], "header = false, skip = 1", "1");
    for line in ["Objections of 2026-10-02", "msisdn", "\"not closed"] {
        assert_eq!(title(line).unwrap(), 2, "{line}");
    }
    let refused = title("447700900003").unwrap_err();
    assert!(refused.code() == "I33" && refused.to_string().contains("skip"), "{refused}");
}

#[test]
fn customers_who_share_a_placeholder_are_nobody_until_it_is_said() {
    let cash = |count: usize| {
        let world = forty();
        let rows = people(&|it| it).into_iter().enumerate().map(|(at, row)| {
            let born = format!(",{},", 1950 + at);
            let account = format!("{}-account", ids()[at]);
            let row = row.replace(",1980,", &born);
            if at < count { row.replace(&account, "CASH") } else { row }
        });
        world.write("customers.csv", CUSTOMERS, &rows.collect::<Vec<_>>());
        world
    };
    let report = load(&cash(2)).unwrap();
    assert_eq!(report.people.new, 38);
    assert_eq!(report.rows["customers"].quarantined["several_holders"], 2);
    let told = report.warnings.iter().any(|it| it.contains("[accounts] none"));
    assert!(told, "{:?}", report.warnings);
    let world = cash(5);
    refused(&world, "I41", &["several_holders 5", "[accounts] none"]);
    say(&world, "customers", "accounts = { none = [\"cash\"] }");
    assert_eq!(load(&world).unwrap().people.new, 40);
}

#[test]
fn rows_that_are_refused_together_are_told_of_their_own_files() {
    let world = forty();
    world.map("customers", "\"customers.csv\"", "\"customers/*\"");
    std::fs::remove_file(world.raw.join("customers.csv")).unwrap();
    let born = |at: usize, row: &str| row.replace(",1980,", &format!(",{},", 1950 + at));
    let rows: Vec<String> =
        people(&|it| it).iter().enumerate().map(|it| born(it.0, it.1)).collect();
    // Rows 3 of the first file and 2 of the last have one account.
    let cash = |at: usize| rows[at].replace(&format!("{}-account", ids()[at]), "CASH");
    world.write("customers/a.csv", CUSTOMERS, &[&rows[..2], &[cash(2)], &rows[3..20]].concat());
    world.write("customers/b.csv", CUSTOMERS, &[]);
    world.write("customers/c.csv", CUSTOMERS, &[&rows[20..21], &[cash(21)], &rows[22..]].concat());
    let report = load(&world).unwrap();
    let told = report.files.iter().filter(|it| it.class == "customers").map(|it| {
        let rows = it.examples.get("several_holders").map(|it| it.rows.clone());
        (it.rows.kept, rows.unwrap_or_default())
    });
    let mut told: Vec<(u64, Vec<u64>)> = told.filter(|it| it.0 > 0).collect();
    told.sort();
    assert_eq!(told, [(19, vec![2]), (19, vec![3])], "{:?}", report.warnings);
}

#[test]
fn of_two_rows_about_one_number_the_newest_counts_as_a_whole() {
    let old = adult("test-000001");
    let new = old.replace(",F,1980,", ",M,1955,").replace(&postcode(0), &postcode(40));
    let load = |rows: &[&String]| {
        let world = World::with_one_of_each();
        let rows: Vec<String> = rows.iter().map(|it| (*it).clone()).collect();
        world.write("customers.csv", CUSTOMERS, &rows);
        let dropped = world.ingest().unwrap().rows["customers"].dropped.clone();
        (world.people(), dropped)
    };
    let (expected, _) = load(&[&new]);
    let (found, dropped) = load(&[&old, &new, &new]);
    assert_eq!(found, expected);
    assert_eq!(dropped, [("duplicate", 1), ("superseded", 1)].into_iter().collect());
    // Anybody who may be a child is excluded.
    let child = old.replace(",1980,", ",2015,");
    assert_eq!(load(&[&child, &new, &adult("test-000002")]).0.len(), 1);
}

#[test]
fn a_zone_that_a_pattern_ends_with_is_not_passed_over() {
    for (written, pattern) in [
        ("2026-10-02T12:00:00Z", "%Y-%m-%dT%H:%M:%SZ"),
        ("02/10/2026 12:00 UTC", "%d/%m/%Y %H:%M UTC"),
        ("2026-10-02 09:00:00-03", "%Y-%m-%d %H:%M:%S%z"),
    ] {
        for zone in ["", "zone = \"Asia/Kolkata\""] {
            let (_, hour, warnings) =
                hour(written, &format!("time = \"{pattern}\"\n{zone}")).unwrap();
            assert_eq!(hour, 13, "{written} {zone}");
            assert!(!warnings.iter().any(|it| it.contains("zone")), "{warnings:?}");
        }
    }
    let fixed = hour("2026-10-02 17:30:00+05:30", "time = \"%Y-%m-%d %H:%M:%S+05:30\"");
    let refused = fixed.unwrap_err();
    assert!(refused.code() == "I30" && refused.to_string().contains("%z"), "{refused}");
}

#[test]
fn a_length_that_may_be_thousands_and_a_column_of_another_unit_are_asked_for() {
    let world = || {
        let world = World::with_one_of_each();
        let site = reference::SiteList::built_in().sites.iter().find(|it| !it.sensitive).unwrap();
        let row = web("test-000001", NOON, &site.domain, 7).replace(",7,", ",1.200,");
        world.write("web/2026-10-02.csv", WEB, &[row]);
        world
    };
    assert_eq!(load(&world()).unwrap_err().code(), "I33");
    for (keys, minutes) in [("thousands = \".\"\ndecimal = \",\"", 20), ("decimal = \".\"", 0)] {
        let world = world();
        say(&world, "web", keys);
        load(&world).unwrap();
        assert_eq!(world.visits()[0].4, minutes, "{keys}");
    }
    for (name, unit) in [("duration_ms", "milliseconds"), ("callMin", "minutes")] {
        let world = world();
        world.map("web", "duration_s = \"duration_s\"", &format!("duration_s = \"{name}\""));
        let refused = load(&world).unwrap_err();
        let words = format!("duration = \"{unit}\"");
        assert!(refused.code() == "I30" && refused.to_string().contains(&words), "{refused}");
    }
}

#[test]
fn a_file_that_grows_while_it_is_read_is_refused() {
    let world = forty();
    let path = world.raw.join("events/2026-10-02.csv");
    let more = event("test-000001", "2026-10-02T23:00:04Z", "north-1");
    let load = |grow: bool| {
        let options =
            IngestOptions { period: Some("2026-10".parse()?), ..IngestOptions::default() };
        let sources = std::slice::from_ref(&world.raw);
        ingest(&world.instance, sources, &options, &SystemClock, &mut |told| {
            if grow && told.stage == "events" {
                let mut file = fs::OpenOptions::new().append(true).open(&path).unwrap();
                writeln!(file, "{more}").unwrap();
            }
        })
    };
    let error = load(true).unwrap_err();
    assert!(error.code() == "I24" && error.to_string().contains("while it was read"), "{error}");
    assert!(world.vault_files().is_empty());
    load(false).unwrap();
}

#[test]
fn a_month_that_begins_in_the_evening_before_is_loaded() {
    let world = forty();
    say(&world, "events", "cut = \"UTC\"");
    let mut rows = events();
    // As a fifth of the files of an operator west of London are.
    rows.extend(ids()[..8].iter().map(|it| event(it, "2026-09-30T20:00:00Z", "north-1")));
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    let report = world.ingest_as("2026-10", None).unwrap();
    assert_eq!(report.rows["events"].quarantined["outside_period"], 8);
    assert_eq!(report.rows["events"].kept, 40);
}

#[test]
fn a_duration_of_no_unit_is_told_or_asked_for() {
    let load_with = |seconds: u32, keys: &str| {
        let world = World::with_one_of_each();
        let site = reference::SiteList::built_in().sites.iter().find(|it| !it.sensitive).unwrap();
        let rows = vec![web("test-000001", NOON, &site.domain, seconds); 100];
        world.write("web/2026-10-02.csv", &WEB.replace("duration_s", "lasted"), &rows);
        world.map("web", "duration_s = \"duration_s\"", "duration_s = \"lasted\"");
        say(&world, "web", keys);
        load(&world)
    };
    let told = load_with(60, "").unwrap().warnings.join(" ");
    assert!(told.contains("100 durations have no unit and were read as seconds"), "{told}");
    let told = load_with(60, "duration = \"seconds\"").unwrap().warnings.join(" ");
    assert!(!told.contains("unit"), "{told}");
    // A visit of 2.4 seconds is not one of forty minutes.
    assert_eq!(load_with(2_400, "").unwrap_err().code(), "I33");
    load_with(2_400, "duration = \"milliseconds\"").unwrap();
}

/// An event at noon as Hive and Spark wrote instants for years.
fn old_parquet(world: &World) {
    let schema = "message events { required binary subscriber_id (UTF8); required int96 event_time; required binary cell_id (UTF8); }";
    fs::create_dir_all(world.raw.join("events")).unwrap();
    let out = fs::File::create(world.raw.join("events/2026-10-02.parquet")).unwrap();
    let schema = Arc::new(parse_message_type(schema).unwrap());
    let mut writer = SerializedFileWriter::new(out, schema, Arc::default()).unwrap();
    let mut rows = writer.next_row_group().unwrap();
    let mut at = Int96::new();
    // Nanoseconds of the day, and its Julian number.
    let noon = 43_200_000_000_000_u64;
    let [low, high] = [noon & 0xffff_ffff, noon >> 32].map(|it| u32::try_from(it).unwrap());
    at.set_data(low, high, 2_440_588 + 20_728);
    for text in ["test-000001", "", "north-1"] {
        let mut column = rows.next_column().unwrap().unwrap();
        if text.is_empty() {
            column.typed::<Int96Type>().write_batch(&[at], None, None).unwrap();
        } else {
            let text = [ByteArray::from(text)];
            column.typed::<ByteArrayType>().write_batch(&text, None, None).unwrap();
        }
        column.close().unwrap();
    }
    rows.close().unwrap();
    writer.close().unwrap();
}

#[test]
fn old_instants_of_parquet_are_of_the_zone_that_the_mapping_says() {
    for (zone, hour, told) in [("", 13, 1), ("zone = \"UTC\"", 13, 0), ("zone = \"local\"", 12, 0)]
    {
        let world = World::with_one_of_each();
        old_parquet(&world);
        say(&world, "events", zone);
        let warnings = load(&world).unwrap().warnings;
        assert_eq!(world.presence()[0].3, hour, "{zone}");
        assert_eq!(warnings.iter().filter(|it| it.contains("zone")).count(), told, "{warnings:?}");
    }
}

#[test]
fn an_object_that_says_a_key_twice_is_no_row() {
    let world = forty();
    let path = world.raw.join("events/2026-10-02.csv");
    crate::loading::formats::json_lines(&path);
    let twice = |it: String| {
        let id = "\"subscriber_id\":\"test-000007\"";
        it.replace(id, &format!("{id},\"subscriber_id\":\"test-000008\"")).into_bytes()
    };
    rewrite(&world, "events/2026-10-02.jsonl", "events/2026-10-02.jsonl", twice);
    let events = load(&world).unwrap().rows["events"].clone();
    assert_eq!((events.kept, events.quarantined["malformed_row"]), (39, 1));
}

#[test]
fn a_file_named_by_the_day_of_its_delivery_seals_nothing() {
    let world = forty();
    let delivered = "events/ev_20261003_050000.csv";
    rewrite(&world, "events/2026-10-02.csv", delivered, String::into_bytes);
    let refused = world.ingest_as("2026-10", None).unwrap_err();
    let text = refused.to_string();
    assert!(refused.code() == "I52" && text.contains("--days 2026-10-02"), "{text}");
    assert!(world.vault_files().is_empty());
    assert_eq!(load(&world).unwrap().days_sealed["presence"], ["2026-10-02"]);
}

#[test]
fn a_second_header_in_another_order_ends_the_file() {
    let world = forty();
    let mut rows = events();
    rows.insert(20, EVENTS.replace("subscriber_id,event_time", "event_time,subscriber_id"));
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    refused(&world, "I24", &["in a different order in row 21"]);
}

#[test]
fn noughts_behind_a_packed_file_say_nothing() {
    let world = forty();
    let packed = |text: String| {
        let mut all = Vec::new();
        // Two members, as logs that were joined have.
        for part in [&text[..200], &text[200..]] {
            let mut member = GzEncoder::new(Vec::new(), Compression::fast());
            member.write_all(part.as_bytes()).unwrap();
            all.extend(member.finish().unwrap());
        }
        all.resize(all.len().next_multiple_of(512), 0);
        all
    };
    rewrite(&world, "events/2026-10-02.csv", "events/2026-10-02.csv.gz", packed);
    assert_eq!(load(&world).unwrap().rows["events"].kept, 40);
}

/// Events whose instants are written as `times` say, under `%Y%m%d %H%M%S`; those that are kept.
fn at_times(times: &[String]) -> Result<u64> {
    let world = forty();
    world.map("events", "time = \"epoch_ms\"", "time = \"%Y%m%d %H%M%S\"\nzone = \"local\"");
    let rows = times.iter().zip(ids().into_iter().cycle());
    let rows = rows.map(|(time, id)| format!("{id},20261002 {time},data_start,north-1,,1000"));
    world.write("events/2026-10-02.csv", EVENTS, &rows.collect::<Vec<_>>());
    world.map("events", "files = ", "max_bad_share = 0.5\nfiles = ");
    load(&world)
        .map(|it| it.rows["events"].read - it.rows["events"].quarantined.values().sum::<u64>())
}

#[test]
fn hours_and_minutes_are_no_minutes_and_seconds() {
    let day = |form: &dyn Fn(u32, u32) -> String| -> Vec<String> {
        (0..120).map(|it| form(it % 24, it / 2)).collect()
    };
    let whole = day(&|hour, minute| format!("{hour:02}{minute:02}30"));
    assert_eq!(at_times(&whole).unwrap(), 120);
    // Numbers that lost their leading zeros.
    let short = day(&|hour, minute| (hour * 10_000 + minute * 100 + 30).to_string());
    assert_eq!(at_times(&short).unwrap(), 120);
    for wrong in [
        day(&|hour, minute| format!("{hour:02}{minute:02}")),
        day(&|hour, minute| (hour * 100 + minute).to_string()),
    ] {
        let refused = at_times(&wrong).unwrap_err();
        assert!(refused.code() == "I33" && refused.to_string().contains("%H%M "), "{refused}");
    }
    // One that lost its seconds among whole ones.
    let mut one = whole;
    one[50] = "1430".to_owned();
    assert_eq!(at_times(&one).unwrap(), 119);
}

#[test]
fn a_quote_that_takes_in_a_row_of_other_words_is_found_by_its_number() {
    let world = with_numbers();
    let rows = [
        "447700900001,\"Ann,,phoned on Tuesday",
        "447700900002,Bartholomew Montgomery-Smythe,7 Mill Lane,\"",
        "447700900003,Eve,,",
    ];
    world.write("opt_out.csv", "subscriber_id,name,street,remark", &rows.map(str::to_owned));
    refused(&world, "I24", &["opt_out.csv", "encloses the following rows"]);
}

#[test]
fn who_says_what_y_means_says_what_t_means() {
    let world = with_numbers();
    let rows = (1..=4).map(|it| format!("44770090000{it},{}", if it == 1 { "T" } else { "Y" }));
    world.write("opt_out.csv", "subscriber_id,opt_out", &rows.collect::<Vec<_>>());
    world.map("opt_out", "[columns]", "[columns]\nopt_out = \"opt_out\"");
    assert_eq!(load(&world).unwrap_err().code(), "I33", "T beside Y");
    say(&world, "opt_out", "max_bad_share = 0.5\nvalues = { opt_out = { true = [\"Y\"] } }");
    let report = load(&world).unwrap();
    assert_eq!(report.rows["opt_out"].quarantined["unreadable_value"], 1);
}

#[test]
fn an_objection_as_it_is_dialled_at_home_is_not_passed_over_where_the_country_is_another() {
    let spanish = |it: &str| it.replace("test-0000", "346123456");
    let world = forty();
    world.write("customers.csv", CUSTOMERS, &people(&|it| spanish(&it)));
    let rows: Vec<String> = events().iter().map(|it| spanish(it)).collect();
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    let list = |last: &str| {
        let rows = ["34612345601", "34612345602", "34612345603", last].map(str::to_owned);
        world.write("opt_out.csv", "subscriber_id", &rows);
        load(&world)
    };
    let refused = list("612345604").unwrap_err();
    assert!(refused.code() == "I59" && refused.to_string().contains("rows 4"), "{refused}");
    // Somebody who left long ago.
    let report = list("34612399999").unwrap();
    assert_eq!(report.sims_excluded["opt_out"], 3);
    let told = report.warnings.iter().find(|it| it.contains("[numbers]"));
    assert!(
        told.is_some_and(|it| it.contains("only 0 of the first 40 phone numbers")),
        "{report:?}"
    );
}

#[test]
fn an_objection_by_a_number_of_a_former_plan_is_not_passed_over() {
    for (country, [code, whole, former]) in [
        ("AR", ["54911234567", "5491123456799", "1523456701"]),
        ("BR", ["55119876543", "5511987654399", "1187654301"]),
    ] {
        let mut world = forty();
        world.instance.config.numbering = reference::Numbering::of(country);
        let own = |it: &str| it.replace("test-0000", code);
        world.write("customers.csv", CUSTOMERS, &people(&|it| own(&it)));
        let rows: Vec<String> = events().iter().map(|it| own(it)).collect();
        world.write("events/2026-10-02.csv", EVENTS, &rows);
        let list = |last: &str| {
            let rows = ["01", "02", "03"].map(|it| format!("{code}{it}"));
            world.write(
                "opt_out.csv",
                "subscriber_id",
                &[rows.as_slice(), &[last.to_owned()]].concat(),
            );
            load(&world)
        };
        let refused = list(former).unwrap_err();
        assert!(refused.code() == "I59" && refused.to_string().contains("rows 4"), "{refused}");
        assert_eq!(list(whole).unwrap().sims_excluded["opt_out"], 3);
    }
}

#[test]
fn a_day_that_has_the_file_of_another_is_not_taken_for_loaded() {
    let world = forty();
    let copy = |name: &str| {
        fs::copy(world.raw.join("events/2026-10-02.csv"), world.raw.join(name)).unwrap();
        world.ingest_as("2026-10", None)
    };
    let repeated = || {
        let refused = copy("events/2026-10-03.csv").unwrap_err();
        let text = refused.to_string();
        assert!(refused.code() == "I52" && text.contains("the file of another day"), "{text}");
        fs::remove_file(world.raw.join("events/2026-10-03.csv")).unwrap();
    };
    repeated();
    load(&world).unwrap();
    repeated();
    // The same day under another name is the same.
    assert!(copy("events/cdr_20261002.csv").unwrap().nothing_changed());
}

#[test]
fn a_letter_of_the_mapping_leaves_no_other_letter_its_english_meaning() {
    let world = forty();
    // Greek: N is yes, and O is no.
    let greek = people(&|it| it)
        .into_iter()
        .enumerate()
        .map(|(at, row)| row.replace(",false,", if at < 3 { ",N," } else { ",O," }));
    world.write("customers.csv", CUSTOMERS, &greek.collect::<Vec<_>>());
    say(&world, "customers", "values = { opt_out = { false = [\"O\"] } }");
    let refused = load(&world).unwrap_err();
    assert!(["I33", "I41"].contains(&refused.code().as_str()), "{refused}");
}

#[test]
fn a_number_with_its_type_in_front_is_not_passed_over() {
    let world = with_numbers();
    let list = |last: &str| {
        let rows = ["447700900001", "447700900002", "447700900003", last].map(str::to_owned);
        world.write("opt_out.csv", "subscriber_id", &rows);
        load(&world)
    };
    let refused = list("19447700900004").unwrap_err();
    assert!(refused.code() == "I59" && refused.to_string().contains("rows 4"), "{refused}");
}

#[test]
fn a_key_in_other_capitals_does_not_take_a_value_away() {
    let world = forty();
    fs::remove_file(world.raw.join("events/2026-10-02.csv")).unwrap();
    let row = |at: usize, key: &str| {
        format!(
            "{{\"subscriber_id\":\"test-0000{at}\",\"event_time\":\"2026-10-02T12:00:00Z\",\"cell_id\":\"north-1\",\"{key}\":\"234\"}}"
        )
    };
    let rows: Vec<String> =
        (10..30).map(|at| row(at, if at < 25 { "mcc" } else { "MCC" })).collect();
    fs::write(world.raw.join("events/2026-10-02.jsonl"), rows.join("\n")).unwrap();
    world.map("events", "time = \"epoch_ms\"", "time = \"rfc3339\"\nhome_mcc = [234]");
    world.map("events", "[columns]", "[columns]\nmcc = \"mcc\"");
    let refused = load(&world).unwrap_err().to_string();
    assert!(refused.contains("malformed_row 5"), "{refused}");
}

#[test]
fn half_a_day_at_midnight_is_refused_and_24_00_is_the_next_day() {
    let world = forty();
    let at = |it: usize| match it % 2 {
        0 => "2026-10-02T00:00:00Z".to_owned(),
        _ => format!("2026-10-02T1{}:10:00Z", it % 10),
    };
    let rows: Vec<String> = (0..400)
        .map(|it| event(&format!("test-0000{}", 10 + it % 30), &at(it), "north-1"))
        .collect();
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    let refused = load(&world).unwrap_err();
    assert!(refused.code() == "I33" && refused.to_string().contains("200 of 400"), "{refused}");
    world.map("events", "time = \"epoch_ms\"", "time = [\"epoch_ms\", \"rfc3339\"]");
    world.write(
        "events/2026-10-02.csv",
        EVENTS,
        &[
            event("test-000010", "2026-10-01 24:00:00Z", "north-1"),
            event("test-000011", "2026-10-02 12:24:00Z", "north-1"),
        ],
    );
    assert_eq!(load(&world).unwrap().rows["events"].kept, 2);
}

#[test]
fn a_contract_that_ends_in_another_calendar_does_not_go_on_for_centuries() {
    let world = forty();
    let ended = |end: &str| {
        let rows = people(&|it| it)
            .into_iter()
            .map(|it| it.replace(",2020-01-01,,", &format!(",2020-01-01,{end},")));
        world.write("customers.csv", CUSTOMERS, &rows.collect::<Vec<_>>());
        load(&world)
    };
    let refused = ended("2568-11-30").unwrap_err();
    assert!(refused.code() == "I33", "{refused}");
    assert_eq!(ended("2999-12-31").unwrap().rows["customers"].kept, 40);
}

#[test]
fn a_file_that_was_never_written_to_its_end_is_refused() {
    let world = forty();
    let path = world.raw.join("events/2026-10-02.csv");
    let mut bytes = fs::read(&path).unwrap();
    let half = bytes.len() / 2;
    bytes[half..].fill(0);
    fs::write(&path, bytes).unwrap();
    let refused = load(&world).unwrap_err();
    assert!(refused.code() == "I24" && refused.to_string().contains("zero bytes"), "{refused}");
    // A list without a last line end may be one that was cut off, and so may a file among others that have one.
    let world = with_numbers();
    fs::write(world.raw.join("opt_out.csv"), "subscriber_id\n447700900001").unwrap();
    let report = load(&world).unwrap();
    let open = |report: &IngestReport| {
        report.warnings.iter().filter(|it| it.contains("the last line has no line end")).count()
    };
    assert_eq!(open(&report), 1, "{report:?}");
    let world = forty();
    let end = |names: &[&str]| {
        for name in names {
            let path = world.raw.join(name);
            let text = fs::read_to_string(&path).unwrap();
            fs::write(&path, text.trim_end()).unwrap();
        }
    };
    world.write(
        "events/2026-10-03.csv",
        EVENTS,
        &[event("test-000010", "2026-10-03 12:24:00Z", "north-1")],
    );
    end(&["events/2026-10-03.csv"]);
    assert_eq!(open(&world.plan().unwrap()), 1);
    // There is no warning if the program terminates none of its files.
    end(&["events/2026-10-02.csv"]);
    assert_eq!(open(&world.plan().unwrap()), 0);
}

#[test]
fn a_name_is_the_same_however_its_accents_are_written() {
    let world = forty();
    let names = EVENTS.replace("cell_id", "c\u{65}\u{301}lula");
    world.write("events/2026-10-02.csv", &names, &events());
    world.map("events", "cell_id = \"cell_id\"", "cell_id = \"célula\"");
    assert_eq!(load(&world).unwrap().rows["events"].kept, 40);
}

#[test]
fn what_stands_for_nothing_or_lost_a_part_is_refused() {
    // A placeholder year among realistic ones.
    let world = forty();
    let born = |at: usize| if at.is_multiple_of(4) { 1970 } else { 1940 + at % 60 };
    let rows = (0..200)
        .map(|at| adult(&format!("test-{at:06}")).replace(",1980,", &format!(",{},", born(at))));
    world.write("customers.csv", CUSTOMERS, &rows.collect::<Vec<_>>());
    refused(&world, "I33", &["born in 1970"]);
    // Places without their fractions.
    let world = forty();
    let cells: Vec<String> = (0..40).map(|at| format!("c{at},53,-2,4G,,")).collect();
    world.write("cells.csv", CELLS, &cells);
    refused(&world, "I33", &["whole degrees"]);
    // Degrees, minutes and seconds after one point.
    let cells: Vec<String> = (0..60)
        .map(|at| format!("c{at},53.{:02}{:02},-2.1530,4G,,", at % 60, at * 7 % 60))
        .collect();
    world.write("cells.csv", CELLS, &cells);
    refused(&world, "I33", &["minutes and seconds"]);
    // Parts of a day, as a spreadsheet counts.
    let world = forty();
    let rows: Vec<String> = ids().iter().map(|it| web(it, NOON, "www.bbc.co.uk", 300)).collect();
    let rows: Vec<String> = rows.iter().map(|it| it.replace(",300,", ",0.003472,")).collect();
    world.write("web/2026-10-02.csv", WEB, &rows);
    refused(&world, "I33", &["below 1"]);
    // Data that a folder skips.
    let world = forty();
    world.write("_opt_out.csv", "subscriber_id", &["test-000001".to_owned()]);
    refused(&world, "I21", &["ignored"]);
}

#[test]
fn a_clock_that_never_changed_is_told_by_the_hour_that_was_left_out() {
    let world = forty();
    let time = "time = \"%Y-%m-%d %H:%M:%S\"\nzone = \"local\"";
    world.map("events", "time = \"epoch_ms\"", time);
    let rows: Vec<String> = (0..60)
        .map(|at| format!("test-000001,2026-03-29 01:{at:02}:00,call,north-1,,"))
        .chain((0..60).map(|at| format!("test-000002,2026-03-29 12:{at:02}:00,call,north-1,,")))
        .collect();
    fs::remove_file(world.raw.join("events/2026-10-02.csv")).unwrap();
    world.write("events/2026-03-29.csv", EVENTS, &rows);
    world.tolerate_wrong_rows();
    let told = world.ingest_as("2026-03", None).unwrap().warnings.join("\n");
    assert!(
        told.contains("an hour skipped by summer time") && told.contains("zone = \"+01:00\""),
        "{told}"
    );
}

#[test]
fn a_digest_beside_its_file_is_no_data_and_one_alone_is_asked_about() {
    let world = forty();
    let digest = "d41d8cd98f00b204e9800998ecf8427e  customers.csv\n";
    fs::write(world.raw.join("customers.csv.md5"), digest).unwrap();
    fs::write(world.raw.join("Thumbs.db"), "x").unwrap();
    assert_eq!(load(&world).unwrap_err().code(), "I24", "it is that of an empty file");
    fs::rename(world.raw.join("customers.csv.md5"), world.raw.join("customers.csv.ok")).unwrap();
    assert_eq!(load(&world).unwrap().people.new, 40);
    fs::write(world.raw.join("others.csv.md5"), digest).unwrap();
    assert_eq!(load(&world).unwrap_err().code(), "I21");
}
