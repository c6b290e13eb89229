//! Clipped people: the fast path against the kernel's clip family, person by person.

use privacy::clip::Member;
use privacy::{CellWeight, ClipFamily, NormClass, RelativeWeight, Scale};

use super::*;
use crate::count::{Bounded, QualityCounts};
use Dimension::{GenderPlus, Site};
use planning::plan::{Quality, Weights};
use vault::visit::OLD_MARK;

fn pairs(of: &QualityCounts) -> [[u64; 2]; 3] {
    [of.coverage, of.frame, of.visibility].map(privacy::PartSums::parts)
}

const KEPT: u32 = 3;
const LIMIT: u32 = 2;

/// Sites, sites by gender, and everybody whole and clipped; the first sites are large and weigh little.
pub(super) fn clipped() -> PrivatePlan {
    let mut plan = plan(View::Visit, &[Site], KEPT, &[&[], &[GenderPlus]]);
    let limit = |cells: u32| CellLimit::new(cells).unwrap();
    let weigh = |plan: &PrivatePlan, at: usize| {
        let family = &plan.families[0];
        let marginal = &family.marginals[at];
        let ordinary = 200.try_into().unwrap();
        let by_size = |cell: u64| RelativeWeight::of_prior(1_000 / (cell + 1), ordinary);
        let cells = (0..plan.cells(family, marginal)).map(by_size).collect();
        Marginal {
            weights: Some(Weights { cells, ..Weights::full(limit(LIMIT)) }),
            ..marginal.clone()
        }
    };
    let base = plan.families[0].marginals[2].clone();
    let base = Marginal { weights: Some(Weights::full(CellLimit::ONE)), ..base };
    plan.families[0].marginals =
        vec![weigh(&plan, 0), weigh(&plan, 1), plan.families[0].marginals[2].clone(), base];
    plan.families[0].quality = Some(Quality {
        cap: limit(4),
        gate_rho: "0.001".parse().unwrap(),
        delta: "1e-12".parse().unwrap(),
        cells_rho: Some("0.001".parse().unwrap()),
        coverage_rho: Some("0.001".parse().unwrap()),
        frame_rho: Some("0.001".parse().unwrap()),
        visibility_rho: Some("0.001".parse().unwrap()),
        weighed_by: None,
        bias_at_most: planning::plan::BiasAtMost::default(),
    });
    plan
}

/// The numbers of each table at L, and what is measured of the family.
fn counters(people: &[Someone], threads: usize) -> (Vec<Bounded>, QualityCounts) {
    let folder = TempDir::new().unwrap();
    let snapshot = snapshot(folder.path(), people);
    let (key, plan) = (BoundingKey::from_bytes(KEY), clipped());
    let sealed = crate::count::bound_and_count(&plan, &snapshot, key, (threads, None)).unwrap();
    let mut counters = sealed.into_counters();
    let family = &plan.families[0];
    let tables = family.marginals.iter().zip(counters.tables);
    let tables = tables.map(|(it, counts)| match &it.weights {
        Some(_) => counts.clipped(family, it, CellLimit::new(LIMIT).unwrap()),
        None => counts.whole(),
    });
    (tables.collect(), counters.quality.remove(0))
}

/// A clipped table seen from one person's row cells.
struct Table<'plan> {
    weights: &'plan Weights,
    /// Cells of a row cell, and the person's among them; nothing for a table of people.
    group: Option<(u64, u64)>,
}

impl Member for Table<'_> {
    fn project(&self, finest: u64) -> u64 {
        self.group.map_or(0, |(width, place)| finest * width + place)
    }

    fn weight(&self, cell: u64) -> CellWeight {
        self.weights.of(cell)
    }
}

/// What a person adds to which cells: those that the kernel keeps, by the class of the person.
struct Own {
    class: NormClass,
    scale: Scale,
    cells: Vec<Vec<u64>>,
    distinct: usize,
}

/// What a person adds; nothing if the gender is missing.
fn of_person(plan: &PrivatePlan, someone: &Someone) -> Option<Own> {
    let side = match someone.gender {
        2 => u64::from(someone.token % 2),
        it => Some(it).filter(|it| *it < 2)?.into(),
    };
    let sites: BTreeSet<u64> =
        someone.rows.iter().map(|it| u64::from(it.1)).filter(|it| *it < 5).collect();
    let groups = [Some((1, 0)), Some((2, side)), None];
    let weights: Vec<&Weights> =
        plan.families[0].marginals.iter().filter_map(|it| it.weights.as_ref()).collect();
    let members = weights.iter().zip(groups).map(|(weights, group)| Table { weights, group });
    let family = ClipFamily::new(plan.families[0].limit, members.collect());
    let distinct = sites.len();
    let key = BoundingKey::from_bytes(KEY);
    let clipped = family.clip(sites.into_iter().collect(), &key, someone.token);
    let norm = |at: usize| -> u64 {
        clipped.cells[at].iter().map(|it| weights[at].relative(*it).square()).sum()
    };
    let class = NormClass::of(norm(0).max(norm(1)));
    let scale = class.scale(CellLimit::new(LIMIT).unwrap());
    assert!(scale <= clipped.scale, "a class never asks for less than the person's own norm does");
    Some(Own { class, scale, cells: clipped.cells, distinct })
}

