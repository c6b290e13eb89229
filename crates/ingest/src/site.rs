//! Maps a host to a site of the public list, or gives the reason for rejecting it.
//!
//! Lower case, then the longest entry that the host is or lies under; the Public Suffix List distinguishes unlisted
//! hosts from invalid ones. What is not listed is dropped and nothing of it is stored; an encrypted host has a number
//! that no site has. A mapping may have its own list matched exactly.

use hashbrown::HashMap;
use reference::SiteList;

use crate::reason::Reason;
use engine::vault::HIDDEN_SITE;

/// 65,536 hosts: a few megabytes; beyond that, the cache is cleared.
const REMEMBERED_MAX: usize = 1 << 16;

/// Looks hosts up, remembering what it found.
pub struct SiteFinder<'list> {
    list: &'list SiteList,
    exact: bool,
    remembered: HashMap<Box<str>, Result<u32, Reason>>,
}

impl<'list> SiteFinder<'list> {
    /// Looks up in `list`: whole values when `exact`, else hosts with all that lies under them.
    #[must_use]
    pub fn new(list: &'list SiteList, exact: bool) -> Self {
        Self { list, exact, remembered: HashMap::new() }
    }

    /// The number of the host's site; [`HIDDEN_SITE`] where the record shows no host.
    ///
    /// # Errors
    /// The reason why there is none to store.
    pub fn find(&mut self, host: Option<&str>) -> Result<u32, Reason> {
        let Some(host) = host else { return Ok(HIDDEN_SITE) };
        if let Some(found) = self.remembered.get(host) {
            return *found;
        }
        let found = self.look_up(host);
        if self.remembered.len() >= REMEMBERED_MAX {
            self.remembered.clear();
        }
        self.remembered.insert(host.into(), found);
        found
    }

    fn look_up(&self, host: &str) -> Result<u32, Reason> {
        if !self.exact && is_no_name(host) {
            return Ok(HIDDEN_SITE);
        }
        let is_sensitive = |list: &SiteList, site: u32| {
            let listed = usize::try_from(site).ok().and_then(|it| list.sites.get(it));
            listed.is_none_or(|it| it.sensitive)
        };
        let site = if self.exact {
            self.list.index_of(host).ok_or(Reason::UnlistedSite)?
        } else {
            let host = plain(host)?;
            // A broad entry of an operator's list does not cover a host that is itself sensitive.
            let known = SiteList::built_in();
            if known.site_of(&host).is_some_and(|it| is_sensitive(known, it)) {
                return Err(Reason::SensitiveSite);
            }
            let registered = psl::domain_str(&host).is_some();
            let missing = if registered { Reason::UnlistedSite } else { Reason::BadHost };
            self.list.site_of(&host).ok_or(missing)?
        };
        if is_sensitive(self.list, site) { Err(Reason::SensitiveSite) } else { Ok(site) }
    }
}

/// Whether a probe saw no name: it writes a placeholder, or the destination address.
fn is_no_name(host: &str) -> bool {
    let bare = host.trim_start_matches('[').split(']').next().unwrap_or_default();
    let without_port = host.rsplit_once(':').map_or(host, |it| it.0);
    host == "-" || [bare, without_port].iter().any(|it| it.parse::<std::net::IpAddr>().is_ok())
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
        Some((name, port)) if port.bytes().all(|it| it.is_ascii_digit()) => name,
        _ => host,
    };
    let letter = |it: char| it.is_alphanumeric() || "-_.".contains(it);
    let number = host.rsplit('.').next().is_none_or(|it| it.bytes().all(|it| it.is_ascii_digit()));
    if host.is_empty() || host.len() > 253 || number || !host.chars().all(letter) {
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
            let found = SiteFinder::new(&list, false).find(Some(host));
            let expected = expected.map(|it| list.index_of(it).unwrap());
            assert_eq!(found, expected, "{host}");
        };
        check("News.BBC.co.uk", Ok("bbc.co.uk"));
        check("bbc.co.uk.", Ok("bbc.co.uk"));
        check("www.bbc.co.uk:443", Ok("bbc.co.uk"));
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
    fn an_address_is_no_host() {
        let list = SiteList::from_csv("domain,category,sensitive\nbbc.co.uk,News,false\n").unwrap();
        for host in ["-", "192.0.2.7", "[2001:db8::1]"] {
            assert_eq!(SiteFinder::new(&list, false).find(Some(host)), Ok(HIDDEN_SITE), "{host}");
        }
    }

    #[test]
    fn what_is_sensitive_by_itself_is_so_under_a_wide_entry() {
        let known = SiteList::built_in().sites.iter().find(|it| it.sensitive).unwrap();
        let (_, suffix) = known.domain.split_once('.').unwrap();
        let list = format!("domain,category,sensitive\n{suffix},All,false\n");
        let list = SiteList::from_csv(&list).unwrap();
        let mut finder = SiteFinder::new(&list, false);
        let host = format!("www.{}", known.domain);
        assert_eq!(finder.find(Some(&host)), Err(Reason::SensitiveSite), "{host}");
        assert_eq!(finder.find(Some(&format!("quorate-test.{suffix}"))), Ok(0));
    }

    #[test]
    fn every_site_of_the_built_in_list_can_be_reached() {
        let list = SiteList::built_in();
        let mut finder = SiteFinder::new(list, false);
        for (number, site) in (0..).zip(&list.sites) {
            let expected = if site.sensitive { Err(Reason::SensitiveSite) } else { Ok(number) };
            let host = format!("www.{}", site.domain);
            assert_eq!(finder.find(Some(&host)), expected, "{host}");
        }
    }
}
