//! Values as operators write them: each is read as it was meant, or counted, or refused with its reason.

use std::fs;
use std::path::PathBuf;

use error::{Error, Result};
use ingest::IngestReport;

use super::fixture::{CELLS, CUSTOMERS, EVENTS, WEB, World, adult, cell, event, postcode, web};

mod honest;
mod misread;
mod mixed;
mod unsaid;

const NOON: &str = "2026-10-02T12:00:00Z";

/// Forty adults, one cell, an event of each at noon.
fn forty() -> World {
    let world = World::new();
    world.write("customers.csv", CUSTOMERS, &people(&|it| it));
    world.write("cells.csv", CELLS, &[cell("north-1", 0, "", "")]);
    world.write("events/2026-10-02.csv", EVENTS, &events());
    world
}

fn ids() -> Vec<String> {
    (1..=40).map(|it| format!("test-{it:06}")).collect()
}

fn people(change: &dyn Fn(String) -> String) -> Vec<String> {
    ids().iter().map(|it| change(adult(it))).collect()
}

fn events() -> Vec<String> {
    ids().iter().map(|it| event(it, NOON, "north-1")).collect()
}

/// Puts keys before the columns of a mapping.
fn say(world: &World, mapping: &str, keys: &str) {
    world.map(mapping, "[columns]", &format!("{keys}\n\n[columns]"));
}

fn load(world: &World) -> Result<IngestReport> {
    world.ingest_as("2026-10", Some("2026-10-02"))
}

/// The load is refused with a code and these words, and leaves nothing.
fn refused(world: &World, code: &str, words: &[&str]) {
    let error = load(world).unwrap_err();
    let text = error.to_string();
    assert_eq!(error.code().as_str(), code, "{text}");
    for word in words {
        assert!(text.contains(word), "no `{word}` in: {text}");
    }
    assert!(!text.contains("test-0") && !text.contains("4477009"), "an id: {text}");
    assert!(world.vault_files().is_empty(), "{text}");
}

/// Customers with one value written in another way are refused by name, or read with more `keys`.
fn check_customers(from: &str, to: &str, words: &[&str], keys: &str) {
    let world = forty();
    let rows = people(&|it| it.replacen(from, to, 1));
    world.write("customers.csv", CUSTOMERS, &rows);
    refused(&world, "I33", words);
    say(&world, "customers", keys);
    let report = load(&world).unwrap();
    assert_eq!(report.rows["customers"].kept, 40, "{to}");
}

#[test]
fn words_dates_and_flags_of_an_operator_are_refused_until_the_mapping_knows_them() {
    let female = "values = { gender = { F = [\"Mujer\"] } }";
    check_customers(",F,", ",Mujer,", &["gender", "Aaaaa", "F (female, woman)"], female);
    check_customers(",F,", ",1,", &["gender"], "values = { gender = { M = [1] } }");
    let british = "date = \"%d/%m/%Y\"";
    check_customers("2020-01-01,", "01/02/2020,", &["start_date", "99/99/9999", "`date`"], british);
    check_customers("2020-01-01,", "01-FEB-20,", &["99-AAA-99"], "date = \"%d-%b-%y\"");
    check_customers(
        ",phone",
        ",MOVIL",
        &["sim_role"],
        "values = { sim_role = { phone = [\"movil\"] } }",
    );
    let flags = "values = { opt_out = { false = [\"Nein\"] } }";
    check_customers("true,false,true", "true,Nein,true", &["opt_out", "true, yes"], flags);
    check_customers(
        ",1980,",
        ",03.05.1980,",
        &["birth_year"],
        "date = [\"%d.%m.%Y\", \"%Y-%m-%d\"]",
    );
}

#[test]
fn a_contract_that_ended_has_ended_however_its_date_is_written() {
    for (date, keys) in [
        ("2026-09-30", ""),
        ("20260930", ""),
        ("2026-09-30T00:00:00Z", ""),
        ("30/09/2026", "date = [\"%d/%m/%Y\", \"%Y-%m-%d\"]"),
    ] {
        let world = forty();
        say(&world, "customers", keys);
        let ended = |it: String| it.replacen("2020-01-01,,", &format!("2020-01-01,{date},"), 1);
        let mut rows = people(&|it| it);
        rows.truncate(20);
        rows.extend(people(&ended).split_off(20));
        world.write("customers.csv", CUSTOMERS, &rows);
        let report = load(&world).unwrap();
        assert_eq!((report.people.new, report.sims_excluded["not_active"]), (20, 20), "{date}");
    }
}

