//! The share of each place's customers whose age is unknown. Tables of residents lack these adults, as do all releases with ages.
//!
//! A release measures them as shares of all customers with a home: one for each unusual district, and one for the others
//! together. Turning that into a place's own share needs the residents of all places, which a partner may not see. So it is
//! done once, when the release is made, and every reader finds the same share in the manifest.
//!
//! Example: the tables have 11,000 customers, 4,000 of them in one district. Those without an age are 15.4 % of all, and all
//! live there. So there are 11,000 / 0.846 = 13,000 in all, and the district has 2,000 of them among its 6,000.
//! Guarantee: post-processing of published figures.

use std::collections::{BTreeMap, HashMap};

use publication::customers::{CustomerKind, PREFIX};
use publication::dimension::{Codes, Dimension};
use publication::{ALL, Manifest, QualityRecord, Ratio, Share, Sheet};
use support::float;

use crate::weights::sectors_by_label;

/// Where they are only assumed to live as the other customers do, a place may have this share more or fewer of them.
/// Prepaid customers, who are the usual ones without an age, vary by as much between the districts of a town.
pub(crate) const UNEVEN: f64 = 0.75;

/// Noise must not leave the tables less than this share of a place's customers.
const LEAST_SHARE: f64 = 0.02;

/// The levels that get shares of their own. A sector has that of its district.
const LEVELS: [Dimension; 4] =
    [Dimension::District, Dimension::Lad, Dimension::Area, Dimension::Region];

/// The customers of unknown age for each other one, in a release of any product with ages.
///
/// Its weights know their share. Without those, it is the share that its tables leave out, unless a table by home leaves
/// out those who live elsewhere too.
pub(crate) fn odds_in(release: &Manifest) -> Option<f64> {
    let left_out = || {
        let mut keys = release.codes_hash.keys().filter_map(|key| Dimension::named(key));
        let share = release.quality.iter().find_map(|record| record.outside)?;
        (!keys.any(Dimension::is_home)).then_some(share.value)
    };
    let recorded = release.facts().share_of_unknown_age();
    recorded.or_else(left_out).map(|share: f64| share / (1.0 - share).max(LEAST_SHARE))
}

/// Whose share is meant.
#[derive(Clone, Copy)]
pub(crate) enum Among<'code> {
    Everybody,
    Place(Dimension, &'code str),
    /// The places that have no share of their own.
    OtherPlaces,
}

impl Among<'_> {
    /// The `rows` of its quality record.
    fn rows(self) -> String {
        let customers = match self {
            Self::Everybody => "all".to_owned(),
            Self::Place(level, code) => format!("those of {} {code}", level.name()),
            Self::OtherPlaces => "those of other places".to_owned(),
        };
        format!("{PREFIX}of unknown age among {customers}")
    }
}

/// The shares that a manifest records.
pub(crate) struct Shares<'manifest>(HashMap<&'manifest str, Share>);

impl<'manifest> Shares<'manifest> {
    /// None if its tables lack nobody.
    pub fn of(manifest: &'manifest Manifest) -> Option<Self> {
        let records = manifest.quality.iter();
        let shares =
            Self(records.filter_map(|record| Some((&*record.rows, record.coverage?))).collect());
        shares.among(Among::Everybody).is_some().then_some(shares)
    }

    pub fn among(&self, customers: Among<'_>) -> Option<Share> {
        self.0.get(customers.rows().as_str()).copied()
    }
}

/// Some customers of unknown age.
#[derive(Clone, Copy, Default)]
struct Missing {
    people: f64,
    /// Half of their range.
    error: f64,
}

impl Missing {
    fn times(self, factor: f64) -> Self {
        Self { people: self.people * factor, error: self.error * factor }
    }

    fn and(self, other: Self) -> Self {
        Self { people: self.people + other.people, error: self.error.hypot(other.error) }
    }

    /// Their share of a place whose tables have so many others.
    fn share_beside(self, in_tables: f64) -> Share {
        let share = |people: f64| {
            let share = (people / (people + in_tables)).min(1.0 - LEAST_SHARE);
            (share * 1e4).round() / 1e4
        };
        Share {
            value: share(self.people),
            lo: share((self.people - self.error).max(0.0)),
            hi: share(self.people + self.error),
        }
    }
}

/// One kind of customer of unknown age, such as the dormant ones.
struct Kind<'code> {
    named_districts: BTreeMap<&'code str, NamedDistrict>,
    /// In the other districts, for each customer in their tables.
    usual: Missing,
}

#[derive(Clone, Copy)]
struct NamedDistrict {
    missing: Missing,
    in_tables: f64,
}

impl Kind<'_> {
    /// Those of a place that has `in_tables` other customers, and these shares of some districts.
    fn in_place(&self, in_tables: f64, districts: &BTreeMap<&str, f64>) -> Missing {
        let (mut missing, mut in_usual_districts) = (Missing::default(), in_tables);
        for (code, part) in districts {
            if let Some(district) = self.named_districts.get(code) {
                missing = missing.and(district.missing.times(*part));
                in_usual_districts -= district.in_tables * part;
            }
        }
        missing.and(self.usual.times(in_usual_districts.max(0.0)))
    }
}

