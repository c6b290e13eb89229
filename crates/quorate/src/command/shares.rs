//! `quorate policy shares | add | remove`: how the products share a month, and what one more or less changes.

use std::fmt::Write;

use clap::Args;
use engine::run::{MonthPrices, read_ledger};
use error::Result;
use ledger::{History, Subject};
use pages::terminal::Table;
use planning::policy::{Approval, Draft, Importance, Policy, ProductPolicy};
use privacy::Budget;
use publication::Period;
use serde_json::{Value, json};
use vault::instance::Instance;

use crate::command::current_period;
use crate::output::Output;

/// Which product is added.
#[derive(Args)]
pub struct Add {
    #[command(flatten)]
    named: Named,
    /// How much it matters beside the others, from 0.1 to 100; also for a product that the policy has.
    #[arg(long, value_parser = importance)]
    importance: Option<Importance>,
    /// Confine it to these districts, in place of any earlier list; `displacement` counts their residents.
    #[arg(
        long = "place",
        value_name = "CODE",
        value_delimiter = ',',
        conflicts_with = "importance"
    )]
    places: Vec<String>,
}

/// Which product changes.
#[derive(Args)]
pub struct Named {
    /// The product.
    product: String,
    /// Show the effect, and change nothing.
    #[arg(long)]
    dry_run: bool,
}

fn importance(text: &str) -> std::result::Result<Importance, &'static str> {
    text.parse().unwrap_or(f64::NAN).try_into()
}

impl Add {
    pub fn run(self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let (folder, product) = (instance.policy_dir(), &self.named.product);
        let (draft, change) = if self.places.is_empty() {
            (policy.with(&folder, product, self.importance)?, "reweighed")
        } else {
            (policy.with_places(&folder, product, &self.places)?, "confined")
        };
        let what = if policy.product(product).is_ok() { change } else { "added" };
        self.named.apply((instance, policy), (&draft, what), output)
    }
}

impl Named {
    pub fn remove(self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let draft = policy.without(&instance.policy_dir(), &self.product)?;
        self.apply((instance, policy), (&draft, "removed"), output)
    }

    fn apply(
        &self,
        (instance, policy): (&Instance, &Policy),
        (draft, what): (&Draft, &str),
        output: &Output,
    ) -> Result<()> {
        let (history, product) = (read_ledger(instance)?, &self.product);
        let open = first_open(&history)?;
        let mut period = open.unwrap_or_else(|| current_period(instance));
        while draft.policy.product(product).is_ok_and(|it| !it.schedule.is_due(period.month())) {
            period = Period::of(period.days_after(1)?);
        }
        let before = shares(instance, policy, &history, period)?;
        let after = shares(instance, &draft.policy, &history, period)?;
        if !self.dry_run {
            draft.write(&instance.policy_dir())?;
        }
        let value = json!({
            "product": product,
            "written": !self.dry_run,
            "from": period.to_string(),
            "before": before.iter().map(value).collect::<Vec<_>>(),
            "after": after.iter().map(value).collect::<Vec<_>>(),
        });
        output.result(&value, || {
            let mut table = Table::new(["product", "rho", "within ±10 %", "tables"], 1..4);
            for name in planning::product::all().map(|it| it.name) {
                let both = [&before, &after].map(|it| it.iter().find(|share| share.own.product.name == name));
                let [one, other] = both.map(|it| it.map_or_else(|| ["-"; 3].map(str::to_owned), figures));
                if both.iter().any(Option::is_some) {
                    let changes = one.iter().zip(other).map(|(before, after)| format!("{before} → {after}"));
                    table.row([name.to_owned()].into_iter().chain(changes));
                }
            }
            let mut text = table.to_string();
            let verb = if self.dry_run { "would be" } else { "is" };
            let _ = match open {
                Some(_) => write!(text, "{FORECAST}\n{product} {verb} {what} from {period}; the releases of earlier months stand"),
                None => write!(text, "{FORECAST}\n{product} {verb} {what} from the first month that you release; the figures are for {period}"),
            };
            if draft.policy.approval == Approval::Officers {
                text.push_str("\n`quorate policy diff` says whether officers have to approve it");
            }
            text
        })
    }
}

