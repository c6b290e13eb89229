//! `quorate zones`: own zones from circles and polygons, and the geography of another country.

pub mod centres;

use std::fmt::Write;
use std::path::{Path, PathBuf};

use access::Name;
use clap::{ArgGroup, Args, Subcommand};
use engine::run::{Partner, Party, of_access};
use error::Result;
use ingest::own_zones::{self, Adding, Described, Field, Levels, Resolved};
use ingest::shapes::{Crs, Features, invalid, shape};
use planning::policy::Policy;
use reference::Shape;
use serde_json::json;
use vault::Vault;
use vault::instance::Instance;

use crate::command::waiting;
use crate::output::Output;

/// What to do with zones.
#[derive(Subcommand)]
pub enum Zones {
    /// Add a zone: the sectors whose centres lie in a circle or in polygons. A zone never changes.
    Add(Add),
    /// Propose the centres of the largest towns as zones for everybody.
    Centres(centres::Centres),
    /// List the zones, with their partners and sectors.
    List,
    /// Remove a zone that was never measured.
    Remove {
        /// Its name.
        name: String,
    },
    /// Take the sectors of another country from an official file of shapes, before the first load.
    Geography(Geography),
    /// Print the zones of the geography as CSV, each with its parent: the list that `quorate-twin --zones` reads.
    Export,
}

/// A zone to add.
#[derive(Args)]
#[command(group(ArgGroup::new("shape").required(true).args(["circle", "file"])))]
#[command(group(ArgGroup::new("names").required(true).args(["name", "name_field"])))]
pub struct Add {
    /// Its name in SQL and in releases; all polygons of a file then form one zone.
    name: Option<String>,
    /// A circle, e.g. 53.4794,-2.2453,5000.
    #[arg(long, value_name = "LAT,LON,METRES", allow_hyphen_values = true, value_parser = circle)]
    #[arg(conflicts_with_all = ["name_field", "layer", "crs", "only"])]
    circle: Option<[f64; 3]>,
    /// Polygons, as .geojson, .gpkg, .shp, .kml or .wkt.
    #[arg(long)]
    file: Option<PathBuf>,
    /// Add a zone for each value of this field of the file.
    #[arg(long, value_name = "FIELD")]
    name_field: Option<String>,
    #[command(flatten)]
    choice: Choice,
    /// The only partner who may ask about it. Without one, it is for everybody, and is part of releases.
    #[arg(long)]
    partner: Option<String>,
    /// Move the border where it would set few residents apart, instead of refusing.
    #[arg(long)]
    snap: bool,
    /// Accept a place with few residents, such as a retail park; it is then never counted together with another zone.
    #[arg(long)]
    venue: bool,
    /// Show the zone, without adding it.
    #[arg(long)]
    dry_run: bool,
}

/// A geography to take.
#[derive(Args)]
pub struct Geography {
    /// Polygons, as .geojson, .gpkg, .shp or .kml.
    file: PathBuf,
    /// The field with the code of the finest zone.
    #[arg(long, value_name = "FIELD")]
    sector: String,
    /// The field with its name.
    #[arg(long, value_name = "FIELD")]
    name_field: Option<String>,
    /// The field with the code of its district, or the first characters of a field, e.g. `NUTS_ID:4`; by default, the sector.
    #[arg(long, value_name = "FIELD")]
    district: Option<Field>,
    /// The same for its area; by default, the district.
    #[arg(long, value_name = "FIELD")]
    area: Option<Field>,
    /// The same for its region; by default, the area.
    #[arg(long, value_name = "FIELD")]
    region: Option<Field>,
    /// The same for its country.
    #[arg(long, value_name = "FIELD")]
    country: Field,
    /// The same for its local authority; by default, it has none.
    #[arg(long, value_name = "FIELD")]
    lad: Option<Field>,
    #[command(flatten)]
    choice: Choice,
}

