//! The files that the operator delivers. Each month's lists say what was true in that month.

use std::ops::Range;

use super::model::Customers;
use super::step::{BANDS, Flaw, MONTHS, NOVEMBER, REFUSING, Route, SITES, STEADY, WITHDRAWING};

pub const MASTS: [&str; 3] = ["51.87199,-0.41124", "51.91973,-0.4582", "51.91761,-0.67965"];
const SECTORS: [&str; 3] = ["LU1 3", "LU3 3", "LU7 2"];

/// A band of 700 is under a tenth of the town, and one of 1,100 is a mass change.
const BAND_SIZES: [usize; 7] = [700, 700, 1_100, 1_100, 700, 700, 4_000];
const BIRTH_YEARS: [u16; 7] = [2005, 1996, 1986, 1976, 1966, 1956, 1946];

/// A file's name, and its lines with the header.
pub type File = (String, Vec<String>);

/// The operator's systems in one month.
pub struct Export<'model> {
    pub customers: &'model Customers,
    pub month: usize,
    pub flaw: Option<Flaw>,
}

/// A customer, with the number under which the month knows them.
struct Person {
    serial: usize,
    band: usize,
    number: String,
}

fn members(band: usize) -> Range<usize> {
    let first = BAND_SIZES[..band].iter().sum();
    first..first + BAND_SIZES[band]
}

fn file(name: &str, header: &str, rows: impl Iterator<Item = String>) -> File {
    (name.to_owned(), std::iter::once(header.to_owned()).chain(rows).collect())
}

impl Export<'_> {
    /// The numbers of a band.
    pub fn numbers(&self, band: usize) -> impl Iterator<Item = String> {
        let is_new = self.customers.renumbered.get(&band).is_some_and(|since| *since <= self.month);
        let prefix = format!("{}{}", self.key(), if is_new { "n" } else { "s" });
        members(band).map(move |serial| format!("{prefix}{serial}"))
    }

    /// The lists, with the records of these days. Only the first files of October and November have events.
    pub fn files(&self, days: &[u8], is_first: bool) -> Vec<File> {
        let mut files = vec![self.customer_file(), self.opt_out_list()];
        let has_events = is_first && self.month <= NOVEMBER;
        if has_events {
            let header = "cell_id,latitude,longitude,valid_date_start,valid_date_end";
            let cells = (0..3).map(|mast| format!("c{mast},{},2020-01-01,", MASTS[mast]));
            let coverage = (0..3).map(|mast| format!("c{mast},{},1", SECTORS[mast]));
            files.push(file("cells.csv", header, cells));
            files.push(file("coverage.csv", "cell_id,zone,share", coverage));
        }
        for day in days.iter().map(|day| format!("{}-{day:02}", MONTHS[self.month])) {
            files.push(self.web_records(&day));
            files.extend(has_events.then(|| self.events(&day)));
        }
        files
    }

    /// What the hashing key makes of every id.
    fn key(&self) -> &'static str {
        if self.flaw == Some(Flaw::NewKey) { "k" } else { "" }
    }

    fn people(&self) -> impl Iterator<Item = Person> {
        (0..BANDS.len()).flat_map(move |band| {
            let numbered = members(band).zip(self.numbers(band));
            numbered.map(move |(serial, number)| Person { serial, band, number })
        })
    }

    fn is_named(&self, band: usize, route: Route) -> bool {
        let filed = self.customers.filed.get(&band);
        match self.flaw {
            Some(Flaw::ObjectionsVanish) if route == Route::Column || !self.has_column() => false,
            Some(Flaw::FalseObjections) if band == STEADY => route == Route::Column,
            _ => filed.is_some_and(|filed| filed.route == route && filed.since <= self.month),
        }
    }

    fn has_column(&self) -> bool {
        self.customers.filed.values().any(|filed| filed.route == Route::Column)
    }

    fn consents(&self, person: &Person) -> bool {
        match person.band {
            REFUSING => self.flaw == Some(Flaw::ConsentJumps) && !person.serial.is_multiple_of(10),
            WITHDRAWING => self.customers.withdrawn_since.is_none_or(|since| self.month < since),
            _ => true,
        }
    }

    fn customer_file(&self) -> File {
        let header = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role";
        let rows = self.people().map(|person| {
            format!(
                "{},{}a{},{},{},{}AA,2020-01-01,,true,{},{},phone",
                person.number,
                self.key(),
                person.serial,
                ["F", "M"][person.serial % 2],
                BIRTH_YEARS[person.band],
                SECTORS[person.serial % 3],
                self.is_named(person.band, Route::Column),
                self.consents(&person),
            )
        });
        file("customers.csv", header, rows)
    }

    fn opt_out_list(&self) -> File {
        let is_unreadable = self.flaw == Some(Flaw::UnreadableList);
        let listed = self.people().filter(|person| self.is_named(person.band, Route::List));
        let header = if is_unreadable { "line" } else { "subscriber_id" };
        file("opt_out.csv", header, listed.map(|person| person.number))
    }

    fn events(&self, day: &str) -> File {
        let midnight = midnight(day);
        let rows = self.people().flat_map(|person| {
            [1, 7, 9, 13, 16, 18, 22].map(|hour| {
                let mast = (person.serial + usize::from((9..=16).contains(&hour))) % 3;
                format!("{},{},c{mast},1", person.number, person.time(midnight, hour))
            })
        });
        file(&format!("events/{day}.csv"), "subscriber_id,event_time,cell_id,mcc", rows)
    }

    fn web_records(&self, day: &str) -> File {
        let midnight = midnight(day);
        let extra = if self.flaw == Some(Flaw::UnknownColumn) { ",radio" } else { "" };
        let rows = self.people().flat_map(|person| {
            [0, 1, 2].map(|site| {
                let time = person.time(midnight, 8 + 4 * site);
                format!("{},{time},www.{},120,500000{extra}", person.number, SITES[site])
            })
        });
        let header = format!("subscriber_id,time,host,duration_s,bytes{extra}");
        file(&format!("web/{day}.csv"), &header, rows)
    }
}

impl Person {
    /// A moment of an hour, in milliseconds since 1970.
    const fn time(&self, midnight: usize, hour: usize) -> usize {
        (midnight + 600 + 3_600 * hour + self.serial % 999) * 1_000
    }
}

/// In seconds since 1970.
fn midnight(day: &str) -> usize {
    format!("{day}T00:00:00Z").parse::<jiff::Timestamp>().unwrap().as_second().try_into().unwrap()
}
