//! Loads one batch, step by step.
//!
//! Places and cells first; then objections, so that nobody who objected is ever loaded; then people, then what people
//! did. Each step stages its files and records them in the period's record.

use std::collections::BTreeMap;
use std::sync::Arc;

use error::{Code, Error, Result, io_error};
use jiff::Timestamp;
use jiff::civil::Date;
use publication::Period;
use reference::{Geography, Network, SiteList};

use crate::checks::column_contract::Contracts;
use crate::checks::objection_matches::Listed;
use crate::load::list_versions::Lists;
use crate::people::customers::Exclusions;
use crate::people::permissions::Permissions;
use crate::people::pseudonym::Pseudonymiser;
use crate::people::register::Register;
use crate::people::roster::{DaysByClass, Excluded, People};
use crate::places::cells::{Cells, NewCells};
use crate::places::countries::Countries;
use crate::places::mast_stand_ins::StandIns;
use crate::readers::rows::{Chunk, SourceRows};
use crate::readers::tally::Tally;
use crate::record::calendar::Calendar;
use crate::record::coordinates::Locator;
use crate::record::schema::Class;
use crate::record::subscriber_id::IdReader;
use crate::removal::exclusions::{MonthObjections, restrict};
use crate::reports::batch_tallies::{AllOut, Book};
use crate::reports::load_report::IngestReport;
use crate::seal::intake::{Intake, SealedSet};
use crate::sources::declaration::Declaration;
use crate::sources::discovery::SourceFile;
use crate::sources::load_options::{Progress, Purpose};
use crate::sources::side_files::SideFiles;
use crate::store::name_dates::dates;
use crate::web::site_lookup::Hosts;
use vault::batch::Batch;
use vault::home_source::HomeSource;
use vault::instance::Instance;
use vault::keys::{PseudonymKey, RetentionClass, TableKeys, random_name};
use vault::list_history::Dating;
use vault::manifest::{Loaded, Manifest, PeriodRecord, TableRecord};
use vault::{Vault, places};

mod census;
mod coverage;
mod days;
mod guests;
mod hold;
mod homes;
mod imsi_spellings;
mod lasting_ids;
mod late_parts;
mod late_rows;
mod masts;
mod new_versions;
mod outages;
mod outdated;
mod persons;
mod public;
mod replaced;
mod side_step;
mod sites;
mod strata;
mod whole_days;

/// What a batch works with and what it has done so far.
pub struct Load<'door> {
    instance: &'door Instance,
    vault: &'door Vault,
    batch: &'door Batch,
    declaration: Declaration,
    /// The batch whose rows are read again.
    waiting: Option<String>,
    period: Period,
    calendar: Arc<Calendar>,
    purpose: Purpose,
    progress: &'door mut dyn FnMut(Progress<'_>),
    geography: Arc<Geography>,
    ids: IdReader,
    pseudonymiser: Pseudonymiser,
    keys: TableKeys,
    permissions: &'door mut Permissions,
    listed: Listed,
    lists: Lists,
    /// What the batch's lists change too much of.
    mass_changes: BTreeMap<Class, String>,
    accepted: Option<&'door str>,
    /// Why the batch's customers wait for an officer.
    refusal: Option<Error>,
    people: People<'door>,
    record: PeriodRecord,
    manifest: Manifest,
    book: Book,
    /// The classes whose files were set aside.
    set_aside: Vec<Class>,
    /// What gives events with positions their cells.
    stand_ins: Option<Arc<StandIns>>,
    /// Rows of every sealed day, by table.
    day_rows: BTreeMap<&'static str, Vec<(String, u64)>>,
}

/// Refuses files that were written to while they were read: their days would be sealed without the data that was added
/// later.
fn check_unchanged(files: &[SourceFile]) -> Result<()> {
    for file in files {
        let is_same = file.object.is_unchanged();
        if !is_same.map_err(|cause| io_error("check", &file.path, &cause))? {
            return Err(Error::input(Code::I24, "the file was modified while it was read")
                .at(file.path.display())
                .allowed("files that are complete")
                .remedy("load it when its writer has finished; nothing of this batch was loaded"));
        }
    }
    Ok(())
}

