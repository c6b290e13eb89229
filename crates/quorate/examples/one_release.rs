//! One release, from an operator's raw files to a published folder.
//!
//! `cargo run --features examples --example one_release -- FOLDER`; the folder must be new.

use std::error::Error;
use std::fs;
use std::path::Path;

use engine::policy::Policy;
use engine::run::{Program, Run};
use engine::{Instance, SystemClock, product};
use ingest::IngestOptions;
use publication::{Period, Publication};
use simulator::World;

#[expect(clippy::print_stdout, reason = "an example shows its result")]
fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args().nth(1).ok_or("usage: one_release FOLDER")?;
    let Publication { path, manifest, .. } = release(&std::path::absolute(folder)?)?;
    println!("{}: {} cells for rho {}", manifest.id, manifest.cells_released, manifest.rho);
    println!("{}", path.join("report.html").display());
    Ok(())
}

/// Creates an instance in `folder/data`, loads it, and releases its residents.
pub(crate) fn release(folder: &Path) -> Result<Publication, Box<dyn Error>> {
    // 1. Simulate the raw files of a small operator.
    let world = World { subscribers: 3_000, days: 2, seed: 7, ..World::default() };
    simulator::simulate(&world, &folder.join("operator"), &|_| ())?;

    // 2. Create an instance with the default policy. Its keys stay in `folder`, so that you can remove everything at once.
    let data = folder.join("data");
    product::write_templates(&Instance::init(&data)?.policy_dir())?;
    let (config, keys) = (data.join("quorate.toml"), serde_json::to_string(&folder.join("keys"))?);
    let defaults = fs::read_to_string(&config)?;
    fs::write(&config, format!("{defaults}\nsynthetic = true\nkeys_dir = {keys}\n"))?;
    let instance = Instance::open(&data)?;

    // 3. Load the files. The vault stores pseudonyms, never ids.
    let period = Period::of(world.first_day);
    let options = IngestOptions { period: Some(period), ..IngestOptions::default() };
    ingest::ingest(&instance, &[folder.join("operator/raw")], &options, &SystemClock, &mut |_| ())?;

    // 4. Count, charge the ledger, add noise, and publish. The manifest records the program's name and digest.
    let policy = Policy::read(&instance)?;
    let digest = blake3::hash(include_bytes!("one_release.rs")).to_hex();
    let run = Run::new(&instance, &policy, Program { name: "one_release", digest: &digest })?;
    Ok(run.product("residents", period)?.publication)
}
