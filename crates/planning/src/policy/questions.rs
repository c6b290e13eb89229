//! What one question costs every person, and how many cells of a person it may touch.
//!
//! Guarantee: a question takes no greater part of the reserve's δ than of its ρ. Proof: within.md.

use std::collections::BTreeMap;
use std::num::{NonZeroU8, NonZeroU32};
use std::path::Path;
use std::time::Duration;

use error::Code;
use privacy::{Budget, CellLimit, Delta, Floor, Quorum, Rho};
use publication::dimension::Dimension;
use serde::Deserialize;

use super::exact::exact;
use super::within::Within;
use error::{Error, Result};
use pages::report::thousands;

/// 3: how many bins of a dimension of stays or trips a person is supposed to have, unless the policy lists it.
const CELLS_OF_STAYS: u32 = 3;

/// The `[questions]` of a policy.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct QuestionPolicy {
    /// ρ of the people of each table, and again of each sum.
    #[serde(deserialize_with = "exact")]
    pub rho: Rho,
    /// δ of each table.
    #[serde(deserialize_with = "exact")]
    pub delta: Delta,
    /// L by each dimension of rows that a question groups by.
    cells: BTreeMap<Dimension, u32>,
    /// How long the rows of a question are tallied at most, in minutes. Reading them and inferring stays do not count.
    minutes: NonZeroU32,
    /// The default accuracy, for a question that requests none; `rho` and `delta` are not used then.
    pub within: Option<Within>,
    /// The best accuracy that may be requested: half of a 95 % interval, in people.
    pub within_at_least: Within,
    /// If set, a question that requests no accuracy pays only the part of `rho` that puts its expected groups within so many percent.
    pub within_percent: Option<NonZeroU8>,
    /// Whether a question that requests no accuracy is refused if its total may hide women or men.
    pub keep_genders: bool,
}

impl Default for QuestionPolicy {
    /// A question is answered with a standard deviation of 32 people (privacy model §5).
    fn default() -> Self {
        let cells = [
            (Dimension::Site, 16),
            (Dimension::Brand, 16),
            (Dimension::Category, 32),
            (Dimension::PresentIn, 8),
            (Dimension::Day, 31),
            (Dimension::Hour, 24),
            (Dimension::DayType, 2),
        ];
        Self {
            rho: Rho::from_nano(500_000).unwrap_or_default(),
            delta: "1e-12".parse().unwrap_or(Delta::ZERO),
            cells: cells.into(),
            minutes: NonZeroU32::new(10).unwrap_or(NonZeroU32::MIN),
            within: None,
            within_percent: None,
            keep_genders: false,
            within_at_least: Within::SURE,
        }
    }
}

impl QuestionPolicy {
    /// How many bins of a dimension of rows a person may be counted in.
    #[must_use]
    pub fn cells(&self, dimension: Dimension) -> u32 {
        if Some(dimension) == Dimension::OWNER && !self.cells.contains_key(&dimension) {
            return self.cells(Dimension::Site);
        }
        let unlisted = if dimension.is_of_stays() { CELLS_OF_STAYS } else { 1 };
        self.cells.get(&dimension).copied().unwrap_or(unlisted)
    }

    /// What the count of a table costs each person who has L = `limit` cells in it, at the accuracy `within`, or at the
    /// policy's default without one. δ falls with ρ, so that neither runs out first.
    ///
    /// # Errors
    /// [`Error`] `P10` for a better accuracy than may be requested.
    pub fn price(
        &self,
        within: Option<Within>,
        limit: CellLimit,
        reserve: Budget,
    ) -> Result<Budget> {
        let Some(within) = within else {
            return Ok(Budget { rho: self.rho, delta: self.delta });
        };
        if within < self.within_at_least {
            let what = format!(
                "accuracies are rounded down to a step, and ± {within} people is not available"
            );
            let allowed = format!("± {} people or more", self.within_at_least);
            return Err(Error::policy(Code::P10, what).allowed(allowed));
        }
        let rho = within.rho(limit);
        let atto = u128::from(reserve.delta.atto()) * u128::from(rho.nano())
            / u128::from(reserve.rho.nano().max(1));
        let delta = u64::try_from(atto).ok().and_then(|it| Delta::from_atto(it.max(1)).ok());
        Ok(Budget { rho, delta: delta.unwrap_or(reserve.delta) })
    }

