//! Marks a release of synthetic people as such, in every format.

use super::model::Facts;

/// The first note of a release of synthetic people.
const SYNTHETIC: &str = "Synthetic people: nobody in this release exists. The people, their places and what they do were \
                         made by a program; the protection is the real one.";

/// What ends a title of people who do not exist.
pub(super) const MARK: &str = " (synthetic people)";

/// Facts whose title, description and notes say that people are synthetic, where they are: each format shows
/// one of them at least.
pub(super) fn marked(mut facts: Facts) -> Facts {
    if facts.synthetic {
        facts.title.push_str(MARK);
        facts.description = format!("{SYNTHETIC} {}", facts.description);
        facts.notes.insert(0, SYNTHETIC.to_owned());
    }
    facts
}
