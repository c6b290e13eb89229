//! Splits a statement into questions and the SQL around them, which PostgreSQL computes as it was written.
//!
//! (1) Each SELECT that reads people becomes a question of only its groups and aggregates, the last first, so that an
//! inner one is answered before the outer one is read. (2) In the statement, that SELECT then reads the answer: each
//! aggregate and each grouping column is a column of it, and HAVING becomes WHERE. (3) If intervals are wanted, the
//! bounds follow the numbers, and the outer statement may refer to them (`interval_bounds.rs`). (4) A SELECT of another form
//! (every column) is a question as written, and so is a statement that cannot be split. Works on tokens, so that
//! PostgreSQL reads exactly the characters that the client wrote.

use std::ops::Range;

use datafusion::sql::sqlparser::keywords::Keyword;
use datafusion::sql::sqlparser::tokenizer::Token;

use reference::Levels;

use super::outer_days::with_outer_days;
use super::selects::{AGGREGATES, ANSWER, LAST, Place};
use super::time_labels::with_time_labels;
use crate::parse::statement::is_person;
use crate::parse::tokens::{SETS, Text, quoted, tokens};
use crate::schema::view;
use crate::split::interval_bounds::{
    Given, counts_columns, handed_on, has_every_column, named, names_edges,
};

/// A statement over the answers of questions.
#[derive(Debug, PartialEq, Eq)]
pub struct Around {
    /// The questions, in order of appearance.
    pub questions: Vec<Question>,
    /// Whether intervals are wanted and the statement returns none.
    pub lacks_intervals: bool,
    /// The text before the first answer, between them, and after the last.
    texts: Vec<String>,
}

/// A question within a statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// Its SQL text.
    pub text: String,
    /// Whether its answer includes the interval bounds of its numbers.
    pub has_edges: bool,
}

/// The first of the aggregates have an interval.
const WITH_EDGES: usize = 6;

/// The prefixes of an answer's column names, which no user column has.
const GROUP: &str = "quorate_group_";
const NUMBER: &str = "quorate_number_";

impl Around {
    /// Splits a statement into its questions and the SQL around them, with `intervals` after its numbers; `None` if it
    /// is a single question as written.
    #[must_use]
    pub fn of(sql: &str, intervals: bool, levels: &Levels) -> Option<Self> {
        let marked = with_outer_days(sql);
        let sql = marked.as_deref().unwrap_or(sql);
        let all = tokens(sql)?;
        let text = Text { sql, all: &all, levels };
        // This server handles EXPLAIN PRIVACY, DESCRIBE and the like itself.
        let is_query = ["SELECT", "WITH"].contains(&text.word(0).as_str());
        if !is_query && *text.token(0) != Token::LParen || sql.contains(ANSWER) {
            return None;
        }
        let branches = if intervals { text.branches() } else { 0 };
        let mut found = read(sql, levels, Wanted { results: branches > 0, tables: intervals })?;
        // All branches of a union need the same columns.
        let are_alike =
            found.results.len() == branches && found.results.windows(2).all(|it| it[0] == it[1]);
        let counts_columns = counts_columns(&text, &found.given);
        if intervals && (!are_alike || counts_columns) {
            found = read(
                sql,
                levels,
                Wanted { results: are_alike && branches > 0, tables: !counts_columns },
            )?;
        }
        let names_edges = names_edges(&text);
        let Found { sql: own, questions, given, results } = found;
        let all = tokens(&own)?;
        let text = Text { sql: &own, all: &all, levels };
        // A bound that the outer statement refers to is a column of the question's answer.
        let (with_edges, has_every_column) = (named(&text), has_every_column(&text));
        if intervals {
            let own = with_edges.filter(|_| !counts_columns).unwrap_or(own);
            let all = tokens(&own)?;
            let handed_on = handed_on(&Text { sql: &own, all: &all, levels }, &given);
            let has_intervals = names_edges
                || handed_on.is_some()
                || results.iter().any(|it| !it.is_empty())
                || has_every_column && given.iter().any(|it| !it.numbers.is_empty());
            let parted = Self::parted(&handed_on.unwrap_or(own), &questions)?;
            return Some(Self { lacks_intervals: !has_intervals, ..parted });
        }
        // Never return columns that the user did not request: PostgreSQL then reports an unknown function.
        if with_edges.is_none() || has_every_column || counts_columns {
            return Self::parted(&own, &questions);
        }
        let found = read(sql, levels, Wanted { results: false, tables: true })?;
        let all = tokens(&found.sql)?;
        Self::parted(&named(&Text { sql: &found.sql, all: &all, levels })?, &found.questions)
    }

    /// Splits a text at the placeholders of its answers.
    fn parted(text: &str, questions: &[Question]) -> Option<Self> {
        let labelled = with_time_labels(text);
        let text = labelled.as_deref().unwrap_or(text);
        let (mut own, mut texts, mut from) = (Vec::new(), Vec::new(), 0);
        for both in tokens(text)?.windows(2) {
            let [(_, select), (Token::Word(name), place)] = both else { continue };
            let Some(at) = name.value.strip_prefix(ANSWER) else { continue };
            own.push(questions.get(at.parse::<usize>().ok()?)?.clone());
            texts.push(text.get(from..select.start)?.to_owned());
            from = place.end;
        }
        texts.push(text.get(from..)?.to_owned());
        (!own.is_empty()).then_some(Self { questions: own, lacks_intervals: false, texts })
    }

