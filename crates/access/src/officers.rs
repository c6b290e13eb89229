//! Officers decide: each authenticates with a password, and the ledger records them under a pseudonymous id.
//!
//! An officer signs approvals with a key that is derived from the password and stored nowhere, so neither the account
//! store nor a reset of the password yields it. The ledger says whose keys count. As soon as there is an officer, only an
//! officer may add or change the account of another. Source: governance §1, §6.

use ed25519_dalek::{Signer, SigningKey};
use error::Code;

use crate::error::{AccessError, Result};
use crate::name::Name;
use crate::role::{Act, Role};
use crate::secret;
use crate::store::Accounts;
use crate::users::User;

/// 10,000 iterations derive a signing key. This number never changes: every officer's key would change with it.
const KEY_ITERATIONS: u32 = 10_000;

/// An officer who is authenticated; only [`Accounts`] makes one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Officer {
    name: Name,
    id: String,
    /// None for a session, which has no password.
    key: Option<OfficerKey>,
}

/// The key with which an officer signs; it is wiped when it is dropped, and prints only its public half.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfficerKey(SigningKey);

impl OfficerKey {
    /// Its Ed25519 public key.
    #[must_use]
    pub fn public(&self) -> [u8; 32] {
        self.0.verifying_key().to_bytes()
    }

    /// Its Ed25519 signature of a message.
    #[must_use]
    pub fn sign(&self, message: &[u8]) -> [u8; 64] {
        self.0.sign(message).to_bytes()
    }
}

impl Officer {
    /// The user's name, for the operator alone.
    #[must_use]
    pub const fn name(&self) -> &Name {
        &self.name
    }

    /// The id that the ledger records in place of the name; the holder of the account key can identify the officer.
    #[must_use]
    pub fn id(&self) -> &str {
        &self.id
    }

    /// The key that signs approvals.
    ///
    /// # Errors
    /// `A08` for an officer who did not enter the password.
    pub fn key(&self) -> Result<&OfficerKey> {
        let missing = || AccessError::policy(Code::A08, "an approval needs the officer's password");
        self.key.as_ref().ok_or_else(missing)
    }
}

impl Accounts {
    /// The officer called `name`, if the password is right.
    ///
    /// # Errors
    /// `A08` when it is wrong, or the user has another role; a fault when the store cannot be read.
    pub fn officer(&self, name: &str, password: &str) -> Result<Officer> {
        let user = self.check_password(name, password)?;
        let known = user.as_ref().map(|it| it.name.as_str());
        self.trail().login(user.is_some(), known, None)?;
        self.with_key(user, password)
    }

    /// The same for a caller that notes logins in the audit log itself.
    ///
    /// # Errors
    /// As [`Self::officer`].
    pub fn confirmed(&self, name: &str, password: &str) -> Result<Officer> {
        self.with_key(self.check_password(name, password)?, password)
    }

    fn with_key(&self, user: Option<User>, password: &str) -> Result<Officer> {
        let user = user
            .ok_or_else(|| AccessError::policy(Code::A08, "the name or the password is wrong"))?;
        let officer = self.signed_in(&user)?;
        let salt = self.key.signing_salt(user.name.as_str());
        let key = SigningKey::from_bytes(&secret::salted(password, &salt, KEY_ITERATIONS));
        Ok(Officer { key: Some(OfficerKey(key)), ..officer })
    }

    /// The id that the ledger has for the officer called `name`, whether or not there is one.
    #[must_use]
    pub fn officer_id(&self, name: &str) -> String {
        format!("officer-{}", self.key.officer_id(name))
    }

    /// The officer behind a session that the caller has authenticated, as the accounts describe the user now; it signs nothing.
    ///
    /// # Errors
    /// `A08` when the user has another role, or is disabled; a fault when the store cannot be read.
    pub fn signed_in(&self, user: &User) -> Result<Officer> {
        let user = self.user(user.name.as_str())?;
        if user.disabled.is_some() {
            return Err(AccessError::policy(
                Code::A08,
                format!("the user {} is disabled", user.name),
            ));
        }
        user.role.check(Act::Approve)?;
        Ok(Officer { id: self.officer_id(user.name.as_str()), name: user.name, key: None })
    }

    /// The same accounts, with an officer's consent to change officers.
    #[must_use]
    pub fn with_consent(mut self, _officer: Officer) -> Self {
        self.has_consent = true;
        self
    }

    /// Refuses to change an officer without the consent of one, as soon as there is any.
    pub(crate) fn check_consent(&self, role: Role) -> Result<()> {
        if role != Role::Officer || self.has_consent {
            return Ok(());
        }
        if !self.users()?.iter().any(|it| it.role == Role::Officer) {
            return Ok(());
        }
        Err(AccessError::policy(Code::A08, "only an officer may add or change officers")
            .remedy("ask an officer to confirm it: --by OFFICER"))
    }
}

#[cfg(test)]
mod tests {
    use crate::store::tests::World;
    use crate::{NewToken, NewUser, Role, Scope};

    const PASSWORD: &str = "correct horse battery";

    #[test]
    fn officers_are_known_by_their_password_and_made_by_each_other() {
        let world = World::new();
        let now = jiff::Timestamp::UNIX_EPOCH;
        let add = |accounts: &crate::Accounts, name, role| {
            accounts.add(&NewUser { name, role, partner: None }, PASSWORD, now).map(drop)
        };
        let code = |done: crate::Result<()>| done.err().map(|it| it.code.as_str());
        let own = &world.accounts;
        add(own, "ada", Role::Officer).unwrap();
        add(own, "eve", Role::Engineer).unwrap();
        assert_eq!(code(add(own, "dan", Role::Officer)), Some("A08"));
        assert_eq!(code(own.set_password("ada", "another password")), Some("A08"));
        assert_eq!(code(own.disable("ada", now)), Some("A08"));
        let expires = now + jiff::SignedDuration::from_hours(1);
        let token = NewToken { user: "ada", label: "a", scopes: &[Scope::Released], expires };
        assert_eq!(code(own.issue(&token, now).map(drop)), Some("A08"));
        own.set_password("eve", PASSWORD).unwrap();
        for (name, password) in [("ada", "wrong password"), ("eve", PASSWORD), ("nobody", PASSWORD)]
        {
            assert_eq!(own.officer(name, password).unwrap_err().code, "A08", "{name}");
        }
        let ada = own.officer("ada", PASSWORD).unwrap();
        let again = world.open_again().unwrap().with_consent(ada.clone());
        add(&again, "dan", Role::Officer).unwrap();
        again.issue(&token, now).unwrap();
        let dan = own.officer("dan", PASSWORD).unwrap();
        assert!(ada.id() != dan.id() && !dan.id().contains("dan"));
        // The key follows from name and password, and a session has none.
        assert!(ada.key() != dan.key() && dan == own.confirmed("dan", PASSWORD).unwrap());
        assert!(own.signed_in(&own.user("dan").unwrap()).unwrap().key().is_err());
        again.set_password("dan", "another password").unwrap();
        assert_ne!(own.officer("dan", "another password").unwrap().key(), dan.key());
    }
}
