//! The statements that make and change one free table of a private PostgreSQL.
//!
//! It is an ordinary table with a key, as client programs expect. Its rows are those of foreign tables that inherit
//! from it, and which the feed fills at each scan. It begins with one of them for all rows, which costs no loading.
//! Once a statement names it, it gets one for each month, and for each level of the newest: PostgreSQL skips those
//! that a condition excludes. A stream can be replaced by a copy of its slice, which inherits from the table too; or all
//! rows can be copied into the table itself. `database/layouts.rs` decides when.
//! Every layout returns the same rows. Source: PostgreSQL 15, 5.10 and 5.11.5.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Instant;

use arrow::datatypes::SchemaRef;
use error::Result;
use query::{ESTIMATES, FIGURES, FreeTable, Slice, sql_type};

use super::feed::{Feed, Stream};
use crate::mirror::{literal, quoted};

/// The schema of the foreign tables, which no user may enter; their server has the same name.
pub(super) const STREAMS: &str = "quorate_streams";

/// Reading so many cells takes less time than starting a stream for each of their levels.
const FEW_CELLS: u64 = 10_000;

/// A copy counts as this many rows at least, which bounds the number of copies, and so of files.
pub(super) const ROWS_OF_A_COPY_MIN: u64 = 1_000;

/// Where the rows of a table are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Layout {
    /// In one stream.
    OneStream,
    /// In streams by month, or in copies of them.
    Streams,
    /// In the table.
    Copied,
}

/// A table as it is in the database.
#[derive(Clone, Debug)]
pub(super) struct PrivateTable {
    /// Its name in the feed.
    name: String,
    /// With its schema, and quoted.
    pub sql_name: String,
    columns: SchemaRef,
    /// The columns before its figures, quoted and separated by commas.
    key_columns: String,
    has_primary_key: bool,
    pub layout: Layout,
    /// How many statements have named it, and when the last did.
    pub statements: u32,
    pub last_named: Option<Instant>,
    /// The number of the stream of each slice.
    streams: BTreeMap<Slice, usize>,
    /// The slices whose rows are in the database, each with the number of the stream that they came from.
    copies: BTreeMap<Slice, usize>,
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
        let keys: Vec<String> = about.key_columns().map(|key| quoted(key.name())).collect();
        let mut table = Self {
            name: feed_name(about.schema, &about.name),
            sql_name: format!("{}.{}", quoted(about.schema), quoted(&about.name)),
            columns: Arc::clone(&about.columns),
            key_columns: keys.join(", "),
            has_primary_key: source.has_primary_key,
            layout,
            statements: 0,
            last_named: None,
            streams: BTreeMap::new(),
            copies: BTreeMap::new(),
            versions: BTreeMap::new(),
        };
        let fields = || about.columns.fields().iter();
        let columns: Vec<String> = fields()
            .map(|it| format!("{} {}", quoted(it.name()), sql_type(it.data_type())))
            .collect();
        let key = if source.has_primary_key { "PRIMARY KEY" } else { "UNIQUE" };
        *sql += &format!(
            "CREATE TABLE {} ({}, {key} ({}));",
            table.sql_name,
            columns.join(", "),
            table.key_columns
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
        self.layout = layout;
        self.streams.clear();
        self.copies.clear();
        self.versions.clear();
        Ok(emptied + &self.refresh(Some(source), feed, true)?.sql)
    }

    /// The slices that are read from the feed at each scan, with the numbers of their streams.
    pub fn streamed(&self) -> impl Iterator<Item = (&Slice, usize)> {
        let streamed = self.streams.iter().filter(|(slice, _)| !self.copies.contains_key(slice));
        streamed.map(|(slice, number)| (slice, *number))
    }

    /// The room that its copies take, in rows.
    pub fn copied_rows(&self, feed: &Feed) -> u64 {
        let rows =
            self.copies.values().map(|number| feed.usage(*number).rows().unwrap_or_default());
        match self.layout {
            Layout::Streams => rows.map(|rows| rows.max(ROWS_OF_A_COPY_MIN)).sum(),
            Layout::OneStream | Layout::Copied => rows.sum(),
        }
    }

