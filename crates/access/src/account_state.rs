//! The state of an account as the key folder keeps it, and how a restored store catches up with that.
//!
//! The key folder also holds the key that opens a password's secret. So the secret is masked with a second key, which
//! stays in the data folder: neither folder alone lets anybody log in.

use rusqlite::{Row, params};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::entropy::{self, from_hex, hex};
use crate::error::Result;
use crate::role::Role;
use crate::store::Accounts;
use crate::trail::Happened;

/// What the trail says of a change that a restore has repeated.
const REPEATED: &str = "repeated after a restore";

/// One account at one moment.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountState {
    name: String,
    role: String,
    partner: Option<String>,
    created: String,
    disabled: Option<String>,
    salt: String,
    iterations: u32,
    masked_secret: String,
}

impl AccountState {
    /// What the user logs in as.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    fn from_row(row: &Row<'_>, mask_key: &str) -> rusqlite::Result<Self> {
        let salt = hex(&row.get::<_, Vec<u8>>(5)?);
        Ok(Self {
            name: row.get(0)?,
            role: row.get(1)?,
            partner: row.get(2)?,
            created: row.get(3)?,
            disabled: row.get(4)?,
            iterations: row.get(6)?,
            masked_secret: hex(&masked(&row.get::<_, Vec<u8>>(7)?, &salt, mask_key)),
            salt,
        })
    }
}

impl Accounts {
    /// All accounts, with their secrets masked by `mask_key`.
    ///
    /// # Errors
    /// A fault when the store cannot be read.
    #[doc(hidden)]
    pub fn states(&self, mask_key: &str) -> Result<Vec<AccountState>> {
        let sql =
            "SELECT name, role, partner, created, disabled, salt, iterations, secret FROM user";
        self.read(|store| {
            store
                .prepare(sql)?
                .query_map([], |row| AccountState::from_row(row, mask_key))?
                .collect()
        })
    }

    /// Takes from the account `restored` what its `newest` state lacks, and says what was done. It enables nobody.
    ///
    /// # Errors
    /// A fault when the store cannot be written.
    #[doc(hidden)]
    pub fn catch_up(
        &self,
        restored: &AccountState,
        newest: &AccountState,
        mask_key: &str,
    ) -> Result<Vec<String>> {
        let (name, mut done) = (restored.name(), Vec::new());
        // After an earlier restore, the name may have gone to somebody else.
        let is_other = (&restored.role, &restored.partner) != (&newest.role, &newest.partner);
        let disabled = newest.disabled.as_ref().or(is_other.then_some(&newest.created));
        if let Some(since) = disabled.filter(|_| restored.disabled.is_none()) {
            self.change((Happened::UserDisabled, Some(name), Some(REPEATED)), |change| {
                change.run("UPDATE user SET disabled = ?2 WHERE name = ?1", params![name, since])
            })?;
            done.push(format!("the user {name} is disabled"));
        }
        if restored.salt == newest.salt {
            return Ok(done);
        }
        let secret = if let Some(secret) = self.unmasked(newest, mask_key) {
            done.push(format!("the user {name} has the newer password"));
            secret
        } else {
            done.push(format!("the user {name} needs a new password: the old one was replaced"));
            self.key.seal(name, &Zeroizing::new(entropy::fresh()?))?
        };
        self.change((Happened::PasswordChanged, Some(name), Some(REPEATED)), |change| {
            change.run(
                "UPDATE user SET salt = ?2, iterations = ?3, secret = ?4 WHERE name = ?1",
                params![name, from_hex(&newest.salt), newest.iterations, secret],
            )
        })?;
        Ok(done)
    }

    /// Adds the account of an officer that a restored store lacks; false if it is no officer's, or its secret is unknown.
    ///
    /// # Errors
    /// A fault when the store cannot be written.
    #[doc(hidden)]
    pub fn bring_back_officer(&self, newest: &AccountState, mask_key: &str) -> Result<bool> {
        let AccountState { name, role, created, disabled, salt, iterations, .. } = newest;
        let secret = self.unmasked(newest, mask_key).filter(|_| role == Role::Officer.word());
        let Some(secret) = secret else { return Ok(false) };
        self.change((Happened::UserAdded, Some(name), Some(REPEATED)), |change| {
            change.run(
                "INSERT INTO user (name, role, created, disabled, salt, iterations, secret)
                     VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
                params![name, role, created, disabled, from_hex(salt), iterations, secret],
            )
        })?;
        Ok(true)
    }

    /// The secret as the store keeps it; none if it was masked with another key.
    fn unmasked(&self, state: &AccountState, mask_key: &str) -> Option<Vec<u8>> {
        let secret = masked(&from_hex(&state.masked_secret), &state.salt, mask_key);
        self.key.unseal(&state.name, &secret).is_ok().then_some(secret)
    }
}

/// Masks a secret, or unmasks it. Each password has a salt of its own, so no mask is used for two secrets.
fn masked(secret: &[u8], salt: &str, mask_key: &str) -> Vec<u8> {
    let mut mask = vec![0; secret.len()];
    let mut hasher = blake3::Hasher::new_derive_key("quorate mask of a secret");
    hasher.update(mask_key.as_bytes()).update(salt.as_bytes()).finalize_xof().fill(&mut mask);
    secret.iter().zip(mask).map(|(byte, mask)| byte ^ mask).collect()
}

#[cfg(test)]
mod tests {
    use crate::store::tests::World;
    use crate::{NewUser, Role};

    #[test]
    fn a_replaced_password_ends_even_where_its_successor_cannot_be_unmasked() {
        let world = World::new();
        let accounts = &world.accounts;
        let user = NewUser { name: "eve", role: Role::Engineer, partner: None };
        accounts.add(&user, "the newer password", jiff::Timestamp::UNIX_EPOCH).unwrap();
        let newest = accounts.states("mask").unwrap().remove(0);
        for (mask_key, newer_works) in [("mask", true), ("another mask", false)] {
            accounts.set_password("eve", "the older password").unwrap();
            let restored = accounts.states(mask_key).unwrap().remove(0);
            accounts.catch_up(&restored, &newest, mask_key).unwrap();
            let works = |password| accounts.check_password("eve", password).unwrap().is_some();
            assert!(!works("the older password"));
            assert_eq!(works("the newer password"), newer_works);
        }
    }
}
