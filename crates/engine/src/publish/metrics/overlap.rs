//! Duplication, cross-visiting, and net, exclusive, incremental, unique and stacked reach of a named list.
//!
//! Each count is a sum of combinations, which have nobody in common, so all identities between counts hold exactly. A
//! hidden combination counts as zero, and raises the upper end by the most that it can hold. Source: products §12.

use publication::dimension::Dimension;
use publication::dimension::lists::NamedList;
use publication::{Metric, Metrics, Ratio, Row};

use super::{BASE, Source};

const PEOPLE: &str = "people";

/// The combinations of one list.
struct Combinations<'release> {
    list: &'release NamedList,
    /// That of the members with the bits b is the bth, from 1.
    rows: &'release [&'release Row],
    /// What a hidden combination holds at most: one of T + 2σ people is published 98 times in 100.
    hidden_most: f64,
    /// People with any listed site.
    base: Option<Ratio>,
}

/// A number, and whether it needs a hidden combination.
type Figure = (Option<Ratio>, bool);

pub(super) fn add(source: &Source<'_>, out: &mut Metrics) {
    let rows: Vec<&Row> = source.tables.by(&[Dimension::Combination]).map(|it| it.1).collect();
    let Some(any) = rows.last() else { return };
    let hidden_most = source.hidden_most(&any.level);
    let (named, base) = (source.plan.codes.named(), any.people.map(Ratio::from));
    for (list, cells) in named.all().iter().zip(named.combinations()) {
        let own =
            Combinations { list, rows: rows.get(cells).unwrap_or_default(), hidden_most, base };
        own.of_members(source, out);
        for (member, other) in (0..list.members.len()).flat_map(|it| own.pairs(it)) {
            own.of_pair(source, member, other, out);
        }
    }
}

impl Combinations<'_> {
    /// The people of the combinations whose bits are `wanted`; none if hidden ones may hold more than the published.
    fn people(&self, wanted: impl Fn(usize) -> bool) -> Figure {
        let own = || (1..).zip(self.rows).filter(|it| wanted(it.0)).map(|it| it.1.people);
        let sum = Ratio::sum(own().flatten().map(Ratio::from));
        let hidden: f64 = own().filter(Option::is_none).map(|_| self.hidden_most).sum();
        let sum = Ratio { hi: sum.hi + hidden, ..sum }.rounded(0);
        (Some(sum).filter(|it| it.value > hidden), hidden > 0.0)
    }

    fn pairs(&self, member: usize) -> impl Iterator<Item = (usize, usize)> + use<> {
        (0..self.list.members.len()).filter(move |it| *it != member).map(move |it| (member, it))
    }

    fn metric(&self, name: &str, members: &[usize], figure: Figure, base: &str) -> Metric {
        let members = members.iter().map(|it| self.list.members[*it].as_str());
        let labels = ["member", "other"].into_iter().zip(members);
        let labels =
            std::iter::once((Dimension::List.name(), self.list.name.as_str())).chain(labels);
        let level = self.rows.first().map_or("", |it| it.level.as_str());
        let is_partial = figure.1 && figure.0.is_some();
        Metric { is_partial, ..Metric::new(name, level, labels, figure.0, base) }
    }

    /// The metrics of the whole list, and of each member in it.
    fn of_members(&self, source: &Source<'_>, out: &mut Metrics) {
        let level = self.rows.first().map_or("", |it| it.level.as_str());
        let reach = |(people, is_partial): Figure| {
            (source.share_of_people(level, people, self.base), is_partial)
        };
        let all = self.people(|_| true);
        out.push(self.metric("net_reach", &[], all, PEOPLE));
        out.push(self.metric("reach", &[], reach(all), BASE));
        for member in 0..self.list.members.len() {
            let (own, up_to) = (1_usize << member, (2_usize << member) - 1);
            let audience = self.people(|it| it & own != 0);
            let metrics = [
                ("audience", audience, PEOPLE),
                ("reach", reach(audience), BASE),
                ("unique", self.people(|it| it == own), PEOPLE),
                ("stacked_incremental", self.people(|it| it & up_to == own), PEOPLE),
                ("stacked_reach", self.people(|it| it & up_to != 0), PEOPLE),
            ];
            for (name, figure, base) in metrics {
                out.push(self.metric(name, &[member], figure, base));
            }
        }
    }

    /// The metrics of a member with another one.
    fn of_pair(&self, source: &Source<'_>, member: usize, other: usize, out: &mut Metrics) {
        let (first, second) = (1_usize << member, 1_usize << other);
        let pair = first | second;
        let [both, only, added] =
            [pair, first, second].map(|own| self.people(|it| it & pair == own));
        // Both need people in the rest, so neither says what everybody in an audience does.
        let of_member = both.0.zip(only.0).and_then(|it| Ratio::share(it.0, it.1));
        let index = || {
            // With the share above, the index gives away the other member's reach.
            let level = self.rows.first()?.level.as_str();
            source.share_of_people(level, self.people(|it| it & second != 0).0, self.base)?;
            Ratio::of([both.0?, only.0?, added.0?, self.base?], |[both, only, added, base]| {
                100.0 * (both / (both + only)) / ((both + added) / base)
            })
        };
        let metrics = [
            ("duplication", both, PEOPLE),
            ("duplication_share", (of_member, both.1 || only.1), "the audience of the member"),
            ("cross_visiting_index", (index(), both.1 || only.1 || added.1), BASE),
            ("net_reach", self.people(|it| it & pair != 0), PEOPLE),
            ("exclusive", only, PEOPLE),
            ("incremental", added, PEOPLE),
        ];
        for (name, figure, base) in metrics {
            out.push(self.metric(name, &[member, other], figure, base));
        }
    }
}
