//! Answers a request for estimates, within the limits of a statement that reads released tables.

use error::Result;
use query::{Database, Estimated};
use tracing::field::Empty;

use super::{Asker, Service, Told, rows, unwritten};
use crate::limits::Held;

/// A text that keeps its share of the user's memory until it is sent.
pub struct HeldText {
    text: Vec<u8>,
    _held: Held,
}

impl AsRef<[u8]> for HeldText {
    fn as_ref(&self) -> &[u8] {
        &self.text
    }
}

impl Service {
    /// The estimates of a request as JSON, with their `notices`.
    pub(crate) async fn estimate_json(
        &'static self,
        asker: &Asker,
        fields: Vec<(String, String)>,
    ) -> Result<HeldText> {
        let user = asker.user.name.to_string();
        let write = move |Estimated { mut json, notices, .. }| {
            json["notices"] = serde_json::Value::from(notices);
            let text = serde_json::to_vec(&json).map_err(unwritten)?;
            Ok(HeldText { _held: self.limits.keep(&user, text.len())?, text })
        };
        self.estimate(asker, fields, write).await
    }

    /// The same as rows.
    pub(crate) async fn estimate_rows(
        &'static self,
        asker: &Asker,
        fields: Vec<(String, String)>,
    ) -> Result<rows::Answer> {
        let (user, reader) = (asker.user.name.to_string(), self.reader(asker));
        let hold = move |Estimated { rows, notices, .. }| {
            let schema = rows.schema();
            let (rows, held) = self.limits.hold(&user, vec![rows])?;
            Ok(Told { schema, rows, notices, charged: false, held })
        };
        Ok(rows::Answer::new(self.estimate(asker, fields, hold).await?, reader))
    }

    async fn estimate<T: Send + 'static>(
        &'static self,
        asker: &Asker,
        fields: Vec<(String, String)>,
        finish: impl FnOnce(Estimated) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let span = tracing::info_span!("statement", outcome = Empty, code = Empty);
        let estimated = async {
            let turn = self.limits.turn(asker.user.name.as_str()).await;
            let partner = self.partner(&self.still(asker)?)?;
            let estimating = self.in_session(Database::Released, partner, move |session| {
                // A client that leaves does not stop the thread, so its turn ends only with the work.
                let _turn = turn;
                finish(session.estimate(&fields)?)
            });
            estimating.await
        };
        let estimated = estimated.await;
        self.metrics.asked(estimated.as_ref().map(|_| false), &span);
        estimated
    }
}
