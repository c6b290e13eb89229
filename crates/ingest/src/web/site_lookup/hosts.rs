//! Rules for hosts that are no site of the list: third parties, background traffic, relays, and other names of sites.
//!
//! The operator's files override the built-in list for the same host, and a listed site overrides both.

use std::path::Path;

use error::{Code, Error, Result};
use hashbrown::HashMap;
use reference::roles::{BUILT_IN, HostFact, facts};
use reference::{HostKind, SiteList, known_hosts};
use serde::{Deserialize, Serialize};

use super::roles::Roles;
use super::{is_sensitive, plain};
use crate::mapping::Mapping;
use crate::record::rejection::Reason;
use crate::web::site_list::{Table, domain, text};

/// The rules for hosts under which one mapping is loaded.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Hosts {
    /// For each host of a rule, the position of its site or why its records are no visits.
    rules: HashMap<Box<str>, Result<u32, Reason>>,
    /// None in a month in which every record counts.
    roles: Option<Roles>,
}

impl Hosts {
    /// The rules of a month's list of `roles`, or of the first built-in list without one. Unless `whole`, only those for
    /// sensitive and encrypted hosts, which always apply.
    #[must_use]
    pub fn listed(list: &SiteList, roles: Option<&str>, whole: bool) -> Self {
        let mut hosts = Self { rules: HashMap::new(), roles: roles.map(|_| Roles::default()) };
        // What this program knows to be sensitive is so at once, whichever list the month has.
        for (host, fact) in facts(BUILT_IN) {
            if matches!(fact, HostFact::Kind(HostKind::Site(site)) if is_sensitive(SiteList::as_packed(), site))
            {
                hosts.set(host, Err(Reason::SensitiveSite));
            }
        }
        let rule = |kind: HostKind<'_>| match kind {
            HostKind::Site(site) if is_sensitive(list, site) => Some(Err(Reason::SensitiveSite)),
            HostKind::Encrypted => Some(Err(Reason::HostNotVisible)),
            _ if !whole => None,
            HostKind::Site(site) => list.index_of(site).map(Ok),
            HostKind::ThirdParty => Some(Err(Reason::ThirdPartyHost)),
            HostKind::Background => Some(Err(Reason::BackgroundHost)),
        };
        let first = known_hosts()
            .filter(|_| roles.is_none())
            .map(|(host, kind)| (host, HostFact::Kind(kind)));
        for (host, fact) in facts(roles.unwrap_or_default()).chain(first) {
            match (fact, &mut hosts.roles) {
                (HostFact::Kind(kind), _) => {
                    if let Some(rule) = rule(kind) {
                        hosts.set(host, rule);
                    }
                }
                (_, Some(roles)) if whole || fact == HostFact::Suffix => roles.add(host, fact),
                _ => {}
            }
        }
        hosts
    }

    /// The same rules with those of a mapping's files; adds to `notes` what these hold that is not used. An alias may name
    /// a site that only the `newest` list has, and then waits for that list's first month.
    ///
    /// # Errors
    /// `I34` when a file cannot be used, a fault when it cannot be read.
    pub fn with_files(
        mut self,
        mapping: &Mapping,
        list: &SiteList,
        newest: &SiteList,
        notes: &mut Vec<String>,
    ) -> Result<Self> {
        let rules = &mapping.visits;
        let kinds = [
            (&rules.third_party, Reason::ThirdPartyHost),
            (&rules.background, Reason::BackgroundHost),
        ];
        for (files, reason) in kinds {
            for file in files {
                for host in read(&mapping.file(file), notes)? {
                    self.set(&host, Err(reason));
                }
            }
        }
        if let Some(file) = &rules.aliases {
            self.add_aliases(&Table::read(&mapping.file(file), &["host", "site"])?, list, newest)?;
        }
        Ok(self)
    }

    /// The roles of hosts, if bursts decide what is a visit.
    pub const fn roles(&self) -> Option<&Roles> {
        self.roles.as_ref()
    }

    /// The rule for exactly this host.
    pub(super) fn get(&self, host: &str) -> Option<Result<u32, Reason>> {
        self.rules.get(host).copied()
    }

    /// Sets the rule for a host, unless that is sensitive.
    pub fn set(&mut self, host: &str, rule: Result<u32, Reason>) {
        if self.get(host) != Some(Err(Reason::SensitiveSite)) {
            self.rules.insert(host.into(), rule);
        }
    }

    fn add_aliases(&mut self, table: &Table, list: &SiteList, newest: &SiteList) -> Result<()> {
        let (of_host, of_site) = (table.column("host")?, table.column("site")?);
        let mut seen = HashMap::new();
        for row in table.rows() {
            let (host, site) = (domain(&row, of_host)?, domain(&row, of_site)?);
            newest.index_of(&site).ok_or_else(|| {
                row.wrong(&format!("`{site}` is not on the list of sites")).allowed("a listed site")
            })?;
            if newest.index_of(&host).is_some() {
                return Err(row
                    .wrong(&format!("`{host}` is a site itself"))
                    .allowed("a host that is not listed"));
            }
            if let Some(first) = seen.insert(host.clone(), row.line) {
                return Err(row
                    .wrong(&format!("`{host}` is in line {first} too"))
                    .allowed("each host once"));
            }
            if let Some(position) = list.index_of(&site) {
                self.set(&host, Ok(position));
            }
        }
        Ok(())
    }
}

/// The hosts of a file: one in a line, as in a hosts file, or as rules of an ad blocker for whole domains.
fn read(path: &Path, notes: &mut Vec<String>) -> Result<Vec<String>> {
    let text = text(path)?;
    let lines = (1_u64..).zip(text.lines().map(|it| it.trim().trim_matches('"')));
    let (mut hosts, mut others) = (Vec::new(), Vec::new());
    for (number, line) in lines.filter(|it| !it.1.is_empty() && !it.1.starts_with(['#', '!', '[']))
    {
        match host_of(line) {
            Some(host) => hosts.push(host),
            None => others.push(number),
        }
    }
    if hosts.is_empty() {
        return Err(Error::input(Code::I34, "the list of hosts has no host")
            .at(path.display())
            .allowed("lines such as ads.example, 0.0.0.0 ads.example or ||ads.example^"));
    }
    if let Some(first) = others.first() {
        notes.push(format!(
            "{}: {} lines name no whole host and are not used; the first is line {first}",
            path.display(),
            others.len()
        ));
    }
    Ok(hosts)
}

fn host_of(line: &str) -> Option<String> {
    let host = match line.strip_prefix("||") {
        Some(rule) => rule.strip_suffix("$third-party").unwrap_or(rule).strip_suffix('^')?,
        None => {
            match line.split_whitespace().take_while(|it| !it.starts_with('#')).collect::<Vec<_>>()
                [..]
            {
                [host] | ["0.0.0.0" | "127.0.0.1", host] => host,
                _ => return None,
            }
        }
    };
    plain(host).ok().filter(|it| it.contains('.'))
}
