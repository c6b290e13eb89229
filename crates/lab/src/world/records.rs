//! Any people, as the raw files of an operator: customers, events at masts and web records of one day.
//!
//! A *home* is a sector and an age band of the area ZZ. Games give each round its own home, so that one question answers
//! all rounds. Masts stand far away, in the area ZY.

use reference::{AgeBand, SiteList};
use support::float;

use super::planted::{BORN, MORNING_MS, PERIOD};

/// A month, with the number of days from its first to that of [`PERIOD`].
#[derive(Clone, Copy)]
pub(crate) struct Month(pub &'static str, usize);

/// Six consecutive months, all of summer time.
pub(crate) const MONTHS: [Month; 6] = [
    Month("2026-05", 153),
    Month("2026-06", 122),
    Month("2026-07", 92),
    Month("2026-08", 61),
    Month("2026-09", 30),
    Month(PERIOD, 0),
];

/// The age bands of a sector.
pub(crate) const AGES: usize = BORN.len();

/// The sectors of a district of homes.
pub(crate) const SECTORS: usize = 10;

/// People who are alike. Their ids follow from their place in the list, so they are the same people in every month.
#[derive(Clone, Default)]
pub(crate) struct People {
    /// Below 10,000.
    pub count: u32,
    pub home: usize,
    /// Minutes of the day, ascending, each with a mast.
    pub events: Vec<(usize, usize)>,
    /// Domains that each visits at 10:00.
    pub sites: Vec<&'static str>,
}

/// Kilometres east and north of the first mast.
pub(crate) type Point = [f64; 2];

/// A sector of the area ZY.
pub(crate) struct Sector {
    pub district: usize,
    pub at: Point,
    /// What the public census says.
    pub residents: Option<u32>,
}

/// Where people can be seen.
#[derive(Default)]
pub(crate) struct Map {
    pub sectors: Vec<Sector>,
    pub masts: Vec<Point>,
}

impl People {
    /// People of whom only the customer file knows.
    pub fn at(home: usize, count: u32) -> Self {
        Self { count, home, ..Self::default() }
    }

    /// The same people, who visit these sites.
    pub fn visiting(self, sites: impl IntoIterator<Item = &'static str>) -> Self {
        Self { sites: sites.into_iter().collect(), ..self }
    }

    /// The same people, who are seen for 36 minutes at each of these masts, one an hour from `first` o'clock.
    ///
    /// They slept at the first and end the day at the last. No silence is longer than its trip takes, and no time at a
    /// mast is as short as driving past it, so that every stay and trip is known.
    pub fn staying(self, first: usize, masts: impl IntoIterator<Item = usize>) -> Self {
        let stay = |(mast, hour): (usize, usize)| [(60 * hour, mast), (60 * hour + 36, mast)];
        let seen: Vec<(usize, usize)> = masts.into_iter().zip(first..).flat_map(stay).collect();
        let night = seen.first().into_iter().flat_map(|it| [(60, it.1), (4 * 60, it.1)]);
        let evening = seen.last().map(|it| (24 * 60 - 5, it.1));
        Self { events: night.chain(seen.iter().copied()).chain(evening).collect(), ..self }
    }
}

impl Map {
    /// Up to 99 districts with a mast each, 16 km apart: the model of stays lets no two of them serve one place.
    pub fn grid(places: usize) -> Self {
        let at = |place: usize| [place % 8, place / 8].map(|it| 16.0 * float(it));
        let sector = |district| Sector { district, at: at(district), residents: None };
        Self { sectors: (0..places).map(sector).collect(), masts: (0..places).map(at).collect() }
    }

    /// The raw files of a month by name.
    pub fn files(&self, Month(period, days): Month, people: &[People]) -> Vec<(String, String)> {
        let mut customers =
            "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,\
                             user_is_holder,opt_out,consent_vas,sim_role\n"
                .to_owned();
        let (mut events, mut web) = (String::new(), String::new());
        let time = |minute: usize| MORNING_MS - days * 86_400_000 + minute * 60_000;
        for (at, alike) in people.iter().enumerate() {
            let record = format!("F,{},{}AA", BORN[alike.home % AGES], sector(alike.home));
            for person in 0..alike.count {
                let id = id(at, person);
                customers += &format!("{id},A{id},{record},2020-01-01,,true,false,true,phone\n");
                for (minute, mast) in &alike.events {
                    events += &format!("{id},{},mast{mast},1\n", time(*minute));
                }
                // Fifteen seconds apart, so that no site seems to have loaded the next.
                for (turn, site) in alike.sites.iter().enumerate() {
                    web += &format!("{id},{},{site},60\n", time(600) + turn * 15_000);
                }
            }
        }
        let homes = people.iter().map(|it| it.home + 1).max().unwrap_or(1);
        let (zones, census) = self.zones(homes);
        let mast = |(at, point)| format!("mast{at},{},2020-01-01,\n", degrees(point));
        let masts: String = self.masts.iter().copied().enumerate().map(mast).collect();
        let lists = [
            ("zones", "id,level,name,parent,lad,latitude,longitude,geometry", zones),
            ("cells", "cell_id,latitude,longitude,valid_date_start,valid_date_end", masts),
            ("population", "zone,people,gender,age_band", census),
            (&format!("events/{period}-01"), "subscriber_id,event_time,cell_id,mcc", events),
            (&format!("web/{period}-01"), "subscriber_id,time,host,duration_s", web),
        ];
        let lists = lists.into_iter().filter(|it| !it.2.is_empty());
        let always = [("customers.csv", customers), ("opt_out.csv", "subscriber_id\n".to_owned())];
        lists
            .map(|(name, header, rows)| (format!("{name}.csv"), format!("{header}\n{rows}")))
            .chain(always.map(|it| (it.0.to_owned(), it.1)))
            .collect()
    }

    /// The rows of the list of zones, and those of the census. Each district is also a local authority.
    fn zones(&self, homes: usize) -> (String, String) {
        let mut zones = "country,country,,,,,,\nregion,region,,country,,,,\n".to_owned();
        let mut add = |district: &str, number: usize, at: Point| {
            let (area, lad) = (district.trim_end_matches(char::is_numeric), lad(district));
            if number == 0 && district == format!("{area}1") {
                zones += &format!("{area},area,,region,,,,\n");
            }
            if number == 0 {
                zones += &format!("{lad},lad,,region,,,,\n{district},district,,{area},,,,\n");
            }
            zones += &format!("{district} {number},sector,,{district},{lad},{},\n", degrees(at));
        };
        for sector in 0..homes.div_ceil(AGES) {
            let at = [float(sector % SECTORS), -100.0 - float(sector / SECTORS)];
            add(&district(sector * AGES), sector % SECTORS, at);
        }
        let mut census = String::new();
        for (at, sector) in self.sectors.iter().enumerate() {
            let earlier = self.sectors[..at].iter().filter(|it| it.district == sector.district);
            let (district, number) = (place(sector.district), earlier.count());
            add(&district, number, sector.at);
            census.extend(sector.residents.map(|it| format!("{district} {number},{it},,\n")));
        }
        (zones, census)
    }
}

/// The subscriber id of one of the people at a position of the list.
pub(super) fn id(at: usize, person: u32) -> String {
    format!("00101{at:06}{person:04}")
}

/// The district of a home; there are 99.
pub(crate) fn district(home: usize) -> String {
    format!("ZZ{}", home / AGES / SECTORS + 1)
}

/// The sector of a home.
pub(crate) fn sector(home: usize) -> String {
    format!("{} {}", district(home), home / AGES % SECTORS)
}

/// The age band of a home.
pub(crate) fn age_band(home: usize) -> &'static str {
    AgeBand::ALL[home % AGES].label()
}

/// A district of a map.
pub(crate) fn place(district: usize) -> String {
    format!("ZY{}", district + 1)
}

/// The local authority of a district.
pub(crate) fn lad(district: &str) -> String {
    format!("L{district}")
}

/// The attacks were sized for so many sites.
const SITES: usize = 182;

/// The first domains of the public list that may be published.
pub(crate) fn sites() -> Vec<&'static str> {
    let all = SiteList::built_in().sites.iter();
    all.filter(|it| !it.sensitive).map(|it| it.domain.as_str()).take(SITES).collect()
}

/// Latitude and longitude, with a comma between them.
pub(crate) fn degrees(point: Point) -> String {
    let [latitude, longitude] = position(point);
    format!("{latitude:.5},{longitude:.5}")
}

/// Latitude and longitude.
pub(crate) fn position([east, north]: Point) -> [f64; 2] {
    [53.0 + north / 111.2, -1.0 + east / 66.9]
}
