//! The clock, as an argument.

mod day_range;
mod zone;

pub use day_range::DayRange;
use jiff::Timestamp;
pub(crate) use zone::country_of;
pub use zone::time_zone;

/// Provides the time; only [`SystemClock`] reads the system clock.
pub trait Clock: Sync {
    /// The present instant.
    fn now(&self) -> Timestamp;
}

/// The clock of the machine.
#[derive(Clone, Copy, Debug)]
pub struct SystemClock;

impl Clock for SystemClock {
    fn now(&self) -> Timestamp {
        Timestamp::now()
    }
}
