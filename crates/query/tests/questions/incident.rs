//! A question that cannot be counted gives the same error for every cause, is charged like any other, is logged for the
//! operator, and keeps that outcome.

use std::fs::{self, File, TryLockError};
use std::path::PathBuf;
use std::sync::Mutex;

use engine::run::{Run, read_ledger};
use ingest::rights::{Request, leave_out};
use query::{Database, QuerySession, SnapshotCache};
use vault::clock::{Clock, SystemClock};

use super::super::loading::files_below;
use super::world::{Operator, partner};

const ASKED: &str = "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit";

/// The sealed days of visits.
fn visits(operator: &Operator) -> Vec<PathBuf> {
    let mut files = files_below(&operator.instance.vault_dir());
    files.retain(|it| it.components().any(|it| it.as_os_str() == "visit"));
    assert!(!files.is_empty());
    files
}

fn ask(session: &QuerySession<'_>) -> error::Result<()> {
    session.answer(&session.decide(ASKED)?).map(drop)
}

/// Truncates every sealed day to the first of this many parts after it was verified, as when a disk fails during a
/// read.
fn cut(session: &QuerySession<'_>, files: &[PathBuf], part: usize) {
    let looked = "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE hour = 7";
    session.answer(&session.decide(looked).unwrap()).unwrap();
    for file in files {
        let changed = fs::metadata(file).unwrap().modified().unwrap();
        let mut bytes = fs::read(file).unwrap();
        let from = bytes.len() / part;
        bytes[from..].fill(0);
        fs::write(file, &bytes).unwrap();
        fs::File::open(file).unwrap().set_modified(changed).unwrap();
    }
}

/// The response to a question, fresh and repeated, when only `part` of its rows is left.
fn told(operator: &Operator, part: usize) -> [String; 2] {
    operator.in_session(|session| {
        cut(session, &visits(operator), part);
        [(); 2].map(|()| ask(session).unwrap_err().to_string())
    })
}

#[test]
fn a_count_that_stops_is_charged_noted_and_told_in_the_same_words_whatever_stopped_it() {
    let operators = [Operator::fresh(), Operator::fresh()];
    let whole: Vec<Vec<u8>> =
        visits(&operators[0]).iter().map(|it| fs::read(it).unwrap()).collect();
    let [half, little] = [told(&operators[0], 2), told(&operators[1], 16)];
    assert_eq!(half, little, "whatever stopped it");
    assert!(half[0].starts_with("error[F16]"), "{}", half[0]);
    assert!(half[0].contains("charged once"), "{}", half[0]);
    assert!(half[1].contains("nothing was charged"), "{}", half[1]);
    let operator = &operators[0];
    let noted =
        fs::read_to_string(operator.instance.reports_dir().join("incidents.jsonl")).unwrap();
    assert_eq!(noted.lines().count(), 1, "asking again counts nothing");
    assert!(noted.contains("F04"), "{noted}");
    // It stays so when the rows are back, and another question is answered.
    for (file, bytes) in visits(operator).iter().zip(&whole) {
        fs::write(file, bytes).unwrap();
    }
    operator.in_session(|session| {
        assert_eq!(ask(session).unwrap_err().to_string(), half[1]);
        let other = "SELECT hour, COUNT(DISTINCT subscriber_id) AS n FROM visit GROUP BY hour";
        let decision = session.decide(other).unwrap();
        assert_eq!(session.answer(&decision).unwrap().len(), 2, "a morning and an evening");
    });
    let history = read_ledger(&operator.instance).unwrap();
    assert_eq!(history.charges().len(), 3);
    assert!(history.charges().iter().all(|it| it.charge.rho == history.charges()[0].charge.rho));
}

#[test]
fn the_other_questions_of_a_statement_are_paid_though_one_could_not_be_counted() {
    let operator = Operator::fresh();
    let both =
        format!("{ASKED} UNION ALL SELECT COUNT(DISTINCT subscriber_id) AS n FROM subscriber");
    operator.in_session(|session| {
        cut(session, &visits(&operator), 2);
        let refused = session.answer(&session.decide(&both).unwrap()).err().unwrap();
        assert_eq!(refused.code(), "F16");
    });
    assert_eq!(read_ledger(&operator.instance).unwrap().charges().len(), 3);
}

