//! Reads a census that its mapping does not describe, by its header: as statistical offices publish theirs.
//!
//! A long file has one column of counts, and columns of sex, age and year. A wide file has a column of counts for each
//! sex, age or year, named after it. Zones are in the column that has most codes of the geography.

use std::collections::BTreeMap;

use arrow::array::StringArray;
use error::{Code, Error, Result};
use reference::{Gender, Geography, Level, Margin};

use super::ages::{Ages, UNSTATED};
use super::heading::{COUNTS, Count, Unit, gender_of, names_lost_ages, year_in};
use super::level::{kind_of, level_named, names_total};
use super::lost_ages::{self, UnreadColumn};
use super::table::{Table, tables};
use super::totals::per_cents;
use super::words::{has_any, words};
use super::{Census, Figure, Key};
use crate::places::joined_code::{JoinedCode, is_piece};
use crate::places::zone_codes::ZoneCodes;
use crate::readers::rows::{each_as_texts, text_of};
use crate::readers::tally::Tally;
use crate::record::characters::in_plain_letters;
use crate::record::coordinates::Locator;
use crate::record::faults::Faults;
use crate::record::rejection::Reason;
use crate::sources::discovery::SourceFile;

/// 30 lines of notes may follow a table.
const NOTES_MOST: usize = 30;

/// Words for columns whose numbers describe a place, and count nobody.
const OF_PLACES: [&str; 7] = ["code", "id", "lat", "latitude", "lon", "long", "longitude"];

/// Where the zone of a row is.
enum Zone {
    Code(usize),
    Joined(JoinedCode),
    /// Latitude and longitude of a small area, which counts in the district around them.
    Point([usize; 2]),
}

/// What the columns of a file are.
struct Layout {
    zone: Zone,
    /// Codes of areas that lie within zones.
    part: Option<usize>,
    year: Option<usize>,
    gender: Option<usize>,
    age: Option<usize>,
    /// In files of Nomis, whether a row is a count or a percentage.
    measure: Option<usize>,
    /// In those of Eurostat and other users of SDMX, the unit of a row, and the power of ten that it is multiplied by.
    unit: Option<usize>,
    power: Option<usize>,
    /// What stands before a fraction, if that is certain.
    decimal: Option<char>,
    counts: Vec<Count>,
    /// Whom a count without ages is of.
    everybody: Ages,
}

impl Census {
    /// Takes the rows of a file by its header; those that cannot be read are counted at once.
    ///
    /// # Errors
    /// `I32` when it has no zones or no counts, `I24` when it is damaged, and as [`Self::take`].
    pub fn take_by_header(&mut self, file: &SourceFile, land: &Geography) -> Result<Tally> {
        let mut tally = Tally::default();
        if let Some(name) = file.mapping.constants.get("level") {
            self.level = Some(level_named(name, land)?);
        }
        for table in tables(file)? {
            self.take_table(&table, land, &mut tally).map_err(|it| it.at(file.path.display()))?;
            self.notes.extend(
                table
                    .file
                    .mapping
                    .sheet
                    .as_ref()
                    .map(|it| format!("the census is read from the sheet `{it}`")),
            );
        }
        Ok(tally)
    }

