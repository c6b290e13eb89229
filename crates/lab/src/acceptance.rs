//! The mechanism games at their full size, held against what independent implementations reached.
//!
//! Verdicts ask for a lower limit above a floor, or under a bound. This also asks for what a verdict does not.

use privacy::SeededEntropy;

use crate::game::Row;
use crate::interval::Interval;
use crate::noise::Lab;
use crate::report::Report;

#[test]
#[ignore = "a step of the slow check"]
#[expect(clippy::print_stdout, reason = "the slow check records the figures")]
fn every_attack_reaches_what_was_reached_elsewhere() {
    let mut entropy = SeededEntropy::new(8412);
    let mut lab = Lab::new(1, false, &mut entropy);
    let attacks = crate::OF_NOISE.iter().map(|it| it.run(&mut lab).unwrap()).collect();
    let report = Report { seed: 1, quick: false, attacks, left_out: Vec::new() };
    let rows = report.attacks.iter().flat_map(|it| &it.games).flat_map(|it| &it.rows);
    let wrong: Vec<&Row> = rows.filter(|it| !it.verdict.is_good()).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
    let row = |attack: &str, game: usize, release: &str| {
        let games = &report.attacks.iter().find(|it| it.attack == attack).unwrap().games;
        games[game].rows.iter().find(|it| it.release == release).unwrap()
    };
    let (floor, group) = ("exact counts, none under 50", "exact counts of a group of 60");
    for (attack, game, release, range) in [
        ("differencing", 0, floor, 1.0..=1.0),
        ("reconstruction", 0, "exact counts", 1.0..=1.0),
        ("reconstruction", 0, "noise at ρ 0.5", 0.5..=0.691),
        ("reconstruction", 0, "noise at ρ 0.1", 0.45..=0.588),
        ("membership-of-places", 0, "noise at ρ 0.5", 0.65..=0.841),
        ("membership-of-places", 0, "noise at ρ 0.045", 0.5..=0.618),
        ("membership-of-sites", 0, "noise at ρ 0.5", 0.64..=0.760),
        ("membership-of-sites", 0, "noise at ρ 0.05", 0.5..=0.589),
        ("trajectories", 0, group, 0.6..=1.0),
        ("trajectories", 2, floor, -0.08..=0.08),
        ("releases-over-time", 0, floor, 1.0..=1.0),
        ("releases-over-time", 1, "noise at ρ 0.05 each", -0.01..=0.01),
        ("alike", 0, "exact shares of groups of 50", 0.3..=1.0),
        ("query-search", 0, "noise at ρ 0.05", 0.47..=0.53),
    ] {
        let Interval { value, low, high } = row(attack, game, release).reached;
        println!("{attack}, {release}: {value:.3} ({low:.3} to {high:.3}), expected {range:?}");
        // A good attack lies near its bound, so its value is often above it: only its lower limit refutes the bound.
        assert!(value >= *range.start() && low <= *range.end(), "{attack}, {release}");
    }
    assert!(row("trajectories", 0, "noise at ρ 0.05").reached.high <= 0.05);
    let paths = |release| row("trajectories", 2, release).reached.value;
    assert!(paths("noise at ρ 0.05") <= paths(floor));
    let best = row("query-search", 0, floor).curve.unwrap().worst_target.unwrap();
    assert!(best.value > 0.999, "{best:?}");
}
