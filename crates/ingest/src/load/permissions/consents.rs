//! Finds who has withdrawn a consent, and who has newly given one, by holding a customer file against the loaded months.
//!
//! A withdrawal is a refusal that is later than a consent, whichever of the two was loaded first. Example: November's list
//! says that somebody refuses. If October is loaded with a consent, that is a withdrawal now. If October's files come
//! afterwards, it is found then, before any of their rows is stored.

use publication::Period;
use roaring::RoaringBitmap;
use vault::exclusions::{ChangeKind, Day, MASS_PEOPLE, PendingChange, Restrictions};

use super::extent::Extent;
use super::files::Dating;
use super::known_month::{Known, KnownMonth};
use crate::people::customer_row::{CustomerRow, days_of_month};
use crate::people::names::{Id, Namer, Names};
use crate::people::permissions::Permissions;
use crate::people::register::Status;

/// What the customer files of one delivery say about consent.
pub struct Consents<'months> {
    /// The month of the delivery.
    month: Period,
    comparisons: Vec<Comparison<'months>>,
    /// The withdrawals that the record did not have.
    new: PendingChange,
    /// The rows of people whom the newest month does not know.
    newcomers: u64,
    consenting_newcomers: u64,
    /// The people of the newest month who refuse there, and consent in the delivery.
    newly_consenting: RoaringBitmap,
}

/// The delivery against one month.
struct Comparison<'months> {
    month: &'months KnownMonth,
    withdrawing: RoaringBitmap,
    /// The persons who consent in some row.
    consenting: RoaringBitmap,
    /// Refusals under new numbers or ended contracts. Each is a withdrawal unless its person consents in another row.
    unsure: Vec<Refusal>,
}

/// A row that refuses, of somebody who has consented.
struct Refusal {
    person: u32,
    names: Vec<Names>,
    day: Day,
    written: i64,
}

/// The result of [`Consents`].
pub struct ConsentsRead {
    /// The new withdrawals, and how many people they concern.
    pub withdrawals: PendingChange,
    /// The new consents.
    pub given: Extent,
}

impl<'months> Consents<'months> {
    /// Begins with an empty change, which gets the new withdrawals.
    pub fn new(known_months: &'months [KnownMonth], month: Period, new: PendingChange) -> Self {
        let comparison = |month| Comparison {
            month,
            withdrawing: RoaringBitmap::new(),
            consenting: RoaringBitmap::new(),
            unsure: Vec::new(),
        };
        Self {
            month,
            comparisons: known_months.iter().map(comparison).collect(),
            new,
            newcomers: 0,
            consenting_newcomers: 0,
            newly_consenting: RoaringBitmap::new(),
        }
    }

    /// Takes a row; `known` is what each known month has of its person.
    pub fn take_row(
        &mut self,
        permissions: &mut Permissions,
        row: &CustomerRow<'_>,
        known: &[Known],
        file: Dating,
    ) {
        // An empty value keeps new rows from being stored, but is nobody's word.
        let Some(consents) = row.consents else { return };
        let days = days_of_month(self.month);
        if !row.contract.overlaps(days) {
            if row.contract.last_day < days.first_day {
                self.take_leaver(permissions, row, known, file);
            }
            return;
        }
        let is_pending = follow_pending(permissions, row, file);
        if consents {
            if permissions.has_withdrawn_since(&row.number, row.account.as_ref(), file.modified) {
                return;
            }
            cancel_corrected(permissions, row, file);
        }
        if let Some(newest) = known.first().filter(|_| !is_pending) {
            self.count_gain(*newest, consents, file);
        }
        for (comparison, known) in self.comparisons.iter_mut().zip(known) {
            let Some(person) = known.person else { continue };
            let month = comparison.month;
            if month.is_newer_than(file) {
                if consents
                    && !known.consents
                    && !is_withdrawn(permissions, row, file.days.last_day)
                {
                    // Nothing is stored yet of this consent, so no officer need confirm that.
                    for names in names_of(&permissions.namer, row, month, *known) {
                        let settled = &mut permissions.record.settled;
                        permissions.namer.file_withdrawal(
                            settled,
                            &names,
                            month.newest_day,
                            i64::MIN,
                        );
                    }
                }
            } else if consents {
                comparison.consenting.insert(person);
            } else if known.has_consented && (row.is_phone || !known.is_by_account) {
                // Without a consent in the newest list, an earlier day of the month had one.
                let since = if known.consents {
                    month.newest_day
                } else {
                    days_of_month(month.period).first_day
                };
                if is_withdrawn(permissions, row, since) {
                    continue;
                }
                let refusal = Refusal {
                    person,
                    names: names_of(&permissions.namer, row, month, *known),
                    day: file.days.last_day.max(month.newest_day),
                    written: file.modified,
                };
                if known.is_by_account {
                    comparison.unsure.push(refusal);
                } else {
                    comparison.withdraw(&permissions.namer, &refusal, &mut self.new);
                }
            }
        }
    }

