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
mod kept;
mod lived;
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
use publication::dimension::Dimension;
use publication::{Measure, View};
use reference::Point;
use serde::{Deserialize, Serialize};
use stays::{Learned, Model};
use vault::sighting::Sighting;

use crate::count::rows::stage::Stage;
pub use ground::Ground;
use ground::{Day, Spot};
use rows::Habit;
use timeline::Piece;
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
    pub fn for_questions(stage: &Stage) -> [Self; 3] {
        [View::Stay, View::Trip, View::Routine].map(|view| Self {
            view,
            form: RowForm::Usual,
            zones: Zones::default(),
            learned: Arc::clone(&stage.learned),
        })
    }

    /// That of the homes which [`lived::Lived::housed`] finds.
    pub fn of_night_homes() -> Self {
        let learned = Stage::default().learned;
        Self { view: View::Stay, form: RowForm::NightHome, zones: Zones::default(), learned }
    }

    /// Whether its rows say something of the whole month. They are filed under the first loaded day.
    pub const fn is_of_whole_month(&self) -> bool {
        matches!(self.form, RowForm::NightHome) || matches!(self.view, View::Routine)
    }

    /// Whether its rows are worth keeping: they are few, and the same for everybody who asks.
    #[must_use]
    pub fn is_kept(&self) -> bool {
        matches!(self.view, View::Stay | View::Trip | View::Routine)
            && self.form != RowForm::Footfall
            && self.zones == Zones::default()
    }

    /// The learned values that it infers stays with; none if it needs no stays.
    pub fn infers_with(&self) -> Option<&Learned> {
        let needs_stays = Stage::matters_to_view(self.view) && !self.view.is_of_journeys();
        (needs_stays && self.form != RowForm::NightHome).then_some(&self.learned)
    }

    /// Whether its rows depend on more of the sightings than a kept record says.
    pub fn needs_sightings(&self) -> bool {
        self.form == RowForm::AverageDay
            || self.view.is_of_journeys()
            || self.view.is_of_nights_away()
    }

    /// Ready to derive rows from the months that `month` infers.
    #[must_use]
    pub fn on(&self, month: &mut Month) -> Deriver {
        Deriver {
            view: self.view,
            form: self.form,
            needs_sightings: self.needs_sightings(),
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
    needs_sightings: bool,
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
}

/// A person's stored rows of each loaded day.
pub type Days<'day> = &'day [&'day [Sighting]];