#[test]
fn a_few_unreadable_values_are_counted_by_column_and_said_first() {
    let world = forty();
    let mut rows = people(&|it| it);
    rows[7] = rows[7].replacen(",F,", ",Frau,", 1);
    world.write("customers.csv", CUSTOMERS, &rows);
    let report = load(&world).unwrap();
    let customers = &report.rows["customers"];
    assert_eq!((customers.kept, customers.quarantined["unreadable_value"]), (39, 1));
    let file = report.files.iter().find(|it| it.class == "customers").unwrap();
    let gender = &file.unreadable["gender"];
    // A word that comes once may be a name: its shape is reported.
    assert_eq!(
        (gender.count, &gender.rows[..], &gender.looks_like[..]),
        (1, &[8][..], &["Aaaa".to_owned()][..])
    );
    assert_eq!(file.examples["unreadable_value"].column, "gender");
    assert!(report.warnings.iter().any(|it| it.contains("gender")), "{:?}", report.warnings);
}

#[test]
fn durations_are_seconds_however_they_are_written() {
    let minutes = |written: &str, keys: &str| {
        let world = World::with_one_of_each();
        let site = reference::SiteList::built_in().sites.iter().find(|it| !it.sensitive).unwrap();
        let row = web("test-000001", NOON, &site.domain, 1_200)
            .replace(",1200,", &format!(",{written},"));
        world.write("web/2026-10-02.csv", WEB, &[row]);
        say(&world, "web", keys);
        load(&world).map(|_| world.visits()[0].4)
    };
    for written in ["1200", "1200.0", "00:20:00", "PT20M"] {
        assert_eq!(minutes(written, "").unwrap(), 20, "{written}");
    }
    assert_eq!(minutes("20", "duration = \"minutes\"").unwrap(), 20);
    assert_eq!(minutes("1200000", "duration = \"milliseconds\"").unwrap(), 20);
    for written in ["20 min", "-3", "1200 s"] {
        assert_eq!(minutes(written, "").unwrap_err().code(), "I33", "{written}");
    }
}

/// The local hour and day of one event that a file writes as `written`.
fn hour(written: &str, keys: &str) -> Result<(String, u8, Vec<String>)> {
    let world = World::with_one_of_each();
    world.map("events", "time = \"epoch_ms\"", keys);
    let row = event("test-000001", "WRITTEN", "north-1").replace("WRITTEN", written);
    world.write("events/2026-10-02.csv", EVENTS, &[row]);
    let report = load(&world)?;
    let seen = world.presence().pop().unwrap();
    Ok((seen.0, seen.3, report.warnings))
}

#[test]
fn instants_are_read_where_their_clocks_stood() {
    let noon = |written: &str, keys: &str| {
        let (day, hour, warnings) = hour(written, keys).unwrap();
        assert_eq!((day.as_str(), hour), ("2026-10-02", 13), "{written} {keys}");
        warnings.into_iter().filter(|it| it.contains("zone")).count()
    };
    assert_eq!(noon("1790942400", "time = \"epoch_s\""), 0);
    assert_eq!(noon("1790942400000000", "time = \"epoch_us\""), 0);
    assert_eq!(noon("2026-10-02T14:00:00+02:00", "time = \"rfc3339\""), 0);
    // Left to UTC, and said so.
    assert_eq!(noon("2026-10-02 12:00:00", "time = \"rfc3339\""), 1);
    assert_eq!(noon("2026-10-02 13:00:00", "time = \"rfc3339\"\nzone = \"local\""), 0);
    assert_eq!(
        noon("02/10/2026 17:30:00", "time = \"%d/%m/%Y %H:%M:%S\"\nzone = \"Asia/Kolkata\""),
        0
    );
    // A date is not an instant.
    assert_eq!(hour("2026-10-02", "time = \"rfc3339\"").unwrap_err().code(), "I33");
    assert_eq!(hour("02/10/2026", "time = \"%d/%m/%Y\"").unwrap_err().code(), "I33");
}

