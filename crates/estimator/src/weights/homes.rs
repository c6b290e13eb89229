//! Customers and adults by sector, gender and age band, from a release of residents and a census.
//!
//! A sector's customers are its published cell, or its part of what the smallest published place around it leaves
//! over. They are raked to the published cells by gender and age band. Each group of a census zone is then spread as the
//! customers of that group are, so a weight varies only as finely as both sources do.
//!
//! A census omits zones where nobody lives, so an omitted sector has no customers unless a published cell shows some.
//! In an authority that the census covers, their adults are among those of its other zones.
//!
//! The customers of an authority that the census omits altogether are *uncounted*. They have no weight of their own, and
//! take that of the other customers in any larger place. A district with 9,000 adults for 3,000 customers on one side of
//! the border, and 1,000 uncounted customers on the other, has 12,000 adults.
//!
//! Adults for whom no customer stands, as in a town that the operator does not serve, are kept apart as *unserved*.

use std::collections::BTreeMap;
use std::ops::{Add, AddAssign, Mul};

use publication::dimension::{Codes, Dimension, UNKNOWN};
use publication::{OTHER, Ratio, Row, Sheet};
use reference::{AgeBand, Gender, Level, Pyramid};
use support::float;

use super::inputs::Census;
use super::{W_MAX, told};

/// The age bands of women, then those of men.
pub(super) const GROUPS: usize = 2 * AgeBand::ALL.len();

/// A number for each group.
type ByGroup = [f64; GROUPS];

/// Which groups are meant.
pub(super) type Groups = [bool; GROUPS];

/// Rounds of raking: a further one moves no weight by a thousandth.
const ROUNDS: usize = 6;

/// Nothing says how large the sectors of an omitted authority are, so their fit starts far from its end.
const ROUNDS_WITHOUT_CENSUS: usize = 60;

/// The share of a group that the census does not have, so that raking can find customers in it.
const TRACE: f64 = 1e-6;

/// An operator's share of a district may lie so far from that of the larger place: 15 to 60 % are usual within one area.
const MARKET_ERROR: f64 = 0.6;

/// Some customers, and the adults that they represent.
#[derive(Clone, Copy, Default)]
pub(super) struct Mass {
    pub customers: f64,
    pub adults: f64,
    /// The sum of the squared weights of the customers.
    squares: f64,
}

/// A sector. Squares are those of the half-widths of 95 % intervals.
#[derive(Clone, Default)]
pub(super) struct Home {
    customers: ByGroup,
    adults: ByGroup,
    squares: ByGroup,
    square: f64,
    /// Its middle, metres from that of the earth.
    pub middle: [f64; 3],
    guess: Option<Guess>,
}

/// Says of a sector that its customers are only its part of what a larger place leaves over.
#[derive(Clone, Copy)]
struct Guess {
    /// The position of that place among the published ones.
    place: usize,
    share: f64,
    district: u16,
}

/// The sectors by number; `None` where the census or the residents say nothing.
#[derive(Clone)]
pub(super) struct Homes {
    pub all: Vec<Option<Home>>,
    /// The residents of each sector, whether or not the census has it.
    residents: Vec<f64>,
    /// The unserved adults of each sector that has any.
    unserved: BTreeMap<usize, ByGroup>,
    /// The sectors with uncounted customers.
    uncounted: BTreeMap<usize, Home>,
}

/// Some sectors together.
pub(super) struct Place {
    /// Those that have a weight, ascending.
    pub sectors: Vec<usize>,
    pub mass: Mass,
    /// The share by which its weight may be off because its districts have no figure of their own.
    pub guess_error: f64,
    /// The part of that error which comes from uncounted customers.
    pub uncounted_error: f64,
    /// Those that have unserved adults or uncounted customers, ascending.
    pub sectors_without_weight: Vec<usize>,
    unserved: ByGroup,
    sum: Home,
}

/// A table of residents: the position of its place in a row with the sectors of each label, and its rows.
struct Table<'sheet> {
    by: Vec<(usize, Dimension)>,
    place: Option<usize>,
    sectors: BTreeMap<&'sheet str, Vec<usize>>,
    rows: &'sheet [Row],
    /// How many cells a place has, hidden ones included.
    cells_a_place: usize,
}

