//! `quorate text`: legal texts to start from.

use std::path::Path;

use clap::Args;
use clap::builder::PossibleValuesParser;
use engine::run::read_ledger;
use engine::texts::{self, Text as Kind};
use error::{Code, Error, Result};
use planning::policy::Policy;
use serde_json::json;
use vault::instance::Instance;

use crate::output::Output;

/// Which text to write.
#[derive(Args)]
pub struct Text {
    /// The impact assessment, the legitimate interests assessment, the record of processing, the transparency page, the
    /// privacy claim by NIST SP 800-226, or the algorithmic transparency record.
    #[arg(value_parser = PossibleValuesParser::new(Kind::ALL.map(|it| it.0)))]
    name: String,
    /// The quarter that the transparency page reports on, e.g. 2026-Q4; all time by default.
    #[arg(long)]
    quarter: Option<String>,
}

impl Text {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let (kind, quarter) =
            (self.name.parse()?, self.quarter.as_deref().map(str::parse).transpose()?);
        let instance = Instance::open(folder)?;
        let (policy, history) = (Policy::read(&instance)?, read_ledger(&instance)?);
        let text = texts::write(kind, &instance, &policy, &history, quarter)?;
        let open = text.matches("[to complete").count();
        if open > 0 {
            Output::note(&format!("places marked [to complete]: {open}"));
        }
        let value = match kind {
            Kind::Atrs => {
                serde_json::from_str(&text).map_err(|cause| Error::fault_from(Code::F20, cause))?
            }
            Kind::Transparency => {
                json!({ "text": text, "report": texts::transparency(&instance, &policy, &history, quarter)? })
            }
            _ => json!({ "text": text }),
        };
        output.result(&value, || text)
    }
}
