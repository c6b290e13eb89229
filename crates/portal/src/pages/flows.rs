//! Flows between places: the largest on a map and in a list, and a matrix of the busiest places, by time and purpose.

mod checks;

use std::collections::{BTreeMap, HashSet};

use axum::Extension;
use axum::response::Response;
use error::Result;
use estimator::measure::{COMMUTERS, DAILY_TRIPS, TRAVELLERS, TRIPS};
use estimator::{Answer as Estimates, Basis, Estimate, Layout, Measure, Published, Request, When};
use publication::Manifest;
use publication::product::Rows;

use publication::dimension::Dimension;
use publication::pools::is_pool;
use reference::Level;
use serde_json::json;

use crate::brief::{self, Brief, Cut, Form, Label, Panel, Shelf};
use crate::cells::{Cell, PoolMembers};
use crate::find;
use crate::map::{Line, Map};
use crate::page::Answer;
use crate::visit::{Visiting, address};

/// The people and the two ends of each kind of flow.
const KINDS: [(&Measure, Dimension, Dimension); 4] = [
    (&TRAVELLERS, Dimension::Origin, Dimension::Destination),
    (&TRAVELLERS, Dimension::OriginLad, Dimension::DestinationLad),
    (&COMMUTERS, Dimension::NightHome, Dimension::Workplace),
    (&COMMUTERS, Dimension::NightHomeLad, Dimension::WorkplaceLad),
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
    people: &'static Measure,
    ends: (Dimension, Dimension),
    level: Level,
    slices: Vec<Slice>,
}

/// The flows of one time and purpose.
struct Slice {
    /// Its name in an address, such as `weekday 06-10`; empty for all flows.
    code: String,
    at: Vec<(Dimension, String)>,
}

/// The published estimate of a pair of places, whose labels are its start and its end.
struct Flow {
    estimate: Estimate,
}

pub async fn show(Extension(visit): Visiting) -> Answer<Response> {
    brief::answer(&visit, describe).await
}

fn offers<'page>(shelf: &Shelf<'page>) -> Result<Vec<Offer<'page>>> {
    let mut offers = Vec::new();
    for (people, from, to) in KINDS {
        let layouts = shelf.estimator.layouts(people, &shelf.when(), Basis::Adults)?;
        let Some((release, level)) = layouts.first().map(|layout| layout.release).zip(from.level())
        else {
            continue;
        };
        let mut slices = Vec::new();
        for layout in &layouts {
            let ends = layout.keys().iter().filter(|it| !SLICED_BY.contains(it));
            // An agreement may leave out all rows of a table.
            if ends.clone().count() == 2
                && ends.clone().all(|it| [from, to].contains(it))
                && shelf.estimator.publishes(layout)?
            {
                slices.extend(slices_of(layout)?);
            }
        }
        slices.sort_by_key(|it| (it.at.len(), it.code.clone()));
        slices.dedup_by(|first, second| first.code == second.code);
        if !slices.is_empty() {
            offers.push(Offer { release, people, ends: (from, to), level, slices });
        }
    }
    Ok(offers)
}

/// Each combination of the times and purposes that a table has.
fn slices_of(layout: &Layout<'_>) -> Result<Vec<Slice>> {
    let mut all: Vec<Vec<(Dimension, String)>> = vec![Vec::new()];
    for key in SLICED_BY.into_iter().filter(|it| layout.keys().contains(it)) {
        let codes = layout.labels(key)?;
        all = all
            .iter()
            .flat_map(|at| codes.iter().map(move |code| [&at[..], &[(key, code.clone())]].concat()))
            .collect();
    }
    let slice = |at: Vec<(Dimension, String)>| {
        let codes: Vec<&str> = at.iter().map(|(_, code)| code.as_str()).collect();
        Slice { code: codes.join(" "), at }
    };
    Ok(all.into_iter().map(slice).collect())
}

