//! Files that a known program lays out in its own way, as delimited text with a header.

use std::io::{self, BufRead, Cursor, Read};

use super::delimited::ROW_MOST;

/// The columns that a line of Squid's native `access.log` gives.
const SQUID: &str =
    "start_time\tend_time\tduration_ms\tclient\tresult\tbytes\tmethod\thost\tuser\tpeer\tcontent\n";

/// The columns of the lists of OpenCelliD; those of a single country come without this line.
const OPENCELLID: &str =
    "radio,mcc,net,area,cell,unit,lon,lat,range,samples,changeable,created,updated,averageSignal\n";

/// A known layout, with what its reader has learnt so far.
pub enum Listing {
    /// Squid's native `access.log`; tabs divide its fields afterwards.
    Squid,
    /// A log of Zeek; tabs divide its fields afterwards.
    Zeek(Zeek),
    /// A list of OpenCelliD.
    OpenCellId,
}

/// What the lines of a Zeek log that begin with `#` have said.
pub struct Zeek {
    separator: String,
    /// What it writes for a field that is not set, and for an empty one.
    nothing: [String; 2],
    fields: Option<String>,
}

impl Default for Zeek {
    fn default() -> Self {
        let nothing = ["-", "(empty)"].map(str::to_owned);
        Self { separator: "\t".to_owned(), nothing, fields: None }
    }
}

/// The `format` of a mapping for a text that begins with this line, if only that reads it.
#[must_use]
pub fn format_of(line: &str) -> Option<&'static str> {
    let radio = line.split(',').next().unwrap_or_default();
    let is_cell = ["GSM", "UMTS", "CDMA", "LTE", "NR", "NBIOT"].contains(&radio)
        && line.split(',').count() == OPENCELLID.split(',').count()
        && line.split(',').skip(1).all(|it| it.is_empty() || it.parse::<f64>().is_ok());
    if line.starts_with("#separator ") {
        Some("zeek")
    } else if is_cell {
        Some("opencellid")
    } else {
        squid(line).map(|_| "squid")
    }
}

/// A line of Squid as a row. Of its URL only the host is kept; a request that was denied, and a probe, are rows
/// without values.
fn squid(line: &str) -> Option<String> {
    let fields: Vec<&str> = line.split_ascii_whitespace().take(10).collect();
    let [end, lasted, client, result, bytes, method, url, user, peer, content] = fields[..] else {
        return None;
    };
    let (seconds, thousandths) = end.split_once('.').filter(|it| it.1.len() == 3)?;
    let end_ms: u64 = format!("{seconds}{thousandths}").parse().ok()?;
    // Squid writes its line when the answer has been sent.
    let start_ms = end_ms.checked_sub(lasted.parse().ok()?)?;
    if !result.contains('/') || !peer.contains('/') {
        return None;
    }
    // A load balancer connects and hangs up, or asks the proxy itself, and is nobody who logged in.
    let is_for_no_site =
        ["error:", "/", "*", "-", "cache_object:"].iter().any(|it| url.starts_with(it))
            || url.contains("/squid-internal-");
    if result.contains("DENIED") || is_for_no_site && user == "-" {
        return Some("\t".to_owned());
    }
    let place =
        url.split_once("://").filter(|it| !it.0.contains(['/', '?'])).map_or(url, |it| it.1);
    let authority = place.split(['/', '?', '#']).next().unwrap_or_default();
    // For a request that it cannot parse it writes `error:invalid-request`.
    let host = authority.rsplit('@').next().filter(|it| !it.starts_with("error:")).unwrap_or("-");
    let values = [lasted, client, result, bytes, method, host, user, peer, content];
    Some(format!(
        "{start_ms}\t{end_ms}\t{}",
        values.map(|it| if it == "-" { "" } else { it }).join("\t")
    ))
}

