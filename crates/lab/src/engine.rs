//! The program itself, as attacks meet it: a simulated instance that is driven by commands and over HTTP.
//!
//! (1) Write a town's raw files, and let the program load them. (2) For each release, copy the loaded instance and give
//! the copy the policy under test, so that every release has a whole budget and new noise. (3) Read what was published.
//! The operator's own data, keys and ledger are never opened. A release that publishes too little resists every attack:
//! the town is then made larger once, and otherwise the release is reported as not attacked.

mod instance;
mod policy;
mod sheet;
pub(crate) mod survey;
pub(crate) mod trial;
mod wire;

use std::path::{Path, PathBuf};

use fastrand::Rng;

pub(crate) use instance::Instance;
pub(crate) use policy::Policy;
pub use policy::PolicyFiles;
pub(crate) use sheet::{FileRow, Sheet};
pub(crate) use wire::{Observed, PARTNERS, Protocol, Server, Timed};

use crate::error::LabError;
use crate::world::planted::Town;

/// The products whose true counts the town knows.
const PRODUCTS: [&str; 3] = ["residents", "presence", "web_audience"];

/// A question with one cell for each group.
pub(crate) const QUESTION: &str = "SELECT sector, age_band, COUNT(DISTINCT subscriber_id) AS people \
                                   FROM subscriber GROUP BY sector, age_band";

/// The people of a group: four standard deviations above the threshold of a default question, or four times that.
const SIZES: [u32; 2] = [400, 1_600];

/// What an attacker reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    Product(String),
    Question,
}

/// A simulated instance of the program, with releases to attack.
pub struct Engine {
    program: PathBuf,
    pub(crate) town: Town,
    pub(crate) policy: Policy,
    /// The loaded town, of which nothing was released.
    loaded: Instance,
    /// Independent releases of each source.
    pub(crate) released: Vec<(Source, Vec<Sheet>)>,
    /// The sources that cannot be attacked, each with the reason.
    left_out: Vec<String>,
}

impl Source {
    /// Its name in reports.
    pub fn name(&self) -> String {
        match self {
            Self::Product(name) => format!("product {name}"),
            Self::Question => "a question by sector and age".to_owned(),
        }
    }
}

impl Engine {
    /// Lets `program` load a town from `seed` and release it under `policy`, or under its default policy.
    ///
    /// # Errors
    /// [`LabError::Engine`] when the program fails, or no release publishes enough to be attacked.
    pub fn prepare(
        program: &Path,
        policy: Option<&PolicyFiles>,
        seed: u64,
        quick: bool,
    ) -> Result<Self, LabError> {
        let of_size = |people| {
            let town =
                Town::generated(if quick { 4 } else { 8 }, people, &mut Rng::with_seed(seed));
            let loaded = Instance::load(program, &town.files(0))?;
            let policy = match policy {
                Some(files) => Policy::read(|name| files.text(name))?,
                None => Policy::read(|name| loaded.read(&format!("policy/{name}")))?,
            };
            let (program, released, left_out) = (program.to_owned(), Vec::new(), Vec::new());
            let mut engine = Self { program, town, policy, loaded, released, left_out };
            let is_large_enough = engine.release_all(if quick { 2 } else { 6 })?;
            Ok::<_, LabError>((engine, is_large_enough))
        };
        let engine = match of_size(SIZES[0])? {
            (engine, true) => engine,
            _ => of_size(SIZES[1])?.0,
        };
        if engine.released.is_empty() {
            return Err(LabError::Engine(engine.left_out.join(" ")));
        }
        Ok(engine)
    }

    /// What the attacks do not cover under this policy, a sentence each.
    #[must_use]
    pub fn left_out(&self) -> &[String] {
        &self.left_out
    }

    /// Releases every source `times` times; returns whether each published enough.
    fn release_all(&mut self, times: usize) -> Result<bool, LabError> {
        let mut is_large_enough = true;
        let (products, others): (Vec<String>, Vec<String>) =
            self.policy.products().partition(|it| PRODUCTS.contains(&it.as_str()));
        self.left_out.extend((!others.is_empty()).then(|| {
            format!(
                "Not attacked under this policy: {} (the simulated town has no true counts for them; `every-product` attacks the default products at a stated price).",
                others.join(", ")
            )
        }));
        for source in products.into_iter().map(Source::Product).chain([Source::Question]) {
            let mut leave = |why: &str| {
                self.left_out
                    .push(format!("Not attacked in the program: {} ({why}).", source.name()));
            };
            let release = |_| release(&self.loaded, (&self.policy, &self.town), &source);
            let sheets = match (0..times).map(release).collect::<Result<Vec<_>, _>>() {
                Err(LabError::Refused(why)) => {
                    leave(&why);
                    continue;
                }
                sheets => sheets?,
            };
            // A question's bound is tight, and a threshold that hides low draws would make its noise look smaller.
            let percent = if source == Source::Question { 99 } else { 50 };
            let shown: usize = sheets.iter().map(|it| it.own.iter().flatten().count()).sum();
            if 100 * shown < percent * times * self.town.large().count() {
                leave("it publishes too few cells of the simulated town");
                is_large_enough = false;
                continue;
            }
            self.released.push((source, sheets));
        }
        Ok(is_large_enough)
    }

    /// One release of a source, if it can be attacked.
    pub(crate) fn first(&self, source: &Source) -> Option<&Sheet> {
        self.released.iter().find(|it| it.0 == *source)?.1.first()
    }

    /// A town with `more` further planted people in each group, loaded.
    pub(crate) fn load_town(&self, town: &Town, more: u32) -> Result<Instance, LabError> {
        Instance::load(&self.program, &town.files(more))
    }

    /// A new release of a source from a loaded town.
    pub(crate) fn release(&self, loaded: &Instance, source: &Source) -> Result<Sheet, LabError> {
        release(loaded, (&self.policy, &self.town), source)
    }

    /// A new copy of the town under the policy, with the products that can be attacked.
    pub(crate) fn month(&self) -> Result<Instance, LabError> {
        let is_wanted = |name: &str| self.first(&Source::Product(name.to_owned())).is_some();
        self.loaded.copy(&self.policy.files(is_wanted, true))
    }

    /// How many published 95 % intervals of single groups contain the true count, and how many there are.
    pub(crate) fn intervals(&self, sheets: &[Sheet]) -> [usize; 2] {
        let cells = sheets.iter().flat_map(|it| &it.cells);
        let holds = cells.filter_map(|it| match it.groups[..] {
            [group] => Some(it.interval.contains(&f64::from(self.town.groups[group].exact()))),
            _ => None,
        });
        holds.fold([0, 0], |[right, all], holds| [right + usize::from(holds), all + 1])
    }
}

fn release(
    loaded: &Instance,
    (policy, town): (&Policy, &Town),
    source: &Source,
) -> Result<Sheet, LabError> {
    match source {
        Source::Product(name) => {
            let copy = loaded.copy(&policy.files(|it| it == name, false))?;
            let sheet = copy.release(name, town)?.pop();
            sheet.ok_or_else(|| LabError::Engine(format!("no release of {name} was published")))
        }
        Source::Question => loaded.copy(&policy.files(|_| false, false))?.ask(QUESTION, town),
    }
}
