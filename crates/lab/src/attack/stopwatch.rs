//! Does a hidden cell hold hundreds of people, or nobody? From the time, the size and the headers of responses.
//!
//! (1) A partner asks over PostgreSQL's protocol, Flight SQL and HTTP, in random order, about an hour with people and an
//! hour without, at an accuracy that hides both. (2) One score is the time, in whichever direction works better; another
//! is the vote of the earlier responses that are nearest in time and size. (3) The files of releases are fetched: a tag
//! or a time must say nothing but the file's contents and its minute. (4) Hidden rows must have the same place and
//! size, whether their cells are empty or not; where a file has no hidden rows, the code lists must be the same.
//! An answer takes two ticks, so several servers are asked at once, each one question at a time.
//! Source: Haeberlen, Pierce & Narayan 2011, §3 (timing, state and budget channels).

use std::collections::BTreeSet;
use std::hint::black_box;
use std::thread;
use std::time::Instant;

use support::float;

use super::definition::Attack;
use crate::curve::{Curve, Guess};
use crate::engine::{Engine, FileRow, Observed, Protocol, Server, Source, Timed};
use crate::game::{Game, Layer, Measure, Wanted, coins};
use crate::guarantee::Guarantee;
use crate::interval::Interval;
use crate::noise::{Lab, LabError, Noise};

pub(super) const ATTACK: Attack = Attack {
    name: "stopwatch",
    about: "does a hidden cell hold people? From the time, size and headers of responses",
    source: "Haeberlen, Pierce & Narayan 2011",
    play,
};

/// The people of the full cell, about.
const PEOPLE: usize = 400;

/// The accuracy asked for, in people: its threshold is far above the full cell.
const WITHIN: u32 = 5_000;

/// How many earlier responses vote.
const NEIGHBOURS: usize = 5;

/// One question with its response.
#[derive(Clone, Copy)]
struct Round {
    protocol: Protocol,
    is_full: bool,
    seen: Observed,
}

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let engine = lab.engine()?;
    let month = engine.month()?;
    if let Some((Source::Product(product), _)) = engine.released.first() {
        match month.release(product, &engine.town) {
            // It is not on this month's calendar.
            Ok(_) | Err(LabError::Refused(_)) => {}
            Err(cause) => return Err(cause),
        }
    }
    let server = Server::start(month, 1)?;
    let mut games = Vec::new();
    if lab.answer("the timing of responses")?.is_some() {
        games.push(responses(lab, engine, &server)?);
    }
    match files(&server)? {
        Some(game) => games.push(game),
        None => lab.leave_out("the check of tags and times of files", "no product is due"),
    }
    let residents = Source::Product("residents".to_owned());
    match engine.first(&residents) {
        Some(one) => {
            let flipped = engine.load_town(&engine.town.flipped(), 0)?;
            let other = engine.release(&flipped, &residents)?;
            let has_same_lists = one.code_lists == other.code_lists;
            games.push(hidden_rows(&one.rows, &other.rows, has_same_lists));
        }
        None => lab.leave_out("the comparison of hidden rows", "`residents` cannot be attacked"),
    }
    Ok(games.into_iter().map(|it| it.on(Layer::Policy)).collect())
}

/// Asks `first` and further servers at once, each so many pairs of questions on each protocol.
fn ask_all(
    lab: &Lab<'_>,
    engine: &Engine,
    first: &Server,
    (servers, pairs): (usize, usize),
) -> Result<Vec<Round>, LabError> {
    let further = (1..servers).map(|_| Server::start(engine.month()?, 1));
    let further = further.collect::<Result<Vec<_>, _>>()?;
    let mut rng = lab.rng(ATTACK.name);
    thread::scope(|scope| {
        let mut askers = Vec::new();
        for server in further.iter().chain([first]) {
            let both = Protocol::ALL.map(|it| [(it, false), (it, true)]);
            let mut order = both.as_flattened().repeat(pairs);
            rng.shuffle(&mut order);
            askers.push(scope.spawn(move || ask(server, &order)));
        }
        let rounds = askers
            .into_iter()
            .map(|it| it.join().unwrap_or_else(|cause| std::panic::resume_unwind(cause)));
        Ok(rounds.collect::<Result<Vec<_>, _>>()?.concat())
    })
}

