//! An operator with three months of releases about three districts, and a mirror.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use tempfile::TempDir;

use crate::hidden_cells::{edit, run};
use crate::mirror::{owned, succeeds};
use crate::{Postgres, add_user};

pub const PRODUCTS: [&str; 4] = ["residents", "daily_presence", "footfall", "catchment"];

/// Only LU7 has so many people, and the totals that include it.
pub const CROWD: u32 = 2_600;

/// Sectors, with their masts and residents. Each of the first two swaps 900 people with the third by day.
const SECTORS: [(&str, &str, u32); 3] = [
    ("LU1 3", "51.87199,-0.41124", 900),
    ("LU3 3", "51.91973,-0.4582", 900),
    ("LU7 2", "51.91761,-0.67965", 3_600),
];

/// Tuesdays. The baselines of 24 November reach into October, and those of 1 December are of November alone.
const DAYS: [(&str, &[u8]); 3] =
    [("2026-10", &[27]), ("2026-11", &[3, 10, 17, 24]), ("2026-12", &[1])];

pub struct Town {
    _folder: TempDir,
    pub data: PathBuf,
    pub mirror: Postgres,
    address: String,
}

impl Town {
    pub fn new() -> Option<Self> {
        static RELEASED: LazyLock<PathBuf> = LazyLock::new(released);
        let (mirror, folder) = (Postgres::start()?, TempDir::new().unwrap());
        assert!(
            Command::new("cp")
                .arg("-a")
                .arg(RELEASED.join("."))
                .arg(folder.path())
                .status()
                .unwrap()
                .success()
        );
        let data = folder.path().join("data");
        edit(
            &data.join("quorate.toml"),
            RELEASED.to_str().unwrap(),
            folder.path().to_str().unwrap(),
        );
        let address = owned(&mirror, &data);
        Some(Self { _folder: folder, data, mirror, address })
    }

    /// Adds a partner from November on, with a buyer of the same name.
    pub fn add_partner(&self, name: &str, terms: &str) {
        let licence = "--licence Open --licence-url https://example.org";
        run(
            &self.data,
            &format!(
                "partner add {name} --kind commercial --purpose retail --from 2026-11 --expires 2999-12-31 {licence} {terms}"
            ),
        );
        crate::set_password(&self.data, name, crate::PASSWORD);
    }

    pub fn update_mirror(&self) {
        succeeds(&self.data, &["mirror", &self.address]);
    }

    /// The id of the newest release of a product and month.
    pub fn release(&self, product: &str, month: &str) -> String {
        let folders = fs::read_dir(self.data.join("releases")).unwrap();
        let ids = folders.map(|folder| folder.unwrap().file_name().into_string().unwrap());
        ids.filter(|id| id.starts_with(&format!("{product}-{month}"))).max().unwrap()
    }

    pub fn withdraw(&self, product: &str, month: &str) {
        crate::withdrawal::withdraw(&self.data, &self.release(product, month));
    }
}

fn released() -> PathBuf {
    let root = TempDir::new_in(env!("CARGO_TARGET_TMPDIR")).unwrap().keep().canonicalize().unwrap();
    run(&root, "init data --keys keys");
    let (data, policy) = (root.join("data"), root.join("data/policy/policy.toml"));
    edit(
        &data.join("quorate.toml"),
        "rows = 92, stays = 40, people = 92",
        "rows = 36500, stays = 36500, people = 36500",
    );
    edit(&policy, "coverage = []", "coverage = [\"LU\"]");
    edit(&policy, "rho = \"0.05\"", "rho = \"0.5\"");
    // The whole budget goes to few products, so that 900 people are always published.
    let text = fs::read_to_string(&policy).unwrap();
    let is_kept = |line: &&str| {
        !line.contains(".toml\"")
            || PRODUCTS.iter().any(|name| line.contains(&format!("\"{name}.toml")))
    };
    fs::write(&policy, text.lines().filter(is_kept).collect::<Vec<_>>().join("\n")).unwrap();
    for (month, days) in DAYS {
        write_raw(&root.join(month), month, days);
        run(&data, &format!("ingest ../{month} --period {month}"));
        fs::remove_dir_all(root.join(month)).unwrap();
        // Only those by day need several months.
        for product in if month == "2026-11" { &PRODUCTS[..] } else { &PRODUCTS[1..3] } {
            run(&data, &format!("release run {product} --period {month}"));
        }
    }
    add_user(&data, "olga", &["officer"]);
    root
}

fn write_raw(folder: &Path, month: &str, days: &[u8]) {
    fs::create_dir_all(folder.join("events")).unwrap();
    let write = |name: &str, header: &str, lines_of: &dyn Fn(usize, &mut String)| {
        let mut text = format!("{header}\n");
        (0..SECTORS.len()).for_each(|sector| lines_of(sector, &mut text));
        fs::write(folder.join(name), text).unwrap();
    };
    let header = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role";
    write("customers.csv", header, &|home, text| {
        let (sector, _, residents) = SECTORS[home];
        for person in 0..residents {
            let (gender, born) = (if person % 2 == 0 { 'F' } else { 'M' }, 1950 + person % 49);
            writeln!(text, "s{home}-{person},a{home}-{person},{gender},{born},{sector}AA,2020-01-01,,true,false,true,phone").unwrap();
        }
    });
    write(
        "cells.csv",
        "cell_id,latitude,longitude,valid_date_start,valid_date_end",
        &|cell, text| {
            let (_, mast, _) = SECTORS[cell];
            writeln!(text, "c{cell},{mast},2020-01-01,").unwrap();
        },
    );
    write("coverage.csv", "cell_id,zone,share", &|cell, text| {
        let (sector, ..) = SECTORS[cell];
        writeln!(text, "c{cell},{sector},1").unwrap();
    });
    write("population.csv", "zone,people", &|home, text| {
        let (sector, _, residents) = SECTORS[home];
        writeln!(text, "{sector},{}", residents + 50).unwrap();
    });
    for day in days.iter().map(|day| format!("{month}-{day:02}")) {
        let start = format!("{day}T00:10:00Z").parse::<jiff::Timestamp>().unwrap().as_second();
        write(
            &format!("events/{day}.csv"),
            "subscriber_id,event_time,cell_id,mcc",
            &|home, text| {
                let (.., residents) = SECTORS[home];
                for person in 0..residents {
                    for hour in [1, 7, 9, 11, 13, 16, 18, 22] {
                        let cell = match (home, person) {
                            _ if !(9..=16).contains(&hour) => home,
                            (2, ..900) => 0,
                            (2, 900..1_800) => 1,
                            _ => 2,
                        };
                        writeln!(
                            text,
                            "s{home}-{person},{}000,c{cell},1",
                            start + i64::from(hour * 3_600 + person % 999)
                        )
                        .unwrap();
                    }
                }
            },
        );
    }
    fs::write(folder.join("_SUCCESS"), "").unwrap();
}
