//! From a statement to its rows. If the client stops waiting, the paid part continues and the free part ends.

use std::sync::Arc;
use std::time::Instant;

use arrow::array::RecordBatch;
use arrow::datatypes::SchemaRef;
use error::{Kind, Result};
use privacy::Budget;
use query::{Answer, Notices, Paid, Paying, Text};

use super::{Asker, Checked, Service, stopped};
use crate::limits::{Held, Turn};
use crate::workers::Task;

/// The rows of a statement, and their notices.
pub struct StatementResult {
    /// Its columns.
    pub schema: SchemaRef,
    /// Its rows.
    pub rows: Vec<RecordBatch>,
    /// Notices about its cost and its suppressed groups.
    pub notices: Vec<String>,
    /// Whether anything was charged for it now.
    pub charged: bool,
    /// The memory of its rows, reserved until they are read.
    pub held: Held,
}

impl Service {
    /// Answers a statement other than a catalog query, in its turn. A fresh answer, or a failure, is delayed to a tick.
    pub(super) async fn answer(
        &'static self,
        asker: Asker,
        period: Option<publication::Period>,
        text: Text,
        turn: Turn,
    ) -> Result<StatementResult> {
        let begun = Instant::now();
        let Checked { asker, findings } = self.plan(asker, period, text).await?;
        // A client that leaves before the count begins has asked nothing.
        if let Err(cause) = self.rehearsed(&asker, &findings).await {
            if cause.kind() == Kind::Fault {
                self.paced(begun).await;
            }
            return Err(cause);
        }
        let confined = findings.partner.places.is_some();
        let user = asker.user.name.to_string();
        let turn = Arc::new(turn);
        let kept = Arc::clone(&turn);
        // The task continues if nobody waits for it, and releases its turn at a tick: a user who cancels can neither
        // exceed the limit on turns nor see when a count ended.
        let paying = tokio::spawn(async move {
            let (at_ticks, paid) = self.pay(asker, findings).await;
            if at_ticks {
                tokio::spawn(async move {
                    self.paced(begun).await;
                    drop(kept);
                });
            }
            (at_ticks, paid)
        });
        let (at_ticks, paid) = paying.await.map_err(|_| stopped())?;
        let told = match paid {
            Ok((paying, notices)) => self.computed(&user, paying, notices, confined).await,
            Err(cause) => Err(cause),
        };
        if at_ticks {
            self.paced(begun).await;
        }
        drop(turn);
        told
    }

    /// The rows of a statement whose questions are paid for.
    async fn computed(
        &'static self,
        user: &str,
        paying: Paying,
        notices: Notices,
        confined: bool,
    ) -> Result<StatementResult> {
        let (schema, rows, held, paid) = match paying {
            Paying::Told(Answer { schema, rows, paid }) => {
                let (rows, held) = self.limits.hold(user, rows)?;
                (schema, rows, held, paid)
            }
            Paying::Left(work, paid) => {
                let computed = self.rows(user, &Task::Compute(work)).await;
                let (schema, rows, held) = computed.map_err(|it| Paid::told_with(it, &paid))?;
                (schema, rows, held, paid)
            }
        };
        let notices = notices.lines(&paid, |all| notice(all, confined));
        let charged = paid.iter().any(|it| it.charged != Budget::ZERO);
        Ok(StatementResult { schema, rows, notices, charged, held })
    }

    /// The rows that a worker computes for a user, and their memory.
    pub(super) async fn rows(
        &'static self,
        user: &str,
        task: &Task,
    ) -> Result<(SchemaRef, Vec<RecordBatch>, Held)> {
        let (mut rows, mut held) = self.limits.hold(user, Vec::new())?;
        let mut take = |batch| {
            let (more, memory) = self.limits.hold(user, vec![batch])?;
            rows.extend(more);
            held.join(memory);
            Ok(())
        };
        let turn = self.limits.worker(user).await;
        let said = self.workers.ask(turn, task, &mut take).await?;
        Ok((said.columns.ok_or_else(stopped)?, rows, held))
    }
}

/// The notices for an answer: its cost, and its suppressed groups, which reveal something about all places.
fn notice(paid: &Paid, confined: bool) -> String {
    let cost = match paid.charged {
        Budget::ZERO => {
            let known = if paid.is_of_release() { "released" } else { "answered before" };
            format!("{known}, nothing was charged (measured on {})", paid.measured_on)
        }
        charged => format!("charged rho {}, delta {}", charged.rho, charged.delta),
    };
    if confined {
        return format!("{}: {cost}", paid.id);
    }
    let hidden = paid.asked.saturating_sub(paid.shown);
    format!("{}: {cost}; {hidden} of {} groups are not published", paid.id, paid.asked)
}
