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
use crate::cargo::{optimised, target_folder};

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
        demo.args([
            "--subscribers",
            &subscribers.to_string(),
            "--months",
            "1",
            "--fixed-prices",
            "--no-serve",
        ]);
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
        let target = target_folder(root);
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

/// How each interface is set up, and what it does not do.
const INTERFACES: &str = r#"
This page says how to connect to `quorate serve`, which client programs are tested with it, and where its SQL differs from PostgreSQL's.

## Which interface to use

SQL tools, BI, GIS and ORMs use PostgreSQL's protocol. Flight SQL (`grpc+tls://host:50051`) suits Arrow, pandas and large results, and HTTP suits scripts. [Serving](serving.md) has the settings of each, and [estimates in SQL](figures.md) the tables to begin with.

```console
$ psql "host=127.0.0.1 dbname=figures user=ada"
$ psql "host=127.0.0.1 dbname=protected user=ada options='-c quorate.purpose=transport'"
$ curl --user ada http://127.0.0.1:8080/v1/query --json '{"sql": "SELECT * FROM figures.residents LIMIT 5"}'
```

## What is refused

`cargo xtask differential` compares 100,000 statements with a separate PostgreSQL server. Sums of `double precision` may differ in their last digits.
Beyond the [rules for questions](questions.md), these statements are refused:

| statement | SQLSTATE | instead |
|---|---|---|
| writing to anything but temporary tables | 42501 | `quorate mirror` |
| a question in `INSERT`, `CREATE VIEW`, `PREPARE` or `SELECT … INTO` | 0A000 | `CREATE TEMP TABLE … AS`; bind parameters (extended query protocol) |
| a question with `WITH NO DATA` or with `EXCLUDE` in a window frame, or in a statement that begins with `VALUES` | 42601 | `LIMIT 0`; make the question a subquery of a `SELECT` |
| `lo(n)` on a subquery's column, if the statement also uses `*`, a whole-row reference or a column alias list | 42883, 42703 | `lo(COUNT(…))` in the subquery |
| in a query on `subscriber`, `visit` or `presence`: `ORDER BY … USING`, `BETWEEN SYMMETRIC`, `U&'…'`, `ONLY`, `()` or a position in grouping sets, a column alias list on the view, `pg_catalog.count`, casts and calculations in conditions and aggregates | 42601, 42803, 42883, 42501 or 0A000, depending on the construct | the basic syntax, with literals of the column's own type and no casts |
| in `protected`, a common table expression named `subscriber`, `visit` or `presence` | 0A000 | another name |
| over HTTP: infinite dates, dates before year 1, multidimensional arrays, and arrays with non-default lower bounds | | a cast to `text` |
| over Flight SQL or HTTP: a statement that returns no result set, because each statement runs in a clean session | | the PostgreSQL protocol |
| over Flight SQL: an empty array parameter without a type | | a typed array |

`ORDER BY … DESC` puts NULL last, so that hidden figures never head a list. PostgreSQL's own order stays in statements about its catalog, in function bodies, in texts over 256 kB
or with bytes that are not UTF-8, and in a mirror: write `NULLS LAST` there.

The views of people do not behave like tables: a hidden group has no row, so a count that matches no one returns no row instead of 0. A statement that only asks
for a view's columns (`WHERE false`) describes integer columns as `bigint`. A question may use `GROUP BY ALL` and `FOR UPDATE`, which PostgreSQL 15 refuses.

Over HTTP, repeated column names get a number (`count_2`), `interval` values are returned as strings, and a numeric parameter is treated as a literal, at full precision.
JSON represents infinity and NaN as strings.

## Without PostgreSQL

`quorate query` uses the built-in engine, DataFusion. The server uses it too when no PostgreSQL instance is available for a user, and then sends a notice.
The built-in engine refuses these constructs, among others:

- functions that are not in [functions.md](functions.md), and temporary tables
- `SIMILAR TO`, `BETWEEN SYMMETRIC`, `EXCEPT ALL` and `INTERSECT ALL`
- `RIGHT JOIN` and `FULL JOIN` with `USING` or `NATURAL` (write `ON` instead)
- comparisons of SQL `interval` values, and `AT TIME ZONE` with a zone other than UTC
- `&&` on arrays, and `< ANY` on a computed array
- `|` in patterns that extract or replace text

Its results differ from PostgreSQL's in these ways:

- Decimal values are `double precision` where PostgreSQL may use `numeric`; the results agree to 15 significant digits.
- A constant that cannot be calculated, such as `ln(-1)`, raises no error if it is in a branch that no row reaches.
- Setting `TimeZone`, `DateStyle` or `IntervalStyle` has no effect, and `interval` values are written in hours.

## What was run

"#;

fn page(found: &[Found]) -> String {
    let mut text =
        "# Client programs\n\nWritten by `cargo xtask clients`. Do not edit.\n".to_owned();
    text += INTERFACES;
    text += "Each check ran against `quorate serve` with TLS, on one month of 50,000 simulated customers, and also asserted its effect on the privacy budget.\n\n\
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
