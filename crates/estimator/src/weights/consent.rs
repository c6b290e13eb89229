//! Lets the customers who consented to web statistics stand for those who did not.
//!
//! If 60 % of an age band consented, each counted person of that band stands for 1 / 0.6 customers. The shares are those
//! that the release of residents published.

use publication::{Manifest, QualityRecord, Share};

use super::Weight;

/// An age band's own share is used if its interval is within a tenth of it; else noise would outweigh the gain.
const NOISE_MAX: f64 = 0.1;

/// The published shares of customers who consented.
pub(super) struct Consent(Vec<QualityRecord>);

impl Consent {
    pub fn of(residents: &Manifest) -> Self {
        let of_consent = QualityRecord::rows_of_consent(None);
        Self(
            residents
                .quality
                .iter()
                .filter(|record| record.rows.starts_with(&of_consent))
                .cloned()
                .collect(),
        )
    }

    /// The weight of a cell that counts only people who consented. Without a published share, it stays as it is.
    pub fn raise(&self, weight: Weight, age_band: Option<&str>) -> Weight {
        let own = self.share(age_band).filter(|share| noise(*share) <= NOISE_MAX);
        own.or_else(|| self.share(None)).map_or(weight, |share| Weight {
            value: weight.value / share.value,
            customers: weight.customers * share.value,
            noise: weight.noise.hypot(noise(share)),
            // The more people are missing, the more it matters that they may use other sites.
            spread: weight.spread.hypot(1.0 - share.value),
            ..weight
        })
    }

    fn share(&self, age_band: Option<&str>) -> Option<Share> {
        let rows = QualityRecord::rows_of_consent(age_band);
        self.0.iter().find(|record| record.rows == rows)?.coverage.filter(|share| share.value > 0.0)
    }
}

/// Half of a share's interval, as a part of the share.
fn noise(share: Share) -> f64 {
    (share.hi - share.lo) / 2.0 / share.value
}
