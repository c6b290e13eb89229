//! Sorts the tables and conditions of a relation into the view whose rows are counted, and cohorts of people.
//!
//! Only one view gives groups and sums. Of every other it only matters whether a person has a row there. The result is
//! made of bins alone, and is the same for `IN`, `EXISTS` and a join. Source: privacy model §9.

use std::collections::{BTreeMap, BTreeSet};

use datafusion::common::ScalarValue;
use datafusion::common::tree_node::{Transformed, TreeNode, TreeNodeRecursion};
use datafusion::logical_expr::{Expr, cast, lit};
use publication::amounts::{LENGTH, PersonTotal, Ranges, TOTAL, TOTAL_MAX};
use publication::dimension::Dimension;
use publication::{Cohort, Filter, JointFilter, Period, Selection, View};

use super::amounts::lengths_into_joint;
use super::canonical::canonical;
use super::day_numbers::DayNumbers;
use super::expression::Public;
use super::predicate::choose;
use super::question::{Question, check_loaded};
use super::relation::{Leaf, Relation};
use crate::analyse::own_zones;
use crate::analyse::statement_inputs::Asking;
use crate::error::{Error, Result};
use crate::parse::tokens::WEEKDAY;
use crate::refusal::rule::{computation, identity, join, size};
use crate::refusal::uncarry;
use crate::schema::bins::Filters;
use crate::schema::view;

/// The most cohorts of a question: each takes a pass over the vault.
const COHORTS_MAX: usize = 8;

/// The most edges of a joint filter, which the manifest of its answer holds.
const EDGES_MAX: usize = 100_000;

/// The rows of a view that pass some conditions, in all months.
#[derive(Clone)]
pub struct Rows {
    pub view: View,
    pub filters: Filters,
    /// The conditions on several dimensions, and those on the length.
    joint: Option<Public>,
    /// The values that each total of a person's rows must have.
    pub totals: BTreeMap<PersonTotal, BTreeSet<String>>,
    /// Whether a condition names days, and so chooses the months.
    is_dated: bool,
    /// Whether no row passes, whatever the data.
    pub nothing: bool,
}

/// What an aggregate counts.
#[derive(Clone)]
pub struct Counted {
    pub rows: Rows,
    /// Their table; none for people.
    pub table: Option<usize>,
    /// The rows that a person must have, or must not have if negated.
    pub cohorts: Vec<(Rows, bool)>,
}

