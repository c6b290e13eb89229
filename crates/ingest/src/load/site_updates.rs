//! New versions of the lists of sites and hosts.
//!
//! A version takes this program's lists and rule, the web mapping's own list if it has one, and all that the operator
//! added. Guarantee: it begins after the newest month with data, so no stored visit and no plan changes. Only
//! a site that it marks as sensitive leaves all months at once, through the list of exclusions.

use std::collections::BTreeSet;
use std::path::Path;

use error::{Code, Error, Result};
use publication::Period;
use reference::{SiteList, roles_for};
use vault::Vault;
use vault::batch::{Batch, sweep};
use vault::instance::Instance;
use vault::keys::random_name;
use vault::lock::{VaultLock, WhileRead};
use vault::manifest::ListVersion;

use crate::mapping;
use crate::record::schema::Class;
use crate::web::site_list::{self, Additions, freeze};
use crate::web::site_lookup::Hosts;

/// Makes a new version, with the sites and hosts of the file `added`. Returns whether it differs from the newest one.
///
/// # Errors
/// `I34` when a list cannot be used; `I44` when web mappings name different lists; `I43` while a load runs.
pub fn update(instance: &Instance, added: Option<&Path>) -> Result<bool> {
    let _lock = VaultLock::take(instance)?;
    let (vault, exclusions) = crate::removal::exclusions::open(instance)?;
    let mut versions = vault.list_versions();
    let mut additions = Additions::of(&vault, versions.last())?;
    let (marked_before, newest) =
        (&vault.manifest().exclusions.sites, vault.site_list(versions.last())?);
    let on_newest = vault.marked_on(&newest);
    // A restore brings back the marks of a lost version, and not that version.
    let restored = marked_before - &on_newest;
    let unmarked = wanted_list(instance, &additions)?;
    additions.mark(&(&restored | &new_sections(&unmarked, &newest, marked_before)), &unmarked);
    if let Some(path) = added {
        additions.read(path, &wanted_list(instance, &additions)?)?;
    }
    let list = wanted_list(instance, &additions)?;
    let on_list = vault.marked_on(&list);
    let mut marked = marked_before | &(&on_list - &on_newest);
    marked.retain(|domain| on_list.contains(domain) || list.index_of(domain).is_none());
    let batch = Batch::begin(&instance.vault_dir(), &random_name()?)?;
    let abroad = instance.country_settings()?.abroad();
    let version = ListVersion {
        from: first_free_month(&vault)?,
        sites: freeze(&list.to_csv(), "sites-{}.csv", &batch)?,
        roles: Some(freeze(&roles_for(abroad), "roles-{}.csv", &batch)?),
        additions: additions
            .to_json()?
            .map(|text| freeze(&text, "additions-{}.json", &batch))
            .transpose()?,
    };
    let is_same = |newest: &ListVersion| {
        newest.sites.hash == version.sites.hash
            && newest.roles == version.roles
            && newest.additions == version.additions
    };
    if versions.last().is_some_and(is_same) && marked == *marked_before {
        return Ok(false);
    }
    if versions.is_empty() && version.from.is_some() {
        // Months without web records have plans too, and these name the built-in list.
        let sites = freeze(&vault.site_list(None)?.to_csv(), "sites-{}.csv", &batch)?;
        let roles =
            freeze(&roles_for(vault.manifest().web.abroad.as_deref()), "roles-{}.csv", &batch)?;
        versions.push(ListVersion { from: None, sites, roles: Some(roles), additions: None });
    }
    // A version that has not begun yet is replaced.
    versions.retain(|earlier| earlier.from < version.from);
    let mut manifest = vault.manifest().clone();
    manifest.sites = Some(version.sites.clone());
    versions.push(version);
    manifest.web.versions = versions;
    manifest.web.built_in_sites = Some(SiteList::built_in().sites.len());
    manifest.web.take_sites_for(&instance.country_of_customers()?, abroad);
    manifest.exclusions.sites = marked;
    exclusions.commit(instance, &vault, batch, &mut manifest)?;
    sweep(instance, &manifest, WhileRead::Leave)?;
    Ok(true)
}

/// The sites that `list` adds to `earlier` under a `marked` site. Their records were dropped with that site's, and stay so.
fn new_sections(
    list: &SiteList,
    earlier: &SiteList,
    marked: &BTreeSet<String>,
) -> BTreeSet<String> {
    let mut sections = BTreeSet::new();
    for site in list.sites.iter().filter(|site| earlier.index_of(&site.domain).is_none()) {
        let parent = earlier.site_of(&site.domain).and_then(|position| earlier.site(position));
        if parent.is_some_and(|parent| marked.contains(&parent.domain)) {
            sections.insert(site.domain.clone());
        }
    }
    sections
}

/// The month after the newest that ever had data; none for an empty vault.
fn first_free_month(vault: &Vault) -> Result<Option<String>> {
    let manifest = vault.manifest();
    let Some(newest) = manifest.periods.keys().chain(manifest.web.logs.keys()).max() else {
        return Ok(None);
    };
    let next = newest.parse::<Period>()?.first_day().saturating_add(jiff::Span::new().months(1));
    Ok(Some(Period::of(next).to_string()))
}

/// The list that the web mappings ask for. One with a list of its own overrules those without, which may be unused.
fn wanted_list(instance: &Instance, additions: &Additions) -> Result<SiteList> {
    let mut mappings = mapping::load(&instance.mapping_dir(), &instance.zone())?;
    let has_own_list = mappings.iter().any(|mapping| mapping.sites.is_some());
    mappings
        .retain(|mapping| mapping.class == Class::Web && mapping.sites.is_some() == has_own_list);
    let built_in = Vault::open(instance)?.todays_built_in_sites();
    let mut wanted: Option<SiteList> = None;
    for mapping in mappings {
        let list = site_list::of(&mapping, &built_in, additions)?;
        // An alias that the new list contradicts would stop the next load.
        Hosts::default().with_files(&mapping, &list, &list, &mut Vec::new())?;
        if wanted.is_some_and(|other| !other.is_same_as(&list)) {
            return Err(Error::input(Code::I44, "two web mappings have different sites or brands")
                .at(mapping.path.display())
                .remedy(
                    "give all web mappings the same [sites] and brands; the list is unchanged",
                ));
        }
        wanted = Some(list);
    }
    wanted.ok_or_else(|| {
        Error::input(Code::I21, "there is no mapping of class \"web\"")
            .at(instance.mapping_dir().display())
            .remedy("write one first: docs/mapping.md")
    })
}
