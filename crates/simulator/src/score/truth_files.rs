//! The true cells behind the scores as files, so that any figure of a page can be held against them.
//!
//! `cells.csv` has a row for each cell and figure of a published table, with labels such as `present_in=LU1|day=2026-10-07`.
//! `crowd.csv` has the people of the first cup match by home, age and gender, and `shared.csv` those who stayed in both of two districts.
//! `addresses.csv` has the people whose customer record names their home.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use super::release::LABEL_END;
use super::{Choices, ProductScore, ScoreError, Scoring, Town, count};
use crate::diary::{Diary, Stay};
use crate::land::SPOTS;

/// Customers and adults by their labels.
#[derive(Default)]
struct Counts<'labels>(BTreeMap<Vec<&'labels str>, (u32, f64)>);

/// As [`super::score`] for one folder of each product, and writes the true cells into the folder `to`.
///
/// # Errors
/// [`ScoreError`] naming a file that cannot be read or written.
pub fn score_and_keep_truth(
    town: &Town,
    choices: &Choices,
    folders: &[PathBuf],
    to: &Path,
) -> Result<Vec<ProductScore>, ScoreError> {
    let [mut crowd, mut shared, mut addresses] = <[Counts<'_>; 3]>::default();
    let match_day = town.days.iter().find(|day| day.weekday == crate::day::WEDNESDAY);
    let is_at_match = |stay: &Stay| {
        match_day.is_some_and(|day| day.position == stay.day)
            && u32::try_from(stay.spot / SPOTS) == Ok(town.land.stadium)
            && (stay.minutes.start / 60, stay.minutes.end / 60) == (17, 23)
    };
    let mut note = |diary: &Diary| {
        let home = &choices.zoning.of_spots[diary.home];
        if diary.stays.iter().any(is_at_match) {
            crowd.add(
                &[&home.district, &home.lad, diary.age_band.label(), diary.gender.code()],
                diary,
            );
        }
        if diary.has_address {
            addresses.add(&[&home.district, diary.age_band.label(), diary.gender.code()], diary);
        }
        let district = |stay: &Stay| choices.zoning.of_spots[stay.spot].district.as_str();
        let visited: BTreeSet<&str> = diary.stays.iter().map(district).collect();
        for one in &visited {
            for other in &visited {
                shared.add(&[one, other], diary);
            }
        }
    };
    // Counting takes far longer than drawing the diaries again, so each half of the releases gets a thread.
    // The folders of a series stay together.
    let product = |at: usize| folders.get(at)?.file_name()?.to_str()?.split('-').next();
    let middle =
        (folders.len().div_ceil(2)..folders.len()).find(|at| product(*at) != product(at - 1));
    let (first, second) = folders.split_at(middle.unwrap_or(folders.len()));
    let (first, second) = std::thread::scope(|scope| {
        let other = scope.spawn(|| scored(town, choices, second, &mut |_| ()));
        (
            scored(town, choices, first, &mut note),
            other.join().unwrap_or_else(|cause| std::panic::resume_unwind(cause)),
        )
    });
    let ((scores, cells), (more_scores, more_cells)) = (first?, second?);
    let head = b"product,table,measure,labels,counts,value\n".to_vec();
    std::fs::write(to.join("cells.csv"), [head, cells, more_cells].concat())
        .map_err(csv::Error::from)
        .and_then(|()| {
            crowd.write(&["district", "lad", "age_band", "gender"], &to.join("crowd.csv"))
        })
        .and_then(|()| shared.write(&["district", "also_in"], &to.join("shared.csv")))
        .and_then(|()| {
            addresses.write(&["district", "age_band", "gender"], &to.join("addresses.csv"))
        })
        .map_err(|cause| ScoreError::new(to, &cause))?;
    Ok([scores, more_scores].concat())
}

/// The scores of some releases, and their lines of `cells.csv`.
fn scored(
    town: &Town,
    choices: &Choices,
    folders: &[PathBuf],
    also: &mut dyn FnMut(&Diary),
) -> Result<(Vec<ProductScore>, Vec<u8>), ScoreError> {
    let Some(folder) = folders.first() else { return Ok(Default::default()) };
    let (products, mut lines) = (count(town, choices, folders, also)?, Vec::new());
    write_cells(&products, &mut lines).map_err(|cause| ScoreError::new(folder, &cause))?;
    Ok((products.into_iter().map(Scoring::finish).collect(), lines))
}

fn write_cells(products: &[Scoring], lines: &mut Vec<u8>) -> csv::Result<()> {
    let mut file = csv::Writer::from_writer(lines);
    for Scoring { release, tallies, .. } in products {
        for (table, tally) in release.tables.iter().zip(tallies) {
            for figure in &table.figures {
                let counts = if figure.is_population { "adults" } else { "customers" };
                for (key, value) in tally.iter().filter_map(|it| it.truth_of(figure)).flatten() {
                    let labels = table.columns.iter().zip(key.split(LABEL_END));
                    let labels: Vec<_> =
                        labels.map(|(column, label)| format!("{column}={label}")).collect();
                    file.serialize((
                        &release.product,
                        &table.name,
                        &figure.measure,
                        labels.join("|"),
                        counts,
                        value.round(),
                    ))?;
                }
            }
        }
    }
    Ok(file.flush()?)
}

impl<'labels> Counts<'labels> {
    fn add(&mut self, labels: &[&'labels str], person: &Diary) {
        let (customers, adults) = self.0.entry(labels.to_vec()).or_default();
        *customers += 1;
        *adults += person.adults;
    }

    fn write(&self, columns: &[&str], path: &Path) -> csv::Result<()> {
        let mut file = csv::Writer::from_path(path)?;
        file.write_record(columns.iter().chain(&["customers", "adults"]))?;
        for (labels, (customers, adults)) in &self.0 {
            file.serialize((labels, customers, adults.round()))?;
        }
        Ok(file.flush()?)
    }
}
