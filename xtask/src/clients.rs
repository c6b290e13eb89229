//! `cargo xtask clients`: tests common client programs against a served instance; docs/clients.md says which work.
//!
//! The programs are installed by `clients/install.sh` beside the build folder (some come as Debian packages); the
//! instance is the one of `quorate demo`. Each check asserts what the budget did.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde::Deserialize;

use crate::Outcome;
use crate::cargo::optimised;

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Only these checks, by number; the page is not written.
    only: Vec<String>,
    /// Where programs and instance are made; default: beside the build folder.
    #[arg(long, value_name = "FOLDER")]
    scratch: Option<PathBuf>,
}

/// What a check found.
#[derive(Deserialize)]
struct Found {
    check: String,
    what: String,
    works: bool,
    note: String,
}

const PAGE: &str = "docs/clients.md";

/// Clients, a program and the instance of its demo.
pub(crate) struct Instance {
    programs: PathBuf,
    scratch: PathBuf,
    folder: PathBuf,
    /// The program.
    pub(crate) quorate: PathBuf,
    /// The location of its keys, if not the default: outside the instance, as the product requires.
    state: Option<PathBuf>,
}

impl Instance {
    /// Installs the clients, builds the program and recreates the instance.
    pub(crate) fn new(
        root: &Path,
        scratch: Option<&Path>,
        subscribers: u32,
    ) -> Result<Self, Box<dyn std::error::Error>> {
        let mut new = Self::over(root, scratch, Path::new("instance/data"))?;
        let (instance, state) = (new.scratch.join("instance"), new.scratch.join("state"));
        for old in [&instance, &state] {
            if old.exists() {
                fs::remove_dir_all(old)?;
            }
        }
        new.folder = instance.join("data");
        new.state = Some(state);
        let mut demo = Command::new(&new.quorate);
        demo.arg("demo").arg("--dir").arg(&instance);
        demo.args(["--subscribers", &subscribers.to_string(), "--no-serve"]);
        new.with_keys(&mut demo);
        done(demo.stdout(Stdio::null()))?;
        Ok(new)
    }

    /// Installs the clients and builds the program, for an instance that is there.
    pub(crate) fn over(
        root: &Path,
        scratch: Option<&Path>,
        folder: &Path,
    ) -> Result<Self, Box<dyn std::error::Error>> {
        let target = std::env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into());
        let target = root.join(target);
        let scratch =
            scratch.map_or_else(|| target.with_file_name("quorate-clients"), Path::to_owned);
        let programs = scratch.join("programs");
        done(Command::new("bash").arg(root.join("clients/install.sh")).arg(&programs))?;
        let quorate = optimised(root)?;
        Ok(Self { programs, scratch, folder: folder.to_owned(), quorate, state: None })
    }

    /// Says where the keys are.
    pub(crate) fn with_keys(&self, command: &mut Command) {
        if let Some(state) = &self.state {
            command.env("XDG_STATE_HOME", state);
        }
    }

    /// The Python that has the clients.
    pub(crate) fn python(&self) -> PathBuf {
        self.programs.join("now/bin/python")
    }

    /// The data folder.
    pub(crate) fn folder(&self) -> &Path {
        &self.folder
    }
}

/// Installs, serves, checks, and writes the page.
pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let instance = Instance::new(root, arguments.scratch.as_deref(), 50_000)?;
    let results = instance.scratch.join("results.json");
    let mut checks = Command::new(instance.python());
    checks.arg(root.join("clients/checks.py")).args([&instance.programs, &instance.quorate]);
    checks.arg(instance.folder()).arg(&results).args(&arguments.only);
    instance.with_keys(&mut checks);
    let outcome = done(&mut checks);
    if arguments.only.is_empty() && results.exists() {
        let found: Vec<Found> = serde_json::from_slice(&fs::read(&results)?)?;
        fs::write(root.join(PAGE), page(&found))?;
    }
    outcome
}

fn done(command: &mut Command) -> Outcome {
    if command.status()?.success() {
        return Ok(());
    }
    Err(format!("{} failed", command.get_program().display()).into())
}

/// How each interface is set up, and what it does not support.
const DOORS: &str = r#"
## Which door for whom

| who | door | set up |
|---|---|---|
| analysts with SQL tools, BI, GIS, ORMs | PostgreSQL, database `quorate`: a PostgreSQL with what was published | host, port 5432, database `quorate`, user and password of `quorate user add`, TLS required |
| who asks of people, for a charge | PostgreSQL, database `protected` | the same, with the start-up option `-c quorate.purpose=transport` |
| Arrow, pandas, large results | Flight SQL | `grpc+tls://host:50051`, user and password, call header `database` |
| scripts and web pages | HTTP | `POST /v1/query` with a token of `quorate token add`; `/docs` describes it |
| who keeps tables of their own beside it | `quorate mirror postgres://…` into a PostgreSQL of yours | [serving.md](serving.md) |

