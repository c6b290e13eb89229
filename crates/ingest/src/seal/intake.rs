//! Converts a row of events or web records to a sortable number, or gives the reason for rejecting it.
//!
//! The raw id is read and turned into a pseudonym in [`Intake::pack`], and goes no further; what remains is a day, a person's
//! ordinal, a second, and a place or a site.

use std::collections::BTreeMap;
use std::sync::Arc;

use arrow::array::{Int64Array, StringArray};
use reference::SiteList;
use roaring::RoaringBitmap;
use serde::{Deserialize, Serialize};

use crate::mapping::Mapping;
use crate::people::pseudonym::Pseudonymiser;
use crate::people::recent_ids::{Identity, RecentIds};
use crate::people::register::{Register, Status};
use crate::places::cells::{COARSE, Cells, FirstDeployment};
use crate::places::countries::Countries;
use crate::places::mast_stand_ins::{ELSEWHERE, StandIns};
use crate::readers::rows::{Chunk, text_of, value_of, without_nought};
use crate::readers::tally::Tally;
use crate::readers::unlocated_cells::Event;
use crate::record::calendar::{Calendar, DaySet, Moment};
use crate::record::fields::{events, web};
use crate::record::network_codes::country_of;
use crate::record::rejection::Reason;
use crate::record::schema::Class;
use crate::record::sort_key::{FIRST_DAY, Key, Row, TAGS_MAX, lasted};
use crate::record::subscriber_id::IdReader;
use crate::sources::discovery::SourceFile;
use crate::web::call::Call;
use crate::web::site_lookup::{Hosts, SiteFinder};
use vault::stay::{ABROAD, OUTSIDE};
use vault::visit::Records;

const DAY_MS: i64 = 86_400_000;
const HOUR_MS: i64 = 3_600_000;

/// Everything that rows are checked against.
#[derive(Serialize, Deserialize)]
pub struct Intake {
    /// Reads ids.
    pub ids: IdReader,
    /// Makes pseudonyms.
    pub pseudonymiser: Pseudonymiser,
    /// The people whom they refer to.
    pub register: Register,
    /// Persons whose rows are deleted: nothing more of them is stored, whichever SIM it comes from.
    pub excluded: RoaringBitmap,
    /// The days on which a person's rows that need consent are not stored, since it was withdrawn later.
    pub void_days: BTreeMap<u32, DaySet>,
    /// The days whose own customer list was set aside.
    pub days_without_list: DaySet,
    /// Persons who are visitors from abroad: only their stays are stored.
    pub guests: RoaringBitmap,
    /// Days and hours of the period.
    pub calendar: Arc<Calendar>,
    /// Places of cells.
    pub cells: Cells,
    /// What gives events with positions their cells.
    pub stand_ins: Option<Arc<StandIns>>,
    /// Whether each of their deployments is shut for a sensitive place.
    pub shut: Vec<bool>,
    /// The public list of sites.
    #[serde(with = "crate::mapping::for_workers::sites")]
    pub sites: Arc<SiteList>,
    /// The rules for hosts, by the name of each web mapping that does not match exactly.
    pub hosts: BTreeMap<String, Hosts>,
    /// The countries that are known.
    pub countries: Countries,
    /// What is sealed of presence.
    pub presence: SealedSet,
    /// What is sealed of visits.
    pub visit: SealedSet,
}

/// Which days of a table are sealed, in the period and in the one before.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct SealedSet {
    /// Those days.
    pub days: DaySet,
    /// Those whose rows this load replaces, when it does nothing else.
    pub replaced: Option<DaySet>,
    /// Those whose rows were replaced after the rows that are read again first arrived.
    pub gone: DaySet,
}

impl SealedSet {
    /// Whether a row of `day` may still be loaded: its day is open or replaced, or the row is replayed and its day is
    /// then sealed again. A row of the period before is late once its day is sealed there, and counts in no other
    /// month.
    fn admits(self, day: u8, file: &SourceFile) -> Result<(), Reason> {
        let is_in = |days: DaySet| days >> day & 1 == 1;
        if let Some(replaced) = self.replaced {
            return if is_in(replaced) { Ok(()) } else { Err(Reason::OtherDay) };
        }
        match (day >= FIRST_DAY, is_in(self.days)) {
            _ if file.only.is_some() && is_in(self.gone) => Err(Reason::ReplacedDay),
            (true, true) if file.only.is_none() => Err(Reason::LateRow),
            (true, _) => Ok(()),
            (false, true) if !file.in_period_before => Err(Reason::LateRow),
            (false, _) => Err(Self::beyond(file)),
        }
    }

