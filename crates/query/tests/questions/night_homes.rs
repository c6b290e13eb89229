//! Night homes are found once: a count that takes them from the shelf reads no stays, and counts the same.

use std::cell::Cell;
use std::path::Path;
use std::sync::LazyLock;

use measurement::count::{Constants, Counting, Effort, count_here, count_with, prepare};
use planning::plan::PrivatePlan;
use planning::product;
use privacy::BoundingKey;
use vault::shelf::Shelf;
use vault::{Snapshot, Vault};

use super::stays::{HOME, SHOP, WORK};
use super::world::{Operator, generous, number_of};
use crate::loading::{CELLS, CUSTOMERS, EVENTS, World, cell, event};

const DAYS: usize = 5;
const CELLS_OF_PLAN: Counting = Counting::Cells(Constants::PRIOR);

/// Every third customer has no address and sleeps near the shop. Every seventh is never seen.
static PREPAID: LazyLock<Operator> = LazyLock::new(|| {
    let (world, mut customers, mut events) = (World::new(), Vec::new(), Vec::new());
    for person in 0..420 {
        let id = format!("prepaid-{person:06}");
        let (postcode, bed) =
            if person % 3 == 0 { (String::new(), SHOP) } else { (format!("{HOME}AA"), HOME) };
        customers.push(format!(
            "{id},{id}-account,F,1980,{postcode},consumer,2020-01-01,,true,false,true,phone"
        ));
        for date in (5..5 + DAYS).filter(|_| person % 7 != 0) {
            for hour in (0..23).step_by(1 + person % 4) {
                let place = if (8..16).contains(&hour) { WORK } else { bed };
                events.push(event(&id, &format!("2026-10-{date:02}T{hour:02}:10:00Z"), place));
            }
        }
    }
    world.write("customers.csv", CUSTOMERS, &customers);
    world.write("cells.csv", CELLS, &[HOME, WORK, SHOP].map(|at| cell(at, number_of(at), "", "")));
    world.write("events/1.csv", EVENTS, &events);
    world.ingest_as("2026-10", Some("2026-10-05..2026-10-09")).unwrap();
    product::write_templates(&world.instance.policy_dir()).unwrap();
    generous(&world.instance.policy_dir().join("policy.toml"));
    Operator::copy(&world.instance)
});

fn october(operator: &Operator) -> (Snapshot, Shelf) {
    let (vault, month) = (Vault::open(&operator.instance).unwrap(), "2026-10".parse().unwrap());
    (vault.snapshot(month).unwrap(), Shelf::of(&vault, month, "test").unwrap().unwrap())
}

/// How many files a count with the shelf reads. It must give what the stays give.
fn files_read(plan: &PrivatePlan, counting: Counting, snapshot: &Snapshot, shelf: &Shelf) -> usize {
    let (key, read) = (BoundingKey::from_bytes([1; 16]), Cell::new(0));
    let check = |files: &[&Path]| {
        read.set(files.len());
        Ok(())
    };
    let with_shelf =
        count_with(shelf, (plan, counting, key), (snapshot, &Effort::of(1, None)), &check);
    let from_stays = count_here((plan, counting), snapshot, key, (1, None));
    assert!(with_shelf.unwrap().equals(&from_stays.unwrap()), "{counting:?}");
    read.get()
}

#[test]
fn a_second_count_of_residents_reads_no_stays_and_leaves_out_a_later_objector() {
    let mut operator = Operator::copy(&PREPAID.instance).with_products();
    operator.policy.coverage = ["SG", "PE"].map(str::to_owned).into();
    let (snapshot, shelf) = october(&operator);
    let plan = operator.policy.plan("residents", &snapshot, None).unwrap();
    assert_eq!([(); 2].map(|()| files_read(&plan, CELLS_OF_PLAN, &snapshot, &shelf)), [DAYS, 0]);
    let fewer = Snapshot { excluded: (0..100).collect(), ..snapshot.clone() };
    assert_eq!(files_read(&plan, CELLS_OF_PLAN, &fewer, &shelf), 0);

    let mut without_stays = snapshot.clone();
    without_stays.stays.days.clear();
    let [housed, at_addresses] = [&snapshot, &without_stays].map(|snapshot| {
        let key = BoundingKey::from_bytes([1; 16]);
        count_here((&plan, CELLS_OF_PLAN), snapshot, key, (1, None)).unwrap()
    });
    assert!(!housed.equals(&at_addresses), "night homes change nothing in this world");
}

#[test]
fn a_prepared_month_without_addresses_answers_about_homes_from_the_shelf() {
    let operator = Operator::copy(&PREPAID.instance);
    let (snapshot, shelf) = october(&operator);
    let snapshot = Snapshot { homes: format!("nights-{}", snapshot.homes), ..snapshot };
    assert!(snapshot.has_night_homes());
    prepare(&shelf, (&snapshot, &measurement::count::Stage::default()), 1, &|_| Ok(())).unwrap();
    // The homes are filed under the 5th, and the questions are about other days.
    for rest in ["AND s.area = 'PE'", "AND s.area = 'SG'", "GROUP BY s.area"] {
        let sql = format!(
            "SELECT COUNT(*) FROM trip JOIN subscriber s USING (subscriber_id) WHERE day = '2026-10-07' {rest}"
        );
        let plan = operator
            .in_session(|session| session.decide(&sql).unwrap().plans().next().unwrap().clone());
        assert_eq!(files_read(&plan, CELLS_OF_PLAN, &snapshot, &shelf), 0, "{sql}");
    }
}
