//! `quorate trail`: who came in, what was charged for whom, and who changed what anybody may do.

use std::path::Path;

use access::{Trail as Noted, TrailLine};
use clap::Args;
use engine::run::of_access;
use error::Result;
use jiff::Span;
use pages::terminal::Table;
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;

use crate::output::Output;

/// What to show of the trail.
#[derive(Args)]
pub struct Trail {
    /// Number of days to show.
    #[arg(long, default_value_t = 31)]
    days: u16,
    /// Show only entries about this user.
    #[arg(long)]
    user: Option<String>,
}

impl Trail {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let now = SystemClock.now();
        let since = now.checked_sub(Span::new().hours(i64::from(self.days) * 24)).unwrap_or(now);
        let mut events = Noted::of(&instance.root).lines(since).map_err(of_access)?;
        events.retain(|it| self.user.is_none() || it.user == self.user);
        output.result(&events, || listed(&events))
    }
}

fn listed(events: &[TrailLine]) -> String {
    if events.is_empty() {
        return "no entries in this period".to_owned();
    }
    let mut table = Table::new(["at", "happened", "user", "from", "by", "what"], [4]);
    for it in events {
        let happened = it.happened.replace('_', " ");
        let (at, user) = (it.at.strftime("%Y-%m-%d %H:%M:%S"), it.user.as_deref().unwrap_or("-"));
        let from = it.from.map_or_else(|| "-".to_owned(), |it| it.to_string());
        let more = it.more.map_or_default(|it| format!("{it} more times in the same minute"));
        let what = it.what.as_deref().unwrap_or_default();
        table.row([
            &at.to_string(),
            &happened,
            user,
            &from,
            &it.by.to_string(),
            &format!("{what}{more}"),
        ]);
    }
    table.to_string()
}