    /// The most ρ that a statement without an accuracy takes of a month's reserve, where prices follow the size of its groups.
    #[doc(hidden)]
    #[must_use]
    pub fn default_at_most(&self, reserve: Budget) -> Option<Rho> {
        self.within_percent.filter(|_| self.within.is_none())?;
        Rho::from_nano(reserve.rho.nano() / 10).ok()
    }

    /// What `left` of the reserve pays for, in words: the number of counts of people at each accuracy that may be asked
    /// for.
    #[must_use]
    pub fn affordable(&self, left: Budget, reserve: Budget) -> String {
        let offer = |within| {
            let cost = self.price(Some(within), CellLimit::ONE, reserve).ok()?;
            Some((questions(left, cost), within)).filter(|it| it.0 > 0)
        };
        let offers: Vec<String> = Within::all()
            .filter_map(offer)
            .map(|(number, within)| {
                format!("{} of ± {}", whole(number), whole(within.people().into()))
            })
            .collect();
        match &offers[..] {
            [] => "no further question".to_owned(),
            [only] => format!("{only} people"),
            [others @ .., last] => format!("{} or {last} people", others.join(", ")),
        }
    }

    /// The time limit for counting a question; after it the question is reported as unanswered.
    #[must_use]
    pub fn time_limit(&self) -> Duration {
        Duration::from_mins(self.minutes.get().into())
    }

    /// Checks that a question of one cell has a mechanism.
    ///
    /// # Errors
    /// [`Error`] `P05` when it has none, `P03` for an invalid limit, `P10` for a default that may not be asked for.
    pub(super) fn check(&self, floor: Floor, reserve: Budget, path: &Path) -> Result<()> {
        let at = format!("{}: questions", path.display());
        for (dimension, cells) in &self.cells {
            let limit = CellLimit::new(*cells).ok().filter(|_| !dimension.partitions_people());
            if limit.is_none() {
                return Err(Error::policy(
                    Code::P03,
                    format!("cells.{dimension} = {cells} is not a valid limit"),
                )
                .at(at)
                .allowed("site, category, present_in, day, hour, day_type, or a dimension of stays or trips; 1 or more"));
            }
        }
        self.usual(floor, reserve).map(drop).map_err(|it| it.at(at))
    }

    /// How people are counted when a question requests no accuracy: in one table, in one cell each.
    ///
    /// # Errors
    /// [`Error`] `P05` and `P10`, as when the policy is read.
    pub(super) fn usual(&self, floor: Floor, reserve: Budget) -> Result<Quorum> {
        let Budget { rho, delta } = self.price(self.within, CellLimit::ONE, reserve)?;
        Quorum::new(floor, CellLimit::ONE, rho, delta).map_err(|cause| {
            Error::policy(Code::P05, cause.to_string())
                .allowed("rho and delta above 0, a standard deviation up to 100000")
        })
    }
}

/// How many questions at a price `left` pays for.
#[must_use]
pub fn questions(left: Budget, cost: Budget) -> u64 {
    let of = |left: u64, cost: u64| left.checked_div(cost).unwrap_or(u64::MAX);
    of(left.rho.nano(), cost.rho.nano()).min(of(left.delta.atto(), cost.delta.atto()))
}

fn whole(number: u64) -> String {
    thousands(i64::try_from(number).unwrap_or(i64::MAX))
}

#[cfg(test)]
mod tests {
    use privacy::SeededEntropy;
    use privacy::consistency::{Measured, reconcile};
    use privacy::residual::Lattice;

    use super::*;

