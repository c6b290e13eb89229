//! Reads a table of independent counts. Any line that is no count refuses the whole file.
//!
//! The hours of a door or a cordon are added up to their day. A count that is blank or zero is that of a counter which was
//! out, and is left out with a note.

use std::collections::HashMap;
use std::path::Path;

use engine::run::Run;
use error::{Error, Result};
use estimator::counts::{Count, What};
use ingest::{Table, TableRow};
use reference::{Geography, Level};

use super::{COUNTS_MAX, too_many};
use crate::output::Output;

const REQUIRED: [&str; 5] = ["name", "what", "place", "period", "count"];

const ENTRIES_PER_VISITOR: &str = "entries_per_visitor";
const PEOPLE_PER_VEHICLE: &str = "people_per_vehicle";

/// The order of a date that ends with its year.
#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum DateOrder {
    DayFirst,
    MonthFirst,
}

/// What all lines of a table are read with.
struct Reader<'run> {
    table: &'run Table,
    geography: &'run Geography,
    zones: Vec<String>,
    dates: Option<DateOrder>,
}

/// One line of the table.
struct Line<'reader> {
    reader: &'reader Reader<'reader>,
    row: TableRow<'reader>,
}

/// A count, and the hours of the lines that it was added up from; none for a line of whole days.
struct Sum {
    count: Count,
    hours: Vec<Option<u8>>,
    has_blank: bool,
}

pub(super) fn read(path: &Path, dates: Option<DateOrder>, run: &Run<'_>) -> Result<Vec<Count>> {
    let table = Table::read(path, &REQUIRED)?;
    let needed = format!("name the columns {}; docs/counts.md has an example", REQUIRED.join(", "));
    for name in REQUIRED {
        table.column(name).map_err(|cause| cause.remedy(&needed))?;
    }
    let zones = vault::Vault::open(run.instance)?.own_zones()?;
    let reader = Reader {
        table: &table,
        geography: &run.policy.geography,
        zones: zones.into_iter().map(|added| added.zone.name).collect(),
        dates: dates.or_else(|| order_of_dates(&table)),
    };
    let (counted, out): (Vec<Sum>, Vec<Sum>) =
        reader.sums(path)?.into_iter().partition(|sum| !sum.has_blank && sum.count.count > 0.0);
    if counted.is_empty() {
        let error = table.wrong("the list has no count above zero".to_owned());
        return Err(error.allowed("a header, and a line for each count"));
    }
    if let Some(Sum { count: Count { name, period, .. }, .. }) = out.first() {
        Output::note(&format!(
            "left out as blank or zero: {} of the counts, the first of them {name} in {period}",
            out.len()
        ));
    }
    Ok(counted.into_iter().map(|sum| sum.count).collect())
}

/// The three numbers of a date such as 06/10/2026 or 6.10.2026.
fn numbers_of_date(text: &str) -> Option<[u16; 3]> {
    let numbers: Option<Vec<u16>> =
        text.split(['/', '.', '-']).map(|number| number.parse().ok()).collect();
    let numbers: [u16; 3] = numbers?.try_into().ok()?;
    (numbers[2] >= 1_000).then_some(numbers)
}

/// The order that a date beyond the twelfth of its month shows.
fn order_of_dates(table: &Table) -> Option<DateOrder> {
    let column = table.find("period");
    table.rows().find_map(|row| match numbers_of_date(&row.filled(column)?)? {
        [13..=31, ..] => Some(DateOrder::DayFirst),
        [_, 13..=31, _] => Some(DateOrder::MonthFirst),
        _ => None,
    })
}

impl Reader<'_> {
    fn sums(&self, path: &Path) -> Result<Vec<Sum>> {
        let (mut sums, mut positions) = (Vec::<Sum>::new(), HashMap::new());
        for row in self.table.rows() {
            let line = Line { reader: self, row };
            let mut count = line.count()?;
            let is_of_passages = matches!(count.what, What::Entries | What::Trips | What::Vehicles);
            let hour = count.hour.take_if(|_| is_of_passages);
            let at_line =
                |cause: Error| cause.at(format!("{}, line {}", path.display(), line.row.line));
            let request = count.request(self.geography).map_err(at_line)?;
            let is_taken_for_zone = request.filters.iter().any(|filter| filter.key.is_zone());
            if is_taken_for_zone && !self.zones.contains(&count.place) {
                return Err(line.row.wrong(&format!("`{}` is no place", count.place)).allowed(
                    "a district's code, an authority's code or name, or a name from `quorate zones list`",
                ));
            }
            let position = *positions.entry(count.key()).or_insert(sums.len());
            if position == sums.len() {
                let count = Count { count: 0.0, ..count.clone() };
                sums.push(Sum { count, hours: Vec::new(), has_blank: false });
            }
            if sums.len() > COUNTS_MAX {
                return Err(too_many(sums.len()));
            }
            let sum = &mut sums[position];
            if sum
                .hours
                .iter()
                .any(|earlier| earlier.is_none() || hour.is_none() || *earlier == hour)
            {
                return Err(line
                    .row
                    .wrong("an earlier line has the same name, place and time")
                    .remedy("add the two up, or give each counter its own name"));
            }
            sum.hours.push(hour);
            sum.count.count += count.count;
            sum.has_blank |= line.text("count").is_none();
        }
        Ok(sums)
    }

    /// The code of the one authority that has this name; any other text is a code or a zone.
    fn place(&self, text: String) -> String {
        let has_name = |code: &&str| {
            let name = self.geography.name_of(Level::Lad, code);
            name.is_some_and(|name| name.to_lowercase() == text.to_lowercase())
        };
        if self.zones.contains(&text) || self.geography.find(&text).is_some() {
            return text;
        }
        match self.geography.codes(Level::Lad).filter(has_name).collect::<Vec<_>>()[..] {
            [code] => code.to_owned(),
            _ => text,
        }
    }
}

