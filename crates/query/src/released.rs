//! `released.<product>`: the current release of each month as one table, free to read; `released.<product>_all`: all.
//!
//! Columns: `period`, `level`, the keys, `people`, `people_lo`, `people_hi`, the measures and the shares with their
//! interval bounds, `bias`, `place_error` and `status`, as in `data.csv`; a measure of a cell that is not published is
//! NULL and its status `[c]`. The numbers of `weighted.csv` follow. After `period`, `_all` has `release`, its id, and `superseded`, whether a later release
//! of the month replaced it.

mod authority;
mod cache;
mod levels;
mod metrics;
mod outlook;
mod table;
mod twin;
mod weighted;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use arrow::array::{ArrayRef, BooleanArray, Float64Array, Int64Array, RecordBatch, StringArray};
use arrow::compute::cast;
use arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use engine::run::{
    Life, Notice, OWN_PRODUCT, Partner, Places, Run, lives, notices, own_lives, own_releases,
};
use engine::{product, publish};
use error::Code;
use ledger::disk::Machine;
use ledger::{BOTH, History, State};
use publication::dimension::{self, Dimension};
use publication::{
    BIAS, Days, Estimate, Manifest, Measure, Metric, Metrics, PLACE_ERROR, Period, Publication,
    RANGE_ENDS, Row, SHARE_COLUMNS, Sheet, Weighted, Word,
};
use reference::Geography;

use self::authority::AuthorityLimit;
use self::cache::Of;
pub use self::cache::Tables;
pub use self::outlook::{Outlook, Prospect, outlook};
pub use self::table::{Table, Wanted};
pub use self::twin::TwinTable;
use super::fixed::Fixed;
use super::places::Placed;
use crate::described::{Described, RELEASED};
use crate::error::{Error, Result};

/// The suffix of the table that also contains superseded releases.
const WHOLE: &str = "_all";

/// The product that a released table belongs to.
#[must_use]
pub fn product_of(table: &str) -> &str {
    let product = table.split_once(levels::SEPARATOR).map(|it| it.0);
    let product = product
        .or_else(|| table.strip_suffix(WHOLE))
        .or_else(|| table.strip_suffix(metrics::SUFFIX));
    product.filter(|it| product::named(it).is_ok()).unwrap_or(table)
}

/// The level of a released table that has only one.
#[must_use]
pub fn level_of(table: &str) -> Option<&str> {
    table.split_once(levels::SEPARATOR).map(|it| it.1)
}

/// The published releases of every product, as far as a partner may see them.
#[derive(Debug)]
pub struct Released {
    /// By product: the releases, the oldest first.
    published: BTreeMap<String, Vec<Listed>>,
    places: Option<Places>,
    /// Whether it is for a public authority: coarse tables of releases that two officers approved.
    coarse: bool,
    geography: Arc<Geography>,
    /// The products that a partner may not read: nothing is forecast or suggested from them.
    closed: BTreeSet<&'static str>,
    /// The corrections and withdrawals since the newest release of each product.
    notices: Vec<Notice>,
    tables: Arc<Tables>,
    /// All places, for their names.
    names: Arc<[Placed]>,
}

/// The current release of each month of a product, as far as a partner may see it.
#[derive(Clone, Debug)]
pub struct Current {
    /// The product.
    pub product: &'static str,
    /// The facts of each release, the oldest month first.
    pub manifests: Vec<Manifest>,
    of: Of,
    geography: Arc<Geography>,
    /// The rows that a twin has in the place of the release's, as Parquet.
    twin: Option<Arc<[u8]>>,
}

impl Current {
    /// The tables of a month's release, whose rows are read on demand; none if the month has no release.
    ///
    /// # Errors
    /// A fault when its `data.parquet` differs from what was published.
    pub fn tables(&self, month: &str) -> Result<Vec<Table>> {
        self.tables_in(month, "data.parquet")
    }

