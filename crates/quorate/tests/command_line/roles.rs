//! A property of the program itself: whatever is agreed, approved, frozen, published or withdrawn, by whom and in
//! whatever order, each user gets on every path exactly what a plain model of governance §1, §2 and §6 gives.
//!
//! The paths are commands, PostgreSQL's protocol, Flight SQL, HTTP and the portal. `QUORATE_SEED=N` draws other cases.

#[path = "roles/model.rs"]
mod model;
#[path = "roles/paths.rs"]
mod paths;
#[path = "roles/scene.rs"]
mod scene;

use std::cell::RefCell;
use std::collections::BTreeSet;

use ledger::Record;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

use self::model::{COUNCIL, Decision, Event, Model, Need, SHOP, Terms, USERS, User, Way};
use self::paths::Path;
use self::scene::{PEOPLE, REASON, Scene};
use super::World;

/// Some events, and then some attempts.
type Round = (Vec<Event>, Vec<(User, Path)>);

fn events() -> impl Strategy<Value = Vec<Event>> {
    use Decision::{
        Agreement, Appointment, Freeze, Policy, Publication, Release, Removal, Thaw, Withdrawal,
    };
    let way = || select(&[Way::Command, Way::Portal][..]);
    let partner = || select(&[None, Some(COUNCIL), Some(SHOP)][..]);
    let decision = prop_oneof![
        select(vec![
            Agreement,
            Policy,
            Appointment,
            Removal,
            Publication,
            Publication,
            Release(1),
            Withdrawal(0),
            Withdrawal(1)
        ]),
        partner().prop_map(Freeze),
        partner().prop_map(Thaw),
    ];
    let user = prop_oneof![select(&USERS[..3]), select(&USERS[..])];
    // Without these sequences, a partner would be locked out nearly all the time.
    let officers =
        |what, way, count| USERS[..count].iter().map(move |it| Event::Decide(what, *it, way));
    let agreed =
        (select(&Terms::ALL[..]), way(), 0..=2_usize).prop_map(move |(terms, way, count)| {
            [Event::Edit(terms)].into_iter().chain(officers(Agreement, way, count)).collect()
        });
    let thawed = (partner(), way()).prop_map(move |(it, way)| officers(Thaw(it), way, 2).collect());
    let decided =
        (decision, user, way()).prop_map(|(what, user, way)| vec![Event::Decide(what, user, way)]);
    prop_oneof![2 => agreed, 1 => thawed, 5 => decided]
}

/// Plays a case on a copy of `first`, and notes which paths were open and which closed.
fn play(first: &World, rounds: &[Round], seen: &mut BTreeSet<(Path, bool)>) {
    let (mut scene, mut model) = (Scene::copy_of(first), Model::default());
    for (events, attempts) in rounds {
        for &event in events {
            let (before, entries) = (format!("{model:?}"), scene.records().len());
            let (is_allowed, reply) = (model.apply(event), scene.cause(event));
            assert_eq!(reply.is_given, is_allowed, "{event:?} in {before}: {}", reply.text);
            assert!(
                is_allowed || scene.records().len() == entries,
                "{event:?} was refused and recorded"
            );
        }
        for &(user, path) in attempts {
            attempt(&mut scene, &model, (user, path));
            seen.insert((path, model.may(user, path.need)));
        }
    }
}

/// Sizes of code lists and thresholds, which may lie near the number of people by chance.
static PUBLIC_NUMBERS: std::sync::LazyLock<BTreeSet<usize>> =
    std::sync::LazyLock::new(|| numbers_in(&scene::policy_without_people()).collect());

fn numbers_in(text: &str) -> impl Iterator<Item = usize> {
    let words = text.split(|it: char| !it.is_alphanumeric() && !",.-_+/=".contains(it));
    words.filter_map(|it| it.replace(',', "").trim_end_matches('.').parse().ok())
}

