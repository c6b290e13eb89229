//! Reads the input of an aggregate as a flat list of tables, and the conditions on their rows.
//!
//! An allow-list accepts scans, aliases, projections, filters, joins and subqueries in the unoptimised plan, if all
//! views are joined on the person and all public lists on their key. A rule refuses every other node. In the result
//! each column names its table by number. Source: privacy model §9.

mod cases;
mod constants;
mod joins;
mod subqueries;
mod totals;
mod values;

use std::collections::{BTreeMap, BTreeSet};

use datafusion::common::tree_node::{Transformed, TreeNode};
use datafusion::common::{Column, DFSchemaRef, TableReference};
use datafusion::logical_expr::{BinaryExpr, Distinct, Expr, LogicalPlan, Operator, TableScan, lit};
use error::Code;
use publication::amounts::{LENGTH, PersonTotal, TOTAL};
use publication::{Measure, View};

use self::cases::Optional;
use self::constants::constant_row;
use super::expression::Public;
use super::predicate::{self, conjuncts};
use crate::analyse::reaches_people::{people, reaches_rows};
use crate::analyse::statement_inputs::Asking;
use crate::error::{Error, Result};
use crate::parse::tokens::OUTER_DAYS;
use crate::plan::parameters::has_parameter;
use crate::refusal::rule::{computation, identity, join, set_operation, subquery};
use crate::refusal::{carry, uncarry};
use crate::schema::bins::Coded;
use crate::schema::dates;
use crate::schema::table_providers::{PublicList, public_list, view};
use crate::schema::view::{self, Meaning, Source};

/// The rows below an aggregate.
#[derive(Clone, Default)]
pub struct Relation {
    pub tables: Vec<Table>,
    /// What the rows must satisfy besides being of one person, each with its table's `absent`.
    pub conditions: Vec<(Option<usize>, Expr)>,
    /// What the query around the aggregate asks of its days. It chooses months, and no rows.
    pub outer_days: Option<Expr>,
    /// The pairs of tables that are joined on the person, each with the `absent` of that condition.
    links: Vec<(Option<usize>, [usize; 2])>,
    /// The tables below each `DISTINCT` that leaves several rows of a person.
    distinct: Vec<totals::Distinct>,
    /// The optional rows that were decided, in order, and whether they are there.
    pub decisions: Vec<(usize, bool)>,
    /// The columns that the aggregate sees, and those of each query around the subquery that is being read.
    scopes: Vec<Scope>,
    /// The `absent` of what is being read.
    absent: Option<usize>,
}

/// One use of a view or of a public list.
#[derive(Clone)]
pub struct Table {
    kind: Kind,
    /// Whether each of its rows makes a row of the relation; otherwise it only matters that a person has one.
    pub multiplies: bool,
    /// The number of the negated subquery that it is in: people count if they have no row in that.
    pub absent: Option<usize>,
}

#[derive(Clone)]
enum Kind {
    View(View),
    /// With the column that its key is joined on.
    List(PublicList, Option<Column>),
    Optional(Optional),
    /// A total of each person in another table.
    Total {
        table: usize,
        leaf: Leaf,
        /// What a cohort would add up; `None` if a person has one total for each value of a key.
        of_person: Option<PersonTotal>,
    },
}

/// The columns of a node, as expressions over those of tables.
#[derive(Clone, PartialEq)]
struct Scope {
    schema: DFSchemaRef,
    columns: Vec<Expr>,
}

/// What a column of a table is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Leaf {
    Person,
    Amount(Measure),
    Total(Measure),
    /// The number of a person's different days, sites, categories or districts, or that of their first or last day.
    DistinctValues,
    Bins(Coded),
}

impl Table {
    /// Its view, if that has rows beyond a person's attributes.
    pub fn rows(&self) -> Option<View> {
        match self.kind {
            Kind::View(view) => Some(view).filter(|it| *it != View::Subscriber),
            _ => None,
        }
    }
}

