//! What is asked of the estimator.

mod fields;

use std::fmt;

use error::{Code, Error, Result};
use jiff::civil::Date;
use publication::Period;
use publication::dimension::Dimension;
use serde::Serialize;

pub use self::fields::far_end_of;
use crate::measure::{Formula, Measure, OverDays, RESIDENTS};
use crate::published::Basis;

/// A measure of some places or sites in a period.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Request {
    /// What is estimated.
    pub measure: &'static Measure,
    /// Of which days.
    pub when: When,
    /// What it is confined to. Several labels of a key are added up, unless the key is a breakdown too.
    pub filters: Vec<Filter>,
    /// The breakdowns.
    pub by: Vec<Dimension>,
    /// Counts, shares or indexes.
    pub form: Form,
    /// What each estimate is compared with.
    pub against: Option<Against>,
    /// Whom it counts.
    pub basis: Basis,
}

/// A period.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum When {
    /// The newest month that has the figures.
    #[default]
    Newest,
    /// The same up to a month.
    UpTo(Period),
    /// The measured days of a month.
    Month(Period),
    /// Some dates, ascending. They may lie in several months.
    Days(Vec<Date>),
}

/// The labels that a key must have one of.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Filter {
    /// The key.
    pub key: Dimension,
    /// Its labels, each once.
    pub labels: Vec<String>,
}

/// What is said of a measure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Form {
    /// The measure itself.
    #[default]
    Count,
    /// The percentage that each label of the last breakdown has of them all.
    Share,
    /// The share of an age, gender or home, over its share among everybody.
    Index,
    /// For each 100 adults who live in the homes that are named, or else in the place.
    PerResident,
}

/// The other side of a comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Against {
    /// The last month before that has figures; for days, the same days of the week before.
    Before,
    /// The same month, or the same days of the week, a year earlier.
    YearBefore,
    /// Any period.
    When(When),
    /// Another place or site, in the same period.
    Subject(Filter),
}

impl Filter {
    /// Of a key.
    #[must_use]
    pub fn new(key: Dimension, labels: impl IntoIterator<Item = impl Into<String>>) -> Self {
        let mut labels: Vec<String> = labels.into_iter().map(Into::into).collect();
        labels.sort();
        labels.dedup();
        Self { key, labels }
    }
}

impl Request {
    /// The newest total of a measure.
    #[must_use]
    pub fn new(measure: &'static Measure) -> Self {
        Self {
            measure,
            when: When::Newest,
            filters: Vec::new(),
            by: Vec::new(),
            form: Form::Count,
            against: None,
            basis: Basis::Adults,
        }
    }

    /// The same of another measure.
    #[must_use]
    pub fn of(self, measure: &'static Measure) -> Self {
        Self { measure, ..self }
    }

    /// The same in a period.
    #[must_use]
    pub fn during(self, when: When) -> Self {
        Self { when, ..self }
    }

    /// The same for some labels of a key, in the place of any others of that key.
    #[must_use]
    pub fn only(
        mut self,
        key: Dimension,
        labels: impl IntoIterator<Item = impl Into<String>>,
    ) -> Self {
        self.filters.retain(|filter| filter.key != key);
        self.filters.push(Filter::new(key, labels));
        self
    }

    /// The same with a further breakdown.
    #[must_use]
    pub fn by(mut self, key: Dimension) -> Self {
        self.by.extend((!self.by.contains(&key)).then_some(key));
        self
    }

    /// The same in another form.
    #[must_use]
    pub fn in_form(self, form: Form) -> Self {
        Self { form, ..self }
    }

    /// The same with a comparison.
    #[must_use]
    pub fn against(self, against: Against) -> Self {
        Self { against: Some(against), ..self }
    }

    /// The counts of the same, without the filters and breakdowns of some keys, and without a comparison.
    #[must_use]
    pub fn without(&self, is_dropped: impl Fn(Dimension) -> bool) -> Self {
        let mut request = Self { form: Form::Count, against: None, ..self.clone() };
        request.filters.retain(|filter| !is_dropped(filter.key));
        request.by.retain(|key| !is_dropped(*key));
        request
    }

