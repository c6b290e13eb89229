//! Reads GROUP BY. An expression becomes groups of bins: those for which it has the same value are one cell.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use datafusion::common::ScalarValue;
use datafusion::logical_expr::expr::GroupingSet;
use datafusion::logical_expr::{Aggregate, Expr, Operator, binary_expr, lit};
use publication::Partition;
use publication::amounts::{LENGTH, LENGTH_MAX, PersonTotal, Ranges, TOTAL, total_of};
use publication::dimension::{self, Dimension};

use super::canonical::confined;
use super::day_numbers::DayNumbers;
use super::expression::{Public, Tabulated, common};
use super::question::Question;
use super::relation::Relation;
use crate::analyse::answer_layout::{Key, Layout};
use crate::analyse::own_zones;
use crate::analyse::statement_inputs::Asking;
use crate::error::Result;
use crate::refusal::rule::grouping;
use crate::schema::bins::{Coded, Filters};
use crate::schema::view::{self, Attribute};

/// GROUP BY as it is written.
#[derive(Clone)]
pub struct Groups {
    /// Its expressions, in the order of the aggregate's columns.
    pub keys: Vec<Public>,
    /// The positions of the keys of each grouping set.
    pub sets: Vec<BTreeSet<usize>>,
    /// The keys of which a condition has left only the values that have one cell each.
    pub cleared: BTreeSet<usize>,
}

/// What grouping a question comes to.
pub enum Grouped {
    Whole(Box<Question>, Layout),
    /// Each of these values of the key `at` spans several cells, and is a question. The rest of its values are one more.
    ByValue {
        at: usize,
        values: Vec<ScalarValue>,
        has_rest: bool,
    },
}

