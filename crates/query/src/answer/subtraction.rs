//! Guards the numbers that stand in one row of an aggregate against subtraction, as a `ROLLUP` is guarded.
//!
//! Each `FILTER` is a question of its own, so no release sees that it is a part of the total beside it.
//! (1) Public lists say which differences of a row's numbers are a group. (2) Where one may have fewer people than the
//! floor, its smallest part is hidden. (3) So is whatever would give that part back through a subtotal. (4) Numbers of
//! the same people are printed alike, and no part exceeds its whole.
//!
//! Of 2,000 people, 1,200 women and 790 men leave 10, so the men are hidden. The 800 who are then left include the men,
//! whose count passed its threshold. It reads published answers alone, and costs nothing. Proof: ../analyse/parts.md.

mod conditions;
mod differences;
mod formula;
mod measured;
mod selected_rows;
mod stored_values;
mod subtotals;

use std::collections::{BTreeMap, BTreeSet};

use privacy::Floor;
use publication::{Period, Publication};

use self::conditions::Conditions;
use self::differences::{Reasoner, Relations};
use self::measured::{MeasuredCell, Quantity, leaves_a_quorum};
use self::subtotals::Verdict;
use crate::analyse::question::Asked;
use crate::answer::{Placement, Rows};
use crate::plan::snapshot_cache::QueryContext;
use crate::price::Readings;

/// The notice of an answer in which a part was hidden.
pub const HIDDEN_PARTS: &str = "a part or a share is NULL where the numbers beside it could give a small group by \
     subtraction; a higher accuracy (quorate.within) shows more";

/// The published cells of the questions of one aggregate.
#[derive(Default)]
pub struct SubtractionGuard<'ask> {
    questions: Vec<&'ask Asked>,
    cells: Vec<MeasuredCell<'ask>>,
}

/// The cells that print the same quantity in one row, by position; a total comes first.
struct Comparison {
    row: usize,
    quantity: Quantity,
    cells: Vec<usize>,
}

impl<'ask> SubtractionGuard<'ask> {
    /// Notes the cells that an answer has put into the rows.
    pub fn add(
        &mut self,
        asked: &'ask Asked,
        answer: &Publication,
        readings: &Readings,
        placements: &[Placement],
    ) {
        if !placements.is_empty() {
            self.cells.extend(MeasuredCell::all(
                self.questions.len(),
                asked,
                answer,
                readings,
                placements,
            ));
            self.questions.push(asked);
        }
    }

    /// Changes the rows; says whether a number was hidden.
    pub fn apply(self, rows: &mut Rows, context: &QueryContext, floor: Floor) -> bool {
        if self.questions.len() < 2 {
            return false;
        }
        let (mut conditions, mut reasoner) =
            (Conditions::new(&self.questions, context), Reasoner::new());
        let (mut verdicts, mut related) = (vec![Verdict::Untested; self.cells.len()], Vec::new());
        for comparison in self.comparisons() {
            let cells: Vec<_> = comparison.cells.iter().map(|at| &self.cells[*at]).collect();
            let ids = conditions.of_row(&cells, comparison.quantity);
            if let Ok(relations) =
                reasoner.relations(conditions.formulas(), ids, comparison.quantity)
            {
                self.judge(&comparison, &relations, floor, &mut verdicts);
                related.push((comparison, relations));
            } else {
                // One number alone is safe, however the conditions are related.
                comparison.cells[1..].iter().for_each(|at| verdicts[*at] = Verdict::Hidden);
            }
        }
        let mut hidden = BTreeSet::new();
        let mut first = 0;
        for cells in self.cells.chunk_by(|one, other| one.question == other.question) {
            let own = subtotals::cells_to_hide(cells, &verdicts[first..first + cells.len()], rows);
            hidden.extend(own.into_iter().map(|at| first + at));
            first += cells.len();
        }
        for cell in hidden.iter().map(|at| &self.cells[*at]) {
            rows.hide(cell.row, &cell.asked.outputs);
        }
        for (comparison, relations) in &related {
            self.reconcile(comparison, relations, &hidden, rows);
        }
        !hidden.is_empty()
    }

    fn comparisons(&self) -> impl Iterator<Item = Comparison> {
        let mut all = BTreeMap::<(usize, Period, Quantity), Vec<usize>>::new();
        for (at, cell) in self.cells.iter().enumerate() {
            for quantity in cell.quantities() {
                let cells =
                    all.entry((cell.row, cell.asked.question.period, quantity)).or_default();
                cells.insert(if cell.asked.is_total { 0 } else { cells.len() }, at);
            }
        }
        // Where each person has one row, `COUNT(*)` can be subtracted from a count of people.
        for (at, cell) in self.cells.iter().enumerate() {
            let of_people = all.get_mut(&(cell.row, cell.asked.question.period, Quantity::People));
            if let Some(cells) = of_people.filter(|_| cell.counts_heads_by_sum()) {
                cells.push(at);
            }
        }
        let all =
            all.into_iter().map(|((row, _, quantity), cells)| Comparison { row, quantity, cells });
        all.filter(|it| it.cells.len() > 1)
    }

    /// Tests each difference of which all terms are still shown.
    fn judge(
        &self,
        comparison: &Comparison,
        relations: &Relations,
        floor: Floor,
        verdicts: &mut [Verdict],
    ) {
        let cell = |term: &usize| &self.cells[comparison.cells[*term]];
        let alike = |term: usize| {
            let all = comparison.cells.iter().zip(&relations.first_alike);
            all.filter(move |(_, first)| **first == term).map(|(at, _)| *at)
        };
        for difference in &relations.differences {
            let mut terms = difference.added.iter().chain(&difference.taken);
            if terms.any(|term| alike(*term).all(|at| verdicts[at] == Verdict::Hidden)) {
                continue;
            }
            let [added, taken] = [&difference.added, &difference.taken]
                .map(|it| it.iter().map(cell).collect::<Vec<_>>());
            let parts = difference.parts.iter().copied();
            if leaves_a_quorum(&added, &taken, comparison.quantity, floor) {
                parts
                    .flat_map(alike)
                    .for_each(|at| verdicts[at] = verdicts[at].max(Verdict::Passed));
            } else if let Some(smallest) = parts.min_by_key(|part| cell(part).people.value) {
                alike(smallest).for_each(|at| verdicts[at] = Verdict::Hidden);
            }
        }
    }

    /// Noise must not make a share exceed 1, nor give the same people two numbers.
    fn reconcile(
        &self,
        comparison: &Comparison,
        relations: &Relations,
        hidden: &BTreeSet<usize>,
        rows: &mut Rows,
    ) {
        let Comparison { row, quantity, cells } = comparison;
        let outputs = &self.cells[cells[0]].asked.outputs;
        let columns = |term: usize| {
            self.cells[cells[term]]
                .columns(*quantity)
                .filter(move |_| !hidden.contains(&cells[term]))
        };
        for (term, first) in relations.first_alike.iter().enumerate() {
            if let Some(from) = columns(*first).next() {
                columns(term).for_each(|to| rows.repeat(*row, outputs, from, to));
            }
        }
        for (whole, parts) in relations.inside.iter().enumerate() {
            if let Some(whole) = columns(whole).next() {
                parts
                    .iter()
                    .flat_map(|part| columns(*part))
                    .for_each(|part| rows.cap(*row, outputs, part, whole));
            }
        }
    }
}
