//! Checks that the data which a product's plan measures was loaded: decided before a charge, and never from rows.
//!
//! Checks which days are sealed and which attributes the loaded files have. A release without a day, with fewer days
//! than the policy requires, or by homes or ages that no record contains, would cost everybody and say nothing.

use std::collections::BTreeSet;

use error::Code;
use jiff::civil::Date;
use publication::dimension::Dimension;
use publication::model::Reads;
use publication::{Measure, Period, View};

use error::{Error, Result};
use planning::plan::{Family, PrivatePlan};
use planning::policy::{Approval, ProductPolicy};
use vault::instance::Instance;
use vault::{LeftOut, Snapshot, Vault, WhyLeftOut};

/// Columns of the customer record that give a home, and an age.
const HOME: [&str; 1] = ["postcode"];
const AGE: [&str; 1] = ["birth_year"];

/// Refuses a plan that could publish nothing.
///
/// # Errors
/// `I53` saying what is missing and what to do; a fault when the vault cannot be read.
pub fn check(
    instance: &Instance,
    own: &ProductPolicy,
    (plan, snapshot): (&PrivatePlan, &Snapshot),
) -> Result<()> {
    let (product, period) = (own.product.name, snapshot.period);
    let missing = |what: String| Error::input(Code::I53, what).at(instance.vault_dir().display());
    if plan.view != View::Subscriber {
        let loaded = snapshot.days(plan.view).len();
        let lacks_web = plan.view.is_of_web() && snapshot.days(View::Visit).is_empty();
        let class = if lacks_web { "web" } else { "events" };
        let least = own.days.unwrap_or(1).max(1);
        if let Some(remedy) =
            snapshot.without_stays(plan.view).filter(|_| loaded < usize::from(least))
        {
            let of = period.days().count();
            let what =
                format!("{product} needs stays, and {loaded} of {of} days of {period} have them");
            return Err(missing(what).allowed(format!("{least} or more")).remedy(remedy));
        }
        if plan.view == View::Activity {
            let told = Vault::open(instance)?.attributes(period).unwrap_or_default();
            let column = |it: &Family| {
                if it.service() == Some(Measure::Megabytes) { "bytes" } else { "type" }
            };
            let lacking =
                plan.families.iter().map(column).find(|it| loaded == 0 || !told.contains(*it));
            if let Some(column) = lacking {
                return Err(missing(format!("{product} needs the column `{column}` of events, and no load of {period} had it"))
                    .allowed("events that were loaded with `type` for calls and texts, and `bytes` for data")
                    .remedy("name it in the mapping, and load the days again with `quorate ingest --replace DAYS`; or remove its families from the policy file; nothing was charged"));
            }
        }
        let (linked, needed) =
            (snapshot.stays.months_linked.unwrap_or_default(), plan.view.earlier_months());
        if linked < needed {
            return Err(missing(format!("{product} needs the homes of the {needed} months before {period}, and has those of {linked}"))
                .allowed("twelve consecutive months with stays, each with its customer record loaded under `link_months = 13`")
                .remedy("release it for a later month; nothing was charged"));
        }
        if loaded == 0 {
            // A snapshot lacks doubtful days too, and loading them again would not help.
            check_decided(&Vault::open(instance)?, plan.view, period)?;
            return Err(missing(format!("{product} needs `{class}`, and no day of {period} is loaded for it"))
                .allowed("at least one loaded day")
                .remedy(format!("load files of the class `{class}`: `quorate vault show` lists the days; nothing was charged")));
        }
    }
    if plan.view == View::Inbound && !Vault::open(instance)?.record(period).keeps_visitors {
        return Err(missing(format!("{product} needs SIMs from abroad, and no load of {period} kept them"))
            .allowed("events that were loaded with `keep_visitors = true` in their mapping")
            .remedy("set it, and load the days again with `quorate ingest --replace DAYS`; nothing was charged"));
    }
    if plan.view.has_domestic_journeys() && snapshot.geography.lads.len() < 2 {
        return Err(missing(format!(
            "{product} needs journeys between local authorities, and the geography has only one"
        ))
        .remedy(format!(
            "use a wider geography, or run `quorate policy remove {product}`; nothing was charged"
        )));
    }
    let by: BTreeSet<Dimension> = plan.marginals().flat_map(|it| it.1.by.clone()).collect();
    let is_by_home = by.iter().any(|it| it.is_home() || *it == Dimension::HomeDistance);
    let needs = [
        ("home", is_by_home && !snapshot.has_night_homes(), &HOME[..]),
        ("age", by.contains(&Dimension::AgeBand), &AGE[..]),
    ];
    if needs.iter().all(|it| !it.1) {
        return Ok(());
    }
    let Some(told) = Vault::open(instance)?.attributes(period) else { return Ok(()) };
    for (what, is_needed, columns) in needs {
        if is_needed && !columns.iter().any(|it| told.contains(*it)) {
            return Err(missing(format!(
                "tables of {product} use {what}, which no loaded record contains"
            ))
            .allowed(format!("a customer record with {}", columns.join(" or ")))
            .remedy(format!(
                "load one, or remove the tables by {what} from the policy file of {product}; nothing was charged"
            )));
        }
    }
    Ok(())
}

/// Refuses a month with a doubtful day that a view would read: only the operator leaves a day out of a release.
pub(crate) fn check_decided(vault: &Vault, view: View, period: Period) -> Result<()> {
    let is_read = |class: &str| match view.facts().reads {
        Reads::People => false,
        Reads::Web => class == "web",
        Reads::StaysAndWeb => true,
        _ => class == "events",
    };
    for LeftOut { class, day, why } in
        vault.days_left_out().filter(|left| period.contains(left.day) && is_read(left.class))
    {
        if let WhyLeftOut::Doubtful(doubt) = why {
            return Err(Error::input(Code::I53, format!("{class}: {day} {doubt}")).remedy(format!(
                "correct the day, count it with `quorate days accept {day}`, or leave it out with `quorate days skip {day}`; nothing was charged"
            )));
        }
    }
    Ok(())
}

/// Refuses a month with fewer days than the product asks for; where officers approve, it asks for all that have passed.
///
/// # Errors
/// `I53` in that case.
pub fn check_days(
    (own, approval): (&ProductPolicy, Approval),
    snapshot: &Snapshot,
    today: Date,
) -> Result<()> {
    let (product, period) = (own.product.name, snapshot.period);
    let (loaded, of) = (snapshot.days(own.product.view).len(), period.days().count());
    let least = match (own.days, approval) {
        (Some(days), _) => usize::from(days).min(of),
        (None, Approval::Officers) => period.days().filter(|it| *it < today).count(),
        (None, Approval::None) => 0,
    };
    if own.product.view == View::Subscriber || own.product.is_series() || loaded >= least {
        return Ok(());
    }
    Err(Error::input(
        Code::I53,
        format!("only {loaded} of {of} days of {period} are loaded for {product}"),
    )
    .allowed(format!("{least} days or more (`days_at_least` in the policy file of {product})"))
    .remedy("load the other days, or accept fewer with --partial; nothing was charged"))
}
