//! Drafts the text of a mapping from the columns of a file.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use jiff::tz::TimeZone;

use super::Proposal;
use super::cut::{Agreement, is_named_in_utc, says_utc};
use super::file_patterns::{self, name};
use super::profile::Profile;
use super::words::{self, Language, plain};
use super::written::Written;
use crate::record::schema::{Class, Column, Kind};

mod documented;
pub mod doubts;
mod log_kind;
mod objections;
mod parted;
mod recognition;
mod signalling;
mod subscriber;
mod values;

/// Files that are alike, and what their columns hold.
pub struct Draft {
    /// The files.
    pub paths: Vec<PathBuf>,
    written: Written,
    columns: Vec<Profile>,
    /// All languages, starting with those of the file's column names.
    languages: Vec<&'static Language>,
    class: Option<Class>,
    /// The names of subscribers' columns that all files of people have; empty when there is none.
    common_ids: BTreeSet<String>,
    /// How the times of the rows agree with the names of the files.
    agreement: Agreement,
}

/// The parts of a cell's id that all files with cells have, by position in [`words::CELL_PARTS`].
fn common_cell_parts(drafts: &[Draft]) -> BTreeSet<usize> {
    let with_cells =
        drafts.iter().filter(|it| matches!(it.class, Some(Class::Events | Class::Cells)));
    let parts = with_cells
        .map(|it| it.cell_parts().into_iter().map(|it| it.0).collect::<BTreeSet<usize>>());
    parts.reduce(|all, own| &all & &own).unwrap_or_default()
}

/// Whether dates in these files are seen to have the day first: an operator's other files probably do the same.
fn has_day_first(drafts: &[Draft]) -> bool {
    let all = || drafts.iter().flat_map(|it| &it.columns);
    let proven = |first: &str| {
        all().any(|it| {
            it.dates().is_some_and(|it| it.0.starts_with(first) && !it.1)
                || it.instants().is_some_and(|it| it.format.starts_with(first) && !it.is_ambiguous)
        })
    };
    proven("%d") && !proven("%m")
}

/// What all files of an operator have in common.
pub struct Common {
    /// The parts that every id of a cell has.
    pub parts: BTreeSet<usize>,
    /// Whether the day comes before the month.
    pub has_day_first: bool,
    /// The classes among them.
    classes: Vec<Class>,
    /// Whether one of them has a cell's area and number in one column, so that the others must join theirs.
    has_joined_cells: bool,
    /// The mobile country codes of its country; empty if that is unknown.
    home_mcc: Vec<u16>,
    /// All files.
    paths: Vec<PathBuf>,
}

impl Common {
    /// What these files show together.
    pub fn of(drafts: &[Draft], country: Option<&reference::Country>) -> Self {
        Self {
            home_mcc: country.iter().flat_map(|country| &country.home_mcc).copied().collect(),
            paths: drafts.iter().flat_map(|draft| &draft.paths).cloned().collect(),
            parts: common_cell_parts(drafts),
            has_day_first: has_day_first(drafts),
            classes: drafts.iter().filter_map(|it| it.class).collect(),
            has_joined_cells: drafts.iter().any(Draft::has_joined_cells),
        }
    }
}

/// The lines of a mapping, and what remains to be filled in.
#[derive(Default)]
struct Lines {
    columns: Vec<String>,
    constants: Vec<String>,
    values: Vec<String>,
    dates: BTreeSet<&'static str>,
    /// Whether one of `dates` may have day and month the other way round.
    is_order_open: bool,
    keys: Vec<String>,
    open: Vec<String>,
    used: BTreeSet<String>,
}

impl Lines {
    /// Adds a key with a pattern of dates; it becomes a question instead of a setting if a column `is_open` to both
    /// orders.
    fn key_of_dates(&mut self, key: String, is_open: Option<&Profile>) {
        self.open.extend(is_open.map(|it| ask_for_order(&it.name)));
        self.keys.push(if is_open.is_some() { to_confirm(&key) } else { key });
    }

