//! The public facts that weights are made from, beside the releases.

use publication::dimension::Codes;
use publication::product::Properties;
use publication::{Filter, View};
use reference::{AgeBand, Gender};

/// The adults who live in each place.
pub struct Census {
    /// The digest of its table.
    pub hash: String,
    /// Its zones.
    pub zones: Vec<CensusZone>,
    /// Whether customers also live outside the geography.
    pub is_regional: bool,
    /// Whether the customers of an authority that it omits are added to the places around them. Earlier answers keep
    /// their weights without.
    pub adds_uncounted: bool,
}

/// One zone of a census.
pub struct CensusZone {
    /// The position of each of its sectors, and that sector's share of its postcodes.
    pub sectors: Vec<(usize, f64)>,
    /// The adults of each group; an attribute that the census lacks is `None`.
    pub groups: Vec<(Option<Gender>, Option<AgeBand>, f64)>,
}

/// Whom the cells of a release or an answer count, beyond what their labels say.
pub struct Scope<'plan> {
    /// The code lists of their labels.
    pub codes: &'plan Codes,
    /// What was counted.
    pub view: View,
    /// The conditions that all cells share.
    pub filters: &'plan [Filter],
    /// What their product declares.
    pub properties: Properties,
    /// The fewest people that a figure may describe.
    pub floor: u32,
    /// Whether they answer a question.
    pub is_question: bool,
    /// Whether one label may stand for several.
    pub merges_labels: bool,
    /// Whether the parts of a cell take its mix of ages, genders and homes, and its place's unserved adults are allowed for.
    /// Earlier answers keep their weights without.
    pub inherits_mixes: bool,
}
