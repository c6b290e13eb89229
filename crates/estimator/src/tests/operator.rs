//! Made-up releases of Luton's seven districts.

use std::rc::Rc;

use error::Result;
use jiff::civil::{Date, Weekday};
use publication::dimension::Dimension;
use publication::facts::{CORRECTIONS_VERSION, Fact};
use publication::pools::ReleasePools;
use publication::uncertainty::ErrorModel;
use publication::{Manifest, Ratio, View};
use reference::Geography;
use serde_json::json;

use crate::counts::Calibration;
use crate::{
    Basis, Cell, Estimate, Estimator, Measured, Published, Request, Selection, Table, measured_days,
};

pub const DISTRICTS: [&str; 7] = ["LU1", "LU2", "LU3", "LU4", "LU5", "LU6", "LU7"];

/// Half of every interval.
pub const NOISE: f64 = 60.0;

/// Cells under it are hidden.
pub const THRESHOLD: f64 = 300.0;

#[derive(Default)]
pub struct Operator {
    pub releases: Vec<Release>,
    pub sees_some_places_only: bool,
    /// In place of the built-in one.
    pub geography: Option<Geography>,
    pub calibration: Calibration,
}

pub struct Release {
    pub manifest: Manifest,
    /// That of a published row of the tables that are added next.
    pub weight_of: fn(&[String]) -> Option<f64>,
    tables: Vec<Rc<dyn Table>>,
}

struct MadeUpTable {
    name: String,
    keys: Vec<Dimension>,
    columns: Vec<&'static str>,
    /// The labels of each row, and the number in all its columns; none if it is hidden.
    rows: Vec<(Vec<String>, Option<f64>)>,
    weight_of: fn(&[String]) -> Option<f64>,
}

impl Release {
    /// Of days such as `1-14`.
    pub fn new(product: &str, period: &str, days: &str) -> Self {
        let is_of_web = product.starts_with("web");
        let calibration = json!({
            "period": period, "days": 7, "rho": "0", "of_everybody": true, "trips": [], "stays": [],
            "density": { "spells": 6.0, "unseen": 0.4 },
        });
        let manifest = json!({
            "id": format!("{product}-{period}"), "product": product, "method": if is_of_web { 1 } else { 3 }, "period": period,
            "snapshot": format!("{} {days}", if is_of_web { "web" } else { "stays" }), "unit": "person", "floor": 50,
            "rho": "0", "delta": "0", "epsilon": 0.0, "epsilon_delta": 0.0, "marginals": [], "cells_released": 0,
            "cells_in_code_list": 0, "inference": (!is_of_web).then(|| json!({ "view": "stay", "calibration": calibration })),
            "plan_hash": "", "policy_hash": "", "code_hash": "", "ledger_entry": "", "created": "", "files": {},
        });
        Self {
            manifest: serde_json::from_value(manifest).unwrap(),
            weight_of: |_| None,
            tables: Vec::new(),
        }
    }

    /// Of the people who are present at an instant.
    pub fn of_instants(product: &str, period: &str, days: &str) -> Self {
        let mut release = Self::new(product, period, days);
        release.manifest.method = serde_json::from_str("4").unwrap();
        release.manifest.inference.as_mut().unwrap().view = View::Present;
        release
    }

    /// The same as this program makes it, with 25 masts in each district but LU7, which has two.
    pub fn modelled(mut self) -> Self {
        self.manifest.record(Fact::Corrections(CORRECTIONS_VERSION));
        if self.manifest.inference.is_some() {
            let masts =
                DISTRICTS.map(|code| (code.to_owned(), if code == "LU7" { 2.0 } else { 25.0 }));
            self.manifest.method = serde_json::from_str("5").unwrap();
            self.manifest.record(Fact::ErrorModel(&ErrorModel::BUILT_IN));
            self.manifest.record(Fact::MastsOfPlaces(&masts.into()));
        }
        self
    }

