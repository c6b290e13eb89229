//! `quorate subject object | erase | export | status | code | receipt | requests | seal`: what people may ask for.

use std::fmt::Write;
use std::io::{BufRead, IsTerminal, Read};
use std::path::Path;

use clap::Subcommand;
use engine::run::read_ledger;
use error::{Code, Error, Result};
use ingest::rights::{self, Door, Request, SubjectReceipt, SubjectState, SubjectStatus};
use planning::policy::Policy;
use serde::Serialize;
use serde_json::json;
use vault::clock::SystemClock;
use vault::instance::Instance;
use vault::requests::{self, Desk, Found, Logged};

use crate::command::decide::with_run;
use crate::output::Output;

/// Requests of data subjects. Subscriber ids are read from standard input, one a line, so that they appear in no
/// command line, history or log.
#[derive(Subcommand)]
pub enum Subject {
    /// Exclude a subscriber from everything from now on, in every period.
    Object,
    /// Exclude a subscriber, and delete their rows at once.
    Erase,
    /// Print everything that is stored about the present holder of a number.
    Export {
        /// Take the person who held the number on this day, such as a former customer.
        #[arg(long, value_name = "DAY")]
        on: Option<jiff::civil::Date>,
        /// State that your own records show this person as the holder since this day, where the vault cannot show it.
        #[arg(long, value_name = "DAY")]
        since: Option<jiff::civil::Date>,
    },
    /// Show a subscriber's status in each period.
    Status,
    /// Print the code with which a subscriber objects on the public page; it is valid today and tomorrow.
    Code,
    /// Find a receipt, with the proof that the ledger covers it.
    Receipt {
        /// The receipt.
        receipt: String,
    },
    /// List the receipts of all requests.
    Requests,
    /// Record today's root over the new receipts in the ledger; run it daily, also when nobody has asked.
    Seal,
}

/// The start of the reply about an unknown number.
const NOTHING: &str = "we hold nothing of this number";

impl Subject {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        match self {
            Self::Object | Self::Erase => {
                let request =
                    if matches!(self, Self::Object) { Request::Object } else { Request::Erase };
                let receipts =
                    rights::leave_out(&instance, &subscriber_ids()?, request, &SystemClock)?;
                say(&receipts, output, receipts.iter().map(describe_receipt).collect())
            }
            Self::Export { on, since } => {
                let copies = rights::export_since(&instance, &subscriber_ids()?, since, on)?;
                match copies.as_slice() {
                    [one] if !one.held => output.result(one, || NOTHING.to_owned()),
                    [one] => as_json(one, output),
                    _ => as_json(&copies, output),
                }
            }
            Self::Status => {
                let all = rights::status(&instance, &subscriber_ids()?)?;
                say(&all, output, all.iter().map(describe_status).collect())
            }
            Self::Code => {
                let desk = Desk::new(&instance, &SystemClock, Box::new(Door(instance.clone())));
                let code = desk.code(&subscriber_ids()?)?;
                output.result(&json!({ "code": code }), || code.clone())
            }
            Self::Receipt { receipt } => {
                let found = requests::find(&instance, &*read_ledger(&instance)?, &receipt)?;
                output.result(&found, || describe_found(&found))
            }
            Self::Requests => {
                let all = requests::list(&instance)?;
                let line = |it: &Logged| {
                    let batch = it.day.as_ref().map_or_else(
                        || "waits for the next root".to_owned(),
                        |it| format!("batch of {it}"),
                    );
                    format!("{}  {}  {:<6}  {batch}\n", it.at, it.receipt, it.request.word())
                };
                output.result(&all, || {
                    if all.is_empty() {
                        "no requests yet".to_owned()
                    } else {
                        all.iter().map(line).collect()
                    }
                })
            }
            Self::Seal => {
                let sealed =
                    with_run(&instance, &Policy::read(&instance)?, |run| run.seal_receipts())?;
                output.result(&json!({ "sealed": sealed }), || match &sealed {
                    Some(it) => format!("the receipts of {} have the root {}", it.day, it.root),
                    None => {
                        "today's root is in the ledger already; newer receipts are in tomorrow's"
                            .to_owned()
                    }
                })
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
    let Some(receipt) = &done.receipt else { return done.remaining.clone() };
    format!(
        "receipt {receipt} of {}\nexcluded from every later count: {}; and from every later load\n{}\ntell the person: {}",
        done.at,
        done.periods.join(", "),
        done.remaining,
        done.effect.join(" ")
    )
}

fn describe_found(found: &Found) -> String {
    let head = format!("receipt {}: {} at {}", found.receipt, found.request.word(), found.at);
    let Some(it) = &found.proof else {
        return format!("{head}\nthe next daily root will cover it");
    };
    format!(
        "{head}\nentry {} of the ledger covers it: the root of {} is {}\nleaf {} of {}: {}\npath:\n{}",
        it.entry,
        it.day,
        it.root,
        it.index,
        it.size,
        it.leaf,
        it.path.join("\n")
    )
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
            "this subscriber has objected, and is still counted in months that had another holder of the number, or that an \
             earlier version loaded; `quorate subject object` excludes the number there too\n"
        }
        (true, _) => "this subscriber has objected\n",
        (false, true) if is_counted => {
            "this subscriber objected in some months, and no longer does by the operator's newest files\n"
        }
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
