//! Metrics of place: unique visitors, frequency, dwell, catchment, penetration, cross-visits and mobility.
//!
//! Each is a sum or a quotient of the cells of one table. A metric whose cells are not published has no row.
//! Source: products §11.

use std::collections::BTreeMap;

use jiff::civil::Date;
use publication::dimension::Dimension::{
    self, Dwell, HomeAgreement, HomeDistance, Radius, Segment, TripsADay, VisitFrequency,
    ZoneSegment,
};
use publication::dimension::bands::{DWELL, STAYERS, VISIT_FREQUENCIES};
use publication::pools::is_pool;
use publication::{Measure, Metric, Metrics, Ratio, Row, View};

use super::{Source, per_person, quotient};
use planning::plan::{Family, Marginal, PrivatePlan};

/// 24 hours: a stay is cut at midnight.
const STAY_MINUTES_MAX: u32 = 24 * 60;

/// Published lengths stand for a district if they have four fifths of its stays.
const NEARLY_ALL: f64 = 0.8;

/// What is derived from a table, by the names of its metrics.
type Derivation = (&'static [&'static str], fn(&Table<'_>, &mut Metrics));

/// The names of the metrics that follow from a table at no cost.
#[must_use]
pub fn derived_from(plan: &PrivatePlan, family: &Family, table: &Marginal) -> Vec<&'static str> {
    let of_series = super::uplift::NAMES.iter().filter(|_| plan.is_series());
    derivations(plan, family, table)
        .into_iter()
        .flat_map(|it| it.0)
        .chain(of_series)
        .copied()
        .collect()
}

pub(super) fn add(source: &Source<'_>, out: &mut Metrics) {
    for (family, marginal) in source.plan.marginals() {
        for (_, derive) in derivations(source.plan, family, marginal) {
            let keys = PrivatePlan::dimensions(family, marginal);
            let rows = source.tables.sheet.level(&marginal.name, &keys).collect();
            derive(&Table { source, name: &marginal.name, keys, rows }, out);
        }
    }
}

fn derivations(plan: &PrivatePlan, family: &Family, table: &Marginal) -> Vec<Derivation> {
    let by = |it: Dimension| PrivatePlan::dimensions(family, table).contains(&it);
    let sums = |measure| table.sums.iter().any(|it| it.measure == measure);
    let product = plan.properties();
    if product.counts_non_residents() {
        // Its `rows` are people, so the metrics of stays do not apply.
        let weeks: Derivation = (&["weekly_footfall"], weekly_footfall);
        return Vec::from_iter((by(Dimension::Day) && sums(Measure::Rows)).then_some(weeks));
    }
    let is_catchment = product.gives_catchment && table.rows;
    let by_home = is_catchment && table.by.iter().any(|it| it.is_home());
    let has_table =
        |rows, by: &[Dimension]| family.marginals.iter().any(|it| it.rows == rows && it.by == by);
    let has_total = family.rows == [Dimension::PresentIn] && has_table(true, &[]);
    let is_total = has_total && table.rows && table.by.is_empty() && product.gives_unique_visitors;
    let all: [(bool, Derivation); 22] = [
        (by_home && plan.pools_of(table).is_some(), (&["catchment_share"], pooled_catchment)),
        (is_total, (&["unique_visitors"], visitors_of_total)),
        (is_total && sums(Measure::Rows), (&["visits", "visits_per_person"], visits)),
        (by(VisitFrequency) && !has_total, (&["unique_visitors"], visitors_of_bands)),
        (by(VisitFrequency), (&["returning_share"], returning)),
        (
            by(VisitFrequency) && sums(Measure::Rows) && !has_total,
            (&["visits", "visits_per_person"], visits),
        ),
        (by(Segment), (&["visitor_to_resident_ratio"], visitor_ratio)),
        (
            (by(Segment) || by(ZoneSegment)) && sums(Measure::Rows),
            (&["visits_per_person"], visits_of_cells),
        ),
        (by(Dwell) && sums(Measure::Rows), (&["dwell_share", "median_dwell"], dwell)),
        (by_home && has_table(true, &[]), (&["catchment_share"], catchment)),
        (by_home && has_table(false, &table.by), (&["penetration"], penetration)),
        (by(HomeDistance) && has_total, (&["catchment_share"], rings_of_total)),
        (by(HomeDistance) && !has_total, (&["catchment_share"], rings)),
        (plan.view == View::Pair, (&["cross_visit_share"], cross_visits)),
        (sums(Measure::Kilometres) && sums(Measure::Rows), (&["kilometres_per_trip"], trip_length)),
        (sums(Measure::Nights) && sums(Measure::Rows), (&["nights_per_journey"], journey_length)),
        (by(TripsADay), (&["trips_a_day_share"], by_trips)),
        (by(Radius), (&["radius_share"], by_radius)),
        (by(HomeAgreement), (&["agreement_share"], by_agreement)),
        (sums(Measure::Calls), (&["calls_per_person"], of_service)),
        (sums(Measure::Texts), (&["texts_per_person"], of_service)),
        (sums(Measure::Megabytes), (&["megabytes_per_person"], of_service)),
    ];
    all.into_iter().filter(|it| it.0).map(|it| it.1).collect()
}

