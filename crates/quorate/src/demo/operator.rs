//! The demo's operator: the same customers in a quiet September, and in an October with a match.

use std::fs;
use std::path::PathBuf;

use error::{Code, Error, Result, io_error};
use jiff::ToSpan;
use jiff::civil::{Date, Weekday};
use publication::Period;
use reference::{Geography, Sector};
use simulator::{Rates, World};
use vault::Vault;
use vault::instance::Instance;

use super::folder::{Market, Settings, Size};
use super::provenance;
use crate::command::simulate::simulate;
use crate::output::Output;

/// 15 % of the customers nearby go to the match: the crowd of a large stadium, which stands out of the daily noise.
const CROWD: f64 = 0.15;

/// Visitors from abroad for each customer, as in a tourist region: fewer would all be hidden at this size.
const VISITORS: f64 = 0.06;

/// Calls, texts and data sessions of a SIM and day in the town: more than call records have, and far fewer than signalling.
const TOWN_EVENTS: f64 = 18.0;

/// One month of raw files, with its truth.
pub struct Month {
    pub world: World,
    pub folder: PathBuf,
    pub simulated: simulator::Summary,
    /// The file that keeps the report of its load.
    pub report: &'static str,
}

impl Month {
    pub fn september(demo: &Settings, size: Size) -> Result<Self> {
        let days = size.days.min(30);
        let mut world = world(demo, Size { days, ..size }, 9, 0.0);
        if size.market == Market::Luton {
            // Its last days, so that a week runs on into October and the match has an ordinary day a week before.
            world.first_day = world.first_day.saturating_add((30 - i32::from(days)).days());
        }
        Self::of(world, demo.dir.join("operator-september"), "demo-load-september.json")
    }

    pub fn october(demo: &Settings, size: Size) -> Result<Self> {
        Self::of(world(demo, size, 10, CROWD), demo.dir.join("operator"), "demo-load.json")
    }

    /// The week that lies 52 weeks before that of the match, without web records.
    pub fn last_year(demo: &Settings, size: Size) -> Result<Self> {
        let week = World {
            first_day: Date::constant(2025, 10, 6),
            days: 7,
            web_per_day: 0.0,
            ..world(demo, size, 10, 0.0)
        };
        Self::of(week, demo.dir.join("operator-last-year"), "demo-load-last-year.json")
    }

    /// Writes the files once; a simulation that was killed is begun again.
    fn of(world: World, folder: PathBuf, report: &'static str) -> Result<Self> {
        let noted = folder.join("summary.json");
        if let Ok(Ok(simulated)) = fs::read(&noted).map(|it| serde_json::from_slice(&it)) {
            return Ok(Self { world, folder, simulated, report });
        }
        if folder.exists() {
            fs::remove_dir_all(&folder).map_err(|cause| io_error("clear", &folder, &cause))?;
        }
        Output::note(&format!("{}: simulating an operator", Period::of(world.first_day)));
        let simulated = simulate(&world, &folder)?;
        provenance::record(&folder)?;
        let text = serde_json::to_vec_pretty(&simulated)
            .map_err(|cause| Error::fault_from(Code::F20, cause))?;
        fs::write(&noted, text).map_err(|cause| io_error("write", &noted, &cause))?;
        Ok(Self { world, folder, simulated, report })
    }

    pub fn period(&self) -> Period {
        Period::of(self.world.first_day)
    }

    pub fn raw(&self) -> PathBuf {
        self.folder.join("raw")
    }

    /// The sector of the stadium.
    pub fn stadium(&self) -> Result<&'static Sector> {
        simulator::stadium(&self.world).map_err(|cause| Error::input(Code::I60, cause.to_string()))
    }

    /// The codes of its district and of its local authority.
    pub fn stadium_places(&self) -> Result<[String; 2]> {
        let (geography, own) = (Geography::built_in(), self.stadium()?);
        let district = geography.districts.get(usize::from(own.district)).map(|it| it.code.clone());
        let lad = geography.lads.get(usize::from(own.lad)).map(|it| it.code.clone());
        Ok([district, lad].map(Option::unwrap_or_default))
    }

    /// The first Wednesday, if it is one of the days.
    pub fn match_day(&self) -> Option<Date> {
        self.period()
            .days()
            .take(self.world.days.into())
            .find(|it| it.weekday() == Weekday::Wednesday)
    }

    /// The digests of the raw files that the simulator wrote.
    pub fn digests(&self, instance: &Instance) -> Result<Vec<String>> {
        if let Some(recorded) = provenance::recorded(&self.folder) {
            return Ok(recorded);
        }
        let report = instance.reports_dir().join(self.report);
        let month = Vault::open(instance)?.record(self.period());
        Ok(provenance::of_first_load(&report, &self.simulated, &month).unwrap_or_default())
    }
}

/// A month of 2026, with the share of customers who go to a match.
fn world(
    demo: &Settings,
    Size { subscribers, days, seed, market, .. }: Size,
    month: i8,
    crowd: f64,
) -> World {
    let (area, events_per_day) = match market {
        Market::Luton => ("LU", TOWN_EVENTS),
        Market::Stevenage => ("SG", World::default().events_per_day),
        Market::WestEnd => ("W", World::default().events_per_day),
    };
    let (first_day, origin) = (Date::constant(2026, month, 1), area.to_owned());
    // Only in a varied world does anybody go abroad, which the catalogue counts.
    let is_varied = !demo.fixed_prices;
    let visitor = if is_varied { VISITORS } else { Rates::default().visitor };
    let rates = Rates { stadium: 0.0, cup_match: crowd, visitor, ..Rates::default() };
    World {
        subscribers,
        days,
        first_day,
        seed,
        origin,
        events_per_day,
        is_varied,
        rates,
        ..World::default()
    }
}
