//! A file of two tables whose rows lie in row groups of three.

use arrow::array::Int64Array;
use engine::run::Places;
use engine::visibility::AuthorityLimit;
use ingest::geography::Chosen;
use parquet::arrow::ArrowWriter;
use parquet::file::properties::WriterProperties;
use reference::{Geography, Level, Shape};

use super::*;

fn tables(places: &[&str], coarse: bool) -> Vec<Table> {
    let texts =
        |all: &str| -> ArrayRef { Arc::new(all.split(' ').map(Some).collect::<StringArray>()) };
    let numbers = |all: [i64; 8]| -> ArrayRef {
        Arc::new(all.into_iter().map(|it| (it >= 0).then_some(it)).collect::<Int64Array>())
    };
    let rows = RecordBatch::try_from_iter([
        (LEVEL, texts("area area hours hours hours hours hours hours")),
        ("area", texts("AB M all all all all all all")),
        ("present_in", texts("all all AB10 AB10 M1 M1 M2 M2")),
        ("hour", numbers([-1, -1, 0, 18, 0, 18, 0, 18])),
        (PEOPLE, numbers([900, 800, 51, 52, -1, 99, 55, 56])),
        ("reach_of", numbers([950, 850, 2000, 2000, -1, 2000, 2000, 2000])),
        ("index", numbers([100, 100, 100, 100, -1, 100, 100, 100])),
    ])
    .unwrap();
    let groups = WriterProperties::builder().set_max_row_group_row_count(Some(3)).build();
    let mut writer = ArrowWriter::try_new(Vec::new(), rows.schema(), Some(groups)).unwrap();
    writer.write(&rows).unwrap();
    let codes: Vec<String> = places.iter().map(|&it| it.to_owned()).collect();
    let places = (!codes.is_empty()).then(|| Places::new(Geography::built_in(), &codes).unwrap());
    let limit = coarse.then(|| Arc::new(AuthorityLimit::new(Geography::built_in(), &[])));
    let sight = Sight { places: places.map(Arc::new), limit, ..Sight::default() };
    let file = TableFile::open(writer.into_inner().unwrap(), None, sight).unwrap();
    Table::all(vec![file], Vec::new()).unwrap()
}

fn people(table: &Table, wanted: &Wanted<'_>) -> Vec<i64> {
    let rows = table.rows(wanted, &[PEOPLE]).unwrap();
    rows.column(0).as_primitive::<Int64Type>().iter().map(|it| it.unwrap_or(-1)).collect()
}

#[test]
fn rows_are_selected_across_row_groups() {
    let hours = &tables(&[], false)[1];
    assert_eq!(hours.keys, [Dimension::PresentIn, Dimension::Hour]);
    assert_eq!(hours.values(Dimension::PresentIn).unwrap(), ["AB10", "M1", "M2"]);
    assert_eq!(people(hours, &[(Dimension::Hour, &["0"])]), [51, -1, 55]);
    assert_eq!(
        people(hours, &[(Dimension::PresentIn, &["M1", "M2"]), (Dimension::Hour, &["18"])]),
        [99, 56]
    );
    assert!(people(hours, &[(Dimension::PresentIn, &["M3"])]).is_empty());
    assert_eq!(hours.largest(&[(Dimension::Hour, &["0"])]).unwrap()[0].1, "M2");
    assert!(hours.has("index").unwrap() && !hours.has("minutes").unwrap());
}

#[test]
fn every_read_keeps_to_the_places_and_the_grain_of_the_partner() {
    let all = |of: &[Table]| of.iter().flat_map(|it| people(it, &[])).collect::<Vec<_>>();
    assert_eq!(all(&tables(&["AB"], false)), [900, 51, 52]);
    assert_eq!(all(&tables(&[], true)), [900, 800]);
    assert_eq!(all(&tables(&["M"], true)), [800]);
    let own = &tables(&["M2"], false)[1];
    assert_eq!(own.values(Dimension::PresentIn).unwrap(), ["M2"]);
    assert_eq!(own.largest(&[]).unwrap()[0].1, "M2");
    assert!(people(own, &[(Dimension::PresentIn, &["M1"])]).is_empty());
    assert!(!own.has("index").unwrap(), "an index reveals the total over all places");
    let [by_home, by_presence] = &tables(&["M"], false)[..] else { unreachable!() };
    assert!(by_home.has("reach_of").unwrap());
    assert!(!by_presence.has("reach_of").unwrap(), "its base lives anywhere");
    assert!(tables(&[], false)[1].has("reach_of").unwrap());
}

/// H3's own table gives 36 km² for resolution 6, and 5.2 km² for 7.
#[test]
fn hexagons_are_judged_by_their_resolution() {
    let town = Shape::circle((53.8, -1.55), 9_000.0).unwrap();
    for (resolutions, has_authorities) in [([9, 7, 6], true), ([9, 8, 7], false)] {
        let geography = Chosen::hexagons(&town, &resolutions, "Town").unwrap().geography;
        let limit = AuthorityLimit::new(&geography, &[]);
        assert_eq!(
            geography.codes(Level::Lad).any(|it| limit.allows(Dimension::Lad, it)),
            has_authorities
        );
    }
}
