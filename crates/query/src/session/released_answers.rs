//! Finds the release that answers a count of people for nothing: a public one, or the partner's own.

use std::collections::BTreeSet;

use planning::forecast::PublishedTable;
use planning::plan::PrivatePlan;
use publication::dimension::Dimension;
use publication::{Publication, View};
use vault::Vault;

use crate::analyse::question::Output;
use crate::answer::suppression_notices::beside;
use crate::error::Result;
use crate::price::priced_question::Planned;
use crate::price::{Reading, Readings};
use crate::released::counts_its_whole_view;

/// A release stands for a question only if it leaves out no more of the customers, who lack an age or a home.
const LEFT_OUT_MAX: f64 = 0.01;

/// A release with the same groups, days and exclusions, that shows about as much as a measurement with this threshold would.
pub(super) fn release_with(
    planned: &Planned,
    tables: &[PublishedTable],
    threshold: i64,
    vault: &Vault,
) -> Result<Option<(Publication, Readings)>> {
    let plan = &planned.priced.plan;
    let ([(family, asked)], Some((set, reading))) =
        (&plan.marginals().collect::<Vec<_>>()[..], planned.priced.readings.first_key_value())
    else {
        return Ok(None);
    };
    let mut only = reading.only.clone();
    // The plan's lists are confined to its conditions.
    for dimension in PrivatePlan::dimensions(family, asked) {
        only.entry(dimension)
            .or_insert_with(|| plan.codes.list(dimension).labels().iter().cloned().collect());
    }
    // One place or site is one row of the table by places or sites.
    for filter in plan.filters.iter().filter(|filter| filter.bins.len() == 1) {
        only.entry(filter.dimension).or_insert_with(|| filter.bins.iter().cloned().collect());
    }
    // Other products count rows in ways of their own, and a part beside its total must be of the same people.
    let is_plain =
        matches!(plan.view, View::Subscriber | View::Visit | View::Stay | View::ZonePresence)
            && !asked.has_amounts()
            && plan.selection().is_empty()
            && plan.filters.iter().all(|filter| only.contains_key(&filter.dimension))
            && !planned.asked.outputs.contains(&Output::Absent);
    let of_whole_views =
        || tables.iter().filter(|table| counts_its_whole_view(&table.manifest().product));
    let mut left_out = of_whole_views()
        .flat_map(|table| &table.manifest().quality)
        .filter_map(|quality| quality.outside);
    if !is_plain || left_out.any(|share| share.value > LEFT_OUT_MAX) {
        return Ok(None);
    }
    let is_same = |table: &&PublishedTable| {
        let manifest = table.manifest();
        table.view == plan.view
            && manifest.period == plan.period.to_string()
            && publication::about(&manifest.snapshot) == plan.snapshot
            && !vault.outdates(manifest)
            && manifest.coverage == plan.codes.coverage()
            && BTreeSet::from_iter(&table.by) == only.keys().collect()
    };
    let mut same: Vec<_> = of_whole_views().filter(is_same).collect();
    same.sort_by_key(|table| table.record.threshold);
    let groups = only.values().map(BTreeSet::len).fold(1, usize::saturating_mul);
    for table in same {
        let is_as_fine = planned.is_hopeless
            || table.record.threshold.try_into().is_ok_and(|least: i64| least <= 2 * threshold);
        // A coarser table serves if it shows every group.
        let needed = if is_as_fine { 1 } else { groups };
        if usize::try_from(table.record.cells_released).is_ok_and(|published| published < needed) {
            continue;
        }
        let Some(release) = table.release.publication()? else { continue };
        let readings =
            [(set.clone(), Reading { table: table.record.name.clone(), only: only.clone() })]
                .into();
        let has_zones =
            only.get(&Dimension::Zone).into_iter().flatten().all(|zone| lists(&release, zone));
        if has_zones && beside((&release.manifest, &release.sheet), &readings, None).shown >= needed
        {
            return Ok(Some((release, readings)));
        }
    }
    Ok(None)
}

/// Public and private zones are in different releases, and a new zone is in none.
fn lists(release: &Publication, zone: &str) -> bool {
    let column = release.sheet.keys.iter().position(|key| *key == Dimension::Zone);
    column.is_some_and(|column| {
        release.sheet.rows.iter().any(|row| row.labels[column].as_str() == zone)
    })
}
