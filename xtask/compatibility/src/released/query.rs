//! The released interface of `query`. Generated; never edit it.

use crate::{any, typed};

use query::Answer as _;
const _: () = {
    fn fields(it: &query::Answer) {
        let _: &[arrow::datatypes::SchemaRef] = typed(&it.schema);
        let _: &[Vec<arrow::array::RecordBatch>] = typed(&it.rows);
        let _: &[Vec<query::Paid>] = typed(&it.paid);
    }
};
const _: () = {
    fn literal() -> query::Answer {
        query::Answer { schema: any(), rows: any(), paid: any() }
    }
};
const _: () = {
    fn calls(a0: &query::Answer) -> usize {
        <query::Answer>::len(a0)
    }
};
const _: () = {
    fn calls(a0: &query::Answer) -> bool {
        <query::Answer>::is_empty(a0)
    }
};
const _: () = {
    fn calls(a0: &query::Answer) -> error::Result<String> {
        <query::Answer>::to_table(a0)
    }
};
const _: () = {
    fn calls(a0: &query::Answer) -> String {
        <query::Answer>::lines(a0)
    }
};
const _: () = {
    fn calls(a0: &query::Answer) -> error::Result<String> {
        <query::Answer>::to_csv(a0)
    }
};
const _: () = {
    fn calls(a0: &query::Answer) -> error::Result<serde_json::value::Value> {
        <query::Answer>::to_json(a0)
    }
};
const _: () = {
    fn implements(it: query::Answer) -> impl Send + Sync {
        it
    }
};

