//! The weigher of products that are released one after another: it is made once for all that have the same basis.

use std::sync::{Arc, Mutex, PoisonError};

use error::Result;
use ledger::disk::Disk;
use publication::dimension::{CodeList, Codes, Dimension};
use vault::population::Census;

use crate::publish::{self, Weigher};
use crate::run::published::Folder;

/// The last weigher that was made.
#[derive(Default)]
pub(crate) struct Weighers(Mutex<Option<(Basis, Arc<Weigher>)>>);

/// All that a weigher follows from, within one geography.
#[derive(PartialEq)]
struct Basis {
    residents: Folder,
    census: String,
    coverage: Vec<String>,
    /// The lists of homes, genders and age bands.
    lists: Vec<CodeList>,
}

impl Weighers {
    /// The weigher from a release of residents and a census.
    ///
    /// # Errors
    /// As [`publish::read`].
    pub fn of(
        &self,
        (disk, residents): (&dyn Disk, Folder),
        census: &Census,
        codes: &Codes,
    ) -> Result<Arc<Weigher>> {
        let of_people = Dimension::ALL.into_iter().filter(|it| it.partitions_people());
        let lists = of_people.map(|it| codes.list(it).clone()).collect();
        let coverage = codes.coverage().to_vec();
        let basis = Basis { residents, census: census.hash.clone(), coverage, lists };
        let mut last = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, weigher)) = last.as_ref().filter(|it| it.0 == basis) {
            return Ok(Arc::clone(weigher));
        }
        let release = publish::read(disk, &basis.residents.0, &basis.residents.1)?;
        let weigher = Arc::new(Weigher::new(codes, &release.sheet, &release.manifest, census));
        *last = Some((basis, Arc::clone(&weigher)));
        Ok(weigher)
    }
}
