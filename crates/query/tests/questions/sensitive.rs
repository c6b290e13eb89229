//! Two towns that differ only in who was at their clinics have the same exact counts, once the clinics are listed.

use std::collections::BTreeMap;
use std::fs;

use fastrand::Rng;
use ingest::geography::Chosen;
use measurement::count::{Constants, Counting, Sealed, count_here, homes_for_next_month};
use planning::plan::{Family, Marginal, PrivatePlan, Rules};
use privacy::{BoundingKey, CellLimit, Floor};
use publication::View;
use publication::dimension::{Codes, Dimension};
use reference::{Atlas, OwnZone, Point, Shape};
use vault::{Snapshot, Vault};

use crate::loading::{CELLS, CUSTOMERS, EVENTS, WEB, World, milliseconds, web};

const MONTHS: [&str; 2] = ["2026-09", "2026-10"];

/// A latitude and a longitude in Leeds, by steps of about a kilometre.
fn spot(east: f64, north: f64) -> (f64, f64) {
    (53.77 + 0.009 * north, -1.62 + 0.015 * east)
}

/// A mast in York, which is a journey away.
const FAR_MAST: usize = 81;

/// 81 masts on an untidy grid, and two clinics that have no mast within their radius.
struct Town {
    system: &'static str,
    seed: u64,
    masts: Vec<(f64, f64)>,
    clinics: [(f64, f64); 2],
    /// The mast nearest to the first clinic, and the one that a map gives the second.
    serving: [usize; 2],
}

impl Town {
    fn new(system: &'static str, seed: u64) -> Self {
        let mut rng = Rng::with_seed(seed);
        let mut near =
            |east: f64, north: f64| spot(east + 0.3 * rng.f64(), north + 0.3 * rng.f64());
        let masts: Vec<_> = (0..81).map(|it| near(f64::from(it % 9), f64::from(it / 9))).collect();
        let clinics = [near(1.4, 1.4), near(6.4, 6.4)];
        let point = |(lat, lon)| Point::new(lat, lon);
        let nearest =
            (0..81).min_by_key(|it| point(masts[*it]).distance_m(point(clinics[0])).to_bits());
        Self { system, seed, serving: [nearest.unwrap(), 80], masts, clinics }
    }

    /// A mast beyond the bounds of hexagons is invalid, and within them nobody is far from home.
    fn has_journeys(&self) -> bool {
        self.system != "h3"
    }

    fn set_up(&self, world: &World) {
        let zones = (0..81).map(|it| {
            let (lat, lon) = spot(f64::from(it % 9), f64::from(it / 9));
            format!("E01{it:06},E02{:06},E08{:06},{lat},{lon}", it / 27 * 3 + it % 9 / 3, it / 27)
        });
        let file = [world.write(
            "../zones.csv",
            "lsoa21cd,msoa21cd,lad22cd,latitude,longitude",
            &zones.collect::<Vec<_>>(),
        )];
        let levels =
            ["block=lsoa21cd", "ward=msoa21cd", "borough=lad22cd"].map(|it| it.parse().unwrap());
        let chosen = match self.system {
            "census" => Some(Chosen::census(&file)),
            "hierarchy" => Some(Chosen::hierarchy(&file, &levels, "Town")),
            "h3" => Some(Chosen::hexagons(
                &Shape::circle(spot(4.0, 4.0), 7_000.0).unwrap(),
                &[9],
                "Town",
            )),
            _ => None,
        };
        if let Some(chosen) = chosen {
            chosen.unwrap().store(&world.instance).unwrap();
        }
        planning::product::write_templates(&world.instance.policy_dir()).unwrap();
        let policy = world.instance.policy_dir().join("policy.toml");
        fs::write(
            &policy,
            fs::read_to_string(&policy).unwrap().replace("# link_months", "link_months"),
        )
        .unwrap();
        world.map(
            "events",
            "[columns]",
            "home_mcc = [1]\nkeep_visitors = true\n[columns]\nmcc = \"mcc\"\ntype = \"type\"",
        );
        let cells =
            self.masts.iter().enumerate().map(|(it, (lat, lon))| format!("c{it},{lat},{lon},4G,,"));
        let (lat, lon) = if self.has_journeys() { (53.96, -1.08) } else { spot(4.0, 4.0) };
        let cells = cells.chain([format!("c{FAR_MAST},{lat},{lon},4G,,")]);
        world.write("cells.csv", CELLS, &cells.collect::<Vec<_>>());
        let customers = (0..40).map(|it| {
            format!("person-{it},account-{it},F,1980,,consumer,2020-01-01,,true,false,true,phone")
        });
        world.write("customers.csv", CUSTOMERS, &customers.collect::<Vec<_>>());
        let geography = Vault::open(&world.instance).unwrap().geography().unwrap();
        let (lat, lon) = self.clinics[1];
        let sector = &geography.sectors[Atlas::new(&geography).position(lat, lon).unwrap()].code;
        world.write(
            "coverage.csv",
            "cell_id,zone,share",
            &[format!("c{},{sector},1", self.serving[1])],
        );
    }

