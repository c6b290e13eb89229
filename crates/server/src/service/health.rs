//! Monitoring for the operator: readiness, status and metrics.

use std::time::Instant;

use engine::run::{Partner, Program, Run, of_access};
use engine::status::Status;
use error::Result;
use planning::policy::Policy;
use query::Database;
use vault::Vault;
use vault::instance::Instance;

use super::{CATALOG_AGE, Service, stopped};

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

    /// The state of the instance, for the operator's staff alone.
    ///
    /// It follows the settings and the policy as they are written now, like the next `quorate run`.
    ///
    /// # Errors
    /// What is wrong with the settings or the policy; as [`Status::read`].
    pub async fn status(&'static self) -> Result<Status> {
        let read = tokio::task::spawn_blocking(|| {
            let own = self.run;
            let mut instance = own.instance.clone();
            instance.config.run = Instance::open(&instance.root)?.config.run;
            let policy = Policy::read(&instance)?;
            let program = Program { name: own.program, digest: own.code_hash };
            Status::read(&Run { clock: own.clock, ..Run::new(&instance, &policy, program)? })
        });
        read.await.map_err(|_| stopped())?
    }

    /// The operator's metrics, as OpenMetrics text; a state that cannot be read is a metric too.
    pub async fn watched(&'static self) -> String {
        let status = self.status().await.inspect_err(|cause| {
            tracing::error!(code = cause.code().as_str(), "the status cannot be read");
        });
        if let Ok(vault) = Vault::open(self.run.instance) {
            self.metrics.objections_known.set(vault.objections_known());
        }
        self.metrics.kept.set(self.limits.kept());
        self.metrics.answering.set(self.limits.answering());
        self.metrics.queued.set(self.limits.queued());
        let endings = engine::status::endings(self.run);
        self.metrics.text_with_endings(
            status.as_ref().ok().filter(|_| endings.is_ok()),
            endings.as_deref().unwrap_or_default(),
        )
    }
}
