//! Statements about a released table that a PostgreSQL and our own wires are both asked.
//!
//! Every function that a statement may call and PostgreSQL has is in [`CALLS`], with what it takes.

/// What an expression is: `i` a whole number, `f` `double precision`, `n` `numeric`, `k` a small whole number, `t` a text,
/// `b` true or false, `d` a day, `s` a time, `a` texts.
pub type Kind = char;

/// Calls and operators, the values for each `#`, and their results.
pub const CALLS: &[(&str, &str, Kind)] = &[
    ("(# + #)", "ii", 'i'),
    ("(# - #)", "ii", 'i'),
    ("(# * #)", "ik", 'i'),
    ("(# / #)", "ii", 'i'),
    ("(# % #)", "ii", 'i'),
    ("(- #)", "i", 'i'),
    ("(# + #)", "nn", 'n'),
    ("(# - #)", "ni", 'n'),
    ("(# * #)", "nk", 'n'),
    ("(# / #)", "ni", 'n'),
    ("(# + #)", "ff", 'f'),
    ("(# * #)", "fn", 'f'),
    ("(# / #)", "ff", 'f'),
    ("((#) ^ (#))", "kk", 'f'),
    ("(#)::bigint", "n", 'i'),
    ("(#)::bigint", "f", 'i'),
    ("(#)::int", "k", 'i'),
    ("(#)::float8", "i", 'f'),
    ("(#)::numeric", "i", 'n'),
    ("(#)::text", "i", 't'),
    ("(#)::text", "d", 't'),
    ("(#)::text", "s", 't'),
    ("(#)::text", "b", 't'),
    ("abs(#)", "i", 'i'),
    ("abs(#)", "n", 'n'),
    ("abs(#)", "f", 'f'),
    ("acos(#)", "f", 'f'),
    ("acosh(#)", "f", 'f'),
    ("asin(#)", "f", 'f'),
    ("asinh(#)", "f", 'f'),
    ("atan(#)", "f", 'f'),
    ("atan2(#, #)", "ff", 'f'),
    ("atanh(#)", "f", 'f'),
    ("cbrt(#)", "f", 'f'),
    ("ceil(#)", "n", 'n'),
    ("ceil(#)", "f", 'f'),
    ("cos(#)", "f", 'f'),
    ("cosh(#)", "k", 'f'),
    ("cot(#)", "f", 'f'),
    ("degrees(#)", "f", 'f'),
    ("exp(#)", "k", 'f'),
    ("factorial(#)", "k", 'n'),
    ("floor(#)", "n", 'n'),
    ("floor(#)", "f", 'f'),
    ("gcd(#, #)", "ii", 'i'),
    ("lcm(#, #)", "ik", 'i'),
    ("ln(#)", "f", 'f'),
    ("ln(#)", "n", 'n'),
    ("log(#)", "f", 'f'),
    ("log(#, #)", "nn", 'n'),
    ("log10(#)", "f", 'f'),
    ("pi()", "", 'f'),
    ("power(#, #)", "fk", 'f'),
    ("radians(#)", "f", 'f'),
    ("round(#)", "n", 'n'),
    ("round(#)", "f", 'f'),
    ("round(#, #)", "nk", 'n'),
    ("sign(#)", "f", 'f'),
    ("sin(#)", "f", 'f'),
    ("sinh(#)", "k", 'f'),
    ("sqrt(#)", "f", 'f'),
    ("tan(#)", "f", 'f'),
    ("tanh(#)", "f", 'f'),
    ("trunc(#)", "n", 'n'),
    ("trunc(#)", "f", 'f'),
    ("trunc(#, #)", "nk", 'n'),
    ("coalesce(#, #)", "ii", 'i'),
    ("coalesce(#, #)", "tt", 't'),
    ("greatest(#, #)", "ii", 'i'),
    ("greatest(#, #)", "nn", 'n'),
    ("greatest(#, #)", "tt", 't'),
    ("least(#, #)", "ii", 'i'),
    ("least(#, #)", "dd", 'd'),
    ("nullif(#, #)", "ii", 'i'),
    ("nullif(#, #)", "tt", 't'),
    ("CASE WHEN # THEN # ELSE # END", "bii", 'i'),
    ("CASE WHEN # THEN # ELSE # END", "bin", 'n'),
    ("CASE # WHEN # THEN # END", "ttt", 't'),
    ("ascii(#)", "t", 'i'),
    ("bit_length(#)", "t", 'i'),
    ("btrim(#)", "t", 't'),
    ("btrim(#, #)", "tt", 't'),
    ("char_length(#)", "t", 'i'),
    ("chr(# + 65)", "k", 't'),
    ("concat(#, #, #)", "tit", 't'),
    ("concat_ws(#, #, #)", "ttt", 't'),
    ("initcap(#)", "t", 't'),
    ("left(#, #)", "tk", 't'),
    ("length(#)", "t", 'i'),
    ("lower(#)", "t", 't'),
    ("lpad(#, #, #)", "tkt", 't'),
    ("lpad(#, #)", "tk", 't'),
    ("ltrim(#)", "t", 't'),
    ("ltrim(#, #)", "tt", 't'),
    ("octet_length(#)", "t", 'i'),
    ("overlay(# placing # from # for #)", "ttkk", 't'),
    ("position(# in #)", "tt", 'i'),
    ("regexp_replace(#, '[aeiou]', #)", "tt", 't'),
    ("regexp_replace(#, '([a-z])_', '<\\1>', 'g')", "t", 't'),
    ("regexp_count(#, '[a-e]')", "t", 'i'),
    ("regexp_instr(#, '[a-e]')", "t", 'i'),
    ("regexp_like(#, '^[a-m]')", "t", 'b'),
    ("(regexp_match(#, '([a-z]+)_([a-z]+)'))[#]", "tk", 't'),
    ("repeat(#, #)", "tk", 't'),
    ("replace(#, #, #)", "ttt", 't'),
    ("reverse(#)", "t", 't'),
    ("right(#, #)", "tk", 't'),
    ("rpad(#, #, #)", "tkt", 't'),
    ("rtrim(#)", "t", 't'),
    ("rtrim(#, #)", "tt", 't'),
    ("split_part(#, '_', #)", "tk", 't'),
    ("starts_with(#, #)", "tt", 'b'),
    ("strpos(#, #)", "tt", 'i'),
    ("substr(#, #)", "tk", 't'),
    ("substr(#, #, #)", "tkk", 't'),
    ("substring(# from # for #)", "tkk", 't'),
    ("to_hex(#)", "i", 't'),
    ("translate(#, 'aeg_', 'AE')", "t", 't'),
    ("trim(both # from #)", "tt", 't'),
    ("upper(#)", "t", 't'),
    ("(# || #)", "tt", 't'),
    ("(# || #)", "ti", 't'),
    ("(# = #)", "ii", 'b'),
    ("(# < #)", "in", 'b'),
    ("(# >= #)", "fi", 'b'),
    ("(# <> #)", "tt", 'b'),
    ("(# < #)", "tt", 'b'),
    ("(# <= #)", "dd", 'b'),
    ("(# > #)", "sd", 'b'),
    ("(# AND #)", "bb", 'b'),
    ("(# OR #)", "bb", 'b'),
    ("(NOT #)", "b", 'b'),
    ("(# IS NULL)", "i", 'b'),
    ("(# IS NOT TRUE)", "b", 'b'),
    ("(# IS DISTINCT FROM #)", "ii", 'b'),
    ("(# BETWEEN # AND #)", "iii", 'b'),
    ("(# IN (#, #))", "iik", 'b'),
    ("(# NOT IN (#, #))", "ttt", 'b'),
    ("(# LIKE '%a_e%')", "t", 'b'),
    ("(# ILIKE 'D%')", "t", 'b'),
    ("(# ~ '^[a-m].*t$')", "t", 'b'),
    ("(# !~* 'AREA')", "t", 'b'),
    ("(# = ANY(#))", "ta", 'b'),
    ("(# <> ALL(#))", "ta", 'b'),
    ("(# @> #)", "aa", 'b'),
    ("(# + #)", "dk", 'd'),
    ("(# - #)", "dk", 'd'),
    ("(# - #)", "dd", 'i'),
    ("(#)::date", "s", 'd'),
    ("(#)::timestamp", "d", 's'),
    ("(# + interval '1 month')", "s", 's'),
    ("(# - interval '2 days 3 hours')", "s", 's'),
    ("make_date(2026, # + 5, 7)", "k", 'd'),
    ("date_trunc('month', #)", "s", 's'),
    ("date_trunc('hour', #)", "s", 's'),
    ("date_trunc('week', #)", "s", 's'),
    ("date_trunc('quarter', #)", "s", 's'),
    ("date_part('dow', #)", "d", 'f'),
    ("date_part('epoch', #)", "s", 'f'),
    ("extract(year FROM #)", "d", 'n'),
    ("extract(second FROM #)", "s", 'n'),
    ("extract(isodow FROM #)", "d", 'n'),
    ("extract(week FROM #)", "d", 'n'),
    ("extract(doy FROM #)", "d", 'n'),
    ("date_bin('15 minutes', #, TIMESTAMP '2026-01-01')", "s", 's'),
    ("to_timestamp(#)::text", "k", 't'),
    ("array_append(#, #)", "at", 'a'),
    ("array_prepend(#, #)", "ta", 'a'),
    ("array_cat(#, #)", "aa", 'a'),
    ("array_remove(#, #)", "at", 'a'),
    ("array_replace(#, #, #)", "att", 'a'),
    ("array_length(#, 1)", "a", 'i'),
    ("array_ndims(#)", "a", 'i'),
    ("array_position(#, #)", "at", 'i'),
    ("array_to_string(#, '+')", "a", 't'),
    ("array_to_string(#, '+', '-')", "a", 't'),
    ("cardinality(#)", "a", 'i'),
    ("string_to_array(#, '_')", "t", 'a'),
    ("(#)[#]", "ak", 't'),
];

