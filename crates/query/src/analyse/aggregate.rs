//! Reads an aggregate call over people as a count, sum, average or quantile, and refuses other calls by rule Q10.

use std::collections::BTreeSet;

use arrow::datatypes::DataType;
use datafusion::common::ScalarValue;
use datafusion::logical_expr::expr::{AggregateFunction, AggregateFunctionParams};
use datafusion::logical_expr::{BinaryExpr, Case, Expr, Operator, lit};
use privacy::Percent;
use publication::dimension::Dimension;
use publication::{Measure, View};

use super::predicate::{bare, is_null};
use super::relation::{Leaf, Relation};
use crate::analyse::group_by::Groups;
use crate::analyse::question::Answered;
use crate::analyse::statement_inputs::Asking;
use crate::error::{Error, Result};
use crate::refusal::rule::aggregate::RULE;
use crate::refusal::rule::{join, set_operation};
use crate::refusal::{mark, refuse};
use crate::schema::bins::Coded;
use crate::schema::view::{self, Meaning};

/// An aggregate call over the columns of a relation, which may have placeholders.
#[derive(Clone)]
pub struct Written<'plan> {
    call: &'plan AggregateFunction,
    pub argument: Expr,
    /// The conditions on the rows that it reads.
    pub conditions: Vec<Expr>,
    /// What the answer is multiplied by, if the amount is wanted in another unit.
    pub factor: Option<f64>,
}

/// An aggregate call in one case of its relation.
pub struct Call {
    pub answered: Answered,
    /// The conditions on the rows that it reads.
    pub conditions: Vec<Expr>,
    /// The tables whose rows it sums.
    pub tables: BTreeSet<usize>,
}

/// The positions among `keys` of the arguments of a call, if it is one of GROUPING.
///
/// # Errors
/// `Q10` for an argument that is no key.
pub fn grouping(expression: &Expr, keys: &[&Expr], sql: &str) -> Result<Option<Vec<usize>>> {
    let Expr::AggregateFunction(call) = bare(expression) else { return Ok(None) };
    let own = call.params.args.iter().map(|it| keys.iter().position(|key| bare(key) == bare(it)));
    let wrong = || mark(refuse(&RULE, "GROUPING needs a column of GROUP BY"), sql, "grouping");
    (call.func.name() == "grouping")
        .then(|| own.collect::<Option<_>>().ok_or_else(wrong))
        .transpose()
}

impl<'plan> Written<'plan> {
    /// Resolves a call.
    ///
    /// # Errors
    /// `Q10` for one with an order of its own; as [`Relation::resolve`].
    pub fn read(
        expression: &'plan Expr,
        relation: &mut Relation,
        asking: &Asking<'_>,
    ) -> Result<Self> {
        let Expr::AggregateFunction(call) = bare(expression) else {
            return Err(refuse(&RULE, "this aggregate is not available for rows of people"));
        };
        let (name, params) = (call.func.name(), &call.params);
        let is_ordered = !params.order_by.is_empty() && !is_in_its_order(name, params);
        if is_ordered || params.null_treatment.is_some() {
            return Err(wrong(
                name,
                "with ORDER BY or IGNORE NULLS is not supported",
                relation,
                asking,
            ));
        }
        let conditions = params.filter.iter().map(|it| relation.resolve(it, asking));
        let mut conditions = conditions.collect::<Result<_>>()?;
        #[expect(deprecated, reason = "what a statement's * is before it is planned further")]
        let first = params.args.first().filter(|it| !matches!(it, Expr::Wildcard { .. }));
        let argument = relation.resolve(first.unwrap_or(&lit(1_i64)), asking)?;
        let argument = guarded(argument, name, &mut conditions);
        let (argument, factor) = match scaled_amount(&argument, relation) {
            Some((amount, factor)) if *amount != argument => {
                (amount.clone(), (name != "count").then_some(factor))
            }
            _ => (argument, None),
        };
        Ok(Self { call, argument, conditions, factor })
    }

    /// The name of its function.
    pub fn name(&self) -> &str {
        self.call.func.name()
    }

