//! Messages refer to this operator and this statement.

use std::fs;

use engine::run::{Partner, Program, Run, read_ledger};
use planning::policy::{Policy, explain};
use planning::product;
use query::{Database, QuerySession, SnapshotCache};

use super::super::loading::{CELLS, CUSTOMERS, EVENTS, WEB, World, adult, event, web};
use super::wire::rows;
use super::world::Operator;

const ZONES: &str = "id,level,name,parent,lad,latitude,longitude";

/// An operator in Spain with a list of its own: two provinces, three days of October.
fn spain() -> World {
    let mut world = World::new();
    let settings = world.instance.root.join("quorate.toml");
    let british = fs::read_to_string(&settings).unwrap();
    fs::write(
        settings,
        british.replace("\"GB\"", "\"ES\"").replace("Europe/London", "Europe/Madrid"),
    )
    .unwrap();
    world.instance = vault::instance::Instance::open(&world.instance.root).unwrap();
    let zones = [
        "ES,country,España,,,,",
        "13,region,Comunidad de Madrid,ES,,,",
        "08,region,Castilla-La Mancha,ES,,,",
        "P28,area,Madrid,13,,,",
        "P45,area,Toledo,08,,,",
        "28079,district,Madrid ciudad,P28,,,",
        "45168,district,Toledo ciudad,P45,,,",
        "28001,sector,,28079,,40.42,-3.68",
        "45001,sector,,45168,,39.86,-4.02",
    ];
    world.map("zones", "geometry = \"geometry\"\n", "");
    world.map("zones", "lad = \"lad\"\n", "");
    world.write("zones.csv", ZONES, &zones.map(str::to_owned));
    let place = [("28001", "40.42,-3.68"), ("45001", "39.86,-4.02")];
    world.write("cells.csv", CELLS, &place.map(|(id, at)| format!("{id},{at},4g,2020-01-01,")));
    let ids: Vec<String> = (0..3_000).map(|it| format!("es-{it:06}")).collect();
    let home = |at: usize| if at.is_multiple_of(3) { "45001" } else { "28001" };
    let customer = |(at, id): (usize, &String)| {
        format!("{id},{id}-account,F,1980,{},consumer,2020-01-01,,true,false,true,phone", home(at))
    };
    world.write(
        "customers.csv",
        CUSTOMERS,
        &ids.iter().enumerate().map(customer).collect::<Vec<_>>(),
    );
    let seen = |(at, id): (usize, &String)| event(id, "2026-10-05T07:10:00Z", home(at));
    world.write(
        "events/2026-10-05.csv",
        EVENTS,
        &ids.iter().enumerate().map(seen).collect::<Vec<_>>(),
    );
    let visit = |id: &String| web(id, "2026-10-05T07:10:00Z", "www.bbc.co.uk", 570);
    world.write("web/2026-10-05.csv", WEB, &ids.iter().map(visit).collect::<Vec<_>>());
    world.ingest().unwrap();
    product::write_templates(&world.instance.policy_dir()).unwrap();
    world
}

/// Words of Great Britain, which nobody in Spain has heard of.
const ELSEWHERE: [&str; 8] =
    ["Britain", "postcode", "ONS", "England", "Scotland", "'AB", "AB10", "London"];

fn assert_own(what: &str, text: &str) {
    for word in ELSEWHERE {
        assert!(!text.contains(word), "{what} says {word}:\n{text}");
    }
}

