//! Drafts further sites from a public ranking, as a table for `quorate sites add`.
//!
//! Guarantee: every site of a draft is sensitive, so none is counted until somebody has reviewed its line. No record of
//! a customer is read.

use std::collections::BTreeSet;
use std::path::Path;

use error::{Code, Error, Result};
use reference::roles::{HostFact, facts};
use reference::{HostKind, SiteList, domains_of, roles_for};
use vault::Vault;
use vault::instance::Instance;

use super::site_list::{UNCATEGORISED, text};
use super::site_lookup::{is_sensitive, plain};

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
/// `I34` when the file names no site; a fault when it or the vault cannot be read.
pub fn draft_sites(instance: &Instance, ranking: &Path, most: usize) -> Result<SiteDraft> {
    let text = text(ranking)?;
    let ranked = ranked_domains(&text);
    if ranked.is_empty() {
        return Err(Error::input(Code::I34, "the ranking names no site")
            .at(ranking.display())
            .allowed("lines with a domain or an origin, such as `1,example.com` or `https://www.example.com,1000`"));
    }
    // Cloudflare Radar's lists are alphabetical, so their first lines are not their highest.
    let in_order = ranked.array_windows().filter(|[first, second]| first < second).count();
    if ranked.len() > most.max(100)
        && 10 * in_order > 9 * ranked.len()
        && rank_column(&text).is_none()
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

fn fields(line: &str) -> impl Iterator<Item = &str> {
    line.split([',', ';', '\t', '|']).map(|field| field.trim().trim_matches(['"', '\'']).trim())
}

fn rank_column(ranking: &str) -> Option<usize> {
    ranking
        .lines()
        .take(20)
        .find_map(|line| fields(line).position(|name| name.eq_ignore_ascii_case("rank")))
}

/// The registrable domains of a ranking, the highest first, each once.
///
/// Rankings differ in their columns, and some have no header. So a line's site is its first field that is a host or an
/// origin. Its rank is the number in a column called `rank`; without one, the order of the lines holds.
fn ranked_domains(ranking: &str) -> Vec<String> {
    let rank_column = rank_column(ranking);
    let rank_in = |line: &str| {
        crate::record::characters::in_plain_letters(fields(line).nth(rank_column?)?)
            .parse::<u64>()
            .ok()
    };
    let mut ranked: Vec<(u64, String)> = ranking
        .lines()
        .filter_map(|line| {
            Some((rank_in(line).unwrap_or(u64::MAX), fields(line).find_map(domain_in)?))
        })
        .collect();
    ranked.sort_by_key(|(rank, _)| *rank);
    let mut seen = BTreeSet::new();
    ranked
        .into_iter()
        .map(|(_, domain)| domain)
        .filter(|domain| seen.insert(domain.clone()))
        .collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_usual_rankings_give_the_same_domains() {
        for ranking in [
            "origin,rank\nhttps://www.marca.com,5000\nhttps://elpais.com,1000\nhttps://as.elpais.com,5000\n",
            "1,elpais.com\n2,marca.com\n",
            "domain\nelpais.com\nmarca.com\n",
            "Top sites, v1.2\n\"Rank\";\"Share\";\"Site\"\n2;0.5;\"Marca.com\"\n1;1.5;\"elpais.com/\"\n",
        ] {
            assert_eq!(super::ranked_domains(ranking), ["elpais.com", "marca.com"], "{ranking}");
        }
    }
}
