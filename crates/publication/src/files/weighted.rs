//! `weighted.csv`: what each row of `data.csv` amounts to in the adult population.
//!
//! A published row has one weight, and each of its measures is that weight times the customers' figure.

use std::collections::BTreeMap;
use std::path::Path;

use error::{Code, Error, Result, io_error};

use crate::files::sheet::{Row, Sheet};
use crate::language::estimate::{Estimate, Ratio};
use crate::language::marker::HIDDEN;
use crate::language::view::Measure;
use crate::language::word::{Word, Words};
use crate::records::manifest::{Manifest, Read, changed};
use crate::records::missing::MISSING;
use crate::uncertainty::{Z95, sampling_deviation};

const PEOPLE: &str = "people";
const ENDS: [&str; 5] =
    ["_weighted", "_weighted_lo", "_weighted_hi", "_weighted_range_lo", "_weighted_range_hi"];
/// `weighted_by` and `status` follow the interval of people.
const BEFORE_BY: usize = 3;
const BY: &str = "weighted_by";

/// The population figures of a sheet; none by default.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Weighted {
    /// The measures that have figures besides people, in column order.
    pub measures: Vec<Measure>,
    /// By the position of a row in its sheet; absent where the row is not published or has no weight.
    pub rows: BTreeMap<usize, WeightedRow>,
}

/// The population figures of one published row.
#[derive(Clone, Debug, PartialEq)]
pub struct WeightedRow {
    /// Its adults; `None` under the floor, and then it has no other figure.
    pub people: Option<Estimate>,
    /// One for each measure.
    pub sums: Box<[Option<Estimate>]>,
    /// The ranges of people and of each measure, which include the errors of inference and weight; a lower bound has
    /// no upper end.
    pub ranges: Box<[[Option<i64>; 2]]>,
    /// What its weight takes into account.
    pub by: Word,
    /// Adults for each customer, and by which share that may be off; absent in files of earlier versions.
    pub weight: Option<[f64; 2]>,
}

impl Weighted {
    /// The name of the file.
    pub const FILE: &str = "weighted.csv";

    /// The name of the file that has these figures under the columns of `data.parquet`.
    pub const PARQUET: &str = "weighted.parquet";

    /// The columns of [`WeightedRow::weight`].
    pub const WEIGHT: [&str; 2] = ["weight", "weight_error"];

    /// The names of the columns that hold whole numbers, for people and these measures.
    pub fn columns(measures: &[Measure]) -> impl Iterator<Item = String> {
        let names = std::iter::once(PEOPLE).chain(measures.iter().map(|it| it.name()));
        names.flat_map(|name| ENDS.map(|end| format!("{name}{end}")))
    }

    /// The measure of one of [`Self::columns`], and its suffix: `rows` and `_lo` of `rows_weighted_lo`.
    #[must_use]
    pub fn counted_in(column: &str) -> Option<(&str, &str)> {
        column.split_once(ENDS[0])
    }

    /// The values of a row under the [`Self::columns`] of some measures.
    pub fn values(&self, row: usize, measures: &[Measure]) -> impl Iterator<Item = Option<i64>> {
        let own = self.rows.get(&row);
        let position = |it: &Measure| Some(1 + self.measures.iter().position(|own| own == it)?);
        let sums =
            measures.iter().map(move |it| (own.and_then(|own| self.sum(own, *it)), position(it)));
        std::iter::once((own.and_then(|it| it.people), Some(0))).chain(sums).flat_map(
            move |(figure, at)| {
                let [value, lo, hi] =
                    figure.map_or([None; 3], |it| [it.value, it.lo, it.hi].map(Some));
                let [least, most] =
                    own.zip(at).and_then(|it| it.0.ranges.get(it.1).copied()).unwrap_or_default();
                [value, lo, hi, least, most]
            },
        )
    }

    /// The values of a row under [`Self::WEIGHT`].
    #[must_use]
    pub fn weight(&self, row: usize) -> Option<[f64; 2]> {
        self.rows.get(&row)?.weight
    }

    /// Whether a row at its position in a sheet has no weight, or nothing was loaded of it.
    #[must_use]
    pub fn is_missing(&self, sheet: &Sheet, (at, row): (usize, &Row)) -> bool {
        !self.rows.contains_key(&at) && (row.people.is_some() || sheet.is_missing(row))
    }

    fn sum(&self, row: &WeightedRow, measure: Measure) -> Option<Estimate> {
        *row.sums.get(self.measures.iter().position(|it| *it == measure)?)?
    }

