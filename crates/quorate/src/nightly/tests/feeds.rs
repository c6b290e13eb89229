//! A seeded feed is spoiled in each way, and in pairs of ways. A day is then right or left out, and the right files mend it.

mod parts;

use std::fmt::Write;

use arrow::array::AsArray;
use arrow::compute::cast;
use arrow::datatypes::{DataType, Int64Type};
use fastrand::Rng;
use jiff::civil::{Date, date};
use privacy::QUORUM;
use publication::{Period, View};
use vault::day_checks::Decision;

use super::decisions::night_of;
use super::*;

const PEOPLE: usize = 900;

/// From Monday to Thursday. The spoiled day ends a month, so its late rows come with the next one.
const DAYS: [Date; 4] = [date(2026, 9, 28), date(2026, 9, 29), SPOILED, date(2026, 10, 1)];
const SPOILED: Date = date(2026, 9, 30);

const HOMES: [&str; 3] = ["BL9 9AA", "BL6 6AA", "BL0 9AA"];
const CELLS: &str = "cell_id,latitude,longitude,valid_date_start,valid_date_end\n\
                     BL9,53.592,-2.285,,\nBL6,53.592,-2.545,,\nBL0,53.648,-2.318,,\nBL1,53.587,-2.445,,\n";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    Part,
    Hours,
    Place,
    Thinned,
    Renumbered,
    Late,
}

#[derive(Clone, Copy)]
struct Record {
    class: &'static str,
    person: usize,
    day: Date,
    second: i64,
    place: &'static str,
    /// The day in the name of its file.
    file: Date,
}

/// A third of the people work in BL1.
fn sound() -> Vec<Record> {
    let (mut rng, mut all) = (Rng::with_seed(1), Vec::new());
    for day in DAYS {
        for person in 0..PEOPLE {
            for class in ["events", "web"].repeat(16) {
                let second = rng.i64(0..86_400);
                let is_at_work =
                    class == "events" && person % 9 < 3 && (9..18).contains(&(second / 3_600));
                all.push(Record {
                    class,
                    person,
                    day,
                    second,
                    place: if is_at_work { "BL1" } else { &HOMES[person % 3][..3] },
                    file: day,
                });
            }
        }
    }
    all
}

fn spoil(records: &mut Vec<Record>, class: &str, fault: Fault, rng: &mut Rng) {
    let (parts_lost, from) = (rng.usize(1..4), 3_600 * rng.i64(7..16));
    let (hours, place) =
        (from..from + 3_600 * rng.i64(1..8), if class == "web" { "BL6" } else { "BL1" });
    records.retain_mut(|record| {
        match fault {
            _ if record.day != SPOILED || record.class != class => {}
            Fault::Part => return record.person % 5 >= parts_lost,
            Fault::Hours => return !hours.contains(&record.second),
            Fault::Place => return record.place != place,
            Fault::Thinned => return rng.bool(),
            Fault::Renumbered if record.person % 11 < 3 && record.second % 8 == 0 => {
                record.place = "N1";
            }
            Fault::Late if record.second >= from => record.file = DAYS[3],
            _ => {}
        }
        true
    });
}

impl Site {
    /// Writes the folder of a day, for the night after the day `until`.
    fn exports(&self, records: &[Record], file: Date, until: Date) {
        let (written, folder) =
            (night_of(until.tomorrow().unwrap()).0, self.0.join(format!("incoming/{file}")));
        let mut customers = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role\n".to_owned();
        for person in 0..PEOPLE {
            writeln!(
                customers,
                "sim{person},a{person},F,1980,{},2020-01-01,,true,false,true,phone",
                HOMES[person % 3]
            )
            .unwrap();
        }
        let [mut events, mut web] =
            ["subscriber_id,event_time,cell_id,mcc\n", "subscriber_id,time,host,duration_s\n"]
                .map(str::to_owned);
        for Record { class, person, day, second, place, .. } in
            records.iter().filter(|record| record.file == file)
        {
            // The night of a day is at 04:00 of British Summer Time.
            let time = 1_000 * (night_of(*day).0.as_second() - 4 * 3_600 + second);
            match *class {
                "web" => writeln!(web, "sim{person},{time},www.argos.co.uk,30").unwrap(),
                _ => writeln!(events, "sim{person},{time},{place},1").unwrap(),
            }
        }
        let [of_events, of_web] = ["events", "web"].map(|class| format!("{class}/{file}.csv"));
        for (name, text) in [
            ("customers.csv", &customers[..]),
            ("cells.csv", CELLS),
            ("opt_out.csv", "subscriber_id\n"),
            (&of_events, &events),
            (&of_web, &web),
            ("_SUCCESS", ""),
        ] {
            fs::create_dir_all(folder.join(name).parent().unwrap()).unwrap();
            fs::write(folder.join(name), text).unwrap();
            site::touch(&folder.join(name), written);
        }
    }

