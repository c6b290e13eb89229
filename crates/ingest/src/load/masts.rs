//! The network that stays are found in: built when cells change, and shut where places are sensitive.

use std::collections::BTreeSet;

use reference::Network;

use super::Load;
use super::coverage::{Maps, mapped};
use crate::cells::Cells;
use crate::location::Locator;
use crate::seal::Masts;
use crate::sensitive::Shut;
use engine::vault::masts;
use error::Result;

impl Load<'_> {
    /// Whether this instance stores stays.
    pub(super) const fn keeps_stays(&self) -> bool {
        self.instance.config.retention.stays > 0
    }

    /// The network from now on; `built` has the tiles of new cells, and `maps` are there if some are new. `None` if no stays are stored.
    ///
    /// Guarantee: a mast with a cell at a sensitive place has no sector and no deployment, and no mast has a sector in
    /// a district that is left out.
    pub(super) fn masts(
        &mut self,
        cells: &Cells,
        shut: &Shut,
        (built, maps): (Option<Network>, Option<Maps>),
    ) -> Result<Option<Masts>> {
        // Stays that are still stored need a network that knows the newest cells and sensitive places; so do outages.
        let is_needed = self.record.masts.is_some() || self.manifest.reference.outages.is_some();
        if cells.is_empty() || !self.keeps_stays() && !is_needed {
            return Ok(None);
        }
        let (sites, mut of_deployment) = cells.mast_sites();
        let stored = self.record.masts.as_ref().map(|it| masts::read(&self.vault.whole(it)?));
        let stored = stored.transpose()?;
        let open = if let Some(same) = stored.as_ref().filter(|_| built.is_none() && maps.is_none())
        {
            same.clone()
        } else {
            let tiles = built.unwrap_or_else(|| Locator::new(&self.geography).network(&sites));
            mapped(tiles, cells, &maps.map_or_else(|| self.stored_maps(), Ok)?)
        };
        let closed = of_deployment.iter().zip(&shut.deployments).filter(|it| *it.1);
        let closed: BTreeSet<u32> = closed.filter_map(|it| *it.0).collect();
        for mast in &mut of_deployment {
            mast.take_if(|it| closed.contains(it));
        }
        let network = open.without_positions(|mast, sector| {
            let sector = self.geography.sectors.get(sector);
            u32::try_from(mast).is_ok_and(|it| closed.contains(&it))
                || sector.is_some_and(|it| shut.districts.contains(&it.district))
        });
        if stored.as_ref() != Some(&network) {
            self.record.masts = Some(masts::write(self.batch, self.period, &network)?);
        }
        Ok(self.keeps_stays().then_some(Masts { network, of_deployment }))
    }
}
