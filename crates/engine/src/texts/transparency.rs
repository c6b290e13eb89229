//! The figures of the transparency report: what was released, to which classes of recipient, at which privacy loss.
//!
//! They come from policy, ledger and published manifests alone. The number of objections is left out on purpose: it is
//! not protected by noise, and recipients read this report too. The report of all time is a live page, so it counts what the
//! register keeps private only for quarters that have ended: polling it shows no moment of a download or a freeze.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::str::FromStr;

use access::Agreements;
use error::Code;
use ledger::disk::Machine;
use ledger::{Done, Entry, History, Record};
use privacy::conversion;
use serde::Serialize;

use crate::publish;
use crate::run::{Life, Stage, lives, notices, of_access};
use error::{Error, Result};
use planning::policy::{self, Policy};
use vault::instance::Instance;

/// A calendar quarter in UTC, written `2026-Q4`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quarter {
    year: u16,
    number: u8,
}

/// The transparency report.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Transparency {
    /// The organisation that is the controller.
    pub controller: Option<String>,
    /// The address of its data protection officer.
    pub contact: Option<String>,
    /// Where people can object.
    pub objections_url: Option<String>,
    /// The quarter; none for all time.
    pub quarter: Option<String>,
    /// The smallest group that may be published.
    pub floor: u32,
    /// The products of the policy.
    pub products: Vec<Offer>,
    /// The releases that were published in the quarter.
    pub releases: Vec<Reported>,
    /// How many organisations of each class had an agreement recorded by its end.
    pub recipients: BTreeMap<String, usize>,
    /// The accredited research projects whose agreements give a title to list.
    pub projects: Vec<Project>,
    /// The months that were charged in it.
    pub months: Vec<Month>,
    /// Downloads by recipients; for all time, those in quarters that have ended.
    pub downloads: usize,
    /// Published releases that were superseded.
    pub corrections: usize,
    /// Published releases that were withdrawn.
    pub withdrawals: usize,
    /// Held releases that an officer refused to publish; for all time, those in quarters that have ended.
    pub rejections: usize,
    /// Freezes; for all time, those in quarters that have ended.
    pub freezes: usize,
}

/// A product.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Offer {
    /// Its name.
    pub name: &'static str,
    /// What it counts.
    pub summary: &'static str,
    /// What it is for.
    pub purpose: String,
}

/// An accredited research project.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Project {
    /// Its title.
    pub title: String,
    /// The reference of its accreditation.
    pub accreditation: String,
    /// The last day of that.
    pub expires: String,
}

/// A release that was published.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Reported {
    /// Its id.
    pub id: String,
    /// Its product.
    pub product: String,
    /// Its month.
    pub period: String,
    /// What has become of it.
    pub stage: Stage,
    /// Its published cells; none when its folder is gone.
    pub cells_published: Option<u64>,
    /// Its hidden cells, whether or not anybody is in them; cells of days that were not loaded are not among them.
    pub cells_not_published: Option<u64>,
}

/// What a month has cost until now.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Month {
    /// The month.
    pub period: String,
    /// The most that any person has paid in ρ.
    pub rho: String,
    /// The ε that follows, rounded up.
    pub epsilon: Option<f64>,
    /// The δ at which it is stated.
    pub epsilon_delta: f64,
    /// How many questions about it were charged in the quarter.
    pub questions: usize,
}

impl Quarter {
    /// The quarter of an instant in RFC 3339.
    fn of(at: &str) -> Option<Self> {
        let month: u8 = at.get(5..7)?.parse().ok().filter(|it| (1..=12).contains(it))?;
        Some(Self { year: at.get(..4)?.parse().ok()?, number: month.div_ceil(3) })
    }

    /// Its first month and the month after its last, which sort around its instants; month 13 sorts after December.
    fn bounds(self) -> (String, String) {
        let month = |it: u8| format!("{:04}-{it:02}", self.year);
        (month(3 * self.number - 2), month(3 * self.number + 1))
    }
}

impl FromStr for Quarter {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let parts = text.split_once("-Q").filter(|it| it.0.len() == 4);
        let own = parts
            .and_then(|it| Some(Self { year: it.0.parse().ok()?, number: it.1.parse().ok()? }));
        own.filter(|it| (1..=4).contains(&it.number)).ok_or_else(|| {
            Error::input(Code::I01, format!("`{text}` is not a quarter"))
                .allowed("a quarter such as 2026-Q4")
        })
    }
}

impl fmt::Display for Quarter {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{:04}-Q{}", self.year, self.number)
    }
}

