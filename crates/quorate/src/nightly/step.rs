//! One step of a run: what it says to the operator, and the few words of it that reach logs and traces.

use error::{Error, Result};
use serde::{Serialize, Serializer};
use tracing::field::Empty;

use super::{Mode, Night};

/// What a step did, would do, waits for, or failed at.
#[derive(Clone, Debug, Serialize)]
pub struct Step {
    /// `resume`, `clock`, `load`, `opt-out`, `correction`, `calendar`, `release`, `receipts`, `mirror`, `purge`, `keys`, `questions` or `status`.
    #[expect(clippy::struct_field_names, reason = "the key in JSON")]
    pub step: &'static str,
    /// `done`, `planned`, `waiting` or `failed`.
    pub outcome: &'static str,
    /// One line for the operator.
    pub what: String,
    /// What else the operator should know.
    pub notes: Vec<String>,
    /// Why it failed.
    #[serde(serialize_with = "parts")]
    pub error: Option<Error>,
}

#[expect(clippy::ref_option, reason = "serde passes a reference to the field")]
fn parts<S: Serializer>(error: &Option<Error>, out: S) -> Result<S::Ok, S::Error> {
    error.as_ref().map(|it| it.to_json()["error"].take()).serialize(out)
}

impl Step {
    /// A step that cannot be taken yet.
    pub(super) fn waiting(what: impl Into<String>) -> Self {
        Self { step: "", outcome: "waiting", what: what.into(), notes: Vec::new(), error: None }
    }

    /// A step that failed, or was refused.
    pub(super) fn failed(what: impl Into<String>, cause: Error) -> Self {
        Self { outcome: "failed", error: Some(cause), ..Self::waiting(what) }
    }
}

impl Night<'_> {
    /// A step that was taken, or would be.
    pub(super) fn did(&self, what: impl Into<String>) -> Step {
        Step { outcome: self.tense("done", "planned"), ..Step::waiting(what) }
    }

    /// The words for what a run did, or those for what it would do.
    pub(super) fn tense(&self, did: &'static str, would: &'static str) -> &'static str {
        if self.mode == Mode::Act { did } else { would }
    }

    /// Takes a step in a span of its own; `work` returns `None` if it had nothing to do.
    pub(super) fn step(
        &mut self,
        name: &'static str,
        work: impl FnOnce(&mut Self) -> Result<Option<Step>>,
    ) {
        let span = tracing::info_span!(
            "step",
            otel.name = name,
            outcome = Empty,
            code = Empty,
            product = Empty,
            period = Empty
        );
        let step =
            span.in_scope(|| work(self)).unwrap_or_else(|it| Some(Step::failed("failed", it)));
        let Some(step) = step else { return };
        let (outcome, code) = (step.outcome, step.error.as_ref().map(|it| it.code().as_str()));
        span.record("outcome", outcome).record("code", code);
        if code.is_some() {
            tracing::error!(step = name, outcome, code, "step");
        } else {
            tracing::info!(step = name, outcome, "step");
        }
        self.steps.push(Step { step: name, ..step });
    }
}