/// Adds the shares to the manifest of a release of residents, if it has measured any such customers.
pub fn record(codes: &Codes, residents: &Sheet, manifest: &mut Manifest) {
    let published = LEVELS.map(|level| (level, published_people(residents, level)));
    record_of_places(codes, &published.into(), manifest);
}

/// The published people of each place of a level.
fn published_people(residents: &Sheet, level: Dimension) -> BTreeMap<&str, f64> {
    let Some(column) = residents.keys.iter().position(|key| *key == level) else {
        return BTreeMap::new();
    };
    let of_level = residents.rows.iter().filter(|row| {
        let mut labels = row.labels.iter().enumerate();
        labels.all(|(position, label)| (position == column) != (*label == ALL))
    });
    of_level
        .filter_map(|row| Some((row.labels[column].as_str(), Ratio::from(row.people?).value)))
        .collect()
}

pub(crate) fn record_of_places(
    codes: &Codes,
    published: &BTreeMap<Dimension, BTreeMap<&str, f64>>,
    manifest: &mut Manifest,
) {
    // A coarser table hides fewer.
    let in_tables = published.values().map(|places| places.values().sum()).fold(0.0, f64::max);
    let districts = sectors_by_label(codes, Dimension::District);
    let kinds = kinds(manifest, &districts, published, in_tables);
    if kinds.is_empty() {
        return;
    }
    let mut add = |customers: Among<'_>, in_tables: f64, districts: &BTreeMap<&str, f64>| {
        let of_kinds = kinds.iter().map(|kind| kind.in_place(in_tables, districts));
        let missing = of_kinds.fold(Missing::default(), Missing::and);
        manifest.quality.push(QualityRecord {
            rows: customers.rows(),
            kept: 1,
            coverage: Some(missing.share_beside(in_tables)),
            ..QualityRecord::default()
        });
    };
    // What a sector is of its district, where that is named.
    let mut named_sectors: HashMap<usize, (&str, f64)> = HashMap::new();
    let mut named_districts = BTreeMap::new();
    for (code, sectors) in &districts {
        if kinds.iter().any(|kind| kind.named_districts.contains_key(code)) {
            let part = float(sectors.len()).recip();
            named_sectors.extend(sectors.iter().map(|sector| (*sector, (*code, part))));
            named_districts.insert(*code, 1.0);
        }
    }
    add(Among::Everybody, in_tables, &named_districts);
    add(Among::OtherPlaces, 1.0, &BTreeMap::new());
    for (level, places) in published {
        for (code, sectors) in sectors_by_label(codes, *level) {
            let mut parts = BTreeMap::<&str, f64>::new();
            for (district, part) in sectors.iter().filter_map(|sector| named_sectors.get(sector)) {
                *parts.entry(district).or_default() += part;
            }
            if let Some(people) = places.get(code).filter(|_| !parts.is_empty()) {
                add(Among::Place(*level, code), *people, &parts);
            }
        }
    }
}

/// The kinds that a manifest has shares of; its tables have `in_tables` customers in all.
fn kinds<'code>(
    manifest: &Manifest,
    districts: &BTreeMap<&'code str, Vec<usize>>,
    published: &BTreeMap<Dimension, BTreeMap<&str, f64>>,
    in_tables: f64,
) -> Vec<Kind<'code>> {
    let is_of_unknown_age =
        |rows: &str| CustomerKind::of_record(rows).is_some_and(|kind| !kind.is_in_tables);
    let records = manifest.quality.iter().filter(|record| is_of_unknown_age(&record.rows));
    let shares: BTreeMap<&str, Share> =
        records.filter_map(|record| Some((&*record.rows, record.coverage?))).collect();
    if shares.is_empty() || in_tables <= 0.0 {
        return Vec::new();
    }
    let missing_share: f64 = shares.values().map(|share| share.value).sum();
    let everybody = in_tables / (1.0 - missing_share).max(LEAST_SHARE);
    let of_kind = |kind: CustomerKind| {
        let named = districts.keys().copied().filter_map(|code| {
            let share = shares.get(kind.rows(Some(code)).as_str())?;
            let missing = Missing { people: share.value, error: (share.hi - share.lo) / 2.0 };
            let of_district = published.get(&Dimension::District).and_then(|all| all.get(code));
            let in_tables = of_district.copied().unwrap_or_default();
            Some((code, NamedDistrict { missing: missing.times(everybody), in_tables }))
        });
        let named_districts: BTreeMap<_, _> = named.collect();
        let in_named: f64 = named_districts.values().map(|district| district.in_tables).sum();
        let share = shares.get(kind.rows(None).as_str()).map_or(0.0, |share| share.value);
        let elsewhere = Missing { people: share, error: share * UNEVEN }.times(everybody);
        Kind { named_districts, usual: elsewhere.times((in_tables - in_named).max(1.0).recip()) }
    };
    CustomerKind::ALL.into_iter().filter(|kind| !kind.is_in_tables).map(of_kind).collect()
}
