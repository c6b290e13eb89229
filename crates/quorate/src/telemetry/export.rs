//! Sends spans to a collector over OTLP/HTTP, from a thread of its own.
//!
//! A collector that is down delays no work: its spans are dropped, and that is reported once per outage.
//! Source: OpenTelemetry, "Protocol Exporter Configuration", for the names of the variables.

use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use error::{Code, Error, Result};
use percent_encoding::percent_decode_str;
use reqwest::header::{CONTENT_TYPE, HeaderMap, HeaderName, HeaderValue};
use reqwest::{Client, Url};
use tokio::runtime::Runtime;

use super::Logs;
use super::otlp::{Span, request};
use crate::output::Output;
use crate::signals::Postponed;

/// 2,048 spans wait at most, and one request takes them all.
const QUEUE: usize = 2_048;

/// 1 s: how long a span waits for others.
const GATHER: Duration = Duration::from_secs(1);

/// 5 s for one request.
const TIMEOUT: Duration = Duration::from_secs(5);

/// The thread that sends; `None` in its queue ends it.
pub struct Exporter {
    queue: SyncSender<Option<Span>>,
    thread: Option<JoinHandle<()>>,
}

/// Where spans go.
struct Collector {
    address: Url,
    service: String,
    client: Client,
    runtime: Runtime,
    logs: Logs,
}

impl Exporter {
    /// The exporter that the environment asks for, if it names a collector.
    ///
    /// # Errors
    /// `I10` when its address or headers are invalid; a fault when there are no threads.
    pub fn from_environment(logs: Logs) -> Result<Option<Self>> {
        let of = |name: &str| std::env::var(name).ok().filter(|it| !it.is_empty());
        let base = || Some(of("OTEL_EXPORTER_OTLP_ENDPOINT")?.trim_end_matches('/').to_owned());
        let address = of("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT");
        let Some(address) = address.or_else(|| Some(base()? + "/v1/traces")) else {
            return Ok(None);
        };
        let address =
            Url::parse(&address).ok().filter(|it| ["http", "https"].contains(&it.scheme()));
        let address = address.ok_or_else(|| {
            Error::input(Code::I10, "the address of the collector of traces is invalid")
                .at("OTEL_EXPORTER_OTLP_ENDPOINT")
                .allowed("an OTLP/HTTP address such as http://localhost:4318")
        })?;
        let headers = headers(&of("OTEL_EXPORTER_OTLP_HEADERS").unwrap_or_default());
        let headers = headers.ok_or_else(|| {
            Error::input(Code::I10, "the headers for the collector of traces are invalid")
                .at("OTEL_EXPORTER_OTLP_HEADERS")
                .allowed("name=value, separated by commas")
        })?;
        let client = Client::builder().default_headers(headers).timeout(TIMEOUT);
        // Reading the system's certificates takes longer than most runs have to say.
        let client = client.tls_built_in_root_certs(address.scheme() == "https").build();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let collector = Collector {
            address,
            service: of("OTEL_SERVICE_NAME").unwrap_or_else(|| "quorate".to_owned()),
            client: client.map_err(|cause| Error::fault_from(Code::F06, cause))?,
            runtime: runtime.map_err(|cause| Error::fault_from(Code::F06, cause))?,
            logs,
        };
        let (queue, spans) = sync_channel(QUEUE);
        // The thread inherits this, so that it never takes a signal that a release has postponed.
        let _postponed = Postponed::begin();
        let thread = std::thread::Builder::new().spawn(move || collector.serve(&spans));
        let thread = thread.map_err(|cause| Error::fault_from(Code::F06, cause))?;
        Ok(Some(Self { queue, thread: Some(thread) }))
    }

    /// Where finished spans are put.
    pub fn queue(&self) -> SyncSender<Option<Span>> {
        self.queue.clone()
    }
}

impl Drop for Exporter {
    fn drop(&mut self) {
        drop(self.queue.send(None));
        drop(self.thread.take().map(JoinHandle::join));
    }
}

impl Collector {
    fn serve(&self, queue: &Receiver<Option<Span>>) {
        let (mut is_failing, mut is_last) = (false, false);
        while !is_last && let Ok(Some(first)) = queue.recv() {
            let (mut spans, begun) = (vec![first], Instant::now());
            while !is_last && spans.len() < QUEUE {
                match queue.recv_timeout(GATHER.saturating_sub(begun.elapsed())) {
                    Ok(Some(span)) => spans.push(span),
                    Ok(None) => is_last = true,
                    Err(_) => break,
                }
            }
            let failure = self.send(spans).err();
            if let Some(cause) = failure.as_ref().filter(|_| !is_failing) {
                self.report(cause);
            }
            is_failing = failure.is_some();
        }
    }

    fn send(&self, spans: Vec<Span>) -> reqwest::Result<()> {
        let post = self.client.post(self.address.clone());
        let post = post.header(CONTENT_TYPE, "application/x-protobuf");
        let body = request([&self.service, env!("CARGO_PKG_VERSION")], spans);
        self.runtime.block_on(async { post.body(body).send().await?.error_for_status().map(drop) })
    }

    /// Says that spans are lost, without the address, which may hold a secret.
    fn report(&self, cause: &reqwest::Error) {
        let why = cause.status().map_or_else(
            || "it does not answer".to_owned(),
            |status| format!("it answers {status}"),
        );
        match self.logs {
            Logs::Json => {
                tracing::warn!(why, "traces are dropped until the collector accepts them");
            }
            Logs::Off => {
                Output::note(&format!(
                    "traces are dropped until the collector accepts them: {why}"
                ));
            }
        }
    }
}

/// Reads `name=value,name=value`, whose values are percent-encoded.
fn headers(text: &str) -> Option<HeaderMap> {
    let header = |pair: &str| {
        let (name, value) = pair.split_once('=')?;
        let value: Vec<u8> = percent_decode_str(value.trim()).collect();
        Some((name.trim().parse::<HeaderName>().ok()?, HeaderValue::from_bytes(&value).ok()?))
    };
    text.split(',').filter(|it| !it.trim().is_empty()).map(header).collect()
}
