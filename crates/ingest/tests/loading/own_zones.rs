//! Own zones: the files that they come from, and what is refused.

use std::fs;
use std::path::{Path, PathBuf};

use error::Result;
use ingest::own_zones::{self, Adding, Described, Levels};
use ingest::shapes::{Features, shape};
use planning::product;
use reference::Shape;

use super::fixture::World;

/// The centre of Manchester.
const CENTRE: (f64, f64) = (53.4794, -2.2453);

fn world() -> World {
    let world = World::with_one_of_each();
    product::write_templates(&world.instance.policy_dir()).unwrap();
    world
}

fn add(world: &World, name: &str, shape: Shape, snaps: bool) -> Result<Described> {
    let how = Adding { snaps, ..Adding::default() };
    own_zones::add(&world.instance, &[(name.to_owned(), shape)], how).map(|mut it| it.remove(0))
}

fn refused<T>(result: Result<T>, code: &str, words: &str) {
    let error = result.map(drop).unwrap_err();
    assert!(error.code() == code && error.to_string().contains(words), "{error}");
}

/// GDAL wrote these files: `ring` is a square with a hole, `pair` two squares, and `spot` a point.
fn file(ending: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/shapes/manchester").with_extension(ending)
}

#[test]
fn every_format_gives_the_sectors_that_shapely_finds() {
    let world = world();
    let expected = fs::read_to_string(file("txt")).unwrap();
    let sectors = |name: &str, shape| {
        let how = Adding { snaps: true, is_dry_run: true, partner: None };
        let added = own_zones::add(&world.instance, &[(name.to_owned(), shape)], how).unwrap();
        format!("{name}: {}\n", added[0].sectors.join(", "))
    };
    for ending in ["geojson", "gpkg", "shp", "kml"] {
        let features = Features::read(&file(ending), None).unwrap();
        let zones = features.by("code").unwrap().into_iter();
        let found: Vec<String> =
            zones.map(|it| sectors(it.0, shape(it.0, it.1).unwrap())).collect();
        assert_eq!(
            (found.concat(), features.others),
            (expected.clone(), (ending != "shp").into()),
            "{ending}"
        );
    }
    let ring = Features::read(&file("wkt"), None).unwrap();
    assert!(expected.contains(&sectors("ring", shape("ring", &ring.all).unwrap())));
    assert!(own_zones::list(&world.instance).unwrap().is_empty());
}

#[test]
fn a_damaged_file_gives_one_error() {
    let world = world();
    let read = |name: &str, bytes: &[u8]| {
        fs::write(world.raw.join(name), bytes).unwrap();
        Features::read(&world.raw.join(name), None).and_then(|it| shape("it", &it.all))
    };
    fs::copy(file("dbf"), world.raw.join("half.dbf")).unwrap();
    for ending in ["geojson", "gpkg", "shp", "wkt"] {
        let bytes = fs::read(file(ending)).unwrap();
        refused(
            read(&format!("half.{ending}"), &bytes[..bytes.len() / 2]),
            "I90",
            "cannot be read",
        );
    }
    refused(read("a.kml", b"<kml><Document>"), "I90", "");
    refused(read("a.zip", b"PK"), "I90", "unpack");
    refused(read("a.wkt", b"POINT (-2 53)"), "I90", "--circle");
    refused(
        read("a.wkt", b"POLYGON ((-2 53, -1 54, -1 53, -2 54, -2 53))"),
        "I90",
        "latitude 53.50000, longitude -1.50000",
    );
    refused(
        read("a.wkt", b"POLYGON ((383000 398000, 384000 398000, 384000 399000, 383000 398000))"),
        "I90",
        "ogr2ogr",
    );
    refused(Features::read(&file("shp"), None).unwrap().by("nome"), "I90", "code");
}

#[test]
fn the_guard_refuses_or_moves_a_border_and_remembers_earlier_zones() {
    let world = world();
    let circle = |radius_m| Shape::circle(CENTRE, radius_m).unwrap();
    // The sector M4 2 has ten postcodes.
    let small = || Shape::circle((53.484_64, -2.240_22), 60.0).unwrap();
    refused(add(&world, "small", small(), false), "P40", "separates M4 2 from");
    let dry = Adding { snaps: true, is_dry_run: true, partner: None };
    let moved = own_zones::add(&world.instance, &[("small".to_owned(), small())], dry).unwrap();
    assert!(moved[0].notes[0].starts_with("the guard adds") && moved[0].residents >= 500.0);
    let city = add(&world, "city", circle(5_000.0), false).unwrap();
    assert!(city.covered > Some(0.85), "{city:?}");
    refused(add(&world, "wider", circle(5_001.0), true), "P40", "the same parts as `city`");
    refused(add(&world, "CITY", circle(9_000.0), true), "I91", "already");
    refused(add(&world, "=1", circle(9_000.0), true), "I91", "not a valid name");
    refused(
        add(&world, "swapped", Shape::circle((CENTRE.1, CENTRE.0), 500.0).unwrap(), true),
        "I90",
        "outside Great Britain",
    );
    world.ingest().unwrap();
    assert_eq!(own_zones::list(&world.instance).unwrap()[0].sectors, city.sectors);
    own_zones::remove(&world.instance, "city", &|| ()).unwrap();
    add(&world, "wider", circle(5_001.0), true).unwrap();
}

