//! What waits for whom: each open matter, with the role that can settle it and the command to use.

use serde::Serialize;

use super::{DayState, Release, ReleaseState, Status};
use crate::run::{Inbox, Life};
use crate::vault::spans;

/// An open matter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Waiting {
    /// Who can settle it.
    pub who: Who,
    /// What it is.
    pub what: String,
    /// What to do.
    pub remedy: String,
}

/// Who can settle a matter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Who {
    /// Whoever runs the instance.
    Engineer,
    /// A data protection officer.
    Officer,
}

impl Who {
    /// Both roles.
    pub const ALL: [Self; 2] = [Self::Engineer, Self::Officer];

    /// Its word in JSON and in metrics.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Engineer => "engineer",
            Self::Officer => "officer",
        }
    }

    fn has(self, what: impl Into<String>, remedy: impl Into<String>) -> Waiting {
        Waiting { who: self, what: what.into(), remedy: remedy.into() }
    }
}

const DELIVER: &str =
    "deliver the files, or add the days to `skip_days` under [run] in quorate.toml";
const AS_OFFICER: &str = "--by NAME --reason TEXT";

/// The open matters of a status, and those of the officers' inbox, which also has what was proposed by hand.
pub(super) fn of(status: &Status, inbox: &Inbox) -> Vec<Waiting> {
    let mut all = Vec::new();
    for it in &status.refused {
        all.push(Who::Engineer.has(
            format!("{} was refused ({})", it.folder, it.code),
            "`quorate run` tries again and says why; correct the files or the mapping, or remove the folder",
        ));
    }
    for class in &status.classes {
        let missing = spans(class.with(DayState::Missing).into_iter());
        if !missing.is_empty() {
            let what = format!("{}: days are missing: {}", class.class, missing.join(", "));
            all.push(Who::Engineer.has(what, DELIVER));
        }
    }
    all.extend(status.releases.iter().filter_map(of_release));
    for it in inbox.proposals.iter().filter(|it| it.approvals < it.needed) {
        let state = ReleaseState::Proposed { id: it.id.clone(), missing: it.needed - it.approvals };
        all.push(Who::Officer.has(
            format!("{} {}: {state}", it.product, it.period),
            format!("`quorate release approve {} {AS_OFFICER}`", it.id),
        ));
    }
    for Life { id, product, period, .. } in &inbox.held {
        all.push(Who::Officer.has(
            format!("{product} {period}: {}", ReleaseState::Held { id: id.clone() }),
            format!("`quorate release review {id} --by NAME`, then `quorate release publish {id} {AS_OFFICER}`"),
        ));
    }
    for it in &inbox.agreements {
        all.push(Who::Officer.has(
            format!("the agreement of {} is not approved", it.partner),
            format!("`quorate agreement approve {} {AS_OFFICER}`", it.partner),
        ));
    }
    if inbox.policy.approvals_missing > 0 {
        all.push(Who::Officer.has(
            "the policy allows more than was approved",
            format!("`quorate policy diff`, then `quorate policy approve {AS_OFFICER}`"),
        ));
    }
    for it in &inbox.nominations {
        all.push(Who::Officer.has(
            format!(
                "{} is nominated as an officer, and needs no approval from {}",
                it.officer, it.due
            ),
            "`quorate officer list`, then `quorate officer approve` or `quorate officer reject`",
        ));
    }
    for it in &status.frozen {
        let partner = it.strip_prefix("partner ").map(|it| format!(" --partner {it}"));
        let remedy =
            format!("two officers: `quorate thaw{} {AS_OFFICER}`", partner.unwrap_or_default());
        all.push(Who::Officer.has(format!("{it} is frozen"), remedy));
    }
    all
}

/// What an engineer must do about a release, if anything.
fn of_release(Release { product, period, rho, state }: &Release) -> Option<Waiting> {
    let remedy = match state {
        ReleaseState::Incomplete { overdue: true, .. } => DELIVER.to_owned(),
        ReleaseState::Refused { .. } => {
            "`quorate run --plan` shows the whole refusal, and what to do".to_owned()
        }
        ReleaseState::Abandoned { .. } | ReleaseState::Restored => format!(
            "`quorate release run {product} --period {period}` pays up to rho {rho} for a new measurement, if the \
             budget allows it; to do without, set `release_from` under [run] to a later month"
        ),
        ReleaseState::Interrupted { .. } => format!(
            "later days are still drawn; `quorate release run {product} --period {period} --correct --reason TEXT` \
             measures all days again, for a new charge"
        ),
        _ => return None,
    };
    Some(Who::Engineer.has(format!("{product} {period}: {state}"), remedy))
}
