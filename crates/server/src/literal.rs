//! Writes bound parameters as literals, so that a question is the same with or without them, in every protocol.

use arrow::array::Array;
use arrow::datatypes::{DataType, TimeUnit};
use datafusion::common::ScalarValue;
use datafusion::sql::sqlparser::keywords::Keyword;
use datafusion::sql::sqlparser::tokenizer::Token;
use error::{Code, Error, Result};
use query::check_length;
use query::split::pieces;
use serde_json::value::RawValue;

/// Replaces each `?` placeholder with `$1`, `$2` and so on.
pub fn numbered(sql: &str) -> String {
    // The planner reports invalid SQL with its own message.
    let Ok(pieces) = pieces(sql) else { return sql.to_owned() };
    let (mut text, mut next) = (String::new(), 0);
    for (token, place) in pieces {
        if token == Token::Question {
            next += 1;
            text.push_str(&format!("${next} "));
        } else {
            text.push_str(sql.get(place).unwrap_or_default());
        }
    }
    text
}

/// Replaces `$1`, `$2` and so on with their values as literals; every other character is kept.
///
/// # Errors
/// `I68` for a parameter without a value, or a value that cannot be a literal in a question; as [`pieces`].
pub fn written_into(sql: &str, values: &[impl Parameter]) -> Result<String> {
    if values.is_empty() {
        return Ok(sql.to_owned());
    }
    let (mut text, mut positions) = (String::new(), Positions::default());
    for (token, place) in pieces(sql)? {
        let is_position = positions.read(&token);
        if let Token::Placeholder(name) = token {
            let at = name.strip_prefix('$').and_then(|it| it.parse::<usize>().ok());
            let at = at.and_then(|it| it.checked_sub(1));
            let value = at.and_then(|it| values.get(it)).ok_or_else(|| {
                Error::input(Code::I68, format!("there is no value for the parameter {name}"))
                    .remedy("bind a value to each parameter")
            })?;
            let mut literal = value.literal(&name)?;
            if is_position && literal.trim_matches(['(', ')']).parse::<i64>().is_ok() {
                literal = format!("({literal} + 0)");
            }
            // The spaces keep it from merging with a neighbouring token.
            text.push_str(&format!(" {literal} "));
            // A long value may occur many times, so check the length before all occurrences are written.
            check_length(&text)?;
        } else {
            text.push_str(sql.get(place).unwrap_or_default());
        }
    }
    Ok(text)
}

/// Finds where a number is the position of a column, as in `ORDER BY 2`; a parameter is a value there.
#[derive(Default)]
struct Positions {
    /// Whether the current list may contain positions, and the same for the enclosing lists.
    is_list: bool,
    around: Vec<bool>,
    is_next: bool,
    word: Option<Keyword>,
}

impl Positions {
    /// Reads the next token, and says whether a number in its place would be a position.
    fn read(&mut self, token: &Token) -> bool {
        let is_position = self.is_next;
        let word = if let Token::Word(it) = token { Some(it.keyword) } else { None };
        match (token, word) {
            (Token::Whitespace(_), _) => return false,
            (Token::LParen, _) => {
                self.around.push(std::mem::replace(&mut self.is_list, is_position));
            }
            (Token::RParen, _) => self.is_list = self.around.pop().unwrap_or_default(),
            (_, Some(Keyword::BY)) => self.is_list = true,
            (_, Some(Keyword::SELECT)) => self.is_list = false,
            _ => {}
        }
        self.is_next = matches!(
            (self.word, word),
            (_, Some(Keyword::BY)) | (Some(Keyword::DISTINCT), Some(Keyword::ON))
        ) || self.is_list && matches!(token, Token::Comma | Token::LParen);
        self.word = word;
        is_position
    }
}

/// Adds its type to each parameter that has one, so that the column types can be derived.
///
/// # Errors
/// As [`pieces`].
pub fn typed(sql: &str, type_of: &dyn Fn(usize) -> Option<&'static str>) -> Result<String> {
    let mut text = String::new();
    for (token, place) in pieces(sql)? {
        let own = sql.get(place).unwrap_or_default();
        let number = match &token {
            Token::Placeholder(name) => {
                name.strip_prefix('$').and_then(|it| it.parse::<usize>().ok())
            }
            _ => None,
        };
        match number.and_then(|it| type_of(it.checked_sub(1)?)) {
            Some(of) => text.push_str(&format!("CAST({} AS {of}) ", own.trim_end())),
            None => text.push_str(own),
        }
    }
    Ok(text)
}

