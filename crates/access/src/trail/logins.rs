//! Logins and downloads in the trail: the first of a kind in a minute has a line, the others are counted.
//!
//! Somebody who tries a million passwords, from as many addresses, writes a hundred lines a minute.

use std::collections::BTreeMap;
use std::net::IpAddr;

use jiff::Timestamp;

use super::{Event, Happened, Trail, lock};
use crate::error::Result;

/// A minute, in seconds.
const MINUTE: i64 = 60;

/// 100 lines of logins a minute; what comes then is counted as one kind.
const LINES_MOST: usize = 100;

/// What happened, to whom, from where, and to which file.
type Kind = (Happened, Option<String>, Option<IpAddr>, Option<String>);

/// The logins of the minute that runs, or of the last one.
#[derive(Debug, Default)]
pub(super) struct Minute {
    begun: Option<Timestamp>,
    /// How often each came again after its line was written.
    again: BTreeMap<Kind, u64>,
    /// Those beyond [`LINES_MOST`], by whether they got in.
    others: BTreeMap<Happened, u64>,
}

impl Trail {
    /// Notes a login; `user` is whoever was let in, or the user whose name was tried.
    ///
    /// # Errors
    /// A fault when the trail cannot be written.
    pub fn login(&self, accepted: bool, user: Option<&str>, from: Option<IpAddr>) -> Result<()> {
        let happened = if accepted { Happened::LoginAccepted } else { Happened::LoginRefused };
        self.count((happened, user.map(str::to_owned), from, None))
    }

    /// Notes that a user takes a file. Each file has its own line, however many logins there are.
    ///
    /// # Errors
    /// A fault when the trail cannot be written.
    pub fn download(&self, user: &str, file: String) -> Result<()> {
        self.count((Happened::Downloaded, Some(user.to_owned()), None, Some(file)))
    }

    fn count(&self, kind: Kind) -> Result<()> {
        self.look()?;
        let (mut lines, happened) = (self.minute_over(), kind.0);
        let is_new = {
            let mut minute = lock(&self.minute);
            minute.begun.get_or_insert((self.now)());
            let has_space = minute.again.len() < LINES_MOST || happened == Happened::Downloaded;
            match minute.again.get_mut(&kind) {
                Some(times) => {
                    *times += 1;
                    false
                }
                None if has_space => minute.again.insert(kind.clone(), 0).is_none(),
                None => {
                    *minute.others.entry(happened).or_default() += 1;
                    false
                }
            }
        };
        if is_new {
            lines.push(self.event(kind.0, kind.1, kind.2, kind.3));
        }
        if lines.is_empty() { Ok(()) } else { self.write(&lines) }
    }

    /// Writes what was counted and has no line yet; checks that the trail can be written.
    ///
    /// # Errors
    /// A fault when it cannot.
    pub fn flush(&self) -> Result<()> {
        let minute = std::mem::take(&mut *lock(&self.minute));
        self.write(&self.counted(minute))
    }

    /// The lines of a minute that is over.
    fn minute_over(&self) -> Vec<Event> {
        let mut minute = lock(&self.minute);
        let now = (self.now)().as_second();
        // Also where the clock was set back.
        let runs = |it: Timestamp| (0..MINUTE).contains(&(now - it.as_second()));
        if minute.begun.is_none_or(runs) {
            return Vec::new();
        }
        let over = std::mem::take(&mut *minute);
        drop(minute);
        self.counted(over)
    }

    fn counted(&self, minute: Minute) -> Vec<Event> {
        let others =
            minute.others.into_iter().map(|(happened, more)| ((happened, None, None, None), more));
        let again = minute.again.into_iter().filter(|it| it.1 > 0).chain(others);
        let event = |((happened, user, from, what), more): (Kind, u64)| Event {
            more: Some(more),
            ..self.event(happened, user, from, what)
        };
        again.map(event).collect()
    }
}
