//! The estimator's figures for the cells of a weighted answer, so that a question and a page give a thing one number.
//!
//! People who were seen in places take [the ratio of footfall](estimator::questions), where a release gives it. Any
//! other cell is the model's. For that, a condition that leaves one label counts as a key with that label: visitors are
//! corrected alike whether they were grouped by segment or chosen by it.
//!
//! A cell that mixes labels which the method misses differently has no kind, and is only weighted. So is every cell that
//! was measured before there were corrections.

use estimator::model::Origin;
use estimator::questions::QuestionEstimator;
use estimator::{Estimator, Model, Quantity, SheetTable};
use publication::dimension::Dimension;
use publication::dimension::bands::{PASSER, STAYERS};
use publication::{
    ALL, Estimate, Filter, Manifest, Measure, Partition, Publication, Row, Sheet, View, Weighted,
    Word,
};

use super::OPEN;
use crate::error::Result;

/// Answers that name earlier corrections keep the figures that they were given with.
const FIRST_VERSION_WITH_RATIOS: u32 = 3;

/// The cells of one answer or release, as the estimator takes them.
pub struct Corrections<'answer> {
    model: &'answer Model,
    manifest: &'answer Manifest,
    /// The customers' rows in their order, with the labels that conditions fix.
    sheet: Sheet,
    /// How many of its keys the answer is grouped by; the others are those of conditions.
    grouped_keys: usize,
    weighted: Weighted,
    /// Whether the model knows what its cells count.
    has_kinds: bool,
    ratios: Option<QuestionEstimator<'answer>>,
}

impl<'answer> Corrections<'answer> {
    /// Those of an answer, if it has any; `weigh` gives the adults of a sheet.
    pub fn of(
        answer: &'answer Publication,
        estimator: &'answer Estimator<'answer>,
        weigh: impl FnOnce(&Sheet) -> Weighted,
    ) -> Option<Self> {
        let (manifest, question) = (&answer.manifest, answer.manifest.question.as_ref());
        // `presence` counts sightings and says so. A cohort, or a condition on several keys at once, has no kind.
        let has_kinds = question.is_none_or(|asked| {
            asked.view != View::Presence
                && asked.selection.cohorts.is_empty()
                && asked.selection.joint.is_none()
        });
        let has_ratios = manifest.facts().corrections()? >= FIRST_VERSION_WITH_RATIOS;
        // Labels decide the released range, which limits an estimate, so they are set before the weighing.
        let sheet = with_fixed_labels(&answer.sheet, question.map_or(&[], |asked| &asked.filters));
        Some(Self {
            model: estimator.model,
            manifest,
            weighted: weigh(&sheet),
            sheet,
            grouped_keys: answer.sheet.keys.len(),
            has_kinds,
            ratios: has_ratios.then(|| QuestionEstimator::new(estimator, manifest)),
        })
    }

    /// The people, or a sum, of the rows at some positions together, with a range or with the interval of the noise.
    /// None if a row has no such figure, or no kind describes it.
    ///
    /// # Errors
    /// A fault when a release cannot be read.
    pub fn figure(
        &self,
        positions: &[usize],
        measure: Option<Measure>,
        in_ranges: bool,
    ) -> Result<Option<Estimate>> {
        let (mut parts, mut is_lower_bound) = (Vec::new(), false);
        for &position in positions {
            let row = &self.sheet.rows[position];
            let mut key_positions: Vec<usize> =
                (0..self.sheet.keys.len()).filter(|key| row.labels[*key] != *ALL).collect();
            key_positions.sort_by_key(|key| self.sheet.keys[*key]);
            let keys: Vec<Dimension> =
                key_positions.iter().map(|key| self.sheet.keys[*key]).collect();
            let cell = SheetTable::cell_at(
                &self.sheet,
                Some(&self.weighted),
                position,
                &key_positions,
                measure,
            );
            let Some(measured) = cell.measured else { return Ok(None) };
            is_lower_bound |= measured.range_high.is_none();
            let mut part = match self.ratios.as_ref().filter(|_| measure.is_none()) {
                Some(ratios) => ratios.people(&self.groups_of(row), measured.interval)?,
                None => None,
            };
            if part.is_none() && self.has_kinds && !self.mixes_kinds(row) {
                let column = measure.map_or("people", Measure::name);
                part = self
                    .model
                    .estimate(&Origin::new(self.manifest, &row.level, &keys, column), &cell);
            }
            let Some(part) = part else { return Ok(None) };
            parts.push(part);
        }
        let whole = Quantity::sum(&parts);
        let [low, high] = if in_ranges { whole.range() } else { whole.noise_range() };
        let least = if measure.is_none() { self.manifest.floor.into() } else { 0 };
        let [value, lo, hi] = rounded(whole.value(), low, high).map(|number| number.max(least));
        let hi = if in_ranges && is_lower_bound { OPEN } else { hi };
        Ok(Some(Estimate { value, lo, hi, near_threshold: false }))
    }