#[test]
fn a_file_of_days_is_no_file_of_instants() {
    let world = forty();
    let rows: Vec<String> = (0..3)
        .flat_map(|_| ids())
        .map(|it| event(&it, "2026-10-01T23:00:00Z", "north-1"))
        .collect();
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    refused(&world, "I33", &["midnight", "no time of day"]);
}

/// A world whose topology and events have composite ids: radio, network, area and cell.
fn in_areas(mapping: &str) -> World {
    let world = forty();
    let places = [cell("X", 0, "", ""), cell("X", 40, "", "")].map(|it| it.replace("X,", ""));
    let rows = [format!("LTE,07,101,5001,{}", places[0]), format!("lte,7,0202,5001,{}", places[1])];
    world.write(
        "cells.csv",
        "radio,mnc,lac,ci,latitude,longitude,technology,valid_date_start,valid_date_end",
        &rows,
    );
    world.map("cells", "cell_id = \"cell_id\"", mapping);
    let rows = events().into_iter().enumerate().map(|(at, row)| {
        let area = if at < 10 { "101" } else { "202" };
        row.replace("north-1", &format!("LTE,7,{area},5001"))
    });
    let header = EVENTS.replace("cell_id", "radio,mnc,lac,ci");
    world.write("events/2026-10-02.csv", &header, &rows.collect::<Vec<_>>());
    world.map("events", "cell_id = \"cell_id\"", mapping);
    world
}

#[test]
fn an_id_in_several_columns_tells_cells_of_one_number_apart() {
    let world = in_areas("cell_id = [\"radio\", \"mnc\", \"lac\", \"ci\"]");
    load(&world).unwrap();
    let mut seen: Vec<u16> = world.presence().into_iter().map(|it| it.2).collect();
    seen.sort_unstable();
    seen.dedup();
    assert_eq!(seen.len(), 2);
    let first = super::fixture::district(0);
    assert_eq!(world.presence().iter().filter(|it| it.2 == first).count(), 10);
}

#[test]
fn a_quote_too_many_is_found_with_its_row() {
    let quoted = |rows: &[usize]| {
        let world = forty();
        let mut all = events();
        for at in rows {
            all[*at] = all[*at].replace("data_start", "\"");
        }
        world.write("events/2026-10-02.csv", EVENTS, &all);
        world
    };
    refused(&quoted(&[5]), "I24", &["a quote opens and never closes in row 6"]);
    refused(&quoted(&[5, 25]), "I24", &["encloses the following rows in row 6"]);
    refused(&quoted(&[38, 39]), "I24", &["encloses the following rows"]);
    // One that opens a name, and closes in the next.
    for second in ["Joe \"J\" K", "Tab 7\""] {
        let world = forty();
        let rows = ["\"Ann,test-000001".to_owned(), format!("{second},test-000002")];
        world.write("opt_out.csv", "name,subscriber_id", &rows);
        refused(&world, "I24", &["opt_out.csv", "encloses the following rows"]);
    }
    // One in the list of objections as well.
    let world = forty();
    world.write(
        "opt_out.csv",
        "subscriber_id",
        &["test-000001", "\"", "test-000002"].map(str::to_owned),
    );
    refused(&world, "I24", &["opt_out.csv", "never closes"]);
    // An address in two lines is not an error.
    let world = forty();
    world.write(
        "events/2026-10-02.csv",
        EVENTS,
        &events().iter().map(|it| it.replace("data_start", "\"two\nlines\"")).collect::<Vec<_>>(),
    );
    assert_eq!(load(&world).unwrap().rows["events"].kept, 40);
    // Nor is a note in two lines that has as many delimiters as a row.
    let world = forty();
    let marks = ",".repeat(EVENTS.matches(',').count());
    let note = format!("\"called; refuses{marks}\ncalls \"\"again\"\"\"");
    let rows = events().iter().map(|it| it.replace("data_start", &note)).collect::<Vec<_>>();
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    assert_eq!(load(&world).unwrap().rows["events"].kept, 40);
}

