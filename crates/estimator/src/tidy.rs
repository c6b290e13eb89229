//! The estimates as tidy tables, for SQL and the mirror: one grain a table, with a buyer's names.
//!
//! Each table is a few requests for a month, so its rows are those that any other way of asking gets.

use std::collections::{BTreeSet, HashMap};

use error::Result;
use jiff::ToSpan;
use jiff::civil::{Date, Weekday};
use publication::Period;
use publication::dimension::Dimension as D;
use publication::dimension::Dimension;

use crate::calendar::measured_days;
use crate::estimate::Comparison;
use crate::estimate::{Answer, Estimate, Figure, State};
use crate::estimator::Estimator;
use crate::measure::{self, Measure, Unit};
use crate::published::Basis;
use crate::request::{Against, Form, Request, When, far_end_of};

/// One table.
#[derive(Debug)]
#[non_exhaustive]
pub struct TidyTable {
    /// Its name.
    pub name: &'static str,
    /// What a row is.
    pub summary: &'static str,
    /// The measure, which names the column of the values.
    pub measure: &'static Measure,
    grain: Grain,
    /// Keys that have a column each.
    by: &'static [Dimension],
    /// Keys that share the columns `breakdown` and `value`. Rows then have their share of the whole.
    breakdowns: &'static [Dimension],
    /// Whether rows are pairs of places.
    is_of_flows: bool,
    /// Whether rows are compared with the period before.
    is_compared: bool,
}

/// The period of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Grain {
    Month,
    Week,
    Day,
}

/// One column.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Column {
    /// Its name.
    pub name: &'static str,
    /// Its type.
    pub kind: Kind,
    /// What it holds.
    pub summary: &'static str,
}

/// The type of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "a reader must handle each")]
pub enum Kind {
    /// Any text.
    Text,
    /// A date such as `2026-10-05`.
    Date,
    /// A whole number.
    Integer,
    /// A number with decimals.
    Number,
}

/// The texts of a row, one for each column; none is NULL.
pub type Row = Vec<Option<String>>;

const fn monthly(
    name: &'static str,
    measure: &'static Measure,
    summary: &'static str,
) -> TidyTable {
    TidyTable {
        name,
        summary,
        measure,
        grain: Grain::Month,
        by: &[],
        breakdowns: &[],
        is_of_flows: false,
        is_compared: true,
    }
}

const fn profile(
    name: &'static str,
    measure: &'static Measure,
    breakdowns: &'static [Dimension],
    summary: &'static str,
) -> TidyTable {
    TidyTable { breakdowns, is_compared: false, ..monthly(name, measure, summary) }
}

const fn daily(name: &'static str, measure: &'static Measure, summary: &'static str) -> TidyTable {
    TidyTable { grain: Grain::Day, is_compared: false, ..monthly(name, measure, summary) }
}

publication::with_additions! {
    const REGION_AND_LENGTH: &[Dimension] = &[D::Region, D::LengthOfStay];
}

publication::without_additions! {
    const REGION_AND_LENGTH: &[Dimension] = &[D::Region];
}

const HOURS: &[Dimension] = &[D::DayType, D::Hour];

