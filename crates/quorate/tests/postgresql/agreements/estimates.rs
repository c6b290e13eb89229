//! Estimates do not exceed an agreement, and do not outlive a release that they were made from.

use super::town::Town;
use crate::estimates::{JSON, get, reports, rows_are_single_estimates};
use crate::{Serving, quorate};

/// What a partner's statement gives in its own PostgreSQL, in the built-in engine and in the mirror, which must agree.
fn everywhere(town: &Town, serving: &Serving, partner: &str, sql: &str) -> Vec<String> {
    let lines = |text: &str| -> Vec<String> {
        text.lines().filter(|line| !line.starts_with("NOTICE")).map(str::to_owned).collect()
    };
    let served = lines(&serving.ask(partner, sql));
    let built_in = quorate(&town.data, &["query", "--csv", "--as", partner, sql]);
    assert!(built_in.status.success(), "{sql}: {built_in:?}");
    assert_eq!(lines(str::from_utf8(&built_in.stdout).unwrap())[1..], served, "{sql}");
    let in_mirror = sql.replace("estimates.", &format!("estimates_{partner}."));
    let mirrored = town.mirror.ask(&format!("SET ROLE quorate_{partner}; {in_mirror}"));
    assert_eq!(lines(&mirrored), served, "{sql}");
    served
}

#[test]
fn estimates_stay_within_an_agreement_and_go_with_their_releases() {
    let Some(town) = Town::new() else { return };
    town.add_partner("shop", "--products footfall --areas LU1");
    town.mirror.ask("GRANT pg_signal_backend TO owner");
    town.update_mirror();
    let serving = Serving::start(&town.data, town.mirror.programs.clone(), true);
    serving.until_ready("olga");
    serving.until_ready("shop");
    // Only this operator has visitors, and several months to compare.
    let filled = rows_are_single_estimates(&town.data, &serving);
    for table in ["visits", "visits_by_day", "visitors", "visitors_by_group"] {
        assert!(filled.iter().any(|name| name == table), "{table} is not among {filled:?}");
    }
    assert!(reports::have_the_numbers_of_the_route(&town.data, &serving).contains("visitors"));

    let of_shop = |sql: &str| everywhere(&town, &serving, "shop", sql);
    assert_eq!(of_shop("SELECT DISTINCT place FROM estimates.visits"), ["LU1"]);
    let months = "SELECT period || ' ' || coalesce(against, 'alone') AS month FROM estimates.visits ORDER BY 1";
    // October is outside the agreement, so November is compared with nothing.
    assert_eq!(of_shop(months), ["2026-11 alone", "2026-12 2026-11"]);
    let status = |query: &str| get(&serving, "shop", query, JSON).status;
    assert_eq!(status("measure=visits&place=LU1&period=2026-11"), 200);
    assert_eq!(status("measure=visits&place=LU1&period=2026-10"), 400);
    assert_eq!(status("measure=visits&place=LU7"), 403);
    assert_eq!(status("measure=residents&place=LU1"), 403);
    // The sum of its own places must not pass for the total.
    assert_eq!(status("measure=visits"), 400);
    let by_place = get(&serving, "shop", "measure=visits&by=place", JSON).json();
    assert_eq!(by_place["estimates"].as_array().unwrap().len(), 1, "{by_place}");
    let residents = "SELECT * FROM estimates.residents";
    assert!(serving.ask("shop", residents).contains("42P01"));
    let refused = quorate(&town.data, &["query", "--as", "shop", residents]);
    assert!(String::from_utf8(refused.stderr).unwrap().contains("[A07]"));
    assert_eq!(town.mirror.ask("SELECT to_regclass('estimates_shop.residents') IS NULL"), "t");

    town.withdraw("footfall", "2026-11");
    // December's change was taken against November, so it leaves the mirror too, until the next copy.
    let kept =
        |schema: &str| town.mirror.ask(&format!("SELECT DISTINCT period FROM {schema}.visits"));
    assert_eq!([kept("estimates"), kept("estimates_shop")], ["2026-10", ""]);
    assert_eq!(status("measure=visits&place=LU1&period=2026-11"), 400);
    town.update_mirror();
    assert_eq!(of_shop(months), ["2026-12 alone"]);
    assert!(serving.ask("shop", months).contains("was withdrawn"));
    // November's visitors by home have lost the total that they were scaled to.
    rows_are_single_estimates(&town.data, &serving);
}
