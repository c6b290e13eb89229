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
        "{HIDDEN}: hidden, because the cell has too few people, is too uncertain, or could reveal such a cell. The \
         reason is never given. It is not zero, and not missing."
    )
}

/// What a missing cell means.
pub(crate) fn missing() -> String {
    format!(
        "{MISSING}: missing, because none of its days was loaded. It is not hidden, and not zero."
    )
}

/// What the privacy loss is.
pub(crate) fn cost(facts: &Facts) -> String {
    format!(
        "The release costs each {} at most rho = {} and delta = {} in zero-concentrated differential \
         privacy; this implies epsilon = {} at delta = {:e}.",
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
            says: "There is a row for every combination of the public code lists, so the presence of a row reveals \
                nothing about people."
                .to_owned(),
        },
        Note {
            about: "Status",
            says:
                "A: published. near_threshold: published, but so close to the smallest number that is \
                   ever shown that it is likely too high. bounded: published, and more than half of its \
                   interval is not due to noise but allows for people who are in more cells than are counted in full (bias)."
                    .to_owned(),
        },
        Note {
            about: "Intervals",
            says: "Columns that end in _lo and _hi give the 95 % interval for the people that the row describes, \
                allowing for noise and for what contribution bounding removes; the interval of a count is cut off \
                at the minimum group size. Intervals do not account for differences between the operator's \
                customers and the population."
                .to_owned(),
        },
        Note {
            about: "Adding up",
            says: "Groups that do not overlap (gender, age, home) add up to their total in tables that are made \
                consistent with each other. Other groups do not: one person can be counted at several sites, in \
                   several places and at several hours."
                .to_owned(),
        },
        Note {
            about: "Who is counted",
            says: "Adult customers of one operator who use their own SIM, each counted once. People who objected \
                are excluded. Web tables exclude people who did not consent to them, and presence tables exclude \
                people while they are near a place that the operator has excluded."
                .to_owned(),
        },
        Note {
            about: "Columns",
            says: "people: distinct people, seen at least once in the period. average_day: people on an average day \
                of that type. reach: share of the people in the column reach_of. composition: share of the people \
                of the site or category. index: 100 times this composition, divided by the composition of \
                everybody. F+ and M+: women and men; each person of another or no stated gender is assigned to one \
                of the two at random, once."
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
