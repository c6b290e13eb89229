//! Today's date in a question, and `to_char` of a date with PostgreSQL's patterns. Source: PostgreSQL 16, 9.8 (data type formatting functions).

use std::sync::Arc;

use arrow::array::{ArrayRef, AsArray, StringArray};
use arrow::compute::cast;
use arrow::datatypes::{DataType, Date32Type};
use datafusion::common::{Result, ScalarValue, exec_datafusion_err, exec_err};
use datafusion::functions::utils::make_scalar_function;
use datafusion::logical_expr::{Expr, ScalarUDF, Signature, SimpleScalarUDF, Volatility, lit};
use jiff::Span;
use jiff::civil::{Date, DateTime};

/// Each pattern before those that it begins with, with its format of `strftime`.
const PATTERNS: [(&str, &str); 14] = [
    ("YYYY", "%Y"),
    ("IYYY", "%G"),
    ("YY", "%y"),
    ("MONTH", "%B"),
    ("MON", "%b"),
    ("MM", "%m"),
    ("DAY", "%A"),
    ("DY", "%a"),
    ("DDD", "%j"),
    ("DD", "%d"),
    ("IW", "%V"),
    ("ID", "%u"),
    ("Q", "%q"),
    ("D", ""),
];

/// The function; it refuses every pattern and type that it would write differently.
pub fn to_char() -> ScalarUDF {
    let of_arrays = |arguments: &[ArrayRef]| -> Result<ArrayRef> {
        let [days, patterns] = arguments else { return exec_err!("to_char takes two arguments") };
        if !matches!(days.data_type(), DataType::Date32 | DataType::Timestamp(..)) {
            return exec_err!("to_char is available for dates");
        }
        let (days, patterns) = (cast(days, &DataType::Date32)?, cast(patterns, &DataType::Utf8)?);
        let both = days.as_primitive::<Date32Type>().iter().zip(patterns.as_string::<i32>());
        let texts = both.map(|(days, pattern)| {
            let Some((days, pattern)) = days.zip(pattern).filter(|it| !it.1.is_empty()) else {
                return Ok(None);
            };
            date(days).and_then(|it| written(it, pattern)).map(Some).ok_or_else(|| {
                exec_datafusion_err!(
                    "to_char has the patterns {}",
                    PATTERNS.map(|it| it.0).join(", ")
                )
            })
        });
        Ok(Arc::new(texts.collect::<Result<StringArray>>()?))
    };
    let (signature, function) =
        (Signature::any(2, Volatility::Immutable), make_scalar_function(of_arrays, Vec::new()));
    SimpleScalarUDF::new_with_signature("to_char", signature, DataType::Utf8, Arc::new(function))
        .into()
}

/// The date of a text such as `2026-10-05` or `2026-10-05T08:00:00Z`, as it is written.
pub fn date_part_of(text: &str) -> Option<&str> {
    let (date, time) = text.split_at_checked("2026-10-05".len())?;
    let is_date = date.replace(|letter: char| letter.is_ascii_digit(), "0") == "0000-00-00";
    (is_date && (time.is_empty() || time.starts_with(['T', ' ']))).then_some(date)
}

/// The day from which Arrow counts.
pub const EPOCH: Date = Date::constant(1970, 1, 1);

/// The date that lies so many days after [`EPOCH`].
pub fn date(days: i32) -> Option<Date> {
    EPOCH.checked_add(Span::new().try_days(days).ok()?).ok()
}

/// `current_date` at a local time.
pub fn day(now: DateTime) -> Expr {
    lit(ScalarValue::Date32(now.date().since(EPOCH).ok().map(|it| it.get_days())))
}

/// `now()` at a local time. The days of the views are local too, so it has no zone.
pub fn time(now: DateTime) -> Expr {
    let micros = now.duration_since(EPOCH.into()).as_micros();
    lit(ScalarValue::TimestampMicrosecond(micros.try_into().ok(), None))
}

fn written(day: Date, mut pattern: &str) -> Option<String> {
    let starts = |text: &str, word: &str| {
        text.get(..word.len()).is_some_and(|it| it.eq_ignore_ascii_case(word))
    };
    let mut text = String::new();
    while let Some(first) = pattern.chars().next() {
        if " -/.,:".contains(first) {
            text.push(first);
            pattern = &pattern[1..];
            continue;
        }
        let is_padded = !starts(pattern, "FM");
        pattern = if is_padded { pattern } else { &pattern[2..] };
        let (word, format) = PATTERNS.into_iter().find(|it| starts(pattern, it.0))?;
        let own;
        (own, pattern) = pattern.split_at(word.len());
        let value = match word {
            "D" => day.weekday().to_sunday_one_offset().to_string(),
            _ if own == word => day.strftime(format).to_string().to_uppercase(),
            _ if own == word.to_lowercase() => day.strftime(format).to_string().to_lowercase(),
            _ => day.strftime(format).to_string(),
        };
        text += &match (is_padded, word) {
            (true, "MONTH" | "DAY") => format!("{value:9}"),
            (true, _) => value,
            (false, _) => value.parse::<u16>().map_or(value, |it| it.to_string()),
        };
    }
    Some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_are_written_as_postgresql_writes_them() {
        for (pattern, expected) in [
            ("YYYY-MM", Some("2026-10")),
            ("Day, DD Mon yy", Some("Monday   , 05 Oct 26")),
            ("FMDay FMDD FMMONTH", Some("Monday 5 OCTOBER")),
            ("IYYY-IW-ID D dy Q DDD", Some("2026-41-1 2 mon 4 278")),
            ("HH24", None),
        ] {
            assert_eq!(written(Date::constant(2026, 10, 5), pattern).as_deref(), expected);
        }
    }
}
