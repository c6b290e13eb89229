//! Copies of the ledger's folder that are put back at any moment, between and amid crashes.
//!
//! Invariants of every simulation: draws never exceed the period's budget, no charge id is issued twice, and work can
//! always resume. A failure prints the command that reproduces it.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use privacy::Budget;

use super::Restored;
use crate::charge::{ChargeRequest, Ledger};
use crate::checkpoint::CheckpointSigner;
use crate::disk::{Disk, Fault, Patience, Power, SimulatedDisk, Trouble, repeat, seeds};
use crate::entry::PlanHash;
use crate::error::LedgerError;

const AT: &str = "2026-11-01T00:00:00Z";
const DIR: &str = "data/ledger";
const ANCHOR: &str = "keys/anchor";
const FILES: [&str; 2] = ["data/ledger/entries.log", "data/ledger/checkpoint"];
/// A period allows six charges.
const MOST: usize = 6;

fn rho(text: &str) -> Budget {
    Budget { rho: text.parse().unwrap(), ..Budget::ZERO }
}

struct World {
    disk: SimulatedDisk,
    /// The names of charges that something was drawn for.
    drawn: BTreeSet<String>,
    copies: Vec<SavedFolder>,
    /// Counts the copies that were put back, since each starts another history.
    history: usize,
    /// The copy whose entries were last put back, if the checkpoint beside them was of another history.
    mixed_copy: Option<usize>,
    wrong: Option<String>,
}

struct SavedFolder {
    entries: Vec<u8>,
    checkpoint: Vec<u8>,
    history: usize,
}

impl World {
    fn signer() -> CheckpointSigner {
        CheckpointSigner::new("crash", &[5; 32]).unwrap()
    }

    /// Charges twice and draws for it.
    fn live(&mut self, trouble: Option<Trouble>) -> Result<(), LedgerError> {
        self.disk.restart(trouble);
        let (dir, anchor) = (Path::new(DIR), Path::new(ANCHOR));
        let disk = Arc::new(self.disk.clone());
        let mut ledger = Ledger::open_on(disk, dir, anchor, Self::signer(), Patience::None)?;
        for _ in 0..2 {
            let request = ChargeRequest {
                strata: None,
                plan: PlanHash([1; 32]),
                subject: "residents".into(),
                period: "2026-10".to_owned(),
                snapshot: "s".to_owned(),
                partner: "operator".to_owned(),
                cost: rho("0.01"),
                caps: rho("0.06"),
            };
            let Ok(receipt) = ledger.charge(request, AT) else { continue };
            let charge = receipt.open(&PlanHash([1; 32])).unwrap().to_string();
            if !self.drawn.insert(charge.clone()) {
                self.wrong.get_or_insert(format!("{charge} was given twice"));
            }
        }
        Ok(())
    }

    /// Keeps a copy of the folder as it is.
    fn copy(&mut self) {
        self.disk.restart(None);
        if let [Ok(entries), Ok(checkpoint)] = FILES.map(|it| self.disk.read(Path::new(it))) {
            self.copies.push(SavedFolder { entries, checkpoint, history: self.history });
        }
    }

    /// Puts a copy back; the two files may be of two moments, as of a folder that was in use.
    fn put_back(&mut self, entries: usize, checkpoint: usize) {
        self.disk.restart(None);
        self.history += 1;
        let is_mixed = self.copies[entries].history != self.copies[checkpoint].history;
        self.mixed_copy = is_mixed.then_some(entries);
        let bytes = [&self.copies[entries].entries, &self.copies[checkpoint].checkpoint];
        for (path, bytes) in FILES.map(Path::new).into_iter().zip(bytes) {
            self.disk.write(path, bytes).unwrap();
            self.disk.sync(path).unwrap();
        }
    }

    fn go_on(&self, trouble: Option<Trouble>) -> Result<(), LedgerError> {
        self.disk.restart(trouble);
        let restored = Restored { reason: "a test", month: "2026-10", count_all: false };
        let place = (Path::new(DIR), Path::new(ANCHOR));
        let go_on = |restored| {
            let disk = Arc::new(self.disk.clone());
            Ledger::restore_on(disk, place, Self::signer(), restored, AT).map(drop)
        };
        match go_on(restored) {
            Err(LedgerError::Unbounded(_)) => go_on(Restored { count_all: true, ..restored }),
            done => done,
        }
    }
}

/// Some lives, copies and restorations that grow from `seed`; what went wrong, if anything.
fn simulate(seed: u64) -> Option<String> {
    let mut chance = fastrand::Rng::with_seed(seed);
    let disk = SimulatedDisk::new(seed);
    let mut world = World {
        disk,
        drawn: BTreeSet::new(),
        copies: Vec::new(),
        history: 0,
        mixed_copy: None,
        wrong: None,
    };
    for _ in 0..chance.usize(2..9) {
        let trouble = chance.bool().then(|| {
            let fault = [Fault::Undone, Fault::Half, Fault::Done][chance.usize(0..3)];
            Trouble::Killed(chance.usize(0..60), fault)
        });
        match chance.u8(0..4) {
            0 => world.copy(),
            1 if !world.copies.is_empty() => {
                let entries = chance.usize(0..world.copies.len());
                world.put_back(entries, chance.usize(entries..world.copies.len()));
                drop(world.go_on(trouble));
            }
            _ => drop(world.live(trouble)),
        }
        world.disk.end(if chance.bool() { Power::Lost } else { Power::Stays });
    }
    if world.live(None).is_err() {
        let mut resumed = world.go_on(None);
        // The checkpoint of another history rightly reads as a changed ledger. Then the error's remedy must work.
        if let (Err(LedgerError::Lie { .. }), Some(copy)) = (&resumed, world.mixed_copy) {
            world.put_back(copy, copy);
            resumed = world.go_on(None);
        }
        if let Err(cause) = resumed {
            return Some(format!("there is no way on: {cause}"));
        }
        if let Err(cause) = world.live(None) {
            return Some(format!("it does not open after all: {cause}"));
        }
    }
    let draws = world.drawn.len();
    if draws > MOST {
        return Some(format!("{draws} draws where {MOST} are allowed"));
    }
    world.wrong
}

#[test]
fn no_budget_comes_back_with_a_restored_copy() {
    for seed in seeds(0..3_000) {
        assert_eq!(simulate(seed), None, "{}", repeat("ledger", seed));
    }
}

#[test]
fn a_whole_copy_resumes_the_work_after_files_of_two_histories_were_refused() {
    const SEED_OF_TWO_HISTORIES: u64 = 12_749;
    assert_eq!(simulate(SEED_OF_TWO_HISTORIES), None);
}

#[test]
fn a_restoration_that_was_cut_short_resumes_beside_a_checkpoint_that_was_ahead() {
    const SEED_OF_A_CUT_RESTORATION: u64 = 16_819;
    assert_eq!(simulate(SEED_OF_A_CUT_RESTORATION), None);
}
