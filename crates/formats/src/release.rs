//! A published release as the neutral tables of `formats`: what `data.csv` and `weighted.csv` say, and their estimates.

use std::collections::BTreeMap;
use std::sync::Arc;

use ::error::{Error, Result};
use estimator::{ColumnEstimates, ReleaseEstimates};
use publication::baselines::BaselineDays;
use publication::dimension::{self, Dimension};
use publication::grid::Grid;
use publication::pools::ReleasePools;
use publication::product::{Properties, Rows};
use publication::{ALL, BIAS, Manifest, PLACE_ERROR, Publication, Ratio, Row, Sheet, Weighted};
use reference::Geography;

use crate::{
    Cell, Code, Facts, File, Key, Kind, Level, Licence, Measure, Shape, Status, Table, Tables,
    Value, Wrong, estimates,
};

/// What the exports say about a release beyond its manifest.
#[derive(Clone, Copy, Debug)]
pub struct About<'text> {
    /// Who publishes it.
    pub publisher: &'text str,
    /// What its product is.
    pub summary: &'text str,
}

/// Every file of a release, those of its folder and those of this crate.
///
/// # Errors
/// A fault when the release folder lacks a file, or a format cannot hold the release.
pub fn files(
    publication: &Publication,
    about: About<'_>,
    licence: Licence,
    geography: Arc<Geography>,
) -> Result<Vec<File>> {
    Export::new(publication, about, licence, geography).files(&[], None)
}

/// The files that `write` makes of a release, such as [`crate::xlsx`].
///
/// # Errors
/// A fault when the format cannot hold the release.
pub fn written<T>(
    publication: &Publication,
    about: About<'_>,
    (licence, geography): (Licence, Arc<Geography>),
    write: impl FnOnce(&Tables) -> crate::Result<T>,
) -> Result<T> {
    Export::new(publication, about, licence, geography).written(write)
}

/// The tables of pairs of places as matrices in OMX, XLSX and CSV; none if the release has no such table.
///
/// # Errors
/// A fault when a format cannot hold the release.
pub fn matrices(
    publication: &Publication,
    about: About<'_>,
    (licence, geography): (Licence, Arc<Geography>),
) -> Result<Vec<File>> {
    Export::new(publication, about, licence, geography).matrices()
}

/// A release on its way into other formats.
#[doc(hidden)]
pub struct Export<'release> {
    publication: &'release Publication,
    facts: Facts,
    estimates: ReleaseEstimates,
}

impl<'release> Export<'release> {
    /// Of its measurements alone.
    #[must_use]
    pub fn new(
        publication: &'release Publication,
        about: About<'_>,
        licence: Licence,
        geography: Arc<Geography>,
    ) -> Self {
        let facts = facts(publication, about, licence, geography);
        Self { publication, facts, estimates: ReleaseEstimates::default() }
    }

    /// The same with estimates beside them.
    #[must_use]
    pub fn with_estimates(mut self, estimates: ReleaseEstimates) -> Self {
        if !estimates.is_empty() {
            let releases = Vec::from_iter(estimates.releases()).join(", ");
            self.facts
                .notes
                .insert(0, format!("{} The estimates rest on: {releases}.", estimates::NOTE));
        }
        Self { estimates, ..self }
    }

    /// As [`written`].
    ///
    /// # Errors
    /// A fault when the format cannot hold the release.
    pub fn written<T>(&self, write: impl FnOnce(&Tables) -> crate::Result<T>) -> Result<T> {
        write(&self.checked()?).map_err(|cause| fault(&cause))
    }

    /// As [`matrices`].
    ///
    /// # Errors
    /// A fault when a format cannot hold the release.
    pub fn matrices(&self) -> Result<Vec<File>> {
        let weighted = weighted(self.publication)?;
        crate::flows::files((self.publication, weighted.as_ref()), &self.estimates, &self.facts)
            .map_err(|cause| fault(&cause))
    }

