//! What recipients may have of releases, the record of what they took, and their notices of corrections.
//!
//! A download is an entry of the ledger before a byte is sent. The same file again on the same day is no new entry, so
//! nobody can make the ledger grow by asking. Source: governance §2.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use error::Code;
use ledger::disk::Machine;
use ledger::{Download, History, Record};
use serde::Serialize;

use super::life::{Life, all_lives, lives, own_lives};
use super::own_releases::{OWN_PRODUCT, is_own};
use super::readers::Readers;
use super::rights::{WithdrawnRelease, kept_withdrawals};
use super::visibility::{Sight, visible_releases};
use crate::publish::read_manifest;
use crate::run::{Run, Use};
use error::{Error, Result};
use planning::partner::Partner;
use vault::books::ledger_error;

/// 64 bytes: longer than the name of any file of a release or an export.
const NAME_LONGEST: usize = 64;

/// The notice that a published release was superseded or withdrawn.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Notice {
    /// The position of its entry in the ledger.
    pub entry: u64,
    /// When.
    pub at: String,
    /// The release.
    pub release: String,
    /// Its product.
    pub product: String,
    /// Its month.
    pub period: String,
    /// The release that replaces it; none when it is withdrawn.
    pub superseded_by: Option<String>,
    /// Why.
    pub reason: String,
}

impl fmt::Display for Notice {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { release, reason, .. } = self;
        let day = self.at.split('T').next().unwrap_or_default();
        match &self.superseded_by {
            Some(new) => write!(out, "{release} was superseded by {new} on {day}: {reason}"),
            None => write!(out, "{release} was withdrawn on {day}, so stop using it: {reason}"),
        }
    }
}

/// Every notice about these releases, the oldest first.
#[must_use]
pub fn notices(lives: &[Life]) -> Vec<Notice> {
    let published = lives.iter().filter(|it| it.step("published").is_some());
    let steps = published.flat_map(|life| life.steps.iter().map(move |it| (life, it)));
    let notices =
        steps.filter(|it| ["superseded", "withdrawn"].contains(&it.1.what)).map(|(life, step)| {
            let new = lives
                .iter()
                .find(|it| it.step("published").is_some_and(|it| it.entry == step.entry));
            Notice {
                entry: step.entry,
                at: step.at.clone(),
                release: life.id.clone(),
                product: life.product.clone(),
                period: life.period.clone(),
                superseded_by: new.map(|it| it.id.clone()),
                reason: step.reason.clone(),
            }
        });
    let mut notices: Vec<Notice> = notices.collect();
    notices.sort_by_key(|it| it.entry);
    notices
}

/// The notices about the answers to questions that were withdrawn; their product is `question`.
fn notices_of_answers(history: &History) -> Vec<Notice> {
    let withdrawn = history.entries().iter().filter_map(|entry| {
        let Record::Withdrawal(withdrawal) = &entry.record else { return None };
        let charged = history.charged().iter().find(|any| any.charge.id == withdrawal.charge)?;
        let charge = &charged.charge;
        (charge.subject.is_question() && !is_own(charge, &withdrawal.release)).then(|| Notice {
            entry: entry.place,
            at: entry.at.clone(),
            release: withdrawal.release.clone(),
            product: charge.subject.name().to_owned(),
            period: charge.period.clone(),
            superseded_by: None,
            reason: withdrawal.reason.clone(),
        })
    });
    withdrawn.collect()
}

/// Every notice about a release, a partner's own release or an answer, the oldest first: for the operator alone.
#[must_use]
pub fn all_notices(history: &History) -> Vec<Notice> {
    let mut all = notices(&all_lives(history));
    all.extend(notices_of_answers(history));
    all.sort_by_key(|notice| notice.entry);
    all
}

/// The notices of the withdrawals whose publications a restore has lost. Each names its entry in the lost ledger.
fn lost_notices(kept: &[WithdrawnRelease], history: &History) -> Vec<Notice> {
    let lost = kept.iter().filter(|withdrawn| !withdrawn.is_published_in(history));
    let notices = lost.filter_map(|WithdrawnRelease { withdrawal, circumstances, .. }| {
        let first = circumstances.as_ref().filter(|first| first.published.is_some())?;
        let (charge, release) = (&first.charge, &withdrawal.release);
        let product = if is_own(charge, release) { OWN_PRODUCT } else { charge.subject.name() };
        Some(Notice {
            entry: first.withdrawn.place,
            at: first.withdrawn.at.clone(),
            release: release.clone(),
            product: product.to_owned(),
            period: charge.period.clone(),
            superseded_by: None,
            reason: withdrawal.reason.clone(),
        })
    });
    notices.collect()
}

