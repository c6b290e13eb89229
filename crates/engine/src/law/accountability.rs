//! The rules about what the operator states, whom it deals with and how it treats people's requests: G7 to G9, G11, and
//! G14 to G16.

use access::{Agreement, Organisation};
use jiff::Timestamp;
use jiff::civil::Date;
use ledger::{History, Record};
use publication::Manifest;

use error::Result;
use planning::policy::{Policy, Safeguards};
use vault::Vault;
use vault::instance::Instance;
use vault::keys::life::{self, KeyState};
use vault::requests;

/// What is done to records, each step with its term in ISO/IEC 20889.
pub const TECHNIQUES: [(&str, &str); 7] = [
    ("Subscriber ids are replaced by keyed hashes, with a new key each month", "pseudonymisation"),
    (
        "Cells become districts and times become hours, except for stays, which need antennas and steps of 5 minutes; years of birth become age bands",
        "generalisation",
    ),
    ("What one person adds to a table is limited", "top coding, sampling"),
    ("People are counted in groups", "aggregation"),
    ("Random noise is added to every number", "randomisation (noise addition)"),
    ("Small groups are hidden, and so are groups from which they could be computed", "suppression"),
    (
        "Everything released about a month shares one privacy budget",
        "differential privacy (server model)",
    ),
];

/// G7: months whose people cannot be found any more, receipts that wait too long, and batches that have changed.
pub(super) fn unanswerable(
    instance: &Instance,
    (vault, history): (&Vault, &History),
    today: Date,
) -> Result<Vec<String>> {
    let destroyed = life::list(instance)?.into_iter().filter(|it| it.state == KeyState::Destroyed);
    let stored = destroyed
        .filter(|it| vault.manifest().periods.get(&it.period).is_some_and(|it| it.persons > 0));
    let mut wrong: Vec<String> = stored
        .map(|it| {
            format!(
                "{}: its people are stored, but its key is destroyed, so no request reaches them",
                it.period
            )
        })
        .collect();
    let mut sealed = Vec::new();
    for entry in history.entries() {
        let Record::Receipts(own) = &entry.record else { continue };
        sealed.push(&own.day);
        if !requests::root(instance, &own.day).is_ok_and(|it| it == own.root) {
            wrong.push(format!(
                "the receipts of {} are missing, or differ from their root",
                own.day
            ));
        }
    }
    let is_old = |at: &str| {
        let day = at.parse::<Timestamp>().map(|it| instance.zone().to_datetime(it).date());
        day.and_then(Date::tomorrow).is_ok_and(|it| it < today)
    };
    let all = requests::list(instance)?;
    let mut waiting =
        all.iter().filter(|it| it.day.as_ref().is_none_or(|day| !sealed.contains(&day)));
    if waiting.any(|it| is_old(&it.at)) {
        wrong.push("receipts from before yesterday have no root in the ledger; run `quorate subject seal` daily".to_owned());
    }
    Ok(wrong)
}

/// G8: products without a kind of purpose, and safeguards that are not confirmed.
pub(super) fn without_purpose(policy: &Policy) -> Vec<String> {
    let own = &policy.safeguards;
    let products = policy.products.iter().map(|it| it.product.name);
    let keys: Vec<String> = products
        .filter(|it| !own.purposes.contains_key(*it))
        .map(|it| format!("purposes.{it}"))
        .collect();
    let confirmed = [
        ("no_decisions_about_people", own.no_decisions_about_people),
        ("no_substantial_distress", own.no_substantial_distress),
    ];
    lacking("[safeguards]", keys.iter().map(|it| (it.as_str(), false)).chain(confirmed))
}

