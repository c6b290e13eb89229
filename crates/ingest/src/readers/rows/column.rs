//! Converts a stored column to its canonical type. It casts the whole array if it can, and otherwise reads each value.
//!
//! Guarantee: a value that is present but unreadable is recorded as unreadable. It never becomes absent.

use std::sync::Arc;

use arrow::array::{
    Array, ArrayRef, ArrowPrimitiveType, AsArray, BooleanArray, PrimitiveArray, StringArray,
    StringBuilder,
};
use arrow::buffer::OffsetBuffer;
use arrow::compute::{CastOptions, cast_with_options};
use arrow::datatypes::{
    DataType, Date32Type, Float64Type, Int64Type, TimeUnit, TimestampMillisecondType, UInt32Type,
};
use arrow::error::ArrowError;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};

use super::reading::{Reading, Value, days_since_1970, is_of_calendar, shown_in};
use super::without_nought;
use crate::mapping::{CellNumbers, TimeFormat};
use crate::readers::unreadable_values::{BEYOND, NO_HOUR};
use crate::record::schema::Kind;

/// 256 bytes: the longest id, host or name; 16 MB for the outline of a place.
const TEXT_MOST: usize = 256;
const GEOMETRY_MOST: usize = 16_000_000;

const DAY_MS: i64 = 86_400_000;

/// The first of January 2200, in days since 1970: later dates are checked one by one.
const FAR: i32 = 84_006;

/// 10 characters: 2026-10-01.
const ISO_DATE: usize = 10;

/// The values of a column.
pub struct Column {
    /// In the canonical type; null where there is none, or none that can be read.
    pub values: ArrayRef,
    /// Those that cannot be read.
    pub unreadable: Vec<Unreadable>,
    /// Instants that name no zone and durations that name no unit, where the mapping gives none either.
    pub unsaid: u64,
    /// The hours that clocks showed, bit by bit.
    pub hours: u32,
}

/// A value that is there and cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unreadable {
    /// The row in its batch.
    pub row: usize,
    /// The value itself; the caller decides how much of it to show.
    pub value: Box<str>,
}

impl From<ArrayRef> for Column {
    fn from(values: ArrayRef) -> Self {
        Self { values, unreadable: Vec::new(), unsaid: 0, hours: 0 }
    }
}

/// The type that the door computes with.
#[must_use]
pub const fn canonical_type(kind: Kind) -> DataType {
    match kind {
        Kind::Text | Kind::Geometry | Kind::Code(_) => DataType::Utf8,
        Kind::Time | Kind::Integer | Kind::Duration | Kind::BirthYear => DataType::Int64,
        Kind::Real | Kind::Length => DataType::Float64,
        Kind::Flag => DataType::Boolean,
        Kind::Day => DataType::Date32,
    }
}

/// Whether values of a stored type can be read as a kind at all, or as a part of an instant that spans several columns.
#[must_use]
pub fn can_hold(stored: &DataType, kind: Kind, is_part: bool) -> bool {
    match stored {
        DataType::Date32 | DataType::Date64 | DataType::Time32(_) | DataType::Time64(_)
            if is_part && kind == Kind::Time =>
        {
            true
        }
        DataType::Dictionary(_, values) => can_hold(values, kind, is_part),
        // A date has no hour.
        DataType::Date32 | DataType::Date64 => {
            matches!(kind, Kind::Day | Kind::BirthYear | Kind::Flag)
        }
        DataType::Timestamp(_, _) => {
            matches!(kind, Kind::Time | Kind::Day | Kind::BirthYear | Kind::Flag)
        }
        DataType::Boolean => matches!(kind, Kind::Flag | Kind::Code(_)),
        DataType::Duration(_) => kind == Kind::Duration,
        DataType::Binary | DataType::LargeBinary | DataType::BinaryView | DataType::Null => true,
        DataType::FixedSizeBinary(_) => kind == Kind::Text,
        other => other.is_string() || other.is_numeric(),
    }
}

