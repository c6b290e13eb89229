//! How many people are in a hidden cell? From the totals that include it.
//!
//! Cells of fewer than 50 are hidden, and rows and columns have totals. (1) For each hidden cell find the least and the
//! most people it can hold, given everything that is published: two linear programs. (2) Where both are the same the
//! cell is disclosed exactly. Against protection the attacker is given the true value of every cell that stays
//! published, more than it could read.
//! Source: Cox 1980, §2; Fischetti & Salazar 2001, §2 (the attacker's two programs).

use fastrand::Rng;
use privacy::residual::{CellId, Lattice, Other, Relation, remainders, suppress};

use super::definition::Attack;
use crate::game::{Game, Measure, Wanted};
use crate::interval::Interval;
use crate::noise::{Lab, LabError, Noise};
use crate::number::{real, whole};
use crate::program::{Program, Row};

pub(super) const ATTACK: Attack = Attack {
    name: "hidden-cells",
    about: "how many people are in a hidden cell? From the totals that include it",
    source: "Cox 1980; Fischetti & Salazar 2001",
    play,
};

const HEIGHT: usize = 8;
const WIDTH: usize = 10;
const INNER: usize = HEIGHT * WIDTH;

/// Cells, then totals of rows, totals of columns, and everybody.
const ALL: usize = INNER + HEIGHT + WIDTH + 1;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world = format!("tables of {HEIGHT} by {WIDTH} cells, 16000 people in each");
    let question = "In how many tables is a cell of fewer than 50 people revealed exactly?";
    let mut game = Game::new(question, world, Measure::Share, ALL);
    let mut rng = lab.rng(ATTACK.name);
    let tables: Vec<Vec<u32>> = (0..lab.rounds(80, 20)).map(|_| table(&mut rng)).collect();
    let disclosed = |found: Vec<bool>| {
        let broken = found.iter().filter(|it| **it).count();
        Interval::of_share(real(broken), real(found.len()))
    };
    let by_floor = |people: &Vec<u32>| {
        let published = Published {
            cells: people.iter().enumerate().map(|(at, it)| at >= INNER || *it >= 50).collect(),
            sums: Vec::new(),
            most: 49.0,
        };
        published.discloses(people)
    };
    let exact = tables.iter().map(by_floor).collect::<Result<_, _>>()?;
    game.share("exact counts, cells under 50 hidden", disclosed(exact), Wanted::AtLeast(0.5));
    let noise = Noise::new(1, "0.0125")?;
    let protected =
        tables.iter().map(|people| Published::by_kernel(lab, noise, people)?.discloses(people));
    let protected = protected.collect::<Result<_, _>>()?;
    game.share("thresholds and suppression", disclosed(protected), Wanted::AtMost(0.0));
    Ok(vec![game])
}

/// A table whose rows, columns and cells are of very different sizes.
fn table(rng: &mut Rng) -> Vec<u32> {
    let mut uneven =
        |cells: usize| (0..cells).map(|_| 0.1 + rng.f64().powi(2)).collect::<Vec<f64>>();
    let (down, across, own) = (uneven(HEIGHT), uneven(WIDTH), uneven(INNER));
    let weight = |at: usize| down[at / WIDTH] * across[at % WIDTH] * own[at];
    let total: f64 = (0..INNER).map(weight).sum();
    let count = |at: usize| u32::try_from(whole(16_000.0 * weight(at) / total + 0.5)).unwrap_or(0);
    let mut people: Vec<u32> = (0..INNER).map(count).collect();
    for (_, parts) in relations() {
        people.push(parts.iter().map(|it| people[*it]).sum());
    }
    // Everybody is there twice: as the sum of rows and of columns.
    people.truncate(ALL);
    people
}