    fn take_table(&mut self, table: &Table, land: &Geography, tally: &mut Tally) -> Result<()> {
        let (mut layout, mut locator) = (None, None);
        // Lines without figures are notes if no figure follows them.
        let (mut unread, mut is_first_row) = (Vec::new(), true);
        each_as_texts(&table.file, |names, columns, rows| {
            let layout = match &mut layout {
                Some(layout) => layout,
                none => {
                    let names = table.names(names);
                    let found = Layout::of(table, &names, columns, land, &self.forms)?;
                    found.check_unread(&names, columns)?;
                    none.insert(found)
                }
            };
            for (row, number, refusal) in rows {
                let number = table.rows_before + number;
                let text = |at: usize| text_of(&columns[at], *row).map_or("", str::trim);
                // The header may go on with the unit of each column.
                let is_unit = |count: &Count| {
                    let field = text(count.at);
                    field.contains(char::is_alphabetic) && Unit::of(field) == Unit::People
                };
                if std::mem::take(&mut is_first_row)
                    && layout.counts.len() > 1
                    && layout.counts.iter().all(is_unit)
                {
                    tally.add::<()>(number, Err(Reason::EmptyRow));
                    continue;
                }
                if layout.counts.iter().all(|it| text(it.at).is_empty()) {
                    let names_zone =
                        matches!(layout.zone, Zone::Code(at) if land.find(text(at)).is_some());
                    if !names_zone {
                        unread.push((number, refusal.unwrap_or(Reason::EmptyRow)));
                        continue;
                    }
                }
                for (number, reason) in unread.drain(..) {
                    tally.add::<()>(number, Err(reason));
                }
                let joined;
                let zone = match layout.zone {
                    Zone::Joined(ref code) => {
                        joined = code.in_row(&text);
                        Ok(joined.as_str())
                    }
                    Zone::Code(at) => Ok(text(at)),
                    Zone::Point(point) => {
                        self.level = Some(Level::District);
                        let [lat, lon] =
                            point.map(|it| text(it).replace(',', ".").parse::<f64>().ok());
                        let locator = locator.get_or_insert_with(|| Locator::new(land));
                        locator
                            .district_within(lat.zip(lon), Margin::HOME)
                            .map_err(|it| {
                                if it == Reason::OutsideGeography && !land.is_built_in() {
                                    Reason::Elsewhere
                                } else {
                                    it
                                }
                            })
                            .map(|it| land.districts[usize::from(it)].code.as_str())
                    }
                };
                // Small areas without codes differ by their points.
                let part = match (layout.part, &layout.zone) {
                    (Some(at), _) => text(at).to_owned(),
                    (None, Zone::Point([lat, lon])) => format!("{} {}", text(*lat), text(*lon)),
                    (None, _) => String::new(),
                };
                let figures = refusal.map_or(zone, Err).and_then(|zone| {
                    let codes = self.place([zone, part.as_str()], land);
                    layout.figures(codes, self.file, &text)
                });
                self.add(number, figures, tally)?;
            }
            Ok(())
        })?;
        let lines = unread.iter().filter(|(_, reason)| *reason != Reason::EmptyRow).count();
        let are_notes = (1..=NOTES_MOST).contains(&lines);
        self.notes.extend(are_notes.then(|| format!("the last {lines} lines of the census do not have its columns, and are taken for notes")));
        for (number, reason) in unread {
            tally.add::<()>(number, Err(if are_notes { Reason::EmptyRow } else { reason }));
        }
        Ok(())
    }
}

/// The columns of counts of a table, of which `columns` are the first rows.
fn counts(
    table: &Table,
    names: &[String],
    columns: &[StringArray],
    faults: &mut Faults,
) -> Vec<Count> {
    let mut counts = Count::all(names);
    // `Población` is also the word for a town.
    counts.retain(|count| {
        count.is_by_age()
            || columns[count.at].iter().flatten().any(|field| {
                count.gender.is_some()
                    || number(field, Some('.')).is_some()
                    || !field.contains(char::is_alphabetic)
            })
    });
    for count in &mut counts {
        count.gender = count.gender.or(table.gender);
        if table.is_in_thousands && count.unit == Unit::People {
            count.unit = Unit::Thousands;
        }
    }
    if counts.iter().any(|it| it.unit == Unit::PerCent && base_of(it, &counts).is_none()) {
        faults.add(per_cents());
    }
    let is_wide = counts.iter().any(|it| it.ages.is_some() || it.gender.is_some());
    let is_lost = |at: &usize| {
        counts.iter().all(|it| it.at != *at)
            && names_lost_ages(&names[*at], &counts)
            && columns[*at].iter().flatten().any(|it| number(it, None).is_some())
    };
    for at in (0..names.len()).filter(|_| is_wide).filter(is_lost) {
        faults.add(Error::input(Code::I32, format!("the column `{:.80}` has ages that no other has, but its name is not understood", names[at]))
            .allowed("names such as `Aged 16 to 24` and `f_65+`, with any note in brackets")
            .remedy("rename it if it counts residents, and else remove it; nothing of this batch was loaded"));
    }
    counts
}

