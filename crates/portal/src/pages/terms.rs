//! An agreement in sentences: every key that gives or records something, as `terms.html` words it.

use access::{Act, Agreement, Share};
use axum::Extension;
use engine::run::{Run, agreements};
use serde_json::{Value, json};

use crate::page::{Answer, Page};
use crate::page_request::RequestExtension;

/// The values of the sentences.
pub fn of(run: &Run<'_>, own: &Agreement) -> Value {
    let (land, terms) = (&run.policy.geography, &own.terms);
    let place =
        |code: &String| match land.find(code).and_then(|(level, _)| land.label_of(level, code)) {
            Some(name) => format!("{name} ({code})"),
            None => code.clone(),
        };
    let percent = f64::from(u32::try_from(own.share.of(Share::WHOLE)).unwrap_or_default()) / 1e7;
    let accreditation = terms.accreditation.as_ref();
    json!({
        "partner": own.partner.as_str(), "title": own.client_title(), "class": own.class(), "purposes": own.purposes,
        "products": own.products, "places": own.areas.iter().map(place).collect::<Vec<_>>(),
        "from": own.periods.from(), "to": own.periods.to(), "expires": own.expires, "is_authority": own.authority,
        "asks": own.questions, "ask_about": own.asks_about(),
        "percent": percent.to_string(), "adds_clients": own.adds_clients(),
        "seller": terms.under.as_ref().map(ToString::to_string),
        "resale": terms.resale.iter().map(ToString::to_string).collect::<Vec<_>>(),
        "contact": terms.contact, "identification": terms.identification, "licence": terms.licence,
        "accreditation": accreditation.map(|it| json!({ "id": it.id, "project": it.project, "expires": it.expires })),
        "twin_evaluated": terms.twin_evaluated,
    })
}

/// Every agreement on file, for officers.
pub async fn list(Extension(page_request): RequestExtension) -> Answer {
    let all = page_request.acting(Act::Approve, |page_request, run| {
        let mut all = Vec::new();
        for checked in agreements(run.instance, run.policy)? {
            let own = checked.agreement.as_ref().ok();
            all.push(json!({
                "partner": checked.file.file_stem().map(|it| it.to_string_lossy()), "terms": own.map(|it| of(run, it)),
                "missing": own.map(|it| run.approvals_missing(it)).transpose()?,
                "problem": checked.wrong(page_request.today()).map(|it| it.what().to_owned()),
            }));
        }
        Ok(all)
    });
    Ok(Page::new("agreements.html", json!({ "agreements": all.await? })))
}
