//! `quorate ledger list | show | verify | key | prove | budget | resume | lost`: what was charged and published,
//! what is left, and how others can check it.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use engine::run::{ledger_error, read_ledger, verify_ledger};
use error::{Code, Error, Result, io_error};
use ledger::{Charged, Checkpoint, Entry, History, Record, State};
use pages::report::bound;
use pages::terminal::Table;
use planning::policy;
use privacy::{Strata, conversion};
use serde_json::{Value, json};
use vault::Vault;
use vault::instance::Instance;
use vault::keys::checkpoint_signer;

use crate::command::loss::{Lost, Resume};
use crate::output::Output;

/// What to do with the ledger.
#[derive(Subcommand)]
pub enum Ledger {
    /// List every charge and its outcome.
    List,
    /// Show one charge in full.
    Show {
        /// The charge, e.g. c000000.
        id: String,
    },
    /// Check every byte against the chain, the anchor and the signed checkpoint.
    Verify,
    /// Print the public key that verifies checkpoints, to give to auditors.
    Key,
    /// Prove to others that a charge is in the ledger, or that the ledger has only been appended to since a checkpoint.
    Prove(Prove),
    /// Show the budget spent and left in each period.
    Budget,
    /// Continue from a restored, older copy of the ledger; charges made since that copy still count.
    Resume(Resume),
    /// Mark a release whose folder is permanently lost, so that it can be repeated for a new charge.
    Lost(Lost),
}

/// What to prove, as a text that `quorate-verify` checks.
#[derive(Args)]
pub struct Prove {
    /// The charge whose entry is proven, e.g. c000000.
    #[arg(required_unless_present = "since", conflicts_with = "since")]
    charge: Option<String>,
    /// An earlier checkpoint: prove that everything it covered is still there.
    #[arg(long, value_name = "CHECKPOINT")]
    since: Option<PathBuf>,
}

impl Ledger {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        match self {
            Self::List => list(&instance, output),
            Self::Show { id } => show(&instance, &id, output),
            Self::Verify => verify(&instance, output),
            Self::Key => key(&instance, output),
            Self::Prove(asked) => prove(&instance, &asked, output),
            Self::Budget => budget(&instance, output),
            Self::Resume(resume) => resume.run(&instance, output),
            Self::Lost(lost) => lost.run(&instance, output),
        }
    }
}

/// What became of a charge, and its release.
fn state<'own>(history: &'own History, charged: &'own Charged) -> (&'static str, &'own str) {
    let withdrawn = |entry: &'own Entry| match &entry.record {
        Record::Withdrawal(it) if it.charge == charged.charge.id => {
            Some(("withdrawn", it.release.as_str()))
        }
        _ => None,
    };
    match &charged.state {
        State::Published(it) => ("published", &it.release),
        State::Held(it) => ("held", &it.release),
        State::Abandoned if charged.charge.subject == ledger::Subject::LookBack => ("paid", "-"),
        State::Abandoned => {
            history.entries().iter().find_map(withdrawn).unwrap_or(("abandoned", "-"))
        }
    }
}

fn value(history: &History, charged: &Charged) -> Value {
    let (state, release) = state(history, charged);
    json!({ "at": charged.at, "charge": charged.charge, "state": state, "release": release })
}

fn list(instance: &Instance, output: &Output) -> Result<()> {
    let history = read_ledger(instance)?;
    let charges = history.charges();
    output.result(&charges.iter().map(|it| value(&history, it)).collect::<Vec<_>>(), || {
        if charges.is_empty() {
            return "nothing was charged yet".to_owned();
        }
        let mut table = Table::new(
            ["charge", "at", "product", "period", "rho", "delta", "state", "release"],
            [4, 5],
        );
        for charged in &charges {
            let (state, release) = state(&history, charged);
            let at = charged.at.get(..19).unwrap_or(&charged.at);
            let charge = &charged.charge;
            let cells: [&dyn std::fmt::Display; 8] = [
                &charge.id,
                &at,
                &charge.subject,
                &charge.period,
                &charge.rho,
                &charge.delta,
                &state,
                &release,
            ];
            table.row(cells);
        }
        table.to_string()
    })
}