impl Homes {
    pub fn of(codes: &Codes, residents: &Sheet, census: &Census) -> Self {
        let tables = tables(codes, residents);
        let expected = expected(codes, census);
        let mut sizes: Vec<Option<f64>> =
            expected.iter().map(|adults| Some(adults.as_ref()?.iter().sum())).collect();
        let has_uncounted =
            census.adds_uncounted && size_omitted_authorities(codes, &tables, &mut sizes);
        let rounds = if has_uncounted { ROUNDS_WITHOUT_CENSUS } else { ROUNDS };
        let mut guesses = vec![None; expected.len()];
        let totals = totals(codes, &tables, &sizes, rounds, &mut guesses);
        let home = |(at, total): (usize, &Option<(f64, f64)>)| {
            let (total, square) = (*total)?;
            let mut customers = expected[at].unwrap_or([1.0; GROUPS]);
            scale(&mut customers, total);
            let squares = customers.map(|it| square * it / total);
            let middle = codes.middle_of(at)?.metres();
            Some(Home {
                customers,
                adults: [0.0; GROUPS],
                squares,
                square,
                middle,
                guess: guesses[at],
            })
        };
        let mut homes = Self {
            all: totals.iter().enumerate().map(home).collect(),
            residents: totals.iter().map(|total| total.map_or(0.0, |(people, _)| people)).collect(),
            unserved: BTreeMap::new(),
            uncounted: BTreeMap::new(),
        };
        for _ in 0..ROUNDS {
            tables.iter().rev().for_each(|it| homes.rake(codes, it));
            for (home, total) in homes.all.iter_mut().zip(&totals) {
                if let Some((home, total)) = home.as_mut().zip(*total) {
                    scale(&mut home.customers, total.0);
                }
            }
        }
        homes.spread(census);
        let mut is_covered = vec![false; expected.len()];
        for sectors in sectors_by_label(codes, Dimension::Lad).into_values() {
            if sectors.iter().any(|it| expected[*it].is_some()) {
                for sector in sectors {
                    is_covered[sector] = true;
                }
            }
        }
        for sector in (0..expected.len()).filter(|sector| expected[*sector].is_none()) {
            let Some(home) = homes.all[sector].take() else { continue };
            let home = Home { adults: [0.0; GROUPS], ..home };
            if is_covered[sector] {
                homes.all[sector] = Some(home);
            } else if census.adds_uncounted {
                homes.uncounted.insert(sector, home);
            }
        }
        homes
    }

    /// Makes the customers agree with the published cells of a table by gender or age band.
    fn rake(&mut self, codes: &Codes, table: &Table<'_>) {
        let by = || table.by.iter().filter(|it| !it.1.is_home());
        for row in table.rows.iter().filter(|_| by().next().is_some()) {
            let Some(people) = row.people.map(Ratio::from) else { continue };
            if by().any(|it| it.1 == Dimension::Gender && row.labels[it.0] == *Gender::X.code()) {
                continue;
            }
            let own = groups(codes, by().map(|it| (it.1, [row.labels[it.0].as_str()])));
            let sectors = table.sectors_of(row);
            let whole = self.customers(sectors.iter().copied(), own);
            let square = ((people.hi - people.lo) / 2.0).powi(2);
            for &sector in sectors.iter().filter(|_| whole > 0.0) {
                let Some(home) = &mut self.all[sector] else { continue };
                for at in (0..GROUPS).filter(|it| own[*it]) {
                    let share = home.customers[at] / whole;
                    (home.customers[at], home.squares[at]) = (people.value * share, square * share);
                }
            }
        }
    }

