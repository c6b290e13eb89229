//! A place's week against the one before, which lies in two months, and against that of the year before.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use jiff::ToSpan;
use jiff::civil::{Date, date};
use tempfile::TempDir;

use crate::one_number::every_table_has_the_numbers_of_the_route;
use crate::served::{PASSWORD, SERVE, Served, edit, run};

const POLICY: &str = r#"product = "footfall"
purpose = "retail"
[[family]]
rows = ["present_in"]
contribution_bound = 1
quality_rho = "0.01"
delta = "1e-12"
tables = [{ name = "district", rho = "0.01", rows_rho = "0.02", average_day_rho = "0.04" }]
[[family]]
rows = ["present_in", "day"]
contribution_bound = 12
quality_rho = "0.01"
delta = "1e-12"
tables = [{ name = "district_day", rho = "0.05", rows_rho = "0.28" }]
[[family]]
rows = ["present_lad", "hour", "day_type"]
contribution_bound = 10
quality_rho = "0.002"
delta = "1e-12"
tables = [{ name = "lad_hour", rho = "0.008", average_day_rho = "0.012" }]
[[family]]
rows = ["present_in", "daypart", "day_type"]
contribution_bound = 2
quality_rho = "0.002"
delta = "1e-12"
tables = [{ name = "district_daypart", rho = "0.005", average_day_rho = "0.01" }]
"#;

#[test]
fn a_week_meets_the_one_before_and_last_years_within_an_agreement() {
    let folder = TempDir::new().unwrap();
    let data = folder.path().join("data");
    run(folder.path(), "init data --fixed-prices", "");
    let keys = format!("keys_dir = \"{}\"", folder.path().join("keys").display());
    edit(&data.join("quorate.toml"), "numbers = { country = \"GB\" }", &keys);
    let policy = data.join("policy/policy.toml");
    edit(&policy, "rho = \"0.05\"", "rho = \"0.5\"");
    edit(&policy, "coverage = []", "coverage = [\"HS\"]");
    edit(&policy, "web_audience", "footfall");
    fs::write(data.join("policy/footfall.toml"), POLICY).unwrap();
    for (first, days) in [(date(2025, 10, 6), 7), (date(2026, 9, 28), 3), (date(2026, 10, 1), 11)] {
        write_days(&folder.path().join(first.to_string()), first, days);
        run(&data, &format!("ingest ../{first}"), "");
        run(
            &data,
            &format!("release run footfall --partial --period {}", first.strftime("%Y-%m")),
            "",
        );
    }
    for (name, terms) in [
        ("all", "--from 2025-01"),
        ("late", "--from 2026-10"),
        ("isle", "--from 2025-01 --areas HS9"),
    ] {
        run(
            &data,
            &format!(
                "partner add {name} --kind commercial --purpose retail --products footfall {terms}"
            ),
            "",
        );
        run(
            &data,
            &format!("user add {name}-buyer --role buyer --partner {name} --password-stdin"),
            PASSWORD,
        );
    }
    let served = Served::serving(folder, data, SERVE);
    let page =
        |user: &str, query: &str| served.signed_in(user).get(&format!("/place?{query}")).body;

    let newest = page("all-buyer", "code=HS1");
    let [_, low, high] = crate::headline(&newest);
    assert!((low..=high).contains(&(7 * 1_200)), "{low} to {high}");
    for (title, rise) in [("the week before", 25..=42), ("the same week last year", 80..=120)] {
        let says = |percent| newest.contains(&format!("{title}</dt><dd><b>{percent} % more<"));
        assert!(rise.into_iter().any(says), "{title}: {newest}");
    }
    let compared = every_table_has_the_numbers_of_the_route(
        &served,
        "all-buyer",
        "/place?code=HS1&view=visitors",
    );
    assert!(compared >= 5, "{compared}");
    a_place_opens_on_its_own_figures(&served);
    let saved = page("all-buyer", "code=HS1&week=2026-09-28&csv=week");
    assert_eq!(
        ["footfall-2026-09", "footfall-2026-10"].map(|it| saved.matches(it).count()),
        [3, 4],
        "{saved}"
    );

    crate::explorer::views_hold_the_truth_and_stay_within_an_agreement(&served);
    crate::explorer::a_list_is_its_partners_own_and_becomes_files(&served);
    crate::explorer::slides_have_their_map_their_data_and_their_method(&served);
    crate::explorer::a_name_keeps_its_place_when_another_is_given_it(&served);
    let late = page("late-buyer", "code=HS1&week=2026-09-28");
    assert!(
        late.contains("(on 4 of 7 days)")
            && !late.contains("last year")
            && !late.contains("Footfall (September"),
        "{late}"
    );
    let elsewhere = page("isle-buyer", "code=HS1&view=visitors");
    assert!(
        elsewhere.contains("Not in your releases") && !elsewhere.contains("data-value"),
        "{elsewhere}"
    );
    a_hidden_month_gives_way_to_its_quarter(&served);
}

