//! Counts the customers who consented to web statistics, and those who did not, by age band.
//!
//! Guarantee: a person adds one to one side of one pair, by that person's own records. Proof of the release: ../../release.md.

use arrow::array::UInt32Array;
use error::Result;
use privacy::PartSums;
use publication::dimension::Dimension;
use reference::AgeBand;
use vault::people::Attributes;
use vault::{Snapshot, Vault, table};

use crate::count::Sealed;

impl Sealed {
    /// The same aggregates with the counts of consent, which the first family then measures beside its frame.
    #[doc(hidden)]
    pub fn with_consent(mut self, vault: &Vault, snapshot: &Snapshot) -> Result<Self> {
        let consents = vault.consents(snapshot.period)?;
        let mut by_age = vec![PartSums::default(); AgeBand::ALL.len() + 1];
        for path in &snapshot.people {
            table::read(snapshot.table(path), |batch| {
                let persons: &UInt32Array = table::column(batch, 0, path)?;
                for (person, attributes) in
                    persons.values().iter().zip(Attributes::of(batch, path)?)
                {
                    if snapshot.excluded.binary_search(person).is_ok() {
                        continue;
                    }
                    let band =
                        usize::from(attributes.get(Dimension::AgeBand)).min(AgeBand::ALL.len());
                    let consent = usize::try_from(*person).ok().and_then(|at| consents.get(at));
                    by_age[band].count(consent == Some(&true));
                }
                Ok(())
            })?;
        }
        if let Some(first) = self.counters.quality.first_mut() {
            first.consent_by_age = by_age;
        }
        Ok(self)
    }
}
