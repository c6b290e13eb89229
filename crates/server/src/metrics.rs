//! Counters of the service's activity, and the share of objections that match a customer. None of it describes
//! anybody's rows.
//!
//! Statements are counted by outcome, never by user, text or result. The spent budget is public, in the ledger. Source:
//! governance §7; privacy model §12.

mod instance;

use std::sync::atomic::AtomicU64;

use engine::status::{Ending, Status};
use error::{Error, Kind};
use prometheus_client::encoding::text::{encode, encode_registry};
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;
use tracing::Span;

/// A share from 0 to 1.
type Ratio = Gauge<f64, AtomicU64>;

type By = Family<Vec<(String, String)>, Counter>;

/// The counters of a service.
pub struct Metrics {
    registry: Registry,
    statements: By,
    connections: Family<Vec<(String, String)>, Gauge>,
    /// The share of the newest list of objections that matches a customer, in tenths; 1 while there is no list.
    pub objections_known: Ratio,
    /// Logins that were refused.
    pub logins_refused: Counter,
    /// Connections that were turned away because there were too many.
    pub turned_away: Counter,
    /// The bytes that are reserved for users.
    pub kept: Gauge,
    /// The statements in progress.
    pub answering: Gauge,
    /// The statements that wait for a turn or a worker.
    pub queued: Gauge,
    /// The workers that a statement terminated.
    pub workers_ended: Counter,
}

impl Default for Metrics {
    fn default() -> Self {
        let mut registry = Registry::with_prefix("quorate");
        let (statements, connections) = (By::default(), Family::default());
        let (logins_refused, turned_away) = (Counter::default(), Counter::default());
        let about = "Statements by outcome: free, charged, refused, failed";
        registry.register("statements", about, statements.clone());
        registry.register("connections", "Open connections", connections.clone());
        registry.register("logins_refused", "Failed logins", logins_refused.clone());
        let about = "Connections rejected because of a limit";
        registry.register("connections_turned_away", about, turned_away.clone());
        let objections_known = Ratio::default();
        let about =
            "Share of the newest list of objections that matches customers; 1 if there is none";
        registry.register("objections_known_ratio", about, objections_known.clone());
        let kept = Gauge::default();
        let about = "Memory used for requests, open statements and undelivered answers";
        registry.register("kept_bytes", about, kept.clone());
        let answering = Gauge::default();
        registry.register("answering", "Statements in progress", answering.clone());
        let (queued, workers_ended) = (Gauge::default(), Counter::default());
        registry.register("queued", "Statements that wait for a turn or a worker", queued.clone());
        let about = "Worker processes that were ended because of a statement";
        registry.register("workers_ended", about, workers_ended.clone());
        // A counter that first appears with 1 has no increase for an alert to see.
        for outcome in ["free", "charged", "refused", "failed"] {
            drop(statements.get_or_create(&vec![("outcome".to_owned(), outcome.to_owned())]));
        }
        Self {
            registry,
            statements,
            connections,
            objections_known,
            logins_refused,
            turned_away,
            kept,
            answering,
            queued,
            workers_ended,
        }
    }
}

impl Metrics {
    /// Counts a statement by whether it was charged, or by its error, and notes that in its span.
    pub fn asked(&self, charged: Result<bool, &Error>, span: &Span) {
        let outcome = match charged {
            Ok(true) => "charged",
            Ok(false) => "free",
            Err(cause) if cause.kind() == Kind::Fault => "failed",
            Err(_) => "refused",
        };
        let code = charged.err().map(|it| it.code().as_str());
        span.record("outcome", outcome).record("code", code);
        self.count(outcome, code.unwrap_or_default());
    }

    /// Counts a statement that the PostgreSQL of a user answered, or refused.
    pub fn passed(&self, is_done: bool) {
        self.count(if is_done { "free" } else { "refused" }, "");
    }

    fn count(&self, outcome: &str, code: &str) {
        self.statements.get_or_create(&vec![("outcome".to_owned(), outcome.to_owned())]).inc();
        tracing::info!(outcome, code, "statement");
    }

    /// The open connections of a protocol.
    #[must_use]
    pub fn open(&self, wire: &'static str) -> Gauge {
        self.connections.get_or_create(&vec![("wire".to_owned(), wire.to_owned())]).clone()
    }

    /// All of it and the state of the instance, if that could be read, as OpenMetrics text.
    #[must_use]
    pub fn text(&self, status: Option<&Status>) -> String {
        self.text_with_endings(status, &[])
    }

    pub(crate) fn text_with_endings(&self, status: Option<&Status>, endings: &[Ending]) -> String {
        let mut text = String::new();
        let own = encode_registry(&mut text, &self.registry);
        match own.and_then(|()| encode(&mut text, &instance::gauges(status, endings))) {
            Ok(()) => text,
            Err(_) => String::new(),
        }
    }
}
