//! A generated town whose people live in four districts, and of whom half work in a fifth.

use fastrand::Rng;
use jiff::ToSpan;
use jiff::civil::date;

use super::*;

const PEOPLE: u32 = 2_000;
const OFFICES: u16 = 4;
const STADIUM: u16 = 5;

/// How likely a phone is used in each hour, in per cent.
const WORKING_DAY: [u8; 24] =
    [12, 6, 4, 4, 6, 14, 35, 60, 70, 65, 60, 62, 70, 68, 62, 65, 70, 75, 70, 62, 55, 48, 36, 22];
const FREE_DAY: [u8; 24] =
    [22, 15, 9, 5, 4, 5, 8, 16, 30, 44, 54, 58, 60, 58, 56, 56, 56, 56, 54, 52, 48, 42, 34, 24];

const HOLIDAYS: [Date; 6] = [
    date(2026, 4, 3),
    date(2026, 4, 6),
    date(2026, 5, 4),
    date(2026, 8, 31),
    date(2026, 12, 25),
    date(2026, 12, 28),
];
const SHORT_DAY: Date = date(2026, 3, 29);

struct Town<'test> {
    /// How busy its phones are.
    density: f64,
    is_lost: &'test dyn Fn(Date, Seen) -> bool,
}

impl Feed for Town<'_> {
    fn read(&self, day: Date, each: &mut dyn FnMut(Seen)) -> Result<()> {
        let mut rng = Rng::with_seed(day.day_of_year().unsigned_abs().into());
        let is_free = day.weekday().to_monday_one_offset() > 5 || HOLIDAYS.contains(&day);
        let (has_new_probe, is_christmas) = (day >= date(2026, 6, 10), day >= date(2026, 12, 25));
        let are_offices_open = !is_free && !is_christmas && day.day_of_year() % 47 != 13;
        let of_season = match (is_christmas, day.day()) {
            (true, 25) => 0.6,
            (true, _) => 0.85,
            _ => 0.94 + 0.12 * rng.f64(),
        };
        let level = self.density * of_season * if has_new_probe { 1.5 } else { 1.0 };
        for person in 0..PEOPLE {
            let (habit, is_fan) = (
                0.3 + f64::from(person % 7) / 5.0,
                day.day_of_year() % 14 == 3 && rng.u8(..5) == 0,
            );
            let mut rows = Vec::new();
            for (hour, percent) in
                (0..).zip(if is_free || is_christmas { FREE_DAY } else { WORKING_DAY })
            {
                let district = match hour {
                    15..18 if is_fan => STADIUM,
                    9..17 if are_offices_open && person % 8 < 4 => OFFICES,
                    _ => u16::try_from(person % 4).unwrap(),
                };
                let seen = Seen { person, district: Some(district), hour };
                if 100.0 * rng.f64() < level * habit * f64::from(percent)
                    && self.hours(day) >> hour & 1 == 1
                    && !(self.is_lost)(day, seen)
                {
                    rows.push(seen);
                }
            }
            rows.sort_by_key(|seen| seen.district);
            rows.into_iter().for_each(&mut *each);
        }
        Ok(())
    }

    fn scale(&self, _day: Date) -> f64 {
        1.0
    }

    fn hours(&self, day: Date) -> u32 {
        !(u32::from(day == SHORT_DAY) << 1)
    }

    fn explains_silence(&self, _day: Date, _district: u16) -> bool {
        false
    }

    fn code_of(&self, district: u16) -> String {
        district.to_string()
    }
}

/// The doubts of so many nights from Monday, 5 January, each of which gets this decision in the morning.
fn doubts(
    town: &dyn Feed,
    holidays: &[Date],
    nights: usize,
    decision: Option<Decision>,
) -> BTreeMap<Date, Doubt> {
    let calendar = reference::Calendar::default().with_holidays(holidays.iter().copied());
    let mut judge = Judge::new(town, &calendar, BTreeMap::new());
    for day in date(2026, 1, 5).series(1.day()).take(nights) {
        judge.days.insert(day, DayCheck::default());
        judge.judge(day).unwrap();
        let check = judge.days.get_mut(&day).unwrap();
        check.decision = check.doubt.as_ref().and(decision);
    }
    judge.days.into_iter().filter_map(|(day, check)| Some((day, check.doubt?))).collect()
}

#[test]
fn a_sound_year_needs_two_decisions_at_most() {
    for (density, holidays) in
        [(1.0, &[][..]), (1.0, &HOLIDAYS), (0.2, &[])].into_iter().take(testkit::cases(1, 3))
    {
        let needless = doubts(
            &Town { density, is_lost: &|_, _| false },
            holidays,
            361,
            Some(Decision::Accept),
        );
        assert!(needless.len() <= 2, "{density}, {holidays:?}: {needless:?}");
    }
}