    /// Whether it is `COUNT(DISTINCT …)` of one value.
    pub fn counts_distinct(&self) -> bool {
        self.name() == "count" && self.call.params.distinct && self.call.params.args.len() == 1
    }

    /// Turns `COUNT(DISTINCT (subscriber_id, day))` into a count of people, and returns the day.
    pub fn take_day(&mut self, relation: &Relation) -> Option<Expr> {
        let Expr::ScalarFunction(pair) = &self.argument else { return None };
        let find = |leaf| {
            pair.args
                .iter()
                .find(|part| relation.column(part).is_some_and(|(_, found)| found == leaf))
                .cloned()
        };
        let (person, day) = (find(Leaf::Person)?, find(Leaf::Bins(Coded::plain(Dimension::Day)))?);
        (self.counts_distinct() && pair.name() == "struct" && pair.args.len() == 2).then(|| {
            self.argument = person;
            day
        })
    }

    /// What it asks for of the rows of a relation, and its conditions.
    ///
    /// # Errors
    /// `Q10` for an aggregate without a bounded answer; `Q04` and `Q05` for one of a value that is computed from the
    /// person or from amounts.
    pub fn answered(
        &self,
        relation: &Relation,
        asking: &Asking<'_>,
    ) -> Result<(Answered, Vec<Expr>)> {
        let (name, params, argument) = (self.call.func.name(), &self.call.params, &self.argument);
        let wrong = |why: &str| wrong(name, why, relation, asking);
        let (leaf, mut conditions) =
            (relation.column(argument).map(|it| it.1), self.conditions.clone());
        let is_total = matches!(leaf, Some(Leaf::Total(_)));
        let amount = || {
            if matches!(leaf, None | Some(Leaf::DistinctValues)) {
                relation.public(argument, "a calculation", asking)?;
            }
            let Some(Leaf::Amount(it) | Leaf::Total(it)) = leaf else {
                return Err(wrong("needs a column of amounts"));
            };
            Ok::<_, Error>(it)
        };
        let quantile = |percent| match amount()? {
            Measure::Minutes if is_total => Ok(Answered::Quantile(Measure::Minutes, percent)),
            Measure::Minutes => Ok(Answered::Quantile(Measure::Rows, percent)),
            _ => Err(wrong("needs minutes")),
        };
        let answered = match (name, params.args.get(1), params.distinct) {
            ("count", None, true) if leaf == Some(Leaf::Person) => Answered::People,
            ("count", _, true) => {
                return Err(wrong("of distinct values is only available for subscriber_id"));
            }
            ("count", None, false) => {
                let is_always = leaf.is_some_and(|it| !matches!(it, Leaf::Bins(_)))
                    || argument.as_literal().is_some_and(|it| !it.is_null());
                conditions.extend((!is_always).then(|| argument.clone().is_not_null()));
                Answered::Sum(Measure::Rows)
            }
            ("sum", None, false) if is(argument, 1) => Answered::Sum(Measure::Rows),
            ("sum", None, false) => Answered::Sum(amount()?),
            ("avg", None, false) if is_total => Answered::PerPerson(amount()?),
            ("avg", None, false) => Answered::Average(amount()?),
            ("median" | "approx_median", None, false) => quantile(Percent::HALF)?,
            (name, Some(share), false) if PERCENTILES.contains(&name) && params.args.len() == 2 => {
                let off_grid = || {
                    wrong("is not available at this fraction").allowed("0.05, 0.1, 0.15, … 0.95")
                };
                quantile(percent(share).ok_or_else(off_grid)?)?
            }
            _ => return Err(wrong("is not available for rows of people")),
        };
        Ok((answered, conditions))
    }

