//! Which of a plan's own zones have each sector. All of it is public. Proof: ../../bounding/tally.md.

use std::collections::BTreeMap;

use planning::plan::PrivatePlan;
use publication::dimension::Dimension;
use serde::{Deserialize, Serialize};

use super::Spot;

/// The zones that have each sector.
type Members = BTreeMap<usize, Vec<u16>>;

/// The zones of the first and the second place of a row; `None` where a plan reads the sector.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Zones(pub(super) [Option<Members>; 2]);

impl Zones {
    /// The zones that a plan names.
    pub fn of(plan: &PrivatePlan) -> Self {
        let members = |dimension: Dimension| {
            let is_grouped = plan.families.iter().any(|it| it.rows.contains(&dimension));
            let (mut members, mut first) = (Members::new(), None);
            for (number, zone) in plan.zones(dimension) {
                let number = if is_grouped { number } else { *first.get_or_insert(number) };
                for sector in zone.members() {
                    let own = members.entry(sector).or_default();
                    own.extend((own.last() != Some(&number)).then_some(number));
                }
            }
            plan.names(dimension).then_some(members)
        };
        let first = members(Dimension::Zone).or_else(|| members(Dimension::OriginZone));
        Self([first, members(Dimension::DestinationZone)])
    }

    /// Whether the first place of a row is a zone.
    pub const fn are_named(&self) -> bool {
        self.0[0].is_some()
    }

    /// What stands for a sector at one of a row's two places: itself, or its zones.
    pub fn at<'own>(&'own self, place: usize, sector: &'own Spot) -> &'own [u16] {
        match &self.0[place] {
            Some(members) => members.get(&sector.position()).map_or(&[], Vec::as_slice),
            None => std::slice::from_ref(&sector.short),
        }
    }
}
