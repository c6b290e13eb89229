//! Parallel composition: people pay only for plans that can depend on them.
//!
//! Each person has at most one stratum in each assignment. A charge goes to everybody, or to some strata of one assignment.
//! Proof: strata.md. Source: McSherry 2009, Theorem 4; privacy model §8 (strata).

use std::collections::{BTreeMap, BTreeSet};

use crate::unit::Budget;

/// The people on whom a plan can depend, where these are not all.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strata {
    /// Names a version of the homes. Those that are alike up to a `~` have one assignment of people to strata.
    pub homes: String,
    /// The codes of the strata.
    pub codes: BTreeSet<String>,
}

impl Strata {
    /// The name of the assignment that a version of the homes has.
    #[doc(hidden)]
    #[must_use]
    pub fn assignment(homes: &str) -> &str {
        homes.split_once('~').map_or(homes, |(assignment, _)| assignment)
    }

    /// The name of a further `version` with the assignment of `homes`.
    #[doc(hidden)]
    #[must_use]
    pub fn later_homes(homes: &str, version: &str) -> String {
        format!("{}~{version}", Self::assignment(homes))
    }
}

/// What the people of one period have paid.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spending {
    everybody: Budget,
    /// By assignment, then by stratum.
    confined: BTreeMap<String, BTreeMap<String, Budget>>,
}

impl Spending {
    /// Adds a cost to the people of `strata`, or to everybody; a sum that overflows is [`Budget::MAX`].
    pub fn add(&mut self, cost: Budget, strata: Option<&Strata>) {
        let Some(Strata { homes, codes }) = strata else {
            self.everybody = self.everybody.saturating_add(cost);
            return;
        };
        let own = self.confined.entry(Strata::assignment(homes).to_owned()).or_default();
        for code in codes {
            let spent = own.entry(code.clone()).or_default();
            *spent = spent.saturating_add(cost);
        }
    }

    /// The most that any person of `strata`, or any person at all, can have paid, in each currency.
    ///
    /// Guarantee: it also bounds a person who lived in the dearest stratum of every other assignment.
    #[must_use]
    pub fn most(&self, strata: Option<&Strata>) -> Budget {
        let dearest = self.confined.iter().map(|(homes, spent)| {
            let asked = strata.filter(|strata| Strata::assignment(&strata.homes) == homes);
            let own = spent.iter().filter(|it| asked.is_none_or(|of| of.codes.contains(it.0)));
            own.map(|it| *it.1).fold(Budget::ZERO, Budget::greatest)
        });
        dearest.fold(self.everybody, Budget::saturating_add)
    }

    /// What every person has paid.
    #[must_use]
    pub const fn by_everybody(&self) -> Budget {
        self.everybody
    }

    /// The strata that were charged in a version of the homes, each with the most that its people can have paid in all.
    pub fn by_stratum<'own>(
        &'own self,
        homes: &'own str,
    ) -> impl Iterator<Item = (&'own str, Budget)> {
        self.confined.get(Strata::assignment(homes)).into_iter().flat_map(BTreeMap::keys).map(
            move |code| {
                let own = Strata { homes: homes.to_owned(), codes: BTreeSet::from([code.clone()]) };
                (code.as_str(), self.most(Some(&own)))
            },
        )
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::unit::Rho;

    fn cost(nano: u64) -> Budget {
        Budget { rho: Rho::from_nano(nano).unwrap(), ..Budget::ZERO }
    }

    /// The strata whose bits are set, of three; everybody for none.
    fn strata(homes: usize, bits: u8) -> Option<Strata> {
        let codes = (0..3).filter(|it| bits >> it & 1 == 1).map(|it| it.to_string()).collect();
        (bits > 0).then(|| Strata { homes: homes.to_string(), codes })
    }

    proptest! {
        /// Every life that a person may have, one stratum in each of two versions, is added up by itself.
        #[test]
        fn the_most_is_what_the_dearest_person_paid(
            charges in prop::collection::vec((0_usize..2, 0_u8..8, 1_u64..100), 0..12),
            asked in (0_usize..2, 0_u8..8),
        ) {
            let mut spending = Spending::default();
            for (homes, bits, nano) in &charges {
                spending.add(cost(*nano), strata(*homes, *bits).as_ref());
            }
            let is_in = |life: [u8; 2], homes: usize, bits: u8| bits == 0 || bits >> life[homes] & 1 == 1;
            let lives = (0..9).map(|it| [it / 3, it % 3]).filter(|it| is_in(*it, asked.0, asked.1));
            let paid = lives.map(|life| {
                charges.iter().filter(|it| is_in(life, it.0, it.1)).map(|it| it.2).sum::<u64>()
            });
            let most = spending.most(strata(asked.0, asked.1).as_ref());
            prop_assert_eq!(most, cost(paid.max().unwrap()));
        }
    }
}
