//! Forecasts from public data how much of a question would be published, before anything is charged.
//!
//! (1) The expected count of a cell is its count in the newest release with the same row dimensions, times the
//! population share that the question's other columns select. Counts add up over person attributes; over sites, hours
//! and places, the maximum is used. (2) The probability that a cell is published is the probability that its noisy
//! count reaches the threshold. This module reads no rows of people. Source: privacy model §15.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use arrow::array::{Array, AsArray, Int64Array, RecordBatch, StringArray};
use arrow::compute::cast;
use arrow::datatypes::{DataType, Int64Type, Schema};
use engine::plan::PrivatePlan;
use engine::policy::{Expected, chance};
use engine::product;
use publication::ALL;
use publication::dimension::{self, Dimension};

use super::released::{Released, Slice};
use crate::error::Result;

/// The public data that a forecast may use.
pub struct Public<'session> {
    /// The releases that the caller may read.
    pub released: &'session Released,
    /// Where people live, and of which age and gender they are.
    pub expected: Expected<'session>,
    /// Whether the operator states how many people it serves.
    pub says_people: bool,
}

/// The expected people of each cell of a question.
pub struct Forecast {
    /// By table.
    people: Vec<Vec<f64>>,
    /// A description of its source.
    pub source: String,
}

/// The bins that each column is restricted to.
type Confined<'plan> = BTreeMap<Dimension, &'plan [String]>;

impl Forecast {
    /// The forecast for a plan; `None` if no public data cover its columns.
    ///
    /// # Errors
    /// A fault when a release differs from what was published.
    pub fn of(plan: &PrivatePlan, public: &Public<'_>) -> Result<Option<Self>> {
        if !plan.selection().is_empty() {
            return Ok(None);
        }
        let confined: Confined<'_> =
            plan.filters.iter().map(|it| (it.dimension, &it.bins[..])).collect();
        let newest = product::ALL
            .iter()
            .filter(|it| it.view == plan.view && public.released.is_open(it.name));
        let newest = newest.map(|it| Ok((it.name, newest_month(public.released, it.name)?)));
        let newest = newest.collect::<Result<Vec<_>>>()?;
        let newest: Vec<Newest> =
            newest.into_iter().filter_map(|it| Newest::of(it.0, &it.1?)).collect();
        let (mut people, mut sources) = (Vec::new(), BTreeSet::new());
        for (family, marginal) in plan.marginals() {
            let own = PrivatePlan::dimensions(family, marginal);
            let all: BTreeSet<Dimension> = own.iter().chain(confined.keys()).copied().collect();
            // Two levels of home place are not necessarily nested or crossed, so there is no forecast.
            if all.iter().filter(|it| it.is_home()).count() > 1 {
                return Ok(None);
            }
            let best =
                newest.iter().filter_map(|it| Some((it.best(&all)?, it))).min_by_key(|it| it.0.0);
            let (known, held) = if let Some(((_, level), table)) = best {
                sources.insert(format!("released.{} of {}", table.product, table.period));
                (table.people(level, &own, &confined), table.levels[level].0.clone())
            } else if public.says_people && all.iter().all(|it| it.partitions_people()) {
                sources.insert("the number of customers".to_owned());
                (vec![public.expected.people(&[], &[]).unwrap_or_default()], BTreeSet::new())
            } else {
                return Ok(None);
            };
            let rest: Vec<Dimension> = all.difference(&held).copied().collect();
            let shares = shares(plan, public, (&rest, &own), &confined);
            if !rest.is_empty() {
                sources.insert("the population".to_owned());
            }
            people.push(known.iter().flat_map(|it| shares.iter().map(move |of| it * of)).collect());
        }
        let source = sources.into_iter().collect::<Vec<_>>().join(" and ");
        Ok(Some(Self { people, source }))
    }

    /// The expected share of published cells, 0 to 1, with the noise of `plan`.
    ///
    /// # Errors
    /// `P05` when a table has no mechanism.
    pub fn shown(&self, plan: &PrivatePlan) -> Result<f64> {
        let (mut shown, mut cells) = (0.0, 0.0);
        for ((family, marginal), people) in plan.marginals().zip(&self.people) {
            let gate = plan.mechanism(family, marginal)?.ordinary();
            shown += people.iter().map(|it| chance(&gate, *it)).sum::<f64>();
            cells += people.iter().map(|_| 1.0).sum::<f64>();
        }
        Ok(shown / f64::max(cells, 1.0))
    }
}

/// The keys and the people of a product's newest month.
fn newest_month(released: &Released, product: &str) -> Result<Option<RecordBatch>> {
    let Some(table) = released.free_table(product)? else { return Ok(None) };
    let columns = table.about.columns.fields().iter().take_while(|it| it.name() != "people_lo");
    let columns = Schema::new(columns.cloned().collect::<Vec<_>>());
    let month = table.months()?.into_keys().next_back().flatten();
    table.batch(&Slice { month, ..Slice::default() }, &columns.into()).map(Some)
}

