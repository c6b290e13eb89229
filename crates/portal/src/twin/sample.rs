//! A sample of a twin's files: the same people in each, with all their rows, so that the files join.

use std::io::{self, BufRead, BufReader, Read};

/// The most people of a sample.
const PEOPLE: u64 = 500;

/// One in so many of a twin's people is in its sample.
pub fn step(people: u64) -> u64 {
    people.div_ceil(PEOPLE).max(1)
}

/// The header of a file about so many `people`, and the rows of those at even steps among them, by person.
pub fn of(file: impl Read, people: u64) -> io::Result<String> {
    let (mut file, step) = (BufReader::new(file), step(people));
    let (mut header, mut line, mut rows) = (String::new(), String::new(), Vec::new());
    file.read_line(&mut header)?;
    while file.read_line(&mut line)? > 0 {
        // A row begins with the mark and the person, as in `true,syn-00000001`.
        let person =
            line.split(',').nth(1).and_then(|it| it.trim_end().strip_prefix("syn-")?.parse().ok());
        if let Some(person) = person.filter(|it: &u64| it.is_multiple_of(step)) {
            rows.push((person, line.clone()));
        }
        line.clear();
    }
    rows.sort_by_key(|it| it.0);
    Ok(rows.into_iter().fold(header, |text, it| text + &it.1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_of_a_sample_has_its_person_and_every_person_all_rows() {
        let file = |sites: &[&str]| {
            let rows = sites
                .iter()
                .flat_map(|site| (1..=1_500).map(move |it| format!("true,syn-{it:08}{site}\n")));
            of(rows.fold("head\n".to_owned(), |text, it| text + &it).as_bytes(), 1_500).unwrap()
        };
        let (people, visits) = (file(&[""]), file(&[",a", ",b"]));
        assert_eq!(people.lines().count(), 1 + 500);
        let joined = people.lines().skip(1).flat_map(|it| [format!("{it},a"), format!("{it},b")]);
        assert!(joined.eq(visits.lines().skip(1)));
    }
}
