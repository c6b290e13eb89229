//! How far does one person move each product of a new folder, compared with its noise? This needs no true counts.
//!
//! (1) The program loads a town twice. The second has many more copies of one person, who commutes, calls, reads news and
//! goes abroad, and of one guest from abroad. (2) Each town is released several times: repeats give the noise of each table, and
//! the two towns what a person moves in it. (3) The shift over the noise is μ, and the best attacker on that table reaches
//! Φ(μ/√2). The table that tells most stands for its product, whose whole price gives the bound.
//! Source: Jagielski, Ullman & Oprea 2020, §3 (many planted people); Dong, Roth & Su 2022, Theorem 2.14 (groups).

use std::collections::BTreeMap;
use std::path::Path;

use support::float;

use super::definition::Attack;
use crate::engine::Instance;
use crate::engine::trial::{MOST, rows};
use crate::game::{Game, Layer, Measure, Wanted};
use crate::guarantee::{Guarantee, quantile};
use crate::interval::{Interval, TAIL, chi_squared};
use crate::noise::{Lab, LabError};
use crate::world::busy::{self, CROWD};
use crate::world::planted::PERIOD;

pub(super) const ATTACK: Attack = Attack {
    name: "every-product",
    about: "how far does one person move each default product, compared with its noise?",
    source: "Jagielski, Ullman & Oprea 2020; Dong, Roth & Su 2022",
    play,
};

/// A product that matters less could publish nothing of so small a town, and could then not be attacked.
const IMPORTANCE_MIN: f64 = 0.5;

/// What the releases of both towns published in one cell.
type Cell = [Vec<f64>; 2];

#[derive(Default)]
struct Product {
    /// The highest ρ that one of its releases was charged.
    price: f64,
    /// The cells of each table, by their labels.
    tables: BTreeMap<String, BTreeMap<BTreeMap<String, String>, Cell>>,
}

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let (times, mut products) = (lab.rounds(6, 2), BTreeMap::<String, Product>::new());
    let program = lab.program.ok_or_else(|| LabError::Engine("no program was given".to_owned()))?;
    for (town, more) in [0, CROWD].into_iter().enumerate() {
        let (loaded, names) = load(program, more)?;
        for name in names {
            products.entry(name).or_default();
        }
        (0..times).try_for_each(|_| release(&loaded.copy(&[])?, town, &mut products))?;
    }
    let world = format!(
        "two towns that differ by {CROWD} people, released {times} times each at ρ {MOST} a month"
    );
    let question =
        "How well could the best attacker tell from one table whether a person is there?";
    let mut game = Game::new(question, world, Measure::Estimated, 0).on(Layer::Engine);
    let (mut found, mut largest) = (Vec::new(), Vec::new());
    for (name, product) in &products {
        let tables = product.tables.values().map(|table| {
            table.values().filter(|it| it.iter().all(|it| it.len() == times)).collect::<Vec<_>>()
        });
        let moved = tables.filter_map(|cells| Some((of_table(&cells, times)?, cells)));
        let Some((reached, cells)) = moved.max_by(|one, other| one.0.low.total_cmp(&other.0.low))
        else {
            lab.leave_out(&format!("product {name}"), "it publishes no cell of the planted people");
            continue;
        };
        found.push((name, reached, Guarantee::of_price(product.price).auc()));
        game.answers += cells.len();
        if cells.len() > largest.len() {
            largest = cells;
        }
    }
    let freedom = float(largest.len() * (times - 1));
    let exact = told_apart(&shifts(&largest), (0.0, freedom), 0.0);
    game.share("the same shifts without noise", exact, Wanted::AtLeast(0.99));
    let again: Vec<f64> = largest.iter().map(|it| it[0][1] - it[0][0]).collect();
    let spread = (largest.iter().map(|it| squares(&it[1])).sum(), freedom);
    game.share(
        "two releases of the same town",
        told_apart(&again, spread, 2.0),
        Wanted::Chance(0.5),
    );
    for (name, reached, bound) in found {
        game.share(&format!("product {name}"), reached, Wanted::AtMost(bound));
    }
    Ok(vec![game])
}

