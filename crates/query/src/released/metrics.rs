//! `released.<product>_metrics`: the `metrics.csv` of the current release of each month, as one table.

use std::sync::Arc;

use arrow::array::{ArrayRef, Float64Array, RecordBatch, StringArray};
use engine::publish;
use engine::run::Places;
use error::Code;
use ledger::disk::Machine;
use publication::dimension::Dimension;
use publication::{Metric, Metrics, Ratio};
use reference::Geography;

use super::cache::Of;
use super::{AuthorityLimit, Listed};
use crate::error::{Error, Result};
use crate::fixed::Fixed;

/// The end of the table's name.
pub(super) const SUFFIX: &str = "_metrics";

/// Whether any of these releases has metrics.
pub(super) fn exist(releases: &[Listed]) -> bool {
    releases.iter().any(|it| it.folder.join(Metrics::FILE).exists())
}

/// The table of these files of releases, and its size in bytes.
pub(super) fn read((listed, places, coarse): &Of, geography: &Geography) -> Result<(Fixed, usize)> {
    let (mut all, mut periods) = (Metrics::default(), Vec::new());
    let mut levels = reference::Levels::default();
    for release in listed {
        let folder = release.folder.parent().unwrap_or(&release.folder);
        let manifest = publish::read_manifest(&Machine, folder, &release.digest)?;
        let own = Metrics::read(&|it| std::fs::read(it), folder, &manifest)?;
        levels = manifest.level_names();
        all.columns.extend(own.columns);
        let limit = coarse.then(|| AuthorityLimit::new(geography, &manifest.coverage));
        all.rows
            .extend(own.rows.into_iter().filter(|it| is_open(it, places.as_ref(), limit.as_ref())));
        periods.resize(all.rows.len(), release.period.as_str());
    }
    let rows: Vec<_> = periods.into_iter().zip(&all.rows).collect();
    let text = |of: &dyn Fn(&Metric) -> &str| -> ArrayRef {
        Arc::new(StringArray::from_iter_values(rows.iter().map(|it| of(it.1))))
    };
    let number = |of: fn(Ratio) -> f64| -> ArrayRef {
        Arc::new(rows.iter().map(|it| it.1.value.map(of)).collect::<Float64Array>())
    };
    let periods: ArrayRef = Arc::new(StringArray::from_iter_values(rows.iter().map(|it| it.0)));
    let mut columns = vec![
        ("period", periods),
        ("metric", text(&|it| &it.name)),
        ("level", text(&|it| &it.level)),
    ];
    columns.extend(all.keys().into_iter().map(|key| (key, text(&|it| it.label(key)))));
    columns.extend([
        ("value", number(|it| it.value)),
        ("value_lo", number(|it| it.lo)),
        ("value_hi", number(|it| it.hi)),
        ("status", text(&|it| it.status())),
        ("base", text(&|it| &it.base)),
    ]);
    let columns = columns.into_iter().map(|(name, column)| (levels.own(name), column, true));
    let batch = RecordBatch::try_from_iter_with_nullable(columns)
        .map_err(|cause| Error::fault_from(Code::F03, cause))?;
    let bytes = batch.get_array_memory_size();
    Ok((Fixed::new(batch), bytes))
}

/// Whether a partner may read a metric, by the rules of cells. A composition or an index would reveal a total over all
/// places, and a share of a place reveals that place's total.
pub(super) fn is_open(
    metric: &Metric,
    places: Option<&Places>,
    limit: Option<&AuthorityLimit>,
) -> bool {
    let keys = || metric.labels.iter().map(|(key, label)| (Dimension::named(key), label.as_str()));
    let is_of_all = metric.name == "composition" || metric.name.ends_with("index");
    let decides = |key: Dimension| match metric.name.as_str() {
        "catchment_share" | "cross_visit_share" => {
            matches!(key, Dimension::PresentIn | Dimension::PresentLad)
        }
        "penetration" => key.is_home(),
        _ => true,
    };
    let is_within = |places: &Places| {
        keys().any(|it| it.0.is_some_and(|key| decides(key) && places.hold(key, it.1)))
    };
    let is_allowed = |limit: &AuthorityLimit| {
        keys().all(|(key, label)| key.is_some_and(|key| !key.is_fine() && limit.allows(key, label)))
    };
    places.is_none_or(|it| !is_of_all && is_within(it)) && limit.is_none_or(is_allowed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_is_open_only_to_a_partner_who_has_the_place_of_its_base() {
        let leeds = Places::new(Geography::built_in(), &["LS".to_owned()]).unwrap();
        let open = |name: &str, place: &str, other: (&str, &str)| {
            let metric = Metric::new(name, "table", [("present_in", place), other], None, "people");
            is_open(&metric, Some(&leeds), None)
        };
        assert!(open("catchment_share", "LS1", ("area", "M")));
        assert!(!open("catchment_share", "M1", ("area", "LS")));
        assert!(open("penetration", "M1", ("area", "LS")));
        assert!(!open("penetration", "LS1", ("area", "M")));
        assert!(!open("cross_visit_share", "M1", ("also_in", "LS1")));
    }
}