    /// Adds a table with a row for each combination of labels. A number under the threshold is hidden.
    pub fn with(
        mut self,
        keys: &[(Dimension, &[&str])],
        sums: &[&'static str],
        mut number: impl FnMut(&[String]) -> f64,
    ) -> Self {
        let mut all: Vec<Vec<String>> = vec![Vec::new()];
        for (_, labels) in keys {
            all = all
                .iter()
                .flat_map(|row| {
                    labels.iter().map(|label| [&row[..], &[(*label).to_owned()]].concat())
                })
                .collect();
        }
        let rows: Vec<_> = all
            .into_iter()
            .map(|labels| (labels.clone(), Some(number(&labels)).filter(|it| *it >= THRESHOLD)))
            .collect();
        let name = format!("table{}", self.tables.len());
        let record = json!({
            "name": name, "l0": 1, "rho": "0", "delta": "0", "sigma": NOISE / 2.0, "threshold": 300,
            "cells_released": rows.iter().filter(|(_, number)| number.is_some()).count(), "cells_in_code_list": rows.len(),
            "sums": sums.iter().map(|sum| json!({ "measure": sum, "clipped_at": 24, "rho": "0", "sigma": NOISE / 2.0 })).collect::<Vec<_>>(),
        });
        self.manifest.marginals.push(serde_json::from_value(record).unwrap());
        let (keys, columns) =
            (keys.iter().map(|(key, _)| *key).collect(), [&["people"], sums].concat());
        self.tables.push(Rc::new(MadeUpTable {
            name,
            keys,
            columns,
            rows,
            weight_of: self.weight_of,
        }));
        self
    }

    /// Footfall by district and date alone.
    pub fn footfall_of_dates(
        period: &str,
        days: &str,
        visitors: impl Fn(&str, Date) -> f64,
    ) -> Self {
        let mut release = Self::footfall(period, days, visitors);
        release.tables.remove(0);
        release
    }

    /// Footfall by district and date, and the mean of each district's dates.
    pub fn footfall(period: &str, days: &str, visitors: impl Fn(&str, Date) -> f64) -> Self {
        let release = Self::new("footfall", period, days);
        let dates = measured_days(&release.manifest);
        let labels: Vec<String> = dates.iter().map(ToString::to_string).collect();
        let labels: Vec<&str> = labels.iter().map(String::as_str).collect();
        let mean = |place: &str| {
            dates.iter().map(|day| visitors(place, *day)).sum::<f64>() / support::float(dates.len())
        };
        release
            .with(&[(Dimension::PresentIn, &DISTRICTS)], &["rows", "average_day"], |row| {
                mean(&row[0])
            })
            .with(
                &[(Dimension::PresentIn, &DISTRICTS), (Dimension::Day, &labels)],
                &["rows"],
                |row| visitors(&row[0], row[1].parse().unwrap()),
            )
    }
}

impl Operator {
    pub fn of(releases: impl IntoIterator<Item = Release>) -> Self {
        Self { releases: releases.into_iter().collect(), ..Self::default() }
    }

    /// The same with all releases as this program makes them.
    pub fn modelled(self) -> Self {
        Self { releases: self.releases.into_iter().map(Release::modelled).collect(), ..self }
    }

    pub fn all(&self, request: &Request) -> Vec<Estimate> {
        Estimator::new(self).unwrap().answer(request).unwrap().estimates
    }

    pub fn one(&self, request: &Request) -> Estimate {
        let [estimate] = self.all(request).try_into().unwrap();
        estimate
    }
}

pub fn is_weekend(day: Date) -> bool {
    matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday)
}

pub fn days(first: &str, count: usize) -> crate::When {
    crate::When::Days(
        first.parse::<Date>().unwrap().series(jiff::Span::new().days(1)).take(count).collect(),
    )
}

impl Table for MadeUpTable {
    fn name(&self) -> &str {
        &self.name
    }

    fn keys(&self) -> &[Dimension] {
        &self.keys
    }

    fn publishes(&self, column: &str) -> Result<bool> {
        Ok(self.columns.contains(&column) && self.rows.iter().any(|(_, number)| number.is_some()))
    }

    fn labels(&self, key: Dimension) -> Result<Vec<String>> {
        let position = self.keys.iter().position(|other| *other == key).unwrap();
        let labels: std::collections::BTreeSet<_> =
            self.rows.iter().map(|(labels, _)| labels[position].clone()).collect();
        Ok(labels.into_iter().collect())
    }

    fn cells(&self, column: &str, selection: &Selection<'_>) -> Result<Vec<Cell>> {
        let is_selected = |labels: &[String]| {
            let mut keyed = self.keys.iter().zip(labels);
            keyed.all(|(key, label)| {
                selection
                    .iter()
                    .all(|(other, wanted)| other != key || wanted.contains(&label.as_str()))
            })
        };
        let is_of_pairs = self.keys.iter().filter(|key| key.level().is_some()).count() > 1;
        let rows = self
            .rows
            .iter()
            .filter(|(labels, number)| is_selected(labels) && (number.is_some() || !is_of_pairs));
        let cell = |(labels, number): &(Vec<String>, Option<f64>)| {
            let people = number.map(|value| Ratio { value, lo: value - NOISE, hi: value + NOISE });
            let measured = people.filter(|_| self.columns.contains(&column));
            let measured =
                measured.map(|it| Measured::new(it, Some(0.75 * it.lo), Some(3.0 * it.hi)));
            let weight = people.and((self.weight_of)(labels));
            Cell { labels: labels.clone(), measured, people, weight, ..Cell::default() }
        };
        Ok(rows.map(cell).collect())
    }
}

impl Published for Operator {
    fn releases(&self, product: &str) -> Vec<&Manifest> {
        self.releases
            .iter()
            .map(|release| &release.manifest)
            .filter(|manifest| manifest.product == product)
            .collect()
    }

    fn tables(&self, manifest: &Manifest, _basis: Basis) -> Result<Vec<Rc<dyn Table>>> {
        let release =
            self.releases.iter().find(|release| release.manifest.id == manifest.id).unwrap();
        Ok(release.tables.clone())
    }

    fn pools(&self, _release: &Manifest) -> Result<ReleasePools> {
        Ok(ReleasePools::default())
    }

    fn geography(&self) -> &Geography {
        self.geography.as_ref().unwrap_or(Geography::built_in())
    }

    fn sees_all_places(&self) -> bool {
        !self.sees_some_places_only
    }

    fn calibration(&self) -> Calibration {
        self.calibration
    }

    fn name(&self, _key: Dimension, _code: &str) -> Option<String> {
        None
    }
}
