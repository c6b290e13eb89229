//! Where people live: sectors, districts, areas, regions, countries, local authorities.
//!
//! Great Britain by postcode is built in; an operator may choose hexagons or a list of zones instead. Every list is sorted
//! by code, and its order is what the vault's numbers mean; `hash` shows whether two geographies agree.

mod antenna;
mod area;
mod atlas;
mod beam;
mod cover;
mod footprint;
mod ground;
mod hexagons;
mod level;
mod levels;
mod mast_antennas;
mod model;
mod nameless;
mod network;
mod own_zone;
pub mod paged;
mod parse;
mod place_error;
mod point;
mod resolution;
mod sensitive;
mod shape;
mod sphere;
mod territory;
mod tiles;
mod towns;
mod world;
mod zones;

use std::collections::BTreeSet;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use crate::calendar::Calendar;
use crate::locale::Locale;
use crate::pack;

pub use antenna::{Antenna, Antennas};
pub use atlas::Atlas;
pub use beam::Beam;
pub use footprint::{Footprint, Footprints};
pub use ground::{Ground, ground_of};
pub use hexagons::{HexagonError, Hexagons};
pub use level::Level;
pub use levels::{LevelName, Levels, System};
pub use mast_antennas::MastAntennas;
pub use model::{District, Geography, Place, Ring, SECTORS_MAX, Sector};
pub use network::{MAST_M, Mast, Network, SectorShare, coin};
pub use own_zone::{Atoms, OwnZone, Sliver};
pub use place_error::place_errors;
pub use point::Point;
pub use resolution::Resolution;
pub use sensitive::{
    RadioCell, SensitivePlace, serving_antennas, serving_masts, shut_whole_districts,
};
pub use shape::{Fit, Sample, Shape, ShapeError};
pub use territory::{Margin, Territory};
pub use tiles::MastSites;
pub use towns::{TOWNS_ATTRIBUTION, Town};
pub use zones::{GeographyError, Zone, ring};

static BUILT_IN: LazyLock<Arc<Geography>> = LazyLock::new(|| {
    let (sectors, outlines) = (pack::text(pack::SECTORS), pack::text(pack::OUTLINES));
    Arc::new(parse::geography(&sectors, pack::PLACES, &outlines))
});

impl Geography {
    /// The pack that the product ships.
    #[must_use]
    pub fn built_in() -> &'static Arc<Self> {
        &BUILT_IN
    }

    /// The same with an operator's calendar, clock and towns.
    #[doc(hidden)]
    #[must_use]
    pub fn with_locale(mut self, locale: Locale) -> Self {
        self.derived.made_up_names.take();
        self.derived.locale = locale;
        self
    }

    /// The operator's calendar, clock and towns, as they were when the vault was opened.
    #[doc(hidden)]
    #[must_use]
    pub const fn locale(&self) -> &Locale {
        &self.derived.locale
    }

    /// Its free and working days.
    #[doc(hidden)]
    #[must_use]
    pub const fn calendar(&self) -> &Calendar {
        &self.derived.locale.calendar
    }

    /// Whether it is Great Britain by postcode.
    #[must_use]
    pub fn is_built_in(&self) -> bool {
        self.hash() == BUILT_IN.hash()
    }

    /// What it is all of: its countries by name.
    #[must_use]
    pub fn name(&self) -> String {
        if self.is_built_in() {
            return "Great Britain".to_owned();
        }
        let names: Vec<&str> = self.countries.iter().map(|it| it.name.as_str()).collect();
        names.join(", ")
    }

    /// What people call a zone of a level: [`Levels::label`], kept for the life of the process.
    #[must_use]
    pub fn word(&self, level: Level) -> &'static str {
        static WORDS: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
        let mut words = WORDS.lock().unwrap_or_else(PoisonError::into_inner);
        let label = self.levels().label(level);
        let word = words.get(label).copied().unwrap_or_else(|| label.to_owned().leak());
        words.insert(word);
        word
    }
}

#[cfg(test)]
mod tests;
