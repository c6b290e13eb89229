//! Wrong lists of customers and cells destroy nothing, and the right ones give the rows of a feed that was never wrong.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::ops::Range;
use std::path::PathBuf;

use error::Result;
use ingest::retention::{Mode, purge};
use ingest::rights::{self, Request};
use ingest::{IngestOptions, Terms, exclusions, ingest_on_terms, reread};
use jiff::{SignedDuration, Timestamp};
use publication::Period;
use vault::Vault;
use vault::clock::Clock;
use vault::exclusions::Decision;
use vault::keys::Today;

use super::fixture::{CELLS, CUSTOMERS, EVENTS, WEB, World, cell, event, postcode, web};

const DAYS: Range<usize> = 1..5;
const SIMS: usize = 80;
const MASTS: usize = 8;

/// From this day on, two cells have exchanged their names, and these SIMs have changed.
const TURN: usize = 3;
const OBJECTOR: usize = 70;
const CONSENTS: usize = 71;
const WITHDRAWS: usize = 72;
const NEWCOMER: usize = 73;

/// What is wrong with some rows of a list.
#[derive(Clone, Copy, Debug)]
enum Fault {
    /// A column of the customers has this value.
    Column(&'static str, &'static str),
    /// They are in the account of somebody of the same gender and age.
    Joined,
    CustomersMissing,
    CellsMisplaced,
    CellsMissing,
}

const NO_AGE: Fault = Fault::Column("birth_year", "");
const CHILD: Fault = Fault::Column("birth_year", "2015");
const FAULTS: [Fault; 18] = [
    NO_AGE,
    CHILD,
    Fault::Column("birth_year", "1941"),
    Fault::Column("gender", ""),
    Fault::Column("postcode", ""),
    Fault::Column("sim_role", "m2m"),
    Fault::Column("sim_role", ""),
    Fault::Column("opt_out", ""),
    Fault::Column("consent_vas", "false"),
    Fault::Column("account_id", ""),
    Fault::Column("account_id", "shop"),
    Fault::Column("end_date", "2021-01-01"),
    Fault::Column("end_date", "2026-10-02"),
    Fault::Column("start_date", "2026-10-04"),
    Fault::Joined,
    Fault::CustomersMissing,
    Fault::CellsMisplaced,
    Fault::CellsMissing,
];

/// How many SIMs a fault has, and a tenth as many cells: too few for a mass change, and enough.
const FEW: usize = 11;
const MANY: usize = 64;

fn number(sim: usize) -> String {
    format!("test-{sim:06}")
}

fn october() -> Period {
    "2026-10".parse().unwrap()
}

fn customers(day: usize, fault: Option<(Fault, usize)>) -> Vec<String> {
    let row = |sim: usize| {
        let fault = fault.filter(|(_, rows)| sim < *rows).map(|(fault, _)| fault);
        // The first twelve SIMs belong to six people.
        let person = if sim < 12 { sim / 2 * 2 } else { sim };
        let account = if matches!(fault, Some(Fault::Joined)) { 30 + person % 30 } else { person };
        let (gender, year, home) =
            (["F", "M"][person % 2], 1960 + person % 30, postcode(person % 7));
        let start = if sim == NEWCOMER { "2026-10-03" } else { "2020-01-01" };
        let objects = sim == OBJECTOR && day >= TURN;
        let consents = sim != if day < TURN { CONSENTS } else { WITHDRAWS };
        let sound = format!(
            "{},A{account},{gender},{year},{home},consumer,{start},,true,{objects},{consents},phone",
            number(sim)
        );
        let fields = CUSTOMERS.split(',').zip(sound.split(',')).map(|(name, value)| match fault {
            Some(Fault::Column(column, wrong)) if column == name => wrong,
            _ => value,
        });
        (!matches!(fault, Some(Fault::CustomersMissing)))
            .then(|| fields.collect::<Vec<_>>().join(","))
    };
    sims(day).filter_map(row).collect()
}

fn sims(day: usize) -> impl Iterator<Item = usize> {
    (0..SIMS).filter(move |sim| *sim != NEWCOMER || day >= TURN)
}

