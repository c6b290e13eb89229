//! Workbooks, logs, binary ids and tables below titles: from a proposed mapping to the right rows.

use std::fs;
use std::io::Write;
use std::path::Path;
use std::sync::Arc;

use arrow::array::{ArrayRef, BinaryArray, Int64Array, RecordBatch, StringArray};
use ingest::{Proposal, infer};
use jiff::tz::TimeZone;
use parquet::data_type::{ByteArrayType, FixedLenByteArrayType, Int64Type};
use parquet::file::writer::SerializedFileWriter;
use parquet::schema::parser::parse_message_type;
use reference::Geography;
use rust_xlsxwriter::{ExcelDateTime, Format, Formula, Workbook, Worksheet};

use super::fixture::{CELLS, CUSTOMERS, EVENTS, WEB, World, adult, cell, event, web};

/// Noon of 2 October 2026 in UTC, which is 13:00 in London.
const NOON_S: i64 = 1_790_942_400;

/// Twelve customers, 447700900010 and on, and a cell.
fn twelve() -> World {
    let world = World::new();
    let people: Vec<String> = (10..22).map(|it| adult(&format!("4477009000{it}"))).collect();
    world.write("customers.csv", CUSTOMERS, &people);
    world.write("cells.csv", CELLS, &[cell("a", 0, "", "")]);
    world
}

fn propose(path: &Path) -> Proposal {
    infer(&[path.to_owned()], &TimeZone::UTC).unwrap().remove(0)
}

/// Replaces the mapping of a file's class by the proposal for it, which must ask nothing.
fn adopt(world: &World, name: &str, class: &str) {
    let proposal = propose(&world.raw.join(name));
    assert_eq!((proposal.class, proposal.open.len()), (Some(class), 0), "{}", proposal.text);
    fs::write(world.instance.mapping_dir().join(format!("{class}.toml")), proposal.text).unwrap();
}

/// Puts a file where the example of a layout expects it.
fn with_layout(layout: &str, text: &str) -> World {
    let world = twelve();
    let name = format!("{layout}.toml");
    let examples = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../examples/layouts");
    fs::copy(examples.join(&name), world.instance.mapping_dir().join(name)).unwrap();
    fs::create_dir(world.raw.join(layout)).unwrap();
    fs::write(world.raw.join(layout).join("2026-10-02.csv"), text).unwrap();
    world
}

#[track_caller]
fn refused(world: &World, words: &str) {
    let error = world.ingest().unwrap_err().to_string();
    assert!(error.contains(words) && !error.contains("4477009"), "{error}");
}

/// A sheet with the lines of CSV, typed as a spreadsheet types them.
fn sheet(name: &str, text: &str) -> Worksheet {
    let mut sheet = Worksheet::new();
    sheet.set_name(name).unwrap();
    let date = Format::new().set_num_format("dd/mm/yyyy");
    for (row, line) in (0..).zip(text.lines()) {
        for (column, field) in (0..).zip(line.split(',')).filter(|it| !it.1.is_empty()) {
            let at = ExcelDateTime::parse_from_str(field).ok().filter(|_| field.starts_with("20"));
            match (field.parse::<f64>(), at) {
                (Ok(number), _) => sheet.write(row, column, number),
                (_, Some(at)) => sheet.write_with_format(row, column, &at, &date),
                _ => sheet.write(row, column, field),
            }
            .unwrap();
        }
    }
    sheet
}

fn save(path: &Path, sheets: impl IntoIterator<Item = Worksheet>) {
    let mut book = Workbook::new();
    for sheet in sheets {
        book.push_worksheet(sheet);
    }
    book.save(path).unwrap();
}

