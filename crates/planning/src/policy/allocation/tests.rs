use std::fs;
use std::num::NonZeroU64;

use reference::Geography;
use tempfile::TempDir;

use super::*;
use crate::plan::PrivatePlan;
use crate::product;

/// A new folder's policy, with these replacements in `policy.toml`.
fn catalogue(edits: &[(&str, &str)]) -> (TempDir, Result<Policy>) {
    let folder = TempDir::new().unwrap();
    product::write_catalogue(folder.path(), NonZeroU64::MIN).unwrap();
    for own in edits {
        edit(&folder, "policy.toml", *own);
    }
    let policy = read(&folder);
    (folder, policy)
}

fn edit(folder: &TempDir, file: &str, (from, to): (&str, &str)) {
    let path = folder.path().join(file);
    let text = fs::read_to_string(&path).unwrap();
    assert!(text.contains(from), "{file} has no `{from}`");
    fs::write(path, text.replacen(from, to, 1)).unwrap();
}

fn read(folder: &TempDir) -> Result<Policy> {
    Policy::read_folder(folder.path(), Geography::built_in())
}

fn october() -> Period {
    "2026-10".parse().unwrap()
}

fn of_size(people: u32) -> Facts {
    Facts { size: Some(Size::stated(people)), ..Facts::default() }
}

fn names(policy: &Policy, product: &str) -> Vec<String> {
    tables(policy.product(product).unwrap()).map(|it| it.1.name.clone()).collect()
}

fn cost(policy: &Policy, product: &str) -> Budget {
    policy.product(product).unwrap().cost().unwrap()
}

#[test]
fn every_default_product_is_monthly_and_all_fit_whatever_the_size() {
    let policy = catalogue(&[]).1.unwrap();
    assert_eq!(policy.products.len(), product::all().count() - 2);
    assert!(["migration", "displacement"].iter().all(|name| policy.product(name).is_err()));
    assert!(policy.files[1..].iter().all(|it| !it.text.contains("rho")));
    assert!(MONTHS.into_iter().all(|it| policy.due(it).count() == policy.products.len()));
    let amounts = [policy.caps.rho, policy.reserve.rho].map(|it| it.to_string());
    assert_eq!(amounts, ["0.05", "0.0045"]);
    for people in [100, 50_000, 27_000_000] {
        let month = policy.allocated(october(), &of_size(people));
        assert_eq!(month.month_over_caps(), None, "{people}");
        assert!(people < 1_000 || month.cost_of(10).rho.nano() > 42_000_000, "{people}");
        for own in &month.products {
            let unpooled = &own.families[..own.families.len() - own.pooled_tables().count()];
            assert!(crate::plan::untied(unpooled).is_none(), "{people}: {}", own.product.name);
            assert!(own.parts().all(|it| it.rho > Rho::ZERO), "{people}: {}", own.product.name);
        }
    }
}

#[test]
fn a_small_operator_gets_fewer_and_coarser_tables_but_those_of_the_first_three_products() {
    let policy = catalogue(&[]).1.unwrap();
    let [small, large] = [100_000, 27_000_000].map(|it| policy.allocated(october(), &of_size(it)));
    let has =
        |policy: &Policy, product, table: &str| names(policy, product).iter().any(|it| it == table);
    assert!(
        has(&large, "trips", "district_flow_day_type")
            && has(&large, "catchment", "district_home_district")
    );
    assert!(has(&large, "daily_presence", "district_day_segment"));
    assert!(
        !has(&small, "trips", "district_flow_day_type") && has(&small, "trips", "purpose_distance")
    );
    assert_eq!(names(&small, "daily_presence"), ["lad_day_daypart"]);
    assert!(!has(&small, "visitors", "district_segment"));
    assert_eq!(names(&large, "presence"), ["district_hour_day_type"]);
    assert_eq!(names(&small, "presence"), ["district_hour_day_type", "district_daypart_day_type"]);

    let folder = TempDir::new().unwrap();
    product::write_templates(folder.path()).unwrap();
    let fixed = read(&folder).unwrap();
    assert!(!fixed.allocates());
    let layout = |own: &ProductPolicy| {
        let each = tables(own).map(|(family, it)| {
            let sums: Vec<_> = it.sums.iter().map(|it| it.measure).collect();
            (it.name.clone(), PrivatePlan::dimensions(family, it), sums, family.remainders.len())
        });
        each.collect::<Vec<_>>()
    };
    for own in &fixed.products {
        let measured = layout(small.product(own.product.name).unwrap());
        assert!(layout(own).iter().all(|table| measured.contains(table)), "{measured:?}");
    }
}