#[test]
fn lines_that_are_no_rows_are_counted_and_footers_are_left_out() {
    let world = forty();
    let mut rows = events();
    rows.push("TRAILER,40".to_owned());
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    let report = load(&world).unwrap();
    assert_eq!(
        (report.rows["events"].kept, report.rows["events"].quarantined["malformed_row"]),
        (40, 1)
    );
    let world = forty();
    let text = format!(
        "# made by a switch\n{EVENTS},\n{}\n# 40 rows\nsum,1,2,3,4,5\n",
        events().join("\n")
    );
    fs::write(world.raw.join("events/2026-10-02.csv"), text).unwrap();
    say(&world, "events", "csv = { comment = \"#\", footer = 1 }");
    let events = load(&world).unwrap().rows["events"].clone();
    assert_eq!((events.read, events.kept), (40, 40));
}

#[test]
fn another_delimiter_is_found_or_else_named() {
    let world = forty();
    let semicolons = |it: &str| it.replace(',', ";");
    let rows: Vec<String> = events().iter().map(|it| semicolons(it)).collect();
    world.write("events/2026-10-02.csv", &semicolons(&EVENTS.replace("cell_id", "mast")), &rows);
    refused(&world, "I32", &["delimiter = \";\""]);
    world.write("events/2026-10-02.csv", &semicolons(EVENTS), &rows);
    assert_eq!(load(&world).unwrap().rows["events"].kept, 40);
}

#[test]
fn two_columns_of_one_name_are_refused_where_one_is_meant() {
    let world = forty();
    let rows: Vec<String> = events().iter().map(|it| format!("{it},x")).collect();
    world.write("events/2026-10-02.csv", &format!("{EVENTS},cell_id"), &rows);
    refused(&world, "I32", &["two columns `cell_id`"]);
}

#[test]
fn a_frozen_contract_holds_whatever_columns_are_called() {
    for (first, then) in
        [("", "full_name"), ("col_2025", "col_2026"), ("", ""), ("447700900123", "447700900123x")]
    {
        let world = forty();
        let with = |name: &str, day: u8| {
            let rows: Vec<String> = events().iter().map(|it| format!("{it},v")).collect();
            let header = format!("{EVENTS},{name}");
            world.write(&format!("events/2026-10-0{day}.csv"), &header, &rows);
        };
        with(first, 2);
        load(&world).unwrap();
        let second = if then.is_empty() { ",and_more" } else { then };
        with(second, 3);
        let error = world.ingest_as("2026-10", Some("2026-10-03")).unwrap_err();
        assert_eq!(error.code(), "I36", "{first} {then}: {error}");
        assert!(!error.to_string().contains("447700900123"), "{error}");
    }
}

#[test]
fn an_empty_part_is_passed_over_and_named() {
    let world = forty();
    world.write("events/2026-10-02-part2.csv", EVENTS, &[]);
    fs::write(world.raw.join("events/2026-10-02-part3.jsonl"), "").unwrap();
    let report = load(&world).unwrap();
    assert_eq!(report.rows["events"].kept, 40);
    assert_eq!(
        report.files_empty,
        ["events/2026-10-02-part2.csv", "events/2026-10-02-part3.jsonl"]
    );
}

/// How the text of a file becomes its bytes.
type Change = fn(String) -> Vec<u8>;

fn rewrite(world: &World, file: &str, to: &str, change: impl Fn(String) -> Vec<u8>) -> PathBuf {
    let path = world.raw.join(file);
    let text = fs::read_to_string(&path).unwrap();
    fs::remove_file(&path).unwrap();
    let path = world.raw.join(to);
    fs::write(&path, change(text)).unwrap();
    path
}

