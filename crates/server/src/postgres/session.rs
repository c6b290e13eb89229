//! The state of one connection: its user, its settings, and its open objects, which count against the user's memory.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use arrow::datatypes::SchemaRef;
use datafusion::sql::sqlparser::tokenizer::Token;
use error::Error;
use pgwire::api::{ClientInfo, METADATA_DATABASE};
use pgwire::error::{PgWireError, PgWireResult};
use planning::policy::{Policy, Within};
use privacy::CellLimit;
use query::Database;
use query::split::pieces;

use super::wrong;
use crate::catalog::{
    FRESH, INTERVALS, PERIOD, RANGES, SETTINGS, Surroundings, WEIGHTED, WITHIN, flag,
};
use crate::limits::Held;
use crate::limits::places::Visitor;
use crate::service::rows::Rows;
use crate::service::{Asker, Login, Reader, Service};

/// 1,000 bytes: the maximum length of a setting's value.
const VALUE_MOST: usize = 1_000;

/// 256 bytes: the maximum length of the name of a cursor, a portal or a prepared statement.
const NAME_MOST: usize = 256;

/// The state of a connection.
pub struct Session {
    login: Login,
    /// The database that is queried.
    pub database: Database,
    /// The client's start-up settings.
    given: BTreeMap<String, String>,
    settings: Mutex<BTreeMap<String, String>>,
    /// The previous values of settings that a transaction has set locally.
    local: Mutex<BTreeMap<String, String>>,
    /// All settings at the start of the current transaction.
    before: Mutex<Option<BTreeMap<String, String>>>,
    cursors: Mutex<BTreeMap<String, (Rows, bool)>>,
    open: Mutex<BTreeMap<(Kind, String), Open>>,
}

/// The kinds of named object in the extended protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A prepared statement.
    Statement,
    /// A statement with its values, and its rows once they are requested.
    Portal,
}

struct Open {
    _held: Held,
    /// Who reads its rows.
    reader: Option<Reader>,
}

/// Aliases of settings.
const ALIASES: [(&str, &str); 3] = [
    ("time zone", "timezone"),
    ("transaction isolation level", "transaction_isolation"),
    ("names", "client_encoding"),
];

impl Session {
    /// The session of a client that has logged in.
    ///
    /// # Errors
    /// An unknown database, or a user who may not run statements.
    pub fn of<C: ClientInfo + ?Sized>(service: &'static Service, client: &C) -> PgWireResult<Self> {
        let of_client = |key: &str| client.metadata().get(key).cloned().unwrap_or_default();
        let database = database(client)?;
        let extensions = client.session_extensions();
        let login = extensions.get::<Login>().zip(extensions.get::<Visitor>());
        let (login, visitor) = login.ok_or_else(|| wrong::fatal("28000", "not logged in"))?;
        let asker = Login::clone(&login).asker(database, String::new());
        let asker = service.still(&asker).map_err(|it| wrong::of_ours(&it))?;
        let placed = visitor.log_in(&asker.user);
        placed.map_err(|cause| wrong::fatal("53300", cause.to_string()))?;
        let mut session = Self::new(&asker)?;
        // Start-up options that are not settings are the client's own.
        let given: BTreeMap<&String, &String> = client.metadata().iter().collect();
        for (name, value) in given {
            match session.set(name, Some(value)) {
                Err(cause) if name.starts_with("quorate.") => return Err(cause),
                _ => {}
            }
        }
        for (name, value) in in_options(&of_client("options")) {
            session.set(&name, Some(&value))?;
        }
        let settings = session.settings.lock().unwrap_or_else(PoisonError::into_inner).clone();
        session.given = settings;
        Ok(session)
    }

    /// The session of somebody, with nothing set.
    ///
    /// # Errors
    /// None known: it sets only known settings.
    pub fn new(asker: &Asker) -> PgWireResult<Self> {
        let Asker { user, database, questions, token, .. } = asker.clone();
        let session = Self {
            login: Login { user, questions, token },
            database,
            given: BTreeMap::new(),
            settings: Mutex::default(),
            local: Mutex::default(),
            before: Mutex::default(),
            cursors: Mutex::default(),
            open: Mutex::default(),
        };
        session.set("search_path", Some(database.search_path()))?;
        Ok(session)
    }

