//! Reach, composition and index of a published cell, as its row has them (products 14).

use crate::language::estimate::Ratio;
use crate::language::marker::HIDDEN;
use crate::records::missing::MISSING;

/// Column names: each ratio with its interval, and the counts below the fraction lines.
pub const COLUMNS: [&str; 11] = [
    "reach_of",
    "reach",
    "reach_lo",
    "reach_hi",
    "composition_of",
    "composition",
    "composition_lo",
    "composition_hi",
    "index",
    "index_lo",
    "index_hi",
];

/// The shares of one cell.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Shares {
    /// People of the cell's group with any listed site, and the cell's share of them.
    pub reach: Option<(i64, Ratio)>,
    /// People of the cell's site or category, and the group's share of them.
    pub composition: Option<(i64, Ratio)>,
    /// 100 times composition over the group's composition of the base.
    pub index: Option<Ratio>,
}

/// Digits after the point that shares and indices have in every form.
const SHARE_DIGITS: i32 = 5;
const INDEX_DIGITS: i32 = 1;

impl Shares {
    /// The same numbers with no more digits than are printed, so that no file says more than another.
    #[must_use]
    pub fn printed(self) -> Self {
        Self {
            reach: self.reach.map(|it| (it.0, it.1.rounded(SHARE_DIGITS))),
            composition: self.composition.map(|it| (it.0, it.1.rounded(SHARE_DIGITS))),
            index: self.index.map(|it| it.rounded(INDEX_DIGITS)),
        }
    }

    /// The fields under [`COLUMNS`].
    #[must_use]
    pub fn fields(&self) -> Vec<String> {
        let ratio = |it: &Ratio, digits: usize| {
            [it.value, it.lo, it.hi].map(|it| format!("{it:.digits$}")).to_vec()
        };
        let hidden = |count: usize| vec![HIDDEN.to_owned(); count];
        let share = |share: &Option<(i64, Ratio)>| match share {
            Some((whole, it)) => [vec![whole.to_string()], ratio(it, 5)].concat(),
            None => hidden(4),
        };
        let index = self.index.as_ref().map_or_else(|| hidden(3), |it| ratio(it, 1));
        [share(&self.reach), share(&self.composition), index].concat()
    }

    /// The numbers under [`COLUMNS`], as they were measured.
    #[must_use]
    pub fn numbers(&self) -> [Option<f64>; 11] {
        let whole = |it: Option<(i64, Ratio)>| it.and_then(|it| it.0.to_string().parse().ok());
        let ratio =
            |it: Option<Ratio>| [it.map(|it| it.value), it.map(|it| it.lo), it.map(|it| it.hi)];
        let share = |it: Option<(i64, Ratio)>| ratio(it.map(|it| it.1));
        let [reach, reach_lo, reach_hi] = share(self.reach);
        let [part, part_lo, part_hi] = share(self.composition);
        let [index, index_lo, index_hi] = ratio(self.index);
        let (of_reach, of_part) = (whole(self.reach), whole(self.composition));
        [
            of_reach, reach, reach_lo, reach_hi, of_part, part, part_lo, part_hi, index, index_lo,
            index_hi,
        ]
    }

    /// Reads the fields from position `first` on; `None` when they are not ours.
    #[must_use]
    pub fn parse(record: &csv::StringRecord, first: usize) -> Option<Self> {
        let number = |at: usize| match record.get(first + at)? {
            HIDDEN | MISSING => Some(None),
            text => text.parse::<f64>().ok().map(Some),
        };
        let ratio = |at: usize| {
            let (value, lo, hi) = (number(at)?, number(at + 1)?, number(at + 2)?);
            Some(value.zip(lo).zip(hi).map(|((value, lo), hi)| Ratio { value, lo, hi }))
        };
        let whole = |at: usize| match record.get(first + at)? {
            HIDDEN | MISSING => Some(None),
            text => text.parse::<i64>().ok().map(Some),
        };
        Some(Self {
            reach: whole(0)?.zip(ratio(1)?),
            composition: whole(4)?.zip(ratio(5)?),
            index: ratio(8)?,
        })
    }
}