fn attempt(scene: &mut Scene, model: &Model, (user, path): (User, Path)) {
    let (entries, may) = (scene.records().len(), model.may(user, path.need));
    let Some(reply) = scene.take(user, path.route) else { return };
    let case = format!("{user:?} on {path:?} in {model:?}: {:.2000}", reply.text);
    assert!(reply.is_given == may || may && reply.is_absent && path.may_be_absent, "{case}");

    // No reply has an id, and none has a number of people unless its reader may have one.
    assert!(!reply.text.contains("sim-0"), "{case}");
    let may_count =
        may && matches!(path.need, Need::Health | Need::Held | Need::Question | Need::Constant);
    if !may_count && !model.may(user, Need::Table) {
        let mut numbers = numbers_in(&reply.text).filter(|number| !PUBLIC_NUMBERS.contains(number));
        assert_eq!(numbers.find(|it| it.abs_diff(PEOPLE) < 250), None, "{case}");
    }
    // Only staff learn of other partners, and why something was frozen.
    if !user.is_staff() {
        let own =
            |it: &&str| user.partner == Some(*it) || user.partner == Some(SHOP) && *it == COUNCIL;
        assert!(
            [COUNCIL, SHOP, REASON].iter().all(|it| own(it) || !reply.text.contains(it)),
            "{case}"
        );
    }
    // An attempt decides nothing, and the ledger has what it took.
    let (all, name) = (scene.records(), user.partner.unwrap_or("operator"));
    for record in &all[entries..] {
        let is_expected = match record {
            Record::Download(it) => may && it.partner == name,
            Record::Charge(it) => may && path.need == Need::Question && it.partner == name,
            Record::Publication(_) => may && path.need == Need::Question,
            _ => false,
        };
        assert!(is_expected, "{record:?} by {case}");
    }
    if let (Need::File(at), true) = (path.need, may) {
        let release = &scene.releases[at];
        let is_own = |it: &Record| matches!(it, Record::Download(it) if it.partner == name && it.release == *release);
        assert!(all.iter().any(is_own), "no download is recorded: {case}");
    }
}

/// Runs so many cases of so many rounds and attempts; returns the paths that were tried, and whether they were open.
fn check(first: &World, cases: u32, (rounds, attempts): (usize, usize)) -> BTreeSet<(Path, bool)> {
    let seed: u64 = std::env::var("QUORATE_SEED").map_or(1, |it| it.parse().unwrap());
    let chance =
        TestRng::from_seed(RngAlgorithm::ChaCha, blake3::hash(&seed.to_le_bytes()).as_bytes());
    let config =
        Config { cases, max_shrink_time: 20_000, failure_persistence: None, ..Config::default() };
    let attempt = (select(&USERS[..]), select(paths::all()));
    let case = vec((events(), vec(attempt, 0..=2 * attempts)), 1..=2 * rounds);
    let seen = RefCell::default();
    let outcome = TestRunner::new_with_rng(config, chance).run(&case, |rounds| {
        play(first, &rounds, &mut seen.borrow_mut());
        Ok(())
    });
    assert!(outcome.is_ok(), "QUORATE_SEED={seed}: {outcome:?}");
    seen.into_inner()
}

#[test]
fn no_path_gives_a_role_what_its_row_forbids() {
    let first = scene::first();
    paths::check_complete(&Scene::copy_of(&first));
    check(&first, 2, (5, 10));
}

#[test]
#[ignore = "takes minutes: cargo xtask check --slow --step roles"]
#[expect(clippy::print_stdout, reason = "the slow check records it")]
fn every_user_on_every_path_and_many_more_cases() {
    const CASES: u32 = 24;
    let (first, paths) = (scene::first(), paths::all());
    let all: Vec<_> = USERS.iter().flat_map(|user| paths.iter().map(|it| (*user, *it))).collect();
    let mut seen = check(&first, CASES, (8, 12));
    let published = Event::Decide(Decision::Publication, USERS[0], Way::Portal);
    let frozen = Event::Decide(Decision::Freeze(None), USERS[0], Way::Portal);
    let rounds = [vec![], vec![published], vec![frozen]].map(|it| (it, all.clone()));
    play(&first, &rounds, &mut seen);
    for path in &paths {
        let is_ever = |is_open| seen.contains(&(*path, is_open));
        assert!(is_ever(true) || path.need == Need::Never, "{path:?} was never open");
        assert!(
            is_ever(false) || matches!(path.need, Need::Nothing | Need::Constant),
            "{path:?} was never closed"
        );
    }
    println!(
        "{} users on {} paths: all pairs in 3 states, and {CASES} generated cases",
        USERS.len(),
        paths.len()
    );
}
