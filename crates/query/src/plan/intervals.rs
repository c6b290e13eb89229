//! Adds the confidence interval of each released number that reaches the result unchanged.
//!
//! If the caller wants intervals, and the statement is a chain of projections, aliases, filters, joins, windows,
//! `UNION ALL`, sorts and limits over questions, it gets the columns `<name>_lo` and `<name>_hi` for each released
//! number, after its own columns. Any other shape keeps its columns: computed values have no interval. `lo(n)` and
//! `hi(n)` refer to the bounds in any such chain.

use std::collections::{BTreeMap, BTreeSet};

use datafusion::common::tree_node::{Transformed, TreeNode, TreeNodeRecursion};
use datafusion::common::{Column, DataFusionError, Result};
use datafusion::logical_expr::expr_rewriter::NamePreserver;
use datafusion::logical_expr::{
    Expr, Filter, Join, JoinType, Limit, LogicalPlan, LogicalPlanBuilder, Projection, Sort,
    SortExpr, SubqueryAlias, Union, Window,
};

use crate::refusal::rule::aggregate;
use crate::refusal::{carry, refuse};
use crate::schema::interval_names::{HI, HIGH, LO, LOW};
use crate::schema::table_providers::is_slot;

/// Columns that have an interval, and the columns of their bounds.
type Edges = BTreeMap<Column, (Column, Column)>;

/// The notice for a statement that returns no interval although intervals are switched on.
pub const NO_INTERVALS: &str = "the numbers contain noise, but this result has no intervals: they are not carried through \
                                calculations, grouping, DISTINCT or most set operations. Select lo(…) and hi(…) of each aggregate to get them";

/// Replaces `lo` and `hi` calls with their columns, and appends the intervals if they are wanted.
///
/// # Errors
/// `Q10` for the bound of a value that has no interval; the planner's error when a node cannot be rebuilt.
pub fn with_intervals(plan: LogicalPlan, are_wanted: bool) -> Result<LogicalPlan> {
    let names_edges = names_edges(&plan)?;
    if !are_wanted && !names_edges {
        return Ok(plan);
    }
    match widen(&plan)? {
        Some((wide, edges)) if are_wanted && !edges.is_empty() => Ok(wide),
        Some((wide, _)) if names_edges => {
            let own = plan.schema().columns().into_iter().map(Expr::Column);
            LogicalPlanBuilder::from(wide).project(own.collect::<Vec<_>>())?.build()
        }
        None if names_edges => {
            let below = plan.map_children(|it| with_intervals(it, false).map(Transformed::yes))?;
            if self::names_edges(&below.data)? {
                Err(no_edge())
            } else {
                below.data.recompute_schema()
            }
        }
        _ => Ok(plan),
    }
}

/// Whether a statement refers to an interval bound, or can have bounds appended.
///
/// # Errors
/// As [`with_intervals`].
pub fn has_intervals(plan: &LogicalPlan) -> Result<bool> {
    Ok(names_edges(plan)? || widen(plan)?.is_some_and(|it| !it.1.is_empty()))
}

fn names_edges(plan: &LogicalPlan) -> Result<bool> {
    plan.exists(|node| {
        let mut found = false;
        node.apply_expressions(|it| {
            found |= it.exists(|it| Ok(edge_of(it).is_some()))?;
            Ok(TreeNodeRecursion::Continue)
        })?;
        Ok(found)
    })
}

/// The bound that an expression refers to, and its argument.
fn edge_of(expression: &Expr) -> Option<(bool, &Expr)> {
    let Expr::ScalarFunction(call) = expression else { return None };
    match (call.func.name(), &call.args[..]) {
        (LO, [of]) => Some((true, of)),
        (HI, [of]) => Some((false, of)),
        _ => None,
    }
}

fn no_edge() -> DataFusionError {
    let found = "lo and hi need a number as it was measured, without calculations";
    carry(
        refuse(&aggregate::RULE, found)
            .allowed("lo(COUNT(DISTINCT subscriber_id)), or lo(n) of a subquery's column"),
    )
}

/// An expression with each reference to a bound replaced by its column.
fn placed(expression: &Expr, edges: &Edges) -> Result<Expr> {
    let name = NamePreserver::new_for_projection().save(expression);
    let placed = expression.clone().transform_up(|it| {
        let Some((is_low, of)) = edge_of(&it) else { return Ok(Transformed::no(it)) };
        let (low, high) = bare(of).and_then(|it| edges.get(it)).ok_or_else(no_edge)?;
        Ok(Transformed::yes(Expr::Column(if is_low { low } else { high }.clone())))
    })?;
    Ok(if placed.transformed { name.restore(placed.data) } else { placed.data })
}

