//! Stages and commits a batch, and saves what can be saved of one that is refused because of a list.
//!
//! If other lists can serve its days, the refused list is set aside, and the batch is loaded without it. Otherwise the
//! batch waits, but never its objections: they are loaded as a batch of their own.

use std::cell::Cell;

use error::{Kind, Result};
use jiff::Timestamp;
use vault::batch::Batch;
use vault::exclusions::ExclusionList;
use vault::instance::{Instance, free};
use vault::keys::random_name;
use vault::list_history::Effect;
use vault::markings::Concerned;
use vault::{Vault, ranges};

use crate::checks::{column_contract, disk_space, objection_age, subscriber_column};
use crate::load::list_versions::Lists;
use crate::load::steps::{Load, Setting};
use crate::record::schema::Class;
use crate::removal::exclusions::{EarlierObjections, MonthObjections};
use crate::reports::load_report::IngestReport;
use crate::reports::quality_page;
use crate::reports::quarantine::Quarantine;
use crate::sources::declaration::Declaration;
use crate::sources::discovery::{FileId, SourceFile};
use crate::sources::load_options::{Progress, Purpose, Terms};
use crate::sources::side_files::SideFiles;
use crate::store::name_dates::dates;

/// One try at a batch; the caller holds the lock of the vault, and has joined it with the list of exclusions.
#[derive(Clone)]
pub struct Attempt<'door> {
    pub instance: &'door Instance,
    pub vault: &'door Vault,
    pub declaration: Declaration,
    pub terms: Terms<'door>,
    /// When the newest source that says who objects was written.
    pub as_of: Option<Timestamp>,
    /// The batch whose quarantined rows are read.
    pub waiting: Option<&'door Quarantine>,
    pub files: Vec<SourceFile>,
    pub lists: Lists,
    pub side_files: SideFiles,
    /// What is known before any row is read.
    pub report: IngestReport,
}

