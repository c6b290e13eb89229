//! What a manifest says about the error of its stays: their method, days, places and people.

use super::{Allowance, Scope};
use crate::dimension::{Dimension, Role};
use crate::first_days;
use crate::language::period::Period;
use crate::records::manifest::Manifest;
use crate::uncertainty::ReleaseErrors;

impl Allowance {
    /// That of the stays of a release or an answer, if it infers any.
    pub(crate) fn of_stays(manifest: &Manifest) -> Option<Self> {
        let usual =
            Self { method: manifest.method.get(), ..Self::of(manifest.inference.as_ref()?) };
        if usual.method == 2 {
            return Some(usual);
        }
        let scope = match &manifest.question {
            Some(_) => Scope::Unknown,
            None if manifest.properties().counts_non_residents() => Scope::NonResidents,
            None => Scope::Everybody,
        };
        let small_places: &[Dimension] = if scope == Scope::Unknown || manifest.levels.is_empty() {
            &[]
        } else if manifest.levels.get("lad").is_some_and(|name| name.starts_with("h3_")) {
            &[Dimension::PresentIn, Dimension::PresentLad]
        } else {
            &[Dimension::PresentIn]
        };
        let days_loaded = manifest.days().map_or(usual.days_loaded, |days| days.loaded);
        // A product has rows of routines only for commuters.
        let selects_workers = manifest.question.as_ref().is_none_or(|question| {
            question.filters.iter().any(|filter| filter.dimension.role() == Some(Role::Workplace))
        });
        let not_yet_seen = not_yet_seen(manifest);
        let errors = ReleaseErrors::of(manifest);
        Some(Self {
            errors,
            scope,
            days_loaded,
            selects_workers,
            not_yet_seen,
            small_places,
            ..usual
        })
    }
}

#[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "an allowance")]
fn not_yet_seen(manifest: &Manifest) -> [f32; 31] {
    let period = manifest.series.as_ref().and_then(|_| manifest.period.parse::<Period>().ok());
    let odds_of = |factor: f64| ((factor - 1.0) * (1.0 + first_days::ERROR)) as f32;
    let of_month =
        if period.is_some() { 1.0 } else { first_days::factor_of_month(manifest, false) };
    let mut odds = [odds_of(of_month); 31];
    for (odds, date) in odds.iter_mut().zip(period.into_iter().flat_map(Period::days)) {
        *odds = odds_of(first_days::factor(manifest, date, false));
    }
    odds
}
