//! Weights to the census: how many adults of the population a published cell represents.
//!
//! (1) A release of residents and a census give customers and adults by sector, gender and age band (`homes`), and
//! the kinds of customer say how many of them a table counts (`counted`).
//! (2) A cell's weight is adults over customers among the homes that its people come from: those that it names, else
//! those around its places (`ways`). (3) Where finer tables publish a cell's people by home, gender or age band, that mix
//! replaces the assumed one. (4) Each measure of the cell is multiplied by the weight.
//! (5) A place's residents are those of its census even where the operator serves only some of its towns. Nobody knows what
//! the people of the other towns do, so all other figures of such a place are lower bounds.
//! Guarantee: post-processing of released numbers and public facts: it costs nothing and has the same guarantee.
//! Source: privacy model §11; products §6.

mod cell;
mod consent;
mod counted;
mod homes;
mod inputs;
mod mixes;
mod ways;

use std::collections::{BTreeMap, BTreeSet};

use publication::dimension::dayparts;
use publication::dimension::{Codes, Dimension};
use publication::facts::Fact;
use publication::{
    ALL, Manifest, Measure, OTHER, Ratio, Row, Sheet, View, Weighted, WeightedRow, WeightsRecord,
    Words,
};

use self::cell::{Cell, Role};
use self::consent::Consent;
use self::counted::{Counted, Kinds};
pub use self::homes::sectors_by_label;
use self::homes::{Homes, Mass, Place};
pub use self::inputs::{Census, CensusZone, Scope};
use self::ways::{Start, Ways};

/// The W of privacy model §11: an operator that serves less than 1 % of a class does not represent it, and one that
/// serves more than a hundred times its residents has a wrong list.
const W_MAX: u32 = 100;

/// The part of the spread among the weights of a cell's homes by which their assumed mix may be off.
const MIX_ERROR: f64 = 0.25;

/// Where levels cut across each other, the customers of sectors meet a published place only to within this share.
const FIT_ERROR: f64 = 0.1;

/// A place's figures are lower bounds if it has more than so many unserved adults for each served one. Fewer are within
/// the error of any weight.
const UNSERVED_MAX: f64 = 0.05;

/// A SIM without an event on so many days is not in use.
const DAYS_TO_TELL_DORMANT: usize = 5;

/// What `weighted_by` calls the homes around a place.
const AROUND: &str = "homes_around";

/// Weighs the cells of releases and answers.
pub struct Weigher {
    homes: Homes,
    /// The share of customers whose home is known.
    housed: f64,
    kinds: Kinds,
    /// From how many days the residents told night homes and dormant SIMs.
    days_seen: Option<usize>,
    consent: Consent,
    record: WeightsRecord,
}

/// Adults for each customer of a cell.
#[derive(Clone, Copy)]
struct Weight {
    value: f64,
    /// Half of its 95 % interval, as a share of it.
    noise: f64,
    /// The coefficient of variation of the weights of its homes.
    spread: f64,
    /// The share by which it may be off for want of local figures.
    guess_error: f64,
    /// The counted customers of its place, genders and ages.
    customers: f64,
    /// The adults of its places for whom no customer stands, for each one for whom one does.
    unserved: f64,
}

/// The published rows of one table by their positions, each with its weight if it has one.
struct Table<'sheet> {
    /// Its dimensions with their positions in a row.
    by: Vec<(usize, Dimension)>,
    is_remainder: bool,
    rows: Vec<(usize, &'sheet Row, Option<Weight>)>,
}

