//! Learns from the names of earlier files which parts a day has, and finds those that a day lacks. It reads no row.
//!
//! Example: three probes wrote 24 hourly files on each of the last five days. On Friday one wrote none, and its files
//! usually have a quarter of the bytes. So Friday waits. A night's file that nobody had rows for delays nothing.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use vault::day_checks::Doubt;
use vault::list_history::DayFile;

use super::day_windows::Clocks;
use crate::store::name_parts::PartName;

/// A day waits for parts that usually have a hundredth of its bytes.
const ABSENT_ONE_IN: u64 = 100;

/// The bytes of each part of a day.
type Sizes = BTreeMap<PartName, u64>;

/// The files of one class, by the date in their names.
#[derive(Default)]
pub struct Parts(BTreeMap<Date, Sizes>);

impl Parts {
    /// A file at the edge of a month is recorded in both, and counts once.
    pub fn of<'vault>(files: impl Iterator<Item = &'vault DayFile>) -> Self {
        let (mut parts, mut seen) = (Self::default(), BTreeSet::new());
        for file in files.filter(|file| seen.insert(&file.origin.hash)) {
            if let Some((date, part)) = PartName::of(&file.origin.label) {
                *parts.0.entry(date).or_default().entry(part).or_default() += file.bytes;
            }
        }
        parts
    }

    /// Those of a delivery that is being loaded.
    pub fn named<'files>(labels: impl Iterator<Item = &'files str>) -> Self {
        let mut parts = Self::default();
        for (date, part) in labels.filter_map(PartName::of) {
            parts.0.entry(date).or_default().insert(part, 0);
        }
        parts
    }

    /// The same by the operator's days, instead of the dates in their names.
    pub fn by_local_day(self, clocks: &Clocks) -> Self {
        let mut local = Self::default();
        for (named, sizes) in self.0 {
            for (part, bytes) in sizes {
                let day = part.minute.and_then(|minute| clocks.day_of(named, minute));
                *local.0.entry(day.unwrap_or(named)).or_default().entry(part).or_default() += bytes;
            }
        }
        local
    }

    /// Whether the source of a part writes several intervals a day.
    fn divides_days(&self, part: &PartName) -> bool {
        let of_source =
            |sizes: &Sizes| sizes.keys().filter(|other| other.source == part.source).count();
        part.minute.is_some() && self.0.values().any(|sizes| of_source(sizes) > 1)
    }

    /// Whether a file that a date lacks adds to that date's files, and is no other export of the whole day.
    ///
    /// It is so if its source divides days into intervals, or if that source has a file beside this date's on other days.
    /// A new probe shows that in the files that are `arriving`, if the date's other sources divide it too.
    pub fn is_completed_by(&self, date: Date, part: &PartName, arriving: &Self) -> bool {
        let Some(present) = self.0.get(&date) else { return false };
        let has_intervals = || present.keys().any(|other| self.divides_days(other));
        if self.divides_days(part) || arriving.divides_days(part) && has_intervals() {
            return true;
        }
        let has_all = |sizes: &Sizes| {
            sizes.contains_key(part) && present.keys().all(|other| sizes.contains_key(other))
        };
        !present.contains_key(part) && self.0.values().any(has_all)
    }

    /// Whether a date has more than one part.
    pub fn is_divided(&self, date: Date) -> bool {
        self.0.get(&date).is_some_and(|sizes| sizes.len() > 1)
    }

    /// The doubt of a day that lacks parts which most of the `latest` whole days have, and most of those `of_its_kind`.
    pub fn absent(
        &self,
        day: Date,
        latest: &[Date],
        of_its_kind: &[Date],
        clocks: &Clocks,
    ) -> Option<Doubt> {
        let (present, mut usual) = (self.0.get(&day)?, self.usual(day, latest)?);
        usual.retain(|part, _| part.minute.is_none_or(|minute| clocks.has_minute(day, minute)));
        if let Some(of_kind) = self.usual(day, of_its_kind) {
            usual.retain(|part, _| of_kind.contains_key(part));
        }
        let absent = || usual.iter().filter(|(part, _)| !present.contains_key(part));
        // Files that were renamed are not absent.
        let unusual = present.iter().filter(|(part, _)| !usual.contains_key(part));
        let lacking = bytes(absent()).saturating_sub(bytes(unusual));
        let lacking = lacking.saturating_sub(self.usual_lack(day, latest));
        let mut by_source = BTreeMap::<String, Vec<u16>>::new();
        for (part, _) in absent() {
            by_source.entry(part.source.clone()).or_default().extend(part.minute);
        }
        (ABSENT_ONE_IN * lacking > bytes(usual.iter())).then_some(Doubt::AbsentParts(by_source))
    }

    /// The bytes that one day lacks of the other's, in the most alike pair of neighbouring days. A file without rows is not
    /// recorded, so a quiet feed lacks other short intervals on each day.
    fn usual_lack(&self, before: Date, days: &[Date]) -> u64 {
        let earlier = days.iter().filter(|day| **day < before);
        let days: Vec<&Sizes> = earlier.filter_map(|day| self.0.get(day)).collect();
        let lack = |one: &Sizes, other: &Sizes| {
            bytes(one.iter().filter(|(part, _)| !other.contains_key(part)))
        };
        days.array_windows()
            .map(|[one, other]| lack(one, other).max(lack(other, one)))
            .min()
            .unwrap_or(0)
    }

    /// The parts that most of some days have, each with its least size; none of fewer than two days. Only those `before` a
    /// day count, since a later one may have a new probe.
    fn usual(&self, before: Date, days: &[Date]) -> Option<Sizes> {
        let earlier = days.iter().filter(|day| **day < before);
        let days: Vec<&Sizes> = earlier.filter_map(|day| self.0.get(day)).collect();
        let mut usual = Sizes::new();
        for part in days.iter().flat_map(|sizes| sizes.keys()).collect::<BTreeSet<_>>() {
            let sizes = || days.iter().filter_map(|sizes| sizes.get(part).copied());
            if 2 * sizes().count() > days.len() {
                usual.insert(part.clone(), sizes().min()?);
            }
        }
        (days.len() > 1).then_some(usual)
    }
}

