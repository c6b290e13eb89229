//! Tells a comment from a row that begins with the same mark, such as the ticket `#1043`.

/// How many delimiters a line has: those in quotes do not count, and `\"` closes a quote only where a field ends.
pub fn marks(line: &str, mark: char) -> usize {
    let line = line.replace(&format!("\\\"{mark}"), &format!("\"{mark}")).replace("\\\"", "");
    line.split('"').step_by(2).map(|it| it.matches(mark).count()).sum()
}

/// Whether a line that begins with the mark of a comment has the `width` of a row, and a field that may be an id:
/// one word, or a number in groups. Prose has a blank after its mark and after its commas.
pub fn is_row(line: &str, delimiter: char, width: usize) -> bool {
    let may_be_id = |field: &str| {
        let is_word = !field.contains(' ') && field.contains(char::is_alphanumeric);
        let is_number = field.chars().all(|it| it.is_ascii_digit() || " +()\"".contains(it));
        is_word || (is_number && field.matches(char::is_numeric).count() > 4)
    };
    marks(line, delimiter) + 1 >= width && line.trim_end().split(delimiter).any(may_be_id)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_ticket_is_a_row_and_prose_is_not() {
        for (line, width) in
            [("#1043,447700900004,x", 3), ("# 7, 07700 900004", 2), ("#1043", 1), ("#id,day", 2)]
        {
            assert!(super::is_row(line, ',', width), "{line}");
        }
        for (line, width) in
            [("# made by a switch", 1), ("# list, of today", 2), ("#1043", 2), ("#####", 1)]
        {
            assert!(!super::is_row(line, ',', width), "{line}");
        }
    }
}
