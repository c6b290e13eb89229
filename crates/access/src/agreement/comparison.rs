//! Compares two versions of one partner's agreement.

use super::Agreement;
use super::file::parse;
use crate::name::Name;

impl Agreement {
    /// The agreement that a text states, without those of its sellers; `None` if it is invalid.
    #[doc(hidden)]
    #[must_use]
    pub fn from_text(partner: &str, text: &str) -> Option<Self> {
        parse(&Name::new(partner).ok()?, text).ok()
    }

    /// Whether `other` certainly allows all that this version does. Places are compared by their codes alone.
    #[doc(hidden)]
    #[must_use]
    pub fn gives_no_more_than(&self, other: &Self) -> bool {
        let last_day = |version: &Self| {
            let accredited = version.terms.accreditation.as_ref();
            accredited.map_or(version.expires, |until| until.expires.min(version.expires))
        };
        // No areas stand for all places.
        let has_fewer_places =
            other.areas.is_empty() || !self.areas.is_empty() && is_among(&self.areas, &other.areas);
        has_fewer_places
            && is_among(&self.purposes, &other.purposes)
            && is_among(&self.products, &other.products)
            && is_among(&self.terms.resale, &other.terms.resale)
            && self.periods.is_within(&other.periods)
            && self.asks_about().is_subset(&other.asks_about())
            && self.share <= other.share
            && last_day(self) <= last_day(other)
            && (other.adds_clients() || !self.adds_clients())
            // An authority reads fewer tables than others, but also event briefs.
            && self.authority == other.authority
            && self.terms.under == other.terms.under
            && self.terms.licence == other.terms.licence
    }
}

fn is_among<T: PartialEq>(some: &[T], all: &[T]) -> bool {
    some.iter().all(|one| all.contains(one))
}

#[cfg(test)]
mod tests {
    use super::*;

    const WIDE: &str = r#"
        purposes = ["a", "b"]
        products = ["residents", "presence"]
        questions = true
        areas = []
        periods = { from = "2026-10" }
        share = "0.25"
        expires = 2027-12-31
        resale = ["shop"]
        adds_clients = true
    "#;

    #[test]
    fn each_narrower_term_is_told_from_the_wider_one() {
        let wide = Agreement::from_text("uni", WIDE).unwrap();
        assert!(wide.gives_no_more_than(&wide));
        for (term, narrower) in [
            (r#""a", "#, ""),
            (r#""residents", "#, ""),
            ("questions = true", "questions = false"),
            ("questions = true", "questions = true\nask_about = ['location']"),
            ("areas = []", "areas = ['LU']"),
            ("2026-10", "2026-11"),
            (r#""2026-10""#, r#""2026-10", to = "2027-01""#),
            ("0.25", "0.2"),
            ("2027-12-31", "2027-12-30"),
            ("2027-12-31", "2027-12-31\naccreditation = { id = 'x', expires = 2027-01-01 }"),
            (r#""shop""#, ""),
            ("adds_clients = true", ""),
        ] {
            let narrow = Agreement::from_text("uni", &WIDE.replace(term, narrower)).unwrap();
            assert!(narrow.gives_no_more_than(&wide), "{term}");
            assert!(!wide.gives_no_more_than(&narrow), "{term}");
        }
    }
}
