//! Spells: the half-hours in which a phone was in use. Their number says how well a person was seen, and half of them
//! show what a sparser network would have missed.
//!
//! Guarantee: both depend on these events alone. Source: products §10.

use reference::coin;
use vault::stay::{LocalDay, SPELL_HOURS, SPELL_SECONDS};

use super::segment::{Sighting, seconds};

/// Replaces `half` by the events of the spells that a coin keeps; returns how many spells open by day, of all and of these.
pub fn thin(events: &[Sighting], day: LocalDay, half: &mut Vec<Sighting>) -> [u8; 2] {
    let hours = day.span(SPELL_HOURS);
    let (hours, mut spells, mut rest) = (seconds(hours.start)..seconds(hours.end), [0; 2], events);
    half.clear();
    while let Some(first) = rest.first() {
        let own = rest.iter().take_while(|it| it.second - first.second < SPELL_SECONDS).count();
        let (own, later) = rest.split_at(own);
        // The order of the events of one second must not decide the coin.
        let together = own.iter().take_while(|it| it.second == first.second);
        let is_kept =
            coin(first.second, together.map(|it| it.mast).min().unwrap_or_default()) & 1 == 1;
        if is_kept {
            half.extend(own);
        }
        if hours.contains(&first.second) {
            spells = [spells[0] + 1, spells[1] + u8::from(is_kept)];
        }
        rest = later;
    }
    spells
}

#[cfg(test)]
mod tests {
    use jiff::tz::TimeZone;

    use super::*;

    #[test]
    fn a_burst_is_one_spell_and_half_of_the_spells_are_kept_whole() {
        let day = LocalDay::new("2026-11-02".parse().unwrap(), &TimeZone::UTC).unwrap();
        let (mut half, mut kept) = (Vec::new(), 0);
        for mast in 0..1_000 {
            let at = |minute: u32| Sighting { second: 60 * minute, mast, is_coarse: false };
            // A spell before 06:00, three by day, and one from 22:00.
            let spells: [&[u32]; 5] = [&[350, 370], &[600, 601, 629], &[630], &[1_319], &[1_350]];
            let events: Vec<Sighting> = spells.concat().into_iter().map(at).collect();
            let [all, of_half] = thin(&events, day, &mut half);
            let found = spells.map(|own| own.iter().filter(|it| half.contains(&at(**it))).count());
            assert!(found.iter().zip(spells).all(|it| [0, it.1.len()].contains(it.0)));
            assert_eq!(
                (all, usize::from(of_half)),
                (3, found[1..4].iter().filter(|it| **it > 0).count())
            );
            kept += u32::from(of_half);
        }
        assert!(kept.abs_diff(1_500) < 110, "{kept}");
    }
}
