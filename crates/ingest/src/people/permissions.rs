//! Looks raw ids up in the record of who may be counted, and renews its names from each list of customers.
//!
//! Example: somebody objects in March with the number N1, on the account A. In May they have N2 on A: the list finds them by
//! A, and N2 becomes one of their names. In September they take N2 to the account B, and are found by N2. March's key was
//! destroyed in July, but no name depends on it. Proof: ../../../vault/src/vault/protection/exclusions.md.

use error::Result;
use publication::Period;
use vault::Vault;
use vault::exclusions::{
    Contract, ExclusionList, Objector, PendingChange, PeopleRecord, Restrictions, month_number,
};
use vault::instance::Instance;
use vault::keys::PseudonymKey;

use crate::people::customer_row::{CustomerRow, days_of_month};
use crate::people::names::{Id, MonthNamer, Namer, Names};
use crate::people::register::Register;
use crate::record::subscriber_id::SubscriberId;
use crate::sources::load_options::Purpose;

/// The record, with the keys under which people are in it.
pub struct Permissions {
    pub record: PeopleRecord,
    pub namer: Namer,
    /// Whether an officer has rejected the objections that the files being loaded state.
    pub is_overruled: bool,
}

/// What a list of customers adds to the names of objectors.
#[derive(Default)]
pub struct Renewals {
    /// The month's pseudonyms of the objectors' accounts.
    pub accounts: Vec<u128>,
    new_names: Vec<NewName>,
}

/// A number or an account that a row gives to an objector.
struct NewName {
    /// Its pseudonym in the month of the list.
    pseudonym: u128,
    names: Names,
    objector: Objector,
}

impl Permissions {
    /// For a command that stores names, or that only plans and so makes no key.
    ///
    /// # Errors
    /// A fault when a key cannot be read or made.
    pub fn new(
        instance: &Instance,
        vault: &Vault,
        record: PeopleRecord,
        purpose: Purpose,
    ) -> Result<Self> {
        let key = match purpose {
            Purpose::Load => PseudonymKey::of_objectors(instance),
            Purpose::Plan => PseudonymKey::of_objectors_or_passing(instance),
        }?;
        Ok(Self { record, namer: Namer::new(instance, vault, &key)?, is_overruled: false })
    }

    /// For a command that changes nothing.
    ///
    /// # Errors
    /// A fault when the list or a key cannot be read.
    pub fn read(instance: &Instance, vault: &Vault) -> Result<Self> {
        Self::new(
            instance,
            vault,
            ExclusionList::read(instance, vault)?.entries.people,
            Purpose::Plan,
        )
    }

    /// Whether the present holder of a number objects.
    pub fn objects(&self, number: &SubscriberId<'_>) -> bool {
        let lasting = self.namer.lasting(Id::Number(number));
        let stands = |objector: &Objector| {
            objector.ends.is_none() && objector.contract.last_day == Contract::ALWAYS.last_day
        };
        self.record.all_restrictions().any(|all| all.objectors.get(&lasting).is_some_and(stands))
            || self.is_other_name(Id::Number(number))
    }

    /// Whether a settled objection holds in a month for whoever has a number under this contract.
    pub fn excludes(&self, number: &SubscriberId<'_>, contract: Contract, month: Period) -> bool {
        let objector = self.objector(Id::Number(number), month);
        objector.is_some_and(|objector| is_of(objector, contract, month))
    }

    /// Whether a file's statement that a number objects is settled. Otherwise the person's rows are kept.
    pub fn is_settled(&self, number: &SubscriberId<'_>) -> bool {
        let has_number = |pending: &PendingChange| {
            pending.restrictions.objectors.contains_key(&self.namer.lasting(Id::Number(number)))
        };
        !self.is_overruled && !self.record.pending.iter().any(has_number)
    }

