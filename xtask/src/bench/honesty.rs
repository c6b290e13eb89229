//! `honesty`: what is printed, held against the people who were there, before anybody was bounded.
//!
//! (1) Make two months of raw files of a world in which everybody counts. (2) Load them as an operator does, under the
//! default policy with ten times its ρ, which is the most that a policy may allow. (3) Release and ask several times, each
//! time from a copy of what was loaded: so every draw has the whole budget, and a first release of its own. (4) Count the
//! same in DuckDB over the raw files, and look whether each printed interval holds it.
//! docs/honesty.md shows committed results of such runs.

pub(super) mod first_month;
mod report;
mod summary;

use std::collections::BTreeSet;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use super::{environment, measured, said, text};
use crate::Outcome;
use crate::cargo::optimised;

/// What `honesty` alone is told.
#[derive(clap::Args)]
pub(super) struct Worlds {
    /// Real visits for `honesty`, a CSV file `user,vroot`, compressed or not; that world is left out when absent.
    #[arg(long, value_name = "FILE")]
    real_visits: Option<PathBuf>,
    /// The worlds of `honesty` and `first-month`; all when absent.
    #[arg(long, value_name = "WORLD")]
    world: Vec<String>,
}

impl Worlds {
    fn has(&self, world: &str) -> bool {
        self.world.is_empty() || self.world.iter().any(|it| it == world)
    }
}

/// People of a world unless said otherwise.
const PEOPLE: u32 = 60_000;

const PACKAGES: [&str; 2] = ["duckdb==2.0.0", "numpy==2.4.6"];

/// What a world is called, and what is special about it.
const WORLDS: [(&str, &str); 6] = [
    ("plain", "People who differ in how active they are, and in nothing else that matters"),
    (
        "heavy",
        "One person in a hundred visits 430 of 500 further sites, and moves between districts all day",
    ),
    ("few", "Two people in a thousand visit 60 sites, and move between districts all day"),
    (
        "regions",
        "Three regions of 3, 12 and 85 % of people, who are half, twice and once as active",
    ),
    ("light", "Two people in five are seen once or twice in the month, and on one or two sites"),
    (
        REAL,
        "Who visited which area of a web site in a week of 1998; genders, ages, homes and hours are drawn, and the \
         second month has the same visits",
    ),
];

const REAL: &str = "real";

const MONTHS: [&str; 2] = ["2026-01", "2026-02"];

/// Asked of the first month; none is asked of a view that a world does not have.
const QUESTIONS: [(&str, &str); 9] = [
    ("people by hour", "SELECT hour, COUNT(DISTINCT subscriber_id) AS n FROM visit GROUP BY hour"),
    ("people by site", "SELECT site, COUNT(DISTINCT subscriber_id) AS n FROM visit GROUP BY site"),
    (
        "women of 25 to 34 by site",
        "SELECT site, COUNT(DISTINCT subscriber_id) AS n FROM visit JOIN subscriber USING (subscriber_id) \
         WHERE gender = 'F' AND age_band = '25-34' GROUP BY site",
    ),
    (
        "people by category and hour",
        "SELECT category, hour, COUNT(DISTINCT subscriber_id) AS n FROM visit GROUP BY category, hour",
    ),
    ("visits by site", "SELECT site, COUNT(*) AS n FROM visit GROUP BY site"),
    ("minutes by site", "SELECT site, SUM(minutes) AS n FROM visit GROUP BY site"),
    ("people by day", "SELECT day, COUNT(DISTINCT subscriber_id) AS n FROM visit GROUP BY day"),
    (
        "people by area",
        "SELECT area, COUNT(DISTINCT subscriber_id) AS n FROM presence GROUP BY area",
    ),
    (
        "people by area and hour",
        "SELECT area, hour, COUNT(DISTINCT subscriber_id) AS n FROM presence GROUP BY area, hour",
    ),
];

/// Those of them that are asked once more after the releases, which then weigh their cells.
const WEIGHED: [&str; 3] =
    ["people by site", "women of 25 to 34 by site", "people by area and hour"];

/// A reserve pays for so many of these, some of which have sums.
const QUESTIONS_MOST: usize = 6;

/// By how much the test policy has more ρ than the default one.
const MORE_RHO: f64 = 10.0;

/// Goes into `mapping/web.toml` where the operator has a list of sites.
const SITES: &str = "\n[sites]\nlist = \"sites.csv\"\nkey = \"site\"\nlabel = \"site\"\ncategory = \"category\"\nmatch = \"exact\"\n\
                     none_sensitive = \"made up for a benchmark\"\n";