    /// The same tables and rows with adults in the place of customers; none if the release has no `weighted.parquet`.
    ///
    /// # Errors
    /// A fault when that file differs from what was published.
    pub fn weighted_tables(&self, month: &str) -> Result<Vec<Table>> {
        let has_file =
            self.release(month).is_some_and(|it| it.1.files.contains_key(Weighted::PARQUET));
        if has_file { self.tables_in(month, Weighted::PARQUET) } else { Ok(Vec::new()) }
    }

    fn tables_in(&self, month: &str, name: &str) -> Result<Vec<Table>> {
        let Some((folder, manifest)) = self.release(month) else { return Ok(Vec::new()) };
        let file = match &self.twin {
            Some(file) => file.to_vec(),
            None => manifest.file(&|it| std::fs::read(it), folder, name)?,
        };
        let (_, places, coarse) = &self.of;
        let limit = coarse.then(|| AuthorityLimit::new(&self.geography, &manifest.coverage));
        Table::all(file, places.as_ref(), limit)
    }

    /// The rows of `released.<product>_metrics` of a month.
    ///
    /// # Errors
    /// A fault when its `metrics.csv` differs from what was published.
    pub fn metrics(&self, month: &str) -> Result<Vec<Metric>> {
        let Some((folder, manifest)) = self.release(month) else { return Ok(Vec::new()) };
        let mut rows = Metrics::read(&|it| std::fs::read(it), folder, manifest)?.rows;
        let (_, places, coarse) = &self.of;
        let limit = coarse.then(|| AuthorityLimit::new(&self.geography, &manifest.coverage));
        rows.retain(|it| metrics::is_open(it, places.as_ref(), limit.as_ref()));
        Ok(rows)
    }

    fn release(&self, month: &str) -> Option<(&Path, &Manifest)> {
        let listed = self.of.0.iter().find(|it| it.period == month)?;
        Some((&listed.folder, self.manifests.iter().find(|it| it.period == month)?))
    }

    /// The columns that the newest release gives `released.<product>`, without reading its rows.
    ///
    /// # Errors
    /// As [`Self::tables`].
    pub fn described(&self) -> Result<Described> {
        let tables = self.tables(self.manifests.last().map_or("", |it| &it.period))?;
        let own = tables.first().map(|it| it.columns().fields().to_vec()).unwrap_or_default();
        let levels = self.manifests.last().map(Manifest::level_names).unwrap_or_default();
        let own = own
            .iter()
            .map(|it| Arc::new(Field::clone(it).with_name(levels.own(it.name()))))
            .collect();
        let period = Arc::new(Field::new("period", DataType::Utf8, true));
        let newest = self.manifests.last().and_then(|it| self.release(&it.period));
        let measures = newest.map(|it| Weighted::measures_in(it.0, it.1)).transpose()?.flatten();
        let weighted = measures.iter().flat_map(|it| weighted::fields(it)).map(Arc::new).collect();
        let columns = Schema::new([vec![period], own, weighted].concat());
        Ok(Described::released(self.product.to_owned(), Arc::new(columns)))
    }
}

/// A release as the ledger records it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listed {
    pub folder: PathBuf,
    /// The digest of its manifest.
    pub digest: String,
    period: String,
    /// What was measured, and over which days.
    snapshot: String,
    /// Whether a later release of the same month exists; set only in the table of all releases.
    superseded: Option<bool>,
    /// Whether it is of the partner's own zones: it stands beside the public release of its month.
    is_own: bool,
}

#[cfg(test)]
impl Listed {
    /// A release for a test.
    pub fn named(name: &str) -> Self {
        let (folder, period) = (PathBuf::from(name), "2026-10".to_owned());
        let (digest, snapshot) = ("digest".to_owned(), String::new());
        Self { folder, digest, period, snapshot, superseded: None, is_own: false }
    }
}

