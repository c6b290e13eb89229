//! Web figures from raw files to answers: with ranges, without consent, and across a change of the list of sites.

use std::fs;
use std::num::NonZeroU64;

use planning::product;
use publication::{Manifest, VisitRule, WebMethod};
use query::QuerySession;

use super::super::loading::{CUSTOMERS, WEB, World, postcode, web};
use super::wire::rows;
use super::world::Operator;

const PEOPLE: &str = "SELECT COUNT(DISTINCT subscriber_id) FROM visit";

/// Loads a day of 4,000 customers among 8,000 adults. All use two sites; a quarter of the young and three quarters of the old consented.
fn load(world: &World, day: &str) {
    load_with(world, day, 0);
}

/// The same with further customers, who have no address.
fn load_with(world: &World, day: &str, without_address: usize) {
    let ids: Vec<String> =
        (0..4_000 + without_address).map(|number| format!("one-{number:06}")).collect();
    let customer = |(number, id): (usize, &String)| {
        let (born, consent) =
            if number < 2_000 { (1995, number % 4 == 0) } else { (1955, number % 4 > 0) };
        format!(
            "{id},{id}-account,F,{born},{},consumer,2020-01-01,,true,false,{consent},phone",
            if number < 4_000 { postcode(0) } else { String::new() }
        )
    };
    let uses = [(10, "www.bbc.co.uk"), (11, "api.new-app.example")];
    let records = ids
        .iter()
        .flat_map(|id| uses.map(|(hour, host)| web(id, &format!("{day}T{hour}:00:00Z"), host, 60)));
    let census = ["AB10 1,8000,,".to_owned()];
    let files = [
        world.write(
            "customers.csv",
            CUSTOMERS,
            &ids.iter().enumerate().map(customer).collect::<Vec<_>>(),
        ),
        world.write("population.csv", "zone,people,gender,age_band", &census),
        world.write(&format!("web/{day}.csv"), WEB, &records.collect::<Vec<_>>()),
    ];
    world.ingest_from(&files).unwrap();
}

/// An operator with a day of October, and prices at which noise hardly matters.
fn october() -> (World, Operator) {
    october_with(0)
}

fn october_with(without_address: usize) -> (World, Operator) {
    let mut world = World::new();
    load_with(&world, "2026-10-05", without_address);
    let folder = world.instance.policy_dir();
    product::write_preset(&folder, NonZeroU64::new(10).unwrap()).unwrap();
    let main = fs::read_to_string(folder.join("policy.toml")).unwrap();
    let mut main =
        main.split_once("\n[products]").unwrap().0.replace("coverage = []", "coverage = [\"AB\"]");
    main += "\n[products]\nresidents = \"residents.toml\"\nweb_audience = \"web_audience.toml\"\n";
    fs::write(folder.join("policy.toml"), main).unwrap();
    for (name, family) in [
        (
            "residents",
            "rows = []\ncontribution_bound = 1\nquality_rho = \"0.2\"\ntables = [{ name = \"sector\", by = [\"sector\"], rho = \"0.05\" }, { name = \"sector_age\", by = [\"sector\", \"age_band\"], rho = \"0.1\" }]",
        ),
        (
            "web_audience",
            "rows = [\"site\"]\ncontribution_bound = 2\ntables = [{ name = \"site\", rho = \"0.05\" }]",
        ),
    ] {
        let text = format!(
            "product = \"{name}\"\npurpose = \"A test\"\n[[family]]\ndelta = \"1e-12\"\n{family}\n"
        );
        fs::write(folder.join(format!("{name}.toml")), text).unwrap();
    }
    let mut operator = Operator::copy(&world.instance);
    operator.policy.questions.rho = "0.008".parse().unwrap();
    world.instance = operator.instance.clone();
    (world, operator)
}

fn release(operator: &Operator, product: &str, month: &str) -> Manifest {
    let mut run = operator.run();
    run.partial = true;
    run.product(product, month.parse().unwrap()).unwrap().publication.manifest
}

/// The first figure of an answer, with its two bounds.
fn ask(session: &QuerySession<'_>, sql: &str) -> [u64; 3] {
    let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
    let first = answer.rows.iter().flat_map(rows).next().unwrap();
    [0, 1, 2].map(|column| first[column].parse().unwrap())
}

