//! The residents of each sector by public figures, for the guard.
//!
//! The census decides wherever it reaches; elsewhere, a British postcode has 35 residents. What neither tells is none.

use std::sync::Arc;

use error::Result;
use reference::{Geography, Level, System};
use vault::Vault;

use crate::places::postcodes::Postcodes;

/// 35: the residents of an average live postcode of Great Britain, rounded down.
const RESIDENTS_PER_POSTCODE: f64 = 35.0;

pub fn of(vault: &Vault, land: &Arc<Geography>) -> Result<Vec<f64>> {
    let (postcodes, are_british) = postcodes(vault, land)?;
    let each = if are_british { RESIDENTS_PER_POSTCODE } else { 0.0 };
    let mut residents: Vec<f64> = postcodes.iter().map(|it| each * it).collect();
    let Some(population) = vault.population()? else { return Ok(residents) };
    let zones = population.census(land).zones;
    // A census lists only inhabited zones: where it has some of a larger zone, the others are empty.
    if let Some(above) =
        population.level.and_then(|it| it.parent().filter(|above| it.is_within(*above)))
    {
        let members = land.members(above);
        let mut reached: Vec<usize> =
            zones.iter().filter_map(|it| land.number(it.members().next()?.0, above)).collect();
        reached.sort_unstable();
        reached.dedup();
        for sector in reached.into_iter().flat_map(|it| &members[it]) {
            residents[*sector] = 0.0;
        }
    }
    for zone in zones {
        let people: f64 = zone.groups.iter().map(|it| it.2).sum();
        let sectors = || zone.members().map(|it| it.0);
        let is_one = sectors().count() == 1;
        let all: f64 = sectors().map(|it| postcodes[it]).sum();
        for sector in sectors() {
            let share = if is_one { 1.0 } else { postcodes[sector] / all.max(1.0) };
            residents[sector] = people * share;
        }
    }
    Ok(residents)
}

/// The postcodes of each sector where they tell how people are spread, and whether they are British.
fn postcodes(vault: &Vault, land: &Arc<Geography>) -> Result<(Vec<f64>, bool)> {
    if land.is_built_in() {
        return Ok((land.sectors.iter().map(|it| it.postcodes.into()).collect(), true));
    }
    let (mut counts, mut british) = (vec![0.0; land.count(Level::Sector)], 0_i64);
    let stored = vault.manifest().reference.postcodes.as_ref();
    if let Some(stored) = stored.filter(|_| land.levels().system() != System::Postcodes) {
        for (postcode, sector) in
            Postcodes::read(Arc::clone(land), &vault.whole(stored)?)?.listed_ones()
        {
            counts[sector] += 1.0;
            british +=
                if Geography::built_in().sector_of_postcode(postcode).is_some() { 1 } else { -1 };
        }
    }
    Ok((counts, british > 0))
}