/// Reads a column.
///
/// # Errors
/// Arrow's error for an array that cannot be cast at all.
pub fn read(values: &ArrayRef, reading: &Reading<'_>) -> Result<Column, ArrowError> {
    let texts_of_bytes: ArrayRef;
    let values = if values.data_type().is_binary() {
        texts_of_bytes = Arc::new(garbled(values)?);
        &texts_of_bytes
    } else {
        values
    };
    let said: ArrayRef;
    let values = if reading.has_word_for_nothing() && values.null_count() > 0 {
        let texts = as_texts(values, reading.decimal())?;
        said =
            Arc::new(texts.iter().map(|it| Some(it.unwrap_or_default())).collect::<StringArray>());
        &said
    } else {
        values
    };
    match reading.kind {
        Kind::Text | Kind::Geometry | Kind::Code(_) => {
            let column = texts(values, reading)?;
            Ok(match reading.cell_numbers() {
                Some(base) => cells_in_decimal(column, base),
                None => column,
            })
        }
        Kind::Flag => flags(values, reading),
        Kind::Time => times(values, reading),
        Kind::Day => days(values, reading).map(of_calendar),
        Kind::Real | Kind::Length => {
            let is_text = reading.kind == Kind::Length && !values.data_type().is_numeric();
            let read = if is_text { Reading::length } else { Reading::real };
            numbers::<Float64Type>(values, reading, read).map(|mut column| {
                // A cast accepts infinite values.
                let all = column.values.as_primitive::<Float64Type>();
                if all.values().iter().any(|it| !it.is_finite()) {
                    let endless = |row: &usize| all.is_valid(*row) && !all.value(*row).is_finite();
                    let rows = (0..all.len()).filter(endless);
                    column
                        .unreadable
                        .extend(rows.map(|row| Unreadable { row, value: "NaN".into() }));
                    let finite = all.iter().map(|it| it.filter(|it| it.is_finite()));
                    column.values = Arc::new(finite.collect::<PrimitiveArray<Float64Type>>());
                }
                column
            })
        }
        Kind::Integer => numbers::<Int64Type>(values, reading, Reading::integer),
        Kind::Duration => {
            let mut lasted = durations(values, reading)?;
            if !reading.says_unit() && !matches!(values.data_type(), DataType::Duration(_)) {
                let texts = as_texts(values, reading.decimal())?;
                let numbers = texts.iter().flatten().filter(|it| reading.real(it.trim()).is_some());
                lasted.unsaid = u64::try_from(numbers.count()).unwrap_or(u64::MAX);
            }
            Ok(lasted)
        }
        Kind::BirthYear if is_of_time(values) => {
            let Column { values: days, mut unreadable, .. } = days(values, reading)?;
            let year = |(row, day): (usize, Option<i32>)| {
                let read = |it| Reading::year_of_birth(it).map_or(Value::Unreadable, Value::Read);
                note(row, Some(BEYOND), day.map_or(Value::Absent, read), &mut unreadable)
            };
            let years: PrimitiveArray<Int64Type> =
                days.as_primitive::<Date32Type>().iter().enumerate().map(year).collect();
            Ok(Column { values: Arc::new(years), unreadable, unsaid: 0, hours: 0 })
        }
        Kind::BirthYear => {
            Ok(each(&as_texts(values, reading.decimal())?, reading, Reading::birth_year))
        }
    }
}

/// Cell ids as decimal numbers; one that is no number is unreadable.
fn cells_in_decimal(column: Column, base: CellNumbers) -> Column {
    let mut unreadable = column.unreadable;
    let in_decimal = |(row, id): (usize, Option<&str>)| {
        let number = base.in_decimal(without_nought(id?));
        note(row, id, number.map_or(Value::Unreadable, Value::Read), &mut unreadable)
    };
    let ids: StringArray =
        column.values.as_string::<i32>().iter().enumerate().map(in_decimal).collect();
    Column { values: Arc::new(ids), unreadable, ..column }
}

/// Bytes as texts, with a replacement character for invalid bytes: a text that contains it is unreadable.
fn garbled(bytes: &ArrayRef) -> Result<StringArray, ArrowError> {
    let bytes = cast(bytes, &DataType::BinaryView)?;
    Ok(bytes.as_binary_view().iter().map(|it| it.map(String::from_utf8_lossy)).collect())
}

fn durations(values: &ArrayRef, reading: &Reading<'_>) -> Result<Column, ArrowError> {
    if let DataType::Duration(unit) = values.data_type() {
        return Ok(each(&seconds(values, *unit)?, reading, |_, text| {
            text.parse().ok().and_then(Reading::whole_seconds)
        }));
    }
    if let Some(lasted) = whole_durations(values, reading)? {
        return Ok(lasted);
    }
    let is_number = values.data_type().is_numeric();
    let read = if is_number { Reading::seconds } else { Reading::duration };
    Ok(each(&as_texts(values, reading.decimal())?, reading, read))
}

