//! The name that somebody probably meant.

/// A list of names for an error, with a guess in front when one is near.
#[must_use]
pub fn choices<'name>(wrong: &str, known: impl IntoIterator<Item = &'name str>) -> String {
    let known: Vec<&str> = known.into_iter().collect();
    let list = if known.is_empty() { "none".to_owned() } else { known.join(", ") };
    match nearest(wrong, &known) {
        Some(guess) => format!("{list}; did you mean `{guess}`?"),
        None => list,
    }
}

/// The nearest of `known`, when at most a third of its letters differ.
#[must_use]
pub fn nearest<'name>(wrong: &str, known: &[&'name str]) -> Option<&'name str> {
    let (far, name) = scored(wrong, known).min()?;
    (far <= (name.chars().count() / 3).max(1)).then_some(name)
}

/// All of `known`, the nearest first.
#[must_use]
pub fn nearest_first<'name>(wrong: &str, known: &[&'name str]) -> Vec<&'name str> {
    let mut all: Vec<_> = scored(wrong, known).collect();
    all.sort_unstable();
    all.into_iter().map(|it| it.1).collect()
}

fn scored<'own, 'name>(
    wrong: &str,
    known: &'own [&'name str],
) -> impl Iterator<Item = (usize, &'name str)> + use<'own, 'name> {
    let wrong = wrong.to_lowercase();
    known.iter().map(move |it| (strsim::levenshtein(&wrong, &it.to_lowercase()), *it))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_near_name_is_guessed_and_a_far_one_is_not() {
        let known = ["subscriber_id", "event_time", "cell_id"];
        assert_eq!(nearest("subscriber", &known), Some("subscriber_id"));
        assert_eq!(nearest("Event_Tine", &known), Some("event_time"));
        assert_eq!(nearest("postcode", &known), None);
        assert!(choices("cel_id", known).ends_with("did you mean `cell_id`?"));
    }
}
