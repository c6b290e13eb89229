//! Own zones, which are sets of sectors, and the guard against differences between them and other areas.
//!
//! Sectors that no district, authority or zone tells apart form an *atom*. A new zone may cut an atom only if both
//! parts have enough residents, by public figures.
//! Guarantee: every union, intersection and difference of districts, authorities and zones consists of whole atoms. So
//! it has enough residents, or districts and authorities alone give it, because the atoms of districts and authorities
//! are the second kind, and each cut replaces one atom by two of the first kind. Source: privacy model §6.
//!
//! A *venue* is a zone that cuts no atom, and may have few residents. It shares no sector with another venue, and each
//! atom that it touches keeps enough residents outside all venues; later cuts count only those.
//! Guarantee: a sum or difference of figures of all these areas describes enough residents, or districts and authorities
//! alone give it, or it is made of venues' own figures, which the floor hides when they are small. For it weighs the
//! sectors of an atom that are in no venue alike: either these count, or only venues do. The figure of a union is no
//! such sum, so a venue is never counted together with another zone.

use std::collections::{BTreeMap, BTreeSet};

use super::model::{Geography, Sector};
use super::paged;

/// A set of sectors with a name, which never changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnZone {
    /// Its name in SQL and in releases.
    pub name: String,
    /// The only partner who may ask about it; without one, it is for everybody.
    pub partner: Option<String>,
    /// The numbers of its sectors, ascending. The list is [`paged`]: read it with [`Self::members`].
    pub sectors: Vec<u16>,
}

impl OwnZone {
    /// The zone of the sectors at these ascending positions.
    pub fn of(
        name: String,
        partner: Option<String>,
        members: impl IntoIterator<Item = usize>,
    ) -> Self {
        let sectors = paged::write(members.into_iter().map(|it| (it, ())))
            .into_iter()
            .map(|it| it.0)
            .collect();
        Self { name, partner, sectors }
    }

    /// The positions of its sectors, ascending.
    pub fn members(&self) -> impl Iterator<Item = usize> {
        paged::read(self.sectors.iter().map(|it| (*it, ()))).map(|it| it.0)
    }
}

/// The atoms of a geography and its zones; `N` numbers sectors, and is `usize` for a wide geography.
#[derive(Clone, Debug)]
pub struct Atoms<N = u16> {
    /// The atom of each sector.
    of_sector: Vec<usize>,
    /// The sectors of each atom, ascending.
    members: Vec<Vec<N>>,
    /// The residents of each sector.
    residents: Vec<f64>,
    /// Whether each sector is in a venue.
    in_venue: Vec<bool>,
    /// The fewest residents of a part.
    least: f64,
}

/// An atom that a zone cuts, so that a part has too few residents.
#[derive(Clone, Debug, PartialEq)]
pub struct Sliver<N = u16> {
    /// The sectors of the smaller part.
    pub sectors: Vec<N>,
    /// Its residents.
    pub residents: f64,
    /// Whether it is the part inside the zone.
    pub is_inside: bool,
    /// The sectors of the other part.
    pub others: Vec<N>,
}

impl Atoms {
    /// The atoms of a geography without zones, whose sectors have these residents; a cut must leave `least` on each side.
    #[must_use]
    pub fn new(geography: &Geography, residents: Vec<f64>, least: f64) -> Self {
        Self::of(geography, residents, least)
    }
}

impl<N: Copy + Ord + Into<usize> + TryFrom<usize>> Atoms<N> {
    /// [`Atoms::new`] with any numbers.
    #[must_use]
    pub fn of(geography: &Geography, residents: Vec<f64>, least: f64) -> Self {
        let (mut known, mut members) = (BTreeMap::new(), Vec::<Vec<N>>::new());
        let atom = |(number, it): (usize, &Sector)| {
            let atom = *known.entry((it.district, it.lad, it.region)).or_insert(members.len());
            members.resize(known.len(), Vec::new());
            members[atom].extend(N::try_from(number).ok());
            atom
        };
        let of_sector = geography.sectors.iter().enumerate().map(atom).collect();
        Self {
            of_sector,
            members,
            residents,
            in_venue: vec![false; geography.sectors.len()],
            least,
        }
    }

