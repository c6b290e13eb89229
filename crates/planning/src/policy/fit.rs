//! From accuracy targets (wishes) to prices: the ρ that gives tables a requested accuracy or share of published cells.
//!
//! (1) Each wish needs a minimum ρ. (2) Tables without a wish keep theirs. (3) If the calendar cannot pay for all
//! needs, table i gets min(need, λ·√(weight·need)) for the greatest λ that fits: this minimises the weighted sum of
//! variances, each relative to its wish. Reads the policy, releases and public lists. Source: privacy model §13.

use std::fs;
use std::num::NonZeroU32;
use std::path::Path;

use error::Code;
use privacy::Rho;
use serde::Deserialize;

use super::{Line, Policy, file};
use crate::plan::Marginal;
use crate::product::edit::repriced;
use error::{Error, Result, choices, io_error};

/// A file of wishes.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Wishes {
    want: Vec<AccuracyTarget>,
}

/// What is wanted of one table.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AccuracyTarget {
    /// The table, as `product.table`.
    pub table: String,
    /// Half of the 95 % interval of a cell, in people.
    pub within: Option<NonZeroU32>,
    /// The share of cells that is published, above 0 and up to 1.
    pub share: Option<f64>,
    /// How much the wish counts relative to others, if not all can be met.
    #[serde(default = "file::first")]
    pub weight: NonZeroU32,
}

/// The result of fitting a wish.
#[derive(Clone, Debug)]
pub struct Fitted {
    /// The wish.
    pub wish: AccuracyTarget,
    /// The ρ of its table now.
    pub before: Rho,
    /// The least that meets it; `None` where no ρ within the caps does.
    pub needed: Option<Rho>,
    /// The ρ in the nearest plan that fits.
    pub rho: Rho,
    /// The table at that price.
    pub line: Line,
}

