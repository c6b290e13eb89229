//! Holds what was read of a census against its own totals, so that a lost column or a wrong unit does not pass.

use error::{Code, Error, Result};
use reference::Gender;

use super::Figure;
use super::ages::{Ages, ByYear, total_of_sexes};
use crate::record::faults::Faults;

/// 3 %: offices round and perturb each figure, but that evens out over a table.
pub const DIFFERENCE_MAX: f64 = 0.03;

/// Totals, and the sum of their parts.
#[derive(Default)]
struct Balance {
    totals: f64,
    parts: f64,
}

impl Balance {
    fn check(&self, parts: &str) -> Result<()> {
        if (self.parts - self.totals).abs() <= DIFFERENCE_MAX * self.totals {
            return Ok(());
        }
        let what = format!(
            "the {parts} of the census add up to {:.0}, but its totals to {:.0}",
            self.parts, self.totals
        );
        Err(Error::input(Code::I33, what).allowed("numbers of people; per cents or thousands if a column's name says so").remedy(
            "check that no column or row is missing, and that all have one unit; nothing of this batch was loaded",
        ))
    }
}

/// Checks sorted figures; adds `I33` when ages or sexes do not add up to their totals, or every place has a hundred people.
pub fn check(figures: &[Figure], profile: &[f64], faults: &mut Faults) {
    let (mut ages, mut sexes) = (Balance::default(), Balance::default());
    let (mut places, mut hundreds) = (0, 0);
    for place in figures.chunk_by(|a, b| (a.key.zone, a.key.part) == (b.key.zone, b.key.part)) {
        let of = |gender| place.iter().filter(move |it| it.key.gender == gender);
        let of_sexes = total_of_sexes(place);
        for own in place.chunk_by(|a, b| a.key.gender == b.key.gender) {
            let stated = own.iter().find(|figure| figure.key.ages == Ages::ALL);
            let implied = of_sexes.as_ref().filter(|_| own[0].key.gender.is_none());
            let Some(total) = stated.or(implied) else { continue };
            let parts = ByYear::of(own.iter().filter(|it| it.key.ages != Ages::ALL), profile);
            ages.totals += total.people;
            // The ages that a table leaves out may have the rest, unless that is nearly everybody.
            let has_room = !parts.is_whole()
                && parts.people() >= total.people * parts.usual_share(profile) / 10.0;
            ages.parts += if has_room { parts.people().max(total.people) } else { parts.people() };
        }
        let [all, women, men, others] = [None, Some(Gender::F), Some(Gender::M), Some(Gender::X)]
            .map(|it| ByYear::of(of(it), profile));
        let by_gender = women.people() + men.people() + others.people();
        if all.is_whole() && women.is_whole() && men.is_whole() {
            sexes.totals += all.people();
            sexes.parts += by_gender;
        }
        let is_divided =
            place.len() > 2 && place.iter().any(|it| (it.people - place[0].people).abs() > 0.01);
        let people = all.people().max(by_gender);
        places += 1;
        hundreds += usize::from(
            is_divided && [1.0, 100.0].iter().any(|whole| (people / whole - 1.0).abs() < 0.015),
        );
    }
    if places > 1 && hundreds == places {
        return faults.add(per_cents());
    }
    faults.keep(ages.check("ages"));
    faults.keep(sexes.check("sexes"));
}

/// A warning if the zones do not add up to the row of their total. An extract may keep that row, so it refuses nothing.
pub fn of_zones<'all>(total: &Figure, zones: impl Iterator<Item = &'all Figure>) -> Option<String> {
    let group = |it: &Figure| (it.key.year, it.key.gender, it.key.ages);
    let parts = zones.filter(|it| group(it) == group(total)).map(|it| it.people).sum();
    Balance { totals: total.people, parts }
        .check("zones")
        .err()
        .map(|it| format!("{}: check that no row is missing", it.what()))
}

/// The refusal of a census of shares.
pub fn per_cents() -> Error {
    Error::input(Code::I33, "the census has percentages, and not the number of people that they are of")
        .remedy("download the counts, or add a column `Total` and a % to the other names; nothing of this batch was loaded")
}
