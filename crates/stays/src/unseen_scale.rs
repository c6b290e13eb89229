//! How far the weights for unseen stays are right.

use serde::{Deserialize, Serialize};

/// For each measure, the share of what the weights add that is counted.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct UnseenScale {
    /// Of stays, and of the visitors of a day.
    pub visits: f32,
    /// Of the visitors at an hour.
    pub hours: f32,
    /// Of the different visitors of several days.
    pub visitors: f32,
    /// Of trips.
    pub trips: f32,
    /// Of commuters.
    pub commuters: f32,
}
