//! The sums that the model of stays learns from: each person adds one clipped vector to each aggregate of a round.
//!
//! Guarantee: whatever the model computes, one person changes the sum of an aggregate by a vector of norm [`NORM`] at most.
//! Proof: tally.md. Source: products §10.

use privacy::ClippedVector;
use stays::learning::{Round, Vector};

use super::counters::{Counters, Counts};
use crate::count::weighting::whole;

/// The norm of a person's vector, in units. The model's vectors have a norm of about one.
pub const NORM: u32 = 1 << 12;

/// Counters at zero, in a network of so many masts: for each aggregate a table without people, whose two sums have what
/// is above zero and what is below.
pub(in crate::count) fn counters(round: Round, masts: usize) -> Counters {
    let aggregates = round.aggregates().iter();
    let tables = aggregates.map(|aggregate| Counts::zero(0, &[aggregate.coordinates(masts); 2], 0));
    Counters { tables: tables.collect(), quality: Vec::new() }
}

/// Clips the vectors of a person, one for each table, and adds them to the counters.
pub(in crate::count) fn add(vectors: Vec<Vector>, counters: &mut Counters) {
    for (mut vector, table) in vectors.into_iter().zip(&mut counters.tables) {
        // The norm is that of distinct coordinates, so the guarantee does not rely on the model to name each once.
        vector.sort_by_key(|(coordinate, _)| *coordinate);
        vector.dedup_by_key(|(coordinate, _)| *coordinate);
        vector.retain(|(coordinate, _)| *coordinate < table.sums[0].len());
        let in_units = |(_, value): &(usize, f32)| whole(f64::from(*value) * f64::from(NORM));
        let mut values: Vec<i32> = vector.iter().map(in_units).collect();
        ClippedVector::clip(&mut values, NORM);
        for ((coordinate, _), value) in vector.into_iter().zip(values) {
            let coordinate = u64::try_from(coordinate).unwrap_or_default();
            table.add_amount((value < 0).into(), coordinate, value.unsigned_abs().into());
        }
    }
}

/// The exact sum of each aggregate of a round, in units; `None` for other counters.
pub(crate) fn sums(round: Round, counters: &Counters) -> Option<Vec<Vec<i64>>> {
    let aggregates = round.aggregates();
    let sum = |table: &Counts| {
        let [above, below] = table.sums.as_slice() else { return None };
        (0..above.len()).map(|at| above.get(at).checked_signed_diff(below.get(at))).collect()
    };
    let sums: Vec<Vec<i64>> = counters.tables.iter().map(sum).collect::<Option<_>>()?;
    let mut tables = aggregates.iter().zip(&sums);
    let fit = tables.all(|(aggregate, sum)| aggregate.may_have(sum.len()));
    (fit && sums.len() == aggregates.len()).then_some(sums)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_vector_of_the_model_moves_a_sum_by_more_than_the_norm() {
        let hostile: [Vector; 5] = [
            vec![(0, 1e30), (1, -1e30)],
            vec![(2, 0.9); 50],
            vec![(3, f32::NAN), (4, f32::INFINITY), (usize::MAX, 1.0)],
            (0..10).map(|coordinate| (coordinate, 0.5)).collect(),
            vec![(0, 0.5), (9, -0.25)],
        ];
        let moved = hostile.map(|vector| {
            let mut counters = counters(Round::Thinning, 0);
            add(vec![vector], &mut counters);
            sums(Round::Thinning, &counters).unwrap().remove(0)
        });
        for sum in &moved {
            let square: i64 = sum.iter().map(|value| value * value).sum();
            assert!(square > 0 && square <= i64::from(NORM).pow(2), "{sum:?}");
        }
        assert_eq!(moved[4], [2_048, 0, 0, 0, 0, 0, 0, 0, 0, -1_024]);
    }
}