fn bytes<'parts>(parts: impl Iterator<Item = (&'parts PartName, &'parts u64)>) -> u64 {
    parts.map(|(_, bytes)| bytes).sum()
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;
    use jiff::tz::TimeZone;

    use super::*;

    /// Five days of two probes' hourly files; those of the night are small. The last day has these names instead.
    fn doubt(last_day: impl Fn(&str, u16) -> Option<String>) -> Option<String> {
        let mut parts = Parts::default();
        for (day, probe, hour) in (9..14).flat_map(|day| {
            ["mme", "amf"]
                .into_iter()
                .flat_map(move |probe| (0..24).map(move |hour| (day, probe, hour)))
        }) {
            let source = if day == 13 { last_day(probe, hour) } else { Some(probe.to_owned()) };
            let part = source.map(|source| PartName { source, minute: Some(60 * hour) });
            let sizes = parts.0.entry(date(2026, 11, day)).or_default();
            sizes.extend(part.map(|part| (part, if hour < 5 { 100 } else { 1_000 })));
        }
        let earlier = [12, 11, 10, 9].map(|day| date(2026, 11, day));
        let clocks = Clocks { of_names: TimeZone::UTC, home: TimeZone::UTC };
        parts.absent(date(2026, 11, 13), &earlier, &earlier, &clocks).map(|doubt| doubt.to_string())
    }

    #[test]
    fn intervals_that_are_empty_by_chance_are_no_loss_and_a_lost_morning_is() {
        let (mut rng, mut parts) = (fastrand::Rng::with_seed(1), Parts::default());
        for (day, minute) in
            (8..15).flat_map(|day| (0..1_440).step_by(5).map(move |minute| (day, minute)))
        {
            let is_lost = day == 14 && (480..720).contains(&minute);
            if !is_lost && (minute >= 360 || rng.bool()) {
                let part = PartName { source: "mme".to_owned(), minute: Some(minute) };
                parts.0.entry(date(2026, 11, day)).or_default().insert(part, 1_000);
            }
        }
        let clocks = Clocks { of_names: TimeZone::UTC, home: TimeZone::UTC };
        let earlier = [12, 11, 10, 9, 8].map(|day| date(2026, 11, day));
        let is_doubted =
            |day| parts.absent(date(2026, 11, day), &earlier, &earlier, &clocks).is_some();
        assert_eq!([10, 13, 14].map(is_doubted), [false, false, true]);
    }

    #[test]
    fn a_lost_hour_is_named_unless_it_is_small_and_a_new_name_is_no_loss() {
        let without = |lost: (&'static str, u16)| {
            doubt(move |probe, hour| ((probe, hour) != lost).then(|| probe.to_owned()))
        };
        assert_eq!(without(("amf", 14)).unwrap(), "lacks its usual files of amf (14:00)");
        assert_eq!(without(("amf", 3)), None);
        assert_eq!(doubt(|probe, _| Some(format!("new-{probe}"))), None);
    }
}
