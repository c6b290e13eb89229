//! Tests that arrays of every stored type are read as their canonical type.

use std::path::Path;

use arrow::array::{
    BinaryArray, Date32Array, Decimal128Array, DurationMillisecondArray, DurationSecondArray,
    Float32Array, Float64Array, Int32Array, StringViewArray, TimestampMicrosecondArray,
};

use super::*;
use crate::mapping::Mapping;

/// What a column of customers of an operator in Madrid reads of an array: texts, and `?` where it cannot.
fn read_all(column: &str, values: &ArrayRef) -> Vec<String> {
    read_with("", column, values)
}

/// The same under a mapping with more `keys`.
fn read_with(keys: &str, column: &str, values: &ArrayRef) -> Vec<String> {
    let text = "class = \"customers\"\nfiles = [\"*\"]\nlawful_basis = \"contract\"\ndocument = \"d\"\nnotice = \"n\"\n\
                columns = { subscriber_id = \"a\", account_id = \"b\", user_is_holder = \"c\", sim_role = \"d\", birth_year = \"e\", opt_out = \"f\" }";
    let madrid = TimeZone::get("Europe/Madrid").unwrap();
    let text = format!("{keys}{text}");
    let mapping = Mapping::parse(&text, Path::new("m.toml"), &madrid).unwrap();
    let column = mapping.class.column(column).unwrap();
    let read = read(values, &Reading::new(column, &mapping.spelling)).unwrap();
    assert_eq!(read.values.data_type(), &canonical_type(column.kind));
    let texts = as_texts(&read.values, '.').unwrap();
    let mut shown: Vec<String> = texts.iter().map(|it| it.unwrap_or("-").to_owned()).collect();
    for value in &read.unreadable {
        assert_eq!(shown[value.row], "-");
        "?".clone_into(&mut shown[value.row]);
    }
    shown
}

fn strings(values: &[&str]) -> ArrayRef {
    Arc::new(StringArray::from(values.to_vec()))
}

#[test]
fn arrays_of_any_type_are_read_as_texts_would_be() {
    let long = "x".repeat(300);
    let check = |column: &str, values: ArrayRef, expected: &[&str]| {
        assert_eq!(read_all(column, &values), expected, "{column}");
    };
    check(
        "end_date",
        strings(&["2026-09-30", "", "0", "30/09/2026", "9999-12-31"]),
        &["2026-09-30", "-", "?", "?", "9999-12-31"],
    );
    check(
        "subscriber_id",
        strings(&["a", "NULL", " b ", "\\N", "caf\u{fffd}", &long]),
        &["a", "-", "b", "-", "?", "?"],
    );
    check("subscriber_id", Arc::new(StringViewArray::from(vec!["a", &long])), &["a", "?"]);
    check(
        "subscriber_id",
        Arc::new(BinaryArray::from(vec![&b"447700900001"[..], &b"Pozna\xf1"[..]])),
        &["447700900001", "?"],
    );
    check(
        "subscriber_id",
        Arc::new(
            Decimal128Array::from(vec![447_700_900_001]).with_precision_and_scale(38, 0).unwrap(),
        ),
        &["447700900001"],
    );
    check(
        "birth_year",
        Arc::new(Float64Array::from(vec![Some(1985.0), None, Some(1985.5)])),
        &["1985", "-", "?"],
    );
    // Programs convert integers to floating point when a value is missing; a narrow type loses digits of long ones.
    let whole = || Float64Array::from(vec![Some(447_700_900_001.0), None]);
    check("subscriber_id", Arc::new(whole()), &["447700900001", "-"]);
    let cut = Float32Array::from(vec![447_700_900_001.0, 77.0]);
    check("subscriber_id", Arc::new(cut), &["4.5e11", "77"]);
    check("opt_out", Arc::new(Float64Array::from(vec![1.0, 0.0])), &["true", "false"]);
    check("opt_out", Arc::new(Int32Array::from(vec![1, 0, 7])), &["true", "false", "?"]);
    check("gender", Arc::new(Int32Array::from(vec![1])), &["?"]);
    // 2026-09-30 in Madrid, written as an instant; 9999-12-31 in UTC.
    let stamps =
        TimestampMicrosecondArray::from(vec![1_790_719_200_000_000, 253_402_214_400_000_000]);
    check("end_date", Arc::new(stamps.with_timezone("UTC")), &["2026-09-30", "9999-12-31"]);
    // 2568-11-30, 2025 in Thailand, and 2999-12-31 for "never": in any type.
    let far = Date32Array::from(vec![218_749, 376_199]);
    check("end_date", Arc::new(far), &["?", "2999-12-31"]);
    check("end_date", strings(&["2568-11-30", "2999-12-31"]), &["?", "2999-12-31"]);
    // The same as texts, whatever the other values are.
    check("end_date", strings(&["2026-09-29T22:00:00Z"]), &["2026-09-30"]);
    check("end_date", strings(&["2026-09-29T22:00:00Z", "soon"]), &["2026-09-30", "?"]);
}

