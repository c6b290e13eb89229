//! Walks a syntax tree with any visitor through one copy of sqlparser's traversal.
//!
//! `Visit::visit` is compiled again for each type of visitor, and each copy adds about 0.3 MB to the program (docs/design/build.md).

use std::ops::ControlFlow;

use datafusion::sql::sqlparser::ast::{
    Expr, ObjectName, Query, Select, Statement, TableFactor, ValueWithSpan, Visit, VisitMut,
    Visitor, VisitorMut,
};

/// Shows every node of a tree to a visitor, until it breaks.
#[expect(clippy::disallowed_methods, reason = "the one copy")]
pub fn walk<V: Visitor>(tree: &impl Visit, visitor: &mut V) -> ControlFlow<V::Break> {
    let mut own = Forward { visitor, broke: None };
    let visitor: &mut dyn Visitor<Break = ()> = &mut own;
    let _ = tree.visit(&mut Forward { visitor, broke: None });
    own.broke.map_or(ControlFlow::Continue(()), ControlFlow::Break)
}

/// Lets a visitor change every node of a tree, until it breaks.
#[expect(clippy::disallowed_methods, reason = "the one copy")]
pub fn walk_mut<V: VisitorMut>(tree: &mut impl VisitMut, visitor: &mut V) -> ControlFlow<V::Break> {
    let mut own = Forward { visitor, broke: None };
    let visitor: &mut dyn VisitorMut<Break = ()> = &mut own;
    let _ = tree.visit(&mut Forward { visitor, broke: None });
    own.broke.map_or(ControlFlow::Continue(()), ControlFlow::Break)
}

/// Passes each node on, and keeps the value with which the visitor broke.
struct Forward<'visitor, V: ?Sized, B> {
    visitor: &'visitor mut V,
    broke: Option<B>,
}

macro_rules! forward {
    ($visitor:ident, $($borrow:tt)+) => {
        // A method that a later sqlparser adds must be passed on too.
        #[deny(clippy::missing_trait_methods)]
        impl<V: $visitor + ?Sized> $visitor for Forward<'_, V, V::Break> {
            type Break = ();

            forward!(@ pre_visit_query, post_visit_query, $($borrow)+ Query);
            forward!(@ pre_visit_select, post_visit_select, $($borrow)+ Select);
            forward!(@ pre_visit_relation, post_visit_relation, $($borrow)+ ObjectName);
            forward!(@ pre_visit_table_factor, post_visit_table_factor, $($borrow)+ TableFactor);
            forward!(@ pre_visit_expr, post_visit_expr, $($borrow)+ Expr);
            forward!(@ pre_visit_statement, post_visit_statement, $($borrow)+ Statement);
            forward!(@ pre_visit_value, post_visit_value, $($borrow)+ ValueWithSpan);
        }
    };
    (@ $before:ident, $after:ident, $node:ty) => {
        fn $before(&mut self, node: $node) -> ControlFlow<()> {
            self.visitor.$before(node).map_break(|it| self.broke = Some(it))
        }

        fn $after(&mut self, node: $node) -> ControlFlow<()> {
            self.visitor.$after(node).map_break(|it| self.broke = Some(it))
        }
    };
}

forward!(Visitor, &);
forward!(VisitorMut, &mut);
