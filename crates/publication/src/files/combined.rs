//! Quarters and years from published months, and weeks from published days. Nothing is measured, so they are free.
//!
//! A figure is the mean of its parts. Their noise is independent, so three months of 1,000 ± 90 give 1,000 ± 52. What an
//! interval allows for clipping is in every part, and stays. A hidden part is taken to be like the published ones, but no
//! larger than the threshold, and the interval allows it anything from nobody up. Manual: docs/pools.md.

use std::collections::BTreeMap;

use error::Result;
use jiff::civil::Date;
use support::float;

use crate::Period;
use crate::dimension::Dimension;
use crate::grid::LabelFilter;
use crate::language::estimate::Ratio;
use crate::language::marker::ALL;
use crate::language::view::Measure;
use crate::pools::{ReleasePools, is_pool};
use crate::records::manifest::{Manifest, MarginalRecord};
use crate::records::missing::Days;
use crate::scan::{Cells, Column, ReleaseFiles};

/// The cells of one week, quarter or year, while its releases are read.
pub struct Combination {
    window: String,
    keys: Vec<Dimension>,
    figures: Vec<String>,
    /// The first release that was added; the others must be comparable with it.
    newest: Option<Manifest>,
    /// By table and labels.
    cells: BTreeMap<Vec<String>, Vec<PublishedParts>>,
    /// By table: the months or days in which it was measured.
    measured: BTreeMap<String, Vec<MeasuredPart>>,
}

struct MeasuredPart {
    threshold: f64,
    hidden_at_most: f64,
    has_same_pools: bool,
    /// For each figure, whether the release has its column.
    has_figure: Vec<bool>,
}

/// Sums over the published parts of one figure of a cell.
#[derive(Clone, Copy, Default)]
struct PublishedParts {
    count: u32,
    people: f64,
    value: f64,
    /// Of the squared distances to the nearer end of the interval.
    noise: f64,
    /// Of what an interval has beyond that.
    below: f64,
    above: f64,
}

/// One figure of a cell.
#[non_exhaustive]
pub struct CombinedFigure<'own> {
    /// The table.
    pub level: &'own str,
    /// One for each key.
    pub labels: &'own [String],
    /// The column that is combined, such as `people` or `rows_weighted`.
    pub measure: &'own str,
    /// Its mean over the parts.
    pub mean: Ratio,
    /// The months, or the days of a week.
    pub parts: u32,
    /// Those in which it is hidden.
    pub hidden_parts: u32,
}

impl MarginalRecord {
    /// The most people of a cell that stayed below the threshold, at 97.5 %. One that protects another may have more.
    #[doc(hidden)]
    #[must_use]
    pub fn hidden_at_most(&self) -> f64 {
        float(self.threshold) + 2.0 * self.sigma
    }
}

/// The windows that a release has a part in, such as `2026`, `2026-Q4` and `2026-W41`.
#[must_use]
pub fn windows(release: &ReleaseFiles) -> Vec<String> {
    let Ok(month) = format!("{}-01", release.manifest.period).parse::<Date>() else {
        return Vec::new();
    };
    let mut all = Vec::new();
    if release.manifest.series.is_none() {
        all.extend([
            month.year().to_string(),
            format!("{}-Q{}", month.year(), (month.month() + 2) / 3),
        ]);
    }
    // The days of `web_reach` include the month to date.
    if release.keys().contains(&Dimension::Day) && !release.keys().contains(&Dimension::Span) {
        all.extend(loaded_days(&release.manifest).into_iter().map(week_of));
    }
    all.dedup();
    all
}

fn loaded_days(manifest: &Manifest) -> Vec<Date> {
    let loaded: Vec<usize> = manifest.days().iter().flat_map(Days::positions).collect();
    let month = manifest.period.parse::<Period>().into_iter().flat_map(Period::days);
    month
        .enumerate()
        .filter(|(position, _)| loaded.contains(position))
        .map(|(_, day)| day)
        .collect()
}

