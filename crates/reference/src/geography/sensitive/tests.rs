//! Masts in Leeds, by their kilometres east and north of one point.

use super::super::network::coin;
use super::super::tiles::MastSites;
use super::*;

fn degrees([east, north]: Offset) -> (f64, f64) {
    (53.8 + north / DEGREE_KM, -1.55 + east / 65.675)
}

fn town(positions: &[Offset]) -> (Vec<RadioCell>, Network) {
    let (mut sites, geography) = (MastSites::default(), Geography::built_in());
    let cell = |(number, at): (usize, &Offset)| {
        let (lat, lon) = degrees(*at);
        let mast = Some(sites.add(lat, lon));
        RadioCell { name: format!("c{number}"), lat, lon, mast, days: 0b11, ..RadioCell::default() }
    };
    let cells = positions.iter().enumerate().map(cell).collect();
    (cells, sites.network(geography, &Atlas::new(geography)))
}

fn by_tiles((cells, network): &(Vec<RadioCell>, Network), at: Offset, radius_m: f64) -> Vec<u32> {
    let place = SensitivePlace::new(degrees(at), radius_m);
    serving_masts(&[place], cells, network, &BTreeMap::new(), Geography::built_in())
        .into_iter()
        .collect()
}

#[test]
fn a_mast_beyond_the_radius_serves_a_place_that_its_tile_reaches() {
    let mut town = town(&[[0.0, 0.0], [0.0, 1.0], [0.0, 2.0]]);
    assert_eq!(by_tiles(&town, [0.0, 0.35], 300.0), [0, 1]);
    assert_eq!(by_tiles(&town, [0.0, 0.35], 100.0), [0]);
    assert_eq!(by_tiles(&town, [0.0, 9.0], 100.0), [2]);
    assert!(by_tiles(&town, [0.0, 13.0], 100.0).is_empty());
    // The nearest mast is taken down after the first day, and the next one gets its phones.
    town.0[0].days = 0b01;
    assert_eq!(by_tiles(&town, [0.0, 0.35], 100.0), [0, 1]);
}

#[test]
fn the_serving_masts_are_those_that_phones_all_over_the_place_find_nearest() {
    let km =
        |seed: u32, of: u32| f64::from(u32::try_from(coin(seed, of) % 4_000).unwrap()) / 1_000.0;
    let town = town(&(0..40).map(|it| [km(it, 1), km(it, 2)]).collect::<Vec<_>>());
    let (cells, network) = &town;
    for seed in 0..30 {
        let (centre, radius) = ([km(seed, 3), km(seed, 4)], 0.02 + km(seed, 5) / 6.0);
        let nearest_within = |radius: f64| -> BTreeSet<u32> {
            let rim = (0..720).map(|step| {
                let (north, east) = (TAU * f64::from(step) / 720.0).sin_cos();
                let (lat, lon) = degrees([centre[0] + radius * east, centre[1] + radius * north]);
                let phone = Point::new(lat, lon);
                let metres = |mast: &u32| network.point(*mast).unwrap().distance_m(phone);
                cells
                    .iter()
                    .filter_map(|it| it.mast)
                    .min_by(|a, b| metres(a).total_cmp(&metres(b)))
                    .unwrap()
            });
            let middle = SensitivePlace::new(degrees(centre), 0.0).centre();
            let inside = cells
                .iter()
                .filter(|it| Point::new(it.lat, it.lon).distance_m(middle) <= 1_000.0 * radius);
            rim.chain(inside.filter_map(|it| it.mast)).collect()
        };
        let found = BTreeSet::from_iter(by_tiles(&town, centre, 1_000.0 * radius));
        assert!(found.is_superset(&nearest_within(radius - 0.002)), "seed {seed}");
        assert!(found.is_subset(&nearest_within(radius + 0.02)), "seed {seed}");
    }
}

#[test]
fn maps_overrule_tiles_unless_none_serves_the_place() {
    let (cells, tiles) = town(&[[0.0, 0.0], [0.0, 3.0], [0.0, 6.0]]);
    let (place, geography) =
        (SensitivePlace::new(degrees([0.0, 0.35]), 50.0), Geography::built_in());
    let clinic = Atlas::new(geography).position(place.latitude, place.longitude).unwrap();
    let serving = |at_clinic: [f64; 3]| {
        let map = |people| Footprint::from([(clinic, people), (0, 1_000.0)]);
        let maps: BTreeMap<_, _> =
            cells.iter().map(|it| it.name.clone()).zip(at_clinic.map(map)).collect();
        let network = tiles.mapped(|mast| vec![maps.get(&format!("c{mast}"))]);
        Vec::from_iter(serving_masts(&[place], &cells, &network, &maps, geography))
    };
    assert_eq!(serving([0.0, 1.0, 500.0]), [2], "a faint tail serves nobody");
    assert_eq!(serving([0.0, 1.0, 0.0]), [1], "unless no other cell is there");
    assert_eq!(serving([0.0; 3]), [0]);
}

#[test]
fn the_stored_map_of_an_antenna_serves_a_place_unless_its_part_there_is_faint() {
    let (place, geography) =
        (SensitivePlace::new(degrees([0.0, 0.35]), 50.0), Geography::built_in());
    let clinic = Atlas::new(geography).position(place.latitude, place.longitude).unwrap();
    let antenna = |mast, at_clinic| {
        let mut antenna = Antenna::new(mast, 0.0, 0.0);
        antenna.map = crate::SectorShare::list([(0, 1_000 - at_clinic), (clinic, at_clinic)]);
        antenna
    };
    let antennas =
        [antenna(0, 9), antenna(1, 11), Antenna::new(2, place.latitude, place.longitude)];
    assert_eq!(serving_antennas(&[place], antennas.iter(), geography), [1].into());
}
