//! The statements that make and change one free table of a private PostgreSQL.
//!
//! It is an ordinary table with a key, as client programs expect. Its rows are those of foreign tables that inherit
//! from it, and which the feed fills at each scan. It begins with one of them for all rows, which costs no loading.
//! Once a statement names it, it gets one for each month, and for each level of the newest: PostgreSQL skips those
//! that a condition excludes. A table is copied instead if it is small and has no hidden cells or is read often, or
//! if a statement would scan it many times or sample it.
//! Every layout returns the same rows. Source: PostgreSQL 15, 5.10 and 5.11.5.

use std::collections::BTreeMap;
use std::sync::Arc;

use arrow::datatypes::SchemaRef;
use error::Result;
use query::{FreeTable, Slice, sql_type};

use super::feed::{Feed, Stream};
use crate::mirror::{literal, quoted};

/// The schema of the foreign tables, which no user may enter; their server has the same name.
pub(super) const STREAMS: &str = "quorate_streams";

/// Reading so many cells takes less time than starting a stream for each of their levels.
const FEW_CELLS: u64 = 10_000;

/// Where the rows of a table are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Layout {
    /// In one stream.
    OneStream,
    /// In streams by month.
    Streams,
    /// In the table.
    Copied,
}

/// A table as it is in the database.
#[derive(Clone, Debug)]
pub(super) struct PrivateTable {
    name: String,
    /// With its schema, and quoted.
    pub sql_name: String,
    columns: SchemaRef,
    has_primary_key: bool,
    pub layout: Layout,
    /// How many statements have named it.
    pub statements: u32,
    /// The number of the stream of each slice.
    streams: BTreeMap<Slice, usize>,
    /// The version of each month, unless all are in one stream.
    versions: BTreeMap<Option<String>, String>,
}

/// What brings a table up to date.
#[derive(Default)]
pub(super) struct Refresh {
    pub sql: String,
    /// Whether rows change, and are not only added for a new month.
    pub replaces_rows: bool,
}

impl PrivateTable {
    /// A new table, whose statements are appended to `sql`. Unless it is one stream, [`Self::refresh`] must follow.
    pub fn create(source: &FreeTable, layout: Layout, feed: &Feed, sql: &mut String) -> Self {
        let about = &source.about;
        let mut table = Self {
            name: about.name.clone(),
            sql_name: format!("{}.{}", quoted(about.schema), quoted(&about.name)),
            columns: Arc::clone(&about.columns),
            has_primary_key: source.has_primary_key,
            layout,
            statements: 0,
            streams: BTreeMap::new(),
            versions: BTreeMap::new(),
        };
        let fields = || about.columns.fields().iter();
        let columns: Vec<String> = fields()
            .map(|it| format!("{} {}", quoted(it.name()), sql_type(it.data_type())))
            .collect();
        let keys: Vec<String> =
            fields().take_while(|it| it.name() != "people").map(|it| quoted(it.name())).collect();
        let key = if source.has_primary_key { "PRIMARY KEY" } else { "UNIQUE" };
        *sql += &format!(
            "CREATE TABLE {} ({}, {key} ({}));",
            table.sql_name,
            columns.join(", "),
            keys.join(", ")
        );
        // Thousands of COMMENT statements would double the time of a first connection.
        let comments: Vec<String> =
            std::iter::once(&about.summary).chain(&about.comments).map(|it| literal(it)).collect();
        *sql += &format!(
            "INSERT INTO pg_description SELECT {}::regclass, 'pg_class'::regclass, at - 1, comment \
             FROM unnest(ARRAY[{}]) WITH ORDINALITY AS given (comment, at);",
            literal(&table.sql_name),
            comments.join(", ")
        );
        if layout == Layout::OneStream {
            table.add_stream(Slice::default(), feed, sql);
        }
        table
    }

    /// Whether it has the columns and the key of its source.
    pub fn fits(&self, source: &FreeTable) -> bool {
        self.columns == source.about.columns && self.has_primary_key == source.has_primary_key
    }

    /// Drops it; this fails if a user's view needs it.
    pub fn drop_sql(&self) -> String {
        format!("LOCK {0}; {1} DROP TABLE {0}", self.sql_name, self.drop_streams())
    }

    /// Replaces its streams by another layout; this fails at once if a transaction has read it.
    pub fn lay_out(&mut self, layout: Layout, source: &FreeTable, feed: &Feed) -> Result<String> {
        // After TRUNCATE rows can be frozen, so that a transaction with an older snapshot sees them too.
        let emptied =
            format!("LOCK {0} NOWAIT; {1} TRUNCATE {0};", self.sql_name, self.drop_streams());
        (self.layout, self.streams) = (layout, BTreeMap::new());
        self.versions.clear();
        Ok(emptied + &self.refresh(Some(source), feed, true)?.sql)
    }

