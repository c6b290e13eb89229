//! Maps a host to a site of the public list, or gives the reason for rejecting it.
//!
//! Lower case, then the longest entry that the host is or lies under, among the sites and the rules for hosts; the
//! Public Suffix List distinguishes unlisted hosts from invalid ones. No name that is not on the list is stored. A
//! mapping may have its own list matched exactly.

mod hosts;
mod roles;

use hashbrown::{HashMap, HashSet};
use reference::{SiteList, domains_of};

use crate::record::rejection::Reason;
use crate::web::call::{Party, Role};

pub use hosts::Hosts;

/// 65,536 hosts: a few megabytes; beyond that, the cache is cleared.
const REMEMBERED_MAX: usize = 1 << 16;

/// What probes write where they saw no name.
const PLACEHOLDERS: [&str; 9] =
    ["-", "?", "encrypted", "ech", "esni", "n/a", "none", "null", "unknown"];

/// Looks hosts up, remembering what it found.
pub struct SiteFinder<'list> {
    list: &'list SiteList,
    hosts: Option<&'list Hosts>,
    /// The position of each site; the list's own index is slower.
    positions: HashMap<&'list str, u32>,
    /// The sensitive sites of the list and of the built-in one. Few hosts lie under any.
    sensitive: HashSet<&'list str>,
    remembered: HashMap<Box<str>, FoundHost>,
}

/// What the lists say of a host.
#[derive(Clone, Copy)]
pub struct FoundHost {
    /// The position of its site, or the reason why there is none to store.
    pub site: Result<u32, Reason>,
    pub party: Party,
    /// None where every record counts, whatever its burst.
    pub role: Option<Role>,
}

impl<'list> SiteFinder<'list> {
    /// Looks up in `list`: hosts with all that lies under them, or whole values if there are no rules for `hosts`.
    #[must_use]
    pub fn new(list: &'list SiteList, hosts: Option<&'list Hosts>) -> Self {
        let positions = list.sites.iter().map(|site| site.domain.as_str()).zip(0..).collect();
        let all = list.sites.iter().chain(&SiteList::as_packed().sites);
        let sensitive =
            all.filter(|site| site.sensitive).map(|site| site.domain.as_str()).collect();
        Self { list, hosts, positions, sensitive, remembered: HashMap::new() }
    }

    /// What the lists say of the host of a record.
    pub fn find(&mut self, host: Option<&str>) -> FoundHost {
        let Some(host) = host else { return self.without_party(Reason::HostNotVisible) };
        if let Some(found) = self.remembered.get(host) {
            return *found;
        }
        let found = self.look_up(host).unwrap_or_else(|reason| self.without_party(reason));
        if self.remembered.len() >= REMEMBERED_MAX {
            self.remembered.clear();
        }
        self.remembered.insert(host.into(), found);
        found
    }

    fn look_up(&self, host: &str) -> Result<FoundHost, Reason> {
        let Some(hosts) = self.hosts else {
            let site =
                self.unless_sensitive(self.list.index_of(host).ok_or(Reason::UnlistedSite)?)?;
            return Ok(FoundHost { site: Ok(site), party: Party(site), role: None });
        };
        if is_no_name(host) {
            return Err(Reason::HostNotVisible);
        }
        let host = plain(host)?;
        // Neither a broad entry of an operator's list nor a rule covers a host that is sensitive.
        let domains: Vec<&str> = domains_of(&host).collect();
        let is_listed_as_sensitive = domains.iter().any(|name| self.sensitive.contains(name))
            && (is_sensitive(SiteList::as_packed(), &host) || is_sensitive(self.list, &host));
        if is_listed_as_sensitive
            || domains.iter().any(|name| hosts.get(name) == Some(Err(Reason::SensitiveSite)))
        {
            return Err(Reason::SensitiveSite);
        }
        let entry =
            |name: &str| self.positions.get(name).copied().map(Ok).or_else(|| hosts.get(name));
        let covers = |name: &&&str| {
            hosts.roles().is_none_or(|roles| !roles.is_registered_under(&host, name))
        };
        let found = domains.iter().filter(covers).find_map(|name| Some((*name, entry(name)?)));
        let Some((domain, site)) = found else {
            let domain = psl::domain_str(&host).ok_or(Reason::BadHost)?;
            let role = hosts.roles().map(|roles| roles.of_unlisted(&host, domain));
            let party = if role.is_some_and(Role::has_party) {
                Party::unlisted(domain)
            } else {
                Party::NONE
            };
            return Ok(FoundHost { site: Err(Reason::UnlistedSite), party, role });
        };
        let site = self.unless_sensitive(site?)?;
        let key = self.list.site(site).map_or(domain, |listed| &listed.domain);
        let role = hosts.roles().map(|roles| roles.of(&host, domain, key));
        Ok(FoundHost { site: Ok(site), party: Party(site), role })
    }

