//! What the public learns of each entry of the ledger: the one place where that is decided.
//!
//! A fact is copied field by field, so a new field of the ledger stays private. The register is derived anew each time, so
//! a change to what an existing kind of entry shows would fork every register that has one: tests pin the bytes.

use std::collections::BTreeMap;

use register::{Cost, Fact, Leaf};

use super::json;
use crate::entry::{Change, Charge, ChargeId, Done, Entry, Publication, Record, Rules, Step};
use crate::event_brief::BriefName;

/// What the entries so far have made public about products.
#[derive(Default)]
pub(super) struct Facts {
    /// The charges of products that wait for their release.
    open: BTreeMap<ChargeId, Cost>,
    /// The release of each charge of a product.
    releases: BTreeMap<ChargeId, String>,
}

impl Facts {
    /// The leaf of the next entry.
    pub fn leaf(&mut self, entry: &Entry, salt: &blake3::Hash) -> Leaf {
        let commitment = blake3::keyed_hash(salt.as_bytes(), json(entry).as_bytes()).to_string();
        let fact = self.public(&entry.record);
        let day = fact.as_ref().and(entry.at.split('T').next()).map(str::to_owned);
        Leaf { index: entry.place, day, commitment, fact: fact.unwrap_or(Fact::Private) }
    }

    /// `None` for a private entry, such as everything about an answer except its cost.
    fn public(&mut self, record: &Record) -> Option<Fact> {
        Some(match record {
            Record::Rules(Rules { hash, limits, .. }) => Fact::Policy {
                hash: hash.clone(),
                floor: limits.floor.into(),
                cap_rho: limits.cap_rho.clone(),
                cap_delta: limits.cap_delta.clone(),
            },
            Record::Charge(charge) => {
                if !charge.subject.is_question() {
                    self.open.insert(charge.id.clone(), cost(charge));
                }
                Fact::Charge(cost(charge))
            }
            Record::Publication(Publication { charge, release, manifest_hash, supersedes }) => {
                let cost = self.open.remove(charge)?;
                self.releases.insert(charge.clone(), release.clone());
                let supersedes = supersedes.as_ref().map(|it| it.release.clone());
                Fact::Release {
                    release: release.clone(),
                    manifest: manifest_hash.clone(),
                    supersedes,
                    cost,
                }
            }
            Record::Withdrawal(it) => {
                Fact::Withdrawal { release: self.releases.get(&it.charge)?.clone() }
            }
            Record::Loss(it) => Fact::Loss { release: self.releases.get(&it.charge)?.clone() },
            Record::Restoration(_) => Fact::Restoration,
            Record::Agreement(it) => Fact::Agreement { class: it.class.clone() },
            Record::Receipts(it) => Fact::Receipts { root: it.root.clone() },
            Record::Officer(it) => match it.change {
                Change::Nominated => Fact::Nomination,
                Change::Rejected => Fact::Rejection,
                Change::Appointed => Fact::Appointment,
                Change::Removed => Fact::Removal,
            },
            Record::KeyDestroyed(period) => Fact::KeyDestroyed { of: period.clone() },
            Record::Hold(_) | Record::Download(_) => return None,
            Record::Step(step) => Fact::Approval { of: approved(step)?.to_owned() },
        })
    }
}

fn cost(charge: &Charge) -> Cost {
    Cost {
        charge: charge.id.to_string(),
        product: charge.subject.to_string(),
        period: charge.period.clone(),
        plan: (!charge.subject.is_question()).then(|| charge.plan_hash.clone()),
        rho: charge.rho.clone(),
        delta: charge.delta.clone(),
        cap_rho: charge.cap_rho.clone(),
        cap_delta: charge.cap_delta.clone(),
        everybody: charge.strata.is_none(),
    }
}

/// What an approval is about, without the name of a partner; `None` for proposals, freezes and their ends.
fn approved(step: &Step) -> Option<&str> {
    let words: Vec<&str> = step.of.split([' ', '-']).collect();
    match words.as_slice() {
        _ if step.done != Done::Approved => None,
        _ if BriefName::parse(&step.of).is_some() => Some(&step.of),
        [kind @ ("policy" | "agreement"), ..] => Some(kind),
        ["question", ..] => None,
        // A product, a year, a month, and a charge or the start of a plan's digest.
        [_, year, _, _] if year.parse::<u16>().is_ok() && !step.of.contains(' ') => Some(&step.of),
        _ => None,
    }
}