    /// The residents of some sectors.
    #[must_use]
    pub fn residents(&self, sectors: &[N]) -> f64 {
        sectors.iter().filter_map(|it| self.residents.get(position(*it))).sum()
    }

    /// The residents of those of some sectors that are in no venue.
    fn outside_venues(&self, sectors: &[N]) -> f64 {
        let own = sectors.iter().map(|it| position(*it)).filter(|it| !self.in_venue[*it]);
        own.filter_map(|it| self.residents.get(it)).sum()
    }

    /// Whether these ascending sectors may be a venue.
    #[must_use]
    pub fn allows_venue(&self, zone: &[N]) -> bool {
        let cuts = self.cuts(zone);
        cuts.iter().map(|it| it.1.len()).sum::<usize>() == zone.len()
            && zone.iter().all(|it| !self.in_venue[position(*it)])
            && cuts.iter().all(|it| self.outside_venues(&it.2) >= self.least)
    }

    /// Takes note of a venue.
    pub fn add_venue(&mut self, zone: &[N]) {
        for sector in zone {
            self.in_venue[position(*sector)] = true;
        }
    }

    /// The parts with too few residents that a zone of these ascending sectors would set apart.
    #[must_use]
    pub fn slivers(&self, zone: &[N]) -> Vec<Sliver<N>> {
        let smaller = |(_, inside, outside): (usize, Vec<N>, Vec<N>)| {
            let size = |it: &[N]| (self.outside_venues(it), it.len());
            let is_inside = size(&inside) < size(&outside);
            let (sectors, others) = if is_inside { (inside, outside) } else { (outside, inside) };
            Sliver { residents: self.outside_venues(&sectors), sectors, is_inside, others }
        };
        self.cuts(zone).into_iter().map(smaller).filter(|it| it.residents < self.least).collect()
    }

    /// The nearest zone without slivers: each joins the rest of its atom. If nothing would be left, the rest joins it.
    #[must_use]
    pub fn snapped(&self, zone: &[N]) -> Vec<N> {
        let (slivers, mut own) = (self.slivers(zone), zone.to_vec());
        for sliver in &slivers {
            own.retain(|it| !sliver.sectors.contains(it));
            own.extend(sliver.sectors.iter().filter(|_| !sliver.is_inside));
        }
        if own.is_empty() {
            own = slivers.into_iter().flat_map(|it| [it.sectors, it.others]).flatten().collect();
        }
        own.sort_unstable();
        own
    }

    /// Cuts the atoms along the border of a zone of these ascending sectors.
    pub fn add(&mut self, zone: &[N]) {
        for (atom, inside, outside) in self.cuts(zone) {
            for sector in &inside {
                self.of_sector[position(*sector)] = self.members.len();
            }
            self.members[atom] = outside;
            self.members.push(inside);
        }
    }

    /// Each atom that lies partly in a zone, with its sectors inside and outside.
    fn cuts(&self, zone: &[N]) -> Vec<(usize, Vec<N>, Vec<N>)> {
        let atoms = zone.iter().filter_map(|it| self.of_sector.get(position(*it)).copied());
        let parts = |atom: usize| {
            let (inside, outside): (Vec<N>, Vec<N>) =
                self.members[atom].iter().partition(|it| zone.binary_search(it).is_ok());
            (!outside.is_empty()).then_some((atom, inside, outside))
        };
        atoms.collect::<BTreeSet<_>>().into_iter().filter_map(parts).collect()
    }
}

fn position(number: impl Into<usize>) -> usize {
    number.into()
}

#[cfg(test)]
mod tests {
    use super::super::{Atlas, Level, Shape};
    use super::*;

    fn atoms() -> Atoms {
        let land = Geography::built_in();
        Atoms::new(land, land.sectors.iter().map(|it| f64::from(it.postcodes)).collect(), 70.0)
    }

    fn numbers(codes: &[&str]) -> Vec<u16> {
        codes.iter().map(|it| Geography::built_in().sector_index(it).unwrap()).collect()
    }