/// What only PostgreSQL has, and is refused here.
pub const REFUSED: &[(&str, &str)] = &[
    ("(# SIMILAR TO '(dist|area)%')", "t"),
    ("(# && #)", "aa"),
    ("(# BETWEEN SYMMETRIC # AND #)", "iii"),
    ("make_time(#, 5, 7.5)", "k"),
    ("to_char(#, '999D9')", "n"),
    ("format('%s', #)", "t"),
    ("md5(#)", "t"),
    ("(# > ANY(ARRAY[people, 5]))", "k"),
    ("regexp_replace(#, 'a|ar', '')", "t"),
    ("mod(#, 7)", "i"),
    ("width_bucket(#, 0, 100, 5)", "n"),
    ("age(#)", "s"),
    ("(SELECT 1 FROM generate_series(1, #) LIMIT 1)", "k"),
];

/// Expressions whose values DataFusion alone computes differently.
const ONCE_DIFFERENT: &[&str] = &[
    "people NOT IN (1, 2) OR people NOT IN (3, 4)",
    "people IN (1, 2) AND people IN (3, 4)",
    "(people = 1 OR people = 2) AND (people = 3 OR people = 4)",
    "'x' = ANY(array_append(ARRAY[level], people::text))",
    "'x' <> ALL(array_append(ARRAY[level], people::text))",
    "3 < ALL(ARRAY[people, 5])",
    "percentile_cont(0.37) WITHIN GROUP (ORDER BY people * people)",
    "percentile_cont(0.99) WITHIN GROUP (ORDER BY people * people)",
    "percentile_cont(0.01) WITHIN GROUP (ORDER BY people * people DESC)",
    "'1' NOT IN (lpad('a', 1, CASE area WHEN district THEN 'b' END), 'c')",
    "7 IN (CASE WHEN people > 1000 THEN 7 END, 8, people)",
    "array_ndims(string_to_array('', '_'))",
    "array_ndims(ARRAY[people])",
    "regr_intercept(people, people_lo) + regr_r2(people, people_lo) + regr_avgy(people, people_lo)",
    "regr_sxx(people, people_lo) + regr_sxy(people, people_lo) + regr_syy(people, people_lo)",
];

