//! When a reader's next figures come. It follows from the policy's calendar and the reader's releases.

use engine::run::OWN_PRODUCT;
use estimator::Published;
use jiff::ToSpan;
use publication::Period;
use reference::OwnZone;
use serde::Serialize;

use super::shelf::Shelf;

#[derive(Serialize)]
pub struct Coming {
    month: String,
    /// The first day on which the nightly run can release the month.
    day: String,
    is_due: bool,
    /// Whether the product grows day by day.
    is_daily: bool,
}

impl Coming {
    /// None for a product that the policy no longer has.
    pub fn of(shelf: &Shelf<'_>, product: &str) -> Option<Self> {
        let listed = shelf.visit.portal.service.run().policy.product(product).ok()?;
        let coming =
            Self::after_newest(shelf, product, |month| listed.schedule.is_due(month.month()))?;
        Some(Self { is_daily: listed.product.is_series(), ..coming })
    }

    /// The first figures of a new zone. A private one is measured every month.
    pub fn of_zone(shelf: &Shelf<'_>, zone: &OwnZone) -> Option<Self> {
        if zone.partner.is_some() {
            Self::after_newest(shelf, OWN_PRODUCT, |_| true)
        } else {
            Self::of(shelf, OWN_PRODUCT)
        }
    }

    fn after_newest(
        shelf: &Shelf<'_>,
        product: &str,
        is_measured: impl Fn(&Period) -> bool,
    ) -> Option<Self> {
        let released = shelf
            .source
            .readable
            .releases(product)
            .into_iter()
            .filter_map(|release| release.period.parse::<Period>().ok());
        let today = shelf.visit.today();
        let newest = released.max().or_else(|| Period::of(today).before().ok())?;
        let month = newest
            .first_day()
            .series(1.month())
            .skip(1)
            .take(12)
            .map(Period::of)
            .find(is_measured)?;
        let nightly = &shelf.visit.portal.service.run().instance.config.run;
        let delivery = i64::from(nightly.delivery_days);
        let loaded = month.first_day().last_of_month().saturating_add((delivery + 1).days());
        let day = loaded.max(nightly.release_day(month).ok()?);
        Some(Self {
            month: month.to_string(),
            day: day.to_string(),
            is_due: day <= today,
            is_daily: false,
        })
    }
}
