//! `quorate lab run`: published attacks, against releases with and without protection.

use std::path::PathBuf;

use clap::builder::PossibleValuesParser;
use clap::{Args, Subcommand};
use engine::{Error, Result};
use error::Code;
use lab::{ALL, LabError, Report, Verdict};
use privacy::SystemEntropy;

use crate::output::Output;

/// What to do in the laboratory.
#[derive(Subcommand)]
pub enum Lab {
    /// Run published attacks against generated people, and compare their success with the theoretical limit.
    Run(Run),
}

/// What to play.
#[derive(Args)]
pub struct Run {
    /// Run only this attack; may be given more than once.
    #[arg(long, value_name = "NAME", value_parser = PossibleValuesParser::new(ALL.iter().map(|it| it.name)))]
    attack: Vec<String>,
    /// The same seed gives the same people; the noise is new every time.
    #[arg(long, default_value_t = 1, value_name = "S")]
    seed: u64,
    /// Fewer rounds: takes one minute instead of several.
    #[arg(long)]
    quick: bool,
    /// Attack what was released in a folder of `quorate demo` instead.
    #[arg(long, value_name = "DIR", conflicts_with = "attack")]
    against: Option<PathBuf>,
}

impl Lab {
    pub fn run(self, output: &Output) -> Result<()> {
        let Self::Run(run) = self;
        run.run(output)
    }
}

impl Run {
    fn run(self, output: &Output) -> Result<()> {
        let entropy = SystemEntropy::new();
        let mut entropy = entropy.map_err(|cause| Error::fault_from(Code::F07, cause))?;
        let mut lab = lab::Lab::new(self.seed, self.quick, &mut entropy);
        let mut attacks = Vec::new();
        if let Some(folder) = &self.against {
            attacks.push(lab::against(folder).map_err(|it| failed(&it))?);
        } else {
            let asked =
                |name: &str| self.attack.is_empty() || self.attack.iter().any(|it| it == name);
            for attack in ALL.iter().filter(|it| asked(it.name)) {
                Output::note(&format!("{}: {}", attack.name, attack.about));
                attacks.push(attack.run(&mut lab).map_err(|it| failed(&it))?);
            }
        }
        let report = Report { seed: self.seed, quick: self.quick, attacks };
        output.result(&report, || report.text())?;
        let wrong = report.rows(Verdict::BoundPassed).count();
        let useless =
            report.rows(Verdict::TooWeak).count() + report.rows(Verdict::FalseFinding).count();
        match (wrong, useless) {
            (0, 0) => Ok(()),
            (0, _) => Err(Error::check(
                Code::F25,
                "an attack does not work as intended, so its result is meaningless",
            )),
            _ => Err(Error::check(Code::F24, "an attack was more successful than theory allows")
                .remedy(
                    "run it again with another --seed: this happens by chance once in 1,000 runs",
                )),
        }
    }
}

fn failed(cause: &LabError) -> Error {
    match cause {
        LabError::Read { .. } | LabError::Empty { .. } => {
            Error::input(Code::I70, cause.to_string())
                .remedy("make a folder with `quorate demo --no-serve --dir DIR`")
        }
        _ => Error::fault(Code::F07, cause.to_string()),
    }
}
