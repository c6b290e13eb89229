//! What one customer does on one day: calls, texts, data sessions and pages, hour by hour.
//!
//! Drawn from the seed and the customer's name alone, so every caller gets the same result.

use reference::{AgeBand, SiteList};

use crate::chance::{Purpose, stream, times};
use crate::customers::{Customer, Tie};
use crate::day::{Day, HOUR_MS, share};
use crate::land::{Land, Serving};
use crate::phone::Phone;
use crate::place::{Plan, Stay};
use crate::settings::World;
use crate::sites::{Habits, Tastes};
use crate::variety::Visit;

/// A call, text or data session.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Event {
    /// Moment of the day whose file it is in.
    pub at: u32,
    /// Position of the customer in the block, or number of the visitor.
    pub who: u32,
    pub cell: u32,
    pub volume: u32,
    pub duration_s: u16,
    pub kind: u8,
    /// Of a number without a contract.
    pub is_stray: bool,
}

/// The types of events, in the order of [`Event::kind`].
pub(crate) const KINDS: [&str; 5] = ["call_mo", "call_mt", "sms_mo", "sms_mt", "data_start"];

/// A phone's events lie in every third second. None then shares its second with another, or with a wrong row that is
/// planted 1, 20 or 40 seconds after one, and a load drops exactly what was planted.
const STEP_S: u32 = 3;

/// A web record of a listed site.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Page {
    pub at: u32,
    /// Position of the customer in the block.
    pub who: u32,
    pub cell: u32,
    pub bytes: u32,
    pub duration_s: u16,
    pub site: u16,
    /// The person in the block, if counted and consenting.
    pub person: Option<u32>,
    /// Sent by an app while nobody looked.
    pub is_idle: bool,
    /// Of a number without a contract.
    pub is_stray: bool,
}

/// A generated world, ready to be asked what happens.
pub(crate) struct Life<'world> {
    pub world: &'world World,
    pub land: &'world Land,
    pub tastes: Tastes,
    pub sites: &'static SiteList,
}

