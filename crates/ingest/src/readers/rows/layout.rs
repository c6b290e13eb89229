//! Finds how delimited text is laid out: its delimiter, its comments, and the line on which its table begins.
//!
//! Guarantee: a line with a number as long as a subscriber's is never taken for a title above a header.

use super::comments::{is_row, marks};
use crate::mapping::CsvOptions;

/// 50 lines that are not blank may come before a header.
const TITLES_MOST: usize = 50;

/// A line that is not blank, with the number of all lines before it.
type Line<'text> = (usize, &'text str);

/// The layout of a text from its first lines; `known` counts the names of columns among the fields of a line.
pub fn detect(text: &str, known: &dyn Fn(&[&str]) -> usize) -> CsvOptions {
    let text = text.replace("\r\n", "\n");
    let all = text.split(['\n', '\r']).enumerate();
    let mut lines: Vec<Line<'_>> = all.clone().filter(|it| !it.1.trim().is_empty()).collect();
    // A spreadsheet may name its delimiter in a line of its own.
    let named = lines.iter().find(|it| !it.1.starts_with('#')).and_then(|it| {
        Some((it.0, it.1.strip_prefix("sep=")?.chars().next().filter(char::is_ascii)?))
    });
    lines.retain(|it| named.is_none_or(|named| named.0 != it.0));
    let unmarked: Vec<Line<'_>> =
        lines.iter().copied().filter(|it| !it.1.starts_with('#')).collect();
    let usual = |mark| usual(if unmarked.is_empty() { &lines } else { &unmarked }, mark);
    let best = [',', ';', '\t', '|'].into_iter().max_by_key(|it| (usual(*it), *it == ','));
    let delimiter = named.map(|it| it.1).or(best.filter(|it| usual(*it).1 > 0)).unwrap_or(',');
    let width = usual(delimiter).1 + 1;
    let is_comment = |it: &str| it.starts_with('#') && !is_row(it, delimiter, width);
    let comments = lines.iter().filter(|it| is_comment(it.1)).count();
    let has_comments = comments > 0 && comments + unmarked.len() == lines.len();
    let lines = if has_comments { unmarked } else { lines };
    // A path may end with \ before its last quote.
    let is_inside = |it: &str| !it.is_empty() && !it.starts_with(delimiter);
    let has_escapes = lines.iter().flat_map(|it| it.1.split("\\\"").skip(1)).any(is_inside);
    let is_whole = |it: &Line<'_>| !is_comment(it.1) && marks(it.1, delimiter) + 1 == width;
    let (first, header) = begin(&lines, delimiter, &is_whole, known);
    let is_plain = |it: Line<'_>| it.1.is_empty() || (has_comments && it.1.starts_with('#'));
    CsvOptions {
        delimiter,
        header,
        skip: if all.take(first).all(is_plain) { 0 } else { first },
        comment: has_comments.then_some('#'),
        escape: has_escapes.then_some('\\'),
        ..CsvOptions::default()
    }
}

