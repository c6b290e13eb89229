//! What the tables of the model say of a dimension, a measure and a view.

use reference::Level;

use super::{Dimension, Measure};
use crate::dimension::bands::Bands;

/// What a place is to a person or a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The home of the customer record.
    Home,
    /// Where the person was.
    Present,
    /// A second place where the same person stayed.
    AlsoIn,
    /// Where a trip or a move began.
    Origin,
    /// Where it ended.
    Destination,
    /// Where the person spent most nights.
    NightHome,
    /// Where the person worked or studied.
    Workplace,
}

/// The stored value that the code list of a dimension is indexed by.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// The byte at this position among a person's attributes; the column of people has the name of the dimension.
    Attribute(usize),
    /// The number of a sector, a district or an own zone.
    Place(Role),
    /// The number of a site.
    Site,
    /// The local hour.
    Hour,
    /// The position of a day in its month.
    Day,
    /// Whether the day is a weekend day or a holiday.
    Weekend,
    /// A value of its own in the rows that are derived from stays.
    Band,
    /// That of another dimension.
    Of(Dimension),
    /// None: its cells follow from a product's named lists of sites.
    Lists,
}

/// The public values of a dimension.
#[derive(Clone, Copy, Debug)]
pub enum Values {
    /// The places of a level.
    Places(Level),
    /// Own zones.
    Zones,
    /// Bands of a quantity.
    Bands(Bands),
    /// Words, stored as their positions.
    Words(&'static [&'static str]),
    /// The same, from a list of `reference`.
    Listed(fn() -> Vec<&'static str>),
    /// Words, and the position of each stored value among them.
    Groups(&'static [&'static str], &'static [usize]),
    /// The numbers from the first to below the second, stored as they are.
    Numbers(usize, usize),
    /// What a site list, a policy or a period gives.
    Given,
}

/// What is declared of a dimension.
#[derive(Clone, Copy, Debug)]
pub struct OfDimension {
    /// Where its value is.
    pub field: Field,
    /// Its values.
    pub values: Values,
    /// Whether its labels are part of the hash of every plan. A new dimension must not be: stored answers would be lost.
    pub is_hashed: bool,
    pub(crate) is_fine: bool,
    pub(crate) divides_districts: bool,
    /// Ranks the places of the home from small to large.
    pub(crate) size: u8,
}

pub(super) const fn of(field: Field, values: Values) -> OfDimension {
    OfDimension {
        field,
        values,
        is_hashed: false,
        is_fine: false,
        divides_districts: false,
        size: 0,
    }
}

pub(super) const fn place(role: Role, level: Level) -> OfDimension {
    let is_fine = level.is_within(Level::District);
    OfDimension { is_fine, ..of(Field::Place(role), Values::Places(level)) }
}

pub(super) const fn home(level: Level, size: u8) -> OfDimension {
    OfDimension { size, ..place(Role::Home, level) }
}

pub(super) const fn zone(role: Role) -> OfDimension {
    of(Field::Place(role), Values::Zones).fine()
}

pub(super) const fn bands(bands: Bands) -> OfDimension {
    of(Field::Band, Values::Bands(bands))
}

pub(super) const fn words(words: &'static [&'static str]) -> OfDimension {
    of(Field::Band, Values::Words(words))
}

impl OfDimension {
    pub(super) const fn hashed(self) -> Self {
        Self { is_hashed: true, ..self }
    }

    pub(super) const fn fine(self) -> Self {
        Self { is_fine: true, ..self }
    }

    pub(super) const fn dividing(self) -> Self {
        Self { divides_districts: true, ..self }
    }
}

/// What is declared of a measure.
#[derive(Clone, Copy, Debug)]
pub struct OfMeasure {
    /// Its unit in exported files.
    pub unit: &'static str,
    /// For an amount that a row carries: the most of a person for each loaded day that a sum allows for.
    pub a_day: Option<u64>,
    /// What its column in a released table holds.
    pub summary: &'static str,
}

pub(super) const fn counted(unit: &'static str, summary: &'static str) -> OfMeasure {
    OfMeasure { unit, a_day: None, summary }
}

pub(super) const fn carried(unit: &'static str, a_day: u64, summary: &'static str) -> OfMeasure {
    OfMeasure { unit, a_day: Some(a_day), summary }
}

/// The tables of the vault that a view reads besides that of people.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reads {
    /// None.
    People,
    /// Web visits.
    Web,
    /// Hourly presence.
    Presence,
    /// The same, on the days that have calls, texts or data.
    Activity,
    /// Stays.
    Stays,
    /// Stays and web visits, on the days that have both.
    StaysAndWeb,
}

/// What a column of a view holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Holds {
    /// The person.
    Person,
    /// The bins of a dimension.
    Bin(Dimension),
    /// An amount that is summed with a cap.
    Amount(Measure),
}

/// A column in SQL: its name, what it holds, and its comment. A comment that ends in a colon is followed by the bins.
pub type Column = (&'static str, Holds, &'static str);

pub(super) const fn bin(dimension: Dimension, comment: &'static str) -> Column {
    (dimension.name(), Holds::Bin(dimension), comment)
}

pub(super) const fn sum(measure: Measure, comment: &'static str) -> Column {
    (measure.name(), Holds::Amount(measure), comment)
}

/// What is declared of a view.
#[derive(Clone, Copy, Debug)]
pub struct OfView {
    /// Its tables.
    pub reads: Reads,
    /// How many months before its own it reads.
    pub(crate) earlier_months: u8,
    /// The most rows of a person for each loaded day that a sum allows for.
    pub(crate) rows_a_day: u64,
    /// One sentence for catalogs.
    pub summary: &'static str,
    /// Its columns in SQL, in order; none if only products read it.
    pub columns: &'static [Column],
    /// What only products can group or sum its rows by.
    pub(crate) more: &'static [Holds],
}

pub(super) const fn view(reads: Reads, rows_a_day: u64, more: &'static [Holds]) -> OfView {
    OfView { reads, earlier_months: 0, rows_a_day, summary: "", columns: &[], more }
}

impl OfView {
    pub(super) const fn in_sql(self, summary: &'static str, columns: &'static [Column]) -> Self {
        Self { summary, columns, ..self }
    }
}
