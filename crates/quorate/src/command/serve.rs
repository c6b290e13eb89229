//! `quorate serve`: statements of partners over the PostgreSQL protocol, Arrow Flight SQL and HTTP.

use std::fs;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use engine::run::{Program, Run, agreements};
use error::{Code, Error, Result, io_error};
use planning::policy::Policy;
use server::{Launch, Port, Programs, Service, Tls, flight, http, postgres};
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;

use crate::command::user::accounts;
use crate::command::{PROGRAM, code_hash};
use crate::output::Output;
use crate::telemetry::{Logs, Telemetry};
use crate::{certificate, stops};

/// Serve the portal and answer statements over the network, until Ctrl-C.
#[derive(Args)]
pub struct Serve {
    /// Address to listen on for the PostgreSQL protocol, or `off`.
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:5432", value_parser = place)]
    postgres: Place,
    /// Address to listen on for Arrow Flight SQL, or `off`.
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:50051", value_parser = place)]
    flight: Place,
    /// Address to listen on for the portal and HTTP, or `off`.
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:8080", value_parser = place)]
    http: Place,
    /// Folder of the PostgreSQL programs that run queries on released tables over the PostgreSQL protocol, or `off`;
    /// by default, PATH and Debian's standard folders are searched.
    #[arg(long, value_name = "FOLDER")]
    postgres_programs: Option<PathBuf>,
    /// The certificate, PEM; required for addresses other than loopback.
    #[arg(long, value_name = "FILE", requires = "tls_key")]
    tls_cert: Option<PathBuf>,
    /// The key of the certificate, PEM: ECDSA P-256 or RSA.
    #[arg(long, value_name = "FILE", requires = "tls_cert")]
    tls_key: Option<PathBuf>,
    /// Let people sign in to the portal with OpenID Connect, as this file describes (docs/portal.md).
    #[arg(long, value_name = "FILE")]
    oidc: Option<PathBuf>,
    /// A folder that `quorate-twin` wrote; the portal offers buyers a sample of its synthetic people.
    #[arg(long, value_name = "FOLDER")]
    twin: Option<PathBuf>,
    /// A PMTiles file with the streets that the portal's maps show (docs/maps.md).
    #[arg(long, value_name = "FILE")]
    map: Option<PathBuf>,
    /// Log the outcome of each statement, and each start and stop, as JSON lines on standard error.
    #[arg(long)]
    log: bool,
    /// The door of `quorate demo`; no flag opens it.
    #[arg(skip)]
    demo: Option<portal::Demo>,
}

/// An address, or none.
#[derive(Clone, Copy, Debug)]
struct Place(Option<SocketAddr>);

fn place(text: &str) -> std::result::Result<Place, String> {
    match text {
        "off" => Ok(Place(None)),
        address => address
            .parse()
            .map(|it| Place(Some(it)))
            .map_err(|_| "an address and port such as 127.0.0.1:5432, or `off`".to_owned()),
    }
}

impl Serve {
    /// The demo's server: the portal with its door, and PostgreSQL's protocol at a free port, both on loopback.
    pub fn of_demo(demo: portal::Demo, port: u16, twin: Option<PathBuf>) -> Self {
        let on_loopback = |port| Place(Some(SocketAddr::from((Ipv4Addr::LOCALHOST, port))));
        Self {
            postgres: on_loopback(0),
            flight: Place(None),
            http: on_loopback(port),
            postgres_programs: None,
            tls_cert: None,
            tls_key: None,
            oidc: None,
            twin,
            map: None,
            log: false,
            demo: Some(demo),
        }
    }

