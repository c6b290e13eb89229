//! The tidy tables have each figure once.

use publication::dimension::Dimension as D;
use reference::{Geography, Level, LevelName, Levels, System, Zone};

use super::operator::{Operator, Release};
use crate::Estimator;
use crate::tidy::TidyTable;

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
    let rows = TidyTable::named("residents").unwrap().rows(&estimator, "2026-10".parse().unwrap());
    let kinds: Vec<String> = rows.unwrap().into_iter().filter_map(|row| row[1].clone()).collect();
    assert_eq!(kinds, ["town", "province"]);
}
