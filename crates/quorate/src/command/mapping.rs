//! `quorate mapping`: proposes mapping files from samples, and lists what they may contain.

use std::path::{Path, PathBuf};

use clap::Subcommand;
use engine::{Instance, Result};
use ingest::Proposal;

use crate::output::Output;

/// What to do with mappings.
#[derive(Subcommand)]
pub enum Mapping {
    /// Propose mapping files for raw files, with what each guess rests on. Nothing is changed without --write.
    Infer {
        /// Raw files of the operator; those that are alike share a mapping.
        #[arg(required = true)]
        files: Vec<PathBuf>,
        /// Put the proposals into mapping/, in place of the files that `init` wrote and nobody has changed.
        #[arg(long)]
        write: bool,
    },
    /// List the columns of each class of source, and every value that is read in them.
    Columns,
}

impl Mapping {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        match self {
            Self::Infer { files, write } => {
                let instance = Instance::open(folder)?;
                let proposals = ingest::infer(&files, &instance.zone())?;
                let mut written = Vec::new();
                for proposal in proposals.iter().filter(|it| write && it.class.is_some()) {
                    let class = proposal.class.unwrap_or_default();
                    written.push(instance.put_mapping(class, &proposal.text)?);
                }
                output.result(&proposals, || describe(&proposals, &written))
            }
            Self::Columns => Output::raw(&ingest::accepted_values()),
        }
    }
}

fn describe(proposals: &[Proposal], written: &[PathBuf]) -> String {
    if written.is_empty() {
        let texts: Vec<&str> = proposals.iter().map(|it| it.text.as_str()).collect();
        return texts.join("\n# ----\n\n");
    }
    let mut text = String::new();
    let known = proposals.iter().filter(|it| it.class.is_some());
    for (proposal, path) in known.zip(written) {
        let first = proposal.files.first().map_or("", String::as_str);
        let files = match proposal.files.len() {
            1 => first.to_owned(),
            count => format!("{count} files like {first}"),
        };
        text += &format!("{}: {files}\n", path.display());
        for open in &proposal.open {
            text += &format!("  say: {open}\n");
        }
    }
    for proposal in proposals.iter().filter(|it| it.class.is_none()) {
        text += &proposal.text;
    }
    text + "Read them through, say what is open, then try: quorate ingest --plan FOLDER"
}