    /// Why a row outside the period is rejected: a file that is read for a few hours of the period also has rows of the
    /// other month.
    const fn beyond(file: &SourceFile) -> Reason {
        if file.is_of_other_month { Reason::OtherDay } else { Reason::OutsidePeriod }
    }
}

impl Intake {
    /// Adds a chunk of a file to `packed`. A web record that is no visit is counted among the dropped; it is still
    /// sorted, for its burst and for the visibility rate.
    pub fn pack(
        &self,
        chunk: &Chunk,
        file: &SourceFile,
        (recent, finder): (&mut RecentIds, &mut SiteFinder<'_>),
        tally: &mut Tally,
        packed: &mut Vec<Row>,
    ) {
        let columns = Columns::of(chunk, &file.mapping);
        let sealed = if file.mapping.class == Class::Web { self.visit } else { self.presence };
        let (mut lengths, mut by_day, mut span) = ([0_u64; 33], [0_u64; 64], (i64::MAX, i64::MIN));
        let mut rows = Vec::with_capacity(arrow::array::Array::len(columns.ids));
        rows.extend(chunk.numbered());
        // Each lookup has its own loop, so that the processor fetches the memory of several rows at once.
        let ids: Vec<&str> =
            rows.iter().map(|(row, _)| text_of(columns.ids, *row).unwrap_or_default()).collect();
        let pseudonym_of = |id: &str| {
            let id = self.ids.read(Some(id).filter(|it| !it.is_empty()))?;
            Ok(self.pseudonymiser.subscriber(&id))
        };
        let identities = recent.identify(&ids, pseudonym_of, &self.register);
        let deployment = |&(row, _): &(usize, u64)| {
            let cell = text_of(columns.names, row).filter(|_| file.mapping.class != Class::Web);
            cell.map_or_default(|it| self.cells.first_deployment(without_nought(it)))
        };
        let deployments: Vec<FirstDeployment> = rows.iter().map(deployment).collect();
        for ((&(row, number), known), first) in rows.iter().zip(&identities).zip(deployments) {
            let (outcome, visitor) = match file.mapping.class {
                Class::Web => (self.hit(columns, row, known, file, (finder, packed)), None),
                _ => {
                    (self.event(columns, row, (known, first), file), value_of(columns.numbers, row))
                }
            };
            // An event outside the geography counts among the dropped; only that the person was away is stored.
            let outcome = match outcome {
                Ok((key, OUTSIDE)) if file.mapping.class != Class::Web => {
                    packed.push(Row { key: key.pack(), beside: OUTSIDE, activity: 0 });
                    Err(Reason::Elsewhere)
                }
                outcome => outcome,
            };
            let is_home = |it| file.mapping.home_mcc.contains(&country_of(it));
            tally.at_home += u64::from(visitor.is_some_and(is_home));
            if let (Err(Reason::VisitorFromAbroad), Some(mcc)) = (&outcome, visitor) {
                tally.add_visitor(mcc);
            }
            if let Err(reason) = outcome
                && Reason::PLACELESS.contains(&reason)
            {
                self.miss(columns, (row, number), known, reason, tally);
            }
            if let Err(reason) = outcome
                && let Some(moment) =
                    value_of(columns.instants, row).and_then(|it| self.calendar.locate(it))
            {
                if sealed.admits(moment.day, file).is_ok() {
                    tally.lost.add(moment.day, reason);
                } else if let (Reason::LateRow, Some(person)) =
                    (reason, known.status.and_then(Status::ordinal))
                {
                    tally.late.entry(moment.day).or_default().add(person);
                }
            }
            if let Some((key, beside)) = tally.add(number, outcome) {
                by_day[usize::from(key.day & 63)] += 1;
                let at = value_of(columns.instants, row).unwrap_or_default();
                span = (span.0.min(at), span.1.max(at));
                let hour = usize::try_from(at.rem_euclid(DAY_MS) / HOUR_MS).unwrap_or_default();
                tally.by_hour[hour] += 1;
                tally.midnights += u64::from(key.second == 0 || at.rem_euclid(DAY_MS) == 0);
                if file.mapping.class == Class::Web {
                    let digits = lasted(beside).bit_width();
                    lengths[usize::try_from(digits).unwrap_or_default()] += 1;
                    tally.with_seconds += u64::from(key.second % 60 != 0);
                    continue;
                }
                let activity = columns
                    .used
                    .map_or(0, |it| Row::activity(text_of(it.0, row), value_of(it.1, row)));
                packed.push(Row { key: key.pack(), beside, activity });
            }
        }
        for (day, rows) in (0..).zip(by_day).filter(|it| it.1 > 0) {
            tally.add_day(day, rows);
        }
        if span.0 <= span.1 {
            tally.add_span(span);
        }
        for (digits, visits) in (0..).zip(lengths).filter(|it| it.1 > 0) {
            *tally.lasted.entry(digits).or_default() += visits;
        }
    }

    /// Adds a web record to `packed`, and returns it if it may belong to a visit.
    fn hit(
        &self,
        columns: Columns<'_>,
        row: usize,
        known: &Identity,
        file: &SourceFile,
        (finder, packed): (&mut SiteFinder<'_>, &mut Vec<Row>),
    ) -> Result<(Key, u32), Reason> {
        let admitted = self.admit(columns, row, known, file, self.visit);
        let admitted = admitted.map_err(|it| self.or_visitor(it, columns, row, file))?;
        let seconds = value_of(columns.numbers, row);
        let bytes = columns.bytes.and_then(|it| value_of(it, row));
        let (host, moment) = (finder.find(text_of(columns.names, row)), admitted.moment);
        let site = host.site.and_then(|site| {
            file.mapping.visits.qualify(moment.hour, seconds, bytes).map(|()| site)
        });
        let amount = |value: Option<i64>| {
            u32::try_from(value.unwrap_or_default().max(0)).unwrap_or(u32::MAX)
        };
        let is_dns = file.mapping.log == Some(crate::mapping::LogKind::Dns);
        let [lasted, bytes] = if is_dns { [0; 2] } else { [seconds, bytes].map(amount) };
        match (site, host.role) {
            // A wrong row may come again.
            (Err(reason), _) if reason.waits() => {}
            (_, Some(role)) => {
                let fraction =
                    value_of(columns.instants, row).map(|instant| instant.rem_euclid(1_000));
                let call = Call {
                    millisecond: 1_000 * moment.second + amount(fraction),
                    party: host.party,
                    role,
                    bytes,
                    log: file.mapping.log,
                    lasted,
                    qualifies: site.is_ok(),
                };
                packed.push(call.pack(moment.day, admitted.person));
            }
            (Ok(site), None) => packed.push(admitted.key(site).row_of_hit(lasted)),
            (Err(Reason::SensitiveSite), None) => {}
            (Err(reason), None) => {
                let number = Records::number_of_one(reason != Reason::HostNotVisible);
                packed.push(Key { second: 0, ..admitted.key(number) }.row_of_hit(0));
            }
        }
        Ok(admitted.key(site?).pack_hit(lasted))
    }

    fn event(
        &self,
        columns: Columns<'_>,
        row: usize,
        (known, first): (&Identity, FirstDeployment),
        file: &SourceFile,
    ) -> Result<(Key, u32), Reason> {
        let mcc = value_of(columns.numbers, row).map(country_of);
        if mcc.is_some_and(|it| !self.countries.has(it)) {
            return Err(Reason::UnknownCountry);
        }
        let foreign = mcc.filter(|it| !file.mapping.home_mcc.contains(it));
        let admitted =
            self.admit(columns, row, known, file, self.presence).map_err(
                |reason| match reason {
                    Reason::UnknownSubscriber if foreign.is_some() => Reason::VisitorFromAbroad,
                    reason => self.or_visitor(reason, columns, row, file),
                },
            )?;
        let day = admitted.moment.day;
        let later = || {
            let cell = text_of(columns.names, row).ok_or(Reason::UnknownCell)?;
            if cell == ELSEWHERE {
                return Err(Reason::Elsewhere);
            }
            self.cells.deployment(without_nought(cell), day)
        };
        let deployment = match (first.on(day).map_or_else(later, Ok), foreign) {
            // A customer in a network of another country.
            (Err(Reason::UnknownCell), Some(country)) if !self.guests.contains(admitted.person) => {
                ABROAD | u32::from(u16::try_from(country).map_err(|_| Reason::UnknownCountry)?)
            }
            (Err(Reason::Elsewhere), _) => return Ok((admitted.key(admitted.device), OUTSIDE)),
            (deployment, _) => deployment?,
        };
        let at = usize::try_from(deployment).unwrap_or(usize::MAX);
        if self.shut.get(at).copied().unwrap_or_default() {
            return Err(Reason::SensitivePlace);
        }
        let beside = if file.mapping.is_coarse { deployment | COARSE } else { deployment };
        Ok((admitted.key(admitted.device), beside))
    }

    /// Treats an unknown subscriber as a visitor, if the mapping identifies visitors by foreign numbers.
    fn or_visitor(
        &self,
        reason: Reason,
        columns: Columns<'_>,
        row: usize,
        file: &SourceFile,
    ) -> Reason {
        let is_abroad = || {
            let id = self.ids.read(text_of(columns.ids, row));
            file.mapping.has_visitors_by_number && id.is_ok_and(|it| self.ids.is_of_abroad(&it))
        };
        let is_visitor = reason == Reason::UnknownSubscriber && is_abroad();
        if is_visitor { Reason::VisitorFromAbroad } else { reason }
    }

    /// Records the cell of an event that could not be located.
    fn miss(
        &self,
        columns: Columns<'_>,
        (at, row): (usize, u64),
        known: &Identity,
        reason: Reason,
        tally: &mut Tally,
    ) {
        let moment = value_of(columns.instants, at).and_then(|it| self.calendar.locate(it));
        let Some((day, status)) = moment.map(|it| it.day).zip(known.status) else { return };
        let Ok(pseudonym) = known.pseudonym else { return };
        let status = self.register.on(day, pseudonym, status);
        let event = Event { reason, day, person: status.ordinal().unwrap_or_default(), row };
        tally.unplaced.entry(day).or_default().add(event.person);
        tally.missed.add(text_of(columns.names, at), event, |name| {
            let id = self.ids.read(Some(name));
            id.is_ok_and(|it| !self.register.find(self.pseudonymiser.subscriber(&it)).is_empty())
        });
    }

    /// The person and the moment of a row.
    #[expect(clippy::inline_always, reason = "as a call, it is a twenty-fifth of a load")]
    #[inline(always)]
    fn admit(
        &self,
        columns: Columns<'_>,
        row: usize,
        known: &Identity,
        file: &SourceFile,
        sealed: SealedSet,
    ) -> Result<Admitted, Reason> {
        let Identity { pseudonym, status } = *known;
        let pseudonym = pseudonym?;
        let instant = value_of(columns.instants, row).ok_or(Reason::BadTime)?;
        let moment = self.calendar.locate(instant).ok_or(SealedSet::beyond(file))?;
        sealed.admits(moment.day, file)?;
        let entry = status.ok_or(Reason::UnknownSubscriber)?;
        let status = self.register.on(moment.day, pseudonym, entry);
        match status {
            Status::BETWEEN => return Err(Reason::NoContract),
            it if it.crowd().is_some() => return Err(Reason::CrowdedSubscriber),
            _ => {}
        }
        let person = status.ordinal().filter(|it| !self.excluded.contains(*it));
        let person = person.ok_or(Reason::ExcludedSubscriber)?;
        if !file.mapping.keeps_visitors && self.guests.contains(person) {
            return Err(Reason::VisitorFromAbroad);
        }
        // A list that was set aside may have withdrawn a consent, so the next list must still have it. Any later list may
        // have withdrawn it too.
        let is_withdrawn = || {
            let gap = (self.days_without_list >> moment.day).trailing_ones();
            let next = self.register.on(
                moment.day + u8::try_from(gap).unwrap_or_default(),
                pseudonym,
                entry,
            );
            next == Status::person(person, false)
                || self.void_days.get(&person).is_some_and(|days| days >> moment.day & 1 == 1)
        };
        if file.mapping.basis.is_consent() && (!status.consents() || is_withdrawn()) {
            return Err(Reason::NoConsent);
        }
        // Enough of the pseudonym to tell the devices of one person apart.
        let device = u32::try_from(pseudonym % u128::from(TAGS_MAX)).unwrap_or_default();
        Ok(Admitted { person, device, moment })
    }
}

/// The columns of events and web records, found once for a chunk.
#[derive(Clone, Copy)]
struct Columns<'chunk> {
    ids: &'chunk StringArray,
    instants: &'chunk Int64Array,
    /// Cells or hosts.
    names: &'chunk StringArray,
    /// Countries or durations.
    numbers: &'chunk Int64Array,
    /// The bytes of web records.
    bytes: Option<&'chunk Int64Array>,
    /// The types and the bytes of events, if the mapping names either.
    used: Option<(&'chunk StringArray, &'chunk Int64Array)>,
}

impl<'chunk> Columns<'chunk> {
    fn of(chunk: &'chunk Chunk, mapping: &Mapping) -> Self {
        let class = mapping.class;
        let (id, time, name, number) = match class {
            Class::Web => (web::SUBSCRIBER_ID, web::TIME, web::HOST, web::DURATION_S),
            _ => (events::SUBSCRIBER_ID, events::TIME, events::CELL_ID, events::MCC),
        };
        Self {
            ids: chunk.text(id),
            instants: chunk.integer(time),
            names: chunk.text(name),
            numbers: chunk.integer(number),
            bytes: (class == Class::Web).then(|| chunk.integer(web::BYTES)),
            used: mapping
                .has_activity()
                .then(|| (chunk.text(events::TYPE), chunk.integer(events::BYTES))),
        }
    }
}

/// A person at a moment.
struct Admitted {
    person: u32,
    device: u32,
    moment: Moment,
}

impl Admitted {
    const fn key(&self, what: u32) -> Key {
        Key { day: self.moment.day, person: self.person, what, second: self.moment.second }
    }
}
