//! What a transport planner checks before using a matrix, from the tables that the reader may see.

use error::Result;
use publication::dimension::Dimension::{
    self, DayType, DestinationLad, DistanceBand, Lad, OriginLad, Purpose,
};
use publication::pools::is_pool;
use publication::{Manifest, Ratio};
use query::Table;
use serde_json::{Value, json};

use super::Flow;
use crate::brief::{Cut, Form, Panel, Question, Shelf, Subject, origin};
use crate::cells::{self, Cell};

const AUTHORITIES: (Dimension, Dimension) = (OriginLad, DestinationLad);

fn table_by(shelf: &Shelf<'_>, release: &Manifest, keys: &[Dimension]) -> Result<Option<Table>> {
    let fits =
        |it: &Table| it.keys.len() == keys.len() && keys.iter().all(|key| it.keys.contains(key));
    Ok(shelf.tables(release)?.into_iter().find(fits))
}

/// The sum of the published cells.
fn total<'all>(cells: impl IntoIterator<Item = &'all Cell>) -> Cell {
    Cell::sum("", cells.into_iter().filter(|it| it.value.is_some()))
}

/// A sum with its noise alone, for a quotient in which the method's error cancels.
fn with_noise(sum: &Cell) -> Option<Ratio> {
    Some(Ratio { value: sum.value?, lo: sum.lo, hi: sum.hi })
}

/// All trips by purpose, and by length.
pub fn panels(shelf: &Shelf<'_>, release: &Manifest) -> Result<Vec<Panel>> {
    let Some(table) = table_by(shelf, release, &[Purpose, DistanceBand])? else {
        return Ok(Vec::new());
    };
    let mut panels = Vec::new();
    for (id, by) in [("purposes", Purpose), ("lengths", DistanceBand)] {
        let mut cut = Cut {
            release,
            table: table.clone(),
            by: Some(by),
            measure: "rows",
            anchor: None,
            at: Vec::new(),
            cells: Vec::new(),
        };
        let all = cut.read(&table)?;
        cut.cells = table
            .values(by)?
            .iter()
            .map(|code| Cell::sum(code, all.iter().filter(|it| it.code == *code)))
            .collect();
        let mut panel = Panel { words: "flow", ..shelf.panel((id, Form::Bars), &cut) };
        shelf.add(&mut panel, cut.by, shelf.series(0, &cut));
        panels.push(panel);
    }
    Ok(panels)
}

/// Trip rate, mean length, symmetry, and how much of all trips the `flows` of a cut hold.
/// `None` for a reader of some places only, who lacks the totals.
pub fn figures(shelf: &Shelf<'_>, shown: &Cut<'_>, flows: &[Flow]) -> Result<Option<Value>> {
    let whole = table_by(shelf, shown.release, &[OriginLad, DestinationLad])?;
    let Some(table) = whole.filter(|_| shelf.source.partner.places.is_none()) else {
        return Ok(None);
    };
    let read = |measure| cells::cut(&table, (None, measure), &[]);
    let (trips, kilometres) = (read("rows")?, read("kilometres")?);
    let both = trips
        .iter()
        .zip(&kilometres)
        .filter(|(trips, length)| trips.value.and(length.value).is_some());
    let (measured, lengths): (Vec<&Cell>, Vec<&Cell>) = both.unzip();
    let length = total(lengths)
        .ranged()
        .zip(total(measured).ranged())
        .and_then(|(length, trips)| length.over(trips));

    // Pairs of districts are counted two-way, so only those of authorities can show a lack of symmetry.
    let pairs = cells::pairs(&table, AUTHORITIES, "rows", &[])?;
    let sizes: std::collections::BTreeMap<_, _> =
        pairs.iter().filter_map(|(it, to)| Some(((&it.code, to), it.value?))).collect();
    let (mut differing, mut all) = (0.0, 0.0);
    for ((from, to), there) in &sizes {
        if let Some(back) = sizes.get(&(*to, *from)).filter(|_| from < to) {
            differing += (there - back).abs();
            all += there + back;
        }
    }
    let base = all_trips(shelf, shown)?;
    let held = |with_pools: bool| {
        let own =
            total(flows.iter().filter(|it| with_pools || !is_pool(&it.to)).map(|it| &it.cell));
        Cell::percentage("", with_noise(&own).zip(base).and_then(|(own, base)| own.over(base)))
    };
    Ok(Some(json!({
        "rate": Cell::computed("", rate(shelf, shown.release, &total(&trips))?, 2), "length": Cell::computed("", length, 2),
        "asymmetry": (all > 0.0).then(|| 100.0 * differing / all), "published": held(true), "in_pairs": held(false),
    })))
}

/// Trips for each resident and measured day.
fn rate(shelf: &Shelf<'_>, release: &Manifest, trips: &Cell) -> Result<Option<Ratio>> {
    let (everybody, by) = (Subject::everybody(), [Dimension::Area, Lad]);
    let residents = shelf
        .cut(&Question { products: &["residents"], by: &by, ..Question::PEOPLE }, &everybody)?;
    let are_alike = |it: &Cut<'_>| {
        it.release.coverage == release.coverage
            && origin(it.release, "people").whom == origin(release, "rows").whom
    };
    Ok(residents.filter(are_alike).and_then(|residents| {
        let days = f64::from(u32::try_from(release.days()?.loaded).ok()?);
        trips.ranged()?.over(total(&residents.cells).ranged()?.times(days))
    }))
}

/// All trips of the kind of day of a cut of districts, from the table of authorities, which hides next to none.
fn all_trips(shelf: &Shelf<'_>, shown: &Cut<'_>) -> Result<Option<Ratio>> {
    let is_comparable = shown.by != Some(OriginLad)
        && shown.measure != "people"
        && matches!(shown.at[..], [(DayType, _)]);
    let table = table_by(shelf, shown.release, &[OriginLad, DestinationLad, DayType])?;
    let cells = table.filter(|_| is_comparable).map(|it| shown.read(&it)).transpose()?;
    Ok(cells.and_then(|it| with_noise(&total(&it))))
}
