//! A census in the layouts of statistics offices. Each file has Manchester, whose adults are known.

use reference::{AgeBand, Gender};
use vault::Vault;

use super::fixture::{CUSTOMERS, World, adult};

const MANCHESTER: &str = "E08000003";

/// Adults of Manchester by gender and band.
type Adults = Vec<(Option<Gender>, Option<AgeBand>, u64)>;

/// Loads a file, in which `@` is Manchester's code and `|` ends a line.
fn load(world: &World, text: &str) -> Result<Adults, String> {
    let lines: Vec<String> = text.split('|').map(|it| it.trim().replace('@', MANCHESTER)).collect();
    world.write("customers.csv", CUSTOMERS, &[adult("test-000001")]);
    world.write("population.csv", &lines[0], &lines[1..]);
    let report = world.ingest().map_err(|it| format!("{it}"))?;
    assert!(report.rows["population"].quarantined.is_empty(), "{:?}", report.rows);
    let census = Vault::open(&world.instance).unwrap().population().unwrap().unwrap();
    let own = census.groups.into_iter().filter(|it| it.0.0 == MANCHESTER);
    Ok(own.map(|((_, gender, band), people)| (gender, band, people)).collect())
}

fn sum(adults: &Adults) -> u64 {
    adults.iter().map(|it| it.2).sum()
}

#[test]
fn a_census_is_read_as_it_is_published_and_no_total_or_earlier_year_is_added() {
    for text in [
        // A custom table of the census of 2021.
        "Lower tier local authorities Code,Lower tier local authorities,Sex (2 categories) Code,Sex (2 categories),\
         Age (3 categories) Code,Age (3 categories),Observation
         |@,Manchester,1,Female,1,Aged 17 years and under,900|@,Manchester,1,Female,2,Aged 18 to 24 years,100
         |@,Manchester,1,Female,3,Aged 75 years and over,300|@,Manchester,2,Male,2,Aged 18 to 24 years,600",
        // A bulk file of Nomis.
        "date,geography,geography code,Age: Total,Age: Aged 4 years and under,Age: Aged 5 to 17 years,\
         Age: Aged 18 to 19 years,Age: Aged 20 to 24 years,Age: Aged 85 years and over,Age: Mean Age
         |2021,Manchester,@,1900,200,700,200,500,300,33.1",
        // Its programming interface, with percentages.
        "DATE,GEOGRAPHY_CODE,GENDER,GENDER_NAME,C_AGE,C_AGE_NAME,MEASURES_NAME,OBS_VALUE
         |2023,@,0,Total,200,All Ages,Value,1700|2023,@,0,Total,1,Aged 18 to 24,Value,600
         |2024,@,0,Total,200,All Ages,Value,1900|2024,@,0,Total,200,All Ages,Percent,100
         |2024,@,0,Total,1,Aged 0 to 17,Value,900|2024,@,0,Total,2,Aged 18 to 24,Value,700
         |2024,@,0,Total,3,Aged 75+,Value,300|2024,@,0,Total,4,Aged 18+,Value,1000
         |2040,@,0,Total,2,Aged 18 to 24,Value,5000",
        // Mid-year estimates with a column for each age, among nations, regions and counties.
        "Code,Name,Geography,All ages,17,18,24,90+|K02000001,UK,Country,9000,9,9,9,9|E12000002,North West,Region,900,9,9,9,9
         |E11000001,Greater Manchester,County,800,9,9,9,9|@,Manchester,District,\"1,900\",900,300,400,300
         |E08000001,Bolton,District,40,10,10,10,10",
        // The same with a column for each year.
        "ladcode23,laname23,country,sex,age,population_2011,population_2022|@,Manchester,E,F,18,1,100
         |@,Manchester,E,M,18,1,600|@,Manchester,E,M,90,1,300|@,Manchester,E,M,0,1,900",
        // Small areas within an authority, by sex and age.
        "msoa,lad,population,f_0-17,f_18-24,m_18-24,m_75+|E02001045,@,1000,500,50,300,150|E02001046,@,900,400,50,300,150",
        // The default columns, with totals of both kinds.
        "zone,gender,age_band,people|@,F,18-24,100|@,M,18-24,600|@,Total,18-24,700|@,F,75+,200|@,M,75+,100
         |@,Total,75+,300|@,F,All ages,300|@,M,All ages,700|@,Total,All ages,1000",
    ] {
        let adults = load(&World::new(), text).unwrap();
        let of = |band| adults.iter().filter(|it| it.1 == Some(band)).map(|it| it.2).sum::<u64>();
        assert_eq!([of(AgeBand::A18To24), of(AgeBand::A75Plus), sum(&adults)], [700, 300, 1_000], "{text}");
    }
}

