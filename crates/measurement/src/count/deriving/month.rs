//! One person's month: from the stored sightings of each day to the rows of every view of place.
//!
//! (1) The sightings are put on one line of steps (`timeline`). (2) The usual home is found, and gets a sector (`anchors`).
//! (3) The crate `stays` infers places, stays and trips. (4) Each place gets a sector (`ground`), and each stay is cut into
//! days (`timeline`). (5) The rows of the view follow (`rows`, `trips`, `present`, `nights_away`, `zones`). Journeys need only the first two steps.
//! Guarantee: the rows depend on this person's sightings and attributes, on the public network and the list of loaded days,
//! and on what was learned and released before, and on nothing else. Proof: ../bounding/tally.md. Source: products §10.

mod anchors;
mod ground;
mod journeys;
mod migration;
mod nights_away;
mod present;
mod rows;
#[cfg(test)]
mod tests;
mod timeline;
mod trips;
mod zone_members;
mod zones;

use std::sync::Arc;

use planning::plan::{PrivatePlan, snapshot_hours_in};
use publication::customers::Standing;
use publication::dimension::Dimension;
use publication::{Measure, View};
use reference::Point;
use serde::{Deserialize, Serialize};
use stays::learning::{self, Round, Vector};
use stays::{Learned, Model, Phone};
use vault::homes::EarlierHome;
use vault::sighting::Sighting;

use crate::count::rows::derived_row::DerivedRow;
use crate::count::rows::night_home_row;
use crate::count::rows::person::Person;
use crate::count::rows::stage::Stage;
use anchors::{Anchors, Residence, Work};
pub use ground::Ground;
use ground::{Day, Spot};
use journeys::{Itinerary, Origin};
use present::{EVERY_HOUR, HourGrid};
use rows::{Habit, Life};
use timeline::Piece;
use trips::TripLength;
use zone_members::Zones;

/// Which rows a plan needs of its view.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum RowForm {
    Usual,
    /// The length of a trip is its kilometres, and not its minutes.
    Kilometres,
    /// The full hours of non-residents' stays.
    Footfall,
    /// Present people without dates, whose silent hours follow their other days. A row's amount is its days.
    AverageDay,
    /// Present people by date, with a bit for each hour that any table reads.
    AtHours(u32),
    /// Each night of a journey has a row too.
    WithNights,
    /// No rows of a view, but the person's home, if it is not simply the address.
    NightHome,
}

/// How the rows of a view follow from a month.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Derivation {
    view: View,
    form: RowForm,
    zones: Zones,
    /// What the model infers stays with; the prior where the rows need no stays.
    learned: Arc<Learned>,
}

impl Derivation {
    /// That of a plan at a stage, with the own zones that it names.
    #[must_use]
    pub fn of(plan: &PrivatePlan, stage: &Stage) -> Self {
        let zones = Zones::of(plan);
        let view = match plan.view {
            View::StaySite if zones.are_named() => View::ZonePresence,
            View::StaySite => View::Stay,
            view => view,
        };
        let form = if plan.properties().counts_non_residents() {
            RowForm::Footfall
        } else if view == View::Present && !plan.names(Dimension::Day) {
            RowForm::AverageDay
        } else if view == View::Present {
            let dayparts = plan.codes.dayparts();
            let hours =
                plan.families.iter().flat_map(|it| snapshot_hours_in(&it.finest(), &dayparts));
            RowForm::AtHours(hours.fold(0, |all, hour| all | 1 << hour))
        } else if view.is_of_journeys() && plan.names(Dimension::Day) {
            RowForm::WithNights
        } else if plan.sums(Measure::Kilometres) {
            RowForm::Kilometres
        } else {
            RowForm::Usual
        };
        let stage = if Stage::matters_to_view(view) { stage } else { &Stage::default() };
        Self { view, form, zones, learned: Arc::clone(&stage.learned) }
    }

