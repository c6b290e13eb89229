//! Public data on which tests run attacks, if it is available.

use std::io::Read;

use super::census::{Census, Person, TRAITS};

/// The rows of a CSV file of public data, without its header; reports a skip where it is not there.
pub(crate) fn rows(name: &str) -> Option<Vec<Vec<String>>> {
    let path = testkit::public_data(name)?;
    let file = std::fs::File::open(&path).unwrap();
    let mut text = String::new();
    if path.extension().is_some_and(|it| it == "gz") {
        flate2::read::GzDecoder::new(file).read_to_string(&mut text).unwrap();
    } else {
        std::io::BufReader::new(file).read_to_string(&mut text).unwrap();
    }
    let mut reader = csv::Reader::from_reader(text.as_bytes());
    let row = |it: Result<csv::StringRecord, csv::Error>| {
        it.unwrap().iter().map(str::to_owned).collect::<Vec<_>>()
    };
    Some(reader.records().map(row).collect())
}

/// The first 32,561 people of the usual census extract; the secret is a large income.
pub(crate) fn adult() -> Option<Census> {
    let rows = rows("oracles/adult.csv.gz")?;
    let mut names: [Vec<String>; TRAITS] = Default::default();
    // Age, gender, race, education, marital status, occupation, hours a week.
    let columns = [0, 9, 8, 3, 5, 6, 12];
    let person = |row: &Vec<String>| {
        let code = |at: usize| {
            let (names, value) = (&mut names[at], &row[columns[at]]);
            let place = names.iter().position(|it| it == value);
            let place = place.unwrap_or_else(|| {
                names.push(value.clone());
                names.len() - 1
            });
            u16::try_from(place).unwrap()
        };
        Person { traits: std::array::from_fn(code), secret: row[14] != "small" }
    };
    Some(Census(rows.iter().take(32_561).map(person).collect()))
}
