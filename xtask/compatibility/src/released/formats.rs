//! The released interface of `formats`. Generated; never edit it.

use crate::{any, typed};

use formats::About as _;
const _: () = {
    fn fields<'text>(it: &formats::About<'text>) {
        let _: &[&'text str] = typed(&it.publisher);
        let _: &[&'text str] = typed(&it.summary);
    }
};
const _: () = {
    fn literal<'text>() -> formats::About<'text> {
        formats::About { publisher: any(), summary: any() }
    }
};
const _: () = {
    fn implements<'text>(
        it: formats::About<'text>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Cell as _;
const _: () = {
    fn fields(it: &formats::Cell) {
        let _: &[Vec<formats::Value>] = typed(&it.values);
        let _: &[formats::Status] = typed(&it.status);
    }
};
const _: () = {
    fn literal() -> formats::Cell {
        formats::Cell { values: any(), status: any() }
    }
};
const _: () = {
    fn implements(it: formats::Cell) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Code as _;
const _: () = {
    fn fields(it: &formats::Code) {
        let _: &[String] = typed(&it.code);
        let _: &[String] = typed(&it.label);
    }
};
const _: () = {
    fn literal() -> formats::Code {
        formats::Code { code: any(), label: any() }
    }
};
const _: () = {
    fn implements(
        it: formats::Code,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Facts as _;
const _: () = {
    fn fields(it: &formats::Facts) {
        let _: &[String] = typed(&it.id);
        let _: &[String] = typed(&it.product);
        let _: &[String] = typed(&it.title);
        let _: &[String] = typed(&it.description);
        let _: &[String] = typed(&it.publisher);
        let _: &[String] = typed(&it.period);
        let _: &[String] = typed(&it.created);
        let _: &[formats::Licence] = typed(&it.licence);
        let _: &[String] = typed(&it.unit);
        let _: &[u32] = typed(&it.floor);
        let _: &[String] = typed(&it.rho);
        let _: &[String] = typed(&it.delta);
        let _: &[f64] = typed(&it.epsilon);
        let _: &[f64] = typed(&it.epsilon_delta);
        let _: &[bool] = typed(&it.synthetic);
        let _: &[Vec<String>] = typed(&it.notes);
        let _: &[std::sync::Arc<reference::Geography>] = typed(&it.geography);
    }
};
const _: () = {
    fn literal() -> formats::Facts {
        formats::Facts {
            id: any(),
            product: any(),
            title: any(),
            description: any(),
            publisher: any(),
            period: any(),
            created: any(),
            licence: any(),
            unit: any(),
            floor: any(),
            rho: any(),
            delta: any(),
            epsilon: any(),
            epsilon_delta: any(),
            synthetic: any(),
            notes: any(),
            geography: any(),
        }
    }
};
const _: () = {
    fn implements(it: formats::Facts) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::File as _;
const _: () = {
    fn fields(it: &formats::File) {
        let _: &[String] = typed(&it.path);
        let _: &[formats::Kind] = typed(&it.kind);
        let _: &[Vec<u8>] = typed(&it.bytes);
    }
};
const _: () = {
    fn literal() -> formats::File {
        formats::File { path: any(), kind: any(), bytes: any() }
    }
};
const _: () = {
    fn calls(a0: &formats::File) -> u64 {
        <formats::File>::size(a0)
    }
};
const _: () = {
    fn calls(a0: &formats::File) -> String {
        <formats::File>::sha256(a0)
    }
};
const _: () = {
    fn implements(
        it: formats::File,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Key as _;
const _: () = {
    fn fields(it: &formats::Key) {
        let _: &[String] = typed(&it.name);
        let _: &[String] = typed(&it.title);
        let _: &[Vec<formats::Code>] = typed(&it.codes);
        let _: &[Option<formats::Level>] = typed(&it.level);
    }
};
const _: () = {
    fn literal() -> formats::Key {
        formats::Key { name: any(), title: any(), codes: any(), level: any() }
    }
};
const _: () = {
    fn implements(it: formats::Key) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Kind as _;
const _: () = {
    fn matches(it: &formats::Kind) {
        match it {
            formats::Kind::Csv => {}
            formats::Kind::Csvw => {}
            formats::Kind::Parquet => {}
            formats::Kind::Finest => {}
            formats::Kind::Weighted => {}
            formats::Kind::Metrics => {}
            formats::Kind::Viajes => {}
            formats::Kind::Manifest => {}
            formats::Kind::Page => {}
            formats::Kind::Proof => {}
            formats::Kind::Evidence => {}
            formats::Kind::Xlsx => {}
            formats::Kind::GeoPackage => {}
            formats::Kind::GeoParquet => {}
            formats::Kind::SdmxStructure => {}
            formats::Kind::SdmxCsv => {}
            formats::Kind::JsonStat => {}
            formats::Kind::DataPackage => {}
            formats::Kind::Dcat => {}
            formats::Kind::Registry => {}
            formats::Kind::WeightedParquet => {}
            formats::Kind::Omx => {}
            formats::Kind::MatrixXlsx => {}
            formats::Kind::MatrixCsv => {}
            formats::Kind::MatrixNotes => {}
        }
    }
};
const _: () = {
    const fn calls(a0: formats::Kind) -> &'static str {
        <formats::Kind>::title(a0)
    }
};
const _: () = {
    const fn calls(a0: formats::Kind) -> &'static str {
        <formats::Kind>::media_type(a0)
    }
};
const _: () = {
    const fn calls(a0: formats::Kind) -> bool {
        <formats::Kind>::has_data(a0)
    }
};
const _: () = {
    fn implements(
        it: formats::Kind,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Level as _;
const _: () = {
    fn matches(it: &formats::Level) {
        match it {
            formats::Level::Sector => {}
            formats::Level::District => {}
            formats::Level::Area => {}
            formats::Level::Region => {}
            formats::Level::Lad => {}
        }
    }
};
const _: () = {
    fn implements(
        it: formats::Level,
    ) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Licence as _;
const _: () = {
    fn fields(it: &formats::Licence) {
        let _: &[String] = typed(&it.name);
        let _: &[String] = typed(&it.url);
    }
};
const _: () = {
    fn literal() -> formats::Licence {
        formats::Licence { name: any(), url: any() }
    }
};
const _: () = {
    fn implements(
        it: formats::Licence,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Measure as _;
const _: () = {
    fn fields(it: &formats::Measure) {
        let _: &[String] = typed(&it.name);
        let _: &[String] = typed(&it.title);
        let _: &[String] = typed(&it.unit);
        let _: &[formats::Shape] = typed(&it.shape);
    }
};
const _: () = {
    fn literal() -> formats::Measure {
        formats::Measure { name: any(), title: any(), unit: any(), shape: any() }
    }
};
const _: () = {
    fn implements(
        it: formats::Measure,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Result as _;
const _: () = {
    fn is_same<T>(_: &formats::Result<T>) {
        let _: std::marker::PhantomData<Result<T, formats::Wrong>> =
            std::marker::PhantomData::<formats::Result<T>>;
    }
};

use formats::Shape as _;
const _: () = {
    fn literal() -> formats::Shape {
        formats::Shape::Decimal(any())
    }
};
const _: () = {
    fn matches(it: &formats::Shape) {
        match it {
            formats::Shape::Integer => {}
            formats::Shape::Decimal { 0: a0, .. } => {
                let _: &[u8] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: formats::Shape,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Status as _;
const _: () = {
    fn matches(it: &formats::Status) {
        match it {
            formats::Status::Normal => {}
            formats::Status::NearThreshold => {}
            formats::Status::Bounded => {}
            formats::Status::Hidden => {}
            formats::Status::Missing => {}
        }
    }
};
const _: () = {
    const fn calls(a0: formats::Status) -> &'static str {
        <formats::Status>::code(a0)
    }
};
const _: () = {
    fn implements(
        it: formats::Status,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Table as _;
const _: () = {
    fn fields(it: &formats::Table) {
        let _: &[String] = typed(&it.name);
        let _: &[String] = typed(&it.title);
        let _: &[Vec<formats::Key>] = typed(&it.keys);
        let _: &[Vec<formats::Measure>] = typed(&it.measures);
        let _: &[Vec<formats::Cell>] = typed(&it.cells);
        let _: &[Option<Vec<usize>>] = typed(&it.listed);
    }
};
const _: () = {
    fn literal() -> formats::Table {
        formats::Table {
            name: any(),
            title: any(),
            keys: any(),
            measures: any(),
            cells: any(),
            listed: any(),
        }
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this formats::Table,
    ) -> impl Iterator<Item = (Vec<&'this formats::Code>, &'this formats::Cell)> {
        <formats::Table>::rows(a0)
    }
};
const _: () = {
    fn implements(it: formats::Table) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Tables as _;
const _: () = {
    fn calls(a0: formats::Facts, a1: Vec<formats::Table>) -> formats::Result<formats::Tables> {
        <formats::Tables>::new(a0, a1)
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this formats::Tables) -> &'this formats::Facts {
        <formats::Tables>::facts(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this formats::Tables) -> &'this [formats::Table] {
        <formats::Tables>::tables(a0)
    }
};
const _: () = {
    fn implements(it: formats::Tables) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Value as _;
const _: () = {
    fn literal() -> formats::Value {
        formats::Value::Integer(any())
    }
};
const _: () = {
    fn literal() -> formats::Value {
        formats::Value::Number(any())
    }
};
const _: () = {
    fn matches(it: &formats::Value) {
        match it {
            formats::Value::Integer { 0: a0, .. } => {
                let _: &[i64] = typed(a0);
            }
            formats::Value::Number { 0: a0, .. } => {
                let _: &[f64] = typed(a0);
            }
            formats::Value::Hidden => {}
            formats::Value::Missing => {}
        }
    }
};
const _: () = {
    fn implements(
        it: formats::Value,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use formats::Wrong as _;
const _: () = {
    fn fields(it: &formats::Wrong) {
        let _: &[String] = typed(&it.at);
        let _: &[String] = typed(&it.what);
        let _: &[String] = typed(&it.remedy);
    }
};
const _: () = {
    fn literal() -> formats::Wrong {
        formats::Wrong { at: any(), what: any(), remedy: any() }
    }
};
const _: () = {
    fn implements(
        it: formats::Wrong,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use formats::catalogue_entry as _;
const _: () = {
    fn calls(a0: &formats::Tables, a1: &[&formats::File]) -> formats::Result<formats::File> {
        formats::catalogue_entry(a0, a1)
    }
};

use formats::data_package as _;
const _: () = {
    fn calls(a0: &formats::Tables, a1: &formats::File) -> formats::Result<formats::File> {
        formats::data_package(a0, a1)
    }
};

use formats::drawn as _;
const _: () = {
    fn calls(a0: &reference::Geography, a1: formats::Level) -> Vec<reference::DrawnPlace> {
        formats::drawn(a0, a1)
    }
};

use formats::every_file as _;
const _: () = {
    fn calls(a0: &formats::Tables, a1: &[formats::File]) -> formats::Result<Vec<formats::File>> {
        formats::every_file(a0, a1)
    }
};

use formats::files as _;
const _: () = {
    fn calls(
        a0: &publication::Publication,
        a1: formats::About<'_>,
        a2: formats::Licence,
        a3: std::sync::Arc<reference::Geography>,
    ) -> error::Result<Vec<formats::File>> {
        formats::files(a0, a1, a2, a3)
    }
};

use formats::geometry_type as _;
const _: () = {
    const fn calls(a0: formats::Level) -> Option<&'static str> {
        formats::geometry_type(a0)
    }
};

use formats::geopackage as _;
const _: () = {
    fn calls(a0: &formats::Tables) -> formats::Result<formats::File> {
        formats::geopackage(a0)
    }
};

use formats::geoparquet as _;
const _: () = {
    fn calls(a0: &formats::Tables) -> formats::Result<Vec<formats::File>> {
        formats::geoparquet(a0)
    }
};

use formats::has_matrices as _;
const _: () = {
    fn calls(a0: &publication::Manifest) -> bool {
        formats::has_matrices(a0)
    }
};

use formats::json_stat as _;
const _: () = {
    fn calls(a0: &formats::Tables) -> formats::Result<Vec<formats::File>> {
        formats::json_stat(a0)
    }
};

use formats::matrices as _;
const _: () = {
    fn calls(
        a0: &publication::Publication,
        a1: formats::About<'_>,
        a2: (formats::Licence, std::sync::Arc<reference::Geography>),
    ) -> error::Result<Vec<formats::File>> {
        formats::matrices(a0, a1, a2)
    }
};

use formats::registry_entry as _;
const _: () = {
    fn calls(a0: &formats::Tables) -> formats::Result<formats::File> {
        formats::registry_entry(a0)
    }
};

use formats::sdmx_csv as _;
const _: () = {
    fn calls(a0: &formats::Tables) -> formats::Result<Vec<formats::File>> {
        formats::sdmx_csv(a0)
    }
};

use formats::sdmx_structure as _;
const _: () = {
    fn calls(a0: &formats::Tables) -> formats::Result<formats::File> {
        formats::sdmx_structure(a0)
    }
};

use formats::written as _;
const _: () = {
    fn calls<T>(
        a0: &publication::Publication,
        a1: formats::About<'_>,
        a2: (formats::Licence, std::sync::Arc<reference::Geography>),
        a3: impl FnOnce(&formats::Tables) -> formats::Result<T>,
    ) -> error::Result<T> {
        formats::written::<T>(a0, a1, a2, a3)
    }
};

use formats::xlsx as _;
const _: () = {
    fn calls(a0: &formats::Tables) -> formats::Result<formats::File> {
        formats::xlsx(a0)
    }
};