    /// Whether a number or its account withdrew its consent after a file was `written`. An old export that comes again gives none back.
    pub fn has_withdrawn_since(
        &self,
        number: &SubscriberId<'_>,
        account: Option<&SubscriberId<'_>>,
        written: i64,
    ) -> bool {
        let withdrawals = &self.record.settled.withdrawals;
        let is_later = |id: Id<'_>| {
            let days = withdrawals.get(&self.namer.lasting(id));
            days.is_some_and(|days| days.values().any(|withdrawn| *withdrawn > written))
        };
        !withdrawals.is_empty()
            && (is_later(Id::Number(number)) || account.map(Id::Account).is_some_and(is_later))
    }

    /// Whether an id led to somebody who objected by request, in a month that still has its key.
    pub fn is_other_name(&self, id: Id<'_>) -> bool {
        self.namer.months().iter().any(|month| {
            let names = self.record.other_names.get(&month.label);
            names.is_some_and(|names| {
                id.name(&month.pseudonymiser).is_some_and(|name| names.contains(&name))
            })
        })
    }

    /// The settled objection of an id, if it holds in a month.
    fn objector(&self, id: Id<'_>, month: Period) -> Option<Objector> {
        if self.is_other_name(id) {
            return Some(Objector::REQUEST);
        }
        self.lasting_objector(id, month)
    }

    fn lasting_objector(&self, id: Id<'_>, month: Period) -> Option<Objector> {
        let objectors = &self.record.settled.objectors;
        if objectors.is_empty() {
            return None;
        }
        let objector = objectors.get(&self.namer.lasting(id))?;
        objector.holds_in(month_number(month)).then_some(*objector)
    }

    /// Files what is known of a row's person under the pseudonyms of the `month` that is being loaded, and notes new names.
    pub fn meet(&mut self, row: &CustomerRow<'_>, month: Period, renewals: &mut Renewals) {
        let number = Id::Number(&row.number);
        let account = row.account.as_ref().map(Id::Account);
        for id in [number].into_iter().chain(account) {
            self.file_in_month(id, month);
        }
        let by_account = account.and_then(|account| self.objector(account, month));
        if by_account.is_some() {
            renewals.accounts.extend(account.and_then(|account| self.pseudonym(account, month)));
        }
        // The row of an ended contract does not show whose its number is now.
        let is_current = row.contract.overlaps(days_of_month(month));
        let by_number = self.objector(number, month).filter(|objector| {
            is_of(*objector, row.contract, month) && (is_current || row.objects == Some(true))
        });
        let Some(objector) = by_number.into_iter().chain(by_account).reduce(Objector::joined)
        else {
            return;
        };
        if let Some(account) = account {
            self.note_name(account, objector.of_account(), month, renewals);
        }
        // The operator's files name the numbers that object, and can end that; a request has only this way to find them.
        if objector.is_request && is_current {
            let objector = Objector { contract: row.contract, ..Objector::REQUEST };
            self.note_name(number, objector, month, renewals);
        }
    }

    fn pseudonym(&self, id: Id<'_>, month: Period) -> Option<u128> {
        id.name(&self.namer.month(month)?.pseudonymiser)
    }

    fn note_name(&self, id: Id<'_>, objector: Objector, month: Period, renewals: &mut Renewals) {
        let known = self.lasting_objector(id, month);
        if known.is_none_or(|known| objector.is_request && !known.is_request)
            && let Some(pseudonym) = self.pseudonym(id, month)
        {
            renewals.new_names.push(NewName { pseudonym, names: self.namer.names(id), objector });
        }
    }

    /// Files the new names that the list has shown to be an objector's. An account that strangers share by mistake is none:
    /// the load has refused it.
    pub fn renew(&mut self, renewals: Renewals, register: &Register) {
        for NewName { pseudonym, names, objector } in renewals.new_names {
            if register.find(pseudonym).iter().any(|(_, status)| status.objected()) {
                self.namer.file_objection(&mut self.record.settled, &names, objector);
            }
        }
    }

    /// Copies an id's withdrawals and pending objections to a month, which may have got its key after they were filed.
    fn file_in_month(&mut self, id: Id<'_>, month: Period) {
        let PeopleRecord { settled, pending, .. } = &mut self.record;
        if settled.withdrawals.is_empty() && pending.is_empty() {
            return;
        }
        let Some(month) = self.namer.month(month) else { return };
        let lasting = self.namer.lasting(id);
        let last_day = settled.withdrawals.get(&lasting).and_then(|days| days.keys().last());
        if last_day.is_some_and(|day| *day >= month_number(month.period)) {
            copy_to_month(settled, id, lasting, month);
        }
        for change in pending {
            let Some(name) = copy_to_month(&mut change.restrictions, id, lasting, month) else {
                continue;
            };
            for stated in [&mut change.on_list, &mut change.in_column] {
                if stated.names.contains(&lasting) {
                    stated.names.insert(name);
                }
            }
        }
    }
}

/// Whether an objection is that of the person who has its number under a contract, in a month.
fn is_of(objector: Objector, contract: Contract, month: Period) -> bool {
    objector.contract.overlaps(contract)
        && objector.contract.first_day <= days_of_month(month).last_day
}

/// Files what a lasting name has under the month's pseudonym too, and returns that if there was anything.
fn copy_to_month(
    restrictions: &mut Restrictions,
    id: Id<'_>,
    lasting: u128,
    month: &MonthNamer,
) -> Option<u128> {
    let objector = restrictions.objectors.get(&lasting).copied();
    let objector = objector.filter(|objector| objector.holds_in(month_number(month.period)));
    let withdrawals = restrictions.withdrawals.get(&lasting).cloned();
    if objector.is_none() && withdrawals.is_none() {
        return None;
    }
    let name = id.name(&month.pseudonymiser)?;
    let in_month = restrictions.month_mut(month.period);
    if let Some(objector) = objector {
        in_month.add_objection(name, month.objection(objector));
    }
    if let Some(days) = withdrawals {
        in_month.withdrawals.entry(name).or_default().extend(days);
    }
    Some(name)
}
