//! A town whose raw files the program loads: groups of like people, and in each group a canary who is there or not.
//!
//! The people of a group share a sector, an age band, one hour at one mast and one site (while the list of sites
//! lasts), so each table has a cell for that group alone. Each district also has a hamlet, where nobody lives but canaries.

use fastrand::Rng;
use reference::{AgeBand, Site, SiteList};
use support::float;

use crate::curve::{Curve, Guess};

/// The month of all records.
pub(crate) const PERIOD: &str = "2026-10";
/// The one day with records, a Thursday.
const DAY: &str = "2026-10-01";
/// One minute after its midnight in London, in milliseconds since 1970.
pub(super) const MORNING_MS: usize = 1_790_809_260_000;
/// A year of birth in each age band.
pub(super) const BORN: [u32; 7] = [2005, 1996, 1986, 1976, 1966, 1956, 1946];
/// The sectors of a district; the last one is the hamlet.
const SECTORS: usize = 4;
/// The districts of an area.
const DISTRICTS: usize = 16;
/// The SIMs of a planted person, who must count once.
pub(crate) const SIMS: usize = 3;

/// People who are alike in every table.
#[derive(Clone)]
pub(crate) struct Group {
    pub district: usize,
    sector: usize,
    pub age: usize,
    site: Option<&'static Site>,
    /// How many they are, without the canary.
    pub people: u32,
    /// Whether the canary is in the files.
    pub canary: bool,
}

/// All groups.
#[derive(Clone)]
pub(crate) struct Town {
    pub groups: Vec<Group>,
}

impl Group {
    pub const fn is_hamlet(&self) -> bool {
        self.people == 0
    }

    /// How many they are in the files.
    pub fn exact(&self) -> u32 {
        self.people + u32::from(self.canary)
    }

    /// Whether a table counts them under this label of a dimension.
    pub fn is_in(&self, dimension: &str, label: &str) -> bool {
        let own = match dimension {
            "sector" => self.sector(),
            "district" => district(self.district),
            "area" => area(self.district),
            "region" | "country" => dimension.to_owned(),
            "age_band" => AgeBand::ALL[self.age].label().to_owned(),
            "gender" => self.gender().to_owned(),
            "gender_plus" => format!("{}+", self.gender()),
            _ if self.is_hamlet() => return false,
            "present_in" => district(self.district),
            "hour" => self.hour().to_string(),
            "day_type" => "weekday".to_owned(),
            "site" => return self.site.is_some_and(|it| it.domain == label),
            "category" => return self.site.is_some_and(|it| it.category == label),
            _ => return false,
        };
        own == label
    }

    fn sector(&self) -> String {
        format!("{} {}", district(self.district), self.sector)
    }

    const fn gender(&self) -> &'static str {
        if self.sector.is_multiple_of(2) { "F" } else { "M" }
    }

    /// 0 to 20: nobody is seen later.
    const fn hour(&self) -> usize {
        self.sector * BORN.len() + self.age
    }
}

impl Town {
    /// A town of up to 256 districts, of 21 groups each, that have `people` people, or up to a quarter more.
    pub fn generated(districts: usize, people: u32, rng: &mut Rng) -> Self {
        let mut sites = SiteList::built_in().sites.iter().filter(|it| !it.sensitive);
        let mut groups = Vec::new();
        for (district, sector) in (0..districts * SECTORS).map(|it| (it / SECTORS, it % SECTORS)) {
            for age in 0..BORN.len() {
                let (site, people) = if sector + 1 == SECTORS {
                    (None, 0)
                } else {
                    (sites.next(), rng.u32(people..=people + people / 4))
                };
                groups.push(Group { district, sector, age, site, people, canary: rng.bool() });
            }
        }
        Self { groups }
    }

    /// The groups outside hamlets, with their numbers.
    pub fn large(&self) -> impl Iterator<Item = (usize, &Group)> {
        self.groups.iter().enumerate().filter(|it| !it.1.is_hamlet())
    }

    /// The guesses of an attacker who knows everybody but the canaries, and reads this number for each group.
    pub fn guesses(&self, read: &[Option<f64>]) -> Vec<Guess> {
        let guess = |(target, group): (usize, &Group)| {
            let score = read[target]? - f64::from(group.people) - 0.5;
            Some(Guess { target, heads: group.canary, score })
        };
        self.large().filter_map(guess).collect()
    }

