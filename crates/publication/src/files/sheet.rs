//! A release as one table: a row for every cell of the public code lists, hidden ones included.
//!
//! A table whose manifest says [`crate::Absent`] has rows only for its published cells.
//! A hidden cell shows `[c]` in every measure; the number of hidden cells that contain anybody is never published.

use error::Code;
use error::{Error, Result};
use reference::{for_sheet, from_sheet};

use crate::accuracy::range::{Allowance, RANGE_ENDS};
use crate::accuracy::shares;
use crate::accuracy::shares::Shares;
use crate::dimension::Dimension;
use crate::language::estimate::Estimate;
use crate::language::marker::{ALL, HIDDEN};
use crate::language::view::Measure;
use crate::language::word::{Word, Words};
use crate::records::missing::{MISSING, Missing};
use crate::records::outages::{OUTAGE, Outages};
use crate::records::places;
use crate::records::places::{PLACE_ERROR, PlaceErrors};

/// The shares of people at which quantiles are published, in hundredths.
pub const PERCENTS: [u8; 19] =
    [5, 10, 15, 20, 25, 30, 35, 40, 45, 50, 55, 60, 65, 70, 75, 80, 85, 90, 95];

/// A release, flat.
#[derive(Clone, Debug, PartialEq)]
pub struct Sheet {
    /// The dimensions that any of its tables has, in file order.
    pub keys: Vec<Dimension>,
    /// The measures that are summed in addition to people, in column order.
    pub measures: Vec<Measure>,
    /// The measure whose quantiles follow the sums, at each share of [`PERCENTS`].
    pub quantiles: Option<Measure>,
    /// Whether rows carry shares.
    pub shares: bool,
    /// Whether people may have been clipped in any of its tables, so that rows say how much of an interval is for that.
    pub bias: bool,
    /// One row a cell, by table, then by code list.
    pub rows: Vec<Row>,
    /// Of which cells nothing was loaded.
    pub missing: Missing,
    /// How far people of places may be from those who were there; none where no row is of a place.
    pub places: PlaceErrors,
    /// Which cells an outage touches.
    pub outages: Outages,
    /// What the inference of stays may be off; rows have ranges if there is one. It follows from the manifest.
    pub allowance: Option<Allowance>,
}

/// One cell.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The table.
    pub level: Word,
    /// One label for each of the sheet's keys.
    pub labels: Box<[Word]>,
    /// Its people; `None` when hidden.
    pub people: Option<Estimate>,
    /// Its sums, one for each of the sheet's measures; `None` when hidden or not measured.
    pub sums: Box<[Option<Estimate>]>,
    /// Its quantiles, one for each share of [`PERCENTS`]; none when hidden or not measured.
    pub quantiles: Box<[Estimate]>,
    /// Its shares.
    pub shares: Shares,
    /// The part of its people's interval that is not noise but for clipped people, in hundredths; 0 when hidden.
    pub bias: u8,
}

impl Sheet {
    /// Whether an outage touches any of its cells; only then it has the column.
    #[must_use]
    pub fn has_outages(&self) -> bool {
        !self.outages.0.is_empty()
    }

    /// The share of radio cells' hours that was lost at the place and time of a row, 0 to 1.
    #[must_use]
    pub fn outage(&self, row: &Row) -> f64 {
        self.outages.0.get(&row.labels).map_or(0.0, |it| f64::from(*it) / 1_000.0)
    }

    /// Whether nothing was loaded of a row that has no people.
    #[must_use]
    pub fn is_missing(&self, row: &Row) -> bool {
        row.people.is_none() && self.missing.holds(&self.keys, &row.labels)
    }

    /// Whether rows say how far the people of a place may be from those who were there.
    #[must_use]
    pub fn has_places(&self) -> bool {
        !self.places.0.is_empty() && self.keys.contains(&Dimension::PresentIn)
    }

