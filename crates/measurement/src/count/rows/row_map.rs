//! From a row of a view to the cell of a family, and to what the row adds to a sum.
//!
//! Products read one number from each row and look up its cell. Questions read rows in detail, and can group and filter
//! by any column. A row whose place or site is not listed is in no cell in either case: no output reveals even that it
//! existed.
//! Proof: ../bounding/tally.md.

use error::Code;
use publication::amounts::LENGTH;
use publication::dimension::{Codes, Dimension, Field, NOWHERE};
use publication::model::Holds;
use publication::{Filter, Measure, View};
use serde::{Deserialize, Serialize};

use super::derived_row::{DerivedLookups, check_dimensions, no_such};
pub use super::layout::part;
use super::layout::{AMOUNT, DAY, HOUR, PLACES, WEEKEND, find, take};
use super::terms::Term;
use error::{Error, Result};
use planning::plan::{Family, Marginal, PrivatePlan};

/// 40: the bits of a row that identify its cell; the higher bits are the position of its person in a block.
pub const ROW_BITS: u32 = 40;

/// How the rows of a family are mapped to its cells.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RowMap {
    /// By the row's single number: its cell, or [`NOWHERE`].
    Dense(Vec<u32>),
    /// By the parts of a row in detail.
    Detailed(Lookups),
    /// By the parts of a row that is derived from stays.
    Derived(DerivedLookups),
    /// By the cell that a row carries ([`numbered`]), if it is for the family at this position.
    Numbered(u64),
}

/// The lowest bit of the family in a numbered row; its cell lies between that and the minutes.
const FAMILY_AT: u32 = 56;

/// A row that is in one `cell` of the family at a position in the plan, with the minutes of a `visit` in detail.
#[must_use]
pub const fn numbered(family: u64, cell: u64, visit: u64) -> u64 {
    family << FAMILY_AT | cell << HOUR_AT | visit & ((1 << HOUR_AT) - 1)
}

/// What the two halves of a row in detail add to its cell, or [`NOWHERE`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lookups {
    place: Vec<u32>,
    /// By kind of day, day and hour.
    time: Vec<u32>,
    /// The only service whose rows are in a cell; 0 for rows that are not of activity.
    service: u64,
}

/// The columns of detailed rows, other than person and place, that a plan needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Columns {
    /// The hour: rows are grouped or filtered by it.
    pub hour: bool,
    /// The minutes: they are summed, ranked or filtered by.
    pub minutes: bool,
}

impl Columns {
    /// What a plan needs.
    #[must_use]
    pub fn of(plan: &PrivatePlan) -> Self {
        let is_hourly = |it: &Dimension| it.field() == Field::Hour;
        let by_hour = plan.families.iter().flat_map(|it| &it.rows).any(is_hourly);
        let confined = plan.filtered().any(|it| is_hourly(&it));
        let is_ranked = plan.marginals().any(|(_, it)| it.quantiles.is_some());
        let minutes = plan.sums(Measure::Minutes)
            || is_ranked && plan.view.has(Holds::Amount(Measure::Minutes))
            || plan.filtered().any(|it| it == LENGTH);
        Self { hour: by_hour || confined || plan.view == View::LocatedVisit, minutes }
    }

    /// Their names in the vault, in the order in which they are read.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        self.hour.then_some("hour").into_iter().chain(self.minutes.then_some("minutes"))
    }
}

/// A row in detail, packed into the bits of a row cell; each part has its own bits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Detail {
    /// The number of the site, or of the district.
    pub place: u16,
    /// Whether its day is a weekend day or a holiday.
    pub weekend: bool,
    /// The position of its day among those of the period, or [`OTHER_DAY`].
    pub day: u8,
    /// The local hour in which it began.
    pub hour: u8,
    /// Its minutes; none if the view has no minutes.
    pub minutes: u16,
}

/// The day of rows of another month, which is on no list.
pub const OTHER_DAY: u8 = 31;