#[test]
fn workbooks_give_the_vault_that_csv_gives() {
    let world = twelve();
    let region = &Geography::built_in().regions[0].code;
    world.write(
        "population.csv",
        "zone,gender,age_band,people",
        &[format!("{region},F,35-44,1234567")],
    );
    world.write("opt_out.csv", "subscriber_id", &["447700900011".to_owned()]);
    world.write("cells.csv", CELLS, &[cell("a", 0, "2020-01-01", "2026-10-02")]);
    let noon = |day| event("447700900010", &format!("2026-10-0{day}T12:00:00Z"), "a");
    world.write("events/2026-10-01.csv", EVENTS, &[noon(1)]);
    let twin = world.twin();
    for name in ["customers", "population", "opt_out", "cells"] {
        let text = fs::read_to_string(world.raw.join(name).with_extension("csv")).unwrap();
        save(
            &twin.raw.join(name).with_extension("xlsx"),
            [sheet("data", &text), sheet("empty", "")],
        );
    }
    twin.write("events/2026-10-01.csv", EVENTS, &[noon(1)]);
    // Typed cells are dates whatever the mapping says of texts.
    twin.map("cells", "[columns]", "date = \"%m/%d/%Y\"\n[columns]");
    world.ingest().unwrap();
    let report = twin.ingest().unwrap();
    assert_eq!((report.rows["population"].kept, report.rows["events"].kept), (1, 1));
    assert_eq!(twin.vault_files(), world.vault_files());
}

#[test]
fn a_workbook_that_could_lose_objections_is_refused() {
    let world = twelve();
    let path = world.raw.join("opt_out.xlsx");
    let list = |name| sheet(name, "subscriber_id\n447700900011");
    save(&path, [list("May"), list("June")]);
    refused(&world, "several sheets: May, June");
    assert!(propose(&path).open[0].contains("May, June"));
    world.map("opt_out", "[columns]", "sheet = \"June\"\n[columns]");
    assert_eq!(world.plan().unwrap().rows["opt_out"].kept, 1);
    let mut broken = list("June");
    broken.write(2, 0, Formula::new("=B9").set_result("#REF!")).unwrap();
    save(&path, [broken]);
    refused(&world, "unreadable");
    save(&path, [sheet("June", "subscriber_id\n8944110012345678901")]);
    refused(&world, "rounded_id");
    let mut whole = zip::ZipArchive::new(std::io::Cursor::new(fs::read(&path).unwrap())).unwrap();
    let mut zip = zip::ZipWriter::new(fs::File::create(&path).unwrap());
    zip.start_file("xl/sharedStrings.xml", zip::write::SimpleFileOptions::default()).unwrap();
    zip.write_all(b"<sst uniqueCount=\"99999999999\"></sst>").unwrap();
    for part in
        ["_rels/.rels", "xl/workbook.xml", "xl/_rels/workbook.xml.rels", "xl/worksheets/sheet1.xml"]
    {
        zip.raw_copy_file(whole.by_name(part).unwrap()).unwrap();
    }
    zip.finish().unwrap();
    refused(&world, "it is damaged");
    // The size of the first part, in its header and in the archive's directory.
    let mut bytes = fs::read(&path).unwrap();
    let entry = bytes.windows(4).position(|it| it == b"PK\x01\x02").unwrap();
    bytes[25] = 0x40;
    bytes[entry + 27] = 0x40;
    fs::write(&path, bytes).unwrap();
    refused(&world, "unpacks to more than 256 MB");
}

#[test]
fn midnight_in_a_sheet_is_a_time() {
    let world = twelve();
    let rows =
        "msisdn,time,cell\n447700900010,2026-10-02 00:00:00,a\n447700900011,2026-10-02 13:00:00,a";
    save(&world.raw.join("cdr.xlsx"), [sheet("calls", rows)]);
    adopt(&world, "cdr.xlsx", "events");
    world.ingest().unwrap();
    let mut hours: Vec<u8> = world.presence().iter().map(|it| it.3).collect();
    hours.sort_unstable();
    assert_eq!(hours, [0, 13]);
}

