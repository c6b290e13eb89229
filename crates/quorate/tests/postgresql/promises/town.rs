//! A town in which every exclusion empties a whole cell, and the program as its operator runs it.
//!
//! People live in one of three districts, spend the day in the next, and all visit the same three sites. They object by
//! whole age bands. An empty cell is never published, whatever the noise, so any figure in one is a broken promise.

use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

use serde_json::Value;
use tempfile::TempDir;

use crate::{Postgres, program};

pub const MONTHS: [&str; 2] = ["2026-10", "2026-11"];

/// The Tuesdays that are loaded: those of October are the baseline of November's.
const DAYS: [&[u8]; 2] = [&[6, 13, 20, 27], &[3]];

pub const BANDS: [&str; 5] = ["25-34", "35-44", "45-54", "55-64", "18-24"];
const BIRTH_YEARS: [u16; 5] = [1996, 1986, 1976, 1966, 2005];
pub const SITES: [&str; 3] = ["argos.co.uk", "boots.com", "tesco.com"];
pub const DISTRICTS: [&str; 3] = ["LU1", "LU3", "LU7"];
const SECTORS: [&str; 3] = ["LU1 3", "LU3 3", "LU7 2"];
pub const MASTS: [&str; 3] = ["51.87199,-0.41124", "51.91973,-0.4582", "51.91761,-0.67965"];
const PEOPLE: usize = 9_000;
const PASSWORD: &str = "an officer's long password\n";

/// The ids of the people of a band, a line each.
pub fn ids_of(band: usize) -> String {
    (band..PEOPLE)
        .step_by(BANDS.len())
        .flat_map(|person| [format!("s{person}"), "\n".to_owned()])
        .collect()
}

pub struct Town {
    folder: TempDir,
    pub mirror: Postgres,
}

impl Town {
    /// A data folder with the default policy, an officer, a mirror, and two partners of which only `shop` reads releases.
    pub fn new(mirror: Postgres) -> Self {
        let town = Self { folder: TempDir::new().unwrap(), mirror };
        town.run("init data --keys keys");
        town.edit("data/policy/policy.toml", |policy| {
            policy.replace("coverage = []", "coverage = [\"LU\"]")
        });
        town.edit("data/quorate.toml", |settings| {
            format!("{settings}\n[run]\nmirror = \"{}\"\n", town.mirror.address())
        });
        town.run("user add olga --role officer --password-stdin");
        for (partner, products) in
            [("shop", "residents,web_audience,footfall,daily_presence"), ("buses", "trips")]
        {
            town.run(&format!("partner add {partner} --kind commercial --purpose planning --products {products} --from 2026-10 --questions 1"));
        }
        town
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub fn edit(&self, name: &str, change: impl Fn(&str) -> String) {
        fs::write(self.path(name), change(&fs::read_to_string(self.path(name)).unwrap())).unwrap();
    }

    pub fn write(&self, name: &str, header: &str, rows: impl IntoIterator<Item = String>) {
        let lines: Vec<String> = std::iter::once(header.to_owned()).chain(rows).collect();
        fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        fs::write(self.path(name), lines.join("\n") + "\n").unwrap();
    }

    fn start(&self, arguments: &[&str], input: &str) -> Output {
        let mut command = Command::new(program());
        command
            .args(["--json", "--config", "data/quorate.toml"])
            .args(arguments)
            .current_dir(self.folder.path());
        let mut child = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        // Most commands read nothing, and may have ended.
        drop(child.stdin.take().unwrap().write_all(input.as_bytes()));
        child.wait_with_output().unwrap()
    }

    /// The result of a command that must end well.
    pub fn run_with(&self, line: &str, input: &str) -> Value {
        let output = self.start(&line.split(' ').collect::<Vec<_>>(), input);
        assert!(output.status.success(), "{line}: {output:?}");
        serde_json::from_slice(&output.stdout).unwrap()
    }

    /// The same, with the officer's password for a command that asks.
    pub fn run(&self, line: &str) -> Value {
        self.run_with(line, PASSWORD)
    }

    /// The rows of an answer, or the code of the refusal.
    pub fn ask(&self, flags: &str, sql: &str) -> Result<Vec<Value>, String> {
        let arguments: Vec<&str> = ["query", sql].into_iter().chain(flags.split(' ')).collect();
        let reply: Value = serde_json::from_slice(&self.start(&arguments, "").stdout).unwrap();
        reply["rows"]
            .as_array()
            .cloned()
            .ok_or_else(|| reply["error"]["code"].as_str().unwrap().to_owned())
    }

    /// Delivers and loads a month. Its files know of no objection.
    pub fn load(&self, month: usize) {
        let (name, people) = (MONTHS[month], || 0..PEOPLE);
        let customer = |person: usize| {
            let (gender, born) = (["F", "M"][person % 2], BIRTH_YEARS[person % BANDS.len()]);
            format!(
                "s{person},a{person},{gender},{born},{}AA,2020-01-01,,true,false,true,phone",
                SECTORS[person % 3]
            )
        };
        let header = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role";
        self.write(&format!("{name}/customers.csv"), header, people().map(customer));
        let cells = (0..3).map(|mast| format!("c{mast},{},2020-01-01,", MASTS[mast]));
        self.write(
            &format!("{name}/cells.csv"),
            "cell_id,latitude,longitude,valid_date_start,valid_date_end",
            cells,
        );
        self.write(
            &format!("{name}/coverage.csv"),
            "cell_id,zone,share",
            (0..3).map(|mast| format!("c{mast},{},1", SECTORS[mast])),
        );
        for day in DAYS[month].iter().map(|day| format!("{name}-{day:02}")) {
            let midnight =
                format!("{day}T00:10:00Z").parse::<jiff::Timestamp>().unwrap().as_second();
            let time = |person: usize, hour: usize| {
                (usize::try_from(midnight).unwrap() + 3_600 * hour + person % 999) * 1_000
            };
            let events = people().flat_map(|person| {
                let mast = move |hour| (person + usize::from((9..=16).contains(&hour))) % 3;
                [1, 7, 9, 13, 16, 18, 22]
                    .map(|hour| format!("s{person},{},c{},1", time(person, hour), mast(hour)))
            });
            self.write(
                &format!("{name}/events/{day}.csv"),
                "subscriber_id,event_time,cell_id,mcc",
                events,
            );
            let visits = people().flat_map(|person| {
                [0, 1, 2].map(|site| {
                    format!(
                        "s{person},{},www.{},120,500000",
                        time(person, 8 + 4 * site),
                        SITES[site]
                    )
                })
            });
            self.write(
                &format!("{name}/web/{day}.csv"),
                "subscriber_id,time,host,duration_s,bytes",
                visits,
            );
        }
        fs::write(self.path(name).join("_SUCCESS"), "").unwrap();
        self.run(&format!("ingest {name} --period {name}"));
    }
}
