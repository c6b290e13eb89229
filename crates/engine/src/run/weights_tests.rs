//! Releases that depend on existing ones: a series, and weights by residents.

use std::path::Path;
use std::sync::Arc;

use error::Code;
use ledger::disk::{Machine, Patience};
use ledger::{ChargeRequest, CheckpointSigner, Ledger};
use privacy::{CellLimit, SeededEntropy};
use publication::dimension::{Codes, Dimension};
use publication::{Publication, View};
use reference::{AgeBand, Gender, Geography, Level, SiteList};
use tempfile::TempDir;

use super::Outcome;
use super::fixture::{Noon, RESERVE, plan, request, rules};
use crate::run::execution::executor::Executor;
use crate::run::preparation::calibration;
use crate::run::preparation::zone_masts;
use error::{Error, Result};
use measurement::count::Sealed;
use planning::plan::{PrivatePlan, Weights, coarse_totals};
use planning::policy::Approval;
use vault::population::{Census, Zone};

/// Everybody, and by area of these areas.
fn by_area(product: &str, areas: &[&str], period: &str) -> PrivatePlan {
    let areas: Vec<String> = areas.iter().map(|&it| it.to_owned()).collect();
    let codes = Codes::new(Geography::built_in(), SiteList::built_in(), &areas);
    let mut plan = plan(product, &codes);
    plan.period = period.parse().unwrap();
    plan.families[0].marginals[1].by = vec![Dimension::Area];
    plan
}

/// Releases a plan with 1000 people in each area.
fn ask(root: &Path, plan: PrivatePlan, census: Option<Census>) -> Result<Outcome> {
    let areas = plan.codes.list(Dimension::Area).labels().len();
    let counts = vec![vec![1_000 * u32::try_from(areas).unwrap()], vec![1_000; areas]];
    release(root, plan, census, |_| Ok(Some(Sealed::of(counts.clone()))))
}

fn release(
    root: &Path,
    plan: PrivatePlan,
    census: Option<Census>,
    count: impl FnMut(&PrivatePlan) -> Result<Option<Sealed>>,
) -> Result<Outcome> {
    let signer = CheckpointSigner::new("standing", &[7; 32]).unwrap();
    let (dir, anchor) = (root.join("ledger"), root.join("keys/anchor"));
    let ledger = Ledger::open_on(Arc::new(Machine), &dir, &anchor, signer, Patience::None);
    let request = ChargeRequest { period: plan.period.to_string(), ..request(&plan) };
    let mut executor = Executor {
        market_shares: None,
        attached: &[],
        disk: Arc::new(Machine),
        ledger: ledger.unwrap(),
        releases: root.join("releases"),
        reserve: *RESERVE,
        allowance: None,
        code_hash: "code",
        census: census.map(|it| (it, plan.period)),
        weighers: Arc::default(),
        missing: publication::Missing::default(),
        places: publication::PlaceErrors::default(),
        outages: None,
        lists_hidden: true,
        web: None,
        markings: 0,
        locale: std::collections::BTreeMap::new(),
        days_of_night_homes: None,
        masts: zone_masts::Masts::default(),
        calibrated: calibration::Calibrated::default(),
        synthetic: true,
        records: String::new(),
        clock: &Noon,
        entropy: &mut SeededEntropy::new(1),
        approval: Approval::None,
        reason: "",
        rules: &rules,
    };
    executor.release(plan, request, count, Some(&|_, _| "page".to_owned()))
}

/// Ten thousand adults in each of two areas.
fn census() -> Census {
    let land = Geography::built_in();
    let zone = |code: &str| {
        let members: Vec<u16> = land
            .sectors_of(Level::Area, land.zone_in(Level::Area, code).unwrap())
            .map(|it| it.0)
            .collect();
        let share = 1.0 / f64::from(u16::try_from(members.len()).unwrap());
        let groups = vec![(Some(Gender::F), Some(AgeBand::A18To24), 10_000.0)];
        Zone { sectors: members.into_iter().map(|it| (it, share)).collect(), groups }
    };
    Census { hash: "census".to_owned(), zones: ["AL", "SG"].map(zone).to_vec() }
}

#[test]
fn code_lists_stay_the_same_in_a_year_of_one_edition() {
    let root = TempDir::new().unwrap();
    let ask = |plan| ask(root.path(), plan, None);
    let both = |period| by_area("presence", &["AL", "SG"], period);
    let one = |period| by_area("presence", &["SG"], period);
    let first = ask(both("2026-10")).unwrap().publication.manifest;
    assert_eq!(first.facts().code_lists().into_keys().collect::<Vec<_>>(), ["area"]);
    assert!(first.synthetic);
    ask(both("2026-11")).unwrap();
    let refused = ask(one("2026-12")).unwrap_err();
    assert_eq!((refused.code().as_str(), refused.exit_code()), ("P09", 3));
    let text = refused.to_string();
    for part in ["presence-2026-11-", "area: 1 values removed, 0 added", "edition = 2"] {
        assert!(text.contains(part), "{part} in {text}");
    }
    let ledger = std::fs::read_to_string(root.path().join("ledger/entries.log")).unwrap();
    assert!(!ledger.contains("2026-12"), "nothing was charged");
    let mut second = one("2026-12");
    second.edition = second.edition.saturating_add(1);
    assert_eq!(ask(second.clone()).unwrap().publication.manifest.edition.get(), 2);
    assert!(ask(second).unwrap().existed());
    ask(both("2026-12")).unwrap();
    ask(one("2027-01")).unwrap();
    ask(by_area("residents", &["SG"], "2026-12")).unwrap();
}