    /// The call in one case of its relation, with these groups; `None` if its argument is NULL there.
    ///
    /// # Errors
    /// As [`Self::answered`]; `Q08` and `Q09` for rows that are neither those of a view nor one for each person.
    pub fn of_case(
        &self,
        case: &Relation,
        groups: &Groups,
        asking: &Asking<'_>,
    ) -> Result<Option<Call>> {
        let (name, settled) = (self.call.func.name(), |it: &Expr| case.settled(it, asking));
        let mut conditions = self.conditions.iter().map(settled).collect::<Result<_>>()?;
        let argument = guarded(settled(&self.argument)?, name, &mut conditions);
        if !(case.decisions.is_empty() || adds(&argument, name)) {
            return Ok(None);
        }
        let total = case.column(&argument).filter(|it| matches!(it.1, Leaf::Total(_)));
        let total = total.map(|it| it.0).filter(|_| name != "count");
        let (mut answered, conditions) =
            Self { argument, conditions, ..*self }.answered(case, asking)?;
        let mut tables = BTreeSet::new();
        if answered != Answered::People {
            tables = case.multiplying();
            for distinct in case.distinct() {
                let is_whole =
                    name == "sum" && total.is_some_and(|it| distinct.tables.contains(&it));
                if !(is_whole || distinct.keys.iter().all(|it| groups.has(it))) {
                    return Err(set_operation::people_first(asking.sql));
                }
                tables.retain(|it| !distinct.tables.contains(it));
            }
            tables.extend(total);
        }
        if tables.iter().any(|at| case.tables[*at].rows().is_none()) {
            return Err(join::not_allowed("a left join repeats the rows that are summed", asking.sql)
                .remedy("count people with COUNT(DISTINCT subscriber_id), or name a column of the joined view in the aggregate"));
        }
        if tables.iter().any(|at| case.view(Some(*at)) == View::StaySite) {
            let why = "cannot count the rows of stay_site, which pair stays with sites";
            return Err(wrong(name, why, case, asking)
                .remedy("count people; for visits during stays, use located_visit"));
        }
        if tables.is_empty() {
            // Each person has one row.
            answered = Answered::People;
        }
        Ok(Some(Call { answered, conditions, tables }))
    }
}

fn wrong(name: &str, why: &str, relation: &Relation, asking: &Asking<'_>) -> Error {
    let found = format!("{} {why}", name.to_uppercase());
    mark(refuse(&RULE, found).allowed(allowed(relation)), asking.sql, name)
}

/// The amount and the positive factor of an expression such as `minutes / 60.0` or `minutes::numeric`.
fn scaled_amount<'own>(expression: &'own Expr, relation: &Relation) -> Option<(&'own Expr, f64)> {
    match expression {
        // A cast with few decimals would round each row.
        Expr::Cast(own)
            if matches!(
                own.field.data_type(),
                DataType::Float32 | DataType::Float64 | DataType::Decimal128(_, 6..)
            ) =>
        {
            scaled_amount(&own.expr, relation)
        }
        Expr::BinaryExpr(BinaryExpr { left, op, right }) => {
            let (amount, factor) = scaled_amount(left, relation)?;
            let by = match right.as_literal()? {
                ScalarValue::Float64(by) => (*by)?,
                // `minutes / 60` rounds each row down, and `minutes::numeric / 60` does not.
                ScalarValue::Int64(by) if **left != *amount => i32::try_from((*by)?).ok()?.into(),
                _ => return None,
            };
            let factor = match op {
                Operator::Multiply => factor * by,
                Operator::Divide => factor / by,
                _ => return None,
            };
            (1e-9..1e9).contains(&factor).then_some((amount, factor))
        }
        _ => matches!(relation.column(expression)?, (_, Leaf::Amount(_) | Leaf::Total(_)))
            .then_some((expression, 1.0)),
    }
}

/// Whether an expression is a literal of this number.
fn is(expression: &Expr, number: u8) -> bool {
    *expression == lit(i64::from(number)) || *expression == lit(f64::from(number))
}

/// Whether a value changes the aggregate `name`.
fn adds(value: &Expr, name: &str) -> bool {
    !(is_null(value) || name == "sum" && is(value, 0))
}

/// Whether an expression is 1 where a condition holds, and otherwise 0 or NULL.
pub fn is_indicator(expression: &Expr) -> bool {
    let mut conditions = Vec::new();
    is(&guarded(expression.clone(), "sum", &mut conditions), 1) && !conditions.is_empty()
}