/// 2047: more minutes than a day has, so that none is lost.
const AMOUNT_MAX: u16 = (1 << AMOUNT.end) - 1;
/// 16 rows hold 32 GB in an hour, which bounds the memory of one person.
const ROWS_OF_AMOUNT_MAX: u64 = 16;
const HOUR_AT: u32 = HOUR.start;
const DAY_AT: u32 = DAY.start;
const WEEKEND_AT: u32 = WEEKEND.start;
const PLACE_AT: u32 = PLACES[0].start;
/// 38 bits in all; a row of activity has the number of its service above them.
const DETAIL_BITS: u32 = PLACES[0].end;
const _: () = assert!(AMOUNT_MAX > 24 * 60 && DETAIL_BITS + 2 <= ROW_BITS);
const _: () = assert!(OTHER_DAY < 1 << (WEEKEND_AT - DAY_AT) && 24 < 1 << (DAY_AT - HOUR_AT));

impl Detail {
    /// The row as one number.
    #[must_use]
    pub fn pack(self) -> u64 {
        u64::from(self.place) << PLACE_AT
            | u64::from(self.weekend) << WEEKEND_AT
            | u64::from(self.day.min(OTHER_DAY)) << DAY_AT
            | u64::from(self.hour.min(OTHER_DAY)) << HOUR_AT
            | u64::from(self.minutes.min(AMOUNT_MAX))
    }

    /// The packed rows of so many calls, texts and kilobytes at its place and time. An amount takes the place of the minutes,
    /// in several rows if it is too large for one. The rest of a megabyte is rounded up in proportion to its size, by a hash of
    /// the row itself, so that sums are unbiased.
    pub fn of_activity(self, [calls, texts, kilobytes]: [u32; 3]) -> impl Iterator<Item = u64> {
        let mixed = |it: u64| (it ^ it >> 31).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let dither =
            (mixed(mixed(u64::from(kilobytes) << DETAIL_BITS | self.pack())) >> 32) % 1_000;
        let (most, megabytes) = (u64::from(AMOUNT_MAX), (u64::from(kilobytes) + dither) / 1_000);
        (1_u64..).zip([calls.into(), texts.into(), megabytes]).flat_map(move |(service, amount)| {
            let parts = (0..amount.div_ceil(most).min(ROWS_OF_AMOUNT_MAX))
                .map(move |it| most.min(amount - it * most));
            parts.map(move |it| service << DETAIL_BITS | self.pack() | it)
        })
    }
}

impl Lookups {
    /// The lists of these terms of rows.
    fn of(terms: Vec<Term>, service: u64) -> Result<Self> {
        let of_time =
            |it: &Term| matches!(it.dimension().field(), Field::Hour | Field::Day | Field::Weekend);
        let (time, place): (Vec<Term>, Vec<Term>) = terms.into_iter().partition(of_time);
        let list = |terms: &[Term], from: u32, to: u32| {
            let value = |bits: u64| {
                let cell = Term::cell(terms, |it| part(bits << from, it));
                cell.map_or(Ok(NOWHERE), |it| u32::try_from(it).map_err(|_| too_many()))
            };
            (0..1 << (to - from)).map(value).collect::<Result<Vec<u32>>>()
        };
        Ok(Self {
            place: list(&place, PLACE_AT, DETAIL_BITS)?,
            time: list(&time, HOUR_AT, PLACE_AT)?,
            service,
        })
    }

    /// The cell of a packed row; `None` when a part of it is not on its code list.
    #[inline]
    fn cell(&self, row: u64) -> Option<u64> {
        let part = |list: &[u32], from: u32, to: u32| {
            list.get(take(row, &(from..to))).copied().unwrap_or(NOWHERE)
        };
        let place = part(&self.place, PLACE_AT, DETAIL_BITS);
        let time = part(&self.time, HOUR_AT, PLACE_AT);
        let is_listed = place.max(time) != NOWHERE && row >> DETAIL_BITS & 3 == self.service;
        is_listed.then_some(u64::from(place) + u64::from(time))
    }
}

fn too_many() -> Error {
    Error::policy(Code::P05, "a question has more row cells than can be numbered")
}

/// What a packed row adds to a sum: at least one unit.
#[must_use]
#[inline]
pub fn amount(row: u64, measure: Measure) -> u64 {
    match measure {
        // A person has one row a day, place and hour.
        Measure::Rows | Measure::AverageDay | Measure::Observed => 1,
        _ => (row & u64::from(AMOUNT_MAX)).max(1),
    }
}

/// The minutes of a packed visit or stay. A glance at a site may have none, or many glances would outlast the clock.
#[inline]
pub fn minutes(row: u64) -> u64 {
    row & u64::from(AMOUNT_MAX)
}

