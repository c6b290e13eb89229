//! A mapping file: how one kind of source file is read.
//!
//! Everything about a mapping that does not need the data is checked here, before any file is
//! opened: keys, canonical names, constants, basis, bounds.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use encoding_rs::Encoding;
use error::{Code, Error, Result, choices, io_error};
use jiff::SignedDuration;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};

use crate::record::coordinate_pair::PairOrder;
use crate::record::crs::Crs;
use crate::record::network_codes::country_of;
use crate::record::schema::{ANTENNA_COLUMNS, Class, Kind};
use crate::store::Beside;
use vault::manifest::Basis;

mod accounts;
mod cell_numbers;
mod contract_mode;
mod csv_options;
pub(crate) mod folder;
pub(crate) mod for_workers;
mod if_present;
mod meanings;
mod month_names;
mod pattern;
mod piece;
mod spelling;
mod time_format;
mod web;

pub use accounts::Accounts;
pub use cell_numbers::CellNumbers;
pub use contract_mode::ContractMode;
pub use csv_options::CsvOptions;
pub use month_names::MonthNames;
pub use pattern::Pattern;
pub use piece::{Piece, together};
pub use spelling::{DurationUnit, Spelling};
use spelling::{OneOrMore, SpellingKeys, Values};
use time_format::offset_of;
pub use time_format::{TimeFormat, Written};
pub(crate) use web::LogKind;
pub use web::{Match, SitesFrom, VisitRules};

/// The columns of events from which activity is counted.
const ACTIVITY: [&str; 2] = ["type", "bytes"];

/// 5 %: the share of rows that may be unusable before the whole batch is refused.
const BAD_SHARE_MAX: f64 = 0.05;

/// The lawful bases of GDPR Article 6, and data that is public already.
const BASES: [&str; 7] = [
    "consent",
    "contract",
    "legal_obligation",
    "vital_interests",
    "public_task",
    "legitimate_interests",
    "public_data",
];

/// A mapping file, checked.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent keys of a file")]
pub struct Mapping {
    /// Its file name without the extension.
    pub name: String,
    /// The file itself.
    pub path: PathBuf,
    /// What the source holds.
    pub class: Class,
    /// Which files it claims.
    pub files: Vec<Pattern>,
    /// The format; the extension of each file decides when it is not set.
    pub format: Option<Format>,
    /// The sheet of a workbook that has several.
    pub sheet: Option<String>,
    /// Canonical name to the column of the file, or to several that are read as one.
    pub columns: BTreeMap<String, Vec<Piece>>,
    /// Canonical name to the value that all rows have.
    pub constants: BTreeMap<String, String>,
    /// How values are written.
    pub spelling: Spelling,
    /// The encoding of texts, where a file has no byte order mark; UTF-8 when absent.
    pub encoding: Option<&'static Encoding>,
    /// The system of its coordinates: `longitude` holds the easting, and `latitude` the northing.
    pub crs: Crs,
    /// The order of latitude and longitude, if they share a column.
    pub pair: Option<PairOrder>,
    /// How many digits a postcode has, if a program stripped its leading zeros; `None` otherwise.
    pub postcode_digits: Option<usize>,
    /// At whose midnight files of a day are cut, when it is not the operator's own.
    pub cut: Option<TimeZone>,
    /// Country codes of the operator's own network; rows of others without a customer record belong to visitors.
    pub home_mcc: Vec<i64>,
    /// Whether rows without a customer record belong to visitors if their number is foreign.
    pub has_visitors_by_number: bool,
    /// Whether the stays of visitors from abroad are stored.
    pub keeps_visitors: bool,
    /// Whether instants are truncated to more than a few minutes, so that no speed can be derived from them.
    pub is_coarse: bool,
    /// Why the rows may be used at all.
    pub basis: Basis,
    /// How CSV files are written.
    pub csv: CsvOptions,
    /// Whether every id of the rows is a person without a customer record.
    pub people_from_rows: bool,
    /// Who attests that ids are people, although they behave like numbers of rows.
    pub ids_are_people: Option<String>,
    /// Who attests that the customers without a year of birth are adults.
    pub adults_only: Option<String>,
    /// The list that sites are looked up in, when it is not the built-in one.
    pub sites: Option<SitesFrom>,
    /// Which web records are visits.
    pub visits: VisitRules,
    /// The column with the bytes of web records, in those files that have it.
    pub bytes_if_present: Option<String>,
    /// The columns of antennas that are read under their canonical names, in those files that have them.
    pub columns_if_present: Vec<String>,
    /// What its web records are, if it says.
    pub(crate) log: Option<LogKind>,
    /// What its instants are truncated to.
    resolution: Option<SignedDuration>,
    /// What accounts of customers are.
    pub accounts: Accounts,
    /// What becomes of columns that earlier files did not have.
    pub contract: ContractMode,
    /// Quarantined share of rows above which the batch is refused.
    pub bad_share_max: f64,
    /// What it was made from.
    pub origin: Origin,
}

