//! Seeded nights with late, cut-off, corrected and split days, wrong clocks, a kill, a restore and another product.
//!
//! The script says what each night may ask of a person, who does nothing but carry out printed commands.

#![expect(clippy::print_stdout, reason = "a test says what it found")]

use std::collections::BTreeSet;

use jiff::ToSpan;
use jiff::civil::{Date, date};
use publication::Period;

use super::decisions::night_of;
use super::site::PEOPLE;
use super::*;

/// What happens to the files of a day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    /// They come two nights late.
    Late,
    /// They are cut off, and written again in their folder a night later.
    Rewritten,
    /// They are cut off, and come again in another folder a night later.
    Resent,
    /// They come in two folders.
    Split,
    /// A run under a wrong clock sees them first.
    WrongClock,
}

const FATES: [Fate; 5] = [Fate::Late, Fate::Rewritten, Fate::Resent, Fate::Split, Fate::WrongClock];

/// The matters of an engineer, by words of their text, each with its command, if that is always the same.
const MATTERS: [(&str, Option<&str>); 5] = [
    ("days are missing", None),
    ("waits for a decision", None),
    ("further files came", None),
    ("but not published", Some("release acknowledge")),
    ("was restored", Some("release run")),
];

struct Script {
    first: Date,
    /// The last night.
    end: Date,
    fates: BTreeMap<Date, Fate>,
    /// The night before which `presence` gives way to `present_population`.
    swap: Date,
    /// The night after which a backup is restored.
    restore: Option<Date>,
}

impl Script {
    /// Deals each fate `times` to days that leave time for its consequences.
    fn new(
        random: &mut fastrand::Rng,
        (first, end): (Date, Date),
        times: usize,
        (swap, restore): (Date, Option<Date>),
    ) -> Self {
        let days = first.series(1.day()).skip(1).take_while(|it| *it + 3.days() <= end);
        let mut days: Vec<Date> =
            days.filter(|day| restore.is_none_or(|it| (*day - it).get_days().abs() > 3)).collect();
        random.shuffle(&mut days);
        let fates: BTreeMap<_, _> = days.into_iter().zip(FATES.repeat(times)).collect();
        assert_eq!(fates.len(), FATES.len() * times);
        Self { first, end, fates, swap, restore }
    }

    /// Delivers what comes before a night; returns the matters that it may raise, and the commands for further files.
    fn prepare(
        &self,
        site: &Site,
        night: Date,
    ) -> (BTreeSet<&'static str>, BTreeMap<Date, &'static str>) {
        let (mut matters, mut commands) = (BTreeSet::new(), BTreeMap::new());
        for (ago, day) in (1..=3).map(|it| (it, night - it.days())).filter(|it| it.1 >= self.first)
        {
            let (own, other) = (day.to_string(), format!("{day}-more"));
            match (self.fates.get(&day), ago) {
                (None | Some(Fate::WrongClock), 1)
                | (Some(Fate::Late), 3)
                | (Some(Fate::Rewritten), 2) => {
                    site.sends(&own, night, day, 0..PEOPLE);
                }
                (Some(Fate::Late), 2) => matters.extend(["days are missing"]),
                (Some(Fate::Rewritten | Fate::Resent), 1) => {
                    site.sends(&own, night, day, 0..40);
                    matters.insert("waits for a decision");
                }
                (Some(Fate::Resent), 2) => {
                    site.sends(&other, night, day, 0..PEOPLE);
                    commands.insert(day, "ingest --replace");
                }
                (Some(Fate::Split), 1) => {
                    site.sends(&own, night, day, 0..90);
                    site.sends(&other, night, day, 90..PEOPLE);
                    commands.insert(day, "quarantine replay");
                }
                _ => {}
            }
        }
        if !commands.is_empty() {
            matters.extend(["further files came", "waits for a decision"]);
        }
        if night == self.swap {
            site.lists(&["present_population", "daily_presence"]);
        }
        if night == date(2026, 11, 4) {
            site.abandons("presence", Period::of(self.first), "0.012", &night_of(night));
            matters.insert("but not published");
        }
        if self.restore.is_some_and(|it| it + 1.day() == night) {
            matters.insert("was restored");
        }
        (matters, commands)
    }

