//! Reads the tables of stays, trips and present people from a published release, for its page.

use estimator::report::{Meaning, Restated};
use publication::dimension::Dimension;
use publication::{ALL, Measure, Publication, Row, View, lower_bound_name};
use reference::Geography;

use pages::report::{Movement, MovementCell};
use planning::product::{self, Product};

/// The product of a release, if it is one of place beyond `presence`.
pub(super) fn product_of(publication: &Publication) -> Option<&'static Product> {
    let own = product::named(&publication.manifest.product).ok()?;
    (own.view.is_of_stays() && !own.view.is_of_web() || own.view == View::Activity).then_some(own)
}

/// The rows of each table of a release, with its keys and their positions in a row.
pub(super) fn levels(
    publication: &Publication,
) -> impl Iterator<Item = (Vec<(usize, Dimension)>, &[Row])> {
    let sheet = &publication.sheet;
    sheet.rows.chunk_by(|one, other| one.level == other.level).map(|rows| {
        let labels = sheet.keys.iter().zip(&rows[0].labels).enumerate();
        (labels.filter(|it| *it.1.1 != ALL).map(|it| (it.0, *it.1.0)).collect(), rows)
    })
}

/// The tables of a release of place; none for other products.
pub(super) fn tables(restated: &Restated, geography: &Geography) -> Vec<Movement> {
    let publication = &restated.release;
    let Some(product) = product_of(publication) else { return Vec::new() };
    let sheet = &publication.sheet;
    let table = |(keys, rows): (Vec<(usize, Dimension)>, &[Row])| {
        let is_measured =
            |at: &usize| rows.iter().any(|it| it.sums.get(*at).is_some_and(Option::is_some));
        let counts = (0..sheet.measures.len()).find(is_measured);
        let is_seen =
            |column: &str| restated.meaning(&rows[0].level, column) == Some(Meaning::Seen);
        let counts = counts.filter(|sum| !is_seen(sheet.measures[*sum].name()));
        let cell = |row: &Row| {
            let people = row.people?;
            let label = |&(at, key): &(usize, Dimension)| {
                let name = key.level().and_then(|it| geography.label_of(it, &row.labels[at]));
                let name =
                    name.map(str::to_owned).or_else(|| lower_bound_name(key, &row.labels[at]));
                name.unwrap_or_else(|| row.labels[at].replace('_', " "))
            };
            let count = counts.and_then(|at| *row.sums.get(at)?);
            let range = if counts.is_none() && is_seen("people") {
                sheet.range(row, None)
            } else {
                let last = if counts.is_some() { count } else { Some(people) };
                [
                    last.map(|figure| figure.lo),
                    last.map(|figure| figure.hi).filter(|high| *high < i64::MAX),
                ]
            };
            Some(MovementCell { labels: keys.iter().map(label).collect(), people, count, range })
        };
        Movement {
            title: format!(
                "{}: {}{}",
                words(product.name),
                rows[0].level.replace('_', " "),
                if is_seen("people") { Movement::AS_SEEN } else { "" }
            ),
            keys: keys.iter().map(|it| heading(it.1)).collect(),
            counted: counts.map(|at| heading_of_measure(product, sheet.measures[at])),
            quality: publication.manifest.quality_line(),
            cells: rows.iter().filter_map(cell).collect(),
            measured: publication
                .manifest
                .measured_of_sparse(&rows[0].level)
                .unwrap_or_else(|| rows.iter().filter(|it| !sheet.is_missing(it)).count()),
        }
    };
    levels(publication).map(table).collect()
}

/// `distance_band` as `Distance band`.
fn words(name: &str) -> String {
    let (first, rest) = name.split_at_checked(1).unwrap_or_default();
    first.to_uppercase() + &rest.replace('_', " ")
}

fn heading(dimension: Dimension) -> String {
    match dimension {
        Dimension::PresentIn | Dimension::PresentLad => "Place".to_owned(),
        Dimension::ZoneSegment => "Segment".to_owned(),
        Dimension::Mcc => "Mobile country code".to_owned(),
        home if home.is_home() => "Home".to_owned(),
        other => words(other.name().trim_end_matches("_lad")),
    }
}

/// The headings of the measures that mean the same in every product.
const HEADINGS: [(Measure, &str); 8] = [
    (Measure::AverageDay, "Average day"),
    (Measure::Kilometres, "Kilometres"),
    (Measure::Observed, "Observed"),
    (Measure::Nights, "Nights"),
    (Measure::Calls, "Calls"),
    (Measure::Texts, "Texts"),
    (Measure::Megabytes, "Megabytes"),
    (Measure::Minutes, "Minutes"),
];

fn heading_of_measure(product: &Product, measure: Measure) -> &'static str {
    if measure != Measure::Rows {
        let listed = HEADINGS.iter().find(|(listed, _)| *listed == measure);
        return listed.map_or(measure.name(), |(_, heading)| heading);
    }
    match product.view {
        view if view.is_of_journeys() => "Journeys",
        View::Trip => "Trips",
        view if view == View::Routine || product.properties().counts_non_residents() => {
            "People, seen or not"
        }
        _ => "Stays",
    }
}