    /// Names the months as a column does, once.
    fn months(&mut self, column: &Profile) {
        let Some(months) = column.months else { return };
        let names: Vec<String> = months.iter().map(|it| quoted(it)).collect();
        let key = format!(
            "months = [{}]   # the first letters of the month names in this file",
            names.join(", ")
        );
        self.key_once(&key);
    }

    /// Says whose the events are: without a customer file everybody's, and with a column of networks, which are at home.
    fn keys_of_events(&mut self, common: &Common) {
        if !common.classes.contains(&Class::Customers) {
            self.keys.push(PEOPLE.to_owned());
        }
        if !self.columns.iter().any(|column| column.starts_with("mcc = ")) {
            return;
        }
        let codes = [&common.home_mcc[..], &[1]].concat();
        self.keys
            .push(format!("home_mcc = {codes:?}   # your country's networks, and test networks"));
        if common.home_mcc.is_empty() {
            self.open.push("the mobile country codes of your own network, in home_mcc".to_owned());
        }
    }

    fn key_once(&mut self, key: &str) {
        if !self.keys.iter().any(|it| it == key) {
            self.keys.push(key.to_owned());
        }
    }
}

impl Draft {
    /// What a file seems to be.
    #[must_use]
    pub fn new(path: &Path, written: Written, columns: Vec<Profile>, home: &TimeZone) -> Self {
        let names: Vec<String> = columns.iter().map(|it| plain(&it.name)).collect();
        let mut draft = Self {
            paths: vec![path.to_owned()],
            written,
            columns,
            languages: words::spoken(&names).concat(),
            class: None,
            common_ids: BTreeSet::new(),
            agreement: Agreement::default(),
        };
        draft.class = draft.classify();
        let time = draft
            .class
            .filter(|class| class.is_of_days())
            .and_then(|class| Agreement::of(path, draft.find(class.column("time")?)?, home));
        draft.agreement = time.unwrap_or_default();
        draft
    }

    /// The rows that were sampled.
    #[must_use]
    pub fn rows(&self) -> usize {
        self.columns.first().map_or(0, |column| column.rows)
    }

    /// Whether its files have a header or a row.
    #[must_use]
    pub fn has_columns(&self) -> bool {
        !self.columns.is_empty()
    }