/// Functions of many rows, and what they take.
pub const AGGREGATES: &[(&str, &str)] = &[
    ("avg(#)", "i"),
    ("avg(#)", "n"),
    ("avg(#)", "f"),
    ("bit_and(#)", "i"),
    ("bit_or(#)", "i"),
    ("bit_xor(#)", "i"),
    ("bool_and(#)", "b"),
    ("bool_or(#)", "b"),
    ("every(#)", "b"),
    ("corr(people, people_lo + length(district))", ""),
    ("count(*)", ""),
    ("count(#)", "i"),
    ("count(DISTINCT #)", "t"),
    ("covar_pop(#, #)", "ff"),
    ("covar_samp(#, #)", "ff"),
    ("max(#)", "i"),
    ("max(#)", "t"),
    ("max(#)", "d"),
    ("min(#)", "n"),
    ("min(#)", "t"),
    ("min(#)", "s"),
    ("regr_count(#, #)", "ff"),
    ("regr_slope(people, people_lo + length(district))", ""),
    ("regr_avgx(#, #)", "ff"),
    ("stddev(#)", "i"),
    ("stddev_pop(#)", "f"),
    ("stddev_samp(#)", "f"),
    (
        "string_agg(#, ',' ORDER BY level, sector, district, area, gender_plus, age_band, region, lad)",
        "t",
    ),
    ("sum(#)", "i"),
    ("sum(#)", "k"),
    ("sum(#)", "n"),
    ("sum(#)", "f"),
    ("sum(DISTINCT #)", "k"),
    ("variance(#)", "i"),
    ("var_pop(#)", "f"),
    ("percentile_cont(0.5) WITHIN GROUP (ORDER BY #)", "f"),
    ("(sum(#) / count(*))", "i"),
    ("(sum(#) / nullif(sum(#), 0))", "ii"),
    ("(100 * count(#) / count(*))", "i"),
    ("count(*) FILTER (WHERE #)", "b"),
    ("(sum(#) FILTER (WHERE #))", "ib"),
];

