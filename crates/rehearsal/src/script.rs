//! The size of the operator, and the calendar of its life. A night has the date of its morning.

use std::fmt;

use jiff::ToSpan;
use jiff::civil::{Date, date};
use serde::{Deserialize, Serialize};
use simulator::{Market, Rates, World};

/// The first day with data, a Wednesday in the middle of a month.
pub(crate) const FIRST_DAY: Date = date(2026, 10, 28);

/// The same a week earlier, for a feed of probes, which then has the change of the clocks on 25 October.
const FIRST_DAY_OF_PROBES: Date = date(2026, 10, 21);

/// The nights in which October and November are due under the default settings.
pub(crate) const RELEASE_NIGHTS: [Date; 2] = [date(2026, 11, 4), LAST_NIGHT];
pub(crate) const LAST_NIGHT: Date = date(2026, 12, 4);

/// The day whose files come only in [`KILLED_NIGHT`].
pub(crate) const LATE_DAY: Date = date(2026, 11, 9);

/// After this night, a backup is made, a question is paid for, and the data folder is lost.
pub(crate) const LOSS_NIGHT: Date = date(2026, 11, 12);

/// The night whose run is killed between its two deliveries.
pub(crate) const KILLED_NIGHT: Date = date(2026, 11, 13);

/// The postcode area in which the operator begins: towns and villages in several authorities.
const ORIGIN: &str = "SG";

/// The share of nearby customers who are at the stadium on Wednesday evenings.
const CROWD: f64 = 0.05;

/// What may differ between rehearsals.
#[derive(Clone, Debug, PartialEq, Eq, clap::Args, Serialize, Deserialize)]
pub struct Settings {
    /// The operator's SIMs.
    #[arg(long, default_value_t = 200_000)]
    pub sims: u32,
    /// Mean calls, texts and data sessions of a SIM and day.
    #[arg(long, default_value_t = 12, value_parser = clap::value_parser!(u8).range(1..))]
    pub events: u8,
    /// Mean web pages of a SIM and day; with 0, the operator has call records only.
    #[arg(long, default_value_t = 8)]
    pub pages: u8,
    /// The same seed gives the same people and files; the program's noise is new each time.
    #[arg(long, default_value_t = 1)]
    pub seed: u64,
    /// Run only the five nights in which something happens; each gets all days since the one before.
    #[arg(long)]
    pub few_nights: bool,
    /// The same people with Bangladesh's week and clock, and 60 to 90 % of them prepaid.
    #[arg(long)]
    #[serde(default)]
    pub abroad: bool,
    /// One file for each day, as released programs need it, and not one for each probe and interval.
    #[arg(long)]
    #[serde(default)]
    pub whole_days: bool,
}

impl Settings {
    pub(crate) const fn market(&self) -> Market {
        if self.abroad { Market::Bangladesh } else { Market::Britain }
    }

    pub(crate) const fn first_day(&self) -> Date {
        if self.whole_days { FIRST_DAY } else { FIRST_DAY_OF_PROBES }
    }

    pub(crate) fn first_night(&self) -> Date {
        self.first_day().saturating_add(1.day())
    }

    pub(crate) fn nights(&self) -> impl Iterator<Item = Date> {
        let eventful = [self.first_night(), LOSS_NIGHT, KILLED_NIGHT];
        let all = self.first_night().series(1.day()).take_while(|night| *night <= LAST_NIGHT);
        all.filter(move |night| {
            !self.few_nights || eventful.contains(night) || RELEASE_NIGHTS.contains(night)
        })
    }

    /// The same people in each month, from the first day to the eve of the last night.
    pub(crate) fn worlds(&self) -> Vec<World> {
        let days: Vec<Date> =
            self.first_day().series(1.day()).take_while(|day| *day < LAST_NIGHT).collect();
        let months = days.chunk_by(|day, next| day.month() == next.month());
        let worlds = months.map(|days| World {
            subscribers: self.sims,
            first_day: days[0],
            days: u16::try_from(days.len()).unwrap_or_default(),
            seed: self.seed,
            origin: ORIGIN.to_owned(),
            events_per_day: self.events.into(),
            web_per_day: self.pages.into(),
            idle_per_day: f64::from(self.pages) / 4.0,
            is_varied: true,
            rates: Rates { cup_match: CROWD, ..Rates::default() },
            ..World::default()
        });
        worlds.collect()
    }
}

/// As flags.
impl fmt::Display for Settings {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { sims, events, pages, seed, few_nights, abroad, whole_days } = self;
        let files = if *whole_days { " --whole-days" } else { "" };
        let abroad = if *abroad { " --abroad" } else { "" };
        let nights = if *few_nights { " --few-nights" } else { "" };
        write!(
            out,
            "--sims {sims} --events {events} --pages {pages} --seed {seed}{nights}{abroad}{files}"
        )
    }
}

/// The month of a day, as the program writes it.
pub(crate) fn period_of(day: Date) -> String {
    day.strftime("%Y-%m").to_string()
}

/// The newest month whose products are due in a night.
pub(crate) fn period_due(night: Date) -> String {
    period_of(night - 3.days() - 1.month())
}
