//! The calendar: in which months a product is measured, and what a year of the policy costs.
//!
//! Source: privacy model §8 (calendar).

use std::collections::BTreeMap;

use privacy::Budget;
use publication::Period;
use serde::Deserialize;

use super::{Policy, PolicyText, ProductPolicy};

/// The months of a year, January first.
pub const MONTHS: [u8; 12] = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12];

/// How often something recurs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Every {
    /// Each month.
    #[default]
    Month,
    /// Every three months.
    Quarter,
    /// Every six months.
    HalfYear,
    /// Every twelve months.
    Year,
}

/// When something recurs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Schedule {
    /// How often.
    pub every: Every,
    /// One of its months, 1 to 12.
    pub starts: u8,
}

impl Every {
    /// Whether two periods lie in the same span, counted from January.
    #[must_use]
    pub fn joins(self, one: Period, other: Period) -> bool {
        let schedule = Schedule { every: self, starts: 1 };
        schedule.since(one) == schedule.since(other)
    }

    /// The word of the policy.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Month => "month",
            Self::Quarter => "quarter",
            Self::HalfYear => "half-year",
            Self::Year => "year",
        }
    }

    const fn months(self) -> u8 {
        match self {
            Self::Month => 1,
            Self::Quarter => 3,
            Self::HalfYear => 6,
            Self::Year => 12,
        }
    }
}

impl Schedule {
    /// Whether it falls on a month of the year, 1 to 12.
    #[must_use]
    pub const fn is_due(self, month: u8) -> bool {
        self.overdue(month) == 0
    }

    /// The last period up to `period` on which it fell.
    #[must_use]
    pub fn since(self, period: Period) -> Period {
        (0..self.overdue(period.month())).fold(period, |it, _| it.before().unwrap_or(it))
    }

    const fn overdue(self, month: u8) -> u8 {
        (12 + month - self.starts) % self.every.months()
    }
}

/// The schedule of each product of a policy, by its name.
pub type Calendar = BTreeMap<String, Schedule>;

/// The calendar of a policy that was kept. Nothing else is read of it, so that it need not be valid today.
#[must_use]
pub fn calendar_of(files: &[PolicyText]) -> Option<Calendar> {
    #[derive(Deserialize)]
    struct Listed {
        #[serde(default)]
        products: BTreeMap<String, String>,
    }
    #[derive(Deserialize)]
    struct Timed {
        #[serde(default)]
        every: Every,
        starts: Option<u8>,
    }
    // The files of products follow policy.toml, in the order of their names.
    let (main, own) = files.split_first()?;
    let listed: Listed = toml::from_str(&main.text).ok()?;
    let each = listed.products.into_keys().zip(own).map(|(name, file)| {
        let Timed { every, starts } = toml::from_str(&file.text).ok()?;
        let starts = Some(starts.unwrap_or(1)).filter(|it| MONTHS.contains(it))?;
        Some((name, Schedule { every, starts }))
    });
    each.collect()
}

impl Policy {
    /// The products that the calendar has in a month of the year, 1 to 12.
    pub fn due(&self, month: u8) -> impl Iterator<Item = &ProductPolicy> {
        self.products.iter().filter(move |it| it.schedule.is_due(month))
    }

    /// The products that such a month pays for, each once for every release that reads the month.
    pub fn paid_by(&self, month: u8) -> impl Iterator<Item = &ProductPolicy> {
        self.products.iter().flat_map(move |own| {
            let later =
                (0..=own.product.view.earlier_months()).map(move |it| (month - 1 + it) % 12 + 1);
            later.filter(|it| own.schedule.is_due(*it)).map(move |_| own)
        })
    }

    /// What these products cost each person, without the reserve.
    #[must_use]
    pub fn cost_of(&self, month: u8) -> Budget {
        let costs = self.paid_by(month).map(|it| it.cost().unwrap_or(Budget::MAX));
        costs.fold(Budget::ZERO, Budget::saturating_add)
    }

