//! Releases that the operator does without: `run/acknowledged/PRODUCT-MONTH.json`.
//!
//! Nothing is charged, published or refunded, so the ledger has no entry. An acknowledgement is about the release as it
//! was then, and ends with the next charge or instalment for its product and month.

use std::fs;
use std::path::PathBuf;

use error::Code;
use ledger::{ChargeId, History};
use publication::Period;
use serde::{Deserialize, Serialize};

use super::{reason, rules};
use crate::run::Run;
use crate::run::owed::charges_in_span;
use error::{Error, Result, io_error};
use planning::policy::ProductPolicy;
use support::replace_file;
use vault::instance::private_folder;

/// The decision to do without a release.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Acknowledged {
    /// The product.
    pub product: String,
    /// The month, `2026-10`.
    pub period: String,
    /// The newest charge for them at that time.
    pub charge: Option<ChargeId>,
    /// When, to the minute.
    pub at: String,
    /// Who, by an id that names nobody.
    pub by: String,
    /// Why.
    pub reason: String,
}

impl Run<'_> {
    /// Records the decision; the caller has checked that the release is open.
    pub(crate) fn do_without(
        &self,
        product: &str,
        period: Period,
        reason: &str,
    ) -> Result<Acknowledged> {
        let (own, reason) = (self.policy.product(product)?, reason::checked(reason)?.to_owned());
        let ledger = self.open_ledger()?;
        let decision = Acknowledged {
            product: product.to_owned(),
            period: period.to_string(),
            charge: newest_charge(ledger.history(), own, period),
            at: self.now(),
            by: rules::operator(),
            reason,
        };
        let text = serde_json::to_string_pretty(&decision)
            .map_err(|cause| Error::fault_from(Code::F20, cause))?;
        private_folder(&self.acknowledgements())?;
        let path = self.acknowledgement(product, period);
        replace_file(&path, text)
            .map(|()| decision)
            .map_err(|cause| io_error("write", &path, &cause))
    }

    /// Whether the operator does without a release. A file that cannot be read says so, since that spends nothing.
    pub(crate) fn is_acknowledged(
        &self,
        history: &History,
        own: &ProductPolicy,
        period: Period,
    ) -> bool {
        let path = self.acknowledgement(own.product.name, period);
        let read = || serde_json::from_slice::<Acknowledged>(&fs::read(&path).ok()?).ok();
        path.exists() && read().is_none_or(|it| it.charge == newest_charge(history, own, period))
    }

    pub(crate) fn acknowledgement(&self, product: &str, period: Period) -> PathBuf {
        self.acknowledgements().join(format!("{product}-{period}.json"))
    }

    fn acknowledgements(&self) -> PathBuf {
        self.instance.root.join("run/acknowledged")
    }
}

fn newest_charge(history: &History, own: &ProductPolicy, period: Period) -> Option<ChargeId> {
    charges_in_span(history, own, period).pop().map(|it| it.charge.id)
}