    /// Takes the row of a contract that ended before the month. It speaks only for its own number, up to its last day, and
    /// yields to a consent in the person's present contract.
    fn take_leaver(
        &mut self,
        permissions: &mut Permissions,
        row: &CustomerRow<'_>,
        known: &[Known],
        file: Dating,
    ) {
        if known.iter().all(|known| known.is_by_account) {
            return;
        }
        follow_pending(permissions, row, file);
        for (comparison, known) in self.comparisons.iter_mut().zip(known) {
            let day = row.contract.last_day;
            if let Some(person) = known.person
                && row.consents == Some(false)
                && known.has_consented
                && !known.is_by_account
                && !comparison.month.is_newer_than(file)
                && !is_withdrawn(permissions, row, day)
            {
                let names = names_of(&permissions.namer, row, comparison.month, *known);
                comparison.unsure.push(Refusal { person, names, day, written: file.modified });
            }
        }
    }

    /// Counts a row that consents where the newest month has no consent.
    fn count_gain(&mut self, known: Known, consents: bool, file: Dating) {
        let Some(month) = self.comparisons.first().map(|newest| newest.month) else { return };
        // An earlier month's consents that have ended since are withdrawals, and count nobody.
        if month.period > self.month && month.is_newer_than(file) {
            return;
        }
        if known.status.is_none() {
            self.newcomers += 1;
            self.consenting_newcomers += u64::from(consents);
        } else if consents && !known.consents && known.status.and_then(Status::ordinal).is_some() {
            self.newly_consenting.extend(known.person);
        }
    }

    /// Settles the unsure refusals, and sums up.
    pub fn finish(mut self, permissions: &Permissions) -> ConsentsRead {
        let mut largest = Extent::default();
        for comparison in &mut self.comparisons {
            for refusal in std::mem::take(&mut comparison.unsure) {
                if !comparison.consenting.contains(refusal.person) {
                    comparison.withdraw(&permissions.namer, &refusal, &mut self.new);
                }
            }
            let people = comparison.month.counted_among(&comparison.withdrawing);
            let among = comparison.month.consenting.len().max(people);
            largest = largest.max(Extent { people, among });
        }
        largest.describe(&mut self.new.change);
        let given = self.comparisons.first().map(|newest| self.given(newest.month));
        ConsentsRead { withdrawals: self.new, given: given.unwrap_or_default() }
    }

    /// The new consents. Newcomers have no earlier answer, so theirs count as far as they exceed the share of the others.
    fn given(&self, month: &KnownMonth) -> Extent {
        let refusing = month.counted.saturating_sub(month.consenting.len());
        let mut given =
            Extent { people: month.counted_among(&self.newly_consenting), among: refusing };
        if month.counted >= MASS_PEOPLE {
            let expected_refusals = self.newcomers * refusing / month.counted;
            let refusals = self.newcomers - self.consenting_newcomers;
            given.people += expected_refusals.saturating_sub(refusals);
            given.among += expected_refusals;
        }
        given
    }
}

