//! Hand-written protocol messages that no client program would send.

use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::sync::Arc;
use std::time::Duration;

use arrow::array::{ArrayRef, RecordBatch, StringArray};
use arrow::ipc::CompressionType;
use arrow::ipc::writer::IpcWriteOptions;
use arrow_flight::encode::FlightDataEncoderBuilder;
use arrow_flight::sql::{CommandPreparedStatementQuery, ProstMessageExt};
use arrow_flight::{FlightData, FlightDescriptor};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use futures::{TryStreamExt, stream};
use postgres_protocol::authentication::sasl::{ChannelBinding, ScramSha256};
use prost::Message;

/// The password of everybody.
pub const PASSWORD: &str = "correct horse battery";

/// The bytes of a start-up message with these options.
pub fn startup(options: &[(&str, &str)]) -> Vec<u8> {
    let mut body = 196_608_u32.to_be_bytes().to_vec();
    for (name, value) in options {
        body.extend(name.bytes().chain([0]).chain(value.bytes()).chain([0]));
    }
    body.push(0);
    let length = u32::try_from(body.len() + 4).unwrap();
    [&length.to_be_bytes()[..], &body].concat()
}

pub fn message(kind: u8, body: &[u8]) -> Vec<u8> {
    let length = u32::try_from(body.len() + 4).unwrap();
    [&[kind][..], &length.to_be_bytes(), body].concat()
}

/// A connection over the PostgreSQL protocol of somebody who has logged in, by hand.
pub fn session(address: SocketAddr, user: &str) -> TcpStream {
    session_of(address, user).unwrap()
}

/// The same where the server may not let anybody in.
pub fn session_of(address: SocketAddr, user: &str) -> std::io::Result<TcpStream> {
    session_with(address, &[("user", user), ("database", "quorate")])
}

/// The same with these options.
pub fn session_with(address: SocketAddr, options: &[(&str, &str)]) -> std::io::Result<TcpStream> {
    let mut socket = TcpStream::connect(address)?;
    socket.set_read_timeout(Some(Duration::from_mins(2)))?;
    socket.write_all(&startup(options))?;
    let mut scram = ScramSha256::new(PASSWORD.as_bytes(), ChannelBinding::unsupported());
    loop {
        let mut head = [0; 5];
        socket.read_exact(&mut head)?;
        let length = u32::from_be_bytes([head[1], head[2], head[3], head[4]]);
        let mut body = vec![0; usize::try_from(length).unwrap() - 4];
        socket.read_exact(&mut body)?;
        match (head[0], body.get(3)) {
            (b'R', Some(10)) => {
                let first = scram.message();
                let length = u32::try_from(first.len()).unwrap().to_be_bytes();
                let first = [b"SCRAM-SHA-256\0", &length[..], first].concat();
                socket.write_all(&message(b'p', &first))?;
            }
            (b'R', Some(11)) => {
                scram.update(&body[4..])?;
                socket.write_all(&message(b'p', scram.message()))?;
            }
            (b'Z', _) => return Ok(socket),
            (b'E', _) => return Err(std::io::Error::other(String::from_utf8_lossy(&body))),
            _ => {}
        }
    }
}

/// The complete response to a text of statements, up to the last byte.
pub fn transcript(socket: &mut TcpStream, text: &str) -> Vec<u8> {
    socket.write_all(&message(b'Q', &[text.as_bytes(), &[0]].concat())).unwrap();
    let mut all = Vec::new();
    loop {
        let mut head = [0; 5];
        socket.read_exact(&mut head).unwrap();
        let length = u32::from_be_bytes([head[1], head[2], head[3], head[4]]);
        let mut body = vec![0; usize::try_from(length).unwrap() - 4];
        socket.read_exact(&mut body).unwrap();
        all.extend(head.iter().chain(&body));
        if head[0] == b'Z' {
            return all;
        }
    }
}

/// What came back: status, headers in small letters, body.
pub struct Came {
    pub status: u16,
    pub headers: String,
    pub body: Vec<u8>,
}

/// What a program says of the request that it sends.
pub const JSON: &str = "Content-Type: application/json\r\n";

/// One request of a program's, and the connection closed.
pub fn request(address: SocketAddr, head: &str, body: &[u8]) -> Came {
    answer_of(address, head, body).unwrap()
}