#[test]
fn encodings_marks_and_names_of_files_change_nothing() {
    let expected = {
        let world = forty();
        load(&world).unwrap();
        (world.people(), world.presence())
    };
    let utf16 = |text: String| -> Vec<u8> {
        [0xff, 0xfe].into_iter().chain(text.encode_utf16().flat_map(u16::to_le_bytes)).collect()
    };
    let marked = |text: String| [b"\xef\xbb\xbf", text.as_bytes()].concat();
    let zipped = |text: String| zstd::encode_all(text.as_bytes(), 1).unwrap();
    let latin = |text: String| {
        let text = text.replace("data_start", "señal").replace("consumer", "señor");
        text.chars().map(|it| u8::try_from(u32::from(it)).unwrap()).collect::<Vec<u8>>()
    };
    let ways: [(&str, Change); 6] = [
        ("2026-10-02.csv", utf16),
        ("2026-10-02.csv", marked),
        ("2026-10-02.CSV", marked),
        // A name that does not say how the file is compressed, and one that says what it is not.
        ("2026-10-02.csv", zipped),
        ("2026-10-02.CSV.GZ", String::into_bytes),
        ("2026-10-02.csv", latin),
    ];
    for (at, (name, change)) in ways.iter().enumerate() {
        let world = forty();
        rewrite(&world, "events/2026-10-02.csv", &format!("events/{name}"), change);
        rewrite(&world, "customers.csv", "customers.csv", change);
        load(&world).unwrap_or_else(|error| panic!("{at} {name}: {error}"));
        assert_eq!(
            (world.people().len(), world.presence().len()),
            (expected.0.len(), expected.1.len()),
            "{at} {name}"
        );
    }
    // JSON lines may have a mark too.
    let world = forty();
    let path = world.raw.join("events/2026-10-02.csv");
    super::formats::json_lines(&path);
    rewrite(&world, "events/2026-10-02.jsonl", "events/2026-10-02.jsonl", marked);
    assert_eq!(load(&world).unwrap().rows["events"].kept, 40);
}

#[test]
fn letters_of_another_encoding_in_a_mapped_column_are_unreadable_until_it_is_named() {
    let world = forty();
    let latin = |text: String| {
        let text = text.replace("north-1", "peñón");
        text.chars().map(|it| u8::try_from(u32::from(it)).unwrap()).collect::<Vec<u8>>()
    };
    rewrite(&world, "events/2026-10-02.csv", "events/2026-10-02.csv", latin);
    rewrite(&world, "cells.csv", "cells.csv", latin);
    let error: Error = load(&world).unwrap_err();
    assert!(["I33", "I41"].contains(&error.code().as_str()), "{error}");
    for mapping in ["events", "cells"] {
        say(&world, mapping, "encoding = \"windows-1252\"");
    }
    assert_eq!(load(&world).unwrap().rows["events"].kept, 40);
}

#[test]
fn a_postcode_column_may_hold_numbers_with_their_noughts() {
    // Typed as numbers, they have lost them: no home is found, and the report says so.
    let world = forty();
    world.write("customers.csv", CUSTOMERS, &people(&|it| it.replace(&postcode(0), "NULL")));
    let report = load(&world).unwrap();
    assert_eq!(report.rows["customers"].kept, 40);
    assert!((report.quality.nulls["customers"]["postcode"] - 1.0).abs() < 1e-9);
}

#[test]
fn a_second_date_in_a_name_seals_no_day_by_itself() {
    let named = |name: &str, days: Option<&str>| {
        let world = forty();
        rewrite(&world, "events/2026-10-02.csv", &format!("events/{name}.csv"), String::into_bytes);
        world.ingest_as("2026-10", days)
    };
    let error = named("CDR_20261002_20261003", None).unwrap_err();
    assert!(error.code() == "I52" && error.to_string().contains("2026-10-03"), "{error}");
    // A day with only the first minutes after midnight is refused too.
    let world = forty();
    let mut rows = events();
    rows.push(event("test-000001", "2026-10-03T00:00:04Z", "north-1"));
    fs::remove_file(world.raw.join("events/2026-10-02.csv")).unwrap();
    let path = world.write("events/CDR_20261002_20261003.csv", EVENTS, &rows);
    let error = world.ingest_as("2026-10", None).unwrap_err();
    assert!(error.code() == "I52" && error.to_string().contains("1 of its rows"), "{error}");
    // A word may say which of the two it is; the row waits for its day.
    fs::rename(&path, path.with_file_name("CDR_20261002_created_20261003.csv")).unwrap();
    let report = world.ingest_as("2026-10", None).unwrap();
    assert_eq!(report.days_sealed["presence"], ["2026-10-02"]);
    assert_eq!(report.rows_held["presence"], 1);
    let report = named("CDR_20261002_20261003", Some("2026-10-02")).unwrap();
    assert_eq!(report.days_sealed["presence"], ["2026-10-02"]);
    // A declared day is sealed without a row, and reported.
    let report = named("CDR_20261002", Some("2026-10-02..2026-10-04")).unwrap();
    assert!(
        report.warnings.iter().any(|it| it.contains("2 days from 2026-10-03")),
        "{:?}",
        report.warnings
    );
}

