//! Finds the dates in the name of a file and in the names of its folders.

use std::ops::Range;

use jiff::civil::Date;

/// The dates in the name of a file and its folders: `2026-10-01`, `20261001`, `2026_10_01`, `2026/10/01`,
/// `year=2026/month=10/day=1`; none is part of a longer number, a UUID or a digest. A name without any may have a time
/// stamp, such as `20261001093000`.
#[must_use]
pub fn dates(text: &str) -> Vec<Date> {
    let lower = text.to_ascii_lowercase();
    let cut = OF_EXPORTS.iter().filter_map(|it| text.get(..lower.find(it)?));
    // A date after such a word is that of the export, when the rows have one of their own.
    let own = cut.map(dates_in).find(|it| !it.is_empty());
    own.unwrap_or_else(|| dates_in(text))
}

/// Words in file names that precede the day on which a file was written.
const OF_EXPORTS: [&str; 10] = [
    "created",
    "made",
    "export",
    "generated",
    "written",
    "delivered",
    "run",
    "erstellt",
    "creado",
    "genere",
];

/// The same, whatever words come between.
fn dates_in(text: &str) -> Vec<Date> {
    let numbers = numbers(text);
    let plain = numbers.iter().filter(|it| it.1.len() == 8).map(|it| {
        let (year, rest) = it.1.split_at(4);
        (year, &rest[..2], &rest[2..])
    });
    let parted = numbers.windows(3).filter_map(|it| {
        let [(_, year), (before, month), (between, day)] = it else { return None };
        let is_date = year.len() == 4 && month.len() <= 2 && day.len() <= 2 && before == between;
        is_date.then_some((*year, *month, *day))
    });
    let date = |(year, month, day): (&str, &str, &str)| {
        let year = year.parse().ok().filter(|it| YEARS.contains(it))?;
        Date::new(year, month.parse().ok()?, day.parse().ok()?).ok()
    };
    let mut dates: Vec<Date> = plain.chain(parted).filter_map(date).collect();
    // Beside a date, a time stamp says when the file was written. So does one after the first, which ends its interval.
    if dates.is_empty() {
        let stamps = numbers.iter().filter_map(|(_, number)| number.split_at_checked(8));
        let mut stamps = stamps.filter(|(_, time)| minute_of(time).is_some());
        dates.extend(stamps.find_map(|(day, _)| date((&day[..4], &day[4..6], &day[6..]))));
    }
    // A span holds the days between as well.
    if let ([first, last], true) = (&dates[..], text.contains(".."))
        && first < last
    {
        dates = first.series(jiff::Span::new().days(1)).take_while(|it| it <= last).collect();
    }
    dates
}

/// Whether a name has a date whose year comes last, `05102026` or `05-10-2026`: its day and month are ambiguous.
pub fn has_date_backwards(text: &str) -> bool {
    let is_year = |it: &str| it.parse().is_ok_and(|it: i16| YEARS.contains(&it));
    let is_part = |it: &str| it.len() == 2 && it.parse().is_ok_and(|it: u8| (1..=31).contains(&it));
    let numbers = numbers(text);
    let plain =
        |it: &str| it.len() == 8 && is_part(&it[..2]) && is_part(&it[2..4]) && is_year(&it[4..]);
    numbers.iter().any(|it| plain(it.1))
        || numbers.windows(3).any(|it| is_part(it[0].1) && is_part(it[1].1) && is_year(it[2].1))
}

/// The minute of the day that `09`, `0930` or `093000` names.
pub(super) fn minute_of(digits: &str) -> Option<u16> {
    let pair =
        |first: usize| digits.get(first..first + 2).map_or(Some(0), |pair| pair.parse().ok());
    let [hour, minute, second]: [u16; 3] = [pair(0)?, pair(2)?, pair(4)?];
    let is_time = [2, 4, 6].contains(&digits.len()) && hour < 24 && minute < 60 && second < 60;
    is_time.then_some(60 * hour + minute)
}

/// Plausible years of files.
const YEARS: std::ops::RangeInclusive<i16> = 1990..=2100;

/// The numbers in a name, each with the character that separates it from the one before: none when something else is
/// between them. A random id counts as one number without digits.
fn numbers(mut text: &str) -> Vec<(Option<char>, &str)> {
    let mut all = Vec::new();
    while let Some(id) = first_id(text) {
        all.extend(plain_numbers(&text[..id.start]).into_iter().chain([(None, "")]));
        text = &text[id.end..];
    }
    all.extend(plain_numbers(text));
    all
}

/// Whether a name has a random id, as Spark and Delta give each file.
pub fn has_id(text: &str) -> bool {
    first_id(text).is_some()
}