    /// The caller and the purpose.
    pub fn asker(&self) -> Asker {
        let purpose = self.setting("quorate.purpose").unwrap_or_default();
        let [fresh, intervals, ranges, weighted] = [FRESH, INTERVALS, RANGES, WEIGHTED]
            .map(|it| self.setting(it).is_ok_and(|it| it == "on"));
        let within = self.setting(WITHIN).ok().and_then(|it| it.parse().ok());
        Asker {
            fresh,
            intervals,
            ranges,
            weighted,
            within,
            ..self.login.clone().asker(self.database, purpose)
        }
    }

    /// Sets a setting, or resets it to its default.
    ///
    /// # Errors
    /// An unknown setting, or an invalid value.
    pub fn set(&self, name: &str, value: Option<&str>) -> PgWireResult<()> {
        let (name, first) = known(name)?;
        if value.is_some_and(|it| it.len() > VALUE_MOST) {
            let what = format!("the value of {name} has more than {VALUE_MOST} bytes");
            return Err(wrong::error(wrong::INVALID_PARAMETER_VALUE, what));
        }
        let value = match value {
            // An unqualified name would refer to another table: one is free, and the other is charged.
            Some(text) if name == "search_path" && !self.is_own_path(text) => {
                let what = "search_path cannot be changed here: write released.presence or protected.presence";
                return Err(wrong::error(wrong::FEATURE_NOT_SUPPORTED, what));
            }
            Some(text) => checked(name, text)?,
            None => first,
        };
        let mut settings = self.settings.lock().unwrap_or_else(PoisonError::into_inner);
        settings.insert(name.to_owned(), value.to_owned());
        Ok(())
    }

    /// Whether unqualified names resolve the same under this path as under the database's own.
    fn is_own_path(&self, text: &str) -> bool {
        let names = text.split(',').map(|it| it.trim().trim_matches(['"', '\'']).to_lowercase());
        let first =
            names.into_iter().find(|it| !["", "pg_catalog", "public", "$user"].contains(&&**it));
        first.is_none_or(|it| it == self.database.default_schema())
    }

    /// The value of a setting.
    ///
    /// # Errors
    /// A setting that is not known.
    pub fn setting(&self, name: &str) -> PgWireResult<String> {
        let (name, first) = known(name)?;
        let settings = self.settings.lock().unwrap_or_else(PoisonError::into_inner);
        Ok(settings.get(name).cloned().unwrap_or_else(|| first.to_owned()))
    }

    /// How long a statement may take; for ever when it is not set.
    pub fn statement_timeout(&self) -> Option<Duration> {
        let text = self.setting("statement_timeout").unwrap_or_default();
        milliseconds(&text).filter(|it| *it > 0).map(Duration::from_millis)
    }

    /// Sets a setting until the transaction ends.
    ///
    /// # Errors
    /// A setting that is not known.
    pub fn set_local(&self, name: &str, value: Option<&str>) -> PgWireResult<()> {
        let before = self.setting(name)?;
        self.set(name, value)?;
        let mut local = self.local.lock().unwrap_or_else(PoisonError::into_inner);
        local.entry(known(name)?.0.to_owned()).or_insert(before);
        Ok(())
    }

    /// Keeps the settings for a transaction that is rolled back.
    pub fn begin_transaction(&self) {
        let settings = self.settings.lock().unwrap_or_else(PoisonError::into_inner).clone();
        self.before.lock().unwrap_or_else(PoisonError::into_inner).get_or_insert(settings);
    }

