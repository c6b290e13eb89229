//! `quorate exclusions`: the list of the people, places and sites that are never counted.

use std::path::Path;

use access::Happened;
use clap::Subcommand;
use error::Result;
use planning::policy::Policy;
use serde_json::{Value, json};
use support::thousands;
use vault::Vault;
use vault::exclusions::{Decision, ExclusionList, MassChange};
use vault::instance::Instance;
use vault::markings::Concerned;

use crate::command::decide::{Deciding, note, with_run};
use crate::command::user::{accounts, officer};
use crate::output::Output;

/// What to do with the list of exclusions.
#[derive(Subcommand)]
pub enum Exclusions {
    /// Show what the list has, whether it holds, which mass changes wait for an officer, and which releases are older than a sensitive place or site.
    Show,
    /// Make the list hold in a data folder that was copied back. `restore` and every load do that too.
    Apply,
    /// Decide, as an officer, that a mass change of objections or consent is right. Without an id: that people are counted
    /// again, although the list was lost or a file with objections cannot be loaded.
    Confirm {
        /// The mass change, as `show` names it.
        id: Option<String>,
        #[command(flatten)]
        deciding: Deciding,
    },
    /// Decide, as an officer, that a mass change was an error of its files. Load the right ones first.
    Reject {
        /// The mass change, as `show` names it.
        id: String,
        #[command(flatten)]
        deciding: Deciding,
    },
}

impl Exclusions {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        if !matches!(self, Self::Show) {
            ingest::exclusions::apply(&instance)?;
        }
        match self {
            Self::Show | Self::Apply => {}
            Self::Confirm { id: None, deciding } => confirm_list(&instance, &deciding)?,
            Self::Confirm { id: Some(id), deciding } => {
                decide(&instance, &id, Decision::Confirm, &deciding)?;
            }
            Self::Reject { id, deciding } => decide(&instance, &id, Decision::Reject, &deciding)?,
        }
        show(&instance, output)
    }
}

fn confirm_list(instance: &Instance, deciding: &Deciding) -> Result<()> {
    Output::note(
        "you decide that people are counted again; whoever objected and is not on the list is counted too",
    );
    let accounts = accounts(instance)?;
    let officer = officer(&accounts, &deciding.by)?;
    with_run(instance, &Policy::read(instance)?, |run| {
        run.confirm_exclusions(&officer, &deciding.reason)
    })?;
    note(&accounts, Happened::Approved, &officer, "list of exclusions")
}

fn decide(instance: &Instance, id: &str, decision: Decision, deciding: &Deciding) -> Result<()> {
    let vault = Vault::open(instance)?;
    let change = vault.mass_changes().find(|change| change.id == id);
    if let Some(change) = change {
        Output::note(&format!("you decide on this change: {change}"));
    }
    let accounts = accounts(instance)?;
    let officer = officer(&accounts, &deciding.by)?;
    with_run(instance, &Policy::read(instance)?, |run| {
        ingest::exclusions::decide(instance, id, decision, || {
            run.record_mass_decision(&officer, decision, &deciding.reason)
        })
    })?;
    let what = match decision {
        Decision::Confirm => format!("mass change {id}"),
        Decision::Reject => format!("rejection of mass change {id}"),
    };
    note(&accounts, Happened::Approved, &officer, &what)?;
    match (decision, change.is_some_and(|change| change.kind.counts_fewer())) {
        (Decision::Confirm, true) => {
            Output::note("confirmed; the next `quorate purge` deletes the rows");
        }
        (Decision::Confirm, false) => Output::note("confirmed; the list can now be loaded"),
        (Decision::Reject, true) => {
            Output::note("rejected; those whom the newest files no longer name are counted again");
        }
        (Decision::Reject, false) => Output::note("rejected; deliver the right list"),
    }
    Ok(())
}

fn show(instance: &Instance, output: &Output) -> Result<()> {
    let vault = Vault::open(instance)?;
    let entries = ExclusionList::read(instance, &vault)?.entries;
    let settled = &entries.people.settled;
    let numbers = || settled.objectors.values().filter(|objector| !objector.is_account);
    let by_request = numbers().filter(|objector| objector.is_request).count();
    let in_files =
        numbers().filter(|objector| !objector.is_request && objector.ends.is_none()).count();
    let concerned = Concerned::since(instance, 0)?;
    let by_month = || {
        let names = settled.months.iter().map(|(month, names)| (month, names.objections.len()));
        names.filter(|(_, names)| *names > 0)
    };
    let months: Vec<_> =
        by_month().map(|(month, names)| json!({ "month": month, "names": names })).collect();
    let changes: Vec<_> = vault.mass_changes().map(change_as_json).collect();
    let value = json!({
        "state": vault.list_state(), "objectors": by_request, "objectors_in_files": in_files,
        "withdrawals": settled.withdrawals.len(), "months": months, "mass_changes": changes,
        "places": entries.places, "sites": entries.sites, "concerned": concerned,
    });
    output.result(&value, || {
        let mut lines = vec![
            format!("numbers that objected for good or were erased: {}", thousands(by_request)),
            format!("numbers that object in your files: {}", thousands(in_files)),
            format!(
                "numbers and accounts with a withdrawal of consent: {}",
                thousands(settled.withdrawals.len())
            ),
        ];
        lines.extend(by_month().map(|(month, names)| {
            format!("numbers and accounts of objectors in {month}: {}", thousands(names))
        }));
        lines.push(format!("sensitive places: {}", thousands(entries.places.len())));
        lines.push(format!(
            "sites that you marked as sensitive: {}",
            thousands(entries.sites.len())
        ));
        lines.extend(entries.sites.iter().map(|domain| format!("  {domain}")));
        lines.extend(concerned.notice());
        lines.extend(vault.mass_changes().map(|change| {
            format!("mass change {}: {change}\n  next: {}", change.id, change.choices())
        }));
        lines.push(state_in_words(&vault));
        lines.join("\n")
    })
}

fn change_as_json(change: &MassChange) -> Value {
    json!({
        "id": change.id, "kind": change.kind, "month": change.month, "noticed": change.noticed,
        "people": change.people, "among": change.among, "retracted": change.retracted,
        "deadline": change.deadline(),
    })
}

/// Applies the list to a folder that may be older than it, and says whether people are counted.
pub fn apply(instance: &Instance) -> Result<String> {
    ingest::exclusions::apply(instance)?;
    Ok(state_in_words(&Vault::open(instance)?))
}

fn state_in_words(vault: &Vault) -> String {
    match vault.list_state().obstacle() {
        Some(obstacle) => format!("{}\nnext: {}", obstacle.cause, obstacle.remedy),
        None => "every objection, erasure, sensitive place and marked site on the list of exclusions holds".to_owned(),
    }
}
