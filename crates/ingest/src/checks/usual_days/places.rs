//! Tells a district whose masts were silent from one that people stayed away from.
//!
//! An office district has a tenth of its usual people from 09:00 to 18:00. Its *regulars* were there then on two other days.
//! If the offices were closed, they are seen elsewhere about as often as anybody; if the masts were down, they are seen nowhere.

use std::collections::BTreeMap;

use error::Result;
use jiff::civil::Date;
use roaring::RoaringBitmap;
use support::float;
use vault::day_checks::SPAN_HOURS;

use super::profile::{Feed, Profile, SPANS, falls_short};

/// A district is looked at when it has under this share of its usual people.
const DROP: f64 = 0.7;

/// The share of a drop that the silence of regulars must explain.
const EXPLAINED: f64 = 0.6;

/// Without regulars to ask, only a district with under this share counts as silent.
const DEAD: f64 = 0.05;

/// Fewer regulars, or those who are under a tenth of a district's people, say little about it.
const REGULARS_MIN: f64 = 25.0;
const REGULARS_SHARE_MIN: f64 = 0.1;

/// The spans of a day in which a district has far fewer people than usual.
pub struct Shortfall {
    spans: Vec<usize>,
    pub found: f64,
    pub usual: f64,
}

/// By district. `level` is how busy the whole day is, beside a usual one.
pub fn shortfalls(day: &Profile, usual: &Profile, level: f64) -> BTreeMap<u16, Shortfall> {
    let each = (0..=u16::MAX).zip(&usual.by_place).filter_map(|(district, usual)| {
        let (found, usual) = (day.in_place(district.into()), usual.map(|people| level * people));
        let spans: Vec<usize> =
            (0..SPANS).filter(|span| falls_short(found[*span], usual[*span], DROP)).collect();
        let [found, usual] =
            [found, usual].map(|people| spans.iter().map(|span| people[*span]).sum());
        (!spans.is_empty()).then_some((district, Shortfall { spans, found, usual }))
    });
    each.collect()
}

/// Who was seen in each span of a day: anywhere, and in the districts that fell short.
#[derive(Default)]
struct Attendance {
    anywhere: [RoaringBitmap; SPANS],
    by_district: BTreeMap<u16, [RoaringBitmap; SPANS]>,
    /// How many were in those districts in each hour.
    by_hour: BTreeMap<u16, [u32; 24]>,
}

impl Attendance {
    fn read(feed: &dyn Feed, day: Date, shortfalls: &BTreeMap<u16, Shortfall>) -> Result<Self> {
        let by_district =
            shortfalls.keys().map(|district| (*district, Default::default())).collect();
        let mut attendance = Self { by_district, ..Self::default() };
        feed.read(day, &mut |seen| {
            let there =
                seen.district.and_then(|district| attendance.by_district.get_mut(&district));
            if let Some(district) = seen.district.filter(|_| there.is_some()) {
                attendance.by_hour.entry(district).or_default()[usize::from(seen.hour)] += 1;
            }
            for people in there.into_iter().chain([&mut attendance.anywhere]) {
                people[usize::from(seen.span())].insert(seen.person);
            }
        })?;
        Ok(attendance)
    }
}

/// The codes and hours of the districts that were silent. `witnesses` are two whole days of the same month, whose people have
/// the same ordinals. `is_like` says whether the usual days were of the day's kind.
pub fn silent(
    feed: &dyn Feed,
    day: Date,
    shortfalls: &BTreeMap<u16, Shortfall>,
    witnesses: Option<[Date; 2]>,
    is_like: bool,
) -> Result<BTreeMap<String, u32>> {
    let mut days = Vec::new();
    for day in witnesses
        .filter(|_| !shortfalls.is_empty())
        .into_iter()
        .flat_map(|[first, second]| [day, first, second])
    {
        days.push(Attendance::read(feed, day, shortfalls)?);
    }
    let is_silent = |(district, shortfall): &(&u16, &Shortfall)| {
        let left = shortfall.found / shortfall.usual;
        match share_of_regulars_unseen(&days, **district, shortfall) {
            // On a day of another kind, whoever comes from beyond the geography is missing too.
            Some(unseen) => unseen >= EXPLAINED * (1.0 - left) && (is_like || left < DEAD),
            None => is_like && left < DEAD,
        }
    };
    Ok(shortfalls
        .iter()
        .filter(is_silent)
        .map(|(district, shortfall)| {
            (feed.code_of(*district), silent_hours(&days, *district, shortfall))
        })
        .collect())
}

/// A bit for each hour of a shortfall's spans, and for those next to them that lack as much: an outage keeps to no span.
fn silent_hours(days: &[Attendance], district: u16, shortfall: &Shortfall) -> u32 {
    let of_spans = (0..24)
        .filter(|hour| shortfall.spans.contains(&usize::from(hour / SPAN_HOURS)))
        .map(|hour| 1 << hour)
        .sum();
    let [today, first, second] = days else { return of_spans };
    let [today, first, second] =
        [today, first, second].map(|day| day.by_hour.get(&district).copied().unwrap_or_default());
    let is_short = |hour: &usize| {
        falls_short(today[*hour].into(), first[*hour].min(second[*hour]).into(), DROP)
    };
    let short: u32 = (0..24).filter(is_short).map(|hour| 1 << hour).sum();
    (1..SPAN_HOURS).fold(of_spans, |hours, _| hours | (hours << 1 | hours >> 1) & short)
}

/// The share of a district's regulars who were seen nowhere, beyond that of other people; none if it has too few.
fn share_of_regulars_unseen(
    days: &[Attendance],
    district: u16,
    shortfall: &Shortfall,
) -> Option<f64> {
    let [today, first, second] = days else { return None };
    let count = |people: &RoaringBitmap| float(people.len());
    let (mut all, mut expected, mut seen) = (0.0, 0.0, 0.0);
    for &span in &shortfall.spans {
        let regulars = &first.by_district[&district][span] & &second.by_district[&district][span];
        let others = (&first.anywhere[span] & &second.anywhere[span]) - &regulars;
        all += count(&regulars);
        expected += count(&regulars) * (count(&(&others & &today.anywhere[span])) + 1.0)
            / (count(&others) + 1.0);
        seen += count(&(regulars & &today.anywhere[span]));
    }
    (expected >= REGULARS_MIN && all >= REGULARS_SHARE_MIN * shortfall.usual)
        .then(|| 1.0 - seen / expected)
}
