//! The same feed as two probes deliver it, in a file for each hour.

use super::*;

/// The hours of the spoiled day that come late, or wrong.
const HOURS: std::ops::Range<i64> = 9..17;

impl Site {
    /// Writes a day's folder with the hourly files that `is_there` names, of that day and of any other.
    fn exports_by_hour(&self, records: &[Record], day: Date, is_there: impl Fn(&Record) -> bool) {
        self.exports(&[], day, day);
        let folder = self.0.join(format!("incoming/{day}"));
        let mut files = BTreeMap::<String, String>::new();
        for record in records.iter().filter(|record| is_there(record)) {
            let Record { class, person, day, second, place, .. } = record;
            let time = 1_000 * (night_of(*day).0.as_second() - 4 * 3_600 + second);
            let (header, rest) = match *class {
                "web" => ("subscriber_id,time,host,duration_s\n", "www.argos.co.uk,30".to_owned()),
                _ => ("subscriber_id,event_time,cell_id,mcc\n", format!("{place},1")),
            };
            let name = format!("{class}/probe{}_{day}_{:02}00.csv", second % 2, second / 3_600);
            let text = files.entry(name).or_insert_with(|| header.to_owned());
            writeln!(text, "sim{person},{time},{rest}").unwrap();
        }
        let of_others = [
            (format!("events/probe7_{day}_0300.csv"), ""),
            (format!("events/probe0_{day}_0400.csv.filepart"), "subscriber_id,ev"),
            ("manifest.json".to_owned(), "{}"),
        ];
        files.extend(of_others.map(|(name, text)| (name, text.to_owned())));
        for (name, text) in files {
            fs::write(folder.join(&name), text).unwrap();
            site::touch(&folder.join(name), night_of(day.tomorrow().unwrap()).0);
        }
        for class in ["events", "web"] {
            fs::remove_file(folder.join(format!("{class}/{day}.csv"))).unwrap();
        }
    }

    fn sightings(&self) -> Vec<u64> {
        let vault = Vault::open(&self.instance()).unwrap();
        let months =
            vault.periods().unwrap().into_iter().map(|month| vault.record(month).stay.days);
        let rows = |stored| vault::table::row_count(&vault.table(&stored).unwrap()).unwrap();
        months.flat_map(BTreeMap::into_values).map(rows).collect()
    }
}

fn is_spoiled(record: &Record) -> bool {
    record.day == SPOILED && record.second % 2 == 0 && HOURS.contains(&(record.second / 3_600))
}

fn warnings(report: &Report) -> Vec<&String> {
    let notes = report.steps.iter().flat_map(|step| &step.notes);
    notes.filter(|note| note.starts_with("warning")).collect()
}

#[test]
fn hours_that_come_late_or_corrected_in_another_folder_give_the_rows_of_a_timely_feed() {
    let ((_root, timely), sound) = (new(""), sound());
    timely.loads(&sound);
    let mut misplaced = sound.clone();
    for record in misplaced.iter_mut().filter(|record| is_spoiled(record) && record.person < 9) {
        record.place = "BL0";
    }
    for is_late in [true, false] {
        let (_root, site) = new("delivers = \"daily\"");
        for day in DAYS {
            let is_there = |record: &Record| match day {
                SPOILED => record.day == day && !(is_late && is_spoiled(record)),
                _ => record.day == day || day > SPOILED && is_spoiled(record),
            };
            site.exports_by_hour(if day == SPOILED { &misplaced } else { &sound }, day, is_there);
            let report = site.night_after(day);
            assert_eq!(report.exit_code, 0, "{day}: {:?}", report.steps);
            let is_waiting = is_late && day == SPOILED;
            assert_eq!(site.counted().contains_key(&("presence", day)), !is_waiting);
            let named = "lacks its usual files of events/probe0_*.csv (09:00, 10:00";
            let is_named = warnings(&report).iter().any(|warning| warning.contains(named));
            assert_eq!(is_named, is_waiting, "{:?}", report.steps);
        }
        assert_eq!((site.counted(), site.sightings()), (timely.counted(), timely.sightings()));
        assert_eq!(ingest::Quarantine::list(&site.instance()).unwrap(), []);
    }
}

