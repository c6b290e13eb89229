//! The site list as text: one header, one line a number.

use std::collections::BTreeMap;

use super::SiteList;
use super::site::{BrandChange, Site};

/// A list that cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {what}; allowed: {allowed}")]
pub struct SiteListError {
    /// The line, from 1.
    pub line: usize,
    /// What is wrong, with the name of the column.
    pub what: String,
    /// What would have been accepted.
    pub allowed: &'static str,
}

const ALLOWED: &str =
    "domain,category,sensitive, then optionally weight,label,brand,from,iab_code,owner";

const NAMES: [&str; 9] =
    ["domain", "category", "sensitive", "weight", "label", "brand", "from", "iab_code", "owner"];

/// A column for readers of the file: who judged the category and the sensitivity.
const LABELLED_BY: &str = "labelled_by";

/// The position of each column in a line.
struct Columns {
    domain: usize,
    category: usize,
    sensitive: usize,
    weight: Option<usize>,
    label: Option<usize>,
    /// Of `brand`, `from`, `iab_code` and `owner`.
    more: [Option<usize>; 4],
    count: usize,
}

fn wrong(line: usize, what: String, allowed: &'static str) -> SiteListError {
    SiteListError { line, what, allowed }
}

pub(super) fn read(text: &str) -> Result<SiteList, SiteListError> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut lines = (1..).zip(text.lines());
    let columns = Columns::read(lines.next().map_or("", |it| it.1))?;
    let (mut sites, mut stated) = (Vec::new(), Vec::new());
    let mut seen = BTreeMap::new();
    for (line, row) in lines.filter(|it| !it.1.trim().is_empty()) {
        let fields = fields(line, row)?;
        let site = columns.site(line, &fields)?;
        let field = |at: Option<usize>| Some(fields.get(at?)?.trim().to_owned());
        let [brand, from, code, owner] =
            columns.more.map(|at| field(at).filter(|it| !it.is_empty()));
        if from.is_none() {
            if let Some(first) = seen.insert(site.domain.clone(), line) {
                let what = format!("domain: `{}` already appears in line {first}", site.domain);
                return Err(wrong(line, what, "each domain once"));
            }
            sites.push(site.clone());
        }
        stated.push((line, site, [brand, from, code, owner]));
    }
    if sites.is_empty() {
        return Err(wrong(2, "the list is empty".to_owned(), "one site or more"));
    }
    let mut list = SiteList::of(sites);
    for (line, site, [brand, from, code, owner]) in stated {
        if let Some(owner) = owner {
            list.set_owner(brand.clone().unwrap_or_else(|| site.domain.clone()), owner);
        }
        match (list.index_of(&site.domain), brand, from) {
            (Some(site), Some(brand), Some(from)) => {
                list.add_change(BrandChange { from, site, brand });
            }
            (Some(site), Some(brand), None) => list.set_brand(site, brand),
            (_, _, None) => {}
            (_, _, Some(_)) => {
                let what = "from: the line has no brand, or its site is not listed".to_owned();
                return Err(wrong(line, what, "a listed site with its new brand"));
            }
        }
        if let Some(code) = code {
            list.set_iab_code(site.category, code);
        }
    }
    Ok(list)
}

impl Columns {
    fn read(header: &str) -> Result<Self, SiteListError> {
        let names = fields(1, header)?;
        let mut places = BTreeMap::new();
        for (at, name) in names.iter().map(|it| it.trim()).enumerate() {
            if !NAMES.contains(&name) && name != LABELLED_BY {
                return Err(wrong(1, format!("`{name}` is not a known column"), ALLOWED));
            }
            if places.insert(name, at).is_some() {
                return Err(wrong(1, format!("the column `{name}` appears twice"), ALLOWED));
            }
        }
        let needed = |name: &str| {
            let place = places.get(name).copied();
            place.ok_or_else(|| wrong(1, format!("the column `{name}` is missing"), ALLOWED))
        };
        Ok(Self {
            domain: needed("domain")?,
            category: needed("category")?,
            sensitive: needed("sensitive")?,
            weight: places.get("weight").copied(),
            label: places.get("label").copied(),
            more: ["brand", "from", "iab_code", "owner"].map(|it| places.get(it).copied()),
            count: names.len(),
        })
    }

    fn site(&self, line: usize, fields: &[String]) -> Result<Site, SiteListError> {
        if fields.len() != self.count {
            let what = format!("{} fields, but the header has {}", fields.len(), self.count);
            return Err(wrong(line, what, "one field per column"));
        }
        let field = |at: usize| fields.get(at).map_or("", |it| it.trim());
        let text = |name: &str, at: usize| match field(at) {
            "" => Err(wrong(line, format!("{name}: the field is empty"), "a text")),
            text => Ok(text.to_owned()),
        };
        let domain = text("domain", self.domain)?;
        let sensitive = field(self.sensitive);
        let weight = self.weight.map_or("1", field);
        Ok(Site {
            category: text("category", self.category)?,
            sensitive: sensitive.parse().map_err(|_| {
                wrong(
                    line,
                    format!("sensitive: `{sensitive}` is neither true nor false"),
                    "true or false",
                )
            })?,
            weight: weight.parse().ok().filter(|it: &f64| it.is_finite() && *it > 0.0).ok_or_else(
                || {
                    wrong(
                        line,
                        format!("weight: `{weight}` is not a positive number"),
                        "a positive number",
                    )
                },
            )?,
            label: match self.label.map_or("", field) {
                "" => domain.clone(),
                label => label.to_owned(),
            },
            domain,
        })
    }
}

