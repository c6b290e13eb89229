//! The promises hold where features meet: seeded sequences of an operator's steps, against a small model.
//!
//! Read in this order: `step` (what can happen), `model` (what is promised), `sequence` (which steps a seed takes), `life`
//! (the same steps in the program) and `checks`. `QUORATE_SEED` chooses other sequences, as in `7` or `7,8`, and
//! `QUORATE_PROGRAM` another program. A sequence goes on after a broken promise, and reports them all.

#[path = "promises/checks.rs"]
mod checks;
#[path = "promises/files.rs"]
mod files;
#[path = "promises/life.rs"]
mod life;
#[path = "promises/model.rs"]
mod model;
#[path = "promises/sequence.rs"]
mod sequence;
#[path = "promises/step.rs"]
mod step;
#[path = "promises/town.rs"]
mod town;

use std::collections::BTreeSet;

use super::Postgres;
use life::Life;
use sequence::{Sequence, all_hazards};
use town::Town;

/// Seeds whose sequences meet every hazard between them.
const SAMPLE: [u64; 2] = [84_834, 268_028];

#[test]
fn no_sequence_of_steps_counts_the_excluded_changes_a_repeat_or_shows_what_is_closed() {
    if !testkit::has("faketime") {
        return;
    }
    let seeds: Vec<u64> = match std::env::var("QUORATE_SEED") {
        Ok(seeds) => seeds.split(',').map(|seed| seed.parse().unwrap()).collect(),
        Err(_) => testkit::cases(SAMPLE.into(), (0..30).chain(SAMPLE).collect()),
    };
    // A life mostly waits for its answers, whose times are rounded up.
    let mut stories = Vec::new();
    for together in seeds.chunks(SAMPLE.len()) {
        std::thread::scope(|scope| {
            let lives: Vec<_> =
                together.iter().map(|seed| scope.spawn(|| story_if_broken(*seed))).collect();
            stories.extend(lives.into_iter().filter_map(|life| life.join().unwrap()));
        });
    }
    assert!(stories.is_empty(), "{}", stories.join("\n\n"));
}

fn story_if_broken(seed: u64) -> Option<String> {
    let mut life = Life::new(Town::new(Postgres::start()?));
    for step in Sequence::of(seed).steps {
        life.take(step);
    }
    life.story.push("At the end".to_owned());
    life.check_all_counts();
    life.check_people();
    life.refresh_mirror();
    life.check_unsure_restore();
    (!life.broken.is_empty()).then(|| format!("QUORATE_SEED={seed}\n{}", life.story.join("\n")))
}

/// After a change of `sequence.rs`, the sample needs other seeds.
#[test]
fn the_sample_meets_every_hazard() {
    let met: BTreeSet<_> = SAMPLE.into_iter().flat_map(|seed| Sequence::of(seed).hazards).collect();
    assert_eq!(&all_hazards() - &met, BTreeSet::new());
}
