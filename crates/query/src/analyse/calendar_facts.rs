//! Facts of the calendar and of code lists: `MAX(day)`, `COUNT(DISTINCT day)` and `SELECT DISTINCT category`.
//!
//! They are computed from the loaded days or the list, which are public, and cost nothing. With three weekdays and a
//! Sunday loaded, `COUNT(DISTINCT day) … GROUP BY day_type` is 3 and 1. Sites, places and hours have no such facts, since some
//! on their lists may have no rows. Proof: parts.md.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet, HashSet};

use datafusion::common::ScalarValue;
use datafusion::logical_expr::Expr;
use publication::dimension::{DAY_TYPES, Dimension, UNKNOWN};
use publication::{Period, View};

use crate::analyse::aggregate::Written;
use crate::analyse::counted_rows::names_days;
use crate::analyse::expression::Public;
use crate::analyse::group_by::Groups;
use crate::analyse::relation::{Leaf, Relation};
use crate::analyse::statement_inputs::Asking;
use crate::error::Result;
use crate::schema::bins::Filters;

const CALENDAR: [Dimension; 2] = [Dimension::Day, Dimension::DayType];

/// The columns of an aggregate that a public list answers.
pub struct Facts {
    pub groups: Groups,
    /// Whether the aggregate measures nothing, so that the list gives its rows too.
    pub are_alone: bool,
    /// The position of each column, and what it is.
    columns: Vec<(usize, Fact)>,
    /// The positions of the keys that follow from the list.
    keys: Vec<usize>,
    entries: Vec<Entry>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fact {
    Least,
    Greatest,
    Distinct,
}

/// A loaded day, or a label of a code list.
#[derive(Default)]
struct Entry {
    month: Option<Period>,
    labels: BTreeMap<Dimension, String>,
    keys: Vec<ScalarValue>,
    /// The argument of each column; NULL where its `FILTER` fails.
    arguments: Vec<ScalarValue>,
}

/// The list that facts are about, and the table whose columns have it.
struct List {
    table: usize,
    dimensions: Vec<Dimension>,
}

impl Facts {
    /// Takes the facts out of the calls of an aggregate; `None` if it has none, or one that would depend on rows.
    ///
    /// # Errors
    /// `Q05` and `Q06` for an expression over the list.
    pub fn take(
        calls: &mut Vec<(usize, Written<'_>)>,
        relation: &Relation,
        keys: &[Expr],
        sets: &[BTreeSet<usize>],
        asking: &Asking<'_>,
    ) -> Result<Option<Self>> {
        let own: Vec<_> = calls
            .iter()
            .filter_map(|(at, call)| Some((*at, Fact::of(call, relation)?, call)))
            .collect();
        let are_alone = own.len() == calls.len();
        let first =
            own.first().map(|(.., call)| &call.argument).or(keys.first().filter(|_| are_alone));
        let Some(list) = first.and_then(|it| List::of(it, relation)) else { return Ok(None) };
        let of_calls =
            || own.iter().flat_map(|(.., call)| call.conditions.iter().chain([&call.argument]));
        let conditions = || relation.conditions.iter().map(|(_, condition)| condition);
        let is_decided = |it: &Expr| list.decides(it, relation);
        let is_exact = relation.tables.len() == 1 && conditions().chain(keys).all(is_decided);
        // A published group of hundreds of people is taken to have rows on each of its days.
        let is_divisor = !are_alone
            && own.iter().all(|(_, fact, _)| *fact == Fact::Distinct)
            && conditions()
                .chain(keys)
                .all(|it| is_decided(it) || list.is_apart_from(it, relation));
        let is_calendar = list.dimensions == CALENDAR;
        let is_known = if is_calendar { is_exact || is_divisor } else { is_exact && are_alone };
        if !is_known || sets.len() > 1 || !of_calls().all(is_decided) {
            return Ok(None);
        }
        asking.is_by_day.set(true);
        let mut facts = Self {
            groups: Groups::of(keys, sets, relation, asking)?,
            are_alone,
            columns: own.iter().map(|(at, fact, _)| (*at, *fact)).collect(),
            keys: (0..keys.len()).filter(|at| is_decided(&keys[*at])).collect(),
            entries: list.entries(relation.view(Some(list.table)), asking),
        };
        if !asking.is_open {
            let public = |it: &Expr| relation.public(it, "a condition", asking);
            let of_rows = relation
                .conditions
                .iter()
                .filter(|(absent, it)| absent.is_none() && is_decided(it));
            let conditions = of_rows.map(|(_, it)| public(it)).collect::<Result<Vec<_>>>()?;
            let mut is_dated = conditions.iter().any(names_days);
            facts.select(&conditions, asking)?;
            for (.., call) in &own {
                let filters = call.conditions.iter().map(public).collect::<Result<Vec<_>>>()?;
                is_dated |= filters.iter().any(names_days);
                facts.add_argument(&public(&call.argument)?, &filters, asking)?;
            }
            if are_alone
                && is_calendar
                && !is_dated
                && (asking.period.is_some() || facts.only_count())
            {
                facts.keep_months(&[asking.month()?].into());
            }
        }
        calls.retain(|(at, _)| facts.columns().all(|it| it != *at));
        Ok(Some(facts))
    }

    /// Whether they count days and show none. Like the sums that they divide, they are then of the newest month.
    fn only_count(&self) -> bool {
        !self.columns.is_empty()
            && self.columns.iter().all(|(_, fact)| *fact == Fact::Distinct)
            && !self.groups.keys.iter().any(names_days)
    }

    /// Keeps the entries that pass some conditions, and gives them their keys.
    fn select(&mut self, conditions: &[Public], asking: &Asking<'_>) -> Result<()> {
        for condition in conditions {
            let mut truths = self.values(condition, asking)?.into_iter();
            self.entries.retain(|_| truths.next() == Some(true.into()));
        }
        for at in &self.keys {
            let values = self.values(&self.groups.keys[*at], asking)?;
            self.entries.iter_mut().zip(values).for_each(|(entry, key)| entry.keys.push(key));
        }
        Ok(())
    }

    fn add_argument(
        &mut self,
        argument: &Public,
        filters: &[Public],
        asking: &Asking<'_>,
    ) -> Result<()> {
        let mut values = self.values(argument, asking)?;
        for filter in filters {
            for (value, truth) in values.iter_mut().zip(self.values(filter, asking)?) {
                if truth != true.into() {
                    *value = ScalarValue::Null;
                }
            }
        }
        self.entries.iter_mut().zip(values).for_each(|(entry, value)| entry.arguments.push(value));
        Ok(())
    }

    /// The value of an expression for each entry.
    fn values(&self, expression: &Public, asking: &Asking<'_>) -> Result<Vec<ScalarValue>> {
        let table = expression.tabulated(&Filters::new(), asking)?;
        let find = table.grid.finder();
        let value = |entry: &Entry| {
            let cell =
                find(&entry.labels.iter().map(|(of, label)| (*of, label.as_str())).collect())?;
            table.values.get(usize::try_from(cell).ok()?).filter(|it| !it.is_null()).cloned()
        };
        Ok(self.entries.iter().map(|it| value(it).unwrap_or(ScalarValue::Null)).collect())
    }

    /// Their positions among the columns of the aggregate.
    pub fn columns(&self) -> impl Iterator<Item = usize> {
        self.columns.iter().map(|(at, _)| *at)
    }

    /// Leaves out the days of other months.
    pub fn keep_months(&mut self, months: &BTreeSet<Period>) {
        self.entries.retain(|it| it.month.is_some_and(|month| months.contains(&month)));
    }

    /// Writes the facts into the columns of the aggregate, and its rows too if nothing else has given any.
    pub fn fill(&self, columns: &mut [Vec<ScalarValue>]) {
        if self.are_alone {
            // Without keys there is one row, even of no entry.
            let (mut seen, total) = (HashSet::new(), self.keys.is_empty().then_some(&[][..]));
            for keys in self
                .entries
                .iter()
                .map(|it| &it.keys[..])
                .chain(total)
                .filter(|it| seen.insert(*it))
            {
                for (at, column) in columns.iter_mut().enumerate() {
                    column.push(keys.get(at).cloned().unwrap_or(ScalarValue::Null));
                }
            }
        }
        for row in 0..columns.first().map_or(0, Vec::len) {
            let keys: Vec<ScalarValue> =
                self.keys.iter().map(|at| columns[*at][row].clone()).collect();
            for (argument, (at, fact)) in self.columns.iter().enumerate() {
                let group = self.entries.iter().filter(|it| it.keys == keys);
                columns[*at][row] = fact.over(group.filter_map(|it| it.arguments.get(argument)));
            }
        }
    }
}

impl Fact {
    fn of(call: &Written<'_>, relation: &Relation) -> Option<Self> {
        let is_calendar = List::of(&call.argument, relation)?.dimensions == CALENDAR;
        match call.name() {
            "min" if is_calendar => Some(Self::Least),
            "max" if is_calendar => Some(Self::Greatest),
            _ => call.counts_distinct().then_some(Self::Distinct),
        }
    }