impl Zeek {
    /// A line as a header or a row; none for any other.
    fn line(&mut self, line: &str) -> Result<Option<String>, &'static str> {
        if let Some(written) = line.strip_prefix("#separator ") {
            let byte = written.strip_prefix("\\x").and_then(|it| u8::from_str_radix(it, 16).ok());
            self.separator = byte.map_or_else(|| written.to_owned(), |it| char::from(it).into());
            return if written.is_empty() { Err("the separator is missing") } else { Ok(None) };
        }
        let (key, value) = line.split_once(&self.separator).unwrap_or((line, ""));
        match key {
            "#unset_field" => value.clone_into(&mut self.nothing[0]),
            "#empty_field" => value.clone_into(&mut self.nothing[1]),
            "#fields" => {
                let names = value.replace(&self.separator, "\t");
                return match self.fields.replace(names.clone()) {
                    None => Ok(Some(names)),
                    Some(before) if before == names => Ok(None),
                    Some(_) => Err("a second log with other fields begins"),
                };
            }
            // Zeek escapes a # at the beginning of a row.
            _ if key.starts_with('#') => {}
            _ if self.fields.is_none() => {
                return Err("a log of Zeek must name its #fields before the row");
            }
            _ => {
                let values = line.split(&self.separator);
                let values =
                    values.map(|it| if self.nothing.iter().any(|own| own == it) { "" } else { it });
                return Ok(Some(values.collect::<Vec<_>>().join("\t")));
            }
        }
        Ok(None)
    }
}

/// The text of a listing as a table.
pub struct Listed<R> {
    input: R,
    listing: Listing,
    /// The number of the last line.
    line: u64,
    /// Whether a line that is not blank has been read.
    is_begun: bool,
    out: Cursor<Vec<u8>>,
}

impl<R: BufRead> Listed<R> {
    /// Reads `input` from its beginning.
    pub fn new(input: R, listing: Listing) -> Self {
        Self { input, listing, line: 0, is_begun: false, out: Cursor::default() }
    }

    /// What the next line becomes, which may be nothing; `None` at the end.
    fn next_line(&mut self) -> io::Result<Option<String>> {
        let mut bytes = Vec::new();
        let most = u64::try_from(ROW_MOST).unwrap_or(u64::MAX);
        if self.input.by_ref().take(most).read_until(b'\n', &mut bytes)? == 0 {
            return Ok(None);
        }
        self.line += 1;
        let wrong = |what: &str| io::Error::other(format!("{what} at line {}", self.line));
        if bytes.len() >= ROW_MOST {
            return Err(wrong("there are too many bytes without a line end"));
        }
        let line = String::from_utf8_lossy(&bytes);
        let line = line.trim_end_matches(['\n', '\r']);
        if line.is_empty() {
            return Ok(Some(String::new()));
        }
        let is_first = !std::mem::replace(&mut self.is_begun, true);
        let (header, row) = match &mut self.listing {
            // A line of another form has too few fields, and is counted as malformed.
            Listing::Squid => (SQUID, Some(squid(line).unwrap_or_else(|| "?".to_owned()))),
            Listing::Zeek(log) => ("", log.line(line).map_err(wrong)?),
            Listing::OpenCellId if line.starts_with("radio,") => ("", Some(line.to_owned())),
            Listing::OpenCellId => (OPENCELLID, Some(line.to_owned())),
        };
        let header = if is_first { header } else { "" };
        Ok(Some(row.map_or_default(|it| format!("{header}{it}\n"))))
    }
}

impl<R: BufRead> Read for Listed<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.out.fill_buf()?.is_empty() {
            let Some(text) = self.next_line()? else { break };
            self.out = Cursor::new(text.into_bytes());
        }
        self.out.read(buffer)
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_probe_is_a_row_without_values() {
        for request in [
            "- error:transaction-end-before-headers",
            "GET /health",
            "OPTIONS *",
            "GET http://proxy/squid-internal-mgr/info",
        ] {
            let line =
                format!("1790000000.250 0 192.0.2.9 NONE_NONE/000 0 {request} - HIER_NONE/- -");
            assert_eq!(super::squid(&line).as_deref(), Some("\t"), "{request}");
        }
    }
}
