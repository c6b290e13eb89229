//! What was found out about the last statements, so that a statement is planned and decided once.
//!
//! A protocol describes a statement, prices it and then reads it, and a dashboard sends it again and again.
//! Guarantee: a finding serves only the same user, settings and text, while the agreement with its sellers', the ledger, the
//! vault and the minute are the same. The gate and the planner read nothing else, apart from logins and freezes, which
//! the service checks before each look. Only what costs nothing is answered from here.

use std::collections::VecDeque;
use std::ops::Deref;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use access::Agreement;
use engine::run::{Partner, Party};
use error::Result;
use planning::policy::Within;
use privacy::Budget;
use publication::Period;
use query::{Database, Decision, Parsed, QueryContext, QuerySession};

use super::{Asker, Service, stopped};

/// With the next two, this bounds the memory that no user is charged for.
const STATEMENTS_MAX: usize = 64;
const TEXT_BYTES_MAX: usize = 4_096;
const ANSWER_ROWS_MAX: usize = 10_000;

/// After this time a stored answer is read from its folder again, so that damage is noticed.
const LIFETIME: Duration = Duration::from_secs(10);

/// A value whose type is hidden. The compiler would walk all types of a syntax tree or a plan for each future that holds
/// one, which takes minutes.
pub(super) type Shared<T> = Arc<dyn Deref<Target = T> + Send + Sync>;

pub(super) fn shared<T: Send + Sync + 'static>(value: T) -> Shared<T> {
    Arc::new(Box::new(value))
}

/// Who sent which statement, and under which rules.
#[derive(PartialEq)]
struct Request {
    sql: String,
    user: access::Name,
    party: Party,
    database: Database,
    fresh: bool,
    intervals: bool,
    within: Option<Within>,
    period: Option<Period>,
    agreement: Option<Agreement>,
    ledger_head: String,
    /// `current_date` and the end of an agreement change at a full minute.
    minute: i64,
}

/// Everything that the decision on a statement follows from.
pub(super) struct Circumstances {
    request: Request,
    vault: Arc<QueryContext>,
    noted: Instant,
}

/// A statement that a worker has planned without failing, so the server may plan it too.
pub(super) struct Findings {
    pub partner: Partner,
    /// The month that the session has chosen.
    pub period: Option<Period>,
    pub parsed: Shared<Parsed>,
    /// A decision that costs nothing, or a refusal by a rule of SQL.
    settled: OnceLock<Result<Shared<Decision>>>,
}

impl Findings {
    pub fn new(partner: Partner, period: Option<Period>, parsed: Shared<Parsed>) -> Arc<Self> {
        Arc::new(Self { partner, period, parsed, settled: OnceLock::new() })
    }

    /// The decision, if it is known to cost nothing.
    ///
    /// # Errors
    /// The refusal, if one is known.
    pub fn free(&self) -> Result<Option<Shared<Decision>>> {
        self.settled.get().cloned().transpose()
    }

    /// Decides the statement, unless that is settled.
    pub fn decide(&self, session: &QuerySession<'_>) -> Result<Shared<Decision>> {
        if let Some(decision) = self.free()? {
            return Ok(decision);
        }
        let decided = session.decide_parsed(&self.parsed).map(shared);
        let is_settled = match &decided {
            Ok(decision) => {
                session.cost(decision).is_ok_and(|cost| cost.due == Budget::ZERO)
                    && decision.stored_rows() <= ANSWER_ROWS_MAX
            }
            Err(refusal) => refusal.code().as_str().starts_with('Q'),
        };
        if is_settled {
            self.settled.get_or_init(|| decided.clone());
        }
        decided
    }
}

/// The findings about the last statements, the oldest first.
#[derive(Default)]
pub(super) struct RecentStatements(Mutex<VecDeque<(Circumstances, Arc<Findings>)>>);

impl RecentStatements {
    pub fn find(&self, now: &Circumstances) -> Option<Arc<Findings>> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|(then, _)| {
            then.noted.elapsed() < LIFETIME && Arc::ptr_eq(&then.vault, &now.vault)
        });
        all.iter()
            .find(|(then, _)| then.request == now.request)
            .map(|(_, findings)| Arc::clone(findings))
    }

    pub fn add(&self, now: Circumstances, findings: &Arc<Findings>) {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if all.len() == STATEMENTS_MAX {
            all.pop_front();
        }
        all.push_back((now, Arc::clone(findings)));
    }
}

impl Service {
    /// The circumstances of a statement now; none if it is too long to keep, or something cannot be read, which its session reports.
    pub(super) async fn circumstances(
        &'static self,
        asker: &Asker,
        period: Option<Period>,
        sql: &str,
    ) -> Result<Option<Circumstances>> {
        if sql.len() > TEXT_BYTES_MAX {
            return Ok(None);
        }
        let (asker, sql) = (asker.clone(), sql.to_owned());
        let read = tokio::task::spawn_blocking(move || {
            let agreement =
                asker.user.partner.as_ref().map(|name| self.agreements.get(name.as_str()));
            let request = Request {
                sql,
                party: asker.party(),
                user: asker.user.name,
                database: asker.database,
                fresh: asker.fresh,
                intervals: asker.intervals,
                within: asker.within,
                period,
                agreement: agreement.transpose().ok()?,
                ledger_head: self.run.history().ok()?.head().to_owned(),
                minute: self.run.clock.now().as_second() / 60,
            };
            Some(Circumstances {
                request,
                vault: self.cache.context(self.run).ok()?,
                noted: Instant::now(),
            })
        });
        read.await.map_err(|_| stopped())
    }
}
