//! An operator outside Britain: its calendar, its offices' files and its sites.

use std::collections::BTreeMap;
use std::fs;

use error::Result;
use ingest::geography::{Chosen, NamedLevel};
use jiff::civil::date;
use reference::Level;
use vault::Vault;
use vault::instance::Instance;

use super::fixture::{CUSTOMERS, EVENTS, WEB, World, event, web};

/// Replaces the line `country`, and whatever an earlier call wrote.
fn set(world: &World, keys: &str) {
    let text = format!("format = {}\nname = 'north'\n{keys}\n", world.instance.config.format);
    fs::write(world.instance.root.join("quorate.toml"), text).unwrap();
    Instance::open(&world.instance.root).unwrap();
}

fn hierarchy(world: &World, levels: &str, table: &str) -> Result<Chosen> {
    let path = world.raw.with_file_name("places.csv");
    fs::write(&path, table).unwrap();
    let levels: Vec<NamedLevel> = levels.split(',').map(|level| level.parse().unwrap()).collect();
    Chosen::hierarchy_with_visits(&[path], &levels, None, "Spain")
}

/// Four municipalities, three of which a spreadsheet would shorten.
fn spain(keys: &str) -> World {
    let world = World::new();
    set(&world, &format!("country = 'ES'\n{keys}"));
    let places = "id,lat,lon\n01001,42.8,-2.5\n01002,43.0,-3.0\n01059,42.9,-2.7\n28079,40.4,-3.7\n";
    hierarchy(&world, "municipio=id,provincia=id:2", places)
        .unwrap()
        .store(&world.instance)
        .unwrap();
    world
}

/// The adults of each zone of a census.
fn adults(world: &World, census: &[u8]) -> Result<Vec<u64>> {
    fs::write(world.raw.join("population.csv"), census).unwrap();
    world.ingest()?;
    let mut zones = BTreeMap::<String, u64>::new();
    for ((zone, ..), people) in Vault::open(&world.instance)?.population()?.unwrap().groups {
        *zones.entry(zone).or_default() += people;
    }
    Ok(zones.into_values().collect())
}

#[test]
fn a_month_keeps_its_calendar_and_takes_only_the_operators_own_days() {
    let world = World::with_one_of_each();
    let load = |day: &str| {
        let rows = [event("test-000001", &format!("{day}T10:00:00Z"), "north-1")];
        let path = world.write(&format!("events/{day}.csv"), EVENTS, &rows);
        world.ingest_as(&day[..7], None).unwrap();
        fs::remove_file(path).unwrap();
    };
    let free = |month: i8| {
        let period = publication::Period::of(date(2026, month, 1));
        let snapshot = Vault::open(&world.instance).unwrap().snapshot(period).unwrap();
        (1..=10).filter(|day| snapshot.is_free(date(2026, month, *day))).collect::<Vec<_>>()
    };
    set(&world, "");
    load("2026-07-01");
    set(&world, "country = 'Bangladesh'");
    load("2026-07-02");
    load("2026-08-01");
    // 5 August is a holiday there.
    assert_eq!([free(7), free(8)], [vec![4, 5], vec![1, 5, 7, 8]]);

    set(
        &world,
        "country = 'ES'\nholidays = ['2026-08-03..2026-08-04']\nworking_days = [2026-08-05, 2026-08-08]",
    );
    assert_eq!(free(8), [1, 5, 7, 8]);
    load("2026-08-02");
    assert_eq!([free(7), free(8)], [vec![4, 5], vec![1, 3, 4, 7]]);
}

