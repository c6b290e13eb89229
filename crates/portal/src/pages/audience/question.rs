//! What no release has, as one statement: its prices, its payment and its stored answer.
//!
//! The service decides and charges as for any statement, so an analyst who writes the same SQL gets the same numbers.

use std::collections::BTreeMap;

use access::Act;
use arrow::array::{Array, AsArray, RecordBatch};
use arrow::compute::cast;
use arrow::datatypes::{DataType, Float64Type};
use error::{Code, Error, Result};
use estimator::Estimate;
use estimator::measure::Unit;
use publication::{Period, Ratio};
use serde_json::{Value, json};
use server::Asker;

use super::menu::{self, Menu};
use super::target::Target;
use super::{Row, floor, released};
use crate::brief::PageContext;
use crate::cells::Cell;
use crate::page::{Answer, Refusal};
use crate::page_request::PageRequest;
use crate::pages::{console, shown};

/// What one `SELECT` counts.
#[derive(Clone, Copy)]
pub enum Part {
    /// The audience's web users.
    Base,
    People,
    /// The same two of everybody, where no release has them.
    AllBase,
    AllPeople,
}

impl Part {
    const fn name(self) -> &'static str {
        match self {
            Self::Base => "base",
            Self::People => "people",
            Self::AllBase => "base of everybody",
            Self::AllPeople => "people of everybody",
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

/// `SELECT`s with the columns `part`, `code` and `people`, and perhaps `minutes` and `visits`.
pub struct Statement {
    /// The first two columns of each, and its text from `FROM` on.
    selects: Vec<[String; 2]>,
    pub has_time: bool,
    /// How many groups its ranking has, to which a forecast's share refers.
    pub groups: Option<u32>,
    audience: Vec<String>,
    /// The condition for the days of the page's release, so that both count the same days.
    pub days: Option<String>,
    is_weighted: bool,
}

/// The published numbers of an answer, by part, code and column.
type Numbers = BTreeMap<String, BTreeMap<String, BTreeMap<&'static str, Ratio>>>;

pub struct Counts {
    /// With their intervals, which say whether a share leaves enough people.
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
    pub fn new(context: &PageContext<'_>, target: &Target) -> Self {
        let release = released::leading(context);
        let month = release
            .map(|it| &it.period)
            .or(context.month.as_ref())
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
            target.conditions().iter().map(|(key, codes)| one_of(key.name(), codes)).collect();
        let mut statement = Self {
            selects: Vec::new(),
            has_time: false,
            groups: None,
            audience,
            days,
            is_weighted: release.is_some_and(shown::is_weighted),
        };
        statement.add(Part::Base, Rows::Total(""), None);
        statement
    }

    /// The statement that counts people, from the expression of each `SELECT`'s code and its text from `FROM` on.
    pub fn of_people(selects: &[[String; 2]], is_weighted: bool) -> Self {
        let select = |[code, rest]: &[String; 2]| {
            [format!("'{}' AS part, {code} AS code", Part::People.name()), rest.clone()]
        };
        Self {
            selects: selects.iter().map(select).collect(),
            has_time: false,
            groups: None,
            audience: Vec::new(),
            days: None,
            is_weighted,
        }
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
        self.selects.push([
            format!("'{}' AS part, {code} AS code", part.name()),
            format!("FROM visit{join}{filter}{groups}"),
        ]);
    }

    fn sql(&self) -> String {
        let time = if self.has_time { ", SUM(minutes) AS minutes, COUNT(*) AS visits" } else { "" };
        let select = |[keys, rest]: &[String; 2]| {
            format!("SELECT {keys}, COUNT(DISTINCT subscriber_id) AS people{time}\n{rest}")
        };
        self.selects.iter().map(select).collect::<Vec<_>>().join("\nUNION ALL\n")
    }

    /// Asks at the accuracy of the form, which charges it and stores the answer.
    pub async fn pay(&self, page_request: &PageRequest) -> Answer<()> {
        let within = Some(page_request.field("within"))
            .filter(|it| !it.is_empty())
            .map(str::parse)
            .transpose()?;
        let asker = Asker { within, weighted: self.is_weighted, ..console::asker(page_request)? };
        page_request.portal.service.answered(&asker, self.sql()).await?;
        Ok(())
    }

    /// The prices, and the answer if it is free. A refusal is part of the page, which still has what is released.
    pub async fn look_up(&self, page_request: &PageRequest) -> Answer<Outcome> {
        if !page_request.login()?.user.role.may(Act::Questions) {
            let offer = match page_request
                .portal
                .service
                .quote_for_analyst(&console::asker(page_request)?, self.sql())
                .await
            {
                Ok((quote, remaining)) => {
                    let prices =
                        if self.has_time { menu::for_sums(&quote.prices) } else { quote.prices };
                    let is_stored = prices.iter().any(|price| price.rho.is_none());
                    json!({ "needs_analyst": true, "suggested": Menu::of(&prices, self.groups).suggested, "budget": remaining.of, "is_stored": is_stored })
                }
                // The analyst is told why.
                Err(_) => json!({ "needs_analyst": true }),
            };
            return Ok(Outcome { offer, counts: None });
        }
        match self.priced(page_request).await {
            Err(Refusal::Page(_, told)) => {
                Ok(Outcome { offer: json!({ "refusal": told }), counts: None })
            }
            outcome => outcome,
        }
    }

    async fn priced(&self, page_request: &PageRequest) -> Answer<Outcome> {
        let (service, asker) = (page_request.portal.service, console::asker(page_request)?);
        let prices = service.quote(&asker, self.sql()).await?.prices;
        // The most accurate comes first.
        let stored = prices.iter().find(|it| it.rho.is_none());
        let mut counts = None;
        if prices.is_empty() || stored.is_some() {
            let within =
                stored.and_then(|it| it.within).map(|it| it.to_string().parse()).transpose()?;
            let plain = Asker { within, ..asker.clone() };
            let printed = Asker { ranges: true, weighted: self.is_weighted, ..plain.clone() };
            counts = Some(Counts {
                customers: self.numbers(page_request, &plain).await?,
                printed: self.numbers(page_request, &printed).await?,
            });
        }
        let remaining = service.reading(&asker, |session, _| session.remaining()).await?;
        let prices = if self.has_time { menu::for_sums(&prices) } else { prices };
        let Menu { prices, suggested } = Menu::of(&prices, self.groups);
        let offer = json!({
            "prices": prices, "suggested": suggested, "groups": self.groups, "has_time": self.has_time, "budget": remaining.of, "sql": self.sql(),
            "purposes": service.agreement(&asker.user).map(|it| it.purposes),
        });
        Ok(Outcome { offer, counts })
    }

    async fn numbers(&self, page_request: &PageRequest, asker: &Asker) -> Answer<Numbers> {
        let mut numbers = Numbers::new();
        for batch in page_request.portal.service.answered(asker, self.sql()).await?.rows {
            let (batch, time) =
                (batch?, ["minutes", "visits"].into_iter().filter(|_| self.has_time));
            time.chain(["people"]).try_for_each(|measure| read(&batch, measure, &mut numbers))?;
        }
        Ok(numbers)
    }
}

fn read(batch: &RecordBatch, measure: &'static str, numbers: &mut Numbers) -> Result<()> {
    let column = |name: &str, kind: &DataType| {
        let own = batch.schema().index_of(name).and_then(|at| cast(batch.column(at), kind));
        own.map_err(|cause| Error::fault_from(Code::F20, cause))
    };
    let texts = |name| column(name, &DataType::Utf8).map(|it| it.as_string::<i32>().clone());
    let amounts = |end| {
        column(&format!("{measure}{end}"), &DataType::Float64)
            .map(|it| it.as_primitive::<Float64Type>().clone())
    };
    let (parts, codes, values, lows, highs) =
        (texts("part")?, texts("code")?, amounts("")?, amounts("_lo")?, amounts("_hi")?);
    for row in (0..batch.num_rows()).filter(|it| values.is_valid(*it) && codes.is_valid(*it)) {
        // A lower bound has no upper end.
        let hi = if highs.is_valid(row) { highs.value(row) } else { f64::INFINITY };
        let number = Ratio { value: values.value(row), lo: lows.value(row), hi };
        numbers
            .entry(parts.value(row).to_owned())
            .or_default()
            .entry(codes.value(row).to_owned())
            .or_default()
            .insert(measure, number);
    }
    Ok(())
}

impl Counts {
    fn estimate(
        &self,
        page_request: &PageRequest,
        part: Part,
        code: &str,
        measure: &str,
    ) -> Option<Estimate> {
        let number = |numbers: &Numbers| numbers.get(part.name())?.get(code)?.get(measure).copied();
        let name = format!("{} {code} {measure}", part.name());
        Some(Estimate::of_question(
            &name,
            number(&self.printed)?,
            number(&self.customers)?,
            floor(page_request),
        ))
    }

    /// The code and the people of each published group.
    pub fn people(&self, page_request: &PageRequest) -> Vec<(&str, Estimate)> {
        let codes = self.printed.get(Part::People.name()).into_iter().flat_map(BTreeMap::keys);
        codes
            .filter_map(|code| {
                Some((code.as_str(), self.estimate(page_request, Part::People, code, "people")?))
            })
            .collect()
    }

    /// A row for each published group of `people`, with its reach in `base`.
    pub fn rows(&self, page_request: &PageRequest, people: Part, base: Part) -> Vec<Row> {
        let estimate = |part, code: &str, measure| self.estimate(page_request, part, code, measure);
        let row = |code: &String| {
            let users = estimate(people, code, "people")?;
            let per_user = |measure| {
                Some(Cell::of(&estimate(people, code, measure)?.over(&users, Unit::Mean)))
            };
            Some(Row {
                people: Some(Cell::of(&users)),
                minutes: per_user("minutes"),
                visits: per_user("visits"),
                ..Row::of(page_request, code)
                    .with_reach(estimate(base, "", "people").map(|all| users.percent_of(&all)))
            })
        };
        self.printed
            .get(people.name())
            .into_iter()
            .flat_map(BTreeMap::keys)
            .filter_map(row)
            .collect()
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