impl Released {
    /// The releases in the ledger for the months and places of `partner`; for a public authority, only those that two
    /// officers approved.
    #[must_use]
    pub(super) fn of(
        run: &Run<'_>,
        history: &History,
        partner: &Partner,
        (tables, names): (&Arc<Tables>, &Arc<[Placed]>),
    ) -> Self {
        let mut published: BTreeMap<String, Vec<Listed>> = BTreeMap::new();
        let coarse = partner.authority.is_some();
        for charged in history.charges() {
            let State::Published(of) = charged.state else { continue };
            let month = charged.charge.period.parse::<Period>();
            let is_open =
                partner.months.is_none_or(|it| month.is_ok_and(|month| it.contains(month)));
            let is_approved =
                !coarse || history.decisions().approvals(&charged.charge.plan_hash) >= BOTH;
            if is_open && is_approved && product::named(charged.charge.subject.name()).is_ok() {
                let charge = charged.charge;
                let own = Listed {
                    folder: run.instance.releases_dir().join(of.release),
                    digest: of.manifest_hash,
                    period: charge.period,
                    snapshot: charge.snapshot,
                    superseded: None,
                    is_own: false,
                };
                published.entry(charge.subject.into()).or_default().push(own);
            }
        }
        for (charge, of) in own_releases(history, partner) {
            let month = charge.period.parse::<Period>();
            if !coarse
                && partner.months.is_none_or(|it| month.is_ok_and(|month| it.contains(month)))
            {
                let (folder, digest) =
                    (run.instance.answers_dir().join(of.release), of.manifest_hash);
                let (period, snapshot) = (charge.period, charge.snapshot);
                let own =
                    Listed { folder, digest, period, snapshot, superseded: None, is_own: true };
                published.entry(OWN_PRODUCT.to_owned()).or_default().push(own);
            }
        }
        let (places, closed) = (partner.places.clone(), BTreeSet::new());
        let mut notices =
            [lives(history), own_lives(history, partner)].map(|it| recent(&it, partner)).concat();
        notices.sort_by_key(|it| it.entry);
        Self {
            published,
            places,
            coarse,
            geography: Arc::clone(&run.policy.geography),
            closed,
            notices,
            tables: Arc::clone(tables),
            names: Arc::clone(names),
        }
    }

    /// The same outside a session, without a cache.
    fn of_run(run: &Run<'_>, partner: &Partner) -> Result<Self> {
        Ok(Self::of(run, &*run.history()?, partner, (&Arc::default(), &Arc::default())))
    }

    /// Restricts the releases to the products that `is_open` accepts.
    #[must_use]
    pub(super) fn closed_to(mut self, is_open: impl Fn(&str) -> bool) -> Self {
        self.closed = product::ALL.iter().map(|it| it.name).filter(|it| !is_open(it)).collect();
        self
    }

    /// Whether a product may be read, so that notices on other answers may use it.
    #[must_use]
    pub(super) fn is_open(&self, product: &str) -> bool {
        !self.closed.contains(product)
    }

    /// Nothing, for a test.
    #[cfg(test)]
    #[must_use]
    pub fn none() -> Self {
        let (published, closed) = (BTreeMap::new(), BTreeSet::new());
        Self {
            published,
            places: None,
            coarse: false,
            geography: Arc::clone(Geography::built_in()),
            closed,
            notices: Vec::new(),
            tables: Arc::default(),
            names: Arc::default(),
        }
    }

    /// The table names: two for each product that has a release, a third if it has metrics, and one for each level.
    #[must_use]
    pub fn names(&self) -> Vec<String> {
        let names = |(product, all): (&String, &Vec<Listed>)| {
            let derived = metrics::exist(all).then(|| format!("{product}{}", metrics::SUFFIX));
            [product.clone(), format!("{product}{WHOLE}")]
                .into_iter()
                .chain(derived)
                .chain(self.levels(product))
        };
        self.published.iter().flat_map(names).collect()
    }

    /// The names of the tables of a product's levels.
    fn levels(&self, product: &str) -> Vec<String> {
        let releases = self.published.get(product).map(|it| current(it)).unwrap_or_default();
        let all: BTreeSet<String> = releases.iter().flat_map(|it| self.tables.levels(it)).collect();
        let all = all.into_iter().map(|it| format!("{product}{}{it}", levels::SEPARATOR));
        all.filter(|it| it.len() <= levels::NAME_MAX).collect()
    }