fn cell_at(mast: usize, day: usize) -> String {
    format!("cell-{}", if day >= TURN && mast >= MASTS - 2 { mast ^ 1 } else { mast })
}

fn cells(day: usize, fault: Option<(Fault, usize)>) -> Vec<String> {
    let row = |mast: usize| match fault.filter(|(_, rows)| mast < rows / 10) {
        Some((Fault::CellsMissing, _)) => None,
        Some((Fault::CellsMisplaced, _)) => {
            Some(cell(&cell_at(mast, day), 900 * mast + 450, "", ""))
        }
        _ => Some(cell(&cell_at(mast, day), 900 * mast, "", "")),
    };
    (0..MASTS).filter_map(row).collect()
}

/// An operator with one folder a day, whose clock advances with each file.
struct Feed {
    world: World,
    now: Timestamp,
}

impl Clock for Feed {
    fn now(&self) -> Timestamp {
        self.now
    }
}

impl Feed {
    fn new() -> Self {
        let world = World::new();
        world.tolerate_wrong_rows();
        Self { world, now: "2026-10-06T03:00:00Z".parse().unwrap() }
    }

    /// One that has loaded these days without a fault.
    fn sound(days: Range<usize>) -> Self {
        let mut feed = Self::new();
        for day in days {
            feed.deliver(day, None);
            feed.load(day, None).unwrap();
        }
        feed
    }

    fn write(&mut self, name: &str, header: &str, rows: &[String]) -> PathBuf {
        self.now += SignedDuration::from_secs(1);
        let path = self.world.write(name, header, rows);
        File::open(&path)
            .unwrap()
            .set_modified(
                std::time::UNIX_EPOCH
                    + std::time::Duration::from_secs(self.now.as_second().unsigned_abs()),
            )
            .unwrap();
        path
    }

    fn deliver(&mut self, day: usize, fault: Option<(Fault, usize)>) {
        let at = |hour: usize| format!("2026-10-{day:02}T{hour:02}:10:07Z");
        let events = sims(day).flat_map(|sim| {
            // Stays follow the busier of two SIMs; between equals the secret key would choose.
            [1, 3, 18, 20].into_iter().skip(sim % 2).map(move |hour| {
                event(&number(sim), &at(hour), &cell_at((sim + hour / 12) % MASTS, day))
            })
        });
        let visits =
            sims(day).map(|sim| web(&number(sim), &at(9 + sim % 9), "www.argos.co.uk", 60));
        self.write(
            &format!("{day}/events/2026-10-{day:02}.csv"),
            EVENTS,
            &events.collect::<Vec<_>>(),
        );
        self.write(&format!("{day}/web/2026-10-{day:02}.csv"), WEB, &visits.collect::<Vec<_>>());
        self.write(&format!("{day}/customers.csv"), CUSTOMERS, &customers(day, fault));
        self.write(&format!("{day}/cells.csv"), CELLS, &cells(day, fault));
        self.write(&format!("{day}/_SUCCESS"), "", &[]);
    }

    /// Loads a day's folder as the nightly run does.
    fn load(&self, day: usize, accepted: Option<&str>) -> Result<()> {
        self.ingest(
            self.world.raw.join(day.to_string()),
            Terms { accepted, is_unattended: true, ..Terms::default() },
        )
    }

    fn load_list(&mut self, name: &str, header: &str, rows: &[String]) {
        let list = self.write(&format!("alone/{name}"), header, rows);
        self.ingest(
            list,
            IngestOptions { period: Some(october()), ..IngestOptions::default() }.into(),
        )
        .unwrap();
    }

    fn ingest(&self, source: PathBuf, terms: Terms<'_>) -> Result<()> {
        let instance = &self.world.instance;
        let loaded =
            ingest_on_terms(instance, &[source], terms, self, &mut |_| (), &mut |_| Ok(()));
        reread(instance, october(), self).unwrap();
        purge(instance, Today::of(instance, self).unwrap(), Mode::Remove).unwrap();
        loaded
    }

