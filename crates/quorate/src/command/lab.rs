//! `quorate lab run | evidence | status`: published attacks against releases with and without protection, and signed
//! evidence of their results.

mod against;

use std::path::Path;

use clap::builder::PossibleValuesParser;
use clap::{Args, Subcommand, value_parser};
use engine::evidence::{self, Current, Found};
use error::{Code, Error, Result};
use jiff::ToSpan;
use lab::{
    Attack, Engine, Facts, LabError, OF_ENGINE, OF_NOISE, PolicyFiles, Report, Session, Verdict,
};
use ledger::evidence::{HTML, Subject};
use planning::policy::{Approval, Policy, ProductPolicy, at, times};
use privacy::Budget;
use serde_json::json;
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;

use crate::command::check::{current, section};
use crate::command::{PROGRAM, code_hash, program_path};
use crate::output::Output;

/// What to do in the laboratory.
#[derive(Subcommand)]
pub enum Lab {
    /// Run published attacks against generated people, and compare their success with the theoretical limit.
    Run(Run),
    /// Run all attacks under this data folder's policy, and sign the results. No record is read and no budget is spent.
    Evidence(Evidence),
    /// Verify the evidence for this policy and this program, and say whether it is valid.
    Status,
}

/// What to play.
#[derive(Args)]
pub struct Run {
    /// Run only this attack; may be given more than once.
    #[arg(long, value_name = "NAME", value_parser = PossibleValuesParser::new(attacks().map(|it| it.name)))]
    attack: Vec<String>,
    #[command(flatten)]
    rounds: Rounds,
    #[command(flatten)]
    against: against::Against,
}

/// What evidence to make.
#[derive(Args)]
pub struct Evidence {
    #[command(flatten)]
    rounds: Rounds,
    /// The number of days after today for which it is valid, unless the policy or the program changes.
    #[arg(long, default_value_t = 365, value_parser = value_parser!(u16).range(1..=365))]
    days: u16,
}

/// With whom to play, and how long.
#[derive(Args, Clone, Copy)]
struct Rounds {
    /// The same seed gives the same people; the noise is new every time.
    #[arg(long, default_value_t = 1, value_name = "S")]
    seed: u64,
    /// Fewer rounds: faster, with wider limits.
    #[arg(long)]
    quick: bool,
}

impl Lab {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        match self {
            Self::Run(run) => run.run(folder, output),
            Self::Evidence(evidence) => evidence.run(&Instance::open(folder)?, output),
            Self::Status => status(&Instance::open(folder)?, output),
        }
    }
}

impl Run {
    fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let report = if let Some(report) = self.against.play(&self.attack, self.rounds.seed) {
            report?
        } else {
            let is_asked = |attack: &Attack| {
                self.attack.is_empty() || self.attack.iter().any(|it| it == attack.name)
            };
            let has_policy = OF_ENGINE.iter().any(is_asked) && folder.join("quorate.toml").exists();
            let policy = has_policy.then(|| Policy::read(&Instance::open(folder)?)).transpose()?;
            self.rounds.play(policy.as_ref(), is_asked)?.0
        };
        output.result(&report, || report.text())?;
        judge(&report)
    }
}

impl Evidence {
    fn run(self, instance: &Instance, output: &Output) -> Result<()> {
        let policy = Policy::read(instance)?;
        // A missing key is reported now, and not after minutes of attacks.
        vault::keys::checkpoint_signer(instance)?;
        let duties = section(instance, &policy)?;
        let (report, engine) = self.rounds.play(Some(&policy), |_| true)?;
        let engine = engine.ok_or_else(|| Error::fault(Code::F28, "no town was released"))?;
        let today = evidence::day(SystemClock.now());
        let year = times(policy.caps, 12).unwrap_or(Budget::MAX);
        let year = year.least(policy.caps_year.unwrap_or(Budget::MAX));
        let parts =
            |month| policy.paid_by(month).flat_map(ProductPolicy::parts).collect::<Vec<_>>();
        let price = |parts: &Vec<Budget>| parts.iter().map(|it| it.rho.nano()).sum::<u64>();
        let products = (1..=12).map(parts).max_by_key(price).unwrap_or_default();
        let mut evidence = report.evidence(
            &engine,
            Facts {
                instance: &instance.config.name,
                // Read last: this fails if the program was replaced while it was attacked.
                subject: Subject { policy_hash: &policy.hash, code_hash: &code_hash()? },
                program: PROGRAM,
                issued: &today.to_string(),
                expires: &today.saturating_add(i64::from(self.days).days()).to_string(),
                floor: policy.floor.people(),
                month: (policy.caps, at(policy.caps)),
                year: (year, at(year)),
                products: &products,
                is_approved: policy.approval == Approval::Officers,
            },
        );
        evidence.sections.push(duties);
        let folder = evidence::store(instance, &evidence)?;
        judge(&report)
            .map_err(|cause| cause.at(folder.join(HTML).display()).excerpt(&evidence.summary))?;
        status(instance, output)
    }
}

