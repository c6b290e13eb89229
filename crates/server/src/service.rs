//! One service answers statements for all protocols: it identifies the caller, decides the statement and adds notices.
//!
//! Query sessions answer questions on their own threads. A client that leaves or cancels stops waiting, but never
//! stops a count that has begun. Workers compute the free part, and stop when nobody waits for it.
//! The service checks the agreement for every answer, including stored ones.
//! It delays fresh answers and failures to the next tick, so that the response time reveals little about the rows.
//! Source: privacy model §12 (timing); interfaces §9; governance §1.

mod answer;
mod browser;
mod desk;
mod estimate;
mod health;
mod idle;
mod login;
mod published;
mod recent;
pub mod rows;
mod ticks;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock};
use std::time::{Duration, Instant};

use access::{Accounts, Agreement, Agreements, Happened, User};
use arrow::datatypes::{DataType, SchemaRef};
use engine::run::{Partner, Party, Run};
use error::{Code, Error, Kind, Result};
use planning::policy::Within;
use privacy::Budget;
use publication::Period;
use query::{
    Answer, Database, Decision, Described, Free, Paying, QuerySession, Released, SnapshotCache,
    Text, check_text,
};
use tokio::sync::Semaphore;
use tracing::field::Empty;
use vault::requests::Desk;

pub use self::answer::StatementResult;
use self::idle::IdleSessions;
pub use self::login::{Login, Reader, Refused};
use self::recent::{Findings, RecentStatements, Shared, shared};
pub use self::ticks::pace;
use crate::catalog::{
    FRESH, INTERVALS, PERIOD, RANGES, SETTINGS, Shown, Surroundings, WEIGHTED, WITHIN,
};
use crate::limits::{Limits, Reading};
use crate::metrics::Metrics;
use crate::postmasters::{self, Postmaster, Postmasters, Programs, Readable};
use crate::route::is_of_catalog;
use crate::workers::{Launch, Look, Said, Task, Workers};

/// Passwords that are checked at a time.
const LOGINS: usize = 2;

/// 2 s: how often the service checks whether a rule has changed.
const RULES: Duration = Duration::from_secs(2);

/// 2 s: the maximum age of a catalog's information about released tables.
const CATALOG_AGE: Duration = Duration::from_secs(2);

/// The service: lives as long as the program.
pub struct Service {
    run: &'static Run<'static>,
    accounts: Accounts,
    agreements: Agreements,
    /// Each partner's agreement at the last check.
    agreed: Mutex<BTreeMap<String, Option<Agreement>>>,
    /// The contents of the catalogs, and when they were refreshed.
    shown: tokio::sync::Mutex<BTreeMap<&'static str, (Instant, Shown)>>,
    workers: Workers,
    /// Where released tables are read over PostgreSQL's protocol, if one is installed.
    pub postmasters: Option<Postmasters>,
    logins: Arc<Semaphore>,
    /// The limits on concurrency and memory.
    pub limits: Limits,
    cache: SnapshotCache,
    recent: RecentStatements,
    pub(crate) idle_sessions: IdleSessions,
    levels: OnceLock<reference::Levels>,
    ready: tokio::sync::Mutex<Option<Instant>>,
    /// Takes objections, once the program has provided it.
    desk: OnceLock<Desk>,
    /// The activity counters.
    pub metrics: Metrics,
}

/// The caller, the database and the purpose.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "settings that do not depend on each other")]
pub struct Asker {
    /// Who is logged in.
    pub user: User,
    /// The database that is queried.
    pub database: Database,
    /// The purpose that was declared; empty when none was.
    pub purpose: String,
    /// Whether this login may ask charged questions at all.
    pub questions: bool,
    /// The id of the token that was presented; `None` for a password.
    pub token: Option<String>,
    /// Whether questions are measured again, each as a new charge, even if a stored answer exists.
    pub fresh: bool,
    /// Whether intervals are added to numbers without an explicit request.
    pub intervals: bool,
    /// Whether the bounds of numbers about stays are their ranges.
    pub ranges: bool,
    /// Whether counts and sums are of the adult population.
    pub weighted: bool,
    /// The requested accuracy; the policy's default when absent.
    pub within: Option<Within>,
}

