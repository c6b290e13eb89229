//! Takes back what one delivery of a night said about a day that later deliveries of the same night have changed.
//!
//! Three probes deliver a folder each. After the first, the day lacks the files of two; after the third, it lacks nothing.
//! Nor does today lack the hours that are still to come.

use std::collections::BTreeSet;

use jiff::civil::Date;
use publication::Period;
use vault::Vault;
use vault::day_checks::Doubt;

use super::Night;

impl Night<'_> {
    /// `before` is the vault as it was when the night began.
    pub(super) fn renew_notes(&mut self, before: Option<&Vault>) {
        // The other steps report a vault that cannot be read.
        let Ok(now) = Vault::open(self.instance) else { return };
        let (today, mut warned) =
            (self.instance.zone().to_datetime(self.clock.now()).date(), BTreeSet::new());
        for step in &mut self.steps {
            step.notes.retain_mut(|note| {
                let Some((class, day, rest)) = subject_of(note) else { return true };
                if rest.starts_with("had ") {
                    return before.is_some_and(|vault| is_counted(vault, class, day));
                }
                if !Doubt::is_warning(rest) {
                    return true;
                }
                let current = now
                    .warning_of(class, day)
                    .filter(|text| day < today && warned.insert(text.clone()));
                current.map(|text| *note = format!("warning: {text}")).is_some()
            });
        }
    }
}

/// The class, the day and the rest of a note such as `warning: events: 2026-10-23 lacks …`.
fn subject_of(note: &str) -> Option<(&str, Date, &str)> {
    let (class, rest) = note.trim_start_matches("warning: ").split_once(": ")?;
    let (day, rest) = rest.split_once(' ')?;
    Some((class, day.parse().ok()?, rest))
}

fn is_counted(vault: &Vault, class: &str, day: Date) -> bool {
    vault.record(Period::of(day)).days_of_class(class).contains_key(&day.to_string())
        && vault.why_left_out(class, day).is_none()
}
