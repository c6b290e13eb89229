//! The outlines of districts on a page.

use serde::Serialize;

/// Outlines of districts and the attribution that must accompany them.
#[derive(Clone, Debug, Serialize)]
pub struct MapShapes {
    /// Shown wherever the map is.
    pub attribution: String,
    /// What people call a district.
    #[serde(skip)]
    pub word: &'static str,
    /// The districts to draw.
    pub districts: Vec<Shape>,
}

/// Where one district is.
#[derive(Clone, Debug, Serialize)]
pub struct Shape {
    /// District code, the key to the figures.
    pub code: String,
    /// Its name, where it has one in addition to its code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Name of its region.
    pub region: String,
    /// Exterior rings of (longitude, latitude) in degrees; one ring of one corner, the middle, where no outline is known.
    #[serde(serialize_with = "rings")]
    pub rings: Vec<Vec<(f64, f64)>>,
}

/// Rings with four decimals, about ten metres.
fn rings<S: serde::Serializer>(rings: &[Vec<(f64, f64)>], to: S) -> Result<S::Ok, S::Error> {
    let point = |&(lon, lat): &(f64, f64)| [lon, lat].map(|it| (it * 1e4).round() / 1e4);
    to.collect_seq(rings.iter().map(|ring| ring.iter().map(point).collect::<Vec<_>>()))
}
