//! Tests that single values are read as their mapping says.

use std::path::Path;

use super::*;
use crate::mapping::Mapping;
use crate::record::schema::Class;

/// The mapping of customers and events of an operator in Madrid with more `keys`.
fn mapping(class: &str, keys: &str) -> Mapping {
    let columns: Vec<String> = Class::ALL
        .iter()
        .filter(|it| it.name() == class)
        .flat_map(|it| it.columns())
        .map(|it| format!("{0} = \"{0}\"", it.name))
        .filter(|it| !it.starts_with("mcc"))
        .collect();
    let text = format!(
        "class = \"{class}\"\nfiles = [\"*\"]\nlawful_basis = \"contract\"\ndocument = \"d\"\nnotice = \"n\"\n{keys}\n[columns]\n{}",
        columns.join("\n")
    );
    Mapping::parse(&text, Path::new("m.toml"), &TimeZone::get("Europe/Madrid").unwrap()).unwrap()
}

/// What a column reads of a text, as text; `-` for nothing, `?` for what is not understood.
fn read(mapping: &Mapping, column: &str, text: &str) -> String {
    let column = mapping.class.column(column).unwrap();
    let reading = Reading::new(column, &mapping.spelling);
    let shown = |value: Value<String>| match value {
        Value::Absent => "-".to_owned(),
        Value::Read(text) => text,
        Value::Unreadable => "?".to_owned(),
    };
    let number = |it: Value<i64>| match it {
        Value::Absent => Value::Absent,
        Value::Read(number) => Value::Read(number.to_string()),
        Value::Unreadable => Value::Unreadable,
    };
    match column.kind {
        Kind::BirthYear => shown(number(reading.value(text, Reading::birth_year))),
        Kind::Duration => shown(number(reading.value(text, Reading::duration))),
        Kind::Integer => shown(number(reading.value(text, Reading::integer))),
        Kind::Time => shown(reading.value(text, |it, text| {
            it.time(text).map(|it| Timestamp::from_millisecond(it.0).unwrap().to_string())
        })),
        Kind::Day => shown(reading.value(text, |it, text| it.date(text).map(|it| it.to_string()))),
        Kind::Real => shown(reading.value(text, |it, text| it.real(text).map(|it| it.to_string()))),
        Kind::Length => {
            shown(reading.value(text, |it, text| it.length(text).map(|it| it.to_string())))
        }
        _ => shown(reading.value(text, |_, text| Some(text.to_owned()))),
    }
}

fn check(mapping: &Mapping, column: &str, expected: &[(&str, &str)]) {
    for (text, meant) in expected {
        assert_eq!(read(mapping, column, text), *meant, "{column} {text:?}");
    }
}

#[test]
fn values_are_read_as_they_are_meant_or_not_at_all() {
    let plain = mapping("customers", "");
    check(
        &plain,
        "gender",
        &[
            ("F", "F"),
            (" f ", "F"),
            ("Female", "F"),
            ("MALE", "M"),
            ("1", "?"),
            ("Mujer", "?"),
            ("", "-"),
            ("NULL", "-"),
            ("\\N", "-"),
        ],
    );
    check(
        &plain,
        "opt_out",
        &[("TRUE", "true"), ("Y", "true"), ("0", "false"), ("S", "?"), ("2", "?"), ("", "-")],
    );
    check(
        &plain,
        "sim_role",
        &[("M2M", "m2m"), ("Phone", "phone"), ("MOVIL", "?"), ("other", "other")],
    );
    check(
        &plain,
        "end_date",
        &[
            ("2026-09-30", "2026-09-30"),
            ("20260930", "2026-09-30"),
            ("9999-12-31", "9999-12-31"),
            ("2026-09-30 00:00:00", "2026-09-30"),
            ("2026-09-30T00:00:00Z", "2026-09-30"),
            // Midnight of Madrid, in summer and as UTC has it.
            ("2026-09-29T22:00:00Z", "2026-09-30"),
            ("30/09/2026", "?"),
            ("30.09.2026", "?"),
            ("30-SEP-26", "?"),
            ("2026-09-31", "?"),
            ("0", "?"),
        ],
    );
    check(
        &plain,
        "birth_year",
        &[
            ("1985", "1985"),
            ("1985.0", "1985"),
            ("1985-03-01", "1985"),
            ("19850301", "1985"),
            ("85", "?"),
            ("0", "?"),
            ("01/03/1985", "?"),
        ],
    );
    let web = mapping("web", "");
    check(
        &web,
        "duration_s",
        &[
            ("1200", "1200"),
            ("1200.0", "1200"),
            ("12.4", "12"),
            ("0.532", "1"),
            ("1.200", "?"),
            ("00:20:00", "1200"),
            ("PT20M", "1200"),
            ("-1", "?"),
            ("20:00", "?"),
            ("1200 s", "?"),
            ("NaN", "?"),
            ("1e99", "?"),
        ],
    );
    check(
        &web,
        "time",
        &[
            ("1790944200000", "2026-10-02T12:30:00Z"),
            ("1790944200000.0", "2026-10-02T12:30:00Z"),
            ("2026-10-02T12:30:00Z", "?"),
        ],
    );
    let places = mapping("sensitive_places", "");
    check(
        &places,
        "radius_m",
        &[
            ("1500", "1500"),
            ("15.000", "?"),
            ("15.5", "15.5"),
            ("1500 m", "?"),
            ("inf", "?"),
            ("1,5", "?"),
            ("١٥٠٠", "1500"),
        ],
    );
    // Twelve, or twelve thousand.
    let people = mapping("population", "");
    check(&people, "people", &[("12.000", "?"), ("12.0", "12"), ("1200.000", "1200")]);
}

