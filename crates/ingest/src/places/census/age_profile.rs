//! How people are spread over the years within a range of ages.
//!
//! In Britain that is the national pyramid. Elsewhere it is the *stable population* that fits the census's own ranges
//! best: each cohort is larger than the one before by a constant rate, and dies by Gompertz's law.
//! Example: if 43 % are under 15 and 3 % over 64, cohorts grow by about 3 % a year. Then an eighth of those aged 15 to 64
//! are under 18, twice as many as in Britain.

use std::collections::BTreeMap;

use error::{Code, Error, Result};
use reference::{AgeBand, Gender, Pyramid};
use support::float;
use vault::instance::CountrySettings;

use super::Figure;
use super::ages::{ADULT, Ages, OLDEST};

/// The risk of dying grows by a tenth with each year of age.
const AGEING: f64 = 0.1;
/// A range that begins or ends within these years says enough about the share of adults.
const NEAR_ADULTHOOD: std::ops::RangeInclusive<u8> = 10..=25;

/// The people of each year of age, in any unit.
pub(super) fn british() -> Vec<f64> {
    let of_year = |year: u8| {
        let children = if year < 16 { "0-15" } else { "16-17" };
        let band = AgeBand::from_age(year.into()).map_or(children, |band| band.label());
        let people: u64 =
            Gender::ALL.iter().map(|gender| Pyramid::built_in().people(*gender, band)).sum();
        // From 75 on, a tenth fewer each year.
        let share = match Ages::of(band).map(Ages::ends) {
            Some([first, OLDEST]) => 0.1 * 0.9_f64.powi((year - first).into()),
            ends => ends.map_or(0.0, |[first, last]| f64::from(last - first + 1).recip()),
        };
        share * float(people)
    };
    (0..=OLDEST).map(of_year).collect()
}

fn stable(growth: f64, commonest_age_at_death: f64) -> Vec<f64> {
    let of_year = |year: u8| {
        let age = f64::from(year) + 0.5;
        (-growth * age - (AGEING * (age - commonest_age_at_death)).exp()).exp()
    };
    (0..=OLDEST).map(of_year).collect()
}

/// The stable population with the least squared error of the ranges' logarithms, each weighted by its people.
fn fitted(ranges: &BTreeMap<Ages, f64>) -> Vec<f64> {
    let all: f64 = ranges.values().sum();
    let error = |profile: &[f64]| {
        let moment = |power: i32| {
            let term = |(ages, people): (&Ages, &f64)| {
                people / all * (people / profile[ages.years()].iter().sum::<f64>()).ln().powi(power)
            };
            ranges.iter().map(term).sum::<f64>()
        };
        moment(2) - moment(1).powi(2)
    };
    let grid = (-15..=45).flat_map(|per_mille| {
        (70..=92).map(move |age| (f64::from(per_mille) / 1_000.0, f64::from(age)))
    });
    // Where the ranges leave a choice, a growth of 1 % and deaths around 82 are taken.
    let scored = grid.map(|(growth, age)| {
        let (profile, unusual) =
            (stable(growth, age), ((growth - 0.01) / 0.02).hypot((age - 82.0) / 6.0));
        (error(&profile) + 1e-5 * unusual.powi(2), profile)
    });
    scored
        .min_by(|(first, _), (second, _)| first.total_cmp(second))
        .map_or_default(|(_, profile)| profile)
}

/// The people of each range in all zones together.
fn ranges_of(figures: &[Figure]) -> BTreeMap<Ages, f64> {
    let mut sums = BTreeMap::<Ages, [f64; 2]>::new();
    for Figure { key, people, .. } in figures {
        if key.ages != Ages::UNKNOWN && *people > 0.0 {
            sums.entry(key.ages).or_default()[usize::from(key.gender.is_some())] += people;
        }
    }
    sums.into_iter().map(|(ages, [together, by_gender])| (ages, together.max(by_gender))).collect()
}

/// The profile for a census; `notes` is told of a share of adults that the census does not give.
///
/// # Errors
/// `I33` abroad, when neither the census nor the settings tell adults from children.
pub(super) fn of_census(
    figures: &[Figure],
    settings: &CountrySettings,
    notes: &mut Vec<String>,
) -> Result<Vec<f64>> {
    let (ranges, is_abroad) = (ranges_of(figures), settings.abroad().is_some());
    let mut profile = if is_abroad { fitted(&ranges) } else { british() };
    let ends = || ranges.keys().map(|ages| ages.ends());
    let tells_adults = ends().all(|[first, _]| first >= ADULT)
        || ends().any(|[first, last]| {
            NEAR_ADULTHOOD.contains(&first) || NEAR_ADULTHOOD.contains(&(last + 1))
        });
    match settings.adult_share {
        _ if tells_adults => {}
        Some(share) => {
            let (children, adults) = profile.split_at_mut(ADULT.into());
            let factor =
                (1.0 - share) / share * adults.iter().sum::<f64>() / children.iter().sum::<f64>();
            for people in children {
                *people *= factor.max(f64::EPSILON);
            }
            notes.push(format!(
                "the census has no ages; adults are taken to be {:.0} % of it, as adult_share says",
                100.0 * share
            ));
        }
        None if is_abroad => {
            return Err(Error::input(Code::I33, "the census does not say how many of its people are adults")
                .allowed("a census by age, a column named `adults`, or a share of adults")
                .remedy("write the share of residents who are 18 or older below `country` in quorate.toml, such as adult_share = 0.72; nothing of this batch was loaded"));
        }
        None => notes.push(
            "the census has no ages; adults are taken to be 79 % of it, as in Great Britain"
                .to_owned(),
        ),
    }
    Ok(profile)
}
