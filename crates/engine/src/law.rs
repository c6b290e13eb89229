//! Duties of the law that the program can check on an instance by itself: `quorate check law`.
//!
//! Each rule inspects the policy, the agreements, the vault, the ledger or what was published, and reports violations.
//! A duty without a rule here is not checked. Each rule has a section of docs/law.md. Source: governance §3, §5, §6.

mod accountability;
pub(crate) mod profile;

use std::collections::BTreeMap;

use access::Agreement;
use jiff::civil::Date;
use ledger::disk::Machine;
use ledger::{BOTH, History, Record, State};
use publication::Publication;

pub use self::accountability::TECHNIQUES;
use crate::evidence::Current;
use crate::publish;
use crate::run::agreements;
use error::Result;
use planning::policy::{Approval, Policy};
use planning::product;
use vault::Vault;
use vault::books::read_ledger;
use vault::exclusions::{ChangeKind, MassChange};
use vault::instance::Instance;
use vault::manifest::PeriodRecord;

/// A duty that can be checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rule {
    /// Its code, e.g. `G1`.
    pub code: &'static str,
    /// What must hold.
    pub title: &'static str,
    /// Where the duty comes from.
    pub source: &'static str,
}

/// All rules, in their order, with their sources in the United Kingdom.
pub const RULES: [Rule; 16] = [
    rule(
        "G1",
        "Everything that is loaded has a lawful basis, and people were informed",
        "PECR 8(1), 14(2), 14(3)",
    ),
    rule(
        "G2",
        "People who object are known in every month",
        "PECR 7(4), 14(4); UK GDPR article 21",
    ),
    rule(
        "G3",
        "Nothing is stored beyond its retention period",
        "PECR 7(1); UK GDPR article 5(1)(e)",
    ),
    rule("G4", "An impact assessment covers the releases", "UK GDPR article 35"),
    rule(
        "G5",
        "Attacks on this policy and program were tried, and are documented",
        "ICO, anonymisation guidance",
    ),
    rule("G6", "Officers approve releases, and there are two", "ICO, accountability framework"),
    rule(
        "G7",
        "People's requests can be answered, and their receipts are in the ledger",
        "UK GDPR articles 15, 17, 21",
    ),
    rule(
        "G8",
        "Every product has a statistical or research purpose, with safeguards",
        "UK GDPR articles 84A to 84C",
    ),
    rule(
        "G9",
        "The Five Safes are stated, and every recipient is assessed",
        "ONS, Five Safes; C-413/23 P",
    ),
    rule(
        "G10",
        "Every published group has 50 people or more",
        "ONS and UK LLC, output disclosure control",
    ),
    rule(
        "G11",
        "Research projects are accredited, and listed in public",
        "Digital Economy Act 2017, section 71",
    ),
    rule(
        "G12",
        "A public authority has tried the twin, and two officers approved its agreement",
        "Investigatory Powers Act 2016, section 11",
    ),
    rule("G13", "Every release states its privacy loss and whom it protects", "NIST SP 800-226"),
    rule("G14", "Every published table is protected by the stated techniques", "ISO/IEC 20889"),
    rule(
        "G15",
        "The transparency record names who is responsible",
        "Algorithmic Transparency Recording Standard",
    ),
    rule(
        "G16",
        "People are told where to read the report and where to object",
        "UK GDPR articles 13, 21(4)",
    ),
];

const fn rule(code: &'static str, title: &'static str, source: &'static str) -> Rule {
    Rule { code, title, source }
}

/// A rule and its violations; it holds when there are none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The rule.
    pub rule: Rule,
    /// The violations, one per line.
    pub wrong: Vec<String>,
}

/// Checks every rule on an instance that has the given number of appointed officers who may log in; `expired` is what a purge
/// would remove, a line each, and `evidence` is that of the running program. Agreements that have expired `today` are left out.
///
/// # Errors
/// A fault when something cannot be inspected: a rule that cannot be checked does not hold.
pub fn check(
    instance: &Instance,
    policy: &Policy,
    officers: usize,
    expired: Vec<String>,
    evidence: &Current,
    today: Date,
) -> Result<Vec<Finding>> {
    let (vault, history) = (Vault::open(instance)?, read_ledger(instance)?);
    let periods = &vault.manifest().periods;
    let agreements = agreements(instance, policy)?.into_iter().filter_map(|it| it.agreement.ok());
    let agreements: Vec<Agreement> = agreements.filter(|it| today <= it.expires).collect();
    let published = published(instance, &history)?;
    let wrong = [
        uninformed(periods),
        [without_objections(periods), unheeded(&vault, today)].concat(),
        expired.into_iter().map(|it| format!("{it}; `quorate purge` removes them")).collect(),
        unassessed(policy, instance.config.synthetic),
        evidence.unmet(policy, instance.config.synthetic).into_iter().collect(),
        unapproved(policy, officers),
        accountability::unanswerable(instance, (&vault, &history), today)?,
        accountability::without_purpose(policy),
        accountability::unsafe_parts(&policy.safeguards, &agreements),
        small(&published),
        accountability::unaccredited(&agreements, today),
        authorities(&history, &agreements),
        unstated(&published),
        published.iter().flat_map(|it| accountability::unprotected(&it.manifest)).collect(),
        accountability::anonymous(&policy.safeguards),
        accountability::untold(&policy.safeguards),
    ];
    let law = instance.country_settings()?.law;
    let rules =
        RULES.map(|rule| Rule { source: profile::source(law, rule.code, rule.source), ..rule });
    Ok(rules.into_iter().zip(wrong).map(|(rule, wrong)| Finding { rule, wrong }).collect())
}

