//! Forms in which systems export ids and tables: each loads correctly, or is refused with a remedy that works.

use std::fs;
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, StringArray};
use parquet::arrow::ArrowWriter;

use super::fixture::{CELLS, CUSTOMERS, EVENTS, World, adult, cell, event};

const SIM: &str = "001010000000001";
const OTHER_SIM: &str = "001010000000002";

fn set(world: &World, mapping: &str, key: &str) {
    world.map(mapping, "[columns]", &format!("{key}\n\n[columns]"));
}

/// An operator without a customer record.
fn with_people_from_rows() -> World {
    let world = World::new();
    set(&world, "events", "people = { from = \"rows\", adults_only = \"the test\" }");
    world.write("cells.csv", CELLS, &[cell("417", 0, "2020-01-01", "")]);
    world
}

/// Writes a day of October with an event of each id at a cell.
fn write_day(world: &World, day: u8, ids: &[&str], cell: &str) {
    let noon = format!("2026-10-{day:02}T12:00:00Z");
    let rows: Vec<String> = ids.iter().map(|id| event(id, &noon, cell)).collect();
    world.write(&format!("events/2026-10-{day:02}.csv"), EVENTS, &rows);
}

#[test]
fn a_sim_in_two_spellings_never_counts_twice() {
    let prefixed = format!("imsi-{SIM}");
    for [first, second] in [[SIM, prefixed.as_str()], [prefixed.as_str(), SIM]] {
        let world = with_people_from_rows();
        let assert_refused = || {
            let refusal = world.ingest().unwrap_err();
            assert!(refusal.code() == "I33" && refusal.what().contains("imsi-"), "{refusal}");
        };
        write_day(&world, 2, &[first, second], "417");
        assert_refused();
        write_day(&world, 2, &[first], "417");
        world.ingest().unwrap();
        write_day(&world, 3, &[second], "417");
        assert_refused();
        write_day(&world, 3, &[first], "417");
        assert_eq!(world.ingest().unwrap().people.total, 1);
    }
}

#[test]
fn an_objection_holds_for_a_new_sim_in_the_other_spelling() {
    let world = with_people_from_rows();
    world.write("opt_out.csv", "subscriber_id", &[SIM.to_owned()]);
    write_day(&world, 2, &[&format!("imsi-{SIM}"), &format!("imsi-{OTHER_SIM}")], "417");
    world.ingest().unwrap();
    assert_eq!(world.presence().len(), 1);
}

#[test]
fn padded_and_hexadecimal_cells_are_found_once_the_mapping_says_so() {
    for (written, base) in [("00417", "decimal"), ("01a1", "hexadecimal"), ("0x1A1", "hexadecimal")]
    {
        let world = with_people_from_rows();
        write_day(&world, 2, &[SIM], written);
        let refusal = world.ingest().unwrap_err().to_string();
        assert!(refusal.contains("cell_numbers"), "{refusal}");
        set(&world, "events", &format!("cell_numbers = \"{base}\""));
        world.ingest().unwrap();
        assert_eq!(world.presence().len(), 1, "{written}");
    }
}

#[test]
fn a_list_without_roles_is_refused_until_the_mapping_gives_one() {
    let world = World::new();
    world.write("customers.csv", CUSTOMERS, &[adult("test-000001").replace(",phone", ",")]);
    let refusal = world.ingest().unwrap_err();
    assert!(refusal.code() == "I42" && refusal.what().contains("sim_role"), "{refusal}");
    set(&world, "customers", "values = { sim_role = { phone = [\"\"] } }");
    assert_eq!(world.ingest().unwrap().people.total, 1);
}

#[test]
fn the_data_files_of_an_iceberg_table_are_refused() {
    let world = World::new();
    let table = world.raw.join("table");
    for folder in ["data", "metadata"] {
        fs::create_dir_all(table.join(folder)).unwrap();
    }
    fs::write(table.join("metadata/v2.metadata.json"), "{}").unwrap();
    let ids: ArrayRef = Arc::new(StringArray::from(vec![SIM]));
    let rows = RecordBatch::try_from_iter([("subscriber_id", ids)]).unwrap();
    let path = table.join("data/customers.parquet");
    let mut writer =
        ArrowWriter::try_new(fs::File::create(&path).unwrap(), rows.schema(), None).unwrap();
    writer.write(&rows).unwrap();
    writer.close().unwrap();
    let refusal = world.ingest_from(&[path]).unwrap_err();
    assert!(refusal.code() == "I26" && refusal.what().contains("Iceberg"), "{refusal}");
}
