//! The checks of trips: how many, how far, when, whether they return, and whether they follow the population.

use publication::Ratio;
use publication::dimension::Dimension::{
    self, Daypart, Destination, DestinationActivity, DestinationLad, DistanceBand, District, Lad,
    Origin, OriginActivity, OriginLad, Purpose,
};
use publication::dimension::bands::{DISTANCES, PURPOSES};
use reference::{Geography, Level};
use support::float;

use crate::places;
use crate::report::{Bar, Bars, Check, Lacking, Unit};
use crate::table::{Column, Release, Sums, Table, point, quotient, total};

/// The keys of the start of a trip, of its end and of a home, at a level.
type Keys = (Level, [Dimension; 3]);

const LEVELS: [Keys; 2] = [
    (Level::Lad, [OriginLad, DestinationLad, Lad]),
    (Level::District, [Origin, Destination, District]),
];

/// [`PURPOSES`] in words.
const PURPOSE_WORDS: [&str; 3] = ["Home and work", "Home and elsewhere", "Not from or to home"];

/// The finest level at which trips are published by their start.
fn level(trips: &Release<'_>) -> Keys {
    let [lad, district] = LEVELS;
    if trips.table(&district.1[..1], Column::Trips).is_ok() { district } else { lad }
}

pub(crate) fn rate(trips: &Release<'_>, residents: &Release<'_>, land: &Geography) -> Check {
    let expectation = "Compare it with a travel survey. It should be somewhat lower: a network cannot see trips under \
                       500 m, or short stops.";
    Check::made(["trip_rate", "Trips a person and day", expectation], |check| {
        let table = trips.table(&[], Column::Trips)?;
        let a_day = 1.0 / trips.days()?;
        let all = table.total(Column::Trips).times(a_day);
        check.figure("trips_a_day", "Trips of customers a day", Unit::Count, all);
        check.notes.push(table.note(Column::Trips));
        let people =
            same_places(trips, residents)?.table(&[], Column::People)?.total(Column::People);
        check.figure("customers", "Resident customers", Unit::Count, people);
        check.figure("rate", "Trips a person and day", Unit::Ratio, quotient(all, people));
        let purposes = trips.table(&[Purpose], Column::Trips);
        let purposes = purposes.map_or_default(|it| it.sums([Purpose], Column::Trips));
        for (code, words) in PURPOSES.into_iter().zip(PURPOSE_WORDS) {
            if let Some(own) = purposes.get(&[code]) {
                let rate = quotient(own.times(a_day), people);
                check.figure(&format!("rate_{code}"), words, Unit::Ratio, rate);
            }
        }
        check.notes.push(
            "All loaded days count, weekends too. Trips of customers who live elsewhere, or have no address, raise the rate."
                .to_owned(),
        );
        check.notes.extend(land.is_built_in().then(|| {
            "England's National Travel Survey of 2023 has 2.51 trips a person and day, of all ages and lengths.".to_owned()
        }));
        Ok(())
    })
}

/// The residents, if they are those of the areas of the trips.
fn same_places<'all, 'own>(
    trips: &Release<'_>,
    residents: &'all Release<'own>,
) -> Result<&'all Release<'own>, Lacking> {
    let (own, other) = (trips.manifest()?, residents.manifest()?);
    if own.coverage == other.coverage {
        return Ok(residents);
    }
    Err(format!("{} and {} cover different areas.", own.id, other.id))
}

pub(crate) fn lengths(trips: &Release<'_>, land: &Geography) -> Check {
    let expectation = "Against a survey, short trips are missing. Lengths are straight lines, so they are shorter than \
                       the ways taken.";
    Check::made(["lengths", "Lengths of trips", expectation], |check| {
        if let Ok(table) = trips.table(&[], Column::Kilometres) {
            let sum = |columns| total(table.sums_with([], columns).into_values());
            let both = [[Column::Kilometres, Column::Trips], [Column::Trips, Column::Kilometres]];
            let mean = quotient(sum(both[0]), sum(both[1]));
            check.figure("mean_kilometres", "Mean length", Unit::Kilometres, mean);
            check.notes.push(format!(
                "The mean is that of the cells of {} that have both figures.",
                table.name
            ));
        }
        let table = trips.table(&[DistanceBand], Column::Trips)?;
        check.distributions.push(shares(
            ["by_length", "Trips by length"],
            table,
            DistanceBand,
            DISTANCES.edges().iter().map(|it| it.0),
        ));
        check.notes.push(table.note(Column::Trips));
        check.notes.extend(land.is_built_in().then(|| {
            "England's National Travel Survey of 2023 has a mean of 10.5 km along the way."
                .to_owned()
        }));
        Ok(())
    })
}

