//! Whether the reader's tables can answer a query, and with which requests. It reads their keys, and no figure.
//!
//! Example: visitors by hour are in a table by district, hour and kind of day. Kinds of day cannot be added up, so the
//! line is confined to weekdays, and the page offers the other kind.

use std::cell::RefCell;
use std::collections::HashMap;
use std::rc::Rc;

use error::Result;
use estimator::measure::{PEOPLE, STAYS};
use estimator::{Against, Basis, Filter, Layout, Measure, Published, Request, When, far_end_of};
use publication::dimension::{Dimension, Field};

use crate::brief::query::{Condition, End, Query, family_of};
use crate::brief::{Anchor, Axis, Label, Line, PageContext, Subject, dates_of, is_end};
use crate::subjects::{Names, SUBJECTS_MAX};

/// More subjects than this are rows, and not series.
pub const SIDE_BY_SIDE: usize = 5;

/// The most requests of one view: enough for a full list of territories on each day of the week.
const REQUESTS_MAX: usize = 7 * SUBJECTS_MAX;

pub struct Tables<'context, 'page> {
    pub context: &'context PageContext<'page>,
    pub names: &'context Names<'context, 'page>,
    /// By measure and period.
    known: RefCell<HashMap<String, Rc<[Layout<'page>]>>>,
}

/// How one table answers a query about one subject.
pub struct Served<'page> {
    pub layout: Layout<'page>,
    pub line: Line,
    /// The key and the codes of the subject.
    subject: Option<Filter>,
    /// How many of its keys got a usual label or became a breakdown, since they cannot be added up.
    pub assumed: usize,
}

/// The lines of a query.
#[derive(Default)]
pub struct Lines {
    pub served: Vec<Line>,
    /// The subjects for which no table has the same.
    pub unserved: Vec<Label>,
    /// Whether a territory is shown as its members, since their people cannot be added up.
    pub is_taken_apart: bool,
    /// Whether the last subjects are left out, since they would take too many requests.
    pub is_shortened: bool,
}

impl<'context, 'page> Tables<'context, 'page> {
    pub fn new(
        context: &'context PageContext<'page>,
        names: &'context Names<'context, 'page>,
    ) -> Self {
        Self { context, names, known: RefCell::default() }
    }

    /// The tables of a measure that publish anything to this reader.
    pub fn of(&self, measure: &Measure, when: &When) -> Result<Rc<[Layout<'page>]>> {
        let name = format!("{} {when}", measure.name);
        if let Some(layouts) = self.known.borrow().get(&name) {
            return Ok(Rc::clone(layouts));
        }
        let mut layouts = Vec::new();
        for layout in self.context.estimator.layouts(measure, when, Basis::Adults)? {
            layouts.extend(self.context.estimator.publishes(&layout)?.then_some(layout));
        }
        Ok(Rc::clone(self.known.borrow_mut().entry(name).or_insert(layouts.into())))
    }

