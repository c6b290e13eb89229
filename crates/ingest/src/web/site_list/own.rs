//! An operator's own list of sites, with its tree of categories, and brands by date.

use std::collections::BTreeMap;
use std::path::Path;

use error::Result;
use jiff::civil::Date;
use reference::{BrandChange, Category, Site, SiteList, Taxonomy};

use super::table::{Row, Table};
use crate::mapping::{Mapping, Match, SitesFrom};
use crate::web::site_lookup::{is_sensitive, plain};

/// What the sites of a list without categories are filed under.
const CATEGORY: &str = "All";

/// The list that `[sites]` names.
pub(super) fn read(from: &SitesFrom, mapping: &Mapping) -> Result<SiteList> {
    let table = Table::read(&mapping.file(&from.list), &[&from.key, &from.label])?;
    let (key, label) = (table.column(&from.key)?, table.column(&from.label)?);
    let column = |name: Option<&str>| name.map(|it| table.column(it)).transpose();
    let (flag, of_brand) = (column(from.sensitive.as_deref())?, column(from.brand.as_deref())?);
    let of_category = column(from.category.as_deref())?;
    let of_owner = column(from.owner.as_deref())?;
    let tree = from.categories.as_ref().map(|it| taxonomy(it, mapping)).transpose()?;
    let (mut sites, mut stated, mut seen) = (Vec::new(), Vec::new(), BTreeMap::new());
    for row in table.rows() {
        let domain = key_of(&row, key, from.matching)?;
        if let Some(first) = seen.insert(domain.clone(), row.line) {
            return Err(row.wrong(&format!("the key `{domain}` appears twice, first in line {first}")).allowed(
                "each site once; upper case, `www.` and punycode do not make another host, and a change of brand \
                 belongs in [visits] brands",
            ));
        }
        let own = of_category.map_or_else(|| CATEGORY.to_owned(), |it| row.text(it));
        if own.is_empty() {
            return Err(row
                .wrong(&format!("`{domain}` has no category"))
                .allowed("a category for every site"));
        }
        // What is sensitive on the built-in list, or by its IAB code, is so on every list.
        let sensitive = is_flagged(&row, flag)?
            || is_sensitive(SiteList::as_packed(), &domain)
            || tree.as_ref().is_some_and(|it| it.is_sensitive(&own));
        let (category, code) = match &tree {
            Some(tree) => at_tier(&row, tree, &own, from.tier.unwrap_or(1))?,
            None => (own, None),
        };
        let label = row.filled(Some(label)).unwrap_or_else(|| domain.clone());
        stated.push((
            brand(&row, of_brand)?,
            brand(&row, of_owner)?,
            code.map(|it| (category.clone(), it)),
        ));
        sites.push(Site { domain, category, sensitive, weight: 1.0, label });
    }
    if sites.is_empty() {
        return Err(table.wrong("the list of sites is empty".to_owned()));
    }
    let mut list = SiteList::of(sites);
    for (site, (brand, owner, code)) in (0..).zip(stated) {
        if let Some(brand) = brand {
            list.set_brand(site, brand);
        }
        set_owner(&mut list, site, owner);
        if let Some((category, code)) = code {
            list.set_iab_code(category, code);
        }
    }
    Ok(list)
}

/// Gives the whole brand of a site the owner that the site's line states.
pub(super) fn set_owner(list: &mut SiteList, site: u32, owner: Option<String>) {
    if let Some((brand, owner)) = list.brand_of(site).map(str::to_owned).zip(owner) {
        list.set_owner(brand, owner);
    }
}

/// Adds the table `site,brand,from`: a line without a day states the first brand.
pub(super) fn add_brands(list: &mut SiteList, table: &Table, matching: Match) -> Result<()> {
    let (of_site, of_brand, of_day) =
        (table.column("site")?, table.column("brand")?, table.column("from")?);
    let mut stated = BTreeMap::new();
    for row in table.rows() {
        let key = key_of(&row, of_site, matching)?;
        let site = list.index_of(&key).ok_or_else(|| {
            row.wrong(&format!("`{key}` is not on the list of sites")).allowed("a listed site")
        })?;
        let brand = brand(&row, Some(of_brand))?;
        let brand =
            brand.ok_or_else(|| row.wrong(&format!("`{key}` has no brand")).allowed("a name"))?;
        let from = row.filled(Some(of_day));
        let is_day = |text: &String| text.len() == 10 && text.parse::<Date>().is_ok();
        if let Some(text) = from.as_ref().filter(|it| !is_day(it)) {
            return Err(row
                .wrong(&format!("`{text}` is not a day"))
                .allowed("a day such as 2026-10-15, or nothing"));
        }
        if let Some((first, _)) = stated.insert((from, site), (row.line, brand)) {
            let what = format!("`{key}` has a brand from the same day in line {first}");
            return Err(row.wrong(&what).allowed("one brand for each site and day"));
        }
    }
    for ((from, site), (_, brand)) in stated {
        match from {
            Some(from) => list.add_change(BrandChange { from, site, brand }),
            None => list.set_brand(site, brand),
        }
    }
    Ok(())
}