    /// The notice for a statement that adds up the levels of a product.
    fn summed(&self, product: &str, sql: &str) -> Option<String> {
        let all = levels::are_summed(product, sql).then(|| self.levels(product))?;
        let [example, _, ..] = &all[..] else { return None };
        Some(format!(
            "released.{product} has {} levels that count the same people again, so a sum across them is too high: add \
             WHERE level = '…', or read the table of one level, such as released.{example}",
            all.len()
        ))
    }

    /// Whether a month of a product is published.
    #[must_use]
    pub fn has(&self, product: &str, period: Period) -> bool {
        let period = period.to_string();
        self.published.get(product).is_some_and(|it| it.iter().any(|it| it.period == period))
    }

    /// A warning for comparisons between months of a product: they cover different numbers of days.
    ///
    /// `None` if the statement names one of the months, or if all were loaded alike.
    #[must_use]
    pub fn uneven(&self, product: &str, sql: &str) -> Option<String> {
        let all: BTreeMap<&str, Days> = self
            .published
            .get(product)?
            .iter()
            .filter_map(|it| Some((it.period.as_str(), Days::of(&it.snapshot, &it.period)?)))
            .collect();
        let named: Vec<_> = all.iter().filter(|it| sql.contains(*it.0)).collect();
        let months = if named.is_empty() { all.iter().collect() } else { named };
        let whole = months.iter().all(|it| it.1.loaded == it.1.of);
        let alike = months.array_windows().all(|[a, b]| a.1.loaded == b.1.loaded);
        if whole || alike {
            return None;
        }
        let told: Vec<String> =
            months.iter().map(|(month, days)| format!("{month} has {days}")).collect();
        Some(format!(
            "months of {product} are not comparable, because more days include more people: {}; load the same days, or \
             look at one month at a time",
            told.join(", ")
        ))
    }

    /// What a reader of a product is told: recent corrections and withdrawals, [`Self::uneven`], a sum across levels,
    /// and the caveat of its method.
    #[must_use]
    pub fn warnings(&self, product: &str, sql: &str) -> Vec<String> {
        let own = self.notices.iter().filter(|it| it.product == product && self.is_open(product));
        let last = self.published.get(product).and_then(|it| it.last());
        let last = last.filter(|it| publication::caveat(&it.snapshot).is_some());
        let caveat = last
            .and_then(|it| publish::read_manifest(&Machine, &it.folder, &it.digest).ok()?.caveat());
        own.map(ToString::to_string)
            .chain(self.uneven(product, sql))
            .chain(self.summed(product, sql))
            .chain(caveat)
            .collect()
    }

    /// [`Self::warnings`] of each product that a text names.
    #[must_use]
    pub fn warnings_in(&self, sql: &str) -> Vec<String> {
        let named = self.published.keys().filter(|it| sql.contains(it.as_str()));
        named.flat_map(|it| self.warnings(it, sql)).chain(self.gone_in(sql)).collect()
    }

    /// The notices about products that a text names, and whose tables went with their last release.
    pub(super) fn gone_in(&self, text: &str) -> Vec<String> {
        let is_gone =
            |product: &str| self.is_open(product) && !self.published.contains_key(product);
        let named =
            self.notices.iter().filter(|it| is_gone(&it.product) && text.contains(&it.product));
        named.map(ToString::to_string).collect()
    }

