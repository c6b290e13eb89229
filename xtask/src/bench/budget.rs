//! `budget`: what a month's reserve buys an operator of a given size, measured on real answers.
//!
//! (1) Simulate and load one day. (2) Ask five questions at three accuracies, each time with an empty ledger.
//! docs/budget.md shows committed results.

mod page;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use super::{measured, said, spread, text};
use crate::Outcome;
use crate::cargo::optimised;
pub(super) use page::write as page;

type Found<T> = Result<T, Box<dyn std::error::Error>>;

/// Events and web pages of a SIM on the one day: few, so that 27 million people load in minutes.
const ACTIVITY: [&str; 4] = ["--events", "2", "--pages", "1"];

/// The pseudonyms of 27 million SIMs and of their accounts take 1.1 GB, and may take half of the memory.
const MEMORY: &str = "4 GB";

const PERIOD: &str = "2026-10";

const QUESTIONS: [(&str, &str); 5] = [
    (
        "residents by district and age",
        "SELECT district, age_band, # FROM subscriber GROUP BY district, age_band",
    ),
    (
        "residents of LS by sector",
        "SELECT sector, # FROM subscriber WHERE area = 'LS' GROUP BY sector",
    ),
    ("people by site", "SELECT site, # FROM visit GROUP BY site"),
    (
        "women of 25 to 34 by site",
        "SELECT site, # FROM visit JOIN subscriber USING (subscriber_id) WHERE gender = 'F' AND age_band = '25-34' GROUP BY site",
    ),
    (
        "people by district and hour",
        "SELECT district, hour, # FROM presence GROUP BY district, hour",
    ),
];

#[expect(clippy::print_stdout, clippy::print_stderr, reason = "a benchmark is printed")]
pub(super) fn run(arguments: &super::Arguments, root: &Path) -> Outcome {
    let temporary = tempfile::tempdir()?;
    let folder = arguments.scratch.as_deref().unwrap_or(temporary.path()).join("budget");
    let people = arguments.subscribers();
    let again = format!("cargo xtask bench --workload budget --subscribers {people} --json");
    let mut result = super::facts(root, "budget", &again)?;
    let operator = Operator { folder, program: optimised(root)? };
    eprintln!("simulating and loading");
    operator.load(people)?;
    eprintln!("asking");
    let mut answers = Vec::new();
    for within in [None, Some("200"), Some("1000")] {
        for (name, sql) in QUESTIONS {
            operator.begin()?;
            answers.push(operator.answer((name, sql), within)?);
        }
    }
    fs::remove_dir_all(&operator.folder)?;
    (result["people"], result["answers"]) = (people.into(), answers.into());
    if arguments.json {
        println!("{}", result.to_string().replace("},{", "},\n{"));
    } else {
        print!("{}", page::page(&[result]));
    }
    Ok(())
}

struct Operator {
    folder: PathBuf,
    program: PathBuf,
}

impl Operator {
    fn quorate(&self, command: &[&str]) -> Found<Value> {
        let mut program = Command::new(&self.program);
        program.env("XDG_STATE_HOME", self.folder.join("instance/keys"));
        program.arg("--config").arg(self.folder.join("instance/data/quorate.toml"));
        measured(&said(program.arg("--json").args(command).output()?)?)
    }

    fn load(&self, people: u32) -> Outcome {
        fs::create_dir_all(self.folder.join("instance"))?;
        let (world, people) = (self.folder.join("world"), people.to_string());
        let size = [
            "simulate",
            "--dir",
            text(&world)?,
            "--subscribers",
            &people,
            "--days",
            "1",
            "--spread",
            "gb",
        ];
        self.quorate(&[&size[..], &ACTIVITY].concat())?;
        self.quorate(&["init", text(&self.folder.join("instance/data"))?])?;
        // An operator states its size, by which the default accuracy is priced.
        let policy = self.folder.join("instance/data/policy/policy.toml");
        fs::write(&policy, format!("people = {people}\n{}", fs::read_to_string(&policy)?))?;
        self.quorate(&["ingest", text(&world.join("raw"))?, "--memory", MEMORY])?;
        fs::remove_dir_all(world)?;
        Ok(fs::rename(self.folder.join("instance"), self.folder.join("loaded"))?)
    }

    /// Begins with what was loaded, and an empty ledger; files are shared and not copied.
    fn begin(&self) -> Outcome {
        let (loaded, instance) = (self.folder.join("loaded"), self.folder.join("instance"));
        if instance.exists() {
            fs::remove_dir_all(&instance)?;
        }
        said(Command::new("cp").arg("-al").args([loaded, instance]).output()?).map(drop)
    }

    fn ask(&self, sql: &str, within: Option<&str>) -> Found<Value> {
        let sql = sql.replace('#', "COUNT(DISTINCT subscriber_id) AS n");
        let within = within.into_iter().flat_map(|it| ["--within", it]);
        self.quorate(
            &["query", &sql, "--period", PERIOD].into_iter().chain(within).collect::<Vec<_>>(),
        )
    }

    /// The cost and the result of a question.
    fn answer(&self, (name, sql): (&str, &str), within: Option<&str>) -> Found<Value> {
        let mut answer = match self.ask(sql, within) {
            // It is expected to publish nothing, or costs more than the reserve.
            Err(cause) if ["Q16", "L06"].iter().any(|code| cause.to_string().contains(code)) => {
                return Ok(json!({ "question": name, "within": within, "refused": true }));
            }
            answer => answer?,
        };
        let rows = answer["rows"].as_array().cloned().unwrap_or_default();
        let number = |row: &Value, name: &str| row[name].as_f64().unwrap_or(f64::NAN);
        let paid = answer["questions"][0].take();
        Ok(json!({
            "question": name,
            "within": within,
            "rho": paid["rho"],
            "groups": paid["groups_asked"],
            "published": paid["groups_published"],
            "smallest": spread(&rows, |it| number(it, "n"))[0],
            "half_width": spread(&rows, |it| (number(it, "n_hi") - number(it, "n_lo")) / 2.0)[1],
        }))
    }
}
