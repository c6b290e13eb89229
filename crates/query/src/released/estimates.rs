//! What one reader may see, in the form in which the estimator reads it.
//!
//! Guarantee: every cell comes from a [`Current`] release, and so has passed the reader's limits.

mod cells;
mod facts;
mod tidy_rows;

use std::rc::Rc;
use std::sync::Arc;

use engine::run::{Partner, Run};
use error::Code;
use estimator::counts::Calibration;
use estimator::{Basis, Published};
use publication::Manifest;
use publication::dimension::Dimension;
use publication::pools::ReleasePools;
use reference::Geography;

pub use self::facts::PublicFacts;
pub(super) use self::tidy_rows::TidyRows;
use super::Current;
use super::part::PartsByProduct;
use crate::error::{Error, Result};

/// The current releases that one reader may see.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Readable {
    /// One for each product, and one more for the reader's own zones.
    pub products: Vec<Current>,
    facts: Arc<PublicFacts>,
    /// Whether the agreement names places, or is that of a public authority, to which small places are barred.
    has_only_some_places: bool,
}

impl Readable {
    /// Of the releases that a session has given to `partner`. No row is read.
    ///
    /// # Errors
    /// A fault when the vault's manifest, which has the holidays, cannot be read.
    pub fn new(products: Vec<Current>, run: &Run<'_>, partner: &Partner) -> Result<Self> {
        Ok(Self {
            products,
            facts: Arc::new(PublicFacts::read(run)?),
            has_only_some_places: partner.places.is_some() || partner.authority.is_some(),
        })
    }

    pub(super) fn of_parts(
        parts: &PartsByProduct,
        facts: &Arc<PublicFacts>,
        has_only_some_places: bool,
    ) -> Self {
        let products = parts.iter().flat_map(|(product, parts)| {
            [false, true].map(|is_of_own_zones| {
                let chosen = parts.iter().filter(|part| part.listed.is_own == is_of_own_zones);
                Current::of_parts(product, chosen.cloned().collect())
            })
        });
        let products = products.flatten().collect();
        Self { products, facts: Arc::clone(facts), has_only_some_places }
    }

    fn holder_of(&self, release: &Manifest) -> Result<&Current> {
        let holds = |current: &&Current| {
            current.product == release.product
                && current.manifests.iter().any(|manifest| manifest.id == release.id)
        };
        self.products.iter().find(holds).ok_or_else(|| {
            Error::fault(Code::F03, format!("the release {} is not the reader's", release.id))
        })
    }
}

impl Published for Readable {
    fn releases(&self, product: &str) -> Vec<&Manifest> {
        let of_product = self.products.iter().filter(|current| current.product == product);
        let mut releases: Vec<&Manifest> = Vec::new();
        for manifest in of_product.flat_map(|current| &current.manifests) {
            // Where there is no public release, the own zones stand for their product too.
            if releases.iter().all(|known| known.id != manifest.id) {
                releases.push(manifest);
            }
        }
        releases
    }

    fn tables(&self, release: &Manifest, basis: Basis) -> Result<Vec<Rc<dyn estimator::Table>>> {
        let holder = self.holder_of(release)?;
        let tables = match basis {
            Basis::Adults => holder.weighted_tables(&release.period)?,
            _ => holder.tables(&release.period)?,
        };
        Ok(tables.into_iter().map(|table| -> Rc<dyn estimator::Table> { Rc::new(table) }).collect())
    }

    fn pools(&self, release: &Manifest) -> Result<ReleasePools> {
        self.holder_of(release)?.pools(&release.period)
    }

    fn geography(&self) -> &Geography {
        &self.facts.geography
    }

    fn sees_all_places(&self) -> bool {
        !self.has_only_some_places
    }

    fn calibration(&self) -> Calibration {
        self.facts.calibration
    }

    fn name(&self, key: Dimension, code: &str) -> Option<String> {
        match key.level() {
            Some(level) => self.facts.geography.name_of(level, code).map(str::to_owned),
            None if key == Dimension::Site || key.is_second_site() => {
                self.facts.site_labels.get(code).cloned()
            }
            None if key == Dimension::Mcc => reference::country_of_mcc(code).map(str::to_owned),
            None => None,
        }
    }
}
