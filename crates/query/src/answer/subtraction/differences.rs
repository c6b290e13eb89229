//! Which numbers of a row lie inside which, and which of their differences are a group of people.
//!
//! For a total, women, men and the young, these are "total − women − men" and "total − young". "Total − women" needs no
//! test: it contains the men, who are published. Proof: ../../analyse/parts.md.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::formula::{Formula, Search, Undecided};
use super::measured::Quantity;

/// The most work for one aggregate, so that no statement can occupy the server with its conditions.
const STEPS_MAX: usize = 10_000_000;

/// The most differences of a row: one for each pair of an aggregate's 64 questions.
const DIFFERENCES_MAX: usize = 64 * 64;

/// Positions among the numbers of a row.
type Terms = BTreeSet<usize>;

/// Numbers whose sum, less some others, counts a group that no number of the row vouches for.
pub struct Difference {
    pub added: Vec<usize>,
    pub taken: Vec<usize>,
    /// The terms that may be hidden to protect it.
    pub parts: Vec<usize>,
}

/// What public lists say about the numbers of a row.
pub struct Relations {
    /// For each number, those that lie inside it, itself included.
    pub inside: Vec<Terms>,
    /// For each number, the first that counts exactly the same. Only such are terms of differences.
    pub first_alike: Vec<usize>,
    pub differences: Vec<Difference>,
}

/// Finds relations, and remembers them: most rows of an answer have the same.
pub struct Reasoner {
    search: Search,
    /// By the ids of the formulas that are to hold, and of those that are to fail.
    possible: BTreeMap<[Vec<usize>; 2], bool>,
    relations: BTreeMap<Vec<usize>, Rc<Relations>>,
}

/// The reasoning about one row.
struct RowReasoner<'all> {
    reasoner: &'all mut Reasoner,
    formulas: &'all [Rc<Formula>],
    ids: &'all [usize],
    inside: Vec<Terms>,
    /// For each number, those that have nobody in common with it.
    apart: Vec<Terms>,
    differences: Vec<Difference>,
}

impl Reasoner {
    pub const fn new() -> Self {
        Self {
            search: Search { steps_left: STEPS_MAX },
            possible: BTreeMap::new(),
            relations: BTreeMap::new(),
        }
    }

    /// The relations of the numbers whose conditions are the `formulas` at `ids`.
    pub fn relations(
        &mut self,
        formulas: &[Rc<Formula>],
        ids: Vec<usize>,
        quantity: Quantity,
    ) -> Result<Rc<Relations>, Undecided> {
        if let Some(known) = self.relations.get(&ids) {
            return Ok(Rc::clone(known));
        }
        let [inside, apart] = [(); 2].map(|()| vec![Terms::new(); ids.len()]);
        let row = RowReasoner {
            reasoner: self,
            formulas,
            ids: &ids,
            inside,
            apart,
            differences: Vec::new(),
        };
        let relations = Rc::new(row.relations(quantity)?);
        self.relations.insert(ids, Rc::clone(&relations));
        Ok(relations)
    }
}

