//! The agreements of an instance: checked against its policy, and recorded in the ledger.
//!
//! An agreement holds while it is the one in the ledger. A new or changed one is recorded at its last approval, or at its
//! first use where it needs none; at the latest before a charge or a download under it. Source: governance §2.

use std::path::PathBuf;

use access::{Agreement, Agreements, Clients, Licence, Use};
use error::Code;
use jiff::civil::Date;
use ledger::disk::Patience;
use ledger::{Agreed, History, Ledger, Record};
use serde::Serialize;

use super::client_places::check_places;
use super::rules::operator;
use crate::run::Run;
use error::{Error, Result};
use planning::partner::Places;
use planning::party::of_access;
use planning::policy::{self, Approval, Policy, PolicyText};
use planning::product;
use vault::books::ledger_error;
use vault::instance::Instance;

/// A file of an agreement, and what it says or what is wrong with it.
pub struct Checked {
    /// The file.
    pub file: PathBuf,
    /// What it says.
    pub agreement: Result<Agreement>,
}

impl Checked {
    /// Why its partner is refused on a day, if it is.
    #[must_use]
    pub fn wrong(&self, today: Date) -> Option<Error> {
        match &self.agreement {
            Err(cause) => Some(cause.clone()),
            // Its seller chose the day, so the end of a client is nothing for the operator to mend.
            Ok(it) if it.client_title().is_some() => None,
            Ok(it) => {
                let expired = it.check(&Use::default(), today).err();
                expired.map(|it| of_access(it).at(self.file.display()))
            }
        }
    }
}

/// Checks every agreement of an instance against its policy: its places and products must exist.
///
/// # Errors
/// A fault when the folder of agreements cannot be read.
pub fn agreements(instance: &Instance, policy: &Policy) -> Result<Vec<Checked>> {
    let all = Agreements::of(&instance.root).all().map_err(of_access)?;
    let checked = all.into_iter().map(|(file, agreement)| {
        let agreement = agreement.map_err(of_access).and_then(|it| {
            Places::new(&policy.geography, &it.areas)?;
            check_places(&policy.geography, &it)?;
            it.products.iter().try_for_each(|it| product::named(it).map(drop))?;
            Ok(it)
        });
        let agreement = agreement.map_err(|it| it.at(file.display()));
        Checked { file, agreement }
    });
    Ok(checked.collect())
}

/// A partner or buyer, for the operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Recipient {
    /// The organisation.
    pub partner: String,
    /// Its class, e.g. `research`.
    pub class: &'static str,
    /// The address to which notices go.
    pub contact: Option<String>,
    /// The means of identifying people that it reasonably has.
    pub identification: Option<String>,
    /// The licence under which it receives numbers.
    pub licence: Option<Licence>,
    /// Who passes numbers on to it, its own seller first.
    pub chain: Vec<String>,
    /// To whom it may pass them.
    pub resale: Vec<String>,
    /// The products that it may read.
    pub products: Vec<String>,
    /// What for.
    pub purposes: Vec<String>,
    /// The last day of its agreement.
    pub expires: String,
    /// How many officers are still to approve its agreement.
    pub missing: usize,
    /// What differs from its agreement in the ledger, in words.
    pub changes: Vec<String>,
    /// How many downloads the ledger has of it.
    pub downloads: usize,
}