    /// Whether the file of another draft can be read by the same mapping.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        let share = |pattern: fn(&Path) -> String| {
            let wanted = other.paths.first().map(|path| pattern(path));
            self.paths.iter().any(|path| Some(pattern(path)) == wanted)
        };
        // A file of a quiet hour has only its name to go by.
        if !other.has_columns() {
            return share(file_patterns::broad);
        }
        let pairs = || self.columns.iter().zip(&other.columns);
        let has_same_columns = self.written == other.written
            && self.columns.len() == other.columns.len()
            && pairs().all(|(ours, theirs)| ours.name == theirs.name);
        let format = |column: &Profile| column.instants().map(|instants| instants.format);
        let has_same_times = || {
            pairs().all(|(ours, theirs)| {
                format(ours).zip(format(theirs)).is_none_or(|(first, second)| first == second)
            })
        };
        // Probes write one layout under different names.
        let is_of_another_probe = self.written.has_names
            && self.class == other.class
            && self.class.is_some_and(Class::is_of_days);
        has_same_columns
            && (share(file_patterns::narrow)
                || (is_of_another_probe || share(file_patterns::broad)) && has_same_times())
    }

    /// Takes in the files of a draft that is alike. A much longer sample takes over: a delta shows few of the values.
    pub fn merge(&mut self, mut other: Self) {
        if other.rows() > 2 * self.rows() {
            std::mem::swap(self, &mut other);
        }
        self.paths.extend(other.paths);
        self.agreement.add(&other.agreement);
    }

    /// The key `files`; asks if no pattern tells these files from the others.
    fn files_key(&self, common: &Common, lines: &mut Lines) -> String {
        let ours: BTreeSet<&PathBuf> = self.paths.iter().collect();
        let others: Vec<PathBuf> =
            common.paths.iter().filter(|path| !ours.contains(path)).cloned().collect();
        let patterns = file_patterns::choose(&self.paths, &others);
        lines.open.extend(file_patterns::first_claimed(&patterns, &others).map(|path| {
            format!(
                "which files are meant: `files` also matches {}, which is different",
                name(path)
            )
        }));
        let patterns: Vec<String> = patterns.iter().map(|pattern| quoted(pattern)).collect();
        format!("files = [{}]", patterns.join(", "))
    }

    /// The proposal; `common` is what all files show together.
    #[must_use]
    pub fn propose(&self, common: &Common, home: &TimeZone) -> Proposal {
        let files: Vec<String> = self.paths.iter().map(|it| name(it)).collect();
        let rows = self.rows();
        let more = if files.len() > 1 {
            format!(" and {} more like it", files.len() - 1)
        } else {
            String::new()
        };
        let first = files.first().cloned().unwrap_or_default();
        let Some(class) = self.class else {
            let columns =
                self.columns.iter().map(|it| format!("#   {}: {}\n", it.name, it.describe()));
            let text = format!(
                "# {first}{more}: no source class has these columns.\n{}# If the file is needed, add it and its \
                 columns to the file for its class in mapping/, such as mapping/cells.toml.\n# `quorate mapping \
                 columns` lists the columns of each class.\n",
                columns.collect::<String>()
            );
            return Proposal {
                files,
                class: None,
                text,
                open: vec!["what the file contains, if any of it is needed".to_owned()],
            };
        };
        let mut lines = Lines::default();
        lines.open.extend(self.written.open.clone());
        for column in class.columns() {
            match (class, column.name) {
                (Class::Events, "latitude" | "longitude") => {}
                (Class::Events, "cell_id") if self.propose_position(common, &mut lines) => {}
                _ => self.column(class, column, common, &mut lines),
            }
        }
        if class == Class::Events {
            self.propose_network_of_sims(common, &mut lines);
            lines.keys_of_events(common);
        }
        lines.keys.extend(self.agreement.key(home).filter(|_| class.is_of_days()));
        if class == Class::Web {
            lines.keys.extend(self.log_kind());
        }
        if !lines.dates.is_empty() {
            let dates: Vec<String> = lines.dates.iter().map(|it| format!("\"{it}\"")).collect();
            let key = format!("date = [{}]   # the date format of this file", dates.join(", "));
            lines.keys.push(if lines.is_order_open { to_confirm(&key) } else { key });
        }
        if !lines.values.is_empty() {
            lines.keys.push(format!(
                "values = {{ {} }}   # the values used in this file",
                lines.values.join(", ")
            ));
        }
        let unread = self.columns.iter().filter(|it| !lines.used.contains(&it.name));
        let unasked = unread.clone().filter(|it| {
            !lines.open.iter().any(|open| open.split(' ').any(|word| word == it.name))
        });
        let asked: Vec<String> = unasked.filter_map(|it| doubts::unread_doubt(class, it)).collect();
        let unread: Vec<String> =
            unread.map(|it| format!("{} ({})", it.name, it.describe())).collect();
        lines.open.extend(asked);
        let files_key = self.files_key(common, &mut lines);
        let mut text = format!(
            "# Proposed from the first {rows} rows of {first}{more}. Review it before you use it.\n"
        );
        for open in &lines.open {
            text += &format!("# TO DECIDE: {open}\n");
        }
        text += &format!("\nclass = \"{}\"\n{files_key}\n{}", class.name(), basis(class));
        text += &self.written.keys();
        lines.keys.iter().for_each(|it| text += &format!("{it}\n"));
        text += "\n[columns]\n";
        lines.columns.iter().for_each(|it| text += &format!("{it}\n"));
        if !lines.constants.is_empty() {
            text += "\n[constants]\n";
            lines.constants.iter().for_each(|it| text += &format!("{it}\n"));
        }
        if !unread.is_empty() {
            text += &format!("\n# Not read: {}.\n", unread.join(", "));
        }
        let names = self.columns.iter().map(|it| it.name.as_str()).chain([first.as_str()]);
        if class == Class::OptOut && !names.into_iter().any(words::says_objection) {
            let question = format!(
                "what {first} lists: neither its name nor its columns show that these people object. If they do, \
                 rename it to opt_out.csv, or write the mapping by hand"
            );
            return Proposal {
                files,
                class: None,
                text: format!("# TO DECIDE: {question}\n"),
                open: vec![question],
            };
        }
        Proposal { files, class: Some(class.name()), text, open: lines.open }
    }

    fn column(&self, class: Class, column: &'static Column, common: &Common, lines: &mut Lines) {
        let name = column.name;
        if column.kind == Kind::Text && name == "cell_id" {
            let parts: Vec<&Profile> = self
                .cell_parts()
                .into_iter()
                .filter(|it| common.parts.contains(&it.0))
                .map(|it| it.1)
                .collect();
            let joined =
                self.area_and_cell().filter(|_| common.has_joined_cells && parts.is_empty());
            let parts = joined.unwrap_or(parts);
            if !parts.is_empty() {
                let names: Vec<String> = parts.iter().map(|it| quoted(&it.name)).collect();
                lines.columns.push(format!(
                    "cell_id = [{}]   # a cell number is unique only within its area",
                    names.join(", ")
                ));
                lines.used.extend(parts.iter().map(|it| it.name.clone()));
                return;
            }
        }
        let found = if self.documented() == Some(class) {
            self.as_documented(column)
        } else if class == Class::Zones && self.zone(column, lines)
            || self.parted(column, lines)
            || self.doubt_subscriber(column, lines)
            || self.doubt(column, lines)
        {
            return;
        } else {
            self.find(column)
        };
        let Some(found) = found.filter(|it| !lines.used.contains(&it.name)) else {
            let parts = self.two_part_time().filter(|_| column.kind == Kind::Time);
            if let Some((date, hour, pattern)) = parts {
                let is_open = date.dates().is_some_and(|it| it.1) && !common.has_day_first;
                let key = format!("time = \"{pattern}\"   # date and time are in separate columns");
                lines.key_of_dates(key, is_open.then_some(date));
                lines.months(date);
                self.local_zone(&hour.name, lines);
                lines.columns.push(format!(
                    "time = [{}, {}]",
                    quoted(&date.name),
                    quoted(&hour.name)
                ));
                lines.used.extend([date.name.clone(), hour.name.clone()]);
            } else if class == Class::OptOut && name == "opt_out" {
                self.objections(column, lines);
            } else if column.mandatory {
                self.ask_for(name, lines);
            }
            return;
        };
        let by = if self.written.has_names { "" } else { "   # inferred from its values" };
        lines.columns.push(format!("{name} = {}{by}", quoted(&found.name)));
        lines.used.insert(found.name.clone());
        match column.kind {
            Kind::Time => self.instants(found, common, lines),
            Kind::Day | Kind::BirthYear => match found.dates().inspect(|_| lines.months(found)) {
                Some((pattern, is_ambiguous)) if pattern != "%Y-%m-%d" && pattern != "%Y%m%d" => {
                    lines.dates.insert(pattern);
                    if is_ambiguous && !common.has_day_first {
                        lines.open.push(ask_for_order(&found.name));
                        lines.is_order_open = true;
                    }
                }
                Some(("%Y-%m-%d", _)) if !lines.dates.is_empty() => {
                    lines.dates.insert("%Y-%m-%d");
                }
                _ => {}
            },
            Kind::Real if found.decimal() == Some(',') => lines.key_once(DECIMAL_COMMA),
            Kind::Integer | Kind::Length => values::thousands(column, found, lines),
            Kind::Duration => {
                values::thousands(column, found, lines);
                values::duration(found, lines);
            }
            // The sizes of cells are proposed only if all their words are known.
            Kind::Flag | Kind::Code(_) if name != "cell_type" => {
                let names: Vec<String> = self.columns.iter().map(|it| plain(&it.name)).collect();
                values::words(column, found, &names, lines);
            }
            _ => {}
        }
    }

    /// Asks for a mandatory column that was not found.
    fn ask_for(&self, name: &str, lines: &mut Lines) {
        let Placeholder { constant, question } = missing(name);
        let or = if name == "opt_out" { self.or_objections() } else { String::new() };
        let asked = format!("{question}{or}");
        if !lines.open.contains(&asked) {
            lines.open.push(asked);
        }
        match constant {
            Some(constant) => lines.constants.push(format!("# {name} = {constant}   # {question}")),
            None => lines.columns.push(format!("# {name} = \"…\"   # {question}")),
        }
    }

    /// Proposes a column of IMSIs as the network's code too, which tells visitors from abroad from invalid rows.
    fn propose_network_of_sims(&self, common: &Common, lines: &mut Lines) {
        let is_at_home =
            |imsi: &&String| common.home_mcc.iter().any(|code| imsi.starts_with(&code.to_string()));
        let has_imsis = |ids: &&Profile| {
            plain(&ids.name).contains("imsi")
                && ids.all(|id| id.len() == 15 && id.bytes().all(|byte| byte.is_ascii_digit()))
                && 2 * ids.values.iter().filter(is_at_home).count() > ids.values.len()
        };
        if !lines.columns.iter().any(|column| column.starts_with("mcc = "))
            && let Some(ids) = self.columns.iter().find(has_imsis)
        {
            lines.columns.push(format!(
                "mcc = {}   # an IMSI begins with its country's code",
                quoted(&ids.name)
            ));
            lines.used.insert(ids.name.clone());
        }
    }

    /// How the instants of a column are written, and their time zone.
    fn instants(&self, found: &Profile, common: &Common, lines: &mut Lines) {
        let Some(instants) = found.instants() else { return };
        if instants.format != "epoch_ms" {
            let is_open = instants.is_ambiguous && !common.has_day_first;
            lines.key_of_dates(format!("time = \"{}\"", instants.format), is_open.then_some(found));
        }
        if !instants.with_zone {
            let is_utc = says_utc(&found.name);
            if !is_utc && self.paths.iter().all(|path| is_named_in_utc(path)) {
                lines
                    .keys
                    .push("zone = \"UTC\"   # inferred from the names of the files".to_owned());
            } else if self.written.is_parquet && !is_utc {
                let question = format!(
                    "which time zone {} is in: Parquet stores it without one, and programs write both UTC and local \
                     time that way",
                    found.name
                );
                lines.keys.push(format!("# zone = \"UTC\"   # or \"local\": {question}"));
                lines.open.push(question);
            } else if is_utc {
                lines.keys.push("zone = \"UTC\"   # inferred from the column name".to_owned());
            } else {
                self.local_zone(&found.name, lines);
            }
        }
        lines.months(found);
        if found.is_hourly() {
            lines.keys.push(
                "resolution = \"1h\"   # all times are whole hours, so speeds cannot be computed"
                    .to_owned(),
            );
        }
    }

    /// Proposes local time for a column of times without a zone; asks where another column may have their zones.
    fn local_zone(&self, time: &str, lines: &mut Lines) {
        let Some(other) = self.columns.iter().find(|it| words::is_of_time_zone(&it.name)) else {
            return lines.keys.push(ZONE.to_owned());
        };
        let question = format!(
            "which time zone {time} is in: {} may contain it ({}), but is not read. If rows have different time \
             zones, deliver each time with its offset",
            other.name,
            other.describe()
        );
        lines.keys.push(format!("# zone = \"UTC\"   # or \"local\": {question}"));
        lines.open.push(question);
    }

    /// What else may say who objects, as the end of a question.
    fn or_objections(&self) -> String {
        let names = self.columns.iter().map(|it| it.name.as_str());
        let others = names.filter(|it| words::may_object(it)).collect::<Vec<_>>().join(", ");
        if others.is_empty() {
            others
        } else {
            format!("; or whether objections are recorded in {others}")
        }
    }

    /// Proposes a column of a list of places with all their levels; returns whether it was such a column.
    fn zone(&self, column: &Column, lines: &mut Lines) -> bool {
        let is_level = ["district", "area", "region", "country"].contains(&column.name);
        match column.name {
            "id" => {
                let postcode = Class::Customers.column("postcode").and_then(|it| self.find(it));
                let Some(id) = postcode else { return false };
                lines
                    .columns
                    .push(format!("id = {}   # homes are identified by postcode", quoted(&id.name)));
                lines.used.insert(id.name.clone());
            }
            "level" => lines.constants.push(
                "level = \"sector\"   # each row is a zone of the finest level and names the zones that contain it"
                    .to_owned(),
            ),
            _ if is_level => {
                let may_be = |it: &Profile| {
                    !lines.used.contains(&it.name)
                        && (column.name != "country" || it.words().len() == 1)
                };
                let found = self.called(column.name, may_be);
                if let Some(found) = found {
                    lines.columns.push(format!("{} = {}", column.name, quoted(&found.name)));
                    lines.used.insert(found.name.clone());
                } else if column.name == "country" {
                    let question = "which country these places are in";
                    lines.open.push(question.to_owned());
                    lines.constants.push(format!("# country = \"ES\"   # {question}"));
                }
            }
            "name" | "parent" | "lad" | "geometry" => {}
            _ => return false,
        }
        true
    }
}

