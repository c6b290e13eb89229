//! The `manifest.json` of a twin: what was made, and from which releases.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::fidelity::Fidelity;
use crate::release::Release;

/// What was made: the facts of the twin's `manifest.json`, and its fidelity.
#[derive(Clone, Debug, Serialize)]
pub struct Twin {
    pub(crate) synthetic: bool,
    pub(crate) notice: &'static str,
    /// Name and version of the program.
    pub program: &'static str,
    /// The calendar month of the releases.
    pub period: String,
    /// What chance began with.
    pub seed: u64,
    /// Digest of the operator's list of zones; null for the built-in one.
    pub zones: Option<String>,
    /// How many people there are.
    pub people: u64,
    /// How many people one of them represents, rounded to 6 digits.
    pub stands_for: f64,
    /// Rows of what people do, by family.
    pub rows: BTreeMap<String, u64>,
    /// What it was made from.
    pub made_from: Vec<Source>,
    /// BLAKE3 digests of its other files.
    pub files: BTreeMap<String, String>,
    /// How closely it repeats the releases.
    #[serde(skip)]
    pub fidelity: Option<Fidelity>,
}

/// A release that a twin was made from.
#[derive(Clone, Debug, Serialize)]
pub struct Source {
    /// Its id.
    pub id: String,
    /// Its product.
    pub product: String,
    /// BLAKE3 of its `manifest.json`, as the operator's ledger has recorded it.
    pub manifest: String,
    /// BLAKE3 of its `data.csv`.
    pub data: String,
}

impl Source {
    pub(crate) fn of(release: &Release) -> Self {
        Self {
            id: release.manifest.id.clone(),
            product: release.manifest.product.clone(),
            manifest: release.manifest_digest.clone(),
            data: release.data_digest.clone(),
        }
    }
}
