//! What an agreement records about its recipient: who it is, what it could identify people with, and to whom it may pass
//! what it receives.
//!
//! Whether numbers are personal data depends on the means that their recipient reasonably has (C-413/23 P, EDPS v SRB),
//! so each agreement states them. A sub-buyer has its own agreement under that of its seller, and never more than the
//! seller has. Proof: clients.md. Source: governance §2.

use error::Code;
use jiff::civil::Date;
use serde::{Deserialize, Deserializer, Serialize, de};

use super::Agreement;
use crate::error::{AccessError, Result};
use crate::name::Name;

/// What is recorded about a recipient; `quorate check law` reports what is absent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Terms {
    /// The kind of organisation.
    pub kind: Option<Organisation>,
    /// The address to which notices go.
    pub contact: Option<String>,
    /// The means of identifying people that it reasonably has.
    pub identification: Option<String>,
    /// The licence under which it receives numbers.
    pub licence: Option<Licence>,
    /// The sub-buyers to whom it may pass them.
    pub resale: Vec<Name>,
    /// The seller whose sub-buyer it is.
    pub under: Option<Name>,
    /// The accreditation or ethics approval of its research.
    pub accreditation: Option<Accreditation>,
    /// The day on which it finished its evaluation of the synthetic twin.
    pub twin_evaluated: Option<Date>,
}

/// A kind of organisation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Organisation {
    /// A university or research institute.
    Research,
    /// A business.
    Commercial,
    /// A charity or another body that makes no profit.
    NonProfit,
    /// A public body that plans services, such as a transport authority.
    Government,
}

/// A licence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Licence {
    /// Its name.
    pub name: String,
    /// Where it can be read.
    pub url: String,
}

/// An accreditation of a research project.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Accreditation {
    /// Its reference.
    pub id: String,
    /// The title under which the transparency page lists the project, with its reference; it is not listed without one.
    pub project: Option<String>,
    /// The last day on which it holds.
    #[serde(deserialize_with = "date")]
    pub expires: Date,
}

impl Agreement {
    /// The class of its partner, as the ledger and the transparency report name it.
    #[must_use]
    pub const fn class(&self) -> &'static str {
        match (self.authority, self.terms.kind) {
            (true, _) => "public authority",
            (_, Some(Organisation::Research)) => "research",
            (_, Some(Organisation::Commercial)) => "commercial",
            (_, Some(Organisation::NonProfit)) => "non-profit",
            (_, Some(Organisation::Government)) => "government",
            (_, None) => "not stated",
        }
    }

    /// Refuses the agreement of a sub-buyer that its seller may not resell to, or that has more than the seller.
    ///
    /// # Errors
    /// `A06`, naming the first key that gives more.
    pub(super) fn check_within(&self, seller: &Self) -> Result<()> {
        let (own, theirs) = (&self.partner, &seller.partner);
        let is_client = self.client_title().is_some();
        if is_client && !seller.adds_clients() {
            return Err(AccessError::input(Code::A06, format!("{theirs} may not add clients"))
                .remedy(format!("write `adds_clients = true` in the agreement of {theirs}")));
        }
        if !is_client && !seller.terms.resale.contains(own) {
            return Err(AccessError::input(Code::A06, format!("{theirs} may not resell to {own}"))
                .remedy(format!("add \"{own}\" to `resale` in the agreement of {theirs}")));
        }
        let within = |own: &[String], theirs: &[String]| own.iter().all(|it| theirs.contains(it));
        // An empty list of areas means all of them. A client may name a town in its seller's region: the gate, which
        // knows the geography, compares their sectors.
        let is_local = !self.areas.is_empty() && (is_client || within(&self.areas, &seller.areas));
        let keys = [
            ("purposes", within(&self.purposes, &seller.purposes)),
            ("products", within(&self.products, &seller.products)),
            ("areas", seller.areas.is_empty() || is_local),
            ("periods", self.periods.is_within(&seller.periods)),
            ("expires", self.expires <= seller.expires),
            ("authority", self.authority || !seller.authority),
            // Its share of the reserve would come on top of the seller's.
            ("questions", !self.questions),
            // A share would pay for releases of its own zones, which its seller does not see.
            ("share", !is_client || self.share.billionths() == 0),
            ("resale", !is_client || self.terms.resale.is_empty()),
        ];
        let Some((key, _)) = keys.into_iter().find(|it| !it.1) else { return Ok(()) };
        Err(AccessError::input(
            Code::A06,
            format!("`{key}` gives {own} more than {theirs} may pass on"),
        )
        .allowed(format!("what the agreement of {theirs} names, or less, and no questions"))
        .remedy(format!("narrow the agreement of {own}")))
    }
}

/// A day, as TOML writes one: without quotes, and without a time.
pub(super) fn date<'de, D: Deserializer<'de>>(from: D) -> Result<Date, D::Error> {
    let written = toml::value::Datetime::deserialize(from)?;
    if written.time.is_some() {
        return Err(de::Error::custom("expected a day without a time, e.g. 2027-12-31"));
    }
    written.to_string().parse().map_err(de::Error::custom)
}
