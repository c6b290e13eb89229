//! `quorate subject object | erase | export | status`: what people may ask for.

use std::fmt::Write;
use std::io::{BufRead, IsTerminal, Read};
use std::path::Path;

use clap::Subcommand;
use engine::{Error, Instance, Result, SystemClock};
use error::Code;
use ingest::rights::{self, Request, SubjectReceipt, SubjectState, SubjectStatus};
use serde::Serialize;

use crate::output::Output;

/// Requests of data subjects. Subscriber ids are read from standard input, one a line, so that they appear in no
/// command line, history or log.
#[derive(Subcommand)]
pub enum Subject {
    /// Exclude a subscriber from everything from now on, in every period.
    Object,
    /// Exclude a subscriber, and mark their rows for removal by `quorate purge`.
    Erase,
    /// Print everything that is stored about a subscriber.
    Export,
    /// Show a subscriber's status in each period.
    Status,
}

/// The start of the reply about an unknown number.
const NOTHING: &str = "no data are stored for this number";

impl Subject {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let ids = subscriber_ids()?;
        match self {
            Self::Object | Self::Erase => {
                let request =
                    if matches!(self, Self::Object) { Request::Object } else { Request::Erase };
                let receipts = rights::leave_out(&instance, &ids, request, &SystemClock)?;
                say(&receipts, output, receipts.iter().map(describe_receipt).collect())
            }
            Self::Export => {
                let copies = rights::export(&instance, &ids)?;
                match copies.as_slice() {
                    [one] if !one.held => output.result(one, || NOTHING.to_owned()),
                    [one] => as_json(one, output),
                    _ => as_json(&copies, output),
                }
            }
            Self::Status => {
                let all = rights::status(&instance, &ids)?;
                say(&all, output, all.iter().map(describe_status).collect())
            }
        }
    }
}

/// All lines; from a terminal the first.
fn subscriber_ids() -> Result<String> {
    let input = std::io::stdin();
    let mut text = String::new();
    let read = if input.is_terminal() {
        Output::note("subscriber id, then Enter:");
        input.lock().read_line(&mut text)
    } else {
        input.lock().read_to_string(&mut text)
    };
    read.map_err(|cause| {
        Error::fault(Code::F01, format!("cannot read standard input: {cause}")).caused_by(cause)
    })?;
    Ok(text)
}

/// Says one answer as itself, several in the order in which they were asked for.
fn say<T: Serialize>(answers: &[T], output: &Output, texts: Vec<String>) -> Result<()> {
    if let [answer] = answers {
        return output.result(answer, || texts.concat());
    }
    output.result(&answers, || {
        let mut all = String::new();
        for (number, text) in (1..).zip(texts) {
            let _ = writeln!(all, "{number}. {}", text.trim_end().replace('\n', "\n   "));
        }
        all
    })
}

fn describe_receipt(done: &SubjectReceipt) -> String {
    let mut text = String::new();
    if let Some(receipt) = &done.receipt {
        let periods = done.periods.join(", ");
        let _ = writeln!(text, "receipt {receipt} of {}", done.at);
        let _ =
            writeln!(text, "excluded from every later count: {periods}; and from every later load");
    }
    let _ = writeln!(text, "{}", done.remaining);
    if done.held {
        text.push_str(
            "published statistics stay, because they describe groups and not individuals",
        );
    }
    text
}

/// Prints JSON, also without `--json`.
fn as_json(value: &impl Serialize, output: &Output) -> Result<()> {
    let text =
        serde_json::to_string_pretty(value).map_err(|cause| Error::fault_from(Code::F20, cause))?;
    output.result(value, || text)
}

fn describe_status(status: &SubjectStatus) -> String {
    let mut text = if status.held { String::new() } else { format!("{NOTHING}\n") };
    let is_out = status.periods.iter().any(|it| it.1 == SubjectState::LeftOut);
    let is_counted = status.periods.iter().any(|it| it.1 == SubjectState::Counted);
    text.push_str(match (status.objected, is_out) {
        (true, _) if is_counted => {
            "this subscriber has objected, and is still counted in months whose lists did not say so; `quorate subject object` \
             excludes the subscriber there too\n"
        }
        (true, _) => "this subscriber has objected\n",
        (false, true) => "the operator's records exclude this subscriber\n",
        (false, false) => "this subscriber has not objected\n",
    });
    for (period, state) in &status.periods {
        let state = match state {
            SubjectState::Unknown => "nothing is stored",
            SubjectState::Counted => "stored and counted",
            SubjectState::Excluded => "known, but never counted",
            SubjectState::LeftOut => "excluded from every count",
            SubjectState::Unlinkable => "the key is destroyed: the data can no longer be linked",
        };
        let _ = writeln!(text, "{period}: {state}");
    }
    text
}
