//! Tests the rows of an answer, and whether another question can be read from it.

use arrow::array::{AsArray, RecordBatch};
use arrow::datatypes::{Float64Type, Int64Type};
use engine::publish;
use ledger::{ChargeRequest, CheckpointSigner, Ledger, PlanHash};
use measurement::count::Sealed;
use measurement::release::release;
use planning::plan::PrivatePlan;
use privacy::{AmountClass, SeededEntropy};
use publication::dimension::Dimension;
use publication::{Publication, Sheet};

use super::super::answer;
use super::*;
use crate::answer::{reuse, suppression_notices};
use crate::session::planner::Decision;

/// The position of the bin that ends at 30 minutes, and of the last.
const HALF_HOUR: usize = 6;
const LONG: usize = 15;

const TOTALS: &str = "FROM (SELECT subscriber_id, SUM(minutes) AS minutes, COUNT(*) AS n FROM visit GROUP BY 1) v \
                      JOIN subscriber USING (subscriber_id)";

/// Releases the one table of a plan: in each of its first two cells these people, all in one bin.
fn published(plan: &PrivatePlan, people: [u32; 2]) -> Publication {
    let (family, marginal) = plan.marginals().next().unwrap();
    let cells = usize::try_from(plan.cells(family, marginal)).unwrap();
    let mut all = vec![0; cells];
    all[..2].copy_from_slice(&people);
    let bins = marginal.quantiles.as_ref().map_or(0, |it| it.edges.len());
    let mut bins = vec![vec![0; cells]; bins];
    if !bins.is_empty() {
        (bins[HALF_HOUR][0], bins[LONG][1]) = (people[0], people[1]);
    }
    // Everybody has one row, and so is of the lightest class.
    let everybody = all.iter().sum();
    let mut sums: Vec<u64> = all.iter().copied().chain([everybody]).map(u64::from).collect();
    sums.resize(sums.len() * AmountClass::COUNT, 0);
    let sums = vec![sums; marginal.sums.len()];
    let sealed = Sealed::of_table(all, sums, bins);
    let root = TempDir::new().unwrap();
    let (dir, anchor) = (root.path().join("ledger"), root.path().join("anchor"));
    let cost = plan.cost().unwrap();
    let request = ChargeRequest {
        strata: None,
        plan: PlanHash(plan.hash().unwrap()),
        subject: plan.subject.clone(),
        period: plan.period.to_string(),
        snapshot: plan.snapshot.clone(),
        partner: "public".to_owned(),
        cost,
        caps: cost,
    };
    let signer = CheckpointSigner::new("test", &[1; 32]).unwrap();
    let receipt = Ledger::open(&dir, &anchor, signer).unwrap().charge(request, "now").unwrap();
    let released = release(plan.clone(), sealed, receipt, &mut SeededEntropy::new(4)).unwrap();
    let manifest = publish::manifest(&released, "id", "code", "now").unwrap();
    // As it is read again.
    let sheet = Sheet::from_csv(&publish::sheet(&released).to_csv().unwrap()).unwrap();
    Publication {
        path: root.path().to_owned(),
        manifest,
        sheet,
        metrics: publication::Metrics::default(),
    }
}

fn rows(decision: &Decision, publication: &Publication) -> RecordBatch {
    let (planned, mut rows) = (&decision.questions[0], answer::Rows::new(&decision.slots[0]));
    rows.add(&planned.asked, &publication.sheet, &planned.priced.readings, None).unwrap();
    rows.finish(None).unwrap()
}

