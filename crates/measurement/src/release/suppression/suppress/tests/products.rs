//! The tables of every product under a policy that names no rule of subtraction.

use std::hash::Hasher;

use planning::policy::Policy;
use planning::product;

use super::*;
use crate::release::consistency::figures;

/// The plans of all products at fixed prices, in some postcode areas.
pub(in crate::release) fn plans(coverage: &[&str]) -> Vec<PrivatePlan> {
    let folder = tempfile::tempdir().unwrap();
    product::write_templates(folder.path()).unwrap();
    let policy = Policy::read_folder(folder.path(), Geography::built_in()).unwrap();
    let mut policy = policy.with_unlisted().unwrap();
    // An existing folder keeps its list of sites.
    policy.sites = reference::SiteList::from_csv(include_str!("sites-deb6cd6b.csv")).unwrap();
    policy.coverage = coverage.iter().map(|&it| it.to_owned()).collect();
    let plan = |it: &planning::policy::ProductPolicy| {
        policy.outline(it.product.name, "2026-10".parse().unwrap(), None).unwrap()
    };
    policy.products.iter().map(plan).collect()
}

#[test]
fn only_a_new_rule_of_subtraction_changes_the_digest_of_a_plan() {
    let mut plan = plans(&["HS"]).remove(0);
    let before = plan.canonical().unwrap();
    plan.rules.list_pairs = planning::plan::ListPairs::Published;
    assert!(plan.canonical().unwrap() == before && !before.contains("subtraction"));
    plan.rules.subtraction = Subtraction::RangeOrNoise;
    assert!(plan.canonical().unwrap().contains(r#""subtraction":"range_or_noise""#));
}

/// Tables in which most cells passed, with numbers that need not add up: many differences are small.
fn invented(plan: &PrivatePlan, rng: &mut fastrand::Rng) -> Vec<Table> {
    let table = |(family, it): (&Family, &Marginal)| {
        let (mechanism, cells) = (plan.mechanism(family, it).unwrap(), plan.cells(family, it));
        let (least, most) = (mechanism.widest().threshold + 1, 3_000_000 / cells.max(1) + 500);
        let mut shown = Vec::new();
        for cell in 0..cells.min(4_000) {
            if rng.u8(0..12) > 0 {
                shown.push((cell, least + rng.u64(0..most)));
            }
        }
        Table::drawn(mechanism, shown)
    };
    plan.marginals().map(table).collect()
}

#[test]
#[expect(deprecated, reason = "a digest that is the same in every version of Rust")]
fn existing_policies_publish_the_cells_and_figures_that_they_always_did() {
    let products = [
        "residents",
        "web_audience",
        "web_reach",
        "web_overlap",
        "place_web",
        "profiles",
        "visitors",
        "catchment",
        "cross_visit",
    ];
    let plans = plans(&["BL", "HS", "OL"]);
    let found = products.map(|name| {
        let plan = plans.iter().find(|it| it.subject.name() == name).unwrap();
        let (mut digest, mut stay) = (std::hash::SipHasher::new(), 0);
        for seed in 0..3 {
            let mut own = invented(plan, &mut fastrand::Rng::with_seed(seed));
            let cells = plan.marginals().map(|it| usize::try_from(plan.cells(it.0, it.1)).unwrap());
            let counts = whole_of(&cells.map(|it| vec![900; it]).collect::<Vec<_>>());
            let mut others =
                tables(plan, &mut own, &counts, &mut SeededEntropy::new(seed)).unwrap().others;
            figures::add(plan, &mut own, &mut others).unwrap();
            for table in own.iter().chain(&others) {
                stay += table.cells.len();
                for ((cell, noisy), it) in table.cells.iter().zip(&table.figures) {
                    for number in [*cell, *noisy, it.people, it.interval.low, it.interval.high] {
                        digest.write(&number.to_le_bytes());
                    }
                }
            }
        }
        (stay, digest.finish() >> 40)
    });
    let expected = [
        (3_421, 12_210_639),
        (5_354, 16_379_490),
        (463, 13_494_984),
        (30, 3_521_486),
        (633, 12_578_809),
        (1_000, 8_414_035),
        (1_177, 2_555_855),
        (885, 7_799_158),
        (72, 11_023_944),
    ];
    assert_eq!(found, expected);
}
