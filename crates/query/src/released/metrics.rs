//! `released.<product>_metrics`: the `metrics.csv` of the current release of each month, as one table.

use engine::run::Places;
use publication::Metric;
use publication::dimension::Dimension;

use super::AuthorityLimit;

/// The end of the table's name.
pub(super) const SUFFIX: &str = "_metrics";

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
    use reference::Geography;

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
