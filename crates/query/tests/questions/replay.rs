//! Differential replay: every product and every aggregate, on data with and without one person.
//!
//! (1) Release with the person, and record each draw: the exact number, the variance, the noisy result. (2) Release
//! without the person, and force each draw to the recorded result. (3) The second run must ask for the same draws and
//! publish the same, or something depends on the rows that no noise covers. (4) Σ Δ²/2σ² over the draws is what the person
//! really paid, and must be at most the ρ that was charged: for the counts, and for sums and quantiles, each by itself.
//! Products, views and aggregate functions come from the program's own lists, so a new one is replayed without an edit here.
//! Source: Cebere et al. 2026 (arXiv 2602.17454); Bun & Steinke 2016, Proposition 1.6 and Lemma 2.3.

mod worlds;

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::fmt::Write;

use datafusion::functions_aggregate::all_default_aggregate_functions;
use engine::publish;
use engine::run::{Due, Partner, Program, Run};
use ledger::{ChargeRequest, CheckpointSigner, Ledger, PlanHash};
use measurement::count::{Stage, bound_and_count, count_here};
use measurement::release::{release, release_after_learning, release_after_totals};
use planning::plan::PrivatePlan;
use planning::product;
use privacy::consistency::Stretch;
use privacy::{BoundingKey, Budget, Draw, Entropy, EntropyFailed, Rho, SeededEntropy};
use publication::Publication;
use query::view::{self, Meaning};
use query::{Database, QuerySession, SnapshotCache};
use tempfile::TempDir;
use vault::Snapshot;

use self::worlds::{WORLDS, Worlds, policy_of};

/// The result that a draw is forced to have, by its number; none leaves it to the seed.
type Forced<'own> = &'own dyn Fn(usize) -> Option<i128>;

/// A generator that records draws, and forces their results.
struct Tape<'own> {
    entropy: SeededEntropy,
    forced: Forced<'own>,
    draws: &'own RefCell<Vec<Draw>>,
}

impl Entropy for Tape<'_> {
    fn next_u64(&mut self) -> Result<u64, EntropyFailed> {
        self.entropy.next_u64()
    }

    fn replayed(&mut self, draw: Draw) -> i64 {
        let forced = (self.forced)(self.draws.borrow().len());
        let noise = forced.map_or(draw.noise, |it| i64::try_from(it - draw.exact).unwrap());
        self.draws.borrow_mut().push(Draw { noise, ..draw });
        noise
    }
}

/// What a plan published, and how.
pub(super) struct Replayed {
    pub published: Publication,
    draws: Vec<Draw>,
    /// How many of the first draws the model of stays learned from.
    learning_draws: usize,
    /// Before any rounding.
    factors: Vec<Stretch>,
}

