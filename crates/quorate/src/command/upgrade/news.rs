//! The products, tables and web lists of this program that a folder lacks, and how it takes them.

use error::{Kind, Result};
use planning::policy::{Lacking, Policy};
use serde::Serialize;
use vault::Vault;
use vault::instance::Instance;

/// What a new folder would have, and this one did not.
#[derive(Serialize)]
pub struct News {
    products: Vec<Lacking>,
    /// The lists of sites and hosts, with their rule for visits.
    web_lists: bool,
    taken: bool,
    /// What could not be taken, and why.
    refused: Vec<String>,
}

impl News {
    pub fn of(instance: &Instance) -> Result<Self> {
        // A policy that cannot be read stops no upgrade; every other command reports it.
        let products = Policy::read(instance)
            .map(|policy| policy.lacking(&instance.policy_dir()))
            .unwrap_or_default();
        Ok(Self {
            products,
            web_lists: Vault::open(instance)?.has_older_web_lists(),
            taken: false,
            refused: Vec::new(),
        })
    }

    /// Takes each by itself, so one that does not fit keeps no other out.
    pub fn take(&mut self, instance: &Instance) -> Result<()> {
        let (folder, mut policy) = (instance.policy_dir(), Policy::read(instance)?);
        for Lacking { product, .. } in &self.products {
            match policy.completed(&folder, product) {
                Ok(draft) => {
                    draft.write(&folder)?;
                    policy = draft.policy;
                }
                Err(cause) if cause.kind() == Kind::Fault => return Err(cause),
                Err(cause) => self.refused.push(format!("{product}: {}", cause.what())),
            }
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
        if lines.is_empty() {
            return String::new();
        }
        lines.extend(self.refused.iter().map(|refusal| format!("but not {refusal}")));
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
        format!("\n{opening}\n  {}\n{closing}", lines.join("\n  "))
    }
}
