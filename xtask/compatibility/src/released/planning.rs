//! The released interface of `planning`. Generated; never edit it.

use crate::{any, typed};

use planning::plan as _;

use planning::plan::BiasAtMost as _;
const _: () = {
    const fn calls(a0: planning::plan::BiasAtMost) -> planning::plan::BiasAtMost {
        <planning::plan::BiasAtMost>::spent(a0)
    }
};
const _: () = {
    const fn calls(a0: planning::plan::BiasAtMost) -> bool {
        <planning::plan::BiasAtMost>::is_spent(a0)
    }
};
const _: () = {
    fn calls(a0: planning::plan::BiasAtMost) -> f64 {
        <planning::plan::BiasAtMost>::share(a0)
    }
};
const _: () = {
    fn implements(
        it: planning::plan::BiasAtMost,
    ) -> impl Clone
    + Copy
    + Default
    + Eq
    + PartialEq
    + Send
    + Sync
    + serde::Serialize
    + std::convert::TryFrom<f64, Error = &'static str>
    + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: planning::plan::BiasAtMost) -> impl serde::de::Deserialize<'de> {
        it
    }
};
const _: () = {
    fn implements(it: f64) -> impl From<planning::plan::BiasAtMost> {
        it
    }
};

use planning::plan::CoarseTotals as _;
const _: () = {
    fn fields(it: &planning::plan::CoarseTotals) {
        let _: &[Vec<u64>] = typed(&it.places);
        let _: &[Vec<u64>] = typed(&it.times);
    }
};
const _: () = {
    fn literal() -> planning::plan::CoarseTotals {
        planning::plan::CoarseTotals { places: any(), times: any() }
    }
};
const _: () = {
    fn implements(it: planning::plan::CoarseTotals) -> impl Send + Sync {
        it
    }
};

use planning::plan::DRAWS as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&planning::plan::DRAWS);
    }
};