/// Counts, charges and draws a plan as the executor does.
pub(super) fn run(plan: &PrivatePlan, snapshot: &Snapshot, forced: Forced<'_>) -> Replayed {
    let folder = TempDir::new().unwrap();
    let signer = CheckpointSigner::new("replay", &[1; 32]).unwrap();
    let mut ledger =
        Ledger::open(&folder.path().join("ledger"), &folder.path().join("anchor"), signer).unwrap();
    let request = ChargeRequest {
        plan: PlanHash(plan.hash().unwrap()),
        subject: plan.subject.clone(),
        period: plan.period.to_string(),
        snapshot: plan.snapshot.clone(),
        partner: "public".to_owned(),
        cost: plan.cost().unwrap(),
        caps: Budget::CEILING,
        strata: None,
    };
    let receipt = ledger.charge(request, "2026-11-01T00:00:00Z").unwrap();
    let key = BoundingKey::from_bytes([7; 16]);
    let count = |plan: &PrivatePlan| bound_and_count(plan, snapshot, key, (1, None));
    let (draws, learning_draws) = (RefCell::default(), Cell::new(0));
    let mut tape = Tape { entropy: SeededEntropy::new(1), forced, draws: &draws };
    let mut counted_with = Stage::default();
    let released = match plan.coarse_totals() {
        Some(totals) => {
            release_after_totals(plan, count(&totals).unwrap(), receipt, count, &mut tape)
        }
        None if plan.calibration_rho().is_some() => {
            let count = |stage: Stage| {
                // The cells are counted last, so all draws before their count are of learning.
                learning_draws.set(draws.borrow().len());
                count_here((plan, stage), snapshot, key, (1, None)).map(Some)
            };
            let first = (count(Stage::first_round()).unwrap().unwrap(), snapshot.stays.days.len());
            let learned = release_after_learning(plan.clone(), first, receipt, count, &mut tape);
            learned.map(|(released, stage)| {
                counted_with = stage;
                released
            })
        }
        None => release(plan.clone(), count(plan).unwrap(), receipt, &mut tape),
    };
    let released = released.unwrap();
    let mut manifest = publish::manifest(&released, "replay", "", "").unwrap();
    counted_with.record_in(&mut manifest);
    let mut sheet = publish::sheet(&released);
    sheet.missing = snapshot.missing(plan.view);
    let metrics = publish::metrics(&released.plan, &sheet, &manifest);
    let factors = released.tables.into_iter().chain(released.others).flat_map(|it| it.factors);
    let path = folder.path().to_owned();
    Replayed {
        published: Publication { path, manifest, sheet, metrics },
        draws: draws.into_inner(),
        learning_draws: learning_draws.get(),
        factors: factors.collect(),
    }
}

/// What a plan publishes if every draw is zero; it takes a few runs, since a result decides what is drawn next.
pub(super) fn without_noise(plan: &PrivatePlan, snapshot: &Snapshot) -> Publication {
    let mut earlier: Vec<Draw> = Vec::new();
    loop {
        let Replayed { published, draws, .. } =
            run(plan, snapshot, &|at| earlier.get(at).map(|it| it.exact));
        if draws.iter().all(|it| it.noise == 0) {
            return published;
        }
        earlier = draws;
    }
}

/// The exact number behind each draw of a plan.
pub(super) fn exact_draws(plan: &PrivatePlan, snapshot: &Snapshot) -> Vec<i128> {
    run(plan, snapshot, &|_| Some(0)).draws.into_iter().map(|it| it.exact).collect()
}

/// What the difference between two runs cost, as a share of `price`.
fn paid(price: Rho, one: &[Draw], other: &[Draw]) -> f64 {
    let number = |it: &dyn ToString| it.to_string().parse::<f64>().unwrap();
    let changed = one.iter().zip(other).filter(|it| it.0.exact != it.1.exact);
    let each = changed.map(|(one, other)| {
        number(&(one.exact - other.exact)).powi(2) / (2.0 * one.variance.to_f64()) / number(&price)
    });
    each.sum()
}

/// The price of a plan without its sums and quantiles, and how many of its draws come before theirs.
fn counts_alone(plan: &PrivatePlan, forced: Forced<'_>) -> Option<(Rho, usize)> {
    // There the sum says whose people are counted, so the plan is held against its whole price.
    if plan.families.iter().any(|it| it.service().is_some()) {
        return None;
    }
    let mut counts = plan.clone();
    for table in counts.families.iter_mut().flat_map(|it| &mut it.marginals) {
        (table.sums, table.quantiles) = (Vec::new(), None);
    }
    let price = counts.cost().unwrap().rho;
    let has_both = price != Rho::ZERO && price != plan.cost().unwrap().rho;
    has_both.then(|| (price, run(&counts, &WORLDS.whole, forced).draws.len()))
}

/// Replays a plan on every neighbour; returns what it published, and the largest share of a price that somebody paid.
fn check(name: &str, plan: &PrivatePlan) -> (Publication, f64) {
    check_on(name, plan, &WORLDS.neighbours, &|_| None)
}

