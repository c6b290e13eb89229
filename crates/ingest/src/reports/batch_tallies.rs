//! The tallies of a batch: by file for quarantine, by mapping for limits, by class for the report.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use error::{Code, Error, Result};
use jiff::civil::Date;

use crate::checks::mixed_conventions::{check_codes, check_lengths};
use crate::mapping::{Mapping, together};
use crate::places::countries::Countries;
use crate::readers::tally::{Tally, write_quarantine};
use crate::readers::unlocated_cells::Missed;
use crate::readers::unreadable_values::NO_HOUR;
use crate::readers::unreadable_values::Unreadable;
use crate::record::calendar::Calendar;
use crate::record::rejection::Reason;
use crate::record::schema::Class;
use crate::reports::load_report::{FileReport, IngestReport, RowCount, UnreadableValues};
use crate::reports::quality::Quality;
use crate::reports::quarantine::Quarantine;
use crate::sources::discovery::SourceFile;
use crate::sources::file_format::is_json;
use crate::store::name_dates::dates;
use crate::store::name_parts::PartName;
use vault::manifest::Share;

/// The outcome of the rows of every file.
#[derive(Default)]
pub struct Book {
    files: Vec<(SourceFile, Tally)>,
    taken_back: BTreeMap<(Class, Reason), u64>,
    waited: BTreeMap<Class, u64>,
    notes: Vec<String>,
}

impl Book {
    /// Records a file.
    pub fn add(&mut self, file: &SourceFile, tally: Tally) {
        self.files.push((file.clone(), tally));
    }

    /// Adds the files and warnings of another book.
    pub fn append(&mut self, other: Self) {
        self.files.extend(other.files);
        self.notes.extend(other.notes);
    }

    /// How many rows were read of each file of a table, by digest.
    pub fn rows_of_tables(&self) -> BTreeMap<&str, u64> {
        let own = self.files.iter().filter(|it| !it.0.mapping.origin.columns.is_empty());
        own.map(|(file, tally)| (file.hash.as_str(), tally.read)).collect()
    }

    /// Records a warning about the files as a whole.
    pub fn note(&mut self, notes: Vec<String>) {
        self.notes.extend(notes);
    }

    /// Records rows of a class that were rejected for a reason that only sorting revealed.
    pub fn take_back(&mut self, class: Class, reason: Reason, rows: u64) {
        if rows > 0 {
            *self.taken_back.entry((class, reason)).or_default() += rows;
        }
    }

    /// Records rows that earlier batches held back and that this one takes up.
    pub fn readmit(&mut self, class: Class, rows: u64) {
        *self.waited.entry(class).or_default() += rows;
    }

