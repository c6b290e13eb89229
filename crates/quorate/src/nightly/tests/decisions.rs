//! What the run settles by itself, what it leaves to a person, and that the commands which it prints then work.

use std::ops::Range;

use engine::run::{Series, hold_ledger};
use engine::status::acknowledge;
use ingest::{IngestOptions, Quarantine};
use jiff::civil::Date;
use ledger::{ChargeRequest, PlanHash};
use privacy::Budget;
use publication::Period;

use super::*;

/// Releases October, of which only the last day has files.
const LAST_DAY: &str = "release_from = \"2026-10\"\nskip_days = [\"2026-10-01..2026-10-30\", \"2026-11-01..2027-12-31\"]";

pub fn night_of(day: Date) -> At {
    At(format!("{day}T03:00:00Z").parse().unwrap())
}

fn date(day: &str) -> Date {
    format!("2026-{day}").parse().unwrap()
}

fn october() -> Period {
    Period::of(date("10-01"))
}

impl Site {
    /// Replaces the policy's list of products.
    pub(super) fn lists(&self, products: &[&str]) {
        let path = self.0.join("data/policy/policy.toml");
        let text = fs::read_to_string(&path).unwrap();
        let list = products
            .iter()
            .map(|it| format!("{it} = \"{it}.toml\""))
            .collect::<Vec<_>>()
            .join("\n");
        fs::write(
            path,
            format!("{}\n[products]\n{list}\n", text.split_once("\n[products]\n").unwrap().0),
        )
        .unwrap();
    }

    /// Writes a delivery with the events of some people on a day.
    pub(super) fn sends(&self, folder: &str, on: Date, day: Date, people: Range<usize>) {
        self.deliver(folder, night_of(on).0, &[day], 0);
        let path = self.0.join(format!("incoming/{folder}/events/{day}.csv"));
        let text = fs::read_to_string(&path).unwrap();
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        fs::write(&path, lines[0].to_owned() + &lines[1..][people].concat()).unwrap();
        site::touch(&path, night_of(on).0);
    }

    /// The rows of a day in the vault: one for each person.
    pub(super) fn rows(&self, day: Date) -> u64 {
        let vault = Vault::open(&self.instance()).unwrap();
        let stored = &vault.record(Period::of(day)).presence.days[&day.to_string()];
        vault::table::row_count(&vault.table(stored).unwrap()).unwrap()
    }

    /// The days of a month that the series has drawn.
    pub(super) fn drawn(&self, period: Period) -> Vec<Date> {
        let series = Series::of(&read_ledger(&self.instance()).unwrap(), "daily_presence", period);
        period
            .days()
            .filter(|day| {
                series.as_ref().is_some_and(|it| it.undrawn([*day].into_iter()).is_empty())
            })
            .collect()
    }

    /// `product month` of each charge that cost anything.
    pub(super) fn paid(&self) -> Vec<String> {
        let charges =
            read_ledger(&self.instance()).unwrap().charges().into_iter().map(|it| it.charge);
        charges
            .filter(|it| it.paid_under().is_none())
            .map(|it| format!("{} {}", it.subject, it.period))
            .collect()
    }

    /// Leaves what a kill between charge and publication leaves.
    pub(super) fn abandons(&self, subject: &str, period: Period, rho: &str, clock: &At) {
        let request = ChargeRequest {
            plan: PlanHash([7; 32]),
            subject: subject.into(),
            period: period.to_string(),
            snapshot: "people".to_owned(),
            partner: "public".to_owned(),
            cost: Budget { rho: rho.parse().unwrap(), ..Budget::ZERO },
            caps: Budget::USUAL,
            strata: None,
        };
        drop(
            hold_ledger(&self.instance(), &|| ())
                .unwrap()
                .charge(request, &clock.0.to_string())
                .unwrap(),
        );
    }

