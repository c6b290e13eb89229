//! Marks the cells of a release that outages touch.
//!
//! A cell's mark is the lost share of the hours of the masts that serve its place, each weighted by its share there. It
//! is taken over the loaded hours that have the cell's labels; of a pair of places, it is the larger. Reads the
//! operator's list, masts and the calendar, never a person's row.

use std::collections::BTreeMap;

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use publication::dimension::{DAY_TYPES, Dimension, dayparts};
use publication::{ALL, OTHER, Outages, Sheet, View, Word};
use reference::{Atlas, Geography, MastSites};

use error::Result;
use planning::plan::PrivatePlan;
use vault::outages::Outage;
use vault::{Snapshot, Vault, masts};

/// A quarter of an hour in milliseconds: no time zone has a finer offset.
const QUARTER_MS: i64 = 900_000;

/// A local day and hour.
type Hour = (Date, u8);

/// The masts that serve a place.
#[derive(Default)]
struct Service {
    /// How many, each by its share there.
    masts: f64,
    /// How many of them were out of service, in the mean of each hour.
    lost: BTreeMap<Hour, f64>,
}

/// The outages of a month, for one view.
pub(super) struct Lost<'own> {
    snapshot: &'own Snapshot,
    days: Vec<Date>,
    /// By the number of the sector.
    sectors: BTreeMap<usize, Service>,
}

impl<'own> Lost<'own> {
    /// The outages that touch a product; `None` if there is none, or its rows have no radio cell.
    pub fn of(vault: &Vault, snapshot: &'own Snapshot, plan: &PrivatePlan) -> Result<Option<Self>> {
        let is_located =
            !plan.is_question() && !matches!(plan.view, View::Subscriber | View::Visit);
        let Some(path) = snapshot.stays.masts.as_ref().filter(|_| is_located) else {
            return Ok(None);
        };
        let (zone, mut outages) = (&snapshot.stays.zone, vault.outages()?);
        let (from, to) = snapshot.period.bounds_ms(zone)?;
        outages.retain(|it| it.start < to && it.end.is_none_or(|end| end > from));
        if outages.is_empty() {
            return Ok(None);
        }
        let (network, atlas) = (masts::read(path)?, Atlas::new(&snapshot.geography));
        let (mut sites, mut sectors) = (MastSites::default(), BTreeMap::<usize, Service>::new());
        for mast in network.masts() {
            sites.add(mast.lat, mast.lon);
        }
        let mut by_mast = BTreeMap::<u32, BTreeMap<Hour, f64>>::new();
        for own in outages.chunk_by(|one, other| one.cell == other.cell) {
            // Outages of a cell may overlap, and come by their start.
            let mut counted = from;
            for it in own {
                let (start, end) = (it.start.max(counted), it.end.map_or(to, |end| end.min(to)));
                add_hours(
                    by_mast.entry(sites.add(it.latitude, it.longitude)).or_default(),
                    it,
                    (start, end),
                    zone,
                );
                counted = counted.max(end);
            }
        }
        for (mast, number) in network.masts().iter().zip(0..).filter(|it| !it.0.shares.is_empty()) {
            let all: f64 = mast.sectors().map(|it| f64::from(it.1)).sum();
            // Only stays are divided among the sectors of a mast.
            let shares: Vec<(usize, f64)> = if plan.view.is_of_stays() {
                mast.sectors().map(|it| (it.0, f64::from(it.1) / all)).collect()
            } else {
                atlas.position(mast.lat, mast.lon).map(|it| (it, 1.0)).into_iter().collect()
            };
            let own = Service { masts: 1.0, lost: by_mast.remove(&number).unwrap_or_default() };
            for (sector, share) in shares {
                sectors.entry(sector).or_default().add(&own, share);
            }
        }
        Ok(Some(Self { snapshot, days: snapshot.days(plan.view).into_iter().collect(), sectors }))
    }

