//! What each counted person really did, drawn again from the seed that made the files.
//!
//! A diary knows no zones and no products, so one replay serves every geography and table. A place is the number of a
//! spot, and a day is a position among the world's days.

use std::ops::Range;

use reference::{AgeBand, Gender, Geography, SiteList, VISIT_GAP_SECONDS};

use crate::customers::{Customer, Market, Population, Tie};
use crate::day::{Day, HOUR_MS};
use crate::land::{Land, spot_of};
use crate::life::{Event, Life};
use crate::place::Plan;
use crate::settings::World;
use crate::sites::{Habits, Tastes};
use crate::variety::journey;

/// The minutes of a day; a change of the clocks is ignored.
pub(crate) const DAY_MINUTES: u32 = 24 * 60;

/// The days of one person, with all their devices.
pub(crate) struct Diary {
    pub gender: Gender,
    pub age_band: AgeBand,
    pub home: usize,
    /// Whether the person lives beyond the land, and has stays only on days in town.
    pub is_outsider: bool,
    /// Whether the customer record has the home's postcode.
    pub has_address: bool,
    /// None unless the person went to work or to study on one of the days.
    pub work: Option<usize>,
    /// The adults for whom this customer stands.
    pub adults: f64,
    /// Whether the person's web records may be counted.
    pub consents: bool,
    /// In order of time, and cut at midnight.
    pub stays: Vec<Stay>,
    /// Calls, texts and data sessions, except at sensitive places and abroad.
    pub sightings: Vec<Sighting>,
    /// In order of site and time, without sensitive sites.
    pub site_visits: Vec<SiteVisit>,
    pub abroad: Option<Journey>,
}

/// Time at one spot.
#[derive(Clone)]
pub(crate) struct Stay {
    pub spot: usize,
    pub day: u16,
    pub minutes: Range<u32>,
}

/// An event, with its local day and hour.
pub(crate) struct Sighting {
    pub day: u16,
    pub hour: u8,
    pub event: Event,
}

/// Consecutive pages of one site.
pub(crate) struct SiteVisit {
    pub site: u16,
    pub day: u16,
    pub hour: u8,
    pub seconds: Range<u32>,
    /// Those of them in which the person looked at it.
    pub seconds_used: u32,
}

/// Whole days in a foreign country.
pub(crate) struct Journey {
    pub country: u32,
    pub days: u32,
}

/// Calls `read` for each person whom a correct load admits.
pub(crate) fn replay(world: &World, land: &Land, days: &[Day], mut read: impl FnMut(&Diary)) {
    let sites = SiteList::built_in();
    let life = Life { world, land, tastes: Tastes::new(world.seed, sites), sites };
    let population = Population::new(world, land);
    let market = Market::new(world.seed, land, Geography::built_in());
    let (mut customers, mut first) = (Vec::new(), 0);
    for home in (0..).take(land.homes.len()) {
        customers.clear();
        first = population.home(home, first, &mut customers);
        for devices in customers.chunk_by(|before, next| next.follows(before)) {
            if let Some(diary) = Diary::of(&life, &market, devices, days) {
                read(&diary);
            }
        }
    }
}

impl Diary {
    /// The diary of the owner of a phone and any tablets, unless nobody may count that person.
    fn of(life: &Life, market: &Market, devices: &[Customer], days: &[Day]) -> Option<Self> {
        let phone = devices.first()?;
        let age_band = phone.band(life.year())?;
        let thousandths = u32::try_from(market.adults(phone.home, age_band.index())).ok()?;
        let mut diary = Self {
            gender: phone.gender,
            age_band,
            home: spot_of(life.world.seed, phone.account, phone.home),
            is_outsider: phone.tie == Tie::Outsider,
            has_address: !matches!(phone.tie, Tie::Prepaid | Tie::Outsider),
            work: None,
            adults: f64::from(thousandths) / 1_000.0,
            consents: phone.consent,
            stays: Vec::new(),
            sightings: Vec::new(),
            site_visits: Vec::new(),
            abroad: None,
        };
        if phone.tie == Tie::Dormant {
            return Some(Self { adults: 0.0, ..diary });
        }
        for device in devices {
            let (habits, journey) = (life.habits(device), journey(life.world, device));
            for day in days.iter().filter(|day| device.contract.holds(day.position)) {
                if let Some((country, away)) = &journey
                    && away.contains(&day.position)
                {
                    diary.abroad.get_or_insert(Journey { country: *country, days: 0 }).days += 1;
                    continue;
                }
                let plan = Plan::of(life.world, life.land, device, day);
                // A tablet lies at home, and says nothing of where its owner is.
                if device.index == phone.index {
                    diary.add_stays(life.world, phone, day.position, &plan);
                }
                diary.add_use(life, device, &habits, day, &plan);
            }
        }
        diary.stays.retain(|stay| !diary.is_outsider || stay.spot != diary.home);
        diary.join_pages();
        Some(diary)
    }

    fn add_stays(&mut self, world: &World, phone: &Customer, day: u16, plan: &Plan) {
        let spot = |place| spot_of(world.seed, phone.account, place);
        let (mut here, mut since) = (spot(plan.first_place()), 0);
        for trip in plan.trips(day) {
            let departure = 60 * u32::from(trip.hour) + u32::from(trip.minute);
            self.stays.push(Stay { spot: spot(trip.from), day, minutes: since..departure });
            (here, since) = (spot(trip.to), departure + trip.way_ms.div_ceil(60_000));
            if trip.is_commute {
                self.work = Some(spot(phone.work));
            }
        }
        self.stays.push(Stay { spot: here, day, minutes: since..DAY_MINUTES });
    }

    fn add_use(&mut self, life: &Life, device: &Customer, habits: &Habits, day: &Day, plan: &Plan) {
        life.events((0, device), day, plan, |event, hour| {
            if life.land.counted_in(event.cell).is_some() {
                self.sightings.push(Sighting { day: day.position, hour, event });
            }
        });
        life.pages((0, device, habits), day, plan, |page| {
            let is_open = life.sites.site(page.site.into()).is_some_and(|site| !site.sensitive);
            if let Some(hour) = day.hour_at(page.at).filter(|_| is_open && !page.is_idle) {
                let start = (page.at - HOUR_MS) / 1_000;
                let midnight = day.last_hour() / 1_000;
                let seconds = start..midnight.min(start + u32::from(page.duration_s));
                self.site_visits.push(SiteVisit {
                    site: page.site,
                    day: day.position,
                    hour,
                    seconds_used: seconds.end - seconds.start,
                    seconds,
                });
            }
        });
    }

    /// Until now, each page was a visit of its own.
    fn join_pages(&mut self) {
        self.site_visits.sort_unstable_by_key(|page| (page.site, page.day, page.seconds.start));
        self.site_visits.dedup_by(|page, visit| {
            let continues = (page.site, page.day) == (visit.site, visit.day)
                && page.seconds.start <= visit.seconds.end + VISIT_GAP_SECONDS;
            if continues {
                visit.seconds.end = visit.seconds.end.max(page.seconds.end);
                visit.seconds_used += page.seconds_used;
            }
            continues
        });
    }
}
