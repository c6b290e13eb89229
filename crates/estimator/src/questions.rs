//! From the people whom a paid question saw in places to those who were there.
//!
//! A question counts each person who was seen once, and has no weights for those who were not. Footfall has both
//! numbers, so their ratio is measured for each place. A question takes that ratio (a ratio estimator).
//!
//! 1. A count in one or several places is multiplied by the ratio of these places. It is then held between their
//!    largest published figure and the sum of them all.
//! 2. With cohorts, a person must be seen in each place, so the ratios multiply. But a person is surely seen at home, and
//!    the answer does not say who lives where. So the figure lies midway, in logarithms, and its range has both ends.
//!
//! Example: LU5 and LU6 have 23,000 and 24,000 visitors, of whom 15,000 and 16,000 were seen: a ratio of 1.52. A
//! question saw 27,000 in either, which gives 41,000. It saw 8,000 in both. That gives 12,100 if each lives in one of the
//! two, 18,400 if nobody does, and so 14,900.

use std::cell::RefCell;
use std::collections::{BTreeMap, HashMap};
use std::rc::Rc;

use error::Result;
use jiff::civil::Date;
use publication::dimension::bands::{PASSER, STAYERS};
use publication::dimension::{DAY_TYPES, Dimension};
use publication::legacy::is_legacy;
use publication::{Manifest, Partition, Ratio, View};

use crate::calendar::measured_days;
use crate::counts::Calibration;
use crate::estimator::Estimator;
use crate::measure::{PEOPLE, VISITORS};
use crate::published::Restricted;
use crate::quantity::{Quantity, Source};
use crate::request::{Request, When};

const RESIDENT: &str = STAYERS[0];

/// The products whose figures give the ratios.
#[must_use]
pub fn products() -> Vec<&'static str> {
    PEOPLE.products()
}

/// Estimates the people of the cells of one answer.
pub struct QuestionEstimator<'answer> {
    estimator: &'answer Estimator<'answer>,
    answer: &'answer Manifest,
    /// Each request is answered once, for all places.
    parts: RefCell<HashMap<Scope, Rc<PartsByPlace>>>,
}

/// Where and when the people of a cell, or of a cohort, were seen.
#[derive(Clone)]
struct Condition {
    scope: Scope,
    /// Empty for any place.
    places: Vec<String>,
    /// Whether it leaves out some of the people who were there, such as other ages.
    is_of_some_people: bool,
    has_homes: bool,
}

#[derive(Clone, PartialEq, Eq, Hash)]
struct Scope {
    place_key: Dimension,
    segments: Vec<&'static str>,
    /// None for all days of the month.
    days: Option<Vec<Date>>,
}

/// For each place, one part, or one for each date. A hidden one is none.
#[derive(Default)]
struct PartsByPlace {
    parts: BTreeMap<String, Vec<Option<Part>>>,
    /// The days that their release measured.
    days: Vec<Date>,
}

struct Part {
    estimate: Quantity,
    seen: f64,
}

/// What the releases say of the people of a condition.
struct Reference {
    /// Those who were there, for each one who was seen.
    ratio: Quantity,
    /// The largest part, and the sum if no part is hidden.
    least: f64,
    most: Option<f64>,
}

impl<'answer> QuestionEstimator<'answer> {
    /// For an answer, or for a release that stands for one.
    #[must_use]
    pub fn new(estimator: &'answer Estimator<'answer>, answer: &'answer Manifest) -> Self {
        Self { estimator, answer, parts: RefCell::default() }
    }

    /// The people of the cell with these labels, of whom `seen` adults were seen.
    ///
    /// None where no release gives the ratio: for other views, hours, lengths of stay or passers, for people who were
    /// not somewhere, and without footfall.
    ///
    /// # Errors
    /// A fault when a release cannot be read.
    pub fn people(&self, labels: &[(Dimension, &str)], seen: Ratio) -> Result<Option<Quantity>> {
        let Some(conditions) = self.conditions(labels) else { return Ok(None) };
        let noise = labels
            .iter()
            .fold(Source::noise().of(&self.answer.id), |source, (_, label)| source.of(label));
        let seen = Quantity::exact(seen.value).with_error(
            noise,
            seen.value - seen.lo,
            seen.hi - seen.value,
        );
        let has_cohorts = self
            .answer
            .question
            .as_ref()
            .is_some_and(|question| !question.selection.cohorts.is_empty());
        match &conditions[..] {
            [] => Ok(None),
            [only] if !has_cohorts => self.in_places(only, &seen),
            all => self.in_each(all, &seen),
        }
    }