use query::Cost as _;
const _: () = {
    fn fields(it: &query::Cost) {
        let _: &[privacy::Budget] = typed(&it.whole);
        let _: &[privacy::Budget] = typed(&it.due);
    }
};
const _: () = {
    fn literal() -> query::Cost {
        query::Cost { whole: any(), due: any() }
    }
};
const _: () = {
    fn implements(
        it: query::Cost,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::Current as _;
const _: () = {
    fn fields(it: &query::Current) {
        let _: &[&'static str] = typed(&it.product);
        let _: &[Vec<publication::Manifest>] = typed(&it.manifests);
    }
};
const _: () = {
    fn calls(a0: &query::Current, a1: &str) -> error::Result<Vec<query::Table>> {
        <query::Current>::tables(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &query::Current, a1: &str) -> error::Result<Vec<query::Table>> {
        <query::Current>::weighted_tables(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &query::Current, a1: &str) -> error::Result<Vec<publication::Metric>> {
        <query::Current>::metrics(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &query::Current) -> error::Result<query::Described> {
        <query::Current>::described(a0)
    }
};
const _: () = {
    fn calls(
        a0: &engine::run::Run<'_>,
        a1: query::TwinTable<'_>,
    ) -> error::Result<Option<query::Current>> {
        <query::Current>::of_twin(a0, a1)
    }
};
const _: () = {
    fn calls(a0: query::Current) -> query::Current {
        <query::Current>::within(a0, any())
    }
};
const _: () = {
    fn implements(it: query::Current) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::Database as _;
const _: () = {
    fn matches(it: &query::Database) {
        match it {
            query::Database::Released => {}
            query::Database::Protected => {}
        }
    }
};
const _: () = {
    const fn calls(a0: query::Database) -> &'static str {
        <query::Database>::name(a0)
    }
};
const _: () = {
    const fn calls(a0: query::Database) -> &'static str {
        <query::Database>::default_schema(a0)
    }
};
const _: () = {
    fn implements(
        it: query::Database,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: query::Database) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use query::Decision as _;
const _: () = {
    fn fields(it: &query::Decision) {
        let _: &[Vec<String>] = typed(&it.notes);
        let _: &[bool] = typed(&it.explain);
        let _: &[bool] = typed(&it.computes);
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this query::Decision,
    ) -> impl Iterator<Item = &'this planning::plan::PrivatePlan> {
        <query::Decision>::plans(a0)
    }
};
const _: () = {
    const fn calls(a0: &query::Decision) -> bool {
        <query::Decision>::asks(a0)
    }
};
const _: () = {
    fn calls(a0: &query::Decision) -> bool {
        <query::Decision>::is_free(a0)
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this query::Decision) -> &'this std::collections::BTreeSet<String> {
        <query::Decision>::products(a0)
    }
};
const _: () = {
    fn calls(a0: &query::Decision) -> std::collections::BTreeSet<String> {
        <query::Decision>::months(a0)
    }
};
const _: () = {
    fn calls(a0: &query::Decision) -> arrow::datatypes::SchemaRef {
        <query::Decision>::columns(a0)
    }
};
const _: () = {
    fn implements(it: query::Decision) -> impl Send + Sync {
        it
    }
};

use query::Described as _;
const _: () = {
    fn fields(it: &query::Described) {
        let _: &[&'static str] = typed(&it.schema);
        let _: &[String] = typed(&it.name);
        let _: &[String] = typed(&it.summary);
        let _: &[arrow::datatypes::SchemaRef] = typed(&it.columns);
        let _: &[Vec<String>] = typed(&it.comments);
    }
};
const _: () = {
    fn literal() -> query::Described {
        query::Described {
            schema: any(),
            name: any(),
            summary: any(),
            columns: any(),
            comments: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &query::Described) -> bool {
        <query::Described>::is_released(a0)
    }
};
const _: () = {
    fn implements(it: query::Described) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::Fixed as _;
const _: () = {
    fn calls(a0: arrow::array::RecordBatch) -> query::Fixed {
        <query::Fixed>::new(a0)
    }
};
const _: () = {
    fn calls(a0: &[u8]) -> Result<query::Fixed, arrow::error::ArrowError> {
        <query::Fixed>::read(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this query::Fixed) -> &'this arrow::array::RecordBatch {
        <query::Fixed>::rows(a0)
    }
};
const _: () = {
    fn calls(a0: &query::Fixed) -> Result<Vec<u8>, arrow::error::ArrowError> {
        <query::Fixed>::written(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this query::Fixed) -> Result<&'this str, arrow::error::ArrowError> {
        <query::Fixed>::digest(a0)
    }
};
const _: () = {
    fn implements(
        it: query::Fixed,
    ) -> impl Clone + Send + Sync + datafusion::catalog::TableProvider + std::fmt::Debug {
        it
    }
};

use query::Free as _;
const _: () = {
    fn fields(it: &query::Free) {
        let _: &[Vec<(query::Described, query::Fixed)>] = typed(&it.tables);
        let _: &[Vec<query::Described>] = typed(&it.views);
        let _: &[std::sync::Arc<query::Released>] = typed(&it.released);
    }
};
const _: () = {
    fn literal() -> query::Free {
        query::Free { tables: any(), views: any(), released: any() }
    }
};
const _: () = {
    fn implements(it: query::Free) -> impl Send + Sync {
        it
    }
};

use query::NO_INTERVALS as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&query::NO_INTERVALS);
    }
};

use query::Named as _;
const _: () = {
    fn fields(it: &query::Named) {
        let _: &[String] = typed(&it.schema);
        let _: &[String] = typed(&it.name);
        let _: &[query::Fixed] = typed(&it.rows);
    }
};
const _: () = {
    fn literal() -> query::Named {
        query::Named { schema: any(), name: any(), rows: any() }
    }
};
const _: () = {
    fn implements(it: query::Named) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::Names as _;
const _: () = {
    fn is_same(_: &query::Names) {
        let _: std::marker::PhantomData<Option<Vec<Option<String>>>> =
            std::marker::PhantomData::<query::Names>;
    }
};

use query::Outlook as _;
const _: () = {
    fn fields(it: &query::Outlook) {
        let _: &[bool] = typed(&it.shows_nothing);
        let _: &[bool] = typed(&it.has_expired);
        let _: &[bool] = typed(&it.asks);
        let _: &[Vec<(String, query::Prospect)>] = typed(&it.products);
    }
};
const _: () = {
    fn literal() -> query::Outlook {
        query::Outlook { shows_nothing: any(), has_expired: any(), asks: any(), products: any() }
    }
};
const _: () = {
    fn implements(
        it: query::Outlook,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display
    {
        it
    }
};

use query::PROTECTED as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&query::PROTECTED);
    }
};

use query::Paid as _;
const _: () = {
    fn fields(it: &query::Paid) {
        let _: &[String] = typed(&it.id);
        let _: &[String] = typed(&it.measured_on);
        let _: &[privacy::Budget] = typed(&it.charged);
        let _: &[usize] = typed(&it.asked);
        let _: &[usize] = typed(&it.shown);
        let _: &[u64] = typed(&it.listed);
        let _: &[u64] = typed(&it.published);
        let _: &[Vec<String>] = typed(&it.notes);
    }
};
const _: () = {
    fn literal() -> query::Paid {
        query::Paid {
            id: any(),
            measured_on: any(),
            charged: any(),
            asked: any(),
            shown: any(),
            listed: any(),
            published: any(),
            notes: any(),
        }
    }
};
const _: () = {
    fn calls(a0: error::Error, a1: &[query::Paid]) -> error::Error {
        <query::Paid>::told_with(a0, a1)
    }
};
const _: () = {
    fn implements(it: query::Paid) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::Parsed as _;
const _: () = {
    fn implements(it: query::Parsed) -> impl Send + Sync {
        it
    }
};

use query::Paying as _;
const _: () = {
    fn literal() -> query::Paying {
        query::Paying::Told(any())
    }
};
const _: () = {
    fn literal() -> query::Paying {
        query::Paying::Left(any(), any())
    }
};
const _: () = {
    fn matches(it: &query::Paying) {
        match it {
            query::Paying::Told { 0: a0, .. } => {
                let _: &[query::Answer] = typed(a0);
            }
            query::Paying::Left { 0: a0, 1: a1, .. } => {
                let _: &[query::Work] = typed(a0);
                let _: &[Vec<query::Paid>] = typed(a1);
            }
        }
    }
};
const _: () = {
    fn implements(it: query::Paying) -> impl Send + Sync {
        it
    }
};

use query::Planner as _;
const _: () = {
    fn fields<'run>(it: &query::Planner<'run>) {
        let _: &[bool] = typed(&it.intervals);
        let _: &[Option<planning::policy::Within>] = typed(&it.within);
    }
};
const _: () = {
    fn calls<'run>(
        a0: &query::Planner<'run>,
        a1: &query::Parsed,
    ) -> error::Result<Vec<query::Work>> {
        <query::Planner<'run>>::drafts(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(a0: &query::Planner<'run>) -> error::Result<Vec<query::Described>> {
        <query::Planner<'run>>::described(a0)
    }
};
const _: () = {
    fn calls<'run>(a0: &query::Planner<'run>) -> Vec<query::Described> {
        <query::Planner<'run>>::views(a0)
    }
};
const _: () = {
    const fn calls<'run, 'this>(
        a0: &'this query::Planner<'run>,
    ) -> &'this std::sync::Arc<query::Released> {
        <query::Planner<'run>>::released(a0)
    }
};
const _: () = {
    fn calls<'run>(a0: &query::Planner<'run>) -> Vec<String> {
        <query::Planner<'run>>::tables(a0)
    }
};
const _: () = {
    fn implements<'run>(it: query::Planner<'run>) -> impl Send + Sync {
        it
    }
};

