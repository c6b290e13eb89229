//! Generates docs/questions.md from the rules, the views and the planner's actual output.
//!
//! `QUORATE_BLESS=1 cargo test -p quorate-query --test questions` writes it again.

use std::fmt::Write;
use std::path::Path;

use query::rule::ALL;
use query::{QuerySession, view};

use super::wire::rows;
use super::world::Operator;

const INTRODUCTION: &str = "\
# Questions in SQL

<!-- Made by QUORATE_BLESS=1 cargo test -p quorate-query --test questions; do not edit. -->

A question is one `SELECT` statement about groups of people. The numbers in an answer describe 50 people or more and contain
noise. The privacy budget of the month pays for them. Everything that you calculate from an answer is free.

## What you can ask

    SELECT columns, COUNT(DISTINCT subscriber_id), COUNT(*), SUM(minutes), AVG(minutes)
    FROM   a view  [JOIN subscriber USING (subscriber_id)]  [JOIN dim_area USING (area)]  [JOIN dim_site USING (site)]
    WHERE  column IN (values) AND day BETWEEN … AND hour BETWEEN …
    GROUP BY columns  [GROUPING SETS | ROLLUP | CUBE]

Around this you can use all of SQL: `HAVING`, `ORDER BY`, `LIMIT`, arithmetic, `WITH`, `UNION`, window functions, joins of
answers.

**Intervals.** Each measured number `n` has a 95 % interval, `n_lo` to `n_hi`. HTTP and the command line return it by default.
Over PostgreSQL and Flight SQL, ask for it by `lo(n)` and `hi(n)`, or switch on `quorate.intervals`. Numbers that you calculate
yourself, such as differences and shares, have no interval. `UNION ALL` of questions keeps the intervals; a result that has none says so
in a notice.

**Missing groups.** If a group is not in the answer, it has fewer than 50 people, or so few that noise hides it, or nobody. You
cannot tell which.

**Repeats.** A question that anybody asked before costs nothing and returns the same numbers, in whatever words it is asked. A
condition on one attribute of people also answers the others: after `gender = 'F'`, the same question about men is free; after
`district = 'LS1'`, so is that about the other districts of its area.

**Sums.** `COUNT(*)`, `SUM` and `AVG` are over rows. The program first measures how much people have in total, and people with very
large amounts count with less. Intervals allow for this. With about ten thousand people in a group, the upper end of the interval can be
far from the number; with millions, it is close.
";

const FREE: &str = "\
## What is free

- `released.<product>`: the current release of each month, one table per product. `released.<product>_all` contains every release,
  with its id in `release`, and in `superseded` whether a later one replaced it.
- `dim_area (area, level, name, parent, region)` lists all places, and `dim_site (site, category)` all sites. Both can be joined with
  views.
- `SHOW TABLES`, `DESCRIBE visit`, `information_schema.tables` and `information_schema.columns`
- `EXPLAIN PRIVACY` of any question, and every question that was answered before

## What it costs

Put `EXPLAIN PRIVACY` in front of a question to see what would be measured, how accurate it would be, and what it would cost.
Nothing is charged, and nothing in the explanation depends on the records.

Lower accuracy costs less. `SET quorate.within = '500'` (`--within 500`, header `Quorate-Within`) asks for intervals of ± 500 people,
at a hundredth of the price of ± 50. An accuracy is rounded down to a step. The steps are 20, 50, 100, 200, 500, 1,000, 2,000 and 5,000, so that people with similar needs
share answers. A more accurate stored answer also answers a less accurate question, free of charge.

**Topping up.** If a count of people was answered with less accuracy, more accuracy costs only the difference. The program measures again and
returns the weighted mean. After a new customer record the question pays the full price, since it counts other homes and ages. Questions with sums, quantiles, grouping sets, or more than 32 sites, places and hours together pay the full price.

