//! The tables of a release and the outlines of its places, as pages read them.

use std::collections::BTreeSet;

use pages::report::{MapShapes, Shape};
use planning::plan::{Family, PrivatePlan};
use publication::dimension::Dimension;
use publication::{Row, Sheet};
use reference::{Geography, Level};

/// The tables of a release, found by their dimensions: an officer may rename them.
#[derive(Clone, Copy)]
pub(super) struct Tables<'page> {
    pub sheet: &'page Sheet,
    pub families: &'page [Family],
}

impl<'page> Tables<'page> {
    /// The rows of the table by exactly `keys`, each with its labels in that order; none when there is no such table.
    pub fn by(
        self,
        keys: &[Dimension],
    ) -> impl Iterator<Item = (Vec<&'page str>, &'page Row)> + use<'page> {
        let is_wanted = |family, table| {
            let own = PrivatePlan::dimensions(family, table);
            own.len() == keys.len() && own.iter().all(|it| keys.contains(it))
        };
        let mut found = self.families.iter().flat_map(|family| {
            family.marginals.iter().filter(move |table| is_wanted(family, table))
        });
        let rows = found.next().map(|it| self.sheet.level(&it.name, keys));
        rows.into_iter().flatten()
    }

    /// The tables of the family whose rows are grouped by `dimension`.
    pub fn of_rows(self, dimension: Dimension) -> Self {
        let own = self.families.iter().find(|it| it.rows == [dimension]);
        Self { families: own.map_or_default(std::slice::from_ref), ..self }
    }
}

pub(super) fn shapes(geography: &Geography, shown: &BTreeSet<&str>) -> MapShapes {
    let region = |at: u16| geography.regions.get(usize::from(at)).map_or("", |it| it.name.as_str());
    let districts = geography.districts.iter().filter(|it| shown.contains(it.code.as_str()));
    MapShapes {
        attribution: geography.attribution().trim().to_owned(),
        word: geography.word(Level::District),
        districts: districts
            .map(|it| Shape {
                code: it.code.clone(),
                name: Some(it.name.clone()).filter(|name| *name != it.code),
                region: region(it.region).to_owned(),
                rings: match it.outline.as_slice() {
                    [] => vec![vec![(it.lon, it.lat)]],
                    rings => rings.to_vec(),
                },
            })
            .collect(),
    }
}