#[test]
fn web_figures_have_ranges_and_those_who_consented_stand_for_all_adults() {
    let (_world, operator) = october();
    release(&operator, "residents", "2026-10");
    operator.in_session(|session| {
        let [value, lo, hi] = ask(session, PEOPLE);
        session.ranges = true;
        let [_, least, most] = ask(session, PEOPLE);
        assert!(
            value.abs_diff(2_000) < 100 && least + 400 < lo && hi + 200 < most,
            "{least} {value} {most}"
        );
        session.weighted = true;
        // Each tolerance is over six standard deviations.
        for (sql, adults) in [
            (PEOPLE.to_owned(), 8_000),
            (
                format!("{PEOPLE} JOIN subscriber USING (subscriber_id) WHERE age_band = '25-34'"),
                4_000,
            ),
            (
                format!("{PEOPLE} JOIN subscriber USING (subscriber_id) WHERE age_band = '65-74'"),
                4_000,
            ),
            (PEOPLE.replace("visit", "subscriber"), 8_000),
        ] {
            let [found, ..] = ask(session, &sql);
            assert!(found.abs_diff(adults) < 800, "{sql}: {found}");
        }
    });
}

#[test]
fn a_new_list_counts_from_the_next_month_and_changes_no_earlier_plan() {
    let (world, operator) = october();
    let before = release(&operator, "web_audience", "2026-10");
    let plans = |operator: &Operator| {
        ["GROUP BY site", "AND site <> 'itv.com'", "GROUP BY site = 'bbc.co.uk'"].map(|rest| {
            let sql = format!("{PEOPLE} WHERE day = DATE '2026-10-05' {rest}");
            operator.in_session(|session| {
                session.decide(&sql).unwrap().plans().next().unwrap().hash().unwrap()
            })
        })
    };
    let earlier_plans = plans(&operator);

    let line = "new.example,Shopping,false,new-app.example".to_owned();
    let added = world.write("more.csv", "site,category,sensitive,hosts", &[line]);
    ingest::sites::update(&world.instance, Some(&added)).unwrap();
    load(&world, "2026-11-05");

    assert_eq!(plans(&operator), earlier_plans);
    let after = release(&operator, "web_audience", "2026-11");
    let method = WebMethod::of(&after).unwrap();
    assert_eq!((method.version, method.rule, after.method.get()), (2, VisitRule::Bursts, 2));
    assert!(after.counts_other_visits(&before));
    operator.in_session(|session| {
        let new_site = format!("{PEOPLE} WHERE site = 'new.example'");
        assert!(ask(session, &new_site)[0].abs_diff(2_000) < 100);
        let refusal =
            session.decide(&format!("{new_site} AND day = DATE '2026-10-05'")).err().unwrap();
        assert!(
            refusal.to_string().contains("was not on the list of sites in 2026-10"),
            "{refusal}"
        );
        assert_eq!(refusal.reason(), Some(error::Reason::OtherListOfSites));
        let unloaded = session.decide(&format!("{PEOPLE} WHERE day = DATE '2026-10-30'"));
        assert_eq!(unloaded.err().unwrap().reason(), Some(error::Reason::NotLoaded));
        let trend = format!(
            "{PEOPLE} WHERE site = 'bbc.co.uk' AND day IN ('2026-10-05', '2026-11-05') GROUP BY day"
        );
        assert!(session.decide(&trend).unwrap().notes.iter().any(|note| note.contains("no trend")));
        assert!(ask(session, &trend)[0].abs_diff(2_000) < 150);
    });
}

#[test]
fn a_total_of_adults_follows_from_a_stored_answer_by_home_that_has_customers_without_one() {
    let (_world, operator) = october_with(1_000);
    release(&operator, "residents", "2026-10");
    operator.in_session(|session| {
        let by_home = "SELECT region, COUNT(DISTINCT subscriber_id) FROM visit \
            JOIN subscriber USING (subscriber_id) GROUP BY region";
        let stored = session.answer(&session.decide(by_home).unwrap()).unwrap();
        assert_eq!(stored.rows.iter().flat_map(rows).count(), 2);
        session.weighted = true;
        let total = session.answer(&session.decide(PEOPLE).unwrap()).unwrap();
        assert_eq!(total.paid[0].charged, privacy::Budget::ZERO);
        let [adults, ..] = ask(session, PEOPLE);
        assert!(adults.abs_diff(8_000) < 1_200, "{adults}");
    });
}