    /// Restores a backup that lacks one charge for a month.
    pub(super) fn loses_a_charge(&self, period: Period, rho: &str, clock: &At) {
        let [data, backup, keys] = ["data", "backup", "keys"].map(|it| self.0.join(it));
        backup::make(&self.instance(), &backup, clock, &|| ()).unwrap();
        self.abandons("question", period, rho, clock);
        fs::remove_dir_all(&data).unwrap();
        let request = backup::Request { backup: &backup, keys: &keys, without: &[] };
        backup::restore(request, &data, (backup::Spent::ByAnchor, "a disk"), clock).unwrap();
    }

    /// Carries out the command of a remedy that begins with these words, on the clock of the test.
    #[track_caller]
    pub(super) fn follows(&self, status: &Status, command: &str, clock: &At) {
        let mut printed = status.waiting.iter().flat_map(|it| it.remedy.split('`'));
        let printed = printed.find(|it| it.starts_with(&format!("quorate {command}")));
        let words: Vec<&str> =
            printed.unwrap_or_else(|| panic!("{:?}", status.waiting)).split(' ').collect();
        let (instance, plain) = (self.instance(), IngestOptions::default());
        let paths = |all: &[&str]| all.iter().map(PathBuf::from).collect::<Vec<_>>();
        let done = match words[1..] {
            ["ingest", "--replace", day, ref sources @ ..] => {
                let options = IngestOptions { replace: Some(day.parse().unwrap()), ..plain };
                ingest::ingest(&instance, &paths(sources), &options, clock, &mut |_| ()).map(drop)
            }
            ["quarantine", "replay", batch, ref sources @ ..] => {
                ingest::replay(&instance, batch, &paths(sources), &plain, clock, &mut |_| ())
                    .map(drop)
            }
            ["release", "run", product, "--period", period] => {
                self.on(clock, |run| run.product(product, period.parse()?).map(drop))
            }
            ["release", "acknowledge", product, "--period", period, "--reason", reason] => {
                self.on(clock, |run| acknowledge(run, product, period.parse()?, reason).map(drop))
            }
            _ => panic!("{words:?}"),
        };
        done.unwrap();
    }
}

#[test]
fn a_day_that_is_written_again_in_its_folder_is_replaced_unless_it_shrinks() {
    let ((_root, site), day) = (new(LAST_DAY), date("10-31"));
    site.sends("a", date("11-01"), day, 0..55);
    site.night("11-01", 0, &["load done"]);
    site.sends("a", date("11-02"), day, 0..120);
    let report = site.check(Mode::Act, "11-02", 0, &["load done", "correction done"]);
    assert!(!format!("{:?}", report.steps).contains(" late"), "{:?}", report.steps);
    assert_eq!((site.rows(day), Quarantine::list(&site.instance()).unwrap()), (120, Vec::new()));
    site.sends("a", date("11-04"), day, 0..59);
    site.night("11-04", 5, &["load done", "release waiting"]);
    assert_eq!((site.rows(day), site.charges()), (120, 0));
    site.edit("quorate.toml", "[run]", "[run]\naccept_days = [\"2026-10-31\"]");
    site.night("11-05", 0, &["release done"]);
}

#[test]
fn a_further_file_from_elsewhere_holds_its_month_until_a_printed_command_settles_it() {
    for (command, people, rows) in [("ingest", 10..120, 110), ("quarantine", 70..100, 100)] {
        let ((root, site), day) = (new(LAST_DAY), date("10-31"));
        site.sends("a", date("11-01"), day, 0..70);
        site.night("11-01", 0, &["load done"]);
        site.sends("b", date("11-02"), day, people);
        site.night("11-02", 5, &["load done"]);
        // Days later, the lists beside the file are too old. The hold is in the vault, and needs no journal.
        fs::remove_file(root.path().join("data/run/journal.json")).unwrap();
        site.arrives("11-06", &["11-05"], 0);
        let status =
            site.night("11-06", 5, &["load done", "load done", "load done", "release waiting"]);
        assert_eq!(
            status.releases[0].state,
            ReleaseState::Undecided { days: vec![day.to_string()] }
        );
        site.follows(&status, command, &at("11-06"));
        // Replayed rows have their day read again, for its stays.
        let steps = ["correction done", "release done"];
        site.night("11-06", 0, &steps[usize::from(command == "ingest")..]);
        assert_eq!(site.rows(day), rows);
    }
}

