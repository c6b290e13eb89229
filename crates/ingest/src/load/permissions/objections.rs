//! Reads the objections of a delivery into the record: those that are new, those that are stated again, and those that end.
//!
//! An objection in the operator's files holds until the files of a later month have the same number without it. Silence
//! ends none: somebody who is in no file, or has a new number, stays out.

use publication::Period;
use roaring::RoaringBitmap;
use vault::exclusions::{
    ChangeKind, Contract, Day, Objection, Objector, PendingChange, Stated, month_number,
};

use super::extent::Extent;
use super::known_month::{Known, KnownMonth};
use crate::people::customer_row::{CustomerRow, days_of_month};
use crate::people::names::Id;
use crate::people::permissions::Permissions;
use crate::people::register::Status;
use crate::record::calendar::ALWAYS;
use crate::record::subscriber_id::SubscriberId;

/// The kind of file that states an objection.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Route {
    List,
    Column,
}

impl Route {
    const fn stated(self, change: &mut PendingChange) -> &mut Stated {
        match self {
            Self::List => &mut change.on_list,
            Self::Column => &mut change.in_column,
        }
    }

    /// An objection that such a file of a month states.
    fn objector(self, month: Day, contract: Contract) -> Objector {
        Objector {
            is_request: false,
            on_list: (self == Self::List).then_some(month),
            in_column: (self == Self::Column).then_some(month),
            contract,
            ..Objector::REQUEST
        }
    }
}

/// The lasting names of a row that ends an objection.
struct Ending {
    number: u128,
    account: Option<u128>,
}

/// What the files of one delivery say about objections.
pub struct Objections<'months> {
    known_months: &'months [KnownMonth],
    /// The month of the delivery.
    month: Period,
    /// That or the newest loaded one, up to which a new objection holds in any case.
    newest_month: Day,
    /// The newest month with a list, this delivery's included.
    newest_list: Option<Day>,
    /// The objections that the record did not have.
    new: PendingChange,
    /// Their persons, in each known month.
    persons: Vec<RoaringBitmap>,
    endings: Vec<Ending>,
    /// How many rows are of numbers that have objected in files.
    objecting_rows: u64,
}

/// The result of [`Objections`].
pub struct ObjectionsRead {
    /// The new objections, and how many counted people they concern.
    pub new: PendingChange,
    /// The lasting names whose objections end with the delivery's month, once it is loaded.
    pub ended_names: Vec<u128>,
    /// How many objectors these are.
    pub ended: Extent,
}

impl<'months> Objections<'months> {
    /// Begins with an empty change, which gets the new objections.
    pub fn new(
        permissions: &Permissions,
        known_months: &'months [KnownMonth],
        month: Period,
        new: PendingChange,
    ) -> Self {
        let newest = known_months.first().map_or(month, |newest| newest.period.max(month));
        Self {
            known_months,
            month,
            newest_month: month_number(newest),
            newest_list: permissions.record.newest_list,
            new,
            persons: vec![RoaringBitmap::new(); known_months.len()],
            endings: Vec::new(),
            objecting_rows: 0,
        }
    }

    /// Prepares for lists of objections that were `written` then. What they lack of a pending change, they retract.
    pub fn begin_lists(&mut self, permissions: &mut Permissions, written: i64) {
        self.newest_list = self.newest_list.max(Some(month_number(self.month)));
        for change in pending(permissions).filter(|change| change.on_list.written <= written) {
            change.on_list.names.clear();
            change.on_list.written = written;
        }
    }

    /// Takes a line of these lists.
    pub fn take_listed(
        &mut self,
        permissions: &mut Permissions,
        number: &SubscriberId<'_>,
        written: i64,
    ) {
        if !self.state(permissions, number, Route::List, Contract::ALWAYS, written) {
            return;
        }
        for (month, persons) in self.known_months.iter().zip(&mut self.persons) {
            // A list does not say since when the number is the objector's, so it stands for the newest holder.
            let holdings = month.register.find(month.pseudonymiser.subscriber(number));
            persons.extend(holdings.last().and_then(|(_, status)| status.holder()));
        }
    }

