//! A bar on a terminal, nothing elsewhere.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use indicatif::{HumanDuration, ProgressBar, ProgressDrawTarget, ProgressStyle};
use support::float;
use support::thousands;

/// The progress of one long step.
pub struct Bar(ProgressBar, Mutex<Option<Instant>>);

impl Bar {
    /// A bar for `what`; it stays hidden unless a terminal is attached to standard error.
    pub fn new(what: &'static str) -> Self {
        let bar = ProgressBar::with_draw_target(None, ProgressDrawTarget::stderr());
        let template = "{msg:<22} {bar:30} {percent:>3}%  {elapsed} elapsed, {eta} left  {prefix}";
        if let Ok(style) = ProgressStyle::with_template(template) {
            bar.set_style(style);
        }
        bar.set_message(what);
        bar.enable_steady_tick(Duration::from_millis(200));
        Self(bar, Mutex::default())
    }

    /// `done` of `total`.
    pub fn at(&self, done: u64, total: u64) {
        self.0.set_length(total);
        self.0.set_position(done);
    }

    /// `done` of `total` in a step within it, with the time that the step has left.
    pub fn step(&self, what: &str, done: u64, total: u64) {
        let mut begun = self.1.lock().unwrap_or_else(PoisonError::into_inner);
        let spent = begun.get_or_insert_with(Instant::now).elapsed();
        if done >= total {
            *begun = None;
        }
        self.0.set_prefix(step_text(what, (done, total), spent));
    }

    /// How many rows a stage has read, and how many it reads a second.
    pub fn rows(&self, stage: &str, rows: u64) {
        let done = self.0.position();
        let each_second =
            if done == 0 { 0.0 } else { self.0.per_sec() / float(done) * float(rows) };
        let rows = thousands(rows);
        self.0.set_prefix(format!("{stage}: {rows} rows, {:.2} million/s", each_second / 1e6));
    }
}

/// Nothing for a step that is over, or has run for under a second.
fn step_text(what: &str, (done, total): (u64, u64), spent: Duration) -> String {
    if done == 0 || done >= total || spent.as_secs() == 0 {
        return String::new();
    }
    let left = HumanDuration(spent.mul_f64(float(total - done) / float(done)));
    format!("{what}: {}%, {left} left", 100 * done / total)
}

impl Drop for Bar {
    fn drop(&mut self) {
        self.0.finish_and_clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_step_tells_its_share_and_its_time_left() {
        let text = |done, seconds| step_text("counting", (done, 200), Duration::from_secs(seconds));
        assert_eq!(text(50, 60), "counting: 25%, 3 minutes left");
        assert_eq!([text(0, 5), text(50, 0), text(200, 5)], ["", "", ""]);
    }
}