    fn night_after(&self, day: Date) -> Report {
        let report = run(&self.instance(), &night_of(day.tomorrow().unwrap()), Mode::Act).unwrap();
        assert!(report.steps.iter().all(|step| step.error.is_none()), "{:?}", report.steps);
        report
    }

    fn loads(&self, records: &[Record]) -> Report {
        for day in DAYS {
            self.exports(records, day, DAYS[3]);
        }
        self.night_after(DAYS[3])
    }

    /// A digest of the rows of each table and day that a count would read, without the ordinals, which differ between folders.
    fn counted(&self) -> BTreeMap<(&str, Date), i64> {
        let (vault, mut digests) = (Vault::open(&self.instance()).unwrap(), BTreeMap::new());
        for month in vault.periods().unwrap() {
            let snapshot = vault.snapshot(month).unwrap();
            for (table, days) in [("presence", &snapshot.presence), ("web", &snapshot.visit)] {
                for (day, path) in days {
                    for batch in
                        vault::table::batches(snapshot.table(path)).unwrap().map(Result::unwrap)
                    {
                        let [what, hours] = [1, 2]
                            .map(|column| cast(batch.column(column), &DataType::Int64).unwrap());
                        let rows = what
                            .as_primitive::<Int64Type>()
                            .values()
                            .iter()
                            .zip(hours.as_primitive::<Int64Type>().values());
                        *digests.entry((table, *day)).or_default() +=
                            rows.map(|(what, hour)| (25 * what + hour).pow(2)).sum::<i64>();
                    }
                }
            }
            assert_eq!(snapshot.days(View::Stay), snapshot.days(View::Presence));
        }
        digests
    }

    fn decides(&self, decision: Decision) {
        vault::decide_days(&self.instance(), SPOILED.to_string().parse().unwrap(), None, decision)
            .unwrap();
    }
}

#[test]
fn a_spoiled_day_is_right_or_left_out_and_the_right_files_mend_it() {
    use Fault::{Hours, Late, Part, Place, Renumbered, Thinned};
    let ((_root, whole), sound, mut rng) = (new(""), sound(), Rng::with_seed(2));
    assert_eq!(whole.loads(&sound).exit_code, 0);
    let truth = whole.counted();
    assert_eq!(truth.len(), 2 * DAYS.len());
    let faults = [Part, Hours, Place, Thinned, Renumbered, Late];
    let mut pairs: Vec<Vec<Fault>> = (0..6)
        .flat_map(|last| faults[..last].iter().map(move |first| vec![*first, faults[last]]))
        .collect();
    rng.shuffle(&mut pairs);
    pairs.truncate(testkit::cases(1, usize::MAX));
    for case in faults.map(|fault| vec![fault]).into_iter().chain(pairs) {
        let ((_root, site), mut spoiled) = (new(""), sound.clone());
        for fault in &case {
            spoil(&mut spoiled, "events", *fault, &mut rng);
            spoil(&mut spoiled, "web", *fault, &mut rng);
        }
        let (report, counted) = (site.loads(&spoiled), site.counted());
        for (table_and_day @ (_, day), digest) in &truth {
            let is_held_back = *day == SPOILED && case != [Late] && report.exit_code == ATTENTION;
            assert!(
                counted.get(table_and_day).map_or(is_held_back, |found| found == digest),
                "{case:?}: {table_and_day:?}: {:?}",
                report.steps
            );
        }
        site.exports(&sound, SPOILED, DAYS[3]);
        let report = site.night_after(DAYS[3]);
        assert_eq!(
            (report.exit_code, site.counted()),
            (0, truth.clone()),
            "{case:?}: {:?}",
            report.status.unwrap().waiting
        );
    }
}

#[test]
fn a_corrected_file_takes_its_rows_out_of_the_day_that_its_wrong_clock_put_them_into() {
    let ((_root, whole), sound) = (new(""), sound());
    whole.loads(&sound);
    // Before the next day's file and after it, and across the end of a month.
    for (day, comes_late) in [(DAYS[1], false), (DAYS[1], true), (SPOILED, false), (SPOILED, true)]
    {
        let ((_root, site), mut shifted) = (new(""), sound.clone());
        shifted
            .iter_mut()
            .filter(|record| record.day == day)
            .for_each(|record| record.second += 3_600);
        // Both versions are written at one instant here, so their sizes must tell them apart.
        shifted.retain(|record| record.day != day || record.person > 0);
        if comes_late {
            for other in DAYS.into_iter().filter(|other| *other != day) {
                site.exports(&shifted, other, DAYS[3]);
            }
            site.night_after(DAYS[3]);
        }
        site.loads(&shifted);
        site.exports(&sound, day, DAYS[3]);
        let report = site.night_after(DAYS[3]);
        let case = format!("{day} {comes_late}: {:?}", report.steps);
        assert_eq!((report.exit_code, site.counted()), (0, whole.counted()), "{case}");
        assert_eq!(ingest::Quarantine::list(&site.instance()).unwrap(), [], "{case}");
    }
}

