//! What the rehearsal reads of the program's JSON.

use serde::Deserialize;

/// The result of `quorate run`.
#[derive(Deserialize)]
pub(crate) struct RunReport {
    pub steps: Vec<Step>,
    pub status: Status,
    #[serde(default)]
    pub endings: Vec<Ending>,
}

#[derive(Deserialize)]
pub(crate) struct Ending {
    pub kind: String,
}

#[derive(Deserialize)]
pub(crate) struct Step {
    #[serde(rename = "step")]
    pub name: String,
    pub what: String,
    pub error: Option<serde_json::Value>,
}

/// The result of `quorate status`.
#[derive(Deserialize)]
pub(crate) struct Status {
    pub releases: Vec<Release>,
    pub budgets: Vec<Budget>,
    pub waiting: Vec<Matter>,
}

#[derive(Deserialize)]
pub(crate) struct Release {
    pub product: String,
    pub period: String,
    pub state: String,
    pub id: Option<String>,
    /// Why it is left out.
    pub why: Option<String>,
    pub rho: String,
}

impl Release {
    pub fn published_id(&self) -> Option<&str> {
        self.id.as_deref().filter(|_| self.state == "published")
    }
}

/// The product that grows day by day, and is charged before its month ends.
pub(crate) const SERIES: &str = "daily_presence";

#[derive(Deserialize)]
pub(crate) struct Budget {
    pub period: String,
    pub rho_spent: String,
    pub rho_cap: String,
}

/// Something that waits for a person.
#[derive(Deserialize)]
pub(crate) struct Matter {
    pub what: String,
    pub remedy: String,
}

/// The result of `quorate release plan`.
#[derive(Deserialize)]
pub(crate) struct Plan {
    /// The most that all products which are not published yet can cost.
    pub cost: Cost,
    pub products: Vec<PlannedProduct>,
}

#[derive(Deserialize)]
pub(crate) struct PlannedProduct {
    pub product: String,
    pub published: Option<String>,
    pub cost: Cost,
}

#[derive(Deserialize)]
pub(crate) struct Cost {
    pub rho: String,
}

/// An entry of `quorate zones list`.
#[derive(Deserialize)]
pub(crate) struct OwnZone {
    pub name: String,
    pub sectors: Vec<String>,
}
