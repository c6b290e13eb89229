//! Seeded sequences of messages, with errors, pipelines, transactions and copies, get the same replies from the relay as from a
//! plain PostgreSQL. There, `subscriber` is a table with as many rows as the question's answer says.

use std::io::{Read, Write};
use std::os::unix::net::UnixStream;
use std::time::Duration;

use fastrand::Rng;

use super::raw::{message, session_with, startup};
use super::serving::{PURPOSE, Serving, has_postgresql};
use crate::plain::Postgres;

const QUESTION: &str = "SELECT COUNT(*) AS n FROM subscriber";
const COPY: &str = "COPY notes FROM STDIN";

/// `#` stands for the question.
const QUESTIONS: [&str; 8] = [
    "#",
    "#",
    "#",
    "SELECT n, k FROM (#) q, generate_series(1, 3) k",
    "SELECT 1 / (n - n) FROM (#) q",
    "COPY (#) TO STDOUT",
    "DECLARE c CURSOR FOR #",
    "CREATE TEMP TABLE kept AS #",
];

const OTHERS: [&str; 12] = [
    "SELECT generate_series(1, 3)",
    "INSERT INTO notes VALUES (1)",
    "INSERT INTO notes VALUES (10)",
    "SELECT SUM(n) FROM notes",
    "SELECT 1 / 0",
    "SELEC 1",
    "FETCH c",
    "DEALLOCATE ALL",
    "SET LOCAL application_name = 'local'",
    "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ",
    "SHOW application_name",
    "",
];

const CONTROLS: [&str; 9] = [
    "BEGIN",
    "BEGIN",
    "BEGIN READ ONLY",
    "COMMIT",
    "ROLLBACK",
    "ROLLBACK",
    "SAVEPOINT a",
    "ROLLBACK TO a",
    "COMMIT AND CHAIN",
];

/// The client's messages, each as its kind and body.
struct Sequence {
    rng: Rng,
    messages: Vec<(u8, String)>,
}

impl Sequence {
    fn seeded(seed: u64) -> Self {
        let mut sequence = Self { rng: Rng::with_seed(seed), messages: Vec::new() };
        for _ in 0..10 {
            sequence.step();
        }
        sequence
    }

