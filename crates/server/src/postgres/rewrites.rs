//! The changes to a text without questions, before PostgreSQL gets it.

use query::Database;
use query::split::{with_hidden_last, with_time_labels};

/// A text without questions, as PostgreSQL must get it to sort hidden figures last and to compare days rightly; `None` if
/// it needs no change.
pub fn for_postgres(database: Database, sql: &str) -> Option<String> {
    // Without released tables a bare name is of estimates, whose dates are no texts.
    let labelled = database.has_releases().then(|| with_time_labels(sql)).flatten();
    with_hidden_last(labelled.as_deref().unwrap_or(sql)).or(labelled)
}
