//! The code lists that all plans of an operator begin with. Pricing a month makes hundreds of plans, so the last are kept.

use std::sync::{Arc, Mutex, PoisonError};

use publication::dimension::Codes;
use reference::{Geography, SiteList};

/// One each for the sites of the policy and of the month, and for a series, which has none.
const KEPT_MAX: usize = 3;

struct MadeCodes {
    geography: Arc<Geography>,
    sites: SiteList,
    codes: Codes,
}

/// The same as [`Codes::new`].
pub(super) fn shared_codes(
    geography: &Arc<Geography>,
    sites: &SiteList,
    coverage: &[String],
) -> Codes {
    static RECENT: Mutex<Vec<MadeCodes>> = Mutex::new(Vec::new());
    let recent = || RECENT.lock().unwrap_or_else(PoisonError::into_inner);
    let is_same = |it: &&MadeCodes| {
        Arc::ptr_eq(&it.geography, geography)
            && it.codes.coverage() == coverage
            && it.sites == *sites
    };
    if let Some(made) = recent().iter().find(is_same) {
        return made.codes.clone();
    }
    let codes = Codes::new(geography, sites, coverage);
    let mut recent = recent();
    recent.truncate(KEPT_MAX - 1);
    recent.insert(
        0,
        MadeCodes { geography: Arc::clone(geography), sites: sites.clone(), codes: codes.clone() },
    );
    codes
}