    /// Checks each mapping against its allowed share of invalid rows.
    ///
    /// # Errors
    /// `I41` when more are wrong than the mapping allows.
    pub fn check_shares(&self) -> Result<()> {
        let mut mappings = BTreeMap::<&str, (&Mapping, Tally)>::new();
        for (file, tally) in &self.files {
            let mapping = &*file.mapping;
            let entry = mappings.entry(&mapping.name).or_insert((mapping, Tally::default()));
            entry.1.count_in(tally);
            // If a file is read again, all its rows count: those already loaded were valid.
            entry.1.read += file.rows_before.map_or(0, |it| it.saturating_sub(tally.read));
        }
        check_lengths(&self.files)?;
        for (file, tally) in &self.files {
            check_sheet(file, tally.read)?;
        }
        for (mapping, tally) in mappings.values() {
            check_codes(mapping, tally)?;
            let is_half = tally.hours & !HOURS_TO_TWELVE == 0 && tally.hours.count_ones() >= HOURS;
            if tally.read >= HALF_CLOCK && is_half {
                let what = format!(
                    "all {} times are between 1 and 12 o'clock, so half of them may be afternoon times",
                    tally.read
                );
                return Err(Error::input(Code::I33, what)
                    .at(mapping.path.display())
                    .allowed("hours from 0 to 23, or from 1 to 12 with AM and PM (%I with %p)")
                    .remedy("export the times in 24-hour format (HH24), or map the column with AM and PM too: time \
                        = [\"time\", \"am_pm\"]; nothing of this batch was loaded"));
            }
            // A source without times declares one time for all of its rows, which may be midnight.
            let has_times = mapping.columns.contains_key("time");
            if has_times && tally.midnights >= MIDNIGHTS && 5 * tally.midnights > tally.kept {
                let what = format!(
                    "{} of {} rows are at midnight, so they have a date but no time of day",
                    tally.midnights, tally.kept
                );
                return Err(Error::input(Code::I33, what)
                    .at(mapping.path.display())
                    .allowed("the time of each row, at least to the hour")
                    .remedy("map the column with the time of day too: time = [\"date\", \"time\"]; nothing of this batch was loaded"));
            }
            let has_countries = tally.nulls().get("mcc").is_some_and(|it| *it < tally.read);
            if has_countries && tally.kept >= AT_HOME && tally.at_home == 0 {
                let what = format!(
                    "none of {} events of customers has a country code in home_mcc = {:?}",
                    tally.kept, mapping.home_mcc
                );
                return Err(Error::input(Code::I33, what)
                    .at(mapping.path.display())
                    .allowed("the mobile country codes (E.212) of the operator's own network, such as home_mcc = [234]")
                    .remedy("correct home_mcc, because all other codes count as visitors; nothing of this batch was \
                             loaded"));
            }
            if tally.homes_unknown >= HOMES_UNKNOWN && 2 * tally.homes_unknown > tally.read {
                let what = format!(
                    "{} of {} customers have a postcode outside all zones",
                    tally.homes_unknown, tally.read
                );
                return Err(Error::input(Code::I41, what)
                    .at(mapping.path.display())
                    .allowed("postcodes in the list of class \"postcodes\"; without that list, postcodes that equal \
                        a sector or begin with one")
                    .remedy("map the column of postcodes, or load the operator's own zones and postcodes first; nothing of this batch was loaded"));
            }
            // A release by home would be charged and empty, and only the mapping may decide its refusal.
            let homeless =
                tally.nulls().get("postcode").filter(|_| mapping.class == Class::Customers);
            if homeless.is_some_and(|it| *it >= HOMES_UNKNOWN && *it >= tally.read) {
                return Err(Error::input(Code::I41, format!("none of {} customers has a postcode", tally.read))
                    .at(mapping.path.display())
                    .allowed("a column with postcodes, or a mapping without `postcode`")
                    .remedy("map another column, or remove `postcode` from the mapping of these files; nothing of this batch was loaded"));
            }
            if let Some(Problem { what, remedy }) =
                other_postcodes(tally, mapping, mapping.bad_share_max)
            {
                return Err(Error::input(Code::I41, what)
                    .at(mapping.path.display())
                    .allowed(format!(
                        "max_bad_share = {} of the postcodes with a different length",
                        mapping.bad_share_max
                    ))
                    .remedy(format!("{remedy}; nothing of this batch was loaded")));
            }
            if tally.quarantined_share(mapping.cut.is_some()) <= mapping.bad_share_max {
                continue;
            }
            let reasons = tally.counts(true);
            let reasons = reasons.iter().map(|(reason, count)| format!("{reason} {count}"));
            let unreadable = tally.unreadable().iter().map(|(column, values)| {
                let (count, looks) = (values.count, values.looks_like(LOOKS_SHOWN).join(", "));
                format!("{column}: {count} values that look like {looks}")
            });
            let reasons = reasons.chain(unreadable).collect::<Vec<_>>().join(", ");
            let what = format!("too many rows are wrong: {reasons}, of {}", tally.read);
            let mut own = self.files.iter().filter(|it| it.0.mapping.name == mapping.name);
            let is_json = own.all(|it| is_json(mapping, &it.0.label));
            let remedy = [tally.remedy(mapping.class, is_json), on_cell_numbers(tally)].concat();
            let error = Error::input(Code::I41, what)
                .at(self.first_place(mapping))
                .allowed(format!("max_bad_share = {} of the rows", mapping.bad_share_max))
                .remedy(format!("{remedy}; nothing of this batch was loaded"));
            return Err(error);
        }
        Ok(())
    }

