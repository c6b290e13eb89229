//! The functions that statements may call; any other is refused by name.
//!
//! One list covers released tables, answers and the catalog. A session registers only these functions, so no other
//! syntax can reach an unlisted one. docs/functions.md is generated from the list, and a test calls each function with
//! hostile arguments in isolation (`server/tests/protocols/functions.rs`).

use std::collections::HashMap;
use std::sync::Arc;

use datafusion::catalog::TableFunction;
use datafusion::execution::SessionStateDefaults;
use datafusion::execution::session_state::SessionStateBuilder;
use datafusion::logical_expr::{AggregateUDF, ScalarUDF, WindowUDF};

/// Scalar functions.
pub const SCALAR: &[&str] = &[
    "abs",
    "acos",
    "acosh",
    "array_any_value",
    "array_append",
    "array_compact",
    "array_concat",
    "array_distinct",
    "array_element",
    "array_except",
    "array_has",
    "array_has_all",
    "array_has_any",
    "array_intersect",
    "array_length",
    "array_max",
    "array_min",
    "array_ndims",
    "array_pop_back",
    "array_pop_front",
    "array_position",
    "array_positions",
    "array_prepend",
    "array_remove_all",
    "array_remove_n",
    "array_repeat",
    "array_replace",
    "array_replace_all",
    "array_replace_n",
    "array_reverse",
    "array_slice",
    "array_sort",
    "array_to_string",
    "array_union",
    "ascii",
    "asin",
    "asinh",
    "atan",
    "atan2",
    "atanh",
    "bit_length",
    "btrim",
    "cardinality",
    "cbrt",
    "ceil",
    "character_length",
    "chr",
    "coalesce",
    "concat",
    "concat_ws",
    "contains",
    "cos",
    "cosh",
    "cot",
    "current_date",
    "current_time",
    "date_bin",
    "date_part",
    "date_trunc",
    "degrees",
    "empty",
    "ends_with",
    "exp",
    "factorial",
    "find_in_set",
    "flatten",
    "floor",
    "from_unixtime",
    "gcd",
    "get_field",
    "greatest",
    "initcap",
    "isnan",
    "iszero",
    "lcm",
    "least",
    "left",
    "levenshtein",
    "ln",
    "log",
    "log10",
    "log2",
    "lower",
    "lpad",
    "ltrim",
    "make_array",
    "make_date",
    "make_time",
    "nanvl",
    "now",
    "nullif",
    "nvl",
    "nvl2",
    "octet_length",
    "overlay",
    "pi",
    "power",
    "radians",
    "random",
    "regexp_count",
    "regexp_instr",
    "regexp_like",
    "regexp_match",
    "regexp_replace",
    "repeat",
    "replace",
    "reverse",
    "right",
    "round",
    "rpad",
    "rtrim",
    "signum",
    "sin",
    "sinh",
    "split_part",
    "sqrt",
    "starts_with",
    "string_to_array",
    "strpos",
    "substr",
    "substr_index",
    "tan",
    "tanh",
    "to_hex",
    "to_local_time",
    "to_time",
    "to_timestamp",
    "to_timestamp_micros",
    "to_timestamp_millis",
    "to_timestamp_nanos",
    "to_timestamp_seconds",
    "to_unixtime",
    "translate",
    "trunc",
    "upper",
];

/// Aggregate functions.
pub const AGGREGATE: &[&str] = &[
    "any_value",
    "approx_distinct",
    "approx_median",
    "approx_percentile_cont",
    "approx_percentile_cont_with_weight",
    "array_agg",
    "avg",
    "bit_and",
    "bit_or",
    "bit_xor",
    "bool_and",
    "bool_or",
    "corr",
    "count",
    "covar_pop",
    "covar_samp",
    "first_value",
    "grouping",
    "last_value",
    "max",
    "median",
    "min",
    "nth_value",
    "percentile_cont",
    "regr_avgx",
    "regr_avgy",
    "regr_count",
    "regr_intercept",
    "regr_r2",
    "regr_slope",
    "regr_sxx",
    "regr_sxy",
    "regr_syy",
    "stddev",
    "stddev_pop",
    "string_agg",
    "sum",
    "var",
    "var_pop",
];

/// Window functions, in addition to all aggregate functions.
pub const WINDOW: &[&str] = &[
    "cume_dist",
    "dense_rank",
    "first_value",
    "lag",
    "last_value",
    "lead",
    "nth_value",
    "ntile",
    "percent_rank",
    "rank",
    "row_number",
];

/// Table functions.
pub const TABLE: &[&str] = &["generate_series"];

