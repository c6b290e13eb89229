//! Ranges of age as censuses write them, and the adults that a zone's figures amount to in our bands.
//!
//! Narrow ranges count first. A wider one adds only what it has beyond them, so a total adds nothing to its parts.
//! Within a range, people are spread over the years as a `profile` of `age_profile.rs` says.

use std::fmt;

use reference::{AgeBand, Gender};

use super::words::{has_any, words};
use super::{Figure, Key};
use crate::record::characters::in_plain_letters;

pub(super) const ADULT: u8 = 18;
pub(super) const OLDEST: u8 = 120;

/// Words for all ages, or all genders.
pub(super) const TOTALS: [&str; 6] = ["all", "total", "persons", "people", "population", "both"];
/// Words for an age or a gender that was not stated.
pub(super) const UNSTATED: [&str; 8] =
    ["unk", "unknown", "known", "stated", "unstated", "specified", "unspecified", "apply"];
/// Words that leave a range open above, and below.
pub(super) const ABOVE: [&str; 9] =
    ["above", "+", ">", "over", "up", "plus", "older", "more", "ge"];
pub(super) const BELOW: [&str; 6] = ["below", "<", "under", "less", "younger", "lt"];

/// The first and the last year of age.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Ages(u8, u8);

impl Ages {
    pub const ALL: Self = Self(0, OLDEST);
    pub const ADULTS: Self = Self(ADULT, OLDEST);
    /// People whose age was not stated; it holds no year.
    pub const UNKNOWN: Self = Self(OLDEST + 1, OLDEST);

    /// The range of a label: `16-24`, `Aged 4 years and under`, `90+`, `Y_GE85`, `All ages`.
    pub fn of(label: &str) -> Option<Self> {
        // Another sign may change what the numbers mean.
        let is_known = |it: char| it.is_alphanumeric() || " -~〜+<>≥_.,:;()[]/*†".contains(it);
        Self::of_words(&words(label)).filter(|_| in_plain_letters(label).chars().all(is_known))
    }

    pub fn of_words(words: &[String]) -> Option<Self> {
        let at = |any: &[&str]| words.iter().position(|it| any.contains(&it.as_str()));
        // Italy's office writes the total among the single years.
        if words == ["999"] {
            return Some(Self::ALL);
        }
        let numbers =
            words.iter().enumerate().filter_map(|it| Some((it.0, it.1.parse::<u64>().ok()?)));
        let years = numbers.map(|it| Some((it.0, u8::try_from(it.1).ok()?.min(OLDEST))));
        let own = match years.collect::<Option<Vec<_>>>()?[..] {
            [] if has_any(words, &UNSTATED) => return Some(Self::UNKNOWN),
            // Eurostat's `Y_OPEN` follows the last single year that a country reports.
            [] if words == ["y", "open"] => Self(100, OLDEST),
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

    pub const fn contains(self, year: u8) -> bool {
        self.0 <= year && year <= self.1
    }

    /// The first and the last year.
    pub const fn ends(self) -> [u8; 2] {
        [self.0, self.1]
    }

    pub fn years(self) -> std::ops::RangeInclusive<usize> {
        self.0.into()..=self.1.into()
    }
}

impl fmt::Display for Ages {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::UNKNOWN => write!(out, "unknown ages"),
            Self(first, OLDEST) => write!(out, "ages {first}+"),
            Self(first, last) => write!(out, "ages {first}-{last}"),
        }
    }
}

/// A gender and an age band, where the census tells them.
type Group = (Option<Gender>, Option<AgeBand>);