#[test]
fn a_band_of_the_census_is_divided_among_ours_by_the_years_in_each() {
    let of = |rows: &str| load(&World::new(), &format!("zone,age_band,people|{rows}")).unwrap();
    // Seven of nine years, which have a few more people each than the other two.
    assert!((7_000..7_200).contains(&sum(&of("@,0-15,9000|@,16-24,9000"))));
    let five = of("@,20-24,500|@,25-29,500|@,30-34,500|@,35-49,1500");
    assert_eq!(
        five[..2],
        [(None, Some(AgeBand::A18To24), 500), (None, Some(AgeBand::A25To34), 1_000)]
    );
    assert!((960..1_020).contains(&five[2].2) && sum(&five) == 3_000, "{five:?}");
    assert_eq!(of("@,18+,4000|@,under 18,1000|@,Total,5000"), [(None, None, 4_000)]);
    assert_eq!(of("@,All ages,1000"), [(None, None, 789)]);
}

#[test]
fn a_group_that_comes_twice_is_refused_until_the_mapping_says_how_its_rows_differ() {
    let (world, text) =
        (World::new(), "zone,gender,age_band,people,tenure|@,F,75+,30,own|@,F,75+,40,rent");
    let refusal = load(&world, text).unwrap_err();
    assert!(refusal.contains("E08000003, F, ages 75+ more than once"), "{refusal}");
    world.map("population", "[columns]", "[columns]\npart = \"tenure\"");
    assert_eq!(sum(&load(&world, text).unwrap()), 70);
}

#[test]
fn authorities_that_were_merged_since_the_census_are_added_up() {
    let world = World::new();
    load(&world, "zone,people|E07000187,100|E07000188,200|@,5").unwrap();
    let census = Vault::open(&world.instance).unwrap().population().unwrap().unwrap();
    assert_eq!(census.groups[&("E06000066".to_owned(), None, None)], 300);
}

#[test]
fn codes_of_two_levels_are_asked_about() {
    // Provinces and communities of Spain: 01 is Álava and Andalusia, 04 Almería and the Balearic Islands.
    let (world, text) = (World::new(), "zone,people|01,7000000|04,1000000");
    let zones = ["01001,01,16,42.85,-2.67", "04001,04,01,36.84,-2.46", "07001,07,04,39.57,2.65"];
    world.write("zones.csv", "id,area,region,latitude,longitude", &zones.map(str::to_owned));
    let columns = ["id", "area", "region", "latitude", "longitude"];
    let mapping = format!(
        "class = 'zones'\nfiles = ['zones.csv']\nlawful_basis = 'public_data'\ndocument = 'test'\n\
         constants = {{ level = 'sector', country = 'ES' }}\n[columns]\n{}",
        columns.map(|it| format!("{it} = '{it}'\n")).concat()
    );
    std::fs::write(world.instance.mapping_dir().join("zones.toml"), mapping).unwrap();
    let refusal = load(&world, text).unwrap_err();
    assert!(refusal.contains("fit two levels"), "{refusal}");
    world.map("population", "[columns]", "[constants]\nlevel = \"region\"\n\n[columns]");
    let coverage = world.ingest().unwrap().quality.coverage;
    let found: Vec<_> = coverage.iter().map(|it| (it.region.as_str(), it.residents)).collect();
    assert_eq!(found, [("01", 7_000_000), ("04", 1_000_000)]);
}

#[test]
fn a_census_without_known_zones_or_counts_is_refused_with_its_cause() {
    for (text, cause) in [
        ("lsoa,population|E01000001,1477", "has codes of the geography's zones"),
        ("code,households|@,1477", "is named as one of people"),
    ] {
        let refusal = load(&World::new(), text).unwrap_err();
        assert!(refusal.contains(cause), "{refusal}");
    }
}

#[test]
fn small_areas_with_points_add_up_in_their_district() {
    for text in [
        "lat,lon,people|53.4794,-2.2453,100|53.47941,-2.24531,200",
        "zone,lat,lon,people|x1,53.4794,-2.2453,100|x2,53.4794,-2.2453,200",
    ] {
        let world = World::new();
        load(&world, text).unwrap();
        let census = Vault::open(&world.instance).unwrap().population().unwrap().unwrap();
        assert_eq!(census.groups.into_values().collect::<Vec<_>>(), [300], "{text}");
    }
}