/// The population share of each combination of those bins of `rest` that form separate groups.
fn shares(
    plan: &PrivatePlan,
    public: &Public<'_>,
    (rest, own): (&[Dimension], &[Dimension]),
    confined: &Confined<'_>,
) -> Vec<f64> {
    let mut combinations: Vec<Vec<&str>> = vec![Vec::new()];
    for dimension in rest {
        let bins = confined.get(dimension).copied();
        let bins = bins.unwrap_or_else(|| plan.codes.list(*dimension).labels());
        let heads = combinations.iter();
        let with =
            heads.flat_map(|head| bins.iter().map(move |it| [&head[..], &[it.as_str()]].concat()));
        combinations = with.collect();
    }
    let whole = public.expected.people(&[], &[]).unwrap_or_default().max(1.0);
    let mut shares = BTreeMap::<Vec<&str>, f64>::new();
    for labels in combinations {
        let grouped = rest.iter().zip(&labels).filter(|it| own.contains(it.0));
        let share = shares.entry(grouped.map(|it| *it.1).collect()).or_default();
        // The census has no figure for people with an unknown value.
        *share += public.expected.people(rest, &labels).unwrap_or_default() / whole;
    }
    shares.into_values().collect()
}

/// How well a table fits: the most columns of the question, then the fewest others, then the most people published.
type Suits = (Reverse<usize>, usize, Reverse<i64>);

/// The newest release of a product.
struct Newest {
    product: &'static str,
    period: String,
    keys: Vec<(Dimension, StringArray)>,
    people: Int64Array,
    /// The dimensions and rows of each table.
    levels: Vec<(BTreeSet<Dimension>, Vec<usize>)>,
}

impl Newest {
    fn of(product: &'static str, table: &RecordBatch) -> Option<Self> {
        let text = |name: &str| {
            let column = cast(table.column_by_name(name)?, &DataType::Utf8).ok()?;
            column.as_string_opt::<i32>().cloned()
        };
        let (periods, levels) = (text("period")?, text("level")?);
        let period = periods.iter().flatten().max()?.to_owned();
        let keys: Vec<_> =
            dimension::ALL.into_iter().filter_map(|it| Some((it, text(it.name())?))).collect();
        let mut rows = BTreeMap::<&str, Vec<usize>>::new();
        for (row, (of, level)) in periods.iter().zip(&levels).enumerate() {
            if of == Some(&period) {
                rows.entry(level.unwrap_or_default()).or_default().push(row);
            }
        }
        let by = |row: usize| {
            let own = keys.iter().filter(|it| it.1.is_valid(row) && it.1.value(row) != ALL);
            own.map(|it| it.0).collect()
        };
        let levels = rows.into_values().map(|it| (by(it[0]), it)).collect();
        let people = table.column_by_name("people")?.as_primitive_opt::<Int64Type>()?.clone();
        Some(Self { product, period, keys, people, levels })
    }

    /// The table that best fits a question by these columns, among those that have all its row dimensions.
    fn best(&self, all: &BTreeSet<Dimension>) -> Option<(Suits, usize)> {
        let suits = |(at, (by, rows)): (usize, &(BTreeSet<Dimension>, Vec<usize>))| {
            let has_rows = all.iter().all(|it| it.partitions_people() || by.contains(it));
            let (same, more) = (by.intersection(all).count(), by.difference(all).count());
            let shown = rows.iter().filter(|it| self.people.is_valid(**it));
            let people = shown.map(|it| self.people.value(*it)).sum();
            has_rows.then_some(((Reverse(same), more, Reverse(people)), at))
        };
        self.levels.iter().enumerate().filter_map(suits).min()
    }

    /// The counts of a table's cells, grouped only by the columns of `own`; none for suppressed cells.
    fn people(&self, level: usize, own: &[Dimension], confined: &Confined<'_>) -> Vec<f64> {
        let (by, rows) = &self.levels[level];
        let keys: Vec<_> = self.keys.iter().filter(|it| by.contains(&it.0)).collect();
        let mut sums = BTreeMap::<(Vec<&str>, Vec<&str>), i64>::new();
        for &row in rows {
            let holds = |it: &&(Dimension, StringArray)| {
                let bins = confined.get(&it.0);
                bins.is_none_or(|bins| bins.iter().any(|bin| bin == it.1.value(row)))
            };
            if !keys.iter().copied().all(|it| holds(&it)) {
                continue;
            }
            let labels = |wanted: &dyn Fn(Dimension) -> bool| -> Vec<&str> {
                keys.iter().filter(|it| wanted(it.0)).map(|it| it.1.value(row)).collect()
            };
            let group = labels(&|it| own.contains(&it));
            let others = labels(&|it| !own.contains(&it) && !it.partitions_people());
            let people = if self.people.is_valid(row) { self.people.value(row) } else { 0 };
            *sums.entry((group, others)).or_default() += people;
        }
        let mut most = BTreeMap::<Vec<&str>, i64>::new();
        for ((group, _), people) in sums {
            let own = most.entry(group).or_default();
            *own = people.max(*own);
        }
        most.into_values().map(|it| f64::from(i32::try_from(it).unwrap_or(i32::MAX))).collect()
    }
}
