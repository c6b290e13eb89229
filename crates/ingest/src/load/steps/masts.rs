//! The network that sightings name: built when cells change, and shut where places are sensitive.

use std::sync::Arc;

use reference::{Network, SensitivePlace, Territory};

use super::Load;
use crate::places::cells::Cells;
use crate::readers::rows::value_of;
use crate::record::coordinates::Locator;
use crate::record::fields::sensitive_places::{LATITUDE, LONGITUDE, RADIUS_M};
use crate::removal::sensitive_places::checked;
use crate::reports::load_report::IngestReport;
use crate::seal::{AntennaId, Masts};
use crate::sources::discovery::SourceFile;
use error::Result;
use vault::closures::{MonthDays, MonthMasts};
use vault::sensitive::{Shutter, describe};

impl Load<'_> {
    /// Whether this instance stores stays.
    pub(super) const fn keeps_stays(&self) -> bool {
        self.instance.config.retention.stays > 0
    }

    /// The sensitive places that these files list.
    pub(super) fn sensitive_places<'file>(
        &mut self,
        files: impl Iterator<Item = &'file SourceFile>,
    ) -> Result<Vec<SensitivePlace>> {
        let (mut places, geography) = (Vec::new(), Arc::clone(&self.geography));
        for file in files {
            let locator = Locator::new(&geography);
            let tally = self.read("sensitive places", file, |_, chunk, tally| {
                for (row, number) in chunk.numbered() {
                    let value = |field| value_of(chunk.real(field), row);
                    let place =
                        checked(&locator, value(LATITUDE).zip(value(LONGITUDE)), value(RADIUS_M));
                    places.extend(tally.add(number, place));
                }
                Ok(())
            })?;
            self.book.add(file, tally);
        }
        Ok(places)
    }

    /// Adds new places to the list, and applies it to all months; returns the masts of this one, if anything needs them.
    /// `tiles` are those of new cells or maps.
    pub(super) fn masts(
        &mut self,
        new_places: &[SensitivePlace],
        tiles: Option<Network>,
        report: &mut IngestReport,
    ) -> Result<MonthMasts> {
        if new_places.is_empty() && tiles.is_none() && self.record.masts.is_some() {
            return self.vault.month_masts(self.period);
        }
        let places = [&self.vault.sensitive_places()?, new_places].concat();
        let is_needed = self.keeps_stays()
            || !places.is_empty()
            || self.record.masts.is_some()
            || self.manifest.reference.outages.is_some();
        let shutter = Shutter::begin(
            self.vault,
            self.batch,
            Arc::clone(&self.geography),
            places,
            &mut self.manifest,
        )?;
        report.warnings.extend(shutter.shut_months(&mut self.manifest, Some(self.period))?);
        if is_needed && !self.record.cells.is_empty() {
            shutter.shut_month(self.period, &self.record, tiles)
        } else {
            Ok(MonthMasts::default())
        }
    }

    /// Whether each deployment is shut, and what sightings are made with, if they are stored.
    pub(super) fn shut_cells(
        &self,
        cells: &Cells,
        masts: &MonthMasts,
    ) -> (Vec<bool>, Option<Masts>) {
        let (_, mut open_masts) = cells.mast_sites();
        let shut = open_masts
            .iter_mut()
            .map(|mast| mast.take_if(|it| masts.is_shut(*it)).is_some())
            .collect();
        let has_stays = self.keeps_stays() && !cells.is_empty();
        let of_stays = has_stays.then(|| {
            let places = open_masts.iter().zip(cells.antennas(&open_masts, &masts.antennas));
            Masts {
                network: masts.counted.clone(),
                of_deployment: places
                    .map(|(mast, antenna)| mast.map(|mast| AntennaId { mast, antenna }))
                    .collect(),
                is_outside: Territory::masts_outside(&self.geography, &masts.counted),
            }
        });
        (shut, of_stays)
    }

    /// Stores the masts, with the days that this batch sealed under them, and reports a change of those that are shut.
    pub(super) fn store_masts(
        &mut self,
        mut masts: MonthMasts,
        has_list: bool,
        report: &mut IngestReport,
    ) -> Result<()> {
        let (before, now) =
            (self.vault.record(self.period).presence.days, &self.record.presence.days);
        let written = now.keys().filter(|day| before.get(*day) != now.get(*day));
        let afresh =
            written.clone().filter(|day| self.declaration.replaces || !before.contains_key(*day));
        masts.note_sealed(MonthDays::of(written), MonthDays::of(afresh));
        let stored = self.vault.month_masts(self.period)?;
        if masts != stored {
            self.record.masts = Some(masts.write(self.batch, self.period)?);
        }
        let numbers = |it: &MonthMasts| it.shut().map(|(mast, _)| mast).collect::<Vec<_>>();
        if has_list && self.record.masts.is_some() || numbers(&masts) != numbers(&stored) {
            report.warnings.extend(describe(&masts, self.period, &self.record, &self.geography));
        }
        let left_out = masts
            .districts_left_out()
            .into_iter()
            .filter_map(|it| self.geography.districts.get(usize::from(it)));
        report.areas_left_out = left_out.map(|it| it.code.clone()).collect();
        Ok(())
    }
}
