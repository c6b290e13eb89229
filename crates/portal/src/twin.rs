//! The evaluation twin that the operator offers: its folder, its tables, and who reads those in the place of releases.
//!
//! It needs a role that reads releases, and no agreement. A freeze stops it, and so does the withdrawal of a release
//! that it was made from. Source: governance §2; docs/twin.md.

mod sample;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use access::{Act, Agreements};
use engine::run::{Partner, Run};
use error::{Code, Error, Result, io_error};
use ledger::State;
use query::{Current, TwinTable};
use serde::Deserialize;

use crate::page::Answer;
use crate::page_request::PageRequest;

/// A twin's folder, and what the portal needs of its `manifest.json`.
#[derive(Deserialize)]
pub struct Twin {
    #[serde(skip)]
    folder: PathBuf,
    pub period: String,
    pub people: u64,
    stands_for: f64,
    made_from: Vec<Source>,
    files: BTreeMap<String, String>,
}

#[derive(Deserialize)]
struct Source {
    id: String,
    product: String,
}

/// What was made of a twin's files, by their digests: each is read once.
#[derive(Default)]
pub struct TwinCache {
    tables: Mutex<BTreeMap<String, Option<Current>>>,
    samples: Mutex<BTreeMap<String, Arc<str>>>,
}

impl Twin {
    /// Reads a twin's manifest.
    ///
    /// # Errors
    /// `I10` for a folder that is not a twin.
    pub fn read(folder: &Path) -> Result<Self> {
        let manifest = std::fs::read(folder.join("manifest.json")).ok();
        let twin = manifest.and_then(|it| serde_json::from_slice(&it).ok()).ok_or_else(|| {
            Error::input(Code::I10, "the folder contains no twin")
                .at(folder.display())
                .remedy("make one with `quorate-twin RELEASE_FOLDER... --to FOLDER`")
        })?;
        Ok(Self { folder: folder.to_owned(), ..twin })
    }

    /// The operator's twin, if all releases that it was made from are published.
    fn offered(folder: Option<&Path>, run: &Run<'_>) -> Result<Option<Self>> {
        let Some(folder) = folder else { return Ok(None) };
        let (twin, charges) = (Self::read(folder)?, run.history()?.charges());
        let is_published = |source: &Source| {
            charges
                .iter()
                .any(|it| matches!(&it.state, State::Published(it) if it.release == source.id))
        };
        Ok(twin.made_from.iter().all(is_published).then_some(twin))
    }

    /// Its files of synthetic individuals, the people first; never its tables, which repeat releases.
    pub fn files(&self) -> impl Iterator<Item = &str> {
        let names = self.files.keys().rev().map(String::as_str);
        let is_csv = |it: &&str| Path::new(it).extension().is_some_and(|it| it == "csv");
        names.filter(is_csv).filter(|it| *it == "people.csv" || it.starts_with("does/"))
    }

    /// The header of one of [`Self::files`], and the rows of the sample's people, by person.
    ///
    /// # Errors
    /// A fault when the file cannot be read.
    pub fn sample(&self, kept: &TwinCache, name: &str) -> Result<Arc<str>> {
        self.once(&kept.samples, name, |path| {
            let read = std::fs::File::open(path).and_then(|it| sample::of(it, self.people));
            read.map(Arc::from).map_err(|cause| io_error("read", path, &cause))
        })
    }

    /// How many people its samples are of.
    pub fn sampled(&self) -> u64 {
        self.people / sample::step(self.people)
    }

    /// Its coarse tables, as products.
    fn products(&self, kept: &TwinCache, run: &Run<'_>) -> Result<Vec<Current>> {
        let product = |Source { id, product }: &Source| {
            self.once(&kept.tables, &format!("tables/synthetic-{id}.csv"), |path| {
                let csv = std::fs::read(path).map_err(|cause| io_error("read", path, &cause))?;
                let stands_for = self.stands_for;
                Current::of_twin(run, TwinTable { product, release: id, csv: &csv, stands_for })
            })
        };
        self.made_from.iter().filter_map(|it| product(it).transpose()).collect()
    }

    fn once<T: Clone>(
        &self,
        kept: &Mutex<BTreeMap<String, T>>,
        name: &str,
        make: impl FnOnce(&Path) -> Result<T>,
    ) -> Result<T> {
        let digest = self.files.get(name).map_or(name, String::as_str);
        let mut kept = kept.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(made) = kept.get(digest) {
            return Ok(made.clone());
        }
        let made = make(&self.folder.join(name))?;
        // What was made of a twin that has been replaced goes.
        kept.retain(|own, _| self.files.values().any(|it| it == own));
        kept.insert(digest.to_owned(), made.clone());
        Ok(made)
    }
}

/// Does work with the twin; `None` without one.
///
/// # Errors
/// The refusal of the service, or any error of `work`.
pub async fn with<T: Send + 'static>(
    page_request: &PageRequest,
    work: impl FnOnce(&Twin, &TwinCache) -> Result<Option<T>> + Send + 'static,
) -> Answer<Option<T>> {
    let (login, portal) = (page_request.login()?, page_request.portal);
    let partner = login.user.partner.as_ref().map_or_default(ToString::to_string);
    let done = portal.service.acting((login, Act::Released), move |run| {
        run.check_open(&partner)?;
        let twin = Twin::offered(portal.options.twin.as_deref(), run)?;
        twin.map_or(Ok(None), |it| work(&it, &portal.twin))
    });
    Ok(done.await?)
}

/// Whether the visitor's partner waits for its first agreement.
pub fn is_waiting(page_request: &PageRequest, run: &Run<'_>) -> bool {
    let partner = page_request.login.as_ref().and_then(|it| it.user.partner.as_ref());
    partner.is_some_and(|it| run.awaits_agreement(it.as_str()).unwrap_or_default())
}

/// Whether there is a twin to try.
pub fn is_offered(page_request: &PageRequest, run: &Run<'_>) -> bool {
    Twin::offered(page_request.portal.options.twin.as_deref(), run).is_ok_and(|it| it.is_some())
}

/// The twin's products for a user who waits for a first agreement, within what its draft names; `None` for others, and
/// without a twin.
///
/// # Errors
/// `P14` during a freeze; `A06` for an invalid draft; a fault when the twin cannot be read.
pub fn on_trial(
    page_request: &PageRequest,
    run: &Run<'_>,
) -> Result<Option<(Vec<Current>, Partner)>> {
    let (portal, folder) = (page_request.portal, page_request.portal.options.twin.as_deref());
    let user = page_request.login.as_ref().map(|it| &it.user);
    let user = user.filter(|_| folder.is_some() && is_waiting(page_request, run));
    let Some(name) = user.and_then(|it| it.partner.as_ref()) else { return Ok(None) };
    run.check_open(name.as_str())?;
    let Some(twin) = Twin::offered(folder, run)? else { return Ok(None) };
    let draft = Agreements::of(&run.instance.root).get(name.as_str()).ok();
    let partner = draft.as_ref().map(|it| Partner::under(run.policy, it)).transpose()?;
    let partner = partner.unwrap_or_else(Partner::nobody);
    let mut products = twin.products(&portal.twin, run)?;
    products.retain(|it| {
        draft.as_ref().is_none_or(|own| own.products.iter().any(|name| name == it.product))
    });
    Ok(Some((products.into_iter().map(|it| it.within(&partner)).collect(), partner)))
}
