//! The PostgreSQL session that each user left last, while it waits for that user's next statement.
//!
//! A session calls the service, so the service holds it without knowing its type. Dropping it ends it.

use std::any::Any;
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use access::Name;

const IDLE_MAX: Duration = Duration::from_secs(10);

struct IdleSession {
    since: Instant,
    session: Box<dyn Any + Send>,
}

#[derive(Default)]
pub struct IdleSessions(Mutex<BTreeMap<Name, IdleSession>>);

impl IdleSessions {
    pub fn take<Session: Any>(&self, user: &Name) -> Option<Session> {
        Some(*self.lock().remove(user)?.session.downcast().ok()?)
    }

    pub fn keep(&self, user: Name, session: impl Any + Send) {
        self.lock().insert(user, IdleSession { since: Instant::now(), session: Box::new(session) });
    }

    /// Ends those that have waited long enough.
    pub fn sweep(&self) {
        self.lock().retain(|_, idle| idle.since.elapsed() < IDLE_MAX);
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<Name, IdleSession>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
