//! What a report page shows: released figures and public facts, nothing else.
//!
//! A `None` is a cell of the code list that is not published; it is printed `[c]`, never as a
//! number.

use publication::{Estimate, Ratio};
use serde::Serialize;

use super::audience::Picture;
use super::movement::{Explorer, Movement};
use super::shapes::MapShapes;

/// All that one page shows; a section whose data is absent is absent from the page.
#[derive(Clone, Debug, Serialize)]
pub struct Report {
    /// The heading of the page.
    pub title: String,
    /// The period, as people read it.
    pub period: String,
    /// What was measured, and on which days.
    pub about: String,
    /// Who and what was left out of it.
    #[serde(skip)]
    pub grounds: Grounds,
    /// Whether its counts are of the adult population, and not of customers.
    pub weighted: bool,
    /// The part of the country that it covers, if not all of it.
    pub covers: Option<String>,
    /// Whom its releases leave out, and which sums lost much by clipping.
    #[serde(skip)]
    pub omissions: Vec<String>,
    /// How to cite it, and the files of figures beside it, if it is the page of one release.
    #[serde(skip)]
    pub source: Option<(String, Vec<&'static str>)>,
    /// Whether the people were simulated.
    pub synthetic: bool,
    /// Program and version that wrote the page.
    pub generated_by: String,
    /// Name of the installation.
    pub instance: String,
    /// The figures on top.
    pub headline: Headline,
    /// Outlines for the map.
    pub geography: Option<MapShapes>,
    /// People by home.
    pub residents: Option<Residents>,
    /// People by place and hour, for each measure: present people before active phones, and the average day first.
    pub presence: Vec<Presence>,
    /// People by site.
    pub web: Option<Web>,
    /// Pictures of audiences and profiles.
    #[serde(skip)]
    pub audience: Vec<Picture>,
    /// Tables of stays, trips and dated presence.
    #[serde(skip)]
    pub movement: Vec<Movement>,
    /// The same by place, for pictures.
    pub explorer: Explorer,
    /// One row per marginal.
    pub costs: Vec<MarginalCost>,
    /// The quality figures of the tables, if the plans measure them.
    pub quality: Vec<QualityFigures>,
    /// The period's budget.
    pub budget: BudgetUse,
    /// Error against the ground truth, which only a simulation knows.
    pub truth: Option<Vec<TruthRow>>,
    /// What a reader needs to check the page.
    pub provenance: Vec<Provenance>,
}

/// An id, a digest or a command with which a reader checks the page.
#[derive(Clone, Debug, Serialize)]
pub struct Provenance {
    /// What it is; `verify` names a command.
    pub name: String,
    /// The id, digest or command.
    pub value: String,
}

/// Facts about the people and places of a month, so that a page claims only what is true.
#[derive(Clone, Copy, Debug, Default)]
pub struct Grounds {
    /// Whether web records come only from people who consented.
    pub by_consent: bool,
    /// Whether there are places near which nobody is counted.
    pub keeps_out: bool,
}

/// The figures on top of a page.
#[derive(Clone, Debug, Serialize)]
pub struct Headline {
    /// The minimum number of people in every published number.
    pub floor: i64,
    /// Cells published.
    pub cells_released: i64,
    /// Cells that the public code lists name.
    pub cells_in_code_list: i64,
    /// Cells that were suppressed to protect others.
    pub cells_withdrawn: i64,
    /// Zero-concentrated cost, exact decimal.
    pub rho: String,
    /// Failure probability, exact decimal.
    pub delta: String,
    /// The ε that follows at `epsilon_delta`.
    pub epsilon: f64,
    /// The δ at which ε is stated.
    pub epsilon_delta: f64,
}

/// People by home.
#[derive(Clone, Debug, Serialize)]
pub struct Residents {
    /// One row per district of the code list.
    pub districts: Vec<DistrictPeople>,
    /// One row per postcode area, gender and age band of the code list.
    pub pyramid: Vec<PyramidGroup>,
}

/// The residents of one district.
#[derive(Clone, Debug, Serialize)]
pub struct DistrictPeople {
    /// District code.
    pub code: String,
    /// Its residents.
    pub people: Option<Estimate>,
}

/// The residents of one postcode area, gender and age band.
#[derive(Clone, Debug, Serialize)]
pub struct PyramidGroup {
    /// Area code; empty for the whole, when that was measured itself.
    pub area: String,
    /// Area name.
    pub area_name: String,
    /// F+ or M+.
    pub gender: String,
    /// Label of the age band, such as `18-24`.
    pub age_band: String,
    /// Its people.
    pub people: Option<Estimate>,
}

/// People by place and hour.
#[derive(Clone, Debug, Serialize)]
pub struct Presence {
    /// Whether it counts only those whose phone was active in the hour; else everybody who was present at its beginning.
    pub is_of_phones: bool,
    /// Whether it is people of an average day; else people who were there on any day of the period.
    pub is_average: bool,
    /// `weekday` and `weekend`, those that there are.
    pub day_types: Vec<String>,
    /// One row per district and day type of the code list.
    pub cells: Vec<PresenceDay>,
}

/// The people present in one district on one type of day.
#[derive(Clone, Debug, Serialize)]
pub struct PresenceDay {
    /// District code.
    pub district: String,
    /// One of [`Presence::day_types`].
    pub day_type: String,
    /// By local hour, 0 to 23.
    pub hours: [Option<Estimate>; 24],
    /// The location error of the counts, in percent: phones are counted at the location of their masts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place_error: Option<u32>,
}

/// People by site.
#[derive(Clone, Debug, Serialize)]
pub struct Web {
    /// The people that the reach of a site is a share of.
    pub base: Option<Estimate>,
    /// The same for categories, which were counted by themselves.
    pub category_base: Option<Estimate>,
    /// How many unpublished sites, brands and categories of a long list have no row.
    pub left_out: usize,
    /// One row per site, brand or category.
    pub rows: Vec<WebRow>,
}

/// Whether a row is one site, a brand or a category.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum WebKind {
    /// One registrable domain.
    Site,
    /// All sites of a brand.
    Brand,
    /// All sites of a category.
    Category,
}

