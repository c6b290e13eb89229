//! The same tables for another price, such as a partner's share of the reserve.

use privacy::{Budget, Delta, Rho};

use super::PrivatePlan;
use error::{Code, Error, Result};

impl PrivatePlan {
    /// The plan with every price in the same proportion, so that together they are `budget`, rounded down.
    ///
    /// # Errors
    /// As [`Self::cost`].
    pub fn priced_at(self, budget: Budget) -> Result<Self> {
        // A price is a billionth at least. Where a small share raises some to that, the others pay for it.
        let mut target = budget;
        loop {
            let plan = self.clone().scaled_to(target)?;
            let excess = plan.cost()?.rho.checked_sub(budget.rho).unwrap_or_default();
            match target.rho.checked_sub(excess) {
                _ if excess.nano() == 0 => return Ok(plan),
                Some(rho) => target.rho = rho,
                None => {
                    let error = Error::policy(
                        Code::P05,
                        format!("rho {} is too little for {}", budget.rho, self.subject),
                    );
                    return Err(
                        error.remedy("give the partner a larger share; nothing was charged")
                    );
                }
            }
        }
    }

    fn scaled_to(mut self, budget: Budget) -> Result<Self> {
        let before = self.cost()?;
        let part = |own: u64, now: u64, before: u64| {
            let scaled = (u128::from(own) * u128::from(now)).checked_div(before.into());
            scaled.and_then(|it| u64::try_from(it).ok()).unwrap_or_default()
        };
        let rho = |it: &mut Rho| {
            *it = Rho::from_nano(
                part(it.nano(), budget.rho.nano(), before.rho.nano()).max(it.nano().min(1)),
            )
            .unwrap_or_default();
        };
        let delta = |it: &mut Delta| {
            *it = Delta::from_atto(part(it.atto(), budget.delta.atto(), before.delta.atto()))
                .unwrap_or_default();
        };
        for family in &mut self.families {
            for it in &mut family.marginals {
                rho(&mut it.rho);
                delta(&mut it.delta);
                it.sums.iter_mut().for_each(|it| rho(&mut it.rho));
                it.quantiles.iter_mut().for_each(|it| rho(&mut it.rho));
                for totals in it.weights.iter_mut().flat_map(|it| &mut it.coarse_totals) {
                    rho(&mut totals.rho);
                    delta(&mut totals.delta);
                }
            }
            for it in &mut family.remainders {
                rho(&mut it.rho);
                delta(&mut it.delta);
            }
            if let Some(it) = &mut family.quality {
                rho(&mut it.gate_rho);
                delta(&mut it.delta);
                let shares = [
                    &mut it.cells_rho,
                    &mut it.coverage_rho,
                    &mut it.frame_rho,
                    &mut it.visibility_rho,
                ];
                shares.into_iter().flatten().for_each(rho);
            }
        }
        Ok(self)
    }
}
