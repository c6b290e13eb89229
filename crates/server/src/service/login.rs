//! Logins, of every wire: who is let in, who guesses, and what ends a login.
//!
//! A login is good as long as the password or the token that was shown is: it is held against the accounts at each
//! statement, and while an answer is taken. Source: interfaces §8; RFC 7617, RFC 6750.

use std::sync::PoisonError;
use std::time::Duration;

use access::{Act, Scope, User};
use engine::run::of_access;
use engine::{Error, Result};
use error::Code;
use query::Database;
use tokio::time::Instant;

use super::{Asker, Service, stopped, told_of_trail};
use crate::agreed::Agreed;
use crate::basic::{Credentials, credentials};
use crate::limits::places::{TooMany, Visitor};

/// 1 s: what a refused password is told after.
const REFUSAL: Duration = Duration::from_secs(1);

/// Somebody who is let in.
#[derive(Clone, Debug)]
pub struct Login {
    /// Who.
    pub user: User,
    /// Whether this login is for charged questions at all.
    pub questions: bool,
    /// The id of the token that was shown; none for a password.
    pub token: Option<String>,
}

/// Why somebody is not let in.
#[derive(Debug)]
pub enum Refused {
    /// The name, the password or the token is wrong; nobody learns which.
    Wrong,
    /// There is no place for one more.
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
    /// Who asks, of which database and what for.
    pub fn asker(self, database: Database, purpose: String) -> Asker {
        let Self { user, questions, token } = self;
        let (fresh, intervals, within) = (false, false, None);
        Asker { user, database, purpose, questions, token, fresh, intervals, within }
    }
}

impl Service {
    /// The user called `name`, who has shown the password, if statements are for that user at all.
    ///
    /// # Errors
    /// `A08` when they are not; a fault when accounts cannot be read.
    pub fn user(&self, name: &str) -> Result<User> {
        let user = self.accounts.user(name).map_err(of_access)?;
        if user.disabled.is_some() {
            let what = format!("the user {name} is disabled");
            return Err(Error::policy(Code::A08, what).remedy("ask the operator"));
        }
        user.role.check(Act::Released).map_err(of_access)?;
        Ok(user)
    }

    /// Whom a header `authorization` lets in: Basic or Bearer.
    ///
    /// # Errors
    /// [`Refused`].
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
            // Of 256 random bits nobody guesses any: it is an old one, and told at once.
            self.refused(from, "");
            return Err(Refused::Wrong);
        };
        let questions = bearer.scopes.contains(&Scope::Questions);
        let login = Login { user: bearer.user, questions, token: Some(bearer.id) };
        self.let_in(from, &login.user)?;
        Ok(login)
    }

    async fn by_password(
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
                // A check is work for a core: no more at a time than leave one for others, whoever waits for them.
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

    /// Somebody has logged in, and has a place from now on.
    ///
    /// # Errors
    /// [`Refused::TooMany`] when there is none.
    pub fn let_in(&self, from: &Visitor, user: &User) -> Result<(), Refused> {
        self.limits.guesses.right(from.from(), user.name.as_str());
        let placed = from.log_in(user);
        self.note(placed.is_ok(), from, Some(user.name.as_str()));
        placed.map_err(Refused::TooMany)
    }

    /// Somebody is not let in by this name, and is told so a second after the login began.
    pub async fn turn_away(&self, from: &Visitor, name: &str, begun: Instant) {
        self.refused(from, name);
        tokio::time::sleep_until(begun + REFUSAL).await;
    }

    /// Counts and notes a login that was refused; of a name that is no user's nothing is noted: it may be a secret.
    pub fn refused(&self, from: &Visitor, name: &str) {
        from.speaks(false);
        self.metrics.logins_refused.inc();
        let user = self.accounts.user(name).ok();
        self.note(false, from, user.as_ref().map(|it| it.name.as_str()));
    }

    /// Notes in the trail who came in, or did not.
    fn note(&self, accepted: bool, from: &Visitor, user: Option<&str>) {
        told_of_trail(self.accounts.trail().login(accepted, user, Some(from.address())));
    }

    /// Who asks, as accounts have it now: what was taken away since is away.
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

    /// What the partner of a user agreed to, and whether that holds today; none where nothing was.
    fn agreed(&self, user: &User) -> Agreed {
        let partner = user.partner.as_ref()?.as_str();
        let agreement = self.agreements.get(partner).ok();
        let before = {
            let mut seen = self.agreed.lock().unwrap_or_else(PoisonError::into_inner);
            seen.insert(partner.to_owned(), agreement.clone())
        };
        if before.as_ref() != Some(&agreement) {
            // Whatever somebody was let read, or kept from, stands in the trail, however short it held. One that cannot be
            // written is told by `/readyz`.
            drop(self.accounts.trail().look_again());
        }
        let agreement = agreement?;
        let holds = self.today() <= agreement.expires;
        Some((agreement, holds))
    }

    /// Whoever asks, as a reader of what the answer will be.
    pub fn reader(&'static self, asker: &Asker) -> Reader {
        Reader { service: self, asker: asker.clone(), agreed: self.agreed(&asker.user) }
    }
}

/// Somebody who takes an answer part by part, under what was agreed when it was asked for.
#[derive(Clone)]
pub struct Reader {
    service: &'static Service,
    asker: Asker,
    agreed: Agreed,
}

impl Reader {
    /// Under what it reads.
    #[must_use]
    pub const fn agreed(&self) -> &Agreed {
        &self.agreed
    }

    /// Refuses the next part to whom it was taken away from.
    ///
    /// # Errors
    /// `A08` when the login has ended, `A07` when the agreement is another; a fault when accounts cannot be read.
    pub fn check(&self) -> Result<()> {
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
