//! Counts a product on this machine and on the workers, to show that a cluster counts right.
//!
//! Guarantee: nothing is charged, and no count leaves; on machines that work, the one bit that does is always "equal".

use std::time::Instant;

use privacy::BoundingKey;
use publication::Period;
use serde::Serialize;

use error::Result;
use measurement::count::{Constants, Counting, bound_and_count, count_on};
use planning::policy::Policy;
use vault::Vault;
use vault::instance::Instance;
use vault::keys::BoundingSecret;
use vault::lock::Reading;
use vault::workers::Workers;

/// Two counts of one product.
#[derive(Serialize)]
pub struct Comparison {
    /// Its name.
    pub product: String,
    /// Whether every exact counter is the same in both.
    pub equal: bool,
    /// How long this machine took.
    pub seconds_here: f64,
    /// How long the workers took.
    pub seconds_on_workers: f64,
}

/// Counts a product of a month twice, with one bounding key.
///
/// # Errors
/// `I05` for a month that is not loaded, `P03` for a product that the policy or the month lacks; as [`Workers::run`].
pub fn compare(
    (instance, policy): (&Instance, &Policy),
    workers: &Workers<'_>,
    (product, period): (&str, Period),
) -> Result<Comparison> {
    let _reading = Reading::begin(instance)?;
    let vault = Vault::open(instance)?;
    let snapshot = vault.snapshot(period)?;
    let plan = policy.plan(product, &snapshot, None)?;
    let key = BoundingSecret::of(instance, period)?.for_plan(&plan.hash()?);
    let began = Instant::now();
    let cells = (&plan, Counting::Cells(Constants::PRIOR));
    let there = count_on(workers, (instance, &vault, &snapshot), cells, (key, None))?;
    let (seconds_on_workers, began) = (began.elapsed().as_secs_f64(), Instant::now());
    let here = bound_and_count(
        &plan,
        &snapshot,
        BoundingKey::from_bytes(key),
        (instance.config.threads, None),
    )?;
    let seconds_here = began.elapsed().as_secs_f64();
    Ok(Comparison {
        product: product.to_owned(),
        equal: here.equals(&there),
        seconds_here,
        seconds_on_workers,
    })
}
