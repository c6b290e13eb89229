//! Small worlds: what is published, what is suppressed, and what clipping does.

use ledger::{ChargeRequest, Ledger, PlanHash};
use privacy::{BoundingKey, CellLimit, Floor, SeededEntropy};
use publication::View;
use publication::dimension::{Codes, Dimension};
use reference::{Geography, SiteList};
use tempfile::TempDir;

use super::*;
use crate::count::{Person, Tally, TallySpec};
use crate::tabulate;
use planning::plan::{Family, Marginal, Remainder, Weights};

/// A plan of sites, of everybody with a site, and both by gender.
pub(super) fn plan() -> PrivatePlan {
    let table = |name: &str, rows: bool, by: &[Dimension]| Marginal {
        name: name.to_owned(),
        rows,
        by: by.to_vec(),
        rho: "0.005".parse().unwrap(),
        delta: "1e-12".parse().unwrap(),
        weights: None,
        sums: Vec::new(),
        quantiles: None,
    };
    let marginals = vec![
        table("base", false, &[]),
        table("base_gender_plus", false, &[Dimension::GenderPlus]),
        table("site", true, &[]),
        table("site_gender_plus", true, &[Dimension::GenderPlus]),
    ];
    PrivatePlan {
        subject: "web_audience".into(),
        edition: std::num::NonZeroU32::MIN,
        period: "2026-10".parse().unwrap(),
        snapshot: "test".to_owned(),
        floor: Floor::QUORUM,
        view: View::Visit,
        filters: Vec::new(),
        families: vec![Family {
            rows: vec![Dimension::Site],
            limit: CellLimit::ONE,
            quality: None,
            marginals,
            remainders: Vec::new(),
        }],
        policy_hash: String::new(),
        rules: planning::plan::Rules::default(),
        extends: None,
        tops_up: None,
        selected: None,
        codes: Codes::new(Geography::built_in(), &SiteList::as_packed().first(220), &[]),
    }
}

pub(crate) fn receipt(root: &TempDir, plan: &PrivatePlan, hash: [u8; 32]) -> Receipt {
    let cost = plan.cost().unwrap();
    let request = ChargeRequest {
        strata: None,
        plan: PlanHash(hash),
        subject: "web_audience".into(),
        period: "2026-10".to_owned(),
        snapshot: "test".to_owned(),
        partner: "public".to_owned(),
        cost,
        caps: cost,
    };
    let (dir, anchor) = (root.path().join("ledger"), root.path().join("anchor"));
    let signer = ledger::CheckpointSigner::new("test", &[1; 32]).unwrap();
    Ledger::open(&dir, &anchor, signer).unwrap().charge(request, "now").unwrap()
}

/// These women and men of the first sites of the list, everybody at one of them.
pub(super) fn counts(plan: &PrivatePlan, sites: &[(u32, u32)]) -> Vec<Vec<u32>> {
    let cells = plan.marginals().map(|(family, it)| plan.cells(family, it));
    let mut counts: Vec<Vec<u32>> =
        cells.map(|cells| vec![0; usize::try_from(cells).unwrap()]).collect();
    for (at, &(women, men)) in sites.iter().enumerate() {
        counts[0][0] += women + men;
        counts[1][0] += women;
        counts[1][1] += men;
        counts[2][at] = women + men;
        counts[3][at * 2] = women;
        counts[3][at * 2 + 1] = men;
    }
    counts
}

pub(super) fn released(plan: &PrivatePlan, sites: &[(u32, u32)], seed: u64) -> Released {
    let root = TempDir::new().unwrap();
    let receipt = receipt(&root, plan, plan.hash().unwrap());
    let sealed = Sealed::of(counts(plan, sites));
    release(plan.clone(), sealed, receipt, &mut SeededEntropy::new(seed)).unwrap()
}