/// The plan with the bounds as extra columns; `None` if it is not a chain over slots.
fn widen(plan: &LogicalPlan) -> Result<Option<(LogicalPlan, Edges)>> {
    match plan {
        LogicalPlan::Projection(projection) => match projection.input.as_ref() {
            LogicalPlan::TableScan(scan) if is_slot(&scan.source) => leaf(projection).map(Some),
            _ => project(projection),
        },
        LogicalPlan::SubqueryAlias(alias) => named(alias),
        LogicalPlan::Filter(filter) => above(&filter.input, |input, edges| {
            let predicate = placed(&filter.predicate, edges)?.unalias();
            Ok(LogicalPlan::Filter(Filter::try_new(predicate, input.into())?))
        }),
        LogicalPlan::Sort(sort) => above(&sort.input, |input, edges| {
            let by = |it: &SortExpr| {
                Ok(SortExpr { expr: placed(&it.expr, edges)?.unalias(), ..it.clone() })
            };
            let expr = sort.expr.iter().map(by).collect::<Result<_>>()?;
            Ok(LogicalPlan::Sort(Sort { input: input.into(), expr, ..sort.clone() }))
        }),
        LogicalPlan::Limit(limit) => above(&limit.input, |input, _| {
            Ok(LogicalPlan::Limit(Limit { input: input.into(), ..limit.clone() }))
        }),
        LogicalPlan::Join(join) => joined(join),
        LogicalPlan::Union(union) => united(union),
        LogicalPlan::Window(window) => above(&window.input, |input, edges| {
            let calls = window.window_expr.iter().map(|it| placed(it, edges));
            Ok(LogicalPlan::Window(Window::try_new(calls.collect::<Result<_>>()?, input.into())?))
        }),
        _ => Ok(None),
    }
}

/// A union keeps the bounds if all its branches have them in the same columns.
fn united(union: &Union) -> Result<Option<(LogicalPlan, Edges)>> {
    let (mut inputs, mut layouts) = (Vec::new(), BTreeSet::new());
    for input in &union.inputs {
        let Some((wide, edges)) = widen(input)? else { return Ok(None) };
        let at = |it: &Column| wide.schema().index_of_column(it);
        let layout = edges.iter().map(|(of, (low, high))| Ok([at(of)?, at(low)?, at(high)?]));
        layouts.insert(layout.collect::<Result<BTreeSet<_>>>()?);
        inputs.push(wide.into());
    }
    let (Some(layout), true) = (layouts.pop_first(), layouts.is_empty()) else { return Ok(None) };
    let wide = Union::try_new_with_loose_types(inputs)?;
    let column = |at: usize| Column::from(wide.schema.qualified_field(at));
    let edges = layout.into_iter().map(|[of, low, high]| (column(of), (column(low), column(high))));
    let edges = edges.collect();
    Ok(Some((LogicalPlan::Union(wide), edges)))
}

/// A join of answers, or of an answer and free data: each number keeps its bounds.
fn joined(join: &Join) -> Result<Option<(LogicalPlan, Edges)>> {
    let keeps_both = matches!(
        join.join_type,
        JoinType::Inner | JoinType::Left | JoinType::Right | JoinType::Full
    );
    let [left, right] = [widen(&join.left)?, widen(&join.right)?];
    if !keeps_both || left.is_none() && right.is_none() {
        return Ok(None);
    }
    let as_it_is =
        |it: &LogicalPlan| with_intervals(it.clone(), false).map(|it| (it, Edges::new()));
    let (left, mut edges) = left.map_or_else(|| as_it_is(&join.left), Ok)?;
    let (right, others) = right.map_or_else(|| as_it_is(&join.right), Ok)?;
    edges.extend(others);
    let on = join.on.iter().map(|it| Ok((placed(&it.0, &edges)?, placed(&it.1, &edges)?)));
    let on = on.collect::<Result<_>>()?;
    let filter = join.filter.as_ref().map(|it| placed(it, &edges)).transpose()?;
    let (kind, constraint) = (join.join_type, join.join_constraint);
    let (left, right) = (left.into(), right.into());
    let nulls = (join.null_equality, join.null_aware);
    // Two answers without aliases have columns of the same name.
    let joined = Join::try_new(left, right, on, filter, kind, constraint, nulls.0, nulls.1);
    Ok(joined.ok().map(|it| (LogicalPlan::Join(it), edges)))
}

