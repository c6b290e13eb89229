//! Flows between places: the largest on a map and in a list, and a matrix of the busiest places, by time and purpose.

mod checks;

use std::collections::{BTreeMap, BTreeSet};

use axum::Extension;
use axum::response::Response;
use error::Result;
use publication::Manifest;
use publication::product::Rows;

use publication::dimension::Dimension;
use publication::pools::is_pool;
use query::Table;
use reference::Level;
use serde_json::json;

use crate::brief::{self, Brief, Cut, Form, Label, Panel, Shelf};
use crate::cells::{self, Cell, PoolMembers};
use crate::find;
use crate::map::{Line, Map};
use crate::page::Answer;
use crate::visit::{Visiting, address};

/// The product and the two ends of each kind of flow.
const KINDS: [(&str, Dimension, Dimension); 4] = [
    ("trips", Dimension::Origin, Dimension::Destination),
    ("trips", Dimension::OriginLad, Dimension::DestinationLad),
    ("commuting", Dimension::NightHome, Dimension::Workplace),
    ("commuting", Dimension::NightHomeLad, Dimension::WorkplaceLad),
];

/// The keys that may divide flows.
const SLICED_BY: [Dimension; 3] = [Dimension::DayType, Dimension::Daypart, Dimension::Purpose];

/// The most flows on a map, and in its file.
const DRAWN: usize = 200;

/// The places on each side of the matrix.
const SIDE: usize = 8;

/// A kind of flow that the reader may see.
struct Offer<'page> {
    release: &'page Manifest,
    ends: (Dimension, Dimension),
    level: Level,
    slices: Vec<Slice>,
}

/// The flows of one time and purpose.
struct Slice {
    /// Its name in an address, such as `weekday 06-10`; empty for all flows.
    code: String,
    table: Table,
    at: Vec<(Dimension, String)>,
}

/// The published number of a pair of places; the cell's code is that of the start.
struct Flow {
    cell: Cell,
    to: String,
}

pub async fn show(Extension(visit): Visiting) -> Answer<Response> {
    brief::answer(&visit, describe).await
}

fn offers<'page>(shelf: &Shelf<'page>) -> Result<Vec<Offer<'page>>> {
    let mut offers = Vec::new();
    for (product, from, to) in KINDS {
        let Some((release, level)) = shelf.newest(product).first().copied().zip(from.level())
        else {
            continue;
        };
        let mut slices = Vec::new();
        for table in shelf.tables(release)? {
            let ends = table.keys.iter().filter(|it| !SLICED_BY.contains(it));
            // An agreement may leave out all rows of a table.
            if ends.clone().count() == 2
                && ends.clone().all(|it| [from, to].contains(it))
                && table.has("people")?
            {
                slices.extend(slices_of(&table)?);
            }
        }
        slices.sort_by_key(|it| (it.at.len(), it.code.clone()));
        if !slices.is_empty() {
            offers.push(Offer { release, ends: (from, to), level, slices });
        }
    }
    Ok(offers)
}

/// Each combination of the times and purposes that a table has.
fn slices_of(table: &Table) -> Result<Vec<Slice>> {
    let mut all: Vec<Vec<(Dimension, String)>> = vec![Vec::new()];
    for key in SLICED_BY.into_iter().filter(|it| table.keys.contains(it)) {
        let codes = table.values(key)?;
        all = all
            .iter()
            .flat_map(|at| codes.iter().map(move |code| [&at[..], &[(key, code.clone())]].concat()))
            .collect();
    }
    let slice = |at: Vec<(Dimension, String)>| {
        let codes: Vec<&str> = at.iter().map(|(_, code)| code.as_str()).collect();
        Slice { code: codes.join(" "), table: table.clone(), at }
    };
    Ok(all.into_iter().map(slice).collect())
}

/// The published flows, the largest first. They are trips if the pairs that have trips hold a fifth of the people, and else people:
/// a ranking of the few pairs that have trips would leave out larger ones.
fn flows(
    table: &Table,
    ends: (Dimension, Dimension),
    wanted: &query::Wanted<'_>,
) -> Result<(&'static str, Vec<Flow>)> {
    let people = cells::pairs(table, ends, "people", wanted)?;
    let counted = if table.has("average_day")? { "average_day" } else { "rows" };
    let trips = cells::pairs(table, ends, counted, wanted)?;
    let with_trips: BTreeSet<_> = trips.iter().map(|(cell, to)| (&cell.code, to)).collect();
    let [covered, others] = [true, false].map(|has_trips| {
        let own =
            people.iter().filter(|(cell, to)| with_trips.contains(&(&cell.code, to)) == has_trips);
        own.filter_map(|(cell, _)| cell.value).sum::<f64>()
    });
    let is_of_trips = !trips.is_empty() && 4.0 * covered >= others;
    let (measure, pairs) = if is_of_trips { (counted, trips) } else { ("people", people) };
    let mut flows: Vec<Flow> = pairs.into_iter().map(|(cell, to)| Flow { cell, to }).collect();
    flows.sort_by(|one, other| other.size().total_cmp(&one.size()));
    Ok((measure, flows))
}

