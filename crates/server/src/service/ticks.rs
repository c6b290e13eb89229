//! When the end of something may be seen whose time hangs on rows: at ticks, so that it tells little of them.
//!
//! Source: privacy model §12 (timing).

use std::time::{Duration, Instant};

use super::Service;

/// 250 ms: counts are charged, and fresh answers and failures of them told, at multiples of it.
const TICK: Duration = Duration::from_millis(250);

/// The next tick of what began then.
fn next(begun: Instant, now: Instant) -> Instant {
    let ticks = now.saturating_duration_since(begun).as_nanos() / TICK.as_nanos() + 1;
    begun + TICK.saturating_mul(u32::try_from(ticks).unwrap_or(u32::MAX))
}

/// Waits until the next tick of what began then: how a server or a command has its [`Run`](engine::run::Run) paced.
pub fn pace(begun: Instant) {
    let now = Instant::now();
    std::thread::sleep(next(begun, now).saturating_duration_since(now));
}

impl Service {
    /// Waits until the end of what began then may be seen.
    pub(super) async fn paced(&'static self, begun: Instant) {
        drop(tokio::task::spawn_blocking(move || (self.run.pace)(begun)).await);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whatever_took_less_than_a_tick_took_a_tick() {
        let begun = Instant::now();
        for (took, seen) in
            [(0, 250), (1, 250), (249, 250), (250, 500), (251, 500), (9_999, 10_000)]
        {
            let tick = next(begun, begun + Duration::from_millis(took));
            assert_eq!(tick - begun, Duration::from_millis(seen));
        }
    }
}
