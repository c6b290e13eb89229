//! One record says who may be counted, by whichever route and in whichever order it learns that.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;
use std::path::PathBuf;

use error::Result;
use ingest::retention::{Mode, purge};
use ingest::rights::{self, Request};
use ingest::{IngestOptions, IngestReport, Terms, exclusions, ingest_on_terms, reread};
use jiff::civil::date;
use publication::Period;
use vault::Vault;
use vault::clock::SystemClock;
use vault::exclusions::{ChangeKind, Decision, ListState, MassChange};
use vault::keys::Today;
use vault::keys::life::{self, Early};

use super::fixture::{CELLS, CUSTOMERS, EVENTS, WEB, World, cell, event, postcode, web};

const PEOPLE: usize = 600;
const TODAY: Today = Today::said(date(2026, 11, 20));
const NOBODY: Range<usize> = 0..0;

/// Too few for a mass change, and enough.
const FEW: Range<usize> = 0..20;
const MANY: Range<usize> = 0..200;

/// What a delivery says of ranges of people.
#[derive(Clone)]
struct Files {
    objecting: Range<usize>,
    /// `None` for a delivery without a list of objections.
    listed: Option<Range<usize>>,
    refusing: Range<usize>,
    /// They have the number that begins with `numbers`.
    renumbered: Range<usize>,
    numbers: &'static str,
    /// They are on another account.
    moved: Range<usize>,
    /// Everybody is on the account of the person so many rows further down.
    account_shift: usize,
    /// Their contracts ended on 30 September.
    leavers: Range<usize>,
    /// Whether everybody has a visit on the day.
    has_visits: bool,
}

const PLAIN: Files = Files {
    objecting: NOBODY,
    listed: None,
    refusing: NOBODY,
    renumbered: NOBODY,
    numbers: "new",
    moved: NOBODY,
    account_shift: 0,
    leavers: NOBODY,
    has_visits: false,
};
const VISITS: Files = Files { has_visits: true, ..PLAIN };

impl Files {
    fn number(&self, person: usize) -> String {
        let prefix = if self.renumbered.contains(&person) { self.numbers } else { "old" };
        format!("{prefix}-{person:06}")
    }

    fn customer(&self, person: usize) -> String {
        format!(
            "{},{}{},F,1980,{},consumer,2020-01-01,{},true,{},{},phone",
            self.number(person),
            if self.moved.contains(&person) { "B" } else { "A" },
            (person + self.account_shift) % PEOPLE,
            postcode(0),
            if self.leavers.contains(&person) { "2026-09-30" } else { "" },
            self.objecting.contains(&person),
            !self.refusing.contains(&person)
        )
    }
}

#[derive(Clone, Copy, Debug)]
enum Route {
    Request,
    Erasure,
    List,
    Column,
}

const ROUTES: [Route; 4] = [Route::Request, Route::Erasure, Route::List, Route::Column];

struct Operator {
    world: World,
    deliveries: Cell<usize>,
}

fn month_of(day: &str) -> Period {
    format!("2026-{}", &day[..2]).parse().unwrap()
}

impl Operator {
    fn new() -> Self {
        Self { world: World::new(), deliveries: Cell::new(0) }
    }

    /// Writes the files of a day such as `10-02` into a new folder.
    fn deliver(&self, day: &str, files: &Files) -> PathBuf {
        let folder = self.deliveries.replace(self.deliveries.get() + 1);
        let write = |name: &str, header: &str, rows: Vec<String>| {
            self.world.write(&format!("d{folder}/{name}"), header, &rows)
        };
        write(
            "customers.csv",
            CUSTOMERS,
            (0..PEOPLE).map(|person| files.customer(person)).collect(),
        );
        if let Some(listed) = files.listed.clone() {
            write(
                "opt_out.csv",
                "subscriber_id",
                listed.map(|person| files.number(person)).collect(),
            );
        }
        if files.has_visits {
            let visit = |person| {
                let at = format!("2026-{day}T{:02}:10:07Z", 8 + person % 12);
                web(&files.number(person), &at, "www.argos.co.uk", 60)
            };
            write(&format!("web/2026-{day}.csv"), WEB, (0..PEOPLE).map(visit).collect());
        }
        write("_SUCCESS", "", Vec::new()).with_file_name("")
    }

