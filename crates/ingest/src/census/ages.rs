//! Ranges of age as censuses write them, and the adults that a zone's figures amount to in our bands.
//!
//! Narrow ranges count first. A wider one adds only what it has beyond them, so a total adds nothing to its parts.
//! Within a range, people are spread over the years as in the pyramid of Great Britain.

use std::fmt;
use std::sync::LazyLock;

use reference::{AgeBand, Gender, Pyramid};

use super::Figure;
use super::words::words;
use crate::letters::in_plain_letters;

const ADULT: u8 = 18;
const OLDEST: u8 = 120;

/// Words for all ages, or all genders.
pub(super) const TOTALS: [&str; 6] = ["all", "total", "persons", "people", "population", "both"];

/// Words that leave a range open above, and below.
pub(super) const ABOVE: [&str; 10] =
    ["+", ">", "over", "up", "plus", "older", "more", "ge", "más", "mas"];
pub(super) const BELOW: [&str; 6] = ["<", "under", "less", "younger", "lt", "menos"];

/// The first and the last year of age.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Ages(u8, u8);

/// People of each year of age in Great Britain; from 75 on, a tenth fewer each year.
static USUAL: LazyLock<Vec<f64>> = LazyLock::new(|| {
    let of = |year: u8| {
        let children = if year < 16 { "0-15" } else { "16-17" };
        let band = AgeBand::from_age(year.into()).map_or(children, |it| it.label());
        let people: u64 = Gender::ALL.iter().map(|it| Pyramid::built_in().people(*it, band)).sum();
        let share = match Ages::of(band) {
            Some(Ages(first, OLDEST)) => 0.1 * 0.9_f64.powi((year - first).into()),
            own => own.map_or(0.0, |it| f64::from(it.1 - it.0 + 1).recip()),
        };
        share * u32::try_from(people).map_or(0.0, f64::from)
    };
    (0..=OLDEST).map(of).collect()
});

impl Ages {
    pub const ALL: Self = Self(0, OLDEST);
    pub const ADULTS: Self = Self(ADULT, OLDEST);

    /// The range of a label: `16-24`, `Aged 4 years and under`, `90+`, `Y_GE85`, `All ages`.
    pub fn of(label: &str) -> Option<Self> {
        // Another sign may change what the numbers mean.
        let is_known = |it: char| it.is_alphanumeric() || " -+<>_.,:;()/".contains(it);
        Self::of_words(&words(label)).filter(|_| in_plain_letters(label).chars().all(is_known))
    }

    pub fn of_words(words: &[String]) -> Option<Self> {
        let at = |any: &[&str]| words.iter().position(|it| any.contains(&it.as_str()));
        let numbers =
            words.iter().enumerate().filter_map(|it| Some((it.0, it.1.parse::<u64>().ok()?)));
        let years = numbers.map(|it| Some((it.0, u8::try_from(it.1).ok()?.min(OLDEST))));
        let own = match years.collect::<Option<Vec<_>>>()?[..] {
            [] => at(&TOTALS).map(|_| Self::ALL)?,
            [(position, year)] => match at(&BELOW) {
                Some(word) if word < position => Self(0, year.checked_sub(1)?),
                Some(_) => Self(0, year),
                None if at(&ABOVE).is_some() => Self(year, OLDEST),
                None => Self(year, year),
            },
            // `18 to under 25`.
            [(_, first), (_, last)] => Self(first, last.checked_sub(at(&BELOW).is_some().into())?),
            _ => return None,
        };
        (own.0 <= own.1).then_some(own)
    }

    pub const fn has_adults(self) -> bool {
        self.1 >= ADULT
    }

    fn years(self) -> std::ops::RangeInclusive<usize> {
        self.0.into()..=self.1.into()
    }
}

impl fmt::Display for Ages {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self(first, OLDEST) => write!(out, "ages {first}+"),
            Self(first, last) => write!(out, "ages {first}-{last}"),
        }
    }
}

/// A gender and an age band, where the census tells them.
type Group = (Option<Gender>, Option<AgeBand>);

/// The adults of the figures of one place and year, which are sorted by gender.
pub(super) fn adults(figures: &[Figure]) -> Vec<(Group, f64)> {
    let of = |gender| figures.iter().filter(move |it| it.key.gender == gender);
    let [all, women, men] = [None, Some(Gender::F), Some(Gender::M)].map(|it| of(it).count());
    // The figures of all genders count only where they say more than those of each.
    let genders = if all > women.min(men) { vec![None] } else { Gender::ALL.map(Some).to_vec() };
    let own = |gender| in_bands(of(gender)).into_iter().map(move |it| ((gender, it.0), it.1));
    genders.into_iter().flat_map(own).collect()
}

fn in_bands<'all>(figures: impl Iterator<Item = &'all Figure>) -> Vec<(Option<AgeBand>, f64)> {
    let mut figures: Vec<&Figure> = figures.collect();
    figures.sort_by_key(|it| it.key.ages.1 - it.key.ages.0);
    let mut years = vec![None::<f64>; USUAL.len()];
    for Figure { key, people, .. } in &figures {
        let known: f64 = key.ages.years().filter_map(|it| years[it]).sum();
        let open: Vec<usize> = key.ages.years().filter(|it| years[*it].is_none()).collect();
        let usual: f64 = open.iter().map(|it| USUAL[*it]).sum();
        for year in open {
            years[year] = Some((people - known).max(0.0) * USUAL[year] / usual);
        }
    }
    // Ranges that all adults are in say nothing of their ages.
    let has_bands = figures
        .iter()
        .map(|it| it.key.ages)
        .any(|it| it.has_adults() && (it.0 > ADULT || it.1 < OLDEST));
    let adults =
        (0..).zip(years).filter_map(|(year, people)| Some((AgeBand::from_age(year)?, people?)));
    adults.map(|(band, people)| (has_bands.then_some(band), people)).collect()
}