    /// Why no row of a class was loaded, with `others` excluded because of their content, and where to look; `None`
    /// when the batch has no file of that class.
    pub fn all_out(&self, class: Class, others: &BTreeMap<&str, u64>) -> Option<AllOut> {
        let mut own = self.files.iter().filter(|it| it.0.mapping.class == class).peekable();
        let mapping = Arc::clone(&own.peek()?.0.mapping);
        let mut all = Tally::default();
        own.for_each(|it| all.count_in(&it.1));
        let (wrong, dropped) = (all.counts(true), all.counts(false));
        let reasons = wrong.iter().chain(&dropped).chain(others);
        let reasons: Vec<String> = reasons.map(|(why, count)| format!("{why} {count}")).collect();
        let (read, name) = (all.read, class.name());
        let why = match reasons.as_slice() {
            [] => format!("the source of class `{name}` has {read} rows"),
            _ => format!("all {read} rows of class `{name}` were excluded: {}", reasons.join(", ")),
        };
        Some(AllOut { why, place: self.first_place(&mapping) })
    }

    /// The first wrong row under a mapping.
    fn first_place(&self, mapping: &Mapping) -> String {
        let own = self.files.iter().filter(|it| it.0.mapping.name == mapping.name);
        let mut places = own.filter_map(|(file, tally)| {
            let (row, reason) = tally.first_example()?;
            let (mapping, file) = (mapping.path.display(), &file.label);
            Some(format!("{mapping}; first: {file} row {row}, {}", reason.name()))
        });
        places.next().unwrap_or_else(|| mapping.path.display().to_string())
    }

    /// Writes the counts of each class into a report.
    pub fn report(&self, report: &mut IngestReport, countries: &Countries, calendar: &Calendar) {
        let mut classes = BTreeMap::<Class, Tally>::new();
        report.files = self.files.iter().map(|(file, tally)| file_report(file, tally)).collect();
        report.warnings.extend(self.files.iter().flat_map(|(file, tally)| warnings(file, tally)));
        report.warnings.extend(self.cut_off());
        report.warnings.extend(self.notes.iter().cloned());
        let mut missed = Missed::default();
        for (at, (file, tally)) in self.files.iter().enumerate() {
            classes.entry(file.mapping.class).or_default().count_in(tally);
            missed.join(&tally.missed, at);
        }
        let names: Vec<&str> = self.files.iter().map(|it| it.0.label.as_str()).collect();
        report.cells_missed = missed.report(&names, calendar, report.refused.is_some());
        for (class, rows) in &self.waited {
            classes.entry(*class).or_default().readmit(*rows);
        }
        let mut sorted_out = BTreeMap::<Class, BTreeMap<&'static str, u64>>::new();
        for (&(class, reason), &rows) in &self.taken_back {
            if reason == Reason::Superseded {
                report.warnings.push(format!(
                    "{}: {rows} rows contradict a later row about the user of the same SIM; the later row counts",
                    class.name()
                ));
            }
            let read = classes.get(&class).map_or(0, |it| it.read);
            if reason == Reason::SameTimeElsewhere && 100 * rows >= read {
                report.warnings.push(format!(
                    "{}: {rows} rows were dropped because their person was at two places over 10 km apart in the \
                     same second: check that times have minutes and seconds; if they are deliberately truncated to \
                     the hour, set resolution = \"1h\" in the mapping",
                    class.name()
                ));
            }
            classes.entry(class).or_default().take_back(reason, rows);
            sorted_out.entry(class).or_default().insert(reason.name(), rows);
        }
        report.quality = Quality::of(&classes, countries);
        for (class, tally) in classes {
            report.add_rows(class, &tally, sorted_out.remove(&class).unwrap_or_default());
        }
    }

    /// Files whose last line is unterminated: truncation within the last value makes that value wrong. If a program
    /// terminates none of its files, the warning is not repeated for each.
    fn cut_off(&self) -> impl Iterator<Item = String> + '_ {
        let mut with_an_end = BTreeMap::<&str, (usize, usize)>::new();
        for (file, _) in &self.files {
            let (ended, all) = with_an_end.entry(&file.mapping.name).or_default();
            (*ended, *all) = (*ended + usize::from(file.has_end), *all + 1);
        }
        let open = self.files.iter().map(|it| &it.0).filter(|it| !it.has_end);
        let told = open.filter(move |it| {
            let is_usual =
                with_an_end.get(it.mapping.name.as_str()).is_some_and(|it| it.0 == 0 && it.1 > 1);
            it.mapping.class != Class::OptOut && !is_usual
        });
        told.map(|it| {
            format!("{}: the last line has no line end; check that the file is complete", it.label)
        })
    }

    /// Writes which rows are held back, and the locations of invalid ones.
    ///
    /// # Errors
    /// A fault when they cannot be written.
    pub fn write_quarantine(&self, folder: &Path, batch: &str, period: &str) -> Result<()> {
        let places: Vec<_> = self.files.iter().map(|it| (it.0.label.as_str(), &it.1)).collect();
        write_quarantine(folder, &places)?;
        let waiting: Vec<_> = self.files.iter().map(|it| (it.0.clone(), &it.1)).collect();
        Quarantine::write(folder, batch, period, &waiting)
    }
}

