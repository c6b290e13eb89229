//! How much of the network was out of service at the place and time of a cell, so that a failed mast does not look
//! like an empty street.
//!
//! It follows from the operator's list of outages and its masts, never from people, so hidden cells have it too.

use std::collections::BTreeMap;

use crate::language::word::Word;

/// The column of [`Outages`].
pub const OUTAGE: &str = "outage";

/// The lost share of radio cells' hours by the labels of a cell, in thousandths; only of cells that an outage touches.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outages(pub BTreeMap<Box<[Word]>, u16>);

impl Outages {
    /// Notes a share from 0 to 1, rounded up so that the shortest outage leaves a mark.
    pub fn note(&mut self, labels: &[Word], share: f64) {
        #[expect(
            clippy::as_conversions,
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "1 to 1000"
        )]
        let thousandths = (1_000.0 * share - 1e-6).ceil().clamp(1.0, 1_000.0) as u16;
        if share > 0.0 {
            self.0.insert(labels.into(), thousandths);
        }
    }
}
