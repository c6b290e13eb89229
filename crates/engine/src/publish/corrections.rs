//! Which corrections the weighted figures get that a question reads from an answer or a release.
//!
//! Weights and corrections are applied after the stored cells are read, so a newer program would change an old answer.
//! Each manifest therefore names, in `codes_hash`, the version of the estimator's constants at its measurement. One
//! that names none is never corrected.

use std::collections::BTreeMap;

use publication::Manifest;

const KEY: &str = "corrections";

/// The `version` in the estimator's `constants.toml`; a test of the crate `query` compares the two.
pub const VERSION: u32 = 2;

/// The version that a manifest names.
#[must_use]
pub fn version_of(manifest: &Manifest) -> Option<u32> {
    manifest.codes_hash.get(KEY)?.parse().ok()
}

/// The digests of a manifest's code lists alone, which say whether it has the groups of a plan.
#[must_use]
pub fn code_lists(manifest: &Manifest) -> BTreeMap<String, String> {
    let mut lists = manifest.code_lists();
    let others =
        [KEY, estimator::unknown_age::SHARE_KEY].into_iter().chain(estimator::unserved::KEYS);
    for key in others {
        lists.remove(key);
    }
    lists
}

pub(crate) fn record(version: Option<u32>, manifest: &mut Manifest) {
    manifest.codes_hash.extend(version.map(|version| (KEY.to_owned(), version.to_string())));
}
