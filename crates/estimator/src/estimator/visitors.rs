//! Gives the visitors of a place one number, however they are divided.
//!
//! Footfall weighs each phone for its silences, so it is the best count of visitors. Tables by segment, frequency or home
//! have only the people who were seen. They give the shares, and footfall gives the total.
//!
//! Example: footfall has 50,000 visitors. After their corrections, workers and other visitors are 12,000 and 28,000,
//! so they are stated as 15,000 and 35,000. With 20,000 residents, the place has 70,000 people.

use std::collections::BTreeMap;

use error::Result;
use publication::Manifest;
use publication::dimension::Dimension;
use publication::dimension::bands::{PASSER, STAYERS};
use publication::legacy::is_legacy;

use super::catchment::Homes;
use super::ratios::{Rest, unguarded_percentages};
use super::{Estimator, Layout};
use crate::correction::Correction;
use crate::estimate::{Answer, Estimate};
use crate::measure::{Measure, PEOPLE, RESIDENTS, Residents, Unit, VISITORS};
use crate::request::{Request, When};

/// A table that divides the people of each place by one key.
#[derive(Clone, Copy)]
pub(super) struct Division {
    pub key: Dimension,
    pub key_position: usize,
    place_key: Dimension,
    place_position: usize,
}

impl Division {
    /// In an authority, a person may be a worker of one district and a visitor of another.
    fn has_totals(self) -> bool {
        self.place_key != Dimension::PresentLad || self.key == Dimension::VisitFrequency
    }

    /// How a table divides visitors, if it does.
    pub fn of(request: &Request, layout: &Layout<'_>) -> Option<Self> {
        let residents = request.measure.counted().residents;
        let (keys, is_of_seen) = (layout.keys(), layout.reading.column == "people");
        let place_position = keys.iter().position(|key| request.measure.subjects.contains(key));
        let place_position = place_position
            .filter(|_| keys.len() == 2 && is_of_seen && residents != Residents::NotToldApart)?;
        let (key_position, place_key) = (1 - place_position, keys[place_position]);
        let key = keys[key_position];
        let divides = match key {
            Dimension::Segment | Dimension::ZoneSegment => true,
            Dimension::District => place_key == Dimension::PresentIn,
            Dimension::Lad => place_key == Dimension::PresentLad,
            Dimension::VisitFrequency => layout.release.properties().counts_non_residents(),
            _ => false,
        };
        divides.then_some(Self { key, key_position, place_key, place_position })
    }
}

/// In a table by segment and further keys, drops the segments that a measure does not count: residents are no visitors,
/// and those who only pass through count only where a request names them.
pub(super) fn keep_segments_of_measure(
    request: &Request,
    layout: &Layout<'_>,
    cells: &mut Vec<Estimate>,
) {
    let is_segment = |key: Dimension| key.stored() == Dimension::Segment;
    let Some(position) = layout.keys().iter().copied().position(is_segment) else { return };
    let left_out: &[&str] = match request.measure.counted().residents {
        Residents::LeftOut => &[STAYERS[0], PASSER],
        Residents::Included if !request.keys().any(is_segment) => &[PASSER],
        _ => &[],
    };
    cells.retain(|cell| !left_out.contains(&cell.labels[position].as_str()));
}