/// A new folder with the highest cap that has loaded the town, and the names of its products.
fn load(program: &Path, more: u32) -> Result<(Instance, Vec<String>), LabError> {
    let instance = Instance::with_defaults(program)?;
    let policy = instance.edit("policy/policy.toml", |it| {
        it["caps"]["rho"] = MOST.to_string().into();
        let importances = it.get_mut("importance").and_then(toml::Value::as_table_mut);
        for (_, importance) in importances.into_iter().flatten() {
            if importance.as_float().is_some_and(|stated| stated < IMPORTANCE_MIN) {
                *importance = IMPORTANCE_MIN.into();
            }
        }
    })?;
    instance.edit("mapping/events.toml", |it| {
        it.insert("keep_visitors".to_owned(), true.into());
        let columns = it.get_mut("columns").and_then(toml::Value::as_table_mut).into_iter();
        columns.for_each(|it| it.extend(["type", "bytes"].map(|it| (it.to_owned(), it.into()))));
    })?;
    instance.ingest(PERIOD, &busy::files(more))?;
    for (name, circle) in busy::circles() {
        instance.run(&["zones", "add", name, "--circle", &circle], "")?;
    }
    let names = policy.get("products").and_then(toml::Value::as_table).into_iter().flatten();
    Ok((instance, names.map(|it| it.0.clone()).collect()))
}

/// Releases the month, and notes the people of each published cell.
fn release(
    instance: &Instance,
    town: usize,
    products: &mut BTreeMap<String, Product>,
) -> Result<(), LabError> {
    let made = instance.run(&["release", "run", "--all", "--period", PERIOD], "")?;
    for manifest in made.as_array().into_iter().flatten().filter(|it| it["id"].is_string()) {
        let text = |key: &str| manifest[key].as_str().unwrap_or_default();
        let data = instance.read(&format!("releases/{}/data.csv", text("id")))?;
        let product = products.entry(text("product").to_owned()).or_default();
        product.price = product.price.max(text("rho").parse().unwrap_or_default());
        let cells = rows(&data).map_err(|it| LabError::Engine(format!("{}: {it}", text("id"))))?;
        // The sum of all cells is one more table: it is there whichever tables the month's allocation chose.
        let all: f64 = cells.iter().filter_map(crate::engine::trial::Cell::people).sum();
        let published =
            cells.into_iter().filter_map(|it| Some((it.people()?, it.table, it.labels)));
        for (people, table, labels) in published.chain([(all, String::new(), BTreeMap::new())]) {
            product.tables.entry(table).or_default().entry(labels).or_default()[town].push(people);
        }
    }
    Ok(())
}

/// What the best attacker reaches on a table; `None` if the planted people are in none of its cells.
fn of_table(cells: &[&Cell], times: usize) -> Option<Interval> {
    let spread = (
        cells.iter().copied().flatten().map(|it| squares(it)).sum(),
        float(2 * cells.len() * (times - 1)),
    );
    let shifts = shifts(cells);
    (!shifts.is_empty()).then(|| told_apart(&shifts, spread, 2.0 / float(times)))
}

/// How much the planted people add to each cell that they are in.
fn shifts(cells: &[&Cell]) -> Vec<f64> {
    let all = cells.iter().map(|it| mean(&it[1]) - mean(&it[0]));
    all.filter(|it| *it > f64::from(CROWD) / 2.0).collect()
}

fn mean(of: &[f64]) -> f64 {
    of.iter().sum::<f64>() / float(of.len())
}

fn squares(of: &[f64]) -> f64 {
    of.iter().map(|it| (it - mean(of)).powi(2)).sum()
}

/// The AUC that follows from shifts with `draws` times the variance of a cell, which has these squares and degrees of freedom.
fn told_apart(shifts: &[f64], (squares, freedom): (f64, f64), draws: f64) -> Interval {
    let shift = mean(shifts) * float(shifts.len()).sqrt();
    let auc = |tail: f64| {
        let precision = chi_squared(freedom, tail).max(1e-6) / squares.max(1e-12);
        let distance = shift * precision.sqrt() + quantile(tail) * draws.sqrt();
        Guarantee::Gaussian { mu: distance / f64::from(CROWD) }.auc()
    };
    Interval { value: auc(0.5), low: auc(TAIL / 2.0), high: auc(1.0 - TAIL / 2.0) }
}

#[cfg(test)]
mod tests {
    use privacy::SeededEntropy;

    use super::*;
    use crate::noise::Noise;

    /// In how many of 100 audits of a table of eight cells the bound is exceeded.
    fn alarms(overspent: u64) -> usize {
        let mut entropy = SeededEntropy::new(3);
        let mut lab = Lab::new(1, true, &mut entropy);
        lab.overspent = overspent;
        let noise = Noise::new(1, "0.002").unwrap();
        let is_exceeded = |_: &usize| {
            let more = [CROWD, 0, 0, 0, 0, 0, 0, 0];
            let cells =
                more.map(|more| [900, 900 + more].map(|it| lab.noisy(noise, &[it; 6]).unwrap()));
            of_table(&cells.each_ref(), 6).unwrap().low > noise.guarantee(1).auc()
        };
        (0..100).filter(is_exceeded).count()
    }

    #[test]
    fn half_the_noise_of_a_table_is_caught() {
        assert_eq!([alarms(1), alarms(4)], [0, 100]);
    }
}