impl Weigher {
    /// From a release of residents and a census; `codes` list all covered places.
    #[must_use]
    pub fn new(codes: &Codes, residents: &Sheet, manifest: &Manifest, census: &Census) -> Self {
        // Where only some areas are covered, most customers outside the tables have a home elsewhere.
        let outside = manifest.quality.iter().find_map(|it| it.outside);
        let outside = outside.filter(|_| codes.coverage().is_empty() && !census.is_regional);
        let homes = Homes::of(codes, residents, census);
        let kinds = Kinds::of(codes, manifest, &homes);
        Self {
            homes,
            housed: outside
                .map_or(1.0, |it| ((1.0 - it.value) / (1.0 - kinds.without_age)).clamp(0.0, 1.0)),
            kinds,
            days_seen: manifest.facts().days_of_night_homes(),
            consent: Consent::of(manifest),
            record: WeightsRecord {
                residents_release: manifest.id.clone(),
                population_hash: census.hash.clone(),
                w_max: W_MAX,
            },
        }
    }

    /// What the weights are based on.
    #[must_use]
    pub const fn record(&self) -> &WeightsRecord {
        &self.record
    }

    /// From how many days dormant SIMs were told, if they were.
    #[must_use]
    pub const fn days_seen(&self) -> Option<usize> {
        self.days_seen
    }

    /// Notes in a manifest whom its figures may lack: customers of unknown age, and the adults of unserved districts.
    pub fn record_lacking(&self, codes: &Codes, manifest: &mut Manifest) {
        if self.kinds.without_age > 0.0 {
            manifest.record(Fact::ShareOfUnknownAge(self.kinds.without_age));
        }
        let (mut served, mut unserved) = (Vec::new(), Vec::new());
        for (code, sectors) in sectors_by_label(codes, Dimension::District) {
            let share = self.homes.place(sectors.into_iter()).unserved([true; homes::GROUPS]);
            if share > UNSERVED_MAX { &mut unserved } else { &mut served }.push(code);
        }
        manifest.record(Fact::Service { served: &served, unserved: &unserved });
    }

    /// Of the customers in use who live in each local authority, the share whose address is known.
    #[must_use]
    pub fn shares_with_address(&self, codes: &Codes) -> BTreeMap<String, f64> {
        let [with_address, all] = [false, true].map(|without_address| {
            let counted = Counted { dormant: false, without_address, without_age: true };
            self.kinds.homes_of(counted, &self.homes)
        });
        let share = |(code, sectors): (&str, Vec<usize>)| {
            let [with_address, all] = [&with_address, &all].map(|homes| {
                homes.as_ref().unwrap_or(&self.homes).place(sectors.iter().copied()).mass.customers
            });
            (all > 0.0).then(|| (code.to_owned(), (with_address / all).min(1.0)))
        };
        sectors_by_label(codes, Dimension::Lad).into_iter().filter_map(share).collect()
    }

    /// The population figures of a sheet.
    #[must_use]
    pub fn weigh(&self, scope: &Scope<'_>, sheet: &Sheet) -> Weighted {
        let tables = sheet.rows.chunk_by(|one, other| one.level == other.level);
        let counted: BTreeMap<&str, Counted> = tables
            .map(|rows| (rows[0].level.as_str(), self.counted(scope, sheet, &rows[0])))
            .collect();
        let mut rows = BTreeMap::new();
        for people in counted.values().collect::<BTreeSet<_>>() {
            let homes = self.kinds.homes_of(*people, &self.homes);
            let mut weighted = self.weigh_by(homes.as_ref().unwrap_or(&self.homes), scope, sheet);
            weighted.retain(|row, _| counted[sheet.rows[*row].level.as_str()] == *people);
            rows.append(&mut weighted);
        }
        Weighted { measures: sheet.measures.clone(), rows }
    }

    /// Whom the table of a row counts.
    fn counted(&self, scope: &Scope<'_>, sheet: &Sheet, row: &Row) -> Counted {
        if scope.properties.is_base_of_weights {
            return Counted { dormant: true, without_address: true, without_age: false };
        }
        // A release leaves people who lack an attribute out of all its tables.
        let mut keys = if scope.is_question {
            told(sheet, row).into_iter().map(|(_, key)| key).collect()
        } else {
            sheet.keys.clone()
        };
        keys.extend(scope.filters.iter().map(|filter| filter.dimension));
        // In a few days, many phones that are in use make no event. Their owners browse all the same.
        let is_dormancy_known =
            !scope.view.is_of_web() || self.days_seen >= Some(DAYS_TO_TELL_DORMANT);
        Counted {
            dormant: scope.view == View::Subscriber || !is_dormancy_known,
            without_address: has_night_homes(sheet) || !keys.iter().any(|key| key.is_home()),
            without_age: !keys.contains(&Dimension::AgeBand),
        }
    }