    fn checked(&self) -> Result<Tables> {
        let weighted = weighted(self.publication)?;
        let tables =
            tables(self.publication, weighted.as_ref(), &self.estimates, &self.facts.geography);
        Tables::new(self.facts.clone(), tables).map_err(|cause| fault(&cause))
    }

    /// Every file but some of the folder, with the `budget` of its month for the registry's entry.
    ///
    /// # Errors
    /// As [`files`].
    pub fn files(
        &self,
        withheld: &[String],
        budget: Option<crate::MonthBudget>,
    ) -> Result<Vec<File>> {
        let publication = self.publication;
        let is_given = |name: &str| withheld.iter().all(|other| other != name);
        let flows = self.matrices()?;
        let tables = self.checked()?.with_budget(budget);
        let given = [
            ("data.csv", Kind::Csv),
            ("data.csv-metadata.json", Kind::Csvw),
            ("data.parquet", Kind::Parquet),
            ("manifest.json", Kind::Manifest),
            ("report.html", Kind::Page),
        ];
        // Files that not every release has.
        let more = [
            ("finest.csv", Kind::Finest),
            (Weighted::FILE, Kind::Weighted),
            (Weighted::PARQUET, Kind::WeightedParquet),
            (publication::Metrics::FILE, Kind::Metrics),
        ];
        let more = more.into_iter().filter(|it| publication.manifest.files.contains_key(it.0));
        let proof = Some(("release.tlog-proof", Kind::Proof))
            .filter(|it| publication.path.join(it.0).exists());
        let read = |(name, kind): (&str, Kind)| {
            let path = publication.path.join(name);
            let bytes = std::fs::read(&path).map_err(|cause| {
                Error::fault(error::Code::F01, format!("cannot read: {cause}"))
                    .caused_by(cause)
                    .at(path.display())
            })?;
            Ok(File { path: name.to_owned(), kind, bytes })
        };
        let mut given = given
            .into_iter()
            .chain(more)
            .chain(proof)
            .filter(|(name, _)| is_given(name))
            .map(read)
            .collect::<Result<Vec<_>>>()?;
        let weighted = weighted(publication)?;
        given.extend(
            crate::spain::viajes(publication, weighted.as_ref(), &self.estimates)
                .map_err(|cause| fault(&cause))?,
        );
        given.extend(flows);
        let mut made = crate::every_file(&tables, &given).map_err(|cause| fault(&cause))?;
        // Catalogues list neither the evidence, the code lists nor the proofs of single files.
        let listed =
            publication.manifest.files.keys().map(String::as_str).filter(|name| is_given(name));
        for name in listed.clone().filter(|it| it.starts_with("evidence.")) {
            made.push(read((name, Kind::Evidence))?);
        }
        for name in listed.clone().filter(|it| {
            [Grid::FILE, ReleasePools::FILE, BaselineDays::FILE, publication::REPORT_SCRIPT]
                .contains(it)
        }) {
            made.push(read((name, Kind::Manifest))?);
        }
        let proofs = listed.chain(["manifest.json"]).map(|it| format!("{it}.tlog-proof"));
        for name in proofs.filter(|it| publication.path.join(it).exists()) {
            made.push(read((&name, Kind::Proof))?);
        }
        made.splice(0..0, given);
        Ok(made)
    }
}

fn weighted(publication: &Publication) -> Result<Option<Weighted>> {
    Weighted::read(&|it| std::fs::read(it), &publication.path, &publication.manifest)
}

fn fault(cause: &Wrong) -> Error {
    Error::fault(error::Code::F13, format!("a format cannot hold the release: {cause}"))
}

