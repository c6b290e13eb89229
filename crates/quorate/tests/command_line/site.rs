//! An operator's site for the tests of the nightly run: an instance, and a folder in which deliveries arrive.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use jiff::Timestamp;
use jiff::civil::Date;
use planning::product;
use vault::instance::Instance;

/// How many people the operator has.
pub const PEOPLE: usize = 120;

/// The folders `data`, `keys` and `incoming` below a root.
pub struct Site(pub PathBuf);

impl Site {
    /// An instance whose policy has one product, presence, and whose `[run]` has these further lines.
    pub fn new(root: &Path, run: &str) -> Self {
        let site = Self(root.to_owned());
        let instance = Instance::init(&root.join("data")).unwrap();
        product::write_templates(&instance.policy_dir()).unwrap();
        fs::create_dir(root.join("incoming")).unwrap();
        let config = "name = \"site\"\nkeys_dir = \"../keys\"\nthreads = 1\n[run]\nsources = [\"../incoming\"]";
        let format = instance.config.format;
        fs::write(root.join("data/quorate.toml"), format!("format = {format}\n{config}\n{run}\n"))
            .unwrap();
        site.edit("policy/policy.toml", "coverage = []", "coverage = [\"BL\"]");
        let policy = fs::read_to_string(root.join("data/policy/policy.toml")).unwrap();
        let products = policy.split_once("\n[products]\n").unwrap().1;
        site.edit("policy/policy.toml", products, "presence = \"presence.toml\"\n");
        site
    }

    pub fn edit(&self, file: &str, from: &str, to: &str) {
        let path = self.0.join("data").join(file);
        let text = fs::read_to_string(&path).unwrap();
        assert!(text.contains(from), "{file} has no `{from}`");
        fs::write(path, text.replace(from, to)).unwrap();
    }

    /// Writes a complete folder with customers, cells, the first `objectors` people as its opt-out list, and `days`.
    pub fn deliver(&self, name: &str, written: Timestamp, days: &[Date], objectors: usize) {
        let rows = |head: &str, count, row: &dyn Fn(usize) -> String| {
            (0..count).fold(format!("{head}\n"), |text, it| text + &row(it) + "\n")
        };
        let head = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,\
                    consent_vas,sim_role";
        let customer =
            |it| format!("test-{it:06},A{it},F,1980,BL0 0ZF,2018-03-01,,true,false,true,phone");
        let cells = "cell_id,latitude,longitude,technology,valid_date_start,valid_date_end\n\
                     north-1,53.661057,-2.301522,nr,2019-01-01,\n";
        let mut files = vec![
            ("customers.csv".to_owned(), rows(head, PEOPLE, &customer)),
            ("cells.csv".to_owned(), cells.to_owned()),
            (
                "opt_out.csv".to_owned(),
                rows("subscriber_id", objectors, &|it| format!("test-{it:06}")),
            ),
        ];
        for day in days {
            let noon = format!("{day}T12:00:00Z").parse::<Timestamp>().unwrap().as_millisecond();
            let head = "subscriber_id,event_time,type,cell_id,duration_s,volume_down,mcc";
            let event = |it| format!("test-{it:06},{noon},data_start,north-1,60,1000,1");
            files.push((format!("events/{day}.csv"), rows(head, PEOPLE, &event)));
        }
        files.push(("_SUCCESS".to_owned(), String::new()));
        for (file, text) in files {
            let path = self.0.join("incoming").join(name).join(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(&path, text).unwrap();
            touch(&path, written);
        }
    }
}

/// Sets the time at which a file was written.
pub fn touch(path: &Path, written: Timestamp) {
    let time = UNIX_EPOCH + Duration::from_secs(written.as_second().unsigned_abs());
    File::open(path).unwrap().set_modified(time).unwrap();
}
