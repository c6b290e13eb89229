//! Answers as statements that PostgreSQL reads back as the same rows.

use std::sync::Arc;

use arrow::array::{Array, ArrayRef, AsArray, RecordBatch};
use arrow::compute::cast;
use arrow::datatypes::{DataType, Field, SchemaRef};
use pgwire::error::PgWireResult;
use query::split::quoted;
use query::{heading, sql_type, times_as_text};

use super::wrong;

/// 50 MB: the maximum size of an answer as text.
const TEXT_MOST: usize = 50_000_000;

/// A statement with these columns and no rows, or no rows that are read.
pub(super) fn nothing(columns: &SchemaRef, from: &str) -> String {
    let column =
        |it: &Arc<Field>| format!("NULL::{} AS {}", kind(it.data_type()).0, quoted(heading(it)));
    let columns: Vec<String> = columns.fields().iter().map(column).collect();
    format!("SELECT {} {from}", columns.join(", "))
}

/// A statement that reads these rows.
pub(super) fn reading_of(columns: &SchemaRef, rows: &[RecordBatch]) -> PgWireResult<String> {
    let (mut lists, mut named, mut names) = (Vec::new(), Vec::new(), Vec::new());
    let mut size = 0;
    for (at, field) in columns.fields().iter().enumerate() {
        let parts = rows.iter().filter_map(|it| it.columns().get(at));
        let mut list = String::from("{");
        for part in parts {
            for value in texts(part)? {
                append(&mut list, value.as_deref());
            }
            if size + list.len() > TEXT_MOST {
                let what = format!("the answer is longer than {TEXT_MOST} bytes");
                return Err(wrong::error("54000", what));
            }
        }
        list.push('}');
        size += list.len();
        let (kind, is_list) = kind(field.data_type());
        let element = if is_list { "pg_catalog.text" } else { kind.as_str() };
        lists.push(format!("{}::{element}[]", dollars(&list)));
        named.push(format!("c{at}"));
        let cast = if is_list { format!("::{kind}") } else { String::new() };
        names.push(format!("c{at}{cast} AS {}", quoted(heading(field))));
    }
    let (lists, named, names) = (lists.join(", "), named.join(", "), names.join(", "));
    Ok(format!("SELECT {names} FROM unnest({lists}) AS answer({named})"))
}

/// The PostgreSQL name of a type, and whether it is a list.
pub(super) fn kind(of: &DataType) -> (String, bool) {
    match of {
        DataType::List(element) | DataType::LargeList(element) => {
            (format!("{}[]", sql_type(element.data_type())), true)
        }
        // A session may define its own types with these two names, which take precedence.
        of => match sql_type(of) {
            own @ ("text" | "date") => (format!("pg_catalog.{own}"), false),
            own => (own.to_owned(), false),
        },
    }
}

/// The values of a column as PostgreSQL reads them.
///
/// # Errors
/// A column that has no text.
pub fn texts(column: &ArrayRef) -> PgWireResult<Vec<Option<String>>> {
    let wrong = |cause: &dyn std::fmt::Display| wrong::error("XX000", cause.to_string());
    if let DataType::List(_) = column.data_type() {
        let list = |it: Option<ArrayRef>| {
            let Some(elements) = it else { return Ok(None) };
            let mut list = String::from("{");
            texts(&elements)?.iter().for_each(|it| append(&mut list, it.as_deref()));
            Ok(Some(list + "}"))
        };
        return column.as_list::<i32>().iter().map(list).collect();
    }
    let text = match column.data_type() {
        DataType::Timestamp(..) => Arc::new(times_as_text(column).map_err(|it| wrong(&it))?),
        _ => cast(column, &DataType::Utf8).map_err(|it| wrong(&it))?,
    };
    Ok(text.as_string::<i32>().iter().map(|it| it.map(str::to_owned)).collect())
}

/// One more element of a list in PostgreSQL's text.
fn append(list: &mut String, value: Option<&str>) {
    if list.len() > 1 {
        list.push(',');
    }
    let Some(value) = value else {
        list.push_str("NULL");
        return;
    };
    let is_plain = |it: char| it.is_alphanumeric() || ['_', '-', '.', ':'].contains(&it);
    if !value.is_empty() && value.chars().all(is_plain) && !value.eq_ignore_ascii_case("null") {
        list.push_str(value);
        return;
    }
    list.push('"');
    for letter in value.chars() {
        if matches!(letter, '"' | '\\') {
            list.push('\\');
        }
        list.push(letter);
    }
    list.push('"');
}

/// A text as a literal whose meaning no setting changes.
pub fn dollars(text: &str) -> String {
    let mut mark = "$quorate$".to_owned();
    while text.contains(&mark) {
        mark.insert(1, 'q');
    }
    format!("{mark}{text}{mark}")
}

#[cfg(test)]
mod tests {
    use arrow::array::{Int64Array, ListArray, StringArray};
    use arrow::datatypes::Int64Type;

    use super::*;

    #[test]
    fn rows_are_read_as_they_were_answered() {
        let lists = [Some(vec![Some(1), None]), None, Some(vec![])];
        let columns: [(&str, ArrayRef); 3] = [
            (
                "site",
                Arc::new(StringArray::from(vec![Some("a\"b\\,{}'$quorate$"), None, Some("")])),
            ),
            ("n", Arc::new(Int64Array::from(vec![Some(-7), None, Some(0)]))),
            ("all", Arc::new(ListArray::from_iter_primitive::<Int64Type, _, _>(lists))),
        ];
        let rows = RecordBatch::try_from_iter(columns).unwrap();
        let text = reading_of(&rows.schema(), &[rows.slice(0, 2), rows.slice(2, 1)]).unwrap();
        let expected = "SELECT c0 AS \"site\", c1 AS \"n\", c2::bigint[] AS \"all\" FROM unnest(\
                        $qquorate${\"a\\\"b\\\\,{}'$quorate$\",NULL,\"\"}$qquorate$::pg_catalog.text[], \
                        $quorate${-7,NULL,0}$quorate$::bigint[], \
                        $quorate${\"{1,NULL}\",NULL,\"{}\"}$quorate$::pg_catalog.text[]) AS answer(c0, c1, c2)";
        assert_eq!(text, expected);
    }
}
