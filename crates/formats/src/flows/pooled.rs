//! What a square matrix cannot hold: the values of pools, and their members.

use std::collections::BTreeSet;

use publication::pools::Pools;
use reference::for_sheet;

use super::Flows;
use crate::error::{Result, Wrong};
use crate::file::{File, Kind};

/// The outermost pool of a place may have a whole country. Its name says where its members lie.
const MEMBERS_LISTED_MOST: usize = 500;

/// What a modeller must know about a table with pools.
pub(super) fn note(table: &str, pools: &Pools) -> String {
    let halves = if pools.both_ways {
        " Each direction of a pair has half of the trips of both, and the people of either."
    } else {
        ""
    };
    format!(
        "{table}: a matrix has the single pairs. The other pairs are pooled, so add {table}/pools.csv to it. \
         {table}/pool_members.csv lists the pools of up to {MEMBERS_LISTED_MOST} zones.{halves}"
    )
}

/// `flows/<table>/pools.csv` and `pool_members.csv`.
pub(super) fn files(flows: &Flows, pools: &Pools) -> Result<[File; 2]> {
    let (mut values, mut places) = (Vec::new(), BTreeSet::new());
    for matrix in &flows.matrices {
        for ([place, pool], value) in &matrix.pooled {
            values.push(vec![matrix.name.clone(), place.clone(), pool.clone(), value.to_string()]);
            places.insert(place.as_str());
        }
    }
    let published = pools.positions().into_iter().filter(|(code, _)| places.contains(code));
    let members = published.flat_map(|(place, near)| {
        let listed = pools
            .members(near)
            .into_iter()
            .filter(|(_, members)| members.len() <= MEMBERS_LISTED_MOST);
        listed.flat_map(move |(pool, members)| {
            members
                .into_iter()
                .map(move |member| vec![place.to_owned(), pool.clone(), member.to_owned()])
        })
    });
    let [near, far] = [pools.near.name(), pools.far.name()];
    Ok([
        csv(
            &format!("flows/{}/pools.csv", flows.name),
            &["matrix", near, "pool", "value"],
            values,
        )?,
        csv(&format!("flows/{}/pool_members.csv", flows.name), &[near, "pool", far], members)?,
    ])
}

fn csv(path: &str, header: &[&str], rows: impl IntoIterator<Item = Vec<String>>) -> Result<File> {
    let (wrong, mut out) = (Wrong::writing(path), csv::Writer::from_writer(Vec::new()));
    out.write_record(header).map_err(|cause| wrong(&cause))?;
    for row in rows {
        out.write_record(row.iter().map(|field| for_sheet(field).into_owned()))
            .map_err(|cause| wrong(&cause))?;
    }
    Ok(File::new(path, Kind::MatrixCsv, out.into_inner().map_err(|cause| wrong(&cause))?))
}