use query::Price as _;
const _: () = {
    fn fields(it: &query::Price) {
        let _: &[Option<u32>] = typed(&it.within);
        let _: &[Option<u64>] = typed(&it.threshold);
        let _: &[Option<f64>] = typed(&it.shown);
        let _: &[Option<String>] = typed(&it.rho);
        let _: &[Option<u64>] = typed(&it.times);
    }
};
const _: () = {
    fn literal() -> query::Price {
        query::Price { within: any(), threshold: any(), shown: any(), rho: any(), times: any() }
    }
};
const _: () = {
    fn implements(
        it: query::Price,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use query::Prospect as _;
const _: () = {
    fn matches(it: &query::Prospect) {
        match it {
            query::Prospect::Shown => {}
            query::Prospect::NotPlanned => {}
            query::Prospect::NotPublished => {}
            query::Prospect::OtherMonths => {}
            query::Prospect::AllHidden => {}
            query::Prospect::OtherPlaces => {}
            query::Prospect::TooFine => {}
            query::Prospect::NotApproved => {}
        }
    }
};
const _: () = {
    fn implements(
        it: query::Prospect,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use query::QueryContext as _;
const _: () = {
    fn calls(a0: &planning::policy::Policy, a1: Vec<vault::Snapshot>) -> query::QueryContext {
        <query::QueryContext>::of(a0, a1)
    }
};
const _: () = {
    fn implements(it: query::QueryContext) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use query::QuerySession as _;
const _: () = {
    fn fields<'run>(it: &query::QuerySession<'run>) {
        let _: &[bool] = typed(&it.fresh);
        let _: &[bool] = typed(&it.weighted);
        let _: &[bool] = typed(&it.ranges);
        let _: &[query::Planner<'run>] = typed(&it.planner);
    }
};
const _: () = {
    fn calls<'any>(
        a0: query::QuerySession<'any>,
        a1: &query::Parsed,
    ) -> error::Result<query::Quote> {
        <query::QuerySession<'any>>::quote(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(a0: &query::QuerySession<'any>) -> error::Result<query::Remaining> {
        <query::QuerySession<'any>>::remaining(a0)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &'run engine::run::Run<'run>,
        a1: &query::SnapshotCache,
        a2: (query::Database, Option<publication::Period>),
    ) -> error::Result<query::QuerySession<'run>> {
        <query::QuerySession<'run>>::open(a0, a1, a2, any())
    }
};
const _: () = {
    fn calls<'run>(
        a0: &'run engine::run::Run<'run>,
        a1: (&std::sync::Arc<query::QueryContext>, &query::SnapshotCache),
        a2: (query::Database, Option<publication::Period>),
    ) -> error::Result<query::QuerySession<'run>> {
        <query::QuerySession<'run>>::over(a0, a1, a2, any())
    }
};
const _: () = {
    fn calls<'run>(a0: &query::QuerySession<'run>, a1: &str) -> error::Result<query::Decision> {
        <query::QuerySession<'run>>::decide(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &query::QuerySession<'run>,
        a1: &query::Parsed,
    ) -> error::Result<query::Decision> {
        <query::QuerySession<'run>>::decide_parsed(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(a0: &query::QuerySession<'run>) -> error::Result<query::Free> {
        <query::QuerySession<'run>>::readable(a0)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &query::QuerySession<'run>,
        a1: Option<&str>,
    ) -> error::Result<Vec<query::Current>> {
        <query::QuerySession<'run>>::current(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(a0: &query::QuerySession<'run>) -> error::Result<Option<query::Current>> {
        <query::QuerySession<'run>>::own_zones(a0)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &query::QuerySession<'run>,
        a1: &query::Parsed,
    ) -> error::Result<(arrow::datatypes::SchemaRef, Vec<Option<arrow::datatypes::DataType>>)> {
        <query::QuerySession<'run>>::columns(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &query::QuerySession<'run>,
        a1: &query::Decision,
    ) -> error::Result<query::Cost> {
        <query::QuerySession<'run>>::cost(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(a0: &query::QuerySession<'run>, a1: &query::Decision) -> error::Result<String> {
        <query::QuerySession<'run>>::explain(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &query::QuerySession<'run>,
        a1: &query::Decision,
    ) -> error::Result<Option<query::Work>> {
        <query::QuerySession<'run>>::rehearsal(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &query::QuerySession<'run>,
        a1: &query::Decision,
    ) -> error::Result<query::Answer> {
        <query::QuerySession<'run>>::answer(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(a0: &query::QuerySession<'run>, a1: &[query::Decision]) -> error::Result<()> {
        <query::QuerySession<'run>>::affords(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &query::QuerySession<'run>,
        a1: &query::Decision,
    ) -> error::Result<query::Paying> {
        <query::QuerySession<'run>>::pay(a0, a1)
    }
};
const _: () = {
    fn implements<'run>(it: query::QuerySession<'run>) -> impl Send + Sync {
        it
    }
};

use query::Quote as _;
const _: () = {
    fn fields(it: &query::Quote) {
        let _: &[Vec<query::Price>] = typed(&it.prices);
        let _: &[String] = typed(&it.explanation);
    }
};
const _: () = {
    fn literal() -> query::Quote {
        query::Quote { prices: any(), explanation: any() }
    }
};
const _: () = {
    fn implements(
        it: query::Quote,
    ) -> impl Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use query::RELEASED as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&query::RELEASED);
    }
};

