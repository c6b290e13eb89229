//! The products, tables and web lists of this program that a folder lacks, and how it takes them.

use std::fs;

use error::{Kind, Result, io_error};
use planning::policy::{Lacking, Policy, name_levels};
use serde::Serialize;
use support::replace_file;
use vault::Vault;
use vault::instance::Instance;

/// What a new folder would have, and this one did not.
#[derive(Serialize)]
pub struct News {
    /// The country in which the geography lies, if the settings name none.
    country: Option<&'static str>,
    products: Vec<Lacking>,
    /// The lists of sites and hosts, with their rule for visits.
    web_lists: bool,
    /// Whether products with fixed prices may leave no budget for others.
    has_fixed_prices: bool,
    taken: bool,
    /// What could not be taken, and why.
    refused: Vec<String>,
}

impl News {
    pub fn of(instance: &Instance) -> Result<Self> {
        // A policy that cannot be read stops no upgrade; every other command reports it.
        let policy = Policy::read(instance);
        let products =
            policy.as_ref().map_or_default(|policy| policy.lacking(&instance.policy_dir()));
        let vault = Vault::open(instance)?;
        let country = if instance.country_settings()?.is_stated {
            None
        } else {
            vault.geography()?.country_by_position()
        };
        Ok(Self {
            country: country.map(|country| country.code),
            products,
            web_lists: vault.has_older_web_lists()
                || country.is_some_and(|country| !country.is_british()),
            has_fixed_prices: policy.is_ok_and(|policy| !policy.allocates()),
            taken: false,
            refused: Vec::new(),
        })
    }

    /// Takes each by itself, so one that does not fit keeps no other out.
    pub fn take(&mut self, instance: &Instance) -> Result<()> {
        let (folder, mut policy) = (instance.policy_dir(), Policy::read(instance)?);
        for lacking @ Lacking { product, .. } in std::mem::take(&mut self.products) {
            match policy.completed(&folder, product) {
                Ok(draft) => {
                    draft.write(&folder)?;
                    policy = draft.policy;
                    self.products.push(lacking);
                }
                Err(cause) if cause.kind() == Kind::Fault => return Err(cause),
                Err(cause) => self.refused.push(format!("{product}: {}", cause.what())),
            }
        }
        if let Some(code) = self.country {
            vault::instance::set_country(&instance.root, reference::Country::named(code))?;
        }
        let instance = &Instance::open(&instance.root)?;
        if instance.country_settings()?.abroad().is_some() {
            planning::policy::name_worldwide_sites(&folder, true)?;
        }
        if self.web_lists {
            ingest::sites::update(instance, None)?;
        }
        self.taken = true;
        Ok(())
    }

    /// Lines that follow the report of the upgrade; none if nothing lacks.
    pub fn describe(&self) -> String {
        let (whole, partly): (Vec<_>, Vec<_>) =
            self.products.iter().partition(|lacking| lacking.tables.is_empty());
        let names: Vec<&str> = whole.iter().map(|lacking| lacking.product).collect();
        let mut lines = Vec::from_iter(
            (!names.is_empty()).then(|| format!("the products {}", names.join(", "))),
        );
        lines.extend(partly.iter().map(|Lacking { product, tables }| {
            format!("in {product}, the tables {}", tables.join(", "))
        }));
        lines.extend(
            self.web_lists.then(|| {
                "the newest lists of sites and hosts, with their rule for visits".to_owned()
            }),
        );
        lines.extend(self.country.map(|code| {
            format!("the holidays, week and law of its country, {code} (docs/countries.md)")
        }));
        lines.extend(self.refused.iter().map(|refusal| format!("not taken: {refusal}")));
        if lines.is_empty() {
            return String::new();
        }
        let (opening, closing) = if self.taken {
            (
                "for its next month, the folder took",
                "`quorate policy diff` shows the change, and who has to approve it",
            )
        } else {
            (
                "beside a new folder, this one lacks",
                "to take them within the same budget: quorate upgrade --take-new",
            )
        };
        let of_prices = if self.has_fixed_prices && !(self.taken && self.refused.is_empty()) {
            "\nif its fixed prices leave no budget for them: quorate upgrade --take-new --drop-prices"
        } else {
            ""
        };
        format!("\n{opening}\n  {}\n{closing}{of_prices}", lines.join("\n  "))
    }
}

/// Gives each product with fixed prices the default file, whose prices are allocated. Its own stays as `NAME.toml.priced`.
pub fn drop_prices(instance: &Instance) -> Result<()> {
    let priced = Policy::read(instance)?
        .products
        .into_iter()
        .filter(|listed| !listed.is_allocated() && listed.product.is_default());
    let mut replaced = Vec::new();
    for listed in priced {
        let path = instance.policy_dir().join(format!("{}.toml", listed.product.name));
        let kept = path.with_added_extension("priced");
        if path.is_file() {
            let written =
                fs::copy(&path, &kept).and_then(|_| replace_file(&path, listed.product.catalogue));
            written.map_err(|cause| io_error("write", &path, &cause))?;
            replaced.push((kept, path));
        }
    }
    let Err(refusal) = Policy::read(instance) else {
        return name_levels(&instance.policy_dir(), Vault::open(instance)?.geography()?.levels());
    };
    for (kept, path) in replaced {
        fs::rename(kept, &path).map_err(|cause| io_error("write", &path, &cause))?;
    }
    Err(refusal)
}