/// The keys of the period's tables. They are made with the pseudonym key, so that only a new month outdates a backup of
/// the keys.
fn table_keys(
    instance: &Instance,
    vault: &Vault,
    period: Period,
    purpose: Purpose,
) -> Result<TableKeys> {
    let needed: &[RetentionClass] = if instance.config.retention.stays == 0 {
        &[RetentionClass::People, RetentionClass::Rows]
    } else {
        &RetentionClass::ALL
    };
    match purpose {
        Purpose::Load => vault.keys_to_write(instance, period, needed),
        Purpose::Plan => vault.keys_to_try(period, needed),
    }
}

/// Where a batch comes from and goes to.
pub struct Setting<'door> {
    /// The instance.
    pub instance: &'door Instance,
    /// The vault as it is.
    pub vault: &'door Vault,
    /// Where files are staged.
    pub batch: &'door Batch,
    /// Which month and days it is for.
    pub declaration: Declaration,
    /// The columns that sources came with.
    pub contracts: Contracts,
    /// Whether anything is to be stored.
    pub purpose: Purpose,
    /// When the newest source that says who objects was written.
    pub as_of: Option<Timestamp>,
    /// The batch whose rows are read again.
    pub waiting: Option<String>,
    /// The month's lists, with those of the batch.
    pub lists: Lists,
    /// Why the operator accepts changes that would wait for a decision.
    pub accepted: Option<&'door str>,
    /// Why its customers wait for an officer, whatever the operator accepts.
    pub refusal: Option<Error>,
}

