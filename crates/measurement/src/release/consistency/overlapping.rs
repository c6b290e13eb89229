//! Reconciles the overlapping sets of named lists: days, months to date, and people with at least so many visits.
//!
//! Afterwards a cumulative series never falls and ends at the audience, no part exceeds its whole, and no union exceeds
//! the sum of its parts. Each interval stays that of its own measurement, widened if necessary to hold the new figure.
//! The solver finds the nearest such figures; should it fail, the smaller side of each broken rule is raised.
//! A function of printed figures and public lists. Proof: ../../release.md. Source: products §12.

use std::collections::BTreeMap;

use publication::Days;
use publication::dimension::lists::{SPANS, VISITS_AT_LEAST};
use publication::dimension::{Dimension, NOWHERE};

use super::projection::{Measurement, Within, nearest};
use crate::release::Table;
use planning::plan::PrivatePlan;
use support::float;

/// Some of the people of a list; days and numbers of visits are positions in their code lists.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Set {
    Audience,
    On(usize),
    Until(usize),
    AtLeast(usize),
}

/// The published sets, and the rules between them.
#[derive(Default)]
struct Sets {
    /// The position of each set of each list among `cells`.
    known: BTreeMap<(usize, Set), usize>,
    /// The table of each set, and its place among the published cells there.
    cells: Vec<(usize, usize)>,
    rules: Vec<Within>,
}

/// Moves the figures of the tables of lists to the nearest that agree; does nothing for other plans.
pub(in crate::release) fn reconcile(plan: &PrivatePlan, tables: &mut [Table]) {
    let mut sets = Sets::of(plan, tables);
    let Some(days) = Days::of(&plan.snapshot, &plan.period.to_string()) else { return };
    if sets.cells.is_empty() {
        return;
    }
    let days: Vec<usize> = days.positions().collect();
    for list in 0..plan.codes.list(Dimension::List).labels().len() {
        sets.within_list(list, &days);
    }
    sets.between_lists(plan);
    let figures = || sets.cells.iter().map(|it| &tables[it.0].figures[it.1]);
    // A total whose groups add up to it moves only if there is no other way.
    let is_total: Vec<bool> = plan.marginals().map(|it| it.0.marginals.len() > 1).collect();
    let solved = [0.0, 1.0].into_iter().find_map(|of_totals| {
        let measured = figures().zip(&sets.cells).map(|(figure, cell)| Measurement {
            value: float(figure.people),
            sigma: figure.variance.sqrt() * if is_total[cell.0] { of_totals } else { 1.0 },
        });
        nearest(&measured.collect::<Vec<_>>(), plan.floor.people().into(), &sets.rules)
    });
    let people = match solved {
        // Rounding may leave a part one above its whole.
        Some(sizes) => {
            let nested = sets.rules.iter().filter(|it| it.wholes.len() == 1);
            raised(sizes.into_iter().map(whole).collect(), &nested)
        }
        None => raised(figures().map(|it| it.people).collect(), &sets.rules.iter()),
    };
    for (&(table, at), people) in sets.cells.iter().zip(people) {
        let figure = &mut tables[table].figures[at];
        figure.people = people.max(plan.floor.people().into());
        figure.interval.low = figure.interval.low.min(figure.people);
        figure.interval.high = figure.interval.high.max(figure.people);
    }
}

/// The sizes after raising a whole of each rule until all rules hold; none grows beyond the largest, so this ends.
fn raised<'own>(
    mut people: Vec<u64>,
    rules: &(impl Iterator<Item = &'own Within> + Clone),
) -> Vec<u64> {
    let lack = |rule: &Within, people: &[u64]| {
        let lack = people[rule.part].saturating_sub(rule.wholes.iter().map(|it| people[*it]).sum());
        rule.wholes.last().copied().zip(Some(lack).filter(|it| *it > 0))
    };
    while let Some((whole, more)) = rules.clone().find_map(|it| lack(it, &people)) {
        people[whole] += more;
    }
    people
}

#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a number of people"
)]
fn whole(people: f64) -> u64 {
    people.round() as u64
}

