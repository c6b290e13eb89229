//! Evidence: what attacks reached against one policy and one program, signed and with an expiry date.
//!
//! The laboratory writes it and the engine reads it; the format is here, so that neither depends on the other.
//! Evidence is three files: the results as JSON, the same as a page, and a note that signs the digests of both with the
//! ledger's key. It shows what was tried. It does not prove that no other attack exists.
//! Source: governance §6; C2SP signed-note.

mod signed;

use serde::{Deserialize, Serialize};

pub use signed::{Files, HTML, JSON, NOTE};

/// The results of one run of the laboratory.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Evidence {
    /// The version of this layout.
    pub schema: u32,
    /// The name of the instance.
    pub instance: String,
    /// The first day on which it is valid, in UTC, e.g. `2026-10-31`.
    pub issued: String,
    /// The last day on which it is valid, in UTC.
    pub expires: String,
    /// Digest of the policy that was attacked.
    pub policy_hash: String,
    /// Digest of the program that was attacked.
    pub code_hash: String,
    /// Name and version of that program.
    pub program: String,
    /// The seed of the simulated people; noise has none.
    pub seed: u64,
    /// Whether fewer rounds were played.
    pub quick: bool,
    /// The main result, in a few sentences.
    pub summary: String,
    /// What theory allows where the whole budget is spent.
    pub losses: Vec<PrivacyLoss>,
    /// What the products of the most expensive month cost, without questions; none if there is no product.
    #[serde(default)]
    pub products: Option<ProductLoss>,
    /// How often published intervals contained the true count, for each product or question that was attacked.
    #[serde(default)]
    pub coverage: Vec<Coverage>,
    /// What each attack reached against each release.
    pub results: Vec<Outcome>,
    /// The results, arranged by the questions of regulators and standards.
    pub sections: Vec<Section>,
    /// What it does not show, a sentence or two each.
    pub not_shown: Vec<String>,
}

/// The most that a group of people loses over a time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PrivacyLoss {
    /// How many people are protected together: one, or a household.
    pub people: u32,
    /// Over how many consecutive months.
    pub months: u32,
    /// ε, rounded up.
    pub epsilon: f64,
    /// The δ at which ε holds.
    pub delta: f64,
    /// How often any attacker can tell the releases with and without these people apart, 0.5 to 1.
    pub told_apart: f64,
}

/// The most that one person loses by the fixed products of a month.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProductLoss {
    /// Their price, as the ledger writes it.
    pub rho: String,
    /// The δ at which both ε hold.
    pub delta: f64,
    /// ε by the ledger's conversion, rounded up.
    pub epsilon: f64,
    /// An upper bound of ε by the privacy-loss distribution of their noise, rounded up; none if a table has ρ above 1/8.
    pub epsilon_by_distribution: Option<f64>,
}

/// How often the 95 % intervals of simulated people contained the true count.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Coverage {
    /// The product or the question.
    pub release: String,
    /// How many intervals were published.
    pub intervals: usize,
    /// How many of them contained the true count.
    pub contained: usize,
    /// The lower limit of their share, one-sided at 99.9 %.
    pub low: f64,
    /// Its upper limit, one-sided at 99.9 %.
    pub high: f64,
}

/// What one attack reached against one release.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Outcome {
    /// The name of the attack.
    pub attack: String,
    /// Whether the program itself was attacked, or its noise alone.
    pub against_program: bool,
    /// Whether the program ran under the operator's policy, and not at a price that the game states.
    #[serde(default)]
    pub under_policy: bool,
    /// Who published the attack.
    pub source: String,
    /// What the attacker wants to know.
    pub question: String,
    /// Who is in the simulated world, and what the attacker knows.
    pub world: String,
    /// What was attacked.
    pub release: String,
    /// What `value` measures.
    pub measure: String,
    /// What was reached.
    pub value: f64,
    /// Its lower limit, one-sided at 99.9 %.
    pub low: f64,
    /// Its upper limit, one-sided at 99.9 %; none where an attack cannot give one.
    pub high: Option<f64>,
    /// What has to be true of it.
    pub wanted: Wanted,
    /// Whether that is true.
    pub passed: bool,
    /// The same in words.
    pub verdict: String,
    /// The true positive rate at a false positive rate of 1 %, where there are enough rounds.
    pub true_alarms_at_1_percent: Option<f64>,
    /// The same at a false positive rate of 0.1 %.
    #[serde(default)]
    pub true_alarms_at_01_percent: Option<f64>,
    /// The highest true positive rate that theory allows at 1 %, where the release is protected.
    #[serde(default)]
    pub bound_at_1_percent: Option<f64>,
    /// The AUC of the person who is easiest to detect, where each has enough rounds.
    #[serde(default)]
    pub worst_target: Option<f64>,
    /// How many questions or releases the attacker needs for one guess.
    #[serde(default)]
    pub queries: usize,
    /// How many published numbers the attacker reads for one guess.
    pub answers: usize,
    /// How long all games of the attack took.
    pub seconds: f64,
}

