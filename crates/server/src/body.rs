//! Reads a request body completely and within a time limit, into memory that is accounted to its user.

use std::time::Duration;

use axum::body::{Body, Bytes, HttpBody};
use error::Error;
use futures::StreamExt;

use crate::limits::{Held, Limits};

/// 1 MB: the maximum size of a request, in every protocol.
pub const MOST: usize = 1_000_000;

/// 30 s: the time limit for receiving it.
pub const TIME: Duration = Duration::from_secs(30);

/// Why a body was not read.
#[derive(Debug)]
pub enum Unread {
    /// It did not arrive in time.
    Late,
    /// It exceeds the size limit.
    Long,
    /// It was cut short.
    Broken(String),
    /// There is no memory for it.
    Full(Error),
}

/// Reads a user's request body; its memory stays reserved until the returned guard is dropped.
///
/// # Errors
/// [`Unread`].
pub async fn whole(limits: &Limits, user: &str, body: Body) -> Result<(Bytes, Held), Unread> {
    // A client that announces too long a body is refused before it sends it.
    if usize::try_from(body.size_hint().lower()).is_ok_and(|it| it > MOST) {
        return Err(Unread::Long);
    }
    // Reserve the maximum: a client that sends half and then waits holds no more than was reserved.
    let mut held = limits.keep(user, MOST).map_err(Unread::Full)?;
    let read = async {
        let (mut whole, mut parts) = (Vec::new(), body.into_data_stream());
        while let Some(part) = parts.next().await {
            let part = part.map_err(|cause| Unread::Broken(cause.to_string()))?;
            if whole.len() + part.len() > MOST {
                return Err(Unread::Long);
            }
            whole.extend_from_slice(&part);
        }
        Ok(Bytes::from(whole))
    };
    let whole = tokio::time::timeout(TIME, read).await.map_err(|_| Unread::Late)??;
    held.shrink(whole.len());
    Ok((whole, held))
}

#[cfg(test)]
mod tests {
    use futures::{Stream, stream};

    use super::*;

    fn read(
        limits: &Limits,
        parts: impl Stream<Item = std::io::Result<Vec<u8>>> + Send + 'static,
    ) -> Result<(Bytes, Held), Unread> {
        let builder = &mut tokio::runtime::Builder::new_current_thread();
        let runtime = builder.enable_time().start_paused(true).build().unwrap();
        runtime.block_on(whole(limits, "ada", Body::from_stream(parts)))
    }

    #[test]
    fn a_body_is_whole_in_time_and_of_some_length() {
        let limits = Limits::default();
        let part = |of: usize| Ok(vec![b'x'; of]);
        let (whole, _) = read(&limits, stream::iter([part(3), part(4)])).unwrap();
        assert_eq!(whole.len(), 7);
        let long = read(&limits, stream::iter([part(MOST), part(1)]));
        assert!(matches!(long, Err(Unread::Long)));
        let half = stream::iter([part(3)]).chain(stream::pending());
        assert!(matches!(read(&limits, half), Err(Unread::Late)));
        let broken = stream::iter([Err(std::io::ErrorKind::BrokenPipe.into())]);
        assert!(matches!(read(&limits, broken), Err(Unread::Broken(_))));
        let _all = limits.keep("ada", 999_500_000).unwrap();
        assert!(matches!(read(&limits, stream::pending()), Err(Unread::Full(_))));
    }
}
