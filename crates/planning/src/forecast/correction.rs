//! Corrects the model by published tables: if a site had three times the people that the model expects, so has each of
//! its hours. The table that shares the most columns with a question comes first, and others correct the remaining columns.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};

use publication::dimension::Dimension;
use publication::{Days, Period, View};

use super::habits::Share;
use super::model::{Model, Part, Scope};
use super::published::{PublishedTable, hidden_at_most};
use super::sample::combinations;

/// A table with more published cells takes too long to read for a forecast.
const CELLS_READ_MAX: u64 = 60_000;

/// The cells of a table that are compared with the model, for all cells of a question together.
const CELLS_COMPARED: usize = 4_000;

/// One published table beside the model.
pub struct Correction<'all> {
    pub table: &'all PublishedTable,
    model: &'all Model<'all>,
    scope: Scope,
    /// The rows that the table counts, if it leaves out those of residents.
    of_visitors: Option<Scope>,
    published: HashMap<Vec<String>, f64>,
    /// The bins of each of its dimensions, ascending by label.
    axes: Vec<Vec<Part>>,
    /// What an earlier correction has said of all cells together.
    level: f64,
    /// The ratios so far, by the first label of each part.
    known: HashMap<Vec<Option<String>>, f64>,
}

impl<'all> Correction<'all> {
    /// The corrections for a question about a view by these dimensions, and about these zones.
    pub fn all(
        model: &'all Model<'all>,
        tables: &'all [PublishedTable],
        view: View,
        dimensions: &BTreeSet<Dimension>,
        zones: &[String],
    ) -> Vec<Self> {
        let (mut all, mut corrected) = (Vec::<Self>::new(), BTreeSet::new());
        loop {
            // Only a table of the same view says how many people have a row at all.
            let sets_level = |table: &PublishedTable| {
                table.view == view
                    && view != View::Subscriber
                    && all.iter().all(|it| it.table.view != view)
            };
            let fit = |table: &'all PublishedTable| {
                let (shared, others): (Vec<Dimension>, Vec<_>) =
                    table.by.iter().partition(|it| dimensions.contains(it));
                let of_rows = shared.iter().filter(|it| !it.partitions_people()).count();
                // The model has the homes from `residents` already.
                let says_more = of_rows > 0
                    || sets_level(table)
                    || table.view == View::Subscriber && shared.iter().any(|it| !it.is_home());
                // Footfall counts who is there in an hour, and a question who arrives in it.
                let has_other_hours = table.manifest().properties().counts_non_residents()
                    && table
                        .by
                        .iter()
                        .any(|key| matches!(key, Dimension::Hour | Dimension::Daypart));
                let is_usable = says_more
                    && !has_other_hours
                    && tells_of(table.view, view)
                    && table.record.cells_released <= CELLS_READ_MAX
                    && shared.iter().all(|it| !corrected.contains(it))
                    && has_any(table, zones);
                let rank = (
                    Reverse(of_rows),
                    table.view != view,
                    others.len(),
                    Reverse(shared.len()),
                    table.record.cells_in_code_list,
                );
                is_usable.then_some((rank, table, shared))
            };
            let Some((_, table, shared)) =
                tables.iter().filter_map(fit).min_by_key(|(rank, ..)| *rank)
            else {
                return all;
            };
            let mut own = Self::new(model, table);
            if !sets_level(table) {
                own.level = own.ratio(&[], CELLS_COMPARED);
            }
            corrected.extend(shared);
            all.push(own);
        }
    }

    fn new(model: &'all Model<'all>, table: &'all PublishedTable) -> Self {
        let manifest = table.manifest();
        let month: Vec<_> =
            manifest.period.parse::<Period>().into_iter().flat_map(Period::days).collect();
        let loaded = manifest.days();
        let days = loaded.iter().flat_map(Days::positions).filter_map(|at| month.get(at).copied());
        let axis = |dimension: &Dimension| {
            let labels: BTreeSet<&String> = model.codes.list(*dimension).labels().iter().collect();
            model.parts(table.view, *dimension, labels.into_iter().map(|it| vec![it.clone()]))
        };
        let scope = model.scope(table.view, days);
        let mut of_visitors = scope.clone();
        of_visitors.share = Share { at_home: 0.0, elsewhere: 1.0 };
        Self {
            table,
            model,
            scope,
            of_visitors: manifest.properties().counts_non_residents().then_some(of_visitors),
            published: table.figures("people"),
            axes: table.by.iter().map(axis).collect(),
            level: 1.0,
            known: HashMap::new(),
        }
    }

    /// What the model's people of a cell are multiplied by; it is one of so many `cells`, whose parts are disjoint.
    pub fn factor(&mut self, cell: &[&Part], cells: usize) -> f64 {
        let first = |dimension: &Dimension| {
            cell.iter().find(|it| it.dimension == *dimension)?.labels.first().cloned()
        };
        let key: Vec<_> = self.table.by.iter().map(first).collect();
        let samples = if key.iter().all(Option::is_none) {
            CELLS_COMPARED
        } else {
            (CELLS_COMPARED / cells).max(16)
        };
        let ratio = self.known.get(&key).copied().unwrap_or_else(|| self.ratio(cell, samples));
        *self.known.entry(key).or_insert(ratio) / self.level
    }

    /// The published people over the model's, in up to `samples` cells of the table that have the bins of a cell.
    fn ratio(&self, cell: &[&Part], samples: usize) -> f64 {
        let axes = self.table.by.iter().zip(&self.axes).map(|(dimension, axis)| {
            let find = |label: &String| {
                axis.binary_search_by(|it| it.labels[0].cmp(label)).ok().map(|at| &axis[at])
            };
            match cell.iter().find(|it| it.dimension == *dimension) {
                Some(part) => part.labels.iter().filter_map(find).collect(),
                None => axis.iter().collect(),
            }
        });
        let axes: Vec<Vec<&Part>> = axes.collect();
        // A cell that the reader's agreement leaves out may have any size.
        let hidden_most = if self.table.release.is_whole() {
            hidden_at_most(&self.table.record)
        } else {
            f64::INFINITY
        };
        // One person on each side keeps the ratio of empty cells at 1.
        let (mut published, mut expected) = (1.0, 1.0);
        for (_, positions) in combinations(&axes.iter().map(Vec::len).collect::<Vec<_>>(), samples)
        {
            let own: Vec<&Part> = axes.iter().zip(positions).map(|(axis, at)| axis[at]).collect();
            let labels: Vec<String> = own.iter().map(|it| it.labels[0].clone()).collect();
            let people = self.model.people(&self.scope, &own);
            let counted =
                self.of_visitors.as_ref().map_or(people, |scope| self.model.people(scope, &own));
            published += self.published.get(&labels).copied().unwrap_or(counted.min(hidden_most));
            published += (people - counted).max(0.0);
            expected += people;
        }
        published / expected
    }
}

/// A table by zone says nothing of the zones of another release.
fn has_any(table: &PublishedTable, zones: &[String]) -> bool {
    let column = table.by.iter().position(|key| *key == Dimension::Zone);
    column.is_none_or(|column| {
        table.figures("people").keys().any(|labels| zones.contains(&labels[column]))
    })
}

/// Whether the tables of one view say something of the same columns in another.
fn tells_of(published: View, asked: View) -> bool {
    published == asked
        || match published {
            View::Subscriber => true,
            View::Visit => asked.is_crossed(),
            View::Stay => {
                asked.is_crossed() || matches!(asked, View::Presence | View::ZonePresence)
            }
            _ => false,
        }
}
