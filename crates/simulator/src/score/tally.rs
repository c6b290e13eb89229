//! The true cells of one table: facts about people, grouped by the table's columns.
//!
//! A person with two stays in HX1 and one in HX2 gives three facts. In a table by `present_in`, they add one person and
//! two `rows` to HX1, and one of each to HX2. A column or a measure that the facts lack leaves the figure without a truth.

use std::collections::BTreeMap;
use std::rc::Rc;

use hashbrown::HashMap;
use reference::Gender;

use super::bands::DAYPART_BY_HOUR;
use super::pools::TablePools;
use super::release::{Figure, LABEL_END, PEOPLE, Table};
use super::town::Zones;
use crate::day::Day;
use crate::diary::Diary;

/// The measure that counts a person once a day, and is then divided by the days.
const AVERAGE_DAY: &str = "average_day";

/// Something that a person did or is, such as a stay, a trip or a visit to a site.
#[derive(Clone, Copy, Default)]
pub(super) struct Fact<'own> {
    /// Gives the columns `day`, `day_type` and `day_of_week`, and the measure `average_day`.
    pub day: Option<u16>,
    /// Gives the columns `hour` and `daypart`.
    pub hour: Option<u8>,
    /// Further columns, each with its label.
    pub labels: &'own [(&'static str, &'own str)],
    /// Measures, each with what this fact adds to it.
    pub sums: &'own [(&'static str, f64)],
}

/// The person whose facts are counted.
pub(super) struct Member<'own> {
    number: u32,
    /// The columns of the customer record, each with its label.
    labels: Vec<(&'static str, &'own str)>,
    weight: Amount,
}

/// A true value among the counted customers, and among all adults.
#[derive(Clone, Copy, Default)]
struct Amount {
    customers: f64,
    adults: f64,
}

impl<'own> Member<'own> {
    /// A customer who is not counted, for lack of consent, still stands for adults.
    pub fn customer(number: u32, diary: &Diary, home: &'own Zones, is_counted: bool) -> Self {
        let gender_plus = match diary.gender {
            Gender::F => "F+",
            Gender::M => "M+",
            // The program's coin is secret, so these few people take turns.
            Gender::X => ["F+", "M+"][usize::from(number.is_multiple_of(2))],
        };
        let labels = vec![
            ("gender", diary.gender.code()),
            ("gender_plus", gender_plus),
            ("age_band", diary.age_band.label()),
            ("sector", home.sector.as_str()),
            ("district", home.district.as_str()),
            ("lad", home.lad.as_str()),
            ("area", home.area.as_str()),
            ("region", home.region.as_str()),
        ];
        Self {
            number,
            labels,
            weight: Amount { customers: is_counted.into(), adults: diary.adults },
        }
    }

    pub const fn foreigner(number: u32) -> Self {
        Self { number, labels: Vec::new(), weight: Amount { customers: 1.0, adults: 0.0 } }
    }
}

pub(super) struct Tally {
    columns: Vec<String>,
    measures: Vec<String>,
    /// For each measure, whether a fact lacked it.
    lacks_measure: Vec<bool>,
    /// The position of a column that a fact lacked.
    unknown_column: Option<usize>,
    dates: Vec<String>,
    day_types: Vec<&'static str>,
    days_of_week: Vec<String>,
    hours: Vec<String>,
    cells: HashMap<String, TrueCell>,
    /// Room for the key of the fact at hand.
    key: String,
    pools: Option<Rc<TablePools>>,
}

#[derive(Default)]
struct TrueCell {
    /// People come one after another, so the last one is enough to count each once.
    last_member: Option<u32>,
    /// The days on which that person was counted here, as bits.
    days_of_member: u32,
    /// One for each measure.
    amounts: Vec<Amount>,
}

impl Tally {
    pub fn new(table: &Table, days: &[Day]) -> Self {
        Self {
            columns: table.columns.clone(),
            measures: table.measures.clone(),
            lacks_measure: vec![false; table.measures.len()],
            unknown_column: None,
            dates: days.iter().map(|day| day.date.to_string()).collect(),
            day_types: days
                .iter()
                .map(|day| if day.weekend { "weekend" } else { "weekday" })
                .collect(),
            days_of_week: days
                .iter()
                .map(|day| day.date.weekday().to_monday_one_offset().to_string())
                .collect(),
            hours: (0..24).map(|hour| hour.to_string()).collect(),
            cells: HashMap::new(),
            key: String::new(),
            pools: table.pools.clone().map(Rc::new),
        }
    }