/// What a person with these visits to sites and to encrypted hosts adds, at most 4 visits.
fn visits(listed: usize, hidden: usize) -> (u64, u64) {
    let [listed, all] = [listed, listed + hidden].map(|it| u64::try_from(it).unwrap());
    let most = all.min(4) << 20;
    let left = if all <= 4 { listed << 20 } else { most * listed / all };
    assert!(left + (most - left) <= 4 << 20);
    (left, most - left)
}

/// The same people with visits to encrypted hosts.
fn with_marks(people: &[Someone], marks: usize) -> Vec<Someone> {
    let mark = u16::try_from(OLD_MARK).unwrap();
    let marks = |at: usize| (0..(at * marks) % 7).map(move |it| (it % 3, mark, 0));
    let marked = |(at, it): (usize, &Someone)| Someone {
        rows: it.rows.iter().copied().chain(marks(at)).collect(),
        ..it.clone()
    };
    people.iter().enumerate().map(marked).collect()
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 24,
        failure_persistence: None,
        rng_seed: proptest::test_runner::RngSeed::Fixed(8412),
        ..ProptestConfig::default()
    })]

    #[test]
    fn people_are_clipped_as_the_kernel_clips_them(people in prop::collection::vec(anyone(), 1..60)) {
        let plan = clipped();
        let people = with_marks(&people, 3);
        let (found, own) = counters(&people, 1);
        let mut expected = vec![BTreeMap::<u64, (u64, u64)>::new(); 3];
        let (mut quality, mut active) = (QualityCounts::default(), 0);
        let mut classes = vec![0; own.classes.len()];
        let (mut listed, mut hidden) = (0, 0);
        for someone in &people {
            let of = of_person(&plan, someone);
            quality.frame.count(of.is_some());
            let Some(Own { class, scale, cells, distinct }) = of else { continue };
            let marks = someone.rows.iter().filter(|it| u32::from(it.1) == OLD_MARK).count();
            let visits = visits(someone.rows.len() - marks, marks);
            (listed, hidden) = (listed + visits.0, hidden + visits.1);
            quality.coverage.count(distinct > 0);
            if distinct > 0 {
                active += 1;
                classes[class.index()] += 1;
            }
            for (table, cells) in expected.iter_mut().zip(&cells) {
                for cell in cells {
                    let slot = table.entry(*cell).or_default();
                    *slot = (slot.0 + 1, slot.1 + u64::from(scale.units()));
                }
            }
        }
        for (at, expected) in [0, 1, 3].into_iter().zip(&expected) {
            for cell in 0..found[at].len() {
                let count = found[at].at(cell);
                let wanted = expected.get(&u64::try_from(cell).unwrap()).copied().unwrap_or_default();
                prop_assert_eq!((count.people(), count.units()), wanted);
            }
        }
        // The unclipped and the clipped total count the same people.
        let [whole, clipped] = [2, 3].map(|at| found[at].at(0));
        prop_assert_eq!(whole.people(), clipped.people());
        prop_assert_eq!(whole.units(), whole.people() << 20);
        let mut own = own;
        prop_assert_eq!((own.people, &own.classes), (active, &classes));
        prop_assert_eq!(own.visibility.parts(), [listed, hidden]);
        let by_region = |side: usize| own.visibility_by_region.iter().map(|it| it.parts()[side]).sum::<u64>();
        prop_assert_eq!([0, 1].map(by_region), [listed, hidden]);
        own.visibility = quality.visibility;
        prop_assert_eq!(pairs(&own), pairs(&quality));
    }

    #[test]
    fn encrypted_hosts_change_the_share_that_is_visible_and_nothing_else(
        people in prop::collection::vec(anyone(), 1..60),
    ) {
        let ((with, mut marked), (without, plain)) =
            (counters(&with_marks(&people, 5), 1), counters(&people, 1));
        for (with, without) in with.iter().zip(&without) {
            let units = |it: &Bounded| (0..it.len()).map(|at| it.at(at).units()).collect::<Vec<_>>();
            prop_assert_eq!(units(with), units(without));
        }
        prop_assert_eq!((marked.people, &marked.classes), (plain.people, &plain.classes));
        prop_assert_eq!(plain.visibility.parts()[1], 0);
        marked.visibility = plain.visibility;
        prop_assert_eq!(pairs(&marked), pairs(&plain));
    }

    #[test]
    fn a_clipped_whole_is_the_sum_of_its_parts_to_the_last_unit(
        people in prop::collection::vec(anyone(), 1..60),
    ) {
        let (found, _) = counters(&people, 1);
        for site in 0..found[0].len() {
            let mut parts = found[1].at(2 * site);
            parts.merge(found[1].at(2 * site + 1));
            let whole = found[0].at(site);
            prop_assert_eq!((parts.people(), parts.units()), (whole.people(), whole.units()));
        }
    }

    #[test]
    fn one_person_moves_a_clipped_table_by_a_norm_of_one_at_most(
        people in prop::collection::vec(anyone(), 2..60), leaver: prop::sample::Index,
    ) {
        let mut others = people.clone();
        others.remove(leaver.index(people.len()));
        let ((with, _), (without, _)) = (counters(&people, 1), counters(&others, 1));
        let plan = clipped();
        for (at, marginal) in plan.families[0].marginals.iter().enumerate() {
            let Some(weights) = &marginal.weights else { continue };
            let (mut norm, mut cells) = (0_u128, 0);
            for cell in 0..with[at].len() {
                let [one, other] = [&with, &without].map(|it| it[at].at(cell));
                let weight = weights.of(cell.try_into().unwrap());
                cells += one.people() - other.people();
                norm += u128::from(one.units() - other.units()).pow(2) * u128::from(weight.square());
            }
            prop_assert!(cells <= marginal.contribution_bound(&plan.families[0]).cells().into());
            prop_assert!(norm <= 1 << 64, "a sum of (a f)² above one");
        }
    }
}

