//! Inspects the first rows of a file, so that a wrong mapping is found before anything is loaded.

use std::collections::{BTreeMap, BTreeSet};

use arrow::array::{Array, AsArray, Int64Array};
use error::Code;

use super::column::Unreadable;
use super::{SourceRows, column_names, sample, without_nought};
use crate::mapping::{Format, Piece, TimeFormat, together};
use crate::readers::unreadable_values::shape;
use crate::record::schema::{Class, Column, Kind};
use crate::sources::discovery::SourceFile;
use crate::sources::file_format::format_by_name;
use error::{Error, Result};

/// 1,024: enough to see that a whole column is of another kind.
const SAMPLE_ROWS: usize = 1 << 10;

/// 100 values are enough to show how a column is written.
const ENOUGH: usize = 100;

/// 10 different years of birth are enough to compare how many people each has.
const YEARS: usize = 10;

/// How many customers have each date or year of birth.
type Births<'file> = BTreeMap<&'file str, usize>;

/// A day: nobody is on one site for as long.
const DAY_S: i64 = 86_400;

/// 10 durations below a second are not a coincidence.
const FEW: usize = 10;

/// 20 places in whole degrees are not a coincidence.
const SOME: usize = 20;

/// Two hours: half of all visits to sites are never longer.
const LONG_S: i64 = 7_200;

/// Ten minutes: where no name says that they are seconds, so long visits may be short ones in milliseconds.
const LONG_UNSAID_S: i64 = 600;

/// Checks a file against its mapping on its header, schema and first rows; returns whether it has any row.
///
/// # Errors
/// `I24`, `I32`, `I33`, `I35` as [`SourceRows::open`]; `I33` too when none of the first values of a column can be
/// read as its kind.
pub fn inspect(file: &SourceFile) -> Result<bool> {
    if file.bytes == 0 {
        return Ok(false);
    }
    if format_by_name(&file.mapping, &file.label) != Some(Format::Xlsx) {
        file.packing.check(&file.path)?;
    }
    if crate::readers::by_header::is_by_header(file)? {
        return Ok(sample(file, 1)?.iter().any(|it| !it.1.is_empty()));
    }
    check_header(file)?;
    let mut rows = SourceRows::open_with(file, SAMPLE_ROWS)?;
    let Some(chunk) = rows.next_chunk()?.filter(|it| it.rows > 0) else { return Ok(false) };
    for (number, column) in file.mapping.class.columns().iter().enumerate() {
        if !file.mapping.columns.contains_key(column.name) {
            continue;
        }
        if let Some((_, values)) = chunk.unreadable.iter().find(|it| it.0.name == column.name)
            && chunk.columns[number].null_count() == chunk.rows
        {
            return Err(unreadable(file, column, values));
        }
        match column.kind {
            Kind::Time => check_seconds(file, column)?,
            Kind::Duration => {
                check_unit(file, column, chunk.columns[number].as_primitive())?;
                check_parts(file, column)?;
            }
            _ => {}
        }
    }
    check_flags(file)?;
    check_births(file)?;
    check_degrees(file)?;
    Ok(true)
}

/// Refuses a list of objections whose first line has phone numbers: its line ends were lost, and nobody would object.
fn check_header(file: &SourceFile) -> Result<()> {
    // Long numbers are shown as nines.
    let is_number = |it: &String| it.matches('9').count() > 6;
    if file.mapping.class != Class::OptOut || !column_names(file)?.iter().any(is_number) {
        return Ok(());
    }
    Err(Error::input(Code::I33, "the header line contains long numbers")
        .at(file.path.display())
        .allowed("a line for each number")
        .remedy("check that every line has a line end; if the file has no header, set [csv] header = false. Nothing \
                 of this batch was loaded"))
}