    /// The statement with each answer replaced by a statement.
    #[must_use]
    pub fn with(&self, answers: &[String]) -> String {
        let mut text = String::new();
        for (at, own) in self.texts.iter().enumerate() {
            text.push_str(own);
            if let Some(answer) = answers.get(at) {
                text.push_str(answer);
            }
        }
        text
    }
}

/// Which questions get their interval bounds as extra columns.
#[derive(Clone, Copy)]
struct Wanted {
    /// Those whose rows the statement returns.
    results: bool,
    /// Those that are tables in it.
    tables: bool,
}

/// The questions of a statement.
struct Found {
    /// The statement, in which each SELECT over people reads a name for its answer.
    sql: String,
    /// By their numbers.
    questions: Vec<Question>,
    /// Those that are tables.
    given: Vec<Given>,
    /// For each question whose rows are returned with bounds, the positions of the columns that have them.
    results: Vec<Vec<usize>>,
}

fn read(sql: &str, levels: &Levels, wanted: Wanted) -> Option<Found> {
    let (mut own, mut questions, mut given) = (sql.to_owned(), Vec::new(), Vec::new());
    let mut results = Vec::new();
    loop {
        let all = tokens(&own)?;
        let text = Text { sql: &own, all: &all, levels };
        let cohorts = text.tables_of_rows();
        let selects = text.over_people(&cohorts)?;
        // `(SELECT MAX(day) …)` waits, so that it stays in a question whose condition it is.
        let Some(select) =
            selects.into_iter().max_by_key(|it| (!text.is_of_calendar(it.start), it.start))
        else {
            break;
        };
        let place = text.place(&select);
        let has_edges = match place {
            Place::Result => wanted.results,
            Place::Table(_) => wanted.tables,
            Place::Value => false,
        };
        let asked = text.asked(&select, has_edges).unwrap_or_else(|| text.whole(&select));
        // An answer must not select rows of people.
        if asked.question.contains(ANSWER) {
            return None;
        }
        let (positions, numbers) = asked.edges.into_iter().unzip();
        match place {
            Place::Table(table) => given.push(Given { table, numbers }),
            Place::Result if has_edges => results.push(positions),
            Place::Result | Place::Value => {}
        }
        let (before, after) = (text.start(select.start), text.end(select.end));
        let [before, after] = [own.get(..before)?, own.get(after..)?];
        let answer = format!("{}SELECT {ANSWER}{}{}", asked.before, questions.len(), asked.after);
        let lists = text.lists_for(&asked.question, &cohorts);
        let mut with = [text.constant_tables(&select), lists, cohorts].concat();
        with.sort_by_key(|it| it.start);
        with.dedup();
        let with: Vec<&str> = with.into_iter().map(|it| text.text(it)).collect();
        let with =
            if with.is_empty() { String::new() } else { format!("WITH {} ", with.join(", ")) };
        questions.push(Question { text: with + &asked.question, has_edges });
        own = format!("{before}{answer}{after}");
    }
    Some(Found { sql: own, questions, given, results })
}

/// A SELECT that reads an answer: the text before and after the answer, and the position and name of each number with
/// bounds.
struct Asked {
    question: String,
    before: String,
    after: String,
    edges: Vec<(usize, String)>,
}

