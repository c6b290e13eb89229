//! Detects sources that mix two conventions: each is read correctly alone, but one is misread when they are combined.

use std::collections::{BTreeMap, BTreeSet};

use error::Code;
use jiff::Timestamp;
use jiff::tz::TimeZone;

use crate::mapping::Mapping;
use crate::readers::tally::Tally;
use crate::record::calendar::Calendar;
use crate::record::schema::Kind;
use crate::sources::discovery::SourceFile;
use crate::store::name_dates::dates;
use crate::store::name_parts::PartName;
use error::{Error, Result};

/// 20 visits are enough to estimate their typical length.
const VISITS: u64 = 20;

/// Eight binary digits: 256 times as long, as with milliseconds compared with seconds.
const DIGITS: u32 = 8;

/// Half an hour after midnight: more than the rows of a day can be late.
const OVER_MS: i64 = 1_800_000;

/// One row in a hundred: an hour of a night is more.
const OFF: u64 = 100;

/// Ten minutes: how late the rows of a day may be.
const LATE_MS: i64 = 600_000;

const HOUR_MS: i64 = 3_600_000;

/// Refuses codes of two systems in one column: where `M` is mapped to a woman, an `F` belongs to another system, and so
/// are some of the `M`.
///
/// # Errors
/// `I33` naming the column and both words.
pub fn check_codes(mapping: &Mapping, tally: &Tally) -> Result<()> {
    for column in mapping.class.columns() {
        let Kind::Code(codes) = column.kind else { continue };
        let Some(unread) = tally.unreadable().get(column.name) else { continue };
        let own: Vec<(&str, Option<&str>)> = mapping.spelling.words(column.name).collect();
        let is_other = |it: &&(&str, Option<&str>)| {
            codes.iter().any(|code| code.name.eq_ignore_ascii_case(it.0) && it.1 != Some(code.name))
        };
        let Some((word, meaning)) = own.iter().find(is_other) else { continue };
        let Some(stranger) = codes.iter().find(|it| unread.has_word(it.name)) else { continue };
        let (meaning, stranger) = (meaning.unwrap_or("no value"), stranger.name);
        let what = format!(
            "the column of {} has both {stranger} and {word}, which [values] defines as {meaning}: two coding \
             systems are mixed",
            column.name
        );
        return Err(Error::input(Code::I33, what)
            .at(mapping.path.display())
            .allowed("one coding system per source")
            .remedy(format!(
                "deliver the rows of each system in a file with its own mapping, or define what {stranger} means; \
                 nothing of this batch was loaded"
            )));
    }
    Ok(())
}

/// Refuses files of one mapping whose visits last hundreds of times as long as those of another: their unit changed.
///
/// # Errors
/// `I33` naming both files.
pub fn check_lengths(files: &[(SourceFile, Tally)]) -> Result<()> {
    // Visits of the night are unlike those of the day, so the intervals of a date are taken together.
    let together = whole_days(files.iter().map(|(file, tally)| (file, tally)));
    let files: Vec<(&SourceFile, Tally)> =
        together.into_iter().map(|together| (together.first, together.tally)).collect();
    let usual = |it: &&(&SourceFile, Tally)| it.1.usual_length(VISITS);
    for (at, first) in files.iter().enumerate() {
        let Some(digits) = usual(&first) else { continue };
        let mut others =
            files.iter().skip(at + 1).filter(|it| it.0.mapping.name == first.0.mapping.name);
        let is_apart =
            |it: &&(&SourceFile, Tally)| usual(it).is_some_and(|it| it.abs_diff(digits) >= DIGITS);
        let Some(other) = others.find(is_apart) else { continue };
        let what = format!(
            "visits in `{}` usually last hundreds of times as long as in `{}`",
            if usual(&other) > Some(digits) { &other.0.label } else { &first.0.label },
            if usual(&other) > Some(digits) { &first.0.label } else { &other.0.label },
        );
        return Err(Error::input(Code::I33, what)
            .at(first.0.mapping.path.display())
            .allowed("the same unit of duration in all files of a mapping")
            .remedy("give the files in milliseconds a mapping of their own, with duration = \"milliseconds\"; nothing of this batch was loaded"));
    }
    Ok(())
}

/// 1,000 rows show when people sleep.
const NIGHT: u64 = 1_000;

/// Hours around which a night may be quietest.
const DEEP_NIGHT: std::ops::RangeInclusive<i64> = 1..=6;

/// Files of intervals show a night if they begin in so many different hours.
const HOURS_OF_A_DAY: usize = 20;

/// Files that are judged together, under the name of the first.
struct Together<'file> {
    first: &'file SourceFile,
    tally: Tally,
    hours: BTreeSet<u16>,
}

/// Each file of whole days alone, and the files of intervals of each mapping and date together if they cover a day.
fn whole_days<'file>(
    files: impl Iterator<Item = (&'file SourceFile, &'file Tally)>,
) -> Vec<Together<'file>> {
    let (mut all, mut positions) = (Vec::<Together<'file>>::new(), BTreeMap::new());
    for (file, tally) in files {
        let part = PartName::of(&file.label);
        let (date, hour) = part.and_then(|(date, part)| Some((date, part.minute? / 60))).unzip();
        let position = date.map_or(all.len(), |date| {
            *positions.entry((&file.mapping.name, date)).or_insert(all.len())
        });
        if position == all.len() {
            all.push(Together { first: file, tally: Tally::default(), hours: BTreeSet::new() });
        }
        let together = &mut all[position];
        together.hours.extend(hour);
        together.tally.span = together.tally.span.or(tally.span);
        for (sum, rows) in together.tally.by_hour.iter_mut().zip(tally.by_hour) {
            *sum += rows;
        }
        for (digits, visits) in &tally.lasted {
            *together.tally.lasted.entry(*digits).or_default() += visits;
        }
    }
    all.retain(|together| together.hours.is_empty() || together.hours.len() >= HOURS_OF_A_DAY);
    all
}