fn describe(shelf: &Shelf<'_>) -> Result<Option<Brief>> {
    let (visit, gazetteer, offers) = (shelf.visit, &shelf.visit.portal.gazetteer, offers(shelf)?);
    let typed = visit.field("place").trim();
    let named = offers.iter().find(|it| it.ends.0.name() == visit.field("kind"));
    let mut brief = Brief {
        template: "flows.html",
        values: json!({}),
        figures: Vec::new(),
        panels: Vec::new(),
    };
    let places = find::places(shelf, &[], typed);
    let within = |level: Level| {
        places.iter().find_map(|(key, code)| match key.level() {
            Some(Level::District) => gazetteer.district(code)?.within(level),
            own => (own == Some(level)).then_some(code.as_str()),
        })
    };
    let fitting = || offers.iter().find(|it| within(it.level).is_some());
    let Some(offer) = named.or_else(fitting).or(offers.first()) else { return Ok(Some(brief)) };
    let focus = within(offer.level);
    let slice =
        offer.slices.iter().find(|it| it.code == visit.field("time")).unwrap_or(&offer.slices[0]);
    let table = &slice.table;
    let at: Vec<_> = slice.at.iter().map(|(key, code)| (*key, code.as_str())).collect();
    let (measure, flows) = flows(table, offer.ends, &cells::wanted(&at))?;
    let cut = Cut {
        release: offer.release,
        table: table.clone(),
        by: Some(offer.ends.0),
        measure,
        anchor: None,
        at: slice.at.clone(),
        cells: Vec::new(),
    };
    let touches = |it: &&Flow| focus.is_none_or(|own| it.cell.code == own || it.to == own);
    let between = flows.iter().filter(touches).filter(|it| it.cell.code != it.to);
    // A pool lies around one place, and is larger than its pairs: it is shown with that place, and is never the largest flow.
    let drawn: Vec<&Flow> =
        between.filter(|it| focus.is_some() || !is_pool(&it.to)).take(DRAWN).collect();
    let largest = drawn.iter().copied().find(|it| !is_pool(&it.to));
    let pools = focus.map(|place| shelf.pools(&cut, place)).transpose()?.unwrap_or_default();

    let mut map = offer.list(shelf, &cut, ("flows", Form::Map), &drawn);
    map.more = offer.map(shelf, &drawn, focus, pools).shown(gazetteer);
    let ends = |is_wanted: &dyn Fn(&Flow) -> bool| drawn.iter().copied().find(|it| is_wanted(it));
    let inside = flows.iter().filter(touches).find(|it| it.cell.code == it.to);
    let back = largest.and_then(|top| ends(&|it| it.cell.code == top.to && it.to == top.cell.code));
    // A two-way pair prints one figure in both directions, which is no finding about the way back.
    let is_two_way = shelf.is_two_way(&cut)?;
    let back = back.filter(|_| !is_two_way);
    for (id, flow) in [("largest", largest), ("back", back), ("inside", inside)] {
        brief.figures.extend(flow.map(|it| offer.list(shelf, &cut, (id, Form::Figure), &[it])));
    }
    brief.panels = vec![map, offer.list(shelf, &cut, ("top_flows", Form::Ranked), &drawn)];
    brief.panels.extend(offer.matrix(shelf, &cut, &flows, flows.iter().filter(touches)));
    let pooled: Vec<&Flow> =
        flows.iter().filter(|it| focus.is_none() && is_pool(&it.to)).take(DRAWN).collect();
    if !pooled.is_empty() {
        brief.panels.push(offer.list(shelf, &cut, ("pooled_flows", Form::Ranked), &pooled));
    }
    let tab = |it: &Offer<'_>| {
        let query = [("kind", it.ends.0.name()), ("place", typed), ("month", visit.field("month"))];
        let link = address("/flows", query.into_iter().filter(|it| !it.1.is_empty()));
        json!({ "is_of_commuters": it.is_of_commuters(), "level": gazetteer.level(it.level), "link": link, "is_shown": it.ends == offer.ends })
    };
    let times = offer.slices.iter().map(|it| {
        let labels: Vec<Label> = it.at.iter().map(|(key, code)| shelf.label(*key, code)).collect();
        json!({ "code": it.code, "labels": labels })
    });
    let mut checked = None;
    if offer.release.properties().rows == Rows::Trips && focus.is_none() {
        brief.panels.extend(checks::panels(shelf, offer.release)?);
        checked = checks::figures(shelf, &cut, &flows)?;
    }
    brief.values = json!({
        "tabs": offers.iter().map(tab).collect::<Vec<_>>(), "kind": offer.ends.0, "is_of_commuters": offer.is_of_commuters(),
        "times": times.collect::<Vec<_>>(), "time": slice.code, "checks": checked, "place": typed,
        "focus": focus.map(|it| shelf.label(offer.ends.0, it)),
    });
    Ok(Some(brief))
}

