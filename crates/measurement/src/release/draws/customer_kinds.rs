//! Which shares of the kinds of customer are published, from their noisy people in each district.
//!
//! Say that 1,500 of 10,000 customers are dormant in most districts, and 3,000 in LS6. Two shares are published: that of
//! LS6, and that of all other districts together. So a manifest stays small, and noise moves no ordinary district's weight.
//! Guarantee: post-processing. Each share is of many, and none completes a total. Proof: ../../release.md.

use privacy::{NoisyGroups, NoisyParts};
use publication::customers::CustomerKind;

const KINDS: usize = CustomerKind::ALL.len();

/// A district without a group of so many standard deviations may be empty, and would add only noise.
const INHABITED: f64 = 3.5;

/// A district is named if it differs from the usual by so many standard deviations, and by this share of its customers.
const UNUSUAL_SIGMAS: f64 = 2.0;
const UNUSUAL_SHARE: f64 = 0.015;

/// The noisy customers of a district, by kind.
struct District<'code> {
    code: &'code str,
    people: [f64; KINDS],
}

impl District<'_> {
    fn customers(&self) -> f64 {
        self.people.iter().sum()
    }

    /// Hands the ordinary customers to the largest other kind among the residents. They are too few to be published, and
    /// the residents less the other kinds would tell them.
    fn hide_ordinary(&mut self) {
        let others = (1..KINDS).filter(|kind| CustomerKind::ALL[*kind].is_in_tables);
        if let Some(largest) =
            others.max_by(|one, other| self.people[*one].total_cmp(&self.people[*other]))
        {
            self.people[largest] += std::mem::take(&mut self.people[0]);
        }
    }
}

/// The shares by the `rows` of their records. Districts are named only if the release has any of their figures.
pub(in crate::release) fn shares(
    noisy: &NoisyGroups,
    codes: &[String],
    names_districts: bool,
) -> Vec<(String, NoisyParts)> {
    let mut districts: Vec<District<'_>> = codes
        .iter()
        .zip(noisy.people.as_chunks().0)
        .map(|(code, people)| District { code, people: *people })
        .filter(|district| district.people.iter().any(|people| *people > INHABITED * noisy.sigma))
        .collect();
    let all: f64 = districts.iter().map(District::customers).sum();
    let part = |people: f64, draws: usize| {
        noisy.part(people, draws.try_into().ok()?, all).filter(|part| part.share_lost().is_some())
    };
    let is_many = |people: f64| {
        noisy.part(people, 1, 2.0 * people).and_then(|part| part.share_lost()).is_some()
    };
    for district in &mut districts {
        let [ordinary, dormant, without_address, ..] = district.people;
        if !is_many(ordinary) && is_many(dormant.max(without_address)) {
            district.hide_ordinary();
        }
    }
    let mut shares = Vec::new();
    for (position, kind) in CustomerKind::ALL.into_iter().enumerate().skip(1) {
        let people = |district: &District<'_>| district.people[position];
        // Districts that cannot be named must get the usual share, so they decide it.
        let unnamed: Vec<&District<'_>> =
            districts.iter().filter(|district| !is_many(people(district))).collect();
        let deciding = if unnamed.is_empty() { districts.iter().collect() } else { unnamed };
        let usual = deciding.iter().copied().map(people).sum::<f64>()
            / deciding.iter().copied().map(District::customers).sum::<f64>();
        let mut elsewhere = Vec::new();
        for district in &districts {
            let tolerance =
                (UNUSUAL_SIGMAS * noisy.sigma).max(UNUSUAL_SHARE * district.customers());
            let is_unusual = (people(district) - usual * district.customers()).abs() > tolerance;
            match part(people(district), 1).filter(|_| names_districts && is_unusual) {
                Some(share) => shares.push((kind.rows(Some(district.code)), share)),
                None => elsewhere.push(people(district)),
            }
        }
        shares.extend(
            part(elsewhere.iter().sum(), elsewhere.len()).map(|share| (kind.rows(None), share)),
        );
    }
    shares
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use privacy::{CellLimit, Floor, Proportion, Quorum, SeededEntropy};

    use super::*;

    /// The published shares of districts A, B, ... in per cent, at a noise of 10 people.
    fn published(districts: &[[u32; KINDS]], seed: u64) -> BTreeMap<String, f64> {
        let (mut entropy, rho) = (SeededEntropy::new(seed), "0.005".parse().unwrap());
        let gate =
            Quorum::new(Floor::QUORUM, CellLimit::ONE, rho, "1e-12".parse().unwrap()).unwrap();
        let total = gate.release(10_000, &mut entropy).unwrap().unwrap();
        let mechanism = Proportion::new(CellLimit::ONE, rho).unwrap();
        let noisy =
            mechanism.release_groups(&total, districts.as_flattened(), &mut entropy).unwrap();
        assert!((noisy.sigma - 10.0).abs() < 0.01, "{}", noisy.sigma);
        let codes = ["A", "B", "C"].map(str::to_owned);
        let percent = |share: NoisyParts| 100.0 * share.share_lost().unwrap().value;
        shares(&noisy, &codes, true)
            .into_iter()
            .map(|(rows, share)| (rows, percent(share)))
            .collect()
    }

    #[test]
    fn an_unusual_district_is_named_and_usual_ones_share_a_figure() {
        let found =
            published(&[[4_000, 1_000, 0, 0, 0, 0], [1_000, 1_000, 3_000, 0, 0, 0], [0; KINDS]], 1);
        let rounded: Vec<String> =
            found.iter().map(|(rows, share)| format!("{rows} {share:.0}")).collect();
        assert_eq!(rounded, ["customers at_night_home in B 30", "customers dormant elsewhere 20"]);
    }

    #[test]
    fn fewer_than_fifty_are_neither_told_nor_left_over() {
        let mut mean = 0.0;
        for seed in 0..100 {
            let found = published(&[[8_951, 49, 0, 0, 0, 0], [40, 0, 960, 0, 0, 0]], seed);
            assert_eq!(found.keys().collect::<Vec<_>>(), ["customers at_night_home in B"]);
            mean += found["customers at_night_home in B"] / 100.0;
        }
        // B's 1,000 residents less this share are nobody, and not its 40 ordinary customers.
        assert!((mean - 10.0_f64).abs() < 0.1, "{mean}");
    }
}
