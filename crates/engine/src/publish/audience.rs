//! Chooses the pictures of audiences for a page, from the published cells and metrics of a release.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use estimator::report::{Meaning, Restated};
use publication::dimension::Dimension::{
    self, AgeBand, Brand, Category, Combination, Day, Daypart, GenderPlus, List, PresentIn,
    PresentLad, Site, Span, VisitsAtLeast,
};
use publication::dimension::lists::SPANS;
use publication::{ALL, ANY, Estimate, Metric, Ratio};
use reference::Geography;

use pages::report::{Curve, Drawing, Grid, Picture};

use super::tables::{Tables, shapes};

/// 10 rows of a table are shown, and 6 small charts.
const ROWS: usize = 10;
const CHARTS: usize = 6;

/// The short form of [`publication::COMPARABLE`].
const COMPARABLE: &str = "Mobile network customers aged 18+; not comparable with panels (all devices, 15+) or page views.";

/// The metrics of use, with their headings and the factor of their unit.
const USAGE: [(&str, &str, f64); 5] = [
    ("visits_per_person", "Visits per person", 1.0),
    ("minutes_per_person", "Minutes per person", 1.0),
    ("share_of_time", "Share of time among customers, %", 100.0),
    ("daily_reach", "Daily reach among customers, %", 100.0),
    ("grp", "GRP among customers", 1.0),
];

/// The same of a pair.
const PAIRS: [(&str, &str, f64); 6] = [
    ("duplication", "Both", 1.0),
    ("duplication_share", "% of the first, among customers", 100.0),
    ("cross_visiting_index", "Cross-visiting index among customers", 1.0),
    ("exclusive", "Only the first", 1.0),
    ("incremental", "Only the second", 1.0),
    ("net_reach", "Net reach", 1.0),
];

/// A release, and the pictures that were found in it.
struct Finder<'page> {
    tables: Tables<'page>,
    restated: &'page Restated,
    geography: &'page Geography,
    is_of_web: bool,
    pictures: Vec<Picture>,
}

/// The pictures of a release; none if it has no audiences.
pub(super) fn pictures(
    tables: Tables<'_>,
    restated: &Restated,
    geography: &Geography,
) -> Vec<Picture> {
    let is_of_web = tables.sheet.keys.iter().any(|it| it.is_of_sites() || it.is_of_lists());
    let mut finder = Finder { tables, restated, geography, is_of_web, pictures: Vec::new() };
    for dimension in
        [&[Site, Brand], Dimension::OWNER.as_slice(), &[Category, List, PresentIn, PresentLad]]
            .concat()
    {
        finder.audiences(dimension);
        finder.profiles(dimension);
        finder.dayparts(dimension);
    }
    finder.reach();
    finder.overlaps();
    finder.pairs_of_sites();
    for place in [PresentIn, PresentLad] {
        for site in [Category, Brand, Site] {
            finder.places(place, site);
        }
    }
    finder.pictures
}

fn heading(dimension: Dimension) -> &'static str {
    match dimension {
        Site => "Site",
        Brand => "Brand",
        Category => "Category",
        List => "List",
        _ if dimension.is_of_brands() => "Owner",
        _ => "Place",
    }
}

/// A grid of these rows and columns; `None` if none of its numbers is published.
fn grid<Row, Column>(
    corner: &'static str,
    rows: impl IntoIterator<Item = (String, Row)>,
    columns: &[(String, Column)],
    number: impl Fn(&Row, &Column) -> Option<Ratio>,
) -> Option<Grid> {
    let row =
        |(name, own): (String, Row)| (name, columns.iter().map(|it| number(&own, &it.1)).collect());
    let rows: Vec<(String, Vec<Option<Ratio>>)> = rows.into_iter().map(row).collect();
    let columns = columns.iter().map(|it| it.0.clone()).collect();
    rows.iter().flat_map(|it| &it.1).any(Option::is_some).then_some(Grid { corner, columns, rows })
}

