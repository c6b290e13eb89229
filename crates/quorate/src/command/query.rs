//! `quorate query`: a question in SQL, answered once or at a prompt.

use std::path::Path;

use access::{Happened, Name, Role, Trail};
use clap::Args;
use engine::policy::{Policy, Within};
use engine::run::{Partner, Party, Program, Run, of_access};
use engine::{Instance, Result};
use privacy::Budget;
use publication::Period;
use query::{Answer, Database, Paid, QuerySession, SnapshotCache};
use serde_json::{Value, json};

use crate::command::{PROGRAM, code_hash, thousands, waiting};
use crate::output::Output;
use crate::prompt;

/// Ask a question of the views, for a charge, or read released tables, for nothing.
#[derive(Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
pub struct Query {
    /// The question; without one a prompt is opened.
    sql: Option<String>,
    /// Ask as an analyst of this partner: its agreement applies, and the ledger records it with the charge. By default,
    /// the operator asks for itself.
    #[arg(long = "as", value_name = "PARTNER")]
    partner: Option<String>,
    /// The purpose of the question: one of those in the partner's agreement.
    #[arg(long, value_name = "PURPOSE", default_value = "", requires = "partner")]
    purpose: String,
    /// The month for questions that name no day, e.g. 2026-10; by default, the newest.
    #[arg(long, value_name = "PERIOD")]
    period: Option<String>,
    /// Show what would be measured and charged, without running the question.
    #[arg(long)]
    dry_run: bool,
    /// Print the answer as CSV.
    #[arg(long, conflicts_with = "dry_run")]
    csv: bool,
    /// Measure again, as a new charge, even if an answer for the same days exists.
    #[arg(long)]
    fresh: bool,
    /// The required accuracy: half the width of the 95 % interval, in people, e.g. 200 or '2% of 10000'. Lower accuracy costs less.
    #[arg(long, value_name = "PEOPLE")]
    within: Option<Within>,
    /// Read only released tables: nothing can be charged.
    #[arg(long)]
    released: bool,
}

/// What one statement came to, for people or for machines.
pub struct Said {
    /// The data.
    pub text: String,
    /// The same for machines.
    pub value: Value,
    /// What was charged and what is hidden, to be told beside the data.
    pub notes: Vec<String>,
}

impl Query {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let policy = Policy::read(&instance)?;
        let period = self.period.as_deref().map(str::parse::<Period>).transpose()?;
        let code_hash = code_hash()?;
        let run = Run {
            waiting: &waiting,
            pace: &server::pace,
            ..Run::new(&instance, &policy, Program { name: PROGRAM, digest: &code_hash })?
        };
        let database = if self.released { Database::Released } else { Database::Protected };
        let partner = match &self.partner {
            None => Partner::operator(),
            Some(name) => {
                let (role, partner) = (Role::Analyst, Name::new(name).map_err(of_access)?);
                let (purpose, partner) = (self.purpose.clone(), Some(partner));
                let party = Party { role, partner, purpose, questions: true };
                Partner::of(&instance, &policy, party)?
            }
        };
        let mut session =
            QuerySession::open(&run, &SnapshotCache::default(), (database, period), partner)?;
        session.fresh = self.fresh;
        session.planner.within = self.within;
        let trail = Trail::of(&instance.root);
        let Some(sql) = &self.sql else { return prompt::run(session, &instance, &trail) };
        let said = match (self.dry_run, self.csv) {
            (true, _) => dry_run(&session, sql)?,
            (false, csv) => ask(&session, &trail, sql, csv)?,
        };
        for note in &said.notes {
            Output::note(note);
        }
        if self.csv { Output::raw(&said.text) } else { output.result(&said.value, || said.text) }
    }
}

/// Asks one statement; what is charged for it is noted.
pub fn ask(session: &QuerySession<'_>, trail: &Trail, sql: &str, csv: bool) -> Result<Said> {
    let decision = session.decide(sql)?;
    let answer = session.answer(&decision)?;
    for it in answer.paid.iter().filter(|it| it.charged != Budget::ZERO) {
        trail.note(Happened::Charged, None, None, Some(&it.id)).map_err(of_access)?;
    }
    let text = match (csv, decision.explain) {
        (true, _) => answer.to_csv()?,
        (false, true) => answer.lines(),
        (false, false) => format!("{}\n({})", answer.to_table()?, rows(&answer)),
    };
    let questions: Vec<Value> = answer.paid.iter().map(paid).collect();
    let value = json!({
        "columns": answer.schema.fields().iter().map(|it| it.name()).collect::<Vec<_>>(),
        "rows": answer.to_json()?,
        "questions": questions,
    });
    let mut notes = notes(&answer);
    notes.extend(decision.notes.clone());
    Ok(Said { text, value, notes })
}

/// Says what a statement would cost.
fn dry_run(session: &QuerySession<'_>, sql: &str) -> Result<Said> {
    let decision = session.decide(sql)?;
    let explained = session.explain(&decision)?;
    let cost = session.cost(&decision)?;
    let value = json!({
        "plan": explained,
        "rho": cost.whole.rho.to_string(),
        "delta": cost.whole.delta.to_string(),
        "rho_due": cost.due.rho.to_string(),
        "delta_due": cost.due.delta.to_string(),
    });
    let due = if decision.is_free() {
        "nothing is charged".to_owned()
    } else if cost.due == Budget::ZERO {
        "asked before: nothing would be charged".to_owned()
    } else {
        format!("rho {} and delta {} would be charged", cost.due.rho, cost.due.delta)
    };
    Ok(Said { text: format!("{explained}{due}"), value, notes: decision.notes.clone() })
}

fn notes(answer: &Answer) -> Vec<String> {
    let note = |it: &Paid| {
        let charged = if it.charged == Budget::ZERO {
            format!("asked before, nothing was charged (measured on {})", it.measured_on)
        } else {
            format!("rho {} and delta {} were charged", it.charged.rho, it.charged.delta)
        };
        let [shown, asked] = [it.shown, it.asked].map(thousands);
        format!("{}: {charged}; {shown} of {asked} groups are published", it.id)
    };
    answer.paid.iter().flat_map(|it| std::iter::once(note(it)).chain(it.notes.clone())).collect()
}

fn paid(it: &Paid) -> Value {
    json!({
        "id": it.id,
        "measured_on": it.measured_on,
        "rho": it.charged.rho.to_string(),
        "delta": it.charged.delta.to_string(),
        "groups_published": it.shown,
        "groups_asked": it.asked,
        "notes": it.notes,
    })
}

fn rows(answer: &Answer) -> String {
    let is_hidden = !answer.paid.is_empty() && answer.paid.iter().all(|it| it.shown == 0);
    match answer.len() {
        0 if is_hidden => "no rows: none of the groups is published".to_owned(),
        0 => "no rows".to_owned(),
        1 => "1 row".to_owned(),
        more => format!("{} rows", thousands(u64::try_from(more).unwrap_or(u64::MAX))),
    }
}
