//! What fills the texts, in Markdown.

use std::collections::{BTreeMap, BTreeSet};

use access::Agreement;
use ledger::History;
use privacy::{Budget, conversion};

use super::{Quarter, Transparency, transparency};
use crate::law::TECHNIQUES;
use crate::run::agreements;
use error::Result;
use pages::report::bound;
use planning::policy::{self, Approval, Policy};
use vault::Vault;
use vault::instance::Instance;

/// The texts of slots, by name.
pub(super) type Slots = BTreeMap<&'static str, String>;

/// Every slot of every text.
pub(super) fn of(
    instance: &Instance,
    policy: &Policy,
    history: &History,
    quarter: Option<Quarter>,
) -> Result<Slots> {
    let (own, retention) = (&policy.safeguards, instance.config.retention);
    let year = policy::times(policy.caps, 12)
        .unwrap_or(Budget::MAX)
        .least(policy.caps_year.unwrap_or(Budget::MAX));
    let products = policy.products.iter().map(|it| {
        let (name, every) = (it.product.name, it.schedule.every.name());
        let kind = stated(own.purposes.get(name).map(|it| it.words()), &format!("purposes.{name}"));
        [
            name.to_owned(),
            it.product.summary.to_owned(),
            it.purpose.clone(),
            kind,
            format!("once a {every}"),
        ]
    });
    let safes = own.five_safes().map(|(key, text)| [key.replace('_', " "), stated(text, key)]);
    let confirmed = |is: bool, key: &str| stated(is.then_some("confirmed"), key);
    let all = agreements(instance, policy)?.into_iter().filter_map(|it| it.agreement.ok());
    let approval = match policy.approval {
        Approval::None => {
            "No officer has to approve a release: anybody who can run the program can release."
        }
        Approval::Officers => {
            "A data protection officer approves each release before it is run, and checks its values before it is \
             published. The first release of a product needs two officers."
        }
    };
    let mut slots = Slots::from([
        ("controller", stated(own.controller.as_deref(), "controller")),
        ("contact", stated(own.contact.as_deref(), "contact")),
        ("responsible", stated(own.responsible.as_deref(), "responsible")),
        ("transparency_url", stated(own.transparency_url.as_deref(), "transparency_url")),
        ("objections_url", stated(own.objections_url.as_deref(), "objections_url")),
        ("no_decisions", confirmed(own.no_decisions_about_people, "no_decisions_about_people")),
        ("no_distress", confirmed(own.no_substantial_distress, "no_substantial_distress")),
        ("five_safes", table(["safe", "how"], safes)),
        ("dpia", policy.dpia.clone()),
        ("policy", policy.hash.clone()),
        ("floor", policy.floor.people().to_string()),
        ("month", loss(policy.caps)),
        ("year", loss(year)),
        ("approval", approval.to_owned()),
        (
            "products",
            table(["product", "content", "purpose", "kind of purpose", "released"], products),
        ),
        (
            "techniques",
            table(
                ["step", "term in ISO/IEC 20889"],
                TECHNIQUES.map(|it| [it.0, it.1].map(str::to_owned)),
            ),
        ),
        ("rows_days", retention.rows.to_string()),
        (
            "stays",
            stays(retention.stays.min(retention.rows), retention.stays > 0)
                + &more_kept(instance, policy)?,
        ),
        ("people_days", retention.people.to_string()),
        ("reports_days", retention.reports.to_string()),
        ("sources", sources(&Vault::open(instance)?)),
        ("recipients", recipients(all)),
    ]);
    slots.extend(crate::law::profile::slots(&*instance.country_settings()?));
    slots.extend([("briefs", briefs(policy, history))]);
    slots.extend(report(&transparency(instance, policy, history, quarter)?));
    Ok(slots)
}

/// What is kept beside stays, where the operator has asked for it.
fn more_kept(instance: &Instance, policy: &Policy) -> Result<String> {
    let homes = " Although the key changes each month, we carry the area where each person sleeps from month to month, \
                 for 13 months, to count moves of house.";
    let activity = " For each district and hour we also store a person's number of calls and texts, and the volume of data.";
    let is_active =
        Vault::open(instance)?.manifest().periods.values().any(|it| !it.activity.is_empty());
    let is_released =
        policy.products.iter().any(|listed| listed.product.properties().sums_services);
    let kept = [(policy.links_months, homes), (is_active || is_released, activity)];
    Ok(kept.into_iter().filter(|it| it.0).map(|it| it.1).collect())
}

/// What is kept of stays, which are finer than any other record.
fn stays(days: u16, are_kept: bool) -> String {
    if !are_kept {
        return "We do not store the masts or antennas that a phone used.".to_owned();
    }
    format!(
        "We also store which antenna of which mast each phone used, and when, to 5 minutes, for {days} days after the end \
         of the month. An antenna serves one direction from its mast, or a single street or building. From that we infer \
         stays and trips, and where people sleep and work. For a phone abroad we store the country instead."
    )
}

