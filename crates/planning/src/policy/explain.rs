//! The policy in plain words, with the figures that follow from it.

use std::fmt::Write;

use privacy::{Budget, conversion};
use publication::Period;
use reference::Level;

use super::lines::{figures, lines};
use super::{Approval, Policy, ProductPolicy};
use error::Result;
use pages::report::bound;

/// Twelve and twenty-four months in addition to one: the cumulative cost of repeated releases.
const HORIZONS: [u64; 3] = [1, 12, 24];

/// The smallest δ at which ε is quoted, above what has been spent outright.
pub const DELTA_MARGIN: f64 = 1e-9;

/// What `policy` allows, for a protection officer to read.
///
/// # Errors
/// As [`Policy::read`], for a policy that was made by hand.
pub fn explain(policy: &Policy, period: Period) -> Result<String> {
    let mut text = match policy.approval {
        Approval::None => {
            "Approval: none. Anyone who can run this program on the data can release.\n".to_owned()
        }
        Approval::Officers => {
            "Approval: officers. One approves each release, two the first of a product; it is held until one of them publishes it.\n"
                .to_owned()
        }
    };
    let covered = if policy.coverage.is_empty() {
        format!("all of {}", policy.geography.name())
    } else {
        format!("{} {}", policy.geography.levels().plural(Level::Area), policy.coverage.join(", "))
    };
    let _ = writeln!(
        text,
        "Every published cell contains {} people or more. Covered: {covered}. Impact assessment: {}.",
        policy.floor.people(),
        policy.dpia
    );
    let _ = writeln!(
        text,
        "Budget of each person and month: rho {} and delta {}, of which {} is reserved for questions.\n",
        policy.caps.rho, policy.caps.delta, policy.reserve.rho
    );
    let _ = writeln!(text, "{}\n", questions(policy)?);
    text.push_str(
        "Complementary suppression: further cells are hidden until no sum of one release gives a smaller group\naway \
         (promise 5); the manifest says how many.\n\n",
    );
    let _ = writeln!(text, "Privacy loss if every month is spent in full:");
    let spent = |months: u64| {
        let years = policy.caps_year.and_then(|it| times(it, months.div_ceil(12)));
        Some((months, times(policy.caps, months)?.least(years.unwrap_or(Budget::MAX))))
    };
    for (months, budget) in HORIZONS.into_iter().filter_map(spent) {
        let delta = at(budget);
        if let Ok(epsilon) = conversion::epsilon(budget, delta) {
            let _ = writeln!(
                text,
                "  over {months:>2} months: epsilon {} at delta {delta:.1e}",
                bound(epsilon)
            );
        }
    }
    if let Some(Budget { rho, delta }) = policy.caps_year {
        let _ = writeln!(
            text,
            "Any twelve consecutive months are limited to rho {rho} and delta {delta}."
        );
    }
    text.push_str(
        "`quorate policy calendar` shows what the products and the reserve cost, month by month.\n",
    );
    if let Some((two, four)) = times(policy.caps, 2 * 2).zip(times(policy.caps, 4 * 4)) {
        let _ = writeln!(
            text,
            "A household is protected less than each member: a month costs two people together up to rho {}, four up \
             to rho {}, with a larger delta.",
            two.rho, four.rho
        );
    }
    text.push_str("Over a lifetime the loss has no limit; lower caps only slow its growth.\n");
    if policy.allocates() {
        text.push_str(
            "Products without prices share the budget anew each month, and small operators get fewer tables; the figures below \
             are those of this month.\n",
        );
    }
    for product in &policy.products {
        self::product(policy, product, period, &mut text)?;
    }
    Ok(text)
}

/// What a question gets, and how many of them a month pays for.
fn questions(policy: &Policy) -> Result<String> {
    let (own, reserve) = (&policy.questions, policy.reserve);
    let of_large = own.within_percent.filter(|_| own.within.is_none());
    let people = own.usual(policy.floor, reserve)?.half_width_95();
    let default = of_large.map_or_else(
        || format!("± {people:.0} people"),
        |percent| format!("± {percent} %, as far as a tenth of the reserve buys that,"),
    );
    Ok(format!(
        "Questions: counts are accurate to {default} unless the question says otherwise (quorate.within); ± {} at best.\n\
         A month's reserve pays for: {}.",
        own.within_at_least,
        own.affordable(reserve, reserve)
    ))
}

/// The δ at which ε is quoted: what was spent outright and a margin, rounded up to three digits.
#[must_use]
pub fn at(budget: Budget) -> f64 {
    let spent = conversion::delta_total(Budget { rho: privacy::Rho::ZERO, ..budget }, 1.0);
    let least = spent + DELTA_MARGIN;
    let rounded = format!("{:.2e}", least * 1.005).parse().unwrap_or(least);
    if rounded < least { least } else { rounded }
}

/// `months` times a budget; `None` on overflow.
#[must_use]
pub fn times(budget: Budget, months: u64) -> Option<Budget> {
    (0..months).try_fold(Budget::ZERO, |sum, _| sum.checked_add(budget))
}

fn product(policy: &Policy, own: &ProductPolicy, period: Period, text: &mut String) -> Result<()> {
    let plan = policy.outline(own.product.name, period, None)?;
    let cost = plan.cost()?;
    let _ = writeln!(text, "\n{}: {}", own.product.name, own.product.summary);
    let (purpose, every) = (&own.purpose, own.schedule.every.name());
    let _ = writeln!(
        text,
        "  Purpose: {purpose}. Cost: rho {}, delta {}, once a {every}.",
        cost.rho, cost.delta
    );
    text.push_str(&figures(&lines(&plan, None, None)?));
    Ok(())
}