/// A statement that the server may plan, and its caller.
struct Checked {
    /// The caller, as the accounts describe it after the wait for the worker.
    asker: Asker,
    findings: Arc<Findings>,
}

impl Asker {
    fn party(&self) -> Party {
        Party {
            role: self.user.role,
            partner: self.user.partner.clone(),
            purpose: self.purpose.clone(),
            questions: self.questions,
        }
    }
}

/// What statements ask.
#[derive(Clone, Copy, Debug)]
pub struct Asks {
    /// Whether they contain any question about people.
    pub anybody: bool,
    /// Whether one computes with its answers, beyond selecting, sorting and comparing them.
    pub computes: bool,
    /// The month that their questions without days take from the others.
    pub(crate) month_of_customers: Option<Period>,
}

impl Asks {
    fn of(decisions: &[Shared<Decision>]) -> Self {
        let questions = || decisions.iter().filter(|it| it.asks());
        Self {
            anybody: questions().next().is_some(),
            computes: questions().any(|it| it.computes),
            month_of_customers: Decision::month_of_customers(
                decisions.iter().map(|decision| &***decision),
            ),
        }
    }
}

/// The default session values of a protocol.
impl Surroundings for Asker {
    fn user(&self) -> String {
        self.user.name.to_string()
    }

    fn setting(&self, name: &str) -> Option<String> {
        match name {
            "quorate.purpose" => Some(self.purpose.clone()),
            FRESH => Some(if self.fresh { "on" } else { "off" }.to_owned()),
            WITHIN => Some(self.within.map_or_default(|it| it.to_string())),
            INTERVALS => Some(if self.intervals { "on" } else { "off" }.to_owned()),
            RANGES => Some(if self.ranges { "on" } else { "off" }.to_owned()),
            WEIGHTED => Some(if self.weighted { "on" } else { "off" }.to_owned()),
            "search_path" => Some(self.database.default_schema().to_owned()),
            name => SETTINGS.iter().find(|it| it.0 == name).map(|it| it.1.to_owned()),
        }
    }
}

/// The caller of one request over HTTP or Flight SQL, and the month that it chose.
#[derive(Clone, PartialEq, Eq)]
pub struct Call {
    pub asker: Asker,
    pub period: Option<Period>,
}

impl Surroundings for Call {
    fn user(&self) -> String {
        self.asker.user()
    }

    fn setting(&self, name: &str) -> Option<String> {
        self.period
            .filter(|_| name == PERIOD)
            .map(|month| month.to_string())
            .or_else(|| self.asker.setting(name))
    }
}

/// The month that a setting or a header names; none if it is empty.
pub fn month(text: &str) -> Result<Option<Period>> {
    let wrong = || {
        Error::policy(Code::Q13, format!("the period `{text}` is not a month"))
            .remedy("write year and month, such as 2026-10")
    };
    (!text.is_empty()).then(|| text.parse().map_err(|_| wrong())).transpose()
}

fn month_of(session: &dyn Surroundings) -> Result<Option<Period>> {
    month(&session.setting(PERIOD).unwrap_or_default())
}

impl Service {
    /// The names of the levels of places, which `quorate init` fixed.
    pub(crate) fn levels(&self) -> Result<&reference::Levels> {
        if let Some(known) = self.levels.get() {
            return Ok(known);
        }
        let own = vault::Vault::open(self.run.instance)?.levels()?;
        Ok(self.levels.get_or_init(|| own))
    }