/// What is offered for events without a customer record.
const PEOPLE: &str = "# people = { from = \"rows\", adults_only = \"\" }   # without a customer record: remove the first #, and \
                      name who attests that no row is a child's";

/// What is proposed for numbers such as 40,4168.
const DECIMAL_COMMA: &str = "decimal = \",\"";

/// What is proposed where instants name no zone.
const ZONE: &str = "zone = \"local\"   # the timestamps have no time zone; \"local\" is the one in quorate.toml; \
    set \"UTC\" if they are in UTC, and then add cut = \"UTC\" if the files' names are too";

/// What is asked where a date can be read in two ways.
fn ask_for_order(column: &str) -> String {
    format!("whether {column} has the day or the month first: every value fits both")
}

/// A key with a guessed order of day and month, as a comment: no date is read until somebody confirms it.
fn to_confirm(key: &str) -> String {
    let key = key.split("   #").next().unwrap_or(key);
    format!("# {key}   # remove the first # to confirm; swap %d and %m if the month is first")
}

/// A text as a TOML string, with its characters unchanged in any language.
fn quoted(text: &str) -> String {
    toml::Value::from(text).to_string()
}

/// What a draft offers for a missing column.
struct Placeholder {
    /// None where only a column will do.
    constant: Option<&'static str>,
    question: &'static str,
}

