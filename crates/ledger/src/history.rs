//! The ledger as it can be read: charges with their state, spending by period.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::OnceLock;

use privacy::{Accountant, Budget, Spending, Strata};

use crate::anchor::{Anchor, Head};
use crate::books::Books;
use crate::checkpoint::CheckpointVerifier;
use crate::decisions::Decisions;
use crate::entry::{Charge, ChargeId, Entry, Publication, Record};
use crate::error::LedgerError;
use crate::tree::Tree;
use crate::verify::{Verified, verify};

/// A verified ledger.
#[derive(Debug)]
pub struct History {
    entries: Vec<Entry>,
    head: String,
    tree: Tree,
    books: Books,
    /// Made when it is first needed, and dropped by every change.
    index: OnceLock<ChargeIndex>,
}

#[derive(Debug)]
struct ChargeIndex {
    charges: Vec<Charged>,
    /// The position of the first published charge of each plan.
    published: BTreeMap<String, usize>,
}

/// What became of a charge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum State {
    /// Its release can be read.
    Published(Publication),
    /// Its release waits for an officer; no recipient can read it.
    Held(Publication),
    /// It paid for a draw that was never published, or is lost; it stays charged.
    Abandoned,
}

/// A charge and what became of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Charged {
    /// When.
    pub at: String,
    /// What was charged.
    pub charge: Charge,
    /// What became of it.
    pub state: State,
}

impl Verified {
    /// The ledger to read: charges, publications and spending.
    #[must_use]
    pub fn into_history(self) -> History {
        History::of(self.entries, self.head, self.tree, self.books)
    }
}

impl History {
    /// Reads and verifies the ledger in `dir`.
    ///
    /// # Errors
    /// [`LedgerError`] when it does not hold.
    pub fn read(dir: &Path, anchor: &Path, key: &CheckpointVerifier) -> Result<Self, LedgerError> {
        verify(dir, anchor, key).map(Verified::into_history)
    }

    pub(crate) const fn of(entries: Vec<Entry>, head: String, tree: Tree, books: Books) -> Self {
        Self { entries, head, tree, books, index: OnceLock::new() }
    }

    /// The running sums, for the next entry: they are entered first, then written, then pushed.
    pub(crate) fn books(&mut self) -> &mut Books {
        self.index.take();
        &mut self.books
    }

    pub(crate) fn push(&mut self, entry: Entry, head: String, json: &[u8]) {
        self.index.take();
        self.entries.push(entry);
        self.head = head;
        self.tree.push(json);
    }

    /// What is anchored of it, and the head that is signed.
    pub(crate) fn anchor(&self) -> Anchor {
        let size = self.tree.size();
        let root = self.tree.root(size).unwrap_or(Head::genesis().root);
        Anchor { head: Head { size, root }, sums: Some(self.books.sums(size)) }
    }

    /// The name of the next charge.
    pub(crate) fn next_charge(&self) -> ChargeId {
        self.books.charge_at(self.tree.size())
    }

    pub(crate) const fn tree(&self) -> &Tree {
        &self.tree
    }

    /// Every entry, oldest first.
    #[must_use]
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// How many entries withdraw a release.
    #[doc(hidden)]
    #[must_use]
    pub const fn withdrawals(&self) -> usize {
        self.books.withdrawals
    }

    /// Digest of the newest entry.
    #[must_use]
    pub fn head(&self) -> &str {
        &self.head
    }

    /// Every charge, oldest first.
    #[must_use]
    pub fn charges(&self) -> Vec<Charged> {
        self.charged().to_vec()
    }

    /// Those that are wanted; the others are not copied.
    #[doc(hidden)]
    #[must_use]
    pub fn charges_where(&self, is_wanted: impl Fn(&Charged) -> bool) -> Vec<Charged> {
        self.charged().iter().filter(|charged| is_wanted(charged)).cloned().collect()
    }

    /// All without a copy.
    #[doc(hidden)]
    #[must_use]
    pub fn charged(&self) -> &[Charged] {
        &self.index().charges
    }

    /// What was first published under the digest of a plan, and still stands.
    #[doc(hidden)]
    #[must_use]
    pub fn publication_of(&self, plan: &str) -> Option<&Publication> {
        let index = self.index();
        match &index.charges[*index.published.get(plan)?].state {
            State::Published(publication) => Some(publication),
            State::Held(_) | State::Abandoned => None,
        }
    }

