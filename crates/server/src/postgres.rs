//! The PostgreSQL protocol: connections, TLS, login, and their limits.
//!
//! Source: interfaces §8, PostgreSQL 16, chapter 55.

pub(crate) mod answers;
mod binding;
pub(crate) mod client;
mod connection;
mod copy;
mod extended;
mod handler;
mod instead;
mod leaving;
mod login;
mod messages;
mod parameters;
pub(crate) mod questions;
mod relay;
mod rewrites;
mod session;
mod statement;
pub(crate) mod wrong;

use std::hash::{BuildHasher, RandomState};
use std::io;
use std::sync::Arc;

use pgwire::api::auth::sasl::SASLAuthStartupHandler;
use pgwire::api::auth::sasl::scram::ScramAuth;
use pgwire::api::cancel::DefaultCancelHandler;
use pgwire::api::{
    ClientInfo, ConnectionManager, PidSecretKeyGenerator, RandomPidSecretKeyGenerator,
};
use pgwire::messages::startup::SecretKey;

use self::connection::{Handlers, serve};
use self::handler::Handler;
use self::leaving::Ends;
use self::login::{Accounts, Parameters, Startup};
use crate::limits::places::Visitor;
use crate::listen::{Port, Tls};
use crate::service::Service;

/// Connection ids that do not reveal how many connections there are.
#[derive(Debug, Default)]
struct Numbers(RandomPidSecretKeyGenerator);

impl PidSecretKeyGenerator for Numbers {
    fn generate(&self, client: &dyn ClientInfo) -> (i32, SecretKey) {
        let any = RandomState::new().hash_one(0_u8) >> 33;
        (i32::try_from(any).unwrap_or(1).max(1), self.0.generate(client).1)
    }
}

/// The state that all connections of a port share.
struct Server {
    service: &'static Service,
    tls: Option<Tls>,
    handler: Arc<Handler>,
    connections: Arc<ConnectionManager>,
    /// Connection ids and their cancel keys.
    keys: Arc<Numbers>,
    ends: Arc<Ends>,
}

/// Serves a port until `stop` completes; connections then end after their current response.
///
/// # Errors
/// An error when the login cannot be set up.
pub async fn run(port: Port, stop: impl Future<Output = ()> + Send) -> io::Result<()> {
    let (service, tls) = (port.service, port.tls.clone());
    let handler = Arc::new(Handler::new(service));
    let (connections, keys, ends) = (Arc::default(), Arc::default(), Ends::new()?);
    let server = Arc::new(Server { service, tls, handler, connections, keys, ends });
    // Report an invalid login set-up now, not to the first client.
    drop(server.login(&Arc::new(Accounts::new(service)), server.tls.as_ref())?);
    port.answer("postgres", stop, move |socket, visitor, stopping| {
        let server = Arc::clone(&server);
        async move {
            let tls = server.tls.as_ref().map(Tls::acceptor);
            if let Ok(handlers) = server.handlers(&visitor) {
                Box::pin(serve((socket, visitor, server.service), tls, handlers, stopping)).await;
            }
        }
    })
    .await
}

impl Server {
    fn handlers(&self, visitor: &Visitor) -> io::Result<Handlers> {
        let accounts = Arc::new(Accounts::new(self.service));
        let plain = self.login(&accounts, None)?;
        let bound = self.tls.as_ref().map(|it| self.login(&accounts, Some(it))).transpose()?;
        let startup = Startup::new(self.service, visitor.clone(), accounts, (plain, bound));
        Ok(Handlers {
            startup: Arc::new(startup),
            handler: Arc::clone(&self.handler),
            cancel: Arc::new(DefaultCancelHandler::new(Arc::clone(&self.connections))),
            connections: Arc::clone(&self.connections),
            ends: Arc::clone(&self.ends),
            postmasters: self.service.postmasters.as_ref(),
        })
    }

    /// A login, bound to the channel where it has a certificate.
    fn login(
        &self,
        accounts: &Arc<Accounts>,
        tls: Option<&Tls>,
    ) -> io::Result<SASLAuthStartupHandler<Parameters>> {
        let mut scram = ScramAuth::new(Arc::<Accounts>::clone(accounts));
        scram.set_iterations(usize::try_from(access::ITERATIONS).unwrap_or(usize::MAX));
        if let Some(tls) = tls {
            let bound = scram.configure_certificate(tls.certificate());
            bound.map_err(|cause| io::Error::other(cause.to_string()))?;
        }
        let keys = Arc::<Numbers>::clone(&self.keys);
        Ok(SASLAuthStartupHandler::new(Arc::new(Parameters(self.service)))
            .with_scram(scram)
            .with_pid_secret_key_generator(keys)
            .with_connection_manager(Arc::clone(&self.connections)))
    }
}