#[test]
fn forty_nine_people_never_leave_and_what_leaves_is_above_the_threshold() {
    for seed in 0..20 {
        let sites = [(49, 0), (0, 49), (25, 24), (4_000, 3_000), (2_000, 3_000)];
        let released = released(&plan(), &sites, seed);
        for table in &released.tables {
            assert!(table.cells.iter().all(|it| it.1 >= table.mechanism.gate(it.0).threshold));
        }
        assert_eq!(released.tables[2].cells.len(), 2, "only the last two have a quorum");
    }
}

#[test]
fn a_receipt_for_another_plan_opens_nothing() {
    let (root, plan) = (TempDir::new().unwrap(), plan());
    let receipt = receipt(&root, &plan, [0; 32]);
    let sealed = Sealed::of(vec![vec![5_000]]);
    let refused = release(plan, sealed, receipt, &mut SeededEntropy::new(1));
    assert_eq!(refused.err().map(|it| it.code().as_str()), Some("L05"));
}

/// All of the first site are women; half of the second.
pub(super) const SITES: [(u32, u32); 3] = [(4_000, 0), (2_000, 2_000), (2_000, 6_000)];

#[test]
fn a_group_that_is_all_of_its_site_is_not_counted_beside_it() {
    let released = released(&plan(), &SITES, 3);
    assert!(released.tables[2].people(0).is_some() && released.suppressed > 0);
    let sheet = tabulate::sheet(&released);
    let by_gender: Vec<_> = sheet
        .level("site_gender_plus", &[Dimension::Site, Dimension::GenderPlus])
        .filter(|it| it.1.people.is_some())
        .map(|(keys, row)| (keys[0].to_owned(), row.shares))
        .collect();
    assert_eq!(by_gender.len(), 4);
    for (site, shares) in &by_gender {
        assert_ne!(site, &released.plan.codes.list(Dimension::Site).labels()[0]);
        let (whole, share) = shares.composition.unwrap();
        assert!(whole >= 3_900 && (share.lo..=share.hi).contains(&share.value));
        assert!(shares.index.is_some() && shares.reach.is_some());
    }
    let half = by_gender[0].1.composition.unwrap().1;
    assert!((half.value - 0.5).abs() < 0.03, "{half:?}");
}

#[test]
fn what_is_printed_adds_up_to_the_person_and_lies_in_its_interval() {
    let sites = [(2_000, 2_400), (3_000, 1_500), (900, 700)];
    for seed in 0..20 {
        let released = released(&plan(), &sites, seed);
        let people =
            |table: usize, cell: u64| released.tables[table].figure(cell).map(|it| it.people);
        for site in 0..3 {
            let parts = people(3, 2 * site).zip(people(3, 2 * site + 1)).map(|it| it.0 + it.1);
            assert_eq!(parts, people(2, site), "seed {seed}, site {site}");
            assert!(parts.is_some());
        }
        assert_eq!(people(1, 0).zip(people(1, 1)).map(|it| it.0 + it.1), people(0, 0));
        for table in &released.tables {
            assert_eq!(table.cells.len(), table.figures.len());
            assert!(table.figures.iter().all(|it| it.interval.contains(it.people)));
        }
    }
}

#[test]
fn a_withdrawn_cell_leaves_no_trace() {
    let released = released(&plan(), &SITES, 8);
    let mut entropy = SeededEntropy::new(8);
    let drawn: Vec<Table> = plan()
        .marginals()
        .zip(counts(&plan(), &SITES))
        .map(|((family, it), counts)| {
            let counts = Counts::of(counts).whole();
            draw(plan().mechanism(family, it).unwrap(), &counts, &mut entropy).unwrap().0
        })
        .collect();
    let noisy = drawn[3].people(0).unwrap();
    assert_eq!(drawn[3].people(2), released.tables[3].people(2), "the same draws");
    let manifest = tabulate::manifest(&released, "id", "code", "now").unwrap();
    let sheet = tabulate::sheet(&released);
    let table = String::from_utf8(sheet.to_csv().unwrap()).unwrap();
    let facts = serde_json::to_string(&manifest).unwrap();
    for text in [table, facts] {
        let mut words = text.split(|it: char| !it.is_ascii_alphanumeric());
        assert!(!words.any(|it| it == noisy.to_string()), "{noisy} is in {text}");
    }
    assert_eq!(released.tables[3].people(0), None);
    let hidden = sheet.level("site_gender_plus", &[]).next().unwrap().1;
    assert_eq!((hidden.people, hidden.shares), (None, publication::Shares::default()));
    assert_eq!(manifest.marginals[3].cells_released, 4);
    let suppressed = drawn.iter().map(|it| it.cells.len()).sum::<usize>()
        - released.tables.iter().map(|it| it.cells.len()).sum::<usize>();
    assert_eq!(manifest.cells_withdrawn, u64::try_from(suppressed).unwrap());
}

