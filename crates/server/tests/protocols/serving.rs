//! A server for a test: an operator of its own, three users, a free port.

use std::net::SocketAddr;
use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::Sender;
use std::time::{Duration, Instant};

use access::{Accounts, NewToken, NewUser, Role, Scope};
use engine::run::{Program, Run};
use planning::policy::Policy;
use server::{Launch, Port, Programs, Service, Tls};
use tokio::sync::mpsc::UnboundedReceiver;
use tokio_postgres::{Client, Config, NoTls};
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::{ClientConfig, RootCertStore};
use vault::instance::Instance;

use super::raw::PASSWORD;
use super::world::Operator;

pub const PURPOSE: &str = "transport";

const AGREEMENT: &str = r#"
purposes = ["transport"]
products = ["residents", "presence", "web_audience"]
questions = true
areas = []
share = "1"
expires = 2099-12-31
[periods]
from = "2026-01"
"#;

/// How this program is a worker: by the one test that serves as one.
fn workers() -> Launch {
    let arguments =
        ["--ignored", "--exact", "protocols::serving::computes_statements_for_a_server"];
    let arguments = arguments.map(str::to_owned).to_vec();
    Launch { program: std::env::current_exe().unwrap(), arguments }
}

/// Whether servers give each user a private PostgreSQL, as those of the packages do. `cargo xtask check` runs the
/// tests both ways.
pub fn has_postgresql() -> bool {
    std::env::var_os("QUORATE_WIRES").is_some_and(|it| it == "postgresql")
}

/// What is right with the built-in engine, or with a private PostgreSQL.
pub fn either<T>(built_in: T, postgresql: T) -> T {
    if has_postgresql() { postgresql } else { built_in }
}

/// What computes statements for a server. Only the built `quorate` can supervise a PostgreSQL.
fn computers() -> (Launch, Option<Programs>) {
    let Some(programs) = postgresql() else { return (workers(), None) };
    // Cargo keeps a test program some folders below the programs of the same build.
    let test = std::env::current_exe().unwrap();
    let program = test.ancestors().map(|folder| folder.join("quorate")).find(|path| path.is_file());
    assert!(program.is_some(), "build `quorate` too, with `cargo test --workspace`");
    let program = program.unwrap();
    (Launch { program, arguments: vec!["compute".to_owned()] }, Some(programs))
}

/// The programs of the private PostgreSQL, if servers have one.
pub fn postgresql() -> Option<Programs> {
    has_postgresql().then(|| {
        let named = std::env::var_os("QUORATE_POSTGRESQL");
        let programs = named.map_or_else(Programs::find, |it| Programs::of(it.as_ref()));
        programs.unwrap_or_else(|| panic!("install PostgreSQL, or unset QUORATE_WIRES"))
    })
}

#[test]
#[ignore = "a process of the other tests"]
fn computes_statements_for_a_server() {
    server::worker::run().unwrap();
}

/// Ticks that pass only when the test releases them.
pub struct Ticks {
    waiting: UnboundedReceiver<()>,
    tick: Sender<()>,
}

impl Ticks {
    /// Until one more waits for its tick.
    pub async fn awaited(&mut self) {
        self.waiting.recv().await.unwrap();
    }

    /// The tick of one who waits.
    pub fn pass(&self) {
        self.tick.send(()).unwrap();
    }
}

/// A server that answers as long as it lives.
pub struct Serving {
    pub address: SocketAddr,
    pub flight: SocketAddr,
    pub http: SocketAddr,
    /// A token of the analyst's, for whatever a password is for.
    pub token: String,
    pub operator: Operator,
    /// Stops the PostgreSQL protocol.
    pub stop: tokio::sync::watch::Sender<bool>,
    runtime: tokio::runtime::Runtime,
    /// After the runtime, whose tasks start and hold instances.
    _instances: Instances,
}