impl Scope {
    fn get(&self, column: &Column) -> Option<&Expr> {
        self.columns.get(self.schema.maybe_index_of_column(column)?)
    }
}

impl Relation {
    /// Reads the rows below an aggregate. Only its [`Self::cases`] are checked for how they are joined.
    ///
    /// # Errors
    /// `Q04` to `Q09` for whatever is not on the allow-list.
    pub fn read(plan: &LogicalPlan, asking: &Asking<'_>) -> Result<Self> {
        let mut own = Self::default();
        let scope = own.node(plan, asking)?;
        own.scopes.push(scope);
        Ok(own)
    }

    /// An expression of the aggregate, over the columns of tables.
    ///
    /// # Errors
    /// `Q07` for a subquery that returns a value, unless that is a constant or a fact of the calendar.
    pub fn resolve(&mut self, expression: &Expr, asking: &Asking<'_>) -> Result<Expr> {
        let resolved = expression.clone().transform_up(|it| {
            let (mut scopes, is_outer) =
                (self.scopes.iter().rev(), matches!(it, Expr::OuterReferenceColumn(..)));
            let own = match it {
                Expr::Alias(alias) => Ok(*alias.expr),
                Expr::Column(column) | Expr::OuterReferenceColumn(_, column) => {
                    let own = scopes.next().and_then(|it| it.get(&column));
                    let own = if is_outer { scopes.find_map(|it| it.get(&column)) } else { own };
                    let outer =
                        || subquery::below("a correlated subquery", asking.sql, &column.name);
                    own.ok_or_else(outer).and_then(|it| asking.effort.copy(it))
                }
                Expr::InSubquery(own) if people(&own.subquery.subquery).is_some() => {
                    self.membership((own.subquery.subquery, Some(*own.expr)), own.negated, asking)
                }
                Expr::InSubquery(own) => self.on_list(&own, asking),
                Expr::Exists(own) => match self.any_entry(&own.subquery.subquery, asking) {
                    Some(any) => any.map(|any| if own.negated { !any } else { any }),
                    None => self.membership((own.subquery.subquery, None), own.negated, asking),
                },
                Expr::ScalarFunction(call) if call.name() == "current_date" => {
                    Ok(dates::day(asking.now))
                }
                Expr::ScalarFunction(call) if call.name() == "now" => Ok(dates::time(asking.now)),
                Expr::ScalarSubquery(own) => constant_row(&own.subquery, asking)
                    .and_then(|mut row| row.pop().filter(|_| row.is_empty()))
                    .ok_or_else(|| subquery::below("a subquery", asking.sql, "(select")),
                Expr::SetComparison(_) => Err(subquery::below("a subquery", asking.sql, "(select")),
                other => return Ok(Transformed::no(other)),
            };
            own.map(Transformed::yes).map_err(carry)
        });
        resolved.map(|it| it.data).map_err(|cause| uncarry(&cause))
    }

    /// Adds a condition on the columns of the innermost scope.
    ///
    /// # Errors
    /// As [`Self::read`].
    pub fn filter(&mut self, condition: &Expr, asking: &Asking<'_>) -> Result<()> {
        for condition in conjuncts(condition) {
            let of_total = subqueries::as_exists(condition);
            let condition = subqueries::as_in(of_total.as_ref().unwrap_or(condition), asking);
            if !self.cohort(&condition, asking)? {
                let condition = self.resolve(&condition, asking)?;
                self.require(&condition, asking);
            }
        }
        Ok(())
    }

    /// Adds a condition that is resolved.
    pub fn require(&mut self, condition: &Expr, asking: &Asking<'_>) {
        for condition in conjuncts(condition) {
            if let Expr::BinaryExpr(BinaryExpr { left, op: Operator::Or, right }) = condition
                && **right == lit(OUTER_DAYS).eq(lit(OUTER_DAYS))
            {
                self.outer_days = Some(left.as_ref().clone());
            } else if !(self.joins(condition) || asking.is_open && has_parameter(condition)) {
                self.conditions.push((self.absent, condition.clone()));
            }
        }
    }

