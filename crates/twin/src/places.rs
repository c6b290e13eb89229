//! Which zone lies in which: public facts, by which the levels of a place belong together.
//!
//! `data.csv` says how many live in a sector and in a region, not that the one lies in the other. Great
//! Britain by postcode is built in; an operator elsewhere publishes its list of zones.

use std::borrow::Cow;
use std::path::Path;

use error::Code;
use reference::{Geography, Level, Zone};

use crate::error::{Error, Result};

/// Zones by their codes.
pub(crate) struct Places<'zones> {
    geography: Cow<'zones, Geography>,
}

/// The levels of homes from the coarsest to the finest, for sorting.
pub(crate) const COARSE_FIRST: [Level; 6] =
    [Level::Country, Level::Region, Level::Lad, Level::Area, Level::District, Level::Sector];

impl Places<'_> {
    /// The built-in zones.
    pub fn built_in() -> Self {
        Self { geography: Cow::Borrowed(Geography::built_in()) }
    }

    /// Reads a list of zones with the columns `id`, `level`, `parent` and, if wanted, `lad`; other columns are allowed
    /// (docs/mapping.md, public facts of your own).
    ///
    /// # Errors
    /// T08 for a list that leaves a gap or has no such columns.
    pub fn read(path: &Path) -> Result<Self> {
        let wrong = |what: String| {
            Error::new(Code::T08, format!("the list of zones cannot be used: {what}"))
                .at(path.display())
                .allowed("a CSV file with the columns id, level, parent and, optionally, lad")
                .remedy("give the list of zones that the operator publishes")
        };
        let mut reader =
            csv::Reader::from_path(path).map_err(|cause| Error::disk("read", path, &cause))?;
        let header = reader.headers().map_err(|cause| wrong(cause.to_string()))?.clone();
        let column = |name: &str| header.iter().position(|it| it == name);
        let required = |name: &str| column(name).ok_or_else(|| wrong(format!("no column {name}")));
        let (id, level, parent) = (required("id")?, required("level")?, required("parent")?);
        let lad = column("lad");
        let mut zones = Vec::new();
        for record in reader.records() {
            let record = record.map_err(|cause| wrong(cause.to_string()))?;
            let text = |at: usize| record.get(at).unwrap_or_default().to_owned();
            let some = |at: usize| Some(text(at)).filter(|it| !it.is_empty());
            zones.push(Zone {
                id: text(id),
                name: String::new(),
                level: text(level).parse().map_err(|()| wrong(format!("level {}", text(level))))?,
                parent: some(parent),
                lad: lad.and_then(some),
                // Where a zone is does not matter here, only what it lies in.
                point: Some((0.0, 0.0)),
                outline: Vec::new(),
            });
        }
        let geography = Geography::of_zones(&zones).map_err(|cause| wrong(cause.to_string()))?;
        Ok(Self { geography: Cow::Owned(geography) })
    }

    /// Whether every zone of `fine` lies in one zone of `coarse` and this list says in which.
    pub fn nests(fine: Level, coarse: Level) -> bool {
        match fine {
            Level::Sector => coarse != Level::Sector,
            Level::District => matches!(coarse, Level::Area | Level::Region | Level::Country),
            _ => false,
        }
    }

    /// The zone of level `coarse` in which the zone `code` of level `fine` lies; `None` for a code
    /// that is not listed.
    pub fn above(&self, fine: Level, code: &str, coarse: Level) -> Option<&str> {
        let here = &*self.geography;
        let at = here.position(fine, code)?;
        let number = match (fine, coarse) {
            (_, Level::Sector) => None,
            (Level::Sector, _) => here.number(at, coarse),
            (Level::District, Level::Area) => Some(here.districts[at].area.into()),
            (Level::District, Level::Region) => Some(here.districts[at].region.into()),
            (Level::District, Level::Country) => Some(here.districts[at].country.into()),
            _ => None,
        };
        here.code(coarse, number?)
    }
}
