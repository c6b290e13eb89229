//! Authenticates callers by Basic or Bearer credentials in the header `authorization`.
//!
//! A handshake with a password returns a token that lasts until the program ends or the password changes, and at most a
//! day. An API token works as well. Source: interfaces §8; RFC 7617, RFC 6750.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use access::generate_password;
use engine::run::of_access;
use tonic::Status;

use super::status;
use crate::limits::places::Visitor;
use crate::service::{Login, Refused, Service};

/// A day: then a client logs in again.
const LASTS: Duration = Duration::from_hours(24);

/// At most 1,000 logins are kept for each user; the oldest are evicted first.
const MOST_OF_ONE: usize = 1_000;

/// The active logins, keyed by a hash of the token, so that no token can be read from memory.
#[derive(Default)]
pub struct Logins(Mutex<BTreeMap<[u8; 32], Begun>>);

/// An active login.
#[derive(Clone)]
struct Begun {
    at: Instant,
    name: String,
    /// The salt of the password that was presented; each password has its own.
    salt: Vec<u8>,
}

/// Refuses a login without revealing what was wrong.
pub fn nobody() -> Status {
    Status::unauthenticated("the login failed: wrong user, password or token")
}

/// Converts a refused login to a gRPC status.
pub fn refused(cause: Refused) -> Status {
    match cause {
        Refused::Wrong => nobody(),
        Refused::TooMany(cause) => Status::resource_exhausted(cause.to_string()),
        Refused::Error(cause) => status(&cause),
    }
}

impl Logins {
    /// Begins a login; returns its token.
    ///
    /// # Errors
    /// A header without valid credentials.
    pub async fn begin(
        &self,
        service: &'static Service,
        from: &Visitor,
        header: &str,
    ) -> Result<String, Status> {
        let user = self.who(service, from, header).await.map_err(refused)?.user;
        if let Some((scheme, token)) = header.split_once(' ')
            && scheme.eq_ignore_ascii_case("bearer")
        {
            // A handshake returns a token unchanged, and grants no further rights.
            return Ok(token.trim().to_owned());
        }
        let token = generate_password().map_err(|it| status(&of_access(it)))?.to_string();
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|_, it| it.at.elapsed() < LASTS);
        let name = user.name.to_string();
        // A user with many logins keeps the latest; other users' logins are never evicted for them.
        let mut own: Vec<_> =
            all.iter().filter(|it| it.1.name == name).map(|it| (it.1.at, *it.0)).collect();
        own.sort_unstable();
        for (_, old) in own.iter().take((own.len() + 1).saturating_sub(MOST_OF_ONE)) {
            all.remove(old);
        }
        all.insert(hash(&token), Begun { at: Instant::now(), name, salt: user.salt });
        Ok(token)
    }

    /// Identifies the caller.
    ///
    /// # Errors
    /// A header without valid credentials.
    pub async fn who(
        &self,
        service: &'static Service,
        from: &Visitor,
        header: &str,
    ) -> Result<Login, Refused> {
        let token = header.split_once(' ').filter(|it| it.0.eq_ignore_ascii_case("bearer"));
        let known = token.and_then(|(_, token)| {
            let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            all.get(&hash(token.trim())).filter(|it| it.at.elapsed() < LASTS).cloned()
        });
        let Some(begun) = known else { return service.by_header(from, header).await };
        // A user who has since been disabled, or has changed the password, is no longer admitted.
        let user = service.user(&begun.name).inspect_err(|_| service.refused(from, &begun.name))?;
        if user.salt != begun.salt {
            service.refused(from, &begun.name);
            return Err(Refused::Wrong);
        }
        service.let_in(from, &user)?;
        Ok(Login { user, questions: true, token: None })
    }
}

fn hash(token: &str) -> [u8; 32] {
    *blake3::hash(token.as_bytes()).as_bytes()
}
