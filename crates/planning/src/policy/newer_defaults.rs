//! The products and tables of this program's default policy that a folder lacks. Taking them keeps all that it has.

use std::path::Path;

use error::Result;
use serde::Serialize;
use toml_edit::{DocumentMut, Item, Table, Value};

use super::claim::Importance;
use super::names::with_names_of;
use super::{Draft, Policy, PolicyText};
use crate::product::{self, Product};

/// A product that a policy lacks, or some of its tables.
#[doc(hidden)]
#[derive(Clone, Debug, Serialize)]
pub struct Lacking {
    pub product: &'static str,
    /// None where the whole product is lacking.
    pub tables: Vec<String>,
}

impl Policy {
    /// What a new folder's policy has beyond that of `folder`. A product with prices of its own lacks no table.
    #[doc(hidden)]
    #[must_use]
    pub fn lacking(&self, folder: &Path) -> Vec<Lacking> {
        let lacking = |product: &Product| {
            let tables = if self.product(product.name).is_ok() {
                self.with_default_families(folder, product)?.0
            } else {
                Vec::new()
            };
            Some(Lacking { product: product.name, tables })
        };
        product::all().filter(|product| product.is_default()).filter_map(lacking).collect()
    }

    /// The policy of `folder` with what it lacks of a product.
    ///
    /// # Errors
    /// As [`Self::with`].
    #[doc(hidden)]
    pub fn completed(&self, folder: &Path, name: &str) -> Result<Draft> {
        match self.with_default_families(folder, product::named(name)?) {
            Some((_, draft)) => Ok(draft),
            None => self.with(folder, name, self.importance_of_new(folder, name)),
        }
    }

    /// The importance that a new folder gives a product, unless this folder has a file or an importance of its own for it.
    fn importance_of_new(&self, folder: &Path, name: &str) -> Option<Importance> {
        let stated = |main: DocumentMut| {
            let number = main.get("importance")?.get(name)?;
            number
                .as_float()
                .or(number.as_integer().and_then(|whole| i32::try_from(whole).ok()).map(f64::from))
        };
        let is_known = folder.join(format!("{name}.toml")).exists()
            || self.document(folder).ok().and_then(stated).is_some();
        let default = stated(product::CATALOGUE_POLICY.parse().ok()?).filter(|_| !is_known)?;
        default.try_into().ok()
    }

    /// The tables of the default families of which a listed product has none, and the policy with them. A family that does not
    /// fit the product's other settings is passed over.
    fn with_default_families(
        &self,
        folder: &Path,
        product: &Product,
    ) -> Option<(Vec<String>, Draft)> {
        self.product(product.name).ok().filter(|listed| listed.is_allocated())?;
        let name =
            self.document(folder).ok()?.get("products")?.get(product.name)?.as_str()?.to_owned();
        let mut text = self.files.iter().find(|file| file.name == name)?.text.clone();
        let named = |text: &str| with_names_of(text, self.geography.levels());
        let known: Vec<String> = families(&named(&text)).iter().flat_map(table_names).collect();
        let (mut added, mut completed) = (Vec::new(), None);
        for family in families(&named(product.catalogue)) {
            let (tables, longer) = (table_names(&family), format!("{text}\n[[family]]\n{family}"));
            if tables.iter().all(|table| !known.contains(table))
                && let Ok(draft) = self
                    .draft(folder, vec![PolicyText { name: name.clone(), text: longer.clone() }])
            {
                added.extend(tables);
                (text, completed) = (longer, Some(draft));
            }
        }
        if let Some((tables, text)) =
            with_optional_tables(&text, &families(&named(product.catalogue)))
            && let Ok(draft) = self.draft(folder, vec![PolicyText { name, text }])
        {
            added.extend(tables);
            completed = Some(draft);
        }
        Some((added, completed?))
    }
}

/// The optional tables of default families that a file has without them, and the file with these and their bases.
fn with_optional_tables(text: &str, defaults: &[Table]) -> Option<(Vec<String>, String)> {
    let words = |list: Option<&Value>| -> Vec<String> {
        let items = list.and_then(Value::as_array).into_iter().flatten();
        items.filter_map(|word| Some(word.as_str()?.to_owned())).collect()
    };
    let rows = |family: &Table| words(family.get("rows").and_then(Item::as_value));
    let groups = |table: &Value| words(table.as_inline_table().and_then(|keys| keys.get("by")));
    let (mut file, mut added) = (text.parse::<DocumentMut>().ok()?, Vec::new());
    for family in file.get_mut("family")?.as_array_of_tables_mut()?.iter_mut() {
        let Some(default) = defaults.iter().find(|default| rows(default) == rows(family)) else {
            continue;
        };
        let (offered, tables) =
            (default.get("tables")?.as_array()?, family.get_mut("tables")?.as_array_mut()?);
        let is_optional = |table: &&Value| {
            table.as_inline_table().is_some_and(|keys| keys.contains_key("optional"))
        };
        let mut lacking: Vec<_> = offered.iter().filter(is_optional).map(groups).collect();
        lacking.retain(|wanted| tables.iter().all(|table| groups(table) != *wanted));
        for table in offered.iter().filter(|table| lacking.contains(&groups(table))) {
            added.push(table.as_inline_table()?.get("name")?.as_str()?.to_owned());
            tables.push_formatted(table.clone());
        }
    }
    (!added.is_empty()).then(|| (added, file.to_string()))
}

fn families(text: &str) -> Vec<Table> {
    let families = text
        .parse::<DocumentMut>()
        .ok()
        .and_then(|mut file| file.remove("family")?.into_array_of_tables().ok());
    families.into_iter().flatten().collect()
}

fn table_names(family: &Table) -> Vec<String> {
    let tables = family
        .get("tables")
        .cloned()
        .map(Item::into_array_of_tables)
        .and_then(std::result::Result::ok);
    tables
        .into_iter()
        .flatten()
        .filter_map(|table| Some(table.get("name")?.as_str()?.to_owned()))
        .collect()
}
