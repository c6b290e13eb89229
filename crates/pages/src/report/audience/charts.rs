//! The pictures of audiences that are SVG: Venn diagrams, daypart clocks, cumulative curves and maps of indices.

use std::collections::BTreeMap;
use std::f64::consts::TAU;

use publication::{Estimate, HIDDEN, Ratio};

use super::{Curve, Grid, LETTERS, range, shade, short};
use crate::report::figures::MapShapes;
use crate::report::html::Html;
use crate::report::number;

type Point = (f64, f64);

/// The centres of three circles, where their letters stand, and the middle of each combination.
const CIRCLES: [Point; 3] = [(120.0, 105.0), (200.0, 105.0), (160.0, 175.0)];
const NAMES: [Point; 3] = [(45.0, 35.0), (275.0, 35.0), (235.0, 255.0)];
const REGIONS: [Point; 7] = [
    (78.0, 95.0),
    (242.0, 95.0),
    (160.0, 72.0),
    (160.0, 228.0),
    (106.0, 166.0),
    (214.0, 166.0),
    (160.0, 134.0),
];

/// The longest wedge of a clock.
const CLOCK: f64 = 70.0;

/// The plot of a curve.
const CURVE: Point = (300.0, 130.0);

/// Units of a map for each degree of latitude.
const PER_DEGREE: f64 = 2_000.0;

fn begin(page: Html, label: &str, view: &str) -> Html {
    page.raw("<figure><svg role=img aria-label=\"")
        .text(label)
        .raw("\" viewBox=\"")
        .text(view)
        .raw("\">")
}

fn end(page: Html, name: &str, told: &str) -> Html {
    page.raw("</svg><figcaption class=note><b>")
        .text(name)
        .raw("</b> ")
        .text(told)
        .raw("</figcaption></figure>")
}

fn path(page: Html, class: &'static str, outline: &str) -> Html {
    page.raw("<path class=\"").raw(class).raw("\" d=\"").text(outline).raw("\"></path>")
}

fn label(page: Html, class: &'static str, (x, y): Point, text: &str) -> Html {
    let at = format!("translate({x:.1} {y:.1})");
    page.raw("<text class=\"")
        .raw(class)
        .raw("\" transform=\"")
        .text(&at)
        .raw("\">")
        .text(text)
        .raw("</text>")
}

/// The combinations of two or three members; nothing for more.
pub(super) fn venn(page: Html, people: &[Option<Estimate>]) -> Html {
    let (members, view) = match people.len() {
        3 => (2, "20 10 280 190"),
        7 => (3, "20 10 280 260"),
        _ => return page,
    };
    let mut page = begin(page, "Venn diagram of the figures in the table", view);
    for (at, class) in ["set0", "set1", "set2"].into_iter().enumerate().take(members) {
        let (x, y) = CIRCLES[at];
        let circle = format!("M{} {y}a85 85 0 1 0 170 0a85 85 0 1 0 -170 0", x - 85.0);
        page = label(path(page, class, &circle), "strong", NAMES[at], LETTERS[at]);
    }
    for ((x, y), people) in REGIONS.into_iter().zip(people) {
        let text = people.map_or_else(|| HIDDEN.to_owned(), |it| number::thousands(it.value));
        page = label(page, "soft", (x, if members == 2 { 110.0 } else { y }), &text);
    }
    end(page, "", "The circles are not to scale.")
}