#[test]
fn no_table_is_measured_for_two_products_whatever_the_size() {
    let policy = catalogue(&[]).1.unwrap();
    for people in [3_000, 30_000, 100_000, 1_000_000, 27_000_000] {
        let (month, mut seen) = (policy.allocated(october(), &of_size(people)), BTreeMap::new());
        for own in &month.products {
            // A total is of the people who have every attribute that its product is by.
            let by = tables(own).flat_map(|it| &it.1.by).filter(|it| it.partitions_people());
            let known: BTreeSet<Dimension> =
                by.map(|it| if it.is_home() { Dimension::Sector } else { *it }).collect();
            for (family, table) in tables(own) {
                let dimensions = PrivatePlan::dimensions(family, table);
                let frame = table.by.is_empty().then(|| known.clone());
                let is_footfall = own.product.properties().counts_non_residents();
                // Profiles without age and gender keep their total beside the frequencies.
                let is_total_of_profiles =
                    own.product.name == "footfall_profiles" && table.by.is_empty();
                let key = (own.product.view, is_footfall, is_total_of_profiles, dimensions, frame);
                let first = *seen.entry(key).or_insert(own.product.name);
                assert_eq!(first, own.product.name, "{people}: {}", table.name);
            }
        }
    }
}

#[test]
fn a_product_that_matters_more_gets_more_and_so_do_all_when_one_is_idle() {
    let facts = of_size(5_000_000);
    let usual = catalogue(&[]).1.unwrap();
    let weighed = catalogue(&[("[importance]", "[importance]\ntrips = 10")]).1.unwrap();
    let idle =
        usual.allocated(october(), &Facts { idle: ["presence"].into(), ..of_size(5_000_000) });
    let [usual, weighed] = [usual, weighed].map(|it| it.allocated(october(), &facts));
    assert!(cost(&weighed, "trips").rho.nano() > 2 * cost(&usual, "trips").rho.nano());
    assert!(cost(&weighed, "visitors").rho < cost(&usual, "visitors").rho);
    let without = |it: &Policy| it.cost_of(10).saturating_sub(cost(it, "presence")).rho;
    assert!(without(&idle) > without(&usual));
    for wrong in ["trips = 0", "trips = nan", "trips = 101", "trip = 2"] {
        let listed = format!("[importance]\n{wrong}");
        assert!(catalogue(&[("[importance]", &listed)]).1.is_err(), "{wrong}");
    }
}

#[test]
fn prices_stay_while_products_are_paid_and_shrink_to_what_an_interrupted_run_left() {
    let policy = catalogue(&[]).1.unwrap();
    let whole = policy.caps.saturating_sub(policy.reserve);
    let first = policy.allocated(october(), &Facts { left: Some(whole), ..of_size(5_000_000) });
    let left = Some(whole.saturating_sub(cost(&first, "residents")));
    let second = policy
        .allocated(october(), &Facts { left, paid: ["residents"].into(), ..of_size(5_000_000) });
    assert_eq!(first.cost_of(10), second.cost_of(10));

    let half = scaled(whole, 1, 2);
    let after = policy.allocated(october(), &Facts { left: Some(half), ..of_size(5_000_000) });
    assert!(half.checked_sub(after.cost_of(10)).is_some_and(|it| it.rho.nano() < 1_000_000));

    let (paid, spare) =
        (product::all().map(|it| it.name).collect(), whole.saturating_sub(first.cost_of(10)));
    let again = Facts { left: Some(spare), paid, again: Some("trips"), ..of_size(5_000_000) };
    assert!(spare.checked_sub(cost(&policy.allocated(october(), &again), "trips")).is_some());
}

