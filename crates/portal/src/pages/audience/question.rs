//! What no release has, as one statement: its prices, its payment and its stored answer.
//!
//! The service decides and charges as for any statement, so an analyst who writes the same SQL gets the same numbers.

use std::collections::BTreeMap;

use access::Act;
use arrow::array::{Array, AsArray, RecordBatch};
use arrow::compute::cast;
use arrow::datatypes::{DataType, Float64Type};
use error::{Code, Error, Result};
use publication::{Period, Ratio};
use serde_json::{Value, json};
use server::Asker;

use super::target::Target;
use super::{Row, cell, floor, reach, released};
use crate::brief::Shelf;
use crate::page::{Answer, Refusal};
use crate::pages::{console, shown};
use crate::visit::Visit;

/// The accuracy that is suggested is the best that leaves budget for so many questions like it.
const QUESTIONS_LEFT: u64 = 10;

/// What one `SELECT` counts.
#[derive(Clone, Copy)]
pub enum Part {
    /// The audience's web users.
    Base,
    People,
    Minutes,
    Visits,
    /// The first two of everybody, where no release has them.
    AllBase,
    AllPeople,
}

impl Part {
    const fn name(self) -> &'static str {
        match self {
            Self::Base => "base",
            Self::People => "people",
            Self::Minutes => "minutes",
            Self::Visits => "visits",
            Self::AllBase => "base of everybody",
            Self::AllPeople => "people of everybody",
        }
    }

    const fn aggregate(self) -> &'static str {
        match self {
            Self::Minutes => "SUM(minutes)",
            Self::Visits => "COUNT(*)",
            _ => "COUNT(DISTINCT subscriber_id)",
        }
    }
}

