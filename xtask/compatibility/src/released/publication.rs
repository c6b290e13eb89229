//! The released interface of `publication`. Generated; never edit it.

use crate::{any, typed};

use publication::ALL as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::ALL);
    }
};

use publication::ANY as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::ANY);
    }
};

use publication::Absent as _;
const _: () = {
    fn fields(it: &publication::Absent) {
        let _: &[Vec<publication::model::Dimension>] = typed(&it.by);
        let _: &[String] = typed(&it.means);
        let _: &[std::collections::BTreeMap<
            publication::model::Dimension,
            std::collections::BTreeSet<String>,
        >] = typed(&it.missing);
    }
};
const _: () = {
    fn literal() -> publication::Absent {
        publication::Absent { by: any(), means: any(), missing: any() }
    }
};
const _: () = {
    fn calls(a0: Vec<publication::model::Dimension>) -> publication::Absent {
        <publication::Absent>::of(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::Absent,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Absent) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Allowance as _;
const _: () = {
    fn calls(a0: &publication::Inference) -> publication::Allowance {
        <publication::Allowance>::of(a0)
    }
};
const _: () = {
    fn calls(
        a0: publication::Allowance,
        a1: publication::Estimate,
        a2: Option<publication::Measure>,
    ) -> [Option<i64>; 2] {
        <publication::Allowance>::range(a0, a1, a2, any())
    }
};
const _: () = {
    fn implements(
        it: publication::Allowance,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::BIAS as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::BIAS);
    }
};

use publication::COMPARABLE as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::COMPARABLE);
    }
};

