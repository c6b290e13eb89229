//! What a pass does with the people of a plan: it counts their cells, or adds them to what the model of stays learns from.

use std::sync::{Arc, LazyLock};

use planning::plan::PrivatePlan;
use publication::facts::Fact;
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
            manifest.facts().learned_of_network().and_then(|text| serde_json::from_str(text).ok());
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
            manifest.record(Fact::LearnedOfNetwork(&text));
            manifest.record(Fact::Blur(self.learned.blur().into()));
        }
    }

    /// Whether it counts for learning.
    #[must_use]
    pub const fn is_of_learning(&self) -> bool {
        self.round.is_some()
    }

    /// Whether the cells of a plan depend on what was learned. Homes do not.
    #[must_use]
    pub fn matters_to(plan: &PrivatePlan) -> bool {
        plan.passes().iter().any(|pass| Self::matters_to_view(pass.view))
    }

    pub(in crate::count) fn matters_to_view(view: View) -> bool {
        view.is_of_stays() && view != View::Migration
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;

    /// Its keys and the lengths of its lists.
    fn shape(value: &Value) -> String {
        match value {
            Value::Array(all) => format!("[{}{}]", all.len(), shape(&all[0])),
            Value::Object(all) => all
                .iter()
                .map(|(key, value)| format!("{key}{}", shape(value)))
                .collect::<Vec<_>>()
                .join(" "),
            _ => String::new(),
        }
    }

    /// Values of another shape could not be read from a manifest, and an answer would be extended with the prior.
    #[test]
    fn the_learned_values_keep_their_shape_within_a_version_of_the_method() {
        let found = shape(&serde_json::to_value(Learned::default()).unwrap());
        let mut keys: Vec<&str> =
            found.split_whitespace().filter(|key| key.contains('[')).collect();
        keys.sort_unstable();
        let lists = "inertia[3] lengths[12[14]] outings_by_hour[24] overlap[14] phone_use[14] use_by_hour[24]";
        let (method, all_keys) =
            (publication::Inference::METHOD.get(), found.split_whitespace().count());
        assert_eq!((method, all_keys, keys.join(" ").as_str()), (5, 16, lists), "raise the method");
    }
}
