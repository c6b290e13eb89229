//! The one list of sensitive places of a data folder, and how it is applied to the masts of each retained month.
//!
//! The list and the masts of all months change in one batch, so no count sees one without the other. No row of a
//! person is read or changed. Proof: sensitive.md. Source: inputs §7.

mod upgrade;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use error::Result;
use jiff::civil::Date;
use publication::Period;
use reference::{
    Atlas, Geography, MAST_M, MastAntennas, Network, Point, SensitivePlace, serving_antennas,
    serving_masts, shut_whole_districts,
};

use super::closures::{MonthDays, MonthMasts};
use crate::vault::batch::Batch;
use crate::vault::manifest::{Manifest, PeriodRecord, Stored};
use crate::vault::topology::{CoverageMaps, Topology, read_maps};
use crate::vault::{Vault, facts, spans};
pub use upgrade::join_monthly_lists;

impl Vault {
    /// The places where nobody is counted, in any month.
    ///
    /// # Errors
    /// `F10` when the list is damaged.
    #[doc(hidden)]
    pub fn sensitive_places(&self) -> Result<Vec<SensitivePlace>> {
        self.manifest.sensitive.as_ref().map_or(Ok(Vec::new()), |it| facts::read(&self.whole(it)?))
    }

    /// The masts of a month, with their closures.
    ///
    /// # Errors
    /// `F10` when their file is damaged.
    #[doc(hidden)]
    pub fn month_masts(&self, period: Period) -> Result<MonthMasts> {
        let stored =
            self.manifest.periods.get(&period.to_string()).and_then(|it| it.masts.as_ref());
        MonthMasts::read(stored.map(|it| self.whole(it)).transpose()?.as_deref())
    }
}

/// Applies a list of sensitive places to months, within one batch.
pub struct Shutter<'vault> {
    vault: &'vault Vault,
    batch: &'vault Batch,
    geography: Arc<Geography>,
    places: Vec<SensitivePlace>,
    /// The places that were listed before this batch, and are not now.
    removed: Vec<SensitivePlace>,
    maps: CoverageMaps,
}

impl<'vault> Shutter<'vault> {
    /// Makes `places` the list of the batch's `manifest`.
    ///
    /// # Errors
    /// A fault when the vault cannot be read or written.
    pub fn begin(
        vault: &'vault Vault,
        batch: &'vault Batch,
        geography: Arc<Geography>,
        mut places: Vec<SensitivePlace>,
        manifest: &mut Manifest,
    ) -> Result<Self> {
        let order =
            |it: &SensitivePlace| [it.latitude, it.longitude, it.radius_m].map(f64::to_bits);
        places.sort_by_key(order);
        places.dedup();
        let mut removed = vault.sensitive_places()?;
        if places != removed {
            let write = || facts::write(batch, "sensitive", places.iter());
            manifest.sensitive = (!places.is_empty()).then(write).transpose()?;
        }
        removed.retain(|it| places.binary_search_by_key(&order(it), order).is_err());
        let mut shutter =
            Self { vault, batch, geography, places, removed, maps: CoverageMaps::new() };
        let maps = manifest.reference.coverage.as_ref().map(|it| shutter.path(it)).transpose()?;
        shutter.maps = read_maps(maps.as_deref())?;
        Ok(shutter)
    }

    /// Applies the list to the months of the manifest; returns what the operator is told about those that changed.
    ///
    /// # Errors
    /// A fault when the vault cannot be read or written.
    pub fn shut_months(
        &self,
        manifest: &mut Manifest,
        except: Option<Period>,
    ) -> Result<Vec<String>> {
        let (mut lines, stored) = (Vec::new(), &self.vault.manifest);
        let has_new_maps =
            !self.places.is_empty() && manifest.reference.coverage != stored.reference.coverage;
        if manifest.sensitive == stored.sensitive && !has_new_maps {
            return Ok(lines);
        }
        for (month, record) in manifest.periods.iter_mut().filter(|(_, it)| !it.cells.is_empty()) {
            let period = month.parse()?;
            if Some(period) == except {
                continue;
            }
            let (before, masts) =
                (self.vault.month_masts(period)?, self.shut_month(period, record, None)?);
            if masts != before {
                record.masts = Some(masts.write(self.batch, period)?);
                lines.extend(describe(&masts, period, record, &self.geography));
            }
        }
        Ok(lines)
    }

    /// The masts of one month under the list. `tiles` are given if its cells or maps are new.
    ///
    /// # Errors
    /// A fault when the vault cannot be read.
    pub fn shut_month(
        &self,
        period: Period,
        record: &PeriodRecord,
        tiles: Option<Network>,
    ) -> Result<MonthMasts> {
        let (topology, mut masts) =
            (self.topology(period, record)?, self.vault.month_masts(period)?);
        if tiles.is_some() || record.masts.is_none() {
            masts.open = self.open_network(&topology, tiles);
            masts.antennas = topology.antennas(&masts.open, &self.maps, masts.antennas);
        }
        self.shut(&mut masts, period, record, &topology)?;
        Ok(masts)
    }