fn show(instance: &Instance, id: &str, output: &Output) -> Result<()> {
    let history = read_ledger(instance)?;
    let charges = history.charges();
    let Some(charged) = charges.iter().find(|it| it.charge.id.as_str() == id) else {
        return Err(unknown(id));
    };
    output.result(&value(&history, charged), || {
        let (own, (state, release)) = (&charged.charge, state(&history, charged));
        let mut text = format!(
            "{}: {state}\n  at        {}\n  product   {}\n  period    {}\n  snapshot  {}\n  for       \
             {}\n  cost      rho {}, delta {}\n  paid by   {}\n  plan      {}\n",
            own.id, charged.at, own.subject, own.period, own.snapshot, own.partner, own.rho,
            own.delta, own.paid_by(), own.plan_hash
        );
        if let Some(it) = &own.instalment {
            let days: Vec<String> = it.days.iter().map(u8::to_string).collect();
            let _ = writeln!(text, "  days      {}, of the series that {} paid for", days.join(", "), it.of);
        }
        match &charged.state {
            State::Published(it) | State::Held(it) => {
                let _ = writeln!(text, "  release   {release}\n  manifest  {}", it.manifest_hash);
            }
            State::Abandoned if state == "paid" => text.push_str("  A release of a later month reads this month too.\n"),
            State::Abandoned if state == "withdrawn" => {
                let _ = writeln!(text, "  {release} was withdrawn. Its charge still counts.");
            }
            State::Abandoned => text.push_str(
                "  Nothing was published for this charge. It still counts; running the release again is a new \
                 charge, unless only a full disk kept its result from being written.\n",
            ),
        }
        text
    })
}

fn verify(instance: &Instance, output: &Output) -> Result<()> {
    let verified = verify_ledger(instance)?;
    let (entries, head, root) = (verified.entries.len(), &verified.head, verified.root());
    let backdated = &verified.backdated;
    let value = json!({
        "holds": true, "entries": entries, "head": head, "root": root, "backdated": backdated,
    });
    output.result(&value, || {
        let mut text = format!(
            "the ledger is intact: {entries} entries, every byte as it was written\nhead {head}\nroot {root}\n"
        );
        for place in backdated {
            let _ = writeln!(
                text,
                "entry {place} has an earlier date than the entry before it: the clock had been set back"
            );
        }
        text
    })
}

fn key(instance: &Instance, output: &Output) -> Result<()> {
    let key = checkpoint_signer(instance)?.verifier().to_string();
    output.result(&json!({ "key": key }), || key.clone())
}

fn prove(instance: &Instance, asked: &Prove, output: &Output) -> Result<()> {
    let key = checkpoint_signer(instance)?.verifier();
    let history = read_ledger(instance)?;
    let newest = Checkpoint::read(&instance.ledger_dir(), &key);
    let newest = newest.map_err(|cause| ledger_error(&cause))?;
    let text = if let Some(path) = &asked.since {
        let note =
            std::fs::read(path).map_err(|cause| io_error("read the checkpoint", path, &cause))?;
        let kept = key.open(&note).map_err(|cause| {
            Error::input(Code::I63, format!("the checkpoint is invalid: {cause}"))
                .at(path.display())
        })?;
        let proof = history.consistency(kept.size(), &newest);
        proof.map(|it| it.text().to_owned()).ok_or_else(|| {
            let (then, now) = (kept.size(), newest.size());
            Error::check(
                Code::L17,
                format!("the checkpoint covers {then} entries, the ledger {now}"),
            )
            .at(path.display())
            .allowed("an earlier checkpoint of this ledger, with at least 1 entry")
        })?
    } else {
        let id = asked.charge.as_deref().unwrap_or_default();
        let entry = charge_entry(&history, id)?;
        let proof = history.inclusion(entry, &newest).ok_or_else(|| {
            Error::check(Code::L17, format!("charge {id} is newer than the checkpoint"))
                .remedy("run any release command once: it signs a new one")
        })?;
        proof.text().to_owned()
    };
    output.result(&json!({ "proof": text }), || text.clone())
}

