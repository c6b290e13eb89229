//! An officer's decision on a mass change of objections or consent, as the ledger records it.

use access::Officer;
use error::Result;
use vault::exclusions::Decision;
use vault::keys::random_name;

use super::officers::{approval, sign};
use super::reason::checked;
use crate::run::Run;

impl Run<'_> {
    /// Records that an officer has decided on a mass change.
    ///
    /// # Errors
    /// `I80` for an invalid reason; `A08` for an officer who is not appointed.
    #[doc(hidden)]
    pub fn record_mass_decision(
        &self,
        officer: &Officer,
        decision: Decision,
        reason: &str,
    ) -> Result<()> {
        let of = match decision {
            Decision::Confirm => "mass change of permissions",
            Decision::Reject => "rejection of a mass change of permissions",
        };
        // Neither the change's id nor its size: these depend on who objected, and the ledger is public.
        let hash = blake3::hash(random_name()?.as_bytes()).to_hex().to_string();
        let step = approval((of.to_owned(), hash), officer, checked(reason)?);
        sign(&mut self.open_ledger()?, step, officer, &self.now())
    }
}