/// The published releases of products.
fn published(instance: &Instance, history: &History) -> Result<Vec<Publication>> {
    let products =
        history.charges().into_iter().filter(|it| product::named(it.charge.subject.name()).is_ok());
    let published = products.filter_map(|it| match it.state {
        State::Published(own) => {
            Some((instance.releases_dir().join(own.release), own.manifest_hash))
        }
        State::Held(_) | State::Abandoned => None,
    });
    published.map(|(path, digest)| publish::read(&Machine, &path, &digest)).collect()
}

/// G1: files without a basis or a document, and months in which nobody was informed.
fn uninformed(periods: &BTreeMap<String, PeriodRecord>) -> Vec<String> {
    let is_blank = |it: &str| it.trim().is_empty();
    let mut wrong = Vec::new();
    for (period, record) in periods {
        let files = record
            .loaded
            .iter()
            .filter(|it| is_blank(&it.basis.lawful) || is_blank(&it.basis.document));
        wrong.extend(files.map(|it| format!("{period}: {} has no lawful basis", it.file)));
        let told = |it: &Option<String>| it.as_deref().is_some_and(|it| !is_blank(it));
        if record.persons > 0 && !record.loaded.iter().any(|it| told(&it.basis.notice)) {
            wrong.push(format!("{period}: no file states by which notice people were informed"));
        }
    }
    wrong
}

/// G2: months with people and without any source of objections.
fn without_objections(periods: &BTreeMap<String, PeriodRecord>) -> Vec<String> {
    let unknown = periods.iter().filter(|it| it.1.persons > 0 && it.1.objections_as_of.is_none());
    unknown.map(|it| format!("{}: no list of objections was loaded", it.0)).collect()
}

/// G2: objections that could not be read, objectors who cannot be found, and rows that were kept past their deadline.
fn unheeded(vault: &Vault, today: Date) -> Vec<String> {
    let is_unheeded = |change: &&MassChange| {
        change.kind == ChangeKind::UnmatchedObjectors
            || change.deadline().is_some_and(|deadline| deadline < today)
    };
    let changes = vault.mass_changes().filter(is_unheeded);
    let changes = changes.map(|change| format!("mass change {} is undecided: {change}", change.id));
    changes.chain(vault.list_state().obstacle().map(|obstacle| obstacle.cause.to_owned())).collect()
}

/// G4: the assessment is still that of the example.
fn unassessed(policy: &Policy, is_synthetic: bool) -> Vec<String> {
    const EXAMPLE: &str = "DPIA-2026-001";
    if is_synthetic || policy.dpia != EXAMPLE {
        return Vec::new();
    }
    vec![format!(
        "policy.toml names {EXAMPLE}, the placeholder in a new instance; enter your own assessment"
    )]
}

/// G6: nobody approves, or one alone would approve everything.
fn unapproved(policy: &Policy, officers: usize) -> Vec<String> {
    let none = (policy.approval == Approval::None).then(|| {
        "approval = \"none\" in policy.toml: anyone who can run the program can release".to_owned()
    });
    let few = (officers < BOTH)
        .then(|| format!("{officers} appointed officers can log in; two are needed"));
    none.into_iter().chain(few).collect()
}

/// G10: published numbers under the quorum.
fn small(published: &[Publication]) -> Vec<String> {
    let is_small = |it: &&Publication| {
        let floor = i64::from(privacy::QUORUM);
        it.manifest.floor < privacy::QUORUM
            || it.sheet.rows.iter().any(|row| row.people.is_some_and(|it| it.value < floor))
    };
    let small = published.iter().filter(is_small);
    small.map(|it| format!("{}: a group has fewer than 50 people", it.manifest.id)).collect()
}

/// G12: agreements with public authorities that two officers did not approve, or that skipped the twin.
fn authorities(history: &History, agreements: &[Agreement]) -> Vec<String> {
    let mut wrong = Vec::new();
    for it in agreements.iter().filter(|it| it.authority) {
        let (partner, digest) = (it.partner.as_str(), it.digest());
        let (of, decisions) = (ledger::Step::of_agreement(partner), history.decisions());
        // Approvals that an older program recorded hold without an entry of the agreement.
        let is_approved = decisions.agreement(partner) == Some(digest.as_str())
            || history.entries().iter().any(|entry| {
                matches!(&entry.record, Record::Step(step) if step.of == of && step.hash == digest && decisions.approvals_of(step) >= BOTH)
            });
        if !is_approved {
            wrong.push(format!("{of}: two officers have not approved it"));
        }
        if it.terms.twin_evaluated.is_none() {
            wrong.push(format!("{of}: `twin_evaluated` is missing"));
        }
    }
    wrong
}