    /// The table of that name; `None` if its product has no release.
    ///
    /// # Errors
    /// A fault when a folder differs from what was published.
    pub fn table(&self, name: &str) -> Result<Option<Fixed>> {
        let product = product_of(name);
        let Some(all) = self.published.get(product) else { return Ok(None) };
        if let Some(level) = level_of(name) {
            let is_known = self.levels(product).iter().any(|it| it == name);
            let Some(whole) = self.table(product)?.filter(|_| is_known) else { return Ok(None) };
            let of = (below(current(all), name), self.places.clone(), self.coarse);
            let own = |_: &Of| {
                let last =
                    all.last().map(|it| publish::read_manifest(&Machine, &it.folder, &it.digest));
                let names = last.transpose()?.map(|it| it.level_names()).unwrap_or_default();
                fixed(levels::table(whole.rows(), level, (&self.names, &names)))
            };
            return self.tables.table(of, own).map(Some);
        }
        if name.ends_with(metrics::SUFFIX) {
            let of = (below(current(all), Metrics::FILE), self.places.clone(), self.coarse);
            return metrics::exist(all)
                .then(|| self.tables.table(of, |of| metrics::read(of, &self.geography)))
                .transpose();
        }
        let marked =
            |(later, it): (bool, &Listed)| Listed { superseded: Some(later), ..it.clone() };
        let releases =
            if product == name { current(all) } else { superseded(all).map(marked).collect() };
        self.tables
            .table((releases, self.places.clone(), self.coarse), |of| read(of, &self.geography))
            .map(Some)
    }

    /// The current releases of a product; `None` if it has none, or may not be read.
    ///
    /// They are the public ones or, with `is_own` or where there is no public one, those of the partner's own zones.
    pub(super) fn current(&self, product: &'static str, is_own: bool) -> Result<Option<Current>> {
        let Some(all) = self.published.get(product).filter(|_| self.is_open(product)) else {
            return Ok(None);
        };
        let (mut releases, is_own) = (current(all), is_own || all.iter().all(|it| it.is_own));
        releases.retain(|it| it.is_own == is_own);
        let read = |it: &Listed| publish::read_manifest(&Machine, &it.folder, &it.digest);
        let mut manifests = releases.iter().map(read).collect::<Result<Vec<_>>>()?;
        manifests.sort_by(|one, other| one.period.cmp(&other.period));
        let of = (releases, self.places.clone(), self.coarse);
        Ok((!manifests.is_empty()).then_some(Current {
            product,
            manifests,
            of,
            geography: Arc::clone(&self.geography),
            twin: None,
        }))
    }
}

/// Each release, and whether a later one of its month replaced it.
fn superseded(all: &[Listed]) -> impl Iterator<Item = (bool, &Listed)> {
    let later = |at: usize, of: &Listed| {
        all.iter().skip(at + 1).any(|it| (&it.period, it.is_own) == (&of.period, of.is_own))
    };
    all.iter().enumerate().map(move |(at, it)| (later(at, it), it))
}

/// The releases that no later one replaced.
fn current(all: &[Listed]) -> Vec<Listed> {
    superseded(all).filter(|it| !it.0).map(|it| it.1.clone()).collect()
}

/// The releases with a name below their folder, so that the cache tells another table of theirs from their cells.
fn below(releases: Vec<Listed>, name: &str) -> Vec<Listed> {
    releases.into_iter().map(|it| Listed { folder: it.folder.join(name), ..it }).collect()
}

/// The notices about a partner's months that no later release of their product has followed.
fn recent(all: &[Life], partner: &Partner) -> Vec<Notice> {
    let is_recent = |notice: &Notice| {
        let own = all.iter().filter(|it| it.product == notice.product);
        own.filter_map(|it| it.step("published")).all(|it| it.entry <= notice.entry)
    };
    let is_own = |it: &Notice| {
        partner.months.is_none_or(|own| it.period.parse().is_ok_and(|it| own.contains(it)))
    };
    notices(all).into_iter().filter(|it| is_recent(it) && is_own(it)).collect()
}