use query::Released as _;
const _: () = {
    fn calls(a0: &query::Released) -> Vec<String> {
        <query::Released>::names(a0)
    }
};
const _: () = {
    fn calls(a0: &query::Released, a1: &str, a2: publication::Period) -> bool {
        <query::Released>::has(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &query::Released, a1: &str, a2: &str) -> Option<String> {
        <query::Released>::uneven(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &query::Released, a1: &str, a2: &str) -> Vec<String> {
        <query::Released>::warnings(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &query::Released, a1: &str) -> Vec<String> {
        <query::Released>::warnings_in(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &query::Released, a1: &str) -> error::Result<Option<query::Fixed>> {
        <query::Released>::table(a0, a1)
    }
};
const _: () = {
    fn implements(it: query::Released) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use query::Remaining as _;
const _: () = {
    fn fields(it: &query::Remaining) {
        let _: &[String] = typed(&it.period);
        let _: &[String] = typed(&it.rho);
        let _: &[String] = typed(&it.of);
        let _: &[Vec<(u32, u64)>] = typed(&it.counts);
    }
};
const _: () = {
    fn literal() -> query::Remaining {
        query::Remaining { period: any(), rho: any(), of: any(), counts: any() }
    }
};
const _: () = {
    fn implements(
        it: query::Remaining,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use query::SnapshotCache as _;
const _: () = {
    fn implements(it: query::SnapshotCache) -> impl Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::Table as _;
const _: () = {
    fn fields(it: &query::Table) {
        let _: &[String] = typed(&it.name);
        let _: &[Vec<publication::model::Dimension>] = typed(&it.keys);
    }
};
const _: () = {
    fn calls(a0: &query::Table) -> arrow::datatypes::SchemaRef {
        <query::Table>::columns(a0)
    }
};
const _: () = {
    fn calls(
        a0: &query::Table,
        a1: &query::Wanted<'_>,
        a2: &[&str],
    ) -> error::Result<arrow::array::RecordBatch> {
        <query::Table>::rows(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &query::Table, a1: &str) -> error::Result<bool> {
        <query::Table>::has(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &query::Table, a1: publication::model::Dimension) -> error::Result<Vec<String>> {
        <query::Table>::values(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &query::Table,
        a1: &query::Wanted<'_>,
    ) -> error::Result<Vec<(publication::model::Dimension, String)>> {
        <query::Table>::largest(a0, a1)
    }
};
const _: () = {
    fn implements(it: query::Table) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::Taking as _;
const _: () = {
    fn is_same<'own>(_: &query::Taking<'own>) {
        let _: std::marker::PhantomData<
            dyn FnMut(&arrow::datatypes::SchemaRef, arrow::array::RecordBatch) -> error::Result<()>
                + 'own,
        > = std::marker::PhantomData::<query::Taking<'own>>;
    }
};

use query::Text as _;
const _: () = {
    fn calls(a0: String) -> query::Text {
        <query::Text>::read(a0)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this query::Text,
    ) -> Option<&'this datafusion::sql::sqlparser::ast::Statement> {
        <query::Text>::statement(a0)
    }
};
const _: () = {
    fn calls(a0: query::Text) -> String {
        <query::Text>::into_sql(a0)
    }
};
const _: () = {
    fn calls(a0: query::Text) -> error::Result<query::Parsed> {
        <query::Text>::parse(a0)
    }
};
const _: () = {
    fn implements(it: query::Text) -> impl Send + Sync {
        it
    }
};

use query::TwinTable as _;
const _: () = {
    fn fields<'own>(it: &query::TwinTable<'own>) {
        let _: &[&'own str] = typed(&it.product);
        let _: &[&'own str] = typed(&it.release);
        let _: &[&'own [u8]] = typed(&it.csv);
        let _: &[f64] = typed(&it.stands_for);
    }
};
const _: () = {
    fn literal<'own>() -> query::TwinTable<'own> {
        query::TwinTable { product: any(), release: any(), csv: any(), stands_for: any() }
    }
};
const _: () = {
    fn implements<'own>(
        it: query::TwinTable<'own>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::Unsupported as _;
const _: () = {
    fn fields(it: &query::Unsupported) {
        let _: &[&'static str] = typed(&it.what);
        let _: &[&'static str] = typed(&it.instead);
    }
};
const _: () = {
    fn literal() -> query::Unsupported {
        query::Unsupported { what: any(), instead: any() }
    }
};
const _: () = {
    fn implements(
        it: query::Unsupported,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::Values as _;
const _: () = {
    fn implements(
        it: query::Values,
    ) -> impl Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: query::Values) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use query::Wanted as _;
const _: () = {
    fn is_same<'text>(_: &query::Wanted<'text>) {
        let _: std::marker::PhantomData<[(publication::model::Dimension, &'text [&'text str])]> =
            std::marker::PhantomData::<query::Wanted<'text>>;
    }
};

use query::Work as _;
const _: () = {
    fn fields(it: &query::Work) {
        let _: &[String] = typed(&it.sql);
        let _: &[query::Database] = typed(&it.database);
        let _: &[bool] = typed(&it.intervals);
        let _: &[Vec<query::Named>] = typed(&it.tables);
        let _: &[Vec<String>] = typed(&it.names);
        let _: &[Vec<arrow::array::RecordBatch>] = typed(&it.answers);
        let _: &[query::Values] = typed(&it.told);
        let _: &[std::sync::Arc<reference::Levels>] = typed(&it.levels);
    }
};
const _: () = {
    fn literal() -> query::Work {
        query::Work {
            sql: any(),
            database: any(),
            intervals: any(),
            tables: any(),
            names: any(),
            answers: any(),
            told: any(),
            levels: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &query::Work) -> error::Result<()> {
        <query::Work>::plan(a0)
    }
};
const _: () = {
    fn calls(
        a0: &query::Work,
        a1: &mut query::Taking<'_>,
    ) -> error::Result<arrow::datatypes::SchemaRef> {
        <query::Work>::compute(a0, a1)
    }
};
const _: () = {
    fn implements(it: query::Work) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::allowed as _;

use query::allowed::AGGREGATE as _;
const _: () = {
    fn reads() {
        let _: &[&'static [&'static str]] = typed(&query::allowed::AGGREGATE);
    }
};

use query::allowed::OF_CATALOG as _;
const _: () = {
    fn reads() {
        let _: &[&'static [&'static str]] = typed(&query::allowed::OF_CATALOG);
    }
};

use query::allowed::SCALAR as _;
const _: () = {
    fn reads() {
        let _: &[&'static [&'static str]] = typed(&query::allowed::SCALAR);
    }
};

use query::allowed::TABLE as _;
const _: () = {
    fn reads() {
        let _: &[&'static [&'static str]] = typed(&query::allowed::TABLE);
    }
};

use query::allowed::WINDOW as _;
const _: () = {
    fn reads() {
        let _: &[&'static [&'static str]] = typed(&query::allowed::WINDOW);
    }
};

use query::allowed::aggregate as _;
const _: () = {
    fn calls() -> Vec<std::sync::Arc<datafusion::logical_expr::AggregateUDF>> {
        query::allowed::aggregate()
    }
};

use query::allowed::scalar as _;
const _: () = {
    fn calls() -> Vec<std::sync::Arc<datafusion::logical_expr::ScalarUDF>> {
        query::allowed::scalar()
    }
};

use query::allowed::session as _;
const _: () = {
    fn calls() -> datafusion::execution::session_state::SessionStateBuilder {
        query::allowed::session()
    }
};

use query::allowed::window as _;
const _: () = {
    fn calls() -> Vec<std::sync::Arc<datafusion::logical_expr::WindowUDF>> {
        query::allowed::window()
    }
};

use query::as_postgresql as _;
const _: () = {
    fn calls(
        a0: datafusion::logical_expr::LogicalPlan,
    ) -> datafusion::common::Result<datafusion::logical_expr::LogicalPlan> {
        query::as_postgresql(a0)
    }
};

use query::check_length as _;
const _: () = {
    fn calls(a0: &str) -> error::Result<()> {
        query::check_length(a0)
    }
};

use query::check_text as _;
const _: () = {
    fn calls(a0: &str) -> error::Result<()> {
        query::check_text(a0)
    }
};

use query::elements as _;
const _: () = {
    fn calls(a0: &str) -> Option<Vec<Option<String>>> {
        query::elements(a0)
    }
};

use query::for_sheets as _;
const _: () = {
    fn calls(
        a0: &arrow::array::RecordBatch,
    ) -> error::Result<arrow::array::RecordBatch, arrow::error::ArrowError> {
        query::for_sheets(a0)
    }
};

use query::headed as _;
const _: () = {
    fn calls(a0: &arrow::datatypes::Schema, a1: &query::Names) -> arrow::datatypes::SchemaRef {
        query::headed(a0, a1)
    }
};

use query::heading as _;
const _: () = {
    fn calls(a0: &arrow::datatypes::Field) -> &str {
        query::heading(a0)
    }
};

use query::may_be_table as _;
const _: () = {
    fn calls(a0: &str) -> bool {
        query::may_be_table(a0)
    }
};

use query::name_all as _;
const _: () = {
    fn calls(a0: &mut datafusion::sql::sqlparser::ast::Statement) {
        query::name_all(a0)
    }
};

use query::names as _;
const _: () = {
    fn calls(a0: &datafusion::sql::sqlparser::ast::Statement) -> query::Names {
        query::names(a0)
    }
};

use query::outlook as _;
const _: () = {
    fn calls(a0: &engine::run::Run<'_>, a1: &access::Agreement) -> error::Result<query::Outlook> {
        query::outlook(a0, a1)
    }
};

use query::parameter_types as _;
const _: () = {
    fn calls(
        a0: &datafusion::logical_expr::LogicalPlan,
    ) -> datafusion::common::Result<Vec<Option<arrow::datatypes::DataType>>> {
        query::parameter_types(a0)
    }
};

use query::parse as _;
const _: () = {
    fn calls(a0: &str) -> error::Result<query::Parsed> {
        query::parse(a0)
    }
};

use query::product_of as _;
const _: () = {
    fn calls(a0: &str) -> &str {
        query::product_of(a0)
    }
};

use query::read as _;
const _: () = {
    fn calls(a0: &str) -> error::Result<Vec<datafusion::sql::sqlparser::ast::Statement>> {
        query::read(a0)
    }
};

use query::rule as _;

use query::rule::ALL as _;
const _: () = {
    fn reads() {
        let _: &[[&'static query::rule::Rule; 15]] = typed(&query::rule::ALL);
    }
};

use query::rule::Rule as _;
const _: () = {
    fn fields(it: &query::rule::Rule) {
        let _: &[error::Code] = typed(&it.code);
        let _: &[&'static str] = typed(&it.title);
        let _: &[&'static str] = typed(&it.why);
        let _: &[&'static str] = typed(&it.refused);
        let _: &[&'static str] = typed(&it.instead);
        let _: &[&'static str] = typed(&it.way);
    }
};
const _: () = {
    fn literal() -> query::rule::Rule {
        query::rule::Rule {
            code: any(),
            title: any(),
            why: any(),
            refused: any(),
            instead: any(),
            way: any(),
        }
    }
};
const _: () = {
    fn implements(it: query::rule::Rule) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use query::rule::aggregate as _;

use query::rule::aggregate::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::aggregate::RULE);
    }
};

use query::rule::cells as _;

use query::rule::cells::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::cells::RULE);
    }
};

use query::rule::cells::too_many as _;
const _: () = {
    fn calls(a0: u64) -> error::Error {
        query::rule::cells::too_many(a0)
    }
};

use query::rule::computation as _;

use query::rule::computation::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::computation::RULE);
    }
};

use query::rule::computation::not_evaluated as _;
const _: () = {
    fn calls(a0: &str, a1: &str, a2: &str) -> error::Error {
        query::rule::computation::not_evaluated(a0, a1, a2)
    }
};

use query::rule::computation::of_amount as _;
const _: () = {
    fn calls(a0: &str, a1: &str, a2: &str) -> error::Error {
        query::rule::computation::of_amount(a0, a1, a2)
    }
};

use query::rule::computation::on_rows as _;
const _: () = {
    fn calls(a0: &str, a1: &str, a2: &str) -> error::Error {
        query::rule::computation::on_rows(a0, a1, a2)
    }
};

use query::rule::computation::too_much as _;
const _: () = {
    fn calls() -> error::Error {
        query::rule::computation::too_much()
    }
};

use query::rule::grouping as _;

use query::rule::grouping::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::grouping::RULE);
    }
};

use query::rule::grouping::not_registered as _;
const _: () = {
    fn calls(a0: impl Into<String>, a1: &str, a2: &str) -> error::Error {
        query::rule::grouping::not_registered(a0, a1, a2)
    }
};

use query::rule::identity as _;

use query::rule::identity::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::identity::RULE);
    }
};

use query::rule::identity::total as _;
const _: () = {
    fn calls(a0: &str, a1: &str) -> error::Error {
        query::rule::identity::total(a0, a1)
    }
};

use query::rule::identity::used as _;
const _: () = {
    fn calls(a0: &str, a1: &str, a2: &str) -> error::Error {
        query::rule::identity::used(a0, a1, a2)
    }
};

use query::rule::join as _;

use query::rule::join::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::join::RULE);
    }
};

use query::rule::join::not_allowed as _;
const _: () = {
    fn calls(a0: &str, a1: &str) -> error::Error {
        query::rule::join::not_allowed(a0, a1)
    }
};

use query::rule::keys_alone as _;

use query::rule::keys_alone::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::keys_alone::RULE);
    }
};