    /// The sheet with adults in the place of customers; a row without a weight is hidden. Shares stay as they are.
    #[must_use]
    pub fn applied_to(&self, sheet: &Sheet) -> Sheet {
        let mut adults = sheet.clone();
        for (at, row) in self.published(sheet) {
            adults.rows[at] = row;
        }
        adults
    }

    /// The rows in which [`Self::applied_to`] differs from the sheet, with their positions: those that are published.
    pub fn published(&self, sheet: &Sheet) -> impl Iterator<Item = (usize, Row)> {
        sheet.rows.iter().enumerate().filter_map(|(at, row)| {
            let (near_threshold, own) = (row.people?.near_threshold, self.rows.get(&at));
            let people = own.and_then(|it| it.people).map(|it| Estimate { near_threshold, ..it });
            let sums = sheet.measures.iter().map(|it| self.sum(own?, *it)).collect();
            Some((at, Row { people, sums, ..row.clone() }))
        })
    }

    /// The file, with a row for each row of the sheet.
    ///
    /// # Errors
    /// A fault when a row cannot be written.
    pub fn to_csv(&self, sheet: &Sheet) -> Result<Vec<u8>> {
        let wrong = |cause: csv::Error| Error::fault_from(Code::F20, cause);
        let mut out = csv::Writer::from_writer(Vec::new());
        let keys = std::iter::once("level").chain(sheet.keys.iter().map(|it| it.name()));
        let mut columns: Vec<String> = Self::columns(&self.measures).collect();
        columns.splice(BEFORE_BY..BEFORE_BY, [BY, "status"].map(str::to_owned));
        columns.extend(Self::WEIGHT.map(str::to_owned));
        out.write_record(keys.chain(columns.iter().map(String::as_str))).map_err(wrong)?;
        let mut record = csv::ByteRecord::new();
        for (at, row) in sheet.rows.iter().enumerate() {
            row.begin(&mut record);
            let marked = |mark| std::iter::repeat_n(mark, columns.len());
            match self.rows.get(&at) {
                Some(own) if own.people.is_some() => record.extend(self.fields(at, row, own)),
                _ if self.is_missing(sheet, (at, row)) => record.extend(marked(MISSING)),
                _ => record.extend(marked(HIDDEN)),
            }
            out.write_byte_record(&record).map_err(wrong)?;
        }
        out.into_inner().map_err(|cause| Error::fault_from(Code::F20, cause))
    }

    fn fields(&self, at: usize, row: &Row, own: &WeightedRow) -> Vec<String> {
        let values: Vec<Option<i64>> = self.values(at, &self.measures).collect();
        let texts = values.chunks(ENDS.len()).flat_map(|all| {
            let mark = if all[0].is_some() { MISSING } else { HIDDEN };
            all.iter().map(move |it| it.map_or_else(|| mark.to_owned(), |it| it.to_string()))
        });
        let mut fields: Vec<String> = texts.collect();
        fields.splice(BEFORE_BY..BEFORE_BY, [own.by.as_str(), row.status()].map(str::to_owned));
        let weight = own.weight.map(|it| it.map(|it| it.to_string()));
        fields.extend(weight.unwrap_or_else(|| [MISSING; 2].map(str::to_owned)));
        fields
    }

    /// The figures of a release folder; `None` if it has none.
    ///
    /// # Errors
    /// `F08` when the file is not what was published; a fault when it cannot be read.
    pub fn read(read: Read<'_>, folder: &Path, manifest: &Manifest) -> Result<Option<Self>> {
        if !manifest.files.contains_key(Self::FILE) {
            return Ok(None);
        }
        let own = Self::from_csv(&manifest.plain(manifest.file(read, folder, Self::FILE)?));
        own.map(Some).ok_or_else(|| changed(folder, Self::FILE))
    }

    /// The [`Self::measures`] of a release folder, from the first line of the file alone; `None` if it has none.
    ///
    /// # Errors
    /// A fault when the file cannot be read.
    pub fn measures_in(folder: &Path, manifest: &Manifest) -> Result<Option<Vec<Measure>>> {
        if !manifest.files.contains_key(Self::FILE) {
            return Ok(None);
        }
        let path = folder.join(Self::FILE);
        let file = std::fs::File::open(&path).map_err(|it| io_error("read", &path, &it))?;
        let mut reader = csv::Reader::from_reader(file);
        Ok(Some(measures_of(reader.headers().map_err(|_| changed(folder, Self::FILE))?)))
    }