/// A table of published folders, and its size in bytes.
fn read((listed, places, coarse): &Of, geography: &Geography) -> Result<(Fixed, usize)> {
    let read = |it: &Listed| Ok((publish::read(&Machine, &it.folder, &it.digest)?, it.superseded));
    let releases = listed.iter().map(read).collect::<Result<Vec<_>>>()?;
    let coverages: BTreeSet<_> =
        releases.iter().filter(|_| *coarse).map(|(it, _)| &it.manifest.coverage).collect();
    let limits: BTreeMap<_, _> =
        coverages.into_iter().map(|it| (it, AuthorityLimit::new(geography, it))).collect();
    let is_open = |of: &Publication, row: &Row| {
        let mut labels = of.sheet.keys.iter().zip(&row.labels);
        places.as_ref().is_none_or(|it| is_of(it, &of.sheet.keys, row))
            && limits
                .get(&of.manifest.coverage)
                .is_none_or(|limit| labels.all(|(key, label)| limit.allows(*key, label.as_str())))
    };
    let weighted = weighted::columns(releases.iter().map(|it| &it.0), &is_open)?;
    fixed(batch(&releases, (places.as_ref(), &is_open), weighted))
}

fn fixed(
    batch: std::result::Result<RecordBatch, arrow::error::ArrowError>,
) -> Result<(Fixed, usize)> {
    let batch = batch.map_err(|cause| Error::fault_from(Code::F03, cause))?;
    let bytes = batch.get_array_memory_size();
    Ok((Fixed::new(batch), bytes))
}

/// Whether a row is about any of these places: it counts people who live or were there.
fn is_of(places: &Places, keys: &[Dimension], row: &Row) -> bool {
    keys.iter().zip(&row.labels).any(|(key, label)| places.hold(*key, label.as_str()))
}

/// Whether a column is hidden from a reader of some places: a group's share of a site's people would reveal the site's
/// total over all places.
fn is_of_all_places(column: &str) -> bool {
    SHARE_COLUMNS.contains(&column) && !column.starts_with("reach")
}

/// What a column of a released table holds.
#[must_use]
pub fn summary(column: &str) -> &'static str {
    if let Some(measure) = Measure::named(column) {
        return measure.facts().summary;
    }
    match column {
        "period" => "calendar month, e.g. 2026-10",
        "release" => "id of the release",
        "superseded" => "whether a later release of the month replaced it",
        "level" => "the table of the release that the row belongs to",
        "people" => "distinct people, with noise, 50 or more; NULL where not published",
        "metric" => "what the value is, e.g. net_reach",
        "value" => {
            "computed from published cells; shares are 0 to 1; NULL where a cell that it needs is hidden"
        }
        "base" => "the denominator or unit of the value",
        "bias" => {
            "the part of people_lo to people_hi, 0 to 1, that is not due to noise but allows for people in many cells"
        }
        "outage" => {
            "the share of radio cells' hours that outages or sensitive places took at this place and time, 0 to 1"
        }
        "place_error" => {
            "how far the count may differ from the number of people who were there, as a share: phones are counted \
             at the location of their mast"
        }
        "status" => {
            "A, near_threshold, bounded (bias above 0.5), partial (a metric with hidden parts), [c] where hidden, or [x] where nothing was loaded"
        }
        "weight" => "adults of the population for each customer of the row",
        "weight_error" => {
            "how far the weight may be off, as a share, because the homes of the row's people are assumed"
        }
        _ if column.ends_with("_weighted") => {
            "the same measure of the adult population, by the census"
        }
        _ if column.ends_with("_name") => "name of the place, or its code if it has none",
        _ if column.ends_with(RANGE_ENDS[0]) => {
            "lower end of the range that includes the method's error"
        }
        _ if column.ends_with(RANGE_ENDS[1]) => {
            "upper end of that range; NULL where the figure is a lower bound"
        }
        _ if column.ends_with("_lo") => "lower end of the 95% interval",
        _ if column.ends_with("_hi") => "upper end of the 95% interval",
        "reach_of" | "composition_of" => "the number of people on which the share is based",
        "reach" => "share of the group's people with any listed site, or with any stay",
        "composition" => "the group's share of the people of the site, category or place",
        "index" => "100 times composition, divided by the group's share of the base",
        "hour" => "local hour, 0 to 23; NULL if the table is not by hour",
        _ => "value of the public list; `all` if the table is not split by this column",
    }
}