#[test]
fn threads_and_ranges_change_nothing() {
    let people = crowd(30_000);
    let ((one, own), (many, of_many)) = (counters(&people, 1), counters(&people, 3));
    for (one, many) in one.iter().zip(&many) {
        assert!((0..one.len()).all(|it| one.at(it).units() == many.at(it).units()));
    }
    assert_eq!(pairs(&own), pairs(&of_many));
    assert_eq!((own.people, own.classes), (of_many.people, of_many.classes));
}

#[test]
fn a_person_with_a_thousand_sites_changes_nothing_for_the_others() {
    let site = |at: u16| reference::Site {
        domain: format!("site-{at}.example"),
        ..sites().sites[0].clone()
    };
    let limit = |cells: u32| CellLimit::new(cells).unwrap();
    let mut plan = plan(View::Visit, &[Site], 1_024, &[&[]]);
    plan.codes =
        Codes::new(Geography::built_in(), &SiteList::of((0..1_000).map(site).collect()), &[]);
    plan.families[0].marginals[0].weights = Some(Weights::full(limit(8)));
    let units = |people: &[Someone]| -> Vec<u64> {
        let folder = TempDir::new().unwrap();
        let (snapshot, key) = (snapshot(folder.path(), people), BoundingKey::from_bytes(KEY));
        let sealed = crate::count::bound_and_count(&plan, &snapshot, key, (1, None)).unwrap();
        let (family, counts) = (&plan.families[0], sealed.into_counters().tables.remove(0));
        let table = counts.clipped(family, &family.marginals[0], limit(8));
        (0..table.len()).map(|it| table.at(it).units()).collect()
    };
    let someone = |token: u32, sites: std::ops::Range<u16>| Someone {
        token,
        gender: 0,
        age_band: 1,
        sector: 2,
        rows: sites.map(|it| (0, it, 9)).collect(),
    };
    let others: Vec<Someone> =
        (0..200).map(|it| someone(it.into(), it..it + 1 + it % 20)).collect();
    let heavy = [someone(999, 0..1_000)];
    let (alone, without) = (units(&heavy), units(&others));
    let with = units(&[&others[..100], &heavy, &others[100..]].concat());
    let added: Vec<u64> = with.iter().zip(&without).map(|(with, without)| with - without).collect();
    assert_eq!(added, alone, "each of the others adds what they added before, to the last unit");
    // The person is in every site, with under a tenth of a person in each: the norm of 8 whole sites.
    assert!(alone.iter().all(|it| (1..(1 << 20) / 10).contains(it)));
    assert!(alone.iter().map(|it| it * it).sum::<u64>() <= 8 << 40);
}
