//! `quorate policy calendar`: what each month measures, and what a month and up to ten years cost a person.

use std::fmt::Write;

use error::Result;
use pages::report::bound;
use pages::terminal::Table;
use planning::policy::{self, MONTHS, Policy, ProductPolicy, month_name};
use privacy::{Budget, accounting, conversion};
use serde_json::{Value, json};

use crate::output::Output;

/// What others have published with differential privacy, each in its own unit.
const OTHERS: [&str; 3] = [
    "Google Community Mobility Reports: epsilon 2.64 for each user and day (Aktay et al. 2020)",
    "LinkedIn Audience Engagements: epsilon 34.9 for each analyst and month (Rogers et al. 2020)",
    "US Census 2020 redistricting data: rho 2.63 for each person, once (Abowd et al. 2022)",
];

/// What some months cost each person.
pub struct Loss {
    /// Their products.
    products: Budget,
    /// The same with every reserve spent.
    all: Budget,
    /// The δ at which each ε is stated.
    delta: f64,
    /// ε of all; then of the products, by the same conversion and by their privacy-loss distribution.
    epsilons: [Option<f64>; 3],
}

impl Loss {
    /// The loss of mechanisms with these prices, in addition to a reserve for questions.
    pub fn of(parts: &[Budget], reserve: Budget) -> Self {
        let products = parts.iter().copied().fold(Budget::ZERO, Budget::saturating_add);
        let all = products.saturating_add(reserve);
        let delta = policy::at(all);
        let [of_all, converted] = [all, products].map(|it| conversion::epsilon(it, delta).ok());
        let epsilons = [of_all, converted, accounting::epsilon(parts.iter().copied(), delta)];
        Self { products, all, delta, epsilons }
    }

    /// The loss of some months of the year.
    fn of_months(policy: &Policy, months: &[u8]) -> Self {
        let parts: Vec<Budget> = months
            .iter()
            .flat_map(|it| policy.paid_by(*it))
            .flat_map(ProductPolicy::parts)
            .collect();
        Self::of(
            &parts,
            months.iter().fold(Budget::ZERO, |sum, _| sum.saturating_add(policy.reserve)),
        )
    }

    /// The ε of the products, as a sentence.
    pub fn of_products(&self) -> String {
        let [_, converted, tighter] = self.epsilons.map(epsilon);
        format!(
            "epsilon {converted} at delta {:.1e}, or {tighter} by their privacy-loss distribution",
            self.delta
        )
    }

    /// For programs.
    pub fn value(&self) -> Value {
        json!({
            "rho_of_products": self.products.rho.to_string(),
            "rho": self.all.rho.to_string(),
            "delta": self.all.delta.to_string(),
            "epsilon_delta": self.delta,
            "epsilon": self.epsilons[0],
            "epsilon_of_products": self.epsilons[1],
            "epsilon_of_products_by_distribution": self.epsilons[2],
        })
    }

    fn columns(&self) -> [String; 7] {
        let [all, converted, tighter] = self.epsilons.map(epsilon);
        let (rho, delta) = (self.all.rho.to_string(), self.all.delta.to_string());
        [
            self.products.rho.to_string(),
            rho,
            delta,
            all,
            format!("{:.1e}", self.delta),
            converted,
            tighter,
        ]
    }
}

fn epsilon(found: Option<f64>) -> String {
    found.map_or_else(|| "none".to_owned(), bound)
}

/// Prints the calendar.
pub fn show(policy: &Policy, output: &Output) -> Result<()> {
    let names = |month: u8| policy.due(month).map(|it| it.product.name).collect::<Vec<_>>();
    let months = MONTHS.map(|it| (it, Loss::of_months(policy, &[it])));
    let free = |it: &Loss| policy.caps.saturating_sub(it.all).rho.to_string();
    let [year, two_years, five_years, ten_years] =
        [1, 2, 5, 10].map(|years| Loss::of_months(policy, &MONTHS.repeat(years)));
    let month = |(month, loss): &(u8, Loss)| json!({ "month": month, "products": names(*month), "free": free(loss), "cost": loss.value() });
    let value = json!({
        "months": months.iter().map(month).collect::<Vec<_>>(),
        "twelve_months": year.value(),
        "twenty_four_months": two_years.value(),
        "five_years": five_years.value(),
        "ten_years": ten_years.value(),
        "others": OTHERS,
    });
    output.result(&value, || {
        let mut table = Table::new(["", "products", "with the reserve", "", "", "", "products: epsilon", "", "", ""], 1..9);
        let mut line = |name: &str, columns: [String; 7], free: &str, products: &str| {
            table.row([name].into_iter().chain(columns.iter().map(String::as_str)).chain([free, products]));
        };
        let heads = ["rho", "rho", "delta", "epsilon", "at delta", "by rho", "by PLD"].map(str::to_owned);
        line("", heads, "free rho", "measured");
        for (month, loss) in &months {
            line(&month_name(*month), loss.columns(), &free(loss), &names(*month).join(", "));
        }
        line("12 months", year.columns(), "", "");
        line("24 months", two_years.columns(), "", "");
        line("5 years", five_years.columns(), "", "");
        line("10 years", ten_years.columns(), "", "");
        let mut text = table.to_string();
        text.push_str(
            "\nAll figures are for each person. The ledger charges rho. PLD is the privacy-loss distribution of the products' noise: a \
             tighter bound\nfor the same releases. Free rho pays for corrections, or for further products.\n",
        );
        if let Some(Budget { rho, delta }) = policy.caps_year {
            let _ = writeln!(text, "Any twelve consecutive months are limited to rho {rho} and delta {delta}.");
        }
        text + "\nFor comparison (note that units and periods differ):\n  " + &OTHERS.join("\n  ")
    })
}