/// Durations that name their own unit, as texts of seconds.
fn seconds(values: &ArrayRef, unit: TimeUnit) -> Result<StringArray, ArrowError> {
    let of_one = match unit {
        TimeUnit::Second => 1.0,
        TimeUnit::Millisecond => 1e3,
        TimeUnit::Microsecond => 1e6,
        TimeUnit::Nanosecond => 1e9,
    };
    let numbers = cast(&cast(values, &DataType::Int64)?, &DataType::Float64)?;
    let numbers = numbers.as_primitive::<Float64Type>().iter();
    Ok(numbers.map(|it| it.map(|it| (it / of_one).to_string())).collect())
}

/// Durations that are stored as whole numbers; `None` when they must be read one by one.
fn whole_durations(values: &ArrayRef, reading: &Reading<'_>) -> Result<Option<Column>, ArrowError> {
    if !values.data_type().is_integer() || reading.has_words() {
        return Ok(None);
    }
    let numbers = cast(values, &DataType::UInt32)?;
    let unit = reading.seconds_a_unit();
    let lasted = numbers
        .as_primitive::<UInt32Type>()
        .unary_opt::<_, Int64Type>(|it| Reading::whole_seconds(f64::from(it) * unit));
    let is_read = lasted.null_count() == values.null_count();
    let lasted: ArrayRef = Arc::new(lasted);
    Ok(is_read.then(|| Column::from(lasted)))
}

fn is_of_time(values: &ArrayRef) -> bool {
    matches!(values.data_type(), DataType::Timestamp(_, _) | DataType::Date32 | DataType::Date64)
}

/// Casts; what cannot be cast is null.
fn cast(values: &ArrayRef, to: &DataType) -> Result<ArrayRef, ArrowError> {
    let lenient = CastOptions { safe: true, ..CastOptions::default() };
    if values.data_type() == to {
        Ok(Arc::clone(values))
    } else {
        cast_with_options(values, to, &lenient)
    }
}

/// Values as texts, with `decimal` before fractions.
///
/// A whole number stays whole in any type: programs convert integer columns to floating point when a value is missing.
/// A number with more digits than its type keeps is written so that it is not mistaken for an integer.
///
/// # Errors
/// Arrow's error for an array that cannot be cast at all.
pub fn as_texts(values: &ArrayRef, decimal: char) -> Result<StringArray, ArrowError> {
    // The same as the cast, which is compiled with less optimisation (docs/design/build.md): every text of Parquet comes this way.
    if let Some(views) = values.as_string_view_opt()
        && let Ok(bytes) = i32::try_from(views.lengths().map(u64::from).sum::<u64>())
    {
        let mut letters = Vec::with_capacity(usize::try_from(bytes).unwrap_or_default());
        views.bytes_iter().for_each(|it| letters.extend_from_slice(it));
        let lengths = views.lengths().map(|it| usize::try_from(it).unwrap_or_default());
        let offsets = OffsetBuffer::from_lengths(lengths);
        return StringArray::try_new(offsets, letters.into(), views.nulls().cloned());
    }
    let texts = cast(values, &DataType::Utf8)?.as_string().clone();
    let kept = match values.data_type() {
        DataType::Float16 => 2_048.0,
        DataType::Float32 => 16_777_216.0,
        DataType::Float64 => 9_007_199_254_740_992.0,
        it if it.is_decimal() => f64::INFINITY,
        _ => return Ok(texts),
    };
    let numbers = cast(values, &DataType::Float64)?;
    let numbers = numbers.as_primitive::<Float64Type>().iter();
    let text = |(text, number): (Option<&str>, Option<f64>)| {
        let (text, number) = (text?, number.unwrap_or_default());
        if number.abs() > kept {
            return Some(format!("{number:.1e}"));
        }
        Some(match text.split_once('.') {
            Some((whole, fraction)) if fraction.bytes().all(|it| it == b'0') => whole.to_owned(),
            _ => text.replace('.', decimal.encode_utf8(&mut [0; 4])),
        })
    };
    Ok(texts.iter().zip(numbers).map(text).collect())
}