    fn in_places(&self, condition: &Condition, seen: &Quantity) -> Result<Option<Quantity>> {
        // Near homes are missed more often than far ones, so a place's ratio is not that of a home.
        if condition.has_homes {
            return Ok(None);
        }
        let Some(reference) = self.reference(&condition.scope, &condition.places)? else {
            return Ok(None);
        };
        let least = if condition.is_of_some_people { 0.0 } else { reference.least };
        let people = seen.combine(&reference.ratio, |seen, ratio| seen * ratio);
        Ok(Some(held_between(&people, least, reference.most)))
    }

    fn in_each(&self, conditions: &[Condition], seen: &Quantity) -> Result<Option<Quantity>> {
        let mut people = seen.clone();
        let mut most: Option<f64> = None;
        // The logarithm of each ratio that does not apply to those who live in its places.
        let mut of_residents = Vec::new();
        for (position, condition) in conditions.iter().enumerate() {
            let Condition { scope, places, .. } = condition;
            let of_all = self.reference(scope, places)?;
            most = most
                .into_iter()
                .chain(of_all.and_then(|reference| reference.most))
                .reduce(f64::min);
            let mut away = scope.clone();
            away.segments.retain(|segment| *segment != RESIDENT);
            if away.segments.is_empty() {
                continue;
            }
            let Some(Reference { ratio, .. }) = self.reference(&away, places)? else {
                return Ok(None);
            };
            // Every ratio has the errors of the method and of the weights, which the people have only once.
            let is_first =
                conditions[..position].iter().all(|earlier| earlier.scope.segments == [RESIDENT]);
            people = if is_first {
                people.combine(&ratio, |people, ratio| people * ratio)
            } else {
                people.times(ratio.value())
            };
            of_residents
                .extend(scope.segments.contains(&RESIDENT).then(|| ratio.value().ln().max(0.0)));
        }
        // Nobody lives in two places that have nothing in common.
        let at_home = if are_apart(conditions) {
            of_residents.into_iter().fold(0.0, f64::max)
        } else {
            of_residents.into_iter().sum()
        };
        let people = people
            .times((-at_home / 2.0).exp())
            .with_factor_error(Source::named("homes of a cohort"), at_home / 2.0);
        Ok(Some(held_between(&people, 0.0, most)))
    }

    /// Those of a cell and of its cohorts that name stays; none if any is of a kind that has no ratio.
    fn conditions(&self, labels: &[(Dimension, &str)]) -> Option<Vec<Condition>> {
        let question = self.answer.question.as_ref();
        if question.is_some_and(|question| question.selection.joint.is_some()) {
            return None;
        }
        let mut bins = bins_of(question.map_or(&[], |question| &question.filters));
        for (key, label) in labels {
            let merge = question.and_then(|question| question.selection.merge(*key));
            let group = merge.and_then(|merge| {
                merge.groups.iter().find(|group| Partition::label(group) == *label)
            });
            bins.insert(*key, group.cloned().unwrap_or_else(|| vec![(*label).to_owned()]));
        }
        let view = question.map(|question| question.view).or(self
            .answer
            .inference
            .as_ref()
            .map(|inference| inference.view))?;
        let mut conditions = Vec::new();
        if !is_always_seen(view) {
            conditions.push(self.condition(view, &bins, Some(&measured_days(self.answer)))?);
        }
        let cohorts = question.iter().flat_map(|question| &question.selection.cohorts);
        for cohort in cohorts.filter(|cohort| !is_always_seen(cohort.view)) {
            // Whoever was not seen somewhere may have been there.
            if cohort.negated || cohort.joint.is_some() {
                return None;
            }
            conditions.push(self.condition(cohort.view, &bins_of(&cohort.filters), None)?);
        }
        // Everybody is seen somewhere.
        conditions.retain(|condition| {
            !condition.places.is_empty() || !condition.scope.segments.contains(&RESIDENT)
        });
        Some(conditions)
    }

