//! The program with the people of one game, under a policy that the game states.
//!
//! The operator's prices hide nearly everything in a small town, and leave an attacker too little to measure. A trial
//! therefore spends up to ρ 0.5 a month, the most that the program accepts. Its bounds follow from what was charged.

use std::collections::BTreeMap;
use std::path::Path;

use privacy::Rho;
use serde_json::Value;
use support::float;

use super::Instance;
use super::policy::parse;
use super::wire::AGREEMENT;
use crate::guarantee::Guarantee;
use crate::noise::LabError;
use crate::number;
use crate::number::whole;
use crate::world::records::{self, AGES, MONTHS, Map, Month, People};

/// The highest cap of a month that a policy may have.
pub(crate) const MOST: f64 = 0.5;

/// An instance with a game's map.
pub(crate) struct Trial {
    pub instance: Instance,
    map: Map,
    period: &'static str,
    homes: usize,
}

/// What a policy allows in a month, each as ρ.
#[derive(Clone, Copy)]
pub(crate) struct Terms {
    pub cap: f64,
    pub reserve: f64,
    /// The price of a question.
    pub price: f64,
}

/// A count of people by home, and by further columns of a view, which is called `v`.
pub(crate) struct Question {
    pub view: &'static str,
    pub condition: String,
    pub by: &'static [&'static str],
}

/// The answers to the questions of one statement.
pub(crate) struct Answers {
    /// By the number of the question, the home's sector and age band, and the further columns.
    people: BTreeMap<Vec<String>, f64>,
    /// What each distinct question was charged, descending.
    pub prices: Vec<f64>,
}

/// A row of a release.
pub(crate) struct Cell {
    pub table: String,
    /// Each dimension that is not `all`, with its label.
    pub labels: BTreeMap<String, String>,
    /// Each published measure.
    pub numbers: BTreeMap<String, f64>,
}

impl Terms {
    /// The highest cap, shared by so many questions.
    pub fn of_questions(questions: usize) -> Self {
        Self { cap: MOST, reserve: MOST, price: (1e6 * MOST / float(questions)).floor() / 1e6 }
    }
}

impl Trial {
    /// An instance without records or products.
    pub fn new(program: &Path, map: Map) -> Result<Self, LabError> {
        Ok(Self { instance: Instance::new(program)?, map, period: "", homes: 0 })
    }

    /// An instance that has loaded one month of these people, and has no products.
    pub fn of(program: &Path, map: Map, terms: Terms, people: &[People]) -> Result<Self, LabError> {
        let mut trial = Self::new(program, map)?;
        trial.adopt(terms, &[])?;
        trial.load(MONTHS[MONTHS.len() - 1], people)?;
        Ok(trial)
    }

    /// Writes the policy, with these products and their files.
    pub fn adopt(&self, terms: Terms, products: &[(&str, String)]) -> Result<(), LabError> {
        let Terms { cap, reserve, price } = terms;
        let mut policy = format!(
            "floor = 50\ndpia = \"laboratory\"\ncaps = {{ rho = \"{cap:.6}\", delta = \"1e-9\" }}\n\
             reserve = {{ rho = \"{reserve:.6}\", delta = \"1e-10\" }}\n\
             questions = {{ rho = \"{price:.6}\", delta = \"1e-12\" }}\n[products]\n"
        );
        for (name, file) in products {
            policy += &format!("{name} = \"{name}.toml\"\n");
            self.instance.write(&format!("policy/{name}.toml"), file)?;
        }
        self.instance.write("policy/policy.toml", &policy)
    }

    /// The program's own files of these products for every month, with prices in proportion that add up to `rho`.
    pub fn templates<'name>(
        &self,
        names: &[&'name str],
        rho: f64,
    ) -> Result<Vec<(&'name str, String)>, LabError> {
        let (mut files, mut sum) = (Vec::new(), 0.0);
        for name in names {
            let mut file = parse(&self.instance.read(&format!("policy/{name}.toml"))?)?;
            file.retain(|key, _| !["every", "starts"].contains(&key));
            reprice(&mut file, &mut |price| {
                sum += price;
                price
            });
            files.push((*name, file));
        }
        let scaled = files.into_iter().map(|(name, mut file)| {
            reprice(&mut file, &mut |price| (1e6 * price * rho / sum).floor() / 1e6);
            (name, file.to_string())
        });
        Ok(scaled.collect())
    }

