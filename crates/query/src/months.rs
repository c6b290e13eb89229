//! The months that an aggregate is about. Each has its own budget and its own people, so no group may span two.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use publication::Period;
use publication::dimension::Dimension;

use super::asking::Asking;
use super::bins::Filters;
use super::counted::{Counted, Rows};
use super::expression::{Public, common};
use super::groups::Groups;
use super::rule::period;
use crate::counted::names_days;
use crate::error::Result;

/// The months that the statement asks for, ascending; none if it leaves that to the session.
///
/// These are the months of the days that conditions name. Without such a condition, groups such as the month itself
/// ask for all months.
///
/// # Errors
/// `Q13` if a group or a cohort would count a person across months.
pub fn asked(counted: &Counted, groups: &Groups, asking: &Asking<'_>) -> Result<Vec<Period>> {
    let mut days = BTreeSet::new();
    for rows in counted.cohorts.iter().map(|it| &it.0).chain([&counted.rows]) {
        let named = rows.named_days(asking)?.unwrap_or_default();
        let named: BTreeSet<Date> = named.iter().filter_map(|it| it.parse().ok()).collect();
        let own = &named & &loaded(rows, asking);
        // A question without a loaded day is refused as one about its last month.
        days.extend(named.last().filter(|_| own.is_empty()));
        days.extend(own);
    }
    let is_named = !days.is_empty();
    let is_by_period = |it: &Public| it.column().is_none() && names_days(it);
    if !is_named && asking.period.is_none() && groups.keys.iter().any(is_by_period) {
        days = loaded(&counted.rows, asking);
    }
    let months: BTreeSet<Period> = days.iter().map(|it| Period::of(*it)).collect();
    if let (Some(first), Some(last), 2..) = (days.first(), days.last(), months.len())
        && !(counted.cohorts.is_empty() && are_apart(&days, groups, asking)?)
    {
        let several = || Err(period::several(*first, *last, &asking.lists.held));
        return if is_named { several() } else { Ok(Vec::new()) };
    }
    Ok(months.into_iter().collect())
}

fn loaded(rows: &Rows, asking: &Asking<'_>) -> BTreeSet<Date> {
    asking.snapshots.values().flat_map(|it| it.days(rows.view)).collect()
}

/// Whether every grouping set tells apart any two of these days that are of different months.
fn are_apart(days: &BTreeSet<Date>, groups: &Groups, asking: &Asking<'_>) -> Result<bool> {
    let months: BTreeMap<String, Period> =
        days.iter().map(|it| (it.to_string(), Period::of(*it))).collect();
    let filters = Filters::from([(Dimension::Day, months.keys().cloned().collect())]);
    for set in &groups.sets {
        let keys = set.iter().map(|at| &groups.keys[*at]);
        let keys = keys.filter(|it| it.dimensions() == [Dimension::Day]);
        let keys = keys.map(|it| it.tabulated(&filters, asking)).collect::<Result<Vec<_>>>()?;
        let axes: Vec<_> = keys.iter().flat_map(|it| &it.grid.axes).collect();
        let together = common(Dimension::Day, months.keys().cloned().collect(), &axes).groups;
        if together.iter().any(|it| it.array_windows().any(|[a, b]| months[a] != months[b])) {
            return Ok(false);
        }
    }
    Ok(true)
}
