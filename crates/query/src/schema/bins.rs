//! Bins as SQL values: text, integers and days from the public lists, and NULL for unknown.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use arrow::array::{ArrayRef, new_null_array};
use arrow::compute::cast;
use arrow::datatypes::DataType;
use datafusion::common::ScalarValue;
use error::Code;
use jiff::civil::Date;
use publication::Period;
use publication::amounts::{LENGTH, LENGTH_MAX, TOTAL, TOTAL_MAX};
use publication::dimension::{Codes, Dimension, UNKNOWN};
use reference::{Geography, Level, SiteList};

use super::dates::EPOCH;
use super::view::{Attribute, ColumnSpec, Meaning};
use crate::error::{Error, Result};
use crate::schema::dim_area::{Placed, places};

/// The bins that each dimension is restricted to, by label.
pub type Filters = BTreeMap<Dimension, BTreeSet<String>>;

/// A column whose value follows from the bin of a dimension: the bin itself, or an attribute that a public list has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Coded {
    pub dimension: Dimension,
    pub attribute: Option<Attribute>,
}

impl Coded {
    pub const fn plain(dimension: Dimension) -> Self {
        Self { dimension, attribute: None }
    }

    pub const fn data_type(self) -> DataType {
        if self.is_amount() { DataType::Int64 } else { Meaning::Bin(self.dimension).data_type() }
    }

    /// Whether it is the length of a row or the total of a person, by which no table can be (`analyse/amounts.rs`).
    pub const fn is_amount(self) -> bool {
        matches!(self.dimension, LENGTH | TOTAL)
    }
}

/// A value of a column of bins.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    /// NULL: not known, or outside the coverage.
    Unknown,
    /// Text.
    Text(String),
    /// A whole number.
    Number(i64),
    /// A civil day.
    Day(Date),
}

impl fmt::Display for Value {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown => out.write_str("NULL"),
            Self::Text(text) => write!(out, "'{text}'"),
            Self::Number(number) => write!(out, "{number}"),
            Self::Day(day) => write!(out, "DATE '{day}'"),
        }
    }
}

impl From<Value> for ScalarValue {
    fn from(value: Value) -> Self {
        match value {
            Value::Unknown => Self::Null,
            Value::Text(text) => text.into(),
            Value::Number(number) => number.into(),
            Value::Day(day) => Self::Date32(day.since(EPOCH).ok().map(|it| it.get_days())),
        }
    }
}

/// A column of a type, from values of one type and NULLs of any.
///
/// # Errors
/// A fault when the types do not fit.
pub fn array(values: Vec<ScalarValue>, data_type: &DataType) -> Result<ArrayRef> {
    let Some(own) = values.iter().find(|it| !it.is_null()).map(ScalarValue::data_type) else {
        return Ok(new_null_array(data_type, values.len()));
    };
    let column = ScalarValue::try_from(&own).and_then(|null| {
        let values = values.into_iter().map(|it| if it.is_null() { null.clone() } else { it });
        Ok(cast(&ScalarValue::iter_to_array(values)?, data_type)?)
    });
    column.map_err(|cause| Error::fault_from(Code::F03, cause))
}

/// The bins of a column: the label of each in its code list, and its value in SQL.
#[derive(Clone, Debug)]
pub struct Bins {
    /// The dimension.
    pub dimension: Dimension,
    /// Label and value, in list order.
    pub all: Vec<(String, Value)>,
}

/// The public lists that statements are checked against, for all months in the vault.
#[derive(Clone, Debug)]
pub struct Lists {
    /// Code lists for questions.
    pub codes: Codes,
    /// The months in the vault, ascending.
    pub held: Vec<Period>,
    /// All places, starting with those where people are observed.
    pub places: Arc<[Placed]>,
    /// The common name for the places of each level.
    pub words: BTreeMap<Level, &'static str>,
    /// The attributes of each key value, in list order.
    facts: BTreeMap<Attribute, Vec<Option<String>>>,
    /// The same as columns, and the keys of places; each statement has tables of them.
    columns: BTreeMap<Option<Attribute>, ArrayRef>,
}

impl Lists {
    /// The lists of an operator.
    #[must_use]
    pub fn new(
        geography: &Geography,
        sites: &SiteList,
        coverage: &[String],
        held: Vec<Period>,
    ) -> Self {
        let period = held.last().copied().unwrap_or_else(|| Period::of(EPOCH));
        let codes = Codes::new(geography, sites, coverage).for_questions(period);
        let places = places(geography, &codes);
        let of = |fact: fn(&Placed) -> Option<String>| places.iter().map(fact).collect();
        // The site list contains the sites that are not sensitive, in order.
        let open = || (0..).zip(&sites.sites).filter(|it| !it.1.sensitive);
        let code = |category: &String| sites.iab_code(category).map(str::to_owned);
        let iab_codes: BTreeMap<_, _> = sites.categories.iter().map(|it| (it, code(it))).collect();
        let facts = BTreeMap::from([
            (
                Attribute::Level,
                places
                    .iter()
                    .map(|it| Some(geography.levels().name(it.level).to_owned()))
                    .collect(),
            ),
            (Attribute::Name, of(|it| Some(it.name.clone()))),
            (Attribute::Parent, of(|it| it.parent.clone())),
            (Attribute::Region, of(|it| it.region.clone())),
            (Attribute::Category, open().map(|it| Some(it.1.category.clone())).collect()),
            (Attribute::IabCode, open().map(|it| iab_codes.get(&it.1.category)?.clone()).collect()),
            (Attribute::Brands, open().map(|it| Some(sites.brand_history(it.0))).collect()),
        ]);
        let words = Level::ALL.into_iter().map(|it| (it, geography.word(it))).collect();
        let column = |it: &Vec<Option<String>>| -> ArrayRef {
            Arc::new(arrow::array::StringArray::from_iter(it))
        };
        let keys = (None, column(&of(|it| Some(it.code.clone()))));
        let columns = facts.iter().map(|it| (Some(*it.0), column(it.1))).chain([keys]).collect();
        Self { codes, held, places: places.into(), words, facts, columns }
    }