    /// What [`Self::to_csv`] of any version wrote; `None` for anything else.
    #[must_use]
    pub fn from_csv(bytes: &[u8]) -> Option<Self> {
        let mut reader = csv::Reader::from_reader(bytes);
        let header = reader.headers().ok()?.clone();
        let column = |name: &str| header.iter().position(|it| it == name);
        let first = |name: &str| column(&format!("{name}{}", ENDS[0]));
        let measures = measures_of(&header);
        let sums: Vec<usize> = measures.iter().filter_map(|it| first(it.name())).collect();
        let (people, by, weight) = (first(PEOPLE)?, column(BY)?, column(Self::WEIGHT[0]));
        let (mut rows, mut words) = (BTreeMap::new(), Words::default());
        let (mut record, mut at) = (csv::StringRecord::new(), 0);
        while reader.read_record(&mut record).ok()? {
            let estimate = |first: usize| {
                let [value, lo, hi] = [0, 1, 2].map(|it| record.get(first + it)?.parse().ok());
                Some(Estimate { value: value?, lo: lo?, hi: hi?, near_threshold: false })
            };
            let range = |first: &usize| {
                let name =
                    header.get(*first).and_then(|it| it.strip_suffix(ENDS[0])).unwrap_or_default();
                [ENDS[3], ENDS[4]]
                    .map(|end| record.get(column(&format!("{name}{end}"))?)?.parse().ok())
            };
            let share = |at: usize| record.get(at)?.parse::<f64>().ok();
            if record.get(people)? != MISSING && record.get(people)? != HIDDEN {
                let own = WeightedRow {
                    people: Some(estimate(people)?),
                    sums: sums.iter().map(|it| estimate(*it).map(Estimate::of_sum)).collect(),
                    ranges: std::iter::once(&people).chain(&sums).map(range).collect(),
                    by: words.of(record.get(by)?),
                    weight: weight.and_then(|it| Some([share(it)?, share(it + 1)?])),
                };
                rows.insert(at, own);
            }
            at += 1;
        }
        Some(Self { measures, rows })
    }
}

fn measures_of(header: &csv::StringRecord) -> Vec<Measure> {
    let has = |it: &Measure| header.iter().any(|of| of.strip_suffix(ENDS[0]) == Some(it.name()));
    Measure::ALL.into_iter().filter(has).collect()
}

impl WeightedRow {
    /// Ends the range of its people at the adults that there are; it still contains the interval.
    #[doc(hidden)]
    #[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "below 2^53")]
    pub fn limit_range(&mut self, adults: f64) {
        if let (Some(people), Some([_, Some(high)])) = (self.people, self.ranges.first_mut()) {
            *high = (*high).min(people.hi.max(adults.ceil() as i64));
        }
    }

    /// A published row times a weight whose 95 % interval is `noise` of it to each side, and whose model may be off
    /// by `error` of it. The errors of figure and weight are independent.
    #[must_use]
    pub fn of(
        (sheet, row): (&Sheet, &Row),
        [weight, noise, error]: [f64; 3],
        by: Word,
        floor: u32,
    ) -> Self {
        let times = |figure| scaled(figure, weight, noise);
        let floor = i64::from(floor);
        let Some(people) = row.people.map(times).filter(|it| it.value >= floor) else {
            return Self {
                people: None,
                sums: Box::default(),
                ranges: Box::default(),
                by,
                weight: None,
            };
        };
        let range = |(measure, figure): (Option<Measure>, Option<Estimate>)| {
            let Some(figure) = figure else { return [None; 2] };
            let modelled = modelled_range((sheet, row), times(figure), measure, weight, error);
            if let Some(range) = modelled {
                return range;
            }
            let [lo, hi] = sheet
                .allowance
                .map_or([Some(figure.lo), Some(figure.hi)], |_| sheet.range(row, measure));
            let wide =
                Estimate { lo: lo.unwrap_or(figure.lo), hi: hi.unwrap_or(figure.hi), ..figure };
            let own = scaled(wide, weight, noise.hypot(error));
            [Some(own.lo), hi.map(|_| own.hi)]
        };
        let sums = sheet.measures.iter().copied().map(Some).zip(row.sums.iter().copied());
        Self {
            ranges: std::iter::once((None, row.people)).chain(sums).map(range).collect(),
            // At least the floor's people were counted, and they are some of the population.
            people: Some(Estimate { lo: people.lo.max(floor), ..people }),
            sums: row.sums.iter().map(|it| it.map(times).map(Estimate::of_sum)).collect(),
            by,
            weight: Some([(weight * 1e3).round() / 1e3, as_published(error)]),
        }
    }
}

