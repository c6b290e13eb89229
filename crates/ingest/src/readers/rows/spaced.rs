//! Removes blanks between a delimiter and a quote, as in `"a", "b"`: without this the quote would be a character of its
//! value, and a delimiter inside it would split the field. Where blanks are the delimiter, removes those that pad a field.
//!
//! Guarantee: nothing changes but those blanks; a file without any at its beginning is read as it is.

use std::io::{self, BufRead, Cursor, Read};

use super::delimited::ROW_MOST;
use crate::mapping::CsvOptions;

/// 64 KB show how a file is written.
const LOOKED_AT: u64 = 1 << 16;

/// The text of a file from its beginning, without such blanks.
///
/// # Errors
/// An error of the source.
pub fn without_blanks(
    mut text: Box<dyn BufRead + Send>,
    options: &CsvOptions,
) -> io::Result<Box<dyn BufRead + Send>> {
    let byte = |it: char| u8::try_from(it).ok();
    let (quote, delimiter) =
        (options.quote.and_then(byte), byte(options.delimiter).unwrap_or(b','));
    let mut first = Vec::new();
    text.by_ref().take(LOOKED_AT).read_to_end(&mut first)?;
    let follows_blank = |at: usize| {
        let before = first.get(..at).unwrap_or_default();
        let bare = before.trim_ascii_end();
        before.ends_with(b" ") && bare.last().is_none_or(|it| *it == delimiter)
    };
    let has_blanks = if delimiter == b' ' {
        options.padded.unwrap_or_else(|| is_padded(&String::from_utf8_lossy(&first)))
    } else {
        quote.is_some_and(|it| memchr::memchr_iter(it, &first).any(follows_blank))
    };
    let whole = Cursor::new(first).chain(text);
    if !has_blanks {
        return Ok(Box::new(whole));
    }
    Ok(Box::new(Unspaced {
        inner: whole,
        quote,
        delimiter,
        escape: options.escape.and_then(byte),
        place: Place::Start,
        blanks: 0,
        out: Vec::new(),
        at: 0,
    }))
}

/// Whether more lines agree in their number of fields if a run of blanks is one delimiter; otherwise it encloses empty
/// fields.
fn is_padded(text: &str) -> bool {
    let agreeing = |count: fn(&str) -> usize| {
        let lines = text.split(['\n', '\r']).filter(|it| !it.is_empty());
        let mut counts: Vec<usize> = lines.map(count).collect();
        counts.sort_unstable();
        counts.chunk_by(|one, other| one == other).map(<[usize]>::len).max()
    };
    agreeing(|it| it.split(' ').filter(|it| !it.is_empty()).count())
        > agreeing(|it| it.split(' ').count())
}

/// Where in a row a reader is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    /// In front of a field.
    Start,
    /// In one without quotes, or after its closing quote.
    Plain,
    /// Between quotes.
    Quoted,
    /// After an escape between quotes.
    Escaped,
    /// At a quote that may be the last, or the first of two.
    Ended,
}

/// Text without blanks in front of quotes.
struct Unspaced<R> {
    inner: R,
    quote: Option<u8>,
    delimiter: u8,
    escape: Option<u8>,
    place: Place,
    /// Blanks that were read and may be part of a value.
    blanks: usize,
    out: Vec<u8>,
    /// How much of `out` was taken.
    at: usize,
}

impl<R: BufRead> Unspaced<R> {
    fn take(&mut self, byte: u8) {
        // Blanks beyond the length of a row are passed on, so that the row is refused.
        if self.place == Place::Start && byte == b' ' && self.blanks < ROW_MOST {
            self.blanks += usize::from(self.delimiter != b' ');
            return;
        }
        let blanks = std::mem::take(&mut self.blanks);
        if self.place != Place::Start || Some(byte) != self.quote {
            self.out.extend(std::iter::repeat_n(b' ', blanks));
        }
        self.out.push(byte);
        let is_end = byte == self.delimiter || matches!(byte, b'\n' | b'\r');
        self.place = match self.place {
            Place::Quoted if Some(byte) == self.escape => Place::Escaped,
            Place::Quoted if Some(byte) == self.quote => Place::Ended,
            Place::Escaped | Place::Quoted => Place::Quoted,
            Place::Start | Place::Ended if Some(byte) == self.quote => Place::Quoted,
            _ if is_end => Place::Start,
            _ => Place::Plain,
        };
    }
}

impl<R: BufRead> BufRead for Unspaced<R> {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        while self.at >= self.out.len() {
            self.out.clear();
            self.at = 0;
            let input = self.inner.fill_buf()?.to_vec();
            if input.is_empty() {
                let blanks = std::mem::take(&mut self.blanks);
                self.out.extend(std::iter::repeat_n(b' ', blanks));
                break;
            }
            self.inner.consume(input.len());
            for byte in input {
                self.take(byte);
            }
        }
        Ok(self.out.get(self.at..).unwrap_or_default())
    }

    fn consume(&mut self, bytes: usize) {
        self.at += bytes;
    }
}

impl<R: BufRead> Read for Unspaced<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.fill_buf()?.read(buffer)?;
        self.consume(read);
        Ok(read)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn blanks_go_before_quotes_and_nowhere_else() {
        let check = |text: &str, expected: &str| {
            let source = Box::new(Cursor::new(text.as_bytes().to_vec()));
            let options = CsvOptions { escape: Some('\\'), ..CsvOptions::default() };
            let mut read = String::new();
            without_blanks(source, &options).unwrap().read_to_string(&mut read).unwrap();
            assert_eq!(read, expected, "{text:?}");
        };
        check(
            "\"a\", \"b\"\n\"1\",  \"2, \"\"x\"\", 3\"\n",
            "\"a\",\"b\"\n\"1\",\"2, \"\"x\"\", 3\"\n",
        );
        check(" \"a\", b, \" c\"\n", "\"a\", b,\" c\"\n");
        check("\"a\", \"b \\\", \\\" c\", ", "\"a\",\"b \\\", \\\" c\", ");
        check("a, b\n1, 2\n", "a, b\n1, 2\n");
    }
}
