//! Products and views of audiences from raw records to metrics, for groups of people whose days are known.

use std::fs;
use std::num::NonZeroU64;
use std::sync::LazyLock;

use planning::policy::Policy;
use planning::product::{self, edit::repriced};
use publication::{ALL, Publication, Word};
use query::{Database, QuerySession, SnapshotCache};
use reference::Geography;
use vault::{Snapshot, Vault};

use super::places::confined;
use super::replay::without_noise;
use super::wire::rows;
use super::world::{Operator, number_of, partner};
use crate::loading::{CELLS, CUSTOMERS, EVENTS, WEB, World, cell, event, web};

/// Sectors in the middle of large districts.
const HOME: &str = "SG19 2";
const WORK: &str = "MK44 2";
const SHOP: &str = "PE28 4";

/// Days and times in UTC, an hour behind the clock, each with a sector or a host.
type Records = &'static [(&'static str, &'static str)];

const AT_HOME: Records =
    &[("05T00:10", HOME), ("05T05:00", HOME), ("06T00:10", HOME), ("06T05:00", HOME)];
const AT_WORK: Records = &[("05T07:00", WORK), ("05T09:00", WORK)];
const AT_SHOP: Records = &[("05T10:00", SHOP), ("05T11:10", SHOP)];

/// 2,149 people: how many, their gender and year of birth, where they go on Monday, and their visits of ten minutes.
const GROUPS: [(usize, &str, Records, Records); 6] = [
    (600, "F,1980", AT_WORK, &[("05T07:10", "bbc.co.uk"), ("06T17:10", "bbc.co.uk")]),
    (400, "M,1995", AT_SHOP, &[("05T10:20", "amazon.co.uk"), ("06T17:10", "bbc.co.uk")]),
    (500, "F,1995", &[], &[("06T12:00", "amazon.co.uk")]),
    (300, "F,1980", AT_SHOP, &[("05T19:10", "theguardian.com")]),
    (300, "M,1980", AT_WORK, &[("05T19:10", "theguardian.com")]),
    (49, "F,1995", &[], &[("05T01:00", "amazon.co.uk"), ("05T02:00", "ebay.co.uk")]),
];

static WORLD: LazyLock<World> = LazyLock::new(|| {
    let world = World::new();
    let (mut customers, mut events, mut visits) = (Vec::new(), Vec::new(), Vec::new());
    let instant = |time: &str| format!("2026-10-{time}:00Z");
    for (group, (people, who, away, sites)) in GROUPS.into_iter().enumerate() {
        for id in (0..people).map(|it| format!("group-{group}-{it:06}")) {
            customers.push(format!(
                "{id},{id}-account,{who},{HOME}AA,consumer,2020-01-01,,true,false,true,phone"
            ));
            events.extend(AT_HOME.iter().chain(away).map(|it| event(&id, &instant(it.0), it.1)));
            visits.extend(sites.iter().map(|it| web(&id, &instant(it.0), it.1, 600)));
        }
    }
    world.write("customers.csv", CUSTOMERS, &customers);
    world.write("cells.csv", CELLS, &[HOME, WORK, SHOP].map(|it| cell(it, number_of(it), "", "")));
    world.write("events/1.csv", EVENTS, &events);
    world.write("web/1.csv", WEB, &visits);
    world.ingest_as("2026-10", Some("2026-10-05..2026-10-06")).unwrap();
    product::write_templates(&world.instance.policy_dir()).unwrap();
    world
});