    /// An officer confirms the changes that count more people, and rejects the others.
    fn decide_for_more_people(&self) {
        let instance = &self.world.instance;
        for change in Vault::open(instance).unwrap().mass_changes() {
            let decision =
                if change.kind.counts_fewer() { Decision::Reject } else { Decision::Confirm };
            if decision == Decision::Confirm || change.retracted == change.people {
                exclusions::decide(instance, &change.id, decision, || Ok(())).unwrap();
            }
        }
    }

    fn delete_raw_files(&self) {
        fs::remove_dir_all(&self.world.raw).unwrap();
    }

    /// All that counts read of each person, without the numbers that depend on keys and on the order of loads.
    fn counted(&self) -> Vec<Vec<String>> {
        let (world, mut persons) = (&self.world, BTreeMap::<u32, Vec<String>>::new());
        let masts = Vault::open(&world.instance).unwrap().month_masts(october()).unwrap().counted;
        let mut add = |person, row| persons.entry(person).or_default().push(row);
        for (person, gender, age, home) in world.people() {
            add(person, format!("{gender} {age} {home}"));
        }
        for (day, person, district, hour) in world.presence() {
            add(person, format!("{day} {hour} in {district}"));
        }
        for (day, person, site, hour, minutes) in world.web_rows() {
            add(person, format!("{day} {hour} on {site} for {minutes}"));
        }
        for (day, mut sighting) in world.stays() {
            let tile = masts.mast(std::mem::take(&mut sighting.mast)).map(|mast| &mast.shares);
            add(std::mem::take(&mut sighting.person), format!("{day} {sighting:?} {tile:?}"));
        }
        let excluded = world.snapshot().excluded;
        persons.retain(|person, _| !excluded.contains(person));
        let mut all: Vec<_> = persons.into_values().collect();
        all.sort();
        all
    }

    #[track_caller]
    fn assert_counts(&self, expected: &[Vec<String>], case: &dyn std::fmt::Debug) {
        let found = self.counted();
        assert_eq!(found.len(), expected.len(), "people: {case:?}");
        for (found, expected) in found.iter().zip(expected) {
            assert_eq!(found, expected, "{case:?}");
        }
    }
}

#[test]
fn spoilt_lists_in_any_order_and_then_the_right_ones_give_the_sound_feed() {
    let sound = Feed::sound(DAYS).counted();
    // Six SIMs are second ones, and one person objects. One consents late, one comes late, and one withdraws.
    let visits = sound.iter().map(|rows| rows.iter().filter(|row| row.contains(" on ")).count());
    let mut fewer: Vec<usize> = visits.filter(|visits| *visits < 4).collect();
    fewer.sort_unstable();
    assert_eq!((sound.len(), fewer), (SIMS - 7, vec![0, 2, 2]));
    for seed in 0..testkit::cases(3, 40) {
        let (mut random, mut feed) =
            (fastrand::Rng::with_seed(u64::try_from(seed).unwrap()), Feed::new());
        // The first six seeds have each fault once.
        let mut faults = [0, 6, 12]
            .map(|kind| if seed < 6 { seed + kind } else { random.usize(..) })
            .map(|kind| Some((FAULTS[kind % FAULTS.len()], [FEW, MANY][random.usize(..2)])))
            .to_vec();
        faults.push(None);
        random.shuffle(&mut faults);
        let mut deliveries: Vec<_> = DAYS.zip(faults).collect();
        random.shuffle(&mut deliveries);
        let mut waiting = Vec::new();
        for &(day, fault) in &deliveries {
            feed.deliver(day, fault);
            waiting.insert(0, day);
            // Now and then the operator decides wrongly.
            waiting.retain(|day| {
                feed.load(*day, (random.u8(..4) == 0).then_some("a mistake")).is_err()
            });
        }
        let mut days: Vec<usize> = DAYS.collect();
        random.shuffle(&mut days);
        let case = (seed, &deliveries, &days);
        for &day in &days {
            feed.deliver(day, None);
            let first_try = feed.load(day, Some("the right list"));
            feed.decide_for_more_people();
            first_try
                .or_else(|_| feed.load(day, Some("the right list")))
                .unwrap_or_else(|cause| panic!("{case:?}: {cause}"));
        }
        feed.assert_counts(&sound, &case);
        assert_eq!(Vault::open(&feed.world.instance).unwrap().outdated_days(), [], "{case:?}");
    }
}

