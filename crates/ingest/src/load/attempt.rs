//! Stages and commits a batch, and saves what can be saved of one that is refused because of a list.
//!
//! If other lists can serve its days, the refused list is set aside, and the batch is loaded without it. Its objections were
//! taken before (`permissions.rs`).

use error::{Kind, Result};
use jiff::Timestamp;
use vault::batch::Batch;
use vault::exclusions::ExclusionList;
use vault::instance::{Instance, free};
use vault::keys::random_name;
use vault::list_history::Effect;
use vault::markings::Concerned;
use vault::{Vault, ranges};

use crate::checks::{column_contract, disk_space, subscriber_column};
use crate::load::list_versions::Lists;
use crate::load::permissions::Taken;
use crate::load::steps::{Load, Setting};
use crate::record::schema::Class;
use crate::removal::exclusions::{Joining, changed_months};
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
    /// What its files say about who may be counted.
    pub permissions: &'door Taken,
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
            let outcome = self.clone().load(progress);
            let refusal = match &outcome {
                Ok(IngestReport { refused: Some(refusal), .. }) => refusal.clone(),
                Err(cause) if cause.kind() == Kind::Input => cause.to_string(),
                _ => return outcome,
            };
            let blamed = self.list_named_in(&refusal);
            let Some(class) = blamed.filter(|class| self.lists.of_class(*class).1.is_dispensable)
            else {
                return outcome;
            };
            self.lists.note_effect(class, Effect::SetAside);
            self.files.retain(|file| file.mapping.class != class);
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

    fn load(self, progress: &mut dyn FnMut(Progress<'_>)) -> Result<IngestReport> {
        let Self {
            instance,
            vault,
            declaration,
            terms,
            permissions: taken,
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
            refusal: taken.refusal(),
        };
        let mut exclusions = ExclusionList::read(instance, vault)?;
        let has_customers =
            files.iter().any(|file| file.is_list() && file.mapping.class == Class::Customers);
        let stored = exclusions.entries.people.clone();
        let mut permissions =
            taken.for_batch(instance, vault, stored, has_customers.then_some(period), purpose)?;
        let (mut manifest, book) = Load::begin(setting, &mut permissions, progress)?.run(
            &files,
            &mut side_files,
            &mut report,
        )?;
        if purpose == Purpose::Load && has_news {
            // The batch may have found new names of objectors, which other months have too.
            let mut others =
                changed_months(vault, &exclusions.entries.people, &permissions.record)?;
            others.retain(|other| *other != period);
            exclusions.entries.people = permissions.record;
            let joining = Joining { instance, vault, batch: &batch, name: random_name()? };
            joining.months(&others, &mut exclusions.entries.people, &mut manifest)?;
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