impl Layout<'_> {
    /// Whether a request would get other figures from a reader who also had the tables that are `absent`: those of a
    /// better product, the totals to which its visitors are scaled, or the people of a place that it pairs with itself.
    pub(crate) fn gives_way_to(
        &self,
        request: &Request,
        is_absent: &dyn Fn(&str, &[Dimension]) -> bool,
    ) -> bool {
        let mut better = request.measure.counted().readings.iter().take_while(|reading| {
            (reading.product, reading.column) != (self.reading.product, self.reading.column)
        });
        let divided = Division::of(request, self).filter(|division| division.has_totals());
        // Any part of a place's people is held within their total, which is scaled too.
        let is_scaled = |key: &Dimension| {
            [Dimension::PresentIn, Dimension::Zone].contains(key)
                && *request.measure == PEOPLE
                && !is_legacy(self.release)
        };
        let scaled = divided
            .map(|division| division.place_key)
            .or_else(|| self.keys().iter().copied().find(is_scaled));
        let lacks_totals = |place_key: Dimension| {
            let mut totals =
                VISITORS.counted().readings.iter().filter(|reading| reading.needs.is_empty());
            totals.any(|reading| is_absent(reading.product, &[place_key]))
        };
        let lacks_whole = |whole: &Measure| {
            let has_table = |product| whole.subjects.iter().any(|key| is_absent(product, &[*key]));
            whole.counted().readings.iter().any(|reading| has_table(reading.product))
        };
        better.any(|reading| reading.fits(self.keys()) && is_absent(reading.product, self.keys()))
            || scaled.is_some_and(lacks_totals)
            || self.is_of_pairs() && request.measure.counted().within.is_some_and(lacks_whole)
    }

    /// The position of its district or zone, if it has the people of these, whole or by age and gender.
    fn place_of_people(&self, request: &Request) -> Option<usize> {
        let is_group = |key: Dimension| key.partitions_people() && !key.is_home();
        let mut others =
            (0..self.keys().len()).filter(|position| !is_group(self.keys()[*position]));
        let position = others.next().filter(|_| others.next().is_none())?;
        let is_of_place = [Dimension::PresentIn, Dimension::Zone].contains(&self.keys()[position]);
        (is_of_place && *request.measure == PEOPLE && !is_legacy(self.release)).then_some(position)
    }
}

