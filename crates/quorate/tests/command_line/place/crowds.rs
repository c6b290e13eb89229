//! Footfall and events, among people who all live in the first town.

use jiff::civil::date;

use super::{Event, load, night, published, release, world};

const fn seen(person: u32, hour: i64, town: usize) -> Event {
    (person, hour, town, "data_start,0,1")
}

#[test]
fn footfall_weighs_who_was_seldom_seen_and_its_quorum_is_of_those_who_were() {
    let world = world("footfall");
    world.edit("data/policy/policy.toml", "rho = \"0.05\"", "rho = \"0.5\"");
    let policy = world.path("data/policy/footfall.toml");
    let prices = std::fs::read_to_string(&policy)
        .unwrap()
        .replace("\"0.0006", "\"0.05")
        .replace("\"0.0012", "\"0.05");
    std::fs::write(policy, prices).unwrap();
    // On a Saturday, 1,000 are seen in Leeds at 13:00 and 14:00, and 49 in Bristol. The stays last an hour or more, and
    // the silences around them eight and ten. So each stands for more than one, and for ten at most.
    let day = |person| {
        let town = 1 + usize::from(person >= 1_000);
        night(person, 0).into_iter().chain([13, 14].map(|hour| seen(person, hour, town)))
    };
    // Others use their phones all day at home, which shows that those hours were silent.
    let at_home = (1_049..2_000).flat_map(|person| (0..24).map(move |hour| seen(person, hour, 0)));
    load(&world, date(2026, 3, 7), 2_000, (0..1_049).flat_map(day).chain(at_home));
    let rows = published(release(&world, ("footfall", "2026-03"), "data.csv"));
    assert!(rows.iter().all(|row| !row["present_in"].starts_with(['M', 'B'])), "{rows:?}");
    // The mast stands in LS1, and most of its people are placed there.
    for (table, sum) in [("district", "average_day"), ("district_day", "rows")] {
        let row =
            rows.iter().find(|row| row["level"] == table && row["present_in"] == "LS1").unwrap();
        let [seen, all] = ["people", sum].map(|column| row[column].parse::<u32>().unwrap());
        assert!((500..1_050).contains(&seen) && (seen + 1..10 * seen).contains(&all), "{row:?}");
    }
}

#[test]
fn an_event_has_its_unseen_visitors_too_and_is_paid_for_once() {
    let world = world("residents");
    world.edit("data/policy/policy.toml", "rho = \"0.05\"", "rho = \"0.5\"");
    world.edit("data/policy/policy.toml", "rho = \"0.0045\"", "rho = \"0.1\"");
    world.edit("data/policy/policy.toml", "delta = \"1e-10\"", "delta = \"1e-8\"");
    world.edit("data/policy/policy.toml", "delta = \"4e-11\"", "delta = \"4e-9\"");
    // Of eight phones, three are silent from 19:00 to 22:00. Leeds has 2,000 people, and 6,000 more at the match.
    let habits: [&[i64]; 8] = [&[], &[], &[], &[19], &[20], &[21], &[19, 21], &[19, 20, 21]];
    for (day, in_leeds) in [(4, 2_000), (11, 8_000)] {
        let events = (0..12_000).zip(habits.into_iter().cycle()).flat_map(|(person, hours)| {
            let evening =
                hours.iter().map(move |hour| seen(person, *hour, usize::from(person < in_leeds)));
            evening.chain([seen(person, 9, 0)])
        });
        load(&world, date(2026, 3, day), 12_000, events);
    }
    let event = |day| {
        ["event", "--at", "53.7965,-1.5478", "--hours", "19-22", "--within", "50", "--day", day]
    };
    assert!(world.refused(&event("2026-03-04"), 1, "I53").contains("--ordinary-day"));
    let report = world.data(&event("2026-03-11"));
    for figure in [&report["attendance"], &report["origins"]["E08000003"], &report["ages"]["55+"]] {
        assert!(
            figure[0].as_f64().is_some_and(|people| (4_900.0..7_400.0).contains(&people)),
            "{report}"
        );
    }
    assert_eq!(report["build_up"].as_object().unwrap().len(), 3, "{report}");
    assert_eq!(world.data(&event("2026-03-11")), report, "the stored answers");
    // The spectators remain an excess if their own district is counted too.
    let wide = world.data(&[
        "event",
        "--districts",
        "LS1,M1",
        "--hours",
        "19-22",
        "--day",
        "2026-03-11",
        "--within",
        "50",
    ]);
    assert!(
        wide["attendance"][0].as_f64().is_some_and(|people| (4_900.0..7_400.0).contains(&people)),
        "{wide}"
    );
    let quiet = world.data(&[&event("2026-03-04")[..], &["--ordinary-day", "2026-03-11"]].concat());
    assert!(quiet["seen"].is_null() && quiet["attendance"].is_null(), "{quiet}");
}