/// Where a mapping and a file disagree.
fn place(file: &SourceFile, column: &Column) -> String {
    let name = file.mapping.columns.get(column.name).map_or_default(|it| together(it));
    let (mapping, path) = (file.mapping.path.display(), file.path.display());
    format!("{mapping}, [columns] {} = {name}, file {path}", column.name)
}

fn unreadable(file: &SourceFile, column: &Column, values: &[Unreadable]) -> Error {
    let mut shapes: Vec<String> = values.iter().map(|it| shape(&it.value)).collect();
    shapes.sort_unstable();
    shapes.dedup();
    shapes.truncate(3);
    let count = values.len();
    let (what, can) = match count {
        1 => ("the only value".to_owned(), "cannot"),
        count => (format!("none of the first {count} values"), "can"),
    };
    let name = file.mapping.columns.get(column.name).map_or_default(|it| together(it));
    let what = format!(
        "{what} of the column `{name}` {can} be read as {}: they look like {} (9 is any digit, a is any letter)",
        column.name,
        shapes.join(", ")
    );
    let is_of_days =
        |shape: &String| matches!(shape.trim_start_matches('-'), "999" | "9999" | "99999");
    let remedy = match column.kind {
        Kind::Day | Kind::BirthYear if shapes.iter().all(is_of_days) => {
            let key = if column.kind == Kind::Day { "date" } else { "birth_date" };
            format!(
                "set their format in the mapping (`{key}`): \"epoch_days\" for days since 1970, or \"excel\" for a \
                 spreadsheet's days; a year must be one such as 2026, and not of another calendar"
            )
        }
        Kind::Day | Kind::BirthYear => format!(
            "set their format in the mapping (`date`), with years such as 2026: dates in another calendar must be \
             converted first; declare a placeholder date exactly as it appears in the file: values = {{ {} = {{ \
             absent = [\"0000-00-00\"] }} }}",
            column.name
        ),
        Kind::Time if shapes.iter().any(|it| it.to_uppercase().contains("AAA")) => {
            "set their format in the mapping; list non-English month names in `months`: docs/mapping.md"
                .to_owned()
        }
        _ => "set their format in the mapping, or map another column: docs/mapping.md"
            .to_owned(),
    };
    let error = Error::input(Code::I33, what).at(place(file, column));
    error.allowed(column.kind.accepts()).remedy(remedy)
}

/// Refuses T together with Y, and F together with N: one of the two means the opposite in some language, as T does in
/// Indonesian.
fn check_flags(file: &SourceFile) -> Result<()> {
    let is_flag = |it: &&Column| {
        it.kind == Kind::Flag
            && file.mapping.columns.contains_key(it.name)
            && file.mapping.spelling.words(it.name).next().is_none()
    };
    let flags: Vec<&Column> = file.mapping.class.columns().iter().filter(is_flag).collect();
    if flags.is_empty() {
        return Ok(());
    }
    let all = sample(file, SAMPLE_ROWS)?;
    for column in flags {
        let name = file.mapping.columns.get(column.name).map_or_default(|it| together(it));
        let Some((_, values)) = all.iter().find(|it| it.0 == name) else { continue };
        let has =
            |word: &str| values.iter().flatten().any(|it| it.trim().eq_ignore_ascii_case(word));
        for (one, other) in [("T", "Y"), ("F", "N")] {
            if has(one) && has(other) {
                let what = format!(
                    "the column `{name}` has both {one} and {other}, which mean the same in English"
                );
                return Err(Error::input(Code::I33, what).at(place(file, column)).allowed(
                    "T and F, or Y and N; other values if their meaning is defined",
                ).remedy(format!("define what they mean: values = {{ {} = {{ true = [\"Y\"], false = [\"T\"] }} }}", column.name)));
            }
        }
    }
    Ok(())
}