/// Sorts by time first, because the places of lost entries are given again.
fn oldest_first(mut notices: Vec<Notice>) -> Vec<Notice> {
    notices.sort_by(|one, other| (&one.at, one.entry).cmp(&(&other.at, other.entry)));
    notices
}

/// A partner who is owed a notice.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Addressee {
    /// Its name.
    pub partner: String,
    /// The last address that any of its agreements gave.
    pub contact: Option<String>,
}

impl Run<'_> {
    /// The published releases that a caller may read, the oldest first and those of its own zones last; for a public authority, those that two officers
    /// approved.
    ///
    /// # Errors
    /// As [`Self::allow`], when the caller may read nothing at all.
    pub fn offered(&self, partner: &Partner) -> Result<Vec<Life>> {
        self.allow(partner, &Use::default())?;
        let history = self.history()?;
        let visible = visible_releases(&history, partner);
        let visible: BTreeSet<&String> = visible.iter().map(|it| &it.release.release).collect();
        let is_open =
            |it: &Life| visible.contains(&it.id) && self.covers(partner, (&it.product, &it.period));
        Ok(lives(&history)
            .into_iter()
            .chain(own_lives(&history, partner))
            .filter(is_open)
            .collect())
    }

    /// The notices about releases that a caller's agreement covers, and those that it is [owed](Self::owed).
    ///
    /// # Errors
    /// As [`Self::offered`].
    pub fn notices(&self, partner: &Partner) -> Result<Vec<Notice>> {
        self.allow(partner, &Use::default())?;
        let history = self.history()?;
        let mut all = notices(&own_lives(&history, partner));
        let (covered, mut others): (Vec<_>, Vec<_>) = notices(&lives(&history))
            .into_iter()
            .partition(|notice| self.covers(partner, (&notice.product, &notice.period)));
        others.extend(notices_of_answers(&history));
        others.extend(lost_notices(&kept_withdrawals(self.instance, &history)?, &history));
        if !others.is_empty() {
            let readers = Readers::read(self, &history)?;
            others.retain(|notice| readers.of(&history, &notice.release).contains(&partner.name));
        }
        all.extend(covered.into_iter().chain(others));
        Ok(oldest_first(all))
    }

    /// [`all_notices`], and those of the withdrawn releases and answers that a restore has lost.
    ///
    /// # Errors
    /// A fault when the ledger or the record of rights cannot be read.
    #[doc(hidden)]
    pub fn notices_for_operator(&self) -> Result<Vec<Notice>> {
        let history = self.history()?;
        let mut all = all_notices(&history);
        all.extend(lost_notices(&kept_withdrawals(self.instance, &history)?, &history));
        Ok(oldest_first(all))
    }

    /// The partners who are owed a notice: all who could read its release or answer at any time, or downloaded it.
    ///
    /// Of a partner's own release nobody else is told.
    ///
    /// # Errors
    /// A fault when agreements or ledger cannot be read.
    pub fn owed(&self, notice: &Notice) -> Result<Vec<String>> {
        Ok(self.addressees(notice)?.into_iter().map(|addressee| addressee.partner).collect())
    }

    /// The same with their addresses.
    ///
    /// # Errors
    /// As [`Self::owed`].
    #[doc(hidden)]
    pub fn addressees(&self, notice: &Notice) -> Result<Vec<Addressee>> {
        let history = self.history()?;
        let readers = Readers::read(self, &history)?;
        let partners = readers.of(&history, &notice.release).into_iter();
        let addressed = |partner: String| Addressee { contact: readers.contact(&partner), partner };
        Ok(partners.map(addressed).collect())
    }

    /// Refuses whole files to a caller who may see only some of their rows.
    ///
    /// # Errors
    /// `A07` for an agreement about some places, and for a public authority.
    pub fn allow_files(&self, partner: &Partner) -> Result<()> {
        if let Some(places) = &partner.places {
            let what = "the agreement is limited to certain places, and files of releases cover all places";
            return Err(Error::policy(Code::A07, what)
                .allowed(format!("rows of {}", places.codes().join(", ")))
                .remedy("query released tables in SQL, which return the rows of these places"));
        }
        if partner.authority.is_some() {
            let what =
                "release files contain fine-grained tables, which public authorities may not read";
            return Err(Error::policy(Code::A07, what)
                .remedy("query released tables in SQL, which return the coarse ones"));
        }
        Ok(())
    }

    /// The files of some releases that a caller who passes [`Self::allow_files`] still may not have, by release.
    ///
    /// With a file go its proof and that of the whole folder, so that the verifier checks the rest one by one.
    ///
    /// # Errors
    /// A fault when the ledger cannot be read, and for each release that differs from what was published.
    #[doc(hidden)]
    pub fn withheld_files_of(
        &self,
        partner: &Partner,
        is_wanted: impl Fn(&str) -> bool,
    ) -> Result<BTreeMap<String, Result<Vec<String>>>> {
        let (history, mut all) = (self.history()?, BTreeMap::new());
        for visible in visible_releases(&history, partner) {
            let ledger::Publication { release, manifest_hash, .. } = visible.release;
            if !is_wanted(release) {
                continue;
            }
            let folder = self.instance.published_dir(&visible.charge.subject).join(release);
            let sight = Sight {
                is_partner: partner.months.is_some(),
                barred_days: visible.barred_days,
                ..Sight::default()
            };
            let closed = read_manifest(&Machine, &folder, manifest_hash)
                .and_then(|manifest| sight.closed_files(&folder, &manifest));
            let with_proofs =
                |file: String| [register::proof_of(&file), register::PROOF.to_owned(), file];
            all.insert(
                release.clone(),
                closed.map(|files| files.into_iter().flat_map(with_proofs).collect()),
            );
        }
        Ok(all)
    }

    /// The same of one release that the caller is offered.
    ///
    /// # Errors
    /// As [`Self::withheld_files_of`].
    #[doc(hidden)]
    pub fn withheld_files(&self, partner: &Partner, release: &str) -> Result<Vec<String>> {
        self.withheld_files_of(partner, |id| id == release)?
            .remove(release)
            .unwrap_or(Ok(Vec::new()))
    }

    /// Records that a caller receives a file of a release, or an export of it; to be called before a byte is sent.
    ///
    /// # Errors
    /// As [`Self::allow_files`] and [`Self::download_rows`]; `I64` for a name that no file has; `A07` for a file
    /// with figures from outside the agreement.
    pub fn download_file(&self, partner: &Partner, release: &str, file: &str) -> Result<()> {
        self.allow_files(partner)?;
        let is_plain = |it: char| it.is_ascii_alphanumeric() || "._-".contains(it);
        if file.is_empty() || file.len() > NAME_LONGEST || !file.chars().all(is_plain) {
            return Err(Error::input(Code::I64, "no release has a file of this name"));
        }
        if self.withheld_files(partner, release)?.iter().any(|name| name == file) {
            let what = format!(
                "{file} covers figures from a month outside the agreement, or from a withdrawn release"
            );
            return Err(Error::policy(Code::A07, what)
                .remedy("query released tables in SQL, which return the other figures"));
        }
        self.download(partner, release, file)
    }

    /// Records that a caller receives the rows of a release that its agreement covers.
    ///
    /// # Errors
    /// As [`Self::offered`]; `I64` for a release that is not offered to the caller; as [`ledger_error`].
    pub fn download_rows(&self, partner: &Partner, release: &str) -> Result<()> {
        self.download(partner, release, "rows")
    }

    fn download(&self, partner: &Partner, release: &str, file: &str) -> Result<()> {
        let unknown = || {
            Error::input(Code::I64, "there is no such release for this recipient")
                .allowed("a published release that its agreement covers")
        };
        self.offered(partner)?.iter().find(|it| it.id == release).ok_or_else(unknown)?;
        // An officer belongs to no partner.
        let name = if partner.name.is_empty() { "operator" } else { &partner.name };
        let download = Download {
            partner: name.to_owned(),
            release: release.to_owned(),
            file: file.to_owned(),
        };
        let today = self.clock.now().strftime("%Y-%m-%d").to_string();
        let is_recorded = |history: &History| downloads(history, &today).any(|it| *it == download);
        if is_recorded(&*self.history()?) {
            return Ok(());
        }
        let mut ledger = self.open_for(partner)?;
        // It may have been withdrawn during the wait.
        lives(ledger.history())
            .iter()
            .chain(&own_lives(ledger.history(), partner))
            .find(|it| it.id == release && it.is_readable())
            .ok_or_else(unknown)?;
        if is_recorded(ledger.history()) {
            return Ok(());
        }
        ledger.hand_over(download, &self.now()).map_err(|cause| ledger_error(&cause))
    }

    fn covers(&self, partner: &Partner, (product, period): (&str, &str)) -> bool {
        self.allow(partner, &Use { products: &[product], periods: &[period], ..Use::default() })
            .is_ok()
    }
}

/// The downloads since the start of a day in UTC, the newest first.
fn downloads<'own>(
    history: &'own History,
    since: &'own str,
) -> impl Iterator<Item = &'own Download> {
    let recent = history.entries().iter().rev().take_while(move |it| it.at.as_str() >= since);
    recent.filter_map(|it| match &it.record {
        Record::Download(it) => Some(it),
        _ => None,
    })
}