    /// Takes a row of a customer file that was `written` then; `known` is what each known month has of its person.
    pub fn take_row(
        &mut self,
        permissions: &mut Permissions,
        row: &CustomerRow<'_>,
        known: &[Known],
        written: i64,
    ) {
        if let Some(month) = self.known_months.first().filter(|month| month.is_of_format_8) {
            adopt(permissions, row, month);
        }
        if row.objects == Some(true) {
            follow_contract(permissions, row);
            if self.state(permissions, &row.number, Route::Column, row.contract, written) {
                for (known, persons) in known.iter().zip(&mut self.persons) {
                    persons.extend(known.person);
                }
            }
        } else if row.objects == Some(false) {
            retract(permissions, &row.number, written);
        }
    }

    /// Whether the delivery's lists have a number, in this try or an earlier one.
    pub fn is_listed(&self, permissions: &Permissions, number: &SubscriberId<'_>) -> bool {
        let lasting = permissions.namer.lasting(Id::Number(number));
        let mut all = permissions.record.all_restrictions().chain([&self.new.restrictions]);
        all.any(|all| {
            all.objectors.get(&lasting).is_some_and(|objector| objector.on_list.is_some())
        })
    }

    /// Records that a file states an objection, and returns whether that is new.
    fn state(
        &mut self,
        permissions: &mut Permissions,
        number: &SubscriberId<'_>,
        route: Route,
        contract: Contract,
        written: i64,
    ) -> bool {
        let Permissions { record, namer, .. } = permissions;
        let (lasting, month) = (namer.lasting(Id::Number(number)), month_number(self.month));
        if let Some(known) = record.settled.objectors.get_mut(&lasting)
            && known.holds_in(month)
            && known.contract.covers(contract)
        {
            *known = Objector { ends: known.ends, ..known.joined(route.objector(month, contract)) };
            return false;
        }
        let has_number =
            |change: &&mut PendingChange| change.restrictions.objectors.contains_key(&lasting);
        let earlier = record.pending.iter_mut().find(has_number);
        let is_new = earlier.is_none();
        let (change, names) = (earlier.unwrap_or(&mut self.new), namer.names(Id::Number(number)));
        let objector = route.objector(self.newest_month, contract);
        namer.file_objection(&mut change.restrictions, &names, objector);
        let stated = route.stated(change);
        if is_new || stated.written <= written {
            stated.names.extend(names.all());
            stated.written = stated.written.max(written);
        }
        is_new
    }

    /// Notes whether a row ends its number's objection, or keeps that of its account alive. Only a current file ends one.
    pub fn weigh_ending(
        &mut self,
        permissions: &mut Permissions,
        row: &CustomerRow<'_>,
        is_current: bool,
    ) {
        if permissions.record.settled.objectors.is_empty() {
            return;
        }
        let (number, month) =
            (permissions.namer.lasting(Id::Number(&row.number)), month_number(self.month));
        let Some(objector) = permissions.record.settled.objectors.get(&number).copied() else {
            return;
        };
        if objector.is_request
            || !objector.holds_in(month)
            || !objector.contract.overlaps(row.contract)
        {
            return;
        }
        self.objecting_rows += 1;
        let account = row.account.as_ref().map(Id::Account);
        let is_of_request = [Id::Number(&row.number)]
            .into_iter()
            .chain(account)
            .any(|id| permissions.is_other_name(id));
        let account = account.map(|account| permissions.namer.lasting(account));
        if is_current
            && row.objects == Some(false)
            && row.contract.overlaps(days_of_month(self.month))
            && self.is_unstated(objector)
            && !self.new.restrictions.objectors.contains_key(&number)
            && !is_of_request
        {
            self.endings.push(Ending { number, account });
        } else if let Some(account) =
            account.and_then(|account| permissions.record.settled.objectors.get_mut(&account))
            && self.is_unstated(*account)
        {
            account.in_column = Some(month);
        }
    }

    /// Whether only earlier months state an objection, and a later list lacks it if it came from one.
    fn is_unstated(&self, objector: Objector) -> bool {
        let month = month_number(self.month);
        !objector.is_request
            && objector.in_column < Some(month)
            && objector
                .on_list
                .is_none_or(|listed| listed < month && Some(listed) < self.newest_list)
    }