#[test]
fn a_length_has_the_unit_of_its_type_and_none_below_nought() {
    let text = "class = \"web\"\nfiles = [\"*\"]\nlawful_basis = \"contract\"\ndocument = \"d\"\nnotice = \"n\"\nduration = \"milliseconds\"\n\
                columns = { subscriber_id = \"a\", time = \"b\", host = \"c\", duration_s = \"d\" }";
    let mapping = Mapping::parse(text, Path::new("m.toml"), &TimeZone::UTC).unwrap();
    let reading = Reading::new(mapping.class.column("duration_s").unwrap(), &mapping.spelling);
    let check = |values: ArrayRef, expected: &[Option<i64>], unreadable: usize| {
        let read = read(&values, &reading).unwrap();
        assert_eq!(read.values.as_primitive::<Int64Type>().iter().collect::<Vec<_>>(), expected);
        assert_eq!(read.unreadable.len(), unreadable);
    };
    check(Arc::new(DurationMillisecondArray::from(vec![30_000, 600])), &[Some(30), Some(1)], 0);
    check(Arc::new(DurationSecondArray::from(vec![30])), &[Some(30)], 0);
    check(Arc::new(Int32Array::from(vec![30_000, -1])), &[Some(30), None], 1);
    check(strings(&["-0.4", "400"]), &[None, Some(0)], 1);
}

#[test]
fn an_hour_that_clocks_left_out_is_of_another_zone() {
    let warsaw = TimeZone::get("Europe/Warsaw").unwrap();
    let text = "class = \"events\"\nfiles = [\"*\"]\nlawful_basis = \"contract\"\ndocument = \"d\"\nnotice = \"n\"\nzone = \"local\"\n\
                time = \"%Y-%m-%d %H:%M:%S\"\ncolumns = { subscriber_id = \"a\", time = \"b\", cell_id = \"c\" }";
    let mapping = Mapping::parse(text, Path::new("m.toml"), &warsaw).unwrap();
    let reading = Reading::new(mapping.class.column("time").unwrap(), &mapping.spelling);
    let clocks = ["2026-03-29 01:30:00", "2026-03-29 02:30:00", "2026-10-25 02:30:00"];
    let texts = read(&strings(&clocks), &reading).unwrap();
    let stored = [1_774_747_800_000_000, 1_774_751_400_000_000, 1_792_895_400_000_000];
    let stored: ArrayRef = Arc::new(TimestampMicrosecondArray::from(stored.to_vec()));
    let stored = read(&stored, &reading);
    for read in [texts, stored.unwrap()] {
        let rows: Vec<usize> = read.unreadable.iter().map(|it| it.row).collect();
        assert_eq!((rows, read.values.null_count()), (vec![1], 1));
    }
}

#[test]
fn what_a_mapping_says_of_words_and_numbers_holds_for_all_types() {
    let keys = "decimal = \",\"\nvalues = { opt_out = { true = [\"false\"], false = [\"true\"] }, end_date = { absent = [\"1900-01-01\"] } }\n";
    let check = |column: &str, values: ArrayRef, expected: &[&str]| {
        assert_eq!(read_with(keys, column, &values), expected, "{column}");
    };
    check("opt_out", Arc::new(BooleanArray::from(vec![true, false])), &["false", "true"]);
    check("opt_out", strings(&["TRUE", "false"]), &["false", "true"]);
    let days = Date32Array::from(vec![-25_567, 20_726]);
    check("end_date", Arc::new(days), &["-", "2026-09-30"]);
    check("birth_year", Arc::new(Float64Array::from(vec![1985.0])), &["1985"]);
}