#[test]
fn everything_that_is_said_to_an_operator_elsewhere_is_about_its_own_places() {
    let world = spain();
    let policy = Policy::read(&world.instance).unwrap();
    let explained = explain(&policy, "2026-10".parse().unwrap()).unwrap();
    assert!(explained.contains("Covered: all of España."), "{explained}");
    assert_own("policy explain", &explained);
    let run = Run::new(&world.instance, &policy, Program { name: "test", digest: "test" }).unwrap();
    for product in ["residents", "presence"] {
        let released = run.product(product, "2026-10".parse().unwrap()).unwrap().publication;
        for file in fs::read_dir(&released.path).unwrap().flatten() {
            let text = String::from_utf8_lossy(&fs::read(file.path()).unwrap()).into_owned();
            // What is in scripts and styles is not read by people.
            let text = text.split("<style>").next().unwrap_or_default().to_owned()
                + text.split("<body>").nth(1).unwrap_or_default();
            let text = text.split("<script>").next().unwrap_or_default().to_owned();
            assert_own(&file.path().display().to_string(), &text);
        }
        let page = fs::read_to_string(released.path.join("report.html")).unwrap();
        assert!(
            page.contains("Madrid ciudad") && page.contains("Figures by district."),
            "{product}"
        );
    }
    let session = QuerySession::open(
        &run,
        &SnapshotCache::default(),
        (Database::Protected, None),
        Partner::operator(),
    )
    .unwrap();
    let by_area = "SELECT area, COUNT(DISTINCT subscriber_id) FROM subscriber GROUP BY area";
    let twice = session.decide(&format!("{by_area} UNION ALL {by_area}")).unwrap().notes;
    assert_eq!(twice.len(), 1, "what is published already is told once: {twice:?}");
    assert!(twice[0].contains("released.residents WHERE level = 'area'"), "{twice:?}");
    for table in session.planner.described().unwrap() {
        assert_own(&table.name, &format!("{} {:?}", table.summary, table.comments));
    }
    let ask = |sql: &str| -> Vec<Vec<String>> {
        let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
        answer.rows.iter().flat_map(rows).collect()
    };
    let named = "SELECT r.area, d.name, people > 500 FROM released.residents r JOIN dim_area d ON d.area = r.area \
                 WHERE r.level = 'area' AND people IS NOT NULL ORDER BY 1";
    assert_eq!(ask(named), [["P28", "Madrid", "true"], ["P45", "Toledo", "true"]]);
    for sql in [
        "SELECT COUNT(*) FROM subscriber WHERE region = 'Cataluña'",
        "SELECT COUNT(*) FROM presence WHERE day = 'Monday'",
        "SELECT COUNT(*) FROM presence WHERE hour = 'late'",
        "SELECT * FROM subscriber",
        "SELECT COUNT(*) FROM subscriber WHERE sector = '28%'",
    ] {
        let refused = session.decide(sql).err().unwrap().to_string();
        assert_own(sql, &refused);
        assert!(!refused.contains("visit") && !refused.contains("bbc"), "{refused}");
    }
    let refused =
        session.decide("SELECT COUNT(*) FROM subscriber WHERE area = 'Toledo'").err().unwrap();
    let way = "do: write  SELECT COUNT(*) FROM subscriber WHERE area = 'P45'";
    assert!(refused.to_string().contains(way), "{refused}");
    let refused =
        session.decide("SELECT lad, COUNT(*) FROM subscriber GROUP BY lad").err().unwrap();
    assert!(refused.to_string().contains("`lad` has no value"), "{refused}");
}

/// What the last line of a refusal is.
#[test]
fn hints_are_made_of_what_was_written() {
    Operator::fresh().in_session(|session| {
        for (sql, way) in [
            (
                "SELECT distrct, COUNT(*) FROM subscriber GROUP BY distrct",
                "write  SELECT district, COUNT(*) FROM subscriber GROUP BY district",
            ),
            (
                "SELECT SUM(minutes) FROM presence",
                "`visit` has the column `minutes`: use that view, or remove the column",
            ),
            (
                "SELECT gendre, COUNT(*) FROM visit GROUP BY gendre",
                "`subscriber` has the column `gender`: JOIN subscriber USING (subscriber_id), or remove the column",
            ),
            (
                "SELECT COUNT(*) FROM presence WHERE hour = '08:00'",
                "write  SELECT COUNT(*) FROM presence WHERE hour = 8",
            ),
            (
                "SELECT COUNT(*) FROM visit WHERE site = 'bbc.co.uc'",
                "write  SELECT COUNT(*) FROM visit WHERE site = 'bbc.co.uk'",
            ),
            (
                "SELECT COUNT(*) FROM subscriber WHERE sector = $1",
                "bind a value, or write it into the statement",
            ),
            ("SELECT COUNT(*) FROM presense", "write  SELECT COUNT(*) FROM presence"),
            ("SELECT medain(minutes) FROM visit", "write `median` instead of `medain`"),
            (
                "SELECT COUNT(*) FROM subscriber WHERE region = 'London'",
                "write  SELECT COUNT(*) FROM subscriber WHERE region = 'E12000007'",
            ),
        ] {
            let refused = session.decide(sql).err().unwrap_or_else(|| panic!("{sql}")).to_string();
            assert_eq!(refused.lines().last().unwrap().trim(), format!("do: {way}"), "{refused}");
        }
    });
}

