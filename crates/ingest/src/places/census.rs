//! Reads a census into adult residents by zone, gender and age band.
//!
//! All rows are read first, by the mapping's columns or by the file's own header (`layout`). They are then settled
//! together: one level (`level`), each zone's newest year, and no total beside its parts (`ages`). The parts must add up to
//! their totals (`totals`).
//! Guarantee: nobody is counted twice; a group that two rows describe is refused.

mod age_profile;
mod ages;
mod heading;
mod layout;
mod level;
mod lost_ages;
mod table;
mod totals;
mod words;

use std::collections::{BTreeMap, BTreeSet};

use error::{Code, Error, Result};
use reference::{Gender, Geography, Level};
use vault::instance::CountrySettings;
use vault::population::Population;

use self::ages::Ages;
use self::heading::{Unit, ages_in_name, year_in};
pub use self::level::{kind_of, level_named};
pub use self::table::find_table;
use crate::mapping::together;
use crate::places::zone_codes::ZoneCodes;
use crate::readers::rows::{Chunk, text_of, value_of};
use crate::readers::tally::Tally;
use crate::record::characters::as_name;
use crate::record::faults::Faults;
use crate::record::fields::population;
use crate::record::rejection::Reason;
use crate::sources::discovery::SourceFile;

/// 20 million figures, 1 GB: every output area of England by sex and five-year band is half of it.
const FIGURES_MAX: usize = 20_000_000;

/// So many repeated groups are reported; more say nothing new.
const REPEATS_MAX: usize = 1_000;

/// What a figure is of.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    /// Numbers of the code of its zone, and of the code of a part of that zone.
    zone: usize,
    part: usize,
    year: Option<i16>,
    /// `None` for all genders.
    gender: Option<Gender>,
    ages: Ages,
}

/// One number of a census; a row of a wide file has many.
struct Figure {
    key: Key,
    people: f64,
    /// The position of its file.
    file: usize,
}

/// A row that could be read.
struct Row {
    /// The position of its file, and its number there.
    at: (usize, u64),
    zone: usize,
    /// Its year, where all its figures have the same.
    year: Option<i16>,
    has_adults: bool,
}

/// The rows of the files of one census.
pub struct Census {
    forms: ZoneCodes,
    /// The code that each field of a zone means.
    meant: BTreeMap<String, String>,
    /// What was assumed.
    notes: Vec<String>,
    /// The number of each code.
    codes: BTreeMap<String, usize>,
    figures: Vec<Figure>,
    rows: Vec<Row>,
    /// The level that a mapping, or an earlier part of the same census, states.
    level: Option<Level>,
    /// The position of the file that is being read.
    pub file: usize,
}

impl Census {
    /// Without a row yet.
    pub fn new(land: &Geography) -> Self {
        Self {
            forms: ZoneCodes::new(land, &Level::ALL).with_check_digits(),
            meant: BTreeMap::new(),
            notes: Vec::new(),
            codes: BTreeMap::new(),
            figures: Vec::new(),
            rows: Vec::new(),
            level: None,
            file: 0,
        }
    }

    fn number(&mut self, code: &str) -> usize {
        let next = self.codes.len();
        *self.codes.entry(as_name(code)).or_insert(next)
    }

    /// The numbers of a zone and of its part; an authority of another year is a part of the one that has its area.
    fn place(&mut self, [zone, part]: [&str; 2], land: &Geography) -> [usize; 2] {
        let zone = &self
            .meant
            .entry(zone.to_owned())
            .or_insert_with(|| self.forms.code_in(zone, land))
            .clone();
        match level::successor(zone, land) {
            Some(new) => [self.number(new), self.number(&format!("{zone} {part}"))],
            None => [self.number(zone), self.number(part)],
        }
    }

