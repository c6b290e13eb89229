//! `metrics.csv`: numbers that are computed from the published cells of a release, one a row, each with its interval.

use std::path::Path;

use error::{Code, Error, Result, io_error};
use reference::{for_sheet, from_sheet};

use crate::files::sheet::NEAR_THRESHOLD;
use crate::language::estimate::Ratio;
use crate::language::marker::{ALL, HIDDEN};
use crate::language::word::{Word, Words};
use crate::records::manifest::{Manifest, Read, changed};

/// The columns before the keys, and those after them.
const BEFORE: [&str; 2] = ["metric", "level"];
const AFTER: [&str; 5] = ["value", "value_lo", "value_hi", "status", "base"];

const PARTIAL: &str = "partial";

/// The metrics of a release; none if its product derives none.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Metrics {
    /// Keys that the file has even if no row has them, so that its columns do not depend on what was published.
    pub columns: Vec<Word>,
    /// In the order of the file.
    pub rows: Vec<Metric>,
}

/// One derived number.
#[derive(Clone, Debug, PartialEq)]
pub struct Metric {
    /// What it is, e.g. `net_reach`.
    pub name: Word,
    /// The table that it is computed from.
    pub level: Word,
    /// What it is about: keys with their labels.
    pub labels: Vec<(Word, Word)>,
    /// The number; `None` if a cell that it needs is not published.
    pub value: Option<Ratio>,
    /// Whether it needs hidden cells, which count as zero in the value and in full in the interval.
    pub is_partial: bool,
    /// Whether its own cell is near the threshold, and so likely to be too high.
    pub is_near_threshold: bool,
    /// Its unit or denominator, in words.
    pub base: Word,
}

impl Metric {
    /// A metric with the digits that are printed: five after the point below 1, and two from there on.
    #[must_use]
    pub fn new<'text>(
        name: &str,
        level: &str,
        labels: impl IntoIterator<Item = (&'text str, &'text str)>,
        value: Option<Ratio>,
        base: &str,
    ) -> Self {
        Self {
            name: name.into(),
            level: level.into(),
            labels: labels.into_iter().map(|it| (it.0.into(), it.1.into())).collect(),
            value: value.map(|it| it.rounded(if it.value < 1.0 { 5 } else { 2 })),
            is_partial: false,
            is_near_threshold: false,
            base: base.into(),
        }
    }

    /// Its label in a key; [`ALL`] if it has no such key.
    #[must_use]
    pub fn label(&self, key: &str) -> &str {
        self.labels.iter().find(|it| it.0 == *key).map_or(ALL, |it| it.1.as_str())
    }

    /// `A`, `partial`, `near_threshold` or `[c]`.
    #[must_use]
    pub const fn status(&self) -> &'static str {
        match (self.value, self.is_partial) {
            (None, _) => HIDDEN,
            (Some(_), true) => PARTIAL,
            (Some(_), false) if self.is_near_threshold => NEAR_THRESHOLD,
            (Some(_), false) => "A",
        }
    }
}

impl Metrics {
    /// The name of the file in a release folder.
    pub const FILE: &'static str = "metrics.csv";

    /// Adds a row.
    pub fn push(&mut self, metric: Metric) {
        self.rows.push(metric);
    }

    /// The rows of one metric.
    pub fn named<'own>(&'own self, name: &'own str) -> impl Iterator<Item = &'own Metric> {
        self.rows.iter().filter(move |it| it.name == *name)
    }

    /// [`Self::columns`], and then the other keys of rows as they first appear.
    #[must_use]
    pub fn keys(&self) -> Vec<&str> {
        let mut keys = Vec::new();
        let of_rows = self.rows.iter().flat_map(|it| &it.labels).map(|it| &it.0);
        for key in self.columns.iter().chain(of_rows) {
            if !keys.contains(&key.as_str()) {
                keys.push(key.as_str());
            }
        }
        keys
    }