    /// Gives the adults of each group of each zone to its customers.
    fn spread(&mut self, census: &Census) {
        let everybody = self.place(0..self.all.len()).sum.customers.map(|group| group.max(TRACE));
        for zone in &census.zones {
            let is_known = |at: usize| self.all.get(at).is_some_and(Option::is_some);
            let (known, unknown): (Vec<_>, Vec<_>) =
                zone.sectors.iter().copied().partition(|(sector, _)| is_known(*sector));
            let covered: f64 = known.iter().map(|it| it.1).sum();
            for &(gender, band, people) in &zone.groups {
                let own = of_census(gender, band);
                let weight = people * covered / self.customers(known.iter().map(|it| it.0), own);
                for (sector, _) in &known {
                    let Some(home) = &mut self.all[*sector] else { continue };
                    for at in (0..GROUPS).filter(|it| own[*it]) {
                        home.adults[at] += weight * home.customers[at];
                    }
                }
                // Where the census does not tell groups apart, they are mixed as among all customers.
                for (sector, share) in &unknown {
                    let unserved = self.unserved.entry(*sector).or_insert([0.0; GROUPS]);
                    for at in (0..GROUPS).filter(|group| own[*group]) {
                        unserved[at] += people * share * everybody[at] / sum(&everybody, own);
                    }
                }
            }
        }
        let most = f64::from(W_MAX);
        for (sector, home) in self.all.iter_mut().enumerate() {
            let Some(home) = home else { continue };
            for (at, (adults, customers)) in home.adults.iter_mut().zip(home.customers).enumerate()
            {
                if *adults > customers * most {
                    self.unserved.entry(sector).or_insert([0.0; GROUPS])[at] +=
                        *adults - customers * most;
                }
                *adults = adults.max(customers / most).min(customers * most);
            }
        }
    }

    fn customers(&self, sectors: impl Iterator<Item = usize>, groups: Groups) -> f64 {
        sectors.filter_map(|it| self.all[it].as_ref()).map(|it| sum(&it.customers, groups)).sum()
    }

    /// These sectors together.
    pub fn place(&self, sectors: impl Iterator<Item = usize>) -> Place {
        let is_known = |at: &usize| self.all.get(*at).is_some_and(Option::is_some);
        let mut sectors: Vec<usize> = sectors.collect();
        sectors.sort_unstable();
        sectors.dedup();
        let (mut sectors_without_weight, mut unserved) = (Vec::new(), [0.0; GROUPS]);
        let mut uncounted = Home::default();
        for sector in &sectors {
            if let Some(adults) = self.unserved.get(sector) {
                sectors_without_weight.push(*sector);
                unserved = std::array::from_fn(|at| unserved[at] + adults[at]);
            } else if let Some(home) = self.uncounted.get(sector) {
                sectors_without_weight.push(*sector);
                uncounted.add(home);
            }
        }
        sectors.retain(is_known);
        let (mut sum, mut mass) = (Home::default(), Mass::default());
        for home in sectors.iter().filter_map(|it| self.all[*it].as_ref()) {
            sum.add(home);
            mass += home.mass();
        }
        for group in (0..GROUPS).filter(|group| sum.customers[*group] > 0.0) {
            uncounted.adults[group] =
                uncounted.customers[group] * sum.adults[group] / sum.customers[group];
        }
        sum.add(&uncounted);
        let uncounted_customers: f64 = uncounted.customers.iter().sum();
        let uncounted_error =
            MARKET_ERROR * uncounted_customers / (mass.customers + uncounted_customers).max(1.0);
        Place {
            guess_error: uncounted_error
                .hypot(self.guess_error(&sectors) / mass.customers.max(1.0)),
            uncounted_error,
            sectors,
            mass,
            sectors_without_weight,
            unserved,
            sum,
        }
    }

    /// By how many customers the guesses of some sectors may be off together.
    ///
    /// Each district errs by itself, but all that share a place add up to it: half of them keep 1 − ½ of their variance.
    fn guess_error(&self, sectors: &[usize]) -> f64 {
        let (mut shares, mut customers) =
            (BTreeMap::<usize, f64>::new(), BTreeMap::<(usize, u16), f64>::new());
        for home in sectors.iter().filter_map(|sector| self.all[*sector].as_ref()) {
            if let Some(Guess { place, share, district }) = home.guess {
                *shares.entry(place).or_default() += share;
                *customers.entry((place, district)).or_default() += home.mass().customers;
            }
        }
        let variances = customers
            .iter()
            .map(|((place, _), customers)| customers.powi(2) * (1.0 - shares[place]).max(0.0));
        MARKET_ERROR * variances.sum::<f64>().sqrt()
    }

    /// The residents of some sectors.
    pub fn residents(&self, sectors: &[usize]) -> f64 {
        sectors.iter().filter_map(|sector| self.residents.get(*sector)).sum()
    }

    /// Lets so many times the customers of some sectors stand for their adults, give or take `noise` of them in all.
    pub fn scale(&mut self, sectors: &[usize], factor: f64, noise: f64) {
        let all = self.residents(sectors);
        for &sector in sectors {
            if let Some(home) = self.all[sector].as_mut().or(self.uncounted.get_mut(&sector)) {
                home.customers = home.customers.map(|customers| factor * customers);
                home.square += noise.powi(2) * self.residents[sector] / all;
            }
        }
    }
}