pub(crate) fn times(trips: &Release<'_>) -> Check {
    let expectation = "Trips peak in the morning and the late afternoon, and are few at night. The parts of the day \
                       differ in length.";
    Check::made(["time_of_day", "Time of day", expectation], |check| {
        let table = trips.table(&[Daypart], Column::Trips)?;
        check.distributions.push(shares(
            ["by_daypart", "Trips by departure"],
            table,
            Daypart,
            table.labels(Daypart).into_iter(),
        ));
        check.notes.push(table.note(Column::Trips));
        Ok(())
    })
}

/// The shares of bands in all trips, and in those of each purpose if the table has purposes.
fn shares<'own>(
    [name, title]: [&'static str; 2],
    table: &Table<'own>,
    key: Dimension,
    bands: impl Iterator<Item = &'own str>,
) -> Bars {
    let mut series = vec![("All trips", table.sums([key], Column::Trips))];
    let by_purpose = table.sums([Purpose, key], Column::Trips);
    for (code, words) in PURPOSES.into_iter().zip(PURPOSE_WORDS) {
        let own = by_purpose.iter().filter(|it| it.0[0] == code);
        series.push((words, own.map(|(labels, sum)| ([labels[1]], *sum)).collect()));
    }
    series.retain(|it| !it.1.is_empty());
    let bar = |label: &'own str| {
        let share =
            |of: &Sums<'_, 1>| Some(of.get(&[label])?.value / total(of.values().copied()).value);
        Bar { label: label.to_owned(), shares: series.iter().map(|it| share(&it.1)).collect() }
    };
    let bands = bands.map(bar).collect();
    Bars { name, title, series: series.iter().map(|it| it.0.to_owned()).collect(), bands }
}

pub(crate) fn symmetry(trips: &Release<'_>, land: &Geography) -> Check {
    let expectation = "Over whole days people return, so as many trips enter a place as leave it, and a flow is about as \
                       large as its opposite: slope and R² are near 1.";
    Check::made(["symmetry", "Symmetry", expectation], |check| {
        let (level, [origin, destination, _]) = level(trips);
        let a_day = 1.0 / trips.days()?;
        if let Ok(table) = trips.table(&[OriginActivity, DestinationActivity], Column::Trips) {
            let from = table.sums([OriginActivity], Column::Trips);
            let to = table.sums([DestinationActivity], Column::Trips);
            if let Some((from, to)) = from.get(&["home"]).zip(to.get(&["home"])) {
                let label = "Trips to home for each from home";
                check.figure("home_returns", label, Unit::Ratio, quotient(*to, *from));
            }
        }
        let (starts, ends) =
            (trips.table(&[origin], Column::Trips)?, trips.table(&[destination], Column::Trips)?);
        let points = both_ways(starts, ends, [origin, destination])
            .into_iter()
            .map(|(code, x, y)| point((land, level), &[code], x * a_day, y * a_day));
        let words = [
            "places",
            "Arrivals against departures",
            "Trips that begin, a day",
            "Trips that end, a day",
        ];
        check.compare(words, true, points.collect());
        check.notes.push(format!(
            "Places are from {} and {}, in the parts of the day that both publish. Trips within a place are in both.",
            starts.name, ends.name
        ));
        let table = trips.table(&[origin, destination], Column::Trips)?;
        let flows = table.sums([origin, destination], Column::Trips);
        let (mut points, mut agreeing, mut one_way) = (Vec::new(), 0, 0);
        for (&[from, to], there) in flows.iter().filter(|it| it.0[0] != it.0[1]) {
            match flows.get(&[to, from]) {
                None => one_way += 1,
                Some(back) if from < to => {
                    agreeing += usize::from(there.lo <= back.hi && back.lo <= there.hi);
                    points.push(point(
                        (land, level),
                        &[from, to],
                        there.value * a_day,
                        back.value * a_day,
                    ));
                }
                Some(_) => {}
            }
        }
        let differing: f64 = points.iter().map(|it| (it.x - it.y).abs()).sum();
        let asymmetry = Ratio::exact(differing / points.iter().map(|it| it.x + it.y).sum::<f64>());
        check.figure(
            "asymmetry",
            "Trips between places without a trip back",
            Unit::Share,
            asymmetry,
        );
        let agreeing = Ratio::exact(float(agreeing) / float(points.len()));
        check.figure("agreeing_pairs", "Pairs whose two intervals overlap", Unit::Share, agreeing);
        let words =
            ["pairs", "Flows against their opposites", "Trips there, a day", "Trips back, a day"];
        check.compare(words, true, points);
        check.notes.push(format!(
            "Pairs are from {}. Published in one direction only, and left out: {one_way}.",
            table.name
        ));
        Ok(())
    })
}

