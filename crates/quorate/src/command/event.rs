//! `quorate event`: the crowd at a venue in some hours, beyond the people of an ordinary day.
//!
//! It asks ordinary questions, which pass the gate and are charged like any others, and computes the rest from their answers.

mod questions;
mod report;

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::Path;

use access::Trail;
use clap::{ArgGroup, Args};
use engine::run::{Partner, Program, Run};
use error::{Code, Error, Result};
use jiff::ToSpan;
use jiff::civil::Date;
use planning::policy::{Policy, Within};
use publication::{Period, View};
use query::{Database, QuerySession, SnapshotCache};
use reference::{Atlas, Level, Point};
use vault::Vault;
use vault::instance::Instance;

use crate::command::{PROGRAM, code_hash, waiting};
use crate::output::Output;
use questions::EventQuestions;
use report::EventReport;

/// 2 km: the masts that serve a crowd stand within this distance of it.
const REACH_M: f64 = 2_000.0;

/// Estimate the attendance of an event, with its build-up, origins and ages.
#[derive(Args)]
#[command(group(ArgGroup::new("venue").required(true).args(["at", "districts"])))]
pub struct Event {
    /// The position of the venue, e.g. 53.4631,-2.2913; the districts within 2 km are counted.
    #[arg(long, value_name = "LAT,LON", allow_hyphen_values = true, value_parser = position)]
    at: Option<(f64, f64)>,
    /// The districts whose masts serve the venue, e.g. M16,M17.
    #[arg(long, value_name = "CODES", value_delimiter = ',')]
    districts: Vec<String>,
    /// The day of the event, e.g. 2026-10-14.
    #[arg(long)]
    day: Date,
    /// Two or more whole local hours throughout which the crowd is there: 19-22 is from 19:00 to 22:00.
    #[arg(long, value_name = "FROM-TO", value_parser = hours)]
    hours: Range<u8>,
    /// A like day without an event; by default, the same weekday a week before.
    #[arg(long, value_name = "DAY")]
    ordinary_day: Option<Date>,
    /// The accuracy of the main counts, in customers. Twice as many cost a quarter.
    #[arg(long, value_name = "PEOPLE", default_value = "100")]
    within: Within,
    /// Weight the figures to the adult population of the census, at no further cost.
    #[arg(long)]
    weighted: bool,
}

impl Event {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let policy = Policy::read(&instance)?;
        let districts = self.venue(&policy)?;
        let ordinary_day = self.ordinary_day.unwrap_or_else(|| self.day.saturating_sub(7.days()));
        check_days(&instance, self.day, ordinary_day)?;
        let code_hash = code_hash()?;
        let run = Run {
            waiting: &waiting,
            pace: &server::pace,
            ..Run::new(&instance, &policy, Program { name: PROGRAM, digest: &code_hash })?
        };
        let database = (Database::Protected, Some(Period::of(ordinary_day)));
        let mut questions = EventQuestions {
            session: QuerySession::open(
                &run,
                &SnapshotCache::default(),
                database,
                Partner::operator(),
            )?,
            trail: Trail::of(&instance.root),
            policy: &policy,
            districts,
            day: self.day,
            ordinary_day,
            hours: self.hours,
            within: self.within,
            is_weighted: self.weighted,
            charged: privacy::Budget::ZERO,
        };
        let report = EventReport::ask(&mut questions);
        Output::note(&format!("rho {} was charged", questions.charged.rho));
        let report = report?;
        output.result(&report, || report.text())
    }

    /// The codes of the districts that are counted.
    fn venue(&self, policy: &Policy) -> Result<BTreeSet<String>> {
        let land = &policy.geography;
        let Some((lat, lon)) = self.at else {
            let unknown =
                self.districts.iter().find(|code| land.position(Level::District, code).is_none());
            return match unknown {
                None => Ok(self.districts.iter().cloned().collect()),
                Some(code) => {
                    Err(Error::input(Code::I91, format!("`{code}` is not a district")).remedy("`quorate zones export` lists the codes; or give the venue's position with --at"))
                }
            };
        };
        let venue = Point::new(lat, lon);
        let around = Atlas::new(land).position(lat, lon).and_then(|at| land.sectors.get(at));
        let near = land
            .sectors
            .iter()
            .filter(|it| Point::new(it.lat, it.lon).distance_m(venue) <= REACH_M);
        let districts: BTreeSet<String> = near
            .chain(around)
            .map(|sector| land.districts[usize::from(sector.district)].code.clone())
            .collect();
        if districts.is_empty() {
            return Err(Error::input(Code::I90, format!("{lat},{lon} lies outside the geography"))
                .remedy("give the latitude first, or name --districts"));
        }
        Ok(districts)
    }
}

/// Refuses days that cannot be compared, before anything is charged.
fn check_days(instance: &Instance, day: Date, ordinary_day: Date) -> Result<()> {
    if day == ordinary_day {
        return Err(Error::input(Code::I52, "the ordinary day is the day of the event")
            .remedy("name a day without an event"));
    }
    let vault = Vault::open(instance)?;
    for (date, remedy) in [
        (day, "load it first"),
        (ordinary_day, "name a loaded day without an event: --ordinary-day"),
    ] {
        let period = Period::of(date);
        if !(vault.periods()?.contains(&period)
            && vault.snapshot(period)?.days(View::Presence).contains(&date))
        {
            return Err(Error::input(Code::I53, format!("the events of {date} are not loaded"))
                .remedy(remedy));
        }
    }
    Ok(())
}

fn position(text: &str) -> Result<(f64, f64), &'static str> {
    let degrees =
        |text: &str, most: f64| text.trim().parse::<f64>().ok().filter(|it| it.abs() <= most);
    let both =
        text.split_once(',').and_then(|(lat, lon)| degrees(lat, 90.0).zip(degrees(lon, 180.0)));
    both.ok_or("give latitude and longitude in degrees, e.g. 53.4631,-2.2913")
}

fn hours(text: &str) -> Result<Range<u8>, &'static str> {
    let hours = text
        .split_once('-')
        .and_then(|(from, to)| Some(from.parse::<u8>().ok()?..to.parse().ok()?));
    hours
        .filter(|it| it.len() >= 2 && it.end <= 24)
        .ok_or("give two or more whole hours of one day, e.g. 19-22")
}