fn week_of(day: Date) -> String {
    day.strftime("%G-W%V").to_string()
}

impl Combination {
    /// Of one of the [`windows`], with a label for each of `keys`.
    #[must_use]
    pub fn new(window: &str, keys: Vec<Dimension>) -> Self {
        let measures = std::iter::once("people").chain(Measure::ALL.map(Measure::name));
        Self {
            window: window.to_owned(),
            keys,
            figures: measures
                .flat_map(|name| [name.to_owned(), format!("{name}_weighted")])
                .collect(),
            newest: None,
            cells: BTreeMap::new(),
            measured: BTreeMap::new(),
        }
    }

    /// Adds the rows of a release that pass a filter; releases come newest first. One of another method, edition or
    /// coverage is left out, and so are pools that had other members.
    ///
    /// # Errors
    /// `F08` when a file is not what was published.
    pub fn add(&mut self, release: &ReleaseFiles, filter: LabelFilter<'_>) -> Result<()> {
        let own = &release.manifest;
        let newest = self.newest.get_or_insert_with(|| own.clone());
        if (own.method, own.edition, &own.coverage)
            != (newest.method, newest.edition, &newest.coverage)
        {
            return Ok(());
        }
        let has_same_pools =
            own.files.get(ReleasePools::FILE) == newest.files.get(ReleasePools::FILE);
        let days = loaded_days(own).into_iter().filter(|day| week_of(*day) == self.window);
        let is_shown = |day: &String| filter.every.is_none_or(|allows| allows(Dimension::Day, day));
        let days: Vec<String> = days.map(|day| day.to_string()).filter(is_shown).collect();
        for (table, by) in release.tables()? {
            let is_dated = by.contains(&Dimension::Day);
            let record = own.marginals.iter().find(|it| it.name == table && !it.left_out);
            // The cells in a remainder change from month to month.
            let fits = is_dated == self.window.contains('W') && !table.contains("_other_in_");
            let Some(record) = record.filter(|_| fits) else { continue };
            let parts = (0..if is_dated { days.len() } else { 1 }).map(|_| MeasuredPart {
                threshold: float(record.threshold),
                hidden_at_most: record.hidden_at_most(),
                has_same_pools,
                has_figure: self
                    .figures
                    .iter()
                    .map(|name| release.headers().iter().any(|it| it.contains(name)))
                    .collect(),
            });
            self.measured.entry(table.to_owned()).or_default().extend(parts);
            let keys = [Dimension::Day].iter().chain(&self.keys).map(|key| key.name().to_owned());
            let numbers = self
                .figures
                .iter()
                .flat_map(|name| ["", "_lo", "_hi"].map(|end| format!("{name}{end}")));
            let columns: Vec<Column<'_>> = keys.chain(numbers).map(Column::Named).collect();
            release.scan(Some(table), Cells::Published, filter, &columns, &mut |row| {
                let (labels, numbers) = row[1..].split_at(self.keys.len());
                let is_in_window = !is_dated || days.iter().any(|day| row[0] == Some(day));
                if is_in_window
                    && (has_same_pools || !labels.iter().flatten().any(|label| is_pool(label)))
                {
                    self.add_row(table, labels, numbers);
                }
                Ok(())
            })?;
        }
        Ok(())
    }

    fn add_row(&mut self, table: &str, labels: &[Option<&str>], numbers: &[Option<&str>]) {
        let key = [table].into_iter().chain(labels.iter().map(|label| label.unwrap_or(ALL)));
        let cell = self.cells.entry(key.map(str::to_owned).collect()).or_default();
        let number = |at: usize| numbers[at]?.parse::<f64>().ok();
        for at in 0..self.figures.len() {
            if let [Some(people), Some(value), Some(lo), Some(hi)] =
                [0, 3 * at, 3 * at + 1, 3 * at + 2].map(number)
            {
                cell.resize(cell.len().max(at + 1), PublishedParts::default());
                cell[at].add(people, Ratio { value, lo, hi });
            }
        }
    }