    fn over<'all>(self, values: impl Iterator<Item = &'all ScalarValue>) -> ScalarValue {
        let values = values.filter(|it| !it.is_null());
        let order = |one: &&ScalarValue, other: &&ScalarValue| {
            one.partial_cmp(other).unwrap_or(Ordering::Equal)
        };
        match self {
            Self::Least => values.min_by(order).cloned().unwrap_or(ScalarValue::Null),
            Self::Greatest => values.max_by(order).cloned().unwrap_or(ScalarValue::Null),
            Self::Distinct => {
                ScalarValue::Int64(values.collect::<HashSet<_>>().len().try_into().ok())
            }
        }
    }
}

impl List {
    /// The list of the first column of an expression, if its entries can be taken to have rows.
    fn of(expression: &Expr, relation: &Relation) -> Option<Self> {
        let (table, Leaf::Bins(column)) =
            relation.leaf(expression.column_refs().into_iter().min()?)?
        else {
            return None;
        };
        let dimensions = match column.dimension {
            Dimension::Day | Dimension::DayType => CALENDAR.to_vec(),
            Dimension::Site | Dimension::Hour => return None,
            key if key.is_of_brands() => return None,
            place if place.level().is_some() || place.is_zone() => return None,
            other => vec![other],
        };
        Some(Self { table, dimensions })
    }