/// The people of one site or category.
#[derive(Clone, Debug, Serialize)]
pub struct WebRow {
    /// Domain or category, the key.
    pub name: String,
    /// What people call it.
    pub label: Option<String>,
    /// Site or category.
    pub kind: WebKind,
    /// The category that it belongs to.
    pub category: String,
    /// People who went there.
    pub people: Option<Estimate>,
    /// Share of the base, 0 to 1.
    pub reach: Option<Ratio>,
    /// Who they are.
    pub groups: Vec<GroupIndex>,
}

/// The weight of one group among the people of a site.
#[derive(Clone, Debug)]
pub struct GroupIndex {
    /// `gender_plus`, `age_band` or `region`.
    pub dimension: String,
    /// The group.
    pub value: String,
    /// Its share of the site's people, 0 to 1.
    pub composition: Option<Ratio>,
    /// 100 × its share here / its share of the base.
    pub index: Option<Ratio>,
}

/// `[dimension, value, composition, index]`.
impl Serialize for GroupIndex {
    fn serialize<S: serde::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        (&self.dimension, &self.value, &self.composition, &self.index).serialize(to)
    }
}

/// The quality figures of tables that are bounded together.
#[derive(Clone, Debug, Serialize)]
pub struct QualityFigures {
    /// The product that they belong to.
    pub product: String,
    /// The dimensions of their rows.
    pub rows: String,
    /// Cells of a person that are kept.
    pub kept: i64,
    /// The measured limit L: a person in more cells counts less in each; none where everybody counts in full.
    pub limit: Option<i64>,
    /// How many cells people have, in words, each with its share of people.
    pub cells_per_person: Vec<(String, Ratio)>,
    /// The share of people's cells that bounding removes.
    pub bounding_loss: Option<Ratio>,
    /// The share of the operator's people who have any cell.
    pub coverage: Option<Ratio>,
    /// The share of the operator's people who are in no table.
    pub outside: Option<Ratio>,
    /// The share of web records whose host could be read.
    pub visible: Option<Ratio>,
    /// The same by the name of the home region.
    pub visible_by_region: Vec<(String, Ratio)>,
}

/// What one marginal cost and showed.
#[derive(Clone, Debug, Serialize)]
pub struct MarginalCost {
    /// The product that it belongs to.
    pub product: String,
    /// Its name.
    pub marginal: String,
    /// Cells that one person may be in.
    pub l0: i64,
    /// Zero-concentrated cost.
    pub rho: f64,
    /// Failure probability.
    pub delta: f64,
    /// Standard deviation of the noise, in people.
    pub sigma: f64,
    /// A noisy count under it is not published, in people.
    pub threshold: i64,
    /// Cells published.
    pub cells_released: i64,
    /// Cells that the public code list names.
    pub cells_in_code_list: i64,
    /// Whether it is hidden entirely, since too few of its cells had enough people.
    pub left_out: bool,
}

/// The budget of the period; `cap_rho` is the sum of spent, reserve and left.
#[derive(Clone, Debug, Serialize)]
pub struct BudgetUse {
    /// The most that one person may lose in the period.
    pub cap_rho: f64,
    /// The most failure probability in the period.
    pub cap_delta: f64,
    /// By product.
    pub spent: Vec<Spent>,
    /// Neither spent nor reserved.
    pub left_rho: f64,
    /// Kept for fresh questions.
    pub reserve_rho: f64,
    /// What the caps mean over time.
    pub epsilon_by_horizon: Vec<Horizon>,
}

/// What one product spent.
#[derive(Clone, Debug, Serialize)]
pub struct Spent {
    /// The product.
    pub product: String,
    /// Zero-concentrated cost.
    pub rho: f64,
}

/// The bound over a number of consecutive months.
#[derive(Clone, Debug, Serialize)]
pub struct Horizon {
    /// Months in a row.
    pub months: i64,
    /// Zero-concentrated cost.
    pub rho: f64,
    /// The ε that follows.
    pub epsilon: f64,
    /// The δ at which ε is stated.
    pub delta: f64,
}

/// How far one marginal is from the truth of a simulation.
#[derive(Clone, Debug, Serialize)]
pub struct TruthRow {
    /// The marginal.
    pub marginal: String,
    /// Published cells that were compared.
    pub cells: i64,
    /// Median of |published − true| / true.
    pub median_relative_error: f64,
    /// How many of their intervals contain the truth.
    pub covered: i64,
    /// The fewest true people behind a published cell.
    pub smallest_published_truth: i64,
}

impl TruthRow {
    /// The intervals of all tables, and how many of them contain the truth.
    #[must_use]
    pub fn intervals(rows: &[Self]) -> [i64; 2] {
        [rows.iter().map(|it| it.cells).sum(), rows.iter().map(|it| it.covered).sum()]
    }
}