    /// Each figure that is published in any part.
    pub fn figures(&self) -> impl Iterator<Item = CombinedFigure<'_>> {
        self.cells.iter().flat_map(move |(key, cell)| {
            let is_of_pool = key.iter().any(|label| is_pool(label));
            let published = cell.iter().enumerate().filter(|(_, parts)| parts.count > 0);
            published.map(move |(at, published)| {
                let all = self.measured[&key[0]].iter().filter(|part| part.has_figure[at]);
                // A single pair that an earlier month lacks may have been in a pool then, and not hidden.
                let lacks_earlier = is_of_pool || published.count < count(all.clone());
                let parts = all.filter(|part| part.has_same_pools || !lacks_earlier);
                let hidden_parts = count(parts.clone()).saturating_sub(published.count);
                let highest = parts.max_by(|one, other| one.threshold.total_cmp(&other.threshold));
                CombinedFigure {
                    level: &key[0],
                    labels: &key[1..],
                    measure: &self.figures[at],
                    mean: published.mean(cell[0], hidden_parts, highest),
                    parts: published.count + hidden_parts,
                    hidden_parts,
                }
            })
        })
    }
}

fn count(items: impl Iterator) -> u32 {
    items.map(|_| 1).sum()
}

impl PublishedParts {
    fn add(&mut self, people: f64, figure: Ratio) {
        let (below, above) = (figure.value - figure.lo, figure.hi - figure.value);
        let noise = below.min(above);
        self.count += 1;
        self.people += people;
        self.value += figure.value;
        self.noise += noise * noise;
        self.below += below - noise;
        self.above += above - noise;
    }

    /// The mean of these parts and of some hidden ones; `of_people` are the parts in which the cell's people are published.
    fn mean(self, of_people: Self, hidden: u32, table: Option<&MeasuredPart>) -> Ratio {
        let (threshold, most) = table.map_or_default(|it| (it.threshold, it.hidden_at_most));
        let (usual, each) = (self.people / f64::from(self.count), self.value / self.people);
        // A sum can be hidden beside published people, who then tell its size.
        let with_people = of_people.count.saturating_sub(self.count).min(hidden);
        let told = (of_people.people - self.people) * f64::from(with_people)
            / f64::from((of_people.count - self.count).max(1));
        let untold = f64::from(hidden - with_people);
        let sum = Ratio {
            value: self.value + each * (told + untold * usual.min(threshold)),
            lo: self.value - self.below - self.noise.sqrt(),
            // A cell may also be hidden to protect another, at its usual size.
            hi: self.value
                + self.above
                + self.noise.sqrt()
                + each * (told + untold * most.max(usual)),
        };
        sum.times(1.0 / f64::from(self.count + hidden))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mean(published: usize, hi: f64, hidden: u32) -> [f64; 3] {
        let mut parts = PublishedParts::default();
        (0..published).for_each(|_| parts.add(1_000.0, Ratio { value: 1_000.0, lo: 910.0, hi }));
        let table = MeasuredPart {
            threshold: 930.0,
            hidden_at_most: 1_140.0,
            has_same_pools: true,
            has_figure: Vec::new(),
        };
        let mean = parts.mean(parts, hidden, Some(&table)).rounded(0);
        [mean.value, mean.lo, mean.hi]
    }

    #[test]
    fn noise_averages_out_clipping_does_not_and_hidden_days_halve_no_week() {
        assert_eq!(mean(3, 1_090.0, 0), [1_000.0, 948.0, 1_052.0]);
        assert_eq!(mean(3, 1_290.0, 0), [1_000.0, 948.0, 1_252.0]);
        assert_eq!(mean(4, 1_090.0, 3), [970.0, 546.0, 1_086.0]);
    }
}
