//! What is public about hosts: whose they are, whether people open them, and whether other sites embed them.
//!
//! A list is a text with the columns `host,kind,site`. A vault keeps the text with which it loads each month.

use super::hosts::{HostKind, kind_of};
use crate::pack;

/// The list of this program.
pub const BUILT_IN: &str = pack::ROLES;

/// What one line says of its host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostFact<'text> {
    /// What its records are, and those of all hosts under it.
    Kind(HostKind<'text>),
    /// People open exactly this host in a browser.
    Opened,
    /// Exactly this host is among the most embedded in other sites and apps.
    Embedded,
    /// It and the hosts under it belong to a firm that sells services to websites.
    Vendor,
    /// Phones call the hosts of this site all day.
    Platform,
    /// Other bodies register their sites under it, so its site has only its front page.
    Suffix,
}

/// The lines of a list.
pub fn facts(text: &str) -> impl Iterator<Item = (&str, HostFact<'_>)> {
    text.lines().filter_map(|line| {
        let (host, rest) = line.split_once(',')?;
        let fact = match rest {
            "opened," => HostFact::Opened,
            "embedded," => HostFact::Embedded,
            "vendor," => HostFact::Vendor,
            "platform," => HostFact::Platform,
            "suffix," => HostFact::Suffix,
            _ => HostFact::Kind(kind_of(rest)?),
        };
        Some((host, fact))
    })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::SiteList;

    #[test]
    fn every_line_is_understood_and_no_host_has_two_kinds() {
        assert_eq!(facts(BUILT_IN).count(), BUILT_IN.lines().count() - 1);
        let (sites, mut seen) = (SiteList::built_in(), BTreeSet::new());
        for (host, fact) in facts(BUILT_IN) {
            let HostFact::Kind(kind) = fact else { continue };
            assert!(seen.insert(host) && sites.index_of(host).is_none(), "{host}");
            assert!(
                !matches!(kind, HostKind::Site(site) if sites.index_of(site).is_none()),
                "{host}"
            );
        }
    }
}
