//! The products and tables of this program's default policy that a folder lacks. Taking them keeps all that it has.

use std::path::Path;

use error::Result;
use serde::Serialize;
use toml_edit::{DocumentMut, Item, Table};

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
        product::all()
            .filter(|product| product.view.earlier_months() == 0)
            .filter_map(lacking)
            .collect()
    }

    /// The policy of `folder` with what it lacks of a product.
    ///
    /// # Errors
    /// As [`Self::with`].
    #[doc(hidden)]
    pub fn completed(&self, folder: &Path, name: &str) -> Result<Draft> {
        match self.with_default_families(folder, product::named(name)?) {
            Some((_, draft)) => Ok(draft),
            None => self.with(folder, name, None),
        }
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
        Some((added, completed?))
    }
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