/// Flips one bit in each file that a scan reads: nobody is charged, and no wrong number is returned.
#[test]
fn a_bit_that_was_turned_is_a_fault_that_charges_nobody() {
    let operator = Operator::fresh();
    let mut files = files_below(&operator.instance.vault_dir());
    let of = |view: &str| match view {
        "subscriber" => "people".to_owned(),
        view => view.to_owned(),
    };
    files.retain(|it| {
        ["people", "visit", "presence"].iter().any(|of| it.to_string_lossy().contains(of))
    });
    assert!(files.len() > 3, "{files:?}");
    let ask = |view: &str| {
        let sql = format!("SELECT COUNT(DISTINCT subscriber_id) FROM {view}");
        operator.in_session(|session| session.answer(&session.decide(&sql)?).map(drop))
    };
    for (at, file) in files.iter().enumerate().step_by(testkit::cases(7, 1)) {
        let whole = fs::read(file).unwrap();
        let mut turned = whole.clone();
        let place = whole.len() * (at + 1) / (files.len() + 2);
        turned[place] ^= 1 << (at % 8);
        fs::write(file, &turned).unwrap();
        let mut views = ["subscriber", "visit", "presence"].into_iter();
        let view = views.find(|it| file.to_string_lossy().contains(&of(it))).unwrap();
        let cause = ask(view).unwrap_err();
        assert_eq!(cause.code(), "F10", "{} at {place}: {cause}", file.display());
        fs::write(file, &whole).unwrap();
    }
    assert!(read_ledger(&operator.instance).unwrap().charges().is_empty());
    for it in ["subscriber", "visit", "presence"] {
        ask(it).unwrap();
    }
}

/// Checks, on every read of the clock, whether files of the vault could be removed.
struct Looking<'of>(&'of Operator, Mutex<Vec<bool>>);

impl Clock for Looking<'_> {
    fn now(&self) -> jiff::Timestamp {
        // Planning reads the clock too, before any count has made this file.
        if let Ok(lock) = File::open(self.0.instance.config.keys_dir.join("vault.reading")) {
            self.1.lock().unwrap().push(!matches!(lock.try_lock(), Err(TryLockError::WouldBlock)));
        }
        SystemClock.now()
    }
}

/// A purge that took a file away from a count would leave the question charged and without an answer.
#[test]
fn no_file_of_the_vault_goes_while_a_question_is_counted() {
    let operator = Operator::fresh();
    let looking = Looking(&operator, Mutex::default());
    let run = Run { clock: &looking, ..operator.run() };
    let session =
        QuerySession::open(&run, &SnapshotCache::default(), (Database::Protected, None), partner())
            .unwrap();
    ask(&session).unwrap();
    assert_eq!(*looking.1.lock().unwrap(), [false], "before the first row is read");
}

/// A person who objects while others hold the ledger is in no release or answer that waited for the ledger.
#[test]
fn an_objection_holds_for_what_waits_to_be_counted() {
    let operator = Operator::fresh().with_products();
    // Of 8,099 people on the web, 1,500 object each time.
    let people = |group: &str, ask: &dyn Fn(&Run<'_>) -> i64| {
        let ledger = File::create(operator.instance.config.keys_dir.join("anchor.lock")).unwrap();
        ledger.lock().unwrap();
        let ledger = Mutex::new(Some(ledger));
        let waiting = || {
            let all: Vec<String> = (0..1_500).map(|it| format!("{group}-{it:06}")).collect();
            leave_out(&operator.instance, &all.join("\n"), Request::Object, &SystemClock).unwrap();
            ledger.lock().unwrap().take().unwrap();
        };
        ask(&Run { waiting: &waiting, ..operator.run() })
    };
    let released = people("north-a", &|run| {
        let released = run.product("web_audience", "2026-10".parse().unwrap()).unwrap();
        released
            .publication
            .sheet
            .rows
            .iter()
            .filter_map(|it| Some(it.people?.value))
            .max()
            .unwrap()
    });
    assert!((6_000..7_200).contains(&released), "{released}");
    let answered = people("north-b", &|run| {
        let session = QuerySession::open(
            run,
            &SnapshotCache::default(),
            (Database::Protected, None),
            partner(),
        );
        let session = session.unwrap();
        let sql = "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit";
        let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
        super::wire::rows(&answer.rows[0])[0][0].parse().unwrap()
    });
    assert!((4_800..5_400).contains(&answered), "{answered}");
}
