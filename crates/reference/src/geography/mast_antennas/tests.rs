//! One mast, through several lists of cells and maps.

use super::*;

const MONTH: u32 = (1 << 30) - 1;

/// A mast and what is known of it.
#[derive(Default)]
struct Site {
    antennas: MastAntennas,
    maps: BTreeMap<String, Footprint>,
}

fn cell(name: &str, azimuth: Option<f64>) -> RadioCell {
    let beam = Beam::new(azimuth, Some(65.0), false).unwrap();
    RadioCell {
        name: name.to_owned(),
        lat: 53.0,
        lon: -2.0,
        days: MONTH,
        beam,
        ..RadioCell::default()
    }
}

fn towards(name: &str, azimuth: f64) -> RadioCell {
    cell(name, Some(azimuth))
}

impl Site {
    /// Takes a list, and returns the antenna of each of its cells.
    fn list(&mut self, cells: &[RadioCell]) -> Vec<u8> {
        let shares = SectorShare::list([(1, 500), (2, 500)]);
        let mast = Mast { lat: 53.0, lon: -2.0, near: Vec::new(), shares };
        self.antennas.update((0, &mast), &cells.iter().collect::<Vec<_>>(), &self.maps);
        cells.iter().map(|cell| self.antennas.number_of(&cell.name, cell.days)).collect()
    }

    fn map(&mut self, cell: &str, people: &[(usize, f64)]) {
        self.maps.insert(cell.to_owned(), people.iter().copied().collect());
    }

    fn azimuths(&self) -> Vec<Option<f64>> {
        self.antennas.open().map(|antenna| antenna.azimuth).collect()
    }

    fn used(&self) -> Vec<bool> {
        self.antennas.open().map(|antenna| antenna.is_used).collect()
    }

    fn sectors(&self, number: usize) -> Vec<(usize, u16)> {
        self.antennas.open().nth(number).unwrap().sectors().collect()
    }
}

#[test]
fn cells_without_a_direction_or_a_map_of_their_own_are_the_whole_mast() {
    let (mut site, cells) = (Site::default(), [cell("a", None), cell("b", None)]);
    assert_eq!(site.list(&cells), [0, 0]);
    assert!(site.antennas.is_default());
    site.map("a", &[(1, 50.0), (2, 50.0)]);
    site.map("b", &[(1, 510.0), (2, 490.0)]);
    assert_eq!(site.list(&cells), [0, 0]);
    assert_eq!(site.sectors(0), [(1, 500), (2, 500)]);
}

#[test]
fn the_bands_of_one_direction_are_one_antenna_and_a_small_cell_is_another() {
    let mut small = cell("shop", None);
    small.beam.is_small = true;
    let cells = [towards("n-4g", 358.0), towards("n-5g", 4.0), towards("s", 180.0), small];
    let mut site = Site::default();
    assert_eq!(site.list(&cells), [2, 2, 3, 1]);
    assert_eq!(site.azimuths(), [None, None, Some(1.0), Some(180.0)]);
    assert_eq!(site.used(), [false, true, true, true]);
    let reversed: Vec<RadioCell> = cells.into_iter().rev().collect();
    assert_eq!(Site::default().list(&reversed), [1, 3, 2, 2]);
}

#[test]
fn a_new_cell_renumbers_none_and_a_correction_applies_to_the_stored_number() {
    let mut site = Site::default();
    assert_eq!(site.list(&[towards("a", 120.0), towards("b", 240.0)]), [1, 2]);
    // The two directions were swapped by mistake.
    assert_eq!(
        site.list(&[towards("a", 240.0), towards("b", 120.0), towards("c", 0.0)]),
        [1, 2, 3]
    );
    assert_eq!(site.azimuths(), [None, Some(240.0), Some(120.0), Some(0.0)]);
    // A cell that is only renamed continues its antenna, and one that goes leaves its own for stored rows.
    assert_eq!(site.list(&[towards("a2", 240.0), towards("c", 0.0)]), [1, 3]);
    assert_eq!(site.used(), [false, true, false, true]);
}

#[test]
fn an_antenna_that_is_turned_on_a_date_is_two() {
    let mut site = Site::default();
    site.list(&[towards("a", 120.0)]);
    let before = RadioCell { days: 0b111, ..towards("a", 120.0) };
    let after = RadioCell { days: MONTH & !0b111, ..towards("a", 30.0) };
    assert_eq!(site.list(&[before, after]), [1, 2]);
    assert_eq!(site.azimuths(), [None, Some(120.0), Some(30.0)]);
}

#[test]
fn maps_that_differ_divide_an_antenna_whose_stored_rows_get_both() {
    let (mut site, cells) = (Site::default(), [towards("a", 0.0), towards("b", 0.0)]);
    assert_eq!(site.list(&cells), [1, 1]);
    site.map("a", &[(1, 300.0)]);
    site.map("b", &[(2, 100.0)]);
    assert_eq!(site.list(&cells), [2, 3]);
    assert_eq!(site.sectors(1), [(1, 750), (2, 250)]);
    assert_eq!([site.sectors(2), site.sectors(3)], [[(1, 1_000)], [(2, 1_000)]]);
    let settled = site.antennas.clone();
    site.list(&cells);
    assert_eq!(site.antennas, settled);
}

#[test]
fn cells_beyond_the_last_number_belong_to_the_whole_mast() {
    let mut site = Site::default();
    let cells: Vec<RadioCell> =
        (0..300).map(|number| cell(&format!("{number:03}"), None)).collect();
    for (sector, cell) in cells.iter().enumerate() {
        site.map(&cell.name, &[(sector, 1.0)]);
    }
    let expected: Vec<u8> = (1..=255).chain([0; 45]).collect();
    assert_eq!(site.list(&cells), expected);
    assert!(site.used()[0]);
}