impl Text<'_> {
    /// How many SELECTs return the rows of the statement unchanged: 1, more with `UNION ALL`, 0 with other set operations.
    fn branches(&self) -> usize {
        let words = self.clauses(&(0..self.all.len()));
        let sets: Vec<usize> = words.filter(|at| SETS.contains(&self.word(*at).as_str())).collect();
        let keeps_rows = |at: &usize| self.word(*at) == "UNION" && self.word(at + 1) == "ALL";
        if sets.iter().all(keeps_rows) { sets.len() + 1 } else { 0 }
    }

    /// A SELECT that is a question as written.
    fn whole(&self, own: &Range<usize>) -> Asked {
        let question = self.text(own.clone()).to_owned();
        Asked { question, before: String::new(), after: String::new(), edges: Vec::new() }
    }

    /// A question of the groups and aggregates of a SELECT, and the SELECT that reads its answer, with the interval
    /// bounds after the numbers.
    fn asked(&self, own: &Range<usize>, has_edges: bool) -> Option<Asked> {
        let place = |word: &str| self.clauses(own).find(|at| self.word(*at) == word);
        let from = place("FROM")?;
        let last = self.clauses(own).find(|it| LAST.contains(&self.word(*it).as_str()));
        let last = last.unwrap_or(own.end);
        let having = place("HAVING");
        // `WITHIN GROUP` is no clause.
        let group =
            self.clauses(own).find(|at| self.word(*at) == "GROUP" && self.word(at + 1) == "BY");
        let window = place("WINDOW");
        if place("INTO").is_some() {
            return None;
        }
        let is_distinct = self.word(own.start + 1) == "DISTINCT";
        let mut list =
            own.start + 1 + usize::from(is_distinct || self.word(own.start + 1) == "ALL");
        let on = (is_distinct && self.word(list) == "ON").then(|| list + 1..self.behind(list + 1));
        list = on.as_ref().map_or(list, |it| it.end);
        let items = self.items(list..from);
        let named = self.named(own, items.len())?;
        let rows = from..group.or(having).or(window).unwrap_or(last);
        let tables = self.tables(&rows);
        let mut answer = Answer {
            text: self,
            tables,
            groups: Vec::new(),
            by: Vec::new(),
            numbers: Vec::new(),
            averages: Vec::new(),
        };
        if let Some(group) = group {
            for it in self.items(group + 2..having.or(window).unwrap_or(last)) {
                if ["ROLLUP", "CUBE", "GROUPING"].contains(&self.word(it.start).as_str()) {
                    answer.by.push(self.text(it.clone()).to_owned());
                    self.columns(it)?.into_iter().for_each(|it| answer.group(it));
                } else {
                    let own = self.group(&it, (&items, &named))?;
                    answer.by.push(own.text.clone());
                    answer.group(own);
                }
            }
        }
        let mut before = format!("SELECT {}", if is_distinct { "DISTINCT " } else { "" });
        if let Some(on) = on {
            before += &format!("ON {} ", answer.read(on)?);
        }
        for (at, (item, (name, is_given))) in items.iter().zip(&named).enumerate() {
            before += if at > 0 { ", " } else { "" };
            before += &answer.read(item.clone())?;
            if !is_given {
                before += &format!(" AS {}", quoted(name));
            }
        }
        let mut edges = Vec::new();
        if has_edges && !is_distinct {
            for (at, (item, (name, is_given))) in items.iter().zip(&named).enumerate() {
                let own = item.start..item.end.checked_sub(self.given(item, *is_given))?;
                let Some(ends) = ["lo", "hi"]
                    .map(|it| answer.edge(&own, it))
                    .into_iter()
                    .collect::<Option<Vec<_>>>()
                else {
                    continue;
                };
                for (of, edge) in ends.iter().zip(["lo", "hi"]) {
                    before += &format!(", {of} AS {}", quoted(&format!("{name}_{edge}")));
                }
                edges.push((at, name.clone()));
            }
        }
        let mut after = format!(") AS answer{}", answer.for_subqueries(own));
        if let Some(having) = having {
            after += &format!(" WHERE {}", answer.read(having + 1..window.unwrap_or(last))?);
        }
        if let Some(window) = window {
            after += &format!(" {}", answer.read(window..last)?);
        }
        let ends = self.clauses(&(last..own.end)).skip(1);
        let ends = ends.into_iter().find(|it| LAST.contains(&self.word(*it).as_str()));
        if last < own.end && self.word(last) == "ORDER" {
            let ends = ends.unwrap_or(own.end);
            let by = self.items(last + 2..ends).into_iter().map(|it| {
                // An output name takes precedence over an input column.
                let is_named = self.name(it.start).is_some_and(|own| {
                    *self.token(it.start + 1) != Token::Period
                        && named.iter().any(|(name, _)| *name == own)
                        && (it.len() == 1
                            || ["ASC", "DESC", "NULLS"].contains(&self.word(it.start + 1).as_str()))
                });
                if is_named { Some(self.text(it).to_owned()) } else { answer.read(it) }
            });
            after += &format!(" ORDER BY {}", by.collect::<Option<Vec<_>>>()?.join(", "));
            after += &format!(" {}", self.text(ends..own.end));
        } else {
            after += &format!(" {}", self.text(last..own.end));
        }
        let question = answer.question(self.text(rows))?;
        let (before, after) = (before + " FROM (", after.trim_end().to_owned());
        Some(Asked { question, before, after, edges })
    }

    /// The names of the tables whose rows are read.
    fn tables(&self, of: &Range<usize>) -> Vec<String> {
        let is_table = |at: &usize| {
            let before = self.word(at.saturating_sub(1));
            ["FROM", "JOIN"].contains(&before.as_str())
                || matches!(self.token(at.saturating_sub(1)), Token::Comma | Token::Period)
                || before == "AS"
                || (self.name(at.saturating_sub(1)).is_some_and(|it| is_table(&it)))
        };
        of.clone().filter(is_table).filter_map(|it| self.name(it)).collect()
    }

    /// The column or expression that an element of GROUP BY refers to: directly, by alias, or by position.
    fn group(
        &self,
        item: &Range<usize>,
        (items, named): (&[Range<usize>], &[(String, bool)]),
    ) -> Option<Column> {
        let selected = match (item.len(), self.token(item.start)) {
            (1, Token::Number(number, _)) => Some(number.parse::<usize>().ok()?.checked_sub(1)?),
            (1, Token::Word(_)) => {
                let own = self.name(item.start)?;
                let is_called = |it: &(String, bool)| it.0 == own && it.1;
                // The second name of a column yields to an alias; that of the home does not.
                let yields = self.levels.plain(&own).ends_with("_district");
                named.iter().position(is_called).filter(|_| !is_column(&own, self.levels) || yields)
            }
            _ => None,
        };
        let key = |of: Range<usize>| {
            let text = self.text(of.clone()).to_owned();
            self.column(of.clone()).or(Some(Column { name: String::new(), text, tokens: of }))
        };
        let Some(at) = selected else { return key(item.clone()) };
        let item = items.get(at)?;
        let given = self.given(item, named.get(at)?.1);
        key(item.start..item.end.checked_sub(given)?)
    }

    /// The columns that grouping sets are made of, if they are made of nothing else.
    fn columns(&self, of: Range<usize>) -> Option<Vec<Column>> {
        let (mut columns, mut at) = (Vec::new(), of.start);
        while at < of.end {
            let is_set = ["ROLLUP", "CUBE", "GROUPING", "SETS"].contains(&self.word(at).as_str());
            if is_set || matches!(self.token(at), Token::LParen | Token::RParen | Token::Comma) {
                at += 1;
                continue;
            }
            let end = if *self.token(at + 1) == Token::Period { at + 3 } else { at + 1 };
            columns.push(self.column(at..end)?);
            at = end;
        }
        Some(columns)
    }

    /// A column, if this is one and nothing else.
    fn column(&self, of: Range<usize>) -> Option<Column> {
        let name = self.name(of.end.checked_sub(1)?).filter(|it| is_column(it, self.levels))?;
        let is_one = of.len() == 1 || of.len() == 3 && *self.token(of.start + 1) == Token::Period;
        is_one.then(|| Column { name, text: self.text(of.clone()).to_owned(), tokens: of })
    }

    /// Whether an expression may end with a token, so that a name after it is an alias.
    fn ends(&self, at: usize) -> bool {
        match self.token(at) {
            Token::Word(it) => {
                it.keyword == Keyword::NoKeyword
                    || it.keyword == Keyword::AS
                    || is_column(&it.value, self.levels)
            }
            Token::RParen | Token::Number(..) | Token::SingleQuotedString(_) => true,
            _ => false,
        }
    }
}

