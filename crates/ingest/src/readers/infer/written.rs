//! How a file is written: its format, encoding, delimiter and header, from its first bytes.

use std::io::{Cursor, Read};
use std::path::Path;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::Encoding;

use super::words::{self, plain};
use crate::mapping::CsvOptions;
use crate::readers::rows::table::in_workbook;
use crate::readers::rows::workbook::Workbook;
use crate::readers::rows::{layout, listing};
use crate::sources::file_format::{Packing, unmarked};
use crate::store::Object;
use error::{Result, io_error};

/// The first 256 KB of the file are sampled.
const BYTES: u64 = 1 << 18;

/// Encodings other than UTF-8, the most common first.
const OTHERS: [&Encoding; 8] = [
    encoding_rs::WINDOWS_1252,
    encoding_rs::WINDOWS_1250,
    encoding_rs::WINDOWS_1251,
    encoding_rs::WINDOWS_1253,
    encoding_rs::WINDOWS_1254,
    encoding_rs::WINDOWS_1256,
    encoding_rs::WINDOWS_1257,
    encoding_rs::SHIFT_JIS,
];

/// How a file is written.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about a file")]
pub struct Written {
    /// The keys of a mapping that say so, each with a reason.
    keys: Vec<(String, String)>,
    /// Whether its columns have names.
    pub has_names: bool,
    /// Whether it has lines with delimiters.
    pub is_csv: bool,
    /// Whether it is Parquet, whose instants may be in UTC without saying so.
    pub is_parquet: bool,
    /// Whether it is the log of a proxy or a probe.
    pub is_log: bool,
    /// What its bytes leave to be decided.
    pub open: Option<String>,
}

impl Written {
    /// Looks at the first bytes of a file.
    ///
    /// # Errors
    /// A fault when it cannot be read.
    pub fn of(object: &Object, path: &Path) -> Result<Self> {
        let packed = object.range(0..object.bytes.min(BYTES));
        let packed = packed.map_err(|cause| io_error("read", path, &cause))?;
        let mut written = Self { has_names: true, ..Self::default() };
        if path
            .extension()
            .is_some_and(|it| it.eq_ignore_ascii_case("xlsx") || it.eq_ignore_ascii_case("xlsm"))
        {
            in_workbook(object, path, |it| written.sheet(it))?;
            return Ok(written);
        }
        Packing::of(&packed).check(path)?;
        let mut first = Vec::new();
        // The end is cut off, so that decompressing it ends in an error.
        let _ = match Packing::of(&packed) {
            Packing::Plain | Packing::Archive => Cursor::new(&packed).read_to_end(&mut first),
            Packing::Gzip => {
                flate2::read::MultiGzDecoder::new(&packed[..]).take(BYTES).read_to_end(&mut first)
            }
            Packing::Zstandard => zstd::Decoder::new(&packed[..])
                .and_then(|it| it.take(BYTES).read_to_end(&mut first)),
        };
        let extension = path.to_string_lossy().to_ascii_lowercase();
        let is_called = |names: &[&str]| names.iter().any(|it| extension.contains(it));
        if first.starts_with(b"PAR1") {
            written.is_parquet = true;
            if !is_called(&[".parquet"]) {
                written.say("format = \"parquet\"", "detected from its first bytes");
            }
            return Ok(written);
        }
        let mut text = written.decoded(&first);
        if object.bytes > BYTES || u64::try_from(first.len()) == Ok(BYTES) {
            // The last line is cut.
            text.truncate(text.rfind(['\n', '\r']).unwrap_or(text.len()));
        }
        if let Some(format) = text.trim_start().lines().next().and_then(listing::format_of) {
            written.say(&format!("format = \"{format}\""), "detected from its first line");
            written.is_log = format != "opencellid";
            return Ok(written);
        }
        if text.trim_start().starts_with('{') {
            if !is_called(&[".json", ".ndjson"]) {
                written.say("format = \"jsonl\"", "each line is an object");
            }
            return Ok(written);
        }
        if !is_called(&[".csv", ".tsv", ".txt"]) {
            written.say("format = \"csv\"", "detected from its lines");
        }
        written.lines(&text);
        Ok(written)
    }

    fn say(&mut self, key: &str, why: &str) {
        self.keys.push((key.to_owned(), why.to_owned()));
    }

