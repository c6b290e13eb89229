//! Derives people from the customer record: which SIMs are one person, and who is excluded.
//!
//! (1) Contracts of one SIM on the same days are merged. (2) Machines, business SIMs and ended contracts are excluded.
//! (3) The SIMs of an account that its holder uses are one person, with the attributes of the first phone. Accounts that
//! share a SIM are merged. (4) Another user of the account is a person if a birth year is known. (5) A person who
//! objected, is under 18 or has no known age is excluded with all SIMs; only the first two lose stored rows. (6) Rows are refused if an account has more SIMs
//! than one person can have, across all loads, or holders with different birth years. Merging them would give one person
//! everybody's movements, and separating them might count one person twice.
//! Only the record decides this; people's movements never do.
//! Memory: one of 64 [`SpillPartitions`] at a time. Source: privacy model §1.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use publication::Period;
use publication::dimension::Dimension;
use reference::{AgeBand, Gender};
use roaring::{RoaringBitmap, RoaringTreemap};

use crate::mapping::Mapping;
use crate::people::customer_row::contract;
use crate::people::holders::Holders;
use crate::people::permissions::Permissions;
use crate::people::pseudonym::{Mark, Pseudonymiser, mark_of_account, mark_of_user};
use crate::people::register::{Holding, Register, Status, overlap};
use crate::people::roster::{Changes, Excluded, Target};
use crate::people::spill::SpillPartitions;
use crate::places::postcodes::Postcodes;
use crate::readers::rows::{Chunk, flag_of, text_of, value_of};
use crate::readers::tally::Tally;
use crate::record::calendar::{ALWAYS, Tenure};
use crate::record::calendar::{Calendar, FIRST_PHONES};
use crate::record::fields::{FlagField, TextField, customers};
use crate::record::rejection::Reason;
use crate::record::schema::Class;
use crate::record::sort_key::FIRST_DAY;
use crate::record::subscriber_id::{IdReader, SubscriberId};
use error::Result;
use vault::people::Attributes;

mod contracts;
mod sim;

pub use contracts::{Folded, Joined, fold as fold_contracts};
pub use sim::Sim;
use sim::{Doubt, Role};

/// 10,000 numbers of a file are enough to determine their country.
const NUMBERS_LOOKED_AT: u64 = 10_000;

/// The attributes that a row states: those that have a column of codes under their own name.
fn stated(chunk: &Chunk, row: usize) -> Attributes {
    static COLUMNS: LazyLock<Vec<(Dimension, TextField, Vec<&str>)>> = LazyLock::new(|| {
        let column = |it: Dimension| {
            Some((it, TextField::of_codes(Class::Customers, it.name())?, it.words()))
        };
        Dimension::attributes().filter_map(column).collect()
    });
    COLUMNS.iter().fold(Attributes::UNKNOWN, |all, (attribute, field, words)| {
        let code = text_of(chunk.text(*field), row).unwrap_or_default().trim();
        let bin = (0..u8::MAX).zip(words).find(|it| it.1.eq_ignore_ascii_case(code));
        bin.map_or(all, |it| all.with(*attribute, it.0))
    })
}

/// SIMs that are not loaded, by reason.
pub type Exclusions = BTreeMap<&'static str, u64>;

/// Rows that are refused after they are compared with each other, as [`Sim`] counts them.
pub type Refused = BTreeMap<Reason, RoaringTreemap>;

/// The people derived from complete accounts.
#[derive(Default)]
pub struct People {
    /// How many SIMs their accounts have joined to a holder's first.
    pub further_sims: u64,
    /// What they change.
    pub changes: Changes,
    /// The mark of each fresh person.
    pub marks: Vec<Mark>,
    /// Persons who were loaded before, and may now stand for another holder.
    pub mixed: Vec<u32>,
    /// SIMs that are not loaded for anybody.
    pub out: Exclusions,
    /// Rows with impossible content.
    pub refused: Refused,
}

/// What one person can have.
pub struct Limits {
    /// Further accounts of a person, by the account that names the person.
    pub others: BTreeMap<u128, Vec<u128>>,
    /// The most SIMs.
    pub sims_max: usize,
    /// How many pseudonyms lead to each person who was loaded before.
    pub names: Vec<u16>,
    /// The marks of these persons.
    pub holders: Holders,
    /// Those of them whose own account has a phone or tablet in this list.
    pub with_account: RoaringBitmap,
    /// Whether a newer list is loaded.
    pub is_overtaken: bool,
}

