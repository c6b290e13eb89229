//! Questions about a month with an earlier list of sites than the one that their statement was read with.

use std::collections::BTreeSet;

use error::{Code, Reason};
use publication::dimension::Dimension;

use crate::analyse::question::Question;
use crate::error::{Error, Result};
use crate::schema::bins::Lists;

/// Confines a question to the sites, brands and categories that its month has, and returns a notice of the change.
///
/// # Errors
/// `Q16` if it names none of them, or if it would not mean the same under both lists.
pub fn fit(question: &mut Question, read_with: &Lists, of_month: &Lists) -> Result<Option<String>> {
    let (month, selection) = (question.period, &question.selection);
    let cohorts = || selection.cohorts.iter();
    if !question.view.is_of_web() && !cohorts().any(|cohort| cohort.view.is_of_web()) {
        return Ok(None);
    }
    let refusal = |what: String| {
        Error::policy(Code::Q16, what)
            .with_reason(Reason::OtherListOfSites)
            .allowed("months with one list of sites; `quorate sites list` shows when it changed")
            .remedy(
                "ask about the months before and after the change separately; nothing was charged",
            )
    };
    let joints = selection.joint.iter().chain(cohorts().flat_map(|cohort| &cohort.joint));
    let partitions = joints.flat_map(|joint| &joint.axes).chain(&selection.merges);
    let of_cohorts = cohorts().flat_map(|cohort| &cohort.filters).map(|filter| filter.dimension);
    let selected: BTreeSet<_> = partitions.map(|part| part.dimension).chain(of_cohorts).collect();
    for dimension in Dimension::of_sites() {
        let [known, listed] = [read_with, of_month]
            .map(|lists| lists.codes.list(dimension).labels().iter().collect::<BTreeSet<_>>());
        let is_used = question.filters.contains_key(&dimension)
            || question.sets.iter().any(|set| set.contains(&dimension));
        if selected.contains(&dimension) || (is_used && !listed.is_subset(&known)) {
            return Err(refusal(format!("the list of sites changed after {month}")));
        }
        let Some(bins) = question.filters.get_mut(&dimension) else { continue };
        let first = bins.first().cloned();
        bins.retain(|bin| listed.contains(bin));
        if let Some(first) = first.filter(|_| bins.is_empty()) {
            return Err(refusal(format!("`{first}` was not on the list of sites in {month}")));
        }
    }
    Ok(Some(format!(
        "the list of sites changed after {month}, so web figures before and after are no trend"
    )))
}