    /// What twelve consecutive months cost each person, if every reserve is spent.
    #[must_use]
    pub fn cost_of_year(&self) -> Budget {
        let months = MONTHS.map(|it| self.cost_of(it).saturating_add(self.reserve));
        months.into_iter().fold(Budget::ZERO, Budget::saturating_add)
    }

    /// The first month, 1 to 12, whose products and reserve exceed the caps.
    #[must_use]
    pub fn month_over_caps(&self) -> Option<u8> {
        let is_over = |it: &u8| {
            self.caps.checked_sub(self.cost_of(*it).saturating_add(self.reserve)).is_none()
        };
        MONTHS.into_iter().find(is_over)
    }

    /// The caps of a year, if the calendar exceeds them.
    #[must_use]
    pub fn year_over_caps(&self) -> Option<Budget> {
        self.caps_year.filter(|it| it.checked_sub(self.cost_of_year()).is_none())
    }
}

/// The English name of a month, 1 to 12.
#[must_use]
pub fn month_name(month: u8) -> String {
    let day = i8::try_from(month).ok().and_then(|it| jiff::civil::Date::new(2000, it, 1).ok());
    day.map_or_else(|| month.to_string(), |it| it.strftime("%B").to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// P[X ≤ x] of a standard normal, by Simpson's rule from 0.
    fn normal(x: f64) -> f64 {
        let density = |step: i32| (-(x * f64::from(step) / 1_000.0).powi(2) / 2.0).exp();
        let weight =
            |step: i32| if step % 1_000 == 0 { 1.0 } else { f64::from(2 + 2 * (step % 2)) };
        let sum: f64 = (0..=1_000).map(|step| weight(step) * density(step)).sum();
        0.5 + sum * x / 3_000.0 / std::f64::consts::TAU.sqrt()
    }

    #[test]
    fn the_promise_states_what_the_default_budget_loses_in_up_to_ten_years() {
        let folder = tempfile::tempdir().unwrap();
        crate::product::write_templates(folder.path()).unwrap();
        let policy = Policy::read_folder(folder.path(), reference::Geography::built_in()).unwrap();
        let promise = include_str!("../../../../docs/promise.md");
        for (time, months) in [("1 month", 1), ("1 year", 12), ("5 years", 60), ("10 years", 120)] {
            let budget = crate::policy::times(policy.caps, months).unwrap();
            let delta = crate::policy::at(budget);
            let epsilon = privacy::conversion::epsilon(budget, delta).unwrap();
            let epsilon = (epsilon * 100.0).ceil() / 100.0;
            // Gaussian noise of this ρ puts the two worlds √(2ρ) apart, and 1 % of either lies beyond 2.3263.
            let rho: f64 = budget.rho.to_string().parse().unwrap();
            let found = 100.0 * normal((2.0 * rho).sqrt() - 2.326_348);
            let row = format!("| {time} | {rho} | {epsilon:.2} | {delta:.2e} | {found:.0} % |");
            assert!(promise.contains(&row), "{row}");
        }
    }

    #[test]
    fn a_schedule_falls_on_its_months_across_the_turn_of_the_year() {
        let due = |every, starts| -> Vec<u8> {
            MONTHS.into_iter().filter(|it| Schedule { every, starts }.is_due(*it)).collect()
        };
        assert_eq!(due(Every::Quarter, 1), [1, 4, 7, 10]);
        assert_eq!(due(Every::Quarter, 12), [3, 6, 9, 12]);
        assert_eq!(due(Every::HalfYear, 8), [2, 8]);
        assert_eq!(due(Every::Year, 5), [5]);
        assert_eq!(due(Every::Month, 7), MONTHS);
        let since =
            Schedule { every: Every::HalfYear, starts: 8 }.since("2027-01".parse().unwrap());
        assert_eq!(since.to_string(), "2026-08");
    }
}
