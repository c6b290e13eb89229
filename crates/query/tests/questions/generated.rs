//! Seeded statements of every kind: each that is accepted must have DuckDB's numbers on the raw rows, in its order.

use std::process::Command;

use fastrand::Rng;

use super::readers::{READERS, nearly_exact};

const KEYS: [&str; 11] = [
    "day_type",
    "daypart",
    "gender",
    "district",
    "site = 'bbc.co.uk'",
    "hour",
    "hour < 12",
    "day",
    "CAST(date_trunc('week', day) AS date)",
    "CASE WHEN minutes < 6 THEN 'short' WHEN minutes < 15 THEN 'middle' ELSE 'long' END",
    "site LIKE 'it%'",
];

/// The first three add up over months.
const NUMBERS: [&str; 9] = [
    "COUNT(*)",
    "SUM(minutes)",
    "AVG(minutes)",
    "COUNT(DISTINCT v.subscriber_id)",
    "MEDIAN(minutes)",
    "percentile_cont(0.75) WITHIN GROUP (ORDER BY minutes)",
    "percentile_disc(0.5) WITHIN GROUP (ORDER BY minutes)",
    "SUM(minutes / 2.0)",
    "AVG(minutes::numeric / 60)",
];

const CONDITIONS: [&str; 10] = [
    "gender = 'M'",
    "site <> 'bbc.co.uk'",
    "hour >= 13",
    "minutes >= 7",
    "minutes NOT BETWEEN 4 AND 6",
    "(minutes > 10 OR gender = 'F')",
    "(hour < 12 OR site = 'bbc.co.uk')",
    "minutes % 2 = 0",
    "(day_type = 'weekend' OR hour = 7)",
    "daypart <> '10-16'",
];

const DAYS: [&str; 4] = [
    "day BETWEEN DATE '2026-10-31' AND DATE '2026-11-02'",
    "day <= DATE '2026-10-31'",
    "day = DATE '2026-11-01'",
    "day = (SELECT MAX(day) FROM visit)",
];

/// `#` is a question by day, and `@` its column of days.
const AROUND_DAYS: [&str; 9] = [
    "SELECT SUM(n) FROM (#) t WHERE @ {days} AND n > 0",
    "WITH t AS (#) SELECT SUM(n) FROM t WHERE t.@ {days}",
    "WITH t (e, m) AS (#) SELECT SUM(m) FROM t WHERE e {days}",
    "WITH t AS (#), u AS (SELECT @ AS e, SUM(n) OVER (ORDER BY @ DESC) AS m FROM t) SELECT MAX(m) FROM u WHERE e {days}",
    "SELECT SUM(CASE WHEN @ {days} THEN n END) FROM (#) t",
    "SELECT SUM(n) FROM (# HAVING day {days}) t",
    "SELECT SUM(n) FROM (#) t JOIN (VALUES (DATE '2026-10-30'), (DATE '2026-11-02')) c (e) ON e = t.@",
    "SELECT SUM(n) FROM (#) t JOIN (SELECT day AS e, COUNT(*) AS m FROM visit WHERE day {days} GROUP BY 1) u ON e = t.@",
    "SELECT SUM(n) FROM (# UNION ALL #) t WHERE @ {days}",
];

const OUTER_DAYS: [&str; 4] = [
    "BETWEEN '2026-10-31' AND '2026-11-01'",
    "= DATE '2026-10-30'",
    ">= '2026-10-31'",
    "<> '2026-10-31'",
];

const TOTALS: [&str; 6] = [
    "COUNT(*) >= 4",
    "COUNT(*) BETWEEN 2 AND 3",
    "SUM(minutes) > 20",
    "COUNT(DISTINCT day) = 2",
    "COUNT(DISTINCT site) > 1",
    "COUNT(*) > 1 AND SUM(minutes) < 60",
];

struct Statement {
    sql: String,
    keys: usize,
    numbers: Vec<String>,
}

impl Statement {
    fn seeded(seed: u64) -> Self {
        let rng = &mut Rng::with_seed(seed);
        match seed % 6 {
            5 => Self::of_totals(rng),
            2 | 4 => Self::around_days(rng),
            _ => Self::of_rows(rng),
        }
    }

