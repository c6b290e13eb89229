//! `first-month`: a first release of presence under three ways of bounding, at the same price.
//!
//! The worlds, the policy and the true counts are those of `honesty`. docs/design/contributions.md shows a result.

use std::fs;
use std::path::Path;

use serde_json::Value;

use super::{MONTHS, PACKAGES, PEOPLE, REAL, WORLDS, World};
use crate::Outcome;
use crate::bench::{Arguments, environment};
use crate::cargo::optimised;

/// Changes the family of presence in its policy file.
type Change = fn(&mut toml::Table) -> Option<()>;

const WAYS: [(&str, Change); 3] = [
    ("24 cells kept", hard),
    ("clipped", |_| Some(())),
    ("coarse totals", |family| {
        family.insert("coarse_totals".to_owned(), true.into());
        Some(())
    }),
];

/// Keeps 24 cells of a person and drops the others; the count gets the price of the histogram, which is not drawn.
fn hard(family: &mut toml::Table) -> Option<()> {
    let rho = |it: &toml::Value| it.as_str()?.parse::<f64>().ok();
    let saved = rho(&family.remove("quality_rho")?)?;
    family.remove("clip_cells");
    family.insert("contribution_bound".to_owned(), 24.into());
    let own = family.get_mut("tables")?.get_mut(0)?.get_mut("rho")?;
    *own = format!("{:.9}", rho(own)? + saved).into();
    Some(())
}

#[expect(clippy::print_stdout, reason = "a benchmark is printed")]
pub(in crate::bench) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let temporary = tempfile::tempdir()?;
    let scratch = arguments.scratch.clone().unwrap_or_else(|| temporary.path().to_owned());
    let python = environment(&scratch, "honesty-python", &PACKAGES)?;
    let program = optimised(root)?;
    println!("| world | bounding | L | cells published | intervals that hold | bias | noise |");
    println!("|---|---|---|---|---|---|---|");
    for (name, _) in WORLDS.iter().filter(|it| it.0 != REAL && arguments.honesty.has(it.0)) {
        let folder = scratch.join(format!("first-month-{name}"));
        let world = World { name, folder: &folder, root, python: &python, program: &program };
        world.load(arguments.subscribers.unwrap_or(PEOPLE), None, &["--fixed-prices"])?;
        for (way, change) in WAYS {
            (1..=arguments.repeats).try_for_each(|draw| release(&world, change, draw))?;
            println!("| {name} | {way} | {} |", cells(&world.score_with(&[])?, arguments.repeats));
            fs::remove_dir_all(folder.join("draws"))?;
        }
        fs::remove_dir_all(&folder)?;
    }
    Ok(())
}

/// Releases the first month from a copy of what was loaded, and keeps the release as one draw.
fn release(world: &World<'_>, change: Change, draw: u32) -> Outcome {
    world.restore()?;
    let (data, kept) = (world.instance().join("data"), world.folder.join(format!("draws/{draw}")));
    let path = data.join("policy/presence.toml");
    let mut policy: toml::Table = toml::from_str(&fs::read_to_string(&path)?)?;
    let family = policy.get_mut("family").and_then(|it| it.get_mut(0)?.as_table_mut());
    family.and_then(change).ok_or("presence.toml lacks a key")?;
    fs::write(&path, toml::to_string(&policy)?)?;
    world.quorate(&["release", "run", "presence", "--period", MONTHS[0]])?;
    fs::create_dir_all(world.folder.join("draws"))?;
    fs::rename(data.join("releases"), kept)?;
    Ok(fs::remove_dir_all(world.instance())?)
}

/// One row's cells: bias and noise are those of cells of 1,000 to 10,000 people.
fn cells(score: &Value, draws: u32) -> String {
    let rows = score["rows"].as_array().into_iter().flatten();
    let rows: Vec<&Value> = rows.filter(|it| it["table"] == "district_hour_day_type").collect();
    let sum = |key: &str| rows.iter().filter_map(|it| it[key].as_f64()).sum::<f64>();
    let large = rows.iter().find(|it| it["size"] == "1,000 to 10,000");
    let percent = |key: &str| {
        let share = large.and_then(|it| it[key].as_f64());
        share.map_or_else(|| "–".to_owned(), |it| format!("{:.1} %", 100.0 * it))
    };
    let limits = score["limits"][0]["limit"].as_array().into_iter().flatten();
    let mut limits: Vec<u64> = limits.filter_map(Value::as_u64).collect();
    limits.sort_unstable();
    format!(
        "{} | {:.0} | {:.1} % | {} | {}",
        limits.get(limits.len() / 2).unwrap_or(&24),
        sum("printed") / f64::from(draws),
        100.0 * sum("held") / sum("printed"),
        percent("bias"),
        percent("noise"),
    )
}
