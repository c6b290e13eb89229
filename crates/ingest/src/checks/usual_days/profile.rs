//! How many different people a day has: in all, in each hour, and in each district and span of hours.

use error::Result;
use jiff::civil::Date;
use privacy::QUORUM;
use vault::day_checks::Doubt;
use vault::day_checks::SPAN_HOURS;

pub const SPANS: usize = 8;

/// A person in an hour. For web records the district is that of the home.
#[derive(Clone, Copy)]
pub struct Seen {
    pub person: u32,
    pub district: Option<u16>,
    pub hour: u8,
}

impl Seen {
    pub const fn span(self) -> u8 {
        self.hour / SPAN_HOURS
    }
}

/// The sealed days of one class.
pub trait Feed {
    /// Gives the rows of a day for a sample of its month's people, by person and district.
    fn read(&self, day: Date, each: &mut dyn FnMut(Seen)) -> Result<()>;

    /// What a day's counts are multiplied by, to be of as many customers as the judged month's sample.
    fn scale(&self, day: Date) -> f64;

    /// A bit for each local hour that the day has; a change of the clock skips one.
    fn hours(&self, day: Date) -> u32;

    /// Whether the operator's list of outages has a district on a day, or a sensitive place shuts masts there.
    fn explains_silence(&self, day: Date, district: u16) -> bool;

    fn code_of(&self, district: u16) -> String;

    /// The doubt of a day that lacks files which the `latest` whole days have, and those `of_its_kind`.
    fn absent_parts(&self, _day: Date, _latest: &[Date], _of_its_kind: &[Date]) -> Option<Doubt> {
        None
    }
}

#[derive(Clone, Default)]
pub struct Profile {
    pub people: f64,
    pub by_hour: [f64; 24],
    /// By the number of the district.
    pub by_place: Vec<[f64; SPANS]>,
}

impl Profile {
    pub fn read(feed: &dyn Feed, day: Date) -> Result<Self> {
        let (mut profile, scale) = (Self::default(), feed.scale(day));
        let (mut last, mut hours_counted, mut spans_counted) = (None::<Seen>, 0_u32, 0_u8);
        feed.read(day, &mut |seen| {
            match last.replace(seen).filter(|last| last.person == seen.person) {
                None => {
                    (profile.people, hours_counted, spans_counted) = (profile.people + scale, 0, 0);
                }
                Some(last) if last.district != seen.district => spans_counted = 0,
                Some(_) => {}
            }
            if hours_counted >> seen.hour & 1 == 0 {
                profile.by_hour[usize::from(seen.hour)] += scale;
            }
            if let Some(district) =
                seen.district.map(usize::from).filter(|_| spans_counted >> seen.span() & 1 == 0)
            {
                if profile.by_place.len() <= district {
                    profile.by_place.resize(district + 1, [0.0; SPANS]);
                }
                profile.by_place[district][usize::from(seen.span())] += scale;
            }
            hours_counted |= 1 << seen.hour;
            spans_counted |= 1 << seen.span();
        })?;
        Ok(profile)
    }

    /// The lower median of each count, so that one crowd does not make the next day look empty. A place has its least count,
    /// since a stadium may be full on most Saturdays.
    pub fn usual(days: &[&Self]) -> Self {
        let median = |count: &dyn Fn(&Self) -> f64| {
            let mut counts: Vec<f64> = days.iter().map(|day| count(day)).collect();
            counts.sort_by(f64::total_cmp);
            counts.get(counts.len().saturating_sub(1) / 2).copied().unwrap_or_default()
        };
        let least = |district, span: usize| {
            days.iter().map(|day| day.in_place(district)[span]).fold(f64::INFINITY, f64::min)
        };
        let districts = days.iter().map(|day| day.by_place.len()).max().unwrap_or_default();
        Self {
            people: median(&|day| day.people),
            by_hour: std::array::from_fn(|hour| median(&|day| day.by_hour[hour])),
            by_place: (0..districts)
                .map(|district| std::array::from_fn(|span| least(district, span)))
                .collect(),
        }
    }

    pub fn in_place(&self, district: usize) -> [f64; SPANS] {
        self.by_place.get(district).copied().unwrap_or_default()
    }

    /// The hours of all its people together.
    pub fn activity(&self) -> f64 {
        self.by_hour.iter().sum()
    }

    /// How many hours have more than a stray phone.
    pub fn hours_in_use(&self) -> usize {
        self.by_hour.iter().filter(|people| 500.0 * **people > self.activity()).count()
    }

    /// Whether two days go up and down against each other from hour to hour, by far more than chance. They do where many
    /// phones act as one, as in a small panel that was multiplied. An outage has only two edges, which leave the median alone.
    pub fn is_erratic_beside(&self, other: &Self) -> bool {
        // Half of all jumps are over 7 %, and over twice what chance gives in the median.
        const JUMP: f64 = 0.07;
        const DEVIATIONS: f64 = 2.0 * 0.675;
        let hours: Vec<[f64; 2]> = self
            .by_hour
            .into_iter()
            .zip(other.by_hour)
            .map(<[f64; 2]>::from)
            .filter(|people| people[0].min(people[1]) >= QUORUM.into())
            .collect();
        let jumps = hours.array_windows().filter(|[hour, next]| {
            let chance = hour.iter().chain(next).map(|people| people.recip()).sum::<f64>().sqrt();
            (hour[0] / hour[1] * next[1] / next[0]).ln().abs() > JUMP.max(DEVIATIONS * chance)
        });
        hours.len() > 6 && 2 * jumps.count() >= hours.len()
    }

    /// By how many hours its clock is ahead, if the usual day fits far better once it is moved by as many.
    pub fn shift_from(&self, usual: &Self) -> Option<i8> {
        let distance = |hours: i8| {
            let mut moved = Self { by_hour: usual.by_hour, ..Self::default() };
            moved.by_hour.rotate_right(hours.rem_euclid(24).unsigned_abs().into());
            self.distance_to(&moved)
        };
        let best =
            (-11..=12).min_by(|first, second| distance(*first).total_cmp(&distance(*second)))?;
        let lacks_people = self
            .by_hour
            .iter()
            .zip(usual.by_hour)
            .any(|(found, usual)| falls_short(*found, usual, 1.0));
        (lacks_people && 3.0 * distance(best) < distance(0)).then_some(best)
    }

    /// How differently two days spread their activity over the hours, from 0 to 2.
    pub fn distance_to(&self, other: &Self) -> f64 {
        let [activity, other_activity] = [self, other].map(|day| day.activity().max(1.0));
        self.by_hour
            .iter()
            .zip(other.by_hour)
            .map(|(people, others)| (people / activity - others / other_activity).abs())
            .sum()
    }
}

/// Whether `found` people are under a share of the `usual` ones, by a quorum and by five standard deviations of chance.
pub fn falls_short(found: f64, usual: f64, share: f64) -> bool {
    found < share * usual && usual - found >= f64::from(QUORUM).max(5.0 * usual.sqrt())
}