/// The plan clipped at L = 8 of 128 sites until it is measured, its bases drawn unclipped and clipped.
fn clipped() -> PrivatePlan {
    let mut plan = plan();
    let limit = |cells: u32| CellLimit::new(cells).unwrap();
    let family = plan.families[0].clone();
    let weigh = |it: &Marginal, limit: CellLimit| Marginal {
        weights: Some(Weights::full(limit)),
        ..it.clone()
    };
    let [base, base_gender, site, by_gender] = &family.marginals[..] else { unreachable!() };
    let one = CellLimit::ONE;
    let marginals = vec![
        base.clone(),
        base_gender.clone(),
        weigh(site, limit(8)),
        weigh(by_gender, limit(8)),
        weigh(base, one),
        weigh(base_gender, one),
    ];
    let rho = Some("0.01".parse().unwrap());
    let quality = Some(planning::plan::Quality {
        cap: limit(128),
        gate_rho: "0.001".parse().unwrap(),
        delta: "1e-12".parse().unwrap(),
        cells_rho: rho,
        coverage_rho: rho,
        frame_rho: rho,
        visibility_rho: None,
        weighed_by: None,
        bias_at_most: planning::plan::BiasAtMost::default(),
    });
    plan.families[0] = Family { limit: limit(128), quality, marginals, ..family };
    plan
}

#[test]
fn clipped_people_are_printed_below_their_base_and_shared_as_they_were_measured() {
    let plan = clipped();
    let key = BoundingKey::from_bytes(*b"a key for tests.");
    let mut tally = Tally::new(TallySpec::of(&plan).unwrap(), key).unwrap();
    let heavy: Vec<u32> = (0..60).collect();
    for at in 0..10_000_u32 {
        let gender = u8::from(at % 2 == 1);
        let person = Person { token: at.wrapping_mul(0x9E37_79B9), gender, ..Person::FIRST };
        let rows: &[u32] = match at {
            0..4_000 => &heavy,
            4_000..8_000 => &[0],
            _ => &[1],
        };
        tally.add(person, &rows.iter().copied().map(u64::from));
    }
    let root = TempDir::new().unwrap();
    let receipt = receipt(&root, &plan, plan.hash().unwrap());
    let sealed = Sealed::of_counters(tally.into_counters());
    let released = release(plan, sealed, receipt, &mut SeededEntropy::new(8)).unwrap();
    let bounding = released.quality[0].as_ref().unwrap().bounding.as_ref().unwrap();
    assert_eq!(bounding.limit.cells(), 64, "nobody has more than sixty sites");
    let sheet = tabulate::sheet(&released);
    let people = |level: &str| {
        let of = |it: &&publication::Row| it.level == level && it.people.is_some();
        sheet.rows.iter().filter(of).map(|it| it.people.unwrap().value).collect::<Vec<_>>()
    };
    let base = people("base")[0];
    assert!((base - 10_000).abs() < 100, "{base}");
    assert!((people("site")[0] - 8_000).abs() < 300, "{:?}", people("site"));
    assert!(people("site")[2..].iter().all(|it| (it - 4_000).abs() < 300), "{:?}", people("site"));
    assert!(people("base_clipped").is_empty(), "the other side of shares stands in no row");
    for row in sheet.rows.iter().filter(|it| it.shares.reach.is_some()) {
        let (of, share) = row.shares.reach.unwrap();
        let whole = if row.level == "site" { &people("base") } else { &people("base_gender_plus") };
        assert!(whole.contains(&of) && share.value <= 1.0, "{row:?}");
    }
}