    fn pick(&mut self, all: &[&'static str]) -> &'static str {
        all[self.rng.usize(..all.len())]
    }

    fn statement(&mut self) -> String {
        let kind = [&QUESTIONS[..], &OTHERS, &CONTROLS][self.rng.usize(..3)];
        self.pick(kind).replace('#', QUESTION)
    }

    fn add(&mut self, kind: u8, body: &str) {
        self.messages.push((kind, body.to_owned()));
    }

    fn run(&mut self, statement: &str, portal: &str) {
        self.add(b'B', &format!("{portal}\0{statement}\0\0\0\0\0\0\0"));
        self.add(b'D', &format!("P{portal}\0"));
        let rows = self.pick(&["\0", "\0", "\x02"]);
        self.add(b'E', &format!("{portal}\0\0\0\0{rows}"));
    }

    fn rows(&mut self) {
        for _ in 0..self.rng.usize(..3) {
            let row = self.pick(&["100\n", "100\n", "header\n"]);
            self.add(b'd', row);
        }
        if self.rng.u8(..4) == 0 { self.add(b'f', "changed my mind\0") } else { self.add(b'c', "") }
    }

    fn step(&mut self) {
        let (name, portal, sql) =
            (self.pick(&["", "", "s"]), self.pick(&["", "", "p"]), self.statement());
        match self.rng.u8(..16) {
            0..3 => self.add(b'Q', &format!("{sql}\0")),
            3..6 => {
                let text = [sql, self.statement(), self.statement()].join("; ");
                self.add(b'Q', &format!("{text}\0"));
            }
            6..10 => {
                self.add(b'P', &format!("{name}\0{sql}\0\0\0"));
                self.run(name, portal);
            }
            10 => self.run(name, portal),
            // Executing the unnamed portal that a failed simple query left behind can end a session of PostgreSQL 15.
            11 => self.add(b'E', "p\0\0\0\0\0"),
            12 => self.add(b'C', &format!("S{name}\0")),
            13 => self.add(b'D', &format!("S{name}\0")),
            14 => {
                self.add(b'Q', &format!("{COPY}; {sql}\0"));
                self.rows();
            }
            // As libpq sends it, with a `Sync` that the database ignores if the copy begins.
            _ => {
                self.add(b'C', "Scopy\0");
                self.add(b'P', &format!("copy\0{COPY}\0\0\0"));
                self.run("copy", "");
                self.add(b'S', "");
                self.rows();
            }
        }
        match self.rng.u8(..6) {
            0..4 => self.add(b'S', ""),
            4 => self.add(b'H', ""),
            _ => {}
        }
    }
}

fn reply(socket: &mut impl Read) -> Option<(u8, Vec<u8>)> {
    let mut head = [0; 5];
    socket.read_exact(&mut head).ok()?;
    let [kind, length @ ..] = head;
    let mut body = vec![0; usize::try_from(u32::from_be_bytes(length)).unwrap() - 4];
    socket.read_exact(&mut body).ok().map(|()| (kind, body))
}

/// The replies to messages that are sent at once, in a clean session, and what they left in a table. Of errors and warnings it has the state.
fn replies(socket: &mut (impl Read + Write), messages: &[(u8, String)]) -> Vec<String> {
    let texts =
        |all: [&str; 2]| all.map(|sql| message(b'Q', format!("{sql}\0").as_bytes())).concat();
    let mut sent = texts(["DISCARD ALL", "CREATE TEMP TABLE notes (n int)"]);
    sent.extend(messages.iter().flat_map(|(kind, body)| message(*kind, body.as_bytes())));
    sent.extend(
        [message(b'S', b""), texts(["COMMIT", "SELECT SUM(n), 'the end' FROM notes"])].concat(),
    );
    socket.write_all(&sent).unwrap();
    let (mut all, mut is_last) = (Vec::new(), false);
    while let Some((kind, body)) = reply(socket) {
        let body = String::from_utf8_lossy(&body);
        let mut fields = body.split('\0');
        let compared = match kind {
            // What a question cost is no part of the protocol, and settings may be reported at any time.
            b'S' => continue,
            b'N' if body.starts_with("SNOTICE") => continue,
            b'E' | b'N' => fields.find(|field| field.starts_with('C')).unwrap(),
            // The number of columns and the name of the first; tables have other ids.
            b'T' => fields.nth(1).unwrap(),
            _ => &body,
        };
        all.push(format!("{} {}", char::from(kind), compared.replace(char::is_control, "")));
        is_last |= body.ends_with("the end");
        if is_last && kind == b'Z' {
            return all;
        }
    }
    panic!("the session has ended: {messages:?}\n{all:?}")
}

#[test]
fn generated_sequences_get_the_replies_of_a_plain_postgresql() {
    // The check runs these tests a second time with private instances, and only these have a relay.
    let Some(database) = has_postgresql().then(Postgres::start).flatten() else { return };
    let serving = Serving::new();
    let people: i64 = serving.block_on(serving.analyst().query_one(QUESTION, &[])).unwrap().get(0);
    database.ask(&format!("CREATE TABLE subscriber AS SELECT generate_series(1, {people})"));
    let mut plain =
        UnixStream::connect(database.file(&format!("../.s.PGSQL.{}", database.port))).unwrap();
    plain.set_read_timeout(Some(Duration::from_mins(2))).unwrap();
    plain
        .write_all(&startup(&[
            ("user", "quorate"),
            ("database", "postgres"),
            ("application_name", "test"),
        ]))
        .unwrap();
    while reply(&mut plain).unwrap().0 != b'Z' {}
    let options = [
        ("user", "analyst"),
        ("database", "protected"),
        ("quorate.purpose", PURPOSE),
        ("application_name", "test"),
    ];
    let mut relayed = session_with(serving.address, &options).unwrap();
    let (cases, mut answers, mut differences) = (testkit::cases(80, 1_000), 0, Vec::new());
    for seed in (0..).take(cases) {
        let mut messages = Sequence::seeded(seed).messages;
        let expected = replies(&mut plain, &messages);
        answers += expected.iter().filter(|reply| **reply == format!("D {people}")).count();
        if replies(&mut relayed, &messages) == expected {
            continue;
        }
        // The fewest messages that still differ show the cause. A copy must keep its end.
        for at in (0..messages.len()).rev() {
            let fewer = [&messages[..at], &messages[at + 1..]].concat();
            let may_copy = messages.iter().any(|(_, body)| body.contains(COPY));
            if (!may_copy || messages[at].1.contains(COPY) || !b"cfPS".contains(&messages[at].0))
                && messages[at].0 != b'B'
                && replies(&mut relayed, &fewer) != replies(&mut plain, &fewer)
            {
                messages = fewer;
            }
        }
        let shown: Vec<String> = messages
            .iter()
            .map(|(kind, body)| format!("{} {}", char::from(*kind), body.replace('\0', "·")))
            .collect();
        differences.push(format!(
            "seed {seed}: {shown:?}\nrelay {:?}\nplain {:?}",
            replies(&mut relayed, &messages),
            replies(&mut plain, &messages)
        ));
        if differences.len() == 8 {
            break;
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n\n"));
    assert!(2 * answers > cases, "only {answers} questions were answered");
}
