//! The `[lists]` of a product's file: what they may contain, and in how many of their cells one person can be.

use std::collections::BTreeMap;
use std::path::Path;

use error::{Code, nearest};
use privacy::CellLimit;
use publication::dimension::lists::{COMBINED_MAX, MEMBERS_MAX, NamedList};
use publication::dimension::{Codes, Dimension};
use publication::{ALL, ANY, Days, OTHER};

use crate::plan::{Family, PrivatePlan};
use error::{Error, Result};

/// 12: each list adds to the noise of all others.
const LISTS_MAX: usize = 12;

/// The lists of a product with these families.
///
/// # Errors
/// `P06` naming the list that is wrong; `P03` for tables that a family of lists cannot have.
pub(super) fn read(
    stated: BTreeMap<String, Vec<String>>,
    families: &[Family],
    path: &Path,
) -> Result<Vec<NamedList>> {
    let wrong = |what: String, allowed: String| {
        Err(Error::policy(Code::P06, what)
            .at(format!("{}: lists", path.display()))
            .allowed(allowed))
    };
    let rows = || families.iter().flat_map(|it| &it.rows);
    let (number, needs_lists) =
        (stated.len(), rows().any(|key| key.is_of_lists() && !key.is_second_site()));
    if needs_lists == stated.is_empty() || number > LISTS_MAX {
        let allowed = format!("1 to {LISTS_MAX} in web_reach and web_overlap; none elsewhere");
        return wrong(format!("the file names {number} lists"), allowed);
    }
    let is_combined = rows().any(|it| *it == Dimension::Combination);
    let lengths = if is_combined { 2..=COMBINED_MAX } else { 1..=MEMBERS_MAX };
    for (name, members) in &stated {
        if name.trim().is_empty() || [ALL, ANY, OTHER].contains(&name.as_str()) {
            let allowed = format!("any name except {ALL}, {ANY} and {OTHER}");
            return wrong(format!("a list cannot be called `{name}`"), allowed);
        }
        if !lengths.contains(&members.len()) {
            let allowed = format!("{} to {}", lengths.start(), lengths.end());
            return wrong(
                format!("list `{name}` has the wrong number of members: {}", members.len()),
                allowed,
            );
        }
        for (at, member) in members.iter().enumerate() {
            if members[..at].contains(member) {
                let allowed = "each member once in a list".to_owned();
                return wrong(format!("list `{name}` repeats `{member}`"), allowed);
            }
        }
    }
    check_tables(families, path)?;
    Ok(stated.into_iter().map(|(name, members)| NamedList { name, members }).collect())
}

/// Only the audiences of whole lists may be split by groups of people; `any` takes the place of base tables.
fn check_tables(families: &[Family], path: &Path) -> Result<()> {
    for family in families.iter().filter(|it| it.rows.iter().any(|it| it.is_of_lists())) {
        let may_split = family.rows == [Dimension::List];
        let mut tables = family.marginals.iter();
        if let Some(table) = tables.find(|it| !it.rows || !(may_split || it.by.is_empty())) {
            let what = format!("table `{}` does not fit a family of lists", table.name);
            return Err(Error::policy(Code::P03, what)
                .at(path.display())
                .allowed("no `rows = false`; `by` only where rows = [\"list\"]"));
        }
    }
    Ok(())
}

/// Refuses a member that is not on the site list in force.
///
/// # Errors
/// `P06` in that case.
pub(super) fn check_known(product: &str, codes: &Codes) -> Result<()> {
    let Some((list, member)) = codes.named().unknown() else { return Ok(()) };
    let known = Dimension::of_sites().flat_map(|key| codes.list(key).labels());
    let known: Vec<&str> = known.map(String::as_str).collect();
    let guess = nearest(member, &known).map(|it| format!("; did you mean `{it}`?"));
    Err(Error::policy(Code::P06, format!("`{member}` is not on the site list, or is sensitive"))
        .at(format!("{product}.toml: lists.{}", list.name))
        .allowed(format!("sites, categories and brands of dim_site{}", guess.unwrap_or_default()))
        .remedy("correct the list; nothing was charged"))
}

/// Refuses lists of combinations that share a site: the audience of that site could be summed in both, and reveal a hidden
/// combination.
///
/// # Errors
/// `P06` in that case.
pub(super) fn check_apart(product: &str, families: &[Family], codes: &Codes) -> Result<()> {
    if families.iter().all(|it| !it.rows.contains(&Dimension::Combination)) {
        return Ok(());
    }
    let lists: Vec<_> = codes.named().all().iter().zip(codes.named().bits()).collect();
    let member = |list: &NamedList, bits: u64| {
        let at = usize::try_from(bits.trailing_zeros()).ok()?;
        Some(format!("`{}` of list `{}`", list.members.get(at)?, list.name))
    };
    for (at, (one, sites)) in lists.iter().enumerate() {
        for (other, theirs) in &lists[at + 1..] {
            let mut both = sites.iter().zip(*theirs).filter(|it| *it.0 != 0 && *it.1 != 0);
            if let Some((one, other)) =
                both.find_map(|it| member(one, *it.0).zip(member(other, *it.1)))
            {
                return Err(Error::policy(
                    Code::P06,
                    format!("{one} and {other} have a site in common"),
                )
                .at(format!("{product}.toml: lists"))
                .allowed("each site in one list only, also as a part of a brand or category")
                .remedy("put both into one list; nothing was charged"));
            }
        }
    }
    Ok(())
}

/// The most cells that one person can be in, if the rows of a family are of lists: nobody is clipped there.
pub(super) fn limit(plan: &PrivatePlan, family: &Family) -> Option<CellLimit> {
    family.rows.iter().find(|key| key.is_of_lists() && !key.is_second_site())?;
    let loaded = Days::of(&plan.snapshot, &plan.period.to_string()).map(|it| it.loaded);
    let values = |dimension: &Dimension| match (dimension, loaded) {
        // One combination of each list, and `any`.
        (Dimension::Combination, _) => plan.codes.list(Dimension::List).labels().len(),
        (Dimension::Day, Some(loaded)) => loaded,
        _ => plan.codes.list(*dimension).labels().len(),
    };
    CellLimit::new(u32::try_from(family.rows.iter().map(values).product::<usize>()).ok()?).ok()
}
