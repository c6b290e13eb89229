//! A column of a file has one meaning: the time of a row is not its subscriber too.

use std::collections::BTreeMap;

use error::{Code, Error, Result};

use super::Piece;
use crate::record::characters::is_same_word;
use crate::record::schema::Class;

/// Refuses a mapping that reads one column as two things that exclude each other.
///
/// # Errors
/// `I30`, naming both.
pub fn check(class: Class, columns: &BTreeMap<String, Vec<Piece>>, has_pair: bool) -> Result<()> {
    let latitude = columns.get("latitude").filter(|it| it.len() == 1);
    if has_pair && (latitude.is_none() || latitude != columns.get("longitude")) {
        return Err(Error::input(
            Code::I30,
            "`pair` is set, but latitude and longitude share no column",
        )
        .remedy("under [columns], give both the same column, or remove `pair`"));
    }
    let pairs = columns.iter().flat_map(|one| columns.iter().map(move |other| (one, other)));
    for ((one, own), (other, others)) in pairs {
        let is_shared = |name: &&str| {
            others.iter().filter_map(Piece::column).any(|it| is_same_word(it.trim(), name.trim()))
        };
        let Some(shared) = own.iter().filter_map(Piece::column).find(is_shared) else { continue };
        let is_whole = own.len() == 1 && others.len() == 1;
        let is_excluded = match (one.as_str(), other.as_str()) {
            // A SIM may be its own account, and an IMSI begins with its country.
            ("subscriber_id", "subscriber_id" | "account_id" | "mcc") => false,
            // The ids of a SIM and of a cell may both begin with the network's code.
            ("subscriber_id", "cell_id") => {
                own.len() == 1
                    || others.last().and_then(Piece::column).is_some_and(|last| {
                        own.iter().filter_map(Piece::column).any(|it| is_same_word(it, last))
                    })
            }
            // Even as a part of an id, what changes from row to row splits a phone into many.
            ("subscriber_id", _) => class.is_of_days() || own.len() == 1,
            ("latitude", "longitude") | ("longitude", "latitude") if has_pair => false,
            ("time" | "latitude" | "longitude" | "host", _) => is_whole && one != other,
            // Flags and codes may be read from one column by `[values]`, and a zone's code may be its name.
            _ => false,
        };
        if is_excluded {
            let what = format!("the column `{shared}` is mapped as both {one} and {other}");
            return Err(Error::input(Code::I30, what)
                .allowed("one meaning for each column")
                .remedy(format!("under [columns], give {one} and {other} a column each")));
        }
    }
    Ok(())
}