#[test]
fn a_census_gives_the_same_adults_however_its_office_writes_it() {
    let long = "Municipios;Sexo;Año;Total\n01001 Alegría;Total;2024;500\n01002 Amurrio;Total;2024;10.000\n\
                01059 Vitoria;Total;2024;250.000\n28079 Madrid;Total;2024;3.000.000\n28079 Madrid;Total;2023;2.900.000\n";
    let in_latin_1: Vec<u8> = long.chars().map(|letter| u8::try_from(letter).unwrap()).collect();
    let world = spain("adult_share = 0.8");
    for census in [
        long.as_bytes(),
        &in_latin_1,
        b"Padron\nCPRO,PROVINCIA,CMUN,POB24,HOMBRES,MUJERES\n01,A,001,500,200,300\n01,A,002,10000,5000,5000\n\
          01,A,059,250000,120000,130000\n28,M,079,3000000,1400000,1600000\n",
        "Land;Gem;Bevölkerung insgesamt\n1;1;500\n1;2;10000\n1;59;250000\n28;79;3000000\n".as_bytes(),
        b";;Men;Men;Women;Women\n;;0-17;18+;0-17;18+\n31.12.2024;01001;9;100;9;300\n31.12.2024;01002;9;4000;9;4000\n\
          31.12.2024;01059;9;90000;9;110000\n31.12.2024;28079;9;1100000;9;1300000\n31.12.2023;28079;9;1000000;9;1000000\n",
        b"Census\n,0-17,,18+,\nCode,Men,Women,Men,Women\n01001,9,9,100,300\n01002,9,9,4000,4000\n01059,9,9,90000,110000\n28079,9,9,1100000,1300000\n",
b"CMUN,CPRO,Hombres,Mujeres\n001,01,2.0E+02,300\n002,01,5.0E+03,5000\n059,01,1.2E+05,130000\n079,28,1.4E+06,1600000\n",
b"ADM2_PCODE,T_TL\n01001,500\n01002,10000\n01059,250000\n28079,3000000\n",
        b"STATE,COUNTY,YEAR,UNDER5_TOT,AGE04_TOT,AGE517_TOT,AGE1864_TOT\n01,001,12,9,9,9,400\n01,002,12,9,9,9,8000\n\
          01,059,12,9,9,9,200000\n28,079,12,9,9,9,2400000\n28,079,11,9,9,9,2300000\n",
        // Japan's register: a line of units, the sex in rows, and a check digit after each code.
        ",,総数,0歳～17歳,18歳以上\n団体コード,性別,人,人,人\n010014,計,418,18,400\n010014,男,109,9,100\n010014,女,309,9,300\n\
         010022,計,8018,18,8000\n010022,男,4009,9,4000\n010022,女,4009,9,4000\n010591,男,90009,9,90000\n010591,女,110009,9,110000\n\
         280797,男,1100009,9,1100000\n280797,女,1300009,9,1300000\n".as_bytes(),
        b"zone,value\n01001,500\n01002,10000\n01059,250000\n28079,3000000\n",
    ] {
// Each band is rounded by itself.
let found = adults(&world, census).map(|zones| zones.iter().map(|people| (people + 5) / 10 * 10).collect::<Vec<_>>());
        assert_eq!(found.unwrap(), [400, 8_000, 200_000, 2_400_000], "{}", census.escape_ascii());
    }
}

#[test]
fn children_are_never_adults_and_no_share_of_them_is_assumed() {
    let mapped = |keys: &str, column: &str| {
        let world = spain(keys);
        let mapping = format!(
            "class = 'population'\nfiles = ['population.csv']\nlawful_basis = 'public_data'\ndocument = 'census'\n\
             columns = {{ zone = ['province', 'town'], people = '{column}' }}"
        );
        fs::write(world.instance.mapping_dir().join("population.toml"), mapping).unwrap();
        adults(&world, format!("province,town,{column}\n01,059,1000\n").as_bytes())
    };
    assert_eq!(mapped("adult_share = 0.69", "V0001").unwrap(), [690]);
    assert_eq!(mapped("", "Adultos").unwrap(), [1_000]);
    assert!(mapped("", "Total").unwrap_err().to_string().contains("adult_share"));
    let only_the_old = adults(&spain(""), b"id,Total,65+\n28079,1000,200\n");
    assert!(only_the_old.unwrap_err().to_string().contains("adult_share"));
}

