//! What an agreement would show of today's releases, so that nobody approves one that shows nothing.
//!
//! It reads the same tables through the same filters as the partner's pages and statements would.

use std::fmt;
use std::sync::Arc;

use access::{Agreement, Use};
use engine::run::{Partner, Places, Run};
use engine::visibility::has_months_of;
use planning::product;
use serde::Serialize;

use super::{Current, Released};
use crate::error::Result;

/// What an agreement would show today.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Outlook {
    /// Whether the partner would find no published number.
    pub shows_nothing: bool,
    /// Whether the agreement, or what it rests on, has expired.
    pub has_expired: bool,
    /// Whether the partner can pay for questions.
    pub asks: bool,
    /// Each of its products.
    pub products: Vec<(String, Prospect)>,
}

/// What an agreement would show of one product.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Prospect {
    /// Some numbers.
    Shown,
    /// Nothing, because the product is neither published nor in the policy.
    NotPlanned,
    /// Nothing yet, because it has no release.
    NotPublished,
    /// Nothing, because its releases are of other months.
    OtherMonths,
    /// Nothing, because its releases hide every number.
    AllHidden,
    /// Nothing, because no published row lies in the agreement's places.
    OtherPlaces,
    /// Nothing, because an authority may read none of these rows.
    TooFine,
    /// Nothing, because two officers have not approved its releases for authorities.
    NotApproved,
}

impl Prospect {
    const fn words(self) -> &'static str {
        match self {
            Self::Shown => "has numbers for the partner",
            Self::NotPlanned => "not in the policy, and never published",
            Self::NotPublished => "not published yet",
            Self::OtherMonths => "published only for months outside `periods`",
            Self::AllHidden => "every number of its releases is hidden",
            Self::OtherPlaces => "no published row lies wholly inside `areas`",
            Self::TooFine => "its tables are finer than a public authority may read",
            Self::NotApproved => {
                "an authority reads a release once two officers have approved it (`quorate release approve`)"
            }
        }
    }
}

impl fmt::Display for Outlook {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let shown = self.products.iter().filter(|it| it.1 == Prospect::Shown).count();
        match (self.has_expired, self.shows_nothing, self.asks) {
            (true, ..) => return write!(out, "this agreement would show NOTHING: it has expired"),
            (_, true, false) => write!(out, "this agreement would show NOTHING today")?,
            (_, true, true) => {
                write!(
                    out,
                    "this agreement would show NO published number today; it allows questions"
                )?;
            }
            _ => write!(
                out,
                "this agreement shows numbers of {shown} of its {} products",
                self.products.len()
            )?,
        }
        let mut empty = self.products.iter().filter(|it| it.1 != Prospect::Shown);
        empty.try_for_each(|(name, why)| write!(out, "\n  {name}: {}", why.words()))
    }
}

/// What an agreement would show if it held today.
///
/// # Errors
/// `A06` for an unknown place, `P…` for an unknown product; a fault when a release differs from what was published.
pub fn outlook(run: &Run<'_>, agreement: &Agreement) -> Result<Outlook> {
    let partner = Partner::under(run.policy, agreement)?;
    let (all, own) =
        (Released::of_run(run, &Partner::operator())?, Released::of_run(run, &partner)?);
    let prospect = |name: &String| {
        let product = product::named(name)?.name;
        let Some(mut all) = all.current(product, false)? else {
            let is_planned = run.policy.product(product).is_ok();
            return Ok(if is_planned { Prospect::NotPublished } else { Prospect::NotPlanned });
        };
        if own.current(product, false)?.map(|it| has_numbers(&it)).transpose()? == Some(true) {
            return Ok(Prospect::Shown);
        }
        all.manifests.retain(|it| {
            it.period.parse().is_ok_and(|month| has_months_of(&partner, product, month))
        });
        let within = |places: Option<Places>, coarse: bool| {
            let (mut limited, places) = (all.clone(), places.map(Arc::new));
            for part in &mut limited.parts {
                part.sight.places.clone_from(&places);
                part.sight.limit =
                    coarse.then(|| own.tables.limit(&own.geography, &part.files.manifest.coverage));
            }
            has_numbers(&limited)
        };
        Ok(if all.manifests.is_empty() {
            Prospect::OtherMonths
        } else if !within(None, false)? {
            Prospect::AllHidden
        } else if !within(partner.places.clone(), false)? {
            Prospect::OtherPlaces
        } else if !within(partner.places.clone(), true)? {
            Prospect::TooFine
        } else {
            Prospect::NotApproved
        })
    };
    let products = agreement.products.iter().map(|it| Ok((it.clone(), prospect(it)?)));
    let products: Vec<_> = products.collect::<Result<_>>()?;
    let today = run.instance.zone().to_datetime(run.clock.now()).date();
    let has_expired = agreement.check(&Use::default(), today).is_err();
    Ok(Outlook {
        shows_nothing: has_expired || products.iter().all(|it| it.1 != Prospect::Shown),
        has_expired,
        asks: agreement.questions && agreement.share.billionths() > 0,
        products,
    })
}

fn has_numbers(product: &Current) -> Result<bool> {
    for release in product.manifests.iter().rev() {
        for table in product.tables(&release.period)? {
            if table.has("people")? {
                return Ok(true);
            }
        }
    }
    Ok(false)
}
