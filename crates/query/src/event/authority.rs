//! What is measured for the brief of a public authority, and which of it the authority gets.
//!
//! Proof: ../../../engine/src/governance/event_briefs.md.

use access::Officer;
use engine::run::{BriefFigures, BriefRequest, BriefStage, Partner, Run};
use engine::visibility::AuthorityLimit;
use error::{Code, Error, Result};
use publication::dimension::Dimension;
use serde_json::{Map, Value, json};

use super::request::{EventRequest, districts_around};

/// The only keys of a report that an authority gets, so that a new one stays away from it.
const KEYS: [&str; 9] = [
    "day",
    "ordinary_day",
    "hours",
    "counts",
    "attendance",
    "has_outage",
    "crowd_by_hour",
    "origins",
    "names",
];

/// Hands a request to the officers, with the districts and the accuracy that the policy gives its venue. Returns its id.
///
/// # Errors
/// `I52` or `I53` for hours or days that cannot be compared; as [`Run::request_brief`].
pub fn request_brief(run: &Run<'_>, caller: &Partner, mut request: BriefRequest) -> Result<String> {
    // What is not allowed is said before what is not loaded.
    run.check_brief(&request)?;
    let event = event_of(run, &request)?;
    event.check(run.instance)?;
    (request.districts, request.within, request.sent) =
        (event.districts, event.within.people(), run.clock.now());
    run.request_brief(caller, request)
}

/// Records an officer's approval; the second measures the event, and releases its brief.
///
/// # Errors
/// As [`Run::approve_brief`] and [`EventRequest::ask`].
pub fn approve_brief(
    run: &Run<'_>,
    id: &str,
    officer: &Officer,
    reason: &str,
) -> Result<BriefStage> {
    run.approve_brief(id, (officer, reason), |request, payer| {
        let mut event = event_of(run, request)?;
        if (&event.districts, event.within.people()) != (&request.districts, request.within) {
            return Err(Error::policy(
                Code::P03,
                "the policy has changed this venue since the request",
            )
            .remedy("decline the request, and ask again"));
        }
        let user = Some(officer.name().as_str());
        let mut report = match event.ask(run, payer, user) {
            // Without a census it is of customers; that is known before any charge.
            Err(cause) if cause.code() == Code::I53 => {
                event.is_weighted = false;
                event.ask(run, payer, user)
            }
            report => report,
        }?;
        let limit = AuthorityLimit::new(&run.policy.geography, &run.policy.coverage);
        report.origins.retain(|code, _| limit.allows(Dimension::Lad, code));
        report.names.retain(|code, _| report.origins.contains_key(code));
        let mut whole = json!(report);
        let mut given: Map<String, Value> =
            KEYS.into_iter().map(|key| (key.to_owned(), whole[key].take())).collect();
        given.insert("is_incomplete".to_owned(), json!(!report.left_out.is_empty()));
        let mut figures = BriefFigures::default();
        (figures.report, figures.answers) = (Value::Object(given).to_string(), report.answers);
        Ok(figures)
    })
}

/// The event of a request, at the place that the policy lists and without a profile.
fn event_of(run: &Run<'_>, request: &BriefRequest) -> Result<EventRequest> {
    let venue = run.event_venue(&request.venue)?;
    let districts = districts_around(&run.policy.geography, venue.latitude, venue.longitude)?;
    let usual = EventRequest::new(districts, request.day, request.hours.clone());
    Ok(EventRequest {
        ordinary_day: request.ordinary_day,
        within: venue.within.unwrap_or(usual.within),
        is_weighted: true,
        has_profile: false,
        ..usual
    })
}