fn above(
    input: &LogicalPlan,
    node: impl FnOnce(LogicalPlan, &Edges) -> Result<LogicalPlan>,
) -> Result<Option<(LogicalPlan, Edges)>> {
    widen(input)?.map(|(input, edges)| Ok((node(input, &edges)?, edges))).transpose()
}

/// An alias of a subquery or common table expression, which qualifies all its columns.
fn named(alias: &SubqueryAlias) -> Result<Option<(LogicalPlan, Edges)>> {
    let Some((input, below)) = widen(&alias.input)? else { return Ok(None) };
    let names: Vec<&String> = input.schema().fields().iter().map(|it| it.name()).collect();
    if names.iter().collect::<BTreeSet<_>>().len() < names.len() {
        return Ok(None);
    }
    let own = |it: Column| Column::new(Some(alias.alias.clone()), it.name);
    let edges = below.into_iter().map(|(of, (low, high))| (own(of), (own(low), own(high))));
    let named = SubqueryAlias::try_new(input.into(), alias.alias.clone())?;
    Ok(Some((LogicalPlan::SubqueryAlias(named), edges.collect())))
}

/// The slot's own projection: `c3` gets the aggregate's name, and its bounds are named after it.
fn leaf(projection: &Projection) -> Result<(LogicalPlan, Edges)> {
    let scanned = projection.input.schema();
    let (mut expressions, mut edges) = (projection.expr.clone(), Edges::new());
    for (expression, named) in projection.expr.iter().zip(projection.schema.columns()) {
        let Some(own) = bare(expression) else { continue };
        let edge = |end: &str| Column::new(own.relation.clone(), format!("{}{end}", own.name));
        let (low, high) = (edge(LOW), edge(HIGH));
        if scanned.has_column(&low) && scanned.has_column(&high) {
            expressions.extend([Expr::Column(low.clone()), Expr::Column(high.clone())]);
            edges.insert(named, (low, high));
        }
    }
    let input = projection.input.as_ref().clone();
    Ok((LogicalPlanBuilder::from(input).project(expressions)?.build()?, edges))
}

fn project(projection: &Projection) -> Result<Option<(LogicalPlan, Edges)>> {
    let Some((input, below)) = widen(&projection.input)? else { return Ok(None) };
    let own = projection.expr.iter().map(|it| placed(it, &below));
    let (mut expressions, mut edges) = (own.collect::<Result<Vec<_>>>()?, Edges::new());
    let names = projection.schema.columns();
    for (at, (expression, named)) in projection.expr.iter().zip(&names).enumerate() {
        let Some((low, high)) = bare(expression).and_then(|it| below.get(it)) else { continue };
        // If `a.n` is also selected, `b.n` gets the heading `n_2`.
        let base = match names
            .iter()
            .take(at)
            .filter(|it| plain(&it.name) == plain(&named.name))
            .count()
        {
            0 => plain(&named.name).to_owned(),
            before => format!("{}_{}", plain(&named.name), before + 1),
        };
        let edge = |of: &Column, end: &str| {
            let name = format!("{base}{end}");
            (Expr::Column(of.clone()).alias(name.clone()), Column::new_unqualified(name))
        };
        let ((low, low_named), (high, high_named)) = (edge(low, LOW), edge(high, HIGH));
        let given = edges.values().flat_map(|(low, high): &(Column, Column)| [low, high]);
        let taken: Vec<&Column> = names.iter().chain(given).collect();
        let taken = |it: &Column| taken.iter().any(|of| of.name == it.name);
        if edges.contains_key(named) || taken(&low_named) || taken(&high_named) {
            continue;
        }
        expressions.extend([low, high]);
        edges.insert(named.clone(), (low_named, high_named));
    }
    Ok(Some((LogicalPlanBuilder::from(input).project(expressions)?.build()?, edges)))
}

/// The base name for a number's bounds: `count` for `count(DISTINCT visit.subscriber_id)`.
fn plain(name: &str) -> &str {
    match name.split_once('(') {
        Some(("count", rest)) if rest.starts_with("DISTINCT") => "people",
        Some(("count", _)) => "rows",
        Some((function, _)) => function,
        // Several columns that are all headed `count` are `count 0`, `count 1` and so on in the plan.
        None => match name.split_once(' ') {
            Some((function @ ("count" | "sum" | "avg" | "median" | "percentile_cont"), at))
                if at.parse::<u32>().is_ok() =>
            {
                function
            }
            _ => name,
        },
    }
}

fn bare(expression: &Expr) -> Option<&Column> {
    match expression {
        Expr::Column(column) => Some(column),
        Expr::Alias(alias) => bare(&alias.expr),
        _ => None,
    }
}
