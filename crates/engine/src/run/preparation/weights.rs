//! Finds what population figures are based on: the census, and the current release of residents.

use error::Code;
use ledger::disk::Machine;
use publication::Period;
use publication::dimension::Codes;
use publication::product::RESIDENTS;

use crate::publish::{self, Weigher};
use crate::run::Run;
use crate::run::published::PublishedIndex;
use error::{Error, Result};
use vault::Vault;

/// Why a release has no population figures.
#[derive(Clone, Copy)]
pub(crate) enum Lack {
    Census,
    Residents(Period),
    CommonPlaces,
}

impl Lack {
    /// The cause, and the remedy.
    fn told(self) -> (String, &'static str) {
        match self {
            Self::Census => (
                "no census is loaded".to_owned(),
                "load a census as population.csv (docs/mapping.md)",
            ),
            Self::Residents(period) => {
                (format!("residents of {period} are not published yet"), "release residents first")
            }
            Self::CommonPlaces => (
                "no published cell lies where both the census and the published residents have people".to_owned(),
                "load a census of the covered areas",
            ),
        }
    }

    /// What the operator is told of a new release.
    pub fn note(self) -> String {
        let (cause, remedy) = self.told();
        format!("no population figures (weighted.csv), because {cause}; {remedy}")
    }

    fn error(self) -> Error {
        let (cause, remedy) = self.told();
        Error::input(Code::I53, format!("there are no population figures, because {cause}"))
            .remedy(format!("{remedy}, or ask for unweighted figures; nothing was charged"))
    }
}

impl Run<'_> {
    /// The first period whose residents may weigh those of `period`.
    pub(crate) fn residents_since(&self, period: Period) -> Period {
        self.policy.product(RESIDENTS).map_or(period, |it| it.schedule.since(period))
    }

    /// What weighs the answers of a month; `codes` list all covered places. Reads no row of people, and charges nothing.
    ///
    /// # Errors
    /// `I53` without a census or a release of residents; a fault when either cannot be read.
    pub fn weigher(&self, period: Period, codes: &Codes) -> Result<Weigher> {
        let census =
            Vault::open(self.instance)?.population()?.ok_or_else(|| Lack::Census.error())?;
        let (history, releases) = (self.history()?, self.instance.releases_dir());
        let index = PublishedIndex { disk: &Machine, releases: &releases, history: &history };
        let residents = index.residents(self.residents_since(period), period);
        let (path, digest) = residents.ok_or_else(|| Lack::Residents(period).error())?;
        let residents = publish::read(&Machine, &path, &digest)?;
        Ok(Weigher::new(
            codes,
            &residents.sheet,
            &residents.manifest,
            &census.census(&self.policy.geography),
        ))
    }
}