    /// An engineer who accepts every change loads a folder.
    fn ingest(&self, folder: PathBuf, month: Period) -> Result<IngestReport> {
        let options = IngestOptions { period: Some(month), ..IngestOptions::default() };
        let (terms, mut loaded) = (Terms { accepted: Some("it is right"), ..options.into() }, None);
        ingest_on_terms(
            &self.world.instance,
            &[folder],
            terms,
            &SystemClock,
            &mut |_| (),
            &mut |report| {
                loaded = Some(report);
                Ok(())
            },
        )?;
        reread(&self.world.instance, month, &SystemClock).unwrap();
        Ok(loaded.unwrap())
    }

    fn try_load(&self, day: &str, files: &Files) -> Result<IngestReport> {
        self.ingest(self.deliver(day, files), month_of(day))
    }

    #[track_caller]
    fn load(&self, day: &str, files: &Files) -> IngestReport {
        self.try_load(day, files).unwrap()
    }

    /// Some people object, with the numbers that they have in these files.
    fn object(&self, route: Route, day: &str, files: &Files, people: Range<usize>) {
        let request = |request| {
            let numbers: Vec<String> = people.clone().map(|person| files.number(person)).collect();
            rights::leave_out(&self.world.instance, &numbers.join("\n"), request, &SystemClock)
                .unwrap();
        };
        match route {
            Route::Request => request(Request::Object),
            Route::Erasure => request(Request::Erase),
            Route::List => drop(self.load(day, &Files { listed: Some(people), ..files.clone() })),
            Route::Column => drop(self.load(day, &Files { objecting: people, ..files.clone() })),
        }
    }

    fn vault(&self) -> Vault {
        Vault::open(&self.world.instance).unwrap()
    }

    fn counted(&self, month: &str) -> usize {
        let snapshot = self.vault().snapshot(month_of(month)).unwrap();
        usize::try_from(snapshot.persons).unwrap() - snapshot.excluded.len()
    }

    /// Of how many people a day has visits, and of how many a count reads them.
    fn visitors(&self, day: &str) -> [usize; 2] {
        let (vault, month) = (self.vault(), month_of(day));
        let stored = &vault.record(month).visit.days[&format!("2026-{day}")];
        let mut persons = BTreeSet::from_iter(vault.table(stored).unwrap().persons().unwrap());
        let (snapshot, all) = (vault.snapshot(month).unwrap(), persons.len());
        persons.retain(|person| {
            !snapshot.excluded.contains(person) && !snapshot.without_visits().contains(person)
        });
        [all, persons.len()]
    }

    fn purge(&self) {
        purge(&self.world.instance, TODAY, Mode::Remove).unwrap();
    }

    fn destroy_key(&self, month: &str) {
        life::destroy(&self.world.instance, month_of(month), TODAY, Early::Allowed).unwrap();
    }

    fn changes(&self) -> Vec<MassChange> {
        self.vault().mass_changes().cloned().collect()
    }

    /// An officer decides on the one change of a kind.
    fn decide(&self, kind: ChangeKind, decision: Decision) -> Result<()> {
        let change = self.changes().into_iter().find(|change| change.kind == kind).unwrap();
        exclusions::decide(&self.world.instance, &change.id, decision, || Ok(()))
    }
}

#[test]
fn an_objection_outlives_its_number_and_the_key_of_its_month() {
    let renumbered = Files { renumbered: FEW, ..PLAIN };
    for route in ROUTES {
        let operator = Operator::new();
        operator.load("08-01", &PLAIN);
        operator.object(route, "08-02", &PLAIN, FEW);
        // No load comes between the objection and the end of its key.
        operator.destroy_key("08");
        operator.load("09-01", &renumbered);
        assert_eq!(operator.counted("09"), 580, "{route:?}");
    }
}

#[test]
fn a_request_follows_its_person_to_a_new_number_and_then_to_a_new_account() {
    let operator = Operator::new();
    operator.load("08-01", &PLAIN);
    operator.object(Route::Request, "08-02", &PLAIN, FEW);
    operator.load("09-01", &Files { renumbered: FEW, ..PLAIN });
    operator.destroy_key("08");
    operator.destroy_key("09");
    operator.load("10-01", &Files { renumbered: FEW, moved: FEW, ..PLAIN });
    operator.destroy_key("10");
    operator.load("11-01", &Files { renumbered: FEW, numbers: "third", moved: FEW, ..PLAIN });
    assert_eq!(operator.counted("11"), 580);
}