    /// Those that most questions use.
    pub fn of_stays_and_trips(stage: &Stage) -> [Self; 2] {
        [View::Stay, View::Trip].map(|view| Self {
            view,
            form: RowForm::Usual,
            zones: Zones::default(),
            learned: Arc::clone(&stage.learned),
        })
    }

    /// That of the homes which [`Lived::housed`] finds.
    pub fn of_night_homes() -> Self {
        let learned = Stage::default().learned;
        Self { view: View::Stay, form: RowForm::NightHome, zones: Zones::default(), learned }
    }

    /// Whether its rows say something of the whole month. They are filed under the first loaded day.
    pub const fn is_of_whole_month(&self) -> bool {
        matches!(self.form, RowForm::NightHome)
    }

    /// Whether its rows are worth keeping: they are few, each has a day, and they are the same for everybody who asks.
    #[must_use]
    pub fn is_kept(&self) -> bool {
        matches!(self.view, View::Stay | View::Trip)
            && self.form != RowForm::Footfall
            && self.zones == Zones::default()
    }

    /// The learned values that it infers stays with; none if it needs no stays.
    pub fn infers_with(&self) -> Option<&Learned> {
        let needs_stays = Stage::matters_to_view(self.view) && !self.view.is_of_journeys();
        (needs_stays && !self.is_of_whole_month()).then_some(&self.learned)
    }

    /// Ready to derive rows from the months that `month` infers.
    #[must_use]
    pub fn on(&self, month: &mut Month) -> Deriver {
        Deriver {
            view: self.view,
            form: self.form,
            zones: self.zones.clone(),
            ground: Arc::clone(&month.ground),
            model: month.model_with(&self.learned),
        }
    }
}

/// A derivation with its ground.
pub struct Deriver {
    pub view: View,
    form: RowForm,
    zones: Zones,
    ground: Arc<Ground>,
    model: ModelNumber,
}

/// The position of a model among those of a [`Month`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct ModelNumber(usize);

/// Infers the month of one person after another; its lists are only room, and are emptied for each.
pub struct Month {
    ground: Arc<Ground>,
    /// One for each set of learned values that the plans of a pass are counted with.
    models: Vec<(Arc<Learned>, Model)>,
    sightings: Vec<stays::Sighting>,
    /// The sector of each place.
    sectors: Vec<Spot>,
    pieces: Vec<Piece>,
    /// Empty until they are needed.
    habits: Vec<Habit>,
    /// Masts or districts, each with a number of steps.
    tally: Vec<(u32, u32)>,
    /// The middle of each district.
    middles: Vec<Point>,
}

impl Month {
    #[must_use]
    pub fn new(ground: Arc<Ground>) -> Self {
        let middles = ground.geography.districts.iter().map(|it| Point::new(it.lat, it.lon));
        Self {
            models: Vec::new(),
            sightings: Vec::new(),
            sectors: Vec::new(),
            pieces: Vec::new(),
            habits: Vec::new(),
            tally: Vec::new(),
            middles: middles.collect(),
            ground,
        }
    }

    /// The number of its model with these values, which is added if it is new.
    pub fn model_with(&mut self, learned: &Arc<Learned>) -> ModelNumber {
        let known = self.models.iter().position(|(known, _)| known == learned);
        ModelNumber(known.unwrap_or_else(|| {
            let (radio, calendar) = (self.ground.radio(), self.ground.calendar());
            let model = Model::new(Arc::clone(radio), Arc::clone(calendar), learned);
            self.models.push((Arc::clone(learned), model));
            self.models.len() - 1
        }))
    }

    /// The month of a person with these stored rows of each loaded day.
    pub const fn of<'own>(&'own mut self, person: Person, days: Days<'own>) -> Lived<'own> {
        Lived {
            month: self,
            person,
            days,
            placement: &[],
            residence: None,
            inferred: None,
            placed_by: None,
        }
    }
}