    /// The weighted rows of a sheet by their positions, if all its tables count the customers of `homes`.
    fn weigh_by(
        &self,
        homes: &Homes,
        scope: &Scope<'_>,
        sheet: &Sheet,
    ) -> BTreeMap<usize, WeightedRow> {
        // Whoever is seen, and has neither an address nor a night home, lives outside and is no part of the census.
        let housed = if self.days_seen.is_some() && scope.view != View::Subscriber {
            1.0
        } else {
            self.housed
        };
        let mut work = Work {
            homes,
            housed,
            scope,
            sheet,
            weigher: self,
            places: Places::default(),
            ways: None,
            mornings: BTreeMap::new(),
        };
        work.read_mornings();
        let (mut tables, mut first) = (Vec::new(), 0);
        for rows in sheet.rows.chunk_by(|one, other| one.level == other.level) {
            let published = (first..).zip(rows).filter(|it| it.1.people.is_some());
            tables.push(Table {
                by: told(sheet, &rows[0]),
                is_remainder: rows[0].labels.iter().any(|it| *it == OTHER),
                rows: published.map(|(at, row)| (at, row, work.weight(row))).collect(),
            });
            first += rows.len();
        }
        // A release with any table by home leaves customers without one out of all its tables.
        let is_framed = !scope.is_question && sheet.keys.iter().any(|it| it.is_home());
        let error = if scope.view == View::Subscriber { 0.0 } else { MIX_ERROR };
        let age_error = if scope.inherits_mixes && scope.view.is_of_web() {
            work.spread_over_ages()
        } else {
            0.0
        };
        let (mut rows, mut words) = (BTreeMap::new(), Words::default());
        for table in &tables {
            let mixes = mixes::of(
                table,
                &tables,
                scope.inherits_mixes && !scope.properties.is_base_of_weights,
            );
            let own = table.by.iter().map(|it| it.1);
            let own = own.chain(scope.filters.iter().map(|it| it.dimension));
            let is_housed =
                (is_framed || own.clone().any(Dimension::is_home)) && !has_night_homes(sheet);
            let may_lean = own.clone().any(|key| key.is_of_sites() || key.is_of_lists())
                && own.clone().all(|key| key != Dimension::AgeBand);
            let of_ages = mixes.iter().find(|mix| mix.added.contains(&Dimension::AgeBand));
            let by =
                words.of(&named(own.chain(mixes.iter().flat_map(|mix| mix.added.iter().copied()))));
            for (at, row, weight) in &table.rows {
                let Some(weight) = weight else { continue };
                // Each cell of the residents is fitted to the census already, so its parts would add only their noise.
                let mixes = mixes.iter().filter(|_| !scope.properties.is_base_of_weights);
                let tilt: f64 = mixes.map(|mix| mix.factor(row)).product();
                let most = f64::from(W_MAX);
                let mut value = weight.value * tilt * if is_housed { 1.0 } else { housed };
                let mut unserved = if scope.inherits_mixes { weight.unserved } else { 0.0 };
                if scope.properties.is_base_of_weights && value * (1.0 + unserved) <= most {
                    (value, unserved) = (value * (1.0 + unserved), 0.0);
                }
                let guess_error = if scope.inherits_mixes { weight.guess_error } else { 0.0 };
                let of_unknown_age =
                    f64::from(may_lean) * of_ages.map_or(1.0, |mix| mix.hidden_share(row));
                let own = [
                    value.clamp(1.0 / most, most),
                    weight.noise,
                    (error * weight.spread).hypot(guess_error).hypot(age_error * of_unknown_age),
                ];
                let mut weighted = WeightedRow::of((sheet, row), own, by.clone(), scope.floor);
                if unserved > UNSERVED_MAX {
                    for [_, high] in &mut weighted.ranges {
                        *high = None;
                    }
                } else if let Some(adults) = work.adults_at_home(row, is_framed) {
                    weighted.limit_range(adults);
                }
                rows.insert(*at, weighted);
            }
        }
        rows
    }
}