/// Whether a view of people has a column of this name.
fn is_column(name: &str, levels: &Levels) -> bool {
    let name = &*levels.plain(name);
    view::ALL.iter().any(|it| it.columns.iter().any(|it| it.name == name))
        || ["level", "name", "parent"].contains(&name)
}

/// Whether a view of people or a public list has this name.
fn is_table(name: &str) -> bool {
    view::ALL.iter().any(|it| it.name == name) || ["dim_area", "dim_site"].contains(&name)
}

/// A column or an expression of GROUP BY.
struct Column {
    /// Empty for an expression.
    name: String,
    text: String,
    tokens: Range<usize>,
}

impl Column {
    /// Its table qualifier, if it has one.
    fn table(&self) -> Option<String> {
        self.text.split_once('.').map(|it| it.0.trim().trim_matches('"').to_ascii_lowercase())
    }
}

/// The columns of an answer.
struct Answer<'own, 'sql> {
    text: &'own Text<'sql>,
    /// The names of the tables that the question reads.
    tables: Vec<String>,
    groups: Vec<Column>,
    /// The grouping elements, as written.
    by: Vec<String>,
    /// The aggregates, as written.
    numbers: Vec<String>,
    /// The quotient that is written for each average, and the number that has its interval.
    averages: Vec<(String, String)>,
}

impl Answer<'_, '_> {
    /// One more column of the groups, once.
    fn group(&mut self, column: Column) {
        if !self.groups.iter().any(|it| it.text == column.text) {
            self.groups.push(column);
        }
    }

    /// A further table that has the groups under their own names, if a subquery in the SELECT `of` could read them.
    fn for_subqueries(&self, of: &Range<usize>) -> String {
        let mut words = of.clone().skip(1).map(|at| self.text.word(at));
        if self.groups.iter().all(|it| it.name.is_empty())
            || !words.any(|it| it == "SELECT" || it == "VALUES")
        {
            return String::new();
        }
        let named = self
            .groups
            .iter()
            .enumerate()
            .filter(|it| !it.1.name.is_empty())
            .map(|(at, it)| format!("{GROUP}{at} AS {}", quoted(&it.name)));
        format!(", LATERAL (SELECT {}) AS quorate_groups", named.collect::<Vec<_>>().join(", "))
    }

    /// The column with a number's interval bound, if the expression is exactly such a bound.
    fn edge(&mut self, of: &Range<usize>, edge: &str) -> Option<String> {
        let name = self.text.name(of.start)?;
        AGGREGATES.iter().take(WITH_EDGES).find(|it| **it == name)?;
        // A count of days or codes is exact.
        let mut counted =
            (of.start..self.text.behind(of.start + 1)).filter_map(|at| self.text.name(at));
        if self.text.word(of.start + 2) == "DISTINCT"
            && !counted.clone().any(|it| is_person(&it))
            && counted.any(|it| is_column(&it, self.text.levels))
        {
            return None;
        }
        let read = self.read(of.clone())?;
        let read = self.averages.iter().find(|it| it.0 == read).map_or(read, |it| it.1.clone());
        let (number, kind) = read.split_once("::").unwrap_or((&read, ""));
        let digits = number.strip_prefix(NUMBER)?;
        let is_one =
            digits.bytes().all(|it| it.is_ascii_digit()) && ["", "numeric"].contains(&kind);
        is_one.then(|| read.replacen(number, &format!("{number}_{edge}"), 1))
    }

