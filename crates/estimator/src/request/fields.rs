//! Reads a request from named texts, as the command and the HTTP route give them.

use error::Result;
use jiff::ToSpan;
use jiff::civil::{Date, ISOWeekDate, Weekday};
use publication::dimension::{self, Dimension};
use publication::pools::is_pool;
use reference::Geography;

use super::{Against, Filter, Form, Request, When, refusal};
use crate::measure::{self, Measure};
use crate::published::Basis;

/// A year of days.
const DAYS_MAX: usize = 366;

/// The places or sites of one request.
const LABELS_MAX: usize = 1_000;

const BREAKDOWNS_MAX: usize = 3;

const FIELDS: &str =
    "measure, place, to, site, period, by, form, against, basis, or a key such as age_band";

impl Request {
    /// From fields such as `measure=visits`, `place=LU1`, `period=2026-W41` and `against=before`.
    ///
    /// Lists are separated by commas, or a field is repeated; double quotes keep a name with a comma whole. Any key of a release may be a field, and confines the request.
    ///
    /// # Errors
    /// `I52`, naming the field and what it may be.
    pub fn from_fields(fields: &[(String, String)], geography: &Geography) -> Result<Self> {
        let values = |name: &str| -> Vec<&str> {
            let named = fields.iter().filter(|(field, _)| field == name);
            named.map(|(_, value)| value.trim()).filter(|value| !value.is_empty()).collect()
        };
        let single = |name: &str| match values(name)[..] {
            [] => Ok(None),
            [value] => Ok(Some(value)),
            _ => Err(refusal(format!("`{name}` is given more than once"))),
        };
        let list = |name: &str| -> Vec<&str> {
            // The name of a category may have a comma.
            let is_list = name != Dimension::Category.name();
            let items = values(name).into_iter().flat_map(|value| items(value, is_list));
            items.filter(|item| !item.is_empty()).collect()
        };
        let mut request = Self::new(measure_named(single("measure")?.unwrap_or_default())?);
        let places = Places { measure: request.measure, geography };
        request.when = single("period")?.map_or(Ok(When::Newest), when)?;
        for (name, _) in fields {
            let labels = list(name);
            if labels.len() > LABELS_MAX {
                return Err(refusal(format!("`{name}` lists {} values", labels.len()))
                    .allowed(format!("{LABELS_MAX} at most")));
            }
            let filter = match name.as_str() {
                "measure" | "period" | "by" | "form" | "against" | "basis" => continue,
                _ if labels.is_empty() => continue,
                "place" => places.subject(&labels)?,
                "to" => places.far_end(&labels, &list("place"))?,
                "day" => {
                    return Err(refusal("`day` is no field").remedy("give the date as `period`"));
                }
                key => Filter::new(places.key(key).map_err(|cause| cause.allowed(FIELDS))?, labels),
            };
            request = request.only(filter.key, filter.labels);
        }
        for name in list("by") {
            let subject = || {
                let named = request
                    .filters
                    .iter()
                    .map(|filter| filter.key)
                    .find(|key| request.measure.subjects.contains(key));
                named.or(request.measure.subjects.first().copied())
            };
            let key = match name {
                "place" => subject(),
                "to" => subject().and_then(far_end_of),
                _ => None,
            };
            request = request.by(key.map_or_else(|| places.key(name), Ok)?);
        }
        if request.by.len() > BREAKDOWNS_MAX {
            return Err(refusal("there are too many breakdowns")
                .allowed(format!("{BREAKDOWNS_MAX} at most")));
        }
        let forms = [
            ("count", Form::Count),
            ("share", Form::Share),
            ("index", Form::Index),
            ("per_resident", Form::PerResident),
        ];
        request.form = chosen("form", single("form")?, &forms)?;
        request.basis = chosen(
            "basis",
            single("basis")?,
            &[("adults", Basis::Adults), ("customers", Basis::Customers)],
        )?;
        request.against = single("against")?.map(|text| places.against(text)).transpose()?;
        request.check()?;
        Ok(request)
    }
}

/// The items of a list, without their blanks and quotes.
fn items(value: &str, is_list: bool) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    let is_separator = move |character| {
        is_quoted ^= character == '"';
        character == ',' && is_list && !is_quoted
    };
    value.split(is_separator).map(|item| item.trim().trim_matches('"'))
}

fn measure_named(name: &str) -> Result<&'static Measure> {
    Measure::named(name).ok_or_else(|| {
        let names: Vec<&str> = measure::ALL.iter().map(|measure| measure.name).collect();
        let what = if name.is_empty() {
            "no measure is named".to_owned()
        } else {
            format!("`{name}` is no measure")
        };
        refusal(what).allowed(names.join(", "))
    })
}

fn chosen<T: Copy + Default>(field: &str, text: Option<&str>, choices: &[(&str, T)]) -> Result<T> {
    let Some(text) = text else { return Ok(T::default()) };
    choices.iter().find(|(name, _)| *name == text).map(|(_, choice)| *choice).ok_or_else(|| {
        let names: Vec<&str> = choices.iter().map(|(name, _)| *name).collect();
        refusal(format!("`{text}` is no {field}")).allowed(names.join(", "))
    })
}