/// What has to be true of a result.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Wanted {
    /// The attack must reach this, or it is too weak to count.
    AtLeast(f64),
    /// No attack may reach more.
    AtMost(f64),
    /// What is reached where there is nothing to find.
    Chance(f64),
}

/// The questions of one regulator or standard.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Section {
    /// Its heading.
    pub title: String,
    /// The document that asks.
    pub source: String,
    /// Its questions.
    pub topics: Vec<Topic>,
}

/// One question with its answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Topic {
    /// The question.
    pub question: String,
    /// The answer.
    pub answer: String,
    /// The attacks whose results support the answer.
    pub attacks: Vec<String>,
}

/// What evidence is needed for.
#[derive(Clone, Copy, Debug)]
pub struct Subject<'own> {
    /// Digest of the policy.
    pub policy_hash: &'own str,
    /// Digest of the program.
    pub code_hash: &'own str,
}

/// Why there is no valid evidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
pub enum Problem {
    /// None was made.
    #[error("there is no evidence")]
    Missing,
    /// Its files are not what was signed.
    #[error("the evidence cannot be verified: {0}")]
    Damaged(String),
    /// The policy was changed.
    #[error("the evidence is about another policy")]
    OtherPolicy,
    /// The program was changed.
    #[error("the evidence is about another version of the program")]
    OtherProgram,
    /// A result is not what it has to be.
    #[error("the evidence records an attack that exceeded its bound or did not work")]
    Failed,
    /// Its last day has passed.
    #[error("the evidence expired after {0}")]
    Expired(String),
    /// The clock is before its first day.
    #[error("the evidence is dated {0}, which is in the future")]
    NotYetIssued(String),
}

impl Evidence {
    /// The layout that this program writes and reads.
    pub const SCHEMA: u32 = 1;

    /// Whether there are results, and every one is what it has to be.
    #[must_use]
    pub fn passed(&self) -> bool {
        !self.results.is_empty() && self.results.iter().all(|it| it.passed)
    }

    /// Whether it is about this policy and this program.
    #[must_use]
    pub fn is_about(&self, subject: Subject<'_>) -> bool {
        self.policy_hash == subject.policy_hash && self.code_hash == subject.code_hash
    }

    /// Checks that it is valid for `subject` on the day `today` (UTC, e.g. `2026-10-31`).
    ///
    /// Guarantee: no evidence is valid for more than twelve months, whatever it says.
    ///
    /// # Errors
    /// The first [`Problem`] that it has.
    pub fn check(&self, subject: Subject<'_>, today: &str) -> Result<(), Problem> {
        let latest = a_year_after(&self.issued);
        let latest = latest.ok_or_else(|| Problem::Damaged("it has no date".to_owned()))?;
        // Dates of this form sort as text.
        let expires = self.expires.as_str().min(&latest);
        if self.policy_hash != subject.policy_hash {
            Err(Problem::OtherPolicy)
        } else if self.code_hash != subject.code_hash {
            Err(Problem::OtherProgram)
        } else if !self.passed() {
            Err(Problem::Failed)
        } else if today < self.issued.as_str() {
            Err(Problem::NotYetIssued(self.issued.clone()))
        } else if today > expires {
            Err(Problem::Expired(expires.to_owned()))
        } else {
            Ok(())
        }
    }
}

fn a_year_after(day: &str) -> Option<String> {
    let (year, rest) = day.split_once('-')?;
    Some(format!("{:04}-{rest}", year.parse::<u16>().ok()?.checked_add(1)?))
}
