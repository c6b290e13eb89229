//! Quantises response times that depend on rows to ticks, so that they reveal little about the rows.
//!
//! Source: privacy model §12 (timing).

use std::time::{Duration, Instant};

use super::Service;

/// 250 ms: charges for counts, fresh answers and their failures are quantised to multiples of this.
const TICK: Duration = Duration::from_millis(250);

/// The next tick of an operation that started at `begun`.
fn next(begun: Instant, now: Instant) -> Instant {
    let ticks = now.saturating_duration_since(begun).as_nanos() / TICK.as_nanos() + 1;
    begun + TICK.saturating_mul(u32::try_from(ticks).unwrap_or(u32::MAX))
}

/// Waits until the next tick after the start: a server or a command paces its [`Run`](engine::run::Run) with this.
pub fn pace(begun: Instant) {
    let now = Instant::now();
    std::thread::sleep(next(begun, now).saturating_duration_since(now));
}

impl Service {
    /// Waits until the end of an operation that started at `begun` may become visible.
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
