//! Keeps times and numbers of rows from being proposed as the subscriber: both can look like phone numbers.

use super::{Draft, Lines};
use crate::readers::infer::headings::heading_of;
use crate::readers::infer::profile::Profile;
use crate::record::id_patterns::{Heading, Returns, Sighting, Suspicion};
use crate::record::schema::Column;

impl Draft {
    /// Whether the name of a column says that it has the time or the number of each row.
    pub(super) fn is_named_for_rows(&self, column: &Profile) -> bool {
        let is_own = |it: &Profile| it.name == column.name;
        let is_called = |kind: &str| self.called(kind, is_own).is_some_and(is_own);
        heading_of(&column.name) == Heading::Records
            || column.instants().is_some()
                && ["time", "date", "start_date", "end_date"].into_iter().any(is_called)
    }

    /// Asks for the subscriber if the likeliest column does not behave like people; returns whether it asked.
    pub(super) fn doubt_subscriber(&self, column: &Column, lines: &mut Lines) -> bool {
        let found = (column.name == "subscriber_id").then(|| self.find(column)).flatten();
        let Some(found) = found else { return false };
        let Some(suspicion) = self.suspicion(found) else { return false };
        let question = format!(
            "which column identifies the subscriber: the first values of {} {}",
            found.name,
            suspicion.evidence()
        );
        lines.columns.push(format!("# subscriber_id = \"…\"   # {question}"));
        lines.open.push(question);
        true
    }

    fn suspicion(&self, ids: &Profile) -> Option<Suspicion> {
        let time = self.find(self.class?.column("time")?);
        let heading = heading_of(&ids.name);
        if time.is_some_and(|it| it.name == ids.name) && self.two_part_time().is_none() {
            return Some(Suspicion::Times);
        }
        // Without a column of instants, the ids and their heading alone decide.
        let times = time.and_then(Profile::milliseconds);
        let sighting = |(row, id): (&usize, &String)| {
            let time_ms = times.as_ref().map_or(Some(0), |it| it.get(row).copied())?;
            Some(Sighting { id: id.clone(), time_ms, place: row.to_string() })
        };
        let rows: Vec<Sighting> =
            ids.value_rows.iter().zip(&ids.values).filter_map(sighting).collect();
        Suspicion::of(&rows, heading).filter(|it| !Returns::new(*it).clear(rows))
    }
}