    /// M1 has 77, 108, 71, 52, 69, 35 and 79 postcodes in its sectors.
    #[test]
    fn a_zone_may_not_differ_from_a_district_or_a_zone_by_few_residents() {
        let mut atoms = atoms();
        let slivers = |atoms: &Atoms, codes: &[&str]| -> Vec<_> {
            atoms
                .slivers(&numbers(codes))
                .into_iter()
                .map(|it| (it.sectors, it.is_inside))
                .collect()
        };
        assert_eq!(slivers(&atoms, &["M1 3"]), []);
        assert_eq!(slivers(&atoms, &["M1 5"]), [(numbers(&["M1 5"]), true)]);
        let nearly_all = ["M1 1", "M1 2", "M1 3", "M1 4", "M1 5", "M1 7"];
        assert_eq!(slivers(&atoms, &nearly_all), [(numbers(&["M1 6"]), false)]);
        assert_eq!(slivers(&atoms, &["M1 1", "M1 4"]), []);
        atoms.add(&numbers(&["M1 1", "M1 4"]));
        assert_eq!(slivers(&atoms, &["M1 1"]), [(numbers(&["M1 4"]), false)]);
        assert_eq!(slivers(&atoms, &["M1 2", "M1 4"]), [(numbers(&["M1 4"]), true)]);
        assert_eq!(atoms.snapped(&numbers(&["M1 2", "M1 4"])), numbers(&["M1 2"]));
        assert_eq!(atoms.snapped(&numbers(&["M1 4"])), numbers(&["M1 1", "M1 4"]));
    }

    #[test]
    fn no_difference_of_other_areas_gives_a_venue() {
        let mut atoms = atoms();
        let (venue, rest) =
            (numbers(&["M1 6"]), numbers(&["M1 1", "M1 2", "M1 3", "M1 4", "M1 5", "M1 7"]));
        assert!(atoms.allows_venue(&venue) && !atoms.allows_venue(&rest));
        atoms.add_venue(&venue);
        // Its complement in the district, as a zone or as a venue; itself with more; a whole district.
        assert!(!atoms.slivers(&rest).is_empty() && !atoms.allows_venue(&rest));
        assert!(!atoms.allows_venue(&numbers(&["M1 4", "M1 6"])));
        assert!(!atoms.slivers(&numbers(&["M1 4", "M1 6"])).is_empty());
        let mut whole = [rest, venue].concat();
        whole.sort_unstable();
        assert!(!self::atoms().allows_venue(&whole));
        // A zone with it, and the same zone without it.
        assert_eq!(atoms.slivers(&numbers(&["M1 2", "M1 6"])), []);
        atoms.add(&numbers(&["M1 2", "M1 6"]));
        let without = numbers(&["M1 2"]);
        assert!(!atoms.slivers(&without).is_empty() && !atoms.allows_venue(&without));
    }

    /// The guarantee, by brute force: sectors are grouped by all the areas that hold them.
    #[test]
    fn growing_circles_set_no_small_group_apart_unless_the_guard_is_left_out() {
        let land = Geography::built_in();
        let atlas = Atlas::new(land);
        let fitted = |step: i32| {
            let centre = (53.4794 + 0.01 * f64::from(step % 3), -2.2453);
            Shape::circle(centre, f64::from(300 + 50 * step)).unwrap().fit(land, &atlas).sectors
        };
        let circles: Vec<_> = (0..60).map(fitted).collect();
        let smallest = |is_guarded: bool| {
            let (mut atoms, mut zones) = (atoms(), Vec::new());
            for drawn in circles.clone() {
                let zone = if is_guarded { atoms.snapped(&drawn) } else { drawn };
                assert!(!is_guarded || atoms.slivers(&zone).is_empty());
                atoms.add(&zone);
                zones.push(zone);
            }
            let mut groups = BTreeMap::<_, Vec<u16>>::new();
            for (number, it) in (0..).zip(&land.sectors) {
                let holders: Vec<bool> = zones.iter().map(|it| it.contains(&number)).collect();
                groups.entry((it.district, it.lad, holders)).or_default().push(number);
            }
            // Those that districts and authorities alone give are not new.
            groups.retain(|(district, lad, _), own| {
                let all = land.sectors_of(Level::District, *district);
                all.filter(|it| it.1.lad == *lad).count() > own.len()
            });
            groups.values().map(|it| atoms.residents(it)).fold(f64::INFINITY, f64::min)
        };
        assert!((70.0..200.0).contains(&smallest(true)) && smallest(false) < 20.0);
    }
}
