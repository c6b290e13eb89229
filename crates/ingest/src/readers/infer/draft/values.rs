//! Proposes how the values of a column are read: the separators of numbers, the unit of durations, and the meanings of words.

use super::{DECIMAL_COMMA, Lines};
use crate::mapping::DurationUnit;
use crate::readers::infer::profile::Profile;
use crate::readers::infer::words;
use crate::record::schema::{Column, Kind};

/// The thousands separator of a column, or a question where 1.200 may be a fraction too.
pub(super) fn thousands(column: &Column, found: &Profile, lines: &mut Lines) {
    let has_comma = lines.keys.iter().any(|it| it == DECIMAL_COMMA);
    let decimal = |mark: char| if mark == '.' || (has_comma && mark != ',') { ',' } else { '.' };
    let numbers =
        || found.values.iter().filter(|it| it.starts_with(|it: char| it.is_ascii_digit()));
    let fits = |mark: &char| {
        numbers().any(|it| it.contains(*mark))
            && numbers().all(|it| is_grouped(it, *mark, decimal(*mark)))
    };
    let Some(mark) = [',', '.', ' ', '\''].into_iter().find(fits) else { return };
    if lines.keys.iter().any(|it| it.starts_with("thousands")) {
        return;
    }
    let is_shown = |it: &String| {
        it.matches(mark).count() > 1
            || it.contains(decimal(mark))
            || (column.kind == Kind::Integer && it.contains(mark) && !it.ends_with("000"))
    };
    // A radius comes with degrees, which show the decimal separator.
    let is_other = column.kind == Kind::Length && has_comma == (mark == '.');
    if !".,".contains(mark) || is_other || numbers().any(is_shown) {
        if mark == '.' {
            lines.key_once(DECIMAL_COMMA);
        }
        lines.keys.push(format!("thousands = \"{mark}\"   # as in {}", found.name));
    } else {
        let question =
            format!("whether 1{mark}200 in {} is twelve hundred or a fraction", found.name);
        let (other, keys) = (decimal(mark), &mut lines.keys);
        keys.push(format!(
            "# thousands = \"{mark}\"   # with decimal = \"{other}\", or decimal = \"{mark}\" alone: {question}"
        ));
        lines.open.push(question);
    }
}

/// Whether a number has no `mark`, or has it between groups of digits; in India all but the last group have two.
fn is_grouped(number: &str, mark: char, decimal: char) -> bool {
    let (whole, fraction) = number.split_once(decimal).unwrap_or((number, ""));
    let are_digits = |it: &str| it.bytes().all(|it| it.is_ascii_digit());
    let groups: Vec<&str> = whole.split(mark).collect();
    let is_placed = match groups[..] {
        [first, ref middle @ .., last] => {
            let has = |it: &str, least: usize| (least..=3).contains(&it.len());
            has(first, 1)
                && !first.starts_with('0')
                && middle.iter().all(|it| has(it, 2))
                && has(last, 3)
        }
        _ => true,
    };
    is_placed && groups.into_iter().all(are_digits) && are_digits(fraction)
}

/// The unit of durations, from the column's name, or a question.
pub(super) fn duration(found: &Profile, lines: &mut Lines) {
    let parts = |it: &str| {
        let (first, last) = it.split_once(':')?;
        last.parse::<u8>().ok().filter(|it| *it < 60).and(first.parse::<u32>().ok())
    };
    if found.all(|it| parts(it).is_some()) {
        // 90:00 cannot be hours.
        if found.values.iter().filter_map(|it| parts(it)).any(|it| it > 24) {
            lines.keys.push(
                "duration = \"mm:ss\"   # some values have more than 24 before the colon"
                    .to_owned(),
            );
            return;
        }
        let question =
            format!("whether {} has minutes and seconds, or hours and minutes", found.name);
        lines.keys.push(format!("# duration = \"mm:ss\"   # or \"hh:mm\": {question}"));
        lines.open.push(question);
        return;
    }
    let unit = DurationUnit::of_name(&found.name);
    let has_numbers = found.values.iter().any(|it| it.parse::<f64>().is_ok());
    if unit.is_none() && has_numbers {
        let question = format!(
            "whether {} is in seconds or milliseconds: half of its values are over {}",
            found.name,
            found.median()
        );
        lines.keys.push(format!("# duration = \"milliseconds\"   # {question}"));
        lines.open.push(question);
    }
    lines.keys.extend(
        unit.map(|it| format!("duration = \"{}\"   # inferred from the column name", it.name())),
    );
}

/// The words of a column that are not built in, in a file whose columns have these `names`.
pub(super) fn words(column: &Column, found: &Profile, names: &[String], lines: &mut Lines) {
    let words = found.words();
    let texts: Vec<&str> = words.iter().map(|it| it.0).collect();
    let meanings = words::meanings(column, &texts, &words::spoken(names));
    let mut own: Vec<(&str, Vec<String>)> = Vec::new();
    // Single letters count no more once there are custom words.
    let mut letters: Vec<(&str, String)> = Vec::new();
    for ((word, count), meanings) in words.iter().zip(meanings) {
        let mut meanings = meanings.into_iter();
        let meaning = meanings.next().filter(|_| meanings.next().is_none());
        match meaning {
            Some(meaning) if is_built_in(column, word, meaning) => {
                letters.extend((word.len() == 1).then(|| (meaning, format!("{word:?}"))));
            }
            Some(meaning) => match own.iter_mut().find(|it| it.0 == meaning) {
                Some(all) => all.1.push(format!("{word:?}")),
                None => own.push((meaning, vec![format!("{word:?}")])),
            },
            None if *count >= 3 => {
                lines.open.push(format!("what {word:?} means in {} ({count} rows)", found.name));
            }
            None => lines.open.push(format!("what some rare values mean in {}", found.name)),
        }
    }
    let is_marked_alone = column.kind == Kind::Flag
        && found.values.len() < found.rows
        && own.iter().map(|it| it.0).chain(letters.iter().map(|it| it.0)).all(|it| it == "true");
    if is_marked_alone && !words.is_empty() {
        // An unmarked row has the other value: otherwise a missing value would count against loading.
        own.push(("false", vec!["\"\"".to_owned()]));
    }
    if !own.is_empty() {
        for (meaning, letter) in letters {
            match own.iter_mut().find(|it| it.0 == meaning) {
                Some(all) => all.1.push(letter),
                None => own.push((meaning, vec![letter])),
            }
        }
        let own: Vec<String> = own
            .into_iter()
            .map(|(meaning, words)| format!("{meaning} = [{}]", words.join(", ")))
            .collect();
        lines.values.push(format!("{} = {{ {} }}", column.name, own.join(", ")));
    }
}

/// Whether a word has this meaning by default.
fn is_built_in(column: &Column, word: &str, meaning: &str) -> bool {
    if let Kind::Code(codes) = column.kind {
        return codes.iter().any(|it| {
            it.name == meaning
                && (it.name.eq_ignore_ascii_case(word)
                    || it.words.iter().any(|it| it.eq_ignore_ascii_case(word)))
        });
    }
    let known = if meaning == "true" {
        ["true", "t", "yes", "y", "1"]
    } else {
        ["false", "f", "no", "n", "0"]
    };
    known.iter().any(|it| it.eq_ignore_ascii_case(word))
}