/// Reads the customer record of one period.
pub struct Customers<'door> {
    /// Reads ids.
    pub ids: &'door IdReader,
    /// Makes pseudonyms.
    pub pseudonymiser: &'door Pseudonymiser,
    /// Who is known already.
    pub register: &'door Register,
    /// Who of them is not counted.
    pub excluded: &'door Excluded,
    /// Sectors of postcodes.
    pub postcodes: &'door Postcodes,
    /// Who may be counted.
    pub permissions: &'door Permissions,
    /// When the file that is being read was written, in microseconds since 1970.
    pub written: i64,
    /// The period.
    pub period: Period,
    /// Its days.
    pub calendar: &'door Calendar,
}

impl Customers<'_> {
    /// Takes rows of a customer file, given the number of rows in earlier files; returns the pseudonyms of numbers and
    /// accounts that object in rows which are refused.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn take(
        &self,
        chunk: &Chunk,
        (rows_before, mapping): (u64, &Mapping),
        tally: &mut Tally,
        sims: &mut SpillPartitions<Sim>,
    ) -> Result<Vec<u128>> {
        let mut refused: Vec<usize> = chunk.refused().collect();
        for (row, number) in chunk.numbered() {
            let sim = self.sim(chunk, row, mapping);
            refused.extend(sim.is_err().then_some(row));
            if let Some(sim) = tally.add(number, sim) {
                if tally.phone_numbers.of < NUMBERS_LOOKED_AT
                    && let Ok(id) =
                        self.ids.read(text_of(chunk.text(customers::SUBSCRIBER_ID), row))
                    && let Some(is_own) = self.ids.is_of_country(&id)
                {
                    tally.phone_numbers.of += 1;
                    tally.phone_numbers.part += u64::from(is_own);
                }
                let postcode = text_of(chunk.text(customers::POSTCODE), row);
                if mapping.postcode_digits.is_none()
                    && let Some(digits) = postcode.and_then(|it| self.postcodes.length_of(it))
                {
                    *tally.postcode_lengths.entry(digits).or_default() += 1;
                }
                if let Some(postcode) = postcode
                    && sim.attributes.sector == Attributes::UNKNOWN.sector
                    && !self.postcodes.is_listed(postcode)
                {
                    tally.homes_unknown += 1;
                    tally.postcode_digits =
                        tally.postcode_digits.or_else(|| self.postcodes.digits_of(postcode));
                }
                let row = u32::try_from(rows_before + number).unwrap_or(u32::MAX);
                sims.put(sim.subscriber, Sim { row, ..sim })?;
            }
        }
        Ok(refused.into_iter().flat_map(|row| self.objecting(chunk, row, mapping)).collect())
    }

    /// The loaded persons of refused rows that may hide an objection or a withdrawal, since their answer cannot be read.
    pub fn unanswered(&self, chunk: &Chunk) -> Vec<u32> {
        let mut persons = Vec::new();
        for row in chunk.refused() {
            let Ok(id) = self.ids.read(text_of(chunk.text(customers::SUBSCRIBER_ID), row)) else {
                continue;
            };
            let holdings = self.register.find(self.pseudonymiser.subscriber(&id));
            let Some((_, status)) = holdings.last() else { continue };
            let is_missing = |field: FlagField| flag_of(chunk.flag(field), row).is_none();
            if is_missing(customers::OPT_OUT)
                || status.consents() && is_missing(customers::CONSENT_VAS)
            {
                persons.extend(status.holder());
            }
        }
        persons
    }

    /// Whether an objection is already applied to every day of a SIM's contract.
    fn is_out(&self, sim: &Sim) -> bool {
        let mut known = self.register.find(sim.subscriber);
        known.retain(|&(tenure, _)| overlap(tenure, sim.tenure));
        !known.is_empty() && known.iter().all(|(_, status)| *status == Status::OUT)
    }

    /// Whether the user of a row's number has objected for good, in the row or before.
    fn objects(&self, chunk: &Chunk, row: usize, number: &SubscriberId<'_>) -> bool {
        flag_of(chunk.flag(customers::OPT_OUT), row) == Some(true)
            && self.permissions.is_settled(number)
            || self.permissions.excludes(number, contract(chunk, row), self.period)
    }

    /// The number of a row whose user objects, there or on a list, and the account if the user holds it: an objection counts whatever
    /// else is wrong with the row.
    fn objecting(&self, chunk: &Chunk, row: usize, mapping: &Mapping) -> Vec<u128> {
        let Ok(id) = self.ids.read(text_of(chunk.text(customers::SUBSCRIBER_ID), row)) else {
            return Vec::new();
        };
        let subscriber = self.pseudonymiser.subscriber(&id);
        let objects = self.objects(chunk, row, &id)
            || self.register.find(subscriber).last().is_some_and(|it| it.1.objected());
        if !objects {
            return Vec::new();
        }
        let is_holder = flag_of(chunk.flag(customers::USER_IS_HOLDER), row) != Some(false);
        let account = text_of(chunk.text(customers::ACCOUNT_ID), row)
            .filter(|it| is_holder && !mapping.accounts.is_none(it));
        let account = self.ids.account(account).ok().flatten();
        account.map(|it| self.pseudonymiser.account(&it)).into_iter().chain([subscriber]).collect()
    }

    fn sim(
        &self,
        chunk: &Chunk,
        row: usize,
        mapping: &Mapping,
    ) -> std::result::Result<Sim, Reason> {
        let id = self.ids.read(text_of(chunk.text(customers::SUBSCRIBER_ID), row))?;
        let doubt = if id.is_round() { Doubt::Round } else { Doubt::None };
        let subscriber = self.pseudonymiser.subscriber(&id);
        let account = text_of(chunk.text(customers::ACCOUNT_ID), row)
            .filter(|it| !mapping.accounts.is_none(it));
        let account = self.ids.account(account)?;
        let flag = |field: FlagField| flag_of(chunk.flag(field), row);
        let holder = flag(customers::USER_IS_HOLDER).unwrap_or(true);
        let own = account.as_ref().filter(|_| holder);
        let year = value_of(chunk.integer(customers::BIRTH_YEAR), row)
            .and_then(|it| u16::try_from(it).ok());
        let is_later = |it: &u16| i32::from(*it) > i32::from(self.period.first_day().year());
        let year = match year.filter(is_later) {
            // Nobody was born later: the year 45 belongs to the last century.
            Some(later) if mapping.spelling.has_short_years() => Some(later - 100),
            Some(_) => return Err(Reason::BornLater),
            None => year,
        };
        let sector = text_of(chunk.text(customers::POSTCODE), row).and_then(|it| {
            match mapping.postcode_digits {
                Some(digits) => self.postcodes.sector_of_digits(it, digits),
                None => self.postcodes.sector(it),
            }
        });
        let sector = sector.and_then(|it| it.try_into().ok()).unwrap_or(Attributes::UNKNOWN.sector);
        let attributes = Attributes { sector, ..stated(chunk, row) };
        let gender = attributes.get(Dimension::Gender);
        let dates = (
            value_of(chunk.day(customers::START_DATE), row),
            value_of(chunk.day(customers::END_DATE), row),
        );
        let tenure = self.calendar.tenure(dates)?;
        let role = match Role::parse(text_of(chunk.text(customers::SIM_ROLE), row)) {
            Role::Phone | Role::Tablet if tenure.1 < FIRST_DAY => Role::Ended,
            role => role,
        };
        let mark = if let Some(account) = own.filter(|it| !is_number(it, &id)) {
            mark_of_account(account)
        } else {
            // A constant or a placeholder is the date of no contract.
            let start = dates
                .0
                .filter(|it| *it >= FIRST_PHONES && mapping.columns.contains_key("start_date"));
            mark_of_user((&id, account.as_ref()), (year.unwrap_or_default(), gender), start)
        };
        let consent = flag(customers::CONSENT_VAS) == Some(true)
            && !self.permissions.has_withdrawn_since(&id, own, self.written);
        Ok(Sim {
            account: account.map_or(subscriber, |it| self.pseudonymiser.account(&it)),
            subscriber,
            row: 0,
            birth_year: year.unwrap_or_default(),
            is_attested: mapping.adults_only.is_some(),
            attributes,
            role,
            tenure,
            // A missing value counts against loading: it may hide one more person, or an objection.
            holder,
            opt_out: self.objects(chunk, row, &id),
            is_unanswered: flag(customers::OPT_OUT).is_none(),
            consent,
            doubt,
            mark,
        })
    }

    /// Folds the SIMs of whole accounts into people.
    pub fn fold(&self, mut sims: Vec<Sim>, limits: &Limits) -> People {
        sims.sort_unstable_by_key(|it| (it.account, it.row));
        let mut folding = Folding { customers: self, limits, people: People::default() };
        if limits.is_overtaken {
            sims = sims.iter().filter_map(|sim| folding.beyond_newer_list(sim)).collect();
        }
        for account in sims.chunk_by(|left, right| left.account == right.account) {
            folding.account(account);
        }
        folding.people
    }

    /// The number of the band of the youngest age that the user can have: a child is never taken for an adult.
    fn age_band(&self, sim: &Sim) -> std::result::Result<u8, &'static str> {
        let year = u32::try_from(self.period.first_day().year()).unwrap_or_default();
        let birth_year = u32::from(sim.birth_year);
        match AgeBand::from_birth_year(birth_year, year) {
            Some(band) => Ok(band.index()),
            None if birth_year == 0 && sim.is_attested => {
                Ok(Attributes::UNKNOWN.get(Dimension::AgeBand))
            }
            None if birth_year > 0 && birth_year + 18 >= year => Err(UNDER_18),
            None => Err("unknown_age"),
        }
    }
}

