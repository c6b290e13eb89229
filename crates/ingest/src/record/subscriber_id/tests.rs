use std::collections::BTreeSet;

use fastrand::Rng;

use super::*;

/// A number of each country, and how people write it.
const SPELLINGS: &str = include_str!("spellings.csv");

fn reader(country: &str) -> IdReader {
    IdReader { numbering: Numbering::of(country) }
}

fn read(reader: &IdReader, text: &str) -> String {
    let id = reader.read(Some(text)).unwrap_or_else(|why| panic!("{text}: {why:?}"));
    String::from_utf8(id.as_bytes().to_vec()).unwrap()
}

#[test]
fn a_number_of_any_country_is_one_id_in_every_spelling() {
    let mut countries = 0;
    for row in SPELLINGS.lines().filter(|it| !it.starts_with('#')) {
        let [country, number, spellings @ ..] = &row.split(';').collect::<Vec<_>>()[..] else {
            panic!("{row}")
        };
        let reader = reader(country);
        for spelling in spellings.iter().chain([number]) {
            let digits: String = spelling.chars().filter(char::is_ascii_digit).collect();
            let digits = if spelling.contains('+') { format!("+{digits}") } else { digits };
            for text in [(*spelling).to_owned(), digits] {
                for written in [
                    text.clone(),
                    format!("'{text}"),
                    format!("=\"{text}\""),
                    format!(" {text}\u{a0}\r"),
                    format!("\u{202a}{text}\u{202c}"),
                    text.replace(' ', "\u{2007}"),
                ] {
                    assert_eq!(read(&reader, &written), *number, "{country} {written:?}");
                }
            }
        }
        countries += 1;
    }
    assert!(countries > 200);
}

#[test]
fn what_programs_do_to_ids_is_taken_back_and_nothing_else() {
    let check = |text: &str, id: &str| {
        assert_eq!(read(&reader("GB"), text), id, "{text:?}");
        // Whatever was read is read as itself.
        assert_eq!(read(&reader("GB"), id), id, "{id:?}");
    };
    for text in [
        "447700900001.0",
        "447700900001,00",
        "447700900001.000000",
        "4477 0090 0001",
        "447,700,900,001",
        "+44 (0)7700 900001",
        "(+44) 7700 900001",
        "( +44 ) (0) 7700 900001",
        "(07700) 900-001",
        "7700900001",
        "７７００９００００１",
        "tel:+44-7700-900001",
    ] {
        check(text, "447700900001");
    }
    check("+33 6 12 34 56 78", "33612345678");
    check("test-000001", "test-000001");
    check("  A 12\u{200b} ", "A 12");
    check("12-345", "12-345");
    check("123-45", "123-45");
    check("0000012345", "0000012345");
    check("001010000000001", "001010000000001");
    check("10234.0", "10234");
    check("4.47700900001e11", "447700900001");
    check("4.4770090001E11", "447700900010");
    check("7.000", "7.000");
    check("12e45", "12e45");
    check("pL8+/Zq0vX1yQ2w3E4r5tA==", "pL8+/Zq0vX1yQ2w3E4r5tA==");
    // Two numbers in one field are not one long number.
    check("447700900001 447700900002", "447700900001 447700900002");
    check("0", "0");
    // Without a country a national number is an id like any other.
    assert_eq!(read(&IdReader::default(), "07700 900001"), "07700900001");
    assert_eq!(read(&IdReader::default(), "+44 7700 900001"), "447700900001");
}

#[test]
fn nothing_and_rounded_numbers_are_no_ids() {
    let reader = reader("GB");
    let why = |text: &str| reader.read(Some(text)).unwrap_err();
    for text in
        ["", " ", "-", "N/A", "#N/A", "(null)", "None", "NaN", r"\N", "''", "unknown", "\u{feff}"]
    {
        assert_eq!(why(text), Reason::NullId, "{text:?}");
    }
    for error in ["#REF!", "#VALUE!", "#DIV/0!", "#NAME?", "#¡REF!", "#NV", "#Н/Д", "Err:502"] {
        assert_eq!(why(error), Reason::NullId, "{error}");
    }
    assert!(reader.read(Some("#4711")).is_ok());
    for text in ["4.477E+11", "4,477E+11", "4E+11", "4.4770E+11", "'4.477E+11"] {
        assert_eq!(why(text), Reason::RoundedId, "{text:?}");
        assert_eq!(reader.account(Some(text)).unwrap_err(), Reason::RoundedId, "{text:?}");
    }
    assert_eq!(reader.read(None).unwrap_err(), Reason::NullId);
    for text in ["0", "000000", "-", "n/a", ""] {
        assert_eq!(reader.account(Some(text)), Ok(None), "{text:?}");
    }
    assert!(reader.account(Some("10")).unwrap().is_some());
    let round = |text: &str| reader.read(Some(text)).unwrap().is_round();
    assert!(
        round("447700000000") && !round("447700900000") && !round("10000") && !round("acc-0000000")
    );
}

#[test]
fn a_hash_is_the_same_id_in_either_case_and_nothing_else_is() {
    let reader = reader("GB");
    for hash in [
        "cd3c1f2a9b0e4d57",
        "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        "f81d4fae-7dec-11d0-a765-00a0c91e6bf6",
    ] {
        for written in [hash.to_uppercase(), format!(" \"{}\"", hash.to_uppercase())] {
            assert_eq!(read(&reader, &written), hash, "{written}");
        }
    }
    for other in ["ABCDEF-0123", "Customer-Of-The-House-12", "QWJjZGVmZ2hpamtsbW5v"] {
        assert_eq!(read(&reader, other), other);
    }
}

#[test]
fn ids_that_are_no_phone_numbers_are_never_joined() {
    let mut rng = Rng::with_seed(5);
    let mut digits = |count: usize| -> String { (0..count).map(|_| rng.digit(10)).collect() };
    // What operators have in place of phone numbers, each kind in files of its own.
    let mut kinds: Vec<(&str, Vec<String>)> = Vec::new();
    let mut kind = |name, make: &mut dyn FnMut(usize) -> String| {
        kinds.push((name, (0..400).map(make).collect()));
    };
    kind("imsi", &mut |at| format!("{}{}", ["234", "001", "310", "404"][at % 4], digits(12)));
    kind("iccid", &mut |_| format!("89{}", digits(17)));
    kind("padded", &mut |at| format!("{:010}", at * at * 61_237));
    kind("padded, long", &mut |at| format!("{:012}", at * at * 61_237));
    kind("counted", &mut |at| (at * at * 313).to_string());
    kind("hash", &mut |at| blake3::hash(&at.to_be_bytes()).to_hex().to_string());
    kind("short hash", &mut |at| blake3::hash(&at.to_be_bytes()).to_hex()[..16].to_owned());
    kind("upper case", &mut |at| blake3::hash(&at.to_be_bytes()).to_hex().to_uppercase());
    kind("account and line", &mut |at| format!("{}-{}", at / 10, at % 10 + 100));
    kind("name", &mut |at| format!("cust_{at}"));
    let countries = SPELLINGS.lines().filter_map(|it| it.split_once(';'));
    for (country, _) in countries.filter(|it| !it.0.starts_with('#')) {
        let reader = reader(country);
        for (kind, ids) in &kinds {
            let written: BTreeSet<&String> = ids.iter().collect();
            let known: BTreeSet<String> = ids.iter().map(|it| read(&reader, it)).collect();
            assert_eq!(known.len(), written.len(), "{country}: {kind}");
        }
    }
}