#[test]
fn a_series_keeps_its_plan_when_the_month_before_is_published() {
    let policy = catalogue(&[("coverage = []", "coverage = [\"BL\"]")]).1.unwrap();
    let charged = policy.allocated(october(), &of_size(300_000));
    let series = Some((cost(&charged, "daily_presence"), Some(names(&charged, "daily_presence"))));
    let facts =
        Facts { series, paid: ["daily_presence"].into(), left: Some(Budget::ZERO), ..of_size(500) };
    let hash = |it: &Policy| it.outline("daily_presence", october(), None).unwrap().hash().unwrap();
    assert_eq!(hash(&policy.allocated(october(), &facts)), hash(&charged));
    assert_ne!(hash(&policy.allocated(october(), &of_size(500))), hash(&charged));
}

#[test]
fn noise_keeps_its_limits_even_with_all_of_a_wide_budget() {
    let (folder, policy) = catalogue(&[("rho = \"0.05\"", "rho = \"0.5\"")]);
    let mut policy = policy.unwrap();
    let kept = ["residents", "daily_presence"];
    let defaults = product::all().filter(|product| product.is_default());
    for name in defaults.map(|it| it.name).filter(|it| !kept.contains(it)) {
        policy.without(folder.path(), name).unwrap().write(folder.path()).unwrap();
        policy = read(&folder).unwrap();
    }
    let february = "2027-02".parse().unwrap();
    let month = policy.allocated(february, &of_size(1_000_000));
    for (product, table, least) in
        [("residents", "lad", 80.0), ("daily_presence", "district_day_daypart", 50.0)]
    {
        let lines =
            crate::policy::lines(&month.outline(product, february, None).unwrap(), None, None)
                .unwrap();
        let sigma = lines.iter().find(|it| it.name == table).unwrap().sigma().unwrap();
        assert!(sigma >= least, "{table}: {sigma}");
    }
}

#[test]
fn a_file_has_prices_for_everything_or_for_nothing() {
    for (from, to, part) in [
        ("name = \"flow\"", "name = \"flow\", rows_rho = \"0.001\"", "prices for some things"),
        (
            "contribution_bound = ",
            "delta = \"1e-12\"\ncontribution_bound = ",
            "prices for some things",
        ),
        (
            "contribution_bound = ",
            "instead_of = \"none\"\ncontribution_bound = ",
            "no table `none`",
        ),
        ("\"kilometres\"", "\"nights\"", "nights"),
        ("name = \"flow\"", "name = \"ends\"", "same name"),
    ] {
        let (folder, _) = catalogue(&[]);
        edit(&folder, "trips.toml", (from, to));
        let refused = read(&folder).unwrap_err().to_string();
        assert!(refused.contains(part), "{to}: {refused}");
    }
}

#[test]
fn a_product_joins_a_policy_with_prices_and_changes_no_other_plan() {
    let folder = TempDir::new().unwrap();
    product::write_templates(folder.path()).unwrap();
    let before = read(&folder).unwrap();
    assert_eq!(before.with(folder.path(), "present_population", None).unwrap_err().code(), "P02");
    let shared = before.with(folder.path(), "residents", 2.0.try_into().ok()).unwrap();
    shared.write(folder.path()).unwrap();
    let before = Policy { files: shared.policy.files.clone(), ..before };
    for name in ["present_population", "activity"] {
        read(&folder)
            .unwrap()
            .with(folder.path(), name, None)
            .unwrap()
            .write(folder.path())
            .unwrap();
    }
    edit(&folder, "presence.toml", ("purpose = \"", "purpose = \"Our own: "));
    let after = read(&folder).unwrap();
    let is_allocated =
        ["present_population", "activity"].map(|it| after.product(it).unwrap().is_allocated());
    assert_eq!(is_allocated, [false, true], "the prices of the first fit");
    let hash = |it: &Policy| it.outline("presence", october(), None).unwrap().hash().unwrap();
    assert_eq!(hash(&before), hash(&after));
    let lines = |it: &Policy| it.files[0].text.lines().count();
    assert_eq!(lines(&after), lines(&before) + 2);
    assert_eq!(
        after.with(folder.path(), "presence", 2.0.try_into().ok()).unwrap_err().code(),
        "P03"
    );
    assert_eq!(after.with(folder.path(), "migration", None).unwrap_err().code(), "P03");
}

