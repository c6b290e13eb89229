//! The released interface of `server`. Generated; never edit it.

use crate::{any, typed};

use server::Answered as _;
const _: () = {
    fn fields(it: &server::Answered) {
        let _: &[_] = typed(&it.rows);
        let _: &[Vec<String>] = typed(&it.notices);
    }
};
const _: () = {
    fn literal() -> server::Answered {
        server::Answered { rows: any(), notices: any() }
    }
};
const _: () = {
    fn calls() -> server::Answered {
        <server::Answered>::new(any(), any())
    }
};
const _: () = {
    fn implements(it: server::Answered) -> impl Send + Sync {
        it
    }
};

use server::Asker as _;
const _: () = {
    fn fields(it: &server::Asker) {
        let _: &[access::User] = typed(&it.user);
        let _: &[query::Database] = typed(&it.database);
        let _: &[String] = typed(&it.purpose);
        let _: &[bool] = typed(&it.questions);
        let _: &[Option<String>] = typed(&it.token);
        let _: &[bool] = typed(&it.fresh);
        let _: &[bool] = typed(&it.intervals);
        let _: &[bool] = typed(&it.ranges);
        let _: &[bool] = typed(&it.weighted);
        let _: &[Option<planning::policy::Within>] = typed(&it.within);
    }
};
const _: () = {
    fn literal() -> server::Asker {
        server::Asker {
            user: any(),
            database: any(),
            purpose: any(),
            questions: any(),
            token: any(),
            fresh: any(),
            intervals: any(),
            ranges: any(),
            weighted: any(),
            within: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: server::Asker,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use server::Launch as _;
const _: () = {
    fn fields(it: &server::Launch) {
        let _: &[std::path::PathBuf] = typed(&it.program);
        let _: &[Vec<String>] = typed(&it.arguments);
    }
};
const _: () = {
    fn literal() -> server::Launch {
        server::Launch { program: any(), arguments: any() }
    }
};
const _: () = {
    fn implements(it: server::Launch) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use server::Login as _;
const _: () = {
    fn fields(it: &server::Login) {
        let _: &[access::User] = typed(&it.user);
        let _: &[bool] = typed(&it.questions);
        let _: &[Option<String>] = typed(&it.token);
    }
};
const _: () = {
    fn literal() -> server::Login {
        server::Login { user: any(), questions: any(), token: any() }
    }
};
const _: () = {
    fn calls(a0: server::Login, a1: query::Database, a2: String) -> server::Asker {
        <server::Login>::asker(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: server::Login) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use server::Pages as _;
const _: () = {
    async fn calls(
        a0: &std::path::Path,
        a1: &std::path::Path,
        a2: u16,
    ) -> std::io::Result<server::Pages> {
        <server::Pages>::bind(a0, a1, a2).await
    }
};
const _: () = {
    fn calls(a0: (&str, &std::path::Path), a1: &std::path::Path) -> axum::routing::Router {
        <server::Pages>::files(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &server::Pages) -> std::io::Result<std::net::SocketAddr> {
        <server::Pages>::address(a0)
    }
};
const _: () = {
    async fn calls(
        a0: server::Pages,
        a1: impl std::future::Future<Output = ()> + Send + 'static,
    ) -> std::io::Result<()> {
        <server::Pages>::run(a0, a1).await
    }
};
const _: () = {
    fn implements(it: server::Pages) -> impl Send + Sync {
        it
    }
};

use server::Port as _;
const _: () = {
    fn fields(it: &server::Port) {
        let _: &[tokio::net::TcpListener] = typed(&it.listener);
        let _: &[&'static server::Service] = typed(&it.service);
        let _: &[Option<server::Tls>] = typed(&it.tls);
    }
};
const _: () = {
    fn literal() -> server::Port {
        server::Port { listener: any(), service: any(), tls: any() }
    }
};
const _: () = {
    fn calls(
        a0: &'static server::Service,
        a1: std::net::SocketAddr,
        a2: Option<server::Tls>,
    ) -> std::io::Result<server::Port> {
        <server::Port>::take(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &server::Port) -> std::io::Result<std::net::SocketAddr> {
        <server::Port>::address(a0)
    }
};
const _: () = {
    async fn calls<A>(
        a0: server::Port,
        a1: &'static str,
        a2: impl std::future::Future<Output = ()> + Send,
        a3: impl Fn(tokio::net::TcpStream, server::Visitor, tokio::sync::watch::Receiver<bool>) -> A
        + Clone
        + Send
        + 'static,
    ) -> std::io::Result<()>
    where
        A: std::future::Future<Output = ()>,
        A: Send,
        A: 'static,
    {
        <server::Port>::answer::<A>(a0, a1, a2, a3).await
    }
};
const _: () = {
    fn implements(it: server::Port) -> impl Send + Sync {
        it
    }
};

use server::Programs as _;
const _: () = {
    fn fields(it: &server::Programs) {
        let _: &[std::path::PathBuf] = typed(&it.folder);
        let _: &[String] = typed(&it.version);
    }
};
const _: () = {
    fn literal() -> server::Programs {
        server::Programs { folder: any(), version: any() }
    }
};
const _: () = {
    fn calls() -> Option<server::Programs> {
        <server::Programs>::find()
    }
};
const _: () = {
    fn calls(a0: &std::path::Path) -> Option<server::Programs> {
        <server::Programs>::of(a0)
    }
};
const _: () = {
    fn implements(it: server::Programs) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use server::Refused as _;
const _: () = {
    fn literal() -> server::Refused {
        server::Refused::TooMany(any())
    }
};
const _: () = {
    fn literal() -> server::Refused {
        server::Refused::Error(any())
    }
};
const _: () = {
    fn matches(it: &server::Refused) {
        match it {
            server::Refused::Wrong => {}
            server::Refused::TooMany { 0: a0, .. } => {
                let _: &[_] = typed(a0);
            }
            server::Refused::Error { 0: a0, .. } => {
                let _: &[error::Error] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(it: server::Refused) -> impl From<error::Error> + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements(it: server::http::Problem) -> impl From<server::Refused> {
        it
    }
};

use server::Service as _;
const _: () = {
    fn fields(it: &server::Service) {
        let _: &[Option<_>] = typed(&it.postmasters);
        let _: &[_] = typed(&it.limits);
        let _: &[_] = typed(&it.metrics);
    }
};
const _: () = {
    const fn calls(a0: &server::Service) -> &'static engine::run::Run<'static> {
        <server::Service>::run(a0)
    }
};
const _: () = {
    fn calls(
        a0: &server::Service,
        a1: &server::Visitor,
        a2: &str,
    ) -> error::Result<server::Login, server::Refused> {
        <server::Service>::by_provider(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &server::Service,
        a1: &server::Visitor,
        a2: &server::Login,
    ) -> error::Result<server::Login, server::Refused> {
        <server::Service>::resume(a0, a1, a2)
    }
};
const _: () = {
    async fn calls(a0: &server::Service, a1: &server::Login, a2: axum::body::Body) {
        let _: error::Result<(bytes::Bytes, _), server::http::Problem> =
            <server::Service>::body(a0, a1, a2).await;
    }
};
const _: () = {
    fn calls(
        a0: &'static server::Service,
        a1: &server::Asker,
        a2: Vec<u8>,
    ) -> error::Result<axum::body::Body> {
        <server::Service>::delivered(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &server::Service, a1: &access::User) -> Option<access::Agreement> {
        <server::Service>::agreement(a0, a1)
    }
};
const _: () = {
    async fn calls<T>(
        a0: &'static server::Service,
        a1: (&server::Login, access::Act),
        a2: impl FnOnce(&'static engine::run::Run<'static>) -> error::Result<T> + Send + 'static,
    ) -> error::Result<T>
    where
        T: Send,
        T: 'static,
    {
        <server::Service>::acting::<T>(a0, a1, a2).await
    }
};
const _: () = {
    async fn calls<T>(
        a0: &'static server::Service,
        a1: impl FnOnce(&'static engine::run::Run<'static>) -> error::Result<T> + Send + 'static,
    ) -> error::Result<T>
    where
        T: Send,
        T: 'static,
    {
        <server::Service>::publicly::<T>(a0, a1).await
    }
};
const _: () = {
    async fn calls(
        a0: &'static server::Service,
        a1: &server::Asker,
        a2: String,
    ) -> error::Result<query::Quote> {
        <server::Service>::quote(a0, a1, a2).await
    }
};
const _: () = {
    async fn calls(
        a0: &'static server::Service,
        a1: &server::Asker,
        a2: String,
    ) -> error::Result<server::Answered> {
        <server::Service>::answered(a0, a1, a2).await
    }
};
const _: () = {
    fn calls(a0: &server::Service, a1: Box<dyn vault::requests::Objections>) {
        <server::Service>::take_objections(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this server::Service) -> error::Result<&'this vault::requests::Desk> {
        <server::Service>::desk(a0)
    }
};
const _: () = {
    async fn calls<T>(
        a0: &'static server::Service,
        a1: server::Login,
        a2: impl FnOnce(&vault::requests::Desk) -> error::Result<T> + Send + 'static,
    ) -> error::Result<T>
    where
        T: Send,
        T: 'static,
    {
        <server::Service>::at_desk::<T>(a0, a1, a2).await
    }
};
const _: () = {
    async fn calls(a0: &'static server::Service) -> error::Result<()> {
        <server::Service>::ready(a0).await
    }
};
const _: () = {
    async fn calls(a0: &'static server::Service) -> error::Result<engine::status::Status> {
        <server::Service>::status(a0).await
    }
};
const _: () = {
    async fn calls(a0: &'static server::Service) -> String {
        <server::Service>::watched(a0).await
    }
};
const _: () = {
    fn calls(a0: &server::Service, a1: &str) -> error::Result<access::User> {
        <server::Service>::user(a0, a1)
    }
};
const _: () = {
    async fn calls(
        a0: &'static server::Service,
        a1: &server::Visitor,
        a2: &str,
    ) -> error::Result<server::Login, server::Refused> {
        <server::Service>::by_header(a0, a1, a2).await
    }
};
const _: () = {
    async fn calls(
        a0: &'static server::Service,
        a1: &server::Visitor,
        a2: String,
        a3: String,
    ) -> error::Result<server::Login, server::Refused> {
        <server::Service>::by_password(a0, a1, a2, a3).await
    }
};
const _: () = {
    fn calls(
        a0: &server::Service,
        a1: &server::Visitor,
        a2: &access::User,
    ) -> error::Result<(), server::Refused> {
        <server::Service>::let_in(a0, a1, a2)
    }
};
const _: () = {
    async fn calls(a0: &server::Service, a1: &server::Visitor, a2: &str, a3: tokio::time::Instant) {
        <server::Service>::turn_away(a0, a1, a2, a3).await
    }
};
const _: () = {
    fn calls(a0: &server::Service, a1: &server::Visitor, a2: &str) {
        <server::Service>::refused(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &server::Service, a1: &server::Asker) -> error::Result<server::Asker> {
        <server::Service>::still(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &'static server::Service, a1: &server::Asker) {
        let _: _ = <server::Service>::reader(a0, a1);
    }
};
const _: () = {
    async fn calls(
        a0: &'static server::Service,
        a1: &server::Asker,
    ) -> error::Result<Vec<engine::run::Life>> {
        <server::Service>::releases(a0, a1).await
    }
};
const _: () = {
    async fn calls(
        a0: &'static server::Service,
        a1: &server::Asker,
    ) -> error::Result<Vec<engine::run::Notice>> {
        <server::Service>::notices(a0, a1).await
    }
};
const _: () = {
    async fn calls(
        a0: &'static server::Service,
        a1: &server::Asker,
        a2: (&str, &str),
    ) -> error::Result<()> {
        <server::Service>::download(a0, a1, a2).await
    }
};
const _: () = {
    async fn calls(a0: &'static server::Service, a1: &str) -> error::Result<Vec<String>> {
        <server::Service>::files(a0, a1).await
    }
};
const _: () = {
    fn calls(a0: &server::Service, a1: &str) -> Vec<String> {
        <server::Service>::files_of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &server::Service) -> std::path::PathBuf {
        <server::Service>::releases_dir(a0)
    }
};
const _: () = {
    async fn calls(
        a0: &'static engine::run::Run<'static>,
        a1: access::Accounts,
        a2: server::Launch,
        a3: Option<server::Programs>,
    ) -> error::Result<&'static server::Service> {
        <server::Service>::new(a0, a1, a2, a3).await
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this server::Service) -> &'this access::Accounts {
        <server::Service>::accounts(a0)
    }
};
const _: () = {
    async fn calls(
        a0: &'static server::Service,
        a1: query::Database,
    ) -> error::Result<Vec<query::Described>> {
        <server::Service>::tables(a0, a1).await
    }
};
const _: () = {
    fn calls(a0: &server::Service, a1: &server::Asker) -> error::Result<()> {
        <server::Service>::check_purpose(a0, a1)
    }
};
const _: () = {
    async fn calls(a0: &'static server::Service, a1: &server::Asker) -> error::Result<query::Free> {
        <server::Service>::free_to(a0, a1).await
    }
};
const _: () = {
    async fn calls(
        a0: &'static server::Service,
        a1: &server::Asker,
        a3: String,
    ) -> error::Result<(arrow::datatypes::SchemaRef, Vec<Option<arrow::datatypes::DataType>>)> {
        <server::Service>::described(a0, a1, any(), a3).await
    }
};
const _: () = {
    async fn calls(a0: &'static server::Service, a1: &server::Asker, a2: Vec<String>) {
        let _: error::Result<_> = <server::Service>::asks(a0, a1, a2).await;
    }
};
const _: () = {
    async fn calls(
        a0: &'static server::Service,
        a1: &server::Asker,
        a3: String,
    ) -> error::Result<server::Answered> {
        <server::Service>::read(a0, a1, any(), a3).await
    }
};
const _: () = {
    async fn calls(
        a0: &server::Service,
        a1: &server::Asker,
    ) -> Option<tokio::sync::OwnedSemaphorePermit> {
        <server::Service>::text(a0, a1).await
    }
};
const _: () = {
    fn implements(it: server::Service) -> impl Send + Sync {
        it
    }
};

use server::Tls as _;
const _: () = {
    fn calls(a0: Vec<u8>, a1: &[u8]) -> std::io::Result<server::Tls> {
        <server::Tls>::new(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &server::Tls) -> tokio_rustls::server::TlsAcceptor {
        <server::Tls>::acceptor(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this server::Tls) -> &'this [u8] {
        <server::Tls>::certificate(a0)
    }
};
const _: () = {
    fn implements(it: server::Tls) -> impl Clone + Send + Sync {
        it
    }
};

use server::Visitor as _;
const _: () = {
    fn calls(a0: &server::Visitor) -> std::net::IpAddr {
        <server::Visitor>::address(a0)
    }
};
const _: () = {
    fn implements(it: server::Visitor) -> impl Clone + Send + Sync {
        it
    }
};

use server::allow_files as _;
const _: () = {
    fn calls() -> error::Result<()> {
        server::allow_files()
    }
};

use server::flight as _;

use server::flight::Answers as _;
const _: () = {
    fn implements(
        it: server::flight::Answers,
    ) -> impl Clone
    + Send
    + Sync
    + arrow_flight::sql::server::FlightSqlService<FlightService = server::flight::Answers> {
        it
    }
};

use server::flight::run as _;
const _: () = {
    async fn calls(
        a0: server::Port,
        a1: impl std::future::Future<Output = ()> + Send,
    ) -> std::io::Result<()> {
        server::flight::run(a0, a1).await
    }
};

use server::http as _;

use server::http::Problem as _;
const _: () = {
    const fn calls(a0: &server::http::Problem) -> axum::http::StatusCode {
        <server::http::Problem>::status(a0)
    }
};
const _: () = {
    fn calls(a0: server::http::Problem) -> serde_json::value::Value {
        <server::http::Problem>::into_told(a0)
    }
};
const _: () = {
    fn implements(
        it: server::http::Problem,
    ) -> impl From<error::Error>
    + From<server::Refused>
    + Send
    + Sync
    + axum::response::IntoResponse
    + std::fmt::Debug {
        it
    }
};

use server::http::csv as _;
const _: () = {
    fn calls(a0: server::Answered) -> Result<axum::response::Response, server::http::Problem> {
        server::http::csv(a0)
    }
};

use server::http::description as _;
const _: () = {
    fn calls() -> serde_json::value::Value {
        server::http::description()
    }
};

use server::http::is_own as _;
const _: () = {
    fn calls(a0: &axum::http::HeaderMap, a1: &axum::http::Uri) -> bool {
        server::http::is_own(a0, a1)
    }
};

use server::http::published_file as _;
const _: () = {
    async fn calls(
        a0: &'static server::Service,
        a1: &server::Asker,
        a2: (&str, &str),
        a3: &axum::http::HeaderMap,
    ) -> Result<axum::response::Response, server::http::Problem> {
        server::http::published_file(a0, a1, a2, a3).await
    }
};

use server::http::run as _;
const _: () = {
    async fn calls(
        a0: server::Port,
        a1: impl std::future::Future<Output = ()> + Send,
    ) -> std::io::Result<()> {
        server::http::run(a0, a1).await
    }
};

use server::http::run_with as _;
const _: () = {
    async fn calls(
        a0: server::Port,
        a1: axum::routing::Router,
        a2: impl std::future::Future<Output = ()> + Send,
    ) -> std::io::Result<()> {
        server::http::run_with(a0, a1, a2).await
    }
};

use server::keeper as _;

use server::keeper::OWNER as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&server::keeper::OWNER);
    }
};

use server::keeper::READY as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&server::keeper::READY);
    }
};

use server::keeper::Share as _;
const _: () = {
    fn calls(a0: &mut server::keeper::Share, a1: impl IntoIterator<Item = u32>, a2: u64) {
        <server::keeper::Share>::look(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: server::keeper::Share) -> impl Default + Send + Sync {
        it
    }
};

use server::keeper::children as _;
const _: () = {
    fn calls(a0: u32) -> Vec<u32> {
        server::keeper::children(a0)
    }
};

use server::keeper::first as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: &std::path::Path) -> error::Result<()> {
        server::keeper::first(a0, a1)
    }
};

use server::keeper::run as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: &std::path::Path,
        a2: &std::path::Path,
    ) -> error::Result<()> {
        server::keeper::run(a0, a1, a2)
    }
};

use server::keeper::start as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: &std::path::Path) -> error::Result<()> {
        server::keeper::start(a0, a1)
    }
};

use server::mirror as _;

use server::mirror::Copied as _;
const _: () = {
    fn fields(it: &server::mirror::Copied) {
        let _: &[String] = typed(&it.name);
        let _: &[u64] = typed(&it.rows);
        let _: &[bool] = typed(&it.differs);
        let _: &[server::mirror::State] = typed(&it.state);
    }
};
const _: () = {
    fn literal() -> server::mirror::Copied {
        server::mirror::Copied { name: any(), rows: any(), differs: any(), state: any() }
    }
};
const _: () = {
    fn implements(it: server::mirror::Copied) -> impl Send + Sync {
        it
    }
};

use server::mirror::EVERYTHING as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&server::mirror::EVERYTHING);
    }
};

use server::mirror::Schema as _;
const _: () = {
    fn fields(it: &server::mirror::Schema) {
        let _: &[String] = typed(&it.name);
        let _: &[Option<String>] = typed(&it.reader);
        let _: &[Vec<server::mirror::Table>] = typed(&it.tables);
    }
};
const _: () = {
    fn literal() -> server::mirror::Schema {
        server::mirror::Schema { name: any(), reader: any(), tables: any() }
    }
};
const _: () = {
    fn implements(it: server::mirror::Schema) -> impl Send + Sync {
        it
    }
};

use server::mirror::State as _;
const _: () = {
    fn matches(it: &server::mirror::State) {
        match it {
            server::mirror::State::Published => {}
            server::mirror::State::Removed => {}
            server::mirror::State::Emptied => {}
            server::mirror::State::Granted => {}
        }
    }
};
const _: () = {
    fn implements(
        it: server::mirror::State,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use server::mirror::Table as _;
const _: () = {
    fn fields(it: &server::mirror::Table) {
        let _: &[query::Described] = typed(&it.about);
        let _: &[Vec<arrow::array::RecordBatch>] = typed(&it.rows);
    }
};
const _: () = {
    fn literal() -> server::mirror::Table {
        server::mirror::Table { about: any(), rows: any() }
    }
};
const _: () = {
    fn implements(it: server::mirror::Table) -> impl Send + Sync {
        it
    }
};

use server::mirror::check_address as _;
const _: () = {
    fn calls(a0: &str) -> error::Result<(), String> {
        server::mirror::check_address(a0)
    }
};

use server::mirror::connect as _;
const _: () = {
    async fn calls(a0: &str) -> error::Result<tokio_postgres::Client> {
        server::mirror::connect(a0).await
    }
};

use server::mirror::copy as _;
const _: () = {
    async fn calls(
        a0: &mut tokio_postgres::Client,
        a1: &[server::mirror::Schema],
        a2: bool,
    ) -> error::Result<Vec<server::mirror::Copied>> {
        server::mirror::copy(a0, a1, a2).await
    }
};

use server::mirror::literal as _;
const _: () = {
    fn calls(a0: &str) -> String {
        server::mirror::literal(a0)
    }
};

use server::mirror::places as _;
const _: () = {
    fn calls(
        a0: &str,
        a1: &str,
        a2: &[reference::DrawnPlace],
    ) -> Result<server::mirror::Table, arrow::error::ArrowError> {
        server::mirror::places(a0, a1, a2)
    }
};

use server::mirror::quoted as _;
const _: () = {
    fn calls(a0: &str) -> String {
        server::mirror::quoted(a0)
    }
};

use server::mirror::reader_of as _;
const _: () = {
    fn calls(a0: &str) -> Option<String> {
        server::mirror::reader_of(a0)
    }
};

use server::mirror::recall as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Option<u64>> {
        server::mirror::recall(a0)
    }
};

use server::mirror::recall_from as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &str) -> error::Result<u64> {
        server::mirror::recall_from(a0, a1)
    }
};

use server::mirror::spelt as _;
const _: () = {
    fn calls(a0: &str) -> String {
        server::mirror::spelt(a0)
    }
};

use server::pace as _;
const _: () = {
    fn calls(a0: std::time::Instant) {
        server::pace(a0)
    }
};

use server::postgres as _;

use server::postgres::run as _;
const _: () = {
    async fn calls(
        a0: server::Port,
        a1: impl std::future::Future<Output = ()> + Send,
    ) -> std::io::Result<()> {
        server::postgres::run(a0, a1).await
    }
};

use server::worker as _;

use server::worker::run as _;
const _: () = {
    fn calls() -> error::Result<()> {
        server::worker::run()
    }
};
const _: () = {
    fn implements(it: server::Asker) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    async fn calls<T>(
        a0: &'static server::Service,
        a1: &server::Asker,
        a2: impl FnOnce(&query::QuerySession<'static>, &engine::run::Partner) -> error::Result<T>
        + Send
        + 'static,
    ) -> error::Result<T>
    where
        T: Send,
        T: 'static,
    {
        <server::Service>::reading::<T>(a0, a1, a2).await
    }
};