    /// The labels of the keys by which a row is grouped.
    fn groups_of<'row>(&self, row: &'row Row) -> Vec<(Dimension, &'row str)> {
        let keys = self.sheet.keys[..self.grouped_keys].iter().copied();
        keys.zip(row.labels.iter().map(Word::as_str)).filter(|(_, label)| *label != ALL).collect()
    }

    /// Whether a row has the people of several labels of a key that decides its kind, and not those of all.
    fn mixes_kinds(&self, row: &Row) -> bool {
        let Some(question) = &self.manifest.question else { return false };
        let label = |key: Dimension| {
            let position = self.sheet.keys.iter().position(|other| *other == key)?;
            Some(row.labels[position].as_str()).filter(|label| *label != ALL)
        };
        // The visitors and trips of several places, such as the districts of a town, are missed as those of each are.
        let is_away = question.view == View::Trip
            || label(Dimension::Segment).or(label(Dimension::ZoneSegment)) == Some(STAYERS[2]);
        let is_territory = |key: Dimension| is_away && (key.level().is_some() || key.is_zone());
        let is_filtered = |&Filter { dimension: key, .. }: &Filter| {
            decides_kind(key) && label(key).is_none() && !is_territory(key)
        };
        let is_merged = |merge: &Partition| {
            let mut merged = merge.groups.iter().filter(|group| group.len() > 1);
            decides_kind(merge.dimension)
                && label(merge.dimension)
                    .is_some_and(|label| merged.any(|group| Partition::label(group) == label))
        };
        question.filters.iter().any(is_filtered) || question.selection.merges.iter().any(is_merged)
    }
}

/// Some days are missed as a shorter month is, and some ages as each of them is.
fn decides_kind(key: Dimension) -> bool {
    let is_attribute = key.partitions_people() && !key.is_home();
    !is_attribute && !matches!(key, Dimension::Day | Dimension::DayType)
}

/// The one label that a condition leaves. Workers and visitors together are missed as visitors are, as in footfall.
fn fixed_label(filter: &Filter) -> Option<&str> {
    let [resident, _, visitor] = STAYERS;
    let has = |label: &str| filter.bins.iter().any(|bin| bin == label);
    match filter.bins.as_slice() {
        [label] => Some(label),
        _ if has(resident) => None,
        // Only a zone counts its passers without being grouped by segment.
        _ if filter.dimension == Dimension::ZoneSegment && has(PASSER) => Some(PASSER),
        _ => has(visitor)
            .then_some(visitor)
            .filter(|_| matches!(filter.dimension, Dimension::Segment | Dimension::ZoneSegment)),
    }
}

/// The sheet that grouping would have given, in place of each condition that leaves one label.
fn with_fixed_labels(sheet: &Sheet, filters: &[Filter]) -> Sheet {
    let mut labelled = sheet.clone();
    for filter in filters.iter().filter(|filter| !sheet.keys.contains(&filter.dimension)) {
        let Some(label) = fixed_label(filter).map(Word::from) else { continue };
        labelled.keys.push(filter.dimension);
        for row in &mut labelled.rows {
            row.labels = row.labels.iter().chain([&label]).cloned().collect();
        }
    }
    labelled
}

/// Whole numbers, with the ends rounded outwards as the estimator rounds them.
#[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "below 2^53")]
fn rounded(value: f64, low: f64, high: f64) -> [i64; 3] {
    // An end that was whole comes back from its logarithm with other last digits.
    const SLACK: f64 = 1e-6;
    [value.round(), (low + SLACK).floor(), (high - SLACK).ceil()].map(|number| number as i64)
}