/// The total that a column of percentages is of: that of its gender, or else that of everybody.
fn base_of<'all>(part: &Count, counts: &'all [Count]) -> Option<&'all Count> {
    let totals = counts.iter().filter(|it| {
        it.unit != Unit::PerCent && !it.is_by_age() && (part.year.is_none() || it.year == part.year)
    });
    totals
        .filter(|it| it.gender.is_none() || it.gender == part.gender)
        .max_by_key(|it| (it.gender, it.year))
}

/// The codes in a column.
#[derive(Default)]
struct Codes {
    /// How many different ones the geography has; none unless most rows have such a code, or one like it.
    known: usize,
    /// How many different British ones it lacks; none unless most rows have one.
    others: usize,
}

/// The codes in some columns of a whole file: the first rows of a national census may all lie elsewhere.
fn codes_in(
    file: &SourceFile,
    columns: impl Iterator<Item = usize>,
    land: &Geography,
    forms: &ZoneCodes,
) -> Result<BTreeMap<usize, Codes>> {
    let mut all: BTreeMap<usize, BTreeMap<String, usize>> =
        columns.map(|at| (at, BTreeMap::new())).collect();
    each_as_texts(&SourceFile { only: None, ..file.clone() }, |_, columns, _| {
        for (at, rows) in &mut all {
            // A note has no second field.
            let is_row =
                |row: &usize| columns.iter().filter_map(|it| text_of(it, *row)).nth(1).is_some();
            for (_, field) in columns[*at].iter().enumerate().filter(|(row, _)| is_row(row)) {
                *rows.entry(field.unwrap_or_default().to_owned()).or_default() += 1;
            }
        }
        Ok(())
    })?;
    let judge = |fields: BTreeMap<String, usize>| {
        let (mut found, mut rows_alike, mut rows_of_others) = (Codes::default(), 0, 0);
        for (field, rows) in &fields {
            let code = forms.code_in(field, land);
            let is_known = land.find(&code).is_some();
            let is_other = !is_known && kind_of(&code).is_some();
            found.known += usize::from(is_known);
            found.others += usize::from(is_other);
            rows_alike +=
                rows * usize::from(is_known || forms.resembles(&code) || names_total(&code));
            rows_of_others += rows * usize::from(is_other);
        }
        let most = |rows: usize| usize::from(2 * rows > fields.values().sum());
        Codes { known: found.known * most(rows_alike), others: found.others * most(rows_of_others) }
    };
    Ok(all.into_iter().map(|(at, fields)| (at, judge(fields))).collect())
}

