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
    /// The time zone of days and hours, such as Asia/Shanghai; by default that of the geography.
    #[arg(long, value_name = "ZONE", value_parser = time_zone)]
    timezone: Option<String>,
    #[command(flatten)]
    nightly: nightly::NightlyRun,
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

fn time_zone(name: &str) -> std::result::Result<String, &'static str> {
    vault::clock::time_zone(name)
        .map(|_| name.to_owned())
        .map_err(|_| "give a name from the IANA database, such as Europe/Madrid")
}

/// What a policy buys and costs.
fn buys(policy: &Policy) -> String {
    let delta = policy::at(policy.caps);
    let epsilon = conversion::epsilon(policy.caps, delta).map(bound).unwrap_or_default();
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
        let chosen = self.geography.chosen()?;
        let instance = Instance::init_with_keys(&self.dir, self.keys.as_deref())?;
        chosen.as_ref().map(|it| it.store(&instance)).transpose()?;
        let locale = chosen
            .as_ref()
            .and_then(|it| locale::Locale::of(&it.geography, self.geography.country.as_deref()));
        let mut zones = chosen.map(|it| geography::describe(&it.geography)).unwrap_or_default();
        if let Some(timezone) = self.timezone.as_ref().or(locale.as_ref().map(|it| &it.timezone)) {
            let country = locale.as_ref().and_then(|it| it.country.as_deref());
            vault::instance::set_locale(&instance.root, timezone, country)?;
            zones += &format!(
                "time zone {timezone}, phone numbers of {}: if either is wrong, change it in quorate.toml before the first load\n",
                country.unwrap_or("GB")
            );
        }
        let write =
            if self.fixed_prices { product::write_preset } else { product::write_catalogue };
        write(&instance.policy_dir(), self.preset.times())?;
        policy::name_levels(&instance.policy_dir(), &vault::Vault::open(&instance)?.levels()?)?;
        let policy = Policy::read(&instance)?;
        self.nightly.write(&instance)?;
        output.result(&json!({ "dir": instance.root, "keys": instance.config.keys_dir }), || {
            format!(
                "made {}\n  policy/   what may be released (for the data protection officer)\n  \
                 mapping/  what the source files and columns contain (for the engineer)\nkeys are kept separately, in {}\n{zones}{}\nnext: quorate --config {} {}",
                instance.root.display(),
                instance.config.keys_dir.display(),
                buys(&policy),
                self.dir.join("quorate.toml").display(),
                self.nightly.next()
            )
        })
    }
}
