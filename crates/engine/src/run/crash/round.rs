//! A round of three members on a disk that dies at any step.

use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};

use ledger::{ChargeRequest, Subject};
use measurement::count::Sealed;
use planning::plan::PrivatePlan;
use privacy::{Budget, Delta, Rho};
use publication::View;
use publication::dimension::Dimension;
use reference::OwnZone;

use super::*;
use crate::run::requests::round::{Member, MemberZone, StoredRound};

/// Each member's zone, and its name in the plan. The third has the sectors of the first.
const ZONES: [[&str; 2]; 3] =
    [["Harbour", "Harbour"], ["Market", "Market"], ["Quayside", "Harbour"]];

fn plan_of(zones: &[&str], codes: &Codes) -> PrivatePlan {
    let sectors = &reference::Geography::built_in().sectors;
    let covered = (0..sectors.len()).filter(|sector| sectors[*sector].code.starts_with("ZE"));
    let zones: Vec<OwnZone> = covered
        .zip(zones)
        .map(|(sector, name)| OwnZone::of((*name).to_owned(), None, [sector]))
        .collect();
    let mut plan = plan("zone_visitors", &codes.clone().with_zones(&zones));
    plan.view = View::ZonePresence;
    let family = &mut plan.families[0];
    family.rows = vec![Dimension::Zone];
    family.marginals.truncate(1);
    family.marginals[0].rows = true;
    plan
}

fn members(plan: &PrivatePlan, parts: u64) -> Vec<Member> {
    let Budget { rho, delta } = plan.cost().unwrap();
    let cost = Budget {
        rho: Rho::from_nano(rho.nano().div_ceil(parts)).unwrap(),
        delta: Delta::from_atto(delta.atto().div_ceil(parts)).unwrap(),
    };
    let member = |(number, [name, measured_as]): (usize, [&str; 2])| Member {
        request: ChargeRequest {
            partner: format!("client{number}"),
            subject: Subject::Question,
            cost,
            ..request(plan)
        },
        zones: vec![MemberZone {
            name: name.to_owned(),
            measured_as: measured_as.to_owned(),
            sectors: Vec::new(),
        }],
    };
    ZONES.into_iter().enumerate().map(member).collect()
}

/// Randomness that may be used only once every member's charge would survive a loss of power.
struct Paid<'world> {
    disk: &'world SimulatedDisk,
    draws: &'world AtomicUsize,
    source: Option<SeededEntropy>,
}

impl Entropy for Paid<'_> {
    fn next_u64(&mut self) -> Result<u64, EntropyFailed> {
        let source = self.source.get_or_insert_with(|| {
            let surviving = self.disk.surviving(&entries()).unwrap_or_default();
            assert_eq!(
                String::from_utf8_lossy(&surviving).matches("\"client").count(),
                ZONES.len()
            );
            self.draws.fetch_add(1, Ordering::Relaxed);
            SeededEntropy::new(1)
        });
        source.next_u64()
    }
}

/// What a night does: it draws unless anybody was charged, and then writes the folders that are owed.
fn night(
    world: &World<'_>,
    draws: &AtomicUsize,
    parts: u64,
) -> Result<(), Box<dyn std::error::Error>> {
    let mut entropy = Paid { disk: &world.disk, draws, source: None };
    let mut executor = world.executor(world.open_to_release()?, FOLDERS[1], &mut entropy);
    executor.lists_hidden = false;
    executor.masts.zones = [("Harbour".to_owned(), 3.0), ("Market".to_owned(), 8.0)].into();
    crate::publish::recover(&world.disk, Path::new(FOLDERS[1]), executor.ledger.history())?;
    if executor.ledger.history().charged().is_empty() {
        let plan = plan_of(&["Harbour", "Market"], world.codes);
        let members = members(&plan, parts);
        executor
            .draw_round(plan, members, |_, _| Ok(Some(Sealed::of(vec![vec![9_000, 5_000]]))))?;
    }
    for folder in StoredRound::folders(&world.disk, Path::new(FOLDERS[1])) {
        let round = StoredRound::read(&world.disk, &folder)?;
        for member in round.owed(executor.ledger.history()) {
            let plan = plan_of(&[&member.zones[0].name], world.codes);
            executor.publish_cut(&round, member, &plan, &|_, _| "page".to_owned())?;
        }
        round.remove(&world.disk)?;
    }
    Ok(())
}

/// The people in each member's folder, after checking that no file of it names another's zone.
fn figures(world: &World<'_>) -> Vec<i64> {
    let mut folders = world.listed();
    folders.sort();
    let figure = |(folder, [name, _]): (&PathBuf, [&str; 2])| {
        for file in world.disk.list(folder).unwrap() {
            let text = String::from_utf8_lossy(&world.disk.read(&file).unwrap()).into_owned();
            assert!(
                ZONES.iter().all(|[other, _]| *other == name || !text.contains(other)),
                "{}",
                file.display()
            );
        }
        let publication =
            Publication::read_on(&|path| world.disk.read(path), folder, None).unwrap();
        assert_eq!(
            publication.manifest.cost()[0],
            "0.005",
            "a folder states the cost of the round"
        );
        let masts = publication.manifest.facts().masts_of_zones().get(name).copied();
        assert_eq!(masts, Some(if name == "Market" { 8.0 } else { 3.0 }), "{name}");
        let [row] = &publication.sheet.rows[..] else { panic!("{name} has other rows") };
        row.people.unwrap().value
    };
    folders.iter().zip(ZONES).map(figure).collect()
}

