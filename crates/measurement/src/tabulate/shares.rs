//! Reach, composition and index of released cells: pure post-processing under the guard.
//!
//! A share is printed only if both counts were released, belong to one clip family, and the rest of the total passes
//! the guard of privacy model §4. Definitions: products §4.

use privacy::consistency::Reliability;
use publication::share_guard::NoisyCount;
use publication::{Estimate, Ratio, Shares};

use crate::release::{Released, Table};
use planning::plan::{Family, Marginal};

/// Computes the shares of any cell of one table.
pub(super) fn of<'release>(
    released: &'release Released,
    family: &'release Family,
    marginal: &'release Marginal,
) -> impl Fn(u64) -> Shares + 'release {
    let own = find(released, |_, it| std::ptr::eq(it, marginal));
    // Only what is clipped alike is guarded (privacy model §2, clip family).
    let alike = |of: &Family, it: &Marginal| {
        std::ptr::eq(of, family) && it.weights.is_some() == marginal.weights.is_some()
    };
    let in_print = |of: &Family, it: &Marginal| std::ptr::eq(of, family) && !of.is_twin(it);
    // The denominator of a group's share: the same people with any row cell, both as guarded and as printed.
    let base = find(released, |of, it| alike(of, it) && !it.rows && it.by == marginal.by);
    let printed = find(released, |of, it| in_print(of, it) && !it.rows && it.by == marginal.by);
    let everybody = find(released, |of, it| alike(of, it) && !it.rows && it.by.is_empty());
    let all = find(released, |of, it| in_print(of, it) && !it.rows && it.by.is_empty());
    // The denominator of a composition: the same row cell, all people.
    let parent =
        find(released, |of, it| alike(of, it) && it.rows == marginal.rows && it.by.is_empty());
    let width = marginal.by.iter().fold(1, |width, &it| {
        let labels = released.plan.codes.list(it).labels().len();
        width * u64::try_from(labels).unwrap_or(u64::MAX)
    });
    let (with_rows, grouped) = (marginal.rows, !marginal.by.is_empty());
    move |cell| {
        let (row, group) = (cell / width.max(1), cell % width.max(1));
        let reach = with_rows.then(|| {
            may_be_said((own?, cell), (base?, group))?;
            quotient((own?, cell), (printed?, group))
        });
        let composition =
            (grouped && !released.plan.is_of_passers(&marginal.by, group)).then(|| {
                may_be_said((own?, cell), (parent?, row))?;
                quotient((own?, cell), (parent?, row))
            });
        let of_base = with_rows.then(|| {
            may_be_said((base?, group), (everybody?, 0))?;
            quotient((printed?, group), (all?, 0))
        });
        let (reach, composition) = (reach.flatten(), composition.flatten());
        let index = composition.zip(of_base.flatten()).and_then(|(own, base)| own.1.over(base.1));
        let index = index.map(|it| it.times(100.0));
        Shares { reach, composition, index }.printed()
    }
}

/// A released cell with its 95 % interval.
pub(super) fn estimate(table: &Table, cell: u64) -> Option<Estimate> {
    let figure = table.figure(cell)?;
    let whole = |people: u64| i64::try_from(people).ok();
    Some(Estimate {
        value: whole(figure.people)?,
        lo: whole(figure.interval.low)?,
        hi: whole(figure.interval.high)?,
        near_threshold: figure.reliability == Reliability::NearThreshold,
    })
}

fn find(released: &Released, wanted: impl Fn(&Family, &Marginal) -> bool) -> Option<&Table> {
    let mut all = released.plan.marginals().zip(&released.tables);
    all.find(|((family, marginal), _)| wanted(family, marginal)).map(|it| it.1)
}

/// Whether the guard allows the share of a part in a total, judged by their released values; `None` when it does not.
fn may_be_said((part, cell): (&Table, u64), (whole, of): (&Table, u64)) -> Option<()> {
    let drawn = |table: &Table, cell: u64, people: u64| {
        let people = u32::try_from(people).ok()?;
        Some(NoisyCount::new(people.into(), table.mechanism.gate(cell).variance.to_f64()))
    };
    let floor = whole.mechanism.gate(of).floor.people();
    let part = drawn(part, cell, part.people(cell)? + part.mechanism.cut())?;
    part.leaves_floor_of(drawn(whole, of, whole.people(of)?)?, floor.into()).then_some(())
}

/// The people of the total as they are printed, and the share of the part; their errors are taken to be independent.
fn quotient((part, cell): (&Table, u64), (whole, of): (&Table, u64)) -> Option<(i64, Ratio)> {
    let (part, whole) = (estimate(part, cell)?, estimate(whole, of)?);
    Some((whole.value, Ratio::from(part).over(whole.into())?.at_most(1.0)))
}
