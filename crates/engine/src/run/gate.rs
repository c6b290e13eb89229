//! Access control: what role, login and agreement allow. Every command and protocol passes this gate before anything is
//! read or charged.
//!
//! (1) A login restricted to released tables cannot ask questions, nor can a shell where officers approve releases.
//! (2) The role allows the action. (3) The agreement of
//! the partner, as it is written now, names what is wanted. (4) It is the one in the ledger, or has the approvals to become
//! that, and so are those of its sellers. A refusal follows from these, the ledger and the date, never from rows. Source: governance §1, §2.

use access::{AccessError, Agreements, Name, Role, Use};
use error::Code;
use ledger::Ledger;

use super::{Partner, Run, check_open};
use error::{Error, Result};
use planning::policy::Approval;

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

impl Run<'_> {
    /// Refuses an action that the caller may not perform.
    ///
    /// # Errors
    /// `P14` while answers are stopped; `A08` by login or role, `A07` by agreement; `A06` when the agreement is invalid; a
    /// fault when it cannot be read.
    pub fn allow(&self, partner: &Partner, wanted: &Use<'_>) -> Result<()> {
        self.check_open(&partner.name)?;
        let party = match &partner.who {
            Who::Operator if wanted.question && self.policy.approval == Approval::Officers => {
                return Err(without_login());
            }
            Who::Operator => return Ok(()),
            Who::Nobody => return Err(Error::policy(Code::A08, "nobody has logged in")),
            Who::Party(party) => party,
        };
        if wanted.question && !party.questions {
            return Err(without_login());
        }
        let wanted = Use { purpose: &party.purpose, ..*wanted };
        let agreements = Agreements::of(&self.instance.root);
        let agreed = agreements.check((party.role, party.partner.as_ref()), &wanted, self.today());
        agreed.map_err(of_access)?.map_or(Ok(()), |it| self.check_in_force(&it))
    }

    /// Opens the ledger for a caller who has passed the gate: checks again what may have changed during the wait, and
    /// records the caller's agreement, so that it precedes what is done under it.
    pub(super) fn open_for(&self, partner: &Partner) -> Result<Ledger> {
        let mut ledger = self.open_ledger()?;
        check_open(self.instance, ledger.history(), &partner.name)?;
        if let Who::Party(Party { partner: Some(name), .. }) = &partner.who {
            let agreement = Agreements::of(&self.instance.root).get(name.as_str());
            self.put_in_force(&mut ledger, &agreement.map_err(of_access)?)?;
        }
        Ok(ledger)
    }
}

fn without_login() -> Error {
    Error::policy(Code::A08, "this login is for released tables only")
        .allowed("an analyst's password, or a token made with --questions; the command line, unless officers approve releases")
        .remedy("log in as an analyst, with psql or in the portal's console")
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