impl Home {
    /// Takes in the people of another sector.
    fn add(&mut self, other: &Self) {
        for group in 0..GROUPS {
            self.customers[group] += other.customers[group];
            self.adults[group] += other.adults[group];
            self.squares[group] += other.squares[group];
        }
        self.square += other.square;
    }

    pub fn mass(&self) -> Mass {
        Mass::of(self.customers.iter().sum(), self.adults.iter().sum())
    }
}

impl Place {
    /// The customers of some groups.
    pub fn customers(&self, groups: Groups) -> f64 {
        sum(&self.sum.customers, groups)
    }

    /// Its unserved adults of some groups, for each one for whom a customer stands.
    pub fn unserved(&self, groups: Groups) -> f64 {
        sum(&self.unserved, groups) / sum(&self.sum.adults, groups).max(1.0)
    }

    /// The weight of some groups of its residents, and half of its 95 % interval as a share of it.
    pub fn weight(&self, groups: Groups) -> Option<(f64, f64)> {
        let Home { customers, adults, squares, square, .. } = &self.sum;
        let customers =
            Some(sum(customers, groups)).filter(|it| *it > 0.0 && self.mass.adults > 0.0)?;
        let square = if groups == [true; GROUPS] { *square } else { sum(squares, groups) };
        Some((sum(adults, groups) / customers, square.sqrt() / customers))
    }
}

impl Table<'_> {
    /// The sectors and the people of each place whose cells are all published.
    fn whole_places(&self) -> Vec<(&[usize], Ratio)> {
        let mut cells = BTreeMap::<&str, Vec<Ratio>>::new();
        for row in self.rows {
            let label = self.place.map_or("", |it| &row.labels[it]);
            if let Some(people) = row.people {
                cells.entry(label).or_default().push(people.into());
            }
        }
        cells.retain(|_, own| own.len() >= self.cells_a_place);
        cells
            .into_iter()
            .filter_map(|(label, own)| Some((self.sectors.get(label)?.as_slice(), Ratio::sum(own))))
            .collect()
    }

    fn sectors_of(&self, row: &Row) -> &[usize] {
        let label = self.place.map_or("", |it| row.labels[it].as_str());
        self.sectors.get(label).map_or(&[], Vec::as_slice)
    }
}

/// The sectors of each label of a dimension of places.
#[must_use]
pub fn sectors_by_label(codes: &Codes, dimension: Dimension) -> BTreeMap<&str, Vec<usize>> {
    if dimension.is_zone() {
        return codes
            .zones(dimension)
            .map(|it| (it.1.name.as_str(), it.1.members().collect()))
            .collect();
    }
    let (list, mut all) = (codes.list(dimension), BTreeMap::<&str, Vec<usize>>::new());
    let is_by_district = !dimension.is_home() && dimension.level() == Some(Level::District);
    for (sector, district) in (0..).map_while(|it| Some((it, codes.district_of(it)?))) {
        let value = if is_by_district { usize::from(district) } else { sector };
        let position = list.positions().get(value).and_then(|it| usize::try_from(*it).ok());
        if let Some(label) =
            position.and_then(|it| list.labels().get(it)).filter(|it| *it != UNKNOWN)
        {
            all.entry(label).or_default().push(sector);
        }
    }
    all
}

/// The tables of a release of residents, the finest places first, and of those the one with the fewest dimensions.
fn tables<'sheet>(codes: &'sheet Codes, sheet: &'sheet Sheet) -> Vec<Table<'sheet>> {
    let table = |rows: &'sheet [Row]| {
        let by = told(sheet, &rows[0]);
        let place = by.iter().find(|it| it.1.is_home()).copied();
        let sectors = sectors_by_label(codes, place.map_or(Dimension::Sector, |it| it.1));
        let sectors = match place {
            Some(_) => sectors,
            None => BTreeMap::from([("", sectors.into_values().flatten().collect())]),
        };
        let attributes = by.iter().map(|(_, dimension)| *dimension).filter(|it| !it.is_home());
        let values =
            |of: Dimension| codes.list(of).labels().iter().filter(|it| *it != UNKNOWN).count();
        let cells_a_place = attributes.map(values).product();
        Table { by, place: place.map(|it| it.0), sectors, rows, cells_a_place }
    };
    let levels = sheet.rows.chunk_by(|one, other| one.level == other.level);
    let whole = levels.filter(|it| !it[0].labels.iter().any(|it| *it == OTHER));
    let mut tables: Vec<Table<'_>> = whole.map(table).collect();
    // Which level is finer depends on the geography: authorities of hexagons lie within its areas.
    tables.sort_by_key(|table| (std::cmp::Reverse(table.sectors.len()), table.by.len()));
    tables
}