const FORECAST: &str = "\"within ±10 %\" forecasts the share of people in such cells, as the mean of a product's tables.";

/// Shows how the products share the next month.
pub fn show(instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
    let history = read_ledger(instance)?;
    let period = first_open(&history)?.unwrap_or_else(|| current_period(instance));
    let shares = shares(instance, policy, &history, period)?;
    let total = shares.iter().map(Share::cost).fold(Budget::ZERO, Budget::saturating_add).rho;
    let products: Vec<Value> = shares.iter().map(value).collect();
    output.result(
        &json!({ "period": period.to_string(), "products": products, "rho": total.to_string() }),
        || {
            let mut table = Table::new(
                [&period.to_string(), "importance", "rho", "within ±10 %", "tables"],
                1..5,
            );
            for share @ Share { own, .. } in &shares {
                let importance = own
                    .claim
                    .as_ref()
                    .map_or("fixed".to_owned(), |it| it.importance.get().to_string());
                let [rho, within, tables] = figures(share);
                table.row([own.product.name, &importance, &rho, &within, &tables]);
            }
            let mut text = table.to_string();
            let most = policy.caps.saturating_sub(policy.reserve).rho;
            let _ = writeln!(
                text,
                "Together they take rho {total} of the {most} that products may spend."
            );
            text + FORECAST + "\n`quorate release plan` shows each table."
        },
    )
}

/// A product with the tables and prices of a month.
struct Share {
    own: ProductPolicy,
    /// Why the month keeps nothing for it.
    left_out: Option<&'static str>,
}

impl Share {
    fn cost(&self) -> Budget {
        self.own.cost().filter(|_| self.left_out.is_none()).unwrap_or_default()
    }
}

fn shares(
    instance: &Instance,
    policy: &Policy,
    history: &History,
    period: Period,
) -> Result<Vec<Share>> {
    let prices = MonthPrices::of(instance, policy, history, period)?;
    let products = prices.policy().into_owned().products.into_iter();
    Ok(products.map(|own| Share { left_out: prices.why_no_share(&own), own }).collect())
}

/// The month after the last one for which a product was released whole; `None` before the first.
fn first_open(history: &History) -> Result<Option<Period>> {
    let charges = history.charges().into_iter().map(|it| it.charge);
    let whole =
        charges.filter(|it| matches!(it.subject, Subject::Product(_)) && it.instalment.is_none());
    let last = whole.filter_map(|it| it.period.parse::<Period>().ok()).max();
    last.map(|it| it.days_after(1).map(Period::of)).transpose()
}

/// The share of people that a product's tables are expected to publish within ±10 %, on average.
fn within(own: &ProductPolicy) -> Option<f64> {
    let each = || own.claim.iter().flat_map(|it| it.outlook.values());
    own.claim.as_ref().map(|_| each().sum::<f64>() / each().map(|_| 1.0).sum::<f64>())
}

fn figures(Share { own, left_out }: &Share) -> [String; 3] {
    if let Some(why) = *left_out {
        return ["0", why, "-"].map(str::to_owned);
    }
    [
        own.cost().unwrap_or_default().rho.to_string(),
        within(own).map_or("-".to_owned(), |it| format!("{:.0} %", 100.0 * it)),
        own.families.iter().map(|it| it.marginals.len()).sum::<usize>().to_string(),
    ]
}

fn value(share: &Share) -> Value {
    let own = &share.own;
    json!({
        "product": own.product.name,
        "importance": own.claim.as_ref().map(|it| it.importance.get()),
        "rho": share.cost().rho.to_string(),
        "left_out": share.left_out,
        "within_10_percent": within(own),
        "tables": own.claim.as_ref().map(|it| &it.outlook),
    })
}
