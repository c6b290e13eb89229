//! The months that an aggregate is about. Each has its own budget and its own people, so only sums may span two.

use std::collections::BTreeSet;

use jiff::civil::Date;
use publication::Period;
use publication::amounts::TOTAL;
use publication::dimension::Dimension;

use super::day_numbers::DayNumbers;
use super::expression::{Public, common};
use super::predicate::is_null;
use super::relation::Relation;
use crate::analyse::counted_rows::names_days;
use crate::analyse::counted_rows::{Counted, Rows};
use crate::analyse::group_by::Groups;
use crate::analyse::statement_inputs::Asking;
use crate::error::Result;
use crate::refusal::rule::period;
use crate::schema::bins::Filters;

/// The months of some numbers of an aggregate.
#[derive(Default)]
pub struct Months {
    /// Ascending; none if the statement leaves them to the session.
    pub all: BTreeSet<Period>,
    /// The months that numbers without days of their own must cover to stand beside these.
    pub of_neighbours: BTreeSet<Period>,
    /// Whether a group has days of several of them.
    pub are_added: bool,
    /// The days of groups that reach into a month which is not read. They are left out, since a part must not pass for the whole.
    pub of_cut_groups: BTreeSet<Date>,
}

/// Some numbers of an aggregate, as far as their months depend on them.
pub struct MonthsRequest<'own> {
    pub counted: &'own Counted,
    pub relation: &'own Relation,
    pub groups: &'own Groups,
    /// Whether they are all sums or averages of rows.
    pub are_sums: bool,
    /// The months to take if they name no days.
    pub otherwise: &'own BTreeSet<Period>,
}

/// The months of the days that conditions name. Without such a condition, groups such as the month itself ask for all months.
///
/// # Errors
/// `Q13` if most groups, or a cohort, would count a person across months.
pub fn asked(request: &MonthsRequest<'_>, asking: &Asking<'_>) -> Result<Months> {
    let straddling = straddling_groups(request.groups, asking)?;
    let (mut months, is_named) = read(request, !straddling.is_empty(), asking)?;
    if is_named || straddling.is_empty() {
        return Ok(months);
    }
    let session = BTreeSet::from([asking.month()?]);
    let read = if months.all.is_empty() { &session } else { &months.all };
    let (inside, outside): (BTreeSet<Date>, BTreeSet<Date>) = loaded(&request.counted.rows, asking)
        .into_iter()
        .partition(|day| read.contains(&Period::of(*day)));
    let cut = straddling.into_iter().filter(|days| !days.is_disjoint(&outside));
    months.of_cut_groups = &cut.flatten().collect::<BTreeSet<_>>() & &inside;
    // A total of the groups would lack these days.
    let is_hopeless = months.of_cut_groups == inside || request.groups.sets.len() > 1;
    let all = &inside | &outside;
    match all.first().zip(all.last()).filter(|_| is_hopeless && !months.of_cut_groups.is_empty()) {
        Some((first, last)) => Err(period::several(*first, *last, &asking.lists.held)),
        None => Ok(months),
    }
}

/// The months to read, and whether the statement names them. `has_straddling_groups` if a period reaches over a month's end.
fn read(
    request: &MonthsRequest<'_>,
    has_straddling_groups: bool,
    asking: &Asking<'_>,
) -> Result<(Months, bool)> {
    let MonthsRequest { counted, relation, groups, are_sums, otherwise } = *request;
    let mut days = named(&counted.rows, asking)?;
    let mut of_neighbours = BTreeSet::new();
    if let (Some(first), Some(last)) = (days.first(), days.last()) {
        // A total beside "October's part of it" reaches from October to the month that it would have by itself.
        let own = asking.month()?;
        let span = Period::of(*first).min(own)..=Period::of(*last).max(own);
        of_neighbours.extend(asking.lists.held.iter().filter(|it| span.contains(it)));
    }
    for (rows, _) in &counted.cohorts {
        days.extend(named(rows, asking)?);
    }
    of_neighbours.extend(days.iter().map(|it| Period::of(*it)));
    let mut otherwise = otherwise.clone();
    if days.is_empty() {
        days = of_first_days(counted, asking);
    }
    if days.is_empty() {
        otherwise.extend(of_outer_query(relation, &counted.rows, asking)?);
    }
    let is_named = !days.is_empty() || !otherwise.is_empty() && !counted.rows.nothing;
    if days.is_empty() && is_named {
        days = loaded(&counted.rows, asking);
        days.retain(|it| otherwise.contains(&Period::of(*it)));
        if days.is_empty() {
            days = otherwise.iter().map(|it| it.first_day()).collect();
        }
    } else if !is_named
        && asking.period.is_none()
        && (relation.outer_days.is_some() || groups.keys.iter().any(is_by_period))
    {
        days = loaded(&counted.rows, asking);
        days.retain(|day| asking.is_agreed(Period::of(*day)));
    }
    let all: BTreeSet<Period> = days.iter().map(|it| Period::of(*it)).collect();
    let (Some(first), Some(last), 2..) = (days.first(), days.last(), all.len()) else {
        return Ok((Months { all, of_neighbours, ..Months::default() }, is_named));
    };
    let has_cohort = !counted.cohorts.is_empty()
        || groups.keys.iter().any(|it| it.dimensions().contains(&TOTAL));
    let spans = spans_months(&days, groups, asking)?;
    let are_added = has_cohort || spans.contains(&true);
    // Of the people of ten weeks, eight can be counted. Of those of each weekday, next to none can.
    let are_mostly_apart = 2 * spans.iter().filter(|it| **it).count() <= spans.len();
    let can_add = !has_cohort && (are_sums || are_mostly_apart);
    let months = match (are_added, is_named) {
        (true, false) if !(can_add && has_straddling_groups) => Months::default(),
        (true, true) if !can_add => return Err(period::several(*first, *last, &asking.lists.held)),
        _ => Months { all, of_neighbours, are_added, ..Months::default() },
    };
    Ok((months, is_named))
}