/// Texts as they are, where none is too long, garbled or a word with a meaning.
fn texts(values: &ArrayRef, reading: &Reading<'_>) -> Result<Column, ArrowError> {
    let most = if reading.kind == Kind::Geometry { GEOMETRY_MOST } else { TEXT_MOST };
    // A repeated text of some length takes its memory only when it is copied.
    if let Some(views) = values.as_string_view_opt()
        && views.lengths().any(|it| usize::try_from(it).is_ok_and(|it| it > most))
    {
        let mut short = StringBuilder::new();
        let mut unreadable = Vec::new();
        for (row, text) in views.iter().enumerate() {
            let fits = text.filter(|it| it.len() <= most);
            short.append_option(fits);
            if let (Some(text), None) = (text, fits) {
                unreadable.push(Unreadable { row, value: text.chars().take(40).collect() });
            }
        }
        let short: ArrayRef = Arc::new(short.finish());
        let mut column = texts(&short, reading)?;
        column.unreadable.extend(unreadable);
        return Ok(column);
    }
    let stored = as_texts(values, '.')?;
    let letters = stored.value_data();
    let is_plain = |ends: &[i32]| {
        let [start, end] =
            [ends[0], ends[1]].map(|offset| usize::try_from(offset).unwrap_or_default());
        end - start <= most && !may_be_other(&letters[start..end])
    };
    let garbled = memchr::memmem::find(stored.value_data(), "\u{fffd}".as_bytes()).is_some();
    if !reading.has_words() && !garbled && stored.value_offsets().windows(2).all(is_plain) {
        let values: ArrayRef = Arc::new(stored);
        return Ok(Column::from(values));
    }
    let mut read = StringBuilder::new();
    let mut unreadable = Vec::new();
    for (row, text) in stored.iter().enumerate() {
        let value = text.map_or(Value::Absent, |it| reading.text(it));
        let value = match value {
            Value::Read(it) if it.len() > most || it.contains('\u{fffd}') => Value::Unreadable,
            value => value,
        };
        read.append_option(if let Value::Read(text) = value { Some(text) } else { None });
        if value == Value::Unreadable {
            let value = text.unwrap_or_default().chars().take(40).collect();
            unreadable.push(Unreadable { row, value });
        }
    }
    Ok(Column { values: Arc::new(read.finish()), unreadable, unsaid: 0, hours: 0 })
}

/// Whether a text may mean something else than itself: one as long as a word for no value, one that begins as a
/// formula, and one with blanks around it, or letters that may be some.
const fn may_be_other(text: &[u8]) -> bool {
    match text {
        [b'\\', _] | [b'N' | b'n', _, _, _] | [b'=', ..] => true,
        [first, .., last] => !first.is_ascii_graphic() || !last.is_ascii_graphic(),
        [only] => !only.is_ascii_graphic(),
        [] => false,
    }
}

fn flags(values: &ArrayRef, reading: &Reading<'_>) -> Result<Column, ArrowError> {
    if *values.data_type() == DataType::Boolean && !reading.has_own_words() {
        return Ok(Column::from(Arc::clone(values)));
    }
    let texts = as_texts(values, reading.decimal())?;
    let mut unreadable = Vec::new();
    let flag = |(row, text): (usize, Option<&str>)| {
        note(
            row,
            text,
            text.map_or(Value::Absent, |it| reading.value(it, |_, text| Reading::flag(text))),
            &mut unreadable,
        )
    };
    let read: BooleanArray = texts.iter().enumerate().map(flag).collect();
    Ok(Column { values: Arc::new(read), unreadable, unsaid: 0, hours: 0 })
}

/// The value, if there is one; one that cannot be read is recorded.
fn note<T>(
    row: usize,
    text: Option<&str>,
    value: Value<T>,
    unreadable: &mut Vec<Unreadable>,
) -> Option<T> {
    match value {
        Value::Read(value) => Some(value),
        Value::Absent => None,
        Value::Unreadable => {
            let value = text.unwrap_or_default().chars().take(40).collect();
            unreadable.push(Unreadable { row, value });
            None
        }
    }
}

/// Reads every text by itself.
fn each<'mapping>(
    texts: &StringArray,
    reading: &Reading<'mapping>,
    read: impl Fn(&Reading<'mapping>, &str) -> Option<i64>,
) -> Column {
    let mut unreadable = Vec::new();
    let value = |(row, text): (usize, Option<&str>)| {
        note(row, text, text.map_or(Value::Absent, |it| reading.value(it, &read)), &mut unreadable)
    };
    let values: PrimitiveArray<Int64Type> = texts.iter().enumerate().map(value).collect();
    Column { values: Arc::new(values), unreadable, unsaid: 0, hours: 0 }
}

