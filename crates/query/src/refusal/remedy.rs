//! Writes the remedy of a refusal. Each remedy refers to the refused statement, never to a generic example.
//!
//! Hints read only the statement and public lists.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;

use datafusion::sql::sqlparser::ast::{TableFactor, Visitor};
use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
use datafusion::sql::sqlparser::parser::Parser;
use datafusion::sql::sqlparser::tokenizer::{Token, Tokenizer};
use publication::dimension::{Dimension, Role};

use reference::Level;

use crate::error::{nearest, nearest_first};
use crate::schema::bins::{Bins, Lists, Value};
use crate::schema::dim_area::Placed;
use crate::schema::table_providers::PublicList;
use crate::schema::view::{self, Meaning, column};

/// 400 characters: a hint does not repeat a longer statement.
const LONGEST: usize = 400;

/// Lists of up to this many bins are shown in full; for longer lists, only the nearest bins.
const TOLD_MAX: usize = 12;

/// The statement with every `wrong` replaced by `word`, as a remedy.
#[must_use]
pub fn with(sql: &str, wrong: &str, word: &str) -> String {
    let other = || format!("write `{word}` instead of `{wrong}`");
    let tokens = Tokenizer::new(&PostgreSqlDialect {}, sql).tokenize();
    let Ok(tokens) = tokens else { return other() };
    let mut found = false;
    let text = |token: &Token| {
        let own = match token {
            Token::Whitespace(_) => return " ".to_owned(),
            Token::Word(word) => word.value.clone(),
            other => other.to_string(),
        };
        if own.eq_ignore_ascii_case(wrong) {
            found = true;
            return word.to_owned();
        }
        token.to_string()
    };
    let whole: String = tokens.iter().map(text).collect();
    let whole = whole.split_whitespace().collect::<Vec<_>>().join(" ");
    if found && whole.chars().count() <= LONGEST { format!("write  {whole}") } else { other() }
}

/// The remedy for a column that was not found.
#[must_use]
pub fn column_of(sql: &str, wrong: &str, known: &[String]) -> String {
    let names: Vec<&str> = known.iter().map(String::as_str).collect();
    if let Some(guess) = called_elsewhere(wrong, &names).or_else(|| nearest(wrong, &names)) {
        return with(sql, wrong, guess);
    }
    let all = || {
        view::ALL.into_iter().flat_map(|view| view.columns.iter().map(move |it| (view, it.name)))
    };
    let names: Vec<&str> = all().map(|it| it.1).collect();
    let meant = names.iter().copied().find(|it| it.eq_ignore_ascii_case(wrong));
    let meant = meant.or_else(|| nearest(wrong, &names));
    match all().find(|it| Some(it.1) == meant) {
        Some((view, column)) => {
            let by = if view.name == "subscriber" {
                "JOIN subscriber USING (subscriber_id)"
            } else {
                "use that view"
            };
            format!("`{}` has the column `{column}`: {by}, or remove the column", view.name)
        }
        None => {
            "use one of these; DESCRIBE with the name of a table explains its columns".to_owned()
        }
    }
}

/// The column in `known` that another table calls `wrong`: `area` of presence is `present_in` in its released table.
fn called_elsewhere<'name>(wrong: &str, known: &[&'name str]) -> Option<&'name str> {
    let columns = view::ALL.into_iter().flat_map(|it| it.columns);
    let pairs = columns.filter_map(|it| match it.meaning {
        Meaning::Bin(dimension) => Some((it.name, dimension.name())),
        _ => None,
    });
    let mut others = pairs.filter(|it| it.0 != it.1).filter_map(|(of_view, released)| {
        let is = |name: &str| name.eq_ignore_ascii_case(wrong);
        is(of_view).then_some(released).or_else(|| is(released).then_some(of_view))
    });
    others.find_map(|other| known.iter().copied().find(|it| *it == other))
}

/// What to write for a column that several tables of a statement have.
#[must_use]
pub fn one_of_several(sql: &str, column: &str) -> String {
    let mut places = Vec::new();
    for TableUse { table, called } in tables_of(sql) {
        let own = view::named(&table).and_then(|it| it.columns.iter().find(|it| it.name == column));
        let is_listed =
            PublicList::ALL.iter().any(|it| it.name() == table && it.source(column).is_some());
        match own {
            Some(own) => places.push(format!("`{called}.{column}` is {}", own.summary)),
            None if is_listed => {
                places.push(format!("`{called}.{column}` is from the public list"));
            }
            None => {}
        }
    }
    match &places[..] {
        [] => format!("put the name of its table in front, as in  table.{column}"),
        places => format!("specify which one you mean: {}", places.join("; ")),
    }
}

