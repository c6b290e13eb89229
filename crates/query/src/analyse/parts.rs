//! Turns an aggregate over people into its questions: one for each condition of its numbers and each month, and several
//! where one table cannot have all groups.
//!
//! Each is priced, charged and gated by itself. Only sums of different months are added up, and `answer/subtraction.rs` guards their differences.
//! Proof: parts.md.

use std::collections::BTreeSet;

use arrow::datatypes::DataType;
use datafusion::common::ScalarValue;
use datafusion::logical_expr::{Aggregate, Expr, lit};
use planning::plan::QUESTION_CELLS_MAX;
use publication::dimension::Dimension;
use publication::{Measure, Partition, Period};

use super::aggregate::{self, Call, Written};
use super::expression::Public;
use super::months::{self, MonthsRequest};
use super::question::{Asked, Output, Question};
use super::relation::Relation;
use crate::analyse::calendar_facts::Facts;
use crate::analyse::counted_rows::Counted;
use crate::analyse::group_by::{Grouped, Groups};
use crate::analyse::question::Answered;
use crate::analyse::statement_inputs::Asking;
use crate::error::Result;
use crate::plan::parameters::has_parameter;
use crate::refusal::rule::{grouping, keys_alone, subquery};

/// The most questions of one aggregate.
const PARTS_MAX: usize = 64;

/// The most questions into which one key divides a table that is too large.
const BLOCKS_MAX: usize = 8;

/// An aggregate as questions.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct Parts {
    /// Its columns, in order.
    pub outputs: Vec<Output>,
    /// The types of the first of them, which are its keys.
    pub key_types: Vec<DataType>,
    /// None while its parameters have no values.
    pub questions: Vec<Asked>,
    /// The month that a question took from the session, since the statement names none.
    pub implied: Option<Period>,
    /// Its columns that public lists answer.
    pub facts: Option<Facts>,
    /// The months that numbers without days of their own must cover, as far as the others have been read.
    months_of_row: BTreeSet<Period>,
    /// The same once all have been read.
    months_of_undated: BTreeSet<Period>,
    adds_months: bool,
    adds_days: bool,
    /// The columns that are wanted in another unit, each with its factor.
    factors: Vec<(usize, f64)>,
    /// Whether some groups lie in two months, and so lack their people or medians.
    pub has_split_groups: bool,
    /// Whether some groups reach into a month that is not read, and so are left out.
    pub has_cut_groups: bool,
}

/// Some rows, and their groups.
#[derive(Clone)]
struct Case {
    relation: Relation,
    groups: Groups,
}

/// The numbers of an aggregate that count the same rows.
struct Numbers {
    case: Case,
    /// The conditions that the calls added to the case.
    conditions: Vec<Expr>,
    /// The columns that they are, and what they ask for.
    answered: Vec<(usize, Answered)>,
    /// The tables that they sum.
    summed: BTreeSet<usize>,
    /// The fewest cases among which the groups of one of them are divided.
    cases: usize,
}

