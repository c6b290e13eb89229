//! Drafts further sites from a public ranking, as a table for `quorate sites add`.
//!
//! Guarantee: every site of a draft is sensitive, so none is counted until somebody has reviewed its line. No record of
//! a customer is read.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::path::Path;

use error::{Code, Error, Result};
use reference::roles::{HostFact, facts};
use reference::{HostKind, SiteList, domains_of, roles_for};
use vault::Vault;
use vault::instance::Instance;

use super::site_list::{UNCATEGORISED, text};
use super::site_lookup::{is_sensitive, plain};
use crate::record::characters::in_plain_letters;

/// A draft, and what it passed over.
#[non_exhaustive]
pub struct SiteDraft {
    /// The table.
    pub csv: String,
    /// Domains that rank as high, but are known only for hosts that serve other sites. People may open some of them too.
    pub doubtful: Vec<String>,
}

/// The `most` highest sites of a ranking that the newest list lacks.
///
/// # Errors
/// `I34` when the file names no site, or a rank cannot be read; a fault when it or the vault cannot be read.
pub fn draft_sites(instance: &Instance, ranking: &Path, most: usize) -> Result<SiteDraft> {
    let text = text(ranking)?;
    let ranked = ranked_domains(&text).map_err(|cause| cause.at(ranking.display()))?;
    if ranked.is_empty() {
        return Err(Error::input(Code::I34, "the ranking names no site")
            .at(ranking.display())
            .allowed("lines with a domain or an origin, such as `1,example.com` or `https://www.example.com,1000`"));
    }
    // Cloudflare Radar's lists are alphabetical, so their first lines are not their highest.
    let in_order = ranked.array_windows().filter(|[first, second]| first < second).count();
    if ranked.len() > most.max(100)
        && 10 * in_order > 9 * ranked.len()
        && RankColumn::of(&text).is_none()
    {
        return Err(Error::input(
            Code::I34,
            format!(
                "the list has {} sites in the order of the alphabet, and no ranks",
                ranked.len()
            ),
        )
        .at(ranking.display())
        .remedy("download a shorter list, or raise --top to take all of it"));
    }
    let vault = Vault::open(instance)?;
    let (listed, packed) = (vault.site_list(vault.list_versions().last())?, SiteList::as_packed());
    let roles = roles_for(instance.country_settings()?.abroad());
    let Serving { whole_domains: mut passed_over, partly } = Serving::of(&roles, &listed);
    // A ranking of origins has only what people open.
    let origins = text.lines().flat_map(fields).filter(|field| field.contains("://"));
    let opened: BTreeSet<String> = origins.filter_map(domain_in).collect();
    passed_over.extend(listed.sites.iter().flat_map(|site| domains_of(&site.domain)));
    let is_new = |domain: &&String| {
        listed.site_of(domain).is_none()
            && !is_sensitive(packed, domain)
            && !passed_over.contains(domain.as_str())
    };
    let fault = |cause: csv::Error| Error::fault_from(Code::F20, cause);
    let mut table = csv::Writer::from_writer(Vec::new());
    table
        .write_record(["site", "name", "brand", "owner", "category", "sensitive", "hosts"])
        .map_err(fault)?;
    let (mut drafted, mut doubtful) = (0, Vec::new());
    for domain in ranked.iter().filter(is_new) {
        if drafted == most {
            break;
        }
        if partly.contains(domain.as_str()) && !opened.contains(domain) {
            doubtful.push(domain.clone());
            continue;
        }
        drafted += 1;
        let known = packed.index_of(domain).and_then(|position| packed.site(position));
        let name = known.map_or("", |site| &site.label);
        let category = known
            .map(|site| &site.category)
            .filter(|category| listed.categories.contains(category));
        table
            .write_record([
                domain.as_str(),
                name,
                "",
                "",
                category.map_or(UNCATEGORISED, String::as_str),
                "true",
                "",
            ])
            .map_err(fault)?;
    }
    let bytes = table.into_inner().map_err(|cause| Error::fault(Code::F20, cause.to_string()))?;
    Ok(SiteDraft { csv: String::from_utf8_lossy(&bytes).into_owned(), doubtful })
}

