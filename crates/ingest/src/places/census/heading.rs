//! What the name of a column of counts says: whom it counts, in which year and in which unit.

use reference::Gender;

use super::ages::{ABOVE, Ages, BELOW, TOTALS, UNSTATED};
use super::words::{all_words, asides, has_any, words};

/// Names of the only column of counts. Without ages, the first two count adults and the others everybody.
pub const COUNTS: [&str; 5] = ["people", "adults", "observation", "obs value", "value"];
/// Words that may stand around the sex, age and year in the name of a column of counts.
const FILLERS: &str = "age aged ages year years yrs old y to and or than of in sex sexes pop mid usual resident residents \
                       residence type categories measures value number count estimate estimated not t a e o i";
const WOMEN: [&str; 5] = ["f", "female", "females", "woman", "women"];
const MEN: [&str; 5] = ["m", "male", "males", "man", "men"];
const PER_CENT: [&str; 9] =
    ["percent", "percentage", "percentages", "cent", "pct", "pc", "share", "proportion", "prozent"];
const THOUSANDS: [&str; 3] = ["thousands", "thousand", "ths"];

/// A table has at most so many columns such as `POP21`.
const YEARS_SIDE_BY_SIDE_MAX: usize = 6;

/// What the numbers of a column are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    People,
    Thousands,
    PerCent,
}

impl Unit {
    /// The unit that a name, a title or a label states.
    pub fn of(text: &str) -> Self {
        let words = all_words(text);
        let close = text.to_lowercase().replace([' ', ',', '.'], "").replace('’', "'");
        let has_zeros = ["000s", "'000", "(000", "(1000)", "x1000", "in1000", "milesde"]
            .iter()
            .any(|it| close.contains(it));
        if text.contains('%') || has_any(&words, &PER_CENT) {
            Self::PerCent
        // `Rounded to the nearest thousand` and `per thousand` are no units.
        } else if (has_zeros || has_any(&words, &THOUSANDS))
            && !has_any(&words, &["nearest", "per"])
        {
            Self::Thousands
        } else {
            Self::People
        }
    }
}

/// A column of counts, with what its name says about them.
pub struct Count {
    pub at: usize,
    pub year: Option<i16>,
    pub gender: Option<Gender>,
    pub ages: Option<Ages>,
    pub unit: Unit,
}

impl Count {
    /// The columns of counts in a header.
    pub fn all(names: &[String]) -> Vec<Self> {
        let names = &with_ranges_apart(names);
        let called = |any: &[&str]| {
            let is_called = |own: &String, name: &str| {
                without_unit(own).join(" ") == name && Unit::of(own) != Unit::PerCent
            };
            let at =
                any.iter().find_map(|name| names.iter().position(|own| is_called(own, name)))?;
            Some(Self { at, year: None, gender: None, ages: None, unit: Unit::of(&names[at]) })
        };
        let mut wide: Vec<Self> =
            names.iter().enumerate().filter_map(|(at, name)| Self::of(at, name)).collect();
        // `POB24` is the population of 2024. Single years of age come by the dozen.
        let is_of_few_ages =
            wide.iter().filter(|count| count.is_by_age()).count() <= YEARS_SIDE_BY_SIDE_MAX;
        for count in wide.iter_mut().filter(|_| is_of_few_ages) {
            if let [word, year] = &words(&names[count.at])[..]
                && ["pop", "population"].contains(&word.as_str())
                && year.len() == 2
            {
                (count.ages, count.year) = (Some(Ages::ALL), year_in(&format!("20{year}")));
            }
        }
        // Eurostat calls the total `T`. One letter says too little without ages beside it.
        let is_total = |count: &Self| count.gender.is_none() && !count.is_by_age();
        if wide.iter().any(Self::is_by_age) && !wide.iter().any(is_total) {
            let total = names.iter().position(|name| name.trim().eq_ignore_ascii_case("t"));
            wide.extend(total.and_then(|position| Self::of(position, "total")));
        }
        // Women and men beside the total of one year are of that year.
        let mut years = wide.iter().filter_map(|count| count.year);
        if let Some(only) = years.next().filter(|first| years.all(|year| year == *first)) {
            for count in wide.iter_mut().filter(|count| count.gender.is_some()) {
                count.year = Some(only);
            }
        }
        // Percentages beside the counts that they are of say nothing more.
        let counted: Vec<_> = wide
            .iter()
            .filter(|it| it.unit != Unit::PerCent)
            .map(|it| (it.gender, it.ages.unwrap_or(Ages::ALL)))
            .collect();
        let has_ages = wide.iter().any(|it| it.unit != Unit::PerCent && it.is_by_age());
        wide.retain(|it| {
            it.unit != Unit::PerCent
                || !(has_ages || counted.contains(&(it.gender, it.ages.unwrap_or(Ages::ALL))))
        });
        match called(&COUNTS) {
            Some(only) if wide.iter().filter(|it| it.is_by_age()).count() < 2 => vec![only],
            _ if wide.is_empty() => {
                called(&["residents", "resident", "usual residents", "pop", "number"])
                    .into_iter()
                    .collect()
            }
            _ => wide,
        }
    }