impl Groups {
    /// The keys of an aggregate as they are written, and the positions of those of each set.
    ///
    /// # Errors
    /// `Q12` for a set that is named twice.
    pub fn written<'plan>(
        aggregate: &'plan Aggregate,
        asking: &Asking<'_>,
    ) -> Result<(Vec<&'plan Expr>, Vec<BTreeSet<usize>>)> {
        let (written, sets) = match &aggregate.group_expr[..] {
            [Expr::GroupingSet(sets)] => (sets.distinct_expr(), expand(sets)),
            plain => (plain.iter().collect(), vec![plain.iter().collect()]),
        };
        let positions = |set: &Vec<&Expr>| -> BTreeSet<usize> {
            (0..written.len()).filter(|at| set.contains(&written[*at])).collect()
        };
        let sets: Vec<_> = sets.iter().map(positions).collect();
        if sets.iter().collect::<BTreeSet<_>>().len() < sets.len() {
            let found = "two grouping sets are the same";
            return Err(grouping::not_registered(found, "each set once", asking.sql));
        }
        Ok((written, sets))
    }

    /// The groups by resolved keys in one case of a relation.
    ///
    /// # Errors
    /// `Q04` and `Q05` for a key that is not over public lists.
    pub fn of(
        keys: &[Expr],
        sets: &[BTreeSet<usize>],
        case: &Relation,
        asking: &Asking<'_>,
    ) -> Result<Self> {
        let keys =
            keys.iter().map(|it| case.public(&case.settled(it, asking)?, "GROUP BY", asking));
        let mut keys = keys.collect::<Result<Vec<_>>>()?;
        // A category is an attribute of the site where sites are told apart, and otherwise a dimension.
        let of_site = Coded { dimension: Dimension::Site, attribute: Some(Attribute::Category) };
        let own = Coded::plain(Dimension::Category);
        let mut columns = keys.iter().flat_map(|it| it.columns.values());
        let by_site = columns.any(|it| it.dimension == Dimension::Site && *it != of_site);
        let columns = keys.iter_mut().flat_map(|it| it.columns.values_mut());
        for column in columns.filter(|it| [of_site, own].contains(it)) {
            *column = if by_site { of_site } else { own };
        }
        Ok(Self { keys, sets: sets.to_vec(), cleared: BTreeSet::new() })
    }

    /// Whether an expression is a key of every set.
    pub fn has(&self, key: &Expr) -> bool {
        self.sets.iter().all(|set| set.iter().any(|at| self.keys[*at].expression == *key))
    }

    /// Whether no group of these is a group of the same keys in another case.
    ///
    /// # Errors
    /// `Q05` for a key that cannot be evaluated.
    pub fn are_apart(&self, other: &Self, asking: &Asking<'_>) -> Result<bool> {
        let values = |key: &Public| -> Result<BTreeSet<Option<String>>> {
            let all = key.tabulated(&Filters::new(), asking)?.values;
            Ok(all.iter().map(|it| (!it.is_null()).then(|| it.to_string())).collect())
        };
        let mut apart = BTreeSet::new();
        for (at, (one, other)) in self.keys.iter().zip(&other.keys).enumerate() {
            if one.expression != other.expression && values(one)?.is_disjoint(&values(other)?) {
                apart.insert(at);
            }
        }
        Ok(self.sets.iter().all(|it| !it.is_disjoint(&apart)))
    }

    /// The groups in which the key `at` has this value, and the condition that it has.
    pub fn with_value(&self, at: usize, value: ScalarValue) -> (Self, Expr) {
        let (mut own, value) = (self.clone(), lit(value));
        let key = std::mem::replace(&mut own.keys[at], Public::constant(value.clone()));
        (own, binary_expr(key.expression, Operator::IsNotDistinctFrom, value))
    }

    /// The dimensions that are keys of a set as they are.
    fn plain(&self, set: &BTreeSet<usize>) -> Vec<Dimension> {
        set.iter().filter_map(|at| plain(&self.keys[*at])).collect()
    }

    /// The dimensions that are keys of any set as they are.
    pub fn columns(&self) -> Vec<Dimension> {
        self.keys.iter().filter_map(plain).collect()
    }

    /// Gives a question these groups.
    ///
    /// # Errors
    /// `Q05` for a key that cannot be evaluated; `Q12` for sets that group one dimension in two ways.
    pub fn apply(
        &self,
        mut question: Question,
        totals: &BTreeMap<PersonTotal, BTreeSet<String>>,
        asking: &Asking<'_>,
    ) -> Result<Grouped> {
        if let Some(at) = self.keys.iter().position(Public::reads_amount) {
            return self.by_amount(at, &question, totals, asking);
        }
        question.sets = BTreeSet::from([self.keys.iter().flat_map(Public::dimensions).collect()]);
        let mut question = own_zones::named(question, asking)?;
        let mut filters = Filters::new();
        if self.columns().len() < self.keys.len() {
            filters = confined(&question, &asking.lists.codes).filters;
            let month = || question.period.days().map(|it| it.to_string()).collect();
            let days = filters.entry(Dimension::Day).or_insert_with(month);
            // Groups of days are made of the loaded ones, so that the others neither cost nor make another question.
            let loaded = &*days & &asking.loaded(question.period, question.view)?;
            if !loaded.is_empty() && !self.columns().contains(&Dimension::Day) {
                *days = loaded;
            }
        }
        let key = |it: &Public| match plain(it) {
            Some(dimension) => Ok(Key::Bin(dimension)),
            None => it.tabulated(&filters, asking).map(|it| Key::Computed(Arc::new(it))),
        };
        let keys = self.keys.iter().map(key).collect::<Result<Vec<_>>>()?;
        // The groups of each dimension; none where each bin is one.
        let (mut merges, mut sets) = (BTreeMap::<Dimension, Option<Partition>>::new(), Vec::new());
        for set in &self.sets {
            let (columns, mut axes) = (self.plain(set), Vec::new());
            for at in set {
                let Key::Computed(key) = &keys[*at] else { continue };
                let own = key.grid.axes.iter().filter(|it| !columns.contains(&it.dimension));
                let spans = key.values.len() < key.grid.cells.len() && !self.cleared.contains(at);
                if spans && own.clone().next().is_some() {
                    return self.by_value(*at, key, asking);
                }
                axes.extend(own);
            }
            let is_own = |it: &Dimension| {
                columns.contains(it) || axes.iter().any(|axis| axis.dimension == *it)
            };
            let dimensions: Vec<Dimension> = dimension::ALL.into_iter().filter(is_own).collect();
            for &dimension in &dimensions {
                let own: Vec<_> =
                    axes.iter().copied().filter(|it| it.dimension == dimension).collect();
                let groups = || common(dimension, asking.lists.labels(dimension, &filters), &own);
                let merge = (!own.is_empty()).then(groups);
                let merge = merge.filter(|it| it.groups.iter().any(|it| it.len() > 1));
                if *merges.entry(dimension).or_insert_with(|| merge.clone()) != merge {
                    return Err(in_two_ways(dimension, asking));
                }
            }
            sets.push((set.clone(), dimensions));
        }
        // Suppression knows how the levels of homes nest, but not groups of them.
        let mut homes = merges.iter().filter(|it| it.0.is_home());
        if let (2.., Some(merged)) = (homes.clone().count(), homes.find(|it| it.1.is_some())) {
            return Err(in_two_ways(*merged.0, asking));
        }
        if merges.contains_key(&Dimension::Day) && !self.columns().contains(&Dimension::Day) {
            let days = filters.remove_entry(&Dimension::Day);
            question.filters.extend(days.filter(|it| it.1.len() < question.period.days().count()));
        }
        question.sets = sets.iter().map(|it| it.1.clone()).collect();
        question.selection.merges = merges.into_values().flatten().collect();
        Ok(Grouped::Whole(question.into(), Layout { keys, sets }))
    }

    /// No table is by a length or a total, so each value of the key `at` is a question, among the lengths and `totals` that conditions leave.
    fn by_amount(
        &self,
        at: usize,
        question: &Question,
        totals: &BTreeMap<PersonTotal, BTreeSet<String>>,
        asking: &Asking<'_>,
    ) -> Result<Grouped> {
        let (key, mut filters) = (&self.keys[at], question.filters.clone());
        if self.sets.len() > 1 {
            let found = "grouping sets have an expression over minutes or a total";
            return Err(grouping::not_registered(found, "that in a plain GROUP BY", asking.sql));
        }
        let axes = question.selection.joint.iter().flat_map(|it| &it.axes);
        for group in axes.filter(|it| it.dimension == LENGTH).flat_map(|it| &it.groups) {
            let ranges = Ranges::read(group);
            filters.entry(LENGTH).or_default().extend(
                (1..=LENGTH_MAX).filter(|it| ranges.contains(*it)).map(|it| it.to_string()),
            );
        }
        let is_read = |total: &PersonTotal| key.columns.keys().any(|it| it.name == total.name());
        filters.extend(
            totals
                .iter()
                .filter(|(total, _)| is_read(total))
                .map(|(_, values)| (TOTAL, values.clone())),
        );
        if key
            .columns
            .iter()
            .any(|(column, it)| it.is_amount() && column.name == Dimension::Day.name())
        {
            // Nobody has more different days than are loaded.
            let days = asking.loaded(question.period, question.view)?.len();
            filters.insert(TOTAL, (1..=days.max(1)).map(|it| it.to_string()).collect());
        }
        if [PersonTotal::FirstDay, PersonTotal::LastDay].iter().any(is_read) {
            // A first or last day is a loaded one, and among those that the rows are confined to.
            let (numbers, named) = (DayNumbers::of(asking), question.filters.get(&Dimension::Day));
            let snapshot = asking.snapshot(question.period)?;
            let views = question.selection.cohorts.iter().map(|cohort| cohort.view);
            let days = views.chain([question.view]).flat_map(|view| snapshot.days(view));
            let is_alone = question.selection.cohorts.iter().all(|it| total_of(it).is_some());
            let days = days
                .filter(|day| !is_alone || named.is_none_or(|it| it.contains(&day.to_string())));
            let loaded: BTreeSet<String> = days.map(|day| numbers.label(day)).collect();
            let allowed = filters.entry(TOTAL).or_insert_with(|| loaded.clone());
            allowed.retain(|number| loaded.contains(number));
        }
        Ok(Grouped::ByValue {
            at,
            values: key.tabulated(&filters, asking)?.values,
            has_rest: false,
        })
    }

    fn by_value(&self, at: usize, key: &Tabulated, asking: &Asking<'_>) -> Result<Grouped> {
        if self.sets.len() > 1 {
            let found = "grouping sets have an expression over several columns";
            return Err(grouping::not_registered(found, "expressions over one column", asking.sql));
        }
        let mut cells = vec![0_usize; key.values.len()];
        key.grid.cells.iter().for_each(|it| cells[usize::try_from(*it).unwrap_or_default()] += 1);
        let has_rest = cells.iter().filter(|it| **it == 1).count() > 1;
        let values = key.values.iter().zip(cells).filter(|it| it.1 > 1 || !has_rest);
        Ok(Grouped::ByValue { at, values: values.map(|it| it.0.clone()).collect(), has_rest })
    }
}

fn plain(key: &Public) -> Option<Dimension> {
    key.column().filter(|it| it.attribute.is_none() && !it.is_amount()).map(|it| it.dimension)
}

fn in_two_ways(dimension: Dimension, asking: &Asking<'_>) -> crate::error::Error {
    let found = format!("the values of `{}` are grouped in two ways", view::column(dimension));
    grouping::not_registered(found, "the same groups of a column or a home in each set", asking.sql)
}

fn expand(sets: &GroupingSet) -> Vec<Vec<&Expr>> {
    match sets {
        GroupingSet::GroupingSets(sets) => sets.iter().map(|it| it.iter().collect()).collect(),
        GroupingSet::Rollup(columns) => {
            (0..=columns.len()).rev().map(|it| columns.iter().take(it).collect()).collect()
        }
        GroupingSet::Cube(columns) => {
            let mut all: Vec<Vec<&Expr>> = vec![Vec::new()];
            for column in columns {
                let with: Vec<Vec<&Expr>> =
                    all.iter().map(|it| it.iter().copied().chain([column]).collect()).collect();
                all.extend(with);
            }
            all
        }
    }
}