    /// Three days. Half of the people live in the town and spend the last day at a clinic: the first if `is_full`, or
    /// else the second. The others are at both clinics if `is_full`, or else nowhere; two of them only on the second day, since
    /// they live far away. Numbers from 40 are foreign SIMs.
    fn load(&self, world: &World, month: &str, is_full: bool) {
        for day in 14..=16 {
            let (mut rng, mut events, mut pages) =
                (Rng::with_seed(self.seed), Vec::new(), Vec::new());
            for person in 0..48 {
                let (id, mcc) = (format!("person-{person}"), if person < 40 { 1 } else { 208 });
                let own = [rng.usize(..80), rng.usize(..80)];
                for hour in 0..22 {
                    let (time, at_work) = (
                        format!("{month}-{day}T{hour:02}:10:00Z"),
                        usize::from((8..16).contains(&hour)),
                    );
                    let mast = match (person % 2, day) {
                        (0, 16) => Some(self.serving[usize::from(!is_full)]),
                        (0, _) => Some(own[at_work]),
                        (_, 14 | 16) if [37, 39].contains(&person) => Some(FAR_MAST),
                        _ => is_full.then_some(self.serving[at_work]),
                    };
                    events.extend(
                        mast.map(|it| format!("{id},{},voice,c{it},,0,{mcc}", milliseconds(&time))),
                    );
                    pages.extend(
                        (mcc == 1 && hour == 12).then(|| web(&id, &time, "www.bbc.co.uk", 600)),
                    );
                }
            }
            world.write(&format!("events/{month}-{day}.csv"), &format!("{EVENTS},mcc"), &events);
            world.write(&format!("web/{month}-{day}.csv"), WEB, &pages);
        }
        world.ingest_as(month, None).unwrap();
        for folder in ["events", "web"] {
            fs::remove_dir_all(world.raw.join(folder)).unwrap();
        }
    }

    /// Delivers the list once, in a month of its own.
    fn list(&self, world: &World) {
        let rows = self.clinics.map(|(lat, lon)| format!("{lat},{lon},50"));
        let file = world.write("../sensitive_places.csv", "latitude,longitude,radius_m", &rows);
        let options =
            ingest::IngestOptions { period: "2026-07".parse().ok(), ..Default::default() };
        ingest::ingest(&world.instance, &[file], &options, &vault::clock::SystemClock, &mut |_| ())
            .unwrap();
    }
}