fn has_night_homes(sheet: &Sheet) -> bool {
    sheet.allowance.is_some_and(publication::Allowance::has_night_homes)
}

/// The dimensions of a row's table with their positions, without the one that a remainder sums over.
fn told(sheet: &Sheet, row: &Row) -> Vec<(usize, Dimension)> {
    let labels = sheet.keys.iter().zip(&row.labels).enumerate();
    labels.filter(|it| ![ALL, OTHER].contains(&it.1.1.as_str())).map(|it| (it.0, *it.1.0)).collect()
}

fn labels<'sheet>(row: &'sheet Row, by: &[(usize, Dimension)]) -> Vec<&'sheet str> {
    by.iter().map(|it| row.labels[it.0].as_str()).collect()
}

/// `weighted_by` of cells with these dimensions.
fn named(dimensions: impl Iterator<Item = Dimension>) -> String {
    let name = |it: Dimension| match Role::of(it) {
        Some(Role::Home) => Some(it.name()),
        Some(_) => Some(AROUND),
        None => it.partitions_people().then(|| it.name()),
    };
    let names: Vec<&str> =
        dimensions.filter_map(name).collect::<BTreeSet<_>>().into_iter().collect();
    if names.is_empty() { ALL.to_owned() } else { names.join(" ") }
}

/// The places that cells name, each summed once.
#[derive(Default)]
struct Places<'scope> {
    sectors: BTreeMap<Dimension, BTreeMap<&'scope str, Vec<usize>>>,
    numbers: BTreeMap<Option<(Dimension, Vec<&'scope str>)>, usize>,
    /// An origin and a destination with the same sectors, weighted or not, are one place.
    by_sectors: BTreeMap<[Vec<usize>; 2], usize>,
    all: Vec<Place>,
}

/// What is computed once for a sheet.
struct Work<'scope> {
    scope: &'scope Scope<'scope>,
    sheet: &'scope Sheet,
    weigher: &'scope Weigher,
    homes: &'scope Homes,
    housed: f64,
    places: Places<'scope>,
    ways: Option<Ways>,
    /// The people who travel in the morning, by the numbers of origin and destination.
    mornings: BTreeMap<[usize; 2], f64>,
}