use planning::plan::Draws as _;
const _: () = {
    fn fields(it: &planning::plan::Draws) {
        let _: &[std::collections::BTreeMap<u64, Vec<privacy::consistency::Measured>>] =
            typed(&it.0);
    }
};
const _: () = {
    fn literal() -> planning::plan::Draws {
        planning::plan::Draws(any())
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Draws) -> error::Result<Vec<u8>> {
        <planning::plan::Draws>::to_csv(a0)
    }
};
const _: () = {
    fn calls(a0: &[u8], a1: privacy::Floor) -> error::Result<planning::plan::Draws> {
        <planning::plan::Draws>::from_csv(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: planning::plan::Draws,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::plan::Family as _;
const _: () = {
    fn fields(it: &planning::plan::Family) {
        let _: &[Vec<publication::model::Dimension>] = typed(&it.rows);
        let _: &[privacy::CellLimit] = typed(&it.limit);
        let _: &[Option<planning::plan::Quality>] = typed(&it.quality);
        let _: &[Vec<planning::plan::Marginal>] = typed(&it.marginals);
        let _: &[Vec<planning::plan::Remainder>] = typed(&it.remainders);
    }
};
const _: () = {
    fn literal() -> planning::plan::Family {
        planning::plan::Family {
            rows: any(),
            limit: any(),
            quality: any(),
            marginals: any(),
            remainders: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family) -> Vec<planning::plan::Refinement> {
        <planning::plan::Family>::refinements(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family, a1: &planning::plan::Marginal) -> bool {
        <planning::plan::Family>::is_non_nested(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family, a1: &planning::plan::Marginal) -> bool {
        <planning::plan::Family>::is_twin(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family) -> Option<publication::Measure> {
        <planning::plan::Family>::service(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family) -> Vec<publication::model::Dimension> {
        <planning::plan::Family>::bands(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family) -> Vec<publication::model::Dimension> {
        <planning::plan::Family>::finest(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family) -> usize {
        <planning::plan::Family>::classes(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family) -> privacy::CellLimit {
        <planning::plan::Family>::limit_of_clip(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family, a1: privacy::CellLimit) -> planning::plan::Family {
        <planning::plan::Family>::clipped_at(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family) -> Option<f64> {
        <planning::plan::Family>::bias_spent(a0)
    }
};
const _: () = {
    fn calls<'own>(
        a0: &planning::plan::Family,
        a1: &'own planning::plan::Marginal,
    ) -> Option<&'own planning::plan::Weights> {
        <planning::plan::Family>::weights_of_sums(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family) -> planning::plan::Family {
        <planning::plan::Family>::unweighed(a0)
    }
};
const _: () = {
    const fn calls(a0: &planning::plan::Family, a1: &planning::plan::Marginal) -> bool {
        <planning::plan::Family>::is_on_rows(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::Family,
        a1: &planning::plan::Marginal,
        a2: &planning::plan::Marginal,
    ) -> bool {
        <planning::plan::Family>::contains(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family, a1: &[bool]) -> planning::plan::Family {
        <planning::plan::Family>::only(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family) -> Option<privacy::Budget> {
        <planning::plan::Family>::cost(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family) -> impl Iterator<Item = privacy::Budget> {
        <planning::plan::Family>::parts(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family) -> Option<privacy::Budget> {
        <planning::plan::Family>::coarse_totals(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family, a1: &planning::plan::Remainder) -> privacy::CellLimit {
        <planning::plan::Family>::cells_of_remainder(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Family, a1: publication::Period) -> Option<privacy::CellLimit> {
        <planning::plan::Family>::cells_of_series(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::Family,
        a1: publication::Period,
        a2: &publication::dimension::dayparts::Dayparts,
    ) -> Option<privacy::CellLimit> {
        <planning::plan::Family>::cells_of_series_in(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: planning::plan::Family,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use planning::plan::ListPairs as _;
const _: () = {
    fn matches(it: &planning::plan::ListPairs) {
        match it {
            planning::plan::ListPairs::All => {}
            planning::plan::ListPairs::Published => {}
        }
    }
};
const _: () = {
    fn implements(
        it: planning::plan::ListPairs,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: planning::plan::ListPairs) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use planning::plan::Marginal as _;
const _: () = {
    fn fields(it: &planning::plan::Marginal) {
        let _: &[String] = typed(&it.name);
        let _: &[bool] = typed(&it.rows);
        let _: &[Vec<publication::model::Dimension>] = typed(&it.by);
        let _: &[Option<planning::plan::Weights>] = typed(&it.weights);
        let _: &[privacy::Rho] = typed(&it.rho);
        let _: &[privacy::Delta] = typed(&it.delta);
        let _: &[Vec<planning::plan::Sum>] = typed(&it.sums);
        let _: &[Option<planning::plan::Quantiles>] = typed(&it.quantiles);
    }
};
const _: () = {
    fn literal() -> planning::plan::Marginal {
        planning::plan::Marginal {
            name: any(),
            rows: any(),
            by: any(),
            weights: any(),
            rho: any(),
            delta: any(),
            sums: any(),
            quantiles: any(),
        }
    }
};
const _: () = {
    const fn calls(a0: &planning::plan::Marginal) -> privacy::Budget {
        <planning::plan::Marginal>::gate_cost(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Marginal) -> Option<privacy::Budget> {
        <planning::plan::Marginal>::cost_of_amounts(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Marginal) -> Option<publication::model::Dimension> {
        <planning::plan::Marginal>::band(a0)
    }
};
const _: () = {
    const fn calls(a0: &planning::plan::Marginal) -> bool {
        <planning::plan::Marginal>::has_amounts(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Marginal, a1: &planning::plan::Marginal) -> bool {
        <planning::plan::Marginal>::covers(a0, a1)
    }
};
const _: () = {
    const fn calls(
        a0: &planning::plan::Marginal,
        a1: &planning::plan::Family,
    ) -> privacy::CellLimit {
        <planning::plan::Marginal>::contribution_bound(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Marginal, a1: &planning::plan::Family) -> privacy::CellLimit {
        <planning::plan::Marginal>::cells_of_norm(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: planning::plan::Marginal,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use planning::plan::Mechanism as _;
const _: () = {
    fn literal() -> planning::plan::Mechanism {
        planning::plan::Mechanism::Whole(any())
    }
};
const _: () = {
    fn literal() -> planning::plan::Mechanism {
        planning::plan::Mechanism::Clipped(any())
    }
};
const _: () = {
    fn matches(it: &planning::plan::Mechanism) {
        match it {
            planning::plan::Mechanism::Whole { 0: a0, .. } => {
                let _: &[privacy::Quorum] = typed(a0);
            }
            planning::plan::Mechanism::Clipped { 0: a0, .. } => {
                let _: &[_] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn calls(
        a0: privacy::Floor,
        a1: privacy::CellLimit,
        a2: privacy::Budget,
        a3: Option<&planning::plan::Weights>,
    ) -> Result<planning::plan::Mechanism, privacy::MechanismError> {
        <planning::plan::Mechanism>::new(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Mechanism) -> bool {
        <planning::plan::Mechanism>::awaits_weights(a0)
    }
};
const _: () = {
    const fn calls(a0: &planning::plan::Mechanism) -> bool {
        <planning::plan::Mechanism>::is_clipped(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Mechanism, a1: u64) -> privacy::consistency::Gate {
        <planning::plan::Mechanism>::gate(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Mechanism) -> privacy::consistency::Gate {
        <planning::plan::Mechanism>::ordinary(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Mechanism) -> privacy::consistency::Gate {
        <planning::plan::Mechanism>::widest(a0)
    }
};
const _: () = {
    const fn calls(a0: &planning::plan::Mechanism) -> privacy::CellLimit {
        <planning::plan::Mechanism>::limit(a0)
    }
};
const _: () = {
    const fn calls(a0: &planning::plan::Mechanism) -> privacy::Floor {
        <planning::plan::Mechanism>::floor(a0)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::Mechanism,
        a1: u64,
        a2: privacy::ClippedCount,
        a3: &mut dyn privacy::Entropy,
    ) -> Result<Option<planning::plan::Opened>, privacy::EntropyFailed> {
        <planning::plan::Mechanism>::release(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Mechanism, a1: u64) -> privacy::CellWeight {
        <planning::plan::Mechanism>::weight(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &planning::plan::Mechanism) -> u64 {
        <planning::plan::Mechanism>::cut(a0)
    }
};
const _: () = {
    fn implements(it: planning::plan::Mechanism) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::plan::Opened as _;
const _: () = {
    fn literal() -> planning::plan::Opened {
        planning::plan::Opened::Whole(any())
    }
};
const _: () = {
    fn literal() -> planning::plan::Opened {
        planning::plan::Opened::Clipped(any())
    }
};
const _: () = {
    fn literal() -> planning::plan::Opened {
        planning::plan::Opened::Before(any())
    }
};
const _: () = {
    fn matches(it: &planning::plan::Opened) {
        match it {
            planning::plan::Opened::Whole { 0: a0, .. } => {
                let _: &[privacy::Shown] = typed(a0);
            }
            planning::plan::Opened::Clipped { 0: a0, .. } => {
                let _: &[privacy::ShownClipped] = typed(a0);
            }
            planning::plan::Opened::Before { 0: a0, .. } => {
                let _: &[privacy::ShownBefore] = typed(a0);
            }
        }
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this planning::plan::Opened) -> &'this dyn privacy::OpenGate {
        <planning::plan::Opened>::gate(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Opened) -> u64 {
        <planning::plan::Opened>::people(a0)
    }
};
const _: () = {
    fn implements(it: planning::plan::Opened) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::plan::PrivatePlan as _;
const _: () = {
    fn fields(it: &planning::plan::PrivatePlan) {
        let _: &[ledger::Subject] = typed(&it.subject);
        let _: &[std::num::NonZeroU32] = typed(&it.edition);
        let _: &[publication::Period] = typed(&it.period);
        let _: &[String] = typed(&it.snapshot);
        let _: &[privacy::Floor] = typed(&it.floor);
        let _: &[planning::plan::Rules] = typed(&it.rules);
        let _: &[publication::View] = typed(&it.view);
        let _: &[Vec<publication::Filter>] = typed(&it.filters);
        let _: &[Option<std::sync::Arc<planning::plan::Selected>>] = typed(&it.selected);
        let _: &[Vec<planning::plan::Family>] = typed(&it.families);
        let _: &[String] = typed(&it.policy_hash);
        let _: &[publication::dimension::Codes] = typed(&it.codes);
        let _: &[Option<std::sync::Arc<publication::Publication>>] = typed(&it.extends);
        let _: &[Option<std::sync::Arc<planning::plan::TopUp>>] = typed(&it.tops_up);
    }
};
const _: () = {
    fn literal() -> planning::plan::PrivatePlan {
        planning::plan::PrivatePlan {
            subject: any(),
            edition: any(),
            period: any(),
            snapshot: any(),
            floor: any(),
            rules: any(),
            view: any(),
            filters: any(),
            selected: any(),
            families: any(),
            policy_hash: any(),
            codes: any(),
            extends: any(),
            tops_up: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> Option<privacy::Rho> {
        <planning::plan::PrivatePlan>::calibration_rho(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> planning::plan::PrivatePlan {
        <planning::plan::PrivatePlan>::after_calibration(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> Option<planning::plan::PrivatePlan> {
        <planning::plan::PrivatePlan>::coarse_totals(a0)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::CoarseTotals,
    ) -> planning::plan::PrivatePlan {
        <planning::plan::PrivatePlan>::weighed_by(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: planning::plan::PrivatePlan,
        a1: privacy::Budget,
    ) -> error::Result<planning::plan::PrivatePlan> {
        <planning::plan::PrivatePlan>::priced_at(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Family,
        a2: &planning::plan::Marginal,
    ) -> bool {
        <planning::plan::PrivatePlan>::lists_only_published(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this planning::plan::PrivatePlan) -> &'this publication::Selection {
        <planning::plan::PrivatePlan>::selection(a0)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
    ) -> impl Iterator<Item = publication::model::Dimension> {
        <planning::plan::PrivatePlan>::filtered(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan, a1: &publication::Filter) -> Vec<String> {
        <planning::plan::PrivatePlan>::labels_of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> Vec<planning::plan::PrivatePlan> {
        <planning::plan::PrivatePlan>::passes(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> bool {
        <planning::plan::PrivatePlan>::is_series(a0)
    }
};
const _: () = {
    fn calls<'days>(
        a0: &planning::plan::PrivatePlan,
        a1: &[publication::model::Dimension],
        a2: &'days std::collections::BTreeSet<u8>,
    ) -> impl Fn(u64) -> bool + use<'days> {
        <planning::plan::PrivatePlan>::on_days(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan, a1: &vault::Snapshot) -> Option<privacy::Strata> {
        <planning::plan::PrivatePlan>::strata(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan, a1: publication::model::Dimension) -> bool {
        <planning::plan::PrivatePlan>::names(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this planning::plan::PrivatePlan,
        a1: publication::model::Dimension,
    ) -> impl Iterator<Item = (u16, &'this reference::OwnZone)> {
        <planning::plan::PrivatePlan>::zones(a0, a1)
    }
};
const _: () = {
    fn calls(a0: planning::plan::PrivatePlan) -> planning::plan::PrivatePlan {
        <planning::plan::PrivatePlan>::overlapping(a0)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &std::collections::BTreeSet<String>,
    ) -> error::Result<()> {
        <planning::plan::PrivatePlan>::check_venues(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> error::Result<String> {
        <planning::plan::PrivatePlan>::canonical(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> error::Result<[u8; 32]> {
        <planning::plan::PrivatePlan>::hash(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan, a1: u32) -> planning::plan::PrivatePlan {
        <planning::plan::PrivatePlan>::measured(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> error::Result<privacy::Budget> {
        <planning::plan::PrivatePlan>::cost(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> bool {
        <planning::plan::PrivatePlan>::is_question(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan, a1: publication::Measure) -> bool {
        <planning::plan::PrivatePlan>::sums(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this planning::plan::PrivatePlan,
    ) -> impl Iterator<Item = (&'this planning::plan::Family, &'this planning::plan::Marginal)>
    {
        <planning::plan::PrivatePlan>::marginals(a0)
    }
};
const _: () = {
    fn calls(
        a0: planning::plan::PrivatePlan,
        a1: &[Option<privacy::CellLimit>],
    ) -> planning::plan::PrivatePlan {
        <planning::plan::PrivatePlan>::clipped_at(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Family,
        a2: &planning::plan::Marginal,
    ) -> error::Result<planning::plan::Mechanism> {
        <planning::plan::PrivatePlan>::mechanism(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Family,
        a2: &planning::plan::Marginal,
        a3: (u64, privacy::Rho),
    ) -> error::Result<privacy::ClampedSum> {
        <planning::plan::PrivatePlan>::capped_sum(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Marginal,
        a2: &planning::plan::Sum,
    ) -> error::Result<privacy::ClippedSum> {
        <planning::plan::PrivatePlan>::clipped_sum(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Family,
        a2: &planning::plan::Marginal,
        a3: &planning::plan::Quantiles,
    ) -> error::Result<privacy::BinnedQuantile> {
        <planning::plan::PrivatePlan>::quantile_mechanism(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Quality,
    ) -> error::Result<privacy::Quorum> {
        <planning::plan::PrivatePlan>::quality_gate(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: privacy::CellLimit,
        a2: privacy::Rho,
    ) -> error::Result<privacy::Proportion> {
        <planning::plan::PrivatePlan>::share(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Family,
        a2: privacy::Rho,
    ) -> error::Result<privacy::CellsPerPerson> {
        <planning::plan::PrivatePlan>::cells_of_people(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> error::Result<()> {
        <planning::plan::PrivatePlan>::check(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan, a1: &[bool]) -> planning::plan::PrivatePlan {
        <planning::plan::PrivatePlan>::only(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this planning::plan::PrivatePlan,
    ) -> impl Iterator<Item = (&'this planning::plan::Family, &'this planning::plan::Remainder)>
    {
        <planning::plan::PrivatePlan>::remainders(a0)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Family,
        a2: &planning::plan::Remainder,
    ) -> error::Result<planning::plan::Mechanism> {
        <planning::plan::PrivatePlan>::remainder_mechanism(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> std::collections::BTreeMap<String, String> {
        <planning::plan::PrivatePlan>::codes_hash(a0)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::Family,
        a1: &planning::plan::Marginal,
    ) -> Vec<publication::model::Dimension> {
        <planning::plan::PrivatePlan>::dimensions(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Family,
        a2: &planning::plan::Marginal,
        a3: u64,
    ) -> usize {
        <planning::plan::PrivatePlan>::kind_of_day(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Family,
        a2: &planning::plan::Marginal,
    ) -> (u64, u64) {
        <planning::plan::PrivatePlan>::kinds_of_day(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &[publication::model::Dimension],
        a2: publication::model::Dimension,
    ) -> Option<(u64, u64)> {
        <planning::plan::PrivatePlan>::axis(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &[publication::model::Dimension],
        a2: publication::model::Dimension,
        a3: u64,
    ) -> Option<u64> {
        <planning::plan::PrivatePlan>::position(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &[publication::model::Dimension],
        a2: u64,
    ) -> bool {
        <planning::plan::PrivatePlan>::is_of_passers(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Family,
        a2: &planning::plan::Marginal,
    ) -> u64 {
        <planning::plan::PrivatePlan>::cells(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan, a1: &[publication::model::Dimension]) -> u64 {
        <planning::plan::PrivatePlan>::cells_of(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this planning::plan::PrivatePlan,
        a1: &[publication::model::Dimension],
        a2: u64,
    ) -> Vec<&'this str> {
        <planning::plan::PrivatePlan>::labels(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: planning::plan::PrivatePlan) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::plan::QUESTION_CELLS_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&planning::plan::QUESTION_CELLS_MAX);
    }
};

use planning::plan::Quality as _;
const _: () = {
    fn fields(it: &planning::plan::Quality) {
        let _: &[privacy::CellLimit] = typed(&it.cap);
        let _: &[privacy::Rho] = typed(&it.gate_rho);
        let _: &[privacy::Delta] = typed(&it.delta);
        let _: &[Option<privacy::Rho>] = typed(&it.cells_rho);
        let _: &[Option<privacy::Rho>] = typed(&it.coverage_rho);
        let _: &[Option<privacy::Rho>] = typed(&it.frame_rho);
        let _: &[Option<privacy::Rho>] = typed(&it.visibility_rho);
        let _: &[Option<String>] = typed(&it.weighed_by);
        let _: &[planning::plan::BiasAtMost] = typed(&it.bias_at_most);
    }
};
const _: () = {
    fn literal() -> planning::plan::Quality {
        planning::plan::Quality {
            cap: any(),
            gate_rho: any(),
            delta: any(),
            cells_rho: any(),
            coverage_rho: any(),
            frame_rho: any(),
            visibility_rho: any(),
            weighed_by: any(),
            bias_at_most: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Quality) -> Option<privacy::Budget> {
        <planning::plan::Quality>::cost(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Quality) -> impl Iterator<Item = privacy::Rho> {
        <planning::plan::Quality>::shares(a0)
    }
};
const _: () = {
    fn implements(
        it: planning::plan::Quality,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use planning::plan::Quantiles as _;
const _: () = {
    fn fields(it: &planning::plan::Quantiles) {
        let _: &[publication::Measure] = typed(&it.measure);
        let _: &[&'static [u64]] = typed(&it.edges);
        let _: &[privacy::Rho] = typed(&it.rho);
    }
};
const _: () = {
    fn literal() -> planning::plan::Quantiles {
        planning::plan::Quantiles { measure: any(), edges: any(), rho: any() }
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Quantiles, a1: usize) -> u64 {
        <planning::plan::Quantiles>::least(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Quantiles, a1: usize) -> u64 {
        <planning::plan::Quantiles>::greatest(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Quantiles) -> bool {
        <planning::plan::Quantiles>::partition(a0)
    }
};
const _: () = {
    fn implements(
        it: planning::plan::Quantiles,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use planning::plan::Refinement as _;
const _: () = {
    fn fields(it: &planning::plan::Refinement) {
        let _: &[usize] = typed(&it.whole);
        let _: &[usize] = typed(&it.parts);
    }
};
const _: () = {
    fn literal() -> planning::plan::Refinement {
        planning::plan::Refinement { whole: any(), parts: any() }
    }
};
const _: () = {
    fn implements(
        it: planning::plan::Refinement,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use planning::plan::Remainder as _;
const _: () = {
    fn fields(it: &planning::plan::Remainder) {
        let _: &[String] = typed(&it.name);
        let _: &[planning::plan::Refinement] = typed(&it.refinement);
        let _: &[privacy::Rho] = typed(&it.rho);
        let _: &[privacy::Delta] = typed(&it.delta);
    }
};
const _: () = {
    fn literal() -> planning::plan::Remainder {
        planning::plan::Remainder { name: any(), refinement: any(), rho: any(), delta: any() }
    }
};
const _: () = {
    const fn calls(a0: &planning::plan::Remainder) -> privacy::Budget {
        <planning::plan::Remainder>::cost(a0)
    }
};
const _: () = {
    fn implements(
        it: planning::plan::Remainder,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use planning::plan::Rules as _;
const _: () = {
    fn fields(it: &planning::plan::Rules) {
        let _: &[planning::plan::Subtraction] = typed(&it.subtraction);
        let _: &[planning::plan::ListPairs] = typed(&it.list_pairs);
    }
};
const _: () = {
    fn literal() -> planning::plan::Rules {
        planning::plan::Rules { subtraction: any(), list_pairs: any() }
    }
};
const _: () = {
    fn implements(
        it: planning::plan::Rules,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::plan::Selected as _;
const _: () = {
    fn fields(it: &planning::plan::Selected) {
        let _: &[publication::Selection] = typed(&it.selection);
        let _: &[publication::dimension::Codes] = typed(&it.codes);
    }
};
const _: () = {
    fn literal() -> planning::plan::Selected {
        planning::plan::Selected { selection: any(), codes: any() }
    }
};
const _: () = {
    fn implements(it: planning::plan::Selected) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::plan::Subtraction as _;
const _: () = {
    fn matches(it: &planning::plan::Subtraction) {
        match it {
            planning::plan::Subtraction::Range => {}
            planning::plan::Subtraction::RangeOrNoise => {}
        }
    }
};
const _: () = {
    fn implements(
        it: planning::plan::Subtraction,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: planning::plan::Subtraction) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use planning::plan::Sum as _;
const _: () = {
    fn fields(it: &planning::plan::Sum) {
        let _: &[publication::Measure] = typed(&it.measure);
        let _: &[Option<u64>] = typed(&it.cap);
        let _: &[Option<u64>] = typed(&it.most);
        let _: &[privacy::Rho] = typed(&it.rho);
        let _: &[Option<[u32; 2]>] = typed(&it.days);
    }
};
const _: () = {
    fn literal() -> planning::plan::Sum {
        planning::plan::Sum { measure: any(), cap: any(), most: any(), rho: any(), days: any() }
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Sum, a1: usize) -> u64 {
        <planning::plan::Sum>::cap_on(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: planning::plan::Sum,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use planning::plan::TopUp as _;
const _: () = {
    fn fields(it: &planning::plan::TopUp) {
        let _: &[String] = typed(&it.answer);
        let _: &[privacy::Budget] = typed(&it.paid);
        let _: &[u64] = typed(&it.threshold);
        let _: &[planning::plan::Draws] = typed(&it.draws);
    }
};
const _: () = {
    fn literal() -> planning::plan::TopUp {
        planning::plan::TopUp { answer: any(), paid: any(), threshold: any(), draws: any() }
    }
};
const _: () = {
    fn implements(it: planning::plan::TopUp) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::plan::UNIT as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&planning::plan::UNIT);
    }
};

use planning::plan::Untied as _;
const _: () = {
    fn fields(it: &planning::plan::Untied) {
        let _: &[String] = typed(&it.what);
        let _: &[&'static str] = typed(&it.allowed);
    }
};
const _: () = {
    fn literal() -> planning::plan::Untied {
        planning::plan::Untied { what: any(), allowed: any() }
    }
};
const _: () = {
    fn implements(it: planning::plan::Untied) -> impl Send + Sync {
        it
    }
};

use planning::plan::Weights as _;
const _: () = {
    fn fields(it: &planning::plan::Weights) {
        let _: &[privacy::CellLimit] = typed(&it.limit);
        let _: &[std::sync::Arc<[privacy::RelativeWeight]>] = typed(&it.cells);
        let _: &[Option<privacy::Budget>] = typed(&it.coarse_totals);
        let _: &[Option<u32>] = typed(&it.noise_at_least);
    }
};
const _: () = {
    fn literal() -> planning::plan::Weights {
        planning::plan::Weights {
            limit: any(),
            cells: any(),
            coarse_totals: any(),
            noise_at_least: any(),
        }
    }
};
const _: () = {
    fn calls(a0: privacy::CellLimit) -> planning::plan::Weights {
        <planning::plan::Weights>::full(a0)
    }
};
const _: () = {
    fn calls(a0: u64) -> privacy::RelativeWeight {
        <planning::plan::Weights>::of_people(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Weights, a1: u64) -> privacy::RelativeWeight {
        <planning::plan::Weights>::relative(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::plan::Weights, a1: u64) -> privacy::CellWeight {
        <planning::plan::Weights>::of(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: planning::plan::Weights,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use planning::plan::beside_zone as _;
const _: () = {
    fn calls(
        a0: impl Fn(publication::model::Dimension) -> bool,
    ) -> Option<(publication::model::Dimension, publication::model::Dimension)> {
        planning::plan::beside_zone(a0)
    }
};

use planning::plan::calibration as _;

use planning::plan::calibration::part_of as _;
const _: () = {
    fn calls(a0: privacy::Rho) -> privacy::Rho {
        planning::plan::calibration::part_of(a0)
    }
};

use planning::plan::coarse_totals as _;

use planning::plan::coarse_totals::CoarseTotals as _;
const _: () = {
    fn is_same(_: &planning::plan::coarse_totals::CoarseTotals) {
        let _: std::marker::PhantomData<planning::plan::CoarseTotals> =
            std::marker::PhantomData::<planning::plan::coarse_totals::CoarseTotals>;
    }
};

use planning::plan::coarse_totals::ROWS as _;
const _: () = {
    fn reads() {
        let _: &[[publication::model::Dimension; 3]] = typed(&planning::plan::coarse_totals::ROWS);
    }
};

use planning::plan::snapshot_hours as _;
const _: () = {
    fn calls(a0: &[publication::model::Dimension]) -> Vec<u8> {
        planning::plan::snapshot_hours(a0)
    }
};

use planning::plan::snapshot_hours_in as _;
const _: () = {
    fn calls(
        a0: &[publication::model::Dimension],
        a1: &publication::dimension::dayparts::Dayparts,
    ) -> Vec<u8> {
        planning::plan::snapshot_hours_in(a0, a1)
    }
};

use planning::plan::strata as _;

use planning::plan::strata::NO_HOME as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&planning::plan::strata::NO_HOME);
    }
};

use planning::plan::strata::beside as _;
const _: () = {
    fn calls(
        a0: publication::model::Dimension,
        a1: &std::collections::BTreeSet<String>,
        a2: &publication::dimension::Codes,
        a3: &reference::Geography,
    ) -> std::collections::BTreeSet<String> {
        planning::plan::strata::beside(a0, a1, a2, a3)
    }
};

use planning::plan::untied as _;
const _: () = {
    fn calls(a0: &[planning::plan::Family]) -> Option<planning::plan::Untied> {
        planning::plan::untied(a0)
    }
};

use planning::policy as _;

use planning::policy::Approval as _;
const _: () = {
    fn matches(it: &planning::policy::Approval) {
        match it {
            planning::policy::Approval::None => {}
            planning::policy::Approval::Officers => {}
        }
    }
};
const _: () = {
    fn implements(
        it: planning::policy::Approval,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: planning::policy::Approval) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use planning::policy::Calendar as _;
const _: () = {
    fn is_same(_: &planning::policy::Calendar) {
        let _: std::marker::PhantomData<
            std::collections::BTreeMap<String, planning::policy::Schedule>,
        > = std::marker::PhantomData::<planning::policy::Calendar>;
    }
};

use planning::policy::ChangedValue as _;
const _: () = {
    fn fields(it: &planning::policy::ChangedValue) {
        let _: &[String] = typed(&it.key);
        let _: &[Option<String>] = typed(&it.before);
        let _: &[Option<String>] = typed(&it.now);
    }
};
const _: () = {
    fn literal() -> planning::policy::ChangedValue {
        planning::policy::ChangedValue { key: any(), before: any(), now: any() }
    }
};
const _: () = {
    fn implements(
        it: planning::policy::ChangedValue,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use planning::policy::Claim as _;
const _: () = {
    fn fields(it: &planning::policy::Claim) {
        let _: &[planning::policy::Importance] = typed(&it.importance);
        let _: &[std::collections::BTreeMap<String, f64>] = typed(&it.outlook);
    }
};
const _: () = {
    fn calls<'own>(
        a0: &'own planning::policy::Claim,
        a1: &'own [&str],
    ) -> impl Iterator<Item = &'own str> {
        <planning::policy::Claim>::given_way(a0, a1)
    }
};
const _: () = {
    fn implements(it: planning::policy::Claim) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::Draft as _;
const _: () = {
    fn fields(it: &planning::policy::Draft) {
        let _: &[planning::policy::Policy] = typed(&it.policy);
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Draft, a1: &std::path::Path) -> error::Result<()> {
        <planning::policy::Draft>::write(a0, a1)
    }
};
const _: () = {
    fn implements(it: planning::policy::Draft) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::Every as _;
const _: () = {
    fn matches(it: &planning::policy::Every) {
        match it {
            planning::policy::Every::Month => {}
            planning::policy::Every::Quarter => {}
            planning::policy::Every::HalfYear => {}
            planning::policy::Every::Year => {}
        }
    }
};
const _: () = {
    fn calls(
        a0: planning::policy::Every,
        a1: publication::Period,
        a2: publication::Period,
    ) -> bool {
        <planning::policy::Every>::joins(a0, a1, a2)
    }
};
const _: () = {
    const fn calls(a0: planning::policy::Every) -> &'static str {
        <planning::policy::Every>::name(a0)
    }
};
const _: () = {
    fn implements(
        it: planning::policy::Every,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: planning::policy::Every) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use planning::policy::EvidenceRule as _;
const _: () = {
    fn matches(it: &planning::policy::EvidenceRule) {
        match it {
            planning::policy::EvidenceRule::Optional => {}
            planning::policy::EvidenceRule::Required => {}
        }
    }
};
const _: () = {
    fn implements(
        it: planning::policy::EvidenceRule,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: planning::policy::EvidenceRule) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use planning::policy::Expected as _;
const _: () = {
    fn calls<'land>(
        a0: u32,
        a1: &'land reference::Geography,
        a2: Option<&vault::population::Population>,
        a3: &[String],
    ) -> planning::policy::Expected<'land> {
        <planning::policy::Expected<'land>>::new(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'land>(
        a0: &planning::policy::Expected<'land>,
        a1: &[publication::model::Dimension],
        a2: &[&str],
    ) -> Option<f64> {
        <planning::policy::Expected<'land>>::people(a0, a1, a2)
    }
};
const _: () = {
    fn implements<'land>(it: planning::policy::Expected<'land>) -> impl Send + Sync {
        it
    }
};

use planning::policy::Facts as _;
const _: () = {
    fn fields(it: &planning::policy::Facts) {
        let _: &[std::collections::BTreeMap<
            &'static str,
            Vec<std::sync::Arc<planning::policy::Known>>,
        >] = typed(&it.earlier);
        let _: &[Option<planning::policy::Size>] = typed(&it.size);
        let _: &[std::collections::BTreeSet<&'static str>] = typed(&it.idle);
        let _: &[std::collections::BTreeSet<&'static str>] = typed(&it.paid);
        let _: &[Option<(privacy::Budget, Option<Vec<String>>)>] = typed(&it.series);
        let _: &[Option<&'static str>] = typed(&it.again);
        let _: &[Option<privacy::Budget>] = typed(&it.left);
    }
};
const _: () = {
    fn literal() -> planning::policy::Facts {
        planning::policy::Facts {
            earlier: any(),
            size: any(),
            idle: any(),
            paid: any(),
            series: any(),
            again: any(),
            left: any(),
        }
    }
};
const _: () = {
    fn implements(it: planning::policy::Facts) -> impl Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::Fitted as _;
const _: () = {
    fn fields(it: &planning::policy::Fitted) {
        let _: &[_] = typed(&it.wish);
        let _: &[privacy::Rho] = typed(&it.before);
        let _: &[Option<privacy::Rho>] = typed(&it.needed);
        let _: &[privacy::Rho] = typed(&it.rho);
        let _: &[planning::policy::Line] = typed(&it.line);
    }
};
const _: () = {
    fn literal() -> planning::policy::Fitted {
        planning::policy::Fitted {
            wish: any(),
            before: any(),
            needed: any(),
            rho: any(),
            line: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Fitted) -> bool {
        <planning::policy::Fitted>::is_met(a0)
    }
};
const _: () = {
    fn implements(it: planning::policy::Fitted) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::Forecast as _;
const _: () = {
    fn fields(it: &planning::policy::Forecast) {
        let _: &[f64] = typed(&it.shown);
        let _: &[planning::policy::ForecastBasis] = typed(&it.basis);
    }
};
const _: () = {
    fn literal() -> planning::policy::Forecast {
        planning::policy::Forecast { shown: any(), basis: any() }
    }
};
const _: () = {
    fn implements(
        it: planning::policy::Forecast,
    ) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::ForecastBasis as _;
const _: () = {
    fn literal() -> planning::policy::ForecastBasis {
        planning::policy::ForecastBasis::Release(any())
    }
};
const _: () = {
    fn matches(it: &planning::policy::ForecastBasis) {
        match it {
            planning::policy::ForecastBasis::Release { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            planning::policy::ForecastBasis::Population => {}
        }
    }
};
const _: () = {
    fn implements(
        it: planning::policy::ForecastBasis,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::Importance as _;
const _: () = {
    const fn calls(a0: planning::policy::Importance) -> f64 {
        <planning::policy::Importance>::get(a0)
    }
};
const _: () = {
    fn implements(
        it: planning::policy::Importance,
    ) -> impl Clone
    + Copy
    + Default
    + PartialEq
    + Send
    + Sync
    + std::convert::TryFrom<f64, Error = &'static str>
    + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: planning::policy::Importance) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use planning::policy::Known as _;
const _: () = {
    fn fields(it: &planning::policy::Known) {
        let _: &[std::collections::BTreeMap<String, planning::policy::Shown>] = typed(&it.tables);
        let _: &[Option<planning::policy::Size>] = typed(&it.size);
    }
};
const _: () = {
    fn literal() -> planning::policy::Known {
        planning::policy::Known { tables: any(), size: any() }
    }
};
const _: () = {
    fn calls(a0: &publication::Publication) -> planning::policy::Known {
        <planning::policy::Known>::of(a0)
    }
};
const _: () = {
    fn implements(
        it: planning::policy::Known,
    ) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::Line as _;
const _: () = {
    fn fields(it: &planning::policy::Line) {
        let _: &[String] = typed(&it.name);
        let _: &[u64] = typed(&it.cells);
        let _: &[privacy::Budget] = typed(&it.cost);
        let _: &[Option<planning::plan::Mechanism>] = typed(&it.mechanism);
        let _: &[Option<planning::policy::Forecast>] = typed(&it.forecast);
    }
};
const _: () = {
    fn literal() -> planning::policy::Line {
        planning::policy::Line {
            name: any(),
            cells: any(),
            cost: any(),
            mechanism: any(),
            forecast: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Line) -> Option<f64> {
        <planning::policy::Line>::sigma(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Line) -> Option<f64> {
        <planning::policy::Line>::half_width(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Line) -> Option<f64> {
        <planning::policy::Line>::half_width_most(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Line) -> Option<u64> {
        <planning::policy::Line>::threshold(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Line) -> Option<u32> {
        <planning::policy::Line>::limit(a0)
    }
};
const _: () = {
    fn implements(it: planning::policy::Line) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::MONTHS as _;
const _: () = {
    fn reads() {
        let _: &[[u8; 12]] = typed(&planning::policy::MONTHS);
    }
};

use planning::policy::MarketShares as _;
const _: () = {
    fn fields(it: &planning::policy::MarketShares) {
        let _: &[Option<f64>] = typed(&it.all);
        let _: &[std::collections::BTreeMap<String, f64>] = typed(&it.by_country);
    }
};
const _: () = {
    fn literal() -> planning::policy::MarketShares {
        planning::policy::MarketShares { all: any(), by_country: any() }
    }
};
const _: () = {
    fn implements(
        it: planning::policy::MarketShares,
    ) -> impl Clone + Default + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::Policy as _;
const _: () = {
    fn fields(it: &planning::policy::Policy) {
        let _: &[privacy::Floor] = typed(&it.floor);
        let _: &[planning::plan::Rules] = typed(&it.rules);
        let _: &[String] = typed(&it.dpia);
        let _: &[planning::policy::Approval] = typed(&it.approval);
        let _: &[planning::policy::Safeguards] = typed(&it.safeguards);
        let _: &[planning::policy::EvidenceRule] = typed(&it.evidence);
        let _: &[bool] = typed(&it.links_months);
        let _: &[Option<u32>] = typed(&it.people);
        let _: &[planning::plan::BiasAtMost] = typed(&it.bias_at_most);
        let _: &[planning::policy::Every] = typed(&it.weights_every);
        let _: &[Vec<String>] = typed(&it.coverage);
        let _: &[publication::dimension::dayparts::Dayparts] = typed(&it.dayparts);
        let _: &[reference::SiteList] = typed(&it.sites);
        let _: &[std::sync::Arc<reference::Geography>] = typed(&it.geography);
        let _: &[Vec<reference::OwnZone>] = typed(&it.zones);
        let _: &[std::collections::BTreeSet<String>] = typed(&it.venues);
        let _: &[privacy::Budget] = typed(&it.caps);
        let _: &[Option<privacy::Budget>] = typed(&it.caps_year);
        let _: &[privacy::Budget] = typed(&it.reserve);
        let _: &[planning::policy::QuestionPolicy] = typed(&it.questions);
        let _: &[Vec<planning::policy::ProductPolicy>] = typed(&it.products);
        let _: &[String] = typed(&it.hash);
        let _: &[Vec<planning::policy::PolicyText>] = typed(&it.files);
    }
};
const _: () = {
    fn literal() -> planning::policy::Policy {
        planning::policy::Policy {
            floor: any(),
            rules: any(),
            dpia: any(),
            approval: any(),
            safeguards: any(),
            evidence: any(),
            links_months: any(),
            people: any(),
            bias_at_most: any(),
            weights_every: any(),
            coverage: any(),
            dayparts: any(),
            sites: any(),
            geography: any(),
            zones: any(),
            venues: any(),
            caps: any(),
            caps_year: any(),
            reserve: any(),
            questions: any(),
            products: any(),
            hash: any(),
            files: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Policy) -> bool {
        <planning::policy::Policy>::allocates(a0)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::Policy,
        a1: publication::Period,
        a2: &planning::policy::Facts,
    ) -> planning::policy::Policy {
        <planning::policy::Policy>::allocated(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this planning::policy::Policy,
        a1: u8,
    ) -> impl Iterator<Item = &'this planning::policy::ProductPolicy> {
        <planning::policy::Policy>::due(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this planning::policy::Policy,
        a1: u8,
    ) -> impl Iterator<Item = &'this planning::policy::ProductPolicy> {
        <planning::policy::Policy>::paid_by(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Policy, a1: u8) -> privacy::Budget {
        <planning::policy::Policy>::cost_of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Policy) -> privacy::Budget {
        <planning::policy::Policy>::cost_of_year(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Policy) -> Option<u8> {
        <planning::policy::Policy>::month_over_caps(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Policy) -> Option<privacy::Budget> {
        <planning::policy::Policy>::year_over_caps(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Policy) -> ledger::Limits {
        <planning::policy::Policy>::limits(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Policy, a1: &vault::instance::Instance) -> error::Result<()> {
        <planning::policy::Policy>::keep(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::Policy,
        a1: &vault::instance::Instance,
        a2: &str,
    ) -> Vec<planning::policy::ChangedValue> {
        <planning::policy::Policy>::changed_values(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::Policy,
        a1: &vault::instance::Instance,
        a2: &str,
    ) -> Vec<String> {
        <planning::policy::Policy>::changes(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::Policy,
        a1: &std::path::Path,
        a2: &str,
        a3: Option<planning::policy::Importance>,
    ) -> error::Result<planning::policy::Draft> {
        <planning::policy::Policy>::with(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::Policy,
        a1: &std::path::Path,
        a2: &str,
    ) -> error::Result<planning::policy::Draft> {
        <planning::policy::Policy>::without(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::Policy,
        a1: &std::path::Path,
        a2: &dyn Fn(
            &planning::policy::Policy,
            &'static str,
        ) -> error::Result<Vec<planning::policy::Line>>,
    ) -> error::Result<Vec<planning::policy::Fitted>> {
        <planning::policy::Policy>::fit(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::Policy,
        a1: &std::path::Path,
        a2: &[planning::policy::Fitted],
    ) -> error::Result<()> {
        <planning::policy::Policy>::write_prices(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Policy) -> impl Iterator<Item = String> {
        <planning::policy::Policy>::warnings(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<planning::policy::Policy> {
        <planning::policy::Policy>::read(a0)
    }
};
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: &std::sync::Arc<reference::Geography>,
    ) -> error::Result<planning::policy::Policy> {
        <planning::policy::Policy>::read_folder(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::Policy,
        a1: &str,
        a2: &vault::Snapshot,
        a3: Option<&publication::Publication>,
    ) -> error::Result<planning::plan::PrivatePlan> {
        <planning::policy::Policy>::plan(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::Policy,
        a1: &str,
        a2: publication::Period,
        a3: Option<&publication::Publication>,
    ) -> error::Result<planning::plan::PrivatePlan> {
        <planning::policy::Policy>::outline(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::Policy) -> error::Result<planning::policy::Policy> {
        <planning::policy::Policy>::with_unlisted(a0)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this planning::policy::Policy,
        a1: &str,
    ) -> error::Result<&'this planning::policy::ProductPolicy> {
        <planning::policy::Policy>::product(a0, a1)
    }
};
const _: () = {
    fn implements(it: planning::policy::Policy) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::PolicyText as _;
const _: () = {
    fn fields(it: &planning::policy::PolicyText) {
        let _: &[String] = typed(&it.name);
        let _: &[String] = typed(&it.text);
    }
};
const _: () = {
    fn literal() -> planning::policy::PolicyText {
        planning::policy::PolicyText { name: any(), text: any() }
    }
};
const _: () = {
    fn implements(
        it: planning::policy::PolicyText,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::ProductPolicy as _;
const _: () = {
    fn fields(it: &planning::policy::ProductPolicy) {
        let _: &[&'static planning::product::Product] = typed(&it.product);
        let _: &[String] = typed(&it.purpose);
        let _: &[std::num::NonZeroU32] = typed(&it.edition);
        let _: &[planning::policy::Schedule] = typed(&it.schedule);
        let _: &[Option<u8>] = typed(&it.days);
        let _: &[Vec<publication::dimension::lists::NamedList>] = typed(&it.lists);
        let _: &[std::collections::BTreeSet<String>] = typed(&it.places);
        let _: &[Vec<jiff::civil::Date>] = typed(&it.event_days);
        let _: &[planning::policy::MarketShares] = typed(&it.market_shares);
        let _: &[Vec<planning::plan::Family>] = typed(&it.families);
        let _: &[Vec<Option<planning::policy::clip::Weighing>>] = typed(&it.weighings);
        let _: &[Option<planning::policy::Claim>] = typed(&it.claim);
    }
};
const _: () = {
    fn literal() -> planning::policy::ProductPolicy {
        planning::policy::ProductPolicy {
            product: any(),
            purpose: any(),
            edition: any(),
            schedule: any(),
            days: any(),
            lists: any(),
            places: any(),
            event_days: any(),
            market_shares: any(),
            families: any(),
            weighings: any(),
            claim: any(),
        }
    }
};
const _: () = {
    const fn calls(a0: &planning::policy::ProductPolicy) -> bool {
        <planning::policy::ProductPolicy>::is_allocated(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::ProductPolicy) -> privacy::Budget {
        <planning::policy::ProductPolicy>::fixed_cost(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::ProductPolicy, a1: &[&str]) -> Option<String> {
        <planning::policy::ProductPolicy>::unplanned(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::ProductPolicy) -> Option<privacy::Budget> {
        <planning::policy::ProductPolicy>::cost(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::ProductPolicy) -> impl Iterator<Item = privacy::Budget> {
        <planning::policy::ProductPolicy>::parts(a0)
    }
};
const _: () = {
    fn implements(
        it: planning::policy::ProductPolicy,
    ) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::Purpose as _;
const _: () = {
    fn matches(it: &planning::policy::Purpose) {
        match it {
            planning::policy::Purpose::Statistics => {}
            planning::policy::Purpose::Research => {}
            planning::policy::Purpose::Archiving => {}
        }
    }
};
const _: () = {
    const fn calls(a0: planning::policy::Purpose) -> &'static str {
        <planning::policy::Purpose>::words(a0)
    }
};
const _: () = {
    fn implements(
        it: planning::policy::Purpose,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: planning::policy::Purpose) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use planning::policy::QuestionPolicy as _;
const _: () = {
    fn fields(it: &planning::policy::QuestionPolicy) {
        let _: &[privacy::Rho] = typed(&it.rho);
        let _: &[privacy::Delta] = typed(&it.delta);
        let _: &[Option<planning::policy::Within>] = typed(&it.within);
        let _: &[planning::policy::Within] = typed(&it.within_at_least);
        let _: &[Option<std::num::NonZeroU8>] = typed(&it.within_percent);
    }
};
const _: () = {
    fn calls(a0: &planning::policy::QuestionPolicy, a1: publication::model::Dimension) -> u32 {
        <planning::policy::QuestionPolicy>::cells(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::QuestionPolicy,
        a1: Option<planning::policy::Within>,
        a2: privacy::CellLimit,
        a3: privacy::Budget,
    ) -> error::Result<privacy::Budget> {
        <planning::policy::QuestionPolicy>::price(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::QuestionPolicy,
        a1: privacy::Budget,
        a2: privacy::Budget,
    ) -> String {
        <planning::policy::QuestionPolicy>::affordable(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &planning::policy::QuestionPolicy) -> std::time::Duration {
        <planning::policy::QuestionPolicy>::time_limit(a0)
    }
};
const _: () = {
    fn implements(
        it: planning::policy::QuestionPolicy,
    ) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: planning::policy::QuestionPolicy) -> impl serde::de::Deserialize<'de>
    where
        planning::policy::QuestionPolicy: Default,
    {
        it
    }
};

use planning::policy::Safeguards as _;
const _: () = {
    fn fields(it: &planning::policy::Safeguards) {
        let _: &[Option<String>] = typed(&it.controller);
        let _: &[Option<String>] = typed(&it.contact);
        let _: &[Option<String>] = typed(&it.responsible);
        let _: &[Option<String>] = typed(&it.transparency_url);
        let _: &[Option<String>] = typed(&it.objections_url);
        let _: &[std::collections::BTreeMap<String, planning::policy::Purpose>] =
            typed(&it.purposes);
        let _: &[bool] = typed(&it.no_decisions_about_people);
        let _: &[bool] = typed(&it.no_substantial_distress);
        let _: &[Option<String>] = typed(&it.safe_projects);
        let _: &[Option<String>] = typed(&it.safe_people);
        let _: &[Option<String>] = typed(&it.safe_settings);
        let _: &[Option<String>] = typed(&it.safe_data);
        let _: &[Option<String>] = typed(&it.safe_outputs);
    }
};
const _: () = {
    fn literal() -> planning::policy::Safeguards {
        planning::policy::Safeguards {
            controller: any(),
            contact: any(),
            responsible: any(),
            transparency_url: any(),
            objections_url: any(),
            purposes: any(),
            no_decisions_about_people: any(),
            no_substantial_distress: any(),
            safe_projects: any(),
            safe_people: any(),
            safe_settings: any(),
            safe_data: any(),
            safe_outputs: any(),
        }
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this planning::policy::Safeguards,
    ) -> [(&'static str, Option<&'this str>); 5] {
        <planning::policy::Safeguards>::five_safes(a0)
    }
};
const _: () = {
    fn implements(
        it: planning::policy::Safeguards,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: planning::policy::Safeguards) -> impl serde::de::Deserialize<'de>
    where
        planning::policy::Safeguards: Default,
    {
        it
    }
};

use planning::policy::Schedule as _;
const _: () = {
    fn fields(it: &planning::policy::Schedule) {
        let _: &[planning::policy::Every] = typed(&it.every);
        let _: &[u8] = typed(&it.starts);
    }
};
const _: () = {
    fn literal() -> planning::policy::Schedule {
        planning::policy::Schedule { every: any(), starts: any() }
    }
};
const _: () = {
    const fn calls(a0: planning::policy::Schedule, a1: u8) -> bool {
        <planning::policy::Schedule>::is_due(a0, a1)
    }
};
const _: () = {
    fn calls(a0: planning::policy::Schedule, a1: publication::Period) -> publication::Period {
        <planning::policy::Schedule>::since(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: planning::policy::Schedule,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::Shown as _;
const _: () = {
    fn implements(
        it: planning::policy::Shown,
    ) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::Size as _;
const _: () = {
    fn fields(it: &planning::policy::Size) {
        let _: &[f64] = typed(&it.people);
    }
};
const _: () = {
    fn calls(a0: u32) -> planning::policy::Size {
        <planning::policy::Size>::stated(a0)
    }
};
const _: () = {
    fn implements(it: planning::policy::Size) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::Within as _;
const _: () = {
    fn reads() {
        let _: &[planning::policy::Within] = typed(&<planning::policy::Within>::SURE);
    }
};
const _: () = {
    fn calls() -> impl Iterator<Item = planning::policy::Within> {
        <planning::policy::Within>::all()
    }
};
const _: () = {
    const fn calls(a0: planning::policy::Within) -> u32 {
        <planning::policy::Within>::people(a0)
    }
};
const _: () = {
    fn calls(a0: planning::policy::Within, a1: privacy::CellLimit) -> privacy::Rho {
        <planning::policy::Within>::rho(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: planning::policy::Within,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::convert::TryFrom<u32, Error = error::Error>
    + std::fmt::Debug
    + std::fmt::Display
    + std::str::FromStr<Err = error::Error> {
        it
    }
};
const _: () = {
    fn implements<'de>(it: planning::policy::Within) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use planning::policy::at as _;
const _: () = {
    fn calls(a0: privacy::Budget) -> f64 {
        planning::policy::at(a0)
    }
};

use planning::policy::calendar_of as _;
const _: () = {
    fn calls(a0: &[planning::policy::PolicyText]) -> Option<planning::policy::Calendar> {
        planning::policy::calendar_of(a0)
    }
};

use planning::policy::chance as _;
const _: () = {
    fn calls(a0: &privacy::consistency::Gate, a1: f64) -> f64 {
        planning::policy::chance(a0, a1)
    }
};

use planning::policy::clip as _;

use planning::policy::clip::Weighing as _;
const _: () = {
    fn fields(it: &planning::policy::clip::Weighing) {
        let _: &[privacy::CellLimit] = typed(&it.limit);
        let _: &[bool] = typed(&it.coarse_totals);
    }
};
const _: () = {
    fn literal() -> planning::policy::clip::Weighing {
        planning::policy::clip::Weighing { limit: any(), coarse_totals: any() }
    }
};
const _: () = {
    fn implements(
        it: planning::policy::clip::Weighing,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::policy::clip::kept as _;
const _: () = {
    fn calls(a0: publication::View, a1: u64) -> (privacy::CellLimit, bool) {
        planning::policy::clip::kept(a0, a1)
    }
};

use planning::policy::differences as _;
const _: () = {
    fn calls(
        a0: &[planning::policy::PolicyText],
        a1: &[planning::policy::PolicyText],
    ) -> Vec<String> {
        planning::policy::differences(a0, a1)
    }
};

use planning::policy::explain as _;
const _: () = {
    fn calls(a0: &planning::policy::Policy, a1: publication::Period) -> error::Result<String> {
        planning::policy::explain(a0, a1)
    }
};

use planning::policy::figures as _;
const _: () = {
    fn calls(a0: &[planning::policy::Line]) -> String {
        planning::policy::figures(a0)
    }
};

use planning::policy::keep as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
        a2: &[planning::policy::PolicyText],
    ) -> error::Result<()> {
        planning::policy::keep(a0, a1, a2)
    }
};

use planning::policy::kept as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
    ) -> Option<Vec<planning::policy::PolicyText>> {
        planning::policy::kept(a0, a1)
    }
};

use planning::policy::lines as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: Option<&publication::Publication>,
        a2: Option<&planning::policy::Expected<'_>>,
    ) -> error::Result<Vec<planning::policy::Line>> {
        planning::policy::lines(a0, a1, a2)
    }
};

use planning::policy::links_months as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<bool> {
        planning::policy::links_months(a0)
    }
};

use planning::policy::month_name as _;
const _: () = {
    fn calls(a0: u8) -> String {
        planning::policy::month_name(a0)
    }
};

use planning::policy::name_levels as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: &reference::Levels) -> error::Result<()> {
        planning::policy::name_levels(a0, a1)
    }
};

use planning::policy::prior as _;

use planning::policy::prior::ANY_SIZE as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&planning::policy::prior::ANY_SIZE);
    }
};

use planning::policy::prior::NOISE_MOST as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&planning::policy::prior::NOISE_MOST);
    }
};

use planning::policy::prior::table as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
    ) -> Option<(&planning::plan::Family, &planning::plan::Marginal)> {
        planning::policy::prior::table(a0)
    }
};

use planning::policy::prior::weighed as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &publication::Publication,
        a2: &planning::policy::Expected<'_>,
    ) -> Option<planning::plan::PrivatePlan> {
        planning::policy::prior::weighed(a0, a1, a2)
    }
};

use planning::policy::questions as _;
const _: () = {
    fn calls(a0: privacy::Budget, a1: privacy::Budget) -> u64 {
        planning::policy::questions(a0, a1)
    }
};

use planning::policy::times as _;
const _: () = {
    fn calls(a0: privacy::Budget, a1: u64) -> Option<privacy::Budget> {
        planning::policy::times(a0, a1)
    }
};

use planning::product as _;

use planning::product::ALL as _;
const _: () = {
    fn reads() {
        let _: &[[&'static planning::product::Product; 22]] = typed(&planning::product::ALL);
    }
};

use planning::product::Product as _;
const _: () = {
    fn fields(it: &planning::product::Product) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[&'static str] = typed(&it.summary);
        let _: &[publication::View] = typed(&it.view);
        let _: &[&'static [&'static [publication::model::Dimension]]] = typed(&it.rows);
        let _: &[&'static str] = typed(&it.template);
        let _: &[&'static str] = typed(&it.catalogue);
    }
};
const _: () = {
    fn literal() -> planning::product::Product {
        planning::product::Product {
            name: any(),
            summary: any(),
            view: any(),
            rows: any(),
            template: any(),
            catalogue: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &planning::product::Product) -> bool {
        <planning::product::Product>::is_series(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::product::Product) -> Vec<publication::model::Dimension> {
        <planning::product::Product>::bands(a0)
    }
};
const _: () = {
    fn calls(a0: &planning::product::Product) -> bool {
        <planning::product::Product>::sums_visits(a0)
    }
};
const _: () = {
    fn implements(it: planning::product::Product) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use planning::product::WIDE as _;
const _: () = {
    fn reads() {
        let _: &[std::num::NonZeroU64] = typed(&planning::product::WIDE);
    }
};

use planning::product::all as _;
const _: () = {
    fn calls() -> impl Iterator<Item = &'static planning::product::Product> + Clone {
        planning::product::all()
    }
};

use planning::product::edit as _;

use planning::product::edit::Change as _;
const _: () = {
    fn is_same<'change>(_: &planning::product::edit::Change<'change>) {
        let _: std::marker::PhantomData<
            &'change dyn Fn(&planning::product::edit::Price<'_>) -> Option<privacy::Rho>,
        > = std::marker::PhantomData::<planning::product::edit::Change<'change>>;
    }
};

use planning::product::edit::Price as _;
const _: () = {
    fn fields<'text>(it: &planning::product::edit::Price<'text>) {
        let _: &[&'text str] = typed(&it.section);
        let _: &[Option<&'text str>] = typed(&it.name);
        let _: &[&'text str] = typed(&it.key);
        let _: &[privacy::Rho] = typed(&it.rho);
    }
};
const _: () = {
    fn literal<'text>() -> planning::product::edit::Price<'text> {
        planning::product::edit::Price { section: any(), name: any(), key: any(), rho: any() }
    }
};
const _: () = {
    fn implements<'text>(it: planning::product::edit::Price<'text>) -> impl Send + Sync {
        it
    }
};

use planning::product::edit::repriced as _;
const _: () = {
    fn calls(a0: &str, a1: planning::product::edit::Change<'_>) -> String {
        planning::product::edit::repriced(a0, a1)
    }
};

use planning::product::named as _;
const _: () = {
    fn calls(a0: &str) -> error::Result<&'static planning::product::Product> {
        planning::product::named(a0)
    }
};

use planning::product::write_catalogue as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: std::num::NonZeroU64) -> error::Result<()> {
        planning::product::write_catalogue(a0, a1)
    }
};

use planning::product::write_preset as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: std::num::NonZeroU64) -> error::Result<()> {
        planning::product::write_preset(a0, a1)
    }
};

use planning::product::write_templates as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<()> {
        planning::product::write_templates(a0)
    }
};
const _: () = {
    fn fields(it: &planning::policy::QuestionPolicy) {
        let _: &[privacy::Rho] = typed(&it.rho);
        let _: &[privacy::Delta] = typed(&it.delta);
        let _: &[Option<planning::policy::Within>] = typed(&it.within);
        let _: &[planning::policy::Within] = typed(&it.within_at_least);
    }
};
