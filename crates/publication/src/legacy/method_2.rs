//! The allowances with which figures of method 2 were published. Stored answers stay identical, so these never change.

use super::{Share, is_between_places};
use crate::accuracy::range::Bin;
use crate::dimension::Dimension as D;
use crate::language::view::{Measure, View};

/// How far the truth may lie below a figure, and above it.
pub(super) fn shares(view: View, measure: Option<Measure>, bin: Bin<'_>) -> (Share, Option<Share>) {
    let (segment, has) =
        (bin(D::Segment).or_else(|| bin(D::ZoneSegment)), |key| bin(key).is_some());
    let is_lower_bound = segment == Some("passer")
        || bin(D::DistanceBand) == Some("0.5-2 km")
        || has(D::TripsADay)
        || has(D::DaysAway)
        || view == View::Migration
        || measure == Some(Measure::Observed);
    let (present, anchors) = ([[0.07, 0.08]; 2], [[0.12, 0.1], [0.15, 0.2]]);
    let [below, above] = match (view, measure) {
        (View::Present, None) if has(D::Day) => present,
        (View::Present, Some(_)) | (View::Stay | View::ZonePresence, Some(Measure::Minutes)) => {
            present
        }
        (View::Stay | View::ZonePresence, Some(_)) if has(D::Dwell) => [[0.2, 0.2], [0.3, 0.2]],
        (View::Stay | View::ZonePresence, Some(_)) => [[0.08, 0.2]; 2],
        (View::Trip, Some(_)) if has(D::DistanceBand) || is_between_places(bin) => {
            [[0.1, 0.4], [0.1, 0.2]]
        }
        (View::Trip, Some(_)) => [[0.1, 0.3], [0.25, 0.4]],
        (View::Routine | View::Inbound | View::Outbound, _) => anchors,
        (_, None) if matches!(segment, Some("resident" | "worker")) => anchors,
        _ => [[0.12, 0.0], [0.05, 2.2]],
    };
    (below, (!is_lower_bound).then_some(above))
}
