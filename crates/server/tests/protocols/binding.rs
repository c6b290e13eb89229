//! Channel binding (RFC 5802, 6): a man in the middle cannot strip it unnoticed.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit, Mac};
use sha2::{Digest, Sha256};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;

use super::raw::{PASSWORD, message, startup};
use super::serving::{Serving, tls};
use super::world::Operator;

const PLAIN: &str = "SCRAM-SHA-256";
const PLUS: &str = "SCRAM-SHA-256-PLUS";

/// What a client says of the channel: its mechanism, the header of its first message, and what its last one binds.
struct Said<'a> {
    mechanism: &'a str,
    header: &'a str,
    bound: Vec<u8>,
}

fn mac(key: &[u8], text: &[u8]) -> Vec<u8> {
    let mut mac = <Hmac<Sha256> as KeyInit>::new_from_slice(key).unwrap();
    mac.update(text);
    mac.finalize().into_bytes().to_vec()
}

/// Logs in by hand with the right password; returns `None` on success, or the SQLSTATE of the refusal.
async fn log_in(serving: &Serving, connector: &TlsConnector, said: &Said<'_>) -> Option<String> {
    let mut socket = tokio::net::TcpStream::connect(serving.address).await.unwrap();
    socket.write_all(&[8_u32, 80_877_103].map(u32::to_be_bytes).concat()).await.unwrap();
    assert_eq!(socket.read_u8().await.unwrap(), b'S');
    let mut socket = connector.connect("localhost".try_into().unwrap(), socket).await.unwrap();
    let options = [("user", "analyst"), ("database", "quorate")];
    socket.write_all(&startup(&options)).await.unwrap();
    let bare = "n=,r=rOprNGfwEbeRWgbNEkqO";
    loop {
        let kind = socket.read_u8().await.unwrap();
        let length = usize::try_from(socket.read_u32().await.unwrap()).unwrap();
        let mut body = vec![0; length - 4];
        socket.read_exact(&mut body).await.unwrap();
        match (kind, body.get(3)) {
            (b'R', Some(10)) => {
                assert!(body.windows(PLUS.len()).any(|it| it == PLUS.as_bytes()), "it is offered");
                let first = format!("{}{bare}", said.header);
                let length = u32::try_from(first.len()).unwrap().to_be_bytes();
                let first = [said.mechanism.as_bytes(), b"\0", &length, first.as_bytes()].concat();
                socket.write_all(&message(b'p', &first)).await.unwrap();
            }
            (b'R', Some(11)) => {
                let first = std::str::from_utf8(&body[4..]).unwrap();
                let part =
                    |name: &str| first.split(',').find_map(|it| it.strip_prefix(name)).unwrap();
                let (salt, rounds) =
                    (STANDARD.decode(part("s=")).unwrap(), part("i=").parse().unwrap());
                let salted =
                    pbkdf2::pbkdf2_hmac_array::<Sha256, 32>(PASSWORD.as_bytes(), &salt, rounds);
                let last = format!("c={},r={}", STANDARD.encode(&said.bound), part("r="));
                let key = mac(&salted, b"Client Key");
                let signature =
                    mac(&Sha256::digest(&key), format!("{bare},{first},{last}").as_bytes());
                let proof: Vec<u8> = key.iter().zip(&signature).map(|it| it.0 ^ it.1).collect();
                let last = format!("{last},p={}", STANDARD.encode(proof));
                socket.write_all(&message(b'p', last.as_bytes())).await.unwrap();
            }
            (b'E', _) => {
                let mut fields = body.split(|it| *it == 0);
                let state = fields.find_map(|it| it.strip_prefix(b"C")).unwrap();
                return Some(String::from_utf8(state.to_vec()).unwrap());
            }
            (b'Z', _) => return None,
            _ => {}
        }
    }
}

#[test]
fn a_binding_that_was_stripped_or_downgraded_lets_nobody_in() {
    let (tls, connector) = tls();
    let certificate = CertificateDer::from_pem_slice(tls.certificate()).unwrap();
    let end_point = Sha256::digest(&certificate).to_vec();
    let serving = Serving::of(Operator::fresh(), Some(tls));
    let (own, none) = ("p=tls-server-end-point,,", Vec::new());
    let state = &|mechanism, header, bound: &[&[u8]]| {
        let said = Said { mechanism, header, bound: bound.concat() };
        serving.block_on(log_in(&serving, &connector, &said))
    };
    assert_eq!(state(PLUS, own, &[own.as_bytes(), &end_point]), None, "bound");
    assert_eq!(state(PLAIN, "n,,", &[b"n,,"]), None, "a client that cannot bind");
    let wrong = vec![7; 32];
    let cases = [
        // The client believes that no binding was offered, but the server offered it.
        (PLAIN, "y,,", [&b"y,,"[..], &none]),
        // A mechanism that binds, and a client that does not.
        (PLUS, "n,,", [b"n,,", &none]),
        (PLUS, "y,,", [b"y,,", &none]),
        // Nothing, something else, or another kind is bound.
        (PLUS, own, [own.as_bytes(), &none]),
        (PLUS, own, [own.as_bytes(), &wrong]),
        (PLUS, own, [b"", &none]),
        (PLUS, "p=tls-unique,,", [b"p=tls-unique,,", &none]),
        (PLUS, "p=,,", [b"p=,,", &none]),
        (PLAIN, own, [own.as_bytes(), &end_point]),
        // What was said first is not what was meant.
        (PLAIN, "n,,", [b"y,,", &none]),
        (PLAIN, "n,,", [own.as_bytes(), &end_point]),
        (PLUS, own, [b"n,,", &end_point]),
        (PLAIN, "n,a=engineer,", [b"n,a=engineer,", &none]),
    ];
    // Each refusal takes a second.
    std::thread::scope(|scope| {
        for (mechanism, header, bound) in cases {
            scope.spawn(move || {
                let told = state(mechanism, header, &bound);
                assert!(told.is_some(), "{mechanism} {header} {bound:?} is let in");
            });
        }
    });
    assert_eq!(state(PLUS, own, &[own.as_bytes(), &end_point]), None, "who is right still is");
}