#[test]
fn objections_below_titles_are_all_read() {
    let rows = "447700900010,2026-10-01|447700900011,2026-10-01||  |447700900012,2026-10-01|";
    for top in [
        "||",
        "Objections||as of today||",
        "Objections,|,|",
        "From:,the desk||",
        "# note|Objections|",
    ] {
        for end in ["\n", "\r\n", "\r", "sheet"] {
            let (world, text) = (twelve(), format!("{top}msisdn,date|{rows}"));
            let name = if end == "sheet" { "opt_out.xlsx" } else { "opt_out.csv" };
            if end == "sheet" {
                save(&world.raw.join(name), [sheet("list", &text.replace('|', "\n"))]);
            } else {
                fs::write(world.raw.join(name), text.replace('|', end)).unwrap();
            }
            adopt(&world, name, "opt_out");
            assert_eq!(world.plan().unwrap().rows["opt_out"].kept, 3, "{top} {end:?}");
        }
    }
}

#[test]
fn a_census_with_titles_notes_and_thousands_is_proposed_and_read() {
    let regions = &Geography::built_in().regions;
    let vault = |of: &World, [first, second]: [&str; 2]| {
        let (world, [one, other]) = (of.twin(), [0, 1].map(|it| &regions[it].code));
        world.write("customers.csv", CUSTOMERS, &[adult("447700900010")]);
        let text = format!(
            "Census;;\n;;\nzone;age;people\n{one};40;{first}\n{other};40;{second}\n;;\nSource: the office;;\nAll rights reserved;;\n"
        );
        fs::write(world.raw.join("population.csv"), text).unwrap();
        adopt(&world, "population.csv", "population");
        assert_eq!(world.ingest().unwrap().rows["population"].kept, 2, "{first}");
        world.vault_files()
    };
    let world = World::new();
    let plain = vault(&world, ["1234567", "12000"]);
    for mark in [",", ".", " ", "\u{a0}", "’"] {
        let numbers = [format!("1{mark}234{mark}567"), format!("12{mark}000")];
        assert!(vault(&world, [&numbers[0], &numbers[1]]) == plain, "{mark}");
    }
    let doubtful = world.write("population.csv", "zone,people", &["E1,12.000".to_owned()]);
    assert!(propose(&doubtful).open[0].contains("twelve hundred or a fraction"));
}

/// A tunnel of twenty minutes from 12:50 in London, a page, and a request for a password.
fn squid() -> String {
    let at = NOON_S + 600;
    format!(
        "{at}.000 1200000 10.0.0.1 TCP_TUNNEL/200 5000 CONNECT www.bbc.co.uk:443 447700900010 HIER_DIRECT/192.0.2.1 -\n\
         {at}.123     95 10.0.0.2 TCP_MISS/200 700 GET http://www.bbc.co.uk/a?b=\"c 447700900011 HIER_DIRECT/192.0.2.1 text/html\n\
         {at}.500      0 10.0.0.3 TCP_DENIED/407 4000 CONNECT www.bbc.co.uk:443 - HIER_NONE/- text/html\n"
    )
}

#[test]
fn a_log_of_squid_gives_hosts_and_the_start_of_each_request() {
    let world = with_layout("squid", &squid());
    let report = world.ingest().unwrap();
    assert_eq!((report.rows["web"].kept, report.rows["web"].dropped["empty_row"]), (2, 1));
    let mut hours: Vec<u8> = world.visits().iter().map(|it| it.3).collect();
    hours.sort_unstable();
    assert_eq!((hours.first(), hours.last()), (Some(&12), Some(&13)));
    let proposed = twelve();
    fs::write(proposed.raw.join("access.log"), squid()).unwrap();
    adopt(&proposed, "access.log", "web");
    assert_eq!(proposed.ingest().unwrap().rows["web"].kept, 2);
}

#[test]
fn blanks_that_pad_are_one_delimiter_and_others_enclose_empty_fields() {
    for lines in [["T    9 a I", "T 1234 a I"], ["T 9 a I", "T  a I"]] {
        let world = twelve();
        let columns = "time = \"1\"\ncell_id = \"3\"\nsubscriber_id = \"4\"";
        let mapping = format!(
            "class = \"events\"\nfiles = [\"*.txt\"]\nlawful_basis = \"contract\"\ndocument = \"d\"\nnotice = \"n\"\n\
             csv = {{ delimiter = \" \", header = false }}\n[columns]\n{columns}"
        );
        fs::write(world.instance.mapping_dir().join("events.toml"), mapping).unwrap();
        let text = lines.join("\n").replace('T', &format!("{NOON_S}000"));
        let text = text.replacen('I', "447700900010", 1).replace('I', "447700900011");
        fs::write(world.raw.join("log.txt"), text).unwrap();
        assert_eq!(world.ingest().unwrap().rows["events"].kept, 2, "{lines:?}");
    }
}

