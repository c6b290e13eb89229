//! What S3 asks of a client: keys as they are written, patience when it throttles, and large objects in parts.
//!
//! Source: Amazon S3 user guide (naming objects, performance design patterns, multipart upload limits).

use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::Bytes;
use futures::future::BoxFuture;
use futures::{StreamExt, TryStreamExt, stream};
use object_store::aws::{AmazonS3, AmazonS3Builder};
use object_store::client::{
    HttpClient, HttpConnector, HttpError, HttpRequest, HttpResponse, HttpService, ReqwestConnector,
};
use object_store::path::Path as Key;
use object_store::{ClientOptions, ObjectStore, ObjectStoreExt, Result, RetryConfig};

use super::REQUESTS;

/// 2 minutes: how long a request is repeated while the store asks to slow down.
const THROTTLED_MOST: Duration = Duration::from_mins(2);

/// The pause before a throttled request is repeated doubles from the first to the longest.
const PAUSES: [Duration; 2] = [Duration::from_millis(100), Duration::from_secs(5)];

/// 32 MiB. One request takes at most 5 GB, and an upload at most 10,000 parts.
const PART_BYTES: usize = 1 << 25;

/// The bucket of this name, reached as the variables `AWS_…` say; an unreachable one is reported within half a minute.
///
/// # Errors
/// When the variables are invalid.
pub fn bucket(name: &str) -> Result<AmazonS3> {
    let retry = RetryConfig {
        max_retries: 3,
        retry_timeout: Duration::from_secs(30),
        ..Default::default()
    };
    let patient = std::env::var("AWS_TIMEOUT").unwrap_or_else(|_| "5m".to_owned());
    let builder = AmazonS3Builder::from_env().with_config("timeout".parse()?, patient);
    builder.with_bucket_name(name).with_retry(retry).with_http_connector(Patient(())).build()
}

/// The key of a prefix, letter for letter: `%3A` and `ó` are parts of names.
///
/// # Errors
/// For `.`, `..` and control characters.
pub fn key_of(prefix: &str) -> Result<Key> {
    let parts = prefix.split('/').filter(|it| !it.is_empty());
    Ok(Key::parse(parts.collect::<Vec<_>>().join("/"))?)
}

/// Stores an object, whole or not at all.
pub(super) async fn put(store: Arc<dyn ObjectStore>, key: Key, bytes: Bytes) -> Result<()> {
    if bytes.len() <= PART_BYTES {
        return store.put(&key, bytes.into()).await.map(drop);
    }
    let mut upload = store.put_multipart(&key).await?;
    let parts = bytes.chunks(PART_BYTES).map(|it| upload.put_part(bytes.slice_ref(it).into()));
    let parts: Vec<_> = parts.collect();
    let mut sent = stream::iter(parts).buffered(REQUESTS).try_collect().await;
    if sent.is_ok() {
        sent = upload.complete().await.map(drop);
    }
    if sent.is_err() {
        // The store would keep the parts; the first failure is the one to report.
        drop(upload.abort().await);
    }
    sent
}

/// Makes clients, and is a client, that waits for a busy store. The library's retries treat one like a store that is down.
#[derive(Debug)]
struct Patient<T>(T);

impl HttpConnector for Patient<()> {
    fn connect(&self, options: &ClientOptions) -> Result<HttpClient> {
        Ok(HttpClient::new(Patient(ReqwestConnector::default().connect(options)?)))
    }
}

impl HttpService for Patient<HttpClient> {
    fn call<'own: 'call, 'call>(
        &'own self,
        request: HttpRequest,
    ) -> BoxFuture<'call, Result<HttpResponse, HttpError>> {
        Box::pin(async move {
            let (began, [mut pause, longest]) = (Instant::now(), PAUSES);
            loop {
                let response = self.0.execute(request.clone()).await?;
                let is_throttled = matches!(response.status().as_u16(), 429 | 503);
                if !is_throttled || began.elapsed() >= THROTTLED_MOST {
                    return Ok(response);
                }
                drop(response);
                tokio::time::sleep(pause).await;
                pause = longest.min(2 * pause);
            }
        })
    }
}
