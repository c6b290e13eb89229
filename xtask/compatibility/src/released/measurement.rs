//! The released interface of `measurement`. Generated; never edit it.

use crate::{any, typed};

use measurement::count as _;

use measurement::count::Constants as _;
const _: () = {
    fn reads() {
        let _: &[measurement::count::Constants] = typed(&<measurement::count::Constants>::PRIOR);
    }
};
const _: () = {
    fn calls(a0: &publication::Calibration) -> measurement::count::Constants {
        <measurement::count::Constants>::of(a0)
    }
};
const _: () = {
    fn calls(a0: &measurement::count::Constants, a1: usize) -> f64 {
        <measurement::count::Constants>::get(a0, a1)
    }
};
const _: () = {
    fn calls(a0: f64) -> f64 {
        <measurement::count::Constants>::nearest(a0)
    }
};
const _: () = {
    fn implements(
        it: measurement::count::Constants,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: measurement::count::Constants) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use measurement::count::Counting as _;
const _: () = {
    fn literal() -> measurement::count::Counting {
        measurement::count::Counting::Cells(any())
    }
};
const _: () = {
    fn matches(it: &measurement::count::Counting) {
        match it {
            measurement::count::Counting::Cells { 0: a0, .. } => {
                let _: &[measurement::count::Constants] = typed(a0);
            }
            measurement::count::Counting::Thinning => {}
        }
    }
};
const _: () = {
    fn calls(a0: &planning::plan::PrivatePlan) -> bool {
        <measurement::count::Counting>::needs_constants(a0)
    }
};
const _: () = {
    fn implements(
        it: measurement::count::Counting,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: measurement::count::Counting) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use measurement::count::Effort as _;
const _: () = {
    fn fields<'effort>(it: &measurement::count::Effort<'effort>) {
        let _: &[usize] = typed(&it.threads);
        let _: &[Option<std::time::Duration>] = typed(&it.limit);
        let _: &[usize] = typed(&it.memory);
        let _: &[&'effort (dyn Fn(u64, u64) + Sync)] = typed(&it.progress);
    }
};
const _: () = {
    fn literal<'effort>() -> measurement::count::Effort<'effort> {
        measurement::count::Effort { threads: any(), limit: any(), memory: any(), progress: any() }
    }
};
const _: () = {
    fn calls<'any>(a0: usize, a1: Option<std::time::Duration>) -> measurement::count::Effort<'any> {
        <measurement::count::Effort<'any>>::of(a0, a1)
    }
};
const _: () = {
    fn implements<'effort>(
        it: measurement::count::Effort<'effort>,
    ) -> impl Clone + Copy + Send + Sync {
        it
    }
};

use measurement::count::STOPPED as _;
const _: () = {
    fn reads() {
        let _: &[error::Code] = typed(&measurement::count::STOPPED);
    }
};

use measurement::count::Sealed as _;
const _: () = {
    fn calls(a0: &measurement::count::Sealed, a1: &measurement::count::Sealed) -> bool {
        <measurement::count::Sealed>::equals(a0, a1)
    }
};
const _: () = {
    fn implements(it: measurement::count::Sealed) -> impl Send + Sync {
        it
    }
};

use measurement::count::bound_and_count as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &vault::Snapshot,
        a2: privacy::BoundingKey,
        a3: (usize, Option<std::time::Duration>),
    ) -> error::Result<measurement::count::Sealed> {
        measurement::count::bound_and_count(a0, a1, a2, a3)
    }
};

use measurement::count::count_all as _;
const _: () = {
    fn calls(
        a0: &[(&planning::plan::PrivatePlan, measurement::count::Counting, privacy::BoundingKey)],
        a1: &vault::Snapshot,
        a2: &measurement::count::Effort<'_>,
    ) -> error::Result<Vec<measurement::count::Sealed>> {
        measurement::count::count_all(a0, a1, a2)
    }
};

use measurement::count::count_all_on as _;
const _: () = {
    fn calls(
        a0: &vault::workers::Workers<'_>,
        a1: (&vault::instance::Instance, &vault::Vault, &vault::Snapshot),
        a2: &[(&planning::plan::PrivatePlan, measurement::count::Counting, [u8; 16])],
        a3: &measurement::count::Effort<'_>,
    ) -> error::Result<Vec<measurement::count::Sealed>> {
        measurement::count::count_all_on(a0, a1, a2, a3)
    }
};

use measurement::count::count_here as _;
const _: () = {
    fn calls(
        a0: (&planning::plan::PrivatePlan, measurement::count::Counting),
        a1: &vault::Snapshot,
        a2: privacy::BoundingKey,
        a3: (usize, Option<std::time::Duration>),
    ) -> error::Result<measurement::count::Sealed> {
        measurement::count::count_here(a0, a1, a2, a3)
    }
};

