//! Logins for all protocols: authentication, failed attempts, and what ends a login.
//!
//! A login is valid as long as its password or token is. It is checked against the accounts at each statement, and
//! while an answer is read. Source: interfaces §8; RFC 7617, RFC 6750.

use std::sync::PoisonError;
use std::time::Duration;

use access::{Act, Scope, User};
use engine::run::of_access;
use engine::visibility::is_withdrawn_since;
use error::{Code, Error, Result};
use query::Database;
use tokio::time::Instant;

use super::{Asker, Service, stopped, told_of_trail};
use crate::agreed::Agreed;
use crate::basic::{Credentials, credentials};
use crate::limits::places::{TooMany, Visitor};

/// 1 s: the delay before a wrong password is refused.
const REFUSAL: Duration = Duration::from_secs(1);

/// An authenticated user.
#[derive(Clone, Debug)]
pub struct Login {
    /// The user.
    pub user: User,
    /// Whether this login may ask charged questions at all.
    pub questions: bool,
    /// The id of the token that was presented; `None` for a password.
    pub token: Option<String>,
}

/// Why a login is refused.
#[derive(Debug)]
pub enum Refused {
    /// The name, the password or the token is wrong; nobody learns which.
    Wrong,
    /// No connection slot is free.
    TooMany(TooMany),
    /// A rule, or a fault.
    Error(Error),
}

impl From<Error> for Refused {
    fn from(cause: Error) -> Self {
        Self::Error(cause)
    }
}

impl Login {
    /// The caller, the database and the purpose.
    #[must_use]
    pub fn asker(self, database: Database, purpose: String) -> Asker {
        let Self { user, questions, token } = self;
        let (fresh, intervals, within) = (false, false, None);
        let (ranges, weighted) = (false, false);
        Asker {
            user,
            database,
            purpose,
            questions,
            token,
            fresh,
            intervals,
            ranges,
            weighted,
            within,
        }
    }
}

impl Service {
    /// The user called `name`, who has presented the password, if that user may run statements at all.
    ///
    /// # Errors
    /// `A08` if the user may not; a fault when accounts cannot be read.
    pub fn user(&self, name: &str) -> Result<User> {
        let user = self.accounts.user(name).map_err(of_access)?;
        if user.disabled.is_some() {
            let what = format!("the user {name} is disabled");
            return Err(Error::policy(Code::A08, what).remedy("ask the operator"));
        }
        user.role.check(Act::Released).map_err(of_access)?;
        Ok(user)
    }

    /// Authenticates the header `authorization`: Basic or Bearer.
    ///
    /// # Errors
    /// `Refused`.
    pub async fn by_header(&'static self, from: &Visitor, header: &str) -> Result<Login, Refused> {
        if header.is_empty() {
            return Err(Refused::Wrong);
        }
        let (scheme, rest) = header.split_once(' ').unwrap_or((header, ""));
        if scheme.eq_ignore_ascii_case("basic")
            && let Some(Credentials { name, password }) = credentials(rest)
        {
            return self.by_password(from, name, password).await;
        }
        let bearer = if scheme.eq_ignore_ascii_case("bearer") {
            self.accounts.check_token(rest.trim(), self.run.clock.now()).map_err(of_access)?
        } else {
            None
        };
        let Some(bearer) = bearer else {
            // Nobody guesses 256 random bits: this is an old token, so it is refused at once.
            self.refused(from, "");
            return Err(Refused::Wrong);
        };
        let questions = bearer.scopes.contains(&Scope::Questions);
        let login = Login { user: bearer.user, questions, token: Some(bearer.id) };
        self.let_in(from, &login.user)?;
        Ok(login)
    }

    /// Authenticates a name and a password; wrong ones slow down further attempts.
    ///
    /// # Errors
    /// `Refused`.
    pub async fn by_password(
        &'static self,
        from: &Visitor,
        name: String,
        password: String,
    ) -> Result<Login, Refused> {
        let begun = Instant::now();
        let user = {
            let _one_of_a_connection = from.checked().await;
            self.limits.guesses.wait(from.from(), &name).await;
            if let Some(user) = self.accounts.check_again(&name, &password).map_err(of_access)? {
                Some(user)
            } else {
                // A check occupies a core: limit concurrent checks so that one stays free, whether or not their clients
                // still wait.
                let turn = std::sync::Arc::clone(&self.logins).acquire_owned().await;
                let own = name.clone();
                let checked = tokio::task::spawn_blocking(move || {
                    let _turn = turn;
                    self.accounts.check_password(&own, &password).map_err(of_access)
                });
                checked.await.map_err(|_| stopped())??
            }
        };
        let Some(user) = user else {
            self.limits.guesses.wrong(from.from(), &name);
            self.turn_away(from, &name, begun).await;
            return Err(Refused::Wrong);
        };
        self.let_in(from, &user)?;
        Ok(Login { user, questions: true, token: None })
    }

    /// Records a successful login, and gives it a connection slot.
    ///
    /// # Errors
    /// `Refused::TooMany` when there is none.
    pub fn let_in(&self, from: &Visitor, user: &User) -> Result<(), Refused> {
        self.limits.guesses.right(from.from(), user.name.as_str());
        let placed = from.log_in(user);
        self.note(placed.is_ok(), from, Some(user.name.as_str()));
        placed.map_err(Refused::TooMany)
    }