/// How a file is encoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Format {
    /// Comma-separated values, plain, gzip or Zstandard.
    Csv,
    /// One JSON object per line, plain, gzip or Zstandard.
    Jsonl,
    /// Apache Parquet.
    Parquet,
    /// A sheet of a workbook.
    Xlsx,
    /// Squid's native `access.log`.
    Squid,
    /// A log of Zeek, as tab-separated values.
    Zeek,
    /// A list of OpenCelliD, with or without its header.
    Opencellid,
    /// The polygons of GeoJSON, a GeoPackage, a Shapefile or KML: their fields, and a column `geometry`.
    Shapes,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Keys {
    class: Class,
    files: Vec<String>,
    format: Option<Format>,
    sheet: Option<String>,
    encoding: Option<String>,
    crs: Option<String>,
    #[serde(default)]
    columns: BTreeMap<String, OneOrMore<String>>,
    #[serde(default)]
    constants: BTreeMap<String, toml::Value>,
    time: Option<OneOrMore<TimeFormat>>,
    zone: Option<String>,
    date: Option<OneOrMore<TimeFormat>>,
    #[serde(default)]
    months: Vec<String>,
    decimal: Option<char>,
    thousands: Option<char>,
    birth_date: Option<TimeFormat>,
    cell_numbers: Option<CellNumbers>,
    duration: Option<DurationUnit>,
    #[serde(default)]
    values: Values,
    cut: Option<String>,
    pair: Option<PairOrder>,
    postcode_digits: Option<usize>,
    home_mcc: Option<Vec<i64>>,
    visitors: Option<Visitors>,
    #[serde(default)]
    keep_visitors: bool,
    resolution: Option<String>,
    lawful_basis: String,
    document: String,
    notice: Option<String>,
    #[serde(default)]
    csv: CsvOptions,
    people: Option<PeopleKeys>,
    ids_are_people: Option<String>,
    adults_only: Option<String>,
    sites: Option<SitesFrom>,
    visits: Option<VisitRules>,
    bytes_if_present: Option<String>,
    #[serde(default)]
    columns_if_present: Vec<String>,
    log: Option<LogKind>,
    accounts: Option<Accounts>,
    #[serde(default)]
    contract: ContractMode,
    max_bad_share: Option<f64>,
}