#[test]
fn a_day_that_is_written_again_without_a_marker_holds_its_month() {
    let ((root, site), day) = (new(LAST_DAY), date("10-31"));
    site.sends("a", date("11-01"), day, 0..55);
    site.night("11-01", 0, &["load done"]);
    site.sends("a", date("11-02"), day, 0..120);
    let marker = root.path().join("incoming/a/_SUCCESS");
    site::touch(&marker, at("11-01").0);
    let status = site.night("11-04", 5, &["release waiting"]);
    assert!(status.waiting[0].remedy.contains("_SUCCESS"), "{:?}", status.waiting);
    site::touch(&marker, at("11-05").0);
    site.arrives("11-05", &["11-04"], 0);
    site.night("11-05", 0, &["load done", "load done", "correction done", "release done"]);
    assert_eq!(site.rows(day), 120);
}

#[test]
fn late_rows_in_the_file_of_a_later_day_hold_nothing_back() {
    let (root, site) = new(&LAST_DAY.replace("10-30", "10-29"));
    site.arrives("10-31", &["10-30"], 0);
    site.night("10-31", 0, &["load done"]);
    site.arrives("11-04", &["10-31"], 0);
    let [first, second] = ["10-31/events/2026-10-30.csv", "11-04/events/2026-10-31.csv"]
        .map(|it| root.path().join("incoming").join(it));
    let [early, own] = [&first, &second].map(|it| fs::read_to_string(it).unwrap());
    fs::write(&second, own + early.lines().last().unwrap() + "\n").unwrap();
    let report = site.check(Mode::Act, "11-04", 0, &["load done", "release done"]);
    assert!(report.steps[0].notes.concat().contains("to add the late rows"), "{:?}", report.steps);
}

#[test]
fn a_partial_day_enters_a_series_only_when_it_is_accepted() {
    let (_root, site) = new(OCTOBER);
    site.lists(&["daily_presence"]);
    site.arrives("10-30", &["10-28", "10-29"], 0);
    site.night("10-30", 0, &["load done", "release done"]);
    site.sends("cut", date("10-31"), date("10-30"), 0..55);
    site.night("10-31", 5, &["load done", "release waiting"]);
    assert!(site.with_run(|run| run.product("daily_presence", october())).existed());
    site.arrives("11-01", &["10-31"], 0);
    site.night("11-01", 5, &["load done", "release done"]);
    assert_eq!(site.drawn(october()), ["10-28", "10-29", "10-31"].map(date));
    site.edit("quorate.toml", "skip_days = [", "skip_days = [\"2026-10-30\", ");
    site.night("11-01", 0, &[]);
    site.edit("quorate.toml", "[run]", "[run]\naccept_days = [\"2026-10-30\"]");
    site.night("11-01", 0, &["release done"]);
    assert_eq!(site.drawn(october()).len(), 4);
}

#[test]
fn a_release_names_its_deadline_and_asks_for_no_day_after_it() {
    let (_root, site) = new(&LAST_DAY.replace("10-30", "10-29"));
    site.lists(&["present_population"]);
    site.arrives("10-31", &["10-30"], 0);
    site.night("10-31", 0, &["load done"]);
    // 40 days after 31 October.
    let status = site.night("12-10", 5, &["release waiting"]);
    assert!(
        status.waiting[1].what.ends_with("its stays expire after 2026-12-10"),
        "{:?}",
        status.waiting
    );
    site.night("12-11", 5, &["release waiting", "purge done"]);
    site.arrives("12-12", &["10-31"], 0);
    let status = site.night("12-12", 5, &["load done", "release waiting", "purge done"]);
    assert_eq!(status.releases[0].state, ReleaseState::Expired { kept_until: date("12-10") });
    site.follows(&status, "release acknowledge", &at("12-12"));
    site.night("12-13", 0, &[]);
    assert_eq!(site.charges(), 0);
}

