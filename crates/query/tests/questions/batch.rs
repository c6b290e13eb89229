//! Work that counts share: the passes of products, and the derived stays of questions. Each is counted as if it were alone.

use std::cell::Cell;
use std::fs;
use std::num::NonZeroU64;
use std::path::{Path, PathBuf};
use std::time::Duration;

use engine::run::{Batch, priced, read_ledger};
use ingest::rights::{Request, leave_out};
use measurement::count::{
    Constants, Counting, Effort, STOPPED, Stage, count_all, count_here, count_with,
};
use planning::policy::Policy;
use planning::product;
use privacy::BoundingKey;
use publication::{Period, Publication};
use vault::Vault;
use vault::clock::SystemClock;
use vault::instance::Instance;
use vault::shelf::Shelf;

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
fn products_of_stays_take_one_pass_and_three_more_for_each_calibration() {
    // The calibration of trips is precise enough for visitors, but that of visitors is not for trips.
    let orders = [
        (["commuting", "trips", "mobility", "visitors"], 4, [false, true, false, false]),
        (["visitors", "commuting", "trips", "mobility"], 7, [true, false, true, false]),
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
        assert!(made.iter().zip(&charges).all(|it| it.0.charged == it.1.charge.cost()));
        let again = Batch::of(products.map(|it| (it, october())), &|_, _| ());
        assert!(products.iter().all(|it| run.product_in(&again, it, october()).unwrap().existed()));
        assert_eq!(again.passes(), 0);
    }
}

#[test]
fn products_share_a_pass_although_each_charge_changes_the_prices_of_the_next() {
    let mut operator = Operator::fresh();
    let folder = operator.instance.policy_dir();
    fs::remove_dir_all(&folder).unwrap();
    fs::create_dir(&folder).unwrap();
    product::write_catalogue(&folder, NonZeroU64::MIN).unwrap();
    let text = fs::read_to_string(folder.join("policy.toml")).unwrap();
    let head = text.split_once("[products]").unwrap().0;
    let head = head.replace("coverage = []", "coverage = [\"AB\", \"M\", \"EH\"]");
    let list = |operator: &mut Operator, products: &[&str]| {
        let lines: Vec<_> = products.iter().map(|it| format!("{it} = \"{it}.toml\"\n")).collect();
        fs::write(folder.join("policy.toml"), format!("{head}[products]\n{}", lines.concat()))
            .unwrap();
        operator.policy = Policy::read(&operator.instance).unwrap();
    };
    // Presence alone takes more than its later share, so the others shrink, each by what the one before has left.
    list(&mut operator, &["presence"]);
    engine::run::Run { partial: true, ..operator.run() }.product("presence", october()).unwrap();
    let products = ["web_audience", "web_usage", "web_reach", "web_overlap"];
    list(&mut operator, &[&["presence"], &products[..]].concat());
    let history = read_ledger(&operator.instance).unwrap();
    let at_first =
        priced((&operator.instance, &operator.policy, &history), october(), None).unwrap();
    let run = engine::run::Run { partial: true, ..operator.run() };
    let batch = Batch::of(products.map(|it| (it, october())), &|_, _| ());
    let charged = products.map(|it| run.product_in(&batch, it, october()).unwrap().charged);
    let expected = at_first.outline("web_overlap", october(), None).unwrap().cost().unwrap();
    assert!(charged[3].unwrap().rho > expected.rho, "{charged:?} {expected:?}");
    assert_eq!(batch.passes(), 1);
}