**Areas.** A condition on the home (`area`, `district`, `sector`, `lad` or `region` of `subscriber`) confines the charge to the postcode areas that it
touches. Each area has the whole budget: questions about Leeds leave that of Manchester as it was. A question about everybody needs budget in
every area. A condition on where people were seen confines nothing.

**Large groups.** If you state no accuracy and a release has the same sites or places, large groups get up to three times the noise. Smaller groups
then need less, and more of them are published.

The menu in the explanation has one line per step: the smallest number that is published, the expected share of published groups, the
price, and how many such questions the month still pays for. The share is estimated from published releases and the population.
`SELECT dp_budget()` says how many counts of people the month still pays for at each accuracy, and `SELECT dp_cost('SELECT …')` what a
question would cost now.
";

const RULES: &str = "\
## What is refused

A refusal depends on the statement, the schema, the policy and the ledger, never on the records. It names the rule, marks the place in
the statement, and says what to write instead.
";

const EXPLAINED: &str = "SELECT gender, COUNT(DISTINCT subscriber_id), SUM(minutes)
FROM visit JOIN subscriber USING (subscriber_id)
WHERE category = 'News' AND day BETWEEN DATE '2026-10-05' AND DATE '2026-10-11'
GROUP BY gender";

/// The page, from what a query session says.
fn page(session: &QuerySession<'_>) -> String {
    let mut page = format!("{INTRODUCTION}\n## Views\n");
    let described = session.planner.described().unwrap();
    for spec in view::ALL {
        let _ = writeln!(page, "\n`{}`: {}.", spec.name, spec.summary);
        page.push_str("\n| column | meaning |\n|---|---|\n");
        let known = described.iter().find(|it| it.name == spec.name).unwrap();
        for (column, told) in known.columns.fields().iter().zip(&known.comments) {
            let _ = writeln!(page, "| `{}` | {told} |", column.name());
        }
    }
    let _ = writeln!(page, "\n{FREE}\n{}", block(&format!("EXPLAIN PRIVACY\n{EXPLAINED}")));
    let explained = session.decide(&format!("EXPLAIN PRIVACY {EXPLAINED}")).unwrap();
    let lines = session.answer(&explained).unwrap().rows;
    let lines: Vec<String> = lines.iter().flat_map(rows).flatten().collect();
    let _ = writeln!(page, "{}\n{RULES}", block(&lines.join("\n")));
    for rule in ALL {
        let Err(refusal) = session.decide(rule.refused) else {
            panic!("{} is not refused: {}", rule.code, rule.refused)
        };
        let _ = writeln!(page, "### {}: {}\n\n{}\n", rule.code, rule.title, rule.why);
        let _ = writeln!(page, "{}", block(rule.refused));
        let _ = writeln!(page, "{}", block(&refusal.to_string()));
        let _ = writeln!(page, "Write instead:\n\n{}", block(rule.instead));
    }
    page.trim_end().to_owned() + "\n"
}

fn block(text: &str) -> String {
    text.lines().map(|it| format!("    {it}").trim_end().to_owned() + "\n").collect()
}

#[test]
fn the_page_says_what_the_planner_says() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/questions.md");
    let page = Operator::fresh().in_session(page);
    if std::env::var_os("QUORATE_BLESS").is_some() {
        std::fs::write(&path, &page).unwrap();
    }
    let again = "QUORATE_BLESS=1 cargo test -p quorate-query --test questions";
    let held = std::fs::read_to_string(&path).unwrap_or_default();
    assert!(held == page, "docs/questions.md is not what the planner says; run  {again}");
}

#[test]
fn every_rule_refuses_its_example_and_accepts_what_it_says_instead() {
    Operator::fresh().in_session(|session| {
        for rule in ALL {
            let code = session.decide(rule.refused).err().map(|it| it.code().as_str());
            assert_eq!(code, Some(rule.code.as_str()), "{}", rule.refused);
            if let Err(refusal) = session.decide(rule.instead) {
                panic!("{}: {}\n{refusal}", rule.code, rule.instead);
            }
        }
    });
}
