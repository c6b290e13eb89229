//! Proportions: what one person changes, and that a share is published only for many people.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use privacy::{CellLimit, Floor, PartSums, Proportion, Quorum, Rho, SeededEntropy, ShareLost};
use proptest::prelude::*;

const CAP: u32 = 64;

fn limit(cells: u32) -> CellLimit {
    CellLimit::new(cells).unwrap()
}

/// The published result for a million people and these sums.
fn published(cap: u32, rho: &str, sums: PartSums) -> Option<ShareLost> {
    let mut entropy = SeededEntropy::new(8412);
    let (gate, delta) = ("0.01".parse().unwrap(), "1e-12".parse().unwrap());
    let quorum = Quorum::new(Floor::QUORUM, CellLimit::ONE, gate, delta).unwrap();
    let total = quorum.release(1_000_000, &mut entropy).unwrap().unwrap();
    let measured = Proportion::new(limit(cap), rho.parse().unwrap()).unwrap();
    measured.release(Some(&total), sums, &mut entropy).unwrap().share_lost()
}

proptest! {
    #![proptest_config(ProptestConfig {
        failure_persistence: None,
        rng_seed: proptest::test_runner::RngSeed::Fixed(8412),
        ..ProptestConfig::default()
    })]

    #[test]
    fn a_person_moves_the_sums_by_the_cap_at_most_and_in_proportion(left in 0_u64..5_000, more in 0_u64..5_000) {
        let rows = left + more;
        let mut sums = PartSums::default();
        sums.add_rows(limit(CAP), left, rows);
        let [kept, lost] = sums.parts();
        prop_assert_eq!(kept + lost, rows.min(u64::from(CAP)) << 20);
        prop_assert!(kept * rows <= left * (kept + lost));
        prop_assert!(rows == 0 || (kept + 1) * rows > left * (kept + lost));
        prop_assert!(rows > u64::from(CAP) || kept == left << 20);
    }
}

#[test]
fn a_share_of_people_is_published_where_both_sides_are_of_many() {
    let share = |left: u32, lost: u32| {
        let mut sums = PartSums::default();
        (0..left).for_each(|_| sums.count(true));
        (0..lost).for_each(|_| sums.count(false));
        published(1, "0.01", sums)
    };
    let found = share(30_000, 10_000).unwrap();
    assert!((found.value - 0.25).abs() < 0.01 && found.low < 0.25 && 0.25 < found.high);
    assert_eq!((share(30_000, 10), share(30_000, 49), share(20, 30_000)), (None, None, None));
}

#[test]
fn a_share_of_rows_has_the_noise_of_the_cap() {
    let mut sums = PartSums::default();
    (0..100_000).for_each(|_| sums.add_rows(limit(CAP), 45, 60));
    let found = published(CAP, "0.0003", sums).unwrap();
    // σ = 64/√0.0006 = 2,613 rows compared with 4.5 million; G/B = 1/3.
    assert!((found.value - 0.25).abs() < 0.002, "{found:?}");
    let width = found.high - found.low;
    assert!((width - 0.001_35).abs() < 0.000_05, "{width}");
}

#[test]
fn nothing_is_published_with_a_hidden_total_or_without_a_budget() {
    let measured = Proportion::new(limit(CAP), "0.1".parse().unwrap()).unwrap();
    let mut sums = PartSums::default();
    (0..100_000).for_each(|_| sums.add_rows(limit(CAP), 30, 60));
    let silent = measured.release(None, sums, &mut SeededEntropy::new(1)).unwrap();
    assert_eq!(silent.share_lost(), None);
    assert!(Proportion::new(limit(CAP), Rho::ZERO).is_err());
}