impl Layout {
    fn of(
        table: &Table,
        names: &[String],
        columns: &[StringArray],
        land: &Geography,
        forms: &ZoneCodes,
    ) -> Result<Self> {
        let mut faults = Faults::default();
        let (counts, header) = (counts(table, names, columns, &mut faults), names.join(", "));
        let names: Vec<Vec<String>> = names.iter().map(|it| words(it)).collect();
        let called = |any: &[&str]| {
            any.iter().find_map(|name| names.iter().position(|it| it.join(" ") == *name))
        };
        let others = || (0..names.len()).filter(|at| counts.iter().all(|it| it.at != *at));
        let has = |at: usize, any: &[&str]| has_any(&names[at], any);
        // Labels come before the codes that stand for them.
        let of = |any: &[&str]| {
            let rank = |at: &usize| {
                (
                    !has(*at, &["name", "label"]),
                    has(*at, &["code", "type", "typecode", "sortorder"]),
                )
            };
            others().filter(|at| has(*at, any)).min_by_key(rank)
        };
        // Beside counts by age, a column such as `Mean age` is no label.
        let is_by_age = counts.iter().any(Count::is_by_age);
        let age = of(&["age", "ages"]).filter(|_| !is_by_age);
        let gender = of(&["sex", "gender"])
            .or_else(|| others().find(|at| has_genders(&columns[*at])))
            .filter(|_| counts.iter().all(|it| it.gender.is_none()));
        let year = called(&["year", "date", "time", "time period", "date name", "calendar years"])
            .or_else(|| others().find(|at| names[*at].is_empty() && has_dates(&columns[*at])));
        let places = || {
            others().filter(|at| {
                !has(*at, &["age", "ages", "sex", "gender"]) && ![year, gender].contains(&Some(*at))
            })
        };
        let codes = codes_in(&table.file, places(), land, forms)?;
        let best = |count: fn(&Codes) -> usize| {
            let found = codes.iter().rev().filter(|(_, own)| count(own) > 0);
            found.max_by_key(|(_, own)| count(own)).map(|(at, _)| *at)
        };
        let point = called(&["lat", "latitude"]).zip(called(&["lon", "long", "longitude"]));
        // Beside points, `zone` may name the small areas themselves.
        let small = called(&["zone"])
            .filter(|at| point.is_some() && codes.get(at).is_none_or(|it| it.known == 0));
        let code = called(&["zone"]).filter(|_| small.is_none());
        let code = code.or(best(|it| it.known)).or(called(&["geo"]));
        let pieces: Vec<usize> = places()
            .filter(|at| columns[*at].iter().flatten().any(|field| is_piece(field.trim())))
            .collect();
        let is_named = called(&["zone"]).is_some()
            || code
                .and_then(|at| codes.get(&at))
                .is_some_and(|found| 2 * found.known > land.sectors.len());
        let joined =
            if is_named { None } else { JoinedCode::find(&table.file, &pieces, land, forms)? };
        let zone = joined
            .map(Zone::Joined)
            .or(code.map(Zone::Code))
            .or(point.map(|it| Zone::Point(it.into())));
        let zone = zone_or_faults(zone, &counts, &header, land, faults)?;
        let part = best(|it| it.others);
        let spelling = &table.file.mapping.spelling;
        let is_of_adults =
            called(&COUNTS[..2]).is_some() && (age.is_none() || called(&["zone"]).is_some());
        Ok(Self {
            zone,
            part: called(&["part"]).or(small).or(part),
            year,
            gender,
            age,
            measure: called(&["measures name"]),
            unit: called(&["unit", "units", "unit measure", "unit of measure"]),
            power: called(&["unit mult"]),
            decimal: spelling
                .says_marks
                .then_some(if spelling.thousands == Some('.') { ',' } else { spelling.decimal })
                .or(has_dots_between_thousands(&counts, columns, table.file.mapping.csv.delimiter)
                    .then_some(',')),
            everybody: if is_of_adults { Ages::ADULTS } else { Ages::ALL },
            counts,
        })
    }

    /// Refuses a table whose first rows, `columns`, may have adults in a column that is not read.
    fn check_unread(&self, names: &[String], columns: &[StringArray]) -> Result<()> {
        if !lost_ages::lacks_adults(&self.counts) {
            return Ok(());
        }
        let text = |row: usize, at: usize| text_of(&columns[at], row).map_or("", str::trim);
        let figures_in = |row| Some((row, self.figures([0, 0], 0, &|at| text(row, at)).ok()?));
        let length = columns.first().map_or(0, |column| column.iter().len());
        let (rows, figures): (Vec<usize>, Vec<_>) = (0..length).filter_map(figures_in).unzip();
        let may_count = |at: &usize| {
            !self.reads(*at)
                && Unit::of(&names[*at]) != Unit::PerCent
                && !has_any(&words(&names[*at]), &OF_PLACES)
        };
        let unread = (0..names.len()).filter(may_count).map(|at| {
            let numbers = rows.iter().filter_map(|row| number(text(*row, at), self.decimal));
            UnreadColumn { name: &names[at], sum: numbers.sum() }
        });
        lost_ages::check(&figures, unread.filter(|column| column.sum > 0.0).collect())
    }