    /// Rewrites an expression to read the answer; `None` if it uses the rows in another way.
    fn read(&mut self, of: Range<usize>) -> Option<String> {
        let text = self.text;
        let (mut read, mut at, mut from) = (String::new(), of.start, text.start(of.start));
        while at < of.end {
            let begin = at;
            if let Some((group, end)) = self.expression(at, &of) {
                read.push_str(text.sql.get(from..text.start(at)).unwrap_or_default());
                read.push_str(&format!(" {GROUP}{group} "));
                (at, from) = (end, text.end(end));
                continue;
            }
            // A subquery is left alone as long as it refers to nothing in the outer query.
            let is_query = *text.token(at) == Token::LParen
                && ["SELECT", "WITH", "VALUES", "TABLE"].contains(&text.word(at + 1).as_str());
            if is_query {
                at = text.behind(at);
                let names_own = |it: usize| {
                    *text.token(it + 1) == Token::Period
                        && text.name(it).is_some_and(|it| self.tables.contains(&it))
                };
                if (begin..at).any(names_own) {
                    return None;
                }
                continue;
            }
            let Some(mut name) = text.name(at) else {
                at += 1;
                continue;
            };
            at += 1;
            let mut table = None;
            while *text.token(at) == Token::Period
                && let Some(further) = text.name(at + 1)
            {
                table = Some(std::mem::replace(&mut name, further));
                at += 2;
            }
            let is_call = *text.token(at) == Token::LParen;
            let is_alias = begin > of.start && text.ends(begin - 1);
            // `extract(hour FROM …)` names no column there.
            let is_part = begin > 1
                && *text.token(begin - 1) == Token::LParen
                && text.word(begin - 2) == "EXTRACT";
            // A column of a table around this SELECT stays as it is.
            let is_own = table
                .as_ref()
                .map_or_else(|| is_column(&name, text.levels), |it| self.tables.contains(it));
            let own = if is_call && AGGREGATES.contains(&name.as_str()) {
                let mut end = text.behind(at);
                while ["FILTER", "WITHIN"].contains(&text.word(end).as_str()) {
                    end = text.behind(end + 1 + usize::from(text.word(end) == "WITHIN"));
                }
                if text.word(end) == "OVER" {
                    continue;
                }
                let call = std::mem::replace(&mut at, end);
                match name.as_str() {
                    "avg" => self.average(begin, call, end),
                    "lo" | "hi" => {
                        self.number(&text.word(call + 1).to_lowercase(), text.text(begin..end))
                    }
                    _ => self.number(&name, text.text(begin..end)),
                }
            } else if !is_call && is_own && !is_alias && !is_part {
                format!("{GROUP}{}", self.place(&name, table.as_deref())?)
            } else {
                continue;
            };
            read.push_str(text.sql.get(from..text.start(begin)).unwrap_or_default());
            read.push_str(&own);
            from = text.end(at);
        }
        read.push_str(text.sql.get(from..text.end(of.end)).unwrap_or_default());
        Some(read.trim_end().to_owned())
    }

    /// The expression of the groups that stands whole at a token of a range, and where it ends.
    fn expression(&self, at: usize, of: &Range<usize>) -> Option<(usize, usize)> {
        let text = self.text;
        let is_same = |(one, other): (usize, usize)| {
            text.token(one) == text.token(other)
                || text.name(one).is_some_and(|it| Some(it) == text.name(other))
        };
        let is_inside = matches!(text.token(at.saturating_sub(1)), Token::LParen | Token::Comma);
        let begins = at == of.start || is_inside || text.word(at - 1) == "BY";
        let mut all = self.groups.iter().enumerate().filter(|it| it.1.name.is_empty());
        all.find_map(|(group, Column { tokens, .. })| {
            let end = at + tokens.len();
            let is_call = *text.token(at + 1) == Token::LParen && text.behind(at + 1) == end;
            let ends = end == of.end
                || matches!(text.token(end), Token::RParen | Token::Comma | Token::Word(_));
            // An operator beside it could bind a part of it more tightly. A constant is not read from the answer.
            let is_whole = end <= of.end && (is_call || begins && ends);
            let is_constant = tokens.clone().all(|it| text.name(it).is_none());
            (is_whole && !is_constant && tokens.clone().zip(at..).all(is_same))
                .then_some((group, end))
        })
    }

    /// The one column of the groups that a name means.
    fn place(&self, name: &str, table: Option<&str>) -> Option<usize> {
        let is_meant = |it: &Column| {
            it.name == name
                && (table.is_none() || it.table().is_none_or(|own| Some(&*own) == table))
        };
        let mut all = self.groups.iter().enumerate().filter(|it| is_meant(it.1));
        let (Some((at, _)), None) = (all.next(), all.next()) else { return None };
        Some(at)
    }

    /// The column of an aggregate, of the type that PostgreSQL gives it.
    fn number(&mut self, name: &str, text: &str) -> String {
        let at = self.numbers.iter().position(|it| it == text).unwrap_or_else(|| {
            self.numbers.push(text.to_owned());
            self.numbers.len() - 1
        });
        let kind = match name {
            "sum" | "avg" => "::numeric",
            "grouping" => "::integer",
            _ => "",
        };
        format!("{NUMBER}{at}{kind}")
    }

    /// An average as PostgreSQL computes it, to the last digit: the sum over the values. Its arguments start at `call`.
    fn average(&mut self, begin: usize, call: usize, end: usize) -> String {
        let text = self.text;
        let own = self.number("avg", text.text(begin..end));
        let sum = self.number("sum", &format!("SUM{}", text.text(call..end)));
        let rows = self.number("count", &format!("COUNT{}", text.text(call..end)));
        let quotient = format!("({sum} / {rows})");
        self.averages.push((quotient.clone(), own));
        quotient
    }

