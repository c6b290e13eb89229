//! Limits on all workers together. If they hold too much memory, the largest one ends; a long computation gets a lower
//! priority.
//!
//! The system enforces each worker's own limit (`worker.rs`). Several workers near that limit at once would exceed the
//! server's documented memory use.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use crate::limits::process::{comes_last, computed, held};

/// 2 GB: the memory limit for all workers together.
const MOST: u64 = 2_000_000_000;

/// 100 ms: how often memory is checked while a statement is computed.
const LOOK: Duration = Duration::from_millis(100);

/// 5 s of processor time: how long a statement runs at the same priority as others.
const QUICK: Duration = Duration::from_secs(5);

/// 3 s of wall-clock time: how long a statement may keep its slot.
const PLACE: Duration = Duration::from_secs(3);

/// The memory of each worker, by process id.
#[derive(Clone, Default)]
pub struct Together(Arc<Mutex<BTreeMap<u32, u64>>>);

/// The part of one worker, as long as it lives.
pub struct Part {
    all: Together,
    process: u32,
    has_yielded: AtomicBool,
}

impl Together {
    fn lock(&self) -> MutexGuard<'_, BTreeMap<u32, u64>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The part of a worker that was started.
    pub fn part(&self, process: u32) -> Part {
        Part { all: self.clone(), process, has_yielded: AtomicBool::new(false) }
    }
}

impl Part {
    /// Completes when all workers hold too much memory and this one the most, or when too many run long. `idle` ends
    /// the idle workers; `beside` releases this worker's slot to others.
    pub async fn is_too_much(&self, idle: impl Fn(), beside: impl Fn() -> bool) {
        let before = computed(self.process).unwrap_or_default();
        let (begun, mut has_place) = (Instant::now(), true);
        loop {
            tokio::time::sleep(LOOK).await;
            if has_place && begun.elapsed() > PLACE {
                if !beside() {
                    return;
                }
                has_place = false;
            }
            if !self.has_yielded()
                && computed(self.process).is_some_and(|it| it.saturating_sub(before) > QUICK)
            {
                comes_last(self.process);
                self.has_yielded.store(true, Ordering::Release);
            }
            // If the system does not report memory, each worker's own limit still applies.
            let Some(bytes) = held(self.process) else { continue };
            if self.is_most(bytes) {
                idle();
                if self.is_most(bytes) {
                    return;
                }
            }
        }
    }

    /// Whether its priority was lowered, which makes it useless for the next statement.
    pub fn has_yielded(&self) -> bool {
        self.has_yielded.load(Ordering::Acquire)
    }

    /// Whether all workers hold too much memory, and none more than this one, which now holds `bytes`.
    fn is_most(&self, bytes: u64) -> bool {
        let mut all = self.all.lock();
        all.insert(self.process, bytes);
        all.values().sum::<u64>() > MOST && all.values().all(|it| *it <= bytes)
    }
}

impl Drop for Part {
    fn drop(&mut self) {
        self.all.lock().remove(&self.process);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whoever_holds_most_ends_when_it_is_too_much() {
        let all = Together::default();
        let [small, large, later] = [1, 2, 3].map(|it| all.part(it));
        assert!(!small.is_most(600_000_000));
        assert!(!large.is_most(1_300_000_000), "together it is no more than they may");
        assert!(!later.is_most(200_000_000), "others hold more");
        assert!(large.is_most(1_300_000_000));
        drop(large);
        assert!(!small.is_most(600_000_000));
    }
}