#[test]
fn an_objection_holds_in_earlier_and_later_months_whenever_they_are_loaded() {
    let renumbered = Files { renumbered: FEW, ..PLAIN };
    for route in ROUTES {
        let operator = Operator::new();
        operator.load("09-01", &PLAIN);
        operator.load("10-01", &renumbered);
        operator.load("11-01", &renumbered);
        operator.object(route, "10-02", &renumbered, FEW);
        operator.load("08-01", &PLAIN);
        assert_eq!(
            ["08", "09", "10", "11"].map(|month| operator.counted(month)),
            [580; 4],
            "{route:?}"
        );
    }
}

#[test]
fn a_few_may_end_their_objections_from_the_next_month_on() {
    for route in [Route::List, Route::Column] {
        let operator = Operator::new();
        operator.load("09-01", &PLAIN);
        operator.object(route, "09-02", &PLAIN, 0..40);
        operator.object(route, "09-03", &PLAIN, 0..30);
        operator.object(route, "10-01", &PLAIN, 0..30);
        operator.load("08-01", &PLAIN);
        let counted = ["08", "09", "10"].map(|month| operator.counted(month));
        assert_eq!((counted, operator.changes()), ([560, 560, 570], Vec::new()), "{route:?}");
    }
}

#[test]
fn objections_and_withdrawals_hold_whatever_is_wrong_with_the_rest() {
    let faults: [(&str, &str); 3] = [
        ("unknown.csv", "what,is\nthis,file\n"),
        ("web/2026-10-03.csv", "other,columns\n1,2\n"),
        ("web/2026-10-03.csv", ""),
    ];
    for (name, text) in faults {
        let operator = Operator::new();
        operator.load("10-02", &VISITS);
        let files = Files { objecting: 0..10, listed: Some(10..20), refusing: 20..30, ..VISITS };
        let folder = operator.deliver("10-03", &files);
        fs::write(folder.join(name), text).unwrap();
        operator.ingest(folder, month_of("10")).unwrap_err();
        assert_eq!(
            (operator.counted("10"), operator.visitors("10-02")),
            (580, [600, 570]),
            "{name}"
        );
        assert_eq!(operator.vault().list_state(), ListState::Applied, "{name}");
    }
}

#[test]
fn nobody_is_counted_while_the_newest_objections_cannot_be_read() {
    let faults = [
        ("opt_out.csv", "msisdn,when\nold-000001,today\n"),
        ("opt_out.csv", "subscriber_id\nunknown-1\nunknown-2\n"),
        ("customers.csv", "subscriber_id\nold-000001\n"),
        ("customers.csv", CUSTOMERS),
    ];
    // The second time the delivery is refused for another file, before its lists are looked at.
    for ((name, text), other) in
        faults.into_iter().flat_map(|fault| [(fault, false), (fault, true)])
    {
        let operator = Operator::new();
        operator.load("10-02", &PLAIN);
        let broken = operator.deliver("10-03", &PLAIN);
        fs::write(broken.join(name), text).unwrap();
        if other {
            fs::write(broken.join("unknown.csv"), "a\n1\n").unwrap();
        }
        operator.ingest(broken.clone(), month_of("10")).unwrap_err();
        assert_eq!(
            operator.vault().check_exclusions().unwrap_err().code(),
            "P14",
            "{text} {other}"
        );
        operator.object(Route::List, "10-04", &PLAIN, FEW);
        // The nightly run tries the broken one again.
        operator.ingest(broken, month_of("10")).unwrap_err();
        assert_eq!(operator.vault().list_state(), ListState::Applied, "{text} {other}");
    }
}