/// The same on these neighbours, where the first run has these results.
fn check_on(
    name: &str,
    plan: &PrivatePlan,
    neighbours: &[Snapshot],
    forced: Forced<'_>,
) -> (Publication, f64) {
    let Replayed { published, draws, learning_draws: calibrated, factors } =
        run(plan, &WORLDS.whole, forced);
    let same = |at: usize| draws.get(at).map(|it| it.exact + i128::from(it.noise));
    let price = plan.cost().unwrap().rho;
    // A calibration is drawn first, and paid for by the sums.
    let of_calibration = plan.calibration_rho().unwrap_or(Rho::ZERO);
    let counts = counts_alone(plan, &|at| same(at + calibrated));
    let (of_counts, first) = counts.map_or((price, draws.len()), |it| (it.0, it.1 + calibrated));
    let variances = |draws: &[Draw]| draws.iter().map(|it| it.variance).collect::<Vec<_>>();
    let shares = neighbours.iter().map(|neighbour| {
        let Replayed { published: again, draws: others, factors: theirs, .. } =
            run(plan, neighbour, &same);
        assert!(variances(&draws) == variances(&others), "{name}: the draws depend on the rows");
        assert!(factors == theirs, "{name}: a factor depends on the rows");
        assert_eq!(published.manifest, again.manifest, "{name}: the manifest depends on the rows");
        assert!(published.sheet == again.sheet, "{name}: a number depends on the rows");
        let of_amounts =
            price.checked_sub(of_counts).and_then(|it| it.checked_sub(of_calibration)).unwrap();
        [
            paid(of_calibration, &draws[..calibrated], &others),
            paid(of_counts, &draws[calibrated..first], &others[calibrated..]),
            paid(of_amounts, &draws[first..], &others[first..]),
        ]
    });
    let shares: Vec<[f64; 3]> = shares.collect();
    let (cells, most) =
        (published.manifest.cells_released, shares.concat().into_iter().fold(0.0, f64::max));
    eprintln!("{name}: {} draws, {cells} cells published, paid {shares:.3?}", draws.len());
    assert!(most <= 1.0 + 1e-9, "{name}: a person paid {most} times the charge");
    (published, most)
}

/// Opens a session of the operator on the whole world.
fn in_session(ask: impl FnOnce(&Run<'_>, &QuerySession<'_>)) {
    let Worlds { instance, policy, .. } = &*WORLDS;
    let run = Run::new(instance, policy, Program { name: "test", digest: "test" }).unwrap();
    let (cache, database) = (SnapshotCache::default(), (Database::Protected, None));
    ask(&run, &QuerySession::open(&run, &cache, database, Partner::operator()).unwrap());
}

#[test]
fn no_person_pays_more_for_a_product_than_is_charged() {
    for name in product::all().map(|it| it.name) {
        let policy = policy_of(name, |it| it);
        let plan = policy.plan(name, &WORLDS.whole, None).unwrap();
        let (first, share) = check(name, &plan);
        // Not everybody commutes, and the keys decide who has which ordinal: go on until somebody is in the product.
        let without = |person| Snapshot { excluded: vec![person], ..WORLDS.whole.clone() };
        let mut pairs = (0..WORLDS.whole.persons / 2).map(|it| [2 * it, 2 * it + 1].map(without));
        let tested = share > 0.0 || pairs.any(|it| check_on(name, &plan, &it, &|_| None).1 > 0.0);
        assert!(tested, "{name}: nobody is in it, so nothing was tested");
        let next = policy.plan(name, &WORLDS.whole, Some(&first)).unwrap();
        if next.hash().unwrap() != plan.hash().unwrap() {
            check(&format!("{name}, weighed by the first release"), &next);
        }
    }
}

