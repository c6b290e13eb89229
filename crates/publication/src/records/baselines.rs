//! `baselines.json`: the earlier days that the baselines of each day of a release are made of.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use error::{Code, Error, Result};
use jiff::ToSpan;
use jiff::civil::Date;

use crate::files::metrics::Metrics;
use crate::language::period::Period;
use crate::records::manifest::{Manifest, changed};
use crate::records::missing::Days;

/// 8 weeks are searched for the days of a baseline, which reach into two earlier months at most.
const WEEKS_BACK: i8 = 8;

/// The days that may be in a day's baseline, the latest first.
pub fn days_searched(day: Date) -> impl Iterator<Item = Date> {
    (1..=WEEKS_BACK).filter_map(move |weeks| day.checked_sub(weeks.weeks()).ok())
}

/// The earliest day that may be in any baseline of a month.
#[must_use]
pub fn first_day_searched(month: Period) -> Date {
    month.first_day().saturating_sub(WEEKS_BACK.weeks())
}

/// For each day that has baselines, the days that they are made of.
#[derive(Clone, Debug, Default)]
pub struct BaselineDays {
    by_day: BTreeMap<Date, Vec<Date>>,
}

impl BaselineDays {
    /// The name of the file in a release folder.
    pub const FILE: &str = "baselines.json";

    /// Notes the days of a day's baselines.
    pub fn insert(&mut self, day: Date, earlier: Vec<Date>) {
        self.by_day.insert(day, earlier);
    }

    /// The file.
    ///
    /// # Errors
    /// None known.
    pub fn to_json(&self) -> Result<Vec<u8>> {
        serde_json::to_vec(&self.by_day).map_err(|cause| Error::fault_from(Code::F20, cause))
    }

    /// Those of a release of a series. One that has metrics without this file may have used any day that is searched.
    ///
    /// # Errors
    /// `F08` when the file is not what was published.
    pub fn read(folder: &Path, manifest: &Manifest) -> Result<Self> {
        let mut by_day = BTreeMap::new();
        if manifest.files.contains_key(Self::FILE) {
            let bytes = manifest.file(&|path| std::fs::read(path), folder, Self::FILE)?;
            by_day = serde_json::from_slice(&bytes).map_err(|_| changed(folder, Self::FILE))?;
        } else if manifest.files.contains_key(Metrics::FILE) {
            let month: Vec<Date> = manifest.period.parse::<Period>()?.days().collect();
            let loaded = manifest.days();
            let days = loaded.iter().flat_map(Days::positions).filter_map(|at| month.get(at));
            by_day.extend(days.map(|day| (*day, days_searched(*day).collect())));
        }
        Ok(Self { by_day })
    }

    /// The labels of the days whose baselines have any of these days.
    #[must_use]
    pub fn that_use(&self, days: &BTreeSet<Date>) -> BTreeSet<String> {
        let using =
            self.by_day.iter().filter(|(_, used)| used.iter().any(|day| days.contains(day)));
        using.map(|(day, _)| day.to_string()).collect()
    }
}