impl Flow {
    fn size(&self) -> f64 {
        self.cell.value.unwrap_or_default()
    }
}

impl Offer<'_> {
    fn is_of_commuters(&self) -> bool {
        self.release.properties().rows == Rows::Commuters
    }

    /// The section of the texts that names its measures.
    fn words(&self) -> &'static str {
        if self.is_of_commuters() { "commuters" } else { "flow" }
    }

    /// A row for each flow.
    fn list(
        &self,
        shelf: &Shelf<'_>,
        cut: &Cut<'_>,
        kind: (&'static str, Form),
        flows: &[&Flow],
    ) -> Panel {
        let row = |it: &&Flow| {
            let to = Some(Box::new(shelf.label(self.ends.1, &it.to)));
            Label { to, link: None, ..shelf.label(self.ends.0, &it.cell.code) }
        };
        let mut series = shelf.series(0, cut);
        series.cells = flows.iter().map(|it| it.cell.clone()).collect();
        let (rows, words) = (flows.iter().map(row).collect(), self.words());
        Panel { rows, series: vec![series], words, ..shelf.panel(kind, cut) }
    }

    fn map(
        &self,
        shelf: &Shelf<'_>,
        flows: &[&Flow],
        focus: Option<&str>,
        pools: PoolMembers,
    ) -> Map {
        let (gazetteer, mut centres) = (&shelf.visit.portal.gazetteer, BTreeMap::new());
        let mut map = if pools.is_empty() {
            Map::of(self.level, &[], Vec::new())
        } else {
            let leaving = flows.iter().filter(|it| focus == Some(&it.cell.code));
            let partners: Vec<Cell> =
                leaving.map(|it| Cell { code: it.to.clone(), ..it.cell.clone() }).collect();
            Map::of_partners(&partners, pools)
        };
        for it in flows {
            let [from, to] = [&it.cell.code, &it.to].map(|code| {
                *centres.entry(code).or_insert_with(|| gazetteer.centre(self.level, code))
            });
            let codes = [it.cell.code.clone(), it.to.clone()];
            map.lines.extend(from.zip(to).map(|ends| Line {
                codes,
                ends,
                value: it.cell.rounded().value.unwrap_or_default(),
                range: it.cell.rounded().ends(),
            }));
        }
        map.chosen = focus.into_iter().map(str::to_owned).collect();
        let kept = ["time", "month"].map(|it| (it, shelf.visit.field(it)));
        map.leading_to(Some(address(
            "/flows",
            kept.into_iter().chain([("kind", self.ends.0.name()), ("place", "")]),
        )))
    }

    /// All flows between the places that the `ranked` ones name first.
    fn matrix<'all>(
        &self,
        shelf: &Shelf<'_>,
        cut: &Cut<'_>,
        flows: &[Flow],
        ranked: impl Iterator<Item = &'all Flow>,
    ) -> Option<Panel> {
        let mut places: Vec<&str> = Vec::new();
        for code in ranked.flat_map(|it| [it.cell.code.as_str(), it.to.as_str()]) {
            if places.len() < SIDE && !places.contains(&code) && !is_pool(code) {
                places.push(code);
            }
        }
        let mut panel = Panel { words: self.words(), ..shelf.panel(("matrix", Form::Matrix), cut) };
        panel.rows = places.iter().map(|it| shelf.label(self.ends.0, it)).collect();
        for to in &places {
            let own =
                flows.iter().filter(|it| it.to == *to && places.contains(&it.cell.code.as_str()));
            let mut series = shelf.series(0, cut);
            series.part = Some(shelf.label(self.ends.1, to));
            series.cells = own.map(|it| it.cell.clone()).collect();
            shelf.add(&mut panel, cut.by, series);
        }
        (!places.is_empty()).then_some(panel)
    }
}
