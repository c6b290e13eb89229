//! Composition and index in tables whose totals are labelled `any`: of named lists, and of places by sites.
//!
//! Source: products §12, §13.

use std::collections::BTreeMap;

use publication::dimension::Dimension;
use publication::{ANY, Metrics, Ratio};

use super::{BASE, Source};
use planning::plan::PrivatePlan;

/// The denominator of place by web.
const OF_BOTH: &str = "people with a stay who visited any listed site";

/// Each list's groups of people, against the same groups of `any`.
pub(super) fn of_lists(source: &Source<'_>, out: &mut Metrics) {
    let audiences: BTreeMap<&str, Ratio> =
        source.published(&[Dimension::List]).map(|it| (it.0[0], it.2)).collect();
    let tables = source.plan.marginals();
    for (family, table) in tables.filter(|it| it.0.rows == [Dimension::List] && !it.1.by.is_empty())
    {
        let keys = PrivatePlan::dimensions(family, table);
        let of_any = source.published(&keys).filter(|it| it.0[0] == ANY);
        let groups: BTreeMap<Vec<&str>, Ratio> =
            of_any.map(|it| (it.0[1..].to_vec(), it.2)).collect();
        for (labels, row, people) in source.published(&keys) {
            let (audience, all) = (audiences.get(labels[0]).copied(), audiences.get(ANY).copied());
            let index = match labels[0] {
                ANY => Some(Ratio::exact(100.0)),
                _ => index(
                    source,
                    &row.level,
                    [Some(people), audience, groups.get(&labels[1..]).copied(), all],
                ),
            };
            out.push(source.metric(
                "composition",
                row,
                source.share_of_people(&row.level, Some(people), audience),
                "its audience",
            ));
            out.push(source.metric("index", row, index, BASE));
        }
    }
}

/// Each site's reach in each place, against its reach in any place; and each place's share of the site's people.
pub(super) fn of_places(source: &Source<'_>, out: &mut Metrics) {
    for family in source.plan.families.iter().filter(|_| source.plan.view.is_crossed()) {
        let totals = source.published(&family.rows).filter(|it| it.0.contains(&ANY));
        let totals: BTreeMap<Vec<&str>, Ratio> = totals.map(|it| (it.0, it.2)).collect();
        for (labels, row, people) in source.published(&family.rows) {
            let [place, site] = labels[..] else { continue };
            let [of_place, of_site, all] =
                [[place, ANY], [ANY, site], [ANY, ANY]].map(|it| totals.get(&it[..]).copied());
            let people = Some(people);
            let share = |whole| source.share_of_people(&row.level, people, whole);
            let mut add = |name, value, base| out.push(source.metric(name, row, value, base));
            match (place, site) {
                (ANY, ANY) => {}
                (ANY, _) => {
                    add("reach", share(all), OF_BOTH);
                    add("index", Some(Ratio::exact(100.0)), OF_BOTH);
                }
                (_, ANY) => add("composition", share(all), OF_BOTH),
                _ => {
                    add(
                        "reach",
                        share(of_place),
                        "people of the place who visited any listed site",
                    );
                    add("composition", share(of_site), "its audience with a stay anywhere");
                    add(
                        "index",
                        index(source, &row.level, [people, of_place, of_site, all]),
                        OF_BOTH,
                    );
                }
            }
        }
    }
}

/// 100 times the people of a cell over those that it would have if its row and its column were independent.
fn index(
    source: &Source<'_>,
    level: &str,
    [cell, row, column, all]: [Option<Ratio>; 4],
) -> Option<Ratio> {
    // An index is either share of its cell over a printed share, and so would give a withheld one away.
    source.share_of_people(level, cell, row)?;
    source.share_of_people(level, cell, column)?;
    Ratio::of([cell?, row?, column?, all?], |[cell, row, column, all]| {
        100.0 * (cell / row) / (column / all)
    })
}
