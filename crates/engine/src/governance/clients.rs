//! A partner proposes clients, and an officer may decline one. [`Run::approve`] approves them like any agreement.

use access::{Agreement, Agreements, Clients, Draft, Name, Officer, Use};
use error::{Code, Error, Result};

use super::client_places::check_places;
use super::officers::check_appointed;
use super::reason::checked;
use crate::run::{Partner, Places, Run, of_access};

#[doc(hidden)]
impl Run<'_> {
    /// The agreement of a caller who may add clients today.
    ///
    /// # Errors
    /// `A07` for anybody else; as [`Self::allow`].
    pub fn reseller(&self, caller: &Partner) -> Result<Agreement> {
        self.allow(caller, &Use::default())?;
        let own = Agreements::of(&self.instance.root).get(&caller.name).ok();
        own.filter(Agreement::adds_clients).ok_or_else(|| {
            Error::policy(Code::A07, "your agreement does not include clients")
                .remedy("ask the operator to add `adds_clients = true`")
        })
    }

    /// Proposes terms for the caller's client of this title, who is new unless there is one. Returns the proposal.
    ///
    /// # Errors
    /// `A06` or `A07` for terms that are invalid, have expired or give more than the caller has; as [`Self::reseller`].
    pub fn propose_client(
        &self,
        caller: &Partner,
        title: &str,
        terms: &Draft,
    ) -> Result<Agreement> {
        let (seller, clients) = (self.reseller(caller)?.partner, Clients::of(&self.instance.root));
        let known =
            clients.of_seller(&seller).map_err(of_access)?.into_iter().find(|(_, files)| {
                files.newest().and_then(Agreement::client_title).as_deref() == Some(title)
            });
        let name: Name = match known {
            Some((name, _)) => name,
            None => clients.new_name(&seller, title).map_err(of_access)?,
        };
        let proposal =
            clients.agreement(&seller, &name, title, terms, self.clock.now()).map_err(of_access)?;
        proposal.check(&Use::default(), self.today()).map_err(of_access)?;
        Places::new(&self.policy.geography, &proposal.areas)?;
        check_places(&self.policy.geography, &proposal)?;
        clients.propose(&proposal).map_err(of_access)?;
        Ok(proposal)
    }

    /// Declines a proposal; its seller reads the reason.
    ///
    /// # Errors
    /// `I86` when it does not wait; `I80` for an invalid reason; `A08` for an officer who is not appointed.
    pub fn decline_client(
        &self,
        proposal: &Agreement,
        officer: &Officer,
        reason: &str,
    ) -> Result<()> {
        check_appointed(&self.history()?.decisions().officers, officer)?;
        Clients::of(&self.instance.root).decline(proposal, checked(reason)?).map_err(of_access)
    }
}
