//! What a reader must know of figures that are inferred from stays, and of web figures. Measurements: docs/place-accuracy.md.

use std::sync::LazyLock;

use crate::{Inference, Manifest, WebMethod};

/// What is true of all figures about stays, trips or routines.
pub const INFERRED: &str = "Stays and trips are inferred from network events: intervals cover noise, and ranges the method's error too. \
    Trips under 2 km and passers are lower bounds.";

/// The quality of what version 1 of the method found.
const FIRST_METHOD: &str = "Version 1 of the method measured these figures: it missed most trips and commuters of phones that are \
    often silent, and has no ranges. Measure them again for totals.";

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

impl Manifest {
    /// Its own quality in a line, if its figures are inferred from stays or from web records.
    #[must_use]
    pub fn quality_line(&self) -> Option<String> {
        let own =
            self.inference.as_ref().map_or_else(|| FIRST_METHOD.to_owned(), Inference::quality);
        let of_stays = self.snapshot.starts_with("stays").then_some(own);
        let of_web = WebMethod::of(self).map(|method| method.quality());
        of_stays.into_iter().chain(of_web).reduce(|stays, web| format!("{stays} {web}"))
    }

    /// What a reader must know of its figures: its quality, and the [`caveat`] of what it measured.
    #[must_use]
    pub fn caveat(&self) -> Option<String> {
        let general = caveat(&self.snapshot)?;
        Some(self.quality_line().map_or_else(|| general.to_owned(), |it| format!("{it} {general}")))
    }
}

/// A sum that may have lost a twentieth by clipping is named.
const LOSS_TO_NAME: f64 = 0.05;

/// Whom a release about stays or activity leaves out, and what clipping may do to its sums.
#[must_use]
pub fn omissions(manifest: &Manifest) -> Vec<String> {
    if !["stays", "activity"].iter().any(|it| manifest.snapshot.starts_with(it)) {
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
    let sums = manifest.marginals.iter().flat_map(|of| of.sums.iter().map(move |it| (of, it)));
    let losses = sums.filter_map(|(of, it)| Some((of.name.as_str(), it.bounding_loss?)));
    outside.into_iter().chain(clipping(&losses.collect::<Vec<_>>())).collect()
}

/// What clipping may do to sums, given the table and the measured loss of each. Noise hides the loss of a few very active people,
/// so every release with a clipped sum says this.
fn clipping(losses: &[(&str, f64)]) -> Option<String> {
    let mut tables: Vec<&str> =
        losses.iter().filter(|it| it.1 >= LOSS_TO_NAME).map(|it| it.0).collect();
    tables.dedup();
    let named = (!tables.is_empty())
        .then(|| format!(" Sums in {} may have lost 5 % or more.", tables.join(", ")));
    (!losses.is_empty()).then(|| {
        format!(
            "Sums limit very active people, and one factor puts the measured loss back. A cell with many such people can be \
             far too low and outside its interval, even if they are too few in all for their loss to be measured.{}",
            named.unwrap_or_default()
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clipping_is_said_even_where_little_loss_was_measured() {
        assert_eq!(clipping(&[]), None);
        let little = clipping(&[("ends", 0.026)]).unwrap();
        assert!(little.contains("far too low") && !little.contains("ends"), "{little}");
        let much = clipping(&[("flow", 0.05), ("flow", 0.2), ("ends", 0.026)]).unwrap();
        assert_eq!(much, format!("{little} Sums in flow may have lost 5 % or more."));
    }
}
