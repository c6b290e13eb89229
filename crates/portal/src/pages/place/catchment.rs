//! Where 70 % of a place's visitors live, and how far the catchments of several places overlap.

use std::collections::BTreeSet;

use error::Result;
use publication::dimension::Dimension;
use publication::{OTHER, Ratio};
use reference::{Level, OwnZone};
use serde_json::json;

use crate::brief::{Cut, Form, Panel, Question, Series, Shelf, Subject, hidden};
use crate::cells::{Cell, Partition, PoolMembers};
use crate::map::Map;

/// The share of the visitors that retailers call the primary catchment.
const PRIMARY: f64 = 0.7;

/// A partner with some places only does not see the other homes, which still belong to the whole.
const UNLISTED: &str = "unlisted";

/// The homes of one place's visitors.
struct Catchment {
    /// Places and pools, those with most visitors for each place first.
    homes: Vec<Cell>,
    pools: PoolMembers,
    /// All visitors, also those of hidden homes.
    total: Option<Cell>,
    /// Whether its residents cannot be told apart, as in an own zone or where they lie in a pool.
    has_residents: bool,
}

/// The map of the first subject, and what the others share with it.
pub fn panels(
    shelf: &Shelf<'_>,
    subjects: &[Subject],
    zone: Option<&OwnZone>,
) -> Result<Vec<Panel>> {
    let Some((cut, own)) = read(shelf, &subjects[0])? else { return Ok(Vec::new()) };
    let (Some(whole), core) = (own.partition(), own.core()) else { return Ok(Vec::new()) };
    let Some(reached) = whole.share(|it| core.contains(it)) else { return Ok(Vec::new()) };
    let mut shares = whole.percentages();
    shares.retain(|it| it.value.is_some());
    let level = cut.by.and_then(Dimension::level).unwrap_or(Level::District);
    let inside: BTreeSet<&str> = core.iter().flat_map(|it| own.members(it)).collect();

    let shaded = &shares[..core.len()];
    let mut pools = own.pools.clone();
    pools.retain(|pool, _| core.iter().any(|it| it.code == *pool));
    let (map, field) = if level == Level::Lad {
        (Map::of(level, shaded, shaded.iter().filter_map(|it| it.value).collect()), "lad")
    } else {
        (Map::of_partners(shaded, pools), "code")
    };
    let mut map = map.leading_to(Some(shelf.link("/place", (field, ""))));
    map.chosen = subjects.iter().map(|it| it.label.code.clone()).collect();
    map.is_catchment = true;
    if let Some(zone) = zone {
        map.add_zone(&shelf.visit.portal.gazetteer, zone, None);
    }

    let blank = |id, form| Panel {
        measure: if own.has_residents { "people_share" } else { "visitor_share" },
        words: "non_residents",
        ..shelf.panel((id, form), &cut)
    };
    let mut panel = blank("catchment_map", Form::Map);
    shelf.add(&mut panel, cut.by, Series { cells: shares, ..shelf.series(0, &cut) });
    // A pool of one place is that place.
    for row in &mut panel.rows {
        if let Some([only]) = own.pools.get(&row.code).map(Vec::as_slice) {
            *row = shelf.label(Dimension::District, only);
        }
    }
    panel.more = map.shown(&shelf.visit.portal.gazetteer);
    panel.more["core"] = json!({
        "share": Cell::percentage("", Some(reached)), "is_reached": reached.value >= PRIMARY, "rows": core.len(),
        "places": inside.len(), "has_residents": own.has_residents,
    });

    let mut overlap =
        Panel { by: "place", level: json!(null), ..blank("catchment_overlap", Form::Bars) };
    let mut series = Series { cells: Vec::new(), ..shelf.series(0, &cut) };
    for subject in &subjects[1..] {
        if let Some((_, other)) = read(shelf, subject)?.filter(|(it, _)| it.by == cut.by) {
            // A site draws on its own residents too.
            let share = other
                .share_living_in(|code| inside.contains(code) || code == subjects[0].label.code);
            series.cells.push(Cell::percentage(&subject.label.code, share));
            overlap.rows.push(crate::brief::Label { key: "place", ..subject.label.clone() });
        }
    }
    overlap.series.push(series);
    Ok([panel, overlap].into_iter().filter(|it| !it.rows.is_empty()).collect())
}