/// The operator with one product, whose every price is ρ 0.02, after a change to its file.
fn operator(product: &str, change: impl Fn(String) -> String) -> error::Result<Operator> {
    let mut operator = Operator::copy(&WORLD.instance);
    let folder = operator.instance.policy_dir();
    product::write_preset(&folder, NonZeroU64::new(10).unwrap()).unwrap();
    let (main, file) = (folder.join("policy.toml"), format!("{product}.toml"));
    let text = fs::read_to_string(&main).unwrap();
    let head = text.split_once("\n[products]").unwrap().0;
    let head = head.replace("coverage = []", r#"coverage = ["SG", "MK", "PE"]"#);
    fs::write(main, format!("{head}\n[products]\n{product} = {file:?}\n")).unwrap();
    let text = repriced(product::named(product)?.template, &|_| "0.02".parse().ok());
    fs::write(folder.join(file), change(text)).unwrap();
    operator.policy = Policy::read(&operator.instance)?;
    operator.policy.questions.rho = "0.04".parse().unwrap();
    Ok(operator)
}

fn snapshot(operator: &Operator) -> Snapshot {
    Vault::open(&operator.instance).unwrap().snapshot("2026-10".parse().unwrap()).unwrap()
}

/// What a product publishes without noise.
fn published(product: &str, change: impl Fn(String) -> String) -> Publication {
    let operator = operator(product, change).unwrap();
    let snapshot = snapshot(&operator);
    without_noise(&operator.policy.plan(product, &snapshot, None).unwrap(), &snapshot)
}

/// Checks numbers by their name and labels, to 1 %; `None` must not be published.
fn check(of: &Publication, expected: &[(&str, Option<f64>)]) {
    let named = |name: &str, labels: &mut dyn Iterator<Item = &Word>| {
        labels.filter(|it| **it != ALL).fold(name.to_owned(), |all, it| format!("{all} {it}"))
    };
    let cells = of.sheet.rows.iter().flat_map(|row| {
        let sums = of.sheet.measures.iter().map(|it| it.name()).zip(row.sums.iter().copied());
        let counts = sums.chain([("people", row.people)]).map(|it| (it.0, it.1.map(Into::into)));
        let all = counts.chain([("index", row.shares.index)]);
        all.filter_map(|it| Some((named(it.0, &mut row.labels.iter()), it.1?)))
    });
    let metrics = of.metrics.rows.iter();
    let metrics = metrics
        .filter_map(|it| Some((named(&it.name, &mut it.labels.iter().map(|it| &it.1)), it.value?)));
    let all: Vec<(String, publication::Ratio)> = cells.chain(metrics).collect();
    for (name, expected) in expected {
        let found = all.iter().find(|it| it.0 == *name).map(|it| it.1);
        let is_right = match (found, expected) {
            (Some(it), Some(own)) => (it.value / own - 1.0).abs() < 0.01 && it.lo <= it.hi,
            (found, own) => found.is_none() && own.is_none(),
        };
        assert!(is_right, "{name}: {found:?}, not {expected:?}; {all:.2?}");
    }
}

fn with_lists(lists: &'static str) -> impl Fn(String) -> String {
    move |text| {
        let (head, rest) = text.split_once("\n[lists]").unwrap();
        format!("{head}\n[lists]\n{lists}\n{}", &rest[rest.find("\n\n").unwrap()..])
    }
}

const PAIRS: &str = "a = ['bbc.co.uk', 'amazon.co.uk']\nb = ['theguardian.com', 'ebay.co.uk']";

#[test]
fn use_is_that_of_the_known_groups() {
    check(
        &published("web_usage", |it| it),
        &[
            ("people bbc.co.uk", Some(1_000.0)),
            ("average_day bbc.co.uk", Some(800.0)),
            ("daily_reach bbc.co.uk", Some(800.0 / 2_149.0)),
            // So few people are clipped heavily in the sums of longer tables.
            ("visits_per_person News", Some(2_200.0 / 1_600.0)),
            ("minutes_per_person News", Some(22_000.0 / 1_600.0)),
            ("share_of_time News", Some(2_200.0 / 3_198.0)),
            ("grp News", Some(220_000.0 / 2_149.0)),
            ("people 06-10 News", Some(600.0)),
            ("people ebay.co.uk", None),
        ],
    );
}

#[test]
fn reach_is_that_of_the_known_groups() {
    check(
        &published("web_reach", |it| it),
        &[
            ("people bbc day 2026-10-05", Some(600.0)),
            ("people shopping day 2026-10-06", Some(500.0)),
            ("people shopping month to date 2026-10-05", Some(449.0)),
            ("people shopping month to date 2026-10-06", Some(949.0)),
            ("people shopping month to date 2026-10-07", None),
            ("people shopping month to date 2026-10-04", None),
            ("people bbc 2", Some(600.0)),
            ("people shopping 2", None),
            ("reach bbc 2", Some(600.0 / 2_149.0)),
            ("average_day bbc", Some(800.0)),
            ("visits_per_person bbc", Some(1.6)),
            ("composition bbc F+", Some(0.6)),
            ("index bbc F+", Some(60.0 * 2_149.0 / 1_449.0)),
            ("index any F+", Some(100.0)),
        ],
    );
}

#[test]
fn overlap_is_that_of_the_known_groups_and_never_of_the_forty_nine() {
    check(
        &published("web_overlap", with_lists(PAIRS)),
        &[
            ("duplication a bbc.co.uk amazon.co.uk", Some(400.0)),
            ("net_reach a", Some(1_549.0)),
            ("incremental a bbc.co.uk amazon.co.uk", Some(549.0)),
            ("cross_visiting_index a bbc.co.uk amazon.co.uk", Some(40.0 * 2_149.0 / 949.0)),
            ("audience b theguardian.com", Some(600.0)),
            ("audience b ebay.co.uk", None),
            ("duplication_share b theguardian.com ebay.co.uk", None),
        ],
    );
    // Everybody is in this list, so its reach would say so.
    let all = published("web_overlap", with_lists("a = ['News', 'Shopping']"));
    check(&all, &[("net_reach a", Some(2_149.0)), ("people any", None), ("reach a", None)]);
}

#[test]
fn places_and_sites_are_crossed_under_one_bound() {
    check(
        &published("place_web", |it| it),
        &[
            ("people PE28 Shopping", Some(400.0)),
            ("people any any", Some(2_149.0)),
            ("reach PE28 Shopping", Some(400.0 / 700.0)),
            ("composition PE28 Shopping", Some(400.0 / 949.0)),
            ("index PE28 Shopping", Some(40_000.0 / 700.0 * 2_149.0 / 949.0)),
            ("index any Shopping", Some(100.0)),
            // Everybody who stays in these places reads the news, and everybody stays at home.
            ("people MK44 News", None),
            ("people SG19 any", None),
        ],
    );
    let profile = ("index PE28 M+", Some(40_000.0 / 700.0 * 2_149.0 / 700.0));
    check(&published("profiles", |it| it), &[profile, ("index MK44 45-54", None)]);
}

#[test]
fn a_partner_of_some_places_sees_a_reach_only_if_its_base_lives_there() {
    let geography = Geography::built_in();
    let region = &geography.regions[usize::from(geography.sectors[number_of(HOME)].region)].code;
    let cases =
        [("profiles", "present_in", "PE28", false), ("web_audience", "region", region, true)];
    // Everybody lives in one region, whose cells would be hidden beside their totals.
    let by_region_alone = r#"
        product = "web_audience"
        purpose = "Media research"
        [[family]]
        rows = ["category"]
        contribution_bound = 20
        quality_rho = "0.02"
        delta = "1.5e-12"
        tables = [
          { name = "base_region", rows = false, by = ["region"], rho = "0.02" },
          { name = "category_region", by = ["region"], rho = "0.02" },
        ]"#;
    for (product, key, place, is_shown) in cases {
        let operator =
            operator(product, |text| if is_shown { by_region_alone.to_owned() } else { text })
                .unwrap();
        let run = operator.run();
        run.product(product, "2026-10".parse().unwrap()).unwrap();
        let sql = format!(
            "SELECT COUNT(people), COUNT(reach_of), COUNT(reach_hi) FROM {product} WHERE {key} = '{place}'"
        );
        let has_values = |partner| -> Vec<bool> {
            let cache = SnapshotCache::default();
            let session =
                QuerySession::open(&run, &cache, (Database::Released, None), partner).unwrap();
            let answer = session.answer(&session.decide(&sql).unwrap()).unwrap();
            answer.rows.iter().flat_map(rows).flatten().map(|count| count != "0").collect()
        };
        assert_eq!(has_values(partner()), [true; 3], "{product}");
        assert_eq!(has_values(confined(&[place])), [true, is_shown, is_shown], "{product}");
    }
}

#[test]
fn a_visit_is_located_only_during_a_stay() {
    let operator = operator("profiles", |it| it).unwrap();
    let ask = |rest: &str, expected: &[(&str, Option<f64>)]| {
        let sql = format!("SELECT COUNT(DISTINCT subscriber_id){rest}");
        let plan =
            operator.in_session(|it| it.decide(&sql).unwrap().plans().next().unwrap().clone());
        check(&without_noise(&plan, &snapshot(&operator)), expected);
    };
    ask(
        ", SUM(minutes) FROM located_visit WHERE area IN ('MK44', 'PE28') AND hour < 12 GROUP BY category",
        &[
            ("people News", Some(600.0)),
            ("people Shopping", Some(400.0)),
            ("minutes News", Some(6_000.0)),
        ],
    );
    ask(
        " FROM located_visit WHERE area = 'PE28' GROUP BY category",
        &[("people Shopping", Some(400.0)), ("people News", None)],
    );
    ask(
        " FROM stay_site WHERE area = 'PE28' AND day = DATE '2026-10-05' GROUP BY site",
        &[("people bbc.co.uk", Some(400.0)), ("people theguardian.com", Some(300.0))],
    );
    super::zones::add(&operator, "shop", SHOP, 7.0, None);
    super::zones::add(&operator, "county", HOME, 45.0, None);
    let around = [("people shop", Some(400.0)), ("people county", Some(949.0))];
    ask(" FROM stay_site WHERE category = 'Shopping' GROUP BY zone", &around);
    // The 500 who shop at 13:00 are at home, although their phones are silent.
    ask(" FROM located_visit WHERE category = 'Shopping' GROUP BY zone", &around);
    let during = [("people shop", Some(400.0)), ("people county", Some(449.0))];
    ask(" FROM located_visit WHERE category = 'Shopping' AND hour < 12 GROUP BY zone", &during);
    let refused = |sql: &str| operator.decide(sql).unwrap_err().to_string();
    assert!(refused("SELECT COUNT(*) FROM stay_site").contains("located_visit"));
    assert!(
        refused("SELECT COUNT(*) FROM visit JOIN stay USING (subscriber_id)").contains("stay_site")
    );
}

#[test]
fn metrics_are_published_with_the_release_and_read_by_sql() {
    let operator = operator("web_overlap", with_lists(PAIRS)).unwrap();
    let run = operator.run();
    let own = run.product("web_overlap", "2026-10".parse().unwrap()).unwrap().publication;
    assert_eq!(Publication::read(&own.path).unwrap().metrics, own.metrics);
    let page = fs::read_to_string(own.path.join("report.html")).unwrap();
    assert!(page.contains("Overlap in a") && page.contains("not comparable with panels"));
    let sql = "SELECT base FROM released.web_overlap_metrics WHERE metric = 'reach' AND list = 'a'";
    let decision = operator.in_session(|it| it.decide(sql).unwrap());
    assert!(decision.notes.iter().any(|it| it.contains("Do not compare them with panels")));
    let answer = operator.in_session(|it| it.answer(&decision).unwrap());
    let found: Vec<_> = answer.rows.iter().flat_map(rows).collect();
    assert_eq!(found, [["people who visited any listed site"]; 3]);
}

#[test]
fn each_product_draws_its_pictures() {
    for (product, titles) in [
        ("web_usage", &["Use by category", "Time of day by category"][..]),
        (
            "web_reach",
            &["Largest audiences by list", "Cumulative reach", "Index by gender and age"],
        ),
        ("place_web", &["Map of the index by category"]),
        ("profiles", &["Index by gender and age"]),
    ] {
        let operator = operator(product, |it| it).unwrap();
        let made = operator.run().product(product, "2026-10".parse().unwrap()).unwrap();
        let page = fs::read_to_string(made.publication.path.join("report.html")).unwrap();
        assert!(titles.iter().all(|it| page.contains(it)), "{product}");
    }
}

#[test]
fn a_wrong_list_is_refused_by_name_before_any_charge() {
    let refused = |lists, expected: &str| {
        let planned = operator("web_overlap", with_lists(lists))
            .and_then(|it| it.policy.plan("web_overlap", &snapshot(&it), None));
        let error = planned.unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    };
    refused("a = ['bbc.co.uk', 'amazon.co.ku']", "did you mean `amazon.co.uk`");
    refused("a = ['bbc.co.uk']", "list `a` has the wrong number of members: 1");
    refused("a = ['News', 'News']", "list `a` repeats `News`");
    let nested = "`bbc.co.uk` of list `a` and `News` of list `b` have a site in common";
    refused("a = ['bbc.co.uk', 'Shopping']\nb = ['Law', 'News']", nested);
    refused("any = ['bbc.co.uk', 'News']", "cannot be called `any`");
    refused("", "names 0 lists");
}

publication::with_additions! {
    #[test]
    fn a_page_ranks_each_pair_once_and_no_audience_that_another_product_gives() {
        let page = |product: &str| {
            let of_audiences = operator("web_audience", |text| text).unwrap().policy.products;
            let mut operator = operator(product, |text| text).unwrap();
            operator.policy.products.extend(of_audiences);
            let made = operator.run().product(product, "2026-10".parse().unwrap()).unwrap();
            fs::read_to_string(made.publication.path.join("report.html")).unwrap()
        };
        assert!(!page("web_profiles").contains("Largest audiences by site"));
        let of_pairs = page("web_cross_visit");
        let pairs = ["amazon.co.uk and bbc.co.uk", "bbc.co.uk and amazon.co.uk"];
        assert_eq!(pairs.map(|pair| of_pairs.contains(pair)), [true, false]);
    }

    #[test]
    fn a_pair_of_sites_has_one_figure_in_both_orders_and_none_under_the_quorum() {
        let expected = [
            ("people bbc.co.uk bbc.co.uk", Some(1_000.0)),
            ("people bbc.co.uk amazon.co.uk", Some(400.0)),
            ("people amazon.co.uk bbc.co.uk", Some(400.0)),
            ("people bbc.co.uk theguardian.com", None),
            ("people amazon.co.uk ebay.co.uk", None),
        ];
        check(&published("web_cross_visit", |text| text), &expected);
    }

    #[test]
    fn an_owner_has_its_own_audience_unless_that_would_tell_of_its_one_brand() {
        let without_others = |text: String| {
            let parts: Vec<&str> = text.split("[[family]]").collect();
            [parts[0], parts[2]].join("[[family]]")
        };
        check(&published("web_profiles", without_others), &[("people Amazon", Some(949.0))]);
        let beside_sites = [("people amazon.co.uk", Some(949.0)), ("people Amazon", None)];
        check(&published("web_profiles", |text| text), &beside_sites);
    }
}
