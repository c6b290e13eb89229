//! Journeys abroad and from abroad. They are simulated in whole days, and their nights are those between the days.

use super::Scene;
use crate::diary::{Diary, Journey};
use crate::land::spot_of;
use crate::score::tally::{Counter, Fact};
use crate::variety::Visit;

pub(super) fn abroad(_: &Scene, diary: &Diary, table: &mut Counter) {
    if let Some(journey) = &diary.abroad {
        add(journey, &[], table);
    }
}

pub(super) fn from_abroad(scene: &Scene, visitor: u32, visit: &Visit, table: &mut Counter) {
    let place = scene.zones(spot_of(scene.town.world.seed, visitor, visit.place));
    let journey =
        Journey { country: visit.country, days: (visit.days.end - visit.days.start).into() };
    add(&journey, &[("present_in", &place.district), ("present_lad", &place.lad)], table);
}

fn add(journey: &Journey, place: &[(&'static str, &str)], table: &mut Counter) {
    let nights = journey.days - 1;
    // A table without the kind of journey is of the overnight ones.
    if nights > 0 || table.has("journey") {
        let kind = if nights > 0 { "overnight" } else { "excursion" };
        let country = journey.country.to_string();
        table.add(&Fact {
            labels: &[place, &[("mcc", &country), ("journey", kind)]].concat(),
            sums: &[("rows", 1.0), ("nights", nights.into())],
            ..Fact::default()
        });
    }
}
