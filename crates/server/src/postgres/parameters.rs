//! Bound parameters: their types, and how they are written into a statement.

use std::sync::Arc;

use arrow::array::{ArrayRef, Date32Array, StringArray, TimestampMicrosecondArray};
use arrow::compute::cast;
use arrow::datatypes::{DataType, TimeUnit};
use arrow_pg::datatypes::df::deserialize_parameters_with_server_types;
use datafusion::common::utils::SingleRowListArrayBuilder;
use datafusion::common::{ParamValues, ScalarValue};
use pgwire::api::Type;
use pgwire::api::portal::Portal;
use pgwire::api::results::FieldFormat;
use pgwire::api::stmt::StoredStatement;
use pgwire::error::PgWireResult;
use postgres_protocol::types;
use query::elements;
use tokio_postgres::fallible_iterator::FallibleIterator;

/// 10,957 days: from 1970 to 2000, PostgreSQL's epoch.
const EPOCH: i32 = 10_957;

/// The values of `$1`, `$2` and so on.
#[derive(Clone, Debug, Default)]
pub struct Values(pub Vec<ScalarValue>);

impl Values {
    /// None.
    pub const fn none() -> Self {
        Self(Vec::new())
    }

    /// Those that a client bound.
    ///
    /// # Errors
    /// Bytes that are invalid for the type.
    pub fn of<S: Clone>(portal: &Portal<S>, types: &[Type]) -> PgWireResult<Self> {
        // Text lists come in every style that PostgreSQL accepts, and are parsed here; so are lists of days and times.
        let lists: Vec<Option<ScalarValue>> = (0..portal.parameters.len())
            .map(|at| {
                let of = portal.statement.parameter_types.get(at).cloned().flatten();
                let of = of.or_else(|| types.get(at).cloned())?;
                let Some(bytes) = portal.parameters.get(at)?.as_ref() else {
                    return is_of_times(&of).then_some(ScalarValue::Null);
                };
                match portal.parameter_format.format_for(at) {
                    _ if !of.name().starts_with('_') => None,
                    FieldFormat::Text => list(std::str::from_utf8(bytes).ok()?, &of),
                    FieldFormat::Binary => times(bytes, &of),
                }
            })
            .collect();
        let mut others = Portal::<()>::default();
        let mut given = portal.statement.parameter_types.clone();
        // The library does not see the values that are already parsed.
        for (of, _) in given.iter_mut().zip(&lists).filter(|it| it.1.is_some()) {
            *of = Some(Type::TEXT);
        }
        others.statement = Arc::new(StoredStatement::new(String::new(), (), given));
        others.parameter_format = portal.parameter_format.clone();
        others.parameters.clone_from(&portal.parameters);
        for (bytes, _) in others.parameters.iter_mut().zip(&lists).filter(|it| it.1.is_some()) {
            *bytes = None;
        }
        let of = |(of, list): (_, &Option<_>)| Some(if list.is_some() { &Type::TEXT } else { of });
        let types: Vec<Option<&Type>> = types.iter().zip(&lists).map(of).collect();
        let values = deserialize_parameters_with_server_types(&others, &[], &types)?;
        let values: Vec<ScalarValue> = match values {
            ParamValues::List(values) => values.into_iter().map(|it| it.value).collect(),
            ParamValues::Map(values) => values.into_values().map(|it| it.value).collect(),
        };
        Ok(Self(values.into_iter().zip(lists).map(|(value, list)| list.unwrap_or(value)).collect()))
    }
}

/// A list in PostgreSQL's text, of one dimension: `{a, "b,c", NULL}`.
fn list(text: &str, of: &Type) -> Option<ScalarValue> {
    let elements = elements(text)?;
    let kind = match *of {
        Type::DATE_ARRAY => DataType::Date32,
        Type::TIMESTAMP_ARRAY | Type::TIMESTAMPTZ_ARRAY => {
            DataType::Timestamp(TimeUnit::Microsecond, None)
        }
        Type::INT2_ARRAY | Type::INT4_ARRAY | Type::INT8_ARRAY | Type::OID_ARRAY => DataType::Int64,
        Type::FLOAT4_ARRAY | Type::FLOAT8_ARRAY => DataType::Float64,
        Type::BOOL_ARRAY => DataType::Boolean,
        _ => DataType::Utf8,
    };
    Some(as_list(cast(&StringArray::from(elements), &kind).ok()?))
}

/// A list of days or times in PostgreSQL's binary form.
fn times(bytes: &[u8], of: &Type) -> Option<ScalarValue> {
    let array = types::array_from_sql(bytes).ok()?;
    let mut values = array.values();
    Some(as_list(match *of {
        Type::DATE_ARRAY => {
            let mut days = Vec::new();
            while let Some(value) = values.next().ok()? {
                let day = value.map(types::date_from_sql).transpose().ok()?;
                days.push(day.map(|it| it.saturating_add(EPOCH)));
            }
            Arc::new(Date32Array::from(days))
        }
        Type::TIMESTAMP_ARRAY | Type::TIMESTAMPTZ_ARRAY => {
            let epoch = i64::from(EPOCH) * 86_400_000_000;
            let mut times = Vec::new();
            while let Some(value) = values.next().ok()? {
                let time = value.map(types::timestamp_from_sql).transpose().ok()?;
                times.push(time.map(|it| it.saturating_add(epoch)));
            }
            Arc::new(TimestampMicrosecondArray::from(times))
        }
        _ => return None,
    }))
}

fn is_of_times(of: &Type) -> bool {
    [Type::DATE_ARRAY, Type::TIMESTAMP_ARRAY, Type::TIMESTAMPTZ_ARRAY].contains(of)
}

fn as_list(elements: ArrayRef) -> ScalarValue {
    ScalarValue::List(Arc::new(SingleRowListArrayBuilder::new(elements).build_list_array()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::literal::written;

    #[test]
    fn lists_are_read_in_every_style() {
        let check = |text: &str, of: &Type, literal: &str| {
            assert_eq!(list(text, of).and_then(|it| written(&it)).unwrap(), literal, "{text}");
        };
        check(r#"{"p", "f" ,r}"#, &Type::TEXT_ARRAY, "ARRAY['p', 'f', 'r']");
        check(
            r#"{"a,b", "c\"d", NULL, "null"}"#,
            &Type::TEXT_ARRAY,
            r#"ARRAY['a,b', 'c"d', NULL, 'null']"#,
        );
        check("{1, 2}", &Type::INT8_ARRAY, "ARRAY[1, 2]");
        check("{}", &Type::TEXT_ARRAY, "'{}'");
        check("{2026-10-05}", &Type::DATE_ARRAY, "ARRAY[DATE '2026-10-05']");
        assert_eq!(list("p, f", &Type::TEXT_ARRAY), None);
        let mut days = Vec::new();
        for part in [1, 0, 1082, 1, 1, 4, 9774_i32] {
            days.extend(part.to_be_bytes());
        }
        let days = times(&days, &Type::DATE_ARRAY).unwrap();
        assert_eq!(written(&days).unwrap(), "ARRAY[DATE '2026-10-05']");
    }
}
