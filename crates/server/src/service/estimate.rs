//! Answers a request for estimates, within the limits of a statement that reads released tables.

use error::Result;
use query::{Database, Estimated, QuerySession};
use tracing::field::Empty;

use super::{Asker, Service, StatementResult, rows, unwritten};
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
        let write = move |session: &QuerySession<'_>| {
            let Estimated { mut json, notices, .. } = session.estimate(&fields)?;
            json["notices"] = serde_json::Value::from(notices);
            self.held_text(&user, &json)
        };
        self.estimate(asker, write).await
    }

    /// Places with their estimates, as GeoJSON.
    pub(crate) async fn map(
        &'static self,
        asker: &Asker,
        fields: Vec<(String, String)>,
    ) -> Result<HeldText> {
        let user = asker.user.name.to_string();
        self.estimate(asker, move |session| self.held_text(&user, &session.map(&fields)?)).await
    }

    fn held_text(&self, user: &str, json: &serde_json::Value) -> Result<HeldText> {
        let text = serde_json::to_vec(json).map_err(unwritten)?;
        Ok(HeldText { _held: self.limits.keep(user, text.len())?, text })
    }

    /// The estimates of a request as rows.
    pub(crate) async fn estimate_rows(
        &'static self,
        asker: &Asker,
        fields: Vec<(String, String)>,
    ) -> Result<rows::Answer> {
        let (user, reader) = (asker.user.name.to_string(), self.reader(asker));
        let hold = move |session: &QuerySession<'_>| {
            let Estimated { rows, notices, .. } = session.estimate(&fields)?;
            let schema = rows.schema();
            let (rows, held) = self.limits.hold(&user, vec![rows])?;
            Ok(StatementResult { schema, rows, notices, charged: false, held })
        };
        Ok(rows::Answer::new(self.estimate(asker, hold).await?, reader))
    }

    async fn estimate<T: Send + 'static>(
        &'static self,
        asker: &Asker,
        work: impl FnOnce(&QuerySession<'_>) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let span = tracing::info_span!("statement", outcome = Empty, code = Empty);
        let estimated = async {
            let turn = self.limits.turn(asker.user.name.as_str()).await;
            let partner = self.partner(&self.still(asker)?)?;
            let estimating = self.in_session(Database::Released, partner, move |session| {
                // A client that leaves does not stop the thread, so its turn ends only with the work.
                let _turn = turn;
                work(&session)
            });
            estimating.await
        };
        let estimated = estimated.await;
        self.metrics.asked(estimated.as_ref().map(|_| false), &span);
        estimated
    }
}