impl Sets {
    fn of(plan: &PrivatePlan, tables: &[Table]) -> Self {
        let (mut sets, days) = (Self::default(), plan.period.days().count());
        for (table, ((family, marginal), own)) in plan.marginals().zip(tables).enumerate() {
            if family.rows.first() != Some(&Dimension::List) || !marginal.by.is_empty() {
                continue;
            }
            for (at, (cell, _)) in own.cells.iter().enumerate().take(own.figures.len()) {
                let cell = usize::try_from(*cell).unwrap_or(usize::MAX);
                let set = match family.rows.get(1) {
                    None => (cell, Set::Audience),
                    Some(Dimension::VisitsAtLeast) => {
                        (cell / VISITS_AT_LEAST.len(), Set::AtLeast(cell % VISITS_AT_LEAST.len()))
                    }
                    Some(_) => {
                        let (span, day) = (cell / days, cell % days);
                        let set = [Set::On(day), Set::Until(day)][span % SPANS.len()];
                        (span / SPANS.len(), set)
                    }
                };
                sets.known.insert(set, sets.cells.len());
                sets.cells.push((table, at));
            }
        }
        sets
    }

    /// Notes that `part` lies within the union of `wholes`, if all of them are published.
    fn within(&mut self, part: (usize, Set), wholes: &[(usize, Set)]) {
        let wholes = wholes.iter().map(|it| self.known.get(it).copied()).collect::<Option<_>>();
        let rule = self.known.get(&part).zip(wholes);
        self.rules.extend(rule.map(|(&part, wholes)| Within { part, wholes }));
    }

    /// Notes that `part` lies within the first published one of `larger`.
    fn within_first(&mut self, list: usize, part: Set, larger: impl Iterator<Item = Set>) {
        let mut larger = larger.chain([Set::Audience]).map(|it| (list, it));
        if let Some(whole) = larger.find(|it| self.known.contains_key(it)) {
            self.within((list, part), &[whole]);
        }
    }

    /// The rules among the sets of one list; `days` are the loaded ones.
    fn within_list(&mut self, list: usize, days: &[usize]) {
        for (at, &day) in days.iter().enumerate() {
            let from = |first: usize| days[first..].iter().map(|it| Set::Until(*it));
            self.within_first(list, Set::On(day), from(at));
            self.within_first(list, Set::Until(day), from(at + 1));
            let before = days[..at].last().map(|it| (list, Set::Until(*it)));
            let parts: Vec<_> = before.into_iter().chain([(list, Set::On(day))]).collect();
            self.within((list, Set::Until(day)), &parts);
        }
        if let Some(&last) = days.last() {
            self.within((list, Set::Audience), &[(list, Set::Until(last))]);
        }
        for level in 0..VISITS_AT_LEAST.len() {
            self.within_first(list, Set::AtLeast(level), (0..level).rev().map(Set::AtLeast));
        }
    }

    /// The rules between a list and those whose sites are all among its own.
    fn between_lists(&mut self, plan: &PrivatePlan) {
        let listed = plan.codes.list(Dimension::Site).positions().iter().map(|it| *it != NOWHERE);
        let named = plan.codes.named().bits().iter();
        let named = named.map(|bits| bits.iter().map(|it| *it != 0).collect());
        let sites: Vec<Vec<bool>> = named.chain([listed.collect()]).collect();
        let published: Vec<(usize, Set)> = self.known.keys().copied().collect();
        for (list, own) in sites.iter().enumerate() {
            let is_part = |other: &usize| {
                *other != list && sites[*other].iter().zip(own).all(|it| *it.1 || !it.0)
            };
            let parts: Vec<usize> = (0..sites.len()).filter(is_part).collect();
            let is_in_part = |site: usize| parts.iter().any(|it| sites[*it][site]);
            let is_union = (0..own.len()).all(|site| !own[site] || is_in_part(site));
            for &(_, set) in published.iter().filter(|it| it.0 == list) {
                let parts: Vec<(usize, Set)> = parts.iter().map(|it| (*it, set)).collect();
                for part in &parts {
                    self.within(*part, &[(list, set)]);
                }
                // Somebody can have many visits in all, and few in each part.
                if is_union && !matches!(set, Set::AtLeast(_)) {
                    self.within((list, set), &parts);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_the_solver_every_rule_still_holds() {
        // Day one, day two, and both days together.
        let within = |part, wholes: &[usize]| Within { part, wholes: wholes.to_vec() };
        let rules = [within(0, &[2]), within(1, &[2]), within(2, &[0, 1])];
        assert_eq!(raised(vec![60, 70, 200], &rules.iter()), [60, 140, 200]);
        assert_eq!(raised(vec![90, 70, 80], &rules.iter()), [90, 70, 90]);
    }
}