    /// Gives a partner an agreement that allows it the whole reserve.
    pub fn admit(&self, partner: &str) -> Result<(), LabError> {
        let agreement = format!("{AGREEMENT}products = []\n");
        self.instance.write(&format!("agreements/{partner}.toml"), &agreement)
    }

    /// Loads a month; questions and releases are about it from now on.
    pub fn load(&mut self, month: Month, people: &[People]) -> Result<(), LabError> {
        self.period = month.0;
        self.homes = people.iter().map(|it| it.home + 1).max().unwrap_or(1);
        self.instance.ingest(month.0, &self.map.files(month, people))
    }

    /// Asks questions with equally many columns in one statement; `options` are those of `quorate query`.
    pub fn ask(&self, questions: &[Question], options: &[&str]) -> Result<Answers, LabError> {
        let each = questions.iter().enumerate().map(|(at, it)| it.sql(at, self.homes));
        let sql = each.collect::<Vec<_>>().join(" UNION ALL ");
        let arguments = [&["query", &sql, "--period", self.period], options].concat();
        let answer = self.instance.run(&arguments, "")?;
        let all = |key: &str| answer[key].as_array().into_iter().flatten();
        let columns = all("columns").filter_map(Value::as_str).take_while(|it| *it != "people");
        let columns: Vec<&str> = columns.collect();
        let text = |it: &Value| it.as_str().map_or_else(|| it.to_string(), str::to_owned);
        let cell = |row: &Value| {
            Some((columns.iter().map(|it| text(&row[*it])).collect(), row["people"].as_f64()?))
        };
        let prices = all("questions").map(|it| text(&it["rho"]).parse::<Rho>().map(number::rho));
        let mut prices = prices.collect::<Result<Vec<_>, _>>()?;
        prices.sort_by(|one, other| other.total_cmp(one));
        Ok(Answers { people: all("rows").filter_map(cell).collect(), prices })
    }

    /// Releases the products of the policy, and returns the rows of all of them.
    pub fn release(&self) -> Result<Vec<Cell>, LabError> {
        let made = self.instance.run(&["release", "run", "--all", "--period", self.period], "")?;
        let mut cells = Vec::new();
        for id in made.as_array().into_iter().flatten().filter_map(|it| it["id"].as_str()) {
            let data = self.instance.read(&format!("releases/{id}/data.csv"))?;
            cells.extend(rows(&data).map_err(|it| LabError::Engine(format!("{id}: {it}")))?);
        }
        Ok(cells)
    }
}

impl Question {
    /// The people who visited one of these sites.
    pub fn of_sites<'site>(sites: impl IntoIterator<Item = &'site str>) -> Self {
        Self { view: "visit", condition: format!("v.site IN ({})", list(sites)), by: &[] }
    }

    fn sql(&self, number: usize, homes: usize) -> String {
        let Self { view, condition, by } = self;
        let (mut columns, mut groups, mut condition) =
            (String::new(), String::new(), condition.clone());
        for (at, column) in by.iter().enumerate() {
            columns += &format!(", v.{column} AS key{at}");
            groups += &format!(", v.{column}");
        }
        if !by.is_empty() {
            // Noise is drawn for every cell that the conditions allow, also where nobody lives.
            let sectors = (0..homes).step_by(AGES).map(records::sector);
            condition += &format!(" AND s.sector IN ({})", list(sectors));
        }
        format!(
            "SELECT {number} AS question, s.sector, s.age_band{columns}, COUNT(DISTINCT subscriber_id) AS people \
             FROM {view} v JOIN subscriber s USING (subscriber_id) WHERE {condition} GROUP BY s.sector, s.age_band{groups}"
        )
    }
}