    /// The best table for the first subject that any table serves.
    pub fn lead(&self, query: &Query) -> Result<Option<Served<'page>>> {
        let subjects = query.subjects.iter().take(SIDE_BY_SIDE).map(Some);
        for subject in subjects.chain(query.subjects.is_empty().then_some(None)) {
            for end in query.ends {
                if let Some(served) = self.serve(query, subject, *end)? {
                    return Ok(Some(served));
                }
            }
        }
        Ok(None)
    }

    pub fn answers(&self, query: &Query) -> Result<bool> {
        Ok(self.lead(query)?.is_some())
    }

    pub fn lines(&self, query: &Query) -> Result<Lines> {
        let Some(lead) = self.lead(query)? else { return Ok(Lines::default()) };
        if query.subjects.is_empty() {
            return Ok(Lines { served: vec![lead.line], ..Lines::default() });
        }
        let query = Query { when: lead.line.request.when.clone(), ..query.clone() };
        let (mut found, mut subjects) = (Lines::default(), Vec::new());
        for subject in &query.subjects {
            let before = subjects.len();
            for end in if query.is_of_flows() { query.ends } else { &[End::From] } {
                let served =
                    self.serve(&query, Some(subject), *end)?.filter(|served| served.is_like(&lead));
                let Some(Served { line, subject: Some(filter), .. }) = served else { continue };
                let is_whole = filter.labels.len() == 1
                    || query.measure.adds_over(filter.key)
                    || line.axes.contains(&Axis::Key(filter.key));
                if is_whole {
                    found.served.push(line);
                    subjects.push(filter);
                    continue;
                }
                found.is_taken_apart = true;
                for code in filter.labels.iter().take(SUBJECTS_MAX) {
                    let mut member = Line {
                        request: line.request.clone().only(filter.key, [code]),
                        ..line.clone()
                    };
                    member.series.about = Some(self.context.label(filter.key, code));
                    found.served.push(member);
                    subjects.push(Filter::new(filter.key, [code]));
                }
            }
            found.unserved.extend((subjects.len() == before).then(|| subject.label.clone()));
        }
        found.number_subjects();
        found.join_long_list(&query, &subjects);
        let slices = lead
            .line
            .axes
            .iter()
            .map(|axis| axis.slices(self.context, &lead.line.request).len().max(1));
        let most = REQUESTS_MAX / slices.product::<usize>();
        found.is_shortened = found.served.len() > most;
        found.served.truncate(most);
        Ok(found)
    }

    /// The first anchor that any table has wins, and for it the table that needs the fewest assumptions.
    fn serve(
        &self,
        query: &Query,
        subject: Option<&Subject>,
        end: End,
    ) -> Result<Option<Served<'page>>> {
        if !are_compatible(query) {
            return Ok(None);
        }
        let anchors = subject
            .into_iter()
            .flat_map(|subject| &subject.anchors)
            .filter(|anchor| !anchor.is_wider);
        for anchor in anchors.map(Some).chain(subject.is_none().then_some(None)) {
            let mut all = Vec::new();
            for layout in self.of(query.measure, &query.when)?.iter() {
                all.extend(self.serve_from(layout, query, anchor, end)?);
            }
            if let Some(best) = all.into_iter().min_by_key(|served| served.assumed) {
                return Ok(Some(best));
            }
        }
        Ok(None)
    }

    fn serve_from(
        &self,
        layout: &Layout<'page>,
        query: &Query,
        anchor: Option<&Anchor>,
        end: End,
    ) -> Result<Option<Served<'page>>> {
        let (measure, keys) = (query.measure, layout.keys());
        let subject = anchor
            .and_then(|anchor| filter_of(measure, anchor, end))
            .filter(|filter| keys.contains(&filter.key));
        let is_listed = |filter: &Filter| {
            !filter.key.is_zone()
                || layout
                    .labels(filter.key)
                    .is_ok_and(|zones| filter.labels.iter().all(|zone| zones.contains(zone)))
        };
        if anchor.is_some() && !subject.as_ref().is_some_and(is_listed) {
            return Ok(None);
        }
        let subject_key = subject.as_ref().map(|filter| filter.key);
        let key_in_table = |wanted: Dimension| {
            // The average day of each kind follows from the dates.
            let from_dates = (wanted == Dimension::DayType || wanted.is_day_of_week())
                && measure.is_of_average_day()
                && keys.contains(&Dimension::Day);
            key_among(keys, wanted, subject_key.filter(|_| query.is_of_flows()))
                .or(from_dates.then_some(wanted))
        };
        let in_table = |axis: &Axis| match axis {
            Axis::Key(key) => key_in_table(*key).map(Axis::Key),
            Axis::Weekday if !keys.contains(&Dimension::Day) => {
                keys.iter().copied().find(|key| key.is_day_of_week()).map(Axis::Key)
            }
            _ => axis
                .needs()
                .iter()
                .all(|key| {
                    keys.contains(key) && (*key == Dimension::DayType || measure.adds_over(*key))
                })
                .then_some(*axis),
        };
        let is_of_days = matches!(query.when, When::Days(_));
        let axes: Option<Vec<Axis>> = query.axes.iter().map(in_table).collect();
        let Some(axes) = axes.filter(|axes| {
            (!is_of_days || keys.contains(&Dimension::Day))
                && !matches!(axes[..], [first, second] if first == second)
        }) else {
            return Ok(None);
        };
        let when = if is_of_days {
            query.when.clone()
        } else {
            When::Month(layout.release.period.parse()?)
        };
        let mut line = Line::new(Request::new(measure).during(when).in_form(query.form), axes);
        line.request.filters.extend(subject.clone());
        for condition in &query.conditions {
            let key = key_in_table(condition.key).filter(|key| Some(*key) != subject_key);
            let Some(key) = key else { return Ok(None) };
            let Some((labels, shown)) = self.labels_of(layout, key, condition)? else {
                return Ok(None);
            };
            if labels.len() > 1 && !measure.adds_over(key) {
                return Ok(None);
            }
            line.request.filters.push(Filter::new(key, labels));
            line.at.push((key, shown));
        }
        let confined = line.at.len();
        let assumed = self.assume_the_rest(layout, &mut line)?;
        // Only people who are present need an instant. For the others, one time cannot stand in for the whole day.
        let is_of_whole_days =
            family_of(measure).name == "footfall" || [&PEOPLE, &STAYS].contains(&measure);
        if is_of_whole_days && line.at[confined..].iter().any(|(key, _)| key.field() == Field::Hour)
        {
            return Ok(None);
        }

        line.series.about = anchor.map(|anchor| anchor.label.clone());
        line.series.part =
            query.is_of_flows().then(|| Label::plain("direction", direction_of(measure, end)));
        let rival =
            query.rival.iter().flat_map(|rival| &rival.anchors).filter(|anchor| !anchor.is_wider);
        let mut rivals: Vec<Filter> =
            rival.filter_map(|anchor| filter_of(measure, anchor, end)).collect();
        rivals.retain(|rival| rival.labels.len() == 1 || measure.adds_over(rival.key));
        let rival = rivals.into_iter().min_by_key(|rival| Some(rival.key) != subject_key);
        line.request.against = rival.map(Against::Subject).or_else(|| query.against.clone());

        let mut by_keys = line.request.clone();
        by_keys.by = line.axes.iter().flat_map(|axis| axis.needs()).collect();
        let is_served = line.axes.len() <= 2 && self.context.estimator.has_divisors(&by_keys)?;
        Ok(is_served.then(|| Served { layout: layout.clone(), line, subject, assumed }))
    }

    /// Gives a usual label to each key that the line neither names nor can add up. Places, sites and days are listed instead.
    fn assume_the_rest(&self, layout: &Layout<'_>, line: &mut Line) -> Result<usize> {
        let (mut assumed, is_one_day) = (0, dates_of(&line.request.when).len() == 1);
        for &key in layout.keys() {
            let is_named = line.axes.iter().any(|axis| axis.needs().contains(&key))
                || line.request.filters.iter().any(|filter| filter.key == key)
                || key == Dimension::Day && is_one_day;
            // Zones overlap, and their sum over all is of nothing.
            let is_whole = !key.is_zone()
                && (key.level().is_none() || self.context.source.readable.sees_all_places());
            if is_named || line.request.measure.adds_over(key) && is_whole {
                continue;
            }
            assumed += 1;
            if Axis::Key(key).is_of_names() || key.field() == Field::Day {
                line.axes.push(Axis::Key(key));
                continue;
            }
            let labels = layout.labels(key)?;
            let usual = ["visitor", "overnight"]
                .map(str::to_owned)
                .into_iter()
                .find(|usual| labels.contains(usual));
            let label = self
                .context
                .time
                .value(key, &labels)
                .or(usual)
                .or_else(|| labels.first().cloned())
                .unwrap_or_default();
            line.request.filters.push(Filter::new(key, [&label]));
            line.at.push((key, label));
        }
        Ok(assumed)
    }

    /// The labels of a key in a table, in their order.
    pub fn labels(layout: &Layout<'_>, key: Dimension) -> Result<Vec<String>> {
        if key == Dimension::DayType {
            return Ok(publication::dimension::DAY_TYPES.map(str::to_owned).into());
        }
        if key.is_day_of_week() && !layout.keys().contains(&key) {
            return Ok(key.declared_labels());
        }
        layout.labels(key)
    }

    /// The labels that a condition stands for, and their code on the page; none if the table lacks them.
    fn labels_of(
        &self,
        layout: &Layout<'_>,
        key: Dimension,
        condition: &Condition,
    ) -> Result<Option<(Vec<String>, String)>> {
        if let Some(listed) = condition.among(key, &Self::labels(layout, key)?) {
            return Ok(Some(listed));
        }
        let codes = self.names.codes_of(key, &condition.first);
        Ok(codes.map(|codes| (codes.clone(), codes.join("+"))))
    }
}

