//! Names the cause when no table answers a request: the product, the period, the place or the breakdowns.

use std::collections::BTreeSet;

use error::{Error, Result};
use publication::dimension::Dimension;

use super::{Estimator, Layout};
use crate::request::{Request, When, refusal};

impl Estimator<'_> {
    /// The refusal of a request that has no estimates.
    pub(super) fn why_unanswered(&self, request: &Request) -> Result<Error> {
        let (measure, when) = (request.measure, &request.when);
        let layouts = self.layouts(measure, when, request.basis)?;
        if layouts.is_empty() {
            return self.why_unpublished(request);
        }
        // Whatever is no code of the geography is taken for the name of a zone.
        let has_zones = layouts.iter().any(|layout| layout.keys().contains(&Dimension::Zone));
        if let Some(names) = request.labels_of(Dimension::Zone).filter(|_| !has_zones) {
            let (names, name) = (names.join(", "), measure.name);
            let what =
                format!("`{names}` is no code of a place, and no zone has `{name}` for {when}");
            return Ok(refusal(what)
                .remedy("give the place's code as a list by `place` has it; the portal also finds places by name"));
        }
        let offered: BTreeSet<String> = layouts.iter().map(describe).collect();
        Ok(refusal(format!("`{}` is not published in this form for {when}", measure.name))
            .allowed(Vec::from_iter(offered).join("; "))
            .remedy(
                "give each key of one of these a value, or make it a breakdown; a place must be of that key's level. A finer \
                 table is left out where its groups would have too few people",
            ))
    }

    /// The same where the period has no table of the measure at all.
    fn why_unpublished(&self, request: &Request) -> Result<Error> {
        let (measure, name) = (request.measure, request.measure.name);
        if let Some(newest) = self.layouts(measure, &When::Newest, request.basis)?.first() {
            return Ok(refusal(format!(
                "no release that you may see has `{name}` for {}",
                request.when
            ))
            .allowed(format!("a period that is released, such as {}", newest.release.period))
            .remedy("ask for another period; this one is not released yet, or was withdrawn"));
        }
        let product = measure.counted().readings.first().map_or("", |reading| reading.product);
        let remedy = if self.published.releases(product).is_empty() {
            format!("it comes with the product `{product}`")
        } else {
            format!(
                "`{product}` is released without the table that gives it, as happens where groups would have too few people"
            )
        };
        Ok(refusal(format!("no release that you may see has `{name}`")).remedy(remedy))
    }
}

fn describe(layout: &Layout<'_>) -> String {
    let keys: Vec<&str> = layout.keys().iter().map(|key| key.name()).collect();
    let keys = if keys.is_empty() { "total".to_owned() } else { keys.join(" + ") };
    format!("{keys} in {}", layout.release.period)
}