/// A row with its labels, in the order of its table's keys.
type Cell<'release> = (Vec<&'release str>, &'release Row);

/// One table of a release.
struct Table<'release> {
    source: &'release Source<'release>,
    name: &'release str,
    keys: Vec<Dimension>,
    rows: Vec<Cell<'release>>,
}

/// The cells that differ only in some keys.
struct Group<'table> {
    table: &'table Table<'table>,
    /// The other keys, with their labels.
    labels: Vec<(&'static str, &'table str)>,
    cells: Vec<&'table Cell<'table>>,
}

impl Table<'_> {
    /// The groups over these keys that have any published cell.
    fn over(&self, summed: &[Dimension]) -> Vec<Group<'_>> {
        let mut groups = BTreeMap::<Vec<(&'static str, &str)>, Vec<&Cell<'_>>>::new();
        for cell in &self.rows {
            let labels = self.keys.iter().zip(&cell.0).filter(|it| !summed.contains(it.0));
            groups.entry(labels.map(|it| (it.0.name(), *it.1)).collect()).or_default().push(cell);
        }
        let shown = groups.into_iter().filter(|it| it.1.iter().any(|it| it.1.people.is_some()));
        shown.map(|(labels, cells)| Group { table: self, labels, cells }).collect()
    }

    /// Adds a metric for each row that has one.
    fn each(
        &self,
        out: &mut Metrics,
        (name, base): (&str, &str),
        value: impl Fn(&Cell<'_>) -> Option<Ratio>,
    ) {
        let found = self.rows.iter().filter_map(|it| Some((it.1, value(it)?)));
        out.rows.extend(found.map(|(row, value)| self.source.metric(name, row, Some(value), base)));
    }

    /// Adds the share of each band of a key among the people of all bands, whatever the `other` key says.
    fn shares(&self, out: &mut Metrics, name: &str, [key, other]: [Dimension; 2]) {
        for group in self.over(&[key, other]) {
            for band in self.source.plan.codes.list(key).labels() {
                let [part, rest] =
                    [true, false].map(|wanted| group.people(key, |it| (it == band) == wanted));
                // With all other bands hidden, the share would be 100 %.
                let value = Ratio::share(part, rest)
                    .filter(|_| rest.value > 0.0 && group.is_mostly_shown());
                group.add(out, (name, "people of all bands"), Some((key, band)), value);
            }
        }
    }
}

