//! Marks the cells of a release or an answer that outages touch, or masts that are shut for sensitive places.
//!
//! A cell's mark is the lost share of the hours of the masts that serve its place, each weighted by its share there. It
//! is taken over the loaded hours that have the cell's labels; of a pair of places, it is the larger. Reads the
//! operator's list, masts and the calendar, never a person's row.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use publication::dimension::{DAY_TYPES, Dimension, Field, dayparts, days_of_week};
use publication::grid::Grid;
use publication::{ALL, ANY, OTHER, Outages, Partition, Sheet, View, Word, Words};
use reference::{Atlas, Level, MastSites};

use error::Result;
use measurement::count::withheld_districts;
use planning::plan::PrivatePlan;
use vault::closures::MonthMasts;
use vault::{Snapshot, Vault};

/// A quarter of an hour in milliseconds: no time zone has a finer offset.
const QUARTER_MS: i64 = 900_000;

/// A twentieth: a figure of no particular place is near no shut mast, and is marked only if it loses this much.
const SHUT_SHARE_MARKED: f64 = 0.05;

/// A local day and hour.
type Hour = (Date, u8);

/// The masts that serve a place.
#[derive(Default)]
struct Service {
    /// How many, each by its share there.
    masts: f64,
    /// How many of them were out of service, in the mean of each hour.
    lost: BTreeMap<Hour, f64>,
    /// How many of them are not counted on each day, because of a sensitive place.
    shut: BTreeMap<Date, f64>,
}

/// The outages of a month, for one view.
pub(crate) struct Lost<'own> {
    snapshot: &'own Snapshot,
    days: Vec<Date>,
    /// How long each local hour lasted: two hours when clocks went back. One that they skipped is absent.
    lengths: BTreeMap<Hour, f64>,
    /// By the number of the sector.
    sectors: BTreeMap<usize, Service>,
}

impl<'own> Lost<'own> {
    /// The outages and closures that touch a plan; `None` if there is none, or its rows have no radio cell.
    pub fn of(vault: &Vault, snapshot: &'own Snapshot, plan: &PrivatePlan) -> Result<Option<Self>> {
        let is_located = !matches!(plan.view, View::Subscriber | View::Visit);
        let Some(path) = snapshot.stays.masts.as_ref().filter(|_| is_located) else {
            return Ok(None);
        };
        let (zone, mut outages) = (&snapshot.stays.zone, vault.outages()?);
        let (from, to) = snapshot.period.bounds_ms(zone)?;
        outages.retain(|it| it.start < to && it.end.is_none_or(|end| end > from));
        let masts = MonthMasts::read(Some(path))?;
        let marked = marked_hours(vault, snapshot);
        if outages.is_empty() && masts.closures.is_empty() && marked.is_empty() {
            return Ok(None);
        }
        let (network, atlas) = (&masts.open, LazyCell::new(|| Atlas::new(&snapshot.geography)));
        let days: Vec<Date> = snapshot.days(plan.view).into_iter().collect();
        let left_out = masts.districts_left_out();
        let withheld = withheld_districts(plan, snapshot, &masts);
        let ever_withheld: BTreeSet<u16> =
            withheld.values().flatten().chain(&left_out).copied().collect();
        let (mut sites, mut sectors) = (MastSites::default(), BTreeMap::<usize, Service>::new());
        for mast in network.masts().iter().filter(|_| !outages.is_empty()) {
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
                    f64::from(it.cells.max(1)).recip(),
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
            let (lost, closure) =
                (by_mast.remove(&number).unwrap_or_default(), masts.closures.get(&number));
            for (sector, share) in shares {
                let district = snapshot.geography.sectors.get(sector).map(|it| it.district);
                let marked = district.and_then(|district| marked.get(&usize::from(district)));
                if closure.is_none()
                    && marked.is_none()
                    && lost.is_empty()
                    && district.is_none_or(|it| !ever_withheld.contains(&it))
                {
                    sectors.entry(sector).or_default().masts += share;
                    continue;
                }
                let is_shut = |day: &Date| {
                    closure.is_some_and(|it| it.is_shut || it.days_dropped.contains(*day))
                        || district.is_some_and(|it| {
                            left_out.contains(&it)
                                || withheld.get(day).is_some_and(|all| all.contains(&it))
                        })
                };
                let shut = days.iter().copied().filter(is_shut).map(|day| (day, 1.0)).collect();
                let mut own = Service { masts: 1.0, lost: lost.clone(), shut };
                own.lost.extend(marked.into_iter().flatten().map(|hour| (*hour, 1.0)));
                own.lost.retain(|(day, _), _| !is_shut(day));
                sectors.entry(sector).or_default().add(&own, share);
            }
        }
        let mut lengths = BTreeMap::new();
        add_hours(&mut lengths, 1.0, (from, to), zone);
        Ok(Some(Self { snapshot, days, lengths, sectors }))
    }

