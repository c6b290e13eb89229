//! A draft record under the Algorithmic Transparency Recording Standard, in the order of its two tiers.
//!
//! The standard is a form and has no schema for JSON, so the keys are ours: a public body copies the values into the form.

use error::Code;
use serde_json::json;

use super::slots::Slots;
use crate::law::TECHNIQUES;
use error::{Error, Result};
use planning::policy::Policy;

/// The record, as JSON.
pub(super) fn record(policy: &Policy, slots: &Slots) -> Result<String> {
    let slot = |name: &str| slots.get(name).map_or("", String::as_str);
    let (controller, floor) = (slot("controller"), slot("floor"));
    let products: Vec<_> = policy
        .products
        .iter()
        .map(|it| json!({ "name": it.product.name, "content": it.product.summary, "purpose": it.purpose, "released_once_a": it.schedule.every.name() }))
        .collect();
    let record = json!({
        "tier_1": {
            "name": format!("Statistics from the mobile network of {controller}"),
            "description": format!("The tool counts groups of {floor} people or more in a mobile network's records, and adds random noise to every number."),
            "website_url": slot("transparency_url"),
            "contact_email": slot("contact"),
        },
        "tier_2": {
            "owner_and_responsibility": {
                "organisation": "[to complete: the public body that uses the statistics]",
                "senior_responsible_owner": "[to complete: its responsible post]",
                "external_supplier": controller,
                "supplier_responsible_post": slot("responsible"),
            },
            "description_and_rationale": {
                "products": products,
                "benefit": "[to complete: what the statistics improve]",
                "alternatives_considered": "[to complete: surveys, counters, other sources]",
            },
            "decision_making_process": {
                "process_integration": "[to complete: which decisions the statistics inform]",
                "provided_information": "Counts of groups, each with a 95 % interval; nothing about a particular person.",
                "human_decisions_and_review": slot("approval"),
                "appeals_and_review": format!("People can object to being counted: {}", slot("objections_url")),
            },
            "technical_specification_and_data": {
                "method": "Counting under differential privacy; no model is trained.",
                "steps": TECHNIQUES.map(|it| it.0),
                "privacy_loss_of_a_month": slot("month"),
                "privacy_loss_of_twelve_months": slot("year"),
                "source_data": "Customer, network and web records of the operator's adult customers, as far as it loads them.",
                "retention": format!("Activity records are kept for {} days after the end of their month, and customer details for {} days. {}", slot("rows_days"), slot("people_days"), slot("stays")),
            },
            "risks_mitigations_and_impact_assessments": {
                "impact_assessment": slot("dpia"),
                "risks": [
                    "One operator's customers do not represent everybody, and children are not counted.",
                    "Small groups are not published, so sparsely populated places are missing more often.",
                    "Every number has noise; decisions should use its interval.",
                ],
            },
        },
    });
    serde_json::to_string_pretty(&record).map_err(|cause| Error::fault_from(Code::F20, cause))
}