impl Group<'_> {
    /// Its rows whose label in a key is wanted; all of them if the table lacks that key.
    fn rows(&self, key: Dimension, wanted: impl Fn(&str) -> bool) -> impl Iterator<Item = &Row> {
        let at = self.table.keys.iter().position(|it| *it == key);
        self.cells.iter().filter(move |it| at.is_none_or(|at| wanted(it.0[at]))).map(|it| it.1)
    }

    /// The people of those rows; a hidden one counts as zero in the value, and in full in the interval.
    fn people(&self, key: Dimension, wanted: impl Fn(&str) -> bool) -> Ratio {
        let rows: Vec<&Row> = self.rows(key, wanted).collect();
        let sum = Ratio::sum(rows.iter().filter_map(|it| it.people).map(Ratio::from));
        let most = self.table.source.hidden_most(self.table.name);
        let hidden: f64 = rows.iter().filter(|it| it.people.is_none()).map(|_| most).sum();
        Ratio { hi: sum.hi + hidden, ..sum }
    }

    /// Whether its published cells have more people than its hidden ones may have.
    fn is_mostly_shown(&self) -> bool {
        let all = self.people(VisitFrequency, |_| true);
        all.hi < 2.0 * all.value
    }

    /// The stays of each cell, if all are published: a hidden cell may have any number.
    fn stays(&self) -> Option<Vec<Ratio>> {
        self.cells.iter().map(|it| self.table.source.sum(it.1, Measure::Rows)).collect()
    }

    /// The stays of each cell, if two or more published ones have nearly `all`; each other one may have the rest.
    fn stays_of(&self, all: Ratio) -> Option<Vec<Ratio>> {
        let each = || self.cells.iter().map(|it| self.table.source.sum(it.1, Measure::Rows));
        let shown = Ratio::sum(each().flatten());
        let noise = (all.hi - all.value).hypot(shown.value - shown.lo);
        let rest = Ratio { value: 0.0, lo: 0.0, hi: (all.value - shown.value).max(0.0) + noise };
        (each().flatten().count() > 1 && shown.value >= NEARLY_ALL * all.value)
            .then(|| each().map(|it| it.unwrap_or(rest)).collect())
    }

    /// Adds a metric about it, or about one band in it.
    fn add(
        &self,
        out: &mut Metrics,
        (name, base): (&str, &str),
        band: Option<(Dimension, &str)>,
        value: Option<Ratio>,
    ) {
        let labels = self.labels.iter().copied().chain(band.map(|it| (it.0.name(), it.1)));
        let lacks_stays = self.table.keys.contains(&Dwell) && self.stays().is_none();
        let is_partial = lacks_stays || self.cells.iter().any(|it| it.1.people.is_none());
        if value.is_some() {
            out.push(Metric {
                is_partial,
                ..Metric::new(name, self.table.name, labels, value, base)
            });
        }
    }
}

/// The footfall of each week, if all its days are published.
fn weekly_footfall(table: &Table<'_>, out: &mut Metrics) {
    let dates = table.source.plan.codes.list(Dimension::Day).labels();
    let calendar = table.source.plan.codes.calendar();
    let begins_week = |date: &str| date.parse::<Date>().is_ok_and(|day| calendar.begins_week(day));
    for place in table.over(&[Dimension::Day]) {
        for week in dates.windows(7).filter(|week| begins_week(&week[0])) {
            let rows = place.rows(Dimension::Day, |date| week.iter().any(|own| own == date));
            let days: Vec<Ratio> =
                rows.filter_map(|row| table.source.sum(row, Measure::Rows)).collect();
            if days.len() == week.len() {
                let labels =
                    place.labels.iter().copied().chain([(Dimension::Day.name(), week[0].as_str())]);
                let sum = Some(sum_of_days(&days).rounded(0));
                out.push(Metric::new(
                    "weekly_footfall",
                    table.name,
                    labels,
                    sum,
                    "days of non-residents",
                ));
            }
        }
    }
}

/// Noise is independent from day to day. What clipping may have taken, the excess of an interval's upper side, adds up in full.
fn sum_of_days(days: &[Ratio]) -> Ratio {
    let value: f64 = days.iter().map(|day| day.value).sum();
    let noise = days.iter().map(|day| day.value - day.lo).fold(0.0, f64::hypot);
    let clipped: f64 = days.iter().map(|day| (day.hi + day.lo - 2.0 * day.value).max(0.0)).sum();
    Ratio { value, lo: value - noise, hi: value + noise + clipped }
}

fn visitors_of_total(table: &Table<'_>, out: &mut Metrics) {
    table.each(out, ("unique_visitors", "people with a stay"), |it| it.1.people.map(Ratio::from));
}

fn visitors_of_bands(table: &Table<'_>, out: &mut Metrics) {
    for it in table.over(&[VisitFrequency]).into_iter().filter(Group::is_mostly_shown) {
        let all = it.people(VisitFrequency, |_| true).rounded(0);
        it.add(out, ("unique_visitors", "people with a stay"), None, Some(all));
    }
}

