//! What waits for whom: each open matter, with the role that can settle it and the command to use.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;

use jiff::civil::Date;
use serde::Serialize;

use super::{DayState, Journal, Release, ReleaseState, Status};
use crate::run::{Inbox, Life, Run, priced};
use error::Result;
use vault::clock::DayRange;
use vault::day_checks::Doubt;
use vault::exclusions::ListState;
use vault::manifest::Further;
use vault::{LeftOut, Vault, WhyLeftOut, spans};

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

/// An engineer hears of a release that waits for others in the last 7 days of its data.
const LAST_DAYS: i32 = 7;

/// The open matters of a status, and those of the officers' inbox, which also has what was proposed by hand.
pub(super) fn of(
    status: &Status,
    inbox: &Inbox,
    (run, vault, journal): (&Run<'_>, &Vault, &Journal),
) -> Result<Vec<Waiting>> {
    let mut all = Vec::new();
    if let Some(obstacle) = vault.list_state().obstacle() {
        let who = if vault.list_state() == ListState::Lost { Who::Officer } else { Who::Engineer };
        all.push(who.has(obstacle.cause, obstacle.remedy));
    }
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
            let skip = format!("quorate days skip {} --class {}", missing.join(" "), class.class);
            all.push(Who::Engineer.has(
                what,
                format!(
                    "deliver the files; if none will come, `{skip}` adds the days to `skip_days`"
                ),
            ));
        }
    }
    for (day, folder) in
        journal.unmarked.iter().filter(|it| !run.instance.config.run.accepts(*it.0))
    {
        all.push(Who::Engineer.has(
            format!("{folder} has new files for {day}, which was sealed, and no new marker"),
            "write its _SUCCESS again when the files are complete",
        ));
    }
    let today = run.instance.zone().to_datetime(status.at).date();
    all.extend(of_doubtful_days(vault, journal, today));
    all.extend(of_further_files(vault, journal));
    all.extend(of_outdated_days(vault));
    let doubtful: BTreeSet<Date> = vault
        .days_left_out()
        .filter(|left| matches!(left.why, WhyLeftOut::Doubtful(_)))
        .map(|left| left.day)
        .collect();
    all.extend(of_mass_changes(vault, today));
    // A doubtful day is one matter, however many products wait for it.
    let is_explained = |release: &&Release| {
        let ReleaseState::Undecided { days } = &release.state else { return false };
        let mut ranges = days.iter().filter_map(|days| days.parse::<DayRange>().ok());
        release.deadline.is_none_or(|last| (last - today).get_days() >= LAST_DAYS)
            && ranges.any(|days| doubtful.range(days.first..=days.last).next().is_some())
    };
    for it in status.releases.iter().filter(|release| !is_explained(release)) {
        all.extend(of_release(run, it, today)?);
    }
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
    Ok(all)
}

/// A matter for each mass change. In the last days before its rows must be gone, the engineer hears of it too.
fn of_mass_changes(vault: &Vault, today: Date) -> Vec<Waiting> {
    let mut all = Vec::new();
    for change in vault.mass_changes() {
        all.push(
            Who::Officer.has(format!("mass change {}: {change}", change.id), change.choices()),
        );
        if let Some(deadline) =
            change.deadline().filter(|day| (*day - today).get_days() < LAST_DAYS)
        {
            all.push(Who::Engineer.has(
                format!(
                    "the legal deadline for deleting the rows of mass change {} is {deadline}",
                    change.id
                ),
                "ask an officer to decide on it now",
            ));
        }
    }
    all
}

/// A matter for each run of days with one kind of doubt, with a command for each choice. Today is not over, so it needs none.
fn of_doubtful_days(vault: &Vault, journal: &Journal, today: Date) -> Vec<Waiting> {
    let doubtful = vault.days_left_out().filter_map(|left| match left.why {
        WhyLeftOut::Doubtful(doubt) if left.day != today => Some((left, doubt)),
        _ => None,
    });
    let doubtful: Vec<_> = doubtful.collect();
    let runs = doubtful.chunk_by(|(left, doubt), (next, next_doubt)| {
        left.class == next.class
            && (next.day - left.day).get_days() == 1
            && discriminant(*doubt) == discriminant(*next_doubt)
    });
    let matters = runs.map(|run| {
        let (LeftOut { class, day, .. }, doubt) = run[0];
        let days = spans(run.iter().map(|(left, _)| left.day)).concat();
        let later = run[1..].last().map_or_default(|(last, _)| format!(", and likewise until {}", last.day));
        let list: Vec<String> = journal.newest_list.iter().map(|path| format!(" {}", quoted(path))).collect();
        let mend = match doubt {
            Doubt::UnknownCells { .. } => "with the right list of cells: `quorate ingest SOURCE`".to_owned(),
            Doubt::AbsentParts(_) => "deliver these files, in any folder".to_owned(),
            _ => format!("with the whole files: `quorate ingest --replace {days} SOURCE{}`", list.concat()),
        };
        let is_markable = class == "events" && matches!(doubt, Doubt::Places(_) | Doubt::AbsentParts(_));
        let mark = if is_markable { format!("; to count it with the outage that your fault records show: `quorate days mark {days} --places DISTRICTS --hours FROM..TO`") } else { String::new() };
        Who::Engineer.has(
            format!("{class}: {day} waits for a decision: it {doubt}{later}"),
            format!("{mend}{mark}; to leave it out: `quorate days skip {days} --class {class}`; if it is right: `quorate days accept {days} --class {class}`"),
        )
    });
    matters.collect()
}

