//! Who takes part in a round: those for whom it is more accurate than a release of their own.
//!
//! Example: 40 partners with one zone pay 1 each, and one pays 20. The large one has a third of the 60 for its single
//! zone, and is better off alone. Each of the others has a 40th of the remaining 40, so they form the round.

/// A partner with more zones would put people into many more cells, at the cost of all members.
const ZONES_MAX: usize = 8;
/// In a round, a person counts in up to about so many zones. So a zone with this part of the total gains nothing.
const ZONES_OF_A_PERSON: u8 = 32;

/// What a partner brings.
#[derive(Clone, Copy)]
pub(super) struct Stake {
    /// In billionths.
    pub rho: u64,
    pub zones: usize,
}

/// Whether so many zones could have any member.
pub(super) fn may_form_round(zones: usize) -> bool {
    zones > ZONES_OF_A_PERSON.into()
}

/// Keeps the members. Whoever leaves lowers the total, so the others are judged again.
pub(super) fn retain<T>(partners: &mut Vec<T>, stake: impl Fn(&T) -> Stake) {
    partners.retain(|partner| stake(partner).zones <= ZONES_MAX);
    loop {
        let total: u128 = partners.iter().map(|partner| u128::from(stake(partner).rho)).sum();
        let before = partners.len();
        partners.retain(|partner| {
            let Stake { rho, zones } = stake(partner);
            u128::from(rho) * u128::from(ZONES_OF_A_PERSON)
                < total * u128::try_from(zones).unwrap_or(0)
        });
        if partners.len() == before {
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_large_share_stays_alone() {
        let mut stakes = vec![Stake { rho: 1, zones: 1 }; 40];
        stakes.extend([Stake { rho: 20, zones: 1 }, Stake { rho: 1, zones: 9 }]);
        retain(&mut stakes, |stake| *stake);
        assert_eq!(stakes.iter().map(|stake| stake.rho).sum::<u64>(), 40);
    }

    #[test]
    fn no_round_has_32_zones_or_fewer() {
        let (mut random, mut rounds) = (fastrand::Rng::with_seed(1), 0);
        for _ in 0..500 {
            let count = random.usize(1..40);
            let mut stakes: Vec<Stake> = (0..count)
                .map(|_| Stake { rho: random.u64(1..9), zones: random.usize(1..11) })
                .collect();
            retain(&mut stakes, |stake| *stake);
            assert!(
                stakes.is_empty() || may_form_round(stakes.iter().map(|stake| stake.zones).sum())
            );
            rounds += usize::from(!stakes.is_empty());
        }
        assert!(rounds > 100, "{rounds}");
    }
}
