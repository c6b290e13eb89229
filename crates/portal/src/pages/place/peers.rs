//! The rank of a place by its visitors, among the places of its kind with the most similar number of residents.

use std::collections::BTreeMap;

use error::Result;
use publication::dimension::Dimension;
use serde_json::json;

use super::everybody::RESIDENTS;
use crate::brief::{Cut, Form, Panel, Question, Shelf, Subject};
use crate::cells::{self, Cell};
use crate::change::Change;

/// The most places of a ranking.
const PEERS: usize = 10;

/// A similar place has between half and twice the residents.
const SIZE_RATIO_MAX: f64 = 2.0;

/// `footfall` is that of the place; `None` if the reader sees no place to rank it against.
pub fn panel(shelf: &Shelf<'_>, footfall: &Cut<'_>) -> Result<Option<Panel>> {
    let Some(place) = footfall.anchor else { return Ok(None) };
    let mut cut = Cut { by: Some(place.key), anchor: None, ..footfall.clone() };
    cut.cells = cut.read(&cut.table)?;
    cut.cells.retain(|it| it.value.is_some());
    let by =
        [if place.key == Dimension::PresentLad { Dimension::Lad } else { Dimension::District }];
    let everybody = Subject::everybody();
    let residents =
        shelf.cut(&Question { by: &by, ..RESIDENTS }, &everybody)?.filter(|_| !place.key.is_zone());
    let similar = residents.and_then(|it| similar(&place.code, &cut.cells, &it.cells));
    let are_similar = similar.is_some();
    // Without them, as for own zones, it ranks among all of its kind.
    let mut peers = similar.unwrap_or(cut.cells);
    cells::rank(&mut peers);
    let Some(rank) = peers.iter().position(|it| it.code == place.code).filter(|_| peers.len() > 1)
    else {
        return Ok(None);
    };
    let ahead = peers.iter().filter(|it| Change::is_clearly_larger(it, &peers[rank])).count();
    let behind = peers.iter().filter(|it| Change::is_clearly_larger(&peers[rank], it)).count();
    let more = json!({
        "own": place.code, "rank": rank + 1, "of": peers.len(), "best": ahead + 1, "worst": peers.len() - behind, "are_similar": are_similar,
    });
    cut.cells = peers.into_iter().skip((rank + 1).saturating_sub(PEERS)).take(PEERS).collect();
    let mut panel = Panel { more, ..shelf.panel(("peers", Form::Bars), &cut) };
    shelf.add(&mut panel, cut.by, shelf.series(0, &cut));
    Ok(Some(panel))
}

/// The cells of a place and of those nearest to it in size; `None` if fewer than two others are similar.
fn similar(place: &str, footfall: &[Cell], residents: &[Cell]) -> Option<Vec<Cell>> {
    let sizes: BTreeMap<&str, f64> =
        residents.iter().filter_map(|it| Some((it.code.as_str(), it.value?))).collect();
    let own = sizes.get(place)?;
    let ratio = |it: &Cell| {
        sizes.get(it.code.as_str()).map_or(f64::INFINITY, |size| (size / own).max(own / size))
    };
    let mut near: Vec<&Cell> = footfall.iter().filter(|it| ratio(it) <= SIZE_RATIO_MAX).collect();
    near.sort_by(|one, other| ratio(one).total_cmp(&ratio(other)));
    (near.len() > 2).then(|| near.into_iter().take(PEERS).cloned().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_town_is_ranked_against_neither_a_city_nor_a_village() {
        let places = [
            ("city", 90_000.0),
            ("a", 15_000.0),
            ("town", 10_000.0),
            ("b", 9_000.0),
            ("village", 900.0),
        ];
        let cells = places.map(|(code, it)| Cell::example(code, it));
        let peers: Vec<_> =
            similar("town", &cells, &cells).unwrap().into_iter().map(|it| it.code).collect();
        assert_eq!(peers, ["town", "b", "a"]);
        assert!(similar("city", &cells, &cells).is_none());
    }
}
