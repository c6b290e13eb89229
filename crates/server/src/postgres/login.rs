//! Authenticates connections with SCRAM-SHA-256, and with SCRAM-SHA-256-PLUS over TLS.
//!
//! An unknown user goes through the same exchange as a known one. Source: RFC 5802, RFC 7677; interfaces §8.

use std::collections::HashMap;
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

use async_trait::async_trait;
use engine::run::of_access;
use futures::Sink;
use pgwire::api::auth::sasl::SASLAuthStartupHandler;
use pgwire::api::auth::{AuthSource, LoginInfo, Password, ServerParameterProvider, StartupHandler};
use pgwire::api::{ClientInfo, METADATA_USER, PgWireConnectionState};
use pgwire::error::{ErrorInfo, PgWireError, PgWireResult};
use pgwire::messages::startup::PasswordMessageFamily;
use pgwire::messages::{PgWireBackendMessage, PgWireFrontendMessage};
use tokio::time::Instant;

use super::{binding, wrong};
use crate::catalog::SERVER_VERSION;
use crate::limits::places::Visitor;
use crate::service::{self, Service};

/// The accounts of the service, for one login.
pub struct Accounts {
    service: &'static Service,
    /// The salt that was sent to the client.
    salt: Mutex<Vec<u8>>,
}

impl Accounts {
    /// Those of the service.
    pub fn new(service: &'static Service) -> Self {
        Self { service, salt: Mutex::default() }
    }
}

impl fmt::Debug for Accounts {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Accounts")
    }
}

#[async_trait]
impl AuthSource for Accounts {
    async fn get_password(&self, login: &LoginInfo) -> PgWireResult<Password> {
        let scram = self.service.accounts().scram(login.user().unwrap_or_default());
        let scram = scram.map_err(|cause| wrong::of_ours(&of_access(cause)))?;
        self.salt.lock().unwrap_or_else(PoisonError::into_inner).clone_from(&scram.salt);
        Ok(Password::new(Some(scram.salt), scram.salted_password.to_vec()))
    }
}

