//! The named lists of sites in a product's policy.

use std::collections::BTreeMap;
use std::path::Path;

use serde::Deserialize;

use super::ScoreError;

/// Sites and categories under one name.
pub(super) struct NamedList {
    pub name: String,
    pub members: Vec<String>,
}

#[derive(Deserialize)]
struct ProductFile {
    #[serde(default)]
    lists: BTreeMap<String, Vec<String>>,
}

/// The lists of a product; most have none.
pub(super) fn read(policy_dir: &Path, product: &str) -> Result<Vec<NamedList>, ScoreError> {
    let path = policy_dir.join(format!("{product}.toml"));
    let text = std::fs::read_to_string(&path).map_err(|cause| ScoreError::new(&path, &cause))?;
    let file: ProductFile =
        toml::from_str(&text).map_err(|cause| ScoreError::new(&path, &cause))?;
    Ok(file.lists.into_iter().map(|(name, members)| NamedList { name, members }).collect())
}