#[test]
fn logs_of_zeek_are_read_by_their_own_header() {
    let log = |fields: &str, id: u8| {
        format!(
            "#separator \\x09\n#set_separator\t,\n#empty_field\t(empty)\n#unset_field\t-\n#path\tssl\n#fields\t{fields}\n\
             #types\ttime\tstring\tstring\n{NOON_S}.486539\t4477009000{id}\twww.bbc.co.uk\n\
             {NOON_S}.900000\t4477009000{id}\t(empty)\n#close\t2026-10-02-13-00-00\n"
        )
    };
    let fields = "ts\tmsisdn\tserver_name";
    let world = with_layout("zeek", &(log(fields, 10) + &log(fields, 11)));
    let report = world.ingest().unwrap();
    assert_eq!((report.rows["web"].kept, report.rows["web"].dropped["host_not_visible"]), (2, 2));
    assert!(world.visits().iter().all(|it| it.3 == 13));
    refused(&with_layout("zeek", &(log(fields, 10) + &log("ts\tuid\tquery", 11))), "other fields");
    let path = world.raw.join("ssl.log");
    fs::write(&path, log("ts\tid.orig_h\tserver_name", 10).replace("447700900010", "10.0.0.1"))
        .unwrap();
    let proposal = propose(&path);
    assert!(proposal.text.contains("format = \"zeek\""), "{}", proposal.text);
    assert_eq!(proposal.open, ["which column identifies the subscriber"]);
}

#[test]
fn cells_of_opencellid_need_no_header() {
    let place = &Geography::built_in().sectors[40];
    let row = |cell| {
        format!(
            "LTE,234,15,1,{cell},0,{},{},1000,7,1,1459692342,1488347104,0\n",
            place.lon, place.lat
        )
    };
    let text = row(1_234_567) + &row(1_234_568);
    let world = with_layout("opencellid", &text);
    world.write(
        "events/2026-10-02.csv",
        EVENTS,
        &[event("447700900010", "2026-10-02T12:00:00Z", "LTE-234-15-1-1234567")],
    );
    assert_eq!(world.ingest().unwrap().rows["cells"].kept, 3);
    assert_eq!(world.presence()[0].2, place.district);
    let proposal = propose(&world.raw.join("opencellid/2026-10-02.csv"));
    let lines = ["format = \"opencellid\"", "latitude = \"lat\"", "\"net\", \"area\", \"cell\"]"];
    assert!(lines.iter().all(|it| proposal.text.contains(it)), "{}", proposal.text);
}

