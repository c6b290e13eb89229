//! `quorate policy fit WANTS`: the prices that give tables the accuracy that somebody wants.

use std::fmt::Write;
use std::path::PathBuf;

use clap::Args;
use error::{Code, Error, Result};
use pages::terminal::Table;
use planning::policy::{self, Fitted, Policy};
use serde_json::{Value, json};
use vault::instance::Instance;

use crate::command::plan::{PlanArguments, Scope, outline};
use crate::output::Output;

/// Which wishes.
#[derive(Args)]
pub struct Fit {
    /// A TOML file with a `[[want]]` for each table: `table = "residents.sector"`, `within` or `share`, and a `weight`.
    wants: PathBuf,
    /// Write the prices into the policy.
    #[arg(long)]
    write: bool,
    /// Accept the nearest plan if the targets cannot all be met.
    #[arg(long)]
    nearest: bool,
    /// The period for which earlier releases are used to estimate how much will be published; by default, the current month.
    #[arg(long)]
    period: Option<String>,
}

impl Fit {
    pub fn run(self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let of = PlanArguments { product: None, period: self.period };
        let Scope { period, vault, expected, history, .. } = of.scope(instance, policy)?;
        let fitted = policy.fit(&self.wants, &|policy, product| {
            let (plan, earlier, _) =
                outline(instance, policy, (&vault, &history), (product, period))?;
            policy::lines(&plan, earlier.as_ref(), expected.as_ref())
        })?;
        let missed: Vec<&str> =
            fitted.iter().filter(|it| !it.is_met()).map(|it| it.wish.table.as_str()).collect();
        let is_accepted = missed.is_empty() || self.nearest;
        let written = self.write && is_accepted;
        if written {
            policy.write_prices(&instance.policy_dir(), &fitted)?;
        }
        let value =
            json!({ "tables": fitted.iter().map(value).collect::<Vec<_>>(), "written": written });
        output.result(&value, || {
            let next = if written {
                "the prices are written; `quorate policy diff` shows the change"
            } else {
                "nothing was written; --write puts the prices into the policy"
            };
            table(&fitted) + if is_accepted { next } else { "" }
        })?;
        if is_accepted {
            return Ok(());
        }
        Err(Error::policy(Code::P02, format!("the caps cannot pay for these targets together: {}", missed.join(", ")))
            .at(self.wants.display())
            .remedy("the table shows the nearest plan, and --nearest accepts it; or ask for less accuracy in other tables. Nothing was written"))
    }
}

fn table(fitted: &[Fitted]) -> String {
    let both = |half: Option<f64>, share: Option<f64>| {
        let mut text = half.map_or_default(|it| format!("± {it:.0}"));
        if let Some(share) = share {
            let _ = write!(text, " {:.0} %", 100.0 * share);
        }
        text
    };
    let mut table =
        Table::new(["table", "wanted", "rho now", "rho needed", "rho", "gives", ""], 1..6);
    for it in fitted {
        let wanted = both(it.wish.within.map(|it| it.get().into()), it.wish.share);
        let gives = both(it.line.half_width(), it.line.forecast.as_ref().map(|it| it.shown));
        let needed = it.needed.map_or_else(|| "above caps".to_owned(), |it| it.to_string());
        let verdict = if it.is_met() { "met" } else { "not met" };
        table.row([
            &it.wish.table,
            &wanted,
            &it.before.to_string(),
            &needed,
            &it.rho.to_string(),
            &gives,
            verdict,
        ]);
    }
    table.to_string()
}

fn value(fitted: &Fitted) -> Value {
    json!({
        "table": fitted.wish.table,
        "rho_now": fitted.before.to_string(),
        "rho_needed": fitted.needed.map(|it| it.to_string()),
        "rho": fitted.rho.to_string(),
        "half_width": fitted.line.half_width(),
        "will_show": fitted.line.forecast.as_ref().map(|it| it.shown),
        "met": fitted.is_met(),
    })
}
