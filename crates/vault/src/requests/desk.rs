//! Objections that arrive over the network: from the operator's care desk, or from the person on a public page.
//!
//! The person proves that a number is theirs with a code, which is sent to that number or read out by the care desk. A code
//! is a keyed hash of number and day, 50 bits long. Without it no stored record is consulted, so a stranger gets the same
//! reply for customers and others, and changes nothing. Source: PECR regulation 14(4); governance §4.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::net::{IpAddr, SocketAddr};
use std::process::{Command, Stdio};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use error::Code;
use jiff::civil::Date;

use super::SubjectReceipt;
use crate::clock::Clock;
use crate::instance::Instance;
use crate::keys::secret_for;
use error::{Error, Result};

/// Codes a day to one number: nobody's phone can be flooded.
const CODES_OF_NUMBER: u32 = 3;
/// Codes a day in all: it bounds the cost of messages, and the memory of these counts.
const CODES_MOST: u32 = 10_000;
/// Objections a day with the code of one number: each writes to the vault.
const OBJECTIONS_OF_NUMBER: u32 = 3;
/// 128 bytes: longer than any id in any spelling.
const NUMBER_LONGEST: usize = 128;
/// The sending program has 1,000 times 10 ms.
const PATIENCE: (u32, Duration) = (1_000, Duration::from_millis(10));
/// Crockford's base 32, which has no I, L, O or U.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// What carries objections out; the crate `ingest` implements it.
pub trait Objections: Send + Sync {
    /// The id that a text spells, as loads read it; it must not depend on who is a customer.
    ///
    /// # Errors
    /// `I54` when the text is not an id.
    fn normalise(&self, number: &str) -> Result<String>;

    /// Whether a message may be sent to a normalised id; it must not depend on who is a customer.
    ///
    /// # Errors
    /// As [`Self::normalise`].
    fn is_reachable(&self, number: &str) -> Result<bool>;

    /// Excludes the holder of a number from every later count.
    ///
    /// # Errors
    /// `I54` for an invalid id; `I43` while a load runs; a fault.
    fn object(&self, number: &str, clock: &dyn Clock) -> Result<SubjectReceipt>;
}

/// Takes objections for a server.
pub struct Desk {
    instance: Instance,
    clock: &'static dyn Clock,
    objections: Box<dyn Objections>,
    codes: Mutex<Counts>,
    /// Held while an objection is carried out, so that one waits for another instead of failing.
    objected: Mutex<Counts>,
}

/// How often something happened today.
#[derive(Default)]
struct Counts {
    day: Option<Date>,
    by_key: BTreeMap<String, u32>,
}

impl Desk {
    /// The desk of an instance.
    #[must_use]
    pub fn new(
        instance: &Instance,
        clock: &'static dyn Clock,
        objections: Box<dyn Objections>,
    ) -> Self {
        let (codes, objected) = (Mutex::default(), Mutex::default());
        Self { instance: instance.clone(), clock, objections, codes, objected }
    }

    /// Whether the operator has named a program that sends codes.
    #[must_use]
    pub fn can_send(&self) -> bool {
        !self.instance.config.send_code.is_empty()
    }

    /// The code of a number, valid today and tomorrow; only for a caller who has verified its holder.
    ///
    /// # Errors
    /// `I54` for an invalid number; a fault when the key cannot be read.
    pub fn code(&self, number: &str) -> Result<String> {
        self.code_of(&self.normalised(number)?, self.today())
    }

    /// Who sent a request that came from `peer` with these values of `X-Forwarded-For`.
    ///
    /// Each of the operator's proxies vouches for the address that it added at the end; what stands before it is the
    /// client's own word, and is ignored.
    #[must_use]
    pub fn client(&self, peer: IpAddr, forwarded: &[&str]) -> IpAddr {
        let proxies = &self.instance.config.proxies;
        let mut hops = forwarded.iter().flat_map(|it| it.split(',')).rev().map(str::trim);
        let mut client = peer;
        while proxies.iter().any(|it| it.to_canonical() == client.to_canonical()) {
            let with_port = |it: &str| Some(it.parse::<SocketAddr>().ok()?.ip());
            match hops.next().and_then(|it| it.parse().ok().or_else(|| with_port(it))) {
                Some(earlier) => client = earlier,
                None => break,
            }
        }
        client
    }

    /// Hands the code of a number to the operator's sending program, whether or not it is a customer's.
    ///
    /// # Errors
    /// `I54` for an invalid number; `A09` above a daily limit; `P17` when the program is absent or does not end.
    pub fn send_code(&self, number: &str, from: IpAddr) -> Result<()> {
        let (number, today) = (self.normalised(number)?, self.today());
        if !self.objections.is_reachable(&number)? {
            return Err(invalid());
        }
        let code = self.code_of(&number, today)?;
        let limits = [
            (String::new(), CODES_MOST),
            (format!("address {}", network(from)), self.instance.config.codes_per_address),
            (format!("number {code}"), CODES_OF_NUMBER),
        ];
        {
            let mut counts = of_day(&self.codes, today);
            limits.iter().try_for_each(|(key, most)| counts.check(key, *most))?;
            for (key, _) in limits {
                counts.add(key);
            }
        }
        // Whether a message could be delivered may show that a number is a customer's, so the exit code is ignored.
        let sent = send(&self.instance.config.send_code, &format!("{number}\n{code}\n"));
        sent.map_err(|cause| {
            Error::policy(Code::P17, "codes cannot be sent at the moment")
                .remedy("ask customer care for a code")
                .caused_by(cause)
        })
    }