/// Which polygons of a file to read.
#[derive(Args)]
struct Choice {
    /// The layer of a GeoPackage that has several.
    #[arg(long)]
    layer: Option<String>,
    /// The coordinate system of a file that names none, or a wrong one, e.g. EPSG:27700.
    #[arg(long, value_name = "CODE")]
    crs: Option<String>,
    /// Read only the polygons with this value; may be repeated.
    #[arg(long = "where", value_name = "FIELD=VALUE", value_parser = condition)]
    only: Vec<(String, String)>,
}

impl Zones {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        match self {
            Self::Add(add) => add.run(&instance, output),
            Self::Centres(centres) => centres.run(&instance, output),
            Self::Geography(geography) => geography.run(&instance, output),
            Self::Export => {
                Output::raw(&ingest::geography::list(&*Vault::open(&instance)?.geography()?)?)
            }
            Self::List => {
                let (all, levels) =
                    (own_zones::list(&instance)?, Vault::open(&instance)?.levels()?);
                output.result(&all, || match &all[..] {
                    [] => "there is no zone: add one with `quorate zones add`".to_owned(),
                    all => all.iter().map(|it| describe(it, &levels)).collect(),
                })
            }
            Self::Remove { name } => {
                let removed = own_zones::remove(&instance, &name, &waiting)?;
                let levels = Vault::open(&instance)?.levels()?;
                output.result(&removed, || format!("removed {}", describe(&removed, &levels)))
            }
        }
    }
}

impl Add {
    fn run(self, instance: &Instance, output: &Output) -> Result<()> {
        let partner = self.partner.as_deref().map(|name| {
            let party = Party::buyer(Name::new(name).map_err(of_access)?);
            Partner::of(instance, &Policy::read(instance)?, party)
        });
        let partner = partner.transpose()?;
        let how = Adding { partner: partner.as_ref(), snaps: self.snap, is_dry_run: self.dry_run };
        let add = if self.venue { own_zones::add_venues } else { own_zones::add };
        let added = add(instance, &self.shapes()?, how)?;
        let levels = Vault::open(instance)?.levels()?;
        let verb = if self.dry_run { "would add" } else { "added" };
        output.result(&added, || {
            added
                .iter()
                .fold(String::new(), |text, it| format!("{text}{verb} {}", describe(it, &levels)))
        })
    }

    fn shapes(&self) -> Result<Vec<(String, Shape)>> {
        let name = self.name.clone().unwrap_or_default();
        let Some(file) = &self.file else {
            let [lat, lon, radius_m] = self.circle.unwrap_or_default();
            let circle = Shape::circle((lat, lon), radius_m).map_err(|it| invalid(&name, it))?;
            return Ok(vec![(name, circle)]);
        };
        let features = self.choice.read(file)?;
        let groups = match &self.name_field {
            Some(field) => features.by(field).map_err(|it| it.at(file.display()))?,
            None => [(name.as_str(), features.all.iter().collect())].into(),
        };
        let shapes = groups.into_iter().map(|it| Ok((it.0.to_owned(), shape(it.0, it.1)?)));
        shapes.collect::<Result<_>>().map_err(|it| it.at(file.display()))
    }
}

impl Geography {
    fn run(self, instance: &Instance, output: &Output) -> Result<()> {
        let features = self.choice.read(&self.file)?;
        let above = [self.district, self.area, self.region, Some(self.country)];
        let levels = Levels { sector: self.sector, name: self.name_field, above, lad: self.lad };
        let land = own_zones::set_geography(instance, (&self.file, &features), &levels)?;
        let (sectors, districts, areas) =
            (land.sectors.len(), land.districts.len(), land.areas.len());
        let (regions, countries, lads) =
            (land.regions.len(), land.countries.len(), land.lads.len());
        let counts = json!({
            "sectors": sectors, "districts": districts, "areas": areas, "regions": regions, "countries": countries, "lads": lads,
        });
        output.result(&counts, || {
            format!(
                "the geography of {}: sectors {sectors}, districts {districts}, areas {areas}, regions {regions}, local \
                 authorities {lads}\nthe first load or zone fixes it; customers need a list of postcodes (docs/mapping.md)",
                land.name()
            )
        })
    }
}