    /// The question is by day and names none; only the query around it does.
    fn around_days(rng: &mut Rng) -> Self {
        let day = one(rng, &["day", "d", "date"]);
        let number = one(rng, &["COUNT(*)", "COUNT(DISTINCT subscriber_id)"]);
        let rows = one(rng, &["", "WHERE hour >= 13", "WHERE hour < 12 OR site = 'bbc.co.uk'"]);
        let daily = format!("SELECT day AS {day}, {number} AS n FROM visit {rows} GROUP BY 1");
        let sql = one(rng, &AROUND_DAYS)
            .replace("{days}", &one(rng, &OUTER_DAYS))
            .replace('@', &day)
            .replace('#', &daily);
        Self { sql, keys: 0, numbers: vec![number] }
    }

    fn of_rows(rng: &mut Rng) -> Self {
        let (keys, mut conditions, is_dated) =
            (some(rng, &KEYS, 0), some(rng, &CONDITIONS, 0), rng.bool());
        let known = if is_dated && rng.u8(..4) > 0 { &NUMBERS[..3] } else { &NUMBERS };
        let mut numbers = some(rng, known, 1);
        match (is_dated, rng.u8(..3)) {
            (true, 0) => numbers.push(format!("COUNT(*) FILTER (WHERE {})", one(rng, &DAYS))),
            (true, _) => conditions.push(one(rng, &DAYS)),
            (false, 0) => numbers.push(format!(
                "{} FILTER (WHERE {})",
                one(rng, &NUMBERS[..5]),
                one(rng, &CONDITIONS)
            )),
            (false, _) => {
                let [not, rows, total] =
                    [&["", "", "NOT"][..], &CONDITIONS[1..5], &TOTALS].map(|it| one(rng, it));
                conditions.push(format!("v.subscriber_id {not} IN (SELECT subscriber_id FROM visit WHERE {rows} GROUP BY 1 HAVING {total})"));
            }
        }
        numbers.extend((rng.u8(..4) == 0).then(|| "COUNT(DISTINCT day)".to_owned()));
        conditions.push("v.subscriber_id = s.subscriber_id".to_owned());
        Self::of(
            &keys,
            numbers,
            &format!("visit v, subscriber s WHERE {}", conditions.join(" AND ")),
        )
    }

    fn of_totals(rng: &mut Rng) -> Self {
        let keys =
            [one(rng, &["n >= 5", "least(n, 3)", "days", "CASE WHEN m < 30 THEN 1 ELSE 2 END"])];
        let numbers =
            some(rng, &["COUNT(*)", "AVG(n)", "SUM(m)", "COUNT(*) FILTER (WHERE m > 12)"], 1);
        let totals = "COUNT(*) AS n, SUM(minutes) AS m, COUNT(DISTINCT day) AS days";
        let rows = one(rng, &CONDITIONS[1..5]);
        Self::of(
            &keys,
            numbers,
            &format!("(SELECT subscriber_id, {totals} FROM visit WHERE {rows} GROUP BY 1) p"),
        )
    }

    /// The rows come in descending order of the last number.
    fn of(keys: &[String], numbers: Vec<String>, from: &str) -> Self {
        let columns: Vec<_> =
            keys.iter().chain(&numbers).zip(1..).map(|(it, at)| format!("{it} AS c{at}")).collect();
        let groups =
            if keys.is_empty() { String::new() } else { format!("GROUP BY {}", keys.join(", ")) };
        let sql = format!(
            "SELECT {} FROM {from} {groups} ORDER BY c{} DESC",
            columns.join(", "),
            columns.len()
        );
        Self { sql, keys: keys.len(), numbers }
    }

    /// How many numbers are shown, if all of them are near the truth and in order.
    fn compare(&self, found: &[Vec<String>], truth: &[Vec<&str>]) -> Option<usize> {
        // A dropped month may leave nothing at all.
        if self.sql.contains("AS n FROM visit") {
            number(found.first()?.first()?)?;
        }
        let mut shown = 0;
        for row in found {
            let same = truth.iter().find(|it| it[..self.keys] == row[..self.keys])?;
            for (at, call) in (self.keys..).zip(&self.numbers) {
                let Some(own) = number(&row[at]) else { continue };
                let truth = number(same[at])?;
                ((own - truth).abs() <= slack(call, truth)).then_some(())?;
                shown += 1;
            }
        }
        found.iter().rev().map(|row| number(row.last()?)).is_sorted().then_some(shown)
    }
}

