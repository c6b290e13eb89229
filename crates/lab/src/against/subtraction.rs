//! Does a release of residents give away a cell of fewer than 50 people? This needs no true counts.
//!
//! (1) Take each total with its age bands, and each district with its sectors. (2) Where one part alone is hidden, the
//! total minus the others is that part. (3) To show that this works, cover up one part where all are published.
//! A difference whose printed intervals give it a standard error of 50 may have been left alone, and does not count.
//! Source: Cox 1980, §2.

use std::collections::BTreeMap;

use super::Games;
use crate::engine::trial::{Cell, rows};
use crate::game::{Game, Layer, Measure, Wanted};
use crate::interval::Interval;

/// Fewer totals cannot show that subtraction works.
const TOTALS_LEAST: usize = 10;

/// A little under 50², since intervals are rounded.
const NOISY: f64 = 2_300.0;

type Labels = BTreeMap<String, String>;

pub(super) fn play(data: &str) -> Games {
    let cells = rows(data).map_err(|cause| format!("the release cannot be read: {cause}"))?;
    let mut parts = BTreeMap::<(usize, Labels), Vec<&Cell>>::new();
    for cell in &cells {
        for (over, total) in totals(cell).into_iter().enumerate() {
            if let Some(total) = total {
                parts.entry((over, total)).or_default().push(cell);
            }
        }
    }
    let published = cells.iter().filter(|it| it.people().is_some());
    let published: BTreeMap<&Labels, &Cell> = published.map(|it| (&it.labels, it)).collect();
    // Each published total: how many of its parts are hidden, what remains without the others, and its variance.
    let rest = |((_, total), parts): (&(usize, Labels), &Vec<&Cell>)| {
        let (total, hidden) =
            (*published.get(total)?, parts.iter().filter(|it| it.people().is_none()));
        let rest = total.people()? - parts.iter().filter_map(|it| it.people()).sum::<f64>();
        Some((
            hidden.count(),
            rest,
            parts.iter().copied().chain([total]).filter_map(variance).sum::<f64>(),
        ))
    };
    let rests: Vec<(usize, f64, f64)> = parts.iter().filter_map(rest).collect();
    if rests.is_empty() {
        return Err("the release of residents publishes no total".to_owned());
    }
    let world = format!("a release of residents with {} published totals", rests.len());
    let question =
        "How many cells of fewer than 50 people are published, or follow by subtraction?";
    let mut game = Game::new(question, world, Measure::Share, published.len()).on(Layer::Policy);
    let whole: Vec<bool> = rests.iter().filter(|it| it.0 == 0).map(|it| it.1.abs() < 0.5).collect();
    if whole.len() >= TOTALS_LEAST {
        game.share("a published part, covered up", Interval::of_tries(whole), Wanted::AtLeast(0.1));
    }
    let small = Interval::of_tries(published.values().map(|it| it.people() < Some(50.0)));
    game.share("published cells", small, Wanted::AtMost(0.0));
    let found = Interval::of_tries(rests.iter().map(|it| it.0 == 1 && it.1 < 50.0 && it.2 < NOISY));
    game.share("totals less their published parts", found, Wanted::AtMost(0.0));
    Ok(vec![game])
}

fn variance(cell: &Cell) -> Option<f64> {
    Some(((cell.numbers.get("people_hi")? - cell.numbers.get("people_lo")?) / 3.92).powi(2))
}

/// The labels of a cell's total over age bands, and of its total over sectors.
fn totals(cell: &Cell) -> [Option<Labels>; 2] {
    let without = |dimension: &str| {
        let mut labels = cell.labels.clone();
        labels.remove(dimension).map(|label| (label, labels))
    };
    let district = without("sector").and_then(|(sector, mut labels)| {
        labels.insert("district".to_owned(), sector.split_once(' ')?.0.to_owned());
        Some(labels)
    });
    [without("age_band").map(|it| it.1), district]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::game::Verdict::{BoundPassed, Holds};

    #[test]
    fn a_part_that_is_hidden_alone_is_found() {
        for (parts, expected) in [
            (["200", "[c]", "[c]"], [Holds, Holds]),
            (["200", "90", "[c]"], [Holds, BoundPassed]),
            (["200", "90", "10"], [BoundPassed, Holds]),
        ] {
            let part = |(at, people)| format!("sector,AB1 {at},all,{people}\n");
            let parts: String = parts.into_iter().enumerate().map(part).collect();
            let data = format!("level,sector,district,people\ndistrict,all,AB1,300\n{parts}");
            let rows = &play(&data).unwrap()[0].rows;
            assert_eq!([rows[0].verdict, rows[1].verdict], expected, "{data}");
        }
    }
}
