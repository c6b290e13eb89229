//! The public list of sites that a batch is checked against, frozen in the vault by the first one.
//!
//! Stored visits point into the list, so a load can only add what changes none of them: its first brands, and changes of
//! brand on days that are not loaded yet. Anything else needs a new version (`load/site_updates.rs`).
//!
//! A change of brand takes a new site number, so a count treats brands like categories and needs no date.

mod additions;
mod own;
mod table;

use std::collections::BTreeSet;
use std::fs::{self, File};

use error::{Code, Error, Result, io_error};
use reference::SiteList;

use crate::mapping::Mapping;
use crate::web::site_lookup::is_sensitive;
use vault::batch::Batch;
use vault::manifest::Stored;
use vault::visit::{OLD_MARK, SITES_MAX};

pub use additions::{Additions, UNCATEGORISED};
pub use own::domain;
pub use table::{Row, Table, text};

/// The list that a web mapping names, or else `built_in`, with the operator's additions and the mapping's brands.
///
/// # Errors
/// `I34` when the list cannot be used, `I46` when it is too long, a fault when it cannot be read.
pub fn of(mapping: &Mapping, built_in: &SiteList, additions: &Additions) -> Result<SiteList> {
    let mut list = match &mapping.sites {
        Some(from) => own::read(from, mapping)?,
        None => built_in.clone(),
    };
    additions.apply(&mut list);
    // No list of the operator's opens a site that is sensitive in its country.
    for site in &mut list.sites {
        site.sensitive |= is_sensitive(built_in, &site.domain);
    }
    if let Some(file) = &mapping.visits.brands {
        let matching = mapping.sites.as_ref().map_or_default(|it| it.matching);
        own::add_brands(
            &mut list,
            &Table::read(&mapping.file(file), &["site", "brand"])?,
            matching,
        )?;
    }
    check_length(&list, SITES_MAX, mapping)?;
    Ok(list)
}

fn check_length(list: &SiteList, most: usize, mapping: &Mapping) -> Result<()> {
    if list.number_count() <= most {
        return Ok(());
    }
    Err(Error::input(Code::I46, format!("the list has {} sites", list.number_count()))
        .at(mapping.path.display())
        .allowed(format!("at most {most}, including sensitive ones; a change of brand counts as a site"))
        .remedy(
            "keep the most visited sites: sites with few visitors are never published, and subdomains need no line of \
             their own",
        ))
}

/// The `frozen` list with what `list` may add to it, when web records are loaded until `last_day`.
///
/// Guarantee: every number of `frozen` keeps its site, and every loaded day its changes of brand.
///
/// # Errors
/// `I44` when `list` differs in anything else; `I46` when it would reach a number that old rows may use.
pub fn grown(
    frozen: &SiteList,
    list: &SiteList,
    last_day: Option<&str>,
    mapping: &Mapping,
) -> Result<SiteList> {
    let differs = |what: String| Error::input(Code::I44, what).at(mapping.path.display());
    let mut next = list.without_changes();
    // A newer program may know a site's name, or that it is sensitive. The door drops it then, and the list stays.
    for (site, before) in next.sites.iter_mut().zip(&frozen.sites) {
        if is_sensitive(SiteList::as_packed(), &site.domain) {
            site.sensitive = before.sensitive;
        }
        if mapping.sites.is_none() {
            site.label.clone_from(&before.label);
        }
    }
    let is_same = next.hash() == frozen.without_changes().hash()
        || (!frozen.has_brands() && frozen.sites == next.sites);
    let (before, now): (BTreeSet<_>, BTreeSet<_>) =
        (frozen.changes().iter().collect(), list.changes().iter().collect());
    if !is_same || !before.is_subset(&now) {
        return Err(differs("the list of sites differs from the one with which the vault was loaded".to_owned())
            .allowed("the list that was used for the first web records, with further changes of brand if needed")
            .remedy("restore the old list, or run `quorate sites update` to use the new one from the next month"));
    }
    let new: Vec<_> = now.difference(&before).copied().collect();
    if let Some((change, last)) = new.first().zip(last_day).filter(|it| it.0.from.as_str() <= it.1)
    {
        let site = list.site(change.site).map_or("", |it| &it.domain);
        return Err(differs(format!("`{site}` becomes {} on {}, but visits are loaded until {last}", change.brand, change.from))
            .allowed(format!("a new change of brand after {last}"))
            .remedy("state the change from the first day that is not loaded; loaded visits keep their brand"));
    }
    for change in frozen.changes().iter().chain(new) {
        next.add_change(change.clone());
    }
    let mark = usize::try_from(OLD_MARK).unwrap_or(SITES_MAX);
    check_length(&next, if frozen.number_count() <= mark { mark } else { SITES_MAX }, mapping)?;
    Ok(next)
}

/// Writes a list into a batch. Its digest replaces `{}` in the name, because a file of the vault never changes.
///
/// # Errors
/// A fault when it cannot be written.
pub fn freeze(text: &str, name: &str, batch: &Batch) -> Result<Stored> {
    let hash = blake3::hash(text.as_bytes()).to_hex().to_string();
    let file = name.replace("{}", &hash[..16]);
    let path = batch.path(&file)?;
    fs::write(&path, text)
        .and_then(|()| File::open(&path)?.sync_all())
        .map_err(|cause| io_error("write", &path, &cause))?;
    Ok(Stored { file, hash })
}