/// The noise has no seed; this is six times its deviation or more, and what clipping may take.
fn slack(call: &str, truth: f64) -> f64 {
    match call.split('(').next().unwrap() {
        _ if call == "COUNT(DISTINCT day)" => 0.0,
        "COUNT" => 45.0 + 0.03 * truth,
        "SUM" => 800.0 + 0.03 * truth,
        "AVG" => 0.12 * truth,
        // A quantile may fall on the other side of a gap that the conditions leave.
        _ => 4.0,
    }
}

fn number(text: &str) -> Option<f64> {
    text.parse().ok()
}

fn one(rng: &mut Rng, all: &[&str]) -> String {
    all[rng.usize(..all.len())].to_owned()
}

/// Up to two different ones.
fn some(rng: &mut Rng, all: &[&str], least: usize) -> Vec<String> {
    let count = rng.usize(least..=2);
    rng.choose_multiple(all.iter().map(ToString::to_string), count)
}

#[test]
fn every_generated_statement_has_the_numbers_of_duckdb_on_the_raw_rows() {
    let Some(python) = testkit::python() else { return };
    let statements: Vec<Statement> =
        (0..).take(testkit::cases(42, 600)).map(Statement::seeded).collect();
    let mut duckdb = Command::new(python);
    duckdb.args(["-c", include_str!("generated.py")]).args(statements.iter().map(|it| &it.sql));
    let output = duckdb.current_dir(&READERS.raw).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let (mut wrong, mut refused, mut shown, mut all) = (Vec::new(), Vec::new(), 0, 0);
    for (statement, truth) in
        statements.iter().zip(String::from_utf8(output.stdout).unwrap().lines())
    {
        let (sql, rows) = (&statement.sql, truth.split(';').filter(|it| !it.is_empty()));
        let truth: Vec<Vec<&str>> = rows.map(|it| it.split('|').collect()).collect();
        match nearly_exact(&READERS, sql) {
            // People across months, and two totals under NOT.
            Err(cause) if ["Q13", "Q04"].contains(&cause.code().as_str()) => refused.push(sql),
            // Only rows say which days pass a condition on both the day and the hour.
            Err(cause)
                if cause.code() == "Q10"
                    && sql.contains("DISTINCT day) AS c")
                    && sql.contains(CONDITIONS[8]) =>
            {
                refused.push(sql);
            }
            Err(cause) => wrong.push(format!("{sql}\n{cause}")),
            Ok(found) => {
                all += truth.len() * statement.numbers.len();
                match statement.compare(&found, &truth) {
                    Some(own) => shown += own,
                    None => wrong.push(format!("{sql}\nfound {found:?}\ntruth {truth:?}")),
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
    assert!(8 * refused.len() < statements.len(), "{refused:#?}");
    assert!(3 * shown > 2 * all, "only {shown} of {all} numbers are shown");
}

#[test]
fn usual_forms_have_the_numbers_of_their_plain_wording() {
    let people = "COUNT(DISTINCT subscriber_id)";
    let daily = format!(
        "SELECT SUM(n) FROM (SELECT day, {people} AS n FROM visit WHERE day >= '2026-10-31' GROUP BY 1) t"
    );
    let on_one_day = format!("SELECT {people} FROM visit WHERE day = '2026-11-01' AND hour = 7");
    let sites = "(SELECT subscriber_id, COUNT(DISTINCT site) AS n FROM visit WHERE site IN ('bbc.co.uk', 'itpro.co.uk') GROUP BY 1) t";
    for (usual, plain) in [
        (
            "SELECT COUNT(DISTINCT (subscriber_id, day)) FROM visit WHERE day >= '2026-10-31'"
                .to_owned(),
            daily,
        ),
        (
            on_one_day.replace(
                "= '2026-11-01'",
                "BETWEEN '2026-11-01T00:00:00'::timestamp AND '2026-11-01 23:59:59'",
            ),
            on_one_day.clone(),
        ),
        (
            format!(
                "SELECT {people}, day + hour * INTERVAL '1 hour' FROM visit WHERE day = '2026-11-01' GROUP BY 2 ORDER BY 2"
            ),
            on_one_day,
        ),
        (
            format!("SELECT COUNT(*) FROM {sites} GROUP BY n ORDER BY n DESC"),
            format!("SELECT COUNT(*) FROM {sites} WHERE n = 2"),
        ),
    ] {
        let [found, expected] = [&usual, &plain].map(|sql| {
            number(&nearly_exact(&READERS, sql).unwrap()[0][0]).unwrap_or_else(|| panic!("{sql}"))
        });
        assert!(
            (found - expected).abs() < slack("COUNT", expected),
            "{usual}: {found} for {expected}"
        );
    }
}