    /// A service over an instance and its accounts, for the life of the program; `launch` starts its workers, and the
    /// supervisor of each user's PostgreSQL, which runs `programs`.
    ///
    /// # Errors
    /// `F17` when no worker starts.
    pub async fn new(
        run: &'static Run<'static>,
        accounts: Accounts,
        launch: Launch,
        programs: Option<Programs>,
    ) -> Result<&'static Self> {
        let agreements = Agreements::of(&run.instance.root);
        let postmasters = programs.map(|it| Postmasters::new(launch.clone(), it));
        let metrics = Metrics::default();
        let workers = Workers::start(launch, metrics.workers_ended.clone()).await?;
        let service: &'static Self = Box::leak(Box::new(Self {
            run,
            accounts,
            agreements,
            agreed: Mutex::default(),
            shown: tokio::sync::Mutex::default(),
            workers,
            postmasters,
            logins: Arc::new(Semaphore::new(LOGINS)),
            limits: Limits::default(),
            cache: SnapshotCache::default(),
            recent: RecentStatements::default(),
            idle_sessions: IdleSessions::default(),
            ready: tokio::sync::Mutex::default(),
            desk: OnceLock::new(),
            levels: OnceLock::new(),
            metrics,
        }));
        if let Some(postmasters) = &service.postmasters {
            postmasters.run().await;
        }
        // The first user need not wait for the manifests. A release that cannot be read is reported to those who ask for it.
        drop(service.tables(Database::Released).await);
        crate::mirror::watch(run);
        // A rule that is changed while nobody asks is noted too.
        std::thread::spawn(|| {
            loop {
                std::thread::sleep(RULES);
                // `/readyz` reports an audit log that cannot be written.
                drop(service.accounts.trail().look());
                if let Err(cause) = engine::run::record_rights(service.run.instance) {
                    tracing::error!(code = cause.code().as_str(), "record of rights");
                }
                service.idle_sessions.sweep();
            }
        });
        Ok(service)
    }

    /// Who may log in.
    #[must_use]
    pub const fn accounts(&self) -> &Accounts {
        &self.accounts
    }

    /// What a client program may know of a database.
    async fn shown(&'static self, database: Database) -> Result<Shown> {
        let mut shown = self.shown.lock().await;
        if let Some((seen, known)) = shown.get(database.name())
            && seen.elapsed() <= CATALOG_AGE
        {
            return Ok(known.clone());
        }
        let seen = self.in_session(database, Partner::nobody(), |session| {
            let shown = Shown::of(&session.planner.described()?).map_err(unwritten)?;
            let digests = [&shown.relations, &shown.columns].map(|it| it.digest().map(drop));
            digests.into_iter().collect::<std::result::Result<(), _>>().map_err(unwritten)?;
            Ok(shown)
        });
        let seen = seen.await?;
        shown.insert(database.name(), (Instant::now(), seen.clone()));
        Ok(seen)
    }

    /// The tables of a database, with their descriptions.
    ///
    /// # Errors
    /// A fault when vault or ledger cannot be read.
    pub async fn tables(&'static self, database: Database) -> Result<Vec<Described>> {
        self.in_session(database, Partner::nobody(), |session| session.planner.described()).await
    }

    /// Refuses a declared purpose that the caller's agreement does not name.
    ///
    /// # Errors
    /// `A07`; `A…` when the agreement is not valid.
    pub fn check_purpose(&self, asker: &Asker) -> Result<()> {
        if asker.purpose.is_empty() {
            return Ok(());
        }
        self.run.allow(&self.partner(asker)?, &access::Use::default())
    }

    /// What a user may read from a database at no cost, and the releases behind it.
    ///
    /// # Errors
    /// `A…` when the login has ended or the agreement is not valid; a fault when ledger or releases cannot be read.
    pub async fn free_to(&'static self, asker: &Asker) -> Result<Free> {
        let asker = self.still(asker)?;
        // It is kept for all sessions of a user, whatever purpose each declares.
        let asker = Asker { purpose: String::new(), ..asker };
        self.in_session(asker.database, self.partner(&asker)?, |session| session.readable()).await
    }

    /// Brings a user's PostgreSQL up to what the user may read, before `session` reads there.
    pub(crate) async fn follow(
        &'static self,
        postmaster: &Postmaster,
        asker: &Asker,
        reader: &Reader,
        session: i32,
    ) -> Result<Arc<Released>> {
        let reading = postmasters::Reading {
            role: postmasters::role(asker.user.name.as_str()),
            agreed: reader.agreed().clone(),
            session,
            ledger: self.ledger_progress()?,
        };
        // It is kept for all sessions of a user, whatever purpose each declares.
        let asker = Asker { purpose: String::new(), ..asker.clone() };
        postmaster.follow(asker.database, reading, move |known| self.readable(asker, known)).await
    }

    async fn readable(
        &'static self,
        asker: Asker,
        known: Option<Arc<Released>>,
    ) -> Result<Readable> {
        let partner = self.partner(&self.still(&asker)?)?;
        self.in_session(asker.database, partner.clone(), move |session| {
            self.run.allow(&partner, &access::Use::default())?;
            let released = Arc::clone(session.planner.released());
            let is_known = known.is_some_and(|it| it.has_tables_of(&released));
            Ok(Readable {
                released,
                catalog: (!is_known).then(|| session.free_catalog()).transpose()?,
            })
        })
        .await
    }

    /// The columns that a statement would have, and the types of its parameters; nothing is charged.
    ///
    /// # Errors
    /// `Q…` and `A…` as the statement would be refused.
    pub async fn described(
        &'static self,
        asker: &Asker,
        around: &(dyn Surroundings + Sync),
        sql: String,
    ) -> Result<(SchemaRef, Vec<Option<DataType>>)> {
        let _turn = self.limits.turn(asker.user.name.as_str()).await;
        let asker = self.still(asker)?;
        let text = self.read_text(&asker, sql).await?;
        if is_of_catalog(&text) {
            let sql = text.into_sql();
            let shown = self.shown(asker.database).await?;
            let task = Task::Describe(Look::new(sql, asker.database, shown, around));
            let turn = self.limits.worker(asker.user.name.as_str()).await;
            let Said { columns, parameters } =
                self.workers.ask(turn, &task, &mut |_| Ok(())).await?;
            return Ok((columns.ok_or_else(stopped)?, parameters));
        }
        let may_have_parameters = text.sql().contains('$');
        let Checked { asker, findings } = self.plan(asker, month_of(around)?, text).await?;
        if !may_have_parameters && let Some(decision) = findings.free()? {
            return Ok((decision.columns(), Vec::new()));
        }
        self.in_session(asker.database, findings.partner.clone(), move |session| {
            let session = with_settings(session, &asker, findings.period);
            if may_have_parameters {
                return session.columns(&findings.parsed);
            }
            Ok((findings.decide(&session)?.columns(), Vec::new()))
        })
        .await
    }

    /// What these statements ask, if all their questions are affordable together; nothing is charged.
    ///
    /// # Errors
    /// The refusal of the first statement that is refused.
    pub async fn asks(&'static self, asker: &Asker, all: Vec<String>) -> Result<Asks> {
        self.asks_in(asker, asker, all).await
    }

    /// The same in a session, which may have chosen a month.
    pub(crate) async fn asks_in(
        &'static self,
        asker: &Asker,
        around: &(dyn Surroundings + Sync),
        all: Vec<String>,
    ) -> Result<Asks> {
        let period = month_of(around)?;
        let _turn = self.limits.turn(asker.user.name.as_str()).await;
        let mut asker = self.still(asker)?;
        let mut statements = Vec::new();
        for sql in all {
            let text = self.read_text(&asker, sql).await?;
            let checked = self.plan(asker, period, text).await?;
            asker = checked.asker;
            statements.push(checked.findings);
        }
        if let [only] = &statements[..]
            && let Some(decision) = only.free()?
        {
            return Ok(Asks::of(&[decision]));
        }
        let partner = self.partner(&asker)?;
        self.in_session(asker.database, partner, move |session| {
            let session = with_settings(session, &asker, period);
            let all =
                statements.iter().map(|it| it.decide(&session)).collect::<Result<Vec<_>>>()?;
            session.affords_all(all.iter().map(|it| &***it))?;
            Ok(Asks::of(&all))
        })
        .await
    }

    /// The rows of a catalog query or an answer. A fresh answer, or a failure, is delayed to the next tick.
    ///
    /// # Errors
    /// `Q…`, `A…`, `L…`, or a fault.
    pub async fn read(
        &'static self,
        asker: &Asker,
        around: &(dyn Surroundings + Sync),
        sql: String,
    ) -> Result<rows::Answer> {
        let reader = self.reader(asker);
        // One span, as long as the client waits: an inner one would show when a count ended.
        let span = tracing::info_span!("statement", outcome = Empty, code = Empty);
        let told = self.told(asker, around, sql).await;
        self.metrics.asked(told.as_ref().map(|it| it.charged), &span);
        told.map(|it| rows::Answer::new(it, reader))
    }

    async fn told(
        &'static self,
        asker: &Asker,
        around: &(dyn Surroundings + Sync),
        sql: String,
    ) -> Result<StatementResult> {
        let turn = self.limits.turn(asker.user.name.as_str()).await;
        let asker = self.still(asker)?;
        let text = self.read_text(&asker, sql).await?;
        if is_of_catalog(&text) {
            let sql = text.into_sql();
            let shown = self.shown(asker.database).await?;
            let task = Task::Read(Look::new(sql, asker.database, shown, around));
            let (schema, rows, held) = self.rows(asker.user.name.as_str(), &task).await?;
            return Ok(StatementResult { schema, rows, notices: Vec::new(), charged: false, held });
        }
        self.answer(asker, month_of(around)?, text, turn).await
    }

    /// Waits until a user's text may be parsed: one at a time, so that many long ones delay nobody else.
    pub async fn text(&self, asker: &Asker) -> Reading {
        self.limits.text(asker.user.name.as_str()).await
    }

    /// Reads a user's text, once for both routing and planning.
    async fn read_text(&self, asker: &Asker, sql: String) -> Result<Text> {
        let _reading = self.text(asker).await;
        check_text(&sql)?;
        Ok(Text::read(sql))
    }

    /// Plans a statement in an isolated worker before it is planned here. Then looks up the caller and the partner
    /// again, because it may have waited for a worker.
    async fn plan(
        &'static self,
        asker: Asker,
        period: Option<Period>,
        text: Text,
    ) -> Result<Checked> {
        let circumstances = self.circumstances(&asker, period, text.sql()).await?;
        if let Some(findings) = circumstances.as_ref().and_then(|now| self.recent.find(now)) {
            return Ok(Checked { asker, findings });
        }
        let sql = text.sql().to_owned();
        let drafts = self.in_session(asker.database, self.partner(&asker)?, move |session| {
            let parsed = shared(text.parse()?);
            let drafts = session.planner.drafts_to_plan(&parsed)?;
            for table in drafts.iter().flat_map(|it| &it.tables) {
                table.rows.digest().map_err(unwritten)?;
            }
            Ok((parsed, drafts))
        });
        let reading = self.text(&asker).await;
        let (parsed, drafts) = drafts.await?;
        drop(reading);
        for draft in drafts {
            let turn = self.limits.worker(asker.user.name.as_str()).await;
            match self.workers.ask(turn, &Task::Plan(draft), &mut |_| Ok(())).await {
                Err(cause) if cause.kind() == Kind::Fault => return Err(cause),
                // The same refusal is raised here later, after the agreement is checked.
                _ => {}
            }
        }
        let asker = self.still(&asker)?;
        let circumstances = self.circumstances(&asker, period, &sql).await?;
        let findings = Findings::new(self.partner(&asker)?, period, parsed);
        if let Some(now) = circumstances {
            self.recent.add(now, &findings);
        }
        Ok(Checked { asker, findings })
    }

    fn today(&self) -> jiff::civil::Date {
        self.run.instance.zone().to_datetime(self.run.clock.now()).date()
    }

    /// The charge for a statement, what remains to be computed, and whether the response is delayed to a tick.
    async fn pay(
        &'static self,
        asker: Asker,
        findings: Arc<Findings>,
    ) -> (bool, Result<(Paying, query::Notices)>) {
        let paid = self.in_session(asker.database, findings.partner.clone(), move |session| {
            let session = with_settings(session, &asker, findings.period);
            let decision = findings.decide(&session)?;
            // Whatever the outcome is, it comes after counting.
            let counts = session.cost(&decision)?.due != Budget::ZERO;
            let mut notices = query::Notices::default();
            let paid = session.pay_and_tell(&decision, &mut notices);
            self.note_charge(&asker.user, counts, &paid);
            Ok((counts, paid.map(|it| (it, notices))))
        });
        match paid.await {
            Ok((counts, paid)) => (counts, paid),
            Err(cause) => (cause.kind() == Kind::Fault, Err(cause)),
        }
    }

    /// Refuses a statement that would be charged and then fail for any answers; a worker does the dry run.
    async fn rehearsed(&'static self, asker: &Asker, findings: &Arc<Findings>) -> Result<()> {
        if findings.free()?.is_some() {
            return Ok(());
        }
        let (own, findings) = (asker.clone(), Arc::clone(findings));
        let work = self.in_session(asker.database, findings.partner.clone(), move |session| {
            let session = with_settings(session, &own, findings.period);
            let decision = findings.decide(&session)?;
            session.affords(std::slice::from_ref(&**decision))?;
            session.rehearsal(&decision)
        });
        if let Some(work) = work.await? {
            let turn = self.limits.worker(asker.user.name.as_str()).await;
            self.workers.ask(turn, &Task::Plan(work), &mut |_| Ok(())).await?;
        }
        Ok(())
    }

    /// Records in the audit log for whom people were charged; the ledger has the charge itself.
    fn note_charge(&self, user: &User, counts: bool, paid: &Result<Paying>) {
        let (trail, name) = (self.accounts.trail(), Some(user.name.as_str()));
        let noted = match paid {
            Ok(Paying::Told(Answer { paid, .. }) | Paying::Left(_, paid)) => {
                let mut charged = paid.iter().filter(|it| it.charged != Budget::ZERO);
                charged.try_for_each(|it| trail.note(Happened::Charged, name, None, Some(&it.id)))
            }
            Err(cause) if counts => {
                trail.note(Happened::QuestionFailed, name, None, Some(cause.code().as_str()))
            }
            Err(_) => Ok(()),
        };
        told_of_trail(noted);
    }

    /// The partner that the ledger charges, with the restrictions that bind the caller.
    fn partner(&self, asker: &Asker) -> Result<Partner> {
        Partner::of(self.run.instance, self.run.policy, asker.party()).inspect_err(|cause| {
            if !cause.is_for_clients() {
                // Partners learn only the code; the details are for the operator, who can fix the problem.
                tracing::error!(code = cause.code().as_str(), what = %cause, "agreement");
            }
        })
    }

    /// Does something in a query session, on a thread that may wait.
    async fn in_session<T: Send + 'static>(
        &'static self,
        database: Database,
        partner: Partner,
        work: impl FnOnce(QuerySession<'static>) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let done = tokio::task::spawn_blocking(move || {
            let session = QuerySession::open(self.run, &self.cache, (database, None), partner)?;
            work(session)
        });
        done.await.map_err(|_| stopped())?
    }
}

/// The caller is answered even if the audit log cannot be written; the service then reports that it is not ready.
fn told_of_trail(noted: access::Result<()>) {
    if let Err(cause) = noted {
        tracing::error!(code = cause.code.as_str(), "the trail cannot be written");
    }
}

fn stopped() -> Error {
    Error::fault(Code::F03, "a statement crashed its thread")
}

/// The error for rows that cannot be sent to a worker.
fn unwritten(cause: impl std::fmt::Display) -> Error {
    Error::fault(Code::F03, format!("rows cannot be transferred: {cause}"))
}

/// Applies the settings of `asker` to a query session.
fn with_settings(
    mut session: QuerySession<'static>,
    asker: &Asker,
    period: Option<Period>,
) -> QuerySession<'static> {
    session.planner.period = period;
    session.fresh = asker.fresh;
    session.ranges = asker.ranges;
    session.weighted = asker.weighted;
    session.planner.intervals = asker.intervals;
    session.planner.within = asker.within;
    session
}
