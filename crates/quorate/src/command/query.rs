//! `quorate query`: a question in SQL, answered once or at a prompt.

use std::path::Path;

use access::{Name, Role, Trail};
use clap::Args;
use engine::run::{Partner, Party, Program, Run, of_access};
use error::Result;
use planning::policy::{Approval, Policy, Within};
use publication::Period;
use query::{Database, QuerySession, SnapshotCache};
use vault::instance::Instance;

use crate::ask::{ask, dry_run};
use crate::command::{PROGRAM, code_hash, waiting};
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
    /// Weight counts and sums to the adult population of the census, at no further cost.
    #[arg(long)]
    weighted: bool,
    /// Give numbers about stays and trips their ranges as bounds: these include the method's error.
    #[arg(long)]
    ranges: bool,
    /// The required accuracy: half the width of the 95 % interval, in people, e.g. 200 or '2% of 10000'. Lower accuracy costs less.
    #[arg(long, value_name = "PEOPLE")]
    within: Option<Within>,
    /// Read only released tables: nothing can be charged.
    #[arg(long)]
    released: bool,
    /// Read the database of estimates, whose tables need no schema there: nothing can be charged.
    #[arg(long, conflicts_with = "released")]
    figures: bool,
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
        let database = match (self.figures, self.released) {
            (true, _) => Database::Figures,
            (_, true) => Database::Released,
            _ => Database::Protected,
        };
        let partner = acting_for(&run, self.partner.as_deref(), &self.purpose)?;
        let mut session =
            QuerySession::open(&run, &SnapshotCache::default(), (database, period), partner)?;
        session.fresh = self.fresh;
        session.weighted = self.weighted;
        session.ranges = self.ranges;
        session.planner.within = self.within;
        let trail = Trail::of(&instance.root);
        let Some(sql) = &self.sql else { return prompt::run(session, &instance, &trail) };
        let reply = match (self.dry_run, self.csv) {
            (true, _) => dry_run(&session, sql)?,
            (false, csv) => ask(&session, &trail, sql, csv)?,
        };
        for note in &reply.notes {
            Output::note(note);
        }
        if self.csv { Output::raw(&reply.text) } else { output.result(&reply.value, || reply.text) }
    }
}

/// An analyst of the partner that `--as` names, or else the operator.
pub fn acting_for(run: &Run<'_>, partner: Option<&str>, purpose: &str) -> Result<Partner> {
    let Some(name) = partner else { return Ok(Partner::operator()) };
    let party = Party {
        role: Role::Analyst,
        partner: Some(Name::new(name).map_err(of_access)?),
        purpose: purpose.to_owned(),
        questions: run.policy.approval == Approval::None,
    };
    Partner::of(run.instance, run.policy, party)
}