/// Each total with its parts, in the order of the totals; everybody last, by rows and by columns.
fn relations() -> Vec<(usize, Vec<usize>)> {
    let row = |at: usize| (INNER + at, (at * WIDTH..(at + 1) * WIDTH).collect());
    let column = |at: usize| (INNER + HEIGHT + at, (at..INNER).step_by(WIDTH).collect());
    let rows = (INNER..INNER + HEIGHT).collect();
    let columns = (INNER + HEIGHT..ALL - 1).collect();
    let everybody = [(ALL - 1, rows), (ALL - 1, columns)];
    (0..HEIGHT).map(row).chain((0..WIDTH).map(column)).chain(everybody).collect()
}

/// What the attacker may read, and the most people that a hidden cell can hold.
struct Published {
    cells: Vec<bool>,
    /// Cells whose sum is published.
    sums: Vec<Vec<usize>>,
    most: f64,
}

impl Published {
    /// What the kernel lets stay: cells and remainders that pass their gate and are not withdrawn.
    fn by_kernel(lab: &mut Lab<'_>, noise: Noise, people: &[u32]) -> Result<Self, LabError> {
        let relation = |(parent, parts): (usize, Vec<usize>)| Relation {
            parent: CellId(parent),
            children: parts.into_iter().map(CellId).collect(),
            over: usize::from((INNER + HEIGHT..ALL - 1).contains(&parent)),
        };
        let lattice =
            Lattice::new(ALL, &relations().into_iter().map(relation).collect::<Vec<_>>())?;
        let shown = lab.shown(noise, people)?;
        let mut others = Vec::new();
        for remainder in remainders(&lattice, &shown)? {
            let hidden: u32 = remainder.hidden.iter().map(|it| people[it.0]).sum();
            let noisy = lab.shown(noise, &[hidden])?.pop().flatten();
            others.push(Other { remainder, noisy });
        }
        let suppression = suppress(&lattice, &shown, &others, &[])?;
        let mut cells: Vec<bool> = shown.iter().map(Option::is_some).collect();
        suppression.suppressed.iter().for_each(|it| cells[it.0] = false);
        let stays = |it: &&Other| {
            it.noisy.is_some() && !suppression.others_suppressed.contains(&it.remainder.relation)
        };
        let parts = |it: &Other| it.remainder.hidden.iter().map(|it| it.0).collect();
        let sums = others.iter().filter(stays).map(parts).collect();
        Ok(Self { cells, sums, most: 16_000.0 })
    }

    /// Whether some hidden cell of fewer than 50 people follows exactly.
    fn discloses(&self, people: &[u32]) -> Result<bool, LabError> {
        let hidden: Vec<usize> = (0..ALL).filter(|it| !self.cells[*it]).collect();
        let mut program = Program { cost: vec![0.0; hidden.len()], ..Program::default() };
        let totals = relations().into_iter().map(|(total, parts)| {
            let terms = parts.into_iter().map(|it| (it, 1.0));
            (terms.chain([(total, -1.0)]).collect(), 0.0)
        });
        let sums = self.sums.iter().map(|parts| {
            let sum = parts.iter().map(|it| f64::from(people[*it])).sum();
            (parts.iter().map(|it| (*it, 1.0)).collect(), sum)
        });
        for (terms, mut sum) in totals.chain(sums).collect::<Vec<(Vec<(usize, f64)>, f64)>>() {
            let mut open = Vec::new();
            for (cell, sign) in terms {
                match hidden.binary_search(&cell) {
                    Ok(unknown) => open.push((unknown, sign)),
                    Err(_) => sum -= sign * f64::from(people[cell]),
                }
            }
            if !open.is_empty() {
                program.equal.push(Row { terms: open, sum });
            }
        }
        for unknown in 0..hidden.len() {
            program.at_most.push(Row { terms: vec![(unknown, 1.0)], sum: self.most });
            program.at_most.push(Row { terms: vec![(unknown, -1.0)], sum: 0.0 });
        }
        for (unknown, _) in hidden.iter().enumerate().filter(|it| people[*it.1] < 50) {
            let mut end = |sign: f64| {
                program.cost[unknown] = sign;
                let found = program.solve().map(|it| it[unknown]);
                program.cost[unknown] = 0.0;
                found
            };
            if end(-1.0)? - end(1.0)? < 0.5 {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
