//! The people whom the first days of a month lack in the daily series, because their phones have made no event yet.
//!
//! Each month has its own pseudonyms, so on its first night a silent phone cannot be told from a dormant one, and is nowhere.
//! If people's rates of use vary about exponentially around n spells a day, the odds of no spell in d days are 1 / (n·d).
//! Whole days of silence make them about 1.3 times that: 0.7 to 1.6 on the calls of two studies (docs/place-accuracy.md).
//!
//! Example: with 5 spells a day, the 1st lacks 1.3 / 5 × (1 − 1/14) = 24 people for each 100 that it has, and the 7th lacks 2.

use jiff::civil::Date;

use crate::{Inference, Manifest};

/// How the keys in `codes_hash` begin. The date follows; the value has the loaded days from which it was drawn, and then
/// those from which its weights told dormant SIMs.
pub(crate) const PREFIX: &str = "days_seen_for_";

/// The odds of not being seen, times the spells that were expected.
const SILENCE: f64 = 1.3;

/// Whoever is silent for so long is dormant.
const DAYS_ENOUGH: u8 = 14;

/// The spells of a day until they are measured: between those of call records and of a network's probes.
const SPELLS_UNKNOWN: f64 = 4.0;

/// The share by which the people who are lacking may be more or fewer.
pub const ERROR: f64 = 0.6;

/// The people who are not yet seen after some days, for each one who is.
fn odds_of_not_yet_seen(days: u8, spells: f64) -> f64 {
    let days = f64::from(days.clamp(1, DAYS_ENOUGH));
    SILENCE / spells.max(1.0) * (days.recip() - f64::from(DAYS_ENOUGH).recip())
}

/// The spells of a day in a release.
fn spells(manifest: &Manifest) -> f64 {
    let density = manifest.inference.as_ref().and_then(Inference::density);
    density.map_or(SPELLS_UNKNOWN, |density| density.spells)
}

/// The days from which a date was drawn, and then perhaps those of its weights.
fn days_seen(manifest: &Manifest, date: Date) -> impl Iterator<Item = u8> {
    let recorded = manifest.codes_hash.get(&format!("{PREFIX}{date}"));
    recorded.into_iter().flat_map(|days| days.split(' ')).filter_map(|days| days.parse().ok())
}

/// Notes that some dates are drawn from so many loaded days.
pub fn record(manifest: &mut Manifest, dates: impl Iterator<Item = Date>, days: usize) {
    manifest.codes_hash.extend(dates.map(|date| (format!("{PREFIX}{date}"), days.to_string())));
}

/// Notes that all its dates are weighted by residents whose dormant SIMs were told from so many days.
pub fn record_weights(manifest: &mut Manifest, days_of_weights: usize) {
    for (_, days) in manifest.codes_hash.iter_mut().filter(|(key, _)| key.starts_with(PREFIX)) {
        *days = format!("{} {days_of_weights}", days.split(' ').next().unwrap_or_default());
    }
}

/// Takes over what an earlier release of the series has noted of its dates.
pub fn take_over(manifest: &mut Manifest, earlier: &Manifest) {
    for (key, days) in earlier.codes_hash.iter().filter(|(key, _)| key.starts_with(PREFIX)) {
        manifest.codes_hash.entry(key.clone()).or_insert_with(|| days.clone());
    }
}

/// What a date's people are multiplied by. Weights from few days have made up for as many phones already.
#[must_use]
pub fn factor(manifest: &Manifest, date: Date, is_weighted: bool) -> f64 {
    let spells = spells(manifest);
    let mut raised = days_seen(manifest, date).map(|days| 1.0 + odds_of_not_yet_seen(days, spells));
    let of_date = raised.next().unwrap_or(1.0);
    of_date / raised.next().filter(|_| is_weighted).unwrap_or(1.0)
}