/// Ends the private PostgreSQL instances of a service with its test.
struct Instances(&'static Service);

impl Drop for Instances {
    fn drop(&mut self) {
        if let Some(all) = &self.0.postmasters {
            all.close();
        }
    }
}

impl Serving {
    pub fn new() -> Self {
        Self::of(Operator::fresh(), None)
    }

    pub fn of(operator: Operator, tls: Option<Tls>) -> Self {
        Self::paced(operator, tls, &server::pace)
    }

    /// A server whose ticks are those of the test.
    pub fn at_ticks() -> (Self, Ticks) {
        let (wait, waiting) = tokio::sync::mpsc::unbounded_channel();
        let (tick, passed) = std::sync::mpsc::channel();
        let passed = Mutex::new(passed);
        let pace = move |_: Instant| {
            wait.send(()).unwrap_or_default();
            // A test that is over lets everybody go.
            passed.lock().unwrap().recv().unwrap_or_default();
        };
        let serving = Self::paced(Operator::fresh(), None, Box::leak(Box::new(pace)));
        (serving, Ticks { waiting, tick })
    }

    fn paced(
        operator: Operator,
        tls: Option<Tls>,
        pace: &'static (dyn Fn(Instant) + Sync),
    ) -> Self {
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(2)
            // As `quorate serve` has it.
            .thread_stack_size(64 << 20)
            .enable_all()
            .build()
            .unwrap();
        let instance: &'static Instance = Box::leak(Box::new(operator.instance.clone()));
        let policy: &'static Policy = Box::leak(Box::new(operator.policy.clone()));
        let run = Run {
            pace,
            ..Run::new(instance, policy, Program { name: "test", digest: "test" }).unwrap()
        };
        let run: &'static Run<'static> = Box::leak(Box::new(run));
        let accounts = accounts(&instance.root, &instance.config.keys_dir);
        let token = NewToken {
            user: "analyst",
            label: "tests",
            scopes: &[Scope::Released, Scope::Questions],
            expires: jiff::Timestamp::now() + jiff::SignedDuration::from_hours(24),
        };
        let token = accounts.issue(&token, jiff::Timestamp::now()).unwrap().text.to_string();
        let (launch, programs) = computers();
        let service = runtime.block_on(Service::new(run, accounts, launch, programs)).unwrap();
        if let Some(all) = &service.postmasters {
            // On a busy machine the built-in engine would answer instead.
            all.set_patience(Duration::from_mins(5));
            // The first attempt may wait for a start that began with less patience.
            let starts = (0..2).any(|_| runtime.block_on(all.of("analyst")).is_some());
            assert!(starts, "no private PostgreSQL starts");
        }
        service.take_objections(Box::new(ingest::rights::Door(instance.clone())));
        let port = |tls| {
            let any: SocketAddr = "127.0.0.1:0".parse().unwrap();
            let port = runtime.block_on(async { Port::take(service, any, tls) }).unwrap();
            (port.address().unwrap(), port)
        };
        let (stop, mut stopping) = tokio::sync::watch::channel(false);
        let (address, of_postgres) = port(tls);
        runtime.spawn(server::postgres::run(of_postgres, async move {
            drop(stopping.wait_for(|it| *it).await);
        }));
        let (flight, of_flight) = port(None);
        runtime.spawn(server::flight::run(of_flight, std::future::pending()));
        let (http, of_http) = port(None);
        runtime.spawn(server::http::run(of_http, std::future::pending()));
        Self {
            address,
            flight,
            http,
            token,
            operator,
            stop,
            runtime,
            _instances: Instances(service),
        }
    }

    pub fn accounts(&self) -> Accounts {
        let instance = &self.operator.instance;
        Accounts::open(&instance.root, &instance.config.keys_dir).unwrap()
    }

    /// Rewrites the partner's agreement with one part replaced.
    pub fn agree(&self, part: &str, other: &str) {
        assert!(AGREEMENT.contains(part), "{part}");
        let file = self.operator.instance.root.join("agreements/partner-1.toml");
        std::fs::write(file, AGREEMENT.replace(part, other)).unwrap();
    }

    /// Lets the stranger in: a private PostgreSQL is only for those who have an agreement.
    pub fn agree_with_stranger(&self) {
        let file = self.operator.instance.root.join("agreements/partner-2.toml");
        if !file.exists() {
            std::fs::write(file, AGREEMENT).unwrap();
        }
    }

    /// Gives a user another password.
    pub fn set_password(&self, user: &str, password: &str) {
        self.accounts().set_password(user, password).unwrap();
    }

    /// Lets a user in no more.
    pub fn disable(&self, user: &str) {
        self.accounts().disable(user, jiff::Timestamp::now()).unwrap();
    }

    /// Ends every token.
    pub fn revoke(&self) {
        let accounts = self.accounts();
        for token in accounts.tokens().unwrap() {
            accounts.revoke(&token.id, jiff::Timestamp::now()).unwrap();
        }
    }

    /// A token of the analyst's for released tables alone.
    pub fn token_for_released(&self) -> String {
        let token = NewToken {
            user: "analyst",
            label: "tests",
            scopes: &[Scope::Released],
            expires: jiff::Timestamp::now() + jiff::SignedDuration::from_hours(24),
        };
        self.accounts().issue(&token, jiff::Timestamp::now()).unwrap().text.to_string()
    }

    /// How a user connects, who has declared the purpose and wants intervals.
    pub fn config(&self, user: &str, database: &str) -> Config {
        let mut config = Config::new();
        config
            .host(self.address.ip().to_string())
            .port(self.address.port())
            .user(user)
            .password(PASSWORD)
            .dbname(database)
            .options(format!("-c quorate.purpose={PURPOSE} -c quorate.intervals=on"));
        config
    }

    /// A client that is logged in.
    pub fn client(&self, config: &Config) -> Result<Client, tokio_postgres::Error> {
        self.block_on(async {
            let (client, connection) = config.connect(NoTls).await?;
            self.runtime.spawn(connection);
            Ok(client)
        })
    }

    /// The analyst over views of people.
    pub fn analyst(&self) -> Client {
        self.client(&self.config("analyst", "protected")).unwrap()
    }

    /// The value of a metric, by its name.
    pub fn watched(&self, name: &str) -> u64 {
        let head = format!("GET /metrics HTTP/1.1\r\n{}", super::raw::basic("engineer"));
        let text = super::raw::request(self.http, &head, b"").body;
        let text = String::from_utf8(text).unwrap();
        let mut lines = text.lines().filter_map(|it| it.split_once(' '));
        lines.find(|it| it.0 == name).unwrap().1.parse().unwrap()
    }

    /// Runs an action while another user repeatedly logs in, asks and is answered over every protocol.
    pub fn beside<T>(&self, act: impl FnOnce() -> T) -> T {
        struct Done<'a>(&'a AtomicBool);
        impl Drop for Done<'_> {
            fn drop(&mut self) {
                self.0.store(true, Ordering::Release);
            }
        }
        self.agree_with_stranger();
        let done = AtomicBool::new(false);
        std::thread::scope(|scope| {
            let other = scope.spawn(|| {
                for turn in 0.. {
                    let client = self.client(&self.config("stranger", "quorate")).unwrap();
                    self.block_on(client.simple_query("SELECT 1")).unwrap();
                    let head =
                        format!("GET /v1/tables HTTP/1.1\r\n{}", super::raw::basic("stranger"));
                    assert_eq!(super::raw::request(self.http, &head, b"").status, 200);
                    super::flight::log_in(self, "stranger");
                    if turn > 1 && done.load(Ordering::Acquire) {
                        return;
                    }
                }
            });
            let done = Done(&done);
            let acted = act();
            drop(done);
            other.join().unwrap();
            acted
        })
    }

    pub fn block_on<T>(&self, future: impl Future<Output = T>) -> T {
        self.runtime.block_on(future)
    }
}