    /// The marks of a sheet of `plan`, and of the cells that only its grid has.
    pub fn marks<'sheet>(
        &self,
        plan: &PrivatePlan,
        sheet: &'sheet Sheet,
        grid: Option<&'sheet Grid>,
    ) -> Outages {
        let keys = || sheet.keys.iter().copied().enumerate();
        let is_affected = |service: &Service| !service.lost.is_empty() || !service.shut.is_empty();
        let places: Vec<_> = keys()
            .filter(|it| is_place(it.1))
            .map(|(at, key)| {
                let mut places = self.places(plan, key);
                // Every cell is looked up here, and few places have an outage.
                places.retain(|_, service| is_affected(service));
                (at, places)
            })
            .collect();
        let times: Vec<_> = keys().filter(|it| is_time(it.1)).collect();
        let (mut marks, mut hours, mut known) =
            (Outages::default(), BTreeMap::new(), BTreeMap::new());
        let confined = self.confined(plan);
        let mut words = Words::default();
        let mut mark = |labels: &[&'sheet str]| {
            let label =
                |at: usize| labels.get(at).copied().filter(|it| ![ALL, OTHER, ANY].contains(it));
            let named = places.iter().filter_map(|(at, own)| Some((*at, label(*at)?, own)));
            let has_place = named.clone().next().is_some();
            let named =
                named.filter_map(|(at, code, own)| Some(((at, Some(code)), own.get(code)?)));
            // A condition on a place counts unless the row names a place of the same key.
            let is_own = |key: Option<Dimension>| match key {
                Some(key) => keys().all(|it| it.1 != key || label(it.0).is_none()),
                None => !has_place,
            };
            let others = confined.iter().enumerate().filter(|it| is_own(it.1.0));
            let all = named.chain(others.map(|(at, it)| ((at, None), &it.1)));
            let mut share = 0.0_f64;
            for (place, service) in all.filter(|(_, service)| is_affected(service)) {
                let time: Vec<_> =
                    times.iter().filter_map(|(at, key)| Some((*key, label(*at)?))).collect();
                let hours = hours.entry(time.clone()).or_insert_with(|| self.hours(plan, &time));
                share = share.max(
                    *known
                        .entry((place, time))
                        .or_insert_with(|| service.share(hours, &self.lengths)),
                );
            }
            if share > 0.0 {
                marks.note(&labels.iter().map(|it| words.of(it)).collect::<Vec<_>>(), share);
            }
        };
        for row in &sheet.rows {
            mark(&row.labels.iter().map(Word::as_str).collect::<Vec<_>>());
        }
        for mut cells in grid.into_iter().flat_map(|it| it.loaded_cells(&sheet.keys)) {
            while cells.advance() {
                mark(cells.labels());
            }
        }
        marks
    }

    /// The places that each condition of a question leaves, with their key; without such a condition, the whole network.
    fn confined(&self, plan: &PrivatePlan) -> Vec<(Option<Dimension>, Service)> {
        let mut all = Vec::new();
        for filter in plan.filters.iter().filter(|it| is_place(it.dimension)) {
            let places = self.places(plan, filter.dimension);
            all.push((
                Some(filter.dimension),
                Service::of(filter.bins.iter().filter_map(|it| places.get(it))),
            ));
        }
        if all.is_empty() {
            let mut whole = Service::of(self.sectors.values());
            whole.shut.retain(|_, shut| *shut >= SHUT_SHARE_MARKED * whole.masts);
            all.push((None, whole));
        }
        all
    }

    /// The places of a key by their labels, and the groups that a question makes of them.
    fn places(&self, plan: &PrivatePlan, key: Dimension) -> BTreeMap<String, Service> {
        let (land, mut all) = (&self.snapshot.geography, BTreeMap::<String, Service>::new());
        if let Some(level) = key.level() {
            let codes: Vec<&str> = land.codes(level).collect();
            for (sector, own) in &self.sectors {
                if let Some(code) = land.number(*sector, level).and_then(|it| codes.get(it)) {
                    all.entry((*code).to_owned()).or_default().add(own, 1.0);
                }
            }
        } else {
            for (_, zone) in plan.codes.zones(key) {
                let own = zone.members().filter_map(|it| self.sectors.get(&it));
                all.insert(zone.name.clone(), Service::of(own));
            }
        }
        for group in groups(plan, key) {
            let own = Service::of(group.iter().filter_map(|it| all.get(it)));
            all.insert(Partition::label(group), own);
        }
        all
    }

    /// The loaded hours that have these labels, and meet the conditions of a plan.
    fn hours(&self, plan: &PrivatePlan, labels: &[(Dimension, &str)]) -> Vec<Hour> {
        let has = |(day, hour): Hour, key: Dimension, label: &str| match key {
            Dimension::Day => day.to_string() == label,
            Dimension::DayType => DAY_TYPES[usize::from(self.snapshot.is_free(day))] == label,
            Dimension::Daypart => dayparts::holds(label, hour),
            _ if key.is_day_of_week() => days_of_week::label_of(day) == label,
            _ => label.parse() == Ok(hour),
        };
        let filters = plan.filters.iter().filter(|it| is_time(it.dimension));
        let mut wanted: Vec<_> = filters.map(|it| (it.dimension, it.bins.clone())).collect();
        for &(key, label) in labels {
            let group = groups(plan, key).iter().find(|it| Partition::label(it) == label);
            wanted.push((key, group.cloned().unwrap_or_else(|| vec![label.to_owned()])));
        }
        let all = self.days.iter().flat_map(|day| (0..24).map(|hour| (*day, hour)));
        all.filter(|it| wanted.iter().all(|(key, bins)| bins.iter().any(|bin| has(*it, *key, bin))))
            .collect()
    }
}

