//! Whom a table counts of each district's customers, beside those whom the residents count.
//!
//! A district has 12,000 adults, and 3,000 customers among the residents, of whom 600 are dormant. Another 400 have no
//! year of birth. A table of stays counts 2,800, who weigh 4.3 each; one by age counts 2,400, who weigh 5.

use std::collections::BTreeMap;

use publication::customers::{CustomerKind, PREFIX, Standing};
use publication::dimension::{Codes, Dimension};
use publication::{Manifest, Share};

use super::homes::{Homes, sectors_by_label};

/// Noise may leave a district without anybody. It keeps this share of its residents.
const LEAST_SHARE: f64 = 0.02;

/// The kinds of customer whom a table counts beside the ordinary ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Counted {
    pub dormant: bool,
    pub without_address: bool,
    pub without_age: bool,
}

impl Counted {
    /// 1 for a kind that it counts and the residents do not, −1 for the reverse, and else 0.
    fn beside_residents(self, kind: CustomerKind) -> f64 {
        let by_standing = match kind.standing {
            Standing::Dormant => self.dormant,
            Standing::AtNightHome => self.without_address,
            _ => true,
        };
        f64::from(by_standing && (kind.is_in_tables || self.without_age))
            - f64::from(kind.is_in_tables)
    }
}

/// The customers of one district.
struct District {
    sectors: Vec<usize>,
    residents: f64,
    kinds: Vec<OfKind>,
}

struct OfKind {
    kind: CustomerKind,
    people: f64,
    /// Half of their interval.
    noise: f64,
}

/// The published kinds of customer in each district.
#[derive(Default)]
pub(super) struct Kinds {
    districts: Vec<District>,
    /// The share of the customers with a home whom the tables of residents lack.
    pub without_age: f64,
}

impl Kinds {
    pub fn of(codes: &Codes, residents: &Manifest, homes: &Homes) -> Self {
        let records = residents.quality.iter().filter(|record| record.rows.starts_with(PREFIX));
        let shares: BTreeMap<&str, Share> =
            records.filter_map(|record| Some((record.rows.as_str(), record.coverage?))).collect();
        if shares.is_empty() {
            return Self::default();
        }
        let share =
            |kind: CustomerKind, code: Option<&str>| shares.get(kind.rows(code).as_str()).copied();
        let district = |(code, sectors): (_, Vec<usize>)| {
            (code, District { residents: homes.residents(&sectors), sectors, kinds: Vec::new() })
        };
        let mut districts: BTreeMap<&str, District> =
            sectors_by_label(codes, Dimension::District).into_iter().map(district).collect();
        let places = || districts.keys().copied().map(Some).chain([None]);
        let ageless = CustomerKind::ALL.into_iter().filter(|kind| !kind.is_in_tables);
        let without_age: f64 = ageless
            .flat_map(|kind| places().filter_map(move |code| share(kind, code)))
            .map(|share| share.value)
            .sum();
        let all = districts.values().map(|district| district.residents).sum::<f64>()
            / (1.0 - without_age).max(LEAST_SHARE);
        for kind in CustomerKind::ALL {
            let unnamed = districts.iter().filter(|(code, _)| share(kind, Some(code)).is_none());
            let residents_elsewhere: f64 = unnamed.map(|(_, district)| district.residents).sum();
            for (code, district) in &mut districts {
                let named = share(kind, Some(code)).map(|share| (share, all));
                let elsewhere = || {
                    Some((
                        share(kind, None)?,
                        all * district.residents / residents_elsewhere.max(1.0),
                    ))
                };
                district.kinds.extend(named.or_else(elsewhere).map(|(share, whole)| OfKind {
                    kind,
                    people: whole * share.value,
                    noise: whole * (share.hi - share.lo) / 2.0,
                }));
            }
        }
        Self {
            districts: districts
                .into_values()
                .filter(|district| district.residents > 0.0)
                .collect(),
            without_age,
        }
    }

    /// The homes with the customers whom a table counts; none if these are the residents.
    pub fn homes_of(&self, counted: Counted, residents: &Homes) -> Option<Homes> {
        let mut homes = None;
        for district in &self.districts {
            let (mut more, mut noise) = (0.0, 0.0_f64);
            for of_kind in &district.kinds {
                let sign = counted.beside_residents(of_kind.kind);
                (more, noise) = (more + sign * of_kind.people, noise.hypot(sign * of_kind.noise));
            }
            if more != 0.0 {
                let factor = (1.0 + more / district.residents).max(LEAST_SHARE);
                homes.get_or_insert_with(|| residents.clone()).scale(
                    &district.sectors,
                    factor,
                    noise,
                );
            }
        }
        homes
    }
}