    pub const fn counter<'own>(&'own mut self, member: &'own Member<'own>) -> Counter<'own> {
        Counter { tally: self, member, rows_are_people: false }
    }

    pub fn is_by_home(&self) -> bool {
        self.columns.iter().any(|column| {
            ["sector", "district", "lad", "area", "region"].contains(&column.as_str())
        })
    }

    pub fn unknown_column(&self) -> Option<&String> {
        self.columns.get(self.unknown_column?)
    }

    /// The true value of each cell that has anybody; none if the facts lack the measure.
    pub fn truth_of(&self, figure: &Figure) -> Option<BTreeMap<&str, f64>> {
        let at = self.measures.iter().position(|measure| *measure == figure.measure)?;
        let values = self.cells.iter().map(|(key, cell)| {
            let Amount { customers, adults } = cell.amounts[at];
            let days = if figure.measure == AVERAGE_DAY { self.days_of(key) } else { 1.0 };
            (key.as_str(), if figure.is_population { adults } else { customers } / days)
        });
        (!self.lacks_measure[at]).then(|| values.collect())
    }

    /// The days over which a cell is averaged: those of its type or its day of the week, or all.
    fn days_of(&self, key: &str) -> f64 {
        let [kind, day_of_week] = ["day_type", "day_of_week"].map(|name| {
            key.split(LABEL_END).nth(self.columns.iter().position(|column| column == name)?)
        });
        let is_averaged = |day: &(&&str, &String)| {
            kind.is_none_or(|kind| kind == *day.0) && day_of_week.is_none_or(|label| label == day.1)
        };
        self.day_types.iter().zip(&self.days_of_week).filter(is_averaged).map(|_| 1.0).sum()
    }
}

/// Takes the facts of one person for one table.
pub(super) struct Counter<'own> {
    tally: &'own mut Tally,
    member: &'own Member<'own>,
    rows_are_people: bool,
}

impl Counter<'_> {
    /// Whether the table has a column or a measure.
    pub fn has(&self, name: &str) -> bool {
        self.tally.columns.iter().chain(&self.tally.measures).any(|own| own == name)
    }

    /// For a product whose `rows` estimate the different people of a cell.
    pub const fn count_people_as_rows(&mut self) {
        self.rows_are_people = true;
    }

    /// Counts the person in the cell with these labels.
    pub fn add_person(&mut self, labels: &[(&'static str, &str)]) {
        self.add(&Fact { labels, ..Fact::default() });
    }

    pub fn add(&mut self, fact: &Fact) {
        let Some(pools) = self.tally.pools.clone() else { return self.add_share(fact, &[], 1.0) };
        let label = |column: &str| {
            look_up(fact.labels, column).or_else(|| look_up(&self.member.labels, column))
        };
        let [near, far] = [&pools.near, &pools.far].map(|column| label(column).unwrap_or_default());
        match pools.pool_of(near, far) {
            Some(pool) => self.add_share(fact, &[(&pools.far, &pool)], 1.0),
            None if pools.both_ways => {
                self.add_share(fact, &[], 0.5);
                self.add_share(fact, &[(&pools.near, far), (&pools.far, near)], 0.5);
            }
            None => self.add_share(fact, &[], 1.0),
        }
    }

    /// Adds the person, and a share of a fact's sums, to the cell with some of its labels replaced.
    fn add_share(&mut self, fact: &Fact, replaced: &[(&str, &str)], share: f64) {
        let (tally, member) = (&mut *self.tally, self.member);
        tally.key.clear();
        for (at, column) in tally.columns.iter().enumerate() {
            let label = match column.as_str() {
                "day" => fact.day.map(|day| tally.dates[usize::from(day)].as_str()),
                "day_type" => fact.day.map(|day| tally.day_types[usize::from(day)]),
                "day_of_week" => fact.day.map(|day| tally.days_of_week[usize::from(day)].as_str()),
                "hour" => fact.hour.map(|hour| tally.hours[usize::from(hour)].as_str()),
                "daypart" => fact.hour.map(|hour| DAYPART_BY_HOUR.label(hour)),
                name => look_up(replaced, name)
                    .or_else(|| look_up(fact.labels, name))
                    .or_else(|| look_up(&member.labels, name)),
            };
            let Some(label) = label else {
                tally.unknown_column = Some(at);
                return;
            };
            tally.key.push_str(label);
            tally.key.push(LABEL_END);
        }
        let cell = tally.cells.entry_ref(tally.key.as_str()).or_default();
        let is_new_person = cell.last_member.replace(member.number) != Some(member.number);
        if is_new_person {
            cell.days_of_member = 0;
            cell.amounts.resize(tally.measures.len(), Amount::default());
        }
        for (at, measure) in tally.measures.iter().enumerate() {
            let added = match measure.as_str() {
                PEOPLE => Some(f64::from(is_new_person)),
                "rows" if self.rows_are_people => Some(f64::from(is_new_person)),
                AVERAGE_DAY if look_up(fact.sums, AVERAGE_DAY).is_none() => {
                    fact.day.map(|day| f64::from(cell.days_of_member & 1 << day == 0))
                }
                name => look_up(fact.sums, name).map(|amount| share * amount),
            };
            tally.lacks_measure[at] |= added.is_none();
            cell.amounts[at].customers += added.unwrap_or(0.0) * member.weight.customers;
            cell.amounts[at].adults += added.unwrap_or(0.0) * member.weight.adults;
        }
        cell.days_of_member |= fact.day.map_or(0, |day| 1 << day);
    }
}

fn look_up<T: Copy>(named: &[(&str, T)], wanted: &str) -> Option<T> {
    named.iter().find(|(name, _)| *name == wanted).map(|(_, value)| *value)
}
