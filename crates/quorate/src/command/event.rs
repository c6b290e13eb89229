//! `quorate event`: the crowd at a venue in some hours, beyond the people of an ordinary day.

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::Path;

use clap::{ArgGroup, Args};
use engine::run::{Partner, Run};
use error::{Code, Error, Result};
use jiff::civil::Date;
use planning::policy::{Policy, Within};
use query::event::{EventRequest, districts_around};
use reference::Level;
use vault::instance::Instance;

use crate::command::decide::with_run;
use crate::output::Output;

/// Estimate the attendance of an event, with its build-up, origins, ages and genders.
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
        let mut event = EventRequest::new(self.venue(&policy)?, self.day, self.hours);
        event.ordinary_day = self.ordinary_day.unwrap_or(event.ordinary_day);
        (event.within, event.is_weighted) = (self.within, self.weighted);
        let report = with_run(&instance, &policy, |run| {
            event.ask(&Run { pace: &server::pace, ..run }, &Partner::operator(), None)
        })?;
        for note in &report.left_out {
            Output::note(note);
        }
        Output::note(&format!("rho {} was charged", report.charged.rho));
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
        districts_around(land, lat, lon)
    }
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