/// Warnings about the clocks of some files: if most people seem to be awake all night, the times may be in another
/// zone. Each mapping is reported once.
pub fn doubtful_nights<'file>(
    files: impl Iterator<Item = (&'file SourceFile, &'file Tally)>,
) -> Vec<String> {
    let mut told: Vec<&str> = Vec::new();
    let mut doubts = Vec::new();
    for Together { first: file, tally, .. } in whole_days(files) {
        let (name, spelling) = (file.mapping.name.as_str(), &file.mapping.spelling);
        let quiet = tally.quiet_hour(NIGHT).and_then(|it| i64::try_from(it).ok());
        let Some((quiet, (first, _))) = quiet.zip(tally.span).filter(|_| !told.contains(&name))
        else {
            continue;
        };
        let then = Timestamp::from_millisecond(first).unwrap_or_default();
        let offset = i64::from(spelling.home.to_offset(then).seconds()) * 1_000;
        let hour = (quiet * HOUR_MS + offset).div_euclid(HOUR_MS).rem_euclid(24);
        if !DEEP_NIGHT.contains(&hour) {
            told.push(name);
            doubts.push(format!(
                "{name}: `{}` has the fewest rows around {hour} o'clock local time, when people are awake: if its \
                 source uses another time zone, set `zone` in the mapping and load the days again",
                file.label
            ));
        }
    }
    doubts
}

/// Refuses a one-day file whose time zone differs from its mapping's: its rows reach into another day, but all fall on
/// the day in its name when read as UTC, or as local time.
///
/// Files that are cut at midnight of another zone look the same. With enough rows, the hours in which people sleep
/// distinguish the two: a file with correct clocks is then accepted, if it has no row of an earlier day.
///
/// # Errors
/// `I33` naming the file and what fits.
pub fn check_clock(file: &SourceFile, tally: &Tally, calendar: &Calendar) -> Result<()> {
    let ([date], true, Some((first, last))) =
        (&dates(&file.label)[..], tally.hours != 0, tally.span)
    else {
        return Ok(());
    };
    let Some(day) = calendar.number(*date) else { return Ok(()) };
    let (starts, ends) = calendar.bounds_ms(day);
    let off: u64 = tally.by_day.iter().filter(|it| *it.0 != day).map(|it| it.1).sum();
    let is_over = first < starts - OVER_MS || last >= ends + OVER_MS;
    if !is_over || OFF * off < tally.by_day.values().sum() {
        return Ok(());
    }
    let spelling = &file.mapping.spelling;
    let said = spelling.zone.clone().unwrap_or(TimeZone::UTC);
    let offset = |zone: &TimeZone| {
        let then = Timestamp::from_millisecond(starts).unwrap_or_default();
        i64::from(zone.to_offset(then).seconds()) * 1_000
    };
    let (other, name) =
        if offset(&said) == 0 { (&spelling.home, "local") } else { (&TimeZone::UTC, "UTC") };
    let shift = offset(&said) - offset(other);
    let is_in = |at: i64| (starts - LATE_MS..ends + LATE_MS).contains(&(at + shift));
    if shift == 0 || !is_in(first) || !is_in(last) {
        return Ok(());
    }
    // The local hour of the quietest time, as the mapping has it and as the other clocks do.
    let quiet = tally.quiet_hour(NIGHT).and_then(|it| i64::try_from(it).ok()).map(|hour| {
        let local = |more: i64| {
            (hour * HOUR_MS + offset(&spelling.home) + more).div_euclid(HOUR_MS).rem_euclid(24)
        };
        (local(0), local(shift))
    });
    let is_night = |hour: i64| DEEP_NIGHT.contains(&hour);
    let is_right = quiet.map(|it| (is_night(it.0), is_night(it.1)));
    if is_right == Some((true, false)) && spelling.zone.is_some() && first >= starts - OVER_MS {
        return Ok(());
    }
    let clocks =
        format!("set zone = \"{name}\" in the mapping, because the source uses that time zone");
    let cut = "the files are split at midnight of another time zone: set that in the mapping, e.g. cut = \"UTC\"";
    let remedy = match (is_right, quiet) {
        (Some((false, true)), Some((now, then))) => format!(
            "{clocks}: people are quietest at {now} o'clock as the times are read now, and at {then} if they are \
             read as {name}"
        ),
        (Some((true, false)), Some((now, _))) => {
            format!("{cut}. The times are read correctly: people are quietest at {now} o'clock")
        }
        _ => format!(
            "if the source uses that time zone, set zone = \"{name}\" in the mapping. If the times are read \
             correctly, {cut}"
        ),
    };
    let what = format!(
        "{off} rows of `{}` are outside the day in its name, but none is if its times are read as {name}",
        file.label
    );
    Err(Error::input(Code::I33, what)
        .at(file.mapping.path.display())
        .allowed("timestamps without a time zone that are in the zone set by `zone`")
        .remedy(remedy))
}