#[test]
fn a_release_that_just_missed_its_cells_draws_more_than_one_that_had_room() {
    let policy = catalogue(&[]).1.unwrap();
    let price = |cells: Vec<f64>| {
        let shown =
            Shown { threshold: 300.0, limit: 1.0, hidden: 50_000.0, cells, ..Shown::default() };
        let known = Known { tables: [("home_work".to_owned(), shown)].into(), size: None };
        let earlier = [("commuting", vec![Arc::new(known)])].into();
        cost(&policy.allocated(october(), &Facts { earlier, ..of_size(1_000_000) }), "commuting")
            .rho
            .nano()
    };
    let roomy = [vec![0.0; 10], vec![50.0; 2]].concat();
    assert!(price(vec![400.0, 250.0, 150.0, 80.0]) > 2 * price(roomy));
}

#[test]
fn the_least_noise_holds_however_low_the_bound_is_measured() {
    let policy = catalogue(&[]).1.unwrap().allocated(october(), &of_size(27_000_000));
    let plan = policy.outline("catchment", october(), None).unwrap();
    let sigma = |limit: u32| {
        let plan = plan.clone().clipped_at(&[privacy::CellLimit::new(limit).ok()]);
        let (family, table) =
            plan.marginals().find(|it| it.1.name == "district_home_area").unwrap();
        plan.mechanism(family, table).unwrap().ordinary().variance.to_f64().sqrt()
    };
    assert!((86.6..87.5).contains(&sigma(1)), "{}", sigma(1));
    assert!(sigma(4) > 86.6 && sigma(64) > 100.0, "{} {}", sigma(4), sigma(64));
}

#[test]
fn a_series_that_showed_nothing_gets_coarser_and_a_threshold_within_reach() {
    let policy = catalogue(&[("coverage = []", "coverage = [\"HX\"]")]).1.unwrap();
    let empty = |limit| Shown { threshold: 1_500.0, limit, hidden: 900.0, ..Shown::default() };
    let tables = [("district_day_daypart", 155.0), ("district_day_segment", 31.0)];
    let tables = tables.map(|(name, limit)| (name.to_owned(), empty(limit))).into();
    let known = Arc::new(Known { tables, size: None });
    for size in [None, Some(Size::stated(4_000))] {
        let earlier = [("daily_presence", vec![Arc::clone(&known)])].into();
        let month = policy.allocated(october(), &Facts { earlier, size, ..Facts::default() });
        assert_eq!(names(&month, "daily_presence"), ["lad_day_daypart"]);
        let plan = month.outline("daily_presence", october(), None).unwrap();
        let threshold = crate::policy::lines(&plan, None, None).unwrap()[0].threshold().unwrap();
        assert!(threshold < 3_500, "{threshold}");
    }
}

#[test]
fn no_product_gives_way_to_tables_that_one_authority_cannot_have() {
    let policy = catalogue(&[("coverage = []", "coverage = [\"ZE\"]")]).1.unwrap();
    let month = policy.allocated(october(), &of_size(400));
    assert!(month.checked_outline("cross_visit", october()).is_err(), "Shetland is one authority");
    for product in ["visitors", "catchment", "profiles", "trips", "commuting", "daily_presence"] {
        month.checked_outline(product, october()).unwrap();
    }
}

#[test]
fn a_sum_that_costs_less_than_its_people_is_not_starved() {
    let (folder, _) = catalogue(&[]);
    edit(&folder, "trips.toml", ("product = ", "keep_tables = true\nproduct = "));
    let policy = read(&folder).unwrap();
    let prices = |bound: f64| {
        let bounds = [(publication::Measure::Rows, bound)].into();
        let cells = vec![8.0, 5.0, 3.0, 2.0, 1.0];
        let shown =
            Shown { threshold: 700.0, limit: 12.0, hidden: 9.0, cells, bounds, ..Shown::default() };
        let known = Known { tables: [("flow".to_owned(), shown)].into(), size: None };
        let earlier = [("trips", vec![Arc::new(known)])].into();
        let month = policy.allocated(october(), &Facts { earlier, ..of_size(20_000) });
        let flow = &month.product("trips").unwrap().families[0].marginals[0];
        (flow.rho.nano(), flow.sums[0].rho.nano())
    };
    for bound in [4.0, 6.0, 8.0] {
        let (people, trips) = prices(bound);
        assert!(10 * trips > people, "{bound}: {trips} beside {people}");
    }
    let (people, hopeless) = prices(100.0);
    assert!(50 * hopeless < people, "{hopeless} beside {people}");
}

