//! Conditions on a person as formulas over public lists, and a search for a person who could satisfy them.
//!
//! "Is a woman" and "is not 18-24" can hold together. "Has a visit at 8:00" and "has no visit before noon" cannot, so the
//! first lies inside "has a visit before noon". No record is read. Proof: ../../analyse/parts.md.

use std::collections::BTreeMap;
use std::rc::Rc;

use publication::View;
use publication::dimension::Dimension;
use roaring::RoaringBitmap;

/// Something of which a person, or a row, has one value.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Variable {
    /// What this dimension and its coarser ones group, such as the sector of the home.
    Stored(Dimension),
    /// Whether the value of a dimension is that of the group, where it does not matter which that is.
    InGroup(Dimension),
    /// Whether a condition holds that is too large to write out; each has a number.
    Opaque(usize),
    /// A total over some of a person's rows; each has a number.
    Total(usize),
}

/// A condition on a person or, inside [`Self::HasRow`], on a row.
pub enum Formula {
    /// All of these hold; true if there is none.
    All(Vec<Rc<Self>>),
    Not(Rc<Self>),
    /// The formula that goes with the variable's value holds. Each possible value is in exactly one case.
    Cases(Variable, Vec<(RoaringBitmap, Rc<Self>)>),
    /// The person has a row in the view for which the formula holds.
    HasRow(View, Rc<Self>),
}

impl Formula {
    pub fn constant(holds: bool) -> Rc<Self> {
        let always = Rc::new(Self::All(Vec::new()));
        if holds { always } else { Rc::new(Self::Not(always)) }
    }

    /// That a variable has one of the `chosen` values, out of `all`.
    pub fn among(variable: Variable, chosen: RoaringBitmap, all: &RoaringBitmap) -> Rc<Self> {
        Rc::new(Self::Cases(
            variable,
            vec![(all - &chosen, Self::constant(false)), (chosen, Self::constant(true))],
        ))
    }

    /// That a variable of yes or no says yes.
    pub fn flag(variable: Variable) -> Rc<Self> {
        Self::among(variable, [1].into(), &[0, 1].into())
    }
}

/// The conditions were too involved for the steps that a search may take.
#[derive(Debug)]
pub struct Undecided;

/// A formula, and whether it is to hold or to fail.
pub type Demand<'all> = (&'all Formula, bool);

/// What is supposed of a person so far, and what is still demanded; the last demand comes next.
#[derive(Clone, Default)]
struct Branch<'all> {
    demands: Vec<Demand<'all>>,
    values: BTreeMap<Variable, RoaringBitmap>,
    has: Vec<(View, &'all Formula)>,
    lacks: Vec<(View, &'all Formula)>,
}

/// A depth-first search with a limit on its work.
pub struct Search {
    pub steps_left: usize,
}

impl Search {
    /// Takes one step from the limit.
    pub fn step(&mut self) -> Result<(), Undecided> {
        self.steps_left = self.steps_left.checked_sub(1).ok_or(Undecided)?;
        Ok(())
    }

    /// Whether anybody could meet all demands. It is quickest if the narrowest come last.
    pub fn is_possible(&mut self, demands: Vec<Demand<'_>>) -> Result<bool, Undecided> {
        let mut branches = vec![Branch { demands, ..Branch::default() }];
        while let Some(mut branch) = branches.pop() {
            self.step()?;
            let Some((formula, holds)) = branch.demands.pop() else { return Ok(true) };
            match formula {
                Formula::Not(inner) => {
                    branch.demands.push((inner, !holds));
                    branches.push(branch);
                }
                Formula::All(all) if holds => {
                    branch.demands.extend(all.iter().map(|it| (&**it, true)));
                    branches.push(branch);
                }
                // One branch for each formula that may be the first to fail, so that no person is tried twice.
                Formula::All(all) => {
                    for first in all {
                        let mut own = branch.clone();
                        own.demands.push((first, false));
                        branches.push(own);
                        branch.demands.push((first, true));
                    }
                }
                Formula::Cases(variable, cases) => {
                    for (values, then) in cases {
                        self.step()?;
                        let left = branch
                            .values
                            .get(variable)
                            .map_or_else(|| values.clone(), |it| it & values);
                        if !left.is_empty() {
                            let mut own = branch.clone();
                            own.values.insert(*variable, left);
                            own.demands.push((then, holds));
                            branches.push(own);
                        }
                    }
                }
                Formula::HasRow(view, row) => {
                    let rows = if holds { &mut branch.has } else { &mut branch.lacks };
                    rows.push((*view, row));
                    if self.are_rows_possible(&branch, *view)? {
                        branches.push(branch);
                    }
                }
            }
        }
        Ok(false)
    }

    /// A person may have any number of rows, so each that is demanded need only avoid all that are forbidden.
    fn are_rows_possible(&mut self, branch: &Branch<'_>, view: View) -> Result<bool, Undecided> {
        let forbidden =
            branch.lacks.iter().filter(|(of, _)| *of == view).map(|(_, row)| (*row, false));
        for (_, row) in branch.has.iter().filter(|(of, _)| *of == view) {
            if !self.is_possible(forbidden.clone().chain([(*row, true)]).collect())? {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A formula over three genders and visits in three hours, or one over the hour of a visit.
    fn random(rng: &mut fastrand::Rng, depth: u8, of: Dimension) -> Rc<Formula> {
        Rc::new(match if depth == 0 { 0 } else { rng.u8(0..5) } {
            0 => {
                return Formula::among(
                    Variable::Stored(of),
                    (0..3).filter(|_| rng.bool()).collect(),
                    &(0..3).collect(),
                );
            }
            1 => Formula::Not(random(rng, depth - 1, of)),
            2 | 3 if of == Dimension::Gender => {
                Formula::HasRow(View::Visit, random(rng, 1, Dimension::Hour))
            }
            _ => Formula::All(vec![random(rng, depth - 1, of), random(rng, depth - 1, of)]),
        })
    }

    /// `hours` has a bit for each hour with a visit.
    fn holds(formula: &Formula, value: u32, hours: u32) -> bool {
        match formula {
            Formula::All(all) => all.iter().all(|it| holds(it, value, hours)),
            Formula::Not(inner) => !holds(inner, value, hours),
            Formula::Cases(_, cases) => cases
                .iter()
                .any(|(values, then)| values.contains(value) && holds(then, value, hours)),
            Formula::HasRow(_, row) => {
                (0..3).any(|hour| hours >> hour & 1 == 1 && holds(row, hour, 0))
            }
        }
    }

    #[test]
    fn the_search_finds_a_person_exactly_if_trying_everybody_does() {
        for seed in 0..500 {
            let mut rng = fastrand::Rng::with_seed(seed);
            let formulas = [3, 3, 2].map(|depth| random(&mut rng, depth, Dimension::Gender));
            let demands: Vec<Demand<'_>> = formulas.iter().map(|it| (&**it, rng.bool())).collect();
            let meets = |gender, hours| {
                demands.iter().all(|(formula, wanted)| holds(formula, gender, hours) == *wanted)
            };
            let expected = (0..3).any(|gender| (0..8).any(|hours| meets(gender, hours)));
            assert!(Search { steps_left: 0 }.is_possible(demands.clone()).is_err());
            assert_eq!(
                Search { steps_left: 100_000 }.is_possible(demands).unwrap(),
                expected,
                "{seed}"
            );
        }
    }
}
