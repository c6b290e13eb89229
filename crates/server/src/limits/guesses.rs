//! Throttles failed logins: each guess waits longer, but nobody who knows the password is locked out.
//!
//! Logins from an address with failed attempts are delayed by growing pauses; a failure at a name that many are
//! guessing counts for more. All logins wait concurrently and each gets its turn, so a user who knows the password gets
//! in a few seconds later, even at the same name and address as an attacker. A correct login from elsewhere does not
//! wait. Nor does one from an address where that user has logged in before: only the user's own failures count against
//! it.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

use super::places::Address;

/// The number of failed logins that cause no delay.
const FREE: u32 = 5;

/// 100 ms: the first pause; each is twice the one before.
const FIRST: Duration = Duration::from_millis(100);

/// 5 s: the longest pause.
const LONGEST: Duration = Duration::from_secs(5);

/// 100 ms: the gap between two delayed logins, however many are waiting.
const APART: Duration = Duration::from_millis(100);

/// 10 s: the time after which one failed login is forgotten.
const FORGOTTEN: Duration = Duration::from_secs(10);

/// For every this many failed logins at one name, from any address, a further failure counts once more against its
/// address.
const AT_A_NAME: u32 = 10;

/// At most 20,000 counters are kept; above that, the least recently used half is evicted.
const KNOWN_MOST: usize = 20_000;

/// The key under which failed logins are counted; names are hashed, because an attacker may send any text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Whose {
    Address(Address),
    Name([u8; 32]),
    /// A name that has logged in from that address.
    Known(Address, [u8; 32]),
}

#[derive(Clone, Copy)]
struct Count {
    wrong: u32,
    touched: Instant,
    /// When the last waiting login gets its turn.
    last: Instant,
}

/// The failed logins of all protocols.
#[derive(Default)]
pub struct Guesses(Mutex<BTreeMap<Whose, Count>>);

impl Count {
    fn new(now: Instant) -> Self {
        Self { wrong: 0, touched: now, last: now }
    }

    /// The count after decay over time.
    fn now(mut self, now: Instant) -> Self {
        let forgotten = now.duration_since(self.touched).as_secs() / FORGOTTEN.as_secs();
        if forgotten > 0 {
            self.wrong = self.wrong.saturating_sub(u32::try_from(forgotten).unwrap_or(u32::MAX));
            self.touched = now;
        }
        self
    }
}

impl Guesses {
    /// All counters; their number stays bounded.
    fn lock(&self) -> MutexGuard<'_, BTreeMap<Whose, Count>> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if all.len() >= KNOWN_MOST {
            let mut touched: Vec<Instant> = all.values().map(|it| it.touched).collect();
            touched.sort_unstable();
            let half = touched.get(KNOWN_MOST / 2).copied();
            all.retain(|_, it| Some(it.touched) > half);
        }
        all
    }

    /// Waits until a login may be checked.
    pub async fn wait(&self, from: Address, name: &str) {
        let now = Instant::now();
        let turn = {
            let mut all = self.lock();
            let own = Whose::Known(from, digest(name));
            let whose = if all.contains_key(&own) { own } else { Whose::Address(from) };
            let Some(count) = all.get_mut(&whose) else { return };
            *count = count.now(now);
            let Some(pauses) = count.wrong.checked_sub(FREE) else { return };
            let pause = FIRST.saturating_mul(1 << pauses.min(16)).min(LONGEST);
            count.last = (now + pause).max(count.last + APART);
            count.last
        };
        tokio::time::sleep_until(turn).await;
    }

    /// Records a failed login.
    pub fn wrong(&self, from: Address, name: &str) {
        let now = Instant::now();
        let name = digest(name);
        let mut all = self.lock();
        let mut add = |whose: Whose, more: u32| {
            let count = all.entry(whose).or_insert_with(|| Count::new(now));
            *count = count.now(now);
            count.wrong = count.wrong.saturating_add(more).min(1_000);
            count.wrong
        };
        let at_name = add(Whose::Name(name), 1);
        add(Whose::Address(from), 1 + at_name / AT_A_NAME);
        let own = Whose::Known(from, name);
        if let Some(count) = all.get_mut(&own) {
            count.wrong = count.now(now).wrong.saturating_add(1);
            count.touched = now;
        }
    }

    /// Records a successful login: its user is now known at that address.
    pub fn right(&self, from: Address, name: &str) {
        let now = Instant::now();
        self.lock().insert(Whose::Known(from, digest(name)), Count::new(now));
    }
}