#[test]
fn a_long_list_of_sites_leaves_the_large_ones_their_price() {
    let long = catalogue(&[]).1.unwrap();
    let short = Policy { sites: long.sites.first(220), ..long.clone() };
    let price = |policy: &Policy| {
        let sites = shared_codes(&policy.geography, &policy.sites, &[])
            .list(Dimension::Site)
            .labels()
            .len();
        let (cells, hidden) = (vec![8.0, 5.0, 4.0, 3.0, 2.0], float(sites) - 22.0);
        let shown = Shown { threshold: 700.0, limit: 6.0, hidden, cells, ..Shown::default() };
        let known = Known { tables: [("site".to_owned(), shown)].into(), size: None };
        let earlier = [("web_audience", vec![Arc::new(known)])].into();
        let month = policy.allocated(october(), &Facts { earlier, ..of_size(17_000) });
        let mut all = tables(month.product("web_audience").unwrap());
        all.find(|(_, table)| table.name == "site").unwrap().1.rho.nano()
    };
    let [long, short] = [&long, &short].map(price);
    assert!(10 * long > 8 * short, "{long} and {short}");
}

#[test]
fn a_table_beside_pools_keeps_its_noise_at_any_budget() {
    let policy = catalogue(&[
        ("rho = \"0.05\"", "rho = \"0.5\""),
        ("[importance]", "[importance]\ncommuting = 100"),
    ])
    .1
    .unwrap();
    let month = policy.allocated(october(), &of_size(27_000_000));
    // A person who moves within a pool changes a cell of the authorities' table, or three cells of homes and rings.
    for (product, table, least) in
        [("commuting", "home_work", 50.0), ("catchment", "district_ring", 86.6)]
    {
        let mut plan = month.outline(product, october(), None).unwrap();
        plan.check_pools().unwrap();
        let (family, beside) = plan.marginals().find(|(_, it)| it.name == table).unwrap();
        let sigma = plan.mechanism(family, beside).unwrap().ordinary().variance.to_f64().sqrt();
        assert!(sigma >= least, "{table}: {sigma}");
        for table in &mut plan.families[0].marginals {
            table.rho = "0.1".parse().unwrap();
            table.sums.clear();
            table.weights.iter_mut().for_each(|weights| weights.noise_at_least = None);
        }
        assert!(plan.check_pools().is_err(), "{product}");
    }
}

#[test]
fn a_policy_that_promises_ranges_pools_only_trips() {
    let policy =
        catalogue(&[("subtraction = \"range_or_noise\"", "subtraction = \"range\"")]).1.unwrap();
    let month = policy.allocated(october(), &of_size(27_000_000));
    let pooled = month.products.iter().filter(|own| own.pooled_tables().next().is_some());
    assert_eq!(pooled.map(|own| own.product.name).collect::<Vec<_>>(), ["trips"]);
}

#[test]
fn a_table_gives_way_where_a_coarser_one_has_published_only_its_largest_cell() {
    let policy = catalogue(&[("coverage = []", "coverage = [\"M\"]")]).1.unwrap();
    let tables_after = |cells: Vec<f64>, hidden| {
        let shown = Shown { threshold: 400.0, limit: 12.0, hidden, cells, ..Shown::default() };
        let known = Known { tables: [("flow_daypart".to_owned(), shown)].into(), size: None };
        let earlier = [("trips", vec![Arc::new(known)])].into();
        names(&policy.allocated(october(), &Facts { earlier, ..of_size(400_000) }), "trips")
    };
    let [finer, fallback] =
        ["flow_daypart_day_type_purpose", "daypart_day_type_purpose"].map(str::to_owned);
    let after_large_cells = tables_after([vec![0.0; 10], vec![100.0; 2]].concat(), 0.0);
    assert!(after_large_cells.contains(&finer), "{after_large_cells:?}");
    let after_one_cell = tables_after(vec![1.0], 500.0);
    assert!(!after_one_cell.contains(&finer) && after_one_cell.contains(&fallback));
}