/// Functions of a row and those around it.
pub const WINDOWS: &[(&str, &str)] = &[
    ("row_number()", ""),
    ("rank()", ""),
    ("dense_rank()", ""),
    ("percent_rank()", ""),
    ("cume_dist()", ""),
    ("ntile(3)", ""),
    ("lag(#)", "i"),
    ("lead(district, 2)", ""),
    ("first_value(#)", "i"),
    ("last_value(area)", ""),
    ("nth_value(#, 2)", "i"),
    ("sum(#)", "i"),
    ("avg(#)", "n"),
    ("count(*)", ""),
];

/// Makes them.
pub struct Statements(pub fastrand::Rng);

/// Every row of the table once, so that an order is one.
const ORDER: &str = "level, sector, district, area, gender_plus, age_band, region, lad";

impl Statements {
    fn one<'word>(&mut self, of: &[&'word str]) -> &'word str {
        of[self.0.usize(..of.len())]
    }

    fn plain(&mut self, kind: Kind) -> &'static str {
        match kind {
            'i' => self.one(&[
                "people",
                "people_lo",
                "people_hi",
                "length(district)",
                "3",
                "7",
                "-12",
                "1000",
                "0",
            ]),
            'k' => self.one(&["0", "1", "2", "3", "5", "(length(level) % 4)"]),
            'n' => self.one(&["2.5", "0.5", "1.005", "-0.25", "people * 1.5"]),
            'f' => self.one(&[
                "people::float8",
                "0.5::float8",
                "people_lo / 7.0::float8",
                "(9 - length(level))::float8",
            ]),
            't' => self.one(&[
                "district",
                "area",
                "level",
                "status",
                // The column itself compares as a date, which dates.rs tests.
                "period::text",
                "'a'",
                "'dis'",
                "''",
                "' Ab c_d '",
                "'é'",
            ]),
            'b' => self.one(&["people > 200", "level = 'district'", "people IS NULL", "true"]),
            'd' => self.one(&[
                "DATE '2026-10-05'",
                "DATE '2024-02-29'",
                "(DATE '2026-01-31' + length(district))",
            ]),
            's' => self.one(&[
                "TIMESTAMP '2026-10-05 08:30:15.25'",
                "TIMESTAMP '2024-02-29 23:59:59'",
                "TIMESTAMP '2026-01-31 00:00:00'",
            ]),
            'a' => self.one(&[
                "ARRAY['a', 'b', level]",
                "string_to_array(level, '_')",
                "ARRAY[district, area]",
            ]),
            other => unreachable!("no expression is {other}"),
        }
    }

    /// An expression of a kind.
    pub fn expression(&mut self, kind: Kind, depth: u32) -> String {
        let own: Vec<_> = CALLS.iter().filter(|it| it.2 == kind).collect();
        if depth == 0 || own.is_empty() || self.0.u32(..4) == 0 {
            return self.plain(kind).to_owned();
        }
        let (text, kinds, _) = own[self.0.usize(..own.len())];
        self.filled(text, kinds, depth - 1)
    }

    /// A call with an expression for each `#`.
    pub fn filled(&mut self, text: &str, kinds: &str, depth: u32) -> String {
        let mut parts = text.split('#');
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for (part, kind) in parts.zip(kinds.chars()) {
            filled += &self.expression(kind, depth);
            filled += part;
        }
        filled
    }

    fn any(&mut self, depth: u32) -> String {
        let kind = self.0.choice(['i', 'i', 'n', 'n', 'f', 't', 't', 'b', 'd', 's']).unwrap_or('i');
        self.expression(kind, depth)
    }

    /// Each call by itself, on a few rows.
    pub fn each(&mut self) -> Vec<String> {
        let from = format!("FROM released.residents ORDER BY {ORDER} LIMIT 30 OFFSET 40");
        let mut all = Vec::new();
        for _ in 0..4 {
            all.extend(
                CALLS.iter().map(|it| format!("SELECT {} {from}", self.filled(it.0, it.1, 0))),
            );
        }
        all
    }

    /// Each of [`ONCE_DIFFERENT`] by itself.
    pub fn once_different() -> impl Iterator<Item = String> {
        ONCE_DIFFERENT
            .iter()
            .map(|it| format!("SELECT DISTINCT {it} AS a FROM released.residents ORDER BY 1"))
    }

    /// Each of [`REFUSED`] by itself.
    pub fn refused(&mut self) -> Vec<String> {
        let call = |it: &(&str, &str)| {
            format!("SELECT {} FROM released.residents LIMIT 1", self.filled(it.0, it.1, 0))
        };
        REFUSED.iter().map(call).collect()
    }

    /// The next statement.
    pub fn next(&mut self) -> String {
        let condition = self.expression('b', 2);
        let from = format!("FROM released.residents WHERE {condition}");
        match self.0.u32(..6) {
            0 | 1 => {
                let text = self.expression('t', 1);
                let (of, kinds) = AGGREGATES[self.0.usize(..AGGREGATES.len())];
                let of = self.filled(of, kinds, 1);
                format!(
                    "SELECT {text} AS a, {of} AS b, count(*) {from} GROUP BY 1 ORDER BY 1, 2, 3"
                )
            }
            2 => {
                let (of, kinds) = AGGREGATES[self.0.usize(..AGGREGATES.len())];
                format!("SELECT {} {from}", self.filled(of, kinds, 2))
            }
            3 => format!("SELECT DISTINCT {} AS a {from} ORDER BY 1 LIMIT 20", self.any(3)),
            4 => {
                let (of, kinds) = WINDOWS[self.0.usize(..WINDOWS.len())];
                let of = self.filled(of, kinds, 1);
                format!(
                    "SELECT {of} OVER (PARTITION BY level ORDER BY {ORDER}) AS a {from} ORDER BY {ORDER} LIMIT 20"
                )
            }
            _ => format!(
                "SELECT {} AS a, {} {from} ORDER BY {ORDER} LIMIT 20",
                self.any(2),
                self.any(2)
            ),
        }
    }
}