/// Casts numbers, and reads one by one what a cast does not.
fn numbers<'mapping, T: ArrowPrimitiveType>(
    values: &ArrayRef,
    reading: &Reading<'mapping>,
    read: impl Fn(&Reading<'mapping>, &str) -> Option<T::Native>,
) -> Result<Column, ArrowError> {
    let stored = values.data_type();
    // A cast would cut a fraction off, and knows nothing of commas.
    let may_cut = (stored.is_floating() || stored.is_decimal()) && T::DATA_TYPE.is_integer();
    let is_plain =
        stored.is_numeric() || (reading.has_plain_numbers() && reading.kind != Kind::Length);
    if !reading.has_words() && !may_cut && is_plain {
        let fast = cast(values, &T::DATA_TYPE)?;
        if fast.null_count() == values.null_count() {
            return Ok(Column::from(fast));
        }
    }
    let texts = as_texts(values, reading.decimal())?;
    let mut unreadable = Vec::new();
    let value = |(row, text): (usize, Option<&str>)| {
        note(row, text, text.map_or(Value::Absent, |it| reading.value(it, &read)), &mut unreadable)
    };
    let values: PrimitiveArray<T> = texts.iter().enumerate().map(value).collect();
    Ok(Column { values: Arc::new(values), unreadable, unsaid: 0, hours: 0 })
}

fn days(values: &ArrayRef, reading: &Reading<'_>) -> Result<Column, ArrowError> {
    match values.data_type() {
        DataType::Date32 | DataType::Date64 => {
            cast(values, &DataType::Date32).and_then(|it| without_absent(it.into(), reading))
        }
        DataType::Timestamp(_, zone) => {
            let is_of_a_clock = zone.is_none();
            let instants = cast(values, &DataType::Timestamp(TimeUnit::Millisecond, None))?;
            let date = |at: i64| {
                // Midnight of UTC is a date as it is; the last one of the calendar is beyond the range of instants.
                if at.rem_euclid(DAY_MS) == 0 {
                    return i32::try_from(at / DAY_MS).ok();
                }
                let at = Timestamp::from_millisecond(at).ok()?;
                let of_a_clock = || TimeZone::UTC.to_datetime(at).date();
                days_since_1970(if is_of_a_clock { of_a_clock() } else { reading.date_of(at) })
            };
            let instants = instants.as_primitive::<TimestampMillisecondType>();
            let mut unreadable = Vec::new();
            let day = |(row, at): (usize, Option<i64>)| {
                let value =
                    at.map_or(Value::Absent, |it| date(it).map_or(Value::Unreadable, Value::Read));
                note(row, Some(BEYOND), value, &mut unreadable)
            };
            let days: PrimitiveArray<Date32Type> = instants.iter().enumerate().map(day).collect();
            without_absent(
                Column { values: Arc::new(days), unreadable, unsaid: 0, hours: 0 },
                reading,
            )
        }
        _ => {
            let texts = as_texts(values, reading.decimal())?;
            // A cast takes an instant for the day that it has in UTC.
            let is_short = texts.iter().flatten().all(|it| it.len() <= ISO_DATE);
            if reading.has_plain_dates() && !reading.has_words() && is_short {
                let texts: ArrayRef = Arc::new(texts);
                let days = cast(&texts, &DataType::Date32)?;
                if days.null_count() == texts.null_count() {
                    return Ok(Column::from(days));
                }
                return Ok(days_one_by_one(texts.as_string(), reading));
            }
            Ok(days_one_by_one(&texts, reading))
        }
    }
}

/// Days without those that belong to another calendar, which are recorded.
fn of_calendar(column: Column) -> Column {
    let days = column.values.as_primitive::<Date32Type>();
    if days.iter().flatten().all(|it| it <= FAR) {
        return column;
    }
    let mut unreadable = column.unreadable;
    let own = |(row, day): (usize, Option<i32>)| {
        let date = Date::new(1970, 1, 1).ok()?.checked_add(i64::from(day?).days()).ok();
        if date.is_none_or(is_of_calendar) {
            return day;
        }
        let value = date.map_or_default(|it| it.to_string()).into();
        unreadable.push(Unreadable { row, value });
        None
    };
    let days: PrimitiveArray<Date32Type> = days.iter().enumerate().map(own).collect();
    Column { values: Arc::new(days), unreadable, ..column }
}