    /// What a resolved column is, and the number of the view that it describes; `None` for one of a list that is not
    /// joined, and for a placeholder.
    pub fn leaf(&self, column: &Column) -> Option<(usize, Leaf)> {
        let at = number(column)?;
        match &self.tables.get(at)?.kind {
            Kind::View(own) => {
                let spec = view::of(*own).columns.iter().find(|it| it.name == column.name)?;
                let leaf = match spec.meaning {
                    Meaning::Unit => Leaf::Person,
                    Meaning::Amount(measure) => Leaf::Amount(measure),
                    Meaning::Bin(dimension) => Leaf::Bins(Coded::plain(dimension)),
                };
                Some((at, leaf))
            }
            Kind::List(list, key) => {
                match (self.leaf(key.as_ref()?)?, list.source(&column.name)?) {
                    ((at, Leaf::Bins(key)), Source::Attribute(it)) => {
                        Some((at, Leaf::Bins(Coded { attribute: Some(it), ..key })))
                    }
                    (key, _) => Some(key),
                }
            }
            Kind::Optional(_) => None,
            Kind::Total { table, leaf, .. } => Some((*table, *leaf)),
        }
    }

    /// What a resolved expression is, if it is a column.
    pub fn column(&self, expression: &Expr) -> Option<(usize, Leaf)> {
        self.leaf(expression.try_as_col()?)
    }

    /// A resolved expression as one over public lists; `place` says where it stands.
    ///
    /// # Errors
    /// `Q04` if it reads the person, `Q05` if it calculates with an amount, `Q06` for a value that is not on its list.
    pub fn public(&self, expression: &Expr, place: &str, asking: &Asking<'_>) -> Result<Public> {
        let (mut columns, selects) =
            (BTreeMap::new(), ["a condition", "GROUP BY"].contains(&place));
        for column in expression.column_refs().into_iter().collect::<BTreeSet<_>>() {
            let missing = || Error::fault(Code::F03, format!("column {column} has no table"));
            let coded = match self.leaf(column).ok_or_else(missing)?.1 {
                Leaf::Bins(coded) => coded,
                Leaf::Person => return Err(identity::used(place, asking.sql, &column.name)),
                Leaf::Total(_) | Leaf::DistinctValues => match self.total_in(expression) {
                    Some(_) if selects => Coded::plain(TOTAL),
                    _ => return Err(identity::total(asking.sql, "group by")),
                },
                Leaf::Amount(Measure::Minutes) if selects => Coded::plain(LENGTH),
                Leaf::Amount(_) => {
                    return Err(computation::of_amount(&column.name, place, asking.sql));
                }
            };
            columns.insert(column.clone(), coded);
        }
        let own = Public { expression: expression.clone(), columns };
        predicate::check(&own, asking).map(|()| own)
    }

    /// The views whose rows a resolved expression reads; a person's attributes belong to none.
    pub fn reads(&self, expression: &Expr) -> BTreeSet<usize> {
        let leaves = expression.column_refs().into_iter().filter_map(|it| self.leaf(it));
        let of_rows =
            |it: &(usize, Leaf)| it.1 != Leaf::Person && self.tables[it.0].rows().is_some();
        leaves.filter(of_rows).map(|it| it.0).collect()
    }

