//! `quorate status`: the state of the instance on one screen, with what waits for whom first.

use std::fmt::Write;
use std::path::Path;

use engine::run::{Program, Run};
use engine::status::{Class, DayState, Ending, Status, endings};
use error::Result;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use planning::policy::Policy;
use support::thousands;
use vault::instance::Instance;
use vault::keys::life::KeyState;
use vault::spans;

use crate::command::config::idle;
use crate::command::{PROGRAM, code_hash_for};
use crate::output::Output;

/// Why a folder is not loaded yet.
pub const UNMARKED: &str = "has no _SUCCESS, or files that are newer than it";

#[derive(serde::Serialize)]
struct Report<'status> {
    #[serde(flatten)]
    status: &'status Status,
    endings: &'status [Ending],
}

pub fn run(folder: &Path, output: &Output) -> Result<()> {
    let instance = Instance::open(folder)?;
    let policy = Policy::read(&instance)?;
    let digest = code_hash_for(&policy)?;
    let run = Run::new(&instance, &policy, Program { name: PROGRAM, digest: &digest })?;
    let status = Status::read(&run)?;
    let endings = endings(&run)?;
    output.result(&Report { status: &status, endings: &endings }, || {
        let notes: Vec<String> = idle(&instance.config.run).collect();
        describe(&status, &endings, &instance.zone()) + &notes.join("\n")
    })
}

fn describe(status: &Status, endings: &[Ending], zone: &TimeZone) -> String {
    let time = |it: Timestamp| zone.to_datetime(it).strftime("%Y-%m-%d %H:%M").to_string();
    let mut text = format!(
        "{} at {}\n\n{}\n",
        status.name,
        time(status.at),
        waiting(status) + &announce(endings)
    );
    let run = status.last_run.map(|it| {
        let end = it.finished.map_or_default(|it| format!(", finished {}", time(it)));
        format!("{}; started {}{end}", it.state.name(), time(it.started))
    });
    text += &section("last run", run, "never");
    text += &section("last success", status.last_success.map(time), "never");
    text += &days(status);
    let objections = status.objections.map(|it| {
        format!("{} h old; written {}", thousands(it.lag_seconds / 3_600), time(it.as_of))
    });
    text += &section("opt-out list", objections, "none is loaded");
    let releases =
        status.releases.iter().map(|it| format!("{} {}: {}", it.product, it.period, it.standing()));
    text += &section("releases", releases, "none is scheduled");
    let budgets = status.budgets.iter().map(|it| {
        format!(
            "{}: rho {} of {} spent; questions left: {} of ± {} people",
            it.period,
            it.rho_spent,
            it.rho_cap,
            thousands(it.questions_left),
            thousands(it.within)
        )
    });
    text += &section("budget", budgets, "no month is loaded");
    let disk = status.disk;
    let [free, size, vault] =
        [disk.free_bytes, disk.size_bytes, disk.vault_bytes].map(|it| thousands(it / 1_000_000));
    text += &section("disk", [format!("{free} of {size} MB free; the vault takes {vault} MB")], "");
    let live = status.keys.iter().filter(|it| it.state == KeyState::Live);
    let live = live.map(|it| format!("{}: live until {}", it.period, it.kept_until));
    text + &section("keys", live, "none is live")
}

/// What waits for whom, with the remedies.
pub fn waiting(status: &Status) -> String {
    if status.waiting.is_empty() {
        return "nothing waits for anybody\n".to_owned();
    }
    status.waiting.iter().fold(String::new(), |mut text, it| {
        let _ = writeln!(text, "for an {}: {}\n  do: {}", it.who.name(), it.what, it.remedy);
        text
    })
}

/// What ends within a month, with the remedies.
pub fn announce(endings: &[Ending]) -> String {
    endings.iter().fold(String::new(), |mut text, Ending { what, last_day, remedy, .. }| {
        let _ = writeln!(text, "to renew: {what} holds until {last_day}\n  do: {remedy}");
        text
    })
}

/// The days of each class, and the folders that are not complete.
pub fn days(status: &Status) -> String {
    let classes =
        status.classes.iter().map(|it| section(it.class, of_class(it), "no day is loaded"));
    let folders = status.incomplete.iter().map(|it| format!("{it}: {UNMARKED}"));
    classes.collect::<String>() + &section("incomplete", folders, "")
}

fn of_class(class: &Class) -> Vec<String> {
    let newest = class.newest.zip(class.lag_days).map(|(day, lag)| {
        format!("newest day {day}; lag {lag} {}", if lag == 1 { "day" } else { "days" })
    });
    let states = DayState::ALL.into_iter().filter_map(|state| {
        let days = spans(class.with(state).into_iter());
        (!days.is_empty()).then(|| format!("{}: {}", state.name(), days.join(", ")))
    });
    newest.into_iter().chain(states).collect()
}

/// Lines with a heading in a column of its own; without lines, `none` takes their place.
pub fn section(heading: &str, lines: impl IntoIterator<Item = String>, none: &str) -> String {
    let mut lines: Vec<String> = lines.into_iter().collect();
    if lines.is_empty() && !none.is_empty() {
        lines.push(none.to_owned());
    }
    let headings = std::iter::once(heading).chain(std::iter::repeat(""));
    headings.zip(lines).fold(String::new(), |mut text, (heading, line)| {
        let _ = writeln!(text, "{heading:<13} {line}");
        text
    })
}