    /// `A`, `near_threshold`, `bounded`, `[c]` or `[x]`.
    #[must_use]
    pub fn status(&self, row: &Row) -> &'static str {
        if self.is_missing(row) { MISSING } else { row.status() }
    }

    /// The names of the columns of ranges: for people, and then for each measure.
    pub fn range_columns(&self) -> impl Iterator<Item = String> {
        let names = self.ranged().map(|it| it.map_or("people", Measure::name));
        names.flat_map(|name| RANGE_ENDS.map(|end| format!("{name}{end}")))
    }

    /// The values of a row in [`Self::range_columns`].
    pub fn ranges(&self, row: &Row) -> impl Iterator<Item = Option<i64>> {
        self.ranged().flat_map(|it| self.range(row, it))
    }

    /// The range of a row's people, or of one of its sums; a lower bound has no upper end, and a hidden figure neither.
    #[must_use]
    pub fn range(&self, row: &Row, measure: Option<Measure>) -> [Option<i64>; 2] {
        let sum = |own| *row.sums.get(self.measures.iter().position(|it| *it == own)?)?;
        let (Some(allowance), Some(figure)) = (self.allowance, measure.map_or(row.people, sum))
        else {
            return [None; 2];
        };
        let people = row.people.unwrap_or(figure);
        let [low, high] =
            allowance.range_in_cell(figure, people, measure, &|key| self.label(row, key));
        [low, high.map(|high| high + allowance.silent_crowd(self, row).unwrap_or_default())]
    }

    /// The label of a row in a key, if its table has that key.
    pub(crate) fn label<'row>(&self, row: &'row Row, key: Dimension) -> Option<&'row str> {
        let label = row.labels.get(self.keys.iter().position(|other| *other == key)?)?;
        Some(label.as_str()).filter(|label| *label != ALL)
    }

    fn ranged(&self) -> impl Iterator<Item = Option<Measure>> {
        let all = std::iter::once(None).chain(self.measures.iter().copied().map(Some));
        all.filter(|_| self.allowance.is_some())
    }

    /// The header of `data.csv`.
    #[must_use]
    pub fn header(&self) -> Vec<String> {
        let keys = self.keys.iter().map(|it| it.name().to_owned());
        let measures = std::iter::once("people").chain(self.measures.iter().map(|it| it.name()));
        let measures = measures
            .flat_map(|name| ["", "_lo", "_hi"].map(|of_interval| format!("{name}{of_interval}")));
        let shares = if self.shares { &shares::COLUMNS[..] } else { &[] };
        std::iter::once("level".to_owned())
            .chain(keys)
            .chain(measures)
            .chain(self.quantiles.into_iter().flat_map(quantile_columns))
            .chain(shares.iter().map(|&it| it.to_owned()))
            .chain(self.bias.then(|| BIAS.to_owned()))
            .chain(self.has_places().then(|| PLACE_ERROR.to_owned()))
            .chain(self.range_columns())
            .chain(self.has_outages().then(|| OUTAGE.to_owned()))
            .chain([STATUS.to_owned()])
            .collect()
    }

    /// The sheet as `data.csv`.
    ///
    /// # Errors
    /// A fault when a row cannot be written.
    pub fn to_csv(&self) -> Result<Vec<u8>> {
        let wrong = |cause: csv::Error| Error::fault_from(Code::F20, cause);
        let mut out = csv::Writer::from_writer(Vec::new());
        out.write_record(self.header()).map_err(wrong)?;
        let shares = if self.shares { shares::COLUMNS.len() } else { 0 };
        let ranked = if self.quantiles.is_some() { QUANTILE_COLUMNS } else { 0 };
        let more =
            usize::from(self.bias) + usize::from(self.has_places()) + self.range_columns().count();
        let unseen = 3 + 3 * self.measures.len() + ranked + shares + more;
        let mut record = csv::ByteRecord::new();
        for row in &self.rows {
            let status = self.status(row);
            row.begin(&mut record);
            match row.people {
                None => (0..unseen).for_each(|_| record.push_field(status.as_bytes())),
                Some(it) => {
                    let mut fields = fields_of(Some(it)).to_vec();
                    fields.extend(row.sums.iter().flat_map(|it| fields_of(*it)));
                    if self.quantiles.is_some() {
                        fields.extend(quantile_fields(&row.quantiles));
                    }
                    if self.shares {
                        fields.extend(row.shares.fields());
                    }
                    if self.bias {
                        fields.push(row.bias().to_string());
                    }
                    if self.has_places() {
                        let own = self.places.hundredths(&self.keys, &row.labels);
                        fields.push(own.map_or_else(|| MISSING.to_owned(), places::text));
                    }
                    for own in self.ranged().map(|it| self.range(row, it)) {
                        let mark = if own[0].is_some() { MISSING } else { HIDDEN };
                        fields.extend(
                            own.map(|it| it.map_or_else(|| mark.to_owned(), |it| it.to_string())),
                        );
                    }
                    record.extend(fields);
                }
            }
            if self.has_outages() {
                record.push_field(self.outage(row).to_string().as_bytes());
            }
            record.push_field(status.as_bytes());
            out.write_byte_record(&record).map_err(wrong)?;
        }
        out.into_inner().map_err(|cause| Error::fault_from(Code::F20, cause))
    }

    /// Reads a `data.csv` that [`Self::to_csv`] wrote.
    ///
    /// # Errors
    /// A fault naming the line that is not one of ours.
    pub fn from_csv(bytes: &[u8]) -> Result<Self> {
        let wrong = |line: u64| {
            Error::fault(Code::F08, "the release's data.csv has changed since it was written")
                .at(format!("data.csv:{line}"))
                .remedy("compare it with the digest in manifest.json; restore it from a copy")
        };
        let mut reader = csv::Reader::from_reader(bytes);
        let header = reader.headers().map_err(|_| wrong(1))?.clone();
        let keys: Vec<Dimension> = header.iter().filter_map(Dimension::named).collect();
        let bias = header.iter().position(|it| it == BIAS);
        let place = header.iter().position(|it| it == PLACE_ERROR);
        let (outage, mut outages) = (header.iter().position(|it| it == OUTAGE), Outages::default());
        let with_shares = header.iter().any(|it| it == shares::COLUMNS[0]);
        let summed = |it: &Measure| header.iter().any(|of| of == it.name());
        let measures: Vec<Measure> = Measure::ALL.into_iter().filter(summed).collect();
        let in_header = |it: &Measure| {
            quantile_columns(*it).next().is_some_and(|name| header.iter().any(|of| of == name))
        };
        let ranked = Measure::ALL.into_iter().find(in_header);
        let first = 1 + keys.len();
        let behind = first + 3 + 3 * measures.len();
        let (mut rows, mut words) = (Vec::new(), Words::default());
        let (mut missing, mut places) = (Missing::default(), PlaceErrors::default());
        let mut record = csv::StringRecord::new();
        for line in 2.. {
            if !reader.read_record(&mut record).map_err(|_| wrong(line))? {
                break;
            }
            let field = |at: usize| record.get(at).ok_or_else(|| wrong(line));
            let number = |at: usize| match field(at)? {
                HIDDEN | MISSING => Ok(None),
                text => text.parse::<i64>().map(Some).map_err(|_| wrong(line)),
            };
            let near = record.get(record.len() - 1) == Some(NEAR_THRESHOLD);
            let estimate = |at: usize, near_threshold: bool| {
                let found = number(at)?.zip(number(at + 1)?).zip(number(at + 2)?);
                let found =
                    found.map(|((value, lo), hi)| Estimate { value, lo, hi, near_threshold });
                Ok(found)
            };
            let labels = (1..first).map(|at| Ok(words.of(from_sheet(field(at)?))));
            let labels = labels.collect::<Result<Box<[Word]>>>()?;
            if record.get(record.len() - 1) == Some(MISSING) {
                missing.note(&keys, &labels);
            }
            if let Some(at) = outage {
                outages.note(&labels, field(at)?.parse().map_err(|_| wrong(line))?);
            }
            let of_place = place.and_then(|at| record.get(at));
            if let Some(text) = of_place.filter(|it| ![HIDDEN, MISSING].contains(it)) {
                places.note((&keys, &labels), text).ok_or_else(|| wrong(line))?;
            }
            let sums = (1..=measures.len())
                .map(|it| Ok::<_, Error>(estimate(first + 3 * it, false)?.map(Estimate::of_sum)));
            rows.push(Row {
                level: words.of(from_sheet(field(0)?)),
                labels,
                people: estimate(first, near)?,
                sums: sums.collect::<Result<_>>()?,
                quantiles: match ranked {
                    Some(_) => parse_quantiles(&record, behind).ok_or_else(|| wrong(line))?,
                    None => Box::default(),
                },
                shares: if with_shares {
                    let first = behind + if ranked.is_some() { QUANTILE_COLUMNS } else { 0 };
                    Shares::parse(&record, first).ok_or_else(|| wrong(line))?
                } else {
                    Shares::default()
                },
                bias: match bias.and_then(|at| record.get(at)) {
                    None | Some(HIDDEN | MISSING) => 0,
                    Some(text) => parse_bias(text).ok_or_else(|| wrong(line))?,
                },
            });
        }
        let (quantiles, shares, bias) = (ranked, with_shares, bias.is_some());
        Ok(Self {
            keys,
            measures,
            quantiles,
            shares,
            bias,
            rows,
            missing,
            places,
            outages,
            allowance: None,
        })
    }

    /// The rows of one table with the labels of `keys`.
    pub fn level<'sheet>(
        &'sheet self,
        level: &'sheet str,
        keys: &[Dimension],
    ) -> impl Iterator<Item = (Vec<&'sheet str>, &'sheet Row)> + use<'sheet> {
        let at: Vec<Option<usize>> =
            keys.iter().map(|key| self.keys.iter().position(|it| it == key)).collect();
        self.rows.iter().filter(move |row| row.level == *level).map(move |row| {
            let label =
                |at: &Option<usize>| at.and_then(|at| row.labels.get(at)).map_or(ALL, Word::as_str);
            (at.iter().map(label).collect(), row)
        })
    }
}