/// Whether the rows of a plan are read in detail.
#[must_use]
pub fn in_detail(plan: &PrivatePlan) -> bool {
    let is_dated = plan.families.iter().any(|it| {
        it.rows.contains(&Dimension::Day)
            || plan.view == View::Presence && it.rows.contains(&Dimension::Daypart)
    });
    let is_plain = |it: &Family| {
        matches!(it.rows[..], [only] if !only.is_of_lists())
            && !it.marginals.iter().any(Marginal::has_amounts)
    };
    let is_usage = plan.view.is_of_web() && !plan.families.iter().all(is_plain);
    (plan.is_question() || is_dated || is_usage || plan.view == View::Activity)
        && plan.view != View::Subscriber
}

impl RowMap {
    /// The map for a family of `plan`.
    ///
    /// # Errors
    /// [`Error`] `P03` for rows, a filter or a measure that the view does not have.
    pub fn of(plan: &PrivatePlan, family: &Family) -> Result<Self> {
        let rows = &family.finest()[..];
        check_measures(plan)?;
        if plan.view.is_crossed() || rows.iter().any(|it| it.is_of_lists()) {
            let mut families = (0..1 << (u64::BITS - FAMILY_AT)).zip(&plan.families);
            let own =
                families.find(|(_, other)| std::ptr::eq(*other, family) && other.rows == rows);
            let fits = Term::by(plan, rows)?.1 < 1 << (FAMILY_AT - HOUR_AT);
            return own.filter(|_| fits).map(|it| Self::Numbered(it.0)).ok_or_else(too_many);
        }
        if plan.view.is_of_stays() {
            return DerivedLookups::of(plan, rows).map(Self::Derived);
        }
        let filters = || plan.filters.iter().filter(|it| !it.dimension.partitions_people());
        if !in_detail(plan) {
            return match filters().next() {
                None => row_lookup(plan.view, rows, &plan.codes).map(Self::Dense),
                Some(it) => Err(no_such(plan.view, &format!("filtered by {}", it.dimension))),
            };
        }
        check_dimensions(plan, rows)?;
        if rows.iter().filter(|it| it.is_of_sites()).count() > 1 {
            return Err(no_such(plan.view, &format!("grouped by {rows:?} together")));
        }
        let listed = if plan.view.is_of_web() { Dimension::Site } else { Dimension::PresentIn };
        let (mut terms, _) = Term::by(plan, rows)?;
        terms.push(Term::listed(plan, listed));
        let confined = filters().map(|it: &Filter| Term::confined(plan, it));
        terms.extend(confined.collect::<Result<Vec<_>>>()?);
        let service = (1..).zip(Measure::SERVICES).find(|it| family.service() == Some(it.1));
        Lookups::of(terms, service.map_or(0, |it| it.0)).map(Self::Detailed)
    }

    /// The number in the column `site` of a row of visits.
    #[must_use]
    pub fn site(&self, row: u64) -> u32 {
        let number = if matches!(self, Self::Dense(_)) { row } else { row >> PLACE_AT & 0xFFFF };
        u32::try_from(number).unwrap_or(u32::MAX)
    }

    /// The cell of a row; `None` for one that is in none.
    #[must_use]
    #[inline]
    pub fn cell(&self, row: u64) -> Option<u64> {
        match self {
            Self::Dense(lookup) => dense_cell(lookup, row),
            Self::Detailed(lookups) => lookups.cell(row),
            Self::Derived(lookups) => lookups.cell(row),
            Self::Numbered(family) => numbered_cell(*family, row),
        }
    }

    /// The position and the cell of each row that is in one, in `room`. No cell has more than 45 bits.
    pub fn cells<'room>(
        &self,
        rows: &[u64],
        room: &'room mut Vec<(usize, u64)>,
    ) -> &'room mut [(usize, u64)] {
        room.resize(room.len().max(rows.len()), (0, 0));
        let found = match self {
            Self::Dense(lookup) => find(rows, room, |it| dense_cell(lookup, it)),
            Self::Detailed(lookups) => find(rows, room, |it| lookups.cell(it)),
            Self::Derived(lookups) => lookups.find(rows, room),
            Self::Numbered(family) => find(rows, room, |it| numbered_cell(*family, it)),
        };
        &mut room[..found]
    }

    /// Whether its rows are in detail, and so have a [`Self::day`].
    #[must_use]
    pub const fn has_days(&self) -> bool {
        matches!(self, Self::Detailed(_))
    }

    /// A bit for the day of a row in detail.
    #[must_use]
    #[inline]
    pub fn day(row: u64) -> u32 {
        1 << take(row, &DAY)
    }
}