#[test]
fn a_mass_change_waits_but_no_objection_does_and_the_next_list_serves_its_day() {
    let sound = Feed::sound(DAYS).counted();
    for fault in [NO_AGE, CHILD, Fault::Column("postcode", "")] {
        let mut feed = Feed::sound(1..TURN);
        feed.deliver(TURN, Some((fault, MANY)));
        assert_eq!(feed.load(TURN, None).unwrap_err().code(), "I27", "{fault:?}");
        let held = feed.world.snapshot();
        assert_eq!((held.presence.len(), held.excluded.len()), (2, 1));
        assert!(rights::status(&feed.world.instance, &number(OBJECTOR)).unwrap()[0].objected);
        feed.deliver(4, None);
        feed.load(4, None).unwrap();
        feed.load(TURN, None).unwrap();
        feed.assert_counts(&sound, &fault);
    }
}

#[test]
fn a_doubt_keeps_the_rows_so_the_right_list_needs_no_raw_file() {
    let sound = Feed::sound(1..3).counted();
    for (column, wrong) in
        [("birth_year", ""), ("sim_role", "m2m"), ("opt_out", ""), ("account_id", "shop")]
    {
        let mut feed = Feed::sound(1..2);
        feed.deliver(2, Some((Fault::Column(column, wrong), 20)));
        feed.load(2, None).unwrap();
        assert_eq!(feed.counted().len(), sound.len() - 14, "{column}");
        feed.delete_raw_files();
        feed.load_list("customers.csv", CUSTOMERS, &customers(2, None));
        feed.assert_counts(&sound, &column);
    }
}

#[test]
fn an_erasure_finds_the_rows_of_a_suspended_person_and_no_list_brings_them_back() {
    for fault in [NO_AGE, Fault::Joined, Fault::Column("end_date", "2021-01-01")] {
        let mut feed = Feed::sound(1..2);
        feed.delete_raw_files();
        feed.load_list("customers.csv", CUSTOMERS, &customers(1, Some((fault, 2))));
        let stored =
            |feed: &Feed| feed.world.presence().chunk_by(|one, other| one.1 == other.1).count();
        assert_eq!(stored(&feed), SIMS - 7);
        rights::leave_out(&feed.world.instance, &number(0), Request::Erase, &feed).unwrap();
        // The list says that two accounts are one person.
        let left = SIMS - 8 - usize::from(matches!(fault, Fault::Joined));
        assert_eq!(stored(&feed), left, "{fault:?}");
        feed.load_list("customers.csv", CUSTOMERS, &customers(1, None));
        assert_eq!(feed.counted().len(), left, "{fault:?}");
    }
}

#[test]
fn the_rows_of_one_number_never_count_for_two_people() {
    let mut feed = Feed::sound(1..2);
    let before = feed.counted().len();
    feed.delete_raw_files();
    // One of a person's two SIMs goes to another account, and the first day cannot be read again.
    feed.deliver(2, Some((Fault::Joined, 1)));
    feed.load(2, None).unwrap();
    assert_eq!(feed.counted().len(), before - 1);
    feed.deliver(1, None);
    feed.load(1, None).unwrap();
    assert_eq!(feed.counted().len(), before);
}

#[test]
fn a_list_of_cells_alone_mends_the_month_and_leaves_a_true_change() {
    let mut feed = Feed::new();
    for day in DAYS {
        feed.deliver(day, (day == 2).then_some((Fault::CellsMisplaced, FEW)));
        feed.load(day, None).unwrap();
    }
    let archive = feed.world.raw.join("archive");
    fs::rename(feed.world.raw.join("2"), &archive).unwrap();
    feed.load_list("cells.csv", CELLS, &cells(4, None));
    let outdated = || Vault::open(&feed.world.instance).unwrap().outdated_days();
    assert_eq!(outdated(), [("events", "2026-10-02".parse().unwrap())]);
    feed.ingest(archive, Terms::default()).unwrap();
    assert_eq!(outdated(), []);
    feed.assert_counts(&Feed::sound(DAYS).counted(), &"mended");
}