/// The tables that a statement names, with their aliases.
fn tables_of(sql: &str) -> Vec<TableUse> {
    let mut named = Named::default();
    for statement in Parser::parse_sql(&PostgreSqlDialect {}, sql).unwrap_or_default() {
        // The visitor never breaks.
        let _: ControlFlow<()> = crate::postgres::walk::walk(&statement, &mut named);
    }
    named.0
}

/// Tables with their aliases.
#[derive(Default)]
struct Named(Vec<TableUse>);

/// A table in FROM.
struct TableUse {
    table: String,
    /// Its alias, or its name if it has none.
    called: String,
}

impl Visitor for Named {
    type Break = ();

    fn pre_visit_table_factor(&mut self, table: &TableFactor) -> ControlFlow<()> {
        if let TableFactor::Table { name, alias, .. } = table {
            let name = name.to_string().to_lowercase();
            let called = alias.as_ref().map_or_else(|| name.clone(), |it| it.name.to_string());
            self.0.push(TableUse { table: name, called });
        }
        ControlFlow::Continue(())
    }
}

/// The notice for a question whose conditions match nobody, such as `site = 'a' AND site = 'b'`.
#[must_use]
pub fn nobody(filters: &BTreeMap<Dimension, BTreeSet<String>>) -> String {
    let empty = filters.iter().find(|it| it.1.is_empty()).map(|it| *it.0);
    let advice = match empty {
        Some(Dimension::Hour) => ". Hours across midnight are hour >= 22 OR hour <= 5".to_owned(),
        Some(Dimension::Gender) => ". An unknown gender is 'X', and never NULL".to_owned(),
        Some(own) if !own.partitions_people() => format!(
            ". To count people who did both, write  AND subscriber_id IN (SELECT subscriber_id FROM … WHERE {} = …)",
            column(own)
        ),
        _ => String::new(),
    };
    format!(
        "the conditions exclude each other, or every value, so nobody was counted and nothing was charged{advice}"
    )
}

/// The remedy for a text that is not a bin of the column.
#[must_use]
pub fn bin_of(sql: &str, wrong: &str, bins: &Bins, lists: &Lists) -> String {
    let own = column(bins.dimension);
    let literal = format!("'{wrong}'");
    let texts = texts(bins);
    let instead = |text: &str| with(sql, &literal, &format!("'{text}'"));
    if let Some(same) = texts.iter().find(|it| it.eq_ignore_ascii_case(wrong)) {
        return instead(same);
    }
    let named = |it: &&Placed| it.name.eq_ignore_ascii_case(wrong);
    let is_own = |it: &&Placed| texts.contains(&it.code.as_str());
    if let Some(place) = lists.places.iter().filter(is_own).find(named) {
        return instead(&place.code);
    }
    // A code or a name that another column has.
    let is_place = bins.dimension.level().is_some();
    let coded = |it: &&Placed| it.code.eq_ignore_ascii_case(wrong);
    let other = lists.places.iter().find(coded).or_else(|| lists.places.iter().find(named));
    if let Some(place) = other.filter(|_| is_place) {
        return at_level(own, place, bins, lists);
    }
    if let Some(guess) = slip(wrong, &texts) {
        return instead(guess);
    }
    match bins.dimension {
        dimension if dimension.level().is_some() => {
            "use a code; dim_area lists codes and names".to_owned()
        }
        zone if zone.is_zone() => ADD.to_owned(),
        key if key.is_of_sites() => "use a value from dim_site".to_owned(),
        _ => "use one of these".to_owned(),
    }
}

/// The bin that a misspelt name probably means. Codes and bands that differ by one letter denote other people. Sites
/// are matched by the part before their first dot: bbc.com matches bbc.co.uk, not bt.com.
fn slip<'name>(wrong: &str, texts: &[&'name str]) -> Option<&'name str> {
    let Some((label, rest)) = wrong.split_once('.') else {
        let is_name = wrong.len() > 3 && !wrong.contains(|it: char| it.is_ascii_digit());
        return nearest(wrong, texts).filter(|_| is_name);
    };
    let parts = || texts.iter().filter_map(|it| Some((*it, it.split_once('.')?)));
    let mut same = parts().filter(|it| it.1.0.eq_ignore_ascii_case(label));
    if let (Some((site, _)), None) = (same.next(), same.next()) {
        return Some(site);
    }
    let labels: Vec<&str> = parts().filter(|it| it.1.1 == rest).map(|it| it.1.0).collect();
    let guess = nearest(label, &labels).filter(|_| label.len() > 3)?;
    parts().find(|it| it.1 == (guess, rest)).map(|it| it.0)
}