/// A clock of 24 hours for each row; a wedge's area is its share of the visits.
pub(super) fn clocks(page: Html, grid: &Grid) -> Html {
    let hours = |name: &String| {
        let (from, to) = name.split_once('-')?;
        from.parse::<f64>().ok().zip(to.parse::<f64>().ok())
    };
    let spans: Vec<Point> = grid.columns.iter().filter_map(hours).collect();
    let size = |share: f64, (from, to): Point| (share / (to - from)).sqrt();
    let all = grid.rows.iter().flat_map(|it| it.1.iter().zip(&spans));
    let most = all
        .filter_map(|(share, span)| Some(size((*share)?.hi, *span)))
        .fold(f64::MIN_POSITIVE, f64::max);
    let at = |hour: f64, radius: f64| {
        (radius * (hour / 24.0 * TAU).sin(), -radius * (hour / 24.0 * TAU).cos())
    };
    let wedge = |(from, to): Point, radius: f64| {
        let ((x, y), (to_x, to_y)) = (at(from, radius), at(to, radius));
        format!("M0 0L{x:.1} {y:.1}A{radius:.1} {radius:.1} 0 0 1 {to_x:.1} {to_y:.1}Z")
    };
    let clock = |page: Html, (name, shares): &(String, Vec<Option<Ratio>>)| {
        let percent = |it: &Option<Ratio>| {
            it.map_or_else(|| HIDDEN.to_owned(), |it| format!("{:.0}%", 100.0 * it.value))
        };
        let told = grid.columns.iter().zip(shares).map(|it| format!("{}: {}", it.0, percent(it.1)));
        let mut page = begin(page, &told.collect::<Vec<_>>().join(", "), "-112 -100 224 200");
        for (&span, share) in spans.iter().zip(shares) {
            let middle = f64::midpoint(span.0, span.1);
            page =
                path(page, if share.is_some() { "face" } else { "unknown" }, &wedge(span, CLOCK));
            page = label(page, "soft", at(span.0, CLOCK + 11.0), &format!("{}", span.0));
            page = label(page, "strong", at(middle, CLOCK + 21.0), &percent(share));
            let Some(share) = *share else { continue };
            let [value, lo, hi] =
                [share.value, share.lo, share.hi].map(|it| CLOCK * size(it, span) / most);
            let [(x, y), (to_x, to_y)] = [lo, hi].map(|it| at(middle, it));
            page = path(page, "bar", &wedge(span, value));
            page = path(page, "whisker", &format!("M{x:.1} {y:.1}L{to_x:.1} {to_y:.1}"));
        }
        end(page, name, "")
    };
    page.raw("<div class=\"multiples clocks\">").each(&grid.rows, clock).raw("</div>")
}

/// For each list, the month to date as a line in its interval, and each day as a bar.
pub(super) fn curves(page: Html, all: &[Curve]) -> Html {
    page.raw("<div class=multiples>").each(all, curve).raw("</div>")
}

fn curve(page: Html, of: &Curve) -> Html {
    let days: Vec<(f64, [Option<Ratio>; 2])> = (0_u32..)
        .zip(&of.days)
        .map(|(at, it)| (at.into(), it.1.map(|it| it.map(Ratio::from))))
        .collect();
    let top = of.days.iter().flat_map(|it| it.1).flatten().map(|it| it.hi).max().unwrap_or(1);
    let most = days.iter().flat_map(|it| it.1).flatten().fold(1.0, |most, it| it.hi.max(most));
    let step = CURVE.0 / days.last().map_or(1.0, |it| it.0 + 1.0);
    let at = |day: f64, people: f64| {
        format!("{:.1} {:.1}", step * (day + 0.5), CURVE.1 * (1.0 - people / most))
    };
    let mut page = begin(page, "People by day, and in the month up to each day", "0 -20 300 172");
    page = path(page, "axis", &format!("M0 0H{}M0 {}H{}", CURVE.0, CURVE.1, CURVE.0));
    for (day, own) in days.iter().filter_map(|it| Some((it.0, it.1[0]?))) {
        let corners = [(-0.35, 0.0), (-0.35, own.value), (0.35, own.value), (0.35, 0.0)];
        let corners = corners.map(|it| at(day + it.0, it.1));
        page = path(page, "up pale", &format!("M{}Z", corners.join("L")));
        page = path(page, "whisker", &format!("M{}L{}", at(day, own.lo), at(day, own.hi)));
    }
    // The line breaks where a day is not published.
    for run in days.split(|it| it.1[1].is_none()).filter(|it| !it.is_empty()) {
        let edge =
            |of: fn(Ratio) -> f64| run.iter().filter_map(move |it| Some(at(it.0, of(it.1[1]?))));
        let band: Vec<String> = edge(|it| it.hi).chain(edge(|it| it.lo).rev()).collect();
        let line: Vec<String> = edge(|it| it.value).collect();
        page = path(page, "band", &format!("M{}Z", band.join("L")));
        page = path(page, "line", &format!("M{}h0", line.join("L")));
    }
    page = label(page, "soft left", (0.0, -10.0), &format!("{} people", number::thousands(top)));
    for (class, x, day) in
        [("soft left", 0.0, of.days.first()), ("soft right", CURVE.0, of.days.last())]
    {
        page = label(page, class, (x, CURVE.1 + 13.0), day.map_or("", |it| &it.0));
    }
    let told = of.days.last().and_then(|it| it.1[1]).map_or_else(
        || "The last day is not published.".to_owned(),
        |it| format!("{} people in all ({}).", number::thousands(it.value), number::interval(it)),
    );
    end(page, &of.name, &told)
}