#[test]
fn a_round_that_is_killed_at_any_step_is_drawn_once_and_reaches_all_members_or_none() {
    let codes = codes();
    let calm = World::new(0, &codes);
    calm.disk.restart(None);
    night(&calm, &AtomicUsize::new(0), 3).unwrap();
    let (steps, expected) = (calm.disk.steps(), figures(&calm));
    assert!(expected[0] == expected[2] && (expected[1] - 5_000).abs() < 100, "{expected:?}");
    assert!(calm.open().unwrap().history().spent(PERIOD).rho >= "0.005".parse().unwrap());

    let mut resumed = 0;
    for (step, fault) in (0..steps).flat_map(|step| FAULTS.map(|fault| (step, fault))) {
        let (world, draws) = (World::new(step.try_into().unwrap(), &codes), AtomicUsize::new(0));
        world.disk.restart(Some(Trouble::Killed(step, fault)));
        drop(night(&world, &draws, 3));
        world.disk.end(if step % 4 == 0 { Power::Stays } else { Power::Lost });
        world.disk.restart(None);
        let is_stored = !StoredRound::folders(&world.disk, Path::new(FOLDERS[1])).is_empty();
        assert!(night(&world, &draws, 3).is_ok(), "step {step}");
        let found = figures(&world);
        assert!(found == expected || found.is_empty() && !is_stored, "step {step}: {found:?}");
        assert!(draws.into_inner() <= 1, "step {step}");
        resumed += usize::from(is_stored);
    }
    assert!(resumed > steps, "{resumed} of {steps}");
}

#[test]
fn a_round_on_a_disk_that_fills_at_any_step_charges_each_member_once_and_reaches_all() {
    let codes = codes();
    let calm = World::new(0, &codes);
    night(&calm, &AtomicUsize::new(0), 3).unwrap();
    for step in 0..calm.disk.steps() {
        let (world, draws) = (World::new(0, &codes), AtomicUsize::new(0));
        world.disk.restart(Some(full_from(step)));
        drop(night(&world, &draws, 3));
        world.disk.restart(None);
        night(&world, &draws, 3).unwrap();
        assert_eq!(figures(&world), figures(&calm), "step {step}");
        let charges = world.open().unwrap().history().charged().len();
        assert_eq!((charges, draws.into_inner()), (ZONES.len(), 1), "step {step}");
    }
}

#[test]
fn members_who_pay_less_than_the_plan_costs_get_nothing() {
    let codes = codes();
    let (world, draws) = (World::new(0, &codes), AtomicUsize::new(0));
    world.disk.restart(None);
    assert!(night(&world, &draws, 4).unwrap_err().to_string().contains("costs more"));
    assert!(draws.into_inner() == 0 && world.open().unwrap().history().charged().is_empty());
}

#[test]
fn a_member_who_waited_gets_no_figures_that_were_withdrawn_from_all_others() {
    let codes = codes();
    let (world, mut entropy) = (World::new(0, &codes), SeededEntropy::new(1));
    world.disk.restart(None);
    let mut executor = world.executor(world.open().unwrap(), FOLDERS[1], &mut entropy);
    executor.lists_hidden = false;
    let plan = plan_of(&["Harbour", "Market"], &codes);
    let members = members(&plan, 3);
    executor
        .draw_round(plan, members, |_, _| Ok(Some(Sealed::of(vec![vec![9_000, 5_000]]))))
        .unwrap();
    let folder = &StoredRound::folders(&world.disk, Path::new(FOLDERS[1]))[0];
    let round = StoredRound::read(&world.disk, folder).unwrap();
    let mut withdrawals = Vec::new();
    for member in round.owed(executor.ledger.history()).into_iter().take(2) {
        let plan = plan_of(&[&member.zones[0].name], &codes);
        let cut = executor.publish_cut(&round, member, &plan, &|_, _| "page".to_owned()).unwrap();
        let [by, reason] = ["officer", "a broken feed"].map(str::to_owned);
        withdrawals.push(ledger::Withdrawal {
            charge: member.charge.clone(),
            release: cut.publication.manifest.id,
            by,
            reason,
        });
    }
    for (withdrawal, waiting) in withdrawals.into_iter().zip([1, 0]) {
        let now = vault::books::minute(executor.clock).to_string();
        executor.ledger.withdraw(withdrawal, &now).unwrap();
        assert_eq!(round.owed(executor.ledger.history()).len(), waiting);
    }
}
