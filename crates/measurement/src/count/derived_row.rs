//! The rows of `stay`, `trip` and `routine`, packed into one number each, and the cells that they are in.
//!
//! Each part of a row has its own bits and its own public table of cells. A row with a part that is on no code list is
//! in no cell. Proof: tally.md.

use std::ops::Range;

use error::Code;
use publication::Filter;
use publication::View;
use publication::dimension::{Codes, Dimension, NOWHERE, bands};
use reference::Level;
use serde::{Deserialize, Serialize};

use super::terms::Term;
use error::{Error, Result};
use planning::plan::{PrivatePlan, snapshot_hours};

/// A row that is derived from a person's stays.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DerivedRow {
    /// The sector of a stay, of a trip's origin or of the night home; then that of the destination, the workplace or the
    /// second place of a pair. A stay has the position of its `home_distance` there, and a journey its country.
    /// Where a plan names zones, the number of a zone replaces it.
    pub sectors: [u16; 2],
    /// Whether its day is a weekend day or a holiday.
    pub weekend: bool,
    /// The position of its day among those of the period.
    pub day: u8,
    /// The local hour in which it began; a routine has the position of its `home_agreement` there.
    pub hour: u8,
    /// Its length; that of a trip is in kilometres where these are summed, and that of a journey in nights.
    pub minutes: u16,
    /// The positions of its bands, the last below 16 and the others below 8, in the order of [`BANDS`].
    pub bands: [u8; 3],
}

/// The number of a sector that is not known.
pub const NO_SECTOR: u16 = u16::MAX;

/// The dimensions that each of a row's bands can be: of a stay, of a trip, of a routine.
const BANDS: [&[Dimension]; 3] = [
    &[
        Dimension::Segment,
        Dimension::ZoneSegment,
        Dimension::Purpose,
        Dimension::Journey,
        Dimension::DaysAway,
    ],
    &[Dimension::Dwell, Dimension::DistanceBand, Dimension::TripsADay],
    &[
        Dimension::Night,
        Dimension::VisitFrequency,
        Dimension::OriginActivity,
        Dimension::DestinationActivity,
        Dimension::Radius,
    ],
];

/// The dimensions of a row's second sector.
const SECOND: [Dimension; 9] = [
    Dimension::AlsoIn,
    Dimension::AlsoInLad,
    Dimension::HomeDistance,
    Dimension::Mcc,
    Dimension::DestinationZone,
    Dimension::Destination,
    Dimension::DestinationLad,
    Dimension::Workplace,
    Dimension::WorkplaceLad,
];

/// The minutes take the lowest bits, as in every row that has them.
const MINUTES: Range<u32> = 0..11;
const HOUR: Range<u32> = 11..16;
const DAY: Range<u32> = 16..21;
const WEEKEND: Range<u32> = 21..22;
const SECTORS: [Range<u32>; 2] = [22..38, 38..54];
const BAND_BITS: [Range<u32>; 3] = [54..57, 57..60, 60..64];

/// The bits that one table of cells is indexed by.
const PARTS: [Range<u32>; 4] = [11..22, 22..38, 38..54, 54..64];

impl DerivedRow {
    /// The row as one number; a value too large for its bits becomes the largest that fits.
    #[must_use]
    pub fn pack(self) -> u64 {
        let put = |value: u16, at: &Range<u32>| u64::from(value).min(mask(at)) << at.start;
        let sectors = self.sectors.into_iter().zip(&SECTORS);
        let bands = self.bands.into_iter().map(u16::from).zip(&BAND_BITS);
        put(self.minutes, &MINUTES)
            | put(self.hour.into(), &HOUR)
            | put(self.day.into(), &DAY)
            | put(self.weekend.into(), &WEEKEND)
            | sectors.chain(bands).fold(0, |row, (value, at)| row | put(value, at))
    }
}

/// The position of a packed row's day in the period, and its hour.
#[must_use]
pub fn time(row: u64) -> (usize, usize) {
    (take(row, &DAY), take(row, &HOUR))
}

const fn mask(bits: &Range<u32>) -> u64 {
    (1 << (bits.end - bits.start)) - 1
}

/// The value in some bits of a packed row.
pub fn take(row: u64, bits: &Range<u32>) -> usize {
    usize::try_from(row >> bits.start & mask(bits)).unwrap_or(usize::MAX)
}

/// The bits of a dimension.
pub fn bits(dimension: Dimension) -> Range<u32> {
    match dimension {
        Dimension::Hour | Dimension::Daypart | Dimension::HomeAgreement => HOUR,
        Dimension::Day => DAY,
        Dimension::DayType => WEEKEND,
        _ => match BANDS.iter().position(|it| it.contains(&dimension)) {
            Some(at) => BAND_BITS[at].clone(),
            None => SECTORS[usize::from(SECOND.contains(&dimension))].clone(),
        },
    }
}

