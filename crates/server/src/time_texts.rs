//! The functions and operators with which PostgreSQL treats the texts of days and months in released tables as dates.
//!
//! A *label* is a date written as the column's own values are: `2026-10` for `2026-10-01 00:00:00`. The rule is that of
//! `query/src/schema/time_texts.rs`. A user's own instance gets its statements rewritten to call these functions; a mirror,
//! whose statements we never see, gets operators that call them. Each statement here is one line.

use query::{DAYS_IN_WORDS, TimeText};

/// The name and the sign of each comparison.
pub const COMPARISONS: [(&str, &str); 6] =
    [("eq", "="), ("ne", "<>"), ("lt", "<"), ("le", "<="), ("gt", ">"), ("ge", ">=")];

/// The function `<kind>_label(text)` in a schema, which fails where a comparison must be refused.
pub fn label_function(schema: &str, kind: TimeText) -> String {
    let (of_date, is_unchanged, example) = match kind {
        TimeText::Day => ("RETURN written;", sorts_as_written(), "2026-10-05"),
        TimeText::Month => {
            ("RETURN regexp_replace(written, '-01$', '');", sorts_as_written(), "2026-10-05")
        }
        _ => ("", "written IS NULL".to_owned(), "2026-W41"),
    };
    format!(
        "CREATE OR REPLACE FUNCTION {schema}.{}_label(text) RETURNS text LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE AS \
         $f$DECLARE written text := substring($1 FROM '^([0-9]{{4}}-[0-9]{{2}}-[0-9]{{2}})(?:[T ]|$)'); BEGIN \
         IF written IS NOT NULL THEN {of_date} END IF; IF {is_unchanged} THEN RETURN $1; END IF; \
         RAISE invalid_datetime_format USING MESSAGE = \
         format('%L cannot be compared with this column: write it like %L', $1, '{example}'); END$f$",
        kind.name()
    )
}

fn sorts_as_written() -> String {
    format!(
        "$1 ~ '^([^0-9]*|[0-9]{{4}}(-([0-9]{{2}}|W[0-9]{{2}}|Q[0-9])?)?)$' AND lower(trim($1)) NOT IN ('{}')",
        DAYS_IN_WORDS.join("', '")
    )
}

/// What a user's own instance has in `pg_catalog`.
pub fn of_instance() -> Vec<String> {
    let mut all = Vec::new();
    for kind in TimeText::ALL {
        let name = kind.name();
        let labels = format!(
            "CASE WHEN $1 IS NOT NULL THEN ARRAY(SELECT {name}_label(value) FROM unnest($1) AS value) END"
        );
        all.extend([
            label_function("pg_catalog", kind),
            function(&format!("{name}_label(anyelement)"), "anyelement", "IMMUTABLE", "$1"),
            // The caller's second argument is an integer, so an untyped array matches the first of these better.
            function(&format!("{name}_labels(text[], integer)"), "text[]", "IMMUTABLE", &labels),
            function(&format!("{name}_labels(anyarray, bigint)"), "anyarray", "IMMUTABLE", "$1"),
        ]);
    }
    all.push(function("single_day(text)", "text", "IMMUTABLE", "nullif($1, 'all')"));
    all.push(function("single_day(anyelement)", "anyelement", "IMMUTABLE", "$1"));
    let first_day =
        "(CASE WHEN length($1) = 7 THEN $1 || '-01' ELSE nullif($1, 'all') END)::timestamp";
    all.push(function("text_as_time(text)", "timestamp", "STABLE", first_day));
    all.extend(operators_beside_times());
    for (name, result) in [("date_trunc", "timestamp"), ("date_part", "float8")] {
        let body = format!("pg_catalog.{name}($1, text_as_time($2))");
        all.push(function(&format!("{name}(text, text)"), result, "STABLE", &body));
    }
    all.push(function("extract(text, text)", "numeric", "STABLE", "date_part($1, $2)::numeric"));
    all.push(function("to_char(text, text)", "text", "STABLE", "to_char(text_as_time($1), $2)"));
    all
}

/// Lets such a text be compared with a date or a time, and lets days or an interval be added to it or taken from it.
fn operators_beside_times() -> Vec<String> {
    let mut all = Vec::new();
    for (name, sign) in COMPARISONS {
        let body = format!("text_as_time($1)::timestamptz {sign} $2");
        all.extend(operator(name, sign, ["text", "timestamptz", "boolean"], &body));
        let body = format!("$1 {sign} text_as_time($2)::timestamptz");
        all.extend(operator(name, sign, ["timestamptz", "text", "boolean"], &body));
    }
    for (name, sign) in [("plus", "+"), ("minus", "-")] {
        let body = format!("text_as_time($1)::date {sign} $2");
        all.extend(operator(name, sign, ["text", "integer", "date"], &body));
        all.extend(operator(name, sign, ["text", "interval", "timestamp"], &body));
    }
    all
}

fn operator(name: &str, sign: &str, [left, right, result]: [&str; 3], body: &str) -> [String; 2] {
    [
        function(&format!("day_{name}({left}, {right})"), result, "STABLE", body),
        format!(
            "CREATE OPERATOR pg_catalog.{sign} (LEFTARG = {left}, RIGHTARG = {right}, FUNCTION = day_{name})"
        ),
    ]
}

fn function(signature: &str, result: &str, volatility: &str, body: &str) -> String {
    format!(
        "CREATE FUNCTION pg_catalog.{signature} RETURNS {result} LANGUAGE sql {volatility} AS $f$SELECT {body}$f$"
    )
}