use query::rule::keys_alone::alone as _;
const _: () = {
    fn calls(a0: &str, a1: &str) -> error::Error {
        query::rule::keys_alone::alone(a0, a1)
    }
};

use query::rule::period as _;

use query::rule::period::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::period::RULE);
    }
};

use query::rule::period::none_held as _;
const _: () = {
    fn calls() -> error::Error {
        query::rule::period::none_held()
    }
};

use query::rule::period::not_held as _;
const _: () = {
    fn calls(a0: publication::Period, a1: &[publication::Period]) -> error::Error {
        query::rule::period::not_held(a0, a1)
    }
};

use query::rule::period::outside as _;
const _: () = {
    fn calls(a0: &str, a1: &[publication::Period]) -> error::Error {
        query::rule::period::outside(a0, a1)
    }
};

use query::rule::period::several as _;
const _: () = {
    fn calls(
        a0: jiff::civil::Date,
        a1: jiff::civil::Date,
        a2: &[publication::Period],
    ) -> error::Error {
        query::rule::period::several(a0, a1, a2)
    }
};

use query::rule::predicate as _;

use query::rule::predicate::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::predicate::RULE);
    }
};

use query::rule::rows as _;

use query::rule::rows::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::rows::RULE);
    }
};

use query::rule::rows::shown as _;
const _: () = {
    fn calls(a0: &str, a1: &str, a2: &str) -> error::Error {
        query::rule::rows::shown(a0, a1, a2)
    }
};