impl RowReasoner<'_> {
    fn relations(mut self, quantity: Quantity) -> Result<Relations, Undecided> {
        let terms = 0..self.ids.len();
        for one in terms.clone() {
            for other in terms.clone() {
                if one == other || !self.is_possible(&[other], &[one])? {
                    self.inside[one].insert(other);
                } else if !self.is_possible(&[one.min(other), one.max(other)], &[])? {
                    self.apart[one].insert(other);
                }
            }
        }
        let first_alike =
            |term| (0..term).find(|it| self.inside[*it] == self.inside[term]).unwrap_or(term);
        let first_alike: Vec<usize> = terms.map(first_alike).collect();
        let distinct: Terms = first_alike.iter().copied().collect();
        for &whole in &distinct {
            let mut parts = &self.inside[whole] & &distinct;
            parts.remove(&whole);
            self.add_remainders(whole, &[], parts.clone(), Terms::new())?;
            for &one in parts.iter().filter(|_| quantity == Quantity::People) {
                parts
                    .range(..one)
                    .try_for_each(|other| self.add_overlap(whole, [one, *other], &parts))?;
            }
        }
        Ok(Relations { inside: self.inside, first_alike, differences: self.differences })
    }

    /// Whether anybody could be counted in all numbers `within` and in none `outside`.
    fn is_possible(&mut self, within: &[usize], outside: &[usize]) -> Result<bool, Undecided> {
        self.reasoner.search.step()?;
        let key =
            [within, outside].map(|terms| terms.iter().map(|it| self.ids[*it]).collect::<Vec<_>>());
        if let Some(known) = self.reasoner.possible.get(&key) {
            return Ok(*known);
        }
        let [within, outside] = key.each_ref().map(|ids| ids.iter().map(|id| &*self.formulas[*id]));
        let demands = outside.map(|it| (it, false)).chain(within.map(|it| (it, true)));
        let is_possible = self.reasoner.search.is_possible(demands.collect())?;
        self.reasoner.possible.insert(key, is_possible);
        Ok(is_possible)
    }

    /// Adds the whole less each set of disjoint parts that has the `chosen` ones and room for no more.
    ///
    /// These are the maximal cliques of [`Self::apart`], found by Bron and Kerbosch's algorithm with a pivot: `open` and
    /// `done` are the parts that still fit, and all sets with one of the latter were added before.
    fn add_remainders(
        &mut self,
        whole: usize,
        chosen: &[usize],
        mut open: Terms,
        mut done: Terms,
    ) -> Result<(), Undecided> {
        self.reasoner.search.step()?;
        let Some(&pivot) = done.first().or(open.first()) else {
            // Parts that exhaust their whole leave nobody, whatever the data.
            if !chosen.is_empty() && self.is_possible(&[whole], chosen)? {
                self.add(Difference {
                    added: vec![whole],
                    taken: chosen.to_vec(),
                    parts: chosen.to_vec(),
                })?;
            }
            return Ok(());
        };
        for part in &open - &self.apart[pivot] {
            let [still_open, still_done] = [&open, &done].map(|it| it & &self.apart[part]);
            self.add_remainders(whole, &[chosen, &[part]].concat(), still_open, still_done)?;
            open.remove(&part);
            done.insert(part);
        }
        Ok(())
    }

    /// Two overlapping parts divide a whole into those in both, in one, and in neither. If the first or the last of these
    /// groups is known, the other follows.
    fn add_overlap(
        &mut self,
        whole: usize,
        pair: [usize; 2],
        parts: &Terms,
    ) -> Result<(), Undecided> {
        let [one, other] = pair;
        let in_both = &(&self.inside[one] & &self.inside[other]) & parts;
        if self.apart[one].contains(&other) || pair.iter().any(|it| in_both.contains(it)) {
            return Ok(());
        }
        let in_neither = &(&self.apart[one] & &self.apart[other]) & parts;
        if in_both.is_empty() {
            for neither in in_neither.into_iter().map(Some).chain([None]) {
                let added: Vec<usize> = pair.into_iter().chain(neither).collect();
                if !self.is_possible(&[whole], &added)? {
                    self.add(Difference { parts: added.clone(), added, taken: vec![whole] })?;
                }
            }
        } else if in_neither.is_empty() && self.is_possible(&[whole], &pair)? {
            for both in in_both {
                if !self.is_possible(&pair, &[both])? {
                    self.add(Difference {
                        added: vec![whole, both],
                        taken: pair.to_vec(),
                        parts: vec![both],
                    })?;
                }
            }
        }
        Ok(())
    }

    fn add(&mut self, difference: Difference) -> Result<(), Undecided> {
        self.differences.push(difference);
        if self.differences.len() > DIFFERENCES_MAX { Err(Undecided) } else { Ok(()) }
    }
}