fn returning(table: &Table<'_>, out: &mut Metrics) {
    let new = VISIT_FREQUENCIES.edges()[0].0;
    for it in table.over(&[VisitFrequency]).into_iter().filter(Group::is_mostly_shown) {
        let [back, once] =
            [false, true].map(|is_new| it.people(VisitFrequency, |it| (it == new) == is_new));
        // With the new ones hidden, the share would be 100 %.
        let share = Ratio::share(back, once).filter(|_| once.value > 0.0);
        it.add(out, ("returning_share", "people with a stay"), None, share);
    }
}

fn visits(table: &Table<'_>, out: &mut Metrics) {
    for it in table.over(&[VisitFrequency]) {
        let visits = it.stays().map(Ratio::sum);
        it.add(out, ("visits", "stays"), None, visits.map(|it| it.rounded(0)));
        let people = it.people(VisitFrequency, |_| true);
        it.add(
            out,
            ("visits_per_person", "people with a stay"),
            None,
            per_person(visits, Some(people)),
        );
    }
}

fn visits_of_cells(table: &Table<'_>, out: &mut Metrics) {
    table.each(out, ("visits_per_person", "people of the cell"), |(_, row)| {
        per_person(table.source.sum(row, Measure::Rows), row.people.map(Ratio::from))
    });
}

fn visitor_ratio(table: &Table<'_>, out: &mut Metrics) {
    let [resident, worker, visitor] = STAYERS;
    for mut it in table.over(&[Segment]) {
        let at = table.keys.iter().position(|it| *it == Segment).unwrap_or_default();
        it.cells.retain(|it| STAYERS.contains(&it.0[at]));
        let guests = it.people(Segment, |it| it == worker || it == visitor);
        let ratio = guests.over(it.people(Segment, |it| it == resident));
        it.add(out, ("visitor_to_resident_ratio", "residents with a stay"), None, ratio);
    }
}

fn dwell(table: &Table<'_>, out: &mut Metrics) {
    let totals = table.source.published(&[Dimension::PresentIn]);
    let totals: BTreeMap<&str, Ratio> =
        totals.filter_map(|it| Some((it.0[0], table.source.sum(it.1, Measure::Rows)?))).collect();
    for it in table.over(&[Dwell]) {
        let all = match it.labels[..] {
            [(key, district)] if key == Dimension::PresentIn.name() => totals.get(district),
            _ => None,
        };
        let stays = it.stays().or_else(|| it.stays_of(*all?));
        let Some(Ok(stays)) = stays.map(<[Ratio; 6]>::try_from) else { continue };
        for (at, (band, _)) in DWELL.edges().iter().enumerate() {
            let rest = Ratio::sum(stays.iter().enumerate().filter(|it| it.0 != at).map(|it| *it.1));
            it.add(
                out,
                ("dwell_share", "stays"),
                Some((Dwell, band)),
                Ratio::share(stays[at], rest),
            );
        }
        it.add(
            out,
            ("median_dwell", "minutes"),
            None,
            Ratio::of(stays, median_minutes).map(|it| of_whole_bands(it).rounded(0)),
        );
    }
}

/// The minutes at which a band of lengths begins; the last one ends at midnight.
fn edge(band: usize) -> f64 {
    f64::from(DWELL.edges().get(band).map_or(STAY_MINUTES_MAX, |it| it.1.max(15)))
}

/// A length whose interval has all of the bands that it reaches: nothing tells where in its band a stay lies.
fn of_whole_bands(minutes: Ratio) -> Ratio {
    let band = |it: f64| usize::from(DWELL.of(it).unwrap_or_default());
    Ratio { lo: edge(band(minutes.lo)), hi: edge(band(minutes.hi) + 1), ..minutes }
}

/// The median length of stays, if those of each band are spread evenly over it.
fn median_minutes(stays: [f64; 6]) -> f64 {
    let mut left = stays.iter().sum::<f64>() / 2.0;
    for (at, own) in stays.into_iter().enumerate() {
        if left <= own {
            return edge(at) + (edge(at + 1) - edge(at)) * left / own;
        }
        left -= own;
    }
    f64::NAN
}

