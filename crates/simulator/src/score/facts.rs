//! What each product counts of a diary, by the definitions of docs/spec/products.md.
//!
//! A new product gets its truth from one line in [`source_of`]. A new table needs nothing, as long as the facts of its
//! product have its columns and measures.

mod journeys;
mod network;
mod stays;
mod trips;
mod web;

use super::Choices;
use super::lists::NamedList;
use super::tally::Counter;
use super::town::{Position, Town, Zones};
use crate::diary::Diary;
use crate::variety::Visit;

/// Whom a product counts, and the function that gives the facts of one of them.
pub(super) enum Source {
    Customers(fn(&Scene, &Diary, &mut Counter)),
    /// The customers whose web records may be counted.
    Consenting(fn(&Scene, &Diary, &mut Counter)),
    /// Visitors from abroad, each with a number.
    Foreigners(fn(&Scene, u32, &Visit, &mut Counter)),
}

/// None for a product without a truth: no simulated person moves house for `migration`, and `home_agreement`
/// describes the inference itself.
pub(super) fn source_of(product: &str) -> Option<Source> {
    use Source::{Consenting, Customers, Foreigners};
    Some(match product {
        "residents" => Customers(|_, _, table| table.add_person(&[])),
        "presence" => Customers(network::sightings),
        "activity" => Customers(network::services),
        "visitors" | "catchment" | "profiles" => Customers(stays::in_districts),
        "zone_visitors" => Customers(stays::in_own_zones),
        "footfall" | "footfall_profiles" | "footfall_week" => {
            Customers(stays::footfall_of_districts)
        }
        "zone_footfall" | "zone_footfall_week" => Customers(stays::footfall_of_own_zones),
        "cross_visit" => Customers(stays::pairs_of_places),
        "present_population" | "daily_presence" => Customers(stays::at_full_hours),
        "trips" => Customers(trips::each_trip),
        "commuting" => Customers(trips::commute),
        "mobility" => Customers(trips::routine),
        "tourism" => Customers(journeys::within_the_land),
        "outbound" => Customers(journeys::abroad),
        "inbound" => Foreigners(journeys::from_abroad),
        "web_cross_visit" => Consenting(web::pairs),
        "web_audience" | "web_profiles" => Consenting(web::audiences),
        "web_usage" => Consenting(web::visits),
        "web_reach" => Consenting(web::reach_of_lists),
        "web_overlap" => Consenting(web::combinations),
        "place_web" => Consenting(web::places_by_sites),
        _ => return None,
    })
}

/// What gives the numbers in a diary their labels.
pub(super) struct Scene<'own> {
    pub town: &'own Town,
    pub choices: &'own Choices<'own>,
    /// The named lists of the product at hand.
    pub lists: &'own [NamedList],
}

impl<'own> Scene<'own> {
    pub fn zones(&self, spot: usize) -> &'own Zones {
        &self.choices.zoning.of_spots[spot]
    }

    fn position(&self, spot: usize) -> &'own Position {
        &self.town.addresses()[spot].position
    }

    /// The zones of the different spots at which a person stayed.
    fn places_of(&self, diary: &Diary) -> Vec<&'own Zones> {
        let mut spots: Vec<usize> = diary.stays.iter().map(|stay| stay.spot).collect();
        spots.sort_unstable();
        spots.dedup();
        spots.into_iter().map(|spot| self.zones(spot)).collect()
    }
}

/// The hour of a minute of the day; the day's end belongs to its last hour.
fn hour_of(minute: u32) -> Option<u8> {
    u8::try_from((minute / 60).min(23)).ok()
}
