//! The rows that no estimate gives: a place whose flows are all hidden, or a breakdown that a month does not have.
//!
//! Without them, a statement that worked last month would return nothing, and not say why.

use std::collections::BTreeSet;

use error::Result;
use publication::dimension::{DAY_TYPES, Dimension};
use publication::pools::is_pool;

use crate::calendar::measured_days;
use crate::estimator::{Estimator, Layout};
use crate::published::Basis;
use crate::request::{Request, far_end_of};

/// The second place or site in the row that stands for all pairs without a row of their own.
pub(super) const OTHER_PAIRS: &str = "other";

/// The labels of the rows of a request by a subject, for each place or site of its measure but the `listed` ones.
pub(super) fn unlisted(
    estimator: &Estimator<'_>,
    request: &Request,
    listed: &BTreeSet<&str>,
) -> Result<Vec<Vec<String>>> {
    let layouts = estimator.layouts(request.measure, &request.when, Basis::Adults)?;
    let Some((subject, keys)) = request.by.split_first() else { return Ok(Vec::new()) };
    let mut codes = BTreeSet::new();
    for layout in &layouts {
        // A flow ends in a place of the list in which it begins.
        let names_it = |key: &&Dimension| **key == *subject || far_end_of(**key) == Some(*subject);
        for key in layout.keys().iter().filter(names_it) {
            codes.extend(layout.labels(*key)?);
        }
    }
    codes.retain(|code| !is_pool(code) && !listed.contains(code.as_str()));
    let mut rows: Vec<Vec<String>> = codes.into_iter().map(|code| vec![code]).collect();
    for key in keys {
        let labels = labels_of(*key, &layouts);
        let longer = |row: &Vec<String>| -> Vec<Vec<String>> {
            labels.iter().map(|label| [row, std::slice::from_ref(label)].concat()).collect()
        };
        rows = rows.iter().flat_map(longer).collect();
    }
    Ok(rows)
}

/// A key with an open list of labels, such as a second place, has one row for all of them.
fn labels_of(key: Dimension, layouts: &[Layout<'_>]) -> Vec<String> {
    let labels: Vec<String> = match key {
        Dimension::Day => {
            let days = layouts.iter().flat_map(|layout| measured_days(layout.release));
            days.collect::<BTreeSet<_>>().iter().map(ToString::to_string).collect()
        }
        Dimension::DayType => DAY_TYPES.map(str::to_owned).into(),
        Dimension::Gender => Dimension::GenderPlus.declared_labels(),
        Dimension::Mcc => Vec::new(),
        _ => key.declared_labels(),
    };
    if labels.is_empty() { vec![OTHER_PAIRS.to_owned()] } else { labels }
}