/// Allocated products clip their sums by the weights of cells, and average days by their own norm.
#[test]
fn no_person_pays_more_for_an_allocated_product_than_is_charged() {
    for name in ["presence", "web_usage", "trips", "daily_presence"] {
        let policy = policy_of(name, |_| product::named(name).unwrap().catalogue.to_owned());
        assert!(policy.product(name).unwrap().is_allocated());
        let (mut first, _) = check(name, &policy.plan(name, &WORLDS.whole, None).unwrap());
        // Cells of many sizes, so that they get many weights.
        for (people, times) in first
            .sheet
            .rows
            .iter_mut()
            .flat_map(|it| &mut it.people)
            .zip([1, 9, 300].into_iter().cycle())
        {
            people.value *= times;
        }
        let next = policy.plan(name, &WORLDS.whole, Some(&first)).unwrap();
        let is_weighed = next.marginals().any(|it| it.0.weights_of_sums(it.1).is_some());
        assert!(is_weighed || name != "web_usage", "nothing was tested");
        if is_weighed {
            check(&format!("{name}, weighed"), &next);
        }
    }
}

#[test]
fn the_lines_of_every_plan_add_up_to_its_charge() {
    for name in product::all().map(|it| it.name) {
        for totals in ["coarse_totals = false", "coarse_totals = true"] {
            let policy = policy_of(name, |it| it.replace("coarse_totals = false", totals));
            let plan = policy.plan(name, &WORLDS.whole, None).unwrap();
            let lines = planning::policy::lines(&plan, None, None).unwrap();
            let sum = lines.iter().map(|it| it.cost).fold(Budget::ZERO, Budget::saturating_add);
            assert_eq!(sum, plan.cost().unwrap(), "{name}");
        }
    }
}

#[test]
fn no_person_pays_more_for_coarse_totals_than_is_charged() {
    let policy =
        policy_of("presence", |it| it.replace("coarse_totals = false", "coarse_totals = true"));
    let plan = policy.plan("presence", &WORLDS.whole, None).unwrap();
    assert!(plan.coarse_totals().is_some());
    check("presence after coarse totals", &plan);
}

/// Losses are measured only if the histogram shows that people are clipped, and in this world nobody is. So its draws, which
/// follow that of its gate, are forced to show many people with one cell and a few with two.
#[test]
fn no_person_pays_more_for_rescaling_than_is_charged() {
    let plan = WORLDS.policy.plan("web_audience", &WORLDS.whole, None).unwrap();
    let histogram = |at: usize| match at {
        1 => Some(10_000),
        2 => Some(60),
        3..=12 => Some(0),
        _ => None,
    };
    assert!(run(&plan, &WORLDS.whole, &histogram).factors.iter().any(|it| it.factor > 1.0));
    check_on("rescaling", &plan, &WORLDS.neighbours, &histogram);
}

#[test]
fn no_person_pays_more_for_an_aggregate_than_is_charged() {
    in_session(|run, session| {
        every_function_alone(session);
        every_view_by_every_column(session);
        expressions_and_cohorts(session);
        // Last, as stored answers make other questions free.
        answers_that_are_topped_up_or_extended(run, session);
    });
}

/// Tries every aggregate function of the planner in every form, and replays what is accepted.
fn every_function_alone(session: &QuerySession<'_>) {
    let forms = [
        "(*)",
        "(minutes)",
        "(DISTINCT minutes)",
        "(subscriber_id)",
        "(DISTINCT subscriber_id)",
        "(minutes, minutes)",
        "(minutes, 0.9)",
        "(0.9) WITHIN GROUP (ORDER BY minutes)",
    ];
    let (mut accepted, mut plans) = (BTreeSet::new(), BTreeSet::new());
    for function in all_default_aggregate_functions() {
        for form in forms {
            let sql = format!("SELECT {}{form} FROM visit GROUP BY category", function.name());
            let Ok(decision) = session.decide(&sql) else { continue };
            accepted.insert(function.name().to_owned());
            for plan in decision.plans().filter(|it| plans.insert(it.hash().unwrap())) {
                assert!(check(&sql, plan).1 > 0.0, "{sql}: nothing was tested");
            }
        }
    }
    let known = ["avg", "count", "median", "percentile_cont", "sum"];
    assert!(known.iter().all(|it| accepted.contains(*it)), "{accepted:?}");
}