/// The placeholder for a column that no file has, and the question to ask.
fn missing(column: &str) -> Placeholder {
    let constant = match column {
        "user_is_holder" => Some("true"),
        "sim_role" => Some("\"phone\""),
        "opt_out" => Some("false"),
        _ => None,
    };
    let question = match column {
        "account_id" => {
            "which column links the SIMs of one customer (map subscriber_id again if none does)"
        }
        "user_is_holder" => {
            "whether the holder of the contract uses the SIM: no recognised column shows this"
        }
        "sim_role" => {
            "whether all SIMs are people's phones: no recognised column identifies machines and businesses; check \
             the columns that are not read"
        }
        "birth_year" => {
            "which column has the year or date of birth: without it nobody is known to be an adult"
        }
        "opt_out" => {
            "whether a list of objections is delivered every day, so that this file needs no opt-out column"
        }
        "cell_id" => "which column identifies the cell",
        "latitude" | "longitude" => {
            "which columns have latitude and longitude, in degrees: X and Y of a national grid, in metres, must be \
             converted"
        }
        "time" => "which column has the time",
        "subscriber_id" => "which column identifies the subscriber",
        "host" => "which column has the name of the host",
        _ => "which column has this value",
    };
    Placeholder { constant, question }
}

/// Why rows of a class may be used, as new instances have it.
fn basis(class: Class) -> String {
    let (lawful, document, notice) = match class {
        Class::Customers => ("contract", "customer-record", true),
        Class::Web => ("consent", "web-records", true),
        Class::Events => ("legitimate_interests", "event-records", true),
        Class::OptOut => ("legal_obligation", "opt-out-feed", false),
        Class::Cells => ("legitimate_interests", "cell-topology", false),
        Class::Outages | Class::Coverage => ("legitimate_interests", class.name(), false),
        _ => ("public_data", class.name(), false),
    };
    let notice = if notice {
        "notice = \"privacy-notice-2026-01\"   # the notice that informed people: confirm\n"
    } else {
        ""
    };
    format!(
        "lawful_basis = \"{lawful}\"   # confirm\ndocument = \"{document}\"   # the id of the document that records \
         it: confirm\n{notice}"
    )
}
