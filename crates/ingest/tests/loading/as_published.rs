//! Files as offices and networks publish them, on the geography of one town.

mod census;
mod headers;
mod network;
mod places;
mod signalling;

use std::fs;
use std::path::PathBuf;

use error::Result;
use ingest::geography::Chosen;

use super::fixture::{CELLS, CUSTOMERS, EVENTS, World, event};

/// Writes a source file in which `~` ends a line.
fn put(world: &World, name: &str, text: &str) -> PathBuf {
    let (header, rows) = text.split_once('~').unwrap_or((text, ""));
    world.write(name, header, &rows.split('~').map(str::to_owned).collect::<Vec<_>>())
}

/// Writes a workbook of such texts, by the names of their sheets.
fn put_workbook(world: &World, name: &str, sheets: &[(&str, &str)]) {
    let mut book = rust_xlsxwriter::Workbook::new();
    for (name, text) in sheets {
        let sheet = book.add_worksheet().set_name(*name).unwrap();
        for (row, line) in (0..).zip(text.split('~')) {
            for (column, value) in (0..).zip(line.split(',')) {
                sheet.write(row, column, value).unwrap();
            }
        }
    }
    book.save(world.raw.join(name)).unwrap();
}

/// A folder with the hierarchy of a table.
fn with_zones(table: &str, levels: &[&str]) -> Result<World> {
    let world = World::new();
    let path = put(&world, "zones.csv", table);
    let levels: Vec<_> = levels.iter().map(|it| it.parse().unwrap()).collect();
    Chosen::hierarchy(std::slice::from_ref(&path), &levels, "Land")?.store(&world.instance)?;
    fs::remove_file(path).unwrap();
    Ok(world)
}

/// Three tracts, 1 km apart; the first two are one ward.
fn town() -> World {
    let tracts = "code,lat,lon~01101,45.00,9~01102,45.01,9~01201,45.02,9";
    with_zones(tracts, &["tract=code", "ward=code:3"]).unwrap()
}

/// A customer for each postcode.
fn put_customers(world: &World, postcodes: &[&str]) {
    let row = |(at, postcode)| {
        format!("test-{at:06},a{at},F,1980,{postcode},consumer,2020-01-01,,true,false,true,phone")
    };
    world.write(
        "customers.csv",
        CUSTOMERS,
        &postcodes.iter().enumerate().map(row).collect::<Vec<_>>(),
    );
}

/// A day of the town with one event, at the cell `c1`.
fn put_day(world: &World) {
    put_customers(world, &["01101"]);
    put(world, "cells.csv", &format!("{CELLS}~c1,45.001,9.001,4G,,"));
    world.write(
        "events/2026-10-02.csv",
        EVENTS,
        &[event("test-000000", "2026-10-02T12:00:00Z", "c1")],
    );
}
