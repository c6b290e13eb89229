//! Sets one key of `quorate.toml`, and keeps the operator's other lines and comments.

use std::fs;
use std::path::Path;

use error::Code;
use reference::{Country, Numbering};
use toml_edit::{DocumentMut, Value};

use error::{Error, Result, io_error};
use support::replace_file;

/// Makes `quorate.toml` in `root` name `keys` as its key folder, durably and atomically.
///
/// # Errors
/// `I10` when the file cannot be edited; a fault when it cannot be written.
pub fn set_keys_dir(root: &Path, keys: &Path) -> Result<()> {
    rewrite(root, |text| with_keys_dir(text, keys))
}

/// Sets the key `country`.
///
/// # Errors
/// As [`set_keys_dir`].
pub fn set_country(root: &Path, country: Option<&Country>) -> Result<()> {
    rewrite(root, |text| {
        with(text, "country", country.map_or("none", |country| country.code).into())
    })
}

/// Gives a new folder its country with that country's phone numbers and networks, its time zone and its share of adults.
///
/// # Errors
/// As [`set_keys_dir`].
pub fn set_locale(
    root: &Path,
    country: Option<&Country>,
    timezone: &str,
    adult_share: Option<f64>,
) -> Result<()> {
    set_country(root, country)?;
    rewrite(root, |text| {
        let mut settings = parsed(text, "timezone")?;
        settings["timezone"] = timezone.into();
        let of_numbers =
            country.map(|country| country.code).filter(|code| Numbering::of(code).is_some());
        settings["numbers"] =
            of_numbers.iter().map(|code| ("country", *code)).collect::<Value>().into();
        settings.extend(adult_share.map(|share| ("adult_share", share)));
        Ok(settings.to_string())
    })?;
    let events = root.join("mapping/events.toml");
    fs::read_to_string(&events)
        .and_then(|text| fs::write(&events, with_home_mcc(&text, country)))
        .map_err(|cause| io_error("write", &events, &cause))
}

/// A default mapping with a country's networks. The code 1 stays: it is that of test networks, and so of the simulator.
pub(super) fn with_home_mcc(mapping: &str, country: Option<&Country>) -> String {
    let codes: Vec<&u16> =
        country.iter().flat_map(|country| &country.home_mcc).chain([&1]).collect();
    mapping.replace("home_mcc = [1]", &format!("home_mcc = {codes:?}"))
}

/// Adds ranges of days to `skip_days` under `[run]`.
pub(crate) fn add_skip_days(root: &Path, ranges: &[String]) -> Result<()> {
    rewrite(root, |text| {
        let mut settings = parsed(text, "skip_days")?;
        let listed = &mut settings.entry("run").or_insert_with(toml_edit::table)["skip_days"];
        let mut days = listed.as_array().cloned().unwrap_or_default();
        days.extend(ranges);
        *listed = toml_edit::value(days);
        Ok(settings.to_string())
    })
}

fn parsed(text: &str, key: &str) -> Result<DocumentMut> {
    text.parse().map_err(|_| {
        Error::input(Code::I10, format!("`{key}` cannot be set in quorate.toml, which is not TOML"))
            .remedy("`quorate doctor` shows the line")
    })
}

pub(super) fn with_keys_dir(text: &str, keys: &Path) -> Result<String> {
    let keys = std::path::absolute(keys).map_err(|cause| io_error("resolve", keys, &cause))?;
    let path = keys.to_str().ok_or_else(|| {
        Error::input(Code::I10, "the path of the key folder is not UTF-8").at(keys.display())
    })?;
    with(text, "keys_dir", path.into())
}

/// `text` with `key = value` at its top level.
pub(super) fn with(text: &str, key: &str, value: Value) -> Result<String> {
    let mut settings = parsed(text, key)?;
    settings[key] = value.into();
    Ok(settings.to_string())
}

/// Replaces `quorate.toml` by an edited text: after a crash it is the old or the new one.
pub(super) fn rewrite(root: &Path, edit: impl FnOnce(&str) -> Result<String>) -> Result<()> {
    let path = root.join("quorate.toml");
    // A link to a file that is managed elsewhere stays a link.
    let path = path.canonicalize().map_err(|cause| io_error("resolve", &path, &cause))?;
    let text = fs::read_to_string(&path).map_err(|cause| io_error("read", &path, &cause))?;
    let edited = edit(&text).map_err(|error| error.at(path.display()))?;
    replace_file(&path, edited).map_err(|cause| io_error("write", &path, &cause))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_key_changes_and_every_other_line_stays() {
        let check = |text: &str, expected: &str| {
            assert_eq!(with(text, "k", 4.into()).unwrap(), expected);
        };
        check("# a note\nn = 1\n", "# a note\nn = 1\nk = 4\n");
        check("n = 1\nk = 3\n[t]\nk = 9\n", "n = 1\nk = 4\n[t]\nk = 9\n");
        check("# k = 0\n'k' = 3\n", "# k = 0\n'k' = 4\n");
        check("[t]\nk = 9\n", "k = 4\n[t]\nk = 9\n");
        assert_eq!(with("k = \n", "k", 4.into()).unwrap_err().code(), "I10");
    }
}
