//! The settings of a simulation: size, days, seed, places, file format and rates.

use jiff::civil::Date;

use crate::error::SimulateError;
use crate::rates::Rates;

/// What to simulate.
#[derive(Clone, Debug)]
pub struct World {
    /// SIMs in the customer record; one that changed hands has two rows there.
    pub subscribers: u32,
    /// Local days.
    pub days: u16,
    /// The first of them.
    pub first_day: Date,
    /// The same seed gives the same world.
    pub seed: u64,
    /// The raw files' format.
    pub format: Format,
    /// The postcode area to begin with.
    pub origin: String,
    /// Where the customers are.
    pub spread: Spread,
    /// Mean calls, texts and data sessions of a SIM and day.
    pub events_per_day: f64,
    /// Mean web records of a SIM and day.
    pub web_per_day: f64,
    /// Mean records that an idle SIM sends to its apps and its platform in a day.
    pub idle_per_day: f64,
    /// Whether there are heavy and light users, shift workers, students, long commutes, journeys abroad and events on the way.
    pub is_varied: bool,
    /// How often everything else happens.
    pub rates: Rates,
}

impl Default for World {
    fn default() -> Self {
        Self {
            subscribers: 400_000,
            days: 7,
            first_day: Date::constant(2026, 10, 1),
            seed: 1,
            format: Format::Parquet,
            origin: "BL".to_owned(),
            spread: Spread::Outwards,
            events_per_day: 12.0,
            web_per_day: 8.0,
            idle_per_day: 0.0,
            is_varied: false,
            rates: Rates::default(),
        }
    }
}

/// The raw files' format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Parquet, packed and compressed.
    Parquet,
    /// CSV, plain.
    Csv,
}

impl Format {
    pub(crate) const fn extension(self) -> &'static str {
        match self {
            Self::Parquet => "parquet",
            Self::Csv => "csv",
        }
    }
}

/// Where the customers are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spread {
    /// In whole postcode areas from the origin outwards, as dense as a real operator's.
    Outwards,
    /// All over Great Britain, thinner.
    GreatBritain,
}

impl Rates {
    /// Multiplies a rate by `factor`; 0 switches it off.
    ///
    /// # Errors
    /// [`SimulateError::UnknownRate`] for another name, or a factor that is negative or no number.
    pub fn scale(&mut self, name: &str, factor: f64) -> Result<(), SimulateError> {
        let usable = factor.is_finite() && factor >= 0.0;
        match self.of(name).filter(|_| usable) {
            Some(rate) => {
                let most = if name == "third_party" { 100.0 } else { 1.0 };
                *rate = (*rate * factor).min(most);
                Ok(())
            }
            None => Err(SimulateError::UnknownRate { asked: format!("{name}={factor}") }),
        }
    }
}