    /// Chooses the longest sheet of a workbook; asks if there are others.
    fn sheet(&mut self, book: &mut Workbook<'_>) -> std::result::Result<(), String> {
        let names = book.sheets()?;
        let mut longest = (String::new(), "");
        for name in &names {
            let text = book.text(Some(name), '.')?;
            if text.lines().count() > longest.0.lines().count() {
                longest = (text, name);
            }
        }
        let (text, name) = longest;
        if names.len() > 1 {
            self.say(
                &format!("sheet = {}", toml::Value::from(name)),
                "the longest of several sheets",
            );
            let all = names.join(", ").replace(char::is_control, " ");
            self.open =
                Some(format!("whether the longest sheet has all rows: no other is read of {all}"));
        }
        let first = &text[..text.floor_char_boundary(usize::try_from(BYTES).unwrap_or_default())];
        self.lines(first);
        Ok(())
    }

    /// The same of a table that has a header, even if its names are as full of digits as `age_16_24`.
    pub fn with_names(mut self) -> Self {
        for (key, _) in &mut self.keys {
            *key = key.replace("header = false", "header = true");
        }
        Self { has_names: true, ..self }
    }

    /// Records that the last rows are not data.
    pub fn add_footer(&mut self, rows: usize) {
        match self.keys.iter_mut().find(|it| it.0.starts_with("csv = {")) {
            Some((key, _)) => *key = key.replace(" }", &format!(", footer = {rows} }}")),
            None => self
                .say(&format!("csv = {{ footer = {rows} }}"), "the rows at the end are not data"),
        }
    }

    /// The keys, a line each.
    #[must_use]
    pub fn keys(&self) -> String {
        self.keys.iter().flat_map(|(key, why)| [key, "   # ", why, "\n"]).collect()
    }

    /// The text of the first bytes.
    fn decoded(&mut self, first: &[u8]) -> String {
        let marked = Encoding::for_bom(first).map(|it| it.0).or_else(|| unmarked(first));
        let is_utf8 =
            std::str::from_utf8(first).map_or_else(|it| it.error_len().is_none(), |_| true);
        let encoding = match marked {
            Some(encoding) => encoding,
            None if is_utf8 => encoding_rs::UTF_8,
            None => {
                // The encoding in which most column names are known; if names do not help, the one with the most
                // plausible letter sequences.
                let known = |it: &'static Encoding| {
                    let text = it.decode(first).0;
                    let names = text
                        .split(['\n', '\r'])
                        .filter(|it| !it.is_empty())
                        .take(5)
                        .flat_map(|it| it.split([',', ';', '\t', '|']));
                    words::known(&names.map(plain).collect::<Vec<_>>())
                };
                let mut counts = OTHERS.map(known);
                counts.sort_unstable();
                let [.., second, most] = counts;
                let by_names = OTHERS.into_iter().find(|it| most > second && known(it) == most);
                let best = by_names.unwrap_or_else(|| {
                    let mut letters = EncodingDetector::new(Iso2022JpDetection::Deny);
                    letters.feed(first, true);
                    letters.guess(None, Utf8Detection::Deny)
                });
                self.say(
                    &format!("encoding = \"{}\"", best.name().to_lowercase()),
                    "the text is not UTF-8; correct the encoding if this guess is wrong",
                );
                best
            }
        };
        encoding.decode(first).0.into_owned()
    }

    /// Delimiter, comments, lines before the header, and whether there is one.
    fn lines(&mut self, text: &str) {
        let known =
            |names: &[&str]| words::known(&names.iter().map(|it| plain(it)).collect::<Vec<_>>());
        let CsvOptions { delimiter, header, skip, comment, escape, .. } =
            layout::detect(text, &known);
        (self.is_csv, self.has_names) = (true, header);
        let options = [
            comment.map(|it| format!("comment = \"{it}\"")),
            (delimiter != ',').then(|| format!("delimiter = \"{}\"", delimiter.escape_default())),
            escape.map(|it| format!("escape = \"{}\"", it.escape_default())),
            (skip > 0).then(|| format!("skip = {skip}")),
            (!header).then(|| "header = false".to_owned()),
        ];
        let options: Vec<String> = options.into_iter().flatten().collect();
        if !options.is_empty() {
            let why = if self.has_names {
                "detected from its lines"
            } else {
                "the first line contains values, so columns are referred to by number"
            };
            self.say(&format!("csv = {{ {} }}", options.join(", ")), why);
        }
    }
}
