//! The verifier for browsers: one file with its script, its style and this crate as WebAssembly.
//!
//! Its content security policy admits that script and that style by their digests, and forbids every request.
//! `cargo xtask wasm` builds page/verifier.wasm from the folder `module`.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use sha2::{Digest, Sha256};

use crate::key::Key;

const STYLE: &str = include_str!("../page/verify.css");

const SCRIPT: &str = concat!(
    include_str!("../page/module.js"),
    include_str!("../page/zip.js"),
    include_str!("../page/verify.js"),
);

/// A page that checks a release folder in the reader's browser.
#[derive(Clone, Debug)]
pub struct Page {
    /// The whole page.
    pub html: String,
    /// The `Content-Security-Policy` to serve it with; the page holds the same, for when it is opened from a disk.
    pub policy: String,
}

/// The page, with the register's key filled in if one is given.
#[must_use]
pub fn page(key: Option<&Key>) -> Page {
    let digest = |text: &str| BASE64_STANDARD.encode(Sha256::digest(text));
    let policy = format!(
        "default-src 'none'; script-src 'sha256-{}' 'wasm-unsafe-eval'; style-src 'sha256-{}'; base-uri 'none'; \
         form-action 'none'",
        digest(SCRIPT),
        digest(STYLE)
    );
    let key = key.map_or_default(Key::to_string);
    let html = format!(
        include_str!("../page/verify.html"),
        policy = policy,
        style = STYLE,
        script = SCRIPT,
        module = BASE64_STANDARD.encode(include_bytes!("../page/verifier.wasm")),
        key = key.replace('&', "&amp;").replace('"', "&quot;"),
    );
    // Browsers accept this directive only in a header.
    Page { html, policy: policy + "; frame-ancestors 'none'" }
}