/// The published flows, the largest first. They are trips if the pairs that have trips hold a fifth of the people, and else people:
/// a ranking of the few pairs that have trips would leave out larger ones.
fn flows<'page>(
    shelf: &Shelf<'page>,
    offer: &Offer<'_>,
    slice: &Slice,
) -> Result<Option<(Request, Estimates<'page>)>> {
    let request = Request::new(offer.people)
        .during(When::Month(offer.release.period.parse()?))
        .by(offer.ends.0)
        .by(offer.ends.1);
    let request = slice.at.iter().fold(request, |request, (key, code)| request.only(*key, [code]));
    let published = |measure| -> Result<Option<(Request, Estimates<'page>)>> {
        let request = request.clone().of(measure);
        Ok(shelf.estimator.estimate(&request)?.map(|mut answer| {
            answer.estimates.retain(|estimate| estimate.value().is_some());
            (request, answer)
        }))
    };
    let Some(mut chosen) = published(offer.people)? else { return Ok(None) };
    for measure in [&DAILY_TRIPS, &TRIPS].into_iter().filter(|_| !offer.is_of_commuters()) {
        let Some((request, trips)) =
            published(measure)?.filter(|(_, trips)| !trips.estimates.is_empty())
        else {
            continue;
        };
        let with_trips: HashSet<&[String]> =
            trips.estimates.iter().map(|flow| &flow.labels[..]).collect();
        let [covered, others] = [true, false].map(|has_trips| {
            let people = chosen
                .1
                .estimates
                .iter()
                .filter(|flow| with_trips.contains(&flow.labels[..]) == has_trips);
            people.filter_map(Estimate::value).sum::<f64>()
        });
        if 4.0 * covered >= others {
            chosen = (request, trips);
        }
        break;
    }
    let size = |flow: &Estimate| flow.value().unwrap_or_default();
    chosen.1.estimates.sort_by(|first, second| size(second).total_cmp(&size(first)));
    Ok(Some(chosen))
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
    let Some((request, mut answer)) = flows(shelf, offer, slice)? else { return Ok(Some(brief)) };
    let flows: Vec<Flow> = answer.estimates.drain(..).map(|estimate| Flow { estimate }).collect();
    let table = answer.table.clone();
    let cut = Cut { at: slice.at.clone(), ..Cut::of(request, answer) };
    let touches = |it: &&Flow| focus.is_none_or(|own| it.start() == own || it.end() == own);
    let between = flows.iter().filter(touches).filter(|it| it.start() != it.end());
    // A pool lies around one place, and is larger than its pairs: it is shown with that place, and is never the largest flow.
    let drawn: Vec<&Flow> =
        between.filter(|it| focus.is_some() || !is_pool(it.end())).take(DRAWN).collect();
    let largest = drawn.iter().copied().find(|it| !is_pool(it.end()));
    let pools = focus
        .map(|place| shelf.estimator.pool_members(cut.release, &table, place))
        .transpose()?
        .unwrap_or_default();

    let mut map = offer.list(shelf, &cut, ("flows", Form::Map), &drawn);
    map.more = offer.map(shelf, &drawn, focus, pools).shown(gazetteer);
    let ends = |is_wanted: &dyn Fn(&Flow) -> bool| drawn.iter().copied().find(|it| is_wanted(it));
    let inside = flows.iter().filter(touches).find(|it| it.start() == it.end());
    let back =
        largest.and_then(|top| ends(&|it| it.start() == top.end() && it.end() == top.start()));
    // A two-way pair prints one figure in both directions, which is no finding about the way back.
    let is_two_way = shelf
        .source
        .readable
        .pools(cut.release)?
        .tables
        .get(&table)
        .is_some_and(|pools| pools.both_ways);
    let back = back.filter(|_| !is_two_way);
    for (id, flow) in [("largest", largest), ("back", back), ("inside", inside)] {
        brief.figures.extend(flow.map(|it| offer.list(shelf, &cut, (id, Form::Figure), &[it])));
    }
    brief.panels = vec![map, offer.list(shelf, &cut, ("top_flows", Form::Ranked), &drawn)];
    brief.panels.extend(offer.matrix(shelf, &cut, &flows, flows.iter().filter(touches)));
    let pooled: Vec<&Flow> =
        flows.iter().filter(|it| focus.is_none() && is_pool(it.end())).take(DRAWN).collect();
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
        brief.panels.extend(checks::panels(shelf, &cut)?);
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
    fn start(&self) -> &str {
        &self.estimate.labels[0]
    }

    fn end(&self) -> &str {
        &self.estimate.labels[1]
    }

    /// With the code of its start.
    fn cell(&self) -> Cell {
        Cell::of(&self.estimate)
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
            let to = Some(Box::new(shelf.label(self.ends.1, it.end())));
            Label { to, link: None, ..shelf.label(self.ends.0, it.start()) }
        };
        let mut series = shelf.series(0, cut);
        series.cells = flows.iter().map(|it| it.cell()).collect();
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
            let leaving = flows.iter().filter(|it| focus == Some(it.start()));
            let partners: Vec<Cell> =
                leaving.map(|it| Cell { code: it.end().to_owned(), ..it.cell() }).collect();
            Map::of_partners(&partners, pools)
        };
        for it in flows {
            let [from, to] = [it.start(), it.end()].map(|code| {
                *centres.entry(code).or_insert_with(|| gazetteer.centre(self.level, code))
            });
            let codes = [it.start(), it.end()].map(str::to_owned);
            map.lines.extend(from.zip(to).map(|ends| Line {
                codes,
                ends,
                value: it.cell().rounded().value.unwrap_or_default(),
                range: it.cell().rounded().ends(),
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
        for code in ranked.flat_map(|it| [it.start(), it.end()]) {
            if places.len() < SIDE && !places.contains(&code) && !is_pool(code) {
                places.push(code);
            }
        }
        let mut panel = Panel { words: self.words(), ..shelf.panel(("matrix", Form::Matrix), cut) };
        panel.rows = places.iter().map(|it| shelf.label(self.ends.0, it)).collect();
        for to in &places {
            let own = flows.iter().filter(|it| it.end() == *to && places.contains(&it.start()));
            let mut series = shelf.series(0, cut);
            series.part = Some(shelf.label(self.ends.1, to));
            series.cells = own.map(Flow::cell).collect();
            shelf.add(&mut panel, cut.by, series);
        }
        (!places.is_empty()).then_some(panel)
    }
}