    fn shut(
        &self,
        masts: &mut MonthMasts,
        period: Period,
        record: &PeriodRecord,
        topology: &Topology,
    ) -> Result<()> {
        let serving = |places: &[SensitivePlace]| self.serving(places, masts, topology);
        let (mut shut, sealed) =
            (serving(&self.places), MonthDays::of(record.presence.days.keys()));
        let left_out = shut_whole_districts(&topology.cells, &mut shut);
        // New cells or maps do not change whom a mast served when its rows were stored. Only a removal opens it.
        let mut freed = BTreeSet::new();
        if !self.removed.is_empty() {
            freed = &serving(&self.removed) | &serving(&self.places);
            shut_whole_districts(&topology.cells, &mut freed);
        }
        let with_rows = masts
            .shut()
            .filter(|(_, it)| it.has_earlier_homes || !sealed.without(it.days_dropped).is_empty());
        shut.extend(
            with_rows
                .map(|(mast, _)| mast)
                .filter(|it| !self.places.is_empty() && !freed.contains(it)),
        );

        let stored_files = self.vault.record(period).cells.len();
        let known_masts =
            topology.masts_after.iter().take(stored_files).next_back().copied().unwrap_or(0);
        for cell in &topology.cells {
            let Some(mast) = cell.mast.filter(|it| shut.contains(it)) else { continue };
            let closure = masts.closures.entry(mast).or_default();
            closure.districts.insert(cell.district);
            // No sealed day can hold events of a mast that this batch brings.
            if mast >= known_masts {
                closure.days_dropped = sealed;
            }
        }
        let without_homes = self.shut_all_month(period.before()?)?;
        for (&mast, closure) in &mut masts.closures {
            closure.is_shut = shut.contains(&mast);
            closure.districts_left_out = &closure.districts & &left_out;
            let is_here = |it: &Point| {
                masts.open.point(mast).is_some_and(|own| own.distance_m(*it) <= MAST_M)
            };
            closure.has_earlier_homes |= !sealed.without(closure.days_dropped).is_empty()
                || without_homes.as_ref().is_some_and(|it| !it.iter().any(is_here));
        }
        masts.counted = masts.open.clone().without_positions(|mast, sector| {
            u32::try_from(mast).is_ok_and(|it| shut.contains(&it))
                || self
                    .geography
                    .sectors
                    .get(sector)
                    .is_some_and(|it| left_out.contains(&it.district))
        });
        Ok(())
    }

    /// The masts that serve any of some places, through a cell or through the stored map of an antenna.
    fn serving(
        &self,
        places: &[SensitivePlace],
        masts: &MonthMasts,
        topology: &Topology,
    ) -> BTreeSet<u32> {
        if places.is_empty() {
            return BTreeSet::new();
        }
        let antennas = masts.antennas.values().flat_map(MastAntennas::open);
        &serving_masts(places, &topology.cells, &masts.open, &self.maps, &self.geography)
            | &serving_antennas(places, antennas, &self.geography)
    }

    /// Where the masts are that were shut on every day of a month; `None` if it has no day, and so hands on no home.
    fn shut_all_month(&self, period: Period) -> Result<Option<Vec<Point>>> {
        let sealed = MonthDays::of(self.vault.record(period).presence.days.keys());
        if sealed.is_empty() || self.places.is_empty() {
            return Ok(None);
        }
        let masts = self.vault.month_masts(period)?;
        let always = masts.shut().filter(|(_, it)| sealed.without(it.days_dropped).is_empty());
        Ok(Some(always.filter_map(|(mast, _)| masts.open.point(mast)).collect()))
    }

    fn topology(&self, period: Period, record: &PeriodRecord) -> Result<Topology> {
        Topology::read(
            &record.cells.iter().map(|it| self.path(it)).collect::<Result<Vec<_>>>()?,
            period,
        )
    }

    fn open_network(&self, topology: &Topology, tiles: Option<Network>) -> Network {
        let build = || topology.sites.network(&self.geography, &Atlas::new(&self.geography));
        topology.mapped(&tiles.unwrap_or_else(build), &self.maps)
    }

    /// Where a file is, in this batch or else in the vault.
    fn path(&self, stored: &Stored) -> Result<PathBuf> {
        self.vault.staged(self.batch, stored)
    }
}

/// Tells the operator how much of a month's network is shut, and which stored presence is withheld.
#[must_use]
pub fn describe(
    masts: &MonthMasts,
    period: Period,
    record: &PeriodRecord,
    geography: &Geography,
) -> Vec<String> {
    let (shut, all) = (masts.shut().count(), masts.open.masts().len());
    let permille = (1_000 * shut + all / 2) / all.max(1);
    let mut lines = vec![format!(
        "sensitive places shut {shut} of {all} masts in {period}, {}.{} % of the network",
        permille / 10,
        permille % 10
    )];
    let sealed = record.presence.days.keys().filter_map(|it| it.parse().ok());
    let days: Vec<Date> = sealed.filter(|it| !masts.withheld_districts(*it).is_empty()).collect();
    let districts: BTreeSet<u16> =
        days.iter().flat_map(|it| masts.withheld_districts(*it)).collect();
    let named =
        districts.iter().take(10).filter_map(|it| geography.districts.get(usize::from(*it)));
    let mut names: Vec<String> = named.map(|it| it.code.clone()).collect();
    if districts.len() > names.len() {
        names.push(format!("and {} more", districts.len() - names.len()));
    }
    if !days.is_empty() {
        lines.push(format!(
            "`presence` and `activity` of {} are withheld on {}: these days were loaded before a sensitive place there \
             was known. To count the other masts again, load the days with --replace",
            names.join(", "),
            spans(days.into_iter()).join(", ")
        ));
    }
    lines
}