impl Served<'_> {
    /// Whether the two can stand in one table.
    fn is_like(&self, other: &Self) -> bool {
        let fixed = |served: &Self| {
            let mut codes: Vec<String> =
                served.line.at.iter().map(|(_, code)| code.clone()).collect();
            codes.sort();
            codes
        };
        self.line.axes.len() == other.line.axes.len() && fixed(self) == fixed(other)
    }
}

impl Lines {
    fn number_subjects(&mut self) {
        let mut numbers = HashMap::new();
        for line in &mut self.served {
            let next = numbers.len();
            line.series.subject = *numbers
                .entry(line.series.about.as_ref().map(|about| about.code.clone()))
                .or_insert(next);
        }
    }

    /// Asks for many single places or sites in one request, which reads their table once.
    fn join_long_list(&mut self, query: &Query, subjects: &[Filter]) {
        let Some(key) = subjects.first().map(|filter| filter.key) else { return };
        let is_plain = |line: &Line| {
            line.series.about.as_ref().is_some_and(|about| about.key != Label::TERRITORY)
        };
        let are_alike = subjects.iter().all(|filter| filter.key == key && filter.labels.len() == 1)
            && self.served.iter().all(is_plain);
        // A share would then be one of all places.
        if subjects.len() <= SIDE_BY_SIDE
            || !are_alike
            || query.rival.is_some()
            || query.form == estimator::Form::Share
        {
            return;
        }
        self.served.truncate(1);
        let line = &mut self.served[0];
        line.request =
            line.request.clone().only(key, subjects.iter().flat_map(|filter| &filter.labels));
        line.series.about = None;
        line.axes.retain(|axis| *axis != Axis::Key(key));
        line.axes.insert(0, Axis::Key(key));
    }
}