/// The dimensions that the rows of a view have; for a crossed view, those of its stays; none for a view
/// that is not derived from stays.
#[must_use]
pub const fn dimensions(view: View) -> &'static [Dimension] {
    use Dimension as D;
    match view {
        View::Stay => &[
            D::PresentIn,
            D::PresentLad,
            D::Day,
            D::Hour,
            D::Daypart,
            D::DayType,
            D::Segment,
            D::Night,
            D::Dwell,
            D::VisitFrequency,
            D::HomeDistance,
        ],
        View::Trip => &[
            D::Origin,
            D::OriginLad,
            D::OriginZone,
            D::DestinationZone,
            D::Destination,
            D::DestinationLad,
            D::Day,
            D::Hour,
            D::Daypart,
            D::DayType,
            D::Purpose,
            D::DistanceBand,
            D::OriginActivity,
            D::DestinationActivity,
        ],
        View::Present => &[D::PresentIn, D::PresentLad, D::Day, D::Hour, D::Daypart, D::DayType],
        View::Inbound => &[D::PresentIn, D::PresentLad, D::Mcc, D::Journey],
        View::Outbound => &[D::Mcc, D::Journey],
        View::Pair => &[D::PresentIn, D::PresentLad, D::AlsoIn, D::AlsoInLad],
        View::Routine => &[
            D::NightHome,
            D::NightHomeLad,
            D::Workplace,
            D::WorkplaceLad,
            D::DaysAway,
            D::TripsADay,
            D::Radius,
            D::HomeAgreement,
        ],
        View::Migration => &[D::OriginLad, D::DestinationLad],
        View::ZonePresence => {
            &[D::Zone, D::Day, D::Hour, D::Daypart, D::DayType, D::ZoneSegment, D::Night, D::Dwell]
        }
        View::LocatedVisit | View::StaySite => {
            &[D::PresentIn, D::PresentLad, D::Zone, D::Day, D::Hour, D::Daypart, D::Segment]
        }
        View::Subscriber | View::Presence | View::Visit | View::Activity => &[],
    }
}

/// What each part of a row adds to its cell, or [`NOWHERE`]; nothing for a part that no term reads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DerivedLookups(Vec<(Range<u32>, Vec<u32>)>);

impl DerivedLookups {
    /// The tables for a family of `plan` with these rows.
    ///
    /// # Errors
    /// [`Error`] `P03` for a dimension that the view does not have, or one that is named twice; `P05` for more cells
    /// than can be numbered.
    pub fn of(plan: &PrivatePlan, rows: &[Dimension]) -> Result<Self> {
        let known = dimensions(plan.view);
        let filters = || plan.filters.iter().filter(|it| !it.dimension.partitions_people());
        let twice = (1..rows.len()).find(|at| rows[..*at].contains(&rows[*at])).map(|at| rows[at]);
        let mut used = rows.iter().copied().chain(filters().map(|it| it.dimension));
        if let Some(wrong) = twice.or_else(|| used.find(|it| !known.contains(it))) {
            let names: Vec<&str> = known.iter().map(|it| it.name()).collect();
            let what =
                format!("rows of view {:?} cannot be grouped or filtered by {wrong}", plan.view);
            return Err(
                Error::policy(Code::P03, what).allowed(format!("{}, each once", names.join(", ")))
            );
        }
        plan.check_zones(rows)?;
        let (mut terms, cells) = Term::by(plan, rows)?;
        if cells >= NOWHERE.into() {
            return Err(Error::policy(
                Code::P05,
                "a table has more row cells than can be numbered",
            ));
        }
        terms.extend(filters().map(|it| Term::confined(plan, it)).collect::<Result<Vec<_>>>()?);
        if plan.view == View::Stay || plan.view.is_crossed() {
            let has_sectors = !plan.names(Dimension::Zone);
            terms.extend(has_sectors.then(|| Term::listed(plan, Dimension::PresentIn)));
            // Somebody who only passes has no stay, and counts only in a table that says so.
            if !rows.contains(&Dimension::Segment) {
                let bins = bands::STAYERS.map(str::to_owned).to_vec();
                terms.push(Term::confined(plan, &Filter { dimension: Dimension::Segment, bins })?);
            }
        }
        // An excursion has no night, and counts only in a table that says so.
        if plan.view.is_of_journeys() && !rows.contains(&Dimension::Journey) {
            let bins = vec![bands::JOURNEYS[1].to_owned()];
            terms.push(Term::confined(plan, &Filter { dimension: Dimension::Journey, bins })?);
        }
        if plan.view == View::Present {
            let bins = snapshot_hours(rows).iter().map(u8::to_string).collect();
            terms.push(Term::confined(plan, &Filter { dimension: Dimension::Hour, bins })?);
        }
        let table = |part: Range<u32>| {
            let own = terms.iter().filter(|it| part.contains(&bits(it.dimension()).start));
            let own: Vec<Term> = own.cloned().collect();
            (!own.is_empty()).then(|| (part.clone(), table(&own, &part, &plan.codes)))
        };
        Ok(Self(PARTS.into_iter().filter_map(table).collect()))
    }

    /// The cell of a packed row; `None` when a part of it is not on its code list.
    #[must_use]
    pub fn cell(&self, row: u64) -> Option<u64> {
        self.0.iter().try_fold(0, |cell, (part, table)| {
            let own = table.get(take(row, part)).filter(|it| **it != NOWHERE)?;
            Some(cell + u64::from(*own))
        })
    }
}

/// What every value of a part of a row adds to its cell.
fn table(terms: &[Term], part: &Range<u32>, codes: &Codes) -> Vec<u32> {
    let value = |row: u64, dimension: Dimension| {
        let stored = take(row, &bits(dimension));
        if dimension.level() == Some(Level::District) {
            codes.district_of(stored).unwrap_or(NO_SECTOR).into()
        } else {
            stored
        }
    };
    let cell = |own: u64| Term::cell(terms, |it| value(own << part.start, it));
    (0..=mask(part))
        .map(|it| cell(it).and_then(|it| it.try_into().ok()).unwrap_or(NOWHERE))
        .collect()
}