/// Days of a typed column without those that mean no date, such as 1900-01-01 where the mapping says so.
fn without_absent(column: Column, reading: &Reading<'_>) -> Result<Column, ArrowError> {
    if !reading.has_own_words() {
        return Ok(column);
    }
    let texts = as_texts(&column.values, '.')?;
    let is_there = |text: Option<&str>| text.is_some_and(|it| reading.text(it) != Value::Absent);
    let days = column.values.as_primitive::<Date32Type>().iter().zip(texts.iter());
    let days: PrimitiveArray<Date32Type> =
        days.map(|(day, text)| day.filter(|_| is_there(text))).collect();
    Ok(Column { values: Arc::new(days), ..column })
}

/// Reads every date by itself.
fn days_one_by_one(texts: &StringArray, reading: &Reading<'_>) -> Column {
    let mut unreadable = Vec::new();
    let reading = reading.beside(texts.iter().flatten());
    let day = |(row, text): (usize, Option<&str>)| {
        let value = text.map_or(Value::Absent, |it| reading.value(it, Reading::day));
        note(row, text, value, &mut unreadable)
    };
    let days: PrimitiveArray<Date32Type> = texts.iter().enumerate().map(day).collect();
    Column { values: Arc::new(days), unreadable, unsaid: 0, hours: 0 }
}

fn times(values: &ArrayRef, reading: &Reading<'_>) -> Result<Column, ArrowError> {
    let zone = reading.zone();
    match (values.data_type(), reading.times()) {
        (DataType::Timestamp(_, Some(_)), _) => {
            let utc =
                cast(values, &DataType::Timestamp(TimeUnit::Millisecond, Some("+00:00".into())))?;
            cast(&utc, &DataType::Int64).map(Column::from)
        }
        (DataType::Timestamp(_, None), _) => {
            let clock = cast(values, &DataType::Timestamp(TimeUnit::Millisecond, None))?;
            let clock = clock.as_primitive::<TimestampMillisecondType>();
            let there = u64::try_from(clock.len() - clock.null_count()).unwrap_or_default();
            let mut unreadable = Vec::new();
            let placed = clock.iter().enumerate().map(|(row, shown)| {
                let read = |it| from_clock(it, &zone).map_or(Value::Unreadable, Value::Read);
                note(row, Some(NO_HOUR), shown.map_or(Value::Absent, read), &mut unreadable)
            });
            let placed: PrimitiveArray<Int64Type> = placed.collect();
            let unsaid = if reading.says_zone() { 0 } else { there };
            let shown = clock.iter().flatten().map(|it| it.rem_euclid(DAY_MS) / 3_600_000);
            let hours = shown.fold(0, |all, it| all | 1 << it);
            Ok(Column { values: Arc::new(placed), unreadable, unsaid, hours })
        }
        (_, [TimeFormat::Epoch(1_000_000)]) => {
            numbers::<Int64Type>(values, reading, |it, text| it.time(text).map(|it| it.0))
        }
        _ => {
            let texts = as_texts(values, reading.decimal())?;
            let reading = reading.beside(texts.iter().flatten());
            let (mut unreadable, mut unsaid, mut hours) = (Vec::new(), 0, 0);
            let time = |(row, text): (usize, Option<&str>)| {
                let value = text.map_or(Value::Absent, |it| reading.value(it, Reading::time));
                let is_gone = value == Value::Unreadable
                    && text.is_some_and(|it| reading.was_left_out(it.trim()));
                let text = if is_gone { Some(NO_HOUR) } else { text };
                let (at, hour) = note(row, text, value, &mut unreadable)?;
                hours |= hour.map_or(0, |it| 1 << it);
                unsaid += u64::from(hour.is_some() && !reading.says_zone());
                Some(at)
            };
            let read: PrimitiveArray<Int64Type> = texts.iter().enumerate().map(time).collect();
            Ok(Column { values: Arc::new(read), unreadable, unsaid, hours })
        }
    }
}

/// Milliseconds since 1970 of what a clock in `zone` showed, as milliseconds on that clock; none for an hour that it
/// skipped.
fn from_clock(shown: i64, zone: &TimeZone) -> Option<i64> {
    // The last days of the calendar, which stand for "never", are beyond all zones.
    if *zone == TimeZone::UTC || shown > Timestamp::MAX.as_millisecond() - DAY_MS {
        return Some(shown);
    }
    let shown = TimeZone::UTC.to_datetime(Timestamp::from_millisecond(shown).ok()?);
    Some(shown_in(zone, shown)?.as_millisecond())
}

#[cfg(test)]
mod tests;
