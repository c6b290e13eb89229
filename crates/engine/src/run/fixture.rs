//! A small plan with its counts, for tests of the release executor.

use std::sync::LazyLock;

use ledger::{ChargeRequest, History, Limits, PlanHash, Rules};
use privacy::{Budget, CellLimit, Floor};
use publication::View;
use publication::dimension::{Codes, Dimension};
use reference::{Geography, SiteList};

use error::Result;
use measurement::count::Sealed;
use planning::plan::{Family, Marginal, PrivatePlan};
use vault::clock::Clock;

/// What tests write for a plan that is a question.
pub const QUESTION: &str = "question";

pub const PERIOD: &str = "2026-10";

/// Enough for any question.
pub static RESERVE: LazyLock<Budget> =
    LazyLock::new(|| Budget { rho: "0.5".parse().unwrap(), delta: "5e-10".parse().unwrap() });

pub struct Noon;

impl Clock for Noon {
    fn now(&self) -> jiff::Timestamp {
        jiff::Timestamp::UNIX_EPOCH
    }
}

/// Of one area: a plan names its lists by a digest, and thousands of plans are made.
pub fn codes() -> Codes {
    Codes::new(Geography::built_in(), SiteList::built_in(), &["ZE".to_owned()])
}

/// The same for questions: made once, since thousands of plans have them.
static FOR_QUESTIONS: LazyLock<Codes> =
    LazyLock::new(|| codes().for_questions(PERIOD.parse().unwrap()));

/// Everybody with a site, and by gender.
pub fn plan(product: &str, codes: &Codes) -> PrivatePlan {
    let table = |name: &str, by: &[Dimension]| Marginal {
        name: name.to_owned(),
        rows: false,
        by: by.to_vec(),
        rho: "0.005".parse().unwrap(),
        delta: "1e-12".parse().unwrap(),
        weights: None,
        sums: Vec::new(),
        quantiles: None,
    };
    let codes = if product == QUESTION { &*FOR_QUESTIONS } else { codes }.clone();
    PrivatePlan {
        subject: product.into(),
        edition: std::num::NonZeroU32::MIN,
        period: PERIOD.parse().unwrap(),
        snapshot: "test".to_owned(),
        floor: Floor::QUORUM,
        view: View::Visit,
        filters: Vec::new(),
        families: vec![Family {
            rows: vec![Dimension::Site],
            limit: CellLimit::ONE,
            quality: None,
            marginals: vec![table("base", &[]), table("gender", &[Dimension::Gender])],
            remainders: Vec::new(),
        }],
        policy_hash: String::new(),
        rules: planning::plan::Rules::default(),
        extends: None,
        tops_up: None,
        selected: None,
        codes,
    }
}

/// Nine thousand people.
pub fn sealed() -> Sealed {
    Sealed::of(vec![vec![9_000], vec![5_000, 4_000, 0]])
}

/// The policy that they are charged under, where the ledger has none.
#[expect(clippy::unnecessary_wraps, reason = "as a desk asks for them")]
pub fn rules(history: &History) -> Result<Option<Rules>> {
    let (rho, delta) = ("1".to_owned(), "1e-9".to_owned());
    let limits = Limits {
        floor: 50,
        cap_rho: rho.clone(),
        cap_delta: delta.clone(),
        reserve_rho: rho,
        reserve_delta: delta,
        approved: false,
        caps_year: None,
        evidence: false,
        links_months: false,
    };
    let (hash, by) = ("00".to_owned(), "system-user-0".to_owned());
    let rules = Rules { hash, limits, changes: Vec::new(), by };
    Ok(history.decisions().policy().is_none().then_some(rules))
}

pub fn request(plan: &PrivatePlan) -> ChargeRequest {
    ChargeRequest {
        strata: None,
        plan: PlanHash(plan.hash().unwrap()),
        subject: plan.subject.clone(),
        period: PERIOD.to_owned(),
        snapshot: plan.snapshot.clone(),
        partner: "public".to_owned(),
        cost: plan.cost().unwrap(),
        caps: Budget { rho: "1".parse().unwrap(), delta: "1e-9".parse().unwrap() },
    }
}
