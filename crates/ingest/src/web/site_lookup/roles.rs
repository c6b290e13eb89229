//! The role of a host in a burst, from two public facts: whether people open it, and whether other sites embed it.

use hashbrown::HashSet;
use reference::domains_of;
use reference::roles::HostFact;
use serde::{Deserialize, Serialize};

use crate::web::call::Role;

/// The hosts of each [`HostFact`].
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Roles {
    opened: HashSet<Box<str>>,
    embedded: HashSet<Box<str>>,
    vendors: HashSet<Box<str>>,
    platforms: HashSet<Box<str>>,
    suffixes: HashSet<Box<str>>,
}

impl Roles {
    pub fn add(&mut self, host: &str, fact: HostFact<'_>) {
        let hosts = match fact {
            HostFact::Opened => &mut self.opened,
            HostFact::Embedded => &mut self.embedded,
            HostFact::Vendor => &mut self.vendors,
            HostFact::Platform => &mut self.platforms,
            HostFact::Suffix => &mut self.suffixes,
            HostFact::Kind(_) => return,
        };
        hosts.insert(host.into());
    }

    /// Whether a host under a listed `domain` is another body's, as `leeds.gov.uk` is.
    pub fn is_registered_under(&self, host: &str, domain: &str) -> bool {
        self.suffixes.contains(domain) && !is_front_page(host, domain)
    }

    /// The role of a host under `domain`, which is the key of `site` or another name of it.
    pub fn of(&self, host: &str, domain: &str, site: &str) -> Role {
        let (opened, other) = if self.platforms.contains(site) {
            (Role::PlatformDual, Role::PlatformSupport)
        } else if self.embedded.contains(host) {
            (Role::Dual, Role::Support)
        } else {
            (Role::Entry, Role::Own)
        };
        if is_front_page(host, domain) || self.opened.contains(host) { opened } else { other }
    }

    /// The role of a host whose registrable domain is not listed. A vendor owns a burst only with its front page.
    pub fn of_unlisted(&self, host: &str, domain: &str) -> Role {
        let serves_others = self.embedded.contains(host)
            || domains_of(host).any(|name| self.vendors.contains(name));
        if serves_others && !(is_front_page(host, domain) && self.opened.contains(host)) {
            return Role::ThirdParty;
        }
        self.of(host, domain, domain)
    }
}

fn is_front_page(host: &str, domain: &str) -> bool {
    matches!(host.strip_suffix(domain), Some("" | "www." | "m."))
}