impl Counted {
    /// Sorts a relation whose groups and sums read the tables `used`.
    ///
    /// # Errors
    /// `Q09` if groups, sums or one condition read two views; `Q04` to `Q06` for a condition.
    pub fn of(relation: &Relation, used: &BTreeSet<usize>, asking: &Asking<'_>) -> Result<Self> {
        if used.len() > 1 {
            return Err(two_views("groups and sums read", relation, used, asking));
        }
        // By negated subquery, or else by table; the conditions on people alone have neither.
        let mut all = BTreeMap::from([((None, None), Rows::of(View::Subscriber))]);
        for (at, table) in relation.tables.iter().enumerate() {
            let own = table.rows().map(|_| at).filter(|_| table.absent.is_none());
            let rows = all.entry((table.absent, own)).or_insert(Rows::of(View::Subscriber));
            if let Some(view) = table.rows()
                && std::mem::replace(&mut rows.view, view) != View::Subscriber
            {
                return Err(join::not_allowed("a negated subquery reads two views", asking.sql));
            }
        }
        let is_own = |absent: Option<usize>, tables: &BTreeSet<usize>| {
            tables.len() < 2 && tables.iter().all(|at| relation.tables[*at].absent == absent)
        };
        let (own, across): (Vec<_>, Vec<_>) =
            relation.conditions.iter().partition(|it| is_own(it.0, &relation.reads(&it.1)));
        for (absent, condition) in own.into_iter().chain(across) {
            let mut condition = relation.public(condition, "a condition", asking)?;
            let read = relation.reads(&condition.expression);
            if !is_own(*absent, &read) {
                let filters = |table| all.get(&(None, Some(table))).map(|it| &it.filters);
                let own = pinned(condition.expression, relation, &filters, asking)?;
                condition = relation.public(&own, "a condition", asking)?;
            }
            let tables = relation.reads(&condition.expression);
            let table = tables.first().copied().filter(|_| absent.is_none());
            let rows = all.get_mut(&(*absent, table)).filter(|_| is_own(*absent, &tables));
            let wrong = || two_views("a condition compares", relation, &read, asking);
            let rows = rows.ok_or_else(wrong)?;
            match relation.total_in(&condition.expression) {
                Some(total) => rows.require_total(total, &condition, asking)?,
                None => rows.require(condition, asking)?,
            }
        }
        let people = all.remove(&(None, None)).unwrap_or(Rows::of(View::Subscriber));
        // Where any view could be the counted one, the choice does not depend on the wording.
        let present = all.iter().filter_map(|(key, it)| Some((it.view, &it.filters, key.1?)));
        let table = used.first().copied().or(present.min().map(|it| it.2));
        let mut rows = all.remove(&(None, table)).unwrap_or(Rows::of(View::Subscriber));
        // Only a cohort adds up a person's rows, so those that are counted are one too.
        let own_cohort = (!rows.totals.is_empty()).then(|| (rows.clone(), false));
        rows.filters.extend(people.filters);
        rows.joint = rows.joint.into_iter().chain(people.joint).reduce(Public::and);
        rows.nothing |= people.nothing;
        let mut cohorts = Vec::new();
        for (rows, negated) in
            all.into_iter().map(|((absent, _), it)| (it, absent.is_some())).chain(own_cohort)
        {
            if negated && rows.totals.len() > 1 {
                return Err(identity::total(asking.sql, "having"));
            }
            cohorts.extend(rows.for_each_total().into_iter().map(|it| (it, negated)));
        }
        if cohorts.len() > COHORTS_MAX {
            return Err(size::too_much("cohorts in one question", COHORTS_MAX));
        }
        Ok(Self { rows, table, cohorts })
    }

    /// The question about a month, without groups and sums; `keys` are the plain columns of its groups.
    ///
    /// # Errors
    /// `Q05` for a condition that cannot be evaluated; `Q16` for a cohort without a loaded day.
    pub fn of_month(
        &self,
        period: Period,
        keys: &[Dimension],
        asking: &Asking<'_>,
    ) -> Result<Question> {
        let mut question = self.rows.of_month(period, keys, asking)?;
        let (snapshot, mut cohorts) = (asking.snapshot(period)?, BTreeSet::new());
        for (rows, negated) in &self.cohorts {
            let own = own_zones::named(rows.of_month(period, &[], asking)?, asking)?;
            check_loaded(&own, snapshot)?;
            let mut own = canonical(&own, &asking.lists.codes);
            let totals = rows.totals_in(period, asking);
            if own.nothing || totals.values().any(BTreeSet::is_empty) {
                question.nothing |= !negated;
                continue;
            }
            if !negated && rows.totals.is_empty() && implies(&question, &own, asking) {
                continue;
            }
            if let Some(days) = own.filters.get_mut(&Dimension::Day) {
                *days = &*days & &asking.loaded(period, own.view)?;
            }
            let filter = |(dimension, bins)| Filter { dimension, bins: Vec::from_iter(bins) };
            let total =
                totals.iter().map(|(total, values)| total.within(&Ranges::of(values, TOTAL_MAX)));
            cohorts.insert(Cohort {
                view: own.view,
                snapshot: snapshot.about(own.view, own.filters.get(&Dimension::Day)),
                filters: own.filters.into_iter().map(filter).chain(total).collect(),
                joint: own.selection.joint,
                negated: *negated,
            });
        }
        question.selection.cohorts = cohorts.into_iter().collect();
        Ok(question)
    }
}