    /// The reserve of a new instance.
    fn reserve() -> Budget {
        Budget { rho: "0.0045".parse().unwrap(), delta: "4e-11".parse().unwrap() }
    }

    fn price(within: Within, cells: u32) -> Budget {
        let limit = CellLimit::new(cells).unwrap();
        QuestionPolicy::default().price(Some(within), limit, reserve()).unwrap()
    }

    fn offered() -> impl Iterator<Item = Within> {
        Within::all().filter(|it| *it >= Within::SURE)
    }

    #[test]
    fn delta_is_not_spent_before_rho() {
        for within in offered() {
            for cells in [1, 24] {
                let (left, cost) = (reserve(), price(within, cells));
                let of_rho = left.rho.nano() / cost.rho.nano();
                assert_eq!(questions(left, cost), of_rho, "{within}, L = {cells}");
            }
        }
        assert_eq!(questions(reserve(), price("500".parse().unwrap(), 1)), 585);
    }

    #[test]
    fn what_is_left_is_told_in_questions() {
        let policy = QuestionPolicy::default();
        let told = |rho: &str| {
            policy.affordable(Budget { rho: rho.parse().unwrap(), ..reserve() }, reserve())
        };
        assert_eq!(
            told("0.0045"),
            "5 of ± 50, 23 of ± 100, 93 of ± 200, 585 of ± 500, 2,342 of ± 1,000, 9,355 of ± 2,000 or 58,441 of ± \
             5,000 people"
        );
        assert_eq!(told("0.0000001"), "1 of ± 5,000 people");
        assert_eq!(told("0.00000001"), "no further question");
    }

    #[test]
    fn a_default_is_one_that_may_be_asked_for() {
        let check = |within: u32| {
            let within = Some(Within::try_from(within).unwrap());
            let policy = QuestionPolicy { within, ..QuestionPolicy::default() };
            policy.check(Floor::QUORUM, reserve(), Path::new("policy.toml"))
        };
        check(200).unwrap();
        assert_eq!(check(20).unwrap_err().code(), "P10");
    }

    /// Cells around the threshold and far above it, drawn and printed as an answer's are.
    #[test]
    fn intervals_hold_at_every_accuracy() {
        const DRAWS: u32 = 1_500;
        const ABOVE: [f64; 5] = [0.0, 1.0, 2.0, 4.0, 50.0];
        for within in offered() {
            let Budget { rho, delta } = price(within, 1);
            let quorum = Quorum::new(Floor::QUORUM, CellLimit::ONE, rho, delta).unwrap();
            let people = ABOVE.map(|it| {
                let above = format!("{:.0}", it * quorum.sigma()).parse::<u64>().unwrap();
                quorum.threshold() + above
            });
            let lattice = Lattice::new(people.len(), &[]).unwrap();
            let mut entropy = SeededEntropy::new(within.people().into());
            let mut held = [[0_u32; 2]; ABOVE.len()];
            for _ in 0..DRAWS {
                let draws = people.map(|it| {
                    let shown = quorum.release(it, &mut entropy).unwrap()?;
                    Some(Measured { noisy: shown.people(), gate: (&quorum).into() })
                });
                let found = reconcile(&lattice, &draws).unwrap();
                for ((held, figure), people) in held.iter_mut().zip(&found.cells).zip(people) {
                    let Some(figure) = figure else { continue };
                    held[0] += 1;
                    held[1] += u32::from(figure.interval.contains(people));
                }
            }
            for (above, [shown, held]) in ABOVE.into_iter().zip(held) {
                let share = f64::from(held) / f64::from(shown);
                assert!(shown > DRAWS / 3, "± {within}, T + {above} σ: {shown}");
                // Near the threshold an interval holds more, since it also holds what is printed.
                let most = if above < 2.0 { 0.99 } else { 0.97 };
                assert!((0.93..=most).contains(&share), "± {within}, T + {above} σ: {share}");
            }
        }
    }
}