/// A person's stored rows of each loaded day.
pub type Days<'day> = &'day [&'day [Sighting]];

/// The month of one person, which is inferred when it is first needed.
pub struct Lived<'own> {
    month: &'own mut Month,
    person: Person,
    days: Days<'own>,
    /// The person's packed placement, if an earlier pass has kept it.
    placement: &'own [u64],
    /// The model that holds the placement of the person's whole month.
    placed_by: Option<ModelNumber>,
    /// Once it is known, the month has this person's sightings.
    residence: Option<Residence>,
    /// The model whose stays the month has, and the anchors that follow from them.
    inferred: Option<(ModelNumber, Anchors)>,
}

impl<'own> Lived<'own> {
    /// The same with the placement that an earlier pass has kept; it may be empty.
    pub const fn placed(self, placement: &'own [u64]) -> Self {
        Self { placement, ..self }
    }

    /// Appends the person's packed placement, if their stays were inferred.
    pub fn append_placement(&self, words: &mut Vec<u64>) {
        if let Some(ModelNumber(position)) = self.placed_by {
            self.month.models[position].1.pack_placement(words);
        }
    }

    /// Where the person lives. That needs no stays, which are most of an inference.
    fn residence(&mut self) -> Residence {
        let Month { ground, sightings, .. } = &mut *self.month;
        *self.residence.get_or_insert_with(|| {
            timeline::read(self.days, ground, sightings);
            Residence::of(self.person, sightings, ground)
        })
    }

    fn infer(&mut self, number: ModelNumber) -> Anchors {
        if let Some((_, anchors)) = self.inferred.filter(|(inferred, _)| *inferred == number) {
            return anchors;
        }
        let (residence, token) = (self.residence(), self.person.token);
        let Month { ground, models, sightings, sectors, pieces, habits, .. } = &mut *self.month;
        let phone = Phone { sightings, home: residence.home, token, placement: self.placement };
        let month = models[number.0].1.infer(phone);
        self.placed_by = Some(number);
        let others = month.places.iter().skip(1);
        sectors.clear();
        sectors.push(residence.sector.unwrap_or(Spot::NONE));
        sectors.extend(others.map(|place| ground.sector_of(place.antenna, place.position, token)));
        timeline::cut_into_days(month, sectors, ground, pieces);
        habits.clear();
        let work =
            month.workplace.map(|workplace| Work { workplace, sector: sectors[workplace.place] });
        self.inferred.insert((number, Anchors { residence, work })).1
    }

    /// The person's vectors in a round of learning.
    pub fn vectors(&mut self, round: Round, number: ModelNumber) -> Vec<Vector> {
        let (residence, token) = (self.residence(), self.person.token);
        // The model is about to hold other stays.
        self.inferred = None;
        self.placed_by = (round == Round::Runs).then_some(number);
        let Month { ground, models, sightings, .. } = &mut *self.month;
        let visited_district = |place: &stays::Place| {
            let district = ground.district(ground.sector_of(place.antenna, place.position, token));
            district
                .filter(|district| residence.sector.is_none_or(|home| home.district != *district))
        };
        let phone = Phone { sightings, home: residence.home, token, placement: self.placement };
        learning::vectors(round, &mut models[number.0].1, phone, &visited_district)
    }

    /// The person at the address, or else at the night home.
    pub fn housed(&mut self) -> Person {
        let ground = &self.month.ground;
        let Some(district) =
            ground.district(ground.spot(vault::sectors::position(self.person.sector)))
        else {
            // Where nobody has an address, every table counts people at their night homes.
            let standing =
                if ground.has_night_homes { Standing::AtAddress } else { Standing::AtNightHome };
            let sector = self.residence().sector.map_or(vault::sectors::NONE, |home| home.position);
            return Person { sector, standing, ..self.person };
        };
        // Where no mast is loaded, silence says nothing about a SIM.
        let mut sightings = self.days.iter().copied().flatten();
        let is_dormant =
            sightings.all(|it| ground.antenna_of(it).is_none()) && ground.serves(district);
        Person {
            standing: if is_dormant { Standing::Dormant } else { Standing::AtAddress },
            ..self.person
        }
    }

