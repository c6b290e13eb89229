//! One person within a pass: each step from their sightings to their rows is taken when a view first needs it, and only once.
//! Proof: ../../bounding/tally.md.

use publication::View;
use publication::customers::Standing;
use stays::Phone;
use stays::learning::{self, Round, Vector};
use vault::homes::EarlierHome;

use super::anchors::{Anchors, Residence, Work};
use super::journeys::{Itinerary, Origin};
use super::kept::Kept;
use super::present::{self, EVERY_HOUR, HourGrid};
use super::rows::Life;
use super::trips::TripLength;
use super::{Days, Deriver, ModelNumber, Month, RowForm, Spot, migration, timeline};
use crate::count::rows::derived_row::DerivedRow;
use crate::count::rows::night_home_row;
use crate::count::rows::person::Person;

/// The month of one person, which is inferred when it is first needed.
pub struct Lived<'own> {
    month: &'own mut Month,
    person: Person,
    /// With a kept record, a pass reads them only if it [needs them](super::Derivation::needs_sightings).
    days: Days<'own>,
    kept: Option<Kept<'own>>,
    /// Whether the month has this person's sightings.
    has_sightings: bool,
    residence: Option<Residence>,
    /// The model that holds the person's whole month.
    placed_by: Option<ModelNumber>,
    /// The model whose sectors and pieces the month has, and the anchors that follow from them.
    inferred: Option<(ModelNumber, Anchors)>,
}

impl Month {
    /// The month of a person with these stored rows of each loaded day.
    pub const fn of<'own>(&'own mut self, person: Person, days: Days<'own>) -> Lived<'own> {
        Lived {
            month: self,
            person,
            days,
            kept: None,
            has_sightings: false,
            residence: None,
            inferred: None,
            placed_by: None,
        }
    }
}

impl<'own> Lived<'own> {
    /// The same with the record that [`Self::append_record`] gave in an earlier pass; none if the words are no record.
    pub fn with_record(self, words: &'own [u64]) -> Option<Self> {
        let kept = Kept::unpack(words, self.person, &self.month.ground)?;
        Some(Self { kept: Some(kept), residence: Some(kept.residence), ..self })
    }

    /// Appends the person's record for later passes. `fallback` draws the places, unless another model already has.
    pub fn append_record(&mut self, fallback: ModelNumber, words: &mut Vec<u64>) {
        let number = self.placed_by.unwrap_or_else(|| self.place(fallback));
        if self.inferred.is_none() {
            self.find_sectors(number);
        }
        Kept::pack(&self.residence(), &self.month.sectors, words);
        self.month.models[number.0].1.pack_placement(words);
    }

    fn read_sightings(&mut self) {
        if !std::mem::replace(&mut self.has_sightings, true) {
            timeline::read(self.days, &self.month.ground, &mut self.month.sightings);
        }
    }

    /// Where the person lives. That needs no stays, which are most of an inference.
    fn residence(&mut self) -> Residence {
        self.residence.unwrap_or_else(|| {
            self.read_sightings();
            *self.residence.insert(Residence::of(
                self.person,
                &self.month.sightings,
                &self.month.ground,
            ))
        })
    }

    /// Lets a model infer the person's whole month.
    fn place(&mut self, number: ModelNumber) -> ModelNumber {
        let (home, token) = (self.residence().home, self.person.token);
        let Month { models, sightings, .. } = &mut *self.month;
        let phone = match self.kept {
            Some(Kept { placement, .. }) => Phone { sightings: &[], home, token, placement },
            None => Phone { sightings, home, token, placement: &[] },
        };
        models[number.0].1.infer(phone);
        *self.placed_by.insert(number)
    }

    /// Gives the month the sector of each place that a model holds.
    fn find_sectors(&mut self, number: ModelNumber) {
        let (home, token) = (self.residence().sector.unwrap_or(Spot::NONE), self.person.token);
        let Month { ground, models, sectors, .. } = &mut *self.month;
        sectors.clear();
        if let Some(kept) = &self.kept {
            return sectors.extend(kept.sectors(ground));
        }
        let others = models[number.0].1.month().places.iter().skip(1);
        sectors.push(home);
        sectors.extend(others.map(|place| ground.sector_of(place.antenna, place.position, token)));
    }

    fn infer(&mut self, number: ModelNumber) -> Anchors {
        if let Some((_, anchors)) = self.inferred.filter(|(inferred, _)| *inferred == number) {
            return anchors;
        }
        self.place(number);
        self.find_sectors(number);
        let residence = self.residence();
        let Month { ground, models, sectors, pieces, habits, .. } = &mut *self.month;
        let month = models[number.0].1.month();
        timeline::cut_into_days(month, sectors, ground, pieces);
        habits.clear();
        let work =
            month.workplace.map(|workplace| Work { workplace, sector: sectors[workplace.place] });
        self.inferred.insert((number, Anchors { residence, work })).1
    }

    /// The person's vectors in a round of learning.
    pub fn vectors(&mut self, round: Round, number: ModelNumber) -> Vec<Vector> {
        self.read_sightings();
        if round == Round::Sightings {
            let Month { ground, sightings, .. } = &*self.month;
            return learning::vectors_of_sightings(sightings, ground.radio(), ground.calendar());
        }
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
        let placement = self.kept.map_or_default(|kept| kept.placement);
        let phone = Phone { sightings, home: residence.home, token, placement };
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
        let is_silent = match self.kept {
            Some(kept) => kept.residence.sector.is_none(),
            None => self
                .days
                .iter()
                .copied()
                .flatten()
                .all(|sighting| ground.antenna_of(sighting).is_none()),
        };
        let is_dormant = is_silent && ground.serves(district);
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
        if of.needs_sightings {
            self.read_sightings();
        }
        match of.view {
            _ if of.form == RowForm::NightHome => {
                rows.extend(night_home_row::of(self.person, self.housed()));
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
