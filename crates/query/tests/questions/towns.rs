//! 3,000 seeded people who travel between three towns and read three sites, on the last two days of October and the first
//! three of November. Local time is UTC on these days.

use std::sync::LazyLock;

use ingest::own_zones::{self, Adding};
use planning::product;
use reference::{Geography, Shape};

use super::stays::{HOME, SHOP, WORK};
use super::world::{generous, number_of};
use crate::loading::{CELLS, CUSTOMERS, EVENTS, WEB, World, cell, event, web};

const SECTORS: [&str; 3] = [HOME, WORK, SHOP];
const HOSTS: [&str; 3] = ["www.bbc.co.uk", "www.theregister.co.uk", "www.itpro.co.uk"];

pub static TOWNS: LazyLock<World> = LazyLock::new(|| {
    let (world, mut random) = (World::new(), fastrand::Rng::with_seed(62));
    // Shares of 5, 3 and 1 in 9, so that no two groups have the same size.
    let mut skewed = || random.usize(..3).min(random.usize(..3));
    let people: Vec<_> = (0..3_000).map(|it| (format!("town-{it:06}"), skewed())).collect();
    let customers = people.iter().map(|(id, home)| {
        let (gender, born, home) =
            (["F", "M", "M"][skewed()], [1975, 1995, 1955][skewed()], SECTORS[*home]);
        format!(
            "{id},{id}-account,{gender},{born},{home}AA,consumer,2020-01-01,,true,false,true,phone"
        )
    });
    let customers = world.write("customers.csv", CUSTOMERS, &customers.collect::<Vec<_>>());
    let cells = world.write("cells.csv", CELLS, &SECTORS.map(|it| cell(it, number_of(it), "", "")));
    for month in [&["2026-10-30", "2026-10-31"][..], &["2026-11-01", "2026-11-02", "2026-11-03"]] {
        let mut files = vec![customers.clone(), cells.clone()];
        for (number, day) in month.iter().enumerate() {
            let (mut events, mut visits) = (Vec::new(), Vec::new());
            let at = |hour: usize| format!("{day}T{hour:02}:10:00Z");
            for (id, home) in &people {
                if skewed() == number {
                    let (hour, goal) = (7 + 4 * skewed(), (home + 1 + skewed() % 2) % 3);
                    let seen =
                        [(hour - 3, *home), (hour - 1, *home), (hour, goal), (hour + 2, goal)];
                    events.extend(seen.map(|it| event(id, &at(it.0), SECTORS[it.1])));
                    visits.extend(
                        [hour - 2, hour + 1].map(|it| web(id, &at(it), HOSTS[skewed()], 570)),
                    );
                }
            }
            files.push(world.write(&format!("events/{day}.csv"), EVENTS, &events));
            files.push(world.write(&format!("web/{day}.csv"), WEB, &visits));
        }
        world.ingest_from(&files).unwrap();
    }
    // No two days have the same size either, which a real feed's would.
    for class in ["events", "web"] {
        let days = "2026-10-30..2026-11-03".parse().unwrap();
        vault::decide_days(&world.instance, days, Some(class), vault::day_checks::Decision::Accept)
            .unwrap();
    }
    product::write_templates(&world.instance.policy_dir()).unwrap();
    let policy = world.instance.policy_dir().join("policy.toml");
    generous(&policy);
    let text = std::fs::read_to_string(&policy).unwrap();
    std::fs::write(policy, text.replace("coverage = []", r#"coverage = ["SG", "MK", "PE"]"#))
        .unwrap();
    let middle = &Geography::built_in().sectors[number_of(HOME)];
    let zone = ("county".to_owned(), Shape::circle((middle.lat, middle.lon), 60_000.0).unwrap());
    own_zones::add(&world.instance, &[zone], Adding { snaps: true, ..Adding::default() }).unwrap();
    world
});
