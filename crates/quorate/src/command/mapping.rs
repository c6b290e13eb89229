//! `quorate mapping`: proposes mapping files from samples, and lists what they may contain.

use std::path::{Path, PathBuf};

use clap::Subcommand;
use error::Result;
use ingest::{Adoption, Proposal};
use vault::instance::Instance;

use crate::output::Output;

/// What to do with mappings.
#[derive(Subcommand)]
pub enum Mapping {
    /// Propose mapping files for raw files, with the evidence for each guess. Nothing is changed without --write.
    Infer {
        /// The operator's raw files, or their folders; similar files share a mapping.
        #[arg(required = true)]
        files: Vec<PathBuf>,
        /// Write the proposals to mapping/, replacing the files that `init` wrote if they are unchanged.
        #[arg(long)]
        write: bool,
    },
    /// List the columns of each source class, and the values that they accept.
    Columns,
}

impl Mapping {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        match self {
            Self::Infer { files, write } => {
                let instance = Instance::open(folder)?;
                if write {
                    let adopted = ingest::adopt_mappings(&instance, &files)?;
                    let proposals: Vec<&Proposal> =
                        adopted.iter().map(|(proposal, _)| proposal).collect();
                    return output.result(&proposals, || describe(&adopted));
                }
                let country = instance.country_settings()?.country;
                let proposals = ingest::infer_in_country(&files, &instance.zone(), country)?;
                output.result(&proposals, || {
                    let texts: Vec<&str> =
                        proposals.iter().map(|proposal| proposal.text.as_str()).collect();
                    texts.join("\n# ----\n\n")
                })
            }
            Self::Columns => Output::raw(&ingest::accepted_values()),
        }
    }
}

fn describe(adopted: &[(Proposal, Adoption)]) -> String {
    let (mut text, mut unknown) = (String::new(), String::new());
    for (proposal, adoption) in adopted {
        let first = proposal.files.first().map_or("", String::as_str);
        let files = match proposal.files.len() {
            1 => first.to_owned(),
            count => format!("{count} files like {first}"),
        };
        match adoption {
            Adoption::Written(path) => {
                text += &format!("{}: {files}\n", path.display());
                for open in &proposal.open {
                    text += &format!("  to decide: {open}\n");
                }
            }
            Adoption::Kept(path) => {
                text += &format!("{}: kept, since it already matches {files}\n", path.display());
            }
            Adoption::Unknown => unknown += &proposal.text,
        }
    }
    format!(
        "{text}{unknown}Review the mappings, decide the open points, then try: quorate ingest --plan FOLDER"
    )
}