/// Labels as the rows or columns of a grid, each once.
fn named<'label>(labels: impl IntoIterator<Item = &'label str>) -> Vec<(String, &'label str)> {
    let mut seen = BTreeSet::new();
    labels.into_iter().filter(|it| seen.insert(*it)).map(|it| (it.to_owned(), it)).collect()
}

/// The first few labels of people, the largest first.
fn largest<'label>(
    all: impl Iterator<Item = (&'label str, Option<Estimate>)>,
    few: usize,
) -> Vec<(&'label str, Estimate)> {
    let mut all: Vec<_> =
        all.filter(|it| it.0 != ANY).filter_map(|it| Some((it.0, it.1?))).collect();
    all.sort_by_key(|it| Reverse(it.1.value));
    all.truncate(few);
    all
}

impl<'page> Finder<'page> {
    fn add(&mut self, title: String, note: &str, drawing: Option<Drawing>) {
        let note = if self.is_of_web { format!("{note} {COMPARABLE}") } else { note.to_owned() };
        self.pictures.extend(drawing.map(|drawing| Picture { title, note, drawing }));
    }

    fn largest(&self, dimension: Dimension, few: usize) -> Vec<(&'page str, Estimate)> {
        largest(self.tables.by(&[dimension]).map(|it| (it.0[0], it.1.people)), few)
    }