/// The same where the server may not answer.
pub fn answer_of(address: SocketAddr, head: &str, body: &[u8]) -> std::io::Result<Came> {
    let mut socket = TcpStream::connect(address)?;
    socket.set_read_timeout(Some(Duration::from_mins(2)))?;
    let length = body.len();
    let text = format!(
        "{head}{JSON}Host: quorate\r\nConnection: close\r\nContent-Length: {length}\r\n\r\n"
    );
    socket.write_all(text.as_bytes())?;
    socket.write_all(body)?;
    let mut all = Vec::new();
    socket.read_to_end(&mut all)?;
    let end = all.windows(4).position(|it| it == b"\r\n\r\n");
    let end = end.ok_or(std::io::ErrorKind::UnexpectedEof)?;
    let headers = String::from_utf8_lossy(&all[..end]).to_lowercase();
    let status = headers.split(' ').nth(1).unwrap().parse().unwrap();
    let mut body = all[end + 4..].to_vec();
    if headers.contains("transfer-encoding: chunked") {
        body = unchunked(&body);
    }
    Ok(Came { status, headers, body })
}

fn unchunked(mut body: &[u8]) -> Vec<u8> {
    let mut whole = Vec::new();
    while let Some(end) = body.windows(2).position(|it| it == b"\r\n") {
        let length = usize::from_str_radix(std::str::from_utf8(&body[..end]).unwrap(), 16).unwrap();
        whole.extend(&body[end + 2..end + 2 + length]);
        body = &body[end + 4 + length..];
    }
    whole
}

pub fn basic(user: &str) -> String {
    format!("Authorization: Basic {}\r\n", STANDARD.encode(format!("{user}:{PASSWORD}")))
}

/// Calls of Flight over HTTP/2 by hand: of each a message of a gigabyte is said to follow, and begins.
pub fn half_calls(user: &str) -> Vec<u8> {
    let header = |name: &str, value: &str| {
        let text = |it: &str| [&[u8::try_from(it.len()).unwrap()], it.as_bytes()].concat();
        [vec![0], text(name), text(value)].concat()
    };
    let frame = |kind: u8, flags: u8, stream: u32, body: &[u8]| {
        let length = u32::try_from(body.len()).unwrap().to_be_bytes();
        [&length[1..], &[kind, flags], &stream.to_be_bytes(), body].concat()
    };
    let login = basic(user);
    let headers = [
        header(":method", "POST"),
        header(":scheme", "http"),
        header(":path", "/arrow.flight.protocol.FlightService/DoGet"),
        header(":authority", "q"),
        header("content-type", "application/grpc"),
        header("authorization", login.trim().strip_prefix("Authorization: ").unwrap()),
    ]
    .concat();
    let mut said = [b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".to_vec(), frame(4, 0, 0, b"")].concat();
    for stream in (1..64).step_by(2) {
        said.extend(frame(1, 4, stream, &headers));
        said.extend(frame(0, 0, stream, b"\0\x3f\xff\xff\xffhalf"));
    }
    said
}

/// Values for a prepared statement, compressed, whose buffers claim to hold a million gigabytes.
pub async fn claims() -> Vec<FlightData> {
    let text = "x".repeat(5_000);
    let column: ArrayRef = Arc::new(StringArray::from(vec![text.as_str()]));
    let batch = RecordBatch::try_from_iter([("$1", column)]).unwrap();
    let options = IpcWriteOptions::default();
    let options = options.try_with_compression(Some(CompressionType::LZ4_FRAME)).unwrap();
    let encoder = FlightDataEncoderBuilder::new().with_options(options);
    let messages = encoder.build(stream::iter([Ok(batch)]));
    let mut messages: Vec<FlightData> = messages.try_collect().await.unwrap();
    let (length, claimed) = (5_000_u64.to_le_bytes(), (1_u64 << 50).to_le_bytes());
    let mut body = messages[1].data_body.to_vec();
    let at = body.windows(8).position(|it| it == length).unwrap();
    body[at..at + 8].copy_from_slice(&claimed);
    messages[1].data_body = body.into();
    let handle = br#"{"sql":"SELECT $1","bound":false,"columns":""}"#.to_vec();
    let command = CommandPreparedStatementQuery { prepared_statement_handle: handle.into() };
    let command = FlightDescriptor::new_cmd(command.as_any().encode_to_vec());
    messages[0].flight_descriptor = Some(command);
    messages
}
