//! Decides which rows are copied into a user's database: those that a statement needs there, and those that are read often.
//!
//! A stream costs no loading and no disk, but each scan takes milliseconds and reads all its rows. A copy has an index.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Instant;

use error::Result;
use query::{ESTIMATES, FIGURES, FreeTable, Slice, TableMonth, estimates_named_in};

use super::{PrivateDatabase, failed};
use crate::postmasters::access::{Access, accesses};
use crate::postmasters::table::{Layout, PrivateTable, ROWS_OF_A_COPY_MIN, feed_name};

/// A table of so many rows is copied in under a second.
const SMALL_TABLE_ROWS: u64 = 50_000;

/// PostgreSQL plans a statement a little longer for each child of a table. After so many statements, that has cost as much as
/// a copy of a middling table, such as a month of a whole country's residents.
const STATEMENTS_FOR_A_WHOLE_COPY: u32 = 1_000;
const MIDDLING_TABLE_ROWS: u64 = 300_000;

/// The rows that a database may hold after a copy, by the copy's reason. The last is about half of an instance's disk.
const ROWS_AT_FIRST_USE: u64 = 300_000;
const ROWS_IF_READ_OFTEN: u64 = 3_000_000;
const ROWS_IF_NEEDED: u64 = 4_000_000;

/// Once so many rows are copied before a statement, further streams wait for a later one.
const ROWS_BEFORE_A_STATEMENT: u64 = 300_000;

type Months = BTreeMap<Option<String>, TableMonth>;

struct StreamToCopy {
    slice: Slice,
    number: usize,
    rows: u64,
    /// Whether its scans have cost as much as a copy.
    repays_a_copy: bool,
}

/// A table whose copied streams could make room.
struct Candidate {
    name: String,
    copied_rows: u64,
    last_named: Option<Instant>,
}

impl PrivateDatabase {
    /// Gives the tables that a text names the layout that suits it, and says why the text must fail if it must.
    pub async fn prepare(&mut self, text: &str) -> Result<Option<String>> {
        for (name, access) in self.accesses_in(text) {
            self.lay_out_for(&name, access).await?;
            if access == Access::Sample
                && self.tables.get(&name).is_some_and(|it| it.layout != Layout::Copied)
            {
                return Ok(Some(format!(
                    "{name} cannot be sampled: it is too large, or an open transaction has read it; \
                     write WHERE random() < 0.1 for a tenth of its rows"
                )));
            }
        }
        Ok(None)
    }

    /// How a text reads the tables that it names, by their names in the feed.
    fn accesses_in(&self, text: &str) -> BTreeMap<String, Access> {
        let columns_of =
            |name: &str| self.feed.table(name).map(|table| Arc::clone(&table.about.columns));
        let mut named = accesses(text, &columns_of);
        // A word such as `visits` is mostly a column, and a table's layout may compute all its estimates. So a table of
        // estimates must stand in a FROM, unless it may be sampled.
        let in_from = estimates_named_in(text, self.database.default_schema());
        let has_sample = text.to_ascii_lowercase().contains("tablesample");
        let released: Vec<String> = named.keys().cloned().collect();
        for schema in [ESTIMATES, FIGURES].into_iter().filter(|_| has_sample || !in_from.is_empty())
        {
            let estimates = accesses(text, &|name| {
                let is_meant =
                    in_from.iter().any(|table| table.schema == schema && table.name == name)
                        || has_sample && released.iter().all(|other| other != name);
                is_meant.then(|| columns_of(&feed_name(schema, name))).flatten()
            });
            named.extend(
                estimates.into_iter().map(|(name, access)| (feed_name(schema, &name), access)),
            );
        }
        // The lists beside them are no estimates.
        for table in query::table_names(text) {
            let name = feed_name(
                table.schema.as_deref().unwrap_or(self.database.default_schema()),
                &table.name,
            );
            if columns_of(&name).is_some() {
                named.entry(name).or_insert(Access::Scan);
            }
        }
        named
    }