#[test]
fn a_mapping_says_what_an_operator_writes() {
    let own = mapping(
        "customers",
        "date = [\"%d/%m/%Y\", \"%d-%b-%y\"]\nvalues = { gender = { F = [\"W\", \"Mujer\", 2], M = [\"Hombre\"], absent = [\"-\"] }, opt_out = { true = [\"S\"], false = [\"\"] }, birth_year = { absent = [\"0\"] } }",
    );
    check(
        &own,
        "gender",
        &[
            ("F", "?"),
            ("w", "F"),
            ("MUJER", "F"),
            ("2", "F"),
            ("2.0", "F"),
            ("hombre", "M"),
            ("-", "-"),
            ("Otro", "?"),
        ],
    );
    check(&own, "opt_out", &[("S", "true"), ("", "false"), ("N", "false")]);
    check(
        &own,
        "birth_year",
        &[("0", "-"), ("01/03/1985", "1985"), ("1985", "1985"), ("1985-03-01", "?")],
    );
    check(
        &own,
        "end_date",
        &[
            ("30/09/2026", "2026-09-30"),
            ("30-SEP-26", "2026-09-30"),
            ("2026-09-30", "?"),
            ("30/09/55", "?"),
        ],
    );
    let comma = mapping("sensitive_places", "decimal = \",\"");
    check(
        &comma,
        "latitude",
        &[("40,4168", "40.4168"), ("-3,7", "-3.7"), ("40", "40"), ("40.4168", "?")],
    );
    check(&comma, "radius_m", &[("15,000", "15"), ("15.000", "?")]);
    let points = mapping("web", "thousands = \".\"\ndecimal = \",\"");
    check(&points, "duration_s", &[("1.200", "1200"), ("1,2", "1")]);
    check(&mapping("web", "decimal = \".\""), "duration_s", &[("1.200", "1")]);
    let grouped = mapping("population", "decimal = \",\"\nthousands = \".\"");
    check(&grouped, "people", &[("1.234.567", "1234567"), ("12.34", "?"), ("1.234,0", "1234")]);
    let indian = mapping("population", "thousands = \",\"");
    check(&indian, "people", &[("12,34,567", "1234567"), ("1,23", "?"), ("950", "950")]);
    let minutes = mapping(
        "web",
        "duration = \"minutes\"\ntime = [\"rfc3339\", \"%d/%m/%Y %H:%M:%S\", \"epoch_s\"]\nzone = \"local\"",
    );
    check(&minutes, "duration_s", &[("3,5", "?"), ("3.5", "210"), ("00:00:30", "30")]);
    check(
        &minutes,
        "time",
        &[
            ("2026-10-02 12:30:00+02", "2026-10-02T10:30:00Z"),
            ("2026-10-02T12:30:00", "2026-10-02T10:30:00Z"),
            ("2026-10-02T12:30:00[Asia/Kolkata]", "2026-10-02T07:00:00Z"),
            ("02/10/2026 12:30:00", "2026-10-02T10:30:00Z"),
            ("1790944200", "2026-10-02T12:30:00Z"),
            // A date is not an instant.
            ("2026-10-02", "?"),
            ("02/10/2026", "?"),
        ],
    );
}

#[test]
fn bytes_may_be_scaled_as_nfdump_does() {
    let expected =
        [("6.9 M", "6900000"), ("1.0 G", "1000000000"), ("512", "512"), ("6.9", "?"), ("M", "?")];
    check(&mapping("events", ""), "bytes", &expected);
}

#[test]
fn dates_may_be_days_since_1970_and_a_year_of_birth_is_never_taken_for_one() {
    let days = mapping("customers", "date = \"epoch_days\"");
    let dates = [
        ("20454", "2026-01-01"),
        ("-1", "1969-12-31"),
        ("2932896", "9999-12-31"),
        ("20260101", "?"),
    ];
    check(&days, "end_date", &dates);
    check(&days, "birth_year", &[("2015", "2015"), ("0", "?")]);
    let births = mapping("customers", "birth_date = \"epoch_days\"");
    check(&births, "birth_year", &[("2015", "1975"), ("-365", "1969")]);
}
