//! Changes prices in the text of a policy file, and keeps every other character and comment.

use privacy::Rho;
use toml_edit::{DocumentMut, Item, TableLike, Value};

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
    let Ok(mut file) = text.parse::<DocumentMut>() else { return text.to_owned() };
    walk(file.as_table_mut(), "", change);
    file.to_string()
}

fn walk(table: &mut dyn TableLike, section: &str, change: Change<'_>) {
    let name = table.get("name").and_then(Item::as_str).map(str::to_owned);
    for (key, item) in table.iter_mut() {
        let key = key.get();
        match item {
            Item::Table(within) => walk(within, key, change),
            Item::Value(Value::InlineTable(within)) => walk(within, key, change),
            Item::ArrayOfTables(all) => all.iter_mut().for_each(|it| walk(it, key, change)),
            Item::Value(Value::Array(all)) => {
                let tables = all.iter_mut().filter_map(Value::as_inline_table_mut);
                tables.for_each(|it| walk(it, key, change));
            }
            Item::Value(value) if key == "rho" || key.ends_with("_rho") => {
                let (rho, name) = (value.as_str().and_then(|it| it.parse().ok()), name.as_deref());
                if let Some(rho) = rho.and_then(|rho| change(&Price { section, name, key, rho })) {
                    let around = value.decor().clone();
                    *value = rho.to_string().into();
                    *value.decor_mut() = around;
                }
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
