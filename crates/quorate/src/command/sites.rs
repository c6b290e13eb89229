//! `quorate sites`: the sites and apps that are counted, and new versions of their list.

use std::path::{Path, PathBuf};

use clap::Subcommand;
use error::Result;
use publication::VisitRule;
use serde::Serialize;
use serde_json::json;
use support::thousands;
use vault::Vault;
use vault::instance::Instance;
use vault::manifest::ListVersion;
use vault::markings::Concerned;

use crate::output::Output;

/// What to do with the list of sites.
#[derive(Subcommand)]
pub enum Sites {
    /// List the versions of the list, each with its first month and its rule for visits.
    List,
    /// Print the newest list as CSV.
    Export,
    /// Print the sites of a public ranking that the list lacks, as a table to review and then to add. Each is marked sensitive.
    Draft {
        /// A ranking of your country, such as that of the Chrome UX Report: a domain or an origin in each line.
        ranking: PathBuf,
        /// How many sites, the highest first.
        #[arg(long, value_name = "N", default_value_t = 500, value_parser = clap::value_parser!(u16).range(1..=50_000))]
        top: u16,
    },
    /// Add sites and hosts from the next month on, or mark sites as sensitive at once. This includes an update.
    Add {
        /// A table with the columns site, name, brand, owner, category, sensitive and hosts.
        file: PathBuf,
    },
    /// Take this program's lists and rule, and the web mapping's own list, from the next month on.
    Update,
}

#[derive(Serialize)]
struct VersionSummary {
    version: usize,
    from: Option<String>,
    sites: usize,
    sensitive: usize,
    rule: VisitRule,
}

impl Sites {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let markings_before = Vault::open(&instance)?.manifest().exclusions.markings();
        let changed = match &self {
            Self::List | Self::Export => None,
            Self::Draft { ranking, top } => {
                let ingest::SiteDraft { csv, doubtful, .. } =
                    ingest::draft_sites(&instance, ranking, (*top).into())?;
                if !doubtful.is_empty() {
                    Output::note(&format!(
                        "these are left out, since they have servers that other sites call; add a line for any that people open: {}",
                        doubtful.join(", ")
                    ));
                }
                Output::note(
                    "save this table, set `sensitive` to false for each site that may be counted, delete servers that nobody opens, and run `quorate sites add FILE`",
                );
                return output.result(&json!({ "csv": csv, "doubtful": doubtful }), || {
                    csv.trim_end().to_owned()
                });
            }
            Self::Add { file } => Some(ingest::sites::update(&instance, Some(file))?),
            Self::Update => Some(ingest::sites::update(&instance, None)?),
        };
        let vault = Vault::open(&instance)?;
        let stored = vault.list_versions();
        if matches!(self, Self::Export) {
            let csv = vault.site_list(stored.last())?.to_csv();
            return output.result(&json!({ "csv": csv }), || csv.trim_end().to_owned());
        }
        let versions =
            (0..stored.len().max(1)).map(|at| VersionSummary::of(&vault, at + 1, stored.get(at)));
        let versions = versions.collect::<Result<Vec<_>>>()?;
        let concerned = Concerned::since(&instance, markings_before)?;
        output.result(&json!({ "changed": changed, "versions": versions, "concerned": concerned }), || {
            let done = changed.map(|is_new| {
                if is_new {
                    "the list is updated; months with data keep theirs, without the sites that are sensitive now"
                } else {
                    "the list is up to date"
                }
                .to_owned()
            });
            done.into_iter()
                .chain(versions.iter().map(VersionSummary::line))
.chain(concerned.notice())
                .collect::<Vec<_>>()
                .join("\n")
        })
    }
}

impl VersionSummary {
    fn of(vault: &Vault, version: usize, stored: Option<&ListVersion>) -> Result<Self> {
        let sites = vault.site_list(stored)?.sites;
        let sensitive = sites.iter().filter(|site| site.sensitive).count();
        let has_roles = stored.is_none_or(|own| own.roles.is_some());
        Ok(Self {
            version,
            from: stored.and_then(|own| own.from.clone()),
            sites: sites.len() - sensitive,
            sensitive,
            rule: if has_roles { VisitRule::Bursts } else { VisitRule::EveryRecord },
        })
    }

    fn line(&self) -> String {
        format!(
            "version {}, from {}: {} sites, and {} sensitive ones that are dropped; rule for hosts: {}",
            self.version,
            self.from.as_deref().unwrap_or("the first month"),
            thousands(self.sites),
            thousands(self.sensitive),
            self.rule.name()
        )
    }
}