    /// The same town with every coin the other way round.
    pub fn flipped(&self) -> Self {
        let mut other = self.clone();
        other.groups.iter_mut().for_each(|it| it.canary = !it.canary);
        other
    }

    /// The number of each group in a release without noise.
    pub fn exact(&self) -> Vec<Option<f64>> {
        self.groups.iter().map(|it| (!it.is_hamlet()).then(|| f64::from(it.exact()))).collect()
    }

    /// What that attacker reaches against a release without noise.
    pub fn unprotected(&self) -> Curve {
        Curve::of(&self.guesses(&self.exact()))
    }

    /// The subscriber id of one SIM of one person of a group.
    pub fn id(group: usize, person: u32, sim: usize) -> String {
        format!("00101{group:04}{person:05}{sim}")
    }

    /// The raw files by name, with `more` further planted people in each large group.
    pub fn files(&self, more: u32) -> Vec<(String, String)> {
        let mut customers =
            "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,\
                             user_is_holder,opt_out,consent_vas,sim_role\n"
                .to_owned();
        let mut events = "subscriber_id,event_time,cell_id,mcc\n".to_owned();
        let mut web = "subscriber_id,time,host,duration_s\n".to_owned();
        for (at, group) in self.groups.iter().enumerate() {
            let record = format!("{},{},{}AA", group.gender(), BORN[group.age], group.sector());
            let time = MORNING_MS + group.hour() * 3_600_000;
            for person in 0..group.exact() + if group.is_hamlet() { 0 } else { more } {
                for sim in 0..if person < group.people { 1 } else { SIMS } {
                    let id = Self::id(at, person, sim);
                    customers += &format!(
                        "{id},A{at}x{person},{record},2020-01-01,,true,false,true,phone\n"
                    );
                    let time = time + sim * 1_000;
                    if !group.is_hamlet() {
                        events += &format!("{id},{time},mast{},1\n", group.district);
                    }
                    if let Some(site) = group.site {
                        web += &format!("{id},{time},{},60\n", site.domain);
                    }
                }
            }
        }
        let (zones, masts) = self.map();
        vec![
            ("zones.csv".to_owned(), zones),
            ("cells.csv".to_owned(), masts),
            ("customers.csv".to_owned(), customers),
            ("opt_out.csv".to_owned(), "subscriber_id\n".to_owned()),
            (format!("events/{DAY}.csv"), events),
            (format!("web/{DAY}.csv"), web),
        ]
    }

    /// The lists of zones and of masts: districts lie 11 km or more apart, each with one mast; an area is a column of them.
    fn map(&self) -> (String, String) {
        let mut zones =
            "id,level,name,parent,lad,latitude,longitude,geometry\ncountry,country,,,,,,\n\
                         region,region,,country,,,,\n"
                .to_owned();
        let mut masts = "cell_id,latitude,longitude,valid_date_start,valid_date_end\n".to_owned();
        for group in self.groups.iter().filter(|it| it.age == 0) {
            let (at, name) = (group.district, district(group.district));
            let (row, column, area) = (at % DISTRICTS, at / DISTRICTS, area(at));
            let latitude = 52.0 + 0.1 * float(row);
            let longitude = -1.0 - 0.2 * float(column) - 0.01 * float(group.sector);
            let place = format!("{latitude:.1},{longitude:.2}");
            if group.sector == 0 && row == 0 {
                zones += &format!("{area},area,,region,,,,\n");
            }
            if group.sector == 0 {
                zones += &format!("{name},district,,{area},,,,\n");
                masts += &format!("mast{at},{place},2020-01-01,\n");
            }
            zones += &format!("{},sector,,{name},,{place},\n", group.sector());
        }
        (zones, masts)
    }
}

fn district(at: usize) -> String {
    format!("{}{}", area(at), at % DISTRICTS + 1)
}

/// The area of a district: ZZ, then ZY, and so on.
fn area(district: usize) -> String {
    format!("Z{}", ('A'..='Z').nth_back(district / DISTRICTS).unwrap_or('A'))
}
