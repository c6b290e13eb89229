//! Withholds stored visits to sites that have become sensitive, and stored rows that are too coarse to tell a shut mast
//! from its neighbours. Proof: ../bounding/tally.md.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::PathBuf;

use arrow::array::RecordBatch;
use arrow::datatypes::{UInt16Type, UInt32Type};
use error::Result;
use jiff::civil::Date;
use planning::plan::PrivatePlan;
use publication::View;
use publication::dimension::Dimension;
use serde::{Deserialize, Serialize};
use vault::Snapshot;
use vault::closures::MonthMasts;
use vault::homes::EarlierHome;

use super::sorted_rows::{RowKind, column};
use crate::count::rows::derived_row::NO_SECTOR;

/// The districts whose presence a plan does not count, on each day that it reads.
///
/// A figure of several days would be wrong if it lacked some of them. So unless every table is by single days, a
/// district that is withheld on one day is withheld on all.
#[must_use]
pub fn withheld_districts(
    plan: &PrivatePlan,
    snapshot: &Snapshot,
    masts: &MonthMasts,
) -> BTreeMap<Date, BTreeSet<u16>> {
    let is_asked = |day: &Date| {
        plan.filters.iter().all(|it| match it.dimension {
            Dimension::Day if plan.selection().merge(Dimension::Day).is_none() => {
                it.bins.contains(&day.to_string())
            }
            _ => true,
        })
    };
    let days = snapshot.presence.iter().map(|(day, _)| *day).filter(|_| plan.view.is_of_presence());
    let mut by_day: BTreeMap<_, _> = days.map(|day| (day, masts.withheld_districts(day))).collect();
    let is_by_day = plan.families.iter().all(|it| it.rows.contains(&Dimension::Day))
        && plan.selection().merge(Dimension::Day).is_none();
    if !is_by_day {
        let asked = by_day.iter().filter(|(day, _)| is_asked(day));
        let on_any_day: BTreeSet<u16> =
            asked.flat_map(|(_, districts)| districts).copied().collect();
        for districts in by_day.values_mut() {
            districts.extend(&on_any_day);
        }
    }
    by_day
}

/// The districts of a table of presence, the sites of one of visits, or the sectors of one of earlier homes, that are not counted.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WithheldPlaces(BTreeSet<u16>);

/// By the path of the table.
pub type WithheldTables = BTreeMap<PathBuf, WithheldPlaces>;

/// What is withheld in the tables that a plan reads.
///
/// # Errors
/// `F10` when the masts cannot be read.
pub fn of_plan(plan: &PrivatePlan, snapshot: &Snapshot) -> Result<WithheldTables> {
    if plan.view == View::Migration {
        return of_earlier_homes(snapshot);
    }
    let sites = snapshot.sites.withheld_numbers().filter_map(|number| number.try_into().ok());
    let sites = WithheldPlaces(sites.collect());
    let of_visits = snapshot.visit.iter().map(|(_, path)| (path.clone(), sites.clone()));
    let masts =
        MonthMasts::read(snapshot.stays.masts.as_deref().filter(|_| plan.view.is_of_presence()))?;
    let mut by_day = withheld_districts(plan, snapshot, &masts);
    let tables = snapshot.presence.iter();
    Ok(tables
        .filter_map(|(day, path)| Some((path.clone(), WithheldPlaces(by_day.remove(day)?))))
        .chain(of_visits)
        .collect())
}

/// What is withheld in the tables of earlier homes.
///
/// # Errors
/// `F10` when the masts cannot be read.
pub fn of_earlier_homes(snapshot: &Snapshot) -> Result<WithheldTables> {
    let masts = MonthMasts::read(snapshot.stays.masts.as_deref())?;
    let sectors = WithheldPlaces(
        masts.withheld_home_sectors().filter_map(|it| snapshot.geography.short(it)).collect(),
    );
    Ok(snapshot.stays.earlier_homes.iter().map(|path| (path.clone(), sectors.clone())).collect())
}

impl WithheldPlaces {
    /// Packs rows as [`RowKind::pack`] does, without these places.
    ///
    /// # Errors
    /// `F04` when the batch lacks a column.
    pub fn pack(
        &self,
        kind: RowKind,
        batch: &RecordBatch,
        rows: Range<usize>,
        first: u32,
        out: &mut Vec<u64>,
    ) -> Result<()> {
        let Self(places) = self;
        if places.is_empty() {
            return kind.pack((batch, rows), first, out);
        }
        if kind == RowKind::EarlierHomes {
            let before = out.len();
            kind.pack((batch, rows), first, out)?;
            // The row stays, as a month without a home: a month without a row would be one without the person.
            for row in &mut out[before..] {
                let home = EarlierHome::unpack(*row);
                if places.contains(&home.sector) {
                    *row = *row - home.pack() + EarlierHome { sector: NO_SECTOR, ..home }.pack();
                }
            }
            return Ok(());
        }
        // Every row is looked up, and a table is quicker than the set.
        let mut is_withheld = vec![false; places.last().map_or(0, |last| usize::from(*last) + 1)];
        for place in places {
            is_withheld[usize::from(*place)] = true;
        }
        let is_withheld = |place: usize| is_withheld.get(place) == Some(&true);
        let mut start = rows.start;
        let pack_run = |length: usize| {
            let run = start..start + length;
            start = run.end + 1;
            if run.is_empty() { Ok(()) } else { kind.pack((batch, run), first, out) }
        };
        if matches!(kind, RowKind::Detailed { is_of_web: true, .. }) {
            let sites = &column::<UInt32Type>(batch, "site")?[rows];
            let runs = sites.split(|site| usize::try_from(*site).is_ok_and(is_withheld));
            runs.map(<[u32]>::len).try_for_each(pack_run)
        } else {
            let districts = &column::<UInt16Type>(batch, "district")?[rows];
            let runs = districts.split(|district| is_withheld(usize::from(*district)));
            runs.map(<[u16]>::len).try_for_each(pack_run)
        }
    }
}