/// G9: safes without a statement, and recipients that are not assessed.
pub(super) fn unsafe_parts(own: &Safeguards, agreements: &[Agreement]) -> Vec<String> {
    let mut wrong =
        lacking("[safeguards]", own.five_safes().map(|(key, text)| (key, text.is_some())));
    for Agreement { partner, terms, authority, .. } in agreements {
        let keys = [
            ("kind", terms.kind.is_some() || *authority),
            ("contact", terms.contact.is_some()),
            ("identification", terms.identification.is_some()),
            ("licence", terms.licence.is_some()),
        ];
        wrong.extend(lacking(&format!("agreement {partner}"), keys));
    }
    wrong
}

/// G11: research without an accreditation that holds, or without a public title.
pub(super) fn unaccredited(agreements: &[Agreement], today: Date) -> Vec<String> {
    let research = agreements.iter().filter(|it| it.terms.kind == Some(Organisation::Research));
    let wrong = research.filter_map(|it| {
        let what = match it.terms.accreditation.as_ref().filter(|it| today <= it.expires) {
            None => "`accreditation` is missing, or has expired",
            Some(own) if own.project.is_none() => {
                "`accreditation` has no `project` to list in public"
            }
            Some(_) => return None,
        };
        Some(format!("agreement {}: {what}", it.partner))
    });
    wrong.collect()
}

/// G14: published tables without a bound, noise or a threshold.
pub(super) fn unprotected(of: &Manifest) -> Vec<String> {
    let published = of.marginals.iter().filter(|it| it.cells_released > 0);
    let wrong = published
        .filter(|it| !(it.l0 > 0 && it.sigma > 0.0 && it.threshold >= u64::from(of.floor)));
    wrong
        .map(|it| format!("{}: table {} lacks a bound, noise or a threshold", of.id, it.name))
        .collect()
}

/// G15: a transparency record that would name nobody.
pub(super) fn anonymous(own: &Safeguards) -> Vec<String> {
    let keys = [
        ("controller", &own.controller),
        ("responsible", &own.responsible),
        ("contact", &own.contact),
    ];
    lacking(
        "[safeguards]",
        keys.map(|(key, text)| (key, text.as_ref().is_some_and(|it| !it.trim().is_empty()))),
    )
}

/// G16: no public address for the report, or for objections.
pub(super) fn untold(own: &Safeguards) -> Vec<String> {
    let keys =
        [("transparency_url", &own.transparency_url), ("objections_url", &own.objections_url)];
    let is_address = |it: &String| it.strip_prefix("https://").is_some_and(|it| !it.is_empty());
    lacking("[safeguards]", keys.map(|(key, url)| (key, url.as_ref().is_some_and(is_address))))
}

/// One line for the keys that are not there, if any.
fn lacking<'key>(of: &str, keys: impl IntoIterator<Item = (&'key str, bool)>) -> Vec<String> {
    let absent: Vec<&str> = keys.into_iter().filter(|it| !it.1).map(|it| it.0).collect();
    if absent.is_empty() { Vec::new() } else { vec![format!("{of} lacks {}", absent.join(", "))] }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_published_table_has_a_bound_noise_and_a_threshold() {
        let check = |(l0, sigma, threshold): (u32, f64, u64), expected: usize| {
            let table = serde_json::json!({
                "name": "t", "l0": l0, "rho": "", "delta": "", "sigma": sigma, "threshold": threshold,
                "cells_released": 1, "cells_in_code_list": 1,
            });
            let manifest = serde_json::json!({
                "id": "", "product": "", "period": "", "snapshot": "", "unit": "", "floor": 50, "rho": "", "delta": "",
                "epsilon": 0.0, "epsilon_delta": 0.0, "marginals": [table], "cells_released": 1, "cells_in_code_list": 1,
                "plan_hash": "", "policy_hash": "", "code_hash": "", "ledger_entry": "", "created": "", "files": {},
            });
            assert_eq!(unprotected(&serde_json::from_value(manifest).unwrap()).len(), expected);
        };
        check((1, 9.5, 50), 0);
        for wrong in [(0, 9.5, 50), (1, 0.0, 50), (1, 9.5, 49)] {
            check(wrong, 1);
        }
    }
}