/// Where the first UUID is, or the first 16 or more hexadecimal digits in which letters and numbers alternate.
pub(super) fn first_id(text: &str) -> Option<Range<usize>> {
    const UUID: &[u8] = b"00000000-0000-0000-0000-000000000000";
    let bytes = text.as_bytes();
    (0..bytes.len()).find_map(|start| {
        let rest = &bytes[start..];
        let fits =
            |(own, like): (&u8, &u8)| own == like || *like == b'0' && own.is_ascii_hexdigit();
        if rest.len() >= UUID.len() && rest.iter().zip(UUID).all(fits) {
            return Some(start..start + UUID.len());
        }
        let length = rest.iter().take_while(|it| it.is_ascii_hexdigit()).count();
        // `feed202610010000` ends a word and begins a date.
        let runs =
            rest[..length].chunk_by(|one, other| one.is_ascii_digit() == other.is_ascii_digit());
        (length >= 16 && runs.count() > 3).then_some(start..start + length)
    })
}

fn plain_numbers(text: &str) -> Vec<(Option<char>, &str)> {
    let mut numbers = Vec::new();
    let mut rest = text;
    while let Some(start) = rest.find(|it: char| it.is_ascii_digit()) {
        let (before, own) = rest.split_at(start);
        let end = own.find(|it: char| !it.is_ascii_digit()).unwrap_or(own.len());
        let (number, behind) = own.split_at(end);
        // Folders may say what their numbers are.
        let keys = ["month=", "day=", "m=", "d="];
        let before = keys.iter().find_map(|it| before.strip_suffix(it)).unwrap_or(before);
        let mut marks = before.chars();
        let mark = marks.next().filter(|it| marks.next().is_none() && "-_./".contains(*it));
        numbers.push((mark, number));
        rest = behind;
    }
    numbers
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_random_id_of_a_writer_is_a_date() {
        let mut random = fastrand::Rng::with_seed(64);
        let found = [
            "a6da776f5f2a4f8a87252073e6e9cef2",
            "1994e6e5d1f64be7906bf8ff4d54fa20",
            "20261005d1f64be7906bf8ff4d54fa20",
        ];
        let drawn = (0..20_000).map(|_| format!("{:032x}", random.u128(..)));
        for id in found.map(str::to_owned).into_iter().chain(drawn) {
            let uuid = [0..8, 8..12, 12..16, 16..20, 20..32].map(|it| &id[it]).join("-");
            for name in [
                format!("part-02001-{uuid}-c000.snappy"),
                format!("2001-{uuid}-1"),
                format!("{id}-0"),
            ] {
                let day = dates(&format!("events/day=2026-10-01/{name}.parquet"));
                assert_eq!(day, [jiff::civil::date(2026, 10, 1)], "{name}");
                assert!(!has_date_backwards(&name), "{name}");
            }
        }
    }

    #[test]
    fn names_tell_dates_and_nothing_else_does() {
        let check = |name: &str, expected: &[&str]| {
            let found: Vec<String> = dates(name).iter().map(Date::to_string).collect();
            assert_eq!(found, expected, "{name}");
        };
        check("events/2026-10-01.csv", &["2026-10-01"]);
        check("events/day=2026-10-01/part-00017.parquet", &["2026-10-01"]);
        check("events_20261001_2026-10-02-7.csv", &["2026-10-01", "2026-10-02"]);
        check("events/202610011.csv", &[]);
        check("PGW01_20261109235500_20261110000000_00017.csv", &["2026-11-09"]);
        check("cdr_20261001_20261002031500.csv", &["2026-10-01"]);
        check("cdr_202610012500.csv", &[]);
        check("events/2026-13-01.csv", &[]);
        check("2026/10/01.csv", &["2026-10-01"]);
        check("events/year=2026/month=10/day=5/hour=13/part-0.parquet", &["2026-10-05"]);
        check("events_2026_10_05_1130.csv", &["2026-10-05"]);
        check("cdr.2026.10.05.gz", &["2026-10-05"]);
        check("events/2026-10-05..2026-10-07.csv", &["2026-10-05", "2026-10-06", "2026-10-07"]);
        check("events/05102026.csv", &[]);
        check("node-2026-7/cells-10-05.csv", &[]);
        check("1234-10-05.csv", &[]);
        for name in ["events/05102026.csv", "cdr-05-10-2026.csv", "cdr_10_05_2026.csv"] {
            assert!(has_date_backwards(name), "{name}");
        }
        for name in ["events/2026-10-05.csv", "part-00017.csv", "events_20261005_2.csv"] {
            assert!(!has_date_backwards(name), "{name}");
        }
    }
}
