//! Counts a product on this machine and on the workers, to show that a cluster counts right.
//!
//! Guarantee: nothing is charged, and no count leaves; on machines that work, the one bit that does is always "equal".

use std::time::Instant;

use privacy::BoundingKey;
use publication::Period;
use serde::Serialize;

use error::{Code, Error, Result};
use measurement::count::{Effort, Stage, bound_and_count, count_all_on};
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
    /// How long the workers took for the pass in which they counted it.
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
    let found = compare_all((instance, policy), workers, (&[product], period))?.pop();
    found.ok_or_else(|| Error::fault(Code::F03, "nothing was compared"))
}

/// The same of several products: the workers count them together, and this machine counts each alone.
///
/// # Errors
/// As [`compare`].
pub fn compare_all(
    (instance, policy): (&Instance, &Policy),
    workers: &Workers<'_>,
    (products, period): (&[&str], Period),
) -> Result<Vec<Comparison>> {
    let _reading = Reading::begin(instance)?;
    let vault = Vault::open(instance)?;
    vault.check_exclusions()?;
    let (snapshot, secret) = (vault.snapshot(period)?, BoundingSecret::of(instance, period)?);
    let plans = products.iter().map(|it| policy.plan(it, &snapshot, None));
    let plans = plans.collect::<Result<Vec<_>>>()?;
    let jobs = plans.iter().map(|it| Ok((it, Stage::default(), secret.for_plan(&it.hash()?))));
    let (jobs, mut found) = (jobs.collect::<Result<Vec<_>>>()?, Vec::new());
    let effort = Effort { memory: super::counting::memory(instance), ..Effort::of(1, None) };
    while found.len() < jobs.len() {
        let (left, began) = (&jobs[found.len()..], Instant::now());
        let there = count_all_on(workers, (instance, &vault, &snapshot), left, &effort)?;
        let seconds_on_workers = began.elapsed().as_secs_f64();
        for ((plan, _, key), there) in left.iter().zip(there) {
            let (key, began) = (BoundingKey::from_bytes(*key), Instant::now());
            let here = bound_and_count(plan, &snapshot, key, (instance.config.threads, None))?;
            found.push(Comparison {
                product: plan.subject.name().to_owned(),
                seconds_here: began.elapsed().as_secs_f64(),
                equal: here.equals(&there),
                seconds_on_workers,
            });
        }
    }
    Ok(found)
}
