//! Reuses a stored answer that contains the requested cells, directly or as small sums, before the vault is read.
//!
//! The stored answer must be at least as accurate as requested, cover the same days, view and rows, and be no more
//! restricted than the question. Any further restriction must be on a person attribute that the stored answer has as a
//! column, because counts of people are additive over those. If it was measured again, the newest measurement applies.
//! Cells are summed only if all are published, for every requested group, and at most four at a time: the sum is then
//! at least half as accurate as a new measurement. Quantiles are not additive and come from a single cell. Reads only
//! published answers. Source: privacy model §8 (order of answers).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use planning::plan::{Family, Marginal, PrivatePlan, Quantiles, Sum};
use planning::policy::prior::NOISE_MOST;
use privacy::Rho;
use publication::dimension::Dimension;
use publication::{
    ALL, Filter, Manifest, MarginalRecord, Publication, QuantilesRecord, Sheet, SumRecord,
};

use crate::answer::groups;
use crate::error::Result;
use crate::price::{Priced, Reading, Readings};

/// The maximum number of cells in one sum.
const SUMMANDS_MAX: usize = 4;

/// What a cube must provide in addition to the question's own tables.
struct Wanted<'ask> {
    set: &'ask [Dimension],
    /// The dimensions of the question's own table.
    own: BTreeSet<Dimension>,
    only: &'ask BTreeMap<Dimension, BTreeSet<String>>,
    priced: &'ask Priced,
}

/// The first of `answers` that contains the requested cells, and where; `read` opens one. All cover the same days.
///
/// # Errors
/// Any error from `read`.
pub fn find<T>(
    priced: &Priced,
    answers: &[(Arc<Manifest>, T)],
    read: impl Fn(&T) -> Result<Publication>,
) -> Result<Option<(Publication, Readings)>> {
    let mut readings = priced.readings.iter();
    let (Some((set, reading)), None) = (readings.next(), readings.next()) else { return Ok(None) };
    let own = priced.plan.marginals().find(|it| it.1.name == reading.table);
    let own = own.map(|(family, it)| PrivatePlan::dimensions(family, it).into_iter().collect());
    let wanted = Wanted { set, own: own.unwrap_or_default(), only: &reading.only, priced };
    for (at, (manifest, _)) in answers.iter().enumerate() {
        let Some(further) = wanted.confined_further(manifest) else { continue };
        let again = answers.iter().skip(at).rfind(|it| asks_the_same(&it.0, manifest));
        let Some((manifest, folder)) = again else { continue };
        let publication = read(folder)?;
        let found = manifest.marginals.iter().find_map(|table| {
            let reading = wanted.reading(&publication.sheet, &table.name, &further)?;
            wanted.has_numbers(manifest, table).then_some(reading)
        });
        if let Some(reading) = found {
            return Ok(Some((publication, BTreeMap::from([(set.clone(), reading)]))));
        }
    }
    Ok(None)
}

