//! 3,000 seeded people who read the web from 30 October to 2 November. Those who read more often also read for longer,
//! so that no figure of rows equals its like of people. Local time is UTC on these days.

use std::sync::LazyLock;

use error::Result;
use planning::product;

use super::wire::rows;
use super::world::{Operator, generous};
use crate::loading::{CUSTOMERS, WEB, World, web};

const HOSTS: [&str; 3] = ["www.bbc.co.uk", "www.gov.uk", "www.theregister.co.uk"];

/// Read by 30 people in October, and by 600 in November.
const NEW_HOST: &str = "www.itpro.co.uk";

pub static READERS: LazyLock<World> = LazyLock::new(|| {
    let (world, mut random) = (World::new(), fastrand::Rng::with_seed(82));
    let people: Vec<String> = (0..3_000).map(|it| format!("reader-{it:06}")).collect();
    let customers = people.iter().map(|id| {
        let (gender, home) =
            (["F", "M", "M"][random.usize(..3)], ["AB10 1", "M1 1"][random.usize(..2)]);
        format!(
            "{id},{id}-account,{gender},1975,{home}AA,consumer,2020-01-01,,true,false,true,phone"
        )
    });
    let customers = world.write("customers.csv", CUSTOMERS, &customers.collect::<Vec<_>>());
    for (month, of_new_host) in
        [(["2026-10-30", "2026-10-31"], 30), (["2026-11-01", "2026-11-02"], 600)]
    {
        let mut files = vec![customers.clone()];
        for day in month {
            let mut visits = Vec::new();
            for (number, id) in people.iter().enumerate() {
                let (chance, longest) = if number % 3 == 0 { (0.7, 25) } else { (0.15, 8) };
                for hour in [7, 10, 13, 16, 19, 22] {
                    let is_new = hour == 22 && number < of_new_host;
                    if is_new || random.f64() < chance {
                        let host = if is_new {
                            NEW_HOST
                        } else {
                            HOSTS[random.usize(..3).min(random.usize(..3))]
                        };
                        // Visits are longer in November.
                        let minutes = random.u32(1..=longest) + 3 * u32::from(day > "2026-11");
                        visits.push(web(
                            id,
                            &format!("{day}T{hour:02}:10:00Z"),
                            host,
                            60 * minutes,
                        ));
                    }
                }
            }
            files.push(world.write(&format!("web/{day}.csv"), WEB, &visits));
        }
        world.ingest_from(&files).unwrap();
    }
    product::write_templates(&world.instance.policy_dir()).unwrap();
    let policy = world.instance.policy_dir().join("policy.toml");
    generous(&policy);
    let text = std::fs::read_to_string(&policy).unwrap();
    std::fs::write(policy, text.replace("coverage = []", r#"coverage = ["AB", "M"]"#)).unwrap();
    world
});

/// The rows of a statement on a copy of a world, without intervals and with little noise.
pub fn nearly_exact(world: &World, sql: &str) -> Result<Vec<Vec<String>>> {
    nearly_exact_in(&with_little_noise(world), sql)
}

/// A copy of a world whose questions pay a high price.
pub fn with_little_noise(world: &World) -> Operator {
    let mut operator = Operator::copy(&world.instance).with_reserve("100");
    operator.policy.caps.rho = operator.policy.reserve.rho;
    operator.policy.questions.rho = "8".parse().unwrap();
    operator
}

/// The rows of a statement without intervals.
pub fn nearly_exact_in(operator: &Operator, sql: &str) -> Result<Vec<Vec<String>>> {
    operator.in_session(|session| {
        session.planner.intervals = false;
        Ok(session.answer(&session.decide(sql)?)?.rows.iter().flat_map(rows).collect())
    })
}
