//! The three sources of people: who objects, who is a customer, whose rows are there.

use std::collections::{BTreeMap, BTreeSet};

use arrow::array::UInt32Array;
use jiff::Timestamp;
use jiff::civil::Date;
use roaring::{RoaringBitmap, RoaringTreemap};

use super::Load;
use super::imsi_spellings::{OtherSpelling, PrefixedIds};
use crate::checks::objection_matches::Listed;
use crate::mapping::Mapping;
use crate::people::customer_corrections::Corrections;
use crate::people::customer_row::CustomerRow;
use crate::people::customers::{
    Customers, Exclusions, Folded, Joined, Limits, Refused, Sim, fold_contracts,
};
use crate::people::holders::{EVERY_DAY, Holders, NewHolders};
use crate::people::permissions::Renewals;
use crate::people::register::Status;
use crate::people::roster::{Authority, Changes, Target};
use crate::people::spill::{PARTITIONS, SpillPartitions};
use crate::places::postcodes::Postcodes;
use crate::readers::rows::{Chunk, flag_of, text_of, value_of};
use crate::readers::tally::Tally;
use crate::record::calendar::ALWAYS;
use crate::record::calendar::DaySet;
use crate::record::fields::{events, opt_out, web};
use crate::record::network_codes::country_of;
use crate::record::rejection::Reason;
use crate::record::schema::Class;
use crate::removal::exclusions::MonthObjections;
use crate::reports::load_report::IngestReport;
use crate::sources::discovery::SourceFile;
use error::Result;
use vault::exclusions::month_number;
use vault::list_history::Effect;
use vault::people::Attributes;
use vault::table;

/// 20 customers under 18 are not a coincidence if they are a quarter of all.
const YOUNG: u64 = 20;

/// The warning for a record of `of` customers in which so many are children that their dates may be misread.
fn too_young(out: &Exclusions, of: u64) -> Option<String> {
    let young = out.get("under_18").filter(|it| **it >= YOUNG && 4 * *it > of)?;
    Some(format!(
        "customers: {young} of {of} are under 18 and were excluded; check that dates of birth are read correctly (`date`), with \
         years such as 1986 or 86"
    ))
}

/// A line of a list of objections.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct ListedId {
    pseudonym: u128,
    /// Whether the objection is final, and not part of a mass change that an officer has yet to confirm or has rejected.
    is_settled: bool,
}

/// Takes refused rows back from the tallies of their files, each of which comes with the number of rows before it.
fn count_refused(refused: Refused, read: &mut [(&SourceFile, u64, Tally)]) {
    for (reason, rows) in refused {
        let mut rows = rows.into_iter().peekable();
        let ends: Vec<u64> = read.iter().skip(1).map(|it| it.1).chain([u64::MAX]).collect();
        for ((_, before, tally), end) in read.iter_mut().zip(ends) {
            let own = std::iter::from_fn(|| rows.next_if(|it| *it <= end));
            tally.refuse(reason, &own.map(|it| it - *before).collect());
        }
    }
}