#[test]
fn wide_bands_are_split_as_the_census_itself_suggests() {
    // A pyramid that is a triangle: 80 people are 0 years old, and one is 79.
    let people = |ages: std::ops::Range<u64>| ages.map(|age| 100 * (80 - age)).sum::<u64>();
    let bands = [0..15, 15..65, 65..80].map(|ages| people(ages).to_string()).join(",");
    let census = format!("id,De 0 a 14 años,De 15 a 64 años,65 y más\n28079,{bands}\n");
    let found = adults(&spain(""), census.as_bytes()).unwrap()[0];
    // Britain's ages would give 4 % too many.
    assert!(100 * found.abs_diff(people(18..80)) < people(18..80), "{found}");
}

#[test]
fn a_shared_postcode_is_no_fault_and_no_address() {
    let world = spain("");
    let list = ["01240,01,001", "01240,01,002", "01240,01,059", "28001,28,079"].map(str::to_owned);
    world.write("postcodes.csv", "Código postal,CPRO,CMUN", &list);
    world.ingest().unwrap();
    let customer = |number: u32| {
        let postcode = if number < 250 { "01240" } else { "28001-1234" };
        format!(
            "test-{number:06},{number}-account,F,1980,{postcode},consumer,2020-01-01,,true,false,true,phone"
        )
    };
    world.write("customers.csv", CUSTOMERS, &(0..300).map(customer).collect::<Vec<_>>());
    world.ingest().unwrap();
    let living_in = |sector| world.people().iter().filter(|(.., home)| *home == sector).count();
    assert_eq!([living_in(3), living_in(u16::MAX)], [50, 250]);
}

#[test]
fn visits_are_counted_at_the_level_whose_size_suits() {
    for (degrees_apart, visits, authorities) in
        [(0.06, "town", "admin_district"), (0.01, "district", "lad")]
    {
        let mut table = "CPRO,DISTRICT,CMUN,NOMBRE,lat,lon\n".to_owned();
        for (row, column) in (0..18_u8).map(|town| (town / 3, town % 3)) {
            let [lat, lon] = [row, column].map(|step| f64::from(step) * degrees_apart);
            table += &format!(
                "0{0},Shire {0},0{1}{column},Town {row}{column},{2},{lon}\n",
                row / 3,
                row % 3,
                40.0 + lat
            );
        }
        let land =
            hierarchy(&World::new(), "town=CPRO+CMUN,district=CPRO", &table).unwrap().geography;
        assert_eq!(
            [Level::District, Level::Lad].map(|role| land.levels().name(role)),
            [visits, authorities]
        );
        assert_eq!(land.name_of(Level::Sector, "01012"), Some("Town 42"));
        assert_eq!(land.name_of(Level::Lad, "01"), Some("Shire 1"));
    }
}

#[test]
fn all_faults_of_a_file_are_reported_at_once() {
    let table = "id,in,lat,lon\nA,X,40,1\nA,Y,40,1\nB,X,,\nC,,41,1\nD,X,4500000,300000\n";
    let refusal = hierarchy(&World::new(), "town=id,shire=in", table).err().unwrap().to_string();
    assert!(["`A`", "`B`", "`C`", "`D`"].iter().all(|code| refusal.contains(code)), "{refusal}");
    let census = b"id,Total,Hombres,Mujeres\n01001,900,200,300\n01002,90,20,30\n01002,80,20,30\n";
    let refusal = adults(&spain(""), census).unwrap_err().to_string();
    assert!(
        ["adult_share", "more than once", "add up"].iter().all(|part| refusal.contains(part)),
        "{refusal}"
    );
}

