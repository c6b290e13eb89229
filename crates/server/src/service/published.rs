//! Serves the files of releases to users whose agreement covers them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use engine::run::{Life, Notice, Partner};
use error::Result;
use register::{MANIFEST, PROOF, proof_of};

use super::{Asker, Service, stopped, told_of_trail};
use crate::postmasters::LedgerProgress;

impl Service {
    /// The published releases whose files a user may have, newest last.
    ///
    /// # Errors
    /// `A07` when the agreement gives no files; a fault when the ledger cannot be read.
    pub async fn releases(&'static self, asker: &Asker) -> Result<Vec<Life>> {
        let partner = self.partner(&self.still(asker)?)?;
        self.run.allow_files(&partner)?;
        let listed = tokio::task::spawn_blocking(move || self.run.offered(&partner));
        listed.await.map_err(|_| stopped())?
    }

    /// The notices of corrections and withdrawals for a user, newest last.
    ///
    /// # Errors
    /// `A07` when the agreement does not hold; a fault when the ledger cannot be read.
    pub async fn notices(&'static self, asker: &Asker) -> Result<Vec<Notice>> {
        let partner = self.partner(&self.still(asker)?)?;
        let listed = tokio::task::spawn_blocking(move || self.run.notices(&partner));
        listed.await.map_err(|_| stopped())?
    }

    /// How far the ledger has come: a cache of released rows may be stale when this changes.
    pub(crate) fn ledger_progress(&self) -> Result<LedgerProgress> {
        let history = self.run.history()?;
        Ok(LedgerProgress { entries: history.entries().len(), withdrawals: history.withdrawals() })
    }

    /// Records that a user receives a file: the ledger names the partner, and the audit log the user.
    ///
    /// # Errors
    /// As [`engine::run::Run::download_file`].
    pub async fn download(
        &'static self,
        asker: &Asker,
        (release, file): (&str, &str),
    ) -> Result<()> {
        let turn = self.limits.download(asker.user.name.as_str()).await;
        let asker = self.still(asker)?;
        let (partner, release, file) = (self.partner(&asker)?, release.to_owned(), file.to_owned());
        let recorded = tokio::task::spawn_blocking(move || {
            let _turn = turn;
            self.run.download_file(&partner, &release, &file)?;
            let (user, what) = (asker.user.name.as_str(), format!("{release}/{file}"));
            told_of_trail(self.accounts.trail().download(user, what));
            Ok(())
        });
        recorded.await.map_err(|_| stopped())?
    }

    /// The names of a release's files, after verifying that all are unchanged since publication.
    ///
    /// # Errors
    /// `F08` when one has changed; a fault when one cannot be read.
    pub async fn files(&'static self, release: &str) -> Result<Vec<String>> {
        let release = release.to_owned();
        let looked = tokio::task::spawn_blocking(move || {
            self.run.check_published(&release)?;
            Ok(self.files_of(&release))
        });
        looked.await.map_err(|_| stopped())?
    }

    /// [`Self::files_of`] each wanted release, without those that are withheld from a partner; a damaged release has none.
    ///
    /// # Errors
    /// A fault when the ledger cannot be read.
    #[doc(hidden)]
    pub fn files_for(
        &self,
        partner: &Partner,
        is_wanted: impl Fn(&str) -> bool,
    ) -> Result<BTreeMap<String, Vec<String>>> {
        let all = self.run.withheld_files_of(partner, is_wanted)?.into_iter();
        let open = all.map(|(release, withheld)| {
            let mut names = self.files_of(&release);
            names.retain(|name| withheld.as_ref().is_ok_and(|withheld| !withheld.contains(name)));
            (release, names)
        });
        Ok(open.collect())
    }

    /// The same of these releases, for a user.
    pub(crate) async fn listed_files(
        &'static self,
        asker: &Asker,
        releases: &[Life],
    ) -> Result<BTreeMap<String, Vec<String>>> {
        let partner = self.partner(&self.still(asker)?)?;
        let ids: BTreeSet<String> = releases.iter().map(|release| release.id.clone()).collect();
        let listed =
            tokio::task::spawn_blocking(move || self.files_for(&partner, |id| ids.contains(id)));
        listed.await.map_err(|_| stopped())?
    }

    /// The names of the files in a release's manifest, and of the manifest and the proofs; empty if it cannot be read.
    #[must_use]
    pub fn files_of(&self, release: &str) -> Vec<String> {
        let Ok(text) = std::fs::read(self.run.folder(release).join(MANIFEST)) else {
            return Vec::new();
        };
        let told: serde_json::Value = serde_json::from_slice(&text).unwrap_or_default();
        let files = told["files"].as_object().into_iter().flatten().map(|it| it.0.clone());
        let mut names: Vec<String> = files.chain([MANIFEST.to_owned()]).collect();
        let mut proofs: Vec<String> =
            names.iter().map(|it| proof_of(it)).chain([PROOF.to_owned()]).collect();
        // The manifest has no digest of a proof, so a link in its place could deliver any file.
        let folder = self.run.folder(release);
        proofs.retain(|it| folder.join(it).symlink_metadata().is_ok_and(|it| it.is_file()));
        names.extend(proofs);
        names.sort();
        names
    }

    /// The folder of releases.
    #[must_use]
    pub fn releases_dir(&self) -> PathBuf {
        self.run.instance.releases_dir()
    }
}
