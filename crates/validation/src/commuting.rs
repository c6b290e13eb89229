//! The check of commuting: released homes and workplaces against those of a census.

use std::collections::{BTreeMap, BTreeSet};

use error::Result;
use publication::Ratio;
use publication::dimension::Dimension::{NightHome, NightHomeLad, Workplace, WorkplaceLad};
use publication::dimension::bands::RINGS;
use reference::{Geography, Level, Point};
use support::float;

use crate::census::{Census, CensusFile};
use crate::places::covered;
use crate::report::{Bar, Bars, Check, Unit};
use crate::table::{Column, Release, point, total};

const WORDS: [&str; 3] = [
    "commuting",
    "Commuting against a census",
    "The pattern should agree, whatever the totals. Flows within a place are large and make any R² look good, so judge by \
     those between places. A network also counts students, and a census may be years old.",
];

/// A home and a workplace, with the commuters of the census and of the release.
type Pair<'own> = ([&'own str; 2], f64, f64);

pub(crate) fn check(
    release: &Release<'_>,
    file: Option<CensusFile<'_>>,
    land: &Geography,
) -> Result<Check> {
    let of_districts = release.table(&[NightHome, Workplace], Column::People).is_ok();
    let (level, keys) = if of_districts {
        (Level::District, [NightHome, Workplace])
    } else {
        (Level::Lad, [NightHomeLad, WorkplaceLad])
    };
    let census = file.map(|it| Census::read(it, land, level)).transpose()?;
    Ok(Check::made(WORDS, |check| {
        let table = release.table(&keys, Column::People)?;
        let (column, whose) = if table.total(Column::AllPeople).value > 0.0 {
            (Column::AllPeople, "Commuters, expanded")
        } else {
            (Column::People, "Commuting customers")
        };
        let flows = table.sums(keys, column);
        check.figure("commuters", whose, Unit::Count, total(flows.values().copied()));
        check.notes.push(table.note(column));
        let census = census.ok_or("no census file was given; name one with --commuting FILE.")?;
        check.notes.extend(census.note());
        let places = covered(release.manifest()?, (land, level));
        let homes: BTreeSet<&str> = census.pairs.keys().map(|it| it[0]).collect();
        let workplaces: BTreeSet<&str> = census.pairs.keys().map(|it| it[1]).collect();
        let is_compared = |[home, work]: [&str; 2]| {
            let are_covered = places.contains_key(home) && places.contains_key(work);
            are_covered && homes.contains(home) && workplaces.contains(work)
        };
        let pairs = flows.iter().filter(|it| is_compared(*it.0));
        let pairs = pairs
            .map(|(pair, it)| (*pair, census.pairs.get(pair).copied().unwrap_or(0.0), it.value));
        let pairs: Vec<Pair<'_>> = pairs.collect();
        let left_out = format!(
            "{} of the {} published pairs are left out, because the census file lacks one of their places, or the release \
             covers less than nine tenths of it.",
            flows.len() - pairs.len(),
            flows.len()
        );
        if pairs.iter().all(|it| it.1 <= 0.0) {
            return Err(left_out);
        }
        check.notes.extend((pairs.len() < flows.len()).then_some(left_out));
        let share = Ratio::exact(float(pairs.len()) / float(flows.len()));
        check.figure("pairs_compared", "Published pairs that are compared", Unit::Share, share);
        let whole: f64 = census.pairs.iter().filter(|it| is_compared(*it.0)).map(|it| it.1).sum();
        let compared = Ratio::exact(pairs.iter().map(|it| it.1).sum::<f64>() / whole);
        check.figure(
            "census_compared",
            "Their share of these places' census commuters",
            Unit::Share,
            compared,
        );
        distances(check, &pairs, &places);
        let points = |pairs: &mut dyn Iterator<Item = &Pair<'_>>| {
            pairs.map(|it| point((land, level), &it.0, it.1, it.2)).collect()
        };
        let between = points(&mut pairs.iter().filter(|it| it.0[0] != it.0[1]));
        check.compare(["between_places", "Flows between places", "Census", whose], false, between);
        check.compare(
            ["all_pairs", "All flows", "Census", whose],
            false,
            points(&mut pairs.iter()),
        );
        for (end, [name, title]) in
            [["homes", "By home"], ["workplaces", "By workplace"]].into_iter().enumerate()
        {
            let mut sums = BTreeMap::<&str, (f64, f64)>::new();
            for (pair, x, y) in &pairs {
                let own = sums.entry(pair[end]).or_default();
                *own = (own.0 + x, own.1 + y);
            }
            let points = sums.into_iter().map(|(code, (x, y))| point((land, level), &[code], x, y));
            check.compare([name, title, "Census", whose], false, points.collect());
        }
        Ok(())
    }))
}

/// Adds both distributions of the distance from home to work, and how far they coincide.
fn distances(check: &mut Check, pairs: &[Pair<'_>], places: &BTreeMap<&str, Point>) {
    let labels = std::iter::once("same place").chain(RINGS.edges().iter().map(|it| it.0));
    let mut bands: Vec<(&str, f64, f64)> = labels.map(|it| (it, 0.0, 0.0)).collect();
    let (census, own) = pairs.iter().fold((0.0, 0.0), |sum, it| (sum.0 + it.1, sum.1 + it.2));
    for ([home, work], x, y) in pairs {
        let ring = RINGS.of(places[home].distance_m(places[work])).filter(|_| home != work);
        let band = &mut bands[ring.map_or(0, |it| usize::from(it) + 1)];
        (band.1, band.2) = (band.1 + x / census, band.2 + y / own);
    }
    let common: f64 = bands.iter().map(|it| it.1.min(it.2)).sum();
    let label = "Coincidence ratio of distances";
    check.figure("coincidence_ratio", label, Unit::Ratio, Ratio::exact(common / (2.0 - common)));
    bands.retain(|it| it.1 + it.2 > 0.0);
    let bar = |(label, x, y): (&str, f64, f64)| Bar {
        label: label.to_owned(),
        shares: vec![Some(y), Some(x)],
    };
    check.distributions.push(Bars {
        name: "by_distance",
        title: "Commuters by the distance between the middles of their places",
        series: vec!["Released".to_owned(), "Census".to_owned()],
        bands: bands.into_iter().map(bar).collect(),
    });
}
