//! The estimates that stand beside the measured columns of a release: on its page, in its report and in its exports.
//!
//! A column's estimates are those of the request that names its measure and the keys of its table. So they are the
//! figures of every other page, whichever table these come from. A row that no request can name is estimated alone.
//!
//! Example: beside `rows` of the table by origin and destination stands `estimated_trips`, which is `trips` by both.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use error::Result;
use publication::dimension::Dimension;
use publication::{ANY, Manifest};

use crate::estimate::Figure;
use crate::estimator::Estimator;
use crate::measure::{self, Formula, Measure, Unit};
use crate::model::Origin;
use crate::published::{Basis, Selection, Table};
use crate::request::{Form, Request, When};

const PEOPLE: &str = "people";

/// The columns that divide a table's people by other people.
pub(crate) const SHARES: [&str; 3] = ["reach", "composition", "index"];

/// The estimates of one column of a table.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ColumnEstimates {
    /// The measured column.
    pub column: &'static str,
    /// What they are called: by their measure, or else by that column.
    pub name: &'static str,
    /// None for shares, and for a column that no request can name.
    pub measure: Option<&'static Measure>,
    /// What their numbers are.
    pub unit: Unit,
    /// The ids of the releases behind them.
    pub releases: BTreeSet<String>,
    /// In the order of the labels of `figures`.
    keys: Vec<Dimension>,
    figures: HashMap<Vec<String>, Figure>,
}

/// The estimates of all tables of a release.
#[derive(Clone, Debug, Default)]
pub struct ReleaseEstimates {
    tables: BTreeMap<String, Vec<ColumnEstimates>>,
}

impl ColumnEstimates {
    /// The names in files of the value, and of the ends of its range.
    #[must_use]
    pub fn headers(&self) -> [String; 3] {
        Self::headers_of(self.name)
    }

    /// The same of the estimates with a name.
    #[must_use]
    pub fn headers_of(name: &str) -> [String; 3] {
        ["", "_low", "_high"].map(|end| format!("estimated_{name}{end}"))
    }

    /// The estimate of the row that has these labels.
    #[must_use]
    pub fn figure<'row>(
        &self,
        label_of: impl Fn(Dimension) -> Option<&'row str>,
    ) -> Option<Figure> {
        let labels = self.keys.iter().map(|key| label_of(*key).map(str::to_owned));
        self.figures.get(&labels.collect::<Option<Vec<_>>>()?).copied()
    }

    /// Whether they count something, and are no shares.
    #[must_use]
    pub fn is_count(&self) -> bool {
        !SHARES.contains(&self.column)
    }

    /// Every value, in no order.
    #[must_use]
    pub fn values(&self) -> Vec<f64> {
        self.figures.values().map(|figure| figure.value).collect()
    }
}

impl ReleaseEstimates {
    /// Those of a table, in the order of its columns.
    #[must_use]
    pub fn of_table(&self, name: &str) -> &[ColumnEstimates] {
        self.tables.get(name).map_or(&[], Vec::as_slice)
    }

    /// Whether no table has any.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.tables.values().all(Vec::is_empty)
    }

    /// The ids of the releases behind them.
    #[must_use]
    pub fn releases(&self) -> BTreeSet<&str> {
        let columns = self.tables.values().flatten();
        columns.flat_map(|column| &column.releases).map(String::as_str).collect()
    }
}

