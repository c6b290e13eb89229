//! Which releases are a partner's own.

use ledger::{Charge, History, State};

use super::partner::Partner;
use super::party::{Party, Who};

/// The product whose tables a partner's own release has.
pub const OWN_PRODUCT: &str = "zone_visitors";

/// Whether a release that was charged as a question is a partner's own.
pub(crate) fn is_own(charge: &Charge, release: &str) -> bool {
    charge.subject.is_question() && release.starts_with(OWN_PRODUCT)
}

/// The published releases of a partner's own zones, the oldest first; none for anybody who is not of a partner.
#[must_use]
pub fn own_releases(history: &History, partner: &Partner) -> Vec<(Charge, ledger::Publication)> {
    let Who::Party(Party { partner: Some(name), .. }) = &partner.who else { return Vec::new() };
    let mut all = releases_of_partners(history);
    all.retain(|it| it.0.partner == name.as_str());
    all
}

/// The same of all partners, for the operator.
#[must_use]
pub fn releases_of_partners(history: &History) -> Vec<(Charge, ledger::Publication)> {
    let own = history.charges().into_iter().filter_map(|it| match it.state {
        State::Published(of) if is_own(&it.charge, &of.release) => Some((it.charge, of)),
        _ => None,
    });
    own.collect()
}