/// A matter for each sealed day that got further files: only their sender knows whether they correct it or add to it.
fn of_further_files(vault: &Vault, journal: &Journal) -> Vec<Waiting> {
    let mut days = BTreeMap::<(&str, Date), Vec<&Further>>::new();
    for (class, it) in vault.further().filter(|it| !vault.accepts(it.0, it.1.day)) {
        days.entry((class, it.day)).or_default().push(it);
    }
    let matters = days.into_iter().filter_map(|((class, day), files)| {
        // Of several deliveries the newest is offered.
        let batch = &files.last()?.batch;
        let own: BTreeSet<&String> = files.iter().filter(|it| it.batch == *batch).map(|it| &it.source).collect();
        let sources: Vec<String> = own.into_iter().chain(&journal.newest_list).map(|it| quoted(it)).collect();
        let sources = sources.join(" ");
        Some(Who::Engineer.has(
            format!("{class}: further files came for {day}, which was sealed; their rows are not counted"),
            format!(
                "if they hold the whole day: `quorate ingest --replace {day} {sources}`; if they add to it: `quorate \
                 quarantine replay {batch} {sources}`; to do without them, add the day to `accept_days` under [run]"
            ),
        ))
    });
    matters.collect()
}

/// A matter for each class with days that a corrected list has not reached.
fn of_outdated_days(vault: &Vault) -> Vec<Waiting> {
    let mut by_class = BTreeMap::<&str, Vec<Date>>::new();
    for (class, day) in vault.outdated_days() {
        if !vault.is_decided(class, day) {
            by_class.entry(class).or_default().push(day);
        }
    }
    let matters = by_class.into_iter().map(|(class, days)| {
        let days = spans(days.into_iter()).join(", ");
        Who::Engineer.has(
            format!("{class}: {days} must be read again, since a list of customers or cells was corrected, or rows came late"),
            "deliver their files again, or name them in `quorate ingest --replace DAYS SOURCE`; to keep the days as \
             they are, add them to `accept_days` under [run]",
        )
    });
    matters.collect()
}

/// A path as one word of a shell.
fn quoted(path: &str) -> String {
    let is_plain = path.chars().all(|it| it.is_alphanumeric() || "/._-=:".contains(it));
    if is_plain { path.to_owned() } else { format!("'{}'", path.replace('\'', r"'\''")) }
}

/// What an engineer must do about a release, if anything. No command is offered that takes what another product needs.
fn of_release(run: &Run<'_>, release: &Release, today: Date) -> Result<Option<Waiting>> {
    let Release { product, period, state, deadline, .. } = release;
    let without =
        format!("`quorate release acknowledge {product} --period {period} --reason TEXT`");
    let again = |flags: &str| -> Result<String> {
        let corrected = (!flags.is_empty()).then_some(*product);
        let policy =
            priced((run.instance, run.policy, &*run.history()?), period.parse()?, corrected)?;
        let rho = policy.product(product)?.cost().unwrap_or_default().rho;
        let how = match run.shortfall(product, period.parse()?)? {
            Some(shortfall) => format!("a new measurement, at rho {rho}, {shortfall}"),
            None if deadline.is_some_and(|it| it < today) => {
                "it is too late for a new measurement".to_owned()
            }
            None => format!(
                "`quorate release run {product} --period {period}{flags}` pays up to rho {rho} for a new measurement"
            ),
        };
        Ok(format!("{how}; to do without: {without}"))
    };
    let remedy = match state {
        ReleaseState::Incomplete { overdue: true, .. } => DELIVER.to_owned(),
        ReleaseState::Undecided { .. } => {
            "they are partial, outdated or have further files: correct them, count them with `quorate days accept DAYS` \
             (as `accept_days` does), or leave them out with `quorate days skip DAYS`"
                .to_owned()
        }
        ReleaseState::Refused { .. } => {
            format!(
                "`quorate run --plan` shows the whole refusal, and what to do; to do without: {without}"
            )
        }
        ReleaseState::Abandoned { .. } | ReleaseState::Interrupted { .. }
            if run.sealed_result().is_some_and(|id| id.starts_with(&format!("{product}-{period}-"))) =>
        {
            "its result is kept: free some disk space, and `quorate run` publishes it without a new charge".to_owned()
        }
        ReleaseState::Abandoned { .. } | ReleaseState::Restored => again("")?,
        ReleaseState::Interrupted { .. } => {
            format!("later days are still drawn; {}", again(" --correct --reason TEXT")?)
        }
        ReleaseState::Expired { .. } => without,
        ReleaseState::NotYet { .. } | ReleaseState::Due => return Ok(None),
        _ if deadline.is_some_and(|it| (it - today).get_days() < LAST_DAYS) => format!(
            "settle what it waits for by then, or raise `{}` under [retention]; to do without: {without}",
            release.data()
        ),
        _ => return Ok(None),
    };
    Ok(Some(Who::Engineer.has(format!("{product} {period}: {}", release.standing()), remedy)))
}