/// The rows of a `SELECT`.
#[derive(Clone, Copy)]
pub enum Rows {
    /// A single one with this code.
    Total(&'static str),
    /// One for each value of this column.
    By(&'static str),
}

/// `SELECT`s with the columns `part`, `code` and `n`.
pub struct Statement {
    selects: Vec<String>,
    audience: Vec<String>,
    /// The condition for the days of the page's release, so that both count the same days.
    pub days: Option<String>,
    is_weighted: bool,
}

/// The published numbers of an answer, by part and by code.
type Numbers = BTreeMap<String, BTreeMap<String, Ratio>>;

pub struct Counts {
    /// With their intervals: shares rest on these.
    customers: Numbers,
    /// With their ranges, and of the population if the page's release is.
    printed: Numbers,
}

#[derive(Default)]
pub struct Outcome {
    /// The prices, or why the reader gets none.
    pub offer: Value,
    /// The most accurate answer that is stored.
    pub counts: Option<Counts>,
}

/// The condition that a column has one of some values.
pub fn one_of(column: &str, values: &[&str]) -> String {
    let quoted: Vec<String> =
        values.iter().map(|it| format!("'{}'", it.replace('\'', "''"))).collect();
    format!("{column} IN ({})", quoted.join(", "))
}

impl Statement {
    /// The statement that counts an audience's web users.
    pub fn new(shelf: &Shelf<'_>, target: &Target) -> Self {
        let release = released::leading(shelf);
        let month = release
            .map(|it| &it.period)
            .or(shelf.month.as_ref())
            .and_then(|it| it.parse::<Period>().ok());
        let days = month.map(|month| {
            let loaded = release.and_then(publication::Manifest::days);
            let own = month.days().enumerate().filter(|(at, _)| {
                loaded.as_ref().is_none_or(|it| it.positions().any(|own| own == *at))
            });
            format!(
                "day IN ({})",
                own.map(|(_, day)| format!("DATE '{day}'")).collect::<Vec<_>>().join(", ")
            )
        });
        let audience =
            target.conditions(&[]).iter().map(|(key, codes)| one_of(key.name(), codes)).collect();
        let mut statement = Self {
            selects: Vec::new(),
            audience,
            days,
            is_weighted: release.is_some_and(shown::is_weighted),
        };
        statement.add(Part::Base, Rows::Total(""), None);
        statement
    }

    pub fn add(&mut self, part: Part, rows: Rows, condition: Option<&String>) {
        let audience =
            if matches!(part, Part::AllBase | Part::AllPeople) { &[] } else { &self.audience[..] };
        let join = if audience.is_empty() { "" } else { " JOIN subscriber USING (subscriber_id)" };
        let conditions: Vec<&str> =
            audience.iter().chain(condition).chain(&self.days).map(String::as_str).collect();
        let filter = if conditions.is_empty() {
            String::new()
        } else {
            format!("\nWHERE {}", conditions.join(" AND "))
        };
        let (code, groups) = match rows {
            Rows::Total(code) => (format!("'{code}'"), String::new()),
            Rows::By(column) => (column.to_owned(), format!("\nGROUP BY {column}")),
        };
        let (name, aggregate) = (part.name(), part.aggregate());
        self.selects.push(format!("SELECT '{name}' AS part, {code} AS code, {aggregate} AS n FROM visit{join}{filter}{groups}"));
    }

    fn sql(&self) -> String {
        self.selects.join("\nUNION ALL\n")
    }

    /// Asks at the accuracy of the form, which charges it and stores the answer.
    pub async fn pay(&self, visit: &Visit) -> Answer<()> {
        let within =
            Some(visit.field("within")).filter(|it| !it.is_empty()).map(str::parse).transpose()?;
        let asker = Asker { within, weighted: self.is_weighted, ..console::asker(visit)? };
        visit.portal.service.answered(&asker, self.sql()).await?;
        Ok(())
    }

    /// The prices, and the answer if it is free. A refusal is part of the page, which still has what is released.
    pub async fn look_up(&self, visit: &Visit) -> Answer<Outcome> {
        if !visit.login()?.user.role.may(Act::Questions) {
            return Ok(Outcome { offer: json!({ "needs_analyst": true }), counts: None });
        }
        match self.priced(visit).await {
            Err(Refusal::Told(_, told)) => {
                Ok(Outcome { offer: json!({ "refusal": told }), counts: None })
            }
            outcome => outcome,
        }
    }

    async fn priced(&self, visit: &Visit) -> Answer<Outcome> {
        let (service, asker) = (visit.portal.service, console::asker(visit)?);
        let prices = service.quote(&asker, self.sql()).await?.prices;
        // The most accurate comes first, so whatever precedes a stored answer would improve on it.
        let (better, stored) =
            prices.split_at(prices.iter().position(|it| it.rho.is_none()).unwrap_or(prices.len()));
        let mut counts = None;
        if prices.is_empty() || !stored.is_empty() {
            let within = stored
                .first()
                .and_then(|it| it.within)
                .map(|it| it.to_string().parse())
                .transpose()?;
            let plain = Asker { within, ..asker.clone() };
            let printed = Asker { ranges: true, weighted: self.is_weighted, ..plain.clone() };
            counts = Some(Counts {
                customers: self.numbers(visit, &plain).await?,
                printed: self.numbers(visit, &printed).await?,
            });
        }
        let remaining = service.reading(&asker, |session, _| session.remaining()).await?;
        let affordable: Vec<_> = better.iter().filter(|it| it.times != Some(0)).collect();
        let suggested =
            affordable.iter().find(|it| it.times >= Some(QUESTIONS_LEFT)).or(affordable.last());
        let offer = json!({
            "prices": affordable, "suggested": suggested, "stored": stored.first(), "budget": remaining.of, "sql": self.sql(),
            "purposes": service.agreement(&asker.user).map(|it| it.purposes),
        });
        Ok(Outcome { offer, counts })
    }

    async fn numbers(&self, visit: &Visit, asker: &Asker) -> Answer<Numbers> {
        let mut numbers = Numbers::new();
        for batch in visit.portal.service.answered(asker, self.sql()).await?.rows {
            read(&batch?, &mut numbers)?;
        }
        Ok(numbers)
    }
}

fn read(batch: &RecordBatch, numbers: &mut Numbers) -> Result<()> {
    let column = |name: &str, kind: &DataType| {
        let own = batch.schema().index_of(name).and_then(|at| cast(batch.column(at), kind));
        own.map_err(|cause| Error::fault_from(Code::F20, cause))
    };
    let texts = |name| column(name, &DataType::Utf8).map(|it| it.as_string::<i32>().clone());
    let amounts =
        |name| column(name, &DataType::Float64).map(|it| it.as_primitive::<Float64Type>().clone());
    let (parts, codes, values, lows, highs) =
        (texts("part")?, texts("code")?, amounts("n")?, amounts("n_lo")?, amounts("n_hi")?);
    for row in (0..batch.num_rows()).filter(|it| values.is_valid(*it) && codes.is_valid(*it)) {
        // A lower bound has no upper end.
        let hi = if highs.is_valid(row) { highs.value(row) } else { f64::INFINITY };
        let number = Ratio { value: values.value(row), lo: lows.value(row), hi };
        numbers
            .entry(parts.value(row).to_owned())
            .or_default()
            .insert(codes.value(row).to_owned(), number);
    }
    Ok(())
}

impl Counts {
    /// A row for each published group of `people`, with its reach in `base`.
    pub fn rows(&self, visit: &Visit, people: Part, base: Part) -> Vec<Row> {
        let number = |part: Part, code: &str| self.customers.get(part.name())?.get(code).copied();
        let row = |(code, printed): (&String, &Ratio)| {
            let users = number(people, code)?;
            let per_user = |part| number(part, code)?.over(users).map(cell);
            Some(Row {
                people: Some(cell(*printed)),
                reach: number(base, "").and_then(|all| reach(users, all, floor(visit))),
                minutes: per_user(Part::Minutes),
                visits: per_user(Part::Visits),
                ..Row::of(visit, code)
            })
        };
        self.printed.get(people.name()).into_iter().flatten().filter_map(row).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quote_in_an_operators_category_stays_in_its_text() {
        assert_eq!(
            one_of("category", &["Children's", "News"]),
            "category IN ('Children''s', 'News')"
        );
    }
}
