//! How a file is written: its format, encoding, delimiter and header, from its first bytes.

use std::io::{Cursor, Read};
use std::path::Path;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::Encoding;

use super::words::{self, plain};
use crate::formats::Packing;
use crate::rows::comments::{is_row, marks};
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
pub struct Written {
    /// The keys of a mapping that say so, each with a reason.
    keys: Vec<(String, String)>,
    /// Whether its columns have names.
    pub has_names: bool,
    /// Whether it has lines with delimiters.
    pub is_csv: bool,
    /// Whether it is Parquet, whose instants may be in UTC without saying so.
    pub is_parquet: bool,
}

impl Written {
    /// Looks at the first bytes of a file.
    ///
    /// # Errors
    /// A fault when it cannot be read.
    pub fn of(object: &Object, path: &Path) -> Result<Self> {
        let packed = object.range(0..object.bytes.min(BYTES));
        let packed = packed.map_err(|cause| io_error("read", path, &cause))?;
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
        let mut written = Self { has_names: true, ..Self::default() };
        let extension = path.to_string_lossy().to_ascii_lowercase();
        let is_called = |names: &[&str]| names.iter().any(|it| extension.contains(it));
        if first.starts_with(b"PAR1") {
            written.is_parquet = true;
            if !is_called(&[".parquet"]) {
                written.say("format = \"parquet\"", "detected from its first bytes");
            }
            return Ok(written);
        }
        let text = written.decoded(&first);
        if text.trim_start().starts_with('{') {
            if !is_called(&[".json", ".ndjson"]) {
                written.say("format = \"jsonl\"", "each line is an object");
            }
            return Ok(written);
        }
        if !is_called(&[".csv", ".tsv", ".txt"]) {
            written.say("format = \"csv\"", "detected from its lines");
        }
        written.is_csv = true;
        written.lines(&text);
        Ok(written)
    }

    fn say(&mut self, key: &str, why: &str) {
        self.keys.push((key.to_owned(), why.to_owned()));
    }

    /// Records that the last row is not data.
    pub fn add_footer(&mut self) {
        match self.keys.iter_mut().find(|it| it.0.starts_with("csv = {")) {
            Some((key, _)) => *key = key.replace(" }", ", footer = 1 }"),
            None => self.say("csv = { footer = 1 }", "the last row is not data"),
        }
    }

    /// The keys, a line each.
    #[must_use]
    pub fn keys(&self) -> String {
        self.keys.iter().flat_map(|(key, why)| [key, "   # ", why, "\n"]).collect()
    }

    /// The text of the first bytes, without a last line that is cut.
    fn decoded(&mut self, first: &[u8]) -> String {
        let marked = encoding_rs::Encoding::for_bom(first);
        let is_utf8 =
            std::str::from_utf8(first).map_or_else(|it| it.error_len().is_none(), |_| true);
        let encoding = match marked {
            Some((encoding, _)) => encoding,
            None if is_utf8 => encoding_rs::UTF_8,
            None => {
                // The encoding in which most column names are known; if names do not help, the one with the most
                // plausible letter sequences.
                let known = |it: &'static Encoding| {
                    let text = it.decode(first).0;
                    let names = text.lines().take(5).flat_map(|it| it.split([',', ';', '\t', '|']));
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
        let text = encoding.decode(first).0.into_owned();
        text.rsplit_once('\n').map_or(text.clone(), |it| it.0.to_owned())
    }

    /// Delimiter, comments, lines before the header, and whether there is one.
    fn lines(&mut self, text: &str) {
        let mut options = Vec::new();
        let mut lines: Vec<&str> = text.lines().filter(|it| !it.trim().is_empty()).collect();
        let mut unmarked: Vec<&str> =
            lines.iter().copied().filter(|it| !it.starts_with('#')).collect();
        // A spreadsheet may name its delimiter in a line of its own.
        let named = unmarked.first().and_then(|it| it.strip_prefix("sep=")?.chars().next());
        if named.is_some() {
            let line = unmarked.remove(0);
            lines.retain(|it| *it != line);
        }
        // The delimiter that most lines have equally often.
        let usual = |mark: char| {
            let lines = if unmarked.is_empty() { &lines } else { &unmarked };
            let mut counts: Vec<usize> = lines.iter().map(|it| marks(it, mark)).collect();
            counts.sort_unstable();
            let middle = counts.get(counts.len() / 2).copied().unwrap_or_default();
            (counts.iter().filter(|it| **it == middle && middle > 0).count(), middle)
        };
        let best = [',', ';', '\t', '|'].into_iter().max_by_key(|it| (usual(*it), *it == ','));
        let delimiter = named.or(best.filter(|it| usual(*it).1 > 0)).unwrap_or(',');
        let fields = usual(delimiter).1;
        let is_comment = |it: &str| it.starts_with('#') && !is_row(it, delimiter, fields + 1);
        let comments = lines.iter().filter(|it| is_comment(it)).count();
        if comments > 0 && comments + unmarked.len() == lines.len() {
            options.push("comment = \"#\"".to_owned());
            lines = unmarked;
        }
        if delimiter != ',' {
            options.push(format!("delimiter = \"{}\"", delimiter.escape_default()));
        }
        // A path may end with \ before its last quote.
        let is_inside = |it: &str| !it.is_empty() && !it.starts_with(delimiter);
        if lines.iter().flat_map(|it| it.split("\\\"").skip(1)).any(is_inside) {
            options.push("escape = \"\\\\\"".to_owned());
        }
        let before =
            lines.iter().take_while(|it| is_comment(it) || marks(it, delimiter) != fields).count();
        let before = if before < lines.len().min(20) { before } else { 0 };
        let skip = before + usize::from(named.is_some());
        if skip > 0 {
            options.push(format!("skip = {skip}"));
        }
        let header = lines.get(before).map_or(&[][..], std::slice::from_ref);
        let names: Vec<String> = header
            .iter()
            .flat_map(|it| it.split(delimiter))
            .map(|it| plain(it.trim_matches('"')))
            .collect();
        let is_name = |it: &String| {
            it.chars().filter(char::is_ascii_digit).count() <= 2
                && it.chars().any(char::is_alphabetic)
        };
        self.has_names =
            names.iter().filter(|it| !it.is_empty()).all(is_name) && names.iter().any(is_name);
        if !self.has_names {
            options.push("header = false".to_owned());
        }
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