#[expect(clippy::print_stdout, clippy::print_stderr, reason = "a benchmark is printed")]
pub(super) fn run(arguments: &super::Arguments, root: &Path) -> Outcome {
    let temporary = tempfile::tempdir()?;
    let scratch = arguments.scratch.clone().unwrap_or_else(|| temporary.path().to_owned());
    let python = environment(&scratch, "honesty-python", &PACKAGES)?;
    let (options, program) = (&arguments.honesty, optimised(root)?);
    let people = arguments.subscribers.unwrap_or(PEOPLE);
    let again = format!(
        "cargo xtask bench --workload honesty{}--subscribers {people} --repeats {}{} --json",
        options.world.iter().fold(" ".to_owned(), |text, it| format!("{text}--world {it} ")),
        arguments.repeats,
        options.real_visits.as_ref().map_or("", |_| " --real-visits msweb_visits.csv.gz"),
    );
    let mut result = super::facts(root, "honesty", &again)?;
    let mut worlds = Vec::new();
    for (name, what) in WORLDS.iter().filter(|it| options.has(it.0)) {
        let real = options.real_visits.as_deref().filter(|_| *name == REAL);
        if *name == REAL && real.is_none() {
            eprintln!("no --real-visits file: the real world is left out");
            continue;
        }
        let folder = scratch.join(format!("honesty-{name}"));
        let world = World { name, folder: &folder, root, python: &python, program: &program };
        eprintln!("{name}: making and loading it");
        world.load(people, real, &[])?;
        let mut refused = BTreeSet::new();
        for draw in 1..=arguments.repeats {
            eprintln!("{name}: releasing and asking, {draw} of {}", arguments.repeats);
            refused.extend(world.draw(draw)?);
        }
        let mut found = world.score()?;
        found["world"] = (*name).into();
        found["what"] = (*what).into();
        found["refused"] = json!(refused);
        worlds.push(found);
        fs::remove_dir_all(&folder)?;
    }
    result["people"] = people.into();
    result["draws"] = arguments.repeats.into();
    result["worlds"] = worlds.into();
    if arguments.json {
        // A line for each table, so that two results can be compared.
        println!("{}", result.to_string().replace("{\"bias\"", "\n{\"bias\""));
    } else {
        print!("{}", report::of(&result));
    }
    Ok(())
}

/// Writes docs/honesty.md from the committed results.
pub(super) fn page(root: &Path) -> Outcome {
    summary::write(root)
}

/// A world on the disk: its raw files, what was loaded of them, and what the draws published.
struct World<'run> {
    name: &'run str,
    folder: &'run Path,
    root: &'run Path,
    python: &'run Path,
    program: &'run Path,
}

impl World<'_> {
    /// Where the instance is while it works, with its keys; elsewhere it would not find them.
    fn instance(&self) -> PathBuf {
        self.folder.join("instance")
    }

    fn loaded(&self) -> PathBuf {
        self.folder.join("loaded")
    }

    /// Makes the instance a copy of what was loaded.
    fn restore(&self) -> Outcome {
        said(Command::new("cp").arg("-a").args([self.loaded(), self.instance()]).output()?)?;
        Ok(())
    }

    fn quorate(&self, command: &[&str]) -> Result<String, Box<dyn std::error::Error>> {
        let mut program = Command::new(self.program);
        program.env("XDG_STATE_HOME", self.instance().join("keys"));
        let config = self.instance().join("data/quorate.toml");
        said(program.args(["--config", text(&config)?]).args(command).output()?)
    }

    fn load(&self, people: u32, real: Option<&Path>, init_flags: &[&str]) -> Outcome {
        if self.folder.exists() {
            fs::remove_dir_all(self.folder)?;
        }
        fs::create_dir_all(self.instance())?;
        let data = self.instance().join("data");
        self.quorate(&[&["init", text(&data)?], init_flags].concat())?;
        fs::write(self.folder.join("listed.csv"), self.quorate(&["sites", "export"])?)?;
        let mut maker = Command::new(self.python);
        maker.args(["-c", include_str!("honesty/world.py"), text(self.folder)?, self.name]);
        maker.arg(people.to_string()).arg(pack(self.root)).args(real);
        said(maker.output()?)?;
        for file in fs::read_dir(data.join("policy"))? {
            let file = file?.path();
            fs::write(&file, with_more_rho(&fs::read_to_string(&file)?)?)?;
        }
        narrow(&data.join("policy/policy.toml"), people)?;
        // Each record is a visit, so that no inference is scored with the noise.
        let mapping = data.join("mapping/web.toml");
        fs::write(&mapping, format!("log = \"page_views\"\n{}", fs::read_to_string(&mapping)?))?;
        if ["heavy", REAL].contains(&self.name) {
            fs::write(&mapping, fs::read_to_string(&mapping)? + SITES)?;
            fs::copy(self.folder.join("sites.csv"), data.join("mapping/sites.csv"))?;
        }
        for month in MONTHS {
            self.quorate(&["ingest", text(&self.folder.join(month))?])?;
        }
        Ok(fs::rename(self.instance(), self.loaded())?)
    }

    /// Releases both months and asks all questions, and keeps what was published; says which releases were not.
    fn draw(&self, number: u32) -> Result<Vec<String>, Box<dyn std::error::Error>> {
        let draw = self.folder.join(format!("draws/{number}"));
        fs::create_dir_all(&draw)?;
        self.restore()?;
        let mut refused = Vec::new();
        let products =
            if self.has_places() { &["web_audience", "presence"][..] } else { &["web_audience"] };
        for (month, product) in
            MONTHS.iter().flat_map(|month| products.iter().map(move |it| (month, it)))
        {
            if let Err(cause) = self.quorate(&["release", "run", product, "--period", month]) {
                refused.push(format!("{product} of {month}: {}", cause.to_string().trim()));
            }
        }
        let ask = |name: &str, sql: &str| -> Outcome {
            let answer = self.quorate(&["query", sql, "--period", MONTHS[0], "--csv"])?;
            Ok(fs::write(draw.join(format!("{name}.csv")), answer)?)
        };
        self.weighed().try_for_each(|(name, sql)| ask(&name, sql))?;
        for release in fs::read_dir(self.instance().join("data/releases"))? {
            let release = release?;
            fs::rename(release.path(), draw.join(release.file_name()))?;
        }
        for some in self.questions().collect::<Vec<_>>().chunks(QUESTIONS_MOST) {
            fs::remove_dir_all(self.instance())?;
            self.restore()?;
            some.iter().try_for_each(|(name, sql)| ask(name, sql))?;
        }
        fs::remove_dir_all(self.instance())?;
        Ok(refused)
    }

    fn has_places(&self) -> bool {
        self.name != REAL
    }

    fn questions(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let places = self.has_places();
        QUESTIONS.into_iter().filter(move |it| places || !it.1.contains("FROM presence"))
    }

    fn weighed(&self) -> impl Iterator<Item = (String, &'static str)> {
        let own = self.questions().filter(|it| WEIGHED.contains(&it.0));
        own.map(|(name, sql)| (format!("{name}, after a release"), sql))
    }

    /// One row for each month, table and size of the true number, and how people were bounded.
    fn score(&self) -> Result<Value, Box<dyn std::error::Error>> {
        let questions: Vec<Value> = self
            .questions()
            .map(|(name, sql)| (name.to_owned(), sql))
            .chain(self.weighed())
            .map(|(name, sql)| json!({ "name": name, "month": MONTHS[0], "sql": sql }))
            .collect();
        self.score_with(&questions)
    }

    /// The rows of all releases, and of the answers to these questions.
    fn score_with(&self, questions: &[Value]) -> Result<Value, Box<dyn std::error::Error>> {
        let mut scorer = Command::new(self.python);
        scorer
            .args(["-c", include_str!("honesty/score.py"), text(self.folder)?])
            .arg(pack(self.root));
        scorer.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut scorer = scorer.spawn()?;
        let mut input = scorer.stdin.take().ok_or("no input")?;
        input.write_all(json!(questions).to_string().as_bytes())?;
        drop(input);
        measured(&said(scorer.wait_with_output()?)?)
    }
}