use query::rule::set_operation as _;

use query::rule::set_operation::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::set_operation::RULE);
    }
};

use query::rule::set_operation::below as _;
const _: () = {
    fn calls(a0: &str, a1: &str, a2: &str) -> error::Error {
        query::rule::set_operation::below(a0, a1, a2)
    }
};

use query::rule::set_operation::people_first as _;
const _: () = {
    fn calls(a0: &str) -> error::Error {
        query::rule::set_operation::people_first(a0)
    }
};

use query::rule::size as _;

use query::rule::size::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::size::RULE);
    }
};

use query::rule::size::too_much as _;
const _: () = {
    fn calls(a0: &str, a1: impl std::fmt::Display) -> error::Error {
        query::rule::size::too_much(a0, a1)
    }
};

use query::rule::statement as _;

use query::rule::statement::Kind as _;
const _: () = {
    fn literal() -> query::rule::statement::Kind {
        query::rule::statement::Kind::Explain(any())
    }
};
const _: () = {
    fn literal() -> query::rule::statement::Kind {
        query::rule::statement::Kind::Columns(any())
    }
};
const _: () = {
    fn matches(it: &query::rule::statement::Kind) {
        match it {
            query::rule::statement::Kind::Query => {}
            query::rule::statement::Kind::Explain { 0: a0, .. } => {
                let _: &[Box<datafusion::sql::sqlparser::ast::Statement>] = typed(a0);
            }
            query::rule::statement::Kind::Tables => {}
            query::rule::statement::Kind::Columns { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(it: query::rule::statement::Kind) -> impl Send + Sync {
        it
    }
};

use query::rule::statement::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::statement::RULE);
    }
};