impl Parts {
    /// Reads an aggregate over rows of people.
    ///
    /// # Errors
    /// `Q03` to `Q13` for what is not on the allow-list.
    pub fn of(aggregate: &Aggregate, asking: &Asking<'_>) -> Result<Self> {
        let mut relation = Relation::read(&aggregate.input, asking)?;
        let (written, mut sets) = Groups::written(aggregate, asking)?;
        let keys = written.iter().map(|it| relation.resolve(it, asking));
        let mut keys = keys.collect::<Result<Vec<_>>>()?;
        for key in &keys {
            relation.bound_by_its_list(key);
        }
        let mut outputs: Vec<Output> = (0..keys.len()).map(Output::Key).collect();
        if aggregate.group_expr.iter().any(|it| matches!(it, Expr::GroupingSet(_))) {
            outputs.push(Output::Grouping((0..keys.len()).collect()));
        }
        let mut calls = Vec::new();
        for expression in &aggregate.aggr_expr {
            let grouping = aggregate::grouping(expression, &written, asking.sql)?;
            if grouping.is_none() {
                calls.push((outputs.len(), Written::read(expression, &mut relation, asking)?));
            }
            outputs.push(grouping.map_or(Output::Absent, Output::Grouping));
        }
        // Person-days are the people of each day, added up. So the day is a further key, which no column shows.
        if let [(_, call)] = &mut calls[..]
            && let Some(day) = call.take_day(&relation)
        {
            for set in &mut sets {
                set.insert(keys.len());
            }
            keys.push(day);
        }
        let adds_days = keys.len() > written.len();
        let facts = Facts::take(&mut calls, &relation, &keys, &sets, asking)?;
        facts.iter().flat_map(Facts::columns).for_each(|at| outputs[at] = Output::Fact);
        let factors = calls.iter().filter_map(|(at, call)| Some((*at, call.factor?))).collect();
        if calls.is_empty() && facts.is_none() {
            for case in relation.cases((&Vec::from_iter(&keys), &[]), asking)? {
                Groups::of(&keys, &sets, &case, asking)?;
            }
            return Err(keys_alone::alone(asking.sql, "group by"));
        }
        let mut all: Vec<Numbers> = Vec::new();
        for (at, call) in calls {
            let own = cases(&relation, (&keys, &sets), &call, asking)?;
            let cases = own.len();
            for (case, Call { answered, conditions, tables }) in own {
                let is_same = |it: &&mut Numbers| {
                    it.case.relation.decisions == case.relation.decisions
                        && it.conditions == conditions
                };
                if let Some(same) = all.iter_mut().find(is_same) {
                    same.answered.push((at, answered));
                    same.summed.extend(tables);
                    same.cases = same.cases.min(cases);
                } else {
                    let answered = vec![(at, answered)];
                    all.push(Numbers { case, conditions, answered, summed: tables, cases });
                }
            }
        }
        let groups = all.first().map(|it| &it.case.groups).or(facts.as_ref().map(|it| &it.groups));
        let key_type = |(at, field): (usize, &arrow::datatypes::FieldRef)| match groups
            .map(|it| &it.keys[at])
        {
            Some(key) if key.column().is_none() && !has_parameter(&key.expression) => {
                key.data_type(asking)
            }
            _ => Ok(field.data_type().clone()),
        };
        let key_types = (0..written.len()).zip(aggregate.schema.fields()).map(key_type);
        let key_types = key_types.collect::<Result<_>>()?;
        let mut own = Self {
            outputs,
            key_types,
            facts,
            factors,
            adds_days,
            adds_months: adds_days,
            ..Self::default()
        };
        asking.is_by_day.update(|is_by_day| is_by_day && !adds_days);
        own.add_all(&all, asking)?;
        if own.implied.is_some_and(|month| own.months_of_row.iter().any(|it| *it != month)) {
            // A FILTER has named other months than a number beside it took from the session.
            (own.months_of_undated, own.implied) = (own.months_of_row.clone(), None);
            own.questions.clear();
            own.add_all(&all, asking)?;
        }
        if let Some(facts) = own.facts.as_mut().filter(|_| !all.is_empty()) {
            facts.keep_months(&own.questions.iter().map(|it| it.question.period).collect());
        }
        own.check_genders(asking)?;
        for (at, answered) in all.into_iter().flat_map(|it| it.answered) {
            own.outputs[at] = Output::Answer(answered);
        }
        Ok(own)
    }

    /// The guard against subtraction does not know that F lies within F+.
    fn check_genders(&self, asking: &Asking<'_>) -> Result<()> {
        let reads = |dimension| self.questions.iter().any(|asked| asked.question.reads(dimension));
        if reads(Dimension::Gender) && reads(Dimension::GenderPlus) {
            let found = "F+ minus F would reveal the people of gender X";
            return Err(grouping::not_registered(found, "gender or gender_plus", asking.sql)
                .remedy("use one of the two columns"));
        }
        Ok(())
    }

    fn add_all(&mut self, all: &[Numbers], asking: &Asking<'_>) -> Result<()> {
        for numbers in all {
            let first = self.questions.len();
            self.add(&numbers.case, numbers, asking)?;
            let months: Vec<Period> =
                self.questions[first..].iter().map(|it| it.question.period).collect();
            for asked in &mut self.questions[first..] {
                asked.shares = numbers.cases
                    * months.iter().filter(|it| **it == asked.question.period).count();
            }
        }
        self.questions.iter_mut().for_each(|it| it.adds_months = self.adds_months);
        Ok(())
    }