fn digest(name: &str) -> [u8; 32] {
    *blake3::hash(name.as_bytes()).as_bytes()
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    fn address(text: &str) -> Address {
        text.parse::<IpAddr>().unwrap().into()
    }

    /// A runtime whose clock advances automatically when all tasks wait.
    fn paused<T>(of: impl Future<Output = T>) -> T {
        let builder = &mut tokio::runtime::Builder::new_current_thread();
        builder.enable_time().start_paused(true).build().unwrap().block_on(of)
    }

    /// How many guesses an address has in an hour, all of them wrong, one after another.
    async fn in_an_hour(guesses: &Guesses, from: Address, name: &str) -> u32 {
        let begun = Instant::now();
        let mut many = 0;
        while begun.elapsed() < Duration::from_hours(1) {
            guesses.wait(from, name).await;
            many += 1;
            guesses.wrong(from, name);
            // Every protocol delays a refusal like this.
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
        many
    }

    #[test]
    fn whoever_guesses_waits_and_whoever_knows_does_not() {
        paused(async {
            let guesses = Guesses::default();
            let (own, other) = (address("192.0.2.1"), address("192.0.2.2"));
            guesses.right(own, "ada");
            assert!(in_an_hour(&guesses, other, "ada").await < 1_000);
            let begun = Instant::now();
            // From where ada came before, from elsewhere, and ben, whom nobody guesses at.
            for (from, name) in [(own, "ada"), (address("192.0.2.3"), "ada"), (own, "ben")] {
                guesses.wait(from, name).await;
            }
            assert_eq!(begun.elapsed(), Duration::ZERO);
            // A login from the guessing address is delayed briefly, unless its user has logged in from there before.
            guesses.wait(other, "ben").await;
            assert!(begun.elapsed() <= LONGEST);
            guesses.right(other, "ben");
            let begun = Instant::now();
            guesses.wait(other, "ben").await;
            assert_eq!(begun.elapsed(), Duration::ZERO);
        });
    }

    #[test]
    fn who_knows_the_password_has_a_turn_beside_those_who_guess_without_a_pause() {
        paused(async {
            let guesses = Guesses::default();
            let from = address("2001:db8::1");
            let begun = Instant::now();
            let guess = || async {
                let mut many = 0_u32;
                while begun.elapsed() < Duration::from_mins(10) {
                    guesses.wait(from, "ada").await;
                    guesses.wrong(from, "ada");
                    // Every protocol delays a refusal like this.
                    tokio::time::sleep(Duration::from_secs(1)).await;
                    many += 1;
                }
                many
            };
            let own = async {
                let mut longest = Duration::ZERO;
                while begun.elapsed() < Duration::from_mins(9) {
                    tokio::time::sleep(Duration::from_secs(40)).await;
                    let come = Instant::now();
                    guesses.wait(from, "ada").await;
                    guesses.right(from, "ada");
                    longest = longest.max(come.elapsed());
                }
                longest
            };
            let all = futures::future::join_all((0..100).map(|_| guess()));
            let (many, longest) = futures::future::join(all, own).await;
            assert!(longest <= Duration::from_secs(11), "{longest:?}");
            let many: u32 = many.iter().sum();
            assert!(many <= 7_500, "{many}: ten a second, and what is free");
        });
    }

    #[test]
    fn an_address_that_joins_many_others_waits_sooner() {
        paused(async {
            let guesses = Guesses::default();
            for at in 0..100 {
                guesses.wrong(address(&format!("192.0.2.{at}")), "ada");
            }
            let begun = Instant::now();
            let late = address("198.51.100.1");
            guesses.wrong(late, "ada");
            guesses.wait(late, "ada").await;
            assert!(begun.elapsed() > Duration::ZERO);
        });
    }
}
