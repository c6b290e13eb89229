//! `[safeguards]` in `policy.toml`: what the operator states about its responsibility, for law checks and legal texts.
//!
//! Every key is optional, and `quorate check law` reports what is absent. All of it may be published, so it names
//! organisations and posts, and no people. Source: governance §6.

use std::collections::BTreeMap;

use serde::Deserialize;

/// The operator's statements.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Safeguards {
    /// The organisation that is the controller.
    pub controller: Option<String>,
    /// The address of its data protection officer.
    pub contact: Option<String>,
    /// The senior post that is responsible for releases.
    pub responsible: Option<String>,
    /// Where the transparency report is published.
    pub transparency_url: Option<String>,
    /// Where people can object.
    pub objections_url: Option<String>,
    /// The kind of purpose of each product.
    pub purposes: BTreeMap<String, Purpose>,
    /// Whether the operator confirms that no measure or decision about a particular person follows from the processing.
    pub no_decisions_about_people: bool,
    /// Whether it confirms that the processing is unlikely to cause anybody substantial damage or distress.
    pub no_substantial_distress: bool,
    /// How it makes sure that projects are appropriate.
    pub safe_projects: Option<String>,
    /// How it makes sure that recipients can be trusted.
    pub safe_people: Option<String>,
    /// How it protects the machines.
    pub safe_settings: Option<String>,
    /// How it keeps the stored data to a minimum.
    pub safe_data: Option<String>,
    /// How it checks what leaves.
    pub safe_outputs: Option<String>,
}

/// The purposes that the law treats as compatible with the purpose of collection (UK GDPR article 84A).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Purpose {
    /// Statistical purposes.
    Statistics,
    /// Scientific or historical research.
    Research,
    /// Archiving in the public interest.
    Archiving,
}

impl Purpose {
    /// The purpose in words.
    #[must_use]
    pub const fn words(self) -> &'static str {
        match self {
            Self::Statistics => "statistical purposes",
            Self::Research => "scientific or historical research",
            Self::Archiving => "archiving in the public interest",
        }
    }
}

impl Safeguards {
    /// The Five Safes by their keys, each with the operator's statement if it has made one.
    #[must_use]
    pub fn five_safes(&self) -> [(&'static str, Option<&str>); 5] {
        [
            ("safe_projects", &self.safe_projects),
            ("safe_people", &self.safe_people),
            ("safe_settings", &self.safe_settings),
            ("safe_data", &self.safe_data),
            ("safe_outputs", &self.safe_outputs),
        ]
        .map(|(key, text)| (key, text.as_deref().filter(|it| !it.trim().is_empty())))
    }
}
