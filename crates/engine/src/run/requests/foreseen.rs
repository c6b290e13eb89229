//! What the next releases would be refused for, as far as settings, policy, lists and loaded columns tell today.
//!
//! It makes the checks that a release makes, and changes nothing. Days that may still come are no refusal.

use error::Code;
use ledger::History;
use publication::{Period, View};

use crate::run::owed::{charges_in_span, kept_until};
use crate::run::preparation::grounded;
use crate::run::{Run, Series, check_series};
use error::{Error, Kind, Result};
use planning::policy::ProductPolicy;
use vault::Vault;

impl Run<'_> {
    /// The first refusal that awaits each product of the policy, and those of evidence and exclusions.
    ///
    /// # Errors
    /// A fault when the vault, the ledger or a release cannot be read.
    pub fn refusals(&self) -> Result<Vec<Error>> {
        let (history, (_reading, vault)) = (self.history()?, self.vault()?);
        let each = self.policy.products.iter().map(|own| {
            if let Some(period) = vault.periods()?.pop()
                && crate::run::absence(
                    (self.instance, self.policy, &history),
                    own.product.name,
                    period,
                )?
                .is_some()
            {
                return Ok(());
            }
            self.check_next(&history, &vault, own)
                .and_then(|()| self.check_loaded(&history, &vault, own))
        });
        let all =
            each.chain([self.check_evidence(), vault.check_exclusions()]).filter_map(Result::err);
        all.map(|it| if it.kind() == Kind::Fault { Err(it) } else { Ok(it) }).collect()
    }

    /// Checks the next month in which a product is due.
    fn check_next(&self, history: &History, vault: &Vault, own: &ProductPolicy) -> Result<()> {
        let (settings, product, view) =
            (&self.instance.config.run, own.product.name, own.product.view);
        let newest = vault.periods()?.pop().unwrap_or_else(|| Period::of(self.today()));
        let mut period = settings.release_from.map_or(newest, |it| it.max(newest));
        while !own.schedule.is_due(period.month())
            || !charges_in_span(history, own, period).is_empty()
        {
            period = Period::of(period.days_after(1)?);
        }
        let settings_file = self.instance.root.join("quorate.toml");
        let wrong = |what: String| Error::input(Code::I53, what).at(settings_file.display());
        if view.is_of_stays() && self.instance.config.retention.stays == 0 {
            if own.is_allocated() {
                return Ok(());
            }
            return Err(wrong(format!("{product} needs stays, and none are kept"))
                .remedy("set `stays` under [retention], or remove the product from the policy"));
        }
        let (due, until) =
            (settings.release_day(period)?, kept_until(self.instance, view, period)?);
        if settings.releases(period) && !own.product.is_series() && until < due {
            return Err(wrong(format!(
                "{product} of {period} is due on {due}, and its data are kept only until {until}"
            ))
            .remedy(
                "lower `release_after_days` under [run], or raise the days under [retention]",
            ));
        }
        let record = vault.record(period);
        let days = period
            .days()
            .filter(|it| !settings.skips(*it) || record.has_day(&it.to_string()))
            .count();
        let least = own.days.map_or(0, usize::from).min(period.days().count());
        if view != View::Subscriber && !own.product.is_series() && days < least {
            return Err(wrong(format!(
                "{product} needs {least} days, and `skip_days` leaves {days} of {period}"
            ))
            .remedy("skip fewer days, or lower `days_at_least` in the product's policy file"));
        }
        // The first web records may bring the operator's own list of sites.
        if !own.lists.is_empty() && vault.manifest().sites.is_none() {
            return Ok(());
        }
        let plan = match self.policy.checked_outline(product, period) {
            // It is left out until its zones or sites are there.
            Err(_) if own.is_allocated() => return Ok(()),
            plan => plan?,
        };
        check_series(self.instance, history, &plan)
    }

    /// Checks a product against the columns of the newest month, and a series against the plan that it was charged for.
    fn check_loaded(&self, history: &History, vault: &Vault, own: &ProductPolicy) -> Result<()> {
        let Some(period) = vault.periods()?.pop() else { return Ok(()) };
        let (snapshot, view) = (vault.snapshot(period)?, own.product.view);
        let has_data = match view {
            View::Subscriber => snapshot.persons > 0,
            View::Activity => !snapshot.presence.is_empty(),
            view => !snapshot.days(view).is_empty(),
        };
        // The months that a release looks back on are counted when it is due.
        if !has_data || view.earlier_months() > 0 && !own.schedule.is_due(period.month()) {
            return Ok(());
        }
        let product = own.product.name;
        let series = Series::of(history, product, period);
        if series.is_some_and(|it| it.is_open && !it.undrawn(period.days()).is_empty()) {
            return self.planned(history, &snapshot, (product, false)).map(drop);
        }
        let plan = self.policy.plan(product, &snapshot, None)?;
        plan.check()?;
        grounded::check(
            self.instance,
            &ProductPolicy { days: None, ..own.clone() },
            (&plan, &snapshot),
        )
    }
}