/// How many lines have the usual number of a mark, and that number; titles and notes may outnumber a short table.
fn usual(lines: &[Line<'_>], mark: char) -> (usize, usize) {
    let mut counts: Vec<usize> = lines.iter().map(|it| marks(it.1, mark)).collect();
    counts.sort_unstable();
    let runs = counts.chunk_by(|one, other| one == other).map(|it| (it.len(), it[0]));
    let most = runs.filter(|it| it.1 > 0).max().unwrap_or_default();
    let is_last = lines.last().is_some_and(|it| marks(it.1, mark) == most.1);
    let is_table =
        2 * most.0 >= lines.len() || (most.0 > 1 && is_last && lines.len() < TITLES_MOST);
    if is_table { most } else { (0, 0) }
}

/// The number of lines before the table, and whether it begins with a header.
fn begin(
    lines: &[Line<'_>],
    delimiter: char,
    is_whole: &dyn Fn(&Line<'_>) -> bool,
    known: &dyn Fn(&[&str]) -> usize,
) -> (usize, bool) {
    let top = || lines.iter().take(TITLES_MOST);
    let mut counts: Vec<usize> = lines.iter().map(|it| filled(it.1, delimiter).len()).collect();
    counts.sort_unstable();
    // A spreadsheet pads a title with delimiters.
    let full = counts.get(counts.len() * 3 / 4).copied().unwrap_or_default();
    let above_people = top().take_while(|it| !filled(it.1, delimiter).into_iter().any(may_be_id));
    let headers = above_people.filter_map(|line| {
        let names = filled(line.1, delimiter);
        let (known, is_full) = (known(&names), is_whole(line) && 2 * names.len() > full);
        // Known names are a header even where the rows end with a delimiter and it does not.
        let is_header = (is_full || (known > 1 && names.len() >= full)) && are_names(&names);
        is_header.then_some((known, line.0))
    });
    let first = top().find(|it| is_whole(it) && !filled(it.1, delimiter).is_empty());
    let Some(first) = first.or(lines.first()) else { return (0, false) };
    let first_names = filled(first.1, delimiter);
    // Without a known name, a line of words below a row is another row.
    let is_title = |it: &Line<'_>| !is_whole(it) || 2 * filled(it.1, delimiter).len() <= full;
    let is_sure =
        |it: &(usize, usize)| it.0 > 0 || top().take_while(|own| own.0 < it.1).all(is_title);
    match headers.filter(is_sure).min_by_key(|it| std::cmp::Reverse(it.0)) {
        Some((_, before)) => (before, true),
        None => (first.0, are_names(&first_names)),
    }
}

/// The fields of a line that are not empty.
fn filled(line: &str, delimiter: char) -> Vec<&str> {
    let mut is_quoted = false;
    let fields = line.split(|it| {
        is_quoted ^= it == '"';
        it == delimiter && !is_quoted
    });
    fields.map(|it| it.trim().trim_matches('"')).filter(|it| !it.is_empty()).collect()
}

/// Whether all fields have letters, and few digits apart from a year: `Population 2021`.
fn are_names(fields: &[&str]) -> bool {
    let is_year = |it: &&str| it.len() == 4 && it.parse::<u16>().is_ok_and(|it| it / 200 == 10);
    let is_name = |name: &&str| {
        let words = name.split([' ', '_', '(', ')']).filter(|it| !is_year(it));
        words.flat_map(str::chars).filter(char::is_ascii_digit).count() <= 2
            && name.chars().any(char::is_alphabetic)
    };
    !fields.is_empty() && fields.iter().all(is_name)
}

/// Whether a field may be a subscriber's id: seven digits or more, and no sentence, date or time.
pub fn may_be_id(field: &str) -> bool {
    let is_prose = field.contains(' ') && field.contains(char::is_alphabetic);
    let digits = field.matches(char::is_numeric).count();
    let is_date =
        field.contains(':') || (digits <= 8 && field.matches(['-', '/', '.']).count() == 2);
    digits >= 7 && !is_prose && !is_date
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_table_is_found_below_titles_whatever_ends_its_lines() {
        let known = |all: &[&str]| all.iter().filter(|it| ["zone", "msisdn"].contains(it)).count();
        for (text, expected) in [
            ("zone;people|A1;1,5|", (';', 0, true)),
            ("||zone,people|A,1|", (',', 0, true)),
            ("Census||of 2021|||zone;people|A;1|", (';', 5, true)),
            ("Census 2021,,|,,|a,b,c|A,1,2|B,3,4|", (',', 2, true)),
            ("Source:,the office|Date:,2021-03-21||zone,people|A,1|B,2|", (',', 3, true)),
            ("Objections||msisdn|447700900001|", (',', 2, true)),
            ("Objections, today|msisdn|447700900001|447700900002|", (',', 1, true)),
            ("sep=;|zone;people|A;1|", (';', 1, true)),
            ("# made today|Census|zone,people|A,1|B,2|", (',', 2, true)),
            ("Export||447700900001,2026-10-01|447700900002,2026-10-01|", (',', 2, false)),
            // Somebody who objects is no title, whatever follows.
            ("447700900001,|msisdn,day|447700900002,2026-10-01|", (',', 0, false)),
            ("c1,53.4,-2.2|c,n,n|c3,53.5,-2.3|", (',', 0, false)),
        ] {
            for end in ["\n", "\r\n", "\r"] {
                let found = super::detect(&text.replace('|', end), &known);
                assert_eq!((found.delimiter, found.skip, found.header), expected, "{text} {end:?}");
            }
        }
    }
}