    /// Restores the transaction's local settings, and all other settings that it changed unless it is kept.
    pub fn end_transaction(&self, is_kept: bool) {
        let before = self.before.lock().unwrap_or_else(PoisonError::into_inner).take();
        let local = std::mem::take(&mut *self.local.lock().unwrap_or_else(PoisonError::into_inner));
        for (name, before) in local {
            // It was set before, so it is known.
            drop(self.set(&name, Some(&before)));
        }
        if let Some(before) = before.filter(|_| !is_kept) {
            *self.settings.lock().unwrap_or_else(PoisonError::into_inner) = before;
        }
    }

    /// Restores the client's start-up settings.
    pub fn reset(&self) {
        let mut settings = self.settings.lock().unwrap_or_else(PoisonError::into_inner);
        settings.clone_from(&self.given);
    }

    /// Discards the cursors, and all settings except the client's start-up settings.
    pub fn forget(&self) {
        self.reset();
        self.close(None);
    }

    /// Opens a cursor.
    ///
    /// # Errors
    /// A name that is too long.
    pub fn declare(&self, name: &str, rows: Rows, is_binary: bool) -> PgWireResult<()> {
        check_name(name)?;
        let mut cursors = self.cursors.lock().unwrap_or_else(PoisonError::into_inner);
        cursors.insert(name.to_owned(), (rows, is_binary));
        Ok(())
    }

    /// The columns of a cursor.
    pub fn columns(&self, name: &str) -> Option<SchemaRef> {
        let cursors = self.cursors.lock().unwrap_or_else(PoisonError::into_inner);
        cursors.get(name).map(|it| SchemaRef::clone(&it.0.schema))
    }

    /// Fetches rows of a cursor (all remaining ones without a count), and returns whether they are sent in binary.
    ///
    /// # Errors
    /// A cursor that is not open, or whose rows this user may no longer read.
    pub fn fetch(&self, name: &str, rows: Option<u64>) -> PgWireResult<(Rows, bool)> {
        let mut cursors = self.cursors.lock().unwrap_or_else(PoisonError::into_inner);
        let cursor = cursors.get_mut(name).ok_or_else(|| {
            wrong::error(wrong::INVALID_CURSOR_NAME, format!("cursor \"{name}\" does not exist"))
        })?;
        let wanted = rows.map_or(usize::MAX, |it| usize::try_from(it).unwrap_or(usize::MAX));
        let rows = cursor.0.first(wanted).map_err(|cause| wrong::of_ours(&cause))?;
        Ok((rows, cursor.1))
    }

    /// Reserves memory for an object, until it is closed or replaced by another of the same name.
    ///
    /// # Errors
    /// A name that is too long; `F15` when there is no memory.
    pub fn open(
        &self,
        service: &Service,
        (kind, name): (Kind, &str),
        bytes: usize,
    ) -> PgWireResult<()> {
        check_name(name)?;
        let held = service.limits.keep(self.login.user.name.as_str(), bytes);
        let open = Open { _held: held.map_err(|cause| wrong::of_ours(&cause))?, reader: None };
        let mut all = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        all.insert((kind, name.to_owned()), open);
        Ok(())
    }

    /// Says who reads the rows of a portal, as they are asked for.
    pub fn begin(&self, portal: &str, reader: Reader) {
        let mut all = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(open) = all.get_mut(&(Kind::Portal, portal.to_owned())) {
            open.reader = Some(reader);
        }
    }

    /// Refuses further rows of a portal to a user who has lost the right to them.
    ///
    /// # Errors
    /// As [`Reader::check`].
    pub fn go_on(&self, portal: &str) -> PgWireResult<()> {
        let all = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        let reader = all.get(&(Kind::Portal, portal.to_owned())).and_then(|it| it.reader.as_ref());
        reader.map_or(Ok(()), Reader::check).map_err(|cause| wrong::of_ours(&cause))
    }

    /// Releases the memory of closed objects, one by name or all of a kind, and returns their names.
    pub fn closed(&self, kind: Kind, name: Option<&str>) -> Vec<String> {
        let mut all = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        let is_meant = |of: &(Kind, String)| of.0 == kind && name.is_none_or(|it| it == of.1);
        let names = all.keys().filter(|it| is_meant(it)).map(|it| it.1.clone()).collect();
        all.retain(|it, _| !is_meant(it));
        names
    }

