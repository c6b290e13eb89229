//! `quorate init DIR`: a data folder with a policy and mappings to edit.

mod geography;
mod locale;
mod nightly;

use std::num::NonZeroU64;
use std::path::PathBuf;

use clap::{Args, ValueEnum};
use error::Result;
use pages::report::bound;
use planning::policy::{self, Policy};
use planning::product;
use privacy::conversion;
use serde_json::json;
use vault::instance::Instance;

use crate::command::country::Decided;
use crate::output::Output;

/// Where to make it.
#[derive(Args)]
pub struct Init {
    /// The folder.
    dir: PathBuf,
    /// The monthly privacy budget of each person.
    #[arg(long, value_enum, default_value_t = Preset::Strict)]
    preset: Preset,
    /// Begin with three products whose prices stand in their files, instead of all products with allocated prices.
    #[arg(long)]
    fixed_prices: bool,
    /// The folder for secret keys, outside the data folder; by default in the user's state folder.
    #[arg(long, value_name = "FOLDER")]
    keys: Option<PathBuf>,
    #[command(flatten)]
    nightly: nightly::NightlyRun,
    #[command(flatten)]
    whereabouts: locale::Whereabouts,
    #[command(flatten)]
    geography: geography::Choice,
}

/// A policy to begin with.
#[derive(Clone, Copy, ValueEnum)]
enum Preset {
    /// Caps of rho 0.05.
    Strict,
    /// Caps of rho 0.2: half the noise in every table, and four times the questions.
    Wide,
}

impl Preset {
    /// Its ρ as a multiple of the strict one.
    const fn times(self) -> NonZeroU64 {
        match self {
            Self::Strict => NonZeroU64::MIN,
            Self::Wide => product::WIDE,
        }
    }
}

/// What a policy buys and costs.
fn buys(policy: &Policy) -> String {
    let delta = policy::at(policy.caps);
    let epsilon = conversion::epsilon(policy.caps, delta).map_or_default(bound);
    format!(
        "a month costs each person at most rho {} (epsilon {epsilon} at delta {delta:.1e}); it pays for {} products, and for \
         questions: {}",
        policy.caps.rho,
        policy.products.len(),
        policy.questions.affordable(policy.reserve, policy.reserve)
    )
}

impl Init {
    pub fn run(self, output: &Output) -> Result<()> {
        let chosen = self.geography.chosen(self.whereabouts.country.as_deref())?;
        let land =
            chosen.as_ref().map_or(&**reference::Geography::built_in(), |chosen| &chosen.geography);
        let country = self.whereabouts.country(land)?;
        let root = Instance::init_with_keys(&self.dir, self.keys.as_deref())?.root;
        vault::instance::set_locale(
            &root,
            country,
            &self.whereabouts.time_zone(land, country),
            self.whereabouts.adult_share,
        )?;
        let instance = Instance::open(&root)?;
        let zones = match &chosen {
 Some(chosen) => chosen.store(&instance).map(|()| geography::describe(land))?,
 None if instance.country_settings()?.abroad().is_some() => "zones: none of this country yet; deliver zones.csv with the first load, or run `quorate zones geography`\n".to_owned(),
 None => String::new(),
};
        let write =
            if self.fixed_prices { product::write_preset } else { product::write_catalogue };
        write(&instance.policy_dir(), self.preset.times())?;
        policy::name_levels(&instance.policy_dir(), &vault::Vault::open(&instance)?.levels()?)?;
        if instance.country_settings()?.abroad().is_some() {
            policy::name_worldwide_sites(&instance.policy_dir(), false)?;
        }
        let decided = Decided::of(&instance)?;
        let policy = Policy::read(&instance)?;
        self.nightly.write(&instance)?;
        output.result(&json!({ "dir": instance.root, "keys": instance.config.keys_dir, "country": decided }), || {
            format!(
                "made {}\n  policy/   what may be released (for the data protection officer)\n  \
                 mapping/  what the source files and columns contain (for the engineer)\nkeys are kept separately, in {}\n{zones}{decided}{}\nnext: quorate --config {} {}",
                instance.root.display(),
                instance.config.keys_dir.display(),
                buys(&policy),
                self.dir.join("quorate.toml").display(),
                self.nightly.next()
            )
        })
    }
}
