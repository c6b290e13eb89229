//! Generated walks: every kind of link and download that a role is shown, and choices that the explorer offers.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::served::{Browser, encoded};

/// Links that differ only in these fields name other places or months of the same page.
const VALUES: [&str; 19] = [
    "code",
    "lad",
    "zone",
    "domain",
    "of",
    "place",
    "month",
    "period",
    "hour",
    "category",
    "release",
    "sql",
    "site1",
    "near",
    "page",
    "present_in",
    "site",
    "day",
    "members",
];
/// The pages that answer a buyer's questions, and the words of our trade that they do without.
const OF_BUYERS: [&str; 8] =
    ["/place", "/site", "/flows", "/explore", "/audience", "/area", "/lists", "/definitions"];
const JARGON: [&str; 6] = ["ρ", " rows", "lower bound", "pooled", "passer", "None"];

fn unescaped(text: &str) -> String {
    text.replace("&#x2f;", "/").replace("&#x27;", "'").replace("&amp;", "&")
}

fn between<'text>(
    text: &'text str,
    start: &'text str,
    end: &'text str,
) -> impl Iterator<Item = &'text str> {
    text.split(start).skip(1).filter_map(move |rest| rest.split(end).next())
}

/// What links have in common that run the same code on the same kind of table.
fn kind_of(address: &str) -> String {
    let (path, query) = address.split_once('?').unwrap_or((address, ""));
    let fields: BTreeMap<&str, &str> =
        query.split('&').filter_map(|field| field.split_once('=')).collect();
    let is_file = ["csv", "workbook", "slides", "pdf"].iter().any(|name| fields.contains_key(name));
    let is_telling = |name: &str| match path {
        "/explore" if is_file => ["csv", "workbook", "slides", "pdf", "by"].contains(&name),
        _ if is_file => ["csv", "workbook", "slides", "pdf", "view", "kind"].contains(&name),
        _ => !VALUES.contains(&name),
    };
    let telling: Vec<_> = fields.iter().filter(|(name, _)| is_telling(name)).collect();
    let subject = ["code", "lad", "zone", "of", "place"]
        .map(|name| fields.get(name).is_some_and(|value| !value.is_empty()));
    // The files of all releases are made alike.
    let path: Vec<&str> = path.split('/').filter(|part| !part.contains("-20")).collect();
    format!("{path:?} {telling:?} {subject:?}")
}

fn assert_plain_words(address: &str, page: &str) {
    let main = between(page, "<main", "</main>").next().unwrap_or_default();
    let text: String =
        between(main, ">", "<").collect::<Vec<_>>().join(" ").replace("None of your", "");
    for word in JARGON.iter().filter(|_| OF_BUYERS.iter().any(|path| address.starts_with(path))) {
        assert!(!text.contains(word), "{address} says {word}");
    }
}

/// Follows one link of each kind that is not among the `seen` ones, and each table of a release. Returns how many.
pub fn every_link_leads_somewhere(browser: &mut Browser<'_>, seen: &mut BTreeSet<String>) -> usize {
    let (mut waiting, mut followed) = (VecDeque::from(["/".to_owned()]), 0);
    while let Some(address) = waiting.pop_front() {
        let reply = browser.get(&address);
        assert!([200, 303].contains(&reply.status), "{address}: {} {}", reply.status, reply.body);
        followed += 1;
        let mut links = vec![reply.header("location").to_owned()];
        if reply.header("content-disposition").is_empty() {
            assert_plain_words(&address, &reply.body);
            links.extend(
                between(&reply.body, "<a ", ">")
                    .flat_map(|tag| between(tag, "href=\"", "\""))
                    .map(unescaped),
            );
            let tables = options(&reply.body).remove("table").unwrap_or_default().offered;
            links.extend(
                tables
                    .iter()
                    .map(|table| format!("{}?table={table}", address.split('?').next().unwrap())),
            );
        } else {
            assert!(!reply.bytes.is_empty(), "{address}");
        }
        let links = links.iter().filter_map(|link| link.split('#').next());
        let local = links.filter(|link| link.starts_with('/') && !link.starts_with("/language/"));
        waiting.extend(local.filter(|link| seen.insert(kind_of(link))).map(str::to_owned));
    }
    followed
}

#[derive(Default)]
struct Select {
    chosen: String,
    /// Without those that the page sets apart as related or priced.
    offered: Vec<String>,
}