    /// Adds the questions of all months.
    fn add(&mut self, case: &Case, numbers: &Numbers, asking: &Asking<'_>) -> Result<()> {
        if let Some((at, values)) = case.beside(&numbers.summed, asking)? {
            for value in values {
                let (groups, has_value) = case.groups.with_value(at, value);
                let first = self.questions.len();
                self.add(&case.part(groups, &has_value, asking), numbers, asking)?;
                self.questions.extract_if(first.., |it| it.question.nothing).for_each(drop);
            }
            return Ok(());
        }
        let mut counted = Counted::of(&case.relation, &case.used(&numbers.summed), asking)?;
        if asking.is_open {
            return Ok(());
        }
        let are_sums = numbers.answered.iter().all(|(_, it)| it.adds_over_months());
        let request = MonthsRequest {
            counted: &counted,
            relation: &case.relation,
            groups: &case.groups,
            are_sums,
            otherwise: &self.months_of_undated,
        };
        let mut months = months::asked(&request, asking)?;
        self.months_of_row.append(&mut months.of_neighbours);
        self.adds_months |= months.are_added;
        self.has_split_groups |= months.are_added && !are_sums;
        if !months.of_cut_groups.is_empty() {
            let days = asking.lists.held.iter().flat_map(|month| month.days());
            let kept = days.filter(|day| !months.of_cut_groups.contains(day));
            counted.rows.confine(Dimension::Day, kept.map(|day| day.to_string()).collect());
            self.has_cut_groups = true;
        }
        if months.all.is_empty() {
            months.all.insert(*self.implied.insert(asking.month()?));
        }
        months
            .all
            .into_iter()
            .try_for_each(|it| self.add_month(it, (case, &counted), numbers, asking))
    }

    fn add_month(
        &mut self,
        month: Period,
        (case, counted): (&Case, &Counted),
        numbers: &Numbers,
        asking: &Asking<'_>,
    ) -> Result<()> {
        let mut question = counted.of_month(month, &case.groups.columns(), asking)?;
        if let Some(blocks) = blocks(&question, &case.groups, asking) {
            return blocks.groups.iter().try_for_each(|bins| {
                let mut counted = counted.clone();
                counted.rows.confine(blocks.dimension, bins.iter().cloned().collect());
                self.add_month(month, (case, &counted), numbers, asking)
            });
        }
        let mut outputs = self.outputs.clone();
        for (at, answered) in &numbers.answered {
            outputs[*at] = Output::Answer(answered.clone());
            match answered {
                Answered::People => {}
                Answered::Sum(it) | Answered::PerPerson(it) => question.sums.extend([*it]),
                // Over the rows, as SQL has it.
                Answered::Average(it) => question.sums.extend([*it, Measure::Rows]),
                Answered::Quantile(it, _) => question.quantiles = Some(*it),
            }
        }
        let room = PARTS_MAX - self.questions.len();
        match case.groups.apply(question, &counted.rows.totals, asking)? {
            Grouped::Whole(question, layout) if room > 0 => {
                let is_total = numbers.conditions.is_empty() && case.relation.decisions.is_empty();
                self.questions.push(Asked {
                    question: *question,
                    layout,
                    outputs,
                    shares: 1,
                    is_total,
                    adds_months: false,
                    adds_days: self.adds_days,
                    factors: self.factors.clone(),
                });
            }
            Grouped::ByValue { at, values, has_rest } if values.len() <= room => {
                let mut add = |groups: Groups, condition: &Expr| {
                    let case = case.part(groups, condition, asking);
                    let mut own =
                        Counted::of(&case.relation, &counted.table.into_iter().collect(), asking)?;
                    for (dimension, bins) in &counted.rows.filters {
                        own.rows.confine(*dimension, bins.clone());
                    }
                    let first = self.questions.len();
                    self.add_month(month, (&case, &own), numbers, asking)?;
                    // A value that the conditions exclude is no group.
                    self.questions.extract_if(first.., |it| it.question.nothing).for_each(drop);
                    Ok::<_, crate::error::Error>(())
                };
                let mut rest = lit(true);
                for value in values {
                    let (groups, has_value) = case.groups.with_value(at, value);
                    add(groups, &has_value)?;
                    rest = rest.and(!has_value);
                }
                if has_rest {
                    let mut groups = case.groups.clone();
                    groups.cleared.insert(at);
                    add(groups, &rest)?;
                }
            }
            _ => {
                let found = format!("the aggregate takes more than {PARTS_MAX} questions");
                let allowed = "one for each month, each condition of a count, and each value of an expression over \
                               minutes, several columns or a second view";
                let remedy = if case.groups.keys.iter().any(Public::reads_amount) {
                    "group by bands, such as CASE WHEN minutes < 10 THEN 'short' ELSE 'long' END, or least(n, 10) of a total n"
                } else {
                    "group by the columns themselves, and calculate on the answer"
                };
                return Err(grouping::not_registered(found, allowed, asking.sql).remedy(remedy));
            }
        }
        Ok(())
    }
}