    /// Whether the column at a position has a meaning.
    fn reads(&self, column: usize) -> bool {
        let is_of_zone = match &self.zone {
            Zone::Code(code) => *code == column,
            Zone::Joined(code) => code.has_column(column),
            Zone::Point(point) => point.contains(&column),
        };
        let labels =
            [self.part, self.year, self.gender, self.age, self.measure, self.unit, self.power];
        is_of_zone
            || labels.contains(&Some(column))
            || self.counts.iter().any(|count| count.at == column)
    }

    /// The figures of a row; none of a row of percentages.
    fn figures<'row>(
        &self,
        [zone, part]: [usize; 2],
        file: usize,
        text: &dyn Fn(usize) -> &'row str,
    ) -> Result<Vec<Figure>, Reason> {
        let of = |column: Option<usize>| column.map(text).filter(|it| !it.is_empty());
        let unit = of(self.unit).map(Unit::of).filter(|it| *it != Unit::People);
        let power =
            of(self.power).and_then(|it| it.parse::<u8>().ok()).filter(|it| (1..=6).contains(it));
        if unit == Some(Unit::PerCent)
            || of(self.measure).is_some_and(|it| !it.eq_ignore_ascii_case("value"))
        {
            return Err(Reason::Duplicate);
        }
        let gender = of(self.gender).map(words).map(|it| {
            let unstated = has_any(&it, &UNSTATED).then_some(Some(Gender::X));
            gender_of(&it).or(unstated).ok_or(Reason::UnreadableValue)
        });
        let gender = gender.transpose()?.flatten();
        let ages = of(self.age).map(|it| Ages::of(it).ok_or(Reason::BadCount)).transpose()?;
        // Some offices number their years from 1.
        let year = of(self.year).and_then(|text| year_in(text).or_else(|| text.parse().ok()));
        let value = |count: &Count| {
            let factor = match (power, unit.unwrap_or(count.unit)) {
                (Some(power), _) => 10_f64.powi(power.into()),
                (None, Unit::People) => return number(text(count.at), self.decimal),
                (None, Unit::Thousands) => 1_000.0,
                (None, Unit::PerCent) => 0.01,
            };
            Some(
                factor
                    * number(
                        text(count.at).trim_end_matches(['%', ' ']),
                        self.decimal.or(Some('.')),
                    )?,
            )
        };
        let figure = |count: &Count| {
            let base =
                (count.unit == Unit::PerCent).then(|| base_of(count, &self.counts)).flatten();
            let people =
                value(count).zip(base.map_or(Some(1.0), value)).map(|(own, base)| own * base);
            // A column of all ages may stand beside a column that names the age.
            let ages = ages.or(count.ages).unwrap_or(self.everybody);
            let key = Key {
                zone,
                part,
                year: count.year.or(base.and_then(|it| it.year)).or(year),
                gender: count.gender.or(gender),
                ages,
            };
            Ok(Figure { key, file, people: people.ok_or(Reason::BadCount)? })
        };
        let mut figures = self.counts.iter().map(figure).collect::<Result<Vec<_>, _>>()?;
        // Two columns may say the same, as `under 5` and `0-4` do.
        figures.sort_by_key(|figure| figure.key);
        figures
            .dedup_by(|one, other| one.key == other.key && (one.people - other.people).abs() < 0.5);
        Ok(figures)
    }
}

