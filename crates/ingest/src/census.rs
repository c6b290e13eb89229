//! The rows of a census: adult residents by zone, gender and age band.

use reference::{AgeBand, Gender, Geography};

use crate::fields::population;
use crate::letters::as_name;
use crate::reason::Reason;
use crate::rows::{Chunk, text_of, value_of};
use crate::tally::Tally;
use engine::vault::population::{Group, Population};

/// Takes the rows of a census table; rows of one group add up.
pub fn take(population: &mut Population, geography: &Geography, chunk: &Chunk, tally: &mut Tally) {
    for (row, number) in chunk.numbered() {
        let zone = &*as_name(text_of(chunk.text(population::ZONE), row).unwrap_or_default());
        let level = geography.zone(zone).map(|it| it.0);
        let same = level.filter(|it| population.level.is_none_or(|known| known == *it));
        let group = same.ok_or(Reason::UnknownZone).and_then(|_| group(chunk, row, zone));
        population.level = population.level.or(level);
        if let Some((group, people)) = tally.add(number, group) {
            *population.groups.entry(group).or_default() += people;
        }
    }
}

fn group(chunk: &Chunk, row: usize, zone: &str) -> Result<(Group, u64), Reason> {
    let people =
        value_of(chunk.integer(population::PEOPLE), row).and_then(|it| u64::try_from(it).ok());
    let people = people.filter(|it| *it < 1 << 40).ok_or(Reason::BadCount)?;
    let gender = text_of(chunk.text(population::GENDER), row).and_then(Gender::parse);
    let years = value_of(chunk.integer(population::AGE), row).and_then(|it| u32::try_from(it).ok());
    let label = text_of(chunk.text(population::AGE_BAND), row);
    // `0-17` and `under 18` are not adults; the oldest are in one band, however old they are.
    let begins = |label: &str| {
        let digits = label.split(|it: char| !it.is_ascii_digit()).find(|it| !it.is_empty())?;
        digits.parse::<u32>().ok()
    };
    let band = match (years, label) {
        (None, None) => None,
        (Some(years), _) => Some(AgeBand::from_age(years.min(120)).ok_or(Reason::UnderAge)?),
        (None, Some(label)) => match AgeBand::parse(label) {
            Some(band) => Some(band),
            None if begins(label).is_some_and(|it| it <= 18) => return Err(Reason::UnderAge),
            None => return Err(Reason::BadCount),
        },
    };
    Ok(((zone.to_owned(), gender, band), people))
}
