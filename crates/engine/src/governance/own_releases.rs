//! Which releases are a partner's own, and which releases supersede each other.

use ledger::{Charge, History, Record, State};

use planning::partner::Partner;
use planning::party::{Party, Who};

pub use planning::measured_zones::OWN_PRODUCT;
pub(crate) use planning::measured_zones::is_own;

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

/// The charges and ids of all partners' own releases, also of those that were withdrawn or lost since.
pub(crate) fn ever_published(history: &History) -> impl Iterator<Item = (&Charge, &str)> {
    let entries = history.entries();
    entries.iter().enumerate().filter_map(|(at, entry)| {
        let Record::Publication(published) = &entry.record else { return None };
        // A charge nearly always comes just before its publication.
        let charge = entries[..at].iter().rev().find_map(|earlier| match &earlier.record {
            Record::Charge(charge) if charge.id == published.charge => Some(charge),
            _ => None,
        })?;
        is_own(charge, &published.release).then_some((charge, published.release.as_str()))
    })
}

/// The published versions of a release, the oldest first: those of its product and month, and of its partner if it is a
/// partner's own. Each supersedes those before it. An answer to a question has none.
pub(crate) fn versions(history: &History, own: &Charge, release: &str) -> Vec<(Charge, String)> {
    let all = history.charges().into_iter().filter_map(|it| match it.state {
        State::Published(of) if is_version_of((&it.charge, &of.release), (own, release)) => {
            Some((it.charge, of.release))
        }
        _ => None,
    });
    all.collect()
}

/// Whether two releases, each with its charge and its id, are such versions of each other.
pub(crate) fn is_version_of(
    (charge, release): (&Charge, &str),
    (other_charge, other): (&Charge, &str),
) -> bool {
    let is_of_partner = is_own(charge, release)
        && is_own(other_charge, other)
        && charge.partner == other_charge.partner;
    (&charge.subject, &charge.period) == (&other_charge.subject, &other_charge.period)
        && (!charge.subject.is_question() || is_of_partner)
}
