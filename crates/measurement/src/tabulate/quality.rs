//! The quality block of a release: summary figures for each of its families (products §5).

use privacy::consistency::Stretch;
use privacy::{HistogramBin, NoisyParts, ShareLost};
use publication::{CellsBin, QualityRecord, RescalingFactor, Share};
use reference::AgeBand;

use crate::release::{Quality, Released};
use planning::plan::Family;
use support::float;

/// The records of a release, one for each family whose quality the plan measures.
#[must_use]
pub(super) fn records(released: &Released) -> Vec<QualityRecord> {
    let mut tables = released.tables.iter();
    let families = released.plan.families.iter().zip(&released.quality);
    let records = families.filter_map(|(family, measured)| {
        let own = family.marginals.iter().zip(&mut tables).filter(|it| family.is_on_rows(it.0));
        let factors: Vec<Stretch> = own.flat_map(|it| &it.1.factors).copied().collect();
        Some(record(family, measured.as_ref()?, &factors))
    });
    records.chain(consent(released)).chain(customer_kinds(released)).collect()
}

/// The shares of the kinds of customer. One district's is a small part of a country, so they keep eight decimals.
fn customer_kinds(released: &Released) -> impl Iterator<Item = QualityRecord> {
    let further = released.quality.iter().skip(released.plan.families.len()).flatten();
    further.flat_map(|measured| &measured.visibility_by_region).filter_map(|(rows, parts)| {
        let ShareLost { value, low, high } = parts.share_lost()?;
        let [value, lo, hi] = [value, low, high].map(|share| (share * 1e8).round() / 1e8);
        let coverage = Some(Share { value, lo, hi });
        Some(QualityRecord { rows: rows.clone(), kept: 1, coverage, ..QualityRecord::default() })
    })
}

/// The shares of customers who consented that may be printed: of everybody, and of each age band.
fn consent(released: &Released) -> impl Iterator<Item = QualityRecord> {
    let groups = std::iter::once(None).chain(AgeBand::ALL.map(|band| Some(band.label())));
    let measured = released.quality.iter().skip(released.plan.families.len());
    groups.zip(measured).filter_map(|(band, measured)| {
        let coverage = Some(left(measured.as_ref()?.coverage.as_ref()?.share_lost()?));
        let rows = QualityRecord::rows_of_consent(band);
        Some(QualityRecord { rows, kept: 1, coverage, ..QualityRecord::default() })
    })
}

fn left(lost: ShareLost) -> Share {
    share_of(1.0 - lost.value, 1.0 - lost.high, 1.0 - lost.low)
}

fn record(family: &Family, measured: &Quality, factors: &[Stretch]) -> QualityRecord {
    let names: Vec<&str> = family.rows.iter().map(|it| it.name()).collect();
    let share = |it: &Option<NoisyParts>| it.as_ref()?.share_lost();
    let lost = |it: ShareLost| share_of(it.value, it.low, it.high);
    let bounding = measured.bounding.as_ref();
    QualityRecord {
        rows: if names.is_empty() { "people".to_owned() } else { names.join("_") },
        kept: family.limit.cells(),
        weighed_by: family.quality.as_ref().and_then(|it| it.weighed_by.clone()),
        coarse_totals_rho: family.coarse_totals().map(|it| it.rho.to_string()),
        limit: bounding.map(|it| it.limit.cells()),
        cells_per_person: bounding.iter().flat_map(|it| &it.histogram).map(bin_of).collect(),
        bounding_loss: bounding.map(|it| share_of(it.taken.value, it.taken.low, it.taken.high)),
        dilution: dilution_of(factors),
        coverage: share(&measured.coverage).map(left),
        outside: share(&measured.frame).map(lost),
        visible: share(&measured.visibility).map(left),
        visible_by_region: measured
            .visibility_by_region
            .iter()
            .filter_map(|(region, parts)| Some((region.clone(), left(parts.share_lost()?))))
            .collect(),
    }
}

fn share_of(value: f64, lo: f64, hi: f64) -> Share {
    let [value, lo, hi] = [value, lo, hi].map(|it| rounded(it.clamp(0.0, 1.0)));
    Share { value, lo, hi }
}

fn bin_of(bin: &HistogramBin) -> CellsBin {
    let HistogramBin { from, share, half_width } = *bin;
    CellsBin { from, people: share_of(share, share - half_width, share + half_width) }
}

/// A summary of the rescaling factors of the published cells; none without any.
fn dilution_of(factors: &[Stretch]) -> Option<RescalingFactor> {
    let cells = float(factors.len());
    let mean = |of: fn(&Stretch) -> f64| rounded(factors.iter().map(of).sum::<f64>() / cells);
    let each = || factors.iter().map(|it| rounded(it.factor));
    let range = Some([each().reduce(f64::min)?, each().reduce(f64::max)?]);
    Some(RescalingFactor { factor: mean(|it| it.factor), error: mean(|it| it.error), range })
}

/// To the hundred-thousandth.
fn rounded(number: f64) -> f64 {
    (number * 1e5).round() / 1e5
}

#[cfg(test)]
mod tests {
    use privacy::{CellLimit, Floor, PartSums, Proportion, Quorum, SeededEntropy};
    use publication::dimension::Dimension;

    use super::*;

    #[test]
    fn what_is_visible_is_told_where_both_sides_are_of_many() {
        let family = Family {
            rows: vec![Dimension::Site],
            limit: CellLimit::ONE,
            quality: None,
            marginals: Vec::new(),
            remainders: Vec::new(),
        };
        let visible = |people: u64, listed: u64, hidden: u64| {
            let cap = CellLimit::new(128).unwrap();
            let mut sums = PartSums::default();
            (0..people).for_each(|_| sums.add_rows(cap, listed, listed + hidden));
            let mut entropy = SeededEntropy::new(8412);
            let (rho, delta) = ("0.01".parse().unwrap(), "1e-12".parse().unwrap());
            let gate = Quorum::new(Floor::QUORUM, CellLimit::ONE, rho, delta).unwrap();
            let total = gate.release(people, &mut entropy).unwrap();
            let share = Proportion::new(cap, rho).unwrap();
            let visibility = share.release(total.as_ref(), sums, &mut entropy).unwrap();
            let visibility = Some(visibility);
            let measured = Quality {
                bounding: None,
                coverage: None,
                frame: None,
                visibility,
                visibility_by_region: Vec::new(),
            };
            record(&family, &measured, &[]).visible
        };
        let found = visible(10_000, 570, 30).unwrap();
        assert!((found.value - 0.95).abs() < 0.01, "{found:?}");
        assert!(found.lo < 0.95 && 0.95 < found.hi && found.hi - found.lo < 0.02, "{found:?}");
        // Two visits of each of 10,000 people are as much as 156 people may have at most.
        assert!(visible(10_000, 100, 2).is_some());
        // The exact small number is not revealed: only none, some, or all of them.
        assert_eq!([(570, 0), (120, 1), (0, 20)].map(|it| visible(5_000, it.0, it.1)), [None; 3]);
    }
}
