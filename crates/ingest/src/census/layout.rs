//! Reads a census that its mapping does not describe, by its header: as the ONS and Nomis publish theirs.
//!
//! A long file has one column of counts, and columns of sex, age and year. A wide file has a column of counts for each
//! sex, age or year, named after it. Zones are in the column that has most codes of the geography.

use std::collections::BTreeSet;

use arrow::array::{Array, StringArray};
use error::{Code, Error, Result};
use reference::{Gender, Geography, Level};

use super::ages::{ABOVE, Ages, BELOW, TOTALS};
use super::level::{kind_of, named};
use super::words::words;
use super::{Census, Figure, Key};
use crate::letters::{as_name, in_plain_letters};
use crate::location::Locator;
use crate::reason::Reason;
use crate::rows::{each_as_texts, text_of};
use crate::source::SourceFile;
use crate::tally::Tally;

/// Names of the only column of counts. Without ages, the first two count adults and the others everybody.
const COUNTS: [&str; 5] = ["people", "adults", "observation", "obs value", "value"];

/// Words that may stand around the sex, age and year in the name of a column of counts.
const FILLERS: &str = "age aged ages year years y to and or than of sex pop mid usual resident residents \
                       residence type categories measures value";

const WOMEN: [&str; 5] = ["f", "female", "females", "woman", "women"];
const MEN: [&str; 5] = ["m", "male", "males", "man", "men"];

/// A column of counts, with what its name says about them.
struct Count {
    at: usize,
    year: Option<i16>,
    gender: Option<Gender>,
    ages: Option<Ages>,
}

/// Where the zone of a row is.
enum Zone {
    Code(usize),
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
        let (mut tally, mut layout, mut locator) = (Tally::default(), None, None);
        if let Some(name) = file.mapping.constants.get("level") {
            self.level = Some(named(name, land)?);
        }
        each_as_texts(file, |names, columns, rows| {
            let layout = match &mut layout {
                Some(layout) => layout,
                none => none.insert(
                    Layout::of(names, columns, land).map_err(|it| it.at(file.path.display()))?,
                ),
            };
            for (row, number, refusal) in rows {
                let text = |at: usize| text_of(&columns[at], *row).map_or("", str::trim);
                let zone = match layout.zone {
                    Zone::Code(at) => Ok(text(at)),
                    Zone::Point(point) => {
                        self.level = Some(Level::District);
                        let [lat, lon] = point.map(|it| text(it).parse::<f64>().ok());
                        let locator = locator.get_or_insert_with(|| Locator::new(land));
                        locator
                            .district(lat.zip(lon))
                            .map(|it| land.districts[usize::from(it)].code.as_str())
                    }
                };
                // Small areas without codes differ by their points.
                let part = match (layout.part, &layout.zone) {
                    (Some(at), _) => text(at).to_owned(),
                    (None, Zone::Point([lat, lon])) => format!("{} {}", text(*lat), text(*lon)),
                    (None, Zone::Code(_)) => String::new(),
                };
                let figures = refusal.map_or(zone, Err).and_then(|zone| {
                    let codes = self.place([zone, part.as_str()], land);
                    layout.figures(codes, self.file, &text)
                });
                self.add(*number, figures, &mut tally)?;
            }
            Ok(())
        })?;
        Ok(tally)
    }
}

impl Layout {
    fn of(names: &[String], columns: &[StringArray], land: &Geography) -> Result<Self> {
        let names: Vec<Vec<String>> = names.iter().map(|it| words(it)).collect();
        let called = |any: &[&str]| {
            any.iter().find_map(|name| names.iter().position(|it| it.join(" ") == *name))
        };
        let only = called(&COUNTS);
        let mut counts: Vec<Count> = match only {
            Some(at) => vec![Count { at, year: None, gender: None, ages: None }],
            None => names.iter().enumerate().filter_map(|it| Count::of(it.0, it.1)).collect(),
        };
        let residents = called(&["residents", "usual residents"]).filter(|_| counts.is_empty());
        counts.extend(residents.map(|at| Count { at, year: None, gender: None, ages: None }));
        let others = || (0..names.len()).filter(|at| counts.iter().all(|it| it.at != *at));
        let has = |at: usize, any: &[&str]| names[at].iter().any(|it| any.contains(&it.as_str()));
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
        let is_by_age = counts.iter().any(|it| it.ages.is_some_and(|it| it != Ages::ALL));
        let age = of(&["age", "ages"]).filter(|_| !is_by_age);
        let gender = of(&["sex", "gender"]).filter(|_| counts.iter().all(|it| it.gender.is_none()));
        let year = called(&["year", "date", "time", "time period", "date name", "calendar years"]);
        let places = || {
            others().filter(|at| !has(*at, &["age", "ages", "sex", "gender"]) && Some(*at) != year)
        };
        let distinct = |at: usize, is_wanted: &dyn Fn(&str) -> bool| {
            let all: BTreeSet<&str> = columns[at].iter().flatten().collect();
            let wanted = all.iter().filter(|it| is_wanted(&as_name(it))).count();
            // Most rows have one, so it is no chance.
            let rows = columns[at].iter().flatten().filter(|it| is_wanted(&as_name(it))).count();
            if 2 * rows > columns[at].len() { wanted } else { 0 }
        };
        let best = |is_wanted: &dyn Fn(&str) -> bool| {
            places()
                .rev()
                .map(|at| (at, distinct(at, is_wanted)))
                .filter(|it| it.1 > 0)
                .max_by_key(|it| it.1)
        };
        let point = called(&["lat", "latitude"]).zip(called(&["lon", "long", "longitude"]));
        let is_known = |code: &str| land.find(code).is_some();
        // Beside points, `zone` may name the small areas themselves.
        let small = called(&["zone"]).filter(|at| point.is_some() && distinct(*at, &is_known) == 0);
        let code = called(&["zone"]).filter(|_| small.is_none());
        let code = code.or_else(|| Some(best(&is_known)?.0));
        let zone = code.map(Zone::Code).or(point.map(|it| Zone::Point(it.into())));
        let remedy = "add a column of such codes, or `lat` and `lon` of each small area; or name the columns under \
                      [columns] of the mapping (docs/mapping.md). Nothing of this batch was loaded";
        let zone = zone.ok_or_else(|| {
            Error::input(Code::I32, "no column of the census has codes of the geography's zones")
                .allowed("sectors, districts, areas, local authorities or regions")
                .remedy(remedy)
        })?;
        if counts.is_empty() {
            return Err(Error::input(Code::I32, "no column of the census is named as one of people")
                .allowed("people, Observation, OBS_VALUE, or names such as `Aged 16 to 24` and `f_18-24`")
                .remedy("name the columns under [columns] of the mapping (docs/mapping.md); nothing of this batch was loaded"));
        }
        let part = best(&|it| kind_of(it).is_some() && land.find(it).is_none()).map(|it| it.0);
        let is_of_adults = age.is_none() && called(&COUNTS[..2]).is_some();
        Ok(Self {
            zone,
            part: called(&["part"]).or(small).or(part),
            year,
            gender,
            age,
            measure: called(&["measures name"]),
            everybody: if is_of_adults || called(&["zone"]).is_some() && only.is_some() {
                Ages::ADULTS
            } else {
                Ages::ALL
            },
            counts,
        })
    }