/// A further remedy if most wrong rows have an unknown cell.
fn on_cell_numbers(tally: &Tally) -> &'static str {
    if 2 * tally.count(Reason::UnknownCell) <= tally.counts(true).values().sum::<u64>() {
        return "";
    }
    ". If one of the two pads its ids with zeros or writes them in hexadecimal, set cell_numbers = \"decimal\" or \
     \"hexadecimal\" in its mapping"
}

/// How many lines the sheets of old and new spreadsheets have: what a file had beyond them is gone.
const SHEETS: [u64; 2] = [65_536, 1_048_576];

/// Refuses lists of people that are exactly as long as a sheet.
fn check_sheet(file: &SourceFile, rows: u64) -> Result<()> {
    let lines = rows
        + u64::from(file.mapping.csv.header)
        + u64::try_from(file.mapping.csv.skip).unwrap_or_default();
    let is_of_people = matches!(file.mapping.class, Class::OptOut | Class::Customers);
    if !is_of_people || file.only.is_some() || !SHEETS.contains(&lines) {
        return Ok(());
    }
    Err(Error::input(Code::I33, format!("the file has {lines} lines, exactly the row limit of a spreadsheet"))
        .at(file.path.display())
        .allowed("complete files: a spreadsheet drops the rows beyond its limit")
        .remedy("export it without a spreadsheet; if it is complete, deliver it in two files. Nothing of this batch was loaded"))
}

/// 24 times that show most hours from 1 to 12 and no other indicate a 12-hour clock without AM or PM.
const HALF_CLOCK: u64 = 24;
const HOURS: u32 = 10;
const HOURS_TO_TWELVE: u32 = 0b1_1111_1111_1110;

/// 20 phone numbers are enough to detect that they belong to another country.
const PHONE_NUMBERS: u64 = 20;

/// Why no row of a class was loaded.
pub struct AllOut {
    /// The counts by reason, as a sentence.
    pub why: String,
    /// The mapping, and the first wrong row.
    pub place: String,
}

/// What is wrong with a file, and how to correct it.
struct Problem {
    what: String,
    remedy: String,
}

/// The warning and hint for a file in which more than the share `most` of postcodes differ in length from the others.
/// Zones are numeric prefixes of postcodes, so these would be assigned to the wrong zone.
fn other_postcodes(tally: &Tally, mapping: &Mapping, most: f64) -> Option<Problem> {
    let (usual, _) = tally.postcode_lengths.iter().max_by_key(|it| it.1)?;
    let of: u64 = tally.postcode_lengths.values().sum();
    let others = tally.postcode_lengths.iter().filter(|it| it.0 != usual);
    let (lengths, counts): (Vec<String>, Vec<u64>) =
        others.map(|(digits, count)| (digits.to_string(), *count)).unzip();
    let part: u64 = counts.iter().sum();
    let is_more = part > 0 && (Share { part, of }).ratio() > most;
    is_more.then(|| {
        let what = format!(
            "{part} of {of} postcodes have {} digits and the others {usual}: they have lost their leading zeros or \
             belong to another country, and these homes are assigned to the zone that the postcode begins with",
            lengths.join(" or ")
        );
        let remedy = format!(
            "set the length of a full postcode in mapping/{}.toml, e.g. postcode_digits = {usual}: shorter ones get \
             their leading zeros back, and longer ones are in no zone",
            mapping.name
        );
        Problem { what, remedy }
    })
}

/// 100 rows at midnight are not a coincidence, when they are more than a fifth: chance gives one in 86,400.
const MIDNIGHTS: u64 = 100;

/// 20 events of customers, all of them abroad, are not a coincidence.
const AT_HOME: u64 = 20;