/// The tables of a product under a policy.
pub type Lines<'own> = &'own dyn Fn(&Policy, &'static str) -> Result<Vec<Line>>;

/// The least ρ that a table gets: its noise is then below the widest that a mechanism allows.
const LEAST: u64 = 1_000;

impl Fitted {
    /// Whether the wish is met.
    #[must_use]
    pub fn is_met(&self) -> bool {
        self.needed.is_some_and(|it| it <= self.rho)
    }
}

impl AccuracyTarget {
    fn names(&self) -> (&str, &str) {
        self.table.split_once('.').unwrap_or(("", &self.table))
    }

    fn is_met_by(&self, line: &Line) -> bool {
        let is_within =
            |it: NonZeroU32| line.half_width().is_some_and(|half| half <= f64::from(it.get()));
        let is_shown = |it: f64| line.forecast.as_ref().is_some_and(|own| own.shown >= it);
        self.within.is_none_or(is_within) && self.share.is_none_or(is_shown)
    }
}

impl Policy {
    /// The prices for the wishes in the file at `path`.
    ///
    /// # Errors
    /// `P06` for a file that is not one of wishes, or a share that nothing public forecasts; `P03` for an unknown table; `P02` when the
    /// other tables leave nothing.
    pub fn fit(&self, path: &Path, lines: Lines<'_>) -> Result<Vec<Fitted>> {
        let wishes = self.wishes(path)?;
        let line = |wish: &AccuracyTarget, nano: u64| -> Result<Line> {
            let (product, table) = wish.names();
            let all = lines(&self.priced([(wish, nano)]), self.product(product)?.product.name)?;
            let own = all.into_iter().find(|it| it.name == table);
            own.ok_or_else(|| {
                Error::policy(Code::P03, format!("{} has no cells in this geography", wish.table))
            })
        };
        let (most, mut needs) = (self.caps.rho.nano().max(LEAST), Vec::new());
        for wish in &wishes {
            let dearest = line(wish, most)?;
            if wish.share.is_some() && dearest.forecast.is_none() {
                return Err(Error::policy(Code::P06, format!("there is no public data from which to estimate how much of {} will be published", wish.table))
                    .at(path.display())
                    .remedy("use `within`, or release the product once; for residents, set `people` in policy.toml"));
            }
            let need = wish
                .is_met_by(&dearest)
                .then(|| least(LEAST, most, |it| Ok(wish.is_met_by(&line(wish, it)?))));
            needs.push(need.transpose()?);
        }
        let share = |level: u64| {
            let own = wishes.iter().zip(&needs).map(move |(wish, need)| {
                let need = need.unwrap_or(most);
                let root = (u128::from(wish.weight.get()) * u128::from(need)).isqrt();
                let nano = u64::try_from((root * u128::from(level)) >> 16).unwrap_or(u64::MAX);
                (wish, nano.clamp(LEAST, need))
            });
            own.collect::<Vec<_>>()
        };
        let is_over = |level: u64| {
            let policy = self.priced(share(level));
            Ok(policy.month_over_caps().is_some() || policy.year_over_caps().is_some())
        };
        let level = least(0, 1 << 40, is_over)?.checked_sub(1).ok_or_else(|| {
            Error::policy(Code::P02, "the tables without a target leave no budget for the others")
                .remedy("add targets for more tables, so that their rho can be lowered")
        })?;
        let fitted = share(level).into_iter().zip(&needs).map(|((wish, nano), need)| {
            let before = self.table(wish).map_or_default(|it| it.rho);
            let (needed, line) = (need.map(rho), line(wish, nano)?);
            Ok(Fitted { wish: wish.clone(), before, needed, rho: rho(nano), line })
        });
        fitted.collect()
    }

    /// Writes the fitted prices into the policy's files in `folder`.
    ///
    /// # Errors
    /// `P06` where a table has no price of its own; nothing is written then. A fault when a file cannot be written.
    pub fn write_prices(&self, folder: &Path, fitted: &[Fitted]) -> Result<()> {
        let mut files = Vec::new();
        for super::PolicyText { name, text } in &self.files {
            let head = text.parse::<toml::Table>().unwrap_or_default();
            let product = head.get("product").and_then(toml::Value::as_str);
            let own: Vec<&Fitted> =
                fitted.iter().filter(|it| Some(it.wish.names().0) == product).collect();
            if own.is_empty() {
                continue;
            }
            if head.contains_key("rho") {
                return Err(Error::policy(
                    Code::P06,
                    "the tables of this product share one rho by their weights",
                )
                .at(folder.join(name).display())
                .remedy("give each table its own rho first; nothing was written"));
            }
            let text = repriced(text, &|price| {
                let found = own
                    .iter()
                    .find(|it| price.key == "rho" && price.name == Some(it.wish.names().1));
                found.map(|it| it.rho)
            });
            files.push((folder.join(name), text));
        }
        files.iter().try_for_each(|(path, text)| super::choice::replace(path, text))
    }

    fn wishes(&self, path: &Path) -> Result<Vec<AccuracyTarget>> {
        const ALLOWED: &str = "[[want]] once for each table, with table = \"product.table\", within = people or share = 0.01 to 1, and a weight";
        let text = fs::read_to_string(path).map_err(|cause| io_error("read", path, &cause))?;
        let wishes = file::parse::<Wishes>(path, &text);
        let wishes = wishes.map_err(|it| it.allowed(ALLOWED).remedy("correct the line"))?.want;
        for (at, wish) in wishes.iter().enumerate() {
            let place = format!("{}: want {}", path.display(), at + 1);
            if self.table(wish).is_none() {
                let names = self.products.iter().flat_map(|of| {
                    let tables = of.families.iter().flat_map(|it| &it.marginals);
                    tables.map(|it| format!("{}.{}", of.product.name, it.name))
                });
                let names: Vec<String> = names.collect();
                return Err(Error::policy(
                    Code::P03,
                    format!("the policy has no table `{}`", wish.table),
                )
                .at(place)
                .allowed(choices(&wish.table, names.iter().map(String::as_str))));
            }
            if self.product(wish.names().0)?.is_allocated() {
                let what = format!("{} has no price to fit: the program allocates it", wish.table);
                return Err(Error::policy(Code::P06, what).at(place).remedy(
                    "use `quorate policy add PRODUCT --importance N`, or `shown_from` in the product's file",
                ));
            }
            let what = match wish.share {
                _ if wishes[..at].iter().any(|it| it.table == wish.table) => "has two targets",
                None if wish.within.is_none() => "has neither `within` nor `share`",
                Some(share) if !(0.01..=1.0).contains(&share) => "has a share that is out of range",
                _ => continue,
            };
            return Err(Error::policy(Code::P06, format!("{} {what}", wish.table))
                .at(place)
                .allowed(ALLOWED));
        }
        Ok(wishes)
    }

    fn table(&self, wish: &AccuracyTarget) -> Option<&Marginal> {
        let (product, table) = wish.names();
        let families = self.product(product).ok()?.families.iter();
        families.flat_map(|it| &it.marginals).find(|it| it.name == table)
    }

    /// The policy with these prices of tables, in billionths.
    fn priced<'wish>(
        &self,
        prices: impl IntoIterator<Item = (&'wish AccuracyTarget, u64)>,
    ) -> Self {
        let mut policy = self.clone();
        for (wish, nano) in prices {
            let (product, table) = wish.names();
            let own = policy.products.iter_mut().filter(|it| it.product.name == product);
            let tables = own.flat_map(|it| &mut it.families).flat_map(|it| &mut it.marginals);
            tables.filter(|it| it.name == table).for_each(|it| it.rho = rho(nano));
        }
        policy
    }
}

fn rho(nano: u64) -> Rho {
    Rho::from_nano(nano).unwrap_or(Rho::MAX)
}

/// The smallest value of `low..=high` from which `holds` is true, or `high`.
fn least(mut low: u64, mut high: u64, holds: impl Fn(u64) -> Result<bool>) -> Result<u64> {
    while low < high {
        let middle = u64::midpoint(low, high);
        if holds(middle)? { high = middle } else { low = middle + 1 }
    }
    Ok(high)
}