fn catchment(table: &Table<'_>, out: &mut Metrics) {
    table.each(out, ("catchment_share", "people with a stay in the place"), |it| {
        Some(it.1.shares.composition?.1)
    });
}

/// The share of each home and pool among all of a place, if its pools are published: hidden single homes are then small.
fn pooled_catchment(table: &Table<'_>, out: &mut Metrics) {
    let Some(pools) = table.source.plan.codes.pools().tables.get(table.name) else { return };
    let positions = pools.positions();
    for group in table.over(&[pools.far]) {
        let [(_, code)] = group.labels[..] else { continue };
        let place = &pools.places()[positions[code]];
        if group.rows(pools.far, is_pool).count() < place.pools.len() || group.cells.len() < 2 {
            continue;
        }
        let hidden: f64 = place
            .slots()
            .skip(group.cells.len())
            .map(|_| table.source.hidden_most(table.name))
            .sum();
        for (labels, _) in &group.cells {
            let [part, rest] = [true, false]
                .map(|is_own| group.people(pools.far, |home| (home == labels[1]) == is_own));
            let value = Ratio::share(part, Ratio { hi: rest.hi + hidden, ..rest });
            group.add(
                out,
                ("catchment_share", "people with a stay in the place"),
                Some((pools.far, labels[1])),
                value,
            );
        }
    }
}

fn penetration(table: &Table<'_>, out: &mut Metrics) {
    table.each(out, ("penetration", "people of that home with any stay"), |it| {
        Some(it.1.shares.reach?.1)
    });
}

fn rings_of_total(table: &Table<'_>, out: &mut Metrics) {
    let totals = table.source.published(&[Dimension::PresentIn]);
    let totals: BTreeMap<&str, Ratio> = totals.map(|it| (it.0[0], it.2)).collect();
    table.each(out, ("catchment_share", "people with a stay in the place"), |(labels, row)| {
        table.source.share_of_people(
            table.name,
            row.people.map(Ratio::from),
            totals.get(labels[0]).copied(),
        )
    });
}

fn rings(table: &Table<'_>, out: &mut Metrics) {
    table.shares(out, "catchment_share", [HomeDistance; 2]);
}

fn by_trips(table: &Table<'_>, out: &mut Metrics) {
    table.shares(out, "trips_a_day_share", [TripsADay, Radius]);
}

fn by_radius(table: &Table<'_>, out: &mut Metrics) {
    table.shares(out, "radius_share", [Radius, TripsADay]);
}

fn by_agreement(table: &Table<'_>, out: &mut Metrics) {
    table.shares(out, "agreement_share", [HomeAgreement; 2]);
}

fn of_service(table: &Table<'_>, out: &mut Metrics) {
    for service in Measure::SERVICES {
        table.each(
            out,
            (&format!("{}_per_person", service.name()), "people who used the service"),
            |(_, row)| per_person(table.source.sum(row, service), row.people.map(Ratio::from)),
        );
    }
}

fn cross_visits(table: &Table<'_>, out: &mut Metrics) {
    let own = table.rows.iter().filter(|it| it.0.first() == it.0.last());
    let all: BTreeMap<&str, Ratio> =
        own.filter_map(|it| Some((*it.0.first()?, it.1.people?.into()))).collect();
    table.each(
        out,
        ("cross_visit_share", "people with a stay in the first place"),
        |(labels, row)| {
            let both = row.people.filter(|_| labels.first() != labels.last());
            table.source.share_of_people(
                table.name,
                both.map(Ratio::from),
                all.get(labels.first()?).copied(),
            )
        },
    );
}

fn trip_length(table: &Table<'_>, out: &mut Metrics) {
    table.each(out, ("kilometres_per_trip", "trips"), |(_, row)| {
        quotient(table.source.sum(row, Measure::Kilometres), table.source.sum(row, Measure::Rows))
    });
}

fn journey_length(table: &Table<'_>, out: &mut Metrics) {
    table.each(out, ("nights_per_journey", "overnight journeys"), |(_, row)| {
        quotient(table.source.sum(row, Measure::Nights), table.source.sum(row, Measure::Rows))
    });
}

#[cfg(test)]
mod tests;