impl Run<'_> {
    /// The partners and buyers whose agreements are valid, by name; [`agreements`] says what is wrong with the others.
    ///
    /// # Errors
    /// A fault when agreements or ledger cannot be read.
    pub fn recipients(&self) -> Result<Vec<Recipient>> {
        let all = agreements(self.instance, self.policy)?.into_iter();
        self.described(all.filter_map(|it| it.agreement.ok()))
    }

    /// The agreements that lack approvals, and the terms that partners propose for their clients.
    pub(crate) fn waiting_agreements(&self) -> Result<Vec<Recipient>> {
        let mut proposals = Clients::of(&self.instance.root).proposals().map_err(of_access)?;
        proposals.retain(|it| check_places(&self.policy.geography, it).is_ok());
        let mut waiting = self.recipients()?;
        waiting.retain(|it| it.missing > 0);
        waiting.extend(self.described(proposals.into_iter())?);
        Ok(waiting)
    }

    fn described(&self, all: impl Iterator<Item = Agreement>) -> Result<Vec<Recipient>> {
        let history = self.history()?;
        let described = all.map(|it| {
            let (partner, due) = (it.partner.to_string(), self.unrecorded(&history, &it));
            let downloads = history.entries().iter().filter(
                |entry| matches!(&entry.record, Record::Download(it) if it.partner == partner),
            );
            Recipient {
                downloads: downloads.count(),
                partner,
                class: it.class(),
                chain: it.chain.iter().map(|it| it.partner.to_string()).collect(),
                resale: it.terms.resale.iter().map(ToString::to_string).collect(),
                contact: it.terms.contact,
                identification: it.terms.identification,
                licence: it.terms.licence,
                products: it.products,
                purposes: it.purposes,
                expires: it.expires.to_string(),
                missing: due.as_ref().map_or(0, |it| it.1),
                changes: due.map_or_default(|it| it.0.changes),
            }
        });
        Ok(described.collect())
    }

    /// How many officers are still to approve an agreement.
    ///
    /// # Errors
    /// As [`Self::history`].
    pub fn approvals_missing(&self, agreement: &Agreement) -> Result<usize> {
        Ok(self.unrecorded(&*self.history()?, agreement).map_or(0, |it| it.1))
    }

    /// Whether no agreement of a partner has ever held: it has none, or its first one waits for officers.
    ///
    /// # Errors
    /// As [`Self::history`].
    pub fn awaits_agreement(&self, partner: &str) -> Result<bool> {
        if self.history()?.decisions().agreement(partner).is_some() {
            return Ok(false);
        }
        let agreements = Agreements::of(&self.instance.root);
        match agreements.get(partner) {
            Ok(it) => Ok(self.approvals_missing(&it)? > 0),
            Err(_) => Ok(access::Name::new(partner)
                .is_ok_and(|it| agreements.check_there(&it).is_err_and(|it| it.code == Code::A07))),
        }
    }

    /// Refuses an agreement that officers are still to approve, or whose seller's is; records one that needs nothing more,
    /// unless another command writes to the ledger.
    pub(crate) fn check_in_force(&self, agreement: &Agreement) -> Result<()> {
        check_places(&self.policy.geography, agreement)?;
        let history = self.history()?;
        let due: Vec<_> =
            agreement.with_chain().filter_map(|it| self.unrecorded(&history, it)).collect();
        due.iter().try_for_each(check_approved)?;
        if due.is_empty() {
            return Ok(());
        }
        match self.open_with(Patience::None) {
            Err(cause) if [Code::L11, Code::I82].contains(&cause.code()) => Ok(()),
            opened => self.put_in_force(&mut opened?, agreement),
        }
    }

    /// Records an agreement after those of its sellers, where the ledger has others.
    pub(crate) fn put_in_force(&self, ledger: &mut Ledger, agreement: &Agreement) -> Result<()> {
        agreement.with_chain().rev().try_for_each(|it| self.record_agreement(ledger, it))
    }

    /// Records one agreement, where the ledger has another.
    pub(crate) fn record_agreement(
        &self,
        ledger: &mut Ledger,
        agreement: &Agreement,
    ) -> Result<()> {
        let Some(due) = self.unrecorded(ledger.history(), agreement) else { return Ok(()) };
        check_approved(&due)?;
        // The file comes first: after a crash, its first use records it.
        if agreement.client_title().is_some()
            && !Clients::of(&self.instance.root).adopt(agreement).map_err(of_access)?
        {
            return Err(Error::input(
                Code::I86,
                "the seller has changed these terms, or taken them back",
            ));
        }
        policy::keep(self.instance, &due.0.hash, &[file(&agreement.text)])?;
        ledger.agree(due.0, &self.now()).map_err(|cause| ledger_error(&cause))
    }

    /// The agreement in the ledger that this one would replace, if its text was kept.
    ///
    /// # Errors
    /// As [`Self::history`].
    #[doc(hidden)]
    pub fn agreement_before(&self, own: &Agreement) -> Result<Option<Agreement>> {
        let history = self.history()?;
        let before =
            history.decisions().agreement(own.partner.as_str()).filter(|it| *it != own.digest());
        Ok(before.and_then(|it| own.with_text(&self.kept_agreement(it)?.text)))
    }

    pub(super) fn kept_agreement(&self, digest: &str) -> Option<PolicyText> {
        let kept = policy::kept(self.instance, digest)?.pop();
        kept.filter(|it| blake3::hash(it.text.as_bytes()).to_hex().as_str() == digest)
    }

    /// The entry of an agreement that is not the one in the ledger, and how many officers are still to approve it.
    pub(crate) fn unrecorded(&self, history: &History, own: &Agreement) -> Option<(Agreed, usize)> {
        let (decisions, hash) = (history.decisions(), own.digest());
        let before = decisions.agreement(own.partner.as_str());
        if before == Some(hash.as_str()) {
            return None;
        }
        let changes = before.map_or_else(Vec::new, |before| {
            match self
                .kept_agreement(before)
                .map(|it| policy::differences(&[it], &[file(&own.text)]))
            {
                None => vec!["the previous agreement was not kept".to_owned()],
                Some(none) if none.is_empty() => vec!["only comments or layout changed".to_owned()],
                Some(changes) => changes,
            }
        });
        let (partner, class) = (own.partner.to_string(), own.class().to_owned());
        let agreed =
            Agreed { partner, hash, class, authority: own.authority, changes, by: operator() };
        // An edit of the policy's file does not end the approvals that the ledger's policy asks for.
        let by_officers = self.policy.approval == Approval::Officers || decisions.needs_officers();
        // One officer alone cannot turn a public authority into another kind of partner.
        let authority = own.authority || is_authority(history, &agreed.partner);
        let missing = decisions.missing_for(&Agreed { authority, ..agreed.clone() }, by_officers);
        // The operator did not write a client's terms, so they need an officer whatever the policy says.
        let is_unseen = own.client_title().is_some() && !decisions.has_approval(&agreed);
        Some((agreed, missing.max(usize::from(is_unseen))))
    }
}

/// Whether the newest agreement of a partner in the ledger is that of a public authority.
fn is_authority(history: &History, partner: &str) -> bool {
    let newest = history.entries().iter().rev().find_map(|entry| match &entry.record {
        Record::Agreement(it) if it.partner == partner => Some(it.authority),
        _ => None,
    });
    newest == Some(true)
}

fn file(text: &str) -> PolicyText {
    PolicyText { name: "agreement".to_owned(), text: text.to_owned() }
}

fn check_approved((agreed, missing): &(Agreed, usize)) -> Result<()> {
    let officers = match missing {
        0 => return Ok(()),
        1 => "one more officer has",
        _ => "two officers have",
    };
    let what = format!("{officers} to approve the agreement of {}", agreed.partner);
    Err(Error::policy(Code::A07, what)
        .allowed("one officer for each version; two officers for a public authority, or a new kind of partner")
        .remedy("ask the operator: `quorate agreement approve PARTNER --by NAME --reason TEXT`"))
}