/// All tables.
pub static TABLES: &[TidyTable] = &[
    monthly("residents", &measure::RESIDENTS, "one row for each place and month"),
    profile(
        "residents_by_group",
        &measure::RESIDENTS,
        &[D::AgeBand, D::Gender],
        "one row for each place, month, and age or gender",
    ),
    TidyTable {
        by: HOURS,
        is_compared: false,
        ..monthly(
            "present",
            &measure::PRESENT,
            "one row for each place, month, kind of day and hour",
        )
    },
    monthly("visits", &measure::VISITS, "one row for each place and month, over its measured days"),
    TidyTable {
        grain: Grain::Week,
        ..monthly(
            "visits_by_week",
            &measure::VISITS,
            "one row for each place and whole week from Monday",
        )
    },
    daily("visits_by_day", &measure::VISITS, "one row for each place and date"),
    monthly("visitors", &measure::VISITORS, "one row for each place and month"),
    profile(
        "visitors_by_group",
        &measure::VISITORS,
        &[D::AgeBand, D::Gender, D::Segment, D::VisitFrequency, D::District],
        "one row for each place, month, and age, gender, segment, frequency or home district",
    ),
    TidyTable {
        by: HOURS,
        is_compared: false,
        ..monthly(
            "visitors_by_hour",
            &measure::DAILY_VISITORS,
            "one row for each place, month, kind of day and hour",
        )
    },
    TidyTable {
        by: &[D::DayType],
        is_of_flows: true,
        is_compared: false,
        ..monthly(
            "trips",
            &measure::DAILY_TRIPS,
            "one row for each pair of places, month and kind of day",
        )
    },
    TidyTable {
        is_of_flows: true,
        is_compared: false,
        ..monthly("commuters", &measure::COMMUTERS, "one row for each pair of places and month")
    },
    monthly("audience", &measure::AUDIENCE, "one row for each site, category or list, and month"),
    profile(
        "audience_by_group",
        &measure::AUDIENCE,
        &[D::AgeBand, D::Gender, D::Region, D::Area],
        "one row for each site, category or list, month, and age, gender, home region or home area",
    ),
    TidyTable {
        by: &[D::Gender, D::AgeBand],
        is_compared: false,
        ..monthly(
            "audience_by_gender_and_age",
            &measure::AUDIENCE,
            "one row for each site or category, month, gender and age",
        )
    },
    profile(
        "shared_audience",
        &measure::SHARED_AUDIENCE,
        D::ALSO_SITE.as_slice(),
        "one row for each large site, month and other large site",
    ),
    monthly(
        "web_visits",
        &measure::WEB_VISITS,
        "one row for each site, category or list, and month",
    ),
    monthly("web_minutes", &measure::WEB_MINUTES, "one row for each site or category, and month"),
    monthly(
        "overnight_visitors",
        &measure::OVERNIGHT_VISITORS,
        "one row for each destination and month",
    ),
    profile(
        "overnight_visitors_by_group",
        &measure::OVERNIGHT_VISITORS,
        REGION_AND_LENGTH,
        "one row for each destination, month, and home region or length of stay",
    ),
    monthly("nights", &measure::NIGHTS, "one row for each destination and month"),
    daily(
        "nights_by_day",
        &measure::NIGHTS,
        "one row for each destination and date on which a night begins",
    ),
    monthly("day_visitors", &measure::DAY_VISITORS, "one row for each destination and month"),
    profile(
        "day_visitors_by_group",
        &measure::DAY_VISITORS,
        &[D::Region],
        "one row for each destination, month and home region",
    ),
    monthly(
        "foreign_visitors",
        &measure::FOREIGN_VISITORS,
        "one row for each destination and month",
    ),
    monthly("foreign_nights", &measure::FOREIGN_NIGHTS, "one row for each destination and month"),
    monthly("trips_abroad", &measure::TRIPS_ABROAD, "one row for each country and month"),
    monthly("nights_abroad", &measure::NIGHTS_ABROAD, "one row for each country and month"),
    monthly("day_trips_abroad", &measure::DAY_TRIPS_ABROAD, "one row for each country and month"),
    daily(
        "sleeping_elsewhere",
        &measure::SLEEPING_ELSEWHERE,
        "one row for each listed district and date",
    ),
    TidyTable {
        breakdowns: &[D::PresentLad, D::PresentIn],
        ..daily(
            "sleeping_elsewhere_by_place",
            &measure::SLEEPING_ELSEWHERE,
            "one row for each listed district, date and place of the night",
        )
    },
    TidyTable {
        is_of_flows: true,
        is_compared: false,
        ..monthly(
            "movers",
            &measure::MOVERS,
            "one row for each pair of places and half-year, by its last month",
        )
    },
];

