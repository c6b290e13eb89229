//! Lists of objections that also name those who agree.

use std::collections::BTreeMap;

use super::{Draft, Lines};
use crate::readers::infer::profile::Profile;
use crate::readers::infer::words::{self, plain};
use crate::record::schema::Column;

/// The key of words whose meaning is not known; a mapping is refused until somebody replaces it.
const OPEN: &str = "true_or_false";

impl Draft {
    /// Proposes the column of a list of objections that marks withdrawn objections; a column about consent has the
    /// opposite meaning.
    pub(super) fn objections(&self, column: &Column, lines: &mut Lines) {
        let consents = self.called("consent_vas", |it| !it.words().is_empty());
        let is_opt_in = |it: &&Profile| ["optin", "optedin"].contains(&plain(&it.name).as_str());
        let consents = consents.or_else(|| self.columns.iter().find(is_opt_in));
        let is_word = |it: &str| is_flag(it) || it.chars().any(char::is_alphabetic);
        let says = |it: &&Profile| (2..=4).contains(&it.words().len()) && it.all(is_word);
        let mut free = self.columns.iter().filter(|it| !lines.used.contains(&it.name));
        let Some(found) = consents.or_else(|| free.find(says)) else { return };
        let texts: Vec<&str> = found.words().into_iter().map(|it| it.0).collect();
        let names: Vec<String> = self.columns.iter().map(|it| plain(&it.name)).collect();
        let flags = words::meanings(column, &texts, &words::spoken(&names));
        let mut own = BTreeMap::<&str, Vec<String>>::new();
        for (text, flags) in texts.iter().zip(flags) {
            let is_known = consents.is_some() && (flags.len() == 1 || is_flag(text));
            let objects = match plain(text).as_str() {
                "optout" | "out" => "true",
                "optin" | "in" => "false",
                _ if !is_known => OPEN,
                _ if flags.contains("true") || *text == "1" => "false",
                _ => "true",
            };
            own.entry(objects).or_default().push(format!("{text:?}"));
        }
        if own.contains_key(OPEN) {
            lines.open.push(format!("which values of {} mean that somebody objects", found.name));
        }
        let own = own.iter().rev().map(|(objects, it)| format!("{objects} = [{}]", it.join(", ")));
        let own: Vec<String> = own.collect();
        if !own.is_empty() {
            lines.values.push(format!("{} = {{ {} }}", column.name, own.join(", ")));
        }
        lines.columns.push(format!("{} = {:?}", column.name, found.name));
        lines.used.insert(found.name.clone());
    }
}

/// Whether a text is a flag as machines write it.
fn is_flag(text: &str) -> bool {
    ["0", "1"].contains(&text)
}