/// The server parameters that a client receives after its login.
pub struct Parameters(pub &'static Service);

impl ServerParameterProvider for Parameters {
    fn server_parameters<C: ClientInfo>(&self, client: &C) -> Option<HashMap<String, String>> {
        let user = client.metadata().get(METADATA_USER).cloned().unwrap_or_default();
        let application = client.metadata().get("application_name").cloned().unwrap_or_default();
        let postmasters = self.0.postmasters.as_ref();
        let fixed = [
            ("server_version", postmasters.map_or(SERVER_VERSION, |it| &it.programs.version)),
            ("server_encoding", "UTF8"),
            ("client_encoding", "UTF8"),
            ("integer_datetimes", "on"),
            ("standard_conforming_strings", "on"),
            ("in_hot_standby", "off"),
            ("is_superuser", "off"),
            ("default_transaction_read_only", if postmasters.is_some() { "off" } else { "on" }),
            ("DateStyle", "ISO, YMD"),
            ("IntervalStyle", "postgres"),
            ("TimeZone", "UTC"),
        ];
        let fixed = fixed.map(|(name, value)| (name.to_owned(), value.to_owned()));
        let own = [
            ("scram_iterations".to_owned(), access::ITERATIONS.to_string()),
            ("session_authorization".to_owned(), user),
            ("application_name".to_owned(), application),
        ];
        Some(fixed.into_iter().chain(own).collect())
    }
}

type Login = SASLAuthStartupHandler<Parameters>;

/// The login of one connection; channel binding is offered only over TLS.
pub struct Startup {
    service: &'static Service,
    visitor: Visitor,
    accounts: Arc<Accounts>,
    /// Without TLS.
    plain: Login,
    /// With it, where there is a certificate.
    bound: Option<Login>,
    /// When the password exchange began.
    begun: Mutex<Option<Instant>>,
}

#[async_trait]
impl StartupHandler for Startup {
    async fn on_startup<C>(
        &self,
        client: &mut C,
        message: PgWireFrontendMessage,
    ) -> PgWireResult<()>
    where
        C: ClientInfo + Sink<PgWireBackendMessage> + Unpin + Send + Sync,
        C::Error: fmt::Debug,
        PgWireError: From<<C as Sink<PgWireBackendMessage>>::Error>,
    {
        let (login, is_bound) = match &self.bound {
            Some(bound) if client.is_secure() => (bound, true),
            Some(_) if !client.socket_addr().ip().is_loopback() => {
                let told = wrong::fatal("28000", "this server requires TLS");
                return self.refuse("", told).await;
            }
            _ => (&self.plain, false),
        };
        let name = client.metadata().get(METADATA_USER).cloned().unwrap_or_default();
        let done = async {
            let message = self.checked(&name, is_bound, message).await?;
            login.on_startup(client, message).await?;
            if matches!(client.state(), PgWireConnectionState::ReadyForQuery) {
                self.let_in(client, &name)?;
            }
            Ok(())
        };
        match done.await {
            Ok(()) => Ok(()),
            Err(cause) => self.refuse(&name, cause).await,
        }
    }
}

impl Startup {
    /// The login of a new connection, with and without TLS.
    pub fn new(
        service: &'static Service,
        visitor: Visitor,
        accounts: Arc<Accounts>,
        (plain, bound): (Login, Option<Login>),
    ) -> Self {
        Self { service, visitor, accounts, plain, bound, begun: Mutex::default() }
    }

    /// Checks the first password message, after any delay for failed logins.
    async fn checked(
        &self,
        name: &str,
        is_bound: bool,
        message: PgWireFrontendMessage,
    ) -> PgWireResult<PgWireFrontendMessage> {
        let PgWireFrontendMessage::PasswordMessageFamily(shown) = message else {
            return Ok(message);
        };
        let now = Instant::now();
        let is_first =
            self.begun.lock().unwrap_or_else(PoisonError::into_inner).replace(now).is_none();
        if !is_first {
            return Ok(PgWireFrontendMessage::PasswordMessageFamily(shown));
        }
        let first = shown.into_sasl_initial_response()?;
        let said = first.data.as_deref().unwrap_or_default();
        binding::check(is_bound, &first.auth_method, said)
            .map_err(|cause| wrong::fatal("28000", cause))?;
        self.service.limits.guesses.wait(self.visitor.from(), name).await;
        let first = PasswordMessageFamily::SASLInitialResponse(first);
        Ok(PgWireFrontendMessage::PasswordMessageFamily(first))
    }

    /// Gives a slot to an authenticated user, if the password is still the one whose salt was sent.
    fn let_in<C: ClientInfo + ?Sized>(&self, client: &C, name: &str) -> PgWireResult<()> {
        let user = self.service.accounts().user(name);
        let user = user.map_err(|cause| wrong::of_ours(&of_access(cause)))?;
        if *self.accounts.salt.lock().unwrap_or_else(PoisonError::into_inner) != user.salt {
            return Err(PgWireError::InvalidPassword(name.to_owned()));
        }
        // A user without a slot gets the error at the first statement, where every client reads it.
        drop(self.service.let_in(&self.visitor, &user));
        client.session_extensions().insert(self.visitor.clone());
        client.session_extensions().insert(service::Login { user, questions: true, token: None });
        Ok(())
    }

    /// Sends a refusal after a second, as in the other protocols.
    async fn refuse(&self, name: &str, cause: PgWireError) -> PgWireResult<()> {
        let begun = *self.begun.lock().unwrap_or_else(PoisonError::into_inner);
        if matches!(cause, PgWireError::InvalidPassword(_)) {
            self.service.limits.guesses.wrong(self.visitor.from(), name);
        }
        self.service.turn_away(&self.visitor, name, begun.unwrap_or_else(Instant::now)).await;
        let cause = match cause {
            // SCRAM's own message has no name.
            PgWireError::InvalidPassword(_) => PgWireError::InvalidPassword(name.to_owned()),
            other => other,
        };
        let mut info: ErrorInfo = cause.into();
        "FATAL".clone_into(&mut info.severity);
        Err(PgWireError::UserError(Box::new(info)))
    }
}