#[inline]
fn dense_cell(lookup: &[u32], row: u64) -> Option<u64> {
    let cell = *lookup.get(usize::try_from(row).ok()?)?;
    (cell != NOWHERE).then_some(cell.into())
}

#[inline]
fn numbered_cell(family: u64, row: u64) -> Option<u64> {
    (row >> FAMILY_AT == family).then_some((row & ((1 << FAMILY_AT) - 1)) >> HOUR_AT)
}

fn check_measures(plan: &PrivatePlan) -> Result<()> {
    if plan.view == View::StaySite && plan.marginals().any(|it| it.1.has_amounts()) {
        return Err(no_such(plan.view, "summed"));
    }
    // A row carries one amount, or is of one service; products that read one number of a visit have none.
    let ranked = || plan.marginals().filter_map(|it| it.1.quantiles.as_ref());
    let is_used = |it: &Measure| plan.sums(*it) || ranked().any(|of| of.measure == *it);
    let carried = Measure::ALL.into_iter().filter(|it| it.facts().a_day.is_some()).filter(is_used);
    let has_amounts = plan.view.is_of_stays() || in_detail(plan);
    for (before, measure) in carried.enumerate() {
        let is_second = before > 0 && plan.view != View::Activity;
        if is_second || !has_amounts || !plan.view.has(Holds::Amount(measure)) {
            let how = if plan.sums(measure) { "summed in" } else { "ranked by" };
            return Err(no_such(plan.view, &format!("{how} {}", measure.name())));
        }
    }
    if plan.view == View::Activity && plan.families.iter().any(|it| it.service().is_none()) {
        return Err(no_such(plan.view, "counted without a sum of calls, texts or megabytes"));
    }
    Ok(())
}

/// How many row cells a view has for each value of its key column: hours times kinds of day.
pub const PRESENCE_SLOTS: u32 = 48;

/// The row cell of a presence row.
#[must_use]
pub fn presence_cell(district: u16, hour: u8, weekend: bool) -> u32 {
    u32::from(district) * PRESENCE_SLOTS + u32::from(hour) * 2 + u32::from(weekend)
}

fn row_lookup(view: View, rows: &[Dimension], codes: &Codes) -> Result<Vec<u32>> {
    match (view, rows) {
        (View::Subscriber, []) => Ok(vec![0]),
        (View::Presence, [Dimension::PresentIn, Dimension::Hour, Dimension::DayType]) => {
            let districts = codes.list(Dimension::PresentIn).positions().iter();
            Ok(districts
                .flat_map(|&at| {
                    (0..PRESENCE_SLOTS).map(move |slot| match at {
                        NOWHERE => NOWHERE,
                        at => at * PRESENCE_SLOTS + slot,
                    })
                })
                .collect())
        }
        (View::Presence, [Dimension::Hour, Dimension::DayType]) => {
            let districts = codes.list(Dimension::PresentIn).positions().iter();
            let slots =
                |&at| (0..PRESENCE_SLOTS).map(move |it| if at == NOWHERE { at } else { it });
            Ok(districts.flat_map(slots).collect())
        }
        (View::Visit, [dimension]) if dimension.is_of_sites() => {
            Ok(codes.list(*dimension).positions().to_vec())
        }
        _ => Err(Error::policy(
            Code::P03,
            format!("rows of view {view:?} cannot be grouped by {rows:?}"),
        )
        .allowed(
            "subscriber: none; presence: present_in, hour, day_type; visit: site, brand or category",
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn megabytes_are_rounded_without_bias() {
        for kilobytes in [20, 300, 510, 1_400, 3_000] {
            let at = |(place, hour)| Detail { place, hour, ..Detail::default() };
            let all = (0..1_000).flat_map(|place| (0..24).map(move |hour| at((place, hour))));
            let rows = all.flat_map(|it| it.of_activity([0, 0, kilobytes]));
            let megabytes: u64 = rows.map(|it| it & u64::from(AMOUNT_MAX)).sum();
            // Four standard deviations of 24,000 fair coins.
            assert!(
                megabytes.abs_diff(24 * u64::from(kilobytes)) < 310,
                "{kilobytes}: {megabytes}"
            );
        }
    }
}
