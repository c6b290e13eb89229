//! Who consented to the use of their web records, as the tables of pseudonyms have it.

use arrow::array::{BooleanArray, UInt32Array};
use error::Result;
use publication::Period;

use crate::vault::{Vault, table};

impl Vault {
    /// Whether each person of a month consented, by ordinal.
    ///
    /// The newest table that names a person decides, and in it one consenting SIM is enough. A withdrawal in a later month
    /// takes the consent back.
    #[doc(hidden)]
    pub fn consents(&self, period: Period) -> Result<Vec<bool>> {
        let record = self.record(period);
        let mut consents = vec![false; usize::try_from(record.persons).unwrap_or_default()];
        for stored in &record.pseudonyms {
            let (pseudonyms, mut is_named) =
                (self.whole_table(stored)?, vec![false; consents.len()]);
            table::read(&pseudonyms, |batch| {
                let persons: &UInt32Array = table::column(batch, 1, &pseudonyms)?;
                let flags: &BooleanArray = table::column(batch, 2, &pseudonyms)?;
                for (person, flag) in persons.values().iter().zip(flags.values()) {
                    // A number above all persons is a status without a person.
                    let at = usize::try_from(*person).unwrap_or(usize::MAX);
                    if let Some((own, is_named)) = consents.get_mut(at).zip(is_named.get_mut(at)) {
                        *own = flag || (*is_named && *own);
                        *is_named = true;
                    }
                }
                Ok(())
            })?;
        }
        for person in self.uncounted(period, &record)?.without_consent {
            if let Some(consent) = usize::try_from(person).ok().and_then(|at| consents.get_mut(at))
            {
                *consent = false;
            }
        }
        Ok(consents)
    }
}
