//! W1: the distinct people of each site through a whole release, beside DuckDB, which counts them exactly.
//!
//! Both read the same rows in one run, and Quorate decrypts them. No answer can be quicker than decoding the two columns.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::json;

use super::{Arguments, PEER, environment, measured, said, table, text};
use crate::Outcome;
use crate::cargo::example;

const DUCKDB_PROGRAM: &str = r#"
import duckdb, json, resource, sys, time
query = f"select site, count(distinct person) from read_parquet('{sys.argv[1]}') group by site"
peer = duckdb.connect()
peer.execute("set enable_progress_bar=false")
started = time.perf_counter()
rows = peer.execute(query).fetchall()
seconds = time.perf_counter() - started
megabytes = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024
print(json.dumps({"seconds": seconds, "megabytes": megabytes, "result": len(rows)}))
"#;

#[expect(clippy::print_stdout, clippy::print_stderr, reason = "a benchmark is printed")]
pub(super) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let temporary = tempfile::tempdir()?;
    let scratch = arguments.scratch.as_deref().unwrap_or(temporary.path());
    let (people, visits, repeats) = (arguments.subscribers(), arguments.visits, arguments.repeats);
    // A visit takes six bytes and a person eight, plain and encrypted; what the release writes is small in comparison.
    super::check_room(scratch, u64::from(people) * (14 * u64::from(visits) + 20))?;
    let (data, python) = (scratch.join("web"), environment(scratch, "peer", &[PEER])?);
    let own = |words: &[&str]| said(example(root, "quorate", "w1").args(words).output()?);
    eprintln!("building, generating {people} people x {visits} visits");
    own(&["generate", text(&data)?, &people.to_string(), &visits.to_string()])?;
    let (mut release, mut decode, mut duckdb) = (Vec::new(), Vec::new(), Vec::new());
    for round in 1..=repeats {
        eprintln!("round {round} of {repeats}");
        decode.push(measured(&own(&["decode", text(&data)?])?)?);
        release.push(measured(&own(&["release", text(&data)?])?)?);
        let mut peer = Command::new(&python);
        peer.args(["-c", DUCKDB_PROGRAM]).arg(data.join("visit.parquet"));
        duckdb.push(measured(&said(peer.output()?)?)?);
    }
    fs::remove_dir_all(&data)?;
    let again = format!(
        "cargo xtask bench --workload w1 --subscribers {people} --visits {visits} --repeats {repeats} --json"
    );
    let mut result = super::facts(root, "W1", &again)?;
    (result["people"], result["visits"], result["peer"]) =
        (people.into(), visits.into(), PEER.into());
    result["runs"] = json!([
        { "of": "Quorate, the whole release", "runs": release },
        { "of": "decoding the two columns alone", "runs": decode },
        { "of": "DuckDB", "runs": duckdb },
    ]);
    if arguments.json {
        println!("{}", serde_json::to_string_pretty(&result)?);
    } else {
        println!("{}", table::of(&result["runs"]));
    }
    Ok(())
}
