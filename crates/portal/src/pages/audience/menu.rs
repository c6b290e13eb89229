//! Which of a question's prices are worth offering, and which one is suggested.

use query::Price;

/// A price is suggested only if what is left of the budget pays it so many times.
const TIMES_LEFT: u64 = 4;

/// More accuracy is not suggested once this share of the groups is expected to be published.
const SHOWN_ENOUGH: f64 = 0.9;

/// A sum's noise is scaled to the heaviest users, so it needs about twenty times the people that a count does.
const SUM_FACTOR: u32 = 20;

pub struct Menu<'quote> {
    /// The most accurate first.
    pub prices: Vec<&'quote Price>,
    /// `None` if no price is expected to publish anything.
    pub suggested: Option<&'quote Price>,
}

impl<'quote> Menu<'quote> {
    /// The affordable prices that improve on any stored answer, for a question with so many groups.
    pub fn of(quoted: &'quote [Price], groups: Option<u32>) -> Self {
        let affordable =
            quoted.iter().take_while(|it| it.rho.is_some()).filter(|it| it.times != Some(0));
        let shows_any = |it: &&Price| {
            it.shown.zip(groups).is_none_or(|(share, all)| share * f64::from(all) >= 0.5)
        };
        let mut prices: Vec<&Price> = affordable.clone().filter(shows_any).collect();
        let mut modest = prices.iter().filter(|it| it.times >= Some(TIMES_LEFT));
        let enough = modest.clone().rfind(|it| it.shown >= Some(SHOWN_ENOUGH));
        let suggested = enough.or(modest.next()).or(prices.last()).copied();
        if prices.is_empty() {
            // A forecast can be wrong, so the best price can still be chosen.
            prices.extend(affordable.take(1));
        }
        Self { prices, suggested }
    }
}

/// The same prices with the forecast for minutes and visits: that for people at a twentieth of the accuracy.
pub fn for_sums(quoted: &[Price]) -> Vec<Price> {
    let is_large = quoted
        .iter()
        .rfind(|it| it.within.is_some())
        .is_some_and(|it| it.shown.is_none_or(|own| own >= SHOWN_ENOUGH));
    let for_sum = |price: &Price| {
        let coarser =
            quoted.iter().find(|it| it.within >= price.within.map(|own| SUM_FACTOR * own));
        let threshold = price.threshold.map(|it| it * u64::from(SUM_FACTOR));
        // The cheapest prices have no such forecast, and are of use only for very large groups.
        let is_kept = coarser.is_some() || is_large || price.rho.is_none();
        is_kept.then(|| Price {
            threshold,
            shown: coarser.and_then(|it| it.shown),
            ..price.clone()
        })
    };
    quoted.iter().filter_map(for_sum).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nobody_is_led_to_pay_for_an_empty_or_a_needlessly_exact_answer() {
        let quote = |shown: [f64; 5]| {
            let price = |((within, times), shown)| Price {
                within: Some(within),
                threshold: None,
                shown: Some(shown),
                rho: Some("1".to_owned()),
                times: Some(times),
            };
            [(50, 0), (100, 1), (200, 4), (500, 30), (2_000, 480)]
                .into_iter()
                .zip(shown)
                .map(price)
                .collect::<Vec<_>>()
        };
        for (quoted, offered, suggested) in [
            (quote([1.0, 0.8, 0.4, 0.1, 0.0]), 3, Some(200)),
            (quote([1.0, 1.0, 1.0, 0.95, 0.5]), 4, Some(500)),
            (quote([0.5, 0.1, 0.0, 0.0, 0.0]), 1, Some(100)),
            (for_sums(&quote([1.0, 0.8, 0.4, 0.1, 0.0])), 1, None),
        ] {
            let menu = Menu::of(&quoted, Some(50));
            assert_eq!(
                (menu.prices.len(), menu.suggested.and_then(|it| it.within)),
                (offered, suggested)
            );
        }
    }
}