impl<'published> Estimator<'published> {
    /// Scales the people of districts and zones, and their ages and genders, to the sum of the places' residents and
    /// visitors. Leaves any other cells as they are, and returns the releases of these sums.
    pub(super) fn scale_to_segments(
        &self,
        request: &Request,
        layout: &Layout<'published>,
        cells: &mut [Estimate],
    ) -> Result<Vec<&'published Manifest>> {
        let Some(position) = layout.place_of_people(request) else { return Ok(Vec::new()) };
        let place_key = layout.keys()[position];
        let mut of_places = request
            .without(|key| key != place_key)
            .by(place_key)
            .during(When::Month(layout.release.period.parse()?));
        of_places.basis = layout.basis;
        let sums = self.residents_and_visitors(&of_places, place_key)?;
        let Some(sums) = sums.filter(|sums| {
            sums.basis == layout.basis && sums.releases[0].days() == layout.release.days()
        }) else {
            return Ok(Vec::new());
        };
        let mut undivided = BTreeMap::new();
        for of_totals in
            self.choose(&of_places, None)?.iter().filter(|other| other.keys() == [place_key])
        {
            let totals = self.read(of_totals, &of_places.filters, Unit::People)?;
            undivided.extend(totals.into_iter().map(|total| (total.labels[0].clone(), total)));
        }
        let whole_sums = sums.estimates.iter().filter(|sum| !sum.lacks_parts);
        let sum_of: BTreeMap<&String, &Estimate> =
            whole_sums.map(|sum| (&sum.labels[0], sum)).collect();
        for cell in cells {
            let place = &cell.labels[position];
            let sum = sum_of.get(place).and_then(|sum| sum.published());
            let total = undivided.get(place).and_then(Estimate::published);
            if let (Some(part), Some(sum), Some(total)) = (cell.published(), sum, total) {
                let scaled = part.over(total).combine(sum, |share, sum| share * sum);
                cell.quantity =
                    Some(scaled.corrected_from(part.value(), Correction::ShareOfFootfall));
            }
        }
        Ok(sums.releases.into_iter().filter(|release| release.id != layout.release.id).collect())
    }

    /// The people of each place as the sum of its segments, or else of its residents and its footfall.
    fn residents_and_visitors(
        &self,
        of_places: &Request,
        place_key: Dimension,
    ) -> Result<Option<Answer<'published>>> {
        let segment_key =
            if place_key.is_zone() { Dimension::ZoneSegment } else { Dimension::Segment };
        let of_segments = self.count(&of_places.clone().only(segment_key, STAYERS), None)?;
        if of_segments.is_some() || place_key.is_zone() {
            return Ok(of_segments);
        }
        let mut of_homes = of_places.without(|_| true).of(&RESIDENTS).by(Dimension::District);
        if let Some(places) = of_places.labels_of(place_key) {
            of_homes = of_homes.only(Dimension::District, places);
        }
        let visitors = self.count(&of_places.clone().of(&VISITORS), None)?;
        let Some((mut sums, residents)) = visitors.zip(self.count(&of_homes, None)?) else {
            return Ok(None);
        };
        if !sums.releases[0].properties().counts_non_residents() || sums.basis != residents.basis {
            return Ok(None);
        }
        let published = residents.estimates.into_iter().filter(|home| home.published().is_some());
        let mut of_place: BTreeMap<Vec<String>, Estimate> =
            published.map(|home| (home.labels.clone(), home)).collect();
        let add_residents = |visitors: Estimate| {
            let residents = of_place.remove(&visitors.labels)?;
            visitors.published()?;
            Some(Estimate::sum(visitors.labels.clone(), vec![residents, visitors]))
        };
        sums.estimates = sums.estimates.into_iter().filter_map(add_residents).collect();
        sums.releases.extend(residents.releases);
        Ok(Some(sums))
    }

    /// Scales the cells without residents to the visitors of their place, where those are published. Returns the
    /// releases of these totals.
    pub(super) fn scale_to_visitors(
        &self,
        request: &Request,
        layout: &Layout<'published>,
        division: Division,
        cells: &mut Vec<Estimate>,
    ) -> Result<Vec<&'published Manifest>> {
        let Division { key, key_position, place_key, place_position } = division;
        let mut of_places = request
            .without(|other| other != place_key)
            .by(place_key)
            .during(When::Month(layout.release.period.parse()?));
        of_places.basis = layout.basis;
        let of_totals = of_places.clone().of(&VISITORS);
        // Without footfall, the total is itself a sum of such parts, and would be scaled to itself without end.
        let layouts = self.choose(&of_totals, None)?;
        let is_whole = layouts.iter().all(|layout| Division::of(&of_totals, layout).is_none());
        let totals =
            if division.has_totals() && is_whole { self.count(&of_totals, None)? } else { None };
        let totals = totals.filter(|totals| {
            let release = totals.releases[0];
            totals.basis == layout.basis
                && release.days() == layout.release.days()
                && release.properties().counts_non_residents()
        });
        let total_of: BTreeMap<&str, &Estimate> = totals
            .iter()
            .flat_map(|totals| &totals.estimates)
            .map(|total| (total.labels[0].as_str(), total))
            .collect();
        let homes = key.is_home().then(|| Homes::read(self, layout, &of_places)).transpose()?;

        let mut rows_of: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (row, cell) in cells.iter().enumerate() {
            rows_of.entry(cell.labels[place_position].clone()).or_default().push(row);
        }
        let mut is_kept = vec![true; cells.len()];
        let keeps_residents = request.measure.counted().residents == Residents::Included;
        for (place, rows) in rows_of {
            let parts: Vec<Estimate> = rows
                .iter()
                .map(|row| Estimate {
                    labels: vec![cells[*row].labels[key_position].clone()],
                    ..cells[*row].clone()
                })
                .collect();
            let is_visiting =
                |part: &Estimate| ![STAYERS[0], PASSER, &place].contains(&part.labels[0].as_str());
            // Where the residents lie in a pool, no home is known to be without them.
            let tells_residents =
                homes.is_none() || parts.iter().any(|part| part.labels[0] == place);
            for (row, part) in rows.iter().zip(&parts) {
                is_kept[*row] = keeps_residents || tells_residents && is_visiting(part);
            }
            let shares = if let Some(homes) = &homes {
                homes
                    .shares(&place, parts)
                    .filter(|shares| !shares.has_residents)
                    .map(|shares| shares.homes)
            } else {
                let mut parts: Vec<Estimate> = parts.into_iter().filter(is_visiting).collect();
                Rest::of(&mut parts, true, None).map(|rest| unguarded_percentages(parts, &rest))
            };
            let Some(total) = total_of.get(place.as_str()).and_then(|total| total.published())
            else {
                continue;
            };
            for share in shares.iter().flatten() {
                let row =
                    rows.iter().find(|row| cells[**row].labels[key_position] == share.labels[0]);
                if let Some((row, percent)) = row.zip(share.published()) {
                    let scaled = percent.combine(total, |percent, total| percent / 100.0 * total);
                    let seen = cells[*row].value().unwrap_or_default();
                    cells[*row].quantity =
                        Some(scaled.corrected_from(seen, Correction::ShareOfFootfall));
                }
            }
        }
        let mut is_kept = is_kept.into_iter();
        cells.retain(|_| is_kept.next().unwrap_or(true));
        let others = totals
            .into_iter()
            .flat_map(|totals| totals.releases)
            .filter(|release| release.id != layout.release.id);
        Ok(others.collect())
    }
}