    /// Takes rows whose columns the mapping names; those that cannot be read are counted at once.
    ///
    /// # Errors
    /// `I33` for an unknown level, or too many figures.
    pub fn take(
        &mut self,
        chunk: &Chunk,
        MappedCount { unit, everybody }: MappedCount,
        land: &Geography,
        tally: &mut Tally,
    ) -> Result<()> {
        for (row, number) in chunk.numbered() {
            let text = |field| text_of(chunk.text(field), row);
            if let Some(name) = text(population::LEVEL) {
                self.level = Some(level_named(name, land)?);
            }
            let codes = [population::ZONE, population::PART].map(|it| text(it).unwrap_or_default());
            let [zone, part] = self.place(codes, land);
            let whole = |field| value_of(chunk.integer(field), row);
            let years = whole(population::AGE).map(|it| it.to_string());
            let ages = years.as_deref().or(text(population::AGE_BAND));
            let figure = || {
                let ages = ages.map_or(Some(everybody), Ages::of)?;
                let people = unit * f64::from(u32::try_from(whole(population::PEOPLE)?).ok()?);
                let gender = text(population::GENDER).and_then(Gender::parse);
                let year = text(population::YEAR).and_then(year_in);
                Some(vec![Figure {
                    key: Key { zone, part, year, gender, ages },
                    people,
                    file: self.file,
                }])
            };
            self.add(number, figure().ok_or(Reason::BadCount), tally)?;
        }
        Ok(())
    }

    /// Adds the figures of a row, or counts why it has none.
    fn add(
        &mut self,
        number: u64,
        figures: Result<Vec<Figure>, Reason>,
        tally: &mut Tally,
    ) -> Result<()> {
        match figures.as_deref() {
            Ok(all @ [Figure { key, .. }, ..]) => self.rows.push(Row {
                at: (self.file, number),
                zone: key.zone,
                year: key.year.filter(|_| all.iter().all(|it| it.key.year == key.year)),
                has_adults: all.iter().any(|it| it.key.ages.has_adults()),
            }),
            other => {
                tally.add::<()>(number, Err(other.err().map_or(Reason::EmptyRow, |it| *it)));
            }
        }
        self.figures.extend(figures.unwrap_or_default());
        if self.figures.len() > FIGURES_MAX {
            return Err(Error::input(Code::I33, "the census has more than 20,000,000 figures")
                .remedy("load one year, or wider age bands; nothing of this batch was loaded"));
        }
        Ok(())
    }

