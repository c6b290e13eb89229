//! Who could read a release or an answer at any time, and so is owed a notice about it.
//!
//! Reads in SQL are not recorded. So every partner counts that had an agreement for it at any moment between its publication
//! and its withdrawal, whatever has become of that agreement. Source: governance §2.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use access::Agreement;
use error::Result;
use jiff::Timestamp;
use ledger::{Charge, History, Publication, Record};

use super::entry_numbers::numbered;
use super::own_releases::is_own;
use super::rights::{AgreementVersion, WithdrawnRelease, agreement_versions, kept_withdrawals};
use crate::run::Run;

/// A partner's agreement during some entries of the ledger.
struct Tenure {
    partner: String,
    /// None if the text is lost, so that it may have allowed anything.
    terms: Option<Agreement>,
    from: u64,
    until: u64,
    /// Whether a restore brought it back.
    is_put_back: bool,
}

/// Who could read what, by the ledger and the record of rights.
pub(crate) struct Readers {
    /// All agreements that an instance has had, the oldest first.
    tenures: Vec<Tenure>,
    /// The withdrawals as they were before any restore.
    withdrawals: Vec<WithdrawnRelease>,
}

impl Readers {
    pub fn read(run: &Run<'_>, history: &History) -> Result<Self> {
        let (versions, complete_since) = agreement_versions(run.instance, history)?;
        let mut all: Vec<Tenure> = Vec::new();
        // Before the record of rights began, only the ledger has agreements, and it does not say when a file was deleted.
        for (number, entry) in numbered(history).take_while(|(number, _)| *number < complete_since)
        {
            let Record::Agreement(agreed) = &entry.record else { continue };
            let partner = agreed.partner.clone();
            if let Some(earlier) = all.iter_mut().rfind(|tenure| tenure.partner == partner) {
                earlier.until = number;
            }
            let kept = run.kept_agreement(&agreed.hash);
            let terms = kept.and_then(|kept| Agreement::from_text(&partner, &kept.text));
            all.push(Tenure {
                partner,
                terms,
                from: number,
                until: complete_since,
                is_put_back: false,
            });
        }
        for AgreementVersion { partner, text, from, until, is_put_back } in versions {
            // An invalid file lets nobody read.
            if let terms @ Some(_) = Agreement::from_text(&partner, &text) {
                all.push(Tenure {
                    partner,
                    terms,
                    from,
                    until: until.unwrap_or(u64::MAX),
                    is_put_back,
                });
            }
        }
        Ok(Self { tenures: all, withdrawals: kept_withdrawals(run.instance, history)? })
    }

    /// The partners who could read the release or answer with this id, or downloaded it.
    pub fn of(&self, history: &History, release: &str) -> BTreeSet<String> {
        let (mut publication, mut withdrawn_at) = (None, u64::MAX);
        let mut readers = BTreeSet::new();
        for (number, entry) in numbered(history) {
            match &entry.record {
                Record::Publication(published) if published.release == release => {
                    publication = Some((number, &entry.at, published));
                }
                Record::Withdrawal(withdrawal) if withdrawal.release == release => {
                    withdrawn_at = number;
                }
                Record::Download(download) if download.release == release => {
                    readers.insert(download.partner.clone());
                }
                _ => {}
            }
        }
        for kept in self.withdrawals.iter().filter(|kept| kept.withdrawal.release == release) {
            let Some(first) = &kept.circumstances else { continue };
            let Some(published) = &first.published else { continue };
            let readable = published.number..=first.withdrawn.number;
            readers.extend(first.downloaded_by.iter().cloned());
            self.add_entitled(&mut readers, (&first.charge, release), &published.at, &readable);
            // A restore repeats the withdrawal before anybody reads.
            publication.take_if(|(_, _, known)| known.manifest_hash == kept.manifest_hash);
        }
        let Some((published_at, time, Publication { charge, .. })) = publication else {
            return readers;
        };
        let charged = history.charged().iter().find(|charged| charged.charge.id == *charge);
        let Some(charge) = charged.map(|charged| &charged.charge) else { return readers };
        self.add_entitled(&mut readers, (charge, release), time, &(published_at..=withdrawn_at));
        readers
    }

    /// Adds those whose agreements gave a release during some entries. A partner's own release has no other reader.
    fn add_entitled(
        &self,
        readers: &mut BTreeSet<String>,
        (charge, release): (&Charge, &str),
        published: &str,
        readable: &RangeInclusive<u64>,
    ) {
        if is_own(charge, release) {
            *readers = BTreeSet::from([charge.partner.clone()]);
            return;
        }
        let overlaps =
            |tenure: &&Tenure| tenure.until > *readable.start() && tenure.from <= *readable.end();
        for Tenure { partner, terms, .. } in self.tenures.iter().filter(overlaps) {
            if *partner == charge.partner
                || terms.as_ref().is_none_or(|terms| covers(terms, charge, published))
            {
                readers.insert(partner.clone());
            }
        }
    }

    /// The last address that any agreement of a partner gave for notices. A restore does not make an older one the last.
    pub fn contact(&self, partner: &str) -> Option<String> {
        let newest_first = self.tenures.iter().rev().filter(|tenure| tenure.partner == partner);
        let mut written = newest_first.filter(|tenure| !tenure.is_put_back);
        written.find_map(|tenure| tenure.terms.as_ref()?.terms.contact.clone())
    }
}

/// Whether an agreement gives what a charge paid for, and had not expired when that was published.
fn covers(agreement: &Agreement, charge: &Charge, published: &str) -> bool {
    let has_subject = if charge.subject.is_question() {
        // Partners share stored answers.
        agreement.questions
    } else {
        agreement.products.iter().any(|product| product == charge.subject.name())
    };
    // In no time zone does a day end later than in the one twelve hours behind UTC.
    let day = published.parse::<Timestamp>().map(|at| jiff::tz::offset(-12).to_datetime(at).date());
    let had_expired = day.is_ok_and(|day| agreement.expires < day);
    has_subject && agreement.periods.contains(&charge.period) && !had_expired
}
