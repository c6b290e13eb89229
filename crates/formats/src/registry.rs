//! `dp_registry.yaml`: the entry for the public registry of differential-privacy deployments.
//!
//! The registry describes deployments, so the entry is about all releases and questions of the operator, and names this
//! release's cost beside the month's budget. The status is `Draft`: a person hands it in.

#![expect(clippy::struct_field_names, reason = "the registry's schema names them")]

use serde::Serialize;

use crate::error::{Result, Wrong};
use crate::file::{File, Kind};
use crate::tables::{Facts, MonthBudget, Tables};
use crate::words;

const PATH: &str = "dp_registry.yaml";

/// The entry. Its parameters are the month's budget if the tables know it, and else the cost of this release.
///
/// # Errors
/// [`Wrong`] when it cannot be written.
pub fn registry_entry(tables: &Tables) -> Result<File> {
    let text =
        serde_saphyr::to_string(&entry(tables)).map_err(|cause| Wrong::writing(PATH)(&cause))?;
    Ok(File::new(PATH, Kind::Registry, text.into_bytes()))
}

#[derive(Serialize)]
struct Entry {
    url_slug: String,
    status: &'static str,
    tier: u8,
    deployment: Deployment,
}

#[derive(Serialize)]
struct Deployment {
    basic: Basic,
    dp_variant: Variant,
    privacy_loss: Loss,
    deployment_model: Model,
    accounting: Accounting,
    implementation: Implementation,
    administrative: Administrative,
}

#[derive(Serialize)]
struct Basic {
    name: String,
    data_curators: Vec<Curator>,
    intended_use: String,
    data_product_type: &'static str,
    data_product_region: String,
    description: String,
    publication_date: String,
    data_product_sector: &'static str,
}

#[derive(Serialize)]
struct Curator {
    data_curator_name: String,
    data_curator_type: &'static str,
}

#[derive(Serialize)]
struct Variant {
    variant_name: &'static str,
    data_domain: &'static str,
    unprotected_quantities: String,
}

#[derive(Serialize)]
struct Loss {
    privacy_unit: String,
    privacy_unit_details: &'static str,
    privacy_parameters: Parameters,
    privacy_parameters_details: String,
}

#[derive(Serialize)]
struct Parameters {
    epsilon: f64,
    delta: f64,
    rho: f64,
}

#[derive(Serialize)]
struct Model {
    model_name: &'static str,
    model_name_details: &'static str,
    actors: &'static str,
    release_type: &'static str,
    release_type_details: String,
    data_source_type: &'static str,
    data_source_type_details: &'static str,
    access_type: &'static str,
    access_type_details: String,
}

#[derive(Serialize)]
struct Accounting {
    post_processing: &'static str,
    composition: &'static str,
}

#[derive(Serialize)]
struct Implementation {
    preprocessing_and_hyperparameter_tuning: &'static str,
    mechanisms: String,
    justification: &'static str,
}

#[derive(Serialize)]
struct Administrative {
    sources: String,
    notes: String,
    registry_authors: Vec<String>,
}

fn entry(tables: &Tables) -> Entry {
    let facts = tables.facts();
    Entry {
        url_slug: slug(&facts.id),
        status: "Draft",
        tier: 3,
        deployment: Deployment {
            basic: basic(tables),
            dp_variant: variant(facts),
            privacy_loss: loss(facts, tables.budget()),
            deployment_model: model(facts, tables.budget()),
            accounting: ACCOUNTING,
            implementation: implementation(facts),
            administrative: Administrative {
                sources: format!("The release's manifest and report page: {}", facts.id),
                notes: if facts.notes.is_empty() {
                    words::hidden()
                } else {
                    facts.notes.join("\n")
                },
                registry_authors: vec![facts.publisher.clone()],
            },
        },
    }
}

fn basic(tables: &Tables) -> Basic {
    let facts = tables.facts();
    let name = facts.publisher.clone();
    Basic {
        name: facts.title.clone(),
        data_curators: vec![Curator { data_curator_name: name, data_curator_type: "Industry" }],
        intended_use: facts.description.clone(),
        data_product_type: "Summary statistics",
        data_product_region: facts.geography.name(),
        description: format!("{} {}", facts.description, words::safe(facts)),
        publication_date: tables.created().strftime("%Y-%m-%d").to_string(),
        // The registry has no sector for telecommunications.
        data_product_sector: "Technology",
    }
}