/// How many of the printed intervals of sites hold the people who were there, where some have 3 sites, some 20 and
/// some 100 of 128.
fn held(plan: &PrivatePlan) -> f64 {
    let sites = plan.codes.list(Dimension::Site).labels().len();
    let mut truth = vec![0_u64; sites];
    let key = BoundingKey::from_bytes(*b"a key for tests.");
    let (mut held, mut all) = (0.0, 0.0);
    for seed in 0..4 {
        let mut tally = Tally::new(TallySpec::of(plan).unwrap(), key).unwrap();
        truth.fill(0);
        for at in 0..12_000_usize {
            let own = [3, 3, 3, 3, 3, 20, 20, 20, 20, 100][at % 10];
            let rows: std::collections::BTreeSet<usize> =
                (0..own).map(|it| (at * 37 + it * it * 11) % sites).collect();
            for it in &rows {
                truth[*it] += 1;
            }
            let token = u32::try_from(at).unwrap().wrapping_mul(0x9E37_79B9);
            let person = Person { token, gender: u8::from(at % 2 == 1), ..Person::FIRST };
            let rows: Vec<u64> = rows.iter().map(|it| u64::try_from(*it).unwrap()).collect();
            tally.add(person, &rows.iter().copied());
        }
        let root = TempDir::new().unwrap();
        let receipt = receipt(&root, plan, plan.hash().unwrap());
        let sealed = Sealed::of_counters(tally.into_counters());
        let mut entropy = SeededEntropy::new(seed);
        let released = release(plan.clone(), sealed, receipt, &mut entropy).unwrap();
        for (figure, cell) in released.tables[2].figures.iter().zip(&released.tables[2].cells) {
            let truth = truth[usize::try_from(cell.0).unwrap()];
            all += 1.0;
            held += f64::from(u8::from(figure.interval.contains(truth)));
        }
    }
    assert!(all > 200.0, "{all} numbers");
    held / all
}

#[test]
fn intervals_hold_the_people_before_bounding_where_people_differ() {
    let measured = clipped();
    let held_by = held(&measured);
    assert!((0.92..=1.0).contains(&held_by), "{held_by}");
    // The control: eight sites a person, as a policy might guess, and nothing that measures how many they have.
    let mut guessed = measured;
    guessed.families[0].quality = None;
    assert!(held(&guessed) < 0.3);
}

/// 3,000 women who have 12 of 30 sites, and 9,000 men who have 8.
fn women_have_more_sites() -> (PrivatePlan, Sealed) {
    let mut plan = clipped();
    plan.families[0].quality.as_mut().unwrap().cells_rho = "1".parse().ok();
    let key = BoundingKey::from_bytes(*b"a key for tests.");
    let mut tally = Tally::new(TallySpec::of(&plan).unwrap(), key).unwrap();
    for at in 0..12_000_u32 {
        let (gender, sites) = if at < 3_000 { (0, 12) } else { (1, 8) };
        let person = Person { token: at.wrapping_mul(0x9E37_79B9), gender, ..Person::FIRST };
        tally.add(person, &(0..sites).map(|it: u32| u64::from((at + it) % 30)));
    }
    (plan, Sealed::of_counters(tally.into_counters()))
}

