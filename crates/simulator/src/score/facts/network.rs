//! The use of the network. These products are defined by the mast that served, and not by where the person was.

use std::collections::BTreeMap;

use super::Scene;
use crate::diary::{Diary, Sighting};
use crate::life::KINDS;
use crate::score::tally::{Counter, Fact};

/// Each measure of `activity`, with how the types of its events begin.
const SERVICES: [(&str, &str); 3] = [("calls", "call"), ("texts", "sms"), ("megabytes", "data")];

pub(super) fn sightings(scene: &Scene, diary: &Diary, table: &mut Counter) {
    for seen in &diary.sightings {
        let labels = &[("present_in", district(scene, seen))];
        table.add(&Fact { day: Some(seen.day), hour: Some(seen.hour), labels, sums: &[] });
    }
}

/// The people of a table are those who used its service.
pub(super) fn services(scene: &Scene, diary: &Diary, table: &mut Counter) {
    let Some((measure, kind)) = SERVICES.into_iter().find(|(measure, _)| table.has(measure)) else {
        return sightings(scene, diary, table);
    };
    let mut amounts = BTreeMap::<_, f64>::new();
    for seen in &diary.sightings {
        if KINDS[usize::from(seen.event.kind)].starts_with(kind) {
            let amount = if kind == "data" { f64::from(seen.event.volume) / 1e6 } else { 1.0 };
            *amounts.entry((seen.day, seen.hour, district(scene, seen))).or_default() += amount;
        }
    }
    // Under half a megabyte in an hour is no use of data.
    for ((day, hour, district), amount) in amounts.into_iter().filter(|(_, sum)| *sum >= 0.5) {
        let (labels, sums) = (&[("present_in", district)], &[(measure, amount)]);
        table.add(&Fact { day: Some(day), hour: Some(hour), labels, sums });
    }
}

fn district<'own>(scene: &Scene<'own>, seen: &Sighting) -> &'own str {
    &scene.choices.zoning.of_masts[scene.town.land.mast_of(seen.event.cell)].district
}