/// 100 customers whose homes are unknown are more than a few new streets, when they are the most of a file.
const HOMES_UNKNOWN: u64 = 100;

/// 5 words or shapes of a column: enough to know what they are.
const LOOKS_SHOWN: usize = 5;

/// 5 rows per reason: enough to open the file at.
const EXAMPLES_SHOWN: usize = 5;

fn file_report(file: &SourceFile, tally: &Tally) -> FileReport {
    let mapping = &file.mapping;
    let quoted =
        mapping.constants.iter().map(|(name, value)| (name.clone(), format!("\"{value}\"")));
    let columns = mapping.columns.iter().map(|(name, it)| (name.clone(), together(it)));
    FileReport {
        file: file.label.clone(),
        mapping: mapping.name.clone(),
        class: mapping.class.name(),
        basis: mapping.basis.clone(),
        columns: columns.chain(quoted).collect(),
        rows: RowCount::of(tally),
        examples: tally.examples(EXAMPLES_SHOWN),
        unreadable: tally
            .unreadable()
            .iter()
            .map(|(column, it)| (*column, unreadable(it)))
            .collect(),
    }
}

fn unreadable(values: &Unreadable) -> UnreadableValues {
    UnreadableValues {
        count: values.count,
        rows: values.rows.iter().copied().take(EXAMPLES_SHOWN).collect(),
        looks_like: values.looks_like(LOOKS_SHOWN),
    }
}

/// Places in a list of objections that may hold an id which is not read.
fn may_lack(file: &SourceFile, tally: &Tally) -> Vec<String> {
    let (label, csv, mut all) = (&file.label, &file.mapping.csv, Vec::new());
    let lost: u64 = tally.counts(true).values().sum();
    if lost > 0 {
        all.push(format!("{label}: {lost} objections cannot be read; these people are counted until you correct these lines"));
    }
    if csv.skip + csv.footer > 0 {
        // A short customer number there cannot be distinguished from a sum.
        all.push(format!(
            "{label}: [csv] skips the first {} and last {} lines; check that they contain no objections",
            csv.skip, csv.footer
        ));
    }
    if let Some(mark) = csv.comment {
        all.push(format!(
            "{label}: [csv] skips lines that begin with {mark} and are no rows; check that they contain no objections"
        ));
    }
    if !file.has_end {
        all.push(format!(
            "{label}: the last line has no line end; if the list is incomplete, people who objected are counted"
        ));
    }
    all
}

/// The warning for lines of a customer record that may say that somebody objects.
fn unread_objections(file: &SourceFile, tally: &Tally) -> Option<String> {
    let flags = tally.unreadable().get("opt_out").map_or(0, |it| it.count);
    let unread = flags + tally.count(Reason::MalformedRow);
    let has_flag =
        file.mapping.class == Class::Customers && file.mapping.columns.contains_key("opt_out");
    (unread > 0 && has_flag).then(|| {
        format!(
            "{}: {unread} lines may contain an objection that cannot be read; whoever has their numbers is not \
             counted until you correct these lines, and a line without a readable number protects nobody",
            file.label
        )
    })
}

