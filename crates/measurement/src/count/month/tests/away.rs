//! People outside the geography, without a home in it, and without any event.

use super::*;

/// A whole day outside the geography, and one with a visit to mast 6.
const AWAY: &str = "*0:00-24:00@65536";
const VISIT: &str = "*0:00-9:30@65536 10:00-16:00@6 *16:30-24:00@65536";

/// The day and segment of each stay.
fn stays(home: u16, days: &[&str]) -> Vec<[usize; 2]> {
    rows(View::Stay, home, days)
        .into_iter()
        .map(|row| [time(row).0, part(row, D::Segment)])
        .collect()
}

#[test]
fn somebody_from_outside_is_a_visitor_of_one_day_whether_or_not_the_feed_shows_the_others() {
    assert_eq!(segments(AWAY)[0].segment.mast, OUTSIDE);
    for (other, visit) in [(AWAY, VISIT), ("", "10:00-16:00@6"), ("", "19:00-22:30@6")] {
        let week = [other, other, other, visit, other, other, other];
        assert_eq!(stays(40, &week), [[3, 2]], "{visit}");
        assert!(
            rows(View::Trip, 40, &week).is_empty() && rows(View::Outbound, 40, &week).is_empty()
        );
        assert_eq!(part(rows(View::Routine, 40, &week)[0], D::NightHome), usize::from(NO_SECTOR));
    }
}

#[test]
fn a_resident_is_nowhere_while_outside() {
    assert_eq!(stays(0, &[AT_HOME, AWAY, AT_HOME]), [[0, 0], [2, 0]]);
}

#[test]
fn a_home_is_the_address_or_else_the_night_home_and_a_sim_without_events_is_dormant() {
    let housed = |address: u32, day: &str| {
        let person = Month::new(ground(1..2))
            .of(Person { sector: address, ..Person::FIRST }, &[&segments(day)])
            .housed();
        (person.sector, person.standing)
    };
    let [night, address, unserved] = [0, 5, 90].map(|mast| u32::from(sector(mast)));
    assert_eq!(housed(address, AT_HOME), (address, Standing::AtAddress));
    assert_eq!(housed(vault::sectors::NONE, AT_HOME), (night, Standing::AtNightHome));
    assert_eq!(housed(address, ""), (address, Standing::Dormant));
    assert_eq!(housed(unserved, ""), (unserved, Standing::AtAddress));
}