impl Estimator<'_> {
    /// The estimates of a whole release. One that is not current, or not the reader's, has none.
    ///
    /// # Errors
    /// A fault when a release cannot be read.
    pub fn of_release(&self, release: &Manifest) -> Result<ReleaseEstimates> {
        // The days of a series are read as one release of their month.
        let is_same = |current: &&Manifest| {
            current.id == release.id || release.series.is_some() && current.period == release.period
        };
        let mut estimates = ReleaseEstimates::default();
        if let Some(current) = self.published.releases(&release.product).into_iter().find(is_same) {
            for table in self.published.tables(current, Basis::Adults.of(current))? {
                let columns = self.of_table(current, &*table, &[])?;
                estimates.tables.insert(table.name().to_owned(), columns);
            }
        }
        Ok(estimates)
    }

    /// The estimates of each published column of a table, for the selected rows.
    ///
    /// # Errors
    /// As [`Self::of_release`].
    pub fn of_table(
        &self,
        release: &Manifest,
        table: &dyn Table,
        selection: &Selection<'_>,
    ) -> Result<Vec<ColumnEstimates>> {
        let mut columns = Vec::new();
        for column in columns_with_estimates() {
            if table.publishes(column)? {
                columns.extend(self.of_column(release, table, column, selection)?);
            }
        }
        Ok(columns)
    }

    /// The estimates of one column. The `table` is that of adults if the release has weights.
    ///
    /// None if the column is only a measurement: footfall's people who were seen, whose estimate stands beside `rows`.
    ///
    /// # Errors
    /// As [`Self::of_release`].
    pub fn of_column(
        &self,
        release: &Manifest,
        table: &dyn Table,
        column: &str,
        selection: &Selection<'_>,
    ) -> Result<Option<ColumnEstimates>> {
        let Some(column) = columns_with_estimates().find(|known| *known == column) else {
            return Ok(None);
        };
        let is_share = SHARES.contains(&column);
        let measure = self.measure_in(release, table, if is_share { PEOPLE } else { column })?;
        let mut estimates = ColumnEstimates {
            column,
            name: column,
            measure: None,
            unit: if column == PEOPLE { Unit::People } else { Unit::Count },
            releases: BTreeSet::from([release.id.clone()]),
            keys: table.keys().to_vec(),
            figures: HashMap::new(),
        };
        let Some(measure) = measure else {
            if !is_share {
                self.add_single_cells(release, table, selection, &mut estimates)?;
            }
            return Ok((!is_share).then_some(estimates));
        };
        let Some(request) = request_for(release, measure, table.keys(), column, selection)? else {
            return Ok(None);
        };
        let Some(answer) = self.estimate(&request)? else { return Ok(None) };
        let is_beside_another_column =
            if answer.table == table.name() && answer.releases[0].product == release.product {
                answer.column != column
            } else {
                !measure.is_best_read_from(&release.product, column, table.keys())
            };
        // The figures of other days or of other people are not those of this table.
        let is_of_same_people = answer.basis == Basis::Adults.of(release)
            && (answer.releases[0].days() == release.days()
                || table.keys().contains(&Dimension::Day));
        if !is_share && is_beside_another_column || !is_of_same_people {
            return Ok(None);
        }
        if is_share {
            estimates.unit = if request.form == Form::Index { Unit::Index } else { Unit::Percent };
        } else {
            (estimates.name, estimates.unit) = (measure.name, measure.unit);
            estimates.measure = Some(measure);
        }
        estimates.keys = request.by;
        estimates.releases.extend(answer.releases.iter().map(|release| release.id.clone()));
        for estimate in answer.estimates {
            estimates.figures.extend(estimate.figure().map(|figure| (estimate.labels, figure)));
        }
        // No request has the row `any`, which is the whole of the others.
        for key in table.keys().iter().filter(|_| !is_share) {
            let is_selected =
                selection.iter().all(|(other, labels)| other != key || labels.contains(&ANY));
            if is_selected && table.labels(*key)?.iter().any(|label| label == ANY) {
                let mut of_any = selection.to_vec();
                of_any.retain(|(other, _)| other != key);
                of_any.push((*key, &[ANY]));
                self.add_single_cells(release, table, &of_any, &mut estimates)?;
            }
        }
        Ok(Some(estimates))
    }

    /// The measure that is read from a column; none if no request reads that column or that table.
    pub(crate) fn measure_in(
        &self,
        release: &Manifest,
        table: &dyn Table,
        column: &str,
    ) -> Result<Option<&'static Measure>> {
        let reads_column = |measure: &&&'static Measure| {
            let Formula::Counted(counted) = &measure.formula else { return false };
            counted.readings.iter().any(|reading| {
                reading.product == release.product
                    && reading.column == column
                    && !reading.times_days
                    && reading.fits(table.keys())
            })
        };
        let Some(measure) = measure::ALL.iter().copied().find(|measure| reads_column(&measure))
        else {
            return Ok(None);
        };
        let layouts =
            self.layouts(measure, &When::Month(release.period.parse()?), Basis::Adults)?;
        let is_read = layouts
            .iter()
            .any(|layout| layout.release.id == release.id && layout.table.name() == table.name());
        Ok(is_read.then_some(measure))
    }

    fn add_single_cells(
        &self,
        release: &Manifest,
        table: &dyn Table,
        selection: &Selection<'_>,
        estimates: &mut ColumnEstimates,
    ) -> Result<()> {
        let mut origin = Origin::new(release, table.name(), table.keys(), estimates.column);
        origin.calibration = self.published.calibration();
        for cell in table.cells(estimates.column, selection)? {
            let estimate = self.estimate_of(&origin, cell, estimates.unit, None);
            estimates.figures.extend(estimate.figure().map(|figure| (estimate.labels, figure)));
        }
        Ok(())
    }
}

fn columns_with_estimates() -> impl Iterator<Item = &'static str> {
    let sums = publication::Measure::ALL.into_iter().map(publication::Measure::name);
    [PEOPLE].into_iter().chain(sums).chain(SHARES)
}

/// The counts of a measure in a release's month, by some keys.
pub(crate) fn counts_by(
    release: &Manifest,
    measure: &'static Measure,
    keys: &[Dimension],
) -> Result<Request> {
    let month = Request::new(measure).during(When::Month(release.period.parse()?));
    Ok(keys.iter().copied().fold(month, Request::by))
}

/// The request for a column; none for a share that the measure does not have.
fn request_for(
    release: &Manifest,
    measure: &'static Measure,
    keys: &[Dimension],
    column: &str,
    selection: &Selection<'_>,
) -> Result<Option<Request>> {
    let mut request = counts_by(release, measure, keys)?;
    for (key, labels) in selection.iter().filter(|(key, _)| keys.contains(key)) {
        if *key == Dimension::Day {
            request.when = When::Days(labels.iter().filter_map(|day| day.parse().ok()).collect());
        } else {
            request = request.only(*key, labels.iter().copied());
        }
    }
    if SHARES.contains(&column) {
        // A share divides by the last key.
        request.by.sort_by_key(|key| key.partitions_people());
    }
    let is_of_audience = *measure == measure::AUDIENCE;
    let request = match column {
        "reach" => is_of_audience.then(|| request.of(&measure::REACH)),
        "composition" => is_of_audience.then(|| request.in_form(Form::Share)),
        "index" => (!release.properties().gives_catchment).then(|| request.in_form(Form::Index)),
        _ => Some(request),
    };
    Ok(request.filter(|request| request.check().is_ok()))
}