    /// Replaces the streams that earlier statements have read often by copies.
    ///
    /// This follows the scans and not the texts, because a prepared statement or a view names no table when it runs.
    pub async fn copy_what_is_read_often(&mut self) -> Result<()> {
        let mut copied_rows = 0;
        for name in self.feed.take_scanned_tables() {
            if self.tables.get(&name).is_some_and(|it| it.layout == Layout::OneStream) {
                self.lay_out_for(&name, Access::Scan).await?;
            }
            let Some(source) = self.feed.table(&name) else { continue };
            let months = source.months()?;
            let mut streams = self.streams_of(&name, &months);
            let all_rows = rows_of(&months);
            // A small table is copied at once: each of its streams would take several more scans to pay for itself.
            if all_rows > SMALL_TABLE_ROWS || !streams.iter().any(|it| it.repays_a_copy) {
                streams.retain(|it| it.repays_a_copy);
            } else if self.copied_rows() + all_rows <= ROWS_IF_READ_OFTEN
                && self.lay_out(&name, Layout::Copied, &source).await?
            {
                continue;
            }
            for StreamToCopy { slice, number, rows, .. } in streams {
                if copied_rows >= ROWS_BEFORE_A_STATEMENT {
                    break;
                }
                // If it cannot be copied now, it is tried again after as many scans.
                self.feed.reset_usage(number);
                let rows = rows.max(ROWS_OF_A_COPY_MIN);
                if self.make_room(&name, rows, ROWS_IF_READ_OFTEN).await?
                    && let Some(mut table) = self.tables.get(&name).cloned()
                {
                    let sql = table.copy_stream(&slice, number, &self.feed);
                    self.apply(&name, table, &sql).await;
                    copied_rows += rows;
                }
            }
        }
        if copied_rows > 0 {
            self.note_outdated_plans().await?;
        }
        Ok(())
    }

    fn streams_of(&self, name: &str, months: &Months) -> Vec<StreamToCopy> {
        let table = self.tables.get(name).filter(|it| it.layout == Layout::Streams);
        let streamed = table.into_iter().flat_map(PrivateTable::streamed);
        streamed
            .map(|(slice, number)| {
                let usage = self.feed.usage(number);
                // The stream of a withdrawn month stays, and has no rows.
                let listed_rows =
                    months.get(&slice.month).map(|it| it.rows(slice.level.as_deref()));
                let rows = usage.rows().or(listed_rows).unwrap_or_default();
                let repays_a_copy = usage.repays_a_copy(rows);
                StreamToCopy { slice: slice.clone(), number, rows, repays_a_copy }
            })
            .collect()
    }

    /// Gives a table the layout for one kind of access, unless a transaction has read it.
    async fn lay_out_for(&mut self, name: &str, access: Access) -> Result<()> {
        let Some((table, source)) = self.tables.get_mut(name).zip(self.feed.table(name)) else {
            return Ok(());
        };
        table.statements = table.statements.wrapping_add(1);
        table.last_named = Some(Instant::now());
        let is_planned_often = table.statements.is_multiple_of(STATEMENTS_FOR_A_WHOLE_COPY);
        let layout = table.layout;
        let may_change = match layout {
            Layout::OneStream => true,
            Layout::Streams => access != Access::Scan || is_planned_often,
            Layout::Copied => false,
        };
        if !may_change {
            return Ok(());
        }
        let months = source.months()?;
        let rows = rows_of(&months);
        let is_small = rows <= SMALL_TABLE_ROWS && self.copied_rows() + rows <= ROWS_AT_FIRST_USE;
        let is_to_be_copied = match access {
            Access::Scan if is_planned_often => {
                rows <= MIDDLING_TABLE_ROWS && self.copied_rows() + rows <= ROWS_IF_READ_OFTEN
            }
            // Hidden cells take room, so a first look does not store them.
            Access::Scan => is_small && months.values().all(|it| it.cells == 0),
            Access::Unknown => is_small,
            Access::Rescan | Access::Sample => {
                // The copies of its own slices go with its streams.
                let own = self.tables.get(name).map_or(0, |it| it.copied_rows(&self.feed));
                self.make_room(name, rows.saturating_sub(own), ROWS_IF_NEEDED).await?
            }
        };
        let is_copied = is_to_be_copied && self.lay_out(name, Layout::Copied, &source).await?;
        if !is_copied && layout == Layout::OneStream {
            self.lay_out(name, Layout::Streams, &source).await?;
        }
        Ok(())
    }

