//! Detects clients that disconnect while they are being answered, so that their computation ends.
//!
//! A connection is not read while it is answered, so its handler does not see it close. The system reports all
//! disconnects through one file descriptor. Source: epoll(7), `EPOLLRDHUP`.

use std::collections::BTreeMap;
use std::io;
use std::os::fd::{AsFd, AsRawFd, RawFd};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use nix::errno::Errno;
use nix::sys::epoll::{Epoll, EpollCreateFlags, EpollEvent, EpollFlags, EpollTimeout};
use tokio::io::Interest;
use tokio::io::unix::AsyncFd;
use tokio_util::sync::CancellationToken;

/// The number of disconnects that are read at a time.
const AT_ONCE: usize = 64;

/// Watches the connections of a port for disconnects.
pub struct Ends {
    told: AsyncFd<CloseEvents>,
    open: Mutex<Open>,
}

struct CloseEvents(Epoll);

impl AsRawFd for CloseEvents {
    fn as_raw_fd(&self) -> RawFd {
        self.0.0.as_raw_fd()
    }
}

#[derive(Default)]
struct Open {
    next: u64,
    all: BTreeMap<u64, CancellationToken>,
}

/// A connection that is watched until this value is dropped.
pub struct Watched {
    ends: Arc<Ends>,
    number: u64,
    left: CancellationToken,
}

impl Ends {
    /// A watcher for future connections, on the current runtime.
    ///
    /// # Errors
    /// An I/O error.
    pub fn new() -> io::Result<Arc<Self>> {
        let told = CloseEvents(Epoll::new(EpollCreateFlags::EPOLL_CLOEXEC)?);
        #[expect(
            deprecated,
            reason = "the file is open as long as what holds it, which tokio cannot see"
        )]
        let told = AsyncFd::with_interest(told, Interest::READABLE)?;
        let ends = Arc::new(Self { told, open: Mutex::default() });
        let own = Arc::clone(&ends);
        tokio::spawn(async move { while own.hear().await.is_ok() {} });
        Ok(ends)
    }

    fn lock(&self) -> MutexGuard<'_, Open> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn hear(&self) -> io::Result<()> {
        let mut ready = self.told.readable().await?;
        let mut ended = [EpollEvent::empty(); AT_ONCE];
        let many = self.told.get_ref().0.wait(&mut ended, EpollTimeout::ZERO).unwrap_or(0);
        if many == 0 {
            ready.clear_ready();
        }
        let open = self.lock();
        for left in ended.iter().take(many).filter_map(|it| open.all.get(&it.data())) {
            left.cancel();
        }
        Ok(())
    }

    /// Watches a connection for its end.
    pub fn watch(self: &Arc<Self>, socket: &impl AsFd) -> Watched {
        let left = CancellationToken::new();
        let mut open = self.lock();
        let number = open.next;
        open.next += 1;
        open.all.insert(number, left.clone());
        drop(open);
        let mut end = EpollEvent::new(EpollFlags::EPOLLRDHUP | EpollFlags::EPOLLONESHOT, number);
        let all = &self.told.get_ref().0;
        // A relayed connection was already watched before its login.
        let added = match all.add(socket, end) {
            Err(Errno::EEXIST) => all.modify(socket, &mut end),
            added => added,
        };
        if let Err(cause) = added {
            tracing::warn!(%cause, "cannot watch a connection: a disconnect will only be noticed at the next write");
        }
        Watched { ends: Arc::clone(self), number, left }
    }
}

impl Watched {
    /// Completes when the client has left.
    pub async fn left(&self) {
        self.left.cancelled().await;
    }
}

impl Drop for Watched {
    fn drop(&mut self) {
        self.ends.lock().all.remove(&self.number);
    }
}