    /// What is asked: the groups and aggregates over these rows.
    fn question(&self, rows: &str) -> Option<String> {
        if self.numbers.is_empty() {
            return None;
        }
        let groups = self.groups.iter().enumerate();
        let groups = groups.map(|(at, it)| format!("{} AS {GROUP}{at}", it.text));
        let numbers =
            self.numbers.iter().enumerate().map(|(at, it)| format!("{it} AS {NUMBER}{at}"));
        let columns = groups.chain(numbers).collect::<Vec<_>>().join(", ");
        let by = self.by.join(", ");
        let by = if by.is_empty() { String::new() } else { format!(" GROUP BY {by}") };
        Some(format!("SELECT {columns} {rows}{by}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The questions of a statement, and it with `#0`, `#1` and so on in the places of their answers.
    fn check(sql: &str, questions: &[&str], around: &str) {
        let own = Around::of(sql, false, &Levels::default()).unwrap();
        let short = |it: &str| it.replace(GROUP, "g").replace(NUMBER, "a");
        let found: Vec<String> = own.questions.iter().map(|it| short(&it.text)).collect();
        assert_eq!(found, questions, "{sql}");
        let places: Vec<String> = (0..questions.len()).map(|it| format!("#{it}")).collect();
        assert_eq!(short(&own.with(&places)), around, "{sql}");
    }

    #[test]
    fn what_is_made_of_an_answer_is_left_in_its_own_words() {
        check(
            "SELECT hour, round(AVG(minutes), 1), COUNT(*)*100/COUNT(DISTINCT subscriber_id) AS n FROM visit \
             WHERE site='a' GROUP BY hour HAVING COUNT(*) > 100 ORDER BY n DESC, visit.hour+1 LIMIT 5",
            &[
                "SELECT hour AS g0, AVG(minutes) AS a0, SUM(minutes) AS a1, COUNT(minutes) AS a2, COUNT(*) AS a3, COUNT(DISTINCT subscriber_id) AS a4 FROM visit \
               WHERE site='a' GROUP BY hour",
            ],
            "SELECT g0 AS \"hour\", round((a1::numeric / a2), 1) AS \"round\", a3*100/a4 AS n FROM (#0) AS answer \
             WHERE a3 > 100 ORDER BY n DESC, g0+1 LIMIT 5",
        );
        check(
            "SELECT s.gender g, COUNT(*) hour FROM visit v JOIN subscriber s USING (subscriber_id) GROUP BY 1",
            &[
                "SELECT s.gender AS g0, COUNT(*) AS a0 FROM visit v JOIN subscriber s USING (subscriber_id) GROUP BY s.gender",
            ],
            "SELECT g0 g, a0 hour FROM (#0) AS answer",
        );
        check(
            "SELECT site, sum(count(*)) OVER (ORDER BY site) FROM visit GROUP BY site",
            &["SELECT site AS g0, count(*) AS a0 FROM visit GROUP BY site"],
            "SELECT g0 AS \"site\", sum(a0) OVER (ORDER BY g0) AS \"sum\" FROM (#0) AS answer",
        );
    }

    #[test]
    fn names_mean_what_they_mean_where_they_stand() {
        check(
            "SELECT p.area pa, s.area sa, COUNT(*) n FROM presence p JOIN subscriber s USING (subscriber_id) GROUP BY p.area, s.area",
            &[
                "SELECT p.area AS g0, s.area AS g1, COUNT(*) AS a0 FROM presence p JOIN subscriber s USING (subscriber_id) GROUP BY \
               p.area, s.area",
            ],
            "SELECT g0 pa, g1 sa, a0 n FROM (#0) AS answer",
        );
        check(
            "SELECT gender, (SELECT count(*) FROM own WHERE gender = 'F') FROM subscriber GROUP BY gender \
             HAVING COUNT(*) > 1 AND gender IN (SELECT gender FROM own) WINDOW w AS (ORDER BY gender)",
            &["SELECT gender AS g0, COUNT(*) AS a0 FROM subscriber GROUP BY gender"],
            "SELECT g0 AS \"gender\", (SELECT count(*) FROM own WHERE gender = 'F') AS \"count\" FROM (#0) AS answer, \
             LATERAL (SELECT g0 AS \"gender\") AS quorate_groups WHERE a0 > 1 AND g0 IN (SELECT gender FROM own) WINDOW w AS (ORDER BY g0)",
        );
        check(
            "SELECT DISTINCT ON (day) day, extract(day FROM day), COUNT(*) FROM visit GROUP BY day",
            &["SELECT day AS g0, COUNT(*) AS a0 FROM visit GROUP BY day"],
            "SELECT DISTINCT ON (g0) g0 AS \"day\", extract(day FROM g0) AS \"extract\", a0 AS \"count\" FROM (#0) AS answer",
        );
        for whole in [
            "SELECT gender, COUNT(*) FROM subscriber GROUP BY gender HAVING EXISTS (SELECT 1 FROM v WHERE v.gender = subscriber.gender)",
            "SELECT area, COUNT(*) FROM presence p JOIN subscriber s USING (subscriber_id) GROUP BY p.area, s.area",
        ] {
            check(whole, &[whole], "#0");
        }
        assert_eq!(
            Around::of("EXPLAIN PRIVACY SELECT COUNT(*) FROM visit", false, &Levels::default()),
            None
        );
    }

    #[test]
    fn each_select_over_people_is_a_question_of_its_own() {
        check(
            "WITH a AS (SELECT COUNT(*) AS n FROM visit), b AS (TABLE residents) SELECT n / (SELECT COUNT(*) FROM presence) FROM a;",
            &["SELECT COUNT(*) AS a0 FROM visit", "SELECT COUNT(*) AS a0 FROM presence"],
            "WITH a AS (SELECT a0 AS n FROM (#0) AS answer), b AS (TABLE residents) SELECT n / (SELECT a0 AS \"count\" FROM (#1) \
             AS answer) FROM a;",
        );
        check(
            "SELECT COUNT(*) FROM visit UNION ALL SELECT COUNT(*) FROM presence ORDER BY 1",
            &["SELECT COUNT(*) AS a0 FROM visit", "SELECT COUNT(*) AS a0 FROM presence"],
            "SELECT a0 AS \"count\" FROM (#0) AS answer UNION ALL SELECT a0 AS \"count\" FROM (#1) AS answer ORDER BY 1",
        );
    }

    #[test]
    fn what_is_written_otherwise_is_a_question_as_it_stands() {
        for sql in [
            "SELECT * FROM visit",
            "SELECT gender, COUNT(*) FROM subscriber GROUP BY ROLLUP (1)",
            "SELECT DISTINCT site FROM visit",
            "SELECT site, COUNT(*) FROM visit GROUP BY hour",
        ] {
            check(sql, &[sql], "#0");
        }
        // The planner sees a subquery on people together with its question, and accepts or refuses both.
        let rest = "FROM visit WHERE site IN (SELECT site FROM visit)";
        let around =
            Around::of(&format!("SELECT COUNT(*) {rest}"), false, &Levels::default()).unwrap();
        assert!(matches!(&around.questions[..], [only] if only.text.ends_with(rest)));
        assert_eq!(Around::of("SELECT 1", false, &Levels::default()), None);
    }

    #[test]
    fn an_average_is_over_its_own_values_and_totals_of_each_person_stay_in_the_question() {
        let each = "FROM (SELECT subscriber_id, SUM(minutes) AS t FROM visit GROUP BY 1) p";
        check(
            &format!("SELECT AVG(t) AS n {each}"),
            &[&format!("SELECT AVG(t) AS a0, SUM(t) AS a1, COUNT(t) AS a2 {each}")],
            "SELECT (a1::numeric / a2) AS n FROM (#0) AS answer",
        );
    }

    #[test]
    fn grouping_sets_stand_in_the_question() {
        check(
            "SELECT gender, age_band, GROUPING(gender) * 2, COUNT(*) FROM subscriber GROUP BY ROLLUP (gender, age_band), GROUPING SETS \
             ((gender), ()) HAVING COUNT(*) > 5",
            &[
                "SELECT gender AS g0, age_band AS g1, GROUPING(gender) AS a0, COUNT(*) AS a1 FROM subscriber GROUP BY ROLLUP (gender, \
               age_band), GROUPING SETS ((gender), ())",
            ],
            "SELECT g0 AS \"gender\", g1 AS \"age_band\", a0::integer * 2 AS \"?column?\", a1 AS \"count\" FROM (#0) AS answer WHERE a1 > 5",
        );
    }

    #[test]
    fn a_question_may_stand_within_what_is_made_of_another() {
        check(
            "SELECT hour, 100.0 * COUNT(*) / (SELECT COUNT(*) FROM presence) FROM visit GROUP BY hour HAVING COUNT(*) > (SELECT \
             COUNT(*) FROM subscriber) / 2",
            &[
                "SELECT COUNT(*) AS a0 FROM presence",
                "SELECT hour AS g0, COUNT(*) AS a0 FROM visit GROUP BY hour",
                "SELECT COUNT(*) AS a0 FROM subscriber",
            ],
            "SELECT g0 AS \"hour\", 100.0 * a0 / (SELECT a0 AS \"count\" FROM (#0) AS answer) AS \"?column?\" FROM (#1) AS answer, \
             LATERAL (SELECT g0 AS \"hour\") AS quorate_groups WHERE a0 > (SELECT a0 AS \"count\" FROM (#2) AS answer) / 2",
        );
    }

    /// A statement with `#` for each answer, and whether each has interval bounds.
    fn with_edges(sql: &str, intervals: bool) -> (String, Vec<bool>) {
        let own = Around::of(sql, intervals, &Levels::default()).unwrap();
        let answers = vec!["#".to_owned(); own.questions.len()];
        let text = own.with(&answers).replace(GROUP, "g").replace(NUMBER, "a");
        (text, own.questions.iter().map(|it| it.has_edges).collect())
    }

    #[test]
    fn intervals_stand_behind_the_numbers_that_are_told() {
        let own = "SELECT hour h, AVG(minutes) AS m, COUNT(*) + 1, lo(SUM(minutes)) FROM visit GROUP BY hour;";
        let with = "SELECT g0 h, (a1::numeric / a2) AS m, a3 + 1 AS \"?column?\", a4::numeric AS \"lo\", a0_lo::numeric AS \"m_lo\", a0_hi::numeric \
                    AS \"m_hi\" FROM (#) AS answer;";
        assert_eq!(with_edges(own, true), (with.to_owned(), vec![true]));
        let question = "(SELECT hour, COUNT(*) AS n FROM visit GROUP BY hour)";
        let answer = "(SELECT g0 AS \"hour\", a0 AS n, a0_lo AS \"n_lo\", a0_hi AS \"n_hi\" FROM (#) AS answer)";
        for (sql, expected) in [
            ("SELECT * FROM # q ORDER BY n", "SELECT * FROM # q ORDER BY n"),
            ("SELECT sum(n) / count(*) FROM # q", "SELECT sum(n) / count(*) FROM # q"),
            (
                "SELECT q.n AS m, hour FROM # AS q",
                "SELECT q.n AS m, hour, \"q\".\"n_lo\" AS \"m_lo\", \"q\".\"n_hi\" AS \"m_hi\" FROM # AS q",
            ),
            (
                "WITH a AS # SELECT n FROM a b WHERE hour > 7",
                "WITH a AS # SELECT n, \"b\".\"n_lo\" AS \"n_lo\", \"b\".\"n_hi\" AS \"n_hi\" FROM a b WHERE hour > 7",
            ),
            ("SELECT hour, n FROM # q GROUP BY 1, 2", "SELECT hour, n FROM # q GROUP BY 1, 2"),
        ] {
            let (sql, expected) = (sql.replace('#', question), expected.replace('#', answer));
            assert_eq!(with_edges(&sql, true), (expected, vec![true]), "{sql}");
        }
        // A value has one column, and so has each of a set.
        for sql in [
            "SELECT (SELECT COUNT(*) FROM visit), 1",
            "SELECT 1 WHERE 5 IS DISTINCT FROM (SELECT COUNT(*) FROM visit)",
            "SELECT COUNT(*) FROM visit UNION SELECT 1",
            "SELECT * FROM (SELECT COUNT(*) FROM visit) q(a)",
        ] {
            assert_eq!(with_edges(sql, true).1, [false], "{sql}");
        }
    }

    #[test]
    fn union_all_keeps_intervals_and_what_loses_them_says_so() {
        let one = "SELECT COUNT(*) AS n FROM visit";
        let answer = "SELECT a0 AS n, a0_lo AS \"n_lo\", a0_hi AS \"n_hi\" FROM (#) AS answer";
        let both = with_edges(&format!("{one} UNION ALL {one} ORDER BY n"), true);
        assert_eq!(both.0, format!("{answer} UNION ALL {answer} ORDER BY n"));
        for (sql, lacks) in [
            ("#", false),
            ("# UNION ALL # UNION ALL #", false),
            ("SELECT n FROM (#) q", false),
            ("SELECT lo(COUNT(*)) FROM visit UNION SELECT 1", false),
            ("# UNION #", true),
            ("# UNION ALL SELECT 1", true),
            ("# UNION ALL SELECT COUNT(*) * 2 FROM visit", true),
            ("SELECT sum(n) FROM (#) q", true),
        ] {
            let sql = sql.replace('#', one);
            assert_eq!(
                Around::of(&sql, true, &Levels::default()).unwrap().lacks_intervals,
                lacks,
                "{sql}"
            );
            assert!(!Around::of(&sql, false, &Levels::default()).unwrap().lacks_intervals, "{sql}");
        }
    }

    #[test]
    fn an_edge_that_is_named_around_a_question_is_a_column_of_its_answer() {
        let question = "(SELECT COUNT(*) AS n FROM visit)";
        let answer = "(SELECT a0 AS n, a0_lo AS \"n_lo\", a0_hi AS \"n_hi\" FROM (#) AS answer)";
        let sql = format!("SELECT lo(n), q.n - LO ( q.n ) FROM {question} q WHERE hi(n) > 5");
        let own =
            format!("SELECT \"n_lo\" AS lo, q.n - q.\"n_lo\" FROM {answer} q WHERE \"n_hi\" > 5");
        assert_eq!(with_edges(&sql, false), (own, vec![true]));
        // Never return columns that the user did not request: PostgreSQL reports an unknown function.
        let sql = format!("SELECT *, lo(n) FROM {question} q");
        assert_eq!(with_edges(&sql, false).1, [false]);
    }

    #[test]
    fn no_text_stops_whoever_reads_it() {
        let words = [
            "(", ")", ",", ".", "AS", "ON", "OVER", "FILTER", "WITHIN", "DISTINCT", "GROUP BY",
            "HAVING", "ORDER BY", "visit", "1",
        ];
        for one in words {
            for (at, two) in words.into_iter().enumerate() {
                // In the sample each word still follows each other.
                for three in
                    words.into_iter().skip(testkit::cases(at % 5, 0)).step_by(testkit::cases(5, 1))
                {
                    let any = format!("{one} {two} {three}");
                    let count = "COUNT(*)";
                    for sql in [
                        format!("SELECT {any} {count} FROM visit"),
                        format!("SELECT ({any} SELECT {count} FROM visit HAVING {count} {any}"),
                        format!("SELECT {count} {any} FROM visit {any}"),
                        format!("SELECT {count} FROM visit GROUP BY ROLLUP {any}"),
                    ] {
                        drop(Around::of(&sql, true, &Levels::default()));
                    }
                }
            }
        }
    }
}