/// A certificate of its own for `localhost`, and a client that trusts it.
pub fn tls() -> (Tls, TlsConnector) {
    // The signature's hash is also the one with which a login is bound to the certificate.
    let signing_key = rcgen::KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap();
    let names = rcgen::CertificateParams::new(["localhost".to_owned()]).unwrap();
    let cert = names.self_signed(&signing_key).unwrap();
    let tls = Tls::new(cert.pem().into_bytes(), signing_key.serialize_pem().as_bytes()).unwrap();
    let mut trusted = RootCertStore::empty();
    trusted.add(cert.der().clone()).unwrap();
    #[expect(deprecated, reason = "rustls prefers AWS-LC, but our other libraries use ring")]
    let provider = std::sync::Arc::new(tokio_rustls::rustls::crypto::ring::default_provider());
    let config = ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_root_certificates(trusted)
        .with_no_client_auth();
    (tls, TlsConnector::from(std::sync::Arc::new(config)))
}

fn accounts(root: &Path, keys: &Path) -> Accounts {
    let accounts = Accounts::open(root, keys).unwrap();
    let now = jiff::Timestamp::UNIX_EPOCH;
    for (name, role, partner) in [
        ("analyst", Role::Analyst, Some("partner-1")),
        ("buyer", Role::Buyer, Some("partner-1")),
        ("stranger", Role::Analyst, Some("partner-2")),
        ("engineer", Role::Engineer, None),
        ("officer", Role::Officer, None),
    ] {
        accounts.add(&NewUser { name, role, partner }, PASSWORD, now).unwrap();
    }
    let folder = root.join("agreements");
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("partner-1.toml"), AGREEMENT).unwrap();
    accounts
}
