//! What a pass does with the people of a plan: it counts their cells, or adds them to what the model of stays learns from.

use std::sync::{Arc, LazyLock};

use planning::plan::PrivatePlan;
use publication::{Manifest, View};
use serde::{Deserialize, Serialize};
use stays::Learned;
use stays::learning::Round;

/// What is counted of the people of a plan, and with which model of stays.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Stage {
    /// Public values: the prior, or what was drawn before this count.
    pub(crate) learned: Arc<Learned>,
    /// None for the cells of the plan.
    pub(crate) round: Option<Round>,
}

impl Default for Stage {
    /// The cells, with the prior.
    fn default() -> Self {
        static PRIOR: LazyLock<Arc<Learned>> = LazyLock::new(Arc::default);
        Self { learned: Arc::clone(&PRIOR), round: None }
    }
}

impl Stage {
    /// The first round of learning, which is counted before the charge.
    #[must_use]
    pub fn first_round() -> Self {
        Self { round: Some(Round::Sightings), ..Self::default() }
    }

    /// The cells, with the values that a release was counted with; with the prior if it names none.
    ///
    /// Masts are numbered anew in each month, so what was learned of them holds only in its `period`.
    #[must_use]
    pub fn of_release(manifest: &Manifest, period: &str) -> Self {
        let learned =
            manifest.learned_of_network().and_then(|text| serde_json::from_str(text).ok());
        learned.map_or_else(Self::default, |learned: Learned| {
            let learned = if manifest.period == period { learned } else { learned.without_masts() };
            Self { learned: Arc::new(learned), round: None }
        })
    }

    /// Notes its values in the manifest of a release that was counted with them, unless they are the prior.
    pub fn record_in(&self, manifest: &mut Manifest) {
        if self.learned != Self::default().learned
            && let Ok(text) = serde_json::to_string(&self.learned)
        {
            manifest.record_learned_of_network(text);
        }
    }

    /// Whether it counts for learning.
    #[must_use]
    pub const fn is_of_learning(&self) -> bool {
        self.round.is_some()
    }

    /// Whether the cells of a plan depend on what was learned. Homes and journeys do not.
    #[must_use]
    pub fn matters_to(plan: &PrivatePlan) -> bool {
        plan.passes().iter().any(|pass| Self::matters_to_view(pass.view))
    }

    pub(super) fn matters_to_view(view: View) -> bool {
        view.is_of_stays() && !view.is_of_journeys() && view != View::Migration
    }
}