/// A value that a client binds.
pub trait Parameter {
    /// The literal with exactly this value, for the parameter `name`.
    ///
    /// # Errors
    /// `I68` for a value that has no literal.
    fn literal(&self, name: &str) -> Result<String>;
}

impl Parameter for ScalarValue {
    fn literal(&self, name: &str) -> Result<String> {
        written(self).ok_or_else(|| {
            let what =
                format!("the parameter {name} of type {} is not allowed here", self.data_type());
            Error::input(Code::I68, what)
                .allowed("text, integer, decimal, date, boolean, and lists of these")
        })
    }
}

/// JSON as it was sent: a number keeps all its digits.
impl Parameter for Box<RawValue> {
    fn literal(&self, name: &str) -> Result<String> {
        let wrong = |found: &str| {
            Error::input(Code::I68, format!("the parameter {name} is {found}"))
                .allowed("null, true, false, numbers, strings, and lists of one of these")
        };
        let unread = |cause| wrong(&format!("not readable: {cause}"));
        let json = self.get();
        match kind_of(json) {
            b'n' => Ok("NULL".to_owned()),
            b'{' => Err(wrong("an object")),
            b'"' => Ok(quoted(&serde_json::from_str::<String>(json).map_err(unread)?)),
            b'[' => {
                // A list that cannot fit in a statement is not parsed.
                check_length(json)?;
                let all: Vec<Self> = serde_json::from_str(json).map_err(unread)?;
                let mut kinds = all.iter().map(|it| kind_of(it.get())).filter(|it| *it != b'n');
                let first = kinds.next();
                if first == Some(b'[') || kinds.any(|it| Some(it) != first) {
                    return Err(wrong("a list of several types, or of lists"));
                }
                Ok(array(&all.iter().map(|it| it.literal(name)).collect::<Result<Vec<_>>>()?))
            }
            _ => Ok(signed(json)),
        }
    }
}

/// The first byte of a JSON value, the same for all values of a type.
fn kind_of(json: &str) -> u8 {
    match json.bytes().next() {
        Some(b'f') => b't',
        Some(b'-' | b'0'..=b'9') => b'0',
        other => other.unwrap_or(b'n'),
    }
}

fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''"))
}

/// An empty array takes its type from its context.
fn array(elements: &[String]) -> String {
    if elements.is_empty() { "'{}'".to_owned() } else { format!("ARRAY[{}]", elements.join(", ")) }
}

fn signed(number: &str) -> String {
    if number.starts_with('-') { format!("({number})") } else { number.to_owned() }
}

/// A time in UTC as text.
fn time(value: &ScalarValue) -> Option<String> {
    let plain = value.cast_to(&DataType::Timestamp(TimeUnit::Microsecond, None)).ok()?;
    match plain.cast_to(&DataType::Utf8).ok()? {
        ScalarValue::Utf8(text) => text,
        _ => None,
    }
}