fn variant(facts: &Facts) -> Variant {
    Variant {
        variant_name: "Zero-concentrated DP",
        data_domain: "Sets of people with their records of one calendar month at one mobile operator. The inputs, \
            as far as the operator loads them, are customer records (gender, year of birth, home postcode), network events \
            (the time and radio cell of a phone's activity, also of visiting phones from abroad, and so people's \
            locations), roaming records, and web records (the time and site of a visit).",
        unprotected_quantities: format!(
            "These follow from exact totals of the records, without noise: whether a delivery is accepted, which days \
             are counted, and whether a question ran out of time or memory. These are the operator's own statements: the \
             lists of places, sites, ages and hours; the outages of masts; the masts that are shut for sensitive places; \
             the period; the floor of {} people; the prices of releases and questions. No count of people is published \
             without noise.",
            facts.floor
        ),
    }
}

fn loss(facts: &Facts, budget: Option<&MonthBudget>) -> Loss {
    // Checked to be a number when the release or the policy was.
    let number = |text: &str| text.parse().unwrap_or(f64::INFINITY);
    // Epsilon and delta side by side are read as one guarantee: the delta is the one at which epsilon holds.
    let (parameters, scope, delta) = match budget {
        Some(month) => (
            Parameters { epsilon: month.epsilon, delta: month.epsilon_delta, rho: number(&month.rho) },
            format!(
                "The parameters are the whole budget of {}: all releases and answers about that month, to all \
                 recipients together, cost each person at most rho = {}.",
                facts.period, month.rho
            ),
            &month.delta,
        ),
        None => (
            Parameters { epsilon: facts.epsilon, delta: facts.epsilon_delta, rho: number(&facts.rho) },
            "The parameters are those of this release alone. Other releases and answers about its month add to them, up \
             to the caps in the operator's policy."
                .to_owned(),
            &facts.delta,
        ),
    };
    Loss {
        privacy_unit: facts.unit.clone(),
        privacy_unit_details: "Add or remove one person with all records of the month. A person is \
                               the SIMs of one account holder, or one other user.",
        privacy_parameters: parameters,
        privacy_parameters_details: format!(
            "{scope} The epsilon and delta given as parameters belong together; rho goes with the delta of the \
             zero-concentrated guarantee (approximate zCDP), {delta}. {}",
            words::cost(facts)
        ),
    }
}

fn model(facts: &Facts, budget: Option<&MonthBudget>) -> Model {
    let reserve = budget.map_or_default(|month| format!(" of rho = {}", month.reserve_rho));
    Model {
        model_name: "Central",
        model_name_details: "The operator holds the records and runs the program; only releases and noisy answers are \
                             passed on.",
        actors: "The operator, which is trusted with its own customers' records. Readers of a release and those who \
                 ask questions, who are not trusted, may hold any other information and may act together.",
        release_type: "Many releases",
        release_type_details: format!(
            "Products are released for each calendar month or less often, some day by day; this is {}. Each month has a \
             new budget, and nothing more is measured of a month once that is spent. The loss adds up over the months: \
             the operator may cap any twelve of them, and there is no limit over a lifetime.",
            facts.id
        ),
        data_source_type: "Dynamic",
        data_source_type_details: "New records every day; a release or a question reads a snapshot of sealed days.",
        access_type: "Interactive",
        access_type_details: format!(
            "Beside the published files, the operator's analysts and partners with an agreement may ask questions in \
             SQL, which are measured on the records with noise. All questions about a month share one reserve{reserve} \
             within its budget, and an agreement may limit a partner to a share of it. So those who ask may collude. A \
             repeated question gets its stored answer."
        ),
    }
}

const ACCOUNTING: Accounting = Accounting {
    post_processing: "Intervals, shares, indices and estimates for the population are computed from released counts and \
        public data alone; a share that would reveal a group below the floor is hidden.",
    composition: "Rho and delta of all tables add up; so do those of all releases and answers about one month, \
                  up to a cap, in a ledger that is written before any noise is drawn. Questions about the residents of \
                  different areas compose in parallel.",
};

fn implementation(facts: &Facts) -> Implementation {
    Implementation {
        preprocessing_and_hyperparameter_tuning: "Each person's contribution is bounded before \
            counting. Noise and its budget are fixed in a plan before any record is read. The number of cells in \
            which a person counts may be derived from a measurement that itself has noise and is charged to the budget.",
        mechanisms: format!(
            "Exact integer counts of people, each bounded, plus integer Gaussian noise from exact rational \
             sampling. A cell that holds fewer than {} people is not published; a noisy count below the threshold \
             is hidden.",
            facts.floor
        ),
        justification: "Zero-concentrated privacy adds up exactly over many tables. The quorum of \
                        people and the threshold protect groups too small to publish; the chance \
                        that they fail is the delta that is charged. No independent party has reviewed the proofs.",
    }
}

/// Lower case, digits, `-`: part of an address.
fn slug(id: &str) -> String {
    let plain = |it: char| if it.is_ascii_alphanumeric() { it } else { '-' };
    id.to_ascii_lowercase().chars().map(plain).collect()
}