    /// Adds new months, and replaces the copies of changed ones; without a source, it loses all rows. This waits for no reader.
    pub fn refresh(
        &mut self,
        source: Option<&FreeTable>,
        feed: &Feed,
        freezes: bool,
    ) -> Result<Refresh> {
        if self.layout == Layout::OneStream {
            return Ok(Refresh::default());
        }
        let months = source.map(FreeTable::months).transpose()?.unwrap_or_default();
        let (mut sql, name) = (String::new(), self.sql_name.clone());
        self.versions.retain(|month, version| {
            let stands = months.get(month).is_some_and(|it| it.version == *version);
            if !stands {
                let slice = Slice { month: month.clone(), ..Slice::default() };
                sql += &format!("DELETE FROM ONLY {name} WHERE {};", condition(&slice));
            }
            stands
        });
        let replaces_rows = !sql.is_empty();
        for (month, about) in &months {
            if self.versions.insert(month.clone(), about.version.clone()).is_some() {
                continue;
            }
            let whole = Slice { month: month.clone(), ..Slice::default() };
            let is_by_level = about.cells > FEW_CELLS && months.keys().next_back() == Some(month)
                || self.streams.keys().any(|it| it.month == *month);
            if self.layout == Layout::Copied {
                let program = feed.program(feed.add(self.stream(whole)));
                sql +=
                    &format!("COPY {name} FROM PROGRAM {program} (FORMAT csv, FREEZE {freezes});");
            } else if is_by_level && !self.streams.contains_key(&whole) {
                for level in &about.levels {
                    self.add_stream(
                        Slice { level: Some(level.clone()), ..whole.clone() },
                        feed,
                        &mut sql,
                    );
                }
            } else {
                self.add_stream(whole, feed, &mut sql);
            }
        }
        if !sql.is_empty() {
            // ANALYZE keeps the statistics of an empty table, and they quote its rows.
            sql += &format!(
                "DELETE FROM pg_statistic WHERE starelid = {}::regclass; ANALYZE {name};",
                literal(&name)
            );
        }
        Ok(Refresh { sql, replaces_rows })
    }

    fn stream(&self, slice: Slice) -> Stream {
        Stream { table: self.name.clone(), columns: Arc::clone(&self.columns), slice }
    }

    fn add_stream(&mut self, slice: Slice, feed: &Feed, sql: &mut String) {
        if self.streams.contains_key(&slice) {
            return;
        }
        let number = feed.add(self.stream(slice.clone()));
        let name = stream_name(number);
        let check = if slice.month.is_some() {
            format!("CHECK ({})", condition(&slice))
        } else {
            String::new()
        };
        *sql += &format!(
            "CREATE FOREIGN TABLE {name} ({check}) INHERITS ({}) SERVER {STREAMS} OPTIONS (program {}, format 'csv');",
            self.sql_name,
            feed.program(number)
        );
        if self.layout != Layout::OneStream {
            // PostgreSQL cannot analyse a program. It would expect one row, and run the other side of a join again for
            // each. So it is told of 10,000 rows which no condition reduces much; the figures say nothing of the release.
            let no_slots = format!("{}{}", ", 0".repeat(15), ", NULL".repeat(10));
            *sql += &format!(
                "UPDATE pg_class SET reltuples = 10000, relpages = 10 WHERE oid = '{name}'::regclass; \
                 INSERT INTO pg_statistic SELECT attrelid, attnum, false, 0.2, 8, 2{no_slots} \
                 FROM pg_attribute WHERE attrelid = '{name}'::regclass AND attnum > 0;"
            );
        }
        self.streams.insert(slice, number);
    }

    fn drop_streams(&self) -> String {
        let names: Vec<String> = self.streams.values().map(|it| stream_name(*it)).collect();
        if names.is_empty() {
            String::new()
        } else {
            format!("DROP FOREIGN TABLE {};", names.join(", "))
        }
    }
}

fn stream_name(number: usize) -> String {
    format!("{STREAMS}.rows_{number}")
}

/// What holds for every row of a slice.
fn condition(slice: &Slice) -> String {
    let mut all = vec![
        slice
            .month
            .as_deref()
            .map_or_else(|| "true".to_owned(), |it| format!("period = {}", literal(it))),
    ];
    all.extend(slice.level.as_deref().map(|it| format!("level = {}", literal(it))));
    all.join(" AND ")
}
