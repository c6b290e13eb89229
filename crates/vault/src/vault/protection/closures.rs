//! The masts of a month that are shut for sensitive places, and what was stored of them while they were open.
//!
//! Example: a clinic is listed after day 3. Loads drop the events of its mast from day 4 on. The sightings of days 1 to
//! 3 name their mast, so counts skip them. Their presence names only a district, so counts skip that district on those
//! days. Proof: sensitive.md.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use reference::{Antennas, MastAntennas, Network};
use serde::{Deserialize, Serialize};

/// Some days of one month.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MonthDays(u32);

impl MonthDays {
    /// The days with these ISO dates.
    pub fn of<'day>(dates: impl IntoIterator<Item = &'day String>) -> Self {
        let dates = dates.into_iter().filter_map(|it| it.parse::<Date>().ok());
        Self(dates.fold(0, |days, date| days | 1 << (date.day() - 1)))
    }

    #[must_use]
    pub fn contains(self, date: Date) -> bool {
        self.0 >> (date.day() - 1) & 1 == 1
    }

    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    #[must_use]
    pub const fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    #[must_use]
    pub const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }
}

/// A mast that is shut, or was shut earlier in its month.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Closure {
    /// Whether it is shut now.
    pub is_shut: bool,
    /// The districts of its cells.
    pub districts: BTreeSet<u16>,
    /// Those of them that are shut whole.
    pub districts_left_out: BTreeSet<u16>,
    /// The sealed days that certainly hold none of its events.
    pub days_dropped: MonthDays,
    /// Whether night homes at it may have been carried into this month.
    pub has_earlier_homes: bool,
}

/// The network of a month, with its closures.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct MonthMasts {
    /// The network as it would be without sensitive places.
    pub open: Network,
    /// The network that is counted: a shut mast has no sector, and no mast has one in a district that is left out.
    pub counted: Network,
    /// By the number of the mast.
    pub closures: BTreeMap<u32, Closure>,
    /// By the number of the mast; one that is not here has antenna 0 alone.
    pub antennas: BTreeMap<u32, MastAntennas>,
}

impl MonthMasts {
    /// The antennas that are counted: each is shut with its mast, and its map has only sectors that its mast has.
    #[must_use]
    pub fn counted_antennas(&self) -> Antennas {
        let (plain, mut all) = (MastAntennas::default(), Vec::new());
        for (number, (open, counted)) in
            (0..).zip(self.open.masts().iter().zip(self.counted.masts()))
        {
            all.extend(self.antennas.get(&number).unwrap_or(&plain).counted(number, open, counted));
        }
        Antennas::new(all)
    }

    /// The masts that are shut now.
    pub fn shut(&self) -> impl Iterator<Item = (u32, &Closure)> {
        self.closures.iter().filter(|(_, it)| it.is_shut).map(|(mast, it)| (*mast, it))
    }

    #[must_use]
    pub fn is_shut(&self, mast: u32) -> bool {
        self.closures.get(&mast).is_some_and(|it| it.is_shut)
    }

    /// The districts that are shut whole.
    #[must_use]
    pub fn districts_left_out(&self) -> BTreeSet<u16> {
        self.shut().flat_map(|(_, it)| &it.districts_left_out).copied().collect()
    }

    /// The districts whose stored presence on a sealed day may be that of a mast which is shut now.
    #[must_use]
    pub fn withheld_districts(&self, day: Date) -> BTreeSet<u16> {
        let late = self.shut().filter(|(_, it)| !it.days_dropped.contains(day));
        late.flat_map(|(_, it)| it.districts.iter().copied()).collect()
    }

    /// The sectors in which a night home of an earlier month may be that of a mast which is shut now.
    pub fn withheld_home_sectors(&self) -> impl Iterator<Item = usize> {
        let late = self.shut().filter(|(_, it)| it.has_earlier_homes);
        late.filter_map(|(mast, _)| self.open.mast(mast))
            .flat_map(|it| it.sectors().map(|(sector, _)| sector))
    }

    /// Whether a mast was shut after a day was sealed with its events, so that two counts of that day may differ.
    #[must_use]
    pub fn has_changed_since(&self, day: Date) -> bool {
        self.closures.values().any(|it| !it.days_dropped.contains(day))
    }

    /// Records that a load wrote some days, of which those in `afresh` keep no earlier row.
    pub fn note_sealed(&mut self, written: MonthDays, afresh: MonthDays) {
        for closure in self.closures.values_mut() {
            let before = closure.days_dropped;
            closure.days_dropped =
                if closure.is_shut { before.with(afresh) } else { before.without(written) };
        }
    }
}
