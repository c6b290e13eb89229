//! Linear programs, solved by an interior point method (Goulart & Chen 2024, Clarabel).

use clarabel::algebra::CscMatrix;
use clarabel::solver::{DefaultSettings, DefaultSolver, IPSolver, SolverStatus, SupportedConeT};

use crate::noise::LabError;

/// A sum of unknowns with factors, and what it comes to.
#[derive(Clone, Debug)]
pub(crate) struct Row {
    pub terms: Vec<(usize, f64)>,
    pub sum: f64,
}

/// Unknowns with what each costs, and what is known of them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Program {
    pub cost: Vec<f64>,
    pub equal: Vec<Row>,
    pub at_most: Vec<Row>,
}

impl Program {
    /// The unknowns at which the cost is least, to about eight digits.
    ///
    /// # Errors
    /// [`LabError::Program`] when there is none.
    pub fn solve(&self) -> Result<Vec<f64>, LabError> {
        let rows = || self.equal.iter().chain(&self.at_most);
        let (mut down, mut across, mut factors) = (Vec::new(), Vec::new(), Vec::new());
        for (at, row) in rows().enumerate() {
            for &(unknown, factor) in &row.terms {
                down.push(at);
                across.push(unknown);
                factors.push(factor);
            }
        }
        let (height, width) = (rows().count(), self.cost.len());
        let matrix = CscMatrix::new_from_triplets(height, width, down, across, factors);
        let cones = [
            SupportedConeT::ZeroConeT(self.equal.len()),
            SupportedConeT::NonnegativeConeT(self.at_most.len()),
        ];
        let sums: Vec<f64> = rows().map(|it| it.sum).collect();
        let settings = DefaultSettings { verbose: false, ..DefaultSettings::default() };
        let quadratic = CscMatrix::zeros((width, width));
        let mut solver =
            DefaultSolver::new(&quadratic, &self.cost, &matrix, &sums, &cones, settings)
                .map_err(|cause| LabError::Program(cause.to_string()))?;
        solver.solve();
        match solver.solution.status {
            SolverStatus::Solved | SolverStatus::AlmostSolved => Ok(solver.solution.x),
            status => Err(LabError::Program(format!("{status:?}"))),
        }
    }
}

/// The x between 0 and 1, one for each of `people`, that errs least over all sums of `sets`.
///
/// Source: Dwork, McSherry & Talwar 2007 (LP decoding).
pub(crate) fn least_deviations(
    people: usize,
    sets: &[Vec<usize>],
    answers: &[f64],
) -> Result<Vec<f64>, LabError> {
    // After the people's variables come two for each answer: how far it is too high, and how far too low.
    let mut program = Program { cost: vec![0.0; people], ..Program::default() };
    for (set, &answer) in sets.iter().zip(answers) {
        let error = program.cost.len();
        program.cost.extend([1.0, 1.0]);
        let errors = [(error, 1.0), (error + 1, -1.0)];
        let terms = set.iter().map(|person| (*person, 1.0)).chain(errors).collect();
        program.equal.push(Row { terms, sum: answer });
        program.at_most.push(Row { terms: vec![(error, -1.0)], sum: 0.0 });
        program.at_most.push(Row { terms: vec![(error + 1, -1.0)], sum: 0.0 });
    }
    for person in 0..people {
        program.at_most.push(Row { terms: vec![(person, 1.0)], sum: 1.0 });
        program.at_most.push(Row { terms: vec![(person, -1.0)], sum: 0.0 });
    }
    let mut found = program.solve()?;
    found.truncate(people);
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cheapest_corner_is_found() {
        // x + y = 10, x ≤ 4, −y ≤ 0, and x is worth more.
        let row = |terms: &[(usize, f64)], sum| Row { terms: terms.to_vec(), sum };
        let program = Program {
            cost: vec![-2.0, -1.0],
            equal: vec![row(&[(0, 1.0), (1, 1.0)], 10.0)],
            at_most: vec![row(&[(0, 1.0)], 4.0), row(&[(1, -1.0)], 0.0)],
        };
        let found = program.solve().unwrap();
        assert!((found[0] - 4.0).abs() < 1e-6 && (found[1] - 6.0).abs() < 1e-6, "{found:?}");
        let impossible = Program { at_most: vec![row(&[(0, 1.0), (1, 1.0)], 9.0)], ..program };
        assert!(impossible.solve().is_err());
    }
}