#[test]
fn every_share_is_read_from_one_answer_with_its_edges() {
    let policy = policy();
    let planner = planner(&policy, &["2026-10"]);
    let question = |aggregates: &str| {
        let sql = format!("SELECT gender, {aggregates} {TOTALS} GROUP BY gender");
        planner.decide(&sql).unwrap()
    };
    let median = question("MEDIAN(minutes)");
    let publication = published(&median.questions[0].priced.plan, [60_000, 40_000]);
    let decision = question(
        "COUNT(DISTINCT subscriber_id), percentile_cont(0.25) WITHIN GROUP (ORDER BY minutes)",
    );
    let rows = rows(&decision, &publication);
    assert_eq!(rows.num_rows(), 2);
    let people = rows.column(1).as_primitive::<Int64Type>();
    assert!((people.value(0) - 60_000).abs() < 1_000);
    let real = |at: usize| rows.column(at).as_primitive::<Float64Type>().values().to_vec();
    // The bounds of the count come before those of the quantile.
    assert_eq!(real(2), [25.5, 510.5]);
    assert_eq!((real(5), real(6)), (vec![21.0, 421.0], vec![30.0, 600.0]));
}

#[test]
fn a_cube_is_used_for_quantiles_only_where_it_has_them_and_each_group_is_one_cell() {
    let policy = policy();
    let planner = planner(&policy, &["2026-10"]);
    let decide = |sql: &str| planner.decide(sql).unwrap();
    let from = TOTALS;
    let cube_with = |aggregates: &str| {
        let asked = decide(&format!("SELECT gender, {aggregates} {from} GROUP BY gender"));
        published(&asked.questions[0].priced.plan, [60_000, 40_000])
    };
    let (ranked, plain) = (cube_with("MEDIAN(minutes), SUM(n)"), cube_with("COUNT(*), SUM(n)"));
    let found = |sql: &str, cube: &Publication| {
        let decision = decide(sql);
        let answers = [(Arc::new(cube.manifest.clone()), ())];
        let found = reuse::find(&decision.questions[0].priced, &answers, |()| Ok(cube.clone()));
        found.unwrap().is_some()
    };
    let of_women = format!("SELECT percentile_cont(minutes, 0.75) {from} WHERE gender = 'F'");
    assert!(found(&of_women, &ranked));
    assert!(!found(&of_women, &plain));
    let by = |aggregate: &str| format!("SELECT gender, {aggregate} {from} GROUP BY gender");
    assert!(found(&by("MEDIAN(minutes)"), &ranked) && found(&by("SUM(n)"), &ranked));
    assert!(!found(&by("MEDIAN(minutes)"), &plain));
    assert!(!found(&by("SUM(minutes)"), &ranked));
    let of_rows =
        "SELECT MEDIAN(minutes) FROM visit JOIN subscriber USING (subscriber_id) GROUP BY gender";
    assert!(!found(of_rows, &ranked));
    // Two genders are two cells, whose people add up and whose quantiles do not.
    let both = |aggregate: &str| format!("SELECT {aggregate} {from} WHERE gender IN ('F', 'M')");
    assert!(found(&both("SUM(n)"), &ranked));
    assert!(!found(&both("MEDIAN(minutes)"), &ranked));
    assert_eq!(ranked.sheet.keys, [Dimension::Gender]);
}

/// With so few people, no heavy contributor can be detected: one person could dominate a sum.
#[test]
fn a_sum_of_few_is_null_and_of_millions_told() {
    let policy = policy();
    let planner = planner(&policy, &["2026-10"]);
    let sql = "SELECT gender, SUM(minutes) FROM visit JOIN subscriber USING (subscriber_id) GROUP BY gender";
    let decision = planner.decide(sql).unwrap();
    let priced = &decision.questions[0].priced;
    // Groups just above the threshold of 273.
    let notes = [280, 300, 320, 340].map(|people| {
        let few = published(&priced.plan, [people, 0]);
        suppression_notices::beside((&few.manifest, &few.sheet), &priced.readings, None).notes
    });
    let notes = notes.concat().join("\n");
    assert!(
        notes.contains("sums of minutes are NULL") && notes.contains("(dominance rule)"),
        "{notes}"
    );
    assert!(notes.contains("sum below "), "{notes}");
    let many = published(&priced.plan, [6_000_000, 4_000_000]);
    let notes = suppression_notices::beside((&many.manifest, &many.sheet), &priced.readings, None)
        .notes
        .join("\n");
    assert!(!notes.contains("NULL"), "{notes}");
}