/// What public authorities may be told about events, and all that they ever were.
fn briefs(policy: &Policy, history: &History) -> String {
    let venues: Vec<String> = policy.event_venues().into_iter().map(|it| it.name).collect();
    let mut text = if venues.is_empty() {
        "Our policy allows public authorities no figures about single events.".to_owned()
    } else {
        format!(
            "Two officers may give a public authority the attendance, build-up and home authorities of a past event at: {}.",
            venues.join("; ")
        )
    };
    for it in crate::run::public_briefs(history) {
        text += &format!(
            " The brief of {} at {} was released on {}.",
            it.day, it.venue, it.released_on
        );
    }
    text
}

/// The slots of the transparency report.
fn report(of: &Transparency) -> [(&'static str, String); 6] {
    let number = |it: Option<u64>| it.map_or_else(|| "-".to_owned(), |it| it.to_string());
    let releases = of.releases.iter().map(|it| {
        [
            it.id.clone(),
            it.stage.word().to_owned(),
            number(it.cells_published),
            number(it.cells_not_published),
        ]
    });
    let months = of.months.iter().map(|it| {
        let epsilon = it.epsilon.map_or_else(|| "-".to_owned(), bound);
        [
            it.period.clone(),
            it.rho.clone(),
            epsilon,
            format!("{:.1e}", it.epsilon_delta),
            it.questions.to_string(),
        ]
    });
    let classes = of.recipients.iter().map(|(class, count)| [class.clone(), count.to_string()]);
    let projects =
        of.projects.iter().map(|it| [&it.title, &it.accreditation, &it.expires].map(String::clone));
    let until = if of.quarter.is_some() { "" } else { ", until the last quarter ended" };
    let events = [
        (format!("downloads by recipients{until}"), of.downloads),
        ("releases corrected".to_owned(), of.corrections),
        ("releases withdrawn".to_owned(), of.withdrawals),
        (format!("releases that an officer refused to publish{until}"), of.rejections),
        (format!("emergency stops{until}"), of.freezes),
    ];
    [
        ("quarter", of.quarter.clone().unwrap_or_else(|| "all time".to_owned())),
        (
            "releases",
            table(["release", "state", "groups published", "groups not published"], releases),
        ),
        ("months", table(["month", "ρ", "ε", "at δ", "questions"], months)),
        ("classes", table(["kind of organisation", "number"], classes)),
        ("projects", table(["project", "accreditation", "until"], projects)),
        ("events", table(["event", "number"], events.map(|it| [it.0, it.1.to_string()]))),
    ]
}

/// The sources that were loaded, with their lawful bases.
fn sources(vault: &Vault) -> String {
    let loaded = vault.manifest().periods.values().flat_map(|it| &it.loaded);
    let row = |it: &vault::manifest::Loaded| {
        let notice = it.basis.notice.clone().unwrap_or_else(|| "-".to_owned());
        [it.mapping.clone(), it.basis.lawful.clone(), it.basis.document.clone(), notice]
    };
    table(
        ["source", "lawful basis", "document", "privacy notice"],
        loaded.map(row).collect::<BTreeSet<_>>(),
    )
}

fn recipients(all: impl Iterator<Item = Agreement>) -> String {
    let row = |it: Agreement| {
        let open = |key: &str| format!("[to complete: `{key}` in its agreement]");
        let chain: Vec<&str> = it.chain.iter().map(|it| it.partner.as_str()).collect();
        [
            it.partner.to_string(),
            it.class().to_owned(),
            it.purposes.join(", "),
            it.products.join(", "),
            it.terms.identification.clone().unwrap_or_else(|| open("identification")),
            it.terms.licence.as_ref().map_or_else(|| open("licence"), |it| it.name.clone()),
            if chain.is_empty() { "us".to_owned() } else { chain.join(", from ") },
            it.expires.to_string(),
        ]
    };
    let head = [
        "recipient",
        "class",
        "purposes",
        "products",
        "means of identification",
        "licence",
        "receives from",
        "until",
    ];
    table(head, all.map(row))
}

/// A privacy loss in both currencies.
fn loss(budget: Budget) -> String {
    let delta = policy::at(budget);
    let epsilon = conversion::epsilon(budget, delta)
        .map(|it| format!(", that is ε = {} at δ = {delta:.1e}", bound(it)));
    format!("ρ = {}{}", budget.rho, epsilon.unwrap_or_default())
}

/// What the policy states, or a mark that names its key.
fn stated(text: Option<&str>, key: &str) -> String {
    let text = text.filter(|it| !it.trim().is_empty());
    text.map_or_else(
        || format!("[to complete: `{key}` under safeguards in the policy]"),
        str::to_owned,
    )
}

fn table<const N: usize>(head: [&str; N], rows: impl IntoIterator<Item = [String; N]>) -> String {
    let line = |row: [String; N]| {
        format!("| {} |", row.map(|it| it.replace('|', "\\|").replace('\n', " ")).join(" | "))
    };
    let rows: Vec<String> = rows.into_iter().map(line).collect();
    if rows.is_empty() {
        return "None.".to_owned();
    }
    format!("| {} |\n|{}\n{}", head.join(" | "), "---|".repeat(N), rows.join("\n"))
}
