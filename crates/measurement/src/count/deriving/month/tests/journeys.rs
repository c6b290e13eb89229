//! Journeys within the country and across its border, and nights away. Masts 30 and 60 are in other authorities than mast 0.

use super::*;

/// The main destination and the nights of each journey.
fn journeys(view: View, days: &[&str]) -> Vec<(u16, u64)> {
    let place = |row: u64| {
        u16::try_from(part(row, if view == View::Outbound { D::Mcc } else { D::PresentIn }))
            .unwrap()
    };
    let found = rows(view, 0, days);
    assert!(found.iter().all(|row| part(*row, D::Journey) == usize::from(row & 0x7ff > 0)));
    found.into_iter().map(|row| (place(row), row & 0x7ff)).collect()
}

#[test]
fn a_visitor_from_abroad_has_a_night_for_each_four_o_clock_within_a_journey() {
    let inbound = |days: &[&str]| journeys(View::Inbound, days);
    let weekend = ["14:00-16:00@9 20:00-23:00@4", "7:00-23:00@4", "8:00-9:00@4 10:00-10:10@12"];
    assert_eq!(inbound(&weekend), [(sector(4), 2)]);
    assert_eq!(inbound(&["1:00-6:00@4"]), [(sector(4), 1)]);
    assert_eq!(inbound(&["9:00-12:00@4"]), [(sector(4), 0)], "an excursion");
    assert!(inbound(&["9:00-11:00@4 12:00-14:00@40"]).is_empty(), "a transit");
    assert_eq!(inbound(&["9:00-9:10@4", "", "12:00-12:10@4"]), [(sector(4), 2)], "silent nights");
    assert_eq!(inbound(&["9:00-12:00@4", "", "", "12:05-15:05@40"]).len(), 2, "three silent days");
    assert_eq!(inbound(&["7:00-7:05@4 16:25-16:30@4"; 2]), [(sector(4), 1)], "seldom seen");
    assert_eq!(
        inbound(&["6:00-18:00@4", "10:00-22:00@40"]),
        [(sector(4), 0), (sector(40), 0)],
        "a busy phone slept elsewhere"
    );
    assert!(inbound(&["8:00-17:00@4"; 5]).is_empty(), "a commuter across the border");
}

#[test]
fn a_journey_abroad_counts_in_the_country_of_most_of_its_time() {
    let outbound =
        |days: &[&str]| journeys(View::Outbound, &[&[AT_HOME], days, &[AT_HOME]].concat());
    let tour = [
        "0:00-8:00@0 *12:00-24:00@208",
        "*0:00-2:00@208 *3:00-24:00@214",
        "*0:00-9:00@214 *9:00-10:00@208 15:00-24:00@0",
    ];
    assert_eq!(outbound(&tour), [(214, 2)]);
    assert_eq!(outbound(&["0:00-9:00@0 *9:00-12:00@208 12:00-24:00@0"]), [(208, 0)]);
    assert!(outbound(&["0:00-9:00@0 *9:00-11:55@208 11:55-24:00@0"]).is_empty(), "too short");
    assert!(outbound(&["0:00-7:00@0 *8:00-17:00@208 18:00-24:00@0"; 5]).is_empty(), "a commuter");
    assert!(rows(View::Present, 0, &["*0:00-24:00@208"]).is_empty());
}

publication::with_additions! {
    const WEEKEND_AWAY: [&str; 4] =
        [AT_HOME, "0:00-14:00@0 15:00-15:05@30 16:00-24:00@60", "0:00-24:00@60", "0:00-10:00@60 12:00-24:00@0"];

    #[test]
    fn a_journey_in_the_country_leaves_the_authority_and_the_vicinity_of_the_home() {
        assert_eq!(journeys(View::Journey, &WEEKEND_AWAY), [(sector(60), 2)]);
        let day_out = |mast: u16| journeys(View::Journey, &[&format!("0:00-9:00@0 10:00-15:00@{mast} 16:00-24:00@0")]);
        assert_eq!(day_out(30), [(sector(30), 0)]);
        assert!(day_out(9).is_empty(), "18 km");
        let authority = |mast| Geography::built_in().sectors[usize::from(sector(mast))].lad;
        let far_at_home = (11..30).find(|mast| authority(*mast) == authority(0)).unwrap_or(9);
        assert!(day_out(far_at_home).is_empty());
    }

    #[test]
    fn a_night_has_the_date_of_its_evening_and_no_length() {
        let found =
            derived(&ground(1..5), &derivation(View::Journey, RowForm::WithNights), living_at(0), &WEEKEND_AWAY);
        let cells: Vec<_> = found.iter().map(|row| (part(*row, D::Day), part(*row, D::LengthOfStay))).collect();
        assert_eq!(cells, [(31, 1), (1, 7), (2, 7)]);
    }

    #[test]
    fn a_person_has_at_most_one_night_away_for_each_date() {
        let nights = |days: &[&str]| -> Vec<(usize, usize)> {
            rows(View::NightAway, 0, days).iter().map(|row| (part(*row, D::Day), part(*row, D::PresentIn))).collect()
        };
        assert_eq!(nights(&WEEKEND_AWAY), [2, 3].map(|day| (day, sector(60).into())));
        let restless = "0:00-1:00@4 1:10-2:55@9 3:00-4:00@12 4:10-6:00@4 6:10-24:00@0";
        assert_eq!(nights(&[AT_HOME, restless, AT_HOME]), [(1, sector(12).into())]);
        assert_eq!(nights(&[AT_HOME, "*0:00-24:00@208"]), [(1, NO_SECTOR.into())]);
        assert!(nights(&[COMMUTE, "", COMMUTE]).is_empty());
        // The silent nights at a refuge nearby count too, and those between two days at work do not.
        let (leaves, at_noon, asleep) = ("0:00-9:00@0 18:00-24:00@6", "12:00-13:00@6", "0:00-8:00@6");
        let dates: Vec<usize> = nights(&[AT_HOME, leaves, asleep, at_noon, at_noon, AT_HOME, AT_HOME]).iter().map(|night| night.0).collect();
        assert_eq!(dates, [2, 3, 4]);
        assert!(nights(&[AT_HOME, at_noon, at_noon, AT_HOME]).is_empty());
    }
}