fn unknown(id: &str) -> Error {
    Error::input(Code::I61, format!("there is no charge `{id}`"))
        .allowed("a charge that `quorate ledger list` shows")
}

/// The place of a charge's entry.
fn charge_entry(history: &History, id: &str) -> Result<u64> {
    let charges =
        |entry: &&Entry| matches!(&entry.record, Record::Charge(it) if it.id.as_str() == id);
    history.entries().iter().find(charges).map(|it| it.place).ok_or_else(|| unknown(id))
}

fn budget(instance: &Instance, output: &Output) -> Result<()> {
    let history = read_ledger(instance)?;
    let policy::Policy { caps, caps_year, reserve, .. } = policy::Policy::read(instance)?;
    let vault = Vault::open(instance).ok();
    let rows: Vec<Value> = history
        .periods()
        .iter()
        .map(|period| {
            let accountant = history.accountant(period, caps, None);
            let (spent, left) = (accountant.spent(), accountant.left());
            let delta = policy::at(spent);
            let homes = vault.as_ref().and_then(|it| it.manifest().periods.get(period)).map(|it| it.homes.clone());
            let questions = reserve.saturating_sub(history.spent_on_questions(period)).least(left);
            json!({
                "period": period,
                "left_for_questions": { "rho": questions.rho.to_string(), "delta": questions.delta.to_string() },
                "spent": { "rho": spent.rho.to_string(), "delta": spent.delta.to_string() },
                "left": { "rho": left.rho.to_string(), "delta": left.delta.to_string() },
                "epsilon": conversion::epsilon(spent, delta).ok(),
                "epsilon_delta": delta,
                "strata": strata(&history, period, homes),
                "left_of_twelve_months": caps_year.map(|it| history.year(period, [caps, it], None).left().rho.to_string()),
            })
        })
        .collect();
    output.result(&rows, || {
        let mut text =
            format!("budget of each person and month: rho {} and delta {}\n", caps.rho, caps.delta);
        if rows.is_empty() {
            text.push_str("nothing was charged yet\n");
        }
        for row in &rows {
            let field = |part: &str, name: &str| row[part][name].as_str().unwrap_or("").to_owned();
            let _ = writeln!(
                text,
                "{}: spent rho {}, delta {}; left rho {}, delta {}; epsilon {} at delta {:.1e}",
                row["period"].as_str().unwrap_or(""),
                field("spent", "rho"),
                field("spent", "delta"),
                field("left", "rho"),
                field("left", "delta"),
                bound(row["epsilon"].as_f64().unwrap_or(f64::NAN)),
                row["epsilon_delta"].as_f64().unwrap_or(f64::NAN),
            );
            if let Some(strata) = row["strata"].as_object() {
                let own =
                    strata.iter().map(|it| format!("{} {}", it.0, it.1.as_str().unwrap_or("")));
                let own = own.collect::<Vec<_>>().join(", ");
                let _ = writeln!(
                    text,
                    "  that is the most that anybody spent; rho by home area: {own}"
                );
            }
            let _ = writeln!(
                text,
                "  left for questions about everybody: rho {}",
                field("left_for_questions", "rho")
            );
            if let Some(left) = row["left_of_twelve_months"].as_str() {
                let _ = writeln!(text, "  left of twelve consecutive months: rho {left}");
            }
        }
        text
    })
}

/// The ρ that the residents of each area, and of all others, have spent at most; `None` where everybody paid every charge.
///
/// `homes` is the version of the customer records that the vault has now.
fn strata(
    history: &History,
    period: &str,
    homes: Option<String>,
) -> Option<BTreeMap<String, String>> {
    let charges = history.charges().into_iter().filter(|it| it.charge.period == period);
    let homes = homes.unwrap_or(charges.filter_map(|it| it.charge.payers()).next_back()?.homes);
    let spending = history.spending(period, |_| true);
    let others = spending.most(Some(&Strata { homes: homes.clone(), codes: BTreeSet::new() }));
    let all = spending.by_stratum(&homes).chain([("elsewhere", others)]);
    Some(all.map(|(code, spent)| (code.to_owned(), spent.rho.to_string())).collect())
}