/// A value as a literal.
pub fn written(value: &ScalarValue) -> Option<String> {
    if value.is_null() {
        return Some("NULL".to_owned());
    }
    match value {
        ScalarValue::Utf8(Some(text)) | ScalarValue::LargeUtf8(Some(text)) => Some(quoted(text)),
        ScalarValue::List(list) => {
            let each = (0..list.value(0).len()).map(|at| {
                let value = ScalarValue::try_from_array(&list.value(0), at).ok()?;
                written(&value)
            });
            Some(array(&each.collect::<Option<Vec<_>>>()?))
        }
        ScalarValue::Date32(_) => Some(format!("DATE '{value}'")),
        ScalarValue::TimestampSecond(..)
        | ScalarValue::TimestampMillisecond(..)
        | ScalarValue::TimestampMicrosecond(..)
        | ScalarValue::TimestampNanosecond(..) => {
            let text = time(value)?;
            // Midnight is written as a date, for comparisons with days.
            Some(match text.strip_suffix("T00:00:00") {
                Some(day) => format!("DATE '{day}'"),
                None if matches!(value.data_type(), DataType::Timestamp(_, Some(_))) => {
                    format!("TIMESTAMPTZ '{text}Z'")
                }
                None => format!("TIMESTAMP '{text}'"),
            })
        }
        ScalarValue::Float32(Some(it)) if !it.is_finite() => None,
        ScalarValue::Float64(Some(it)) if !it.is_finite() => None,
        // A number keeps its type, and its sign does not merge with an operator.
        ScalarValue::Float32(Some(it)) => Some(format!("({it:?})")),
        ScalarValue::Float64(Some(it)) => Some(format!("({it:?})")),
        ScalarValue::Boolean(_) => Some(value.to_string()),
        ScalarValue::Decimal128(..) => {
            let text = value.cast_to(&DataType::Utf8).ok()?.to_string();
            // Without a decimal point it would be an integer, which divides differently.
            Some(signed(&if text.contains('.') { text } else { text + ".0" }))
        }
        ScalarValue::Int8(_)
        | ScalarValue::Int16(_)
        | ScalarValue::Int32(_)
        | ScalarValue::Int64(_) => Some(signed(&value.to_string())),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_written_as_literals_and_nowhere_else() {
        let values = [
            ScalarValue::Utf8(Some("it's".to_owned())),
            ScalarValue::Int64(Some(-50)),
            ScalarValue::Date32(Some(20_732)),
        ];
        let sql = "SELECT '$1', a FROM t WHERE a = $1 AND b >= $2 AND c = $3 -- $1";
        let literal = "SELECT '$1', a FROM t WHERE a =  'it''s'  AND b >=  (-50)  AND c =  DATE '2026-10-06'  -- $1";
        assert_eq!(written_into(sql, &values).unwrap(), literal);
        assert_eq!(numbered("SELECT ?, '?' -- ?\n, ?"), "SELECT $1 , '?' -- ?\n, $2 ");
        let number = [ScalarValue::Int64(Some(-5)), ScalarValue::Float64(Some(2.0))];
        assert_eq!(written_into("a -$1 AND b/$2", &number).unwrap(), "a - (-5)  AND b/ (2.0) ");
        let exact =
            [ScalarValue::Decimal128(Some(-250), 5, 2), ScalarValue::Decimal128(Some(7), 5, 0)];
        assert_eq!(written_into("$1, $2", &exact).unwrap(), " (-2.50) ,  7.0 ");
        let none = [ScalarValue::List(ScalarValue::new_list_nullable(&[], &DataType::Int64))];
        assert_eq!(written_into("a = ANY($1)", &none).unwrap(), "a = ANY( '{}' )");
        assert!(written_into("SELECT $4", &values).is_err());
        assert!(written_into("SELECT $1", &[ScalarValue::Float64(Some(f64::NAN))]).is_err());
        assert_eq!(written_into("SELECT $1", &values[..0]).unwrap(), "SELECT $1");
        // Quoted text of any kind stays as it was typed.
        let quoted = r"SELECT E'\\', U&'\0041', $$a;$1$$, $1, 'é' -- ü";
        let kept = r"SELECT E'\\', U&'\0041', $$a;$1$$,  'it''s' , 'é' -- ü";
        assert_eq!(written_into(quoted, &values).unwrap(), kept);
        assert_eq!(pieces(&"1+".repeat(40_000)).unwrap_err().code(), "Q15");
    }

    #[test]
    fn a_json_value_keeps_every_digit_or_is_refused() {
        let literal = |json: &str| RawValue::from_string(json.to_owned()).unwrap().literal("$1");
        for (json, expected) in [
            ("0.12345678901234567890123", "0.12345678901234567890123"),
            ("-18446744073709551617", "(-18446744073709551617)"),
            ("[1e-7, null, -2]", "ARRAY[1e-7, NULL, (-2)]"),
            (r#"["it\u0027s"]"#, "ARRAY['it''s']"),
            ("[true, false]", "ARRAY[true, false]"),
            ("[ ]", "'{}'"),
        ] {
            assert_eq!(literal(json).unwrap(), expected);
        }
        for json in ["{}", "[{}]", "[[1]]", r#"[1, "a"]"#, r#""\ud800""#] {
            assert_eq!(literal(json).unwrap_err().code(), "I68", "{json}");
        }
    }

    #[test]
    fn a_parameter_is_never_the_position_of_a_column() {
        let sql = "SELECT DISTINCT ON (#) $1, f(a, $1) FROM t GROUP BY # HAVING a IN (1, $1) ORDER BY f(a, $1), (#), # LIMIT $1";
        let written = written_into(&sql.replace('#', "$1"), &[ScalarValue::Int64(Some(2))]);
        assert_eq!(written.unwrap(), sql.replace('#', " (2 + 0) ").replace("$1", " 2 "));
    }

    #[test]
    fn a_statement_takes_no_more_memory_than_it_is_long() {
        let long = [ScalarValue::Utf8(Some("x".repeat(60_000)))];
        let often = format!("SELECT {}$1", "$1,".repeat(20_000));
        assert_eq!(written_into(&often, &long).unwrap_err().code(), "Q15");
        let list = RawValue::from_string(format!("[{}1]", "1,".repeat(400_000))).unwrap();
        assert_eq!(list.literal("$1").unwrap_err().code(), "Q15");
    }
}
