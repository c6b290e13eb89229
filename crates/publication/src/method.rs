//! What a reader must know of figures that are inferred from stays, and of web figures. Measurements: docs/place.md.

use std::sync::LazyLock;

use crate::{Manifest, SumRecord};

/// The caveat of every release and answer about stays, trips or routines.
pub const INFERRED: &str = "Use these figures to compare places and flows, not as totals. Stays and trips are inferred \
    from network events, and the intervals do not include that error. In a simulation with 12 events per phone and day, \
    only 26 % of trips, 43 % of commuters and 65 % of visitors were found; with 48 events, 72 %, 71 % and 91 %. \
    Silent phones also make stays look shorter and events smaller, and most passers are missed.";

/// What every release and answer about the web can be compared with.
pub const COMPARABLE: &str = "Compare these web figures with each other, and with months that have as many loaded days. \
    They count one operator's customers aged 18 or more, on its mobile network alone. Do not compare them with panels, \
    which cover all devices and often everybody aged 15 or more, or with page views, which network records do not show.";

/// The caveat of what was measured on a snapshot, if it has one.
#[must_use]
pub fn caveat(snapshot: &str) -> Option<&'static str> {
    static BOTH: LazyLock<String> = LazyLock::new(|| format!("{INFERRED} {COMPARABLE}"));
    match snapshot.split([' ', ',']).next()? {
        "stays" => Some(INFERRED),
        "web" => Some(COMPARABLE),
        "stays+web" => Some(&BOTH),
        _ => None,
    }
}

/// A sum that may have lost a twentieth by clipping is named.
const LOSS_TO_NAME: f64 = 0.05;

/// Whom a release about stays leaves out, and which of its sums lost much by clipping.
#[must_use]
pub fn omissions(manifest: &Manifest) -> Vec<String> {
    if !manifest.snapshot.starts_with("stays") {
        return Vec::new();
    }
    let outside = manifest.quality.iter().find_map(|it| it.outside).filter(|it| it.lo >= 0.005);
    let outside = outside.map(|it| {
        format!(
            "{:.0} % of customers are in no table of this release: they have no known home in the covered areas, or lack \
             another attribute that one of its tables uses.",
            100.0 * it.value
        )
    });
    let is_clipped = |it: &SumRecord| it.bounding_loss.is_some_and(|it| it >= LOSS_TO_NAME);
    let tables = manifest.marginals.iter().filter(|it| it.sums.iter().any(is_clipped));
    let tables: Vec<&str> = tables.map(|it| it.name.as_str()).collect();
    let clipped = (!tables.is_empty()).then(|| {
        format!(
            "Sums in {} may have lost 5 % or more by limiting very active people. One factor puts the loss back, so a cell \
             with many such people can be far too low, and outside its interval.",
            tables.join(", ")
        )
    });
    outside.into_iter().chain(clipped).collect()
}