#[test]
fn files_that_never_come_need_a_decision_and_ones_that_come_after_the_release_get_a_price() {
    let ((_root, site), sound) =
        (new("release_from = \"2026-09\"\nrelease_after_days = 0"), sound());
    for day in DAYS {
        site.exports_by_hour(&sound, day, |record| record.day == day && !is_spoiled(record));
    }
    let waiting = site.night_after(DAYS[3]).status.unwrap().waiting;
    assert!(waiting[0].what.contains("probe0_*.csv") && site.charges() == 0, "{waiting:?}");
    site.decides(Decision::Accept);
    assert_eq!((site.night_after(DAYS[3]).exit_code, site.charges()), (0, 1));

    let next = DAYS[3].tomorrow().unwrap();
    site.exports_by_hour(&sound, next, is_spoiled);
    let said = format!("{:?}", site.night_after(next).steps);
    assert!(
        said.contains("2026-09-30 had") && said.contains("--correct --reason TEXT` pays up to rho"),
        "{said}"
    );
    assert_eq!(site.charges(), 1);
}

#[test]
fn probes_with_a_folder_each_give_no_warning_and_a_late_hour_needs_no_new_marker() {
    let ((_root, timely), sound) = (new(""), sound());
    timely.loads(&sound);
    let (_root, site) = new("delivers = \"daily\"");
    let late = format!("events/probe1_{SPOILED}_1200.csv");
    for day in DAYS {
        site.exports_by_hour(&sound, day, |record| record.day == day);
        let [first, second] =
            ["", "-second"].map(|end| site.0.join(format!("incoming/{day}{end}")));
        for class in ["events", "web"] {
            fs::create_dir_all(second.join(class)).unwrap();
            for hour in 0..24 {
                let name = format!("{class}/probe1_{day}_{hour:02}00.csv");
                let to = if name == late { site.0.join("late.csv") } else { second.join(&name) };
                fs::rename(first.join(&name), to).unwrap();
            }
        }
        fs::write(second.join("_SUCCESS"), "").unwrap();
        site::touch(&second.join("_SUCCESS"), night_of(day.tomorrow().unwrap()).0);
        if day > SPOILED {
            let path = site.0.join(format!("incoming/{SPOILED}-second/{late}"));
            fs::rename(site.0.join("late.csv"), &path).unwrap();
            site::touch(&path, night_of(day).0 + jiff::SignedDuration::from_hours(6));
        }
        let report = site.night_after(day);
        let is_doubt = |warning: &&String| vault::day_checks::Doubt::is_warning(warning);
        let doubts: Vec<_> = warnings(&report).into_iter().filter(is_doubt).collect();
        assert_eq!(
            (report.exit_code, doubts.len()),
            (0, usize::from(day == SPOILED)),
            "{:?}",
            report.steps
        );
        assert!(doubts.iter().all(|doubt| doubt.contains("probe1_*.csv (12:00)")), "{doubts:?}");
    }
    assert_eq!((site.counted(), site.sightings()), (timely.counted(), timely.sightings()));
}

#[test]
fn the_first_hours_of_today_raise_no_doubt_and_are_no_correction_tomorrow() {
    let ((_root, site), sound) = (new("delivers = \"daily\""), sound());
    for day in &DAYS[..3] {
        let is_there = |record: &Record| {
            let comes_early = record.second < 3 * 3_600 && record.day != DAYS[0];
            let folder = if comes_early { record.day.yesterday().unwrap() } else { record.day };
            folder == *day && record.day <= SPOILED
        };
        site.exports_by_hour(&sound, *day, is_there);
        let report = site.night_after(*day);
        let mut notes = report.steps.iter().flat_map(|step| &step.notes);
        let is_false = |note: &String| {
            vault::day_checks::Doubt::is_warning(note)
                || *day == SPOILED && note.contains("stored rows")
        };
        assert!(
            report.exit_code == 0 && !notes.any(is_false),
            "{day}: {:?} {:?}",
            report.steps,
            report.status.as_ref().map(|status| &status.waiting)
        );
    }
}

#[test]
fn a_file_that_lacks_its_checksum_is_refused() {
    let (_root, site) = new("");
    site.exports_by_hour(&sound(), DAYS[0], |record| record.day == DAYS[0]);
    let file = site.0.join("incoming/2026-09-28/opt_out.csv");
    let run_with = |text: &str| {
        // That of the header and a line feed.
        fs::write(
            file.with_extension("csv.md5"),
            "30864584554068464f28297f8dab7494  opt_out.csv\n",
        )
        .unwrap();
        fs::write(&file, text).unwrap();
        for path in [file.with_extension("csv.md5"), file.clone()] {
            site::touch(&path, night_of(DAYS[1]).0);
        }
        format!("{:?}", run(&site.instance(), &night_of(DAYS[1]), Mode::Act).unwrap().steps)
    };
    assert!(run_with("subscriber_id").contains("checksum"));
    assert!(run_with("subscriber_id\n").contains("sealed 2026-09-28"));
}
