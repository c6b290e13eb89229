//! A repeated statement reads few files and waits for no count, and yet every change of the rules holds for the next one.

use std::cell::RefCell;
use std::mem::MaybeUninit;
use std::path::PathBuf;

use rustix::fs::inotify::{self, CreateFlags, ReadFlags, WatchFlags};

use super::serving::Serving;
use super::{flight, http};

const STORED: &str = "SELECT gender, COUNT(*) FROM subscriber GROUP BY 1";
const REFUSED: &str = "SELECT subscriber_id FROM subscriber";
const RELEASED: &str = "SELECT people FROM released.residents LIMIT 1";

/// How often anything in the data folder or the folder of keys is opened during `act`.
fn files_opened(serving: &Serving, act: impl FnOnce()) -> usize {
    let instance = &serving.operator.instance;
    let watcher = inotify::init(CreateFlags::NONBLOCK | CreateFlags::CLOEXEC).unwrap();
    let mut folders: Vec<PathBuf> = vec![instance.root.clone(), instance.keys_dir().unwrap()];
    while let Some(folder) = folders.pop() {
        let entries = std::fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().path());
        folders.extend(entries.filter(|path| path.is_dir()));
        // The kernel merges equal events in a row, so closings must part the openings.
        inotify::add_watch(&watcher, folder, WatchFlags::OPEN | WatchFlags::CLOSE).unwrap();
    }
    act();
    let (mut room, mut opened) = ([MaybeUninit::uninit(); 4_096], 0);
    let mut events = inotify::Reader::new(&watcher, &mut room);
    while let Ok(event) = events.next() {
        opened += usize::from(event.events() == ReadFlags::OPEN);
    }
    opened
}

#[test]
fn a_repeated_statement_opens_few_files_and_obeys_new_rules_at_once() {
    let serving = &Serving::of(super::world::Operator::fresh().with_products(), None);
    let (client, run) = (RefCell::new(serving.analyst()), serving.operator.run());
    run.product("residents", "2026-10".parse().unwrap()).unwrap();
    let protocols: [&dyn Fn(&str) -> bool; 3] = [
        &|sql| serving.block_on(client.borrow().simple_query(sql)).is_ok(),
        &|sql| http::ask(serving, sql).is_ok(),
        &|sql| flight::ask(serving, sql).is_ok(),
    ];
    let answered = || protocols.map(|ask| ask(STORED));
    assert_eq!(answered(), [true; 3]);

    // A question holds the ledger while it is counted.
    let ledger = vault::books::hold_ledger(run.instance, &|| ()).unwrap();
    for (protocol, ask) in protocols.iter().enumerate() {
        for sql in [STORED, REFUSED, RELEASED] {
            // The least of three, since the server also looks at its rules every few seconds.
            let once = |_| files_opened(serving, || assert_eq!(ask(sql), sql != REFUSED, "{sql}"));
            let opened = (0..3).map(once).min().unwrap();
            assert!((1..=100).contains(&opened), "{opened} files for {sql} in protocol {protocol}");
        }
    }

    // While the ledger is held, it cannot record the change, so only the file shows it.
    assert!(http::ask(serving, STORED).is_ok());
    serving.agree("questions = true", "questions = false");
    assert_eq!(answered(), [false; 3]);
    serving.agree("questions = true", "questions = true\nask_about = ['location']");
    // A changed agreement ends the sessions of a private PostgreSQL.
    client.replace(serving.analyst());
    assert_eq!(answered(), [true; 3]);
    let browsing = "SELECT COUNT(DISTINCT subscriber_id) FROM visit";
    assert_eq!(protocols.map(|ask| ask(browsing)), [false; 3]);
    drop(ledger);
    serving.agree("questions = true", "questions = true");
    client.replace(serving.analyst());
    assert_eq!(answered(), [true; 3]);
    engine::run::freeze(&run.instance.root, None, (None, "a drill")).unwrap();
    assert_eq!(answered(), [false; 3]);
}