fn every_view_by_every_column(session: &QuerySession<'_>) {
    for view in view::ALL {
        let mut aggregates = "COUNT(DISTINCT subscriber_id)".to_owned();
        if view.name != "stay_site" {
            aggregates += ", COUNT(*)";
        }
        let amounts = view.columns.iter().filter(|it| matches!(it.meaning, Meaning::Amount(_)));
        for (at, name) in amounts.map(|it| it.name).enumerate() {
            write!(aggregates, ", SUM({name}), AVG({name})").unwrap();
            // A question has the quantiles of one column.
            if at == 0 {
                write!(aggregates, ", MEDIAN({name})").unwrap();
            }
        }
        let mut seen = BTreeSet::new();
        let bins = view
            .columns
            .iter()
            .filter(|it| matches!(it.meaning, Meaning::Bin(own) if seen.insert(own)));
        let mut groups: Vec<String> = bins.map(|it| format!(" GROUP BY {}", it.name)).collect();
        groups.push(String::new());
        if view.name != "subscriber" {
            groups
                .push(" JOIN subscriber USING (subscriber_id) GROUP BY ROLLUP (gender)".to_owned());
        }
        let mut most = 0.0_f64;
        for group in groups {
            let sql = format!("SELECT {aggregates} FROM {}{group}", view.name);
            let decision = session.decide(&sql).unwrap_or_else(|cause| panic!("{sql}: {cause}"));
            // Groups matter for the person who is everywhere.
            let neighbours = &WORLDS.neighbours[..if group.is_empty() { 2 } else { 1 }];
            most = decision
                .plans()
                .map(|it| check_on(&sql, it, neighbours, &|_| None).1)
                .fold(most, f64::max);
        }
        assert!(most > 0.0, "{}: neither person is in it, so nothing was tested", view.name);
    }
}

fn expressions_and_cohorts(session: &QuerySession<'_>) {
    for rest in [
        "visit WHERE site LIKE '%.co.uk' OR hour % 2 = 0 GROUP BY hour / 6",
        "trip WHERE from_area <> to_area GROUP BY left(to_area, 3), hour < 12",
        "stay GROUP BY CASE WHEN hour < 9 AND segment = 'resident' THEN 1 ELSE 2 END",
        "visit WHERE subscriber_id IN (SELECT subscriber_id FROM trip WHERE hour > 6) GROUP BY category",
        "stay WHERE subscriber_id NOT IN (SELECT subscriber_id FROM trip) GROUP BY district",
        "subscriber s WHERE EXISTS (SELECT 1 FROM visit v WHERE v.subscriber_id = s.subscriber_id) GROUP BY gender",
    ] {
        let sql = format!("SELECT COUNT(DISTINCT subscriber_id), COUNT(*) FROM {rest}");
        for plan in session.decide(&sql).unwrap_or_else(|cause| panic!("{sql}: {cause}")).plans() {
            assert!(check(&sql, plan).1 > 0.0, "{sql}: nothing was tested");
        }
    }
}

/// A person is in some of the questions only; each has a part of the price.
#[test]
fn no_person_pays_more_for_a_divided_or_rewritten_aggregate_than_is_charged() {
    in_session(|_, session| {
        for sql in [
            "SELECT COUNT(*) FROM subscriber GROUP BY subscriber_id IN (SELECT subscriber_id FROM visit)",
            "SELECT COUNT(DISTINCT s.id) FROM subscriber s LEFT JOIN visit v ON v.subscriber_id = s.id GROUP BY category",
            "SELECT SUM(minutes) FROM visit JOIN routine USING (subscriber_id) GROUP BY work_lad IS NULL",
            "SELECT COUNT(*) FROM visit JOIN (VALUES (8, 'a'), (9, 'a'), (17, 'b')) k (hour, kind) USING (hour) GROUP BY kind",
            "SELECT COUNT(*) FROM (SELECT DISTINCT subscriber_id, category FROM visit) v GROUP BY category",
            "SELECT AVG(CASE WHEN hour < 12 THEN 1 ELSE 0 END) FROM visit",
            "SELECT MEDIAN(m) FROM (SELECT subscriber_id, SUM(minutes) AS m FROM visit GROUP BY 1) v",
            "SELECT COUNT(*) FROM stay GROUP BY minutes < 60",
            "SELECT SUM(n) FROM (SELECT subscriber_id, COUNT(*) AS n FROM visit GROUP BY 1) v GROUP BY n > 2",
            "SELECT AVG(m) FROM (SELECT subscriber_id, SUM(minutes) AS m FROM visit GROUP BY 1) v",
        ] {
            let decision = session.decide(sql).unwrap_or_else(|cause| panic!("{sql}: {cause}"));
            let most = decision.plans().map(|it| check(sql, it).1).fold(0.0, f64::max);
            assert!(most > 0.0, "{sql}: nothing was tested");
        }
    });
}

