//! The operator's other systems, which deliver the simulated files night by night.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use fastrand::Rng;
use jiff::ToSpan;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use simulator::score::{CensusGroup, Town, Zoning};
use simulator::{Market, World};

use crate::Result;
use crate::probes::{Probes, checksum_of};
use crate::script::{KILLED_NIGHT, LATE_DAY, Settings, period_of};

/// The folder in which deliveries arrive, within the rehearsal's.
pub(crate) const INBOX: &str = "deliveries";

/// The files of every delivery; the marker comes last.
const IN_EVERY_DELIVERY: [&str; 2] = ["opt_out.csv", "_SUCCESS"];

const MANIFEST: &str = "manifest.txt";

/// How often files miss a collection, and how many. As many are collected twice.
const LATE_ONE_NIGHT_IN: usize = 5;
const LATE_FILES_MAX: usize = 3;

pub(crate) struct Feed {
    dir: PathBuf,
    first_day: Date,
    delivered: BTreeSet<Date>,
    /// None where each day is one file.
    probes: Option<Probes>,
    random: Rng,
    /// The files that missed the last collection, by their names in a delivery.
    late: Vec<PathBuf>,
    /// Files of the last delivery that come once more: where each is, and its name in a delivery.
    repeated: Vec<(PathBuf, PathBuf)>,
}

impl Feed {
    pub fn new(dir: &Path, settings: &Settings) -> Result<Self> {
        let zone = TimeZone::get(if settings.abroad { "Asia/Dhaka" } else { "Europe/London" })?;
        Ok(Self {
            dir: dir.to_owned(),
            first_day: settings.first_day(),
            delivered: BTreeSet::new(),
            probes: (!settings.whole_days).then(|| Probes::new(settings.seed, zone)),
            random: Rng::with_seed(settings.seed),
            late: Vec::new(),
            repeated: Vec::new(),
        })
    }

    pub fn simulate(&self, market: Market, world: &World) -> Result<()> {
        simulator::simulate_in(market, world, &self.month_dir(world.first_day))?;
        Ok(())
    }

    /// Gives a month what other zones than postcodes need: the position of each postcode, and a census by these zones.
    pub fn add_lookups(&self, world: &World, zoning: &Zoning) -> Result<()> {
        let town = Town::new(world)?;
        let mut postcodes = "postcode,lat,lon\n".to_owned();
        for address in town.addresses() {
            postcodes += &format!(
                "{},{},{}\n",
                address.postcode, address.position.lat, address.position.lon
            );
        }
        let mut census = "zone,gender,age_band,people\n".to_owned();
        for (CensusGroup { sector, gender, age_band, .. }, adults) in town.census(zoning) {
            census += &format!("{sector},{gender},{age_band},{adults:.0}\n");
        }
        let raw = self.month_dir(world.first_day).join("raw");
        fs::write(raw.join("postcodes.csv"), postcodes)?;
        Ok(fs::write(raw.join("population.csv"), census)?)
    }

    /// Delivers the days before a night that have not come yet: one folder for each month, and one for the late day.
    ///
    /// If another night follows at once, some files may miss this one.
    pub fn deliver(&mut self, night: Date, is_followed: bool) -> Result<()> {
        let written = written_for(night)?;
        if night == KILLED_NIGHT {
            self.deliver_days(&[LATE_DAY], written, false)?;
        }
        let past = self.first_day.series(1.day()).take_while(|day| *day < night);
        let due: Vec<Date> =
            past.filter(|day| *day != LATE_DAY && self.delivered.insert(*day)).collect();
        // Nobody can know yet which files to expect.
        let may_be_late = is_followed && due.len() == 1 && self.delivered.len() > 2;
        due.chunk_by(|day, next| day.month() == next.month())
            .try_for_each(|days| self.deliver_days(days, written, may_be_late))
    }

