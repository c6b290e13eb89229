//! What went wrong, for the person who can put it right.
//!
//! An [`Error`] names its rule by a stable code and says what, where, what was allowed and what to
//! do. Its text depends on statement, schema, policy, files' shape and ledger, never on how many
//! people hold a property. Codes and exits: docs/errors.md.

mod cause;
mod code;
mod condition;
mod nearest;
mod reason;

use std::fmt;

use cause::Cause;
pub use code::Code;
pub use condition::Condition;
pub use nearest::{choices, nearest, nearest_first};
pub use reason::Reason;

/// The result of everything that a user can cause.
pub type Result<T, E = Error> = std::result::Result<T, E>;

/// Which family a code belongs to; decides the exit code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The input files, mapping or configuration are wrong (`I…`).
    Input,
    /// The policy does not allow it (`P…`).
    Policy,
    /// The budget does not allow it (`L…`).
    Budget,
    /// The machine or the program failed (`F…`).
    Fault,
    /// A check found that something does not hold (`L…`, from verification).
    Check,
}

/// One clear error: code, what, where, what was allowed, what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    kind: Kind,
    code: Code,
    what: Box<str>,
    excerpt: Option<Box<str>>,
    place: Option<Box<str>>,
    allowed: Option<Box<str>>,
    remedy: Option<Box<str>>,
    condition: Option<Condition>,
    reason: Option<Reason>,
    cause: Cause,
}

impl Error {
    /// A wrong input, code `I…`.
    pub fn input(code: Code, what: impl Into<String>) -> Self {
        Self::new(Kind::Input, code, what)
    }

    /// A refusal by policy, code `P…`.
    pub fn policy(code: Code, what: impl Into<String>) -> Self {
        Self::new(Kind::Policy, code, what)
    }

    /// A refusal by budget, code `L…`.
    pub fn budget(code: Code, what: impl Into<String>) -> Self {
        Self::new(Kind::Budget, code, what)
    }

    /// A check that failed, code `L…`.
    pub fn check(code: Code, what: impl Into<String>) -> Self {
        Self::new(Kind::Check, code, what)
    }

    /// A fault of the machine or of ours, code `F…`.
    pub fn fault(code: Code, what: impl Into<String>) -> Self {
        Self::new(Kind::Fault, code, what)
    }

    /// A fault that says what `cause` says, and keeps it as its source.
    pub fn fault_from(code: Code, cause: impl std::error::Error + Send + Sync + 'static) -> Self {
        Self::fault(code, cause.to_string()).caused_by(cause)
    }

    fn new(kind: Kind, code: Code, what: impl Into<String>) -> Self {
        Self {
            kind,
            code,
            what: what.into().into(),
            excerpt: None,
            place: None,
            allowed: None,
            remedy: None,
            condition: None,
            reason: None,
            cause: Cause::default(),
        }
    }

    /// Shows the line of a statement and marks the place in it.
    #[must_use]
    pub fn excerpt(mut self, excerpt: impl Into<String>) -> Self {
        self.excerpt = Some(excerpt.into().into());
        self
    }

    /// Says where: a file, a line, a column, a key.
    #[must_use]
    pub fn at(mut self, place: impl fmt::Display) -> Self {
        self.place = Some(place.to_string().into());
        self
    }

    /// Says what would have been accepted.
    #[must_use]
    pub fn allowed(mut self, allowed: impl Into<String>) -> Self {
        self.allowed = Some(allowed.into().into());
        self
    }

    /// Says what to do now.
    #[must_use]
    pub fn remedy(mut self, remedy: impl Into<String>) -> Self {
        self.remedy = Some(remedy.into().into());
        self
    }

    /// Keeps the failure behind this error as its source. Never pass one that may quote a person's value.
    #[must_use]
    pub fn caused_by(mut self, cause: impl std::error::Error + Send + Sync + 'static) -> Self {
        self.cause = Cause::new(cause);
        self
    }

    /// Says which of PostgreSQL's conditions this is, if that is known.
    #[must_use]
    pub fn with_condition(mut self, condition: impl Into<Option<Condition>>) -> Self {
        self.condition = condition.into();
        self
    }

    /// Which of PostgreSQL's conditions this is.
    #[must_use]
    pub const fn condition(&self) -> Option<Condition> {
        self.condition
    }

    /// Says which of its code's causes this is.
    #[must_use]
    pub fn with_reason(mut self, reason: impl Into<Option<Reason>>) -> Self {
        self.reason = reason.into();
        self
    }

    /// Which of its code's causes this is, if the code tells them apart.
    #[must_use]
    pub const fn reason(&self) -> Option<Reason> {
        self.reason
    }

    /// The stable code, e.g. `I03`.
    #[must_use]
    pub const fn code(&self) -> Code {
        self.code
    }

    /// What went wrong, without the other parts.
    #[must_use]
    pub fn what(&self) -> &str {
        &self.what
    }

    /// The family.
    #[must_use]
    pub const fn kind(&self) -> Kind {
        self.kind
    }

    /// The exit code of a command that ends with this error (interfaces §7).
    #[must_use]
    pub const fn exit_code(&self) -> u8 {
        match self.kind {
            // EX_TEMPFAIL of sysexits.h, which schedulers read as "try again later".
            Kind::Input if matches!(self.code, Code::I95) => 75,
            Kind::Input | Kind::Fault => 1,
            Kind::Policy => 3,
            Kind::Budget => 4,
            Kind::Check => 5,
        }
    }

