//! A figure in earlier months. Months that were measured differently are never put side by side.

use error::Result;
use publication::Manifest;
use serde_json::{Value, json};

use super::panel::{Form, Label, Panel, Series, hidden};
use super::shelf::{Cut, Shelf, origin};
use crate::cells::Cell;
use crate::change::Change;
use crate::pages::shown;

/// 13: a trend reaches the same month of the year before.
const MONTHS: usize = 13;

/// Months are compared if both are complete or have equally many days: more days include more people.
pub fn are_comparable(one: &Manifest, other: &Manifest) -> bool {
    one.days().zip(other.days()).is_none_or(|(one, other)| {
        one.loaded == other.loaded || one.loaded == one.of && other.loaded == other.of
    })
}

/// The text that says why two releases cannot be compared.
pub fn obstacle(now: &Manifest, before: &Manifest) -> Option<&'static str> {
    let obstacles = [
        ("other_method", now.method_change(before).is_some()),
        ("other_sites", now.counts_other_visits(before)),
        ("one_weighted", shown::is_weighted(now) != shown::is_weighted(before)),
        ("uneven", !are_comparable(now, before)),
    ];
    obstacles.into_iter().find(|it| it.1).map(|it| it.0)
}

impl Shelf<'_> {
    /// The cell of a figure in another release.
    fn then(&self, cut: &Cut<'_>, release: &Manifest) -> Result<Cell> {
        let table = self.tables(release)?.into_iter().find(|it| it.keys == cut.table.keys);
        let cell = table.map(|it| cut.read(&it)).transpose()?.into_iter().flatten().next();
        let code = release.period.clone();
        Ok(cell.map_or_else(|| hidden(&release.period), |it| Cell { code, ..it }))
    }

    /// How a figure differs from that of the release before, or why that cannot be said; null without such a release.
    pub fn change(&self, cut: &Cut<'_>) -> Result<Value> {
        let Some(before) = self.history(cut.release).get(1).copied() else {
            return Ok(Value::Null);
        };
        if let Some(why) = obstacle(cut.release, before) {
            return Ok(json!({ "month": before.period, "why": why }));
        }
        let change = Change::between(&self.then(cut, before)?, &self.then(cut, cut.release)?);
        Ok(json!({ "month": before.period, "change": change, "why": "one_hidden" }))
    }

    /// Figures month by month; `None` if there is only one month.
    pub fn trend(&self, cuts: &[(usize, Cut<'_>)]) -> Result<Option<Panel>> {
        let Some((_, first)) = cuts.first() else { return Ok(None) };
        let mut panel = Panel { by: "month", ..self.panel(("trend", Form::Columns), first) };
        for (subject, cut) in cuts {
            let mut releases = self.history(cut.release);
            releases.truncate(MONTHS);
            releases.retain(|it| obstacle(cut.release, it).is_none());
            let cells = releases.iter().map(|it| self.then(cut, it)).collect::<Result<_>>()?;
            let origins = releases.iter().map(|it| origin(it, cut.measure)).collect();
            let label =
                |code: &str| Label { key: "month", code: code.to_owned(), ..Label::default() };
            panel.add(Series { origins, cells, ..self.series(*subject, cut) }, label);
        }
        let mut order: Vec<usize> = (0..panel.rows.len()).collect();
        order.sort_by_key(|it| &panel.rows[*it].code);
        panel.arrange(&order);
        Ok((panel.rows.len() > 1).then_some(panel))
    }
}