/// The share by which a weight may be off, rounded up to hundredths.
fn as_published(error: f64) -> f64 {
    (error * 1e2).ceil() / 1e2
}

/// The estimator's range of a figure of `adults`; none if the release has no model of errors.
fn modelled_range(
    (sheet, row): (&Sheet, &Row),
    adults: Estimate,
    measure: Option<Measure>,
    weight: f64,
    error: f64,
) -> Option<[Option<i64>; 2]> {
    let (allowance, people) = (sheet.allowance?, row.people?);
    let customers = Ratio::from(people).value;
    let of_weight = (as_published(error) / Z95).hypot(sampling_deviation(customers, weight));
    let [low, high] =
        allowance.modelled(adults, customers, of_weight, measure, &|key| sheet.label(row, key))?;
    let crowd =
        Estimate { value: allowance.silent_crowd(sheet, row).unwrap_or_default(), ..people };
    Some([low, high.map(|high| high + scaled(crowd, weight, 0.0).value)])
}

/// A figure times a weight that may be off by a share of itself.
#[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "below 2^53")]
fn scaled(figure: Estimate, weight: f64, share: f64) -> Estimate {
    let Ratio { value, lo, hi } = Ratio::from(figure).times(weight);
    let [below, above] = [value - lo, hi - value].map(|it| it.hypot(value * share));
    let [value, lo, hi] = [value, value - below, value + above].map(|it| it.round() as i64);
    Estimate { value, lo: lo.max(0), hi, near_threshold: false }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DATA: &str = "level,present_in,people,people_lo,people_hi,rows,rows_lo,rows_hi,status\n\
                        d,A1,100,91,109,400,300,500,A\nd,A2,[c],[c],[c],[c],[c],[c],[c]\n\
                        d,A3,100,91,109,[c],[c],[c],near_threshold\nd,A4,60,51,69,70,60,80,A\n\
                        d,A5,60,51,69,70,60,80,A\n";

    #[test]
    fn every_measure_is_weighted_and_what_is_hidden_stays_hidden() {
        let sheet = Sheet::from_csv(DATA.as_bytes()).unwrap();
        let row = |(at, weight): (usize, f64)| {
            (
                at,
                WeightedRow::of(
                    (&sheet, &sheet.rows[at]),
                    [weight, 0.018, 0.021],
                    "all".into(),
                    50,
                ),
            )
        };
        let rows = [(0, 10.0), (2, 2.0), (3, 0.5)].map(row).into();
        let mut weighted = Weighted { measures: sheet.measures.clone(), rows };
        let bytes = weighted.to_csv(&sheet).unwrap();
        // Half of the first interval is √((10 × 9)² + (1000 × 0.018)²).
        let expected = format!(
            "level,present_in,people_weighted,people_weighted_lo,people_weighted_hi,weighted_by,status,\
             people_weighted_range_lo,people_weighted_range_hi,rows_weighted,rows_weighted_lo,rows_weighted_hi,\
             rows_weighted_range_lo,rows_weighted_range_hi,weight,weight_error\n\
             d,A1,1000,908,1092,all,A,906,1094,4000,2997,5003,2994,5006,10,0.03\nd,A2{hidden}\n\
             d,A3,200,182,218,all,near_threshold,181,219,[c],[c],[c],[c],[c],2,0.03\nd,A4{hidden}\nd,A5{missing}\n",
            hidden = ",[c]".repeat(14),
            missing = ",[x]".repeat(14),
        );
        assert_eq!(String::from_utf8_lossy(&bytes), expected);
        let people = weighted.applied_to(&sheet).rows.into_iter().map(|it| Some(it.people?.value));
        assert_eq!(people.collect::<Vec<_>>(), [Some(1_000), None, Some(200), None, None]);
        weighted.rows.remove(&3);
        assert_eq!(Weighted::from_csv(&bytes), Some(weighted));
    }

    #[test]
    fn a_file_with_people_alone_is_read() {
        let text = "level,people_weighted,people_weighted_lo,people_weighted_hi,weighted_by,status\n\
                    all,1000,908,1092,all,A\n";
        let own = Weighted::from_csv(text.as_bytes()).unwrap();
        let values: Vec<_> = own.values(0, &[Measure::Rows]).collect();
        assert_eq!(values[..3], [Some(1_000), Some(908), Some(1_092)]);
        assert_eq!(values[3..], [None; 7]);
        assert_eq!(own.weight(0), None);
    }
}