    /// The file.
    ///
    /// # Errors
    /// A fault when a row cannot be written.
    pub fn to_csv(&self) -> Result<Vec<u8>> {
        let wrong = |cause: csv::Error| Error::fault_from(Code::F20, cause);
        let (keys, mut out) = (self.keys(), csv::Writer::from_writer(Vec::new()));
        out.write_record([&BEFORE[..], &keys, &AFTER].concat()).map_err(wrong)?;
        for row in &self.rows {
            let labels = keys.iter().map(|it| row.label(it));
            let texts = [row.name.as_str(), row.level.as_str()].into_iter().chain(labels);
            let numbers = row.value.map_or_else(
                || [HIDDEN; 3].map(str::to_owned),
                |it| [it.value, it.lo, it.hi].map(|it| it.to_string()),
            );
            let fields = texts.map(|it| for_sheet(it).into_owned()).chain(numbers);
            let last = [row.status().to_owned(), for_sheet(&row.base).into_owned()];
            out.write_record(fields.chain(last)).map_err(wrong)?;
        }
        out.into_inner().map_err(|cause| Error::fault_from(Code::F20, cause))
    }

    /// Reads the metrics of a release folder, and no other data; none if its manifest lists no such file.
    ///
    /// # Errors
    /// `F08` when the file is not what was published; a fault when it cannot be read.
    pub fn read(read: Read<'_>, folder: &Path, manifest: &Manifest) -> Result<Self> {
        let Some(published) = manifest.files.get(Self::FILE) else { return Ok(Self::default()) };
        let file = folder.join(Self::FILE);
        let bytes = read(&file).map_err(|cause| io_error("read the release", &file, &cause))?;
        let is_whole = blake3::hash(&bytes).to_hex().as_str() == published;
        Self::from_csv(&manifest.plain(bytes))
            .filter(|_| is_whole)
            .ok_or_else(|| changed(folder, Self::FILE))
    }

    /// What [`Self::to_csv`] wrote; `None` for anything else.
    fn from_csv(bytes: &[u8]) -> Option<Self> {
        let (mut reader, mut words) = (csv::Reader::from_reader(bytes), Words::default());
        let header = reader.headers().ok()?.clone();
        let after = header.len().checked_sub(AFTER.len())?;
        let row = |record: csv::Result<csv::StringRecord>| {
            let record = record.ok()?;
            let keys = header.iter().zip(&record).take(after).skip(BEFORE.len());
            let keys = keys.filter(|it| it.1 != ALL);
            let labels = keys.map(|it| (words.of(it.0), words.of(from_sheet(it.1)))).collect();
            let number = |at: usize| record.get(after + at)?.parse().ok();
            let value = match record.get(after)? {
                HIDDEN => None,
                _ => Some(Ratio { value: number(0)?, lo: number(1)?, hi: number(2)? }),
            };
            Some(Metric {
                name: words.of(record.get(0)?),
                level: words.of(from_sheet(record.get(1)?)),
                labels,
                value,
                is_partial: record.get(after + 3)? == PARTIAL,
                is_near_threshold: record.get(after + 3)? == NEAR_THRESHOLD,
                base: words.of(from_sheet(record.get(after + 4)?)),
            })
        };
        let columns = header.iter().take(after).skip(BEFORE.len()).map(Word::from).collect();
        Some(Self { columns, rows: reader.records().map(row).collect::<Option<_>>()? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn metrics_are_read_as_they_were_written() {
        let third = Some(Ratio { value: 1.0 / 3.0, lo: 0.25, hi: 0.5 });
        let share = Metric::new("reach", "t", [("list", "=news")], third, "people, of all");
        let hidden = Metric::new("index", "t", [("list", "news"), ("member", "a")], None, "100");
        let columns = vec!["list".into(), "member".into()];
        let metrics = Metrics { columns, rows: vec![Metric { is_partial: true, ..share }, hidden] };
        let file = metrics.to_csv().unwrap();
        assert_eq!(
            String::from_utf8_lossy(&file),
            "metric,level,list,member,value,value_lo,value_hi,status,base\n\
             reach,t,'=news,all,0.33333,0.25,0.5,partial,\"people, of all\"\n\
             index,t,news,a,[c],[c],[c],[c],100\n"
        );
        assert_eq!(Metrics::from_csv(&file), Some(metrics));
    }
}