#[test]
fn headings_are_those_of_postgresql() {
    Operator::fresh().in_session(|session| {
        let columns = |sql: &str| -> Vec<String> {
            let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
            answer.schema.fields().iter().map(|it| it.name().clone()).collect()
        };
        assert_eq!(
            columns("SELECT hour, COUNT(DISTINCT subscriber_id), AVG(minutes) FROM visit GROUP BY hour ORDER BY count"),
            ["hour", "count", "avg", "count_lo", "count_hi", "avg_lo", "avg_hi"]
        );
        assert_eq!(columns("SELECT 1 + COUNT(*), COUNT(*)::text FROM visit"), ["?column?", "count"]);
        assert_eq!(columns("SELECT count * 2 AS twice FROM (SELECT COUNT(*) FROM visit) v"), ["twice"]);
        let twice = "SELECT COUNT(*), COUNT(DISTINCT subscriber_id) FROM visit";
        assert_eq!(columns(twice)[..2], ["count", "count_2"]);
        // A join of two answers: each number has its own interval.
        let on = |hour: u8| format!("SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE hour = {hour}");
        let of = format!("({}) a CROSS JOIN ({}) b", on(7), on(8));
        assert_eq!(
            columns(&format!("SELECT a.n, b.n FROM {of}")),
            ["n", "n_2", "n_lo", "n_hi", "n_2_lo", "n_2_hi"]
        );
        assert_eq!(columns(&format!("SELECT a.n - b.n AS more, b.n FROM {of}")), ["more", "n", "n_lo", "n_hi"]);
    });
}

/// A few among so few people could have much.
#[test]
fn what_clipping_may_take_of_sums_is_said_beside_them() {
    Operator::fresh().in_session(|session| {
        let sql = "SELECT gender, SUM(minutes) FROM visit JOIN subscriber USING (subscriber_id) GROUP BY gender";
        let explained = session.explain(&session.decide(sql).unwrap()).unwrap();
        assert!(explained.contains("published if at least 338 × B"), "{explained}");
        let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
        let reasons = answer.paid[0].notes.join("\n").replace(',', "");
        // As the noise is.
        let told = ["are weighted down; this removes", "sums of minutes are NULL, and so are their averages: one person"];
        assert!(told.iter().any(|it| reasons.contains(&it.replace(',', ""))), "{reasons}");
    });
}

#[test]
fn an_answer_that_is_extended_is_named_before_and_after() {
    Operator::fresh().in_session(|session| {
        let told = |numbers: &str| {
            let decision =
                session.decide(&format!("SELECT hour, {numbers} FROM visit GROUP BY hour"));
            let decision = decision.unwrap();
            let explained = session.explain(&decision).unwrap();
            (explained, session.answer(&decision).unwrap().paid[0].notes.join("\n"))
        };
        let extended = "their people are those of question-";
        assert!(!told("COUNT(DISTINCT subscriber_id), COUNT(*)").1.contains(extended));
        let (before, after) = told("AVG(minutes)");
        assert!(
            before.contains("cost rho 0.0005, delta 0, for the new aggregates only"),
            "{before}"
        );
        assert!(after.contains(extended), "{after}");
        assert!(!told("COUNT(*)").1.contains(extended), "what stands is not measured again");
    });
}

#[test]
fn a_hint_is_about_the_same_place_site_or_group_or_there_is_none() {
    Operator::fresh().in_session(|session| {
        let told = |sql: &str| session.decide(sql).err().unwrap().to_string();
        let people = |of: &str, condition: &str| {
            told(&format!("SELECT COUNT(DISTINCT subscriber_id) FROM {of} WHERE {condition}"))
        };
        for (of, condition, hint) in [
            ("presence", "area = 'AB10 1'", "'AB10' is close to it"),
            ("presence", "area = 'AB'", "JOIN dim_area USING (area) WHERE parent = 'AB'"),
            ("subscriber", "sector = 'AB10'", "write  district = 'AB10'"),
            ("subscriber", "gender = 'f'", "gender = 'F'"),
            ("visit", "site = 'bbc.com'", "site = 'bbc.co.uk'"),
        ] {
            let told = people(of, condition);
            assert!(told.contains(hint), "{condition}: {told}");
        }
        for (of, condition) in [("subscriber", "age_band = '18-34'"), ("visit", "site = 'ebaz.com'")] {
            let told = people(of, condition);
            assert!(!told.contains("write  SELECT"), "{condition}: {told}");
        }
        let nobody = "SELECT COUNT(DISTINCT subscriber_id) FROM visit WHERE site = 'bbc.co.uk' AND site = 'gov.uk'";
        let notes = session.decide(nobody).unwrap().notes.join(" ");
        assert!(notes.contains("the conditions exclude each other"), "{notes}");
    });
}

#[test]
fn place_error_is_said_beside_the_answer() {
    Operator::fresh().in_session(|session| {
        let told = |sql: &str, words: &str| {
            let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
            answer.paid[0].notes.iter().filter(|it| it.contains(words)).count()
        };
        let people = "COUNT(DISTINCT subscriber_id) FROM presence";
        assert_eq!(told(&format!("SELECT {people}"), "mast"), 0);
        assert_eq!(told(&format!("SELECT {people} WHERE area = 'M1'"), "mast"), 1);
        assert_eq!(told(&format!("SELECT area, {people} GROUP BY area"), "mast"), 1);
        assert_eq!(told(&format!("SELECT {people} WHERE area = 'AB10'"), "mast"), 1);
    });
}