/// Refuses places in whole degrees: their fractions are gone, and all lie within a hundred kilometres of each other's point.
fn check_degrees(file: &SourceFile) -> Result<()> {
    let columns = file.mapping.class.columns();
    let Some(column) = columns.iter().find(|it| it.name == "latitude") else { return Ok(()) };
    let Some(name) = file.mapping.columns.get(column.name).map(|it| together(it)) else {
        return Ok(());
    };
    let all = sample(file, SAMPLE_ROWS)?;
    let values = all.iter().find(|it| it.0 == name).into_iter().flat_map(|it| it.1.iter());
    let places: Vec<f64> = values.flatten().filter_map(|it| it.trim().parse().ok()).collect();
    // Masts are clustered, and some files round to a kilometre.
    let apart: BTreeSet<String> =
        places.iter().map(|it| format!("{:.4}", it.abs().fract())).collect();
    let apart: Vec<&String> = apart.iter().filter(|it| !it.ends_with("00")).collect();
    let is_whole = |it: &f64| it.fract() == 0.0 && *it != 0.0 && it.abs() <= 90.0;
    // 53.2959 may be 53° 29′ 59″: of forty fractions some begin with 60 or more.
    let is_clock = |parts: &&String| {
        let part = |of: std::ops::Range<usize>| parts.get(of).and_then(|it| it.parse::<u8>().ok());
        [part(2..4), part(4..6)].iter().flatten().all(|it| *it < 60)
    };
    let how = if places.len() >= SOME && places.iter().all(is_whole) {
        "in whole degrees"
    } else if apart.len() >= 2 * SOME && apart.iter().all(is_clock) {
        "in degrees, minutes and seconds: no fraction is .60 or more"
    } else {
        return Ok(());
    };
    let what = format!("all of the first {} coordinates are {how}", places.len());
    Err(Error::input(Code::I33, what)
        .at(place(file, column))
        .allowed("degrees with decimal fractions, such as 53.4808")
        .remedy("export them in this form, with all digits"))
}

/// Refuses a date of birth that one in twenty has: it is a placeholder, and would make all of them one age.
fn check_births(file: &SourceFile) -> Result<()> {
    let columns = file.mapping.class.columns();
    let Some(column) = columns.iter().find(|it| it.kind == Kind::BirthYear) else { return Ok(()) };
    let Some(name) = file.mapping.columns.get(column.name).map(|it| together(it)) else {
        return Ok(());
    };
    let all = sample(file, SAMPLE_ROWS)?;
    let values = all.iter().find(|it| it.0 == name).into_iter().flat_map(|it| it.1.iter());
    let is_known = |it: &str| file.mapping.spelling.words(column.name).any(|own| own.0 == it);
    let (mut dates, mut years) = (Births::new(), Births::new());
    for birth in values.flatten().map(str::trim) {
        let own = if without_nought(birth).len() > 4 { &mut dates } else { &mut years };
        *own.entry(birth).or_default() += 1;
    }
    let most = |of: &Births<'_>| {
        let of = of.iter().filter(|it| !is_known(it.0)).map(|it| (*it.1, (*it.0).to_owned()));
        let mut all: Vec<(usize, String)> = of.collect();
        all.sort_unstable_by(|one, other| other.cmp(one));
        all
    };
    let of = dates.values().sum::<usize>().max(years.values().sum());
    let (dates, years) = (most(&dates), most(&years));
    // Hardly anybody was born on one day, and many in one year: but not five times as many as in any other.
    let day = dates.first().filter(|it| 20 * it.0 >= of).map(|it| (it, "on"));
    let year = match years.as_slice() {
        [first, second, ..] if years.len() >= YEARS && first.0 >= 5 * second.0 => {
            Some((first, "in"))
        }
        _ => None,
    };
    let Some(((count, date), when)) = day.or(year).filter(|_| of >= ENOUGH) else { return Ok(()) };
    let what = format!("{count} of the first {of} customers were born {when} {date}");
    Err(Error::input(Code::I33, what)
        .at(place(file, column))
        .allowed("dates of birth; a placeholder must be declared")
        .remedy(format!(
            "set values = {{ birth_year = {{ absent = [\"{date}\"] }} }}, or write the year instead of `absent` if \
             they really were born then"
        )))
}

