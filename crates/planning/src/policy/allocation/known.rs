//! What a release tells the allocation of later months. Reads published figures alone.

use std::collections::BTreeMap;

use publication::dimension::Dimension;
use publication::{ALL, Measure, Publication, Row};
use reference::Level;
use support::float;

/// Sizes of cells are told apart by factors of √2.
pub(super) const STEPS_AN_OCTAVE: f64 = 2.0;

/// The published cells of one table.
#[derive(Clone, Debug, Default)]
pub struct Shown {
    /// The smallest number that could be published.
    pub(super) threshold: f64,
    /// L as it was measured.
    pub(super) limit: f64,
    /// Whether an earlier release weighed the cells.
    pub(super) is_weighed: bool,
    /// Whether a later month measured it under the same policy and basis. It then stays, whatever a new version forecasts.
    pub(super) is_established: bool,
    /// The cells that were not published.
    pub(super) hidden: f64,
    /// How many cells are of each step above the threshold.
    pub(super) cells: Vec<f64>,
    /// The bound of each sum, in units of what a person has in a cell on average.
    pub(super) bounds: BTreeMap<Measure, f64>,
}

/// How many people an operator serves, and where.
#[derive(Clone, Debug)]
pub struct Size {
    /// The people.
    pub people: f64,
    /// The number of equal places in which a person would have as many neighbours, by level.
    pub(super) places: BTreeMap<Level, f64>,
}

/// The summary of a release.
#[derive(Clone, Debug, Default)]
pub struct Known {
    /// Its tables, by name.
    pub tables: BTreeMap<String, Shown>,
    /// The operator's size, if it is a release of residents.
    pub size: Option<Size>,
}

impl Known {
    /// The same, after a month that followed from it has measured these tables.
    #[doc(hidden)]
    #[must_use]
    pub fn with_established(&self, tables: &[String]) -> Self {
        let mut known = self.clone();
        for (name, shown) in &mut known.tables {
            shown.is_established = tables.contains(name);
        }
        known
    }

    /// Sums up a release.
    #[must_use]
    pub fn of(release: &Publication) -> Self {
        let Publication { manifest, sheet, .. } = release;
        let mut published = BTreeMap::<&str, Vec<(&Row, f64)>>::new();
        for row in &sheet.rows {
            if let Some(people) = row.people {
                published.entry(row.level.as_str()).or_default().push((row, float(people.value)));
            }
        }
        let kinds = if sheet.keys.contains(&Dimension::DayType) {
            2.0
        } else if sheet.keys.iter().any(|key| key.is_day_of_week()) {
            7.0
        } else {
            1.0
        };
        let days = float(manifest.days_loaded.unwrap_or(1)) / kinds;
        let tables = manifest.marginals.iter().map(|table| {
            let rows = published.get(table.name.as_str()).map_or(&[][..], Vec::as_slice);
            let (threshold, mut cells) = (float(table.threshold), Vec::new());
            for (_, people) in rows {
                let step = STEPS_AN_OCTAVE * libm::log2(people / threshold);
                let step = (1..64_u8).take_while(|it| f64::from(*it) <= step).count();
                cells.resize(cells.len().max(step + 1), 0.0);
                cells[step] += 1.0;
            }
            let bounds = table.sums.iter().filter_map(|sum| {
                let at = sheet.measures.iter().position(|it| *it == sum.measure)?;
                let both =
                    rows.iter().filter_map(|it| Some((float((*it.0.sums.get(at)?)?.value), it.1)));
                let (amount, people) =
                    both.fold((0.0, 0.0), |all, it| (all.0 + it.0, all.1 + it.1));
                let amount =
                    if sum.measure == Measure::AverageDay { amount * days } else { amount };
                (amount > 0.0).then_some((sum.measure, float(sum.clipped_at?) * people / amount))
            });
            let shown = Shown {
                threshold,
                limit: (2.0 * table.rho.parse().unwrap_or(0.0) * table.sigma * table.sigma)
                    .max(1.0),
                is_established: false,
                is_weighed: manifest.quality.iter().any(|it| it.weighed_by.is_some()),
                hidden: float(
                    table
                        .cells_in_code_list
                        .saturating_sub(table.cells_released + table.cells_missing),
                ),
                cells,
                bounds: bounds.collect(),
            };
            (table.name.clone(), shown)
        });
        let is_of_residents = manifest.days_loaded.is_none();
        let size = is_of_residents.then(|| Size::of(release, published.values().flatten()));
        Self { tables: tables.collect(), size }
    }
}

impl Size {
    /// An operator of whom only the number of people is known.
    #[must_use]
    pub fn stated(people: u32) -> Self {
        Self { people: people.into(), places: BTreeMap::new() }
    }

    /// From the published cells of a release of residents that are by one place and nothing else.
    fn of<'row>(release: &Publication, rows: impl Iterator<Item = &'row (&'row Row, f64)>) -> Self {
        let mut sums = BTreeMap::<Level, (f64, f64)>::new();
        for (row, people) in rows {
            let mut named =
                release.sheet.keys.iter().zip(&row.labels).filter(|it| it.1.as_str() != ALL);
            if let (Some(level), None) = (named.next().and_then(|it| it.0.level()), named.next()) {
                let (all, squares) = sums.entry(level).or_default();
                (*all, *squares) = (*all + people, *squares + people * people);
            }
        }
        let thresholds = release.manifest.marginals.iter().map(|it| float(it.threshold));
        let least = thresholds.reduce(f64::min).unwrap_or(1.0);
        // Where nothing was published, no place has more people than the threshold.
        let people = sums.values().map(|it| it.0).fold(10.0 * least, f64::max);
        let places = sums.into_iter().map(|(level, (all, squares))| {
            (level, people * people / (squares + (people - all) * least / 3.0))
        });
        Self { people, places: places.collect() }
    }
}