#[test]
fn a_file_that_is_late_as_a_whole_says_so() {
    let world = forty();
    load(&world).unwrap();
    let again: Vec<String> =
        ids().iter().map(|it| event(it, "2026-10-02T15:00:00Z", "north-1")).collect();
    world.write("events/more-2026-10-02.csv", EVENTS, &again);
    let report = load(&world).unwrap();
    assert!(
        report.warnings.iter().any(|it| it.contains("all rows are late")),
        "{:?}",
        report.warnings
    );
}

/// Places of a country whose postcodes are its finest zones, one row each with the province.
fn provinces(world: &World) {
    let places =
        ["28001,Madrid,40.42,-3.69", "28002,Madrid,40.45,-3.67", "41001,Sevilla,37.39,-5.99"];
    world.write("zones.csv", "cp,provincia,lat,lon", &places.map(str::to_owned));
    let mapping = "class = \"zones\"\nfiles = [\"zones.csv\"]\nlawful_basis = \"public_data\"\ndocument = \"zones\"\n[columns]\n\
                   id = \"cp\"\nregion = \"provincia\"\nlatitude = \"lat\"\nlongitude = \"lon\"\n[constants]\nlevel = \"sector\"\ncountry = \"ES\"\n";
    fs::write(world.instance.mapping_dir().join("zones.toml"), mapping).unwrap();
    world.write("cells.csv", CELLS, &["north-1,37.38,-5.98,4G,,".to_owned()]);
}

#[test]
fn postcodes_may_be_the_zones_themselves_with_all_levels_in_a_row() {
    let world = forty();
    provinces(&world);
    world.write("customers.csv", CUSTOMERS, &people(&|it| it.replace(&postcode(0), "41001")));
    load(&world).unwrap();
    let land = vault::Vault::open(&world.instance).unwrap().geography().unwrap();
    let sevilla = land.sector_index("41001").unwrap();
    assert!(world.people().iter().all(|it| it.3 == sevilla));
    let region = land.sectors[usize::from(sevilla)].region;
    assert_eq!(land.regions[usize::from(region)].code, "Sevilla");
    assert_eq!(world.presence().len(), 40);
}

#[test]
fn customers_whose_postcodes_lie_nowhere_are_told_and_refused_when_they_are_the_most() {
    let world = forty();
    world.write("customers.csv", CUSTOMERS, &people(&|it| it.replace(&postcode(0), "41001")));
    let report = load(&world).unwrap();
    assert!(report.warnings.iter().any(|it| it.contains("40 customers")), "{:?}", report.warnings);
    let world = forty();
    let many: Vec<String> = (1..=200)
        .map(|it| adult(&format!("test-{it:06}")).replace(&postcode(0), "41001"))
        .collect();
    world.write("customers.csv", CUSTOMERS, &many);
    refused(&world, "I41", &["200 of 200 customers", "postcodes"]);
}

#[test]
fn letters_of_another_language_are_asked_for_and_births_are_of_the_past() {
    // In Hungarian F is a man and N a woman.
    let world = forty();
    let rows: Vec<String> = people(&|it| it)
        .iter()
        .enumerate()
        .map(|(at, it)| if at % 2 == 0 { it.replacen(",F,", ",N,", 1) } else { it.clone() })
        .collect();
    world.write("customers.csv", CUSTOMERS, &rows);
    say(&world, "customers", "values = { gender = { F = [\"N\"] } }");
    refused(&world, "I41", &["gender: 20 values that look like \"F\""]);
    let born = |written: &str, keys: &str| {
        let world = forty();
        world.write(
            "customers.csv",
            CUSTOMERS,
            &people(&|it| {
                it.replacen(",1980,", &format!(",{written},"), 1).replacen("2020-01-01,", ",", 1)
            }),
        );
        say(&world, "customers", keys);
        load(&world).map(|_| world.people()[0].2)
    };
    assert_eq!(born("15/03/55", "date = \"%d/%m/%Y\"").unwrap_err().code(), "I33");
    // Nobody was born in 2055: two digits are of the last century, four are wrong.
    assert_eq!(born("15/03/55", "date = \"%d/%m/%y\"").unwrap(), born("1955", "").unwrap());
    assert!(born("2055", "").unwrap_err().to_string().contains("born_later 40"));
}