#[test]
fn a_correction_takes_no_rows_from_the_next_day_where_two_probes_name_their_files_alike() {
    let ((_first, whole), (_second, site), mut records) = (new(""), new(""), sound());
    whole.loads(&records);
    site.edit("mapping/events.toml", "files = [", "files = [\"events/*/*.csv\", ");
    // The files of one day have the first half hour of the next.
    for record in records.iter_mut().filter(|record| record.day == DAYS[2] && record.second < 1_800)
    {
        record.file = DAYS[1];
    }
    let export_by_probe = |records: &[Record]| {
        site.exports(records, DAYS[1], DAYS[3]);
        let file = site.0.join(format!("incoming/{0}/events/{0}.csv", DAYS[1]));
        let text = fs::read_to_string(&file).unwrap();
        let (header, rows) = text.split_once('\n').unwrap();
        for (probe, is_of_bl9) in [("east", true), ("west", false)] {
            let rows = rows.split_inclusive('\n').filter(|row| row.contains(",BL9,") == is_of_bl9);
            let part = file.with_file_name(probe).join(file.file_name().unwrap());
            fs::create_dir_all(part.parent().unwrap()).unwrap();
            fs::write(&part, format!("{header}\n{}", rows.collect::<String>())).unwrap();
            site::touch(&part, night_of(DAYS[3].tomorrow().unwrap()).0);
        }
        fs::remove_file(file).unwrap();
    };
    for day in [DAYS[0], DAYS[2], DAYS[3]] {
        site.exports(&records, day, DAYS[3]);
    }
    let incomplete: Vec<Record> =
        records.iter().copied().filter(|record| record.person > 0).collect();
    export_by_probe(&incomplete);
    site.night_after(DAYS[3]);
    export_by_probe(&records);
    let replace = Some(DAYS[1].to_string().parse().unwrap());
    let options = ingest::IngestOptions { replace, ..ingest::IngestOptions::default() };
    let (folder, clock) =
        (site.0.join(format!("incoming/{}", DAYS[1])), night_of(DAYS[3].tomorrow().unwrap()));
    ingest::ingest(&site.instance(), &[folder], &options, &clock, &mut |_| ()).unwrap();
    let report = site.night_after(DAYS[3]);
    assert_eq!(site.counted(), whole.counted(), "{:?}", report.steps);
}

#[test]
fn files_that_are_rotated_in_the_morning_give_whole_days_a_night_later() {
    let ((_first, whole), (_second, site), mut records) = (new(""), new(""), sound());
    whole.loads(&records);
    records
        .iter_mut()
        .filter(|record| record.second > 23_100)
        .for_each(|record| record.file = record.day.tomorrow().unwrap());
    for day in DAYS {
        site.exports(&records, day, day);
        // Only the first night cannot know that the rest will come.
        assert_eq!(site.night_after(day).exit_code == ATTENTION, day == DAYS[0], "{day}");
        let mut expected = whole.counted();
        expected.retain(|(_, counted), _| *counted < day);
        assert_eq!(site.counted(), expected);
    }
}