#[test]
fn the_histogram_that_the_limit_follows_from_is_published() {
    let ((plan, sealed), root) = (women_have_more_sites(), TempDir::new().unwrap());
    let receipt = receipt(&root, &plan, plan.hash().unwrap());
    let released = release(plan, sealed, receipt, &mut SeededEntropy::new(8)).unwrap();
    let quality = tabulate::manifest(&released, "id", "code", "now").unwrap().quality.remove(0);
    let bins: Vec<_> =
        quality.histogram().map(|it| format!("{}: {:.2}", it.0, it.1.value)).collect();
    assert_eq!(bins, ["1 to 8: 0.75", "9 or more: 0.25"]);
    assert_eq!(quality.limit, Some(12));
}

#[test]
fn each_group_is_rescaled_by_its_own_loss() {
    let ((plan, sealed), mut entropy) = (women_have_more_sites(), SeededEntropy::new(8));
    let (counters, family) = (sealed.into_counters(), &plan.families[0]);
    let own = family.quality.as_ref().unwrap();
    let total = plan.quality_gate(own).unwrap().release(12_000, &mut entropy).unwrap().unwrap();
    let spread = plan.cells_of_people(family, own.cells_rho.unwrap()).unwrap();
    let spread = spread.release(&total, &counters.quality[0].classes, &mut entropy).unwrap();
    // At L = 8 a woman counts as √(8/12) = 1/1.225 of a person, and a man in full.
    let limit = family.limit_of_clip();
    let (taken, rescaling) = (spread.clipping(limit), spread.rescaling(limit, 2));
    let bounding = Some(Bounding { limit, taken, histogram: Vec::new(), rescaling });
    let quality = [Some(Quality {
        bounding,
        coverage: None,
        frame: None,
        visibility: None,
        visibility_by_region: Vec::new(),
    })];
    let counts = bounded(&plan, counters.tables);
    let drawn = mechanisms(&plan).unwrap().into_iter().zip(&counts);
    let mut tables: Vec<Table> =
        drawn.map(|it| draw(it.0, it.1, &mut entropy).unwrap().0).collect();
    draws::rescale::draw(&plan, &mut tables, &counts, &quality, &mut entropy).unwrap();
    consistency::figures::add(&plan, &mut tables, &mut []).unwrap();
    for (gender, truth) in [(0, 1_200), (1, 2_400)] {
        let own = tables[3].cells.iter().zip(&tables[3].figures).filter(|it| it.0.0 % 2 == gender);
        let people: Vec<u64> = own.map(|it| it.1.people).collect();
        let mean = people.iter().sum::<u64>() / 30;
        assert!(people.len() == 30 && mean.abs_diff(truth) < 15, "{mean} for {truth}");
    }
}

/// The plan with OTHER for the genders of a site.
fn with_other(rho: &str) -> PrivatePlan {
    let mut plan = plan();
    let family = &mut plan.families[0];
    let refinement = *family.refinements().iter().find(|it| it.parts == 3).unwrap();
    family.remainders.push(Remainder {
        name: "site_gender_plus_other_in_site".to_owned(),
        refinement,
        rho: rho.parse().unwrap(),
        delta: "1e-12".parse().unwrap(),
    });
    plan
}

#[test]
fn charge_equal_when_all_children_released() {
    let plan = with_other("0.001");
    let manifest = |sites: &[(u32, u32)]| {
        let released = released(&plan, sites, 5);
        assert_eq!(released.others.len(), 1);
        let manifest = tabulate::manifest(&released, "id", "code", "now").unwrap();
        (manifest.rho, manifest.delta, manifest.epsilon)
    };
    let all = manifest(&[(2_000, 2_000), (3_000, 4_000)]);
    assert_eq!(all, manifest(&[(2_000, 20), (3_000, 4_000)]));
    assert_eq!((all.0.as_str(), all.1.as_str()), ("0.021", "5e-12"));
}

#[test]
fn a_plan_names_its_remainders() {
    let hashes = [plan(), with_other("0.001"), with_other("0.002")];
    let hashes = hashes.map(|it| it.hash().unwrap());
    assert!(hashes[0] != hashes[1] && hashes[1] != hashes[2]);
}