/// Domains that serve other sites, or are other names of listed ones. As sensitive sites, they would erase the visits that
/// call them.
#[derive(Default)]
struct Serving<'roles> {
    whole_domains: BTreeSet<&'roles str>,
    /// Only some of their hosts are known to serve: a portal has its own servers of advertising.
    partly: BTreeSet<&'roles str>,
}

impl<'roles> Serving<'roles> {
    fn of(roles: &'roles str, listed: &SiteList) -> Self {
        let hosts = facts(roles).filter(|(_, fact)| match fact {
            HostFact::Kind(HostKind::Site(site)) => listed.index_of(site).is_some(),
            HostFact::Opened => false,
            _ => true,
        });
        let mut serving = Self::default();
        for (host, domain) in hosts.filter_map(|(host, _)| Some((host, psl::domain_str(host)?))) {
            if host == domain { &mut serving.whole_domains } else { &mut serving.partly }
                .insert(domain);
        }
        serving
    }
}

/// The registrable domain of a host or an origin.
fn domain_in(field: &str) -> Option<String> {
    let address = field.split_once("://").map_or(field, |(_, rest)| rest);
    let host = plain(address.strip_suffix('/').unwrap_or(address)).ok()?;
    psl::suffix(host.as_bytes()).filter(psl::Suffix::is_known)?;
    psl::domain_str(&host).filter(|domain| !domain.starts_with('-')).map(str::to_owned)
}

const DELIMITERS: [char; 4] = ['\t', ';', '|', ','];

fn fields(line: &str) -> impl Iterator<Item = &str> {
    line.split(DELIMITERS).map(unquoted)
}

fn unquoted(field: &str) -> &str {
    field.trim().trim_matches(['"', '\'']).trim()
}

/// The column called `rank`.
#[derive(Clone, Copy)]
struct RankColumn {
    /// The index of the header's line.
    header: usize,
    /// That of the header, since a rank may contain another.
    delimiter: char,
    position: usize,
}

impl RankColumn {
    fn of(ranking: &str) -> Option<Self> {
        ranking.lines().take(20).enumerate().find_map(|(header, line)| {
            DELIMITERS.into_iter().find_map(|delimiter| {
                let position = fields_between(line, delimiter)
                    .position(|name| name.eq_ignore_ascii_case("rank"))?;
                Some(Self { header, delimiter, position })
            })
        })
    }

    /// The rank in the line with an index, unless it has none.
    fn text_in(self, index: usize, line: &str) -> Option<Cow<'_, str>> {
        let field = fields_between(line, self.delimiter).nth(self.position)?;
        (index > self.header && !field.is_empty()).then(|| in_plain_letters(field))
    }
}

/// The fields of a line, whose delimiter counts only outside quotes.
fn fields_between(line: &str, delimiter: char) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    let ends_field = move |letter: char| {
        is_quoted ^= letter == '"';
        letter == delimiter && !is_quoted
    };
    line.split(ends_field).map(unquoted)
}

/// The marks between thousands and before a fraction. Whole numbers come first: `1.000` beside `500` is a thousand.
const NOTATIONS: [(char, Option<char>); 4] =
    [('.', None), (',', None), (',', Some('.')), ('.', Some(','))];

fn rank_of(text: &str, (thousands, decimal): (char, Option<char>)) -> Option<f64> {
    // R writes a hundred thousand as 1e+05.
    if text.contains(['e', 'E']) {
        return text.parse().ok().filter(|rank: &f64| rank.is_finite());
    }
    let (whole, fraction) = decimal.and_then(|mark| text.split_once(mark)).unwrap_or((text, "0"));
    let groups: Vec<&str> = whole.split([thousands, ' ', '\'']).collect();
    let (first, others) = groups.split_first()?;
    let is_grouped =
        others.is_empty() || first.len() <= 3 && others.iter().all(|group| group.len() == 3);
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    let is_number = is_grouped && is_digits(fraction) && groups.iter().copied().all(is_digits);
    format!("{}.{fraction}", groups.concat()).parse().ok().filter(|_| is_number)
}