/// The adults of the figures of one place and year, which are sorted by gender.
pub(super) fn adults(figures: &[Figure], profile: &[f64]) -> Vec<(Group, f64)> {
    let of = |gender| figures.iter().filter(move |it| it.key.gender == gender);
    let [all, women, men] = [None, Some(Gender::F), Some(Gender::M)].map(|it| of(it).count());
    // The figures of all genders count only where they say more than those of each.
    let genders = if all > women.min(men) { vec![None] } else { Gender::ALL.map(Some).to_vec() };
    let total = total_of_sexes(figures);
    let of_gender = |gender: Option<Gender>| {
        let counted = of(gender).chain(total.as_ref().filter(|_| gender.is_none()));
        in_bands(counted, profile).into_iter().map(move |(band, people)| ((gender, band), people))
    };
    genders.into_iter().flat_map(of_gender).collect()
}

/// The total of a place that states only those of its women and its men. It has the ages that the table leaves out.
pub(super) fn total_of_sexes(place: &[Figure]) -> Option<Figure> {
    let total = |gender| {
        place.iter().find(|figure| figure.key.gender == gender && figure.key.ages == Ages::ALL)
    };
    if total(None).is_some() {
        return None;
    }
    let (women, men) = (total(Some(Gender::F))?, total(Some(Gender::M))?);
    let others = total(Some(Gender::X)).map_or(0.0, |figure| figure.people);
    let key = Key { gender: None, ..women.key };
    Some(Figure { key, people: women.people + men.people + others, file: women.file })
}

/// People by year of age.
pub(super) struct ByYear {
    /// `None` for a year that no figure has.
    years: Vec<Option<f64>>,
    of_unknown_age: f64,
}

impl ByYear {
    /// Those of some figures of one place and gender.
    pub fn of<'all>(figures: impl Iterator<Item = &'all Figure>, profile: &[f64]) -> Self {
        let (unknown, mut figures): (Vec<&Figure>, Vec<_>) =
            figures.partition(|it| it.key.ages == Ages::UNKNOWN);
        let of_unknown_age: f64 = unknown.iter().map(|it| it.people).sum();
        figures.sort_by_key(|it| it.key.ages.1 - it.key.ages.0);
        let mut years = vec![None::<f64>; profile.len()];
        for Figure { key, people, .. } in figures {
            let people = if key.ages == Ages::ALL { people - of_unknown_age } else { *people };
            let known: f64 = key.ages.years().filter_map(|it| years[it]).sum();
            let open: Vec<usize> = key.ages.years().filter(|it| years[*it].is_none()).collect();
            let usual: f64 = open.iter().map(|it| profile[*it]).sum();
            for year in open {
                years[year] = Some((people - known).max(0.0) * profile[year] / usual);
            }
        }
        Self { years, of_unknown_age }
    }

    pub fn people(&self) -> f64 {
        self.years.iter().flatten().sum::<f64>() + self.of_unknown_age
    }

    /// The share of a profile's people who are of its years.
    pub fn usual_share(&self, profile: &[f64]) -> f64 {
        let own = self.years.iter().zip(profile).filter_map(|(year, usual)| year.map(|_| usual));
        own.sum::<f64>() / profile.iter().sum::<f64>()
    }

    /// Whether it has every age, but perhaps the very oldest.
    pub fn is_whole(&self) -> bool {
        self.years.iter().take(100).all(Option::is_some)
    }
}

/// The adults of each year with their band. People of unknown age are taken to be as old as the others.
fn in_bands<'all>(
    figures: impl Iterator<Item = &'all Figure> + Clone,
    profile: &[f64],
) -> Vec<(Option<AgeBand>, f64)> {
    // Ranges that all adults are in say nothing of their ages.
    let mut ranges = figures.clone().map(|it| it.key.ages).filter(|it| *it != Ages::UNKNOWN);
    let has_bands = ranges.any(|it| it.has_adults() && (it.0 > ADULT || it.1 < OLDEST));
    let all = ByYear::of(figures, profile);
    let raised = 1.0 + all.of_unknown_age / (all.people() - all.of_unknown_age).max(1.0);
    let adults =
        (0..).zip(all.years).filter_map(|(year, people)| Some((AgeBand::from_age(year)?, people?)));
    adults.map(|(band, people)| (has_bands.then_some(band), raised * people)).collect()
}