#[test]
fn coarse_totals_weigh_the_second_count_and_its_failure_abandons_the_charge() {
    let mut plan = by_area("presence", &["SG"], "2026-10");
    let family = &mut plan.families[0];
    (plan.view, family.rows) = (View::Presence, coarse_totals::ROWS.to_vec());
    family.marginals.truncate(1);
    let table = &mut family.marginals[0];
    let coarse_totals = Some(table.gate_cost());
    table.weights = Some(Weights { coarse_totals, ..Weights::full(CellLimit::ONE) });
    table.rows = true;
    // 48,000 people in the first district, and 49 in the second: too few for a total.
    let mut cells = vec![0; usize::try_from(plan.cells_of(&coarse_totals::ROWS)).unwrap()];
    cells[..48].fill(1_000);
    cells[48] = 49;
    let mut weights = Vec::new();
    let count = |plan: &PrivatePlan| match &plan.families[0].marginals[0].weights {
        None => Ok(Some(Sealed::of(vec![cells.clone(), vec![20_000; 48]]))),
        Some(found) => {
            weights = found.cells.iter().map(|it| it.alpha()).collect();
            Err(Error::fault(Code::F04, "the count failed").remedy("nothing was charged"))
        }
    };
    let root = TempDir::new().unwrap();
    let error = release(root.path(), plan, None, count).unwrap_err().to_string();
    assert!(error.contains("abandoned") && !error.contains("nothing was charged"), "{error}");
    let [large, small] = [20_000, 0].map(|it| Weights::of_people(it).alpha());
    assert!(weights[..48].iter().all(|it| it.abs_diff(large) < large / 50), "{weights:?}");
    assert!(weights[48..].iter().all(|it| *it == small));
    let ledger = std::fs::read_to_string(root.path().join("ledger/entries.log")).unwrap();
    assert!(ledger.contains("\"0.01\""), "the table and its totals were charged: {ledger}");
}

#[test]
fn the_first_edition_is_not_named_in_a_plan() {
    let mut plan = by_area("presence", &["SG"], "2026-10");
    assert!(!plan.canonical().unwrap().contains("edition"));
    let first = plan.hash().unwrap();
    plan.edition = plan.edition.saturating_add(1);
    assert!(plan.canonical().unwrap().contains("\"edition\":2"));
    assert_ne!(plan.hash().unwrap(), first);
}

#[test]
fn a_release_has_weighted_totals_once_residents_of_its_month_are_published() {
    let root = TempDir::new().unwrap();
    let release = |product: &str, period: &str, snapshot: &str, census| {
        let mut plan = by_area(product, &["AL", "SG"], period);
        snapshot.clone_into(&mut plan.snapshot);
        ask(root.path(), plan, census).unwrap()
    };
    let early = release("presence", "2026-10", "1", Some(census()));
    let why = early.unweighted.unwrap();
    assert!(why.contains("residents of 2026-10 are not published yet"), "{why}");
    let residents = release("residents", "2026-10", "1", Some(census()));
    assert!(residents.publication.manifest.files.contains_key("weighted.csv"));
    let other = release("presence", "2026-11", "1", Some(census()));
    assert!(other.publication.manifest.weights.is_none(), "residents of another month");
    let bare = release("presence", "2026-10", "2", None);
    assert!(bare.unweighted.unwrap().contains("no census is loaded"));
    assert_eq!(bare.publication.manifest.weights, None);

    let outcome = release("presence", "2026-10", "3", Some(census()));
    assert_eq!(outcome.unweighted, None);
    let found = Publication::read(&outcome.publication.path).unwrap();
    assert_eq!(found.manifest, outcome.publication.manifest);
    let record = found.manifest.weights.unwrap();
    assert_eq!(record.residents_release, residents.publication.manifest.id);
    assert_eq!((record.population_hash.as_str(), record.w_max), ("census", 100));
    assert!(found.manifest.files.contains_key("weighted.csv"));
    let text = std::fs::read_to_string(found.path.join("weighted.csv")).unwrap();
    let header = "level,area,people_weighted,people_weighted_lo,people_weighted_hi,weighted_by,status,\
                  people_weighted_range_lo,people_weighted_range_hi,weight,weight_error";
    assert_eq!(text.lines().next(), Some(header));
    // About 1000 of 10,000 in each area are counted: the weights bring all of them.
    for (line, by) in text.lines().skip(1).zip(["area", "area", "area"]) {
        let fields: Vec<&str> = line.split(',').collect();
        let number = |at: usize| fields[at].parse::<f64>().unwrap();
        let expected = if fields[1] == "all" { 20_000.0 } else { 10_000.0 };
        assert_eq!(fields[5], by, "{line}");
        assert!((number(2) - expected).abs() < expected / 10.0, "{line}");
        assert!(number(3) < number(2) && number(2) < number(4), "{line}");
    }
}