    fn has(&self, leaf: Option<(usize, Leaf)>) -> bool {
        matches!(leaf, Some((table, Leaf::Bins(it))) if table == self.table && self.dimensions.contains(&it.dimension))
    }

    /// Whether an entry decides the value of an expression.
    fn decides(&self, expression: &Expr, relation: &Relation) -> bool {
        expression.column_refs().into_iter().all(|it| self.has(relation.leaf(it)))
    }

    /// Whether an expression reads other columns only, and no placeholder for any.
    fn is_apart_from(&self, expression: &Expr, relation: &Relation) -> bool {
        let mut leaves = expression.column_refs().into_iter().map(|it| relation.leaf(it));
        leaves.all(|leaf| leaf.is_some() && !self.has(leaf))
    }

    fn entries(&self, view: View, asking: &Asking<'_>) -> Vec<Entry> {
        if let [dimension] = self.dimensions[..] {
            let labels = asking
                .lists
                .labels(dimension, &Filters::new())
                .into_iter()
                .filter(|it| it != UNKNOWN);
            return labels
                .map(|it| Entry { labels: [(dimension, it)].into(), ..Entry::default() })
                .collect();
        }
        let mut entries = Vec::new();
        for snapshot in asking.snapshots.values() {
            for day in snapshot.days(view) {
                let labels =
                    [day.to_string(), DAY_TYPES[usize::from(snapshot.is_free(day))].to_owned()];
                let labels = CALENDAR.into_iter().zip(labels).collect();
                entries.push(Entry { month: Some(snapshot.period), labels, ..Entry::default() });
            }
        }
        entries
    }
}