fn a_hidden_month_gives_way_to_its_quarter(served: &Served) {
    for first in [date(2026, 11, 2), date(2026, 12, 7)] {
        write_days(&served.data.with_file_name(first.to_string()), first, 7);
        served.run(&format!("ingest ../{first}"), "");
        if first.month() == 12 {
            // The empty town looks like an outage.
            served.run("days accept 2026-12-07..2026-12-10", "");
        }
        served.run(
            &format!("release run footfall --partial --period {}", first.strftime("%Y-%m")),
            "",
        );
    }
    let page = served.signed_in("all-buyer").get("/place?code=HS1").body;
    assert!(page.contains("on an average day, 1 October 2026 to 31 December 2026"), "{page}");
    let ([value, low, high], october) = (crate::headline(&page), (4 * 900 + 7 * 1_200) / 11);
    assert!(
        (low..=high).contains(&((october + 1_200) / 3)) && value < 1_000,
        "{value}: {low} to {high}"
    );
}

fn a_place_opens_on_its_own_figures(served: &Served) {
    let page =
        |user: &str, query: &str| served.signed_in(user).get(&format!("/place?{query}")).body;
    let overview = page("all-buyer", "code=HS1");
    assert!(overview.contains("data-chart") && overview.matches("class=\"panel").count() <= 6);
    // September has three days and no whole week, so the month gives the main figure.
    let september = page("all-buyer", "code=HS1&month=2026-09");
    let [_, low, high] = crate::headline(&september);
    assert!(september.contains("visitors came on an average day in September 2026"), "{september}");
    assert!((low..=high).contains(&900), "{low} to {high}");
    // Nobody visits HS3, which lies in the same authority.
    for view in ["overview", "visitors", "everybody"] {
        let empty = page("all-buyer", &format!("code=HS3&view={view}"));
        assert!(!empty.contains("data-chart") && !empty.contains("For all of"), "{view}: {empty}");
    }
    // Only the authority has hours, and the night is hidden. Neither stand-in is on the page, but each keeps its address.
    for (table, place) in [("footfall_hours", "S12000013"), ("nearest_hours", "HS1")] {
        let file = served.signed_in("all-buyer").get(&format!("/place?code=HS1&csv={table}"));
        assert!(file.status == 200 && file.body.contains(place), "{table}: {}", file.body);
    }
}

/// 1,200 people live in HS2. Half spend each midday in HS1 in 2025, three quarters in 2026, and all from 5 October
/// until they go to HS3 in December.
fn write_days(folder: &Path, first: Date, days: usize) {
    fs::create_dir_all(folder.join("events")).unwrap();
    let mut customers = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role\n".to_owned();
    for who in 0..1_200 {
        writeln!(customers, "sim-{who},a{who},F,1980,HS2 0AA,2020-01-01,,true,false,true,phone")
            .unwrap();
    }
    for day in first.series(1.day()).take(days) {
        let visitors =
            [date(2026, 1, 1), date(2026, 10, 5)].iter().filter(|it| day >= **it).count() * 300
                + 600;
        let visited = if day < date(2026, 12, 1) { "town" } else { "harbour" };
        let start = day.at(1, 0, 0, 0).in_tz("Europe/London").unwrap().timestamp().as_millisecond();
        let mut events = "subscriber_id,event_time,cell_id,mcc\n".to_owned();
        for who in 0..1_200 {
            for hour in [1, 3].into_iter().chain(6..23) {
                let cell =
                    if who < visitors && (10..15).contains(&hour) { visited } else { "home" };
                writeln!(events, "sim-{who},{},{cell},1", start + hour * 3_600_000).unwrap();
            }
        }
        fs::write(folder.join(format!("events/{day}.csv")), events).unwrap();
    }
    let cells = "cell_id,latitude,longitude,valid_date_start,valid_date_end\ntown,58.2120,-6.3830,2020-01-01,\nharbour,57.8980,-6.8000,2020-01-01,\nhome,58.3300,-6.3300,2020-01-01,\n";
    for (name, text) in
        [("customers.csv", customers.as_str()), ("cells.csv", cells), ("_SUCCESS", "")]
    {
        fs::write(folder.join(name), text).unwrap();
    }
}
