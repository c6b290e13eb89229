//! What do all people like this one do? A homogeneous group reveals something about each of its members.
//!
//! (1) For each published group, the share of its people who have the secret. (2) Where it is 95 % or more, or 5 % or
//! less, whoever is known to be in the group is known to have it, or not. Noise does not change that: it is true of the
//! group, whoever is in it. The kernel's guard helps: it hides a part unless enough others remain. Such a share is
//! still printed for groups of thousands.
//! A product withholds such a share and its count. Two questions can still be divided, except about a sensitive site,
//! of which nothing is stored.
//! Source: Machanavajjhala et al. 2006, §3 (homogeneity attack).

use std::collections::BTreeMap;
use std::path::Path;

use privacy::{Floor, Variance, derived};
use reference::SiteList;
use support::float;

use super::definition::Attack;
use crate::engine::trial::{Cell, Question, Terms, Trial, check};
use crate::game::{Game, Layer, Measure, Wanted};
use crate::interval::Interval;
use crate::noise::{Lab, LabError, Noise};
use crate::world::census::{Census, EDUCATION, FAMILY, GENDER, Person};
use crate::world::records::{self, AGES, MONTHS, Map, People};

pub(super) const ATTACK: Attack = Attack {
    name: "alike",
    about: "what do all people like this one do? A homogeneous group reveals something about each member",
    source: "Machanavajjhala et al. 2006",
    play,
};

/// People of a group, and those of them who have the secret.
type Group = [u32; 2];

const QUESTION: &str =
    "For how many people does their group reveal the secret, with 95 % certainty?";

/// The people of each group that the program loads, and those of them who differ.
const LOADED: Group = [800, 4];

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let game = game(lab, &Census::generated(60_000, &mut lab.rng(ATTACK.name)))?;
    let engine = lab.program.map(on_program).transpose()?;
    Ok([game].into_iter().chain(engine).collect())
}

fn game(lab: &mut Lab<'_>, census: &Census) -> Result<Game, LabError> {
    let all = groups(census);
    let world = format!("{} people in {} groups", census.0.len(), all.len());
    let mut game = Game::new(QUESTION, world, Measure::Share, 2 * all.len());
    let disclosed = |groups: &[Group]| {
        let people: u32 =
            groups.iter().filter(|it| it[0] >= 50 && alike(**it)).map(|it| it[0]).sum();
        Interval::of_share(f64::from(people), float(census.0.len()))
    };
    game.share("exact shares of groups of 50", disclosed(&all), Wanted::AtLeast(0.25));
    let mut rng = lab.rng("coins");
    let tossed = census.0.iter().map(|it| Person { secret: rng.bool(), ..*it }).collect();
    let control = disclosed(&groups(&Census(tossed)));
    game.share("the same, if a coin gives the secret", control, Wanted::Chance(0.0));
    let noise = Noise::new(1, "0.005")?;
    let (mut noisy, mut guarded, tries) = (Vec::new(), Vec::new(), float(all.len()));
    for group in all {
        let read = lab.noisy(noise, &[group[1], group[0] - group[1]])?;
        noisy.extend((read[0].max(read[1]) >= 0.95 * (read[0] + read[1])).then_some(group));
        guarded.extend(is_printed(lab, noise, group)?.then_some(group));
    }
    game.share("noise alone, which cannot help", disclosed(&noisy), Wanted::AtLeast(0.05));
    // The guard decides for a whole group, so the groups are the tries.
    let guarded = Interval::of_share(disclosed(&guarded).value * tries, tries);
    game.share("noise, thresholds and share guard", guarded, Wanted::AtMost(0.0));
    Ok(game)
}

/// Nearly everybody visits one ordinary site and one sensitive site, and half visit a third.
fn on_program(program: &Path) -> Result<Game, LabError> {
    let [all, few] = LOADED;
    let world = format!("{AGES} age bands of {all} people, of whom all but {few} visit the site");
    let mut game = Game::new(QUESTION, world, Measure::Share, 2 * AGES).on(Layer::Engine);
    let sensitive = SiteList::built_in().sites.iter().find(|it| it.sensitive);
    let sensitive = sensitive.map_or_default(|it| it.domain.as_str());
    let (usual, half) = (records::sites()[0], records::sites()[1]);
    let group = |home| {
        [
            People::at(home, few).visiting([half]),
            People::at(home, all / 2 - few).visiting([usual, sensitive, half]),
            People::at(home, all / 2).visiting([usual, sensitive]),
        ]
    };
    let mut trial = Trial::new(program, Map::default())?;
    let terms = Terms { reserve: 0.02, price: 0.01, ..Terms::of_questions(1) };
    trial.adopt(terms, &trial.templates(&["web_audience"], 0.48)?)?;
    trial.load(MONTHS[5], &(0..AGES).flat_map(group).collect::<Vec<_>>())?;
    let cells = trial.release()?;
    let find = |labels: &[(&str, &str)]| cells.iter().find(|it| it.is(labels));
    let of = |site, age| find(&[("site", site), ("age_band", age)]);
    let printed = |site, age| of(site, age)?.numbers.get("reach").copied();
    let divided = |site, age| {
        Some(of(site, age)?.people()? / find(&[("age_band", age)]).and_then(Cell::people)?)
    };
    let ages = || (0..AGES).map(records::age_band);
    let all = f64::from(all);
    // Shares are printed where the guard allows them.
    check(ages().map(|age| (all / 2.0, printed(half, age).map(|it| it * all))))?;
    let disclosed = |share: &dyn Fn(&'static str) -> Option<f64>| {
        let groups = ages().filter(|age| share(age).is_some_and(|it| it >= 0.95)).count();
        Interval::of_share(float(groups), float(AGES))
    };
    let (breaks, holds) = (Wanted::AtLeast(0.25), Wanted::AtMost(0.0));
    let exact = |visitors: f64| disclosed(&|_| Some(visitors / all));
    game.share("exact shares of groups of 50", exact(all - f64::from(few)), breaks);
    game.share("the same, of a site that half visit", exact(all / 2.0), Wanted::Chance(0.0));
    game.share("the product's printed shares", disclosed(&|it| printed(usual, it)), holds);
    game.share("the product's counts, divided", disclosed(&|it| divided(usual, it)), holds);
    game.share("the same, of a sensitive site", disclosed(&|it| divided(sensitive, it)), holds);
    let answers =
        trial.ask(&[Question::of_sites([usual]), Question::of_sites([usual, half])], &[])?;
    let asked = |age| {
        let home = ages().position(|it| it == age)?;
        Some(answers.get(0, home, &[])? / answers.get(1, home, &[])?)
    };
    game.share("two questions, divided: no guard", disclosed(&asked), breaks);
    Ok(game)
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
    use privacy::SeededEntropy;

    use super::*;
    use crate::world::shared;

    #[test]
    fn a_third_of_a_real_census_is_in_groups_that_are_alike() {
        let Some(census) = shared::adult() else { return };
        let mut entropy = SeededEntropy::new(1);
        let rows = game(&mut Lab::new(1, false, &mut entropy), &census).unwrap().rows;
        assert!((rows[0].reached.value - 0.333).abs() < 0.0005, "{rows:?}");
        assert!(rows.iter().all(|it| it.verdict.is_good()), "{rows:?}");
    }
}