    /// A column of the public list of sites or of places: an attribute, or else the keys.
    #[must_use]
    pub fn column(&self, key: Dimension, attribute: Option<Attribute>) -> ArrayRef {
        match (key, attribute) {
            (Dimension::Site, None) => {
                Arc::new(arrow::array::StringArray::from_iter_values(self.keys(key)))
            }
            _ => Arc::clone(&self.columns[&attribute]),
        }
    }

    /// The value of an attribute for each key value, in list order.
    #[must_use]
    pub fn facts(&self, attribute: Attribute) -> &[Option<String>] {
        self.facts.get(&attribute).map_or(&[], Vec::as_slice)
    }

    /// The bins of a column; for an attribute, the bins of its key with the attribute as their value.
    #[must_use]
    pub fn of(&self, column: Coded) -> Bins {
        let labels = self.labels(column.dimension, &Filters::new());
        let values = self.values(column, labels.iter());
        Bins { dimension: column.dimension, all: labels.into_iter().zip(values).collect() }
    }

    /// The labels of a dimension that `filters` leave, in list order; the days cover every month in the vault.
    #[must_use]
    pub fn labels(&self, dimension: Dimension, filters: &Filters) -> Vec<String> {
        let mut all: Vec<String> = match dimension {
            Dimension::Day => {
                self.held.iter().flat_map(|it| it.days()).map(|it| it.to_string()).collect()
            }
            LENGTH => (1..=LENGTH_MAX).map(|it| it.to_string()).collect(),
            TOTAL => (1..=TOTAL_MAX).map(|it| it.to_string()).collect(),
            _ => self.codes.list(dimension).labels().to_vec(),
        };
        if let Some(bins) = filters.get(&dimension) {
            all.retain(|it| bins.contains(it));
        }
        all
    }

    /// The values that a column has for these bins.
    pub fn values<'all>(
        &self,
        column: Coded,
        labels: impl Iterator<Item = &'all String>,
    ) -> Vec<Value> {
        let Some(attribute) = column.attribute else {
            return labels.map(|it| value(column.dimension, it)).collect();
        };
        let facts: BTreeMap<&String, _> =
            self.keys(attribute.key()).into_iter().zip(self.facts(attribute)).collect();
        let fact = |it| facts.get(it).copied()?.clone();
        labels.map(|it| fact(it).map_or(Value::Unknown, Value::Text)).collect()
    }

    /// The keys of the public list of sites, or of that of places.
    #[must_use]
    pub fn keys(&self, dimension: Dimension) -> Vec<&String> {
        match dimension {
            Dimension::Site => self.codes.list(dimension).labels().iter().collect(),
            _ => self.places.iter().map(|it| &it.code).collect(),
        }
    }

    /// Describes a column in the operator's words for places, with one of its bins as an example.
    #[must_use]
    pub fn describe(&self, column: &ColumnSpec) -> String {
        let Meaning::Bin(dimension) = column.meaning else { return column.summary.to_owned() };
        let level = match dimension.level() {
            Some(level) => level,
            None if dimension == Dimension::Day => {
                let first = self.held.last().map(|it| Value::Day(it.first_day()));
                let example = first.map_or_default(|it| format!(", e.g. {it}"));
                return format!("{}{example}", column.summary);
            }
            None if column.summary.ends_with(':') => {
                let bins = self.codes.list(dimension).labels().iter().filter(|it| *it != UNKNOWN);
                let bins: Vec<&str> = bins.map(String::as_str).collect();
                return format!("{} {}", column.summary, bins.join(", "));
            }
            None => return column.summary.to_owned(),
        };
        let word = self.words.get(&level).copied().unwrap_or_else(|| level.name());
        let labels = self.codes.list(dimension).labels();
        match labels.iter().find(|it| *it != UNKNOWN).map(|it| value(dimension, it)) {
            Some(example) if labels.iter().rev().any(|it| it == UNKNOWN) => {
                format!("{word} {}, e.g. {example}; NULL if unknown", column.summary)
            }
            Some(example) => format!("{word} {}, e.g. {example}", column.summary),
            None => format!("{word} {}; your list of zones has none", column.summary),
        }
    }

    /// The bins of a dimension; the days cover every month in the vault.
    #[must_use]
    pub fn bins(&self, dimension: Dimension) -> Bins {
        self.of(Coded::plain(dimension))
    }
}

/// The SQL value of a label.
#[must_use]
pub fn value(dimension: Dimension, label: &str) -> Value {
    match dimension {
        _ if label == UNKNOWN => Value::Unknown,
        Dimension::Hour | LENGTH | TOTAL => label.parse().map_or(Value::Unknown, Value::Number),
        Dimension::Day => label.parse().map_or(Value::Unknown, Value::Day),
        _ => Value::Text(label.to_owned()),
    }
}
