//! What pages for browsers ask of the service: sessions, released tables, prices, and the work of the operator's staff.
//!
//! Each function checks the account as it is now, passes the engine's gate, and runs in one of the caller's turns, so a
//! page can do nothing that another protocol would refuse. Source: governance §1; interfaces §8.

use access::{Act, Agreement, ClientUse, UseKind, User};
use axum::body::{Body, Bytes};
use engine::run::{Partner, Run, of_access};
use error::{Code, Error, Result};
use query::{QuerySession, Quote};

use super::{Asker, Checked, Login, Refused, Service, rows, stopped};
use crate::body;
use crate::http::Problem;
use crate::limits::Held;
use crate::limits::places::Visitor;

/// The name under which all callers without a login share the turns of one user; no user can have it.
const PUBLIC: &str = "";

/// 256 kB: what a reader gets of a file between two checks of its rights.
const PART: usize = 256_000;

impl Service {
    /// The instance, its policy and its clock.
    #[must_use]
    pub const fn run(&self) -> &'static Run<'static> {
        self.run
    }

    /// Logs in the user called `name`, whom an identity provider has authenticated.
    ///
    /// # Errors
    /// [`Refused::Wrong`] when there is no such user, or the user is disabled.
    pub fn by_provider(&self, from: &Visitor, name: &str) -> Result<Login, Refused> {
        let Some(user) = self.accounts.user(name).ok().filter(|it| it.disabled.is_none()) else {
            self.refused(from, name);
            return Err(Refused::Wrong);
        };
        self.let_in(from, &user)?;
        Ok(Login { user, questions: true, token: None })
    }

    /// Continues a session on a connection, which takes one of the user's slots.
    ///
    /// # Errors
    /// [`Refused::Wrong`] when the user was disabled or has a new password; [`Refused::TooMany`] without a free slot.
    pub fn resume(&self, from: &Visitor, login: &Login) -> Result<Login, Refused> {
        let user = self.unchanged(&login.user)?.ok_or(Refused::Wrong)?;
        from.log_in(&user).map_err(Refused::TooMany)?;
        Ok(Login { user, ..login.clone() })
    }

    /// The user as the accounts describe it now; `None` if it was disabled or has a new password.
    fn unchanged(&self, user: &User) -> Result<Option<User>> {
        let now = self.accounts.user(user.name.as_str()).map_err(of_access)?;
        Ok(Some(now).filter(|it| it.disabled.is_none() && it.salt == user.salt))
    }

    /// Reads the body of a user's request into that user's memory.
    ///
    /// # Errors
    /// A body that is late, too long or broken.
    pub async fn body(&self, login: &Login, body: Body) -> Result<(Bytes, Held), Problem> {
        Ok(body::whole(&self.limits, login.user.name.as_str(), body).await?)
    }

    /// Reserves some of a user's memory for a page or a file that is about to be built.
    ///
    /// # Errors
    /// `F15` when too much memory is reserved already.
    #[doc(hidden)]
    pub fn reserve(&self, login: &Login, bytes: usize) -> Result<Held> {
        self.limits.keep(login.user.name.as_str(), bytes)
    }

    /// A file that was made for a reader: it counts against the reader's memory, and stops when the reader's rights end.
    ///
    /// # Errors
    /// `F15` when too much memory is reserved already.
    pub fn delivered(&'static self, asker: &Asker, file: Vec<u8>) -> Result<Body> {
        let held = self.limits.keep(asker.user.name.as_str(), file.len())?;
        let (reader, file) = (self.reader(asker), Bytes::from(file));
        let parts = (0..file.len()).step_by(PART).map(move |start| {
            let _until_the_end = &held;
            reader.check().map_err(std::io::Error::other)?;
            Ok::<_, std::io::Error>(file.slice(start..file.len().min(start + PART)))
        });
        Ok(Body::from_stream(futures::stream::iter(parts)))
    }

    /// The agreement of a user's partner; `None` for the operator's staff, and for one that cannot be read.
    #[must_use]
    pub fn agreement(&self, user: &User) -> Option<Agreement> {
        self.agreements.get(user.partner.as_ref()?.as_str()).ok()
    }