#[test]
fn a_portal_with_servers_of_advertising_is_drafted_or_named() {
    let world = World::with_one_of_each();
    set(&world, "country = 'JP'");
    let file = world.raw.with_file_name("ranking.csv");
    for (ranking, is_drafted) in [("https://www.yahoo.co.jp,1000", true), ("1,yahoo.co.jp", false)]
    {
        fs::write(&file, ranking).unwrap();
        let draft = ingest::draft_sites(&world.instance, &file, 2).unwrap();
        assert_eq!(draft.csv.contains("yahoo.co.jp"), is_drafted);
        assert_eq!(draft.doubtful == ["yahoo.co.jp"], !is_drafted);
    }
}

#[test]
fn a_drafted_site_is_counted_only_after_its_review() {
    let world = World::with_one_of_each();
    set(&world, "country = 'ES'");
    let file = world.raw.with_file_name("sites.csv");
    fs::write(
        &file,
        "1,google.es\n2,elpais.com\n3,doubleclick.net\n4,amazon.es\n5,marca.com\n6,as.com\n",
    )
    .unwrap();
    let draft = ingest::draft_sites(&world.instance, &file, 2).unwrap().csv;
    assert!(
        draft
            .lines()
            .skip(1)
            .eq(["elpais.com,,,,Uncategorised,true,", "marca.com,,,,Uncategorised,true,"]),
        "{draft}"
    );
    fs::write(&file, draft.replacen("true", "false", 1)).unwrap();
    ingest::sites::update(&world.instance, Some(&file)).unwrap();

    let hosts = ["amazon.es", "amazon.co.uk", "elpais.com", "marca.com", "tesco.com", "bbc.com"];
    let visit = |(hour, host)| {
        web("test-000001", &format!("2026-10-05T{hour}:00:00Z"), &format!("www.{host}"), 60)
    };
    world.write("web/2026-10-05.csv", WEB, &(10..).zip(hosts).map(visit).collect::<Vec<_>>());
    world.ingest().unwrap();
    let list = world.snapshot().sites;
    let counted: Vec<&str> = world
        .visits()
        .iter()
        .map(|(_, _, site, ..)| list.site(*site).unwrap().domain.as_str())
        .collect();
    assert_eq!(counted, ["amazon.es", "amazon.es", "elpais.com"]);
}

#[test]
fn the_worldwide_list_that_plans_name_never_changes() {
    let spanish = reference::SiteList::as_packed().first(1_749).used_in(Some("ES"));
    assert_eq!(spanish.hash()[..16], *"a6853f902141141c");
}

#[test]
fn generalised_boundaries_keep_their_enclaves_and_their_smallest_zones() {
    let path = tempfile::Builder::new().suffix(".geojson").tempfile().unwrap().into_temp_path();
    let with_enclave = |side: f64| {
        let square = |id: &str, lon: f64, side: f64| {
            let corners = [
                [lon, 40.0],
                [lon + side, 40.0],
                [lon + side, 40.0 + side],
                [lon, 40.0 + side],
                [lon, 40.0],
            ];
            serde_json::json!({ "type": "Feature", "id": id, "properties": {}, "geometry": { "type": "Polygon", "coordinates": [corners] } })
        };
        let features = [square("A", 0.0, 1.0), square("B", 0.1, side), square("C", 1.5, 0.0)];
        fs::write(
            &path,
            serde_json::json!({ "type": "FeatureCollection", "features": features }).to_string(),
        )
        .unwrap();
        Chosen::hierarchy(&[path.to_path_buf()], &["town=id".parse().unwrap()], "Spain")
    };
    let land = with_enclave(0.2).unwrap().geography;
    let atlas = reference::Atlas::new(&land);
    assert_eq!(
        [(40.7, 0.7), (40.1, 0.2)].map(|(lat, lon)| atlas.position(lat, lon)),
        [Some(0), Some(1)]
    );
    assert_eq!(land.sectors.len(), 3);
    assert!(with_enclave(0.8).err().unwrap().what().contains("overlap"));
}
