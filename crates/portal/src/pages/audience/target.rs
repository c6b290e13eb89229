//! Whom a planner wants to reach: ages, a gender and a place of residence.
//!
//! Every choice is looked up in a public list, so no text of a request reaches a statement.

use std::collections::BTreeSet;

use publication::dimension::Dimension;
use reference::{AgeBand, Level};
use serde_json::{Value, json};

use crate::brief::PageContext;

/// The fields of a form that say whom it is about, and when.
pub const FIELDS: [&str; 5] = ["youngest", "oldest", "gender", "home", "month"];

const GENDERS: [&str; 2] = ["F", "M"];

/// Everybody by default.
#[derive(Default)]
pub struct Target {
    /// Neighbouring bands; none for all ages.
    ages: Vec<&'static str>,
    gender: Option<&'static str>,
    home: Option<Home>,
}

#[derive(Clone, Copy)]
struct Home {
    key: Dimension,
    code: &'static str,
}

impl Target {
    /// The choices of a request; `None` if one is not on offer.
    pub fn of(context: &PageContext<'_>) -> Option<Self> {
        let chosen = |name| Some(context.page_request.field(name)).filter(|it| !it.is_empty());
        let bands = AgeBand::ALL.map(AgeBand::label);
        let band = |name, usual| {
            chosen(name).map_or(Some(usual), |own| bands.iter().position(|it| *it == own))
        };
        let (one, other) = (band("youngest", 0)?, band("oldest", bands.len() - 1)?);
        let ages =
            Some(&bands[one.min(other)..=one.max(other)]).filter(|it| it.len() < bands.len());
        let mut target = Self { ages: ages.unwrap_or_default().to_vec(), ..Self::default() };
        if let Some(own) = chosen("gender") {
            target.gender = Some(GENDERS.into_iter().find(|code| *code == own)?);
        }
        if let Some(own) = chosen("home") {
            target.home = Some(homes(context).into_iter().find(|it| it.code == own)?);
        } else if context.source.partner.places.is_some() {
            // An agreement for some places allows nothing about everybody.
            target.home = homes(context).first().copied();
        }
        Some(target)
    }

    pub const fn is_everybody(&self) -> bool {
        self.ages.is_empty() && self.gender.is_none() && self.home.is_none()
    }

    /// The keys that it restricts, with their values.
    pub fn conditions(&self) -> Vec<(Dimension, Vec<&'static str>)> {
        let ages = (!self.ages.is_empty()).then(|| (Dimension::AgeBand, self.ages.clone()));
        let gender = self.gender.map(|gender| (Dimension::Gender, vec![gender]));
        [ages, gender, self.home.map(|it| (it.key, vec![it.code]))].into_iter().flatten().collect()
    }

    /// The choices, and what else could be chosen.
    pub fn shown(&self, context: &PageContext<'_>) -> Value {
        let label = |it: Home| context.label(it.key, it.code);
        let mut homes: Vec<_> = homes(context).into_iter().map(label).collect();
        homes.sort_by_cached_key(|it| (it.key != Dimension::Region.name(), it.name.clone()));
        json!({
            "ages": self.ages, "gender": self.gender, "home": self.home.map(label),
            "is_everybody": self.is_everybody(), "bands": AgeBand::ALL.map(AgeBand::label), "homes": homes,
            "is_local": context.source.partner.places.is_some(),
        })
    }
}

/// The places that the reader's agreement names, and the covered regions and local authorities within it.
fn homes(context: &PageContext<'_>) -> Vec<Home> {
    let (portal, agreed) = (context.page_request.portal, context.source.partner.places.as_ref());
    let (gazetteer, geography) = (&portal.gazetteer, &portal.gazetteer.geography);
    let keys = [
        Dimension::Region,
        Dimension::Lad,
        Dimension::Area,
        Dimension::District,
        Dimension::Sector,
    ];
    let home = |level: Level, code| {
        Some(Home { key: keys.into_iter().find(|it| it.level() == Some(level))?, code })
    };
    let named = agreed.iter().flat_map(|it| it.codes()).filter_map(|code| {
        let (level, number) = geography.find(code)?;
        home(level, geography.code(level, number)?)
    });
    let covered = [Level::Region, Level::Lad].into_iter().flat_map(|level| {
        let entries = gazetteer.districts().filter(|(_, entry)| entry.is_covered);
        entries.filter_map(move |(_, entry)| home(level, entry.within(level)?))
    });
    let mut seen = BTreeSet::from([""]);
    named
        .chain(covered)
        .filter(|it| seen.insert(it.code) && agreed.is_none_or(|own| own.hold(it.key, it.code)))
        .collect()
}
