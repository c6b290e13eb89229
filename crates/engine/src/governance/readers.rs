//! Who could read a release or an answer at any time, and so is owed a notice about it.
//!
//! Reads in SQL are not recorded. So every partner counts that had an agreement for it at any moment between its publication
//! and its withdrawal, whatever has become of that agreement. Source: governance §2.

use std::collections::BTreeSet;

use access::Agreement;
use error::Result;
use jiff::Timestamp;
use ledger::{Charge, History, Record};

use super::entry_numbers::numbered;
use super::own_releases::is_own;
use super::rights::{AgreementVersion, agreement_versions};
use crate::run::Run;

/// A partner's agreement during some entries of the ledger.
struct Tenure {
    partner: String,
    /// None if the text is lost, so that it may have allowed anything.
    terms: Option<Agreement>,
    from: u64,
    until: u64,
}

/// All agreements that an instance has had, the oldest first.
pub(crate) struct Readers(Vec<Tenure>);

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
            all.push(Tenure { partner, terms, from: number, until: complete_since });
        }
        for AgreementVersion { partner, text, from, until } in versions {
            // An invalid file lets nobody read.
            if let terms @ Some(_) = Agreement::from_text(&partner, &text) {
                all.push(Tenure { partner, terms, from, until: until.unwrap_or(u64::MAX) });
            }
        }
        Ok(Self(all))
    }

    /// The partners who could read the release or answer with this id, or downloaded it.
    pub fn of(&self, history: &History, release: &str) -> BTreeSet<String> {
        let (mut publication, mut withdrawn_at) = (None, u64::MAX);
        let mut readers = BTreeSet::new();
        for (number, entry) in numbered(history) {
            match &entry.record {
                Record::Publication(published) if published.release == release => {
                    publication = Some((number, &entry.at, &published.charge));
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
        let Some((published_at, time, charge)) = publication else { return readers };
        let charged = history.charged().iter().find(|charged| charged.charge.id == *charge);
        let Some(charge) = charged.map(|charged| &charged.charge) else { return readers };
        if is_own(charge, release) {
            return BTreeSet::from([charge.partner.clone()]);
        }
        let overlaps =
            |tenure: &&Tenure| tenure.until > published_at && tenure.from <= withdrawn_at;
        for Tenure { partner, terms, .. } in self.0.iter().filter(overlaps) {
            if *partner == charge.partner
                || terms.as_ref().is_none_or(|terms| covers(terms, charge, time))
            {
                readers.insert(partner.clone());
            }
        }
        readers
    }

    /// The last address that any agreement of a partner gave for notices.
    pub fn contact(&self, partner: &str) -> Option<String> {
        let mut newest_first = self.0.iter().rev().filter(|tenure| tenure.partner == partner);
        newest_first.find_map(|tenure| tenure.terms.as_ref()?.terms.contact.clone())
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