    /// The marks of a sheet of `plan`.
    pub fn marks(&self, plan: &PrivatePlan, sheet: &Sheet) -> Outages {
        let keys = || sheet.keys.iter().copied().enumerate();
        let places =
            keys().filter(|it| it.1.is_zone() || it.1.level().is_some() && !it.1.is_home());
        let places: Vec<_> = places.map(|(at, key)| (at, self.places(plan, key))).collect();
        let is_time = |it| {
            matches!(it, Dimension::Day | Dimension::DayType | Dimension::Daypart | Dimension::Hour)
        };
        let times: Vec<_> = keys().filter(|it| is_time(it.1)).collect();
        let mut everywhere = Service::default();
        self.sectors.values().for_each(|it| everywhere.add(it, 1.0));
        let (mut marks, mut hours, mut known) =
            (Outages::default(), BTreeMap::new(), BTreeMap::new());
        for row in &sheet.rows {
            let is_named =
                |it: &&Word| ![ALL, OTHER, publication::ANY].contains(&it.as_str());
            let label = |at: usize| row.labels.get(at).filter(is_named).map(Word::as_str);
            let named = places.iter().filter_map(|(at, own)| Some((*at, label(*at)?, own)));
            let has_place = named.clone().next().is_some();
            let touched =
                named.filter_map(|(at, code, own)| Some((Some((at, code)), own.get(code)?)));
            let mut share = 0.0_f64;
            for (place, service) in touched.chain((!has_place).then_some((None, &everywhere))) {
                let time: Vec<_> =
                    times.iter().filter_map(|(at, key)| Some((*key, label(*at)?))).collect();
                let hours = hours.entry(time.clone()).or_insert_with(|| self.hours(&time));
                share =
                    share.max(*known.entry((place, time)).or_insert_with(|| service.share(hours)));
            }
            marks.note(&row.labels, share);
        }
        marks
    }

    /// The places of a key that an outage touches, by code.
    fn places<'plan>(
        &'plan self,
        plan: &'plan PrivatePlan,
        key: Dimension,
    ) -> BTreeMap<&'plan str, Service> {
        let (land, mut all): (&Geography, BTreeMap<_, Service>) =
            (&self.snapshot.geography, BTreeMap::new());
        if let Some(level) = key.level() {
            let codes: Vec<&str> = land.codes(level).collect();
            for (sector, own) in &self.sectors {
                if let Some(code) = land.number(*sector, level).and_then(|it| codes.get(it)) {
                    all.entry(*code).or_default().add(own, 1.0);
                }
            }
        } else {
            for (_, zone) in plan.codes.zones(key) {
                let own = zone.members().filter_map(|it| self.sectors.get(&it));
                own.for_each(|it| all.entry(zone.name.as_str()).or_default().add(it, 1.0));
            }
        }
        all.retain(|_, it| !it.lost.is_empty());
        all
    }

    /// The loaded hours that have these labels.
    fn hours(&self, labels: &[(Dimension, &str)]) -> Vec<Hour> {
        let has = |(day, hour): Hour, &(key, label): &(Dimension, &str)| match key {
            Dimension::Day => day.to_string() == label,
            Dimension::DayType => DAY_TYPES[usize::from(self.snapshot.is_free(day))] == label,
            Dimension::Daypart => dayparts::holds(label, hour),
            _ => label.parse() == Ok(hour),
        };
        let all = self.days.iter().flat_map(|day| (0..24).map(|hour| (*day, hour)));
        all.filter(|it| labels.iter().all(|label| has(*it, label))).collect()
    }
}

impl Service {
    fn add(&mut self, other: &Self, share: f64) {
        self.masts += share * other.masts;
        for (hour, lost) in &other.lost {
            *self.lost.entry(*hour).or_default() += share * lost;
        }
    }

    /// The share of some hours that was lost.
    fn share(&self, hours: &[Hour]) -> f64 {
        let lost: f64 = hours.iter().filter_map(|it| self.lost.get(it)).sum();
        if lost > 0.0 { lost / hours.iter().map(|_| self.masts).sum::<f64>() } else { 0.0 }
    }
}

/// Adds the part of a mast that a cell's outage takes from each local hour between two instants.
fn add_hours(
    hours: &mut BTreeMap<Hour, f64>,
    outage: &Outage,
    (mut at, end): (i64, i64),
    zone: &TimeZone,
) {
    while let Some(now) = Timestamp::from_millisecond(at).ok().filter(|_| at < end) {
        let (local, next) = (zone.to_datetime(now), end.min((at / QUARTER_MS + 1) * QUARTER_MS));
        let part = f64::from(i32::try_from(next - at).unwrap_or_default()) / 3_600_000.0;
        *hours.entry((local.date(), local.hour().unsigned_abs())).or_default() +=
            part / f64::from(outage.cells.max(1));
        at = next;
    }
}
