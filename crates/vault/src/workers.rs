//! How loads and counts hand their work to the machines of a cluster; the crate `cluster` carries it there.
//!
//! A job is some tasks that share one large value. A task may run twice, or never end, so it writes only objects with new
//! names, and the coordinator takes one result for each. Guarantee: a task gets nothing but what its job names; ledger,
//! receipts and noise are no part of any. Source: docs/design/scale.md.

use std::any::Any;
use std::path::Path;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use error::Code;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::instance::{Cluster, Instance};
use crate::keys::random_name;
use crate::vault::ranges::JOBS;
use crate::vault::storage::{Item, Storage, decode, encode};
use error::{Error, Result};

/// What the tasks of a job do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Work {
    /// Counts a range of people.
    Count,
    /// Reads a part of a source file, and hands its rows to their ranges.
    Read,
    /// Sorts and seals the rows of one day and range.
    Seal,
    /// Reads and writes the storage, to show that it can.
    Check,
}

/// Tasks for the workers.
pub struct Job<'job> {
    /// The data folder whose keys identify the coordinator.
    pub instance: &'job Instance,
    /// Its cluster.
    pub cluster: &'job Cluster,
    /// Where results are put.
    pub storage: &'job Storage,
    /// The folder of the storage that tasks write to.
    pub folder: &'job str,
    /// What the tasks do.
    pub work: Work,
    /// What they share.
    pub common: Item,
    /// What each gets alone.
    pub tasks: Vec<Vec<u8>>,
}

/// Takes the result of the task at a position.
pub type Done<'done> = dyn FnMut(usize, &[u8]) -> Result<()> + 'done;

/// Runs every task of a job, and passes on exactly one result for each, in any order.
pub type Dispatch = fn(&Job<'_>, &mut Done<'_>) -> Result<()>;

static DISPATCH: OnceLock<Dispatch> = OnceLock::new();

/// Says how this program reaches workers; a program that never does so refuses a data folder with a cluster.
pub fn provide(dispatch: Dispatch) {
    DISPATCH.get_or_init(|| dispatch);
}

/// The workers, for one load or count; what they wrote is removed when this is dropped.
pub struct Workers<'instance> {
    instance: &'instance Instance,
    dispatch: Dispatch,
    /// The settings.
    pub cluster: &'instance Cluster,
    /// The shared storage.
    pub storage: Storage,
    /// The folder of this load or count in it.
    pub folder: String,
}

impl<'instance> Workers<'instance> {
    /// The workers of an instance; `None` without a cluster.
    ///
    /// # Errors
    /// `C01` when this program was built without the feature `cluster`; as [`Storage::open`].
    pub fn of(instance: &'instance Instance) -> Result<Option<Self>> {
        let Some((cluster, storage)) =
            instance.config.cluster.as_ref().zip(Storage::prepared(instance)?)
        else {
            return Ok(None);
        };
        let dispatch = *DISPATCH.get().ok_or_else(|| {
            Error::input(
                Code::C01,
                "quorate.toml has [cluster], but this program was built without that feature",
            )
            .remedy("install a program with the default features, or remove [cluster]")
        })?;
        let folder = format!("{JOBS}/{}", random_name()?);
        Ok(Some(Self { instance, dispatch, cluster, storage, folder }))
    }

    /// Runs tasks that share `common`, and hands their results to `done` in the order of the tasks.
    ///
    /// # Errors
    /// `C02` when the scheduler or every worker is out of reach, `C03` when the storage fails; the
    /// error of a task that failed four times, or of `done`.
    pub fn run<T: Serialize, R: DeserializeOwned>(
        &self,
        work: Work,
        common: &impl Serialize,
        tasks: &[T],
        mut done: impl FnMut(R) -> Result<()>,
    ) -> Result<()> {
        if tasks.is_empty() {
            return Ok(());
        }
        let Self { instance, cluster, storage, folder, .. } = self;
        let item = Item::new_in(folder)?;
        storage.send(&item, common)?;
        let tasks = tasks.iter().map(encode).collect::<Result<_>>()?;
        let job = Job { instance, cluster, storage, folder, work, common: item, tasks };
        let (mut early, mut next) = (std::collections::BTreeMap::new(), 0);
        (self.dispatch)(&job, &mut |at, result| {
            early.insert(at, decode::<R>(result)?);
            while let Some(result) = early.remove(&next) {
                next += 1;
                done(result)?;
            }
            Ok(())
        })
    }
}

impl Drop for Workers<'_> {
    fn drop(&mut self) {
        // What stays is under keys that end with this process, and a later sweep removes it.
        let _ = self.storage.list(&self.folder).and_then(|it| self.storage.remove(&it));
    }
}

/// The value that the tasks of a worker's latest job share, by the name of its object.
#[derive(Default)]
pub struct Shared(Mutex<Option<(String, Arc<dyn Any + Send + Sync>)>>);

impl Shared {
    /// Forgets it, with the keys that it holds, unless a task is fetching it.
    pub fn forget(&self) {
        if let Ok(mut shared) = self.0.try_lock() {
            shared.take();
        }
    }
}

/// A task, on its worker.
pub struct Task<'task> {
    /// The shared storage.
    pub storage: &'task Storage,
    /// The folder of the storage that it writes to.
    pub folder: &'task str,
    /// What the tasks of its job share.
    pub common: &'task Item,
    /// Where that is kept from one task to the next.
    pub shared: &'task Shared,
    /// What it gets alone.
    pub own: &'task [u8],
    /// Bytes that it may hold while it sorts.
    pub memory: u64,
    /// Where the rest goes, on the worker's own disk.
    pub spill: &'task Path,
}

impl Task<'_> {
    /// Does `work` with what the job shares and what this task got; returns its encoded result.
    ///
    /// # Errors
    /// `C03` when the storage fails; any error of `work`.
    pub fn run<C, T, R>(&self, work: impl FnOnce(&C, T) -> Result<R>) -> Result<Vec<u8>>
    where
        C: DeserializeOwned + Send + Sync + 'static,
        T: DeserializeOwned,
        R: Serialize,
    {
        let mut shared = self.shared.0.lock().unwrap_or_else(PoisonError::into_inner);
        let known = shared.take().filter(|it| it.0 == self.common.name());
        let common: Arc<C> = match known.and_then(|it| it.1.downcast().ok()) {
            Some(known) => known,
            None => Arc::new(self.storage.receive(self.common)?),
        };
        *shared = Some((self.common.name().to_owned(), Arc::<C>::clone(&common)));
        drop(shared);
        encode(&work(&common, decode(self.own)?)?)
    }
}