fn facts(
    publication: &Publication,
    about: About<'_>,
    licence: Licence,
    geography: Arc<Geography>,
) -> Facts {
    let of = &publication.manifest;
    let mut notes = vec![
        "An interval covers all people of its row, including those who are in more cells than are counted."
            .to_owned(),
        format!("Plan {}, policy {}, program {}.", of.plan_hash, of.policy_hash, of.code_hash),
        format!("Paid for by entry {} of the ledger.", of.series.as_ref().map_or(&of.ledger_entry, |it| &it.charge)),
    ];
    let sparse: Vec<&str> =
        of.marginals.iter().filter(|it| it.absent.is_some()).map(|it| it.name.as_str()).collect();
    notes.extend((!sparse.is_empty()).then(|| {
        format!(
            "These tables list only their published cells: {}. A cell without a row is hidden, or missing if none of its days was loaded; it is not zero.",
            sparse.join(", ")
        )
    }));
    let caveat = of.caveat();
    notes.splice(0..0, caveat.into_iter().chain(publication::omissions(of)));
    notes.extend(of.facts().clock_to_name().map(publication::clock_note));
    notes.extend(publication.sheet.has_outages().then(|| {
        "outage: the share of radio cells' hours that was lost at the place and time of a row. Above 0, a count may be \
         too low, or hidden, because masts had failed or are shut near a sensitive place, and not because people were absent."
            .to_owned()
    }));
    notes.extend(of.weights.as_ref().map(|it| {
        format!(
            "Columns with _weighted are of the adult population: the customers' figure times weight, which is adults of \
             a census over customers (release {}) among the homes of the row's people. weight_error is the share by \
             which it may be off where those homes are assumed.",
            it.residents_release
        )
    }));
    notes.extend(of.covers_in(|code| {
        let name = geography.find(code).and_then(|it| geography.label_of(it.0, code));
        name.map_or_else(|| code.to_owned(), |name| format!("{name} ({code})"))
    }));
    Facts {
        id: of.id.clone(),
        product: of.product.clone(),
        title: format!("{} {}{}", title(&of.product), of.period, days(of)),
        description: about.summary.to_owned(),
        publisher: about.publisher.to_owned(),
        period: of.period.clone(),
        created: of.created.clone(),
        licence,
        unit: of.unit.clone(),
        floor: of.floor,
        rho: of.cost()[0].to_owned(),
        delta: of.cost()[1].to_owned(),
        epsilon: of.epsilon,
        epsilon_delta: of.epsilon_delta,
        synthetic: of.synthetic,
        notes,
        geography,
    }
}

/// How many days of the month a release is about, behind a title.
fn days(of: &Manifest) -> String {
    of.days().map_or_default(|it| format!(", {it}"))
}