/// Functions that only catalog queries may call, because clients expect them from PostgreSQL.
pub const OF_CATALOG: &[&str] = &[
    "_pg_expandarray",
    "array_lower",
    "array_upper",
    "col_description",
    "current_database",
    "current_schema",
    "current_schemas",
    "format_type",
    "generate_subscripts",
    "has_any_column_privilege",
    "has_column_privilege",
    "has_database_privilege",
    "has_function_privilege",
    "has_schema_privilege",
    "has_sequence_privilege",
    "has_table_privilege",
    "has_type_privilege",
    "inet_client_addr",
    "inet_server_addr",
    "json_build_object",
    "obj_description",
    "parse_ident",
    "pg_backend_pid",
    "pg_client_encoding",
    "pg_collation_is_visible",
    "pg_database_size",
    "pg_encoding_to_char",
    "pg_function_is_visible",
    "pg_get_constraintdef",
    "pg_get_expr",
    "pg_get_function_arguments",
    "pg_get_function_identity_arguments",
    "pg_get_function_result",
    "pg_get_functiondef",
    "pg_get_indexdef",
    "pg_get_keywords",
    "pg_get_partkeydef",
    "pg_get_ruledef",
    "pg_get_serial_sequence",
    "pg_get_statisticsobjdef",
    "pg_get_statisticsobjdef_columns",
    "pg_get_triggerdef",
    "pg_get_userbyid",
    "pg_get_viewdef",
    "pg_has_role",
    "pg_indexes_size",
    "pg_is_in_recovery",
    "pg_is_other_temp_schema",
    "pg_my_temp_schema",
    "pg_opclass_is_visible",
    "pg_operator_is_visible",
    "pg_partition_ancestors",
    "pg_relation_is_publishable",
    "pg_relation_size",
    "pg_size_pretty",
    "pg_sleep",
    "pg_stat_get_numscans",
    "pg_table_is_visible",
    "pg_table_size",
    "pg_tablespace_location",
    "pg_total_relation_size",
    "pg_type_is_visible",
    "quote_ident",
    "row_security_active",
    "row_to_json",
    "session_user",
    "shobj_description",
    "to_regclass",
    "txid_current",
    "version",
];

/// A session with only the functions that every statement may call.
#[must_use]
pub fn session() -> SessionStateBuilder {
    SessionStateBuilder::new()
        .with_expr_planners(SessionStateDefaults::default_expr_planners())
        .with_scalar_functions(scalar())
        .with_aggregate_functions(aggregate())
        .with_window_functions(window())
        .with_table_functions(table())
}

/// Those of [`SCALAR`].
#[must_use]
pub fn scalar() -> Vec<Arc<ScalarUDF>> {
    let all = SessionStateDefaults::default_scalar_functions().into_iter();
    let known = all.filter(|it| SCALAR.contains(&it.name()));
    let other = |name: &str| match name {
        "array_remove_all" => Some("array_remove"),
        "signum" => Some("sign"),
        _ => None,
    };
    let named = known.map(|it| match other(it.name()) {
        Some(name) => Arc::new(it.as_ref().clone().with_aliases([name])),
        None => it,
    });
    named.collect()
}

/// Those of [`AGGREGATE`].
#[must_use]
pub fn aggregate() -> Vec<Arc<AggregateUDF>> {
    let all = SessionStateDefaults::default_aggregate_functions().into_iter();
    let known = all.filter(|it| AGGREGATE.contains(&it.name()));
    let other = |name: &str| match name {
        "var" => Some("variance"),
        "bool_and" => Some("every"),
        _ => None,
    };
    let named = known.map(|it| match other(it.name()) {
        Some(name) => Arc::new(it.as_ref().clone().with_aliases([name])),
        None => it,
    });
    named.collect()
}

/// Those of [`WINDOW`].
#[must_use]
pub fn window() -> Vec<Arc<WindowUDF>> {
    let all = SessionStateDefaults::default_window_functions().into_iter();
    all.filter(|it| WINDOW.contains(&it.name())).collect()
}

fn table() -> HashMap<String, Arc<TableFunction>> {
    let all = SessionStateDefaults::default_table_functions().into_iter();
    let known = all.filter(|it| TABLE.contains(&it.name()));
    known.map(|it| (it.name().to_owned(), it)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_function_of_the_list_is_there() {
        let names = |of: &[&str], found: Vec<String>| {
            let mut found = found;
            found.sort();
            assert_eq!(found, of, "in order, and each known");
        };
        names(SCALAR, scalar().iter().map(|it| it.name().to_owned()).collect());
        names(AGGREGATE, aggregate().iter().map(|it| it.name().to_owned()).collect());
        names(WINDOW, window().iter().map(|it| it.name().to_owned()).collect());
        names(TABLE, table().into_keys().collect());
        assert!(OF_CATALOG.is_sorted());
    }
}
