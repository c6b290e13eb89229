//! Mass changes of people's permissions: the one rule that says what they are, and what an officer's decision does.
//!
//! A faulty export looks like many people who change their minds at once. So a change that counts fewer people holds at
//! once, and its rows are kept until an officer confirms it. A change that counts more people does not hold until then.
//!
//! Example: Monday's customer file says that 4,800 of 6,000 people object. They are left out at once. Tuesday's file says
//! so of only 12 of them. If an officer now rejects the change, 4,788 people are counted again, with all their rows, and
//! the next purge deletes the 12.

use std::collections::BTreeSet;
use std::fmt;

use error::{Code, Error, Result};
use jiff::ToSpan;
use jiff::civil::Date;
use publication::{Period, View};
use serde::{Deserialize, Serialize};

use super::restrictions::Restrictions;
use crate::vault::Vault;

/// 10 %: several times as many as leave, move house or change their minds in a month.
pub const MASS_PERCENT: u64 = 10;

/// 50 people: fewer make no published group.
pub const MASS_PEOPLE: u64 = 50;

/// Whether a change of so many `people` is a mass change, among those to whom it could apply.
#[must_use]
pub const fn is_mass(people: u64, among: u64) -> bool {
    people >= MASS_PEOPLE && 100 * people >= MASS_PERCENT * among
}

/// What changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ChangeKind {
    /// People who were counted object.
    NewObjections,
    /// People who consented no longer do.
    WithdrawnConsents,
    /// People who did not consent now do.
    NewConsents,
    /// People who objected no longer do.
    EndedObjections,
    /// Customers have new ids, under which the objectors among them cannot be found.
    UnmatchedObjectors,
    /// Customers are on each other's accounts, so that objections would pass to other people.
    CrossedAccounts,
}

impl ChangeKind {
    /// Whether it counts fewer people, and so holds before it is confirmed.
    #[must_use]
    pub const fn counts_fewer(self) -> bool {
        matches!(self, Self::NewObjections | Self::WithdrawnConsents)
    }
}

/// A mass change as an officer sees it; it names nobody.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MassChange {
    /// Its name in commands.
    pub id: String,
    /// What changes.
    pub kind: ChangeKind,
    /// The month whose files brought it.
    pub month: String,
    /// The day on which it was found.
    pub noticed: Date,
    /// How many people it concerns.
    pub people: u64,
    /// To how many it could apply.
    pub among: u64,
    /// Of how many of these people the newest files no longer state it.
    pub retracted: u64,
    /// Whether an officer has confirmed a change that counts more people, so that its files may be loaded.
    pub is_confirmed: bool,
}

impl MassChange {
    /// The day by which the kept rows must be deleted: requests are due within a month (UK GDPR article 12(3)).
    #[must_use]
    pub fn deadline(&self) -> Option<Date> {
        self.kind.counts_fewer().then(|| self.noticed.saturating_add(1.month()))
    }

    /// What an officer can do about it.
    #[must_use]
    pub fn choices(&self) -> String {
        let command =
            |verb: &str| format!("`quorate exclusions {verb} {} --by NAME --reason TEXT`", self.id);
        let (confirm, reject) = (command("confirm"), command("reject"));
        match self.kind {
            ChangeKind::NewObjections | ChangeKind::WithdrawnConsents => format!(
                "if the files are right, an officer runs {confirm}, and the next purge deletes the rows; if they are \
                 wrong, load the right ones, and an officer runs {reject}"
            ),
            ChangeKind::NewConsents | ChangeKind::EndedObjections | ChangeKind::CrossedAccounts => {
                format!(
                    "if the list is wrong, deliver the right one; if it is right, an officer runs {confirm}, and you load \
                 it again"
                )
            }
            ChangeKind::UnmatchedObjectors => format!(
                "deliver the list with the former ids; or give the objectors' new ids to `quorate subject object`, have \
                 an officer run {confirm}, and load the list again"
            ),
        }
    }
}

impl fmt::Display for MassChange {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { people, among, month, .. } = self;
        let what = match self.kind {
            ChangeKind::NewObjections => "people newly object",
            ChangeKind::WithdrawnConsents => "people who consented no longer do",
            ChangeKind::NewConsents => "people who did not consent now do",
            ChangeKind::EndedObjections => "objectors no longer object",
            ChangeKind::UnmatchedObjectors => {
                "ids of objectors match nobody, while many customers have new ids"
            }
            ChangeKind::CrossedAccounts => {
                "numbers are on another customer's account, which would pass objections on to strangers"
            }
        };
        write!(out, "{people} of {among} {what}, according to files of {month}")?;
        if let Some(deadline) = self.deadline() {
            write!(out, ". Their rows are not counted, and must be deleted by {deadline}")?;
        }
        if self.retracted > 0 {
            write!(out, ". Newer files no longer say so of {}", self.retracted)?;
        }
        Ok(())
    }
}

/// A mass change with the people whom it restricts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PendingChange {
    /// What an officer sees.
    pub change: MassChange,
    /// Whom it restricts; nobody, if it counts more people.
    pub restrictions: Restrictions,
    /// When the files that first stated it were written, in microseconds since 1970.
    pub first_written: i64,
    /// What the newest list of objections still states of it.
    pub on_list: Stated,
    /// What the newest customer files still state of it.
    pub in_column: Stated,
}

/// The names, lasting or of a month, for which one kind of file states a change.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Stated {
    /// The names.
    pub names: BTreeSet<u128>,
    /// When the newest such file was written, in microseconds since 1970.
    pub written: i64,
}

impl PendingChange {
    /// A change that restricts nobody yet.
    #[must_use]
    pub fn new(change: MassChange) -> Self {
        Self {
            change,
            restrictions: Restrictions::default(),
            first_written: 0,
            on_list: Stated::default(),
            in_column: Stated::default(),
        }
    }

    /// Whether the newest files state the change for a name.
    #[must_use]
    pub fn is_stated(&self, name: &u128) -> bool {
        self.on_list.names.contains(name) || self.in_column.names.contains(name)
    }
}

/// What an officer says of a mass change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// Its files were right.
    Confirm,
    /// They were wrong.
    Reject,
}

impl Vault {
    /// The mass changes on which no officer has decided.
    #[doc(hidden)]
    pub fn mass_changes(&self) -> impl Iterator<Item = &MassChange> {
        self.manifest.exclusions.mass_changes.iter().filter(|change| !change.is_confirmed)
    }

    /// Keeps a scheduled release from spending its budget on the few people whom a faulty file may have left.
    ///
    /// # Errors
    /// `P14` while a mass change that withholds rows which the release reads waits for an officer.
    #[doc(hidden)]
    pub fn check_mass_changes(&self, period: Period, view: View) -> Result<()> {
        let by_consent = self.by_consent(period);
        let reads_consented_rows = by_consent.events || by_consent.web && view.is_of_web();
        let withholds = |change: &&MassChange| {
            change.kind == ChangeKind::NewObjections
                || change.kind == ChangeKind::WithdrawnConsents && reads_consented_rows
        };
        let Some(change) = self.mass_changes().find(withholds) else { return Ok(()) };
        let what =
            format!("scheduled releases wait for a decision on the mass change {}", change.id);
        Err(Error::policy(Code::P14, what).remedy(change.choices()))
    }
}
