//! What is left of a month for products.

use ledger::History;
use planning::policy::Policy;
use privacy::Budget;
use publication::Period;

use crate::run::execution::executor;

/// What is left of a period for releases: questions have a separate reserve.
#[must_use]
pub fn left_for_products(history: &History, period: Period, policy: &Policy) -> Budget {
    let period = period.to_string();
    let caps = executor::caps_of_products(history, &period, (policy.caps, policy.reserve));
    let year = policy.caps_year.map(|it| history.year(&period, [policy.caps, it], None).left());
    history.accountant(&period, caps, None).left().least(year.unwrap_or(Budget::MAX))
}