#[test]
fn false_objections_hold_at_once_and_an_officer_brings_the_people_back() {
    for route in [Route::List, Route::Column] {
        let operator = Operator::new();
        operator.load("09-30", &Files { listed: Some(NOBODY), ..VISITS });
        operator.object(route, "10-01", &Files { listed: Some(NOBODY), ..VISITS }, 0..480);
        operator.purge();
        assert_eq!(
            ["09-30", "10-01"].map(|day| operator.visitors(day)),
            [[600, 120]; 2],
            "{route:?}"
        );
        let refused = operator.decide(ChangeKind::NewObjections, Decision::Reject).unwrap_err();
        assert!(refused.to_string().contains("load the right files first"), "{refused}");

        operator.object(route, "10-02", &VISITS, 0..12);
        assert_eq!((operator.counted("10"), operator.changes()[0].retracted), (120, 468));
        operator.decide(ChangeKind::NewObjections, Decision::Reject).unwrap();
        // The wrong delivery is still in its folder.
        operator.ingest(operator.world.raw.join("d1"), month_of("10")).unwrap();
        operator.purge();
        let visitors = ["09-30", "10-01", "10-02"].map(|day| operator.visitors(day));
        assert_eq!((visitors, operator.changes()), ([[588, 588]; 3], Vec::new()), "{route:?}");
    }
}

#[test]
fn rows_go_once_an_officer_confirms_many_objections_and_an_erasure_never_waits() {
    let operator = Operator::new();
    operator.load("10-01", &VISITS);
    let warnings = operator.load("10-02", &Files { objecting: MANY, ..PLAIN }).warnings.concat();
    let [change] = &operator.changes()[..] else { panic!("{:?}", operator.changes()) };
    assert!(warnings.contains(&format!("exclusions confirm {}", change.id)), "{warnings}");
    assert_eq!((change.people, change.among), (200, 600));
    assert!((28..=31).contains(&(change.deadline().unwrap() - change.noticed).get_days()));
    operator.object(Route::Erasure, "10-02", &PLAIN, 0..5);
    assert_eq!(operator.visitors("10-01"), [595, 400]);
    operator.load("11-01", &Files { renumbered: MANY, ..PLAIN });
    assert_eq!(operator.counted("11"), 400);
    operator.decide(ChangeKind::NewObjections, Decision::Confirm).unwrap();
    operator.purge();
    assert_eq!((operator.visitors("10-01"), operator.counted("11")), ([400, 400], 400));
}

#[test]
fn a_shifted_column_of_accounts_passes_no_objection_to_a_stranger() {
    for route in [Route::Request, Route::List, Route::Column] {
        let operator = Operator::new();
        operator.load("09-01", &VISITS);
        operator.object(route, "09-02", &PLAIN, FEW);
        let right = match route {
            Route::List => Files { listed: Some(FEW), ..PLAIN },
            Route::Column => Files { objecting: FEW, ..PLAIN },
            Route::Request | Route::Erasure => PLAIN,
        };
        let shifted = Files { account_shift: 100, ..right.clone() };
        assert_eq!(operator.try_load("10-01", &shifted).unwrap_err().code(), "I27", "{route:?}");
        operator.purge();
        operator.load("10-01", &right);
        assert_eq!((operator.visitors("09-01"), operator.counted("10")), ([580, 580], 580));
        assert_eq!(operator.changes(), [], "{route:?}");
    }
}

#[test]
fn somebody_who_has_left_can_still_withdraw_their_consent() {
    let operator = Operator::new();
    operator.load("09-30", &VISITS);
    operator.load("10-01", &Files { leavers: 0..40, refusing: FEW, ..PLAIN });
    assert_eq!(operator.visitors("09-30"), [600, 580]);
    operator.purge();
    assert_eq!(operator.visitors("09-30"), [580, 580]);
}

#[test]
fn a_wrong_mass_withdrawal_of_leavers_can_be_rejected() {
    let (operator, leaving) = (Operator::new(), Files { leavers: MANY, ..PLAIN });
    operator.load("09-30", &VISITS);
    operator.load("10-01", &Files { refusing: MANY, ..leaving.clone() });
    assert_eq!(operator.visitors("09-30"), [600, 400]);
    operator.load("10-02", &Files { refusing: FEW, ..leaving });
    operator.decide(ChangeKind::WithdrawnConsents, Decision::Reject).unwrap();
    assert_eq!(operator.visitors("09-30"), [600, 580]);
}

