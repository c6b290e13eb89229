//! Scores release folders against what the simulated people really did, for the rehearsal and the demo.
//!
//! 1. `release` reads each folder as a recipient would, and learns its tables from their rows.
//! 2. The people's diaries are replayed. `facts` says what each product counts of a diary.
//! 3. `tally` groups these facts by the columns of each table.
//! 4. `figure` compares the published cells with the true ones.
//!
//! No code that loads, infers or counts for a release takes part. Manual: docs/rehearsal.md.

mod bands;
mod facts;
mod figure;
mod lists;
mod pools;
mod release;
mod tally;
#[cfg(test)]
mod tests;
mod town;
mod truth_files;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use crate::diary::Diary;
use facts::{Scene, Source};
pub use figure::{FigureScore, Overall};
use lists::NamedList;
use release::Release;
use tally::{Member, Tally};
pub use town::{Address, CensusGroup, Position, Town, Zones, Zoning};
#[doc(hidden)]
pub use truth_files::score_and_keep_truth;

/// A file that cannot be scored.
#[derive(Debug, thiserror::Error)]
#[error("cannot read {}: {cause}", path.display())]
pub struct ScoreError {
    path: PathBuf,
    cause: String,
}

impl ScoreError {
    fn new(path: &Path, cause: &dyn std::fmt::Display) -> Self {
        Self { path: path.to_owned(), cause: cause.to_string() }
    }
}

/// The public choices of an operator, which give the labels of its releases their meaning.
pub struct Choices<'own> {
    /// The geography.
    pub zoning: &'own Zoning,
    /// The codes of the sectors of each own zone, by its name.
    pub own_zones: &'own BTreeMap<String, Vec<String>>,
    /// The policy's folder, which has the named lists of sites.
    pub policy_dir: &'own Path,
}

/// How near one release is to the truth.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ProductScore {
    /// The product.
    pub product: String,
    /// The release.
    pub release: String,
    /// Its figures of customers together.
    pub customers: Overall,
    /// Its population figures together, against all adults; none if it has none.
    pub population: Option<Overall>,
    /// Each measure of each table.
    pub figures: Vec<FigureScore>,
    /// What it publishes and nothing here can judge.
    pub without_truth: Vec<String>,
}

/// Scores releases of the month in which a town's days lie.
///
/// # Errors
/// [`ScoreError`] naming a file of a release or of the policy that cannot be read.
pub fn score(
    town: &Town,
    choices: &Choices,
    folders: &[PathBuf],
) -> Result<Vec<ProductScore>, ScoreError> {
    Ok(count(town, choices, folders, &mut |_| ())?.into_iter().map(Scoring::finish).collect())
}

/// Counts the truth of each release, and shows every diary to `also`.
fn count(
    town: &Town,
    choices: &Choices,
    folders: &[PathBuf],
    also: &mut dyn FnMut(&Diary),
) -> Result<Vec<Scoring>, ScoreError> {
    let mut products = Vec::new();
    for release in Release::read_all(folders)? {
        products.push(Scoring::begin(release, town, choices)?);
    }
    let mut number = 0;
    town.replay(|diary| {
        number += 1;
        also(diary);
        for Scoring { source, lists, tallies, .. } in &mut products {
            let (facts, is_counted) = match source {
                Some(Source::Customers(facts)) => (facts, true),
                Some(Source::Consenting(facts)) => (facts, diary.consents),
                _ => continue,
            };
            // A product with any table by home leaves people without one out of all its tables.
            if diary.is_outsider && tallies.iter().flatten().any(Tally::is_by_home) {
                continue;
            }
            let scene = Scene { town, choices, lists };
            let member = Member::customer(number, diary, scene.zones(diary.home), is_counted);
            for tally in tallies.iter_mut().flatten() {
                facts(&scene, diary, &mut tally.counter(&member));
            }
        }
    });
    for Scoring { source, lists, tallies, .. } in &mut products {
        let Some(Source::Foreigners(facts)) = source else { continue };
        let scene = Scene { town, choices, lists };
        for (number, visit) in town.foreign_visits() {
            for tally in tallies.iter_mut().flatten() {
                facts(&scene, number, &visit, &mut tally.counter(&Member::foreigner(number)));
            }
        }
    }
    Ok(products)
}

/// A release whose truth is being counted.
struct Scoring {
    release: Release,
    source: Option<Source>,
    lists: Vec<NamedList>,
    /// One for each table; none where nothing is published, which scores zero whatever the truth is.
    tallies: Vec<Option<Tally>>,
}

impl Scoring {
    fn begin(release: Release, town: &Town, choices: &Choices) -> Result<Self, ScoreError> {
        let tallies = release.tables.iter().map(|table| {
            (table.publishes() && !table.has_remainders).then(|| Tally::new(table, &town.days))
        });
        Ok(Self {
            source: facts::source_of(&release.product),
            lists: lists::read(choices.policy_dir, &release.product)?,
            tallies: tallies.collect(),
            release,
        })
    }

    fn finish(self) -> ProductScore {
        let Release { id, product, tables, derived } = self.release;
        let (mut figures, mut without_truth) = (Vec::new(), Vec::new());
        for (table, tally) in tables.iter().zip(&self.tallies) {
            let name = &table.name;
            if self.source.is_none() || table.has_remainders {
                without_truth.extend(table.publishes().then(|| format!("table {name}")));
                continue;
            }
            if let Some(column) = tally.as_ref().and_then(Tally::unknown_column) {
                without_truth.push(format!("table {name} (by {column})"));
                continue;
            }
            without_truth.extend(table.has_passers.then(|| format!("passers of {name}")));
            for figure in &table.figures {
                match tally.as_ref().map_or(Some(BTreeMap::new()), |tally| tally.truth_of(figure)) {
                    Some(truth) => figures.push(FigureScore::of(table, figure, &truth)),
                    None => without_truth.push(format!("{} of {name}", figure.column())),
                }
            }
        }
        without_truth.extend(derived);
        let (of_adults, of_customers): (Vec<_>, Vec<_>) =
            figures.iter().partition(|figure| figure.is_population);
        ProductScore {
            product,
            release: id,
            customers: Overall::of(&of_customers),
            population: (!of_adults.is_empty()).then(|| Overall::of(&of_adults)),
            figures,
            without_truth,
        }
    }
}
