//! Which months a statement is about: those that a session chooses, and those that an outer query names.

use arrow::array::AsArray;
use arrow::datatypes::Int64Type;
use serde_json::{Value, json};

use super::serving::{PURPOSE, Serving};
use super::world::{Operator, generous};
use super::{flight, http};
use crate::loading::{CUSTOMERS, WEB, World, web};

const CUSTOMERS_NOW: &str = "SELECT COUNT(*) AS n FROM subscriber";

/// 2,000 customers read on 31 October, and 3,000 on 1 November.
fn two_months() -> Serving {
    let world = World::new();
    for (day, people) in [("2026-10-31", 2_000), ("2026-11-01", 3_000)] {
        let each = |row: &dyn Fn(String) -> String| -> Vec<String> {
            (0..people).map(|number| row(format!("reader-{number:06}"))).collect()
        };
        let customers = each(&|id| {
            format!("{id},{id}-account,F,1975,M1 1AA,consumer,2020-01-01,,true,false,true,phone")
        });
        let visits = each(&|id| web(&id, &format!("{day}T10:10:00Z"), "www.bbc.co.uk", 60));
        world
            .ingest_from(&[
                world.write("customers.csv", CUSTOMERS, &customers),
                world.write(&format!("web/{day}.csv"), WEB, &visits),
            ])
            .unwrap();
    }
    planning::product::write_templates(&world.instance.policy_dir()).unwrap();
    generous(&world.instance.policy_dir().join("policy.toml"));
    Serving::of(Operator::copy(&world.instance), None)
}

const fn thousands(people: i64) -> i64 {
    (people + 500) / 1_000
}

#[test]
fn every_protocol_gets_the_months_that_it_asks_for() {
    let serving = two_months();
    let client = serving.analyst();
    let count = |sql: &str| thousands(serving.block_on(client.query_one(sql, &[])).unwrap().get(0));
    for (period, expected) in [("", 3), ("2026-10", 2), ("", 3)] {
        serving.block_on(client.simple_query(&format!("SET quorate.period = '{period}'"))).unwrap();
        let request = json!({ "sql": CUSTOMERS_NOW, "database": "protected", "purpose": PURPOSE, "period": period });
        let reply: Value = serde_json::from_slice(
            &http::query(&serving, "analyst", "application/json", &request).body,
        )
        .unwrap();
        let (_, batches) = serving.block_on(async {
            let mut client = flight::logged_in(&serving, "analyst", "protected").await;
            client.set_header("period", period);
            let info = client.execute(CUSTOMERS_NOW.to_owned(), None).await.unwrap();
            flight::rows(&mut client, info).await.unwrap()
        });
        let others = [
            reply["rows"][0]["n"].as_i64().unwrap_or_else(|| panic!("{reply}")),
            batches[0].column(0).as_primitive::<Int64Type>().value(0),
        ];
        assert_eq!(
            (count(CUSTOMERS_NOW), others.map(thousands)),
            (expected, [expected; 2]),
            "{period}"
        );
    }
    assert!(serving.block_on(client.simple_query("SET quorate.period = 'October'")).is_err());
    let sum = "WITH daily AS (SELECT day, COUNT(DISTINCT subscriber_id) AS n FROM visit GROUP BY day) \
               SELECT SUM(n)::bigint FROM daily WHERE day >= $1";
    let first = chrono::NaiveDate::from_ymd_opt(2026, 10, 31).unwrap();
    assert_eq!(thousands(serving.block_on(client.query_one(sum, &[&first])).unwrap().get(0)), 5);
    let base = format!(
        "SELECT ({CUSTOMERS_NOW}), COUNT(DISTINCT subscriber_id) FROM visit WHERE day = '2026-10-31'"
    );
    assert_eq!([count(&base), count(CUSTOMERS_NOW)], [2, 3]);
    serving.agree("[periods]", "[periods]\nto = '2026-10'");
    assert_eq!(
        thousands(
            serving.block_on(serving.analyst().query_one(CUSTOMERS_NOW, &[])).unwrap().get(0)
        ),
        2
    );
}
