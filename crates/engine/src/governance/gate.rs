//! Access control: what role, login and agreement allow. Every command and protocol passes this gate before anything is
//! read or charged.
//!
//! (1) A login restricted to released tables cannot ask questions, nor can a shell where officers approve releases.
//! (2) The role allows the action. (3) The agreement of
//! the partner, as it is written now, names what is wanted, and the kinds of data that its questions read. (4) It is the one in the ledger, or has the approvals to become
//! that, and so are those of its sellers. A refusal follows from these, the ledger and the date, never from rows. Source: governance §1, §2.

use access::{Agreement, Agreements, DataKind, Use};
use error::Code;
use ledger::Ledger;
use publication::model::Reads;
use publication::{Selection, View};

use super::event_brief::is_approved_brief;
use super::freeze::check_open;
use crate::run::Run;
use error::{Error, Result};
use planning::partner::Partner;
use planning::party::{Party, Who, of_access};
use planning::plan::PrivatePlan;
use planning::policy::Approval;

impl Run<'_> {
    /// Refuses an action that the caller may not perform.
    ///
    /// # Errors
    /// `P14` while answers are stopped; `A08` by login or role, `A07` by agreement; `A06` when the agreement is invalid; a
    /// fault when it cannot be read.
    pub fn allow(&self, partner: &Partner, wanted: &Use<'_>) -> Result<()> {
        self.admitted_under(partner, wanted).map(drop)
    }

    /// [`Self::allow`] for a statement with these questions, whose kinds of data the agreement must name.
    ///
    /// # Errors
    /// As [`Self::allow`].
    #[doc(hidden)]
    pub fn allow_plans<'plan>(
        &self,
        partner: &Partner,
        wanted: &Use<'_>,
        plans: impl IntoIterator<Item = &'plan PrivatePlan>,
    ) -> Result<()> {
        let Some(agreement) = self.admitted_under(partner, wanted)? else { return Ok(()) };
        let read: Vec<DataKind> =
            plans.into_iter().flat_map(|plan| data_kinds(plan.view, plan.selection())).collect();
        if read.is_empty() { Ok(()) } else { agreement.check_data(&read).map_err(of_access) }
    }

    /// Whether a caller may ask about a view of a month, and so learn anything from the stored answers about it.
    #[doc(hidden)]
    #[must_use]
    pub fn may_ask(
        &self,
        partner: &Partner,
        month: &str,
        view: View,
        selection: &Selection,
    ) -> bool {
        let wanted = Use { question: true, periods: &[month], ..Use::default() };
        self.admitted_under(partner, &wanted).is_ok_and(|agreement| {
            agreement.is_none_or(|terms| terms.check_data(&data_kinds(view, selection)).is_ok())
        })
    }

    /// [`Self::allow`], and the agreement that binds the caller, if one does.
    fn admitted_under(&self, partner: &Partner, wanted: &Use<'_>) -> Result<Option<Agreement>> {
        self.check_open(&partner.name)?;
        let party = match &partner.who {
            Who::Operator if wanted.question && self.policy.approval == Approval::Officers => {
                // Two officers' approval of an event brief stands in for a login.
                let is_approved = is_approved_brief(&*self.history()?, &partner.name);
                return if is_approved { Ok(None) } else { Err(without_login()) };
            }
            Who::Operator => return Ok(None),
            Who::Nobody => return Err(Error::policy(Code::A08, "nobody has logged in")),
            Who::Party(party) => party,
        };
        if wanted.question && !party.questions {
            return Err(without_login());
        }
        let wanted = Use { purpose: &party.purpose, ..*wanted };
        let agreements = Agreements::of(&self.instance.root);
        let agreed = agreements.check((party.role, party.partner.as_ref()), &wanted, self.today());
        agreed.map_err(of_access)?.map(|it| self.check_in_force(&it).map(|()| it)).transpose()
    }

    /// The products for which [`Self::allow`] lets the caller read releases; the agreement is not read again for each.
    #[doc(hidden)]
    #[must_use]
    pub fn readable_products(&self, partner: &Partner) -> Vec<&'static str> {
        let all = planning::product::all().map(|it| it.name);
        let Ok(agreement) = self.admitted_under(partner, &Use::default()) else {
            return Vec::new();
        };
        let Some(agreement) = agreement else { return all.collect() };
        let today = self.today();
        let is_agreed = |product: &&str| {
            agreement.check(&Use { products: &[product], ..Use::default() }, today).is_ok()
        };
        all.filter(is_agreed).collect()
    }

    /// Opens the ledger for a caller who has passed the gate: checks again what may have changed during the wait, and
    /// records the caller's agreement, so that it precedes what is done under it.
    pub(crate) fn open_for(&self, partner: &Partner) -> Result<Ledger> {
        let mut ledger = self.open_ledger()?;
        self.admit_to(&mut ledger, partner)?;
        Ok(ledger)
    }

    /// Refuses a partner that is frozen, and records its agreement if the ledger lacks that.
    pub(crate) fn admit_to(&self, ledger: &mut Ledger, partner: &Partner) -> Result<()> {
        check_open(self.instance, ledger.history(), &partner.name)?;
        if let Who::Party(Party { partner: Some(name), .. }) = &partner.who {
            let agreement = Agreements::of(&self.instance.root).get(name.as_str());
            self.put_in_force(ledger, &agreement.map_err(of_access)?)?;
        }
        Ok(())
    }
}

/// The kinds of data, beyond the customer record, that a question reads: in its own view, and in those of its cohorts.
fn data_kinds(view: View, selection: &Selection) -> Vec<DataKind> {
    let views = selection.cohorts.iter().map(|cohort| cohort.view).chain([view]);
    let kinds = views.flat_map(|view| match view.facts().reads {
        Reads::People => &[][..],
        Reads::Web => &[DataKind::Browsing],
        Reads::Presence | Reads::Activity | Reads::Stays => &[DataKind::Location],
        Reads::StaysAndWeb => &[DataKind::Location, DataKind::Browsing],
    });
    kinds.copied().collect()
}

fn without_login() -> Error {
    Error::policy(Code::A08, "this login is for released tables only")
        .allowed("an analyst's password, or a token made with --questions; the command line, unless officers approve releases")
        .remedy("log in as an analyst, with psql or in the portal's console")
}