/// Whether a key merges days into periods, such as weeks.
fn is_by_period(key: &Public) -> bool {
    key.column().is_none() && names_days(key)
}

/// The loaded days that conditions on a person's first or last day name.
fn of_first_days(counted: &Counted, asking: &Asking<'_>) -> BTreeSet<Date> {
    let (numbers, mut days) = (DayNumbers::of(asking), BTreeSet::new());
    for (rows, _) in &counted.cohorts {
        for (_, labels) in rows.totals.iter().filter(|(total, _)| total.is_day()) {
            let all = loaded(rows, asking).into_iter();
            days.extend(all.filter(|day| labels.contains(&numbers.label(*day))));
        }
    }
    days
}

/// The months of the days that the query around an aggregate selects; all that are agreed where that is not known.
fn of_outer_query(
    relation: &Relation,
    rows: &Rows,
    asking: &Asking<'_>,
) -> Result<BTreeSet<Period>> {
    let Some(condition) = relation.outer_days.as_ref().filter(|condition| !is_null(condition))
    else {
        return Ok(BTreeSet::new());
    };
    let mut days = loaded(rows, asking);
    let public = relation.public(condition, "a condition", asking).ok().filter(names_days);
    match public.and_then(|public| public.holds(&Filters::new(), asking).ok()) {
        Some(holds) => {
            let (filters, _) = holds.into_conditions().ok_or_else(|| {
                period::outside("each day that the outer query names", &asking.lists.held)
            })?;
            days.retain(|day| {
                filters.get(&Dimension::Day).is_none_or(|named| named.contains(&day.to_string()))
            });
        }
        None => days.retain(|day| asking.is_agreed(Period::of(*day))),
    }
    Ok(days.into_iter().map(Period::of).collect())
}

/// The loaded days that conditions name. Without a loaded one it is the last, so that the question is refused for that month.
fn named(rows: &Rows, asking: &Asking<'_>) -> Result<BTreeSet<Date>> {
    let named = rows.named_days(asking)?.unwrap_or_default();
    let named: BTreeSet<Date> = named.iter().filter_map(|it| it.parse().ok()).collect();
    let own = &named & &loaded(rows, asking);
    Ok(if own.is_empty() { named.last().copied().into_iter().collect() } else { own })
}

fn loaded(rows: &Rows, asking: &Asking<'_>) -> BTreeSet<Date> {
    asking.snapshots.values().flat_map(|it| it.days(rows.view)).collect()
}

/// For each group of these days in each grouping set, whether it has days of different months.
fn spans_months(days: &BTreeSet<Date>, groups: &Groups, asking: &Asking<'_>) -> Result<Vec<bool>> {
    let mut spans = Vec::new();
    for set in &groups.sets {
        let together = groups_of_days(days, set, groups, asking)?.into_iter();
        let month = |day: Option<&Date>| day.copied().map(Period::of);
        spans.extend(together.map(|days| month(days.first()) != month(days.last())));
    }
    Ok(spans)
}

/// The days of each period that has both the last day of a month and the first of the next, as a week or a quarter may.
fn straddling_groups(groups: &Groups, asking: &Asking<'_>) -> Result<Vec<BTreeSet<Date>>> {
    let days: BTreeSet<Date> = asking.lists.held.iter().flat_map(|month| month.days()).collect();
    let is_period = |at: &usize| {
        is_by_period(&groups.keys[*at]) && groups.keys[*at].dimensions() == [Dimension::Day]
    };
    let straddles = |days: &BTreeSet<Date>| {
        days.iter().any(|day| day.day() == 1 && day.yesterday().is_ok_and(|it| days.contains(&it)))
    };
    let mut straddling = Vec::new();
    for set in groups.sets.iter().filter(|set| set.iter().any(is_period)) {
        straddling
            .extend(groups_of_days(&days, set, groups, asking)?.into_iter().filter(straddles));
    }
    Ok(straddling)
}

/// Some days in the groups that the keys of one grouping set put them in.
fn groups_of_days(
    days: &BTreeSet<Date>,
    set: &BTreeSet<usize>,
    groups: &Groups,
    asking: &Asking<'_>,
) -> Result<Vec<BTreeSet<Date>>> {
    let labels: Vec<String> = days.iter().map(ToString::to_string).collect();
    let filters = Filters::from([(Dimension::Day, labels.iter().cloned().collect())]);
    let keys = set.iter().map(|at| &groups.keys[*at]);
    let keys = keys.filter(|it| it.dimensions() == [Dimension::Day]);
    let keys = keys.map(|it| it.tabulated(&filters, asking)).collect::<Result<Vec<_>>>()?;
    let axes: Vec<_> = keys.iter().flat_map(|it| &it.grid.axes).collect();
    let together = common(Dimension::Day, labels, &axes).groups.into_iter();
    Ok(together.map(|labels| labels.iter().filter_map(|it| it.parse().ok()).collect()).collect())
}