impl<'door> Load<'door> {
    /// Checks the lists of objections, and makes them hold in a month that had nobody when they were taken.
    pub(super) fn objections<'file>(
        &mut self,
        files: impl Iterator<Item = &'file SourceFile>,
    ) -> Result<()> {
        for file in files {
            let (ids, tally) = self.objectors_of(file)?;
            self.book.add(file, tally);
            // Rows that are read again are a few of a list that was already checked.
            let is_list = file.only.is_none();
            if is_list {
                self.listed.is_there = true;
                self.record.lists += 1;
                self.listed.place = file.path.display().to_string();
            }
            let mut changes = Changes::default();
            for ListedId { pseudonym: id, is_settled } in ids {
                let known = self.people.register.find(id);
                let is_known = known.iter().any(|it| it.1 != Status::FORETOLD);
                if is_list {
                    self.listed.add(id, is_known);
                }
                if !is_settled {
                    continue;
                }
                changes.excluded.extend(known.iter().filter_map(|it| it.1.holder()));
                let status = if is_known { Status::OUT } else { Status::FORETOLD };
                changes.targets.push((id, ALWAYS, Target::Known(status)));
            }
            let persons = changes.excluded.iter().copied().collect();
            MonthObjections::of(&mut self.permissions.record, self.period)
                .note_names_of(&persons, &self.people.register);
            self.people.apply(changes, &mut self.record)?;
        }
        if self.listed.is_there {
            self.note_list();
        }
        // Lists that came before any customer are checked with the first ones.
        if self.record.persons == 0 {
            if self.listed.place.is_empty() {
                "the lists of earlier batches".clone_into(&mut self.listed.place);
            }
            for id in self.people.register.foretold() {
                self.listed.add(id, false);
            }
        }
        self.listed.settle();
        if self.record.persons == 0 {
            // The month may have got objections while it had only a key, or before a restore took it away.
            let earlier = MonthObjections::of(&mut self.permissions.record, self.period)
                .lacking_in(&self.people.register, &self.people.excluded);
            self.people.apply(earlier, &mut self.record)?;
        }
        Ok(())
    }

    /// Records that the month has a list, and how many numbers its lists have together.
    fn note_list(&mut self) {
        let (record, month) = (&mut self.permissions.record, Some(month_number(self.period)));
        record.newest_list = record.newest_list.max(month);
        let objectors = record.settled.objectors.values();
        let listed = objectors.filter(|objector| !objector.is_account && objector.on_list == month);
        self.record.objected =
            self.record.objected.max(u64::try_from(listed.count()).unwrap_or_default());
    }

    /// The pseudonyms on a list of objections.
    fn objectors_of(&mut self, file: &SourceFile) -> Result<(Vec<ListedId>, Tally)> {
        let (mut ids, mut round) = (Vec::new(), BTreeMap::new());
        let is_list = file.only.is_none();
        let mut tally = self.read("objections", file, |load, chunk, tally| {
            for (row, number) in chunk.numbered() {
                // A list may keep people who withdrew their objection; a row without that flag is an objection.
                let id = if flag_of(chunk.flag(opt_out::OPT_OUT), row) == Some(false) {
                    Err(Reason::NoObjection)
                } else {
                    load.ids.read(text_of(chunk.text(opt_out::SUBSCRIBER_ID), row))
                };
                if let Some(id) = tally.add(number, id) {
                    let pseudonym = load.pseudonymiser.subscriber(&id);
                    if is_list {
                        load.listed.written(pseudonym, &id, number, &load.ids);
                        if !load.ids.is_whole_number(&id) {
                            for other in id.variants() {
                                let other = load.pseudonymiser.subscriber(&other);
                                let known = load.people.register.find(other);
                                let is_known = known.iter().any(|it| it.1 != Status::FORETOLD);
                                load.listed.may_be(other, pseudonym, is_known);
                            }
                        }
                    }
                    let listed =
                        ListedId { pseudonym, is_settled: load.permissions.is_settled(&id) };
                    if id.is_round() {
                        round.entry(listed).or_insert_with(RoaringTreemap::new).insert(number);
                    } else {
                        ids.push(listed);
                    }
                }
            }
            Ok(())
        })?;
        for (id, rows) in round {
            if rows.len() > 1 {
                // A spreadsheet made one number of several.
                tally.refuse(Reason::RoundedId, &rows);
            } else {
                ids.push(id);
            }
        }
        Ok((ids, tally))
    }

    /// The customer record: partitioned by subscriber, so that nobody is there twice, then by account, so that the
    /// SIMs of a person are together.
    pub(super) fn customers<'file>(
        &mut self,
        files: impl Iterator<Item = &'file SourceFile>,
        postcodes: &Postcodes,
        report: &mut IngestReport,
    ) -> Result<()> {
        // At most two sets of partitions are filled at a time, and a smaller one.
        let memory = self.instance.config.memory / 8;
        let spill = self.batch.spill_dir();
        let mut by_subscriber = SpillPartitions::new(&spill, "subscribers", memory);
        let (mut read, mut rows_before, mut objecting) = (Vec::new(), 0, Vec::new());
        // The newest row about somebody counts.
        let mut files: Vec<&SourceFile> = files.collect();
        files.sort_by_key(|it| it.written());
        let (mut renewals, mut unanswered) = (Renewals::default(), Vec::new());
        for file in files {
            let (own, mut rows) = ((rows_before, &*file.mapping), 0);
            let tally = self.read("customers", file, |load, chunk, tally| {
                rows = chunk.first_row + u64::try_from(chunk.rows).unwrap_or_default();
                load.meet_customers(chunk, &file.mapping, &mut renewals);
                let reader = Customers {
                    written: file.modified.as_microsecond(),
                    ..load.customer_reader(postcodes)
                };
                unanswered.extend(reader.unanswered(chunk));
                let taken = reader.take(chunk, own, tally, &mut by_subscriber);
                taken.map(|it| objecting.extend(it))
            })?;
            read.push((file, rows_before, tally));
            rows_before += rows;
        }
        let Some(&(first, ..)) = read.first() else { return Ok(()) };
        objecting.append(&mut renewals.accounts);
        self.leave_out(objecting)?;
        let sims_max = usize::from(first.mapping.accounts.max_sims);
        let (mut by_account, mut joined) =
            (SpillPartitions::new(&spill, "accounts", memory), Joined::default());
        let with_account =
            self.group_by_account(by_subscriber, sims_max, &mut by_account, &mut joined)?;
        let names = self.people.register.names_of(self.record.persons);
        let (holders, mut marks) = self.holders()?;
        let standing = self.lists.customers;
        let is_overtaken = standing.is_overtaken;
        let (limits, mut mixed) = (
            Limits {
                others: joined.others(),
                sims_max,
                names,
                holders,
                with_account,
                is_overtaken,
            },
            Vec::new(),
        );
        let people_before = self.record.people.len();
        let mut arrivals = self.people.arrivals(&self.record, memory);
        let (mut out, mut refused, mut further_sims) = (Exclusions::new(), Refused::new(), 0);
        for partition in 0..PARTITIONS {
            let mut sims = Vec::new();
            for sim in by_account.take(partition)? {
                // The account that names a person is the greatest: in this partition, or in a later one.
                let name = if sim.holder { joined.name(sim.account) } else { sim.account };
                let sim = Sim { account: name, ..sim };
                if SpillPartitions::<Sim>::of(name) == partition {
                    sims.push(sim);
                } else {
                    by_account.put(name, sim)?;
                }
            }
            let people = self.customer_reader(postcodes).fold(sims, &limits);
            marks.mark(&arrivals.add(people.changes)?, &people.marks, &self.pseudonymiser)?;
            mixed.extend(people.mixed);
            further_sims += people.further_sims;
            for (why, sims) in people.out {
                *out.entry(why).or_default() += sims;
            }
            for (of, rows) in people.refused {
                *refused.entry(of).or_default() |= rows;
            }
        }
        count_refused(refused, &mut read);
        let as_of = read.iter().map(|it| it.0.written()).max();
        let mut rows = Tally::default();
        for (file, _, tally) in read {
            rows.count_in(&tally);
            self.book.add(file, tally);
        }
        report.warnings.extend(too_young(&out, rows.kept));
        let named = arrivals.known_persons();
        self.note_extent(named.len(), &rows, &out, further_sims)?;
        report.sims_excluded = out;
        let authority = Authority { days: standing.governed, is_overtaken };
        let told = self.people.take_in(arrivals, authority, &mut self.record)?;
        self.people.excluded.suspended.extend(unanswered.into_iter().filter(|_| !is_overtaken));
        self.permissions.renew(renewals, &self.people.register);
        self.check_customer_ids_last(first, &named, report)?;
        self.note_doubts(marks, &limits.holders, mixed)?;
        self.revise_people(told, people_before, as_of, report)
    }

    /// Folds the rows of each subscriber into one, and partitions them by account. Returns the known people whose
    /// account has a holder who may be counted.
    fn group_by_account(
        &mut self,
        mut by_subscriber: SpillPartitions<Sim>,
        sims_max: usize,
        by_account: &mut SpillPartitions<Sim>,
        joined: &mut Joined,
    ) -> Result<RoaringBitmap> {
        let mut with_account = RoaringBitmap::new();
        for partition in 0..PARTITIONS {
            let days = &*self.calendar;
            let (sims, folded) =
                fold_contracts(by_subscriber.take(partition)?, (sims_max, days), joined);
            let Folded { duplicates, superseded, two_accounts } = folded;
            self.book.take_back(Class::Customers, Reason::Duplicate, duplicates);
            self.book.take_back(Class::Customers, Reason::Superseded, superseded);
            self.book.take_back(Class::Customers, Reason::TwoAccounts, two_accounts);
            for sim in sims {
                self.listed.meet(sim.subscriber);
                if sim.holder && sim.account != sim.subscriber && sim.exclusion().is_none() {
                    let holders = self.people.register.find(sim.account);
                    with_account.extend(holders.iter().filter_map(|(_, status)| status.ordinal()));
                }
                by_account.put(sim.account, sim)?;
            }
        }
        Ok(with_account)
    }

    /// Looks the rows of a customer file up in the record of people.
    fn meet_customers(&mut self, chunk: &Chunk, mapping: &Mapping, renewals: &mut Renewals) {
        let record = &self.permissions.record;
        if !record.has_lasting_names() && record.other_names.is_empty() {
            return;
        }
        let rows = chunk.numbered().map(|(row, _)| row).chain(chunk.refused());
        for row in rows.filter_map(|row| CustomerRow::read(chunk, row, &self.ids, mapping)) {
            self.permissions.meet(&row, self.period, renewals);
        }
    }

    /// Applies what a list that was written `as_of` says of the people in the first `tables`, and weighs its changes.
    fn revise_people(
        &mut self,
        told: Corrections,
        tables: usize,
        as_of: Option<Timestamp>,
        report: &mut IngestReport,
    ) -> Result<()> {
        let standing = self.lists.customers;
        report.older_record = if standing.dating.is_some() {
            standing.is_older
        } else {
            as_of < self.record.customers_as_of
        };
        let mut contradicted = 0;
        if !report.older_record {
            self.record.customers_as_of = as_of;
            contradicted = self.correct_people(told, tables, report)?;
        }
        self.weigh_customers(contradicted, report);
        self.outdate_by_customers();
        Ok(())
    }

    /// Records whether the newest list is whole: whether it names nine in ten of the people who were counted.
    fn note_extent(
        &mut self,
        named: u64,
        rows: &Tally,
        out: &Exclusions,
        further_sims: u64,
    ) -> Result<()> {
        if self.lists.customers.is_overtaken {
            return Ok(());
        }
        let counted =
            u64::from(self.record.customers()).saturating_sub(self.people.excluded.all().len());
        if 10 * named < 9 * counted {
            self.lists.note_effect(Class::Customers, Effect::Part);
            return Ok(());
        }
        self.weigh_gaps(rows, out, further_sims)
    }

    /// Gives the people of the first `tables` their new attributes; returns how many lose a known value.
    fn correct_people(
        &mut self,
        told: Corrections,
        tables: usize,
        report: &mut IngestReport,
    ) -> Result<u64> {
        let name = self.record.batches.len().to_string();
        let corrected =
            told.correct(&mut self.record.people[..tables], (self.vault, self.batch, &name))?;
        report.people.corrected = u32::try_from(corrected.people).unwrap_or(u32::MAX);
        if !corrected.replaced.is_empty() {
            report.warnings.push(format!(
                "customers: {} numbers now have another account and a holder of another gender or age, so they \
                 changed hands on an unknown day. Nobody is counted with these numbers this month; map \
                 start_date, so that each holder is counted on their own days",
                corrected.replaced.len()
            ));
            self.people.excluded.changed_hands.extend(&corrected.replaced);
            self.people.excluded.suspended.extend(corrected.replaced);
        }
        Ok(corrected.contradicted)
    }

    /// What is known of the holders, and the writer of what this batch adds.
    fn holders(&self) -> Result<(Holders, NewHolders<'door>)> {
        let tables = self.vault.tables(&self.record.holders)?;
        let stem = format!("{}/holders-{}", self.period, tables.len());
        let known = Holders::read(&tables, self.record.persons, &self.pseudonymiser)?;
        Ok((known, NewHolders::new(self.batch, stem, self.keys.clone())))
    }

    /// Records whose rows may be somebody else's: all of the `mixed` persons, and those of days that a number has left.
    fn note_doubts(
        &mut self,
        mut new: NewHolders<'_>,
        known: &Holders,
        mixed: Vec<u32>,
    ) -> Result<()> {
        let mut doubts = self.people.moved.left.clone();
        doubts.extend(mixed.into_iter().map(|it| (it, EVERY_DAY)));
        // Nothing is stored again about somebody who was erased, and has lost the mark with the rows.
        doubts.retain(|person, _| {
            !self.people.excluded.contains(*person) || known.mark(*person).is_some()
        });
        let is_new = |(person, days): &(u32, DaySet)| days & !known.doubt(*person) != 0;
        new.doubt(doubts.into_iter().filter(is_new))?;
        self.record.holders.extend(new.finish()?);
        Ok(())
    }

    /// Excludes the people with these numbers and accounts for the month.
    fn leave_out(&mut self, names: Vec<u128>) -> Result<()> {
        if names.is_empty() {
            return Ok(());
        }
        let mut changes = Changes::default();
        for name in names {
            self.listed.meet(name);
            let known = self.people.register.find(name);
            changes.excluded.extend(known.iter().filter_map(|it| it.1.holder()));
            changes.targets.push((name, ALWAYS, Target::Known(Status::OUT)));
        }
        self.people.apply(changes, &mut self.record)
    }

    /// What a record corrects that loaded days do not show until they are read again.
    ///
    /// # Errors
    /// `F10` when a table of a day is damaged.
    pub(super) fn moved(&self) -> Result<Vec<String>> {
        let mut left = self.people.moved.left.clone();
        left.retain(|person, _| !self.people.excluded.contains(*person));
        let wanted = left.values().fold(0, |all, days| all | days);
        let (mut persons, mut days) = (BTreeSet::<u32>::new(), BTreeSet::new());
        for (number, date) in self.calendar.days().filter(|it| wanted >> it.0 & 1 == 1) {
            let tables = [&self.record.presence.days, &self.record.visit.days];
            for stored in tables.iter().filter_map(|it| it.get(&date.to_string())) {
                let path = self.vault.table(stored)?;
                table::read(&path, |batch| {
                    let column: &UInt32Array = table::column(batch, 0, &path)?;
                    // Rows are sorted by person.
                    for own in column.values().chunk_by(|one, other| one == other) {
                        let person = own
                            .first()
                            .filter(|it| left.get(it).is_some_and(|it| it >> number & 1 == 1));
                        persons.extend(person);
                        days.extend(person.map(|_| date));
                    }
                    Ok(())
                })?;
            }
        }
        let remedy = |days: &BTreeSet<Date>| {
            let [first, last] =
                [days.first(), days.last()].map(|it| it.map_or_else(String::new, Date::to_string));
            let range = if first == last { first } else { format!("{first}..{last}") };
            format!(
                "these days are read again; if their files have moved: quorate ingest --replace {range} SOURCE"
            )
        };
        let mut told = Vec::new();
        if !persons.is_empty() {
            told.push(format!(
                "customers: {} people have rows on loaded days when, according to this record, one of their numbers \
                 belonged to somebody else or to nobody; the rows count for them until {}",
                persons.len(),
                remedy(&days)
            ));
        }
        let came = self.calendar.days().filter(|it| self.people.moved.came >> it.0 & 1 == 1);
        let came: BTreeSet<Date> = came.map(|it| it.1).collect();
        if !came.is_empty() {
            told.push(format!(
                "customers: {} numbers and accounts were excluded when earlier days were loaded, but now belong to people who \
                 are counted; their rows for these days are missing until {}",
                self.people.moved.numbers,
                remedy(&came)
            ));
        }
        Ok(told)
    }

    fn customer_reader<'load>(&'load self, postcodes: &'load Postcodes) -> Customers<'load> {
        Customers {
            ids: &self.ids,
            pseudonymiser: &self.pseudonymiser,
            register: &self.people.register,
            excluded: &self.people.excluded,
            postcodes,
            permissions: self.permissions,
            written: i64::MAX,
            period: self.period,
            calendar: &self.calendar,
        }
    }

    /// Every id is a person where a mapping says so, except for visitors from abroad; such rows are read twice.
    pub(super) fn people_of_rows<'file>(
        &mut self,
        files: impl Iterator<Item = &'file SourceFile>,
    ) -> Result<()> {
        let (mut names, mut objected): (Vec<u128>, Vec<u128>) = (Vec::new(), Vec::new());
        let (mut distinct, mut prefixed) = (0, PrefixedIds::default());
        for file in files.filter(|it| it.mapping.people_from_rows) {
            let of_events = file.mapping.class == Class::Events;
            let id_field = if of_events { events::SUBSCRIBER_ID } else { web::SUBSCRIBER_ID };
            let home = &file.mapping.home_mcc;
            self.read("people", file, |load, chunk, _| {
                let abroad = |row: usize| {
                    let mcc = of_events
                        .then(|| value_of(chunk.integer(events::MCC), row))
                        .flatten()
                        .map(country_of);
                    mcc.is_some_and(|it| !home.contains(&it))
                };
                let rows = chunk.numbered().filter(|it| !abroad(it.0));
                let ids = rows
                    .filter_map(|(row, _)| load.ids.read(text_of(chunk.text(id_field), row)).ok());
                for id in ids {
                    let name = load.pseudonymiser.subscriber(&id);
                    match load.people.register.find(name).first() {
                        None if !load.permissions.objects(&id) => {
                            match load.other_spelling(&id, file, &mut prefixed)? {
                                OtherSpelling::Unknown => names.push(name),
                                OtherSpelling::Listed(other) => objected.extend([name, other]),
                                OtherSpelling::Objects => {}
                            }
                        }
                        Some((_, Status::FORETOLD)) => objected.push(name),
                        _ => {}
                    }
                }
                // Sorting only when the list has doubled keeps it at twice the people.
                if names.len() > 2 * distinct + chunk.rows {
                    names.sort_unstable();
                    names.dedup();
                    distinct = names.len();
                }
                Ok(())
            })?;
        }
        for list in [&mut names, &mut objected] {
            list.sort_unstable();
            list.dedup();
        }
        prefixed.check(names.iter().copied())?;
        let target = |(position, name): (usize, &u128)| {
            (*name, ALWAYS, Target::Fresh { position, consent: false })
        };
        let mut changes = Changes {
            targets: names.iter().enumerate().map(target).collect(),
            fresh: names.iter().map(|it| (*it, Attributes::UNKNOWN)).collect(),
            ..Changes::default()
        };
        for name in objected {
            self.listed.meet(name);
            changes.targets.push((name, ALWAYS, Target::Known(Status::OUT)));
        }
        self.people.apply(changes, &mut self.record)
    }

    /// Checks the lists of objections against everybody who is known now; the check is deferred while nobody is.
    pub(super) fn check_objections(
        &mut self,
        files: &[SourceFile],
        report: &mut IngestReport,
    ) -> Result<()> {
        let before = self.vault.record(self.period.before()?);
        let has_rows = files.iter().any(|it| it.mapping.class.is_of_days());
        let is_missing = before.lists > 0 && self.record.lists == 0;
        if has_rows && is_missing && self.instance.config.objections_kept_min > 0.0 {
            return Err(Listed::missing(self.period));
        }
        if self.record.objections_known.is_none() {
            // Lists of changes alone are short, and those of a month together are not.
            let all = before.objections_known.map_or(0, |it| it.of).max(before.objected);
            self.listed.check_length(all, self.instance.config.objections_kept_min)?;
        }
        if self.record.persons == 0 {
            return self.listed.check_spelling();
        }
        report.objections_known = self.listed.known();
        report.warnings.extend(self.listed.unknown());
        self.record.objections_known = report.objections_known.or(self.record.objections_known);
        self.listed.check(self.instance.config.unknown_objections_max)
    }
}
