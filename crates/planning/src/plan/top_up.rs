//! The draws of an answer that a plan tops up, and the file that keeps them for the next one.

use std::collections::BTreeMap;

use error::Code;
use privacy::consistency::{Gate, Measured};
use privacy::{Budget, Floor, Variance};
use serde::{Deserialize, Serialize};

use error::{Error, Result};

/// The file of a topped-up answer with each draw that passed its gate.
pub const DRAWS: &str = "draws.csv";

/// Every published draw of each cell of one table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draws(pub BTreeMap<u64, Vec<Measured>>);

/// An answer that is measured once more.
#[derive(Clone, Debug)]
pub struct TopUp {
    /// Its id.
    pub answer: String,
    /// What all of its measurements cost.
    pub paid: Budget,
    /// The smallest number that one of them publishes.
    pub threshold: u64,
    /// What they published.
    pub draws: Draws,
}

/// A line of [`DRAWS`].
#[derive(Serialize, Deserialize)]
struct Line {
    /// The row of `data.csv`, from 0.
    row: u64,
    people: u64,
    threshold: u64,
    variance_numerator: u128,
    variance_denominator: u128,
}

impl Draws {
    /// The bytes of [`DRAWS`].
    ///
    /// # Errors
    /// A fault when they cannot be written.
    pub fn to_csv(&self) -> Result<Vec<u8>> {
        let mut writer = csv::Writer::from_writer(Vec::new());
        for (row, draws) in &self.0 {
            for Measured { noisy, gate } in draws {
                let line = Line {
                    row: *row,
                    people: *noisy,
                    threshold: gate.threshold,
                    variance_numerator: gate.variance.numerator(),
                    variance_denominator: gate.variance.denominator(),
                };
                writer.serialize(line).map_err(wrong)?;
            }
        }
        writer.into_inner().map_err(wrong)
    }

    /// Reads [`DRAWS`] of an answer with this floor.
    ///
    /// # Errors
    /// A fault when it is not what [`Self::to_csv`] writes.
    pub fn from_csv(bytes: &[u8], floor: Floor) -> Result<Self> {
        let mut draws = Self::default();
        for line in csv::Reader::from_reader(bytes).into_deserialize::<Line>() {
            let line = line.map_err(wrong)?;
            let variance = Variance::new(line.variance_numerator, line.variance_denominator);
            let gate =
                Gate { variance: variance.map_err(wrong)?, threshold: line.threshold, floor };
            draws.0.entry(line.row).or_default().push(Measured { noisy: line.people, gate });
        }
        Ok(draws)
    }
}

fn wrong(cause: impl std::fmt::Display) -> Error {
    Error::fault(Code::F20, format!("{DRAWS}: {cause}"))
}
