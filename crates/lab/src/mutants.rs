//! Faults that the laboratory must catch: an attack that lets them pass shows nothing.

use privacy::SeededEntropy;

use crate::game::Verdict;
use crate::noise::Lab;
use crate::report::Report;

/// Plays these attacks where releases spend `overspent` times the stated ρ.
fn played(attacks: &[&str], overspent: u64) -> Report {
    let mut entropy = SeededEntropy::new(8412);
    let mut lab = Lab::new(1, true, &mut entropy);
    lab.overspent = overspent;
    let all = crate::OF_NOISE.iter().filter(|it| attacks.contains(&it.name));
    let attacks = all.map(|it| it.run(&mut lab).unwrap()).collect();
    Report { seed: 1, quick: true, attacks, left_out: Vec::new() }
}

#[test]
fn half_the_noise_is_caught() {
    let report = played(&["everybody-else", "averaging", "trips", "learned-values"], 4);
    assert_eq!(report.rows(Verdict::BoundPassed).count(), 4);
}

#[test]
fn noise_that_is_switched_off_is_caught() {
    let report =
        played(&["everybody-else", "averaging", "differencing", "membership-of-sites"], 1_000_000);
    assert_eq!(report.rows(Verdict::Holds).count(), 0);
}