use publication::Calibration as _;
const _: () = {
    fn fields(it: &publication::Calibration) {
        let _: &[String] = typed(&it.period);
        let _: &[usize] = typed(&it.days);
        let _: &[String] = typed(&it.rho);
        let _: &[bool] = typed(&it.of_everybody);
        let _: &[Vec<f64>] = typed(&it.trips);
        let _: &[Vec<f64>] = typed(&it.stays);
        let _: &[Option<publication::Density>] = typed(&it.density);
    }
};
const _: () = {
    fn literal() -> publication::Calibration {
        publication::Calibration {
            period: any(),
            days: any(),
            rho: any(),
            of_everybody: any(),
            trips: any(),
            stays: any(),
            density: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: publication::Calibration,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Calibration) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::CellsBin as _;
const _: () = {
    fn fields(it: &publication::CellsBin) {
        let _: &[u32] = typed(&it.from);
        let _: &[publication::Share] = typed(&it.people);
    }
};
const _: () = {
    fn literal() -> publication::CellsBin {
        publication::CellsBin { from: any(), people: any() }
    }
};
const _: () = {
    fn implements(
        it: publication::CellsBin,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::CellsBin) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Cohort as _;
const _: () = {
    fn fields(it: &publication::Cohort) {
        let _: &[publication::View] = typed(&it.view);
        let _: &[String] = typed(&it.snapshot);
        let _: &[Vec<publication::Filter>] = typed(&it.filters);
        let _: &[Option<publication::JointFilter>] = typed(&it.joint);
        let _: &[bool] = typed(&it.negated);
    }
};
const _: () = {
    fn literal() -> publication::Cohort {
        publication::Cohort {
            view: any(),
            snapshot: any(),
            filters: any(),
            joint: any(),
            negated: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: publication::Cohort,
    ) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Cohort) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Days as _;
const _: () = {
    fn fields(it: &publication::Days) {
        let _: &[usize] = typed(&it.loaded);
        let _: &[usize] = typed(&it.of);
        let _: &[String] = typed(&it.which);
    }
};
const _: () = {
    fn literal() -> publication::Days {
        publication::Days { loaded: any(), of: any(), which: any() }
    }
};
const _: () = {
    fn calls(a0: &str, a1: &str) -> Option<publication::Days> {
        <publication::Days>::of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::Days) -> impl Iterator<Item = usize> {
        <publication::Days>::positions(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::Days,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {
        it
    }
};

use publication::Density as _;
const _: () = {
    fn fields(it: &publication::Density) {
        let _: &[f64] = typed(&it.spells);
        let _: &[f64] = typed(&it.unseen);
    }
};
const _: () = {
    fn literal() -> publication::Density {
        publication::Density { spells: any(), unseen: any() }
    }
};
const _: () = {
    fn implements(
        it: publication::Density,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Density) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Estimate as _;
const _: () = {
    fn fields(it: &publication::Estimate) {
        let _: &[i64] = typed(&it.value);
        let _: &[i64] = typed(&it.lo);
        let _: &[i64] = typed(&it.hi);
        let _: &[bool] = typed(&it.near_threshold);
    }
};
const _: () = {
    fn literal() -> publication::Estimate {
        publication::Estimate { value: any(), lo: any(), hi: any(), near_threshold: any() }
    }
};
const _: () = {
    const fn calls(a0: publication::Estimate) -> publication::Estimate {
        <publication::Estimate>::of_sum(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::Estimate,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements(it: publication::Ratio) -> impl From<publication::Estimate> {
        it
    }
};

use publication::Filter as _;
const _: () = {
    fn fields(it: &publication::Filter) {
        let _: &[publication::model::Dimension] = typed(&it.dimension);
        let _: &[Vec<String>] = typed(&it.bins);
    }
};
const _: () = {
    fn literal() -> publication::Filter {
        publication::Filter { dimension: any(), bins: any() }
    }
};
const _: () = {
    fn calls(a0: &publication::Filter, a1: &publication::Filter) -> bool {
        <publication::Filter>::contains(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: publication::Filter,
    ) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Filter) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::HIDDEN as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::HIDDEN);
    }
};

use publication::INFERRED as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::INFERRED);
    }
};

use publication::Inference as _;
const _: () = {
    fn fields(it: &publication::Inference) {
        let _: &[publication::View] = typed(&it.view);
        let _: &[Option<publication::Calibration>] = typed(&it.calibration);
        let _: &[bool] = typed(&it.paid_for_calibration);
    }
};
const _: () = {
    fn literal() -> publication::Inference {
        publication::Inference { view: any(), calibration: any(), paid_for_calibration: any() }
    }
};
const _: () = {
    fn reads() {
        let _: &[std::num::NonZeroU32] = typed(&<publication::Inference>::METHOD);
    }
};
const _: () = {
    fn calls(
        a0: publication::View,
        a1: Option<publication::Calibration>,
    ) -> Option<publication::Inference> {
        <publication::Inference>::of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::Inference) -> Option<publication::Density> {
        <publication::Inference>::density(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Inference) -> String {
        <publication::Inference>::quality(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::Inference,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Inference) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::JointFilter as _;
const _: () = {
    fn fields(it: &publication::JointFilter) {
        let _: &[Vec<publication::Partition>] = typed(&it.axes);
        let _: &[Vec<u64>] = typed(&it.edges);
    }
};
const _: () = {
    fn literal() -> publication::JointFilter {
        publication::JointFilter { axes: any(), edges: any() }
    }
};
const _: () = {
    fn calls(a0: &[u64], a1: u64) -> bool {
        <publication::JointFilter>::holds(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::JointFilter) -> impl Iterator<Item = publication::model::Dimension> {
        <publication::JointFilter>::dimensions(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::JointFilter,
    ) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::JointFilter) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::LeastError as _;
const _: () = {
    fn fields(it: &publication::LeastError) {
        let _: &[f64] = typed(&it.any_group);
        let _: &[Option<f64>] = typed(&it.left_alone);
    }
};
const _: () = {
    fn literal() -> publication::LeastError {
        publication::LeastError { any_group: any(), left_alone: any() }
    }
};
const _: () = {
    fn implements(
        it: publication::LeastError,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::LeastError) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::MISSING as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::MISSING);
    }
};

use publication::Manifest as _;
const _: () = {
    fn fields(it: &publication::Manifest) {
        let _: &[std::num::NonZeroU32] = typed(&it.schema);
        let _: &[String] = typed(&it.id);
        let _: &[String] = typed(&it.product);
        let _: &[std::num::NonZeroU32] = typed(&it.edition);
        let _: &[std::num::NonZeroU32] = typed(&it.method);
        let _: &[bool] = typed(&it.synthetic);
        let _: &[String] = typed(&it.period);
        let _: &[String] = typed(&it.snapshot);
        let _: &[Option<usize>] = typed(&it.days_loaded);
        let _: &[Option<usize>] = typed(&it.days_in_period);
        let _: &[Vec<String>] = typed(&it.coverage);
        let _: &[Vec<String>] = typed(&it.partly_covered);
        let _: &[std::collections::BTreeMap<String, String>] = typed(&it.levels);
        let _: &[String] = typed(&it.unit);
        let _: &[u32] = typed(&it.floor);
        let _: &[String] = typed(&it.rho);
        let _: &[String] = typed(&it.delta);
        let _: &[f64] = typed(&it.epsilon);
        let _: &[f64] = typed(&it.epsilon_delta);
        let _: &[Vec<publication::MarginalRecord>] = typed(&it.marginals);
        let _: &[Vec<publication::QualityRecord>] = typed(&it.quality);
        let _: &[u64] = typed(&it.cells_released);
        let _: &[u64] = typed(&it.cells_withdrawn);
        let _: &[Option<publication::LeastError>] = typed(&it.least_standard_error);
        let _: &[u64] = typed(&it.cells_in_code_list);
        let _: &[u64] = typed(&it.cells_missing);
        let _: &[std::collections::BTreeMap<String, String>] = typed(&it.codes_hash);
        let _: &[Option<publication::Inference>] = typed(&it.inference);
        let _: &[Option<publication::WeightsRecord>] = typed(&it.weights);
        let _: &[Option<publication::QuestionRecord>] = typed(&it.question);
        let _: &[Option<String>] = typed(&it.extends);
        let _: &[Option<String>] = typed(&it.tops_up);
        let _: &[Option<publication::SeriesRecord>] = typed(&it.series);
        let _: &[bool] = typed(&it.unanswered);
        let _: &[String] = typed(&it.plan_hash);
        let _: &[String] = typed(&it.policy_hash);
        let _: &[String] = typed(&it.code_hash);
        let _: &[String] = typed(&it.ledger_entry);
        let _: &[String] = typed(&it.created);
        let _: &[std::collections::BTreeMap<String, String>] = typed(&it.files);
    }
};
const _: () = {
    fn literal() -> publication::Manifest {
        publication::Manifest {
            schema: any(),
            id: any(),
            product: any(),
            edition: any(),
            method: any(),
            synthetic: any(),
            period: any(),
            snapshot: any(),
            days_loaded: any(),
            days_in_period: any(),
            coverage: any(),
            partly_covered: any(),
            levels: any(),
            unit: any(),
            floor: any(),
            rho: any(),
            delta: any(),
            epsilon: any(),
            epsilon_delta: any(),
            marginals: any(),
            quality: any(),
            cells_released: any(),
            cells_withdrawn: any(),
            least_standard_error: any(),
            cells_in_code_list: any(),
            cells_missing: any(),
            codes_hash: any(),
            inference: any(),
            weights: any(),
            question: any(),
            extends: any(),
            tops_up: any(),
            series: any(),
            unanswered: any(),
            plan_hash: any(),
            policy_hash: any(),
            code_hash: any(),
            ledger_entry: any(),
            created: any(),
            files: any(),
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[std::num::NonZeroU32] = typed(&<publication::Manifest>::SCHEMA);
    }
};
const _: () = {
    fn calls<'this>(a0: &'this publication::Manifest) -> [&'this str; 2] {
        <publication::Manifest>::cost(a0)
    }
};
const _: () = {
    fn calls(
        a0: &publication::Manifest,
        a1: &publication::Manifest,
    ) -> Option<[std::num::NonZeroU32; 2]> {
        <publication::Manifest>::method_change(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this publication::Manifest) -> &'this str {
        <publication::Manifest>::measured_on(a0)
    }
};
const _: () = {
    fn calls(
        a0: publication::Read<'_>,
        a1: &std::path::Path,
        a2: Option<&str>,
    ) -> error::Result<publication::Manifest> {
        <publication::Manifest>::read(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &publication::Manifest,
        a1: publication::Read<'_>,
        a2: &std::path::Path,
        a3: &str,
    ) -> error::Result<Vec<u8>> {
        <publication::Manifest>::file(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(a0: &publication::Manifest) -> reference::Levels {
        <publication::Manifest>::level_names(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Manifest, a1: Vec<u8>) -> Vec<u8> {
        <publication::Manifest>::plain(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::Manifest) -> Option<publication::Days> {
        <publication::Manifest>::days(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Manifest) -> Option<String> {
        <publication::Manifest>::covers(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Manifest, a1: impl Fn(&str) -> String) -> Option<String> {
        <publication::Manifest>::covers_in(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &publication::Manifest) -> u64 {
        <publication::Manifest>::cells_measured(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Manifest, a1: &str) -> Option<usize> {
        <publication::Manifest>::measured_of_sparse(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &mut publication::Manifest, a1: &publication::Sheet) {
        <publication::Manifest>::note_missing(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::Manifest) -> Option<String> {
        <publication::Manifest>::quality_line(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Manifest) -> Option<String> {
        <publication::Manifest>::caveat(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::Manifest,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Manifest) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::MarginalRecord as _;
const _: () = {
    fn fields(it: &publication::MarginalRecord) {
        let _: &[String] = typed(&it.name);
        let _: &[u32] = typed(&it.l0);
        let _: &[String] = typed(&it.rho);
        let _: &[String] = typed(&it.delta);
        let _: &[f64] = typed(&it.sigma);
        let _: &[u64] = typed(&it.threshold);
        let _: &[u64] = typed(&it.cells_released);
        let _: &[u64] = typed(&it.cells_in_code_list);
        let _: &[u64] = typed(&it.cells_missing);
        let _: &[bool] = typed(&it.left_out);
        let _: &[Option<publication::Absent>] = typed(&it.absent);
        let _: &[Vec<publication::SumRecord>] = typed(&it.sums);
        let _: &[Option<publication::QuantilesRecord>] = typed(&it.quantiles);
    }
};
const _: () = {
    fn literal() -> publication::MarginalRecord {
        publication::MarginalRecord {
            name: any(),
            l0: any(),
            rho: any(),
            delta: any(),
            sigma: any(),
            threshold: any(),
            cells_released: any(),
            cells_in_code_list: any(),
            cells_missing: any(),
            left_out: any(),
            absent: any(),
            sums: any(),
            quantiles: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: publication::MarginalRecord,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::MarginalRecord) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Measure as _;
publication::without_additions! { const _: () = { fn matches(it: &publication::Measure) { match it { publication::Measure::Rows => {} publication::Measure::Minutes => {} publication::Measure::AverageDay => {} publication::Measure::Kilometres => {} publication::Measure::Nights => {} publication::Measure::Calls => {} publication::Measure::Texts => {} publication::Measure::Megabytes => {} publication::Measure::Observed => {} } } }; }
publication::without_additions! { const _: () = { fn reads() { let _: &[[publication::Measure; 9]] = typed(&<publication::Measure>::ALL); } }; }
const _: () = {
    const fn calls(a0: publication::Measure) -> &'static str {
        <publication::Measure>::name(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> Option<publication::Measure> {
        <publication::Measure>::named(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::Measure) -> usize {
        <publication::Measure>::number(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::Measure) -> &'static publication::model::OfMeasure {
        <publication::Measure>::facts(a0)
    }
};
const _: () = {
    fn reads() {
        let _: &[[publication::Measure; 3]] = typed(&<publication::Measure>::SERVICES);
    }
};
const _: () = {
    fn implements(
        it: publication::Measure,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + serde::Serialize
    + std::fmt::Debug
    + std::hash::Hash {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Measure) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Metric as _;
const _: () = {
    fn fields(it: &publication::Metric) {
        let _: &[publication::Word] = typed(&it.name);
        let _: &[publication::Word] = typed(&it.level);
        let _: &[Vec<(publication::Word, publication::Word)>] = typed(&it.labels);
        let _: &[Option<publication::Ratio>] = typed(&it.value);
        let _: &[bool] = typed(&it.is_partial);
        let _: &[bool] = typed(&it.is_near_threshold);
        let _: &[publication::Word] = typed(&it.base);
    }
};
const _: () = {
    fn literal() -> publication::Metric {
        publication::Metric {
            name: any(),
            level: any(),
            labels: any(),
            value: any(),
            is_partial: any(),
            is_near_threshold: any(),
            base: any(),
        }
    }
};
const _: () = {
    fn calls<'text>(
        a0: &str,
        a1: &str,
        a2: impl IntoIterator<Item = (&'text str, &'text str)>,
        a3: Option<publication::Ratio>,
        a4: &str,
    ) -> publication::Metric {
        <publication::Metric>::new(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this publication::Metric, a1: &str) -> &'this str {
        <publication::Metric>::label(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &publication::Metric) -> &'static str {
        <publication::Metric>::status(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::Metric,
    ) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::Metrics as _;
const _: () = {
    fn fields(it: &publication::Metrics) {
        let _: &[Vec<publication::Word>] = typed(&it.columns);
        let _: &[Vec<publication::Metric>] = typed(&it.rows);
    }
};
const _: () = {
    fn literal() -> publication::Metrics {
        publication::Metrics { columns: any(), rows: any() }
    }
};
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&<publication::Metrics>::FILE);
    }
};
const _: () = {
    fn calls(a0: &mut publication::Metrics, a1: publication::Metric) {
        <publication::Metrics>::push(a0, a1)
    }
};
const _: () = {
    fn calls<'own>(
        a0: &'own publication::Metrics,
        a1: &'own str,
    ) -> impl Iterator<Item = &'own publication::Metric> {
        <publication::Metrics>::named(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this publication::Metrics) -> Vec<&'this str> {
        <publication::Metrics>::keys(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Metrics) -> error::Result<Vec<u8>> {
        <publication::Metrics>::to_csv(a0)
    }
};
const _: () = {
    fn calls(
        a0: publication::Read<'_>,
        a1: &std::path::Path,
        a2: &publication::Manifest,
    ) -> error::Result<publication::Metrics> {
        <publication::Metrics>::read(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: publication::Metrics,
    ) -> impl Clone + Default + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::Missing as _;
const _: () = {
    fn fields(it: &publication::Missing) {
        let _: &[std::collections::BTreeMap<
            publication::model::Dimension,
            std::collections::BTreeSet<String>,
        >] = typed(&it.0);
    }
};
const _: () = {
    fn literal() -> publication::Missing {
        publication::Missing(any())
    }
};
const _: () = {
    fn calls(
        a0: &publication::Missing,
        a1: &[publication::model::Dimension],
        a2: &[publication::Word],
    ) -> bool {
        <publication::Missing>::holds(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: publication::Missing,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::OTHER as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::OTHER);
    }
};

use publication::OUTAGE as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::OUTAGE);
    }
};

use publication::Outages as _;
const _: () = {
    fn fields(it: &publication::Outages) {
        let _: &[std::collections::BTreeMap<Box<[publication::Word]>, u16>] = typed(&it.0);
    }
};
const _: () = {
    fn literal() -> publication::Outages {
        publication::Outages(any())
    }
};
const _: () = {
    fn calls(a0: &mut publication::Outages, a1: &[publication::Word], a2: f64) {
        <publication::Outages>::note(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: publication::Outages,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::PERCENTS as _;
const _: () = {
    fn reads() {
        let _: &[[u8; 19]] = typed(&publication::PERCENTS);
    }
};

use publication::PLACE_ERROR as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::PLACE_ERROR);
    }
};

use publication::Partition as _;
const _: () = {
    fn fields(it: &publication::Partition) {
        let _: &[publication::model::Dimension] = typed(&it.dimension);
        let _: &[Vec<Vec<String>>] = typed(&it.groups);
    }
};
const _: () = {
    fn literal() -> publication::Partition {
        publication::Partition { dimension: any(), groups: any() }
    }
};
const _: () = {
    fn calls(a0: &[String]) -> String {
        <publication::Partition>::label(a0)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this publication::Partition,
    ) -> impl Iterator<Item = (&'this str, usize)> {
        <publication::Partition>::members(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::Partition,
    ) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Partition) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Period as _;
const _: () = {
    fn calls(a0: jiff::civil::Date) -> publication::Period {
        <publication::Period>::of(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::Period) -> jiff::civil::Date {
        <publication::Period>::first_day(a0)
    }
};
const _: () = {
    fn calls(a0: publication::Period) -> u8 {
        <publication::Period>::month(a0)
    }
};
const _: () = {
    fn calls(a0: publication::Period) -> impl Iterator<Item = jiff::civil::Date> {
        <publication::Period>::days(a0)
    }
};
const _: () = {
    fn calls(a0: publication::Period) -> Result<publication::Period, error::Error> {
        <publication::Period>::before(a0)
    }
};
const _: () = {
    fn calls(a0: publication::Period, a1: u16) -> Result<jiff::civil::Date, error::Error> {
        <publication::Period>::days_after(a0, a1)
    }
};
const _: () = {
    fn calls(a0: publication::Period, a1: jiff::civil::Date) -> bool {
        <publication::Period>::contains(a0, a1)
    }
};
const _: () = {
    fn calls(a0: publication::Period, a1: &jiff::tz::TimeZone) -> Result<(i64, i64), error::Error> {
        <publication::Period>::bounds_ms(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: publication::Period,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + serde::Serialize
    + std::fmt::Debug
    + std::fmt::Display
    + std::hash::Hash
    + std::str::FromStr<Err = error::Error> {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Period) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::PlaceErrors as _;
const _: () = {
    fn fields(it: &publication::PlaceErrors) {
        let _: &[std::collections::BTreeMap<String, u32>] = typed(&it.0);
    }
};
const _: () = {
    fn literal() -> publication::PlaceErrors {
        publication::PlaceErrors(any())
    }
};
const _: () = {
    fn calls(
        a0: &publication::PlaceErrors,
        a1: &[publication::model::Dimension],
        a2: &[publication::Word],
    ) -> Option<u32> {
        <publication::PlaceErrors>::hundredths(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &publication::PlaceErrors,
        a1: &[publication::model::Dimension],
        a2: &[publication::Word],
    ) -> Option<f64> {
        <publication::PlaceErrors>::share(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: publication::PlaceErrors,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::Publication as _;
const _: () = {
    fn fields(it: &publication::Publication) {
        let _: &[std::path::PathBuf] = typed(&it.path);
        let _: &[publication::Manifest] = typed(&it.manifest);
        let _: &[publication::Sheet] = typed(&it.sheet);
        let _: &[publication::Metrics] = typed(&it.metrics);
    }
};
const _: () = {
    fn literal() -> publication::Publication {
        publication::Publication { path: any(), manifest: any(), sheet: any(), metrics: any() }
    }
};
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<publication::Publication> {
        <publication::Publication>::read(a0)
    }
};
const _: () = {
    fn calls(
        a0: publication::Read<'_>,
        a1: &std::path::Path,
        a2: Option<&str>,
    ) -> error::Result<publication::Publication> {
        <publication::Publication>::read_on(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: publication::Publication) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::QualityRecord as _;
const _: () = {
    fn fields(it: &publication::QualityRecord) {
        let _: &[String] = typed(&it.rows);
        let _: &[u32] = typed(&it.kept);
        let _: &[Option<u32>] = typed(&it.limit);
        let _: &[Vec<publication::CellsBin>] = typed(&it.cells_per_person);
        let _: &[Option<String>] = typed(&it.weighed_by);
        let _: &[Option<String>] = typed(&it.coarse_totals_rho);
        let _: &[Option<publication::Share>] = typed(&it.bounding_loss);
        let _: &[Option<publication::RescalingFactor>] = typed(&it.dilution);
        let _: &[Option<publication::Share>] = typed(&it.coverage);
        let _: &[Option<publication::Share>] = typed(&it.outside);
        let _: &[Option<publication::Share>] = typed(&it.visible);
        let _: &[std::collections::BTreeMap<String, publication::Share>] =
            typed(&it.visible_by_region);
    }
};
const _: () = {
    fn literal() -> publication::QualityRecord {
        publication::QualityRecord {
            rows: any(),
            kept: any(),
            limit: any(),
            cells_per_person: any(),
            weighed_by: any(),
            coarse_totals_rho: any(),
            bounding_loss: any(),
            dilution: any(),
            coverage: any(),
            outside: any(),
            visible: any(),
            visible_by_region: any(),
        }
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this publication::QualityRecord,
    ) -> impl Iterator<Item = (String, publication::Share)> + 'this {
        <publication::QualityRecord>::histogram(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::QualityRecord,
    ) -> impl Clone + Default + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::QualityRecord) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::QuantilesRecord as _;
const _: () = {
    fn fields(it: &publication::QuantilesRecord) {
        let _: &[publication::Measure] = typed(&it.measure);
        let _: &[Vec<u64>] = typed(&it.edges);
        let _: &[String] = typed(&it.rho);
        let _: &[f64] = typed(&it.sigma);
    }
};
const _: () = {
    fn literal() -> publication::QuantilesRecord {
        publication::QuantilesRecord { measure: any(), edges: any(), rho: any(), sigma: any() }
    }
};
const _: () = {
    fn implements(
        it: publication::QuantilesRecord,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::QuantilesRecord) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::QuestionRecord as _;
const _: () = {
    fn fields(it: &publication::QuestionRecord) {
        let _: &[publication::View] = typed(&it.view);
        let _: &[Vec<publication::Filter>] = typed(&it.filters);
        let _: &[publication::Selection] = typed(&it.selection);
        let _: &[String] = typed(&it.records);
    }
};
const _: () = {
    fn literal() -> publication::QuestionRecord {
        publication::QuestionRecord {
            view: any(),
            filters: any(),
            selection: any(),
            records: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: publication::QuestionRecord,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::QuestionRecord) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::RANGE_ENDS as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 2]] = typed(&publication::RANGE_ENDS);
    }
};

use publication::Ratio as _;
const _: () = {
    fn fields(it: &publication::Ratio) {
        let _: &[f64] = typed(&it.value);
        let _: &[f64] = typed(&it.lo);
        let _: &[f64] = typed(&it.hi);
    }
};
const _: () = {
    fn literal() -> publication::Ratio {
        publication::Ratio { value: any(), lo: any(), hi: any() }
    }
};
const _: () = {
    const fn calls(a0: f64) -> publication::Ratio {
        <publication::Ratio>::exact(a0)
    }
};
const _: () = {
    fn calls<const N: usize>(
        a0: [publication::Ratio; N],
        a1: impl Fn([f64; N]) -> f64,
    ) -> Option<publication::Ratio> {
        <publication::Ratio>::of::<N>(a0, a1)
    }
};
const _: () = {
    fn calls(a0: publication::Ratio, a1: publication::Ratio) -> Option<publication::Ratio> {
        <publication::Ratio>::over(a0, a1)
    }
};
const _: () = {
    fn calls(a0: publication::Ratio, a1: publication::Ratio) -> Option<publication::Ratio> {
        <publication::Ratio>::share(a0, a1)
    }
};
const _: () = {
    fn calls(a0: impl IntoIterator<Item = publication::Ratio>) -> publication::Ratio {
        <publication::Ratio>::sum(a0)
    }
};
const _: () = {
    fn calls(a0: publication::Ratio, a1: f64) -> publication::Ratio {
        <publication::Ratio>::times(a0, a1)
    }
};
const _: () = {
    fn calls(a0: publication::Ratio, a1: f64) -> publication::Ratio {
        <publication::Ratio>::at_most(a0, a1)
    }
};
const _: () = {
    fn calls(a0: publication::Ratio, a1: f64) -> publication::Ratio {
        <publication::Ratio>::at_least(a0, a1)
    }
};
const _: () = {
    fn calls(a0: publication::Ratio, a1: i32) -> publication::Ratio {
        <publication::Ratio>::rounded(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: publication::Ratio,
    ) -> impl Clone
    + Copy
    + From<publication::Estimate>
    + PartialEq
    + Send
    + Sync
    + serde::Serialize
    + std::fmt::Debug {
        it
    }
};

use publication::Read as _;
const _: () = {
    fn is_same<'disk>(_: &publication::Read<'disk>) {
        let _: std::marker::PhantomData<
            &'disk dyn Fn(&std::path::Path) -> std::io::Result<Vec<u8>>,
        > = std::marker::PhantomData::<publication::Read<'disk>>;
    }
};

use publication::RescalingFactor as _;
const _: () = {
    fn fields(it: &publication::RescalingFactor) {
        let _: &[f64] = typed(&it.factor);
        let _: &[f64] = typed(&it.error);
        let _: &[Option<[f64; 2]>] = typed(&it.range);
    }
};
const _: () = {
    fn literal() -> publication::RescalingFactor {
        publication::RescalingFactor { factor: any(), error: any(), range: any() }
    }
};
const _: () = {
    fn implements(
        it: publication::RescalingFactor,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::RescalingFactor) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Row as _;
const _: () = {
    fn fields(it: &publication::Row) {
        let _: &[publication::Word] = typed(&it.level);
        let _: &[Box<[publication::Word]>] = typed(&it.labels);
        let _: &[Option<publication::Estimate>] = typed(&it.people);
        let _: &[Box<[Option<publication::Estimate>]>] = typed(&it.sums);
        let _: &[Box<[publication::Estimate]>] = typed(&it.quantiles);
        let _: &[publication::Shares] = typed(&it.shares);
        let _: &[u8] = typed(&it.bias);
    }
};
const _: () = {
    fn literal() -> publication::Row {
        publication::Row {
            level: any(),
            labels: any(),
            people: any(),
            sums: any(),
            quantiles: any(),
            shares: any(),
            bias: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &publication::Row) -> f64 {
        <publication::Row>::bias(a0)
    }
};
const _: () = {
    const fn calls(a0: &publication::Row) -> bool {
        <publication::Row>::is_bounded(a0)
    }
};
const _: () = {
    const fn calls(a0: &publication::Row) -> &'static str {
        <publication::Row>::status(a0)
    }
};
const _: () = {
    fn implements(it: publication::Row) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::SHARE_COLUMNS as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 11]] = typed(&publication::SHARE_COLUMNS);
    }
};

use publication::Selection as _;
const _: () = {
    fn fields(it: &publication::Selection) {
        let _: &[Option<publication::JointFilter>] = typed(&it.joint);
        let _: &[Vec<publication::Partition>] = typed(&it.merges);
        let _: &[Vec<publication::Cohort>] = typed(&it.cohorts);
    }
};
const _: () = {
    fn literal() -> publication::Selection {
        publication::Selection { joint: any(), merges: any(), cohorts: any() }
    }
};
const _: () = {
    const fn calls(a0: &publication::Selection) -> bool {
        <publication::Selection>::is_empty(a0)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this publication::Selection,
        a1: publication::model::Dimension,
    ) -> Option<&'this publication::Partition> {
        <publication::Selection>::merge(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: publication::Selection,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Selection) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::SeriesRecord as _;
const _: () = {
    fn fields(it: &publication::SeriesRecord) {
        let _: &[String] = typed(&it.charge);
        let _: &[String] = typed(&it.rho);
        let _: &[String] = typed(&it.delta);
        let _: &[Vec<u8>] = typed(&it.added);
        let _: &[Vec<u8>] = typed(&it.lost);
    }
};
const _: () = {
    fn literal() -> publication::SeriesRecord {
        publication::SeriesRecord {
            charge: any(),
            rho: any(),
            delta: any(),
            added: any(),
            lost: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: publication::SeriesRecord,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::SeriesRecord) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Share as _;
const _: () = {
    fn fields(it: &publication::Share) {
        let _: &[f64] = typed(&it.value);
        let _: &[f64] = typed(&it.lo);
        let _: &[f64] = typed(&it.hi);
    }
};
const _: () = {
    fn literal() -> publication::Share {
        publication::Share { value: any(), lo: any(), hi: any() }
    }
};
const _: () = {
    fn implements(
        it: publication::Share,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::Share) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Shares as _;
const _: () = {
    fn fields(it: &publication::Shares) {
        let _: &[Option<(i64, publication::Ratio)>] = typed(&it.reach);
        let _: &[Option<(i64, publication::Ratio)>] = typed(&it.composition);
        let _: &[Option<publication::Ratio>] = typed(&it.index);
    }
};
const _: () = {
    fn literal() -> publication::Shares {
        publication::Shares { reach: any(), composition: any(), index: any() }
    }
};
const _: () = {
    fn calls(a0: publication::Shares) -> publication::Shares {
        <publication::Shares>::printed(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Shares) -> Vec<String> {
        <publication::Shares>::fields(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Shares) -> [Option<f64>; 11] {
        <publication::Shares>::numbers(a0)
    }
};
const _: () = {
    fn calls(a0: &csv::StringRecord, a1: usize) -> Option<publication::Shares> {
        <publication::Shares>::parse(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: publication::Shares,
    ) -> impl Clone + Copy + Default + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::Sheet as _;
const _: () = {
    fn fields(it: &publication::Sheet) {
        let _: &[Vec<publication::model::Dimension>] = typed(&it.keys);
        let _: &[Vec<publication::Measure>] = typed(&it.measures);
        let _: &[Option<publication::Measure>] = typed(&it.quantiles);
        let _: &[bool] = typed(&it.shares);
        let _: &[bool] = typed(&it.bias);
        let _: &[Vec<publication::Row>] = typed(&it.rows);
        let _: &[publication::Missing] = typed(&it.missing);
        let _: &[publication::PlaceErrors] = typed(&it.places);
        let _: &[publication::Outages] = typed(&it.outages);
        let _: &[Option<publication::Allowance>] = typed(&it.allowance);
    }
};
const _: () = {
    fn literal() -> publication::Sheet {
        publication::Sheet {
            keys: any(),
            measures: any(),
            quantiles: any(),
            shares: any(),
            bias: any(),
            rows: any(),
            missing: any(),
            places: any(),
            outages: any(),
            allowance: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &publication::Sheet) -> bool {
        <publication::Sheet>::has_outages(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Sheet, a1: &publication::Row) -> f64 {
        <publication::Sheet>::outage(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::Sheet, a1: &publication::Row) -> bool {
        <publication::Sheet>::is_missing(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::Sheet) -> bool {
        <publication::Sheet>::has_places(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Sheet, a1: &publication::Row) -> &'static str {
        <publication::Sheet>::status(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::Sheet) -> impl Iterator<Item = String> {
        <publication::Sheet>::range_columns(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Sheet, a1: &publication::Row) -> impl Iterator<Item = Option<i64>> {
        <publication::Sheet>::ranges(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &publication::Sheet,
        a1: &publication::Row,
        a2: Option<publication::Measure>,
    ) -> [Option<i64>; 2] {
        <publication::Sheet>::range(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &publication::Sheet) -> Vec<String> {
        <publication::Sheet>::header(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::Sheet) -> error::Result<Vec<u8>> {
        <publication::Sheet>::to_csv(a0)
    }
};
const _: () = {
    fn calls(a0: &[u8]) -> error::Result<publication::Sheet> {
        <publication::Sheet>::from_csv(a0)
    }
};
const _: () = {
    fn calls<'sheet>(
        a0: &'sheet publication::Sheet,
        a1: &'sheet str,
        a2: &[publication::model::Dimension],
    ) -> impl Iterator<Item = (Vec<&'sheet str>, &'sheet publication::Row)> + use<'sheet> {
        <publication::Sheet>::level(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: publication::Sheet,
    ) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::SumRecord as _;
const _: () = {
    fn fields(it: &publication::SumRecord) {
        let _: &[publication::Measure] = typed(&it.measure);
        let _: &[Option<u64>] = typed(&it.cap);
        let _: &[Option<u64>] = typed(&it.clipped_at);
        let _: &[Option<f64>] = typed(&it.bounding_loss);
        let _: &[String] = typed(&it.rho);
        let _: &[f64] = typed(&it.sigma);
    }
};
const _: () = {
    fn literal() -> publication::SumRecord {
        publication::SumRecord {
            measure: any(),
            cap: any(),
            clipped_at: any(),
            bounding_loss: any(),
            rho: any(),
            sigma: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: publication::SumRecord,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::SumRecord) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::View as _;
publication::without_additions! { const _: () = { fn matches(it: &publication::View) { match it { publication::View::Subscriber => {} publication::View::Visit => {} publication::View::Presence => {} publication::View::Stay => {} publication::View::Trip => {} publication::View::Routine => {} publication::View::ZonePresence => {} publication::View::LocatedVisit => {} publication::View::StaySite => {} publication::View::Present => {} publication::View::Pair => {} publication::View::Inbound => {} publication::View::Outbound => {} publication::View::Activity => {} publication::View::Migration => {} } } }; }
publication::without_additions! { const _: () = { fn reads() { let _: &[[publication::View; 15]] = typed(&<publication::View>::ALL); } }; }
const _: () = {
    const fn calls(a0: publication::View) -> &'static str {
        <publication::View>::name(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> Option<publication::View> {
        <publication::View>::named(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::View) -> usize {
        <publication::View>::number(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::View) -> &'static publication::model::OfView {
        <publication::View>::facts(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::View, a1: publication::model::Holds) -> bool {
        <publication::View>::has(a0, a1)
    }
};
const _: () = {
    fn calls(a0: publication::View) -> impl Iterator<Item = publication::model::Dimension> {
        <publication::View>::dimensions(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::View, a1: publication::Measure) -> u64 {
        <publication::View>::most_a_day(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: publication::View) -> bool {
        <publication::View>::is_of_stays(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::View) -> bool {
        <publication::View>::is_of_web(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::View) -> bool {
        <publication::View>::is_of_presence(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::View) -> bool {
        <publication::View>::is_crossed(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::View) -> bool {
        <publication::View>::is_weighted(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::View) -> bool {
        <publication::View>::is_of_journeys(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::View) -> u8 {
        <publication::View>::earlier_months(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::View,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + serde::Serialize
    + std::fmt::Debug
    + std::hash::Hash {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::View) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Weighted as _;
const _: () = {
    fn fields(it: &publication::Weighted) {
        let _: &[Vec<publication::Measure>] = typed(&it.measures);
        let _: &[std::collections::BTreeMap<usize, publication::WeightedRow>] = typed(&it.rows);
    }
};
const _: () = {
    fn literal() -> publication::Weighted {
        publication::Weighted { measures: any(), rows: any() }
    }
};
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&<publication::Weighted>::FILE);
    }
};
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&<publication::Weighted>::PARQUET);
    }
};
const _: () = {
    fn reads() {
        let _: &[[&'static str; 2]] = typed(&<publication::Weighted>::WEIGHT);
    }
};
const _: () = {
    fn calls(a0: &[publication::Measure]) -> impl Iterator<Item = String> {
        <publication::Weighted>::columns(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> Option<(&str, &str)> {
        <publication::Weighted>::counted_in(a0)
    }
};
const _: () = {
    fn calls(
        a0: &publication::Weighted,
        a1: usize,
        a2: &[publication::Measure],
    ) -> impl Iterator<Item = Option<i64>> {
        <publication::Weighted>::values(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &publication::Weighted, a1: usize) -> Option<[f64; 2]> {
        <publication::Weighted>::weight(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &publication::Weighted,
        a1: &publication::Sheet,
        a2: (usize, &publication::Row),
    ) -> bool {
        <publication::Weighted>::is_missing(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &publication::Weighted, a1: &publication::Sheet) -> publication::Sheet {
        <publication::Weighted>::applied_to(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &publication::Weighted,
        a1: &publication::Sheet,
    ) -> impl Iterator<Item = (usize, publication::Row)> {
        <publication::Weighted>::published(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::Weighted, a1: &publication::Sheet) -> error::Result<Vec<u8>> {
        <publication::Weighted>::to_csv(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: publication::Read<'_>,
        a1: &std::path::Path,
        a2: &publication::Manifest,
    ) -> error::Result<Option<publication::Weighted>> {
        <publication::Weighted>::read(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: &publication::Manifest,
    ) -> error::Result<Option<Vec<publication::Measure>>> {
        <publication::Weighted>::measures_in(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &[u8]) -> Option<publication::Weighted> {
        <publication::Weighted>::from_csv(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::Weighted,
    ) -> impl Clone + Default + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::WeightedRow as _;
const _: () = {
    fn fields(it: &publication::WeightedRow) {
        let _: &[Option<publication::Estimate>] = typed(&it.people);
        let _: &[Box<[Option<publication::Estimate>]>] = typed(&it.sums);
        let _: &[Box<[[Option<i64>; 2]]>] = typed(&it.ranges);
        let _: &[publication::Word] = typed(&it.by);
        let _: &[Option<[f64; 2]>] = typed(&it.weight);
    }
};
const _: () = {
    fn literal() -> publication::WeightedRow {
        publication::WeightedRow {
            people: any(),
            sums: any(),
            ranges: any(),
            by: any(),
            weight: any(),
        }
    }
};
const _: () = {
    fn calls(
        a0: (&publication::Sheet, &publication::Row),
        a1: [f64; 3],
        a2: publication::Word,
        a3: u32,
    ) -> publication::WeightedRow {
        <publication::WeightedRow>::of(a0, a1, a2, a3)
    }
};
const _: () = {
    fn implements(
        it: publication::WeightedRow,
    ) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::WeightsRecord as _;
const _: () = {
    fn fields(it: &publication::WeightsRecord) {
        let _: &[String] = typed(&it.residents_release);
        let _: &[String] = typed(&it.population_hash);
        let _: &[u32] = typed(&it.w_max);
    }
};
const _: () = {
    fn literal() -> publication::WeightsRecord {
        publication::WeightsRecord {
            residents_release: any(),
            population_hash: any(),
            w_max: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: publication::WeightsRecord,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::WeightsRecord) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::Word as _;
const _: () = {
    fn calls<'this>(a0: &'this publication::Word) -> &'this str {
        <publication::Word>::as_str(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::Word,
    ) -> impl Clone
    + Eq
    + From<&'static str>
    + Ord
    + PartialEq
    + PartialEq<&'static str>
    + PartialEq<str>
    + PartialOrd
    + Send
    + Sync
    + std::borrow::Borrow<str>
    + std::fmt::Debug
    + std::fmt::Display
    + std::hash::Hash
    + std::ops::Deref<Target = str> {
        it
    }
};

use publication::Words as _;
const _: () = {
    fn calls(a0: &mut publication::Words, a1: &str) -> publication::Word {
        <publication::Words>::of(a0, a1)
    }
};
const _: () = {
    fn implements(it: publication::Words) -> impl Default + Send + Sync {
        it
    }
};

use publication::about as _;
const _: () = {
    fn calls(a0: &str) -> &str {
        publication::about(a0)
    }
};

use publication::caveat as _;
const _: () = {
    fn calls(a0: &str) -> Option<&'static str> {
        publication::caveat(a0)
    }
};

use publication::dimension as _;

use publication::dimension::ALL as _;
publication::without_additions! { const _: () = { fn reads() { let _: &[[publication::model::Dimension; 50]] = typed(&publication::dimension::ALL); } }; }

use publication::dimension::ATTRIBUTES as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&publication::dimension::ATTRIBUTES);
    }
};

use publication::dimension::CodeList as _;
const _: () = {
    fn calls(
        a0: &publication::dimension::CodeList,
        a1: &publication::Partition,
    ) -> publication::dimension::CodeList {
        <publication::dimension::CodeList>::merged(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this publication::dimension::CodeList) -> &'this [String] {
        <publication::dimension::CodeList>::labels(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this publication::dimension::CodeList) -> &'this [u32] {
        <publication::dimension::CodeList>::positions(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::dimension::CodeList,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::dimension::CodeList) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::dimension::Codes as _;
const _: () = {
    fn calls(
        a0: &reference::Geography,
        a1: &reference::SiteList,
        a2: &[String],
    ) -> publication::dimension::Codes {
        <publication::dimension::Codes>::new(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this publication::dimension::Codes) -> &'this [String] {
        <publication::dimension::Codes>::coverage(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this publication::dimension::Codes) -> &'this [String] {
        <publication::dimension::Codes>::partly_covered(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::dimension::Codes, a1: usize) -> Option<u16> {
        <publication::dimension::Codes>::district_of(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &publication::dimension::Codes,
        a1: publication::model::Dimension,
        a2: usize,
    ) -> usize {
        <publication::dimension::Codes>::of_row(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this publication::dimension::Codes) -> &'this reference::Levels {
        <publication::dimension::Codes>::levels(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::dimension::Codes, a1: usize) -> Option<reference::Point> {
        <publication::dimension::Codes>::middle_of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::dimension::Codes, a1: usize, a2: usize) -> Option<u8> {
        <publication::dimension::Codes>::ring(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this publication::dimension::Codes,
        a1: publication::model::Dimension,
    ) -> &'this publication::dimension::CodeList {
        <publication::dimension::Codes>::list(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: publication::dimension::Codes,
        a1: publication::Period,
    ) -> publication::dimension::Codes {
        <publication::dimension::Codes>::for_questions(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: publication::dimension::Codes,
        a1: publication::model::Dimension,
        a2: &std::collections::BTreeSet<String>,
    ) -> publication::dimension::Codes {
        <publication::dimension::Codes>::confined(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: publication::dimension::Codes,
        a1: &publication::Partition,
    ) -> publication::dimension::Codes {
        <publication::dimension::Codes>::merged(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: publication::dimension::Codes,
        a1: publication::model::Dimension,
    ) -> publication::dimension::Codes {
        <publication::dimension::Codes>::and_any(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &publication::dimension::Codes,
        a1: publication::model::Dimension,
    ) -> Option<usize> {
        <publication::dimension::Codes>::any(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: publication::dimension::Codes,
        a1: &[publication::dimension::lists::NamedList],
    ) -> publication::dimension::Codes {
        <publication::dimension::Codes>::with_named(a0, a1)
    }
};
const _: () = {
    const fn calls<'this>(
        a0: &'this publication::dimension::Codes,
    ) -> &'this publication::dimension::lists::Lists {
        <publication::dimension::Codes>::named(a0)
    }
};
const _: () = {
    fn calls(
        a0: publication::dimension::Codes,
        a1: publication::Period,
    ) -> publication::dimension::Codes {
        <publication::dimension::Codes>::with_days(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::dimension::Codes) -> String {
        <publication::dimension::Codes>::hash(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::dimension::Codes, a1: publication::model::Dimension) -> String {
        <publication::dimension::Codes>::hash_of(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: publication::dimension::Codes,
        a1: &publication::dimension::dayparts::Dayparts,
    ) -> publication::dimension::Codes {
        <publication::dimension::Codes>::with_dayparts(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::dimension::Codes) -> publication::dimension::dayparts::Dayparts {
        <publication::dimension::Codes>::dayparts(a0)
    }
};
const _: () = {
    fn calls<'all>(
        a0: publication::dimension::Codes,
        a1: impl IntoIterator<Item = &'all reference::OwnZone>,
    ) -> publication::dimension::Codes {
        <publication::dimension::Codes>::with_zones(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this publication::dimension::Codes,
        a1: publication::model::Dimension,
    ) -> impl Iterator<Item = (u16, &'this reference::OwnZone)> {
        <publication::dimension::Codes>::zones(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::dimension::Codes, a1: publication::model::Dimension) -> u64 {
        <publication::dimension::Codes>::overlap(a0, a1)
    }
};
const _: () = {
    fn implements(it: publication::dimension::Codes) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::dimension::DAY_TYPES as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 2]] = typed(&publication::dimension::DAY_TYPES);
    }
};

use publication::dimension::Dimension as _;
const _: () = {
    fn is_same(_: &publication::dimension::Dimension) {
        let _: std::marker::PhantomData<publication::model::Dimension> =
            std::marker::PhantomData::<publication::dimension::Dimension>;
    }
};

use publication::dimension::Field as _;
const _: () = {
    fn is_same(_: &publication::dimension::Field) {
        let _: std::marker::PhantomData<publication::model::Field> =
            std::marker::PhantomData::<publication::dimension::Field>;
    }
};

use publication::dimension::GENDERS_PLUS as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 2]] = typed(&publication::dimension::GENDERS_PLUS);
    }
};

use publication::dimension::NOWHERE as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&publication::dimension::NOWHERE);
    }
};

use publication::dimension::Role as _;
const _: () = {
    fn is_same(_: &publication::dimension::Role) {
        let _: std::marker::PhantomData<publication::model::Role> =
            std::marker::PhantomData::<publication::dimension::Role>;
    }
};

use publication::dimension::UNKNOWN as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::dimension::UNKNOWN);
    }
};

use publication::dimension::bands as _;

use publication::dimension::bands::ACTIVITIES as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 3]] = typed(&publication::dimension::bands::ACTIVITIES);
    }
};

use publication::dimension::bands::AGREEMENTS as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 6]] = typed(&publication::dimension::bands::AGREEMENTS);
    }
};

use publication::dimension::bands::Bands as _;
const _: () = {
    fn calls(a0: publication::dimension::bands::Bands, a1: f64) -> Option<u8> {
        <publication::dimension::bands::Bands>::of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: publication::dimension::bands::Bands, a1: f64) -> Option<&'static str> {
        <publication::dimension::bands::Bands>::label(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: publication::dimension::bands::Bands) -> &'static [(&'static str, u32)] {
        <publication::dimension::bands::Bands>::edges(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::dimension::bands::Bands,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::dimension::bands::DAYPARTS as _;
const _: () = {
    fn reads() {
        let _: &[publication::dimension::bands::Bands] =
            typed(&publication::dimension::bands::DAYPARTS);
    }
};

use publication::dimension::bands::DAYPART_HOURS as _;
const _: () = {
    fn reads() {
        let _: &[[u8; 5]] = typed(&publication::dimension::bands::DAYPART_HOURS);
    }
};

use publication::dimension::bands::DAYS_AWAY as _;
const _: () = {
    fn reads() {
        let _: &[publication::dimension::bands::Bands] =
            typed(&publication::dimension::bands::DAYS_AWAY);
    }
};

use publication::dimension::bands::DAY_TYPES as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 2]] = typed(&publication::dimension::bands::DAY_TYPES);
    }
};

use publication::dimension::bands::DISTANCES as _;
const _: () = {
    fn reads() {
        let _: &[publication::dimension::bands::Bands] =
            typed(&publication::dimension::bands::DISTANCES);
    }
};

use publication::dimension::bands::DWELL as _;
const _: () = {
    fn reads() {
        let _: &[publication::dimension::bands::Bands] =
            typed(&publication::dimension::bands::DWELL);
    }
};

use publication::dimension::bands::GENDERS_PLUS as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 2]] = typed(&publication::dimension::bands::GENDERS_PLUS);
    }
};

use publication::dimension::bands::JOURNEYS as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 2]] = typed(&publication::dimension::bands::JOURNEYS);
    }
};

use publication::dimension::bands::PASSER as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::dimension::bands::PASSER);
    }
};

use publication::dimension::bands::PURPOSES as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 3]] = typed(&publication::dimension::bands::PURPOSES);
    }
};

use publication::dimension::bands::RADII as _;
const _: () = {
    fn reads() {
        let _: &[publication::dimension::bands::Bands] =
            typed(&publication::dimension::bands::RADII);
    }
};

use publication::dimension::bands::RINGS as _;
const _: () = {
    fn reads() {
        let _: &[publication::dimension::bands::Bands] =
            typed(&publication::dimension::bands::RINGS);
    }
};

use publication::dimension::bands::STAYERS as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 3]] = typed(&publication::dimension::bands::STAYERS);
    }
};

use publication::dimension::bands::TRIPS_A_DAY as _;
const _: () = {
    fn reads() {
        let _: &[publication::dimension::bands::Bands] =
            typed(&publication::dimension::bands::TRIPS_A_DAY);
    }
};

use publication::dimension::bands::VISIT_FREQUENCIES as _;
const _: () = {
    fn reads() {
        let _: &[publication::dimension::bands::Bands] =
            typed(&publication::dimension::bands::VISIT_FREQUENCIES);
    }
};

use publication::dimension::bands::WORKER as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&publication::dimension::bands::WORKER);
    }
};

use publication::dimension::bands::ends as _;
const _: () = {
    const fn calls(a0: [u8; 2]) -> u8 {
        publication::dimension::bands::ends(a0)
    }
};

use publication::dimension::bands::night_and_frequency as _;
const _: () = {
    fn calls(a0: bool, a1: u8) -> u8 {
        publication::dimension::bands::night_and_frequency(a0, a1)
    }
};

use publication::dimension::bands::ring as _;
const _: () = {
    fn calls(a0: reference::Point, a1: reference::Point) -> Option<u8> {
        publication::dimension::bands::ring(a0, a1)
    }
};

use publication::dimension::dayparts as _;

use publication::dimension::dayparts::Dayparts as _;
const _: () = {
    fn calls<'this>(a0: &'this publication::dimension::dayparts::Dayparts) -> &'this [String] {
        <publication::dimension::dayparts::Dayparts>::labels(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::dimension::dayparts::Dayparts) -> bool {
        <publication::dimension::dayparts::Dayparts>::are_usual(a0)
    }
};
const _: () = {
    fn calls(a0: &publication::dimension::dayparts::Dayparts, a1: u8) -> Option<usize> {
        <publication::dimension::dayparts::Dayparts>::position(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &publication::dimension::dayparts::Dayparts) -> Vec<u8> {
        <publication::dimension::dayparts::Dayparts>::middles(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::dimension::dayparts::Dayparts,
    ) -> impl Clone
    + Default
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::convert::TryFrom<Vec<String>, Error = String>
    + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(
        it: publication::dimension::dayparts::Dayparts,
    ) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::dimension::dayparts::holds as _;
const _: () = {
    fn calls(a0: &str, a1: u8) -> bool {
        publication::dimension::dayparts::holds(a0, a1)
    }
};

use publication::dimension::dayparts::middle as _;
const _: () = {
    fn calls(a0: &str) -> Option<u8> {
        publication::dimension::dayparts::middle(a0)
    }
};

use publication::dimension::lists as _;

use publication::dimension::lists::COMBINED_MAX as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&publication::dimension::lists::COMBINED_MAX);
    }
};

use publication::dimension::lists::Lists as _;
const _: () = {
    fn calls<'this>(
        a0: &'this publication::dimension::lists::Lists,
    ) -> &'this [publication::dimension::lists::NamedList] {
        <publication::dimension::lists::Lists>::all(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this publication::dimension::lists::Lists) -> &'this [Vec<u64>] {
        <publication::dimension::lists::Lists>::bits(a0)
    }
};
const _: () = {
    fn calls(
        a0: &publication::dimension::lists::Lists,
    ) -> impl Iterator<Item = std::ops::Range<usize>> {
        <publication::dimension::lists::Lists>::combinations(a0)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this publication::dimension::lists::Lists,
    ) -> Option<(&'this publication::dimension::lists::NamedList, &'this str)> {
        <publication::dimension::lists::Lists>::unknown(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::dimension::lists::Lists,
    ) -> impl Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(
        it: publication::dimension::lists::Lists,
    ) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::dimension::lists::MEMBERS_MAX as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&publication::dimension::lists::MEMBERS_MAX);
    }
};

use publication::dimension::lists::MEMBERS_OF as _;
const _: () = {
    fn reads() {
        let _: &[[publication::model::Dimension; 3]] =
            typed(&publication::dimension::lists::MEMBERS_OF);
    }
};

use publication::dimension::lists::NamedList as _;
const _: () = {
    fn fields(it: &publication::dimension::lists::NamedList) {
        let _: &[String] = typed(&it.name);
        let _: &[Vec<String>] = typed(&it.members);
    }
};
const _: () = {
    fn literal() -> publication::dimension::lists::NamedList {
        publication::dimension::lists::NamedList { name: any(), members: any() }
    }
};
const _: () = {
    fn implements(
        it: publication::dimension::lists::NamedList,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(
        it: publication::dimension::lists::NamedList,
    ) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::dimension::lists::SPANS as _;
const _: () = {
    fn reads() {
        let _: &[[&'static str; 2]] = typed(&publication::dimension::lists::SPANS);
    }
};

use publication::dimension::lists::VISITS_AT_LEAST as _;
const _: () = {
    fn reads() {
        let _: &[[usize; 4]] = typed(&publication::dimension::lists::VISITS_AT_LEAST);
    }
};

use publication::lower_bound_name as _;
const _: () = {
    fn calls(a0: publication::model::Dimension, a1: &str) -> Option<String> {
        publication::lower_bound_name(a0, a1)
    }
};

use publication::measured as _;
const _: () = {
    fn calls(a0: &str, a1: u32) -> String {
        publication::measured(a0, a1)
    }
};

use publication::model as _;

use publication::model::Column as _;
const _: () = {
    fn is_same(_: &publication::model::Column) {
        let _: std::marker::PhantomData<(&'static str, publication::model::Holds, &'static str)> =
            std::marker::PhantomData::<publication::model::Column>;
    }
};

use publication::model::Dimension as _;
publication::without_additions! { const _: () = { fn matches(it: &publication::model::Dimension) { match it { publication::model::Dimension::List => {} publication::model::Dimension::Combination => {} publication::model::Dimension::VisitsAtLeast => {} publication::model::Dimension::Span => {} publication::model::Dimension::Sector => {} publication::model::Dimension::District => {} publication::model::Dimension::Area => {} publication::model::Dimension::Zone => {} publication::model::Dimension::OriginZone => {} publication::model::Dimension::DestinationZone => {} publication::model::Dimension::PresentIn => {} publication::model::Dimension::PresentLad => {} publication::model::Dimension::AlsoIn => {} publication::model::Dimension::AlsoInLad => {} publication::model::Dimension::Mcc => {} publication::model::Dimension::Journey => {} publication::model::Dimension::Origin => {} publication::model::Dimension::OriginLad => {} publication::model::Dimension::Destination => {} publication::model::Dimension::DestinationLad => {} publication::model::Dimension::NightHome => {} publication::model::Dimension::NightHomeLad => {} publication::model::Dimension::Workplace => {} publication::model::Dimension::WorkplaceLad => {} publication::model::Dimension::Day => {} publication::model::Dimension::Hour => {} publication::model::Dimension::Daypart => {} publication::model::Dimension::DayType => {} publication::model::Dimension::ZoneSegment => {} publication::model::Dimension::Segment => {} publication::model::Dimension::Night => {} publication::model::Dimension::Dwell => {} publication::model::Dimension::VisitFrequency => {} publication::model::Dimension::HomeDistance => {} publication::model::Dimension::Purpose => {} publication::model::Dimension::OriginActivity => {} publication::model::Dimension::DestinationActivity => {} publication::model::Dimension::DistanceBand => {} publication::model::Dimension::DaysAway => {} publication::model::Dimension::TripsADay => {} publication::model::Dimension::Radius => {} publication::model::Dimension::HomeAgreement => {} publication::model::Dimension::Site => {} publication::model::Dimension::Brand => {} publication::model::Dimension::Category => {} publication::model::Dimension::Gender => {} publication::model::Dimension::GenderPlus => {} publication::model::Dimension::AgeBand => {} publication::model::Dimension::Region => {} publication::model::Dimension::Lad => {} } } }; }
const _: () = {
    fn calls() -> impl Iterator<Item = publication::model::Dimension> {
        <publication::model::Dimension>::attributes()
    }
};
const _: () = {
    fn calls(a0: publication::model::Dimension) -> Vec<&'static str> {
        <publication::model::Dimension>::words(a0)
    }
};
const _: () = {
    fn calls() -> Vec<publication::model::Dimension> {
        <publication::model::Dimension>::homes()
    }
};
const _: () = {
    fn calls(
        a0: publication::model::Role,
        a1: reference::Level,
    ) -> Option<publication::model::Dimension> {
        <publication::model::Dimension>::place(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> publication::model::Dimension {
        <publication::model::Dimension>::stored(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> publication::model::Field {
        <publication::model::Dimension>::field(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> Option<publication::model::Role> {
        <publication::model::Dimension>::role(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> Option<reference::Level> {
        <publication::model::Dimension>::level(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::is_zone(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::is_home(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::is_by_district(a0)
    }
};
const _: () = {
    fn calls(a0: publication::model::Dimension, a1: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::is_within(a0, a1)
    }
};
const _: () = {
    fn calls(a0: publication::model::Dimension, a1: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::cuts(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::partitions_people(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::divides_districts(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::is_band_of_place(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::is_fine(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::is_of_routine(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::is_of_sites(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::is_of_lists(a0)
    }
};
const _: () = {
    fn calls(a0: publication::model::Dimension) -> bool {
        <publication::model::Dimension>::is_of_stays(a0)
    }
};
publication::without_additions! { const _: () = { fn reads() { let _: &[[publication::model::Dimension; 50]] = typed(&<publication::model::Dimension>::ALL); } }; }
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> &'static str {
        <publication::model::Dimension>::name(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> Option<publication::model::Dimension> {
        <publication::model::Dimension>::named(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> usize {
        <publication::model::Dimension>::number(a0)
    }
};
const _: () = {
    const fn calls(a0: publication::model::Dimension) -> &'static publication::model::OfDimension {
        <publication::model::Dimension>::facts(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::model::Dimension,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + serde::Serialize
    + std::fmt::Debug
    + std::fmt::Display
    + std::hash::Hash {
        it
    }
};
const _: () = {
    fn implements<'de>(it: publication::model::Dimension) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use publication::model::Field as _;
const _: () = {
    fn literal() -> publication::model::Field {
        publication::model::Field::Attribute(any())
    }
};
const _: () = {
    fn literal() -> publication::model::Field {
        publication::model::Field::Place(any())
    }
};
const _: () = {
    fn literal() -> publication::model::Field {
        publication::model::Field::Of(any())
    }
};
const _: () = {
    fn matches(it: &publication::model::Field) {
        match it {
            publication::model::Field::Attribute { 0: a0, .. } => {
                let _: &[usize] = typed(a0);
            }
            publication::model::Field::Place { 0: a0, .. } => {
                let _: &[publication::model::Role] = typed(a0);
            }
            publication::model::Field::Site => {}
            publication::model::Field::Hour => {}
            publication::model::Field::Day => {}
            publication::model::Field::Weekend => {}
            publication::model::Field::Band => {}
            publication::model::Field::Of { 0: a0, .. } => {
                let _: &[publication::model::Dimension] = typed(a0);
            }
            publication::model::Field::Lists => {}
        }
    }
};
const _: () = {
    fn implements(
        it: publication::model::Field,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::model::Holds as _;
const _: () = {
    fn literal() -> publication::model::Holds {
        publication::model::Holds::Bin(any())
    }
};
const _: () = {
    fn literal() -> publication::model::Holds {
        publication::model::Holds::Amount(any())
    }
};
const _: () = {
    fn matches(it: &publication::model::Holds) {
        match it {
            publication::model::Holds::Person => {}
            publication::model::Holds::Bin { 0: a0, .. } => {
                let _: &[publication::model::Dimension] = typed(a0);
            }
            publication::model::Holds::Amount { 0: a0, .. } => {
                let _: &[publication::Measure] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: publication::model::Holds,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::model::Measure as _;
const _: () = {
    fn is_same(_: &publication::model::Measure) {
        let _: std::marker::PhantomData<publication::Measure> =
            std::marker::PhantomData::<publication::model::Measure>;
    }
};

use publication::model::OfDimension as _;
const _: () = {
    fn fields(it: &publication::model::OfDimension) {
        let _: &[publication::model::Field] = typed(&it.field);
        let _: &[publication::model::Values] = typed(&it.values);
        let _: &[bool] = typed(&it.is_hashed);
    }
};
const _: () = {
    fn implements(
        it: publication::model::OfDimension,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::model::OfMeasure as _;
const _: () = {
    fn fields(it: &publication::model::OfMeasure) {
        let _: &[&'static str] = typed(&it.unit);
        let _: &[Option<u64>] = typed(&it.a_day);
        let _: &[&'static str] = typed(&it.summary);
    }
};
const _: () = {
    fn literal() -> publication::model::OfMeasure {
        publication::model::OfMeasure { unit: any(), a_day: any(), summary: any() }
    }
};
const _: () = {
    fn implements(
        it: publication::model::OfMeasure,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::model::OfView as _;
const _: () = {
    fn fields(it: &publication::model::OfView) {
        let _: &[publication::model::Reads] = typed(&it.reads);
        let _: &[&'static str] = typed(&it.summary);
        let _: &[&'static [publication::model::Column]] = typed(&it.columns);
    }
};
const _: () = {
    fn implements(
        it: publication::model::OfView,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::model::Reads as _;
const _: () = {
    fn matches(it: &publication::model::Reads) {
        match it {
            publication::model::Reads::People => {}
            publication::model::Reads::Web => {}
            publication::model::Reads::Presence => {}
            publication::model::Reads::Activity => {}
            publication::model::Reads::Stays => {}
            publication::model::Reads::StaysAndWeb => {}
        }
    }
};
const _: () = {
    fn implements(
        it: publication::model::Reads,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::model::Role as _;
const _: () = {
    fn matches(it: &publication::model::Role) {
        match it {
            publication::model::Role::Home => {}
            publication::model::Role::Present => {}
            publication::model::Role::AlsoIn => {}
            publication::model::Role::Origin => {}
            publication::model::Role::Destination => {}
            publication::model::Role::NightHome => {}
            publication::model::Role::Workplace => {}
        }
    }
};
const _: () = {
    fn implements(
        it: publication::model::Role,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::model::Values as _;
const _: () = {
    fn literal() -> publication::model::Values {
        publication::model::Values::Places(any())
    }
};
const _: () = {
    fn literal() -> publication::model::Values {
        publication::model::Values::Bands(any())
    }
};
const _: () = {
    fn literal() -> publication::model::Values {
        publication::model::Values::Words(any())
    }
};
const _: () = {
    fn literal() -> publication::model::Values {
        publication::model::Values::Listed(any())
    }
};
const _: () = {
    fn literal() -> publication::model::Values {
        publication::model::Values::Groups(any(), any())
    }
};
const _: () = {
    fn literal() -> publication::model::Values {
        publication::model::Values::Numbers(any(), any())
    }
};
const _: () = {
    fn matches(it: &publication::model::Values) {
        match it {
            publication::model::Values::Places { 0: a0, .. } => {
                let _: &[reference::Level] = typed(a0);
            }
            publication::model::Values::Zones => {}
            publication::model::Values::Bands { 0: a0, .. } => {
                let _: &[publication::dimension::bands::Bands] = typed(a0);
            }
            publication::model::Values::Words { 0: a0, .. } => {
                let _: &[&'static [&'static str]] = typed(a0);
            }
            publication::model::Values::Listed { 0: a0, .. } => {
                let _: &[fn() -> Vec<&'static str>] = typed(a0);
            }
            publication::model::Values::Groups { 0: a0, 1: a1, .. } => {
                let _: &[&'static [&'static str]] = typed(a0);
                let _: &[&'static [usize]] = typed(a1);
            }
            publication::model::Values::Numbers { 0: a0, 1: a1, .. } => {
                let _: &[usize] = typed(a0);
                let _: &[usize] = typed(a1);
            }
            publication::model::Values::Given => {}
        }
    }
};
const _: () = {
    fn implements(
        it: publication::model::Values,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use publication::model::View as _;
const _: () = {
    fn is_same(_: &publication::model::View) {
        let _: std::marker::PhantomData<publication::View> =
            std::marker::PhantomData::<publication::model::View>;
    }
};

use publication::omissions as _;
const _: () = {
    fn calls(a0: &publication::Manifest) -> Vec<String> {
        publication::omissions(a0)
    }
};
const _: () = {
    fn implements(
        it: publication::QualityRecord,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
