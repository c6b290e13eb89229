//! Refuses a zone that is about sensitive places, by their share of its mass.
//!
//! The mass of a sector is its residents, and at least one. It is spread evenly over the part of the shape in that
//! sector. A city's circle holds many clinics and passes; a shape around one of them does not.
//! Among small sectors, a clinic may lie in an empty one beside full ones; there each share is taken of the area too.

use error::{Code, Error, Result};
use reference::{Atoms, Fit, Geography, OwnZone, Point, Resolution, SensitivePlace, Shape};

/// A half: the most of a zone's mass that may lie on all sensitive places together.
const ALL_MAX: f64 = 0.5;

/// A tenth: the most that may lie on one place whose centre is in the shape.
const ONE_MAX: f64 = 0.1;

/// 500 m: how far beyond a zone a place may be, for its mast to count as the place's.
const BESIDE_M: f64 = 500.0;

/// Checks a zone against places by its residents.
pub(super) fn check(
    zone: &OwnZone,
    drawn: (&Shape, &Fit<usize>),
    (geography, atoms): (&Geography, &Atoms<usize>),
    places: &[SensitivePlace],
) -> Result<()> {
    check_by(zone, drawn, (geography, &|sector| atoms.residents(&[sector]).max(1.0)), places)
}

/// Checks a zone of small sectors by its area, and by its masts: a mast beyond a place's radius still serves the place
/// if it is the nearest.
pub(super) fn check_small(
    zone: &OwnZone,
    (shape, fit): (&Shape, &Fit<usize>),
    (geography, resolution): (&Geography, Option<&Resolution>),
    places: &[SensitivePlace],
) -> Result<()> {
    let areas = fit.areas();
    check_by(
        zone,
        (shape, fit),
        (geography, &|it| areas.get(&it).copied().unwrap_or_default()),
        places,
    )?;
    let Some(resolution) = resolution else { return Ok(()) };
    for &SensitivePlace { latitude: lat, longitude: lon, radius_m: radius, .. } in places {
        let centre = Point::new(lat, lon);
        let own = resolution.share_from([centre]);
        if own > ALL_MAX
            && fit.samples.iter().any(|it| it.point.distance_m(centre) <= radius + BESIDE_M)
        {
            let what = format!(
                "{:.0} % of the people of `{}` would come from the mast that serves the sensitive place at latitude {lat}, \
                 longitude {lon}",
                100.0 * own,
                zone.name
            );
            return refused(what, "at most 50 % from one such mast");
        }
    }
    Ok(())
}

fn refused(what: String, allowed: &str) -> Result<()> {
    Err(Error::policy(Code::P41, what).allowed(allowed).remedy(
        "draw a larger area, or one that leaves such places out; nobody is counted at them",
    ))
}

fn check_by(
    zone: &OwnZone,
    (shape, fit): (&Shape, &Fit<usize>),
    (geography, mass): (&Geography, &dyn Fn(usize) -> f64),
    places: &[SensitivePlace],
) -> Result<()> {
    let (areas, sectors) = (fit.areas(), zone.members().collect::<Vec<_>>());
    let drawn = fit.samples.iter().filter_map(|it| {
        let sector = it.sector.filter(|it| sectors.binary_search(it).is_ok())?;
        Some((it.point, mass(sector) * it.area / areas.get(&sector)?))
    });
    let drawn: Vec<(Point, f64)> = drawn.collect();
    // A small shape gets a whole sector, which may itself lie on a sensitive place.
    let counted = sectors.iter().filter_map(|number| {
        let sector = geography.sectors.get(*number)?;
        Some((Point::new(sector.lat, sector.lon), mass(*number)))
    });
    let counted: Vec<(Point, f64)> = counted.collect();
    let Some(&(middle, _)) = counted.first() else { return Ok(()) };
    let reach = drawn.iter().chain(&counted).map(|it| it.0.distance_m(middle)).fold(0.0, f64::max);
    let near = places.iter().map(|it| (it.centre(), it.radius_m, (it.latitude, it.longitude)));
    let near: Vec<_> = near.filter(|it| it.0.distance_m(middle) <= reach + it.1).collect();
    for &(centre, radius, (lat, lon)) in &near {
        let own = share(&drawn, |it| it.distance_m(centre) <= radius);
        if own > ONE_MAX && shape.holds((lat, lon)) {
            let (name, own) = (&zone.name, 100.0 * own);
            let what = format!(
                "`{name}` is drawn around the sensitive place at latitude {lat}, longitude {lon}, which makes up {own:.0} % of it"
            );
            return refused(what, "at most 10 % for one place");
        }
    }
    let is_sensitive = |point: Point| near.iter().any(|it| point.distance_m(it.0) <= it.1);
    let all = share(&drawn, is_sensitive).max(share(&counted, is_sensitive));
    if all > ALL_MAX {
        let what = format!("{:.0} % of `{}` lies on sensitive places", 100.0 * all, zone.name);
        return refused(what, "at most 50 % for all places together");
    }
    Ok(())
}

/// The share of the mass of some points that is at those for which `holds`.
fn share(points: &[(Point, f64)], holds: impl Fn(Point) -> bool) -> f64 {
    let all: f64 = points.iter().map(|it| it.1).sum();
    let own: f64 = points.iter().filter(|it| holds(it.0)).map(|it| it.1).sum();
    if all > 0.0 { own / all } else { 0.0 }
}
