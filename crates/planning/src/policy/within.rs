//! The requested accuracy of a question, which determines its price.
//!
//! (1) The analyst states half of the 95 % interval of a cell's people: `200`, or `2% of 10000`. (2) It is rounded down
//! to a step of a public ladder, so that similar requests share answers. (3) ρ = L·1.96²/2w², rounded up.
//! Guarantee: a step is never less accurate than requested, and its price achieves that accuracy.
//! Proof: within.md. Source: privacy model §3, §15.

use std::fmt;
use std::str::FromStr;

use error::Code;
use privacy::{CellLimit, Rho};
use serde::Deserialize;

use error::{Error, Result};

/// Half of the 95 % interval of a cell's people.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "u32")]
pub struct Within(u32);

/// Each is two to two and a half times the one before.
const LADDER: [u32; 8] = [20, 50, 100, 200, 500, 1_000, 2_000, 5_000];

impl Within {
    /// 50: the best accuracy that may be requested, unless the policy sets another.
    pub const SURE: Self = Self(50);

    /// Every step, the most accurate first.
    pub fn all() -> impl Iterator<Item = Self> {
        LADDER.into_iter().map(Self)
    }

    /// In people.
    #[must_use]
    pub const fn people(self) -> u32 {
        self.0
    }

    /// What a table costs whose people have L = `limit` cells: noise of w/1.96, or of less than a millionth below it.
    #[must_use]
    pub fn rho(self, limit: CellLimit) -> Rho {
        // 1.96²/2 in billionths.
        let unit = 1_920_800_000 * u64::from(limit.cells());
        let nano = unit.div_ceil(u64::from(self.0) * u64::from(self.0));
        Rho::from_nano(nano).unwrap_or(Rho::MAX)
    }
}

impl fmt::Display for Within {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}", self.0)
    }
}

impl TryFrom<u32> for Within {
    type Error = Error;

    fn try_from(people: u32) -> Result<Self> {
        people.to_string().parse()
    }
}

impl FromStr for Within {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let wrong = || {
            Error::input(Code::I84, format!("`{text}` is not a valid accuracy"))
                .allowed("a number of people, at least 20, such as 200; or a percentage, such as 2% of 10000")
        };
        let number = |text: &str| text.trim().replace([',', '_'], "").parse::<f64>().ok();
        let people = match text.split_once('%') {
            Some((share, rest)) => {
                let of = rest.trim_start().strip_prefix("of").and_then(number);
                number(share).zip(of).map(|(share, of)| share * of / 100.0)
            }
            None => number(text.trim().trim_start_matches('±')),
        };
        // A share of some people may fall a hair short of a step.
        let people = people.map(|it| it * (1.0 + 1e-9));
        let step = people.and_then(|it| LADDER.into_iter().rfind(|step| f64::from(*step) <= it));
        step.map(Self).ok_or_else(wrong)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_said_is_rounded_down_to_a_step_or_refused() {
        for (text, people) in [
            ("200", 200),
            ("± 249", 200),
            (" 1,999 ", 1_000),
            ("2% of 50000", 1_000),
            ("2 % of 10,000", 200),
            ("0.1% of 27_000_000", 5_000),
            ("1e9", 5_000),
        ] {
            assert_eq!(text.parse::<Within>().map(Within::people), Ok(people), "{text}");
        }
        for text in ["", "19", "-200", "nan", "2%", "2% off 50000", "sure"] {
            let refused = text.parse::<Within>().err().unwrap();
            assert_eq!(refused.code(), "I84", "{text}");
        }
    }

    #[test]
    fn the_price_buys_the_interval() {
        for within in Within::all() {
            for cells in [1, 24] {
                let limit = CellLimit::new(cells).unwrap();
                let rho = within.rho(limit).to_string().parse::<f64>().unwrap();
                let half = 1.96 * (f64::from(cells) / (2.0 * rho)).sqrt();
                let wanted = f64::from(within.people());
                assert!(half <= wanted && half > 0.99 * wanted, "{within}: {half}");
            }
        }
    }
}
