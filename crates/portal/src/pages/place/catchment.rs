//! Where 70 % of a place's visitors live, and how far the catchments of several places overlap.

use std::collections::BTreeSet;
use std::rc::Rc;

use error::Result;
use publication::dimension::Dimension;
use publication::{OTHER, Ratio};
use reference::{Level, OwnZone};
use serde_json::json;

use super::footfall::{DIFFERENT, FOOTFALL};
use crate::brief::{Cut, Form, Panel, Question, Series, Shelf, Subject, hidden};
use crate::cells::{Cell, Partition, PoolMembers};
use crate::map::Map;

/// The share of the visitors that retailers call the primary catchment.
const PRIMARY: f64 = 0.7;

/// A partner with some places only does not see the other homes, which still belong to the whole.
const UNLISTED: &str = "unlisted";

/// The homes that send most visitors are near, and their brief visits are missed most often. So a home weighs a power of its
/// visitors for each district: this number times the share of all visitors who were not seen. If half were not, a home with 1,600
/// weighs 16^0.125 = 1.4 times as much as one with 100. Measurements: docs/place-accuracy.md.
const TILT_BY_UNSEEN: f64 = 0.25;

/// A range allows for no such weights, and for so many times their power.
const TILTS_POSSIBLE: [f64; 2] = [0.0, 2.5];

/// The homes of one place's visitors.
#[derive(Clone)]
struct Catchment {
    /// Places and pools, those with most visitors for each place first.
    homes: Vec<Cell>,
    pools: Rc<PoolMembers>,
    /// All visitors, also those of hidden homes.
    total: Option<Cell>,
    /// Whether its residents cannot be told apart, as in an own zone or where they lie in a pool.
    has_residents: bool,
    /// The power by which homes are weighted.
    tilt: f64,
}

/// The map of the first subject, and what the others share with it.
pub fn panels(
    shelf: &Shelf<'_>,
    subjects: &[Subject],
    zone: Option<&OwnZone>,
) -> Result<Vec<Panel>> {
    let Some((cut, own)) = read(shelf, &subjects[0])? else { return Ok(Vec::new()) };
    let core = own.core();
    let in_core = |home: &Cell| core.iter().any(|it| it.code == home.code);
    let Some(reached) = own.share(|homes| homes.partition()?.share(in_core)) else {
        return Ok(Vec::new());
    };
    let shares = own.percentages();
    let level = cut.by.and_then(Dimension::level).unwrap_or(Level::District);
    let inside: BTreeSet<&str> = core.iter().flat_map(|it| own.members(it)).collect();

    let shaded = &shares[..core.len()];
    let mut pools = PoolMembers::clone(&own.pools);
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
            let is_inside = |code: &str| inside.contains(code) || code == subjects[0].label.code;
            let share = other.share(|homes| homes.share_living_in(is_inside));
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
    let mut catchment = Catchment::new(code, homes, pools, total);
    let visitors = |question| shelf.cut(question, subject).map(|cut| cut?.cells.pop()?.value);
    let seen = visitors(&Question { measures: &["people"], ..FOOTFALL })?;
    if let Some((seen, all)) = seen.zip(visitors(&DIFFERENT)?).filter(|_| !catchment.has_residents)
    {
        catchment.tilt = TILT_BY_UNSEEN * (1.0 - seen / all).max(0.0);
    }
    Ok(Some((cut, catchment)))
}

/// The visitors from each place of a home or pool; below zero if it is hidden.
fn density(home: &Cell, pools: &PoolMembers) -> f64 {
    let places = pools.get(&home.code).map_or(1.0, |members| members.iter().map(|_| 1.0).sum());
    home.value.unwrap_or(-1.0) / f64::max(places, 1.0)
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
        homes.sort_by(|one, other| density(other, &pools).total_cmp(&density(one, &pools)));
        Self { homes, pools: Rc::new(pools), total, has_residents: residents.is_none(), tilt: 0.0 }
    }

    /// The same with weighted homes. Hidden ones keep their people, and are taken for half as dense as any that is published.
    fn weighted(&self, tilt: f64) -> Self {
        let mut own = self.clone();
        let published = self.homes.iter().rfind(|it| it.value.is_some());
        let hidden_density = published.map_or(1.0, |it| density(it, &self.pools) / 2.0);
        for home in &mut own.homes {
            let Some(seen) = home.value else { continue };
            let weight = (density(home, &self.pools) / hidden_density).powf(tilt);
            (home.value, home.lo, home.hi) =
                (Some(seen * weight), home.lo * weight, home.hi * weight);
            home.range = home.range.map(|(lo, hi)| (lo * weight, hi.map(|hi| hi * weight)));
            if let Some(total) = &mut own.total {
                let unseen = seen * (weight - 1.0);
                (total.value, total.lo) = (total.value.map(|it| it + unseen), total.lo + unseen);
            }
        }
        own
    }

    /// A share of all visitors, seen or not, from the way in which it follows from homes.
    fn share(&self, of: impl Fn(&Self) -> Option<Ratio>) -> Option<Ratio> {
        let Ratio { value, lo, hi } = of(&self.weighted(self.tilt))?;
        let others = TILTS_POSSIBLE
            .map(|times| of(&self.weighted(times * self.tilt)).map_or(value, |it| it.value));
        let (least, most) =
            (others.into_iter().fold(value, f64::min), others.into_iter().fold(value, f64::max));
        let (below, above) = ((value - lo).hypot(value - least), (hi - value).hypot(most - value));
        Some(Ratio { value, lo: value - below, hi: value + above }.at_least(0.0).at_most(1.0))
    }

    /// Each published home as a percentage of all visitors.
    fn percentages(&self) -> Vec<Cell> {
        let percentage = |home: &Cell| {
            let share = self.share(|homes| homes.partition()?.share(|it| it.code == home.code))?;
            Some(Cell {
                status: home.status.clone(),
                outage: home.outage,
                ..Cell::percentage(&home.code, Some(share))
            })
        };
        self.homes.iter().filter_map(percentage).collect()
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
        let weighted = self.weighted(self.tilt);
        for percent in
            weighted.partition().iter().flat_map(Partition::percentages).filter_map(|it| it.value)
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
    fn the_nearest_homes_get_back_their_unseen_visitors() {
        // A district of the travel diaries' town: these four homes have 49 % of its visitors, and 45 % of those who were seen.
        let homes = [
            ("own", 1_000.0),
            ("a", 198.0),
            ("b", 164.0),
            ("c", 117.0),
            ("d", 109.0),
            (UNLISTED, 0.0),
        ];
        let homes = homes.map(|(code, it)| Cell::example(code, it)).into();
        let seen =
            Catchment::new("own", homes, PoolMembers::new(), Some(Cell::example("", 2_304.0)));
        let percent =
            |homes: &Catchment| homes.percentages().iter().filter_map(|it| it.value).sum::<f64>();
        assert!(percent(&seen) < 46.0);
        assert!((47.5..52.0).contains(&percent(&Catchment { tilt: TILT_BY_UNSEEN / 2.0, ..seen })));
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
