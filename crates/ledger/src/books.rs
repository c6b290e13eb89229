//! The running sums, which decide whether an entry may follow the earlier ones; checked before a write and after a read.

use std::collections::{BTreeMap, BTreeSet};

use privacy::{Accountant, Budget, Spending, Strata};
use serde::{Deserialize, Serialize};

use crate::decisions::Decisions;
use crate::entry::{ChargeId, Entry, Paid, Publication, Record, Restoration};
use crate::series::OpenSeries;

/// What every period may pay and has paid, and the charges that wait for their publication.
#[derive(Clone, Debug, Default)]
pub(crate) struct Books {
    periods: BTreeMap<String, Account>,
    open: BTreeSet<ChargeId>,
    /// The open charges whose release waits for an officer.
    held: BTreeMap<ChargeId, Publication>,
    published: BTreeSet<ChargeId>,
    /// By how much the number of a charge is ahead of its place: numbers of lost charges are not given again.
    ahead: u64,
    /// Of every period up to this one everything counts as paid.
    closed: Option<String>,
    /// Which policy holds, and what was approved.
    pub decisions: Decisions,
    /// The series whose further days may be drawn.
    pub series: OpenSeries,
    /// How many releases were withdrawn.
    pub withdrawals: usize,
}

/// What one period allows, and what its people have paid.
#[derive(Clone, Debug)]
struct Account {
    caps: Budget,
    spending: Spending,
    /// The newest charge that not everybody paid.
    confined: Option<ChargeId>,
}

/// What may not be forgotten when entries are lost.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Sums {
    /// The number of the next charge.
    pub next: u64,
    /// Of every period up to this one everything counts as paid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub closed: Option<String>,
    /// What every person has paid of each period that was charged.
    pub paid: BTreeMap<String, Paid>,
}

impl Sums {
    /// Whether every figure is one that this ledger writes.
    pub fn is_readable(&self) -> bool {
        self.paid.values().all(|it| it.cost().is_some() && it.caps().is_some())
    }
}

impl Books {
    /// The accountant of the people of `strata` in `period` under `caps`, whatever the snapshot; caps once in force are
    /// never raised.
    pub fn accountant(&self, period: &str, caps: Budget, strata: Option<&Strata>) -> Accountant {
        let known =
            self.periods.get(period).map(|it| Accountant::new(it.caps, it.spending.most(strata)));
        let accountant = known.map_or(Accountant::new(caps, Budget::ZERO), |it| it.under(caps));
        if self.is_closed(period) {
            Accountant::new(accountant.caps(), accountant.caps())
        } else {
            accountant
        }
    }

    /// The accountant of the most expensive twelve consecutive months that contain `period`; a closed month counts with
    /// its own caps, or else `monthly`.
    pub fn year(
        &self,
        period: &str,
        [monthly, yearly]: [Budget; 2],
        strata: Option<&Strata>,
    ) -> Accountant {
        let spent = |month: &String| {
            let own = self.periods.get(month);
            let known =
                own.map_or(Budget::ZERO, |it| it.spending.most(strata.filter(|_| month == period)));
            if self.is_closed(month) {
                known.greatest(own.map_or(monthly, |it| it.caps))
            } else {
                known
            }
        };
        let months: Vec<Budget> = around(period).iter().map(spent).collect();
        let sum = |all: &[Budget]| all.iter().copied().fold(Budget::ZERO, Budget::saturating_add);
        let dearest =
            months.windows(months.len().min(YEAR)).map(sum).fold(Budget::ZERO, Budget::greatest);
        Accountant::new(yearly, dearest)
    }

    /// What the people of a period have paid; `None` when it was not charged.
    pub fn spending(&self, period: &str) -> Option<&Spending> {
        self.periods.get(period).map(|it| &it.spending)
    }

    /// The account of `period`, whose caps are `caps` at most from now on.
    fn account(&mut self, period: &str, caps: Budget) -> &mut Account {
        let new = || Account { caps, spending: Spending::default(), confined: None };
        let account = self.periods.entry(period.to_owned()).or_insert_with(new);
        account.caps = account.caps.least(caps);
        account
    }

    /// The periods that were charged, ascending.
    pub fn periods(&self) -> impl Iterator<Item = &str> {
        self.periods.keys().map(String::as_str)
    }

    /// Whether everything of `period` counts as paid, since nobody knows what was.
    pub fn is_closed(&self, period: &str) -> bool {
        self.closed.as_deref().is_some_and(|last| period <= last)
    }

    /// Whether `charge` was made and not yet published.
    pub fn is_open(&self, charge: &ChargeId) -> bool {
        self.open.contains(charge)
    }

    /// Whether the release of `charge` was published, and is not lost.
    pub fn is_published(&self, charge: &ChargeId) -> bool {
        self.published.contains(charge)
    }

    /// The release of `charge`, while it waits for an officer.
    pub fn held(&self, charge: &ChargeId) -> Option<&Publication> {
        self.held.get(charge)
    }

    /// The name of a charge at `place`.
    pub fn charge_at(&self, place: u64) -> ChargeId {
        ChargeId::numbered(place.saturating_add(self.ahead))
    }

    /// What may not be forgotten of the first `size` entries.
    pub fn sums(&self, size: u64) -> Sums {
        let paid = self.periods.iter().map(|(period, it)| {
            let accountant = Accountant::new(it.caps, it.spending.most(None));
            (period.clone(), Paid::of(&accountant, it.confined.clone()))
        });
        let next = size.saturating_add(self.ahead);
        Sums { next, closed: self.closed.clone(), paid: paid.collect() }
    }

