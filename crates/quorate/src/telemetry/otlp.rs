//! Builds the request with which OTLP exports spans.

use opentelemetry_proto::tonic::collector::trace::v1::ExportTraceServiceRequest;
use opentelemetry_proto::tonic::common::v1::{AnyValue, InstrumentationScope, KeyValue, any_value};
use opentelemetry_proto::tonic::resource::v1::Resource;
use opentelemetry_proto::tonic::trace::v1::{ResourceSpans, ScopeSpans, status};
pub use opentelemetry_proto::tonic::trace::v1::{Span, Status, span::SpanKind};
use prost::Message;

/// The body of a request that exports `spans` of a service.
pub fn request([name, version]: [&str; 2], spans: Vec<Span>) -> Vec<u8> {
    let attributes = vec![attribute("service.name", name), attribute("service.version", version)];
    let scope = InstrumentationScope { name: "quorate".to_owned(), ..Default::default() };
    let of_resource = ResourceSpans {
        resource: Some(Resource { attributes, ..Default::default() }),
        scope_spans: vec![ScopeSpans { scope: Some(scope), spans, ..Default::default() }],
        ..Default::default()
    };
    ExportTraceServiceRequest { resource_spans: vec![of_resource] }.encode_to_vec()
}

/// An attribute whose value is a text.
pub fn attribute(key: &str, text: &str) -> KeyValue {
    let value = AnyValue { value: Some(any_value::Value::StringValue(text.to_owned())) };
    KeyValue { key: key.to_owned(), value: Some(value), ..Default::default() }
}

/// The status of a span that has failed.
pub fn failed() -> Status {
    Status { code: status::StatusCode::Error.into(), ..Default::default() }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected bytes are what the Python package opentelemetry-proto 1.46.2 writes for the same request.
    #[test]
    fn a_request_has_the_bytes_of_the_official_encoder() {
        let span = Span {
            trace_id: vec![1; 16],
            span_id: vec![2; 8],
            parent_span_id: vec![3; 8],
            name: "load".to_owned(),
            kind: SpanKind::Server.into(),
            start_time_unix_nano: 4,
            end_time_unix_nano: 5,
            attributes: vec![attribute("k", "v")],
            status: Some(failed()),
            ..Span::default()
        };
        let bytes = request(["quorate", "1.0"], vec![span]);
        assert_eq!(
            bytes.iter().fold(String::new(), |hex, it| hex + &format!("{it:02x}")),
            "0a94010a350a190a0c736572766963652e6e616d6512090a0771756f726174650a180a0f736572766963652e76657273696f\
            6e12050a03312e30125b0a090a0771756f72617465124e0a1001010101010101010101010101010101120802020202020202\
            02220803030303030303032a046c6f616430023904000000000000004105000000000000004a080a016b12030a01767a0218\
            02"
        );
    }
}