impl Life<'_> {
    /// The reference year of ages.
    pub fn year(&self) -> u32 {
        u32::try_from(self.world.first_day.year()).unwrap_or_default()
    }

    /// What a customer looks at again and again.
    pub fn habits(&self, customer: &Customer) -> Habits {
        let born = customer.birth_year;
        let band = born.and_then(|born| AgeBand::from_birth_year(born, self.year()));
        // A tablet's owner has the same habits on both devices.
        self.tastes.habits(customer.account, customer.gender, band)
    }

    /// Calls `seen` for each event of a customer on a day, in order, with the local hour.
    pub fn events(
        &self,
        (who, customer): (u32, &Customer),
        day: &Day,
        plan: &Plan,
        mut seen: impl FnMut(Event, u8),
    ) {
        let (index, number) = (u64::from(customer.index), u64::from(day.position));
        let mut rng = stream(self.world.seed, Purpose::Events, index, number);
        if customer.tie == Tie::Dormant
            || customer.silent_days > 0.0 && rng.f32() < customer.silent_days
        {
            return;
        }
        let per_day = self.world.events_per_day * f64::from(customer.activity);
        let mut own = stream(self.world.seed, Purpose::Phone, index, 0);
        let phone = Phone::new(per_day, self.world.is_varied, &mut own);
        let stay = |hour| plan.stay(hour);
        for (at, cell, hour) in self.used((phone, customer.account), day, stay, &mut rng) {
            if customer.tie == Tie::Outsider && !plan.is_out(hour, at % HOUR_MS) {
                continue;
            }
            let kind = match rng.u8(0..100) {
                share @ 0..12 => share % 2,
                share @ 12..24 => 2 + share % 2,
                _ => 4,
            };
            let (duration_s, volume) = match kind {
                0 | 1 => (rng.u16(5..600), 0),
                4 => (rng.u16(1..1800), rng.u32(1_000..5_000_000)),
                _ => (0, 0),
            };
            seen(Event { at, who, cell, volume, duration_s, kind, is_stray: false }, hour);
        }
    }

    /// The moment, cell and local hour of each event of an account's phone on a day.
    fn used(
        &self,
        (phone, account): (Phone, u32),
        day: &Day,
        stay: impl Fn(u8) -> Stay,
        rng: &mut fastrand::Rng,
    ) -> Vec<(u32, u32, u8)> {
        let mut free = 0;
        let events = phone.events(day, rng).into_iter().map_while(|(second, serving)| {
            let mut second = second.max(free);
            let (at, hour, stay) = loop {
                let at = second.checked_mul(1_000)?;
                let hour = day.hour_at(at)?;
                let stay = stay(hour);
                // Only in a varied world is a phone used on the way.
                let waits = !self.world.is_varied && at % HOUR_MS < stay.from_ms;
                if !waits && second % STEP_S == account % STEP_S {
                    break (at + rng.u32(0..1_000), hour, stay);
                }
                second += 1;
            };
            free = second + 1;
            let place = stay.place_after(at % HOUR_MS, self.land);
            Some((at, self.land.cell_at(self.world.seed, (account, place), serving), hour))
        });
        events.collect()
    }

    /// Calls `seen` for each web record of a customer on a day that names a listed site.
    pub fn pages(
        &self,
        (who, customer, habits): (u32, &Customer, &Habits),
        day: &Day,
        plan: &Plan,
        mut seen: impl FnMut(Page),
    ) {
        if !customer.lives_here() {
            return;
        }
        let (index, number) = (u64::from(customer.index), u64::from(day.position));
        let mut rng = stream(self.world.seed, Purpose::Web, index, number);
        let per_day = self.world.web_per_day * f64::from(customer.activity);
        let mut pages = Vec::new();
        for (start, hour) in day.slots() {
            for _ in 0..times(per_day * share(hour), &mut rng) {
                let (at, cell) = self.moment((customer.account, plan.stay(hour)), start, &mut rng);
                let site = self.tastes.site(habits, &mut rng);
                let (duration_s, bytes) =
                    (self.tastes.seconds_at(site, &mut rng), rng.u32(60_000..20_000_000));
                let (person, is_idle, is_stray) = (None, false, false);
                pages.push(Page {
                    at,
                    who,
                    cell,
                    bytes,
                    duration_s,
                    site,
                    person,
                    is_idle,
                    is_stray,
                });
            }
        }
        // Within an hour, people go from one site straight to the next. Nobody looks at two at once.
        pages.sort_by_key(|page| page.at);
        for next in 1..pages.len() {
            let page = pages[next - 1];
            if page.at / HOUR_MS == pages[next].at / HOUR_MS {
                pages[next].at = pages[next].at.min(page.at + 1_000 * u32::from(page.duration_s));
            }
            let until_next = u16::try_from((pages[next].at - page.at) / 1_000).unwrap_or(u16::MAX);
            pages[next - 1].duration_s = page.duration_s.min(until_next.max(1));
        }
        pages.into_iter().for_each(&mut seen);
        let mut rng = stream(self.world.seed, Purpose::Idle, index, number);
        for (start, hour) in day.slots().filter(|_| self.world.idle_per_day > 0.0) {
            for _ in 0..times(self.world.idle_per_day / 24.0, &mut rng) {
                let (at, cell) = self.moment((customer.account, plan.stay(hour)), start, &mut rng);
                let site = self.tastes.site(habits, &mut rng);
                // Apps download at night, and only keep in touch by day.
                let (duration_s, bytes) = match hour {
                    1..=4 => (rng.u16(2..10), rng.u32(2_000..500_000)),
                    _ => (rng.u16(0..2), rng.u32(100..2_000)),
                };
                let (person, is_idle, is_stray) = (None, true, false);
                seen(Page { at, who, cell, bytes, duration_s, site, person, is_idle, is_stray });
            }
        }
    }

    /// Calls `seen` for each event of a visitor from abroad on a day.
    pub fn visit(&self, visitor: u32, day: &Day, mut seen: impl FnMut(Event)) {
        let (name, number) = (u64::from(visitor), u64::from(day.position));
        let mut rng = stream(self.world.seed, Purpose::Visitor, name, number);
        let Visit { place, days, .. } = Visit::of(self.world, self.land, visitor);
        if !days.contains(&day.position) {
            return;
        }
        let mut own = stream(self.world.seed, Purpose::Phone, name, 1);
        let phone = Phone::new(self.world.events_per_day, false, &mut own);
        for (at, cell, _) in self.used((phone, visitor), day, |_| Stay::at(place), &mut rng) {
            let (duration_s, volume) = (rng.u16(1..1800), rng.u32(1_000..5_000_000));
            seen(Event { at, who: visitor, cell, volume, duration_s, kind: 4, is_stray: false });
        }
    }

    /// What a number does on a day on which it is nobody's: an event and a page, of as many as wanted.
    pub fn stray(&self, who: u32, customer: &Customer, day: &Day) -> (Event, Page) {
        let (index, number) = (u64::from(customer.index), u64::from(day.position));
        let mut rng = stream(self.world.seed, Purpose::Contract, index, 1 + number);
        let stay = Stay::at(customer.home);
        // At noon: on its own day in every zone.
        let (at, cell) = self.moment((customer.account, stay), 13 * HOUR_MS, &mut rng);
        let event = Event { at, who, cell, volume: 1_000, duration_s: 60, kind: 4, is_stray: true };
        let (person, is_idle, is_stray) = (None, false, true);
        let page =
            Page { at, who, cell, bytes: 2_000, duration_s: 1, site: 0, person, is_idle, is_stray };
        (event, page)
    }

    /// A moment of the stay of an account, and the cell that serves it then.
    fn moment(
        &self,
        (account, stay): (u32, Stay),
        start: u32,
        rng: &mut fastrand::Rng,
    ) -> (u32, u32) {
        let ms = rng.u32(if self.world.is_varied { 0 } else { stay.from_ms }..HOUR_MS);
        let place = stay.place_after(ms, self.land);
        (start + ms, self.land.cell_at(self.world.seed, (account, place), Serving::draw(rng)))
    }
}
