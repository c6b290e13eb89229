//! Public facts that exist before any data is read: places, sites, age bands, numbering.
//!
//! Everything here may be published: code lists are built from it. The pack under `pack/` is derived by `cargo xtask
//! refdata` and carries its attribution.

mod calendar;
mod country;
mod drawn;
mod geography;
mod label;
mod locale;
mod networks;
mod numbering;
mod pack;
mod people;
mod pyramid;
mod search;
mod sites;

#[doc(hidden)]
pub use calendar::{Calendar, DayKind, Week, WeekNames};
#[doc(hidden)]
pub use country::{Country, HolidayList, Law};
pub use drawn::DrawnPlace;
#[doc(hidden)]
pub use drawn::{merged, polygons};
#[doc(hidden)]
pub use geography::{
    Antenna, Antennas, Beam, Margin, MastAntennas, RadioCell, SensitivePlace, Territory,
    serving_antennas, serving_masts, shut_whole_districts,
};
pub use geography::{
    Atlas, Atoms, District, Fit, Footprint, Footprints, Geography, GeographyError, HexagonError,
    Hexagons, Level, LevelName, Levels, MAST_M, Mast, MastSites, Network, OwnZone, Place, Point,
    Resolution, Ring, SECTORS_MAX, Sample, Sector, SectorShare, Shape, ShapeError, Sliver, System,
    TOWNS_ATTRIBUTION, Town, Zone, coin, paged, place_errors, ring,
};
#[doc(hidden)]
pub use geography::{Ground, ground_of};
pub use label::{for_sheet, from_sheet};
#[doc(hidden)]
pub use locale::{Locale, TownCentre};
#[doc(hidden)]
pub use networks::country_of_mcc;
pub use numbering::{MobileNumber, Numbering};
pub use people::{AgeBand, Gender};
pub use pyramid::Pyramid;
#[doc(hidden)]
pub use search::{searchable, without_accents};
pub use sites::{
    BrandChange, Category, HostKind, Site, SiteList, SiteListError, Taxonomy, TaxonomyError,
    VISIT_GAP_SECONDS, VISIT_TAIL_SECONDS, domains_of, known_hosts,
};
#[doc(hidden)]
pub use sites::{revealing_sites, roles, roles_for};

/// Who must be named wherever a map is shown.
pub const ATTRIBUTION: &str = include_str!("../pack/ATTRIBUTION.txt");