impl<'door> Load<'door> {
    /// Reads what earlier batches left.
    ///
    /// # Errors
    /// A fault when the vault cannot be read.
    pub fn begin(
        setting: Setting<'door>,
        permissions: &'door mut Permissions,
        progress: &'door mut dyn FnMut(Progress<'_>),
    ) -> Result<Self> {
        let Setting {
            instance,
            vault,
            batch,
            declaration,
            contracts,
            purpose,
            as_of,
            waiting,
            lists,
            accepted,
            refusal,
        } = setting;
        let period = declaration.period;
        let geography = vault.geography()?;
        let sectors = vault::sectors::data_type(&geography);
        let mut manifest = vault.manifest().clone();
        manifest.contracts = contracts;
        let ids = IdReader::of(instance, &manifest)?;
        manifest.numbering = Some(ids.frozen());
        let mut record = vault.record(period);
        record.objections_as_of = as_of;
        let key = match purpose {
            Purpose::Load => PseudonymKey::of(instance, period),
            Purpose::Plan => PseudonymKey::or_passing(instance, period),
        }?;
        let pseudonymiser = Pseudonymiser::of_month(&key, vault, period);
        permissions.namer.include(instance, period, pseudonymiser.clone())?;
        let keys = table_keys(instance, vault, period, purpose)?;
        let register = Register::read(&vault.tables(&record.pseudonyms)?)?;
        let excluded = Excluded::read(vault, &record)?;
        let calendar = Calendar::new(period, &instance.zone())?;
        // Days that are replaced now are read under the current records.
        let again = declaration.days.filter(|_| declaration.replaces);
        let is_again =
            |it: Date| again.is_some_and(|range| (range.first..=range.last).contains(&it));
        let loaded = calendar.set(|it| record.has_day(&it.to_string()) && !is_again(it));
        Ok(Self {
            instance,
            vault,
            batch,
            declaration,
            waiting,
            period,
            calendar: Arc::new(calendar),
            purpose,
            progress,
            geography,
            ids,
            pseudonymiser,
            keys: keys.clone(),
            permissions,
            listed: Listed::default(),
            lists,
            mass_changes: BTreeMap::new(),
            accepted,
            refusal,
            people: People::new(batch, (period, keys, sectors), (register, excluded), loaded),
            record,
            manifest,
            book: Book::default(),
            set_aside: Vec::new(),
            stand_ins: None,
            day_rows: BTreeMap::new(),
        })
    }

    /// Stages all files; returns what is to exist from now on, and the locations of invalid rows.
    ///
    /// # Errors
    /// `I41` when too many rows are wrong, and any error of a step.
    pub fn run(
        mut self,
        files: &[SourceFile],
        side_files: &mut SideFiles,
        report: &mut IngestReport,
    ) -> Result<(Manifest, Book)> {
        let of = |class| files.iter().filter(move |it| it.mapping.class == class);
        let (customers_before, persons_before) = (self.record.customers(), self.record.persons);
        self.zones(of(Class::Zones))?;
        self.side_step(Class::Holidays, files, side_files, |load, own| {
            load.holidays(own.iter().copied())
        })?;
        let home_mcc = of(Class::Events).flat_map(|file| file.mapping.home_mcc.iter().copied());
        self.vault.settle_locale(&mut self.manifest, self.period, home_mcc);
        let postcodes = self.postcodes(of(Class::Postcodes))?.of_country(self.ids.country());
        let countries = self.countries(of(Class::Countries))?;
        self.side_step(Class::Names, files, side_files, |load, own| {
            load.names(own.iter().copied())
        })?;
        let sites = self.sites(of(Class::Web))?;
        let lists_before = self.record.cells.len();
        let has_positions = files.iter().any(|it| it.mapping.has_positions());
        self.stand_ins =
            has_positions.then(|| Arc::new(StandIns::new(Arc::clone(&self.geography))));
        let (cells, of_cells) = self.cells(of(Class::Cells))?;
        let new_cells = (self.record.cells.len() > lists_before).then_some(&cells);
        let built = self.with_new_masts(new_cells, |load| {
            load.objections(of(Class::OptOut))?;
            load.customers(of(Class::Customers), &postcodes, report)
        })?;
        report.warnings.extend(self.moved()?);
        let first = (persons_before, customers_before == 0);
        report.warnings.extend(self.earlier_homes(of(Class::Customers), first)?);
        self.people_of_rows(of(Class::Events).chain(of(Class::Web)))?;
        let objections = self.check_objections(files, report);
        if self.purpose == Purpose::Load {
            // A record that cannot be read makes every objection unknown: report that cause.
            self.book.check_shares()?;
            objections.clone()?;
        }
        let keeps_strata = self.carry_strata(files)?;
        self.hold_mass_changes(files, report)?;
        // After the people are checked: a topology without a usable cell has an error of its own.
        of(Class::Cells).zip(of_cells).for_each(|(file, tally)| self.book.add(file, tally));
        let places = self.sensitive_places(of(Class::SensitivePlaces))?;
        self.check_ready(files, &cells, &report.sims_excluded)?;
        self.guests(of(Class::Events), &cells, &countries)?;
        let coverage = self.side_step(Class::Population, files, side_files, Self::population)?;
        self.side_step(Class::Outages, files, side_files, |load, own| {
            load.outages(own.iter().copied(), &cells)
        })?;
        let has_maps = self.side_step(Class::Coverage, files, side_files, |load, own| {
            load.coverage_maps(own, &cells)
        })?;
        let build = || cells.network(&Locator::new(&self.geography));
        let tiles = built.or_else(|| has_maps.then(build));
        let masts = self.masts(&places, tiles, report)?;
        let (shut, of_stays) = self.shut_cells(&cells, &masts);
        self.people.excluded.disentangle(self.replaced_days(files));
        let intake = self.intake(cells, shut, sites, countries.clone())?;
        self.presence(files, (&intake, of_stays), report)?;
        self.store_masts(masts, !places.is_empty(), report)?;
        self.visit(files, &intake, report)?;
        match (self.book.check_shares().and(objections), self.purpose) {
            (Err(refusal), Purpose::Load) => return Err(refusal),
            (judged, _) => {
                let refused = judged.err().map(|it| it.to_string());
                report.refused = report.refused.take().or(refused);
            }
        }
        self.check_ids_last(files, &intake.guests, report)?;
        self.judge_days(files, &intake, report)?;
        let taken: Vec<SourceFile> = files
            .iter()
            .filter(|it| !self.set_aside.contains(&it.mapping.class))
            .cloned()
            .collect();
        let files = taken.as_slice();
        if self.purpose == Purpose::Load {
            check_unchanged(files)?;
        }
        self.book.report(report, &countries, &self.calendar);
        report.quality.coverage = coverage;
        for (table, rows) in std::mem::take(&mut self.day_rows) {
            let sealed = report.days_sealed.get(table).map_or(&[][..], Vec::as_slice);
            report.quality.compare(table, &rows, sealed);
        }
        report.people.new = self.record.customers() - customers_before;
        report.people.total = self.record.customers();
        report.people.excluded =
            u32::try_from(self.people.excluded.all().len()).unwrap_or(u32::MAX);
        report.files_loaded = files.iter().map(|it| it.label.clone()).collect();
        self.finish(files, &report.name(), keeps_strata)
    }

    fn finish(
        mut self,
        files: &[SourceFile],
        batch: &str,
        keeps_strata: bool,
    ) -> Result<(Manifest, Book)> {
        // Data that no scan reads leaves the snapshot unchanged, so its releases remain paid for.
        let is_reference = |it: &SourceFile| it.mapping.class.is_reference();
        let before = self.vault.record(self.period);
        let first_day = self.period.first_day();
        let same = files.iter().all(is_reference)
            && self.vault.calendar_under(&self.manifest).month_of(first_day)
                == self.vault.calendar().month_of(first_day)
            && self.record.excluded == before.excluded;
        if !same || self.record.snapshot.is_empty() {
            self.record.snapshot = random_name()?;
        }
        self.record.batches.push(batch.to_owned());
        // A file whose days were read again is recorded once, with the columns that it was last read with.
        for own in &mut self.record.loaded {
            if let Some(again) =
                files.iter().find(|it| (&own.mapping, &own.hash) == (&it.mapping.name, &it.hash))
            {
                own.attributes = Some(again.mapping.attributes());
            }
        }
        let is_known = |it: &&SourceFile| {
            let mut loaded = self.record.loaded.iter();
            loaded.any(|own| (&own.mapping, &own.hash) == (&it.mapping.name, &it.hash))
        };
        let new: Vec<&SourceFile> = files.iter().filter(|it| !is_known(it)).collect();
        let rows = self.book.rows_of_tables();
        self.record.loaded.extend(new.into_iter().map(|file| Loaded {
            mapping: file.mapping.name.clone(),
            hash: file.hash.clone(),
            file: file.label.clone(),
            attributes: Some(file.mapping.attributes()),
            rows: rows.get(file.hash.as_str()).copied(),
            basis: file.mapping.basis.clone(),
        }));
        let source = HomeSource::of(&self.record);
        let has_customers = files.iter().any(|it| it.mapping.class == Class::Customers);
        if self.record.homes.is_empty() || has_customers || (source.is_of_nights() && !same) {
            self.rename_homes(source, keeps_strata)?;
        }
        self.manifest.lists.insert(self.period.to_string(), self.lists.history);
        self.manifest.periods.insert(self.period.to_string(), self.record);
        Ok((self.manifest, self.book))
    }

    /// Reads a file to its end; a row is counted by `take`.
    fn read(
        &mut self,
        stage: &str,
        file: &SourceFile,
        mut take: impl FnMut(&mut Self, &Chunk, &mut Tally) -> Result<()>,
    ) -> Result<Tally> {
        let (mut rows, mut tally, mut seen) = (SourceRows::open(file)?, Tally::default(), 0);
        while let Some(mut chunk) = rows.next_chunk()? {
            if let Some(points) = &self.stand_ins {
                points.name_cells(&mut chunk, &file.mapping);
            }
            chunk.note(&file.mapping, &mut tally);
            take(self, &chunk, &mut tally)?;
            seen += u64::try_from(chunk.rows).unwrap_or_default();
            (self.progress)(Progress {
                stage,
                rows: seen,
                bytes_done: rows.bytes_done(),
                bytes_total: file.bytes,
            });
        }
        (self.progress)(Progress {
            stage,
            rows: seen,
            bytes_done: file.bytes,
            bytes_total: file.bytes,
        });
        Ok(tally)
    }

    /// The cells of the period, and what became of the rows of each new file.
    fn cells<'file>(
        &mut self,
        files: impl Iterator<Item = &'file SourceFile>,
    ) -> Result<(Cells, Vec<Tally>)> {
        let mut cells = Cells::stored(self.vault, &self.record)?;
        let files: Vec<&SourceFile> = files.collect();
        let has_list = !(files.is_empty() && (cells.is_empty() || cells.are_stand_ins()));
        if has_list && (self.stand_ins.is_some() || cells.are_stand_ins()) {
            let what = format!(
                "{} would have both a list of cells and events that are placed by their positions",
                self.period
            );
            return Err(Error::input(Code::I47, what).allowed("one of the two in a month").remedy(
                "map cell_id in all events, or leave the list out until the next month; nothing of this batch was loaded",
            ));
        }
        let stand_ins = self.stand_ins.clone().filter(|_| cells.is_empty());
        if files.is_empty() && stand_ins.is_none() {
            return Ok((cells, Vec::new()));
        }
        let (calendar, geography) = (Arc::clone(&self.calendar), Arc::clone(&self.geography));
        let mut new = NewCells::new(&calendar, &geography);
        let days: Vec<Option<i32>> = files.iter().map(|it| day_of_snapshot(it)).collect();
        let first = days.iter().flatten().min().copied();
        let mut tallies = Vec::new();
        for ((at, file), day) in files.iter().enumerate().zip(&days) {
            // Cells of the first snapshot are assumed to have been there before.
            let since = day.filter(|it| Some(*it) != first);
            tallies.push(self.read("cells", file, |_, chunk, tally| {
                new.take(chunk, tally, (at, since));
                Ok(())
            })?);
        }
        new.settle(&mut tallies);
        self.book.note(new.doubts());
        let last_month = cells.is_empty().then_some(self.vault.record(self.period.before()?));
        let last_month = Cells::stored(self.vault, &last_month.unwrap_or_default())?;
        let standing = self.lists.cells;
        let changes = new.merge(
            &cells,
            &last_month,
            standing.governed,
            standing.dating == Some(Dating::Correction),
        );
        self.weigh_cells(&changes);
        self.outdate_by_cells(&changes);
        stand_ins.iter().flat_map(|it| it.all()).for_each(|it| new.add_stand_in(it));
        let name = format!("{}/cells-{}.csv", self.period, self.record.cells.len());
        let path = self.batch.path(&name)?;
        self.record.cells.push(new.seal(name, &path, &mut cells)?);
        Ok((cells, tallies))
    }

    /// Runs `step`, which takes one thread, while another calculates the place errors and the network of new cells.
    fn with_new_masts(
        &mut self,
        new: Option<&Cells>,
        step: impl FnOnce(&mut Self) -> Result<()>,
    ) -> Result<Option<Network>> {
        let Some(cells) = new else { return step(self).map(|()| None) };
        let geography = Arc::clone(&self.geography);
        let has_network = self.keeps_stays() || self.record.masts.is_some();
        let (errors, network) = std::thread::scope(|scope| {
            let both = scope.spawn(|| {
                let locator = Locator::new(&geography);
                let network = has_network.then(|| cells.network(&locator));
                (locator.place_errors(cells.masts()), network)
            });
            step(self).map(|()| both.join().unwrap_or_else(|it| std::panic::resume_unwind(it)))
        })?;
        self.record.places = Some(places::write(self.batch, (self.period, &geography), &errors)?);
        Ok(network)
    }

    /// Rows of people need people, and events need places.
    fn check_ready(&self, files: &[SourceFile], cells: &Cells, out: &Exclusions) -> Result<()> {
        let first = |class| files.iter().find(|it| it.mapping.class == class);
        let missing = |code, what: &str, file: &SourceFile, class, out: &Exclusions| {
            let what = format!("{what} for {} yet", self.period);
            let source = if class == Class::Cells { "cell topology" } else { "customer record" };
            // A source that is present but loads nobody is not missing: the error says why.
            Err(match self.book.all_out(class, out) {
                Some(AllOut { why, place }) => {
                    Error::input(code, format!("{what}: {why}")).at(place).remedy(
                        "correct the file or its mapping; docs/mapping.md explains each reason",
                    )
                }
                None => Error::input(code, what)
                    .at(file.path.display())
                    .remedy(format!("load the {source} first, or in the same batch; docs/first-trial.md shows how to do without")),
            })
        };
        let events = first(Class::Events);
        match (events.or(first(Class::Web)), events) {
            (Some(file), _) if self.record.persons == 0 => {
                missing(Code::I42, "nobody is loaded", file, Class::Customers, out)
            }
            (_, Some(file)) if cells.is_empty() => {
                missing(Code::I47, "no cell is known", file, Class::Cells, &Exclusions::new())
            }
            _ => first(Class::Customers).map_or(Ok(()), |list| self.check_roles(list, out)),
        }
    }

    /// Refuses a list that loads nobody and leaves roles empty: its column is wrong, and no events are there to show it.
    fn check_roles(&self, list: &SourceFile, out: &Exclusions) -> Result<()> {
        let Some(sims) = out.get("unknown_role").filter(|_| self.record.persons == 0) else {
            return Ok(());
        };
        let what =
            format!("nobody is loaded for {}: {sims} SIMs have an empty sim_role", self.period);
        Err(Error::input(Code::I42, what).at(list.mapping.path.display()).remedy(
            "map another column, or, if those SIMs are phones, set values = { sim_role = { phone = [\"\"] } } in the \
             mapping; nothing of this batch was loaded",
        ))
    }

    /// The days whose rows the batch replaces.
    fn replaced_days(&self, files: &[SourceFile]) -> DaysByClass {
        let range = self.declaration.days.filter(|_| self.declaration.replaces);
        let days = self.calendar.set(|date| range.is_some_and(|range| range.contains(date)));
        let of =
            |class| if files.iter().any(|file| file.mapping.class == class) { days } else { 0 };
        DaysByClass { events: of(Class::Events), web: of(Class::Web) }
    }

    /// What rows are checked against; the register moves in, since people are final now.
    fn intake(
        &mut self,
        cells: Cells,
        shut: Vec<bool>,
        (sites, hosts): (SiteList, BTreeMap<String, Hosts>),
        countries: Countries,
    ) -> Result<Intake> {
        let before = self.vault.record(self.period.before()?);
        let sealed = |table: fn(&PeriodRecord) -> &TableRecord| {
            let own = |it: Date| if self.period.contains(it) { &self.record } else { &before };
            let days = self.calendar.set(|it| table(own(it)).days.contains_key(&it.to_string()));
            let is_gone = |it: Date| {
                let by = table(own(it)).replaced.get(&it.to_string());
                by.zip(self.waiting.as_ref())
                    .is_some_and(|(by, it_was)| own(it).came_before(it_was, by))
            };
            let range = self.declaration.days.filter(|_| self.declaration.replaces);
            let replaced = range.map(|range| {
                days & self.calendar.set(|it| (range.first..=range.last).contains(&it))
            });
            SealedSet { days, replaced, gone: self.calendar.set(is_gone) }
        };
        let (presence, visit) = (sealed(|it| &it.presence), sealed(|it| &it.visit));
        let record = &mut self.permissions.record;
        restrict(&mut self.people, self.period, record, &self.record, &mut self.lists.history);
        let register = self.people.seal(&mut self.record)?;
        MonthObjections::of(record, self.period).note_objected(&register);
        let withdrawals = self.people.excluded.withdrawals.iter();
        let void_days = withdrawals.map(|(person, days)| (*person, days.void_days)).collect();
        self.instance.config.check_memory(register.bytes())?;
        Ok(Intake {
            ids: self.ids.clone(),
            pseudonymiser: self.pseudonymiser.clone(),
            register,
            excluded: self.people.excluded.to_delete(),
            void_days,
            days_without_list: self.lists.days_without_customers(),
            guests: self.guest_ordinals()?,
            calendar: Arc::clone(&self.calendar),
            cells,
            stand_ins: self.stand_ins.clone(),
            shut,
            sites: Arc::new(sites),
            hosts,
            countries,
            presence,
            visit,
        })
    }
}

/// The day of a snapshot of the topology, in days since 1970: the one in its name, where its rows have none.
fn day_of_snapshot(file: &SourceFile) -> Option<i32> {
    let says = |name: &str| {
        file.mapping.columns.contains_key(name) || file.mapping.constants.contains_key(name)
    };
    if says("valid_date_start") {
        return None;
    }
    let dates = dates(&file.label);
    let [date] = dates[..] else { return None };
    let since = date.since(jiff::civil::date(1970, 1, 1)).ok()?;
    Some(since.get_days())
}
