//! Visits and minutes per person, share of time, daily reach, GRP and the daypart profile. Source: products §12.

use std::collections::BTreeMap;

use publication::dimension::Dimension;
use publication::dimension::lists::MEMBERS_OF;
use publication::{Measure, Metrics, Ratio};

use super::{BASE, Source, grp, per_person, share_of_amount};

pub(super) fn add(source: &Source<'_>, out: &mut Metrics) {
    if !source.plan.view.is_of_web() {
        return;
    }
    let bases = MEMBERS_OF.iter().flat_map(|it| source.tables.of_rows(*it).by(&[]));
    let bases: Vec<_> = bases.map(|it| it.1).collect();
    let all_minutes = bases.iter().find_map(|it| source.sum(it, Measure::Minutes));
    for dimension in MEMBERS_OF {
        let own = source.tables.of_rows(dimension).by(&[]).map(|it| it.1);
        let base = own.chain(bases.iter().copied()).find_map(|it| it.people).map(Ratio::from);
        let mut visits_of = BTreeMap::new();
        for (labels, row, people) in source.published(&[dimension]) {
            let [visits, minutes, daily] = [Measure::Rows, Measure::Minutes, Measure::AverageDay];
            let (sum, people) = (|it| source.sum(row, it), Some(people));
            visits_of.insert(labels[0], sum(visits));
            let metrics = [
                (visits, "visits_per_person", per_person(sum(visits), people), "its audience"),
                (minutes, "minutes_per_person", per_person(sum(minutes), people), "its audience"),
                (
                    minutes,
                    "share_of_time",
                    share_of_amount(sum(minutes), all_minutes),
                    "minutes at all listed sites",
                ),
                (daily, "daily_reach", source.share_of_people(&row.level, sum(daily), base), BASE),
                (visits, "grp", grp(sum(visits), base), BASE),
            ];
            let measured = metrics.into_iter().filter(|it| source.measures(row, it.0));
            measured.for_each(|it| out.push(source.metric(it.1, row, it.2, it.3)));
        }
        for (labels, row, _) in source.published(&[dimension, Dimension::Daypart]) {
            if source.measures(row, Measure::Rows) {
                let all = visits_of.get(labels[0]).copied().flatten();
                let own = share_of_amount(source.sum(row, Measure::Rows), all);
                out.push(source.metric("daypart_share", row, own, "its visits at any time of day"));
            }
        }
    }
}