use query::rule::statement::kind as _;
const _: () = {
    fn calls(
        a0: &datafusion::sql::sqlparser::ast::Statement,
    ) -> error::Result<query::rule::statement::Kind> {
        query::rule::statement::kind(a0)
    }
};

use query::rule::statement::not_one as _;
const _: () = {
    fn calls(a0: usize) -> error::Error {
        query::rule::statement::not_one(a0)
    }
};

use query::rule::subquery as _;

use query::rule::subquery::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::subquery::RULE);
    }
};

use query::rule::subquery::below as _;
const _: () = {
    fn calls(a0: &str, a1: &str, a2: &str) -> error::Error {
        query::rule::subquery::below(a0, a1, a2)
    }
};

use query::rule::subquery::mixed as _;
const _: () = {
    fn calls(a0: &str) -> error::Error {
        query::rule::subquery::mixed(a0)
    }
};

use query::rule::subquery::within as _;
const _: () = {
    fn calls(a0: &str, a1: &str, a2: &str) -> error::Error {
        query::rule::subquery::within(a0, a1, a2)
    }
};

use query::rule::unknown as _;

use query::rule::unknown::RULE as _;
const _: () = {
    fn reads() {
        let _: &[query::rule::Rule] = typed(&query::rule::unknown::RULE);
    }
};

use query::rule::unknown::condition_of as _;
const _: () = {
    fn calls(a0: &str) -> Option<error::Condition> {
        query::rule::unknown::condition_of(a0)
    }
};

use query::rule::unknown::no_function as _;
const _: () = {
    fn calls(a0: &str) -> Option<error::Error> {
        query::rule::unknown::no_function(a0)
    }
};

use query::rule::unknown::no_table as _;
const _: () = {
    fn calls(a0: &str, a1: &str, a2: &[String]) -> error::Error {
        query::rule::unknown::no_table(a0, a1, a2)
    }
};

use query::rule::unknown::not_understood as _;
const _: () = {
    fn calls(a0: &datafusion::common::DataFusionError, a1: &str, a2: &[String]) -> error::Error {
        query::rule::unknown::not_understood(a0, a1, a2)
    }
};

use query::spell as _;
const _: () = {
    fn calls(a0: &mut datafusion::sql::sqlparser::ast::Statement) -> Option<query::Unsupported> {
        query::spell(a0)
    }
};

use query::split as _;