#[test]
fn a_month_waits_for_one_decision_and_shows_only_what_was_decided() {
    let mut records = sound();
    spoil(&mut records, "events", Fault::Place, &mut Rng::with_seed(3));
    for (decision, days, is_marked) in
        [(Decision::Skip, 2, false), (Decision::Mark, 3, true), (Decision::Accept, 3, false)]
    {
        let (_root, site) = new("release_from = \"2026-09\"\nrelease_after_days = 0");
        let [matter] = site.loads(&records).status.unwrap().waiting.try_into().unwrap();
        assert!(
            matter.what.contains("BL1 from 09:00 to 18:00")
                && matter.remedy.contains("`quorate days mark 2026-09-30 --places DISTRICTS"),
            "{matter:?}"
        );
        let release = || {
            site.on(&at("10-02"), |run| {
                Ok(run.product("presence", Period::of(SPOILED))?.publication)
            })
        };
        assert_eq!((release().err().unwrap().code(), site.charges()), (Code::I53, 0));
        if is_marked {
            // The events lack nine hours, and only the five that the operator names are marked.
            let day = || SPOILED.to_string().parse().unwrap();
            let unnamed = vault::decide_days(&site.instance(), day(), None, decision);
            assert_eq!(unnamed.unwrap_err().code(), Code::I52);
            vault::declare_outage(&site.instance(), day(), &["BL1".to_owned()], 9..14).unwrap();
        } else {
            site.decides(decision);
        }
        assert_eq!((site.night_after(DAYS[3]).exit_code, site.charges()), (0, 1));
        let published = release().unwrap();
        assert_eq!(published.manifest.days_loaded, Some(days));
        let marked: Vec<_> =
            published.sheet.rows.iter().filter(|row| published.sheet.outage(row) > 0.0).collect();
        assert_eq!(marked.len(), 5 * usize::from(is_marked));
        assert!(marked.iter().all(|row| row.labels.iter().any(|label| *label == *"BL1")));
    }
}

#[test]
fn a_month_whose_only_day_is_doubtful_is_refused_with_that_doubt() {
    let mut records = sound();
    records.retain(|record| record.day != DAYS[3] || record.person % 2 == 0);
    let (_root, site) = new("");
    site.loads(&records);
    let release = |run: &Run<'_>| run.product("presence", Period::of(DAYS[3])).map(drop);
    let refusal = site.on(&at("10-02"), release).unwrap_err().to_string();
    assert!(refusal.contains("`quorate days accept 2026-10-01`"), "{refusal}");
}

#[test]
fn the_visits_of_a_site_that_was_marked_are_not_missed() {
    let (root, site) = new("");
    let records = sound();
    for day in &DAYS[..3] {
        site.exports(&records, *day, SPOILED);
    }
    site.night_after(SPOILED);
    let marked = root.path().join("marked.csv");
    fs::write(&marked, "site,sensitive\nargos.co.uk,true\n").unwrap();
    ingest::sites::update(&site.instance(), Some(&marked)).unwrap();

    site.exports(&records, DAYS[3], DAYS[3]);
    let file = root.path().join("incoming/2026-10-01/web/2026-10-01.csv");
    let noon = 1_000 * (night_of(DAYS[3]).0.as_second() + 8 * 3_600);
    let mut visits = fs::read_to_string(&file).unwrap();
    // So few visits of an open site would be a doubt beside the days before the mark.
    for person in 0..QUORUM - 1 {
        writeln!(visits, "sim{person},{noon},www.tesco.com,30").unwrap();
    }
    fs::write(&file, visits).unwrap();
    site::touch(&file, at("10-02").0);
    site.night_after(DAYS[3]);
    assert!(site.counted().contains_key(&("web", DAYS[3])));
}

#[test]
fn a_missing_day_is_skipped_by_one_command() {
    let (_root, site) = new("delivers = \"daily\"");
    site.arrives("10-02", &["09-29", "10-01"], 0);
    assert_eq!(site.night_after(DAYS[3]).exit_code, ATTENTION);
    site.decides(Decision::Skip);
    assert_eq!(days(&site.night("10-02", 0, &[]), DayState::Skipped), "09-30");
}

#[test]
fn what_ends_is_announced_a_month_ahead_and_until_it_is_renewed() {
    let (root, site) = new("");
    site.arrives("10-02", &["10-01"], 0);
    let holidays = root.path().join("incoming/10-02/holidays.csv");
    fs::write(&holidays, "date\n2026-12-25\n").unwrap();
    site::touch(&holidays, at("10-02").0);
    site.night_after(DAYS[3]);
    let agreed = "purposes = [\"buses\"]\nproducts = []\nquestions = false\nareas = []\nexpires = 2026-12-10\nperiods.from = \"2026-10\"";
    fs::create_dir_all(root.path().join("data/agreements")).unwrap();
    fs::write(root.path().join("data/agreements").join("buses.toml"), agreed).unwrap();
    let certify = |last_day| {
        engine::status::note_certificate(&site.instance(), "server", last_day, DAYS[3]).unwrap();
    };
    let kinds = |day| {
        site.on(&at(day), endings)
            .unwrap()
            .into_iter()
            .map(|ending| ending.kind)
            .collect::<Vec<_>>()
            .join(" ")
    };
    certify(date(2026, 12, 20));
    assert_eq!(
        ["11-08", "11-09", "12-01"].map(kinds),
        ["", "agreement", "agreement certificate holidays"]
    );
    certify(date(2027, 12, 20));
    assert_eq!(kinds("12-11"), "holidays");
}
