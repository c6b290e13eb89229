//! The choice of table. It depends on the keys of a request and never on its labels, so a figure comes from the same
//! table whether it is asked for alone or in a list.
//!
//! The newest month wins. In it, the table with the fewest keys to add over wins; then the measure's first reading; then
//! the table that hides least.

use std::collections::BTreeSet;
use std::rc::Rc;

use error::Result;
use jiff::civil::Date;
use publication::dimension::Dimension;
use publication::{Manifest, MarginalRecord, Period};
use support::float;

use super::Estimator;
use super::slice::sliced;
use crate::calendar::measured_days;
use crate::measure::{Measure, Reading};
use crate::model::is_place;
use crate::published::{Basis, Table};
use crate::request::{Request, When, are_alike};

/// A published column of a table, which gives a measure.
#[derive(Clone)]
pub struct Layout<'published> {
    /// Its release.
    pub release: &'published Manifest,
    pub(crate) table: Rc<dyn Table>,
    pub(crate) reading: Reading,
    pub(crate) basis: Basis,
}

impl Layout<'_> {
    /// The keys of its table.
    #[must_use]
    pub fn keys(&self) -> &[Dimension] {
        self.table.keys()
    }

    /// The labels of one of them.
    ///
    /// # Errors
    /// A fault when the release cannot be read.
    pub fn labels(&self, key: Dimension) -> Result<Vec<String>> {
        self.table.labels(key)
    }

    /// What the manifest says of its table.
    pub(crate) fn record(&self) -> Option<&MarginalRecord> {
        self.release.marginals.iter().find(|record| record.name == self.table.name())
    }

    /// Whether it has no rows for hidden cells.
    pub(crate) fn is_of_pairs(&self) -> bool {
        self.keys().iter().filter(|key| is_place(**key)).count() > 1
    }

    /// Its keys that a request does not name.
    pub(crate) fn keys_to_add(&self, request: &Request) -> Vec<Dimension> {
        let is_named = |key: Dimension| request.keys().any(|named| are_alike(named, key));
        self.keys().iter().copied().filter(|key| !is_named(*key)).collect()
    }

    fn hidden_share(&self) -> f64 {
        self.record().map_or(1.0, |record| {
            1.0 - float(record.cells_released)
                / float(record.cells_in_code_list.saturating_sub(record.cells_missing).max(1))
        })
    }
}

