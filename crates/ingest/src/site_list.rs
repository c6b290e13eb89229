//! The public list of sites that a batch is checked against, frozen in the vault by the first one.
//!
//! Stored visits point into the list, so it can only gain what changes none of them: its first brands, and changes of
//! brand on days that are not loaded yet.
//!
//! A change of brand takes a new site number, so a count treats brands like categories and needs no date.

mod own;
mod table;

use std::collections::BTreeSet;
use std::fs::{self, File};

use error::Code;
use reference::SiteList;

use crate::mapping::Mapping;
use engine::vault::batch::Batch;
use engine::vault::manifest::Stored;
use engine::vault::visit::{OLD_MARK, SITES_MAX};
use error::{Error, Result, io_error};

pub use own::domain;
pub use table::{Table, text};

/// The list that a web mapping names, or the built-in one, with the mapping's brands.
///
/// # Errors
/// `I34` when the list cannot be used, `I46` when it is too long, a fault when it cannot be read.
pub fn of(mapping: &Mapping) -> Result<SiteList> {
    let mut list = match &mapping.sites {
        Some(from) => own::read(from, mapping)?,
        None => SiteList::built_in().clone(),
    };
    if let Some(file) = &mapping.visits.brands {
        let matching = mapping.sites.as_ref().map(|it| it.matching).unwrap_or_default();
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
    let is_same = next.hash() == frozen.without_changes().hash()
        || (!frozen.has_brands() && frozen.sites == list.sites);
    let (before, now): (BTreeSet<_>, BTreeSet<_>) =
        (frozen.changes().iter().collect(), list.changes().iter().collect());
    if !is_same || !before.is_subset(&now) {
        return Err(differs("the list of sites differs from the one with which the vault was loaded".to_owned())
            .allowed("the list that was used for the first web records, with further changes of brand if needed")
            .remedy("restore the old list, or load into a new instance"));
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

/// Writes the list into a batch; a later list has a name of its own, because a file of the vault never changes.
///
/// # Errors
/// A fault when it cannot be written.
pub fn freeze(list: &SiteList, batch: &Batch, is_first: bool) -> Result<Stored> {
    let hash = list.hash();
    let file = if is_first { "sites.csv".to_owned() } else { format!("sites-{hash:.16}.csv") };
    let path = batch.path(&file)?;
    fs::write(&path, list.to_csv())
        .and_then(|()| File::open(&path)?.sync_all())
        .map_err(|cause| io_error("write", &path, &cause))?;
    Ok(Stored { file, hash })
}
