//! Whether the two days of an event count the same masts at its venue.
//!
//! A sensitive place that was listed after a day was loaded withholds its whole district on that day, and one that was
//! lifted since is still missing from the days that were loaded meanwhile. Either would pass for a crowd, or hide one.
//! It reads the lists of masts and of loaded days, and never a person's row.

use std::collections::BTreeMap;

use error::{Code, Error, Result};
use jiff::civil::Date;
use publication::Period;
use vault::Vault;

use super::request::EventRequest;

/// What a day's presence lacks at a venue.
struct Gaps {
    /// The codes of the districts that are withheld.
    withheld: Vec<String>,
    /// By district, how many masts were shut when the day was loaded, and are open now.
    reopened: BTreeMap<String, usize>,
}

impl EventRequest {
    /// Refuses days of which one lacks people at the venue because of a sensitive place.
    pub(super) fn check_like_counts(&self, vault: &Vault) -> Result<()> {
        let (event, ordinary) = (self.gaps(vault, self.day)?, self.gaps(vault, self.ordinary_day)?);
        for (day, gaps, other) in
            [(self.day, &event, &ordinary), (self.ordinary_day, &ordinary, &event)]
        {
            let lacks_more = |(code, masts): &(&String, &usize)| {
                other.reopened.get(*code).is_none_or(|theirs| theirs < *masts)
            };
            let what = if !gaps.withheld.is_empty() {
                format!(
                    "the people in {} on {day} are withheld, since a sensitive place there was listed after that day was loaded",
                    gaps.withheld.join(", ")
                )
            } else if let Some((code, _)) = gaps.reopened.iter().find(lacks_more) {
                format!(
                    "{day} lacks masts in {code} that the other day has, since a sensitive place was listed there when it was loaded"
                )
            } else {
                continue;
            };
            let or_another = if day == self.day {
                ""
            } else {
                ", or name another ordinary day (--ordinary-day)"
            };
            return Err(Error::input(Code::I52, what).remedy(format!(
                "load {day} again with `quorate ingest --replace`{or_another}; nothing was charged"
            )));
        }
        Ok(())
    }

    fn gaps(&self, vault: &Vault, day: Date) -> Result<Gaps> {
        let (masts, snapshot) =
            (vault.month_masts(Period::of(day))?, vault.snapshot(Period::of(day))?);
        let at_venue = |district: &u16| {
            let code = &snapshot.geography.districts.get(usize::from(*district))?.code;
            self.districts.get(code).cloned()
        };
        let mut reopened = BTreeMap::new();
        let dropped = masts
            .closures
            .values()
            .filter(|closure| !closure.is_shut && closure.days_dropped.contains(day));
        for code in dropped.flat_map(|closure| &closure.districts).filter_map(at_venue) {
            *reopened.entry(code).or_default() += 1;
        }
        Ok(Gaps {
            withheld: masts.withheld_districts(day).iter().filter_map(at_venue).collect(),
            reopened,
        })
    }
}