use measurement::count::count_on as _;
const _: () = {
    fn calls(
        a0: &vault::workers::Workers<'_>,
        a1: (&vault::instance::Instance, &vault::Vault, &vault::Snapshot),
        a2: (&planning::plan::PrivatePlan, measurement::count::Counting),
        a3: ([u8; 16], Option<std::time::Duration>),
    ) -> error::Result<measurement::count::Sealed> {
        measurement::count::count_on(a0, a1, a2, a3)
    }
};

use measurement::count::count_range as _;
const _: () = {
    fn calls(a0: &vault::workers::Task<'_>) -> error::Result<Vec<u8>> {
        measurement::count::count_range(a0)
    }
};

use measurement::count::count_with as _;
const _: () = {
    fn calls(
        a0: &vault::shelf::Shelf,
        a1: (&planning::plan::PrivatePlan, measurement::count::Counting, privacy::BoundingKey),
        a2: (&vault::Snapshot, &measurement::count::Effort<'_>),
        a3: &dyn Fn(&[&std::path::Path]) -> error::Result<()>,
    ) -> error::Result<measurement::count::Sealed> {
        measurement::count::count_with(a0, a1, a2, a3)
    }
};

use measurement::count::homes_for_next_month as _;
const _: () = {
    fn calls(
        a0: &vault::Snapshot,
        a1: impl FnMut(u32, vault::homes::EarlierHome),
    ) -> error::Result<()> {
        measurement::count::homes_for_next_month(a0, a1)
    }
};

use measurement::count::tables_of as _;
const _: () = {
    fn calls<'own>(
        a0: &planning::plan::PrivatePlan,
        a1: &'own vault::Snapshot,
    ) -> error::Result<Vec<&'own std::path::Path>> {
        measurement::count::tables_of(a0, a1)
    }
};

use measurement::release as _;