#[test]
fn the_catalogue_counts_stays_once_although_its_pools_follow_from_a_release_in_between() {
    let mut operator = Operator::copy(&super::inference::SILENT.0.instance);
    let folder = operator.instance.policy_dir();
    fs::remove_dir_all(&folder).unwrap();
    fs::create_dir(&folder).unwrap();
    product::write_catalogue(&folder, NonZeroU64::MIN).unwrap();
    let products =
        ["residents", "footfall", "visitors", "catchment", "trips", "commuting", "mobility"];
    let text = fs::read_to_string(folder.join("policy.toml")).unwrap();
    let head =
        text.split_once("[products]").unwrap().0.replace("coverage = []", "coverage = [\"MK\"]");
    let listed = products.map(|it| format!("{it} = \"{it}.toml\"\n")).concat();
    fs::write(folder.join("policy.toml"), format!("{head}[products]\n{listed}")).unwrap();
    operator.policy = Policy::read(&operator.instance).unwrap();
    let run = engine::run::Run { partial: true, ..operator.run() };
    let batch = Batch::of(products.map(|it| (it, october())), &|_, _| ());
    for product in products {
        run.product_in(&batch, product, october()).unwrap();
    }
    assert_eq!(batch.passes(), 1 + 3 + 1, "the residents, three rounds of learning, and the stays");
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

fn shelved(operator: &Operator) -> Vec<PathBuf> {
    let files = fs::read_dir(operator.instance.vault_dir().join("2026-10/derived/stay"));
    files.into_iter().flatten().map(|it| it.unwrap().path()).collect()
}

#[test]
fn derived_stays_count_as_the_month_does_and_damaged_ones_are_derived_again() {
    let operator = Operator::copy(&super::inference::SILENT.0.instance);
    let vault = Vault::open(&operator.instance).unwrap();
    let snapshot = vault.snapshot(october()).unwrap();
    let shelf = Shelf::of(&vault, october(), "test").unwrap().unwrap();
    let days_read = |sql: &str| {
        let plan =
            operator.in_session(|it| it.decide(sql).unwrap().plans().next().unwrap().clone());
        let (cells, key) = (Counting::Cells(Constants::PRIOR), BoundingKey::from_bytes([1; 16]));
        let (read, effort) = (Cell::new(0), Effort::of(1, None));
        let check = |files: &[&Path]| {
            read.set(files.len());
            Ok(())
        };
        let kept = count_with(&shelf, (&plan, cells, key), (&snapshot, &effort), &check).unwrap();
        assert!(
            kept.equals(&count_here((&plan, cells), &snapshot, key, (1, None)).unwrap()),
            "{sql}"
        );
        read.get()
    };
    let people = "SELECT COUNT(DISTINCT subscriber_id) FROM";
    let questions = [
        "SELECT COUNT(*) FROM stay WHERE day = '2026-10-06' GROUP BY hour".to_owned(),
        "SELECT SUM(minutes) FROM stay WHERE day = '2026-10-09'".to_owned(),
        "SELECT COUNT(*) FROM stay GROUP BY day".to_owned(),
        format!(
            "{people} stay WHERE day = '2026-10-06' AND subscriber_id IN (SELECT subscriber_id FROM stay WHERE day = '2026-10-07' AND hour = 12)"
        ),
        "SELECT COUNT(*) FROM trip WHERE day = '2026-10-07'".to_owned(),
        "SELECT SUM(minutes) FROM trip WHERE day IN ('2026-10-05', '2026-10-08')".to_owned(),
        format!("{people} routine GROUP BY trips_a_day"),
    ];
    assert_eq!(questions.each_ref().map(|it| days_read(it)), [5, 0, 0, 0, 0, 0, 0]);
    for file in shelved(&operator) {
        let mut bytes = fs::read(&file).unwrap();
        bytes[40] ^= 1;
        fs::write(file, bytes).unwrap();
    }
    assert_eq!([0, 1].map(|it| days_read(&questions[it])), [5, 0]);
}

#[test]
fn the_time_limit_stops_a_tally_but_not_the_inference_of_a_month() {
    let operator = Operator::copy(&super::inference::SILENT.0.instance);
    let snapshot = Vault::open(&operator.instance).unwrap().snapshot(october()).unwrap();
    let question = "SELECT COUNT(*) FROM stay";
    let plan = operator
        .in_session(|session| session.decide(question).unwrap().plans().next().unwrap().clone());
    let without_time = |stage: Stage| {
        let key = BoundingKey::from_bytes([1; 16]);
        count_here((&plan, stage), &snapshot, key, (1, Some(Duration::ZERO)))
    };
    // A round of learning reads everybody's month, and tallies no cell.
    assert!(without_time(Stage::first_round()).is_ok());
    assert_eq!(without_time(Stage::default()).err().unwrap().code(), STOPPED);
}

#[test]
fn a_prepared_month_counts_as_its_stays_do_without_later_objectors() {
    let operator = Operator::copy(&super::inference::SILENT.0.instance);
    let (key, effort) = (BoundingKey::from_bytes([1; 16]), Effort::of(1, None));
    let vault = Vault::open(&operator.instance).unwrap();
    let shelf = Shelf::of(&vault, october(), "test").unwrap().unwrap();
    measurement::count::prepare(
        &shelf,
        (&vault.snapshot(october()).unwrap(), &Stage::default()),
        1,
        &|_| Ok(()),
    )
    .unwrap();
    let ids: Vec<String> = (0..500).map(|it| format!("silent-{it:06}")).collect();
    leave_out(&operator.instance, &ids.join("\n"), Request::Object, &SystemClock).unwrap();
    let snapshot = Vault::open(&operator.instance).unwrap().snapshot(october()).unwrap();
    let reads_no_day = |files: &[&Path]| {
        assert!(files.is_empty(), "{files:?}");
        Ok(())
    };
    let trips = "SELECT COUNT(*) FROM trip";
    let of_gender =
        |gender| format!("{trips} JOIN subscriber USING (subscriber_id) WHERE gender = '{gender}'");
    for sql in [format!("{trips} WHERE day = '2026-10-07'"), of_gender("F"), of_gender("M")] {
        let plan =
            operator.in_session(|it| it.decide(&sql).unwrap().plans().next().unwrap().clone());
        let cells = Counting::Cells(Constants::PRIOR);
        let recalled = count_with(&shelf, (&plan, cells, key), (&snapshot, &effort), &reads_no_day);
        let inferred = count_here((&plan, cells), &snapshot, key, (1, None));
        assert!(recalled.unwrap().equals(&inferred.unwrap()), "{sql}");
    }
}

#[test]
fn kept_placements_change_no_count_and_damaged_ones_are_drawn_again() {
    let operator = Operator::copy(&super::inference::SILENT.0.instance);
    let (key, effort) = (BoundingKey::from_bytes([1; 16]), Effort::of(1, None));
    let vault = Vault::open(&operator.instance).unwrap();
    let snapshot = vault.snapshot(october()).unwrap();
    let shelf = Shelf::of(&vault, october(), "test").unwrap().unwrap();
    let stage = Stage::default();
    measurement::count::prepare(&shelf, (&snapshot, &stage), 1, &|_| Ok(())).unwrap();
    // The stays and the trips of five days, and the routines and placements of all.
    let mut tables = shelved(&operator);
    tables.sort_by_key(|table| table.metadata().unwrap().len());
    assert_eq!(tables.len(), 12);
    let placements = tables.pop().unwrap();
    let is_counted_right = |sql: &str| {
        let plan =
            operator.in_session(|it| it.decide(sql).unwrap().plans().next().unwrap().clone());
        let kept =
            count_with(&shelf, (&plan, stage.clone(), key), (&snapshot, &effort), &|_| Ok(()));
        kept.unwrap()
            .equals(&count_here((&plan, stage.clone()), &snapshot, key, (1, None)).unwrap())
    };
    let routine = "SELECT COUNT(DISTINCT subscriber_id) FROM routine GROUP BY trips_a_day";
    for sql in [
        "SELECT SUM(minutes) FROM stay GROUP BY day, hour",
        "SELECT COUNT(*) FROM trip GROUP BY hour",
        routine,
    ] {
        for table in &tables {
            drop(fs::remove_file(table));
        }
        assert!(is_counted_right(sql) && placements.exists(), "{sql}");
    }
    // Only a count that reads the table can notice the damage, which lies before the footer's chunk.
    let mut bytes = fs::read(&placements).unwrap();
    bytes[40] ^= 1;
    fs::write(&placements, &bytes).unwrap();
    for table in &tables {
        fs::remove_file(table).unwrap();
    }
    assert!(is_counted_right(routine) && fs::read(&placements).unwrap() != bytes);
}

#[test]
fn a_nights_series_infers_the_month_for_questions_and_for_every_product() {
    let folder = unpacked();
    let instance = Instance::open(&folder.path().join("data")).unwrap();
    let (vault, policy) = (Vault::open(&instance).unwrap(), Policy::read(&instance).unwrap());
    let snapshot = vault.snapshot(october()).unwrap();
    let shelf = Shelf::of(&vault, october(), "test").unwrap().unwrap();
    let (key, effort) = (BoundingKey::from_bytes([1; 16]), Effort::of(1, None));
    let assert_counts_as_without_shelf = |product: &str, counting: Counting| {
        let plan = policy.plan(product, &snapshot, None).unwrap();
        if counting == Counting::Thinning && plan.calibration_rho().is_none() {
            return;
        }
        let kept = count_with(&shelf, (&plan, counting, key), (&snapshot, &effort), &|_| Ok(()));
        let alone = count_here((&plan, counting), &snapshot, key, (1, None));
        assert!(kept.unwrap().equals(&alone.unwrap()), "{product}");
    };
    assert_counts_as_without_shelf("daily_presence", Counting::Cells(Constants::PRIOR));
    let stage = Stage::default();
    measurement::count::prepare(&shelf, (&snapshot, &stage), 1, &|_| {
        panic!("the month is read again")
    })
    .unwrap();
    for product in PRODUCTS.split_whitespace() {
        assert_counts_as_without_shelf(product, Counting::Thinning);
        assert_counts_as_without_shelf(product, Counting::Cells(Constants::PRIOR));
    }
}

#[test]
fn derived_stays_are_encrypted_follow_objections_and_lose_only_the_erased() {
    let mut operator = Operator::copy(&super::inference::SILENT.0.instance);
    operator.policy.questions.rho = "0.04".parse().unwrap();
    let people = |day: &str| -> i64 {
        let sql =
            format!("SELECT COUNT(DISTINCT subscriber_id) FROM stay WHERE day = '2026-10-{day}'");
        let answer = operator.in_session(|it| it.answer(&it.decide(&sql).unwrap()).unwrap());
        super::wire::rows(&answer.rows[0])[0][0].parse().unwrap()
    };
    operator.run().prepare_questions().unwrap();
    let written = || -> Vec<_> {
        shelved(&operator).into_iter().map(|it| (fs::read(&it).unwrap(), it)).collect()
    };
    let prepared = written();
    assert!(prepared.len() == 12 && prepared.iter().all(|(bytes, _)| bytes.starts_with(b"QENC1")));
    assert!(
        shelved(&operator)
            .iter()
            .all(|it| vault::keys::RetentionClass::of(it) == vault::keys::RetentionClass::Stays)
    );
    assert!((1_450..1_550).contains(&people("06")));
    let ids: Vec<String> = (0..500).map(|it| format!("silent-{it:06}")).collect();
    leave_out(&operator.instance, &ids.join("\n"), Request::Object, &SystemClock).unwrap();
    assert!((950..1_050).contains(&people("07")));
    operator.run().prepare_questions().unwrap();
    assert!(written() == prepared, "nothing was derived again");

    leave_out(&operator.instance, "silent-000777", Request::Erase, &SystemClock).unwrap();
    let (copied, vault) = (written(), Vault::open(&operator.instance).unwrap());
    assert!(copied.len() == 12 && prepared.iter().all(|(_, file)| !file.exists()));
    let (gone, keys) =
        (vault.snapshot(october()).unwrap().excluded, vault.stay_key(october()).unwrap().unwrap());
    assert_eq!(gone.len(), 501);
    let mut filled = 0;
    for file in shelved(&operator) {
        let persons = vault::table::Table::new(file, keys.clone()).persons().unwrap();
        assert!(persons.iter().all(|it| gone.binary_search(it).is_err()));
        filled += usize::from(!persons.is_empty());
    }
    assert_eq!(filled, 12, "stays and trips of five days, the routines and the placements");
    assert!((950..1_050).contains(&people("08")));
    assert!(written() == copied, "nothing was derived again");
}
