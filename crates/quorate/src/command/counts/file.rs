//! Reads a table of independent counts. Any line that is no count refuses the whole file.

use std::path::Path;

use engine::run::Run;
use error::{Error, Result};
use estimator::counts::{Count, What};
use ingest::{Table, TableRow};

use super::{COUNTS_MAX, too_many};

const REQUIRED: [&str; 5] = ["name", "what", "place", "period", "count"];

const ENTRIES_PER_VISITOR: &str = "entries_per_visitor";
const PEOPLE_PER_VEHICLE: &str = "people_per_vehicle";

/// One line of the table.
struct Line<'table> {
    table: &'table Table,
    row: TableRow<'table>,
}

pub(super) fn read(path: &Path, run: &Run<'_>) -> Result<Vec<Count>> {
    let table = Table::read(path, &REQUIRED)?;
    for name in REQUIRED {
        table.column(name)?;
    }
    match table.rows().count() {
        0 => {
            return Err(table
                .wrong("the list has no count".to_owned())
                .allowed("a header, and a line for each count"));
        }
        lines if lines > COUNTS_MAX => return Err(too_many(lines)),
        _ => {}
    }
    let zones = vault::Vault::open(run.instance)?.own_zones()?;
    let mut counts: Vec<Count> = Vec::new();
    for row in table.rows() {
        let line = Line { table: &table, row };
        let count = line.count()?;
        let at_line =
            |cause: Error| cause.at(format!("{}, line {}", path.display(), line.row.line));
        let request = count.request(&run.policy.geography).map_err(at_line)?;
        let is_taken_for_zone = request.filters.iter().any(|filter| filter.key.is_zone());
        if is_taken_for_zone && zones.iter().all(|added| added.zone.name != count.place) {
            return Err(line.row.wrong(&format!("`{}` is no place", count.place)).allowed(
                "the code of a district or an authority, or a name from `quorate zones list`",
            ));
        }
        if counts.iter().any(|earlier| earlier.is_same_as(&count)) {
            return Err(line
                .row
                .wrong("an earlier line has the same name, place and time")
                .remedy("add the two up, or give each counter its own name"));
        }
        counts.push(count);
    }
    Ok(counts)
}

impl Line<'_> {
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
            place: self.required("place")?,
            from: self.text("from"),
            period: self.required("period")?,
            hour: self.text("hour").map(|hour| self.hour(&hour)).transpose()?,
            count: self.whole_number("count")?,
            people_per_unit: people_per_unit / share,
        })
    }

    fn text(&self, column: &str) -> Option<String> {
        self.row.filled(self.table.find(column))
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
    fn whole_number(&self, column: &str) -> Result<f64> {
        let text = self.required(column)?;
        let without_zeros =
            [".0", ".00", ",0", ",00"].iter().find_map(|zeros| text.strip_suffix(zeros));
        let mut groups =
            without_zeros.unwrap_or(&text).split([',', '.', ' ', '\'', '\u{a0}', '\u{202f}']);
        let digits = groups
            .clone()
            .skip(1)
            .all(|group| group.len() == 3)
            .then(|| groups.by_ref().collect::<String>());
        let number =
            digits.and_then(|digits| digits.parse::<u32>().ok()).filter(|number| *number > 0);
        number.map(f64::from).ok_or_else(|| {
            self.row.wrong(&format!("`{column}` is `{text}`")).allowed("a whole number above zero")
        })
    }

    fn hour(&self, text: &str) -> Result<u8> {
        let hour = text.trim_end_matches(":00").parse().ok().filter(|hour| *hour < 24);
        hour.ok_or_else(|| {
            self.row.wrong(&format!("the hour is `{text}`")).allowed("a full hour from 0 to 23")
        })
    }
}