impl<'scope> Work<'scope> {
    /// The number of a place; of all places for `None`.
    fn place(&mut self, key: Option<(Dimension, Vec<&'scope str>)>) -> usize {
        let Places { sectors, numbers, by_sectors, all } = &mut self.places;
        let (codes, homes) = (self.scope.codes, self.homes);
        *numbers.entry(key).or_insert_with_key(|key| {
            let place = match key {
                None => homes.place(0..homes.all.len()),
                Some((dimension, labels)) => {
                    let of = || homes::sectors_by_label(codes, *dimension);
                    let known = sectors.entry(*dimension).or_insert_with(of);
                    homes.place(labels.iter().filter_map(|it| known.get(it)).flatten().copied())
                }
            };
            *by_sectors
                .entry([place.sectors.clone(), place.sectors_without_weight.clone()])
                .or_insert_with(|| {
                    all.push(place);
                    all.len() - 1
                })
        })
    }

    /// The number of the smallest place that a cell names in a role.
    fn named(&mut self, cell: &Cell<'scope>, role: Role) -> Option<usize> {
        let own: Vec<usize> = cell.places(role).map(|it| self.place(Some(it))).collect();
        own.into_iter().min_by_key(|number| {
            let place = &self.places.all[*number];
            [place.sectors.len(), place.sectors_without_weight.len()]
        })
    }

    /// The adults of the homes, genders and ages that a row's people can have; none if they may live outside the census.
    fn adults_at_home(&mut self, row: &'scope Row, is_framed: bool) -> Option<f64> {
        self.sheet.allowance?;
        if row.labels.iter().any(|label| publication::pools::is_pool(label)) {
            return None;
        }
        let cell = Cell::of(self.scope, &self.sheet.keys, row);
        // A question may merge several bins under the label of one.
        let is_plain = !self.scope.merges_labels;
        let home = self.named(&cell, Role::Home).or_else(|| is_framed.then(|| self.place(None)));
        let home = &self.places.all[home.filter(|_| is_plain)?];
        let (weight, _) = home.weight(cell.groups())?;
        Some(weight * home.customers(cell.groups()))
    }

    /// The weight of a row by the homes, genders and ages that it names, or by the homes around its places.
    fn weight(&mut self, row: &'scope Row) -> Option<Weight> {
        let cell = Cell::of(self.scope, &self.sheet.keys, row);
        let [mut home, at, mut from, mut to] =
            [Role::Home, Role::At, Role::From, Role::To].map(|it| self.named(&cell, it));
        if self.scope.view == View::Migration {
            (home, from, to) = (home.or(to).or(from), None, None);
        }
        // Tourists and evacuees do not live around the place where they are.
        let at = at.filter(|_| {
            !self.scope.view.has_domestic_journeys() && !self.scope.view.is_of_nights_away()
        });
        let base = home.or(at).or(from).or(to).unwrap_or_else(|| self.place(None));
        let (group, noise) = self.places.all[base].weight(cell.groups())?;
        let own = self.places.all[base].mass;
        // People of a served home are all represented, wherever they go. A cell without a place is about the served ones.
        let places = if home.is_some() { [home, None, None] } else { [at, from, to] };
        let places = places.into_iter().flatten().map(|place| &self.places.all[place]);
        let unserved = places.map(|place| place.unserved(cell.groups())).fold(0.0, f64::max);
        if self.scope.properties.is_base_of_weights
            && let Some(people) = row.people.map(Ratio::from)
        {
            // Where the cell and its sectors differ only by noise and fitting, they are the same customers, and stand for the same adults.
            let customers = self.places.all[base].customers(cell.groups());
            if (people.value - customers).abs()
                <= people.hi - people.lo + (2.0 * noise + FIT_ERROR) * customers
            {
                return Some(Weight {
                    value: group * customers / people.value,
                    noise,
                    spread: own.spread(),
                    guess_error: self.places.all[base].uncounted_error,
                    customers,
                    unserved,
                });
            }
        }
        // Both places of a pair are ends of a way.
        let (at, from) = if to.is_some() { (None, from.or(at)) } else { (at, from) };
        let mass = match (home, at, from, to) {
            (_, Some(at), ..) => self.present(&cell, row, home, at),
            (None, None, Some(from), Some(to)) => {
                let [there, back] = self.travellers(from, to);
                there * cell.leaving() + back * (1.0 - cell.leaving())
            }
            (None, None, Some(end), None) | (None, None, None, Some(end)) => {
                let residents = if from.is_some() { cell.leaving() } else { 1.0 - cell.leaving() };
                own * residents + self.going(Start::Anywhere, end) * (1.0 - residents)
            }
            _ => own,
        };
        let mass = if mass.customers > 0.0 { mass } else { own };
        let weight = Weight {
            value: mass.weight() * group / own.weight(),
            noise,
            spread: mass.spread(),
            guess_error: self.places.all[base].guess_error,
            customers: self.places.all[base].customers(cell.groups()),
            unserved,
        };
        if self.sheet.allowance.is_some_and(publication::Allowance::needs_consent) {
            return Some(self.weigher.consent.raise(weight, cell.only(Dimension::AgeBand)));
        }
        Some(weight)
    }

    /// The coefficient of variation of the weights of age bands. A site may have only the young, so a cell whose ages are
    /// not published can be off by as much.
    fn spread_over_ages(&mut self) -> f64 {
        let (everywhere, codes) = (self.place(None), self.scope.codes);
        let (place, mut all) = (&self.places.all[everywhere], Mass::default());
        let needs_consent = self.sheet.allowance.is_some_and(publication::Allowance::needs_consent);
        for band in Dimension::AgeBand.words() {
            let groups = homes::groups(codes, [(Dimension::AgeBand, &[band][..])].into_iter());
            let Some((value, noise)) = place.weight(groups) else { continue };
            let weight = Weight {
                value,
                noise,
                spread: 0.0,
                guess_error: 0.0,
                customers: place.customers(groups),
                unserved: 0.0,
            };
            let Weight { value, customers, .. } =
                if needs_consent { self.weigher.consent.raise(weight, Some(band)) } else { weight };
            all += Mass::of(customers, customers * value);
        }
        all.spread()
    }

    /// Notes the published flows of the morning, when most trips lead away from home.
    fn read_mornings(&mut self) {
        let (scope, sheet) = (self.scope, self.sheet);
        let Some(part) = sheet.keys.iter().position(|it| *it == Dimension::Daypart) else { return };
        let is_morning = |label: &str| scope.view == View::Trip && dayparts::holds(label, 8);
        for row in sheet.rows.iter().filter(|it| is_morning(&it.labels[part])) {
            let Some(people) = row.people.filter(|_| told(sheet, row).len() == 3) else { continue };
            let cell = Cell::of(scope, &sheet.keys, row);
            if let [Some(from), Some(to)] = [Role::From, Role::To].map(|it| self.named(&cell, it)) {
                self.mornings.insert([from, to], Ratio::from(people).value);
            }
        }
    }

    /// The residents of each of two places who go to the other: as many as travel in the morning, if that is published.
    fn travellers(&mut self, one: usize, other: usize) -> [Mass; 2] {
        let both = [[one, other], [other, one]];
        let [there, back] = both.map(|[from, to]| self.going(Start::In(from), to));
        match both.map(|it| self.mornings.get(&it)) {
            [Some(out), Some(home)] => [there.each() * *out, back.each() * *home],
            _ => [there, back],
        }
    }

    /// The mix of those who are in a place: residents who stay at home, and people who come from their homes.
    fn present(&mut self, cell: &Cell<'_>, row: &Row, home: Option<usize>, at: usize) -> Mass {
        let place = &self.places.all[at];
        let residents = home.map_or(place.mass, |home| {
            let lives = |it: &usize| self.places.all[home].sectors.binary_search(it).is_ok();
            self.homes.place(place.sectors.iter().copied().filter(lives)).mass
        });
        let start = home.map_or(Start::Anywhere, Start::In);
        match cell.are_residents() {
            Some(true) => return residents,
            Some(false) if home.is_none() => return self.going(Start::Outside, at),
            Some(false) => return self.going(start, at),
            None if cell.is_at_work() => return self.going(start, at),
            None => {}
        }
        let away = cell.away();
        let (staying, coming) = (residents * (1.0 - away), self.going(start, at) * away);
        // A place with more people than its residents explain draws more than the model knows.
        let average = self.sheet.measures.iter().position(|it| *it == Measure::AverageDay);
        let average = average.and_then(|it| *row.sums.get(it)?).map(|it| (it, staying));
        let counted = average.or(row.people.map(|it| (it, residents)));
        let most = counted.map_or(1.0, |(people, residents)| {
            residents.customers / (Ratio::from(people).value * self.housed).max(1.0)
        });
        let share = (staying.customers / (staying.customers + coming.customers)).min(most);
        staying.each() * share + coming.each() * (1.0 - share)
    }

    fn going(&mut self, start: Start, to: usize) -> Mass {
        let ways = self.ways.get_or_insert_with(|| Ways::of(self.homes));
        ways.going(&self.places.all, start, to)
    }
}
