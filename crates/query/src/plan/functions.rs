//! Quorate's own SQL functions.
//!
//! `dp_cost(sql)` returns the current price of a question, and `dp_budget()` the remaining budget for questions.
//! `lo(n)` and `hi(n)` return the bounds of the 95 % interval of a released number.
//!
//! The planner knows only their signatures. Before the free part runs, the query session supplies the values of the
//! first two, and `intervals.rs` replaces the others with columns.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::Arc;

use arrow::datatypes::DataType;
use datafusion::common::tree_node::{Transformed, TreeNode};
use datafusion::common::{DataFusionError, ScalarValue};
use datafusion::logical_expr::expr::ScalarFunction;
use datafusion::logical_expr::{
    ColumnarValue, Expr, LogicalPlan, ScalarFunctionArgs, ScalarUDF, ScalarUDFImpl, Signature,
    Volatility, create_udf,
};
use datafusion::sql::parser::Statement;
use datafusion::sql::sqlparser::ast::{self, Visitor};
use error::Code;
use serde::{Deserialize, Serialize};

use crate::error::{Error, Result};
use crate::refusal::rule::unknown;
use crate::refusal::{carry, refuse, uncarry};
use crate::schema::interval_names::{HI, LO};

const COST: &str = "dp_cost";
const BUDGET: &str = "dp_budget";

/// A function that is replaced by a column.
#[derive(Debug, PartialEq, Eq, Hash)]
struct Edge {
    name: &'static str,
    signature: Signature,
}

impl ScalarUDFImpl for Edge {
    fn name(&self) -> &str {
        self.name
    }

    fn signature(&self) -> &Signature {
        &self.signature
    }

    fn return_type(&self, of: &[DataType]) -> datafusion::common::Result<DataType> {
        Ok(of.first().cloned().unwrap_or(DataType::Null))
    }

    fn invoke_with_args(&self, _: ScalarFunctionArgs) -> datafusion::common::Result<ColumnarValue> {
        Err(DataFusionError::Internal("an interval limit was not substituted".to_owned()))
    }
}

/// Supplies the values of `dp_cost` and `dp_budget`.
pub trait BudgetFunctions {
    /// What a statement would cost now, in words.
    ///
    /// # Errors
    /// The refusal of the statement.
    fn cost(&self, sql: &str) -> Result<String>;

    /// How many questions of the month are left at each accuracy, in words.
    ///
    /// # Errors
    /// A fault when the ledger cannot be read.
    fn budget(&self) -> Result<String>;
}

/// The values that the two functions returned.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Values {
    /// By statement: what it would cost.
    costs: BTreeMap<String, String>,
    budget: Option<String>,
}

impl BudgetFunctions for Values {
    fn cost(&self, sql: &str) -> Result<String> {
        self.costs.get(sql).cloned().ok_or_else(missing)
    }

    fn budget(&self) -> Result<String> {
        self.budget.clone().ok_or_else(missing)
    }
}

fn missing() -> Error {
    Error::fault(Code::F03, "a ledger value that the statement needs was not looked up")
}

/// Collects the values of the two functions for every call in a plan.
///
/// # Errors
/// As [`filled`].
pub fn told(plan: LogicalPlan, session: &dyn BudgetFunctions) -> Result<Values> {
    let asked = Asked { session, values: RefCell::default() };
    filled(plan, &asked)?;
    Ok(asked.values.into_inner())
}

/// Asks the session and records its replies.
struct Asked<'session> {
    session: &'session dyn BudgetFunctions,
    values: RefCell<Values>,
}

impl BudgetFunctions for Asked<'_> {
    fn cost(&self, sql: &str) -> Result<String> {
        let cost = self.session.cost(sql)?;
        self.values.borrow_mut().costs.insert(sql.to_owned(), cost.clone());
        Ok(cost)
    }

    fn budget(&self) -> Result<String> {
        let budget = self.session.budget()?;
        self.values.borrow_mut().budget = Some(budget.clone());
        Ok(budget)
    }
}

/// The statements whose cost a statement asks for.
#[must_use]
pub fn costed(statement: &Statement) -> Vec<String> {
    struct Costed(Vec<String>);
    impl Visitor for Costed {
        type Break = ();

        fn pre_visit_expr(&mut self, expression: &ast::Expr) -> ControlFlow<()> {
            if let ast::Expr::Function(function) = expression
                && function.name.to_string().eq_ignore_ascii_case(COST)
                && let ast::FunctionArguments::List(list) = &function.args
                && let [ast::FunctionArg::Unnamed(ast::FunctionArgExpr::Expr(sql))] = &list.args[..]
                && let ast::Expr::Value(sql) = sql
            {
                self.0.extend(sql.value.clone().into_string());
            }
            ControlFlow::Continue(())
        }
    }
    let mut costed = Costed(Vec::new());
    if let Statement::Statement(own) = statement {
        // The visitor never breaks.
        let _ = crate::postgres::walk::walk(own, &mut costed);
    }
    costed.0
}

/// The functions as the planner knows them.
#[must_use]
pub fn known() -> Vec<ScalarUDF> {
    let unfilled = |_: &[ColumnarValue]| -> datafusion::common::Result<ColumnarValue> {
        Err(DataFusionError::Internal("a ledger function was not evaluated".to_owned()))
    };
    let unfilled = Arc::new(unfilled);
    let edge =
        |name| ScalarUDF::from(Edge { name, signature: Signature::any(1, Volatility::Stable) });
    vec![
        crate::schema::dates::to_char(),
        edge(LO),
        edge(HI),
        create_udf(
            COST,
            vec![DataType::Utf8],
            DataType::Utf8,
            Volatility::Stable,
            unfilled.clone(),
        ),
        create_udf(BUDGET, Vec::new(), DataType::Utf8, Volatility::Stable, unfilled),
    ]
}

/// The plan with the values of the two functions in it.
///
/// # Errors
/// `Q02` if the argument of a cost is not text; any error from `told`.
pub fn filled(plan: LogicalPlan, told: &dyn BudgetFunctions) -> Result<LogicalPlan> {
    let value = |expression: Expr| {
        let Expr::ScalarFunction(ScalarFunction { func, args }) = &expression else {
            return Ok(Transformed::no(expression));
        };
        let value = match (func.name(), &args[..]) {
            (COST, [Expr::Literal(ScalarValue::Utf8(Some(sql)), _)]) => {
                ScalarValue::Utf8(Some(told.cost(sql).map_err(carry)?))
            }
            (COST, _) => {
                return Err(carry(refuse(&unknown::RULE, "dp_cost needs a statement in quotes")));
            }
            (BUDGET, _) => ScalarValue::Utf8(Some(told.budget().map_err(carry)?)),
            _ => return Ok(Transformed::no(expression)),
        };
        let name = expression.schema_name().to_string();
        Ok(Transformed::yes(Expr::Literal(value, None).alias(name)))
    };
    let filled =
        plan.transform_up_with_subqueries(|node| node.map_expressions(|it| it.transform_up(value)));
    filled.map(|it| it.data).map_err(|cause| uncarry(&cause))
}
