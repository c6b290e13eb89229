//! Hand-computed days on a line of masts, 2 km apart: each is near the one before and the one after.

use jiff::tz::TimeZone;
use reference::Mast;

use super::*;

fn line() -> Network {
    let mast = |it: u32| Mast {
        lat: 0.0,
        lon: f64::from(2 * it) / 111.195,
        near: it.checked_sub(1).into_iter().chain([it + 1]).collect(),
        shares: Vec::new(),
    };
    Network::new((0..20).map(mast).collect())
}

fn day(date: &str) -> LocalDay {
    LocalDay::new(date.parse().unwrap(), &TimeZone::get("Europe/London").unwrap()).unwrap()
}

/// Events are `time@mast`, in time since midnight; a `~` marks a truncated time.
fn check_on(date: &str, events: &str, expected: &str) {
    let event = |text: &str| {
        let (time, mast) = text.trim_start_matches('~').split_once('@').unwrap();
        let parts = time.split(':').zip([3_600, 60, 1]);
        let second = parts.map(|(it, unit)| unit * it.parse::<u32>().unwrap()).sum();
        Sighting { second, mast: mast.parse().unwrap(), is_coarse: text.starts_with('~') }
    };
    let all: Vec<Sighting> = events.split_whitespace().map(event).collect();
    let time = |step: u16| format!("{}:{:02}", step / 12, step % 12 * 5);
    let text =
        |it: Segment| format!("{:?} {}-{}@{}", it.kind, time(it.start), time(it.end()), it.mast);
    let found: Vec<String> =
        Segmenter::default().segments(0, &all, day(date), &line()).map(text).collect();
    assert_eq!(found.join(", "), expected, "{events}");
}

fn check(events: &str, expected: &str) {
    check_on("2026-10-01", events, expected);
}

#[test]
fn a_stay_lasts_fifteen_minutes_or_more() {
    check("", "");
    check("9:00@3 9:15@3", "Stay 9:00-9:15@3");
    check("9:00@3 9:14:59@3", "Undetermined 9:00-9:15@3");
    check("9:02:29@3 9:32:30@3", "Stay 9:00-9:35@3");
}

/// The first day of multimno's case `data_test_0001`. It has the same two stays, widened by 5 minutes, and no rule of speed.
#[test]
fn the_published_case_of_multimno_has_its_two_stays() {
    check(
        "1:00@3 1:01@3 2:02@3 3:03@3 3:44@10 3:55@11 4:40@10 7:17@3 7:18@3 7:20@10",
        "Stay 1:00-3:05@3, Stay 3:45-4:40@10, Move 7:15-7:20@3, Move 7:20-7:25@10",
    );
}

#[test]
fn an_event_joins_only_if_it_is_near_every_mast_of_the_segment() {
    check("9:00@3 9:20@4 9:40@3 10:00@4", "Stay 9:00-10:00@3");
    check("9:00@3 9:20@4 9:40@5 10:00@5", "Stay 9:00-9:20@3, Stay 9:40-10:00@5");
}

#[test]
fn a_stay_is_at_the_mast_with_most_time_and_not_most_events() {
    // Mast 3 has 2 + 4 minutes, mast 4 has 4 + 50.
    check("9:00@3 9:01@3 9:02@3 9:10@4 10:00@4", "Stay 9:00-10:00@4");
}

#[test]
fn silence_ends_a_stay_after_two_hours_of_daytime() {
    check("9:00@3 11:00@3", "Stay 9:00-11:00@3");
    check("9:00@3 11:00:01@3", "Undetermined 8:55-9:05@3, Undetermined 10:55-11:05@3");
    check("0:30@3 10:00@3", "Stay 0:30-10:00@3");
    check("0:30@3 10:00:01@3", "Undetermined 0:25-0:35@3, Undetermined 9:55-10:05@3");
    check("20:00@3 23:50@3", "Stay 20:00-23:50@3");
}

#[test]
fn daytime_begins_at_eight_by_the_clock_when_the_clocks_change() {
    // 10:00 by the clock is 11 hours after midnight in October, and 9 hours in March.
    check_on("2026-10-25", "0:30@3 11:00@3", "Stay 0:30-11:00@3");
    check_on("2026-03-29", "0:30@3 9:00@3", "Stay 0:30-9:00@3");
    check_on("2026-03-29", "0:30@3 9:05@3", "Undetermined 0:25-0:35@3, Undetermined 9:00-9:10@3");
    check_on("2026-10-25", "24:30@3 24:59:59@3", "Stay 24:30-25:00@3");
    check_on("2026-03-29", "22:59:59@3", "Undetermined 22:55-23:00@3");
}

#[test]
fn what_lies_between_two_stays_is_a_move_unless_a_long_gap_does_too() {
    check(
        "7:00@0 8:00@0 8:20@3 8:40@6 9:00@9 10:00@9",
        "Stay 7:00-8:00@0, Move 8:15-8:25@3, Move 8:35-8:45@6, Stay 9:00-10:00@9",
    );
    check(
        "7:00@0 8:00@0 8:20@3 11:00@9 12:00@9",
        "Stay 7:00-8:00@0, Undetermined 8:15-8:25@3, Stay 11:00-12:00@9",
    );
}

#[test]
fn over_fifty_kilometres_an_hour_is_a_move_if_the_times_are_exact() {
    // 20 km take 24 minutes at 50 km/h.
    check("9:00@0 9:23@10", "Move 8:55-9:05@0, Move 9:20-9:30@10");
    check("9:00@0 9:25@10", "Undetermined 8:55-9:05@0, Undetermined 9:20-9:30@10");
    check("~9:00@0 ~9:23@10", "Undetermined 8:55-9:05@0, Undetermined 9:20-9:30@10");
    check("9:00@0 9:00:05@1 9:20@0", "Stay 9:00-9:20@0");
}

#[test]
fn padding_never_reaches_into_a_neighbour_or_another_day() {
    check("0:01@3", "Undetermined 0:00-0:05@3");
    check(
        "8:00@0 9:00@0 9:01@5 9:05@9 10:00@9",
        "Stay 8:00-9:00@0, Move 9:00-9:05@5, Stay 9:05-10:00@9",
    );
    check("8:00@0 9:00@0 9:01@5 9:02@9 10:00@9", "Stay 8:00-9:00@0, Stay 9:00-10:00@9");
}

#[test]
fn of_two_masts_in_one_second_the_usual_one_counts_and_then_the_lower() {
    check("9:00@7 9:10@3 9:10@7 9:20@7", "Stay 9:00-9:20@7");
    check("9:10@7 9:10@3", "Undetermined 9:05-9:15@3");
}

#[test]
fn a_hundred_thousand_events_make_at_most_one_segment_a_step() {
    let (network, day, mut segmenter) = (line(), day("2026-10-01"), Segmenter::default());
    let mut rng = fastrand::Rng::with_seed(3);
    for (masts, least, most) in [(1, 1, 1), (20, 250, 288)] {
        let event = |it: u32| Sighting {
            second: it * 864 / 1_000,
            mast: rng.u32(0..masts),
            is_coarse: false,
        };
        let events: Vec<Sighting> = (0..100_000).map(event).collect();
        let found: Vec<Segment> = segmenter.segments(0, &events, day, &network).collect();
        assert!((least..=most).contains(&found.len()), "{}", found.len());
        assert!(found.array_windows().all(|[one, next]| one.end() <= next.start));
        assert_eq!(found.last().unwrap().end(), 288);
    }
}
