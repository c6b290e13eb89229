//! A census gives the adults that it counted, or is refused.

use std::collections::BTreeMap;

use reference::Gender;
use vault::Vault;

use super::{World, put, put_customers, put_workbook, town};

/// The adults of each gender.
fn adults(world: &World) -> Result<BTreeMap<Option<Gender>, u64>, String> {
    let report = world.ingest().map_err(|it| it.to_string())?;
    assert!(report.rows["population"].quarantined.is_empty(), "{:?}", report.rows);
    let mut all = BTreeMap::new();
    for ((_, gender, _), people) in
        Vault::open(&world.instance).unwrap().population().unwrap().unwrap().groups
    {
        *all.entry(gender).or_default() += people;
    }
    Ok(all)
}

fn of_text(text: &str) -> Result<u64, String> {
    let world = town();
    put(&world, "population.csv", text);
    adults(&world).map(|it| it.values().sum())
}

#[test]
fn notes_units_titles_and_other_regions_change_no_figure() {
    for text in [
        "Area [note 2],Aged 0 to 17,Aged 18 to 64¹,Aged 65 and over [note 12]~01101,2000,6000,2000",
        "code,Population (0-17),Population (18-64),Population (65+) note 3~01101,2000,6000,2000",
        "code,Population,% aged 0-17,Aged 18-64 (%),65+ per cent~01101,10000,20,60.0,20%",
        "code,0-17,18-64,65+,% 65+~01101,2000,6000,2000,20",
        "code,0-17 (thousands),18-64 (thousands),65+ ('000)~01101,2,6.125,1.875",
        "Residents, in thousands~~code;0-17;18-64;65+~01101;2;6;2~~Source: the office",
        "Census~\"Date :\",2021~\"Age :\",All ages~~tract,Aged 18+~01101 : Old Town,8000~Total,8000",
        "unit,age,geo,OBS_VALUE~THS,TOTAL,01101,10~THS,UNK,01101,5~THS,Y_LT18,01101,1~THS,Y_GE18,01101,4~PC,TOTAL,01101,100",
        "code,18+~Old Town (01101),3000~1102,3000~01201 Harbour,2000",
        "code,18+~09101,7~09102,7~09103,7~09104,7~01101,8000~01102,-~01201,0",
        "lat,lon,people~45.001,9,8000~45.3,9,700~48,9,700",
    ] {
        let found = of_text(text);
        assert!(found.as_ref().is_ok_and(|it| it.abs_diff(8_000) <= 2), "{text}: {found:?}");
    }
}

#[test]
fn a_census_that_does_not_add_up_is_refused() {
    for (text, cause) in [
        ("code,0-17,18-64,Pensioners aged 65+~01101,2000,6000,2000", "`Pensioners aged 65+`"),
        (
            "code,Total,0-17,18-64,65+~01101,10000,20,60,20",
            "add up to 100, but its totals to 10000",
        ),
        ("code,Total,18-64~01101,10000,60", "add up to 60"),
        ("code,Total,Females,Males~01101,10000,51,49", "the sexes"),
        ("code,% 0-17,% 18+~01101,20,80", "percentages"),
        ("code,0-17,18-64,65+~01101,20,61,19~01102,25,55,20", "percentages"),
    ] {
        let found = of_text(text);
        assert!(found.as_ref().is_err_and(|it| it.contains(cause)), "{text}: {found:?}");
    }
    let world = town();
    put_customers(&world, &["01101"; 100]);
    put(&world, "population.csv", "code,18+~01101,8");
    assert!(adults(&world).unwrap_err().contains("8 adults where 100 customers live"));
    put(&world, "population.csv", "code,18+~01101,800~Total,2000");
    assert!(
        world
            .ingest()
            .unwrap()
            .warnings
            .iter()
            .any(|it| it.contains("add up to 800, but its totals to 2000"))
    );
}

#[test]
fn no_column_of_ages_is_lost() {
    for text in [
        "code,T,M,F,Y_LT18,Y_1864,Y_GE65,EMP~01101,10000,4900,5100,2000,6000,2000,4000",
        "code,Y0017,Y1819,Y2024,Y2564,Y_GE65~01101,2000,200,800,5000,2000",
        // The totals have the ages that are left out, and households are too few to be those.
        "code,M,F,0-17,65+,households~01101,4900,5100,2000,2000,4000",
    ] {
        let found = of_text(text);
        assert!(
            found.as_ref().is_ok_and(|adults| adults.abs_diff(8_000) <= 2),
            "{text}: {found:?}"
        );
    }
    for text in [
        "code,T,Y_LT18,WORKING,Y_GE65,households~01101,10000,2000,6000,2000,4000",
        "code,M,F,0-17,WORKING,65+~01101,4900,5100,2000,6000,2000",
        "code,0-17,WORKING,65+~01101,2000,6000,2000",
    ] {
        let refusal = of_text(text).unwrap_err();
        assert!(refusal.contains("`WORKING`") && !refusal.contains("households"), "{refusal}");
    }
}

#[test]
fn a_first_census_says_that_earlier_releases_get_no_weights() {
    for is_late in [false, true] {
        let world = town();
        if is_late {
            std::fs::create_dir_all(world.instance.releases_dir().join("footfall-2026-10"))
                .unwrap();
        }
        put(&world, "population.csv", "code,18+~01101,8000");
        let warnings = world.ingest().unwrap().warnings.concat();
        assert_eq!(warnings.contains("already published"), is_late, "{warnings}");
    }
}

#[test]
fn a_workbook_gives_its_newest_table_by_sex_and_age() {
    let notes = ("Notes", "Note,Text~1,Figures are rounded");
    let by_age = |adults: u32| {
        format!("Estimates~One table follows~Code,Name,0-17,18+~01101,Old Town,100,{adults}")
    };
    let by_both = |men: u32| {
        format!(
            "Estimates~Code,Females: Aged 18 and over [note 1],M18+~01101,500,{men}~Source: the office"
        )
    };
    for sheets in [
        [
            notes,
            ("MYE2 - Persons", &by_age(900)),
            ("MYE2 - Females", &by_age(500)),
            ("MYE2 - Males", &by_age(400)),
        ],
        [
            notes,
            ("Mid-2023", &by_both(1)),
            ("Mid-2024", &by_both(400)),
            ("Totals", "Code,All persons~01101,1100"),
        ],
    ] {
        let world = town();
        put_workbook(&world, "population.xlsx", &sheets);
        assert_eq!(
            adults(&world).unwrap(),
            [(Some(Gender::F), 500), (Some(Gender::M), 400)].into()
        );
    }
}