#[test]
fn a_release_that_waits_for_officers_is_reported_in_its_last_week() {
    let (_root, site) = new(LAST_DAY);
    site.lists(&["present_population"]);
    site.edit("policy/policy.toml", "approval = \"none\"\n", "approval = \"officers\"\n");
    site.arrives("11-04", &["10-31"], 0);
    site.night("11-04", 0, &["load done", "release done"]);
    site.night("12-03", 0, &["release waiting"]);
    site.night("12-04", 5, &["release waiting"]);
}

#[test]
fn a_changed_list_starts_with_the_first_month_that_is_not_finished() {
    // Before: a monthly product, a series alone, and nothing that is due in October.
    for before in ["presence", "daily_presence", "visitors"] {
        let (_root, site) = new(LAST_DAY);
        site.lists(&[before]);
        site.arrives("11-04", &["10-31", "11-03"], 0);
        assert_eq!(run(&site.instance(), &at("11-04"), Mode::Act).unwrap().exit_code, 0);
        let mut paid = site.paid();
        site.lists(&["present_population"]);
        site.night("11-05", 0, &["calendar done"]);
        // November's release is late, and is owed all the same.
        site.night("12-09", 0, &["release done"]);
        paid.push("present_population 2026-11".to_owned());
        assert_eq!(site.paid(), paid);
    }
}

#[test]
fn a_product_waits_for_the_next_month_if_a_dropped_series_has_spent_its_part() {
    let (_root, site) = new(LAST_DAY);
    site.lists(&["residents", "presence", "daily_presence"]);
    site.arrives("11-01", &["10-31"], 0);
    site.night("11-01", 0, &["load done", "release done"]);
    site.lists(&["residents", "presence", "present_population"]);
    site.night("11-04", 0, &["calendar done", "release done", "release done"]);
    assert_eq!(site.paid(), ["daily_presence 2026-10", "residents 2026-10", "presence 2026-10"]);
}

#[test]
fn after_a_restore_a_series_takes_no_budget_of_a_scheduled_product() {
    let (_root, site) = new(&LAST_DAY.replace("10-30", "10-29"));
    site.lists(&["presence", "daily_presence", "present_population"]);
    site.arrives("10-31", &["10-30"], 0);
    site.night("10-31", 0, &["load done", "release done"]);
    site.loses_a_charge(october(), "0.0005", &at("10-31"));
    site.arrives("11-01", &["10-31"], 0);
    let status = site.night("11-01", 5, &["load done", "release waiting"]);
    let [matter] = &status.waiting[..] else { panic!("{:?}", status.waiting) };
    assert!(
        matter.remedy.contains("too little budget for present_population")
            && !matter.remedy.contains("release run")
    );
    assert_eq!(
        site.on(&at("11-01"), |run| run.product("daily_presence", october())).unwrap_err().code(),
        "P15"
    );
    site.follows(&status, "release acknowledge", &at("11-01"));
    site.night("11-04", 0, &["release done", "release done"]);
}

#[test]
fn a_correction_needs_the_budget_of_a_scheduled_product_to_be_given_up() {
    let (_root, site) = new(LAST_DAY);
    site.lists(&["residents", "presence"]);
    site.arrives("11-01", &["10-31"], 0);
    site.night("11-01", 0, &["load done"]);
    site.with_run(|run| run.product("residents", october()));
    let correct = || site.on(&at("11-04"), |run| run.correct("residents", october(), "wrong ages"));
    assert!(
        correct()
            .unwrap_err()
            .to_string()
            .contains("release acknowledge presence --period 2026-10")
    );
    site.with_run(|run| acknowledge(run, "presence", october(), "not needed"));
    correct().unwrap();
    site.night("11-04", 0, &[]);
}