/// The warnings about a file whose rows were accepted.
fn warnings(file: &SourceFile, tally: &Tally) -> Vec<String> {
    let (label, mapping) = (&file.label, &file.mapping.name);
    let mut all = Vec::new();
    for (column, values) in tally.unreadable() {
        let looks = values.looks_like(LOOKS_SHOWN).join(", ");
        let masked = if looks.contains("99") { " (9 stands for any digit)" } else { "" };
        all.push(format!(
            "{label}: {} values of {column} cannot be read, such as {looks}{masked}; their rows are in quarantine",
            values.count
        ));
    }
    let left_out = |it: &Unreadable| it.looks_like(LOOKS_SHOWN).iter().any(|it| it == NO_HOUR);
    if tally.unreadable().values().any(left_out) {
        all.push(format!(
            "{label}: some times fall in the hour that is skipped when summer time begins: if the source's clocks \
             were not changed, all later times are an hour off; set their offset in mapping/{mapping}.toml, e.g. \
             zone = \"+01:00\""
        ));
    }
    if file.mapping.class == Class::OptOut {
        all.extend(may_lack(file, tally));
    }
    let malformed = tally.count(Reason::MalformedRow);
    if malformed > 0 {
        let why = if is_json(&file.mapping, label) {
            "they are not one object each, or a mapped key appears twice, in a different case, or under a value \
             that is not an object"
        } else {
            "their fields differ from those of the first line"
        };
        all.push(format!("{label}: {malformed} lines are not valid rows: {why}"));
    }
    all.extend(unread_objections(file, tally));
    let unused: u64 = tally.counts(true).values().sum();
    if file.mapping.class == Class::Outages && unused > 0 {
        all.push(format!("{label}: {unused} of {} outages are in quarantine, and mark no figure until they are loaded", tally.read));
    }
    if tally.without_zone > 0 {
        all.push(format!(
            "{label}: {} times have no time zone and were read as UTC; if they are local times, set zone = \"local\" \
             in mapping/{mapping}.toml, otherwise zone = \"UTC\"",
            tally.without_zone
        ));
    }
    if tally.without_unit > 0 {
        all.push(format!(
            "{label}: {} durations have no unit and were read as seconds; set the unit in mapping/{mapping}.toml: \
             duration = \"seconds\", \"milliseconds\" or \"minutes\"",
            tally.without_unit
        ));
    }
    if tally.homes_unknown > 0 {
        let remedy = match tally.postcode_digits {
            Some(digits) => format!(
                "leading zeros are missing: set postcode_digits = {digits} in mapping/{mapping}.toml"
            ),
            None => "check that the zones or the list of postcodes contain them".to_owned(),
        };
        all.push(format!(
            "{label}: {} customers have a postcode outside all zones, so their home counts as unknown; {remedy}",
            tally.homes_unknown
        ));
    }
    if let Some(Problem { what, remedy }) = other_postcodes(tally, &file.mapping, 0.0) {
        all.push(format!("{label}: {what}; {remedy}"));
    }
    let unsaid = tally.nulls().get("opt_out").copied().unwrap_or_default();
    // Lines that are not rows have no values at all.
    let unsaid = unsaid.saturating_sub(malformed);
    if unsaid > 0 && file.mapping.class == Class::Customers {
        all.push(format!(
            "{label}: {unsaid} customers have no value in opt_out, and count as objecting; if they do not object, \
             set values = {{ opt_out = {{ false = [\"\"] }} }} in mapping/{mapping}.toml"
        ));
    }
    let Share { part, of } = tally.phone_numbers;
    if of >= PHONE_NUMBERS && 20 * part < of {
        all.push(format!(
            "{label}: only {part} of the first {of} phone numbers are mobile numbers of the country set under \
             [numbers] in quorate.toml: an objection with a number in national format would match nobody. This \
             setting cannot be changed after the first load"
        ));
    }
    let mixed = tally.count(Reason::SeveralHolders);
    if mixed > 0 {
        all.push(format!(
            "{label}: {mixed} rows have the same account or number, but holders with different years of birth, and \
             were not loaded. If numbers change hands, map start_date and end_date in mapping/{mapping}.toml; if the \
             account is a placeholder, add it to [accounts] none = [\"…\"]"
        ));
    }
    all.extend(late_rows(file, tally));
    all
}

/// A warning if a hundredth of a file's rows or more arrived after their day was sealed.
fn late_rows(file: &SourceFile, tally: &Tally) -> Option<String> {
    let (label, mapping) = (&file.label, &file.mapping.name);
    let late = tally.count(Reason::LateRow);
    // A day that is sent again also has a few rows that are dropped for other reasons.
    if late > 0 && 10 * late >= 9 * tally.read {
        let all = if late == tally.read { "all" } else { "nearly all" };
        let days = dates(label);
        let days = days.first().map_or_else(|| "DAYS".to_owned(), Date::to_string);
        return Some(format!(
            "{label}: {all} rows are late, because their days were already sealed, and are not counted. If the file \
             corrects one that is loaded, replace that one: quorate ingest --replace {days} SOURCE. If it has \
             additional rows for these days, `quorate quarantine replay` adds them"
        ));
    }
    // A day's first hour always has some rows that were written after midnight.
    (late > 0 && 100 * late >= tally.read && !PartName::has_interval(label)).then(|| {
        format!(
            "{label}: {late} rows are late, because their day was already sealed. If files end at midnight of \
             another time zone, set it in mapping/{mapping}.toml, e.g. cut = \"UTC\"; a day then waits for all its \
             files"
        )
    })
}