impl std::str::FromStr for When {
    type Err = error::Error;

    fn from_str(text: &str) -> Result<Self> {
        when(text)
    }
}

/// A month, a week, a date or a span of dates.
fn when(text: &str) -> Result<When> {
    let week = || {
        let (year, week) = text.split_once("-W")?;
        let monday =
            ISOWeekDate::new(year.parse().ok()?, week.parse().ok()?, Weekday::Monday).ok()?.date();
        Some([monday, monday.saturating_add(6.days())])
    };
    let span = || {
        let (first, last) = text.split_once("..").unwrap_or((text, text));
        Some([first.parse::<Date>().ok()?, last.parse().ok()?])
    };
    let Some([first, last]) = week().or_else(span) else {
        return text.parse().map(When::Month).map_err(|_| {
            refusal(format!("`{text}` is no period"))
                .allowed("2026-10, 2026-W41, 2026-10-07, or 2026-10-05..2026-10-11")
        });
    };
    let days: Vec<Date> =
        first.series(1.day()).take_while(|day| *day <= last).take(DAYS_MAX + 1).collect();
    if days.is_empty() || days.len() > DAYS_MAX {
        return Err(refusal(format!("`{text}` is no span of days"))
            .allowed(format!("1 to {DAYS_MAX} days, the earlier date first")));
    }
    Ok(When::Days(days))
}

/// The key of the place in which a trip ends, or a commuter works.
#[must_use]
pub fn far_end_of(key: Dimension) -> Option<Dimension> {
    use Dimension as D;
    match key {
        D::Origin => Some(D::Destination),
        D::OriginLad => Some(D::DestinationLad),
        D::NightHome => Some(D::Workplace),
        D::NightHomeLad => Some(D::WorkplaceLad),
        _ => None,
    }
}

/// Finds the key that a measure has for a place.
struct Places<'geography> {
    measure: &'static Measure,
    geography: &'geography Geography,
}

impl Places<'_> {
    /// Whatever is no place of the geography is an own zone or a site, if the measure has those.
    fn subject(&self, codes: &[&str]) -> Result<Filter> {
        let is_of = |key: &Dimension| match key.level() {
            Some(level) => codes.iter().all(|code| self.geography.position(level, code).is_some()),
            None => codes.iter().all(|code| self.geography.find(code).is_none()),
        };
        let key = self.measure.subjects.iter().copied().find(is_of).ok_or_else(|| {
            let kind = |key: &Dimension| {
                key.level().map_or(key.name(), |level| self.geography.word(level))
            };
            let kinds: Vec<&str> = self.measure.subjects.iter().map(kind).collect();
            refusal(format!("`{}` is not measured for {}", self.measure.name, codes.join(", ")))
                .allowed(if kinds.is_empty() {
                    "no place".to_owned()
                } else {
                    format!("codes of one of these kinds: {}", kinds.join(", "))
                })
        })?;
        Ok(Filter::new(key, codes.iter().copied()))
    }

    /// A pool is no place of the geography, and has the level of the `near_ends` that it lies around.
    fn far_end(&self, codes: &[&str], near_ends: &[&str]) -> Result<Filter> {
        let places: Vec<&str> = codes.iter().copied().filter(|code| !is_pool(code)).collect();
        let key = self.subject(if places.is_empty() { near_ends } else { &places })?.key;
        let key = far_end_of(key)
            .ok_or_else(|| refusal(format!("`{}` has no `to`", self.measure.name)))?;
        Ok(Filter::new(key, codes.iter().copied()))
    }

    fn key(&self, name: &str) -> Result<Dimension> {
        let is_own_word = |key: &Dimension| {
            key.is_home() && key.level().is_some_and(|level| self.geography.word(level) == name)
        };
        let key = Dimension::named(name).or_else(|| dimension::ALL.into_iter().find(is_own_word));
        let key = key.or((name == "country").then_some(Dimension::Mcc));
        key.ok_or_else(|| {
            refusal(format!("`{name}` is no key"))
                .allowed("place, to, or a key of a release, such as day, hour, age_band, or district for homes")
        })
    }

    fn against(&self, text: &str) -> Result<Against> {
        match text {
            "before" => Ok(Against::Before),
            "year_before" => Ok(Against::YearBefore),
            _ if text.starts_with("20")
                && self.geography.find(text).is_none()
                && !text.contains(char::is_lowercase) =>
            {
                when(text).map(Against::When)
            }
            _ => self.subject(&[text]).map(Against::Subject).map_err(|cause| {
                cause.remedy(
                    "compare with `before`, `year_before`, a period, or another place or site",
                )
            }),
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn quotes_keep_a_name_with_a_comma_whole() {
        let items: Vec<&str> = super::items("Mall, \"High St, Luton\",Park", true).collect();
        assert_eq!(items, ["Mall", "High St, Luton", "Park"]);
    }
}
