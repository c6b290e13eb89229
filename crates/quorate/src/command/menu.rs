//! `quorate policy menu`: how sure each table would be, and how much of it would show, at other prices.

use std::fmt::Write;

use engine::publish::derived_from;
use engine::run::{left_for_products, priced};
use error::Result;
use pages::terminal::Table;
use planning::plan::{Family, Marginal, PrivatePlan};
use planning::policy::{self, Line, Policy};
use privacy::Rho;
use serde_json::{Value, json};
use vault::instance::Instance;

use crate::command::plan::{PlanArguments, Scope, outline, present};
use crate::output::Output;

/// So many times the ρ of the policy, in quarters.
const QUARTERS: [u64; 5] = [1, 2, 4, 8, 16];

impl PlanArguments {
    /// Shows the menu of the products that are named, whether or not the policy lists them.
    pub fn menu(self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let all = policy.with_unlisted()?;
        let Scope { period, products, vault, expected, history } = self.scope(instance, &all)?;
        let all = priced((instance, policy, &history), period, None)?.with_unlisted()?;
        let mut menus = Vec::new();
        let is_named = self.product.is_some();
        let products = if is_named {
            products
        } else {
            present((instance, &all, &history), &products, period)?
        };
        for product in products {
            let (plan, earlier, _) =
                outline(instance, &all, (&vault, &history), (product, period))?;
            let steps = QUARTERS
                .map(|it| policy::lines(&at_price(&plan, it), earlier.as_ref(), expected.as_ref()));
            menus.push((product, steps.into_iter().collect::<Result<Vec<_>>>()?, plan));
        }
        let free = left_for_products(&history, period, policy).rho;
        // What a product that the policy does not list would cost.
        let unlisted =
            |name: &str| all.product(name).ok().filter(|_| policy.product(name).is_err())?.cost();
        let listed = menus.iter().filter(|it| unlisted(it.0).is_none());
        let plans: Vec<&PrivatePlan> = listed.map(|it| &it.2).collect();
        let of = |is_listed: bool| -> Vec<Value> {
            let own = menus.iter().filter(|it| unlisted(it.0).is_none() == is_listed);
            own.map(|it| product(&it.2, &it.1, &plans)).collect()
        };
        let value = json!({
            "period": period.to_string(),
            "left": free.to_string(),
            "products": of(true),
            "not_in_policy": of(false),
        });
        output.result(&value, || {
            let mut text = String::new();
            for (product, steps, plan) in &menus {
                if let Some(cost) = unlisted(product) {
                    let _ = writeln!(
                        text,
                        "not in the policy; by default it would cost rho {} in each month in which it is measured:",
                        cost.rho
                    );
                }
                text.push_str(&table(product, steps));
                text.push_str(&families(plan, steps, &plans));
            }
            let _ = write!(
                text,
                "Half-width of the 95 % interval in people, and the expected share of published cells if known. rho \
                 {free} of {period} is left besides the reserve; a table at 2 x costs its current rho once more, and at 4 x three times more"
            );
            text
        })
    }
}

/// The plan with all tables at so many quarters of their price.
fn at_price(plan: &PrivatePlan, quarters: u64) -> PrivatePlan {
    let own = |rho: Rho| Rho::from_nano((rho.nano() * quarters / 4).max(1)).unwrap_or(Rho::MAX);
    let mut plan = plan.clone();
    for family in &mut plan.families {
        family.marginals.iter_mut().for_each(|it| it.rho = own(it.rho));
        family.remainders.iter_mut().for_each(|it| it.rho = own(it.rho));
    }
    plan
}

/// The lines of cells at each price, table by table.
fn by_table(steps: &[Vec<Line>]) -> impl Iterator<Item = Vec<&Line>> {
    let tables = steps.first().map_or(0, Vec::len);
    let lines = (0..tables).map(|at| steps.iter().filter_map(|it| it.get(at)).collect::<Vec<_>>());
    lines.filter(|it| it.iter().all(|line| line.mechanism.is_some()))
}

fn table(product: &str, steps: &[Vec<Line>]) -> String {
    let multiples = QUARTERS.map(|quarters| match quarters {
        1 => "1/4".to_owned(),
        2 => "1/2".to_owned(),
        4 => "now".to_owned(),
        more => format!("{} x", more / 4),
    });
    let headings = [product.to_owned(), "rho now".to_owned()].into_iter().chain(multiples);
    let mut table = Table::new(headings, 1..2 + QUARTERS.len());
    for lines in by_table(steps) {
        let now = QUARTERS.iter().position(|it| *it == 4).and_then(|it| lines.get(it));
        let Some(now) = now else { continue };
        let mut cells = vec![format!("  {}", now.name), now.cost.rho.to_string()];
        for line in lines {
            let or_more = if line.half_width_most().is_some() { "" } else { "+" };
            let half = line.half_width().map_or("-".to_owned(), |it| format!("± {it:.0}{or_more}"));
            let shown = line.forecast.as_ref().map(|it| format!(" {:>3.0} %", 100.0 * it.shown));
            cells.push(half + &shown.unwrap_or_default());
        }
        table.row(cells);
    }
    table.to_string()
}