    /// Adds the adults to `population`, and counts the rows in the tallies of their files; returns what was assumed.
    /// Of each zone it takes the newest year up to `today`, or else the first.
    ///
    /// # Errors
    /// `I33` when the codes fit two levels, two rows describe one group, or the figures do not add up.
    pub fn settle(
        mut self,
        population: &mut Population,
        (geography, today): (&Geography, i16),
        settings: &CountrySettings,
        tallies: &mut [Tally],
    ) -> Result<Vec<String>> {
        let mut codes = vec![""; self.codes.len()];
        for (code, at) in &self.codes {
            codes[*at] = code;
        }
        let zones: BTreeSet<&str> = self.rows.iter().map(|it| codes[it.zone]).collect();
        let (level, left_out) =
            level::of(&zones, self.level.or(population.level), geography, &self.forms)?;
        population.level = level;
        let mut years = BTreeMap::<usize, Option<i16>>::new();
        let rank =
            |it: &Option<i16>| it.map(|it| (it <= today, if it <= today { it } else { -it }));
        for Figure { key, .. } in &self.figures {
            let own = years.entry(key.zone).or_insert(key.year);
            *own = std::cmp::max_by_key(*own, key.year, rank);
        }
        for Row { at: (file, number), zone, year, has_adults } in self.rows {
            let is_old = year.is_some() && years.get(&zone) != Some(&year);
            let reason =
                left_out.get(codes[zone]).copied().or(is_old.then_some(Reason::Superseded));
            let reason = reason.or((!has_adults).then_some(Reason::UnderAge));
            tallies[file].add(number, reason.map_or(Ok(()), Err));
        }
        let mut notes = self.notes;
        let is_taken = |it: &Key| years.get(&it.zone) == Some(&it.year);
        if !self.figures.iter().all(|it| is_taken(&it.key)) {
            let taken: BTreeSet<String> = years.values().flatten().map(i16::to_string).collect();
            let taken = Vec::from_iter(taken).join(", ");
            notes.push(format!("the census has several years; that of {taken} is used"));
        }
        let is_total = |zone: usize| {
            left_out.get(codes[zone]) == Some(&Reason::Duplicate) && level::names_total(codes[zone])
        };
        let total = self
            .figures
            .iter()
            .filter(|it| is_total(it.key.zone))
            .max_by(|a, b| a.people.total_cmp(&b.people));
        if let Some(total) = total.filter(|_| left_out.values().all(|it| *it != Reason::Elsewhere))
        {
            notes.extend(totals::of_zones(
                total,
                self.figures.iter().filter(|it| !left_out.contains_key(codes[it.key.zone])),
            ));
        }
        self.figures.retain(|it| is_taken(&it.key) && !left_out.contains_key(codes[it.key.zone]));
        self.figures.sort_by_key(|it| it.key);
        // Several deliveries of a batch may bring the same census.
        self.figures.dedup_by(|a, b| {
            a.key == b.key && a.file != b.file && (a.people - b.people).abs() < 0.5
        });
        let mut faults = Faults::default();
        let profile = faults
            .keep(age_profile::of_census(&self.figures, settings, &mut notes))
            .unwrap_or_else(age_profile::british);
        for same in self
            .figures
            .chunk_by(|a, b| a.key == b.key)
            .filter(|same| same.len() > 1)
            .take(REPEATS_MAX)
        {
            faults.add(repeated(same[0].key, codes[same[0].key.zone]));
        }
        totals::check(&self.figures, &profile, &mut faults);
        faults.check()?;
        for zone in self.figures.chunk_by(|a, b| a.key.zone == b.key.zone) {
            let mut adults = BTreeMap::<_, f64>::new();
            for part in zone.chunk_by(|a, b| a.key.part == b.key.part) {
                for (group, people) in ages::adults(part, &profile) {
                    *adults.entry(group).or_default() += people;
                }
            }
            for ((gender, band), people) in adults {
                let group = (codes[zone[0].key.zone].to_owned(), gender, band);
                *population.groups.entry(group).or_default() += whole(people);
            }
        }
        if population.groups.is_empty() && tallies.iter().all(|it| it.counts(true).is_empty()) {
            return Err(Error::input(Code::I33, "no row of the census counts adults in the geography")
                .remedy("check its places, and that it has numbers of people and not only percentages; nothing of this batch was loaded"));
        }
        Ok(notes)
    }
}

/// What the column of people that a mapping names counts, by its name and the titles above it.
#[derive(Clone, Copy)]
pub struct MappedCount {
    /// How many people a 1 is.
    unit: f64,
    /// Whom a row without ages is of.
    everybody: Ages,
}

impl MappedCount {
    /// # Errors
    /// `I33` for percentages.
    pub fn of(file: &SourceFile) -> Result<Self> {
        let name = file
            .mapping
            .columns
            .get("people")
            .map_or_else(|| "people".to_owned(), |pieces| together(pieces));
        let unit = match Unit::of(&name) {
            Unit::PerCent => return Err(totals::per_cents().at(file.path.display())),
            Unit::People if !table::is_in_thousands(file) => 1.0,
            _ => 1_000.0,
        };
        Ok(Self { unit, everybody: ages_in_name(&name) })
    }
}

fn repeated(key: Key, zone: &str) -> Error {
    let gender = key.gender.map_or("all genders", Gender::code);
    let what = format!("the census has the group {zone}, {gender}, {} more than once", key.ages);
    Error::input(Code::I33, what).allowed("one figure for each zone, year, gender and age").remedy(
        "name the column in which these rows differ under [columns] of the mapping: `gender`, `age_band`, `year` to use \
         the newest, or `part` to add up parts of a zone; nothing of this batch was loaded",
    )
}

#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "people: positive and far below 2^53"
)]
fn whole(people: f64) -> u64 {
    people.round() as u64
}
