//! Places as points on a sphere of radius 1, where the nearest neighbour is the same at every latitude and longitude.

/// The radius of the earth.
pub(super) const RADIUS_KM: f64 = 6371.0;

/// The point of a latitude and a longitude, in degrees.
pub(super) fn on_sphere(lat: f64, lon: f64) -> [f64; 3] {
    let ((up, out), (east, front)) = (lat.to_radians().sin_cos(), lon.to_radians().sin_cos());
    [out * front, out * east, up]
}