    /// Takes the next entry in; says what is impossible about one that this ledger cannot write.
    pub fn enter(&mut self, entry: &Entry) -> Result<(), String> {
        match &entry.record {
            Record::Charge(charge) => {
                if charge.id != self.charge_at(entry.place) {
                    return Err(format!(
                        "charge {} is at the wrong position, {}",
                        charge.id, entry.place
                    ));
                }
                let (cost, caps) =
                    charge.cost().zip(charge.caps()).ok_or("a cost is not a number")?;
                let strata = charge.payers();
                if strata.as_ref().is_some_and(|it| it.codes.is_empty()) {
                    return Err(format!("nobody pays for charge {}", charge.id));
                }
                let mut accountant = self.accountant(&charge.period, caps, strata.as_ref());
                if accountant.caps() != caps {
                    return Err(format!("the caps of {} were raised", charge.period));
                }
                accountant.charge(cost).map_err(|over| over.to_string())?;
                if let Some(yearly) = self.decisions.caps_of_year() {
                    let mut year = self.year(&charge.period, [caps, yearly], strata.as_ref());
                    year.charge(cost).map_err(|over| format!("in twelve months {over}"))?;
                }
                self.series.check(charge)?;
                self.decisions.charge(charge)?;
                self.series.enter(charge);
                let account = self.account(&charge.period, caps);
                account.spending.add(cost, strata.as_ref());
                if strata.is_some() {
                    account.confined = Some(charge.id.clone());
                }
                self.open.insert(charge.id.clone());
                Ok(())
            }
            Record::Publication(publication) if self.open.remove(&publication.charge) => {
                self.end_hold(publication)?;
                self.published.insert(publication.charge.clone());
                Ok(())
            }
            Record::Publication(publication) => {
                Err(format!("charge {} is published, but is not open", publication.charge))
            }
            Record::Loss(loss) if self.published.remove(&loss.charge) => Ok(()),
            Record::Loss(loss) => {
                Err(format!("the release of charge {} is lost, but was not published", loss.charge))
            }
            Record::Restoration(restoration) => self.go_on(entry.place, restoration),
            Record::Rules(rules) => self.decisions.adopt(rules),
            Record::Step(step) => self.decisions.take(entry.place, step),
            Record::Officer(it) => self.decisions.officers.change(entry, it),
            Record::Withdrawal(it) => self.withdraw(&it.charge),
            Record::Hold(it) if self.is_open(&it.charge) && self.held(&it.charge).is_none() => {
                self.held.insert(it.charge.clone(), it.clone());
                Ok(())
            }
            Record::Hold(it) => Err(format!("charge {} is held, but is not open", it.charge)),
            Record::Agreement(agreed) => self.decisions.agree(agreed),
            Record::Download(_) | Record::Receipts(_) | Record::KeyDestroyed(_) => Ok(()),
        }
    }

    /// A held release is published only as it was held, and after an officer approved its manifest.
    fn end_hold(&mut self, publication: &Publication) -> Result<(), String> {
        let Some(held) = self.held.remove(&publication.charge) else { return Ok(()) };
        if held == *publication && self.decisions.is_checked(&held.release, &held.manifest_hash) {
            return Ok(());
        }
        Err(format!("{} is published, but no officer approved its values", publication.release))
    }

    fn withdraw(&mut self, charge: &ChargeId) -> Result<(), String> {
        if self.held.remove(charge).is_none() && !self.published.remove(charge) {
            return Err(format!(
                "the release of charge {charge} is withdrawn, but was not published"
            ));
        }
        self.open.remove(charge);
        self.decisions.withdraw(charge);
        self.withdrawals += 1;
        Ok(())
    }

    /// Counts as paid what a restored copy had lost.
    fn go_on(&mut self, place: u64, restoration: &Restoration) -> Result<(), String> {
        let ahead = restoration.next.checked_sub(place.saturating_add(1));
        let ahead = ahead.filter(|it| *it >= self.ahead);
        self.ahead = ahead.ok_or("charge numbers are used twice")?;
        for (period, lost) in &restoration.lost {
            let (cost, caps) = lost.cost().zip(lost.caps()).ok_or("a loss is not a number")?;
            let account = self.account(period, caps);
            lost.add_as_loss(cost, &mut account.spending);
            account.confined = lost.confined.clone().or_else(|| account.confined.take());
        }
        self.series.close();
        self.closed = self.closed.take().max(restoration.closed.clone());
        Ok(())
    }
}

/// Months in a year.
const YEAR: usize = 12;

/// The eleven months before `period`, itself, and the eleven after it; itself alone if it is not a month such as `2026-10`.
fn around(period: &str) -> Vec<String> {
    let number = |(year, month): (&str, &str)| {
        Some(i32::from(year.parse::<u16>().ok()?) * 12 + i32::from(month.parse::<u8>().ok()?) - 1)
    };
    let name = |it: i32| format!("{:04}-{:02}", it / 12, it % 12 + 1);
    let Some(own) = period.split_once('-').and_then(number).filter(|it| name(*it) == period) else {
        return vec![period.to_owned()];
    };
    (own - 11..=own + 11).map(name).collect()
}
