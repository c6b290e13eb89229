//! Logs as JSON lines on standard error, and traces for an OpenTelemetry collector.
//!
//! Guarantee: only this program's own events and spans are written, never those of a library, which may quote a
//! statement. A span carries only the attributes in [`ATTRIBUTES`]. Source: governance §7; privacy model §12.

mod export;
mod otlp;

use std::fmt::Debug;
use std::sync::mpsc::SyncSender;

use error::Result;
use tracing::field::{Field, Visit};
use tracing::span::{Attributes, Id, Record};
use tracing::{Level, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::layer::{Context, SubscriberExt};
use tracing_subscriber::registry::LookupSpan;
use tracing_subscriber::util::SubscriberInitExt;
use vault::clock::{Clock, SystemClock};

use export::Exporter;
use otlp::{Span, SpanKind};

/// The attributes that leave: each is a word of the program or a month.
const ATTRIBUTES: [&str; 4] = ["outcome", "code", "product", "period"];

/// Whether logs are written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Logs {
    Json,
    Off,
}

impl Logs {
    /// What the flag `--log` asks for.
    pub const fn when(flag: bool) -> Self {
        if flag { Self::Json } else { Self::Off }
    }
}

/// Sends the remaining spans when it is dropped.
pub struct Telemetry {
    _exporter: Option<Exporter>,
}

impl Telemetry {
    /// Starts the logs, and the traces if the environment names a collector.
    ///
    /// # Errors
    /// `I10` when the environment's address or headers are invalid.
    pub fn start(logs: Logs) -> Result<Self> {
        let exporter = Exporter::from_environment(logs)?;
        let lines = tracing_subscriber::fmt::layer().json().flatten_event(true);
        let lines = lines.with_current_span(false).with_span_list(false).with_target(false);
        let lines = (logs == Logs::Json).then(|| lines.with_writer(std::io::stderr));
        let spans = exporter.as_ref().map(|it| Spans(it.queue()));
        if lines.is_some() || spans.is_some() {
            let own = Targets::new().with_targets(
                ["quorate", "server", "portal", "cluster"].map(|it| (it, Level::INFO)),
            );
            tracing_subscriber::registry().with(own).with(lines).with(spans).init();
        }
        Ok(Self { _exporter: exporter })
    }
}

/// Hands each finished span to the exporter.
struct Spans(SyncSender<Option<Span>>);

impl<S: Subscriber + for<'span> LookupSpan<'span>> Layer<S> for Spans {
    fn on_new_span(&self, attributes: &Attributes<'_>, id: &Id, context: Context<'_, S>) {
        let (Some(own), Some(span_id), Some(trace_id)) = (context.span(id), random(8), random(16))
        else {
            return;
        };
        let parent = own.parent().and_then(|parent| {
            parent.extensions().get::<Span>().map(|it| (it.trace_id.clone(), it.span_id.clone()))
        });
        let (trace_id, parent_span_id) = parent.unwrap_or((trace_id, Vec::new()));
        let kind = if own.name() == "statement" { SpanKind::Server } else { SpanKind::Internal };
        let mut span = Span {
            trace_id,
            span_id,
            parent_span_id,
            name: own.name().to_owned(),
            kind: kind.into(),
            start_time_unix_nano: now(),
            ..Span::default()
        };
        attributes.record(&mut Recorder(&mut span));
        own.extensions_mut().insert(span);
    }

    fn on_record(&self, id: &Id, values: &Record<'_>, context: Context<'_, S>) {
        let Some(own) = context.span(id) else { return };
        if let Some(span) = own.extensions_mut().get_mut::<Span>() {
            values.record(&mut Recorder(span));
        }
    }

    fn on_close(&self, id: Id, context: Context<'_, S>) {
        let Some(own) = context.span(&id) else { return };
        if let Some(span) = own.extensions_mut().remove::<Span>() {
            // No statement waits for a slow collector; the exporter reports that it is failing.
            drop(self.0.try_send(Some(Span { end_time_unix_nano: now(), ..span })));
        }
    }
}

/// Copies the fields that may leave the program into a span.
struct Recorder<'span>(&'span mut Span);

impl Visit for Recorder<'_> {
    fn record_str(&mut self, field: &Field, value: &str) {
        let Self(span) = self;
        if ATTRIBUTES.contains(&field.name()) {
            span.attributes.push(otlp::attribute(&format!("quorate.{}", field.name()), value));
        }
        match (field.name(), value) {
            // `tracing` needs the name of a span at compile time.
            ("otel.name", name) => name.clone_into(&mut span.name),
            ("outcome", "failed") => span.status = Some(otlp::failed()),
            _ => {}
        }
    }

    /// A value that is not a plain word never leaves.
    fn record_debug(&mut self, _: &Field, _: &dyn Debug) {}
}

/// Nanoseconds since 1970, in whole milliseconds.
fn now() -> u64 {
    u64::try_from(SystemClock.now().as_millisecond()).unwrap_or_default().saturating_mul(1_000_000)
}

fn random(bytes: usize) -> Option<Vec<u8>> {
    let mut id = vec![0; bytes];
    getrandom::fill(&mut id).ok().map(|()| id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_span_has_its_parent_and_only_the_listed_attributes() {
        let (queue, sent) = std::sync::mpsc::sync_channel(2);
        tracing::subscriber::with_default(
            tracing_subscriber::registry().with(Spans(queue)),
            || {
                let _run =
                    tracing::info_span!("run", sql = "SELECT 'secret'", code = ?"secret").entered();
                drop(tracing::info_span!("load", outcome = "failed", user = "ada"));
            },
        );
        let [load, run] = [(); 2].map(|()| sent.recv().unwrap().unwrap());
        assert_eq!((&load.trace_id, &load.parent_span_id), (&run.trace_id, &run.span_id));
        assert_eq!(load.attributes, [otlp::attribute("quorate.outcome", "failed")]);
        assert!(load.status.is_some() && run.status.is_none() && run.attributes.is_empty());
    }
}