/// The domain in a field. A `www.` stands for the whole domain, including its other hosts.
///
/// # Errors
/// `I34` when the field is not a host.
pub fn domain(row: &Row<'_>, column: usize) -> Result<String> {
    let text = row.text(column);
    let host = plain(&text).map_err(|_| {
        row.wrong(&format!("the key `{text}` is not a host")).allowed(
            "a host such as shop.example, which includes its subdomains; or match = \"exact\"",
        )
    })?;
    Ok(host.strip_prefix("www.").filter(|it| it.contains('.')).unwrap_or(&host).to_owned())
}

fn key_of(row: &Row<'_>, column: usize, matching: Match) -> Result<String> {
    match matching {
        Match::Subdomains => domain(row, column),
        Match::Exact => {
            row.filled(Some(column)).ok_or_else(|| row.wrong("the key is empty").allowed("a text"))
        }
    }
}

pub(super) fn brand(row: &Row<'_>, column: Option<usize>) -> Result<Option<String>> {
    match row.filled(column) {
        Some(name)
            if [publication::ALL, publication::ANY, publication::OTHER]
                .contains(&name.as_str()) =>
        {
            Err(row
                .wrong(&format!("tables use `{name}` for their totals and remainders"))
                .allowed("another name"))
        }
        name => Ok(name),
    }
}

pub(super) fn is_flagged(row: &Row<'_>, column: Option<usize>) -> Result<bool> {
    match column.map(|it| row.text(it).to_ascii_lowercase()).as_deref() {
        None | Some("false" | "no" | "0") => Ok(false),
        Some("true" | "yes" | "1") => Ok(true),
        Some(other) => Err(row
            .wrong(&format!("`{other}` does not say whether it is sensitive"))
            .allowed("true or false")),
    }
}

/// The name and IAB code of the category at `tier` above `key`, or of `key` itself if it is higher.
fn at_tier(
    row: &Row<'_>,
    tree: &Taxonomy,
    key: &str,
    tier: u8,
) -> Result<(String, Option<String>)> {
    let category = tree.path(key).into_iter().take(tier.into()).next_back().ok_or_else(|| {
        let hint = tree.key_of(key).map_or_default(|it| format!("; that name has the id {it}"));
        row.wrong(&format!("`{key}` is not in the tree of categories{hint}"))
            .allowed("an id of the IAB Content Taxonomy 3.1 if categories = \"iab\", else a category of that file")
    })?;
    Ok((category.name.clone(), category.iab_code.clone()))
}

/// The IAB's tree, or that of a table `category,parent` with an optional `iab_code`.
fn taxonomy(name: &Path, mapping: &Mapping) -> Result<Taxonomy> {
    if name == Path::new("iab") {
        return Ok(Taxonomy::iab().clone());
    }
    let table = Table::read(&mapping.file(name), &["category", "parent"])?;
    let (of_name, of_parent) = (table.column("category")?, table.column("parent")?);
    let mut all = BTreeMap::new();
    for row in table.rows() {
        let (name, iab_code) = (row.text(of_name), row.filled(table.find("iab_code")));
        if let Some(code) = iab_code.as_ref().filter(|it| Taxonomy::iab().path(it).is_empty()) {
            return Err(row
                .wrong(&format!("`{code}` is not an id of the IAB Content Taxonomy 3.1"))
                .allowed("an id such as 473, or nothing"));
        }
        let category =
            Category { name: name.clone(), parent: row.filled(Some(of_parent)), iab_code };
        if name.is_empty() || all.insert(name.clone(), category).is_some() {
            return Err(row
                .wrong(&format!("the category `{name}` is empty or appears twice"))
                .allowed("each category once, with one parent"));
        }
    }
    Taxonomy::new(all).map_err(|cause| {
        table
            .wrong(cause.to_string())
            .allowed("a tree: each parent has a line, and the top has no parent")
    })
}
