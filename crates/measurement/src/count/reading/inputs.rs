//! Which tables and columns a plan reads, and how. Proof: ../bounding/tally.md.

use std::path::Path;

use jiff::civil::Date;
use publication::View;
use publication::dimension::Dimension;

use super::sorted_rows::RowKind;
use crate::count::rows::joint::Joint;
use crate::count::rows::row_map::{Columns, OTHER_DAY, in_detail};
use crate::count::rows::terms::Term;
use error::Result;
use planning::plan::PrivatePlan;
use vault::Snapshot;

/// A table of rows.
pub struct Input<'snapshot> {
    /// Where it is in the vault.
    pub path: &'snapshot Path,
    /// How its rows are read.
    pub kind: RowKind,
}

/// The tables of rows of a plan: all days of stays first, and then those that are read beside them.
///
/// # Errors
/// `P03` for a day that is not on the list.
pub fn of<'own>(plan: &PrivatePlan, snapshot: &'own Snapshot) -> Result<Vec<Input<'own>>> {
    let mut inputs = if plan.view.is_of_stays() || reads_night_homes(plan, snapshot) {
        of_stays(snapshot, plan.view == View::Migration)
    } else {
        Vec::new()
    };
    let tables = match plan.view {
        View::Presence | View::Activity => &snapshot.presence[..],
        view if view.is_of_web() => &snapshot.visit,
        _ => &[],
    };
    let days = snapshot.days(plan.view);
    // Other views also count the late days of the month before, which earlier versions stored.
    let needs_more = plan.view.is_crossed() || plan.view == View::Activity;
    let own = tables.iter().filter(|it| !needs_more || days.contains(&it.0));
    let asked = days_asked(plan)?;
    let own = own.filter(|it| Term::cell(&asked, |_| position(plan, it.0).into()).is_some());
    inputs.extend(
        own.map(|(day, path)| Input { path, kind: kind(plan, *day, snapshot.is_free(*day)) }),
    );
    Ok(inputs)
}

/// Whether a plan counts people without an address at their night homes, so that these must be found in the stays.
///
/// A question does so only in a month without any addresses. Else one about an area is charged to those who have their
/// address there, and must not depend on anybody else.
#[must_use]
pub fn reads_night_homes(plan: &PrivatePlan, snapshot: &Snapshot) -> bool {
    let is_grouped = plan.marginals().flat_map(|(_, table)| &table.by).any(|key| key.is_home());
    let is_filtered = plan.filters.iter().any(|filter| filter.dimension.is_home());
    if snapshot.has_night_homes() {
        return is_grouped || is_filtered || Joint::of(plan).is_some() || plan.is_of_event();
    }
    is_grouped && !is_filtered && !plan.is_question() && !snapshot.stays.days.is_empty()
}

/// The filters on days, if the stored rows of other days change no counter.
///
/// # Errors
/// As [`of`].
pub fn days_asked(plan: &PrivatePlan) -> Result<Vec<Term>> {
    // The sites of a stay, named lists, the phones in use at an event and the share of readable records are of all days.
    let reads_all = plan.view == View::StaySite
        || plan.is_of_event()
        || !plan.codes.named().all().is_empty()
        || plan.families.iter().flat_map(|it| &it.quality).any(|it| it.visibility_rho.is_some());
    let filters = plan.filters.iter().filter(|it| it.dimension == Dimension::Day && !reads_all);
    filters.map(|it| Term::confined(plan, it)).collect()
}

/// The position of a day among those of the period.
fn position(plan: &PrivatePlan, date: Date) -> u8 {
    u8::try_from(date.day() - 1).ok().filter(|_| plan.period.contains(date)).unwrap_or(OTHER_DAY)
}

/// The days of stays, and then the homes of earlier months if they are wanted.
pub fn of_stays(snapshot: &Snapshot, with_earlier_homes: bool) -> Vec<Input<'_>> {
    let stays = snapshot.stays.days.iter().map(|it| Input { path: &it.1, kind: RowKind::Stay });
    let homes = snapshot.stays.earlier_homes.iter().filter(|_| with_earlier_homes);
    stays.chain(homes.map(|path| Input { path, kind: RowKind::EarlierHomes })).collect()
}

fn kind(plan: &PrivatePlan, date: Date, weekend: bool) -> RowKind {
    let day = position(plan, date);
    match plan.view {
        View::Activity => RowKind::Activity { weekend, day },
        view if view.is_of_web() || in_detail(plan) => RowKind::Detailed {
            weekend,
            day,
            is_of_web: view.is_of_web(),
            columns: Columns::of(plan),
        },
        _ => RowKind::Presence { weekend },
    }
}
