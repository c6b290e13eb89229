//! The released interface of `lab`. Generated; never edit it.

use crate::{any, typed};

use lab::Attack as _;
const _: () = {
    fn fields(it: &lab::Attack) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[&'static str] = typed(&it.about);
        let _: &[&'static str] = typed(&it.source);
    }
};
const _: () = {
    fn calls(a0: &lab::Attack, a1: &mut lab::Lab<'_>) -> Result<lab::Played, lab::LabError> {
        <lab::Attack>::run(a0, a1)
    }
};
const _: () = {
    fn implements(it: lab::Attack) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use lab::Bounds as _;
const _: () = {
    fn fields(it: &lab::Bounds) {
        let _: &[f64] = typed(&it.advantage);
        let _: &[f64] = typed(&it.auc);
        let _: &[f64] = typed(&it.true_alarms_at_1_percent);
        let _: &[f64] = typed(&it.true_alarms_at_01_percent);
    }
};
const _: () = {
    fn literal() -> lab::Bounds {
        lab::Bounds {
            advantage: any(),
            auc: any(),
            true_alarms_at_1_percent: any(),
            true_alarms_at_01_percent: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: lab::Bounds,
    ) -> impl Clone + Copy + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use lab::Curve as _;
const _: () = {
    fn fields(it: &lab::Curve) {
        let _: &[usize] = typed(&it.rounds);
        let _: &[lab::Interval] = typed(&it.accuracy);
        let _: &[lab::Interval] = typed(&it.auc);
        let _: &[lab::Interval] = typed(&it.advantage);
        let _: &[Option<lab::Interval>] = typed(&it.true_alarms_at_1_percent);
        let _: &[Option<lab::Interval>] = typed(&it.true_alarms_at_01_percent);
        let _: &[Option<lab::Interval>] = typed(&it.worst_target);
    }
};
const _: () = {
    fn literal() -> lab::Curve {
        lab::Curve {
            rounds: any(),
            accuracy: any(),
            auc: any(),
            advantage: any(),
            true_alarms_at_1_percent: any(),
            true_alarms_at_01_percent: any(),
            worst_target: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: lab::Curve,
    ) -> impl Clone + Copy + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use lab::Endpoint as _;
const _: () = {
    fn fields<'own>(it: &lab::Endpoint<'own>) {
        let _: &[&'own dyn Fn(
            &str,
            Option<&serde_json::value::Value>,
        ) -> Result<lab::Response, String>] = typed(&it.send);
        let _: &[&'own str] = typed(&it.purpose);
        let _: &[bool] = typed(&it.may_pay);
    }
};
const _: () = {
    fn literal<'own>() -> lab::Endpoint<'own> {
        lab::Endpoint { send: any(), purpose: any(), may_pay: any() }
    }
};
const _: () = {
    fn implements<'own>(it: lab::Endpoint<'own>) -> impl Clone + Copy {
        it
    }
};

use lab::Engine as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: Option<&lab::PolicyFiles>,
        a2: u64,
        a3: bool,
    ) -> Result<lab::Engine, lab::LabError> {
        <lab::Engine>::prepare(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this lab::Engine) -> &'this [String] {
        <lab::Engine>::left_out(a0)
    }
};
const _: () = {
    fn implements(it: lab::Engine) -> impl Send + Sync {
        it
    }
};

use lab::Facts as _;
const _: () = {
    fn fields<'own>(it: &lab::Facts<'own>) {
        let _: &[&'own str] = typed(&it.instance);
        let _: &[ledger::evidence::Subject<'own>] = typed(&it.subject);
        let _: &[&'own str] = typed(&it.program);
        let _: &[&'own str] = typed(&it.issued);
        let _: &[&'own str] = typed(&it.expires);
        let _: &[u32] = typed(&it.floor);
        let _: &[(privacy::Budget, f64)] = typed(&it.month);
        let _: &[(privacy::Budget, f64)] = typed(&it.year);
        let _: &[&'own [privacy::Budget]] = typed(&it.products);
        let _: &[bool] = typed(&it.is_approved);
    }
};
const _: () = {
    fn literal<'own>() -> lab::Facts<'own> {
        lab::Facts {
            instance: any(),
            subject: any(),
            program: any(),
            issued: any(),
            expires: any(),
            floor: any(),
            month: any(),
            year: any(),
            products: any(),
            is_approved: any(),
        }
    }
};
const _: () = {
    fn implements<'own>(it: lab::Facts<'own>) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use lab::Game as _;
const _: () = {
    fn fields(it: &lab::Game) {
        let _: &[String] = typed(&it.question);
        let _: &[String] = typed(&it.world);
        let _: &[lab::Layer] = typed(&it.layer);
        let _: &[lab::Measure] = typed(&it.measure);
        let _: &[usize] = typed(&it.queries);
        let _: &[usize] = typed(&it.answers);
        let _: &[Vec<lab::Row>] = typed(&it.rows);
        let _: &[f64] = typed(&it.seconds);
    }
};
const _: () = {
    fn implements(it: lab::Game) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use lab::Guarantee as _;
const _: () = {
    fn literal() -> lab::Guarantee {
        lab::Guarantee::Gaussian { mu: any() }
    }
};
const _: () = {
    fn literal() -> lab::Guarantee {
        lab::Guarantee::Epsilon { epsilon: any(), delta: any() }
    }
};
const _: () = {
    fn matches(it: &lab::Guarantee) {
        match it {
            lab::Guarantee::Gaussian { mu: a0, .. } => {
                let _: &[f64] = typed(a0);
            }
            lab::Guarantee::Epsilon { epsilon: a0, delta: a1, .. } => {
                let _: &[f64] = typed(a0);
                let _: &[f64] = typed(a1);
            }
        }
    }
};
const _: () = {
    fn calls(a0: privacy::Rho) -> lab::Guarantee {
        <lab::Guarantee>::of(a0)
    }
};
const _: () = {
    fn calls(a0: lab::Guarantee) -> f64 {
        <lab::Guarantee>::advantage(a0)
    }
};
const _: () = {
    fn calls(a0: lab::Guarantee) -> f64 {
        <lab::Guarantee>::accuracy(a0)
    }
};
const _: () = {
    fn calls(a0: lab::Guarantee) -> f64 {
        <lab::Guarantee>::auc(a0)
    }
};
const _: () = {
    fn calls(a0: lab::Guarantee, a1: f64) -> f64 {
        <lab::Guarantee>::true_alarms(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: lab::Guarantee,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use lab::Interval as _;
const _: () = {
    fn fields(it: &lab::Interval) {
        let _: &[f64] = typed(&it.value);
        let _: &[f64] = typed(&it.low);
        let _: &[f64] = typed(&it.high);
    }
};
const _: () = {
    fn literal() -> lab::Interval {
        lab::Interval { value: any(), low: any(), high: any() }
    }
};
const _: () = {
    fn calls(a0: f64, a1: f64) -> lab::Interval {
        <lab::Interval>::of_share(a0, a1)
    }
};
const _: () = {
    fn calls(a0: lab::Interval, a1: lab::Interval) -> lab::Interval {
        <lab::Interval>::above(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &lab::Interval, a1: f64) -> bool {
        <lab::Interval>::holds(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: lab::Interval,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use lab::Lab as _;
const _: () = {
    fn calls<'entropy>(
        a0: u64,
        a1: bool,
        a2: &'entropy mut dyn privacy::Entropy,
    ) -> lab::Lab<'entropy> {
        <lab::Lab<'entropy>>::new(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'entropy>(
        a0: lab::Lab<'entropy>,
        a1: Option<&'entropy lab::Engine>,
    ) -> lab::Lab<'entropy> {
        <lab::Lab<'entropy>>::with_engine(a0, a1)
    }
};

use lab::LabError as _;
const _: () = {
    fn literal() -> lab::LabError {
        lab::LabError::Entropy(any())
    }
};
const _: () = {
    fn literal() -> lab::LabError {
        lab::LabError::Noise(any())
    }
};
const _: () = {
    fn literal() -> lab::LabError {
        lab::LabError::Gate(any())
    }
};
const _: () = {
    fn literal() -> lab::LabError {
        lab::LabError::Table(any())
    }
};
const _: () = {
    fn literal() -> lab::LabError {
        lab::LabError::Read { path: any(), cause: any() }
    }
};
const _: () = {
    fn literal() -> lab::LabError {
        lab::LabError::Empty { published: any(), large: any() }
    }
};
const _: () = {
    fn literal() -> lab::LabError {
        lab::LabError::Program(any())
    }
};
const _: () = {
    fn literal() -> lab::LabError {
        lab::LabError::Engine(any())
    }
};
const _: () = {
    fn literal() -> lab::LabError {
        lab::LabError::Endpoint(any())
    }
};
const _: () = {
    fn literal() -> lab::LabError {
        lab::LabError::Refused(any())
    }
};
const _: () = {
    fn matches(it: &lab::LabError) {
        match it {
            lab::LabError::Entropy { 0: a0, .. } => {
                let _: &[privacy::EntropyFailed] = typed(a0);
            }
            lab::LabError::Noise { 0: a0, .. } => {
                let _: &[privacy::OutOfRange] = typed(a0);
            }
            lab::LabError::Gate { 0: a0, .. } => {
                let _: &[privacy::MechanismError] = typed(a0);
            }
            lab::LabError::Table { 0: a0, .. } => {
                let _: &[privacy::residual::LatticeError] = typed(a0);
            }
            lab::LabError::Read { path: a0, cause: a1, .. } => {
                let _: &[std::path::PathBuf] = typed(a0);
                let _: &[String] = typed(a1);
            }
            lab::LabError::Empty { published: a0, large: a1, .. } => {
                let _: &[usize] = typed(a0);
                let _: &[usize] = typed(a1);
            }
            lab::LabError::Program { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            lab::LabError::Engine { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            lab::LabError::Endpoint { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            lab::LabError::Refused { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: lab::LabError,
    ) -> impl Clone
    + Eq
    + From<privacy::EntropyFailed>
    + From<privacy::MechanismError>
    + From<privacy::OutOfRange>
    + From<privacy::residual::LatticeError>
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use lab::Layer as _;
const _: () = {
    fn matches(it: &lab::Layer) {
        match it {
            lab::Layer::Mechanism => {}
            lab::Layer::Engine => {}
            lab::Layer::Policy => {}
        }
    }
};
const _: () = {
    fn implements(
        it: lab::Layer,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use lab::Measure as _;
const _: () = {
    fn matches(it: &lab::Measure) {
        match it {
            lab::Measure::ToldApart => {}
            lab::Measure::Estimated => {}
            lab::Measure::GuessedRight => {}
            lab::Measure::Share => {}
            lab::Measure::Epsilon => {}
        }
    }
};
const _: () = {
    fn implements(
        it: lab::Measure,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use lab::OF_ENGINE as _;
const _: () = {
    fn reads() {
        let _: &[&'static [lab::Attack]] = typed(&lab::OF_ENGINE);
    }
};

use lab::OF_NOISE as _;
const _: () = {
    fn reads() {
        let _: &[&'static [lab::Attack]] = typed(&lab::OF_NOISE);
    }
};

use lab::Played as _;
const _: () = {
    fn fields(it: &lab::Played) {
        let _: &[&'static str] = typed(&it.attack);
        let _: &[&'static str] = typed(&it.about);
        let _: &[&'static str] = typed(&it.source);
        let _: &[f64] = typed(&it.seconds);
        let _: &[Vec<lab::Game>] = typed(&it.games);
    }
};
const _: () = {
    fn literal() -> lab::Played {
        lab::Played { attack: any(), about: any(), source: any(), seconds: any(), games: any() }
    }
};
const _: () = {
    fn implements(
        it: lab::Played,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use lab::PolicyFiles as _;
const _: () = {
    fn fields(it: &lab::PolicyFiles) {
        let _: &[Vec<(String, String)>] = typed(&it.0);
    }
};
const _: () = {
    fn literal() -> lab::PolicyFiles {
        lab::PolicyFiles(any())
    }
};
const _: () = {
    fn implements(it: lab::PolicyFiles) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use lab::Report as _;
const _: () = {
    fn fields(it: &lab::Report) {
        let _: &[u64] = typed(&it.seed);
        let _: &[bool] = typed(&it.quick);
        let _: &[Vec<lab::Played>] = typed(&it.attacks);
        let _: &[Vec<String>] = typed(&it.left_out);
    }
};
const _: () = {
    fn literal() -> lab::Report {
        lab::Report { seed: any(), quick: any(), attacks: any(), left_out: any() }
    }
};
const _: () = {
    fn calls(a0: &lab::Report, a1: &lab::Engine, a2: lab::Facts<'_>) -> ledger::evidence::Evidence {
        <lab::Report>::evidence(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this lab::Report,
        a1: lab::Verdict,
    ) -> impl Iterator<Item = &'this lab::Row> {
        <lab::Report>::rows(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &lab::Report) -> String {
        <lab::Report>::text(a0)
    }
};
const _: () = {
    fn implements(
        it: lab::Report,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use lab::Response as _;
const _: () = {
    fn fields(it: &lab::Response) {
        let _: &[u16] = typed(&it.status);
        let _: &[String] = typed(&it.body);
    }
};
const _: () = {
    fn literal() -> lab::Response {
        lab::Response { status: any(), body: any() }
    }
};
const _: () = {
    fn implements(it: lab::Response) -> impl Send + Sync {
        it
    }
};

use lab::Row as _;
const _: () = {
    fn fields(it: &lab::Row) {
        let _: &[String] = typed(&it.release);
        let _: &[lab::Interval] = typed(&it.reached);
        let _: &[ledger::evidence::Wanted] = typed(&it.wanted);
        let _: &[lab::Verdict] = typed(&it.verdict);
        let _: &[Option<lab::Curve>] = typed(&it.curve);
        let _: &[Option<lab::Bounds>] = typed(&it.bounds);
    }
};
const _: () = {
    fn literal() -> lab::Row {
        lab::Row {
            release: any(),
            reached: any(),
            wanted: any(),
            verdict: any(),
            curve: any(),
            bounds: any(),
        }
    }
};
const _: () = {
    fn implements(it: lab::Row) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use lab::Session as _;
const _: () = {
    fn fields<'own>(it: &lab::Session<'own>) {
        let _: &[u64] = typed(&it.seed);
        let _: &[bool] = typed(&it.quick);
        let _: &[Option<&'own std::path::Path>] = typed(&it.program);
        let _: &[Option<&'own lab::PolicyFiles>] = typed(&it.policy);
        let _: &[&'own (dyn Fn(&lab::Attack) + Sync)] = typed(&it.begins);
    }
};
const _: () = {
    fn literal<'own>() -> lab::Session<'own> {
        lab::Session { seed: any(), quick: any(), program: any(), policy: any(), begins: any() }
    }
};
const _: () = {
    fn calls<'any>(
        a0: lab::Session<'any>,
        a1: impl Fn(&lab::Attack) -> bool,
    ) -> Result<(lab::Report, Option<lab::Engine>), lab::LabError> {
        <lab::Session<'any>>::play(a0, a1)
    }
};
const _: () = {
    fn implements<'own>(it: lab::Session<'own>) -> impl Clone + Copy + Send + Sync {
        it
    }
};

use lab::TAIL as _;
const _: () = {
    fn reads() {
        let _: &[f64] = typed(&lab::TAIL);
    }
};

use lab::Target as _;
const _: () = {
    fn literal<'own>() -> lab::Target<'own> {
        lab::Target::Folder(any())
    }
};
const _: () = {
    fn literal<'own>() -> lab::Target<'own> {
        lab::Target::Endpoint(any())
    }
};
const _: () = {
    fn matches<'own>(it: &lab::Target<'own>) {
        match it {
            lab::Target::Folder { 0: a0, .. } => {
                let _: &[&'own std::path::Path] = typed(a0);
            }
            lab::Target::Endpoint { 0: a0, .. } => {
                let _: &[lab::Endpoint<'own>] = typed(a0);
            }
        }
    }
};
const _: () = {
    const fn calls<'any>(a0: lab::Target<'any>) -> &'static [&'static str] {
        <lab::Target<'any>>::attacks(a0)
    }
};
const _: () = {
    fn calls<'any>(
        a0: lab::Target<'any>,
        a1: u64,
        a2: impl Fn(&str) -> bool,
    ) -> Result<lab::Report, lab::LabError> {
        <lab::Target<'any>>::play(a0, a1, a2)
    }
};
const _: () = {
    fn implements<'own>(it: lab::Target<'own>) -> impl Clone + Copy {
        it
    }
};

use lab::Verdict as _;
const _: () = {
    fn matches(it: &lab::Verdict) {
        match it {
            lab::Verdict::Breaks => {}
            lab::Verdict::TooWeak => {}
            lab::Verdict::Holds => {}
            lab::Verdict::BoundPassed => {}
            lab::Verdict::NothingFound => {}
            lab::Verdict::FalseFinding => {}
        }
    }
};
const _: () = {
    const fn calls(a0: lab::Verdict) -> bool {
        <lab::Verdict>::is_good(a0)
    }
};
const _: () = {
    const fn calls(a0: lab::Verdict) -> &'static str {
        <lab::Verdict>::told(a0)
    }
};
const _: () = {
    fn implements(
        it: lab::Verdict,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use lab::Wanted as _;
const _: () = {
    fn is_same(_: &lab::Wanted) {
        let _: std::marker::PhantomData<ledger::evidence::Wanted> =
            std::marker::PhantomData::<lab::Wanted>;
    }
};