impl Line<'_> {
    /// A blank one is zero.
    fn count(&self) -> Result<Count> {
        let declared = self.required("what")?;
        let known = What::ALL.into_iter().find(|(name, _)| name.eq_ignore_ascii_case(&declared));
        let Some((_, what)) = known else {
            return Err(self
                .row
                .wrong(&format!("`{declared}` is no kind of count"))
                .allowed(What::ALL.map(|(name, _)| name).join(", ")));
        };
        let people_per_unit = match what {
            What::Entries => self.number(ENTRIES_PER_VISITOR)?.recip(),
            What::Vehicles => self.number(PEOPLE_PER_VEHICLE)?,
            _ => 1.0,
        };
        let share = if self.text("share").is_some() { self.number("share")? } else { 1.0 };
        if share > 2.0 {
            return Err(self
                .row
                .wrong(&format!("the share is {share}"))
                .allowed("a fraction, such as 0.4 for 40 %"));
        }
        Ok(Count {
            name: self.required("name")?,
            what,
            place: self.reader.place(self.required("place")?),
            from: self.text("from").map(|from| self.reader.place(from)),
            period: self.period()?,
            hour: self.text("hour").map(|hour| self.hour(&hour)).transpose()?,
            count: self.text("count").map_or(Ok(0.0), |text| self.whole_number(&text))?,
            people_per_unit: people_per_unit / share,
        })
    }

    /// A header may have spaces for its underscores.
    fn text(&self, column: &str) -> Option<String> {
        let table = self.reader.table;
        self.row.filled(table.find(column).or_else(|| table.find(&column.replace('_', " "))))
    }

    /// As a request has it.
    fn period(&self) -> Result<String> {
        let text = self.required("period")?;
        let Some([first, second, year]) = numbers_of_date(&text) else { return Ok(text) };
        let [day, month] = match self.reader.dates {
            Some(DateOrder::MonthFirst) => [second, first],
            None if first != second => {
                return Err(self
                    .row
                    .wrong(&format!("`{text}` may begin with its day or with its month"))
                    .remedy("add --dates day-first or --dates month-first"));
            }
            _ => [first, second],
        };
        Ok(format!("{year}-{month:02}-{day:02}"))
    }

    fn required(&self, column: &str) -> Result<String> {
        self.text(column).ok_or_else(|| self.row.wrong(&format!("it has no `{column}`")).remedy(match column {
            ENTRIES_PER_VISITOR => "a door counts entries and not people: give how many one visitor makes in a day, such as 1.3",
            PEOPLE_PER_VEHICLE => "a cordon counts vehicles and not people: give the adults in one, such as 1.4",
            _ => "fill it in, or delete the line",
        }))
    }

    /// With a point or a comma before its decimals.
    fn number(&self, column: &str) -> Result<f64> {
        let text = self.required(column)?;
        let number = text.replace(',', ".").parse::<f64>().ok();
        number.filter(|number| number.is_finite() && *number > 0.0).ok_or_else(|| {
            self.row
                .wrong(&format!("`{column}` is `{text}`"))
                .allowed("a number above zero, such as 1.3")
        })
    }

    /// A count has no decimals, so a mark before three digits separates thousands.
    fn whole_number(&self, text: &str) -> Result<f64> {
        let without_zeros =
            [".0", ".00", ",0", ",00"].iter().find_map(|zeros| text.strip_suffix(zeros));
        let mut groups =
            without_zeros.unwrap_or(text).split([',', '.', ' ', '\'', '\u{a0}', '\u{202f}']);
        let digits = groups
            .clone()
            .skip(1)
            .all(|group| group.len() == 3)
            .then(|| groups.by_ref().collect::<String>());
        digits.and_then(|digits| digits.parse::<u32>().ok()).map(f64::from).ok_or_else(|| {
            self.row.wrong(&format!("`count` is `{text}`")).allowed("a whole number, or nothing")
        })
    }

    fn hour(&self, text: &str) -> Result<u8> {
        let hour = text.trim_end_matches(":00").parse().ok().filter(|hour| *hour < 24);
        hour.ok_or_else(|| {
            self.row.wrong(&format!("the hour is `{text}`")).allowed("a full hour from 0 to 23")
        })
    }
}