    fn unless_sensitive(&self, site: u32) -> Result<u32, Reason> {
        let is_open = self.list.site(site).is_some_and(|it| !it.sensitive);
        if is_open { Ok(site) } else { Err(Reason::SensitiveSite) }
    }

    fn without_party(&self, reason: Reason) -> FoundHost {
        let role = self.hosts.and_then(Hosts::roles).map(|_| match reason {
            Reason::SensitiveSite => Role::Sensitive,
            Reason::ThirdPartyHost => Role::ThirdParty,
            Reason::BackgroundHost => Role::Background,
            _ => Role::Unreadable,
        });
        FoundHost { site: Err(reason), party: Party::NONE, role }
    }
}

/// Whether a host belongs to a sensitive site of a list.
pub fn is_sensitive(list: &SiteList, host: &str) -> bool {
    list.site_of(host).and_then(|it| list.site(it)).is_some_and(|it| it.sensitive)
}

/// Whether a probe saw no name: it writes a placeholder, or the destination address.
fn is_no_name(host: &str) -> bool {
    let word = host.trim_matches(['<', '>', '(', ')', '[', ']']);
    let bare = host.trim_start_matches('[').split([']', '%']).next().unwrap_or_default();
    let without_port = host.rsplit_once(':').map_or(host, |it| it.0);
    let is_address = |it: &str| it.trim_end_matches('.').parse::<std::net::IpAddr>().is_ok();
    PLACEHOLDERS.iter().any(|it| it.eq_ignore_ascii_case(word))
        || is_address(bare)
        || is_address(without_port)
}

