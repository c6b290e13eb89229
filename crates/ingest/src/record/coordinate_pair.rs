//! A position whose two coordinates share one column: `31.2378/121.4702`, `(53.8, -1.55)` or `POINT (-1.55 53.8)`.

use serde::Deserialize;

/// Which coordinate of a pair comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PairOrder {
    LatLon,
    LonLat,
}

impl PairOrder {
    /// Where a canonical column stands in a pair, if it is a coordinate.
    pub fn position(self, column: &str) -> Option<usize> {
        let names = match self {
            Self::LatLon => ["latitude", "longitude"],
            Self::LonLat => ["longitude", "latitude"],
        };
        names.iter().position(|name| *name == column)
    }
}

/// The two parts of a text whose numbers have this decimal mark.
pub fn split(text: &str, decimal: char) -> Option<[&str; 2]> {
    let is_separator = |it: char| it != decimal && (it.is_whitespace() || ",;/|_()[]".contains(it));
    let mut parts =
        text.split(is_separator).filter(|it| !it.is_empty() && !it.eq_ignore_ascii_case("point"));
    let pair = [parts.next()?, parts.next()?];
    parts.next().is_none().then_some(pair)
}