/// Refuses durations most of which last longer than people stay: they are in milliseconds.
fn check_unit(file: &SourceFile, column: &Column, values: &Int64Array) -> Result<()> {
    let mut lasted: Vec<i64> = values.iter().flatten().collect();
    lasted.sort_unstable();
    let middle = lasted.get(lasted.len() / 2).copied().unwrap_or_default();
    let spelling = &file.mapping.spelling;
    let most = match spelling.duration {
        Some(_) => DAY_S,
        None if spelling.has_seconds => LONG_S,
        None => LONG_UNSAID_S,
    };
    if lasted.len() < ENOUGH || middle < most {
        return Ok(());
    }
    let what = format!("half of the first {} durations are over {middle} seconds", lasted.len());
    Err(Error::input(Code::I33, what)
        .at(place(file, column))
        .allowed("durations in the unit set by `duration` (seconds by default)")
        .remedy(
            "set duration = \"milliseconds\" in the mapping, or duration = \"seconds\" if they are seconds",
        ))
}

/// Refuses durations that are all parts of one second: a spreadsheet counts in days, and 0.003472 is five minutes.
fn check_parts(file: &SourceFile, column: &Column) -> Result<()> {
    let name = file.mapping.columns.get(column.name).map_or_default(|it| together(it));
    let all = sample(file, SAMPLE_ROWS)?;
    let values = all.iter().find(|it| it.0 == name).into_iter().flat_map(|it| it.1.iter());
    let lasted: Vec<f64> = values.flatten().filter_map(|it| it.trim().parse().ok()).collect();
    if lasted.len() < FEW || !lasted.iter().all(|it| *it > 0.0 && *it < 1.0) {
        return Ok(());
    }
    let what = format!("all of the first {} durations are below 1", lasted.len());
    Err(Error::input(Code::I33, what)
        .at(place(file, column))
        .allowed("durations in the unit set by `duration`, or in a form such as 00:05:00")
        .remedy(
            "a spreadsheet wrote them as fractions of a day: export them as text or in seconds",
        ))
}

/// Refuses hours and minutes where seconds are wanted too: as a number that lost its leading zeros, 1430 is 00:14:30.
fn check_seconds(file: &SourceFile, column: &Column) -> Result<()> {
    let Some(Piece::Column(name)) = file.mapping.columns.get(column.name).and_then(|it| it.last())
    else {
        return Ok(());
    };
    if !file.mapping.spelling.times.iter().any(TimeFormat::may_lose_noughts) {
        return Ok(());
    }
    let all = sample(file, SAMPLE_ROWS)?;
    let values = all.iter().find(|it| it.0 == *name).into_iter().flat_map(|it| it.1.iter());
    let clocks = values.flatten().filter_map(|it| it.split_whitespace().last());
    let clocks: Vec<&str> = clocks.map(without_nought).collect();
    let hours_and_minutes = |it: &&str| {
        let number = it.parse::<u16>().ok().filter(|_| it.len() <= 4)?;
        (number / 100 < 24 && number % 100 < 60).then_some(number / 100)
    };
    let hours: Vec<u16> = clocks.iter().filter_map(hours_and_minutes).collect();
    // A file of the first minutes of a day has none that look like an evening.
    let has_evening = hours.iter().any(|it| *it >= 18);
    if clocks.len() < ENOUGH || hours.len() < clocks.len() || !has_evening {
        return Ok(());
    }
    let what = format!(
        "the first {} times of the column `{name}` have only hours and minutes, but `time` has seconds too",
        clocks.len()
    );
    Err(Error::input(Code::I33, what)
        .at(place(file, column))
        .allowed("times in the format set by `time`: six digits for %H%M%S, or five if the leading zero was lost")
        .remedy("remove %S from `time` in the mapping: %H%M reads 1430 as 14:30"))
}
