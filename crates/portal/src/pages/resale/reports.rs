//! The monthly reports of a reseller's client: one for each of its places, from the day on which a month is released.
//!
//! A report is made when it is opened, with its reader's rights, so nothing is stored that a withdrawal would have to find.

use std::collections::BTreeSet;

use axum::Extension;
use publication::dimension::Dimension;
use reference::Level;
use serde_json::json;

use crate::brief::PageContext;
use crate::page::{Answer, Page};
use crate::page_request::RequestExtension;
use crate::{find, source};

/// A client with more places finds the others by the search.
const LISTED_MAX: usize = 200;

pub async fn list(Extension(page_request): RequestExtension) -> Answer {
    source::reading(&page_request, |page_request, source| {
        let (context, partner) = (PageContext::new(page_request, source)?, &source.partner);
        let months: BTreeSet<&str> = source
            .readable
            .products
            .iter()
            .flat_map(|it| &it.manifests)
            .map(|it| it.period.as_str())
            .collect();
        let month =
            context.month.as_deref().filter(|it| months.contains(it)).or(months.last().copied());
        let mut places: Vec<_> = find::zones(page_request, partner)?
            .iter()
            .map(|it| context.label(Dimension::Zone, &it.name))
            .collect();
        for (key, level) in
            [(Dimension::PresentLad, Level::Lad), (Dimension::PresentIn, Level::District)]
        {
            let covered = page_request
                .portal
                .gazetteer
                .districts()
                .filter(|(_, district)| district.is_covered);
            let codes: BTreeSet<&str> =
                covered.filter_map(|(_, district)| district.within(level)).collect();
            let agreed = codes.into_iter().filter(|code| find::is_agreed(partner, key, code));
            places
                .extend(agreed.map(|code| context.label(key, code)).filter(|it| it.link.is_some()));
        }
        let count = places.len();
        places.truncate(LISTED_MAX);
        let months: Vec<&str> = months.into_iter().rev().collect();
        Ok(Page::new(
            "reports.html",
            json!({ "months": months, "month": month, "places": places, "count": count }),
        ))
    })
    .await
}