/// Whether a partner may see a row of a release.
type IsOpen<'own> = &'own dyn Fn(&Publication, &Row) -> bool;

fn batch(
    releases: &[(Publication, Option<bool>)],
    (places, is_open): (Option<&Places>, IsOpen<'_>),
    weighted: Vec<(String, ArrayRef)>,
) -> std::result::Result<RecordBatch, arrow::error::ArrowError> {
    let sheets = || releases.iter().map(|it| &it.0.sheet);
    let used: BTreeSet<Dimension> = sheets().flat_map(|it| it.keys.iter().copied()).collect();
    let rows = || {
        let all = releases.iter().flat_map(|it| it.0.sheet.rows.iter().map(move |row| (it, row)));
        all.filter(move |(of, row)| is_open(&of.0, row))
    };
    let text = |of: &dyn Fn(&Publication, &Row) -> Option<String>| -> ArrayRef {
        Arc::new(rows().map(|(release, row)| of(&release.0, row)).collect::<StringArray>())
    };
    let whole = |of: &dyn Fn(&Publication, &Row) -> Option<i64>| -> ArrayRef {
        Arc::new(rows().map(|(release, row)| of(&release.0, row)).collect::<Int64Array>())
    };
    let mut columns: Vec<(String, ArrayRef)> =
        vec![("period".to_owned(), text(&|it, _| Some(it.manifest.period.clone())))];
    if releases.iter().any(|it| it.1.is_some()) {
        let superseded = rows().map(|it| it.0.1).collect::<BooleanArray>();
        columns.push(("release".to_owned(), text(&|it, _| Some(it.manifest.id.clone()))));
        columns.push(("superseded".to_owned(), Arc::new(superseded)));
    }
    columns.push(("level".to_owned(), text(&|_, row| Some(row.level.as_str().to_owned()))));
    let levels = releases.last().map(|it| it.0.manifest.level_names()).unwrap_or_default();
    for key in dimension::ALL.into_iter().filter(|it| used.contains(it)) {
        let label = |release: &Publication, row: &Row| {
            let at = release.sheet.keys.iter().position(|it| *it == key)?;
            row.labels.get(at).map(Word::as_str).map(str::to_owned)
        };
        let column = match key {
            // NULL if the level has no hour dimension.
            Dimension::Hour => whole(&|of, row| label(of, row)?.parse().ok()),
            _ => text(&label),
        };
        columns.push((levels.own(key.name()).into_owned(), column));
    }
    columns.push(("people".to_owned(), whole(&|_, row| row.people.map(|it| it.value))));
    columns.push(("people_lo".to_owned(), whole(&|_, row| row.people.map(|it| it.lo))));
    columns.push(("people_hi".to_owned(), whole(&|_, row| row.people.map(|it| it.hi))));
    for measure in Measure::ALL.into_iter().filter(|it| sheets().any(|of| of.measures.contains(it)))
    {
        let estimate = |of: &Publication, row: &Row| -> Option<Estimate> {
            let at = of.sheet.measures.iter().position(|it| *it == measure)?;
            row.sums.get(at).copied().flatten()
        };
        let name = measure.name();
        columns.push((name.to_owned(), whole(&|of, row| estimate(of, row).map(|it| it.value))));
        columns.push((format!("{name}_lo"), whole(&|of, row| estimate(of, row).map(|it| it.lo))));
        columns.push((format!("{name}_hi"), whole(&|of, row| estimate(of, row).map(|it| it.hi))));
    }
    if sheets().any(|it| it.shares) {
        for (at, name) in SHARE_COLUMNS.into_iter().enumerate() {
            let is_of_all = places.is_some() && is_of_all_places(name);
            let number = |row: &Row| row.shares.numbers().get(at).copied().flatten();
            let numbers = rows().map(|it| number(it.1).filter(|_| !is_of_all));
            let numbers: ArrayRef = Arc::new(numbers.collect::<Float64Array>());
            // Counts of people are integers.
            let kind = if name.ends_with("_of") { DataType::Int64 } else { DataType::Float64 };
            columns.push((name.to_owned(), cast(&numbers, &kind)?));
        }
    }
    if sheets().any(|it| it.bias) {
        let bias = |(of, row): (&(Publication, _), &Row)| {
            row.people.filter(|_| of.0.sheet.bias).map(|_| row.bias())
        };
        columns.push((BIAS.to_owned(), Arc::new(rows().map(bias).collect::<Float64Array>())));
    }
    if sheets().any(Sheet::has_places) {
        let place = |(of, row): (&(Publication, _), &Row)| {
            let sheet = &of.0.sheet;
            row.people.filter(|_| sheet.has_places())?;
            sheet.places.share(&sheet.keys, &row.labels)
        };
        let places = rows().map(place).collect::<Float64Array>();
        columns.push((PLACE_ERROR.to_owned(), Arc::new(places)));
    }
    if sheets().any(Sheet::has_outages) {
        let lost = rows().map(|(of, row)| of.0.sheet.outage(row)).collect::<Float64Array>();
        columns.push((publication::OUTAGE.to_owned(), Arc::new(lost)));
    }
    columns.push(("status".to_owned(), text(&|of, row| Some(of.sheet.status(row).to_owned()))));
    let ranged = || sheets().filter(|it| it.allowance.is_some());
    let summed = Measure::ALL.into_iter().filter(|it| ranged().any(|of| of.measures.contains(it)));
    for measure in ranged().take(1).map(|_| None).chain(summed.map(Some)) {
        for (at, end) in RANGE_ENDS.into_iter().enumerate() {
            let name = format!("{}{end}", measure.map_or("people", Measure::name));
            columns.push((name, whole(&|of, row| of.sheet.range(row, measure)[at])));
        }
    }
    RecordBatch::try_from_iter_with_nullable(
        columns.into_iter().chain(weighted).map(|(name, column)| (name, column, true)),
    )
}

impl Described {
    /// A released table with these columns.
    pub(crate) fn released(name: String, columns: SchemaRef) -> Self {
        let comments = columns.fields().iter().map(|it| summary(it.name()).to_owned()).collect();
        let product = product_of(&name);
        let about = product::named(product).map_or("", |it| it.summary);
        let about = if product == name {
            about.to_owned()
        } else if let Some(level) = level_of(&name) {
            format!("{about}; the published rows of the level {level}")
        } else if name.ends_with("_metrics") {
            format!("{about}; metrics that are computed from the published cells")
        } else {
            format!("{about}; all releases, including superseded ones")
        };
        Self { schema: RELEASED, name, summary: about, columns, comments }
    }

    /// Whether the table was published, so that its rows are free to read.
    #[must_use]
    pub fn is_released(&self) -> bool {
        self.schema == RELEASED
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn months_of_different_days_are_told_apart_before_they_are_compared() {
        let month = |period: &str, days: &str| Listed {
            period: period.to_owned(),
            snapshot: format!("presence {days}"),
            ..Listed::named(period)
        };
        let of = |all: Vec<Listed>| Released {
            published: BTreeMap::from([("presence".to_owned(), all)]),
            ..Released::none()
        };
        let sql = "SELECT * FROM released.presence";
        let uneven = of(vec![month("2026-10", "1-7"), month("2026-11", "1-30")]);
        let told = uneven.uneven("presence", sql).unwrap();
        assert!(told.contains("2026-10 has 7 of 31 days (1-7), 2026-11 has all 30 days"), "{told}");
        assert_eq!(uneven.uneven("presence", &format!("{sql} WHERE period = '2026-10'")), None);
        assert_eq!(uneven.uneven("residents", sql), None);
        let whole = of(vec![month("2026-10", "1-31"), month("2026-11", "1-30")]);
        assert_eq!(whole.uneven("presence", sql), None);
        let alike = of(vec![month("2026-10", "1-7"), month("2026-11", "2-8")]);
        assert_eq!(alike.uneven("presence", sql), None);
    }
}