/// The fields of one line.
fn fields(line: usize, row: &str) -> Result<Vec<String>, SiteListError> {
    let (mut fields, mut field, mut quoted) = (Vec::new(), String::new(), false);
    let mut rest = row.chars().peekable();
    while let Some(next) = rest.next() {
        match next {
            '"' if quoted && rest.peek() == Some(&'"') => field.extend(rest.next()),
            '"' => quoted = !quoted,
            ',' if !quoted => fields.push(std::mem::take(&mut field)),
            other => field.push(other),
        }
    }
    fields.push(field);
    let open = "a quote opens and never closes".to_owned();
    (!quoted).then_some(fields).ok_or_else(|| wrong(line, open, "quotes in pairs on one line"))
}

/// A list without brands and codes has five columns, and one without owners eight. So each keeps the digest that vaults know it by.
pub(super) fn write(list: &SiteList) -> String {
    let quoted = |field: &str| {
        if field.contains([',', '"']) {
            format!("\"{}\"", field.replace('"', "\"\""))
        } else {
            field.to_owned()
        }
    };
    let is_plain = list.brands.is_empty() && list.changes.is_empty() && list.iab_codes.is_empty();
    let count = match (is_plain, list.owners.is_empty()) {
        (true, true) => 5,
        (false, true) => 8,
        (_, false) => NAMES.len(),
    };
    let line = |fields: [&str; 9]| {
        fields.into_iter().take(count).map(quoted).collect::<Vec<_>>().join(",") + "\n"
    };
    let mut text = line(NAMES);
    for (number, site) in (0..).map_while(|it| Some((it, list.site(it)?))) {
        let Site { domain, category, sensitive, weight, label } = site;
        let change = list.change(number);
        let brand = change.map(|it| &it.brand).or_else(|| list.brands.get(&number));
        let more = [brand, change.map(|it| &it.from), list.iab_codes.get(category)];
        let [brand, from, code] = more.map(|it| it.map_or("", String::as_str));
        let (sensitive, weight) = (sensitive.to_string(), weight.to_string());
        let owner = list.owners.get(if brand.is_empty() { domain.as_str() } else { brand });
        text += &line([
            domain,
            category,
            &sensitive,
            &weight,
            label,
            brand,
            from,
            code,
            owner.map_or("", String::as_str),
        ]);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wrong_list_says_in_one_line_what_is_wrong_and_what_is_allowed() {
        let check = |text: &str, expected: &str| {
            let found = read(text).unwrap_err().to_string();
            assert!(found.starts_with(expected) && !found.contains('\n'), "{found}");
            assert!(found.contains("; allowed: "), "{found}");
        };
        check("", "line 1: `` is not a known column");
        check("domain,kind\n", "line 1: `kind` is not a known column; allowed: domain,category");
        check("domain,category\n", "line 1: the column `sensitive` is missing");
        check("domain,domain\n", "line 1: the column `domain` appears twice");
        check("domain,category,sensitive\n", "line 2: the list is empty");
        let row =
            |row: &str| format!("domain,category,sensitive,weight\na.uk,News,false,1\n{row}\n");
        let check = |text: &str, expected: &str| check(&row(text), expected);
        check(
            "b.uk,News,perhaps,1",
            "line 3: sensitive: `perhaps` is neither true nor false; allowed: true or",
        );
        check("b.uk,News,false,-1", "line 3: weight: `-1` is not a positive number");
        check("b.uk,News,false,NaN", "line 3: weight: `NaN` is not a positive number");
        check("b.uk,News,false", "line 3: 3 fields, but the header has 4");
        check(" ,News,false,1", "line 3: domain: the field is empty");
        check("b.uk,,false,1", "line 3: category: the field is empty");
        check("\"b.uk,News,false,1", "line 3: a quote opens and never closes");
        check("\na.uk,News,true,2", "line 4: domain: `a.uk` already appears in line 2");
    }

    #[test]
    fn columns_may_come_in_any_order_and_the_last_two_be_absent() {
        let check = |text: &str, weight: f64, label: &str| {
            let site = read(text).unwrap().sites.remove(0);
            let expected = Site {
                domain: "a.uk".to_owned(),
                category: "Food, Drink".to_owned(),
                sensitive: true,
                weight,
                label: label.to_owned(),
            };
            assert_eq!(site, expected);
            assert_eq!(read(&write(&SiteList::of(vec![site]))).unwrap().sites, [expected]);
        };
        check("domain,category,sensitive\na.uk,\"Food, Drink\",true\n", 1.0, "a.uk");
        check("\u{feff}sensitive,domain,category\r\ntrue,a.uk,\"Food, Drink\"\r\n", 1.0, "a.uk");
        check(
            "label,weight,domain,category,sensitive\n\"The \"\"A\"\"\",2.5,a.uk,\"Food, Drink\",true",
            2.5,
            "The \"A\"",
        );
    }
}
