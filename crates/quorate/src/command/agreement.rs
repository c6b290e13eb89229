//! `quorate agreement`: what partners agreed to, as it is written down.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::path::Path;

use access::{Clients, DISCLOSURE, DataKind};
use clap::Subcommand;
use engine::run::{Checked, Proposal, agreements, of_access};
use error::{Code, Error, Result};
use planning::policy::Policy;
use query::Outlook;
use serde_json::{Value, json};
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;

use crate::command::decide::{Deciding, with_run};
use crate::output::Output;

/// What to do with agreements.
#[derive(Subcommand)]
pub enum Agreement {
    /// Approve an agreement as it is written now; a public authority or a new kind of partner needs two officers.
    Approve {
        /// The partner.
        partner: String,
        #[command(flatten)]
        deciding: Deciding,
    },
    /// Check that each file in `agreements/` is readable, has not expired, and names places and products that exist; say what each shows, and which questions it allows.
    Check,
    /// List the recipients: class, licence, means of identification, resale, downloads, and what has changed.
    List,
}

impl Agreement {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let policy = Policy::read(&instance)?;
        if let Self::Approve { partner, deciding } = self {
            let own = Clients::of(&instance.root).to_approve(&partner).map_err(of_access)?;
            deciding.approve((&instance, &policy), Proposal::Agreement(&own), output)?;
            return server::mirror::recall(&instance).map(drop);
        }
        if let Self::List = self {
            return list(&instance, &policy, output);
        }
        let all = agreements(&instance, &policy)?;
        let today = instance.zone().to_datetime(SystemClock.now()).date();
        let wrong = all.iter().filter_map(|it| it.wrong(today));
        let wrong: Vec<String> = wrong.map(|it| it.to_string()).collect();
        if wrong.is_empty() {
            let outlooks = with_run(&instance, &policy, |run| {
                let valid = all.iter().filter_map(|it| it.agreement.as_ref().ok());
                valid.map(|it| query::outlook(&run, it)).collect::<Result<Vec<_>>>()
            })?;
            let all: Vec<_> = all.into_iter().zip(outlooks).collect();
            let value: Vec<Value> = all.iter().map(described).collect();
            return output.result(&value, || text(&all));
        }
        let what = format!(
            "{} of {} agreements are invalid or have expired, and their partners are refused",
            wrong.len(),
            all.len()
        );
        let error = Error::check(Code::A06, what).excerpt(wrong.join("\n"));
        Err(error.remedy("correct the errors above, and check again"))
    }
}

fn list(instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
    let all = with_run(instance, policy, |run| run.recipients())?;
    let invalid = agreements(instance, policy)?.len().saturating_sub(all.len());
    if invalid > 0 {
        Output::note(&format!(
            "invalid agreements that are not listed: {invalid}; `quorate agreement check` says why"
        ));
    }
    output.result(&all, || {
        let mut text = if all.is_empty() { "no valid agreement".to_owned() } else { String::new() };
        for it in &all {
            let _ = writeln!(
                text,
                "{}: class {}, until {}, downloads: {}",
                it.partner, it.class, it.expires, it.downloads
            );
            let stated =
                |text: Option<&String>| text.map_or("not stated", String::as_str).to_owned();
            let lines = [
                ("products", it.products.join(", ")),
                ("purposes", it.purposes.join(", ")),
                ("contact", stated(it.contact.as_ref())),
                ("identification", stated(it.identification.as_ref())),
                ("licence", stated(it.licence.as_ref().map(|it| &it.name))),
                ("buys from", it.chain.join(", from ")),
                ("may resell to", it.resale.join(", ")),
                ("changed", it.changes.join("; ")),
                (
                    "approvals missing",
                    if it.missing > 0 { it.missing.to_string() } else { String::new() },
                ),
            ];
            for (name, value) in lines.iter().filter(|it| !it.1.is_empty()) {
                let _ = writeln!(text, "  {name:<18} {value}");
            }
        }
        text
    })
}

fn described((of, outlook): &(Checked, Outlook)) -> Value {
    let expires = of.agreement.as_ref().ok().map(|it| it.expires.to_string());
    json!({ "file": of.file.display().to_string(), "expires": expires, "outlook": outlook, "ask_about": asks_about(of) })
}

fn asks_about(checked: &Checked) -> BTreeSet<DataKind> {
    checked.agreement.as_ref().map_or_default(access::Agreement::asks_about)
}

fn text(all: &[(Checked, Outlook)]) -> String {
    if all.is_empty() {
        return "no agreements yet: `quorate partner add` writes one".to_owned();
    }
    let mut text = String::new();
    for (it, outlook) in all {
        let expires = it.agreement.as_ref().map_or(String::new(), |it| it.expires.to_string());
        let _ = writeln!(text, "{}: valid until {expires}; {outlook}", it.file.display());
        let kinds = asks_about(it);
        let questions = if kinds.is_empty() {
            "none".to_owned()
        } else {
            format!("about {}", DataKind::listed(&kinds))
        };
        let _ = writeln!(text, "  questions: {questions}");
    }
    format!("{text}\nUnder each agreement:\n{DISCLOSURE}")
}