    /// The column with a name, if that says nothing but whom it counts.
    fn of(at: usize, name: &str) -> Option<Self> {
        let is_known = |word: &String| {
            let mut known = FILLERS
                .split(' ')
                .chain(TOTALS)
                .chain(ABOVE)
                .chain(BELOW)
                .chain(WOMEN)
                .chain(MEN)
                .chain(UNSTATED);
            word.parse::<u8>().is_ok() || known.any(|it| it == word)
        };
        let mut rest = without_unit(name);
        let year = rest.iter().find_map(|it| year_in(it));
        rest.retain(|it| year_in(it).is_none());
        // Brackets may hold whom it counts, `Population (65+)`, or the numbers of notes, `Total (1, 2)`.
        let has_ages = |words: &[String]| words.iter().any(|it| it.parse::<u8>().is_ok());
        for aside in
            asides(name).filter(|it| it.iter().all(is_known) && !has_any(it, &["categories"]))
        {
            let is_range =
                aside.len() > 1 && aside.iter().any(|it| it.parse::<u8>().is_ok_and(|it| it > 12));
            if is_range && !has_ages(&rest)
                || !has_ages(&aside) && gender_of(&aside).flatten().is_some()
            {
                rest.extend(aside);
            }
        }
        let (gender, ages) = (gender_of(&rest).flatten(), Ages::of_words(&rest));
        let says_whom = ages.is_some() || !has_ages(&rest) && (year.is_some() || gender.is_some());
        let year = year.or_else(|| year_in(name));
        // `A1` or `T2` is the code of a variable, and no age.
        let is_variable = matches!(&rest[..], [letter, number] if ["t", "a", "e", "o", "i"].contains(&letter.as_str()) && number != "total");
        (says_whom && !is_variable && rest.iter().all(is_known)).then_some(Self {
            at,
            year,
            gender,
            ages,
            unit: Unit::of(name),
        })
    }

    pub fn is_by_age(&self) -> bool {
        self.ages.is_some_and(|it| it != Ages::ALL)
    }
}

/// A header that writes 10 to 14 as `AGE1014` or `Y_1014` means 5 to 9 by `AGE59` or `Y_59`.
fn with_ranges_apart(names: &[String]) -> Vec<String> {
    // `Y2021` is a year, unless another name has four digits that cannot be one.
    let shows_ranges = |name: &String| {
        digits_of_ages(name).is_some_and(|(_, digits)| {
            digits.len() == 4 && (name.starts_with(['a', 'A']) || year_in(digits).is_none())
        })
    };
    let has_ranges = names.iter().any(shows_ranges);
    let apart = |name: &String| {
        let mut written = name.clone();
        if let Some((start, digits)) = digits_of_ages(name).filter(|_| has_ranges) {
            written.insert(start + digits.len() / 2, '-');
        }
        written
    };
    names.iter().map(apart).collect()
}

/// Two to four digits after the `AGE` or `Y` that a name begins with, and their position.
fn digits_of_ages(name: &str) -> Option<(usize, &str)> {
    let begins =
        |word: &&str| name.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word));
    let start = ["age", "y_", "y"].into_iter().find(begins)?.len();
    let digits = name.get(start..)?.split('_').next()?;
    let is_number = digits.bytes().all(|byte| byte.is_ascii_digit());
    (is_number && (2..=4).contains(&digits.len())).then_some((start, digits))
}

/// Whom a column of counts is about if no other column has ages: everybody, unless its name says otherwise.
pub fn ages_in_name(name: &str) -> Ages {
    if without_unit(name) == ["people"] || has_any(&all_words(name), &["adults"]) {
        return Ages::ADULTS;
    }
    let count = Count::all(&[name.to_owned()]).pop();
    count.and_then(|count| count.ages).unwrap_or(Ages::ALL)
}

/// The words of a name without those of its unit.
fn without_unit(name: &str) -> Vec<String> {
    let mut all = words(name);
    if Unit::of(name) != Unit::People {
        let others = ["per", "in", "x", "s", "000", "1000"];
        all.retain(|word| !PER_CENT.iter().chain(&THOUSANDS).chain(&others).any(|it| it == word));
    }
    all
}

/// Whether the name of a column that is not read speaks of an age that none of the counts has.
pub fn names_lost_ages(name: &str, counts: &[Count]) -> bool {
    let words = words(name);
    let years: Vec<u8> = words.iter().filter_map(|it| it.parse().ok()).collect();
    let Some(&first) = years.first() else { return false };
    let is_of_ages = years.len() > 1
        || has_any(&words, &["age", "aged", "ages", "years"])
        || has_any(&words, &ABOVE);
    let gender = gender_of(&words).flatten();
    let has_them = |it: &Count| {
        it.is_by_age()
            && it.ages.is_some_and(|ages| ages.contains(first))
            && (gender.is_none() || it.gender.is_none() || it.gender == gender)
    };
    is_of_ages && !counts.iter().any(has_them)
}

/// The gender that some words name, `Some(None)` for all.
#[expect(clippy::option_option, reason = "unreadable, all, or one")]
pub fn gender_of(words: &[String]) -> Option<Option<Gender>> {
    match (has_any(words, &WOMEN), has_any(words, &MEN)) {
        (true, false) => Some(Some(Gender::F)),
        (false, true) => Some(Some(Gender::M)),
        (true, true) => Some(None),
        _ if has_any(words, &["x", "other", "diverse", "non"]) => Some(Some(Gender::X)),
        _ => (has_any(words, &TOTALS) || has_any(words, &["t"])).then_some(None),
    }
}

/// The first year of the calendar in a text.
pub fn year_in(text: &str) -> Option<i16> {
    let numbers = text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok());
    numbers.into_iter().find(|it| (1900..2200).contains(it))
}