/// The value of an argument whose other values add nothing to the aggregate `name`; its condition joins `conditions`.
fn guarded(argument: Expr, name: &str, conditions: &mut Vec<Expr>) -> Expr {
    let adds = |it: &Expr| adds(it, name);
    let case = match bare(&argument) {
        Expr::Case(case) => case,
        Expr::Cast(own)
            if name == "sum" && own.field.data_type().is_integer() && is_test(&own.expr) =>
        {
            conditions.push(own.expr.as_ref().clone());
            return lit(1_i64);
        }
        Expr::ScalarFunction(call)
            if call.name() == "coalesce" && !call.args.iter().skip(1).any(adds) =>
        {
            return call.args.first().cloned().map_or(argument, |it| guarded(it, name, conditions));
        }
        _ => return argument,
    };
    let values = case.when_then_expr.iter().map(|it| &it.1).chain(&case.else_expr);
    let is_value = |it: &Expr| it.as_literal().is_some_and(|it| !it.is_null());
    if name == "count" && case.else_expr.is_some() && values.clone().all(|it| is_value(it)) {
        return lit(1_i64);
    }
    let mut values = values.filter(|it| adds(it));
    let Some(value) = values.next().filter(|first| values.all(|it| it == *first)) else {
        return argument;
    };
    let truth = |it: &Expr| Box::new(lit(adds(it)));
    conditions.push(match (&case.expr, &case.when_then_expr[..]) {
        (None, [(when, _)]) if !case.else_expr.as_deref().is_some_and(adds) => {
            when.as_ref().clone()
        }
        (operand, all) => {
            let all = all.iter().map(|it| (it.0.clone(), truth(&it.1))).collect();
            Expr::Case(Case::new(operand.clone(), all, case.else_expr.as_deref().map(truth)))
        }
    });
    guarded(value.as_ref().clone(), name, conditions)
}

/// Whether the form of an expression shows that it is a truth value.
fn is_test(expression: &Expr) -> bool {
    match expression {
        Expr::BinaryExpr(it) => it.op.is_logic_operator() || it.op.negate().is_some(),
        Expr::Between(_)
        | Expr::InList(_)
        | Expr::Like(_)
        | Expr::Not(_)
        | Expr::IsNull(_)
        | Expr::IsNotNull(_) => true,
        _ => false,
    }
}

/// The aggregates that a relation has.
fn allowed(relation: &Relation) -> &'static str {
    let view = relation.view(relation.tables.iter().position(|it| it.multiplies));
    if view == View::StaySite {
        "COUNT(DISTINCT subscriber_id)"
    } else if view::of(view).columns.iter().any(|it| matches!(it.meaning, Meaning::Amount(_))) {
        "COUNT(DISTINCT subscriber_id), COUNT(*), SUM(minutes), AVG(minutes), MEDIAN(minutes), \
         percentile_cont(0.9) WITHIN GROUP (ORDER BY minutes)"
    } else {
        "COUNT(DISTINCT subscriber_id), COUNT(*)"
    }
}

/// The functions that take a fraction, and take the column in WITHIN GROUP or as an earlier argument.
const PERCENTILES: [&str; 2] = ["percentile_cont", "approx_percentile_cont"];

/// Whether an aggregate is ordered by its own column, ascending.
fn is_in_its_order(name: &str, params: &AggregateFunctionParams) -> bool {
    match (&params.order_by[..], params.args.first()) {
        ([own], Some(argument)) => PERCENTILES.contains(&name) && own.asc && own.expr == *argument,
        _ => false,
    }
}

/// The percentile on the grid that a literal denotes.
fn percent(share: &Expr) -> Option<Percent> {
    let Expr::Literal(ScalarValue::Float64(Some(share)), _) = share else { return None };
    // The fraction is parsed from decimal text, so its rounding error is below this tolerance.
    let is = |it: &&Percent| (f64::from(it.get()) - share * 100.0).abs() < 1e-9;
    Percent::GRID.iter().find(is).copied()
}
