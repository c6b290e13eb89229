use super::*;

/// A sheet of one hidden cell of each place.
fn sheet(places: &[&str]) -> Sheet {
    let row = |place: &&str| Row {
        level: "residents".into(),
        labels: [Word::from(*place)].into(),
        people: None,
        sums: Box::default(),
        quantiles: Box::default(),
        shares: Shares::default(),
        bias: 0,
    };
    let rows = places.iter().map(row).collect();
    Sheet {
        keys: vec![Dimension::Sector],
        measures: Vec::new(),
        quantiles: None,
        shares: false,
        bias: false,
        rows,
        missing: Missing::default(),
        places: PlaceErrors::default(),
        outages: crate::Outages::default(),
        allowance: None,
    }
}

#[test]
fn a_place_that_is_called_as_a_formula_is_begins_none_in_data_csv_and_is_read_as_it_was() {
    let places = [
        "=HYPERLINK(\"http://x\",\"y\")",
        "+1+cmd|' /C calc'!A0",
        "-2+3",
        "@SUM(A1)",
        "\t=1",
        "AB1 2",
    ];
    let sheet = sheet(&places);
    let bytes = sheet.to_csv().unwrap();
    let mut reader = csv::Reader::from_reader(bytes.as_slice());
    for (record, place) in reader.records().zip(places) {
        let text = record.unwrap().get(1).unwrap().to_owned();
        let expected = if place == "AB1 2" { place.to_owned() } else { format!("'{place}") };
        assert_eq!(text, expected);
    }
    assert_eq!(Sheet::from_csv(&bytes).unwrap(), sheet);
}