/// What identifies visitors from abroad, in addition to `mcc`.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Visitors {
    ByNumber,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PeopleKeys {
    from: PeopleFrom,
    adults_only: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum PeopleFrom {
    Rows,
}

/// All mappings of a folder, by name, for an operator whose days begin in `home`.
///
/// # Errors
/// `I21` when there is none, `I30` when one is wrong, a fault when one cannot be read.
pub fn load(folder: &Path, home: &TimeZone) -> Result<Vec<Arc<Mapping>>> {
    load_each(folder, home)?.into_iter().collect()
}

/// The same, with what is wrong with each.
fn load_each(folder: &Path, home: &TimeZone) -> Result<Vec<Result<Arc<Mapping>>>> {
    let listed = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let listed = listed.map_err(|cause| io_error("list", folder, &cause))?;
    let mut paths: Vec<PathBuf> = listed.into_iter().map(|it| it.path()).collect();
    paths.retain(|it| it.extension().is_some_and(|it| it == "toml"));
    paths.sort();
    if paths.is_empty() {
        return Err(Error::input(Code::I21, "there is no mapping file")
            .at(folder.display())
            .remedy("write one for each kind of source file: docs/mapping.md"));
    }
    Ok(paths.iter().map(|path| Mapping::read(path, home).map(Arc::new)).collect())
}

impl Mapping {
    /// The columns of a customer record that it fills; none for a mapping of another class.
    pub fn attributes(&self) -> BTreeSet<String> {
        let filled = self.columns.keys().chain(self.constants.keys());
        let is_needed = |it: &str| {
            self.class == Class::Events
                && (ACTIVITY.contains(&it) || ["cell_id", "latitude", "mcc"].contains(&it))
        };
        filled.filter(|it| self.class == Class::Customers || is_needed(it)).cloned().collect()
    }

    /// Whether its events say what they are, or how many bytes they took.
    #[must_use]
    pub fn has_activity(&self) -> bool {
        self.class == Class::Events
            && ACTIVITY
                .iter()
                .any(|it| self.columns.contains_key(*it) || self.constants.contains_key(*it))
    }

    /// The mapping for a file of a table that keeps names and values of columns outside of its files.
    #[must_use]
    pub fn beside(self: Arc<Self>, beside: &Beside) -> Arc<Self> {
        if beside.names.is_empty() && beside.constants.is_empty() && beside.columns.is_empty() {
            return self;
        }
        let mut own = Self::clone(&self);
        own.origin.beside = [beside.constants.clone(), beside.names.clone()];
        own.origin.columns.clone_from(&beside.columns);
        for (name, pieces) in &self.columns {
            let pieces: Vec<Piece> = pieces.iter().map(|it| it.beside(beside)).collect();
            if let [Piece::Value(value)] = pieces.as_slice() {
                own.columns.remove(name);
                own.constants.insert(name.clone(), value.clone());
            } else {
                own.columns.insert(name.clone(), pieces);
            }
        }
        Arc::new(own)
    }

    /// Whether its events have the position of their mast instead of a cell.
    #[must_use]
    pub fn has_positions(&self) -> bool {
        self.class == Class::Events
            && !self.columns.contains_key("cell_id")
            && !self.constants.contains_key("cell_id")
    }

    /// The mapping as if its file had been edited. Workers of a cluster get the edited text.
    ///
    /// # Errors
    /// `I30`, `I31` when it is wrong then.
    pub fn edited(&self, edit: impl FnOnce(&mut toml::Table)) -> Result<Arc<Self>> {
        let mut keys: toml::Table =
            toml::from_str(&self.origin.text).map_err(|it| wrong(it.message().to_owned()))?;
        edit(&mut keys);
        let own = Self::parse(&keys.to_string(), &self.path, &self.spelling.home)?;
        let [constants, names] = self.origin.beside.clone();
        Ok(Arc::new(own).beside(&Beside {
            constants,
            names,
            columns: self.origin.columns.clone(),
            ..Beside::default()
        }))
    }

    /// The place of a file that the mapping names.
    #[must_use]
    pub fn file(&self, name: &Path) -> PathBuf {
        self.path.parent().unwrap_or(Path::new("")).join(name)
    }

    fn read(path: &Path, home: &TimeZone) -> Result<Self> {
        let text = fs::read_to_string(path).map_err(|cause| io_error("read", path, &cause))?;
        Self::parse(&text, path, home).map_err(|error| error.at(path.display()))
    }

    /// The mapping that `text` defines; `path` names it.
    ///
    /// # Errors
    /// `I30`, `I31` when it is wrong.
    pub fn parse(text: &str, path: &Path, home: &TimeZone) -> Result<Self> {
        let keys: Keys = toml::from_str(text).map_err(|cause| {
            let before = cause.span().and_then(|it| text.get(..it.start)).unwrap_or_default();
            let line = before.matches('\n').count() + 1;
            wrong(format!("line {line} of the mapping is invalid: {}", cause.message()))
        })?;
        check(&keys)?;
        check_polarity(&keys)?;
        let has_seconds = unit_of_name(&keys) == Some(DurationUnit::Seconds);
        let spelling = SpellingKeys {
            time: keys.time,
            zone: keys.zone,
            date: keys.date,
            months: keys.months,
            decimal: keys.decimal,
            thousands: keys.thousands,
            birth_date: keys.birth_date,
            cell_numbers: keys.cell_numbers,
            duration: keys.duration,
            has_seconds,
            values: keys.values,
        };
        let encoding = keys.encoding.as_deref().map(encoding).transpose()?;
        let cut = keys.cut.as_deref().map(cut).transpose()?;
        let resolution = keys.resolution.as_deref().map(resolution).transpose()?;
        let constant = |value: toml::Value| match value {
            toml::Value::String(text) => text,
            other => other.to_string(),
        };
        let columns =
            keys.columns.into_iter().map(|(key, it)| (key, Piece::columns(it.all()))).collect();
        meanings::check(keys.class, &columns, keys.pair.is_some())?;
        Ok(Self {
            name: path.file_stem().unwrap_or_default().to_string_lossy().into_owned(),
            path: path.to_owned(),
            origin: Origin {
                text: text.into(),
                home: home.iana_name().map(str::to_owned),
                ..Origin::default()
            },
            class: keys.class,
            files: keys.files.iter().map(|it| Pattern::new(it)).collect(),
            format: keys.format,
            sheet: keys.sheet,
            columns,
            constants: keys.constants.into_iter().map(|(key, it)| (key, constant(it))).collect(),
            spelling: spelling.read(keys.class, home)?,
            encoding,
            crs: keys.crs.as_deref().map(str::parse).transpose()?.unwrap_or_default(),
            pair: keys.pair,
            postcode_digits: keys.postcode_digits,
            cut,
            home_mcc: keys.home_mcc.into_iter().flatten().map(country_of).collect(),
            has_visitors_by_number: keys.visitors.is_some(),
            keeps_visitors: keys.keep_visitors,
            is_coarse: resolution.is_some_and(|it| it > EXACT),
            basis: Basis {
                lawful: keys.lawful_basis,
                document: keys.document,
                notice: keys.notice,
            },
            csv: keys.csv,
            people_from_rows: keys.people.is_some(),
            ids_are_people: keys.ids_are_people,
            adults_only: keys.adults_only,
            sites: keys.sites,
            visits: keys.visits.unwrap_or_default(),
            bytes_if_present: keys.bytes_if_present,
            columns_if_present: keys.columns_if_present,
            log: keys.log,
            resolution,
            accounts: keys.accounts.unwrap_or_default(),
            contract: keys.contract,
            // A person whose line in a list of objections is unreadable would be counted, as would anybody at an
            // unreadable sensitive place.
            bad_share_max: keys.max_bad_share.unwrap_or(match keys.class {
                Class::OptOut | Class::SensitivePlaces => 0.0,
                // Each outage stands for itself, and a list is short.
                Class::Outages => 1.0,
                _ => BAD_SHARE_MAX,
            }),
        })
    }
}

/// Everything that the types do not say already.
fn check(keys: &Keys) -> Result<()> {
    let known = keys.class.columns();
    let names = || known.iter().map(|it| it.name);
    for (table, key) in keys
        .columns
        .keys()
        .map(|it| ("columns", it))
        .chain(keys.constants.keys().map(|it| ("constants", it)))
    {
        if !names().any(|it| it == key) {
            let class = keys.class.name();
            return Err(wrong(format!("[{table}] {key} is not a column of class \"{class}\""))
                .allowed(choices(key, names())));
        }
        if keys.columns.contains_key(key) && keys.constants.contains_key(key) {
            return Err(
                wrong(format!("{key} is both a column and a constant")).allowed("one of the two")
            );
        }
    }
    let given = |name: &str| keys.columns.contains_key(name) || keys.constants.contains_key(name);
    let has_positions = keys.class == Class::Events && given("latitude") && given("longitude");
    let is_replaced = |name: &str| {
        name == "cell_id" && has_positions || name == "birth_year" && keys.adults_only.is_some()
    };
    if let Some(missing) =
        known.iter().find(|it| it.mandatory && !given(it.name) && !is_replaced(it.name))
    {
        return Err(Error::input(
            Code::I31,
            format!("the mapping does not say where {} is", missing.name),
        )
        .allowed(format!("[columns] {} = \"…\", or the same under [constants]", missing.name)));
    }
    if !BASES.contains(&keys.lawful_basis.as_str()) {
        return Err(wrong(format!("lawful_basis = \"{}\" is not known", keys.lawful_basis))
            .allowed(choices(&keys.lawful_basis, BASES)));
    }
    if keys.document.trim().is_empty() {
        return Err(
            wrong("document is empty".to_owned()).allowed("the id of the document that records it")
        );
    }
    let told = keys.notice.as_ref().is_some_and(|it| !it.trim().is_empty());
    if matches!(keys.class, Class::Customers | Class::Events | Class::Web) && !told {
        return Err(wrong(
            "notice is missing: the people in these rows must have been informed".to_owned(),
        )
        .allowed("notice = \"<version of the privacy notice that informed them>\""));
    }
    if keys.files.is_empty() {
        return Err(wrong("files is empty".to_owned()).allowed("one pattern or more"));
    }
    if keys.max_bad_share.is_some_and(|it| !(0.0..=1.0).contains(&it)) {
        return Err(wrong("max_bad_share is out of range".to_owned()).allowed("0.0 to 1.0"));
    }
    let marks = [Some(keys.csv.delimiter), keys.csv.quote, keys.csv.comment, keys.csv.escape];
    if !marks.iter().flatten().all(char::is_ascii) {
        return Err(wrong("[csv] delimiter, quote, comment and escape must be ASCII".to_owned())
            .allowed("one ASCII character each"));
    }
    for (name, pieces) in &keys.columns {
        let kind = keys.class.column(name).map(|it| it.kind);
        let OneOrMore::More(pieces) = pieces else { continue };
        let may_be_joined =
            matches!(kind, Some(Kind::Text | Kind::Time | Kind::Code(_) | Kind::Flag));
        if pieces.is_empty() || !may_be_joined {
            return Err(wrong(format!("[columns] {name} must be a single column")).allowed(
                "a list only for ids, texts, codes and timestamps, e.g. cell_id = [\"lac\", \"ci\"]",
            ));
        }
    }
    if keys.home_mcc.is_some() != (keys.class == Class::Events && given("mcc")) {
        return Err(wrong("home_mcc and the column mcc must be set together".to_owned())
            .allowed("home_mcc = [234, 235] with mcc under [columns] of events, or neither"));
    }
    check_digits_and_cut(keys)?;
    check_radius(keys)?;
    check_duration(keys)?;
    if keys.class != Class::Web && (keys.sites.is_some() || keys.visits.is_some()) {
        return Err(wrong("[sites] and [visits] apply only to class \"web\"".to_owned()));
    }
    if !keys.class.is_of_days() && keys.people.is_some() {
        return Err(wrong("[people] applies only to events and web records".to_owned())
            .allowed("[people] with class \"events\" or \"web\""));
    }
    if keys.accounts.as_ref().is_some_and(|it| keys.class != Class::Customers || it.max_sims == 0) {
        return Err(wrong("[accounts] cannot be used".to_owned())
            .allowed("max_sims (1 or more) and `none`, in a mapping of class \"customers\""));
    }
    keys.sites.iter().try_for_each(SitesFrom::check)?;
    keys.visits.iter().try_for_each(|it| it.check(given, keys.sites.as_ref()))?;
    match &keys.people {
        Some(PeopleKeys { from: PeopleFrom::Rows, adults_only })
            if adults_only.trim().is_empty() =>
        {
            Err(wrong("[people] adults_only is empty".to_owned())
                .allowed("a statement of who attests that no row belongs to a child"))
        }
        _ => Ok(()),
    }
}

/// Keys that belong to some classes alone.
fn check_digits_and_cut(keys: &Keys) -> Result<()> {
    if keys.class != Class::Web && keys.log.is_some() {
        return Err(wrong("log applies only to class \"web\"".to_owned()));
    }
    if keys.class != Class::Web && keys.bytes_if_present.is_some() {
        return Err(wrong("bytes_if_present applies only to class \"web\"".to_owned()));
    }
    let is_of_antennas =
        |name: &&String| keys.class == Class::Cells && ANTENNA_COLUMNS.contains(&name.as_str());
    if let Some(name) = keys.columns_if_present.iter().find(|name| !is_of_antennas(name)) {
        return Err(wrong(format!("columns_if_present cannot have `{name}`"))
            .allowed(format!("{}, with class \"cells\"", ANTENNA_COLUMNS.join(", ")))
            .remedy("name any other column under [columns]"));
    }
    if keys.crs.is_some()
        && ["latitude", "geometry"].iter().all(|it| keys.class.column(it).is_none())
    {
        return Err(wrong("crs applies only to classes with coordinates".to_owned()));
    }
    if keys.postcode_digits.is_some_and(|it| keys.class != Class::Customers || it > 10) {
        return Err(wrong("postcode_digits cannot be used".to_owned())
            .allowed("at most 10, in a mapping of class \"customers\""));
    }
    if !keys.class.is_of_days() && (keys.visitors.is_some() || keys.resolution.is_some()) {
        return Err(wrong(
            "visitors and resolution apply only to events and web records".to_owned(),
        )
        .allowed("visitors and resolution with class \"events\" or \"web\""));
    }
    if keys
        .ids_are_people
        .as_ref()
        .is_some_and(|it| !keys.class.is_of_days() || it.trim().is_empty())
    {
        return Err(wrong("ids_are_people cannot be used".to_owned())
            .allowed("a statement of who attests it, with class \"events\" or \"web\""));
    }
    if keys
        .adults_only
        .as_ref()
        .is_some_and(|attester| keys.class != Class::Customers || attester.trim().is_empty())
    {
        return Err(wrong("adults_only cannot be used".to_owned())
            .allowed("a statement of who attests that customers without a year of birth are adults, with class \"customers\""));
    }
    if keys.keep_visitors && keys.home_mcc.is_none() {
        return Err(wrong("keep_visitors needs the country of each row".to_owned())
            .allowed("keep_visitors with home_mcc and the column mcc of events"));
    }
    if !keys.class.is_of_days() && keys.cut.is_some() {
        return Err(wrong("cut applies only to events and web records".to_owned())
            .allowed("cut with class \"events\" or \"web\""));
    }
    Ok(())
}

/// Refuses a flag whose column is named for the opposite, unless `[values]` says how to read it: those who refused would be counted.
fn check_polarity(keys: &Keys) -> Result<()> {
    const AGREES: [&str; 6] = ["optin", "optedin", "consent", "agree", "allow", "permi"];
    const REFUSES: [&str; 7] =
        ["optout", "optedout", "object", "refus", "donot", "withdr", "revok"];
    for (flag, is_refusal) in [("opt_out", true), ("consent_vas", false)] {
        let Some(OneOrMore::One(name)) = keys.columns.get(flag) else { continue };
        let letters: String = name.to_lowercase().chars().filter(|it| it.is_alphabetic()).collect();
        let has = |words: &[&str]| words.iter().any(|it| letters.contains(it));
        let is_opposite = if is_refusal { has(&AGREES) && !has(&REFUSES) } else { has(&REFUSES) };
        if is_opposite && !keys.values.get(flag).is_some_and(|it| it.contains_key("true")) {
            return Err(wrong(format!("the name of the column `{name}` suggests the opposite of {flag}"))
                .allowed(format!("the meaning of its values, such as [values] {flag} = {{ true = [\"N\"], false = [\"Y\"] }}")));
        }
    }
    Ok(())
}

/// The unit that the name of the column of durations implies.
fn unit_of_name(keys: &Keys) -> Option<DurationUnit> {
    let Some(OneOrMore::One(name)) = keys.columns.get("duration_s") else { return None };
    DurationUnit::of_name(name)
}

/// Refuses a column that is named as if it held milliseconds or minutes, and would be read as seconds.
fn check_duration(keys: &Keys) -> Result<()> {
    let unit = unit_of_name(keys).filter(|it| *it != DurationUnit::Seconds);
    let (Some(unit), None, Some(OneOrMore::One(name))) =
        (unit, keys.duration, keys.columns.get("duration_s"))
    else {
        return Ok(());
    };
    let unit = unit.name();
    Err(wrong(format!(
        "the name of the column `{name}` suggests {unit}, and `duration` is not set"
    ))
    .allowed(format!("duration = \"{unit}\", or duration = \"seconds\" if they are seconds"))
    .remedy(format!("set duration = \"{unit}\" in the mapping")))
}

/// Refuses a column of radii that is named as if it held kilometres: they are read as metres.
fn check_radius(keys: &Keys) -> Result<()> {
    let Some(OneOrMore::One(name)) = keys.columns.get("radius_m") else { return Ok(()) };
    let mut words = name.split(|it: char| !it.is_alphanumeric());
    if !words
        .any(|it| it.to_lowercase().starts_with("km") || it.to_lowercase().starts_with("kilom"))
    {
        return Ok(());
    }
    Err(wrong(format!(
        "the name of the column `{name}` suggests kilometres, but radii are in metres"
    ))
    .allowed("metres")
    .remedy("export metres, or rename the column if it already has metres"))
}

/// 3 minutes: nobody travels 10 km in less, so that instants truncated to more say nothing of speed.
const EXACT: SignedDuration = SignedDuration::from_mins(3);

/// The resolution to which instants are truncated.
fn resolution(text: &str) -> Result<SignedDuration> {
    let length = text.parse().ok().filter(|it: &SignedDuration| it.is_positive());
    length.filter(|it| *it <= SignedDuration::from_hours(1)).ok_or_else(|| {
        wrong(format!("resolution = \"{text}\" cannot be used")).allowed(
            "the precision to which timestamps are truncated, at most an hour: \"1h\", \"15m\"",
        )
    })
}

/// The zone at whose midnight files are cut.
fn cut(name: &str) -> Result<TimeZone> {
    let offset = offset_of(name).filter(|_| name.len() > 1).map(TimeZone::fixed);
    offset.map_or_else(|| vault::clock::time_zone(name), Ok).map_err(|_| {
        wrong(format!("cut = \"{name}\" is not a time zone")).allowed(
            "the time zone at whose midnight the daily files are split: \"UTC\", a place, or \"+01:00\"",
        )
    })
}

/// An encoding by its name, as the WHATWG lists them.
fn encoding(name: &str) -> Result<&'static Encoding> {
    Encoding::for_label(name.as_bytes()).ok_or_else(|| {
        wrong(format!("encoding = \"{name}\" is not known"))
            .allowed("\"utf-8\", \"windows-1252\", \"iso-8859-2\", \"utf-16le\" and others on the WHATWG list")
    })
}

fn wrong(what: String) -> Error {
    Error::input(Code::I30, what)
}

/// What a mapping was made from.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Origin {
    /// Its file.
    pub text: Arc<str>,
    /// The name of the operator's time zone.
    pub home: Option<String>,
    /// The values and names of columns that a table keeps outside a file.
    pub beside: [BTreeMap<String, String>; 2],
    /// The columns that its table has, as its files name them.
    pub columns: BTreeSet<String>,
}