impl Rounds {
    /// Plays against this program, under this policy or the default one.
    fn play(
        self,
        policy: Option<&Policy>,
        is_asked: impl Fn(&Attack) -> bool,
    ) -> Result<(Report, Option<Engine>)> {
        if OF_ENGINE.iter().any(&is_asked) {
            Output::note(match policy {
                Some(_) => "a simulated town is released under this data folder's policy",
                None => {
                    "no data folder here: a simulated town is released under the default policy"
                }
            });
        }
        let files = policy.map(|it| it.files.iter().map(|it| (it.name.clone(), it.text.clone())));
        let files = files.map(|it| PolicyFiles(it.collect()));
        let session = Session {
            seed: self.seed,
            quick: self.quick,
            program: Some(&program_path()?),
            policy: files.as_ref(),
            begins: &|attack| Output::note(&format!("{}: {}", attack.name, attack.about)),
        };
        session.play(is_asked).map_err(|it| failed(&it))
    }
}

fn attacks() -> impl Iterator<Item = &'static Attack> {
    OF_NOISE.iter().chain(OF_ENGINE)
}

fn status(instance: &Instance, output: &Output) -> Result<()> {
    let Current { found, problem } = current(instance, &Policy::read(instance)?)?;
    let (None, Some(Found { folder, evidence, .. })) = (&problem, &found) else {
        let place = found.map_or_else(|| instance.evidence_dir(), |it| it.folder);
        return Err(Error::check(Code::P30, problem.map_or_default(|it| it.to_string()))
            .at(place.display())
            .remedy("`quorate lab evidence` makes new evidence"));
    };
    let page = folder.join(HTML);
    output.result(&json!({ "folder": folder, "page": page, "evidence": evidence }), || {
        format!(
            "The evidence is valid from {} to {}, for this policy and this program.\n{}\n{}",
            evidence.issued,
            evidence.expires,
            evidence.summary,
            page.display()
        )
    })
}

/// Fails if a result is not what it must be.
fn judge(report: &Report) -> Result<()> {
    let count = |verdict| report.rows(verdict).count();
    match (count(Verdict::BoundPassed), count(Verdict::TooWeak) + count(Verdict::FalseFinding)) {
        (0, 0) => Ok(()),
        (0, _) => Err(Error::check(
            Code::F25,
            "an attack does not work as intended, so its result is meaningless",
        )
        .remedy("run it again with another --seed")),
        _ => Err(Error::check(Code::F24, "an attack was more successful than theory allows").remedy(
            "run it again with another --seed: each result can do this by chance once in 1,000 runs. If the same \
             result fails again, release nothing and report it (SECURITY.md)",
        )),
    }
}

fn failed(cause: &LabError) -> Error {
    match cause {
        LabError::Read { .. } | LabError::Empty { .. } => {
            Error::input(Code::I70, cause.to_string())
                .remedy("make a folder with `quorate demo --no-serve --dir DIR`")
        }
        LabError::Endpoint(_) => Error::input(Code::I70, cause.to_string())
            .remedy("check the address, the token in QUORATE_TOKEN, --purpose, and the partner's budget"),
        LabError::Engine(_) | LabError::Refused(_) => Error::fault(Code::F28, cause.to_string())
            .remedy("the laboratory needs a writable temporary folder (TMPDIR) and a free port on 127.0.0.1"),
        _ => Error::fault(Code::F07, cause.to_string()),
    }
}