#[test]
fn a_table_of_the_month_before_stays_however_poor_its_forecast() {
    let policy = catalogue(&[]).1.unwrap();
    let table = "district_dwell".to_owned();
    let empty = Shown { threshold: 700.0, limit: 12.0, hidden: 900.0, ..Shown::default() };
    let known = Known { tables: [(table.clone(), empty)].into(), size: None };
    let is_measured = |known: Known| {
        let earlier = [("visitors", vec![Arc::new(known)])].into();
        names(&policy.allocated(october(), &Facts { earlier, ..of_size(20_000) }), "visitors")
            .contains(&table)
    };
    assert!(is_measured(known.with_established(std::slice::from_ref(&table))));
    assert!(!is_measured(known));
}

#[test]
fn an_area_that_is_an_authority_is_measured_once_with_the_noise_of_both() {
    let policy = catalogue(&[("coverage = []", "coverage = [\"HX\"]")]).1.unwrap();
    let plan =
        policy.allocated(october(), &of_size(2_000)).outline("residents", october(), None).unwrap();
    let lines = crate::policy::lines(&plan, None, None).unwrap();
    let [area, authority] =
        ["area", "lad"].map(|name| lines.iter().find(|line| line.name == name).unwrap());
    assert!(area.threshold().unwrap() > 550 && area.threshold() == authority.threshold());
    assert!(authority.cost.rho.nano() <= 1_000);
}

#[test]
fn an_older_policy_takes_what_it_lacks_and_keeps_its_edits() {
    let (folder, new) = catalogue(&[]);
    assert!(new.as_ref().unwrap().lacking(folder.path()).is_empty());
    new.unwrap().without(folder.path(), "trips").unwrap().write(folder.path()).unwrap();
    let path = folder.path().join("presence.toml");
    let older = std::fs::read_to_string(&path)
        .unwrap()
        .rsplit_once("[[family]]")
        .unwrap()
        .0
        .replace("128", "64");
    std::fs::write(&path, &older).unwrap();
    let lacking = read(&folder).unwrap().lacking(folder.path());
    let named: Vec<String> = lacking
        .iter()
        .map(|lacks| format!("{} {}", lacks.product, lacks.tables.concat()))
        .collect();
    assert_eq!(named, ["presence district_daypart_day_type", "trips "]);
    for lacks in lacking {
        read(&folder)
            .unwrap()
            .completed(folder.path(), lacks.product)
            .unwrap()
            .write(folder.path())
            .unwrap();
    }
    assert!(read(&folder).unwrap().lacking(folder.path()).is_empty());
    assert!(std::fs::read_to_string(&path).unwrap().starts_with(&older));
}

#[test]
fn sites_come_by_gender_with_age_where_that_is_affordable_and_an_older_policy_takes_them() {
    let (folder, policy) = catalogue(&[]);
    let crossed = |policy: &Policy, people| {
        let month = policy.allocated(october(), &of_size(people));
        let measured = tables(month.product("web_audience").unwrap()).map(|(_, table)| table);
        measured
            .filter(|table| table.by.len() == 2)
            .map(|table| table.name.clone())
            .collect::<Vec<_>>()
    };
    let policy = policy.unwrap();
    let all =
        ["base_gender_age", "site_gender_age", "category_base_gender_age", "category_gender_age"];
    assert_eq!(crossed(&policy, 27_000_000), all);
    assert_eq!(crossed(&policy, 3_000), [""; 0]);

    let path = folder.path().join("web_audience.toml");
    let text = std::fs::read_to_string(&path).unwrap();
    let older: Vec<&str> = text.lines().filter(|line| !line.contains("gender_age")).collect();
    std::fs::write(&path, older.join("\n")).unwrap();
    let older = read(&folder).unwrap();
    assert_eq!(older.lacking(folder.path())[0].tables, all);
    older.completed(folder.path(), "web_audience").unwrap().write(folder.path()).unwrap();
    assert_eq!(crossed(&read(&folder).unwrap(), 27_000_000), all);
}