use query::split::Around as _;
const _: () = {
    fn fields(it: &query::split::Around) {
        let _: &[Vec<query::split::Question>] = typed(&it.questions);
        let _: &[bool] = typed(&it.lacks_intervals);
    }
};
const _: () = {
    fn calls(a0: &str, a1: bool, a2: &reference::Levels) -> Option<query::split::Around> {
        <query::split::Around>::of(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &query::split::Around, a1: &[String]) -> String {
        <query::split::Around>::with(a0, a1)
    }
};
const _: () = {
    fn implements(it: query::split::Around) -> impl Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::split::Question as _;
const _: () = {
    fn fields(it: &query::split::Question) {
        let _: &[String] = typed(&it.text);
        let _: &[bool] = typed(&it.has_edges);
    }
};
const _: () = {
    fn literal() -> query::split::Question {
        query::split::Question { text: any(), has_edges: any() }
    }
};
const _: () = {
    fn implements(
        it: query::split::Question,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::split::pieces as _;
const _: () = {
    fn calls(
        a0: &str,
    ) -> error::Result<Vec<(datafusion::sql::sqlparser::tokenizer::Token, std::ops::Range<usize>)>>
    {
        query::split::pieces(a0)
    }
};

use query::split::question_in as _;
const _: () = {
    fn calls(a0: &str) -> error::Result<std::ops::Range<usize>> {
        query::split::question_in(a0)
    }
};

use query::split::quoted as _;
const _: () = {
    fn calls(a0: &str) -> String {
        query::split::quoted(a0)
    }
};

use query::split::statements as _;
const _: () = {
    fn calls(a0: &str) -> error::Result<Vec<String>> {
        query::split::statements(a0)
    }
};

use query::split::tokens as _;
const _: () = {
    fn calls(
        a0: &str,
    ) -> Option<Vec<(datafusion::sql::sqlparser::tokenizer::Token, std::ops::Range<usize>)>> {
        query::split::tokens(a0)
    }
};

use query::sql_type as _;
const _: () = {
    const fn calls(a0: &arrow::datatypes::DataType) -> &'static str {
        query::sql_type(a0)
    }
};

use query::times_as_text as _;
const _: () = {
    fn calls(
        a0: &dyn arrow::array::Array,
    ) -> datafusion::common::Result<arrow::array::StringArray> {
        query::times_as_text(a0)
    }
};

use query::view as _;

use query::view::ALL as _;
const _: () = {
    fn reads() {
        let _: &[[&'static query::view::ViewSpec; 9]] = typed(&query::view::ALL);
    }
};

use query::view::Attribute as _;
const _: () = {
    fn matches(it: &query::view::Attribute) {
        match it {
            query::view::Attribute::Level => {}
            query::view::Attribute::Name => {}
            query::view::Attribute::Parent => {}
            query::view::Attribute::Region => {}
            query::view::Attribute::Category => {}
            query::view::Attribute::IabCode => {}
            query::view::Attribute::Brands => {}
        }
    }
};
const _: () = {
    const fn calls(a0: query::view::Attribute) -> publication::model::Dimension {
        <query::view::Attribute>::key(a0)
    }
};
const _: () = {
    fn implements(
        it: query::view::Attribute,
    ) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::view::ColumnSpec as _;
const _: () = {
    fn fields(it: &query::view::ColumnSpec) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[query::view::Meaning] = typed(&it.meaning);
        let _: &[&'static str] = typed(&it.summary);
    }
};
const _: () = {
    fn literal() -> query::view::ColumnSpec {
        query::view::ColumnSpec { name: any(), meaning: any(), summary: any() }
    }
};
const _: () = {
    fn calls(
        a0: &query::view::ColumnSpec,
        a1: &reference::Levels,
    ) -> std::borrow::Cow<'static, str> {
        <query::view::ColumnSpec>::name_in(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: query::view::ColumnSpec,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::view::Meaning as _;
const _: () = {
    fn literal() -> query::view::Meaning {
        query::view::Meaning::Bin(any())
    }
};
const _: () = {
    fn literal() -> query::view::Meaning {
        query::view::Meaning::Amount(any())
    }
};
const _: () = {
    fn matches(it: &query::view::Meaning) {
        match it {
            query::view::Meaning::Unit => {}
            query::view::Meaning::Bin { 0: a0, .. } => {
                let _: &[publication::model::Dimension] = typed(a0);
            }
            query::view::Meaning::Amount { 0: a0, .. } => {
                let _: &[publication::Measure] = typed(a0);
            }
        }
    }
};
const _: () = {
    const fn calls(a0: query::view::Meaning) -> arrow::datatypes::DataType {
        <query::view::Meaning>::data_type(a0)
    }
};
const _: () = {
    fn implements(
        it: query::view::Meaning,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::view::Source as _;
const _: () = {
    fn literal() -> query::view::Source {
        query::view::Source::Column(any())
    }
};
const _: () = {
    fn literal() -> query::view::Source {
        query::view::Source::Attribute(any())
    }
};
const _: () = {
    fn matches(it: &query::view::Source) {
        match it {
            query::view::Source::Column { 0: a0, .. } => {
                let _: &[query::view::Meaning] = typed(a0);
            }
            query::view::Source::Attribute { 0: a0, .. } => {
                let _: &[query::view::Attribute] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: query::view::Source,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::view::ViewSpec as _;
const _: () = {
    fn fields(it: &query::view::ViewSpec) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[publication::View] = typed(&it.view);
        let _: &[&'static str] = typed(&it.summary);
        let _: &[&'static [query::view::ColumnSpec]] = typed(&it.columns);
        let _: &[[u64; 2]] = typed(&it.most_a_day);
        let _: &[&'static [u64]] = typed(&it.minutes_edges);
    }
};
const _: () = {
    fn literal() -> query::view::ViewSpec {
        query::view::ViewSpec {
            name: any(),
            view: any(),
            summary: any(),
            columns: any(),
            most_a_day: any(),
            minutes_edges: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &query::view::ViewSpec) -> arrow::datatypes::SchemaRef {
        <query::view::ViewSpec>::schema(a0)
    }
};
const _: () = {
    fn calls(a0: &query::view::ViewSpec, a1: publication::Measure, a2: usize) -> u64 {
        <query::view::ViewSpec>::most(a0, a1, a2)
    }
};
const _: () = {
    const fn calls(a0: &query::view::ViewSpec, a1: publication::Measure) -> &'static [u64] {
        <query::view::ViewSpec>::edges(a0, a1)
    }
};
const _: () = {
    fn implements(it: query::view::ViewSpec) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use query::view::column as _;
const _: () = {
    fn calls(a0: publication::model::Dimension) -> &'static str {
        query::view::column(a0)
    }
};

use query::view::named as _;
const _: () = {
    fn calls(a0: &str) -> Option<&'static query::view::ViewSpec> {
        query::view::named(a0)
    }
};

use query::view::of as _;
const _: () = {
    const fn calls(a0: publication::View) -> &'static query::view::ViewSpec {
        query::view::of(a0)
    }
};

use query::walk as _;
const _: () = {
    fn calls<V>(
        a0: &impl datafusion::sql::sqlparser::ast::Visit,
        a1: &mut V,
    ) -> std::ops::ControlFlow<<V as datafusion::sql::sqlparser::ast::Visitor>::Break>
    where
        V: datafusion::sql::sqlparser::ast::Visitor,
    {
        query::walk::<V>(a0, a1)
    }
};

use query::walk_mut as _;
const _: () = {
    fn calls<V>(
        a0: &mut impl datafusion::sql::sqlparser::ast::VisitMut,
        a1: &mut V,
    ) -> std::ops::ControlFlow<<V as datafusion::sql::sqlparser::ast::VisitorMut>::Break>
    where
        V: datafusion::sql::sqlparser::ast::VisitorMut,
    {
        query::walk_mut::<V>(a0, a1)
    }
};
const _: () = {
    fn calls(a0: query::Current, a1: &engine::run::Partner) -> query::Current {
        <query::Current>::within(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &'run engine::run::Run<'run>,
        a1: &query::SnapshotCache,
        a2: (query::Database, Option<publication::Period>),
        a3: engine::run::Partner,
    ) -> error::Result<query::QuerySession<'run>> {
        <query::QuerySession<'run>>::open(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &'run engine::run::Run<'run>,
        a1: (&std::sync::Arc<query::QueryContext>, &query::SnapshotCache),
        a2: (query::Database, Option<publication::Period>),
        a3: engine::run::Partner,
    ) -> error::Result<query::QuerySession<'run>> {
        <query::QuerySession<'run>>::over(a0, a1, a2, a3)
    }
};
