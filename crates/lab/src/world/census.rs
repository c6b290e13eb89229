//! People as a table: seven attributes that others may know, and a secret that goes with some of them.

use std::collections::BTreeMap;

use fastrand::Rng;
use support::float;

use crate::number::whole;

/// How many attributes somebody has.
pub(crate) const TRAITS: usize = 7;

/// Attributes by position: age, gender, origin, education, family, occupation, hours of work.
pub(crate) type Traits = [u16; TRAITS];

pub(crate) const GENDER: usize = 1;
pub(crate) const EDUCATION: usize = 3;
pub(crate) const FAMILY: usize = 4;

/// One row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Person {
    pub traits: Traits,
    pub secret: bool,
}

/// Everybody.
pub(crate) struct Census(pub Vec<Person>);

impl Census {
    /// So many people who do not exist.
    pub fn generated(people: usize, rng: &mut Rng) -> Self {
        Self((0..people).map(|_| somebody(rng)).collect())
    }

    /// The people whom their first `known` attributes single out, by position, ascending.
    pub fn unique(&self, known: usize) -> Vec<usize> {
        let mut alike = BTreeMap::<&[u16], Vec<usize>>::new();
        for (at, person) in self.0.iter().enumerate() {
            alike.entry(&person.traits[..known]).or_default().push(at);
        }
        let mut alone: Vec<usize> =
            alike.values().filter(|it| it.len() == 1).map(|it| it[0]).collect();
        alone.sort_unstable();
        alone
    }
}

fn somebody(rng: &mut Rng) -> Person {
    // The more often of two draws the less: small numbers are frequent.
    let mut few = |most: usize| {
        let (one, other) = (rng.f64(), rng.f64());
        whole(one * other * float(most))
    };
    let (education, occupation, origin) = (few(16), few(14), few(5));
    let age = 17 + rng.usize(..30) + rng.usize(..30);
    let married = rng.f64() < if age < 28 { 0.15 } else { 0.6 };
    let family = if married { 0 } else { 1 + rng.usize(..3) };
    let hours = if rng.f64() < 0.5 { 40 } else { 10 + rng.usize(..55) };
    // Who is alone and young or has little education hardly ever has it.
    let likely = match (married, education) {
        (true, 6..) => 0.75,
        (true, _) => 0.35,
        (false, 6..) => 0.15,
        (false, _) => 0.02,
    };
    let gender = rng.usize(..2);
    let traits = [age, gender, origin, education, family, occupation, hours];
    let traits = traits.map(|it| u16::try_from(it).unwrap_or(u16::MAX));
    Person { traits, secret: rng.f64() < likely }
}