    /// Counts a use for the seller's bill, if the user is a reseller's client. A count that fails stops no answer.
    #[doc(hidden)]
    pub fn count_use(&self, user: &User, kind: UseKind) {
        // Every client has a dot in its name, so that no file is read for most others.
        let Some(partner) = user.partner.as_ref().filter(|it| it.as_str().contains('.')) else {
            return;
        };
        if self.agreement(user).is_some_and(|it| it.client_title().is_some())
            && let Err(cause) =
                ClientUse::of(&self.run.instance.root, partner).count(kind, self.today())
        {
            tracing::error!(code = cause.code.as_str(), "a client's use cannot be counted");
        }
    }

    /// Does work in the caller's query session.
    ///
    /// # Errors
    /// `A…` or `P14` when the caller may read nothing; any error of `work`.
    pub async fn reading<T: Send + 'static>(
        &'static self,
        asker: &Asker,
        work: impl FnOnce(&QuerySession<'static>, &Partner) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let turn = self.limits.turn(asker.user.name.as_str()).await;
        let partner = self.partner(&self.still(asker)?)?;
        // The turn lasts as long as the work, even if the client leaves.
        self.in_session(asker.database, partner.clone(), move |session| {
            let _turn = turn;
            work(&session, &partner)
        })
        .await
    }

    /// Does work that needs a role which may `act`; a freeze does not stop it.
    ///
    /// # Errors
    /// `A08` by login or role; any error of `work`.
    pub async fn acting<T: Send + 'static>(
        &'static self,
        (login, act): (&Login, Act),
        work: impl FnOnce(&'static Run<'static>) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let user = login.user.clone();
        self.in_turn(login.user.name.as_str(), move |run| {
            let ended = || Error::policy(Code::A08, "this login has ended").remedy("log in again");
            self.unchanged(&user)?.ok_or_else(ended)?.role.check(act).map_err(of_access)?;
            work(run)
        })
        .await
    }

    /// Does work for somebody without a login; all of them together have the turns of one user.
    ///
    /// # Errors
    /// Any error of `work`.
    pub async fn publicly<T: Send + 'static>(
        &'static self,
        work: impl FnOnce(&'static Run<'static>) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        self.in_turn(PUBLIC, work).await
    }

    async fn in_turn<T: Send + 'static>(
        &'static self,
        user: &str,
        work: impl FnOnce(&'static Run<'static>) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let turn = self.limits.turn(user).await;
        let done = tokio::task::spawn_blocking(move || {
            let _turn = turn;
            work(self.run)
        });
        done.await.map_err(|_| stopped())?
    }

    /// The price of a statement at each accuracy; nothing is charged.
    ///
    /// # Errors
    /// `Q…` and `A…` as the statement would be refused.
    pub async fn quote(&'static self, asker: &Asker, sql: String) -> Result<Quote> {
        let _turn = self.limits.turn(asker.user.name.as_str()).await;
        let asker = self.still(asker)?;
        let text = self.read_text(&asker, sql).await?;
        if crate::route::is_of_catalog(&text) {
            return Ok(Quote::default());
        }
        let Checked { asker, findings } = self.plan(asker, None, text).await?;
        self.in_session(asker.database, findings.partner.clone(), move |session| {
            super::with_settings(session, &asker, None).quote(&findings.parsed)
        })
        .await
    }

    /// What a statement that a page wrote would cost an analyst of a buyer's partner, and the partner's budget.
    ///
    /// A price follows from the agreement, the ledger and published releases. No row is read, and no answer is shown.
    ///
    /// # Errors
    /// As [`Self::quote`].
    #[doc(hidden)]
    pub async fn quote_for_analyst(
        &'static self,
        buyer: &Asker,
        sql: String,
    ) -> Result<(Quote, query::Remaining)> {
        let _turn = self.limits.turn(buyer.user.name.as_str()).await;
        let mut party = self.still(buyer)?.party();
        if party.role == access::Role::Buyer {
            (party.role, party.questions) = (access::Role::Analyst, true);
        }
        let partner = Partner::of(self.run.instance, self.run.policy, party)?;
        self.in_session(buyer.database, partner, move |session| {
            let remaining = session.remaining()?;
            Ok((session.quote(&query::parse(&sql)?)?, remaining))
        })
        .await
    }

    /// The answer to a statement, from the same planner that quotes it.
    ///
    /// # Errors
    /// As [`Self::read`].
    pub async fn answered(&'static self, asker: &Asker, sql: String) -> Result<rows::Answer> {
        self.read(asker, asker, sql).await
    }
}
