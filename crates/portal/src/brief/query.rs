//! A query of the explorer, as an address or a preset states it, before it is held against what is published.

use estimator::measure as m;
use estimator::{Against, Form, Measure, When};
use publication::dimension::{self, Dimension, Field, dayparts};

use crate::brief::{Axis, Subject};
use crate::subjects::{Named, Names};

/// Measures that answer the same kind of question, so that one may stand in for another.
pub struct Family {
    pub name: &'static str,
    /// The most usual first.
    pub measures: &'static [&'static Measure],
}

pub const FAMILIES: [Family; 8] = [
    Family {
        name: "footfall",
        measures: &[&m::DAILY_VISITORS, &m::VISITS, &m::VISITORS, &m::VISITOR_HOURS],
    },
    Family {
        name: "everybody",
        measures: &[
            &m::PRESENT,
            &m::PEOPLE,
            &m::STAYS,
            &m::SHARED_PEOPLE,
            &m::PRESENT_ON_ANY_DAY,
            &m::ACTIVE_PHONES,
            &m::ACTIVE_ON_ANY_DAY,
        ],
    },
    Family { name: "homes", measures: &[&m::RESIDENTS, &m::SLEEPING_ELSEWHERE, &m::MOVERS] },
    Family {
        name: "movement",
        measures: &[
            &m::DAILY_TRIPS,
            &m::TRIPS,
            &m::TRAVELLERS,
            &m::COMMUTERS,
            &m::KILOMETRES,
            &m::TRIP_LENGTH,
            &m::TRIP_RATE,
        ],
    },
    Family {
        name: "tourism",
        measures: &[&m::OVERNIGHT_VISITORS, &m::NIGHTS, &m::NIGHTS_PER_VISITOR, &m::DAY_VISITORS],
    },
    Family {
        name: "outbound",
        measures: &[&m::TRIPS_ABROAD, &m::NIGHTS_ABROAD, &m::DAY_TRIPS_ABROAD],
    },
    Family { name: "abroad", measures: &[&m::FOREIGN_VISITORS, &m::FOREIGN_NIGHTS] },
    Family {
        name: "web",
        measures: &[
            &m::AUDIENCE,
            &m::REACH,
            &m::DAILY_AUDIENCE,
            &m::WEB_VISITS,
            &m::WEB_MINUTES,
            &m::VISITS_PER_USER,
            &m::MINUTES_PER_USER,
            &m::SHARED_AUDIENCE,
            &m::LOCAL_AUDIENCE,
        ],
    },
];

/// The measures that most questions need. The form has the others behind "More".
pub const USUAL: [&Measure; 8] = [
    &m::DAILY_VISITORS,
    &m::VISITS,
    &m::VISITORS,
    &m::PRESENT,
    &m::RESIDENTS,
    &m::DAILY_TRIPS,
    &m::OVERNIGHT_VISITORS,
    &m::AUDIENCE,
];

pub const FORMS: [(&str, Form); 4] = [
    ("count", Form::Count),
    ("share", Form::Share),
    ("per_resident", Form::PerResident),
    ("index", Form::Index),
];

pub fn form_name(form: Form) -> &'static str {
    FORMS.iter().find(|(_, other)| *other == form).map_or("", |(name, _)| name)
}

pub fn family_of(measure: &Measure) -> &'static Family {
    FAMILIES.iter().find(|family| family.measures.contains(&measure)).unwrap_or(&FAMILIES[0])
}

/// Which end of a flow the subject is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum End {
    From,
    To,
}

/// A key that figures are confined to.
#[derive(Clone)]
pub struct Condition {
    pub key: Dimension,
    /// A label, or for places and sites a typed name. An hour stands for the part of the day that has it.
    pub first: String,
    /// The last label of a span that is added up, or empty.
    pub last: String,
}

impl Condition {
    /// Those of a key's `labels` that it stands for, and their code on the page.
    pub fn among(&self, key: Dimension, labels: &[String]) -> Option<(Vec<String>, String)> {
        let position = |text: &str| {
            labels.iter().position(|label| {
                label.trim_end_matches('+').eq_ignore_ascii_case(text.trim_end_matches('+'))
                    || key == Dimension::Daypart
                        && text.parse().is_ok_and(|hour| dayparts::holds(label, hour))
            })
        };
        // The form asks with an empty label whether any could be chosen.
        let first =
            position(&self.first).or((self.first.is_empty() && !labels.is_empty()).then_some(0))?;
        let last = position(&self.last).unwrap_or(first);
        // Hours go on past midnight.
        let last = if last < first && key != Dimension::Hour { first } else { last };
        let span = labels
            .iter()
            .cycle()
            .skip(first)
            .take((labels.len() + last - first) % labels.len() + 1);
        let shown = if first == last {
            labels[first].clone()
        } else {
            format!("{}..{}", labels[first], labels[last])
        };
        Some((span.cloned().collect(), shown))
    }
}

#[derive(Clone)]
pub struct Query {
    pub measure: &'static Measure,
    pub subjects: Vec<Subject>,
    pub when: When,
    pub axes: Vec<Axis>,
    pub conditions: Vec<Condition>,
    pub ends: &'static [End],
    pub form: Form,
    /// Another period.
    pub against: Option<Against>,
    /// Or another place or site.
    pub rival: Option<Subject>,
}

