//! The one formula behind every forecast: the people of a cell, from who could be in it and what people usually do.
//!
//! Of 8,000 residents with 12 visits each, a site with a hundredth of all visits has about 880. Prices follow from it, so it
//! uses `libm`, whose results are the same on every machine.

use publication::View;

use super::habits::{
    FOREIGN_SIMS, HOURS_SEEN, JOURNEYS_A_DAY, OUTINGS, PLACES_EACH, RETURNING, STAYS_AT_HOME,
    Share, VISITS_A_DAY, WORKING, reach,
};

/// The days of a month that is yet to come.
pub const DAYS_A_MONTH: f64 = 30.0;

/// A cell, in round figures.
pub struct Cell {
    pub view: View,
    /// The customers with its home.
    pub residents: f64,
    /// The share of them with its age and gender.
    pub of_people: f64,
    pub days: f64,
    /// The share of a place's people who are of its kind, such as workers.
    pub kinds: Share,
    /// The share of rows with its other values, such as an hour.
    pub rows: Share,
    /// A customer's visits to its sites.
    pub visits_a_day: f64,
    /// The residents who live where its rows are, and those who would arrive there if each made one trip.
    pub living_there: f64,
    pub going_there: f64,
    /// The latter for its workplace, if it has one.
    pub going_to_work: Option<f64>,
    /// Most trips leave home or return to it.
    pub legs: [Leg; 2],
}

/// The trips of a cell that have home at one of their ends.
#[derive(Clone, Copy)]
pub struct Leg {
    /// Who lives at that end.
    pub residents: f64,
    /// The share of their outings that go to the other.
    pub of_outings: f64,
}

impl Cell {
    /// All rows of so many customers in a month.
    pub const fn of_everybody(view: View, customers: f64) -> Self {
        Self {
            view,
            residents: customers,
            of_people: 1.0,
            days: DAYS_A_MONTH,
            kinds: Share::all(1.0),
            rows: Share::all(1.0),
            visits_a_day: VISITS_A_DAY,
            living_there: customers,
            going_there: customers,
            going_to_work: None,
            legs: [Leg { residents: customers, of_outings: 1.0 }; 2],
        }
    }

    pub fn people(&self) -> f64 {
        let (residents, rows) = (self.residents.max(f64::MIN_POSITIVE), self.rows);
        let days = libm::pow(self.days, RETURNING);
        let visits = self.visits_a_day * days;
        // Those who live in a place and have so many rows there, and the others, who have rows on some of their outings.
        let there = |at_home: f64, of_outings: f64| {
            let locals = self.living_there * self.kinds.at_home * at_home;
            let outings = OUTINGS * days * self.kinds.elsewhere * of_outings;
            locals + (residents - locals) * ever_going(self.going_there / residents, outings)
        };
        let staying = || {
            let stays = STAYS_AT_HOME * days * libm::pow(rows.at_home, 1.2);
            there(1.0 - libm::exp(-2.0 * stays), rows.elsewhere)
        };
        let people = match self.view {
            View::Subscriber => residents * rows.elsewhere,
            View::Routine => {
                rows.elsewhere * self.going_to_work.map_or(residents, |going| WORKING * going)
            }
            View::Visit => residents * reach(visits * rows.elsewhere),
            View::Presence => {
                there(reach(HOURS_SEEN * days * rows.elsewhere), (2.0 * rows.elsewhere).min(1.0))
            }
            View::LocatedVisit => there(
                reach(visits * rows.elsewhere),
                reach(0.2 * visits / days.max(1.0) * rows.elsewhere),
            ),
            View::StaySite => staying() * reach(visits),
            View::Trip => {
                let outings = OUTINGS * days * rows.elsewhere;
                let [out, back] =
                    self.legs.map(|leg| leg.residents * ever_going(leg.of_outings, outings));
                out + back - out * back / residents
            }
            // Everybody is somewhere in every hour, and mostly at home.
            View::Present => there(0.7, 0.2),
            view if view.has_domestic_journeys() => {
                self.going_there * reach(JOURNEYS_A_DAY * self.days * rows.elsewhere)
            }
            view if view.is_of_journeys() => FOREIGN_SIMS * self.going_there * rows.elsewhere,
            _ => staying(),
        };
        people * self.of_people
    }
}

/// The share of people who come to a place in so many outings, if it gets this share of all outings. They are the same few again
/// and again.
fn ever_going(of_outings: f64, outings: f64) -> f64 {
    let regulars = (PLACES_EACH * of_outings).clamp(f64::MIN_POSITIVE, 1.0);
    regulars * reach(outings * of_outings / regulars)
}

/// The visitors of a small place in a month, for each of its residents.
pub fn visitors_each() -> f64 {
    Cell { living_there: 0.0, going_there: 1.0, ..Cell::of_everybody(View::Stay, 1_000.0) }.people()
}