#[test]
fn each_fault_is_named_on_its_day_alone() {
    let check = |is_lost: fn(Seen) -> bool, cause: &str| {
        for spoiled in [date(2026, 1, 7), date(2026, 1, 24), date(2026, 2, 2)] {
            let town = Town { density: 1.0, is_lost: &|day, seen| day == spoiled && is_lost(seen) };
            let found = doubts(&town, &[], 31, None);
            assert!(
                found.keys().eq([&spoiled]) && found[&spoiled].to_string().contains(cause),
                "{spoiled}, {cause}: {found:?}"
            );
        }
    };
    check(|seen| seen.person % 5 == 0, "80 % of the usual people");
    check(|seen| seen.hour == 14, "lacks rows from 14:00 to 15:00");
    check(|seen| seen.hour >= 9, "lacks rows from 09:00 to 24:00");
    check(|seen| (seen.person / 8 + u32::from(seen.hour)) % 2 == 0, "of the usual activity");
    check(|seen| seen.district == Some(2) && seen.hour >= 18, "people of 2 from 18:00 to 24:00");
}

#[test]
fn an_outage_is_named_to_the_hour() {
    let spoiled = date(2026, 1, 8);
    let is_lost = |day, seen: Seen| {
        day == spoiled && seen.district == Some(2) && (11..16).contains(&seen.hour)
    };
    let doubt =
        doubts(&Town { density: 1.0, is_lost: &is_lost }, &[], 4, None)[&spoiled].to_string();
    assert!(doubt.contains("2 from 11:00 to 16:00"), "{doubt}");
}

#[test]
fn a_wrong_clock_is_told_from_a_late_morning() {
    let of = |percents: [u8; 24]| Profile {
        by_hour: percents.map(|percent| 100.0 * f64::from(percent)),
        ..Profile::default()
    };
    for hours in [-5_i8, -1, 1, 2] {
        let mut shifted = of(WORKING_DAY);
        shifted.by_hour.rotate_right(hours.rem_euclid(24).unsigned_abs().into());
        assert_eq!(shifted.shift_from(&of(WORKING_DAY)), Some(hours));
    }
    assert_eq!(of(FREE_DAY).shift_from(&of(WORKING_DAY)), None);
}

#[test]
fn a_lasting_change_is_doubted_until_it_is_accepted_once() {
    let town = Town {
        density: 1.0,
        is_lost: &|day, seen| day >= date(2026, 1, 21) && seen.person % 3 == 0,
    };
    assert_eq!(doubts(&town, &[], 36, None).len(), 20);
    assert_eq!(doubts(&town, &[], 60, Some(Decision::Accept)).len(), 1);
}

#[test]
fn an_accepted_day_lets_no_worse_one_pass() {
    // From Friday to Sunday.
    let lost_percent = |day: Date| match day.day_of_year() {
        30 => 25,
        31 => 40,
        32 => 60,
        _ => 0,
    };
    let town = Town { density: 1.0, is_lost: &|day, seen| seen.person % 100 < lost_percent(day) };
    assert_eq!(doubts(&town, &[], 28, Some(Decision::Accept)).len(), 3);
}

#[test]
fn fewer_people_than_a_quorum_cause_no_doubt_even_if_they_are_all_there_is() {
    for people in [10, QUORUM - 1, 2 * QUORUM] {
        // They live in one district, are seen in nearly every hour, and vanish.
        let is_lost = |day, seen: Seen| {
            !seen.person.is_multiple_of(8) || seen.person / 8 >= people || day == date(2026, 1, 9)
        };
        assert_eq!(
            doubts(&Town { density: 50.0, is_lost: &is_lost }, &[], 5, None).is_empty(),
            people < QUORUM
        );
    }
}

/// The first forty people of a town, each a hundred times.
struct Panel<'test>(Town<'test>);

impl Feed for Panel<'_> {
    fn read(&self, day: Date, each: &mut dyn FnMut(Seen)) -> Result<()> {
        let mut rows = Vec::new();
        self.0.read(day, &mut |seen| rows.extend((seen.person < 40).then_some(seen)))?;
        for copy in 0..100 {
            rows.iter()
                .map(|seen| Seen { person: 40 * copy + seen.person, ..*seen })
                .for_each(&mut *each);
        }
        Ok(())
    }

    fn scale(&self, day: Date) -> f64 {
        self.0.scale(day)
    }

    fn hours(&self, day: Date) -> u32 {
        self.0.hours(day)
    }

    fn explains_silence(&self, day: Date, district: u16) -> bool {
        self.0.explains_silence(day, district)
    }

    fn code_of(&self, district: u16) -> String {
        self.0.code_of(district)
    }
}

#[test]
fn a_feed_whose_whole_days_differ_widely_is_doubted_only_for_a_gross_fault() {
    let spoiled = date(2026, 1, 22);
    let town = Town { density: 0.7, is_lost: &|day, seen| day == spoiled && seen.hour >= 12 };
    let found = doubts(&Panel(town), &[], 28, None);
    assert!(found.keys().eq([&spoiled]), "{found:?}");
}