/// What each clip family costs, which tables it measures, and what follows from them at no cost.
fn families(plan: &PrivatePlan, steps: &[Vec<Line>], others: &[&PrivatePlan]) -> String {
    let mut text = String::new();
    for family in &plan.families {
        let tables: Vec<&str> = family
            .marginals
            .iter()
            .filter(|it| !family.is_twin(it))
            .map(|it| it.name.as_str())
            .collect();
        let rho = family.cost().unwrap_or_default().rho;
        let _ = write!(text, "  one family for rho {rho} measures {}", tables.join(", "));
        let _ = match derived(plan, family).join(", ") {
            names if names.is_empty() => writeln!(text),
            names => writeln!(text, "; derived at no cost: {names}"),
        };
        for Repeated { product, tables, rho } in repeated(plan, family, others) {
            let tables = tables.join(", ");
            let _ = writeln!(
                text,
                "    rho {rho} of it pays for the people of {tables}, whom {product} counts too"
            );
        }
    }
    let now = QUARTERS.iter().position(|it| *it == 4).and_then(|it| steps.get(it));
    for line in now.into_iter().flatten().filter(|_| plan.is_series()) {
        let Some((half, least)) = line.half_width().zip(line.threshold()) else { continue };
        // The median of four weeks has half the variance of one.
        let change = half * 1.5_f64.sqrt();
        let _ = writeln!(
            text,
            "  {} shows no place with fewer than {least} people, and an uplift of under {change:.0} people may be noise",
            line.name
        );
    }
    text + "\n"
}

/// Tables of a family that another product measures too, and what their people cost in this one.
struct Repeated<'plan> {
    product: &'plan str,
    tables: Vec<&'plan str>,
    rho: Rho,
}

/// What other products of the same view measure of a family's tables.
fn repeated<'plan>(
    plan: &PrivatePlan,
    family: &'plan Family,
    others: &[&'plan PrivatePlan],
) -> Vec<Repeated<'plan>> {
    let others = others.iter().filter(|it| {
        it.view == plan.view
            && it.properties().counts_non_residents() == plan.properties().counts_non_residents()
            && it.subject != plan.subject
    });
    let of_product = |other: &&'plan PrivatePlan| {
        let is_repeated = |own: &&Marginal| {
            let own = PrivatePlan::dimensions(family, own);
            other.marginals().any(|(of, it)| PrivatePlan::dimensions(of, it) == own)
        };
        let tables = || family.marginals.iter().filter(is_repeated);
        let rho = Rho::from_nano(tables().map(|it| it.rho.nano()).sum()).ok()?;
        let tables = tables().filter(|it| !family.is_twin(it)).map(|it| it.name.as_str()).collect();
        Some(Repeated { product: other.subject.name(), tables, rho })
    };
    others.filter_map(of_product).filter(|it| !it.tables.is_empty()).collect()
}

/// The metrics of place that follow from a family's tables, each once.
fn derived(plan: &PrivatePlan, family: &Family) -> Vec<&'static str> {
    let mut names: Vec<&str> =
        family.marginals.iter().flat_map(|it| derived_from(plan, family, it)).collect();
    names.sort_unstable();
    names.dedup();
    names
}

fn product(plan: &PrivatePlan, steps: &[Vec<Line>], others: &[&PrivatePlan]) -> Value {
    let table = |lines: Vec<&Line>| {
        let step = |(quarters, line): (u64, &&Line)| {
            json!({
                "times": format!("{quarters}/4"),
                "rho": line.cost.rho.to_string(),
                "half_width": line.half_width(),
                "threshold": line.threshold(),
                "will_show": line.forecast.as_ref().map(|it| it.shown),
            })
        };
        json!({
            "table": lines.first().map(|it| it.name.clone()),
            "steps": QUARTERS.into_iter().zip(&lines).map(step).collect::<Vec<_>>(),
        })
    };
    let family = |it: &Family| {
        let tables: Vec<&str> = it.marginals.iter().map(|it| it.name.as_str()).collect();
        let repeated = repeated(plan, it, others).into_iter().map(
            |it| json!({ "product": it.product, "tables": it.tables, "rho": it.rho.to_string() }),
        );
        json!({
            "rho": it.cost().map(|it| it.rho.to_string()),
            "tables": tables,
            "derived": derived(plan, it),
            "also_measured_by": repeated.collect::<Vec<_>>(),
        })
    };
    json!({
        "product": plan.subject.name(),
        "tables": by_table(steps).map(table).collect::<Vec<_>>(),
        "families": plan.families.iter().map(family).collect::<Vec<_>>(),
    })
}