    fn condition(
        &self,
        view: View,
        bins: &BTreeMap<Dimension, Vec<String>>,
        days: Option<&[Date]>,
    ) -> Option<Condition> {
        let segments = bins.get(&Dimension::Segment).or_else(|| bins.get(&Dimension::ZoneSegment));
        let has_segment = |name: &str| {
            segments.is_none_or(|segments| segments.iter().any(|segment| segment == name))
        };
        let mut condition = Condition {
            scope: Scope {
                place_key: Dimension::PresentIn,
                segments: STAYERS.into_iter().filter(|name| has_segment(name)).collect(),
                days: days.map(<[Date]>::to_vec),
            },
            places: Vec::new(),
            is_of_some_people: false,
            has_homes: false,
        };
        // Only a zone counts its passers without being grouped by segment.
        let is_of_stays = view == View::Stay || view == View::ZonePresence && !has_segment(PASSER);
        if !is_of_stays || condition.scope.segments.is_empty() {
            return None;
        }
        for (key, labels) in bins {
            match key {
                Dimension::Segment | Dimension::ZoneSegment => {}
                Dimension::Day => {
                    let named = labels.iter().filter_map(|day| day.parse().ok());
                    let is_counted = |day: &Date| days.is_none_or(|days| days.contains(day));
                    condition.scope.days = Some(named.filter(is_counted).collect());
                }
                Dimension::DayType => {
                    condition.scope.days.get_or_insert_with(|| measured_days(self.answer));
                }
                _ if VISITORS.subjects.contains(key) && condition.places.is_empty() => {
                    condition.scope.place_key = *key;
                    condition.places.clone_from(labels);
                }
                _ if key.partitions_people() => {
                    condition.is_of_some_people = true;
                    condition.has_homes |= key.is_home();
                }
                _ => return None,
            }
        }
        if let Some((days, kinds)) =
            condition.scope.days.as_mut().zip(bins.get(&Dimension::DayType))
        {
            let calendar = self.estimator.published.calendar();
            days.retain(|day| {
                kinds.iter().any(|kind| kind == DAY_TYPES[usize::from(calendar.is_free(*day))])
            });
        }
        Some(condition)
    }

    /// The more days there are, the more of their people are seen on one of them. So the ratio of some days lies between
    /// that of single dates and that of the month.
    fn reference(&self, scope: &Scope, places: &[String]) -> Result<Option<Reference>> {
        let of_month = self.parts_of(&Scope { days: None, ..scope.clone() })?;
        let Some(days) = scope.days.as_ref().filter(|days| **days != of_month.days) else {
            return Ok(of_month.reference(places, 1));
        };
        if days.is_empty() || !days.iter().all(|day| of_month.days.contains(day)) {
            return Ok(None);
        }
        let of_dates = self.parts_of(scope)?.reference(places, days.len());
        if days.len() == 1 {
            return Ok(of_dates);
        }
        let Some((of_dates, of_month)) = of_dates.zip(of_month.reference(places, 1)) else {
            return Ok(None);
        };
        let half = (of_month.ratio.value() / of_dates.ratio.value()).ln() / 2.0;
        let ratio = of_dates
            .ratio
            .times(half.exp())
            .with_factor_error(Source::named("days of a question"), half.abs());
        Ok(Some(Reference { ratio, ..of_dates }))
    }

    fn parts_of(&self, scope: &Scope) -> Result<Rc<PartsByPlace>> {
        if let Some(known) = self.parts.borrow().get(scope) {
            return Ok(Rc::clone(known));
        }
        let parts = Rc::new(self.read(scope)?.unwrap_or_default());
        self.parts.borrow_mut().insert(scope.clone(), Rc::clone(&parts));
        Ok(parts)
    }

