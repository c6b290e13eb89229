//! Own zones in a question: it names each of its zones in a condition.
//!
//! So the same statement of two partners with different zones is two questions, and a new zone changes no stored answer.

use std::collections::BTreeSet;

use planning::plan::beside_zone;
use publication::dimension::{self, Dimension};
use publication::{JointFilter, View};

use super::question::Question;
use crate::analyse::statement_inputs::Asking;
use crate::error::Result;
use crate::refusal::remedy::ADD;
use crate::refusal::rule::grouping;
use crate::schema::view::column;

/// The question with a condition on each dimension of zones that it uses: all of the caller's, unless it has one.
///
/// # Errors
/// `Q12` if the caller has no zone, or if a place is asked for both by zone and by district or authority.
pub fn named(mut question: Question, asking: &Asking<'_>) -> Result<Question> {
    let grouped = question.sets.iter().flatten();
    let mut used: BTreeSet<Dimension> = grouped.chain(question.filters.keys()).copied().collect();
    used.extend(question.selection.joint.iter().flat_map(JointFilter::dimensions));
    used.extend((question.view == View::ZonePresence).then_some(Dimension::Zone));
    if let Some((zone, other)) = beside_zone(|it| used.contains(&it)) {
        let found = format!("`{}` and `{}` describe the same place", column(zone), column(other));
        return Err(grouping::not_registered(found, "one of them", asking.sql)
            .remedy(format!("leave out `{}`", column(other))));
    }
    for dimension in dimension::ALL.into_iter().filter(|it| it.is_zone() && used.contains(it)) {
        let all = asking.lists.codes.list(dimension).labels();
        if all.is_empty() {
            let allowed = "zones of your own, and zones for everybody";
            return Err(
                grouping::not_registered("you have no zone", allowed, asking.sql).remedy(ADD)
            );
        }
        question.filters.entry(dimension).or_insert_with(|| all.iter().cloned().collect());
    }
    Ok(question)
}

/// Refuses a condition that combines a zone with other `dimensions`, unless the zone is among the `keys`: a question
/// that names a zone has no rows from elsewhere, and its zones are one place.
///
/// # Errors
/// `Q12` then.
pub fn check_joint(
    dimensions: &[Dimension],
    keys: &[Dimension],
    asking: &Asking<'_>,
) -> Result<()> {
    let Some(zone) = dimensions.iter().find(|it| it.is_zone() && !keys.contains(it)) else {
        return Ok(());
    };
    let found = format!("one condition combines `{}` with another column", column(*zone));
    Err(grouping::not_registered(found, "that where the zone is in GROUP BY", asking.sql)
        .remedy(format!("group by `{}`, or give it a condition of its own", column(*zone))))
}