/// The people of a view by one dimension of its rows.
fn count(snapshot: &Snapshot, codes: &Codes, view: View, by: Dimension) -> Sealed {
    let calls = planning::plan::Sum {
        measure: publication::Measure::Calls,
        cap: Some(50),
        most: None,
        rho: "0.005".parse().unwrap(),
        days: None,
    };
    let table = Marginal {
        name: "table".to_owned(),
        rows: true,
        by: Vec::new(),
        rho: "0.005".parse().unwrap(),
        delta: "1e-12".parse().unwrap(),
        weights: None,
        sums: if view == View::Activity { vec![calls] } else { Vec::new() },
        quantiles: None,
    };
    let limit = CellLimit::new(8).unwrap();
    let plan = PrivatePlan {
        subject: "question".into(),
        edition: std::num::NonZeroU32::MIN,
        period: snapshot.period,
        snapshot: String::new(),
        floor: Floor::QUORUM,
        view,
        filters: Vec::new(),
        families: vec![Family {
            rows: vec![by],
            limit,
            quality: None,
            marginals: vec![table],
            remainders: Vec::new(),
        }],
        policy_hash: String::new(),
        rules: Rules::default(),
        extends: None,
        tops_up: None,
        selected: None,
        codes: codes.clone(),
    };
    let counted = count_here(
        (&plan, Counting::Cells(Constants::PRIOR)),
        snapshot,
        BoundingKey::from_bytes([7; 16]),
        (1, None),
    );
    counted.unwrap_or_else(|cause| panic!("{view:?} by {by:?}: {cause}"))
}

/// Whether each view of places tells two worlds apart in a month, by any place or by day.
fn differences(worlds: &[World; 2], month: &str) -> BTreeMap<String, bool> {
    let snapshots = worlds
        .each_ref()
        .map(|it| Vault::open(&it.instance).unwrap().snapshot(month.parse().unwrap()).unwrap());
    let Snapshot { geography, sites, period, .. } = &snapshots[0];
    let everywhere = OwnZone::of("town".to_owned(), None, 0..geography.sectors.len());
    let codes = Codes::new(geography, sites, &[]).for_questions(*period).with_zones([&everywhere]);
    let is_place = |it: Dimension| it.is_zone() || it.level().is_some() && !it.is_home();
    let mut found = BTreeMap::new();
    for view in View::ALL.into_iter().filter(|it| it.dimensions().any(is_place)) {
        let differs = if view == View::Migration {
            // A move takes twelve months, and is a function of these homes alone.
            let [one, other] = snapshots.each_ref().map(|snapshot| {
                let mut homes = Vec::new();
                homes_for_next_month(snapshot, |person, home| homes.push((person, home))).unwrap();
                homes.retain(|(_, home)| home.sector != u16::MAX);
                homes
            });
            one != other
        } else {
            view.dimensions()
                .filter(|it| is_place(*it) || view.is_of_presence() && *it == Dimension::Day)
                .any(|by| {
                    let [one, other] = snapshots.each_ref().map(|it| count(it, &codes, view, by));
                    !one.equals(&other)
                })
        };
        found.insert(format!("{view:?}"), differs);
    }
    found
}

#[test]
fn no_view_of_any_month_or_geography_shows_who_was_at_a_sensitive_place() {
    let mut seed = 0;
    for system in ["postcodes", "census", "hierarchy", "h3"] {
        for months_before_list in 0..=MONTHS.len() {
            seed += 1;
            // The sample has each geography, and each time of listing.
            if testkit::cases(![1, 5, 9, 11].contains(&seed), false) {
                continue;
            }
            let (town, first) = (Town::new(system, seed), World::new());
            let (worlds, case) = ([first.twin(), first], format!("{system}, seed {seed}"));
            let load = |months: &[&str]| {
                for month in months {
                    town.load(&worlds[0], month, true);
                    town.load(&worlds[1], month, false);
                }
            };
            for world in &worlds {
                town.set_up(world);
            }
            let (before, after) = MONTHS.split_at(months_before_list);
            load(before);
            if let Some(month) = before.last() {
                let mut seen = differences(&worlds, month);
                seen.retain(|view, _| view != "Journey" || town.has_journeys());
                assert!(
                    seen.len() >= 12 && seen.values().all(|it| *it),
                    "{case}: the test is blind: {seen:?}"
                );
            }
            for world in &worlds {
                town.list(world);
            }
            load(after);
            for month in MONTHS {
                let seen = differences(&worlds, month);
                assert!(!seen.values().any(|it| *it), "{case}, {month}: {seen:?}");
            }
            let masts = Vault::open(&worlds[0].instance)
                .unwrap()
                .month_masts(MONTHS[1].parse().unwrap())
                .unwrap();
            assert!(masts.shut().count() <= 12, "{case}: the rest of the town stays open");
        }
    }
}