    /// Closes a cursor, or all; whether there was any.
    pub fn close(&self, name: Option<&str>) -> bool {
        let mut cursors = self.cursors.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(name) = name {
            return cursors.remove(name).is_some();
        }
        cursors.clear();
        true
    }
}

impl Surroundings for Session {
    fn user(&self) -> String {
        self.login.user.name.to_string()
    }

    fn setting(&self, name: &str) -> Option<String> {
        Self::setting(self, name).ok()
    }
}

fn check_name(name: &str) -> PgWireResult<()> {
    if name.len() <= NAME_MOST {
        return Ok(());
    }
    Err(wrong::error("42622", format!("a name has more than {NAME_MOST} bytes")))
}

/// The database that a client requested.
///
/// # Errors
/// An unknown database.
pub fn database<C: ClientInfo + ?Sized>(client: &C) -> PgWireResult<Database> {
    let name = client.metadata().get(METADATA_DATABASE).map_or("", String::as_str);
    Database::named(name).ok_or_else(|| {
        wrong::fatal(
            "3D000",
            format!("database \"{name}\" does not exist; there are {}", Database::names()),
        )
    })
}

/// Whether a session has a setting of this name.
pub fn is_setting(name: &str) -> bool {
    known(name).is_ok()
}

/// The purpose among a client's start-up parameters and options; empty if there is none.
pub fn declared_purpose<C: ClientInfo + ?Sized>(client: &C) -> String {
    let (name, given) = ("quorate.purpose", client.metadata());
    let options = given.get("options").map_or_default(|it| in_options(it));
    let option = options.into_iter().rfind(|it| it.0.eq_ignore_ascii_case(name)).map(|it| it.1);
    given.get(name).cloned().or(option).unwrap_or_default()
}

/// The error for a `SET` of an unknown `quorate.` setting, or of an invalid value. PostgreSQL would accept it, and the
/// next question would have another price or be refused.
pub fn misspelt(statement: &str, policy: &Policy) -> Option<PgWireError> {
    // Most statements need not be read twice.
    statement.as_bytes().windows(7).find(|it| it.eq_ignore_ascii_case(b"quorate"))?;
    let pieces = pieces(statement).ok()?;
    let tokens = pieces.iter().map(|it| &it.0);
    let tokens: Vec<&Token> = tokens
        .filter(|it| !matches!(it, Token::Whitespace(_) | Token::SemiColon))
        .take(8)
        .collect();
    let words: Vec<String> =
        tokens.iter().map(|it| it.to_string().replace('"', "").to_ascii_lowercase()).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let (["set", "local" | "session", words @ ..] | ["set", words @ ..]) = &words[..] else {
        return None;
    };
    let (name, rest) = match words {
        ["quorate", ".", name, rest @ ..] => (format!("quorate.{name}"), rest),
        [name, rest @ ..] if name.starts_with("quorate.") => ((*name).to_owned(), rest),
        _ => return None,
    };
    let value = match (rest, tokens.last()) {
        (["=" | "to", _], Some(Token::SingleQuotedString(text) | Token::Number(text, _))) => {
            text.as_str()
        }
        (["=" | "to", word], Some(Token::Word(text))) if *word != "default" => text.value.as_str(),
        _ => "",
    };
    match known(&name) {
        Ok(_) if value.is_empty() => None,
        Ok((name, _)) => checked(name, value).err().or_else(|| {
            let within = value.parse().ok().filter(|_| name == WITHIN)?;
            let refusal =
                policy.questions.price(Some(within), CellLimit::ONE, policy.reserve).err()?;
            Some(wrong::of_ours(&refusal))
        }),
        Err(cause) => Some(cause),
    }
}

