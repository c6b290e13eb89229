//! Nights of a small operator, on a clock of the test. 29 October 2026 is a Thursday.

mod catalogue;
mod decisions;
mod feeds;
mod lists;
mod quarter;
#[path = "../../tests/command_line/site.rs"]
mod site;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use access::{Accounts, NewUser, Role};
use engine::run::{Proposal, read_ledger};
use engine::status::ReleaseState;
use jiff::Timestamp;
use site::Site;
use tempfile::TempDir;
use vault::Vault;

use super::*;
use crate::command::user::accounts;

/// Releases October, of which only the last three days have files.
const OCTOBER: &str = "release_from = \"2026-10\"\nskip_days = [\"2026-10-01..2026-10-28\"]";

struct At(Timestamp);

impl Clock for At {
    fn now(&self) -> Timestamp {
        self.0
    }
}

/// Three in the morning of a day of 2026, such as `10-30`.
fn at(day: &str) -> At {
    At(format!("2026-{day}T03:00:00Z").parse().unwrap())
}

fn new(run: &str) -> (TempDir, Site) {
    let root = TempDir::new().unwrap();
    let site = Site::new(root.path(), run);
    (root, site)
}

impl Site {
    fn instance(&self) -> Instance {
        Instance::open(&self.0.join("data")).unwrap()
    }

    /// A delivery that arrives on a day, and is named after it.
    fn arrives(&self, on: &str, days: &[&str], objectors: usize) {
        let days: Vec<_> = days.iter().map(|it| format!("2026-{it}").parse().unwrap()).collect();
        self.deliver(on, at(on).0, &days, objectors);
    }

    /// Runs, and checks the exit code and `step outcome` of each step but those of keys and receipts.
    #[track_caller]
    fn check(&self, mode: Mode, day: &str, exit_code: u8, steps: &[&str]) -> Report {
        let report = run(&self.instance(), &at(day), mode).unwrap();
        let told = report.steps.iter().filter(|it| it.step != "keys" || it.error.is_some());
        let told: Vec<String> = told.map(|it| format!("{} {}", it.step, it.outcome)).collect();
        let waiting = report.status.as_ref().map(|it| &it.waiting);
        assert_eq!(
            (report.exit_code, told.join(", ")),
            (exit_code, steps.join(", ")),
            "{:?} {waiting:?}",
            report.steps
        );
        report
    }

    #[track_caller]
    fn night(&self, day: &str, exit_code: u8, steps: &[&str]) -> Status {
        self.check(Mode::Act, day, exit_code, steps).status.unwrap()
    }

    fn charges(&self) -> usize {
        read_ledger(&self.instance()).unwrap().charges().len()
    }