    /// Whether so many further rows of a table fit under a limit. If need be, other tables lose the copies of their
    /// streams, the longest unused first. A whole copy stays, because a prepared statement may sample it.
    async fn make_room(&mut self, name: &str, rows: u64, rows_max: u64) -> Result<bool> {
        let others = self.tables.iter().filter(|(other, _)| *other != name);
        let candidates =
            others.filter(|(_, table)| table.layout == Layout::Streams).map(|(other, table)| {
                Candidate {
                    name: other.clone(),
                    copied_rows: table.copied_rows(&self.feed),
                    last_named: table.last_named,
                }
            });
        let missing_rows = (self.copied_rows() + rows).saturating_sub(rows_max);
        for other in eviction_order(candidates.collect(), missing_rows) {
            // A table that a transaction has read keeps its copies, and the next is tried.
            if self.copied_rows() + rows > rows_max
                && let Some(source) = self.feed.table(&other)
            {
                self.lay_out(&other, Layout::Streams, &source).await?;
            }
        }
        Ok(self.copied_rows() + rows <= rows_max)
    }

    /// Lays a table out anew; false if a transaction has read it, or PostgreSQL fails.
    async fn lay_out(&mut self, name: &str, layout: Layout, source: &FreeTable) -> Result<bool> {
        let Some(mut table) = self.tables.get(name).cloned() else { return Ok(false) };
        let lock = format!("LOCK {} NOWAIT; SELECT", table.sql_name);
        if self.client.batch_execute(&lock).await.is_err() {
            return Ok(false);
        }
        let sql = table.lay_out(layout, source, &self.feed)?;
        Ok(self.apply(name, table, &sql).await)
    }

    /// Runs the statements that make a table what `changed` says, all or none; false if they fail.
    async fn apply(&mut self, name: &str, changed: PrivateTable, sql: &str) -> bool {
        if let Err(cause) = self.client.batch_execute(sql).await {
            tracing::warn!(what = %failed(cause), "a released table keeps a slower layout");
            return false;
        }
        self.tables.insert(name.to_owned(), changed);
        true
    }

    fn copied_rows(&self) -> u64 {
        self.tables.values().map(|table| table.copied_rows(&self.feed)).sum()
    }
}

fn rows_of(months: &Months) -> u64 {
    months.values().map(|month| month.rows(None)).sum()
}

/// The tables that have copies to lose, the longest unused first; none if all together would not free the missing rows.
fn eviction_order(mut candidates: Vec<Candidate>, missing_rows: u64) -> Vec<String> {
    if candidates.iter().map(|table| table.copied_rows).sum::<u64>() < missing_rows {
        return Vec::new();
    }
    candidates.retain(|table| table.copied_rows > 0);
    candidates.sort_by_key(|table| table.last_named);
    candidates.into_iter().map(|table| table.name).collect()
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn the_longest_unused_copies_go_first_and_none_in_vain() {
        let start = Instant::now();
        let table = |name: &str, copied_rows, second: Option<u64>| Candidate {
            name: name.to_owned(),
            copied_rows,
            last_named: second.map(|it| start + Duration::from_secs(it)),
        };
        let tables = || {
            vec![
                table("recent", 500, Some(9)),
                table("without_copies", 0, Some(1)),
                table("old", 300, Some(2)),
                table("only_behind_a_view", 200, None),
            ]
        };
        assert_eq!(eviction_order(tables(), 1_000), ["only_behind_a_view", "old", "recent"]);
        assert!(eviction_order(tables(), 1_001).is_empty());
    }
}
