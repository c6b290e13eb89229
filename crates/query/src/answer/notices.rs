//! The two notices of an answer: what it cost and whom it counts, and what bears most on its numbers.
//!
//! All remarks on each question stay in [`Paid::notes`], and `EXPLAIN PRIVACY` of a stored answer lists them.

use std::collections::BTreeSet;

use crate::answer::question_cost::Paid;
use crate::plan::intervals::NO_INTERVALS;

pub const NEWEST_MONTH: &str = "where no days are named, the answer is about the newest month";
pub const SPLIT_GROUPS: &str =
    "people and medians are of one month, and NULL for a group with days of two";
pub const CUT_GROUPS: &str = "a period that reaches into a month which is not read has no row";
pub const PUBLISHED_ALREADY: &str = "the same groups are published already, free of charge";

/// [`NO_INTERVALS`] beside other cautions.
const CALCULATED: &str = "calculated numbers contain noise, but have no intervals";

/// What is said of stays and trips unless the bounds are ranges.
pub const ONLY_NOISE: &str = ", and intervals cover only noise; without quorate.weighted, people whom no event shows are missing";

const LOWER_BOUND: &str = "some numbers are lower bounds: the method misses much of what they count, as it does of \
                           trips under 2 km and trips between errands";
const PEOPLE_SEEN: &str = "some counts have no estimate, and are of the people who were seen, without those whom no \
                           event shows there";

const CAUTIONS_MAX: usize = 3;
const SEPARATOR: &str = "; ";

/// What may mislead in an answer, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Caution {
    TooLow,
    LowerBound,
    PeopleSeen,
    Clock,
    HiddenNumbers,
    HiddenParts,
    ChargedAgain,
    OfRelease,
    Outage,
    PartlyCovered,
    WideIntervals,
    NearThreshold,
    PlaceError,
    Inferred,
}

/// What is told with the answer of a statement.
#[derive(Debug, Default)]
pub struct Notices {
    pub(crate) is_weighted: bool,
    pub(crate) has_ranges: bool,
    /// Each month, with its days if it is not whole.
    pub(crate) months: BTreeSet<String>,
    /// The highest threshold of a table that has hidden groups.
    pub(crate) threshold: Option<u64>,
    /// What the budget still pays for.
    pub(crate) budget: Option<String>,
    pub(crate) cautions: Vec<(Caution, String)>,
    /// What was known before anything was measured.
    pub(crate) of_statement: Vec<String>,
}

impl Notices {
    /// Says which numbers of a statement's aggregates are no estimates of a whole.
    pub(crate) fn add_limits_of(&mut self, aggregates: &[super::Rows]) {
        if aggregates.iter().any(|rows| rows.has_lower_bounds) {
            self.cautions.push((Caution::LowerBound, LOWER_BOUND.to_owned()));
        }
        if aggregates.iter().any(|rows| rows.has_people_seen) {
            self.cautions.push((Caution::PeopleSeen, PEOPLE_SEEN.to_owned()));
        }
    }

    /// The notices; `head` words the cost and the groups of all questions together.
    #[must_use]
    pub fn lines(mut self, paid: &[Paid], head: impl FnOnce(&Paid) -> String) -> Vec<String> {
        let Some(all) = Paid::together(paid) else { return self.of_statement };
        let whom = if self.is_weighted {
            "the adult population"
        } else {
            "customers, not the population,"
        };
        let threshold = self.threshold.map_or_default(|it| format!(" (threshold {it} people)"));
        let counts = format!("counts {whom} in {}", Vec::from_iter(self.months).join(" and "));
        let first: Vec<String> =
            [head(&all) + &threshold, counts].into_iter().chain(self.budget).collect();
        self.cautions.sort_by_key(|(kind, _)| *kind);
        self.cautions.dedup_by_key(|(kind, _)| *kind);
        let more =
            (self.cautions.len() > CAUTIONS_MAX).then(|| "EXPLAIN PRIVACY says more".to_owned());
        // The first notice names the months, and a release that was read.
        let is_said = |it: &String| {
            it.starts_with(NEWEST_MONTH) || it.starts_with(PUBLISHED_ALREADY) && all.is_of_release()
        };
        let of_statement = self
            .of_statement
            .into_iter()
            .filter(|it| !is_said(it))
            .map(|it| it.replace(NO_INTERVALS, CALCULATED));
        let cautions = self
            .cautions
            .into_iter()
            .take(CAUTIONS_MAX)
            .map(|(_, text)| if self.has_ranges { text.replace(ONLY_NOISE, "") } else { text });
        let second: Vec<String> = cautions.chain(more).chain(of_statement).collect();
        [first, second]
            .into_iter()
            .filter(|it| !it.is_empty())
            .map(|it| it.join(SEPARATOR))
            .collect()
    }

    /// Adds the notices of a further aggregate of a statement to those so far, without saying anything twice.
    pub fn merge(lines: &mut Vec<String>, more: Vec<String>) {
        for (at, line) in more.into_iter().enumerate() {
            let Some(known) = lines.get_mut(at) else {
                lines.push(line);
                continue;
            };
            for clause in line.split(SEPARATOR) {
                if !known.contains(clause) {
                    known.extend([SEPARATOR, clause]);
                }
            }
        }
    }

    /// Says that the numbers of a statement have lost their intervals, if anything was measured.
    pub fn add_lack_of_intervals(lines: &mut Vec<String>) {
        if !lines.is_empty() {
            Self::merge(lines, vec![String::new(), CALCULATED.to_owned()]);
        }
    }
}
