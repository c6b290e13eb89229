//! The rank of a place by its visitors, among the places of its kind with the most similar number of residents.

use std::collections::BTreeMap;

use error::Result;
use estimator::{Estimate, finding};
use publication::dimension::Dimension;
use serde_json::json;

use super::everybody::RESIDENTS;
use crate::brief::{Axis, Form, Line, Panel, Preset, Subject, Tables, View};

/// The most places of a ranking.
const PEERS: usize = 10;

/// A similar place has between half and twice the residents.
const SIZE_RATIO_MAX: f64 = 2.0;

/// `footfall` is that of the place; `None` if the reader sees no place to rank it against.
pub fn panel(tables: &Tables<'_, '_>, footfall: &Line) -> Result<Option<Panel>> {
    let single = footfall.subject().filter(|place| place.labels.len() == 1);
    let Some((place, of_all)) = single.zip(footfall.among_its_kind()) else { return Ok(None) };
    let (context, code) = (tables.context, place.labels[0].as_str());
    let view = View::of(context, [of_all])?;
    let published: Vec<Estimate> = view.published().map(|entry| entry.estimate.clone()).collect();
    let home =
        if place.key == Dimension::PresentLad { Dimension::Lad } else { Dimension::District };
    let residents = tables
        .view(&Preset { by: &[Axis::Key(home)], ..RESIDENTS }, &[Subject::everybody()])?
        .filter(|_| !place.key.is_zone());
    let sizes = residents
        .iter()
        .flat_map(|residents| &residents.entries)
        .filter_map(|size| Some((size.estimate.labels[0].as_str(), size.estimate.value()?)));
    let codes: Vec<&str> = published.iter().map(|estimate| estimate.labels[0].as_str()).collect();
    let similar = similar(code, &codes, &sizes.collect());
    let are_similar = similar.is_some();
    // Without them, as for own zones, it ranks among all of its kind.
    let mut peers: Vec<Estimate> = match similar {
        Some(positions) => {
            positions.into_iter().map(|position| published[position].clone()).collect()
        }
        None => published.clone(),
    };
    peers.sort_by(|first, second| {
        second.value().unwrap_or_default().total_cmp(&first.value().unwrap_or_default())
    });
    let position = peers.iter().position(|peer| peer.labels[0] == code).filter(|_| peers.len() > 1);
    let Some(rank) = position.and_then(|position| finding::rank(&peers, position)) else {
        return Ok(None);
    };
    let more = json!({
        "own": code, "rank": rank.rank, "of": rank.of, "best": rank.best, "worst": rank.worst, "are_similar": are_similar,
    });
    let shown = peers.iter().skip(rank.rank.saturating_sub(PEERS)).take(PEERS);
    let shown: Vec<&str> = shown.map(|peer| peer.labels[0].as_str()).collect();
    let mut panel =
        context.among(&view.lines[0], &shown, Panel { more, ..view.blank("peers", Form::Bars) })?;
    panel.explorer.retain(|(field, _)| *field != "by");
    panel.explorer.push(("of", shown.join("; ")));
    Ok(Some(panel))
}

/// The positions among `codes` of a place and of those nearest to it in size; `None` if fewer than two others are similar.
fn similar(place: &str, codes: &[&str], residents: &BTreeMap<&str, f64>) -> Option<Vec<usize>> {
    let wanted = residents.get(place)?;
    let ratio = |position: &usize| {
        residents
            .get(codes[*position])
            .map_or(f64::INFINITY, |size| (size / wanted).max(wanted / size))
    };
    let mut near: Vec<usize> =
        (0..codes.len()).filter(|position| ratio(position) <= SIZE_RATIO_MAX).collect();
    near.sort_by(|first, second| ratio(first).total_cmp(&ratio(second)));
    near.truncate(PEERS);
    (near.len() > 2).then_some(near)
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
        let (codes, residents) = (places.map(|(code, _)| code), BTreeMap::from(places));
        let peers = similar("town", &codes, &residents).unwrap();
        assert_eq!(
            peers.into_iter().map(|position| codes[position]).collect::<Vec<_>>(),
            ["town", "b", "a"]
        );
        assert!(similar("city", &codes, &residents).is_none());
    }
}