    /// Puts the records of some days into a folder, with those that came late; returns their names there.
    fn collect(&mut self, days: &[Date], folder: &Path, may_be_late: bool) -> Result<Vec<PathBuf>> {
        let (raw, held) = (self.month_dir(days[0]).join("raw"), self.dir.join("simulated/late"));
        let mut names: Vec<PathBuf> = Vec::new();
        for class in ["events", "web"].into_iter().filter(|class| raw.join(class).exists()) {
            fs::create_dir_all(folder.join(class))?;
            fs::create_dir_all(held.join(class))?;
            for day in days {
                let name = PathBuf::from(format!("{class}/{day}.parquet"));
                if let Some(probes) = &self.probes {
                    let parts = probes.cut(&raw.join(&name), *day, &folder.join(class))?;
                    names.extend(parts.iter().map(|part| Path::new(class).join(part)));
                    fs::remove_file(raw.join(name))?;
                } else {
                    fs::rename(raw.join(&name), folder.join(&name))?;
                    names.push(name);
                }
            }
        }
        let checksums: Vec<PathBuf> = names.iter().map(|name| checksum_of(name)).collect();
        let (came_late, came_again) =
            (std::mem::take(&mut self.late), std::mem::take(&mut self.repeated));
        if may_be_late && self.probes.is_some() {
            self.late = names.drain(self.some_of(names.len())).collect();
            let repeated = &names[self.some_of(names.len())];
            self.repeated = repeated.iter().map(|name| (folder.join(name), name.clone())).collect();
        }
        for name in &self.late {
            fs::rename(folder.join(name), held.join(name))?;
            fs::write(folder.join(name).with_extension("parquet.filepart"), "PAR1")?;
            names.push(name.with_extension("parquet.filepart"));
        }
        for name in came_late {
            fs::rename(held.join(&name), folder.join(&name))?;
            names.push(name);
        }
        for (earlier, name) in came_again {
            fs::copy(earlier, folder.join(&name))?;
            names.push(name);
        }
        if self.probes.is_some() {
            let listed: Vec<_> = names.iter().map(|name| name.to_string_lossy()).collect();
            fs::write(folder.join(MANIFEST), listed.join("\n"))?;
            names.push(MANIFEST.into());
            names.extend(checksums);
        }
        Ok(names)
    }

    /// The positions of a few consecutive files among so many; in most nights, none.
    fn some_of(&mut self, files: usize) -> std::ops::Range<usize> {
        if self.random.usize(..LATE_ONE_NIGHT_IN) > 0 {
            return 0..0;
        }
        let first = self.random.usize(..files);
        first..files.min(first + self.random.usize(1..=LATE_FILES_MAX))
    }

    fn deliver_days(
        &mut self,
        days: &[Date],
        written: SystemTime,
        may_be_late: bool,
    ) -> Result<()> {
        let raw = self.month_dir(days[0]).join("raw");
        let folder = self.dir.join(INBOX).join(days[0].to_string());
        let mut names = self.collect(days, &folder, may_be_late)?;
        // Customers, cells and public lists are moved, so they come with a month's first delivery only.
        for entry in fs::read_dir(&raw)? {
            let name = entry?.file_name();
            if raw.join(&name).is_file() && IN_EVERY_DELIVERY.iter().all(|own| name != *own) {
                fs::rename(raw.join(&name), folder.join(&name))?;
                names.push(name.into());
            }
        }
        for name in names {
            File::open(folder.join(name))?.set_modified(written)?;
        }
        for name in IN_EVERY_DELIVERY {
            fs::copy(raw.join(name), folder.join(name))?;
            File::open(folder.join(name))?.set_modified(written)?;
        }
        Ok(())
    }

    fn month_dir(&self, day: Date) -> PathBuf {
        self.dir.join("simulated").join(period_of(day))
    }
}

/// When the files for a night's run are written.
pub(crate) fn written_for(night: Date) -> Result<SystemTime> {
    let second = night.at(1, 0, 0, 0).in_tz("UTC")?.timestamp().as_second();
    Ok(SystemTime::UNIX_EPOCH + Duration::from_secs(second.try_into()?))
}