#[test]
fn a_line_of_the_list_that_nobody_can_be_read_of_refuses_the_list() {
    let list = |odd: &str| {
        let world = forty();
        let rows = people(&|it| it.replace("test-0000", "4477009000"));
        world.write("customers.csv", CUSTOMERS, &rows);
        world.write("events/2026-10-02.csv", EVENTS, &[event("447700900001", NOON, "north-1")]);
        let plain = (1..=18).map(|it| format!("4477009000{it:02}"));
        world.write(
            "opt_out.csv",
            "subscriber_id",
            &plain.chain([odd.to_owned()]).collect::<Vec<_>>(),
        );
        load(&world)
    };
    assert_eq!(list("+44 (0)7700 900030").unwrap().people.new, 21);
    // A landline has no SIM, however it is written.
    assert_eq!(list("020 7946 0030").unwrap().people.new, 22);
    assert_eq!(list("+44 20 7946 0030").unwrap().people.new, 22);
    for odd in [
        "447700900030 (John)",
        "mobile: 07700900030",
        "44O7700900030",
        "0447700900030",
        "447700900030@msisdn",
        "44770090003",
        "4477009000301",
        "447700",
        "447700900030-447700900035",
        "A17",
        "44770090003*",
        "234150000000030",
        "somebody@example.org",
    ] {
        let error = list(odd).err().unwrap_or_else(|| panic!("{odd}"));
        assert!(error.code() == "I59" && error.to_string().contains("rows 19"), "{odd}: {error}");
    }
    assert_eq!(list("4.477E+11").unwrap_err().code(), "I41");
    // Nor is one that comes before any customer.
    let world = World::new();
    let rows = ["447700900001", "447700900002", "44770090000"].map(str::to_owned);
    world.write("opt_out.csv", "subscriber_id", &rows);
    refused(&world, "I59", &["rows 3"]);
}

#[test]
fn files_that_were_joined_and_texts_without_a_mark_are_read() {
    let world = forty();
    let mut rows = events();
    rows.insert(20, EVENTS.to_owned());
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    let found = load(&world).unwrap().rows["events"].clone();
    assert_eq!((found.kept, found.quarantined["malformed_row"]), (40, 1));
    let world = forty();
    let wide = |it: String| it.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    rewrite(&world, "events/2026-10-02.csv", "events/2026-10-02.csv", wide);
    assert_eq!(load(&world).unwrap().rows["events"].kept, 40);
}

#[test]
fn stamps_of_nanoseconds_without_a_zone_are_read() {
    use arrow::array::{ArrayRef, RecordBatch, StringArray, TimestampNanosecondArray};
    let world = World::with_one_of_each();
    let at = NOON.parse::<jiff::Timestamp>().unwrap().as_millisecond() * 1_000_000;
    let text = |it: &str| -> ArrayRef { std::sync::Arc::new(StringArray::from(vec![it])) };
    let time: ArrayRef = std::sync::Arc::new(TimestampNanosecondArray::from(vec![at]));
    let columns = [
        ("subscriber_id", text("test-000001")),
        ("event_time", time),
        ("cell_id", text("north-1")),
    ];
    let batch = RecordBatch::try_from_iter(columns).unwrap();
    fs::create_dir_all(world.raw.join("events")).unwrap();
    let out = fs::File::create(world.raw.join("events/2026-10-02.parquet")).unwrap();
    let mut writer = parquet::arrow::ArrowWriter::try_new(out, batch.schema(), None).unwrap();
    writer.write(&batch).unwrap();
    writer.close().unwrap();
    assert_eq!(load(&world).unwrap().rows["events"].kept, 1);
    assert_eq!(world.presence()[0].3, 13);
}

#[test]
fn a_spreadsheet_says_how_to_become_rows() {
    let world = forty();
    rewrite(&world, "events/2026-10-02.csv", "events/2026-10-02.csv", |it| {
        [b"PK\x03\x04", it.as_bytes()].concat()
    });
    refused(&world, "I24", &["spreadsheet", "save the sheet as CSV"]);
}
