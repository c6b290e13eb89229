//! The style sheet, the scripts and the icon. Their addresses carry a digest, so browsers may keep them.

use std::io::Read;
use std::sync::LazyLock;

use ::pages::assets as shared;
use axum::Router;
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use flate2::read::GzDecoder;

use crate::page::{accepts_gzip, compressed};

const STYLE: &str = "text/css; charset=utf-8";
const SCRIPT: &str = "text/javascript; charset=utf-8";

/// The content of a file.
#[derive(Clone, Copy)]
enum Content {
    /// Our own text, in parts.
    Parts(&'static [&'static str]),
    /// A library's file as its makers publish it, in gzip; NOTICE says which.
    Packed(&'static [u8]),
}

/// Name, media type and content of each file.
const FILES: [(&str, &str, Content); 13] = [
    (
        "portal.css",
        STYLE,
        Content::Parts(&[
            pages::report::PALETTE,
            shared::STYLE,
            include_str!("../assets/portal.css"),
            include_str!("../assets/place.css"),
            include_str!("../assets/search.css"),
            include_str!("../assets/explore.css"),
            include_str!("../assets/governance.css"),
        ]),
    ),
    ("portal.js", SCRIPT, Content::Parts(&[include_str!("../assets/portal.js")])),
    ("chart.js", SCRIPT, Content::Parts(&[shared::CHARTS])),
    ("d3.js", SCRIPT, Content::Packed(shared::D3)),
    ("plot.js", SCRIPT, Content::Packed(shared::PLOT)),
    ("map.js", SCRIPT, Content::Parts(&[include_str!("../assets/map.js")])),
    ("leaflet.js", SCRIPT, Content::Packed(include_bytes!("../assets/leaflet.js.gz"))),
    ("leaflet.css", STYLE, Content::Packed(include_bytes!("../assets/leaflet.css.gz"))),
    ("sketch.js", SCRIPT, Content::Parts(&[include_str!("../assets/sketch.js")])),
    ("streets.js", SCRIPT, Content::Parts(&[include_str!("../assets/streets.js")])),
    ("pmtiles.js", SCRIPT, Content::Packed(include_bytes!("../assets/pmtiles.js.gz"))),
    (
        "protomaps-leaflet.js",
        SCRIPT,
        Content::Packed(include_bytes!("../assets/protomaps-leaflet.js.gz")),
    ),
    ("icon.svg", "image/svg+xml", Content::Parts(&[include_str!("../assets/icon.svg")])),
];

/// A short digest of all files.
pub fn version() -> &'static str {
    static VERSION: LazyLock<String> = LazyLock::new(|| {
        let mut all = blake3::Hasher::new();
        for (_, _, content) in FILES {
            match content {
                Content::Parts(parts) => all.update(parts.concat().as_bytes()),
                Content::Packed(bytes) => all.update(bytes),
            };
        }
        all.finalize().to_hex().chars().take(12).collect()
    });
    &VERSION
}

pub fn routes() -> Router {
    FILES.into_iter().fold(Router::new(), |routes, (name, kind, content)| {
        let file = move |asked: HeaderMap| async move {
            let kept = "public, max-age=31536000, immutable";
            let headers = [(header::CONTENT_TYPE, kind), (header::CACHE_CONTROL, kept)];
            let accepted = asked.get(header::ACCEPT_ENCODING).and_then(|it| it.to_str().ok());
            content.sent(accepted.unwrap_or_default(), headers.into_response())
        };
        routes.route(&format!("/assets/{name}"), get(file))
    })
}

impl Content {
    fn sent(self, accepted: &str, response: Response) -> Response {
        match self {
            Self::Parts(parts) => compressed(accepted, response, parts.concat().into()),
            Self::Packed(bytes) if accepts_gzip(accepted) => {
                let mut response = compressed("", response, bytes.to_vec());
                let gzip = HeaderValue::from_static("gzip");
                response.headers_mut().insert(header::CONTENT_ENCODING, gzip);
                response
            }
            Self::Packed(bytes) => {
                let mut text = Vec::new();
                match GzDecoder::new(bytes).read_to_end(&mut text) {
                    Ok(_) => compressed("", response, text),
                    Err(_) => StatusCode::INTERNAL_SERVER_ERROR.into_response(),
                }
            }
        }
    }
}