/// Whether the breakdowns and the period make sense together, whatever is published.
fn are_compatible(query: &Query) -> bool {
    let (days, has) = (dates_of(&query.when).len(), |axis| query.axes.contains(&axis));
    let is_of_days = matches!(query.when, When::Days(_));
    let within_a_week =
        [Axis::Key(Dimension::Day), Axis::Key(Dimension::DayType), Axis::Weekday, Axis::PartOfWeek];
    let faults = [
        within_a_week.into_iter().filter(|axis| has(*axis)).count() > 1,
        [Axis::Key(Dimension::Day), Axis::Week, Axis::Month]
            .into_iter()
            .filter(|axis| has(*axis))
            .count()
            > 1,
        has(Axis::Hours) && (has(Axis::Key(Dimension::Hour)) || has(Axis::Key(Dimension::DayType))),
        has(Axis::Month) && is_of_days,
        query.conditions.iter().any(|condition| condition.key.is_day_of_week())
            && (within_a_week.into_iter().any(has)
                || query.conditions.iter().any(|condition| condition.key == Dimension::DayType)),
        has(Axis::Week) && is_of_days && days < 7,
        // The sums of five Mondays and of four Tuesdays do not compare.
        has(Axis::Weekday)
            && !(query.measure.is_of_average_day()
                || has(Axis::Week)
                || is_of_days && (days < 7 || days.is_multiple_of(7))),
    ];
    !faults.contains(&true)
}

/// How the tables of a measure name an anchor at one end.
pub fn filter_of(measure: &Measure, anchor: &Anchor, end: End) -> Option<Filter> {
    let key = match anchor.key.level() {
        Some(level) => measure.subjects.iter().copied().find(|key| key.level() == Some(level))?,
        None => anchor.key,
    };
    Some(Filter::new(far_end_of(key).filter(|_| end == End::To).unwrap_or(key), &anchor.codes))
}

/// The key that stands for `wanted`. Where the subject is the `near_end` of flows, any end means the other one.
pub fn key_among(
    keys: &[Dimension],
    wanted: Dimension,
    near_end: Option<Dimension>,
) -> Option<Dimension> {
    let is_segment = |key: Dimension| matches!(key, Dimension::Segment | Dimension::ZoneSegment);
    let is_gender = |key: Dimension| matches!(key, Dimension::Gender | Dimension::GenderPlus);
    keys.iter().copied().find(|key| match near_end {
        Some(near_end) if is_end(wanted) => {
            is_end(*key) && *key != near_end && key.level() == near_end.level()
        }
        _ => {
            *key == wanted
                || is_segment(*key) && is_segment(wanted)
                || is_gender(*key) && is_gender(wanted)
        }
    })
}

/// The text that says what the subject is to a flow.
pub fn direction_of(measure: &Measure, end: End) -> &'static str {
    match (measure.subjects.contains(&Dimension::NightHome), end) {
        (true, End::From) => "living_here",
        (true, End::To) => "working_here",
        (false, End::From) => "leaving",
        (false, End::To) => "arriving",
    }
}