    /// Adds the accounts of the new objectors, and sums up.
    pub fn finish(mut self, permissions: &Permissions) -> ObjectionsRead {
        let mut largest = Extent::default();
        for (month, persons) in self.known_months.iter().zip(&self.persons) {
            largest =
                largest.max(Extent { people: month.counted_among(persons), among: month.counted });
            for name in month.names_of(persons) {
                let (first_day, last_day) = ALWAYS;
                match month.pseudonymiser.digest_of_account(name) {
                    Some(digest) => permissions.namer.file_objection(
                        &mut self.new.restrictions,
                        &permissions.namer.names(Id::Digest(digest)),
                        Route::Column.objector(self.newest_month, Contract::ALWAYS).of_account(),
                    ),
                    // The person may have been found by an account of format 8 alone.
                    None if month.register.find(name).len() == 1 => self
                        .new
                        .restrictions
                        .month_mut(month.period)
                        .add_objection(name, Objection { first_day, last_day, is_known: true }),
                    None => {}
                }
            }
        }
        largest.describe(&mut self.new.change);
        let objectors = &permissions.record.settled.objectors;
        // A later row may have stated it after all, for the number or for another one of the account.
        let ends =
            |name: &u128| objectors.get(name).is_none_or(|objector| self.is_unstated(*objector));
        let endings = self.endings.iter();
        let endings: Vec<&Ending> = endings
            .filter(|ending| ends(&ending.number) && ending.account.iter().all(ends))
            .collect();
        let people = u64::try_from(endings.len()).unwrap_or(u64::MAX);
        let names = endings.iter().flat_map(|ending| [Some(ending.number), ending.account]);
        ObjectionsRead {
            ended_names: names.flatten().collect(),
            ended: Extent { people, among: self.objecting_rows },
            new: self.new,
        }
    }
}

fn pending(permissions: &mut Permissions) -> impl Iterator<Item = &mut PendingChange> {
    let all = permissions.record.pending.iter_mut();
    all.filter(|pending| pending.change.kind == ChangeKind::NewObjections)
}

/// Notes that a customer file no longer states a pending objection.
fn retract(permissions: &mut Permissions, number: &SubscriberId<'_>, written: i64) {
    let Permissions { record, namer, .. } = permissions;
    for change in &mut record.pending {
        if change.change.kind == ChangeKind::NewObjections
            && change.in_column.written <= written
            && change.in_column.names.contains(&namer.lasting(Id::Number(number)))
        {
            change.in_column.written = written;
            for name in namer.names(Id::Number(number)).all() {
                change.in_column.names.remove(&name);
            }
        }
    }
}

/// Lets an objection that came with a contract's dates end with that contract, so that the number's next holder is counted.
fn follow_contract(permissions: &mut Permissions, row: &CustomerRow<'_>) {
    let lasting = permissions.namer.lasting(Id::Number(&row.number));
    if let Some(objector) = permissions.record.settled.objectors.get_mut(&lasting)
        && objector.contract.first_day == row.contract.first_day
        && objector.contract.first_day != Contract::ALWAYS.first_day
    {
        objector.contract.last_day = objector.contract.last_day.min(row.contract.last_day);
    }
}

/// Gives lasting names to those who objected in the files of a month of format 8, which had them only as pseudonyms.
fn adopt(permissions: &mut Permissions, row: &CustomerRow<'_>, month: &KnownMonth) {
    let stated = month_number(month.period);
    let objector = Objector {
        on_list: month.has_list.then_some(stated),
        ..Route::Column.objector(stated, row.contract)
    };
    let holdings = month.register.find(month.pseudonymiser.subscriber(&row.number));
    let is_same_holder = row.contract.first_day <= month.newest_day;
    if is_same_holder && holdings.last().is_some_and(|(_, status)| status.objected()) {
        let lasting = permissions.namer.lasting(Id::Number(&row.number));
        permissions.record.settled.objectors.entry(lasting).or_insert(objector);
    }
    if let Some(account) = &row.account
        && month.of_account(row).is_some_and(Status::objected)
    {
        let lasting = permissions.namer.lasting(Id::Account(account));
        permissions.record.settled.objectors.entry(lasting).or_insert(objector.of_account());
    }
}