/// M1 3 has 71 of M1's 491 postcodes, which would be 2,485 residents.
#[test]
fn the_guard_takes_residents_from_a_census_of_any_level() {
    let land = reference::Geography::built_in();
    let own = &land.sectors[usize::from(land.sector_index("M1 3").unwrap())];
    let residents = |census: &[&str]| {
        let world = world();
        world.write(
            "population.csv",
            "zone,people",
            &census.iter().map(|&it| it.to_owned()).collect::<Vec<_>>(),
        );
        world.ingest().unwrap();
        add(&world, "it", Shape::circle((own.lat, own.lon), 50.0).unwrap(), false)
            .map(|it| it.residents.to_string())
    };
    assert_eq!(residents(&["M1,4910"]).unwrap(), "710");
    refused(residents(&["M1,2455"]), "P40", "355 known residents");
    refused(residents(&["M1 1,9000"]), "P40", "0 known residents");
    assert_eq!(residents(&["LS1 4,9000"]).unwrap(), "2485");
    let world = world();
    world.write(
        "population.csv",
        "sector,lsoa,residents",
        &["M1 3,E01000001,200", "M1 3,E01000002,200", "M1 1,E01000002,900"].map(str::to_owned),
    );
    world.ingest().unwrap();
    refused(
        add(&world, "it", Shape::circle((own.lat, own.lon), 50.0).unwrap(), false),
        "P40",
        "with 31",
    );
}

#[test]
fn a_venue_is_refused_where_its_mast_serves_a_sensitive_place_beside_it() {
    let added = |place: &str| {
        let world = World::new();
        product::write_templates(&world.instance.policy_dir()).unwrap();
        let around = Shape::circle(CENTRE, 5_000.0).unwrap();
        ingest::geography::Chosen::hexagons(&around, &[9], "Here")
            .unwrap()
            .store(&world.instance)
            .unwrap();
        let cells = ["a,53.4794,-2.2453,,", "b,53.4794,-2.2653,,", "c,53.4894,-2.2553,,"]
            .map(str::to_owned);
        world.write(
            "cells.csv",
            "cell_id,latitude,longitude,valid_date_start,valid_date_end",
            &cells,
        );
        world.write("sensitive_places.csv", "latitude,longitude,radius_m", &[place.to_owned()]);
        let land = vault::Vault::open(&world.instance).unwrap().geography().unwrap();
        world.write(
            "population.csv",
            "zone,people",
            &land.sectors.iter().map(|it| format!("{},50", it.code)).collect::<Vec<_>>(),
        );
        world.ingest_as("2026-10", None).unwrap();
        let park = [("park".to_owned(), Shape::circle(CENTRE, 200.0).unwrap())];
        own_zones::add_venues(&world.instance, &park, Adding::default())
    };
    refused(added("53.4794,-2.2403,50"), "P41", "the mast that serves the sensitive place");
    assert!(added("53.4794,-2.2703,50").unwrap()[0].is_venue);
}

#[test]
fn a_name_may_be_in_any_script_and_is_one_however_it_is_typed() {
    let world = world();
    let circle = || Shape::circle(CENTRE, 5_000.0).unwrap();
    let how = Adding { snaps: true, is_dry_run: true, partner: None };
    let named = |name: &str| own_zones::add(&world.instance, &[(name.to_owned(), circle())], how);
    for name in ["दिल्ली", "กรุงเทพฯ", "خرم\u{200c}آباد", "東京・渋谷", "Tower – East", "Col·legi"]
    {
        assert_eq!(named(name).unwrap()[0].name, name);
    }
    for name in ["a\u{202e}b", "a\u{200b}b", "a\nb", "＝1", "a<b"] {
        refused(named(name), "I91", "not a valid name");
    }
    assert_eq!(
        add(&world, "St James’s\u{a0}Cafe\u{301}", circle(), true).unwrap().name,
        "St James’s Café"
    );
    refused(named("St James's Café"), "I91", "already");
    own_zones::remove(&world.instance, "St James’s Cafe\u{301}", &|| ()).unwrap();
}

#[test]
fn a_shape_around_a_sensitive_place_is_refused_and_a_city_with_one_is_not() {
    let world = world();
    let places = ["53.4794,-2.2453,300", "53.5500,-2.1000,3000"].map(str::to_owned);
    world.write("sensitive_places.csv", "latitude,longitude,radius_m", &places);
    world.ingest().unwrap();
    let circle =
        |centre, radius_m| add(&world, "it", Shape::circle(centre, radius_m).unwrap(), true);
    refused(circle(CENTRE, 600.0), "P41", "drawn around the sensitive place at latitude 53.4794");
    refused(circle((53.5650, -2.1000), 1_000.0), "P41", "lies on sensitive places");
    circle(CENTRE, 3_000.0).unwrap();
}

#[test]
fn a_file_of_shapes_becomes_the_geography_until_the_first_load() {
    let features = Features::read(&file("gpkg"), None).unwrap();
    let field = |text: &str| Some(text.parse().unwrap());
    let above = [None, field("nuts:4"), None, field("nuts:2")];
    let levels =
        Levels { sector: "nuts".to_owned(), name: Some("code".to_owned()), above, lad: None };
    let set = |world: &World| {
        own_zones::set_geography(&world.instance, (&file("gpkg"), &features), &levels)
    };
    let land = set(&World::new()).unwrap();
    let districts: Vec<_> = land.districts.iter().map(|it| (&*it.code, &*it.name)).collect();
    assert_eq!(districts, [("XX111", "ring"), ("XX112", "pair")]);
    assert_eq!((&*land.areas[0].code, land.areas.len(), &*land.name()), ("XX11", 1, "XX"));
    let loaded = world();
    loaded.ingest().unwrap();
    refused(set(&loaded), "I45", "another geography");
}