    pub fn run(self, folder: &Path, _output: &Output) -> Result<()> {
        stops::watch();
        let _telemetry = Telemetry::start(Logs::when(self.log))?;
        let instance: &'static Instance = Box::leak(Box::new(Instance::open(folder)?));
        let policy: &'static Policy = Box::leak(Box::new(Policy::read(instance)?));
        server::allow_files()?;
        // Partners learn only that something is wrong; the details appear here and in the log.
        let today = instance.zone().to_datetime(SystemClock.now()).date();
        for cause in agreements(instance, policy)?.iter().filter_map(|it| it.wrong(today)) {
            Output::note(&cause.to_string());
        }
        let code_hash: &'static str = Box::leak(code_hash()?.into_boxed_str());
        let run = Run {
            pace: &server::pace,
            ..Run::new(instance, policy, Program { name: PROGRAM, digest: code_hash })?
        };
        let run: &'static Run<'static> = Box::leak(Box::new(run));
        let accounts = accounts(instance)?;
        let tls = match self.tls_cert.as_ref().zip(self.tls_key.as_ref()) {
            Some((certificate, key)) => Some(tls(instance, certificate, key)?),
            None => None,
        };
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .enable_all()
            // A statement of the longest that is read is deep.
            .thread_stack_size(64 << 20)
            .build();
        let runtime = runtime.map_err(|cause| Error::fault_from(Code::F06, cause))?;
        let done = runtime.block_on(async {
            let programs = self.programs()?;
            let service = Service::new(run, accounts, workers()?, programs).await?;
            service.take_objections(Box::new(ingest::rights::Door(instance.clone())));
            // An unreadable vault or ledger is reported now, and not to the first client.
            service.ready().await?;
            if let Err(cause) = run.recover_unless_busy() {
                Output::note(&cause.to_string());
            }
            self.answer(service, tls).await
        });
        // A count that is still under way ends as in a crash: what was charged stays charged, and nothing is published.
        runtime.shutdown_timeout(Duration::from_secs(5));
        done
    }

    /// The PostgreSQL that answers what is asked of released tables over its protocol.
    fn programs(&self) -> Result<Option<Programs>> {
        if self.postgres.0.is_none() {
            return Ok(None);
        }
        match &self.postgres_programs {
            None => {
                let found = Programs::find();
                if found.is_none() {
                    Output::note(
                        "no PostgreSQL is installed: a subset of its language is available (docs/serving.md)",
                    );
                }
                Ok(found)
            }
            Some(folder) if folder == Path::new("off") => Ok(None),
            Some(folder) => Programs::of(folder).map(Some).ok_or_else(|| {
                Error::input(Code::I83, "PostgreSQL 13 or later was not found")
                    .at(folder.display())
                    .allowed("the folder of its programs initdb and postgres, or `off`")
            }),
        }
    }

    /// What the portal is started with.
    fn portal(&self, is_encrypted: bool) -> portal::Options {
        portal::Options {
            is_encrypted,
            oidc: self.oidc.clone(),
            twin: self.twin.clone(),
            quarantine: |instance| Ok(serde_json::json!(ingest::Quarantine::list(instance)?)),
        }
    }