/// The text of the column `kind`.
fn kind_of(subject: Dimension, estimator: &Estimator<'_>) -> &'static str {
    subject.level().map_or(subject.name(), |level| estimator.published.geography().word(level))
}

impl TidyTable {
    /// The table of a name.
    #[must_use]
    pub fn named(name: &str) -> Option<&'static Self> {
        TABLES.iter().find(|table| table.name == name)
    }

    fn is_of_sites(&self) -> bool {
        self.measure.subjects.contains(&D::Site)
    }

    /// Its columns, in order.
    #[must_use]
    pub fn columns(&self) -> Vec<Column> {
        let column = |name, kind, summary| Column { name, kind, summary };
        let text = |name, summary| column(name, Kind::Text, summary);
        let percent = |name, summary| column(name, Kind::Number, summary);
        let mut columns =
            vec![text("period", "the month, such as 2026-10; for a week, that of its Sunday")];
        columns.extend(match self.grain {
            Grain::Month => None,
            Grain::Week => Some(column("week", Kind::Date, "its Monday")),
            Grain::Day => Some(column("day", Kind::Date, "the date")),
        });
        columns.extend(if self.is_of_sites() {
            [
                text("kind", "site, category, brand, owner or list; kinds count the same people again, so choose one"),
                text("site", "the domain, or the name of the category, brand, owner or list"),
                text("site_name", "what people call it"),
            ]
        } else {
            [
                text("kind", "the level of the place, or zone; kinds count the same people again, so choose one"),
                text("place", "its code; for a flow, that of the start or the home"),
                text("place_name", "what people call it"),
            ]
        });
        if self.is_of_flows {
            columns.extend([
                text("to_place", "the code of the end or the workplace, or a pool of small ones"),
                text("to_name", "what people call it"),
            ]);
        }
        columns.extend(self.by.iter().map(|key| match key {
            D::Hour => column("hour", Kind::Integer, "the local hour, 0 to 23"),
            D::DayType => text(key.name(), "weekday, or weekend with public holidays"),
            _ => text(key.name(), "that of the customer record"),
        }));
        if !self.breakdowns.is_empty() {
            columns.extend([
                text(
                    "breakdown",
                    "the key that divides the whole; each divides it again, so choose one",
                ),
                text("value", "the row's label of that key"),
            ]);
        }
        columns.extend([
            column(self.measure.name, Kind::Integer, self.measure.definition),
            column("low", Kind::Integer, "the lower end of its 95 % range"),
            column("high", Kind::Integer, "the upper end; NULL for a lower bound"),
        ]);
        if !self.breakdowns.is_empty() {
            columns.extend([
                percent("share", "its percentage of the whole"),
                percent("share_low", "the lower end"),
                percent("share_high", "the upper end"),
            ]);
        }
        if self.is_compared {
            columns.extend([
                text("against", "the period before, which it is compared with"),
                percent("change", "the change in per cent, on the same days of the week where dates are published"),
                percent("change_low", "the lower end of its range; a change is clear if the range leaves out 0"),
                percent("change_high", "the upper end"),
                text("not_comparable", "why there is no change, such as other_census or other_method"),
            ]);
        }
        columns.extend([
            text("counts", "adults, or customers where the release has no weights"),
            column("days", Kind::Integer, "how many days were measured"),
            text("release", "the id of the release"),
        ]);
        if self.is_compared {
            let summary = "how many days the change rests on, where it is not the plain ratio of the two periods' figures";
            columns.push(column("days_compared", Kind::Integer, summary));
        }
        columns
    }

    /// The months that may have rows, the newest first.
    #[must_use]
    pub fn months(&self, estimator: &Estimator<'_>) -> Vec<Period> {
        estimator.months(self.measure)
    }

    /// The rows of a month. A figure that is not published has none.
    ///
    /// # Errors
    /// A fault when a release cannot be read.
    pub fn rows(&self, estimator: &Estimator<'_>, month: Period) -> Result<Vec<Row>> {
        let mut rows = Vec::new();
        for when in self.periods(estimator, month)? {
            for subject in self.kinds(estimator) {
                let ends =
                    [subject].into_iter().chain(far_end_of(subject).filter(|_| self.is_of_flows));
                let keys = ends
                    .chain(self.by.iter().copied())
                    .chain((self.grain == Grain::Day).then_some(D::Day));
                let request =
                    keys.fold(Request::new(self.measure).during(when.clone()), Request::by);
                if self.breakdowns.is_empty() {
                    let request =
                        if self.is_compared { request.against(Against::Before) } else { request };
                    rows.extend(self.rows_of(estimator, &request, month)?);
                    continue;
                }
                for key in self.breakdowns {
                    rows.extend(self.rows_of(estimator, &request.clone().by(*key), month)?);
                }
            }
        }
        Ok(rows)
    }

    /// One subject for each kind of place or site. A geography with few levels gives one level several roles, and then
    /// the first has its rows: the one that a request for a place's code gets.
    fn kinds(&self, estimator: &Estimator<'_>) -> Vec<Dimension> {
        let mut named = BTreeSet::new();
        // A measure without a place of the geography is by country.
        let subjects =
            if self.measure.subjects.is_empty() { &[D::Mcc] } else { self.measure.subjects };
        let subjects = subjects.iter().copied();
        subjects.filter(|subject| named.insert(kind_of(*subject, estimator))).collect()
    }

    /// The month, or the weeks that end in it and whose days were all measured.
    fn periods(&self, estimator: &Estimator<'_>, month: Period) -> Result<Vec<When>> {
        if self.grain != Grain::Week {
            return Ok(vec![When::Month(month)]);
        }
        let mut measured = BTreeSet::new();
        for month in [month.before()?, month] {
            let layouts = estimator.layouts(self.measure, &When::Month(month), Basis::Adults)?;
            measured.extend(layouts.iter().flat_map(|layout| measured_days(layout.release)));
        }
        let sundays = month.days().filter(|day| day.weekday().next() == Weekday::Monday);
        let weeks = sundays.map(|sunday| {
            sunday.saturating_sub(6.days()).series(1.day()).take(7).collect::<Vec<Date>>()
        });
        Ok(weeks
            .filter(|week| week.iter().all(|day| measured.contains(day)))
            .map(When::Days)
            .collect())
    }

    fn rows_of(
        &self,
        estimator: &Estimator<'_>,
        request: &Request,
        month: Period,
    ) -> Result<Vec<Row>> {
        let Some(answer) = estimator.estimate(request)? else { return Ok(Vec::new()) };
        let shares = if self.breakdowns.is_empty() {
            None
        } else {
            estimator.estimate(&request.clone().in_form(Form::Share))?
        };
        let shares: HashMap<&[String], &Estimate> = shares
            .iter()
            .flat_map(|shares| &shares.estimates)
            .map(|share| (&share.labels[..], share))
            .collect();
        let published =
            answer.estimates.iter().filter(|estimate| estimate.state == State::Published);
        let row = |estimate: &Estimate| {
            let share = shares.get(&estimate.labels[..]).and_then(|share| share.figure());
            let mut row = self.labels(estimator, request, &answer, estimate);
            row.insert(0, Some(month.to_string()));
            row.extend(self.numbers(request, &answer, estimate, share));
            row
        };
        Ok(published.map(row).collect())
    }

    /// The columns after the month and before the value.
    fn labels(
        &self,
        estimator: &Estimator<'_>,
        request: &Request,
        answer: &Answer<'_>,
        estimate: &Estimate,
    ) -> Row {
        let (published, subject, labels) = (estimator.published, answer.by[0], &estimate.labels);
        let mut row = match (self.grain, &request.when) {
            (Grain::Week, When::Days(days)) => vec![days.first().map(ToString::to_string)],
            (Grain::Day, _) => vec![
                request.by.iter().position(|key| *key == D::Day).map(|day| labels[day].clone()),
            ],
            _ => Vec::new(),
        };
        row.push(Some(kind_of(subject, estimator).to_owned()));
        let ends = 1 + usize::from(self.is_of_flows);
        for (key, code) in answer.by.iter().zip(labels).take(ends) {
            row.extend([
                Some(code.clone()),
                published.name(*key, code).or_else(|| Some(code.clone())),
            ]);
        }
        row.extend(labels.iter().skip(ends).take(self.by.len()).cloned().map(Some));
        if let Some((key, label)) =
            request.by.last().zip(labels.last()).filter(|_| !self.breakdowns.is_empty())
        {
            let label = if *key == D::Gender { label.trim_end_matches('+') } else { label };
            row.extend([key.name(), label].map(|text| Some(text.to_owned())));
        }
        row
    }

    /// The columns from the value on.
    fn numbers(
        &self,
        request: &Request,
        answer: &Answer<'_>,
        estimate: &Estimate,
        share: Option<Figure>,
    ) -> Row {
        let texts = |figure: Option<Figure>, unit: Unit| {
            let numbers = figure
                .map_or([None; 3], |Figure { value, low, high }| [Some(value), Some(low), high]);
            numbers
                .map(|number| number.map(|number| format!("{number:.*}", unit.decimals().into())))
        };
        let mut row = texts(estimate.figure(), estimate.unit).to_vec();
        if !self.breakdowns.is_empty() {
            row.extend(texts(share, Unit::Percent));
        }
        if self.is_compared {
            row.push(answer.against.clone());
            row.extend(texts(
                estimate
                    .comparison
                    .as_ref()
                    .and_then(Comparison::change)
                    .map(|change| change.percent),
                Unit::Percent,
            ));
            row.push(match &estimate.comparison {
                Some(Comparison::Break(obstacle)) => Some(obstacle.name().to_owned()),
                _ => None,
            });
        }
        let days = match (self.grain, &request.when) {
            (Grain::Day, _) => Some(1),
            (_, When::Days(days)) => Some(days.len()),
            _ => answer.releases[0].days().map(|days| days.loaded),
        };
        let counts = if answer.basis == Basis::Adults { "adults" } else { "customers" };
        row.extend([
            Some(counts.to_owned()),
            days.map(|days| days.to_string()),
            Some(answer.releases[0].id.clone()),
        ]);
        if self.is_compared {
            let change = estimate.comparison.as_ref().and_then(Comparison::change);
            row.push(change.and_then(|change| change.days).map(|days| days.to_string()));
        }
        row
    }
}
