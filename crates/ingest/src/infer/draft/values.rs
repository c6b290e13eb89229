//! Proposes how the values of a column are read: the unit of durations, and the meanings of words.

use super::Lines;
use crate::infer::profile::Profile;
use crate::infer::words;
use crate::mapping::DurationUnit;
use crate::schema::{Column, Kind};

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
