//! The flags of `quorate init` that choose a geography.

use std::path::PathBuf;

use clap::{ArgGroup, Args, ValueEnum};
use error::{Code, Error, Result};
use ingest::geography::{Chosen, NamedLevel};
use ingest::shapes::{Features, invalid, shape};
use reference::{Geography, Level, Shape};

/// Which zones a data folder has, for good.
#[derive(Args)]
#[command(next_help_heading = "Geography")]
#[command(group(ArgGroup::new("extent").args(["zones", "bounds", "circle"])))]
pub struct Choice {
    /// The system of zones; it cannot be changed later.
    #[arg(long, value_enum, default_value_t = System::Postcodes)]
    geography: System,
    /// Lookups, centroids and boundaries, as tables or shapes; for h3, polygons to cover.
    #[arg(long, value_name = "FILE", num_args = 1..)]
    zones: Vec<PathBuf>,
    /// For hierarchy: up to four levels, the finest first, e.g. tract=GEOID,county=GEOID:5. A+B joins two fields, and @FIELD
    /// after a level names its zones.
    #[arg(long, value_name = "NAME=FIELD", value_delimiter = ',')]
    levels: Vec<NamedLevel>,
    /// For hierarchy: the level at which visits are counted, one of the two finest; by default it follows their sizes.
    #[arg(long, value_name = "LEVEL", requires = "levels")]
    visits: Option<String>,
    /// For h3: a rectangle to cover, in degrees.
    #[arg(long, value_name = "SOUTH,WEST,NORTH,EAST", allow_hyphen_values = true, value_parser = numbers::<4>)]
    bounds: Option<[f64; 4]>,
    /// For h3: a circle to cover.
    #[arg(long, value_name = "LAT,LON,METRES", allow_hyphen_values = true, value_parser = numbers::<3>)]
    circle: Option<[f64; 3]>,
    /// For h3: that of homes, then those of presence, local authorities, areas and regions; by default the finest that fits.
    #[arg(long, value_name = "NUMBER", value_delimiter = ',')]
    resolution: Vec<u8>,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum System {
    /// Great Britain's postcode sectors and districts, built in.
    Postcodes,
    /// Great Britain's LSOAs and MSOAs, from the files of its statistical offices.
    #[value(alias = "lsoa")]
    Census,
    /// Another country's statistical areas, from its files.
    Hierarchy,
    /// Hexagons, anywhere and without a file.
    H3,
}

impl Choice {
    /// The geography, unless it is the built-in one.
    pub fn chosen(&self, country: Option<&str>) -> Result<Option<Chosen>> {
        self.check()?;
        let country = country.unwrap_or("the country");
        match self.geography {
            System::Postcodes => return Ok(None),
            System::Census => Chosen::census(&self.zones),
            System::Hierarchy => Chosen::hierarchy_with_visits(
                &self.zones,
                &self.levels,
                self.visits.as_deref(),
                country,
            ),
            System::H3 => Chosen::hexagons(&self.extent()?, &self.resolution, country),
        }
        .map(Some)
    }

    /// Refuses a flag that the system lacks or would ignore.
    fn check(&self) -> Result<()> {
        let (has_files, has_levels) = (!self.zones.is_empty(), !self.levels.is_empty());
        let is_drawn = self.bounds.is_some() || self.circle.is_some();
        let is_of_h3 = is_drawn || !self.resolution.is_empty();
        let is_bare = !has_levels && !is_of_h3;
        let (is_right, usage) = match self.geography {
            System::Postcodes => {
                (is_bare && !has_files, "--geography census, hierarchy or h3 beside these flags")
            }
            System::Census => (is_bare && has_files, "--geography census --zones FILE..."),
            System::Hierarchy => (
                has_files && has_levels && !is_of_h3,
                "--geography hierarchy --zones FILE... --levels NAME=FIELD,... [--country NAME]",
            ),
            System::H3 => (
                (has_files || is_drawn) && !has_levels,
                "--geography h3 with --bounds SOUTH,WEST,NORTH,EAST, --circle LAT,LON,METRES or --zones FILE \
                 [--resolution NUMBER] [--country NAME]",
            ),
        };
        is_right.then_some(()).ok_or_else(|| {
            Error::input(Code::I58, "the flags do not describe a geography").allowed(usage)
        })
    }

    fn extent(&self) -> Result<Shape> {
        let drawn = match (self.bounds, self.circle) {
            (Some([south, west, north, east]), _) => Shape::rectangle((south, west), (north, east)),
            (_, Some([lat, lon, radius_m])) => Shape::circle((lat, lon), radius_m),
            _ => {
                let files = self
                    .zones
                    .iter()
                    .map(|it| Features::read(it, None))
                    .collect::<Result<Vec<_>>>()?;
                return shape("--zones", files.iter().flat_map(|it| &it.all));
            }
        };
        drawn.map_err(|it| match self.bounds {
            Some(_) => invalid("--bounds", it).remedy("give degrees, the south and the west first"),
            None => invalid("--circle", it),
        })
    }
}

/// A line about a geography, and one about what it needs.
pub fn describe(land: &Geography) -> String {
    let (levels, mut counts) = (land.levels(), Vec::new());
    for level in [Level::Sector, Level::District, Level::Lad, Level::Area, Level::Region] {
        counts.push(format!("{} {}", levels.name(level), land.count(level)));
    }
    format!(
        "zones: {}; visits are counted by `{}`\ncustomers get their homes from postcodes.csv: each postcode with its `{}`, or its latitude and longitude\n",
        counts.join(", "),
        levels.name(Level::District),
        levels.name(Level::Sector)
    )
}

/// So many numbers with commas between them.
fn numbers<const N: usize>(text: &str) -> std::result::Result<[f64; N], String> {
    let numbers: Option<Vec<f64>> = text.split(',').map(|it| it.trim().parse().ok()).collect();
    numbers
        .and_then(|it| it.try_into().ok())
        .ok_or_else(|| format!("write {N} numbers with commas between them"))
}
