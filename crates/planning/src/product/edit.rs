//! Changes prices in the text of a policy file, and keeps every other character and comment.

use std::ops::Range;

use privacy::Rho;
use toml::de::{DeTable, DeValue};

/// A ρ as written in a file.
pub struct Price<'text> {
    /// The key of the table or list that contains it; empty at the top.
    pub section: &'text str,
    /// The `name` in the same table, if there is one.
    pub name: Option<&'text str>,
    /// Its own key: `rho`, or one that ends with `_rho`.
    pub key: &'text str,
    /// Its value.
    pub rho: Rho,
}

/// What a price becomes; `None` keeps it.
pub type Change<'change> = &'change dyn Fn(&Price<'_>) -> Option<Rho>;

/// `text` with the prices that `change` gives; a text that is not valid TOML stays as it is.
#[must_use]
pub fn repriced(text: &str, change: Change<'_>) -> String {
    let mut changes = Vec::new();
    if let Ok(table) = DeTable::parse(text) {
        walk(table.get_ref(), "", change, &mut changes);
    }
    changes.sort_by_key(|it| std::cmp::Reverse(it.0.start));
    let mut text = text.to_owned();
    for (place, rho) in changes {
        text.replace_range(place, &format!("\"{rho}\""));
    }
    text
}

fn walk(
    table: &DeTable<'_>,
    section: &str,
    change: Change<'_>,
    changes: &mut Vec<(Range<usize>, Rho)>,
) {
    let name =
        table.iter().find(|it| it.0.get_ref() == "name").and_then(|it| it.1.get_ref().as_str());
    for (key, value) in table {
        let key: &str = key.get_ref();
        match value.get_ref() {
            DeValue::Table(within) => walk(within, key, change, changes),
            DeValue::Array(all) => {
                for within in all.iter().filter_map(|it| it.get_ref().as_table()) {
                    walk(within, key, change, changes);
                }
            }
            DeValue::String(text) if key == "rho" || key.ends_with("_rho") => {
                let new =
                    text.parse().ok().and_then(|rho| change(&Price { section, name, key, rho }));
                changes.extend(new.map(|it| (value.span(), it)));
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prices_change_and_nothing_else() {
        let text = "# rho = \"1\"\n[caps]\nrho = '0.05' # a month\n[[family]]\nquality_rho = \"0.1\"\n\
                    tables = [\n  { name = \"a\", rho = \"0.001\" },\n  { rho = \"0.002\", name = \"b\" },\n]\n";
        let of_b = repriced(text, &|it| "0.5".parse().ok().filter(|_| it.name == Some("b")));
        assert_eq!(of_b, text.replace("0.002", "0.5"));
        let others = repriced(text, &|it| "0.5".parse().ok().filter(|_| it.section != "tables"));
        assert_eq!(others, text.replace("'0.05'", "\"0.5\"").replace("0.1", "0.5"));
    }
}