    /// Binds the ports and serves them until it is stopped.
    async fn answer(&self, service: &'static Service, tls: Option<Tls>) -> Result<()> {
        let (stop, stopping) = tokio::sync::watch::channel(false);
        let until = |mut it: tokio::sync::watch::Receiver<bool>| async move {
            drop(it.wait_for(|it| *it).await);
        };
        let mut wires = tokio::task::JoinSet::new();
        let taken = |at: SocketAddr, flag| {
            let port = Port::take(service, at, tls.clone());
            let port = port.map_err(|cause| failed(&cause, at, flag))?;
            let at = port.address().map_err(|cause| failed(&cause, at, flag))?;
            Ok((port, at))
        };
        let mut demo = self.demo.clone();
        if let Some(at) = self.postgres.0 {
            let (port, at) = taken(at, "--postgres")?;
            let (host, number) = (at.ip(), at.port());
            let line = match &mut demo {
                Some(demo) => demo.psql.insert(psql(at, &demo.password)).clone(),
                None => format!("psql \"host={host} port={number} dbname=figures user=NAME\""),
            };
            Output::note(&format!("PostgreSQL  {line}"));
            let answering = postgres::run(port, until(stopping.clone()));
            wires.spawn(async move { answering.await.map_err(|it| (it, at, "--postgres")) });
        }
        if let Some(at) = self.flight.0 {
            let (port, at) = taken(at, "--flight")?;
            let scheme = if tls.is_some() { "grpc+tls" } else { "grpc" };
            Output::note(&format!("Flight SQL  {scheme}://{at}"));
            let answering = flight::run(port, until(stopping.clone()));
            wires.spawn(async move { answering.await.map_err(|it| (it, at, "--flight")) });
        }
        if let Some(at) = self.http.0 {
            let options = self.portal(tls.is_some());
            let flag = if demo.is_some() { "--port" } else { "--http" };
            let pages = portal::routes_with_map(service, options, demo, self.map.as_deref())?;
            let pages = portal::with_zones(pages, portal::Zoning(super::zones::of_portal));
            let (port, at) = taken(at, flag)?;
            let scheme = if tls.is_some() { "https" } else { "http" };
            if self.demo.is_none() {
                Output::note(&format!("HTTP        {scheme}://{at}/docs"));
            }
            Output::note(&format!("Portal      {scheme}://{at}/"));
            let answering = http::run_with(port, pages, until(stopping.clone()));
            wires.spawn(async move { answering.await.map_err(|it| (it, at, flag)) });
        }
        Output::note("answering (Ctrl-C ends)");
        tracing::info!("started");
        let first = tokio::select! {
            () = stopped() => None,
            first = wires.join_next() => first,
        };
        stop.send_replace(true);
        tracing::info!("stopping");
        let mut ended: Vec<_> = first.into_iter().collect();
        // Whoever is being answered has a moment to read it.
        let rest = async {
            while let Some(it) = wires.join_next().await {
                ended.push(it);
            }
        };
        drop(tokio::time::timeout(Duration::from_secs(5), rest).await);
        for wire in ended {
            if let Ok(Err((cause, at, flag))) = wire {
                return Err(failed(&cause, at, flag));
            }
        }
        Ok(())
    }
}

/// How this program is started as a worker: itself as it runs, also when another one was installed since.
fn workers() -> Result<Launch> {
    let own = Path::new("/proc/self/exe");
    let program = if own.exists() { Ok(own.to_owned()) } else { std::env::current_exe() };
    let program = program.map_err(|cause| {
        Error::fault(Code::F06, format!("cannot find the path of this program: {cause}"))
            .caused_by(cause)
    })?;
    Ok(Launch { program, arguments: vec!["compute".to_owned()] })
}

fn failed(cause: &std::io::Error, at: SocketAddr, flag: &str) -> Error {
    let failed = Error::fault(Code::F09, format!("{at} cannot be served: {cause}"));
    if flag == "--port" {
        return failed.remedy("choose another --port");
    }
    failed.remedy(format!(
        "choose another address with {flag}, or `off`; for other machines use --tls-cert and --tls-key"
    ))
}

/// Until Ctrl-C, or until the service manager says so.
async fn stopped() {
    let terminated = async {
        match tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate()) {
            Ok(mut signal) => {
                signal.recv().await;
            }
            Err(_) => std::future::pending().await,
        }
    };
    tokio::select! {
        _ = tokio::signal::ctrl_c() => {}
        () = terminated => {}
    }
}

fn tls(instance: &Instance, own: &Path, key: &Path) -> Result<Tls> {
    let read = |path: &Path| fs::read(path).map_err(|cause| io_error("read", path, &cause));
    let pem = read(own)?;
    let end = certificate::check(&pem, own, SystemClock.now())?;
    engine::status::note_certificate(
        instance,
        "server",
        instance.zone().to_datetime(end).date(),
        super::local_day(instance),
    )?;
    Tls::new(pem, &read(key)?).map_err(|cause| {
        Error::input(Code::I67, format!("TLS cannot be set up: {cause}"))
            .at(own.display())
            .allowed("a certificate and its key, PEM; ECDSA P-256 or RSA")
    })
}

/// A command with which the demo's analyst reads estimates.
fn psql(at: SocketAddr, password: &str) -> String {
    let sql = "SELECT month, place, residents, low, high FROM residents WHERE kind = 'district' AND residents > 0 \
               ORDER BY residents DESC LIMIT 5";
    format!("psql postgresql://analyst:{password}@{at}/figures -c \"{sql}\"")
}