#[test]
fn a_result_has_intervals_or_says_that_it_has_none() {
    let of =
        |gender: &str| format!("SELECT COUNT(*) AS n FROM subscriber WHERE gender = '{gender}'");
    let (women, men) = (of("F"), of("M"));
    Operator::fresh().in_session(|session| {
        let ask = |sql: &str| {
            let decision = session.decide(sql).unwrap();
            let mut all: Vec<_> =
                session.answer(&decision).unwrap().rows.iter().flat_map(rows).collect();
            all.sort();
            (all, decision.notes.iter().any(|it| it == query::NO_INTERVALS))
        };
        let both = (vec![ask(&men).0.remove(0), ask(&women).0.remove(0)], false);
        assert_eq!(both.0[0].len(), 3);
        assert_eq!(ask(&format!("{women} UNION ALL {men} ORDER BY n")), both);
        assert_eq!(ask(&format!("SELECT n FROM ({women} UNION ALL {men}) q")), both);
        let distinct = format!("{women} UNION {men}");
        assert_eq!(ask(&distinct.replace("AS n", "AS n, lo(COUNT(*)), hi(COUNT(*))")), both);
        assert_eq!(
            ask(&format!("SELECT n, rank() OVER (ORDER BY n) FROM ({men}) q")).0[0].len(),
            4
        );
        for sql in
            [distinct, format!("{men} UNION ALL SELECT 1"), format!("SELECT n * 2 FROM ({men}) q")]
        {
            let (all, is_said) = ask(&sql);
            assert!(is_said && all[0].len() == 1, "{sql}");
        }
    });
}

#[test]
fn the_only_site_of_a_category_is_one_question_in_every_wording() {
    let world = World::new();
    let list = "site,category\na.example,Alone\nb.example,Pair\nc.example,Pair\n";
    fs::write(world.instance.mapping_dir().join("sites.csv"), list).unwrap();
    let sites = "[sites]\nlist = \"sites.csv\"\nkey = \"site\"\nlabel = \"site\"\ncategory = \"category\"\n\
                 none_sensitive = \"a test\"\n\n[columns]";
    world.map("web", "[columns]", sites);
    let ids: Vec<String> = (0..600).map(|it| format!("one-{it:06}")).collect();
    world.write("customers.csv", CUSTOMERS, &ids.iter().map(|it| adult(it)).collect::<Vec<_>>());
    let visit = |id: &String| web(id, "2026-10-05T07:10:00Z", "a.example", 60);
    world.write("web/2026-10-05.csv", WEB, &ids.iter().map(visit).collect::<Vec<_>>());
    world.ingest().unwrap();
    product::write_templates(&world.instance.policy_dir()).unwrap();
    let operator = Operator::copy(&world.instance);
    operator.in_session(|session| {
        for condition in ["site = 'a.example'", "category = 'Alone'", "category <> 'Pair'"] {
            for groups in ["GROUP BY site", "GROUP BY category", ""] {
                let sql = format!(
                    "SELECT COUNT(DISTINCT subscriber_id) FROM visit WHERE {condition} {groups}"
                );
                session.answer(&session.decide(&sql).unwrap()).unwrap();
                assert_eq!(read_ledger(&operator.instance).unwrap().charges().len(), 1, "{sql}");
            }
        }
    });
}

#[test]
fn a_hint_names_no_column_that_the_statement_cannot_have() {
    let operator = Operator::fresh();
    let told = |sql: &str| {
        operator.in_session(|session| {
            session.decide(sql).map_or_else(|it| it.to_string(), |it| it.notes.concat())
        })
    };
    for (sql, wanted, unwanted) in [
        ("SELECT SUM(minutes * 5) FROM visit", "SUM(minutes)", "joined by AND"),
        ("SELECT COUNT(*) FROM subscriber WHERE gender IS NULL", "unknown gender is 'X'", "site"),
        (
            "SELECT COUNT(*) FROM subscriber WHERE area = 'BL' AND district = 'AB10'",
            "exclude each other",
            "hour",
        ),
        ("SELECT COUNT(*) FROM visit WHERE hour >= 22 AND hour <= 5", "across midnight", "site"),
        (
            "SELECT COUNT(*) FROM presence a JOIN presence b USING (subscriber_id)",
            "subscriber_id IN",
            "site IN",
        ),
        ("SELECT DISTINCT area FROM presence", "COUNT(DISTINCT subscriber_id)", "SUM"),
    ] {
        let told = told(sql);
        assert!(told.contains(wanted) && !told.contains(unwanted), "{sql}: {told}");
    }
}