/// A valid value of a setting, as it is shown.
fn checked<'value>(name: &str, text: &'value str) -> PgWireResult<&'value str> {
    let invalid = |what: String| wrong::error(wrong::INVALID_PARAMETER_VALUE, what);
    if [FRESH, INTERVALS, RANGES, WEIGHTED].contains(&name) {
        let is_on = flag(text)
            .ok_or_else(|| invalid(format!("parameter \"{name}\" requires a Boolean value")))?;
        return Ok(if is_on { "on" } else { "off" });
    }
    if name == PERIOD {
        crate::service::month(text).map_err(|cause| invalid(cause.to_string()))?;
    }
    if name == WITHIN && !text.is_empty() {
        text.parse::<Within>().map_err(|cause: Error| invalid(cause.to_string()))?;
    }
    Ok(text)
}

fn known(name: &str) -> PgWireResult<(&'static str, &'static str)> {
    let lower = name.to_ascii_lowercase();
    let name = ALIASES.iter().find(|it| it.0 == lower).map_or(lower.as_str(), |it| it.1);
    SETTINGS.iter().find(|it| it.0 == name).copied().ok_or_else(|| {
        let what = format!(
            "unknown setting \"{name}\"; there are quorate.purpose, quorate.period, quorate.within, quorate.fresh, \
                     quorate.intervals, quorate.ranges, quorate.weighted and the usual settings of clients"
        );
        wrong::error("42704", what)
    })
}

/// The settings in the start-up option `options`: `-c name=value` and `--name=value`, a backslash before a space
/// that is part of a value.
fn in_options(text: &str) -> Vec<(String, String)> {
    let mut words = vec![String::new()];
    let mut letters = text.chars();
    while let Some(letter) = letters.next() {
        let kept = if letter == '\\' { letters.next() } else { Some(letter) };
        match (words.last_mut(), kept) {
            (_, Some(' ')) if letter == ' ' => words.push(String::new()),
            (Some(word), Some(kept)) => word.push(kept),
            _ => {}
        }
    }
    let mut settings = Vec::new();
    let mut words = words.iter().map(String::as_str).filter(|it| !it.is_empty());
    while let Some(word) = words.next() {
        let setting = match word {
            "-c" => words.next(),
            word => word.strip_prefix("--").or_else(|| word.strip_prefix("-c")),
        };
        if let Some((name, value)) = setting.and_then(|it| it.split_once('=')) {
            settings.push((name.replace('-', "_"), value.to_owned()));
        }
    }
    settings
}

/// A time as PostgreSQL writes one: a number of milliseconds, or with its unit.
fn milliseconds(text: &str) -> Option<u64> {
    let digits = text.trim().trim_end_matches(|it: char| !it.is_ascii_digit());
    let unit = text.trim().strip_prefix(digits)?.trim();
    let factor = match unit {
        "" | "ms" => 1,
        "s" => 1_000,
        "min" => 60_000,
        "h" => 3_600_000,
        _ => return None,
    };
    digits.parse::<u64>().ok()?.checked_mul(factor)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_read_as_they_are_written() {
        assert_eq!(milliseconds("200"), Some(200));
        assert_eq!(milliseconds("200ms"), Some(200));
        assert_eq!(milliseconds("2 s"), Some(2_000));
        assert_eq!(milliseconds("1min"), Some(60_000));
        assert_eq!(milliseconds("soon"), None);
        assert_eq!(milliseconds("99999999999999999999"), None);
    }

    #[test]
    fn settings_come_with_the_login_in_both_forms() {
        let check = |text: &str, settings: &[(&str, &str)]| {
            let found = in_options(text);
            let found: Vec<_> = found.iter().map(|it| (it.0.as_str(), it.1.as_str())).collect();
            assert_eq!(found, settings, "{text}");
        };
        check("", &[]);
        check("-c quorate.purpose=transport", &[("quorate.purpose", "transport")]);
        check(
            "-cgeqo=off  --statement-timeout=5min",
            &[("geqo", "off"), ("statement_timeout", "5min")],
        );
        check(r"-c quorate.purpose=retail\ planning -c", &[("quorate.purpose", "retail planning")]);
    }
}