    /// The figures of a row; none of a row of percentages.
    fn figures<'row>(
        &self,
        [zone, part]: [usize; 2],
        file: usize,
        text: &dyn Fn(usize) -> &'row str,
    ) -> Result<Vec<Figure>, Reason> {
        let of = |column: Option<usize>| column.map(text).filter(|it| !it.is_empty());
        if of(self.measure).is_some_and(|it| !it.eq_ignore_ascii_case("value")) {
            return Err(Reason::Duplicate);
        }
        let gender = of(self.gender).map(|it| gender_of(&words(it)).ok_or(Reason::UnreadableValue));
        let gender = gender.transpose()?.flatten();
        let ages = of(self.age).map(|it| Ages::of(it).ok_or(Reason::BadCount)).transpose()?;
        let year = of(self.year).and_then(year_in);
        let figure = |count: &Count| {
            // A column of all ages may stand beside a column that names the age.
            let ages = ages.or(count.ages).unwrap_or(self.everybody);
            let key = Key {
                zone,
                part,
                year: count.year.or(year),
                gender: count.gender.or(gender),
                ages,
            };
            Ok(Figure { key, file, people: number(text(count.at)).ok_or(Reason::BadCount)? })
        };
        self.counts.iter().map(figure).collect()
    }
}

impl Count {
    /// The column with a name, if that says nothing but whom it counts.
    fn of(at: usize, name: &[String]) -> Option<Self> {
        let year = name.iter().find_map(|it| year_in(it));
        let rest: Vec<String> = name.iter().filter(|it| year_in(it).is_none()).cloned().collect();
        let is_known = |word: &String| {
            let mut known =
                FILLERS.split(' ').chain(TOTALS).chain(ABOVE).chain(BELOW).chain(WOMEN).chain(MEN);
            word.parse::<u8>().is_ok() || known.any(|it| it == word)
        };
        let (gender, ages) = (gender_of(&rest).flatten(), Ages::of_words(&rest));
        let says_whom = year.is_some() || gender.is_some() || ages.is_some();
        (says_whom && rest.iter().all(is_known)).then_some(Self { at, year, gender, ages })
    }
}

/// The gender that some words name, `Some(None)` for all.
#[expect(clippy::option_option, reason = "unreadable, all, or one")]
fn gender_of(words: &[String]) -> Option<Option<Gender>> {
    let has = |any: &[&str]| words.iter().any(|it| any.contains(&it.as_str()));
    match (has(&WOMEN), has(&MEN)) {
        (true, false) => Some(Some(Gender::F)),
        (false, true) => Some(Some(Gender::M)),
        (true, true) => Some(None),
        _ if has(&["x", "other", "diverse", "non"]) => Some(Some(Gender::X)),
        _ => (has(&TOTALS) || has(&["t"])).then_some(None),
    }
}

/// The first year of the calendar in a text.
pub(super) fn year_in(text: &str) -> Option<i16> {
    let numbers = text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok());
    numbers.into_iter().find(|it| (1900..2200).contains(it))
}

/// A number of people, with or without commas or blanks between thousands.
fn number(text: &str) -> Option<f64> {
    let text = in_plain_letters(text);
    let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
    let mut groups = whole.split([',', ' ']);
    let first = groups.next()?;
    // `1.234` may be over a thousand people, or one.
    let is_doubtful = fraction.len() == 3 && whole.len() <= 3;
    let is_plain =
        groups.all(|it| it.len() == 3) && first.starts_with(|it: char| it.is_ascii_digit());
    let own = text.replace([',', ' '], "").parse().ok();
    own.filter(|it: &f64| is_plain && !is_doubtful && *it < 4e9)
}
