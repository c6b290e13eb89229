//! `quorate agreement`: what partners agreed to, as it is written down.

use std::fmt::Write;
use std::path::Path;

use clap::Subcommand;
use engine::policy::Policy;
use engine::run::{Checked, Proposal, agreements};
use engine::{Clock, Error, Instance, Result, SystemClock};
use error::Code;
use serde_json::{Value, json};

use crate::command::decide::Deciding;
use crate::output::Output;

/// What to do with agreements.
#[derive(Subcommand)]
pub enum Agreement {
    /// Approve an agreement as it is written now; one with a public authority needs two officers.
    Approve {
        /// The partner.
        partner: String,
        #[command(flatten)]
        deciding: Deciding,
    },
    /// Check that each file in `agreements/` is readable, has not expired, and names places and products that exist.
    Check,
}

impl Agreement {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let policy = Policy::read(&instance)?;
        if let Self::Approve { partner, deciding } = self {
            return deciding.approve((&instance, &policy), Proposal::Agreement(&partner), output);
        }
        let all = agreements(&instance, &policy)?;
        let today = instance.zone().to_datetime(SystemClock.now()).date();
        let wrong = all.iter().filter_map(|it| it.wrong(today));
        let wrong: Vec<String> = wrong.map(|it| it.to_string()).collect();
        if wrong.is_empty() {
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

fn described(of: &Checked) -> Value {
    let expires = of.agreement.as_ref().ok().map(|it| it.expires.to_string());
    json!({ "file": of.file.display().to_string(), "expires": expires })
}

fn text(all: &[Checked]) -> String {
    if all.is_empty() {
        return "no agreements yet: agreements/PARTNER.toml, see docs/serving.md".to_owned();
    }
    let mut text = String::new();
    for it in all {
        let expires = it.agreement.as_ref().map_or(String::new(), |it| it.expires.to_string());
        let _ = writeln!(text, "{}: valid until {expires}", it.file.display());
    }
    text
}