impl Comparison<'_> {
    fn withdraw(&mut self, namer: &Namer, refusal: &Refusal, change: &mut PendingChange) {
        self.withdrawing.insert(refusal.person);
        for names in &refusal.names {
            namer.file_withdrawal(&mut change.restrictions, names, refusal.day, refusal.written);
            change.in_column.names.extend(names.all());
        }
        change.in_column.written = change.in_column.written.max(refusal.written);
    }
}

fn ids<'row>(row: &'row CustomerRow<'_>) -> impl Iterator<Item = Id<'row>> {
    [Id::Number(&row.number)].into_iter().chain(row.account.as_ref().map(Id::Account))
}

/// The names of a row that lead to the person whom a month knows; the others may be somebody else's.
fn names_of(namer: &Namer, row: &CustomerRow<'_>, month: &KnownMonth, known: Known) -> Vec<Names> {
    let is_their_account = month.of_account(row).and_then(Status::ordinal) == known.person;
    let is_theirs = |id: &Id<'_>| match id {
        Id::Number(_) => !known.is_by_account,
        _ => is_their_account,
    };
    ids(row).filter(is_theirs).map(|id| namer.names(id)).collect()
}

/// Whether the record has a withdrawal that ends the consent of a day.
fn is_withdrawn(permissions: &Permissions, row: &CustomerRow<'_>, day: Day) -> bool {
    ids(row).any(|id| {
        let lasting = permissions.namer.lasting(id);
        let ends_it = |all: &Restrictions| {
            all.withdrawals.get(&lasting).is_some_and(|days| days.range(day..).next().is_some())
        };
        permissions.record.all_restrictions().any(ends_it)
    })
}

/// Takes back the withdrawals of a list that this newer file corrects: it is of the same day, and has the consent.
fn cancel_corrected(permissions: &mut Permissions, row: &CustomerRow<'_>, file: Dating) {
    let Permissions { record, namer, .. } = permissions;
    if record.settled.withdrawals.is_empty() {
        return;
    }
    let days = file.days.first_day..=file.days.last_day;
    let is_wrong = |day: Day, written: i64| days.contains(&day) && written < file.modified;
    // The consent of one SIM says nothing of a withdrawal with another, so only a phone speaks for the account.
    let has_wrong = |id: Id<'_>| {
        let withdrawals = record.settled.withdrawals.get(&namer.lasting(id));
        withdrawals.is_some_and(|all| all.iter().any(|(day, written)| is_wrong(*day, *written)))
    };
    if ids(row).take(if row.is_phone { 2 } else { 1 }).any(has_wrong) {
        for id in ids(row) {
            namer.cancel_withdrawals(&mut record.settled, &namer.names(id), is_wrong);
        }
    }
}

/// Notes whether a row still states a pending withdrawal, and returns whether its person has one.
fn follow_pending(permissions: &mut Permissions, row: &CustomerRow<'_>, file: Dating) -> bool {
    let Permissions { record, namer, .. } = permissions;
    let mut is_pending = false;
    let changes = record.pending.iter_mut();
    for change in changes.filter(|pending| pending.change.kind == ChangeKind::WithdrawnConsents) {
        for id in ids(row) {
            let withdrawals = change.restrictions.withdrawals.get(&namer.lasting(id));
            let Some(first_day) = withdrawals.and_then(|days| days.keys().next()) else { continue };
            is_pending = true;
            if file.modified < change.in_column.written || file.days.last_day < *first_day {
                continue;
            }
            change.in_column.written = file.modified;
            for name in namer.names(id).all() {
                if row.consents == Some(true) {
                    change.in_column.names.remove(&name);
                } else if matches!(id, Id::Number(_)) || row.is_phone {
                    change.in_column.names.insert(name);
                }
            }
        }
    }
    is_pending
}