    fn index(&self) -> &ChargeIndex {
        self.index.get_or_init(|| {
            let (charges, mut published) = (self.find_charges(), BTreeMap::new());
            for (position, charged) in charges.iter().enumerate() {
                if matches!(charged.state, State::Published(_)) {
                    published.entry(charged.charge.plan_hash.clone()).or_insert(position);
                }
            }
            ChargeIndex { charges, published }
        })
    }

    fn find_charges(&self) -> Vec<Charged> {
        let publications: BTreeMap<_, _> = self
            .entries
            .iter()
            .filter_map(|entry| match &entry.record {
                Record::Publication(it) if self.books.is_published(&it.charge) => {
                    Some((&it.charge, it))
                }
                _ => None,
            })
            .collect();
        let charged = self.entries.iter().filter_map(|entry| match &entry.record {
            Record::Charge(charge) => Some(Charged {
                at: entry.at.clone(),
                charge: charge.clone(),
                state: match (publications.get(&charge.id), self.books.held(&charge.id)) {
                    (Some(&it), _) => State::Published(it.clone()),
                    (None, Some(it)) => State::Held(it.clone()),
                    (None, None) => State::Abandoned,
                },
            }),
            _ => None,
        });
        charged.collect()
    }

    /// Which policy holds, what was approved and what is frozen.
    #[must_use]
    pub const fn decisions(&self) -> &Decisions {
        &self.books.decisions
    }

    /// Whether `charge` was made and not yet published.
    #[must_use]
    pub fn is_open(&self, charge: &ChargeId) -> bool {
        self.books.is_open(charge)
    }

    /// The charge that paid for the series with this digest of its plan, while further days may be drawn.
    #[must_use]
    pub fn open_series(&self, plan: &str) -> Option<&ChargeId> {
        self.books.series.charge_of(plan)
    }

    /// Whether the release of `charge` waits for an officer.
    #[must_use]
    pub fn is_held(&self, charge: &ChargeId) -> bool {
        self.books.held(charge).is_some()
    }

    /// Whether the release of `charge` was published, and is not lost.
    #[must_use]
    pub fn is_published(&self, charge: &ChargeId) -> bool {
        self.books.is_published(charge)
    }

    /// The most that any person has paid for `period`, whatever the snapshot.
    #[must_use]
    pub fn spent(&self, period: &str) -> Budget {
        self.accountant(period, Budget::MAX, None).spent()
    }

    /// The most that any person has paid for the questions of `period`, as [`Self::spending`] has it.
    #[must_use]
    pub fn spent_on_questions(&self, period: &str) -> Budget {
        self.spending(period, |it| it.subject.is_question()).most(None)
    }

    /// What people have paid for the `wanted` charges of `period`, whatever became of them; the maximum if that cannot
    /// be determined. What a restored copy had lost may have been for anything, so it always counts, for everybody.
    #[must_use]
    pub fn spending(&self, period: &str, wanted: impl Fn(&Charge) -> bool) -> Spending {
        let mut spending = Spending::default();
        for entry in &self.entries {
            match &entry.record {
                Record::Charge(charge) if charge.period == period && wanted(charge) => {
                    spending.add(charge.cost().unwrap_or(Budget::MAX), charge.payers().as_ref());
                }
                Record::Restoration(restoration) => {
                    if let Some(lost) = restoration.lost.get(period) {
                        lost.add_as_loss(lost.cost().unwrap_or(Budget::MAX), &mut spending);
                    }
                }
                _ => {}
            }
        }
        if self.books.is_closed(period) {
            spending.add(Budget::MAX, None);
        }
        spending
    }

    /// Whether some charge of `period` was paid by some strata alone.
    #[must_use]
    pub fn has_strata(&self, period: &str) -> bool {
        self.books.spending(period).is_some_and(|it| it.most(None) != it.by_everybody())
    }

    /// The accountant of the people of `strata`, or of all, in `period`: the lowest of `caps` and of those of its charges hold.
    #[must_use]
    pub fn accountant(&self, period: &str, caps: Budget, strata: Option<&Strata>) -> Accountant {
        self.books.accountant(period, caps, strata)
    }

    /// The same of the dearest twelve consecutive months that contain `period`, under the caps of a month and of a year.
    #[must_use]
    pub fn year(&self, period: &str, caps: [Budget; 2], strata: Option<&Strata>) -> Accountant {
        self.books.year(period, caps, strata)
    }

    /// The periods that were charged, ascending.
    #[must_use]
    pub fn periods(&self) -> Vec<String> {
        self.books.periods().map(str::to_owned).collect()
    }
}
