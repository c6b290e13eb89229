//! Monitoring for the operator: readiness and metrics.

use std::time::Instant;

use engine::Result;
use engine::run::{Partner, of_access};
use engine::vault::Vault;
use query::Database;

use super::{CATALOG_AGE, Service};

impl Service {
    /// Whether all inputs of answers are available (vault, ledger, releases, answers, accounts), and the audit log is
    /// writable.
    ///
    /// # Errors
    /// A fault that names what is unavailable.
    pub async fn ready(&'static self) -> Result<()> {
        // Anybody may call this, so the check is cached as long as a catalog is.
        let mut seen = self.ready.lock().await;
        if seen.is_none_or(|it| it.elapsed() > CATALOG_AGE) {
            self.in_session(Database::Released, Partner::nobody(), |_| {
                self.run.ready()?;
                self.accounts.users().and_then(|_| self.accounts.trail().flush()).map_err(of_access)
            })
            .await?;
            *seen = Some(Instant::now());
        }
        Ok(())
    }

    /// The operator's metrics, as OpenMetrics text.
    ///
    /// # Errors
    /// `F10` when the vault is damaged.
    pub fn watched(&self) -> Result<String> {
        let vault = Vault::open(self.run.instance)?;
        self.metrics.objections_known.set(vault.objections_known());
        self.metrics.kept.set(self.limits.kept());
        self.metrics.answering.set(self.limits.answering());
        Ok(self.metrics.text())
    }
}
