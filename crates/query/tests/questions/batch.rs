//! Products that share their passes over the vault: each is counted, charged and released as if it were alone.

use std::fs;

use engine::count::{Constants, Counting, Effort, count_all, count_here};
use engine::policy::Policy;
use engine::run::{Batch, read_ledger};
use engine::vault::Vault;
use engine::{Instance, SystemClock, product};
use ingest::rights::{Request, leave_out};
use privacy::BoundingKey;
use publication::{Period, Publication};

use super::frozen::{PRODUCTS, unpacked};
use super::world::Operator;

fn october() -> Period {
    "2026-10".parse().unwrap()
}

/// Gives an operator these products in this order, at their fixed prices and in some areas.
fn with(mut operator: Operator, products: &[&str], areas: &str) -> Operator {
    let (folder, file) = (operator.instance.policy_dir(), "policy.toml");
    product::write_templates(&folder).unwrap();
    let text = fs::read_to_string(folder.join(file)).unwrap();
    let head = text.split_once("[products]").unwrap().0.replace("rho = \"0.05\"", "rho = \"0.2\"");
    let head =
        head.replace("1e-10", "1e-9").replace("coverage = []", &format!("coverage = {areas}"));
    let lines: Vec<String> = products.iter().map(|it| format!("{it} = \"{it}.toml\"\n")).collect();
    for name in products {
        let path = folder.join(format!("{name}.toml"));
        let text = fs::read_to_string(&path).unwrap();
        let monthly =
            text.lines().filter(|it| !it.starts_with("every =") && !it.starts_with("starts ="));
        fs::write(path, monthly.collect::<Vec<_>>().join("\n")).unwrap();
    }
    fs::write(folder.join(file), format!("{head}[products]\n{}", lines.concat())).unwrap();
    operator.policy = Policy::read(&operator.instance).unwrap();
    operator
}

#[test]
fn every_product_counts_in_one_pass_what_it_counts_alone() {
    let folder = unpacked();
    let instance = Instance::open(&folder.path().join("data")).unwrap();
    let snapshot = Vault::open(&instance).unwrap().snapshot(october()).unwrap();
    let policy = Policy::read(&instance).unwrap();
    let plans = PRODUCTS.split_whitespace().map(|it| policy.plan(it, &snapshot, None).unwrap());
    let (plans, mut all) = (plans.collect::<Vec<_>>(), Vec::new());
    for (at, plan) in (0..).zip(&plans) {
        let key = BoundingKey::from_bytes([at; 16]);
        all.extend(plan.calibration_rho().map(|_| (plan, Counting::Thinning, key)));
        all.push((plan, Counting::Cells(Constants::PRIOR), key));
    }
    let together = count_all(&all, &snapshot, &Effort::of(1, None)).unwrap();
    assert!(together.len() == all.len() && all.len() > plans.len() + 1);
    for ((plan, counting, key), together) in all.into_iter().zip(together) {
        let alone = count_here((plan, counting), &snapshot, key, (1, None)).unwrap();
        assert!(alone.equals(&together), "{} {counting:?}", plan.subject);
    }
}

#[test]
fn products_of_stays_take_one_pass_and_one_more_after_each_calibration() {
    // The calibration of trips is precise enough for visitors, but that of visitors is not for trips.
    let orders = [
        (["commuting", "trips", "mobility", "visitors"], 2, [false, true, false, false]),
        (["visitors", "commuting", "trips", "mobility"], 3, [true, false, true, false]),
    ];
    for (products, passes, calibrated) in orders {
        let operator =
            with(Operator::copy(&super::inference::SILENT.0.instance), &products, "[\"MK\"]");
        let run = engine::run::Run { partial: true, ..operator.run() };
        let batch = Batch::of(products.map(|it| (it, october())), &|_, _| ());
        let made = products.map(|it| run.product_in(&batch, it, october()).unwrap());
        let paid = made.each_ref().map(|it| it.publication.manifest.inference.clone().unwrap());
        assert_eq!((batch.passes(), paid.map(|it| it.paid_for_calibration)), (passes, calibrated));
        let history = read_ledger(&operator.instance).unwrap();
        let charges = history.charges();
        assert!(charges.iter().map(|it| it.charge.subject.name()).eq(products));
        for (own, name) in made.iter().zip(products) {
            assert_eq!(own.charged, operator.policy.product(name).unwrap().cost(), "{name}");
        }
        let again = Batch::of(products.map(|it| (it, october())), &|_, _| ());
        assert!(products.iter().all(|it| run.product_in(&again, it, october()).unwrap().existed()));
        assert_eq!(again.passes(), 0);
    }
}

#[test]
fn who_objects_between_two_products_is_not_in_the_count_that_waited() {
    let products = ["web_audience", "web_usage"];
    let most =
        |it: &Publication| it.sheet.rows.iter().filter_map(|it| Some(it.people?.value)).max();
    for (objectors, passes, people) in [(0, 1, 7_400..8_800), (2_000, 2, 5_400..6_800)] {
        let operator = with(Operator::fresh(), &products, "[\"AB\", \"M\", \"EH\"]");
        let run = engine::run::Run { partial: true, ..operator.run() };
        let batch = Batch::of(products.map(|it| (it, october())), &|_, _| ());
        run.product_in(&batch, products[0], october()).unwrap();
        let ids: Vec<String> = (0..objectors).map(|it| format!("north-a-{it:06}")).collect();
        if !ids.is_empty() {
            leave_out(&operator.instance, &ids.join("\n"), Request::Object, &SystemClock).unwrap();
        }
        let found = most(&run.product_in(&batch, products[1], october()).unwrap().publication);
        assert!(batch.passes() == passes && people.contains(&found.unwrap()), "{found:?}");
    }
}