fn read<'page>(
    shelf: &'page Shelf<'_>,
    subject: &'page Subject,
) -> Result<Option<(Cut<'page>, Catchment)>> {
    let (code, is_authority) =
        (&subject.label.code, subject.anchors[0].key == Dimension::PresentLad);
    let everybody = Question { products: &["catchment", "zone_visitors"], ..Question::PEOPLE };
    let by = [if is_authority { Dimension::Lad } else { Dimension::District }];
    let Some(cut) = shelf.cut(&Question { by: &by, ..everybody }, subject)? else {
        return Ok(None);
    };
    let total = shelf.cut(&everybody, subject)?.and_then(|mut it| it.cells.pop());
    let pools = shelf.pools(&cut, code)?;
    let mut homes = cut.cells.clone();
    let is_published = |pool: &String| homes.iter().any(|it| it.code == *pool);
    let is_complete = shelf.source.partner.places.is_none()
        && !pools.is_empty()
        && pools.keys().all(is_published);
    // Tables of pairs have no rows for hidden cells, so the total says how many people are lacking.
    if total.as_ref().is_some_and(|it| it.value.is_some()) || !is_complete {
        homes.push(hidden(UNLISTED));
    }
    Ok(Some((cut, Catchment::new(code, homes, pools, total))))
}

impl Catchment {
    /// From the homes and the total of everybody who stayed in a place.
    fn new(place: &str, mut homes: Vec<Cell>, pools: PoolMembers, mut total: Option<Cell>) -> Self {
        homes.retain(|it| it.code != OTHER);
        let residents = homes
            .iter()
            .position(|it| it.code == place && it.value.is_some())
            .map(|at| homes.remove(at));
        if let Some((all, residents)) = total.as_mut().zip(residents.as_ref())
            && let Some((people, living_there)) = all.value.zip(residents.value)
        {
            let noise = (people - all.lo).hypot(living_there - residents.lo);
            (all.value, all.lo) = (Some(people - living_there), people - living_there - noise);
        }
        let density = |it: &Cell| {
            let places =
                pools.get(&it.code).map_or(1.0, |members| members.iter().map(|_| 1.0).sum());
            it.value.unwrap_or(-1.0) / f64::max(places, 1.0)
        };
        homes.sort_by(|one, other| density(other).total_cmp(&density(one)));
        Self { homes, pools, total, has_residents: residents.is_none() }
    }

    fn partition(&self) -> Option<Partition<'_>> {
        Partition::new(&self.homes, self.total.as_ref())
    }

    fn members<'own>(&'own self, home: &'own Cell) -> impl Iterator<Item = &'own str> {
        self.pools
            .get(&home.code)
            .map_or(std::slice::from_ref(&home.code), Vec::as_slice)
            .iter()
            .map(String::as_str)
    }

    /// The first homes that together reach [`PRIMARY`], or else all that are published.
    fn core(&self) -> &[Cell] {
        let (mut reached, mut rows) = (0.0, 0);
        for percent in
            self.partition().iter().flat_map(Partition::percentages).filter_map(|it| it.value)
        {
            rows += usize::from(reached < 100.0 * PRIMARY);
            reached += percent;
        }
        &self.homes[..rows]
    }

    /// The share of the visitors who live in some places. A pool that lies partly in them counts by its members, and
    /// the range allows for none and for all of it.
    fn share_living_in(&self, is_inside: impl Fn(&str) -> bool) -> Option<Ratio> {
        let whole = self.partition()?;
        let part_inside = |home: &Cell| {
            let count = |inside_only: bool| {
                self.members(home).map(|it| f64::from(!inside_only || is_inside(it))).sum::<f64>()
            };
            count(true) / count(false).max(1.0)
        };
        let percentages = whole.percentages();
        let value =
            percentages.iter().filter_map(|it| Some(it.value? * part_inside(it) / 100.0)).sum();
        let lo = whole.share(|it| part_inside(it) >= 1.0).map_or(0.0, |it| it.lo);
        let hi = whole.share(|it| part_inside(it) > 0.0 || it.code == UNLISTED)?.hi;
        Some(Ratio { value, lo, hi })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn catchment(everybody: f64) -> Catchment {
        let homes =
            [("own", 9_000.0), ("pool", 280.0), ("b", 220.0), ("a", 500.0), (UNLISTED, 0.0)];
        let pools = [("pool".to_owned(), ["c", "d", "e", "f"].map(str::to_owned).into())].into();
        Catchment::new(
            "own",
            homes.map(|(code, it)| Cell::example(code, it)).into(),
            pools,
            Some(Cell::example("", everybody)),
        )
    }

    #[test]
    fn the_core_has_the_densest_homes_without_residents_and_allows_for_hidden_ones() {
        let core = |everybody| {
            catchment(everybody).core().iter().map(|it| it.code.clone()).collect::<Vec<_>>()
        };
        assert_eq!(core(10_000.0), ["a", "b"]);
        assert_eq!(core(10_300.0), ["a", "b", "pool"]);
    }

    #[test]
    fn a_pool_that_overlaps_in_part_widens_the_range() {
        let share = catchment(10_000.0).share_living_in(|it| ["a", "c"].contains(&it)).unwrap();
        assert!(
            (share.value - 0.57).abs() < 1e-9 && share.lo < 0.5 && share.hi > 0.78,
            "{share:?}"
        );
    }
}
