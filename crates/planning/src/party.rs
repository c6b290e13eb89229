//! Who asks, and how a refusal of access is reported.

use access::{AccessError, Name, Role};
use error::Error;

/// Who asks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Who {
    /// The operator itself, on its own machine.
    Operator,
    /// Nobody in particular: the names of tables are looked up for everybody.
    Nobody,
    /// Somebody with a role.
    Party(Party),
}

/// Somebody with a role, as a login or a command states it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Party {
    /// The role.
    pub role: Role,
    /// The partner whose agreement holds, where the role has one.
    pub partner: Option<Name>,
    /// The declared purpose; empty when there is none.
    pub purpose: String,
    /// Whether the login is for charged questions at all.
    pub questions: bool,
}

impl Party {
    /// A buyer of a partner: reads released tables, for whatever the agreement names.
    #[must_use]
    pub const fn buyer(partner: Name) -> Self {
        Self { role: Role::Buyer, partner: Some(partner), purpose: String::new(), questions: false }
    }
}

/// What accounts and agreements say, as an error of the product.
pub fn of_access(cause: AccessError) -> Error {
    let error = match cause.kind() {
        access::Kind::Input => Error::input(cause.code, cause.what),
        access::Kind::Policy => Error::policy(cause.code, cause.what),
        access::Kind::Fault => Error::fault(cause.code, cause.what),
    };
    let error = cause.at.into_iter().fold(error, Error::at);
    let error = cause.allowed.into_iter().fold(error, Error::allowed);
    cause.remedy.into_iter().fold(error, Error::remedy)
}