use measurement::release::Bounding as _;
const _: () = {
    fn fields(it: &measurement::release::Bounding) {
        let _: &[privacy::CellLimit] = typed(&it.limit);
        let _: &[privacy::Clipping] = typed(&it.taken);
        let _: &[Vec<privacy::HistogramBin>] = typed(&it.histogram);
    }
};
const _: () = {
    fn implements(
        it: measurement::release::Bounding,
    ) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use measurement::release::Quality as _;
const _: () = {
    fn fields(it: &measurement::release::Quality) {
        let _: &[Option<measurement::release::Bounding>] = typed(&it.bounding);
        let _: &[Option<privacy::NoisyParts>] = typed(&it.coverage);
        let _: &[Option<privacy::NoisyParts>] = typed(&it.frame);
        let _: &[Option<privacy::NoisyParts>] = typed(&it.visibility);
        let _: &[Vec<(String, privacy::NoisyParts)>] = typed(&it.visibility_by_region);
    }
};
const _: () = {
    fn literal() -> measurement::release::Quality {
        measurement::release::Quality {
            bounding: any(),
            coverage: any(),
            frame: any(),
            visibility: any(),
            visibility_by_region: any(),
        }
    }
};
const _: () = {
    fn implements(it: measurement::release::Quality) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use measurement::release::Ranked as _;
const _: () = {
    fn fields(it: &measurement::release::Ranked) {
        let _: &[planning::plan::Quantiles] = typed(&it.quantiles);
        let _: &[privacy::BinnedQuantile] = typed(&it.mechanism);
        let _: &[Vec<Option<[privacy::QuantileBins; 19]>>] = typed(&it.values);
    }
};
const _: () = {
    fn literal() -> measurement::release::Ranked {
        measurement::release::Ranked { quantiles: any(), mechanism: any(), values: any() }
    }
};
const _: () = {
    fn implements(it: measurement::release::Ranked) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use measurement::release::Released as _;
const _: () = {
    fn fields(it: &measurement::release::Released) {
        let _: &[planning::plan::PrivatePlan] = typed(&it.plan);
        let _: &[Vec<measurement::release::Table>] = typed(&it.tables);
        let _: &[Vec<measurement::release::Table>] = typed(&it.others);
        let _: &[Vec<Option<measurement::release::Quality>>] = typed(&it.quality);
        let _: &[usize] = typed(&it.suppressed);
        let _: &[Option<f64>] = typed(&it.left_alone);
        let _: &[Option<planning::plan::Draws>] = typed(&it.draws);
        let _: &[ledger::ChargeId] = typed(&it.charge);
        let _: &[bool] = typed(&it.unanswered);
        let _: &[Option<publication::Calibration>] = typed(&it.calibration);
    }
};
const _: () = {
    fn literal() -> measurement::release::Released {
        measurement::release::Released {
            plan: any(),
            tables: any(),
            others: any(),
            quality: any(),
            suppressed: any(),
            left_alone: any(),
            draws: any(),
            charge: any(),
            unanswered: any(),
            calibration: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: measurement::release::Released,
    ) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use measurement::release::Summed as _;
const _: () = {
    fn fields(it: &measurement::release::Summed) {
        let _: &[publication::Measure] = typed(&it.measure);
        let _: &[f64] = typed(&it.sigma);
        let _: &[Option<privacy::AmountBound>] = typed(&it.bound);
        let _: &[Vec<u64>] = typed(&it.values);
        let _: &[Vec<Option<(u64, u64)>>] = typed(&it.edges);
    }
};
const _: () = {
    fn literal() -> measurement::release::Summed {
        measurement::release::Summed {
            measure: any(),
            sigma: any(),
            bound: any(),
            values: any(),
            edges: any(),
        }
    }
};
const _: () = {
    fn implements(it: measurement::release::Summed) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use measurement::release::Table as _;
const _: () = {
    fn fields(it: &measurement::release::Table) {
        let _: &[planning::plan::Mechanism] = typed(&it.mechanism);
        let _: &[Vec<(u64, u64)>] = typed(&it.cells);
        let _: &[Vec<privacy::consistency::Stretch>] = typed(&it.factors);
        let _: &[Vec<privacy::consistency::Figure>] = typed(&it.figures);
        let _: &[Vec<measurement::release::Summed>] = typed(&it.sums);
        let _: &[Option<measurement::release::Ranked>] = typed(&it.quantiles);
        let _: &[bool] = typed(&it.is_left_out);
    }
};
const _: () = {
    fn literal() -> measurement::release::Table {
        measurement::release::Table {
            mechanism: any(),
            cells: any(),
            factors: any(),
            figures: any(),
            sums: any(),
            quantiles: any(),
            is_left_out: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &measurement::release::Table, a1: usize, a2: u64) -> Option<u64> {
        <measurement::release::Table>::sum(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this measurement::release::Table,
        a1: u64,
    ) -> Option<&'this privacy::consistency::Figure> {
        <measurement::release::Table>::figure(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &measurement::release::Table, a1: u64) -> Option<u64> {
        <measurement::release::Table>::people(a0, a1)
    }
};
const _: () = {
    fn implements(it: measurement::release::Table) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use measurement::release::release as _;
const _: () = {
    fn calls(
        a0: planning::plan::PrivatePlan,
        a1: measurement::count::Sealed,
        a2: ledger::Receipt,
        a3: &mut dyn privacy::Entropy,
    ) -> error::Result<measurement::release::Released> {
        measurement::release::release(a0, a1, a2, a3)
    }
};

use measurement::release::release_after_totals as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: measurement::count::Sealed,
        a2: ledger::Receipt,
        a3: impl FnOnce(&planning::plan::PrivatePlan) -> error::Result<measurement::count::Sealed>,
        a4: &mut dyn privacy::Entropy,
    ) -> error::Result<measurement::release::Released> {
        measurement::release::release_after_totals(a0, a1, a2, a3, a4)
    }
};

use measurement::release::release_calibrated as _;
const _: () = {
    fn calls(
        a0: planning::plan::PrivatePlan,
        a1: (measurement::count::Sealed, usize),
        a2: ledger::Receipt,
        a3: impl FnOnce(
            measurement::count::Constants,
        ) -> error::Result<Option<measurement::count::Sealed>>,
        a4: &mut dyn privacy::Entropy,
    ) -> error::Result<measurement::release::Released> {
        measurement::release::release_calibrated(a0, a1, a2, a3, a4)
    }
};

use measurement::release::unanswered as _;
const _: () = {
    fn calls(
        a0: planning::plan::PrivatePlan,
        a1: ledger::Receipt,
    ) -> error::Result<measurement::release::Released> {
        measurement::release::unanswered(a0, a1)
    }
};

use measurement::tabulate as _;

use measurement::tabulate::manifest as _;
const _: () = {
    fn calls(
        a0: &measurement::release::Released,
        a1: &str,
        a2: &str,
        a3: &str,
    ) -> error::Result<publication::Manifest> {
        measurement::tabulate::manifest(a0, a1, a2, a3)
    }
};

use measurement::tabulate::sheet as _;
const _: () = {
    fn calls(a0: &measurement::release::Released) -> publication::Sheet {
        measurement::tabulate::sheet(a0)
    }
};
