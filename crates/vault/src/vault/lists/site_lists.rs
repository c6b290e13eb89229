//! The list of sites of each month, and the method by which its visits were found.
//!
//! Stored visits and plans point into their month's list. So a new version begins with a month that has no data yet.

use std::collections::BTreeSet;
use std::fs;

use error::{Result, io_error};
use publication::{LogLack, Period, VisitRule, WebMethod};
use reference::{SiteList, roles_for};

use crate::vault::Vault;
use crate::vault::manifest::{ListVersion, Stored, damaged};

/// The length of the built-in list up to format 6.
const FIRST_BUILT_IN_SITES: usize = 220;

/// Which of the packed sites a vault began with.
#[derive(PartialEq)]
struct Selection {
    count: usize,
    marked: Vec<String>,
    abroad: Option<String>,
}

/// Every snapshot needs them, so the last list is kept.
fn built_in(selection: Selection) -> SiteList {
    static LAST: std::sync::Mutex<Option<(Selection, SiteList)>> = std::sync::Mutex::new(None);
    let mut last = LAST.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
    last.take_if(|(known, _)| *known != selection);
    let (_, sites) = last.get_or_insert_with(|| {
        let marked = SiteList::as_packed().first(selection.count).with_sensitive(&selection.marked);
        let sites = marked.used_in(selection.abroad.as_deref());
        (selection, sites)
    });
    sites.clone()
}

/// The list that was parsed last, with the digest of its file.
static LAST_PARSED: std::sync::Mutex<Option<(String, SiteList)>> = std::sync::Mutex::new(None);

impl Vault {
    /// Whether later months would be loaded with the sites and hosts of an earlier program.
    #[doc(hidden)]
    #[must_use]
    pub fn has_older_web_lists(&self) -> bool {
        let current_roles = blake3::hash(roles_for(self.settings.abroad()).as_bytes()).to_hex();
        let has_older_roles =
            |newest: ListVersion| newest.roles.is_none_or(|roles| roles.hash != *current_roles);
        self.manifest.web.built_in_sites != Some(SiteList::built_in().sites.len())
            || self.manifest.web.abroad.as_deref() != self.settings.abroad()
            || self.list_versions().pop().is_some_and(has_older_roles)
    }

    /// The site list of the newest month, or the built-in one while no web record was ever loaded.
    ///
    /// # Errors
    /// `F10` when it is missing or was changed.
    pub fn sites(&self) -> Result<SiteList> {
        match self.periods()?.pop() {
            Some(newest) => self.sites_of(newest),
            None => self.site_list(self.list_versions().last()),
        }
    }

    /// The site list of a month.
    #[doc(hidden)]
    pub fn sites_of(&self, period: Period) -> Result<SiteList> {
        self.site_list(self.list_versions().get(self.list_version_of(period) - 1))
    }

    /// The sites of a version. Without one, they are the built-in ones that the vault began with, which its plans name.
    #[doc(hidden)]
    pub fn site_list(&self, version: Option<&ListVersion>) -> Result<SiteList> {
        let Some(ListVersion { sites, .. }) = version else {
            let count = self.manifest.web.built_in_sites.unwrap_or(FIRST_BUILT_IN_SITES);
            return Ok(built_in(Selection {
                count,
                marked: self.manifest.web.marked_sites.clone(),
                abroad: self.manifest.web.abroad.clone(),
            }));
        };
        // A release takes a hundred snapshots. The file is checked for each, but a copy of the list spares parsing it.
        let text = self.list_text(sites)?;
        let mut last = LAST_PARSED.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
        if let Some((_, list)) = last.as_ref().filter(|(hash, _)| *hash == sites.hash) {
            return Ok(list.clone());
        }
        let list = SiteList::from_csv(&text)
            .map_err(|cause| damaged(&self.folder.join(&sites.file), &cause.to_string()))?;
        Ok(last.insert((sites.hash.clone(), list)).1.clone())
    }

    /// This program's built-in list, as judged for the operator's country.
    #[doc(hidden)]
    #[must_use]
    pub fn todays_built_in_sites(&self) -> SiteList {
        SiteList::built_in_for(&self.country).used_in(self.settings.abroad())
    }

    /// The sites that a list of the vault leaves open, and that this program takes for sensitive.
    #[doc(hidden)]
    pub fn newly_sensitive_sites(&self) -> Result<BTreeSet<String>> {
        let (today, versions) = (self.todays_built_in_sites(), self.list_versions());
        let mut domains = BTreeSet::new();
        for at in 0..versions.len().max(1) {
            for site in self.site_list(versions.get(at))?.sites {
                let judged = today.site_of(&site.domain).and_then(|number| today.site(number));
                if !site.sensitive && judged.is_some_and(|judged| judged.sensitive) {
                    domains.insert(site.domain);
                }
            }
        }
        Ok(domains)
    }

    /// The text of one of a version's files.
    #[doc(hidden)]
    pub fn list_text(&self, stored: &Stored) -> Result<String> {
        let path = self.present(stored)?;
        let text = fs::read_to_string(&path).map_err(|cause| io_error("read", &path, &cause))?;
        if blake3::hash(text.as_bytes()).to_hex().as_str() == stored.hash {
            return Ok(text);
        }
        Err(damaged(&path, "the frozen site list was changed"))
    }

    /// All versions, the oldest first.
    #[doc(hidden)]
    #[must_use]
    pub fn list_versions(&self) -> Vec<ListVersion> {
        match (&self.manifest.web.versions[..], self.manifest.sites.clone()) {
            ([], Some(sites)) => {
                vec![ListVersion { from: None, sites, roles: None, additions: None }]
            }
            (versions, _) => versions.to_vec(),
        }
    }

    /// The number of a month's version, from 1.
    #[doc(hidden)]
    #[must_use]
    pub fn list_version_of(&self, period: Period) -> usize {
        let month = Some(period.to_string());
        self.manifest.web.versions.iter().filter(|version| version.from <= month).count().max(1)
    }

    /// How the visits of a month were found; `sites` is its list.
    #[doc(hidden)]
    #[must_use]
    pub fn web_method(&self, period: Period, sites: &SiteList) -> WebMethod {
        let version = self.list_version_of(period);
        let roles = self.list_versions().into_iter().nth(version - 1).and_then(|own| own.roles);
        let logs = self.manifest.web.logs.get(&period.to_string()).map_or(&[][..], Vec::as_slice);
        let own_rules: BTreeSet<&str> = logs.iter().map(|log| log.own_rules.as_str()).collect();
        // A change of brand changes no visit.
        let mut lists = sites.without_changes().hash();
        lists.extend(roles.iter().map(|stored| stored.hash.as_str()).chain(own_rules));
        let mut lacks: BTreeSet<LogLack> = logs.iter().flat_map(|log| log.lacks.clone()).collect();
        // Formats up to 6 recorded only the lawful basis.
        if logs.is_empty() && self.grounds(period).by_consent {
            lacks.insert(LogLack::PeopleWithoutConsent);
        }
        WebMethod {
            version,
            digest: blake3::hash(lists.as_bytes()).to_hex().to_string(),
            rule: logs.iter().map(|log| log.rule).max().unwrap_or(VisitRule::EveryRecord),
            lacks,
        }
    }
}