/// The report of a quarter, or of all time; anybody may see it.
///
/// # Errors
/// A fault when a release differs from what was published.
pub fn transparency(
    instance: &Instance,
    policy: &Policy,
    history: &History,
    quarter: Option<Quarter>,
) -> Result<Transparency> {
    let bounds = quarter.map(Quarter::bounds);
    let is_past = |at: &str| bounds.as_ref().is_none_or(|it| at < it.1.as_str());
    let is_within = |at: &str| is_past(at) && bounds.as_ref().is_none_or(|it| it.0.as_str() <= at);
    let entries: Vec<&Entry> = history.entries().iter().filter(|it| is_within(&it.at)).collect();
    let present = present_quarter(history);
    let is_counted = |at: &str| is_within(at) && (quarter.is_some() || at < present.as_str());
    let count = |wanted: fn(&Record) -> bool| {
        entries.iter().filter(|it| is_counted(&it.at) && wanted(&it.record)).count()
    };
    let all = lives(history);
    let had = |life: &Life, what: &str| life.step(what).is_some_and(|it| is_within(&it.at));
    let (corrections, withdrawals): (Vec<_>, Vec<_>) = notices(&all)
        .into_iter()
        .filter(|it| is_within(&it.at))
        .partition(|it| it.superseded_by.is_some());
    let offer = |it: &policy::ProductPolicy| Offer {
        name: it.product.name,
        summary: it.product.summary,
        purpose: it.purpose.clone(),
    };
    let own = policy.safeguards.clone();
    Ok(Transparency {
        controller: own.controller,
        contact: own.contact,
        objections_url: own.objections_url,
        quarter: quarter.map(|it| it.to_string()),
        floor: policy.floor.people(),
        products: policy.products.iter().map(offer).collect(),
        releases: all
            .iter()
            .filter(|it| had(it, "published"))
            .map(|it| reported(instance, it))
            .collect::<Result<_>>()?,
        recipients: classes(history.entries().iter().filter(|it| is_past(&it.at))),
        projects: projects(instance, history)?,
        months: months(history, &entries),
        downloads: count(|it| matches!(it, Record::Download(it) if it.partner != "operator")),
        corrections: corrections.len(),
        withdrawals: withdrawals.len(),
        rejections: all
            .iter()
            .filter(|it| it.step("published").is_none())
            .filter(|it| it.step("withdrawn").is_some_and(|it| is_counted(&it.at)))
            .count(),
        freezes: count(|it| matches!(it, Record::Step(it) if it.done == Done::Frozen)),
    })
}

/// The first month of the quarter of the newest charge or daily root. These are public, so no private entry ends a quarter.
fn present_quarter(history: &History) -> String {
    let mut entries = history.entries().iter().rev();
    let newest = entries.find(|it| matches!(it.record, Record::Charge(_) | Record::Receipts(_)));
    newest.and_then(|it| Quarter::of(&it.at)).map_or_default(|it| it.bounds().0)
}

/// The projects of the agreements that are in force, by title.
fn projects(instance: &Instance, history: &History) -> Result<Vec<Project>> {
    let all = Agreements::of(&instance.root).all().map_err(of_access)?.into_iter();
    let in_force = all.filter_map(|it| it.1.ok()).filter(|it| {
        history.decisions().agreement(it.partner.as_str()) == Some(it.digest().as_str())
    });
    let listed = in_force.filter_map(|it| {
        let own = it.terms.accreditation?;
        Some(Project {
            title: own.project?,
            accreditation: own.id,
            expires: own.expires.to_string(),
        })
    });
    Ok(listed.collect::<BTreeSet<_>>().into_iter().collect())
}

fn reported(instance: &Instance, life: &Life) -> Result<Reported> {
    let published = life.step("published").filter(|_| life.is_readable());
    let folder = instance.releases_dir().join(&life.id);
    let manifest = match published.map(|it| publish::read_manifest(&Machine, &folder, &it.hash)) {
        Some(Err(cause)) if cause.code() == Code::F21 => None,
        read => read.transpose()?,
    };
    Ok(Reported {
        id: life.id.clone(),
        product: life.product.clone(),
        period: life.period.clone(),
        stage: life.stage,
        cells_published: manifest.as_ref().map(|it| it.cells_released),
        cells_not_published: manifest
            .map(|it| it.cells_measured().saturating_sub(it.cells_released)),
    })
}

/// How many partners have each class, by their newest agreement.
fn classes<'own>(entries: impl Iterator<Item = &'own Entry>) -> BTreeMap<String, usize> {
    let agreed = entries.filter_map(|it| match &it.record {
        Record::Agreement(it) => Some((&it.partner, &it.class)),
        _ => None,
    });
    let mut classes = BTreeMap::new();
    for class in agreed.collect::<BTreeMap<_, _>>().into_values() {
        *classes.entry(class.clone()).or_default() += 1;
    }
    classes
}

fn months(history: &History, entries: &[&Entry]) -> Vec<Month> {
    let charges = || {
        entries.iter().filter_map(|it| match &it.record {
            Record::Charge(it) => Some(it),
            _ => None,
        })
    };
    let month = |period: &String| {
        let spent = history.spent(period);
        let epsilon_delta = policy::at(spent);
        Month {
            period: period.clone(),
            rho: spent.rho.to_string(),
            epsilon: conversion::epsilon(spent, epsilon_delta).ok(),
            epsilon_delta,
            questions: charges()
                .filter(|it| it.period == *period && it.subject.is_question())
                .count(),
        }
    };
    charges().map(|it| &it.period).collect::<BTreeSet<_>>().into_iter().map(month).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quarter_has_the_instants_of_its_three_months() {
        let has = |quarter: &str, at: &str| {
            let (from, to) = quarter.parse::<Quarter>().unwrap().bounds();
            (from.as_str()..to.as_str()).contains(&at)
        };
        assert!(has("2026-Q4", "2026-10-01T00:00:00Z") && has("2026-Q4", "2026-12-31T23:59:00Z"));
        assert!(!has("2026-Q4", "2026-09-30T23:59:00Z") && !has("2026-Q4", "2027-01-01T00:00:00Z"));
        assert!(!has("2026-Q1", "2026-04-01T00:00:00Z"));
        assert_eq!(Quarter::of("2026-09-30T23:59:00Z"), "2026-Q3".parse().ok());
        for wrong in ["2026-Q0", "2026-Q5", "26-Q1", "2026-10"] {
            assert_eq!(wrong.parse::<Quarter>().unwrap_err().code(), "I01");
        }
    }
}
