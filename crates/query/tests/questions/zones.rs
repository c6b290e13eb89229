//! Own zones from shapes to answers and releases, for the groups of `stays`.

use engine::run::{Partner, Party, Who};
use ingest::own_zones::{self, Adding};
use planning::policy::Policy;
use query::{Database, QuerySession, SnapshotCache};
use reference::{Geography, Shape};

use super::stays::{HOME, SHOP, WORK, check, operator};
use super::world::{Operator, number_of};

/// Adds a circle around a sector. One of 7 km holds the tile of a mast there; one of 45 km holds all three masts.
pub(super) fn add(
    operator: &Operator,
    name: &str,
    sector: &str,
    km: f64,
    partner: Option<&Partner>,
) {
    let centre = &Geography::built_in().sectors[number_of(sector)];
    let circle = Shape::circle((centre.lat, centre.lon), 1_000.0 * km).unwrap();
    let how = Adding { partner, snaps: true, is_dry_run: false };
    own_zones::add(&operator.instance, &[(name.to_owned(), circle)], how).unwrap();
}

fn with_zones() -> Operator {
    let operator = operator();
    add(&operator, "shop", SHOP, 7.0, None);
    add(&operator, "office", WORK, 7.0, None);
    add(&operator, "county", HOME, 45.0, None);
    operator
}

#[test]
fn a_person_counts_in_each_zone_that_overlaps_and_once_in_their_union() {
    let operator = with_zones();
    let people = |columns: &str, from: &str, expected: &[(&str, f64)]| {
        let sql = format!(
            "SELECT {columns}, COUNT(DISTINCT subscriber_id) FROM {from} GROUP BY {columns}"
        );
        check(&operator, &sql, expected, 40.0);
    };
    let all = [("county|resident", 749.0), ("office|worker", 400.0), ("shop|visitor", 349.0)];
    people("zone, segment", "zone_presence", &all);
    // The 49 of the evening are hidden.
    people("daypart", "zone_presence WHERE zone = 'shop'", &[("10-16", 300.0)]);
    people("from_area", "trip WHERE to_zone = 'shop' AND daypart = '10-16'", &[("SG19", 300.0)]);
    let flows = [("county|county", 749.0), ("county|office", 400.0), ("county|shop", 349.0)];
    let back = [("office|county", 400.0), ("shop|county", 349.0)];
    people("from_zone, to_zone", "trip", &[&flows[..], &back].concat());
    let trips = "SELECT SUM(observed) FROM trip WHERE to_zone IN ('office', 'county') AND daypart = '06-10'";
    check(&operator, trips, &[("", 800.0)], 150.0);
    let both = "SELECT COUNT(*) FROM trip WHERE to_zone = 'shop' GROUP BY to_area";
    assert!(operator.decide(both).unwrap_err().to_string().contains("the same place"));
}

#[test]
fn a_partner_knows_only_of_its_own_zones_and_a_new_zone_changes_no_other_question() {
    let operator = operator();
    let party = |name: &str| Partner {
        name: name.to_owned(),
        who: Who::Party(Party::buyer(access::Name::new(name).unwrap())),
        ..Partner::operator()
    };
    let run = operator.run();
    let plan = |partner: Partner, sql: &str| {
        let database = (Database::Protected, None);
        let session =
            QuerySession::open(&run, &SnapshotCache::default(), database, partner).unwrap();
        // A buyer's token is refused, but only once the statement is planned.
        session
            .decide(sql)
            .map(|it| it.plans().next().unwrap().hash().unwrap())
            .map_err(|it| it.to_string())
    };
    let (all, shop) =
        ("SELECT COUNT(*) FROM zone_presence", "SELECT COUNT(*) FROM trip WHERE to_zone = 'shop'");
    let everywhere = "SELECT COUNT(*) FROM trip";
    let before = plan(Partner::operator(), everywhere).unwrap();
    add(&operator, "shop", SHOP, 7.0, Some(&party("acme")));
    assert!(plan(party("rival"), all).unwrap_err().contains("you have no zone"));
    assert!(plan(party("acme"), shop).unwrap_err().contains("released tables only"));
    let (first, of_shop) =
        (plan(Partner::operator(), all), plan(Partner::operator(), shop).unwrap());
    assert_ne!(of_shop, before, "a condition on the only zone is still a condition");
    add(&operator, "office", WORK, 7.0, None);
    let refusal = plan(party("rival"), &shop.replace("shop", "mall")).unwrap_err();
    assert!(refusal.contains("office") && !refusal.contains("shop"), "{refusal}");
    assert_eq!(plan(party("rival"), shop).unwrap_err().replace("shop", "mall"), refusal);
    assert_eq!(
        [everywhere, shop].map(|it| plan(Partner::operator(), it).unwrap()),
        [before, of_shop]
    );
    assert_ne!(plan(Partner::operator(), all), first);
}

