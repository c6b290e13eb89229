//! Texts to start from, filled in from policy, agreements, vault and ledger, for a lawyer to edit.
//!
//! What only a person can say is marked `[to complete: …]`. No text has a number that comes from anybody's records. The
//! impact assessment, the legitimate interests assessment and the record of processing name recipients, and stay with the
//! operator; the others are for the public. Source: governance §8.

mod atrs;
mod slots;
mod transparency;

use std::str::FromStr;

use error::Code;
use ledger::History;

pub use transparency::{Month, Offer, Project, Quarter, Reported, Transparency, transparency};

use error::{Error, Result};
use minijinja::Value;
use minijinja::value::Serde;
use planning::policy::Policy;
use vault::instance::Instance;

/// A text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Text {
    /// The data protection impact assessment (UK GDPR article 35).
    Dpia,
    /// The legitimate interests assessment (article 6(1)(f)).
    Lia,
    /// The record of processing (article 30).
    Record,
    /// The transparency page and report.
    Transparency,
    /// The privacy claim, layer by layer (NIST SP 800-226).
    Pyramid,
    /// The record under the Algorithmic Transparency Recording Standard.
    Atrs,
}

impl Text {
    /// All texts, by their names in commands.
    pub const ALL: [(&'static str, Self); 6] = [
        ("dpia", Self::Dpia),
        ("lia", Self::Lia),
        ("record", Self::Record),
        ("transparency", Self::Transparency),
        ("pyramid", Self::Pyramid),
        ("atrs", Self::Atrs),
    ];
}

impl FromStr for Text {
    type Err = Error;

    fn from_str(name: &str) -> Result<Self> {
        Self::ALL.into_iter().find(|it| it.0 == name).map(|it| it.1).ok_or_else(|| {
            Error::input(Code::I85, format!("there is no text `{name}`"))
                .allowed(Self::ALL.map(|it| it.0).join(", "))
        })
    }
}

/// A text in Markdown, or in JSON for [`Text::Atrs`]; its figures are of one quarter, or of all time.
///
/// # Errors
/// A fault when vault, agreements or a release cannot be read.
pub fn write(
    text: Text,
    instance: &Instance,
    policy: &Policy,
    history: &History,
    quarter: Option<Quarter>,
) -> Result<String> {
    let slots = slots::of(instance, policy, history, quarter)?;
    let template = match text {
        Text::Dpia => include_str!("../templates/texts/dpia.md"),
        Text::Lia => include_str!("../templates/texts/lia.md"),
        Text::Record => include_str!("../templates/texts/record.md"),
        Text::Transparency => include_str!("../templates/texts/transparency.md"),
        Text::Pyramid => include_str!("../templates/texts/pyramid.md"),
        Text::Atrs => return atrs::record(policy, &slots),
    };
    let renderer = pages::renderer(&[("text", template)]);
    let text = renderer.and_then(|it| it.get_template("text")?.render(Value::from(Serde(&slots))));
    text.map(|it| it + "\n").map_err(|cause| Error::fault_from(Code::F20, cause))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::read_ledger;
    use planning::product;

    #[test]
    fn every_slot_of_every_text_is_filled_and_only_internal_ones_name_recipients() {
        let root = tempfile::tempdir().unwrap();
        let mut instance = Instance::init(&root.path().join("data")).unwrap();
        instance.config.keys_dir = root.path().join("keys");
        product::write_templates(&instance.policy_dir()).unwrap();
        let agreements = instance.root.join("agreements");
        std::fs::create_dir(&agreements).unwrap();
        let agreed = "purposes = [\"a | b\"]\nproducts = []\nquestions = false\nareas = []\nexpires = 2099-12-31\nperiods.from = \"2026-10\"";
        std::fs::write(agreements.join("acme.toml"), agreed).unwrap();
        let (policy, history) = (Policy::read(&instance).unwrap(), read_ledger(&instance).unwrap());
        let slots = slots::of(&instance, &policy, &history, None).unwrap();
        for (name, text) in Text::ALL {
            let written = write(text, &instance, &policy, &history, None).unwrap();
            let is_internal = matches!(text, Text::Dpia | Text::Lia | Text::Record);
            assert_eq!(written.contains("| acme | not stated | a \\| b |"), is_internal, "{name}");
            assert_eq!(written.contains("acme"), is_internal, "{name}");
            assert!(written.contains("which antenna of which mast each phone used, and when, to 5 minutes, for 40 days"), "{name}");
            let path = format!("{}/templates/texts/{name}.md", env!("CARGO_MANIFEST_DIR"));
            for slot in std::fs::read_to_string(path).unwrap_or_default().split("{{").skip(1) {
                let slot = slot.split_once("}}").unwrap().0;
                assert!(slots.get(slot).is_some_and(|it| !it.is_empty()), "{name}: {slot}");
            }
        }
    }
}