/// The cases of a relation in which a call reads rows; no group is in two of them.
fn cases(
    relation: &Relation,
    (keys, sets): (&[Expr], &[BTreeSet<usize>]),
    call: &Written<'_>,
    asking: &Asking<'_>,
) -> Result<Vec<(Case, Call)>> {
    let values: Vec<&Expr> = keys.iter().chain([&call.argument]).collect();
    let (cases, mut all) =
        (relation.cases((&values, &call.conditions), asking)?, Vec::<(Case, Call)>::new());
    let are_several = cases.len() > 1;
    for mut relation in cases {
        let groups = Groups::of(keys, sets, &relation, asking)?;
        let has_day = |set: &BTreeSet<usize>| {
            set.iter().any(|at| crate::analyse::counted_rows::names_days(&groups.keys[*at]))
        };
        asking.is_by_day.set(sets.iter().all(has_day));
        let Some(call) = call.of_case(&relation, &groups, asking)? else { continue };
        call.conditions.iter().for_each(|it| relation.require(it, asking));
        if are_several {
            let counted = Counted::of(&relation, &BTreeSet::new(), asking)?;
            if counted.rows.nothing || counted.cohorts.iter().any(|it| it.0.nothing && !it.1) {
                continue;
            }
        }
        for (other, _) in all.iter().filter(|_| !asking.is_open) {
            if !groups.are_apart(&other.groups, asking)? {
                return Err(subquery::mixed(asking.sql));
            }
        }
        all.push((Case { relation, groups }, call));
    }
    Ok(all)
}

impl Case {
    /// Those of its rows that pass a condition, with other groups.
    fn part(&self, groups: Groups, condition: &Expr, asking: &Asking<'_>) -> Self {
        let mut relation = self.relation.clone();
        relation.require(condition, asking);
        Self { relation, groups }
    }

    /// The tables that are summed or grouped by.
    fn used(&self, summed: &BTreeSet<usize>) -> BTreeSet<usize> {
        let keys = self.groups.keys.iter().flat_map(|it| self.relation.reads(&it.expression));
        keys.chain(summed.iter().copied()).collect()
    }

    /// If two views are used, a key of the one with the fewest groups, and its values: each selects a cohort.
    fn beside(
        &self,
        summed: &BTreeSet<usize>,
        asking: &Asking<'_>,
    ) -> Result<Option<(usize, Vec<ScalarValue>)>> {
        let (used, mut all) = (self.used(summed), Vec::new());
        if used.len() < 2 || summed.len() > 1 || self.groups.sets.len() > 1 {
            return Ok(None);
        }
        let mut alone = self.relation.clone();
        alone.conditions.retain(|it| self.relation.reads(&it.1).len() < 2);
        for table in used.difference(summed) {
            let reads = |at: &usize| self.relation.reads(&self.groups.keys[*at].expression);
            let own: Vec<usize> =
                (0..self.groups.keys.len()).filter(|at| reads(at).contains(table)).collect();
            // The days of a cohort would choose the month.
            let is_own = |at: &usize| {
                reads(at).len() == 1
                    && !self.groups.keys[*at].dimensions().contains(&Dimension::Day)
            };
            if !own.iter().all(is_own) {
                continue;
            }
            let rows = Counted::of(&alone, &[*table].into(), asking)?.rows;
            let values = own.iter().map(|at| {
                Ok((*at, self.groups.keys[*at].tabulated(&rows.filters, asking)?.values))
            });
            let mut values = values.collect::<Result<Vec<_>>>()?;
            let groups = values.iter().map(|it| it.1.len()).fold(1, usize::saturating_mul);
            all.extend(
                values.pop().filter(|_| groups <= PARTS_MAX).map(|it| ((groups, rows.view), it)),
            );
        }
        Ok(all.into_iter().min_by_key(|it| it.0).map(|it| it.1))
    }
}

/// If a question has too many cells, but its joint filter leaves few of them: groups of the bins of a key, each for a
/// question of its own. Trips from or to one district are one row and one column of all pairs.
fn blocks(question: &Question, groups: &Groups, asking: &Asking<'_>) -> Option<Partition> {
    let (columns, codes) = (groups.columns(), &asking.lists.codes);
    let bins = |it: &Dimension| {
        question.filters.get(it).map_or(codes.list(*it).labels().len(), BTreeSet::len)
    };
    let cells = columns.iter().map(bins).fold(1, usize::saturating_mul);
    let is_large =
        u64::try_from(cells).is_ok_and(|it| it > QUESTION_CELLS_MAX) && groups.sets.len() == 1;
    let axes = &question.selection.joint.as_ref().filter(|_| is_large)?.axes;
    axes.iter().find(|it| columns.contains(&it.dimension) && it.groups.len() <= BLOCKS_MAX).cloned()
}