#[test]
fn ids_in_bytes_are_those_of_the_customer_record() {
    let bytes: Vec<u8> = (0xe0..=0xff).collect();
    let hex = "e0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff";
    let load = |world: &World, id: &str| {
        world.write("customers.csv", CUSTOMERS, &[adult(id)]);
        assert_eq!(world.ingest().unwrap().rows["events"].kept, 1, "{id}");
    };
    let create = |world: &World| {
        fs::create_dir(world.raw.join("events")).unwrap();
        fs::File::create(world.raw.join("events/2026-10-02.parquet")).unwrap()
    };
    for (stored, id) in [(&bytes[..], hex), (b"a-name-of-some-length", "a-name-of-some-length")] {
        let world = twelve();
        let columns: [(&str, ArrayRef); 3] = [
            ("subscriber_id", Arc::new(BinaryArray::from(vec![stored]))),
            ("event_time", Arc::new(Int64Array::from(vec![NOON_S * 1_000]))),
            ("cell_id", Arc::new(StringArray::from(vec!["a"]))),
        ];
        let batch = RecordBatch::try_from_iter(columns).unwrap();
        let mut out =
            parquet::arrow::ArrowWriter::try_new(create(&world), batch.schema(), None).unwrap();
        out.write(&batch).unwrap();
        out.close().unwrap();
        load(&world, id);
    }
    for (kind, id) in [("", &hex[..32]), ("(UUID)", "E0E1E2E3-E4E5-E6E7-E8E9-EAEBECEDEEEF")] {
        let world = twelve();
        let schema = format!(
            "message m {{ required fixed_len_byte_array(16) subscriber_id {kind}; required int64 event_time; required binary cell_id; }}"
        );
        let schema = Arc::new(parse_message_type(&schema).unwrap());
        let mut out = SerializedFileWriter::new(create(&world), schema, Arc::default()).unwrap();
        let mut group = out.next_row_group().unwrap();
        for at in 0..3 {
            let mut column = group.next_column().unwrap().unwrap();
            match at {
                0 => column.typed::<FixedLenByteArrayType>().write_batch(
                    &[bytes[..16].to_vec().into()],
                    None,
                    None,
                ),
                1 => column.typed::<Int64Type>().write_batch(&[NOON_S * 1_000], None, None),
                _ => column.typed::<ByteArrayType>().write_batch(&["a".into()], None, None),
            }
            .unwrap();
            column.close().unwrap();
        }
        group.close().unwrap();
        out.close().unwrap();
        load(&world, id);
    }
}

#[test]
fn files_nested_beyond_their_limit_are_refused() {
    let world = twelve();
    let error = |name: &str, bytes: &[u8]| {
        fs::write(world.raw.join(name), bytes).unwrap();
        infer(&[world.raw.join(name)], &TimeZone::UTC).unwrap_err().to_string()
    };
    let deep = format!("{}1{}\n", "{\"a\":".repeat(50_000), "}".repeat(50_000));
    assert!(error("deep.jsonl", deep.as_bytes()).contains("nested more than 32 deep"));
    // Version 1, and a list of 100,000 elements, each a group `a` with one child.
    let footer =
        [b"\x15\x02\x19\xfc\xa0\x8d\x06", &b"\x35\x00\x18\x01a\x15\x02\x00".repeat(100_000)[..]]
            .concat();
    let length = u32::try_from(footer.len()).unwrap().to_le_bytes();
    let file = [b"PAR1", &footer[..], &length, b"PAR1"].concat();
    assert!(error("deep.parquet", &file).contains("nested more than 64 deep"));
}

#[test]
fn a_list_of_sites_is_read_as_any_table() {
    let list =
        "Our sites,,\n\nDomain,name,closed\nshop.example,Shop,no\n,,\nclinic.example,Clinic,yes\n";
    let wide: Vec<u8> =
        format!("\u{feff}{list}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let forms = [
        list.into(),
        list.replace('\n', "\r").into(),
        list.replace(',', ";").into(),
        wide,
        Vec::new(),
    ];
    for bytes in forms {
        let world = twelve();
        let path = world.instance.mapping_dir().join("sites");
        if bytes.is_empty() {
            save(&path, [sheet("sites", list)]);
        } else {
            fs::write(&path, &bytes).unwrap();
        }
        let keys = "[sites]\nlist = \"sites\"\nkey = \"domain\"\nlabel = \"name\"\nsensitive = \"closed\"\n";
        world.map("web", "[columns]", &format!("{keys}[columns]"));
        let rows = ["shop.example", "clinic.example"]
            .map(|it| web("447700900010", "2026-10-02T12:00:00Z", it, 60));
        world.write("web/2026-10-02.csv", WEB, &rows);
        let report = world.plan().unwrap();
        assert_eq!((report.rows["web"].kept, report.rows["web"].dropped["sensitive_site"]), (1, 1));
        fs::write(&path, format!("{list}other.example,Other\n")).unwrap();
        refused(&world, "line 7: it has 2 fields, and the header 3");
    }
}
