//! Clients that people use and clients that mean no good, at once, against a served instance on loopback.
//!
//! `cargo xtask hostile` makes the instance and runs it: PROGRAM FOLDER SECONDS HONEST [KIND…]. It holds when each honest
//! statement was answered in its time, the server's memory stayed under its limit, and the ledger has what was paid for.

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    clippy::print_stdout,
    clippy::print_stderr,
    reason = "it tells what it finds, and why it cannot"
)]

mod attacks;
mod honest;
#[path = "../../server/tests/protocols/raw.rs"]
#[expect(dead_code, reason = "tests use the rest")]
mod raw;
mod served;

use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use ledger::State;
use vault::instance::Instance;

use self::honest::Answered;
use self::served::Served;

/// Clients that mean no good.
const HOSTILE: usize = 50;

/// 4 GB: what the server and its own processes may take.
const MEMORY_MOST: u64 = 4_000_000_000;

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [program, folder, seconds, honest, kinds @ ..] = arguments.as_slice() else {
        panic!("PROGRAM FOLDER SECONDS HONEST [KIND…]");
    };
    let instance = Instance::open(Path::new(folder)).unwrap();
    let honest = honest.parse().unwrap();
    served::people(&instance, honest);
    let served = Served::new(Path::new(program), Path::new(folder));
    let time = Duration::from_secs(seconds.parse().unwrap());
    let kinds: Vec<_> = attacks::ALL
        .iter()
        .filter(|it| kinds.is_empty() || kinds.iter().any(|own| own == it.0))
        .collect();
    let done = AtomicBool::new(false);
    let (answered, turns, memory, lives) = std::thread::scope(|scope| {
        let (say, said) = std::sync::mpsc::channel();
        for at in 0..honest {
            let (served, done, say) = (&served, &done, say.clone());
            scope.spawn(move || honest::live(served, at, done, &say));
        }
        drop(say);
        let hostile: Vec<_> = (0..HOSTILE)
            .map(|it| {
                let (served, done, kind) = (&served, &done, kinds[it % kinds.len()]);
                scope.spawn(move || (kind.0, attacks::attack(served, kind, it, done)))
            })
            .collect();
        let (begun, mut memory, mut answered) = (Instant::now(), 0, Vec::<Answered>::new());
        let mut told = 0;
        for second in 1.. {
            let next = begun + Duration::from_secs(second);
            while let Ok(it) = said.recv_timeout(next.saturating_duration_since(Instant::now())) {
                answered.push(it);
            }
            if second % 30 == 0 {
                memory = memory.max(served.memory());
                let wrong = answered.iter().filter(|it| it.wrong.is_some()).count();
                let (all, memory) = (answered.len(), memory / 1_000_000);
                let slowest = answered[told..].iter().map(|it| it.took).max().unwrap_or_default();
                told = all;
                eprintln!(
                    "{second} s: {all} honest statements, {wrong} failed; the slowest since took {} ms; at most {memory} MB",
                    slowest.as_millis()
                );
            }
            if begun.elapsed() >= time {
                break;
            }
        }
        done.store(true, Ordering::Release);
        answered.extend(said);
        let lives = served.lives();
        // Those who mean no good would wait for what they asked.
        served.end();
        let turns: Vec<_> = hostile.into_iter().map(|it| it.join().unwrap()).collect();
        (answered, turns, memory, lives)
    });

    let mut holds = honest::tell(&answered) && lives;
    println!("\n| hostile | clients | turns |\n|---|---|---|");
    for (name, ..) in &kinds {
        let own = turns.iter().filter(|it| it.0 == *name);
        println!("| {name} | {} | {} |", own.clone().count(), own.map(|it| it.1).sum::<u64>());
    }
    let charges = engine::run::read_ledger(&instance).unwrap().charges();
    let asked = charges.iter().filter(|it| it.charge.partner.starts_with("honest"));
    let (asked, others) =
        (asked.count(), charges.iter().filter(|it| it.charge.partner == "mallory").count());
    let abandoned = charges.iter().filter(|it| matches!(it.state, State::Abandoned)).count();
    let paid = answered.iter().filter(|it| it.charged).count();
    let exact = asked == paid && others == 0 && abandoned == 0;
    holds &= exact && memory <= MEMORY_MOST;
    println!(
        "\nServer: {}; at most {} MB of {} MB. Ledger: {asked} questions charged, {paid} told so, {abandoned} \
         abandoned, {others} of hostile clients: {}.",
        if lives { "lives" } else { "ENDED" },
        memory / 1_000_000,
        MEMORY_MOST / 1_000_000,
        if exact { "exact" } else { "NOT exact" },
    );
    if !holds {
        std::process::exit(1);
    }
}