#[test]
fn a_change_that_counts_many_more_people_waits_for_an_officer() {
    let rekeyed = Files { renumbered: 0..PEOPLE, moved: 0..PEOPLE, ..PLAIN };
    let cases = [
        (Files { objecting: 0..60, ..PLAIN }, PLAIN, ChangeKind::EndedObjections),
        (
            Files { listed: Some(MANY), ..PLAIN },
            Files { listed: Some(0..140), ..PLAIN },
            ChangeKind::EndedObjections,
        ),
        (
            Files { refusing: MANY, ..PLAIN },
            Files { refusing: 0..140, ..PLAIN },
            ChangeKind::NewConsents,
        ),
        (Files { refusing: MANY, ..PLAIN }, rekeyed.clone(), ChangeKind::NewConsents),
        (Files { objecting: MANY, ..PLAIN }, rekeyed, ChangeKind::UnmatchedObjectors),
    ];
    for (before, after, kind) in cases {
        let operator = Operator::new();
        operator.load("09-01", &before);
        let folder = operator.deliver("10-01", &after);
        let refused = operator.ingest(folder.clone(), month_of("10")).unwrap_err();
        assert!(refused.code() == "I27" && refused.to_string().contains("an officer"), "{refused}");
        assert_eq!(operator.vault().periods().unwrap(), [month_of("09")], "{kind:?}");
        operator.decide(kind, Decision::Confirm).unwrap();
        operator.ingest(folder, month_of("10")).unwrap();
        let listed = after.listed.map_or(0, |listed| listed.len());
        assert_eq!(
            (operator.counted("10"), operator.changes()),
            (PEOPLE - listed, Vec::new()),
            "{kind:?}"
        );
    }
}

#[test]
fn new_ids_wait_for_one_request_but_not_for_objections_that_the_files_repeat() {
    let operator = Operator::new();
    let rekeyed =
        |numbers, moved| Files { objecting: MANY, renumbered: 0..PEOPLE, numbers, moved, ..PLAIN };
    operator.load("09-01", &Files { objecting: MANY, ..PLAIN });
    operator.load("10-01", &rekeyed("new", 0..PEOPLE));
    operator.object(Route::Request, "10-02", &rekeyed("new", 0..PEOPLE), 599..600);
    assert_eq!(operator.try_load("11-01", &rekeyed("third", NOBODY)).unwrap_err().code(), "I27");
}

#[test]
fn a_withdrawal_takes_the_earlier_visits_of_every_month_and_nothing_else() {
    // With the same numbers, and with new ones.
    for renumbered in [NOBODY, FEW] {
        let operator = Operator::new();
        operator.load("09-30", &VISITS);
        operator.load("10-01", &Files { refusing: FEW, renumbered: renumbered.clone(), ..VISITS });
        assert_eq!((operator.visitors("09-30"), operator.counted("09")), ([600, 580], 600));
        let consents = operator.vault().consents(month_of("09")).unwrap();
        assert_eq!(consents.iter().filter(|consents| **consents).count(), 580);
        operator.load("10-02", &Files { renumbered, ..VISITS });
        operator.load("08-31", &VISITS);
        operator.purge();
        let visitors = ["08-31", "09-30", "10-01", "10-02"].map(|day| operator.visitors(day));
        assert_eq!(visitors, [[580, 580], [580, 580], [580, 580], [600, 600]]);
    }
}

#[test]
fn a_withdrawal_takes_the_places_too_where_events_need_consent() {
    let operator = Operator::new();
    operator.world.map("events", "\"legitimate_interests\"", "\"consent\"");
    let folder = operator.deliver("10-01", &PLAIN);
    let seen = |person| {
        event(
            &PLAIN.number(person),
            &format!("2026-10-01T{:02}:10:07Z", 8 + person % 12),
            "north-1",
        )
    };
    operator.world.write(
        "d0/events/2026-10-01.csv",
        EVENTS,
        &(0..PEOPLE).map(seen).collect::<Vec<_>>(),
    );
    operator.world.write("d0/cells.csv", CELLS, &[cell("north-1", 0, "", "")]);
    operator.ingest(folder, month_of("10")).unwrap();
    operator.load("10-02", &Files { refusing: FEW, ..PLAIN });
    let stored =
        || (operator.counted("10"), operator.world.presence().len(), operator.world.stays().len());
    assert_eq!(stored(), (580, 600, 600));
    operator.purge();
    assert_eq!(stored(), (600, 580, 580));
}