/// The hours that the operator marked with `quorate days mark`, by the number of the district.
fn marked_hours(vault: &Vault, snapshot: &Snapshot) -> BTreeMap<usize, Vec<Hour>> {
    let mut marked = BTreeMap::<usize, Vec<Hour>>::new();
    for day in snapshot.period.days() {
        for (code, hours) in vault.marked_places(day).into_iter().flatten() {
            if let Some(district) = snapshot.geography.position(Level::District, code) {
                marked
                    .entry(district)
                    .or_default()
                    .extend((0..24).filter(|hour| hours >> hour & 1 == 1).map(|hour| (day, hour)));
            }
        }
    }
    marked
}

/// Whether masts serve the places of a key; a home is an address.
fn is_place(key: Dimension) -> bool {
    key.is_zone() || key.level().is_some() && !key.is_home()
}

const fn is_time(key: Dimension) -> bool {
    matches!(key.field(), Field::Day | Field::Weekend | Field::Hour)
}

/// The labels of a key that a question takes together.
fn groups(plan: &PrivatePlan, key: Dimension) -> &[Vec<String>] {
    plan.selection().merge(key).map_or_default(|it| it.groups.as_slice())
}

impl Service {
    /// Several places together.
    fn of<'all>(places: impl Iterator<Item = &'all Self>) -> Self {
        let mut all = Self::default();
        for it in places {
            all.add(it, 1.0);
        }
        all
    }

    fn add(&mut self, other: &Self, share: f64) {
        self.masts += share * other.masts;
        for (day, shut) in &other.shut {
            *self.shut.entry(*day).or_default() += share * shut;
        }
        for (hour, lost) in &other.lost {
            *self.lost.entry(*hour).or_default() += share * lost;
        }
    }

    /// The share of some hours that was lost.
    fn share(&self, hours: &[Hour], lengths: &BTreeMap<Hour, f64>) -> f64 {
        let (mut lost, mut all) = (0.0, 0.0);
        for hour @ (day, _) in hours {
            let length = lengths.get(hour).unwrap_or(&0.0);
            lost +=
                self.lost.get(hour).unwrap_or(&0.0) + length * self.shut.get(day).unwrap_or(&0.0);
            all += length * self.masts;
        }
        if lost > 0.0 { lost / all } else { 0.0 }
    }
}

/// Adds the time between two instants to its local hours, for a `share` of a mast.
fn add_hours(
    hours: &mut BTreeMap<Hour, f64>,
    share: f64,
    (mut at, end): (i64, i64),
    zone: &TimeZone,
) {
    while let Some(now) = Timestamp::from_millisecond(at).ok().filter(|_| at < end) {
        let (local, next) = (zone.to_datetime(now), end.min((at / QUARTER_MS + 1) * QUARTER_MS));
        let part = f64::from(i32::try_from(next - at).unwrap_or_default()) / 3_600_000.0;
        *hours.entry((local.date(), local.hour().unsigned_abs())).or_default() += part * share;
        at = next;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_is_of_the_hours_as_long_as_they_lasted() {
        let zone = TimeZone::get("Europe/London").unwrap();
        // The first hour of UTC is lost.
        let share = |day: &str, asked: std::ops::Range<u8>| {
            let start = format!("{day}T00:00:00Z").parse::<Timestamp>().unwrap().as_millisecond();
            let (mut lengths, mut mast) =
                (BTreeMap::new(), Service { masts: 1.0, ..Service::default() });
            add_hours(&mut lengths, 1.0, (start - 8 * QUARTER_MS, start + 104 * QUARTER_MS), &zone);
            add_hours(&mut mast.lost, 1.0, (start, start + 4 * QUARTER_MS), &zone);
            mast.share(
                &asked.map(|hour| (day.parse().unwrap(), hour)).collect::<Vec<_>>(),
                &lengths,
            )
        };
        for (day, asked, hours) in
            [("2026-10-25", 1..2, 2.0), ("2026-10-25", 0..24, 25.0), ("2026-03-29", 0..24, 23.0)]
        {
            assert!((share(day, asked) * hours - 1.0).abs() < 1e-9, "{day}, {hours} hours");
        }
    }
}
