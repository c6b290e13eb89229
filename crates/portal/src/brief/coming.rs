//! When a reader's next figures come. It follows from the policy's calendar and the reader's releases.

use engine::run::OWN_PRODUCT;
use estimator::Published;
use jiff::ToSpan;
use publication::Period;
use reference::OwnZone;
use serde::Serialize;

use super::context::PageContext;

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
    pub fn of(context: &PageContext<'_>, product: &str) -> Option<Self> {
        let listed = context.page_request.portal.service.run().policy.product(product).ok()?;
        let coming =
            Self::after_newest(context, product, |month| listed.schedule.is_due(month.month()))?;
        Some(Self { is_daily: listed.product.is_series(), ..coming })
    }

    /// The first figures of a new zone. A private one is measured every month.
    pub fn of_zone(context: &PageContext<'_>, zone: &OwnZone) -> Option<Self> {
        if zone.partner.is_some() {
            Self::after_newest(context, OWN_PRODUCT, |_| true)
        } else {
            Self::of(context, OWN_PRODUCT)
        }
    }

    fn after_newest(
        context: &PageContext<'_>,
        product: &str,
        is_measured: impl Fn(&Period) -> bool,
    ) -> Option<Self> {
        let released = context
            .source
            .readable
            .releases(product)
            .into_iter()
            .filter_map(|release| release.period.parse::<Period>().ok());
        let today = context.page_request.today();
        let newest = released.max().or_else(|| Period::of(today).before().ok())?;
        let month = newest
            .first_day()
            .series(1.month())
            .skip(1)
            .take(12)
            .map(Period::of)
            .find(is_measured)?;
        let nightly = &context.page_request.portal.service.run().instance.config.run;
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
