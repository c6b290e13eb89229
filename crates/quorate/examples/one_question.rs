//! One question in SQL: its price, then its answer.
//!
//! `cargo run --features examples --example one_question -- DATA_FOLDER`; the example `one_release` creates such a folder.
//! Run it twice: the second run costs nothing and prints the same numbers.

use std::error::Error;
use std::path::Path;

use engine::Instance;
use engine::policy::Policy;
use engine::run::{Partner, Program, Run};
use query::{Database, QuerySession, SnapshotCache};

const QUESTION: &str = "SELECT gender, COUNT(DISTINCT subscriber_id) AS people FROM subscriber GROUP BY gender ORDER BY gender";

#[expect(clippy::print_stdout, reason = "an example shows its result")]
fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args().nth(1).ok_or("usage: one_question DATA_FOLDER")?;
    println!("{}", ask(Path::new(&folder))?);
    Ok(())
}

/// Asks the instance in `folder` about its newest month, as the operator.
pub(crate) fn ask(folder: &Path) -> Result<String, Box<dyn Error>> {
    // 1. Open the instance and its policy.
    let instance = Instance::open(folder)?;
    let policy = Policy::read(&instance)?;
    let digest = blake3::hash(include_bytes!("one_question.rs")).to_hex();
    let run = Run::new(&instance, &policy, Program { name: "one_question", digest: &digest })?;
    let session = QuerySession::open(
        &run,
        &SnapshotCache::default(),
        (Database::Protected, None),
        Partner::operator(),
    )?;

    // 2. Plan and price the statement, or refuse it. This reads no rows and charges nothing.
    let decision = session.decide(QUESTION)?;
    let price = session.cost(&decision)?.due;

    // 3. Count, charge the ledger, and add noise.
    let answer = session.answer(&decision)?;
    Ok(format!("charged: rho {}\n{}", price.rho, answer.to_table()?))
}