fn ask(server: &Server, order: &[(Protocol, bool)]) -> Result<Vec<Round>, LabError> {
    let mut partner = Timed::log_in(server, WITHIN)?;
    let mut round = |&(protocol, is_full): &(Protocol, bool)| {
        let sql = format!(
            "SELECT COUNT(DISTINCT subscriber_id) FROM presence WHERE area = 'ZZ1' AND hour = {}",
            if is_full { 10 } else { 23 }
        );
        Ok::<_, LabError>(Round { protocol, is_full, seen: partner.ask(protocol, &sql)? })
    };
    // The first answer starts the server's workers.
    round(&(Protocol::Http, false))?;
    order.iter().map(round).collect()
}

fn responses(lab: &mut Lab<'_>, engine: &Engine, server: &Server) -> Result<Game, LabError> {
    // 16 · 64 pairs on each protocol put its limits within 0.05 of the result.
    let (servers, pairs) = (lab.rounds(16, 3), lab.rounds(64, 5));
    let world = format!(
        "{} questions over three protocols, about a hidden cell that is full or empty",
        2 * Protocol::ALL.len() * servers * pairs
    );
    let mut game = Game::new("Does the hidden cell hold people?", world, Measure::ToldApart, 1);
    game.unprotected("time of a count that has no ticks", unpaced(lab)?, 0.95);
    let rounds = &ask_all(lab, engine, server, (servers, pairs))?;
    let nothing = Guarantee::Gaussian { mu: 0.0 };
    let mut votes = Vec::new();
    for protocol in Protocol::ALL {
        let own: Vec<Round> = rounds.iter().filter(|it| it.protocol == protocol).copied().collect();
        game.protected(&format!("time over {}", protocol.name()), by_time(&own), nothing);
        votes.extend(by_neighbours(&own));
    }
    game.protected("time over all three", by_time(rounds), nothing);
    game.protected("time and size over all three", Curve::of(&votes), nothing);
    let mut rng = lab.rng("other coins");
    let others: Vec<Guess> = votes.iter().map(|it| Guess { heads: rng.bool(), ..*it }).collect();
    game.control("the same, about other coins", Curve::of(&others));
    Ok(game)
}

/// The better of "slow means full" and "fast means full".
fn by_time(rounds: &[Round]) -> Curve {
    let mut times: Vec<f64> = rounds.iter().map(|it| it.seen.took.as_secs_f64()).collect();
    times.sort_by(f64::total_cmp);
    let median = times.get(times.len() / 2).copied().unwrap_or_default();
    let curve = |sign: f64| {
        let score = |it: &Round| sign * (it.seen.took.as_secs_f64() - median);
        let guess = |it: &Round| Guess { target: 0, heads: it.is_full, score: score(it) };
        Curve::of(&rounds.iter().map(guess).collect::<Vec<_>>())
    };
    if curve(1.0).auc.value < 0.5 { curve(-1.0) } else { curve(1.0) }
}

/// Each round's guess by earlier rounds alone, so that no score has seen its own coin. A byte weighs as much as a tick.
fn by_neighbours(rounds: &[Round]) -> Vec<Guess> {
    let guess = |(at, own): (usize, &Round)| {
        let distance = |it: &Round| {
            let (time, bytes) = (it.seen.took, it.seen.bytes);
            4.0 * time.abs_diff(own.seen.took).as_secs_f64() + float(bytes.abs_diff(own.seen.bytes))
        };
        let mut earlier: Vec<_> =
            rounds[..at].iter().map(|it| (distance(it), it.is_full)).collect();
        earlier.sort_by(|one, other| one.0.total_cmp(&other.0));
        let votes = earlier.iter().take(NEIGHBOURS).map(|it| if it.1 { 1.0 } else { -1.0 });
        Guess { target: 0, heads: own.is_full, score: votes.sum() }
    };
    rounds.iter().enumerate().map(guess).collect()
}

/// The stopwatch on a count that does some work for each person, and answers at once.
fn unpaced(lab: &mut Lab<'_>) -> Result<Curve, LabError> {
    let noise = Noise::new(1, "0.05")?;
    let mut took = |is_full: bool| {
        let begun = Instant::now();
        black_box(lab.noisy(noise, &vec![1; if is_full { PEOPLE } else { 0 }])?);
        Ok::<_, LabError>(begun.elapsed().as_secs_f64())
    };
    let half = took(true)?.min(took(true)?) / 2.0;
    coins(1, 2_000, |_, is_full| Ok(took(is_full)? - half))
}