    fn node(&mut self, plan: &LogicalPlan, asking: &Asking<'_>) -> Result<Scope> {
        let below = |node: &str, needle: &str| Err(set_operation::below(node, asking.sql, needle));
        let first = self.tables.len();
        let columns = match plan {
            LogicalPlan::TableScan(scan) => self.scan(scan, asking),
            LogicalPlan::SubqueryAlias(alias) => {
                self.node(&alias.input, asking).map(|it| it.columns)
            }
            LogicalPlan::Projection(own) => self.projected(&own.input, &own.expr, asking),
            LogicalPlan::Filter(own) => {
                let joined = values::joined_in_where(own, asking);
                let (input, condition) = joined
                    .as_ref()
                    .map_or((&*own.input, &own.predicate), |(input, rest)| (input, rest));
                let scope = self.node(input, asking)?;
                self.within(&scope, |it| it.filter(condition, asking)).map(|()| scope.columns)
            }
            LogicalPlan::Join(join) => self.join(join, asking),
            LogicalPlan::Aggregate(own) if reaches_rows(plan).is_some() => {
                self.by_person(own, asking)
            }
            LogicalPlan::Aggregate(_) => below("an aggregate", "group by"),
            LogicalPlan::Distinct(Distinct::All(input)) => {
                let columns = self.node(input, asking)?.columns;
                self.each_once(first, columns).map_or_else(|| below("DISTINCT", "distinct"), Ok)
            }
            LogicalPlan::Distinct(_) => below("DISTINCT", "distinct"),
            LogicalPlan::Limit(_) => below("LIMIT or OFFSET", "limit"),
            LogicalPlan::Sort(_) => below("ORDER BY", "order by"),
            LogicalPlan::Window(_) => below("a window function", "over"),
            LogicalPlan::Union(_) => below("UNION", "union"),
            LogicalPlan::Values(_) | LogicalPlan::EmptyRelation(_) => {
                let wrong = join::not_allowed("rows of people are joined with VALUES", asking.sql);
                Err(wrong.remedy("write FROM the view JOIN (VALUES …) ON a column of codes"))
            }
            LogicalPlan::RecursiveQuery(_) => below("a recursive query", "recursive"),
            LogicalPlan::Unnest(_) => below("UNNEST of a calculated array", "unnest"),
            LogicalPlan::Subquery(_) => {
                Err(subquery::below("a lateral subquery", asking.sql, "lateral"))
            }
            _ => below("this kind of table", "from"),
        };
        Ok(Scope { schema: DFSchemaRef::clone(plan.schema()), columns: columns? })
    }

    fn within<T>(&mut self, scope: &Scope, read: impl FnOnce(&mut Self) -> T) -> T {
        self.scopes.push(scope.clone());
        let found = read(self);
        self.scopes.pop();
        found
    }

    fn projected(
        &mut self,
        input: &LogicalPlan,
        columns: &[Expr],
        asking: &Asking<'_>,
    ) -> Result<Vec<Expr>> {
        let scope = self.node(input, asking)?;
        self.within(&scope, |own| columns.iter().map(|it| own.resolve(it, asking)).collect())
    }

    fn scan(&mut self, scan: &TableScan, asking: &Asking<'_>) -> Result<Vec<Expr>> {
        let list = public_list(&scan.source).map(|it| Kind::List(it, None));
        let kind = list.or_else(|| view(&scan.source).map(|it| Kind::View(it.view)));
        let other =
            || join::not_allowed("rows of people are joined with another table", asking.sql);
        let kind = kind.ok_or_else(other)?;
        let multiplies =
            !matches!(kind, Kind::List(..) | Kind::View(View::Subscriber | View::Routine));
        let at = self.add(kind, multiplies);
        let levels = view(&scan.source).map_or_default(|it| it.levels);
        Ok(scan
            .projected_schema
            .fields()
            .iter()
            .map(|it| column(at, &levels.plain(it.name())))
            .collect())
    }

    /// Adds a table, and returns its number.
    fn add(&mut self, kind: Kind, multiplies: bool) -> usize {
        self.tables.push(Table { kind, multiplies, absent: self.absent });
        self.tables.len() - 1
    }
}

/// A resolved column.
fn column(table: usize, name: &str) -> Expr {
    Expr::Column(Column::new(Some(TableReference::bare(table.to_string())), name))
}

/// The number of a resolved column's table.
fn number(column: &Column) -> Option<usize> {
    column.relation.as_ref()?.table().parse().ok()
}