/// Public facts: sectors and sites.
fn pack(root: &Path) -> PathBuf {
    root.join("crates/reference/pack")
}

/// Leaves the whole budget to the two products that are scored, and has every question measured at the full price.
fn narrow(file: &Path, people: u32) -> Outcome {
    let mut policy: toml::Table = toml::from_str(&fs::read_to_string(file)?)?;
    policy.insert("people".to_owned(), people.into());
    policy.remove("importance");
    if let Some(toml::Value::Table(products)) = policy.get_mut("products") {
        products.retain(|name, _| ["presence", "web_audience"].contains(&name));
    }
    if let Some(toml::Value::Table(questions)) = policy.get_mut("questions") {
        questions.remove("within_percent");
    }
    Ok(fs::write(file, toml::to_string(&policy)?)?)
}

/// A policy file with each ρ [`MORE_RHO`] times what it was.
fn with_more_rho(policy: &str) -> Result<String, Box<dyn std::error::Error>> {
    let mut policy: toml::Table = toml::from_str(policy)?;
    policy.iter_mut().try_for_each(|(name, value)| more(name, value))?;
    Ok(toml::to_string(&policy)?)
}

fn more(name: &str, value: &mut toml::Value) -> Outcome {
    match value {
        toml::Value::String(rho) if name.ends_with("rho") => {
            *rho = format!("{:.9}", rho.parse::<f64>()? * MORE_RHO);
            Ok(())
        }
        toml::Value::Table(table) => table.iter_mut().try_for_each(|(name, it)| more(name, it)),
        toml::Value::Array(all) => all.iter_mut().try_for_each(|it| more(name, it)),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rho_of_a_policy_grows_and_nothing_else() {
        let policy = "floor = 50\n[caps]\nrho = \"0.05\"\ndelta = \"1e-10\"\n[[family]]\nquality_rho = \"0.0003\"\n\
                      tables = [{ name = \"rho\", rho = \"0.0117\" }]\n";
        let grown =
            policy.replace("\"0.05\"", "\"0.500000000\"").replace("\"0.0003\"", "\"0.003000000\"");
        let grown = grown.replace("\"0.0117\"", "\"0.117000000\"");
        let read = |text: &str| toml::from_str::<toml::Table>(text).unwrap();
        assert_eq!(read(&with_more_rho(policy).unwrap()), read(&grown));
    }
}