#[test]
fn a_release_has_the_zones_for_everybody_and_a_measured_zone_stays() {
    let mut operator = operator();
    let path = operator.instance.policy_dir().join("policy.toml");
    let text = std::fs::read_to_string(&path).unwrap();
    let (caps, reserve) = text.split_once("[reserve]").unwrap();
    let reserve = reserve.replace("\"0.4\"", "\"0.2\"").replace("5e-9", "2e-9");
    std::fs::write(
        &path,
        format!("{caps}[reserve]{reserve}zone_visitors = \"zone_visitors.toml\"\n"),
    )
    .unwrap();
    let file = operator.instance.policy_dir().join("zone_visitors.toml");
    let text = std::fs::read_to_string(&file).unwrap().replace("starts = 3", "starts = 1");
    std::fs::write(&file, text.replace("\"0.001\"", "\"0.03\"").replace("\"0.0003\"", "\"0.03\""))
        .unwrap();
    operator.policy = Policy::read(&operator.instance).unwrap();
    operator.policy.questions.rho = "0.04".parse().unwrap();
    let release = || operator.run().product("zone_visitors", "2026-10".parse().unwrap());
    let acme = Partner { name: "acme".to_owned(), ..Partner::operator() };
    add(&operator, "shop", SHOP, 7.0, Some(&acme));
    assert_eq!(release().unwrap_err().code(), "I53");
    add(&operator, "office", WORK, 7.0, None);
    add(&operator, "home", HOME, 7.0, Some(&acme));
    let sheet = release().unwrap().publication.sheet;
    assert!(sheet.rows.iter().all(|it| it.labels.iter().any(|it| it == "office")));
    let shown = |table: &str| -> Vec<i64> {
        let rows = sheet.rows.iter().filter(|it| it.level == *table);
        rows.filter_map(|it| Some(it.people?.value)).collect()
    };
    // All of them are workers, so the total less that segment would give the other three away.
    assert!(matches!(shown("zone")[..], [all] if all.abs_diff(400) < 80));
    assert!(shown("zone_segment").is_empty() && !shown("zone_dwell").is_empty());
    let sql = "SELECT COUNT(DISTINCT subscriber_id) FROM zone_presence WHERE zone = 'shop'";
    operator.in_session(|it| it.answer(&it.decide(sql).unwrap()).map(drop)).unwrap();
    let remove = |name: &str| own_zones::remove(&operator.instance, name, &|| ()).map(drop);
    assert_eq!(["office", "shop"].map(|it| remove(it).unwrap_err().code().as_str()), ["P40"; 2]);
    // A question that was planned before its zone went is refused, even if the name is back.
    let late = operator.in_session(|it| {
        let decision = it.decide(&sql.replace("shop", "home")).unwrap();
        remove("home").unwrap();
        add(&operator, "home", HOME, 20.0, None);
        it.answer(&decision).map(drop)
    });
    let refusal = late.unwrap_err();
    assert_eq!(refusal.code(), "Q16");
    assert_eq!(refusal.reason(), Some(error::Reason::ChangedWhileWaiting));
}

#[test]
fn a_partner_s_own_release_answers_its_questions_for_nothing() {
    let mut operator = operator();
    let agreements = operator.instance.root.join("agreements");
    std::fs::create_dir_all(&agreements).unwrap();
    let agreement = "purposes = ['retail']\nproducts = ['zone_visitors']\nquestions = true\nareas = []\nshare = '1'\n\
                     expires = 2099-12-31\n[periods]\nfrom = '2026-01'";
    std::fs::write(agreements.join("acme.toml"), agreement).unwrap();
    let buyer = Party::buyer(access::Name::new("acme").unwrap());
    let analyst = Party {
        role: access::Role::Analyst,
        purpose: "retail".to_owned(),
        questions: true,
        ..buyer
    };
    let acme = Partner::of(&operator.instance, &operator.policy, analyst).unwrap();
    add(&operator, "office", WORK, 7.0, Some(&acme));
    operator.policy = Policy::read(&operator.instance).unwrap();
    let run = engine::run::Run { partial: true, ..operator.run() };
    let release = run.for_partner(&acme, "2026-10".parse().unwrap(), None).unwrap().publication;
    add(&operator, "shop", SHOP, 7.0, Some(&acme));
    (operator.policy.questions.within_percent, operator.policy.people) =
        (10.try_into().ok(), Some(1_000));
    let run = operator.run();
    let session =
        QuerySession::open(&run, &SnapshotCache::default(), (Database::Protected, None), acme)
            .unwrap();
    let decide = |zones: &str| {
        session.decide(&format!("SELECT zone, COUNT(DISTINCT subscriber_id) FROM zone_presence WHERE zone IN ({zones}) GROUP BY 1")).unwrap()
    };
    for _ in 0..2 {
        let paid = session.answer(&decide("'office'")).unwrap().paid.remove(0);
        assert!(
            paid.is_of_release() && paid.id == release.manifest.id && paid.shown == 1,
            "{paid:?}"
        );
    }
    // The release lacks the later zone.
    assert!(session.cost(&decide("'office', 'shop'")).unwrap().due.rho.nano() > 0);
}