/// The bare name of a host, in lower case, without port and final dot.
///
/// # Errors
/// The reason why it is not a host name.
pub fn plain(host: &str) -> Result<String, Reason> {
    if host.contains(['/', '?', '#', '@', '\\']) {
        return Err(Reason::HostWithPath);
    }
    let host = if host.is_ascii() {
        host.to_ascii_lowercase()
    } else {
        idna::domain_to_ascii(host).map_err(|_| Reason::BadHost)?
    };
    let host = host.trim_end_matches('.');
    let host = match host.rsplit_once(':') {
        Some((name, port)) if port.bytes().all(|it| it.is_ascii_digit()) => {
            name.trim_end_matches('.')
        }
        _ => host,
    };
    let letter = |it: char| it.is_alphanumeric() || "-_.".contains(it);
    let number = host.rsplit('.').next().is_none_or(|it| it.bytes().all(|it| it.is_ascii_digit()));
    let has_labels = host.split('.').all(|it| (1..=63).contains(&it.len()));
    if !has_labels || host.len() > 253 || number || !host.chars().all(letter) {
        return Err(Reason::BadHost);
    }
    Ok(host.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_host_becomes_what_its_owner_registered() {
        let check = |host: &str, expected: Result<&str, Reason>| {
            let list = SiteList::from_csv(
                "domain,category,sensitive,weight\nbbc.co.uk,News,false,1\ngov.uk,State,false,1\n",
            );
            let list = list.unwrap();
            let found = SiteFinder::new(&list, Some(&Hosts::default())).find(Some(host)).site;
            let expected = expected.map(|it| list.index_of(it).unwrap());
            assert_eq!(found, expected, "{host}");
        };
        check("News.BBC.co.uk", Ok("bbc.co.uk"));
        check("bbc.co.uk.", Ok("bbc.co.uk"));
        check("www.bbc.co.uk:443", Ok("bbc.co.uk"));
        check("www.bbc.co.uk.:443", Ok("bbc.co.uk"));
        check("www.bbc.co.uk/news", Err(Reason::HostWithPath));
        check("bbc.co.uk?q=1", Err(Reason::HostWithPath));
        check("user@bbc.co.uk", Err(Reason::HostWithPath));
        check("co.uk", Err(Reason::BadHost));
        check("www.gov.uk", Ok("gov.uk"));
        check("tax.service.gov.uk", Ok("gov.uk"));
        check("gov.uk", Ok("gov.uk"));
        check("notbbc.co.uk", Err(Reason::UnlistedSite));
        check("", Err(Reason::BadHost));
        check("two words.uk", Err(Reason::BadHost));
    }

    #[test]
    fn every_odd_host_has_one_outcome() {
        use Reason::{
            BackgroundHost, BadHost, HostNotVisible, SensitiveSite, ThirdPartyHost, UnlistedSite,
        };
        let list = SiteList::built_in();
        let hosts = Hosts::listed(list, Some(reference::roles::BUILT_IN), true);
        let check = |all: &[&str], expected: Result<&str, Reason>| {
            for host in all {
                let found = SiteFinder::new(list, Some(&hosts)).find(Some(host)).site;
                assert_eq!(found, expected.map(|it| list.index_of(it).unwrap()), "{host}");
            }
        };
        check(&["192.0.2.7", "192.0.2.7:443", "192.0.2.7.", "2001:db8::1"], Err(HostNotVisible));
        check(&["[2001:db8::1]:443", "::ffff:192.0.2.7", "fe80::1%rmnet0"], Err(HostNotVisible));
        check(&["-", "<encrypted>", "N/A", "Unknown"], Err(HostNotVisible));
        check(&["cloudflare-ech.com", "mask.icloud.com"], Err(HostNotVisible));
        check(&["192.0.2", "3221225991", "a", "a..bbc.co.uk", ".bbc.co.uk"], Err(BadHost));
        check(&[&format!("{}.bbc.co.uk", "a".repeat(64)), "*.bbc.co.uk"], Err(BadHost));
        check(
            &["a.b.c.bbc.co.uk", "192.0.2.7.bbc.co.uk", "\u{ff42}bc\u{3002}co.uk"],
            Ok("bbc.co.uk"),
        );
        check(&["www.gov.uk", "www.tax.service.gov.uk"], Ok("gov.uk"));
        check(&["www.leeds.gov.uk", "www.met.police.uk"], Err(UnlistedSite));
        check(&["x.com", "API.X.COM."], Ok("twitter.com"));
        check(&["rr1---sn-abc.googlevideo.com", "youtubei.googleapis.com"], Ok("youtube.com"));
        // The first has a Cyrillic letter, and the second is its punycode.
        check(&["\u{430}pple.com", "xn--pple-43d.com", "xn--.com", "q.com"], Err(UnlistedSite));
        check(&["stats.g.doubleclick.net", "pixel.facebook.com"], Err(ThirdPartyHost));
        check(
            &["mtalk.google.com", "1-courier.push.apple.com", "7.2.0.192.in-addr.arpa"],
            Err(BackgroundHost),
        );
        check(&["api.gotinder.com"], Err(SensitiveSite));
    }

    #[test]
    fn what_is_sensitive_by_itself_is_so_under_a_wide_entry() {
        let known = SiteList::as_packed().sites.iter().find(|it| it.sensitive).unwrap();
        let (_, suffix) = known.domain.split_once('.').unwrap();
        let list = format!("domain,category,sensitive\n{suffix},All,false\n");
        let list = SiteList::from_csv(&list).unwrap();
        let hosts = Hosts::default();
        let mut finder = SiteFinder::new(&list, Some(&hosts));
        let host = format!("www.{}", known.domain);
        assert_eq!(finder.find(Some(&host)).site, Err(Reason::SensitiveSite), "{host}");
        assert_eq!(finder.find(Some(&format!("quorate-test.{suffix}"))).site, Ok(0));
    }

    #[test]
    fn every_site_of_the_built_in_list_can_be_reached() {
        let list = SiteList::built_in();
        let hosts = Hosts::listed(list, Some(reference::roles::BUILT_IN), true);
        let mut finder = SiteFinder::new(list, Some(&hosts));
        for (number, site) in (0..).zip(&list.sites) {
            let expected = if site.sensitive { Err(Reason::SensitiveSite) } else { Ok(number) };
            let host = format!("www.{}", site.domain);
            assert_eq!(finder.find(Some(&host)).site, expected, "{host}");
            let suffix = psl::suffix(site.domain.as_bytes()).unwrap();
            if !site.sensitive
                && suffix.typ() == Some(psl::Type::Icann)
                && suffix.as_bytes() == site.domain.as_bytes()
            {
                let other = format!("another-body.{}", site.domain);
                assert_eq!(finder.find(Some(&other)).site, Err(Reason::UnlistedSite), "{other}");
            }
        }
    }
}