/// The adults of each sector if those of a zone lived as its postcodes lie; `None` outside the census.
fn expected(codes: &Codes, census: &Census) -> Vec<Option<ByGroup>> {
    let pyramid = Pyramid::built_in();
    let bands = AgeBand::ALL.len();
    let usual: ByGroup = std::array::from_fn(|it| {
        pyramid.adult_share(Gender::ALL[it / bands], AgeBand::ALL[it % bands])
    });
    let mut all = vec![None; (0..).map_while(|it| codes.district_of(it)).count()];
    for zone in &census.zones {
        let mut adults = [TRACE; GROUPS];
        for &(gender, band, people) in &zone.groups {
            let own = of_census(gender, band);
            for at in (0..GROUPS).filter(|it| own[*it]) {
                adults[at] += people * usual[at] / sum(&usual, own);
            }
        }
        for (sector, share) in zone.sectors.iter().copied() {
            if let Some(own) = all.get_mut(sector) {
                *own = Some(adults.map(|it| it * share.max(TRACE)));
            }
        }
    }
    all
}

/// Gives the average size to the sectors of each authority that has published residents and no census, so that they get
/// their part of a district across its border. Returns whether there is such an authority.
fn size_omitted_authorities(
    codes: &Codes,
    tables: &[Table<'_>],
    sizes: &mut [Option<f64>],
) -> bool {
    let average =
        sizes.iter().flatten().sum::<f64>() / float(sizes.iter().flatten().count().max(1));
    let has_residents = |code: &str| {
        tables.iter().any(|table| {
            let column = table.by.iter().find(|(_, key)| *key == Dimension::Lad);
            column.is_some_and(|(column, _)| {
                table.rows.iter().any(|row| row.people.is_some() && row.labels[*column] == *code)
            })
        })
    };
    let mut omitted = sectors_by_label(codes, Dimension::Lad);
    omitted.retain(|code, sectors| {
        sectors.iter().all(|sector| sizes[*sector].is_none()) && has_residents(code)
    });
    for sector in omitted.values().flatten() {
        sizes[*sector] = Some(average.max(1.0));
    }
    !omitted.is_empty()
}

/// The customers of each sector with the square of half their interval; `None` where no place around it is published.
/// `sizes` are the adults of the inhabited sectors. `guesses` is told of those that share a place with other districts.
fn totals(
    codes: &Codes,
    tables: &[Table<'_>],
    sizes: &[Option<f64>],
    rounds: usize,
    guesses: &mut [Option<Guess>],
) -> Vec<Option<(f64, f64)>> {
    let places: Vec<(&[usize], Ratio)> = tables.iter().flat_map(Table::whole_places).collect();
    let size = |at: &usize| sizes[*at].unwrap_or(1.0);
    let mut totals: Vec<Option<(f64, f64)>> = vec![None; sizes.len()];
    let mut is_settled = vec![false; sizes.len()];
    for (place, (sectors, people)) in places.iter().enumerate() {
        let half = (people.hi - people.lo) / 2.0;
        let (mut rest, mut square) = (people.value, half * half);
        for (customers, own_square) in sectors.iter().filter_map(|it| totals[*it]) {
            rest -= customers;
            square += own_square;
        }
        let open =
            sectors.iter().copied().filter(|it| !std::mem::replace(&mut is_settled[*it], true));
        let (listed, omitted): (Vec<usize>, Vec<usize>) = open.partition(|it| sizes[*it].is_some());
        let takers = if !listed.is_empty() {
            // A town's operator publishes its region too, and has nobody to stand for the other towns.
            let hidden_adults: f64 = listed.iter().map(size).sum();
            if rest < 2.0 * square.sqrt() && hidden_adults > f64::from(W_MAX) * square.sqrt() {
                continue;
            }
            // Noise may leave nothing over. Within it, hidden sectors have customers as the whole place has.
            let adults: f64 = sectors.iter().filter(|it| sizes[**it].is_some()).map(size).sum();
            let usual = people.value * hidden_adults / adults;
            rest = rest.max(usual.min(square.sqrt()));
            listed
        } else if rest > square.sqrt() {
            omitted
        } else {
            continue;
        };
        let whole: f64 = takers.iter().map(size).sum();
        let is_of_districts =
            takers.windows(2).any(|pair| codes.district_of(pair[0]) != codes.district_of(pair[1]));
        for at in takers {
            let share = size(&at) / whole;
            guesses[at] = codes.district_of(at).filter(|_| is_of_districts).map(|district| Guess {
                place,
                share,
                district,
            });
            totals[at] = Some((rest.max(1.0) * share, half * half * share));
        }
    }
    // Levels may cut across each other, and the first to reach a sector knew nothing of the others.
    for (sectors, people) in (0..rounds).flat_map(|_| places.iter().rev()) {
        let found: f64 =
            sectors.iter().filter_map(|it| totals[*it]).map(|(customers, _)| customers).sum();
        for at in *sectors {
            if let Some((customers, _)) = &mut totals[*at] {
                *customers *= people.value.max(1.0) / found;
            }
        }
    }
    totals
}

/// The groups of a row of the census; people of another gender are among both women and men.
fn of_census(gender: Option<Gender>, band: Option<AgeBand>) -> Groups {
    let bands = AgeBand::ALL.len();
    std::array::from_fn(|at| {
        gender.is_none_or(|it| it == Gender::X || it == Gender::ALL[at / bands])
            && band.is_none_or(|it| it == AgeBand::ALL[at % bands])
    })
}

fn sum(all: &ByGroup, groups: Groups) -> f64 {
    all.iter().zip(groups).filter(|it| it.1).map(|it| it.0).sum()
}

fn scale(all: &mut ByGroup, total: f64) {
    let factor = total / all.iter().sum::<f64>();
    *all = all.map(|it| it * factor);
}

impl Mass {
    /// Customers who all have one weight.
    pub fn of(customers: f64, adults: f64) -> Self {
        Self { customers, adults, squares: adults * adults / customers }
    }

    /// Adults for each customer.
    pub fn weight(self) -> f64 {
        self.adults / self.customers
    }

    /// The coefficient of variation of the customers' weights.
    pub fn spread(self) -> f64 {
        (self.squares * self.customers / self.adults.powi(2) - 1.0).max(0.0).sqrt()
    }

    /// The same mix as one customer, or as nobody.
    pub fn each(self) -> Self {
        if self.customers > 0.0 { self * self.customers.recip() } else { self }
    }
}

impl Add for Mass {
    type Output = Self;

    fn add(mut self, other: Self) -> Self {
        self += other;
        self
    }
}

impl AddAssign for Mass {
    fn add_assign(&mut self, other: Self) {
        self.customers += other.customers;
        self.adults += other.adults;
        self.squares += other.squares;
    }
}

impl Mul<f64> for Mass {
    type Output = Self;

    fn mul(self, share: f64) -> Self {
        let Self { customers, adults, squares } = self;
        Self { customers: customers * share, adults: adults * share, squares: squares * share }
    }
}

/// Whether a value of the vault has one of some labels.
pub(super) fn has(codes: &Codes, (dimension, labels): (Dimension, &[&str]), value: usize) -> bool {
    let list = codes.list(dimension);
    let position = list.positions().get(value).and_then(|it| usize::try_from(*it).ok());
    position.and_then(|it| list.labels().get(it)).is_some_and(|it| labels.contains(&it.as_str()))
}

/// The groups of people with these labels; people of another gender are like women and men together.
pub(super) fn groups<'text>(
    codes: &Codes,
    all: impl Iterator<Item = (Dimension, impl AsRef<[&'text str]>)>,
) -> Groups {
    let (mut groups, bands) = ([true; GROUPS], AgeBand::ALL.len());
    for (dimension, labels) in all {
        let has = |value: usize| has(codes, (dimension, labels.as_ref()), value);
        for (at, group) in groups.iter_mut().enumerate() {
            *group &= match dimension {
                Dimension::AgeBand => has(at % bands),
                Dimension::GenderPlus => has(at / bands),
                Dimension::Gender => has(at / bands) || has(Gender::X.index().into()),
                _ => true,
            };
        }
    }
    groups
}