    /// Refuses a login under this name, a second after it began.
    pub async fn turn_away(&self, from: &Visitor, name: &str, begun: Instant) {
        self.refused(from, name);
        tokio::time::sleep_until(begun + REFUSAL).await;
    }

    /// Counts and logs a refused login. A name that belongs to no user is not logged: it may be a secret.
    pub fn refused(&self, from: &Visitor, name: &str) {
        from.speaks(false);
        self.metrics.logins_refused.inc();
        let user = self.accounts.user(name).ok();
        self.note(false, from, user.as_ref().map(|it| it.name.as_str()));
    }

    /// Records an accepted or refused login in the audit log.
    fn note(&self, accepted: bool, from: &Visitor, user: Option<&str>) {
        told_of_trail(self.accounts.trail().login(accepted, user, Some(from.address())));
    }

    /// The caller according to the current accounts: rights that were revoked since no longer apply.
    ///
    /// # Errors
    /// `A08` when the login has ended; a fault when accounts cannot be read.
    pub fn still(&self, asker: &Asker) -> Result<Asker> {
        let user = if let Some(id) = &asker.token {
            let bearer = self.accounts.check_token_again(id, self.run.clock.now());
            bearer.map_err(of_access)?.map(|it| it.user)
        } else {
            Some(self.user(asker.user.name.as_str())?).filter(|it| it.salt == asker.user.salt)
        };
        let user = user.ok_or_else(|| {
            let what = "this login has ended: the password was changed, or the token has expired";
            Error::policy(Code::A08, what).remedy("log in again")
        })?;
        user.role.check(Act::Released).map_err(of_access)?;
        self.run.check_open(user.partner.as_ref().map_or("", |it| it.as_str()))?;
        Ok(Asker { user, ..asker.clone() })
    }

    /// The agreement of a user's partner, and whether it is valid today; `None` if there is none.
    fn agreed(&self, user: &User) -> Agreed {
        let partner = user.partner.as_ref()?.as_str();
        let agreement = self.agreements.get(partner).ok();
        let before = {
            let mut seen = self.agreed.lock().unwrap_or_else(PoisonError::into_inner);
            seen.insert(partner.to_owned(), agreement.clone())
        };
        if before.as_ref() != Some(&agreement) {
            // Every rule that granted or denied access is in the audit log, however briefly it applied. `/readyz`
            // reports a log that cannot be written.
            drop(self.accounts.trail().look_again());
        }
        let agreement = agreement?;
        let holds = agreement.check(&access::Use::default(), self.today()).is_ok();
        Some((Box::new(agreement), holds))
    }

    /// The caller, as the reader of the coming answer.
    pub fn reader(&'static self, asker: &Asker) -> Reader {
        Reader {
            service: self,
            asker: asker.clone(),
            agreed: self.agreed(&asker.user),
            ledger_entries: self.ledger_entries(),
        }
    }

    /// The length of the ledger; 0 if it cannot be read, so that every withdrawal counts as a later one.
    pub(crate) fn ledger_entries(&self) -> usize {
        self.run.history().map_or(0, |history| history.entries().len())
    }
}

/// A user who reads an answer in parts, under the agreement that applied when it was requested.
#[derive(Clone)]
pub struct Reader {
    service: &'static Service,
    asker: Asker,
    agreed: Agreed,
    /// The length of the ledger then.
    ledger_entries: usize,
}

impl Reader {
    /// The agreement that it reads under.
    #[must_use]
    pub const fn agreed(&self) -> &Agreed {
        &self.agreed
    }

    /// Refuses the next part to a user who has lost the right to it.
    ///
    /// # Errors
    /// `A08` when the login has ended, `A07` when the agreement has changed or figures under it were withdrawn; a fault
    /// when accounts cannot be read.
    pub fn check(&self) -> Result<()> {
        self.check_access()?;
        self.check_withdrawals_since(self.ledger_entries)
    }

    /// Refuses rows that were read when the ledger had so many entries, if they may have been withdrawn since.
    pub(crate) fn check_withdrawals_since(&self, entries: usize) -> Result<()> {
        let agreement = self.agreed.as_ref().map(|(agreement, _)| &**agreement);
        if is_withdrawn_since(&*self.service.run.history()?, entries, agreement) {
            let what = "a release or an answer was withdrawn in the meantime";
            return Err(Error::policy(Code::A07, what)
                .remedy("ask again; /v1/notices names withdrawn releases"));
        }
        Ok(())
    }

    /// Refuses a user whose login or agreement has ended or changed.
    pub(crate) fn check_access(&self) -> Result<()> {
        let asker = self.service.still(&self.asker)?;
        if asker.user.partner == self.asker.user.partner
            && self.service.agreed(&asker.user) == self.agreed
        {
            return Ok(());
        }
        let what = "the agreement was changed or has expired in the meantime";
        Err(Error::policy(Code::A07, what).remedy("ask again; paid answers stay free"))
    }
}
