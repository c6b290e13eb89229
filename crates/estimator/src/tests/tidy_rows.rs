//! The tidy tables have each figure once.

use std::collections::BTreeSet;

use publication::dimension::Dimension as D;
use reference::{Geography, Level, LevelName, Levels, System, Zone};

use super::operator::{Operator, Release};
use crate::Estimator;
use crate::tidy::{ESTIMATES, FIGURES, Kind, TABLES, TidyTable};

#[test]
fn a_level_with_several_roles_has_one_row_for_each_place() {
    let roles = [
        (Level::Sector, "town", Some("town")),
        (Level::District, "town", Some("province")),
        (Level::Area, "province", Some("province")),
        (Level::Region, "province", Some("land")),
        (Level::Lad, "province", None),
        (Level::Country, "land", None),
    ];
    let zones = roles.map(|(level, code, parent)| Zone {
        id: code.to_owned(),
        name: String::new(),
        level,
        parent: parent.map(str::to_owned),
        lad: (level == Level::Sector).then(|| "province".to_owned()),
        point: Some((-3.6, 40.5)),
        outline: Vec::new(),
    });
    let names = roles.map(|(level, word, _)| (level, LevelName::new([level.name(), word, word])));
    let mut residents = Release::new("residents", "2026-10", "1-31");
    for (key, code) in
        [(D::Sector, "town"), (D::District, "town"), (D::Area, "province"), (D::Lad, "province")]
    {
        residents = residents.with(&[(key, &[code])], &[], |_| 5_000.0);
    }
    let geography = Geography::of_checked(Levels::new(System::Census, names), &zones).unwrap();
    let operator = Operator { geography: Some(geography), ..Operator::of([residents]) };
    let estimator = Estimator::new(&operator).unwrap();
    let kinds = |schema| -> Vec<String> {
        let table = TidyTable::named(schema, "residents").unwrap();
        let rows = table.rows(&estimator, "2026-10".parse().unwrap()).unwrap();
        rows.into_iter().filter_map(|row| row[1].clone()).collect()
    };
    assert_eq!(kinds(ESTIMATES), ["town", "province"]);
    assert_eq!(kinds(FIGURES), ["district", "lad", "all"]);
}

#[test]
fn a_breakdown_that_a_month_lacks_has_rows_that_say_so() {
    let operator = Operator::of([Release::footfall("2026-10", "1-31", |_, _| 2_000.0)]);
    let estimator = Estimator::new(&operator).unwrap();
    let table = TidyTable::named(FIGURES, "daily_visitors_by_hour").unwrap();
    let column = |name| table.columns().iter().position(|column| column.name == name).unwrap();
    let rows = table.rows(&estimator, "2026-10".parse().unwrap()).unwrap();
    let of_first: Vec<_> =
        rows.iter().filter(|row| row[column("place")] == rows[0][column("place")]).collect();
    assert_eq!(of_first.len(), 2 * 24);
    for row in of_first {
        assert_eq!(row[column("state")].as_deref(), Some("not_measured"));
        assert_eq!(row[column("daily_visitors")], None);
    }
}

#[test]
fn the_manual_names_every_table() {
    let manual = include_str!("../../../../docs/figures.md");
    for table in TABLES.iter().filter(|table| table.schema == FIGURES) {
        let measure = table.measure.name;
        let suffix = table.name.strip_prefix(&format!("{measure}_by_")).unwrap_or(measure);
        let rows = manual
            .lines()
            .filter(|line| line.starts_with("| `") && line.contains(&format!("`{measure}`")));
        assert!(rows.take(1).any(|row| row.contains(&format!("`{suffix}`"))), "{}", table.name);
    }
}

#[test]
fn every_measure_has_a_table_with_a_date_and_a_state_and_every_view_has_its_source() {
    for measure in crate::measure::ALL {
        assert!(TidyTable::named(FIGURES, measure.name).is_some(), "{}", measure.name);
    }
    let names: BTreeSet<_> = TABLES.iter().map(|table| (table.schema, &table.name)).collect();
    assert_eq!(names.len(), TABLES.len(), "two tables share a name");
    assert_eq!(names.iter().filter(|(schema, _)| *schema == ESTIMATES).count(), 17);
    for table in TABLES.iter() {
        let columns = table.columns();
        let kind = |name| columns.iter().find(|column| column.name == name).map(|it| it.kind);
        assert_eq!([kind("month"), kind("state")], [Some(Kind::Date), Some(Kind::Text)]);
        let distinct: BTreeSet<_> = columns.iter().map(|column| column.name).collect();
        assert_eq!(distinct.len(), columns.len(), "{}", table.name);
    }
}