/// A measure with its interval, as `data.csv` has it.
fn fields_of(estimate: Option<Estimate>) -> [String; 3] {
    match estimate {
        Some(it) => [it.value, it.lo, it.hi].map(|it| it.to_string()),
        None => [HIDDEN; 3].map(str::to_owned),
    }
}

/// A column for each share, and one for the intervals of all of them.
const QUANTILE_COLUMNS: usize = PERCENTS.len() + 1;

/// The names of these columns: `minutes_p05` to `minutes_p95` and `minutes_p_intervals`.
fn quantile_columns(measure: Measure) -> impl Iterator<Item = String> {
    let name = measure.name();
    let shares = PERCENTS.into_iter().map(move |it| format!("{name}_p{it:02}"));
    shares.chain([format!("{name}_p_intervals")])
}

/// Quantiles as `data.csv` has them; the intervals one after the other, e.g. `1-5 1-10 3-10`.
fn quantile_fields(quantiles: &[Estimate]) -> Vec<String> {
    if quantiles.is_empty() {
        return vec![HIDDEN.to_owned(); QUANTILE_COLUMNS];
    }
    let intervals: Vec<String> =
        quantiles.iter().map(|it| format!("{}-{}", it.lo, it.hi)).collect();
    let values = quantiles.iter().map(|it| it.value.to_string());
    values.chain([intervals.join(" ")]).collect()
}