fn answers_that_are_topped_up_or_extended(run: &Run<'_>, session: &QuerySession<'_>) {
    let plan = |aggregate: &str| {
        let sql = format!("SELECT {aggregate} FROM visit");
        session.decide(&sql).unwrap().plans().next().unwrap().clone()
    };
    let (people, summed) =
        (plan("COUNT(DISTINCT subscriber_id)"), plan("SUM(minutes), MEDIAN(minutes)"));
    let mut finer = people.clone();
    finer.families[0].marginals[0].rho = "0.03".parse().unwrap();
    run.question(&people, (&Partner::operator(), false)).unwrap();
    for (name, wanted) in [("topped up", finer), ("extended", summed)] {
        let Due::Plan(due) = run.due(&wanted, &WORLDS.whole.homes).unwrap() else {
            panic!("{name}")
        };
        assert!(due.tops_up.is_some() || due.extends.is_some(), "{name}");
        assert!(check(name, &due).1 > 0.0, "{name}: nothing was tested");
    }
}

/// A threshold on the true count, or a second draw for a cell that failed, shows where every noisy result is zero.
#[test]
fn what_noise_hides_stays_hidden_and_is_paid_for_once() {
    for name in ["residents", "presence"] {
        let plan = WORLDS.policy.plan(name, &WORLDS.whole, None).unwrap();
        let (published, _) = check_on(name, &plan, &WORLDS.neighbours, &|_| Some(0));
        assert_eq!(published.manifest.cells_released, 0, "{name}");
    }
}

#[test]
fn the_replay_notices_more_than_one_person() {
    let plan = WORLDS.policy.plan("residents", &WORLDS.whole, None).unwrap();
    let fewer = Snapshot { excluded: (0..10).collect(), ..WORLDS.whole.clone() };
    let [all, fewer] = [&WORLDS.whole, &fewer].map(|it| run(&plan, it, &|_| Some(0)).draws);
    assert!(paid(plan.cost().unwrap().rho, &all, &fewer) > 2.0);
}

#[test]
fn no_person_pays_more_for_an_event_than_is_charged() {
    use planning::plan::crowd::{Gathering, Terms};
    use publication::dimension::{Codes, Dimension};

    let Worlds { whole, policy, .. } = &*WORLDS;
    let codes =
        Codes::new(&whole.geography, &whole.sites, &policy.coverage).for_questions(whole.period);
    // At a higher price most tables keep the noise of the floor, and the hours alone would count.
    let count = Budget { rho: "0.0001".parse().unwrap(), delta: "1e-12".parse().unwrap() };
    let terms = Terms { count, floor: policy.floor, policy_hash: "", has_profile: true };
    // With one day nothing cancels, so the person who is everywhere is in every table.
    let shares = [1, 2].map(|days| {
        let days: BTreeSet<_> = whole.period.days().take(days).collect();
        let districts = codes.list(Dimension::PresentIn).labels().iter().cloned().collect();
        let event =
            Gathering { districts, hours: 12..15, ordinary_day: *days.first().unwrap(), days };
        check("event", &event.plan(whole, &codes, &terms).unwrap()).1
    });
    assert!(shares[0] > 0.6 && shares[1] > 0.3, "nothing was tested: {shares:?}");
}
