//! `quorate exclusions`: the list of the people, places and sites that are never counted.

use std::path::Path;

use access::Happened;
use clap::Subcommand;
use error::Result;
use planning::policy::Policy;
use serde_json::json;
use vault::Vault;
use vault::exclusions::ExclusionList;
use vault::instance::Instance;
use vault::markings::Concerned;

use crate::command::decide::{Deciding, note, with_run};
use crate::command::thousands;
use crate::command::user::{accounts, officer};
use crate::output::Output;

/// What to do with the list of exclusions.
#[derive(Subcommand)]
pub enum Exclusions {
    /// Show what the list has, whether it holds, and which releases are older than a sensitive place or site.
    Show,
    /// Make the list hold in a data folder that was copied back. `restore` and every load do that too.
    Apply,
    /// Decide, as an officer, that people are counted again although the list was lost.
    Confirm(Deciding),
}

impl Exclusions {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        if !matches!(self, Self::Show) {
            ingest::exclusions::apply(&instance)?;
        }
        if let Self::Confirm(Deciding { by, reason }) = self {
            Output::note(
                "you decide that people are counted again; whoever objected and is not on the list is counted too",
            );
            let accounts = accounts(&instance)?;
            let officer = officer(&accounts, &by)?;
            with_run(&instance, &Policy::read(&instance)?, |run| {
                run.confirm_exclusions(&officer, &reason)
            })?;
            note(&accounts, Happened::Approved, &officer, "list of exclusions")?;
        }
        show(&instance, output)
    }
}

fn show(instance: &Instance, output: &Output) -> Result<()> {
    let vault = Vault::open(instance)?;
    let entries = ExclusionList::read(instance, &vault)?.entries;
    let concerned = Concerned::since(instance, 0)?;
    let months = entries.objections.iter();
    let months: Vec<_> =
        months.map(|(month, names)| json!({ "month": month, "names": names.len() })).collect();
    let value = json!({
        "state": vault.list_state(), "objectors": entries.objectors.len(), "months": months,
        "places": entries.places, "sites": entries.sites, "concerned": concerned,
    });
    output.result(&value, || {
        let mut lines = vec![format!(
            "numbers that objected for good or were erased: {}",
            thousands(entries.objectors.len())
        )];
        lines.extend(entries.objections.iter().map(|(month, names)| {
            format!("numbers and accounts of objectors in {month}: {}", thousands(names.len()))
        }));
        lines.push(format!("sensitive places: {}", thousands(entries.places.len())));
        lines.push(format!(
            "sites that you marked as sensitive: {}",
            thousands(entries.sites.len())
        ));
        lines.extend(entries.sites.iter().map(|domain| format!("  {domain}")));
        lines.extend(concerned.notice());
        lines.push(state_in_words(&vault));
        lines.join("\n")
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