/// What [`quantile_fields`] wrote from column `first` on; `None` for anything else.
fn parse_quantiles(record: &csv::StringRecord, first: usize) -> Option<Box<[Estimate]>> {
    let fields = || (first..).map_while(|it| record.get(it)).take(QUANTILE_COLUMNS);
    if fields().all(|it| [HIDDEN, MISSING].contains(&it)) {
        return Some(Box::default());
    }
    let intervals = fields().last()?.split(' ').map(|it| it.split_once('-'));
    let intervals: Vec<(&str, &str)> = intervals.collect::<Option<_>>()?;
    if intervals.len() != PERCENTS.len() {
        return None;
    }
    let number = |text: &str| text.parse::<i64>().ok();
    let both = fields().zip(intervals).map(|(value, (lo, hi))| {
        let (value, lo, hi) = (number(value)?, number(lo)?, number(hi)?);
        Some(Estimate { value, lo, hi, near_threshold: false })
    });
    both.collect()
}

pub(crate) const NEAR_THRESHOLD: &str = "near_threshold";
const BOUNDED: &str = "bounded";
const STATUS: &str = "status";
/// The column of [`Row::bias`].
pub const BIAS: &str = "bias";

/// What [`Row::bias`] wrote.
fn parse_bias(text: &str) -> Option<u8> {
    (0..=100).find(|it| (f64::from(*it) / 100.0).to_string() == text)
}

impl Row {
    /// Replaces `record` by the fields with which its line of a file begins: the table and the labels.
    pub(crate) fn begin(&self, record: &mut csv::ByteRecord) {
        record.clear();
        for label in std::iter::once(&self.level).chain(&self.labels) {
            record.push_field(for_sheet(label.as_str()).as_bytes());
        }
    }

    /// The part of its people's interval that is not noise but for clipped people, 0 to 1.
    #[must_use]
    pub fn bias(&self) -> f64 {
        f64::from(self.bias) / 100.0
    }

    /// Whether more than half of its people's interval is for clipped people.
    #[must_use]
    pub const fn is_bounded(&self) -> bool {
        self.bias > 50
    }

    /// `A`, `near_threshold`, `bounded` or `[c]`.
    #[must_use]
    pub const fn status(&self) -> &'static str {
        match self.people {
            Some(Estimate { near_threshold: true, .. }) => NEAR_THRESHOLD,
            Some(_) if self.is_bounded() => BOUNDED,
            Some(_) => "A",
            None => HIDDEN,
        }
    }
}

#[cfg(test)]
mod tests;