impl Wanted<'_> {
    /// The conditions that a cube lacks, each on a person attribute; `None` if the cube is unusable.
    fn confined_further(&self, manifest: &Manifest) -> Option<Vec<Filter>> {
        let cube = manifest.question.as_ref().filter(|_| !manifest.unanswered)?;
        let plan = &self.priced.plan;
        // Tables of one family share each person's kept cells, and complementary suppression may hide a cell of one to
        // protect another: a table that is requested alone shows more.
        let alone = manifest.marginals.len() == 1;
        if cube.view != plan.view || manifest.floor != plan.floor.people() || !alone {
            return None;
        }
        if !self.own.iter().all(|it| manifest.codes_hash.contains_key(it.name())) {
            return None;
        }
        // `Run::answers` has compared the days.
        let own = |it: &&Filter| it.dimension != Dimension::Day;
        let further = plan.filters.iter().filter(own).filter(|it| !cube.filters.contains(it));
        let further: Vec<Filter> = further.cloned().collect();
        let of_people = further.iter().all(|it| it.dimension.partitions_people());
        let is_wider = |it: &Filter| plan.filters.iter().any(|of| it.contains(of));
        (cube.filters.iter().filter(own).all(is_wider) && of_people).then_some(further)
    }

    /// Whether a table has the count of people and all requested sums and quantiles, each at least as accurate as a new
    /// measurement.
    fn has_numbers(&self, manifest: &Manifest, table: &MarginalRecord) -> bool {
        let is_weighed = manifest.quality.iter().any(|it| it.weighed_by.is_some());
        let times = if is_weighed && self.priced.within.is_some() {
            u64::from(NOISE_MOST).pow(2)
        } else {
            1
        };
        let is_sure = |own: &str, wanted: Rho| {
            own.parse::<Rho>().is_ok_and(|own| own.nano() >= times * wanted.nano())
        };
        let has = |sum: &Sum| {
            let same = |it: &&SumRecord| it.measure == sum.measure && it.cap == sum.cap;
            table.sums.iter().find(same).is_some_and(|it| is_sure(&it.rho, sum.rho))
        };
        let tells = |quantiles: &Quantiles| {
            let same = |it: &&QuantilesRecord| it.measure == quantiles.measure;
            table.quantiles.iter().find(same).is_some_and(|it| is_sure(&it.rho, quantiles.rho))
        };
        // An answer of an earlier version may have paid more for the same noise, since it counted days that were not loaded.
        let is_within = |family: &Family, it: &Marginal| {
            let (paid, own) =
                (table.rho.parse().map_or(0, Rho::nano), it.contribution_bound(family).cells());
            let is_stated = self.priced.within.is_some() && it.weights.is_none();
            !is_stated
                || paid * u64::from(own) > it.rho.nano().saturating_sub(1) * u64::from(table.l0)
        };
        self.priced.plan.marginals().all(|(family, it)| {
            is_sure(&table.rho, it.rho)
                && is_within(family, it)
                && it.sums.iter().all(has)
                && it.quantiles.iter().all(tells)
        })
    }

    /// How to read the answer from a table, if the table contains all of it.
    fn reading(&self, sheet: &Sheet, table: &str, further: &[Filter]) -> Option<Reading> {
        let dimensions = dimensions(sheet, table);
        let needed = self.own.iter().copied().chain(further.iter().map(|it| it.dimension));
        let needed: BTreeSet<Dimension> = needed.collect();
        let more = dimensions.difference(&needed).all(|it| it.partitions_people());
        if !dimensions.is_superset(&needed) || !more {
            return None;
        }
        let mut only = self.only.clone();
        // The rows read from the question's own table satisfy its conditions.
        for Filter { dimension, bins } in further {
            only.entry(*dimension).or_insert_with(|| bins.iter().cloned().collect());
        }
        let reading = Reading { table: table.to_owned(), only };
        let ranked = self.priced.plan.marginals().any(|it| it.1.quantiles.is_some());
        let most = if ranked { 1 } else { SUMMANDS_MAX };
        let whole = groups(sheet, self.set, &reading).iter().all(|group| {
            group.len() == 1 || group.len() <= most && group.iter().all(|it| it.people.is_some())
        });
        whole.then_some(reading)
    }
}

/// Whether two answers are measurements of one question.
pub fn asks_the_same(one: &Manifest, other: &Manifest) -> bool {
    let tables = |of: &Manifest| -> Vec<_> {
        let own = of.marginals.iter();
        own.map(|it| {
            // L and the bounds of sums are measured, and differ from one measurement to the next.
            let sums: Vec<_> =
                it.sums.iter().map(|it| (it.measure, it.cap, it.rho.clone())).collect();
            let quantiles =
                it.quantiles.as_ref().map(|it| (it.measure, it.edges.clone(), it.rho.clone()));
            (it.name.clone(), it.rho.clone(), sums, quantiles)
        })
        .collect()
    };
    let asked = |of: &Manifest| of.question.as_ref().map(|it| (it.view, it.filters.clone()));
    asked(one) == asked(other)
        && one.facts().code_lists() == other.facts().code_lists()
        && !one.unanswered
        && tables(one) == tables(other)
}

/// The dimensions of a table: those for which its rows have a value.
fn dimensions(sheet: &Sheet, table: &str) -> BTreeSet<Dimension> {
    let Some(row) = sheet.rows.iter().find(|it| it.level == *table) else { return BTreeSet::new() };
    let named = sheet.keys.iter().zip(&row.labels).filter(|it| it.1.as_str() != ALL);
    named.map(|it| *it.0).collect()
}
