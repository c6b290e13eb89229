//! Reports threads that panicked on a client's input: on standard error, at most twice a minute.
//!
//! A panic message may contain a row, so only its location is reported.

use std::panic::PanicHookInfo;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use crate::output::Output;

/// A minute: how long panics are counted before they are reported.
const MINUTE: Duration = Duration::from_mins(1);

/// The stops of the minute that runs.
#[derive(Default)]
struct Stops {
    reported: Option<Instant>,
    more: u64,
}

/// What to do about one stop.
#[derive(Debug, PartialEq, Eq)]
enum Report {
    /// Where it was, at once.
    Now,
    /// How many there were, after so long.
    After(Duration),
    /// It is counted.
    Nothing,
}

static STOPS: Mutex<Stops> = Mutex::new(Stops { reported: None, more: 0 });

/// Reports panics from now on.
pub fn watch() {
    std::panic::set_hook(Box::new(hook));
}

fn hook(stopped: &PanicHookInfo<'_>) {
    match lock(|it| it.met(Instant::now())) {
        Report::Now => match stopped.location() {
            Some(place) => Output::note(&format!("stopped at {place}")),
            None => Output::note("stopped"),
        },
        Report::After(rest) => {
            std::thread::spawn(move || {
                std::thread::sleep(rest);
                let more = lock(|it| std::mem::take(&mut it.more));
                Output::note(&format!("stopped {more} more times within a minute"));
            });
        }
        Report::Nothing => {}
    }
}

fn lock<T>(what: impl FnOnce(&mut Stops) -> T) -> T {
    what(&mut STOPS.lock().unwrap_or_else(PoisonError::into_inner))
}

impl Stops {
    fn met(&mut self, now: Instant) -> Report {
        let rest = self.reported.and_then(|it| MINUTE.checked_sub(now.duration_since(it)));
        match rest.filter(|it| !it.is_zero()) {
            None => {
                self.reported = Some(now);
                Report::Now
            }
            Some(rest) => {
                self.more += 1;
                if self.more == 1 { Report::After(rest) } else { Report::Nothing }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn noise_has_two_lines_a_minute_and_every_stop_is_counted() {
        let (mut stops, begun) = (Stops::default(), Instant::now());
        let at = |second| begun + Duration::from_secs(second);
        assert_eq!(stops.met(at(0)), Report::Now);
        assert_eq!(stops.met(at(10)), Report::After(Duration::from_secs(50)));
        for packet in 0..100_000 {
            assert_eq!(stops.met(at(11 + packet % 40)), Report::Nothing);
        }
        assert_eq!(stops.more, 100_001);
        stops.more = 0;
        assert_eq!(stops.met(at(60)), Report::Now);
    }
}
