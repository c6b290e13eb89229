//! One phone is never a group: times and numbers of rows are neither proposed nor loaded as subscribers.

use ingest::infer;
use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::fixture::{CELLS, CUSTOMERS, World, adult, cell};

/// 2 October 2026, 06:00 UTC.
const MORNING: i64 = 1_790_920_800;
const ROWS: i64 = 300;
const FROM_ROWS: &str = "people = { from = \"rows\", adults_only = \"the test\" }";

/// The id of each row.
type Ids = fn(i64) -> String;
/// The second of each row.
type Times = fn(i64) -> i64;

fn in_order(row: i64) -> i64 {
    MORNING + 17 * row
}

fn unordered(row: i64) -> i64 {
    MORNING + i64::from_str_radix(&hash(row)[..8], 16).unwrap() % 50_000
}

fn hash(row: i64) -> String {
    blake3::hash(&row.to_be_bytes()).to_string()
}

fn number(row: i64) -> String {
    (row + 1).to_string()
}

fn spelled(second: i64, pattern: &str) -> String {
    Timestamp::from_second(second).unwrap().strftime(pattern).to_string()
}

/// A world whose events have their ids in `column`, with further `keys` in their mapping.
fn mapped(column: &str, keys: &str) -> World {
    let world = World::new();
    let mapping = format!(
        "class = 'events'\nfiles = ['events/*.csv']\ntime = 'epoch_s'\nlawful_basis = 'public_data'\n\
         document = '-'\nnotice = '-'\n{keys}\n[columns]\nsubscriber_id = '{column}'\ntime = 'time'\ncell_id = 'cell_id'\n"
    );
    std::fs::write(world.instance.mapping_dir().join("events.toml"), mapping).unwrap();
    world.write("cells.csv", CELLS, &[cell("c1", 0, "", "")]);
    world
}

fn rows(ids: Ids, times: Times) -> Vec<String> {
    (0..ROWS).map(|row| format!("{},{},c1,208", ids(row), times(row))).collect()
}

fn delivered(column: &str, keys: &str, rows: &[String]) -> World {
    let world = mapped(column, keys);
    world.write("events/2026-10-02.csv", &format!("{column},time,cell_id,mcc"), rows);
    world
}

#[track_caller]
fn assert_refused(world: &World, case: &str) {
    let error = world.ingest().map(|_| case).unwrap_err();
    assert!(
        error.code() == "I33" && error.what().contains("not identify people"),
        "{case}: {error}"
    );
}

#[test]
fn times_and_numbers_of_rows_are_no_people() {
    let cases: [(&str, Ids, Times); 17] = [
        ("msisdn", |row| unordered(row).to_string(), unordered),
        ("msisdn", |row| format!("{}123", in_order(row) + row % 7 * 200), in_order),
        ("msisdn", |row| format!("{}-{}", hash(row), in_order(row)), in_order),
        ("user", |row| spelled(in_order(row) + 3_600, "%Y%m%d%H%M"), in_order),
        ("user", |row| spelled(in_order(row), "%d/%m/%Y %H:%M"), in_order),
        ("user", |row| spelled(unordered(row / 2), "%H%M%S"), |row| unordered(row / 2)),
        ("user", number, in_order),
        ("user", number, |row| in_order(ROWS - row)),
        ("user", number, |row| in_order(row % 30)),
        ("user", |row| number(row / 2), |row| in_order(row / 2)),
        ("user", |row| number(row * 7 % ROWS), |row| in_order(row * 7 % ROWS)),
        ("user", |row| format!("r{}", 5 * row + row % 3), in_order),
        ("id", |row| format!("{row}.0"), unordered),
        ("id", |row| number(9_000_000_000 + 10 * row), |_| MORNING),
        ("row", |row| number(row % 100), in_order),
        ("Unnamed: 0", number, unordered),
        ("event_id", hash, in_order),
    ];
    for (case, (column, ids, times)) in cases.into_iter().enumerate() {
        assert_refused(&delivered(column, FROM_ROWS, &rows(ids, times)), &format!("case {case}"));
    }
}

#[test]
fn sequential_customers_and_sparse_days_are_people() {
    let cases: [(&str, Ids, Times, u32); 9] = [
        ("id", |row| number(row % 100), in_order, 100),
        ("id", |row| number(row / 3), in_order, 100),
        ("id", |row| number(row % 290), in_order, 290),
        ("id", hash, in_order, 300),
        ("id", |row| number(5 * row + row % 3), unordered, 300),
        ("customer_no", number, unordered, 300),
        ("user", number, |_| MORNING, 300),
        ("msisdn", |row| number(447_700_900_000 + row), in_order, 300),
        ("id", |row| number(MORNING + row % 100), unordered, 100),
    ];
    for (case, (column, ids, times, people)) in cases.into_iter().enumerate() {
        let loaded = delivered(column, FROM_ROWS, &rows(ids, times)).ingest();
        assert_eq!(loaded.map(|it| it.people.total).ok(), Some(people), "case {case}");
    }
}

