//! The state machine of a relayed session: which message each reply of the database answers, and who hears it.
//!
//! PostgreSQL answers messages in order, so the relay queues all that it sends, the client's and its own. A reply belongs to the
//! first in the queue, and the last reply of its kind removes it. With `Parse, Bind, Execute, Sync` queued, `ParseComplete` removes
//! the first; an error then removes the next two, which PostgreSQL skips; `ReadyForQuery` empties the queue.
//! Source: PostgreSQL 16, §55.2. Test: `tests/protocols/sequences.rs`.

use std::collections::VecDeque;

use bytes::{Bytes, BytesMut};
use pgwire::error::ErrorInfo;

use crate::postgres::messages::{said, values};

/// Which replies to a message the client hears.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Hears {
    All,
    /// All but `ReadyForQuery`: the message is one statement of a longer text.
    Results,
    /// The same without warnings.
    QuietResults,
    /// `ReadyForQuery` alone, which ends such a text.
    End,
    /// The message is the relay's own, and its error stands for that of the client's message.
    Errors,
    Nothing,
}

/// A message that the database has not answered completely.
pub(super) struct Sent {
    pub kind: u8,
    pub hears: Hears,
    /// What the client is told before the first reply.
    pub notices: BytesMut,
    /// Our error, if the message was sent only to fail.
    pub refusal: Option<ErrorInfo>,
}

/// What the database does with the next message.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Mode {
    #[default]
    Answering,
    /// An extended message has failed, so it skips everything up to a `Sync`.
    Skipping,
    /// It takes rows of a `COPY`.
    CopyingIn,
}

/// The session's transaction block. Its end shows only in `ReadyForQuery`: `ROLLBACK TO` has the tag of `ROLLBACK`.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Block {
    #[default]
    None,
    Open,
    Failed,
}

#[derive(Default)]
pub(super) struct Protocol {
    unanswered: VecDeque<Sent>,
    pub mode: Mode,
    pub block: Block,
    /// Whether extended messages were sent that no `Sync` has followed.
    pub is_series_open: bool,
    /// The last row that only the relay heard, and the last error.
    pub row: Vec<Option<String>>,
    pub error: Option<ErrorInfo>,
}

/// What the client gets for one reply.
#[derive(Default)]
pub(super) struct Delivery {
    pub notices: BytesMut,
    pub is_hidden: bool,
    pub refusal: Option<ErrorInfo>,
}

impl Protocol {
    /// Whether the database waits for the next message.
    pub fn is_settled(&self) -> bool {
        self.unanswered.is_empty() || self.mode == Mode::CopyingIn
    }

    /// Whether the client has had its `ReadyForQuery`.
    pub fn is_idle(&self) -> bool {
        self.unanswered.is_empty() && !self.is_series_open && self.mode == Mode::Answering
    }

    pub fn sent(&mut self, message: Sent) {
        match (self.mode, message.kind) {
            (Mode::CopyingIn, b'c' | b'f') => self.mode = Mode::Answering,
            (Mode::Skipping, b'S')
            | (Mode::Answering, b'P' | b'B' | b'D' | b'E' | b'C' | b'S' | b'Q' | b'F') => {
                self.mode = Mode::Answering;
                self.is_series_open = !ends_series(message.kind);
                self.unanswered.push_back(message);
            }
            _ => {}
        }
    }

    /// Whether [`Self::received`] needs more of a reply than its kind.
    pub fn reads(&self, kind: u8) -> bool {
        self.unanswered.front().is_some_and(|sent| !sent.hears.includes(kind))
    }

    /// `reply` is there if it is hidden, or a short error, tag or `ReadyForQuery`.
    pub fn received(&mut self, kind: u8, reply: Option<&Bytes>) -> Delivery {
        // Notifications, and the reason why the session ends, may come at any time.
        let Some(sent) = self.unanswered.front_mut() else { return Delivery::default() };
        let delivery = Delivery {
            notices: std::mem::take(&mut sent.notices),
            is_hidden: !sent.hears.includes(kind),
            refusal: sent.refusal.take_if(|_| kind == b'E'),
        };
        let request = sent.kind;
        match (kind, reply.and_then(|reply| reply.get(5..)).unwrap_or_default()) {
            (b'E', _) => self.failed(request, said(reply.unwrap_or(&Bytes::new()))),
            (b'G', _) => self.mode = Mode::CopyingIn,
            (b'D', _) if delivery.is_hidden => self.row = reply.map_or_default(values),
            (b'Z', b"T") | (b'C', b"BEGIN\0" | b"START TRANSACTION\0") => self.block = Block::Open,
            (b'Z', b"E") => self.block = Block::Failed,
            (b'Z', _) => self.block = Block::None,
            // Only a statement that ends the failure can succeed.
            (b'C', _) if self.block == Block::Failed => self.block = Block::Open,
            _ => {}
        }
        if matches!(
            (request, kind),
            (b'P', b'1')
                | (b'B', b'2')
                | (b'C', b'3')
                | (b'D', b'T' | b'n')
                | (b'E', b'C' | b'I' | b's')
                | (_, b'Z')
        ) {
            self.unanswered.pop_front();
        }
        delivery
    }

    fn failed(&mut self, request: u8, error: ErrorInfo) {
        (self.error, self.mode) = (Some(error), Mode::Answering);
        if self.block == Block::Open {
            self.block = Block::Failed;
        }
        if !ends_series(request) {
            let skipped = self.unanswered.iter().take_while(|sent| sent.kind != b'S').count();
            self.unanswered.drain(..skipped);
            if self.unanswered.is_empty() {
                self.mode = Mode::Skipping;
            }
        }
    }
}

/// Whether `ReadyForQuery` answers a message.
const fn ends_series(kind: u8) -> bool {
    matches!(kind, b'S' | b'Q' | b'F')
}

impl Hears {
    const fn includes(self, reply: u8) -> bool {
        // Changed settings and notifications answer no message.
        matches!(reply, b'S' | b'A')
            || match self {
                Self::All => true,
                Self::Results => reply != b'Z',
                Self::QuietResults => !matches!(reply, b'Z' | b'N'),
                Self::End => reply == b'Z',
                Self::Errors => reply == b'E',
                Self::Nothing => false,
            }
    }
}