impl Rows {
    const fn of(view: View) -> Self {
        Self {
            view,
            filters: Filters::new(),
            joint: None,
            totals: BTreeMap::new(),
            is_dated: false,
            nothing: false,
        }
    }

    fn require(&mut self, condition: Public, asking: &Asking<'_>) -> Result<()> {
        self.is_dated |= names_days(&condition);
        let dimensions = condition.dimensions();
        if dimensions.len() > 1 || dimensions == [LENGTH] {
            self.joint = self.joint.take().into_iter().chain([condition]).reduce(Public::and);
        } else if let Some((dimension, bins)) = choose(&condition, asking)? {
            self.confine(dimension, bins);
        } else {
            self.apply(&condition, asking)?;
        }
        Ok(())
    }

    fn require_total(
        &mut self,
        total: PersonTotal,
        condition: &Public,
        asking: &Asking<'_>,
    ) -> Result<()> {
        let before: Filters =
            self.totals.remove(&total).map(|it| (TOTAL, it)).into_iter().collect();
        let left = condition.holds(&before, asking)?.into_conditions();
        match left.and_then(|(mut filters, _)| filters.remove(&TOTAL)) {
            None => self.nothing = true,
            // `COUNT(*) > 0` asks for no more than a row.
            Some(values) if values.len().try_into() == Ok(TOTAL_MAX) => {}
            Some(values) => drop(self.totals.insert(total, values)),
        }
        Ok(())
    }

    /// The values that each total must have in the cohort of a month.
    fn totals_in(
        &self,
        month: Period,
        asking: &Asking<'_>,
    ) -> BTreeMap<PersonTotal, BTreeSet<String>> {
        let mut totals = self.totals.clone();
        for (_, values) in totals.iter_mut().filter(|(total, _)| total.is_day()) {
            *values = DayNumbers::of(asking).within(month, values);
        }
        totals
    }

    /// The same rows once for each condition on a total, since a cohort has one at most.
    fn for_each_total(mut self) -> Vec<Self> {
        if self.totals.len() < 2 {
            return vec![self];
        }
        let totals = std::mem::take(&mut self.totals);
        totals.into_iter().map(|it| Self { totals: [it].into(), ..self.clone() }).collect()
    }

    /// Leaves only these bins of a dimension.
    pub fn confine(&mut self, dimension: Dimension, mut bins: BTreeSet<String>) {
        if let Some(before) = self.filters.get(&dimension) {
            bins.retain(|it| before.contains(it));
        }
        self.nothing |= bins.is_empty();
        self.filters.insert(dimension, bins);
    }

    /// Confines each dimension as far as a condition does, and returns the rest of the condition.
    fn apply(&mut self, condition: &Public, asking: &Asking<'_>) -> Result<Option<JointFilter>> {
        let Some((filters, joint)) = condition.holds(&self.filters, asking)?.into_conditions()
        else {
            self.nothing = true;
            return Ok(None);
        };
        self.filters.extend(filters);
        Ok(joint)
    }

    /// The days that its conditions name, if they name any.
    ///
    /// # Errors
    /// `Q05` for a condition that cannot be evaluated.
    pub fn named_days(&self, asking: &Asking<'_>) -> Result<Option<BTreeSet<String>>> {
        let mut own = self.clone();
        if let Some(joint) = self.joint.as_ref().filter(|it| names_days(it)) {
            own.apply(joint, asking)?;
        }
        Ok(own.filters.remove(&Dimension::Day).filter(|_| own.is_dated && !own.nothing))
    }

