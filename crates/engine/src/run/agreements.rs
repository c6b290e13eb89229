//! The agreements of an instance, checked against its policy.

use std::path::PathBuf;

use access::{Agreement, Agreements, Use};
use jiff::civil::Date;

use super::{Places, of_access};
use crate::error::{Error, Result};
use crate::instance::Instance;
use crate::policy::Policy;
use crate::product;

/// A file of an agreement, and what it says or what is wrong with it.
pub struct Checked {
    /// The file.
    pub file: PathBuf,
    /// What it says.
    pub agreement: Result<Agreement>,
}

impl Checked {
    /// Why its partner is refused on a day, if it is.
    #[must_use]
    pub fn wrong(&self, today: Date) -> Option<Error> {
        match &self.agreement {
            Err(cause) => Some(cause.clone()),
            Ok(it) => {
                let expired = it.check(&Use::default(), today).err();
                expired.map(|it| of_access(it).at(self.file.display()))
            }
        }
    }
}

/// Checks every agreement of an instance against its policy: its places and products must exist.
///
/// # Errors
/// A fault when the folder of agreements cannot be read.
pub fn agreements(instance: &Instance, policy: &Policy) -> Result<Vec<Checked>> {
    let all = Agreements::of(&instance.root).all().map_err(of_access)?;
    let checked = all.into_iter().map(|(file, agreement)| {
        let agreement = agreement.map_err(of_access).and_then(|it| {
            Places::new(&policy.geography, &it.areas)?;
            it.products.iter().try_for_each(|it| product::named(it).map(drop))?;
            Ok(it)
        });
        let agreement = agreement.map_err(|it| it.at(file.display()));
        Checked { file, agreement }
    });
    Ok(checked.collect())
}