    /// The same as the rows of a grid.
    fn rows(
        &self,
        dimension: Dimension,
        of: &[(&'page str, Estimate)],
    ) -> Vec<(String, &'page str)> {
        let name = |code| dimension.level().and_then(|it| self.geography.label_of(it, code));
        of.iter().map(|it| (name(it.0).unwrap_or(it.0).to_owned(), it.0)).collect()
    }

    /// The metrics with a name that have exactly these keys, by their labels.
    fn metric(&self, name: &'page str, keys: &[&str]) -> BTreeMap<Vec<&'page str>, Ratio> {
        let own = |it: &'page Metric| {
            let labels: Vec<&str> = keys.iter().map(|key| it.label(key)).collect();
            let is_wanted = it.labels.len() == keys.len() && !labels.contains(&ALL);
            Some((labels, it.value.filter(|_| is_wanted)?))
        };
        self.restated.release.metrics.named(name).filter_map(own).collect()
    }

    /// A table of these metrics, for rows that are named by their labels in `keys`.
    fn table(
        &self,
        (corner, keys): (&'static str, &[&str]),
        rows: impl IntoIterator<Item = (String, Vec<&'page str>)>,
        metrics: &[(&'static str, &str, f64)],
    ) -> Option<Drawing> {
        let columns = metrics.iter().map(|it| (it.1.to_owned(), (self.metric(it.0, keys), it.2)));
        let columns: Vec<_> = columns.filter(|it| !it.1.0.is_empty()).collect();
        let number = |row: &Vec<&'page str>,
                      (all, unit): &(BTreeMap<Vec<&'page str>, Ratio>, f64)| {
            all.get(row).map(|it| it.times(*unit))
        };
        grid(corner, rows, &columns, number).map(Drawing::Table)
    }

    /// Bars of the largest audiences, and how much these are used.
    fn audiences(&mut self, dimension: Dimension) {
        let largest = self.largest(dimension, ROWS);
        if largest.is_empty() || dimension.level().is_some() {
            return;
        }
        let (corner, what) = (heading(dimension), dimension.name());
        let bars = largest.iter().map(|it| (it.0.to_owned(), it.1)).collect();
        let rows = largest.iter().map(|it| (it.0.to_owned(), vec![it.0]));
        let usage = self.table((corner, &[what]), rows, &USAGE);
        // Where another product gives these audiences, a second measurement of them is only the base of shares.
        let is_estimated = self.tables.by(&[dimension]).next().is_some_and(|(_, row)| {
            self.restated.meaning(&row.level, "people") != Some(Meaning::Seen)
        });
        if is_estimated && (usage.is_none() || dimension == List) {
            let note = "People with at least one visit on the loaded days.";
            self.add(format!("Largest audiences by {what}"), note, Some(Drawing::Bars(bars)));
        }
        let note = "A visit ends after 30 minutes without a record, and each second of use belongs to one site. GRP is \
                    visits per 100 people who visited any listed site.";
        self.add(format!("Use by {what}"), note, usage);
    }

    /// The index of each gender and age band, crossed where a table crosses them.
    fn profiles(&mut self, dimension: Dimension) {
        let (mut groups, mut indices) = (Vec::new(), BTreeMap::new());
        for by in [&[GenderPlus][..], &[AgeBand], &[GenderPlus, AgeBand]] {
            let keys = [&[dimension][..], by].concat();
            let derived =
                self.metric("index", &keys.iter().map(|it| it.name()).collect::<Vec<_>>());
            for (labels, row) in self.tables.by(&keys) {
                let group = labels[1..].join(" ");
                let index = row.shares.index.or_else(|| derived.get(&labels).copied());
                indices.extend(index.map(|it| ((labels[0], group.clone()), it)));
                if !groups.contains(&group) {
                    groups.push(group);
                }
            }
        }
        let rows = self.rows(dimension, &self.largest(dimension, ROWS));
        let columns = named(groups.iter().map(String::as_str));
        let index =
            |row: &&'page str, group: &&str| indices.get(&(*row, (*group).to_owned())).copied();
        let heat = grid(heading(dimension), rows, &columns, index).map(Drawing::Heat);
        let among = if dimension == List { ", among customers" } else { "" };
        let title =
            format!("Index by gender and age, by {}{among}", heading(dimension).to_lowercase());
        self.add(
            title,
            "At 200, a group's share of the audience is twice its share of the base.",
            heat,
        );
    }

    fn dayparts(&mut self, dimension: Dimension) {
        let shares = self.metric("daypart_share", &[dimension.name(), Daypart.name()]);
        let columns = named(self.tables.by(&[dimension, Daypart]).map(|it| it.0[1]));
        let rows = self.rows(dimension, &self.largest(dimension, CHARTS));
        let share = |row: &&'page str, part: &&'page str| shares.get(&vec![*row, *part]).copied();
        let clocks = grid(heading(dimension), rows, &columns, share).map(Drawing::Clocks);
        let note = "The area of a wedge is its share of the visits, by the hour in which they began; the line is its 95% range.";
        self.add(format!("Time of day by {}", dimension.name()), note, clocks);
    }

    /// The curves of the lists, and their k+ reach.
    fn reach(&mut self) {
        let mut lists = BTreeMap::<&str, BTreeMap<&str, [Option<Estimate>; 2]>>::new();
        for (labels, row) in self.tables.by(&[List, Span, Day]) {
            if labels[0] != ANY && !self.tables.sheet.is_missing(row) {
                let day = lists.entry(labels[0]).or_default().entry(labels[2]).or_default();
                day[usize::from(labels[1] == SPANS[1])] = row.people;
            }
        }
        let curve = |(name, days): (&str, BTreeMap<&str, _>)| Curve {
            name: name.to_owned(),
            days: days.into_iter().map(|it| (it.0.to_owned(), it.1)).collect(),
        };
        lists.retain(|_, days| days.values().flatten().any(Option::is_some));
        let curves: Vec<Curve> = lists.into_iter().map(curve).collect();
        let note = "The line counts the people of the month up to each day, and a bar those of the day; a gap is not published.";
        self.add(
            "Cumulative reach".to_owned(),
            note,
            (!curves.is_empty()).then_some(Drawing::Curves(curves)),
        );
        let once = self.metric("reach", &[List.name()]);
        let more = self.metric("reach", &[List.name(), VisitsAtLeast.name()]);
        let levels = self.tables.by(&[List, VisitsAtLeast]).map(|it| it.0[1]);
        let columns: Vec<_> = named(["1"].into_iter().chain(levels))
            .into_iter()
            .map(|it| (it.0 + "+", it.1))
            .collect();
        let reach = |list: &&'page str, level: &&'page str| {
            let own =
                if *level == "1" { once.get(&vec![*list]) } else { more.get(&vec![*list, *level]) };
            own.map(|it| it.times(100.0))
        };
        let table = grid("List", self.rows(List, &self.largest(List, ROWS)), &columns, reach);
        let note = "People with at least so many visits, in per cent of those who visited any listed site.";
        self.add(
            "Reach by number of visits, among customers".to_owned(),
            note,
            table.map(Drawing::Table),
        );
    }

    /// The combinations of each list, and its pairs.
    fn overlaps(&mut self) {
        let members: Vec<&Metric> = self.restated.release.metrics.named("audience").collect();
        let mut people =
            self.tables.by(&[Combination]).map(|it| it.1.people).collect::<Vec<_>>().into_iter();
        for own in members.chunk_by(|one, other| one.label(List.name()) == other.label(List.name()))
        {
            let list = own[0].label(List.name());
            let names: Vec<&str> = own.iter().map(|it| it.label("member")).collect();
            let sets = people.by_ref().take((1 << names.len()) - 1).collect();
            let drawing = Drawing::Overlap(names.iter().map(|&it| it.to_owned()).collect(), sets);
            let note = "People by exactly which members they visited; nobody is in two rows.";
            self.add(format!("Overlap in {list}"), note, Some(drawing));
            let pairs =
                (0..names.len()).flat_map(|at| names[at + 1..].iter().map(move |it| (at, *it)));
            let rows = pairs
                .map(|(at, it)| (format!("{} and {it}", names[at]), vec![list, names[at], it]));
            let table = self.table(("Pair", &[List.name(), "member", "other"]), rows, &PAIRS);
            let note = "At a cross-visiting index of 100, the first's people visit the second as often as everybody does. \
                        A hidden combination widens a range.";
            self.add(format!("Pairs in {list}"), note, table);
        }
    }

    /// The pairs of sites with most people in common, each once.
    fn pairs_of_sites(&mut self) {
        let Some(second) = Dimension::ALSO_SITE else { return };
        let mut pairs: Vec<(String, Estimate)> = self
            .tables
            .by(&[Site, second])
            .filter(|(sites, _)| sites[0] < sites[1])
            .filter_map(|(sites, row)| Some((sites.join(" and "), row.people?)))
            .collect();
        pairs.sort_by_key(|(_, people)| Reverse(people.value));
        pairs.truncate(ROWS);
        let note = "People who used both sites on the loaded days. The data files have all pairs.";
        self.add(
            "Largest shared audiences".to_owned(),
            note,
            (!pairs.is_empty()).then_some(Drawing::Bars(pairs)),
        );
    }

    /// The index of the largest sites or categories in the largest places, and on maps of districts.
    fn places(&mut self, place: Dimension, site: Dimension) {
        let indices = self.metric("index", &[place.name(), site.name()]);
        let totals = |own: usize, few| {
            let totals = self.tables.by(&[place, site]).filter(move |it| it.0[1 - own] == ANY);
            largest(totals.map(|it| (it.0[own], it.1.people)), few)
        };
        let is_indexed = |it: &&str| indices.contains_key(&vec![ANY, *it]);
        let columns =
            named(totals(1, usize::MAX).into_iter().map(|it| it.0).filter(is_indexed).take(CHARTS));
        let index =
            |place: &&'page str, site: &&'page str| indices.get(&vec![*place, *site]).copied();
        let heat = grid("Place", self.rows(place, &totals(0, ROWS)), &columns, index);
        let note = "At 200, the people who stayed in a place are twice as likely to visit as everybody with a stay.";
        let districts = self.tables.by(&[place, site]).map(|it| it.0[0]);
        let districts = named(districts.filter(|it| place == PresentIn && *it != ANY));
        let codes: BTreeSet<&str> = districts.iter().map(|it| it.1).collect();
        let maps = grid("Place", districts, &columns, index);
        let maps = maps.map(|it| Drawing::Maps(it, shapes(self.geography, &codes)));
        self.add(format!("Map of the index by {}, among customers", site.name()), note, maps);
        self.add(
            format!("Index of the largest places by {}, among customers", site.name()),
            note,
            heat.map(Drawing::Heat),
        );
    }
}