#[test]
fn an_acknowledgement_ends_one_matter_and_hides_no_later_one() {
    let (_root, site) = new(LAST_DAY);
    site.arrives("11-01", &["10-31"], 0);
    site.night("11-01", 0, &["load done"]);
    for day in ["11-04", "11-05"] {
        site.abandons("presence", october(), "0.012", &at(day));
        site.follows(&site.night(day, 5, &["release waiting"]), "release acknowledge", &at(day));
        assert_eq!(site.night(day, 0, &[]).releases[0].state, ReleaseState::Acknowledged);
    }
    for (month, code) in [("2026-10", "I86"), ("2026-09", "I64")] {
        let again =
            site.on(&at("11-05"), |run| acknowledge(run, "presence", month.parse()?, "why"));
        assert_eq!(again.unwrap_err().code(), code);
    }
}

#[test]
fn a_distrusted_clock_dates_no_entry_whichever_command_reads_it() {
    let (root, site) = new(LAST_DAY);
    site.arrives("11-01", &["10-31"], 0);
    site.night("11-01", 0, &["load done"]);
    let kept = || {
        ["data/ledger", "data/requests", "data/vault", "keys"]
            .map(|it| contents(&root.path().join(it)))
    };
    let before = kept();
    for day in ["2027-11-04", "2099-01-01", "2026-10-20", "1970-01-01"] {
        let clock = night_of(day.parse().unwrap());
        let report = run(&site.instance(), &clock, Mode::Act).unwrap();
        assert_eq!(
            (report.exit_code, report.steps.len(), report.steps[0].step),
            (1, 1, "clock"),
            "{day}"
        );
        let refused = [
            site.on(&clock, |run| run.product("presence", october()).map(drop)),
            site.on(&clock, |run| run.propose("presence", october(), false).map(drop)),
            site.on(&clock, |run| run.seal_receipts().map(drop)),
            engine::run::record_freezes(&site.instance(), &clock, &|| ()),
        ];
        assert!(refused.into_iter().all(|it| it.unwrap_err().code() == "I82"), "{day}");
        assert!(kept() == before, "{day}");
    }
    site.night("11-04", 0, &["release done"]);
}

#[test]
fn the_check_of_settings_foresees_the_refusal_of_the_release() {
    let cases: [(&str, &[[&str; 3]], &str); 7] = [
        ("zone_visitors", &[], "needs a zone"),
        ("inbound", &[], "SIMs from abroad"),
        ("activity", &[], "the column"),
        (
            "present_population",
            &[["quorate.toml", "[run]", "[retention]\nstays = 0\n[run]"]],
            "none are kept",
        ),
        (
            "present_population",
            &[["quorate.toml", "[run]", "[retention]\nstays = 2\n[run]"]],
            "kept only until",
        ),
        (
            "presence",
            &[["policy/presence.toml", "product = ", "days_at_least = 20\nproduct = "]],
            "needs 20 days",
        ),
        (
            "presence",
            &[["policy/policy.toml", "evidence = \"optional\"", "evidence = \"required\""]],
            "evidence",
        ),
    ];
    for (product, edits, why) in cases {
        let (_root, site) = new(LAST_DAY);
        site.arrives("11-01", &["10-31"], 0);
        site.night("11-01", 0, &["load done"]);
        assert_eq!(site.with_run(|run| Ok(run.refusals().unwrap())), []);
        site.lists(&[product]);
        for [file, from, to] in edits {
            site.edit(file, from, to);
        }
        let found = site.with_run(|run| Ok(run.refusals().unwrap()));
        assert!(found.iter().any(|it| it.what().contains(why)), "{product}: {found:?}");
        let exits = ["11-03", "11-04"]
            .map(|day| run(&site.instance(), &at(day), Mode::Act).unwrap().exit_code);
        let is_due = site.with_run(|run| Ok(run.policy.due(10).count())) > 0;
        assert_eq!((site.charges(), exits[1] != 0), (0, is_due), "{product}");
    }
}