impl Answers {
    /// The people of a home under these further labels, if they are published.
    pub fn get(&self, question: usize, home: usize, labels: &[String]) -> Option<f64> {
        let home = [question.to_string(), records::sector(home), records::age_band(home).into()];
        self.people.get(&[&home, labels].concat()).copied()
    }

    /// What theory allows where the two worlds differ by one person in so many of the questions.
    pub fn guarantee(&self, questions: usize) -> Guarantee {
        Guarantee::of_price(self.prices.iter().take(questions).sum())
    }
}

impl Cell {
    /// Its count of people, if that is published.
    pub fn people(&self) -> Option<f64> {
        self.numbers.get("people").copied()
    }

    /// Whether it has exactly these labels.
    pub fn is(&self, labels: &[(&str, &str)]) -> bool {
        let has = |it: &(&str, &str)| self.labels.get(it.0).is_some_and(|own| own == it.1);
        self.labels.len() == labels.len() && labels.iter().all(has)
    }
}

/// How many people a cell needs to pass its threshold nearly always: the floor, 7.5 σ to the threshold, and 4 σ more.
pub(crate) fn crowd(cells: usize, price: f64) -> u32 {
    let sigma = (float(cells) / (2.0 * price)).sqrt();
    u32::try_from(52 + whole(11.5 * sigma)).unwrap_or(u32::MAX)
}

/// Checks that a game counts, from the exact and the published people of each cell.
///
/// # Errors
/// [`LabError::Engine`] when under half of the cells of 50 people are published, or they are about other people: either
/// would resist every attack.
pub(crate) fn check(cells: impl IntoIterator<Item = (f64, Option<f64>)>) -> Result<(), LabError> {
    let (mut large, mut published, mut near) = (0, 0, 0);
    for (exact, read) in cells.into_iter().filter(|it| it.0 >= 50.0) {
        large += 1;
        published += usize::from(read.is_some());
        near += usize::from(read.is_some_and(|it| (it - exact).abs() < 0.2 * exact));
    }
    if large == 0 || 2 * near < large {
        return Err(LabError::Engine(format!(
            "of {large} cells of 50 people or more, {published} are published and {near} are near their true count: \
             the game would be meaningless"
        )));
    }
    Ok(())
}

/// Labels as a list in SQL.
pub(crate) fn list(labels: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    labels.into_iter().map(|it| format!("'{}'", it.as_ref())).collect::<Vec<_>>().join(", ")
}

/// The rows of a release's `data.csv`: its table, its labels, and its measures from `people` on.
pub(crate) fn rows(data: &str) -> Result<Vec<Cell>, csv::Error> {
    let mut reader = csv::Reader::from_reader(data.as_bytes());
    let names = reader.headers()?.clone();
    let people = names.iter().position(|it| it == "people").unwrap_or_default();
    let cell = |row: csv::StringRecord| {
        let labels = names.iter().zip(&row).take(people).skip(1).filter(|it| it.1 != "all");
        let numbers = names.iter().zip(&row).skip(people);
        Cell {
            table: row.get(0).unwrap_or_default().to_owned(),
            labels: labels.map(|it| (it.0.to_owned(), it.1.to_owned())).collect(),
            numbers: numbers.filter_map(|it| Some((it.0.to_owned(), it.1.parse().ok()?))).collect(),
        }
    };
    reader.records().map(|it| it.map(cell)).collect()
}

/// Changes every price in a product's file.
fn reprice(table: &mut toml::Table, change: &mut dyn FnMut(f64) -> f64) {
    for (key, value) in table.iter_mut() {
        if let Some(price) = value.as_str().filter(|_| key.ends_with("rho")) {
            *value = format!("{:.6}", change(price.parse().unwrap_or_default())).into();
        }
        for inner in value.as_array_mut().into_iter().flatten().filter_map(|it| it.as_table_mut()) {
            reprice(inner, change);
        }
    }
}