    /// The night home.
    pub fn home(&mut self) -> migration::Home {
        migration::home(&self.residence(), &self.month.ground)
    }

    /// Appends the packed rows of a view; that of migration needs the packed homes of `earlier` months.
    pub fn append(&mut self, of: &Deriver, earlier: &[u64], rows: &mut Vec<u64>) {
        let ground = &of.ground;
        match of.view {
            _ if of.form == RowForm::NightHome => {
                let day = ground.days.first().map_or(0, |day| day.number);
                rows.extend(night_home_row::of(self.person, self.housed(), day));
            }
            view if view.is_of_journeys() => self.append_journeys(of, rows),
            View::Migration => {
                let earlier = earlier.iter().copied().map(EarlierHome::unpack);
                rows.extend(migration::row(self.home(), earlier, ground));
            }
            _ => self.append_of_stays(of, rows),
        }
    }

    fn append_journeys(&mut self, of: &Deriver, rows: &mut Vec<u64>) {
        let (residence, ground) = (self.residence(), &*of.ground);
        let Month { models, sightings, .. } = &*self.month;
        let origin = match of.view {
            View::Inbound => Origin::Abroad,
            _ => Origin::of(&residence, sightings, ground),
        };
        let itinerary =
            Itinerary { origin, sightings, days: self.days, token: self.person.token, ground };
        itinerary.append(&models[of.model.0].1, of.form == RowForm::WithNights, rows);
    }

    fn append_of_stays(&mut self, of: &Deriver, rows: &mut Vec<u64>) {
        let (anchors, ground, token) = (self.infer(of.model), &of.ground, self.person.token);
        let Month { models, sightings, sectors, pieces, habits, tally, middles, .. } =
            &mut *self.month;
        let (learned, model) = &models[of.model.0];
        let life = Life {
            month: model.month(),
            sectors,
            pieces,
            anchors,
            zones: &of.zones,
            ground,
            token,
        };
        if habits.is_empty() && matches!(of.view, View::Present | View::Stay) {
            life.find_habits(middles, learned.unseen_scale.visits, habits);
        }
        match (of.view, of.form) {
            (View::Present, RowForm::AtHours(hours)) => life.snapshots(habits, hours, rows),
            (View::Present, _) => {
                let first = rows.len();
                life.snapshots(habits, EVERY_HOUR, rows);
                let grid = HourGrid::of(&rows[first..], &timeline::seen_hours(sightings, ground));
                grid.impute_silent_hours(&mut rows[first..], token);
                grid.add_unseen_visitors(rows, first, token);
                present::join_days(rows, first);
            }
            (View::Stay, RowForm::Footfall) => life.footfall(habits, rows),
            (View::Stay, _) => life.stays(habits, middles, |row| rows.push(row.pack())),
            (View::ZonePresence, RowForm::Footfall) => {
                life.in_zones(tally, |time, row| Life::append_footfall(time, row, rows));
            }
            (View::ZonePresence, _) => life.in_zones(tally, |_, row| rows.push(row.pack())),
            (View::LocatedVisit, _) => life.hours_of_stays(rows),
            (View::Pair, _) => life.pairs(tally, rows),
            (View::Trip, RowForm::Kilometres) => life.append_trips(TripLength::Kilometres, rows),
            (View::Trip, _) => life.append_trips(TripLength::Minutes, rows),
            (View::Routine, _) => rows.extend(life.routine().map(DerivedRow::pack)),
            (view, _) if view.is_of_nights_away() => {
                life.nights_away(anchors.registered_home(), sightings, rows);
            }
            // The other views are not made of this month's stays alone.
            _ => {}
        }
    }
}