/// The registrable domains of a ranking, the highest first, each once.
///
/// Rankings differ in their columns, and some have no header. So a line's site is its first field that is a host or an
/// origin. Its rank is the number in a column called `rank`; lines without one follow in their order.
///
/// # Errors
/// `I34` when no notation fits all ranks.
fn ranked_domains(ranking: &str) -> Result<Vec<String>> {
    let column = RankColumn::of(ranking);
    let site_in = |(index, line)| {
        let rank = column.and_then(|column| column.text_in(index, line));
        Some((index, rank, fields(line).find_map(domain_in)?))
    };
    let sites: Vec<_> = ranking.lines().enumerate().filter_map(site_in).collect();
    let ranks = || sites.iter().filter_map(|(index, rank, _)| Some((index, rank.as_deref()?)));
    // The first of the notations that read furthest.
    let readable =
        |notation: &_| ranks().take_while(|(_, rank)| rank_of(rank, *notation).is_some()).count();
    let notation = NOTATIONS.into_iter().rev().max_by_key(readable).unwrap_or(NOTATIONS[0]);
    if let Some((index, rank)) = ranks().nth(readable(&notation)) {
        let what =
            format!("line {}: the rank `{rank:.40}` is not a number like those above", index + 1);
        return Err(Error::input(Code::I34, what)
            .allowed("numbers in one notation, such as 1000, 1000.0 or 1.000")
            .remedy("correct the rank; if the lines are in order, the highest first, rename the column `rank`"));
    }
    let with_number = |(_, rank, domain): (usize, Option<Cow<'_, str>>, String)| {
        (rank.and_then(|rank| rank_of(&rank, notation)).unwrap_or(f64::INFINITY), domain)
    };
    let mut ranked: Vec<(f64, String)> = sites.into_iter().map(with_number).collect();
    ranked.sort_by(|(one, _), (other, _)| one.total_cmp(other));
    let mut seen = BTreeSet::new();
    let domains = ranked.into_iter().map(|(_, domain)| domain);
    Ok(domains.filter(|domain| seen.insert(domain.clone())).collect())
}

#[cfg(test)]
mod tests {
    use super::ranked_domains;

    #[test]
    fn the_usual_rankings_give_the_same_domains() {
        for ranking in [
            "origin,rank\nhttps://www.marca.com,5000\nhttps://elpais.com,1000\nhttps://as.elpais.com,5000\n",
            "1,elpais.com\n2,marca.com\n",
            "domain\nelpais.com\nmarca.com\n",
            "Top sites, v1.2\n\"Rank\";\"Share\";\"Site\"\n2;0.5;\"Marca.com\"\n1;1.5;\"elpais.com/\"\n",
            "site,rank\nmarca.com,5000.0\nelpais.com,1000.0\n",
            "site,rank\nmarca.com,1.000\nelpais.com,500\n",
            "site,rank\nmarca.com,1e+05\nelpais.com,5000\n",
            "site,rank\nmarca.com,1000.000\nelpais.com,999.000\n",
            "site,rank\nmarca.com,\"1,000\"\nelpais.com,500\n",
            "share;rank;site\n0,1;2,5;marca.com\n0,9;1,0;elpais.com\n",
            "site,rank\nmarca.com,\nelpais.com,7\n",
        ] {
            assert_eq!(ranked_domains(ranking).unwrap(), ["elpais.com", "marca.com"], "{ranking}");
        }
    }

    #[test]
    fn a_rank_that_cannot_be_read_is_refused_with_its_line() {
        let refusal = ranked_domains("site,rank\nmarca.com,2.0\nelpais.com,first\n").unwrap_err();
        assert!(refusal.what().starts_with("line 3: the rank `first`"), "{refusal}");
    }
}
