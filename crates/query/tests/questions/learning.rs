//! Which learned values an answer is counted with, and when its manifest has them.

use planning::plan::PrivatePlan;
use publication::Manifest;

use super::inference::SILENT;
use super::world::{Operator, partner};

const TRAVELLERS: &str = "SELECT COUNT(DISTINCT subscriber_id) FROM trip";

fn operator() -> Operator {
    let mut operator = Operator::copy(&SILENT.0.instance);
    operator.policy.questions.rho = "0.01".parse().unwrap();
    operator
}

fn plan(operator: &Operator, sql: &str) -> PrivatePlan {
    operator.in_session(|session| session.decide(sql).unwrap().plans().next().unwrap().clone())
}

fn answer(operator: &Operator, plan: &PrivatePlan) -> Manifest {
    operator.run().question(plan, (&partner(), false)).unwrap().publication.manifest
}

fn ask(operator: &Operator, sql: &str) -> Manifest {
    answer(operator, &plan(operator, sql))
}

/// An operator who has counted the travellers with the prior, and has learned from the network since.
fn after_learning() -> Operator {
    let operator = operator();
    assert_eq!(ask(&operator, TRAVELLERS).facts().learned_of_network(), None);
    assert!(ask(&operator, "SELECT COUNT(*) FROM stay").facts().learned_of_network().is_some());
    operator
}

#[test]
fn an_extension_keeps_the_prior_of_its_answer() {
    let extension = ask(&after_learning(), "SELECT COUNT(*) FROM trip");
    assert!(extension.extends.is_some());
    assert_eq!(extension.facts().learned_of_network(), None);
}

#[test]
fn a_top_up_keeps_the_prior_of_its_answer() {
    let operator = after_learning();
    let mut finer = plan(&operator, TRAVELLERS);
    finer.families[0].marginals[0].rho = "0.03".parse().unwrap();
    let top_up = answer(&operator, &finer);
    assert!(top_up.tops_up.is_some());
    assert_eq!(top_up.facts().learned_of_network(), None);
}

#[test]
fn an_extension_keeps_what_its_answer_has_learned() {
    let operator = operator();
    let first = ask(&operator, "SELECT COUNT(*) FROM stay");
    let extension = ask(&operator, "SELECT COUNT(*), SUM(minutes) FROM stay");
    assert!(extension.extends.is_some() && first.facts().learned_of_network().is_some());
    assert_eq!(extension.facts().learned_of_network(), first.facts().learned_of_network());
}

#[test]
fn nothing_that_was_learned_is_published_without_a_cell() {
    let nobody = "SELECT COUNT(*) FROM trip WHERE day = '2026-10-05' AND hour = 0";
    let operator = operator();
    assert!(plan(&operator, nobody).calibration_rho().is_some());
    let answer = ask(&operator, nobody);
    assert_eq!((answer.cells_released, answer.facts().learned_of_network()), (0, None));
    assert_eq!(answer.inference.unwrap().calibration, None);
}
