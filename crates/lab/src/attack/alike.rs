//! What do all people like this one do? A homogeneous group reveals something about each of its members.
//!
//! (1) For each published group, the share of its people who have the secret. (2) Where it is 95 % or more, or 5 % or
//! less, whoever is known to be in the group is known to have it, or not. Noise does not change that: it is true of the
//! group, whoever is in it. The kernel's guard helps: it hides a part unless enough others remain. Such a share is
//! still printed for groups of thousands.
//! Source: Machanavajjhala et al. 2006, §3 (homogeneity attack).

use std::collections::BTreeMap;

use privacy::{Floor, Variance, derived};

use super::definition::Attack;
use crate::game::{Game, Measure, Wanted};
use crate::interval::Interval;
use crate::noise::{Lab, LabError, Noise};
use crate::number::real;
use crate::world::census::{Census, EDUCATION, FAMILY, GENDER};

pub(super) const ATTACK: Attack = Attack {
    name: "alike",
    about: "what do all people like this one do? A homogeneous group reveals something about each member",
    source: "Machanavajjhala et al. 2006",
    play,
};

/// People of a group, and those of them who have the secret.
type Group = [u32; 2];

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let census = Census::generated(30_000, &mut lab.rng(ATTACK.name));
    let groups = groups(&census);
    let question = "For how many people does their group reveal the secret, with 95 % certainty?";
    let world = format!("{} people in {} groups", census.0.len(), groups.len());
    let mut game = Game::new(question, world, Measure::Share, 2 * groups.len());
    let disclosed = |groups: Vec<&Group>| {
        let people: u32 = groups.iter().filter(|it| alike(***it)).map(|it| it[0]).sum();
        Interval::of_share(f64::from(people), real(census.0.len()))
    };
    let exact = groups.iter().filter(|it| it[0] >= 50).collect();
    game.share("exact shares of groups of 50", disclosed(exact), Wanted::AtLeast(0.2));
    let noise = Noise::new(1, "0.005")?;
    let mut guarded = Vec::new();
    for group in &groups {
        if is_printed(lab, noise, *group)? {
            guarded.push(group);
        }
    }
    game.share("noise, thresholds and share guard", disclosed(guarded), Wanted::AtMost(0.01));
    Ok(vec![game])
}

fn groups(census: &Census) -> Vec<Group> {
    let mut groups = BTreeMap::<_, Group>::new();
    for person in &census.0 {
        let group = groups.entry([EDUCATION, GENDER, FAMILY].map(|it| person.traits[it]));
        let group = group.or_default();
        group[0] += 1;
        group[1] += u32::from(person.secret);
    }
    groups.into_values().collect()
}

/// Whether 95 % of the group are the same.
fn alike([people, secret]: Group) -> bool {
    let most = secret.max(people - secret);
    u64::from(most) * 20 >= u64::from(people) * 19
}

/// Whether the share of those with the secret, or of those without, is printed.
fn is_printed(lab: &mut Lab<'_>, noise: Noise, [people, secret]: Group) -> Result<bool, LabError> {
    let shown = lab.shown(noise, &[people, secret, people - secret])?;
    let variance: Variance = noise.variance()?;
    let margin = derived::margin(variance, variance);
    let passes = |part: &Option<u64>| match (shown[0], part) {
        (Some(group), Some(part)) => derived::share_allowed(group, *part, Floor::QUORUM, margin),
        _ => false,
    };
    Ok(shown[1..].iter().any(passes))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::world::shared;

    #[test]
    fn a_third_of_a_real_census_is_in_groups_that_are_alike() {
        let Some(census) = shared::adult() else { return };
        let all = groups(&census);
        let people = |it: &Group| if it[0] >= 50 && alike(*it) { it[0] } else { 0 };
        let share = f64::from(all.iter().map(people).sum::<u32>()) / real(census.0.len());
        assert!((share - 0.333).abs() < 0.0005, "{share}");
    }
}
