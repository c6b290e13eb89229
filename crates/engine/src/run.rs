//! Runs the release of a product, or the answer of a question: plan → check → count → charge → draw → write → publish.
//!
//! A release that exists already for the same plan is returned as it is, at no cost. Nothing is
//! charged before space for its result is reserved and the count is done; nothing is drawn before the
//! charge is durable. Only a plan with coarse totals or a calibration is counted again, after its charge.

mod history;

mod stored;

mod preparation;

mod execution;

mod budget;

mod passes;

mod requests;

pub mod upgrade;

#[cfg(test)]
mod concurrency_tests;
#[cfg(test)]
mod crash;
#[cfg(test)]
mod fixture;
#[cfg(test)]
mod weights_tests;

pub use crate::governance::acknowledged::Acknowledged;
pub use crate::governance::agreements::{Checked, Recipient, agreements};
pub use crate::governance::approval::{Approved, Proposal};
pub use crate::governance::effect::{ChangedLimit, PolicyEffect};
#[doc(hidden)]
pub use crate::governance::event_brief::{
    BriefFigures, BriefRequest, BriefStage, EventBrief, PublicBrief, public_briefs,
};
pub use crate::governance::freeze::{Frozen, check_open, freeze, record_freezes};
pub use crate::governance::held::{Compared, Review};
pub use crate::governance::inbox::Inbox;
pub use crate::governance::life::{Life, Stage, Taken, all_lives, lives, own_lives};
#[doc(hidden)]
pub use crate::governance::loss::restore_rights;
pub use crate::governance::loss::{give_up, go_on, lost};
pub use crate::governance::officers::{Nominee, Roster, Seat};
pub use crate::governance::own_releases::{OWN_PRODUCT, own_releases, releases_of_partners};
#[doc(hidden)]
pub use crate::governance::recipients::{Addressee, all_notices};
pub use crate::governance::recipients::{Notice, notices};
pub use crate::governance::register::{RegisterReader, keep_witnessed, write_proofs};
pub use crate::governance::rights::hold_ledger;
#[doc(hidden)]
pub use crate::governance::rights::{RestoredRights, record_rights, restored_rights};
pub use crate::governance::rules::PolicyDifference;
pub use access::Use;
pub(crate) use budget::allocation::absence_in;
pub use budget::allocation::{MonthPrices, absence, priced};
pub use budget::calendar::{DueProducts, due_products};
pub use budget::left::left_for_products;
pub(crate) use budget::owed;
pub use clock::check_not_behind;
pub use execution::executor::Cost;
pub(crate) use history::allocation_basis::public_customers;
pub(crate) use history::clock;
pub use history::earlier::Earlier;
pub(crate) use history::instalments;
#[doc(hidden)]
pub use history::pool_basis::pool_basis;
pub(crate) use history::published;
pub use instalments::Series;
pub(crate) use owed::{charges_in_span, kept_until};
pub use passes::compare::{Comparison, compare, compare_all};
pub use passes::counting::Batch;
pub use planning::measured_zones::measurement_of;
pub use planning::partner::{Months, Partner, Places};
pub use planning::party::{Party, Who, of_access};
pub use preparation::ready::Seen;
pub use requests::product::{check_grounded, check_series, stands};
#[doc(hidden)]
pub use requests::round::RoundRelease;
pub use requests::standing::Standing;
pub use stored::answers::Answers;
pub use stored::extension::Due;
pub use vault::books::{books, ledger_error, read_ledger, verify_ledger};

use std::sync::Arc;
use std::time::Instant;

use jiff::civil::Date;
use ledger::{History, Reader};
use privacy::Budget;
use publication::Publication;

use error::Result;
use planning::policy::Policy;
use vault::Vault;
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;
use vault::lock::Reading;

/// The program that runs a release.
#[derive(Clone, Copy, Debug)]
pub struct Program<'run> {
    /// Its name and version, for pages.
    pub name: &'run str,
    /// The digest of its code, for manifests and the ledger.
    pub digest: &'run str,
}

/// What to run a release with.
pub struct Run<'run> {
    /// The data folder.
    pub instance: &'run Instance,
    /// What is allowed.
    pub policy: &'run Policy,
    /// Digest of the program.
    pub code_hash: &'run str,
    /// Program and version, for pages.
    pub program: &'run str,
    /// Provides the time of the charge.
    pub clock: &'run dyn Clock,
    /// Called when another command holds the ledger and this one waits for it.
    pub waiting: &'run (dyn Fn() + Sync),
    /// Called with the start time after a step whose duration depends on the data; returns when its end may be
    /// observed.
    pub pace: &'run (dyn Fn(Instant) + Sync),
    /// Reads the ledger.
    pub books: Reader,
    /// What [`Self::ready`] has verified.
    pub seen: Seen,
    /// The facts of answers that were read.
    pub known: Answers,
    /// Whether a product may cover fewer days of its month than the policy asks for, and a series draw unsettled days.
    pub partial: bool,
}

/// A release that can be read.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The release.
    pub publication: Publication,
    /// What was charged now; none when it existed before.
    pub charged: Option<Budget>,
    /// Why it has no population figures; reported only if the release is new.
    pub unweighted: Option<String>,
    /// Whether it waits for an officer: its values are then for those who approved it alone.
    pub held: bool,
}

impl Outcome {
    /// A release that existed before.
    pub(crate) const fn stored(publication: Publication) -> Self {
        Self { publication, charged: None, unweighted: None, held: false }
    }

    /// Whether it existed before: nothing was charged then.
    #[must_use]
    pub const fn existed(&self) -> bool {
        self.charged.is_none()
    }
}

impl<'run> Run<'run> {
    /// A run of `program` that waits for others silently and shows counts at once.
    ///
    /// # Errors
    /// A fault when the key that signs the ledger cannot be read.
    pub fn new(
        instance: &'run Instance,
        policy: &'run Policy,
        program: Program<'run>,
    ) -> Result<Self> {
        Ok(Self {
            instance,
            policy,
            code_hash: program.digest,
            program: program.name,
            clock: &SystemClock,
            waiting: &|| (),
            pace: &|_| (),
            books: books(instance)?,
            seen: Seen::default(),
            known: Answers::default(),
            partial: false,
        })
    }

    /// The operator's local day.
    pub(crate) fn today(&self) -> Date {
        self.instance.zone().to_datetime(self.clock.now()).date()
    }

    /// The ledger as it is now.
    ///
    /// # Errors
    /// As [`ledger_error`].
    pub fn history(&self) -> Result<Arc<History>> {
        let history = self.books.read().map_err(|cause| ledger_error(&cause))?;
        vault::books::check_there(self.instance, &history)?;
        Ok(history)
    }

    /// The current vault; no file is removed from it until the first returned value is dropped.
    pub(crate) fn vault(&self) -> Result<(Reading, Vault)> {
        let reading = Reading::begin(self.instance)?;
        Ok((reading, Vault::open(self.instance)?))
    }

    /// The present minute, as the ledger records it.
    pub(crate) fn now(&self) -> String {
        vault::books::minute(self.clock).to_string()
    }
}