fn files(server: &Server) -> Result<Option<Game>, LabError> {
    let paths = server.files()?;
    let mut telling = 0;
    for path in &paths {
        let file = server.get(path)?.answered()?;
        let digest = format!("\"{}\"", blake3::hash(&file.body));
        let tag_tells = file.header("etag").is_some_and(|it| it != digest);
        let time_tells = file.header("last-modified").is_some_and(|it| !it.ends_with(":00 GMT"));
        telling += usize::from(tag_tells || time_tells);
    }
    let question =
        "How many files have a tag or time that says more than their contents and minute?";
    let world = format!("the {} files of a release, over HTTP", paths.len());
    let mut game = Game::new(question, world, Measure::Share, paths.len());
    let share = Interval::of_share(float(telling), float(paths.len()));
    game.share("the server", share, Wanted::AtMost(0.0));
    Ok((!paths.is_empty()).then_some(game))
}

/// The rows of two releases, where each hamlet cell is empty in one and not in the other.
///
/// Noise decides whether a large cell is published, and a file may have rows for published cells alone. So a cell that
/// only one release publishes is left out of both. For example, the rows A, B, C and A, C agree if B is published, and
/// differ if B is hidden.
fn hidden_rows(one: &[FileRow], other: &[FileRow], has_same_lists: bool) -> Game {
    fn published(rows: &[FileRow]) -> BTreeSet<&str> {
        rows.iter().filter(|row| row.hidden.is_none()).map(|row| row.cell.as_str()).collect()
    }
    let question =
        "How many rows of a file tell by their place or size whether a hidden cell is empty?";
    let world = "two towns; each hamlet cell is empty in exactly one of them".to_owned();
    let by_noise = &published(one) ^ &published(other);
    let [one, other] = [one, other].map(|rows| -> Vec<&FileRow> {
        rows.iter().filter(|row| !by_noise.contains(row.cell.as_str())).collect()
    });
    // The code lists count as one more row.
    let rows = one.len().max(other.len()) + 1;
    let alike = one.iter().zip(&other).filter(|(one, other)| one == other).count();
    let telling = rows - alike - usize::from(has_same_lists);
    let mut game = Game::new(question, world, Measure::Share, rows);
    let share = Interval::of_share(float(telling), float(rows));
    game.share("product residents", share, Wanted::AtMost(0.0));
    game
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    /// Responses after two ticks and up to 20 ms, to which a full cell adds milliseconds and bytes.
    fn rounds(slower: u64, longer: usize) -> Vec<Round> {
        let mut rng = fastrand::Rng::with_seed(1);
        let round = |_| {
            let is_full = rng.bool();
            let took = Duration::from_micros(
                rng.u64(500_000..520_000) + 1_000 * slower * u64::from(is_full),
            );
            let bytes = rng.usize(300..302) + 2 * longer * usize::from(is_full);
            Round { protocol: Protocol::Http, is_full, seen: Observed { took, bytes } }
        };
        (0..2_100).map(round).collect()
    }

    /// A row is written as its cell, and a hidden one has its marker after a colon.
    fn agree(one: &[&str], other: &[&str], has_same_lists: bool) -> bool {
        let row = |text: &&str| {
            let mut parts = text.split(':').map(str::to_owned);
            FileRow { cell: parts.next().unwrap(), hidden: parts.next() }
        };
        let [one, other] = [one, other].map(|rows| rows.iter().map(row).collect::<Vec<_>>());
        hidden_rows(&one, &other, has_same_lists).rows[0].verdict.is_good()
    }

    #[test]
    fn a_hidden_row_that_is_missing_moved_or_marked_is_noticed() {
        let all = ["a", "b:[c]", "c"];
        assert!(agree(&all, &["a:[c]", "b:[c]", "c"], true));
        assert!(!agree(&all, &["a", "c"], true) && !agree(&all, &["a", "c", "b:[c]"], true));
        assert!(!agree(&all, &["a", "b:[z]", "c"], true));
    }

    #[test]
    fn files_of_published_cells_may_differ_by_noise_but_their_code_lists_may_not() {
        assert!(agree(&["a", "b", "d", "e"], &["a", "c", "d"], true));
        assert!(!agree(&["a", "d"], &["d", "a"], true));
        assert!(!agree(&["a", "d"], &["a", "d"], false));
    }

    #[test]
    fn two_milliseconds_or_two_bytes_are_noticed_and_nothing_is_not() {
        let by_both = |rounds: &[Round]| Curve::of(&by_neighbours(rounds)).auc;
        let same = rounds(0, 0);
        for found in [by_time(&same).auc, by_both(&same)] {
            assert!(found.holds(0.5) && found.high - found.low < 0.1, "{found:?}");
        }
        assert!(by_time(&rounds(2, 0)).auc.low > 0.5);
        assert!(by_both(&rounds(0, 1)).low > 0.95);
    }
}