/// A map of the districts for each column; the outlines are written once.
pub(super) fn maps(page: Html, grid: &Grid, shapes: &MapShapes) -> Html {
    let points = || shapes.districts.iter().flat_map(|it| &it.rings).flatten();
    let extent = |of: fn(&Point) -> f64| {
        points().map(of).fold((f64::MAX, f64::MIN), |all, it| (all.0.min(it), all.1.max(it)))
    };
    let ((west, east), (south, north)) = (extent(|it| it.0), extent(|it| it.1));
    let squeeze = f64::midpoint(south, north).to_radians().cos();
    let project = |it: &Point| ((it.0 - west) * squeeze * PER_DEGREE, (north - it.1) * PER_DEGREE);
    let (width, height) = project(&(east, south));
    let dot = (width.max(height) / 60.0).max(1.0);
    let ring = |ring: &Vec<Point>| {
        let corners: Vec<String> =
            ring.iter().map(project).map(|(x, y)| format!("{x:.0} {y:.0}")).collect();
        match &corners[..] {
            [only] => {
                format!("M{only}m-{dot:.0} 0a1 1 0 1 0 {0:.0} 0a1 1 0 1 0 -{0:.0} 0", 2.0 * dot)
            }
            all => format!("M{}Z", all.join("L")),
        }
    };
    let shapes_by_number: Vec<_> = shapes.districts.iter().enumerate().collect();
    let page = page
        .raw("<svg class=visually-hidden aria-hidden=true><defs>")
        .each(&shapes_by_number, |defs, (at, it)| {
            let outline: String = it.rings.iter().map(ring).collect();
            defs.raw("<path vector-effect=non-scaling-stroke id=z")
                .text(&at.to_string())
                .raw(" d=\"")
                .text(&outline)
                .raw("\"></path>")
        })
        .raw("</defs></svg><div class=\"multiples maps\">");
    let indices: BTreeMap<&str, _> = grid.rows.iter().map(|it| (it.0.as_str(), &it.1)).collect();
    let view = format!("-{dot:.0} -{dot:.0} {:.0} {:.0}", width + 2.0 * dot, height + 2.0 * dot);
    let columns: Vec<_> = grid.columns.iter().enumerate().collect();
    let map = |page: Html, &(column, name): &(usize, &String)| {
        let page = begin(page, "Map of the index by district", &view).each(
            &shapes_by_number,
            |map, (at, it)| {
                let index = indices.get(it.code.as_str()).and_then(|own| *own.get(column)?);
                let (class, told) = index.map_or_else(
                    || ("unknown".to_owned(), HIDDEN.to_owned()),
                    |it| {
                        (
                            format!("i{}", shade(it)),
                            format!("{} ({})", short(it.value, it), range(it)),
                        )
                    },
                );
                map.raw("<use href=\"#z")
                    .text(&at.to_string())
                    .raw("\" class=")
                    .text(&class)
                    .raw("><title>")
                    .text(&format!("{}: {told}", it.code))
                    .raw("</title></use>")
            },
        );
        end(page, name, "")
    };
    page.each(&columns, map).raw("</div><p class=credit>").text(&shapes.attribution).raw("</p>")
}