/// G13: releases without ε, δ or the unit of privacy.
fn unstated(published: &[Publication]) -> Vec<String> {
    let is_stated = |it: &Publication| {
        let own = &it.manifest;
        own.epsilon.is_finite()
            && own.epsilon > 0.0
            && own.epsilon_delta > 0.0
            && !own.unit.is_empty()
    };
    let unstated = published.iter().filter(|it| !is_stated(it));
    unstated.map(|it| format!("{}: its privacy loss is not stated", it.manifest.id)).collect()
}

#[cfg(test)]
mod tests {
    use reference::Geography;

    use super::*;
    use vault::manifest::{Basis, Loaded};

    fn month(basis: &str, notice: Option<&str>) -> BTreeMap<String, PeriodRecord> {
        let basis = Basis {
            lawful: basis.to_owned(),
            document: "LIA-1".to_owned(),
            notice: notice.map(str::to_owned),
        };
        let (mapping, hash, file) = ("web".to_owned(), String::new(), "web.csv".to_owned());
        let loaded = vec![Loaded { mapping, hash, file, attributes: None, rows: None, basis }];
        BTreeMap::from([(
            "2026-10".to_owned(),
            PeriodRecord { persons: 9, loaded, ..PeriodRecord::default() },
        )])
    }

    #[test]
    fn loaded_files_have_a_basis_and_people_were_informed() {
        assert!(uninformed(&month("consent", Some("v3"))).is_empty());
        assert_eq!(uninformed(&month(" ", Some("v3"))), ["2026-10: web.csv has no lawful basis"]);
        for notice in [None, Some(" ")] {
            assert_eq!(uninformed(&month("consent", notice)).len(), 1);
        }
    }

    #[test]
    fn whoever_objects_is_known_in_each_month() {
        let mut periods = month("consent", None);
        assert_eq!(without_objections(&periods), ["2026-10: no list of objections was loaded"]);
        for record in periods.values_mut() {
            record.objections_as_of = Some(jiff::Timestamp::UNIX_EPOCH);
        }
        assert!(without_objections(&periods).is_empty());
    }

    /// A release of one cell, whose manifest has these further keys.
    fn release(people: u32, stated: &serde_json::Value) -> [Publication; 1] {
        let mut manifest = serde_json::json!({
            "id": "", "product": "", "period": "", "snapshot": "", "unit": "a person", "floor": 50, "rho": "", "delta": "",
            "epsilon": 1.0, "epsilon_delta": 1e-9, "marginals": [], "cells_released": 1, "cells_in_code_list": 1,
            "plan_hash": "", "policy_hash": "", "code_hash": "", "ledger_entry": "", "created": "", "files": {},
        });
        manifest.as_object_mut().unwrap().extend(stated.as_object().unwrap().clone());
        let data =
            format!("level,people,people_lo,people_hi,status\nbase,{people},{people},99,A\n");
        let sheet = publication::Sheet::from_csv(data.as_bytes()).unwrap();
        [Publication {
            path: "".into(),
            manifest: serde_json::from_value(manifest).unwrap(),
            sheet,
            metrics: publication::Metrics::default(),
        }]
    }

    #[test]
    fn a_published_group_has_fifty_people() {
        let check = |people, floor: u32| {
            small(&release(people, &serde_json::json!({ "floor": floor }))).len()
        };
        assert_eq!([check(50, 50), check(49, 50), check(50, 49)], [0, 1, 1]);
    }

    #[test]
    fn a_release_states_its_loss_and_its_unit() {
        use serde_json::json;
        let stated = [
            json!({}),
            json!({ "epsilon": 0.0 }),
            json!({ "epsilon_delta": 0.0 }),
            json!({ "unit": "" }),
        ];
        assert_eq!(stated.map(|it| unstated(&release(50, &it)).len()), [0, 1, 1, 1]);
    }

    #[test]
    fn a_policy_names_its_assessment_and_who_approves() {
        let folder = tempfile::TempDir::new().unwrap();
        product::write_templates(folder.path()).unwrap();
        let mut policy = Policy::read_folder(folder.path(), Geography::built_in()).unwrap();
        assert_eq!((unassessed(&policy, false).len(), unassessed(&policy, true).len()), (1, 0));
        assert_eq!((unapproved(&policy, 1).len(), unapproved(&policy, 2).len()), (2, 1));
        policy.dpia = "DPIA-7".to_owned();
        policy.approval = Approval::Officers;
        assert!(unassessed(&policy, false).is_empty() && unapproved(&policy, 2).is_empty());
    }
}