#[test]
fn a_broken_mapping_of_other_files_delays_no_objection() {
    let operator = Operator::new();
    operator.load("10-01", &PLAIN);
    operator.world.map("web", "[columns]", "[columns");
    operator.try_load("10-02", &Files { objecting: FEW, ..VISITS }).unwrap_err();
    assert_eq!(operator.counted("10"), 580);
}

#[test]
fn an_old_export_that_comes_again_takes_back_no_withdrawal_and_no_objection() {
    for day in ["10-03", "11-01"] {
        let operator = Operator::new();
        operator.load("10-01", &VISITS);
        operator.load("10-02", &Files { refusing: FEW, objecting: 20..30, ..VISITS });
        let folder = operator.deliver(day, &VISITS);
        let written = fs::metadata(operator.world.raw.join("d0/customers.csv")).unwrap().modified();
        fs::File::open(folder.join("customers.csv"))
            .unwrap()
            .set_modified(written.unwrap())
            .unwrap();
        operator.ingest(folder, month_of(day)).unwrap();
        assert_eq!(operator.visitors(day), [570, 570], "{day}");
    }
}

#[test]
fn an_answer_that_cannot_be_read_leaves_its_person_out_until_it_can() {
    for unreadable in [",OBJECTED,true,", ",false,withdrawn,"] {
        let operator = Operator::new();
        operator.load("10-01", &PLAIN);
        let folder = operator.deliver("10-02", &PLAIN);
        let sound = fs::read_to_string(folder.join("customers.csv")).unwrap();
        fs::write(folder.join("customers.csv"), sound.replacen(",false,true,", unreadable, 20))
            .unwrap();
        operator.ingest(folder, month_of("10")).unwrap();
        assert_eq!(operator.counted("10"), 580, "{unreadable}");
        operator.load("10-03", &PLAIN);
        assert_eq!(operator.counted("10"), 600, "{unreadable}");
    }
}

#[test]
fn a_fresh_customer_file_does_not_make_an_old_list_look_new() {
    let operator = Operator::new();
    operator.load("10-01", &Files { listed: Some(FEW), ..PLAIN });
    operator.load("10-02", &Files { refusing: 599..600, ..PLAIN });
    let written =
        fs::metadata(operator.world.raw.join("d0/opt_out.csv")).unwrap().modified().unwrap();
    let as_of = operator.vault().opt_out_list_as_of().unwrap();
    assert_eq!(
        as_of.as_millisecond(),
        jiff::Timestamp::try_from(written).unwrap().as_millisecond()
    );
}

#[test]
fn history_stores_nothing_of_those_who_refuse_by_now() {
    let operator = Operator::new();
    operator.load("10-01", &Files { refusing: MANY, ..VISITS });
    operator.load("09-30", &VISITS);
    assert_eq!((operator.visitors("09-30"), operator.changes()), ([400, 400], Vec::new()));
}

#[test]
fn many_withdrawals_keep_their_rows_until_an_officer_decides() {
    for (decision, visitors) in [(Decision::Confirm, [400, 400]), (Decision::Reject, [580, 580])] {
        let operator = Operator::new();
        operator.load("10-01", &VISITS);
        operator.load("10-02", &Files { refusing: MANY, ..VISITS });
        operator.load("10-03", &Files { refusing: FEW, ..VISITS });
        operator.purge();
        assert_eq!(operator.visitors("10-01"), [600, 400]);
        operator.decide(ChangeKind::WithdrawnConsents, decision).unwrap();
        operator.purge();
        assert_eq!(
            (operator.visitors("10-01"), operator.visitors("10-03")),
            (visitors, [580, 580])
        );
    }
}

#[test]
fn a_lost_list_is_made_anew_with_every_kind_of_entry() {
    let operator = Operator::new();
    operator.load("10-01", &VISITS);
    operator.load("10-02", &Files { objecting: 0..10, refusing: 10..20, ..PLAIN });
    operator.load(
        "10-03",
        &Files { objecting: 0..10, refusing: 10..20, listed: Some(100..300), ..PLAIN },
    );
    fs::remove_file(operator.world.instance.config.keys_dir.join("exclusions")).unwrap();
    operator.load("09-30", &VISITS);
    assert_eq!((operator.visitors("09-30"), operator.changes().len()), ([580, 380], 1));
}