/// The trips that begin and that end in each place. A part of the day that only one table publishes would be an asymmetry.
fn both_ways<'own>(
    starts: &Table<'own>,
    ends: &Table<'own>,
    [origin, destination]: [Dimension; 2],
) -> Vec<(&'own str, f64, f64)> {
    // A table is summed whole by a key that it lacks.
    let part = if starts.has(Daypart) && ends.has(Daypart) { Daypart } else { Dimension::Site };
    let ending = ends.sums([destination, part], Column::Trips);
    let mut all: Vec<(&str, f64, f64)> = Vec::new();
    for (labels, begin) in starts.sums([origin, part], Column::Trips) {
        let Some(end) = ending.get(&labels) else { continue };
        match all.last_mut().filter(|it| it.0 == labels[0]) {
            Some(own) => (own.1, own.2) = (own.1 + begin.value, own.2 + end.value),
            None => all.push((labels[0], begin.value, end.value)),
        }
    }
    all
}

pub(crate) fn ends(
    trips: &Release<'_>,
    residents: &Release<'_>,
    adults: Option<&[f64]>,
    land: &Geography,
) -> Check {
    let expectation = "Trips begin where people live, so they grow in proportion to residents. Centres of work and shopping \
                       lie above the line.";
    Check::made(["trip_ends", "Trip ends against population", expectation], |check| {
        let (level, [origin, _, home]) = level(trips);
        let (starts, a_day) = (trips.table(&[origin], Column::Trips)?, 1.0 / trips.days()?);
        let points = |people: &dyn Fn(&str) -> Option<f64>, column: Column| {
            let both = starts.sums([origin], column).into_iter().filter_map(|(code, trips)| {
                Some(point((land, level), &code, people(code[0])?, trips.value * a_day))
            });
            both.collect::<Vec<_>>()
        };
        check.notes.push(starts.note(Column::Trips));
        let of_customers = "Customers' trips that begin, a day";
        if let Some(adults) = adults {
            let adults = places::adults(trips.manifest()?, (land, level), adults);
            let (column, y) = if starts.total(Column::AllTrips).value > 0.0 {
                (Column::AllTrips, "Expanded trips that begin, a day")
            } else {
                (Column::Trips, of_customers)
            };
            let words = ["population", "Against the census", "Adult residents", y];
            check.compare(words, false, points(&|it| adults.get(it).copied(), column));
        }
        let homes = same_places(trips, residents)?.table(&[home], Column::People)?;
        let people = homes.sums([home], Column::People);
        let words = ["customers", "Against resident customers", "Resident customers", of_customers];
        check.compare(words, false, points(&|it| Some(people.get(&[it])?.value), Column::Trips));
        check.notes.push(homes.note(Column::People));
        adults
            .map(drop)
            .ok_or_else(|| "the whole population, since no census is loaded.".to_owned())
    })
}