impl Query {
    /// The newest counts of a measure, for everybody.
    pub const fn new(measure: &'static Measure) -> Self {
        Self {
            measure,
            subjects: Vec::new(),
            when: When::Newest,
            axes: Vec::new(),
            conditions: Vec::new(),
            ends: &[End::From, End::To],
            form: Form::Count,
            against: None,
            rival: None,
        }
    }

    /// From the fields of an address. Also returns what its texts name beside the subjects.
    pub fn read<'text>(names: &Names<'_, '_>, field: &dyn Fn(&str) -> &'text str) -> (Self, Named) {
        let mut found = names.read(field("of"));
        let mut rivals = names.read(if field("against") == "place" { field("rival") } else { "" });
        found.unknown.append(&mut rivals.unknown);
        let mut period = |name: &str| {
            let text = match field(name) {
                "dates" => {
                    let mut days = ["first", "last"].map(|end| field(&format!("{name}_{end}")));
                    days.sort_unstable();
                    days.join("..").trim_start_matches('.').to_owned()
                }
                "place" => String::new(),
                text => text.to_owned(),
            };
            let when = text.parse().ok();
            found.wrong_periods.extend((when.is_none() && !text.is_empty()).then_some(text));
            when
        };
        let when = period("period").unwrap_or_default();
        let against = match field("against") {
            "before" => Some(Against::Before),
            "year_before" => Some(Against::YearBefore),
            _ => period("against").map(Against::When),
        };
        let mut axes: Vec<Axis> =
            ["by", "and"].into_iter().filter_map(|name| Axis::named(field(name))).collect();
        axes.dedup();
        let condition = |key: Dimension| {
            let [first, last] = [key.name().to_owned(), format!("{}_to", key.name())]
                .map(|name| field(&name).trim().to_owned());
            let is_free = axes.iter().any(|axis| axis.spans(key)) || key == Dimension::Day;
            (!first.is_empty() && !is_free).then_some(Condition { key, first, last })
        };
        let query = Self {
            measure: Measure::named(field("measure")).unwrap_or(&m::DAILY_VISITORS),
            subjects: std::mem::take(&mut found.subjects),
            when,
            conditions: dimension::ALL.into_iter().filter_map(condition).collect(),
            axes,
            ends: match field("direction") {
                "from" => &[End::From],
                "to" => &[End::To],
                _ => &[End::From, End::To],
            },
            form: FORMS
                .iter()
                .find(|(name, _)| *name == field("form"))
                .map_or(Form::Count, |(_, form)| *form),
            against,
            rival: rivals.subjects.into_iter().next(),
        };
        (query, found)
    }

    /// Whether its times are those at which people arrive, and not those at which they are there.
    pub fn is_by_arrival(&self) -> bool {
        let keys = self.axes.iter().filter_map(|axis| axis.key());
        let mut keys = keys.chain(self.conditions.iter().map(|condition| condition.key));
        [&m::PEOPLE, &m::STAYS].contains(&self.measure)
            && keys.any(|key| key.field() == Field::Hour)
    }

    /// Whether its subjects are one end of flows.
    pub fn is_of_flows(&self) -> bool {
        !self.subjects.is_empty()
            && self.measure.subjects.iter().any(|key| estimator::far_end_of(*key).is_some())
    }

    /// Its measure and subjects alone, in the month in which its period ends.
    pub fn bare(&self) -> Self {
        let last = crate::brief::dates_of(&self.when).pop();
        Self {
            when: last.map_or(When::Newest, |day| When::Month(publication::Period::of(day))),
            axes: Vec::new(),
            conditions: Vec::new(),
            form: Form::Count,
            against: None,
            rival: None,
            ..self.clone()
        }
    }

    /// The same with a breakdown, and without a condition on its keys.
    pub fn by(&self, axis: Axis) -> Self {
        let mut query = self.clone();
        query.conditions.retain(|condition| !axis.spans(condition.key));
        query.axes.push(axis);
        query
    }

    /// The same of its own measure, and then of each that may stand in for it. Everybody stands in for visitors.
    pub fn and_related(&self) -> Vec<Self> {
        let family = family_of(self.measure).measures;
        let everybody =
            [&m::PRESENT, &m::PEOPLE].into_iter().filter(|_| family.contains(&&m::VISITS));
        let mut related: Vec<_> = family
            .iter()
            .copied()
            .chain(everybody)
            .filter(|other| *other != self.measure && !self.of(other).is_by_arrival())
            .collect();
        // Whoever asks who lives, works or visits wants the residents too.
        let is_by_segment = self.axes.contains(&Axis::Key(Dimension::Segment));
        related.sort_by_key(|measure| is_by_segment && **measure != m::PEOPLE);
        [self.measure].into_iter().chain(related).map(|measure| self.of(measure)).collect()
    }

    pub fn of(&self, measure: &'static Measure) -> Self {
        Self { measure, ..self.clone() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_measure_is_in_one_family() {
        for measure in m::ALL {
            assert_eq!(
                FAMILIES.iter().filter(|family| family.measures.contains(measure)).count(),
                1,
                "{}",
                measure.name
            );
        }
    }
}
