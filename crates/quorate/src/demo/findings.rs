//! The findings that the demo ends with. They are estimates from its releases, as a buyer would get them.

use std::sync::Arc;

use error::Result;
use estimator::finding::{busiest_day, peak};
use estimator::measure::{AUDIENCE, COMMUTERS, RESIDENTS, VISITS};
use estimator::{Basis, Estimate, Estimator, InMemory, Measure, Request};
use jiff::civil::Date;
use pages::report::thousands;
use portal::Precision;
use publication::dimension::Dimension;
use publication::{Publication, Weighted};
use reference::{Geography, Level};

/// So many are told. A small demo publishes less, and has fewer.
const FINDINGS: usize = 3;

/// Sentences about the district of the stadium, commuters, sites and residents, as far as these are published.
pub fn of(publications: &[Publication], stadium_district: &str) -> Result<Vec<String>> {
    let mut published = InMemory::new(Arc::clone(Geography::built_in()));
    for release in publications {
        let weighted =
            Weighted::read(&|file| std::fs::read(file), &release.path, &release.manifest)?;
        published.add(release, weighted.as_ref())?;
    }
    let estimator = Estimator::new(&published)?;
    let commuters = largest(&estimator, &COMMUTERS, &[Dimension::NightHome, Dimension::Workplace])?;
    let audience = largest(&estimator, &AUDIENCE, &[Dimension::Site])?;
    let residents = largest(&estimator, &RESIDENTS, &[Dimension::District])?;
    let findings = [
        match_day(&estimator, stadium_district)?,
        commuters.map(|Largest { people, labels }| {
            format!("{people} commute from {} to {}.", district(&labels[0]), district(&labels[1]))
        }),
        audience.map(|Largest { people, labels }| format!("{people} used {}.", labels[0])),
        residents.map(|Largest { people, labels }| {
            format!("{people} live in {}.", district(&labels[0]))
        }),
    ];
    Ok(findings.into_iter().flatten().take(FINDINGS).collect())
}

/// The busiest day of a district, if it is clearly ahead of all others.
fn match_day(estimator: &Estimator<'_>, code: &str) -> Result<Option<String>> {
    let visits = Request::new(&VISITS).only(Dimension::PresentIn, [code]);
    Ok(busiest_day(estimator, &visits)?.and_then(|busiest| {
        let day: Date = busiest.labels.last()?.parse().ok()?;
        let (day, visitors) = (day.strftime("%A %-d %B"), about(&busiest, "visitors")?);
        Some(format!("{visitors} came to {} on {day}, its busiest day.", district(code)))
    }))
}

/// The largest figure of a table. Others may truly be larger, so a finding does not call it the largest.
struct Largest {
    /// In words, with its range.
    people: String,
    labels: Vec<String>,
}

fn largest(
    estimator: &Estimator<'_>,
    measure: &'static Measure,
    keys: &[Dimension],
) -> Result<Option<Largest>> {
    let request = keys.iter().copied().fold(Request::new(measure), Request::by);
    let Some(mut answer) = estimator.estimate(&request)? else { return Ok(None) };
    // A pool is no place, and a flow within one district is no news.
    answer.estimates.retain(|estimate| {
        let labels = &estimate.labels;
        !labels.iter().any(|label| publication::pools::is_pool(label))
            && labels.first() != labels.get(1)
    });
    let who = if answer.basis == Basis::Adults { "adults" } else { "customers" };
    Ok(peak(&answer.estimates).and_then(|peak| {
        let top = answer.estimates.swap_remove(peak.top);
        Some(Largest { people: about(&top, who)?, labels: top.labels })
    }))
}

/// `About 33,000 adults (28,000 to 38,000)`, with the digits that the portal prints.
#[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "rounded people")]
fn about(estimate: &Estimate, who: &str) -> Option<String> {
    let figure = estimate.figure()?;
    let precision = Precision::of(figure.value, (figure.low, figure.high), 0);
    let (low, high) = precision.outwards((figure.low, figure.high));
    let [value, low, high] =
        [precision.nearest(figure.value), low, high?].map(|people| thousands(people as i64));
    Some(format!("About {value} {who} ({low} to {high})"))
}

/// `Luton (LU3)`, or the code alone.
fn district(code: &str) -> String {
    let name = Geography::built_in().name_of(Level::District, code).filter(|name| *name != code);
    name.map_or_else(|| code.to_owned(), |name| format!("{name} ({code})"))
}