/// Whether a column has women, men and nothing but totals besides. Its first field may be a second line of the header.
fn has_genders(column: &StringArray) -> bool {
    let fields = column.iter().skip(1).flatten().filter(|field| !field.is_empty()).take(12);
    let genders: Option<Vec<_>> = fields.map(|field| gender_of(&words(field))).collect();
    genders.is_some_and(|found| {
        [Gender::F, Gender::M].iter().all(|gender| found.contains(&Some(*gender)))
    })
}

/// Whether a column begins with a date such as `31.12.2024`.
fn has_dates(column: &StringArray) -> bool {
    column.iter().flatten().next().is_some_and(|field| {
        field.len() == 10 && field.split(['.', '-', '/']).count() == 3 && year_in(field).is_some()
    })
}

/// Whether counts are written as `68`, `1.565` and `3.416.771`. Fractions of people would have other lengths too, and a file
/// with commas between its fields needs a number with two dots to show it.
fn has_dots_between_thousands(counts: &[Count], columns: &[StringArray], delimiter: char) -> bool {
    let of_people = counts.iter().filter(|count| count.unit == Unit::People);
    let fields = of_people.flat_map(|count| columns[count.at].iter().flatten().map(str::trim));
    let mut dots_most = 0;
    for number in fields.filter(|field| field.starts_with(|first: char| first.is_ascii_digit())) {
        let mut groups = number.split('.');
        if number.starts_with("0.")
            || groups.next().is_some_and(|first| first.len() > 3)
            || groups.any(|group| group.len() != 3)
        {
            return false;
        }
        dots_most = number.matches('.').count().max(dots_most);
    }
    dots_most > usize::from(delimiter == ',')
}

/// The zone of a layout, if the census has no fault.
fn zone_or_faults(
    zone: Option<Zone>,
    counts: &[Count],
    header: &str,
    land: &Geography,
    mut faults: Faults,
) -> Result<Zone> {
    let lacks_zones = || {
        let example = land.sectors.first().map_or("", |sector| &sector.code);
        Error::input(Code::I32, "no column of the census has codes of the geography's zones")
            .allowed(format!("the codes of one level, such as `{example}`, from the same year as the boundaries"))
            .remedy("add a column of such codes, or `lat` and `lon` of each small area; or name the columns under \
                     [columns] of the mapping (docs/mapping.md). Nothing of this batch was loaded")
    };
    if zone.is_none() {
        faults.add(lacks_zones());
    }
    if counts.is_empty() {
        faults.add(Error::input(Code::I32, format!("no column of the census is named as one of people: {header:.300}"))
            .allowed("population, adults, Observation, OBS_VALUE, or names such as `Aged 16 to 24` and `f_18-24`")
            .remedy("rename that column to `population`, or name the columns under [columns] of the mapping (docs/mapping.md); nothing of this batch was loaded"));
    }
    faults.check().and_then(|()| zone.ok_or_else(lacks_zones))
}

/// A number with or without marks between thousands; `decimal` is the mark before a fraction, if that is certain.
fn number(text: &str, decimal: Option<char>) -> Option<f64> {
    let mut text = in_plain_letters(text);
    // Offices write a dash for nobody.
    if text == "-" {
        return Some(0.0);
    }
    if decimal == Some(',') {
        text = text.replace('.', " ").replace(',', ".").into();
    }
    let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
    let mut groups = whole.split([',', ' ']);
    let first = groups.next()?;
    // `1.234` may be over a thousand people, or one.
    let is_doubtful = decimal.is_none() && fraction.len() == 3 && whole.len() <= 3;
    let is_plain =
        groups.all(|it| it.len() == 3) && first.starts_with(|it: char| it.is_ascii_digit());
    let own = text.replace([',', ' '], "").parse().ok();
    own.filter(|it: &f64| is_plain && !is_doubtful && *it < 4e9)
}
