//! Where customers live, and how many of them go from one place to another by a gravity model.
//!
//! A trip from a district ends in each other one in proportion to its customers and its nearness.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use reference::{Geography, Sector};

use super::habits::nearness;

/// The length of a trip within one district.
const WITHIN_KM: f64 = 2.0;

/// People often go so far from home.
const OUTING_KM: f64 = 30.0;

const KM_PER_DEGREE: f64 = 111.0;

/// The customers of each sector and district.
pub struct Homes {
    /// The district of each sector, and its customers.
    sectors: Vec<(usize, f64)>,
    districts: Vec<District>,
    km_per_degree_east: f64,
    pub customers: f64,
}

#[derive(Clone, Default)]
struct District {
    customers: f64,
    km_north: f64,
    km_east: f64,
    /// The pull of all districts on its residents.
    pull: OnceCell<f64>,
}

/// Some sectors, as their customers in each district.
#[derive(Clone, Default)]
pub struct Place {
    districts: BTreeMap<usize, f64>,
    pub customers: f64,
}

impl Place {
    pub fn nowhere() -> &'static Self {
        static NOWHERE: Place = Place { districts: BTreeMap::new(), customers: 0.0 };
        &NOWHERE
    }

    fn of(districts: BTreeMap<usize, f64>) -> Self {
        Self { customers: districts.values().sum(), districts }
    }
}

impl Homes {
    pub fn new(geography: &Geography, customers: &[f64]) -> Self {
        let (mut districts, mut sectors) =
            (vec![District::default(); geography.districts.len()], Vec::new());
        let km_per_degree_east =
            KM_PER_DEGREE * geography.sectors.first().map_or(1.0, |it| it.lat.to_radians().cos());
        for (sector, &own) in geography.sectors.iter().zip(customers) {
            sectors.push((sector.district.into(), own));
            if let Some(district) =
                districts.get_mut(usize::from(sector.district)).filter(|_| own > 0.0)
            {
                // A running mean of where its customers live.
                district.customers += own;
                let weight = own / district.customers;
                district.km_north += weight * (sector.lat * KM_PER_DEGREE - district.km_north);
                district.km_east += weight * (sector.lon * km_per_degree_east - district.km_east);
            }
        }
        Self { sectors, districts, km_per_degree_east, customers: customers.iter().sum() }
    }

    pub fn place(&self, sectors: impl Iterator<Item = usize>) -> Place {
        let mut districts = BTreeMap::new();
        for &(district, customers) in sectors.filter_map(|it| self.sectors.get(it)) {
            if customers > 0.0 {
                *districts.entry(district).or_default() += customers;
            }
        }
        Place::of(districts)
    }

    /// Whether customers live near enough to visit a sector.
    pub fn are_near(&self, sector: &Sector) -> bool {
        let (north, east) = (sector.lat * KM_PER_DEGREE, sector.lon * self.km_per_degree_east);
        self.districts.iter().any(|home| {
            home.customers > 0.0 && (home.km_north - north).hypot(home.km_east - east) < OUTING_KM
        })
    }

    /// The customers of a place; here and below, `None` is everywhere.
    pub fn living_in(&self, place: Option<&Place>) -> f64 {
        place.map_or(self.customers, |it| it.customers)
    }

    /// The customers who live in both places.
    pub fn living_in_both(&self, one: Option<&Place>, other: Option<&Place>) -> f64 {
        let (Some(one), Some(other)) = (one, other) else { return self.living_in(one.or(other)) };
        let shared =
            one.districts.iter().filter_map(|(at, own)| Some(own.min(*other.districts.get(at)?)));
        shared.sum()
    }

    /// The customers of one place who would arrive in the other if each made one trip.
    pub fn going(&self, from: Option<&Place>, to: Option<&Place>) -> f64 {
        let (Some(from), Some(to)) = (from, to) else { return self.living_in(from.or(to)) };
        let of_district = |(at, customers): (&usize, &f64)| {
            let home = &self.districts[*at];
            let all = home.pull.get_or_init(|| {
                self.districts.iter().map(|it| it.customers * home.nearness(it)).sum()
            });
            let pull: f64 = to
                .districts
                .iter()
                .map(|(at, there)| there * home.nearness(&self.districts[*at]))
                .sum();
            customers * pull / all
        };
        from.districts.iter().map(of_district).sum()
    }
}

impl District {
    fn nearness(&self, other: &Self) -> f64 {
        let (north, east) = (self.km_north - other.km_north, self.km_east - other.km_east);
        nearness((north * north + east * east).sqrt().max(WITHIN_KM))
    }
}
