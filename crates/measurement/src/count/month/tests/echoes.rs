//! What a resting phone's changes of mast, and a single day at work, say about trips.

use super::*;
use crate::count::derived_row::HOME_WORK;

#[test]
fn a_place_that_is_reached_without_time_to_travel_is_an_echo() {
    let visit = "0:00-9:30@0 10:00-10:30@2 11:00-24:00@0";
    let jump = "0:00-10:00@0 10:00-10:30@2 11:00-24:00@0";
    assert_eq!(trips(&[visit]), [[0, 2], [2, 0]]);
    assert_eq!(trips(&[jump]).len(), 0);
    // One jump explains a few other segments at that mast, but not those of a habit.
    assert_eq!(trips(&[AT_HOME, AT_HOME, jump, visit]).len(), 0);
    let habit = [AT_HOME, AT_HOME, jump, visit, visit, visit, visit, visit];
    assert_eq!(trips(&habit).len(), 12);
}

#[test]
fn a_glimpse_through_a_mast_between_home_and_work_does_not_interrupt_the_working_day() {
    let day = |mast: u8| {
        format!("0:00-7:00@0 9:00-11:00@2 ?12:20-12:30@{mast} 14:00-17:00@2 19:00-24:00@0")
    };
    assert_eq!(trips(&[&day(1)]), [[0, 2], [2, 0]]);
    assert_eq!(trips(&[&day(0)]).len(), 4, "lunch at home");
}

#[test]
fn one_day_shows_the_workplace_of_a_seldom_seen_phone_but_makes_no_commuter() {
    let commutes = |days: &[&str]| {
        let trips = rows_from(5, View::Trip, 0, days);
        trips.iter().filter(|trip| part(**trip, D::Purpose) == usize::from(HOME_WORK)).count()
    };
    let (evening, at_work) = ("?21:20-21:30@0", "?11:20-11:30@6 ?21:20-21:30@0");
    let seldom_seen = [evening, at_work, evening, evening];
    assert_eq!(commutes(&seldom_seen), 2);
    let at_home_by_day = "?11:20-11:30@0 ?21:20-21:30@0";
    assert_eq!(commutes(&[at_home_by_day, at_work, at_home_by_day, evening]), 0, "an errand");

    let workplace = |days: &[&str]| part(rows_from(5, View::Routine, 0, days)[0], D::Workplace);
    assert_eq!(workplace(&seldom_seen), usize::from(NO_SECTOR));
    assert_eq!(workplace(&[evening, at_work, at_work, evening]), usize::from(sector(6)));
}