    fn of_month(
        &self,
        period: Period,
        keys: &[Dimension],
        asking: &Asking<'_>,
    ) -> Result<Question> {
        let mut own = self.clone();
        own.confine(Dimension::Day, period.days().map(|it| it.to_string()).collect());
        let mut joint = None;
        if let Some(condition) = &self.joint {
            own_zones::check_joint(&condition.dimensions(), keys, asking)?;
            joint = own.apply(condition, asking)?;
            joint = lengths_into_joint(&mut own.filters, joint);
        }
        if joint.as_ref().is_some_and(|it| it.edges.len() > EDGES_MAX) {
            return Err(computation::too_much());
        }
        own.filters.retain(|dimension, bins| match dimension {
            Dimension::Day => bins.len() < period.days().count(),
            // Not every row is in a zone.
            _ => {
                dimension.is_zone()
                    || bins.len() < asking.lists.codes.list(*dimension).labels().len()
            }
        });
        Ok(Question {
            view: own.view,
            period,
            sets: BTreeSet::new(),
            filters: own.filters,
            selection: Selection { joint, ..Selection::default() },
            constants: BTreeMap::new(),
            sums: BTreeSet::new(),
            quantiles: None,
            nothing: own.nothing,
        })
    }
}

/// Whether every row of a question is one of a cohort, which then leaves nobody out. Views with zones are not compared,
/// since a zone changes what their other columns mean.
fn implies(question: &Question, cohort: &Question, asking: &Asking<'_>) -> bool {
    let mut both = question.clone();
    for (dimension, bins) in &cohort.filters {
        let own = both.filters.entry(*dimension).or_insert_with(|| bins.clone());
        own.retain(|it| bins.contains(it));
    }
    let codes = &asking.lists.codes;
    question.view == cohort.view
        && matches!(question.view, View::Visit | View::Presence | View::Stay)
        && cohort.selection.joint.is_none()
        && canonical(&both, codes) == canonical(question, codes)
}

/// The condition with its value in place of each column that the filters of its table fix to one bin.
fn pinned<'all>(
    condition: Expr,
    relation: &Relation,
    filters: &dyn Fn(usize) -> Option<&'all Filters>,
    asking: &Asking<'_>,
) -> Result<Expr> {
    let value = |column: &Expr| {
        let (table, Leaf::Bins(coded)) = relation.column(column)? else { return None };
        let bins = filters(table)?.get(&coded.dimension).filter(|it| it.len() == 1)?;
        let value = asking.lists.values(coded, bins.iter()).pop()?;
        Some(cast(lit(ScalarValue::from(value)), coded.data_type()))
    };
    let own =
        condition.transform_up(|it| Ok(value(&it).map_or(Transformed::no(it), Transformed::yes)));
    own.map(|it| it.data).map_err(|cause| uncarry(&cause))
}

fn two_views(
    what: &str,
    relation: &Relation,
    tables: &BTreeSet<usize>,
    asking: &Asking<'_>,
) -> Error {
    let names = tables.iter().map(|at| view::of(relation.view(Some(*at))).name);
    let names = names.collect::<Vec<_>>().join("` and `");
    join::not_allowed(&format!("{what} rows of two views: `{names}`"), asking.sql)
}

/// Whether a condition reads more of `day` than its day of the week.
pub fn names_days(condition: &Public) -> bool {
    let is_weekday = |name: &str, part: &Expr| {
        let part = part.as_literal().map_or_default(|it| it.to_string().to_lowercase());
        let (of_part, of_text) = WEEKDAY.split_at(2);
        name == "date_part" && of_part.contains(&part.as_str())
            || name == "to_char" && of_text.contains(&part.trim_start_matches("fm"))
    };
    let visited = condition.expression.apply(|it| {
        Ok(match it {
            Expr::ScalarFunction(call)
                if call.args.iter().any(|it| is_weekday(call.name(), it)) =>
            {
                TreeNodeRecursion::Jump
            }
            Expr::IsNotNull(it) if it.try_as_col().is_some() => TreeNodeRecursion::Jump,
            Expr::Column(it)
                if condition.columns.get(it).is_some_and(|it| it.dimension == Dimension::Day) =>
            {
                TreeNodeRecursion::Stop
            }
            _ => TreeNodeRecursion::Continue,
        })
    });
    matches!(visited, Ok(TreeNodeRecursion::Stop))
}