/// The exclusion reason for a person who objected.
const OBJECTED: &str = "opt_out";

/// The exclusion reason for a child.
const UNDER_18: &str = "under_18";

/// What an exclusion does to a person who is already loaded.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Severity {
    /// The rows are deleted, and the person stays out.
    Objection,
    /// The rows are deleted.
    Child,
    /// The rows are still stored, and not counted until a list removes the doubt.
    Doubt,
    /// The person loses this number, and may be counted with others.
    NumberOnly,
}

struct Folding<'door> {
    customers: &'door Customers<'door>,
    limits: &'door Limits,
    people: People,
}

impl Folding<'_> {
    fn account(&mut self, sims: &[Sim]) {
        let (mut holder, mut beside) = (Vec::<&Sim>::new(), Vec::new());
        // A person who objects with any number, even that of a machine, is excluded with all numbers.
        let mut has_objected = sims.iter().any(|it| it.holder && it.opt_out);
        let has_phone = sims.iter().any(|it| it.holder && it.exclusion().is_none());
        for sim in sims {
            match sim.exclusion() {
                Some(why) => {
                    let is_spare = sim.role == Role::Ended || sim.holder && has_phone;
                    let severity = if is_spare { Severity::NumberOnly } else { Severity::Doubt };
                    let status = self.exclude(&[sim.subscriber], &[sim], why, severity);
                    has_objected |= sim.holder && status.objected();
                    if sim.holder && status == Status::EXCLUDED {
                        beside.push((sim.subscriber, sim.tenure));
                    }
                }
                None if sim.holder => holder.push(sim),
                None if sim.doubt != Doubt::None => self.refuse(&[], &[sim], 1),
                None if sim.account == sim.subscriber => {
                    self.person(&[sim.subscriber], &[sim], &[], sim.is_unanswered);
                }
                None => {
                    let name = self.customers.pseudonymiser.user(sim.subscriber, sim.account);
                    self.person(&[name], &[sim], &[], sim.is_unanswered);
                }
            }
        }
        let Some(first) = holder.first() else { return };
        let mut names = vec![first.account];
        names.extend(self.limits.others.get(&first.account).into_iter().flatten());
        let count = self.sims_of(&names, &holder);
        if count > self.limits.sims_max || holder.iter().any(|it| it.doubt != Doubt::None) {
            return self.refuse(&names, &holder, count);
        }
        let mut births = holder.iter().map(|it| it.birth_year).filter(|it| *it > 0);
        let nobody = Gender::X.index();
        let mut genders =
            holder.iter().map(|it| it.attributes.get(Dimension::Gender)).filter(|it| *it != nobody);
        if births.next().is_some_and(|first| births.any(|it| it != first))
            || genders.next().is_some_and(|first| genders.any(|it| it != first))
        {
            return self.refuse(&names, &holder, count);
        }
        self.people.further_sims += u64::try_from(holder.len() - 1).unwrap_or_default();
        if has_objected {
            self.exclude(&names, &holder, OBJECTED, Severity::Objection);
        } else {
            self.person(
                &names,
                &holder,
                &beside,
                sims.iter().any(|it| it.holder && it.is_unanswered),
            );
        }
    }

    /// How many SIMs a person has: those of this record, and those that came with earlier ones of the period. An account
    /// that was joined before and is not in this record counts as one.
    fn sims_of(&self, names: &[u128], sims: &[&Sim]) -> usize {
        let register = self.customers.register;
        let own: Vec<Status> =
            apart(names, sims).flat_map(|it| register.find(it)).map(|it| it.1).collect();
        let mut persons: Vec<u32> = own.iter().filter_map(|it| it.ordinal()).collect();
        persons.extend(apart(names, sims).flat_map(|it| register.last_holders(it)));
        persons.sort_unstable();
        persons.dedup();
        let of_person = |it: &u32| self.limits.names.get(usize::try_from(*it).ok()?).copied();
        let names: usize = persons.iter().filter_map(of_person).map(usize::from).sum();
        // The account that leads to a person does not count as one of the person's SIMs.
        let led = names.saturating_sub(own.iter().filter(|it| it.ordinal().is_some()).count());
        // A crowd is remembered while new numbers keep coming; a list of known ones may be its correction.
        let is_growing = || sims.iter().any(|it| register.find(it.subscriber).is_empty());
        let crowd = own.iter().filter_map(|it| it.crowd()).max().filter(|_| is_growing());
        let before = led.max(crowd.unwrap_or_default());
        if before == 0 || before + sims.len() <= self.limits.sims_max {
            return before + sims.len();
        }
        let was_counted = |(_, status): &Holding| crowd.is_some() || status.ordinal().is_some();
        let again =
            sims.iter().filter(|it| register.find(it.subscriber).iter().any(was_counted)).count();
        sims.len() + before.saturating_sub(again)
    }

    /// Refuses the rows of SIMs that cannot belong to one person; objections among them still apply. The person
    /// previously taken for their holder is suspended.
    fn refuse(&mut self, names: &[u128], sims: &[&Sim], count: usize) {
        let has = |doubt: Doubt| sims.iter().any(|it| it.doubt == doubt);
        let why = if has(Doubt::Round) {
            Reason::RoundedId
        } else if has(Doubt::Crowded) || count > self.limits.sims_max {
            Reason::CrowdedAccount
        } else {
            Reason::SeveralHolders
        };
        let known = self.known(names, sims);
        self.people.changes.verdicts.suspended.extend(known.iter().filter_map(|it| it.ordinal()));
        let crowded = Status::crowded(count);
        // An account that objected stays out.
        let register = self.customers.register;
        let accounts = apart(names, sims)
            .filter(|name| register.find(*name).iter().all(|it| !it.1.objected()));
        self.people.changes.targets.extend(accounts.map(|it| (it, ALWAYS, Target::Known(crowded))));
        for sim in sims {
            let known = self.known(&[], &[sim]);
            if sim.opt_out || known.iter().any(|it| it.objected()) {
                self.exclude(&[sim.subscriber], &[sim], OBJECTED, Severity::Objection);
            } else {
                let rows = self.people.refused.entry(why).or_default();
                rows.insert(u64::from(sim.row));
                self.point(sim, self.as_loaded(sim).unwrap_or(crowded));
            }
        }
    }

    /// Resolves one person, named by one or more pseudonyms, with one or more SIMs; `beside` are numbers of the same
    /// person that were left out. `is_unanswered` if one of their rows does not say whether the person objects.
    fn person(
        &mut self,
        names: &[u128],
        sims: &[&Sim],
        beside: &[(u128, Tenure)],
        is_unanswered: bool,
    ) {
        let known = self.known(names, sims);
        let objected = sims.iter().any(|it| it.opt_out) || known.iter().any(|it| it.objected());
        let phone = sims.iter().find(|it| it.role == Role::Phone).or(sims.first());
        let (Some(phone), Some(name)) = (phone, names.first()) else { return };
        // An attestation never overrules a year of birth, whichever of the person's SIMs has it.
        let dated = sims.iter().find(|sim| phone.is_attested && sim.birth_year > 0);
        let age_band = match self.customers.age_band(dated.unwrap_or(phone)) {
            _ if objected => Err((OBJECTED, Severity::Objection)),
            Err(UNDER_18) => Err((UNDER_18, Severity::Child)),
            _ if is_unanswered => Err((OBJECTED, Severity::Doubt)),
            band => band.map_err(|why| (why, Severity::Doubt)),
        };
        let age_band = match age_band {
            Ok(band) => band,
            Err((why, severity)) => {
                self.exclude(names, sims, why, severity);
                return;
            }
        };
        let (before, ordinals) = self.loaded_as(names, sims, &known);
        // An unknown account has a number that somebody else had, and no date says since when.
        let register = self.customers.register;
        let is_moved = phone.account != phone.subscriber
            && apart(names, sims).all(|it| register.find(it).is_empty());
        let mark =
            if sims.iter().all(|it| it.mark == phone.mark) { phone.mark } else { Mark::MIXED };
        match before {
            None => self.people.marks.push(mark),
            Some(person) => {
                let unmarked = mark == Mark::MIXED || is_moved || ordinals.len() > 1;
                let is_other = self.limits.holders.mark(person).map_or(unmarked, |it| it != mark);
                self.people.mixed.extend(is_other.then_some(person));
                if !(is_other && self.customers.excluded.changed_hands.contains(person)) {
                    self.people.changes.verdicts.confirmed.insert(person);
                }
            }
        }
        let changes = &mut self.people.changes;
        let position = changes.fresh.len();
        changes.verdicts.displaced.extend(ordinals.iter().filter(|it| Some(**it) != before));
        let attributes = phone.attributes.with(Dimension::AgeBand, age_band);
        match before {
            Some(ordinal) => changes.told.push((ordinal, attributes, is_moved)),
            None => changes.fresh.push((*name, attributes)),
        }
        let point = |consent| match before {
            Some(ordinal) => Target::Known(Status::person(ordinal, consent)),
            None => Target::Fresh { position, consent },
        };
        let of_sims = sims.iter().map(|it| (it.subscriber, it.tenure, point(it.consent)));
        changes.targets.extend(of_sims);
        changes.targets.extend(apart(names, sims).map(|it| (it, ALWAYS, point(false))));
        let near = match before {
            Some(ordinal) => Target::Known(Status::beside(ordinal)),
            None => Target::Beside { position },
        };
        changes.targets.extend(beside.iter().map(|it| (it.0, it.1, near)));
    }

    /// The person whom SIMs join, and all to whom they led until now.
    ///
    /// An objection outweighs all. Otherwise an account keeps its person, so that the right list parts two people again
    /// whom a wrong one joined.
    fn loaded_as(
        &self,
        names: &[u128],
        sims: &[&Sim],
        known: &[Status],
    ) -> (Option<u32>, Vec<u32>) {
        let Customers { register, excluded, .. } = self.customers;
        let old_numbers =
            sims.iter().filter(|sim| sim.tenure.0 == ALWAYS.0).map(|sim| sim.subscriber);
        let former =
            apart(names, sims).chain(old_numbers).flat_map(|name| register.last_holders(name));
        let mut persons: Vec<u32> =
            known.iter().filter_map(|status| status.ordinal()).chain(former).collect();
        persons.retain(|person| !excluded.children.contains(*person));
        persons.sort_unstable();
        persons.dedup();
        let of_account = apart(names, sims).flat_map(|name| register.find(name));
        let of_account: Vec<u32> = of_account.filter_map(|(_, status)| status.ordinal()).collect();
        let rank =
            |person: &u32| (!excluded.objected.contains(*person), !of_account.contains(person));
        // A number that moves to a new account takes its person along, unless the old account goes on.
        let has_account = sims.iter().all(|sim| sim.holder && sim.account != sim.subscriber);
        let is_free = |person: &u32| {
            excluded.objected.contains(*person)
                || of_account.contains(person)
                || !(has_account && self.limits.with_account.contains(*person))
        };
        (persons.iter().copied().filter(is_free).min_by_key(rank), persons)
    }

    /// Leaves SIMs out, and returns the status of those whose rows are not stored.
    fn exclude(
        &mut self,
        names: &[u128],
        sims: &[&Sim],
        why: &'static str,
        severity: Severity,
    ) -> Status {
        *self.people.out.entry(why).or_default() += u64::try_from(sims.len()).unwrap_or_default();
        let known = self.known(names, sims);
        let persons = known.iter().filter_map(|it| it.ordinal());
        let was_person = persons.clone().count() > 0;
        let objects =
            known.iter().any(|it| it.objected()) || was_person && sims.iter().any(|it| it.opt_out);
        let severity = if objects { Severity::Objection } else { severity };
        let changes = &mut self.people.changes;
        match severity {
            Severity::Objection => changes.excluded.extend(persons),
            Severity::Child => changes.verdicts.children.extend(persons),
            Severity::Doubt => changes.verdicts.suspended.extend(persons),
            Severity::NumberOnly => changes.verdicts.displaced.extend(persons),
        }
        let status = match severity {
            Severity::Objection => Status::OUT,
            Severity::Child if was_person || known.contains(&Status::GONE) => Status::GONE,
            _ => Status::EXCLUDED,
        };
        if severity != Severity::Doubt || !was_person {
            changes
                .targets
                .extend(apart(names, sims).map(|it| (it, ALWAYS, Target::Known(status))));
        }
        for sim in sims {
            let kept = (severity == Severity::Doubt).then(|| self.as_loaded(sim)).flatten();
            self.point(sim, kept.unwrap_or(status));
        }
        status
    }

    /// The status under which a SIM's rows go on being stored for the person who has them.
    fn as_loaded(&self, sim: &Sim) -> Option<Status> {
        let person = self.known(&[], &[sim]).iter().rev().find_map(|status| status.ordinal())?;
        Some(Status::person(person, sim.consent))
    }

    fn point(&mut self, sim: &Sim, status: Status) {
        self.people.changes.targets.push((sim.subscriber, sim.tenure, Target::Known(status)));
    }

    /// What a SIM of an overtaken list adds to the newer one, apart from the consent of its days: an objection, a
    /// number that the newer list lacks, or the days before its first contract there.
    fn beyond_newer_list(&mut self, sim: &Sim) -> Option<Sim> {
        let register = self.customers.register;
        let known = register.find(sim.subscriber);
        if known.iter().all(|(_, status)| *status == Status::FORETOLD) {
            let is_left_out =
                |(_, status): &Holding| [Status::EXCLUDED, Status::GONE].contains(status);
            if sim.holder && !sim.opt_out && register.find(sim.account).iter().any(is_left_out) {
                self.exclude(&[], &[sim], "excluded_before", Severity::NumberOnly);
                return None;
            }
            return Some(*sim);
        }
        if sim.opt_out {
            return (!self.customers.is_out(sim)).then_some(*sim);
        }
        if let Some(status) = self.as_loaded(sim) {
            self.point(sim, status);
        }
        let first =
            known.iter().filter_map(|&((from, to), _)| (from <= to).then_some(from)).min()?;
        let (from, to) = sim.tenure;
        (first > from.max(FIRST_DAY)).then(|| Sim { tenure: (from, to.min(first - 1)), ..*sim })
    }

    /// Everybody whom a person's pseudonyms referred to until now. A number whose contract began inside the period or
    /// the one before may have been somebody else's.
    fn known(&self, names: &[u128], sims: &[&Sim]) -> Vec<Status> {
        let register = self.customers.register;
        let of_names = apart(names, sims).flat_map(|it| register.find(it)).map(|it| it.1);
        let of_sims = sims.iter().flat_map(|sim| {
            let statuses = register.find(sim.subscriber).into_iter();
            statuses.filter(|it| {
                let same = sim.tenure.0 == ALWAYS.0 || it.0 == sim.tenure || it.1.objected();
                same && overlap(it.0, sim.tenure)
            })
        });
        of_names.chain(of_sims.map(|it| it.1)).collect()
    }
}

/// Whether an account is only the number once more, which the next holder gets too.
fn is_number(account: &SubscriberId<'_>, id: &SubscriberId<'_>) -> bool {
    let [account, id] = [account.as_bytes(), id.as_bytes()]
        .map(|it| it.iter().skip_while(|it| **it == b'0').map(u8::to_ascii_lowercase));
    account.eq(id)
}

/// Names of a person that are not the SIMs' own.
fn apart<'it>(names: &'it [u128], sims: &'it [&Sim]) -> impl Iterator<Item = u128> + 'it {
    names.iter().copied().filter(|name| sims.iter().all(|it| it.subscriber != *name))
}
