//! A sub-buyer's places lie within its seller's, sector by sector, whatever levels name them.
//!
//! Proof: ../../../access/src/agreement/clients.md.

use access::Agreement;
use error::{Code, Error, Result};
use reference::Geography;

/// Refuses an agreement with a place that reaches beyond its seller's places, or whose seller has such a place.
pub(super) fn check_places(geography: &Geography, own: &Agreement) -> Result<()> {
    for (buyer, seller) in own.with_chain().zip(&own.chain) {
        let sold: Vec<_> = seller.areas.iter().filter_map(|code| geography.find(code)).collect();
        let is_sold = |sector: usize| {
            sold.iter().any(|&(level, number)| geography.number(sector, level) == Some(number))
        };
        let is_inside = |code: &String| {
            seller.areas.is_empty()
                || seller.areas.contains(code)
                || geography.find(code).is_some_and(|(level, number)| {
                    geography.within(level, number).all(|(sector, _)| is_sold(sector))
                })
        };
        if let Some(code) = buyer.areas.iter().find(|code| !is_inside(code)) {
            let what =
                format!("{code} does not lie wholly within the places of {}", seller.partner);
            return Err(Error::policy(Code::A07, what)
                .remedy(format!("narrow the places of {}", buyer.partner)));
        }
    }
    Ok(())
}