fn options(page: &str) -> BTreeMap<String, Select> {
    let value =
        |option: &str| unescaped(between(option, "value=\"", "\"").next().unwrap_or_default());
    let select = |select: &str| {
        let name = between(select, "name=\"", "\"").next()?.to_owned();
        let all: Vec<&str> = between(select, "<option ", ">").collect();
        let chosen = all
            .iter()
            .find(|option| option.ends_with("selected"))
            .or(all.first())
            .map(|option| value(option));
        let plain = select.split("<optgroup").next().unwrap();
        Some((
            name,
            Select {
                chosen: chosen.unwrap_or_default(),
                offered: between(plain, "<option ", ">").map(value).collect(),
            },
        ))
    };
    let measures: Vec<&str> = between(page, "type=\"radio\" id=\"x-measure-", ">").collect();
    let measure = measures.iter().find(|radio| radio.ends_with("checked")).map(|chosen| {
        let offered = measures.iter().map(|radio| value(radio)).collect();
        ("measure".to_owned(), Select { chosen: value(chosen), offered })
    });
    // A choice without a name is for a script, and no form sends it.
    between(page, "<select ", "</select>").filter_map(select).chain(measure).collect()
}

/// Changes one choice after another at random. The explorer keeps each measure, breakdown and form that it offered.
pub fn the_explorer_answers_what_it_offers(
    browser: &mut Browser<'_>,
    subjects: &str,
    steps: usize,
) {
    let mut random = fastrand::Rng::with_seed(subjects.len().try_into().unwrap());
    let mut page = browser.get(&format!("/explore?of={}", encoded(subjects))).body;
    for _ in 0..steps {
        let mut selects = options(&page);
        let shown = selects["measure"].chosen.clone();
        let name = random.choice(selects.keys()).unwrap().clone();
        let value = random.choice(&selects[&name].offered).unwrap().clone();
        selects.get_mut(&name).unwrap().chosen.clone_from(&value);
        let fields: Vec<String> = selects
            .iter()
            .map(|(name, select)| format!("{name}={}", encoded(&select.chosen)))
            .collect();
        let address =
            format!("/explore?of={}&shown={shown}&{}", encoded(subjects), fields.join("&"));
        let reply = browser.get(&address);
        assert_eq!(reply.status, 200, "{address}");
        // Where no table has the subjects, the form keeps the measure that was asked for, which is no offer.
        let is_offer = !value.is_empty() && (value != shown || page.contains("id=\"view\""));
        page = reply.body;
        assert_plain_words(&address, &page);
        if ["measure", "by", "form"].contains(&name.as_str()) && is_offer {
            assert_eq!(options(&page)[&name].chosen, value, "{address}");
            assert!(page.contains("id=\"view\""), "{address}");
        }
    }
}

/// The numbers of a table's file, each with its range.
fn figures(browser: &mut Browser<'_>, address: &str) -> Vec<Vec<String>> {
    let file = browser.get(address);
    assert_eq!(file.status, 200, "{address}");
    let mut reader = csv::Reader::from_reader(&file.bytes[..]);
    let low = reader.headers().unwrap().iter().position(|name| name == "range_low").unwrap();
    let figure = |row: csv::StringRecord| {
        row.iter().skip(low - 1).take(3).map(str::to_owned).collect::<Vec<_>>()
    };
    reader
        .records()
        .map(Result::unwrap)
        .map(figure)
        .filter(|figure| !figure[0].is_empty())
        .collect()
}

/// Opens each preset of a page in the explorer, which must have its first numbers with their ranges. Returns how many.
pub fn presets_open_in_the_explorer(browser: &mut Browser<'_>, address: &str) -> usize {
    let (page, mut opened) = (browser.get(address).body, 0);
    for links in between(&page, "<p class=\"save\">", "</p>") {
        let links: Vec<String> = between(links, "href=\"", "\"").map(unescaped).collect();
        let [explorer, .., file] = &links[..] else { continue };
        if !explorer.starts_with("/explore?") {
            continue;
        }
        let preset = figures(browser, file);
        if !preset.is_empty() {
            let explored = figures(browser, &format!("{explorer}&csv=view"));
            for figure in preset.iter().take(3) {
                assert!(
                    explored.contains(figure),
                    "{file} has {figure:?}, and {explorer} has {explored:?}"
                );
            }
            opened += 1;
        }
    }
    opened
}
