//! The notes that accompany every release, whatever the format.

use publication::{HIDDEN, MISSING};

use crate::tables::{Facts, Tables};

/// A note: what it is about, and what it says.
pub(crate) struct Note {
    pub about: &'static str,
    pub says: String,
}

/// How the release was made safe, in a sentence.
pub(crate) fn safe(facts: &Facts) -> String {
    format!(
        "Every published number is about {} people or more and carries noise that was paid for from \
         a privacy budget; all other cells are hidden.",
        facts.floor
    )
}

/// What a hidden cell means.
pub(crate) fn hidden() -> String {
    format!(
        "{HIDDEN}: hidden, because too few people, too uncertain, or apt to give away such a cell. \
         Which is never said. It is not zero, and not missing."
    )
}

/// What a missing cell means.
pub(crate) fn missing() -> String {
    format!("{MISSING}: missing, because no day of it was loaded. It is not hidden, and not zero.")
}

/// What the privacy loss is.
pub(crate) fn cost(facts: &Facts) -> String {
    format!(
        "The release costs each {} at most rho = {} and delta = {} in zero-concentrated differential \
         privacy; from that follows epsilon = {} at delta = {:e}.",
        facts.unit, facts.rho, facts.delta, facts.epsilon, facts.epsilon_delta
    )
}

/// What a reader of any table needs to know.
pub(crate) fn notes(tables: &Tables) -> Vec<Note> {
    let facts = tables.facts();
    let own = facts.notes.iter().map(|it| Note { about: "Note", says: it.clone() });
    let mut notes = vec![
        Note { about: "Hidden cells", says: hidden() },
        Note { about: "Missing cells", says: missing() },
        Note {
            about: "Rows",
            says: "There is a row for every combination of the public code lists, so which rows \
                   exist tells nothing about people."
                .to_owned(),
        },
        Note {
            about: "Status",
            says:
                "A: published. near_threshold: published, and so near the smallest number that is \
                   ever shown that it is likely too high. bounded: published, and more than half of its \
                   interval is not noise but for people who are in more cells than count in full (bias)."
                    .to_owned(),
        },
        Note {
            about: "Intervals",
            says: "Columns that end in _lo and _hi are the 95 % interval of the people that the row \
                   is about, with noise and with what bounding takes; that of a count is cut at the \
                   smallest group. They do not cover who is a customer of the operator."
                .to_owned(),
        },
        Note {
            about: "Adding up",
            says: "Where groups part people (gender, age, home), they add up to their whole in tables \
                   that are settled together. Others do not: one person is at several sites, in \
                   several places and at several hours."
                .to_owned(),
        },
        Note {
            about: "Who is counted",
            says: "Adult customers of one operator who use their own SIM, each once. Whoever objected \
                   is not among them; nor is anybody in web tables who did not agree to them, nor \
                   anybody near a place that the operator keeps out of presence."
                .to_owned(),
        },
        Note {
            about: "Columns",
            says: "people: different people, there at least once in the period. average_day: people of \
                   an average day of its kind. reach: share of all people of the table reach_of. \
                   composition: share of the people of the site or category. index: 100 times the \
                   composition here by that of everybody. F+ and M+: women and men, and each half of \
                   the people of another or no stated gender, by a coin that is tossed once for each."
                .to_owned(),
        },
        Note { about: "Smallest group", says: format!("{} people.", facts.floor) },
        Note { about: "Privacy unit", says: facts.unit.clone() },
        Note { about: "Privacy loss", says: cost(facts) },
    ];
    notes.extend(own);
    notes.push(Note { about: "Places", says: facts.geography.attribution().trim().to_owned() });
    notes
}