    /// The estimate of each place, with the people who were seen in the table that it comes from.
    fn read(&self, scope: &Scope) -> Result<Option<PartsByPlace>> {
        let segment_key =
            if scope.place_key.is_zone() { Dimension::ZoneSegment } else { Dimension::Segment };
        let request = match &scope.segments[..] {
            all if all == STAYERS => Request::new(&PEOPLE),
            away if *away == STAYERS[1..] => Request::new(&VISITORS),
            some => Request::new(&PEOPLE).only(segment_key, some.iter().copied()),
        };
        let request = match &scope.days {
            Some(days) => {
                request.by(scope.place_key).by(Dimension::Day).during(When::Days(days.clone()))
            }
            None => request.by(scope.place_key).during(When::Month(self.answer.period.parse()?)),
        };
        // Neither a later release nor later counts may change a figure that was given.
        let published = Restricted {
            published: self.estimator.published,
            calibration: Calibration::default(),
            created_until: self.answer.question.as_ref().map(|_| self.answer.created.as_str()),
        };
        let estimator = Estimator::new(&published)?;
        let Some(estimates) = estimator.estimate(&request)? else { return Ok(None) };
        if is_legacy(estimates.releases[0]) || estimates.basis != crate::Basis::Adults {
            return Ok(None);
        }
        let mut seen: HashMap<Vec<String>, f64> = HashMap::new();
        for layout in estimator.choose(&request, None)? {
            if layout.keys().iter().any(|key| *key != segment_key && !request.by.contains(key)) {
                return Ok(None);
            }
            let positions: Vec<usize> = request
                .by
                .iter()
                .filter_map(|key| layout.keys().iter().position(|other| other == key))
                .collect();
            for cell in layout.table.cells("people", &[(segment_key, &scope.segments)])? {
                let labels =
                    positions.iter().map(|position| cell.labels[*position].clone()).collect();
                *seen.entry(labels).or_default() += cell.people.map_or(0.0, |people| people.value);
            }
        }
        let mut by_place =
            PartsByPlace { days: measured_days(estimates.releases[0]), ..PartsByPlace::default() };
        for estimate in &estimates.estimates {
            let is_whole = estimate.figure().is_some_and(|figure| figure.high.is_some());
            let seen = seen.get(&estimate.labels).copied().filter(|seen| *seen > 0.0 && is_whole);
            let part = estimate
                .published()
                .zip(seen)
                .map(|(estimate, seen)| Part { estimate: estimate.clone(), seen });
            by_place.parts.entry(estimate.labels[0].clone()).or_default().push(part);
        }
        Ok(Some(by_place))
    }
}

impl PartsByPlace {
    /// Of some places, or of all if none is named, each with so many `dates`. None if every part is hidden.
    fn reference(&self, places: &[String], dates: usize) -> Option<Reference> {
        let of_places: Vec<&Vec<Option<Part>>> = if places.is_empty() {
            self.parts.values().collect()
        } else {
            places.iter().filter_map(|place| self.parts.get(place)).collect()
        };
        let parts: Vec<&Part> = of_places.into_iter().flatten().flatten().collect();
        let least = parts.iter().map(|part| part.estimate.value()).reduce(f64::max)?;
        let sum = Quantity::sum(parts.iter().map(|part| &part.estimate));
        let seen: f64 = parts.iter().map(|part| part.seen).sum();
        let most = (parts.len() == places.len() * dates).then(|| sum.value());
        Some(Reference { ratio: sum.times(seen.recip()), least, most })
    }
}

/// Whether a view has its people whatever their phones did in places.
fn is_always_seen(view: View) -> bool {
    matches!(view, View::Subscriber | View::Visit)
}

fn bins_of(filters: &[publication::Filter]) -> BTreeMap<Dimension, Vec<String>> {
    filters.iter().map(|filter| (filter.dimension, filter.bins.clone())).collect()
}

/// Whether no two conditions can name the same ground. Zones may overlap each other.
fn are_apart(conditions: &[Condition]) -> bool {
    let mut places: Vec<&String> =
        conditions.iter().flat_map(|condition| &condition.places).collect();
    let count = places.len();
    places.sort_unstable();
    places.dedup();
    let key = conditions[0].scope.place_key;
    places.len() == count
        && !key.is_zone()
        && conditions.iter().all(|condition| condition.scope.place_key == key)
}

/// Moves a figure, with its range, to the nearer limit.
fn held_between(people: &Quantity, least: f64, most: Option<f64>) -> Quantity {
    let held = people.value().max(least).min(most.unwrap_or(f64::INFINITY));
    people.times(held / people.value())
}