impl Attempt<'_> {
    /// Loads the batch, if need be without a list.
    ///
    /// # Errors
    /// Why it is refused.
    pub fn run(mut self, progress: &mut dyn FnMut(Progress<'_>)) -> Result<IngestReport> {
        loop {
            let is_held = Cell::new(false);
            let outcome = self.clone().load(&is_held, progress);
            let refusal = match &outcome {
                Ok(IngestReport { refused: Some(refusal), .. }) => refusal.clone(),
                Err(cause) if cause.kind() == Kind::Input => cause.to_string(),
                _ => return outcome,
            };
            let blamed = self.list_named_in(&refusal);
            let Some(class) = blamed.filter(|class| self.lists.of_class(*class).1.is_dispensable)
            else {
                let waits = is_held.get() || blamed.is_some() && self.terms.is_unattended;
                if waits && self.terms.options.purpose == Purpose::Load {
                    self.load_objections(is_held.get() || blamed == Some(Class::Cells), progress)?;
                }
                return outcome;
            };
            self.lists.note_effect(class, Effect::SetAside);
            let list: Vec<SourceFile> =
                self.files.extract_if(.., |file| file.mapping.class == class).collect();
            if class == Class::Customers && is_held.get() {
                self.lists.objections_only.extend(list);
            }
            self.report.warnings.push(format!(
                "the list of {} was set aside, since a newer one is loaded; alone it gives {}",
                class.name(),
                refusal.lines().next().unwrap_or_default()
            ));
        }
    }

    /// The class of the list whose file or mapping is the place of a refusal. A plan has only the refusal's text.
    fn list_named_in(&self, refusal: &str) -> Option<Class> {
        let mut lists = self.files.iter().filter(|file| file.is_list());
        let named = lists.find(|file| {
            [&file.path, &file.mapping.path]
                .iter()
                .any(|path| refusal.contains(&format!("where: {}", path.display())))
        });
        named.map(|file| file.mapping.class)
    }

    /// Loads the lists of objections, and those in the customer files if these can be read.
    fn load_objections(
        mut self,
        with_customers: bool,
        progress: &mut dyn FnMut(Progress<'_>),
    ) -> Result<()> {
        let period = self.declaration.period;
        let customers = self
            .files
            .extract_if(.., |file| with_customers && file.mapping.class == Class::Customers);
        self.lists =
            Lists { objections_only: customers.collect(), ..Lists::of(self.vault, period, &[]) };
        self.files.retain(|file| file.mapping.class == Class::OptOut);
        self.as_of = objection_age::as_of(&self.files, self.vault.record(period).objections_as_of);
        self.declaration = Declaration { period, days: None, replaces: false };
        self.report = IngestReport {
            batch: random_name()?,
            period: period.to_string(),
            ..IngestReport::default()
        };
        self.load(&Cell::new(false), progress).map(drop)
    }

    fn load(
        self,
        is_held: &Cell<bool>,
        progress: &mut dyn FnMut(Progress<'_>),
    ) -> Result<IngestReport> {
        let Self {
            instance,
            vault,
            declaration,
            terms,
            as_of,
            waiting,
            mut files,
            lists,
            mut side_files,
            mut report,
        } = self;
        let (period, purpose, is_rereading) =
            (declaration.period, terms.options.purpose, lists.is_rereading);
        let replaced = declaration.days.filter(|_| declaration.replaces);
        let has_news = !files.is_empty() || lists.history != Lists::of(vault, period, &[]).history;
        let (vault_dir, memory) = (instance.vault_dir(), instance.config.memory);
        disk_space::check(&files, memory, &vault_dir, free(&vault_dir))?;
        let batch = Batch::begin(&vault_dir, &report.name())?;
        let mut contracts = vault.manifest().contracts.clone();
        column_contract::hold(&mut files, &mut contracts, &mut side_files)?;
        subscriber_column::check(&files)?;
        let setting = Setting {
            instance,
            vault,
            batch: &batch,
            declaration,
            contracts,
            purpose,
            as_of,
            waiting: waiting.map(|it| it.batch.clone()),
            lists,
            accepted: terms.accepted,
            is_held,
        };
        let mut exclusions = ExclusionList::read(instance, vault)?;
        let objected = MonthObjections::of(&mut exclusions.entries, period);
        let mut earlier = EarlierObjections::before(instance, vault, period)?;
        let (mut manifest, book) = Load::begin(setting, objected, &mut earlier, progress)?.run(
            &files,
            &mut side_files,
            &mut report,
        )?;
        // A held batch is tried every night, and its objections are new only once.
        let pseudonyms = manifest.periods.get(&report.period).map(|record| &record.pseudonyms);
        if purpose == Purpose::Load
            && (has_news || pseudonyms != Some(&vault.record(period).pseudonyms))
        {
            earlier.apply(instance, vault, &batch, &mut exclusions.entries, &mut manifest)?;
            // The rejected rows of a day that is read again are in quarantine under their first batch.
            if !is_rereading {
                // Before the commit: a crash in between leaves row locations that the next load writes again.
                let folder = instance.quarantine_dir().join(report.name());
                book.write_quarantine(
                    &folder,
                    &report.batch,
                    waiting.map_or(&report.period, |it| &it.period),
                )?;
            }
            // The report too, so that no loaded batch lacks one; it is written again with its duration.
            report.write(&instance.reports_dir(), &quality_page::render(&report))?;
            exclusions.commit(instance, vault, batch, &mut manifest)?;
            let markings_before = vault.manifest().exclusions.markings();
            report.warnings.extend(Concerned::since(instance, markings_before)?.notice());
            let beside = files.iter().filter(|it| it.is_of_other_month && !is_rereading);
            let beside: Vec<FileId> =
                beside.map(|it| FileId::new(&it.mapping.name, it.bytes_hash())).collect();
            Quarantine::forget_hours(instance, &beside)?;
            if let Some(days) = replaced.filter(|_| !is_rereading) {
                files.retain(|file| dates(&file.label).into_iter().all(|day| days.contains(day)));
                Quarantine::forget_versions(instance, &files)?;
            }
            if let Err(cause) =
                Vault::open(instance).and_then(|it| ranges::complete(instance, &it, &[period]))
            {
                report.warnings.push(format!(
                    "the batch is loaded, but the next count must copy it for the workers: {}",
                    cause.what()
                ));
            }
        }
        report.warnings.append(&mut side_files.warnings);
        Ok(report)
    }
}
