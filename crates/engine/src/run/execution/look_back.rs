//! A release that reads earlier months is also charged to each of them, before its own charge.
//!
//! A crash between these charges leaves some months paid and nothing drawn; the next run pays only the others. Source: privacy model §7.

use ledger::{ChargeRequest, History, PlanHash, Record, Subject};

use error::Result;
use planning::plan::PrivatePlan;

/// The unpaid charges of the earlier months that a plan reads, the oldest first; their receipts open no plan.
///
/// # Errors
/// A fault when a month lies outside the calendar.
pub(crate) fn charges(
    history: &History,
    plan: &PrivatePlan,
    own: &ChargeRequest,
) -> Result<Vec<ChargeRequest>> {
    let (mut all, mut period) = (Vec::new(), plan.period);
    for _ in 0..plan.view.earlier_months() {
        period = period.before()?;
        all.push(ChargeRequest {
            plan: PlanHash(
                *blake3::keyed_hash(&own.plan.0, period.to_string().as_bytes()).as_bytes(),
            ),
            subject: Subject::LookBack,
            period: period.to_string(),
            snapshot: format!("homes for {} {}", plan.subject, plan.period),
            partner: own.partner.clone(),
            strata: None,
            ..*own
        });
    }
    // A charge of the plan itself uses up the look-backs before it. So may one that a restoration no longer lists.
    let own_plan = own.plan.to_string();
    let unused = history.entries().iter().rev().map_while(|it| match &it.record {
        Record::Restoration(_) => None,
        Record::Charge(it) if it.plan_hash == own_plan => None,
        record => Some(record),
    });
    let is_paid = |plan: String| {
        unused.clone().any(|it| matches!(it, Record::Charge(it) if it.plan_hash == plan))
    };
    all.retain(|it| !is_paid(it.plan.to_string()));
    all.reverse();
    Ok(all)
}
