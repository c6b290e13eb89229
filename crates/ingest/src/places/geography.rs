//! The geography that an operator chooses for a new data folder: hexagons, or a statistical hierarchy from its files.
//!
//! Guarantee: storing it fixes it, so a folder has one system. Figures for two would differ by slivers of few people.
//! Manual: docs/geography.md.

mod britain;
pub(crate) mod code_lengths;
pub(crate) mod records;
mod tree;

use std::path::PathBuf;
use std::str::FromStr;

use error::{Code, Error, Result};
use publication::{Measure, dimension};
use reference::{Geography, HexagonError, Hexagons, Level, LevelName, Levels, Shape, System, Zone};
use vault::batch::{Batch, sweep};
use vault::instance::Instance;
use vault::keys::random_name;
use vault::lock::{VaultLock, WhileRead};
use vault::{Vault, zones};

use crate::places::own_zones::Field;
use crate::places::zone_list::checked;
use crate::record::characters::as_heading;
use tree::Tree;

/// The resolutions of sectors that are tried, the finest first: hexagons 350 m to 17 km across.
const RESOLUTIONS: [u8; 5] = [9, 8, 7, 6, 5];

/// The roles that the levels of a hierarchy get, the finest first.
const ROLES: [Level; 4] = [Level::Sector, Level::District, Level::Lad, Level::Region];

/// Words of columns other than those of dimensions and measures.
const RESERVED: &str = "subscriber_id id level period release superseded people status metric value base name parent \
                        from to home work lo hi range weighted weight_error place_error bias reach composition index outage \
                        country";

/// A geography that is ready to be stored.
pub struct Chosen {
    zones: Vec<Zone>,
    /// What it amounts to.
    pub geography: Geography,
}

/// A level of a hierarchy, and where files have its codes.
#[derive(Clone, Debug)]
pub struct NamedLevel {
    name: String,
    field: Field,
}

impl FromStr for NamedLevel {
    type Err = String;

    /// Reads `NAME=FIELD` or `NAME=FIELD:LENGTH`; a name alone is its own field.
    fn from_str(text: &str) -> std::result::Result<Self, String> {
        let (name, field) = text.split_once('=').unwrap_or((text, text));
        let is_plain = name.bytes().all(|it| matches!(it, b'a'..=b'z' | b'0'..=b'9' | b'_'));
        if !is_plain
            || !name.starts_with(char::is_alphabetic)
            || name.ends_with('_')
            || name.len() > 24
        {
            return Err("a name has up to 24 small letters, digits and inner underscores, and begins with a letter".to_owned());
        }
        Ok(Self { name: name.to_owned(), field: field.parse()? })
    }
}

impl Chosen {
    /// The hexagons that cover a shape; without `resolutions`, the finest that are few enough.
    ///
    /// # Errors
    /// `I58` when they would be too many, or the resolutions are not valid.
    pub fn hexagons(shape: &Shape, resolutions: &[u8], country: &str) -> Result<Self> {
        let cover = |first: &[u8]| {
            let grid = Hexagons::new(first)?;
            Ok((grid.levels(), grid.cover(shape, country)?))
        };
        let mut found: std::result::Result<_, HexagonError> = cover(resolutions);
        for finest in RESOLUTIONS.into_iter().filter(|_| resolutions.is_empty()) {
            found = cover(&[finest]);
            if !matches!(found, Err(HexagonError::TooMany { .. })) {
                break;
            }
        }
        let (levels, zones) = found.map_err(|cause| {
            Error::input(Code::I58, format!("the place cannot be divided into hexagons: {cause}"))
                .remedy(match cause {
                    HexagonError::Resolutions => {
                        "give one from 5 to 12, or up to five as in 9,8,6,5,3"
                    }
                    HexagonError::TooMany { .. } => {
                        "give a coarser resolution, none at all, or a smaller place"
                    }
                    HexagonError::Antimeridian => "end the place before it",
                })
        })?;
        Self::of(levels, zones)
    }

    /// Great Britain's LSOAs and MSOAs, from any lookups, centroids and boundaries that describe them together.
    ///
    /// # Errors
    /// `I58` when the files leave a gap or contradict each other; `I20`, `I24` or `I90` when one cannot be read.
    pub fn census(files: &[PathBuf]) -> Result<Self> {
        Self::of(britain::levels(), britain::zones(files)?)
    }