    /// Puts a copy with an index in the place of one of its streams, even while a transaction reads it.
    ///
    /// `NO INHERIT` would wait for every transaction that has read the stream, and many drivers never end theirs. So the
    /// stream's row of `pg_inherits` is deleted instead. That is safe:
    /// - The planner lists a table's children in one snapshot, so it finds either the stream or the copy.
    /// - A plan from before keeps the stream, which stays and has the same rows, until its session's next statement.
    /// - The copy's rows are frozen, so that a transaction with an older snapshot sees them too.
    pub fn copy_stream(&mut self, slice: &Slice, number: usize, feed: &Feed) -> String {
        self.copies.insert(slice.clone(), number);
        let (copy, stream) = (copy_name(number), stream_name(number));
        format!(
            "CREATE TABLE {copy} (CHECK ({})) INHERITS ({}); COPY {copy} FROM PROGRAM {} (FORMAT csv, FREEZE true); \
             CREATE INDEX ON {copy} ({}); {} DELETE FROM pg_inherits WHERE inhrelid = '{stream}'::regclass;",
            self.condition(slice),
            self.sql_name,
            feed.program(number),
            self.key_columns,
            analyse(&copy)
        )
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
        let outdated = self.versions.extract_if(.., |month, version| {
            months.get(month).is_none_or(|now| now.version != *version)
        });
        let outdated: Vec<Option<String>> = outdated.map(|(month, _)| month).collect();
        for month in &outdated {
            let whole = Slice { month: month.clone(), ..Slice::default() };
            if self.layout == Layout::Copied {
                self.copies.remove(&whole);
                sql += &format!("DELETE FROM ONLY {name} WHERE {};", self.condition(&whole));
            }
            for number in self.copied_streams(month.as_deref()) {
                let copy = copy_name(number);
                sql += &format!("DELETE FROM {copy}; {}", analyse(&copy));
            }
        }
        let replaces_rows = !outdated.is_empty();
        for (month, about) in &months {
            if self.versions.insert(month.clone(), about.version.clone()).is_some() {
                continue;
            }
            for number in self.copied_streams(month.as_deref()) {
                let (copy, program) = (copy_name(number), feed.program(number));
                sql +=
                    &format!("COPY {copy} FROM PROGRAM {program} (FORMAT csv); {}", analyse(&copy));
            }
            let whole = Slice { month: month.clone(), ..Slice::default() };
            let is_by_level = about.cells > FEW_CELLS && months.keys().next_back() == Some(month)
                || self.streams.keys().any(|it| it.month == *month);
            if self.layout == Layout::Copied {
                let number = feed.add(self.stream(whole.clone()));
                self.copies.insert(whole, number);
                let program = feed.program(number);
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
        if replaces_rows || !sql.is_empty() {
            sql += &analyse(&name);
        }
        Ok(Refresh { sql, replaces_rows })
    }

    /// The numbers of a month's streams that a copy has replaced.
    fn copied_streams(&self, month: Option<&str>) -> impl Iterator<Item = usize> {
        let is_copied =
            move |slice: &Slice| slice.month.as_deref() == month && self.copies.contains_key(slice);
        self.streams.iter().filter(move |(slice, _)| is_copied(slice)).map(|(_, number)| *number)
    }

    /// What holds for every row of a slice.
    fn condition(&self, slice: &Slice) -> String {
        let has = |column: &str| self.columns.column_with_name(column).is_some();
        let mut all = vec!["true".to_owned()];
        if let Some(month) = &slice.month {
            all.extend(has("period").then(|| format!("period = {}", literal(month))));
            all.extend(
                has("month").then(|| format!("month = {}", literal(&format!("{month}-01")))),
            );
        }
        all.extend(slice.level.as_deref().map(|level| format!("level = {}", literal(level))));
        all.join(" AND ")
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
            format!("CHECK ({})", self.condition(&slice))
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
        let mut sql = String::new();
        for (slice, &number) in &self.streams {
            sql += &format!("DROP FOREIGN TABLE {};", stream_name(number));
            if self.copies.contains_key(slice) {
                sql += &format!("DROP TABLE {};", copy_name(number));
            }
        }
        sql
    }
}

/// What the feed calls a table. Those of estimates keep their schema, since some have the name of a released table.
pub(super) fn feed_name(schema: &str, table: &str) -> String {
    if [ESTIMATES, FIGURES].contains(&schema) {
        format!("{schema}.{table}")
    } else {
        table.to_owned()
    }
}

/// Renews a table's statistics. `ANALYZE` alone keeps those of an empty table, and they quote its former rows.
fn analyse(table: &str) -> String {
    format!(
        "DELETE FROM pg_statistic WHERE starelid = {}::regclass; ANALYZE {table};",
        literal(table)
    )
}

fn copy_name(number: usize) -> String {
    format!("{STREAMS}.copy_{number}")
}

fn stream_name(number: usize) -> String {
    format!("{STREAMS}.rows_{number}")
}
