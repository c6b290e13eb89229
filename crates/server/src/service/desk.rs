//! People's objections. The program provides what carries them out, so that this crate does not depend on `ingest`.

use access::{Happened, Scope};
use engine::run::of_access;
use error::{Code, Error, Result};
use vault::requests::{Desk, Objections};

use super::{Login, Service, stopped};

impl Service {
    /// Takes objections from now on.
    pub fn take_objections(&self, objections: Box<dyn Objections>) {
        self.desk.get_or_init(|| Desk::new(self.run.instance, self.run.clock, objections));
    }

    /// The desk that takes objections; its calls may wait.
    ///
    /// # Errors
    /// `P17` when this server takes none.
    pub fn desk(&self) -> Result<&Desk> {
        self.desk.get().ok_or_else(|| Error::policy(Code::P17, "this server takes no objections"))
    }

    /// Does something at the desk for the operator's care desk, and notes that in the audit log, without the number.
    ///
    /// # Errors
    /// `A08` without a token for objections; any error of `act`.
    pub async fn at_desk<T: Send + 'static>(
        &'static self,
        login: Login,
        act: impl FnOnce(&Desk) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let done = tokio::task::spawn_blocking(move || {
            let bearer =
                login.token.map(|id| self.accounts.check_token_again(&id, self.run.clock.now()));
            let bearer = bearer.transpose().map_err(of_access)?.flatten();
            if !bearer.is_some_and(|it| it.scopes.contains(&Scope::Objections)) {
                return Err(Error::policy(Code::A08, "this login is not for objections")
                    .remedy("send a token made with `quorate token add USER --objections`"));
            }
            let user = Some(login.user.name.as_str());
            self.accounts.trail().note(Happened::DeskAsked, user, None, None).map_err(of_access)?;
            act(self.desk()?)
        });
        done.await.map_err(|_| stopped())?
    }
}
