//! Well-known hosts whose records are not what their domain suggests.
//!
//! The list is the project's own, written from what these services publish about their hosts. It is never learned from
//! traffic, so that a person's visits depend on that person's records alone (privacy model §1).

use crate::pack;

/// What the records of a host, and of all hosts under it, are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostKind<'site> {
    /// Advertising, measurement or shared delivery, which other sites' pages load.
    ThirdParty,
    /// Push, updates, time and other traffic that a device starts by itself.
    Background,
    /// A relay, or the outer name of an encrypted handshake: the real host is not visible.
    Encrypted,
    /// Another name of the site with this domain, such as that of its video servers.
    Site(&'site str),
}

/// The first built-in list of hosts. It never changes, because months that began under it are still loaded with it.
pub fn known_hosts() -> impl Iterator<Item = (&'static str, HostKind<'static>)> {
    pack::HOSTS.lines().skip(1).filter_map(|line| {
        let (host, rest) = line.split_once(',')?;
        Some((host, kind_of(rest)?))
    })
}

/// Reads the fields `kind,site`.
pub(super) fn kind_of(fields: &str) -> Option<HostKind<'_>> {
    Some(match fields.split_once(',')? {
        ("third_party", "") => HostKind::ThirdParty,
        ("background", "") => HostKind::Background,
        ("encrypted", "") => HostKind::Encrypted,
        ("site", site) => HostKind::Site(site),
        _ => return None,
    })
}

/// A host and every domain that it lies under, the longest first.
pub fn domains_of(host: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(host), |it| Some(it.split_once('.')?.1))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::SiteList;

    #[test]
    fn every_host_is_listed_once_is_no_site_and_names_a_site_that_exists() {
        let (sites, mut seen) = (SiteList::built_in(), BTreeSet::new());
        for (host, kind) in known_hosts() {
            assert!(seen.insert(host) && sites.index_of(host).is_none(), "{host}");
            if let HostKind::Site(site) = kind {
                assert!(sites.index_of(site).is_some(), "{host}");
            }
        }
        assert_eq!(seen.len(), pack::HOSTS.lines().count() - 1);
    }
}