impl Choice {
    fn read(&self, file: &Path) -> Result<Features> {
        let crs = self.crs.as_deref().map(str::parse::<Crs>).transpose()?;
        let mut features = Features::read_in(file, self.layer.as_deref(), crs.as_ref())?;
        if features.others > 0 {
            Output::note(&format!(
                "features that are no polygons were left out: {}",
                features.others
            ));
        }
        for (field, value) in &self.only {
            features.keep(field, value).map_err(|it| it.at(file.display()))?;
        }
        Ok(features)
    }
}

/// A count that is off by more than a fifth is poor.
const OFF_MAX: f64 = 0.2;

fn describe(zone: &Described, levels: &reference::Levels) -> String {
    let is_renamed = levels.system() != reference::System::Postcodes;
    let sectors = if is_renamed { levels.plural(reference::Level::Sector) } else { "sectors" };
    let (name, partner) = (&zone.name, zone.partner.as_deref().unwrap_or("everybody"));
    let (first, more) = zone.sectors.split_at(zone.sectors.len().min(12));
    let mut text = format!("{name}, for {partner}\n  {sectors}: {}", first.join(", "));
    if !more.is_empty() {
        let _ = write!(text, " and {} more (--json lists all)", more.len());
    }
    if zone.residents > 0.0 {
        let _ = write!(text, "\n  residents by public figures: {:.0}", zone.residents);
    }
    if let Some(covered) = zone.covered {
        let _ = write!(
            text,
            "\n  {:.0} % of the shape's area lies in these {sectors}",
            100.0 * covered
        );
    }
    if let Some(Resolved { masts, of_crowd, of_even }) = zone.resolved {
        let _ = write!(
            text,
            "\n  masts that serve it: {masts}; its count is {:.0} % of a crowd with nobody around it, and {:.0} % of people \
             who are spread evenly",
            100.0 * of_crowd,
            100.0 * of_even
        );
        if (f64::midpoint(of_crowd, of_even) - 1.0).abs().max(of_even - 1.0) > OFF_MAX {
            text += "\n  note: the masts resolve this shape poorly; a larger one is counted better";
        }
    } else if zone.covered.is_some() {
        text += "\n  note: load the cells first to learn how well the masts resolve this shape";
    }
    if zone.is_venue {
        text += "\n  a venue: questions count it by itself, never together with another zone";
    }
    zone.notes.iter().fold(text, |text, it| format!("{text}\n  note: {it}")) + "\n"
}

fn circle(text: &str) -> std::result::Result<[f64; 3], &'static str> {
    let numbers: Option<Vec<f64>> = text.split(',').map(|it| it.trim().parse().ok()).collect();
    numbers
        .and_then(|it| it.try_into().ok())
        .ok_or("write three numbers: latitude,longitude,metres")
}

fn condition(text: &str) -> std::result::Result<(String, String), &'static str> {
    text.split_once('=').map(|it| (it.0.to_owned(), it.1.to_owned())).ok_or("write FIELD=VALUE")
}

/// Adds the zone of an area that a partner gave in the portal.
pub fn of_portal(instance: &Instance, wish: portal::ZoneDraft<'_>) -> Result<portal::Fitted> {
    let drawn = match wish.drawing {
        &portal::Drawing::Circle { centre: (lon, lat), metres } => {
            Shape::circle((lat, lon), metres).map_err(|it| invalid(wish.name, it))?
        }
        portal::Drawing::Text(text) => shape(wish.name, &Features::of_text(text)?.all)?,
    };
    let how = Adding { partner: wish.partner, snaps: true, is_dry_run: wish.is_dry_run };
    let outline = drawn.outline();
    let added = own_zones::add(instance, &[(wish.name.to_owned(), drawn)], how)?.pop();
    let Described { name, sectors, residents, covered, .. } =
        added.ok_or_else(|| invalid(wish.name, reference::ShapeError::Empty))?;
    Ok(portal::Fitted { name, sectors, residents, covered: covered.unwrap_or_default(), outline })
}
