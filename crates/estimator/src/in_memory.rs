//! Whole releases that are held in memory, for a reader who may see all of them.

use std::rc::Rc;
use std::sync::Arc;

use error::Result;
use publication::dimension::Dimension;
use publication::grid::Grid;
use publication::pools::ReleasePools;
use publication::{Manifest, Publication, Read, Sheet, Weighted};
use reference::{Calendar, Geography};

use crate::published::{Basis, Published, Table};
use crate::sheet::SheetTable;

/// Some releases, with the public facts around them.
pub struct InMemory {
    pub(crate) releases: Vec<HeldRelease>,
    geography: Arc<Geography>,
    /// With the month of each release as that says.
    calendar: Calendar,
}

pub(crate) struct HeldRelease {
    pools: ReleasePools,
    pub manifest: Manifest,
    /// With the hidden cells of every place and site that has a figure.
    pub sheet: Rc<Sheet>,
    pub weighted: Option<Rc<Weighted>>,
}

impl InMemory {
    /// Without a release yet.
    #[must_use]
    pub fn new(geography: Arc<Geography>) -> Self {
        Self { releases: Vec::new(), calendar: geography.calendar().clone(), geography }
    }

    /// Adds a release. It counts adults only if it comes with its weights.
    ///
    /// # Errors
    /// A fault when its code lists cannot be read.
    pub fn add(&mut self, release: &Publication, weighted: Option<&Weighted>) -> Result<()> {
        self.add_on(&|file| std::fs::read(file), release, weighted)
    }

    /// The same for a release whose files come from `read`, as before its folder is written.
    ///
    /// # Errors
    /// As [`Self::add`].
    pub fn add_on(
        &mut self,
        read: Read<'_>,
        release: &Publication,
        weighted: Option<&Weighted>,
    ) -> Result<()> {
        if let Some(calendar) = release.manifest.facts().calendar() {
            let month: publication::Period = release.manifest.period.parse()?;
            self.calendar =
                std::mem::take(&mut self.calendar).with_month(month.first_day(), &calendar);
        }
        let mut manifest = release.manifest.clone();
        let sheet = match Grid::read(read, &release.path, &manifest)? {
            Some(grid) => grid.with_hidden_neighbours(&release.sheet, &manifest),
            None => release.sheet.clone(),
        };
        // Weights are kept by the position of their row, which the hidden rows have moved.
        let weighted = weighted.map(|weighted| {
            let moves = published_rows(&release.sheet).zip(published_rows(&sheet));
            let rows = moves.filter_map(|(from, to)| Some((to, weighted.rows.get(&from)?.clone())));
            Rc::new(Weighted { measures: weighted.measures.clone(), rows: rows.collect() })
        });
        if weighted.is_some() {
            manifest.files.entry(Weighted::PARQUET.to_owned()).or_default();
        } else {
            manifest.files.remove(Weighted::PARQUET);
        }
        self.releases.push(HeldRelease {
            pools: ReleasePools::read_on(read, &release.path, &manifest)?,
            manifest,
            sheet: Rc::new(sheet),
            weighted,
        });
        Ok(())
    }

    fn held(&self, release: &Manifest) -> Option<&HeldRelease> {
        self.releases.iter().find(|held| held.manifest.id == release.id)
    }
}

fn published_rows(sheet: &Sheet) -> impl Iterator<Item = usize> {
    (0..sheet.rows.len()).filter(|row| sheet.rows[*row].people.is_some())
}

impl Published for InMemory {
    fn releases(&self, product: &str) -> Vec<&Manifest> {
        self.releases
            .iter()
            .map(|held| &held.manifest)
            .filter(|release| release.product == product)
            .collect()
    }

    fn tables(&self, release: &Manifest, basis: Basis) -> Result<Vec<Rc<dyn Table>>> {
        let tables = self.held(release).into_iter().flat_map(|held| {
            SheetTable::all(&held.sheet, held.weighted.as_ref().filter(|_| basis == Basis::Adults))
        });
        Ok(tables.map(|table| -> Rc<dyn Table> { Rc::new(table) }).collect())
    }

    fn pools(&self, release: &Manifest) -> Result<ReleasePools> {
        Ok(self.held(release).map_or_default(|held| held.pools.clone()))
    }

    fn geography(&self) -> &Geography {
        &self.geography
    }

    fn calendar(&self) -> &Calendar {
        &self.calendar
    }

    fn sees_all_places(&self) -> bool {
        true
    }

    fn name(&self, key: Dimension, code: &str) -> Option<String> {
        self.geography.name_of(key.level()?, code).map(str::to_owned)
    }
}