    /// The products that its figures may come from. A reader of just these gets the figures of a reader of all.
    #[must_use]
    pub fn products(&self) -> Vec<&'static str> {
        let mut products = self.measure.products();
        if self.form == Form::PerResident {
            products.extend(RESIDENTS.products());
            products.sort_unstable();
            products.dedup();
        }
        products
    }

    /// The keys of its breakdowns and filters.
    pub(crate) fn keys(&self) -> impl Iterator<Item = Dimension> {
        let filtered =
            self.filters.iter().map(|filter| filter.key).filter(|key| !self.by.contains(key));
        self.by.iter().copied().chain(filtered)
    }

    /// The key whose residents divide a rate: the home where there is one, and else the first place.
    pub(crate) fn key_of_residents(&self) -> Option<Dimension> {
        let places = || self.keys().filter(|key| key.level().is_some());
        let key = places().find(|key| key.is_home());
        key.or_else(|| places().find(|key| self.measure.subjects.contains(key)))
            .or_else(|| places().next())
            .filter(|_| *self.measure != crate::measure::RESIDENTS)
    }

    pub(crate) fn labels_of(&self, key: Dimension) -> Option<&[String]> {
        self.filters
            .iter()
            .find(|filter| are_alike(filter.key, key))
            .map(|filter| &filter.labels[..])
    }

    /// Refuses what no table could answer rightly.
    ///
    /// # Errors
    /// `I52`, with what could be asked instead.
    pub fn check(&self) -> Result<()> {
        let (name, counted) = (self.measure.name, self.measure.counted());
        let summed = self
            .filters
            .iter()
            .filter(|filter| filter.labels.len() > 1 && !self.by.contains(&filter.key));
        if let Some(key) = summed
            .map(|filter| filter.key)
            .find(|key| !counted.adds_over(*key))
            .map(Dimension::name)
        {
            let what = format!(
                "`{name}` cannot be added over `{key}`, since one person may count in several"
            );
            return Err(refusal(what).remedy(format!("name one, or add `{key}` as a breakdown")));
        }
        let has_several_days = matches!(&self.when, When::Days(days) if days.len() > 1);
        if has_several_days
            && counted.over_days == OverDays::Distinct
            && !self.by.contains(&Dimension::Day)
        {
            let what = format!("`{name}` counts different people, who cannot be added over days");
            return Err(refusal(what)
                .remedy("ask for a month, add `day` as a breakdown, or ask for `visits` or `web_visits`; a charged question in SQL counts the people of any days"));
        }
        let is_counted = matches!(self.measure.formula, Formula::Counted(_));
        let divides =
            self.by.last().is_some_and(|key| counted.parts.contains(key) || key.is_second_site());
        if self.form == Form::Share && !(is_counted && divides) {
            let parts: Vec<&str> =
                counted.parts.iter().filter(|_| is_counted).map(|key| key.name()).collect();
            let error =
                refusal(format!("a share of `{name}` needs a last breakdown that divides it"));
            return Err(error.allowed(if parts.is_empty() {
                "none".to_owned()
            } else {
                parts.join(", ")
            }));
        }
        if self.form == Form::PerResident && !(is_counted && self.key_of_residents().is_some()) {
            return Err(refusal(format!("`{name}` has no rate for each resident here"))
                .allowed("a count by or for a home, a district or a local authority"));
        }
        let has_group = self.keys().any(Dimension::partitions_people);
        if self.form == Form::Index && !(is_counted && has_group && !counted.index_bases.is_empty())
        {
            return Err(refusal(format!("`{name}` has no index here")).allowed(
                "`audience`, `visitors` and `people`, by or for an age, a gender or a home",
            ));
        }
        Ok(())
    }
}

/// Whether a table with one key answers a request for the other.
pub(crate) fn are_alike(first: Dimension, second: Dimension) -> bool {
    first.stored() == second.stored()
}

/// A request that cannot be answered.
pub(crate) fn refusal(what: impl Into<String>) -> Error {
    Error::input(Code::I52, what)
}

impl fmt::Display for When {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Newest => out.write_str("the newest month"),
            Self::UpTo(month) => write!(out, "any month up to {month}"),
            Self::Month(month) => write!(out, "{month}"),
            Self::Days(days) => match &days[..] {
                [first, .., last] => write!(out, "{first}..{last}"),
                _ => days.iter().try_for_each(|day| write!(out, "{day}")),
            },
        }
    }
}