```console
$ psql "host=127.0.0.1 dbname=quorate user=ada"
$ psql "host=127.0.0.1 dbname=protected user=ada options='-c quorate.purpose=transport'"
$ curl --user ada http://127.0.0.1:8080/v1/query --json '{"sql": "SELECT * FROM released.presence LIMIT 5"}'
```

## What is refused

Both databases are a PostgreSQL. It computes every statement about released tables, and all that stands around the answer of a question, on every wire.
`cargo xtask differential` compares 100,000 statements with another PostgreSQL. Sums of `double precision` may differ in their last digits, as
they do between any two plans. These statements are refused:

| statement | SQLSTATE | instead |
|---|---|---|
| writing anywhere but into temporary tables | 42501 | `quorate mirror` |
| what the [rules of questions](questions.md) do not allow | 42501 | what the hint says |
| a question in `INSERT`, `CREATE VIEW`, `PREPARE` or `SELECT … INTO` | 0A000 | `CREATE TEMP TABLE … AS`; parameters of the protocol |
| calculations in a question whose view is renamed by `WITH` or a subquery | 0A000 | the view in the `FROM` of the aggregate |
| a question with `WITH NO DATA` or `EXCLUDE`, or in a statement that begins with `VALUES` | 42601 | `LIMIT 0`; a `SELECT` around the question |
| `lo(n)` of a subquery beside `*`, a whole row or renamed columns | 42883, 42703 | `lo(COUNT(…))` in the subquery |
| beside the name of a view of people: `ORDER BY … USING`, `BETWEEN SYMMETRIC`, `U&'…'`, `ONLY`, `()` or a position in grouping sets, renamed columns of the view, `pg_catalog.count`, casts and calculations in conditions and aggregates | 42601, 42803, 42883, 42501, 0A000 | the plain form, with constants as the view has them |
| in `protected`, a `WITH` that has the name of a view of people | 0A000 | another name |
| over HTTP: infinite dates and those before year 1, arrays with several dimensions or own bounds | | a cast to `text` |
| a statement without rows over Flight SQL or HTTP, where each has a session of its own; an empty list without a type over Flight SQL | | PostgreSQL's protocol; a typed list |

A view of people is not a table: a group that is hidden has no row, so a count of nobody returns no row instead of 0. A statement that only asks
for a view's columns (`WHERE false`) describes whole numbers as `bigint`. A question may have `GROUP BY ALL` and `FOR UPDATE`, which PostgreSQL 15 refuses.

Over HTTP, repeated column names get a number (`count_2`), lengths of time are texts, and a number among the parameters is read as if it stood in the statement, with all its digits.
JSON has infinity and NaN as texts.

## Without a PostgreSQL

`quorate query`, and a server that has no PostgreSQL for a user and says so in a notice, calculate with DataFusion. They refuse functions that are not in
[functions.md](functions.md), `SIMILAR TO`, `BETWEEN SYMMETRIC`, `&&` of arrays, temporary tables, `< ANY` of a computed array, and `|` in patterns that extract or replace text.
These differences remain there:

- Numbers with a point are `double precision`, where PostgreSQL may have `numeric`: 15 digits are the same.
- A constant that cannot be calculated, such as `ln(-1)`, is no error in a branch that no row takes.
- `SET` of a time zone or of a style has no effect, and a length of time is written in hours.

## What was run

"#;

fn page(found: &[Found]) -> String {
    let mut text =
        "# Client programs\n\nWritten by `cargo xtask clients`. Do not edit.\n".to_owned();
    text += DOORS;
    text += "Each was run against `quorate serve` with TLS on a month of 50,000 simulated customers; what the budget did was asserted.\n\n\
             | check | what | works | version, or what was seen |\n|---|---|---|---|\n";
    for it in found {
        let note = it.note.replace('|', "\\|").replace('\n', " ");
        let works = if it.works { "yes" } else { "**no**" };
        // Writing to a string cannot fail.
        let _ =
            writeln!(text, "| {} | {} | {works} | {note} |", it.check, it.what.replace('|', "\\|"));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_says_what_works_and_what_does_not() {
        let found = |works| Found {
            check: "1".to_owned(),
            what: "psql: a | b".to_owned(),
            works,
            note: "one\ntwo".to_owned(),
        };
        let text = page(&[found(true), found(false)]);
        assert!(text.contains("| 1 | psql: a \\| b | yes | one two |\n"));
        assert!(text.ends_with("| 1 | psql: a \\| b | **no** | one two |\n"));
    }
}
