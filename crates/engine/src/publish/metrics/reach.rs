//! Daily, cumulative and k+ reach of named lists, their average day, frequency and GRP. Source: products §12.

use std::collections::BTreeMap;

use publication::dimension::Dimension::{Day, List, Span, VisitsAtLeast};
use publication::dimension::lists::SPANS;
use publication::{ANY, Measure, Metric, Metrics, Ratio};

use super::{BASE, Source, grp, per_person};

pub(super) fn add(source: &Source<'_>, out: &mut Metrics) {
    let base = source.published(&[List]).find(|it| it.0 == [ANY]).map(|it| it.2);
    for keys in [&[List][..], &[List, VisitsAtLeast], &[List, Span, Day]] {
        for (_, row, people) in source.published(keys).filter(|it| it.0[0] != ANY) {
            out.push(source.metric(
                "reach",
                row,
                source.share_of_people(&row.level, Some(people), base),
                BASE,
            ));
        }
    }
    for (_, row, people) in source.published(&[List]) {
        if source.measures(row, Measure::Rows) {
            let visits = source.sum(row, Measure::Rows);
            let frequency = per_person(visits, Some(people));
            out.push(source.metric("visits_per_person", row, frequency, "its audience"));
            out.push(source.metric("grp", row, grp(visits, base), BASE));
        }
    }
    let mut days = BTreeMap::<(&str, &str), Vec<Option<Ratio>>>::new();
    for (labels, row) in source.tables.by(&[List, Span, Day]) {
        if labels[1] == SPANS[0] && !source.tables.sheet.is_missing(row) {
            days.entry((labels[0], &row.level)).or_default().push(row.people.map(Ratio::from));
        }
    }
    for ((list, level), days) in days {
        let number: f64 = days.iter().map(|_| 1.0).sum();
        let all = days.into_iter().collect::<Option<Vec<Ratio>>>();
        let mean = all.map(|it| Ratio::sum(it).times(1.0 / number).rounded(0));
        let labels = [(List.name(), list)];
        out.push(Metric::new("average_day", level, labels, mean, "people on a loaded day"));
    }
}