    /// Lives through all nights; returns the site, and how many commands a person gave.
    fn play(&self, random: &mut fastrand::Rng) -> (TempDir, Site, usize) {
        let before = self.first - 1.day();
        let (root, site) = new(&format!(
            "release_from = \"2026-10\"\ndelivers = \"daily\"\nskip_days = [\"2026-09-01..{before}\"]"
        ));
        site.lists(&["presence", "daily_presence"]);
        let (mut decisions, mut drawn) = (0, BTreeSet::new());
        let entries = || read_ledger(&site.instance()).unwrap().entries().to_vec();
        for night in self.first.series(1.day()).skip(1).take_while(|it| *it <= self.end) {
            let ((expected, commands), clock) = (self.prepare(&site, night), night_of(night));
            if self.fates.get(&(night - 1.day())) == Some(&Fate::WrongClock) {
                let (before, years) = (entries(), [-30, -1, 1, 10][random.usize(..4)]);
                let report =
                    run(&site.instance(), &night_of(night + years.years()), Mode::Act).unwrap();
                assert_eq!((report.exit_code, entries()), (1, before), "{night}");
            }
            let report = run(&site.instance(), &clock, Mode::Act).unwrap();
            let status = report.status.unwrap();
            let kind = |what: &'_ str| {
                MATTERS.iter().find(|it| what.contains(it.0)).map_or("another", |it| it.0)
            };
            let found: BTreeSet<&str> = status.waiting.iter().map(|it| kind(&it.what)).collect();
            let exit_code = if expected.is_empty() { 0 } else { 5 };
            assert_eq!(
                (&found, report.exit_code),
                (&expected, exit_code),
                "{night}: {:?} {:?}",
                report.steps,
                status.waiting
            );

            for day in
                [night - 4.days(), night].into_iter().flat_map(|it| site.drawn(Period::of(it)))
            {
                assert!(
                    !drawn.insert(day) || site.rows(day) == 120,
                    "{day} was drawn before it was whole"
                );
            }
            for (day, command) in commands {
                let mut own = status.clone();
                own.waiting.retain(|it| it.what.contains(&format!("came for {day}")));
                site.follows(&own, command, &clock);
                decisions += 1;
            }
            for command in MATTERS.iter().filter(|it| found.contains(it.0)).filter_map(|it| it.1) {
                site.follows(&status, command, &clock);
                decisions += 1;
            }
            assert!(entries().iter().all(|it| it.at <= clock.0.to_string()), "{night}");
            if self.restore == Some(night) {
                site.loses_a_charge(Period::of(night), "0.0005", &clock);
            }
        }
        let all = self.first.series(1.day()).take_while(|it| *it < self.end);
        assert_eq!(drawn, all.collect());
        engine::run::verify_ledger(&site.instance()).unwrap();
        (root, site, decisions)
    }
}

#[test]
fn nine_nights_need_a_person_three_times() {
    let mut random = fastrand::Rng::with_seed(1);
    let script = Script::new(
        &mut random,
        (date(2026, 10, 27), date(2026, 11, 5)),
        1,
        (date(2026, 11, 5), None),
    );
    let (_root, site, decisions) = script.play(&mut random);
    assert_eq!(
        site.paid(),
        ["daily_presence 2026-10", "daily_presence 2026-11", "presence 2026-10"]
    );
    assert_eq!(decisions, 3);
}

#[test]
#[ignore = "95 nights: cargo xtask check --slow --step quarter"]
fn a_quarter_needs_a_person_only_for_real_decisions() {
    let seed = std::env::var("QUORATE_SEED").map_or(2_026, |it| it.parse().unwrap());
    let mut random = fastrand::Rng::with_seed(seed);
    let (swap, restore) = (date(2026, 12, random.i8(5..=31)), date(2026, 11, random.i8(8..=24)));
    let script =
        Script::new(&mut random, (date(2026, 10, 1), date(2027, 1, 4)), 4, (swap, Some(restore)));
    let (_root, site, decisions) = script.play(&mut random);
    let mut paid = site.paid();
    paid.sort();
    let series = ["2026-10", "2026-11", "2026-11", "2026-12", "2027-01"]
        .map(|it| format!("daily_presence {it}"));
    let monthly =
        ["presence 2026-10", "presence 2026-11", "present_population 2026-12"].map(str::to_owned);
    assert_eq!(paid, [&series[..], &monthly].concat());
    // Four days were sent again and four were split; one release was killed, and one series restored.
    assert_eq!(decisions, 10);
    println!(
        "seed {seed}: 95 nights, 20 troubled days, {decisions} decisions; each day entered its series whole"
    );
}
