//! What a text names among the places, own zones and websites that a reader may see.

use engine::run::Partner;
use error::Result;
use publication::dimension::Dimension;
use reference::{Level, OwnZone, Site};
use vault::Vault;

use crate::brief::PageContext;
use crate::gazetteer::{Found, plain, words};
use crate::page_request::PageRequest;

/// The own zones that a partner may know of. They are read anew, since officers add them while the server runs.
///
/// # Errors
/// A fault when the vault cannot be read.
pub fn zones(page_request: &PageRequest, partner: &Partner) -> Result<Vec<OwnZone>> {
    let all = Vault::open(page_request.portal.service.run().instance)?.own_zones()?;
    let is_seen = |it: &OwnZone| partner.sees(it, &page_request.portal.gazetteer.geography);
    Ok(all.into_iter().map(|it| it.zone).filter(is_seen).collect())
}

pub fn is_agreed(partner: &Partner, key: Dimension, code: &str) -> bool {
    let is_fine = partner.authority.is_some() && key != Dimension::PresentLad;
    !is_fine && partner.places.as_ref().is_none_or(|it| it.hold(key, code))
}

pub fn districts<'page>(context: &PageContext<'page>, text: &str) -> Vec<Found<'page>> {
    let mut found = context.page_request.portal.gazetteer.search(text);
    found.retain(|it| is_agreed(&context.source.partner, Dimension::PresentIn, &it.entry.code));
    found
}

/// The zones, districts and local authorities that a text names, in this order, each by the key of its people.
pub fn places(
    context: &PageContext<'_>,
    zones: &[OwnZone],
    text: &str,
) -> Vec<(Dimension, String)> {
    let wanted = plain(text);
    // `Luton town centre` finds the zone `Luton centre`.
    let typed = words(text);
    let is_among_typed = |zone: &OwnZone| words(&zone.name).iter().all(|word| typed.contains(word));
    let mut zones: Vec<&OwnZone> = zones
        .iter()
        .filter(|it| {
            !wanted.is_empty() && (plain(&it.name).contains(&wanted) || is_among_typed(it))
        })
        .collect();
    zones.sort_by_key(|zone| (zone.name != text, words(&zone.name) != typed, zone.name.len()));
    let districts = districts(context, text).into_iter().map(|it| it.entry.code.as_str());
    let gazetteer = &context.page_request.portal.gazetteer;
    let mut lads = gazetteer.authorities(text);
    // An authority sees no district, so a town or a postcode leads to the local authority around it.
    if lads.is_empty() && context.source.partner.authority.is_some() {
        lads.extend(gazetteer.search(text).first().and_then(|it| it.entry.within(Level::Lad)));
    }
    let lads =
        lads.into_iter().filter(|it| is_agreed(&context.source.partner, Dimension::PresentLad, it));
    let all = zones.into_iter().map(|it| (Dimension::Zone, it.name.as_str()));
    let all = all.chain(districts.map(|it| (Dimension::PresentIn, it)));
    all.chain(lads.map(|it| (Dimension::PresentLad, it)))
        .map(|it| (it.0, it.1.to_owned()))
        .collect()
}

/// The listed sites that a text names: that of an address first, and then the most popular. Never a sensitive one.
pub fn sites<'page>(context: &PageContext<'page>, text: &str) -> Vec<&'page Site> {
    let list = &context.page_request.portal.service.run().policy.sites;
    let (wanted, own) = (plain(text), site_of_address(context, text).map(|it| it.domain.as_str()));
    let rank = |it: &Site| {
        let (domain, label) = (plain(&it.domain), plain(&it.label));
        let matches = [
            it.domain == text || Some(it.domain.as_str()) == own,
            label == wanted,
            domain.starts_with(&wanted),
            wanted.len() > 2
                && [domain, label, plain(&it.category)].iter().any(|it| it.contains(&wanted)),
        ];
        matches.iter().position(|it| *it).filter(|_| !wanted.is_empty() && !it.sensitive)
    };
    let mut found: Vec<_> = list.sites.iter().filter_map(|it| Some((rank(it)?, it))).collect();
    found.sort_by(|one, other| one.0.cmp(&other.0).then(other.1.weight.total_cmp(&one.1.weight)));
    found.into_iter().map(|it| it.1).collect()
}

/// The listed site of a host or an address, even a sensitive one.
pub fn site_of_address<'page>(context: &PageContext<'page>, text: &str) -> Option<&'page Site> {
    let (list, typed) =
        (&context.page_request.portal.service.run().policy.sites, text.trim().to_lowercase());
    let host =
        typed.split_once("://").map_or(typed.as_str(), |(_, rest)| rest).split('/').next()?;
    list.site(list.site_of(host)?)
}