    /// Whether somebody who asks over a wire may read all of it: what failed, and where, is for the operator, as it may
    /// name files and other people's accounts.
    #[must_use]
    pub fn is_for_clients(&self) -> bool {
        matches!(self.code(), Code::F15 | Code::F16 | Code::I68 | Code::I84)
            || matches!(self.code(), Code::I54 | Code::I87 | Code::I88)
            || matches!(self.kind(), Kind::Policy | Kind::Budget)
    }

    /// Begins what went wrong with the circumstance in which it did.
    #[must_use]
    pub fn within(mut self, circumstance: impl fmt::Display) -> Self {
        self.what = format!("{circumstance}, {}", self.what).into();
        self
    }

    /// The parts by name, for machine-readable output; `reason` only if it has one.
    #[must_use]
    pub fn to_json(&self) -> serde_json::Value {
        let mut json = serde_json::json!({ "error": { "code": self.code.as_str(), "what": self.what, "place": self.excerpt, "where": self.place,
            "allowed": self.allowed, "do": self.remedy } });
        if let Some(reason) = self.reason {
            json["error"]["reason"] = reason.as_str().into();
        }
        json
    }

    /// The wrong input (`I…`) or the fault of which another process wrote [`Self::to_json`].
    #[must_use]
    pub fn from_json(text: &str) -> Option<Self> {
        let json: serde_json::Value = serde_json::from_str(text).ok()?;
        let part = |name: &str| json["error"][name].as_str().map(Box::<str>::from);
        let code =
            *Code::ALL.iter().find(|it| Some(it.as_str()) == json["error"]["code"].as_str())?;
        let kind = if code.as_str().starts_with('I') { Kind::Input } else { Kind::Fault };
        let (excerpt, place, allowed, remedy) =
            (part("place"), part("where"), part("allowed"), part("do"));
        let reason = json["error"]["reason"].as_str().and_then(Reason::named);
        Some(Self {
            excerpt,
            place,
            allowed,
            remedy,
            reason,
            ..Self::new(kind, code, part("what")?)
        })
    }
}

impl fmt::Display for Error {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let family = match self.kind {
            Kind::Policy | Kind::Budget => "refused",
            Kind::Input | Kind::Fault | Kind::Check => "error",
        };
        write!(out, "{family}[{}]: {}", self.code, self.what)?;
        if let Some(excerpt) = &self.excerpt {
            write!(out, "\n{excerpt}")?;
        }
        let parts = [("where", &self.place), ("allowed", &self.allowed), ("do", &self.remedy)];
        for (label, text) in parts {
            if let Some(text) = text {
                write!(out, "\n  {label}: {text}")?;
            }
        }
        Ok(())
    }
}

impl std::error::Error for Error {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        self.cause.get()
    }
}

/// Turns a failure of the file system into an error that names the path and the act.
///
/// People edit the TOML files, so one that cannot be read as text is their input, and no fault. Its encoding is not
/// guessed: the format demands UTF-8, and a wrong guess would change names unnoticed.
#[must_use]
pub fn io_error(act: &str, path: &std::path::Path, cause: &std::io::Error) -> Error {
    let is_toml = path.extension().is_some_and(|extension| extension == "toml");
    if is_toml && cause.kind() == std::io::ErrorKind::InvalidData {
        return Error::input(Code::I10, "the file is not in UTF-8, as TOML must be")
            .at(path.display())
            .remedy("save it again with the encoding UTF-8");
    }
    let error = Error::fault(Code::F01, format!("cannot {act}: {cause}")).at(path.display());
    // An `io::Error` cannot be cloned; the copy has its kind and the system's number.
    let copy = cause.raw_os_error().map(std::io::Error::from_raw_os_error);
    let error = error.caused_by(copy.unwrap_or_else(|| cause.kind().into()));
    match cause.kind() {
        std::io::ErrorKind::PermissionDenied | std::io::ErrorKind::ReadOnlyFilesystem => {
            error.remedy("make the folder writable for this user, or choose another with --dir")
        }
        std::io::ErrorKind::StorageFull => error.remedy("free disk space and run again"),
        std::io::ErrorKind::NotFound => error.remedy("check the path"),
        _ => error,
    }
}

#[cfg(test)]
mod tests {
    use std::error::Error as _;
    use std::io;

    use super::*;

    #[test]
    fn a_reason_is_in_the_json_of_an_error_that_has_one_and_is_read_back() {
        let plain = Error::policy(Code::Q16, "no day is loaded");
        assert_eq!(plain.to_json()["error"].get("reason"), None);
        let json = plain.with_reason(Reason::NotLoaded).to_json();
        assert_eq!(json["error"]["reason"], "not_loaded");
        assert_eq!(Error::from_json(&json.to_string()).unwrap().reason(), Some(Reason::NotLoaded));
    }

    #[test]
    fn a_toml_file_in_another_encoding_is_bad_input() {
        let cause = io::read_to_string(&b"# caf\xe9"[..]).unwrap_err();
        let error = io_error("read", "mapping/events.toml".as_ref(), &cause);
        assert_eq!(error.kind(), Kind::Input);
        assert!(error.to_string().contains("save it again with the encoding UTF-8"), "{error}");
        assert_eq!(io_error("read", "manifest.json".as_ref(), &cause).kind(), Kind::Fault);
    }

    #[test]
    fn a_fault_keeps_its_cause_and_says_the_same() {
        let error = Error::fault_from(Code::F06, io::Error::other("no threads"));
        assert_eq!(error, Error::fault(Code::F06, "no threads"));
        assert_eq!(error.source().unwrap().to_string(), "no threads");
        let error = io_error("read", "a.csv".as_ref(), &io::ErrorKind::NotFound.into());
        let cause = error.source().unwrap().downcast_ref::<io::Error>().unwrap();
        assert_eq!(cause.kind(), io::ErrorKind::NotFound);
    }
}