/// The remedy for a place whose level differs from the column's.
fn at_level(own: &str, place: &Placed, bins: &Bins, lists: &Lists) -> String {
    let word = |level: Level| lists.words.get(&level).copied().unwrap_or_else(|| level.name());
    let (code, level) = (&place.code, word(place.level));
    let Some(column) = Dimension::place(Role::Home, place.level) else {
        return format!("'{code}' is the {level} {}: remove the condition", place.name);
    };
    if bins.dimension.is_home() {
        return format!(
            "'{code}' is a {level}: write  {} = '{code}'",
            lists.codes.levels().own(column.name())
        );
    }
    let district = word(Level::District);
    let fact = match place.level {
        Level::Area => "parent",
        Level::Region => "region",
        _ => {
            let within = place.parent.as_deref().unwrap_or_default();
            return format!(
                "'{code}' is a {level}, but `{own}` takes a {district} where people were seen: '{within}' is close \
                 to it; dim_area lists all"
            );
        }
    };
    format!(
        "'{code}' is a {level}, but `{own}` takes a {district} where people were seen. For all of '{code}' write  \
         FROM presence JOIN dim_area USING (area) WHERE {fact} = '{code}'"
    )
}

/// The bins of a list, or those of it that are nearest to a text.
#[must_use]
pub fn nearest_bins(wrong: &str, bins: &Bins) -> String {
    let texts = texts(bins);
    if texts.len() <= TOLD_MAX {
        return texts.join(", ");
    }
    let near: Vec<&str> = nearest_first(wrong, &texts).into_iter().take(3).collect();
    format!("one of {} values; the closest are {}", texts.len(), near.join(", "))
}

/// The remedy for an hour that is not written as an integer.
#[must_use]
pub fn hour(sql: &str, wrong: &str) -> Option<String> {
    let text = wrong.trim_matches('\'').trim().to_ascii_lowercase();
    let digits = text.chars().take_while(char::is_ascii_digit).collect::<String>();
    let hour = match (digits.parse::<u8>(), text.as_str()) {
        (Ok(12), text) if text.ends_with("am") => 0,
        (Ok(hour @ 1..=11), text) if text.ends_with("pm") => hour + 12,
        (Ok(hour @ 0..=23), _) => hour,
        (_, "noon" | "midday") => 12,
        (_, "midnight") => 0,
        _ => return None,
    };
    let literal = format!("'{}'", wrong.trim_matches('\''));
    let stands = if sql.contains(&literal) { &literal } else { wrong };
    Some(with(sql, stands, &hour.to_string()))
}

fn texts(bins: &Bins) -> Vec<&str> {
    let mut seen = BTreeSet::new();
    let texts = bins.all.iter().filter_map(|it| match &it.1 {
        Value::Text(text) => Some(text.as_str()),
        _ => None,
    });
    texts.filter(|it| seen.insert(*it)).collect()
}

/// The remedy for a zone that the caller does not have.
pub const ADD: &str = "the operator adds a zone with `quorate zones add`; nothing was charged";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_is_put_where_another_stood_and_nowhere_else() {
        let check = |sql: &str, wrong: &str, word: &str, expected: &str| {
            assert_eq!(with(sql, wrong, word), expected);
        };
        check(
            "SELECT distrct,\n  'distrct' FROM subscriber GROUP BY Distrct",
            "distrct",
            "district",
            "write  SELECT district, 'distrct' FROM subscriber GROUP BY district",
        );
        check("SELECT 1 WHERE a = 'x'", "'x'", "'y'", "write  SELECT 1 WHERE a = 'y'");
        check("SELECT 1", "x", "y", "write `y` instead of `x`");
    }

    #[test]
    fn a_column_that_is_called_otherwise_here_is_told_by_its_name() {
        let known = ["period", "level", "present_in", "people"].map(str::to_owned);
        let told = column_of("SELECT area FROM released.presence", "area", &known);
        assert_eq!(told, "write  SELECT present_in FROM released.presence");
        let known = ["subscriber_id", "area", "day", "hour"].map(str::to_owned);
        let told = column_of("SELECT present_in FROM presence", "present_in", &known);
        assert_eq!(told, "write  SELECT area FROM presence");
    }

    #[test]
    fn an_hour_in_other_words_is_a_whole_number() {
        let sql = |hour: &str| format!("SELECT 1 WHERE hour = '{hour}'");
        for (text, hour) in
            [("08:00", "8"), ("8 pm", "20"), ("12 am", "0"), ("noon", "12"), ("23h", "23")]
        {
            let told = super::hour(&sql(text), text).unwrap();
            assert_eq!(told, format!("write  SELECT 1 WHERE hour = {hour}"), "{text}");
        }
        assert_eq!(super::hour(&sql("evening"), "evening"), None);
    }
}