/// `web_audience` as `Web audience`.
fn title(name: &str) -> String {
    let text = name.replace('_', " ");
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

/// What a person calls a dimension.
fn called(of: Dimension) -> String {
    match of {
        Dimension::GenderPlus => "Gender".to_owned(),
        Dimension::Mcc => "Mobile country code".to_owned(),
        Dimension::Lad => "Local authority".to_owned(),
        Dimension::PresentIn => "District of presence".to_owned(),
        Dimension::PresentLad => "Local authority of presence".to_owned(),
        other => title(&other.name().replace("_lad", "_authority")),
    }
}

/// `people_lo` as `People, lower 95 %`.
fn measured(name: &str) -> String {
    let ends = [
        ("_range_lo", "low end of range"),
        ("_range_hi", "high end of range"),
        ("_lo", "lower 95 %"),
        ("_hi", "upper 95 %"),
    ];
    let end = ends.iter().find_map(|(end, which)| Some((name.strip_suffix(end)?, which)));
    end.map_or_else(|| title(name), |(of, which)| format!("{}, {which}", title(of)))
}

/// `People by district, gender and age band`.
fn by(keys: &[Key]) -> String {
    let names: Vec<String> = keys.iter().map(|it| it.title.to_lowercase()).collect();
    match names.as_slice() {
        [] => "Total people".to_owned(),
        [only] => format!("People by {only}"),
        [first @ .., last] => format!("People by {} and {last}", first.join(", ")),
    }
}

fn tables(
    publication: &Publication,
    weighted: Option<&Weighted>,
    estimates: &ReleaseEstimates,
    land: &Geography,
) -> Vec<Table> {
    let (sheet, days) = (&publication.sheet, days(&publication.manifest));
    let mut levels: Vec<(&str, Vec<&Row>)> = Vec::new();
    for row in &sheet.rows {
        match levels.last_mut().filter(|it| row.level == it.0) {
            Some(level) => level.1.push(row),
            None => levels.push((&row.level, vec![row])),
        }
    }
    let sparse = publication
        .manifest
        .marginals
        .iter()
        .filter_map(|it| Some((it.name.as_str(), it.absent.as_ref()?)));
    let sparse: BTreeMap<&str, &[Dimension]> =
        sparse.map(|it| (it.0, it.1.by.as_slice())).collect();
    let empty = sparse.keys().filter(|name| levels.iter().all(|it| it.0 != **name));
    levels.extend(empty.map(|it| (*it, Vec::new())).collect::<Vec<_>>());
    let mut next = 0;
    let tables = levels.into_iter().map(|(name, rows)| {
        let first = next;
        next += rows.len();
        table(
            sheet,
            (name, sparse.get(name).copied()),
            &rows,
            land,
            weighted.map(|it| (it, first)),
            estimates.of_table(name),
        )
    });
    let named = |mut table: Table| {
        table.title.push_str(&days);
        for measure in &mut table.measures {
            say_what_is_counted(measure, &publication.manifest.product);
        }
        table
    };
    tables.map(named).collect()
}

/// Titles the columns `rows` and `average_day` by what they count in a product; their names stay.
fn say_what_is_counted(measure: &mut Measure, product: &str) {
    let rows = Properties::of(product).rows;
    let counted = rows.plural();
    if let Some(rest) = measure.title.strip_prefix("Rows") {
        measure.title = format!("{}{rest}", title(counted));
        counted.clone_into(&mut measure.unit);
    } else if let Some(rest) = measure
        .title
        .strip_prefix("Average day")
        .filter(|_| matches!(rows, Rows::Trips | Rows::NonResidents))
    {
        measure.title = format!("{} on an average day{rest}", title(counted));
        counted.clone_into(&mut measure.unit);
    }
}

/// `sparse` are the dimensions of a table that lists only published cells. `weighted` comes with the position of the first row in the sheet.
fn table(
    sheet: &Sheet,
    (name, sparse): (&str, Option<&[Dimension]>),
    rows: &[&Row],
    land: &Geography,
    weighted: Option<(&Weighted, usize)>,
    estimates: &[ColumnEstimates],
) -> Table {
    // For each dimension of the table: its position in a row.
    let own = sheet.keys.iter().enumerate();
    let own = own.filter(|(at, key)| {
        sparse.is_some_and(|it| it.contains(key))
            || rows.iter().any(|row| row.labels.get(*at).is_some_and(|it| *it != ALL))
    });
    let own: Vec<(usize, Dimension)> = own.map(|(at, key)| (at, *key)).collect();
    let keys = own.iter().map(|(at, dimension)| key(*at, *dimension, rows, land));
    let keys: Vec<Key> = keys.collect();
    let positions = keys.iter().map(|key| {
        let codes = key.codes.iter().enumerate();
        codes.map(|(at, it)| (it.code.clone(), at)).collect::<BTreeMap<String, usize>>()
    });
    let positions: Vec<BTreeMap<String, usize>> = positions.collect();
    let mut cells = BTreeMap::new();
    for (at, row) in rows.iter().enumerate() {
        let place = own.iter().zip(&positions).map(|((at, _), known)| {
            row.labels.get(*at).and_then(|label| known.get(label.as_str())).copied()
        });
        let mut cell = cell(sheet, row);
        if let Some((weighted, first)) = weighted {
            add_weighted(&mut cell, weighted, first + at);
        }
        let absent = if cell.status == Status::Missing { Value::Missing } else { Value::Hidden };
        cell.values.extend(
            estimates.iter().flat_map(|column| estimates::values(column, sheet, row, absent)),
        );
        cells.insert(place.collect::<Vec<_>>(), cell);
    }
    let mut measures = measures(sheet);
    if let Some((weighted, _)) = weighted {
        measures.extend(of_population(&measures, weighted));
    }
    measures.extend(estimates.iter().flat_map(estimates::measures));
    let number = |place: &Vec<Option<usize>>| {
        place
            .iter()
            .zip(&keys)
            .fold(0, |all, (at, key)| all * key.codes.len() + at.unwrap_or_default())
    };
    Table {
        listed: sparse.map(|_| cells.keys().map(number).collect()),
        name: name.to_owned(),
        title: by(&keys),
        keys,
        measures,
        cells: cells.into_values().collect(),
    }
}

/// The values of a dimension in the order in which the table has them first.
fn key(at: usize, dimension: Dimension, rows: &[&Row], land: &Geography) -> Key {
    let name = |code: &str| land.label_of(dimension.level()?, code);
    let mut codes: Vec<Code> = Vec::new();
    let mut known = std::collections::BTreeSet::new();
    for label in rows.iter().filter_map(|row| row.labels.get(at)) {
        if known.insert(label) {
            let own = publication::lower_bound_name(dimension, label);
            let own = own.unwrap_or_else(|| name(label).unwrap_or(label).to_owned());
            codes.push(Code { code: label.to_string(), label: own });
        }
    }
    let level = match dimension.level() {
        Some(reference::Level::Sector) => Some(Level::Sector),
        Some(reference::Level::District) => Some(Level::District),
        Some(reference::Level::Area) => Some(Level::Area),
        Some(reference::Level::Region) => Some(Level::Region),
        Some(reference::Level::Lad) => Some(Level::Lad),
        _ => None,
    };
    let (levels, mut title) = (land.levels(), called(dimension));
    if let Some(own) = dimension.level().filter(|_| levels.system() != reference::System::Postcodes)
    {
        let (role, label) = (reference::Levels::default().label(own).to_owned(), levels.label(own));
        let whole = [role.clone(), self::title(&role), "authority".to_owned()]
            .into_iter()
            .find(|it| title.contains(it));
        title =
            self::title(&whole.map_or_else(|| title.clone(), |it| title.replacen(&it, label, 1)));
    }
    Key { name: levels.own(dimension.name()).into_owned(), title, codes, level }
}

/// People with their interval, then shares with theirs where the product has them.
fn measures(sheet: &Sheet) -> Vec<Measure> {
    let keys: Vec<&str> = dimension::ALL.iter().map(|it| it.name()).collect();
    let header = sheet.header();
    let own = header.iter().filter(|it| !keys.contains(&it.as_str()));
    let own = own.filter(|it| !["level", "status"].contains(&it.as_str()));
    own.map(|name| {
        let is_own = |it: &publication::Measure| {
            name.starts_with(it.name()) && !name.starts_with("minutes_p")
        };
        let summed = publication::Measure::ALL.into_iter().find(is_own);
        let (unit, shape) = match name.as_str() {
            name if name.starts_with("people") || name.ends_with("_of") => {
                ("people", Shape::Integer)
            }
            _ if let Some(measure) = summed => (measure.facts().unit, Shape::Integer),
            name if name.starts_with("index") => ("base = 100", Shape::Decimal(1)),
            BIAS => ("share of the interval", Shape::Decimal(2)),
            publication::OUTAGE => ("share of radio cells' hours", Shape::Decimal(3)),
            PLACE_ERROR => ("share of people", Shape::Decimal(2)),
            _ => ("share", Shape::Decimal(5)),
        };
        // If there is also an average day, `people` counts everybody who was there on any day.
        let title = match name.strip_prefix("people") {
            Some(end) if sheet.measures.contains(&publication::Measure::AverageDay) => {
                measured(&format!("seen_at_least_once{end}"))
            }
            _ => measured(name),
        };
        Measure { name: name.clone(), title, unit: unit.to_owned(), shape }
    })
    .collect()
}

/// The measures of the population, each in the unit of that of the customers, and then the weight.
fn of_population(counted: &[Measure], weighted: &Weighted) -> Vec<Measure> {
    let of = |name: String| {
        let (of, end) = Weighted::counted_in(&name).unwrap_or_default();
        let own = counted.iter().find(|it| it.name == of);
        let title = measured(&format!("{} (population){end}", own.map_or(of, |it| &it.title)));
        let unit = own.map_or("people", |it| &it.unit).to_owned();
        Measure { name, title, unit, shape: Shape::Integer }
    };
    let weight = Weighted::WEIGHT.into_iter().zip([("adults per customer", 3), ("share", 2)]);
    let weight = weight.map(|(name, (unit, digits))| Measure {
        name: name.to_owned(),
        title: title(name),
        unit: unit.to_owned(),
        shape: Shape::Decimal(digits),
    });
    Weighted::columns(&weighted.measures).map(of).chain(weight).collect()
}

/// Appends the values of [`of_population`] for the row at a position of the sheet.
fn add_weighted(cell: &mut Cell, weighted: &Weighted, row: usize) {
    let none = if cell.status == Status::Missing { Value::Missing } else { Value::Hidden };
    let whole = weighted.values(row, &weighted.measures).map(|it| it.map_or(none, Value::Integer));
    cell.values
        .extend(whole.chain(weighted.weight(row).map_or([none; 2], |it| it.map(Value::Number))));
}

fn cell(sheet: &Sheet, row: &Row) -> Cell {
    let whole = |it: Option<i64>| it.map_or(Value::Hidden, Value::Integer);
    let mut values: Vec<Value> = match row.people {
        Some(it) => [it.value, it.lo, it.hi].map(Value::Integer).to_vec(),
        None => vec![Value::Hidden; 3],
    };
    let is_missing = sheet.is_missing(row);
    for sum in &row.sums {
        let own = sum.map(|it| [it.value, it.lo, it.hi].map(Value::Integer));
        values.extend(own.unwrap_or([Value::Hidden; 3]));
    }
    if sheet.shares {
        let share = |it: Option<(i64, Ratio)>| {
            let mut all = vec![whole(it.map(|it| it.0))];
            all.extend(ratio(it.map(|it| it.1)));
            all
        };
        values.extend(share(row.shares.reach));
        values.extend(share(row.shares.composition));
        values.extend(ratio(row.shares.index));
    }
    if sheet.bias {
        values.push(row.people.map_or(Value::Hidden, |_| Value::Number(row.bias())));
    }
    if sheet.has_places() {
        let own = row.people.and_then(|_| sheet.places.share(&sheet.keys, &row.labels));
        values.push(own.map_or(Value::Hidden, Value::Number));
    }
    for [lo, hi] in sheet.ranges(row).collect::<Vec<_>>().as_chunks().0 {
        // A lower bound has no upper end.
        let none = if lo.is_some() { Value::Missing } else { Value::Hidden };
        values.extend([lo, hi].map(|it| it.map_or(none, Value::Integer)));
    }
    let status = match row.people {
        None if is_missing => Status::Missing,
        None => Status::Hidden,
        Some(it) if it.near_threshold => Status::NearThreshold,
        Some(_) if row.is_bounded() => Status::Bounded,
        Some(_) => Status::Normal,
    };
    if is_missing {
        values.fill(Value::Missing);
    }
    values.extend(sheet.has_outages().then(|| Value::Number(sheet.outage(row))));
    Cell { values, status }
}

fn ratio(it: Option<Ratio>) -> [Value; 3] {
    it.map_or([Value::Hidden; 3], |it| [it.value, it.lo, it.hi].map(Value::Number))
}

#[cfg(test)]
mod tests;