    /// Carries out the objection of somebody who shows the code of a number.
    ///
    /// # Errors
    /// `I87` for a wrong or expired code, whatever the number; `A09` above the daily limit; as [`Self::object`].
    pub fn object_with_code(&self, number: &str, code: &str) -> Result<SubjectReceipt> {
        let (number, today) = (self.normalised(number)?, self.today());
        let own = self.code_of(&number, today)?;
        let before = self.code_of(&number, today.yesterday().unwrap_or(today))?;
        if !(is_same(code, &own) | is_same(code, &before)) {
            return Err(Error::input(Code::I87, "the code is wrong, or has expired")
                .allowed("the code that was sent to this number today or yesterday")
                .remedy("ask for a new code; nothing was changed"));
        }
        let mut counts = of_day(&self.objected, today);
        counts.check(&own, OBJECTIONS_OF_NUMBER)?;
        self.carry_out(&number).inspect(|_| counts.add(own))
    }

    /// Carries out an objection; only for a caller who has verified the holder of the number.
    ///
    /// # Errors
    /// `I54` for an invalid number; `P17` while a load runs; a fault. There is no receipt then.
    pub fn object(&self, number: &str) -> Result<SubjectReceipt> {
        let number = self.normalised(number)?;
        let _turn = of_day(&self.objected, self.today());
        self.carry_out(&number)
    }

    fn carry_out(&self, number: &str) -> Result<SubjectReceipt> {
        self.objections.object(number, self.clock).map_err(|cause| match cause.code() {
            Code::I43 => Error::policy(
                Code::P17,
                "records are being loaded, so the objection was not recorded",
            )
            .remedy("try again later; the code stays valid"),
            Code::I54 => invalid(),
            _ => cause,
        })
    }

    fn normalised(&self, number: &str) -> Result<String> {
        let number = number.trim();
        if number.len() > NUMBER_LONGEST || number.contains(char::is_control) {
            return Err(invalid());
        }
        let normalised = self.objections.normalise(number);
        normalised.map_err(|cause| if cause.code() == Code::I54 { invalid() } else { cause })
    }

    fn code_of(&self, number: &str, day: Date) -> Result<String> {
        let secret = secret_for(&self.instance, "quorate 2026 codes of objections")?;
        let digest = blake3::keyed_hash(&secret, format!("{day} {number}").as_bytes());
        let letter = |it: &u8| char::from(ALPHABET[usize::from(it % 32)]);
        let mut code: String = digest.as_bytes().iter().take(10).map(letter).collect();
        code.insert(5, '-');
        Ok(code)
    }

    fn today(&self) -> Date {
        self.instance.zone().to_datetime(self.clock.now()).date()
    }
}

impl Counts {
    fn check(&self, key: &str, most: u32) -> Result<()> {
        if self.by_key.get(key).is_none_or(|it| *it < most) {
            return Ok(());
        }
        Err(Error::budget(Code::A09, "there were too many requests today")
            .remedy("try again tomorrow, or ask customer care"))
    }

    fn add(&mut self, key: String) {
        *self.by_key.entry(key).or_default() += 1;
    }
}

fn of_day(counts: &Mutex<Counts>, today: Date) -> MutexGuard<'_, Counts> {
    let mut counts = counts.lock().unwrap_or_else(PoisonError::into_inner);
    if counts.day.is_none_or(|it| it < today) {
        *counts = Counts { day: Some(today), by_key: BTreeMap::new() };
    }
    counts
}

/// Compares codes in constant time, however they are typed.
fn is_same(typed: &str, code: &str) -> bool {
    let digest = |text: &str| {
        let plain = text.to_ascii_uppercase().replace(['-', ' '], "");
        blake3::hash(plain.replace('O', "0").replace(['I', 'L'], "1").as_bytes())
    };
    digest(typed.trim()) == digest(code)
}

/// An IPv4 address, or the 64 bits of an IPv6 address that one customer usually has.
fn network(address: IpAddr) -> String {
    match address.to_canonical() {
        IpAddr::V4(it) => it.to_string(),
        IpAddr::V6(it) => format!("{:x}", it.to_bits() >> 64),
    }
}

/// Runs a program with a text on its standard input, so that no number appears in a command line.
fn send(command: &[String], text: &str) -> io::Result<()> {
    let (program, arguments) = command.split_first().ok_or(io::ErrorKind::NotFound)?;
    let mut command = Command::new(program);
    command.args(arguments).stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
    let mut child = command.spawn()?;
    let written = child.stdin.take().map_or(Ok(()), |mut it| it.write_all(text.as_bytes()));
    for _ in 0..PATIENCE.0 {
        if child.try_wait()?.is_some() {
            return written;
        }
        std::thread::sleep(PATIENCE.1);
    }
    child.kill()?;
    child.wait()?;
    Err(io::ErrorKind::TimedOut.into())
}

fn invalid() -> Error {
    Error::input(Code::I54, "this is not a number of this network's country")
        .allowed("one complete mobile number, and nothing else")
        .remedy("correct it; nothing was changed")
}
