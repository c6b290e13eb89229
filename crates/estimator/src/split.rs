//! How the rows of one table divide a measure, beyond its places or sites.

use publication::dimension::Dimension;

/// The period of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Grain {
    Month,
    Week,
    Day,
}

/// Which places of a flow a row has. Any other measure has only its subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ends {
    /// The place or site; of a flow, the origin or the home.
    Subject,
    /// The destination or the workplace.
    Destination,
    Both,
}

/// The keys of one table.
#[derive(Clone, Copy, Debug)]
pub struct Split {
    pub grain: Grain,
    pub ends: Ends,
    /// Keys that have a column each.
    pub keys: &'static [Dimension],
    /// Keys that share the columns `breakdown` and `value`. Each divides the whole again.
    pub breakdowns: &'static [Dimension],
}

/// One row for each place or site, and month.
pub const WHOLE: Split =
    Split { grain: Grain::Month, ends: Ends::Subject, keys: &[], breakdowns: &[] };

pub const WEEKLY: Split = Split { grain: Grain::Week, ..WHOLE };

pub const fn by(keys: &'static [Dimension]) -> Split {
    Split { keys, ..WHOLE }
}

pub const fn groups(breakdowns: &'static [Dimension]) -> Split {
    Split { breakdowns, ..WHOLE }
}

impl Split {
    pub const fn daily(self) -> Self {
        Self { grain: Grain::Day, ..self }
    }

    pub const fn arriving(self) -> Self {
        Self { ends: Ends::Destination, ..self }
    }

    pub const fn in_pairs(self) -> Self {
        Self { ends: Ends::Both, ..self }
    }

    /// Whether its rows are compared with the period before.
    pub fn is_compared(&self) -> bool {
        self.grain != Grain::Day
            && self.ends != Ends::Both
            && self.keys.is_empty()
            && self.breakdowns.is_empty()
    }

    /// What follows `by` in a table's name. The kind of day comes with every average day, and so is not named.
    pub fn words(&self) -> Vec<&'static str> {
        let grain = match self.grain {
            Grain::Month => None,
            Grain::Week => Some("week"),
            Grain::Day => Some("day"),
        };
        let ends = match self.ends {
            Ends::Subject => None,
            Ends::Destination => Some("destination"),
            Ends::Both => Some("pair"),
        };
        let keys = self.keys.iter().filter_map(|key| match key {
            Dimension::DayType => None,
            Dimension::AgeBand => Some("age"),
            key => Some(key.name()),
        });
        let group = (!self.breakdowns.is_empty()).then_some("group");
        grain.into_iter().chain(ends).chain(keys).chain(group).collect()
    }
}