#[test]
fn ids_may_return_long_after_the_first_rows() {
    let row = |row| format!("{},{},c1,", row % 5_000, MORNING + row);
    let world = delivered("id", FROM_ROWS, &(0..5_100).map(row).collect::<Vec<_>>());
    assert_eq!(world.ingest().unwrap().people.total, 5_000);
}

#[test]
fn rows_are_not_taken_for_the_customers_who_have_their_numbers() {
    let with_customers = |ids: Ids, times: Times| {
        let world = delivered("subscriber_id", "", &rows(ids, times));
        let customers: Vec<String> = (0..ROWS).map(|it| adult(&ids(it))).collect();
        world.write("customers.csv", CUSTOMERS, &customers);
        world
    };
    assert_refused(&with_customers(number, in_order), "numbered customers");
    for world in
        [with_customers(number, unordered), with_customers(|it| format!("s{it}"), in_order)]
    {
        assert_eq!(world.ingest().unwrap().rows["events"].kept, 300);
    }
}

#[test]
fn rows_do_not_become_visitors_from_abroad() {
    let keys = "keep_visitors = true\nhome_mcc = [234]";
    let world = delivered("id", keys, &rows(|it| format!("r{it}"), in_order));
    world.map("events", "[columns]", "[columns]\nmcc = 'mcc'");
    world.write("customers.csv", CUSTOMERS, &[adult("test-1")]);
    assert_refused(&world, "visitors");
}

#[test]
fn web_records_and_small_files_are_checked_too() {
    let world = mapped("id", FROM_ROWS);
    world.map("events", "class = 'events'", "class = 'web'");
    world.map("events", "cell_id = 'cell_id'", "host = 'host'");
    for (part, rows) in rows(number, in_order).chunks(30).enumerate() {
        world.write(&format!("events/2026-10-02_part{part}.csv"), "id,time,host,mcc", rows);
    }
    assert_refused(&world, "ten files");
}

#[test]
fn a_refusal_names_the_likelier_column_and_an_attestation_lifts_it() {
    let world = mapped("key", FROM_ROWS);
    world.write("events/2026-10-02.csv", "key,time,cell_id,imsi", &rows(hash, in_order));
    let error = world.ingest().unwrap_err().to_string();
    assert!(error.contains("perhaps `imsi`") && !error.contains(&hash(0)), "{error}");
    world.map("events", "[columns]", "ids_are_people = ' '\n[columns]");
    assert_eq!(world.ingest().unwrap_err().code(), "I30");
    world.map("events", "' '", "'the publisher'");
    assert_eq!(world.ingest().unwrap().people.new, 300);
}

#[test]
fn a_column_has_one_meaning() {
    let check = |subscriber: &str, cell: &str| {
        let world = mapped("id", "home_mcc = [234]\nids_are_people = 'the publisher'");
        world.map("events", "'id'", &format!("{subscriber}\nmcc = 'imsi'"));
        world.map("events", "'cell_id'", cell);
        ingest::check_mappings(&world.instance).map_err(|it| it.what().to_owned())
    };
    for subscriber in ["'time'", "' Time'", "['id', 'time']", "'ci'", "['id', 'ci']"] {
        for cell in ["'ci'", "['lac', 'ci']"] {
            assert!(
                check(subscriber, cell).unwrap_err().contains("mapped as both"),
                "{subscriber}"
            );
        }
    }
    assert!(check("'id'", "'time'").unwrap_err().contains("both time and cell_id"));
    check("'imsi'", "'ci'").unwrap();
    check("['mnc', 'msin']", "['mnc', 'ci']").unwrap();
}

#[test]
fn neither_a_time_nor_a_row_number_is_proposed_as_the_subscriber() {
    let cases: [(&str, &str, Ids, bool); 8] = [
        ("person", "time", |_| "7".to_owned(), true),
        ("person", "xyz", |_| "7".to_owned(), true),
        ("xyz", "time", |row| format!("{}000", in_order(row) + 5), false),
        ("xyz", "time", |row| number(700_000_000 + row), false),
        ("line", "time", number, false),
        ("line", "time", |row| if row == 1 { String::new() } else { number(row) }, false),
        ("event_id", "time", hash, false),
        ("xyz", "time", |row| number(447_700_900_000 + row % 70), true),
    ];
    let world = World::new();
    for (column, time, ids, is_proposed) in cases {
        let header = format!("{column},{time},cell_id,other");
        let file = world.write("events.csv", &header, &rows(ids, in_order));
        let text = infer(&[file], &TimeZone::UTC).unwrap().remove(0).text;
        let proposed = text.lines().find_map(|it| it.strip_prefix("subscriber_id = "));
        assert_eq!(proposed, is_proposed.then(|| format!("\"{column}\"")).as_deref(), "{text}");
        assert_eq!(
            text.contains("TO DECIDE: which column identifies the sub"),
            !is_proposed,
            "{text}"
        );
        assert!(text.contains(&format!("\ntime = \"{time}\"")), "{text}");
    }
}