    /// A hierarchy of up to four levels, the finest first, from tables and shapes that describe it together.
    ///
    /// # Errors
    /// As [`Self::census`]; `I58` also for a name that columns have already.
    pub fn hierarchy(files: &[PathBuf], named: &[NamedLevel], country: &str) -> Result<Self> {
        if !(1..=ROLES.len()).contains(&named.len()) {
            return Err(Error::input(
                Code::I58,
                format!("the hierarchy has {} levels", named.len()),
            )
            .allowed("one to four: homes, where people are seen, authorities, regions"));
        }
        let levels = levels(named)?;
        let mut tree = Tree::new(named.iter().map(|it| it.name.clone()).collect());
        for file in files {
            tree.read(file, None, |names| {
                let column = |it: &NamedLevel| {
                    let at = names
                        .iter()
                        .position(|name| as_heading(name) == as_heading(&it.field.name));
                    at.map(|at| (at, it.field.length))
                };
                let columns: Vec<_> = named.iter().map(column).collect();
                move |depth: usize, _: &[&str]| columns[depth]
            })?;
        }
        let mut zones = tree.zones(|_| None)?;
        for zone in zones.iter_mut().filter(|it| it.level == Level::Region) {
            zone.parent = Some(country.to_owned());
        }
        zones.push(Zone::new(Level::Country, country.to_owned()));
        Self::of(levels, zones)
    }

    fn of(levels: Levels, zones: Vec<Zone>) -> Result<Self> {
        Ok(Self { geography: checked(levels, &zones)?, zones })
    }

    /// Makes it the geography of a data folder, for good.
    ///
    /// # Errors
    /// `I45` when the folder has another; `I43` while a load runs.
    pub fn store(&self, instance: &Instance) -> Result<()> {
        let _lock = VaultLock::take(instance)?;
        let mut manifest = Vault::open(instance)?.manifest().clone();
        manifest.check_geography(self.geography.hash())?;
        let batch = Batch::begin(&instance.vault_dir(), &random_name()?)?;
        manifest.geography = Some(self.geography.hash().to_owned());
        manifest.reference.zones = Some(zones::write(&batch, &self.zones)?);
        manifest.reference.levels = Some(zones::write_levels(&batch, self.geography.levels())?);
        batch.commit(&manifest)?;
        sweep(instance, &manifest, WhileRead::Leave)
    }
}

/// The zones of a geography as a list in CSV; the parent of a zone is that of its first sector.
///
/// # Errors
/// A fault when a row cannot be written.
pub fn list(land: &Geography) -> Result<String> {
    let fault = |cause: csv::Error| Error::fault_from(Code::F20, cause);
    let mut out = csv::Writer::from_writer(Vec::new());
    out.write_record(["id", "level", "name", "parent", "lad", "latitude", "longitude"])
        .map_err(fault)?;
    for level in Level::ALL {
        for (place, sectors) in land.places(level).iter().zip(land.members(level)) {
            let code = |of: Level| land.code(of, land.number(sectors[0], of)?);
            let own = land.sectors.get(sectors[0]).filter(|_| level == Level::Sector);
            let parent = level.parent().filter(|_| level != Level::Lad).and_then(code);
            let [id, name] = [&place.code, &place.name].map(|it| reference::for_sheet(it));
            let row = (
                id,
                level.name(),
                name,
                parent,
                own.and_then(|_| code(Level::Lad)),
                own.map(|it| it.lat),
                own.map(|it| it.lon),
            );
            out.serialize(row).map_err(fault)?;
        }
    }
    let bytes = out.into_inner().map_err(|cause| Error::fault_from(Code::F20, cause))?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// `tracts`, `counties`, `parishes`.
fn plural(noun: &str) -> String {
    match noun.strip_suffix('y') {
        Some(stem) if !stem.ends_with(['a', 'e', 'o', 'u']) => format!("{stem}ies"),
        _ if ["s", "x", "sh", "ch"].iter().any(|end| noun.ends_with(end)) => format!("{noun}es"),
        _ => format!("{noun}s"),
    }
}

/// The levels of a hierarchy. A role without a level of its own has the zones and the label of the next finer one.
fn levels(named: &[NamedLevel]) -> Result<Levels> {
    let roles = ROLES.into_iter().enumerate().chain([(2, Level::Area)]).map(|(at, role)| {
        let label = named[at.min(named.len() - 1)].name.replace('_', " ");
        let name = named.get(at).filter(|_| role != Level::Area).map_or(role.name(), |it| &it.name);
        (role, LevelName { name: name.to_owned(), plural: plural(&label), label })
    });
    let levels = Levels::new(System::Hierarchy, roles);
    let others = Measure::ALL.into_iter().map(Measure::name).chain(RESERVED.split_whitespace());
    let is_lost = |it: &&str| levels.plain(it) != *it || levels.plain(&levels.own(it)) != *it;
    match dimension::ALL.into_iter().map(dimension::Dimension::name).chain(others).find(is_lost) {
        None => Ok(levels),
        Some(column) => Err(Error::input(
            Code::I58,
            format!("a level's name would be mistaken for the column `{column}`"),
        )
        .allowed("a different name for each level, which no other column has")
        .remedy(format!("add a word to it, as in `census_{column}`, or choose another"))),
    }
}