impl<'published> Estimator<'published> {
    /// The tables that give a measure in the newest month of a period that has any, the best first.
    ///
    /// # Errors
    /// A fault when a release cannot be read.
    pub fn layouts(
        &self,
        measure: &Measure,
        when: &When,
        basis: Basis,
    ) -> Result<Vec<Layout<'published>>> {
        let mut published = Vec::new();
        for reading in measure.counted().readings {
            // Products are released one by one, so each has a newest month of its own.
            let of_product = self.published.releases(reading.product);
            let Some(month) = months(&of_product, when).first().copied() else { continue };
            for layout in self.tables_of(*reading, month, basis)? {
                // Every table has people, even if it hides them all.
                if reading.column == "people" || self.publishes(&layout)? {
                    published.push(layout);
                }
            }
        }
        published.sort_by(|first, second| second.release.period.cmp(&first.release.period));
        Ok(published)
    }

    /// The months that have a release of a measure, the newest first.
    #[must_use]
    pub fn months(&self, measure: &Measure) -> Vec<Period> {
        let readings = measure.counted().readings.iter();
        let releases: Vec<&Manifest> =
            readings.flat_map(|reading| self.published.releases(reading.product)).collect();
        months(&releases, &When::Newest)
    }

    /// The tables that answer a request: one for each month of its days, and one more for a reader's own zones.
    /// With `product`, only that one is read.
    pub(crate) fn choose(
        &self,
        request: &Request,
        product: Option<&str>,
    ) -> Result<Vec<Layout<'published>>> {
        let readings = request.measure.counted().readings.iter();
        let readings: Vec<Reading> = readings
            .filter(|reading| product.is_none_or(|only| only == reading.product))
            .copied()
            .collect();
        let releases: Vec<&Manifest> =
            readings.iter().flat_map(|reading| self.published.releases(reading.product)).collect();
        let mut chosen = Vec::new();
        let When::Days(days) = &request.when else {
            // Only the newest month of each product is tried, so a figure that is no longer published does not linger.
            let newest = |reading: &Reading| {
                months(&self.published.releases(reading.product), &request.when).first().copied()
            };
            let candidates: BTreeSet<Period> = readings.iter().filter_map(newest).collect();
            for month in candidates.into_iter().rev() {
                chosen = self.best(request, &readings, month)?;
                if !chosen.is_empty() {
                    break;
                }
            }
            return Ok(chosen);
        };
        let months = months(&releases, &request.when);
        let dated = request.clone().by(Dimension::Day);
        // A date keeps the figure that a breakdown by day gives it, even if its month has no other.
        if let [month] = months[..]
            && (days.len() > 1 || self.best(&dated, &readings, month)?.is_empty())
        {
            // All measured days of a month are that month, whose own table gives the one number.
            chosen = self.best(request, &readings, month)?;
            if chosen.first().is_some_and(|layout| is_whole_month(layout.release, days)) {
                return Ok(chosen);
            }
            chosen.clear();
        }
        for month in months {
            chosen.extend(self.best(&dated, &readings, month)?);
        }
        Ok(chosen)
    }

    /// How many of a table's keys a request adds over; none if the table cannot answer it.
    pub(super) fn keys_added_for(&self, request: &Request, layout: &Layout<'_>) -> Option<usize> {
        let can_add = |key: &Dimension| {
            // Zones overlap and cover only part of the area, so their sum is the total of nothing.
            request.measure.counted().adds_over(*key)
                && !key.is_zone()
                && (!is_place(*key) || self.published.sees_all_places())
        };
        let has_keys =
            request.keys().all(|named| layout.keys().iter().any(|key| are_alike(named, *key)));
        let added = layout.keys_to_add(request);
        (has_keys && added.iter().all(can_add)).then_some(added.len())
    }

    /// The other tables of a release that give a month's sum with as few keys to add over as the chosen one.
    pub(super) fn alternatives_to(
        &self,
        request: &Request,
        chosen: &Layout<'published>,
    ) -> Result<Vec<Layout<'published>>> {
        let mut layouts =
            self.tables_of(chosen.reading, chosen.release.period.parse()?, request.basis)?;
        layouts.retain(|layout| {
            !matches!(request.when, When::Days(_))
                && layout.release.id == chosen.release.id
                && layout.table.name() != chosen.table.name()
                && self.keys_added_for(request, layout) == self.keys_added_for(request, chosen)
        });
        Ok(layouts)
    }

    fn best(
        &self,
        request: &Request,
        readings: &[Reading],
        month: Period,
    ) -> Result<Vec<Layout<'published>>> {
        let mut fitting = Vec::new();
        for (preference, reading) in readings.iter().enumerate() {
            for layout in self.tables_of(*reading, month, request.basis)? {
                if let Some(added) = self.keys_added_for(request, &layout) {
                    fitting.push(((added, preference, layout.hidden_share()), layout));
                }
            }
        }
        fitting.sort_by(|(first, _), (second, _)| {
            first.partial_cmp(second).unwrap_or(std::cmp::Ordering::Equal)
        });
        let mut chosen: Vec<Layout<'published>> = Vec::new();
        for (_, layout) in &fitting {
            let is_beside = |best: &Layout<'_>| {
                best.reading.product == layout.reading.product
                    && best.reading.column == layout.reading.column
                    && best.keys() == layout.keys()
            };
            let is_wanted = chosen.first().is_none_or(is_beside)
                && chosen.iter().all(|other| other.release.id != layout.release.id);
            if is_wanted && self.publishes(layout)? {
                chosen.push(layout.clone());
            }
        }
        // A table that hides everything still says so of each cell.
        if chosen.is_empty() {
            chosen.extend(fitting.into_iter().map(|(_, layout)| layout).find(is_measured));
        }
        Ok(chosen)
    }

    /// The tables of a month in which a reading may be made.
    fn tables_of(
        &self,
        reading: Reading,
        month: Period,
        basis: Basis,
    ) -> Result<Vec<Layout<'published>>> {
        let (mut layouts, month) = (Vec::new(), month.to_string());
        for release in self
            .published
            .releases(reading.product)
            .into_iter()
            .filter(|release| release.period == month)
        {
            let basis = basis.of(release);
            for table in self.open(release, basis)? {
                let fits = reading.fits(table.keys());
                // These two kinds of table hold what others leave over.
                let is_remainder =
                    table.name().contains("_other_in_") || table.name().ends_with("_clipped");
                layouts.extend((fits && !is_remainder).then(|| Layout {
                    release,
                    table: sliced(table, reading.slice),
                    reading,
                    basis,
                }));
            }
        }
        Ok(layouts)
    }

    pub(super) fn open(&self, release: &Manifest, basis: Basis) -> Result<Vec<Rc<dyn Table>>> {
        let key = (release.id.clone(), basis);
        if let Some(tables) = self.opened.borrow().get(&key) {
            return Ok(tables.clone());
        }
        let tables = self.published.tables(release, basis)?;
        self.opened.borrow_mut().insert(key, tables.clone());
        Ok(tables)
    }

    /// Whether a table has any number in its column that the reader may see.
    ///
    /// # Errors
    /// A fault when the release cannot be read.
    pub fn publishes(&self, layout: &Layout<'_>) -> Result<bool> {
        let Reading { column, slice, .. } = layout.reading;
        let slice = slice.map_or("", |(_, label)| label);
        let key = [&layout.release.id, layout.table.name(), column, slice].map(str::to_owned);
        if let Some(known) = self.columns.borrow().get(&key) {
            return Ok(*known);
        }
        let publishes = layout.table.publishes(layout.reading.column)?;
        self.columns.borrow_mut().insert(key, publishes);
        Ok(publishes)
    }
}

/// Whether a table measured its column at all.
fn is_measured(layout: &Layout<'_>) -> bool {
    let is_summed = |record: &MarginalRecord| {
        record.sums.iter().any(|sum| sum.measure.name() == layout.reading.column)
    };
    layout.reading.column == "people" || layout.record().is_some_and(is_summed)
}

fn is_whole_month(release: &Manifest, days: &[Date]) -> bool {
    release.days().is_some() && measured_days(release) == days
}

/// The months of some releases that lie in a period, the newest first.
fn months(releases: &[&Manifest], when: &When) -> Vec<Period> {
    let is_wanted = |month: &Period| match when {
        When::Newest => true,
        When::UpTo(last) => month <= last,
        When::Month(only) => month == only,
        When::Days(days) => days.iter().any(|day| month.contains(*day)),
    };
    let months: BTreeSet<Period> = releases
        .iter()
        .filter_map(|release| release.period.parse().ok())
        .filter(is_wanted)
        .collect();
    months.into_iter().rev().collect()
}