    fn with_run<T>(&self, act: impl FnOnce(&Run<'_>) -> Result<T>) -> T {
        self.on(&at("11-04"), act).unwrap()
    }

    fn on<T>(&self, clock: &At, act: impl FnOnce(&Run<'_>) -> Result<T>) -> Result<T> {
        let instance = self.instance();
        let policy = Policy::read(&instance).unwrap();
        let run = Run::new(&instance, &policy, Program { name: "test", digest: "test" }).unwrap();
        act(&Run { clock, ..run })
    }

    /// Two officers approve something.
    fn approve(&self, subject: Proposal<'_>) {
        self.officers()
            .iter()
            .for_each(|it| drop(self.with_run(|run| run.approve(subject, (it, "seen")))));
    }

    fn officers(&self) -> [access::Officer; 2] {
        let officer = |accounts: &Accounts, name| {
            let (new, password) =
                (NewUser { name, role: Role::Officer, partner: None }, "correct horse battery");
            // The second call finds the user there.
            drop(accounts.add(&new, password, at("10-01").0));
            accounts.officer(name, password).unwrap()
        };
        let accounts = accounts(&self.instance()).unwrap();
        let ada = officer(&accounts, "ada");
        [officer(&accounts.with_consent(ada.clone()), "ben"), ada]
    }
}

/// The days of events in a state, without their year.
fn days(status: &Status, state: DayState) -> String {
    let days = status.classes[0].with(state).into_iter();
    days.map(|it| it.strftime("%m-%d").to_string()).collect::<Vec<_>>().join(" ")
}

/// Every file below a folder that is not a lock, with its bytes.
fn contents(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let paths = fs::read_dir(folder).unwrap().map(|it| it.unwrap().path());
    let each = paths.flat_map(|it| {
        if it.is_dir() {
            contents(&it)
        } else {
            BTreeMap::from([(it.clone(), fs::read(it).unwrap())])
        }
    });
    each.filter(|it| !it.1.is_empty()).collect()
}

#[test]
fn a_month_is_loaded_night_by_night_and_released_once() {
    let (root, site) = new(OCTOBER);
    site.arrives("10-30", &["10-29"], 0);
    site.night("10-30", 0, &["load done"]);
    site.night("10-30", 0, &[]);
    // Nothing arrives at the weekend, nor on Monday.
    assert_eq!(days(&site.night("11-02", 0, &[]), DayState::Expected), "10-30 10-31 11-01");
    assert_eq!(days(&site.night("11-03", 5, &[]), DayState::Missing), "10-30 10-31 11-01");
    site.night("11-04", 5, &["release waiting"]);

    site.arrives("11-05", &["10-30", "10-31", "11-01", "11-02", "11-03"], 0);
    let before = contents(root.path());
    let plan = site.check(Mode::Plan, "11-05", 0, &["load planned", "release planned"]);
    assert!(
        plan.steps[1].what.contains("would charge at most rho 0.012"),
        "{}",
        plan.steps[1].what
    );
    assert_eq!(contents(root.path()), before);
    let status = site.night("11-05", 0, &["load done", "release done"]);
    assert_eq!(days(&status, DayState::Late), "10-30 10-31 11-01 11-02");

    // Neither a further day of the month, nor another policy, nor a lost journal makes it pay again.
    site.arrives("11-06", &["10-28"], 0);
    site.edit("policy/presence.toml", "rho = \"0.0053\"", "rho = \"0.005\"");
    fs::remove_file(root.path().join("data/run/journal.json")).unwrap();
    site.night("11-06", 5, &["load done", "load done", "load done"]);
    assert_eq!(site.charges(), 1);
}

#[test]
fn nothing_is_charged_before_the_operator_names_a_month_or_before_its_day() {
    let (_root, site) = new("skip_days = [\"2026-10-01..2026-12-31\"]");
    site.arrives("11-01", &["10-31"], 0);
    site.night("11-01", 0, &["load done"]);
    site.night("11-09", 0, &[]);
    site.edit("quorate.toml", "[run]", "[run]\nrelease_from = \"2026-11\"");
    site.night("11-09", 0, &[]);
    site.edit("quorate.toml", "\"2026-11\"", "\"2026-10\"\nrelease_after_days = 9");
    site.night("11-09", 0, &[]);
    site.check(Mode::Plan, "11-10", 0, &["release planned"]);
    assert_eq!(site.charges(), 0);
}

#[test]
fn the_status_postpones_no_release_for_a_refused_side_file() {
    let (root, site) = new(&OCTOBER.replace("28\"", "28\", \"2026-11-01..2026-12-31\""));
    site.arrives("11-02", &["10-29", "10-30", "10-31"], 0);
    let wrong = root.path().join("incoming/wrong");
    fs::create_dir(&wrong).unwrap();
    for (file, expected) in
        [("outages.csv", ReleaseState::Due), ("notes.txt", ReleaseState::Postponed)]
    {
        fs::write(wrong.join(file), "cell,from\nc1,today\n").unwrap();
        fs::write(wrong.join("_SUCCESS"), "").unwrap();
        run(&site.instance(), &at("11-02"), Mode::Act).unwrap();
        let status = site.with_run(Status::read);
        assert_eq!((status.refused.len(), &status.releases[0].state), (1, &expected));
        assert_documented(&serde_json::to_value(&status).unwrap());
    }
}

/// The manual names every key of a status.
fn assert_documented(value: &serde_json::Value) {
    let manual = include_str!("../../../../docs/monitoring.md");
    value.as_array().into_iter().flatten().for_each(assert_documented);
    for (key, inner) in value.as_object().into_iter().flatten() {
        assert!(manual.contains(&format!("`{key}`")), "docs/monitoring.md lacks `{key}`");
        assert_documented(inner);
    }
}

#[test]
fn a_refused_delivery_a_freeze_and_missing_approvals_each_stop_a_release() {
    let (root, site) = new(&OCTOBER.replace("28\"", "28\", \"2026-11-01..2026-12-31\""));
    site.edit("policy/policy.toml", "approval = \"none\"\n", "approval = \"officers\"\n");
    site.arrives("11-04", &["10-29", "10-30", "10-31"], 0);
    let wrong = root.path().join("incoming/wrong");
    fs::create_dir(&wrong).unwrap();
    fs::write(wrong.join("notes.txt"), "x").unwrap();
    site.with_run(|run| run.freeze(None, "an incident"));
    assert_eq!(site.night("11-04", 0, &["load done", "release waiting"]).incomplete.len(), 1);
    site.approve(Proposal::Thaw(&site.with_run(|run| run.freeze_of(None))));

    fs::write(wrong.join("_SUCCESS"), "").unwrap();
    assert_eq!(site.night("11-04", 1, &["load failed", "release waiting"]).refused[0].code, "I21");
    fs::remove_dir_all(wrong).unwrap();
    site.night("11-04", 0, &["release done"]);
    let status = site.night("11-04", 0, &["release waiting"]);
    let ReleaseState::Proposed { id, missing: 2 } = &status.releases[0].state else {
        panic!("{status:?}")
    };
    assert_eq!((status.waiting[0].who, site.charges()), (Who::Officer, 0));
    site.approve(Proposal::Release(id));
    let status = site.night("11-04", 0, &["release done"]);

    // What officers withdrew is not released again.
    let ReleaseState::Held { id } = &status.releases[0].state else { panic!("{status:?}") };
    assert_eq!(site.night("11-04", 0, &["release waiting"]).waiting[0].who, Who::Officer);
    site.with_run(|run| run.withdraw(id, (&site.officers()[0], "wrong")));
    assert!(site.night("11-06", 0, &[]).waiting.is_empty());
    assert_eq!(site.charges(), 1);
}

#[test]
fn an_outage_is_made_up_for_and_a_new_objection_reaches_the_month_before() {
    let (root, site) = new("skip_days = [\"2026-10-31..2027-12-31\"]");
    site.arrives("10-31", &["10-30"], 0);
    site.arrives("11-02", &["11-01"], 1);
    site.night("11-02", 0, &["load done", "load done"]);
    site.arrives("11-03", &["11-02"], 3);
    site.night("11-03", 0, &["load done", "purge done"]);
    let october = Vault::open(&site.instance()).unwrap().snapshot("2026-10".parse().unwrap());
    assert_eq!(october.unwrap().excluded.len(), 2, "the first objector was never loaded");
    site.night("11-03", 0, &[]);

    // A file that is added to a loaded folder waits for a new marker.
    let folder = root.path().join("incoming/11-03");
    fs::write(folder.join("events/2026-11-03.csv"), "half a li").unwrap();
    site::touch(&folder.join("events/2026-11-03.csv"), at("11-04").0);
    assert_eq!(site.night("11-04", 0, &[]).incomplete.len(), 1);
}

#[test]
fn expired_months_go_with_their_keys_unless_the_clock_may_be_wrong() {
    let (root, site) = new("skip_days = [\"2026-01-01..2026-12-31\"]");
    site.arrives("06-02", &["06-01"], 0);
    site.night("06-02", 0, &["load done"]);
    site.check(Mode::Act, "10-01", 1, &["clock failed"]);
    // Only the stays have expired.
    site.night("08-20", 0, &["purge done"]);
    assert!(root.path().join("keys/pseudonym-2026-06.key").exists());
    site.night("10-01", 0, &["purge done"]);
    assert!(!root.path().join("keys/pseudonym-2026-06.key").exists());
    // The delivery is still there, and is not loaded again.
    site.night("10-02", 0, &[]);
}

#[test]
fn one_run_at_a_time_and_a_killed_one_is_told_from_a_running_one() {
    let (_root, site) = new("");
    let (instance, clock) = (site.instance(), at("10-30"));
    let state = || site.with_run(Status::read).last_run.unwrap().state;
    let first = Night::begin(&instance, &clock, Mode::Act).unwrap();
    assert_eq!(run(&instance, &clock, Mode::Act).unwrap_err().exit_code(), 75);
    assert_eq!(state(), RunState::Running);
    drop(first);
    assert_eq!(state(), RunState::Interrupted);
    site.night("10-30", 0, &["resume done"]);
    assert_eq!(state(), RunState::Done);
}

#[test]
fn a_series_has_yesterday_each_morning_for_one_charge() {
    let (_root, site) = new(OCTOBER);
    site.edit(
        "policy/policy.toml",
        "presence = \"presence.toml\"",
        "daily_presence = \"daily_presence.toml\"",
    );
    let newest = || {
        let paid = read_ledger(&site.instance()).unwrap();
        let last = paid.charges().pop().unwrap().charge;
        (last.snapshot, paid.spent("2026-10").rho.to_string())
    };
    let is = |days: &str| (format!("stays {days}"), "0.012".to_owned());
    site.arrives("10-30", &["10-29"], 0);
    site.check(Mode::Plan, "10-30", 0, &["load planned", "release planned"]);
    site.night("10-30", 0, &["load done", "release done"]);
    site.night("10-30", 0, &[]);
    assert_eq!(newest(), is("29"));
    // The 30th is late, and meanwhile the policy is edited.
    site.arrives("11-01", &["10-31"], 0);
    site.night("11-01", 0, &["load done", "release done"]);
    assert_eq!(newest(), is("29 31"));
    site.arrives("11-02", &["10-30"], 0);
    site.edit("policy/daily_presence.toml", "0.012", "0.011");
    let refused = site.check(Mode::Act, "11-02", 3, &["load done", "release failed"]);
    assert!(format!("{:?}", refused.steps).contains("P09"));
    site.edit("policy/daily_presence.toml", "0.011", "0.012");
    site.night("11-02", 0, &["release done"]);
    assert_eq!(newest(), is("29-31"));

    let lives = engine::run::lives(&read_ledger(&site.instance()).unwrap());
    assert!(engine::run::notices(&lives).is_empty());
    let refused =
        site.with_run(|run| Ok(run.withdraw(&lives[0].id, (&site.officers()[0], "wrong"))));
    assert!(refused.unwrap_err().to_string().contains(&lives[2].id));
}
